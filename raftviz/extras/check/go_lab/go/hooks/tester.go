// This file joins the package tester of 2026, which sends annotations to a process that does not run here.

package tester

func raftvizDiscard(method string, args interface{}, reply interface{}) bool { return true }

// This file replaces the tests of the lab's package raft.

package raft

import (
	raftvizTesting "testing"

	raftvizDriver "6.5840/raftviz/driver"
)

func TestRaftvizDriver(t *raftvizTesting.T) {
	raftvizDriver.Run(t, Make, (*Raft)(nil))
}

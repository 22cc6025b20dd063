// Package porcupine has the names that the lab's tester needs to compile without a download.
// The driver runs no test of the lab, so nothing here is used to check a history.
package porcupine

import "io"

type Annotation struct {
	ClientId                                              int
	Start, End                                            int64
	Tag, Description, Details, TextColor, BackgroundColor string
}

type Operation struct {
	ClientId      int
	Input, Output interface{}
	Call, Return  int64
}

type Model struct {
	Partition, Init, Step, Equal, DescribeOperation, DescribeState interface{}
}

type LinearizationInfo struct{}

func (*LinearizationInfo) AddAnnotations([]Annotation) {}

func Visualize(Model, LinearizationInfo, io.Writer) error { return nil }

func VisualizePath(Model, LinearizationInfo, string) error { return nil }

// Package labgob has the names that the driver needs in a lab that uses gob directly.
package labgob

import "encoding/gob"

var (
	NewDecoder   = gob.NewDecoder
	NewEncoder   = gob.NewEncoder
	Register     = gob.Register
	RegisterName = gob.RegisterName
)

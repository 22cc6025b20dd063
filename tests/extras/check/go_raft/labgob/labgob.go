// Package labgob has the names with which a lab uses gob.
package labgob

import "encoding/gob"

var (
	NewEncoder = gob.NewEncoder
	NewDecoder = gob.NewDecoder
	Register   = gob.Register
)

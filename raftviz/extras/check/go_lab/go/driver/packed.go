//go:build go1.25

// This file opens byte slices in which a lab has packed a struct with gob, such as an entry of its log.
// The bytes begin with the names and the types of the fields, so the lab's own type is not needed.

package driver

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"go/token"
	"reflect"
	"strings"
)

// A packed struct becomes an object with its fields. This further key has their names and gob's type ids.
const packedKey = "$fields"

var typesByID = map[int]reflect.Type{
	1: reflect.TypeFor[bool](),
	2: reflect.TypeFor[int64](),
	3: reflect.TypeFor[uint64](),
	5: reflect.TypeFor[[]byte](),
	6: reflect.TypeFor[string](),
	8: reflect.TypeFor[any](),
}

// unpack returns nil unless the bytes contain exactly one struct whose fields have basic types.
func unpack(data []byte) map[string]any {
	description := describeFields(gobReader{bytes.NewBuffer(data)})
	kind := packedType(description)
	if kind == nil {
		return nil
	}
	pointer, rest := reflect.New(kind), bytes.NewReader(data)
	if gob.NewDecoder(rest).DecodeValue(pointer) != nil || rest.Len() > 0 {
		return nil
	}
	fields := toJSON(pointer).(map[string]any)
	fields[packedKey] = description
	return fields
}

// pack reverses unpack. It returns nil if the object is no packed struct.
func pack(fields map[string]any, name string) []byte {
	description, _ := fields[packedKey].(string)
	kind := packedType(description)
	if kind == nil {
		return nil
	}
	pointer := reflect.New(kind)
	fromJSON(fields, pointer.Elem(), name)
	return encode(pointer)
}

// packedType returns the struct for a description such as "Term 2,Command 8", or nil.
func packedType(description string) reflect.Type {
	var fields []reflect.StructField
	names := map[string]bool{}
	for _, part := range strings.Split(description, ",") {
		name, id := "", 0
		fmt.Sscan(part, &name, &id)
		if typesByID[id] == nil || !token.IsIdentifier(name) || !token.IsExported(name) || names[name] {
			return nil
		}
		names[name] = true
		fields = append(fields, reflect.StructField{Name: name, Type: typesByID[id]})
	}
	return reflect.StructOf(fields)
}

// describeFields reads the definition of a type, as the documentation of encoding/gob specifies it.
// The numbers that it skips are those of the next field in gob's own structs, or 0 at their end.
func describeFields(r gobReader) string {
	const structType = 3
	r.number() // the length of the definition
	if isDefinition := r.number()%2 == 1; !isDefinition || r.number() != structType {
		return ""
	}
	r.number()
	if hasName := r.number() == 1; hasName {
		r.text()
		r.number()
	}
	r.number() // the id of the type
	r.number()
	r.number()
	var parts []string
	for count := r.number(); count > 0 && r.Len() > 0; count-- {
		r.number()
		name := r.text()
		r.number()
		parts = append(parts, fmt.Sprint(name, " ", r.number()/2))
		r.number()
	}
	return strings.Join(parts, ",")
}

// A gobReader returns zeros after the end of its bytes.
type gobReader struct{ *bytes.Buffer }

func (r gobReader) number() (value uint16) {
	first, _ := r.ReadByte()
	if first < 128 {
		return uint16(first)
	}
	for _, next := range r.Next(256 - int(first)) {
		value = value<<8 | uint16(next)
	}
	return value
}

func (r gobReader) text() string { return string(r.Next(int(r.number()))) }

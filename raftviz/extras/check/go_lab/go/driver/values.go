//go:build go1.25

// This file converts arguments and replies to and from JSON values. Like gob, it ignores JSON tags.

package driver

import (
	"bytes"
	"encoding"
	"encoding/base64"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"

	"6.5840/labgob"
)

// A value that JSON cannot restore becomes an object with this key and the value's gob encoding.
const opaqueKey = "$gob"

func encode(pointer reflect.Value) []byte {
	var buffer bytes.Buffer
	if err := labgob.NewEncoder(&buffer).Encode(pointer.Interface()); err != nil {
		fail("crash", "gob can't encode a message: %v", err)
	}
	return buffer.Bytes()
}

// decode returns a pointer to the value.
func decode(data []byte, kind reflect.Type) reflect.Value {
	pointer := reflect.New(kind)
	if err := labgob.NewDecoder(bytes.NewBuffer(data)).Decode(pointer.Interface()); err != nil {
		fail("crash", "gob can't decode a message as %v: %v", kind, err)
	}
	return pointer
}

func encodesItself(kind reflect.Type) bool {
	pointer := reflect.PointerTo(kind)
	return pointer.Implements(reflect.TypeFor[gob.GobEncoder]()) ||
		pointer.Implements(reflect.TypeFor[encoding.BinaryMarshaler]())
}

// eachField visits the fields that gob sends. Fields of embedded structs count as the struct's own.
func eachField(value reflect.Value, visit func(string, reflect.Value)) {
	for i := range value.NumField() {
		field := value.Type().Field(i)
		kind := field.Type.Kind()
		switch {
		case !field.IsExported() || kind == reflect.Chan || kind == reflect.Func:
		case field.Anonymous && kind == reflect.Struct && isPromoted(value.Type(), field):
			eachField(value.Field(i), visit)
		default:
			visit(field.Name, value.Field(i))
		}
	}
}

func isPromoted(outer reflect.Type, embedded reflect.StructField) bool {
	for i := range embedded.Type.NumField() {
		if found, ok := outer.FieldByName(embedded.Type.Field(i).Name); !ok || len(found.Index) != 2 {
			return false
		}
	}
	return !encodesItself(embedded.Type)
}

func toJSON(value reflect.Value) any {
	switch kind := value.Kind(); {
	case (kind == reflect.Pointer || kind == reflect.Interface || kind == reflect.Slice) && value.IsNil():
		return nil
	case kind == reflect.Pointer:
		return toJSON(value.Elem())
	case kind == reflect.Interface:
		switch plain := value.Interface().(type) {
		case int, string, bool:
			return plain
		}
	case kind == reflect.Bool:
		return value.Bool()
	case kind == reflect.String:
		return value.String()
	case value.CanInt():
		return value.Int()
	case value.CanUint():
		return value.Uint()
	case encodesItself(value.Type()):
	case kind == reflect.Struct:
		fields := map[string]any{}
		eachField(value, func(name string, field reflect.Value) { fields[name] = toJSON(field) })
		return fields
	case kind == reflect.Array || kind == reflect.Slice && value.Type().Elem().Kind() != reflect.Uint8:
		items := make([]any, value.Len())
		for i := range items {
			items[i] = toJSON(value.Index(i))
		}
		return items
	case kind == reflect.Slice:
		if fields := unpack(value.Bytes()); fields != nil {
			return fields
		}
	}
	pointer := reflect.New(value.Type())
	pointer.Elem().Set(value)
	return map[string]any{opaqueKey: encode(pointer)}
}

func fromJSON(source any, target reflect.Value, name string) {
	kind := target.Kind()
	if source == nil {
		return
	}
	if kind == reflect.Pointer {
		target.Set(reflect.New(target.Type().Elem()))
		fromJSON(source, target.Elem(), name)
		return
	}
	switch source := source.(type) {
	case json.Number:
		number, err := strconv.ParseInt(string(source), 10, 64)
		if err != nil {
			large, err := strconv.ParseUint(string(source), 10, 64)
			if number = int64(large); err != nil {
				break
			}
		}
		if target.CanInt() || target.CanUint() || kind == reflect.Interface && target.NumMethod() == 0 {
			if kind == reflect.Interface {
				target.Set(reflect.ValueOf(int(number)))
			} else {
				target.Set(reflect.ValueOf(number).Convert(target.Type()))
			}
			return
		}
	case bool, string:
		if value := reflect.ValueOf(source); value.CanConvert(target.Type()) {
			target.Set(value.Convert(target.Type()))
			return
		}
	case []any:
		if kind == reflect.Slice && len(source) > 0 { // With gob, an empty slice arrives as nil.
			target.Set(reflect.MakeSlice(target.Type(), len(source), len(source)))
		}
		if kind == reflect.Slice || kind == reflect.Array && target.Len() == len(source) {
			for i, item := range source {
				fromJSON(item, target.Index(i), name)
			}
			return
		}
	case map[string]any:
		if text, ok := source[opaqueKey]; ok {
			data, _ := base64.StdEncoding.DecodeString(fmt.Sprint(text))
			target.Set(decode(data, target.Type()).Elem())
			return
		}
		if kind == reflect.Slice && target.Type().Elem().Kind() == reflect.Uint8 {
			if data := pack(source, name); data != nil {
				target.SetBytes(data)
				return
			}
		}
		if kind == reflect.Struct {
			eachField(target, func(name string, field reflect.Value) { fromJSON(source[name], field, name) })
			return
		}
	}
	fail("not_understood", "%s has type %v, which can't hold %v", name, target.Type(), source)
}

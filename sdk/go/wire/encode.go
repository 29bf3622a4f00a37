package wire

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
)

// An integer above maxOneByte starts with a marker that gives its width.
const (
	maxOneByte = 250
	marker16   = 251
	marker32   = 252
	marker64   = 253
	marker128  = 254
)

type unsigned interface {
	~uint16 | ~uint32 | ~uint64
}

// encoder collects bytes, and keeps the first error.
type encoder struct {
	bytes []byte
	err   error
}

type putFunc[T any] = func(T, *encoder)

func (e *encoder) fail(err error) {
	if e.err == nil {
		e.err = err
	}
}

func (e *encoder) write(data []byte) {
	e.bytes = append(e.bytes, data...)
}

func (e *encoder) length(length, limit int) {
	if length > limit {
		e.fail(tooLong(uint64(length), limit))
	}
	putUint(uint64(length), e)
}

// put writes a field, and adds its name to an error.
func put[T any](e *encoder, name string, v T, write putFunc[T]) {
	if e.err != nil {
		return
	}
	if write(v, e); e.err != nil {
		e.err = fmt.Errorf("%s: %w", name, e.err)
	}
}

func putByte(v uint8, e *encoder) {
	e.bytes = append(e.bytes, v)
}

func putBool(v bool, e *encoder) {
	if v {
		putByte(1, e)
	} else {
		putByte(0, e)
	}
}

func putUint[T unsigned](v T, e *encoder) {
	switch n := uint64(v); {
	case n <= maxOneByte:
		putByte(uint8(n), e)
	case n <= math.MaxUint16:
		e.bytes = binary.LittleEndian.AppendUint16(append(e.bytes, marker16), uint16(n))
	case n <= math.MaxUint32:
		e.bytes = binary.LittleEndian.AppendUint32(append(e.bytes, marker32), uint32(n))
	default:
		e.bytes = binary.LittleEndian.AppendUint64(append(e.bytes, marker64), n)
	}
}

func putInt16(v int16, e *encoder) {
	putUint(uint16(v<<1^v>>15), e)
}

func putBytes(limit int) putFunc[[]byte] {
	return func(v []byte, e *encoder) {
		e.length(len(v), limit)
		e.write(v)
	}
}

func putText(limit int) putFunc[string] {
	return func(v string, e *encoder) {
		e.fail(checkText(v))
		putBytes(limit)([]byte(v), e)
	}
}

func putList[T any](limit int, item putFunc[T]) putFunc[[]T] {
	return func(v []T, e *encoder) {
		e.length(len(v), limit)
		for _, each := range v {
			item(each, e)
		}
	}
}

func putOption[T any](item putFunc[T]) putFunc[*T] {
	return func(v *T, e *encoder) {
		if putBool(v != nil, e); v != nil {
			item(*v, e)
		}
	}
}

func putNilable[T Value](item putFunc[T]) putFunc[T] {
	return func(v T, e *encoder) {
		if putBool(any(v) != nil, e); any(v) != nil {
			item(v, e)
		}
	}
}

func putPair[A, B any](first putFunc[A], second putFunc[B]) putFunc[Pair[A, B]] {
	return func(v Pair[A, B], e *encoder) {
		first(v.First, e)
		second(v.Second, e)
	}
}

func putVariant[T Value](v T, e *encoder) {
	if any(v) == nil {
		e.fail(errors.New("a value is required"))
		return
	}
	v.encode(e)
}

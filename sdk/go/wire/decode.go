package wire

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
)

// maxDepth bounds the nesting of enums, so that no input can exhaust the stack.
const maxDepth = 64

var (
	errTruncated   = errors.New("the data ends in the middle of a value")
	errNotShortest = errors.New("an integer is not in its shortest form")
	errOverflow    = errors.New("an integer is too large for its field")
)

// decoder consumes bytes, and keeps the first error. After an error it reads only zeros.
type decoder struct {
	rest  []byte
	depth int
	err   error
}

type getFunc[T any] = func(*decoder) T

func (d *decoder) fail(err error) {
	if d.err == nil && err != nil {
		d.err, d.rest = err, nil
	}
}

func (d *decoder) take(count int) []byte {
	if count > len(d.rest) {
		d.fail(errTruncated)
		return make([]byte, count)
	}
	taken := d.rest[:count]
	d.rest = d.rest[count:]
	return taken
}

// length reads the length of a list. Every element takes at least one byte, so the input bounds the allocation.
func (d *decoder) length(limit int) int {
	switch length := getUint[uint64](d); {
	case length > uint64(limit):
		d.fail(tooLong(length, limit))
	case length > uint64(len(d.rest)):
		d.fail(errTruncated)
	default:
		return int(length)
	}
	return 0
}

func (d *decoder) version(known uint8) {
	if found := getByte(d); found != known {
		d.fail(fmt.Errorf("format version %d, but this SDK supports version %d", found, known))
	}
}

// enter reads the tag of an enum. After an error it returns a tag that no enum has.
func (d *decoder) enter() uint32 {
	if d.depth++; d.depth > maxDepth {
		d.fail(errors.New("values are nested too deeply"))
	}
	if tag := getUint[uint32](d); d.err == nil {
		return tag
	}
	return math.MaxUint32
}

func (d *decoder) leave() {
	d.depth--
}

func getByte(d *decoder) uint8 {
	return d.take(1)[0]
}

func getBool(d *decoder) bool {
	v := getByte(d)
	if v > 1 {
		d.fail(fmt.Errorf("%d is neither 0 nor 1", v))
	}
	return v == 1
}

func getUint[T unsigned](d *decoder) T {
	var v, least uint64
	switch first := getByte(d); {
	case first <= maxOneByte:
		return T(first)
	case first == marker16:
		v, least = uint64(binary.LittleEndian.Uint16(d.take(2))), maxOneByte+1
	case first == marker32:
		v, least = uint64(binary.LittleEndian.Uint32(d.take(4))), math.MaxUint16+1
	case first == marker64:
		v, least = binary.LittleEndian.Uint64(d.take(8)), math.MaxUint32+1
	default:
		d.fail(errOverflow)
	}
	if v < least {
		d.fail(errNotShortest)
	}
	if uint64(T(v)) != v {
		d.fail(errOverflow)
	}
	return T(v)
}

func getInt16(d *decoder) int16 {
	zigzag := getUint[uint16](d)
	return int16(zigzag>>1) ^ -int16(zigzag&1)
}

func getBytes(limit int) getFunc[[]byte] {
	return func(d *decoder) []byte {
		return bytes.Clone(d.take(d.length(limit)))
	}
}

func getText(limit int) getFunc[string] {
	return func(d *decoder) string {
		v := string(d.take(d.length(limit)))
		d.fail(checkText(v))
		return v
	}
}

func getList[T any](limit int, item getFunc[T]) getFunc[[]T] {
	return func(d *decoder) (v []T) {
		for length := d.length(limit); len(v) < length && d.err == nil; {
			v = append(v, item(d))
		}
		return v
	}
}

func getOption[T any](item getFunc[T]) getFunc[*T] {
	return func(d *decoder) *T {
		if !getBool(d) {
			return nil
		}
		return new(item(d))
	}
}

func getNilable[T Value](item getFunc[T]) getFunc[T] {
	return func(d *decoder) (v T) {
		if getBool(d) {
			v = item(d)
		}
		return v
	}
}

func getPair[A, B any](first getFunc[A], second getFunc[B]) getFunc[Pair[A, B]] {
	return func(d *decoder) Pair[A, B] {
		return Pair[A, B]{first(d), second(d)}
	}
}

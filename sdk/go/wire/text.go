package wire

import (
	"encoding/hex"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

var decimalPattern = regexp.MustCompile(`^(0|[1-9][0-9]*)(?:\.([0-9]+))?$`)

// ParseAmount converts a decimal amount such as "12.50" to the smallest unit of an asset with this many decimals. It
// never rounds: further decimals are an error.
func ParseAmount(text string, decimals uint8) (Amount, error) {
	parts := decimalPattern.FindStringSubmatch(text)
	if parts == nil {
		return 0, fmt.Errorf("invalid amount %q: expected digits and at most one decimal point, such as 12.50", text)
	}
	missing := int(decimals) - len(parts[2])
	if missing < 0 {
		return 0, fmt.Errorf("invalid amount %q: the asset has %d decimals", text, decimals)
	}
	units, err := strconv.ParseUint(parts[1]+parts[2]+strings.Repeat("0", missing), 10, 64)
	if err != nil {
		return 0, fmt.Errorf("invalid amount %q: the maximum is %s", text, Amount(math.MaxUint64).Decimal(decimals))
	}
	return Amount(units), nil
}

// Decimal formats an amount of an asset with this many decimals: 1250 with 2 decimals is "12.50".
func (v Amount) Decimal(decimals uint8) string {
	digits := fmt.Sprintf("%0*d", int(decimals)+1, uint64(v))
	if decimals == 0 {
		return digits
	}
	point := len(digits) - int(decimals)
	return digits[:point] + "." + digits[point:]
}

// TimestampOf converts a time to milliseconds since 1970. Earlier times become 0.
func TimestampOf(t time.Time) Timestamp {
	return Timestamp(max(t.UnixMilli(), 0))
}

// Time converts the timestamp to a time in UTC.
func (v Timestamp) Time() time.Time {
	return time.UnixMilli(int64(min(v, math.MaxInt64))).UTC()
}

func textOf(v fmt.Stringer) ([]byte, error) {
	return []byte(v.String()), nil
}

func formatUint[T ~uint64](v T) string {
	return strconv.FormatUint(uint64(v), 10)
}

func parseUint[T ~uint64](target *T, text []byte) error {
	v, err := strconv.ParseUint(string(text), 10, 64)
	if err != nil {
		return fmt.Errorf("%q is not an unsigned 64-bit integer", text)
	}
	*target = T(v)
	return nil
}

func formatHex(prefix string, data []byte) string {
	return prefix + hex.EncodeToString(data)
}

func parseHex(prefix string, target, text []byte) error {
	data, err := hex.DecodeString(strings.TrimPrefix(string(text), prefix))
	if err != nil || len(data) != len(target) || formatHex(prefix, data) != string(text) {
		return fmt.Errorf("%q is not %s<%d lower-case hexadecimal digits>", text, prefix, 2*len(target))
	}
	copy(target, data)
	return nil
}

package wire

import (
	"fmt"
	"math/big"
	"regexp"
	"slices"
)

// Institution is an institution code: 2 to 8 capital letters.
type Institution string

// Asset is an asset code: 2 to 12 capital letters or digits, starting with a letter.
type Asset string

// AccountNumber is the number of an account within its institution: 1 to 20 digits without leading zeros. It is a
// string because it can exceed 64 bits.
type AccountNumber string

var (
	institutionPattern = regexp.MustCompile(`^[A-Z]{2,8}$`)
	assetPattern       = regexp.MustCompile(`^[A-Z][A-Z0-9]{1,11}$`)
	numberPattern      = regexp.MustCompile(`^(0|[1-9][0-9]{0,19})$`)
	accountPattern     = regexp.MustCompile(`^([A-Z]+)([0-9]{2})-([0-9]+)$`)
)

// NewAccount returns the account with this number at an institution.
func NewAccount(institution Institution, number AccountNumber) (AccountID, error) {
	if err := institution.check(); err != nil {
		return AccountID{}, err
	}
	if err := number.check(); err != nil {
		return AccountID{}, err
	}
	return AccountID{Institution: institution, Number: number}, nil
}

// ParseAccount parses an account such as AB11-1001, and verifies its check digits.
func ParseAccount(text string) (AccountID, error) {
	parts := accountPattern.FindStringSubmatch(text)
	if parts == nil {
		return AccountID{}, fmt.Errorf("invalid account %q: expected a form such as AB11-1001", text)
	}
	account, err := NewAccount(Institution(parts[1]), AccountNumber(parts[3]))
	if err != nil {
		return AccountID{}, fmt.Errorf("invalid account %q: %w", text, err)
	}
	if account.String() != text {
		return AccountID{}, fmt.Errorf("invalid account %q: the check digits do not match", text)
	}
	return account, nil
}

// MustParseAccount is like [ParseAccount], but panics on an error. It is meant for constants and configuration.
func MustParseAccount(text string) AccountID {
	account, err := ParseAccount(text)
	if err != nil {
		panic(err)
	}
	return account
}

// String returns the account with its check digits (ISO 7064 MOD 97-10).
func (v AccountID) String() string {
	remainder := 0
	for _, character := range string(v.Number) + string(v.Institution) + "00" {
		if character >= 'A' {
			remainder = (remainder*100 + int(character-'A') + 10) % 97
		} else {
			remainder = (remainder*10 + int(character-'0')) % 97
		}
	}
	return fmt.Sprintf("%s%02d-%s", v.Institution, 98-remainder, v.Number)
}

// MarshalText returns the account with its check digits.
func (v AccountID) MarshalText() ([]byte, error) {
	if _, err := NewAccount(v.Institution, v.Number); err != nil {
		return nil, err
	}
	return textOf(v)
}

// UnmarshalText parses an account like [ParseAccount].
func (v *AccountID) UnmarshalText(text []byte) (err error) {
	*v, err = ParseAccount(string(text))
	return err
}

func (v Institution) check() error {
	if !institutionPattern.MatchString(string(v)) {
		return fmt.Errorf("the institution code %q is not 2 to 8 capital letters", v)
	}
	return nil
}

func (v Asset) check() error {
	if !assetPattern.MatchString(string(v)) {
		return fmt.Errorf("the asset code %q is not 2 to 12 capital letters or digits that start with a letter", v)
	}
	return nil
}

func (v AccountNumber) check() error {
	if !numberPattern.MatchString(string(v)) {
		return fmt.Errorf("the account number %q is not 1 to 20 digits without leading zeros", v)
	}
	return nil
}

func putInstitution(v Institution, e *encoder) {
	e.fail(v.check())
	putBytes(maxOneByte)([]byte(v), e)
}

func getInstitution(d *decoder) Institution {
	v := Institution(d.take(d.length(maxOneByte)))
	d.fail(v.check())
	return v
}

func putAsset(v Asset, e *encoder) {
	e.fail(v.check())
	putBytes(maxOneByte)([]byte(v), e)
}

func getAsset(d *decoder) Asset {
	v := Asset(d.take(d.length(maxOneByte)))
	d.fail(v.check())
	return v
}

func putAccountNumber(v AccountNumber, e *encoder) {
	if err := v.check(); err != nil {
		e.fail(err)
		return
	}
	number, _ := new(big.Int).SetString(string(v), 10)
	if number.IsUint64() {
		putUint(number.Uint64(), e)
		return
	}
	digits := number.FillBytes(make([]byte, 16))
	slices.Reverse(digits)
	putByte(marker128, e)
	e.write(digits)
}

func getAccountNumber(d *decoder) AccountNumber {
	if len(d.rest) == 0 || d.rest[0] != marker128 {
		return AccountNumber(formatUint(getUint[uint64](d)))
	}
	digits := slices.Clone(d.take(17)[1:])
	slices.Reverse(digits)
	number := new(big.Int).SetBytes(digits)
	if number.IsUint64() {
		d.fail(errNotShortest)
	}
	v := AccountNumber(number.String())
	d.fail(v.check())
	return v
}

package wire

import (
	"errors"
	"fmt"
	"slices"
	"unicode"
	"unicode/utf8"
)

// maxTextCharacters applies to every text, in addition to its limit in bytes.
const maxTextCharacters = 140

func tooLong(length uint64, limit int) error {
	return fmt.Errorf("the length is %d, but at most %d is accepted", length, limit)
}

func checkText(text string) error {
	if !utf8.ValidString(text) {
		return errors.New("the text is not valid UTF-8")
	}
	if count := utf8.RuneCountInString(text); count > maxTextCharacters {
		return fmt.Errorf("the text has %d characters, but at most %d are accepted", count, maxTextCharacters)
	}
	for _, character := range text {
		if unicode.IsControl(character) {
			return fmt.Errorf("the text contains the control character %U", character)
		}
	}
	return nil
}

func checkTag[T ~uint32](enum string, tag T, known ...T) error {
	if slices.Contains(known, tag) {
		return nil
	}
	return fmt.Errorf("%s has no variant %d in this version of the SDK", enum, tag)
}

func (v ReceiptVersion2) check() error {
	if len(v.Events) == 0 {
		return errors.New("a receipt without events must have version 1")
	}
	return nil
}

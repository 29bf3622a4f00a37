package sealing

import (
	"slices"
	"strings"

	"syndic.local/sdk/wire"
)

const (
	kindPayment = 0
	kindPull    = 3
	// absent encodes an optional value that is missing, and an empty text.
	absent        = 0
	addressFields = 6
	// detailsVersion precedes the details of a line.
	detailsVersion = 2
	// detailsBeforeObject counts the fields of the details that precede the content of a pull.
	detailsBeforeObject = 7
)

// xmlSafe replaces the characters that the ledger accepts in a text, but ISO 20022 XML does not.
var xmlSafe = strings.NewReplacer("\ufffe", "\ufffd", "\uffff", "\ufffd")

// Party is a customer of a bank.
type Party struct {
	Account wire.AccountID
	// Name is optional.
	Name string
}

// Payment encodes the line of a deposit. Its UETR is a placeholder, which the ledger replaces.
func Payment(payer, payee Party, amount wire.Amount, endToEndID, remittance string) ([]byte, error) {
	uetr := wire.Hash("syndic 2026 interbank uetr v1", make([]byte, len(wire.ChainID{})), Blob(""))
	return encodeLine(uetr, kindPayment, amount, payer, payee, endToEndID, remittance)
}

// Pull encodes the line of a message that collects under a mandate.
func Pull(pull wire.NoticeInstructionPullMandate) ([]byte, error) {
	object, err := wire.Encode(pull)
	if err != nil {
		return nil, err
	}
	uetr := wire.Hash("syndic 2026 interbank return uetr v1", make([]byte, 16))
	line, err := encodeLine(uetr, kindPull, 0, Party{Account: pull.From}, Party{Account: pull.To}, "", "")
	return slices.Concat(line, []byte{detailsVersion}, make([]byte, detailsBeforeObject), Blob(object)), err
}

func encodeLine(uetr wire.Digest, kind byte, amount wire.Amount, payer, payee Party, endToEndID, remittance string) ([]byte, error) {
	// A UETR is a UUID of version 4.
	uetr[6] = uetr[6]&0x0f | 0x40
	uetr[8] = uetr[8]&0x3f | 0x80
	line := slices.Concat(uetr[:16], []byte{kind, absent}, integer(uint64(amount)))
	for _, party := range []Party{payer, payee} {
		account, err := wire.Encode(party.Account)
		if err != nil {
			return nil, err
		}
		line = slices.Concat(line, account, Blob(party.Name), make([]byte, addressFields))
	}
	return slices.Concat(line, Blob(xmlSafe.Replace(endToEndID)), Blob(xmlSafe.Replace(remittance))), nil
}

// Blob encodes a text or a list of bytes as the wire format does.
func Blob[T ~string | ~[]byte](content T) []byte {
	return append(integer(uint64(len(content))), content...)
}

func integer(value uint64) []byte { return must(wire.Encode(wire.Amount(value))) }

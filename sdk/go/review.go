package syndic

import (
	"context"
	"encoding/hex"
	"fmt"
	"net/http"
	"slices"

	"syndic.local/sdk/wire"
)

const (
	reviewsPath          = "/v1/reviews"
	maxPaymentsPerReview = 1000
)

// Severity says what to do with a [Finding].
type Severity string

// The severities of a finding.
const (
	// SeverityNote means: show it.
	SeverityNote Severity = "note"
	// SeverityWarning means: show it before the user signs.
	SeverityWarning Severity = "warning"
	// SeverityStop means: do not sign, unless the user confirms the finding's Override.
	SeverityStop Severity = "stop"
)

// The overrides of a [ReviewRequest].
const (
	// OverrideToBank confirms that a payment to a settlement account is meant for the bank itself.
	OverrideToBank = "to_bank"
	// OverrideAllowUnpaid confirms a closure after which something can never be paid.
	OverrideAllowUnpaid = "allow_unpaid"
)

// Finding is something that the user should know about a transaction. Texts that it does not have are empty.
type Finding struct {
	// Code is stable. Later releases add codes: for an unknown one, act on Severity, and show Message and Advice.
	Code     string   `json:"code"`
	Severity Severity `json:"severity"`
	// Instruction and Payment are the index of its subject in the request, or nil.
	Instruction *int `json:"instruction"`
	Payment     *int `json:"payment"`
	// Values has the values in the message, by name, for a translation. Amounts are in the asset's smallest unit.
	Values map[string]string `json:"values"`
	// Message and Advice are in English.
	Message string `json:"message"`
	Advice  string `json:"advice"`
	// Override is the entry of [ReviewRequest.Overrides] with which the user can go on anyway.
	Override string `json:"override"`
	// Refusal is the code with which the node or the ledger would refuse the transaction.
	Refusal string `json:"refusal"`
}

// Stops reports whether the transaction should not be signed.
func (f Finding) Stops() bool { return f.Severity == SeverityStop }

// PlannedPayment is a plain payment of a list.
type PlannedPayment struct {
	Payer wire.AccountID `json:"payer"`
	Payee wire.AccountID `json:"payee"`
	Asset wire.Asset     `json:"asset"`
	// Run and Order are optional. With this order key, the node recognises a payment that was already made.
	Run   string `json:"run,omitempty"`
	Order string `json:"order,omitempty"`
}

// ReviewRequest is the argument of [Client.Review]. Every field is optional.
type ReviewRequest struct {
	// Instructions are those of one transaction.
	Instructions []wire.Instruction
	// Payments may have any length.
	Payments []PlannedPayment
	// Signers are the keys that will sign.
	Signers []wire.PublicKey
	// Overrides lists what the user has confirmed, such as [OverrideToBank].
	Overrides []string
}

// Review is the result of [Client.Review]. It is advice: a node admits a transaction whether or not it was reviewed.
type Review struct {
	// Findings shows only what the caller may read.
	Findings []Finding `json:"findings"`
	// IsComplete is false if a finding says that a check could not be made.
	IsComplete bool `json:"is_complete"`
}

// Stops reports whether any finding [Finding.Stops].
func (r *Review) Stops() bool { return r != nil && slices.ContainsFunc(r.Findings, Finding.Stops) }

type reviewBody struct {
	Instructions []string         `json:"encoded_instructions,omitempty"`
	Payments     []PlannedPayment `json:"payments,omitempty"`
	Signers      []wire.PublicKey `json:"signers,omitempty"`
	Overrides    []string         `json:"overrides,omitempty"`
}

// Review asks the node what speaks against a transaction, or against a list of payments, before it is signed. It
// returns nil if the node is of release 0.4.0 or older.
func (c *Client) Review(ctx context.Context, r ReviewRequest) (*Review, error) {
	body := reviewBody{Signers: r.Signers, Overrides: r.Overrides}
	for _, instruction := range r.Instructions {
		encoded, err := wire.Encode(instruction)
		if err != nil {
			return nil, err
		}
		body.Instructions = append(body.Instructions, hex.EncodeToString(encoded))
	}
	whole := &Review{IsComplete: true}
	for offset := 0; offset == 0 || offset < len(r.Payments); offset += maxPaymentsPerReview {
		body.Payments = r.Payments[offset:min(offset+maxPaymentsPerReview, len(r.Payments))]
		part, err := post(ctx, c, reviewsPath, body, func(part Review) error { return part.check(len(body.Payments)) })
		if offset == 0 && lacksRoute(err) {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		for _, finding := range part.Findings {
			if finding.Payment != nil {
				*finding.Payment += offset
			}
		}
		whole.Findings = append(whole.Findings, part.Findings...)
		whole.IsComplete = whole.IsComplete && part.IsComplete
		body.Instructions = nil
	}
	return whole, nil
}

func (r *Review) check(payments int) error {
	for _, finding := range r.Findings {
		if index := finding.Payment; index != nil && (*index < 0 || *index >= payments) {
			return fmt.Errorf("a finding is about payment %d of %d", *index, payments)
		}
	}
	return nil
}

// lacksRoute reports whether the node is older than a route. It answers 405 if the path fits one of its other routes.
func lacksRoute(err error) bool {
	problem := asProblem(err)
	return problem != nil && (problem.Status == http.StatusNotFound || problem.Status == http.StatusMethodNotAllowed)
}

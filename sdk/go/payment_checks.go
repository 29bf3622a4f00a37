package syndic

import (
	"context"

	"syndic.local/sdk/wire"
)

// IntendedPayment is a payment that is about to be made. Only Payer, Payee and Asset are required.
type IntendedPayment struct {
	Payer wire.AccountID `json:"payer"`
	Payee wire.AccountID `json:"payee"`
	// Creditor is the account that collects a direct debit.
	Creditor       *wire.AccountID `json:"creditor,omitempty"`
	Asset          wire.Asset      `json:"asset,omitempty"`
	Amount         wire.Amount     `json:"amount,omitempty"`
	Run            string          `json:"run,omitempty"`
	Order          string          `json:"order,omitempty"`
	IdempotencyKey string          `json:"idempotency_key,omitempty"`
	EndToEndID     string          `json:"end_to_end_id,omitempty"`
	Remittance     string          `json:"remittance,omitempty"`
	// KeyDate (YYYY-MM-DD) is the date of IdempotencyKey, if that is a [DatedKey].
	KeyDate string `json:"key_date,omitempty"`
	// Due is the start of the day for which it is requested.
	Due wire.Timestamp `json:"due,omitempty"`
	// Invoice, Supplier and Part are as in [PayRequest].
	Invoice  string `json:"invoice,omitempty"`
	Supplier string `json:"supplier,omitempty"`
	Part     uint16 `json:"part,omitempty"`
}

// CheckPaymentsRequest is the argument of [Client.CheckPayments]. Its fields are those of POST /v1/payment-checks.
type CheckPaymentsRequest struct {
	Payments         []IntendedPayment `json:"payments"`
	File             bool              `json:"file,omitempty"`
	RecordedOnly     bool              `json:"recorded_only,omitempty"`
	RunIsUnchanged   bool              `json:"run_is_unchanged,omitempty"`
	RunIsGenerated   bool              `json:"run_is_generated,omitempty"`
	IDsAreRowNumbers bool              `json:"ids_are_row_numbers,omitempty"`
	UniqueReferences bool              `json:"unique_references,omitempty"`
	Ignore           []string          `json:"ignore,omitempty"`
	PaidSince        wire.Timestamp    `json:"paid_since,omitempty"`
}

// PaymentCheck is the verdict on an intended payment.
type PaymentCheck struct {
	// Status is "new", "paid", "pending", "cancelled", "key-conflict" or "resembles". The last is a question for a person.
	Status       string              `json:"status"`
	Reason       string              `json:"reason"`
	Payment      *ExistingPayment    `json:"payment"`
	Differs      []string            `json:"differs"`
	Row          *int                `json:"row"`
	Transaction  *wire.TransactionID `json:"transaction"`
	FreeOrder    string              `json:"free_order"`
	DecisionKeys []string            `json:"decision_keys"`
	// Identity is the idempotency key that a payment of an invoice claims in its last instruction, from protocol 6.
	Identity string `json:"identity"`
}

// first returns the transaction of the other payment, if that was made.
func (p PaymentCheck) first() *wire.TransactionID {
	if p.Payment == nil || p.Payment.Payment == nil {
		return nil
	}
	return &p.Payment.Payment.Transaction
}

// ExistingPayment is a payment that the ledger has made, will make, or was once asked to make.
type ExistingPayment struct {
	State      string          `json:"state"`
	Kind       string          `json:"kind"`
	Payer      wire.AccountID  `json:"payer"`
	Payee      *wire.AccountID `json:"payee"`
	Asset      wire.Asset      `json:"asset"`
	Amount     wire.Amount     `json:"amount"`
	Run        string          `json:"run"`
	Order      string          `json:"order"`
	EndToEndID string          `json:"end_to_end_id"`
	Payment    *PaymentID      `json:"payment"`
	Time       wire.Timestamp  `json:"time"`
	Due        wire.Timestamp  `json:"due"`
	Source     string          `json:"source"`
}

// CheckPayments returns the duplicate check of each of up to 5000 intended payments, in order.
func (c *Client) CheckPayments(ctx context.Context, r CheckPaymentsRequest) ([]PaymentCheck, error) {
	ctx = requireCurrent(ctx)
	return postChecks[PaymentCheck](ctx, c, "/v1/payment-checks", r, len(r.Payments))
}

func postChecks[Check any](ctx context.Context, c *Client, path string, body any, count int) ([]Check, error) {
	type answer struct {
		Checks []Check `json:"checks"`
	}
	checked, err := post(ctx, c, path, body, func(a answer) error { return checkSubject("length", len(a.Checks), count) })
	return checked.Checks, err
}

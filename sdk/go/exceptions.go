package syndic

import (
	"context"
	"errors"
	"net/url"

	"syndic.local/sdk/wire"
)

// ExceptionsRequest is the argument of [Client.Exceptions]. Set either Account or Institution.
type ExceptionsRequest struct {
	Account     wire.AccountID
	Institution wire.Institution
	// From and To are the first and the last day, such as "2026-11-01". The default is the last 30 days.
	From, To string
	// TimeZone is such as "Asia/Shanghai" or "+08:00". The default is UTC.
	TimeZone string
}

// PaymentException is one thing that needs a person. A field that does not apply is empty.
type PaymentException struct {
	// Kind is such as "returned", "recalled", "refused" or "key-expiring". Later releases may add values.
	Kind string `json:"kind"`
	// Time is when it happened or when it is due, in RFC 3339.
	Time string `json:"time"`
	// Account is the account or the institution that it concerns.
	Account      string `json:"account"`
	Counterparty string `json:"counterparty"`
	// Amount is an exact decimal, such as "12.50".
	Amount     string `json:"amount"`
	Asset      string `json:"asset"`
	Run        string `json:"run"`
	Order      string `json:"order"`
	EndToEndID string `json:"end_to_end_id"`
	// Reference is that of a standing order, a mandate or an approval request; or a key.
	Reference string `json:"reference"`
	// Payment is the id of the payment or the stored file.
	Payment string `json:"payment"`
	// ReasonCode is the code of the refusal, or the ISO 20022 reason code.
	ReasonCode string `json:"reason_code"`
	// Detail says what happened, and Action what to do.
	Detail string `json:"detail"`
	Action string `json:"action"`
}

// ExceptionList is the result of [Client.Exceptions].
type ExceptionList struct {
	Exceptions []PaymentException `json:"exceptions"`
	// From is the first day whose returns, recalls and refusals were searched.
	From string `json:"from"`
	// IsComplete is false if the node could not see everything, and Gaps says why.
	IsComplete bool     `json:"is_complete"`
	Gaps       []string `json:"gaps"`
}

// Exceptions lists what needs a person: returns, recalls, refused payments, waiting approvals and expiring keys. A node
// of release 0.4.0 or older answers with [ProblemNotFound].
func (c *Client) Exceptions(ctx context.Context, r ExceptionsRequest) (ExceptionList, error) {
	hasAccount := r.Account != (wire.AccountID{})
	if hasAccount == (r.Institution != "") {
		return ExceptionList{}, errors.New("the request needs either an Account or an Institution")
	}
	query := url.Values{}
	if hasAccount {
		query.Set("account", r.Account.String())
	}
	for name, value := range map[string]string{"institution": string(r.Institution), "from": r.From, "to": r.To, "time_zone": r.TimeZone} {
		if value != "" {
			query.Set(name, value)
		}
	}
	return read(ctx, c, request{path: "/v1/exceptions", query: query}, anyAnswer[ExceptionList])
}

package syndic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"syndic.local/sdk/wire"
)

const (
	maxReferenceSize = 36
	checkoutProtocol = 5
	vouchersProtocol = 6
)

var periods = map[string]wire.Period{
	"day": wire.PeriodDay, "week": wire.PeriodWeek, "fortnight": wire.PeriodFortnight, "month": wire.PeriodMonth,
	"quarter": wire.PeriodQuarter, "half-year": wire.PeriodHalfYear, "year": wire.PeriodYear,
}

// CheckoutRequest is the argument of [Client.RequestPayment], [Client.RequestHold] and [Client.RequestMandate].
type CheckoutRequest struct {
	Payee wire.AccountID
	// Reference is the order number, in 1 to 36 bytes. It also names the hold or the mandate.
	Reference string
	Asset     wire.Asset
	// Amount is an exact decimal, such as "12.50".
	Amount string
	// Note and ReturnURL, where the customer goes afterwards, are optional. Both are on the ledger.
	Note, ReturnURL string
	// ValidFor is 30 minutes by default.
	ValidFor time.Duration
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
	// Order is optional, and names the shop's order in 1 to 128 bytes. An order has at most one payable link: other terms
	// replace the open link, an expired one is renewed, and a paid order is refused with "order_paid". IdempotencyKey and
	// KeyDate are then not used.
	Order string
	// TimeZone is optional, and makes the periods of a mandate begin with the days of an IANA time zone. It needs protocol 6.
	TimeZone string
	// Arrears, with TimeZone, is for how many later periods an uncollected amount can still be collected; at most 12.
	Arrears uint8
	// AcceptVouchers, for a payment, lets the customer's vouchers and gift cards pay any part of it. It needs protocol 6.
	AcceptVouchers bool
}

// RequestResult is done once the request exists, and then has Request and Link. [Client.RequestOutcome] says whether the
// customer has paid.
type RequestResult struct {
	TaskResult
	Request PaymentID
	// Link is the page to which you send the customer.
	Link string
	// Status is that of the request. A repeated call without an Order can give a link that is no longer open.
	Status RequestStatus
}

// RequestPayment asks for a payment. The payee signs.
func (c *Client) RequestPayment(ctx context.Context, r CheckoutRequest) (RequestResult, error) {
	if r.AcceptVouchers {
		return c.createRequest(ctx, r, wire.CheckoutKindWithVouchers{})
	}
	return c.createRequest(ctx, r, wire.CheckoutKindPayment{})
}

// RequestHold asks for a hold that lasts for holdFor after the request's deadline, or for 7 days if that is 0.
func (c *Client) RequestHold(ctx context.Context, r CheckoutRequest, holdFor time.Duration) (RequestResult, error) {
	if err := checkDuration("holdFor", holdFor); err != nil {
		return RequestResult{}, err
	}
	return c.createRequest(ctx, r, wire.CheckoutKindHold{Lasts: uint64(cmp.Or(holdFor, 7*day).Milliseconds())})
}

// RequestMandate asks for a mandate of at most the amount in each period, such as "week". The default is "month".
func (c *Client) RequestMandate(ctx context.Context, r CheckoutRequest, period string) (RequestResult, error) {
	length, ok := periods[cmp.Or(period, "month")]
	if !ok {
		return RequestResult{}, fmt.Errorf("invalid period %q: expected day, week, fortnight, month, quarter, half-year or year", period)
	}
	return c.createRequest(ctx, r, wire.CheckoutKindMandate{Period: length})
}

func (c *Client) createRequest(ctx context.Context, r CheckoutRequest, kind wire.CheckoutKind) (RequestResult, error) {
	// An order's link does not use the caller's key.
	if r.Order != "" {
		r.KeyDate = ""
	}
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.askCustomer, checkoutTerms{CheckoutRequest: r, kind: kind})
}

func (c *Client) askCustomer(ctx context.Context, terms checkoutTerms) (RequestResult, error) {
	r, kind := terms.CheckoutRequest, terms.kind
	err := cmp.Or(
		checkAccount("Payee", r.Payee), checkName("Reference", r.Reference, maxReferenceSize), checkDuration("ValidFor", r.ValidFor))
	if err != nil {
		return RequestResult{}, err
	}
	if r.AcceptVouchers && kind != (wire.CheckoutKindWithVouchers{}) {
		return RequestResult{}, errors.New("invalid AcceptVouchers: only a payment can accept vouchers")
	}
	if terms.amount, err = c.amountOf(ctx, "Amount", r.Amount, r.Asset); err != nil {
		return RequestResult{}, err
	}
	if terms.needsOffer() {
		if at, err := c.readTime(ctx); err != nil {
			return RequestResult{}, err
		} else if r.AcceptVouchers && at.protocol < vouchersProtocol {
			return RequestResult{}, fmt.Errorf("AcceptVouchers needs protocol 6, but the network has %d", at.protocol)
		} else if at.protocol < checkoutProtocol {
			return RequestResult{}, fmt.Errorf("a return URL, a hold or a mandate needs protocol 5, but the network has %d", at.protocol)
		}
	}
	if r.Order != "" {
		return c.linkOrder(ctx, terms)
	}
	var plan checkoutPlan
	if r.TimeZone != "" || r.Arrears > 0 {
		if plan, err = c.plan(ctx, terms); err != nil {
			return RequestResult{}, err
		}
	}
	build := func(at ledgerTime) []wire.Instruction { return terms.instructions(at, plan.UTCOffset) }
	result, _, err := c.attempt(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Payee), build, build}, reviewRefusal)
	if err != nil {
		return RequestResult{}, err
	}
	if result.Outcome == TaskKeyConflict {
		result.Message += "; the first link may still be paid, so cancel it first, or name an Order"
	}
	return c.withLink(ctx, result)
}

// checkoutTerms is a request, with what it asks for.
type checkoutTerms struct {
	CheckoutRequest
	kind   wire.CheckoutKind
	amount wire.Amount
}

func (t checkoutTerms) needsOffer() bool {
	return t.kind != (wire.CheckoutKindPayment{}) || t.ReturnURL != ""
}

// instructions returns the request and its offer. A mandate with a UTC offset is a subscription.
func (t checkoutTerms) instructions(at ledgerTime, utcOffset *int16) []wire.Instruction {
	once, kind := uint32(1), t.kind
	create := only(wire.InstructionRequestCreate{
		To: t.Payee, Asset: t.Asset, Amount: &t.amount, Times: &once, Until: at.after(cmp.Or(t.ValidFor, 30*time.Minute)),
		Reference: t.Reference, Note: t.Note,
	})
	if !t.needsOffer() {
		return create
	}
	if mandate, ok := kind.(wire.CheckoutKindMandate); ok && utcOffset != nil {
		kind = wire.CheckoutKindSubscription{Period: mandate.Period, UTCOffset: *utcOffset, Arrears: t.Arrears}
	}
	return append(create, wire.InstructionCheckout{Value: wire.CheckoutInstructionOffer{Payee: t.Payee, Kind: kind, ReturnUrl: t.ReturnURL}})
}

type checkoutRecord struct {
	Request                        PaymentID
	Status                         RequestStatus
	Kind, Reference, Link, Payment string
	To                             wire.AccountID
	Payer                          *wire.AccountID
	Asset                          wire.Asset
	Decimals                       uint8
	Amount                         *wire.Amount
	Until                          wire.Timestamp
}

func (c *Client) linkOf(checkout checkoutRecord) string {
	return cmp.Or(checkout.Link, c.node().url+"/checkout#pay="+checkout.Request.String())
}

// withLink adds the id, the link and the status of the request that a task has made.
func (c *Client) withLink(ctx context.Context, result TaskResult) (RequestResult, error) {
	if !result.IsDone() {
		return RequestResult{TaskResult: result}, result.RequireDone()
	}
	found, err := checkoutRecord{}, errUnidentified
	if id := result.Transaction; id != nil {
		found, err = read(ctx, c, request{path: "/v1/checkouts/" + id.String()}, func(r checkoutRecord) error {
			return checkSubject("transaction", r.Request.Transaction, *id)
		})
	}
	if err == nil {
		if found.Status == RequestExpired || found.Status == RequestCancelled {
			result.Message = "an earlier call made this link, which has expired or was cancelled: name an Order to get a new one"
		}
		return RequestResult{result, found.Request, c.linkOf(found), found.Status}, nil
	}
	if problem := asProblem(err); problem != nil && problem.Status == http.StatusNotFound {
		err = fmt.Errorf("%w; a node of release 0.3.0 or older has no checkout", err)
	}
	unread := unknown("", fmt.Errorf("the request exists, but its link cannot be read: %w", err))
	unread.Transaction = result.Transaction
	return RequestResult{TaskResult: unread}, unread.RequireDone()
}

// RequestStatus is the state of a request.
type RequestStatus string

// The states of a request. All but RequestOpen are final.
const (
	RequestOpen      RequestStatus = "open"
	RequestDone      RequestStatus = "done"
	RequestExpired   RequestStatus = "expired"
	RequestCancelled RequestStatus = "cancelled"
)

// RequestOutcome is what became of a request. Texts that it does not have are empty.
type RequestOutcome struct {
	Request PaymentID
	Status  RequestStatus
	// Kind is "payment", "hold" or "mandate".
	Kind              string
	Payee             wire.AccountID
	Asset             wire.Asset
	Amount, Reference string
	Until             time.Time
	Payer             *wire.AccountID
	// Payment is for [Client.ReturnPayment]. A node that lacks its block does not name it.
	Payment string
}

// RequestOutcome reads a request. Fulfil an order only if the Status is [RequestDone].
func (c *Client) RequestOutcome(ctx context.Context, id PaymentID) (RequestOutcome, error) {
	found, err := read(requireCurrent(ctx), c, request{path: "/v1/checkouts/" + id.String()}, func(r checkoutRecord) error {
		return checkSubject("request", r.Request, id)
	})
	if err != nil {
		return RequestOutcome{}, err
	}
	outcome := RequestOutcome{
		Request: id, Status: found.Status, Kind: found.Kind, Payee: found.To, Asset: found.Asset,
		Reference: found.Reference, Until: found.Until.Time(), Payer: found.Payer, Payment: found.Payment,
	}
	if found.Amount != nil {
		outcome.Amount = found.Amount.Decimal(found.Decimals)
	}
	return outcome, nil
}

// CancelRequestRequest is the argument of [Client.CancelRequest].
type CancelRequestRequest struct {
	Payee   wire.AccountID
	Request PaymentID
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// CancelRequest ends an open request. The payee signs.
func (c *Client) CancelRequest(ctx context.Context, r CancelRequestRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.cancelRequest, r)
}

func (c *Client) cancelRequest(ctx context.Context, r CancelRequestRequest) (TaskResult, error) {
	if err := checkAccount("Payee", r.Payee); err != nil {
		return TaskResult{}, err
	}
	build := func(ledgerTime) []wire.Instruction {
		return only(wire.InstructionRequestCancel{Request: wire.PaymentID(r.Request)})
	}
	return c.run(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Payee), build, nil})
}

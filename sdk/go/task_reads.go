package syndic

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"time"

	"syndic.local/sdk/wire"
)

// Entry is a booking of an account. Texts that the payment does not have are empty.
type Entry struct {
	Payment     PaymentID
	Transaction wire.TransactionID
	Time        time.Time
	Asset       wire.Asset
	// Amount is an exact decimal, and negative for a debit. Balance is the balance afterwards, including what is held.
	Amount, Balance string
	// Kind is the kind of payment, such as "transfer" or "direct-debit".
	Kind                   string
	Counterparty           *wire.AccountID
	EndToEndID, Remittance string
	// Returns is the payment that it returns or refunds.
	Returns *PaymentID
	// Unsealed is the customer behind the settlement account in Counterparty, if the node opens the sealed line.
	Unsealed *UnsealedLine
}

func entryOf(b Booking, decimals uint8) Entry {
	amount := b.Amount.Decimal(decimals)
	if b.Direction == Debit && b.Amount > 0 {
		amount = "-" + amount
	}
	return Entry{
		Payment: b.Payment, Transaction: b.Payment.Transaction, Time: b.Time.Time(), Asset: b.Asset,
		Amount: amount, Balance: b.Balance.Decimal(decimals),
		Kind: b.Kind, Counterparty: b.Counterparty, EndToEndID: b.EndToEndID, Remittance: b.Remittance,
		Returns: b.Returns, Unsealed: b.Unsealed,
	}
}

// StatementRequest is the argument of [Client.Statement].
type StatementRequest struct {
	Account wire.AccountID
	Asset   wire.Asset
	// Since and Until are optional. Until is exclusive.
	Since, Until time.Time
}

// Statement lists an account's bookings of one asset, oldest first.
type Statement struct {
	Account wire.AccountID
	Asset   wire.Asset
	// Opening and Closing are the balances before and after the entries, as exact decimals.
	Opening, Closing string
	Entries          []Entry
}

// Statement returns the statement of a period. The error wraps [ErrHistoryMissing] if the node has pruned part of it.
func (c *Client) Statement(ctx context.Context, r StatementRequest) (Statement, error) {
	ctx = requireCurrent(ctx)
	if err := checkAccount("Account", r.Account); err != nil {
		return Statement{}, err
	}
	if !r.Since.IsZero() && !r.Until.IsZero() && !r.Since.Before(r.Until) {
		return Statement{}, fmt.Errorf("the period is empty: Since (%s) must be before Until (%s)", r.Since, r.Until)
	}
	decimals, err := c.decimalsOf(ctx, r.Asset)
	if err != nil {
		return Statement{}, err
	}
	var entries []Entry
	var opening, closing wire.Amount
	query := BookingQuery{Account: r.Account, Asset: r.Asset, From: r.Since, Until: r.Until, PageSize: 1000}
	for booking, err := range c.Bookings(ctx, query) {
		if err != nil {
			return Statement{}, err
		}
		if entries == nil {
			opening = booking.previousBalance()
		}
		entries, closing = append(entries, entryOf(booking, decimals)), booking.Balance
	}
	if entries == nil {
		if opening, err = c.balanceBefore(ctx, r.Account, r.Asset, r.Since); err != nil {
			return Statement{}, err
		}
		closing = opening
	}
	return Statement{r.Account, r.Asset, opening.Decimal(decimals), closing.Decimal(decimals), entries}, nil
}

func (c *Client) balanceBefore(
	ctx context.Context, account wire.AccountID, asset wire.Asset, moment time.Time,
) (wire.Amount, error) {
	if moment.IsZero() {
		return c.initialBalance(ctx, account, asset)
	}
	var missing error
	open := func(p bookingsPage) ([]Booking, error) {
		missing = cmp.Or(missing, p.missingHistory("bookings"))
		return p.Bookings, nil
	}
	q := BookingQuery{Account: account, Asset: asset, Until: moment, NewestFirst: true, PageSize: 1}
	for booking, err := range paginate(ctx, c, "/v1/bookings", q.values(), q.check, open) {
		return booking.Balance, err
	}
	if missing != nil {
		return 0, missing
	}
	return c.initialBalance(ctx, account, asset)
}

// initialBalance returns the balance from the genesis, which has no booking.
func (c *Client) initialBalance(ctx context.Context, account wire.AccountID, asset wire.Asset) (wire.Amount, error) {
	// Read first: if no booking is found afterwards, it has never changed.
	current, err := c.Balance(ctx, account, asset)
	if err != nil {
		return 0, err
	}
	for first, err := range c.Bookings(ctx, BookingQuery{Account: account, Asset: asset, PageSize: 1}) {
		return first.previousBalance(), err
	}
	return current.Available + current.Held, nil
}

func (b Booking) previousBalance() wire.Amount {
	if b.Direction == Debit {
		return b.Balance + b.Amount
	}
	return b.Balance - b.Amount
}

// FollowAccountRequest is the argument of [Client.FollowAccount].
type FollowAccountRequest struct {
	Account wire.AccountID
	// After is the cursor of the last event that was processed. The default is [StartOfChain].
	After Cursor
}

// AccountEvent is an applied transaction that concerns an account.
type AccountEvent struct {
	// Cursor resumes the stream after this event. Store it together with the event's effects.
	Cursor      Cursor
	Transaction wire.TransactionID
	Height      wire.Height
	Time        time.Time
	// Entries is empty if the transaction moved none of the account's money, as for a hold.
	Entries []Entry
	// Actions says what happened. A node of release 0.3.0 gives only each Kind.
	Actions []AccountAction
	// Unsealed has the sealed lines that the node has opened, also those of recalls and refusals, which have no entry.
	Unsealed []UnsealedLine
}

// FollowAccount iterates over the applied transactions of an account, in order and each once, and waits for new ones.
// It resumes and ends like [Client.Events]. To stop it, leave the loop or cancel the context.
func (c *Client) FollowAccount(ctx context.Context, r FollowAccountRequest) iter.Seq2[AccountEvent, error] {
	return func(yield func(AccountEvent, error) bool) {
		if err := checkAccount("Account", r.Account); err != nil {
			yield(AccountEvent{}, err)
			return
		}
		for event, err := range c.Events(ctx, EventQuery{Account: r.Account, After: cmp.Or(r.After, StartOfChain)}) {
			var converted AccountEvent
			if err == nil {
				if event.Kind != TransactionEvent || event.State != Applied {
					continue
				}
				converted, err = c.accountEventOf(ctx, event, r.Account)
			}
			if !yield(converted, err) || err != nil {
				return
			}
		}
	}
}

func (c *Client) accountEventOf(ctx context.Context, event Event, account wire.AccountID) (AccountEvent, error) {
	converted := AccountEvent{Cursor: event.Cursor, Transaction: event.Transaction, Height: event.Height, Time: event.Time.Time()}
	converted.Unsealed = event.Unsealed
	if converted.Actions = event.Actions; event.Actions == nil {
		for _, kind := range event.Kinds {
			if kind != "idempotency-key" && kind != "idempotency-dated-key" {
				converted.Actions = append(converted.Actions, AccountAction{Kind: kind})
			}
		}
	}
	// The asset may be new, and another node may answer for it.
	c.RequireHeight(event.Height)
	for _, booking := range event.Bookings {
		if booking.Account != account {
			continue
		}
		for index, line := range event.Unsealed {
			if line.Payment == booking.Payment {
				booking.Unsealed = &event.Unsealed[index]
			}
		}
		decimals, err := c.decimalsOf(ctx, booking.Asset)
		if err != nil {
			return AccountEvent{}, err
		}
		converted.Entries = append(converted.Entries, entryOf(booking, decimals))
	}
	return converted, nil
}

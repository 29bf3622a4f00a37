package syndic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"maps"
	"net/url"
	"strconv"
	"strings"
	"time"

	"syndic.local/sdk/wire"
)

// Status describes a node and the latest block that it has executed.
type Status struct {
	Chain       wire.ChainID     `json:"chain"`
	Name        string           `json:"name"`
	Institution wire.Institution `json:"institution"`
	Version     string           `json:"version"`
	Epoch       wire.Epoch       `json:"epoch"`
	Height      wire.Height      `json:"height"`
	BlockTime   wire.Timestamp   `json:"block_time"`
	NodeTime    wire.Timestamp   `json:"node_time"`
	IsSynced    bool             `json:"is_synced"`
	// Problem says why the node is not making progress.
	Problem string `json:"problem"`
}

// Status returns the status of the current node. [Client.Sign] then counts from that node's time.
func (c *Client) Status(ctx context.Context) (Status, error) {
	status, err := Get[Status](ctx, c, "/v1/status", nil)
	if chain := c.chain.Load(); status.NodeTime != 0 && chain != nil && *chain == status.Chain {
		c.clock.Store(&clockReading{max(status.NodeTime, status.BlockTime).Time(), time.Now()})
	}
	return status, err
}

// Asset describes a currency, points or a voucher.
type Asset struct {
	Asset    wire.Asset       `json:"asset"`
	Name     string           `json:"name"`
	Kind     string           `json:"kind"`
	Issuer   wire.Institution `json:"issuer"`
	Decimals uint8            `json:"decimals"`
	Supply   wire.Amount      `json:"supply"`
}

// Asset returns an asset. Its Decimals are the argument of [wire.ParseAmount].
func (c *Client) Asset(ctx context.Context, asset wire.Asset) (Asset, error) {
	return read(ctx, c, request{path: "/v1/assets/" + url.PathEscape(string(asset))}, func(a Asset) error {
		return checkSubject("asset", a.Asset, asset)
	})
}

// Balance is an account's balance of one asset, in the asset's smallest unit.
type Balance struct {
	Asset     wire.Asset  `json:"asset"`
	Decimals  uint8       `json:"decimals"`
	Available wire.Amount `json:"available"`
	// Held is reserved for holds, gifts, offers and the like.
	Held wire.Amount `json:"held"`
	// Frozen is the freeze grade, if the issuer has frozen the holding.
	Frozen string `json:"frozen"`
}

// Balances iterates over an account's balances in the order of the asset codes. An error ends the iteration.
func (c *Client) Balances(ctx context.Context, account wire.AccountID) iter.Seq2[Balance, error] {
	path := "/v1/accounts/" + url.PathEscape(account.String()) + "/balances"
	check := func(p balancesPage) error { return checkSubject("account", p.Account, account) }
	return paginate(ctx, c, path, nil, check, func(p balancesPage) ([]Balance, error) { return p.Balances, nil })
}

type balancesPage struct {
	paging
	Account  wire.AccountID `json:"account"`
	Balances []Balance      `json:"balances"`
}

// Balance returns an account's balance of one asset, which is zero if the account does not hold it.
func (c *Client) Balance(ctx context.Context, account wire.AccountID, asset wire.Asset) (Balance, error) {
	for balance, err := range c.Balances(ctx, account) {
		if err != nil || balance.Asset == asset {
			return balance, err
		}
	}
	described, err := c.Asset(ctx, asset)
	return Balance{Asset: asset, Decimals: described.Decimals}, err
}

// PaymentID names an instruction of a transaction. Convert it to a [wire.PaymentID] for a refund or return.
type PaymentID wire.PaymentID

// String returns the transaction id, a colon, and the index of the instruction.
func (p PaymentID) String() string { return fmt.Sprintf("%s:%d", p.Transaction, p.Instruction) }

// MarshalText returns the form of [PaymentID.String].
func (p PaymentID) MarshalText() ([]byte, error) { return []byte(p.String()), nil }

// UnmarshalText parses the form of [PaymentID.String].
func (p *PaymentID) UnmarshalText(text []byte) error {
	transaction, instruction, _ := strings.Cut(string(text), ":")
	index, err := strconv.ParseUint(instruction, 10, 8)
	if err != nil {
		return fmt.Errorf("%q is not a payment id", text)
	}
	p.Instruction = uint8(index)
	return p.Transaction.UnmarshalText([]byte(transaction))
}

// Booking is one debit or credit of an account. Texts that a payment does not have are empty.
type Booking struct {
	Payment PaymentID      `json:"payment"`
	Height  wire.Height    `json:"height"`
	Time    wire.Timestamp `json:"time"`
	// Kind is what made the booking, such as "transfer" or "direct-debit".
	Kind         string          `json:"kind"`
	Account      wire.AccountID  `json:"account"`
	Counterparty *wire.AccountID `json:"counterparty"`
	Direction    Direction       `json:"direction"`
	Asset        wire.Asset      `json:"asset"`
	Amount       wire.Amount     `json:"amount"`
	// Balance is the account's balance afterwards, including what is held.
	Balance    wire.Amount `json:"balance"`
	Run        string      `json:"run"`
	Order      string      `json:"order"`
	EndToEndID string      `json:"end_to_end_id"`
	Remittance string      `json:"remittance"`
	Mandate    string      `json:"mandate"`
	// Returns is the payment that this booking gives back, and ReasonCode the ISO 20022 reason.
	Returns    *PaymentID `json:"returns"`
	ReasonCode string     `json:"reason_code"`
	// Unsealed is set in a list of bookings. An event has its lines in [Event.Unsealed].
	Unsealed *UnsealedLine `json:"unsealed,omitempty"`
}

// UnsealedLine names the customer behind a bank's settlement account, from a sealed line that the node opens. No proof
// covers it.
type UnsealedLine struct {
	Payment PaymentID      `json:"payment"`
	Account wire.AccountID `json:"account"`
	// Kind is "payment", "return", "recall" or "refusal"; or "original" if the line is that of a returned payment.
	Kind         string         `json:"kind"`
	Counterparty wire.AccountID `json:"counterparty"`
	// IBAN is set if Counterparty is derived from it.
	IBAN       string `json:"iban"`
	Name       string `json:"name"`
	EndToEndID string `json:"end_to_end_id"`
	Remittance string `json:"remittance"`
}

// BookingQuery selects bookings. Fields with the zero value do not filter.
type BookingQuery struct {
	Account      wire.AccountID
	Institution  wire.Institution
	Counterparty wire.AccountID
	Asset        wire.Asset
	Run          string
	Order        string
	EndToEndID   string
	From, Until  time.Time
	NewestFirst  bool
	// PageSize is the number of bookings in one request. The default is 100.
	PageSize int
	// AllowMissing accepts a node that has pruned some of the bookings, instead of failing with [ErrHistoryMissing].
	AllowMissing bool
}

// Bookings iterates over bookings, oldest first, and fetches pages as needed. An error ends the iteration.
func (c *Client) Bookings(ctx context.Context, q BookingQuery) iter.Seq2[Booking, error] {
	return paginate(ctx, c, "/v1/bookings", q.values(), q.check, func(p bookingsPage) ([]Booking, error) {
		if err := p.missingHistory("bookings"); err != nil && !q.AllowMissing {
			return nil, err
		}
		return p.Bookings, nil
	})
}

type bookingsPage struct {
	paging
	Bookings []Booking `json:"bookings"`
}

func (q BookingQuery) check(p bookingsPage) error {
	for _, booking := range p.Bookings {
		if err := cmp.Or(
			checkSubject("account", booking.Account, cmp.Or(q.Account, booking.Account)),
			checkSubject("asset", booking.Asset, cmp.Or(q.Asset, booking.Asset)),
		); err != nil {
			return err
		}
	}
	return nil
}

func (q BookingQuery) values() url.Values {
	query := url.Values{}
	setIf(query, "account", q.Account, q.Account.String())
	setIf(query, "institution", q.Institution, string(q.Institution))
	setIf(query, "counterparty", q.Counterparty, q.Counterparty.String())
	setIf(query, "asset", q.Asset, string(q.Asset))
	setIf(query, "run", q.Run, q.Run)
	setIf(query, "order", q.Order, q.Order)
	setIf(query, "end_to_end_id", q.EndToEndID, q.EndToEndID)
	setIf(query, "from", !q.From.IsZero(), wire.TimestampOf(q.From).String())
	setIf(query, "until", !q.Until.IsZero(), wire.TimestampOf(q.Until).String())
	setIf(query, "newest_first", q.NewestFirst, "true")
	setIf(query, "limit", q.PageSize, strconv.Itoa(q.PageSize))
	return query
}

// setIf sets a parameter unless its field has the zero value.
func setIf[T comparable](query url.Values, name string, field T, text string) {
	if field != *new(T) {
		query.Set(name, text)
	}
}

// paging has the fields that the pages of all routes share.
type paging struct {
	Next           string       `json:"next"`
	MissingThrough *wire.Height `json:"missing_through"`
}

func (p paging) next() string { return p.Next }

func (p paging) missingHistory(items string) error {
	if p.MissingThrough == nil {
		return nil
	}
	return fmt.Errorf("%w: it has no %s up to block %d", ErrHistoryMissing, items, *p.MissingThrough)
}

// paginate iterates over the items of all pages of a route. A page that fails the check is requested from another
// node, whereas an error of open ends the iteration.
func paginate[Page interface{ next() string }, Item any](
	ctx context.Context, c *Client, path string, first url.Values, check func(Page) error, open func(Page) ([]Item, error),
) iter.Seq2[Item, error] {
	return func(yield func(Item, error) bool) {
		query := url.Values{}
		maps.Copy(query, first)
		for {
			var items []Item
			page, err := read(ctx, c, request{path: path, query: query}, func(p Page) error {
				if p.next() != "" && p.next() == query.Get("after") {
					return errors.New("its next page is the page itself")
				}
				return check(p)
			})
			if err == nil {
				items, err = open(page)
			}
			if err != nil {
				yield(*new(Item), err)
				return
			}
			for _, item := range items {
				if !yield(item, nil) {
					return
				}
			}
			if page.next() == "" {
				return
			}
			query.Set("after", page.next())
		}
	}
}

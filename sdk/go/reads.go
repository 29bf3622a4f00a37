package syndic

import (
	"context"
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
	IsSynced    bool             `json:"is_synced"`
	// Problem says why the node is not making progress.
	Problem string `json:"problem"`
}

// Status returns the status of the current node.
func (c *Client) Status(ctx context.Context) (Status, error) {
	return Get[Status](ctx, c, "/v1/status", nil)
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
	return Get[Asset](ctx, c, "/v1/assets/"+url.PathEscape(string(asset)), nil)
}

// Balance is an account's balance of one asset, in minor units.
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
	type page struct {
		Balances []Balance `json:"balances"`
		Next     string    `json:"next"`
	}
	path := "/v1/accounts/" + url.PathEscape(account.String()) + "/balances"
	return paginate(ctx, c, path, nil, func(p page) ([]Balance, string, error) { return p.Balances, p.Next, nil })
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
	type page struct {
		Bookings       []Booking    `json:"bookings"`
		Next           string       `json:"next"`
		MissingThrough *wire.Height `json:"missing_through"`
	}
	return paginate(ctx, c, "/v1/bookings", query, func(p page) ([]Booking, string, error) {
		if p.MissingThrough != nil && !q.AllowMissing {
			return nil, "", fmt.Errorf("%w: it has no bookings up to block %d", ErrHistoryMissing, *p.MissingThrough)
		}
		return p.Bookings, p.Next, nil
	})
}

// setIf sets a parameter unless its field has the zero value.
func setIf[T comparable](query url.Values, name string, field T, text string) {
	if field != *new(T) {
		query.Set(name, text)
	}
}

// paginate iterates over the items of all pages of a route. open returns a page's items and the next page's cursor.
func paginate[Page, Item any](
	ctx context.Context, c *Client, path string, first url.Values, open func(Page) ([]Item, string, error),
) iter.Seq2[Item, error] {
	return func(yield func(Item, error) bool) {
		query := url.Values{}
		maps.Copy(query, first)
		for {
			var items []Item
			var next string
			page, err := Get[Page](ctx, c, path, query)
			if err == nil {
				items, next, err = open(page)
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
			if next == "" {
				return
			}
			query.Set("after", next)
		}
	}
}

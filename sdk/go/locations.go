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
	locationsPath     = "/v1/locations/query"
	maxPayeesPerQuery = 1000
)

// PayeeRoute is how a payment reaches an account. Later releases may add values.
type PayeeRoute string

// The routes to a payee.
const (
	// RouteLocal is a transfer on this ledger. It does not say that the account exists.
	RouteLocal PayeeRoute = "local"
	// RouteDeposit is a transfer on the shared ledger to the settlement account of the payee's bank, with a sealed deposit.
	RouteDeposit PayeeRoute = "deposit"
	// RouteProxy is a transfer on a private ledger to the payee's proxy account, which the gateway opens.
	RouteProxy PayeeRoute = "proxy"
	// RouteUnreachable means that the payee cannot be paid in this asset from this ledger.
	RouteUnreachable PayeeRoute = "unreachable"
)

// SealingKey is an X25519 public key. Its text form is 64 hexadecimal digits.
type SealingKey [32]byte

// MarshalText returns the text form.
func (k SealingKey) MarshalText() ([]byte, error) { return hex.AppendEncode(nil, k[:]), nil }

// UnmarshalText parses the text form.
func (k *SealingKey) UnmarshalText(text []byte) error { return (*wire.Digest)(k).UnmarshalText(text) }

// DepositAddress is where a bank takes deposits for its customers.
type DepositAddress struct {
	// Account is the bank's settlement account.
	Account wire.AccountID `json:"account"`
	// Readers has the keys of the bank and its auditor.
	Readers []SealingKey `json:"readers"`
}

// PayeeLocation says where a payee's account is kept, and how to pay it.
type PayeeLocation struct {
	// Payee is as it was given.
	Payee string `json:"payee"`
	// Account is nil if an alias names no account, or several.
	Account *wire.AccountID `json:"account"`
	Route   PayeeRoute      `json:"route"`
	// Deposit is set for RouteDeposit.
	Deposit *DepositAddress `json:"deposit"`
	// TakesDetails says whether a payment to it can carry names.
	TakesDetails bool `json:"takes_details"`
	// TakesPulls says whether its mandates are on its bank's private ledger, from which [Client.Collect] pulls.
	TakesPulls bool `json:"takes_pulls"`
	// Finding has the reason for RouteUnreachable, and for RouteDeposit the warning that a payment's ids are public.
	Finding *Finding `json:"finding"`
}

// LocatePayees resolves any number of account ids, IBANs or other aliases, in order. It returns nil if the node is of
// release 0.4.0 or older.
func (c *Client) LocatePayees(ctx context.Context, asset wire.Asset, payees []string) ([]PayeeLocation, error) {
	type answer struct {
		Payees []PayeeLocation `json:"payees"`
	}
	locations := []PayeeLocation{}
	for some := range slices.Chunk(payees, maxPayeesPerQuery) {
		check := func(a answer) error { return checkLocations(a.Payees, some) }
		found, err := post(ctx, c, locationsPath, map[string]any{"asset": asset, "payees": some}, check)
		if lacksRoute(err) || c.isForbiddenByOlderNode(ctx, err) {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		locations = append(locations, found.Payees...)
	}
	return locations, nil
}

// isForbiddenByOlderNode recognises a node of release 0.4.0 that has access rules. It takes the path for that of an
// account's location, and forbids the method before it can answer 405. Unlike a newer node, it also lacks reviews.
func (c *Client) isForbiddenByOlderNode(ctx context.Context, err error) bool {
	if problem := asProblem(err); problem == nil || problem.Status != http.StatusForbidden {
		return false
	}
	review, err := c.Review(ctx, ReviewRequest{})
	return review == nil && err == nil
}

// checkLocations keeps a node from redirecting a payment to another account, or a deposit to another bank.
func checkLocations(locations []PayeeLocation, payees []string) error {
	if err := checkSubject("length", len(locations), len(payees)); err != nil {
		return err
	}
	for i, location := range locations {
		if err := checkSubject("payee", location.Payee, payees[i]); err != nil {
			return err
		}
		account, deposit := location.Account, location.Deposit
		if id, err := wire.ParseAccount(payees[i]); err == nil && (account == nil || *account != id) {
			return fmt.Errorf("it names another account for %s", id)
		}
		if deposit == nil && location.Route == RouteDeposit {
			return fmt.Errorf("it has no settlement account for %s", payees[i])
		}
		if deposit != nil && (account == nil || deposit.Account.Institution != account.Institution) {
			return fmt.Errorf("the settlement account %s is not at the bank of %s", deposit.Account, payees[i])
		}
	}
	return nil
}

package syndic

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"syndic.local/sdk/wire"
)

const redacted = "[redacted]"

// IssueVoucherRequest is the argument of [Client.IssueVoucher].
type IssueVoucherRequest struct {
	Issuer wire.Institution
	// Voucher is the code of the new asset, and Name its name.
	Voucher  wire.Asset
	Name     string
	Currency wire.Asset
	// Value and the optional MinPurchase are exact decimals in the currency.
	Value, MinPurchase string
	// Fund pays the value to the one of the Merchants that redeems a voucher.
	Fund      wire.AccountID
	Merchants []wire.AccountID
	// Count vouchers go to Holder, which is the fund by default.
	Count  int
	Holder wire.AccountID
	// ValidFor is 365 days by default.
	ValidFor time.Duration
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// IssueVoucher creates a kind of voucher, and issues a number of them. The issuer's operator and the fund sign.
func (c *Client) IssueVoucher(ctx context.Context, r IssueVoucherRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.issueVoucher, r)
}

func (c *Client) issueVoucher(ctx context.Context, r IssueVoucherRequest) (TaskResult, error) {
	holder := cmp.Or(r.Holder, r.Fund)
	if err := cmp.Or(checkAccount("Fund", r.Fund), checkAccount("Holder", holder), checkDuration("ValidFor", r.ValidFor)); err != nil {
		return TaskResult{}, err
	}
	if r.Count < 1 {
		return TaskResult{}, fmt.Errorf("invalid Count %d: expected at least 1", r.Count)
	}
	value, err := c.amountOf(ctx, "Value", r.Value, r.Currency)
	if err != nil {
		return TaskResult{}, err
	}
	minPurchase, err := c.optionalAmountOf(ctx, "MinPurchase", r.MinPurchase, r.Currency)
	if err != nil {
		return TaskResult{}, err
	}
	merchants := slices.Compact(slices.SortedFunc(slices.Values(r.Merchants), compareAccounts))
	build := func(at ledgerTime) []wire.Instruction {
		return []wire.Instruction{
			wire.InstructionAssetCreate{Asset: r.Voucher, Issuer: r.Issuer, Kind: wire.AssetKindVoucher, Name: r.Name},
			wire.InstructionVoucherTerms{Asset: r.Voucher, Terms: wire.VoucherTerms{
				Currency: r.Currency, Worth: wire.WorthFace(value), SpendMin: minPurchase,
				From: at.start, Until: at.after(cmp.Or(r.ValidFor, 365*day)), Redeemers: merchants, Fund: r.Fund,
			}},
			wire.InstructionAssetMint{Asset: r.Voucher, To: holder, Amount: wire.Amount(r.Count)},
		}
	}
	return c.run(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorInstitution{Value: r.Issuer}, build, build})
}

// compareAccounts orders accounts as the ledger does: by institution, and then by number as an integer.
func compareAccounts(a, b wire.AccountID) int {
	return cmp.Or(
		cmp.Compare(a.Institution, b.Institution), cmp.Compare(len(a.Number), len(b.Number)), cmp.Compare(a.Number, b.Number))
}

// NewVoucherCode returns a random code. Store it before [Client.PresentVoucher], and give it only to the merchant.
func NewVoucherCode() string {
	seed := make([]byte, ed25519.SeedSize)
	rand.Read(seed)
	return hex.EncodeToString(seed)
}

func voucherKey(code string) (Signer, error) {
	seed, err := hex.DecodeString(code)
	if err != nil || len(seed) != ed25519.SeedSize {
		return nil, errors.New("the voucher code is not 64 hexadecimal digits")
	}
	return NewSigner(ed25519.NewKeyFromSeed(seed))
}

// PresentVoucherRequest is the argument of [Client.PresentVoucher].
type PresentVoucherRequest struct {
	Holder  wire.AccountID
	Voucher wire.Asset
	// Code is a result of [NewVoucherCode].
	Code string
	// ValidFor is 10 minutes by default.
	ValidFor time.Duration
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// Format prints the request without its secret Code.
func (r PresentVoucherRequest) Format(f fmt.State, verb rune) {
	type fields PresentVoucherRequest
	r.Code = redacted
	fmt.Fprintf(f, fmt.FormatString(f, verb), fields(r))
}

// LogValue keeps the Code out of structured logs.
func (r PresentVoucherRequest) LogValue() slog.Value { return slog.StringValue(fmt.Sprintf("%+v", r)) }

// PresentVoucher lets a merchant that knows the code redeem one of the holder's vouchers. The holder signs.
func (c *Client) PresentVoucher(ctx context.Context, r PresentVoucherRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.presentVoucher, r)
}

func (c *Client) presentVoucher(ctx context.Context, r PresentVoucherRequest) (TaskResult, error) {
	key, err := voucherKey(r.Code)
	if err := cmp.Or(err, checkAccount("Holder", r.Holder), checkDuration("ValidFor", r.ValidFor)); err != nil {
		return TaskResult{}, err
	}
	build := func(at ledgerTime) []wire.Instruction {
		until := at.after(cmp.Or(r.ValidFor, 10*time.Minute))
		return only(wire.InstructionVoucherShow{From: r.Holder, Asset: r.Voucher, Amount: 1, Code: key.PublicKey(), Until: until})
	}
	return c.run(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Holder), build, build})
}

// RedeemVoucherRequest is the argument of [Client.RedeemVoucher].
type RedeemVoucherRequest struct {
	Merchant wire.AccountID
	// Code is the one that the holder presented.
	Code string
	// Purchase is the total of the sale, as an exact decimal in the voucher's currency.
	Purchase string
	// Sale is an optional reference.
	Sale string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// Format prints the request without its secret Code.
func (r RedeemVoucherRequest) Format(f fmt.State, verb rune) {
	type fields RedeemVoucherRequest
	r.Code = redacted
	fmt.Fprintf(f, fmt.FormatString(f, verb), fields(r))
}

// LogValue keeps the Code out of structured logs.
func (r RedeemVoucherRequest) LogValue() slog.Value { return slog.StringValue(fmt.Sprintf("%+v", r)) }

// RedeemVoucher pays the value of a presented voucher to a merchant. The merchant signs.
func (c *Client) RedeemVoucher(ctx context.Context, r RedeemVoucherRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.redeemVoucher, r)
}

func (c *Client) redeemVoucher(ctx context.Context, r RedeemVoucherRequest) (TaskResult, error) {
	key, err := voucherKey(r.Code)
	if err := cmp.Or(err, checkAccount("Merchant", r.Merchant), checkAuthority(r.Signers, r.IdempotencyKey)); err != nil {
		return TaskResult{}, err
	}
	type shown struct {
		Code  wire.PublicKey `json:"code"`
		Terms struct {
			Currency wire.Asset `json:"currency"`
		} `json:"terms"`
	}
	voucher, err := read(ctx, c, request{path: "/v1/shown/" + key.PublicKey().String()}, func(s shown) error {
		return checkSubject("code", s.Code, key.PublicKey())
	})
	if err != nil {
		return TaskResult{}, fmt.Errorf("cannot read the voucher of this code: %w", err)
	}
	purchase, err := c.amountOf(ctx, "Purchase", r.Purchase, voucher.Terms.Currency)
	if err != nil {
		return TaskResult{}, err
	}
	build := func(ledgerTime) []wire.Instruction {
		return only(wire.InstructionVoucherAccept{Code: key.PublicKey(), By: r.Merchant, Spend: purchase, Sale: r.Sale})
	}
	return c.run(ctx, task{append(slices.Clip(r.Signers), key), r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Merchant), build, nil})
}

package syndic

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"syndic.local/sdk/wire"
)

const (
	maxKeySize      = 64
	maxShortKeySize = 35
	day             = 24 * time.Hour
)

// task is one transaction that an idempotency key protects.
type task struct {
	signers []Signer
	key     string
	// date is that of a dated key, and otherwise empty.
	date string
	// owner claims the key. It is nil if the instructions carry an order key instead.
	owner wire.Actor
	build func(ledgerTime) []wire.Instruction
	// identity is set if build's result can change between two calls with the same arguments. It returns the
	// instructions that stand for the request, and is given the time 0.
	identity func(ledgerTime) []wire.Instruction
}

// run performs a task, and returns what its public method does.
func (c *Client) run(ctx context.Context, t task) (TaskResult, error) {
	return c.runReviewed(ctx, t, reviewRefusal)
}

func (c *Client) runReviewed(ctx context.Context, t task, mode reviewMode) (TaskResult, error) {
	result, _, err := c.attempt(ctx, t, mode)
	if err != nil {
		return TaskResult{}, err
	}
	return result, result.RequireDone()
}

// attempt signs and submits the transaction of a task. It returns an error only if nothing can be applied.
func (c *Client) attempt(ctx context.Context, t task, mode reviewMode) (TaskResult, Outcome, error) {
	if err := checkAuthority(t.signers, t.key); err != nil {
		return TaskResult{}, Outcome{}, err
	}
	at, err := c.readTime(ctx)
	if err != nil {
		return TaskResult{}, Outcome{}, err
	}
	instructions, err := t.instructions(at)
	if err != nil {
		return TaskResult{}, Outcome{}, err
	}
	return c.submitReviewed(ctx, t, at, instructions, mode)
}

func (c *Client) submitTask(ctx context.Context, t task, at ledgerTime, instructions []wire.Instruction) (TaskResult, Outcome, error) {
	draft := Draft{Instructions: instructions, ValidUntil: at.after(DefaultValidity).Time()}
	signing, done := whileSigning(ctx)
	transaction, err := c.Sign(signing, draft, t.signers...)
	done()
	if err != nil {
		return TaskResult{}, Outcome{}, err
	}
	ctx, cancel := withTaskTimeout(ctx)
	defer cancel()
	outcome, err := c.submit(ctx, transaction)
	result, err := resultOf(outcome, err, t.identity != nil)
	return result, outcome, err
}

// instructions returns the claim of the key, the claim of the request's fingerprint, and the task's own instructions.
func (t task) instructions(at ledgerTime) ([]wire.Instruction, error) {
	if t.owner == nil {
		return t.build(at), nil
	}
	claimOf := func(key string) wire.Instruction { return claim(t.owner, key) }
	if t.date != "" {
		date, err := parseKeyDate(t.date)
		if err != nil {
			return nil, err
		}
		claimOf = func(key string) wire.Instruction { return datedClaim(t.owner, date, key) }
	}
	claims := []wire.Instruction{claimOf(t.key)}
	if t.identity != nil {
		request := append([]wire.Instruction{claims[0]}, t.identity(ledgerTime{protocol: at.protocol})...)
		parts := [][]byte{{byte(len(request))}}
		for _, instruction := range request {
			encoded, err := wire.Encode(instruction)
			if err != nil {
				return nil, err
			}
			parts = append(parts, encoded)
		}
		claims = append(claims, claimOf(nameDigest("task", parts...).String()))
	}
	return append(claims, t.build(at)...), nil
}

func claim(owner wire.Actor, key string) wire.Instruction {
	return wire.InstructionIdempotency{Value: wire.IdempotencyInstructionClaim{By: owner, Key: key}}
}

func datedClaim(owner wire.Actor, date wire.KeyDate, key string) wire.Instruction {
	return wire.InstructionIdempotency{Value: wire.IdempotencyInstructionClaimDated{By: owner, Date: date, Key: key}}
}

func only(instruction wire.Instruction) []wire.Instruction { return []wire.Instruction{instruction} }

// nameDigest hashes encoded values under a name.
func nameDigest(name string, parts ...[]byte) wire.Digest {
	return wire.Hash("syndic 2026 name v1", append([][]byte{shortText(name)}, parts...)...)
}

// shortText encodes a text of at most 250 bytes.
func shortText(text string) []byte { return append([]byte{byte(len(text))}, text...) }

// shortKey turns an idempotency key into a text that fits into an order key.
func shortKey(key string) string {
	if len(key) <= maxShortKeySize {
		return key
	}
	return nameDigest("task key", shortText(key)).String()[:32]
}

func checkAuthority(signers []Signer, key string) error {
	if len(signers) == 0 {
		return errors.New("the request has no Signers")
	}
	if i := slices.Index(signers, nil); i >= 0 {
		return fmt.Errorf("signer %d is nil", i+1)
	}
	return checkName("IdempotencyKey", key, maxKeySize)
}

func checkName(field, text string, limit int) error {
	if text == "" || len(text) > limit || !utf8.ValidString(text) || strings.ContainsFunc(text, unicode.IsControl) {
		return fmt.Errorf("invalid %s %q: expected 1 to %d bytes of UTF-8 without control characters", field, text, limit)
	}
	return nil
}

func checkAccount(field string, account wire.AccountID) error {
	if _, err := wire.NewAccount(account.Institution, account.Number); err != nil {
		return fmt.Errorf("the account %s is missing or invalid: %w", field, err)
	}
	return nil
}

// checkDuration refuses a duration that is too short to be meant, such as a bare number of seconds.
func checkDuration(field string, duration time.Duration) error {
	if duration != 0 && duration < time.Millisecond {
		return fmt.Errorf("invalid %s %s: expected at least 1ms, such as 10 * time.Minute", field, duration)
	}
	return nil
}

// optional treats an empty text as none.
func optional(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

func (c *Client) decimalsOf(ctx context.Context, asset wire.Asset) (uint8, error) {
	if decimals, ok := c.decimals.Load(asset); ok {
		return decimals.(uint8), nil
	}
	if asset == "" {
		return 0, errors.New("the request has no asset")
	}
	described, err := c.Asset(ctx, asset)
	if err != nil {
		return 0, fmt.Errorf("cannot read the asset %s: %w", asset, err)
	}
	c.decimals.Store(asset, described.Decimals)
	return described.Decimals, nil
}

// amountOf is like parseAmount, and reads the decimals of the asset.
func (c *Client) amountOf(ctx context.Context, field, text string, asset wire.Asset) (wire.Amount, error) {
	decimals, err := c.decimalsOf(ctx, asset)
	if err != nil {
		return 0, err
	}
	return parseAmount(field, text, asset, decimals)
}

// parseAmount converts a positive decimal amount of an asset. It accepts further decimals only if they are zero.
func parseAmount(field, text string, asset wire.Asset, decimals uint8) (wire.Amount, error) {
	if whole, fraction, _ := strings.Cut(text, "."); len(fraction) > int(decimals) &&
		strings.Trim(fraction[decimals:], "0") == "" {
		if text = whole; decimals > 0 {
			text += "." + fraction[:decimals]
		}
	}
	amount, err := wire.ParseAmount(text, decimals)
	if err == nil && amount == 0 {
		err = fmt.Errorf("invalid amount %q: it must be more than zero", text)
	}
	if err != nil {
		return 0, fmt.Errorf("%s in %s: %w", field, asset, err)
	}
	return amount, nil
}

// optionalAmountOf is like amountOf, but returns 0 for an empty text.
func (c *Client) optionalAmountOf(ctx context.Context, field, text string, asset wire.Asset) (wire.Amount, error) {
	if text == "" {
		return 0, nil
	}
	return c.amountOf(ctx, field, text, asset)
}

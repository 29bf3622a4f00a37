package main

import (
	"context"
	"time"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

// taskArguments has the arguments of all tasks.
type taskArguments struct {
	Key      string `json:"idempotency_key"`
	KeyDate  string `json:"key_date"`
	Timeout  int64
	ValidFor int64 `json:"valid_for"`

	Account, Payer, Payee, Creditor, Fund, Holder, Merchant wire.AccountID
	Merchants                                               []wire.AccountID
	Issuer                                                  wire.Institution
	Asset, Voucher, Currency                                wire.Asset
	PublicKey                                               wire.PublicKey `json:"public_key"`

	Amount, Value, Purchase string
	MaxAmount               string `json:"max_amount"`
	MaxPerMonth             string `json:"max_per_month"`
	MinPurchase             string `json:"min_purchase"`
	Count                   int

	Label, Remittance, Reference, Purpose, Payment, Reason, Name, Code, Sale string
	EndToEndID                                                               string `json:"end_to_end_id"`
	ReasonCode                                                               string `json:"reason_code"`

	ToBank    bool   `json:"to_bank"`
	PayerName string `json:"payer_name"`
	PayeeName string `json:"payee_name"`

	Invoice, Supplier string
	Part              uint16
	AllowSimilar      bool `json:"allow_similar"`

	Order    string
	TimeZone string `json:"time_zone"`
	Arrears  uint8

	Payments  []syndic.PlannedPayment
	Close     *wire.AccountID
	Overrides []string

	Request, Note, Period string
	ReturnURL             string `json:"return_url"`
	HoldFor               int64  `json:"hold_for"`
	Payees                []string
	Parts                 []syndic.SplitPart

	Lines []struct {
		ID         string
		Payee      wire.AccountID
		Amount     string
		Remittance string
		EndToEndID string `json:"end_to_end_id"`
	}
	Since, Until *wire.Timestamp
	After        syndic.Cursor
}

func (s step) task(ctx context.Context, client *syndic.Client) (observation, error) {
	if s.Args.Timeout > 0 {
		var cancel context.CancelFunc
		// A context's deadline is strict, so it includes the two seconds that a task's reads have after the timeout.
		ctx, cancel = context.WithTimeout(ctx, time.Duration(s.Args.Timeout)*time.Millisecond+2*time.Second)
		defer cancel()
	}
	var signers []syndic.Signer
	for _, path := range s.KeyFiles {
		signer, err := syndic.LoadKey(path, "")
		if err != nil {
			return nil, err
		}
		signers = append(signers, signer)
	}
	switch s.Task {
	case "pay_out":
		return s.Args.payOut(ctx, client, signers)
	case "request_payment", "request_hold", "request_mandate":
		return s.Args.request(ctx, client, s.Task, signers)
	case "request_outcome":
		return s.Args.requestOutcome(ctx, client)
	case "review":
		return s.Args.review(ctx, client, signers)
	case "locate_payees":
		return s.Args.locatePayees(ctx, client)
	case "get_mandate":
		return s.Args.getMandate(ctx, client)
	case "get_order":
		return s.Args.getOrder(ctx, client)
	case "statement":
		return s.Args.statement(ctx, client)
	case "follow_account":
		return s.Args.follow(ctx, client)
	}
	return observeResult(s.Args.change(ctx, client, s.Task, signers))
}

func observeResult(result syndic.TaskResult, err error) (observation, error) {
	if result.Outcome == "" {
		return nil, err
	}
	observed := describeResult(result)
	observed["differs"] = append([]string{}, result.Differs...)
	observed["message"] = result.Message
	return observed, nil
}

func (a taskArguments) change(
	ctx context.Context, client *syndic.Client, task string, signers []syndic.Signer,
) (syndic.TaskResult, error) {
	validFor := time.Duration(a.ValidFor) * time.Millisecond
	switch task {
	case "open_account":
		return client.OpenAccount(ctx, syndic.OpenAccountRequest{
			Account: a.Account, PublicKey: a.PublicKey, Label: a.Label, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "pay":
		return client.Pay(ctx, syndic.PayRequest{
			Payer: a.Payer, Payee: a.Payee, Asset: a.Asset, Amount: a.Amount,
			Remittance: a.Remittance, EndToEndID: a.EndToEndID, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
			PayerName: a.PayerName, PayeeName: a.PayeeName, ToBank: a.ToBank,
			Invoice: a.Invoice, Supplier: a.Supplier, Part: a.Part, AllowSimilar: a.AllowSimilar,
		})
	case "hold":
		return client.Hold(ctx, syndic.HoldRequest{
			Payer: a.Payer, Payee: a.Payee, Reference: a.Reference, Asset: a.Asset, Amount: a.Amount,
			ValidFor: validFor, Remittance: a.Remittance, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "capture":
		return client.Capture(ctx, syndic.CaptureRequest{
			Payer: a.Payer, Payee: a.Payee, Reference: a.Reference, Amount: a.Amount, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "release":
		return client.Release(ctx, syndic.ReleaseRequest{
			Payer: a.Payer, Payee: a.Payee, Reference: a.Reference, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "grant_mandate":
		payees, err := parseAccounts(a.Payees)
		if err != nil {
			return syndic.TaskResult{}, err
		}
		return client.GrantMandate(ctx, syndic.GrantMandateRequest{
			Payer: a.Payer, Creditor: a.Creditor, Reference: a.Reference, Asset: a.Asset, MaxAmount: a.MaxAmount, Payees: payees,
			MaxPerMonth: a.MaxPerMonth, ValidFor: validFor, Purpose: a.Purpose, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "collect":
		return client.Collect(ctx, syndic.CollectRequest{
			Payer: a.Payer, Creditor: a.Creditor, Payee: a.Payee, Reference: a.Reference, Asset: a.Asset, Amount: a.Amount,
			Remittance: a.Remittance, EndToEndID: a.EndToEndID, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "return_payment":
		return client.ReturnPayment(ctx, syndic.ReturnPaymentRequest{
			Payee: a.Payee, Payment: a.Payment, Amount: a.Amount, ReasonCode: a.ReasonCode, Reason: a.Reason,
			IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "issue_voucher":
		return client.IssueVoucher(ctx, syndic.IssueVoucherRequest{
			Issuer: a.Issuer, Voucher: a.Voucher, Name: a.Name, Currency: a.Currency, Value: a.Value,
			MinPurchase: a.MinPurchase, Fund: a.Fund, Merchants: a.Merchants, Count: a.Count, Holder: a.Holder,
			ValidFor: validFor, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "present_voucher":
		return client.PresentVoucher(ctx, syndic.PresentVoucherRequest{
			Holder: a.Holder, Voucher: a.Voucher, Code: a.Code, ValidFor: validFor, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "redeem_voucher":
		return client.RedeemVoucher(ctx, syndic.RedeemVoucherRequest{
			Merchant: a.Merchant, Code: a.Code, Purchase: a.Purchase, Sale: a.Sale, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	}
	return a.changeForShop(ctx, client, task, signers)
}

func (a taskArguments) payOut(ctx context.Context, client *syndic.Client, signers []syndic.Signer) (observation, error) {
	request := syndic.PayOutRequest{Payer: a.Payer, Asset: a.Asset, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers, ToBank: a.ToBank}
	for _, line := range a.Lines {
		request.Lines = append(request.Lines, syndic.PayoutLine(line))
	}
	result, err := client.PayOut(ctx, request)
	if result.Outcome == "" {
		return nil, err
	}
	var lines []observation
	for _, line := range result.Lines {
		observed := describeResult(line.TaskResult)
		observed["id"] = line.ID
		lines = append(lines, observed)
	}
	return observation{"outcome": result.Outcome, "lines": lines}, nil
}

func (a taskArguments) statement(ctx context.Context, client *syndic.Client) (observation, error) {
	request := syndic.StatementRequest{Account: a.Account, Asset: a.Asset}
	if a.Since != nil {
		request.Since = a.Since.Time()
	}
	if a.Until != nil {
		request.Until = a.Until.Time()
	}
	got, err := client.Statement(ctx, request)
	return observation{"opening": got.Opening, "closing": got.Closing, "entries": describeEntries(got.Entries)}, err
}

func (a taskArguments) follow(ctx context.Context, client *syndic.Client) (observation, error) {
	var events []observation
	for event, err := range client.FollowAccount(ctx, syndic.FollowAccountRequest{Account: a.Account, After: a.After}) {
		if err != nil {
			return nil, err
		}
		events = append(events, observation{
			"cursor": event.Cursor, "transaction": event.Transaction, "entries": describeEntries(event.Entries),
			"actions": describeActions(event.Actions),
		})
		if len(events) >= a.Count {
			break
		}
	}
	return observation{"events": events}, nil
}

func describeResult(result syndic.TaskResult) observation {
	observed := observation{"outcome": result.Outcome, "transaction": result.Transaction, "details_known": result.DetailsKnown}
	observed["findings"] = codesOf(result.Findings)
	if result.Code != "" {
		observed["code"] = result.Code
	}
	return observed
}

func describeEntries(entries []syndic.Entry) []observation {
	described := []observation{}
	for _, entry := range entries {
		described = append(described, observation{"transaction": entry.Transaction, "amount": entry.Amount, "balance": entry.Balance})
	}
	return described
}

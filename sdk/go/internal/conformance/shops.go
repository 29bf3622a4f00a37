package main

import (
	"context"
	"fmt"
	"maps"
	"time"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

func (a taskArguments) changeForShop(
	ctx context.Context, client *syndic.Client, task string, signers []syndic.Signer,
) (syndic.TaskResult, error) {
	end := syndic.EndMandateRequest{Payer: a.Payer, Creditor: a.Creditor, Reference: a.Reference, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers}
	switch task {
	case "revoke_mandate":
		return client.RevokeMandate(ctx, end)
	case "surrender_mandate":
		return client.SurrenderMandate(ctx, end)
	case "split":
		return client.Split(ctx, syndic.SplitRequest{
			Payer: a.Payer, Asset: a.Asset, Parts: a.Parts, ToBank: a.ToBank,
			Remittance: a.Remittance, EndToEndID: a.EndToEndID, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		})
	case "cancel_request":
		request := syndic.CancelRequestRequest{Payee: a.Payee, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers}
		if err := request.Request.UnmarshalText([]byte(a.Request)); err != nil {
			return syndic.TaskResult{}, err
		}
		return client.CancelRequest(ctx, request)
	}
	return syndic.TaskResult{}, fmt.Errorf("unknown task %q", task)
}

func (a taskArguments) request(ctx context.Context, client *syndic.Client, task string, signers []syndic.Signer) (observation, error) {
	request := syndic.CheckoutRequest{
		Payee: a.Payee, Reference: a.Reference, Asset: a.Asset, Amount: a.Amount, Note: a.Note, ReturnURL: a.ReturnURL,
		ValidFor: time.Duration(a.ValidFor) * time.Millisecond, IdempotencyKey: a.Key, KeyDate: a.KeyDate, Signers: signers,
		Order: a.Order, TimeZone: a.TimeZone, Arrears: a.Arrears,
	}
	var result syndic.RequestResult
	var err error
	switch task {
	case "request_hold":
		result, err = client.RequestHold(ctx, request, time.Duration(a.HoldFor)*time.Millisecond)
	case "request_mandate":
		result, err = client.RequestMandate(ctx, request, a.Period)
	default:
		result, err = client.RequestPayment(ctx, request)
	}
	observed, err := observeResult(result.TaskResult, err)
	if result.Status != "" {
		observed["request"], observed["link"], observed["status"] = result.Request, result.Link, result.Status
	}
	return withoutEmptyTexts(observed), err
}

func (a taskArguments) getOrder(ctx context.Context, client *syndic.Client) (observation, error) {
	got, err := client.GetOrder(ctx, a.Payee, a.Order)
	return withoutEmptyTexts(observation{
		"status": got.Status, "request": got.Request, "link": got.Link, "amount": got.Amount, "payer": got.Payer, "payment": got.Payment,
		"held": got.Held, "paid": got.Paid, "refunded": got.Refunded, "refundable": got.Refundable,
	}), err
}

func (a taskArguments) requestOutcome(ctx context.Context, client *syndic.Client) (observation, error) {
	var id syndic.PaymentID
	if err := id.UnmarshalText([]byte(a.Request)); err != nil {
		return nil, err
	}
	got, err := client.RequestOutcome(ctx, id)
	return withoutEmptyTexts(observation{
		"status": got.Status, "kind": got.Kind, "amount": got.Amount, "reference": got.Reference, "payer": got.Payer, "payment": got.Payment,
	}), err
}

func (a taskArguments) getMandate(ctx context.Context, client *syndic.Client) (observation, error) {
	got, err := client.GetMandate(ctx, syndic.GetMandateRequest{Payer: a.Payer, Creditor: a.Creditor, Reference: a.Reference})
	if got == nil {
		return observation{"status": nil}, err
	}
	return withoutEmptyTexts(observation{
		"status": got.Status, "asset": got.Asset, "max_amount": got.MaxAmount, "max_per_month": got.MaxPerMonth,
		"payees": append([]wire.AccountID{}, got.Payees...), "period": got.Period, "left": got.Left, "arrears": got.Arrears,
	}), nil
}

func describeActions(actions []syndic.AccountAction) []syndic.AccountAction {
	described := append([]syndic.AccountAction{}, actions...)
	for i := range described {
		described[i].Description = ""
	}
	return described
}

func withoutEmptyTexts(observed observation) observation {
	maps.DeleteFunc(observed, func(_ string, value any) bool { return value == "" })
	return observed
}

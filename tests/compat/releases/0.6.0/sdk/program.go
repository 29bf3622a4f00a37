// The tasks that the Go SDK of release 0.6.0 added. Its arguments are NODE_URL, DEV_DIR and OUTCOME.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"time"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	client := value(syndic.NewClient([]string{os.Args[1]}))
	defer client.Close()
	bank := value(syndic.LoadKey(filepath.Join(os.Args[2], "keys/AB.key"), ""))
	key := value(syndic.LoadKey(filepath.Join(os.Args[2], "keys/alice.key"), ""))
	payer, shop := value(wire.NewAccount("AB", "341")), value(wire.NewAccount("AB", "342"))
	signers, outcome := []syndic.Signer{key}, os.Args[3]

	window := value(client.KeyWindow(ctx))
	require(window.Days == 7 && window.Oldest < window.Newest, "the key window", window)
	// The date is part of each key, so a repeat reads it from this file.
	stored := filepath.Join(os.Args[2], "key-date-341")
	if outcome == "done" {
		err := os.WriteFile(stored, []byte(window.Newest), 0o600)
		require(err == nil, "storing the date", err)
	}
	date := string(value(os.ReadFile(stored)))

	for _, account := range []wire.AccountID{payer, shop} {
		expect(client.OpenAccount(ctx, syndic.OpenAccountRequest{
			Account: account, PublicKey: key.PublicKey(), IdempotencyKey: "open-" + account.String(), KeyDate: date, Signers: []syndic.Signer{bank}}))
	}
	fund := func(amount, keyDate string) (syndic.TaskResult, error) {
		return client.Pay(ctx, syndic.PayRequest{
			Payer: wire.MustParseAccount("AB11-1001"), Payee: payer, Asset: "DEM", Amount: amount, IdempotencyKey: "fund-341", KeyDate: keyDate, Signers: signers})
	}
	expect(fund("10", date))
	changed, _ := fund("11", date)
	require(changed.Outcome == syndic.TaskKeyConflict, "another amount", changed)
	// The same text without a date is another key.
	expect(fund("3", ""))
	_, err := fund("10", "2020-01-01")
	outside, isOutside := errors.AsType[*syndic.KeyOutsideWindowError](err)
	require(isOutside && outside.Code == "idempotency_key_too_old", "an old date", err)

	if outcome == "done" {
		link := value(client.RequestPayment(ctx, syndic.CheckoutRequest{
			Payee: shop, Order: "atlas", Reference: "sale", Asset: "DEM", Amount: "12", Signers: signers}))
		value(client.Execute(ctx, key, wire.InstructionRequestPay{Request: wire.PaymentID(link.Request), By: payer, Amount: 1200}))
	}
	expect(client.RefundOrder(ctx, syndic.RefundOrderRequest{
		Payee: shop, Order: "atlas", Amount: "5", ReasonCode: "CUST", Reason: "Torn cover", IdempotencyKey: "credit-note", KeyDate: date, Signers: signers}))
	payment := value(client.GetOrder(ctx, shop, "atlas")).Payment
	expect(client.ReturnPayment(ctx, syndic.ReturnPaymentRequest{
		Payee: shop, Payment: payment, Amount: "1", ReasonCode: "CUST", Reason: "Late", IdempotencyKey: "goodwill", Signers: signers}))
	paid := value(client.GetOrder(ctx, shop, "atlas"))
	require(paid.Refundable == "6.00" && paid.RefundPending == "0.00" && paid.RefundReturned == "0.00", "the paid order", paid)
	fmt.Println("ok")
}

func expect(result syndic.TaskResult, err error) {
	require(string(value(result, err).Outcome) == os.Args[3], "the outcome", result)
}

func value[T any](result T, err error) T {
	require(err == nil, "a call", err)
	return result
}

func require(holds bool, subject string, found any) {
	if !holds {
		log.Panicf("%s: %v", subject, found)
	}
}

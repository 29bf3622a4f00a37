// Every task of the Go SDK of release 0.3.0. Its arguments are NODE_URL, DEV_DIR and OUTCOME.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strings"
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
	payer, shop := value(wire.NewAccount("AB", "311")), value(wire.NewAccount("AB", "312"))
	signers, code := []syndic.Signer{key}, strings.Repeat("33", 32)

	for _, account := range []wire.AccountID{payer, shop} {
		expect(client.OpenAccount(ctx, syndic.OpenAccountRequest{
			Account: account, PublicKey: key.PublicKey(), IdempotencyKey: "open-" + account.String(), Signers: []syndic.Signer{bank}}))
	}
	expect(client.Pay(ctx, syndic.PayRequest{
		Payer: wire.MustParseAccount("AB11-1001"), Payee: payer, Asset: "DEM", Amount: "100", IdempotencyKey: "fund-311", Signers: signers}))
	rent := syndic.PayRequest{
		Payer: payer, Payee: shop, Asset: "DEM", Amount: "12.50", Remittance: "rent", IdempotencyKey: "pay", Signers: signers}
	paid := expect(client.Pay(ctx, rent))
	rent.Amount = "13"
	var conflict *syndic.TaskError
	_, err := client.Pay(ctx, rent)
	require(errors.As(err, &conflict) && conflict.Result.Outcome == syndic.TaskKeyConflict, "another amount", err)
	expect(client.ReturnPayment(ctx, syndic.ReturnPaymentRequest{
		Payee: shop, Payment: paid.Transaction.String(), IdempotencyKey: "return", Signers: signers}))
	lines := []syndic.PayoutLine{{ID: "1", Payee: shop, Amount: "1"}, {ID: "2", Payee: shop, Amount: "2"}}
	list := value(client.PayOut(ctx, syndic.PayOutRequest{
		Payer: payer, Asset: "DEM", Lines: lines, IdempotencyKey: "a-key-that-is-longer-than-a-run-may-be", Signers: signers}))
	require(string(list.Outcome) == os.Args[3], "the list", list)
	for _, name := range []string{"room", "car"} {
		expect(client.Hold(ctx, syndic.HoldRequest{
			Payer: payer, Payee: shop, Reference: name, Asset: "DEM", Amount: "9", IdempotencyKey: name, Signers: signers}))
	}
	expect(client.Capture(ctx, syndic.CaptureRequest{
		Payer: payer, Payee: shop, Reference: "room", Amount: "4", IdempotencyKey: "room", Signers: signers}))
	expect(client.Release(ctx, syndic.ReleaseRequest{
		Payer: payer, Payee: shop, Reference: "car", IdempotencyKey: "car", Signers: signers}))
	expect(client.GrantMandate(ctx, syndic.GrantMandateRequest{
		Payer: payer, Creditor: shop, Reference: "gym", Asset: "DEM", MaxAmount: "9", IdempotencyKey: "gym", Signers: signers}))
	expect(client.Collect(ctx, syndic.CollectRequest{
		Payer: payer, Creditor: shop, Reference: "gym", Asset: "DEM", Amount: "8", IdempotencyKey: "gym", Signers: signers}))
	expect(client.IssueVoucher(ctx, syndic.IssueVoucherRequest{
		Issuer: "AB", Voucher: "GOLANG", Name: "Gate", Currency: "DEM", Value: "16", Fund: payer,
		Merchants: []wire.AccountID{shop}, Count: 2, IdempotencyKey: "GOLANG", Signers: []syndic.Signer{bank, key}}))
	expect(client.PresentVoucher(ctx, syndic.PresentVoucherRequest{
		Holder: payer, Voucher: "GOLANG", Code: code, IdempotencyKey: "sale", Signers: signers}))
	expect(client.RedeemVoucher(ctx, syndic.RedeemVoucherRequest{
		Merchant: shop, Code: code, Purchase: "20", IdempotencyKey: "sale", Signers: signers}))

	statement := value(client.Statement(ctx, syndic.StatementRequest{Account: shop, Asset: "DEM"}))
	require(statement.Closing == "31.00", "the statement", statement)
	for event, err := range client.FollowAccount(ctx, syndic.FollowAccountRequest{Account: shop}) {
		if len(value(event, err).Entries) > 0 {
			require(event.Transaction == *paid.Transaction && event.Entries[0].Remittance == "rent", "the first entry", event)
			fmt.Println("ok")
			break
		}
	}
}

func expect(result syndic.TaskResult, err error) syndic.TaskResult {
	require(string(value(result, err).Outcome) == os.Args[3], "the outcome", result)
	return result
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

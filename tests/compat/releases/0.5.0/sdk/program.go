// The tasks that the Go SDK of release 0.5.0 added. Its arguments are NODE_URL, DEV_DIR and OUTCOME.
package main

import (
	"context"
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
	payer, shop := value(wire.NewAccount("AB", "331")), value(wire.NewAccount("AB", "332"))
	signers, outcome := []syndic.Signer{key}, os.Args[3]

	for _, account := range []wire.AccountID{payer, shop} {
		expect(client.OpenAccount(ctx, syndic.OpenAccountRequest{
			Account: account, PublicKey: key.PublicKey(), IdempotencyKey: "open-" + account.String(), Signers: []syndic.Signer{bank}}))
	}
	expect(client.Pay(ctx, syndic.PayRequest{
		Payer: wire.MustParseAccount("AB11-1001"), Payee: payer, Asset: "DEM", Amount: "40", ToBank: false, IdempotencyKey: "fund-331", Signers: signers}))

	pay := func(invoice, amount, name, supplier string, part uint16) (syndic.TaskResult, error) {
		return client.Pay(ctx, syndic.PayRequest{
			Payer: payer, Payee: shop, Asset: "DEM", Amount: amount, Invoice: invoice, Supplier: supplier, Part: part, IdempotencyKey: name, Signers: signers})
	}
	expect(pay("GR-2027/031", "4", "invoice", "", 0))
	expect(pay("GR-32", "2", "second part", "77", 2))
	// Only the identity connects these to the payments above.
	respelt := value(pay("gr 2027-31", "4", "respelt "+outcome, "", 0))
	require(string(respelt.Outcome) == "already_done", "another spelling", respelt)
	changed, _ := pay("GR-032", "3", "changed "+outcome, "077", 2)
	require(changed.Code == "identity_paid", "another amount", changed)

	terms := func(order, reference, amount string) syndic.CheckoutRequest {
		return syndic.CheckoutRequest{Payee: shop, Order: order, Reference: reference, Asset: "DEM", Amount: amount, Signers: signers}
	}
	sell := func(order, amount string) (syndic.RequestResult, error) {
		sale := terms(order, "sale", amount)
		sale.AcceptVouchers = true
		return client.RequestPayment(ctx, sale)
	}
	link := expectRequest(sell("Bücher/1", "17"))
	open := value(client.GetOrder(ctx, shop, "Bücher/1"))
	require(link.Status == syndic.RequestOpen && open.Status == syndic.OrderOpen && *open.Request == link.Request, "the open order", open)
	expectRequest(client.RequestHold(ctx, terms("room", "room", "9"), 0))
	paper := terms("paper", "paper", "8")
	paper.TimeZone, paper.Arrears = "Asia/Shanghai", 3
	expectRequest(client.RequestMandate(ctx, paper, ""))

	if outcome == "done" {
		request := wire.PaymentID(value(sell("atlas", "12")).Request)
		value(client.Execute(ctx, key, wire.InstructionRequestPay{Request: request, By: payer, Amount: 1200}))
	}
	again, _ := sell("atlas", "12")
	require(again.Code == "order_paid", "a link for a paid order", again)
	expect(client.RefundOrder(ctx, syndic.RefundOrderRequest{Payee: shop, Order: "atlas", Amount: "5", IdempotencyKey: "credit-note", Signers: signers}))
	paid := value(client.GetOrder(ctx, shop, "atlas"))
	require(paid.Status == syndic.OrderPaid && paid.Payer.String() == payer.String() && paid.Refundable == "7.00", "the paid order", paid)

	expect(client.GrantMandate(ctx, syndic.GrantMandateRequest{
		Payer: payer, Creditor: shop, Reference: "club", Asset: "DEM", MaxAmount: "9", MaxPerMonth: "25", IdempotencyKey: "club", Signers: signers}))
	mandate := value(client.GetMandate(ctx, syndic.GetMandateRequest{Payer: payer, Creditor: shop, Reference: "club"}))
	require(mandate != nil && mandate.Period == "month" && mandate.Left == "25.00", "the mandate", mandate)

	work := value(client.Exceptions(ctx, syndic.ExceptionsRequest{Account: shop}))
	require(len(work.Exceptions) == 0, "the exceptions", work)
	statement := value(client.Statement(ctx, syndic.StatementRequest{Account: payer, Asset: "DEM"}))
	require(statement.Closing == "27.00", "the statement", statement)
	fmt.Println("ok")
}

func expect(result syndic.TaskResult, err error) {
	require(string(value(result, err).Outcome) == os.Args[3], "the outcome", result)
}

func expectRequest(result syndic.RequestResult, err error) syndic.RequestResult {
	expect(result.TaskResult, err)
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

// The tasks that the Go SDK of release 0.4.0 added. Its arguments are NODE_URL, DEV_DIR and OUTCOME.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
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
	payer, shop, seller := value(wire.NewAccount("AB", "321")), value(wire.NewAccount("AB", "322")), value(wire.NewAccount("AB", "323"))
	signers := []syndic.Signer{key}

	for _, account := range []wire.AccountID{payer, shop, seller} {
		expect(client.OpenAccount(ctx, syndic.OpenAccountRequest{
			Account: account, PublicKey: key.PublicKey(), IdempotencyKey: "open-" + account.String(), Signers: []syndic.Signer{bank}}))
	}
	expect(client.Pay(ctx, syndic.PayRequest{
		Payer: wire.MustParseAccount("AB11-1001"), Payee: payer, Asset: "DEM", Amount: "100", IdempotencyKey: "fund-321", Signers: signers}))
	parts := []syndic.SplitPart{{Payee: shop, Amount: "12"}, {Payee: seller, Amount: "6"}}
	expect(client.Split(ctx, syndic.SplitRequest{
		Payer: payer, Asset: "DEM", Parts: parts, EndToEndID: "order-7", IdempotencyKey: "split", Signers: signers}))

	order := func(reference, amount string) syndic.CheckoutRequest {
		return syndic.CheckoutRequest{Payee: shop, Reference: reference, Asset: "DEM", Amount: amount, IdempotencyKey: reference, Signers: signers}
	}
	tea := order("tea", "19.90")
	tea.ReturnURL = "https://shop.example/orders/9"
	asked := expectRequest(client.RequestPayment(ctx, tea))
	expect(client.CancelRequest(ctx, syndic.CancelRequestRequest{Payee: shop, Request: asked, IdempotencyKey: "cancel", Signers: signers}))
	ended := value(client.RequestOutcome(ctx, asked))
	require(ended.Status == syndic.RequestCancelled && ended.Amount == "19.90" && ended.Reference == "tea", "the outcome of the request", ended)
	expectRequest(client.RequestPayment(ctx, order("cup", "3")))
	expectRequest(client.RequestHold(ctx, order("room", "9"), 0))
	expectRequest(client.RequestMandate(ctx, order("box", "8"), ""))

	payees := []wire.AccountID{seller}
	for _, name := range []string{"revoked", "surrendered"} {
		expect(client.GrantMandate(ctx, syndic.GrantMandateRequest{
			Payer: payer, Creditor: shop, Reference: name, Asset: "DEM", MaxAmount: "9", Payees: payees, IdempotencyKey: name, Signers: signers}))
	}
	expect(client.Collect(ctx, syndic.CollectRequest{
		Payer: payer, Creditor: shop, Payee: seller, Reference: "revoked", Asset: "DEM", Amount: "8", IdempotencyKey: "collect", Signers: signers}))
	expect(client.RevokeMandate(ctx, syndic.EndMandateRequest{
		Payer: payer, Creditor: shop, Reference: "revoked", IdempotencyKey: "end", Signers: signers}))
	expect(client.SurrenderMandate(ctx, syndic.EndMandateRequest{
		Payer: payer, Creditor: shop, Reference: "surrendered", IdempotencyKey: "end", Signers: signers}))
	mandate := value(client.GetMandate(ctx, syndic.GetMandateRequest{Payer: payer, Creditor: shop, Reference: "revoked"}))
	require(mandate != nil && mandate.Status == "revoked" && slices.Equal(mandate.Payees, payees), "the mandate", mandate)

	statement := value(client.Statement(ctx, syndic.StatementRequest{Account: seller, Asset: "DEM"}))
	require(statement.Closing == "14.00", "the statement", statement)
	for event, err := range client.FollowAccount(ctx, syndic.FollowAccountRequest{Account: shop}) {
		for _, action := range value(event, err).Actions {
			if action.Kind == "mandate-grant" {
				require(action.Reference == "revoked", "the first mandate", action)
				fmt.Println("ok")
				return
			}
		}
	}
}

func expect(result syndic.TaskResult, err error) {
	require(string(value(result, err).Outcome) == os.Args[3], "the outcome", result)
}

func expectRequest(result syndic.RequestResult, err error) syndic.PaymentID {
	expect(result.TaskResult, err)
	require(result.Link != "", "the link", result)
	return result.Request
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

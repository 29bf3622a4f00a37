// Command recipes performs each task once on a test network. Running it again changes nothing.
//
//	syndic-node dev --port 7100 --dir /tmp/dev &
//	go run ./examples/recipes http://127.0.0.1:7100 /tmp/dev
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"time"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

var (
	alice = wire.MustParseAccount("AB11-1001")
	bob   = wire.MustParseAccount("CD23-2002")
	carol = wire.MustParseAccount("EF35-3003")
	shop  = wire.MustParseAccount("AB83-3003")
)

type recipes struct {
	client                     *syndic.Client
	bankKey, aliceKey, shopKey syndic.Signer
	directory                  string
	out                        io.Writer
}

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: recipes NODE_URL NETWORK_DIRECTORY")
	}
	if err := run(context.Background(), os.Args[1], os.Args[2], os.Stdout); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, node, directory string, out io.Writer) error {
	client, err := syndic.NewClient([]string{node})
	if err != nil {
		return err
	}
	defer client.Close()
	r := recipes{client: client, directory: directory, out: out}
	for name, key := range map[string]*syndic.Signer{"AB": &r.bankKey, "alice": &r.aliceKey, "shop": &r.shopKey} {
		if *key, err = syndic.LoadKey(filepath.Join(directory, "keys", name+".key"), ""); err != nil {
			return err
		}
	}
	for _, recipe := range []func(context.Context) error{
		r.openAccount, r.payAndReturn, r.payOut, r.holdAndCapture, r.holdAndRelease, r.directDebit, r.issueVoucher,
		r.redeemVoucher, r.endMandate, r.subMerchant, r.split, r.requestAndCancel, r.requestHoldAndMandate,
		r.statement, r.follow,
	} {
		if err := recipe(ctx); err != nil {
			return err
		}
	}
	return nil
}

// report prints the outcome of a task. The error is nil only if the task is done, now or by an earlier run.
func (r recipes) report(result syndic.TaskResult, err error) error {
	if err == nil {
		fmt.Fprintln(r.out, result.Outcome, result.Transaction)
	}
	return err
}

func (r recipes) openAccount(ctx context.Context) error {
	return r.report(r.client.OpenAccount(ctx, syndic.OpenAccountRequest{
		Account: wire.AccountID{Institution: "AB", Number: "5005"}, PublicKey: r.aliceKey.PublicKey(), Label: "Savings",
		IdempotencyKey: "application-5005", Signers: []syndic.Signer{r.bankKey},
	}))
}

func (r recipes) payAndReturn(ctx context.Context) error {
	paid, err := r.client.Pay(ctx, syndic.PayRequest{
		Payer: alice, Payee: shop, Asset: "DEM", Amount: "12.50", Remittance: "Invoice 118",
		IdempotencyKey: "invoice-118", Signers: []syndic.Signer{r.aliceKey},
	})
	if err := r.report(paid, err); err != nil {
		return err
	}
	return r.report(r.client.ReturnPayment(ctx, syndic.ReturnPaymentRequest{
		Payee: shop, Payment: paid.Transaction.String(), Amount: "2.50", Reason: "Damaged in transit",
		IdempotencyKey: "credit-note-31", Signers: []syndic.Signer{r.shopKey},
	}))
}

func (r recipes) payOut(ctx context.Context) error {
	result, err := r.client.PayOut(ctx, syndic.PayOutRequest{
		Payer: shop, Asset: "DEM",
		Lines: []syndic.PayoutLine{
			{ID: "employee-1", Payee: bob, Amount: "2100.00", Remittance: "January"},
			{ID: "employee-2", Payee: carol, Amount: "2350.50", Remittance: "January"},
		},
		IdempotencyKey: "wages-2027-01", Signers: []syndic.Signer{r.shopKey},
	})
	// Some lines may be paid even if there is an error.
	for _, line := range result.Lines {
		fmt.Fprintln(r.out, line.Outcome, line.ID)
	}
	return err
}

func (r recipes) hold(ctx context.Context, order string) error {
	return r.report(r.client.Hold(ctx, syndic.HoldRequest{
		Payer: alice, Payee: shop, Reference: order, Asset: "DEM", Amount: "90.00", ValidFor: 48 * time.Hour,
		IdempotencyKey: "hold-" + order, Signers: []syndic.Signer{r.aliceKey},
	}))
}

func (r recipes) holdAndCapture(ctx context.Context) error {
	if err := r.hold(ctx, "order-7"); err != nil {
		return err
	}
	return r.report(r.client.Capture(ctx, syndic.CaptureRequest{
		Payer: alice, Payee: shop, Reference: "order-7", Amount: "70.00",
		IdempotencyKey: "capture-order-7", Signers: []syndic.Signer{r.shopKey},
	}))
}

func (r recipes) holdAndRelease(ctx context.Context) error {
	if err := r.hold(ctx, "order-8"); err != nil {
		return err
	}
	return r.report(r.client.Release(ctx, syndic.ReleaseRequest{
		Payer: alice, Payee: shop, Reference: "order-8",
		IdempotencyKey: "release-order-8", Signers: []syndic.Signer{r.shopKey},
	}))
}

func (r recipes) directDebit(ctx context.Context) error {
	if err := r.report(r.client.GrantMandate(ctx, syndic.GrantMandateRequest{
		Payer: alice, Creditor: shop, Reference: "CLUB-7", Asset: "DEM", MaxAmount: "40.00", MaxPerMonth: "80.00",
		IdempotencyKey: "mandate-CLUB-7", Signers: []syndic.Signer{r.aliceKey},
	})); err != nil {
		return err
	}
	return r.report(r.client.Collect(ctx, syndic.CollectRequest{
		Payer: alice, Creditor: shop, Reference: "CLUB-7", Asset: "DEM", Amount: "35.00",
		IdempotencyKey: "CLUB-7-2027-01", Signers: []syndic.Signer{r.shopKey},
	}))
}

func (r recipes) endMandate(ctx context.Context) error {
	if err := r.report(r.client.RevokeMandate(ctx, syndic.EndMandateRequest{
		Payer: alice, Creditor: shop, Reference: "CLUB-7", IdempotencyKey: "end-CLUB-7", Signers: []syndic.Signer{r.aliceKey},
	})); err != nil {
		return err
	}
	mandate, err := r.client.GetMandate(ctx, syndic.GetMandateRequest{Payer: alice, Creditor: shop, Reference: "CLUB-7"})
	if mandate != nil {
		fmt.Fprintln(r.out, "the mandate is", mandate.Status)
	}
	return err
}

// subMerchant collects for a seller, and then gives the mandate up.
func (r recipes) subMerchant(ctx context.Context) error {
	if err := r.report(r.client.GrantMandate(ctx, syndic.GrantMandateRequest{
		Payer: alice, Creditor: shop, Reference: "MARKET", Asset: "DEM", MaxAmount: "50.00", Payees: []wire.AccountID{bob, carol},
		IdempotencyKey: "mandate-MARKET", Signers: []syndic.Signer{r.aliceKey},
	})); err != nil {
		return err
	}
	if err := r.report(r.client.Collect(ctx, syndic.CollectRequest{
		Payer: alice, Creditor: shop, Reference: "MARKET", Payee: bob, Asset: "DEM", Amount: "8.00",
		IdempotencyKey: "order-41", Signers: []syndic.Signer{r.shopKey},
	})); err != nil {
		return err
	}
	return r.report(r.client.SurrenderMandate(ctx, syndic.EndMandateRequest{
		Payer: alice, Creditor: shop, Reference: "MARKET", IdempotencyKey: "end-MARKET", Signers: []syndic.Signer{r.shopKey},
	}))
}

func (r recipes) split(ctx context.Context) error {
	return r.report(r.client.Split(ctx, syndic.SplitRequest{
		Payer: alice, Asset: "DEM", Parts: []syndic.SplitPart{{Payee: bob, Amount: "19.00"}, {Payee: shop, Amount: "1.00"}},
		EndToEndID: "order-42", IdempotencyKey: "order-42", Signers: []syndic.Signer{r.aliceKey},
	}))
}

func (r recipes) checkout(order string) syndic.CheckoutRequest {
	return syndic.CheckoutRequest{
		Payee: shop, Reference: order, Asset: "DEM", Amount: "25.00", ReturnURL: "https://shop.example/thanks",
		IdempotencyKey: order, Signers: []syndic.Signer{r.shopKey},
	}
}

// requestAndCancel asks for a payment. A shop stores the Request, and fulfils the order only if its status is done.
func (r recipes) requestAndCancel(ctx context.Context) error {
	asked, err := r.client.RequestPayment(ctx, r.checkout("order-43"))
	if err != nil {
		return err
	}
	fmt.Fprintln(r.out, asked.Outcome, "send the customer to", asked.Link)
	if err := r.report(r.client.CancelRequest(ctx, syndic.CancelRequestRequest{
		Payee: shop, Request: asked.Request, IdempotencyKey: "cancel-order-43", Signers: []syndic.Signer{r.shopKey},
	})); err != nil {
		return err
	}
	outcome, err := r.client.RequestOutcome(ctx, asked.Request)
	if err == nil {
		fmt.Fprintln(r.out, "the request is", outcome.Status)
	}
	return err
}

// requestHoldAndMandate makes requests whose outcomes name the Payer for Capture and Collect.
func (r recipes) requestHoldAndMandate(ctx context.Context) error {
	hold, err := r.client.RequestHold(ctx, r.checkout("room-14"), 72*time.Hour)
	if err := r.report(hold.TaskResult, err); err != nil {
		return err
	}
	mandate, err := r.client.RequestMandate(ctx, r.checkout("box-5"), "week")
	return r.report(mandate.TaskResult, err)
}

func (r recipes) issueVoucher(ctx context.Context) error {
	return r.report(r.client.IssueVoucher(ctx, syndic.IssueVoucherRequest{
		Issuer: "AB", Voucher: "FIVEOFF", Name: "Five off", Currency: "DEM", Value: "5.00", MinPurchase: "20.00",
		Fund: alice, Merchants: []wire.AccountID{shop}, Count: 10,
		IdempotencyKey: "campaign-FIVEOFF", Signers: []syndic.Signer{r.bankKey, r.aliceKey},
	}))
}

func (r recipes) redeemVoucher(ctx context.Context) error {
	// The code is an argument, so it is stored before its first use.
	path := filepath.Join(r.directory, "voucher-code")
	code, err := os.ReadFile(path)
	if errors.Is(err, os.ErrNotExist) {
		code = []byte(syndic.NewVoucherCode())
		err = os.WriteFile(path, code, 0o600)
	}
	if err != nil {
		return err
	}
	if err := r.report(r.client.PresentVoucher(ctx, syndic.PresentVoucherRequest{
		Holder: alice, Voucher: "FIVEOFF", Code: string(code),
		IdempotencyKey: "basket-52", Signers: []syndic.Signer{r.aliceKey},
	})); err != nil {
		return err
	}
	return r.report(r.client.RedeemVoucher(ctx, syndic.RedeemVoucherRequest{
		Merchant: shop, Code: string(code), Purchase: "24.90",
		IdempotencyKey: "sale-52", Signers: []syndic.Signer{r.shopKey},
	}))
}

func (r recipes) statement(ctx context.Context) error {
	statement, err := r.client.Statement(ctx, syndic.StatementRequest{Account: alice, Asset: "DEM"})
	if err == nil {
		fmt.Fprintln(r.out, "closing balance", statement.Closing, "after", len(statement.Entries), "entries")
	}
	return err
}

// follow waits for the payment of an invoice. A service would store each event's Cursor, and pass the last as After.
func (r recipes) follow(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for event, err := range r.client.FollowAccount(ctx, syndic.FollowAccountRequest{Account: shop}) {
		if err != nil {
			return err
		}
		for _, entry := range event.Entries {
			if entry.Remittance == "Invoice 118" {
				fmt.Fprintln(r.out, "received", entry.Amount, entry.Asset, "from", entry.Counterparty)
				return nil
			}
		}
	}
	return nil
}

package syndictest_test

import (
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

func expectResult(t *testing.T, got syndic.TaskResult, outcome syndic.TaskOutcome, code string) {
	t.Helper()
	if got.Outcome != outcome || got.Code != code {
		t.Fatalf("got %v, want %s %s", got, outcome, code)
	}
}

func order(t *testing.T, w world) {
	ctx, client, shop := t.Context(), w.Client(), w.Account(t, "shop")
	expectState := func(want string) syndic.OrderState {
		t.Helper()
		state := must(client.GetOrder(ctx, shop.ID, "order 7"))
		if got := fmt.Sprintf("%s %s %s %s", state.Status, state.Paid, state.Refunded, state.Refundable); got != want {
			t.Fatalf("the order is %q, want %q", got, want)
		}
		return state
	}
	expectState("unpaid 0 0 0")
	basket := syndic.CheckoutRequest{Payee: shop.ID, Order: "order 7", Reference: "7", Asset: "DEM", Amount: "10", Signers: shop.Signers()}
	first, again := must(client.RequestPayment(ctx, basket)), must(client.RequestPayment(ctx, basket))
	if again.Outcome != syndic.TaskAlreadyDone || again.Link != first.Link || again.Status != syndic.RequestOpen {
		t.Fatalf("got %v after %v", again, first)
	}
	basket.Amount, basket.Note, basket.ReturnURL = "12", "two books", "https://shop.example/?order=7&paid"
	second := must(client.RequestPayment(ctx, basket))
	if got := must(client.RequestOutcome(ctx, first.Request)).Status; got != syndic.RequestCancelled {
		t.Errorf("the replaced link is %s", got)
	}
	expectResult(t, must(client.RequestPayment(ctx, basket)).TaskResult, syndic.TaskAlreadyDone, "")
	if state := expectState("open 0.00 0.00 0.00"); state.Link != second.Link || state.Amount != "12.00" {
		t.Errorf("got %v", state)
	}

	must(client.Execute(ctx, w.payer.Signer, wire.InstructionRequestPay{Request: wire.PaymentID(second.Request), By: w.payer.ID, Amount: 1200}))
	paid, err := client.RequestPayment(ctx, basket)
	expectResult(t, paid.TaskResult, syndic.TaskRefused, "order_paid")
	if err == nil || paid.Link != "" || paid.Request != second.Request || paid.Status != syndic.RequestDone {
		t.Errorf("got %v, %v", paid, err)
	}
	must(client.ReturnPayment(ctx, syndic.ReturnPaymentRequest{
		Payee: shop.ID, Payment: expectState("paid 12.00 0.00 12.00").Payment, Amount: "5", IdempotencyKey: "refund 7", Signers: shop.Signers(),
	}))
	expectState("paid 12.00 5.00 7.00")
}

// run runs the command syndic, which lies beside the node's program.
func (w world) run(t *testing.T, arguments ...string) {
	t.Helper()
	directory, _ := filepath.Split(os.Getenv("SYNDIC_DEV_PROGRAM"))
	command := exec.CommandContext(t.Context(), directory+"syndic", arguments...)
	command.Env = []string{"SYNDIC_NODE=" + w.URL}
	if output, err := command.CombinedOutput(); err != nil {
		t.Fatalf("syndic %v: %v: %s", arguments, err, output)
	}
}

func vouchers(t *testing.T, w world) {
	ctx, client, shop := t.Context(), w.Client(), w.Account(t, "shop")
	issuer := "--key=" + filepath.Join(w.Directory, "keys", "AB.key")
	give := func(asset, worth, units string) {
		w.run(t, "voucher", "create", asset, worth, "--issuer=AB", "--name="+asset, "--for=90d",
			"--redeemers="+shop.ID.String(), "--fund="+shop.ID.String(), "--key="+shop.KeyFile, issuer)
		w.run(t, "asset", "mint", asset, units, "--to="+w.payer.ID.String(), issuer)
	}
	give("TEA", "--worth=5 DEM", "1")
	give("CARD", "--balance=DEM", "30")
	date := must(client.KeyWindow(ctx)).Newest
	refund := func(key, amount string, outcome syndic.TaskOutcome, code string) syndic.TaskResult {
		t.Helper()
		result, err := client.RefundOrder(ctx, syndic.RefundOrderRequest{
			Payee: shop.ID, Order: "order 8", Amount: amount, IdempotencyKey: key, Signers: shop.Signers(),
			KeyDate: map[string]string{"b": date}[key],
		})
		if (err == nil) != result.IsDone() || result.Outcome == "" {
			t.Fatalf("got %v, %v", result, err)
		}
		expectResult(t, result, outcome, code)
		return result
	}
	basket := syndic.CheckoutRequest{
		Payee: shop.ID, Order: "order 8", Reference: "8", Asset: "DEM", Amount: "48", AcceptVouchers: true, Signers: shop.Signers(),
	}
	asked := must(client.RequestPayment(ctx, basket))
	expectResult(t, must(client.RequestPayment(ctx, basket)).TaskResult, syndic.TaskAlreadyDone, "")
	if hold, err := client.RequestHold(ctx, basket, 0); err == nil || hold.Outcome != "" {
		t.Errorf("a hold that accepts vouchers gave %v, %v", hold, err)
	}
	refund("a", "", syndic.TaskRefused, "order_not_paid")
	w.run(t, "request", "pay", asked.Link, "--voucher=CARD", "--voucher=TEA", "--by="+w.payer.ID.String(), "--key="+w.payer.KeyFile)
	w.expectAvailable(t, "87.00")

	first, again := refund("a", "35", syndic.TaskDone, ""), refund("a", "35", syndic.TaskAlreadyDone, "")
	if *again.Transaction != *first.Transaction {
		t.Errorf("got %v after %v", again, first)
	}
	w.expectAvailable(t, "92.00")
	refund("a", "1", syndic.TaskKeyConflict, "idempotency_key_conflict")
	refund("b", "10", syndic.TaskRefused, "refund_splits_voucher")
	refund("b", "14", syndic.TaskRefused, "return_exceeds_payment")
	refund("b", "", syndic.TaskDone, "")
	refund("b", "", syndic.TaskAlreadyDone, "")
	// Without its date, it is another key.
	date = ""
	refund("b", "", syndic.TaskRefused, "return_exceeds_payment")
	w.expectAvailable(t, "100.00")
	if state := must(client.GetOrder(ctx, shop.ID, "order 8")); state.Status != syndic.OrderRefunded || state.Paid != "48.00" {
		t.Errorf("got %v", state)
	}
}

func capturedHold(t *testing.T, w world) {
	ctx, client, shop := t.Context(), w.Client(), w.Account(t, "shop")
	basket := syndic.CheckoutRequest{Payee: shop.ID, Order: "order 9", Reference: "9", Asset: "DEM", Amount: "30", Signers: shop.Signers()}
	w.run(t, "request", "accept", must(client.RequestHold(ctx, basket, 0)).Link, "--by="+w.payer.ID.String(), "--key="+w.payer.KeyFile)
	refund := syndic.RefundOrderRequest{
		Payee: shop.ID, Order: "order 9", Amount: "5", ReasonCode: "MD06", Reason: "Damaged", IdempotencyKey: "refund 9", Signers: shop.Signers(),
	}
	early, _ := client.RefundOrder(ctx, refund)
	expectResult(t, early, syndic.TaskRefused, "order_not_paid")
	must(client.Capture(ctx, syndic.CaptureRequest{
		Payer: w.payer.ID, Payee: shop.ID, Reference: "9", Amount: "20", IdempotencyKey: "capture 9", Signers: shop.Signers(),
	}))
	expectResult(t, must(client.RefundOrder(ctx, refund)), syndic.TaskDone, "")
	expectResult(t, must(client.RefundOrder(ctx, refund)), syndic.TaskAlreadyDone, "")
	w.expectAvailable(t, "85.00")
	state := must(client.GetOrder(ctx, shop.ID, "order 9"))
	if state.Refunded != "5.00" || state.Refundable != "15.00" || state.RefundPending != "0.00" || state.RefundReturned != "0.00" {
		t.Errorf("got %v", state)
	}
}

func subscription(t *testing.T, w world) {
	ctx, client, shop := t.Context(), w.Client(), w.Account(t, "shop")
	plan := syndic.CheckoutRequest{
		Payee: shop.ID, Reference: "CLUB", Asset: "DEM", Amount: "9", TimeZone: "Asia/Kolkata", Arrears: 2,
		IdempotencyKey: "club", Signers: shop.Signers(),
	}
	asked := must(client.RequestMandate(ctx, plan, "week"))
	// The customer's wallet grants exactly the mandate that the checkout asks for.
	created := must(syndic.Get[struct{ Created wire.Timestamp }](ctx, client, "/v1/checkouts/"+asked.Request.String(), nil)).Created
	const offset, day = 330 * time.Minute, 24 * time.Hour
	midnight, amount := created.Time().Add(offset).Truncate(day).Add(-offset), wire.Amount(900)
	grant := wire.MandateInstructionMandate{
		MandateID: wire.MandateID{Payer: w.payer.ID, Creditor: shop.ID, Reference: "CLUB"},
		Action: wire.MandateActionGrant{
			Terms: wire.MandateTerms{
				Asset: "DEM", Scheme: wire.MandateSchemeCore, From: wire.TimestampOf(midnight), Until: math.MaxUint64,
				UTCOffset: 330, DormantAfter: uint64((1096 * day).Milliseconds()),
			},
			Limits: wire.MandateLimits{Each: amount, Periodic: []wire.MandateLimit{{Period: wire.PeriodWeek, IsAnchored: true, Amount: &amount}}},
		},
	}
	must(client.Execute(ctx, w.payer.Signer, wire.InstructionMandate{Value: grant}, wire.InstructionCheckout{
		Value: wire.CheckoutInstructionAccept{Request: wire.PaymentID(asked.Request), By: w.payer.ID},
	}))
	if again := must(client.RequestMandate(ctx, plan, "week")); again.Outcome != syndic.TaskAlreadyDone || again.Status != syndic.RequestDone {
		t.Errorf("got %v", again)
	}
	must(client.Collect(ctx, syndic.CollectRequest{
		Payer: w.payer.ID, Creditor: shop.ID, Reference: "CLUB", Asset: "DEM", Amount: "4", IdempotencyKey: "week 1", Signers: shop.Signers(),
	}))
	got := must(client.GetMandate(ctx, syndic.GetMandateRequest{Payer: w.payer.ID, Creditor: shop.ID, Reference: "CLUB"}))
	if got.Period != "week" || got.Left != "5.00" || got.Arrears != "0.00" ||
		!got.PeriodStart.Equal(midnight) || got.PeriodEnd.Sub(got.PeriodStart) != 7*day {
		t.Errorf("got %v", got)
	}
}

func invoice(t *testing.T, w world) {
	request := w.payment("", "")
	request.Invoice, request.Supplier = "RE-117", "70001"
	pay := func(key, amount string, outcome syndic.TaskOutcome, code string) syndic.TaskResult {
		t.Helper()
		request.IdempotencyKey, request.Amount = key, amount
		result, err := w.Client().Pay(t.Context(), request)
		if (err == nil) != result.IsDone() || result.Outcome == "" {
			t.Fatalf("got %v, %v", result, err)
		}
		expectResult(t, result, outcome, code)
		return result
	}
	first := pay("a", "10", syndic.TaskDone, "")
	for _, key := range []string{"a", "b"} {
		if again := pay(key, "10", syndic.TaskAlreadyDone, ""); *again.Transaction != *first.Transaction {
			t.Errorf("key %s: got %v", key, again)
		}
	}
	pay("b", "11", syndic.TaskKeyConflict, "identity_paid")
	request.Part = 2
	second := pay("b", "11", syndic.TaskDone, "")
	w.expectAvailable(t, "79.00")

	must(w.Client().ReturnPayment(t.Context(), syndic.ReturnPaymentRequest{
		Payee: w.payee, Payment: second.Transaction.String(), IdempotencyKey: "return RE-117", Signers: w.Account(t, "bob").Signers(),
	}))
	pay("c", "11", syndic.TaskRefused, "invoice_returned")
	request.AllowSimilar = true
	pay("c", "11", syndic.TaskDone, "")
	pay("c", "11", syndic.TaskAlreadyDone, "")
	pay("d", "11", syndic.TaskAlreadyDone, "")
	request.Invoice = "RE-118"
	pay("a", "10", syndic.TaskKeyConflict, "idempotency_key_conflict")
	w.expectAvailable(t, "79.00")
}

package syndictest_test

import (
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emmansun/gmsm/sm2"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/syndictest"
	"syndic.local/sdk/wire"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// world is a new account with 100.00 DEM on a shared network.
type world struct {
	*syndictest.Network
	payer syndictest.Account
	payee wire.AccountID
}

func (w world) payment(key, amount string) syndic.PayRequest {
	return syndic.PayRequest{
		Payer: w.payer.ID, Payee: w.payee, Asset: "DEM", Amount: amount, IdempotencyKey: key, Signers: w.payer.Signers(),
	}
}

func (w world) expectAvailable(t *testing.T, want string) {
	t.Helper()
	if got := must(w.Client().Balance(t.Context(), w.payer.ID, "DEM")).Available.Decimal(2); got != want {
		t.Errorf("the payer has %s DEM, want %s", got, want)
	}
}

func TestTasksOnANetwork(t *testing.T) {
	network := syndictest.Start(t)
	for _, each := range []struct {
		name string
		test func(*testing.T, world)
	}{
		{"a lost answer pays once", lostAnswer},
		{"goroutines with one key pay once", goroutines},
		{"an unknown outcome is settled by calling again", unknownOutcome},
		{"a payout pays what is missing", payout},
		{"P-256 and SM2 keys pay", otherSchemes},
		{"a stream resumes and can be cancelled", stream},
		{"an order has one payable link", order},
		{"an order is refunded to its gift card, money and voucher", vouchers},
		{"a captured hold is refunded", capturedHold},
		{"a subscription's periods begin with the days of its time zone", subscription},
		{"an invoice is paid once under two keys", invoice},
		{"calls follow the clock of the node", clock},
		{"a dated key pays once, and is an error after its window", datedKey},
	} {
		t.Run(each.name, func(t *testing.T) {
			payer := network.NewAccount(t, syndictest.AccountOptions{Balances: map[wire.Asset]string{"DEM": "100.00"}})
			each.test(t, world{network, payer, network.Account(t, "bob").ID})
		})
	}
	must(0, network.Close())
	if _, err := os.Stat(network.Directory); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the directory was not removed: %v", err)
	}
}

func lostAnswer(t *testing.T, w world) {
	w.ClearFaults(t)
	w.LoseAnswers(t, 1)
	first := must(w.Client().Pay(t.Context(), w.payment("k", "1.00")))
	again := must(w.Client().Pay(t.Context(), w.payment("k", "1.0")))
	other, _ := w.Client().Pay(t.Context(), w.payment("k", "2.00"))
	if w.Triggered(t) != 1 || first.Outcome != syndic.TaskDone || again.Outcome != syndic.TaskAlreadyDone ||
		*again.Transaction != *first.Transaction || other.Outcome != syndic.TaskKeyConflict {
		t.Errorf("got %v, %v and %v", first, again, other)
	}
	w.expectAvailable(t, "99.00")
}

func goroutines(t *testing.T, w world) {
	var group sync.WaitGroup
	for i := range 8 {
		group.Go(func() {
			if _, err := w.Client().Pay(t.Context(), w.payment(fmt.Sprint(i%2), "1.00")); err != nil {
				t.Error(err)
			}
		})
	}
	group.Wait()
	w.expectAvailable(t, "98.00")
}

func unknownOutcome(t *testing.T, w world) {
	w.ClearFaults(t)
	w.Pause(t)
	w.LoseAnswers(t, 1)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	results := make(chan syndic.TaskResult, 1)
	go func() {
		result, _ := w.Client().Pay(ctx, w.payment("k", "1.00"))
		results <- result
	}()
	for w.Triggered(t) == 0 && len(results) == 0 {
		time.Sleep(10 * time.Millisecond)
	}
	cancel()
	if result := <-results; result.Outcome != syndic.TaskUnknown {
		t.Errorf("got %v", result)
	}
	w.Resume(t)
	must(w.Client().Pay(t.Context(), w.payment("k", "1.00")))
	w.expectAvailable(t, "99.00")
}

func payout(t *testing.T, w world) {
	request := syndic.PayOutRequest{Payer: w.payer.ID, Asset: "DEM", IdempotencyKey: "wages", Signers: w.payer.Signers()}
	for i := range 130 {
		request.Lines = append(request.Lines, syndic.PayoutLine{ID: fmt.Sprint(i), Payee: w.payee, Amount: "0.10"})
	}
	request.Lines[70].Payee = must(wire.NewAccount("AB", "404404404"))
	result, _ := w.Client().PayOut(t.Context(), request)
	if result.Outcome != syndic.TaskRefused || result.Lines[70].Code != "no_account" {
		t.Fatalf("got %v", result)
	}
	request.Lines[70].Payee = w.payee
	result = must(w.Client().PayOut(t.Context(), request))
	if result.Lines[70].Outcome != syndic.TaskDone || result.Lines[129].Outcome != syndic.TaskAlreadyDone {
		t.Errorf("got %v", result)
	}
	request.Lines[0].Amount = "0.20"
	if result, _ = w.Client().PayOut(t.Context(), request); result.Outcome != syndic.TaskKeyConflict {
		t.Errorf("a changed line: got %s", result.Outcome)
	}
	w.expectAvailable(t, "87.00")
}

func otherSchemes(t *testing.T, w world) {
	for i, key := range []crypto.Signer{must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)), must(sm2.GenerateKey(rand.Reader))} {
		number := fmt.Sprint(7_000_000 + i)
		other := syndictest.Account{ID: must(wire.NewAccount("CD", wire.AccountNumber(number))), Signer: must(syndic.NewSigner(key))}
		must(w.Client().OpenAccount(t.Context(), syndic.OpenAccountRequest{
			Account: other.ID, PublicKey: other.Signer.PublicKey(), IdempotencyKey: number, Signers: []syndic.Signer{w.Operator(t, "CD")},
		}))
		must(w.Client().Pay(t.Context(), world{payer: w.payer, payee: other.ID}.payment(number, "5.00")))
		must(w.Client().Pay(t.Context(), world{payer: other, payee: w.payer.ID}.payment("back", "4.00")))
	}
	w.expectAvailable(t, "98.00")
}

func stream(t *testing.T, w world) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	var amounts []string
	for event, err := range w.Client().FollowAccount(ctx, syndic.FollowAccountRequest{Account: w.payer.ID}) {
		if err != nil && !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
		for _, entry := range event.Entries {
			if amounts = append(amounts, entry.Amount); len(amounts) == 3 {
				cancel()
				break
			}
			w.CutStreams(t)
			must(w.Client().Pay(ctx, w.payment(entry.Amount, fmt.Sprint(len(amounts)))))
		}
	}
	if got := strings.Join(amounts, " "); got != "100.00 -1.00 -2.00" {
		t.Errorf("got %s", got)
	}
}

func clock(t *testing.T, w world) {
	hold := syndic.HoldRequest{
		Payer: w.payer.ID, Payee: w.payee, Reference: "R", Asset: "DEM", Amount: "9.00", IdempotencyKey: "k", Signers: w.payer.Signers(),
	}
	must(w.Client().Hold(t.Context(), hold))
	w.Advance(t, 2*time.Hour)
	if ahead := time.Until(w.Now(t)); ahead < time.Hour {
		t.Errorf("the clock is %s ahead", ahead)
	}
	if again := must(w.Client().Hold(t.Context(), hold)); again.Outcome != syndic.TaskAlreadyDone {
		t.Errorf("got %v", again)
	}
	must(w.Client().Execute(t.Context(), w.payer.Signer, syndic.Transfer(w.payer.ID, w.payee, "DEM", 100)))
	w.expectAvailable(t, "90.00")
}

func datedKey(t *testing.T, w world) {
	ctx, client, payment := t.Context(), w.Client(), w.payment("sale", "10")
	window := must(client.KeyWindow(ctx))
	payment.KeyDate, payment.Invoice = window.Newest, "RE-7"
	paid := must(client.Pay(ctx, payment))
	expectResult(t, must(client.Pay(ctx, payment)), syndic.TaskAlreadyDone, "")
	other := payment
	other.Invoice = "RE-8"
	conflict, _ := client.Pay(ctx, other)
	expectResult(t, conflict, syndic.TaskKeyConflict, "idempotency_key_conflict")
	refund := syndic.ReturnPaymentRequest{
		Payee: w.payee, Payment: paid.Transaction.String(), Amount: "4",
		IdempotencyKey: "sale", KeyDate: window.Newest, Signers: w.Account(t, "bob").Signers(),
	}
	expectResult(t, must(client.ReturnPayment(ctx, refund)), syndic.TaskDone, "")
	expectResult(t, must(client.ReturnPayment(ctx, refund)), syndic.TaskAlreadyDone, "")

	w.Advance(t, time.Duration(window.Days+2)*24*time.Hour)
	payment.Invoice = ""
	_, repeated := client.Pay(ctx, payment)
	_, returned := client.ReturnPayment(ctx, refund)
	_, submitted := client.Execute(ctx, w.payer.Signer, must(syndic.DatedKey(w.payer.ID, window.Newest, "sale")))
	for _, err := range []error{repeated, returned, submitted} {
		if outside := new(syndic.KeyOutsideWindowError); !errors.As(err, &outside) || outside.Code != "idempotency_key_too_old" {
			t.Errorf("got %v", err)
		}
	}
	w.expectAvailable(t, "94.00")
}

func TestAFailedStartIsReported(t *testing.T) {
	for program, want := range map[string]string{t.TempDir() + "/missing": "SYNDIC_DEV_PROGRAM", "false": "did not become ready"} {
		t.Setenv("SYNDIC_DEV_PROGRAM", program)
		if _, err := syndictest.Launch(t.Context()); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got error %v", program, err)
		}
	}
}

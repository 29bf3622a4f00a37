// A program written for the Go SDK of release 0.2.0. Its arguments are NODE_URL and NETWORK_DIR.
package main

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"time"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/proof"
	"syndic.local/sdk/wire"
)

const asset wire.Asset = "GATE"

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	client := value(syndic.NewClient([]string{os.Args[1]}))
	defer client.Close()
	operator := value(syndic.LoadKey(filepath.Join(os.Args[2], "keys/AB.key"), ""))
	customer := value(syndic.NewSigner(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))))
	payer, payee := value(wire.NewAccount("AB", "301")), value(wire.NewAccount("AB", "302"))

	keys := wire.KeySet{Threshold: 1, Keys: []wire.WeightedKey{{Key: customer.PublicKey(), Weight: 1}}}
	opened := value(client.Execute(ctx, operator,
		wire.InstructionAccountOpen{Account: payer, Keys: keys, Label: "Payer"},
		wire.InstructionAccountOpen{Account: payee, Keys: keys, Label: "Payee"},
		wire.InstructionAssetMint{Asset: asset, To: payer, Amount: 10_000}))

	// A payment is made once, however often it is signed.
	payment := syndic.Transfer(payer, payee, asset, value(wire.ParseAmount("12.50", value(client.Asset(ctx, asset)).Decimals)))
	payment.Remittance = wire.Some("rent")
	paid := value(client.Execute(ctx, customer, syndic.IdempotencyKey(payer, "invoice-1"), payment))
	repeated, err := client.Execute(ctx, customer, syndic.IdempotencyKey(payer, "invoice-1"), payment)
	require(errors.Is(err, syndic.ErrRefused) && repeated.Refusal.AlreadyApplied(), "the repeated payment", err)

	hold := wire.HoldID{Payer: payer, Payee: payee, Reference: "hotel"}
	terms := wire.HoldTerms{Asset: asset, Expires: wire.TimestampOf(time.Now().Add(time.Hour)), MultipleCaptures: true}
	value(client.Execute(ctx, customer, wire.InstructionHold{Hold: hold, Action: wire.HoldActionReserve{Amount: 3000, Terms: terms}}))
	value(client.Execute(ctx, customer, wire.InstructionHold{Hold: hold, Action: wire.HoldActionCapture{Sequence: 1, Amount: 1000}}))
	balance := value(client.Balance(ctx, payer, asset))
	require(balance.Available == 5750 && balance.Held == 2000, "the balance", balance)

	var balances []wire.Amount
	for booking, err := range client.Bookings(ctx, syndic.BookingQuery{Account: payee, PageSize: 1}) {
		balances = append(balances, value(booking, err).Balance)
	}
	require(slices.Equal(balances, []wire.Amount{1250, 2250}), "the bookings", balances)
	for event, err := range client.Events(ctx, syndic.EventQuery{Account: payee, After: syndic.Cursor(fmt.Sprint(opened.Height, ":0"))}) {
		if value(event, err).Kind == syndic.TransactionEvent {
			require(event.Transaction == paid.ID, "the first event", event)
			break
		}
	}

	validators := value(proof.LoadGenesis(filepath.Join(os.Args[2], "genesis.json")))
	value(client.ProveReceipt(ctx, validators, paid.ID))
	proven := value(client.ProveBalance(ctx, validators, payee, asset)).Balance
	require(slices.Contains(balances, proven.Available), "the proof", proven)
	var problem *syndic.Problem
	_, err = client.Asset(ctx, "UNKNOWN")
	require(errors.As(err, &problem), "an unknown asset", err)
	fmt.Println("ok")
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

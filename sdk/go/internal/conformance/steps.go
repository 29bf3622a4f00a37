package main

import (
	"context"
	"fmt"
	"os"
	"time"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/proof"
	"syndic.local/sdk/wire"
)

type instruction struct {
	Kind                   string
	From, To, Payer, Payee wire.AccountID
	Asset                  wire.Asset
	Amount                 wire.Amount
	Remittance             *string
	Reference              string
	Expires                wire.Timestamp
}

func (i instruction) build() (wire.Instruction, error) {
	switch i.Kind {
	case "transfer":
		transfer := syndic.Transfer(i.From, i.To, i.Asset, i.Amount)
		transfer.Remittance = i.Remittance
		return transfer, nil
	case "hold-reserve":
		return wire.InstructionHold{
			Hold:   wire.HoldID{Payer: i.Payer, Payee: i.Payee, Reference: i.Reference},
			Action: wire.HoldActionReserve{Amount: i.Amount, Terms: wire.HoldTerms{Asset: i.Asset, Expires: i.Expires}},
		}, nil
	}
	return nil, fmt.Errorf("unknown kind of instruction %q", i.Kind)
}

func (s step) perform(ctx context.Context) (observation, error) {
	if s.Op == "verify" {
		return s.verify()
	}
	client, err := s.Client.open()
	if err != nil {
		return nil, err
	}
	defer client.Close()
	switch s.Op {
	case "submit":
		return s.submit(ctx, client)
	case "task":
		return s.task(ctx, client)
	case "balance":
		balance, err := client.Balance(ctx, s.Account, s.Asset)
		return observation{"available": balance.Available, "held": balance.Held}, err
	case "bookings":
		return s.bookings(ctx, client)
	case "events":
		return s.events(ctx, client)
	case "prove":
		return s.prove(ctx, client)
	}
	return nil, fmt.Errorf("unknown operation %q", s.Op)
}

func (s step) sign(ctx context.Context, client *syndic.Client) (*syndic.Transaction, error) {
	key, err := syndic.LoadKey(s.KeyFile, "")
	if err != nil {
		return nil, err
	}
	var draft syndic.Draft
	if s.ValidUntil != nil {
		draft.ValidUntil = s.ValidUntil.Time()
	}
	if once := s.IdempotencyKey; once != nil {
		draft.Instructions = append(draft.Instructions, syndic.IdempotencyKey(once.By, once.Key))
	}
	for _, each := range s.Instructions {
		built, err := each.build()
		if err != nil {
			return nil, err
		}
		draft.Instructions = append(draft.Instructions, built)
	}
	return client.Sign(ctx, draft, key)
}

func (s step) submit(ctx context.Context, client *syndic.Client) (observation, error) {
	transaction, err := s.sign(ctx, client)
	if err != nil {
		return nil, err
	}
	var outcomes []observation
	for _, submission := range s.Submissions {
		client, err := submission.Client.open()
		if err != nil {
			return nil, err
		}
		ctx, cancel := context.WithTimeout(ctx, time.Duration(submission.TimeoutMS)*time.Millisecond)
		outcome, err := client.Submit(ctx, transaction)
		cancel()
		client.Close()
		if outcome.State == "" {
			return nil, err
		}
		observed := observation{"state": outcome.State}
		if outcome.State == syndic.Applied {
			observed["height"] = outcome.Height
		}
		if refusal := outcome.Refusal; refusal != nil {
			observed["code"], observed["first"] = refusal.Code, refusal.First
		}
		outcomes = append(outcomes, observed)
	}
	return observation{"transaction": transaction.ID(), "outcomes": outcomes}, nil
}

func (s step) bookings(ctx context.Context, client *syndic.Client) (observation, error) {
	bookings := []observation{}
	for booking, err := range client.Bookings(ctx, syndic.BookingQuery{Account: s.Account, PageSize: s.PageSize}) {
		if err != nil {
			return nil, err
		}
		observed := observation{
			"transaction": booking.Payment.Transaction, "direction": booking.Direction, "amount": booking.Amount,
		}
		if booking.Remittance != "" {
			observed["remittance"] = booking.Remittance
		}
		bookings = append(bookings, observed)
	}
	return observation{"bookings": bookings}, nil
}

func (s step) events(ctx context.Context, client *syndic.Client) (observation, error) {
	var events []observation
	for event, err := range client.Events(ctx, syndic.EventQuery{Account: s.Account, After: s.After}) {
		if err != nil {
			return nil, err
		}
		if event.Kind == syndic.TransactionEvent {
			events = append(events, observation{"cursor": event.Cursor, "transaction": event.Transaction})
		}
		if len(events) >= s.Count {
			break
		}
	}
	return observation{"events": events}, nil
}

func (s step) trusted() (*proof.ValidatorSet, error) {
	if s.Genesis != "" {
		return proof.LoadGenesis(s.Genesis)
	}
	return proof.LoadCheckpoint(s.Checkpoint)
}

func (s step) prove(ctx context.Context, client *syndic.Client) (observation, error) {
	trusted, err := s.trusted()
	if err != nil {
		return nil, err
	}
	if s.Transaction != nil {
		return describe(client.ProveReceipt(ctx, trusted, *s.Transaction))
	}
	return describe(client.ProveBalance(ctx, trusted, s.Account, s.Asset))
}

func (s step) verify() (observation, error) {
	trusted, err := s.trusted()
	if err != nil {
		return nil, err
	}
	file, err := os.ReadFile(s.Proof)
	if err != nil {
		return nil, err
	}
	return describe(proof.Verify(file, trusted))
}

func describe(proven *proof.Proven, err error) (observation, error) {
	if err != nil {
		return nil, err
	}
	observed := observation{"height": proven.Attestation.Height}
	if b := proven.Balance; b != nil {
		observed["account"], observed["asset"] = b.Account, b.Asset
		observed["available"], observed["held"] = b.Available, b.Held
	}
	if receipt := proven.Receipt; receipt != nil {
		observed["transaction"], observed["state"] = receipt.Transaction, syndic.Refused
		if receipt.Applied() {
			observed["state"] = syndic.Applied
		}
	}
	return observed, nil
}

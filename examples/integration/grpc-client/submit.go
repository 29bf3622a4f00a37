package main

import (
	"context"
	"fmt"
	"io"
	"math"
	"time"

	"syndic.local/grpc-client/ledgerpb"
	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

const (
	streamLength = 20
	// The places in the stream of a transaction that is cut off, and of one that the payer cannot afford.
	truncated = 7
	overdraft = 12
)

func (s *session) sign(ctx context.Context, amount wire.Amount, validUntil time.Time) (*syndic.Transaction, error) {
	instructions := []wire.Instruction{syndic.Transfer(s.from, s.to, "DEM", amount)}
	return syndic.Sign(ctx, s.chain, syndic.Draft{Instructions: instructions, ValidUntil: validUntil}, s.key)
}

// settle submits the same bytes until their outcome is known.
func (s *session) settle(ctx context.Context, transaction []byte) (*ledgerpb.Outcome, error) {
	for {
		outcome, err := s.ledger.Submit(ctx, &ledgerpb.SubmitRequest{Transaction: transaction})
		if err != nil || outcome.State != ledgerpb.State_STATE_UNKNOWN {
			return outcome, err
		}
	}
}

// submit sends one payment twice and looks it up. All three outcomes must name the same block.
func (s *session) submit(ctx context.Context) error {
	payment, err := s.sign(ctx, 100, time.Time{})
	if err != nil {
		return err
	}
	id := payment.ID().String()
	first, err := s.settle(ctx, payment.Bytes())
	if err != nil {
		return fmt.Errorf("the first submission: %w", err)
	}
	second, err := s.settle(ctx, payment.Bytes())
	if err != nil {
		return fmt.Errorf("the second submission: %w", err)
	}
	found, err := s.ledger.GetOutcome(ctx, &ledgerpb.GetOutcomeRequest{Transaction: id})
	if err != nil {
		return fmt.Errorf("the outcome: %w", err)
	}
	for _, outcome := range []*ledgerpb.Outcome{first, second, found} {
		if outcome.Transaction != id || outcome.State != ledgerpb.State_STATE_APPLIED ||
			outcome.Height == nil || outcome.GetHeight() != first.GetHeight() {
			return fmt.Errorf("payment %s has the outcomes {%v}, {%v} and {%v}", id, first, second, found)
		}
	}
	s.applied = append(s.applied, id)
	return nil
}

// submitStream sends payments with two bad ones among them, which must not affect the others.
func (s *session) submitStream(ctx context.Context) error {
	stream, err := s.ledger.SubmitStream(ctx)
	if err != nil {
		return err
	}
	var sent []*syndic.Transaction
	for place := range streamLength {
		amount := wire.Amount(place + 1)
		if place == overdraft {
			amount = math.MaxUint64
		}
		payment, err := s.sign(ctx, amount, time.Time{})
		if err != nil {
			return err
		}
		encoded := payment.Bytes()
		if place == truncated {
			encoded = encoded[:len(encoded)/2]
		}
		// So few requests fit into the flow control window. A long stream must receive while it sends.
		if err := stream.Send(&ledgerpb.SubmitRequest{Transaction: encoded}); err != nil {
			return fmt.Errorf("request %d of the stream: %w", place, err)
		}
		sent = append(sent, payment)
	}
	if err := stream.CloseSend(); err != nil {
		return err
	}
	for place, payment := range sent {
		outcome, err := stream.Recv()
		if err == nil && outcome.State == ledgerpb.State_STATE_UNKNOWN {
			outcome, err = s.settle(ctx, payment.Bytes())
		}
		if err != nil {
			return fmt.Errorf("outcome %d of the stream: %w", place, err)
		}
		id, state, code := payment.ID().String(), ledgerpb.State_STATE_APPLIED, ""
		switch place {
		case truncated:
			id, state, code = "", ledgerpb.State_STATE_REJECTED, "malformed"
		case overdraft:
			state, code = ledgerpb.State_STATE_REJECTED, "short"
		default:
			s.applied = append(s.applied, id)
		}
		if outcome.Transaction != id || outcome.State != state || outcome.GetError().GetCode() != code {
			return fmt.Errorf("outcome %d of the stream is {%v}, expected %q %v %q", place, outcome, id, state, code)
		}
	}
	if extra, err := stream.Recv(); err != io.EOF {
		return fmt.Errorf("the stream did not end after the last outcome: {%v}, %v", extra, err)
	}
	return nil
}

// lookUpExpired asks for a transaction that was never submitted, and that expired before the latest block.
func (s *session) lookUpExpired(ctx context.Context) error {
	payment, err := s.sign(ctx, 1, time.Now().Add(-10*time.Minute))
	if err != nil {
		return err
	}
	validUntil := uint64(payment.ValidUntil())
	request := &ledgerpb.GetOutcomeRequest{Transaction: payment.ID().String(), ValidUntil: &validUntil}
	if outcome, err := s.ledger.GetOutcome(ctx, request); outcome.GetState() != ledgerpb.State_STATE_EXPIRED {
		return fmt.Errorf("an expired transaction has the outcome {%v}, %v", outcome, err)
	}
	return nil
}

package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"syndic.local/grpc-client/ledgerpb"
)

// history reads the payer's bookings in small pages. Each applied payment must be among them exactly once.
func (s *session) history(ctx context.Context) (bookings []*ledgerpb.Booking, pages int, err error) {
	request := &ledgerpb.GetHistoryRequest{Account: s.from.String(), Limit: 2}
	for pages == 0 || request.After != "" {
		page, err := s.ledger.GetHistory(ctx, request)
		if status.Code(err) == codes.Unavailable {
			time.Sleep(100 * time.Millisecond)
			continue
		}
		if err != nil {
			return nil, 0, fmt.Errorf("the history: %w", err)
		}
		bookings, request.After, pages = append(bookings, page.Bookings...), page.Next, pages+1
	}
	debits := map[string]int{}
	for _, booking := range bookings {
		if transaction, _, _ := strings.Cut(booking.Payment, ":"); booking.IsDebit {
			debits[transaction]++
		}
	}
	for _, id := range s.applied {
		if debits[id] != 1 {
			return nil, 0, fmt.Errorf("the history has %d debits of payment %s", debits[id], id)
		}
	}
	if pages == 1 {
		return nil, 0, fmt.Errorf("all %d bookings came in one page", len(bookings))
	}
	return bookings, pages, nil
}

// events follows the payer's events from the start of the chain. After every few it closes the stream and resumes at
// the cursor. The bookings in the events must be those of the history.
func (s *session) events(ctx context.Context, history []*ledgerpb.Booking) error {
	request := &ledgerpb.StreamEventsRequest{After: "0:0", Account: s.from.String(), Chain: s.chain.String()}
	var seen []*ledgerpb.Booking
	for len(seen) < len(history) {
		more, err := s.readEvents(ctx, request, min(5, len(history)-len(seen)))
		if err != nil {
			return fmt.Errorf("the events after %s: %w", request.After, err)
		}
		seen = append(seen, more...)
	}
	if !slices.EqualFunc(seen, history, func(a, b *ledgerpb.Booking) bool { return proto.Equal(a, b) }) {
		return fmt.Errorf("the events have the bookings %v, but the history has %v", seen, history)
	}
	return nil
}

// readEvents reads one stream until it has count bookings of the payer, and advances the request's cursor.
func (s *session) readEvents(
	ctx context.Context, request *ledgerpb.StreamEventsRequest, count int,
) (bookings []*ledgerpb.Booking, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stream, err := s.ledger.StreamEvents(ctx, request)
	if err != nil {
		return nil, err
	}
	for len(bookings) < count {
		event, err := stream.Recv()
		if err != nil {
			return nil, err
		}
		request.After = event.Cursor
		for _, booking := range event.GetTransaction().GetBookings() {
			if booking.Account == request.Account {
				bookings = append(bookings, booking)
			}
		}
	}
	return bookings, nil
}

package syndic

import (
	"errors"
	"iter"
	"os"
	"slices"
	"testing"

	"syndic.local/sdk/proof"
	"syndic.local/sdk/wire"
)

// collect returns one field of each item, and the error that ended the iteration.
func collect[T, F any](items iter.Seq2[T, error], field func(T) F) (fields []F, err error) {
	for item, err := range items {
		if err != nil {
			return fields, err
		}
		fields = append(fields, field(item))
	}
	return fields, nil
}

func TestEventsResumeUntilTheCursorIsPruned(t *testing.T) {
	event := func(cursor string) string { return "id: " + cursor + "\ndata: {\"cursor\":\"" + cursor + "\"}\n" }
	pruned := problem(404, ProblemNotFound)
	client := clientOf(
		// The second event is cut off before its end.
		scripted(t, pruned, expect(t, "after", "1:0", answer(200, event("1:1")+"\n")), pruned),
		scripted(t, expect(t, "after", "0:0", answer(200, ":\n\n"+event("1:0")+"\n"+event("1:1"))), pruned))
	cursors, err := collect(client.Events(t.Context(), EventQuery{After: StartOfChain}), func(e Event) Cursor {
		return e.Cursor
	})
	if !slices.Equal(cursors, []Cursor{"1:0", "1:1"}) || !errors.Is(err, ErrCursorUnavailable) {
		t.Errorf("got %v, %v", cursors, err)
	}
}

func TestBookingsFollowEmptyPagesAndReportGaps(t *testing.T) {
	client := clientOf(scripted(t,
		answer(200, `{"bookings":[],"next":"a"}`),
		expect(t, "after", "a", answer(200, `{"bookings":[{"amount":"18446744073709551615"}],"next":"b"}`)),
		expect(t, "after", "b", answer(200, `{"bookings":[{"amount":"1"}],"missing_through":"9"}`))))
	bookings := client.Bookings(t.Context(), BookingQuery{})
	amounts, err := collect(bookings, func(b Booking) wire.Amount { return b.Amount })
	if !slices.Equal(amounts, []wire.Amount{1<<64 - 1}) || !errors.Is(err, ErrHistoryMissing) {
		t.Errorf("got %v, %v", amounts, err)
	}
}

func TestAProofOfSomethingElseIsRefused(t *testing.T) {
	trusted := must(proof.LoadGenesis("testdata/genesis.json"))
	bobsBalance := answer(200, string(must(os.ReadFile("testdata/balance.json"))))
	client := clientOf(scripted(t, bobsBalance, bobsBalance))
	must(client.ProveBalance(t.Context(), trusted, bob, "DEM"))
	if _, err := client.ProveBalance(t.Context(), trusted, alice, "DEM"); !errors.Is(err, proof.ErrInvalid) {
		t.Errorf("got error %v", err)
	}
}

package syndic

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"syndic.local/sdk/wire"
)

func statusAt(now wire.Timestamp) http.HandlerFunc {
	const format = `{"chain":"%s","node_time":"%d","block_time":"%d","protocol":{"in_force":4}}`
	return answer(200, fmt.Sprintf(format, testChain, now, now-500))
}

func TestAnEndlessAnswerIsCutOff(t *testing.T) {
	for _, c := range []struct {
		status      int
		path, error string
	}{{200, "/v1/status", "larger than 32 MiB"}, {500, "/v1/status", "without a problem"}, {200, "/v1/events", "larger than 16 MiB"}} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			answer(c.status, "data:")(w, r)
			for block := []byte(strings.Repeat("a", 1<<16)); r.Context().Err() == nil; {
				w.Write(block)
			}
		}))
		client := clientOf(server.URL)
		var err error
		if c.path == "/v1/events" {
			err = (&eventStream{client: client}).follow(t.Context(), client.node(), testChain)
		} else {
			_, err = call[Status](t.Context(), client, client.node(), request{path: c.path}, time.Minute)
		}
		if !strings.Contains(fmt.Sprint(err), c.error) {
			t.Errorf("%v: got error %v", c, err)
		}
		server.Close()
	}
}

func TestAnAnswerAboutSomethingElseIsNotUsed(t *testing.T) {
	ctx, payment := t.Context(), newPayment()
	client := func(bodies ...string) *Client {
		var answers []http.HandlerFunc
		for _, body := range bodies {
			answers = append(answers, answer(200, body))
		}
		return clientOf(scripted(t, answers...))
	}
	balances := `{"account":"%s","balances":[{"asset":"DEM","available":"%d"}]}`
	if got := must(client(fmt.Sprintf(balances, bob, 1), fmt.Sprintf(balances, alice, 2)).Balance(ctx, alice, "DEM")); got.Available != 2 {
		t.Errorf("got the balance %v", got)
	}
	if got := must(client(`{"asset":"PTS"}`, `{"asset":"DEM","decimals":2}`).Asset(ctx, "DEM")); got.Decimals != 2 {
		t.Errorf("got the asset %v", got)
	}
	if got := must(client(outcomeJSON(newPayment(), Applied), outcomeJSON(payment, Refused)).Outcome(ctx, payment.ID(), 0)); got.State != Refused {
		t.Errorf("got the outcome %v", got)
	}
	page := `{"bookings":[{"account":"%s","asset":"%s","amount":"%d"}],"next":"%s"}`
	bookings := client(
		fmt.Sprintf(page, bob, "DEM", 1, ""), fmt.Sprintf(page, alice, "PTS", 2, ""), fmt.Sprintf(page, alice, "DEM", 3, "a"),
		fmt.Sprintf(page, alice, "DEM", 4, "a"), fmt.Sprintf(page, alice, "DEM", 5, ""),
	).Bookings(ctx, BookingQuery{Account: alice, Asset: "DEM"})
	if got := must(collect(bookings, func(b Booking) wire.Amount { return b.Amount })); fmt.Sprint(got) != "[3 5]" {
		t.Errorf("got the bookings %v", got)
	}
}

func TestSignUsesTheTimeOfTheNode(t *testing.T) {
	nodeTime := time.Now().Add(48 * time.Hour)
	draft := Draft{Instructions: []wire.Instruction{Transfer(alice, bob, "DEM", 1)}}
	client := must(NewClient([]string{scripted(t, statusAt(wire.TimestampOf(nodeTime)), problem(401, ProblemNotAllowed))}))
	check := func(name string) {
		ahead := must(client.Sign(t.Context(), draft, testKey)).ValidUntil().Time().Sub(nodeTime)
		if ahead < DefaultValidity-time.Second || ahead > time.Hour {
			t.Errorf("%s: the transaction is valid for %s of the node's time", name, ahead)
		}
	}
	check("first reading")
	client.clock.Store(&clockReading{nodeTime, time.Now().Add(-maxClockAge)})
	check("the node does not answer")
	// With a configured chain, Sign makes no request.
	must(clientOf(scripted(t)).Sign(t.Context(), draft, testKey))
}

func TestSubmitStopsOnceEveryNodeLacksTheHistory(t *testing.T) {
	payment := must(ParseTransaction(newPayment().Bytes()))
	lacking := answer(202, fmt.Sprintf(`{"id":"%s","state":"unknown","missing_through":"9","hint":"ask an archive node"}`, payment.ID()))
	client := clientOf(scripted(t, lacking), scripted(t, problem(410, ProblemExpired), lacking))
	outcome, err := client.Submit(t.Context(), payment)
	if outcome.State != Unknown || !errors.Is(err, ErrHistoryMissing) || errors.Is(err, context.DeadlineExceeded) ||
		!strings.Contains(err.Error(), "ask an archive node") {
		t.Errorf("got %q, %v", outcome.State, err)
	}
}

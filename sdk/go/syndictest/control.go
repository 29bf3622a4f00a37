package syndictest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"testing"
	"time"

	"syndic.local/sdk/wire"
)

const maxAnswerSize = 1 << 20

// AccountOptions is the argument of [Network.NewAccount]. All fields are optional.
type AccountOptions struct {
	// Institution is AB by default.
	Institution wire.Institution `json:"institution,omitzero"`
	Label       string           `json:"label,omitzero"`
	// Balances has exact decimals. If it is nil, the account gets 1000000.00 DEM and 1000000 PTS.
	Balances map[wire.Asset]string `json:"balances,omitzero"`
}

// NewAccount opens and funds an account, so that tests can share a network.
func (n *Network) NewAccount(t testing.TB, options AccountOptions) Account {
	t.Helper()
	return control[keyHolder](t, n, http.MethodPost, "/dev/accounts", options).load(t)
}

type clock struct{ Now wire.Timestamp }

// Now returns the network's time.
func (n *Network) Now(t testing.TB) time.Time {
	t.Helper()
	return control[clock](t, n, http.MethodGet, "/dev/clock", nil).Now.Time()
}

// Advance moves the network's clock forward, and returns once the work that became due, such as expiries, is done.
func (n *Network) Advance(t testing.TB, duration time.Duration) {
	t.Helper()
	control[clock](t, n, http.MethodPost, "/dev/clock/advance", map[string]int64{"milliseconds": duration.Milliseconds()})
	// This tells the client the new time.
	if _, err := n.client.Status(context.Background()); err != nil {
		t.Fatal(err)
	}
}

// FaultKind is the way in which a request fails.
type FaultKind string

// The kinds of faults.
const (
	// LoseAnswer handles the request, and then breaks the connection.
	LoseAnswer FaultKind = "lose_answer"
	// LoseRequest breaks the connection without handling the request.
	LoseRequest FaultKind = "lose_request"
	// Unavailable answers with status 503.
	Unavailable FaultKind = "unavailable"
	// Overloaded answers with status 429.
	Overloaded FaultKind = "overloaded"
	// Delay handles the request, and holds the answer for the fault's Duration.
	Delay FaultKind = "delay"
)

// Fault is the argument of [Network.Inject]. Only Kind is required.
type Fault struct {
	Kind FaultKind `json:"kind"`
	// Skip matching requests pass, and then Times fail. Times is 1 by default.
	Skip  int `json:"skip,omitzero"`
	Times int `json:"times,omitzero"`
	// Path selects the requests whose path starts with it. The default is the submissions of transactions.
	Path     string        `json:"path,omitzero"`
	Duration time.Duration `json:"-"`
}

type faults struct{ Triggered int }

// Inject queues a fault.
func (n *Network) Inject(t testing.TB, fault Fault) {
	t.Helper()
	control[faults](t, n, http.MethodPost, "/dev/faults", struct {
		Fault
		Milliseconds int64 `json:"milliseconds,omitzero"`
	}{fault, fault.Duration.Milliseconds()})
}

// LoseAnswers makes the node handle the next submissions without answering them.
func (n *Network) LoseAnswers(t testing.TB, times int) {
	t.Helper()
	n.Inject(t, Fault{Kind: LoseAnswer, Times: times})
}

// Triggered returns how many requests were hit by a fault since the last [Network.ClearFaults].
func (n *Network) Triggered(t testing.TB) int {
	t.Helper()
	return control[faults](t, n, http.MethodGet, "/dev/faults", nil).Triggered
}

// ClearFaults removes the queued faults.
func (n *Network) ClearFaults(t testing.TB) {
	t.Helper()
	control[faults](t, n, http.MethodDelete, "/dev/faults", nil)
}

// Pause stops the production of blocks, so that the outcomes of new transactions stay unknown.
func (n *Network) Pause(t testing.TB) {
	t.Helper()
	control[struct{}](t, n, http.MethodPost, "/dev/blocks/pause", nil)
}

// Resume ends a pause, and returns after the next block.
func (n *Network) Resume(t testing.TB) {
	t.Helper()
	control[struct{}](t, n, http.MethodPost, "/dev/blocks/resume", nil)
}

// CutStreams breaks every open event stream, as a restart would.
func (n *Network) CutStreams(t testing.TB) {
	t.Helper()
	control[struct{}](t, n, http.MethodPost, "/dev/streams/cut", nil)
}

// control does not use the test's context, which has already ended when cleanup functions run.
func control[T any](t testing.TB, n *Network, method, path string, body any) T {
	t.Helper()
	var answer T
	if err := exchange(method, n.URL+path, body, &answer); err != nil {
		t.Fatalf("%s %s: %v", method, path, err)
	}
	return answer
}

func exchange(method, url string, body, answer any) error {
	var data []byte
	var err error
	if body != nil {
		if data, err = json.Marshal(body); err != nil {
			return err
		}
	}
	request, err := http.NewRequest(method, url, bytes.NewReader(data))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Close = true
	response, err := (&http.Client{Timeout: timeout}).Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if data, err = io.ReadAll(io.LimitReader(response.Body, maxAnswerSize)); err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("status %d: %s", response.StatusCode, data)
	}
	return json.Unmarshal(data, answer)
}

package syndic

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"syndic.local/sdk/wire"
)

var (
	testChain = wire.ChainID{7}
	testKey   = must(LoadKey("testdata/plain.key", ""))
	alice     = wire.MustParseAccount("AB11-1001")
	bob       = wire.MustParseAccount("CD23-2002")
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newKey() Signer {
	_, private, err := ed25519.GenerateKey(nil)
	return must(NewSigner(must(private, err)))
}

func newPayment() *Transaction {
	draft := Draft{Instructions: []wire.Instruction{Transfer(alice, bob, "DEM", 1)}}
	return must(Sign(context.Background(), testChain, draft, testKey))
}

// scripted starts a server that gives these answers in order, for sequences of faults that a real node cannot be made
// to produce. The conformance scenario runs against real nodes. Like release 0.4.0, it neither reviews nor resolves payees.
func scripted(t *testing.T, answers ...http.HandlerFunc) string {
	return scriptedWith(t, problem(404, ProblemNotFound), answers...)
}

// scriptedWith is like scripted, with an answer to every request for the ledger's gateway.
func scriptedWith(t *testing.T, gateway http.HandlerFunc, answers ...http.HandlerFunc) string {
	return scriptedNode(t, true, gateway, answers)
}

// reviewing is like scripted, but the answers include those about reviews and payees.
func reviewing(t *testing.T, answers ...http.HandlerFunc) *Client {
	return clientOf(scriptedNode(t, false, problem(404, ProblemNotFound), answers))
}

func scriptedNode(t *testing.T, isOlder bool, gateway http.HandlerFunc, answers []http.HandlerFunc) string {
	var mutex sync.Mutex
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/gateway" {
			gateway(w, r)
			return
		}
		if isOlder && (r.URL.Path == reviewsPath || r.URL.Path == locationsPath) {
			problem(404, ProblemNotFound)(w, r)
			return
		}
		if r.Header.Get("Syndic-Require-Current") != "" {
			fmt.Fprint(w, "{}")
			return
		}
		mutex.Lock()
		if len(answers) == 0 {
			mutex.Unlock()
			t.Errorf("unexpected request %s %s", r.Method, r.URL)
			return
		}
		next := answers[0]
		answers = answers[1:]
		mutex.Unlock()
		next(w, r)
	}))
	t.Cleanup(func() {
		server.Close()
		if len(answers) > 0 {
			t.Errorf("%d expected requests did not arrive", len(answers))
		}
	})
	return server.URL
}

// stopped returns the URL of a server that no longer listens.
func stopped() string {
	server := httptest.NewServer(http.NotFoundHandler())
	server.Close()
	return server.URL
}

func clientOf(urls ...string) *Client {
	return must(NewClient(urls, WithChain(testChain)))
}

func answer(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Syndic-Chain", testChain.String())
		w.WriteHeader(status)
		fmt.Fprint(w, body)
	}
}

func dropConnection(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }

func problemJSON(status int, code ProblemCode, refusal string) string {
	return fmt.Sprintf(`{"status":%d,"code":%q,"detail":"details","refusal":%s}`, status, code, refusal)
}

func problem(status int, code ProblemCode) http.HandlerFunc {
	return answer(status, problemJSON(status, code, "null"))
}

func outcomeJSON(t *Transaction, state State) string {
	return fmt.Sprintf(`{"id":"%s","state":%q,"height":"5"}`, t.ID(), state)
}

// expect checks the query and the headers of a request before it is answered.
func expect(t *testing.T, name, value string, next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if got := r.URL.Query().Get(name) + r.Header.Get(name); got != value {
			t.Errorf("%s is %q, want %q", name, got, value)
		}
		next(w, r)
	}
}

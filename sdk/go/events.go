package syndic

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"net/url"
	"strings"
	"time"

	"syndic.local/sdk/wire"
)

const (
	maxEventSize = 16 << 20
	// maxSilence is how long a stream may send nothing. A node sends a keep-alive every 15 s.
	maxSilence = 45 * time.Second
)

// Cursor is a position in the event stream of one chain.
type Cursor string

// StartOfChain is the cursor before the first event.
const StartOfChain Cursor = "0:0"

// EventKind tells the event of a transaction from that of a block.
type EventKind string

// The kinds of events. A block's event follows those of its transactions.
const (
	TransactionEvent EventKind = "transaction"
	BlockEvent       EventKind = "block"
)

// Event reports an executed transaction or block.
type Event struct {
	// Cursor resumes the stream after this event. Store it together with the event's effects.
	Cursor Cursor         `json:"cursor"`
	Kind   EventKind      `json:"kind"`
	Height wire.Height    `json:"height"`
	Time   wire.Timestamp `json:"time"`

	// The fields of a transaction event.
	Transaction wire.TransactionID `json:"transaction"`
	State       State              `json:"state"`
	// Refusal is the refusal code of a refused transaction.
	Refusal string `json:"refusal"`
	// Accounts has the accounts that the transaction names or posts to.
	Accounts []wire.AccountID `json:"accounts"`
	// Kinds has the kind of each instruction, such as "transfer".
	Kinds    []string       `json:"kinds"`
	Bookings []Booking      `json:"bookings"`
	Events   []ReceiptEvent `json:"events"`
	// Actions is set in the stream of one account.
	Actions []AccountAction `json:"actions"`
	// Unsealed has the sealed lines that the node opens for this credential.
	Unsealed []UnsealedLine `json:"unsealed,omitempty"`

	// The fields of a block event.
	Block            wire.Digest `json:"block"`
	TransactionCount int         `json:"transactions"`
}

// AccountAction says what an instruction did. Fields that do not apply are empty.
type AccountAction struct {
	// Kind is that of the instruction, such as "mandate-grant".
	Kind        string          `json:"kind"`
	Description string          `json:"description,omitzero"`
	Payer       *wire.AccountID `json:"payer,omitzero"`
	// Payee is the creditor for a mandate.
	Payee     *wire.AccountID `json:"payee,omitzero"`
	Reference string          `json:"reference,omitzero"`
	Request   *PaymentID      `json:"request,omitzero"`
}

// EventQuery selects events. The zero value selects all transactions and blocks from now on.
type EventQuery struct {
	// After is the cursor of the last event that was processed, or [StartOfChain].
	After Cursor
	// Account limits the transactions to those of one account.
	Account wire.AccountID
	// BlocksOnly leaves out all transactions.
	BlocksOnly bool
}

// Events iterates over events in ledger order, each exactly once. If the connection breaks, it resumes after the last
// event, at any node.
//
// The iteration ends with an error when the context ends, when a node rejects the request, or when no node could be
// reached for [DefaultTimeout]. The error wraps [ErrCursorUnavailable] if events would be skipped.
func (c *Client) Events(ctx context.Context, q EventQuery) iter.Seq2[Event, error] {
	return func(yield func(Event, error) bool) {
		stream := eventStream{client: c, query: q, yield: yield}
		if err := stream.run(ctx); err != errStopped {
			yield(Event{}, err)
		}
	}
}

var errStopped = errors.New("the consumer has left the loop")

type eventStream struct {
	client *Client
	// query.After advances with each event.
	query EventQuery
	yield func(Event, error) bool
	// received counts the messages, including keep-alives.
	received int
}

func (s *eventStream) run(ctx context.Context) error {
	c := s.client
	chain, err := c.Chain(ctx)
	if err != nil {
		return err
	}
	retry, lost := retrier{client: c}, time.Now()
	// Another node may still have the block, so a missing cursor is reported only after all were tried.
	var missing error
	tried := 0
	for {
		n, received := c.node(), s.received
		err := s.follow(ctx, n, chain)
		if s.received > received {
			retry, lost, missing, tried = retrier{client: c}, time.Now(), nil, 0
		}
		if problem := asProblem(err); problem != nil && problem.Code == ProblemNotFound {
			missing = fmt.Errorf("%w: %q: %w", ErrCursorUnavailable, s.query.After, err)
		} else if err == errStopped || isFinal(err) {
			return err
		} else if problem != nil && problem.isStale {
			// A halt can take any time.
			lost = time.Now()
		}
		if missing != nil {
			if tried++; tried >= len(c.nodes) {
				return missing
			}
		}
		if time.Since(lost) > DefaultTimeout || !retry.after(ctx, n, err) {
			return withContextError(ctx, err)
		}
	}
}

// follow delivers the events of one connection, and returns why it ended.
func (s *eventStream) follow(ctx context.Context, n *node, chain wire.ChainID) error {
	query := url.Values{"chain": {chain.String()}}
	setIf(query, "after", s.query.After, string(s.query.After))
	if !s.query.BlocksOnly {
		query.Set("details", "true")
		setIf(query, "account", s.query.Account, s.query.Account.String())
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	watchdog := time.AfterFunc(answerTimeout, func() { cancel(errors.New("the node has stopped sending")) })
	defer watchdog.Stop()
	response, err := s.client.open(ctx, n, request{path: "/v1/events", query: query, stale: rejectStale})
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.Header.Get("Syndic-Chain") != chain.String() {
		return fmt.Errorf("%s: the answer is not an event stream of chain %s", n.url, chain)
	}
	if s.query.After == "" {
		s.query.After = Cursor(response.Header.Get("Syndic-Cursor"))
	}

	watchdog.Reset(maxSilence)
	for data, err := range serverSentEvents(response.Body) {
		if errors.Is(err, bufio.ErrTooLong) {
			return fmt.Errorf("%s: an event is larger than %d MiB", n.url, maxEventSize>>20)
		} else if err != nil {
			return fmt.Errorf("%s: %w", n.url, err)
		}
		// The consumer may take any time.
		watchdog.Stop()
		if data != "" {
			var event Event
			if err := json.Unmarshal([]byte(data), &event); err != nil || event.Cursor == "" {
				return fmt.Errorf("%s: unreadable event %.100q", n.url, data)
			}
			if s.query.After = event.Cursor; !s.yield(event, nil) {
				return errStopped
			}
		} else if len(s.client.nodes) > 1 {
			if err := s.client.checkCurrent(ctx, n); err != nil {
				return err
			}
		}
		s.received++
		watchdog.Reset(maxSilence)
	}
	return fmt.Errorf("%s: the event stream ended", n.url)
}

// serverSentEvents iterates over the data of each complete message. The data of a keep-alive is empty.
func serverSentEvents(body io.Reader) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		lines := bufio.NewScanner(body)
		lines.Buffer(nil, maxEventSize)
		var data strings.Builder
		for lines.Scan() {
			if value, ok := strings.CutPrefix(lines.Text(), "data:"); ok {
				data.WriteString(value + "\n")
			}
			if data.Len() > maxEventSize {
				yield("", bufio.ErrTooLong)
				return
			}
			if len(lines.Bytes()) == 0 {
				if !yield(strings.TrimSpace(data.String()), nil) {
					return
				}
				data.Reset()
			}
		}
		if err := lines.Err(); err != nil {
			yield("", err)
		}
	}
}

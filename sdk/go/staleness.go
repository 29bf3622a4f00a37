package syndic

import (
	"context"
	"encoding/json"
	"net/http"
	"regexp"
)

// StaleHandler gets the context and the path of a read, and the reason why its node is not current.
type StaleHandler func(ctx context.Context, path, reason string)

// WithStaleHandler calls the handler before a read returns a stale answer, which it does only if no node is current.
func WithStaleHandler(handler StaleHandler) Option {
	return func(s *settings) error {
		s.onStale = handler
		return nil
	}
}

// stalePolicy says what a request does with a stale answer.
type stalePolicy int

const (
	// acceptStale is for submissions, because a receipt is final on any node.
	acceptStale stalePolicy = iota
	rejectStale
	reportStale
)

var (
	// timeless matches the routes that tasks read only for the clock, for advice and for facts that hardly change.
	timeless = regexp.MustCompile(`^/v1/(status|gateway|assets/[^/]+|reviews|locations/query)$`)
	// stateless matches the routes whose status 404 says nothing about the ledger's state.
	stateless    = regexp.MustCompile(`^/v1/(status|gateway|reviews|locations/query)$`)
	expiredState = regexp.MustCompile(`"state":\s*"expired"`)
)

type currentKey struct{}

// requireCurrent makes the reads of a task fail if no node is current.
func requireCurrent(ctx context.Context) context.Context {
	return context.WithValue(ctx, currentKey{}, true)
}

func allowsStale(ctx context.Context, path string) bool {
	return ctx.Value(currentKey{}) == nil || timeless.MatchString(path)
}

// staleReason is empty if the node is current.
func staleReason(header http.Header) string {
	reason := header.Get("Syndic-Stale")
	if reason == "" && header.Get("Syndic-Cut-Off") != "" {
		return "no upstream is connected"
	}
	return reason
}

// checkCurrent fails if the node is not current. Nodes of 0.3.0 mark neither their errors nor a stream that is open.
func (c *Client) checkCurrent(ctx context.Context, n *node) error {
	status := request{path: "/v1/status", stale: rejectStale, requiresCurrent: true}
	_, err := call[json.RawMessage](ctx, c, n, status, answerTimeout)
	if problem := asProblem(err); problem != nil {
		problem.hasStaleAnswer = false
	}
	return err
}

// failedNodes records, for each node that failed a read, whether it has a stale answer.
type failedNodes map[*node]bool

// fallback records a failure. Once every node has failed, it returns one that has a stale answer, if any.
func (f failedNodes) fallback(nodes []*node, n *node, err error) *node {
	problem := asProblem(err)
	// A busy node may well be current.
	if problem != nil && problem.Code == ProblemTryLater {
		return nil
	}
	f[n] = problem != nil && problem.hasStaleAnswer
	for _, each := range nodes {
		if f[each] && len(f) == len(nodes) {
			return each
		}
	}
	return nil
}

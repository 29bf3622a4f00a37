package syndic

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

const (
	// answerTimeout is how long a node may take to answer a read. It may wait 10 s for a block or an attestation.
	answerTimeout = 20 * time.Second
	// connectTimeout is how long a node may take to accept a connection before the next one is tried.
	connectTimeout = 5 * time.Second
	maxAnswerSize  = 32 << 20
	maxProblemSize = 1 << 20
	minPause       = 50 * time.Millisecond
	maxPause       = 3 * time.Second
	// readRounds is how often a read tries each node.
	readRounds = 6
)

type request struct {
	path  string
	query url.Values
	// A request with a body is a POST.
	body        []byte
	contentType string
	// isRead marks a POST that only reads, and must see the client's own writes.
	isRead bool
	stale  stalePolicy
	// requiresCurrent asks the node to answer only if it is current.
	requiresCurrent bool
	// wait is how long a read asks the node to wait.
	wait time.Duration
}

// open sends a request to one node, and returns the response if its status is 2xx.
func (c *Client) open(ctx context.Context, n *node, r request) (*http.Response, error) {
	var connected atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { connected.Store(true) },
	})
	prepared, err := c.prepare(ctx, n, r)
	if err != nil {
		return nil, unsentError{fmt.Errorf("%s: %w", n.url, err)}
	}
	response, err := c.http.Do(prepared)
	if err != nil {
		if withURL := new(url.Error); errors.As(err, &withURL) {
			err = withURL.Err
		}
		if err = fmt.Errorf("%s: %w", n.url, err); !connected.Load() {
			err = unsentError{err}
		}
		return nil, err
	}
	isSuccess, reason := response.StatusCode/100 == 2, staleReason(response.Header)
	isAbsent := r.stale != acceptStale && response.StatusCode == http.StatusNotFound && !stateless.MatchString(r.path)
	if reason != "" && (isAbsent || isSuccess && r.stale == rejectStale) {
		response.Body.Close()
		return nil, &Problem{
			Status: http.StatusServiceUnavailable, Code: ProblemNotReady, Detail: n.url + " is not current: " + reason,
			isStale: true, hasStaleAnswer: isSuccess,
		}
	}
	if isSuccess {
		return response, nil
	}
	defer response.Body.Close()
	problem := new(Problem)
	if readJSON(response.Body, maxProblemSize, problem) != nil || problem.Code == "" || problem.Status != response.StatusCode {
		return nil, fmt.Errorf("%s: HTTP status %d without a problem document", n.url, response.StatusCode)
	}
	if isAbsent {
		if err := c.checkCurrent(ctx, n); err != nil {
			return nil, err
		}
	}
	problem.isStale = reason != ""
	if seconds, err := strconv.ParseUint(response.Header.Get("Retry-After"), 10, 16); err == nil {
		problem.retryAfter = time.Duration(seconds) * time.Second
	}
	return nil, fmt.Errorf("%s: %w", n.url, problem)
}

func (c *Client) prepare(ctx context.Context, n *node, r request) (*http.Request, error) {
	method, target := http.MethodGet, n.url+r.path
	if r.body != nil {
		method = http.MethodPost
	}
	if len(r.query) > 0 {
		target += "?" + r.query.Encode()
	}
	prepared, err := http.NewRequestWithContext(ctx, method, target, bytes.NewReader(r.body))
	if err != nil {
		return nil, err
	}
	if r.body != nil {
		prepared.Header.Set("Content-Type", r.contentType)
	}
	if height := c.minHeight.Load(); height > 0 && (r.body == nil || r.isRead) {
		prepared.Header.Set("Syndic-Min-Height", strconv.FormatUint(height, 10))
	}
	if r.requiresCurrent {
		prepared.Header.Set("Syndic-Require-Current", "true")
	}
	if n.user != nil {
		password, _ := n.user.Password()
		prepared.SetBasicAuth(n.user.Username(), password)
	}
	if c.token != nil {
		token, err := c.token(ctx, n.url)
		if err != nil {
			return nil, fmt.Errorf("cannot get a token: %w", err)
		}
		if token != "" {
			prepared.Header.Set("Authorization", "Bearer "+token)
		}
	}
	return prepared, nil
}

// call sends a request to one node, and decodes its JSON answer.
func call[T any](ctx context.Context, c *Client, n *node, r request, timeout time.Duration) (T, error) {
	var answer, zero T
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	response, err := c.open(ctx, n, r)
	if err != nil {
		return zero, err
	}
	defer response.Body.Close()
	var data json.RawMessage
	if err = readJSON(response.Body, maxAnswerSize, &data); err == nil {
		err = json.Unmarshal(data, &answer)
	}
	if err != nil {
		return zero, fmt.Errorf("%s: unreadable answer: %w", n.url, err)
	}
	if reason := staleReason(response.Header); reason != "" {
		if strings.HasPrefix(r.path, "/v1/transactions") && expiredState.Match(data) {
			return zero, fmt.Errorf("%s is not current: %s", n.url, reason)
		}
		if r.stale == reportStale && c.onStale != nil {
			c.onStale(ctx, r.path, reason)
		}
	}
	return answer, nil
}

func readJSON(body io.Reader, limit int, target any) error {
	data, err := io.ReadAll(io.LimitReader(body, int64(limit)+1))
	if err != nil {
		return err
	}
	if len(data) > limit {
		return fmt.Errorf("it is larger than %d MiB", limit>>20)
	}
	return json.Unmarshal(data, target)
}

// Get reads any route of the HTTP API, such as /v1/holds, into a T. It has the retries and failover of all reads.
func Get[T any](ctx context.Context, c *Client, path string, query url.Values) (T, error) {
	var zero T
	if len(path) == 0 || path[0] != '/' {
		return zero, fmt.Errorf("the path %q does not start with a slash", path)
	}
	return read(ctx, c, request{path: path, query: query}, func(T) error { return nil })
}

// read sends a request until a node gives an answer that passes the check, or rejects the request.
func read[T any](ctx context.Context, c *Client, r request, check func(T) error) (T, error) {
	var zero T
	ctx, cancel := withReadTimeout(ctx)
	defer cancel()
	retry, failed, mayBeStale := retrier{client: c}, failedNodes{}, allowsStale(ctx, r.path)
	for {
		n := c.node()
		if r.stale = rejectStale; mayBeStale && len(c.nodes) == 1 {
			r.stale = reportStale
		}
		answer, err := call[T](ctx, c, n, r, shareOfNode(ctx, r.wait, retry.failures+1 < len(c.nodes)))
		if mayBeStale && err != nil && !isFinal(err) {
			if fallback := failed.fallback(c.nodes, n, err); fallback != nil {
				r.stale = reportStale
				answer, err = call[T](ctx, c, fallback, r, answerTimeout)
			}
		}
		if err == nil {
			if err = check(answer); err != nil {
				err = fmt.Errorf("%s: invalid answer to %s: %w", n.url, r.path, err)
			}
		}
		if err == nil || isFinal(err) {
			return answer, err
		}
		if retry.failures+1 >= readRounds*len(c.nodes) || !retry.after(ctx, n, err) {
			return zero, withContextError(ctx, err)
		}
	}
}

// checkSubject fails if an answer is about something other than the subject of the request.
func checkSubject[T comparable](name string, got, asked T) error {
	if got != asked {
		return fmt.Errorf("its %s is %v, but %v was requested", name, got, asked)
	}
	return nil
}

// retrier paces the attempts of one call: it tries the other nodes at once, and pauses after each round.
type retrier struct {
	client    *Client
	failures  int
	untrusted int
	pause     time.Duration
}

// after prepares the next attempt after one at n has failed. It returns false if the call should give up, because
// the context has ended or no node has a trusted certificate.
func (r *retrier) after(ctx context.Context, n *node, err error) bool {
	nodes := len(r.client.nodes)
	r.client.leave(n)
	r.failures++
	if r.untrusted++; !isUntrusted(err) {
		r.untrusted = 0
	}
	if r.untrusted >= nodes {
		return false
	}
	if r.failures%nodes != 0 {
		return ctx.Err() == nil
	}
	r.pause = min(max(2*r.pause, minPause), maxPause)
	pause := r.pause
	if problem := asProblem(err); problem != nil {
		pause = max(pause, problem.retryAfter)
	}
	select {
	case <-ctx.Done():
		return false
	case <-time.After(pause):
		return true
	}
}

func withDefaultTimeout(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	if _, ok := ctx.Deadline(); ok {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, timeout)
}

// withContextError lets errors.Is find the end of the context in the last failure of a call.
func withContextError(ctx context.Context, err error) error {
	if ctx.Err() == nil || errors.Is(err, ctx.Err()) {
		return err
	}
	return fmt.Errorf("%w; the last attempt: %w", ctx.Err(), err)
}

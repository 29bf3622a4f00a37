package syndic

import (
	"crypto/tls"
	"errors"
	"time"
)

var (
	// ErrRefused means that the ledger or a node's dry run refused the transaction. [Outcome.Refusal] has the reason.
	ErrRefused = errors.New("the transaction was refused")
	// ErrExpired means that the transaction was not executed and never will be. It is safe to sign a new one.
	ErrExpired = errors.New("the transaction expired without being executed (if it was new, check the local clock)")
	// ErrUnknown means that the transaction may still be executed. Submit the same transaction again.
	ErrUnknown = errors.New("the outcome of the transaction is not known")
	// ErrPending means that the payer is debited, but the payment to another bank is not settled or returned yet.
	ErrPending = errors.New("the payment to another bank is pending")
	// ErrReturned means that the payment to another bank was returned to the payer.
	ErrReturned = errors.New("the payment to another bank was returned")
	// ErrCursorUnavailable means that the nodes cannot resume events at the cursor, because they have pruned its
	// block or the cursor is from another chain.
	ErrCursorUnavailable = errors.New("the event cursor is not available")
	// ErrHistoryMissing means that the node lacks the blocks that a request is about. Ask an archive node.
	ErrHistoryMissing = errors.New("the node lacks part of the history")
)

// ProblemCode identifies the kind of a [Problem].
type ProblemCode string

// The problem codes of the HTTP API.
const (
	ProblemMalformed     ProblemCode = "malformed"
	ProblemRefusedDryRun ProblemCode = "refused-dry-run"
	ProblemDuplicate     ProblemCode = "duplicate"
	ProblemExpired       ProblemCode = "expired"
	ProblemTooFarAhead   ProblemCode = "too-far-ahead"
	ProblemTryLater      ProblemCode = "try-later"
	ProblemNotFound      ProblemCode = "not-found"
	ProblemNotReady      ProblemCode = "not-ready"
	ProblemNotAllowed    ProblemCode = "not-allowed"
	ProblemFailed        ProblemCode = "failed"
)

// Problem is an error that a node reported (RFC 9457). Find it with [errors.As], and branch on Code.
type Problem struct {
	// Status is the HTTP status.
	Status int         `json:"status"`
	Code   ProblemCode `json:"code"`
	Detail string      `json:"detail"`
	Hint   string      `json:"hint"`
	// Field is the request field that caused the error.
	Field string `json:"field"`
	// Instance says more about some problems, such as what the node is not ready for.
	Instance string `json:"instance"`
	// Refusal is set for [ProblemRefusedDryRun].
	Refusal *Refusal `json:"refusal"`

	retryAfter time.Duration
	// isStale marks a node that is not current, and hasStaleAnswer one that answered all the same.
	isStale, hasStaleAnswer bool
}

func (p *Problem) Error() string {
	text := p.Detail
	if p.Hint != "" {
		text += " (" + p.Hint + ")"
	}
	if p.Code == ProblemTooFarAhead {
		text += "; check the local clock"
	}
	return text
}

// temporary reports whether the same request may succeed later, or at another node.
func (p *Problem) temporary() bool {
	return p.Code == ProblemTryLater || p.Code == ProblemNotReady || p.Code == ProblemFailed
}

// unsentError marks a failure that happened before any byte of the request was written.
type unsentError struct{ error }

func (e unsentError) Unwrap() error { return e.error }

func asProblem(err error) *Problem {
	var problem *Problem
	errors.As(err, &problem)
	return problem
}

// isFinal reports whether repeating the request is pointless, because a node has rejected it.
func isFinal(err error) bool {
	problem := asProblem(err)
	return problem != nil && !problem.temporary()
}

func isUntrusted(err error) bool {
	return errors.As(err, new(*tls.CertificateVerificationError))
}

// Package syndic is the client of a Syndic ledger. It builds and signs transactions locally, submits them until their
// outcome is known, and reads balances, bookings, events and proofs from any of several nodes.
//
// Start with the tasks, such as [Client.Pay]: each takes an idempotency key, and is safe to call again. Package
// [syndic.local/sdk/syndictest] starts a network for tests.
//
// Package [syndic.local/sdk/wire] has the instructions and the other types of the ledger, and package
// [syndic.local/sdk/proof] verifies proofs offline.
package syndic

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"syndic.local/sdk/wire"
)

// DefaultTimeout limits a call whose context has no deadline.
const DefaultTimeout = time.Minute

// Client talks to the HTTP API of one or more nodes of a chain. It stays with a node until that fails, and then uses
// the next. It is safe for concurrent use.
//
// A client reads its own writes: once it has seen a transaction's outcome, every node that it reads from first waits
// until it has executed that block.
type Client struct {
	nodes     []*node
	http      *http.Client
	token     TokenSource
	onStale   StaleHandler
	current   atomic.Int64
	chain     atomic.Pointer[wire.ChainID]
	minHeight atomic.Uint64
	clock     atomic.Pointer[clockReading]
	// decimals maps each wire.Asset that a task has used to its uint8 number of decimals, which never changes.
	decimals          sync.Map
	isChainConfigured bool
}

type node struct {
	index int64
	// url has no user name or password, so that errors can show it.
	url  string
	user *url.Userinfo
}

// TokenSource returns the API token or JWT for a node, given by its URL. It is called for every request, so it can
// renew a token. An empty token sends no credential.
type TokenSource func(ctx context.Context, node string) (string, error)

// Option configures a [Client].
type Option func(*settings) error

type settings struct {
	tls     *tls.Config
	token   TokenSource
	chain   *wire.ChainID
	onStale StaleHandler
}

// WithToken sends the same API token or JWT to every node.
func WithToken(token string) Option {
	return WithTokenSource(func(context.Context, string) (string, error) { return strings.TrimSpace(token), nil })
}

// WithTokenSource gets tokens from a function, for nodes with different tokens and for tokens that expire.
func WithTokenSource(source TokenSource) Option {
	return func(s *settings) error {
		s.token = source
		return nil
	}
}

// WithCA trusts the certificate authorities in these PEM files instead of the system's.
func WithCA(paths ...string) Option {
	return func(s *settings) error {
		s.tls.RootCAs = x509.NewCertPool()
		for _, path := range paths {
			pem, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			if !s.tls.RootCAs.AppendCertsFromPEM(pem) {
				return fmt.Errorf("%s contains no PEM certificate", path)
			}
		}
		return nil
	}
}

// WithClientCertificate authenticates with a certificate and its private key. Both may be in the same PEM file.
func WithClientCertificate(certificatePath, keyPath string) Option {
	return func(s *settings) error {
		certificate, err := tls.LoadX509KeyPair(certificatePath, keyPath)
		if err != nil {
			return fmt.Errorf("client certificate %s: %w", certificatePath, err)
		}
		s.tls.Certificates = append(s.tls.Certificates, certificate)
		return nil
	}
}

// WithTLSConfig replaces the TLS settings, including those of earlier options.
func WithTLSConfig(config *tls.Config) Option {
	return func(s *settings) error {
		if config == nil {
			return errors.New("the TLS configuration is nil")
		}
		s.tls = config.Clone()
		return nil
	}
}

// WithChain sets the chain that transactions are signed for and that event cursors belong to. Without it, the client
// takes the chain id from the first node that answers. With it, [Client.Sign] makes no request, and so depends on the
// local clock.
func WithChain(chain wire.ChainID) Option {
	return func(s *settings) error {
		s.chain = &chain
		return nil
	}
}

// NewClient returns a client for the nodes with these URLs, in order of preference. It does not connect yet.
func NewClient(urls []string, options ...Option) (*Client, error) {
	if len(urls) == 0 {
		return nil, errors.New("at least one node URL is required")
	}
	s := settings{tls: &tls.Config{MinVersion: tls.VersionTLS12}}
	for _, option := range options {
		if err := option(&s); err != nil {
			return nil, err
		}
	}
	client := &Client{token: s.token, onStale: s.onStale, isChainConfigured: s.chain != nil, http: &http.Client{
		Transport: &http.Transport{
			Proxy:               http.ProxyFromEnvironment,
			DialContext:         (&net.Dialer{Timeout: connectTimeout}).DialContext,
			TLSClientConfig:     s.tls,
			TLSHandshakeTimeout: answerTimeout,
			MaxIdleConnsPerHost: 64,
			IdleConnTimeout:     30 * time.Second,
		},
		// A redirect could take the credential or a transaction somewhere that was not configured.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
	client.chain.Store(s.chain)
	for index, text := range urls {
		parsed, err := url.Parse(text)
		if err != nil || parsed.Host == "" || parsed.Scheme != "http" && parsed.Scheme != "https" ||
			parsed.RawQuery != "" || parsed.Fragment != "" {
			return nil, fmt.Errorf("node URL %d is not of the form https://ledger.example:7443", index+1)
		}
		user := parsed.User
		parsed.User = nil
		if (s.token != nil || user != nil) && parsed.Scheme == "http" && !isLoopback(parsed.Hostname()) {
			return nil, fmt.Errorf("%s would receive the credential unencrypted: use https", parsed)
		}
		client.nodes = append(client.nodes, &node{int64(index), strings.TrimRight(parsed.String(), "/"), user})
	}
	return client, nil
}

// Close closes the idle connections.
func (c *Client) Close() {
	c.http.CloseIdleConnections()
}

// Chain returns the chain id.
func (c *Client) Chain(ctx context.Context) (wire.ChainID, error) {
	if c.chain.Load() == nil {
		status, err := c.Status(ctx)
		if err != nil {
			return wire.ChainID{}, err
		}
		c.chain.CompareAndSwap(nil, &status.Chain)
	}
	return *c.chain.Load(), nil
}

// RequireHeight makes later reads wait until their node has executed this block.
func (c *Client) RequireHeight(height wire.Height) {
	for known := c.minHeight.Load(); known < uint64(height); known = c.minHeight.Load() {
		c.minHeight.CompareAndSwap(known, uint64(height))
	}
}

func (c *Client) node() *node {
	return c.nodes[c.current.Load()]
}

// leave moves on to the node after n, unless another goroutine has already done so.
func (c *Client) leave(n *node) {
	c.current.CompareAndSwap(n.index, (n.index+1)%int64(len(c.nodes)))
}

func isLoopback(host string) bool {
	address, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && address.IsLoopback()
}

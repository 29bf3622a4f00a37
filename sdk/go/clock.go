package syndic

import (
	"context"
	"errors"
	"fmt"
	"time"

	"syndic.local/sdk/wire"
)

const (
	// maxClockAge is how long [Client.Sign] relies on one reading of a node's clock.
	maxClockAge = 10 * time.Second
	// clockTimeout is how long [Client.Sign] waits for a newer reading if it can do without one.
	clockTimeout = 2 * time.Second
)

// ledgerTime is a node's view of the present.
type ledgerTime struct {
	// now is never before start, the time of the latest block.
	now, start wire.Timestamp
	protocol   uint32
}

func (t ledgerTime) after(duration time.Duration) wire.Timestamp {
	return t.now + wire.Timestamp(duration.Milliseconds())
}

// clockReading ties a node's time to the local monotonic clock.
type clockReading struct {
	node, taken time.Time
}

func (r *clockReading) now() time.Time { return r.node.Add(time.Since(r.taken)) }

// readTime asks a node of the client's chain for the time. It also learns the chain id.
func (c *Client) readTime(ctx context.Context) (ledgerTime, error) {
	type status struct {
		Chain     wire.ChainID   `json:"chain"`
		NodeTime  wire.Timestamp `json:"node_time"`
		BlockTime wire.Timestamp `json:"block_time"`
		Protocol  struct {
			InForce uint32 `json:"in_force"`
		} `json:"protocol"`
	}
	s, err := read(ctx, c, request{path: "/v1/status"}, func(s status) error {
		if s.NodeTime == 0 || s.Chain == (wire.ChainID{}) {
			return errors.New("the status has no time or no chain id")
		}
		c.chain.CompareAndSwap(nil, &s.Chain)
		if chain := *c.chain.Load(); s.Chain != chain {
			return fmt.Errorf("the node is on chain %s, but the client is on chain %s", s.Chain, chain)
		}
		return nil
	})
	if err != nil {
		return ledgerTime{}, err
	}
	now := max(s.NodeTime, s.BlockTime)
	c.clock.Store(&clockReading{now.Time(), time.Now()})
	return ledgerTime{now, s.BlockTime, s.Protocol.InForce}, nil
}

// signingTime returns the time from which [Client.Sign] counts the default validity. Once the chain id is known, it
// does not fail, so that an application can sign and store transactions during an outage.
func (c *Client) signingTime(ctx context.Context) (time.Time, error) {
	last := c.clock.Load()
	switch {
	case last != nil && time.Since(last.taken) < maxClockAge:
		return last.now(), nil
	case c.isChainConfigured:
		return time.Now(), nil
	case c.chain.Load() == nil:
		at, err := c.readTime(ctx)
		return at.now.Time(), err
	}
	ctx, cancel := context.WithTimeout(ctx, clockTimeout)
	defer cancel()
	if at, err := c.readTime(ctx); err == nil {
		return at.now.Time(), nil
	}
	estimate := &clockReading{time.Now(), time.Now()}
	if last != nil {
		estimate.node = last.now()
	}
	c.clock.CompareAndSwap(last, estimate)
	return estimate.node, nil
}

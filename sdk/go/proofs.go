package syndic

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"

	"syndic.local/sdk/proof"
	"syndic.local/sdk/wire"
)

// ProveBalance fetches the proof of a balance and verifies it, so the node need not be trusted. The result's Balance
// holds at the height of its Attestation: check that this is recent enough for your purpose.
func (c *Client) ProveBalance(
	ctx context.Context, trusted *proof.ValidatorSet, account wire.AccountID, asset wire.Asset,
) (*proof.Proven, error) {
	query := url.Values{"account": {account.String()}, "asset": {string(asset)}}
	return c.prove(ctx, trusted, "/v1/proofs/balance", query, func(p *proof.Proven) bool {
		return p.Balance != nil && p.Balance.Account == account && p.Balance.Asset == asset
	})
}

// ProveReceipt fetches the proof that a transaction was applied or refused, and verifies it.
func (c *Client) ProveReceipt(
	ctx context.Context, trusted *proof.ValidatorSet, id wire.TransactionID,
) (*proof.Proven, error) {
	query := url.Values{"transaction": {id.String()}}
	return c.prove(ctx, trusted, "/v1/proofs/receipt", query, func(p *proof.Proven) bool {
		return p.Receipt != nil && p.Receipt.Transaction == id
	})
}

func (c *Client) prove(
	ctx context.Context, trusted *proof.ValidatorSet, path string, query url.Values, asked func(*proof.Proven) bool,
) (*proof.Proven, error) {
	query.Set("since", trusted.Epoch().String())
	file, err := Get[json.RawMessage](ctx, c, path, query)
	if err != nil {
		return nil, err
	}
	proven, err := proof.Verify(file, trusted)
	if err != nil {
		return nil, err
	}
	if !asked(proven) {
		return nil, fmt.Errorf("%w: the node proved something else than was requested", proof.ErrInvalid)
	}
	return proven, nil
}

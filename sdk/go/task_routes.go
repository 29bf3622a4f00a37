package syndic

import (
	"context"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"syndic.local/sdk/wire"
)

const (
	maxNameLength = 140
	// namesProtocol is the first in which a payment to a proxy account can carry names.
	namesProtocol = 5
)

// routes says how the payees of a task are paid.
type routes struct {
	// located is nil if the node cannot resolve payees. banks then names the proxy accounts, and no deposit is made.
	located map[wire.AccountID]PayeeLocation
	banks   otherBanks
}

func (c *Client) readRoutes(ctx context.Context, asset wire.Asset, payees ...wire.AccountID) (routes, error) {
	located := map[wire.AccountID]PayeeLocation{}
	var ids []string
	for _, payee := range payees {
		if _, isListed := located[payee]; !isListed {
			located[payee], ids = PayeeLocation{}, append(ids, payee.String())
		}
	}
	locations, err := c.LocatePayees(ctx, asset, ids)
	if err != nil {
		return routes{}, err
	}
	if locations == nil {
		banks, err := c.readOtherBanks(ctx)
		return routes{banks: banks}, err
	}
	for _, location := range locations {
		located[*location.Account] = location
	}
	return routes{located: located}, nil
}

func (r routes) isProxy(payee wire.AccountID) bool {
	return r.located[payee].Route == RouteProxy || r.banks.has(payee)
}

// deposit returns nil unless the payee is paid by a deposit.
func (r routes) deposit(payee wire.AccountID) *DepositAddress {
	if location := r.located[payee]; location.Route == RouteDeposit {
		return location.Deposit
	}
	return nil
}

// isOutbound reports whether the payee's bank still has to accept a payment that this ledger has applied.
func (r routes) isOutbound(payee wire.AccountID) bool {
	return r.isProxy(payee) || r.deposit(payee) != nil
}

// credited returns the account that this ledger credits for a payee.
func (r routes) credited(payee wire.AccountID) wire.AccountID {
	if address := r.deposit(payee); address != nil {
		return address.Account
	}
	return payee
}

// warn puts the node's warning about public ids first among the findings of a deposit or a pull, unless it was not
// made. It reports whether it did.
func (r *TaskResult) warn(location PayeeLocation) bool {
	if location.Route != RouteDeposit || location.Finding == nil || r.Outcome == TaskRefused || r.Outcome == TaskKeyConflict {
		return false
	}
	r.Findings = append([]Finding{*location.Finding}, r.Findings...)
	return true
}

// partyNames are the optional names of a payment between banks.
type partyNames struct{ payer, payee string }

func (n partyNames) check() error {
	isForbidden := func(r rune) bool { return unicode.IsControl(r) || r == '\ufffe' || r == '\uffff' }
	for _, each := range [][2]string{{"PayerName", n.payer}, {"PayeeName", n.payee}} {
		field, name := each[0], each[1]
		if !utf8.ValidString(name) || utf8.RuneCountInString(name) > maxNameLength || strings.ContainsFunc(name, isForbidden) {
			return fmt.Errorf("invalid %s: expected at most %d characters, without control characters", field, maxNameLength)
		}
	}
	return nil
}

// openNote returns the instruction that carries the names on a private ledger. It is not encrypted.
func (n partyNames) openNote(payer, payee wire.AccountID) wire.Instruction {
	// A repeat must have the same bytes in every SDK, and encoding/json escapes more characters than the others do.
	escape := strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace
	var fields []string
	if n.payer != "" {
		fields = append(fields, `"payer_name":"`+escape(n.payer)+`"`)
	}
	if n.payee != "" {
		fields = append(fields, `"payee_name":"`+escape(n.payee)+`"`)
	}
	note := wire.SealedNote{Envelopes: []wire.SealedEnvelope{{Ciphertext: []byte("{" + strings.Join(fields, ",") + "}")}}}
	return wire.InstructionSealed{Value: wire.SealedInstructionAttach{Payer: payer, Payee: payee, Note: note}}
}

// routed returns the instructions that make a transfer on its route. The first one debits the payer.
func (c *Client) routed(
	ctx context.Context, routes routes, transfer wire.InstructionTransfer, names partyNames, signers []Signer,
) ([]wire.Instruction, error) {
	payee := transfer.To
	if !routes.isOutbound(payee) {
		return only(transfer), nil
	}
	if err := names.check(); err != nil {
		return nil, err
	}
	if address := routes.deposit(payee); address != nil {
		sealer, err := c.newSealer(ctx, signers)
		if err != nil {
			return nil, err
		}
		return sealer.deposit(*address, transfer, names)
	}
	if names == (partyNames{}) {
		return only(transfer), nil
	}
	takesNames := routes.located[payee].TakesDetails
	if routes.located == nil {
		at, err := c.readTime(ctx)
		if err != nil {
			return nil, err
		}
		takesNames = at.protocol >= namesProtocol
	}
	if !takesNames {
		return nil, fmt.Errorf("a payment to %s can carry names only once this ledger has protocol %d", payee, namesProtocol)
	}
	return []wire.Instruction{transfer, names.openNote(transfer.From, payee)}, nil
}

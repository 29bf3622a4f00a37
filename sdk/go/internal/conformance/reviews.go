package main

import (
	"cmp"
	"context"
	"errors"

	syndic "syndic.local/sdk"
	"syndic.local/sdk/wire"
)

var errNoRoute = errors.New("the node lacks the route")

func (a taskArguments) review(ctx context.Context, client *syndic.Client, signers []syndic.Signer) (observation, error) {
	request := syndic.ReviewRequest{Payments: a.Payments, Overrides: a.Overrides}
	if a.Close != nil {
		request.Instructions = []wire.Instruction{wire.InstructionAccountClose{Account: *a.Close}}
	}
	for _, signer := range signers {
		request.Signers = append(request.Signers, signer.PublicKey())
	}
	review, err := client.Review(ctx, request)
	if review == nil {
		return nil, cmp.Or(err, errNoRoute)
	}
	return observation{"findings": codesOf(review.Findings), "stops": review.Stops()}, nil
}

func (a taskArguments) locatePayees(ctx context.Context, client *syndic.Client) (observation, error) {
	locations, err := client.LocatePayees(ctx, a.Asset, a.Payees)
	if locations == nil {
		return nil, cmp.Or(err, errNoRoute)
	}
	routes, accounts := []syndic.PayeeRoute{}, []*wire.AccountID{}
	for _, location := range locations {
		routes, accounts = append(routes, location.Route), append(accounts, location.Account)
	}
	return observation{"routes": routes, "accounts": accounts}, nil
}

func codesOf(findings []syndic.Finding) []string {
	codes := []string{}
	for _, finding := range findings {
		codes = append(codes, finding.Code)
	}
	return codes
}

func parseAccounts(texts []string) ([]wire.AccountID, error) {
	var accounts []wire.AccountID
	for _, text := range texts {
		account, err := wire.ParseAccount(text)
		if err != nil {
			return nil, err
		}
		accounts = append(accounts, account)
	}
	return accounts, nil
}

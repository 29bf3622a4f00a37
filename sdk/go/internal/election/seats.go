// Package election computes the validators of epoch 0 from a genesis. It is a port of consensus/src/election.rs, and
// must give exactly the same weights, including their rounding.
package election

import (
	"cmp"
	"fmt"
	"maps"
	"math/big"
	"slices"

	"syndic.local/sdk/wire"
)

const (
	// minValidators is the smallest set in which no weight reaches a third.
	minValidators = 4
	// exactSince is the first protocol version that divides stakes exactly.
	exactSince = 3
	// seatPriceBits gives the price of a seat in Phragmén's method: 2^112.
	seatPriceBits = 112
)

// ballot is the stake of one institution, and the candidates that it approves in ascending order.
type ballot struct {
	stake     *big.Int
	approvals []wire.Institution
}

type weights = map[wire.Institution]*big.Int

// Founders returns the validators that a genesis elects, in ascending order of their codes.
func Founders(genesis wire.Genesis) ([]wire.Validator, error) {
	parameters := genesis.Parameters
	candidates := map[wire.Institution]*wire.Candidate{}
	var ballots []ballot
	for _, founder := range genesis.Institutions {
		if founder.Candidate != nil {
			candidates[founder.Code] = founder.Candidate
		}
		approvals := slices.Compact(slices.Sorted(slices.Values(founder.Approvals)))
		ballots = append(ballots, ballot{new(big.Int).SetUint64(uint64(founder.Stake)), approvals})
	}
	exact, seats := parameters.Protocol >= exactSince, int(parameters.ValidatorsMax)
	standing := slices.Collect(maps.Keys(candidates))

	var elected []wire.Institution
	switch {
	case parameters.Election == wire.ElectionMethodTop:
		elected = mostApproved(restrict(ballots, standing), seats)
	case exact:
		elected = phragmen(restrict(inLowestTerms(ballots), standing), seats)
	default:
		elected = phragmen(restrict(ballots, standing), seats)
	}

	weigh := wholeWeights
	if exact {
		weigh = exactWeights
	}
	weighted := weigh(restrict(ballots, elected))
	if needed := max(int(parameters.ValidatorsMin), minValidators); len(weighted) < needed {
		return nil, fmt.Errorf("only %d candidates have stake behind them, but %d are needed", len(weighted), needed)
	}
	var validators []wire.Validator
	for _, code := range slices.Sorted(maps.Keys(weighted)) {
		validators = append(validators, wire.Validator{
			Institution: code,
			VoteKey:     candidates[code].VoteKey,
			Weight:      wire.Weight(weighted[code].Uint64()),
			Reveal:      candidates[code].Reveal,
		})
	}
	return validators, nil
}

// restrict returns the ballots with only these candidates on them, and drops those without stake or approvals.
func restrict(ballots []ballot, candidates []wire.Institution) []ballot {
	var kept []ballot
	for _, each := range ballots {
		approvals := slices.DeleteFunc(slices.Clone(each.approvals), func(code wire.Institution) bool {
			return !slices.Contains(candidates, code)
		})
		if each.stake.Sign() > 0 && len(approvals) > 0 {
			kept = append(kept, ballot{each.stake, approvals})
		}
	}
	return kept
}

// mostApproved elects the candidates with the most approving stake. Ties go to the lower code.
func mostApproved(ballots []ballot, seats int) []wire.Institution {
	support := tally(ballots, func(each ballot, _ int) *big.Int { return each.stake })
	ranked := slices.SortedFunc(maps.Keys(support), func(a, b wire.Institution) int {
		return cmp.Or(support[b].Cmp(support[a]), cmp.Compare(a, b))
	})
	return ranked[:min(seats, len(ranked))]
}

// phragmen gives each seat to the candidate whose supporters would then have paid the least per unit of stake.
func phragmen(ballots []ballot, seats int) []wire.Institution {
	support := tally(ballots, func(each ballot, _ int) *big.Int { return each.stake })
	remaining := slices.Sorted(maps.Keys(support))
	paid := slices.Repeat([]*big.Int{new(big.Int)}, len(ballots))
	var elected []wire.Institution
	for len(elected) < seats && len(remaining) > 0 {
		var lowest *big.Int
		winner := 0
		for place, code := range remaining {
			price := power(seatPriceBits)
			for voter, each := range ballots {
				if slices.Contains(each.approvals, code) {
					price.Add(price, mul(each.stake, paid[voter]))
				}
			}
			if price = div(price, support[code]); lowest == nil || price.Cmp(lowest) < 0 {
				lowest, winner = price, place
			}
		}
		for voter, each := range ballots {
			if slices.Contains(each.approvals, remaining[winner]) {
				paid[voter] = lowest
			}
		}
		elected = append(elected, remaining[winner])
		remaining = slices.Delete(remaining, winner, winner+1)
	}
	return elected
}

// tally adds up what each candidate gets from the ballots. share receives the candidate's place on the ballot.
func tally(ballots []ballot, share func(each ballot, place int) *big.Int) weights {
	sums := weights{}
	for _, each := range ballots {
		for place, code := range each.approvals {
			if sums[code] == nil {
				sums[code] = new(big.Int)
			}
			sums[code].Add(sums[code], share(each, place))
		}
	}
	return sums
}

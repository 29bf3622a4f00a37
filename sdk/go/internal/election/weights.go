package election

import (
	"iter"
	"maps"
	"math"
	"math/big"
	"slices"

	"syndic.local/sdk/wire"
)

const (
	// A unit of stake is divided into at most 2^maxPartsBits parts.
	maxPartsBits = 48
	// Before the cap is applied, the total is scaled to between minTotal and about 2^maxTotalBits.
	minTotal     = 1000
	maxTotalBits = 62
)

// wholeWeights shares each stake in whole units, as protocols 1 and 2 do. A candidate without a unit loses its seat.
func wholeWeights(ballots []ballot) weights {
	for {
		shares := tally(ballots, func(each ballot, place int) *big.Int {
			stake, count := each.stake.Uint64(), uint64(len(each.approvals))
			share := stake / count
			if uint64(place) < stake%count {
				share++
			}
			return new(big.Int).SetUint64(share)
		})
		seats := len(shares)
		maps.DeleteFunc(shares, func(_ wire.Institution, share *big.Int) bool { return share.Sign() == 0 })
		if len(shares) == seats {
			return capBelowAThird(shares)
		}
		ballots = restrict(ballots, slices.Collect(maps.Keys(shares)))
	}
}

// exactWeights divides each stake into equal fractions, as protocol 3 and later do.
func exactWeights(ballots []ballot) weights {
	if len(ballots) == 0 {
		return nil
	}
	parts := number(1)
	for _, each := range ballots {
		size := number(len(each.approvals))
		parts = mul(div(parts, new(big.Int).GCD(nil, nil, parts, size)), size)
	}
	parts = smaller(parts, power(maxPartsBits))
	sums := reduced(tally(inLowestTerms(ballots), func(each ballot, _ int) *big.Int {
		return div(mul(each.stake, parts), number(len(each.approvals)))
	}))

	total, finer := sum(maps.Values(sums)), 1
	for mul(total, number(finer)).Cmp(number(minTotal)) < 0 {
		finer *= 10
	}
	coarser := divUp(total, power(maxTotalBits))
	for code, share := range sums {
		sums[code] = divUp(mul(share, number(finer)), coarser)
	}
	result := reduced(capBelowAThird(sums))

	// The weights are stated in units of stake if that is possible in whole numbers.
	stake := sum(stakes(ballots))
	if factor, rest := new(big.Int).QuoRem(stake, sum(maps.Values(result)), new(big.Int)); rest.Sign() == 0 &&
		stake.IsUint64() {
		for code, weight := range result {
			result[code] = mul(weight, factor)
		}
	}
	return result
}

// capBelowAThird applies the highest cap that leaves each weight below a third of the total, and the total in 64 bits.
func capBelowAThird(shares weights) weights {
	capped := func(limit uint64) weights {
		result := weights{}
		for code, share := range shares {
			result[code] = smaller(share, new(big.Int).SetUint64(limit))
		}
		return result
	}
	low, high := uint64(1), uint64(0)
	for _, share := range capped(math.MaxUint64) {
		high = max(high, share.Uint64())
	}
	for low < high {
		middle := high - (high-low)/2
		total := sum(maps.Values(capped(middle)))
		if total.IsUint64() && mul(new(big.Int).SetUint64(middle), number(3)).Cmp(total) < 0 {
			low = middle
		} else {
			high = middle - 1
		}
	}
	return capped(low)
}

func inLowestTerms(ballots []ballot) []ballot {
	divisor := commonDivisor(stakes(ballots))
	result := slices.Clone(ballots)
	for i := range result {
		result[i].stake = div(result[i].stake, divisor)
	}
	return result
}

func reduced(shares weights) weights {
	divisor := commonDivisor(maps.Values(shares))
	result := weights{}
	for code, share := range shares {
		result[code] = div(share, divisor)
	}
	return result
}

func stakes(ballots []ballot) iter.Seq[*big.Int] {
	var all []*big.Int
	for _, each := range ballots {
		all = append(all, each.stake)
	}
	return slices.Values(all)
}

func commonDivisor(numbers iter.Seq[*big.Int]) *big.Int {
	divisor := new(big.Int)
	for each := range numbers {
		divisor.GCD(nil, nil, divisor, each)
	}
	if divisor.Sign() == 0 {
		return number(1)
	}
	return divisor
}

func sum(numbers iter.Seq[*big.Int]) *big.Int {
	total := new(big.Int)
	for each := range numbers {
		total.Add(total, each)
	}
	return total
}

func smaller(a, b *big.Int) *big.Int {
	if a.Cmp(b) < 0 {
		return a
	}
	return b
}

func number(n int) *big.Int        { return big.NewInt(int64(n)) }
func power(bits uint) *big.Int     { return new(big.Int).Lsh(number(1), bits) }
func mul(a, b *big.Int) *big.Int   { return new(big.Int).Mul(a, b) }
func div(a, b *big.Int) *big.Int   { return new(big.Int).Quo(a, b) }
func divUp(a, b *big.Int) *big.Int { return div(sum(slices.Values([]*big.Int{a, b, number(-1)})), b) }

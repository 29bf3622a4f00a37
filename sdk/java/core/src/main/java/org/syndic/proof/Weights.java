package org.syndic.proof;

import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.Unsigned;

/** Divides stake among the elected candidates, and caps each weight below a third of the total. */
final class Weights {
    private static final BigInteger U64_MAX = Unsigned.toBigInteger(-1);
    private static final BigInteger PARTS_MAX = BigInteger.ONE.shiftLeft(48);
    private static final BigInteger TOTAL_MIN = BigInteger.valueOf(1000);
    private static final BigInteger TOTAL_MAX = BigInteger.ONE.shiftLeft(62);

    private Weights() { }

    /** Protocols 1 and 2: leftover units go to the first codes, and a candidate without a unit loses its seat. */
    static Map<InstitutionCode, BigInteger> inWholeUnits(List<Ballot> ballots, Set<InstitutionCode> elected) {
        Map<InstitutionCode, BigInteger> shares = new TreeMap<>();
        for (Ballot ballot : Ballot.restrict(ballots, elected)) {
            BigInteger each = ballot.stake().divide(ballot.size());
            int leftOver = ballot.stake().mod(ballot.size()).intValue();
            for (InstitutionCode code : ballot.approvals()) {
                shares.merge(code, leftOver > 0 ? each.add(BigInteger.ONE) : each, BigInteger::add);
                leftOver--;
            }
        }
        shares.values().removeIf(share -> share.signum() == 0);
        return shares.size() == elected.size() ? cap(shares) : inWholeUnits(ballots, shares.keySet());
    }

    /** Later protocols: stake is divided in fractions, so only the proportions of the stakes matter. */
    static Map<InstitutionCode, BigInteger> exact(List<Ballot> all, Set<InstitutionCode> elected) {
        List<Ballot> ballots = Ballot.restrict(all, elected);
        BigInteger parts = ballots.stream().map(Ballot::size)
                .reduce(BigInteger.ONE, (one, other) -> one.divide(one.gcd(other)).multiply(other))
                .min(PARTS_MAX);
        Map<InstitutionCode, BigInteger> weights = new TreeMap<>();
        for (Ballot ballot : Ballot.inLowestTerms(ballots)) {
            BigInteger share = ballot.stake().multiply(parts).divide(ballot.size());
            ballot.approvals().forEach(code -> weights.merge(code, share, BigInteger::add));
        }
        BigInteger total = reduce(weights);
        BigInteger finer = Stream.iterate(BigInteger.ONE, BigInteger.TEN::multiply)
                .filter(factor -> factor.multiply(total).compareTo(TOTAL_MIN) >= 0).findFirst().orElseThrow();
        BigInteger coarser = divideRoundingUp(total, TOTAL_MAX);
        weights.replaceAll((code, weight) -> divideRoundingUp(weight.multiply(finer), coarser));
        BigInteger cappedTotal = reduce(cap(weights));
        // The weights are stated in units of stake if that is possible in whole numbers.
        BigInteger stake = sum(ballots.stream().map(Ballot::stake));
        if (stake.mod(cappedTotal).signum() == 0 && stake.compareTo(U64_MAX) <= 0) {
            weights.replaceAll((code, weight) -> weight.multiply(stake.divide(cappedTotal)));
        }
        return weights;
    }

    static BigInteger commonDivisor(Collection<BigInteger> numbers) {
        return numbers.stream().reduce(BigInteger.ZERO, BigInteger::gcd).max(BigInteger.ONE);
    }

    /** Reduces the weights to lowest terms, and returns their total, or 1 if there are none. */
    private static BigInteger reduce(Map<InstitutionCode, BigInteger> weights) {
        BigInteger divisor = commonDivisor(weights.values());
        weights.replaceAll((code, weight) -> weight.divide(divisor));
        return sum(weights.values().stream()).max(BigInteger.ONE);
    }

    /** Applies the highest cap that is below a third of the capped total, and that keeps the total within 64 bits. */
    private static Map<InstitutionCode, BigInteger> cap(Map<InstitutionCode, BigInteger> weights) {
        BigInteger low = BigInteger.ONE;
        BigInteger high = weights.values().stream().reduce(BigInteger.ZERO, BigInteger::max);
        while (low.compareTo(high) < 0) {
            BigInteger middle = divideRoundingUp(low.add(high), BigInteger.TWO);
            BigInteger total = sum(weights.values().stream().map(middle::min));
            if (middle.multiply(BigInteger.valueOf(3)).compareTo(total) < 0 && total.compareTo(U64_MAX) <= 0) {
                low = middle;
            } else {
                high = middle.subtract(BigInteger.ONE);
            }
        }
        BigInteger cap = low;
        weights.replaceAll((code, weight) -> weight.min(cap));
        return weights;
    }

    private static BigInteger sum(Stream<BigInteger> numbers) {
        return numbers.reduce(BigInteger.ZERO, BigInteger::add);
    }

    private static BigInteger divideRoundingUp(BigInteger dividend, BigInteger divisor) {
        return dividend.add(divisor).subtract(BigInteger.ONE).divide(divisor);
    }
}

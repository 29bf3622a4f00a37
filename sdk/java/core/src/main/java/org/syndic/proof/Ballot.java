package org.syndic.proof;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.syndic.wire.InstitutionCode;

/** An institution's stake, and the candidates to which it delegates it. */
record Ballot(BigInteger stake, SortedSet<InstitutionCode> approvals) {
    /** Returns the ballots that approve any of the candidates, reduced to those approvals. */
    static List<Ballot> restrict(List<Ballot> ballots, Set<InstitutionCode> candidates) {
        List<Ballot> counted = new ArrayList<>();
        for (Ballot ballot : ballots) {
            SortedSet<InstitutionCode> approvals = new TreeSet<>(ballot.approvals);
            approvals.retainAll(candidates);
            if (ballot.stake.signum() > 0 && !approvals.isEmpty()) {
                counted.add(new Ballot(ballot.stake, approvals));
            }
        }
        return counted;
    }

    /** Divides the stakes by their greatest common divisor. */
    static List<Ballot> inLowestTerms(List<Ballot> ballots) {
        BigInteger divisor = Weights.commonDivisor(ballots.stream().map(Ballot::stake).toList());
        return ballots.stream().map(ballot -> new Ballot(ballot.stake.divide(divisor), ballot.approvals)).toList();
    }

    BigInteger size() {
        return BigInteger.valueOf(approvals.size());
    }
}

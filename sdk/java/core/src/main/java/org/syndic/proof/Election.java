package org.syndic.proof;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.syndic.wire.Hash;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.Unsigned;
import org.syndic.wire.Wire;

/** The election of epoch 0. It must give exactly the result of {@code consensus/src/election.rs}. */
final class Election {
    /** From this protocol version on, stake is divided exactly. */
    private static final int EXACT_SINCE = 3;
    private static final int VALIDATORS_MIN = 4;
    private static final BigInteger SEAT_PRICE = BigInteger.ONE.shiftLeft(112);

    private Election() { }

    static Wire.ValidatorSetContent elect(Wire.Genesis genesis) {
        Wire.Parameters parameters = genesis.parameters();
        boolean isExact = parameters.protocol() >= EXACT_SINCE;
        Map<InstitutionCode, Wire.Candidate> candidates = new TreeMap<>();
        List<Ballot> ballots = new ArrayList<>();
        for (Wire.GenesisInstitution founder : genesis.institutions()) {
            founder.candidate().ifPresent(candidate -> candidates.put(founder.code(), candidate));
            ballots.add(new Ballot(Unsigned.toBigInteger(founder.stake()), new TreeSet<>(founder.approvals())));
        }
        List<Ballot> counted = Ballot.restrict(isExact ? Ballot.inLowestTerms(ballots) : ballots, candidates.keySet());
        Set<InstitutionCode> elected = switch (parameters.election()) {
            case TOP -> mostApproved(counted, parameters.validatorsMax());
            case PROPORTIONAL -> phragmen(counted, parameters.validatorsMax());
        };
        Map<InstitutionCode, BigInteger> weights =
                isExact ? Weights.exact(ballots, elected) : Weights.inWholeUnits(ballots, elected);
        ProofException.require(weights.size() >= Math.max(parameters.validatorsMin(), VALIDATORS_MIN),
                "invalid genesis: too few candidates have stake delegated to them");
        List<Wire.Validator> validators = new ArrayList<>();
        new TreeMap<>(weights).forEach((code, weight) -> validators.add(new Wire.Validator(
                code, candidates.get(code).voteKey(), weight.longValue(), candidates.get(code).reveal(), 0)));
        return new Wire.ValidatorSetContent(Hash.GENESIS.of(genesis), 0, validators);
    }

    /** Returns the candidates with the most stake behind them. Ties go to the first code. */
    private static Set<InstitutionCode> mostApproved(List<Ballot> ballots, int seats) {
        Map<InstitutionCode, BigInteger> standing = new TreeMap<>();
        for (Ballot ballot : ballots) {
            ballot.approvals().forEach(code -> standing.merge(code, ballot.stake(), BigInteger::add));
        }
        return standing.keySet().stream()
                .sorted(Comparator.comparing(standing::get, Comparator.reverseOrder()))
                .limit(seats)
                .collect(Collectors.toSet());
    }

    /** The sequential Phragmen method: each seat goes to the candidate whose supporters pay least per unit of stake. */
    private static Set<InstitutionCode> phragmen(List<Ballot> ballots, int seats) {
        Map<InstitutionCode, List<Integer>> supporters = new TreeMap<>();
        for (int i = 0; i < ballots.size(); i++) {
            for (InstitutionCode code : ballots.get(i).approvals()) {
                supporters.computeIfAbsent(code, key -> new ArrayList<>()).add(i);
            }
        }
        List<BigInteger> paid = new ArrayList<>(Collections.nCopies(ballots.size(), BigInteger.ZERO));
        Set<InstitutionCode> elected = new HashSet<>();
        while (elected.size() < seats && !supporters.isEmpty()) {
            InstitutionCode winner = null;
            BigInteger lowest = null;
            for (Map.Entry<InstitutionCode, List<Integer>> candidate : supporters.entrySet()) {
                BigInteger stake = BigInteger.ZERO;
                BigInteger cost = SEAT_PRICE;
                for (int i : candidate.getValue()) {
                    stake = stake.add(ballots.get(i).stake());
                    cost = cost.add(ballots.get(i).stake().multiply(paid.get(i)));
                }
                BigInteger price = cost.divide(stake);
                if (lowest == null || price.compareTo(lowest) < 0) {
                    winner = candidate.getKey();
                    lowest = price;
                }
            }
            for (int i : supporters.remove(winner)) {
                paid.set(i, lowest);
            }
            elected.add(winner);
        }
        return elected;
    }
}

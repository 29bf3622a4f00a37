"""The election of epoch 0, which derives the first validator set from the genesis.

It must agree with consensus/src/election.rs to the last unit of weight, or no attestation verifies.
"""

import math
from collections import Counter
from collections.abc import Sequence, Set

from syndic import ledger, wire
from syndic._crypto import digest
from syndic.errors import ProofError

#: A stake, and the candidates that it is delegated to.
Ballot = tuple[int, Set[str]]
Weights = dict[str, int]

U64_MAX = (1 << 64) - 1
VALIDATORS_MIN = 4
#: From this protocol version on, stake is divided in fractions instead of whole units.
EXACT_FROM_PROTOCOL = 3
SEAT_PRICE = 1 << 112
PARTS_MAX = 1 << 48
TOTAL_MIN = 1000
TOTAL_MAX = 1 << 62


def _most_approved(ballots: Sequence[Ballot], seats: int) -> set[str]:
    standing: Counter[str] = Counter()
    for stake, approvals in ballots:
        standing.update(dict.fromkeys(approvals, stake))
    return set(sorted(standing, key=lambda code: (-standing[code], code))[:seats])


def _phragmen(ballots: Sequence[Ballot], seats: int) -> set[str]:
    """The sequential method of Phragmén: each seat goes to the candidate whose supporters pay least for it."""
    paid = [0] * len(ballots)
    codes = {code for _, approvals in ballots for code in approvals}
    supporters = {code: [index for index, ballot in enumerate(ballots) if code in ballot[1]] for code in codes}

    def price(indices: list[int]) -> int:
        paid_before = sum(ballots[index][0] * paid[index] for index in indices)
        return (paid_before + SEAT_PRICE) // sum(ballots[index][0] for index in indices)

    for _ in range(min(seats, len(codes))):
        lowest, winner = min((price(indices), code) for code, indices in supporters.items())
        for index in supporters.pop(winner):
            paid[index] = lowest
    return codes.difference(supporters)


def _restrict(ballots: Sequence[Ballot], codes: Set[str]) -> list[Ballot]:
    """The ballots that count, with only their approvals among `codes`."""
    return [(stake, approvals & codes) for stake, approvals in ballots if stake and approvals & codes]


def _cap_below_a_third(weights: Weights) -> Weights:
    low, high = 1, max(weights.values())
    while low < high:
        cap = (low + high + 1) // 2
        if 3 * cap < sum(min(weight, cap) for weight in weights.values()) <= U64_MAX:
            low = cap
        else:
            high = cap - 1
    return {code: min(weight, low) for code, weight in weights.items()}


def _whole_shares(ballots: Sequence[Ballot], elected: Set[str]) -> Weights:
    """Divides each stake in whole units. A candidate that gets none loses its seat."""
    while True:
        shares: Counter[str] = Counter()
        for stake, approvals in _restrict(ballots, elected):
            each, left_over = divmod(stake, len(approvals))
            shares.update({code: each + (place < left_over) for place, code in enumerate(sorted(approvals))})
        funded = {code: min(share, U64_MAX) for code, share in shares.items() if share}
        if len(funded) == len(elected):
            return funded
        elected = funded.keys()


def _exact_weights(ballots: Sequence[Ballot]) -> Weights:
    unit = math.gcd(*(stake for stake, _ in ballots))
    parts = min(math.lcm(*(len(approvals) for _, approvals in ballots)), PARTS_MAX)
    sums: Counter[str] = Counter()
    for stake, approvals in ballots:
        sums.update(dict.fromkeys(approvals, stake // unit * parts // len(approvals)))

    divisor = math.gcd(*sums.values())
    total = sum(sums.values()) // divisor
    finer = next((factor for factor in (1, 10, 100) if total * factor >= TOTAL_MIN), TOTAL_MIN)
    coarser = _divide_up(total, TOTAL_MAX)
    weights = _cap_below_a_third({code: _divide_up(each // divisor * finer, coarser) for code, each in sums.items()})

    # State the weights in units of stake if that is possible in whole numbers, and in lowest terms otherwise.
    divisor = math.gcd(*weights.values())
    total, all_stake = sum(weights.values()) // divisor, sum(stake for stake, _ in ballots)
    factor = all_stake // total if all_stake % total == 0 and all_stake <= U64_MAX else 1
    return {code: weight // divisor * factor for code, weight in weights.items()}


def _divide_up(dividend: int, divisor: int) -> int:
    return -(-dividend // divisor)


def _weights(genesis: ledger.Genesis, candidates: Set[str]) -> Weights:
    parameters, founders = genesis.parameters, genesis.institutions
    is_exact, needed = parameters.protocol >= EXACT_FROM_PROTOCOL, max(parameters.validators_min, VALIDATORS_MIN)
    ballots = _restrict([(founder.stake, set(founder.approvals)) for founder in founders], candidates)
    if parameters.election is wire.ElectionMethod.TOP:
        elected = _most_approved(ballots, parameters.validators_max)
    else:
        unit = math.gcd(*(founder.stake for founder in founders)) if is_exact else 1
        elected = _phragmen([(stake // unit, approvals) for stake, approvals in ballots], parameters.validators_max)
    if is_exact and len(elected) >= needed:
        return _exact_weights(_restrict(ballots, elected))
    shares = _whole_shares(ballots, elected)
    if len(shares) < needed:
        raise ProofError(f"the genesis elects {len(shares)} validators, but at least {needed} are required")
    return _cap_below_a_third(shares)


def founding_validators(genesis: ledger.Genesis) -> ledger.ValidatorSetContent:
    chain = digest("genesis", ledger.GENESIS.encode(genesis))
    candidates = {founder.code: founder.candidate for founder in genesis.institutions if founder.candidate}
    validators = tuple(
        ledger.Validator(
            institution=code,
            vote_key=candidates[code].vote_key,
            weight=weight,
            reveal=candidates[code].reveal,
            opened=0,
        )
        for code, weight in sorted(_weights(genesis, set(candidates)).items())
    )
    return ledger.ValidatorSetContent(chain=chain, epoch=0, validators=validators)

/** The election of the first validators, which must give the same result as consensus/src/election.rs. */

import { compare } from '../account-id.js';
import type { Genesis, GenesisInstitution, Validator } from '../generated/types.js';
import { fail } from './error.js';
import { U64_MAX, sum } from './validators.js';

/** An institution's stake and the candidates that it approves, in ascending order. */
interface Ballot {
  stake: bigint;
  approvals: string[];
}

type Weights = Map<string, bigint>;

const EXACT_ELECTIONS_PROTOCOL = 3;
const SEAT_PRICE = 1n << 112n;
const PARTS_MAX = 1n << 48n;
const TOTAL_MIN = 1000n;
const TOTAL_MAX = 1n << 62n;

const gcd = (left: bigint, right: bigint): bigint => (right === 0n ? left : gcd(right, left % right));
const commonDivisor = (numbers: Iterable<bigint>): bigint => [...numbers].reduce(gcd, 0n) || 1n;
const divideUp = (dividend: bigint, divisor: bigint): bigint => (dividend + divisor - 1n) / divisor;
const min = (left: bigint, right: bigint): bigint => (left < right ? left : right);
const stakesOf = (ballots: Ballot[]): bigint[] => ballots.map(({ stake }) => stake);

const mapWeights = (weights: Weights, change: (weight: bigint) => bigint): Weights =>
  new Map([...weights].map(([code, weight]) => [code, change(weight)]));

/** The ballots that count if only `candidates` can be approved. */
function ballotsFor(institutions: readonly GenesisInstitution[], candidates: string[]): Ballot[] {
  return institutions
    .map(({ stake, approvals }) => ({ stake, approvals: candidates.filter((code) => approvals.includes(code)).sort() }))
    .filter(({ stake, approvals }) => stake > 0n && approvals.length > 0);
}

/** Adds up the share that each ballot gives to each of its approvals. */
function tally(ballots: Ballot[], share: (stake: bigint, count: bigint, index: bigint) => bigint): Weights {
  const weights: Weights = new Map();
  for (const { stake, approvals } of ballots) {
    approvals.forEach((code, index) => {
      weights.set(code, (weights.get(code) ?? 0n) + share(stake, BigInt(approvals.length), BigInt(index)));
    });
  }
  return weights;
}

function mostApproved(ballots: Ballot[], seats: number): string[] {
  const ranked = [...tally(ballots, (stake) => stake)];
  ranked.sort(([code, stake], [otherCode, otherStake]) => compare(otherStake, stake) || compare(code, otherCode));
  return ranked.slice(0, seats).map(([code]) => code);
}

/** Phragmén's sequential method: each seat goes to the candidate whose supporters would have paid least per stake. */
function phragmen(ballots: Ballot[], seats: number, unit: bigint): string[] {
  const voters = ballots.map(({ stake, approvals }) => ({ stake: stake / unit, approvals, paid: 0n }));
  const codes = new Set(voters.flatMap(({ approvals }) => approvals));
  const open = new Map([...codes].map((code) => [code, voters.filter(({ approvals }) => approvals.includes(code))]));
  const elected: string[] = [];
  while (elected.length < seats) {
    const offers = [...open].map(([code, supporters]) => {
      const price = (SEAT_PRICE + sum(supporters.map(({ stake, paid }) => stake * paid))) / sum(stakesOf(supporters));
      return { code, supporters, price };
    });
    const [best] = offers.sort((left, right) => compare(left.price, right.price) || compare(left.code, right.code));
    if (!best) break;
    for (const supporter of best.supporters) supporter.paid = best.price;
    open.delete(best.code);
    elected.push(best.code);
  }
  return elected;
}

/** Applies the highest cap under which no weight reaches a third of the total, and the total fits 64 bits. */
function capBelowAThird(weights: Weights): Weights {
  const capped = (cap: bigint): Weights => mapWeights(weights, (weight) => min(weight, cap));
  let [low, high] = [1n, [...weights.values()].reduce((left, right) => (left > right ? left : right), 0n)];
  while (low < high) {
    const middle = low + divideUp(high - low, 2n);
    const total = sum(capped(middle).values());
    if (3n * middle < total && total <= U64_MAX) low = middle;
    else high = middle - 1n;
  }
  return capped(low);
}

/** From protocol 3, stakes are divided in fractions, so that only their proportions matter. */
function exactWeights(ballots: Ballot[]): Weights {
  const unit = commonDivisor(stakesOf(ballots));
  const sizes = ballots.map(({ approvals }) => BigInt(approvals.length));
  const commonMultiple = sizes.reduce((multiple, size) => (multiple / gcd(multiple, size)) * size, 1n);
  const parts = min(commonMultiple, PARTS_MAX);
  const shares = tally(ballots, (stake, count) => ((stake / unit) * parts) / count);

  const [reduced, total] = inLowestTerms(shares);
  const finer = [1n, 10n, 100n].find((factor) => total * factor >= TOTAL_MIN) ?? TOTAL_MIN;
  const scaled = mapWeights(reduced, (share) => divideUp(share * finer, divideUp(total, TOTAL_MAX)));

  const [weights, totalWeight] = inLowestTerms(capBelowAThird(scaled));
  const stake = sum(stakesOf(ballots));
  const isWholeStake = stake % totalWeight === 0n && stake <= U64_MAX;
  return isWholeStake ? mapWeights(weights, (weight) => weight * (stake / totalWeight)) : weights;
}

function inLowestTerms(weights: Weights): [weights: Weights, total: bigint] {
  const divisor = commonDivisor(weights.values());
  return [mapWeights(weights, (weight) => weight / divisor), sum(weights.values()) / divisor];
}

/** Before protocol 3, stakes are divided in whole units, and a candidate that gets none loses its seat. */
function wholeWeights(institutions: readonly GenesisInstitution[], elected: string[]): Weights {
  const ballots = ballotsFor(institutions, elected);
  const shares = tally(ballots, (stake, count, index) => stake / count + (index < stake % count ? 1n : 0n));
  const remaining = elected.filter((code) => (shares.get(code) ?? 0n) > 0n);
  if (remaining.length < elected.length) return wholeWeights(institutions, remaining);
  return capBelowAThird(mapWeights(shares, (share) => min(share, U64_MAX)));
}

export function electFounders({ institutions, parameters }: Pick<Genesis, 'institutions' | 'parameters'>): Validator[] {
  const isExact = parameters.protocol >= EXACT_ELECTIONS_PROTOCOL;
  const candidates = institutions.filter(({ candidate }) => candidate).map(({ code }) => code);
  const ballots = ballotsFor(institutions, candidates);
  const unit = isExact ? commonDivisor(institutions.map(({ stake }) => stake)) : 1n;
  const seats = parameters.validatorsMax;
  const elected = parameters.election === 'Top' ? mostApproved(ballots, seats) : phragmen(ballots, seats, unit);
  const requireEnough = (count: number): void => {
    if (count < Math.max(parameters.validatorsMin, 4)) fail('format', 'the genesis elects too few validators');
  };
  requireEnough(elected.length);
  const weights = isExact ? exactWeights(ballotsFor(institutions, elected)) : wholeWeights(institutions, elected);
  requireEnough(weights.size);
  return institutions.flatMap(({ code, candidate }) => {
    const weight = weights.get(code);
    return candidate && weight !== undefined ? { institution: code, ...candidate, weight, opened: 0 } : [];
  });
}

// Who has signed an agreement for an account, and what one more signature does.
import type { AgreementClause, AgreementCondition, AgreementPayment, Api } from '@syndic/sdk';

type Account = Pick<Api['Account'], 'account' | 'keys' | 'threshold'>;

/** The first digits of a public key, by which officers tell each other apart. */
export const shortKey = (key: string): string => key.replace(/^[^:]*:/, '').slice(0, 8);

/** The account's keys that have signed. A key that was since removed does not count. */
export function ownSignatures({ signatures }: Api['Agreement'], own: Account): { keys: string[]; weight: number } {
  const signed = own.keys.filter(({ key }) =>
    signatures.some((each) => each.party === own.account && each.key === key),
  );
  return { keys: signed.map(({ key }) => key), weight: signed.reduce((sum, { weight }) => sum + weight, 0) };
}

export function awaitsKey(agreement: Api['Agreement'], own: Account, key: string): boolean {
  const { keys, weight } = ownSignatures(agreement, own);
  const isSigner = agreement.terms.parties.includes(own.account) && own.keys.some((each) => each.key === key);
  return agreement.status === 'draft' && isSigner && !keys.includes(key) && weight < own.threshold;
}

/** The thresholds of other parties are private. Once each of them has a signature, this one may be the last. */
export type Turn = 'last' | 'maybe-last' | 'not-last';

export function turnOf(agreement: Api['Agreement'], own: Account, key: string): Turn {
  const weight = ownSignatures(agreement, own).weight + (own.keys.find((each) => each.key === key)?.weight ?? 0);
  const others = agreement.terms.parties.filter((party) => party !== own.account);
  const haveBegun = others.every((party) => agreement.signatures.some((each) => each.party === party));
  if (weight < own.threshold || !haveBegun) return 'not-last';
  return others.length === 0 ? 'last' : 'maybe-last';
}

export interface AtOnce {
  /** The indexes of the clauses that the last signature performs. */
  clauses: number[];
  payments: AgreementPayment[];
  /** Those that it also makes if an attestation was published already. */
  attested: AgreementPayment[];
}

export function paidAtOnce(clauses: readonly AgreementClause[], now: number): AtOnce {
  const met = (isAttested: boolean): number[] => {
    const found: number[] = [];
    const holds = (each: AgreementCondition): boolean =>
      (each.type === 'After' && Number(each.time) <= now) ||
      (each.type === 'Performed' && found.includes(each.clause - 1)) ||
      (each.type === 'Attested' && isAttested);
    clauses.forEach(({ when }, index) => {
      if (when.some((conditions) => conditions.every(holds))) found.push(index);
    });
    return found;
  };
  const paymentsOf = (indexes: number[]): AgreementPayment[] => indexes.flatMap((index) => clauses[index]?.then ?? []);
  const certain = met(false);
  const attested = paymentsOf(met(true).filter((index) => !certain.includes(index)));
  return { clauses: certain, payments: paymentsOf(certain), attested };
}

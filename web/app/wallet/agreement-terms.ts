// An agreement's terms in the form that is signed. The wallet shows only terms that hash to the agreement's id.
import {
  type AgreementCondition,
  agreementId,
  type AgreementPayment,
  type AgreementTerms,
  type Api,
} from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { agreementWords as t } from './agreement-words.ts';
import { type Asset, loadAsset } from './assets.ts';

export interface AgreementView {
  agreement: Api['Agreement'];
  terms: AgreementTerms;
  assets: Map<string, Asset>;
}

function present<T>(value: T | undefined): T {
  if (value === undefined) throw new UserError(t.mismatch);
  return value;
}

const paymentOf = (json: Api['AgreementPayment']): AgreementPayment => ({ ...json, amount: BigInt(json.amount) });

function conditionOf(json: Api['AgreementCondition']): AgreementCondition {
  switch (json.kind.toLowerCase()) {
    case 'after':
      return { type: 'After', time: BigInt(present(json.time)) };
    case 'preimage':
      return { type: 'Preimage', sha256: present(json.sha256) };
    case 'approved':
      return { type: 'Approved', by: present(json.by), atLeast: present(json.at_least) };
    case 'attested': {
      const range = { min: BigInt(present(json.min)), max: BigInt(present(json.max)) };
      return { type: 'Attested', institution: present(json.institution), topic: present(json.topic), ...range };
    }
    case 'paid':
      return { type: 'Paid', payment: paymentOf(present(json.payment)), endToEndId: present(json.end_to_end_id) };
    case 'performed':
      return { type: 'Performed', clause: present(json.clause) };
    default:
      throw new UserError(t.mismatch);
  }
}

export async function describeAgreement(agreement: Api['Agreement'], id: string): Promise<AgreementView> {
  const { title, reference, parties, sign_by: signBy } = agreement.terms;
  const clauses = agreement.terms.clauses.map((clause) => ({
    when: clause.when.map((conditions) => conditions.map(conditionOf)),
    then: clause.then.map(paymentOf),
    deadline: BigInt(clause.deadline),
    otherwise: clause.otherwise.map(paymentOf),
    arbiter: clause.arbiter,
  }));
  const terms = { title, reference, parties, signBy: BigInt(signBy), clauses };
  if (agreementId(terms) !== id) throw new UserError(t.mismatch);
  const awaited = clauses
    .flatMap(({ when }) => when.flat())
    .flatMap((each) => (each.type === 'Paid' ? each.payment : []));
  const payments = [...awaited, ...clauses.flatMap((clause) => [...clause.then, ...clause.otherwise])];
  const assets = await Promise.all([...new Set(payments.map(({ asset }) => asset))].map(loadAsset));
  return { agreement, terms, assets: new Map(assets.map((asset) => [asset.asset, asset])) };
}

/** What the agreement reserves of an account: for each clause and asset, the larger of its two branches. */
export function reservedBy({ terms, assets }: AgreementView, account: string): { amount: bigint; of: Asset }[] {
  const sums = [...assets.values()].map((of) => {
    const total = (payments: readonly AgreementPayment[]) =>
      payments.reduce(
        (sum, { from, asset, amount }) => (from === account && asset === of.asset ? sum + amount : sum),
        0n,
      );
    const largest = terms.clauses.map(({ then, otherwise }) => (total(then) > total(otherwise) ? then : otherwise));
    return { amount: total(largest.flat()), of };
  });
  return sums.filter(({ amount }) => amount > 0n);
}

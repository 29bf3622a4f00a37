// An agreement's terms in the form that is signed. The wallet shows only terms that hash to the agreement's id.
import {
  type AgreementCondition,
  agreementId,
  type AgreementPayment,
  type AgreementTerms,
  type Api,
  type Client,
} from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { shopNames } from '../shared/shops.ts';
import { agreementWords as t } from './agreement-words.ts';
import { type Asset, loadAsset } from './assets.ts';

export interface AgreementView {
  agreement: Api['Agreement'];
  terms: AgreementTerms;
  assets: Map<string, Asset>;
  /** The public names of the shops that it names. */
  shops: Map<string, string>;
  /** The reader's account. */
  own: Api['Account'];
  /** Reads it again. */
  reload: () => Promise<AgreementView>;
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

export async function loadAgreement(client: Client, account: string, id: string): Promise<AgreementView> {
  const [agreement] = (await client.get('/v1/agreements', { query: { id, account } })).agreements;
  if (!agreement) throw new UserError(t.notFound);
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
  const assets = await Promise.all([...new Set(payments.map(({ asset }) => asset))].map((asset) => loadAsset(asset)));
  const [shops, own] = await Promise.all([
    shopNames([...parties, ...payments.map(({ to }) => to)]),
    client.get('/v1/accounts/{account}', { path: { account } }),
  ]);
  const reload = () => loadAgreement(client, account, id);
  const byCode = new Map(assets.map((asset) => [asset.asset, asset]));
  return { agreement, terms, assets: byCode, shops, own, reload };
}

/**
 * What the agreement reserves of the account: for each clause that is not `performed`, the larger of its two branches.
 */
export function reservedBy(view: AgreementView, performed: readonly number[] = []): { amount: bigint; of: Asset }[] {
  const [{ assets }, { account }] = [view, view.own];
  const clauses = view.terms.clauses.filter((_, index) => !performed.includes(index));
  const sums = [...assets.values()].map((of) => {
    const total = (payments: readonly AgreementPayment[]) =>
      payments.reduce(
        (sum, { from, asset, amount }) => (from === account && asset === of.asset ? sum + amount : sum),
        0n,
      );
    const largest = clauses.map(({ then, otherwise }) => (total(then) > total(otherwise) ? then : otherwise));
    return { amount: total(largest.flat()), of };
  });
  return sums.filter(({ amount }) => amount > 0n);
}

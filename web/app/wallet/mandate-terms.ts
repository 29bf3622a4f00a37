// A mandate's terms in the form that is signed, from a creditor's link or from the ledger.
import type { Api, Client, MandateLimit, MandateLimits, MandateTerms } from '@syndic/sdk';
import { normalizeAccount } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { parseAmount } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { type Asset, loadAsset } from './assets.ts';
import { DAY, MINUTE } from './context.ts';

const t = defineMessages(
  { damaged: (name: string) => `This link's "${name}" is missing or damaged. Ask the creditor for the link again.` },
  { damaged: (name) => `链接中的“${name}”缺失或有误，请让收款方重新发送。` },
);

export interface MandateView {
  creditor: string;
  reference: string;
  terms: MandateTerms;
  limits: MandateLimits;
  of: Asset;
  /** The public name of a creditor on another ledger. */
  shop?: string | undefined;
  /** For how many later periods a missed amount can be collected, and how much that is now. */
  arrears?: { periods: number; amount: bigint } | undefined;
}

export const NO_END = 2n ** 64n - 1n;
const DORMANT_AFTER = BigInt(1096 * DAY);

const PERIODS = new Map<string, MandateLimit['period']>([
  ['day', 'Day'],
  ['week', 'Week'],
  ['fortnight', 'Fortnight'],
  ['month', 'Month'],
  ['quarter', 'Quarter'],
  ['half-year', 'HalfYear'],
  ['year', 'Year'],
]);
const SCHEMES = new Map<string, MandateTerms['scheme']>([
  ['core', 'Core'],
  ['b2b', 'Business'],
  ['once', 'Once'],
]);

function required<T>(name: string, value: T | undefined): T {
  if (value === undefined || value === '' || value === 0n) throw new UserError(t.damaged(name));
  return value;
}

/** Reads each `amount=100.00/month` and `count=1/month`. The ledger takes one limit for each period. */
function periodicLimits(fields: URLSearchParams, decimals: number): MandateLimit[] {
  const limits = new Map<string, MandateLimit>();
  for (const name of ['amount', 'count']) {
    for (const text of fields.getAll(name)) {
      const [number = '', periodName = ''] = text.toLowerCase().split('/');
      const period = required(name, PERIODS.get(periodName));
      const value = required(name, parseAmount(number, name === 'amount' ? decimals : 0));
      const limit = name === 'amount' ? { amount: value } : { count: Number(value) };
      limits.set(period, { period, isAnchored: false, ...limits.get(period), ...limit });
    }
  }
  return [...PERIODS.values()].flatMap((period) => limits.get(period) ?? []);
}

/** Reads the query of a link `wallet#mandate?creditor=…&reference=…&asset=…&each=…`. */
export async function readMandateLink(query: string): Promise<MandateView> {
  // Chats append punctuation and queries of their own.
  const fields = new URLSearchParams(withoutWideMarks(query.replace(/\?.*$/s, '')).replace(/\p{P}+$/u, ''));
  const field = (name: string) => required(name, fields.get(name) ?? undefined);
  const [creditor, reference] = [normalizeAccount(field('creditor')), field('reference')];
  const of = await loadAsset(field('asset').toUpperCase());
  const until = fields.get('until');
  const terms: MandateTerms = {
    asset: of.asset,
    payees: [],
    purpose: fields.get('purpose') ?? '',
    scheme: required('scheme', SCHEMES.get(fields.get('scheme')?.toLowerCase() ?? 'core')),
    // The ledger's clock can be slightly behind the node's, and the mandate must be usable at once.
    from: BigInt(Math.round(ledgerNow()) - MINUTE),
    until: until === null ? NO_END : required('until', parseAmount(until, 0)),
    utcOffset: -new Date().getTimezoneOffset() || 0,
    notice: 0n,
    interval: 0n,
    dormantAfter: DORMANT_AFTER,
    kycLevel: 0,
  };
  const each = required('each', parseAmount(field('each'), of.decimals));
  return { creditor, reference, terms, limits: { each, periodic: periodicLimits(fields, of.decimals) }, of };
}

/** Browsers percent-encode an appended Chinese full stop, comma or bracket. */
const withoutWideMarks = (query: string) => query.replace(/(%E3%80%[89][0-9A-F]|%EF%BC%[89][0-9A-F])+$/i, '');

/** The mandate that a checkout asks for. A subscription begins with the shop's day on which it was offered. */
export function offeredMandate(checkout: Api['Checkout'], amount: bigint): Pick<MandateView, 'terms' | 'limits'> {
  const { asset, note: purpose = '', utc_offset: offset } = checkout;
  const created = Number(checkout.created);
  const from = BigInt(offset === undefined ? created : created - ((created + offset * MINUTE) % DAY));
  const period = required('period', PERIODS.get(checkout.mandate_period ?? ''));
  const defaults = { payees: [], notice: 0n, interval: 0n, dormantAfter: DORMANT_AFTER, kycLevel: 0 };
  return {
    terms: { ...defaults, asset, purpose, scheme: 'Core', from, until: NO_END, utcOffset: offset ?? 0 },
    limits: { each: amount, periodic: [{ period, isAnchored: true, amount }] },
  };
}

export const hasEnded = ({ status }: Api['Mandate']): boolean => status === 'revoked' || status === 'expired';

/** Only a checkout allows arrears, and its limit is anchored. */
async function arrearsOf(client: Client, mandate: Api['Mandate']): Promise<MandateView['arrears']> {
  const { payer, creditor, reference, usage } = mandate;
  if (hasEnded(mandate) || !usage.some(({ limit }) => limit.is_anchored)) return undefined;
  const found = await client.find('/v1/mandates/allowance', { query: { payer, creditor, reference } });
  return found?.arrears_periods ? { periods: found.arrears_periods, amount: BigInt(found.arrears) } : undefined;
}

export async function describeMandate(client: Client, mandate: Api['Mandate']): Promise<MandateView> {
  const { creditor, reference, terms: json } = mandate;
  const terms: MandateTerms = {
    asset: json.asset,
    payees: json.payees ?? [],
    purpose: json.purpose ?? '',
    scheme: required('scheme', SCHEMES.get(json.scheme)),
    from: BigInt(json.from),
    until: BigInt(json.until ?? NO_END),
    utcOffset: json.utc_offset ?? 0,
    notice: BigInt(json.notice ?? 0),
    interval: BigInt(json.interval ?? 0),
    dormantAfter: BigInt(json.dormant_after ?? DORMANT_AFTER),
    kycLevel: json.kyc_level ?? 0,
  };
  const periodic = mandate.usage.map(({ limit }) => ({
    period: required('period', PERIODS.get(limit.period)),
    isAnchored: limit.is_anchored ?? false,
    amount: limit.amount === undefined ? undefined : BigInt(limit.amount),
    count: limit.count,
  }));
  return {
    creditor,
    reference,
    terms,
    limits: { each: BigInt(mandate.each), periodic },
    of: await loadAsset(json.asset),
    arrears: await arrearsOf(client, mandate),
  };
}

// Some instructions and events have an amount but no asset, because it is that of the hold, offer or payment they name.
import { type Client, ProblemError } from '@syndic/sdk';
import { scalar, valueAt } from './parts.ts';
import type { Described } from './template.ts';

type Lookup = (client: Client, field: (path: string) => string) => Promise<string | undefined>;

const ofHold: Lookup = async (client, field) => {
  const query = { payer: field('payer'), payee: field('payee'), reference: field('reference') };
  return (await client.get('/v1/holds/lookup', { query })).asset;
};

const ofMandate: Lookup = async (client, field) => {
  const query = { payer: field('payer'), creditor: field('creditor'), reference: field('reference') };
  return (await client.get('/v1/mandates', { query })).mandates[0]?.terms.asset;
};

const ofAuction: Lookup = async (client, field) =>
  (await client.get('/v1/auctions/{auction}', { path: { auction: field('auction') } })).least.asset;

const ofPayment: Lookup = async (client, field) => {
  const [transaction = '', index = field('payment_instruction')] = field('payment').split(':');
  const { postings = [] } = await client.get('/v1/transactions/{transaction}', { path: { transaction } });
  return postings.find(({ instruction }) => instruction === Number(index))?.asset;
};

const ofCode: Lookup = async (client, field) =>
  (await client.get('/v1/shown/{code}', { path: { code: field('code') } })).terms.currency;

const ofCard: Lookup = async (client, field) =>
  (await client.get('/v1/cards/{card}', { path: { card: field('card') } })).currency;

export const LOOKUPS: Record<string, Lookup | undefined> = {
  'hold-increase': ofHold,
  'hold-capture': ofHold,
  'hold-defer': ofHold,
  'mandate-amend': ofMandate,
  'mandate-announce': ofMandate,
  'auction-bid': ofAuction,
  'auction-reveal': ofAuction,
  refund: ofPayment,
  'payment-returned': ofPayment,
  'request-pay': async (client, field) =>
    (await client.get('/v1/requests/{request}', { path: { request: field('request') } })).asset,
  'offer-take': async (client, field) =>
    (await client.get('/v1/offers/{offer}', { path: { offer: field('offer') } })).want[0]?.asset,
  'voucher-accept': ofCode,
  'card-refund': ofCode,
  'card-pay': ofCard,
  'card-cancel': ofCard,
  'card-reissue': ofCard,
  'distribution-limit': async (client, field) =>
    (await client.get('/v1/distributions', { query: { asset: field('asset') } })).terms.currency,
  'fx-pay': (_client, field) => Promise.resolve(field(`route.${Number(field('route.length')) - 1}.asset`)),
};

/** Whether the node has answered that it will not, or cannot, show something. Asking again would not help. */
export const isDenied = (error: unknown): boolean =>
  error instanceof ProblemError && error.status < 500 && error.status !== 429;

/** Adds the field `unit`, unless the ledger has forgotten the object or does not show it to this client. */
export async function withAsset(json: Described, client: Client): Promise<Described & { unit?: string | undefined }> {
  const lookUp = LOOKUPS[json.kind];
  if (lookUp === undefined) return json;
  try {
    return { ...json, unit: await lookUp(client, (path) => scalar(valueAt(json, path))) };
  } catch (error) {
    if (isDenied(error)) return json;
    throw error;
  }
}

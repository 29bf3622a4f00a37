// What the account has reserved or takes part in, with the details that the wallet shows.
import type { Api, Client } from '@syndic/sdk';
import { shortReference } from '../shared/bank.ts';
import { accountText, isCashAccount } from '../shared/internal-accounts.ts';
import { type Ledger, ownLedger } from '../shared/ledger.ts';
import { noteOf } from '../shared/offer-note.ts';
import { shopName } from '../shared/shops.ts';
import { loadSum, type Sum } from './assets.ts';

export interface Reservation {
  kind: 'gift' | 'code' | 'offer' | 'auction' | 'agreement' | 'hold' | 'other';
  id: string;
  until: string;
  /** Whether this account made it. */
  isOwn: boolean;
  /** What it holds back of this account's balance. */
  sums: Sum[];
  note?: string | undefined;
  auction?: Api['Auction'];
  /** What the account has bid for. */
  lot?: Sum;
}

type Listed = Api['ReservationPage']['reservations'][number];

async function describe(client: Client, account: string, listed: Listed, on: Ledger): Promise<Reservation> {
  const { until, name } = listed;
  const { kind, gift, code, offer, auction } = listed.release;
  if (kind === 'gift-return' && gift) {
    const found = await client.get('/v1/gifts/{gift}', { path: { gift } });
    const left = found.claimed.reduce((rest, share) => rest - BigInt(share.amount), BigInt(found.amount));
    const sums = [await loadSum({ asset: found.asset, amount: left }, on)];
    return { kind: 'gift', id: gift, until, isOwn: found.from === account, sums, note: found.note };
  }
  if (kind === 'voucher-withdraw' && code) {
    const found = await client.get('/v1/shown/{code}', { path: { code } });
    return { kind: 'code', id: code, until, isOwn: found.from === account, sums: [await loadSum(found, on)] };
  }
  if (kind === 'offer-return' && offer) {
    const found = await client.get('/v1/offers/{offer}', { path: { offer } });
    const sums = await Promise.all(found.left.map((leg) => loadSum(leg, on)));
    return { kind: 'offer', id: offer, until, isOwn: found.from === account, sums, note: noteOf(found) };
  }
  if (kind === 'auction-settle' && auction) {
    const found = await client.get('/v1/auctions/{auction}', { path: { auction } });
    const lot = await loadSum(found.lot, on);
    const entry = { kind: 'auction', id: auction, until, auction: found } as const;
    if (found.from === account) return { ...entry, isOwn: true, sums: [lot] };
    // A sealed bid reserves its deposit until it is revealed.
    const amount = (found.best_by === account ? found.best : found.deposit) ?? '0';
    return { ...entry, isOwn: false, sums: [await loadSum({ asset: found.least.asset, amount }, on)], lot };
  }
  // The type lists only the fields that instructions share.
  const { agreement } = listed.release as { kind: string; agreement?: string };
  if (agreement) return { kind: 'agreement', id: agreement, until, isOwn: false, sums: [] };
  return { kind: 'other', id: name, until, isOwn: false, sums: [], note: name };
}

async function loadHolds(client: Client, payer: string): Promise<Reservation[]> {
  const holds: Reservation[] = [];
  for await (const hold of client.list('/v1/holds', 'holds', { query: { payer } })) {
    const { status, asset, expires: until, payee, reference } = hold;
    if (status !== 'open' || asset === undefined || until === undefined) continue;
    const sums = [await loadSum({ asset, amount: hold.remaining })];
    const about = isCashAccount(payee) ? shortReference(reference) : hold.remittance || reference;
    const note = [(await shopName(payee)) ?? accountText(payee), about].join(' · ');
    holds.push({ kind: 'hold', id: `${payee} ${reference}`, until, isOwn: true, sums, note });
  }
  return holds;
}

export async function loadReservations(client: Client, account: string, on = ownLedger): Promise<Reservation[]> {
  const listed: Listed[] = [];
  for await (const entry of client.list('/v1/reservations', 'reservations', { query: { account } })) listed.push(entry);
  const others = listed.filter(({ release }) => !release.kind.startsWith('hold-'));
  const all = await Promise.all(others.map((entry) => describe(client, account, entry, on)));
  if (others.length < listed.length) all.push(...(await loadHolds(client, account)));
  // Gifts that the account has only claimed from reserve nothing of its own.
  return all.filter(({ kind, isOwn }) => isOwn || (kind !== 'gift' && kind !== 'code'));
}

/** The open redemption code for a voucher, if there is one. */
export function codeFor(reservations: Reservation[], asset: string, now: number): Reservation | undefined {
  return reservations.find(({ kind, sums, until }) => kind === 'code' && sums[0]?.of.asset === asset && +until > now);
}

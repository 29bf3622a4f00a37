// What the two shops have on the market. Offers end, so each period of 28 days gets its own.
import { idempotencyKey, type Instruction, parseAmount } from '@syndic/sdk';
import { DAY } from '../cashier/takings.ts';
import { errorCode } from '../shared/errors.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { unitNote } from '../shared/offer-note.ts';
import { signerOf } from '../shared/secrets.ts';
import { currencyOf } from './accounts.ts';
import type { Cast } from './cast.ts';
import { bookVoucher } from './market.ts';
import { CAFE_POINTS, type Season } from './season.ts';
import { send } from './step.ts';

const PERIOD = 28 * DAY;
const COUNT = 10n;
const REWARD_POINTS = 80n;

type Amount = { asset: string; amount: bigint };

async function offersOf(cast: Cast, season: Season, until: bigint): Promise<Record<'shop' | 'bookshop', Instruction[]>> {
  const { asset, decimals } = await currencyOf(cast);
  const money = (text: string): Amount => ({ asset, amount: parseAmount(text, decimals) });
  const one = (voucher: string): Amount => ({ asset: voucher, amount: 1n });
  const sell = (from: string, each: Amount, price: Amount, note = ''): Instruction => {
    const all = (some: Amount): Amount[] => [{ ...some, amount: some.amount * COUNT }];
    return { type: 'OfferCreate', from, give: all(each), want: all(price), isDivisible: true, until, note };
  };
  const [cafe, bookshop] = [cast.accountOf('shop'), cast.accountOf('bookshop')];
  const [card, book] = [{ ...money('20'), asset: season.card }, one(bookVoucher(season))];
  const kind = { type: 'English', step: money('1').amount, extension: 120_000n } as const;
  return {
    shop: [
      sell(cafe, one(season.lunch), money('8')),
      sell(cafe, card, money('18'), unitNote(card.amount)),
      sell(cafe, one(season.voucher), { asset: CAFE_POINTS, amount: REWARD_POINTS }),
    ],
    bookshop: [
      sell(bookshop, book, money('9')),
      { type: 'AuctionCreate', from: bookshop, lot: book, least: money('5'), kind, until, note: '' },
    ],
  };
}

/** Each shop's offers claim an idempotency key, so a second browser or a sold-out market adds none. */
export async function ensureOffers(cast: Cast, season: Season, role: 'shop' | 'bookshop'): Promise<void> {
  const seller = cast.accountOf(role);
  const period = Math.max(0, Math.floor((ledgerNow() - season.founded) / PERIOD));
  const until = BigInt(season.founded + (period + 1) * PERIOD);
  const { items } = await ledger.get('/v1/catalogue', { query: { section: 'offers', seller } });
  if (items.some(({ offer }) => offer?.until === String(until))) return;
  const claim = idempotencyKey({ by: seller, key: `start:offers:${period}` });
  const instructions = (await offersOf(cast, season, until))[role];
  await send([claim, ...instructions], await signerOf(cast.seedOf(role))).catch((error: unknown) => {
    if (!errorCode(error)?.startsWith('idempotency_key')) throw error;
  });
}

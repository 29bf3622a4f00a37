// Sells the shop's gift cards. A card is reserved before the customer pays, so a paid card can always be handed over.
import type { Instruction } from '@syndic/sdk';
import { cardSecretOf, newCardCode } from '../shared/cards.ts';
import { errorCode } from '../shared/errors.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { acknowledge, submitOnce } from '../shared/once.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { hasPrintedCards, loadCard, suitsPrintedCards } from './card-standing.ts';
import { loadBalances } from './currencies.ts';
import type { SoldCard } from './sale.ts';
import { loadKeys, type Till } from './session.ts';
import { cardNote } from './sold-links.ts';
import { DAY, smaller } from './takings.ts';

/** A consortium limits how far ahead a gift's deadline can be, and does not publish the limit to shops. */
const LIFETIMES = [365 * DAY, 90 * DAY, 30 * DAY, 7 * DAY, DAY];

export interface CardOffer {
  asset: string;
  name: string;
  /** The smaller of the shop's stock and the rest of the till's daily limit. */
  most: bigint;
  from: string;
  until: string;
}

/** The shop's own cards in a currency that this till may sell now. */
export async function loadCardOffers(till: Till, currency: string): Promise<CardOffer[]> {
  const [keys, balances, { paused }] = await Promise.all([
    loadKeys(till),
    loadBalances(till),
    till.client.get('/v1/campaigns', { query: { account: till.account } }),
  ]);
  const key = keys.find((each) => each.key === till.cardSigner?.publicKey);
  const limits = key?.terms.daily_limits ?? [];
  const vouchers = await Promise.all(
    limits.map(({ asset }) => ledger.find('/v1/vouchers/{asset}', { path: { asset } })),
  );
  return vouchers.flatMap((voucher) => {
    if (!voucher) return [];
    const { asset, name, terms } = voucher;
    const limit = limits.find((each) => each.asset === asset);
    const isCard = terms.worth === undefined && terms.fund === till.account && terms.currency === currency;
    if (!limit || !isCard || paused.includes(asset) || Number(terms.until) <= ledgerNow()) return [];
    const left = BigInt(limit.amount) - BigInt(key?.spent_today.find((each) => each.asset === asset)?.amount ?? 0);
    const stock = BigInt(balances.find((each) => each.asset === asset)?.available ?? 0);
    const most = smaller(left, stock);
    return most > 0n ? [{ asset, name, most, from: terms.from, until: terms.until }] : [];
  });
}

export function newCard({ asset, name }: CardOffer, amount: bigint): SoldCard {
  const code = newCardCode();
  return { asset, name, amount: String(amount), code, gift: publicKeyOf(cardSecretOf(code)) };
}

/** A printed card if the ledger allows one, and otherwise a gift link, with the longest lifetime first. */
async function waysToIssue(till: Till, card: SoldCard, sale: string): Promise<Instruction[]> {
  const { asset, gift: key } = card;
  const { terms } = await ledger.get('/v1/vouchers/{asset}', { path: { asset } });
  const value = { from: till.account, asset, amount: BigInt(card.amount) };
  if (suitsPrintedCards(terms) && (await hasPrintedCards())) {
    return [{ type: 'Card', value: { type: 'Issue', ...value, card: key, sale, till: till.cardSigner?.publicKey } }];
  }
  return LIFETIMES.map((lifetime) => {
    const until = BigInt(Math.min(Number(terms.until), ledgerNow() + lifetime - 60_000));
    return {
      type: 'GiftCreate',
      ...value,
      shares: 1,
      division: 'Equal',
      key,
      until,
      note: cardNote(sale, ledgerNow()),
    };
  });
}

/** A card's key serves once, so this can be repeated. */
export async function issueCard(till: Till, card: SoldCard, number: string): Promise<void> {
  const id = `card:${card.gift}`;
  let refusal: unknown;
  for (const issue of await waysToIssue(till, card, number)) {
    const build = () => ({ instructions: [issue], signers: [till.cardSigner ?? till.signer] });
    const { state, error } = await submitOnce({ scope: 'cashier', id, build });
    await acknowledge('cashier', id);
    if (state === 'applied' || (await loadCard(till, card)).status !== 'unknown') return;
    refusal = error;
    if (errorCode(error) !== 'time_too_far') break;
  }
  throw refusal;
}

// Redeems a code for a sale. Repeating a call gives the same result and never redeems twice.
import type { Api } from '@syndic/sdk';
import { type Card, findCard, payByCard } from '../shared/cards.ts';
import { RefusalError } from '../shared/errors.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { acknowledge, submitOnce } from '../shared/once.ts';
import { fromHex, signerOf } from '../shared/secrets.ts';
import { hasPrintedCards } from './card-standing.ts';
import {
  type AppliedVoucher,
  cardChargeOf,
  type CardFault,
  discountOf,
  loadSale,
  type RedeemingStep,
  type Refusal,
  type Sale,
  totalOf,
} from './sale.ts';
import type { Till } from './session.ts';
import { smaller } from './takings.ts';

type Shown = Api['ShownVoucher'];

function shopName(shown: Pick<Shown, 'shops'>, account = ''): string {
  return shown.shops?.find((shop) => shop.account === account)?.label ?? account;
}

export const discountOn = ({ terms: { worth = '0', basis_points: share = 10_000 } }: Shown, amount: bigint): bigint =>
  smaller((amount * BigInt(share)) / 10_000n, BigInt(worth));

/** Set if a discount gives less than it would as the first voucher of the bill. Stored value keeps its rest. */
export function reductionOf(sale: Sale, shown: Shown): { gives: string; full: string } | undefined {
  if (shown.terms.worth === undefined) return undefined;
  const [gives, full] = [discountOn(shown, totalOf(sale) - discountOf(sale)), discountOn(shown, totalOf(sale))];
  return gives < full ? { gives: String(gives), full: String(full) } : undefined;
}

/** The refusals that the till can explain better than their codes do, because it has the values at hand. */
export function refusalOf(till: Till, sale: Sale, shown: Shown): Refusal | undefined {
  if (shown.status === 'redeemed') {
    if (sale.vouchers.some(({ code }) => code === shown.code)) return { reason: 'in-this-sale' };
    return {
      reason: 'reused',
      shop: shopName(shown, shown.redeemed_by),
      at: shown.redeemed_at ?? '',
      sale: shown.sale,
    };
  }
  if (shown.status !== 'open' || Number(shown.until) <= ledgerNow()) return { reason: 'code-expired' };
  return refusalByTerms(till, sale, shown);
}

function refusalByTerms(till: Till, sale: Sale, shown: Pick<Shown, 'terms' | 'shops'>): Refusal | undefined {
  const { terms } = shown;
  if (!terms.redeemers.includes(till.account)) {
    return { reason: 'other-shop', shops: terms.redeemers.map((account) => shopName(shown, account)) };
  }
  if (terms.currency !== sale.unit.asset) return { reason: 'currency', currency: terms.currency };
  if (totalOf(sale) < BigInt(terms.spend_min)) return { reason: 'minimum', minimum: terms.spend_min };
  if (terms.worth !== undefined) return sale.payments.length > 0 ? { reason: 'partly-paid' } : undefined;
  return cardChargeOf(sale) > 0n ? undefined : { reason: 'only-cards-due' };
}

function refuse(till: Till, sale: Sale, shown: Shown | undefined): Sale | undefined {
  const refusal: Refusal | undefined = shown ? refusalOf(till, sale, shown) : { reason: 'unknown-code' };
  return refusal && { ...sale, step: { name: 'refused', refusal, voucher: shown?.name } };
}

export const refusalFrom = (error: unknown): Refusal =>
  error instanceof RefusalError
    ? { reason: 'ledger', code: error.refusal.code, message: error.refusal.message }
    : { reason: 'not-sent' };

export const appliedOf = (till: Till, sale: Sale, shown: Shown): AppliedVoucher => ({
  code: shown.code,
  name: shown.name ?? shown.asset,
  paid: shown.paid ?? '0',
  fund: shown.terms.fund === till.account ? undefined : shopName(shown, shown.terms.fund),
  isStoredValue: shown.terms.worth === undefined,
  reducedBy: reductionOf(sale, shown) && sale.vouchers.map(({ code }) => code),
});

function accept(till: Till, sale: Sale, shown: Shown | undefined, rest?: string): Sale | undefined {
  if (shown?.status !== 'redeemed' || shown.redeemed_by !== till.account || shown.sale !== sale.number)
    return undefined;
  const voucher = { ...appliedOf(till, sale, shown), rest };
  return { ...sale, tendered: undefined, vouchers: [...sale.vouchers, voucher], step: { name: 'accepted', voucher } };
}

/**
 * Returns the sale at its next step. The first call only checks the code and records that it was open, which later
 * tells this till's own redemption from a reuse. The second call redeems it.
 */
export async function redeem(till: Till, sale: Sale, step: RedeemingStep): Promise<Sale> {
  const { secret, purchase, wasOpen, agreed } = step;
  if (purchase) return redeemCard(till, sale, step, purchase);
  const codeSigner = await signerOf(fromHex(secret));
  const code = codeSigner.publicKey;
  const look = () => ledger.find('/v1/shown/{code}', { path: { code } });
  const before = await look();
  // Once a submission may be on its way, only its outcome can refuse the voucher.
  const known = wasOpen ? accept(till, sale, before) : refuse(till, sale, before);
  if (known) return known;
  if (!wasOpen) {
    const reduction = before && reductionOf(sale, before);
    if (!reduction || reduction.gives === agreed)
      return { ...sale, step: { name: 'redeeming', secret, wasOpen: true } };
    const refusal: Refusal = { reason: 'reduced', ...reduction, secret };
    return { ...sale, step: { name: 'refused', refusal, voucher: before.name } };
  }

  // The ledger deducts the sale's earlier vouchers from the spend, but knows nothing of its other tenders.
  const spend = before?.terms.worth === undefined ? discountOf(sale) + cardChargeOf(sale) : totalOf(sale);
  const id = `redeem:${code}:${sale.number}`;
  const { error } = await submitOnce({
    scope: 'cashier',
    id,
    build: () => ({
      instructions: [{ type: 'VoucherAccept', code, by: till.account, spend, sale: sale.number }],
      signers: [till.signer, codeSigner],
    }),
  });
  // The ledger's record decides, whatever became of this submission: another till may have been faster.
  const shown = await look();
  await acknowledge('cashier', id);
  const failed: Sale = { ...sale, step: { name: 'refused', refusal: refusalFrom(error), voucher: shown?.name } };
  return accept(till, sale, shown) ?? refuse(till, sale, shown) ?? failed;
}

export function faultOf(card: Card | undefined): CardFault | undefined {
  if (card?.status !== 'active') return `card-${card?.status ?? 'unknown'}`;
  return card.left === '0' ? 'card-empty' : undefined;
}

async function cardRefusal(till: Till, sale: Sale, card: Card | undefined): Promise<Refusal | undefined> {
  const reason = faultOf(card);
  if (reason || !card) return reason && { reason };
  if (card.is_link && !(await hasPrintedCards())) return { reason: 'card-needs-wallet' };
  return refusalByTerms(till, sale, await ledger.get('/v1/vouchers/{asset}', { path: { asset: card.asset } }));
}

/** The same two calls for a printed card. It pays what it can, and keeps the rest. */
async function redeemCard(till: Till, sale: Sale, step: RedeemingStep, code: string): Promise<Sale> {
  const cardSigner = await signerOf(fromHex(step.secret));
  const before = await findCard(cardSigner.publicKey);
  const refused = (refusal: Refusal): Sale => ({ ...sale, step: { name: 'refused', refusal, voucher: before?.name } });
  if (!step.wasOpen) {
    const refusal = await cardRefusal(till, sale, before);
    return refusal ? refused(refusal) : { ...sale, step: { ...step, wasOpen: true } };
  }
  // Another tab may have seen this payment refused, and the customer may since have paid in another way.
  if ((await loadSale(till.account))?.revision !== sale.revision) return sale;
  const read = () => ledger.get('/v1/cards/{card}', { path: { card: cardSigner.publicKey } });
  const build = async () => {
    const card = before ?? (await read());
    const amount = smaller(BigInt(card.left), cardChargeOf(sale));
    const instructions = payByCard(card, { code, by: till.account, amount, spend: totalOf(sale), sale: sale.number });
    return { instructions, signers: [till.signer, cardSigner] };
  };
  const id = `redeem:${code}`;
  const { error } = await submitOnce({ scope: 'cashier', id, since: 0, build });
  const [shown, after] = await Promise.all([ledger.currentOnly().find('/v1/shown/{code}', { path: { code } }), read()]);
  await acknowledge('cashier', id);
  return accept(till, sale, shown, after.left) ?? refused((await cardRefusal(till, sale, after)) ?? refusalFrom(error));
}

// Redeems a code for a sale. Repeating a call gives the same result and never redeems twice.
import type { Api } from '@syndic/sdk';
import { RefusalError } from '../shared/errors.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { acknowledge, submitOnce } from '../shared/once.ts';
import { fromHex, signerOf } from '../shared/secrets.ts';
import { cardChargeOf, discountOf, type RedeemingStep, type Refusal, type Sale, totalOf } from './sale.ts';
import type { Till } from './session.ts';

type Shown = Api['ShownVoucher'];

function shopName(shown: Shown, account = ''): string {
  return shown.shops?.find((shop) => shop.account === account)?.label ?? account;
}

/** Set if a discount gives less than it would as the first voucher of the bill. Stored value keeps its rest. */
function reductionOf(sale: Sale, { terms }: Shown): { gives: string; full: string } | undefined {
  const { worth, basis_points: basisPoints = 10_000 } = terms;
  if (worth === undefined) return undefined;
  const discountOn = (amount: bigint): bigint => {
    const share = (amount * BigInt(basisPoints)) / 10_000n;
    return share < BigInt(worth) ? share : BigInt(worth);
  };
  const [gives, full] = [discountOn(totalOf(sale) - discountOf(sale)), discountOn(totalOf(sale))];
  return gives < full ? { gives: String(gives), full: String(full) } : undefined;
}

/** The refusals that the till can explain better than their codes do, because it has the values at hand. */
function refusalOf(till: Till, sale: Sale, shown: Shown): Refusal | undefined {
  const { terms } = shown;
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

function accept(till: Till, sale: Sale, shown: Shown | undefined): Sale | undefined {
  if (shown?.status !== 'redeemed' || shown.redeemed_by !== till.account || shown.sale !== sale.number)
    return undefined;
  const fund = shown.terms.fund === till.account ? undefined : shopName(shown, shown.terms.fund);
  const voucher = {
    code: shown.code,
    name: shown.name ?? shown.asset,
    paid: shown.paid ?? '0',
    fund,
    isStoredValue: shown.terms.worth === undefined,
    reducedBy: reductionOf(sale, shown) && sale.vouchers.map(({ code }) => code),
  };
  return { ...sale, tendered: undefined, vouchers: [...sale.vouchers, voucher], step: { name: 'accepted', voucher } };
}

/**
 * Returns the sale at its next step. The first call only checks the code and records that it was open, which later
 * tells this till's own redemption from a reuse. The second call redeems it.
 */
export async function redeem(till: Till, sale: Sale, { secret, wasOpen, agreed }: RedeemingStep): Promise<Sale> {
  const codeSigner = await signerOf(fromHex(secret));
  const code = codeSigner.publicKey;
  const look = () => ledger.find('/v1/shown/{code}', { path: { code } });
  const before = await look();
  // Once a submission may be on its way, only its outcome can refuse the voucher.
  const known = wasOpen ? accept(till, sale, before) : refuse(till, sale, before);
  if (known) return known;
  if (!wasOpen) {
    const reduction = before && reductionOf(sale, before);
    if (!reduction || reduction.gives === agreed) return { ...sale, step: { name: 'redeeming', secret, wasOpen: true } };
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
  const refusal: Refusal =
    error instanceof RefusalError
      ? { reason: 'ledger', code: error.refusal.code, message: error.refusal.message }
      : { reason: 'not-sent' };
  const failed: Sale = { ...sale, step: { name: 'refused', refusal, voucher: shown?.name } };
  return accept(till, sale, shown) ?? refuse(till, sale, shown) ?? failed;
}

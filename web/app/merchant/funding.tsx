// The funding check: can the shop's account reimburse its partner shops if every voucher is redeemed there?
import type { Api } from '@syndic/sdk';
import { sum } from '../cashier/takings.ts';
import { money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Notice } from '../shared/ui/index.ts';
import { availableOf, type Campaign, hasEnded, type Portfolio } from './campaigns.ts';

const t = defineMessages(
  {
    own: 'No funding is needed: only your own shop redeems these vouchers, so no money moves.',
    funded: (needed: string, available: string) =>
      `Funded. Partner shops can claim at most ${needed} for all your campaigns, and your account has ${available}.`,
    short: (missing: string) => `Underfunded by ${missing}.`,
    why: (needed: string, available: string) =>
      `Partner shops can claim up to ${needed} for all your campaigns, but your account has ${available}. ` +
      'Once it is empty, their tills refuse your vouchers.',
  },
  {
    own: '无需备付金：该券仅限本店核销，不产生资金划转。',
    funded: (needed, available) => `备付金充足。全部活动最多需补贴合作门店 ${needed}，账户可用余额 ${available}。`,
    short: (missing) => `备付金不足，还差 ${missing}。`,
    why: (needed, available) =>
      `全部活动最多需补贴合作门店 ${needed}，而账户可用余额只有 ${available}。余额用完后，合作门店将无法核销。`,
  },
);

export interface Funding {
  currency: Unit;
  needed: bigint;
  available: bigint;
}

export const hasPartners = ({ redeemers, fund }: Api['VoucherTerms']): boolean =>
  redeemers.some((account) => account !== fund);

/** The most that partner shops can claim for so many units, after `paid` of the budget was used. */
export function exposureOf(terms: Api['VoucherTerms'], units: bigint, paid = 0n): bigint {
  if (!hasPartners(terms)) return 0n;
  const most = units * BigInt(terms.worth ?? 1);
  const left = terms.budget === undefined ? most : BigInt(terms.budget) - paid;
  return most < left ? most : left;
}

function exposure(campaign: Campaign): bigint {
  if (!campaign.voucher || hasEnded(campaign)) return 0n;
  return exposureOf(campaign.voucher.terms, campaign.outstanding, campaign.discounts);
}

/** All campaigns in one currency draw on the same balance. `planned` is what a change would add. */
export function fundingOf({ campaigns, balances }: Portfolio, currency: Unit, planned = 0n): Funding {
  const sharing = campaigns.filter(({ voucher }) => voucher?.currency.asset === currency.asset);
  return { currency, needed: sum(sharing.map(exposure)) + planned, available: availableOf(balances, currency.asset) };
}

export const isShort = ({ needed, available }: Funding): boolean => needed > available;

export function isUnderfunded(portfolio: Portfolio, campaign: Campaign): boolean {
  return !!campaign.voucher && exposure(campaign) > 0n && isShort(fundingOf(portfolio, campaign.voucher.currency));
}

/** Without `funding`, says that none is needed. */
export function FundingNotice({ funding }: { funding?: Funding }) {
  if (!funding) return <Notice tone="success">{t.own}</Notice>;
  const [needed, available] = [money(funding.needed, funding.currency), money(funding.available, funding.currency)];
  if (!isShort(funding)) return <Notice tone="success">{t.funded(needed, available)}</Notice>;
  return (
    <Notice tone="danger">
      <strong>{t.short(money(funding.needed - funding.available, funding.currency))}</strong> {t.why(needed, available)}
    </Notice>
  );
}

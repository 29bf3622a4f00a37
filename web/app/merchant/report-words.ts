// The names of what a shop's report contains, for the screen and the export.
import type { Api } from '@syndic/sdk';
import { loadedUnits, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';

export type Report = Required<Api['ShopReport']>;
export type Line = Api['ShopLine'];

export const tenderNames = defineMessages<Record<Api['SaleTender'], string>>(
  { wallet: 'Wallet', cash: 'Cash', terminal: 'Card terminal', partner: 'Partners’ vouchers' },
  { wallet: '卡包', cash: '现金', terminal: '刷卡', partner: '合作方卡券' },
);

export const channelNames = defineMessages<Record<Api['SaleChannel'], string>>(
  { till: 'Till', online: 'Online', market: 'Market', 'direct-debit': 'Direct debit', transfer: 'Transfer' },
  { till: '收银台', online: '线上', market: '集市', 'direct-debit': '代扣', transfer: '转账' },
);

export const kindNames = defineMessages<Record<Api['ShopLineKind'], string>>(
  {
    sale: 'Payment for a sale',
    refund: 'Refund',
    'refund-returned': 'Refund that came back',
    discount: 'Own vouchers',
    'discount-returned': 'Own voucher given back',
    'card-sold': 'Gift card sales',
    'card-unrecorded': 'Gift cards without a till record',
    'card-cancelled': 'Gift cards cancelled',
    'card-spent': 'Paid by gift card',
    'card-refund': 'Refunds to gift cards',
    'paid-to-partner': 'Paid to partners',
    'returned-by-partner': 'Paid back by a partner',
    'points-awarded': 'Points awarded',
    void: 'Sale voided',
    'fees-paid': 'Fees collected by the bank',
    'fees-credited': 'Fees credited by the bank',
    deposit: 'Top-up by the bank',
    received: 'Payment received',
    paid: 'Payment made',
  },
  {
    sale: '订单收款',
    refund: '退款',
    'refund-returned': '退款被退回',
    discount: '本店核销自家券',
    'discount-returned': '退回自家券',
    'card-sold': '售出礼品卡',
    'card-unrecorded': '缺少收银记录的礼品卡',
    'card-cancelled': '作废礼品卡',
    'card-spent': '礼品卡支付',
    'card-refund': '退回礼品卡',
    'paid-to-partner': '补贴给合作门店',
    'returned-by-partner': '合作门店退回补贴',
    'points-awarded': '发放积分',
    void: '订单作废',
    'fees-paid': '银行扣收手续费',
    'fees-credited': '银行退还手续费',
    deposit: '银行充值',
    received: '转账收款',
    paid: '付款',
  },
);

const t = defineMessages(
  {
    sale: { cash: 'Paid in cash', terminal: 'Paid by card terminal', partner: 'Paid by partners' },
    refund: { cash: 'Cash refund', terminal: 'Card terminal refund', partner: 'Refund to a partner’s voucher' },
    cardCash: 'Cash for a cancelled gift card',
    takenBack: 'Direct debit refunded',
    till: (tag: string) => `Till ${tag}`,
  },
  {
    sale: { cash: '现金收款', terminal: '刷卡收款', partner: '收到合作方补贴' },
    refund: { cash: '现金退款', terminal: '刷卡退款', partner: '退回合作方卡券' },
    cardCash: '退卡退现金',
    takenBack: '代扣已退回',
    till: (tag) => `收银台 ${tag}`,
  },
);

export function eventText({ kind, tender = 'wallet', channel, sale, voucher }: Line): string {
  if (kind !== 'sale' && kind !== 'refund') return kindNames[kind];
  if (kind === 'refund' && tender === 'cash' && voucher) return t.cardCash;
  if (tender !== 'wallet') return t[kind][tender];
  if (kind === 'refund') return channel === 'direct-debit' ? t.takenBack : kindNames.refund;
  return channel === 'transfer' && !sale ? kindNames.received : kindNames.sale;
}

export function tillName({ tills }: Report, tag: string): string {
  const name = tills.find(({ till }) => till === tag)?.name ?? '';
  return name || t.till(tag);
}

export const unitOfTotals = ({ asset, decimals, name, is_currency }: Api['SalesTotals']): Unit => ({
  asset,
  decimals,
  name,
  kind: is_currency ? 'currency' : 'points',
});

export const isMoney = (report: Report, { asset }: Line): boolean => unitIn(report, asset).kind === 'currency';

/** A report has totals for the asset of each of its lines, and `readerOf` loads the other currencies that it names. */
export function unitIn({ totals }: Report, asset: string): Unit {
  const own = totals.find((each) => each.asset === asset);
  return own ? unitOfTotals(own) : (loadedUnits.get(asset) ?? { asset, decimals: 0 });
}

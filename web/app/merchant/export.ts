// CSV files for spreadsheets: plain decimal amounts, local times, and headings in the user's language.
import { decimalText, type Unit } from '../shared/format.ts';
import { csv, download } from '../shared/files.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import type { Activity } from './activity.ts';
import { type Campaign, quantityUnit } from './campaigns.ts';
import { figures, statusText } from './figures.tsx';

const t = defineMessages(
  {
    time: 'Time',
    event: 'Event',
    code: 'Code',
    name: 'Campaign',
    status: 'Status',
    until: 'Valid until',
    quantity: 'Quantity',
    customer: 'Customer',
    shop: 'Shop',
    sale: 'Sale',
    bill: 'Bill',
    discount: 'Discount',
    amount: 'Amount',
    currency: 'Currency',
    gross: 'Gross',
    fee: 'Fee',
    net: 'Net',
    till: 'Till',
    sold: 'Card sold',
    returned: 'Redeemed, then returned',
  },
  {
    time: '时间',
    event: '类型',
    code: '活动编号',
    name: '活动名称',
    status: '状态',
    until: '有效期至',
    quantity: '数量',
    customer: '顾客账号',
    shop: '门店账号',
    sale: '销售单号',
    bill: '消费金额',
    discount: '优惠金额',
    amount: '金额',
    currency: '币种',
    gross: '销售额',
    fee: '手续费',
    net: '净额',
    till: '收银台',
    sold: '售卡',
    returned: '核销后退券',
  },
);

/** Local time in the form that spreadsheets read as a date in every locale: 2027-01-31 18:05:00. */
export function timestamp(time: number | string): string {
  const offset = new Date(Number(time)).getTimezoneOffset() * 60_000;
  return new Date(Number(time) - offset).toISOString().slice(0, 19).replace('T', ' ');
}

const decimal = (units: bigint | string | undefined, unit: Unit | undefined): string =>
  units === undefined || !unit ? '' : decimalText(units, unit.decimals);

export function save(name: string, rows: string[][]): void {
  download(`${name}-${timestamp(ledgerNow()).slice(0, 10)}.csv`, csv(rows), 'text/csv');
}

export function exportCampaigns(campaigns: Campaign[]): void {
  const quantities = ['issued', 'stock', 'offered', 'onSale', 'claimed', 'redeemed'] as const;
  save('campaigns', [
    [t.code, t.name, t.status, t.until, ...quantities.map((figure) => figures[figure]), figures.discounts, t.currency],
    ...campaigns.map((campaign) => [
      campaign.asset,
      campaign.name,
      statusText(campaign),
      campaign.voucher ? timestamp(campaign.voucher.terms.until) : '',
      ...quantities.map((figure) => decimal(campaign[figure], quantityUnit(campaign))),
      decimal(campaign.discounts, campaign.voucher?.currency),
      campaign.voucher?.currency.asset ?? '',
    ]),
  ]);
}

export function exportActivity(campaign: Campaign, activity: Activity[]): void {
  const currency = campaign.voucher?.currency;
  save(campaign.asset, [
    [t.time, t.event, t.name, t.quantity, t.customer, t.shop, t.sale, t.bill, t.discount, t.currency],
    ...activity.map(({ time, kind, units, customer = '', shop = '', sale = '', bill, discount }) => [
      timestamp(time),
      kind === 'returned' || kind === 'sold' ? t[kind] : figures[kind],
      campaign.name,
      decimal(units, quantityUnit(campaign)),
      customer,
      shop,
      sale,
      decimal(bill, currency),
      decimal(discount, currency),
      currency?.asset ?? '',
    ]),
  ]);
}

export interface SaleLine {
  time: number;
  event: string;
  name?: string;
  customer?: string;
  shop: string;
  sale?: string;
  bill?: string;
  amount: string;
  unit: Unit;
  /** What it adds to sales: negative for a refund, and absent for anything else. */
  gross?: bigint;
  /** Negative for a credit, and absent if it is unknown. */
  fee?: bigint;
  till?: string;
}

export function exportSales(lines: SaleLine[]): void {
  save('sales', [
    [t.time, t.event, t.name, t.customer, t.shop, t.sale, t.bill, t.amount, t.currency, t.gross, t.fee, t.net, t.till],
    ...lines.map(({ time, event, name = '', customer = '', shop, sale = '', bill, amount, unit, gross, fee, till = '' }) => [
      timestamp(time),
      event,
      name,
      customer,
      shop,
      sale,
      decimal(bill, unit),
      decimal(amount, unit),
      unit.asset,
      decimal(gross, unit),
      decimal(fee, unit),
      decimal(gross === undefined || fee === undefined ? undefined : gross - fee, unit),
      till,
    ]),
  ]);
}

// CSV files for spreadsheets: plain decimal amounts, and headings in the user's language.
import { decimalText, type Unit } from '../shared/format.ts';
import { csv, download } from '../shared/files.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import type { Activity } from './activity.ts';
import { type Campaign, quantityUnit } from './campaigns.ts';
import { figures, statusText } from './figures.tsx';
import { timestamp } from './periods.ts';
import {
  channelNames,
  eventText,
  isMoney,
  type Line,
  type Report,
  tenderNames,
  tillName,
  unitIn,
} from './report-words.ts';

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
    tender: 'Tender',
    channel: 'Channel',
    description: 'Description',
    zone: 'Time zone',
    sold: 'Card sold',
    returned: 'Redeemed, then returned',
    pointsBack: 'Refunded',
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
    tender: '支付方式',
    channel: '渠道',
    description: '说明',
    zone: '时区',
    sold: '售卡',
    returned: '核销后退券',
    pointsBack: '积分退回',
  },
);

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
  const events = { ...figures, sold: t.sold, returned: campaign.kind === 'points' ? t.pointsBack : t.returned };
  save(campaign.asset, [
    [t.time, t.event, t.name, t.quantity, t.customer, t.shop, t.sale, t.bill, t.discount, t.currency],
    ...activity.map(({ time, kind, units, customer = '', shop = '', sale = '', bill, discount }) => [
      timestamp(time),
      events[kind],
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

/** Spreadsheets refer to columns by position, so a new one goes last. */
export function exportSales(shop: string, report: Report): void {
  const zone = report.time_zone;
  const row = (line: Line): string[] => {
    const { kind, partner = shop, till, tender, channel } = line;
    const unit = unitIn(report, line.asset);
    // A spreadsheet sums a column whatever its units, so points stay out of the sales.
    const [gross, net] = isMoney(report, line) ? [line.gross, line.net] : [];
    return [
      timestamp(line.time, zone),
      eventText(line),
      line.name ?? '',
      line.customer ?? '',
      kind === 'paid-to-partner' || kind === 'returned-by-partner' ? partner : shop,
      line.sale ?? '',
      decimal(line.bill, unit),
      decimal(line.amount, unit),
      line.asset,
      ...[gross, line.fee, net].map((amount) => decimal(amount, unit)),
      till ? tillName(report, till) : '',
      tender ? tenderNames[tender] : '',
      channel ? channelNames[channel] : '',
      line.text ?? '',
      zone,
    ];
  };
  const headings = [
    ...[t.time, t.event, t.name, t.customer, t.shop, t.sale, t.bill, t.amount, t.currency, t.gross, t.fee, t.net],
    ...[t.till, t.tender, t.channel, t.description, t.zone],
  ];
  const days = [Number(report.from), Number(report.until) - 1].map((time) => timestamp(time, zone).slice(0, 10));
  download(`sales-${days.join('-to-')}.csv`, csv([headings, ...report.lines.map(row)]), 'text/csv');
}

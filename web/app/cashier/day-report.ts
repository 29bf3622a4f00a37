// The wording of a period's takings, for the screen, the printer and a spreadsheet.
import { csv, download } from '../shared/files.ts';
import { dateTime, decimalText, money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { type Close, expectedCash, type Item, type Kind, KINDS, netOf, signOf, type Total } from './day.ts';
import type { Slip } from './paper.tsx';

export const kindNames = defineMessages<Record<Kind | Item, string>>(
  {
    cash: 'Cash',
    cashRefund: 'Cash refunds',
    terminal: 'Card terminal',
    terminalRefund: 'Card terminal refunds',
    wallet: 'Wallet payments',
    walletRefund: 'Wallet refunds',
    deskRefund: 'Cash for cancelled gift cards',
    cardSpent: 'Paid by gift card',
    cardRefund: 'Refunds to gift cards',
    voucher: 'Voucher discounts',
    voucherReturned: 'Vouchers redeemed and returned',
    card: 'Gift cards sold',
    void: 'Voided sales',
    partner: 'Paid by partners',
    partnerRefund: 'Refunds to partners',
    refundReturned: 'Refunds that came back',
    discountReturned: 'Vouchers returned',
    pointsSpent: 'Paid with points',
    pointsRefund: 'Refunds in points',
  },
  {
    cash: '现金',
    cashRefund: '现金退款',
    terminal: '刷卡',
    terminalRefund: '刷卡退款',
    wallet: '卡包收款',
    walletRefund: '卡包退款',
    deskRefund: '退卡退现金',
    cardSpent: '礼品卡支付',
    cardRefund: '退回礼品卡',
    voucher: '卡券优惠',
    voucherReturned: '核销后退券',
    card: '售出礼品卡',
    void: '作废订单',
    partner: '合作商家支付',
    partnerRefund: '退还合作商家',
    refundReturned: '被退回的退款',
    discountReturned: '退券',
    pointsSpent: '积分抵扣',
    pointsRefund: '退回积分',
  },
);

const t = defineMessages(
  {
    title: (shop: string) => `${shop}: day report`,
    from: 'From',
    until: 'Until',
    incomplete: 'Incomplete',
    missing: 'Payments on the ledger may be missing',
    thisTill: (name: string) => `${name} (this till)`,
    otherTill: (name: string) => `${name} (without cash and card terminal)`,
    noTill: 'Not at a till',
    counted: (name: string, count: number) => `${name} (${count})`,
    net: 'Net takings',
    drawer: 'Cash drawer',
    float: 'Opening float',
    expected: 'Cash expected',
    cashCounted: 'Cash counted',
    difference: 'Difference',
    columns: ['from', 'until', 'till', 'item', 'count', 'amount', 'asset'],
  },
  {
    title: (shop) => `${shop} 日结单`,
    from: '开始时间',
    until: '截止时间',
    incomplete: '数据不完整',
    missing: '账本上的收付款可能缺失',
    thisTill: (name) => `${name}（本机）`,
    otherTill: (name) => `${name}（不含现金和刷卡）`,
    noTill: '非收银台收款',
    counted: (name, count) => `${name}（${count}）`,
    net: '净收款',
    drawer: '钱箱',
    float: '备用金',
    expected: '应有现金',
    cashCounted: '实点现金',
    difference: '差额',
    columns: ['开始时间', '截止时间', '收银台', '项目', '笔数', '金额', '币种'],
  },
);

type Section = Slip['sections'][number];

export const unitsOf = (totals: { unit: Unit }[]): Unit[] => [
  ...new Map(totals.map(({ unit }) => [unit.asset, unit])).values(),
];

const signed = ({ kind, item, amount }: Total): bigint =>
  signOf(kind) < 0n || kind === 'cardRefund' || item === 'discountReturned' ? -BigInt(amount) : BigInt(amount);

export const labelOf = ({ kind, item }: Pick<Total, 'kind' | 'item'>): string => kindNames[item ?? kind];

export const signedMoney = (amount: bigint, unit: Unit): string =>
  amount < 0n ? `−${money(-amount, unit)}` : money(amount, unit);

export function tillRows(totals: Total[]): Section['rows'] {
  const row = (total: Total) =>
    total.kind === 'void'
      ? ([kindNames.void, String(total.count)] as const)
      : ([t.counted(labelOf(total), total.count), signedMoney(signed(total), total.unit)] as const);
  const byItem = [...totals].sort(({ item: left = '' }, { item: right = '' }) => left.localeCompare(right));
  const sorted = KINDS.flatMap((kind) => byItem.filter((total) => total.kind === kind));
  return [
    ...sorted.filter(({ kind }) => signOf(kind) !== 0n).map(row),
    ...unitsOf(totals).map((unit) => [t.net, signedMoney(netOf(totals, unit.asset), unit)] as const),
    ...sorted.filter(({ kind }) => signOf(kind) === 0n).map(row),
  ];
}

type Figures = Pick<Close, 'tag' | 'totals' | 'names'>;

const nameOf = ({ names }: Figures, tag: string): string => (tag === '' ? t.noTill : names[tag] || tag);

/** This till first, then the others, then money that names no till. */
export function tillSections(figures: Figures): Section[] {
  const others = new Set(figures.totals.map(({ tag }) => tag).filter((tag) => tag !== figures.tag && tag !== ''));
  const heading = (tag: string): string =>
    tag === '' ? t.noTill : (tag === figures.tag ? t.thisTill : t.otherTill)(nameOf(figures, tag));
  return [figures.tag, ...[...others].sort(), '']
    .map((tag) => ({ heading: heading(tag), rows: tillRows(figures.totals.filter((total) => total.tag === tag)) }))
    .filter(({ rows }) => rows.length > 0);
}

export const periodSection = ({
  from,
  until,
  isIncomplete,
}: Pick<Close, 'from' | 'until' | 'isIncomplete'>): Section => ({
  rows: [
    [t.from, dateTime(from.journal)],
    [t.until, dateTime(until.journal)],
    ...(isIncomplete ? [[t.incomplete, t.missing] as const] : []),
  ],
});

function drawerLines(close: Close): { label: string; amount: bigint; unit: Unit }[] {
  return close.cash.flatMap((count) => {
    const { unit } = count;
    const [expected, counted] = [expectedCash(close.totals, count), BigInt(count.counted)];
    return [
      { label: t.float, amount: BigInt(count.float), unit },
      { label: t.expected, amount: expected, unit },
      { label: t.cashCounted, amount: counted, unit },
      { label: t.difference, amount: counted - expected, unit },
    ];
  });
}

export function closeSlip(shop: string, close: Close): Slip {
  const rows = drawerLines(close).map(({ label, amount, unit }) => [label, signedMoney(amount, unit)] as const);
  const drawer = rows.length > 0 ? [{ heading: t.drawer, rows }] : [];
  return { title: t.title(shop), sections: [periodSection(close), ...tillSections(close), ...drawer] };
}

export function exportClose(close: Close): void {
  const [from = '', until = ''] = [close.from, close.until].map(({ journal }) => new Date(journal).toISOString());
  const row = (tag: string, item: string, count: string, amount: bigint, { decimals, asset }: Unit): string[] => [
    from,
    until,
    nameOf(close, tag),
    item,
    count,
    decimalText(amount, decimals),
    asset,
  ];
  const rows = [
    ...close.totals.map((each) => row(each.tag, labelOf(each), String(each.count), signed(each), each.unit)),
    ...drawerLines(close).map(({ label, amount, unit }) => row(close.tag, label, '', amount, unit)),
    ...(close.isIncomplete ? [[from, until, '', `${t.incomplete}: ${t.missing}`, '', '', '']] : []),
  ];
  download(`day-${until.slice(0, 10)}-${close.tag}.csv`, csv([t.columns, ...rows]), 'text/csv');
}

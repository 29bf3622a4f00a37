// Redemptions and counter payments of a period, with their export, and refunds of those payments.
import { useState } from 'preact/hooks';
import {
  isRefund,
  isSalePayment,
  loadBookings,
  loadRedemptions,
  type Payment,
  type Redemption,
  startOfDay,
  sum,
  totalsText,
} from '../cashier/takings.ts';
import { UserError } from '../shared/errors.ts';
import { dateTime, decimalText, money } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { isAt, otherBanks } from '../shared/other-banks.ts';
import { checkSimilar, SimilarPaymentError } from '../shared/similar.ts';
import { Button, ConfirmSheet, Empty, Field, Loaded, Row, Segmented, Stat, Text, toast } from '../shared/ui/index.ts';
import { SimilarQuestion } from '../shared/ui/similar-question.tsx';
import type { Desk } from './desk.ts';
import { exportSales, type SaleLine } from './export.ts';
import { FieldErrors, readAmount } from './inputs.ts';
import { apply, type Shop } from './session.ts';

const t = defineMessages(
  {
    period: 'Period',
    days: (days: number) => (days === 1 ? 'Today' : days === 365 ? 'Year' : `${days} days`),
    own: 'Own vouchers',
    atPartner: 'Paid to partners',
    forPartner: 'Paid by partners',
    returned: 'Redeemed, then returned',
    payment: 'Paid by QR code',
    refunded: 'Refund',
    search: 'Find a sale number',
    export: 'Export CSV',
    none: 'No sales in this period',
    refund: 'Refund',
    refundTitle: 'Refund this payment?',
    refundAmount: 'Amount to refund',
    confirm: 'Confirm the refund',
    atMost: (amount: string) => `At most ${amount} is left to refund.`,
    customer: 'To',
    sale: 'Sale',
    done: (amount: string) => `Refunded ${amount}`,
    pending: (amount: string) => `Sent ${amount} to the customer’s bank. If it refuses, the amount comes back.`,
  },
  {
    period: '时间范围',
    days: (days) => (days === 1 ? '今日' : days === 365 ? '近一年' : `近 ${days} 天`),
    own: '本店核销自家券',
    atPartner: '补贴给合作门店',
    forPartner: '收到合作方补贴',
    returned: '核销后退券',
    payment: '二维码收款',
    refunded: '退款',
    search: '搜索销售单号',
    export: '导出 CSV',
    none: '这段时间没有交易',
    refund: '退款',
    refundTitle: '退还这笔款项？',
    refundAmount: '退款金额',
    confirm: '确认退款',
    atMost: (amount) => `最多还可退 ${amount}。`,
    customer: '退至',
    sale: '单号',
    done: (amount) => `已退款 ${amount}`,
    pending: (amount) => `${amount} 已发往顾客的银行；如被拒收，款项将退回。`,
  },
);

const PAGE_SIZE = 50;

type Kind = 'own' | 'atPartner' | 'forPartner' | 'returned' | 'payment' | 'refunded';
type Line = Omit<SaleLine, 'event'> & { key: string; kind: Kind; refundable?: Refundable };

interface Refundable {
  payment: Payment;
  left: bigint;
  sequence: number;
}

async function loadLines(shop: Shop, ownAssets: string[], days: number): Promise<Line[]> {
  const from = startOfDay(days - 1);
  const [redemptions, bookings] = await Promise.all([loadRedemptions(shop, { from }), loadBookings(shop, { from })]);
  const kindOf = ({ status, merchant, asset }: Redemption): Kind => {
    if (status === 'reversed') return 'returned';
    if (merchant !== shop.account) return 'atPartner';
    return ownAssets.includes(asset) ? 'own' : 'forPartner';
  };
  const refunds = bookings.filter(isRefund);
  const refundableOf = (payment: Payment): Refundable | undefined => {
    const earlier = refunds.filter(({ returns }) => returns === payment.payment);
    const left = BigInt(payment.amount) - sum(earlier.map(({ amount }) => amount));
    return left > 0n ? { payment, left, sequence: earlier.length + 1 } : undefined;
  };
  const ofBooking = (kind: Kind, { payment, time, counterparty, end_to_end_id, amount, unit }: Payment): Line => ({
    key: `${kind}:${payment}`,
    kind,
    time: Number(time),
    customer: counterparty,
    shop: shop.account,
    sale: end_to_end_id,
    amount,
    unit,
  });
  return [
    ...redemptions.map((each): Line => ({
      key: each.code,
      kind: kindOf(each),
      time: Number(each.at),
      name: each.name,
      customer: each.holder,
      shop: each.merchant,
      sale: each.sale,
      bill: each.spend,
      amount: each.paid,
      unit: each.unit,
    })),
    ...bookings
      .filter(isSalePayment)
      .map((each) => ({ ...ofBooking('payment', each), refundable: refundableOf(each) })),
    ...refunds.map((each) => ofBooking('refunded', each)),
  ].sort((left, right) => right.time - left.time);
}

function RefundSheet({ shop, refundable, onClose }: { shop: Shop; refundable: Refundable; onClose: () => void }) {
  const { payment, left, sequence } = refundable;
  const [since] = useState(Date.now);
  const [text, setText] = useState(decimalText(left, payment.unit.decimals));
  const [accepted, setAccepted] = useState<string>();
  const errors = new FieldErrors<'amount'>();
  const amount = errors.read('amount', () => {
    const wanted = readAmount(text, payment.unit.decimals);
    if (wanted > left) throw new UserError(t.atMost(money(left, payment.unit)));
    return wanted;
  });
  const refund = useAction(async () => {
    if (!amount) return;
    const original = {
      id: payment.payment,
      payer: payment.counterparty ?? '',
      payee: shop.account,
      asset: payment.asset,
      amount: BigInt(payment.amount),
      time: BigInt(payment.time),
      endToEndId: payment.end_to_end_id,
    };
    const { payer: to, asset, endToEndId } = original;
    const pays = { from: shop.account, to, asset, amount, endToEndId };
    const isOutbound = isAt(await otherBanks(shop.client, shop.account, [to]), to);
    await apply(shop, {
      id: `refund:${payment.payment}:${sequence}:${amount}`,
      since,
      route: 'sales',
      check: () => checkSimilar(shop.client, pays, ledgerNow(), accepted),
      instructions: [
        { type: 'PaymentReturn', original, action: { type: 'Return', amount, sequence }, code: '', reason: '' },
      ],
    });
    toast((isOutbound ? t.pending : t.done)(money(amount, payment.unit)));
    onClose();
  });
  const stop = refund.error instanceof SimilarPaymentError ? refund.error : undefined;
  return (
    <ConfirmSheet
      title={t.refundTitle}
      facts={[
        [t.customer, payment.counterparty],
        [t.sale, <Text key="sale">{payment.end_to_end_id}</Text>],
      ]}
      confirm={t.confirm}
      busy={refund.busy}
      error={stop ? undefined : refund.error}
      onConfirm={() => refund.run()}
      onClose={onClose}
    >
      <Field
        label={t.refundAmount}
        inputMode="decimal"
        suffix={payment.asset}
        error={errors.of.amount}
        value={text}
        onValue={setText}
      />
      {stop && <SimilarQuestion stop={stop} accepted={accepted} onAccept={setAccepted} />}
    </ConfirmSheet>
  );
}

export function Sales({ shop, portfolio }: Desk) {
  const [days, setDays] = useState(7);
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(PAGE_SIZE);
  const [refundable, setRefundable] = useState<Refundable>();
  const loaded = useLoad(
    () =>
      loadLines(
        shop,
        portfolio.campaigns.map(({ asset }) => asset),
        days,
      ),
    [days],
  );
  return (
    <div class="stack">
      <Segmented
        label={t.period}
        items={[1, 7, 30, 365].map((each) => ({ id: String(each), label: t.days(each) }))}
        current={String(days)}
        onSelect={(id) => setDays(Number(id))}
      />
      <Loaded of={loaded}>
        {(all) => {
          if (all.length === 0) return <Empty icon="list" title={t.none} />;
          const lines = all.filter(({ sale = '' }) => sale.toUpperCase().includes(search.trim().toUpperCase()));
          const save = (): void => exportSales(lines.map((line) => ({ ...line, event: t[line.kind] })));
          return (
            <>
              <div class="card desk-stats desk-stats-wide">
                {(['own', 'payment', 'atPartner', 'forPartner'] as const).map((kind) => (
                  <Stat
                    key={kind}
                    label={t[kind]}
                    value={totalsText(
                      all.filter((line) => line.kind === kind),
                      ({ amount }) => amount,
                    )}
                  />
                ))}
              </div>
              <section class="card stack">
                <Field label={t.search} value={search} onValue={setSearch} />
                <ul class="list desk-list">
                  {lines.slice(0, limit).map((line) => (
                    <Row
                      key={line.key}
                      title={<Text>{line.name ?? t[line.kind]}</Text>}
                      detail={
                        <Text>
                          {[line.name && t[line.kind], dateTime(line.time), line.sale].filter(Boolean).join(' · ')}
                        </Text>
                      }
                      value={
                        line.kind === 'returned' ? (
                          <s>{money(line.amount, line.unit)}</s>
                        ) : (
                          money(line.amount, line.unit)
                        )
                      }
                    >
                      {shop.isOwner && line.refundable && (
                        <Button kind="secondary" small onClick={() => setRefundable(line.refundable)}>
                          {t.refund}
                        </Button>
                      )}
                    </Row>
                  ))}
                </ul>
                {lines.length > limit && (
                  <Button kind="quiet" onClick={() => setLimit(limit + PAGE_SIZE)}>
                    {common.more}
                  </Button>
                )}
                <Button kind="secondary" icon="download" onClick={save}>
                  {t.export}
                </Button>
              </section>
            </>
          );
        }}
      </Loaded>
      {refundable && (
        <RefundSheet
          shop={shop}
          refundable={refundable}
          onClose={() => {
            setRefundable(undefined);
            loaded.reload();
          }}
        />
      )}
    </div>
  );
}

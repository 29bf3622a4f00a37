// The day's totals for all of the shop's tills, read from the ledger.
import { date, money, time } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Empty, Loaded, Row, Stat, Text } from '../shared/ui/index.ts';
import type { Till } from './session.ts';
import { isRefund, isSalePayment, loadBookings, loadRedemptions, startOfDay, totalsText } from './takings.ts';

const t = defineMessages(
  {
    scope: (day: string) => `All tills of this shop, ${day}`,
    discounts: 'Voucher discounts',
    vouchers: (count: number) => (count === 1 ? '1 voucher' : `${count} vouchers`),
    payments: 'Paid by QR code',
    paymentCount: (count: number) => (count === 1 ? '1 payment' : `${count} payments`),
    returned: 'Redeemed today and returned',
    refunded: 'Refunds paid',
    wasReturned: 'returned',
    none: 'No sales yet today',
  },
  {
    scope: (day) => `${day}，本店全部收银台`,
    discounts: '卡券优惠',
    vouchers: (count) => `${count} 张`,
    payments: '二维码收款',
    paymentCount: (count) => `${count} 笔`,
    returned: '今日核销后退券',
    refunded: '退款',
    wasReturned: '已退券',
    none: '今天还没有交易',
  },
);

async function loadToday(till: Till) {
  const from = startOfDay();
  const [all, bookings] = await Promise.all([loadRedemptions(till, { from }), loadBookings(till, { from })]);
  const redemptions = all.filter(({ merchant }) => merchant === till.account);
  return { from, redemptions, payments: bookings.filter(isSalePayment), refunds: bookings.filter(isRefund) };
}

export function Today({ till, onOpen }: { till: Till; onOpen: (sale: string) => void }) {
  const today = useLoad(() => loadToday(till), [till.account], { every: 15_000 });
  return (
    <Loaded of={today}>
      {({ from, redemptions, payments, refunds }) => {
        const kept = redemptions.filter(({ status }) => status === 'redeemed');
        const returned = redemptions.filter(({ status }) => status === 'reversed');
        const lines = [
          ...redemptions.map(({ code, name, at, sale, paid, unit, status }) => ({
            key: code,
            title: name,
            at,
            sale,
            value: `−${money(paid, unit)}`,
            isReturned: status === 'reversed',
          })),
          ...payments.map(({ payment, time: at, end_to_end_id: sale, amount, unit }) => ({
            key: payment,
            title: t.payments,
            at,
            sale,
            value: money(amount, unit),
            isReturned: false,
          })),
        ].sort((left, right) => Number(right.at) - Number(left.at));
        return (
          <div class="stack">
            <p class="muted">{t.scope(date(from))}</p>
            <div class="card till-totals">
              <Stat label={t.discounts} value={totalsText(kept, ({ paid }) => paid)} detail={t.vouchers(kept.length)} />
              <Stat
                label={t.payments}
                value={totalsText(payments, ({ amount }) => amount)}
                detail={t.paymentCount(payments.length)}
              />
              <Stat
                label={t.returned}
                value={totalsText(returned, ({ paid }) => paid)}
                detail={t.vouchers(returned.length)}
              />
              <Stat
                label={t.refunded}
                value={totalsText(refunds, ({ amount }) => amount)}
                detail={t.paymentCount(refunds.length)}
              />
            </div>
            {lines.length === 0 ? (
              <Empty icon="list" title={t.none} />
            ) : (
              <ul class="list">
                {lines.map(({ key, title, at, sale, value, isReturned }) => (
                  <Row
                    key={key}
                    title={<Text>{title}</Text>}
                    detail={<Text>{[time(at), sale, isReturned && t.wasReturned].filter(Boolean).join(' · ')}</Text>}
                    value={isReturned ? <s>{value}</s> : value}
                    onClick={() => onOpen(sale ?? key)}
                  />
                ))}
              </ul>
            )}
          </div>
        );
      }}
    </Loaded>
  );
}

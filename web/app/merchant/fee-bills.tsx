// The shop's daily bills, and what Sales says about them.
import { startOfDay, totalsText } from '../cashier/takings.ts';
import { date, money, utcOffsetText } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Badge, Loading, Notice, Row } from '../shared/ui/index.ts';
import { type Bill, type Fees, loadFees, owedOf } from './fee-reads.ts';
import type { Shop } from './session.ts';

const DAYS = 30;

const t = defineMessages(
  {
    title: 'Daily bills',
    zone: 'A bill covers a day in your bank’s time zone, which can differ from the days in Sales.',
    none: `No fees in the last ${DAYS} days.`,
    open: 'Day not ended',
    due: 'Unpaid',
    settled: 'Settled',
    differs: 'Paid differently',
    sales: (gross: string) => `Sales ${gross}`,
    credits: (refunds: string, credits: string) => `${credits} credited for refunds of ${refunds}`,
    paid: (amount: string) => `${amount} was paid. Ask your bank about the difference.`,
    returned: (amount: string) => `Your bank returned ${amount}.`,
    writtenOff: 'Your bank waived this bill.',
    paidSeparately: 'Paid separately.',
    overlapping: 'No fees: two tariffs applied at once.',
    unreadable: 'No fees: the mandate stated no tariff of your bank.',
    arrears: (amount: string, since: string) =>
      `Unpaid fees since ${since}: ${amount}. Your bank collects them at its next billing, if your balance and mandate allow.`,
    credit: (amount: string) => `Your bank has yet to credit you ${amount} of fees for refunds.`,
    offer: 'Your bank offers a tariff that you have not accepted.',
    review: 'Review the tariff',
    unknown: 'This service cannot calculate your fees now. It may be behind, or lack older payments.',
  },
  {
    title: '每日账单',
    zone: '账单按银行所用时区划分日期，可能与“交易明细”中的日期不同。',
    none: `近 ${DAYS} 天没有手续费。`,
    open: '当日未结束',
    due: '未结清',
    settled: '已结清',
    differs: '金额不符',
    sales: (gross) => `销售额 ${gross}`,
    credits: (refunds, credits) => `退款 ${refunds}，退还手续费 ${credits}`,
    paid: (amount) => `实付 ${amount}，差额请咨询银行。`,
    returned: (amount) => `银行已退回 ${amount}。`,
    writtenOff: '银行已免除此账单。',
    paidSeparately: '已另行支付。',
    overlapping: '两份费率同时生效，当日不计费。',
    unreadable: '代扣协议中不是银行提供的费率，当日不计费。',
    arrears: (amount, since) => `自 ${since} 起未付手续费 ${amount}。余额充足且代扣协议有效时，银行将在下次结算时扣收。`,
    credit: (amount) => `银行尚有 ${amount} 手续费待退还。`,
    offer: '银行提供了一份费率，您尚未接受。',
    review: '查看费率',
    unknown: '暂时无法计算手续费：该服务可能尚未同步，或缺少较早的交易。',
  },
);

const TONES = { open: 'info', due: 'warning', settled: 'success', differs: 'danger' } as const;

/** The bank's date, whatever the device's time zone. */
const dayText = (bill: Bill): string => `${date(Date.parse(`${bill.date}T12:00`))} (${utcOffsetText(bill.utc_offset)})`;

function Arrears({ bills }: { bills: Bill[] }) {
  const due = bills.filter(({ status }) => status === 'due').sort((left, right) => left.date.localeCompare(right.date));
  const [debts, credits] = [due.filter((bill) => owedOf(bill) > 0n), due.filter((bill) => owedOf(bill) < 0n)];
  const total = (some: Bill[], sign: bigint): string => totalsText(some, (bill) => String(sign * owedOf(bill)), undefined);
  return (
    <>
      {debts[0] && <Notice tone="warning">{t.arrears(total(debts, 1n), dayText(debts[0]))}</Notice>}
      {credits[0] && <Notice>{t.credit(total(credits, -1n))}</Notice>}
    </>
  );
}

export function FeeNotices({ fees }: { fees: Fees }) {
  return (
    <>
      <Arrears bills={fees.bills} />
      {fees.offers.some(({ accept }) => accept.length > 0) && (
        <Notice>
          {t.offer} <a href="#/fees">{t.review}</a>
        </Notice>
      )}
    </>
  );
}

function BillRow({ bill }: { bill: Bill }) {
  const { gross, refunds, credits, status, fault, collected = '0', credited = '0', unit } = bill;
  const details = [
    t.sales(money(gross, unit)),
    refunds !== '0' && t.credits(money(refunds, unit), money(credits, unit)),
    status === 'differs' && t.paid(money(BigInt(collected) - BigInt(credited), unit)),
    fault && t[fault],
    bill.returned && t.returned(money(bill.returned, unit)),
    bill.manual && (bill.manual === 'paid' ? t.paidSeparately : t.writtenOff),
  ];
  const title = (
    <>
      {dayText(bill)} <Badge tone={TONES[status]}>{t[status]}</Badge>
    </>
  );
  return <Row title={title} detail={details.filter(Boolean).join(' · ')} value={money(owedOf(bill), unit)} />;
}

export function Bills({ shop }: { shop: Shop }) {
  const { data, loading } = useLoad(() => loadFees(shop, startOfDay(DAYS - 1)), [shop.account], { every: 60_000 });
  if (!data) return loading ? <Loading /> : <Notice tone="warning">{t.unknown}</Notice>;
  const bills = [...data.bills].sort((left, right) => right.date.localeCompare(left.date));
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      <p class="muted small">{t.zone}</p>
      <Arrears bills={bills} />
      {bills.length === 0 ? (
        <p class="muted">{t.none}</p>
      ) : (
        <ul class="list">
          {bills.map((bill) => (
            <BillRow key={bill.date + bill.unit.asset} bill={bill} />
          ))}
        </ul>
      )}
    </section>
  );
}

// What the vouchers, gift cards and points in customers' hands would cost the shop, and its points' conversions.
// The node's report has every figure.
import type { Api } from '@syndic/sdk';
import { sum } from '../cashier/takings.ts';
import { count, money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Icon, Row, Stat, Text } from '../shared/ui/index.ts';
import { numberText } from './earning-rule.ts';
import { type Report, unitIn } from './report-words.ts';

const t = defineMessages(
  {
    title: 'Outstanding with customers',
    hint: 'The most that it costs you if they use everything.',
    vouchers: (number: string): string => (number === '1' ? '1 voucher' : `${number} vouchers`),
    points: (number: string): string => (number === '1' ? '1 point' : `${number} points`),
    cards: 'Gift card balances',
    noValue: 'No value set',
    held: 'Held by customers now',
    cost: (amount: string) => `Worth ${amount}`,
    converted_in: 'Converted from other points',
    converted_out: 'Converted to other points',
    conversions:
      'Customers can exchange points under the tariffs that your bank agrees with other banks. You honour converted ' +
      'points like your own, and the banks settle with each other. Ask your bank what it passes on to you.',
  },
  {
    title: '顾客手中待兑付',
    hint: '顾客全部使用时，本店最多承担的金额。',
    vouchers: (number) => `${number} 张`,
    points: (number) => `${number} 积分`,
    cards: '礼品卡余额',
    noValue: '未设抵扣比例',
    held: '顾客当前持有',
    cost: (amount) => `可抵扣 ${amount}`,
    converted_in: '由其他积分兑入',
    converted_out: '兑出为其他积分',
    conversions:
      '顾客可按银行之间约定的比例互兑积分。兑入的积分同样由本店兑付，银行之间另行结算；本店可得的补偿请咨询开户银行。',
  },
);

type Points = Api['PointTotals'];

interface Debt {
  asset: string;
  name: string;
  quantity: string;
  currency?: string;
  cost?: string;
}

function debtsIn({ vouchers, cards, points }: Report): Debt[] {
  const isHeld = ({ outstanding }: { outstanding: string }): boolean => outstanding !== '0';
  return [
    ...vouchers.filter(isHeld).map((each) => ({ ...each, quantity: t.vouchers(count(each.outstanding)) })),
    ...cards.filter(({ owed }) => owed !== '0').map((each) => ({ ...each, quantity: t.cards, cost: each.owed })),
    ...points
      .filter(isHeld)
      .map((each) => ({ ...each, quantity: t.points(numberText(each.outstanding, each.decimals)) })),
  ];
}

export function Outstanding({ report }: { report: Report }) {
  const debts = debtsIn(report);
  if (debts.length === 0) return null;
  const totalIn = (currency: string): string =>
    money(sum(debts.flatMap((debt) => (debt.currency === currency && debt.cost) || [])), unitIn(report, currency));
  const totals = [...new Set(debts.flatMap(({ currency }) => currency ?? []))].map(totalIn);
  return (
    <details class="card desk-outstanding" open={totals.length === 0}>
      <summary>
        <Stat label={t.title} value={totals.join(' + ')} detail={totals.length > 0 && t.hint} />
        <Icon name="chevron" />
      </summary>
      <ul class="list">
        {debts.map(({ asset, name, quantity, currency, cost }) => (
          <Row
            key={asset}
            title={<Text>{name}</Text>}
            detail={quantity}
            value={currency && cost ? money(cost, unitIn(report, currency)) : t.noValue}
          />
        ))}
      </ul>
    </details>
  );
}

export const hasConversions = ({ converted_in = '0', converted_out = '0' }: Points): boolean =>
  converted_in !== '0' || converted_out !== '0';

export function HeldPoints({ report, points }: { report: Report; points: Points }) {
  const { outstanding, decimals, currency, cost } = points;
  const detail = currency && cost && t.cost(money(cost, unitIn(report, currency)));
  return <Stat label={t.held} value={numberText(outstanding, decimals)} detail={detail} />;
}

export function Conversions({ points }: { points: Points }) {
  if (!hasConversions(points)) return null;
  return (
    <>
      <div class="desk-stats desk-stats-wide">
        {(['converted_in', 'converted_out'] as const).map((figure) => (
          <Stat key={figure} label={t[figure]} value={numberText(points[figure] ?? '0', points.decimals)} />
        ))}
      </div>
      <p class="muted small">{t.conversions}</p>
    </>
  );
}

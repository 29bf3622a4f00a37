// The node's answer to whether a voucher can be used, and a card that shows it.
import type { Api } from '@syndic/sdk';
import type { ComponentProps, JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { type Load, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Notice, VoucherCard } from '../shared/ui/index.ts';
import { acceptingShops } from '../shared/voucher-shops.ts';
import { withCard } from '../shared/voucher.ts';
import { useWallet } from './context.ts';

export type Availability = Api['VoucherCard'];

const t = defineMessages(
  {
    now: 'Can be used now.',
    partly: 'Only part of its value can be used.',
    later: 'Cannot be used at present.',
    never: 'Can no longer be used.',
    notYet: (time: string) => `You can use it from ${time}.`,
    unagreed: 'A shop that has not agreed may refuse it.',
    unknown: 'Whether it can be used could not be checked.',
    stamp: 'Unusable',
    space: ' ',
  },
  {
    now: '现在可用。',
    partly: '只能使用部分面值。',
    later: '暂时无法使用。',
    never: '已无法使用。',
    notYet: (time) => `${time} 起可用。`,
    unagreed: '未同意受理的门店可能拒收。',
    unknown: '暂时无法确认是否可用。',
    stamp: '已失效',
    space: '',
  },
);

const obstacles = defineMessages<Record<string, string>>(
  {
    'fund-cannot-pay': 'The account that owes it cannot pay.',
    'shop-unavailable': 'The shop cannot receive payments.',
    'holder-restricted': 'Your account or this card is frozen or closed.',
    expired: 'This voucher has expired.',
    'budget-spent': 'Too little is left of the campaign’s budget.',
    'holder-limit': 'You have used as many as one customer may.',
    'shop-closed': 'The shop’s account is closed.',
    'fund-closed': 'The account that owes it is closed.',
  },
  {
    'fund-cannot-pay': '兑付方的账户无法付款。',
    'shop-unavailable': '门店目前无法收款。',
    'holder-restricted': '你的账户或这张卡券已被冻结或注销。',
    expired: '该卡券已过期。',
    'budget-spent': '活动剩余预算不足。',
    'holder-limit': '你已达到每人限用次数。',
    'shop-closed': '门店的账户已注销。',
    'fund-closed': '兑付方的账户已注销。',
  },
);

export const hasObstacle = ({ status, obstacle }: Availability): boolean => status !== 'now' || obstacle !== undefined;

export const needsWarning = (answer: Availability): boolean =>
  hasObstacle(answer) || acceptingShops(answer).length === 0;

export function availabilityText(answer: Availability): string {
  const { status, obstacle, terms } = answer;
  if (!hasObstacle(answer)) return needsWarning(answer) ? t.unagreed : t.now;
  const reason = obstacle === 'not-yet-valid' ? t.notYet(dateTime(terms.from)) : obstacles[obstacle ?? ''];
  return [status === 'now' ? t.partly : status === 'never' ? t.never : t.later, reason].filter(Boolean).join(t.space);
}

export function AvailabilityNotice({ answer }: { answer: Availability }): JSX.Element {
  const tone = answer.status === 'never' ? 'danger' : needsWarning(answer) ? 'warning' : 'success';
  return <Notice tone={tone}>{availabilityText(answer)}</Notice>;
}

/** The answer for the wallet's account, and for the units that it holds. */
export function useAvailability(asset: string, every = 5000): Load<Availability> {
  const { account, client } = useWallet();
  const options = { path: { asset }, query: { holder: account } };
  return useLoad(() => client.get('/v1/vouchers/{asset}/availability', options), [asset, account], { every });
}

type CardProps = Omit<ComponentProps<typeof VoucherCard>, 'children'>;

/** A compact card mentions only an obstacle. */
export function CheckedCard({ of, ...card }: CardProps & { of: Pick<Load<Availability>, 'data' | 'error'> }) {
  const answer = of.error ? undefined : of.data;
  const isUnusable = answer?.status === 'never' && answer.obstacle !== 'expired';
  const stamp = card.stamp ?? (isUnusable ? t.stamp : undefined);
  const isShown = answer && (!card.compact || hasObstacle(answer));
  return (
    <VoucherCard {...card} voucher={withCard(card.voucher, of.data)} stamp={stamp}>
      {isShown ? <AvailabilityNotice answer={answer} /> : Boolean(of.error) && <p class="muted small">{t.unknown}</p>}
    </VoucherCard>
  );
}

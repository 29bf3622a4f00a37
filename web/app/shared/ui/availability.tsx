// The node's answer to whether a voucher can be used, in words.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { dateTime } from '../format.ts';
import { defineMessages } from '../i18n.ts';
import { acceptingShops } from '../voucher-shops.ts';
import { Notice } from './feedback.tsx';

export type Availability = Api['VoucherCard'];

const t = defineMessages(
  {
    now: 'Can be used now.',
    partly: 'Only part of its value can be used.',
    limited: (most: number) => `You can use at most ${most}, including any that you have used or already hold.`,
    later: 'Cannot be used at present.',
    never: 'Can no longer be used.',
    notYet: (time: string) => `You can use it from ${time}.`,
    unagreed: 'A shop that has not agreed may refuse it.',
    space: ' ',
  },
  {
    now: '现在可用。',
    partly: '只能使用部分面值。',
    limited: (most) => `每人限用 ${most} 张，已使用和已持有的也计算在内。`,
    later: '暂时无法使用。',
    never: '已无法使用。',
    notYet: (time) => `${time} 起可用。`,
    unagreed: '未同意受理的门店可能拒收。',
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

const needsWarning = (answer: Availability): boolean => hasObstacle(answer) || acceptingShops(answer).length === 0;

export function availabilityText(answer: Availability): string {
  const { status, obstacle, terms } = answer;
  if (!hasObstacle(answer)) return needsWarning(answer) ? t.unagreed : t.now;
  if (status === 'now' && obstacle === 'holder-limit') return t.limited(terms.per_holder ?? 0);
  const reason = obstacle === 'not-yet-valid' ? t.notYet(dateTime(terms.from)) : obstacles[obstacle ?? ''];
  return [status === 'now' ? t.partly : status === 'never' ? t.never : t.later, reason].filter(Boolean).join(t.space);
}

export function AvailabilityNotice({ answer }: { answer: Availability }): JSX.Element {
  const tone = answer.status === 'never' ? 'danger' : needsWarning(answer) ? 'warning' : 'success';
  return <Notice tone={tone}>{availabilityText(answer)}</Notice>;
}

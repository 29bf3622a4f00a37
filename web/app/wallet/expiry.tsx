// Keeps a trade within the period of its vouchers. The node's answer in sale-check.tsx is only about the present.
import type { JSX } from 'preact';
import { UserError } from '../shared/errors.ts';
import { dateTime, relativeTime } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Notice } from '../shared/ui/index.ts';
import type { Sum } from './assets.ts';
import { WEEK } from './context.ts';

export const expiryWords = defineMessages(
  {
    expired: 'This voucher has expired, so it cannot be traded.',
    expiresFirst: 'The voucher expires before this auction ends, so you cannot bid.',
    tooLong: 'The voucher would expire before the winner could use it. Choose a shorter auction, or a fixed price.',
    expires: (time: string, distance: string) => `The voucher that you get expires ${distance}, on ${time}.`,
  },
  {
    expired: '该卡券已过期，无法交易。',
    expiresFirst: '该卡券会在拍卖结束前过期，无法出价。',
    tooLong: '买家拍得后将来不及使用该卡券。请缩短拍卖时长，或改为一口价出售。',
    expires: (time, distance) => `你将获得的卡券${distance}过期（${time}）。`,
  },
);

/** `until`, or the first expiry of a voucher among the sums if that is earlier. */
export const endWithin = (sums: Sum[], until: number): number =>
  Math.min(until, ...sums.map(({ of }) => Number(of.voucher?.terms.until ?? Infinity)));

export const expiresBy = (sums: Sum[], time: number): boolean => endWithin(sums, Infinity) <= time;

/** Checks again at the moment of signing, because a confirmation can stay open for long. */
export function requireUnexpired(sums: Sum[], delivery: number): void {
  if (expiresBy(sums, Math.max(delivery, ledgerNow()))) throw new UserError(expiryWords.expired);
}

/** Tells a buyer when a voucher expires, as a warning if that is within a week. */
export function ExpiryNotice({ sums }: { sums: Sum[] }): JSX.Element | null {
  const [expiry, now] = [endWithin(sums, Infinity), ledgerNow()];
  if (expiry === Infinity) return null;
  const text = expiryWords.expires(dateTime(expiry), relativeTime(expiry, now));
  return expiry - now < WEEK ? <Notice tone="warning">{text}</Notice> : <p class="muted small">{text}</p>;
}

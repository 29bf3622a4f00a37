// What the wallet says about sealed bids.
import type { Api } from '@syndic/sdk';
import { defineMessages, locale } from '../shared/i18n.ts';

export const bidWords = defineMessages(
  {
    space: ' ',
    reminder: 'You have a sealed bid.',
    yourBid: 'Your bid',
    tooLow: (least: string) => `Bid at least ${least}.`,
    shortOfDeposit: (deposit: string) => `You need ${deposit} for the deposit.`,
    seal: 'Place a sealed bid',
    replace: 'Change your bid',
    confirmTitle: 'Confirm your sealed bid',
    confirm: 'Seal the bid',
    lot: 'For sale',
    deposit: 'Deposit',
    window: (from: string, until: string) =>
      `Open this wallet between ${from} and ${until}. It then reveals your bid. Opening it earlier does not count.`,
    forfeit: (deposit: string, bid: string) =>
      `If you miss that period, or have less than ${bid} at that time, you lose the deposit of ${deposit}.`,
    placed: (bid: string) => `Your sealed bid is ${bid}.`,
    calendar: 'Add a reminder to my calendar',
    calendarTitle: 'Open your wallet to reveal your bid',
    revealing: 'Revealing your bid. Keep this page open.',
    revealed: (bid: string) => `Your bid of ${bid} is revealed, and your deposit is released.`,
    missed: 'Your bid was not revealed from this device in time. An unrevealed bid loses its deposit.',
    topUp: (sum: string) => `Your balance does not cover your sealed bid. Add ${sum} before the reveal period ends.`,
    unmatched: 'No unrevealed bid has this amount. It may have been changed or revealed on another device.',
    elsewhere: 'You have a sealed bid that this device does not know. Enter its amount, so that it can be revealed.',
    enter: 'Enter the amount of a bid from another device',
    earlierAmount: 'The amount that you bid',
    keep: 'Reveal this amount',
    open: 'Open the auction',
  },
  {
    space: '',
    reminder: '你有一笔密封出价待揭标。',
    yourBid: '你的出价',
    tooLow: (least) => `出价不能低于 ${least}。`,
    shortOfDeposit: (deposit) => `需要 ${deposit} 作为保证金，当前余额不足。`,
    seal: '密封出价',
    replace: '修改出价',
    confirmTitle: '确认密封出价',
    confirm: '提交出价',
    lot: '拍品',
    deposit: '立即冻结保证金',
    window: (from, until) => `请在 ${from} 至 ${until} 之间打开本卡包，届时会自动揭标。提前打开无效。`,
    forfeit: (deposit, bid) => `错过揭标时段，或届时余额不足 ${bid}，保证金 ${deposit} 将被没收。`,
    placed: (bid) => `你的密封出价为 ${bid}。`,
    calendar: '添加日历提醒',
    calendarTitle: '打开卡包，完成揭标',
    revealing: '正在揭标，请不要关闭页面。',
    revealed: (bid) => `已揭标，你的出价为 ${bid}，保证金已退回。`,
    missed: '本机未能在揭标时段内揭标。未揭标的出价将被没收保证金。',
    topUp: (sum) => `余额不足以支付你的密封出价，请在揭标截止前补足 ${sum}。`,
    unmatched: '没有该金额的待揭标出价，可能已在其他设备上修改或揭标。',
    elsewhere: '你有一笔密封出价不在本机上。请输入当时的出价金额，以便揭标。',
    enter: '补录在其他设备上的出价',
    earlierAmount: '当时的出价金额',
    keep: '按此金额揭标',
    open: '查看拍卖',
  },
);

/** States the reveal period to the second, rounded inwards, so that every time within it is safe. */
export function revealWindowText(auction: Api['Auction']): string {
  const text = (seconds: number) =>
    new Date(seconds * 1000).toLocaleString(locale(), { dateStyle: 'medium', timeStyle: 'medium' });
  const [from, until] = [Number(auction.until) / 1000, Number(auction.reveal_until) / 1000];
  return bidWords.window(text(Math.ceil(from)), text(Math.floor(until)));
}

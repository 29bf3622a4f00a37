// The account's history, newest first. A sale is one row, and its receipt has the parts.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { dateTime, money, pointsText } from '../shared/format.ts';
import { useLatest, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { accountText } from '../shared/internal-accounts.ts';
import { Button, Empty, ErrorNotice, type Fact, Loading, Row, Sheet, Text } from '../shared/ui/index.ts';
import { PaymentReceipt } from '../shared/ui/payment-parts.tsx';
import { type Entry, type History, loadHistory } from './activity-entries.ts';
import { isOfCode, type Item, loadItems } from './activity-items.ts';
import { shortSumText, type Sum, sumText } from './assets.ts';
import { DAY, useWallet } from './context.ts';
import { refundIntent } from './mandates.tsx';
import { OutboundBadge } from './other-bank.tsx';
import { Tab } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Activity',
    none: 'No activity yet',
    incomplete: 'Older activity is no longer available here. Ask your institution for a statement.',
    otherAccount: 'Other account',
    name: 'Name',
    customerOf: (bank: string) => `A customer of bank ${bank}`,
    sealed: 'The name and note are sealed. Ask your bank to show them here.',
    balance: 'Balance afterwards',
    earned: 'Points earned',
    claims: 'Who got what',
    refund: 'Get this debit refunded',
  },
  {
    title: '账单',
    none: '暂无账单',
    incomplete: '更早的账单已无法在此查询，请向开户机构索取对账单。',
    otherAccount: '对方账号',
    name: '对方户名',
    customerOf: (bank) => `${bank} 银行的客户`,
    sealed: '对方户名和附言已加密。如需在此查看，请联系您的开户银行。',
    balance: '交易后余额',
    earned: '获得积分',
    claims: '查看领取记录',
    refund: '申请退回这笔扣款',
  },
);

/** What a credit and a debit are called, by the kind of booking or, for the kind `other`, of instruction. */
const titles = defineMessages<Record<string, [credit: string, debit: string]>>(
  {
    transfer: ['Received', 'Payment'],
    'request-pay': ['Request paid', 'Payment'],
    'gift-claim': ['Gift received', 'Your gift was claimed'],
    'voucher-accept': ['Voucher payment', 'Voucher redeemed'],
    'voucher-reverse': ['Purchase returned', 'Purchase returned'],
    'card-pay': ['Gift card payment', 'Gift card payment'],
    'card-refund': ['Refund to gift card', 'Refund to gift card'],
    offer: ['Swap', 'Swap'],
    bought: ['Bought', 'Bought'],
    sold: ['Sold', 'Sold'],
    auction: ['Auction', 'Auction'],
    'direct-debit': ['Direct debit', 'Direct debit'],
    'direct-debit-refund': ['Direct debit refunded', 'Direct debit refunded'],
    'standing-order': ['Standing order', 'Standing order'],
    return: ['Refund', 'Refund'],
    refund: ['Refund', 'Refund'],
    issuance: ['Top-up', 'Pay-out'],
    issued: ['Received from the issuer', 'Returned to the issuer'],
    agreement: ['Agreement', 'Agreement'],
    entitlement: ['Coupon or principal', 'Coupon or principal'],
    award: ['Points earned', 'Points awarded'],
    'settlement-convert': ['Points converted', 'Points converted'],
    fx: ['Currency exchange', 'Currency exchange'],
  },
  {
    transfer: ['收到转账', '付款'],
    'request-pay': ['收款', '付款'],
    'gift-claim': ['领取红包/转赠', '好友已领取'],
    'voucher-accept': ['核销收款', '卡券核销'],
    'voucher-reverse': ['退货退券', '退货退券'],
    'card-pay': ['礼品卡消费', '礼品卡消费'],
    'card-refund': ['退款至礼品卡', '退款至礼品卡'],
    offer: ['交换', '交换'],
    bought: ['购买', '购买'],
    sold: ['售出', '售出'],
    auction: ['拍卖', '拍卖'],
    'direct-debit': ['代扣收款', '自动扣款'],
    'direct-debit-refund': ['扣款退回', '扣款退回'],
    'standing-order': ['定期转账', '定期转账'],
    return: ['退款', '退款'],
    refund: ['退款', '退款'],
    issuance: ['充值', '提现'],
    issued: ['发行方发放', '发行方收回'],
    agreement: ['协议收款', '协议付款'],
    entitlement: ['补领本息', '补付本息'],
    award: ['消费得积分', '发放积分'],
    'settlement-convert': ['积分兑换', '积分兑换'],
    fx: ['货币兑换', '货币兑换'],
  },
);

const REFUNDABLE_FOR = 56 * DAY;

function titleOf({ kind: general, main: { booking, sum } }: Item): string {
  const kind = general === 'issuance' && sum.of.kind !== 'currency' ? 'issued' : general;
  const pair = titles[kind] ?? titles[kind.split('-')[0] ?? ''] ?? titles.transfer;
  return pair?.[booking.direction === 'credit' ? 0 : 1] ?? kind;
}

const partyOf = ({ bank, iban, booking }: Entry): string =>
  bank ? t.customerOf(bank) : (iban ?? accountText(booking.counterparty ?? ''));

const signOf = ({ booking }: Entry) => (booking.direction === 'credit' ? '+' : '−');
const signedText = (entry: Entry): string => signOf(entry) + sumText(entry.sum);
const earnedText = ({ sum }: Entry): string => `+${pointsText(sum.amount, sum.of.decimals)}`;

/** What all parts of a sale or a refund are worth together. */
const paidText = ({ main, entries, bill, paid }: Item): string | undefined =>
  bill && paid !== undefined && entries.length > 1 ? signOf(main) + money(paid, bill.unit) : undefined;

/** The money comes first, because a long line is cut off. */
function tendersText({ main, entries }: Item): string {
  const sums = new Map<string, Sum>();
  for (const { sum } of [...entries.filter((entry) => entry !== main), main].reverse()) {
    sums.set(sum.of.asset, { of: sum.of, amount: sum.amount + (sums.get(sum.of.asset)?.amount ?? 0n) });
  }
  return [...sums.values()].map(sumText).join(' + ');
}

export function Activity(): JSX.Element {
  const { holdings } = useWallet();
  const totals = holdings.map(({ asset, available, held }) => `${asset}:${available + held}`).join();
  return (
    <Tab id="activity" title={t.title}>
      <Items key={totals} />
    </Tab>
  );
}

function Items(): JSX.Element {
  const wallet = useWallet();
  const [earlier, setEarlier] = useState<History>();
  const load = async () => {
    const history = await loadHistory(wallet.client, wallet.account, earlier);
    return { history, items: await loadItems(wallet, history.entries) };
  };
  const loaded = useLoad(load, [earlier]);
  const { history, items = [] } = useLatest(loaded.data) ?? {};
  const [opened, setOpened] = useState<Item>();
  return (
    <>
      {history && items.length === 0 && <Empty icon="history" title={t.none} />}
      <ul class="list">
        {items.map((item, index) => (
          <ItemRow key={index} item={item} onClick={() => setOpened(item)} />
        ))}
      </ul>
      {opened && <Details item={opened} onClose={() => setOpened(undefined)} />}
      <ErrorNotice error={loaded.error} onRetry={loaded.reload} />
      {!history && loaded.loading && <Loading />}
      {history?.next && !loaded.error && (
        <Button kind="quiet" block busy={loaded.loading} onClick={() => setEarlier(history)}>
          {common.more}
        </Button>
      )}
      {history?.isIncomplete && <p class="muted small center">{t.incomplete}</p>}
    </>
  );
}

function ItemRow({ item, onClick }: { item: Item; onClick: () => void }): JSX.Element {
  const { main, entries, award, shop, sale } = item;
  const { booking, sum } = main;
  const payee = main.leaves && booking.counterparty;
  const subject = sum.of.voucher && entries.length === 1 ? sum.of.name : (sale ?? booking.remittance);
  const about = [shop ?? main.name, subject].filter(Boolean).join(' · ') || partyOf(main);
  const paid = paidText(item);
  const others = entries.filter((entry) => entry !== main).map(signedText);
  const parts = paid ? tendersText(item) : others.join(' · ');
  return (
    <Row
      title={titleOf(item)}
      detail={
        <>
          {[about, parts].filter(Boolean).map((line) => (
            <span key={line} class="wallet-one-line">
              <Text>{line}</Text>
            </span>
          ))}
          {dateTime(booking.time)}{' '}
          {payee && <OutboundBadge payment={booking.payment} payee={payee} isDeposit={main.leaves === 'deposit'} />}
        </>
      }
      value={
        <>
          <span class={`wallet-${booking.direction}`}>{paid ?? signOf(main) + shortSumText(sum)}</span>{' '}
          {award && <span class="wallet-line wallet-credit small">{earnedText(award)}</span>}
        </>
      }
      onClick={onClick}
    />
  );
}

function factsOf({ main, entries, bill, award, shop, sale }: Item): Fact[] {
  const { booking, sum, name } = main;
  const { counterparty, remittance, end_to_end_id: reference } = booking;
  const hasReference = reference !== undefined && reference !== sale && !isOfCode(main);
  const others = bill ? [] : entries.filter((entry) => entry !== main);
  return [
    ...others.map((entry) => [<Text key="name">{entry.sum.of.name}</Text>, signOf(entry) + shortSumText(entry.sum)]),
    award && [t.earned, earnedText(award)],
    name !== undefined && [t.name, <Text key="name">{name}</Text>],
    counterparty !== undefined && (shop === undefined || main.leaves) && [t.otherAccount, partyOf(main)],
    remittance !== undefined && remittance !== sale && [words.note, <Text key="note">{remittance}</Text>],
    hasReference && [words.reference, <Text key="reference">{reference}</Text>],
    [t.balance, shortSumText({ amount: BigInt(booking.balance), of: sum.of })],
  ];
}

function Details({ item, onClose }: { item: Item; onClose: () => void }): JSX.Element {
  const { account, client, go, review } = useWallet();
  const { main, bill, shop, sale } = item;
  const { booking, sum, gift } = main;
  const isDebit = booking.kind === 'direct-debit' && booking.direction === 'debit';
  const isRefundable = isDebit && Date.now() - Number(booking.time) < REFUNDABLE_FOR;
  const refund = () => {
    onClose();
    review(refundIntent(client, account, booking, sum));
  };
  return (
    <Sheet title={titleOf(item)} onClose={onClose}>
      <div class="stack">
        <p class="amount center">
          <Text>{paidText(item) ?? signedText(main)}</Text>
        </p>
        <PaymentReceipt
          bill={bill}
          shop={shop}
          facts={factsOf(item)}
          time={booking.time}
          sale={sale}
          transaction={booking.payment}
        />
        {main.bank && <p class="muted small">{t.sealed}</p>}
        {gift && (
          <Button kind="secondary" block onClick={() => go(`gift/${gift}`)}>
            {t.claims}
          </Button>
        )}
        {isRefundable && (
          <Button kind="secondary" block onClick={refund}>
            {t.refund}
          </Button>
        )}
      </div>
    </Sheet>
  );
}

// The account's history, newest first.
import type { Api, Client } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { dateTime, money } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { instructionsOf } from '../shared/instructions.ts';
import { accountText, isCashAccount } from '../shared/internal-accounts.ts';
import { cached, ledger } from '../shared/ledger.ts';
import { bankOf, proxiesAmong } from '../shared/other-banks.ts';
import { ibanInNote, nameInNote } from '../shared/payment-details.ts';
import { loadParts, type Purchase, purchaseAt, type Step } from '../shared/payment-parts.ts';
import { shopNames } from '../shared/shops.ts';
import { Button, Empty, Facts, Loaded, Row, Sheet, Text } from '../shared/ui/index.ts';
import { partFacts } from '../shared/ui/payment-parts.tsx';
import { withUnsealed } from '../shared/unsealed.ts';
import { loadAsset, loadSum, shortSumText, type Sum, sumText } from './assets.ts';
import { DAY, useWallet } from './context.ts';
import type { Fact } from './flow.tsx';
import { refundIntent } from './mandates.tsx';
import { OutboundBadge } from './other-bank.tsx';
import { reasons } from './reasons.ts';
import { sealedPartOf } from './remote-payment.ts';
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
    partOf: (sum: string) => `Part of a purchase of ${sum}`,
    purchase: 'Purchase',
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
    partOf: (sum) => `组合支付，消费金额 ${sum}`,
    purchase: '消费金额',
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

/** The run of the order keys under which shops award points. */
const AWARD_RUN = 'points';
const PAGE_SIZE = 15;
const REFUNDABLE_FOR = 56 * DAY;

interface Entry {
  booking: Api['Booking'];
  sum: Sum;
  kind: string;
  gift?: string | undefined;
  /** The purchase of which a voucher paid some or all. */
  purchase?: Purchase | undefined;
  /** The counterparty's public name, if it is a shop. */
  shop?: string | undefined;
  /** The name of a counterparty on another ledger. */
  name?: string | undefined;
  /** The IBAN of such a counterparty, if its account id is derived from it. */
  iban?: string | undefined;
  /** The bank of a counterparty whose account is sealed. */
  bank?: string | undefined;
  /** How a debit went to another ledger. */
  leaves?: 'proxy' | 'deposit' | undefined;
}

type Instructions = (Step & { gift?: string })[];
const instructions = new Map<string, Promise<Instructions>>();

function instructionsIn(client: Client, transaction: string): Promise<Instructions> {
  return cached(instructions, transaction, async () => {
    const status = await client.find('/v1/transactions/{transaction}', { path: { transaction } });
    return instructionsOf(status?.content) as Instructions;
  });
}

/** The ledger has only the bank's settlement account and hashes. The browser that paid knows the rest. */
async function describeDeposit(booking: Api['Booking'], settlement: string): Promise<Partial<Entry>> {
  const known = await sealedPartOf(booking);
  const texts = { counterparty: known?.to ?? settlement, remittance: known?.note, end_to_end_id: known?.reference };
  const bank = known ? undefined : bankOf(settlement);
  return { booking: { ...booking, ...texts }, name: known?.name, bank, leaves: 'deposit' };
}

const settlementAccounts = new Map<string, Promise<string | undefined>>();

async function isSettlement(account: string, { of }: Sum): Promise<boolean> {
  const query = { bank: bankOf(account), currency: of.asset };
  const load = async () => (await ledger.find('/v1/deposit-address', { query }))?.account;
  return of.kind === 'currency' && (await cached(settlementAccounts, JSON.stringify(query), load)) === account;
}

async function describe(client: Client, booking: Api['Booking'], proxies: Set<string>): Promise<Entry> {
  const isGeneral = booking.kind === 'other' || booking.kind === 'transfer';
  const mayBeDirect = isGeneral || booking.kind === 'return';
  const [transaction = '', index] = booking.payment.split(':');
  const all = mayBeDirect ? await instructionsIn(client, transaction) : [];
  const [instruction, next] = all.slice(Number(index));
  const purchase = booking.direction === 'debit' ? purchaseAt(all, Number(index)) : undefined;
  const isPayOut = isGeneral && instruction?.kind !== 'transfer' && payeeOf(booking).some(isCashAccount);
  const named = instruction?.kind === 'direct-claim' ? 'gift-claim' : instruction?.kind;
  const kind = isPayOut ? 'issuance' : (isGeneral && named) || booking.kind;
  const entry = { booking, sum: await loadSum(booking), kind, gift: instruction?.gift, purchase };
  const { counterparty, direction } = booking;
  if (counterparty === undefined) return entry;
  if (booking.unsealed) {
    const { kind: line, counterparty: customer, name, iban } = booking.unsealed;
    const leaves = direction === 'debit' && line === 'payment' ? 'deposit' : undefined;
    return { ...entry, booking: { ...withUnsealed(booking), counterparty: customer }, name, iban, leaves };
  }
  if (next?.kind === 'direct-deposit') return { ...entry, ...(await describeDeposit(booking, counterparty)) };
  if (!proxies.has(counterparty)) {
    // A payee cannot read the transaction of a direct credit.
    const isSealed = instruction
      ? instruction.kind?.startsWith('direct-')
      : mayBeDirect && (await isSettlement(counterparty, entry.sum));
    return isSealed ? { ...entry, bank: bankOf(counterparty) } : entry;
  }
  // The gateway words a return's reason in English. An ordinary refund has the code MS02.
  const code = booking.reason_code ?? '';
  const remittance = code === 'MS02' ? undefined : (reasons[code] ?? booking.remittance);
  return {
    ...entry,
    booking: { ...booking, remittance },
    name: nameInNote(booking),
    iban: ibanInNote(booking),
    leaves: direction === 'debit' ? 'proxy' : undefined,
  };
}

/** The account that a debit paid, or none. */
const payeeOf = ({ direction, counterparty }: Api['Booking']): string[] =>
  direction === 'debit' && counterparty !== undefined ? [counterparty] : [];

async function loadPage(client: Client, account: string, after: string | undefined) {
  const page = await client.get('/v1/bookings', { query: { account, newest_first: true, limit: PAGE_SIZE, after } });
  const parties = page.bookings.flatMap(({ counterparty }) => counterparty ?? []);
  const proxies = await proxiesAmong(client, parties);
  const described = await Promise.all(page.bookings.map((booking) => describe(client, booking, proxies)));
  // The booking of a redemption has no counterparty.
  const shops = await shopNames([...parties, ...described.flatMap(({ purchase }) => purchase?.shop ?? [])]);
  const shopOf = ({ booking, purchase }: Entry) => shops.get(booking.counterparty ?? purchase?.shop ?? '');
  const entries = described.map((entry): Entry => ({ ...entry, shop: shopOf(entry) }));
  return { ...page, entries };
}

function titleOf({ kind: general, booking, sum }: Entry): string {
  let kind = general === 'issuance' && sum.of.kind !== 'currency' ? 'issued' : general;
  if (sum.of.kind === 'points' && booking.run === AWARD_RUN) kind = 'award';
  const pair = titles[kind] ?? titles[kind.split('-')[0] ?? ''] ?? titles.transfer;
  return pair?.[booking.direction === 'credit' ? 0 : 1] ?? kind;
}

const partyOf = ({ bank, iban, booking }: Entry): string =>
  bank ? t.customerOf(bank) : (iban ?? accountText(booking.counterparty ?? ''));

const signOf = ({ booking }: Entry) => (booking.direction === 'credit' ? '+' : '−');

/** The whole amount of a purchase that had several parts. */
function combinedText({ purchase, sum }: Entry): string | undefined {
  if (!purchase || (purchase.redemptions.length < 2 && !purchase.money)) return undefined;
  return money(purchase.amount, sum.of.voucher?.currency ?? sum.of);
}

async function loadPartFacts(client: Client, { booking, purchase }: Entry): Promise<Fact[]> {
  const found = purchase && (await loadParts(client, booking.payment));
  if (!found) return [];
  const currency = await loadAsset(found.currency);
  return [[t.purchase, money(purchase.amount, currency)], ...partFacts(found.parts, currency)];
}

export function Activity(): JSX.Element {
  const { holdings } = useWallet();
  const totals = holdings.map(({ asset, available, held }) => `${asset}:${available + held}`).join();
  return (
    <Tab id="activity" title={t.title}>
      <Bookings key={totals} />
    </Tab>
  );
}

/** One page of bookings, followed on request by the next. */
function Bookings({ after }: { after?: string }): JSX.Element {
  const { account, client } = useWallet();
  const page = useLoad(() => loadPage(client, account, after), [after]);
  const [hasMore, setHasMore] = useState(false);
  const [opened, setOpened] = useState<Entry>();
  return (
    <Loaded of={page}>
      {({ entries, next, missing_through: missing }) => (
        <>
          {entries.length === 0 && !after && !next && <Empty icon="history" title={t.none} />}
          <ul class="list">
            {entries.map((entry, index) => (
              <BookingRow key={index} entry={entry} onClick={() => setOpened(entry)} />
            ))}
          </ul>
          {opened && <Details entry={opened} onClose={() => setOpened(undefined)} />}
          {next && (hasMore || entries.length === 0) ? (
            <Bookings after={next} />
          ) : (
            next && (
              <Button kind="quiet" block onClick={() => setHasMore(true)}>
                {common.more}
              </Button>
            )
          )}
          {!next && missing && <p class="muted small center">{t.incomplete}</p>}
        </>
      )}
    </Loaded>
  );
}

function BookingRow({ entry, onClick }: { entry: Entry; onClick: () => void }): JSX.Element {
  const { booking, sum } = entry;
  const payee = entry.leaves && booking.counterparty;
  const subject = sum.of.voucher ? sum.of.name : booking.remittance;
  const about = [entry.shop ?? entry.name, subject].filter(Boolean).join(' · ') || partyOf(entry);
  const whole = combinedText(entry);
  return (
    <Row
      title={titleOf(entry)}
      detail={
        <>
          {about && (
            <span class="wallet-one-line">
              <Text>{about}</Text>
            </span>
          )}
          {whole && <span class="wallet-line">{t.partOf(whole)}</span>}
          {dateTime(booking.time)}{' '}
          {payee && <OutboundBadge payment={booking.payment} payee={payee} isDeposit={entry.leaves === 'deposit'} />}
        </>
      }
      value={<span class={`wallet-${booking.direction}`}>{signOf(entry) + shortSumText(sum)}</span>}
      onClick={onClick}
    />
  );
}

function Details({ entry, onClose }: { entry: Entry; onClose: () => void }): JSX.Element {
  const { account, client, go, review } = useWallet();
  const { booking, sum, gift } = entry;
  const { counterparty, remittance, end_to_end_id: reference } = booking;
  const isDebit = booking.kind === 'direct-debit' && booking.direction === 'debit';
  const isRefundable = isDebit && Date.now() - Number(booking.time) < REFUNDABLE_FOR;
  const parts = useLoad(() => loadPartFacts(client, entry), [entry]).data ?? [];
  const refund = () => {
    onClose();
    review(refundIntent(client, account, booking, sum));
  };
  return (
    <Sheet title={titleOf(entry)} onClose={onClose}>
      <div class="stack">
        <p class="amount center">
          <Text>{signOf(entry) + sumText(sum)}</Text>
        </p>
        <Facts
          items={[
            ...parts,
            [words.time, dateTime(booking.time)],
            entry.shop !== undefined && [words.shop, <Text key="shop">{entry.shop}</Text>],
            entry.name !== undefined && [t.name, <Text key="name">{entry.name}</Text>],
            counterparty !== undefined && [t.otherAccount, partyOf(entry)],
            remittance !== undefined && [words.note, <Text key="note">{remittance}</Text>],
            reference !== undefined && [words.reference, <Text key="reference">{reference}</Text>],
            [t.balance, shortSumText({ amount: BigInt(booking.balance), of: sum.of })],
            [words.transaction, <Text key="payment">{booking.payment}</Text>],
          ]}
        />
        {entry.bank && <p class="muted small">{t.sealed}</p>}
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

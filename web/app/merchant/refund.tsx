// The dialog that refunds all or part of a payment that the shop received. The node divides one with vouchers or points.
import type { Instruction } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { cancellation, type CardStanding } from '../cashier/card-standing.ts';
import { loadRefundPlan, plannedInstructions, planReturn, type RefundPlan } from '../cashier/refund-plan.ts';
import { ReturnedCards } from '../cashier/returned-cards.tsx';
import {
  type CardCover,
  checkCover,
  claimsOf,
  explainClaim,
  loadCardCover,
  NO_CARDS,
  planCards,
  refundKeys,
} from '../cashier/sold-cards.ts';
import { sum } from '../cashier/takings.ts';
import { UserError } from '../shared/errors.ts';
import { decimalText, money, type Unit } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { isProxyAccount } from '../shared/other-banks.ts';
import { useReview } from '../shared/review.ts';
import { checkSimilar, SimilarPaymentError } from '../shared/similar.ts';
import { Findings } from '../shared/ui/findings.tsx';
import { ConfirmSheet, ErrorNotice, Facts, Field, Notice, Text, toast } from '../shared/ui/index.ts';
import { Party } from '../shared/ui/party.tsx';
import { SimilarQuestion } from '../shared/ui/similar-question.tsx';
import { numberText } from './earning-rule.ts';
import { FieldErrors, readAmount } from './inputs.ts';
import { timeIn } from './periods.ts';
import type { RefundSubject } from './refund-reads.ts';
import { applyOrPropose, type Shop } from './session.ts';
import { staffText } from './staff-form.tsx';

const t = defineMessages(
  {
    refundTitle: 'Refund this payment?',
    refundAmount: 'Amount to refund',
    confirm: 'Confirm the refund',
    atMost: (amount: string) => `At most ${amount} is left to refund.`,
    customer: 'To',
    payment: 'Payment',
    sale: 'Sale',
    earlier: 'Already refunded',
    now: (amount: string) => `${amount} leaves your account now. This cannot be undone.`,
    later: (amount: string) => `${amount} leaves your account once enough signers have signed.`,
    toPartners: (amount: string) => `${amount} of it goes back to the partner that paid for its voucher or gift card.`,
    done: (amount: string) => `Refunded ${amount}`,
    pending: (amount: string) => `Sent ${amount} to the customer’s bank. If it refuses, the amount comes back.`,
    left: 'Left to refund',
    parts: 'What goes back',
    money: 'Money',
    share: (amount: string, left: string) => `${amount} of ${left}`,
    ended: 'Its time for refunds has ended',
    order: 'Gift cards are refunded first, then money. A voucher goes back last, and only whole.',
    orderWithPoints:
      'Gift cards are refunded first, then points, then money. A voucher goes back last, and only whole.',
    points: (name: string, points: string) => `${name} (${points})`,
    splits: 'A voucher goes back only whole. Refund less, or enough to include it.',
    splitsPoints: 'This amount would split a point or a voucher. Refund a little less or more.',
    changed: 'This payment was just refunded elsewhere. Close this and open it again.',
  },
  {
    refundTitle: '退还这笔款项？',
    refundAmount: '退款金额',
    confirm: '确认退款',
    atMost: (amount) => `最多还可退 ${amount}。`,
    customer: '退至',
    payment: '原收款',
    sale: '单号',
    earlier: '此前已退',
    now: (amount) => `${amount} 将立即从店铺账户转出，无法撤销。`,
    later: (amount) => `签齐后，${amount} 将从店铺账户转出。`,
    toPartners: (amount) => `其中 ${amount} 退还给为卡券付款的合作方。`,
    done: (amount) => `已退款 ${amount}`,
    pending: (amount) => `${amount} 已发往顾客的银行；如被拒收，款项将退回。`,
    left: '可退金额',
    parts: '退款去向',
    money: '账户余额',
    share: (amount, left) => `${amount}（可退 ${left}）`,
    ended: '已超过退款期限',
    order: '先退礼品卡，再退账户余额；优惠券最后退回，且只能整张退。',
    orderWithPoints: '依次退回礼品卡、积分和账户余额；优惠券最后退回，且只能整张退。',
    points: (name, points) => `${name}（${points}）`,
    splitsPoints: '积分和优惠券不能拆分退回，请略微调整金额。',
    splits: '优惠券只能整张退回。请减少金额，或增加到包含整张券。',
    changed: '这笔收款刚刚已在别处退款，请关闭后重新打开。',
  },
);

const hasPoints = ({ parts }: RefundPlan): boolean => parts.some(({ points }) => points);

/** Without a plan for the typed amount, the parts have no shares. */
function Parts({ whole, plan, unit }: { whole: RefundPlan; plan: RefundPlan | undefined; unit: Unit }) {
  const items = (plan ?? whole).parts.map(({ name = t.money, left, amount, points, is_refundable }) => [
    <Text key="name">{plan && points ? t.points(name, numberText(points.amount, points.decimals)) : name}</Text>,
    is_refundable || left === '0' ? t.share(plan ? money(amount, unit) : '…', money(left, unit)) : t.ended,
  ]);
  return (
    <div>
      <h3>{t.parts}</h3>
      <Facts items={items} />
      <p class="muted small">{hasPoints(whole) ? t.orderWithPoints : t.order}</p>
    </div>
  );
}

interface Share {
  money: bigint;
  instructions: () => Promise<Instruction[]>;
}

/** How an amount is refunded. `share` is absent until that is known, and if there is an obstacle. */
function useDivision(shop: Shop, { line, left, inMoney, whole }: RefundSubject, amount: bigint | undefined) {
  const read = async (): Promise<RefundPlan | undefined> => {
    if (!line.combined_payment || !amount) return undefined;
    return amount === left ? whole : loadRefundPlan(shop, line.combined_payment, amount);
  };
  const loaded = useLoad(read, [amount]);
  const obstacleOf = (plan: RefundPlan | undefined): string | undefined => {
    if (!plan) return undefined;
    if (plan.refundable !== whole?.refundable) return t.changed;
    if (plan.status === 'splits-voucher') return hasPoints(plan) ? t.splitsPoints : t.splits;
    return plan.status === 'ready' ? undefined : t.changed;
  };
  const shareOf = (wanted: bigint, plan?: RefundPlan): Share | undefined => {
    if (!whole && inMoney) return { money: wanted, instructions: () => planReturn(shop, inMoney, wanted, line.id) };
    if (!plan || obstacleOf(plan)) return undefined;
    const part = plan.parts.find(({ tender, points }) => tender === 'money' && !points);
    return { money: BigInt(part?.amount ?? 0), instructions: () => Promise.resolve(plannedInstructions(plan)) };
  };
  const share = amount ? shareOf(amount, loaded.data) : undefined;
  return { loaded, share, obstacle: obstacleOf(loaded.data) };
}

interface Props {
  shop: Shop;
  subject: RefundSubject;
  onClose: () => void;
}

export function RefundSheet({ shop, subject, onClose }: Props) {
  const { line, unit, zone, left, inMoney, whole, all, partnerCodes } = subject;
  const [since] = useState(Date.now);
  const [text, setText] = useState(decimalText(left, unit.decimals));
  const [returned, setReturned] = useState<CardStanding[]>([]);
  const [accepted, setAccepted] = useState<string>();
  const errors = new FieldErrors<'amount'>();
  const amount = errors.read('amount', () => {
    const wanted = readAmount(text, unit.decimals);
    if (wanted > left) throw new UserError(t.atMost(money(left, unit)));
    return wanted;
  });
  const { loaded, share, obstacle } = useDivision(shop, subject, amount);
  const partnerParts = loaded.data?.parts.filter(({ code = '' }) => partnerCodes.includes(code)) ?? [];
  const toPartners = sum(partnerParts.map((part) => part.amount));
  // Only money buys gift cards, so only its share of a refund can leave one unpaid.
  const loadCover = async () => (inMoney ? loadCardCover(shop, inMoney.payment) : NO_CARDS);
  const cover = useLoad(loadCover, []);
  const plan = (of: CardCover, wanted: bigint) => planCards(of, wanted, unit, inMoney?.left ?? 0n, returned);
  const cards = cover.data && share ? plan(cover.data, share.money) : undefined;
  const review = useReview(shop.client, { instructions: all });
  const refund = useAction(async () => {
    if (!amount || !share) return;
    await checkCover(cover.data, loadCover);
    const seen = cover.data ?? (await loadCover());
    const { cancel, obstacle, notice } = plan(seen, share.money);
    // Nothing happens to a card before the dialog has said so.
    if (!cards && (obstacle || notice)) return cover.reload();
    if (obstacle) return;
    const paid = share.money > 0n ? inMoney : undefined;
    const { counterparty: to = '', end_to_end_id: endToEndId } = paid?.payment ?? {};
    const pays = { from: shop.account, to, asset: unit.asset, amount: share.money, endToEndId, counted: paid?.counted };
    const isOutbound = paid && (await isProxyAccount(shop.client, to));
    const name = whole ? `${line.combined_payment}:${left}` : `${inMoney?.payment.payment}:${inMoney?.sequence}`;
    const state = await applyOrPropose(shop, {
      id: `refund:${name}:${amount}${returned.map(({ gift }) => `:${gift}`).join('')}`,
      since,
      route: 'sales',
      check: async () => {
        await review.check({ instructions: await share.instructions() });
        if (paid) await checkSimilar(shop.client, [pays], accepted);
      },
      instructions: async () => [
        ...cancel.map(cancellation),
        ...(await share.instructions()),
        ...(paid ? claimsOf(shop.account, refundKeys(seen, cancel, 'wallet')) : []),
      ],
    }).catch((error: unknown) => {
      throw explainClaim(error);
    });
    if (state === 'applied') toast((isOutbound ? t.pending : t.done)(money(amount, unit)));
    onClose();
  });
  const stop = refund.error instanceof SimilarPaymentError ? refund.error : undefined;
  const time = timeIn(zone, line.time);
  const earlier = whole ? 0n : BigInt(line.amount) - left;
  return (
    <ConfirmSheet
      title={t.refundTitle}
      facts={[
        !!line.customer && [t.customer, <Party key="payer" account={line.customer} />],
        [t.payment, whole ? time : `${money(line.amount, unit)} · ${time}`],
        earlier > 0n && [t.earlier, money(earlier, unit)],
        whole && [t.left, money(left, unit)],
        !!line.sale && [t.sale, <Text key="sale">{line.sale}</Text>],
      ]}
      confirm={shop.isOwner ? t.confirm : staffText.propose}
      busy={refund.busy}
      error={stop ? undefined : refund.error}
      onConfirm={() => refund.run()}
      onClose={onClose}
    >
      <ReturnedCards cover={cover.data} unit={unit} returned={returned} onReturned={setReturned} onAmount={setText} />
      <Field
        label={t.refundAmount}
        inputMode="decimal"
        suffix={unit.asset}
        readOnly={refund.busy}
        error={errors.of.amount ?? obstacle ?? cards?.obstacle}
        value={text}
        onValue={setText}
      />
      {whole && <Parts whole={whole} plan={share && loaded.data} unit={unit} />}
      <ErrorNotice error={loaded.error} onRetry={loaded.reload} />
      <Findings review={review} />
      {cards?.notice && <Notice tone="warning">{cards.notice}</Notice>}
      {share && share.money + toPartners > 0n && !cards?.obstacle && (
        <p>{(shop.isOwner ? t.now : t.later)(money(share.money + toPartners, unit))}</p>
      )}
      {share && toPartners > 0n && <p class="muted small">{t.toPartners(money(toPartners, unit))}</p>}
      {stop && <SimilarQuestion stop={stop} accepted={accepted} onAccept={setAccepted} />}
    </ConfirmSheet>
  );
}

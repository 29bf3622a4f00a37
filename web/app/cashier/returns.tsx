// Returns: finds a sale by its number, whichever till made it, gives its vouchers back and refunds its payments.
import { useState } from 'preact/hooks';
import { date, dateTime, money, shortAccount, type Unit } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import {
  Badge,
  Button,
  ConfirmSheet,
  Empty,
  Field,
  Form,
  Loaded,
  Notice,
  ResultScreen,
  Row,
  Text,
} from '../shared/ui/index.ts';
import { type CardStanding, hasPrintedCards, isOfCancelledCard, loadCard } from './card-standing.ts';
import { cardAssetsOf } from './catalogue.ts';
import { findOwnNumber, type FoundSale, findSale, isSaleNumber } from './find-sale.ts';
import { COUNTER_TENDERS, counterPaid, counterRest, type SaleRecord } from './journal.ts';
import { loadPointsPurchases, type PointsPurchase } from './points-purchases.ts';
import { PointsRefundSheet } from './points-refund.tsx';
import { ReceiptSheet } from './receipt.tsx';
import { RefundSheet, type RefundTarget } from './refund.tsx';
import { type Sale, tagIn } from './sale.ts';
import type { Till } from './session.ts';
import type { Refundable } from './standing.ts';
import { type Redemption, returnsEnd } from './takings.ts';
import { reverse } from './undo.ts';
import { VoidSale } from './void.tsx';
import { tenderNames, words } from './words.ts';

const t = defineMessages(
  {
    number: 'Sale number',
    hint: 'Sales of all this shop’s tills are found. Today’s sales are also listed under “Today”.',
    find: 'Find the sale',
    none: 'No sale has this number',
    noneHint: 'Another till’s sale in cash or by card terminal is found once that till has saved it at the bank.',
    elsewhere: (till: string) => `The till “${till}” has this sale. Refund its cash and card terminal payments there.`,
    choose: 'These sales have this number of your own. Choose one.',
    returned: 'Returned',
    tooLate: (day: string) => `Returns ended on ${day}`,
    returnOne: 'Return',
    returnAll: 'Return all vouchers',
    notAllowed: 'This till may not take returns. Use a till with the role “Till with returns”.',
    refund: 'Refund',
    refunded: (amount: string) => `${amount} refunded`,
    refundHint: 'This till may not refund wallet payments. Refund them in the merchant desk, under “Sales”.',
    pointsHint: 'This till may not refund points. Refund them in the merchant desk, under “Sales”.',
    soldCards: 'This sale includes a gift card. To take it back unused, choose Refund and tick the card.',
    used: 'Used or in a wallet',
    cancelled: 'Cancelled',
    lapsed: 'No longer valid',
    cardCancelled: 'Card cancelled',
    inherited: 'A former till made this sale. A cash refund comes from this till’s drawer.',
    confirmTitle: 'Give the vouchers back?',
    explain: 'The customer can use the vouchers again. Refund only what the customer paid on top of them.',
    confirm: 'Confirm the return',
    done: 'Return complete',
    already: 'Already returned',
    alreadyText: (names: string) =>
      `Already returned, perhaps at another till: ${names}. Do not refund that part again.`,
  },
  {
    number: '销售单号',
    hint: '可查找本店任意收银台的订单。当天的订单也可在“今日”中查看。',
    find: '查找订单',
    none: '没有找到该单号',
    noneHint: '其他收银台的现金或刷卡订单，须由该台保存到银行后才能查到。',
    elsewhere: (till) => `本单在收银台“${till}”，现金和刷卡款项请到该台退款。`,
    choose: '以下订单使用了该自有单号，请选择。',
    returned: '已退券',
    tooLate: (day) => `退货期已于 ${day} 截止`,
    returnOne: '退券',
    returnAll: '全部退券',
    notAllowed: '本收银台没有退货权限，请使用“收银台（可退货）”办理。',
    refund: '退款',
    refunded: (amount) => `已退款 ${amount}`,
    refundHint: '本收银台没有退款权限，请在商家后台的“交易明细”中退款。',
    pointsHint: '本收银台无权退还积分，请在商家后台的“交易明细”中退还。',
    soldCards: '本单含礼品卡。如需退回未使用的礼品卡，请点“退款”并勾选该卡。',
    used: '已使用或已存入卡包',
    cancelled: '已作废',
    lapsed: '已失效',
    cardCancelled: '礼品卡已作废',
    inherited: '本单来自已停用的收银台，现金退款从本收银台的钱箱支出。',
    confirmTitle: '撤销核销并退券？',
    explain: '卡券将退回顾客卡包，可再次使用。退款时只需退还顾客实付的部分。',
    confirm: '确认退券',
    done: '退券成功',
    already: '此前已退券',
    alreadyText: (names) => `${names} 此前已退券，可能是在其他收银台办理的，请勿重复退款。`,
  },
);

/** Not a headline amount, which a cashier could take for cash to pay out. */
const voucherFacts = (redemptions: Redemption[]) =>
  redemptions.map(({ code, name, paid, unit }) => [<Text key={code}>{name}</Text>, money(paid, unit)]);

const isReturnable = ({ status, reversible_until }: Redemption): boolean =>
  status === 'redeemed' && Number(reversible_until) > ledgerNow();

interface ReturnsProps {
  till: Till;
  number: string;
  onFind: (number: string) => void;
}

export function Returns({ till, number, onFind }: ReturnsProps) {
  const [typed, setTyped] = useState(isSaleNumber(number) ? number : '');
  const [searches, setSearches] = useState(0);
  const find = (): void => {
    setSearches(searches + 1);
    onFind(typed.trim());
  };
  return (
    <div class="stack till-narrow">
      <section class="card">
        <Form onSubmit={find}>
          <Field label={t.number} hint={t.hint} value={typed} onValue={setTyped} />
          <Button type="submit" kind="primary" icon="search" block>
            {t.find}
          </Button>
        </Form>
      </section>
      {number && <SaleToReturn key={`${number}:${searches}`} till={till} number={number} onFind={onFind} />}
    </div>
  );
}

type Task =
  | { kind: 'return'; redemptions: Redemption[] }
  | { kind: 'refund'; target: RefundTarget }
  | { kind: 'points'; purchase: PointsPurchase }
  | { kind: 'receipt' | 'void'; sale: Sale };

interface PartProps {
  till: Till;
  onTask: (task: Task) => void;
}

/** `cardAssets` are the vouchers that take partial refunds. */
interface SaleInParts extends FoundSale {
  cardAssets: string[];
  /** The payments by gift cards that were cancelled since. */
  ended: Redemption[];
  cards: (CardStanding & { unit: Unit })[];
  purchases: PointsPurchase[];
}

const isEmpty = ({ redemptions, payments, records, elsewhere = [] }: FoundSale): boolean =>
  redemptions.length + payments.length + records.length + elsewhere.length === 0;

/** The sale with a number, and the sales among which the cashier must choose if it is the shop's own number. */
async function search(till: Till, number: string) {
  const [sale, choices] = await Promise.all([findSale(till, number), findOwnNumber(till, number)]);
  const only = isEmpty(sale) && choices.length === 1 ? choices[0] : undefined;
  if (only) return { sale: await loadParts(till, await findSale(till, only.number)), choices: [] };
  return { sale: await loadParts(till, sale), choices };
}

async function loadParts(till: Till, sale: FoundSale): Promise<SaleInParts> {
  const cards = sale.records.flatMap(({ sale: { cards, unit } }) =>
    cards.map(async (card) => ({ ...(await loadCard(till, card)), unit })),
  );
  const withEnd = async (each: Redemption): Promise<Redemption> => {
    const { terms } = await ledger.get('/v1/vouchers/{asset}', { path: { asset: each.asset } });
    return { ...each, reversible_until: String(returnsEnd(Number(each.at), terms)) };
  };
  const redemptions = await Promise.all(sale.redemptions.map(withEnd));
  const isEnded = await Promise.all(
    redemptions.map(async (each) => isReturnable(each) && (await isOfCancelledCard(till, each.code))),
  );
  return {
    ...sale,
    redemptions,
    ended: redemptions.filter((_, index) => isEnded[index]),
    cards: await Promise.all(cards),
    purchases: await loadPointsPurchases(till, sale.payments),
    cardAssets: sale.redemptions.length > 0 && (await hasPrintedCards()) ? await cardAssetsOf(sale.redemptions) : [],
  };
}

function SaleToReturn({ till, number, onFind }: ReturnsProps) {
  const [task, setTask] = useState<Task>();
  const [round, setRound] = useState(0);
  // Each task begins from a fresh reading, so nothing is offered on the amounts from before the last one.
  const found = useLoad(() => search(till, number), [number, round]);
  const close = (): void => {
    setTask(undefined);
    setRound(round + 1);
  };
  return (
    <>
      <Loaded of={found}>
        {({ sale, choices }) => (
          <>
            {choices.length > 0 && (
              <section class="card stack">
                <p>{t.choose}</p>
                <ul class="list">
                  {choices.map(({ number: full, at }) => (
                    <Row key={full} title={<Text>{full}</Text>} detail={dateTime(at)} onClick={() => onFind(full)} />
                  ))}
                </ul>
              </section>
            )}
            {!(choices.length > 0 && isEmpty(sale)) && <SaleParts till={till} sale={sale} onTask={setTask} />}
          </>
        )}
      </Loaded>
      {task?.kind === 'return' && <ReturnVouchers till={till} redemptions={task.redemptions} onClose={close} />}
      {task?.kind === 'refund' && <RefundSheet till={till} target={task.target} onClose={close} />}
      {task?.kind === 'points' && <PointsRefundSheet till={till} purchase={task.purchase} onClose={close} />}
      {task?.kind === 'receipt' && <ReceiptSheet till={till} sale={task.sale} onClose={() => setTask(undefined)} />}
      {task?.kind === 'void' && <VoidSale till={till} sale={task.sale} onClose={close} onVoided={close} />}
    </>
  );
}

function SaleParts({ till, sale, onTask }: PartProps & { sale: SaleInParts }) {
  const { number, redemptions, payments, records, elsewhere = [], cardAssets, ended, cards, purchases } = sale;
  if (isEmpty(sale)) {
    return (
      <Empty icon="search" title={t.none}>
        {t.noneHint}
      </Empty>
    );
  }
  const returnable = redemptions.filter((each) => isReturnable(each) && !ended.includes(each));
  // A number without a tag can have been used again, for another customer.
  const isOneSale = tagIn(number ?? '') !== undefined || new Set(returnable.map(({ holder }) => holder)).size === 1;
  const forDesk = payments.find(({ left, payment }) => left > 0n && !till.refundAssets.includes(payment.asset));
  return (
    <section class="card stack">
      {number !== undefined && (
        <h2>
          {words.sale} <Text>{number}</Text>
        </h2>
      )}
      <ul class="list">
        {redemptions.map((each) =>
          cardAssets.includes(each.asset) ? (
            <CardRow key={each.code} till={till} redemption={each} sale={sale} onTask={onTask} />
          ) : (
            <VoucherRow key={each.code} till={till} redemption={each} onTask={onTask} />
          ),
        )}
        {payments.map((each) => (
          <WalletRow
            key={each.payment.payment}
            till={till}
            refundable={each}
            isPlanned={purchases.some(({ transfers }) => transfers.includes(each))}
            onTask={onTask}
          />
        ))}
        {records.map((record) => (
          <CounterRows key={record.sale.id} record={record} onTask={till.canReverse ? onTask : undefined} />
        ))}
        {elsewhere.map(({ record }) => (
          <CounterRows key={record.sale.id} record={record} />
        ))}
        {cards.map(({ gift, name, amount, unit, status }) => (
          <Row key={gift} title={<Text>{words.card(name)}</Text>} value={money(amount, unit)}>
            {status !== 'unused' && status !== 'unknown' && <Badge>{t[status]}</Badge>}
          </Row>
        ))}
      </ul>
      {purchases.map(
        (purchase) =>
          purchase.transfers.some(({ left, payment }) => left > 0n && till.refundAssets.includes(payment.asset)) && (
            <Button key={purchase.payment} block onClick={() => onTask({ kind: 'points', purchase })}>
              {t.refund}
            </Button>
          ),
      )}
      {cards.some(({ status }) => status === 'unused') && <Notice tone="warning">{t.soldCards}</Notice>}
      {elsewhere.map(
        ({ tillName, record }) =>
          COUNTER_TENDERS.some((tender) => counterRest(record, tender) > 0n) && (
            <Notice key={record.sale.id}>
              <Text>{t.elsewhere(tillName)}</Text>
            </Notice>
          ),
      )}
      {ended.length > 0 && <Notice tone="warning">{words.cardEnded}</Notice>}
      {forDesk && <Notice>{forDesk.payment.unit.kind === 'points' ? t.pointsHint : t.refundHint}</Notice>}
      {!till.canReverse && returnable.length > 0 && <Notice tone="warning">{t.notAllowed}</Notice>}
      {till.canReverse && returnable.length > 1 && isOneSale && (
        <Button kind="primary" icon="undo" block onClick={() => onTask({ kind: 'return', redemptions: returnable })}>
          {t.returnAll}
        </Button>
      )}
      {records.map((record) => (
        <RecordActions key={record.sale.id} till={till} record={record} onTask={onTask} />
      ))}
    </section>
  );
}

function VoucherRow({ till, redemption, onTask }: PartProps & { redemption: Redemption }) {
  const { name, at, paid, unit, status, reversible_until: until } = redemption;
  const choose = (): void => onTask({ kind: 'return', redemptions: [redemption] });
  return (
    <Row title={<Text>{name}</Text>} detail={dateTime(at)} value={`−${money(paid, unit)}`}>
      {status === 'reversed' && <Badge>{t.returned}</Badge>}
      {status === 'redeemed' && !isReturnable(redemption) && <Badge tone="warning">{t.tooLate(date(until))}</Badge>}
      {till.canReverse && isReturnable(redemption) && (
        <Button kind="secondary" small icon="undo" onClick={choose}>
          {t.returnOne}
        </Button>
      )}
    </Row>
  );
}

interface PaymentRowProps {
  title: string;
  detail: string;
  amount: bigint;
  left: bigint;
  unit: Unit;
  warning?: string;
  onRefund: (() => void) | undefined;
}

function PaymentRow({ title, detail, amount, left, unit, warning, onRefund }: PaymentRowProps) {
  return (
    <Row title={<Text>{title}</Text>} detail={detail} value={money(amount, unit)}>
      {left < amount && <Badge>{t.refunded(money(amount - left, unit))}</Badge>}
      {left > 0n && warning && <Badge tone="warning">{warning}</Badge>}
      {left > 0n && !warning && onRefund && (
        <Button kind="secondary" small onClick={onRefund}>
          {t.refund}
        </Button>
      )}
    </Row>
  );
}

/** The ledger has only what refunds have left of the payment. The till that made the sale knows the rest. */
function CardRow({ till, redemption, sale, onTask }: PartProps & { redemption: Redemption; sale: SaleInParts }) {
  const { code, name, at, paid, unit, status } = redemption;
  const sold = sale.records.flatMap((record) => record.sale.vouchers).find((voucher) => voucher.code === code);
  const cancelled = sale.ended.includes(redemption) ? t.cardCancelled : undefined;
  return (
    <PaymentRow
      title={name}
      detail={dateTime(at)}
      amount={BigInt(sold?.paid ?? paid)}
      left={status === 'redeemed' ? BigInt(paid) : 0n}
      warning={isReturnable(redemption) ? cancelled : t.tooLate(date(redemption.reversible_until))}
      unit={unit}
      onRefund={till.canReverse ? () => onTask({ kind: 'refund', target: { tender: 'card', redemption } }) : undefined}
    />
  );
}

/** The parts of a payment with points are refunded together. */
function WalletRow({
  till,
  refundable,
  isPlanned,
  onTask,
}: PartProps & { refundable: Refundable; isPlanned: boolean }) {
  const { time, counterparty, amount, asset, unit } = refundable.payment;
  const refund = (): void => onTask({ kind: 'refund', target: { tender: 'wallet', ...refundable } });
  return (
    <PaymentRow
      title={unit.kind === 'points' ? tenderNames.points : tenderNames.wallet}
      detail={`${dateTime(time)} · ${shortAccount(counterparty ?? '')}`}
      amount={BigInt(amount)}
      left={refundable.left}
      unit={unit}
      onRefund={!isPlanned && till.refundAssets.includes(asset) ? refund : undefined}
    />
  );
}

function CounterRows({ record, onTask }: { record: SaleRecord; onTask?: PartProps['onTask'] }) {
  const { unit } = record.sale;
  return (
    <>
      {COUNTER_TENDERS.map(
        (tender) =>
          counterPaid(record, tender) > 0n && (
            <PaymentRow
              key={tender}
              title={tenderNames[tender]}
              detail={dateTime(record.at)}
              amount={counterPaid(record, tender)}
              left={counterRest(record, tender)}
              unit={unit}
              onRefund={onTask && (() => onTask({ kind: 'refund', target: { tender, record } }))}
            />
          ),
      )}
    </>
  );
}

function RecordActions({ till, record, onTask }: PartProps & { record: SaleRecord }) {
  const { sale, voidedAt, inheritedAt } = record;
  if (inheritedAt !== undefined) return <Notice>{t.inherited}</Notice>;
  return (
    <>
      {voidedAt !== undefined && <Notice tone="warning">{`${words.voided} · ${dateTime(voidedAt)}`}</Notice>}
      <div class="till-pair">
        <Button kind="secondary" icon="print" onClick={() => onTask({ kind: 'receipt', sale })}>
          {words.receipt}
        </Button>
        {voidedAt === undefined && till.canReverse && (
          <Button kind="secondary" icon="trash" onClick={() => onTask({ kind: 'void', sale })}>
            {words.voidSale}
          </Button>
        )}
      </div>
    </>
  );
}

interface ReturnProps {
  till: Till;
  redemptions: Redemption[];
  onClose: () => void;
}

function ReturnVouchers({ till, redemptions, onClose }: ReturnProps) {
  const [reversed, setReversed] = useState<string[]>();
  const codes = redemptions.map(({ code }) => code);
  const confirm = useAction(async () => setReversed(await reverse(till, codes)));
  if (!reversed) {
    return (
      <ConfirmSheet
        title={t.confirmTitle}
        facts={voucherFacts(redemptions)}
        confirm={t.confirm}
        busy={confirm.busy}
        error={confirm.error}
        onConfirm={() => confirm.run()}
        onClose={onClose}
      >
        <p>{t.explain}</p>
      </ConfirmSheet>
    );
  }
  const earlier = redemptions.filter(({ code }) => !reversed.includes(code));
  const isDone = reversed.length > 0;
  return (
    <ResultScreen
      tone={isDone ? 'success' : 'danger'}
      solid={!isDone}
      title={isDone ? t.done : t.already}
      facts={voucherFacts(redemptions.filter(({ code }) => reversed.includes(code)))}
      onDone={onClose}
    >
      {isDone && <p>{t.explain}</p>}
      {earlier.length > 0 && (
        <Notice tone="danger">
          <Text>{t.alreadyText(earlier.map(({ name }) => name).join(', '))}</Text>
        </Notice>
      )}
    </ResultScreen>
  );
}

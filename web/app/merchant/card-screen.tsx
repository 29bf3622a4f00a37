// One gift card: its facts, its refund, and its replacement with the new card to print.
import { useState } from 'preact/hooks';
import { hasPrintedCards } from '../cashier/card-standing.ts';
import { type Card, cardSecretOf, findCard } from '../shared/cards.ts';
import { dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { giftUrl } from '../shared/ledger.ts';
import { Button, Checkbox, ConfirmSheet, Empty, ErrorNotice, Facts, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { Party } from '../shared/ui/party.tsx';
import { QrCode } from '../shared/ui/qr.tsx';
import {
  cardRoute,
  findPurchase,
  lacksPayment,
  refundCard,
  replaceCard,
  unprintedCode,
  wasCancelledForCash,
  withTillNames,
} from './card-actions.ts';
import { cardMoney, cardStatus, cardText as w } from './card-words.ts';
import type { Desk } from './desk.ts';
import type { Shop } from './session.ts';

const t = defineMessages(
  {
    unknown: 'This is not one of your gift cards',
    ended: 'Ended',
    inWallet: 'The holder moved this card into a wallet, so you can neither cancel nor replace it.',
    link: 'This is still a link, which may have been given away for free. Check the receipt before you refund it.',
    showReplacement: 'Show the replacement',
    refund: 'Cancel and refund',
    refundTitle: 'Cancel this card?',
    refundText: 'The card stops working, and its balance returns to your stock.',
    toBuyer: 'Refund to the wallet that bought it',
    inCash: 'Count it as a cash refund in Sales',
    buyer: 'Bought by',
    byHand: 'No money moves on the ledger. Pay the customer yourself, after the card is cancelled.',
    refunded: (amount: string) => `The card is cancelled, and ${amount} went back to the buyer’s wallet.`,
    handOver: (amount: string) => `The card is cancelled. Pay the customer ${amount}.`,
    cancel: 'Cancel without a refund',
    cancelled: (amount: string) => `The card of ${amount} is cancelled. No refund was recorded.`,
    forCash: (amount: string) => `Cancelled for a cash refund. Pay the customer ${amount}, unless somebody has.`,
    unpaid:
      'No payment was found for this card. Its sale may be unfinished, or the till’s record is not available. ' +
      'Refund or replace it only against a receipt.',
    replace: 'Replace',
    replaceTitle: 'Replace this card?',
    replaceText: 'The old card stops working, and a new one gets its balance. For a lost card, ask for the receipt.',
    print: 'Print the new card now. Only this browser has its code, until you choose “Handed over”.',
    handedOver: 'Handed over',
    use: 'Show this card at the till. Anyone who has its code can spend it.',
    scan: 'Scan for the balance',
  },
  {
    unknown: '这不是本店的礼品卡',
    ended: '失效时间',
    inWallet: '持卡人已将该卡存入卡包，本店无法退卡或补卡。',
    link: '该卡仍是领取链接，可能是免费赠送的。退款前请核对小票。',
    showReplacement: '查看补发的卡',
    refund: '退卡',
    refundTitle: '作废这张礼品卡？',
    refundText: '该卡将失效，余额退回库存。',
    toBuyer: '原路退回购卡人的钱包',
    inCash: '在交易明细中记为现金退款',
    buyer: '购卡人',
    byHand: '账本上不会转账。请在作废成功后自行向顾客退款。',
    refunded: (amount) => `该卡已作废，${amount} 已退回购卡人的钱包。`,
    handOver: (amount) => `该卡已作废，请向顾客退还 ${amount}。`,
    cancel: '作废，不退款',
    cancelled: (amount) => `价值 ${amount} 的礼品卡已作废，未登记退款。`,
    forCash: (amount) => `该卡已作废并登记现金退款。如尚未退还，请向顾客退还 ${amount}。`,
    unpaid: '未查到该卡的收款记录：订单可能尚未完成，或收银记录暂不可用。请凭小票退款或补卡。',
    replace: '补卡',
    replaceTitle: '补发这张礼品卡？',
    replaceText: '旧卡将失效，余额转入新卡。挂失补卡请先核对小票。',
    print: '请立即打印新卡。卡密仅保存在本浏览器中，点“已交给顾客”后即删除。',
    handedOver: '已交给顾客',
    use: '结账时出示此卡。持有卡密即可消费，请妥善保管。',
    scan: '扫码查余额',
  },
);

type Ending = 'refunded' | 'handOver' | 'cancelled';

interface SheetProps {
  shop: Shop;
  card: Card;
  onClose: () => void;
}

function RefundSheet({ shop, card, onClose, onDone }: SheetProps & { onDone: (how: Ending) => void }) {
  const found = useLoad(() => findPurchase(shop, card), []);
  const [isToBuyer, setToBuyer] = useState(true);
  const unpaid = useLoad(() => lacksPayment(shop, card), []);
  const [choice, setForCash] = useState<boolean>();
  const isForCash = choice ?? unpaid.data === false;
  const isLoading = found.loading || unpaid.loading;
  const purchase = isToBuyer ? found.data : undefined;
  const how = purchase ? 'refunded' : isForCash ? 'handOver' : 'cancelled';
  const refund = useAction(async () => {
    if (isLoading) return;
    if ((await refundCard(shop, card, purchase, isForCash)) === 'applied') onDone(how);
    onClose();
  });
  return (
    <ConfirmSheet
      title={t.refundTitle}
      amount={cardMoney(card, card.left)}
      facts={found.data && [[t.buyer, <Party key="buyer" account={found.data.payment.counterparty ?? ''} />]]}
      confirm={how === 'cancelled' && !isLoading ? t.cancel : t.refund}
      danger
      busy={refund.busy || isLoading}
      error={refund.error ?? found.error ?? unpaid.error}
      onConfirm={() => refund.run()}
      onClose={onClose}
    >
      <p>{t.refundText}</p>
      {found.data && <Checkbox label={t.toBuyer} checked={isToBuyer} onValue={setToBuyer} />}
      {unpaid.data && <Notice tone="warning">{t.unpaid}</Notice>}
      {how === 'handOver' && !isLoading && <Notice>{t.byHand}</Notice>}
      {!purchase && !isLoading && <Checkbox label={t.inCash} checked={isForCash} onValue={setForCash} />}
    </ConfirmSheet>
  );
}

/** What the card's state does not say: that nobody paid for it, or that its customer gets cash. */
function PaymentNotice({ shop, card }: Omit<SheetProps, 'onClose'>) {
  const isActive = card.status === 'active';
  const { data, error, reload } = useLoad(() => (isActive ? lacksPayment : wasCancelledForCash)(shop, card), []);
  if (!data) return <ErrorNotice error={error} onRetry={reload} />;
  return <Notice tone="warning">{isActive ? t.unpaid : t.forCash(cardMoney(card, card.left))}</Notice>;
}

function ReplaceSheet({ shop, card, onClose, go }: SheetProps & Pick<Desk, 'go'>) {
  const replace = useAction(async () => {
    const route = await replaceCard(shop, card);
    onClose();
    if (route) go(route);
  });
  return (
    <ConfirmSheet
      title={t.replaceTitle}
      amount={cardMoney(card, card.left)}
      confirm={t.replace}
      busy={replace.busy}
      error={replace.error}
      onConfirm={() => replace.run()}
      onClose={onClose}
    >
      <p>{t.replaceText}</p>
      <PaymentNotice shop={shop} card={card} />
    </ConfirmSheet>
  );
}

/** Shows nothing unless this browser still has the card's code. */
function NewCard({ shop, card }: { shop: Shop; card: Card }) {
  const { data, error, reload } = useLoad(() => unprintedCode(card.card), []);
  const forget = useAction(async () => data?.forget().then(reload));
  if (!data) return <ErrorNotice error={error} onRetry={reload} />;
  return (
    <>
      <div class="ticket paper-card">
        <div class="ticket-text">
          <strong class="ticket-value">{cardMoney(card, card.left)}</strong>
          <strong>
            <Text>{`${card.name} · ${shop.name}`}</Text>
          </strong>
          <span>{`${w.until} ${dateTime(card.until)}`}</span>
          <span>{t.use}</span>
        </div>
        <div class="ticket-code">
          <QrCode text={giftUrl(cardSecretOf(data.code))} label={t.scan} />
          <span>{t.scan}</span>
        </div>
        <strong class="mono">{data.code}</strong>
      </div>
      <div class="stack no-print">
        <Notice>{t.print}</Notice>
        <ErrorNotice error={forget.error} />
        <div class="row">
          <Button icon="print" onClick={() => window.print()}>
            {common.print}
          </Button>
          <Button kind="secondary" onClick={() => forget.run()}>
            {t.handedOver}
          </Button>
        </div>
      </div>
    </>
  );
}

function CardFacts({ card, till }: { card: Card; till: string }) {
  return (
    <>
      <h2>
        <Text>{card.name}</Text>
      </h2>
      <Facts
        items={[
          [w.status, cardStatus(card)],
          [card.status === 'active' ? w.left : w.leftAtEnd, cardMoney(card, card.left)],
          [w.amount, cardMoney(card, card.amount)],
          [w.created, dateTime(card.created)],
          !!card.sale && [w.sale, <Text key="sale">{card.sale}</Text>],
          !!till && [w.till, <Text key="till">{till}</Text>],
          card.ended ? [t.ended, dateTime(card.ended)] : [w.until, dateTime(card.until)],
        ]}
      />
      {card.status === 'moved' && <Notice>{t.inWallet}</Notice>}
      {card.status === 'active' && card.is_link && <Notice tone="warning">{t.link}</Notice>}
      {card.replaced_by && <a href={`#/${cardRoute(card.replaced_by)}`}>{t.showReplacement}</a>}
    </>
  );
}

export function CardScreen({ shop, go, cardKey }: Desk & { cardKey: string }) {
  const load = () => findCard(cardKey).then((card) => withTillNames(shop, card ? [card] : []));
  const loaded = useLoad(load, [], { every: 5000 });
  const canReplace = useLoad(hasPrintedCards, []).data !== false;
  // A sheet keeps the balance that it opened with, so that the ledger refuses it after a purchase.
  const [sheet, setSheet] = useState<{ kind: 'refund' | 'replace'; card: Card }>();
  const [done, setDone] = useState<{ how: Ending; left: string }>();
  const onClose = (): void => {
    setSheet(undefined);
    loaded.reload();
  };
  return (
    <Loaded of={loaded}>
      {([[card], tillOf]) =>
        card?.from === shop.account ? (
          <div class="stack">
            {done && <Notice tone="success">{t[done.how](cardMoney(card, done.left))}</Notice>}
            {card.status === 'active' && <NewCard shop={shop} card={card} />}
            <section class="card stack no-print">
              <CardFacts card={card} till={tillOf(card)} />
              {!done && <PaymentNotice key={card.status} shop={shop} card={card} />}
              {shop.isSigner && card.status === 'active' && (
                <div class="row">
                  {canReplace && (
                    <Button kind="secondary" icon="refresh" onClick={() => setSheet({ kind: 'replace', card })}>
                      {t.replace}
                    </Button>
                  )}
                  {card.left !== '0' && (
                    <Button kind="secondary" icon="undo" onClick={() => setSheet({ kind: 'refund', card })}>
                      {t.refund}
                    </Button>
                  )}
                </div>
              )}
            </section>
            {sheet?.kind === 'replace' && <ReplaceSheet shop={shop} card={sheet.card} go={go} onClose={onClose} />}
            {sheet?.kind === 'refund' && (
              <RefundSheet
                shop={shop}
                card={sheet.card}
                onClose={onClose}
                onDone={(how) => setDone({ how, left: sheet.card.left })}
              />
            )}
          </div>
        ) : (
          <Empty icon="card" title={t.unknown} />
        )
      }
    </Loaded>
  );
}

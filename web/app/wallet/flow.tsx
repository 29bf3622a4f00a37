// The way of every transaction: confirmation, one submission, and a result that stays until the user has seen it.
import type { Client, Instruction } from '@syndic/sdk';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { errorCode, errorText } from '../shared/errors.ts';
import { dateTime, type Unit } from '../shared/format.ts';
import { currentRoute, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { acknowledge, noteShown, type Outcome, submitOnce, unfinished } from '../shared/once.ts';
import type { Part } from '../shared/payment-parts.ts';
import { ReviewError, type ReviewSubject, useReview } from '../shared/review.ts';
import { signerOf } from '../shared/secrets.ts';
import { checkSimilar, type Outgoing, SimilarPaymentError } from '../shared/similar.ts';
import { BackToShop } from '../shared/ui/checkout.tsx';
import { Findings } from '../shared/ui/findings.tsx';
import { ConfirmSheet, Notice, ResultScreen, Text, toast } from '../shared/ui/index.ts';
import { PaymentReceipt } from '../shared/ui/payment-parts.tsx';
import { SimilarQuestion } from '../shared/ui/similar-question.tsx';
import type { Sum } from './assets.ts';
import { billOf, sumOfParts } from './bill.ts';
import type { Session, Wallet } from './context.ts';
import { Earned } from './earned.tsx';
import { followTrades, forgetTrade } from './followed-trades.ts';
import { OutboundResult } from './other-bank.tsx';
import { conversionRefusals, type ResultKind, results } from './results.ts';
import { forgetBid } from './sealed-bids.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    pending: 'Waiting for confirmation…',
    pendingHint: 'Do not send it again. If you close this page, the result appears when you come back.',
    refused: 'This did not go through',
    unchanged: 'Nothing has left your wallet.',
    unknown: 'The result is unknown',
    unknownHint: 'The network no longer remembers this transaction. Check your activity before you try again.',
    repeat: 'You had already sent this, so it was not sent a second time.',
    repeated: 'Already sent',
    otherHint: 'You did this in another tab or on an earlier visit. Nothing new has been paid.',
    earlier: 'From your earlier visit',
    earlierHint: 'You did this before you opened this link. Nothing new has been paid.',
    result: 'Result',
    outbound: 'Sent to another bank. Check the outcome in your activity.',
    uncovers: 'After this you could not pay your sealed bid. Top up before it is revealed, or you lose its deposit.',
  },
  {
    pending: '正在处理…',
    pendingHint: '请勿重复操作。即使关闭页面，再次打开时也能看到结果。',
    refused: '操作未成功',
    unchanged: '你的余额和卡券没有变动。',
    unknown: '暂时无法确认结果',
    unknownHint: '已查询不到这笔交易。请先查看账单，再决定是否重试。',
    repeat: '这笔操作此前已提交，本次没有重复执行。',
    repeated: '此前已提交',
    otherHint: '这是在其他标签页或上次访问时的操作，本次没有新的付款。',
    earlier: '上一次的操作',
    earlierHint: '这是打开本链接之前的操作，本次尚未付款。',
    result: '结果',
    outbound: '已发往他行，请在账单中查看结果。',
    uncovers: '此操作后，余额将不足以支付你的密封出价。请在揭标前补足，否则保证金将被没收。',
  },
);

const SCOPE = 'wallet';

export type Fact = [ComponentChildren, ComponentChildren] | false | undefined;

/**
 * A shop's bank has approved its name, so that stands for the account. Any other name gets a row beside the account's,
 * so that it can neither imitate the account nor reorder its characters.
 */
export function payeeFacts(account: string, name: string | undefined, shop?: string): Fact[] {
  return [
    shop ? [words.shop, <Text key="shop">{shop}</Text>] : [words.to, account],
    name && name !== shop ? [words.unverifiedName, <Text key="name">{name}</Text>] : undefined,
  ];
}

/** What the result screen needs. It is stored, so that a reload shows the same result. */
export interface Receipt {
  result: ResultKind;
  amount?: string;
  /** What vouchers and money each paid of the amount. */
  parts?: { parts: Part[]; unit: Unit };
  to?: string;
  /** The name that the payee gave. Nobody has verified it. */
  toName?: string | undefined;
  /** The payee's public name, if it is a shop. */
  toShop?: string | undefined;
  /** `to` is at another bank, so the first instruction's payment is pending until it is settled or returned. */
  isOutbound?: boolean;
  /** That payment is a deposit on the shared ledger. */
  isDeposit?: boolean;
  /** The address that a checkout's payee signed. */
  returnUrl?: string | undefined;
  /** The route to continue at. `{id}` stands for the id of what the first instruction created. */
  next: string;
  /** The screen at `next` is itself the result, such as a gift with its link. */
  isShownByNext?: boolean;
  /** `next` is an offer or an auction, which the first tab keeps in view. */
  isTrade?: boolean;
  /** The route of an offer or an auction that the user takes back. */
  endsTrade?: string;
  /** A sealed bid that was stored before it was sent, and must be forgotten if it is refused. */
  bid?: { auction: string; salt: string };
}

export interface Intent {
  /** Names the intent by its content. The same intent is never submitted twice from screens that were open together. */
  id: string;
  receipt: Receipt;
  instructions: Instruction[] | (() => Promise<Instruction[]>);
  /** The secrets of the redemption codes that sign beside the wallet's key. */
  codeSeeds?: Uint8Array[];
  title?: string;
  confirm?: string;
  facts?: Fact[];
  /** Explanations and warnings above the button. */
  details?: ComponentChildren;
  isDangerous?: boolean;
  /** What leaves the available balance. */
  spends?: Sum[];
  /** The payment that it makes, for the duplicate check before it is signed. */
  pays?: Outgoing;
  /** What the node reviews before it is signed. The default is `instructions`, if that is a list. */
  subject?: ReviewSubject;
}

/** What the user has answered in the confirmation. */
interface Answers {
  /** The finding of a similar payment that the user chose to pay despite. */
  accepted?: string | undefined;
  /** Throws unless the node's review lets the user go on. */
  checkReview?: () => Promise<void>;
}

/** Why a result is displayed: the user has just confirmed, a page has loaded, or another result was left. */
type Occasion = 'confirmation' | 'load' | 'queue';

type Stage =
  | { name: 'idle' }
  | { name: 'review'; intent: Intent; stop?: SimilarPaymentError | ReviewError }
  | { name: 'pending'; receipt: Receipt | undefined }
  | { name: 'ended'; outcome: Outcome; occasion: Occasion }
  | { name: 'unsent'; error: unknown };

export interface Flow {
  stage: Stage;
  /** Whether the stage is from before the link that is open now. */
  isEarlier: boolean;
  /** Counts successful transactions; screens start afresh after each. */
  round: number;
  /** Signs its reads with the wallet's key. */
  client: Client;
  subjectFor: (intent: Intent) => ReviewSubject;
  review: (intent: Intent) => void;
  perform: (intent: Intent, answers?: Answers) => void;
  dismiss: () => void;
  /** A warning about an older payment with the intent's reference. */
  warningFor: (intent: Intent) => Promise<string | undefined>;
}

const receiptOf = (note: unknown) => (note ?? undefined) as Receipt | undefined;

/** For failures of the browser's storage, which say nothing about a transaction's outcome. */
const report = (error: unknown): void => toast(errorText(error));

export function useFlow({ account, identity, client, on }: Session, route: string, go: Wallet['go']): Flow {
  const [stage, setStage] = useState<Stage>({ name: 'idle' });
  const [round, setRound] = useState(0);
  const isBusy = useRef(false);
  const openedAt = useRef(Date.now());
  /** The route to which the submission belongs. */
  const origin = useRef<string | undefined>(undefined);
  const isEarlier = (): boolean => currentRoute() !== '' && currentRoute() !== origin.current;
  useEffect(() => {
    openedAt.current = Date.now();
    setStage((current) => (current.name === 'review' || current.name === 'unsent' ? { name: 'idle' } : current));
  }, [route, round]);
  useEffect(() => {
    if (stage.name !== 'ended' || stage.outcome.state !== 'applied') return;
    const note = (): void => {
      if (document.visibilityState === 'visible') noteShown(stage.outcome, on).catch(report);
    };
    note();
    document.addEventListener('visibilitychange', note);
    return () => document.removeEventListener('visibilitychange', note);
  }, [stage]);

  async function undoBid(receipt: Receipt | undefined): Promise<void> {
    if (receipt?.bid) await forgetBid(receipt.bid.auction, account, receipt.bid.salt).catch(report);
  }

  async function noteTrade({ note, transaction }: Outcome): Promise<void> {
    const { isTrade, endsTrade, next = '' } = receiptOf(note) ?? {};
    if (isTrade) await followTrades(account, [next.replace('{id}', `${transaction}:0`)]);
    if (endsTrade) await forgetTrade(account, endsTrade);
  }

  async function leave(outcome: Outcome): Promise<void> {
    const receipt = receiptOf(outcome.note);
    if (outcome.state === 'refused') await undoBid(receipt);
    // If this cannot be stored, the next visit shows the result again.
    const isAcknowledged = await acknowledge(SCOPE, outcome.id, on).then(() => true, report);
    if (outcome.state !== 'refused') {
      const next = outcome.state === 'applied' ? receipt?.next.replace('{id}', `${outcome.transaction}:0`) : 'activity';
      if (next !== undefined && !isEarlier()) go(next, { replace: true });
      setRound((count) => count + 1);
    }
    setStage({ name: 'idle' });
    if (isAcknowledged) resume('queue').catch(report);
  }

  async function follow(receipt: Receipt | undefined, submit: () => Promise<Outcome>, occasion: Occasion): Promise<void> {
    if (isBusy.current) return;
    isBusy.current = true;
    setStage({ name: 'pending', receipt });
    const outcome = await submit().finally(() => (isBusy.current = false));
    if (outcome.state === 'applied') await noteTrade(outcome).catch(report);
    // The user must learn that a new request was taken for an earlier one.
    const needsNotice = (occasion === 'confirmation' && outcome.isRepeat) || isEarlier();
    if (outcome.state === 'applied' && receiptOf(outcome.note)?.isShownByNext && !needsNotice) await leave(outcome);
    else setStage({ name: 'ended', outcome, occasion });
  }

  /** Shows what an earlier visit sent, if the user has not left its result. */
  async function resume(occasion: Occasion): Promise<void> {
    const first = (await unfinished(SCOPE, on)).find(({ isShown }) => occasion === 'load' || !isShown);
    if (!first || isBusy.current) return;
    origin.current = first.precedesLink ? undefined : currentRoute();
    await follow(receiptOf(first.note), () => first.outcome, occasion);
  }

  // A wallet that opens offline resumes once it has reached the node.
  const chain = useLoad(on.chain, []).data;
  useEffect(() => {
    if (chain) resume('load').catch(report);
  }, [chain]);

  function perform(intent: Intent, { accepted, checkReview }: Answers = {}): void {
    const { id, receipt, instructions, pays, codeSeeds = [] } = intent;
    if (!isBusy.current) origin.current = currentRoute();
    const build = async () => {
      await checkReview?.();
      if (pays) await checkSimilar(client, [pays], accepted);
      return {
        instructions: Array.isArray(instructions) ? instructions : await instructions(),
        signers: [identity.signer, ...(await Promise.all(codeSeeds.map((seed) => signerOf(seed))))],
      };
    };
    const request = { scope: SCOPE, id: `${account}:${id}`, since: openedAt.current, note: receipt, on, build };
    follow(receipt, () => submitOnce(request), 'confirmation').catch(async (error: unknown) => {
      await undoBid(receipt);
      const isStopped = error instanceof SimilarPaymentError || error instanceof ReviewError;
      setStage(isStopped ? { name: 'review', intent, stop: error } : { name: 'unsent', error });
    });
  }

  function review(intent: Intent): void {
    if (!isBusy.current) setStage({ name: 'review', intent });
  }

  function dismiss(): void {
    if (stage.name === 'ended') void leave(stage.outcome);
    else setStage({ name: 'idle' });
  }

  const warningFor = ({ pays }: Intent) => checkSimilar(client, pays ? [pays] : []);

  function subjectFor({ subject, instructions }: Intent): ReviewSubject {
    // Another ledger's node may be too old for reviews, and the wallet only uses vouchers there.
    if (on.id !== '') return {};
    return subject ?? { instructions: Array.isArray(instructions) ? instructions : [] };
  }

  return { stage, isEarlier: isEarlier(), round, client, subjectFor, review, perform, dismiss, warningFor };
}

/** Whether a result covers the screen. The screen stays mounted, so a refused form keeps its input. */
export const coversScreen = ({ stage }: Flow): boolean => stage.name !== 'idle' && stage.name !== 'review';

/** An amount can contain the name of a voucher, which is a user's text. */
const amountOf = (receipt: Receipt | undefined) => receipt?.amount && <Text>{receipt.amount}</Text>;

interface ViewProps {
  flow: Flow;
  uncovers: (spends: Sum[]) => boolean;
}

export function FlowView({ flow, uncovers }: ViewProps): JSX.Element | null {
  const { stage, dismiss } = flow;
  switch (stage.name) {
    case 'idle':
      return null;
    case 'review':
      return <Review key={stage.intent.id} flow={flow} uncovers={uncovers} intent={stage.intent} stop={stage.stop} />;
    case 'pending':
      return (
        <ResultScreen tone="pending" title={t.pending} amount={amountOf(stage.receipt)}>
          {flow.isEarlier && <Notice>{t.earlierHint}</Notice>}
          <p class="muted">{t.pendingHint}</p>
        </ResultScreen>
      );
    case 'unsent':
      return <Refused error={stage.error} onDone={dismiss} />;
    case 'ended': {
      const { outcome, occasion } = stage;
      const earlier = { outcome, onDone: dismiss, title: t.earlier, done: common.next };
      if (flow.isEarlier) return <Earlier {...earlier} hint={t.earlierHint} />;
      if (occasion === 'queue') return <Earlier {...earlier} hint={t.otherHint} />;
      if (occasion === 'confirmation' && outcome.isRepeat && outcome.state === 'applied') {
        return <Earlier {...earlier} title={t.repeated} hint={t.repeat} done={common.done} />;
      }
      return <Ended outcome={outcome} onDone={dismiss} />;
    }
  }
}

interface ReviewProps extends ViewProps {
  intent: Intent;
  stop: SimilarPaymentError | ReviewError | undefined;
}

function Review({ flow, uncovers, intent, stop }: ReviewProps): JSX.Element {
  const [accepted, setAccepted] = useState<string>();
  const review = useReview(flow.client, flow.subjectFor(intent));
  const similar = stop instanceof SimilarPaymentError ? stop : undefined;
  // What stops a payment is reported when it is confirmed, because a retry needs no check.
  const warning = useLoad(async () => (similar ? undefined : flow.warningFor(intent)), [intent]).data;
  return (
    <ConfirmSheet
      title={intent.title ?? common.confirm}
      amount={amountOf(intent.receipt)}
      facts={intent.facts}
      confirm={intent.confirm ?? common.confirm}
      danger={intent.isDangerous || review.findings?.some(({ severity }) => severity !== 'note')}
      error={similar ? undefined : stop}
      onConfirm={() => {
        flow.perform(intent, { accepted, checkReview: review.check });
      }}
      onClose={flow.dismiss}
    >
      <Findings review={review} />
      {intent.details}
      {uncovers(intent.spends ?? []) && <Notice tone="danger">{t.uncovers}</Notice>}
      {warning && (
        <Notice tone="warning">
          <Text>{warning}</Text>
        </Notice>
      )}
      {similar && <SimilarQuestion stop={similar} accepted={accepted} onAccept={setAccepted} />}
    </ConfirmSheet>
  );
}

function Refused({ error, of, onDone }: { error: unknown; of?: Receipt; onDone: () => void }): JSX.Element {
  const explained = of?.result === 'converted' ? conversionRefusals[errorCode(error) ?? ''] : undefined;
  return (
    <ResultScreen tone="danger" title={t.refused} done={common.back} onDone={onDone}>
      <p>
        <Text>{explained ?? errorText(error)}</Text>
      </p>
      <p class="muted">{t.unchanged}</p>
    </ResultScreen>
  );
}

interface EarlierProps {
  outcome: Outcome;
  title: string;
  hint: string;
  done: string;
  onDone: () => void;
}

/** It has no tick and no headline amount, so that nobody takes it for the result of a new link or confirmation. */
function Earlier({ outcome: { state, note, status }, title, hint, done, onDone }: EarlierProps): JSX.Element {
  const { result = 'done', amount, to, toName, toShop, isOutbound } = receiptOf(note) ?? {};
  const applied = isOutbound ? t.outbound : results[result];
  const summary = [state === 'applied' ? applied : t[state], amount].filter(Boolean).join(' · ');
  const facts: Fact[] = [
    [t.result, <Text key="result">{summary}</Text>],
    ...(to === undefined ? [] : payeeFacts(to, toName, toShop)),
    status?.time !== undefined && [words.time, dateTime(status.time)],
  ];
  return (
    <ResultScreen tone="warning" title={title} facts={facts} done={done} onDone={onDone}>
      <p>{hint}</p>
      {state === 'unknown' && <p>{t.unknownHint}</p>}
    </ResultScreen>
  );
}

function Ended({ outcome, onDone }: { outcome: Outcome; onDone: () => void }): JSX.Element {
  const receipt = receiptOf(outcome.note);
  if (outcome.state === 'refused') return <Refused error={outcome.error} of={receipt} onDone={onDone} />;
  if (outcome.state === 'unknown') {
    return (
      <ResultScreen tone="warning" title={t.unknown} amount={amountOf(receipt)} onDone={onDone}>
        <p>{t.unknownHint}</p>
      </ResultScreen>
    );
  }
  const { parts, to, toName, toShop } = receipt ?? {};
  // The parts of a request pay all of it.
  const totals = [sumOfParts(parts?.parts ?? [])];
  const slip = (
    <PaymentReceipt
      bill={parts && parts.parts.length > 0 ? billOf(parts.parts, parts.unit, totals) : undefined}
      facts={to === undefined ? [] : payeeFacts(to, toName, toShop)}
      time={outcome.status?.time}
      transaction={outcome.transaction}
    />
  );
  const repeat = outcome.isRepeat && <Notice>{t.repeat}</Notice>;
  // Otherwise this result would cover the next checkout.
  const onLeave = () => acknowledge(SCOPE, outcome.id).catch(report);
  const back = <BackToShop url={receipt?.returnUrl} kind="primary" onLeave={onLeave} />;
  if (receipt?.isOutbound && receipt.to !== undefined) {
    const payment = `${outcome.transaction}:0`;
    const shown = { amount: amountOf(receipt), onDone, whenPaid: back, isDeposit: receipt.isDeposit };
    return (
      <OutboundResult key={payment} payment={payment} payee={receipt.to} {...shown}>
        {slip}
        {repeat}
      </OutboundResult>
    );
  }
  const title = results[receipt?.result ?? 'done'];
  return (
    <ResultScreen tone="success" title={title} amount={amountOf(receipt)} onDone={onDone}>
      {receipt?.result === 'paid' && to && toShop && <Earned shop={to} transaction={outcome.transaction} />}
      {slip}
      {repeat}
      {back}
    </ResultScreen>
  );
}

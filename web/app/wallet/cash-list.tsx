// What became of an account's top-ups and pay-outs, in the wallet and at the merchant desk.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { loadBank, shortReference } from '../shared/bank.ts';
import { dateTime, givenName } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger } from '../shared/ledger.ts';
import { Button, CopyButton, ErrorNotice, Facts, Loaded, Notice, Row, Text } from '../shared/ui/index.ts';
import { type Sum, sumText } from './assets.ts';
import { declineReasons, requestStatuses } from './bank-words.ts';
import { type CashLine, type CashRequests, followSent, type Reader } from './cash-requests.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    payNow: 'Pay your bank, unless you already have',
    where: 'Where',
    branch: (bank: string) => `A branch of ${bank}`,
    quote: 'Reference to quote',
    copy: 'Copy the reference',
    requests: 'Your requests',
    unclaimed: 'Reserved, but the bank has no open request for it',
    reserved: 'Reserved for a pay-out',
    partial: 'This list may be incomplete. Ask your bank before you repeat a request.',
    unavailable: 'The bank’s records are unavailable, so your requests cannot be shown. Payments still work.',
    lacksDestination: 'The bank owes you this, but cannot find your request. Tell it where to pay. Do not ask again.',
    lost: 'Check your balance and contact the bank before you ask again.',
    dismiss: 'Remove',
    'top-up': 'The bank no longer has one of your requests to add money',
    'pay-out': 'The bank no longer has one of your pay-out requests',
  },
  {
    payNow: '如尚未付款，请向银行付款',
    where: '付款至',
    branch: (bank) => `${bank}的任一网点`,
    quote: '付款时请注明',
    copy: '复制编号',
    requests: '申请记录',
    unclaimed: '已冻结，但银行没有对应的待处理申请',
    reserved: '已为提现冻结',
    partial: '此列表可能不完整，重新申请前请先咨询银行。',
    unavailable: '银行的记录暂时无法查询，申请记录无法显示。付款不受影响。',
    lacksDestination: '银行仍须支付这笔款项，但查不到你的申请。请告知银行收款方式，不要重复申请。',
    lost: '重新申请前，请先核对余额并联系银行。',
    dismiss: '移除',
    'top-up': '银行已查不到你的一笔充值申请',
    'pay-out': '银行已查不到你的一笔提现申请',
  },
);

function detailOf({ status, reason, lacksDestination, time, reference }: CashLine): string {
  const advice = [
    reason && declineReasons[reason],
    lacksDestination && t.lacksDestination,
    status === 'lost' && t.lost,
  ];
  return [dateTime(time), reference && shortReference(reference), ...advice].filter(Boolean).join(' · ');
}

function HowToPay({ sum, reference = '' }: CashLine): JSX.Element {
  const where = useLoad(() => Promise.all([ledger.find('/v1/bank/top-up-instructions'), loadBank()]), []);
  return (
    <Loaded of={where}>
      {([instructions, bank]) => (
        <section class="card stack">
          <h2>{t.payNow}</h2>
          <Facts
            items={[
              [words.amount, sumText(sum)],
              [t.where, <Text key="where">{instructions?.text ?? t.branch(givenName(bank.name))}</Text>],
              [t.quote, shortReference(reference)],
            ]}
          />
          <CopyButton text={shortReference(reference)} label={t.copy} />
        </section>
      )}
    </Loaded>
  );
}

interface Props extends CashRequests {
  class?: string;
  /** The name of the button that releases a reserved amount. */
  release: string;
  onRelease: (hold: Api['Hold'], sum: Sum) => void;
  onChange: () => void;
}

export function CashList(props: Props): JSX.Element {
  const { lines, records, unclaimed, sendError } = props;
  const dismiss = useAction((line: CashLine) => line.dismiss?.().then(props.onChange));
  return (
    <>
      <ErrorNotice error={dismiss.error ?? sendError} />
      {records !== 'complete' && <Notice tone="warning">{t[records]}</Notice>}
      {props.kind === 'top-up' &&
        lines.map((line) => line.status === 'pending' && <HowToPay key={line.id} {...line} />)}
      {lines.length + unclaimed.length > 0 && (
        <>
          <h2>{t.requests}</h2>
          <ul class={`list ${props.class ?? ''}`}>
            {unclaimed.map(({ hold, sum }) => (
              <Row key={hold.reference} title={records === 'complete' ? t.unclaimed : t.reserved} value={sumText(sum)}>
                <Button kind="secondary" small onClick={() => props.onRelease(hold, sum)}>
                  {props.release}
                </Button>
              </Row>
            ))}
            {lines.map((line) => (
              <Row
                key={line.id}
                title={requestStatuses[line.status]}
                detail={<Text>{detailOf(line)}</Text>}
                value={sumText(line.sum)}
              >
                {line.dismiss && (
                  <Button kind="quiet" small onClick={() => dismiss.run(line)}>
                    {t.dismiss}
                  </Button>
                )}
              </Row>
            ))}
          </ul>
        </>
      )}
    </>
  );
}

/** For a first screen: sends lost requests again, and points to those that the bank no longer accepts. */
export function LostRequests(reader: Reader): JSX.Element {
  const lost = useLoad(() => followSent(reader), [reader.account], { every: 60_000 }).data ?? [];
  return (
    <>
      {[...new Set(lost.map(([, { kind }]) => kind))].map((kind) => (
        <Notice key={kind} tone="warning">
          <a href={`#/${kind}`}>{t[kind]}</a>
        </Notice>
      ))}
    </>
  );
}

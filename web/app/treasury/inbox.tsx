// Everything of the account that awaits a signature or needs attention, and the requests that have ended.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { isOpen } from '../shared/approvals.ts';
import { date, money } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Empty, type IconName, Loaded, Row, Segmented, Stat, Text } from '../shared/ui/index.ts';
import { awaitsKey, ownSignatures } from '../wallet/agreement-signing.ts';
import { agreementWords } from '../wallet/agreement-words.ts';
import { awaits, describe, type Described, kindOf, labelsFor, releasedBy, titleOf, withFiles } from './describe.ts';
import { correctionsOf, versionOfRun } from './file/corrections.ts';
import { listFiles } from './file/storing.ts';
import { FileRow, fileAssets, hasExceptions } from './files.tsx';
import { keyName, type Labels } from './labels.ts';
import { requestWords } from './request-words.ts';
import { statusOf } from './request.tsx';
import { collect, requestRoute, type Session, useTreasury } from './session.ts';
import type { StoredFile } from './wire.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    show: 'Requests to show',
    open: 'Open',
    ended: 'Ended',
    available: 'Available',
    reserved: (sum: string) => `${sum} reserved`,
    yours: 'Awaits your signature',
    others: 'In progress',
    attention: 'Files that need attention',
    none: 'Nothing awaits a signature',
    noneHint: 'Payments, files, agreements and proposals appear here for every signer.',
    noneEnded: 'No requests have ended yet',
    signedBy: (names: string) => `signed by: ${names}`,
  },
  {
    show: '申请范围',
    open: '进行中',
    ended: '已结束',
    available: '可用余额',
    reserved: (sum) => `冻结中 ${sum}`,
    yours: '待我签署',
    others: '处理中',
    attention: '需要关注的批次',
    none: '没有待签署的事项',
    noneHint: '付款、批量付款、协议和提案都会显示在每位签署人的待办中。',
    noneEnded: '暂无已结束的申请',
    signedBy: (names) => `签署人：${names}`,
  },
);

const ENDED_SHOWN = 200;
const ICONS: Record<ReturnType<typeof kindOf>, IconName> = {
  payment: 'send',
  file: 'list',
  debits: 'receive',
  proposal: 'users',
};

async function loadInbox(session: Session, isEnded: boolean) {
  const { client, account } = session;
  const query = { owner: account, open: isEnded ? undefined : true };
  const [all, agreements, files] = await Promise.all([
    collect(client.list('/v1/approvals', 'requests', { query })),
    collect(client.list('/v1/agreements', 'agreements', { query: { account } })),
    listFiles(session),
  ]);
  const wanted = all.filter((request) => isOpen(request) !== isEnded);
  wanted.sort((left, right) => Number(right.submitted) - Number(left.submitted));
  const requests = wanted.slice(0, isEnded ? ENDED_SHOWN : undefined).map((each) => withFiles(describe(each), files));
  const submitted = new Set(requests.flatMap(({ steps }) => releasedBy(steps)));
  const isStuck = (file: StoredFile): boolean =>
    file.status === 'preparing' || (file.status === 'awaiting-approval' && !submitted.has(file.payout));
  const isCorrected = (file: StoredFile): Promise<boolean> =>
    correctionsOf(session, file, versionOfRun(files, file.header.run)).then(
      ({ isComplete }) => isComplete,
      // A file that cannot be checked stays in the inbox, and its own screen shows the error.
      () => false,
    );
  const troubled: StoredFile[] = [];
  for (const file of isEnded ? [] : files) {
    if (isStuck(file) || (hasExceptions(file) && !(await isCorrected(file)))) troubled.push(file);
  }
  const steps = requests.flatMap((each) => each.steps);
  return {
    requests: requests.map((each) => ({ ...each, status: statusOf(each, session.details.threshold, files) })),
    agreements: agreements.filter(({ status }) => (status === 'draft' || status === 'active') !== isEnded),
    files: troubled,
    labels: await labelsFor(steps, fileAssets(troubled)),
  };
}

function RequestRow({ described, labels }: { described: Described & { status: string }; labels: Labels }): JSX.Element {
  const treasury = useTreasury();
  const { request, steps, status } = described;
  const signers = request.approved_by.map((key) => keyName(treasury, key)).join(', ');
  const details = [requestWords.kinds[kindOf(steps)], date(request.submitted), status, signers && t.signedBy(signers)];
  return (
    <Row
      icon={ICONS[kindOf(steps)]}
      title={<Text>{[...new Set(steps.map((step) => titleOf(step, labels)))].join('; ')}</Text>}
      detail={details.filter(Boolean).join(' · ')}
      href={`#/${requestRoute(request.terms.reference)}`}
    />
  );
}

function AgreementRow({ agreement }: { agreement: Api['Agreement'] }): JSX.Element {
  const treasury = useTreasury();
  const { keys, weight } = ownSignatures(agreement, treasury.details);
  const isSigning = agreement.status === 'draft' && agreement.terms.parties.includes(treasury.account);
  const details = [
    agreementWords.title,
    isSigning ? requestWords.progress(weight, treasury.details.threshold) : agreementWords.statuses[agreement.status],
    keys.length > 0 && t.signedBy(keys.map((key) => keyName(treasury, key)).join(', ')),
  ];
  return (
    <Row
      icon="edit"
      title={<Text>{agreement.terms.title || agreementWords.title}</Text>}
      detail={details.filter(Boolean).join(' · ')}
      href={`#/agreement/${agreement.id}`}
    />
  );
}

function Group({ title, rows }: { title: string; rows: JSX.Element[] }): JSX.Element | null {
  if (rows.length === 0) return null;
  return (
    <section class="stack">
      <h3>{title}</h3>
      <ul class="list">{rows}</ul>
    </section>
  );
}

export function Inbox(): JSX.Element {
  const treasury = useTreasury();
  const { signer, details, balances, round } = treasury;
  const [view, setView] = useState<'open' | 'ended'>('open');
  const isEnded = view === 'ended';
  const loaded = useLoad(() => loadInbox(treasury, isEnded), [isEnded, round], { every: 5000 });
  const content = ({ requests, agreements, files, labels }: Awaited<ReturnType<typeof loadInbox>>) => {
    if (requests.length + agreements.length + files.length === 0) {
      return (
        <Empty icon="check" title={isEnded ? t.noneEnded : t.none}>
          {t.noneHint}
        </Empty>
      );
    }
    const rows = (isMine: boolean): JSX.Element[] => [
      ...requests
        .filter(({ request }) => awaits(request, signer.publicKey) === isMine)
        .map((each) => <RequestRow key={each.request.terms.reference} described={each} labels={labels} />),
      ...agreements
        .filter((each) => awaitsKey(each, details, signer.publicKey) === isMine)
        .map((each) => <AgreementRow key={each.id} agreement={each} />),
    ];
    const fileRows = files.map((file) => <FileRow key={file.payout} file={file} labels={labels} />);
    return (
      <>
        <Group title={t.yours} rows={rows(true)} />
        <Group title={isEnded ? t.ended : t.others} rows={rows(false)} />
        <Group title={t.attention} rows={fileRows} />
      </>
    );
  };
  const views = [
    { id: 'open', label: t.open },
    { id: 'ended', label: t.ended },
  ] as const;
  return (
    <>
      <h2>{words.inbox}</h2>
      <div class="grid">
        {balances.slice(0, 4).map((each) => (
          <Stat
            key={each.asset}
            label={t.available}
            value={money(each.available, each)}
            detail={each.held !== '0' && t.reserved(money(each.held, each))}
          />
        ))}
      </div>
      <Segmented label={t.show} items={views} current={view} onSelect={setView} />
      <Loaded of={loaded}>{content}</Loaded>
    </>
  );
}

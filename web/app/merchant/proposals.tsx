// The changes that wait for another signer of the shop.
import { approve, rejectApproval } from '@syndic/sdk';
import { useEffect, useRef, useState } from 'preact/hooks';
import { collect } from '../cashier/takings.ts';
import { termsOf } from '../shared/approvals.ts';
import { refusalText } from '../shared/errors.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { useReview } from '../shared/review.ts';
import { ProposedInstructions } from '../shared/sentences/proposed.tsx';
import { Findings } from '../shared/ui/findings.tsx';
import { Button, ConfirmSheet, ErrorNotice, Notice } from '../shared/ui/index.ts';
import { awaits, describe, type Described } from '../treasury/describe.ts';
import { requestWords } from '../treasury/request-words.ts';
import type { Desk } from './desk.ts';
import { apply, PROPOSAL_KIND, type Shop } from './session.ts';

const t = defineMessages(
  {
    yours: 'A change awaits your signature',
    others: 'A change awaits another signer',
    how: 'They sign in to this desk or the treasury page with their own key. Until then, nothing changes.',
    effect: 'The change is made as soon as enough signers have signed.',
    treasury: 'Review it in the treasury page',
  },
  {
    yours: '有一项变更待您签署',
    others: '有一项变更等待其他签署人签署',
    how: '对方用自己的密钥登录本后台或财务中心即可签署。签署之前不会生效。',
    effect: '签齐后，该变更立即生效。',
    treasury: '前往财务中心核对',
  },
);

async function loadProposals({ client, account }: Shop): Promise<Described[]> {
  const open = await collect(client.list('/v1/approvals', 'requests', { query: { owner: account, open: true } }));
  // A till can submit a request too, which must not look like another signer's proposal.
  const signed = open.filter((request) => request.approved_by.length > 0);
  return signed.filter(({ terms }) => terms.reference.startsWith(`${PROPOSAL_KIND}-`)).map(describe);
}

/** The open proposals that grant or revoke a restricted key. */
export async function proposalsAbout(shop: Shop, key: string): Promise<Described[]> {
  const all = shop.keys.length > 1 ? await loadProposals(shop) : [];
  return all.filter(({ steps }) => steps.some((step) => step.kind === 'key' && step.key === key));
}

type Answer = 'sign' | 'reject';

export async function answerProposal(shop: Shop, { request }: Described, answer: Answer): Promise<void> {
  const key = shop.signer.publicKey;
  const instructions = [answer === 'sign' ? approve(termsOf(request), key) : rejectApproval(request.terms, key)];
  await apply(shop, { id: `${answer}:${key}:${request.transaction}`, since: 0, route: '', instructions });
}

interface Props {
  shop: Shop;
  proposal: Described;
  onAnswered: () => void;
}

function AnswerSheet({ shop, proposal, answer, onAnswered, onClose }: Props & { answer: Answer; onClose: () => void }) {
  const { request, instructions } = proposal;
  const review = useReview(shop.client, answer === 'sign' ? { instructions } : {});
  const send = useAction(async () => {
    await review.check();
    await answerProposal(shop, proposal, answer);
    onClose();
    onAnswered();
  });
  return (
    <ConfirmSheet
      title={requestWords[`${answer}Title`]}
      confirm={requestWords[answer]}
      danger={answer === 'reject'}
      busy={send.busy}
      error={send.error}
      onConfirm={send.run}
      onClose={onClose}
    >
      <ProposedInstructions request={request} client={shop.client} />
      <Findings review={review} />
      <p class="muted">{answer === 'sign' ? t.effect : requestWords.rejectRule}</p>
    </ConfirmSheet>
  );
}

function Proposal(props: Props) {
  const { shop, proposal } = props;
  const { request, steps } = proposal;
  const [asked, ask] = useState<Answer>();
  const isMine = awaits(request, shop.signer.publicKey);
  // Payments, files and changes of signers need the treasury page's checks, whatever their reference says.
  const isSignedHere = steps.every(({ kind }) => kind === 'key' || kind === 'other');
  const isPending = request.status === 'pending';
  return (
    <section class="card stack">
      <h2>{isMine ? t.yours : isPending ? t.others : requestWords.statuses[request.status]}</h2>
      <ProposedInstructions request={request} client={shop.client} />
      {isPending && !isMine && <p class="muted small">{t.how}</p>}
      {request.blocked && (
        <Notice tone="warning">
          {requestWords.blocked} {refusalText(request.blocked)}
        </Notice>
      )}
      <div class="row">
        {isMine && isSignedHere && <Button onClick={() => ask('sign')}>{requestWords.sign}</Button>}
        {isMine && !isSignedHere && <a href="treasury">{t.treasury}</a>}
        <Button kind="quiet" onClick={() => ask('reject')}>
          {requestWords.reject}
        </Button>
      </div>
      {asked && <AnswerSheet {...props} answer={asked} onClose={() => ask(undefined)} />}
    </section>
  );
}

export function Proposals({ shop, refresh }: Pick<Desk, 'shop' | 'refresh'>) {
  const { data = [], error, reload } = useLoad(() => loadProposals(shop), [shop.account], { every: 2000 });
  const waiting = useRef(0);
  useEffect(() => {
    if (data.length < waiting.current) void refresh();
    waiting.current = data.length;
  });
  return (
    <>
      <ErrorNotice error={error} onRetry={reload} />
      {data.map((each) => (
        <div key={each.request.transaction} class="no-print">
          <Proposal shop={shop} proposal={each} onAnswered={reload} />
        </div>
      ))}
    </>
  );
}

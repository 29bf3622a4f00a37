// The page around the screens of a signed-in officer, and the one confirmation through which everything is signed.
import { ProblemError } from '@syndic/sdk';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { errorText, UserError } from '../shared/errors.ts';
import { useAction, useLoad, useRoute } from '../shared/hooks.ts';
import type { Identity } from '../shared/keystore.ts';
import { ledgerAs } from '../shared/ledger.ts';
import { acknowledge, unfinished } from '../shared/once.ts';
import { useReview } from '../shared/review.ts';
import { Findings } from '../shared/ui/findings.tsx';
import { Checkbox, ConfirmSheet, ErrorNotice, Loading, Notice, Page, TabBar, Text, toast } from '../shared/ui/index.ts';
import { AgreementScreen } from './agreement.tsx';
import { Files, FileScreen } from './files.tsx';
import { Inbox } from './inbox.tsx';
import { Pay } from './pay.tsx';
import { Recovery } from './recovery.tsx';
import { RequestScreen } from './request.tsx';
import { loadSession, type Question, SCOPE, TreasuryContext, useTreasury } from './session.ts';
import { Waiting } from './sign-in.tsx';
import { Signers } from './signers.tsx';
import { StatementScreen } from './statement.tsx';
import { Upload } from './upload.tsx';
import { words } from './words.ts';

type Tab = 'inbox' | 'pay' | 'files' | 'statement' | 'signers';

const SCREENS = new Map<string, [Tab, (argument: string) => JSX.Element]>([
  ['request', ['inbox', (reference) => <RequestScreen key={reference} reference={reference} />]],
  ['agreement', ['inbox', (id) => <AgreementScreen id={id} />]],
  ['pay', ['pay', () => <Pay />]],
  ['files', ['files', () => <Files />]],
  ['upload', ['files', () => <Upload />]],
  ['file', ['files', (id) => <FileScreen key={id} id={id} />]],
  ['statement', ['statement', () => <StatementScreen />]],
  ['signers', ['signers', () => <Signers />]],
]);

/** A damaged link then names nothing that exists. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function Confirmation({ question, onClose }: { question: Question; onClose: (isDone: boolean) => void }): JSX.Element {
  const { run, consent, details, subject = {}, ...shown } = question;
  const review = useReview(useTreasury().client, subject);
  const [since] = useState(() => Date.now());
  const [hasConsent, setHasConsent] = useState(false);
  const confirm = useAction(async () => {
    if (consent && !hasConsent) throw new UserError(words.tickFirst);
    await review.check();
    await run(since);
    onClose(true);
  });
  return (
    <ConfirmSheet
      {...shown}
      busy={confirm.busy}
      error={confirm.error}
      onConfirm={confirm.run}
      onClose={() => onClose(false)}
    >
      <Findings review={review} />
      {details}
      {consent && <Checkbox label={consent} checked={hasConsent} onValue={setHasConsent} />}
    </ConfirmSheet>
  );
}

/** Sends what an earlier visit signed, and says what came of it. */
async function resume(): Promise<void> {
  for (const { id, outcome } of await unfinished(SCOPE)) {
    const { state, error } = await outcome;
    toast(state === 'applied' ? words.resumed : errorText(error));
    await acknowledge(SCOPE, id);
  }
}

interface FrameProps {
  account: string;
  identity: Identity;
  actions: ComponentChildren;
}

export function Frame({ account, identity: { signer }, actions }: FrameProps): JSX.Element {
  const [route, go] = useRoute();
  const [round, setRound] = useState(0);
  const [question, ask] = useState<Question>();
  const client = useMemo(() => ledgerAs(account, signer), [account, signer]);
  const loaded = useLoad(() => loadSession(client, account, signer), [client], { every: 3000 });
  useEffect(() => void resume().catch((error: unknown) => toast(errorText(error))), []);
  const { data: session, error, reload: refresh } = loaded;
  const isNoSigner = (error instanceof ProblemError && error.status === 401) || session?.isKnown === false;
  if (!session || isNoSigner) {
    return (
      <Page title={words.title} actions={actions}>
        {loaded.loading && <Loading />}
        {isNoSigner ? <Waiting account={account} publicKey={signer.publicKey} /> : <ErrorNotice error={error} />}
      </Page>
    );
  }
  const [name = '', argument = ''] = route.split('/');
  const [tab = 'inbox', screen] = SCREENS.get(name) ?? [];
  const tabs = [
    { id: 'inbox', label: words.inbox, icon: 'check' },
    { id: 'pay', label: words.pay, icon: 'send' },
    { id: 'files', label: words.files, icon: 'list' },
    { id: 'statement', label: words.statement, icon: 'history' },
    { id: 'signers', label: words.signers, icon: 'users' },
  ] as const;
  const close = (isDone: boolean): void => {
    ask(undefined);
    if (isDone) setRound((old) => old + 1);
    refresh();
  };
  const { label, status } = session.details;
  return (
    <TreasuryContext.Provider value={{ ...session, go, ask, round, refresh }}>
      <Page
        wide
        title={words.title}
        subtitle={
          <>
            <Text>{label}</Text> {account}
          </>
        }
        actions={actions}
        nav={
          <TabBar label={words.sections} items={tabs} current={tab} onSelect={(id) => go(id === 'inbox' ? '' : id)} />
        }
      >
        {status !== 'active' && <Notice tone="danger">{words[status]}</Notice>}
        <Recovery />
        {screen?.(decoded(argument)) ?? <Inbox />}
        {question && <Confirmation question={question} onClose={close} />}
      </Page>
    </TreasuryContext.Provider>
  );
}

// The signed-in console: completes what a reload interrupted, and shows the screen of the route.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { errorText } from '../shared/errors.ts';
import { givenName } from '../shared/format.ts';
import { useLoad, useRoute } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { profile } from '../shared/profile.ts';
import { acknowledge, unfinished } from '../shared/once.ts';
import { ErrorNotice, IconButton, Loaded, Notice, Page, TabBar, Text, toast } from '../shared/ui/index.ts';
import { AccountScreen } from './account.tsx';
import { Accounts, NewAccount } from './accounts.tsx';
import { Approvals, ApprovalScreen } from './approvals.tsx';
import { CaseScreen } from './case.tsx';
import { Cases } from './cases.tsx';
import { Exceptions } from './exceptions.tsx';
import { HeldPayments, HeldScreen } from './held.tsx';
import { Liquidity } from './liquidity.tsx';
import { Log } from './log.tsx';
import { Overview } from './overview.tsx';
import { type Note, SCOPE } from './plans.ts';
import { PointsScreen } from './points.tsx';
import { Requests, RequestScreen } from './requests.tsx';
import { nameOfKey, useStaff } from './session.ts';
import { Shops } from './shops.tsx';
import { StaffList } from './staff.tsx';
import { NewTariff } from './tariff-form.tsx';
import { Votes } from './votes.tsx';
import { w } from './words.ts';

const t = defineMessages(
  {
    sections: 'Sections',
    lock: 'Lock',
    finished: 'Your last action went through.',
    failed: (reason: string) => `Your last action was not confirmed. ${reason}`,
  },
  {
    sections: '功能',
    lock: '锁定',
    finished: '上一次操作已完成。',
    failed: (reason) => `上一次操作未能确认完成。${reason}`,
  },
);

const TABS = [
  { id: 'overview', icon: 'home' },
  { id: 'requests', icon: 'list' },
  { id: 'approvals', icon: 'check' },
  { id: 'cases', icon: 'clock' },
  { id: 'accounts', icon: 'wallet' },
  { id: 'votes', icon: 'users' },
] as const;

/** The screens that the overview leads to. */
const REPORTS = ['held', 'liquidity', 'points', 'exceptions', 'staff', 'shops', 'log'];

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function screenOf([section, name, reference]: string[]): ComponentChildren {
  switch (section) {
    case 'requests':
      return name ? <RequestScreen reference={name} /> : <Requests />;
    case 'approvals':
      return name && reference ? <ApprovalScreen owner={name} reference={decoded(reference)} /> : <Approvals />;
    case 'accounts':
      if (name === 'new') return <NewAccount />;
      return name ? <AccountScreen account={name} /> : <Accounts />;
    case 'cases':
      return name ? <CaseScreen id={name} /> : <Cases />;
    case 'held':
      return name ? <HeldScreen id={name} /> : <HeldPayments />;
    case 'shops':
      return <Shops />;
    case 'log':
      return name === 'by' ? <Log by={decoded(reference ?? '')} /> : <Log account={reference} />;
    case 'votes':
      return <Votes />;
    case 'liquidity':
      return <Liquidity />;
    case 'points':
      return name === 'new' ? <NewTariff /> : <PointsScreen />;
    case 'exceptions':
      return <Exceptions />;
    case 'staff':
      return <StaffList />;
    default:
      return <Overview />;
  }
}

/** Waits for what an earlier visit left open, so that nobody repeats an action that is about to be applied. */
async function finishActions(go: (route: string) => void): Promise<unknown[]> {
  const errors: unknown[] = [];
  for (const { id, note, outcome, precedesLink } of await unfinished<Note>(SCOPE)) {
    const { state, error } = await outcome;
    if (state === 'applied') {
      toast(t.finished);
      if (note.route !== undefined && !precedesLink) go(note.route);
    } else {
      errors.push(error);
    }
    await acknowledge(SCOPE, id);
  }
  return errors;
}

export function Frame({ error, onLock }: { error: unknown; onLock: () => void }) {
  const staff = useStaff();
  const [route, go] = useRoute();
  const finished = useLoad(() => finishActions(go), []);
  const firstRoute = useRef(route);
  const screen = useRef<HTMLDivElement>(null);
  // The link that led here is gone, so the keyboard continues at the new screen.
  useLayoutEffect(() => screen.current?.focus({ preventScroll: true }), [route]);
  const parts = route.split('/');
  const [section = '', name] = parts;
  const back = name ? section : REPORTS.includes(section) ? '' : undefined;
  const current = TABS.find(({ id }) => id === section)?.id ?? 'overview';
  const tabs = TABS.map((tab) => ({ ...tab, label: w[tab.id] }));
  return (
    <Page
      wide
      title={<Text>{givenName(staff.bank.name)}</Text>}
      subtitle={
        <>
          <Text>{nameOfKey(staff, staff.signer.publicKey)}</Text> · {w[staff.role]}
        </>
      }
      onBack={back === undefined ? undefined : () => go(back)}
      actions={!profile && <IconButton icon="lock" label={t.lock} onClick={onLock} />}
      nav={<TabBar label={t.sections} items={tabs} current={current} onSelect={(id) => go(id)} />}
    >
      <ErrorNotice error={error} />
      {route === firstRoute.current &&
        finished.data?.map((failure, index) => (
          <Notice key={index} tone="warning">
            {t.failed(errorText(failure))}
          </Notice>
        ))}
      <div key={route} ref={screen} class="stack console-screen" tabIndex={-1}>
        <Loaded of={finished}>{() => screenOf(parts)}</Loaded>
      </div>
    </Page>
  );
}

// The building blocks of the screens for the ledger's objects.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { count, dateTime } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { isLimit } from '../../shared/sentences/parts.ts';
import { STATES, translate } from '../../shared/sentences/vocabulary.ts';
import type { Tone } from '../../shared/ui/content.tsx';
import { Badge, Button, Empty, Text } from '../../shared/ui/index.ts';
import { firstItems, type LoadPage } from '../data/pages.ts';
import { o } from '../object-words.ts';
import { Answer, Panel } from './layout.tsx';
import { AccountLink, Amount, InstitutionLink } from './values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

export const TABS = [
  'holds',
  'mandates',
  'agreements',
  'contracts',
  'payouts',
  'standing-orders',
  'approvals',
] as const;

export type Tab = (typeof TABS)[number] | 'bundles';

/** Links to the lists of objects: those of one account, or all. */
export function ObjectTabs({ account, current }: { account: string | undefined; current?: Tab }): VNode {
  const tabs: readonly Tab[] = account === undefined ? [...TABS, 'bundles'] : TABS;
  return (
    <nav class="object-tabs no-print" aria-label={w.objects}>
      {tabs.map((tab) => (
        <a
          key={tab}
          class="link-button"
          href={account === undefined ? `#objects/${tab}` : `#objects/${tab}/${account}`}
          aria-current={tab === current ? 'page' : undefined}
        >
          {o[tab]}
        </a>
      ))}
    </nav>
  );
}

const TONES: [Tone, string[]][] = [
  ['success', ['active', 'paid', 'captured', 'performed', 'executed', 'accepted', 'completed']],
  ['info', ['open', 'draft', 'pending', 'approved', 'awaiting-approval', 'scheduled', 'running', 'committed']],
  ['warning', ['paused', 'blocked', 'dormant', 'expired', 'lapsed']],
  ['danger', ['rejected', 'refused', 'in-suspense']],
];

export function StatusBadge({ status }: { status: string }): VNode {
  return <Badge tone={TONES.find(([, states]) => states.includes(status))?.[0]}>{translate(STATES, status)}</Badge>;
}

export function ObjectLink({ route, name }: { route: string; name: string }): VNode {
  return (
    <a class="object-link" href={`#${route}`}>
      <Text>{name || '—'}</Text>
    </a>
  );
}

export function Deadline({ time }: { time: string | undefined }): VNode {
  return <>{time !== undefined && isLimit(time) ? dateTime(time) : o.never}</>;
}

export function Legs({ items }: { items: Api['Leg'][] }): VNode {
  return (
    <>
      {items.map(({ asset, amount }) => (
        <div key={asset}>
          <Amount units={amount} asset={asset} />
        </div>
      ))}
    </>
  );
}

/** Accounts, or institutions in their place. */
export function Accounts({ items }: { items: string[] }): VNode {
  return (
    <>
      {items.map((actor) => (
        <div key={actor}>
          {actor.includes('-') ? <AccountLink account={actor} /> : <InstitutionLink code={actor} />}
        </div>
      ))}
    </>
  );
}

/** The parties of an agreement or contract. A party with several keys can have signed with too few of them. */
export function Parties({ of }: { of: Api['Agreement'] | Api['Contract'] }): VNode {
  const progress = (party: string): ComponentChildren => {
    if (of.cancelled_by.includes(party)) return <Badge tone="warning">{o.agreesToEnd}</Badge>;
    if (of.status === 'active' || of.status === 'completed') return <Badge tone="success">{o.signed}</Badge>;
    const { length } = of.signatures.filter((signature) => signature.party === party);
    return <Badge>{length === 0 ? o.unsigned : o.signatures(count(length))}</Badge>;
  };
  return (
    <>
      {of.terms.parties.map((party) => (
        <div key={party}>
          <AccountLink account={party} /> {progress(party)}
        </div>
      ))}
    </>
  );
}

export function Missing(): VNode {
  return (
    <Panel>
      <Empty icon="search" title={o.notFound}>
        {o.missing}
      </Empty>
    </Panel>
  );
}

const PAGE = 25;

interface PagedListProps<Item> {
  title: string;
  /** The list is loaded once for each page, so give the component a `key` if this can change its meaning. */
  load: LoadPage<Item>;
  children: (items: Item[]) => ComponentChildren;
}

export function PagedList<Item>({ title, load, children }: PagedListProps<Item>): VNode {
  const { client } = useSession();
  const [after, setAfter] = useState<string | undefined>(undefined);
  const page = useLoad(() => firstItems(load, { wanted: PAGE, after }), [client, after]);
  const next = page.data?.next;
  const isSearching = page.data?.items.length === 0 && next !== undefined;
  return (
    <Panel title={title}>
      <Answer of={page}>{({ items }) => (isSearching ? <p class="muted">{o.noneYet}</p> : children(items))}</Answer>
      {(after !== undefined || next !== undefined) && (
        <div class="pager no-print">
          {after !== undefined && (
            <Button key="first" kind="secondary" small onClick={() => setAfter(undefined)}>
              {w.firstPage}
            </Button>
          )}
          {(page.loading || next !== undefined) && (
            <Button key="next" kind="secondary" small busy={page.loading} onClick={() => setAfter(next)}>
              {w.nextPage}
            </Button>
          )}
        </div>
      )}
    </Panel>
  );
}

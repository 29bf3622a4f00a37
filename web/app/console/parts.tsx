// Small parts of the console's screens.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { money, type Whole } from '../shared/format.ts';
import { type Load, useLoad } from '../shared/hooks.ts';
import { common } from '../shared/i18n.ts';
import { accountText } from '../shared/internal-accounts.ts';
import { unitOf } from '../shared/ledger.ts';
import { Button, ErrorNotice, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { NameAfter } from './names.tsx';
import type { Listing } from './records.ts';
import { w } from './words.ts';

/** How often a screen reads its data again, in milliseconds. */
export const REFRESH = { every: 4000 };

export function Section(props: { title: string; action?: ComponentChildren; children: ComponentChildren }) {
  return (
    <section class="card stack">
      <div class="spread">
        <h2>{props.title}</h2>
        {props.action}
      </div>
      {props.children}
    </section>
  );
}

export function Money({ units, asset }: { units: Whole; asset: string }) {
  const unit = useLoad(() => unitOf(asset), [asset]).data;
  return <>{unit ? money(units, unit) : '…'}</>;
}

export const AccountLink = ({ account, isNamed = false }: { account: string; isNamed?: boolean }) => (
  <>
    <a href={`#/accounts/${account}`}>{accountText(account)}</a>
    {isNamed && <NameAfter account={account} />}
  </>
);

/** A text that the node writes, always in English. */
export const NodeText = ({ children }: { children: string }) => (
  <span lang="en">
    <Text>{children}</Text>
  </span>
);

export const PartialNotice = ({ reason }: { reason: string | undefined }) =>
  reason === undefined ? null : (
    <Notice tone="warning">
      {w.partial} <NodeText>{reason}</NodeText>
    </Notice>
  );

/** Like `Loaded`, but an error replaces the last answer, on which nobody should act any more. */
export function Current<T>({ of, children }: { of: Load<T>; children: (data: T) => ComponentChildren }) {
  return of.error ? <ErrorNotice error={of.error} onRetry={of.reload} /> : <Loaded of={of}>{children}</Loaded>;
}

export const PAGE = 50;

type Paged<Item> = Load<Listing<Item>> & { showMore: () => void };

export function usePaged<Item>(
  load: (limit: number) => Promise<Listing<Item>>,
  inputs: unknown[],
  refresh?: typeof REFRESH,
): Paged<Item> {
  const [limit, setLimit] = useState(PAGE);
  const found = useLoad(() => load(limit), inputs, refresh);
  const showMore = (): void => {
    setLimit(limit + PAGE);
    found.reload();
  };
  return { ...found, showMore };
}

interface PagedListProps<Item> {
  of: Paged<Item>;
  /** Shown only if the list is complete. */
  empty: ComponentChildren;
  row: (item: Item, index: number) => ComponentChildren;
}

export function PagedList<Item>({ of, empty, row }: PagedListProps<Item>) {
  return (
    <Current of={of}>
      {({ items, hasMore, partial }) => (
        <>
          <PartialNotice reason={partial} />
          {items.length > 0 ? <ul class="list">{items.map(row)}</ul> : partial === undefined && empty}
          {hasMore && (
            <Button kind="quiet" onClick={of.showMore}>
              {common.more}
            </Button>
          )}
        </>
      )}
    </Current>
  );
}

/** The lines of a field that are not blank. */
export const linesOf = (text: string): string[] =>
  text.split('\n').flatMap((line) => line.replace(/\s+/g, ' ').trim() || []);

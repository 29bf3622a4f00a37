// Small parts of the console's screens.
import type { ComponentChildren } from 'preact';
import { money, type Whole } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { unitOf } from '../shared/ledger.ts';
import { Text } from '../shared/ui/index.ts';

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

export const AccountLink = ({ account }: { account: string }) => <a href={`#/accounts/${account}`}>{account}</a>;

/** A text that the node writes, always in English. */
export const NodeText = ({ children }: { children: string }) => (
  <span lang="en">
    <Text>{children}</Text>
  </span>
);

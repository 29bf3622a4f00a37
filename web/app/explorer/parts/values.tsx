// Single values: links, amounts, times and states.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { assetText, count, givenName, money, relativeTime, type Unit } from '../../shared/format.ts';
import { useLoad, useNow } from '../../shared/hooks.ts';
import { locale } from '../../shared/i18n.ts';
import { internalName } from '../../shared/internal-accounts.ts';
import { unitOf } from '../../shared/ledger.ts';
import { Badge, CopyButton, Text } from '../../shared/ui/index.ts';
import { accountLabel, institutionName } from '../data/names.ts';
import { covers, useSession } from '../session.ts';
import { w } from '../words.ts';

export function BlockLink({ height }: { height: string }): VNode {
  const isPublic = useSession().credential === undefined;
  return isPublic ? (
    <>{count(height)}</>
  ) : (
    <a class="unbroken" href={`#block/${height}`}>
      {count(height)}
    </a>
  );
}

/** `id` is a transaction id, or a payment id, which begins with one. */
export function TransactionLink({ id }: { id: string }): VNode {
  return (
    <a class="mono unbroken" href={`#transaction/${id.slice(0, 64)}`}>
      {id.slice(0, 8)}…{id.slice(60, 64)}
    </a>
  );
}

/** `isBare` shows the code, for a place that has the name already. */
export function AssetLink({ asset, isBare = false }: { asset: string; isBare?: boolean }): VNode {
  const { client } = useSession();
  const unit = useLoad(async () => (isBare ? undefined : unitOf(asset, client)), [asset, client, isBare]).data;
  return (
    <a class="unbroken" href={`#asset/${asset}`} title={asset}>
      {unit ? assetText(unit) : asset}
    </a>
  );
}

function Named({ id, name }: { id: ComponentChildren; name: string | undefined }): VNode {
  const hasName = name !== undefined && name !== '';
  return (
    <span class="named">
      {id}
      {hasName && (
        <>
          {' '}
          <span class="name" title={name}>
            <bdi>{name}</bdi>
          </span>
        </>
      )}
    </span>
  );
}

/** An account with its name. Outside the credential's scope, it is only the number. */
export function AccountLink({ account, isBare = false }: { account: string; isBare?: boolean }): VNode {
  const session = useSession();
  const isCovered = covers(session, account);
  const label = useLoad(
    async () => (isCovered && !isBare ? accountLabel(session.client, account) : undefined),
    [session.client, account, isCovered, isBare],
  );
  const internal = internalName(account);
  if (internal)
    return <span title={account}>{isCovered ? <a href={`#account/${account}`}>{internal}</a> : internal}</span>;
  if (!isCovered) return <span class="mono account">{account}</span>;
  return (
    <Named
      id={
        <a class="mono account" href={`#account/${account}`}>
          {account}
        </a>
      }
      name={label.data}
    />
  );
}

export function InstitutionLink({ code }: { code: string }): VNode {
  const { client, credential } = useSession();
  const isPublic = credential === undefined;
  const name = useLoad(async () => (isPublic ? undefined : institutionName(client, code)), [client, code, isPublic]);
  if (isPublic) return <>{code}</>;
  return (
    <Named
      id={
        <a class="unbroken" href={`#institution/${code}`}>
          {code}
        </a>
      }
      name={name.data && givenName(name.data)}
    />
  );
}

interface MoneyProps {
  units: string | bigint;
  direction?: Api['Direction'] | undefined;
}

/** Without a unit, the decimals are unknown and the amount is in minor units. */
export function Money({
  units,
  direction,
  asset,
  unit,
}: MoneyProps & { asset: string; unit: Unit | undefined }): VNode {
  const sign = direction === undefined ? '' : { credit: '+', debit: '−' }[direction];
  const text = unit === undefined ? w.minorUnits(count(units), asset) : money(units, unit);
  return (
    <span class={`money ${direction ?? ''}`}>
      {sign}
      {text}
    </span>
  );
}

export function Amount({ asset, ...amount }: MoneyProps & { asset: string }): VNode {
  const { client } = useSession();
  const { data: unit, error } = useLoad(() => unitOf(asset, client), [asset, client]);
  if (unit === undefined && error === undefined)
    return (
      <span class="muted" aria-busy="true">
        …
      </span>
    );
  return <Money {...amount} asset={asset} unit={unit} />;
}

/** The date and the time with seconds, for things that have happened. */
export function preciseTime(time: string): string {
  return new Date(Number(time)).toLocaleString(locale(), { dateStyle: 'medium', timeStyle: 'medium' });
}

/** How long ago something was, or how soon it is. */
export function Age({ time }: { time: string }): VNode {
  useNow();
  const now = useSession().now();
  const text = Math.abs(Number(time) - now) < 1500 ? w.justNow : relativeTime(time, now);
  return (
    <span class="unbroken" title={preciseTime(time)}>
      {text}
    </span>
  );
}

export function Moment({ time }: { time: string }): VNode {
  return (
    <>
      {preciseTime(time)}{' '}
      <span class="muted">
        (<Age time={time} />)
      </span>
    </>
  );
}

/** A digest or key in full. */
export function Hash({ value }: { value: string }): VNode {
  return (
    <span class="hash">
      <span class="mono">{value}</span>
      <CopyButton text={value} kind="quiet" small />
    </span>
  );
}

const TONES = {
  applied: 'success',
  refused: 'danger',
  expired: 'warning',
  unknown: 'warning',
  active: 'success',
  frozen: 'warning',
  closed: 'danger',
  suspended: 'warning',
  removed: 'danger',
} as const;

export function StateBadge({ state }: { state: keyof typeof TONES }): VNode {
  return <Badge tone={TONES[state]}>{w[state]}</Badge>;
}

/** A sentence of the node. It is always in English, and can contain users' text. */
export function NodeText({ children }: { children: string }): VNode {
  return (
    <span lang="en">
      <Text>{children}</Text>
    </span>
  );
}

/** `part` of `whole` as a bar and a percentage with one decimal, rounded down. */
export function Share({ part, whole }: { part: string; whole: string }): VNode {
  const permille = BigInt(whole) === 0n ? 0n : (BigInt(part) * 1000n) / BigInt(whole);
  const percent = `${Number(permille) / 10}%`;
  return (
    <span class="portion">
      <span class="portion-bar">
        <span style={{ width: percent }} />
      </span>
      <span>{permille === 0n && BigInt(part) > 0n ? '<0.1%' : percent}</span>
    </span>
  );
}

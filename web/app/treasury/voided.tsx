// What a change of the signers makes void, and which rights it fails to end.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { Notice, Text } from '../shared/ui/index.ts';
import { KeyGrants, loadGrants } from '../shared/ui/key-grants.tsx';
import { describe, labelsFor, titleOf } from './describe.ts';
import { totalsOf } from './file/orders.ts';
import { openReleases } from './file/storing.ts';
import type { Labels } from './labels.ts';
import { requestWords as t } from './request-words.ts';
import { collect, type Session } from './session.ts';
import { words } from './words.ts';

type Payment = Api['OutstandingPayment'];
type Group = [Payment, ...Payment[]];

function titleOfGroup(group: Group, labels: Labels): string {
  const [{ run, reference, payee, due }] = group;
  const totals = totalsOf(group.flatMap(({ asset, amount }) => (amount ? { asset, amount: BigInt(amount) } : [])));
  const title = t.fileTitle(
    `\u2068${run ?? reference ?? payee ?? ''}\u2069`,
    words.payments(group.length),
    labels.totals(totals),
  );
  return Number(due) ? `${title} · ${dateTime(due ?? 0)}` : title;
}

/** `own` is the reference of the request that makes the change. */
export async function voidedNotice(session: Session, own?: string): Promise<JSX.Element> {
  const { client, account } = session;
  const requests = (await openReleases(session)).map(({ request }) => request);
  const references = new Set<string | undefined>(requests.map(({ terms }) => terms.reference));
  const outstanding = await collect(client.list('/v1/outstanding-payments', 'payments', { query: { account } }));
  const payments = outstanding.filter((each) => each.is_bound_to_keys && !references.has(each.approval));
  const groups = new Map<string, Group>();
  for (const each of payments) {
    const key = JSON.stringify([each.source, each.id, each.reference]);
    if (groups.get(key)?.push(each) === undefined) groups.set(key, [each]);
  }
  const steps = requests.filter(({ terms }) => terms.reference !== own).map((request) => describe(request).steps);
  const labels = await labelsFor(
    steps.flat(),
    payments.map(({ asset }) => asset),
  );
  const titles = [
    ...[...groups.values()].map((group) => titleOfGroup(group, labels)),
    ...steps.map((some) => some.map((step) => titleOf(step, labels)).join('; ')),
  ];
  const grants = await loadGrants(client, account);
  return (
    <>
      <KeyGrants grants={grants} />
      {titles.length > 0 && (
        <Notice tone="danger">
          <p>{t.voided}</p>
          <ul>
            {titles.map((title, place) => (
              <li key={place}>
                <Text>{title}</Text>
              </li>
            ))}
          </ul>
        </Notice>
      )}
      <Notice tone="warning">{t.keysRule}</Notice>
    </>
  );
}

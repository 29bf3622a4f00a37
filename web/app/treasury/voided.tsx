// What a change of the signers makes void, and which rights it fails to end.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { Notice, Text } from '../shared/ui/index.ts';
import { KeyGrants, loadGrants } from '../shared/ui/key-grants.tsx';
import { debitWords } from './debit-words.ts';
import { describe, labelsFor, titleOf, withFiles } from './describe.ts';
import { totalsOf } from './file/orders.ts';
import { listFiles, openReleases } from './file/storing.ts';
import type { Labels } from './labels.ts';
import { requestWords as t } from './request-words.ts';
import { collect, type Session } from './session.ts';
import { words } from './words.ts';

type Payment = Api['OutstandingPayment'];
type Group = [Payment, ...Payment[]];

function titleOfGroup(group: Group, collects: boolean, labels: Labels): string {
  const [{ run, reference, payee, due }] = group;
  const totals = totalsOf(group.flatMap(({ asset, amount }) => (amount ? { asset, amount: BigInt(amount) } : [])));
  const [name, sum] = [`\u2068${run ?? reference ?? payee ?? ''}\u2069`, labels.totals(totals)];
  const title = collects
    ? debitWords.title(name, debitWords.debits(group.length), sum)
    : t.fileTitle(name, words.payments(group.length), sum);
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
  const files = await listFiles(session);
  const collects = ([{ id }]: Group): boolean => files.some((file) => file.collects && file.payout === id);
  const others = requests.filter(({ terms }) => terms.reference !== own);
  const steps = others.map((request) => withFiles(describe(request), files).steps);
  const labels = await labelsFor(
    steps.flat(),
    payments.map(({ asset }) => asset),
  );
  const titles = [
    ...[...groups.values()].map((group) => titleOfGroup(group, collects(group), labels)),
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

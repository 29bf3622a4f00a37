// Instructions and events as sentences, with links to their accounts and to the object that they concern.
import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import type { Described } from '../../shared/sentences/template.ts';
import { EventSentence, InstructionSentence } from '../../shared/sentences/view.tsx';
import { objectOf } from '../data/objects.ts';
import { o } from '../object-words.ts';
import { AccountLink } from './values.tsx';
import { useSession } from '../session.ts';

export const linkedAccount = (account: string): VNode => <AccountLink account={account} isBare />;

function Concerns({ json, transaction }: { json: Described; transaction?: string }): VNode | null {
  const session = useSession();
  const object = objectOf(json, transaction);
  if (object === undefined || session.credential === undefined) return null;
  return (
    <>
      {' · '}
      <a class="object-link unbroken" href={`#${object.route}`}>
        {o[object.place]}
      </a>
    </>
  );
}

export function InstructionLine({ instruction }: { instruction: Described }): VNode {
  const { client } = useSession();
  return (
    <>
      <InstructionSentence instruction={instruction} client={client} account={linkedAccount} />
      <Concerns json={instruction} />
    </>
  );
}

export function EventLine({ event, transaction }: { event: Described; transaction: string }): VNode {
  const { client } = useSession();
  return (
    <>
      <EventSentence event={event} client={client} account={linkedAccount} />
      <Concerns json={event} transaction={transaction} />
    </>
  );
}

export function EventList({ events, transaction }: { events: Api['ReceiptEvent'][]; transaction: string }): VNode {
  return (
    <ul class="steps">
      {events.map(({ detail }, index) => (
        <li key={index}>
          <EventLine event={detail} transaction={transaction} />
        </li>
      ))}
    </ul>
  );
}

// Sentences on a screen.
import type { Client } from '@syndic/sdk';
import { type ComponentChildren, Fragment, type VNode } from 'preact';
import { useLoad } from '../hooks.ts';
import { accountText } from '../internal-accounts.ts';
import { Text } from '../ui/content.tsx';
import { loadSentence, type PartsOf } from './load.ts';
import { amountText, namedText, type Part } from './parts.ts';
import { type Described, eventParts, instructionParts } from './template.ts';

interface Props {
  client: Client;
  /** Shows an account, for example with its name. An institution that acts is shown as its code. */
  account?: ((account: string) => ComponentChildren) | undefined;
}

interface SentenceProps extends Props {
  json: Described;
  partsOf: PartsOf;
}

export function Sentence({ json, partsOf, client, account }: SentenceProps): VNode {
  // A screen that refreshes passes an equal object each time.
  const { data, loading } = useLoad(() => loadSentence(json, partsOf, client), [JSON.stringify(json), client]);
  const show = (part: Part): ComponentChildren => {
    if (typeof part === 'string') return part;
    if ('text' in part) return <Text>{namedText(part.text, data?.units.get(part.asset ?? ''))}</Text>;
    if ('account' in part)
      return account && part.account.includes('-') ? account(part.account) : accountText(part.account);
    return loading ? '…' : amountText(part.amount, part.asset, data?.units.get(part.asset ?? ''));
  };
  return (
    <span class="sentence" aria-busy={loading}>
      {partsOf(data?.json ?? json).map((part, index) => (
        <Fragment key={index}>{show(part)}</Fragment>
      ))}
    </span>
  );
}

export function InstructionSentence({ instruction, ...props }: Props & { instruction: Described }): VNode {
  return <Sentence json={instruction} partsOf={instructionParts} {...props} />;
}

export function EventSentence({ event, ...props }: Props & { event: Described }): VNode {
  return <Sentence json={event} partsOf={eventParts} {...props} />;
}

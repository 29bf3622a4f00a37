// Sentences as plain text, for titles and files.
import type { Client } from '@syndic/sdk';
import { accountText } from '../internal-accounts.ts';
import { loadSentence, type PartsOf } from './load.ts';
import { amountText, namedText } from './parts.ts';
import { type Described, eventParts, instructionParts } from './template.ts';

type NameOf = (account: string) => string;

/** Keeps the direction of a user's text from affecting the rest of the sentence. */
const isolated = (text: string): string => `\u2068${text.replace(/[\u202a-\u202e\u2066-\u2069]/g, '')}\u2069`;

async function textOf(given: Described, partsOf: PartsOf, client: Client, nameOf?: NameOf): Promise<string> {
  const { json, units } = await loadSentence(given, partsOf, client);
  const texts = partsOf(json).map((part) => {
    if (typeof part === 'string') return part;
    if ('text' in part) return part.asset ? namedText(part.text, units.get(part.asset)) : isolated(part.text);
    if ('amount' in part) return amountText(part.amount, part.asset, units.get(part.asset ?? ''));
    return nameOf === undefined ? accountText(part.account) : isolated(nameOf(part.account));
  });
  return texts.join('');
}

export const instructionText = (instruction: Described, client: Client, nameOf?: NameOf): Promise<string> =>
  textOf(instruction, instructionParts, client, nameOf);

export const eventText = (event: Described, client: Client, nameOf?: NameOf): Promise<string> =>
  textOf(event, eventParts, client, nameOf);

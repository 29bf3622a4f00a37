// Turns links and scanned codes into routes of the wallet. Chats add punctuation and queries, and change case.
import { normalizeAccount } from '@syndic/sdk';
import { codeFields } from '../shared/emv.ts';
import { markedLedger, withMark, withoutMark } from '../shared/ledgers.ts';
import { fromHex, toHex } from '../shared/secrets.ts';

const ROUTES: Record<string, string> = { pay: 'request', offer: 'offer', auction: 'auction', agreement: 'agreement' };

/** What a link becomes in the address bar of a wallet, from where it may be copied to another bank's wallet. */
const LINKED_ROUTE = /^\/((?:request|offer|auction|agreement|mandate-link)\/[0-9a-f:]+)$/;

/** The route for the part of a link after `#`, or undefined if it is not one of the wallet's links. */
export function routeOfFragment(fragment: string): string | undefined {
  const mandate = /^mandate(?:\?|%3f)(.*)$/is.exec(fragment)?.[1];
  if (mandate !== undefined) return `mandate-link/${routePart(mandate)}`;
  const [, name = '', rest = ''] = /^([a-z]+)(?:=|%3d)(.*)$/s.exec(fragment.toLowerCase()) ?? [];
  const route = ROUTES[name];
  if (typeof route !== 'string') return undefined;
  const [, digits = '', index = '0'] = /^([0-9a-f]*)(?:(?::|%3a)([0-9]{1,3}))?/.exec(rest) ?? [];
  if (digits.length !== 64) return `damaged/${digits.length}`;
  return withMark(route === 'agreement' ? `${route}/${digits}` : `${route}/${digits}:${index}`, markedLedger(rest));
}

/** The route for a link, a payment code or an account number. Throws a `UserError` for a damaged payment code. */
export function routeOfText(text: string): string | undefined {
  if (codeFields(text)) return `pay-code/${routePart(text)}`;
  const fragment = /#(\S*)/.exec(text)?.[1];
  if (fragment !== undefined) return routeOfFragment(fragment) ?? LINKED_ROUTE.exec(withoutMark(fragment))?.[1];
  try {
    return `pay-to/${normalizeAccount(text)}`;
  } catch {
    return undefined;
  }
}

/** Any text as one part of a route. Hexadecimal survives browsers that decode or encode fragments. */
function routePart(text: string): string {
  return toHex(new TextEncoder().encode(text));
}

export function textOfRoutePart(part: string): string {
  return /^([0-9a-f]{2})+$/.test(part) ? new TextDecoder().decode(fromHex(part)) : '';
}

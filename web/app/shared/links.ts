import { fromHex, toHex } from '@syndic/sdk';

export interface LinkFault {
  fault: 'missing' | 'short' | 'long' | 'characters';
  /** How many characters of the secret are there. */
  length: number;
}

const SECRET_LENGTH = 64;
export const SENDER_BYTES_MAX = 70;

/** Undoes what chats and mail programs do to text: percent-encoding, line breaks and invisible characters. */
function repair(text: string): string {
  const decoded = text.replace(/(%[0-9a-f]{2})+/gi, (escaped) => {
    try {
      return decodeURIComponent(escaped);
    } catch {
      return '?';
    }
  });
  return decoded
    .normalize('NFKC')
    .replace(/[\p{Cf}\r\n]/gu, '')
    .toLowerCase();
}

/** Reads the secret of a gift from a link, a message that contains one, or the link's fragment alone. */
export function readGiftLink(text: string): { secret: Uint8Array } | LinkFault {
  const repaired = repair(text);
  const isLink = repaired.includes('://');
  const fragment = isLink ? (/:\/\/[^#]*#(.*)/.exec(repaired)?.[1] ?? '') : repaired;
  const rest = fragment.replace(/^[#/!\s]+/, '');
  const word = /^[0-9a-z]*/.exec(rest)?.[0] ?? '';
  // A space inside the secret comes from a wrapped line, but a space after it begins the rest of the message.
  const joined = word.length < SECRET_LENGTH ? rest.replace(/\s/g, '') : word;
  const digits = /^[0-9a-f]*/.exec(joined)?.[0] ?? '';
  if (digits.length === SECRET_LENGTH) return { secret: fromHex(digits) };
  if (digits.length > SECRET_LENGTH) return { fault: 'long', length: digits.length };
  if (word === '') return { fault: 'missing', length: 0 };
  return { fault: /^[0-9a-f]+$/.test(word) ? 'short' : 'characters', length: word.length };
}

/** What follows the secret to name the sender. Hexadecimal survives chats that change case or encode the link. */
export const senderPart = (sender: string): string => (sender ? `&n=${toHex(new TextEncoder().encode(sender))}` : '');

/** The sender's nickname in a gift's link, or an empty text. Anyone who has the link can change it. */
export function readGiftSender(text: string): string {
  const digits = /#[^#]*&n=((?:[0-9a-f]{2})+)/.exec(repair(text))?.[1] ?? '';
  const name = new TextDecoder().decode(fromHex(digits.slice(0, 2 * SENDER_BYTES_MAX)));
  return name.replace(/[\p{Cc}\ufffd]/gu, '').trim();
}

/**
 * Calls `handler` with the address's fragment, now and whenever it changes. If the handler returns true, the fragment
 * and the query are removed from the address bar and from the tab's history entry.
 */
export function onFragment(handler: (fragment: string) => boolean): () => void {
  const read = (): void => {
    if (handler(location.hash.slice(1))) history.replaceState(history.state, '', location.pathname);
  };
  addEventListener('hashchange', read);
  read();
  return () => removeEventListener('hashchange', read);
}

import { fromHex, toHex } from './bytes.js';
import { InputError } from './errors.js';

const SECRET_DIGITS = 64;

/** The link of a gift. Its secret is in the fragment, which browsers do not send. */
export const giftLink = (pagesUrl: string, seed: Uint8Array): string =>
  `${pagesUrl.replace(/\/+$/, '')}/gift#${toHex(seed)}`;

/** The secret of a link, a fragment or bare digits. Chats may have changed the case, escaped `#` or appended text. */
export function parseGiftLink(link: string): Uint8Array {
  const trimmed = link.trim();
  const fragment = /(?:#|%23)([^]*)/.exec(trimmed)?.[1] ?? (trimmed.includes('/') ? '' : trimmed);
  if (fragment === '') throw new InputError('gift-link-missing', 'the gift link has no secret after #');
  const digits = /^[0-9a-f]*/i.exec(fragment)?.[0] ?? '';
  if (digits.length >= SECRET_DIGITS) return fromHex(digits.slice(0, SECRET_DIGITS));
  if (digits === '' || /^[a-z]/i.test(fragment.slice(digits.length))) {
    throw new InputError('gift-link-invalid', 'the secret of the gift link must have only hexadecimal digits');
  }
  throw new InputError('gift-link-truncated', `the gift link has only ${digits.length} of ${SECRET_DIGITS} digits`);
}

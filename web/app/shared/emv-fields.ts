// The syntax of EMVCo merchant-presented codes (EMV QRCPS 1.1): fields of id, length and value, and a checksum.
import { codeFaults } from './emv-faults.ts';
import { UserError } from './user-error.ts';

export type Fields = Map<string, string>;

/** CRC-16/CCITT-FALSE of the UTF-8 bytes. */
function crc(text: string): string {
  let sum = 0xffff;
  for (const byte of new TextEncoder().encode(text)) {
    sum ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) sum = ((sum << 1) ^ (sum & 0x8000 ? 0x1021 : 0)) & 0xffff;
  }
  return sum.toString(16).toUpperCase().padStart(4, '0');
}

export const field = (id: string, value: string | undefined): string =>
  value === undefined ? '' : `${id}${String([...value].length).padStart(2, '0')}${value}`;

export const withChecksum = (body: string): string => `${body}6304${crc(`${body}6304`)}`;

/** The fields in their order. An id that occurs twice is refused, because apps would disagree on which one counts. */
export function fieldsOf(text = ''): Fields {
  const fields: Fields = new Map();
  const rest = [...text];
  while (rest.length > 0) {
    const head = rest.splice(0, 4).join('');
    const [id, length] = [head.slice(0, 2), Number(head.slice(2))];
    if (!/^\d{4}$/.test(head) || length > rest.length || fields.has(id)) throw new UserError(codeFaults.damaged);
    fields.set(id, rest.splice(0, length).join(''));
  }
  return fields;
}

/** A whole code's fields without the checksum, or undefined for a text that is no EMVCo code at all. */
export function checkedFields(text: string): Fields | undefined {
  // Mail and chats wrap and quote a code. The checksum shows whether undoing that was right.
  const tidied = text.replace(/^[\s"'“]+|[\r\n\p{Cf}]|["'”]\s*$/gu, '').replace(/\u00a0/g, ' ');
  const forms = [text.trim(), tidied.trim()].filter((form) => /^(?![0-9a-f]{64}$)000201/i.test(form));
  if (forms.length === 0) return undefined;
  const payload = forms.find((form) => form.slice(-8).toUpperCase() === `6304${crc(form.slice(0, -4))}`);
  const fields = payload === undefined ? undefined : fieldsOf(payload.slice(0, -8));
  if (!fields || fields.has('63')) throw new UserError(codeFaults.damaged);
  return fields;
}

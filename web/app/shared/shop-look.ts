// A shop's colour and initials follow from its name, so they are the same on every page and at every bank.

/** White text has a contrast of at least 5.5:1 on each, which leaves room for the card's highlight. */
const COLOURS = [
  '#0a7353',
  '#b63a1b',
  '#235fc4',
  '#7540c2',
  '#b82965',
  '#8c5926',
  '#0b6d80',
  '#4c6e14',
  '#4a4fb8',
  '#97319c',
  '#b3262f',
  '#3f5c7a',
] as const;

const plain = (name: string): string => name.normalize('NFKC').trim();

/** A background for white text, in light and dark mode. */
export function shopColour(name: string): string {
  // FNV-1a, whose high bits differ even for names that differ in one letter.
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(plain(name).toLowerCase())) hash = Math.imul(hash ^ byte, 0x01000193);
  return COLOURS[(hash >>> 8) % COLOURS.length] ?? COLOURS[0];
}

const WIDE = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/u;

/** "CC" for "Corner Café", and "街" for "街角咖啡". Empty if the name has no letter or digit. */
export function shopInitials(name: string): string {
  const words = plain(name).match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}'’-]*/gu) ?? [];
  const [first = '', second = ''] = words.map((word) => [...word.toUpperCase()][0]);
  return WIDE.test(first + second) ? first : first + second;
}

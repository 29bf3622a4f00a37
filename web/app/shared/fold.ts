// Compares references whatever their spelling. The same rules as cli/src/back_office/similar/spelling.rs.
export const isDigits = (text: string): boolean => /^\d+$/.test(text);

const withoutPadding = (text: string): string => text.replace(/(^|\D)0+(?=\d)/g, '$1');

function plainNumber(text: string): string | undefined {
  const groups = text.replace(/^\+/, '').split(/[,. ']/);
  if (!groups.every(isDigits)) return undefined;
  const isGrouped = (): boolean =>
    groups.length === 1 || groups.every((group, place) => (place === 0 ? group.length <= 3 : group.length === 3));
  const fraction = isGrouped() ? '' : (groups.pop() ?? '').replace(/0+$/, '');
  if (!isGrouped()) return undefined;
  return withoutPadding(groups.join('')) + (fraction && `.${fraction}`);
}

/** The same text for all spellings that differ in Unicode form, case, spaces, padding or number format. */
export function fold(text: string): string {
  const plain = text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\p{Cf}/gu, '')
    .replace(/[\u2010-\u2015\u2212]/g, '-')
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/^'+/, '');
  return plainNumber(plain) ?? withoutPadding(plain);
}

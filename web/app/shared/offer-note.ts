// An offer of gift cards is one balance on the ledger. Its note begins with `unit:N` to state the value of one card.
const UNIT = /^unit:(\d+)(?: |$)/;

export const unitNote = (minorUnits: bigint): string => `unit:${minorUnits}`;

export const statedUnit = ({ note = '' }: { note?: string }): bigint | undefined =>
  BigInt(UNIT.exec(note)?.[1] ?? 0) || undefined;

/** The part of a note that is meant for people. */
export const noteOf = ({ note = '' }: { note?: string }): string => note.replace(UNIT, '');

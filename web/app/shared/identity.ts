// Payment identities in the form of an idempotency key. See docs/reference/ledger/payment-identities.md.

export const isIdentity = (key: string): boolean => /^identity:[0-9a-f]{48}$/.test(key);

/** Whether it pays its invoice or period again. The ledger does not check that the earlier payment was returned. */
export const paysAgain = (key: string): boolean => isIdentity(key) && !key.endsWith('0000');

/** The same key for every attempt to pay an invoice or period. */
export const firstAttempt = (key: string): string => `${key.slice(0, -4)}0000`;

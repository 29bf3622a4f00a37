// Approval requests of an account with several signers, which the treasury page and the merchant desk both submit.
import { type Api, type ApprovalsTerms, type Client, fromHex, hash, type Instruction, toHex } from '@syndic/sdk';

/** How long a request waits for its signatures, in milliseconds. */
export const LIFETIME = 14 * 86_400_000;

interface Owner {
  account: string;
  client: Client;
}

export const termsOf = ({ terms }: Api['ApprovalRequest']): ApprovalsTerms => ({
  ...terms,
  instructions: fromHex(terms.instructions),
  expires: BigInt(terms.expires),
});

export const isOpen = ({ status }: Api['ApprovalRequest']): boolean => status === 'pending' || status === 'approved';

export const findRequest = ({ client, account }: Owner, reference: string) =>
  client.find('/v1/approval', { query: { owner: account, reference } });

/** A short name for some content, the same on every device. */
export const fingerprint = (content: string, digits: number): string =>
  toHex(hash('syndic 2026 treasury fingerprint v1', new TextEncoder().encode(content))).slice(0, digits);

const asJson = (value: unknown): string =>
  JSON.stringify(value, (_, each: unknown) => (typeof each === 'bigint' ? String(each) : each));

/**
 * The reference for some instructions, and the request that is open under it. The reference follows from the
 * instructions, so signers who enter the same thing at the same time get one request.
 */
export async function referenceFor(owner: Owner, kind: string, instructions: Instruction[]) {
  const name = `${kind}-${fingerprint(asJson(instructions), 16)}`;
  for (let attempt = 1; ; attempt++) {
    const reference = attempt === 1 ? name : `${name}:${attempt}`;
    const open = await findRequest(owner, reference);
    if (!open || isOpen(open)) return { reference, open };
  }
}

// The two queues that staff work through: customers' requests at the node, and approval requests on the ledger.
import { type Api, type ApprovalsTerms, fromHex, type Instruction } from '@syndic/sdk';
import type { BankRequest } from '../shared/bank.ts';
import { collect, isStaffKey, type Staff } from './session.ts';

export type Approval = Api['ApprovalRequest'];

/** The node looks for a request's approval under this many references. */
const ATTEMPTS_MAX = 9;

/** Those of the bank and of its cash account, oldest first. */
export async function openApprovals({ client, bank }: Staff): Promise<Approval[]> {
  const owners = [bank.institution, ...(bank.cash_account ? [bank.cash_account] : [])];
  const lists = await Promise.all(
    owners.map((owner) => collect(client.list('/v1/approvals', 'requests', { query: { owner, open: true } }))),
  );
  return lists.flat().sort((left, right) => Number(left.submitted) - Number(right.submitted));
}

export const isOpen = ({ status }: Approval): boolean => status === 'pending' || status === 'approved';

export const isOverLimit = (approval: Approval): boolean =>
  isOpen(approval) && approval.blocked?.code === 'key_daily_limit';

/** Any further officer can approve a request that exceeds the daily limit of an earlier one. */
export const awaits = (approval: Approval, { signer, role }: Staff): boolean =>
  isOverLimit(approval)
    ? role === 'officer' && !approval.approved_by.includes(signer.publicKey)
    : approval.status === 'pending' && approval.awaited.some(({ key }) => key === signer.publicKey);

/** Such a request may wait twice: repeating it does no harm, and a colleague's copy must not block it. */
export const onlyRevokes = (instructions: readonly Instruction[]): boolean =>
  instructions.every(
    (each) => (each.type === 'RestrictedKey' || each.type === 'Rights') && each.value.type === 'Revoke',
  );

/** Without the staff key that submitted a request, only its owner's own keys can approve it. */
export const isOrphaned = ({ status, submitted_by: by, awaited }: Approval, staff: Staff): boolean =>
  status === 'pending' && !isStaffKey(staff, by) && !awaited.some(({ key }) => isStaffKey(staff, key));

export const termsOf = ({ terms }: Approval): ApprovalsTerms => ({
  ...terms,
  instructions: fromHex(terms.instructions),
  expires: BigInt(terms.expires),
});

/** A reference serves once, so each attempt after a rejection gets a number. `free` is absent if all are used. */
export async function attemptsOf(
  { client }: Staff,
  request: BankRequest,
): Promise<{ latest?: Approval; free?: string }> {
  let latest: Approval | undefined;
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
    const reference = attempt === 1 ? request.reference : `${request.reference}:${attempt}`;
    const found = await client.find('/v1/approval', { query: { owner: request.decided_by, reference } });
    if (!found) return { latest, free: reference };
    if (found.status === 'executed') return { latest: found };
    latest = found;
  }
  return { latest };
}

/** The reference of the customer's request that an approval request decides, if it does. */
export const requestReference = ({ terms }: Approval): string | undefined =>
  /^(request|officer)-[0-9a-f]{32}/.exec(terms.reference)?.[0];

export const approvalRoute = ({ owner, reference }: { owner: string; reference: string }): string =>
  `approvals/${owner}/${encodeURIComponent(reference)}`;

// What staff sign. A plan is checked against the ledger before its confirmation opens, and is signed at most once.
import * as sdk from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { dateTime, money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow, unitOf } from '../shared/ledger.ts';
import { submitNow } from '../shared/once.ts';
import { effectsOf, requireNoObstacle } from './effects.ts';
import { grantedKeys, grantsOf, revokeKey } from './grants.ts';
import { approvalRoute, onlyRevokes, openApprovals } from './queues.ts';
import { DAY, deadline, type Staff } from './session.ts';

const t = defineMessages(
  {
    waiting: 'The same action already waits for a second officer. Open it under Approvals.',
    noCash: 'The bank has no cash account. Enrolling a member of staff opens it.',
    short: (available: string) => `The cash account has only ${available} available. Pay more into it first.`,
    credited: (time: string) => `The account received the same amount on ${time}. Check that this is another deposit.`,
    losesGrant:
      'This also ends the shop’s right to issue vouchers, because that belongs to its old key. The shop must ask for it again.',
    unknownGrants: (prefixes: string) =>
      `Keys of unknown shops can issue ${prefixes}. If one belonged to this account, revoke it under Shops.`,
    convertFirst: 'To keep the right, first move it to the account under Shops.',
  },
  {
    waiting: '相同的操作已在等待复核，请到“复核”中查看。',
    noCash: '本行尚无现金账户。登记员工时会自动开立。',
    short: (available) => `现金账户可用余额仅有 ${available}，请先补足。`,
    credited: (time) => `该账户已于 ${time} 收到相同金额，请核实这是另一笔存款。`,
    losesGrant: '店铺的发券权限属于旧密钥，将一并撤销。店铺需重新申请。',
    unknownGrants: (prefixes) => `有归属不明的密钥可以发行 ${prefixes}。如果它曾属于该账户，请在“商家”中撤销。`,
    convertFirst: '如需保留，请先在“商家”中将权限转到账户。',
  },
);

export const SCOPE = 'console';
const APPROVAL_LIFETIME = 3 * DAY;
/** The shortest time that the ledger gives a holder to object. */
const RECOVERY_DELAY = BigInt(3 * DAY);

export interface Plan {
  /** Names the action by its content, so that a second tap or tab does not repeat it. */
  id: string;
  /** What the confirmation shows. Without `approvals`, the transaction consists of these. */
  instructions: readonly sdk.Instruction[];
  /** The approval requests that hold the instructions until a second officer agrees. */
  approvals?: sdk.ApprovalDraft[];
  warning?: string;
  /** What the signer must confirm, besides the checks of the instructions. */
  check?: string;
  /** Runs just before signing, and prevents it by throwing. */
  before?: () => Promise<void>;
  /** Runs once the ledger has applied the plan, unless the page was reloaded. */
  after?: () => Promise<void>;
  /** The screen to show afterwards, if it is neither the present one nor the approval request. */
  route?: string;
}

export const newApproval = (staff: Staff, owner: string, instructions: sdk.Instruction[]): sdk.ApprovalDraft => ({
  owner,
  instructions,
  reference: `console-${sdk.toHex(sdk.randomBytes(16))}`,
  expires: deadline(staff, APPROVAL_LIFETIME),
});

export function byTwo(id: string, approvals: sdk.ApprovalDraft[]): Plan {
  return { id, approvals, instructions: approvals.flatMap(({ instructions }) => instructions) };
}

/** An action of the bank itself that needs two officers. */
export const bankByTwo = (staff: Staff, id: string, ...instructions: sdk.Instruction[]): Plan =>
  byTwo(id, [newApproval(staff, staff.bank.institution, instructions)]);

/** A change of a tariff or a credit line. */
export function settlementPlan(staff: Staff, value: sdk.SettlementInstruction): Plan {
  const approval = newApproval(staff, staff.bank.institution, [{ type: 'Settlement', value }]);
  return byTwo(`settlement:${sdk.toHex(sdk.approvalTerms(approval).instructions)}`, [approval]);
}

export const startRecovery = (account: string, keys: sdk.KeySet): sdk.Instruction => ({
  type: 'KeyRecovery',
  account,
  action: { type: 'Start', keys, delay: RECOVERY_DELAY },
});

/** What must go with the start of a recovery: a grant to a key would outlast the change of keys. */
export async function endKeyGrants(
  staff: Staff,
  account: string,
): Promise<{ revocations: sdk.Instruction[]; warning?: string }> {
  const revocations = (await grantedKeys(staff, account)).map((key) => revokeKey(staff, key));
  const unknown = (await grantsOf(staff, staff.bank.institution)).filter((grant) => grant.account === undefined);
  const warnings = [
    revocations.length > 0 && t.losesGrant,
    revocations.length > 0 && staff.protocol >= 5 && t.convertFirst,
    unknown.length > 0 && t.unknownGrants(unknown.map((grant) => `${grant.asset_prefix}…`).join(', ')),
  ].filter((text) => text !== false);
  return warnings.length > 0 ? { revocations, warning: warnings.join(' ') } : { revocations };
}

export function cashAccount({ bank }: Staff): string {
  if (!bank.cash_account) throw new UserError(t.noCash);
  return bank.cash_account;
}

export async function isIssuer({ client, bank }: Staff, asset: string): Promise<boolean> {
  return (await client.get('/v1/assets/{asset}', { path: { asset } })).issuer === bank.institution;
}

export interface Cash {
  account: string;
  asset: string;
  amount: bigint;
}

/** The issuer of a currency mints it. Another bank pays from its cash account. */
export async function cashIn(staff: Staff, cash: Cash): Promise<{ owner: string; instruction: sdk.Instruction }> {
  const { account: to, asset, amount } = cash;
  if (await isIssuer(staff, asset)) {
    return { owner: staff.bank.institution, instruction: { type: 'AssetMint', asset, to, amount } };
  }
  const from = cashAccount(staff);
  return { owner: from, instruction: sdk.transfer({ from, to, asset, amount }) };
}

/** Nodes retry an approved transfer until it is funded, so an unfunded one would pay at an unexpected time. */
export async function requireCash(staff: Staff, { asset, amount }: Cash): Promise<void> {
  if (await isIssuer(staff, asset)) return;
  const { available } = await staff.client.balance(cashAccount(staff), asset);
  if (available < amount) throw new UserError(t.short(money(available, await unitOf(asset))));
}

/** A colleague may have entered the same deposit, at the counter or from a request, and had it approved already. */
export async function repeatWarning({ client }: Staff, { account, asset, amount }: Cash): Promise<string | undefined> {
  const from = String(Math.round(ledgerNow()) - DAY);
  const query = { account, asset, amount: String(amount), from, newest_first: true };
  for await (const { direction, time } of client.list('/v1/bookings', 'bookings', { query })) {
    if (direction === 'credit') return t.credited(dateTime(time));
  }
  return undefined;
}

/** Two officers who each start the same action would otherwise each approve the other's, and it would happen twice. */
export async function requireNew(staff: Staff, approvals: sdk.ApprovalDraft[] = []): Promise<void> {
  if (approvals.every(({ instructions }) => onlyRevokes(instructions))) return;
  const wanted = approvals.map((draft) => sdk.toHex(sdk.approvalTerms(draft).instructions));
  const open = await openApprovals(staff);
  if (open.some(({ terms }) => wanted.includes(terms.instructions))) throw new UserError(t.waiting);
}

export interface Note {
  /** The screen that shows the result. */
  route?: string;
}

/** Signs the instructions unless this browser already has, and throws unless this confirmation has them applied. */
export async function signOnce(
  { signer }: Staff,
  submission: { id: string; since: number; note: Note },
  build: () => Promise<sdk.Instruction[]>,
): Promise<Note> {
  await submitNow({
    ...submission,
    id: `${signer.publicKey}:${submission.id}`,
    scope: SCOPE,
    build: async () => ({ instructions: await build(), signers: [signer] }),
  });
  return submission.note;
}

export function carryOut(staff: Staff, plan: Plan, since: number): Promise<Note> {
  const { id, approvals, instructions } = plan;
  const first = approvals?.[0];
  const key = staff.signer.publicKey;
  return signOnce(staff, { id, since, note: { route: first ? approvalRoute(first) : plan.route } }, async () => {
    await plan.before?.();
    if (!approvals) return [...instructions];
    await requireNew(staff, approvals);
    requireNoObstacle((await effectsOf(staff, instructions)).effects);
    return approvals
      .map(sdk.approvalTerms)
      .flatMap((terms) => [sdk.submitForApproval(terms, key), sdk.approve(terms, key)]);
  });
}

// Moving a case on. Each step claims an idempotency key, so that the ledger lets only one colleague take it.
// The ledger forgets keys in the end, so each step also checks the case's status in the bank store.
import { idempotencyKey, type Instruction } from '@syndic/sdk';
import { errorCode, UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { acknowledge, submitOnce } from '../shared/once.ts';
import { byTwo, type Cash, cashIn, newApproval, type Note, type Plan, requireCash, SCOPE } from './plans.ts';
import { type Case, findCase, fromStore, listCases } from './records.ts';
import { actorName, isFrozen, type Staff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    tooOld:
      'This pay-out is too old for the ledger to tell whether it was paid, and this node’s records are incomplete. Ask the operator to complete them.',
    paid: 'I have checked that the money was paid. This cannot be undone.',
    unpaid: 'I have checked that nobody has paid this, and that nobody will.',
    claimed: (name: string) =>
      `${name} has claimed this pay-out and may have paid it already. If so, the customer gets the money twice. Ask them first.`,
    closed: 'The account is closed, so the money cannot go back into it. Pay it to the holder instead.',
    longNote: 'The note is too long.',
  },
  {
    tooOld: '这笔提现时间过久，账本无法确认是否已付款，且本节点的记录不完整。请联系运维管理员补全。',
    paid: '我已核实款项确已支付。此操作无法撤销。',
    unpaid: '我已核实这笔款项无人支付，也不会再有人支付。',
    claimed: (name) => `${name} 已认领这笔提现，可能已经付款。若已付款，客户将重复收款。请先向其核实。`,
    closed: '账户已销户，款项无法退回。请直接支付给客户。',
    longNote: '备注过长。',
  },
);

const NOTE_BYTES_MAX = 500;

const keys = ({ bank }: Staff, names: string[]): Instruction[] =>
  names.map((key) => idempotencyKey({ by: bank.institution, key }));

export const claimOf = ({ steps }: Case) => steps.find(({ kind }) => kind === 'claimed');

async function requireStatus(staff: Staff, id: string, status: string): Promise<void> {
  if ((await findCase(staff, id))?.status !== status) throw new UserError(w.caseChanged);
}

/** A step may be missing from both the ledger's state and an incomplete store. */
async function requireKnownSteps(staff: Staff, { opened, account }: Case): Promise<void> {
  if (ledgerNow() <= Number(opened) + staff.retention * 0.95) return;
  if ((await listCases(staff, { account }, 1)).partial !== undefined) throw new UserError(t.tooOld);
}

export async function addNote({ client }: Staff, id: string, typed: string): Promise<void> {
  const text = typed.trim();
  if (new TextEncoder().encode(text).length > NOTE_BYTES_MAX) throw new UserError(t.longNote);
  if (text !== '') await fromStore(client.postTo('/v1/bank/cases/{case}', { path: { case: id } }, { text }));
}

/** Returns whether this very call made the claim, so that the money is still to be paid. */
export async function claim(staff: Staff, own: Case): Promise<boolean> {
  const { signer } = staff;
  const id = `${signer.publicKey}:${own.id}`;
  const { state, status, error, transaction, isRepeat } = await submitOnce<Note>({
    scope: SCOPE,
    id,
    note: { route: `cases/${own.id}` },
    build: async () => {
      await requireKnownSteps(staff, own);
      await requireStatus(staff, own.id, 'open');
      if (await isFrozen(staff, own.account)) throw new UserError(w.frozenPayOut);
      // The SDK reports identical instructions as applied. The second key makes a colleague's claim a conflict instead.
      return { instructions: keys(staff, [own.id, `${own.id}:${signer.publicKey.slice(-16)}`]), signers: [signer] };
    },
  });
  await acknowledge(SCOPE, id);
  if (state === 'applied') return status?.id === transaction && !isRepeat;
  throw errorCode(error) === 'idempotency_key_conflict' ? new UserError(w.caseChanged) : error;
}

/** Records claimed pay-outs as paid, or closes a dispute. */
export function closingPlan(staff: Staff, cases: Case[], note = ''): Plan {
  const names = cases.map(({ id }) => `${id}:closed`);
  return {
    id: names.join(),
    instructions: keys(staff, names),
    check: cases.some(({ kind }) => kind === 'pay-out') ? t.paid : undefined,
    before: async () => {
      for (const { id, status } of cases) {
        await requireStatus(staff, id, status);
        await addNote(staff, id, note);
      }
    },
  };
}

function owed({ account, asset, amount }: Case): Cash {
  if (asset === undefined || amount === undefined) throw new UserError(w.caseChanged);
  return { account, asset, amount: BigInt(amount) };
}

/** The first half of giving back: afterwards nobody can claim the pay-out or record it as paid. */
export async function stoppingPlan(staff: Staff, own: Case, note: string): Promise<Plan> {
  const { id, status, account } = own;
  const holder = await staff.client.get('/v1/accounts/{account}', { path: { account } });
  if (holder.status === 'closed') throw new UserError(t.closed);
  const claimed = claimOf(own);
  await requireKnownSteps(staff, own);
  return {
    ...closingPlan(staff, [own], note),
    id: `${id}:return`,
    instructions: keys(staff, [`${id}:closed`, `${id}:return`, ...(status === 'open' ? [id] : [])]),
    warning: claimed && claimed.by !== staff.signer.publicKey ? t.claimed(actorName(staff, claimed)) : undefined,
    check: t.unpaid,
  };
}

/** The second half: two officers credit the account. */
export async function repaymentPlan(staff: Staff, id: string): Promise<Plan> {
  const own = await findCase(staff, id);
  const key = own?.return_key;
  if (!own || key === undefined) throw new UserError(w.caseChanged);
  await requireKnownSteps(staff, own);
  await requireCash(staff, owed(own));
  const { owner, instruction } = await cashIn(staff, owed(own));
  return byTwo(key, [newApproval(staff, owner, [idempotencyKey({ by: owner, key }), instruction])]);
}

// Paying the customer after a pay-out's debit. Staff first claim an idempotency key, so that only one of them pays.
import { type Api, idempotencyKey } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { errorCode, RefusalError, UserError } from '../shared/errors.ts';
import { dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { acknowledge, submitOnce } from '../shared/once.ts';
import { Button, ErrorNotice, Notice, Text } from '../shared/ui/index.ts';
import { type Note, SCOPE } from './plans.ts';
import { type Approval, approvalRoute } from './queues.ts';
import { isFrozen, nameOfKey, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    debited:
      'The account has been debited, and a colleague may have paid already. Pay nothing until you have claimed the handover: only one person can.',
    claim: 'Claim the handover',
    pay: (amount: string) => `Hand over ${amount} now. No colleague can claim this pay-out.`,
    yours: (amount: string) => `You claimed this pay-out earlier. Hand over ${amount} only if you have not done so.`,
    taken: 'Pay nothing. A colleague has claimed this pay-out.',
    tooOld: 'This pay-out is too old for the ledger to tell whether it was handed over. Check the bank’s own books.',
  },
  {
    debited: '账户已扣款，同事可能已经付款。请先认领再付款，每笔提现只能由一人认领。',
    claim: '认领付款',
    pay: (amount) => `请现在向客户支付 ${amount}。其他同事无法再认领这笔提现。`,
    yours: (amount) => `你此前已认领这笔提现。仅在尚未付款时，才向客户支付 ${amount}。`,
    taken: '请勿付款。这笔提现已由其他同事认领。',
    tooOld: '这笔提现时间过久，账本无法确认是否已付款，请核对本行账目。',
  },
);

const TONES = { pay: 'success', yours: 'warning', taken: 'danger' } as const;

interface Claim {
  state: keyof typeof TONES;
  /** The first claim's signer and time, if the node has its transaction. */
  by?: string | undefined;
  time?: string | undefined;
}

async function earlierClaim({ client }: Staff, state: Claim['state'], id: string | undefined): Promise<Claim> {
  if (id === undefined) return { state };
  const path = { transaction: id };
  const found = await client.find('/v1/transactions/{transaction}', { path }).catch(() => undefined);
  return { state, by: found?.content?.signers[0], time: found?.time };
}

const claimName = (debit: string): string => `handover-${debit.slice(0, 32)}`;

/** The claim that was made already. The public listener does not serve this lookup, so there only claiming tells. */
async function findClaim(staff: Staff, debit: string): Promise<Claim | undefined> {
  const [owner, id] = [staff.bank.institution, claimName(debit)];
  const instructions: Api['IdempotencyKeyInstruction'][] = [{ kind: 'idempotency-key', by: owner, key: id }];
  const keys: Api['KeyFields'][] = [{ kind: 'idempotency-key', owner, id, instructions }];
  const [check] = (await staff.client.post('/v1/payment-checks/keys', { keys })).checks;
  if (check?.transaction === undefined) return undefined;
  const claim = await earlierClaim(staff, 'taken', check.transaction);
  if (claim.by === undefined) return undefined;
  return claim.by === staff.signer.publicKey ? { ...claim, state: 'yours' } : claim;
}

/** `debit` is the transaction that executed the approval request. */
async function claimHandover(staff: Staff, approval: Approval, debit: string): Promise<Claim> {
  const { bank, signer, retention } = staff;
  // The ledger forgets a claim before it forgets the approval request.
  if (ledgerNow() > Number(approval.submitted) + retention * 0.95) throw new UserError(t.tooOld);
  const name = claimName(debit);
  // The SDK reports identical instructions as applied. The second key makes a colleague's claim a conflict instead.
  const keys = [name, `${name}:${signer.publicKey.slice(-16)}`];
  const id = `${signer.publicKey}:${name}`;
  const { state, status, error, transaction, isRepeat } = await submitOnce<Note>({
    scope: SCOPE,
    id,
    note: { route: approvalRoute(approval.terms) },
    build: () => ({
      instructions: keys.map((key) => idempotencyKey({ by: bank.institution, key })),
      signers: [signer],
    }),
  });
  await acknowledge(SCOPE, id);
  if (state === 'applied') {
    return status?.id === transaction && !isRepeat ? { state: 'pay' } : earlierClaim(staff, 'yours', status?.id);
  }
  if (errorCode(error) !== 'idempotency_key_conflict') throw error;
  const refusal: { code: string; payment_transaction?: string } | undefined =
    error instanceof RefusalError ? error.refusal : undefined;
  return earlierClaim(staff, 'taken', refusal?.payment_transaction);
}

interface HandoverProps {
  approval: Approval;
  debit: string;
  amount: string;
  /** The accounts that were debited. */
  payers: string[];
  obstacle: string | undefined;
}

export function Handover({ approval, debit, amount, payers, obstacle }: HandoverProps) {
  const staff = useStaff();
  const [made, setClaim] = useState<Claim>();
  const earlier = useLoad(() => findClaim(staff, debit).catch(() => undefined), [debit]);
  const take = useAction(async () => {
    for (const payer of payers) {
      if (await isFrozen(staff, payer)) throw new UserError(w.frozenPayOut);
    }
    setClaim(await claimHandover(staff, approval, debit));
  });
  const claim = made ?? earlier.data;
  if (obstacle !== undefined && claim?.state !== 'taken') return <Notice tone="danger">{obstacle}</Notice>;
  if (claim) {
    const { state, by, time } = claim;
    return (
      <Notice tone={TONES[state]}>
        <strong>{state === 'taken' ? t.taken : t[state](amount)}</strong>
        {by !== undefined && time !== undefined && (
          <p>
            <Text>{nameOfKey(staff, by)}</Text> · {dateTime(time)}
          </p>
        )}
      </Notice>
    );
  }
  return (
    <>
      <Notice tone="warning">{t.debited}</Notice>
      <ErrorNotice error={take.error} />
      <Button busy={take.busy} onClick={() => take.run()}>
        {t.claim}
      </Button>
    </>
  );
}

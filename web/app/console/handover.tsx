// Paying the customer after a pay-out's debit. Staff first claim an idempotency key, so that only one of them pays.
import { idempotencyKey } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { errorCode, RefusalError, UserError } from '../shared/errors.ts';
import { dateTime } from '../shared/format.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { acknowledge, submitOnce } from '../shared/once.ts';
import { Button, ErrorNotice, Notice, Text } from '../shared/ui/index.ts';
import { type Note, SCOPE } from './plans.ts';
import { type Approval, approvalRoute } from './queues.ts';
import { nameOfKey, type Staff, useStaff } from './session.ts';

const t = defineMessages(
  {
    debited: 'The account has been debited. Pay nothing until you have claimed the handover: only one person can.',
    claim: 'Claim the handover',
    pay: (amount: string) => `Hand over ${amount} now. No colleague can claim this pay-out.`,
    yours: (amount: string) => `You claimed this pay-out earlier. Hand over ${amount} only if you have not done so.`,
    taken: 'Pay nothing. A colleague has claimed this pay-out.',
    tooOld: 'This pay-out is too old for the ledger to tell whether it was handed over. Check the bank’s own books.',
  },
  {
    debited: '账户已扣款。请先认领再付款，每笔提现只能由一人认领。',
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

/** `debit` is the transaction that executed the approval request. */
async function claimHandover(staff: Staff, approval: Approval, debit: string): Promise<Claim> {
  const { bank, signer, retention } = staff;
  // The ledger forgets a claim before it forgets the approval request.
  if (ledgerNow() > Number(approval.submitted) + retention * 0.95) throw new UserError(t.tooOld);
  const name = `handover-${debit.slice(0, 32)}`;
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

export function Handover({ approval, debit, amount }: { approval: Approval; debit: string; amount: string }) {
  const staff = useStaff();
  const [claim, setClaim] = useState<Claim>();
  const take = useAction(async () => setClaim(await claimHandover(staff, approval, debit)));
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

// Takes the cashier's next step from the bill, after checking its amounts, its number and its lines on the ledger.
import { useState } from 'preact/hooks';
import { readCardSecret } from '../shared/cards.ts';
import { UserError } from '../shared/errors.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, ledgerNow } from '../shared/ledger.ts';
import { isPaymentCode, readPaymentCode } from '../shared/payment-code.ts';
import { readRedemptionCode } from '../shared/redemption-code.ts';
import { publicKeyOf, randomSeed, toHex } from '../shared/secrets.ts';
import { type AmountFault, amountFault, type AmountName, doubtfulAmount } from './amounts.ts';
import { needsPull } from './pull.ts';
import { atStep, byteLength, dueOf, type Sale, SALE_NUMBER_BYTES_MAX, type Step } from './sale.ts';
import type { Till } from './session.ts';
import { ifUnchanged } from './standing.ts';
import { DAY, loadRedemptions } from './takings.ts';
import type { SaleProps } from './tenders.tsx';

const t = defineMessages(
  {
    codeMissing: 'Scan or type the customer’s code.',
    nothingDue: 'Nothing is due, so the code was not used.',
    numberInvalid: 'Enter a sale number of at most 35 letters and digits.',
    numberUsed: 'Another sale had this number in the last 24 hours. Use a different one.',
  },
  {
    codeMissing: '请扫描或输入顾客的券码或付款码。',
    nothingDue: '本单无需再付款，该码未使用。',
    numberInvalid: '请输入销售单号，最多 35 个字母或数字。',
    numberUsed: '24 小时内已有订单使用该单号，请换一个。',
  },
);

/** The ledger would add this sale's vouchers to an earlier sale with the same number. */
async function checkNumber(till: Till, sale: Sale): Promise<void> {
  const bytes = byteLength(sale.number);
  if (bytes === 0 || bytes > SALE_NUMBER_BYTES_MAX) throw new UserError(t.numberInvalid);
  if (!sale.isNumberTyped || sale.vouchers.length > 0) return;
  const earlier = await loadRedemptions(till, { sale: sale.number, from: ledgerNow() - DAY });
  if (earlier.some(({ merchant, status }) => merchant === till.account && status === 'redeemed')) {
    throw new UserError(t.numberUsed);
  }
}

/** The step that a scanned or typed code begins. */
async function stepOfCode(till: Till, sale: Sale, text: string): Promise<Step> {
  if (text.trim() === '') throw new UserError(t.codeMissing);
  if (dueOf(sale) <= 0n) throw new UserError(t.nothingDue);
  const chain = await chainId();
  if (isPaymentCode(text)) {
    const [{ account, text: code }, attempt] = [readPaymentCode(text, chain), Date.now()];
    const isPulled = await needsPull(till, sale, account);
    return isPulled ? { name: 'requesting', attempt, pull: code } : { name: 'collecting', code, attempt };
  }
  const card = readCardSecret(text);
  if (card) return { name: 'redeeming', secret: toHex(card), purchase: publicKeyOf(randomSeed()) };
  return { name: 'redeeming', secret: toHex(readRedemptionCode(text, chain)) };
}

export function useSteps({ till, sale, advance }: SaleProps, focus: (name: AmountName) => void) {
  const [fault, setFault] = useState<AmountFault>();
  const [question, setQuestion] = useState<{ amount: bigint; confirm: () => void }>();
  const action = useAction((work: () => Promise<void>) => work());
  const isFaulty = (each: Sale, needsTotal = false): boolean => {
    const found = amountFault(each, needsTotal);
    setFault(found);
    if (found) focus(found.name);
    return found !== undefined;
  };
  const dismiss = (): void => setQuestion(undefined);
  const take = async (typed: Sale, step: (sale: Sale) => Sale): Promise<void> => {
    const next = { ...typed, number: typed.number.trim() };
    await checkNumber(till, next);
    const amount = await doubtfulAmount(till, next);
    if (amount === undefined) return advance(await ifUnchanged(till, next, step));
    const confirmed = { ...next, confirmed: String(amount) };
    setQuestion({ amount, confirm: () => action.run(() => take(confirmed, step).finally(dismiss)) });
  };
  return {
    busy: action.busy,
    error: action.error,
    fault,
    isFaulty,
    question,
    dismiss,
    clear: (): void => {
      action.clear();
      setFault(undefined);
    },
    begin: (step: Step, onEnd: () => void): void =>
      isFaulty(sale) ? onEnd() : action.run(() => take(sale, (each) => atStep(each, step)).finally(onEnd)),
    settle: (step: (sale: Sale) => Sale): void => {
      if (!isFaulty(sale, sale.cards.length === 0)) action.run(() => take(sale, step));
    },
    submitCode: (typed: Sale, text: string, onTaken: () => void): void => {
      if (isFaulty(typed, !isPaymentCode(text) || typed.cards.length === 0)) return;
      action.run(async () => {
        const step = await stepOfCode(till, typed, text);
        await take(typed, (each) => atStep(each, step));
        onTaken();
      });
    },
  };
}

// Takes the cashier's next step from the bill, after checking its amounts and its lines on the ledger.
import { useState } from 'preact/hooks';
import { readCardSecret } from '../shared/cards.ts';
import { UserError } from '../shared/errors.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId } from '../shared/ledger.ts';
import { isPaymentCode, readPaymentCode } from '../shared/payment-code.ts';
import { readRedemptionCode } from '../shared/redemption-code.ts';
import { publicKeyOf, randomSeed, toHex } from '../shared/secrets.ts';
import { type AmountFault, amountFault, type AmountName, doubtfulAmount } from './amounts.ts';
import { needsPull } from './pull.ts';
import { atStep, dueOf, type Sale, type Step } from './sale.ts';
import type { Till } from './session.ts';
import { ifUnchanged } from './standing.ts';
import type { SaleProps } from './tenders.tsx';

const t = defineMessages(
  {
    codeMissing: 'Scan or type the customer’s code.',
    nothingDue: 'Nothing is due, so the code was not used.',
  },
  {
    codeMissing: '请扫描或输入顾客的券码或付款码。',
    nothingDue: '本单无需再付款，该码未使用。',
  },
);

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
  const take = async (next: Sale, step: (sale: Sale) => Sale): Promise<void> => {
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

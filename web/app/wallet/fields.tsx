// Form fields that check their input. `read` returns the value, or shows what is wrong and returns undefined.
import { InputError, normalizeAccount } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { parseAmount } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Field, Select } from '../shared/ui/index.ts';
import { isExpired } from '../shared/voucher.ts';
import { type Asset, type Holding, isCounted, optionOf, shortSumText } from './assets.ts';
import { useWallet } from './context.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    whole: 'Enter a whole number above zero.',
    decimal: (decimals: number) => `Enter an amount above zero with at most ${decimals} decimals, without separators.`,
    available: (sum: string) => `Available: ${sum}`,
    short: (sum: string) => `That is more than you have. Available: ${sum}`,
  },
  {
    whole: '请输入大于 0 的整数。',
    decimal: (decimals) => `请输入大于 0 的金额，最多 ${decimals} 位小数，不要加千位分隔符。`,
    available: (sum) => `可用 ${sum}`,
    short: (sum) => `余额不足，可用 ${sum}`,
  },
);

export interface Input {
  text: string;
  error: string | undefined;
  set: (text: string) => void;
  fail: (error: string) => void;
}

export function useInput(initial = ''): Input {
  const [text, setText] = useState(initial);
  const [error, fail] = useState<string>();
  const set = (typed: string) => {
    setText(typed);
    fail(undefined);
  };
  return { text, error, set, fail };
}

/** The properties that connect a `Field` to its input. */
export const bind = (input: Input) => ({ value: input.text, onValue: input.set, error: input.error });

export function readAmount(input: Input, of: Asset, available?: bigint): bigint | undefined {
  const amount = parseAmount(input.text, of.decimals);
  if (!amount) input.fail(of.decimals === 0 ? t.whole : t.decimal(of.decimals));
  else if (available !== undefined && amount > available) input.fail(t.short(shortSumText({ amount: available, of })));
  else return amount;
  return undefined;
}

/** The ledger limits texts in bytes of UTF-8. */
export function readText(input: Input, bytesMax: number): string | undefined {
  const text = input.text.trim();
  if (new TextEncoder().encode(text).length <= bytesMax) return text;
  input.fail(words.tooLong);
  return undefined;
}

export function readAccount(input: Input): string | undefined {
  try {
    return normalizeAccount(input.text.normalize('NFKC'));
  } catch (error) {
    const isMistyped = error instanceof InputError && error.code === 'account-check-digits';
    input.fail(isMistyped ? words.mistypedAccount : words.wrongAccount);
    return undefined;
  }
}

export function AccountField({ label, input, hint }: { label: string; input: Input; hint?: string }): JSX.Element {
  return <Field label={label} hint={hint} autocomplete="off" autocapitalize="characters" {...bind(input)} />;
}

interface AmountProps {
  input: Input;
  of: Asset;
  label?: string;
  available?: bigint;
  isFixed?: boolean;
}

export function AmountField({ input, of, label, available, isFixed }: AmountProps): JSX.Element {
  return (
    <Field
      label={label ?? (isCounted(of) ? words.quantity : words.amount)}
      hint={available === undefined ? undefined : t.available(shortSumText({ amount: available, of }))}
      suffix={isCounted(of) || of.kind === 'points' ? undefined : (of.voucher?.currency ?? of).asset}
      inputMode={of.decimals === 0 ? 'numeric' : 'decimal'}
      readOnly={isFixed}
      autocomplete="off"
      {...bind(input)}
    />
  );
}

/** A choice among what the wallet can spend, currencies first. `holding` is undefined if there is nothing. */
export function useHoldingChoice(
  label: string,
  initial?: string,
  isOffered: (holding: Holding) => boolean = () => true,
): { holding?: Holding; field: JSX.Element | null } {
  const holdings = useWallet().holdings.filter(isOffered);
  const [asset, setAsset] = useState(initial);
  const choices = holdings.filter(
    ({ asset: code, available, voucher }) => code === asset || (available > 0n && !(voucher && isExpired(voucher))),
  );
  const holding = choices.find((choice) => choice.asset === asset) ?? choices[0];
  if (!holding) return { field: null };
  // Keep the default once it is shown: an asset that arrives meanwhile must not change what the form sends.
  if (holding.asset !== asset) setAsset(holding.asset);
  const options = choices.map(optionOf);
  return { holding, field: <Select label={label} value={holding.asset} onValue={setAsset} options={options} /> };
}

// Payment QR codes in the EMVCo merchant-presented format (EMV QRCPS 1.1).
import { base64urlnopad } from '@scure/base';
import { fromHex, normalizeAccount, toHex } from '@syndic/sdk';
import { currencyNumber, NO_CURRENCY } from './currency-numbers.ts';
import { codeFaults as t } from './emv-faults.ts';
import { checkedFields, field, type Fields, fieldsOf, withChecksum } from './emv-fields.ts';
import { parseAmount } from './format.ts';
import { UserError } from './user-error.ts';

export interface CodeNetwork {
  chain: string;
  /** On a private ledger, the shared ledger through which its customers pay those of other banks. */
  sharedChain?: string | undefined;
}

export interface PaymentCode {
  account: string;
  asset: string;
  /** The id of a payment request, as `TRANSACTION:INDEX`. */
  request?: string;
  /** A decimal amount, such as `12.50`. */
  amount?: string;
  /** Anyone can write any name here: show the ledger's name for the account instead. */
  name?: string;
  reference?: string;
}

/** What a code adds to its amount: a tip that the payer chooses, or a fee. */
type Extra = { kind: 'tip' } | { kind: 'fixed' | 'percent'; value: string };

export interface ScannedCode extends PaymentCode {
  extra?: Extra;
  /** Present if the account may be on another ledger of the consortium than the reader's. */
  tier?: 'shared' | 'private';
  /** The payer is to enter the reference. */
  asksReference?: true;
  /** The code is from release 0.3.0 or earlier, and could belong to any network. */
  lacksNetwork?: true;
}

const IDENTIFIER = field('00', 'org.syndic');
const idsFrom = (first: number, last: number): string[] =>
  Array.from({ length: last - first + 1 }, (_, place) => String(first + place));
/** An acquirer may move a template within its range to combine several networks. */
export const ACCOUNT_IDS = idsFrom(26, 51);
/** A template holds at most 99 characters, so the request has its own, from the unreserved range. */
const REQUEST_IDS = idsFrom(80, 99);
const CHAIN_DIGITS = 16;
const PRIVATE_TIER = 'P';
const ASK_THE_PAYER = '***';

const cut = (text: string, length: number): string => [...text].slice(0, length).join('');
const isAscii = (text: string): boolean => /^[ -~]*$/.test(text);

function deviceCountry(): string {
  const { region = '' } = new Intl.Locale(new Intl.NumberFormat().resolvedOptions().locale).maximize();
  return /^[A-Z]{2}$/.test(region) ? region : 'ZZ';
}

export const accountTemplate = ({ account, asset }: PaymentCode, { chain, sharedChain }: CodeNetwork): string =>
  IDENTIFIER +
  field('01', account) +
  field('02', asset) +
  field('03', cut(sharedChain ?? chain, CHAIN_DIGITS)) +
  field('04', sharedChain && PRIVATE_TIER);

export function writePaymentCode(code: PaymentCode, network: CodeNetwork): string {
  const { account, asset, request, amount, name = '', reference } = code;
  const [transaction, index] = request?.split(':') ?? [];
  const requestId = transaction && field('01', base64urlnopad.encode(fromHex(transaction))) + field('02', index);
  const payload = [
    field('00', '01'),
    field('01', request ? '12' : '11'),
    field('26', accountTemplate(code, network)),
    // The format requires a merchant category, country and city, which the ledger does not know. 5999 is other retail.
    field('52', '5999'),
    field('53', currencyNumber(asset)),
    field('54', amount && amount.length <= 13 ? amount : undefined),
    field('58', deviceCountry()),
    field('59', cut(name && isAscii(name) ? name : account, 25)),
    field('60', 'NA'),
    field('62', reference && isAscii(reference) ? field('01', cut(reference, 25)) : undefined),
    field(
      '64',
      isAscii(name) ? undefined : field('00', /\p{sc=Han}/u.test(name) ? 'ZH' : 'EN') + field('01', cut(name, 25)),
    ),
    field('80', requestId && IDENTIFIER + requestId),
  ];
  return withChecksum(payload.join(''));
}

const templatesOf = (fields: Fields, ids: string[]): Fields[] =>
  ids.flatMap((id) => (fields.get(id)?.toLowerCase().startsWith(IDENTIFIER) ? [fieldsOf(fields.get(id))] : []));

/** A code's Syndic accounts, by the network that they name. */
export function payeesOf(fields: Fields, { chain, sharedChain }: CodeNetwork) {
  const all = templatesOf(fields, ACCOUNT_IDS);
  const names = (payee: Fields, id: string | undefined): boolean =>
    id !== undefined && payee.get('03')?.toLowerCase() === cut(id, CHAIN_DIGITS);
  const isOwn = (payee: Fields): boolean =>
    payee.has('04') ? payee.get('04') === PRIVATE_TIER && names(payee, sharedChain) : names(payee, chain);
  const isOfConsortium = (payee: Fields): boolean =>
    (payee.get('04') ?? PRIVATE_TIER) === PRIVATE_TIER && names(payee, sharedChain ?? chain);
  return {
    own: all.filter(isOwn),
    otherTier: all.filter((payee) => !isOwn(payee) && isOfConsortium(payee)),
    unnamed: all.filter((payee) => !payee.has('03')),
  };
}

function payeeOf(fields: Fields, network: CodeNetwork): ScannedCode {
  const { own, otherTier, unnamed } = payeesOf(fields, network);
  const [payee, second] = [own, otherTier, unnamed].find((some) => some.length > 0) ?? [];
  if (!payee) throw new UserError(t.foreign);
  if (second) throw new UserError(t.ambiguous);
  const asset = payee.get('02');
  if (!asset) throw new UserError(t.damaged);
  const tier = payee.has('04') ? 'private' : otherTier.includes(payee) && 'shared';
  try {
    const account = normalizeAccount(payee.get('01') ?? '');
    return { account, asset, ...(tier && { tier }), ...(!payee.has('03') && { lacksNetwork: true }) };
  } catch {
    throw new UserError(t.damaged);
  }
}

function requestOf(template: Fields): string {
  const [transaction = '', index = ''] = [template.get('01'), template.get('02')];
  if (!/^[\w-]{42}[AEIMQUYcgkosw048]$/.test(transaction) || !/^\d+$/.test(index)) throw new UserError(t.damaged);
  return `${toHex(base64urlnopad.decode(transaction))}:${index}`;
}

function extraOf(fields: Fields): Extra | undefined {
  const [indicator, fixed, percent] = ['55', '56', '57'].map((id) => fields.get(id));
  if (!indicator && !fixed && !percent) return undefined;
  if (indicator === '01' && !fixed && !percent) return { kind: 'tip' };
  if (indicator === '02' && fixed && !percent) return { kind: 'fixed', value: fixed };
  if (indicator === '03' && percent && !fixed) return { kind: 'percent', value: percent };
  throw new UserError(t.fee);
}

/** The fields of a code, which may be the fragment of another network's address. That address is never opened. */
export function codeFields(text: string): Fields | undefined {
  const fragment = /^https:\/\/[^\s#]+#code=(.*)$/is.exec(text.trim())?.[1];
  try {
    return checkedFields(fragment === undefined ? text : decodeURIComponent(fragment));
  } catch {
    throw new UserError(t.damaged);
  }
}

/** Returns undefined for a text that is no EMVCo code at all. */
export function readPaymentCode(text: string, network: CodeNetwork): ScannedCode | undefined {
  const fields = codeFields(text);
  if (!fields) return undefined;
  const payee = payeeOf(fields, network);
  const currency = fields.get('53') ?? NO_CURRENCY;
  if (currency !== NO_CURRENCY && currency !== currencyNumber(payee.asset)) throw new UserError(t.currency);
  const [request, secondRequest] = templatesOf(fields, REQUEST_IDS);
  if (secondRequest) throw new UserError(t.ambiguous);
  const extra = extraOf(fields);
  // The ledger accepts only a request's own amount.
  if (request && extra) throw new UserError(t.fee);
  const additional = fieldsOf(fields.get('62'));
  const reference = [additional.get('01'), additional.get('05')].find(Boolean);
  return {
    ...payee,
    request: request && requestOf(request),
    amount: fields.get('54'),
    name: fieldsOf(fields.get('64')).get('01') ?? fields.get('59'),
    ...(reference === ASK_THE_PAYER ? { asksReference: true } : { reference }),
    ...(extra && { extra }),
  };
}

/** What a code asks for, in minor units. */
export interface Charges {
  /** Absent if the payer enters it. */
  amount: bigint | undefined;
  /** A percentage is rounded down. */
  feeOn: (amount: bigint) => bigint;
}

/** EMVCo allows only digits and a point, and no amount of zero. */
function unitsOf(text: string, decimals: number, fault: string): bigint {
  const units = /^\d*\.?\d*$/.test(text) && parseAmount(text.replace(/(\.\d*?)0+$/, '$1'), decimals);
  if (!units) throw new UserError(fault);
  return units;
}

export function chargesOf({ amount, extra }: ScannedCode, decimals: number): Charges {
  const fixed = extra?.kind === 'fixed' ? unitsOf(extra.value, decimals, t.fee) : 0n;
  const basisPoints = extra?.kind === 'percent' ? unitsOf(extra.value, 2, t.fee) : 0n;
  if (basisPoints >= 10_000n) throw new UserError(t.fee);
  return {
    amount: amount === undefined ? undefined : unitsOf(amount, decimals, t.amount),
    feeOn: (price) => fixed + (price * basisPoints) / 10_000n,
  };
}

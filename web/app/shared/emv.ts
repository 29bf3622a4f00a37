// Payment QR codes in the EMVCo merchant-presented format (EMV QRCPS 1.1).
import { base64urlnopad } from '@scure/base';
import { fromHex, toHex } from '@syndic/sdk';
import { defineMessages } from './i18n.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  { damaged: 'This payment code is damaged. Scan it again.', foreign: 'This code is for another payment network.' },
  { damaged: '收款码已损坏，请重新扫描。', foreign: '这是其他支付平台的收款码，暂不支持。' },
);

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

const NETWORK = 'org.syndic';
const ACCOUNT_TEMPLATE = '26';
/** A template holds at most 99 characters, so the request has its own, from the unreserved range. */
const REQUEST_TEMPLATE = '80';
/** ISO 4217 numbers. Other assets have 999, "no currency"; the account template always names the asset. */
const CURRENCY_NUMBERS: Record<string, string> = {
  AUD: '036',
  CAD: '124',
  CHF: '756',
  CNY: '156',
  CZK: '203',
  EUR: '978',
  GBP: '826',
  HKD: '344',
  JPY: '392',
  SGD: '702',
  USD: '840',
};

/** CRC-16/CCITT-FALSE of the UTF-8 bytes. */
function crc(text: string): string {
  let sum = 0xffff;
  for (const byte of new TextEncoder().encode(text)) {
    sum ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) sum = ((sum << 1) ^ (sum & 0x8000 ? 0x1021 : 0)) & 0xffff;
  }
  return sum.toString(16).toUpperCase().padStart(4, '0');
}

const field = (id: string, value: string | undefined): string =>
  value ? `${id}${String([...value].length).padStart(2, '0')}${value}` : '';
const cut = (text: string, length: number): string => [...text].slice(0, length).join('');
const isAscii = (text: string): boolean => /^[ -~]*$/.test(text);

function deviceCountry(): string {
  const { region = '' } = new Intl.Locale(new Intl.NumberFormat().resolvedOptions().locale).maximize();
  return /^[A-Z]{2}$/.test(region) ? region : 'ZZ';
}

export function writePaymentCode({ account, asset, request, amount, name = '', reference = '' }: PaymentCode): string {
  const [transaction, index] = request?.split(':') ?? [];
  const requestId = transaction && field('01', base64urlnopad.encode(fromHex(transaction))) + field('02', index);
  const payload = [
    field('00', '01'),
    field('01', request ? '12' : '11'),
    field(ACCOUNT_TEMPLATE, field('00', NETWORK) + field('01', account) + field('02', asset)),
    // The format requires a merchant category, country and city, which the ledger does not know. 5999 is other retail.
    field('52', '5999'),
    field('53', CURRENCY_NUMBERS[asset] ?? '999'),
    field('54', amount && amount.length <= 13 ? amount : undefined),
    field('58', deviceCountry()),
    field('59', cut(name && isAscii(name) ? name : account, 25)),
    field('60', 'NA'),
    field('62', isAscii(reference) ? field('01', cut(reference, 25)) : undefined),
    field(
      '64',
      isAscii(name) ? undefined : field('00', /\p{sc=Han}/u.test(name) ? 'ZH' : 'EN') + field('01', cut(name, 25)),
    ),
    field(REQUEST_TEMPLATE, requestId && field('00', NETWORK) + requestId),
    '6304',
  ].join('');
  return payload + crc(payload);
}

function fieldsOf(text = ''): Map<string, string> {
  const fields = new Map<string, string>();
  const rest = [...text];
  while (rest.length > 0) {
    const head = rest.splice(0, 4).join('');
    const [id, length] = [head.slice(0, 2), Number(head.slice(2))];
    if (!/^\d{4}$/.test(head) || length > rest.length || fields.has(id)) throw new UserError(t.damaged);
    fields.set(id, rest.splice(0, length).join(''));
  }
  return fields;
}

/** Our template among those with the ids `first` to `last`. An acquirer may move it to combine several networks. */
function ownTemplate(fields: Map<string, string>, first: number, last: number): Map<string, string> | undefined {
  const found = [...fields].find(
    ([id, value]) => +id >= first && +id <= last && value.startsWith(field('00', NETWORK)),
  );
  return found && fieldsOf(found[1]);
}

function requestOf(template: Map<string, string>): string {
  const [transaction = '', index = ''] = [template.get('01'), template.get('02')];
  if (!/^[\w-]{42}[AEIMQUYcgkosw048]$/.test(transaction) || !/^\d+$/.test(index)) throw new UserError(t.damaged);
  return `${toHex(base64urlnopad.decode(transaction))}:${index}`;
}

/** Returns undefined for a text that is no EMVCo code at all. */
export function readPaymentCode(text: string): PaymentCode | undefined {
  const payload = text.trim();
  if (!payload.startsWith('000201') || /^[0-9a-f]{64}$/i.test(payload)) return undefined;
  if (payload.slice(-8).toUpperCase() !== `6304${crc(payload.slice(0, -4))}`) throw new UserError(t.damaged);
  const fields = fieldsOf(payload);
  const payee = ownTemplate(fields, 26, 51);
  if (!payee) throw new UserError(t.foreign);
  const [account, asset, request] = [payee.get('01'), payee.get('02'), ownTemplate(fields, 80, 99)];
  if (!account || !asset) throw new UserError(t.damaged);
  return {
    account,
    asset,
    request: request && requestOf(request),
    amount: fields.get('54'),
    name: fieldsOf(fields.get('64')).get('01') ?? fields.get('59'),
    reference: fieldsOf(fields.get('62')).get('01'),
  };
}

// Adds the shop's account to its static code of another network, so that one code on the counter serves both.
import { checkedFields, field, type Fields, withChecksum } from '../shared/emv-fields.ts';
import { currencyNumber } from '../shared/currency-numbers.ts';
import {
  ACCOUNT_IDS,
  accountTemplate,
  type CodeNetwork,
  type PaymentCode,
  payeesOf,
  writePaymentCode,
} from '../shared/emv.ts';
import { defineMessages } from '../shared/i18n.ts';
import { UserError } from '../shared/user-error.ts';

/** EMVCo's limit, in characters. */
const LENGTH_MAX = 512;

const t = defineMessages(
  {
    unknown: 'This is neither an EMVCo code, which begins with 000201, nor one address that begins with https://.',
    dynamic: 'This code is for a single payment. Use the static code from your counter.',
    fragment: 'This address already has a part after “#”, so nothing can be added to it.',
    own: 'This code already has an account of this network. Use the other network’s original code.',
    currency: (currency: string) => `This code is not in ${currency}. One code can have only one currency.`,
    full: 'This code has no room for another network. Print the two codes separately.',
  },
  {
    unknown: '这既不是以 000201 开头的 EMVCo 码，也不是一个以 https:// 开头的网址。',
    dynamic: '这是单笔付款的动态码，请使用柜台上的静态收款码。',
    fragment: '该网址已带有“#”后缀，无法再添加内容。',
    own: '该收款码已包含本网络的账户，请使用其他平台的原始收款码。',
    currency: (currency) => `该收款码的币种不是 ${currency}。一个收款码只能有一个币种。`,
    full: '该收款码已无法容纳更多平台，请分别打印两个收款码。',
  },
);

function addTemplate(fields: Fields, code: PaymentCode, network: CodeNetwork): string {
  if ((fields.get('01') ?? '11') !== '11') throw new UserError(t.dynamic);
  const { own, unnamed } = payeesOf(fields, network);
  if (own.length + unnamed.length > 0) throw new UserError(t.own);
  if (fields.get('53') !== currencyNumber(code.asset)) throw new UserError(t.currency(code.asset));
  const free = ACCOUNT_IDS.find((id) => !fields.has(id));
  if (!free) throw new UserError(t.full);
  const all = [...fields];
  const place = all.findIndex(([id]) => id > free);
  all.splice(place, 0, [free, accountTemplate(code, network)]);
  return withChecksum(all.map(([id, value]) => field(id, value)).join(''));
}

function addFragment(address: string, code: PaymentCode, network: CodeNetwork): string {
  if (!/^https:\/\/[a-z0-9][!-~]*$/i.test(address)) throw new UserError(t.unknown);
  if (address.includes('#')) throw new UserError(t.fragment);
  return `${address}#code=${encodeURIComponent(writePaymentCode(code, network))}`;
}

/** Everything in `other` stays as it is, except for its checksum. */
export function combinedCode(other: string, code: PaymentCode, network: CodeNetwork): string {
  const fields = checkedFields(other);
  const combined = fields ? addTemplate(fields, code, network) : addFragment(other.trim(), code, network);
  if ([...combined].length > LENGTH_MAX) throw new UserError(t.full);
  return combined;
}

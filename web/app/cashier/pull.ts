// Takes a payment code of a customer on another ledger. The till makes a payment request, and sends the customer's bank
// a transfer that pays it, signed with the code's key. Only the request says whether the sale is paid: once it is
// cancelled, a late payment goes back to the customer.
import { codecs, encode, fromHex, type Instruction, paymentId } from '@syndic/sdk';
import { message } from '../shared/deposits.ts';
import { UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerAt, loadDirectory, profileOf } from '../shared/ledgers.ts';
import { acknowledge, submitOnce } from '../shared/once.ts';
import { bankOf, openProxy } from '../shared/other-banks.ts';
import { payWithCode, readPaymentCode } from '../shared/payment-code.ts';
import { openNotes } from '../shared/payment-details.ts';
import { routeTo } from '../shared/routing.ts';
import { signerOf } from '../shared/secrets.ts';
import { chargeOf, type Decline, type Sale } from './sale.ts';
import type { Till } from './session.ts';

const t = defineMessages(
  {
    useQr: 'This customer’s payment code does not work at this bank’s tills. Charge by QR code instead.',
    useTransfer: 'This customer’s bank does not take payment codes from other banks’ tills. Ask for a bank transfer.',
    notAllowed: 'This code is from another bank, and this till may not request payments. Ask for another way to pay.',
  },
  {
    useQr: '该顾客的付款码无法在本行的收银台使用，请改用二维码收款。',
    useTransfer: '该顾客的开户银行不支持在他行收银台使用付款码，请改用银行转账。',
    notAllowed: '这是他行的付款码，而本收银台无权发起收款。请改用其他支付方式。',
  },
);

const routeOf = (sale: Sale, customer: string) => routeTo(customer, sale.unit.asset, { isRetail: true });

/** Whether a customer's code needs a pull. Throws if it cannot pay here at all. */
export async function needsPull(till: Till, sale: Sale, customer: string): Promise<boolean> {
  const route = await routeOf(sale, customer);
  if (route.kind === 'local') return false;
  if (!till.canCharge) throw new UserError(t.notAllowed);
  const books = profileOf(await loadDirectory(), bankOf(customer))?.books;
  if (route.tier === 'shared') throw new UserError(t.useQr);
  if (books === 'core') throw new UserError(t.useTransfer);
  await ledgerAt(bankOf(customer));
  return true;
}

async function pullOf(till: Till, sale: Sale, request: string, text: string): Promise<Instruction> {
  const [shop, customer] = [till.account, readPaymentCode(text, '').account];
  const [route, on] = await Promise.all([routeOf(sale, customer), ledgerAt(bankOf(customer))]);
  const code = readPaymentCode(text, await on.chain());
  const sum = { asset: sale.unit.asset, amount: chargeOf(sale) };
  const payment = payWithCode(code, { ...sum, to: shop, remittance: sale.number });
  const notes = openNotes(customer, shop, { payee_name: till.shop || undefined, request });
  const signed = await on.client.sign([payment, ...notes], [await signerOf(code.seed)]);
  const pull = { type: 'PullCode', from: shop, to: customer, ...sum, request, transfer: fromHex(signed.hex) } as const;
  if (route.kind === 'deposit') {
    const line = { kind: 'pull', payer: shop, payerName: till.shop, payee: customer, endToEndId: sale.number } as const;
    return message(route.address, sum.asset, { ...line, object: encode(codecs.NoticeInstruction, pull) });
  }
  await openProxy(till.client, shop, customer);
  return { type: 'Notice', value: pull };
}

const DECLINES: Record<string, Decline> = {
  AM04: { reason: 'short' },
  AM05: { reason: 'used' },
  AM14: { reason: 'limit' },
  DS0H: { reason: 'expired' },
  TM01: { reason: 'expired' },
  AB05: { reason: 'no-answer' },
};

/** Sends a request's pull unless it was sent before, and returns why it has failed, if it has. */
export async function followPull(till: Till, sale: Sale, request: string, code: string): Promise<Decline | undefined> {
  const id = `charge:pull:${request}`;
  const build = async () => ({ instructions: [await pullOf(till, sale, request, code)], signers: [till.signer] });
  const outcome = await submitOnce({ scope: 'cashier', id, since: 0, build });
  await acknowledge('cashier', id);
  if (outcome.state !== 'applied') return { reason: 'not-sent' };
  const options = { path: { pull: paymentId(outcome.transaction, 0) }, query: { account: till.account } };
  const { reason_code: reason } = await till.client.get('/v1/pulls/{pull}', options);
  return reason === undefined ? undefined : (DECLINES[reason] ?? { reason: 'ledger', code: reason });
}

/** The tasks for vouchers. */

import { sortAccounts } from '../account-id.js';
import { invalid } from '../codec.js';
import type * as requests from './requests.js';
import type { TaskResult } from './result.js';
import { type Ledger, Task } from './task.js';
import { millisecondsOf, signerOfCode } from './values.js';

export async function issueVoucher(ledger: Ledger, request: requests.IssueVoucherRequest): Promise<TaskResult> {
  const names = 'issuer voucher name currency value fund merchants count holder? validFor? minPurchase?';
  const task = new Task(ledger, 'issueVoucher', request, names);
  const { issuer, voucher: asset, name, currency, fund, count, holder = fund, minPurchase } = request;
  if (!Number.isSafeInteger(count) || count < 1) invalid('count: expected an integer of at least 1');
  if (!Array.isArray(request.merchants)) invalid('merchants: expected a list of accounts');
  const redeemers = sortAccounts(request.merchants);
  const validFor = BigInt(millisecondsOf('validFor', request.validFor ?? { days: 365 }));
  const worth = { type: 'Face', value: await task.units('value', request.value, currency) } as const;
  const spendMin = minPurchase === undefined ? 0n : await task.units('minPurchase', minPurchase, currency);
  const terms = { currency, worth, spendMin, redeemers, fund, reversible: 0n, group: '' };
  return task.claimWithFingerprint(issuer, ({ now, start }) => [
    { type: 'AssetCreate', asset, issuer, kind: 'Voucher', decimals: 0, name, powers: { freeze: 'Never' } },
    { type: 'VoucherTerms', asset, terms: { ...terms, from: start, until: now + validFor } },
    { type: 'AssetMint', asset, to: holder, amount: BigInt(count) },
  ]);
}

export async function presentVoucher(ledger: Ledger, request: requests.PresentVoucherRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'presentVoucher', request, 'holder voucher code validFor?');
  const { holder: from, voucher: asset } = request;
  const validFor = BigInt(millisecondsOf('validFor', request.validFor ?? { minutes: 10 }));
  const code = (await signerOfCode(request.code)).publicKey;
  return task.claimWithFingerprint(from, ({ now }) => [
    { type: 'VoucherShow', from, asset, amount: 1n, code, until: now + validFor },
  ]);
}

export async function redeemVoucher(ledger: Ledger, request: requests.RedeemVoucherRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'redeemVoucher', request, 'merchant code purchase sale?');
  const { merchant: by, sale = '', signal } = request;
  const signer = await signerOfCode(request.code);
  const code = signer.publicKey;
  const { terms } = await ledger.client.get('/v1/shown/{code}', { path: { code }, signal });
  const spend = await task.units('purchase', request.purchase, terms.currency);
  task.signers.push(signer);
  return task.claim(by, { type: 'VoucherAccept', code, by, spend, sale });
}

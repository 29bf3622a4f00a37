/** The tasks for mandates and direct debits. */

import { parseAccount } from '../account-id.js';
import { formatAmount } from '../amount.js';
import type { Api } from '../api.js';
import { invalid } from '../codec.js';
import { ConnectionError } from '../errors.js';
import type { MandateId, MandateLimit } from '../generated/types.js';
import { grantMandate as grant, mandateInstruction } from '../instructions.js';
import { collectionOrder, skipUnavailable } from './earlier.js';
import { referencesOf } from './payments.js';
import { pull } from './pull.js';
import type * as requests from './requests.js';
import { type TaskResult, warned } from './result.js';
import { type Ledger, Task, decimalsOf } from './task.js';
import { checkFields, millisecondsOf } from './values.js';
import { checkUndated } from './window.js';

const NEVER = 0xffff_ffff_ffff_ffffn;
/** 1,096 days, the 36 months after which an unused SEPA mandate lapses. */
const DORMANT_AFTER = 94_694_400_000n;

export interface MandateInfo {
  status: Api['MandateStatus'];
  asset: string;
  /** The limit of each collection. */
  maxAmount: string;
  /** The limit of a calendar month. */
  maxPerMonth: string | undefined;
  /** The sub-merchants for which the creditor collects. */
  payees: readonly string[];
  purpose: string | undefined;
  until: Date | undefined;
  lastCollected: Date | undefined;
  /** The period of its limit, if it has one. This and the fields below need a node of release 0.5.0. */
  period?: Api['PeriodText'] | undefined;
  periodStart?: Date | undefined;
  /** When the next period begins. */
  periodEnd?: Date | undefined;
  /** What is left for the present period. */
  left?: string | undefined;
  /** What earlier periods have left. A collection uses that first. */
  arrears?: string | undefined;
}

export async function grantMandate(ledger: Ledger, request: requests.GrantMandateRequest): Promise<TaskResult> {
  const names = 'payer creditor reference asset maxAmount maxPerMonth? validFor? purpose? payees?';
  const task = new Task(ledger, 'grantMandate', request, names);
  const { payer, creditor, reference, asset, maxPerMonth, purpose = '', payees = [] } = request;
  const validFor = request.validFor === undefined ? undefined : BigInt(millisecondsOf('validFor', request.validFor));
  const each = await task.units('maxAmount', request.maxAmount, asset);
  const periodic: MandateLimit[] = [];
  if (maxPerMonth !== undefined) {
    periodic.push({ period: 'Month', isAnchored: false, amount: await task.units('maxPerMonth', maxPerMonth, asset) });
  }
  const rules = { utcOffset: 0, notice: 0n, interval: 0n, dormantAfter: DORMANT_AFTER, kycLevel: 0 };
  return task.claimWithFingerprint(payer, ({ now, start }) => {
    const until = validFor === undefined ? NEVER : now + validFor;
    const terms = { asset, payees, purpose, scheme: 'Core', from: start, until, ...rules } as const;
    return [grant({ payer, creditor, reference }, terms, { each, periodic })];
  });
}

export async function collect(ledger: Ledger, request: requests.CollectRequest): Promise<TaskResult> {
  const names = 'payer creditor reference asset amount payee? remittance? endToEndId?';
  const task = new Task(ledger, 'collect', request, names);
  checkUndated(request);
  const { payer, creditor, reference, asset, payee = creditor } = request;
  const amount = await task.units('amount', request.amount, asset);
  const order = await collectionOrder(task, creditor, request.idempotencyKey);
  const mandate = { payer, creditor, reference };
  const terms = { payee, asset, amount, order, ...referencesOf(request) };
  parseAccount(payer);
  const [location] = (await ledger.client.locatePayees(asset, [payer], request.signal)) ?? [];
  if (location?.route === 'deposit' || location?.route === 'proxy') {
    return warned(await pull(task, mandate, terms, location), location);
  }
  return (await task.submit(() => [mandateInstruction(mandate, { type: 'Collect', ...terms })]))[0];
}

export async function revokeMandate(ledger: Ledger, request: requests.EndMandateRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'revokeMandate', request, 'payer creditor reference');
  const { payer, creditor, reference } = request;
  return task.claim(payer, mandateInstruction({ payer, creditor, reference }, { type: 'Revoke' }));
}

export async function surrenderMandate(ledger: Ledger, request: requests.EndMandateRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'surrenderMandate', request, 'payer creditor reference');
  const { payer, creditor, reference } = request;
  return task.claim(creditor, mandateInstruction({ payer, creditor, reference }, { type: 'Surrender' }));
}

const dateOf = (time: string | undefined): Date | undefined => (time ? new Date(Number(time)) : undefined);

/** Throws if the node says that this ledger cannot show the mandate, so that its absence here proves nothing. */
async function requireVisible({ client }: Ledger, mandate: MandateId, signal?: AbortSignal): Promise<void> {
  const instructions = [mandateInstruction(mandate, { type: 'Surrender' })];
  const review = await client.review({ instructions }, signal).catch(skipUnavailable);
  const stop = review?.findings.find(({ severity }) => severity === 'stop');
  if (stop) invalid(`payer: ${[stop.message, stop.advice].filter(Boolean).join('; ')}`);
}

export async function getMandate(
  ledger: Ledger,
  request: requests.GetMandateRequest,
): Promise<MandateInfo | undefined> {
  checkFields('getMandate', request, 'payer creditor reference signal?');
  const { payer, creditor, reference, signal } = request;
  for (const account of [payer, creditor]) parseAccount(account);
  const query = { payer, creditor, reference };
  for await (const found of ledger.client.list('/v1/mandates', 'mandates', { query, signal })) {
    if (found.payer !== payer || found.creditor !== creditor || found.reference !== reference) {
      throw new ConnectionError(ledger.transport.node, 'the response is about another mandate');
    }
    const { asset, payees = [], purpose, until } = found.terms;
    const decimals = await decimalsOf(ledger, asset, signal);
    const monthly = found.usage.find(({ limit }) => limit.period === 'month' && limit.amount)?.limit.amount;
    const allowance = await ledger.client.get('/v1/mandates/allowance', { query, signal }).catch(skipUnavailable);
    return {
      status: found.status,
      asset,
      maxAmount: formatAmount(found.each, decimals),
      maxPerMonth: monthly && formatAmount(monthly, decimals),
      payees,
      purpose,
      until: dateOf(until),
      lastCollected: dateOf(found.last_collected),
      period: allowance?.period,
      periodStart: dateOf(allowance?.period_start),
      periodEnd: dateOf(allowance?.period_end),
      left: allowance?.left && formatAmount(allowance.left, decimals),
      arrears: allowance && formatAmount(allowance.arrears, decimals),
    };
  }
  await requireVisible(ledger, query, signal);
  return undefined;
}

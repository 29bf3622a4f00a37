/**
 * The task that pays a list. Each line has an order key, so the ledger pays it once. Each call opens a payout of its
 * own for the lines that are still unpaid.
 */

import type { Api } from '../api.js';
import { randomBytes } from '../bytes.js';
import { encode, invalid } from '../codec.js';
import { ConnectionError, InputError, ProblemError, messageOf } from '../errors.js';
import * as codecs from '../generated/codecs.js';
import type { Instruction, PayoutInstruction, PayoutLine } from '../generated/types.js';
import type { Depositor } from '../interbank/deposits.js';
import type { Finding } from '../reviews.js';
import { throwIfAborted } from '../timing.js';
import { paymentId } from '../well-known.js';
import { identityOf, renamed, skipUnavailable } from './earlier.js';
import { PAYMENTS_MAX, awaitDeliveries, explained, lacksAccount, openPayee, outboundId } from './other-banks.js';
import { referencesOf } from './payments.js';
import { CHUNK_LINES, payoutTree, slices } from './payout-tree.js';
import type { PayOutRequest } from './requests.js';
import { PayoutResult, TaskResult, warned, withDetails } from './result.js';
import { findingsOf, stoppedBy } from './review.js';
import { routesOf } from './routes.js';
import { type Clock, type Ledger, Task, decimalsOf, shortKey } from './task.js';
import { checkFields, checkName, unitsOf } from './values.js';
import { checkUndated } from './window.js';

const LINES_MAX = 10_000;
const CHECKS_MAX = 250;
const OPEN_FOR = 3_600_000n;
/** A new key, the usual remedy for a conflict, would pay the other lines of the list again. */
const LINE_CONFLICT =
  'this line was paid with other details, and other lines may be paid too: do not send the list under a new key; ' +
  'restore this line, give any further payment a new line id, and call again with the same key';
/** The ledger compares a deposit's payee by a hash that depends on the signer. */
const DEPOSIT_CONFLICT =
  'this line was paid with other details, or with these details by other signers, so that a new line id would pay it ' +
  'twice. Do not send the list under a new key: repeat the first call with its signers, or remove this line and call ' +
  'again with the same key';

/** A line without a result is unpaid. */
interface Line {
  /** The payment as this ledger sees it: a deposit pays a settlement account. */
  wire: PayoutLine;
  /** For a payee in a bank's own books: seals the transaction that pays it. */
  deposit?: () => Instruction[];
  findings?: Finding[];
  result?: TaskResult | undefined;
}

const isUnpaid = ({ result }: Line): boolean => !result;

const payoutInstruction = (value: PayoutInstruction): Instruction => ({ type: 'Payout', value });

function linesOf({ payer, asset, lines, idempotencyKey }: PayOutRequest, decimals: number): Line[] {
  const run = shortKey(idempotencyKey);
  const ids = new Set<string>();
  return Array.from(lines, (line, index) => {
    try {
      checkFields('line', line, 'id payee amount remittance? endToEndId?');
      const { id, payee } = line;
      checkName('id', id, 36);
      if (ids.has(id)) invalid(`the id ${id} occurs twice`);
      ids.add(id);
      const amount = unitsOf('amount', line.amount, decimals);
      const wire = { payer, payee, asset, amount, order: { run, id }, ...referencesOf(line) };
      encode(codecs.PayoutLine, wire);
      return { wire };
    } catch (error) {
      throw error instanceof InputError ? new InputError(error.code, `lines[${index}]: ${error.message}`) : error;
    }
  });
}

function sendByDeposit(line: Line, depositor: Depositor): void {
  const { payer, payee, ...rest } = line.wire;
  line.deposit = () => depositor.deposit({ from: payer, to: payee, ...rest });
  line.wire = { ...line.wire, payee: depositor.account, remittance: depositor.tag(payer, payee, rest.remittance) };
}

/** Gives a line the result that its order key has on the ledger. */
function setResult(line: Line, result: TaskResult | undefined): void {
  const isDepositConflict = line.deposit && result?.outcome === 'key_conflict';
  line.result = isDepositConflict ? withDetails(result, { message: DEPOSIT_CONFLICT }) : result;
}

function resultOfCheck({ status, transaction, differs }: Api['KeyCheck']): TaskResult | undefined {
  if (status === 'new') return undefined;
  if (status === 'different') {
    return new TaskResult('key_conflict', { transaction, code: 'order_repeated', differs, message: LINE_CONFLICT });
  }
  if (status === 'same' || status === 'details-unknown') {
    return new TaskResult('already_done', { transaction, detailsKnown: status === 'same' });
  }
  return new TaskResult('unknown', { code: 'order_pending', reason: 'another payout is paying this line' });
}

/** Asks the node which lines are paid, and keeps the results that `accept` wants. */
async function check(
  { client }: Ledger,
  lines: readonly Line[],
  signal: AbortSignal | undefined,
  accept: (status: Api['KeyStatus']) => boolean,
): Promise<void> {
  for (const some of slices(lines, CHECKS_MAX)) {
    const keys = some.map(({ wire }) => {
      const { payer, payee, asset, amount, order, remittance, endToEndId } = wire;
      const details = { counterparty: payee, asset, amount: String(amount), remittance, end_to_end_id: endToEndId };
      return { kind: 'order', owner: payer, ...order, details } as Api['KeyFields'];
    });
    const { checks } = await client.post('/v1/payment-checks/keys', { keys }, signal);
    some.forEach((line, index) => {
      const found = checks[index];
      if (found && accept(found.status)) setResult(line, resultOfCheck(found));
    });
  }
}

/** A resemblance gives no result, because a task has no person to ask. */
function resultOfDecision({ status, payment, differs }: Api['PaymentCheck']): TaskResult | undefined {
  if (status === 'new' || status === 'resembles') return undefined;
  if (status === 'pending') return resultOfCheck({ status });
  if (status === 'cancelled') {
    const message = 'a person cancelled or replaced this payment: ask that person before you pay it';
    return new TaskResult('refused', { code: status, message });
  }
  const transaction = payment?.payment?.split(':')[0];
  if (status === 'paid') return new TaskResult('already_done', { transaction });
  return new TaskResult('key_conflict', { transaction, code: 'order_repeated', differs, message: LINE_CONFLICT });
}

/** Gives a result to each unpaid line that a person has cancelled, or has recorded to be another payment. */
async function checkDecisions({ ledger, signal }: Task, lines: readonly Line[]): Promise<void> {
  const open = lines.filter(({ result }) => !result || result.outcome === 'key_conflict');
  for (const some of slices(open, CHECKS_MAX)) {
    const payments = some.map(({ wire: { order, amount, endToEndId, ...rest } }) => {
      const named = { run: order.run, order: order.id, end_to_end_id: endToEndId };
      return { ...rest, ...named, amount: String(amount) } as Api['IntendedPayment'];
    });
    const { checks } = await ledger.client.post('/v1/payment-checks', { payments, recorded_only: true }, signal);
    some.forEach((line, index) => {
      const found = checks[index];
      if (found && (!line.result || found.reason === 'decision')) line.result = resultOfDecision(found) ?? line.result;
    });
  }
}

/** Gives a conflict to each unpaid line that was paid under another id. */
async function checkRenamed(task: Task, lines: readonly Line[]): Promise<void> {
  const unpaid = lines.filter(isUnpaid);
  const wires = unpaid.map(({ wire }) => wire);
  const twins = await renamed(task, wires, new Set(lines.map(({ wire }) => wire.order.id)));
  for (const line of unpaid) {
    const twin = twins.get(identityOf(line.wire));
    if (!twin) continue;
    // Of a deposit's payee, the ledger knows only the bank.
    const paid = line.deposit
      ? 'this amount and end-to-end id under this key to a customer of the same bank, who may be this payee'
      : 'this payee, amount and end-to-end id under this key';
    const message = `line ${twin.id} paid ${paid}: restore that id, or give a further payment its own end-to-end id`;
    const transaction = twin.payment.split(':')[0];
    line.result = new TaskResult('key_conflict', { transaction, code: 'order_repeated', differs: ['id'], message });
  }
}

/** The failure of a line has a code and an account, but no message. */
function reasonOf(code: string, account: string): string {
  const reasons: Record<string, string> = {
    no_account: `there is no account ${account}`,
    account_closed: `account ${account} is closed`,
    account_frozen: `account ${account}, or its balance of the asset, is frozen`,
    short: 'insufficient funds',
    identity_paid: 'its invoice or pay period was already paid',
    order_pending: 'another payout is paying this line',
    payment_not_allowed:
      "the ledger's rules do not allow the payment, for example because of a pause or an ineligible account",
  };
  return reasons[code] ?? `the ledger refused the line with ${code}`;
}

function resultOfLine(status: Api['TransactionStatus'], instruction: number): TaskResult {
  const refusal = status.events?.find(
    (each) => each.instruction === instruction && each.detail.kind === 'payout-line-refused',
  );
  const receipt = { transaction: status.id, height: status.height };
  if (!refusal) return new TaskResult('done', receipt);
  const { code, cause = '', payment_transaction: transaction } = refusal.detail.failure ?? {};
  if (code === 'order_repeated') return new TaskResult('already_done', { transaction, detailsKnown: false });
  const reason = reasonOf(String(code), cause);
  return new TaskResult(code === 'order_pending' ? 'unknown' : 'refused', { ...receipt, code, reason });
}

/** Gives each line a result, unless it returns the failure that stopped it. */
async function send(task: Task, request: PayOutRequest, lines: readonly Line[]): Promise<TaskResult | undefined> {
  const { payer, asset, idempotencyKey, signal } = request;
  const wires = lines.map(({ wire }) => wire);
  const total = wires.reduce((sum, { amount }) => sum + amount, 0n);
  if (total >> 64n) throw new InputError('amount-too-large', 'the sum of the lines exceeds 64 bits: split the list');
  const salt = randomBytes(16);
  const { root, paths } = payoutTree(salt, wires);
  const header = {
    payer,
    run: shortKey(idempotencyKey),
    root,
    salt,
    count: lines.length,
    totals: [[asset, total]],
  } as const;
  const open = ({ now, start }: Clock): Instruction[] => [
    payoutInstruction({ type: 'Open', ...header, from: start, until: now + OPEN_FOR, mode: 'LineByLine' }),
  ];
  // The lines have been reviewed.
  const [opening, opened] = await task.submit(open, { review: 'never' });
  if (!opened) return opening;
  const payout = { payer, opened: paymentId(opened.id, 0) };
  try {
    for (const path of paths) {
      const chunk = lines.slice(path.position * CHUNK_LINES, (path.position + 1) * CHUNK_LINES);
      const instructions = [
        payoutInstruction({ type: 'Chunk', payout, path, step: 'Pay' }),
        ...chunk.map(({ wire }) => payoutInstruction({ type: 'Line', ...wire })),
      ];
      const [result, status] = await task.submit(() => instructions, { review: 'never' });
      if (!status) return result;
      chunk.forEach((line, index) => (line.result = resultOfLine(status, index + 1)));
    }
  } catch (error) {
    throwIfAborted(signal);
    return new TaskResult('unknown', { reason: messageOf(error) });
  }
  return undefined;
}

/** Gives each of these unpaid lines a result. It throws only if it has paid none, or is aborted. */
async function pay(task: Task, request: PayOutRequest, lines: readonly Line[]): Promise<void> {
  const stop = await send(task, request, lines);
  const repeated = lines.filter(({ result }) => result?.outcome === 'already_done');
  // Without this answer, those lines stay paid with unknown details.
  await check(task.ledger, repeated, request.signal, (status) => status === 'same' || status === 'different').catch(
    () => undefined,
  );
  for (const line of lines) {
    line.result ??= new TaskResult(stop?.outcome ?? 'unknown', { code: stop?.code, message: stop?.message });
    if (line.findings) line.result = withDetails(line.result, { findings: line.findings });
  }
}

/** Gives these unpaid lines their findings, and a result to each that is stopped. */
async function review(task: Task, lines: readonly Line[]): Promise<void> {
  if (lines.length === 0) return;
  const payments = lines.map(({ wire: { payer, payee, asset } }) => ({ payer, payee, asset }));
  for (const { payment, ...finding } of await findingsOf(task, { payments })) {
    const line = lines[payment ?? -1];
    if (!line) throw new ConnectionError(task.ledger.transport.node, 'a finding is about no line');
    (line.findings ??= []).push(finding);
  }
  for (const line of lines) line.result = stoppedBy(line.findings ?? []);
}

/** Pays the deposits among some lines, one by one. It stops at an unknown outcome, and throws only if it is aborted. */
async function payDeposits(task: Task, lines: readonly Line[]): Promise<void> {
  let isStopped = false;
  for (const line of lines) {
    if (!line.deposit) continue;
    if (isStopped) {
      line.result = new TaskResult('unknown', { reason: "not sent after an earlier line's unknown outcome" });
      continue;
    }
    try {
      const [result] = await task.submit(line.deposit);
      setResult(line, result);
    } catch (error) {
      throwIfAborted(task.signal);
      line.result = new TaskResult('unknown', { reason: messageOf(error) });
    }
    isStopped = line.result?.outcome === 'unknown';
  }
}

async function payUnpaid(task: Task, request: PayOutRequest, lines: readonly Line[]): Promise<void> {
  const plain = lines.filter((line) => isUnpaid(line) && !line.deposit);
  await review(task, plain);
  if (plain.some(isUnpaid)) await pay(task, request, plain.filter(isUnpaid));
  await payDeposits(task, lines.filter(isUnpaid));
}

/** Opens the proxy accounts for whose lack these lines were refused, and pays the lines. */
async function payNewPayees(task: Task, request: PayOutRequest, lines: readonly Line[]): Promise<void> {
  if (lines.length === 0) return;
  for (const line of lines) line.result = undefined;
  try {
    for (const payee of new Set(lines.map(({ wire }) => wire.payee))) await openPayee(task, request.payer, payee);
    await pay(task, request, lines);
  } catch (error) {
    throwIfAborted(request.signal);
    const reason = `the first payment to this payee was not made (${messageOf(error)})`;
    for (const line of lines) line.result ??= new TaskResult('refused', { code: 'no_account', reason });
  }
}

/** Waits for those of some lines to other ledgers that were paid. A line whose payment is not found is pending. */
async function deliver(task: Task, lines: readonly Line[]): Promise<void> {
  const paid = lines.flatMap((line) => (line.result?.isDone ? [{ line, result: line.result }] : []));
  const payments = new Map<string, string | undefined>();
  try {
    for (const some of slices(paid, PAYMENTS_MAX)) {
      const orders = some.map(({ line }) => ({ payer: line.wire.payer, ...line.wire.order }));
      const answer = await task.ledger.client.post('/v1/orders/query', { orders }, task.signal);
      for (const each of answer.orders) payments.set(each.id, outboundId(each.transaction, each.instruction));
    }
  } catch {
    throwIfAborted(task.signal);
  }
  const deliveries = paid.map(({ line, result }) => {
    const { order, payee } = line.wire;
    return { line, payment: payments.get(order.id), payee, result };
  });
  await awaitDeliveries(task, deliveries);
  for (const { line, result } of deliveries) line.result = result;
}

export async function payOut(ledger: Ledger, request: PayOutRequest): Promise<PayoutResult> {
  const task = new Task(ledger, 'payOut', request, 'payer asset lines toBank?');
  checkUndated(request);
  ledger.deadline.isPerStep = true;
  const { signal } = request;
  const count = Array.isArray(request.lines) ? request.lines.length : 0;
  if (count < 1 || count > LINES_MAX) invalid(`lines: expected a list of 1 to ${LINES_MAX} lines`);
  const lines = linesOf(request, await decimalsOf(ledger, request.asset, signal));
  const payees = lines.map(({ wire }) => wire.payee);
  const { proxies, depositors, locations } = await routesOf(task, request.asset, payees);
  for (const line of lines) {
    const depositor = depositors.get(line.wire.payee);
    if (depositor) sendByDeposit(line, depositor);
  }
  await check(ledger, lines, signal, () => true).catch((error: unknown) => {
    // Nodes of release 0.2.0 lack this route. The ledger still refuses each line that is paid.
    if (!(error instanceof ProblemError && error.status === 404)) throw error;
  });
  await checkDecisions(task, lines).catch(skipUnavailable);
  await checkRenamed(task, lines);
  const hasConflict = lines.some(({ result }) => result?.outcome === 'key_conflict');
  if (!hasConflict) await payUnpaid(task, request, lines);
  const outbound = lines.filter(({ wire, deposit }) => deposit !== undefined || proxies.has(wire.payee));
  const toNewPayees = outbound.filter(({ result, deposit }) => !deposit && lacksAccount(result));
  await payNewPayees(task, request, toNewPayees);
  await deliver(task, outbound);
  const sealed = locations?.find(({ route }) => route === 'deposit');
  for (const line of outbound) {
    const before = line.result;
    line.result = before && warned(before, sealed);
    if (line.result !== before) break;
  }
  for (const line of !locations && proxies.size === 0 ? lines : []) {
    const result = line.result && (await explained(ledger.client, line.result, line.wire.payee, signal));
    if (!result) break;
    line.result = result;
  }
  const unsent = (): TaskResult =>
    new TaskResult('refused', { code: 'not_sent', reason: 'another line conflicts with an earlier payment' });
  return new PayoutResult(lines.map(({ wire, result }) => Object.assign(result ?? unsent(), { id: wire.order.id })));
}

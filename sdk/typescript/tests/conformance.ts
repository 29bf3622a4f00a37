/** The runner of the scenario in sdk/conformance. It reports what the SDK returns, and has no expectations. */

import { readFileSync } from 'node:fs';
import * as sdk from '@syndic/sdk';
import { loadKeyFile, tlsFetch } from '@syndic/sdk/node';

interface ClientSetup {
  nodes: string[];
  token?: string;
  ca?: string;
}

type InstructionSetup = { asset: string; amount: string } & (
  | { kind: 'transfer'; from: string; to: string; remittance?: string }
  | { kind: 'hold-reserve'; payer: string; payee: string; reference: string; expires: string }
);

interface SubmitStep {
  op: 'submit';
  client: ClientSetup;
  key_file: string;
  instructions: InstructionSetup[];
  idempotency_key?: { by: string; key: string };
  valid_until?: string;
  submissions: { client: ClientSetup; timeout_ms: number }[];
}

interface TaskStep {
  op: 'task';
  client: ClientSetup;
  task: string;
  key_files?: string[];
  args: object;
}

type Step = { name: string } & (
  | TaskStep
  | SubmitStep
  | { op: 'balance'; client: ClientSetup; account: string; asset: string }
  | { op: 'bookings'; client: ClientSetup; account: string; page_size: number }
  | { op: 'events'; client: ClientSetup; account: string; after: string; count: number }
  | { op: 'prove'; client: ClientSetup; checkpoint: string; account: string; asset: string; transaction?: string }
  | { op: 'verify'; proof: string; checkpoint?: string; genesis: string }
);

const connect = ({ nodes, token, ca }: ClientSetup): sdk.TaskClient =>
  new sdk.TaskClient({ nodes, token, fetch: ca ? tlsFetch({ ca: readFileSync(ca) }) : undefined });

function instructionOf(setup: InstructionSetup): sdk.Instruction {
  const amount = BigInt(setup.amount);
  if (setup.kind === 'transfer') return sdk.transfer({ ...setup, amount });
  const flags = { multipleCaptures: false, allowIncrease: false, payerMayRelease: false };
  const terms = { asset: setup.asset, expires: BigInt(setup.expires), remittance: '', ...flags };
  return { type: 'Hold', hold: setup, action: { type: 'Reserve', amount, terms } };
}

function describeOutcome(outcome: sdk.SubmitOutcome): object {
  const { state, id } = outcome;
  if (state === 'applied') return { state, height: outcome.status.height, first: outcome.isRepeat ? id : undefined };
  if (state === 'refused') return { state, code: outcome.refusal.code, first: outcome.refusal.payment_transaction };
  return { state };
}

async function submit(step: SubmitStep): Promise<object> {
  const client = connect(step.client);
  const signers = [await loadKeyFile(step.key_file)];
  const instructions = step.instructions.map(instructionOf);
  if (step.idempotency_key) instructions.unshift(sdk.idempotencyKey(step.idempotency_key));
  const { chain } = await client.status();
  const signed = await (step.valid_until
    ? sdk.signTransaction({ chain, validUntil: BigInt(step.valid_until), instructions }, signers)
    : client.sign(instructions, signers));
  const outcomes: object[] = [];
  for (const submission of step.submissions) {
    const method = outcomes.length === 0 ? 'submit' : 'resubmit';
    outcomes.push(
      describeOutcome(await connect(submission.client)[method](signed, { patience: submission.timeout_ms })),
    );
  }
  return { transaction: signed.id, outcomes };
}

const camelCase = (name: string): string => name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());

function argumentsOf(fields: object): object {
  const convert = (name: string, value: unknown): unknown => {
    if (['valid_for', 'hold_for', 'timeout'].includes(name)) return { milliseconds: value };
    if (name === 'since' || name === 'until') return new Date(Number(value));
    return name === 'lines' ? (value as object[]).map(argumentsOf) : value;
  };
  const given = Object.entries(fields).filter(([, value]) => value !== null);
  return Object.fromEntries(given.map(([name, value]) => [camelCase(name), convert(name, value)]));
}

const describeEntry = ({ transaction, amount, balance }: sdk.Entry): object => ({ transaction, amount, balance });

function describeAction({ kind, payer, payee, reference, request }: sdk.Api['AccountAction']): object {
  return { kind, payer, payee, reference, request };
}

const codesOf = (findings: readonly sdk.Finding[]): string[] => findings.map(({ code }) => code);

function describeResult({ outcome, transaction, code, detailsKnown, findings }: sdk.TaskResult): object {
  return { outcome, transaction, code, details_known: detailsKnown, findings: codesOf(findings) };
}

async function review(
  client: sdk.Client,
  { close, ...request }: sdk.ReviewRequest & { close?: string },
): Promise<object> {
  const instructions: sdk.Instruction[] = close ? [{ type: 'AccountClose', account: close }] : [];
  const { findings = [] } = (await client.review({ ...request, instructions })) ?? {};
  return { findings: codesOf(findings), stops: findings.some(({ severity }) => severity === 'stop') };
}

async function runTask(step: TaskStep): Promise<object> {
  const client = connect(step.client);
  const request = argumentsOf(step.args);
  if (step.task === 'review') return review(client, request);
  if (step.task === 'locate_payees') {
    const { asset, payees } = request as { asset: string; payees: string[] };
    const locations = (await client.locatePayees(asset, payees)) ?? [];
    return { routes: locations.map(({ route }) => route), accounts: locations.map(({ account }) => account ?? null) };
  }
  if (step.task === 'statement') {
    const { opening, closing, entries } = await client.statement(request as sdk.StatementRequest);
    return { opening, closing, entries: entries.map(describeEntry) };
  }
  if (step.task === 'follow_account') {
    const { count, ...options } = request as sdk.FollowAccountRequest & { count: number };
    const events = [];
    for await (const { cursor, transaction, entries, actions = [] } of client.followAccount(options)) {
      events.push({ cursor, transaction, entries: entries.map(describeEntry), actions: actions.map(describeAction) });
      if (events.length === count) break;
    }
    return { events };
  }
  if (step.task === 'get_mandate') {
    const { status, asset, maxAmount, maxPerMonth, payees, period, left, arrears } = (await client.getMandate(
      request as sdk.GetMandateRequest,
    )) ?? { status: null };
    return { status, asset, max_amount: maxAmount, max_per_month: maxPerMonth, payees, period, left, arrears };
  }
  if (step.task === 'get_order') return client.getOrder(request as sdk.GetOrderRequest);
  if (step.task === 'request_outcome') {
    const outcome = await client.requestOutcome(request as sdk.RequestOutcomeRequest);
    const { status, kind, amount, reference, payer, payment } = outcome;
    return { status, kind, amount, reference, payer, payment };
  }
  const signers = await Promise.all((step.key_files ?? []).map((file) => loadKeyFile(file)));
  if (step.task === 'pay_out') {
    const { outcome, lines } = await client.payOut({ ...(request as sdk.PayOutRequest), signers });
    return { outcome, lines: lines.map((line) => ({ id: line.id, ...describeResult(line) })) };
  }
  // The remaining tasks differ only in their requests, which they check themselves.
  const result = await client[camelCase(step.task) as 'requestHold']({
    ...(request as sdk.RequestHoldRequest),
    signers,
  });
  const { message, differs, link, status } = result;
  return { ...describeResult(result), message, differs, request: result.request, link, status };
}

function verify(proof: Uint8Array | sdk.Api['ProofDocument'], anchorFile: string): object {
  const fact = sdk.verifyProof(proof, sdk.readTrustAnchor(readFileSync(anchorFile)));
  const { height } = fact;
  return fact.subject === 'balance'
    ? { height, account: fact.account, asset: fact.asset, available: fact.available, held: fact.held }
    : { height, transaction: fact.transaction, state: fact.state };
}

async function observe(step: Step): Promise<object> {
  if (step.op === 'verify') return verify(readFileSync(step.proof), step.checkpoint ?? step.genesis);
  if (step.op === 'task') return runTask(step);
  if (step.op === 'submit') return submit(step);
  const client = connect(step.client);
  const { account } = step;
  switch (step.op) {
    case 'balance':
      return client.balance(account, step.asset);
    case 'bookings': {
      const bookings = [];
      const query = { account, limit: step.page_size };
      for await (const booking of client.list('/v1/bookings', 'bookings', { query })) {
        const { payment, direction, amount, remittance } = booking;
        bookings.push({ transaction: payment.split(':')[0], direction, amount, remittance });
      }
      return { bookings };
    }
    case 'events': {
      const events = [];
      for await (const { kind, cursor, transaction } of client.events({ account, after: step.after })) {
        if (kind === 'transaction') events.push({ cursor, transaction });
        if (events.length === step.count) break;
      }
      return { events };
    }
    case 'prove': {
      const { asset, transaction } = step;
      const since = String(sdk.readTrustAnchor(readFileSync(step.checkpoint)).epoch);
      const proof = transaction
        ? await client.get('/v1/proofs/receipt', { query: { transaction, since } })
        : await client.get('/v1/proofs/balance', { query: { account, asset, since } });
      return verify(proof, step.checkpoint);
    }
  }
}

function describeError(error: unknown): object {
  if (error instanceof sdk.ProblemError) return { error: error.message, status: error.status, code: error.code };
  if (error instanceof sdk.KeyOutsideWindowError) return { error: error.message, code: error.code };
  const isFromSdk = [sdk.ConnectionError, sdk.InputError, sdk.MissingHistoryError, sdk.ProofError].some(
    (type) => error instanceof type,
  );
  if (!isFromSdk) throw error;
  return { error: String(error) };
}

const { steps } = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8')) as { steps: Step[] };
for (const step of steps) {
  const observation = { ...(await observe(step).catch(describeError)), name: step.name };
  const line = JSON.stringify(observation, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value));
  // The driver may kill this process during the next step.
  await new Promise((resolve) => process.stdout.write(`${line}\n`, resolve));
}

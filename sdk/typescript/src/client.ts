import { INSTITUTION, parseAccount } from './account-id.js';
import type { Api, GetArguments, GetPath, GetResult, ListItem, ListName, Values } from './api.js';
import { type PostBody, type PostOptions, type PostPath, type PostResult, routeOf } from './api.js';
import type { Deadline } from './deadline.js';
import { ConnectionError, ProblemError } from './errors.js';
import { type EventOptions, EventStream } from './events.js';
import { CURSOR_PARAMETERS } from './generated/pagination.js';
import type { Instruction } from './generated/types.js';
import { type KeyClaim, idempotencyKey } from './instructions.js';
import { checkKeyDate, oldestKeyDate, rejectOutsideWindow } from './key-dates.js';
import { checkOptions } from './misplaced.js';
import { otherCount, otherSubject } from './responses.js';
import { type ExceptionsRequest, type ReviewRequest, isLocationOf, locatePayees, review } from './reviews.js';
import { type Reader, bodyDigest } from './signed-read.js';
import type { Signer } from './signer.js';
import { isTimeless } from './staleness.js';
import { type SubmitOptions, type SubmitOutcome, Submission, earlierPayment } from './submission.js';
import { type Signed, decodeTransaction, signTransaction } from './transaction.js';
import { type Call, type NodeInfo, Transport, type TransportOptions } from './transport.js';

export interface ClientOptions extends TransportOptions {
  /** Signs every `GET` request, as the public listener requires for an account's own data. */
  readAs?: Reader | undefined;
  /** The chain id. If it is set, the client signs for no other chain. */
  chain?: string | undefined;
}

export interface SignOptions {
  /** Milliseconds from the node's present time, at most an hour. The default is five minutes. */
  validFor?: number | undefined;
  /** Becomes the first instruction. `by` is an account or institution that signs. */
  idempotencyKey?: KeyClaim | undefined;
  signal?: AbortSignal | undefined;
}

interface UntypedOptions {
  path?: Values | undefined;
  query?: Values | undefined;
  signal?: AbortSignal | undefined;
}

const isClaim = ({ type }: Instruction): boolean => type === 'Idempotency';

/** Bytes of a later release may not decode. */
function keyDateOf(signed: Signed): string | undefined {
  try {
    return oldestKeyDate(decodeTransaction(signed).instructions);
  } catch {
    return undefined;
  }
}

export class Client {
  protected transport: Transport;
  /** Whether reads fail if no node is current, as those of tasks do. */
  protected requiresCurrent = false;
  /** That of the task for which this client reads. */
  protected taskDeadline: Deadline | undefined;
  /** A closure keeps the token out of logs. Unlike a private field, it also works behind a `Proxy`. */
  private readonly readOptions: () => ClientOptions;

  constructor(options: ClientOptions) {
    if (options.readAs && !INSTITUTION.test(options.readAs.account)) parseAccount(options.readAs.account);
    this.transport = new Transport(options);
    this.readOptions = () => options;
  }

  protected get options(): ClientOptions {
    return this.readOptions();
  }

  /** A client that signs its reads. It shares this client's nodes, clock and latest written height. */
  readAs(account: string, signer: Signer): Client {
    const client = new Client({ ...this.options, readAs: { account, signer } });
    client.transport = this.transport;
    client.requiresCurrent = this.requiresCurrent;
    return client;
  }

  /** A client whose reads fail with `not-ready` if no node is current. It shares what `readAs` shares. */
  currentOnly(): Client {
    const client = new Client(this.options);
    client.transport = this.transport;
    client.requiresCurrent = true;
    return client;
  }

  /** Makes later reads wait until the node has executed this block, such as that of another client's write. */
  requireHeight(height: bigint | string): void {
    this.transport.requireHeight(BigInt(height));
  }

  status(signal?: AbortSignal): Promise<Api['Status']> {
    return this.transport.preferCurrent(
      async (node, stale) => (await this.transport.status(node, signal, stale))[0],
      signal,
    );
  }

  /** The dates of the keys that the ledger takes and remembers now. It throws a `ProblemError` before protocol 7. */
  keyWindow(signal?: AbortSignal): Promise<Api['KeyWindow']> {
    return this.get('/v1/key-window', { signal });
  }

  /** The node's time in milliseconds since 1970. The local clock can be wrong. */
  async now(): Promise<number> {
    const { clockOffset } = await this.info();
    return Date.now() + clockOffset;
  }

  get<Path extends GetPath>(path: Path, ...[options]: GetArguments<Path>): Promise<GetResult<Path>> {
    return this.read(path, options as UntypedOptions | undefined);
  }

  /** Like `get`, but returns `undefined` if the resource does not exist. */
  find<Path extends GetPath>(path: Path, ...[options]: GetArguments<Path>): Promise<GetResult<Path> | undefined> {
    return this.read<GetResult<Path>>(path, options as UntypedOptions | undefined).catch((error: unknown) => {
      if (error instanceof ProblemError && error.code === 'not-found') return undefined;
      throw error;
    });
  }

  /** Sends a request with a body that is safe to repeat. Bank records, reviews and locations are signed like reads. */
  post<Path extends PostPath>(path: Path, body: PostBody<Path>, signal?: AbortSignal): Promise<PostResult<Path>> {
    return this.postJson(path, { signal }, body as Values);
  }

  /** Like `post`, for a route with path parameters. */
  postTo<Path extends PostPath>(
    path: Path,
    options: PostOptions<Path>,
    body: PostBody<Path>,
  ): Promise<PostResult<Path>> {
    return this.postJson(path, options, body as Values);
  }

  /** The entries of the list `name` on all pages. A page is requested only when the iteration reaches it. */
  async *list<Path extends GetPath, Name extends ListName<Path>>(
    path: Path,
    name: Name,
    ...[options]: GetArguments<Path>
  ): AsyncGenerator<ListItem<Path, Name>, void, undefined> {
    type Page = Partial<Record<Name, ListItem<Path, Name>[]>> & { next?: string | number };
    const first = options as UntypedOptions | undefined;
    const cursor = CURSOR_PARAMETERS[path] ?? 'after';
    for (let query = first?.query; ;) {
      const page: Page = await this.read(path, { ...first, query }, cursor);
      yield* page[name] ?? [];
      if (page.next === undefined) return;
      query = { ...query, [cursor]: page.next };
    }
  }

  /** An account's holding in the asset's smallest unit, or 0 if it has none. An unknown asset is an error. */
  async balance(account: string, asset: string): Promise<{ available: bigint; held: bigint }> {
    for await (const each of this.list('/v1/accounts/{account}/balances', 'balances', { path: { account } })) {
      if (each.asset === asset) return { available: BigInt(each.available), held: BigInt(each.held) };
    }
    await this.get('/v1/assets/{asset}', { path: { asset } });
    return { available: 0n, held: 0n };
  }

  /** The node's findings about a transaction, or about payments, before they are signed. An older node gives none. */
  review(request: ReviewRequest, signal?: AbortSignal): Promise<Api['Review'] | undefined> {
    return review(this, request, signal);
  }

  /** Where each account id, IBAN or other alias is kept, and how to pay it. Undefined if the node is older. */
  async locatePayees(
    asset: string,
    payees: readonly string[],
    signal?: AbortSignal,
  ): Promise<Api['PayeeLocation'][] | undefined> {
    const locations = await locatePayees(this, asset, payees, signal);
    if (!locations || payees.every((payee, index) => isLocationOf(payee, locations[index]))) return locations;
    throw new ConnectionError(this.transport.node, 'the locations are not those of the requested payees');
  }

  /** What about an account's or an institution's payments needs a person. An older node answers 404. */
  exceptions(request: ExceptionsRequest, signal?: AbortSignal): Promise<Api['ExceptionList']> {
    const { timeZone, ...rest } = request;
    return this.get('/v1/exceptions', { query: { ...rest, time_zone: timeZone }, signal });
  }

  /** Builds and signs a transaction without submitting it, so that the caller can store it first. */
  async sign(
    instructions: readonly Instruction[],
    signers: readonly Signer[],
    options: SignOptions = {},
  ): Promise<Signed> {
    checkOptions(options, () => Boolean(options.idempotencyKey) || instructions.some(isClaim));
    const { chain, clockOffset } = await this.info(options.signal);
    const validUntil = Date.now() + clockOffset + Math.round(options.validFor ?? 5 * 60_000);
    const all = options.idempotencyKey ? [idempotencyKey(options.idempotencyKey), ...instructions] : instructions;
    return signTransaction({ chain, validUntil, instructions: all }, signers);
  }

  /**
   * Submits a transaction for the first time. Throws only if no node can have queued it, or in place of `refused` or
   * `expired` if the date of a dated key is outside the window (`KeyOutsideWindowError`) or cannot be checked.
   */
  submit(signed: Signed, options: SubmitOptions = {}): Promise<SubmitOutcome> {
    return this.submitAndCheck(signed, options, false);
  }

  /** Submits a transaction that may have been submitted before, by any client and to any node. */
  resubmit(signed: Signed, options: SubmitOptions = {}): Promise<SubmitOutcome> {
    return this.submitAndCheck(signed, options, true);
  }

  /** Signs and submits. After the outcome `unknown`, call it again only with the same idempotency key. */
  async send(
    instructions: readonly Instruction[],
    signers: readonly Signer[],
    options: SignOptions & SubmitOptions = {},
  ): Promise<SubmitOutcome> {
    return this.submit(await this.sign(instructions, signers, options), options);
  }

  /** The stream connects when its iteration starts. */
  events(options: EventOptions = {}): EventStream {
    const chain = options.chain ?? this.options.chain;
    return new EventStream(this.transport, { ...options, chain }, this.options.readAs);
  }

  private async submitAndCheck(signed: Signed, options: SubmitOptions, isRepeat: boolean): Promise<SubmitOutcome> {
    checkOptions(options, () => decodeTransaction(signed).instructions.some(isClaim));
    const outcome = await new Submission(this.transport, signed, options, isRepeat).run();
    if (outcome.state === 'refused') rejectOutsideWindow(outcome.refusal.code, outcome.refusal.message);
    const saysFree = outcome.state === 'expired' || (outcome.state === 'refused' && !earlierPayment(outcome.refusal));
    const date = saysFree && keyDateOf(signed);
    if (date) await checkKeyDate(this.currentOnly(), date, options.signal);
    return outcome;
  }

  private info(signal?: AbortSignal): Promise<NodeInfo> {
    return this.transport.retry(async (node) => {
      const info = await this.transport.info(node, signal);
      if (info.chain !== (this.options.chain ?? info.chain)) {
        throw new ConnectionError(node, `it serves another chain, ${info.chain}`, false);
      }
      return info;
    }, signal);
  }

  private async read<T>(template: string, { path, query, signal }: UntypedOptions = {}, cursor?: string): Promise<T> {
    const route = routeOf(template, path, query);
    const wait = Number(query?.['wait'] ?? 0);
    const call: Call = { route, reader: this.options.readAs, afterWrites: true, wait, signal };
    const after = cursor && query?.[cursor];
    call.mismatch = (body) =>
      after !== undefined && String(body['next']) === String(after)
        ? 'the next page would repeat this one'
        : otherSubject(template, { ...path, ...query }, body);
    return this.readFromNodes(call);
  }

  private async postJson<T>(template: string, { path, signal }: UntypedOptions, values: Values): Promise<T> {
    const body = JSON.stringify(values);
    const digest = bodyDigest(template, body);
    const route = routeOf(template, path, digest);
    const call: Call = { route, body, afterWrites: true, wait: Number(values['wait'] ?? 0), signal };
    if (digest || ['/v1/payment-checks', '/v1/payment-identities'].includes(template)) {
      call.reader = this.options.readAs;
    }
    call.mismatch = (answer) => otherCount(template, values, answer);
    return this.readFromNodes(call);
  }

  private readFromNodes<T>(call: Call): Promise<T> {
    const { transport } = this;
    const cutoff = this.taskDeadline?.cutoff();
    const request = (node: string, stale: Call['stale']): Promise<T> =>
      transport.request(node, { ...call, stale, cutoff });
    return this.requiresCurrent && !isTimeless(call.route)
      ? transport.retry((node) => request(node, 'reject'), call.signal, cutoff)
      : transport.preferCurrent(request, call.signal, cutoff);
  }
}

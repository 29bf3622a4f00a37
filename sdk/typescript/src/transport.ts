/** Requests to a list of nodes: credentials, time-outs, failover, and the nodes' clocks. */

import type { Api } from './api.js';
import type { Cutoff } from './deadline.js';
import { ConnectionError, ProblemError, messageOf } from './errors.js';
import { BODY_BYTES_MAX, ERROR_BYTES_MAX, readJson } from './responses.js';
import { type Reader, signedReadHeader } from './signed-read.js';
import { StaleError, reportsExpiry, staleReason } from './staleness.js';
import { Watchdog, backoff, sleep, throwIfAborted } from './timing.js';

export type Fetch = (url: string, init: RequestInit) => Promise<Response>;

export interface TransportOptions {
  /** Base URLs, which are tried in turn. A URL can have a path prefix. */
  nodes: readonly string[];
  /** A bearer token, or a function that returns the token for a node's URL. */
  token?: string | ((node: string) => string | Promise<string>) | undefined;
  /** The time limit of each request in milliseconds, in addition to any `wait`. The default is 15,000. */
  timeout?: number | undefined;
  fetch?: Fetch | undefined;
  /** Called before a read returns a stale answer, which it does only if no node is current. */
  onStale?: ((route: string, reason: string) => void) | undefined;
}

export interface Call {
  route: string;
  /** Makes the request a POST. A string is JSON. */
  body?: string | Uint8Array<ArrayBuffer> | undefined;
  reader?: Reader | undefined;
  /** Whether the node must have executed this client's latest write before it responds. */
  afterWrites?: boolean;
  /** What a read does with a stale answer. Submissions leave it unset, because a receipt is final on any node. */
  stale?: 'reject' | 'report' | undefined;
  /** Asks the node to answer only if it is current. */
  requireCurrent?: boolean;
  /** How long the node was asked to wait, in milliseconds. */
  wait?: number;
  cutoff?: Cutoff | undefined;
  /** Says why a response does not answer this request. */
  mismatch?: (body: Partial<Record<string, unknown>>) => string | undefined;
  signal?: AbortSignal | undefined;
}

/** What a node's status said. */
export interface NodeInfo {
  chain: string;
  publicUrl: string | undefined;
  /** The node's time minus the local time. Latency only makes it smaller, which signed reads tolerate best. */
  clockOffset: number;
  received: number;
}

/** After so many milliseconds the node's time is read again, because either clock may have jumped. */
const INFO_LIFETIME = 10_000;
/** Until this age it still serves if the node does not answer, so that a short outage does not prevent signing. */
const INFO_AGE_MAX = 60_000;
/** How often a read tries each node, unless the node asks for a later retry. */
const ROUNDS = 4;
/** A 404 of these routes says what kind of node this is, so it does not matter whether the node is current. */
const STATELESS_404 = /^\/v1\/(status|gateway|reviews|locations\/query)(\?|$)/;
/** Errors of Node.js that occur before a connection exists. */
const NEVER_SENT = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)$|CERT|^UNABLE_TO_VERIFY/;

/** Whether the same request may succeed later or on another node. */
export const isTransient = (error: unknown): error is ConnectionError | ProblemError =>
  error instanceof ConnectionError || (error instanceof ProblemError && (error.status === 429 || error.status >= 500));

function baseUrl(node: string): string {
  let url;
  try {
    url = new URL(node);
  } catch {
    // That error repeats the URL, which may contain a password.
  }
  if (!url || !/^https?:$/.test(url.protocol) || url.username || url.password) {
    throw new TypeError('a node URL must begin with http:// or https://, and cannot contain a user name or password');
  }
  return url.origin + url.pathname.replace(/\/+$/, '');
}

function bearer(node: string, token: string): string {
  const header = `Bearer ${token}`.trimEnd();
  // `fetch` would put the token into its error.
  if (/[\0\r\n]/.test(header)) throw new ConnectionError(node, 'its token has a line break or a NUL', false);
  return header;
}

function connectionError(node: string, error: unknown, signal: AbortSignal): ConnectionError {
  if (signal.aborted) return new ConnectionError(node, 'timed out');
  const cause = (error as { cause?: unknown } | undefined)?.cause ?? error;
  return new ConnectionError(node, messageOf(cause), !NEVER_SENT.test(String((cause as { code?: unknown }).code)));
}

async function errorOf(node: string, response: Response, signal: AbortSignal): Promise<Error> {
  const problem = (await readJson(response, ERROR_BYTES_MAX, signal).catch(() => undefined)) as
    Partial<Api['Problem']> | undefined;
  // Anything but a problem document comes from a proxy, and says nothing about what the node did.
  if (typeof problem?.code !== 'string' || problem.status !== response.status) {
    return new ConnectionError(node, `HTTP status ${response.status}`);
  }
  return new ProblemError(problem as Api['Problem'], 1000 * (Number(response.headers.get('Retry-After')) || 0));
}

export class Transport {
  readonly nodes: readonly string[];
  readonly timeout: number;
  /** Transactions whose submission ended without an outcome, so that a node may still have them. */
  readonly unresolved = new Set<string>();
  /** The decimal places of the assets that tasks have used. They never change. */
  readonly decimals = new Map<string, number>();
  /** The node that gets the next request. */
  node: string;
  /** A closure, so that logging does not reveal the token. */
  private readonly options: () => TransportOptions;
  private readonly infos = new Map<string, NodeInfo>();
  private minHeight = 0n;

  constructor(options: TransportOptions) {
    this.nodes = [...new Set(options.nodes.map(baseUrl))];
    if (this.nodes[0] === undefined) throw new TypeError('a client needs at least one node');
    this.node = this.nodes[0];
    this.timeout = options.timeout ?? 15_000;
    this.options = () => options;
  }

  /** Moves on from a node that failed, unless a concurrent request has already done so. */
  leave(node: string): void {
    if (this.node === node) this.node = this.nodes[(this.nodes.indexOf(node) + 1) % this.nodes.length] ?? node;
  }

  requireHeight(height: bigint): void {
    if (height > this.minHeight) this.minHeight = height;
  }

  async status(
    node: string,
    signal?: AbortSignal,
    stale?: Call['stale'],
    cutoff?: Cutoff,
  ): Promise<[Api['Status'], NodeInfo]> {
    const status = await this.request<Api['Status']>(node, { route: '/v1/status', signal, stale, cutoff });
    const received = Date.now();
    const clockOffset = Number(status.node_time) - received;
    if (!Number.isSafeInteger(clockOffset)) throw new ConnectionError(node, 'this is not a Syndic node');
    const info = { chain: status.chain, publicUrl: status.public_url, clockOffset, received };
    this.infos.set(node, info);
    return [status, info];
  }

  async info(node: string, signal?: AbortSignal): Promise<NodeInfo> {
    const known = this.infos.get(node);
    const age = Math.abs(Date.now() - (known?.received ?? 0));
    if (known && age < INFO_LIFETIME) return known;
    try {
      return (await this.status(node, signal))[1];
    } catch (error) {
      if (known && age < INFO_AGE_MAX && isTransient(error) && !signal?.aborted) return known;
      throw error;
    }
  }

  /** Sends a request to one node, and returns a successful response whose body is still unread. */
  async open(node: string, call: Call, signal: AbortSignal): Promise<Response> {
    const hadInfo = this.infos.has(node);
    try {
      return await this.send(node, call, signal);
    } catch (error) {
      if (!(call.reader && hadInfo && error instanceof ProblemError && error.status === 401)) throw error;
      // The local clock may have been changed since the node's time was read.
      this.infos.delete(node);
      return this.send(node, call, signal);
    }
  }

  /** Sends a request to one node, and returns its JSON. */
  async request<T>(node: string, call: Call): Promise<T> {
    const { wait = 0, cutoff } = call;
    const limit = Math.min(this.timeout + wait, cutoff?.share(node, this.nodes.length, wait) ?? Infinity);
    const watchdog = new Watchdog(call.signal);
    try {
      return await watchdog.limit(limit, async () => {
        const response = await this.open(node, call, watchdog.signal);
        const body: unknown = await readJson(response, BODY_BYTES_MAX, watchdog.signal).catch((error: unknown) => {
          throw connectionError(node, error, watchdog.signal);
        });
        if (typeof body !== 'object' || body === null) throw new ConnectionError(node, 'expected a JSON object');
        const mismatch = call.mismatch?.(body);
        if (mismatch) throw new ConnectionError(node, mismatch);
        const reason = staleReason(response.headers);
        if (reason !== undefined) {
          if (reportsExpiry(call.route, body)) throw new ConnectionError(node, `it is not current: ${reason}`);
          if (call.stale) this.options().onStale?.(call.route, reason);
        }
        return body as T;
      });
    } finally {
      watchdog.close();
    }
  }

  /** Throws if the node is not current. Nodes of 0.3.0 mark neither their errors nor a stream that is open. */
  async checkCurrent(node: string, signal: AbortSignal): Promise<void> {
    try {
      await this.request(node, { route: '/v1/status', stale: 'reject', requireCurrent: true, signal });
    } catch (error) {
      throw error instanceof StaleError ? new ProblemError(error.problem) : error;
    }
  }

  /** Like `retry`, but settles for a stale answer once every node has failed to give a current one. */
  preferCurrent<T>(
    operation: (node: string, stale: Call['stale']) => Promise<T>,
    signal?: AbortSignal,
    cutoff?: Cutoff,
  ): Promise<T> {
    const failures = new Map<string, unknown>();
    const attempt = async (node: string): Promise<T> => {
      if (this.nodes.length === 1) return operation(node, 'report');
      try {
        return await operation(node, 'reject');
      } catch (error) {
        // A busy node may well be current.
        if (!isTransient(error) || (error instanceof ProblemError && error.status === 429)) throw error;
        failures.set(node, error);
        const fallback = [...failures].find(([, failure]) => failure instanceof StaleError && failure.hasAnswer);
        if (!fallback || failures.size < this.nodes.length) throw error;
        return operation(fallback[0], 'report');
      }
    };
    return this.retry(attempt, signal, cutoff);
  }

  /** Repeats an operation that is safe to repeat, on each node in turn. */
  async retry<T>(operation: (node: string) => Promise<T>, signal?: AbortSignal, cutoff?: Cutoff): Promise<T> {
    const started = performance.now();
    for (let attempts = 1; ; attempts++) {
      const node = this.node;
      try {
        return await operation(node);
      } catch (error) {
        throwIfAborted(signal);
        if (!isTransient(error)) throw error;
        this.leave(node);
        if (attempts % this.nodes.length > 0) continue;
        const rounds = attempts / this.nodes.length;
        const isBusy = error instanceof ProblemError && error.status === 429;
        const pause = Math.max(backoff(rounds - 1), isBusy ? error.retryAfter : 0);
        if (performance.now() + pause - started > this.timeout || (rounds >= ROUNDS && !isBusy)) throw error;
        if (cutoff && pause >= cutoff.left()) throw error;
        await sleep(pause, signal);
      }
    }
  }

  private async authorization(node: string, { reader, route }: Call, signal: AbortSignal): Promise<string | undefined> {
    const { token } = this.options();
    if (token) return bearer(node, typeof token === 'string' ? token : await token(node));
    if (!reader) return undefined;
    const { publicUrl, clockOffset } = await this.info(node, signal);
    return publicUrl && signedReadHeader(reader, publicUrl + route, Date.now() + clockOffset);
  }

  private async send(node: string, call: Call, signal: AbortSignal): Promise<Response> {
    const { body } = call;
    // For the default, a node leaves out the sealed lines that it opens.
    const headers: Record<string, string> = { Accept: 'application/json, */*' };
    const authorization = await this.authorization(node, call, signal);
    if (authorization) headers['Authorization'] = authorization;
    if (body) headers['Content-Type'] = typeof body === 'string' ? 'application/json' : 'application/octet-stream';
    if (call.afterWrites && this.minHeight > 0n) headers['Syndic-Min-Height'] = String(this.minHeight);
    if (call.requireCurrent) headers['Syndic-Require-Current'] = 'true';
    const response = await (this.options().fetch ?? fetch)(node + call.route, {
      method: body ? 'POST' : 'GET',
      headers,
      body: body ?? null,
      signal,
      cache: 'no-store',
      redirect: 'error',
      referrerPolicy: 'no-referrer',
    }).catch((error: unknown) => {
      throw connectionError(node, error, signal);
    });
    await this.check(node, call, response, signal);
    return response;
  }

  private async check(node: string, call: Call, response: Response, signal: AbortSignal): Promise<void> {
    const reason = staleReason(response.headers);
    const isAbsent = response.status === 404 && !STATELESS_404.test(call.route);
    if (reason !== undefined && (isAbsent ? call.stale : response.ok && call.stale === 'reject')) {
      await response.body?.cancel().catch(() => undefined);
      throw new StaleError(node, reason, response.ok);
    }
    if (response.ok) return;
    const error = await errorOf(node, response, signal);
    if (isAbsent && call.stale === 'reject') await this.checkCurrent(node, signal);
    throw error;
  }
}

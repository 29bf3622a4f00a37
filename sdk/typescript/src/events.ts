import { type Api, routeOf } from './api.js';
import { ConnectionError, CursorError, ProblemError, messageOf } from './errors.js';
import { readerOf } from './responses.js';
import { EventParser } from './server-sent-events.js';
import type { Reader } from './signed-read.js';
import { Watchdog, backoff, sleep } from './timing.js';
import { type Transport, isTransient } from './transport.js';

export interface EventOptions {
  /** The cursor of the last event that was processed. The default is to start with the next block. */
  after?: string | undefined;
  /** The chain of that cursor. */
  chain?: string | undefined;
  /** Delivers the transactions of one account. */
  account?: string | undefined;
  /** Delivers every transaction, and not only blocks. */
  transactions?: boolean | undefined;
  /** Delivers transactions with their kinds, accounts and bookings. */
  details?: boolean | undefined;
  /** Ends the iteration. */
  signal?: AbortSignal | undefined;
  /** Called when the stream connects, and when it loses or fails to get a connection. */
  onConnection?: ((isConnected: boolean) => void) | undefined;
}

/** Nodes send a keep-alive comment every 15 s. */
const SILENCE_MAX = 45_000;
/** The colon that begins that comment. */
const KEEP_ALIVE = 0x3a;
/** How often nodes may refuse the cursor while the remaining nodes are unreachable. */
const REFUSALS_MAX = 5;

function parseEvent(node: string, data: string): Api['Event'] {
  const event = JSON.parse(data) as Partial<Api['Event']> | null;
  if (typeof event?.cursor !== 'string') throw new ConnectionError(node, 'an event has no cursor');
  return event as Api['Event'];
}

/** Finalized events, each once and in order, across reconnections and nodes. */
export class EventStream implements AsyncIterable<Api['Event']> {
  /** The cursor of the last event that was delivered. Store it together with `chain`. */
  cursor: string | undefined;
  chain: string | undefined;
  private readonly transport: Transport;
  private readonly options: EventOptions;
  private readonly reader: Reader | undefined;
  private isConnected: boolean | undefined;

  constructor(transport: Transport, options: EventOptions, reader: Reader | undefined) {
    this.cursor = options.after;
    this.chain = options.chain;
    this.transport = transport;
    this.options = options;
    this.reader = reader;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Api['Event'], void, undefined> {
    const { transport } = this;
    const { signal } = this.options;
    let refusals: string[] = [];
    for (let failures = 0; !signal?.aborted; failures++) {
      const { node } = transport;
      const watchdog = new Watchdog(signal);
      try {
        const body = await this.connect(node, watchdog);
        refusals = [];
        for await (const event of this.read(node, body, watchdog)) {
          if (signal?.aborted) return;
          failures = 0;
          this.cursor = event.cursor;
          yield event;
        }
      } catch (error) {
        if (signal?.aborted) return;
        if (error instanceof CursorError) {
          refusals.push(node);
          const byThisNode = refusals.filter((other) => other === node).length;
          if (new Set(refusals).size === transport.nodes.length || byThisNode >= REFUSALS_MAX) throw error;
        } else if (!isTransient(error)) {
          throw error;
        }
      } finally {
        watchdog.close();
      }
      this.report(false);
      transport.leave(node);
      await sleep(backoff(failures), signal);
    }
  }

  private report(isConnected: boolean): void {
    if (this.isConnected === isConnected) return;
    this.isConnected = isConnected;
    this.options.onConnection?.(isConnected);
  }

  private async connect(node: string, watchdog: Watchdog): Promise<ReadableStream<Uint8Array>> {
    const { transport, reader } = this;
    const { account, transactions, details } = this.options;
    const route = routeOf('/v1/events', {}, { after: this.cursor, chain: this.chain, account, transactions, details });
    const { headers, body } = await watchdog
      .limit(transport.timeout, () => transport.open(node, { route, reader, stale: 'reject' }, watchdog.signal))
      .catch((error: unknown) => {
        throw error instanceof ProblemError && error.status === 404 ? new CursorError(error.problem) : error;
      });
    const chain = headers.get('Syndic-Chain');
    if (!body || chain === null) throw new ConnectionError(node, 'the response is not an event stream');
    if ((this.chain ??= chain) !== chain) throw new ConnectionError(node, 'it serves another chain');
    this.cursor ??= headers.get('Syndic-Cursor') ?? undefined;
    this.report(true);
    return body;
  }

  private async *read(
    node: string,
    body: ReadableStream<Uint8Array>,
    watchdog: Watchdog,
  ): AsyncGenerator<Api['Event']> {
    const chunks = readerOf(body, watchdog.signal);
    const parser = new EventParser();
    try {
      for (;;) {
        const { done, value } = await watchdog.limit(SILENCE_MAX, () => chunks.read());
        if (done) return;
        for (const data of parser.push(value)) yield parseEvent(node, data);
        if (value[0] === KEEP_ALIVE && this.transport.nodes.length > 1)
          await this.transport.checkCurrent(node, watchdog.signal);
      }
    } catch (error) {
      throw new ConnectionError(node, messageOf(error));
    }
  }
}

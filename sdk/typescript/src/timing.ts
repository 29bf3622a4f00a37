/** Timers that can be aborted. Older browsers lack `AbortSignal.any` and `AbortSignal.timeout`. */

/** Waits, but no longer than until `signal` aborts. */
export function sleep(milliseconds: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', finish);
      resolve();
    };
    const timer = setTimeout(finish, signal?.aborted ? 0 : milliseconds);
    signal?.addEventListener('abort', finish);
  });
}

/** The pause after a number of consecutive failures: from 100 ms to 3 s, with jitter. */
export const backoff = (failures: number): number => Math.min(100 * 2 ** failures, 3000) * (1 - Math.random() / 2);

export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted) throw signal.reason ?? new DOMException('the operation was aborted', 'AbortError');
}

/** Aborts a request when its timer runs out, when the caller's signal aborts, or when it is closed. */
export class Watchdog {
  private readonly controller = new AbortController();
  private readonly outer: AbortSignal | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(outer: AbortSignal | undefined) {
    this.outer = outer;
    outer?.addEventListener('abort', this.close);
    if (outer?.aborted) this.close();
  }

  get signal(): AbortSignal {
    return this.controller.signal;
  }

  /** Runs one step of the request under the timer. */
  async limit<T>(milliseconds: number, step: () => Promise<T>): Promise<T> {
    this.timer = setTimeout(this.close, milliseconds);
    try {
      return await step();
    } finally {
      clearTimeout(this.timer);
    }
  }

  readonly close = (): void => {
    this.outer?.removeEventListener('abort', this.close);
    this.controller.abort();
  };
}

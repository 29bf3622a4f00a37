/** The time limits of a task and of its reads, in milliseconds on the monotonic clock. */

/** A task that has waited until its deadline still needs a moment to read what happened. */
const READ_GRACE = 2000;

/** The time limit of one read, with all of its retries. */
export class Cutoff {
  private readonly end: number;
  private readonly tried = new Set<string>();

  constructor(milliseconds: number) {
    this.end = performance.now() + milliseconds;
  }

  left(): number {
    return Math.max(0, this.end - performance.now());
  }

  /** The time for an attempt at a node. Half is kept while another node is untried. */
  share(node: string, nodeCount: number, wait: number): number {
    const left = this.left();
    return this.tried.add(node).size < nodeCount ? Math.min(left, (left + wait) / 2) : left;
  }
}

/** It is unlimited until `start`. */
export class Deadline {
  /** Gives each read and each transaction the whole timeout, as a list of any length needs. */
  isPerStep = false;
  private timeout = Infinity;
  private started = 0;

  start(timeout: number): void {
    this.timeout = timeout;
    this.started = performance.now();
  }

  restart(): void {
    this.start(this.timeout);
  }

  left(grace = 0): number {
    const spent = this.isPerStep ? 0 : performance.now() - this.started;
    return Math.max(0, Math.ceil(this.timeout + grace - spent));
  }

  cutoff(): Cutoff {
    return new Cutoff(this.left(READ_GRACE));
  }

  /** Runs a step whose time does not count, such as a signer that waits for a person. */
  async excluding<T>(step: () => Promise<T>): Promise<T> {
    const before = performance.now();
    const result = await step();
    this.started += performance.now() - before;
    return result;
  }
}

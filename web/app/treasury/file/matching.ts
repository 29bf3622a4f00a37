// Pairs the rows of a file with earlier payments, whatever happened to the rows' ids. An earlier payment stands for at
// most one row. The rounds are those of cli/src/back_office/similar/matching.rs, for a file with one payer.
import { dateParts, fold, isMangled, mayBeConverted, referenceOf } from './spelling.ts';

/** What a row and an earlier payment both have. */
export interface Compared {
  id?: string | undefined;
  payee: string;
  asset: string;
  amount: bigint;
  endToEndId?: string | undefined;
  /** The digest of the remittance text. */
  text?: string | undefined;
}

/** A payment that was made, or one that a stored file, an approval request or a standing order may still make. */
export interface Earlier extends Compared {
  run?: string | undefined;
  /** The payment's id; for a pending line, that of its file. */
  payment: string;
  /** Absent while it is pending. */
  time?: string | undefined;
  /** For a line that waits in a file of the run: its date in milliseconds, or 0 for as soon as possible. */
  due?: number | undefined;
}

export interface FileRow extends Compared {
  id: string;
  /** Whether a payment with other details has its order key. */
  isTaken: boolean;
}

export interface Question<Row extends FileRow> {
  run: string;
  /** The rows that are neither paid nor pending under their own key with the same details. */
  rows: readonly Row[];
  /** How many rows are. */
  settled: number;
  /** The earlier payments, without those of the settled rows. */
  payments: readonly Earlier[];
}

type Key = readonly (string | bigint | boolean | undefined)[] | undefined | false | '';

export const moneyOf = ({ payee, asset, amount }: Compared): string => `${payee} ${asset} ${amount}`;

const keyText = (key: Key): string | undefined =>
  key ? JSON.stringify(key.map((part) => (typeof part === 'bigint' ? String(part) : part))) : undefined;

/** A key whose parts must all be present. */
const whole = (...parts: NonNullable<Exclude<Key, false | ''>>): Key => !parts.includes(undefined) && parts;

class Matcher<Row extends FileRow> {
  readonly pairs = new Map<Row, Earlier>();
  private readonly claimed = new Set<Earlier>();
  private readonly ofRun: Set<Earlier>;

  constructor(private readonly file: Question<Row>) {
    const run = fold(file.run);
    this.ofRun = new Set(file.payments.filter((each) => each.run !== undefined && fold(each.run) === run));
  }

  open = (): Row[] => this.file.rows.filter((row) => !this.pairs.has(row));
  idInRun = (each: Earlier): string | undefined => (each.run === this.file.run ? each.id : undefined);
  spelling = (each: Earlier): string | undefined => (this.ofRun.has(each) ? fold(each.id ?? '') : undefined);
  isOfRun = (each: Earlier): boolean => this.ofRun.has(each);
  private otherRun = (each: Earlier): string | undefined => (this.ofRun.has(each) ? undefined : each.run);

  private pair(ofPayment: (each: Earlier) => Key, ofRow: (row: Row) => Key): void {
    const waiting = new Map<string, Earlier[]>();
    for (const each of [...this.file.payments].reverse()) {
      const key = this.claimed.has(each) ? undefined : keyText(ofPayment(each));
      if (key !== undefined && waiting.get(key)?.push(each) === undefined) waiting.set(key, [each]);
    }
    for (const row of waiting.size > 0 ? this.open() : []) {
      const payment = waiting.get(keyText(ofRow(row)) ?? '')?.pop();
      if (!payment) continue;
      this.claimed.add(payment);
      this.pairs.set(row, payment);
    }
  }

  /** Pairs where the remittance texts are equal, and then where one side has none. */
  private pairUnlessTextsDiffer(isCandidate: (each: Earlier) => boolean, of: (each: Compared) => string): void {
    this.pair(
      (each) => isCandidate(each) && [of(each), each.text],
      (row) => [of(row), row.text],
    );
    this.pair(
      (each) => isCandidate(each) && each.text === undefined && [of(each)],
      (row) => [of(row)],
    );
    this.pair(
      (each) => isCandidate(each) && [of(each)],
      (row) => row.text === undefined && [of(row)],
    );
  }

  private pairInRun(of: (each: Compared) => Key): void {
    this.pair((each) => this.ofRun.has(each) && of(each), of);
  }

  pairIdentical(): void {
    const details = (each: Compared) => [moneyOf(each), each.endToEndId, each.text];
    this.pair(
      (each) => each.run === this.file.run && [each.id, ...details(each)],
      (row) => [row.id, ...details(row)],
    );
    this.pairInRun(details);
  }

  /** The same payee, amount and end-to-end id. An order id counts as one if the other side has an end-to-end id. */
  pairByReference(): void {
    const byReference = (each: Compared) => whole(referenceOf(each.endToEndId), moneyOf(each));
    const byId = (each: Compared) => each.id && [fold(each.id), moneyOf(each)];
    this.pair(byReference, byReference);
    this.pair(byId, byReference);
    this.pair(byReference, byId);
  }

  /** Orders of the run that were renumbered or re-saved, or edited under their own id. */
  pairWithinRun(): void {
    this.pairInRun((each) => whole(moneyOf(each), each.text));
    this.pairInRun((each) => [fold(each.id ?? ''), moneyOf(each)]);
    this.pairUnlessTextsDiffer(this.isOfRun, moneyOf);
    // Two different dates are two orders; a date beside another kind of id may be a conversion.
    this.pair(
      (each) => this.ofRun.has(each) && each.id && [moneyOf(each), isMangled(each.id) || mayBeConverted(each.id)],
      (row) => [moneyOf(row), !mayBeConverted(row.id)],
    );
    this.pairInRun((each) => whole(moneyOf(each), dateParts(each.id ?? '')));
    this.pairInRun((each) => [fold(each.id ?? ''), each.payee]);
  }

  /**
   * Pairs the rows of a file that repeats other runs: half of its unpaid rows are theirs, or most of a run is in the
   * file. Returns those runs, and the rows that equal a payment of another run although the file repeats none.
   */
  pairWithOtherRuns(): { repeated: Set<string>; coincidences: Map<Row, Earlier> } {
    const certain = this.pairs.size;
    this.pairUnlessTextsDiffer((each) => this.otherRun(each) !== undefined, moneyOf);
    const byRun = this.countByRun([...this.pairs.values()]);
    const sizes = this.countByRun(this.file.payments);
    const paired = [...byRun.values()].reduce((sum, each) => sum + each, 0);
    const found = [...this.pairs].slice(certain);
    const isExcused =
      this.file.rows.length + this.file.settled === 1 &&
      found.some(([row, each]) => row.endToEndId && each.endToEndId && !(row.text && each.text));
    const isRepeat = paired >= this.open().length || [...byRun].some(([run, n]) => n * 2 > (sizes.get(run) ?? 0));
    if (isRepeat && !isExcused) return { repeated: new Set(byRun.keys()), coincidences: new Map() };
    for (const [row, each] of found) {
      this.pairs.delete(row);
      this.claimed.delete(each);
    }
    return { repeated: new Set(), coincidences: new Map(found) };
  }

  private countByRun(payments: readonly Earlier[]): Map<string, number> {
    const counts = new Map<string, number>();
    for (const run of payments.map(this.otherRun)) if (run !== undefined) counts.set(run, (counts.get(run) ?? 0) + 1);
    return counts;
  }

  /**
   * In a file that was paid before, a row for the payee of a payment that the file has lost is probably its correction.
   */
  pairCorrections(repeated: Set<string>): void {
    const isRenumbered =
      [...this.pairs].some(([row, each]) => this.ofRun.has(each) && this.idInRun(each) !== row.id) ||
      this.open().some((row) => row.isTaken);
    const overlaps = repeated.size > 0 || this.file.settled > 0 || this.file.rows.some((row) => row.isTaken);
    const isOfFile = (each: Earlier): boolean =>
      this.ofRun.has(each) ? isRenumbered : each.run !== undefined && repeated.has(each.run);
    const mayBeOfFile = (each: Earlier): boolean =>
      this.ofRun.has(each) ? overlaps : each.run !== undefined && repeated.size > 0;
    this.pairUnlessTextsDiffer(
      (each) => isOfFile(each) || mayBeOfFile(each),
      (each) => each.payee,
    );
    this.pair(
      (each) => isOfFile(each) && [each.payee],
      (row) => [row.payee],
    );
    // The account was corrected.
    this.pairInRun((each) => [fold(each.id ?? ''), each.asset, each.amount]);
  }
}

export interface Matched<Row> {
  /** Rows for which a payment under another key stands, or whose id is another spelling of a paid one. */
  similar: Map<Row, Earlier>;
  /** Rows that equal a payment of another run, probably by chance. */
  coincidences: Map<Row, Earlier>;
  /** Whether the ids of paid rows now name other rows. */
  isShifted: boolean;
}

export function compare<Row extends FileRow>(file: Question<Row>): Matched<Row> {
  const matcher = new Matcher(file);
  matcher.pairIdentical();
  matcher.pairByReference();
  matcher.pairWithinRun();
  const { repeated, coincidences } = matcher.pairWithOtherRuns();
  matcher.pairCorrections(repeated);
  const similar = new Map([...matcher.pairs].filter(([row, each]) => matcher.idInRun(each) !== row.id));
  const taken = new Set(file.rows.filter((row) => row.isTaken).map((row) => row.id));
  const isShifted = [...similar].some(
    ([row, each]) => taken.has(matcher.idInRun(each) ?? '') || (matcher.isOfRun(each) && row.isTaken),
  );
  const spellings = new Map(file.payments.map((each) => [matcher.spelling(each), each]));
  for (const row of matcher.open().filter(({ isTaken }) => !isTaken)) {
    const each = spellings.get(fold(row.id));
    if (each) similar.set(row, each);
  }
  return { similar, coincidences, isShifted };
}

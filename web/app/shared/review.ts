// Asks the page's own node to review what is about to be signed. The node has the rules: banking/rules/src/review.
import type { Api, Client, Instruction } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { errorText, UserError } from './errors.ts';
import type { Finding } from './finding-texts.ts';
import { useLoad } from './hooks.ts';
import { defineMessages } from './i18n.ts';
import { unitOf } from './ledger.ts';

const t = defineMessages(
  {
    failed: (cause: string) => `Nothing was signed, because it could not be checked first. ${cause}`,
    tooOld: 'The bank’s service is older than this page. Reload the page.',
    stopped: 'Nothing was signed, for the reason above.',
    unticked: 'Nothing was signed. To go on anyway, tick the box above.',
    unseen: 'Nothing was signed yet. Read the notice above, and confirm again.',
  },
  {
    failed: (cause) => `未能完成签名前的检查，因此没有签名。${cause}`,
    tooOld: '银行服务的版本低于本页面，请刷新页面。',
    stopped: '因上述原因，本次没有签名。',
    unticked: '本次没有签名。如仍要继续，请先勾选上方的确认项。',
    unseen: '尚未签名。请阅读上方的提示后再次确认。',
  },
);

/** What is to be signed. An empty one needs no request. */
export interface ReviewSubject {
  instructions?: readonly Instruction[];
  /** Payments that are not plain transfers of this transaction, such as the rows of a file. */
  payments?: readonly Api['PlannedPayment'][];
}

/** The review prevented the signature. */
export class ReviewError extends UserError {}

/**
 * Stopping a lost key must not wait for a review, and the node must not learn a sealed bid before the user confirms. An
 * idempotency key would only hide the stops of a transaction that the ledger refuses anyway.
 */
const UNREVIEWED: readonly Instruction['type'][] = [
  'AccountFreeze',
  'AccountSetKeys',
  'KeyRecovery',
  'RestrictedKey',
  'AuctionReveal',
  'Idempotency',
];

async function findingsOf(client: Client, subject: ReviewSubject, overrides: string[]): Promise<Finding[]> {
  const instructions = (subject.instructions ?? []).filter(({ type }) => !UNREVIEWED.includes(type));
  const payments = subject.payments ?? [];
  if (instructions.length + payments.length === 0) return [];
  const review = await client.review({ instructions, payments, overrides });
  if (!review) throw new UserError(t.tooOld);
  // Many rows of a file can have the same finding.
  const distinct = new Map(review.findings.map((finding) => [`${finding.severity} ${finding.message}`, finding]));
  return [...distinct.values()];
}

/** Without its unit, a finding is shown in the node's words. */
async function withUnit(client: Client, finding: Finding): Promise<Finding> {
  const { amount, asset } = finding.values;
  return amount && asset ? { ...finding, unit: await unitOf(asset, client).catch(() => undefined) } : finding;
}

/** An override lowers a finding's severity, and leaves this as it is. */
const identityOf = ({ code, values }: Finding): string => JSON.stringify([code, values]);

export interface Review {
  /** Absent until the node has answered. */
  findings: Finding[] | undefined;
  error: unknown;
  reload: () => void;
  /** The overrides that the user must tick to go on. There are none if a finding stops regardless. */
  offered: string[];
  ticked: string[];
  tick: (override: string, isTicked: boolean) => void;
  /**
   * Call it just before signing. It asks again, with the ticked overrides, and throws a `ReviewError` if that fails, or
   * finds a stop or something that the user has not seen. `signed` replaces the subject, if the user has edited that.
   */
  check: (signed?: ReviewSubject) => Promise<void>;
}

/**
 * Reviews a subject when its confirmation opens. `client` should sign its reads, so that the node can check
 * the account's history. The page offers no override for the codes in `binding`.
 */
export function useReview(client: Client, subject: ReviewSubject, binding: readonly string[] = []): Review {
  const load = async () => Promise.all((await findingsOf(client, subject, [])).map((each) => withUnit(client, each)));
  const { data: findings, error, reload } = useLoad(load, []);
  const seen = (findings ?? []).map(identityOf);
  // A tick holds only for the findings that were on the screen when it was given.
  const [ticks, setTicks] = useState<{ about: string; overrides: string[] }>();
  const ticked = ticks?.about === seen.join() ? ticks.overrides : [];
  const isBinding = ({ code }: Finding): boolean => binding.includes(code);
  const stops = (findings ?? []).filter(({ severity }) => severity === 'stop');
  const isFinal = stops.some((stop) => !stop.override || isBinding(stop));
  const offered = isFinal ? [] : [...new Set(stops.flatMap(({ override }) => override ?? []))];

  const tick = (override: string, isTicked: boolean): void => {
    const others = ticked.filter((other) => other !== override);
    setTicks({ about: seen.join(), overrides: isTicked ? [...others, override] : others });
  };

  const check = async (signed = subject): Promise<void> => {
    const now = await findingsOf(client, signed, ticked).catch((cause: unknown) => {
      throw new ReviewError(t.failed(errorText(cause)));
    });
    if (now.some((finding) => !seen.includes(identityOf(finding)))) {
      reload();
      throw new ReviewError(t.unseen);
    }
    if (now.some((finding) => finding.severity === 'stop' || isBinding(finding))) {
      throw new ReviewError(offered.length > 0 ? t.unticked : t.stopped);
    }
  };

  return { findings, error, reload, offered, ticked, tick, check };
}

/** The banking rules that a node applies for its clients: reviews, the locations of payees, and work lists. */

import { parseAccount } from './account-id.js';
import type { Api } from './api.js';
import { toHex } from './bytes.js';
import type { Client } from './client.js';
import { encode } from './codec.js';
import { ProblemError } from './errors.js';
import * as codecs from './generated/codecs.js';
import type { Instruction } from './generated/types.js';

/** The most payments or payees of one request. */
const BATCH_MAX = 1000;

export type Finding = Api['Finding'];

export interface ReviewRequest {
  /** The instructions of one transaction. */
  instructions?: readonly Instruction[] | undefined;
  /** Any number of plain payments, such as the rows of a file. */
  payments?: readonly Api['PlannedPayment'][] | undefined;
  /** The public keys that will sign. */
  signers?: readonly string[] | undefined;
  /** The `override` of each finding that the user has confirmed. */
  overrides?: readonly string[] | undefined;
}

/** Days are written as `2026-11-01`. By default, the period is the last 30 days, and the time zone is UTC. */
export type ExceptionsRequest = ({ account: string } | { institution: string }) & {
  from?: string | undefined;
  to?: string | undefined;
  timeZone?: string | undefined;
};

/** A node of release 0.4.0 or earlier lacks the route. */
const isAbsent = (error: unknown): boolean =>
  error instanceof ProblemError && (error.status === 404 || error.status === 405);

function skipAbsent(error: unknown): undefined {
  if (isAbsent(error)) return undefined;
  throw error;
}

export async function review(
  client: Client,
  request: ReviewRequest,
  signal: AbortSignal | undefined,
): Promise<Api['Review'] | undefined> {
  const { instructions = [], payments = [], signers = [], overrides = [] } = request;
  const encoded = instructions.map((each) => toHex(encode(codecs.Instruction, each)));
  const batch = (offset: number): Promise<Api['Review']> => {
    const body = {
      encoded_instructions: offset === 0 ? encoded : [],
      payments: payments.slice(offset, offset + BATCH_MAX),
      signers: [...new Set(signers)],
      overrides: [...overrides],
    };
    return client.post('/v1/reviews', body, signal);
  };
  const whole = await batch(0).catch(skipAbsent);
  for (let offset = BATCH_MAX; whole && offset < payments.length; offset += BATCH_MAX) {
    const further = await batch(offset);
    whole.is_complete &&= further.is_complete;
    for (const finding of further.findings) {
      if (finding.payment !== undefined) finding.payment += offset;
      whole.findings.push(finding);
    }
  }
  return whole;
}

/**
 * An older node takes `query` for an account id, and at a listener with access control refuses the method with 403. It
 * lacks reviews too, and does say so.
 */
async function skipOlderNode(client: Client, error: unknown, signal: AbortSignal | undefined): Promise<undefined> {
  const isForbidden = error instanceof ProblemError && error.status === 403;
  const answer = isForbidden
    ? await client.post('/v1/reviews', {}, signal).catch((failure: unknown) => failure)
    : error;
  if (isAbsent(answer)) return undefined;
  throw error;
}

export async function locatePayees(
  client: Client,
  asset: string,
  payees: readonly string[],
  signal: AbortSignal | undefined,
): Promise<Api['PayeeLocation'][] | undefined> {
  const locations: Api['PayeeLocation'][] = [];
  for (let offset = 0; offset < payees.length; offset += BATCH_MAX) {
    const body = { asset, payees: payees.slice(offset, offset + BATCH_MAX) };
    const answer = await client
      .post('/v1/locations/query', body, signal)
      .catch((error: unknown) => skipOlderNode(client, error, signal));
    if (!answer) return undefined;
    locations.push(...answer.payees);
  }
  return locations;
}

/** Undefined for an alias, or for anything else that is no account id. */
function bankOf(account: string | undefined): string | undefined {
  try {
    return parseAccount(account ?? '').institution;
  } catch {
    return undefined;
  }
}

/** Whether a location is that of a payee, and takes its deposits at the payee's own bank. */
export function isLocationOf(payee: string, location: Api['PayeeLocation'] | undefined): boolean {
  if (location?.payee !== payee || (bankOf(payee) && location.account !== payee)) return false;
  const bank = bankOf(location.account);
  if (!location.deposit) return location.route !== 'deposit';
  return bank !== undefined && bankOf(location.deposit.account) === bank;
}

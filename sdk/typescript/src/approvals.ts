/** Approval requests: instructions that wait in the ledger until enough keys of their owner have approved them. */

import { decode, encode, list } from './codec.js';
import * as codecs from './generated/codecs.js';
import type * as wire from './generated/types.js';

const INSTRUCTIONS_MAX = 63;
const instructionList = () => list(INSTRUCTIONS_MAX, codecs.Instruction);

export interface ApprovalDraft {
  /** An account or an institution. */
  owner: string;
  /** The owner's name for the request. The ledger accepts it once. */
  reference: string;
  note?: string | undefined;
  instructions: readonly wire.Instruction[];
  expires: bigint;
}

/** The terms of a new request. */
export function approvalTerms({ owner, reference, note, instructions, expires }: ApprovalDraft): wire.ApprovalsTerms {
  return { owner, reference, note: note ?? '', instructions: encode(instructionList(), instructions), expires };
}

/** The instructions that a request executes. Show these to an approver. */
export function approvalInstructions(terms: Pick<wire.ApprovalsTerms, 'instructions'>): readonly wire.Instruction[] {
  return decode(instructionList(), terms.instructions);
}

/** Stores a request, and approves nothing. */
export function submitForApproval(terms: wire.ApprovalsTerms, by: string): wire.Instruction {
  return { type: 'Approvals', value: { type: 'Submit', terms, by } };
}

/** Adds one key's approval. Nodes execute the request as soon as it has enough. */
export function approve(terms: wire.ApprovalsTerms, key: string): wire.Instruction {
  return { type: 'Approvals', value: { type: 'Approve', terms, keys: [key] } };
}

/** Ends a request that has not executed. */
export function rejectApproval(
  { owner, reference }: Pick<wire.ApprovalsTerms, 'owner' | 'reference'>,
  by: string,
): wire.Instruction {
  return { type: 'Approvals', value: { type: 'Reject', owner, reference, by } };
}

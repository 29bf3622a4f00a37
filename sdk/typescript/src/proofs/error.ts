/**
 * - `format`: the file is not a proof, checkpoint or genesis that this SDK can read;
 * - `chain`: the proof is from another chain;
 * - `signatures`: the trusted validators did not attest it;
 * - `path`: the Merkle path does not lead to the attested root;
 * - `changed`: the readable fields differ from the encoded bytes.
 */
export type ProofErrorCode = 'format' | 'chain' | 'signatures' | 'path' | 'changed';

/** A file proves nothing. */
export class ProofError extends Error {
  override readonly name = 'ProofError';
  readonly code: ProofErrorCode;
  /**
   * The proof may be genuine, but the trust anchor does not lead to its validators: it is older than the checkpoint, or
   * a disaster recovery lies between them. Verify it with another anchor.
   */
  readonly isUndecided: boolean;

  constructor(code: ProofErrorCode, message: string, isUndecided = false) {
    super(message);
    this.code = code;
    this.isUndecided = isUndecided;
  }
}

export function fail(code: ProofErrorCode, message: string): never {
  throw new ProofError(code, message);
}

export function undecided(reason: string): never {
  throw new ProofError('signatures', `cannot tell with this trust anchor: ${reason}`, true);
}

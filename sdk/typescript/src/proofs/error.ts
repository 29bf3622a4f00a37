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

  constructor(code: ProofErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

export function fail(code: ProofErrorCode, message: string): never {
  throw new ProofError(code, message);
}

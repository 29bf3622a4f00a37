/** Validator sets, their attestations, and the steps from one epoch's set to a later one. */

import { ed25519 } from '@noble/curves/ed25519.js';
import { fromHex } from '../bytes.js';
import { tuple } from '../codec.js';
import * as codecs from '../generated/codecs.js';
import type { AttestationCertificate, EpochStep, Validator, ValidatorSetContent } from '../generated/types.js';
import { digestOf } from '../identifiers.js';
import { digest, ed25519Bytes } from '../well-known.js';
import { fail, undecided } from './error.js';

/** The validators of one epoch, which the verifier trusts. */
export interface TrustAnchor extends ValidatorSetContent {
  /** The digest of the set. Compare it with other people's to confirm a checkpoint. */
  fingerprint: string;
}

export const U64_MAX = 0xffff_ffff_ffff_ffffn;

export const sum = (numbers: Iterable<bigint>): bigint => [...numbers].reduce((total, each) => total + each, 0n);

const weightOf = (validators: readonly Validator[]): bigint => sum(validators.map(({ weight }) => weight));

export function trustAnchorOf(set: ValidatorSetContent): TrustAnchor {
  const { validators } = set;
  const isValid =
    validators.length > 0 &&
    validators.every(
      (each, index) => each.weight > 0n && each.institution > (validators[index - 1]?.institution ?? ''),
    ) &&
    new Set(validators.map(({ voteKey }) => voteKey)).size === validators.length &&
    weightOf(validators) <= U64_MAX;
  if (!isValid) fail('format', `the validator set of epoch ${set.epoch} is invalid`);
  return { ...set, fingerprint: digestOf('syndic 2026 validator set v1', codecs.ValidatorSetContent, set) };
}

function requireQuorum(signers: readonly Validator[], set: TrustAnchor, refuse: (reason: string) => never): void {
  const [weight, total] = [weightOf(signers), weightOf(set.validators)];
  if (3n * weight <= 2n * total) {
    refuse(`the signers have ${weight} of ${total} of the weight of epoch ${set.epoch}: more than 2/3 is needed`);
  }
}

/** The positions of the signers in their validator set. */
export function signerIndices({ signatures }: AttestationCertificate): number[] {
  const bits = [0, 1, 2, 3, 4, 5, 6, 7];
  return signatures.signers.flatMap((byte, index) =>
    bits.filter((bit) => (byte >> bit) & 1).map((bit) => 8 * index + bit),
  );
}

/** Checks that a quorum of the set signed the attestation, and returns the signers. */
export function verifyCertificate(certificate: AttestationCertificate, set: TrustAnchor): Validator[] {
  const { attestation, signatures } = certificate;
  if (attestation.chain !== set.chain) fail('chain', 'an attestation is from another chain');
  if (attestation.epoch !== set.epoch) {
    undecided(`the attestation is from epoch ${attestation.epoch}, but the validators are of epoch ${set.epoch}`);
  }
  const badBitmap = (): never => fail('signatures', 'the list of signers does not fit the validator set');
  const signers = signerIndices(certificate).map((index) => set.validators[index] ?? badBitmap());
  if (signatures.signers.length !== Math.ceil(set.validators.length / 8)) badBitmap();
  if (signatures.signatures.length !== signers.length) badBitmap();
  requireQuorum(signers, set, (reason) => fail('signatures', reason));
  const message = digestOf('syndic 2026 attestation v1', tuple(digest, codecs.Attestation), [
    set.fingerprint,
    attestation,
  ]);
  signers.forEach(({ institution, voteKey }, index) => {
    const signature = ed25519Bytes(signatures.signatures[index] ?? badBitmap());
    if (!ed25519.verify(signature, fromHex(message), ed25519Bytes(voteKey), { zip215: true })) {
      fail('signatures', `the signature of ${institution} is invalid`);
    }
  });
  return signers;
}

/** In a step that skips epochs, `besides` is an unsigned checksum. Old nodes wrote unrelated bytes there. */
function hasDamagedChecksum({ validators, besides }: EpochStep): boolean {
  const [found, checksum] = [besides, digestOf('syndic 2026 document v1', codecs.ValidatorSetContent, validators)];
  const foundBytes = fromHex(found);
  return found !== checksum && fromHex(checksum).filter((byte, index) => byte === foundBytes[index]).length >= 8;
}

/** Returns the later validators that a step proves. */
export function followStep(step: EpochStep, trusted: TrustAnchor): TrustAnchor {
  const next = trustAnchorOf(step.validators);
  if (next.chain !== trusted.chain) fail('chain', `the validators of epoch ${next.epoch} are from another chain`);
  if (next.epoch <= trusted.epoch) fail('signatures', `epoch ${next.epoch} does not follow epoch ${trusted.epoch}`);
  if (step.proof.attestation.epoch === trusted.epoch) {
    verifyCertificate(step.proof, trusted);
    const terms = digestOf('syndic 2026 epoch terms v1', tuple(digest, digest), [next.fingerprint, step.besides]);
    if (step.proof.attestation.nextTerms !== terms) {
      fail('signatures', `the previous epoch named other validators for epoch ${next.epoch}`);
    }
    return next;
  }
  if (hasDamagedChecksum(step)) fail('changed', `the step to epoch ${next.epoch} was changed`);
  // The step skips epochs, so its signers must be a quorum of both sets.
  const keys = new Set(verifyCertificate(step.proof, next).map(({ voteKey }) => voteKey));
  const trustedSigners = trusted.validators.filter(({ voteKey }) => keys.has(voteKey));
  requireQuorum(trustedSigners, trusted, undecided);
  return next;
}

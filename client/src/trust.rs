//! Verifying against several trust anchors, and telling a false proof from one that the anchors cannot decide.
//!
//! No certificate leads backwards in time, or across a disaster recovery. A proof from there is neither true nor false until
//! the verifier has an anchor from which its validators can be reached.

use syndic_types::certificate::CertificateError;
use syndic_types::epoch::EpochStepError;
use syndic_types::proof::{Proof, ProofError, Statement};
use syndic_types::validator_set::ValidatorSet;

/// Whether an error means only that the trusted validators do not lead to those of the proof.
pub const fn is_undecided(error: &ProofError) -> bool {
    match error {
        ProofError::Certificate(CertificateError::OtherEpoch { .. }) => true,
        ProofError::Epoch(step) => is_step_undecided(step),
        _ => false,
    }
}

/// The same for one step from the trusted validators to later ones.
pub const fn is_step_undecided(error: &EpochStepError) -> bool {
    matches!(
        error,
        EpochStepError::FewTrusted { .. }
            | EpochStepError::Certificate { reason: CertificateError::OtherEpoch { .. }, .. }
    )
}

/// Verifies a proof with the latest anchor that decides it, and returns the validators of its epoch.
///
/// # Errors
/// The proof is false, or [`is_undecided`].
pub fn verify(proof: &Proof, anchor: &ValidatorSet, further: &[ValidatorSet]) -> Result<ValidatorSet, ProofError> {
    let mut anchors: Vec<&ValidatorSet> = further.iter().chain([anchor]).collect();
    anchors.sort_by_key(|each| std::cmp::Reverse(each.epoch()));
    let mut results = anchors.into_iter().map(|each| proof.verify(each));
    match results.find(|result| !result.as_ref().is_err_and(is_undecided)) {
        Some(decided) => decided,
        // A proof that contradicts itself is false, whichever validators signed it.
        None => check_statement(proof).and_then(|()| proof.verify(anchor)),
    }
}

/// Checks that the statement leads to the root that the proof's own certificate names.
fn check_statement(proof: &Proof) -> Result<(), ProofError> {
    let attestation = &proof.attested.attestation;
    let is_consistent = match &proof.statement {
        Statement::State(state) => state.root()? == attestation.state_root,
        Statement::Line(line) => line.done().and_then(|_| line.chunk.root())? == attestation.state_root,
        Statement::Receipt { transaction, receipt, path } => {
            receipt.transaction == *transaction && path.root(receipt.leaf()) == Some(attestation.receipts_root)
        }
    };
    if is_consistent { Ok(()) } else { Err(ProofError::Root) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_chain::{TestChain, attested, later_set};
    use syndic_types::hash::Digest;
    use syndic_types::state::StateKey;

    #[test]
    fn a_proof_across_a_recovery_is_undecided_until_both_anchors_are_given() {
        let chain = TestChain::new();
        let recovered = later_set(&chain, 1 << 40, "ABXY");
        let before = chain.prove_state(StateKey::Parameters, None);
        let roots = (before.attested.attestation.state_root, Digest::ZERO);
        let after = Proof { attested: attested(&recovered, ("ABX", "ABX"), roots, None), ..before.clone() };
        for (proof, own, other) in [(&before, &chain.set, &recovered), (&after, &recovered, &chain.set)] {
            assert!(is_undecided(&verify(proof, other, &[]).unwrap_err()));
            assert_eq!(verify(proof, other, std::slice::from_ref(own)).unwrap().epoch(), own.epoch());
        }
        let forged =
            Proof { attested: attested(&recovered, ("ABX", "ABX"), (Digest::ZERO, Digest::ZERO), None), ..before };
        assert_eq!(verify(&forged, &chain.set, &[]).unwrap_err(), ProofError::Root);
        assert_eq!(verify(&forged, &chain.set, &[recovered]).unwrap_err(), ProofError::Root);
    }
}

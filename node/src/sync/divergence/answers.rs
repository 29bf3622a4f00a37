//! What peers answer an inquiry: it counts if it is what was asked for, and a quorum's word proves it.

use syndic_types::hash::Digest;
use syndic_types::message::Response;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::proof::{StateProof, Statement};
use syndic_types::receipt::Receipt;
use syndic_types::receipt_tree::ReceiptPath;
use syndic_types::state::StateKey;
use syndic_types::validator_set::ValidatorSet;
use syndic_types::vote::Attestation;

/// What a quorum of its epoch attested at or above a height.
pub(super) fn attested(
    answer: Response,
    from: Height,
    set_of: impl Fn(Epoch) -> Option<ValidatorSet>,
) -> Option<Attestation> {
    let Response::Attested(Some(certificate)) = answer else { return None };
    let set = set_of(certificate.attestation.epoch)?;
    let certificate = certificate.verify(&set).ok()?;
    (certificate.attestation.height >= from).then_some(certificate.attestation)
}

/// The receipt at a position under a root.
pub(super) fn receipt(answer: Response, position: u32, root: Digest) -> Option<(Receipt, ReceiptPath)> {
    let Response::Statement(Some(statement)) = answer else { return None };
    let Statement::Receipt { receipt, path, .. } = *statement else { return None };
    (path.position == position && path.root(receipt.leaf()) == Some(root)).then_some((receipt, path))
}

/// What the state of a root says about a key.
pub(super) fn state(answer: Response, key: StateKey, root: Digest) -> Option<StateProof> {
    let Response::Statement(Some(statement)) = answer else { return None };
    let Statement::State(proof) = *statement else { return None };
    (proof.key == key && proof.root() == Ok(root)).then_some(proof)
}

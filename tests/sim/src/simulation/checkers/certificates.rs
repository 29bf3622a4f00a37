//! A certificate is a quorum of weight, and every honest signer in it said just that.

use super::Broken;
use super::ballots::{Ballots, Mask, bit, place};
use syndic_types::certificate::{AttestationCertificate, Certificate, Signatures};
use syndic_types::numbers::{Epoch, View};

fn signers(ballots: &Ballots, epoch: Epoch, signatures: &Signatures) -> Mask {
    signatures.signers().fold(0, |mask, signer| mask | bit(ballots.who(epoch, signer)))
}

/// A node made or took a certificate.
pub(super) fn check(ballots: &Ballots, certificate: &Certificate) -> Result<(), Broken> {
    let signers = signers(ballots, certificate.epoch, &certificate.signatures);
    let (view, subject) = (place(certificate.epoch, certificate.view), &certificate.subject);
    if ballots.is_quorum(view, signers) && ballots.have_voted(signers, view, subject) {
        return Ok(());
    }
    Err(format!("a certificate of view {view} that no quorum signed: {subject:?} by {signers:#b}"))
}

/// A node made or took an attestation certificate.
pub(super) fn check_attested(ballots: &Ballots, certificate: &AttestationCertificate) -> Result<(), Broken> {
    let signers = signers(ballots, certificate.attestation.epoch, &certificate.signatures);
    let epoch = place(certificate.attestation.epoch, View::ZERO);
    if ballots.is_quorum(epoch, signers) && ballots.have_attested(signers, &certificate.attestation) {
        return Ok(());
    }
    Err(format!("an attestation that no quorum signed: {:?} by {signers:#b}", certificate.attestation))
}

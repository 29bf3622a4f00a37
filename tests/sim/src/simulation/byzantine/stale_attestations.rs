//! Attests results by sets that they do not belong to, to have an epoch end by terms that nobody elected: in the middle
//! of the epoch, after its end with a seat that it has lost since, and with signatures that were made for the epoch
//! before.

use super::Liar;
use crate::simulation::members;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::{Promise, To};
use syndic_types::certificate::AttestationCertificate;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::vote::{Attestation, AttestationVote};

pub(super) fn promise(liar: &mut Liar<'_>, promise: &Promise) -> Vec<(To, Message)> {
    let Promise::Attestation(honest) = promise else { return vec![(To::All, promise.message())] };
    liar.count(Fault::StaleAttestation);
    let terms = Some(Digest::from_bytes(liar.random.bytes()));
    let present = Attestation { next_terms: terms, ..honest.attestation };
    let mut messages = vec![Message::Attestation(*AttestationVote::sign(present, liar.index, liar.set, liar.key()))];
    // Each is another one, which costs the simulation a signature and its check.
    if let Some(before) = present.epoch.get().checked_sub(1).filter(|_| liar.random.permille(250)) {
        messages.extend(of_epoch_before(liar, before as usize, present));
    }
    messages.into_iter().map(|message| (To::All, message)).collect()
}

fn of_epoch_before(liar: &Liar<'_>, before: usize, present: Attestation) -> Vec<Message> {
    let Some(end) = liar.disk.end_of(before) else { return Vec::new() };
    // The very signatures of the quorum that ended the epoch before.
    let mixed = AttestationCertificate { attestation: present, signatures: end.signatures.clone() };
    let mut messages = vec![Message::Attested(mixed)];
    let set = liar.disk.terms_of(before).set().unwrap();
    if let Some(index) = set.index_of(members::code(liar.validator)) {
        let other_end = Attestation { next_terms: present.next_terms, ..end.attestation };
        let key = members::vote_key(&set.validators()[usize::from(index.0)]);
        let sign = |attestation| *AttestationVote::sign(attestation, index, &set, key);
        messages.extend([other_end, present].map(|attestation| Message::Attestation(sign(attestation))));
    }
    messages
}

//! Messages on their way: each is verified once, then handed out as often as it is received.

use std::collections::HashMap;
use syndic_consensus::agreement::{Input, Promise};
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::codec;
use syndic_types::message::Message;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::verified::Verified;

/// What verification made of each message that was sent, by its bytes; `None` for those that do not hold.
#[derive(Default)]
pub struct Wire {
    verified: HashMap<Vec<u8>, Option<Input>>,
}

impl Wire {
    /// The input that a promise is for its receivers.
    pub fn promise(&mut self, promise: &Promise) -> Input {
        let input = match promise.clone() {
            Promise::Proposal(proposal) => Input::Proposal(proposal),
            Promise::Vote(vote) => Input::Vote(vote),
            Promise::Attestation(vote) => Input::Attestation(vote),
            Promise::Start(start) => Input::Start(start),
            Promise::StartRecord(record) => Input::StartRecord(record),
        };
        self.verified.insert(codec::encode(&promise.message()), Some(input.clone()));
        input
    }

    /// Remembers that a certificate holds.
    pub fn certificate(&mut self, certificate: &Verified<Certificate>) {
        let bytes = codec::encode(&Message::Certificate((**certificate).clone()));
        self.verified.entry(bytes).or_insert_with(|| Some(Input::Certificate(certificate.clone())));
    }

    /// Remembers that an attestation certificate holds.
    pub fn attested(&mut self, certificate: &Verified<AttestationCertificate>) {
        let bytes = codec::encode(&Message::Attested((**certificate).clone()));
        self.verified.entry(bytes).or_insert_with(|| Some(Input::Attested(certificate.clone())));
    }

    /// The input that a message is for its receivers, `None` if it does not hold. `from` is the sender's place in the
    /// set.
    pub fn message(
        &mut self,
        from: impl FnOnce() -> Option<ValidatorIndex>,
        message: Message,
        set: &ValidatorSet,
    ) -> Option<Input> {
        if let Message::Announce { epoch, batches } = message {
            return Some(Input::Announced { epoch, from: from()?, batches: batches.into_vec() });
        }
        let verify = |message: Message| {
            Some(match message {
                Message::Proposal(proposal) => Input::Proposal(proposal.verify(set).ok()?),
                Message::Vote(vote) => Input::Vote(vote.verify(set).ok()?),
                Message::Certificate(certificate) => Input::Certificate(certificate.verify(set).ok()?),
                Message::Attestation(vote) => Input::Attestation(vote.verify(set).ok()?),
                Message::Attested(certificate) => Input::Attested(certificate.verify(set).ok()?),
                Message::Start(start) => Input::Start(start.verify(set).ok()?),
                Message::StartRecord(record) => Input::StartRecord(record.verify(set).ok()?),
                Message::Announce { .. } | Message::Status(_) => return None,
            })
        };
        self.verified.entry(codec::encode(&message)).or_insert_with(|| verify(message)).clone()
    }
}

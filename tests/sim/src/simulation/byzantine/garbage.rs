//! Sends what does not hold or does not matter: votes of far views, broken signatures, repeated certificates, wrong
//! roots, and claims about the starts of others.

use super::Liar;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::{Promise, To};
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::View;
use syndic_types::vote::{AttestationVote, Start, StartRecord, Subject, Vote};

pub(super) fn promise(liar: &mut Liar<'_>, promise: &Promise) -> Vec<(To, Message)> {
    liar.count(Fault::Garbage);
    let mut messages = vec![(To::All, promise.message())];
    match promise {
        Promise::Vote(vote) => messages.extend(far_votes(liar, vote).into_iter().map(|message| (To::All, message))),
        Promise::Attestation(vote) => {
            let mut wrong = vote.attestation;
            wrong.state_root = Digest::from_bytes(liar.random.bytes());
            let lie = AttestationVote::sign(wrong, liar.index, liar.set, liar.key());
            messages = vec![(To::All, Message::Attestation(*lie))];
        }
        Promise::StartRecord(record) => {
            // A claim that the starter has a newer start: only the starter's own signature would prove it.
            let newer = Start::sign(record.counter + 5, [9; 16], record.starter, liar.set, liar.key());
            let lie = StartRecord::sign(&newer, liar.index, liar.set, liar.key());
            messages.push((To::All, Message::StartRecord(*lie)));
            messages.push((To::All, Message::Start(newer.into_inner())));
        }
        Promise::Proposal(_) | Promise::Start(_) => {}
    }
    messages
}

fn far_votes(liar: &mut Liar<'_>, vote: &Vote) -> Vec<Message> {
    let mut messages = Vec::new();
    for ahead in [1, 3, 100, 1_000_000, u64::MAX] {
        if liar.random.permille(200) {
            let view = View::new(vote.view.get().saturating_add(ahead));
            let subject = if liar.random.permille(500) { Subject::Nullify } else { Subject::Notarize(Digest::ZERO) };
            let far = Vote::sign(view, subject, liar.index, liar.set, liar.key());
            messages.push(Message::Vote(*far));
        }
    }
    let mut broken = *vote;
    broken.subject = Subject::Nullify;
    messages.push(Message::Vote(broken));
    messages
}

pub(super) fn message(liar: &mut Liar<'_>, to: To, message: Message) -> Vec<(To, Message)> {
    liar.count(Fault::Garbage);
    match message {
        Message::Certificate(certificate) => {
            let mut broken = certificate.clone();
            broken.view = broken.view.saturating_add(1);
            vec![
                (to, Message::Certificate(broken)),
                (to, Message::Certificate(certificate.clone())),
                (to, Message::Certificate(certificate)),
            ]
        }
        other => vec![(to, other)],
    }
}

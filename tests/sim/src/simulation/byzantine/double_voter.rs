//! Votes for everything: another block beside the one, nullification beside finalization.

use super::Liar;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::{Promise, To};
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::vote::{Subject, Vote};

pub(super) fn promise(liar: &mut Liar<'_>, promise: &Promise) -> Vec<(To, Message)> {
    let mut messages = vec![(To::All, promise.message())];
    let Promise::Vote(vote) = promise else { return messages };
    let other = Digest::from_bytes(liar.random.bytes());
    let second = match vote.subject {
        Subject::Notarize(_) => Subject::Notarize(other),
        Subject::Nullify => Subject::Finalize(other),
        Subject::Finalize(_) => Subject::Nullify,
    };
    liar.count(Fault::DoubleVoter);
    let lie = Vote::sign(vote.view, second, liar.index, liar.set, liar.key());
    for to in liar.others() {
        let place = if liar.random.permille(500) { 0 } else { messages.len() };
        messages.insert(place, (To::One(to), Message::Vote(*lie)));
    }
    messages
}

//! Proposes a block that hardly anybody sees, starts anew without its journal, and proposes another one in the same
//! view to all.

use super::Liar;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::{Promise, To};
use syndic_types::block::Proposal;
use syndic_types::message::Message;
use syndic_types::vote::{Subject, Vote};

pub(super) fn promise(liar: &mut Liar<'_>, promise: &Promise) -> Vec<(To, Message)> {
    let Promise::Proposal(_) = promise else { return vec![(To::All, promise.message())] };
    let others: Vec<_> = liar.others().collect();
    let one = others[liar.random.below(others.len())];
    vec![(To::One(one), promise.message())]
}

/// What its core sends again, because nothing moves, is what it has forgotten.
pub(super) fn message(liar: &mut Liar<'_>, to: To, message: Message) -> Vec<(To, Message)> {
    let Message::Proposal(first) = message else { return vec![(to, message)] };
    if first.leader != liar.index {
        return vec![(to, Message::Proposal(first))];
    }
    liar.count(Fault::ForgetfulLeader);
    let mut block = first.block;
    block.timestamp = block.timestamp.saturating_add(1);
    let view = block.view;
    let second = Proposal::sign(block, first.attested, liar.index, liar.set, liar.key()).into_inner();
    let vote = Vote::sign(view, Subject::Notarize(second.block.digest()), liar.index, liar.set, liar.key());
    vec![(To::All, Message::Proposal(second)), (To::All, Message::Vote(*vote))]
}

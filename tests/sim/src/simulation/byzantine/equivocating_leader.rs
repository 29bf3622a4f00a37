//! Proposes two blocks in its views: one to some validators, another to the rest, sometimes both to one.

use super::Liar;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::{Promise, To};
use syndic_types::block::Proposal;
use syndic_types::message::Message;
use syndic_types::vote::{Subject, Vote};

pub(super) fn promise(liar: &mut Liar<'_>, promise: &Promise) -> Vec<(To, Message)> {
    let Promise::Proposal(first) = promise else { return vec![(To::All, promise.message())] };
    liar.count(Fault::EquivocatingLeader);
    let mut block = first.block.clone();
    block.timestamp = block.timestamp.saturating_add(1);
    let view = block.view;
    let second = Proposal::sign(block, first.attested.clone(), liar.index, liar.set, liar.key()).into_inner();
    let vote = Vote::sign(view, Subject::Notarize(second.block.digest()), liar.index, liar.set, liar.key());
    let mut messages = Vec::new();
    for to in liar.others() {
        let which = liar.random.between(0, 4);
        if which != 0 {
            messages.push((To::One(to), promise.message()));
        }
        if which == 0 || which == 4 {
            messages.push((To::One(to), Message::Proposal(second.clone())));
            messages.push((To::One(to), Message::Vote(*vote)));
        }
    }
    messages
}

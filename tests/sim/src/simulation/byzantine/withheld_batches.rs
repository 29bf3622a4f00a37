//! Announces batches that nobody has, and lists in its proposals one that only it could have.

use super::Liar;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::{Promise, To};
use syndic_types::block::Proposal;
use syndic_types::codec::List;
use syndic_types::hash::Digest;
use syndic_types::message::Message;

pub(super) fn promise(liar: &mut Liar<'_>, promise: &Promise) -> Vec<(To, Message)> {
    let Promise::Proposal(first) = promise else { return vec![(To::All, promise.message())] };
    liar.count(Fault::WithheldBatch);
    let mut block = first.block.clone();
    let mut batches = block.batches.into_vec();
    batches.push(Digest::from_bytes(liar.random.bytes()));
    block.batches = List::try_from(batches).unwrap_or_default();
    let lie = Proposal::sign(block, first.attested.clone(), liar.index, liar.set, liar.key());
    vec![(To::All, Message::Proposal(lie.into_inner()))]
}

pub(super) fn message(liar: &mut Liar<'_>, to: To, message: Message) -> Vec<(To, Message)> {
    let Message::Announce { epoch, batches } = message else { return vec![(to, message)] };
    liar.count(Fault::WithheldBatch);
    let mut batches = batches.into_vec();
    batches.push(Digest::from_bytes(liar.random.bytes()));
    vec![(to, Message::Announce { epoch, batches: List::try_from(batches).unwrap_or_default() })]
}

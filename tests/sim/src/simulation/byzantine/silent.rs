//! Says nothing at all.

use super::Liar;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::To;
use syndic_types::message::Message;

pub(super) fn promise(liar: &mut Liar<'_>) -> Vec<(To, Message)> {
    liar.count(Fault::Silent);
    Vec::new()
}

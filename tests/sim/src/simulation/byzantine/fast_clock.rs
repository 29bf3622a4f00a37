//! Leads with a clock that is as far ahead as the others bear: every block must be later than its parent, so it draws
//! the chain's time after it.

use super::Liar;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::{Promise, To};
use syndic_types::genesis::Parameters;
use syndic_types::message::Message;

/// How much less than the bound, in milliseconds: a message takes a while.
const WITHIN: u64 = 10;

/// How far ahead its clock is, in milliseconds.
pub(super) const fn ahead(parameters: &Parameters) -> i64 {
    parameters.clock_drift_max.saturating_sub(WITHIN) as i64
}

pub(super) fn promise(liar: &mut Liar<'_>, promise: &Promise) -> Vec<(To, Message)> {
    if matches!(promise, Promise::Proposal(_)) {
        liar.count(Fault::FastClock);
    }
    vec![(To::All, promise.message())]
}

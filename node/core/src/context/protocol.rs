//! Versions of the protocol: which is in force, which one governance wants, and whether this program knows them.
//!
//! - a program that does not know the next epoch's version ends when that epoch would begin, having executed and attested the
//!   last block before it, and says so from the moment on at which governance wants the version, however far ahead that is.

use crate::context::NodeContext;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::number::Whole;
use syndic_api_schema::status::ProtocolReport;
use syndic_api_schema::time_text::utc;
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::Parameters;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::state::{InstitutionStatus, StateKey, StateValue};

/// How often it is looked for what governance wants.
const LOOK_EVERY: Duration = Duration::from_millis(500);
/// After so many looks the same is said again: an hour.
const SAY_AGAIN: u32 = 7200;

/// Why a program can't take part in an epoch whose rules it does not know.
#[derive(Debug, thiserror::Error)]
#[error(
    "the network uses protocol version {needed} from epoch {epoch}, but this release supports only versions up to \
     {known}: install a newer release and restart the node; the chain is stored up to block {after}"
)]
pub struct TooOld {
    epoch: u64,
    needed: u32,
    known: u32,
    after: u64,
}

/// Checks that an epoch's rules are known.
///
/// # Errors
/// They are not.
pub fn check(terms: &EpochTerms, known: u32) -> Result<(), TooOld> {
    let needed = terms.parameters.protocol;
    if needed <= known {
        return Ok(());
    }
    Err(TooOld { epoch: terms.epoch().get(), needed, known, after: terms.after.get() })
}

/// What is in force, what is wanted, and who is ready for it.
pub fn report(shared: &NodeContext) -> ProtocolReport {
    let epoch = shared.epoch();
    let terms = &epoch.terms;
    let in_force = terms.parameters.protocol;
    let governed = match shared.store.state(&StateKey::Parameters) {
        Ok(Some(StateValue::Parameters(state))) => state.parameters,
        _ => terms.parameters,
    };
    let wanted = governed.protocol;
    let first = (wanted > in_force).then(|| earliest(terms, &governed));
    let members = shared.members.present();
    let candidates =
        members.iter().filter(|(_, member)| member.status == InstitutionStatus::Active && member.candidate.is_some());
    let lacking = candidates.filter(|(_, member)| member.ready.is_none_or(|ready| ready.protocol < wanted));
    ProtocolReport {
        in_force,
        known: shared.protocol,
        wanted: (wanted > in_force).then_some(wanted),
        wanted_from: first.map(|(epoch, _)| Whole(epoch.get())),
        wanted_time: first.and_then(|(_, begins)| begins).map(|begins| Whole(begins.get())),
        lacking: if wanted > in_force { lacking.map(|(code, _)| code.to_string()).collect() } else { Vec::new() },
    }
}

/// The first epoch in which the version that governance wants can be in force, and when it begins at the earliest:
/// outages make epochs longer. No time where no epoch ends.
fn earliest(present: &EpochTerms, governed: &Parameters) -> (Epoch, Option<Timestamp>) {
    let next = present.epoch().saturating_add(1);
    let first = next.max(governed.protocol_from);
    let begins = match first.since(next) {
        0 => present.ends,
        // The next one may begin within a multiple of the length, all others begin with one.
        more => governed.epoch_end(present.ends).saturating_add((more - 1).saturating_mul(governed.epoch_length)),
    };
    (first, Some(begins).filter(|begins| *begins < Timestamp::MAX))
}

/// Warns as long as governance wants a version that this program does not know.
pub async fn watch(shared: Arc<NodeContext>) {
    let mut tick = tokio::time::interval(LOOK_EVERY);
    let (mut stopping, mut looks) = (shared.stopping.clone(), 0u32);
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.changed() => return,
        }
        let report = report(&shared);
        let Some(wanted) = report.wanted.filter(|wanted| *wanted > report.known) else {
            looks = 0;
            continue;
        };
        if looks.is_multiple_of(SAY_AGAIN) {
            let first = report.wanted_from.unwrap_or_default();
            let ahead = first.0.saturating_sub(shared.epoch().terms.epoch().get());
            let time = report.wanted_time.map(|time| format!(", not before {}", utc(Timestamp::new(time.0))));
            tracing::warn!(
                "the network will switch to protocol version {wanted} once enough validators support it, in epoch \
                 {first} (current epoch + {ahead}) or later{}; this release supports only versions up to {}: install a \
                 newer release before then, or this node will stop at the switch",
                time.unwrap_or_default(),
                report.known
            );
        }
        looks = looks.wrapping_add(1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::{List, Version};
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Height;
    use syndic_types::validator_set::ValidatorSetContent;

    /// In epoch 5, which ends at a time.
    fn check(epoch_length: u64, ends: Timestamp, protocol_from: u64, expected: (u64, Option<u64>)) {
        let parameters = Parameters { epoch_length, protocol_from: Epoch::new(protocol_from), ..Parameters::DEFAULT };
        let (chain, epoch) = (ChainId(Digest::ZERO), Epoch::new(5));
        let validators = ValidatorSetContent { version: Version, chain, epoch, validators: List::new() };
        let (authors, jailed, after) = (List::new(), List::new(), Height::ZERO);
        let present = EpochTerms { version: Version, validators, authors, jailed, parameters, after, ends };
        let (first, begins) = earliest(&present, &parameters);
        assert_eq!((first.get(), begins.map(Timestamp::get)), expected, "from {protocol_from}");
    }

    #[test]
    fn a_new_protocol_begins_with_the_next_epoch_or_the_one_that_is_named() {
        let ends = Timestamp::new(700);
        check(100, ends, 0, (6, Some(700)));
        check(100, ends, 6, (6, Some(700)));
        check(100, ends, 7, (7, Some(800)));
        check(100, ends, 16, (16, Some(1700)));
        // Epochs have just become longer.
        check(1000, ends, 7, (7, Some(1000)));
        check(0, Timestamp::MAX, 0, (6, None));
        check(100, ends, u64::MAX, (u64::MAX, None));
    }
}

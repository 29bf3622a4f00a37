//! The values of a filter's `kinds`, and the check that a filter can match an event at all.

use crate::cloud_event::{EventType, Filter};
use crate::error::Error;
use std::collections::BTreeSet;
use syndic_client::api::instruction::instruction_schemas;

/// The kinds of bookings.
pub(crate) const OF_BOOKINGS: [&str; 14] = [
    "transfer",
    "payout",
    "standing-order",
    "direct-debit",
    "return",
    "direct-debit-refund",
    "issuance",
    "agreement",
    "contract",
    "fx",
    "settlement",
    "distribution",
    "other",
    "unknown",
];

/// The largest edit distance at which a kind is suggested for a mistyped one.
const TYPO_DISTANCE_MAX: usize = 3;

/// The kinds of instructions.
pub(crate) fn of_instructions() -> BTreeSet<String> {
    let schemas = instruction_schemas();
    let mapping = schemas.get("Instruction").and_then(|union| union.pointer("/discriminator/mapping")?.as_object());
    mapping.into_iter().flat_map(|mapping| mapping.keys().cloned()).collect()
}

/// Refuses an unknown kind, and kinds that no event of the filter's types can have.
pub(crate) fn check(filter: &Filter) -> Result<(), Error> {
    if filter.kinds.is_empty() {
        return Ok(());
    }
    let instructions = of_instructions();
    let known: BTreeSet<&str> = instructions.iter().map(String::as_str).chain(OF_BOOKINGS).collect();
    if let Some(kind) = filter.kinds.iter().find(|kind| !known.contains(kind.as_str())) {
        let typed = kind.to_lowercase();
        let closest = known.iter().map(|each| (strsim::levenshtein(&typed, each), *each)).min();
        let hint = match closest {
            Some((distance, closest)) if distance <= TYPO_DISTANCE_MAX => format!("did you mean {closest:?}? "),
            _ => String::new(),
        };
        return Err(Error::new(format!(
            "`kinds` has the unknown kind {kind:?}: {hint}`syndic-bridge kinds` lists the valid ones"
        )));
    }
    let is_booking = |each: &EventType| matches!(each, EventType::Debit | EventType::Credit);
    let allows_bookings = filter.types.is_empty() || filter.types.iter().any(is_booking);
    if !allows_bookings && !filter.kinds.iter().any(|kind| instructions.contains(kind)) {
        return Err(Error::new(format!(
            "the filter can match no event: only bookings have the kinds {:?}, and `types` excludes bookings. Add \
             org.syndic.booking.debit or org.syndic.booking.credit to `types`, or an instruction's kind to `kinds`",
            filter.kinds
        )));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::booking::BookingKind;

    fn checked(types: &[EventType], kinds: &[&str]) -> Result<(), String> {
        let kinds = kinds.iter().map(ToString::to_string).collect();
        check(&Filter { types: types.to_vec(), kinds, ..Filter::default() }).map_err(|error| error.to_string())
    }

    #[test]
    fn the_kinds_of_bookings_are_those_of_the_api() {
        // The error names the unknown variant and then every known one, each in backticks.
        let error = serde_json::from_str::<BookingKind>("\"?\"").unwrap_err().to_string();
        assert_eq!(error.split('`').skip(3).step_by(2).collect::<Vec<_>>(), OF_BOOKINGS);
    }

    #[test]
    fn a_filter_that_can_match_nothing_is_refused() {
        assert_eq!(checked(&[], &["direct-debit", "hold-capture", "account-open"]), Ok(()));
        assert_eq!(checked(&[EventType::Refused], &["direct-debit", "transfer"]), Ok(()));
        let typo = checked(&[], &["transfer", "direct_debit"]).unwrap_err();
        assert!(typo.contains("\"direct_debit\": did you mean \"direct-debit\"?"), "{typo}");
        let disjoint = checked(&[EventType::Applied, EventType::Refused], &["direct-debit"]).unwrap_err();
        assert!(disjoint.contains("can match no event"), "{disjoint}");
    }
}

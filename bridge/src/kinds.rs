//! The values of a filter's `kinds`, and the check that a filter can match an event at all.

use crate::cloud_event::{EventType, Filter};
use crate::error::Error;
use std::collections::BTreeSet;
use syndic_client::api::OPENAPI_JSON;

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
    let description: serde_json::Value = serde_json::from_str(OPENAPI_JSON).unwrap_or_default();
    let mapping = description
        .pointer("/components/schemas/Instruction/discriminator/mapping")
        .and_then(|kinds| kinds.as_object());
    mapping.into_iter().flat_map(|mapping| mapping.keys().cloned()).collect()
}

/// Refuses kinds of which none can match an event of the filter's types. Otherwise gives a warning for each unknown one.
pub(crate) fn check(filter: &Filter) -> Result<Vec<String>, Error> {
    if filter.kinds.is_empty() {
        return Ok(Vec::new());
    }
    let instructions = of_instructions();
    let known: BTreeSet<&str> = instructions.iter().map(String::as_str).chain(OF_BOOKINGS).collect();
    let mut unknown = Vec::new();
    for kind in filter.kinds.iter().filter(|kind| !known.contains(kind.as_str())) {
        let typed = kind.to_lowercase();
        let closest = known.iter().map(|each| (strsim::levenshtein(&typed, each), *each)).min();
        let hint = match closest {
            Some((distance, closest)) if distance <= TYPO_DISTANCE_MAX => format!("did you mean {closest:?}? "),
            _ => String::new(),
        };
        unknown
            .push(format!("`kinds` has the unknown kind {kind:?}: {hint}`syndic-bridge kinds` lists the valid ones"));
    }
    let is_booking = |each: &EventType| matches!(each, EventType::Debit | EventType::Credit);
    let allows_bookings = filter.types.is_empty() || filter.types.iter().any(is_booking);
    if filter.kinds.iter().any(|kind| instructions.contains(kind) || (allows_bookings && known.contains(kind.as_str())))
    {
        return Ok(unknown);
    }
    if !unknown.is_empty() {
        return Err(Error::new(unknown.join("; ")));
    }
    Err(Error::new(format!(
        "the filter can match no event: only bookings have the kinds {:?}, and `types` excludes bookings. Add \
         org.syndic.booking.debit or org.syndic.booking.credit to `types`, or an instruction's kind to `kinds`",
        filter.kinds
    )))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::booking::BookingKind;

    fn checked(types: &[EventType], kinds: &[&str]) -> Result<Vec<String>, String> {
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
        assert_eq!(checked(&[], &["direct-debit", "hold-capture", "account-open"]), Ok(Vec::new()));
        assert_eq!(checked(&[EventType::Refused], &["direct-debit", "transfer"]), Ok(Vec::new()));
        let typo = checked(&[], &["direct_debit"]).unwrap_err();
        assert!(typo.contains("\"direct_debit\": did you mean \"direct-debit\"?"), "{typo}");
        assert_eq!(checked(&[], &["transfer", "direct_debit"]), Ok(vec![typo]));
        let disjoint = checked(&[EventType::Applied, EventType::Refused], &["direct-debit"]).unwrap_err();
        assert!(disjoint.contains("can match no event"), "{disjoint}");
    }
}

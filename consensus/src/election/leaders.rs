//! Which of the elected validators lead. One that is far from the others can decline its leader slots, and still votes.
//!
//! The leaders keep more than two thirds of the weight, so Byzantine validators get less than half of the slots.

use syndic_types::codec::List;
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::Parameters;
use syndic_types::numbers::Weight;
use syndic_types::validator_set::{Validator, ValidatorSetContent};

/// Grants the requests to decline as far as enough leaders remain: first of those who have no slots now, then by code.
pub(super) fn choose(elected: ValidatorSetContent, before: &EpochTerms, next: &Parameters) -> ValidatorSetContent {
    // Without further elections, nobody could ever take a request back.
    if next.epoch_length == 0 {
        return everybody(elected);
    }
    let mut seats = elected.validators.into_vec();
    let total = seats.iter().fold(Weight::ZERO, |sum, seat| sum.saturating_add(seat.weight.get()));
    let has_no_slots = |seat: &Validator| {
        let mut sitting = before.validators.validators.iter();
        sitting.any(|old| old.institution == seat.institution && old.reveal.declines_to_lead())
    };
    let mut requests: Vec<&mut Validator> = seats.iter_mut().filter(|seat| seat.reveal.declines_to_lead()).collect();
    requests.sort_by_key(|seat| !has_no_slots(seat));
    let mut leading = total;
    for seat in requests {
        let without = leading.saturating_sub(seat.weight.get());
        if without.is_quorum_of(total) {
            leading = without;
        } else {
            seat.reveal = seat.reveal.declining(false);
        }
    }
    ValidatorSetContent { validators: List::try_from(seats).unwrap_or_default(), ..elected }
}

/// Grants no request.
pub(super) fn everybody(elected: ValidatorSetContent) -> ValidatorSetContent {
    let mut seats = elected.validators.into_vec();
    for seat in &mut seats {
        seat.reveal = seat.reveal.declining(false);
    }
    ValidatorSetContent { validators: List::try_from(seats).unwrap_or_default(), ..elected }
}

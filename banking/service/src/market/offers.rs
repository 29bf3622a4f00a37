//! Offers, as the API shows them.

use crate::banks::quotes::policy_of;
use crate::failure::Failure;
use syndic_api_schema::number::Whole;
use syndic_api_schema::offer::{Leg, Offer, OfferStatus, id_text};
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::offer::{self, OfferState};

/// Whether it gives or wants a security that was redeemed, so that it can never be taken.
pub fn has_redeemed_leg(snapshot: &StateSnapshot<'_>, state: &OfferState) -> Result<bool, Failure> {
    for leg in state.offer.give.iter().chain(&state.offer.want) {
        if policy_of(snapshot, leg.asset)?.is_some_and(|policy| policy.is_redeemed) {
            return Ok(true);
        }
    }
    Ok(false)
}

pub fn describe(id: &PaymentId, state: &OfferState) -> Offer {
    let leg = |leg: &offer::Leg, amount: Amount| Leg { asset: leg.asset.to_string(), amount: Whole(amount.get()) };
    let legs = |legs: &[offer::Leg]| legs.iter().map(|each| leg(each, each.amount)).collect();
    let offer::Offer { from, give, want, to, is_divisible, until, note } = &state.offer;
    Offer {
        offer: id_text(id),
        status: match (state.left.is_empty(), state.taken) {
            (true, Some(_)) => OfferStatus::Taken,
            (true, None) => OfferStatus::Over,
            (false, _) if clock::now() >= *until => OfferStatus::Over,
            (false, _) => OfferStatus::Open,
        },
        from: from.to_string(),
        to: to.map(|to| to.to_string()),
        give: legs(give),
        want: legs(want),
        left: give.iter().zip(&state.left).map(|(each, left)| leg(each, *left)).collect(),
        is_divisible: *is_divisible,
        until: Whole(until.get()),
        note: Some(note.to_string()).filter(|note| !note.is_empty()),
        taken_by: state.taken.map(|(by, _)| by.to_string()),
    }
}

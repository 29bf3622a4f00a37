//! The replay of offers: their terms, and what is left of them.

use crate::families::replay::{Applied, Entries, Rebuild, digest};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::offer::Offer;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    terms: Digest,
    until: Timestamp,
    /// What a divisible offer gives, and for how much.
    rate: Option<(Amount, Amount)>,
    /// Empty once it has ended.
    left: Vec<Amount>,
}

impl Facts {
    fn of(offer: &Offer, left: Vec<Amount>) -> Self {
        let rate = offer.give.first().zip(offer.want.first()).map(|(give, want)| (give.amount, want.amount));
        Self { terms: digest(offer), until: offer.until, rate, left }
    }

    /// Takes what a payment buys, rounded down; without one, everything.
    fn take(&mut self, pay: Option<Amount>) {
        let bought = pay.zip(self.rate).and_then(|(pay, (give, want))| {
            let product = u128::from(pay.get()).saturating_mul(u128::from(give.get()));
            u64::try_from(product.checked_div(u128::from(want.get()))?).ok()
        });
        let left = self.left.first().zip(bought).map(|(left, bought)| left.saturating_sub(bought));
        self.left = left.into_iter().filter(|left| !left.is_zero()).collect();
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        match applied.instruction {
            Instruction::OfferCreate(offer) => {
                let left = offer.give.iter().map(|leg| leg.amount).collect();
                entries.put(StateKey::Offer(applied.id), Self::of(offer, left));
            }
            Instruction::OfferTake { offer, pay, .. } => {
                entries.change(StateKey::Offer(*offer), |facts| facts.take(*pay))
            }
            Instruction::OfferReturn { offer } => entries.change(StateKey::Offer(*offer), |facts| facts.left.clear()),
            _ => {
                if let Some(key) = applied.ended_reservation() {
                    entries.change(key, |facts| facts.left.clear());
                }
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Offer(state) = value else { return None };
        Some(Self::of(&state.offer, state.left.to_vec()))
    }

    fn until(&self, retention: u64) -> Timestamp {
        if self.left.is_empty() { self.until.saturating_add(retention) } else { Timestamp::MAX }
    }
}

//! One number for all balances and supplies, so that an audit can begin where an earlier one ended.
//!
//! It adds up every amount times a weight that is the hash of its place. The sum is linear, so a state's sum plus that of the
//! later postings is the later state's sum. It detects an error but cannot name it, and is no defence against forged files.

use super::history::{change_of, unbalanced};
use crate::checks::HistoryViolation;
use syndic_types::asset::AssetCode;
use syndic_types::hash::{Context, hash_of};
use syndic_types::numbers::Height;
use syndic_types::receipt::{Outcome, Place, Receipt};
use syndic_types::state::{StateKey, StateValue};

/// Internal: the sum, modulo 2^128.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct BalanceSum(pub u128);

impl BalanceSum {
    fn add(&mut self, place: Place, asset: AssetCode, amount: i128) {
        let digest = hash_of(Context::Document, &(place, asset));
        let weight = digest.as_bytes().first_chunk().map_or(1, |bytes| u128::from_le_bytes(*bytes) | 1);
        self.0 = self.0.wrapping_add(weight.wrapping_mul(amount.cast_unsigned()));
    }

    /// Adds an entry of a state.
    pub fn take_entry(&mut self, key: &StateKey, value: &StateValue) {
        match (key, value) {
            (StateKey::Holding(account, asset), StateValue::Holding(state)) => {
                let held = i128::from(state.available.get()).saturating_add(i128::from(state.held.get()));
                self.add(Place::Account(*account), *asset, held);
            }
            (StateKey::Asset(asset), StateValue::Asset(state)) => {
                self.add(Place::Issue, *asset, i128::from(state.supply.get()));
            }
            _ => {}
        }
    }

    /// Adds the postings of a receipt, and checks that its credits equal its debits.
    pub fn take_receipt(&mut self, height: Height, position: u32, receipt: &Receipt) -> Vec<HistoryViolation> {
        let Outcome::Applied { postings } = &receipt.outcome else { return Vec::new() };
        for posting in postings {
            // What is debited from the issue is added to the supply.
            let change = change_of(posting);
            let change = if posting.place == Place::Issue { change.saturating_neg() } else { change };
            self.add(posting.place, posting.asset, change);
        }
        unbalanced(height, position, postings).collect()
    }
}

//! Rows whose key the ledger has forgotten, although the last five days show its payment. They get the state and the outcome
//! that the ledger would have given, so that everything else works as before the expiry.

use super::Comparison;
use super::earlier::History;
use super::matching::{KeyState, money_of, remittance_of};
use crate::back_office::pay_file::outcome::Outcome;
use crate::back_office::pay_file::paid::Found;
use crate::context::AssetBook;
use crate::submission::ordering::Payment;
use std::collections::{HashMap, HashSet};
use syndic_types::numbers::Amount;

impl Comparison<'_> {
    /// The state of each row, and what was paid under expired keys. The payments of settled rows leave the history.
    pub(super) fn with_expired_keys(&self, history: &mut History, assets: &AssetBook) -> (Vec<KeyState>, Found) {
        let (run, mut states, mut found) = (self.run.as_str(), self.states.to_vec(), Found::default());
        let expired = history.payments.iter().filter(|each| each.is_key_expired);
        let expired: HashMap<_, _> =
            expired.filter_map(|each| Some(((each.account, each.id_in(run)?), each))).collect();
        let mut settled = HashSet::new();
        for (place, (order, state)) in self.orders.iter().zip(&mut states).enumerate() {
            let key = (order.payer, order.id.as_str());
            let Some(paid) = expired.get(&key).filter(|_| *state == KeyState::Free) else { continue };
            let references = order.end_to_end_id.as_ref().zip(paid.end_to_end_id.as_deref());
            let is_same = money_of(order) == paid.money()
                && remittance_of(order).zip(paid.remittance).is_none_or(|(own, other)| own == other)
                && references.is_none_or(|(own, other)| own.as_str() == other);
            let transaction = paid.transaction.to_string().into();
            if is_same {
                *state = KeyState::Settled;
                settled.insert(key);
                found.payments.extend(paid.payment().map(|payment| (place, payment)));
                found.outcomes.insert(place, Outcome::PaidBefore { transaction, height: None });
            } else {
                *state = KeyState::Taken;
                let payment =
                    Box::new(Payment { payee: paid.counterparty, asset: paid.asset, amount: Amount::new(paid.amount) });
                let detail = format!("the file differs from {}", paid.text(assets));
                found.outcomes.insert(place, Outcome::PaidOtherwise { transaction, height: None, payment, detail });
            }
        }
        history.payments.retain(|each| each.id_in(run).is_none_or(|id| !settled.contains(&(each.account, id))));
        (states, found)
    }
}

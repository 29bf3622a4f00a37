//! Which assets of the private ledger travel to other banks.
//!
//! The ledger itself records this, and never changes it for a past payment. If the configuration decided, one gateway could
//! return a payment that another one sends.

use super::PrivateBooks;
use super::ledger::{Verdict, fact};
use crate::fault::Fault;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use syndic_types::asset::AssetCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;

/// Names the currency whose channels also carry, in order to return them, the payments in assets that do not travel.
const FIRST_CURRENCY: &str = "first currency";
pub(super) const RUN_SETUP: &str = "run `syndic-gateway setup`";

/// The time and topic of the records that were found so far: one for each currency, and one more.
#[derive(Default)]
pub(super) struct Known(Mutex<BTreeMap<String, (Timestamp, String)>>);

fn name_of(currency: AssetCode) -> String {
    format!("currency {currency}")
}

fn topic_of(currency: AssetCode, decimals: u8) -> String {
    format!("{currency} with {decimals} decimals is paid to other banks")
}

impl PrivateBooks {
    /// Records the configured currencies that are not recorded yet.
    pub(super) async fn enable_currencies(&self) -> Result<(), Fault> {
        let currencies = &self.membership.currencies;
        let mut facts =
            Vec::from_iter(currencies.keys().next().map(|first| (FIRST_CURRENCY.to_owned(), first.to_string())));
        facts.extend(currencies.iter().map(|(code, decimals)| (name_of(*code), topic_of(*code, *decimals))));
        for (name, topic) in facts {
            if self.recorded(&name).await?.is_some() {
                continue;
            }
            let (by, topic) = (Actor::Account(self.position), topic.parse().map_err(Fault::stopped)?);
            let record = Instruction::RecordPut { by, document: fact(&name), topic, supersedes: None };
            if let Some(Verdict::Refused { message, .. }) = self.ledger.submit(vec![vec![record]]).await?.pop() {
                return Err(Fault::unavailable(format!("the private ledger refused to record the {name}: {message}")));
            }
        }
        Ok(())
    }

    /// Checks that every configured currency is recorded, with the configured decimals.
    pub(super) async fn check_currencies(&self) -> Result<(), Fault> {
        for (currency, decimals) in &self.membership.currencies {
            let missing = || Fault::unavailable(format!("{currency} is not set up on the private ledger: {RUN_SETUP}"));
            let (_, topic) = self.recorded(&name_of(*currency)).await?.ok_or_else(missing)?;
            if topic != topic_of(*currency, *decimals) {
                return Err(Fault::stopped(format!(
                    "{currency} is configured with {decimals} decimals, but the private ledger records: {topic}"
                )));
            }
        }
        Ok(())
    }

    /// The currency of the channels for a payment of this asset and time. It differs from an asset that does not travel.
    pub(super) async fn carrier_of(&self, asset: AssetCode, time: Timestamp) -> Result<AssetCode, Fault> {
        if self.recorded(&name_of(asset)).await?.is_some_and(|(since, _)| since < time) {
            return Ok(asset);
        }
        let first = self.recorded(FIRST_CURRENCY).await?.and_then(|(_, topic)| topic.parse().ok());
        first.ok_or_else(|| Fault::unavailable(format!("no currency is set up on the private ledger: {RUN_SETUP}")))
    }

    async fn recorded(&self, name: &str) -> Result<Option<(Timestamp, String)>, Fault> {
        let known = self.currencies.0.lock().unwrap_or_else(PoisonError::into_inner).get(name).cloned();
        if known.is_some() {
            return Ok(known);
        }
        let found = self.ledger.record(Actor::Account(self.position), fact(name)).await?;
        if let Some(found) = &found {
            self.currencies.0.lock().unwrap_or_else(PoisonError::into_inner).insert(name.to_owned(), found.clone());
        }
        Ok(found)
    }
}

//! Which institutions of the private ledger stand for other banks.
//!
//! The ledger records this before any of their proxy accounts is opened. So every node tells its clients that a payment to
//! such an account is pending, whatever that node's configuration.

use super::PrivateBooks;
use super::booking::fitted;
use super::currencies::RUN_SETUP;
use super::ledger::Verdict;
use crate::fault::Fault;
use std::sync::atomic::Ordering;
use syndic_client::api::gateway::PROXY_RECORD;
use syndic_types::instruction::{Actor, Instruction};

impl PrivateBooks {
    /// Records the configured banks that are not recorded yet.
    pub(super) async fn enable_banks(&self) -> Result<(), Fault> {
        for bank in &self.membership.other_banks {
            let (by, topic) = (Actor::Institution(*bank), fitted(self.membership.bank.as_str()));
            if self.ledger.record(by, PROXY_RECORD).await?.is_some() {
                continue;
            }
            let record = Instruction::RecordPut { by, document: PROXY_RECORD, topic, supersedes: None };
            if let Some(Verdict::Refused { message, .. }) = self.ledger.submit(vec![vec![record]]).await?.pop() {
                return Err(Fault::unavailable(format!("the private ledger refused to record {bank}: {message}")));
            }
        }
        Ok(())
    }

    /// Checks that every configured bank is recorded.
    pub(super) async fn check_banks(&self) -> Result<(), Fault> {
        if self.are_banks_recorded.load(Ordering::Relaxed) {
            return Ok(());
        }
        for bank in &self.membership.other_banks {
            let missing = || Fault::unavailable(format!("{bank} is not set up on the private ledger: {RUN_SETUP}"));
            let (_, owner) = self.ledger.record(Actor::Institution(*bank), PROXY_RECORD).await?.ok_or_else(missing)?;
            if owner != self.membership.bank.as_str() {
                return Err(Fault::stopped(format!(
                    "the private ledger belongs to {owner}, but `bank` is {}",
                    self.membership.bank
                )));
            }
        }
        self.are_banks_recorded.store(true, Ordering::Relaxed);
        Ok(())
    }
}

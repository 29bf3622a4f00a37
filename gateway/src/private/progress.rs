//! The gateway's progress on the shared ledger, kept in the private ledger's state without adding to it.
//!
//! The cursor is the label of the position account, and the shared chain's id is a record that never changes.

use super::PrivateBooks;
use super::booking::fitted;
use super::ledger::{Verdict, fact};
use crate::books::Progress;
use crate::fault::Fault;
use syndic_client::api::gateway::SHARED_CHAIN;
use syndic_types::instruction::{Actor, Instruction};

const LABEL: &str = "Interbank position, booked to ";
/// A gateway of release 0.3.0 cannot read this one, so it does not start once the bank has published line version 2.
const UPGRADED_LABEL: &str = "Interbank position, booked up to ";
pub(super) const SUSPENSE_LABEL: &str = "Interbank suspense";

impl PrivateBooks {
    pub(super) async fn read_progress(&self) -> Result<Option<Progress>, Fault> {
        self.check_setup().await?;
        if let Some(progress) = self.stored_progress().await? {
            return Ok(Some(progress));
        }
        // The node may be lagging. Once a transaction of our own is final, it is not.
        self.apply(vec![Instruction::AccountLabel { account: self.suspense, label: fitted(SUSPENSE_LABEL) }]).await?;
        self.stored_progress().await
    }

    async fn stored_progress(&self) -> Result<Option<Progress>, Fault> {
        let Some((_, chain)) = self.ledger.record(Actor::Account(self.position), fact(SHARED_CHAIN)).await? else {
            return Ok(None);
        };
        let accounts = self.ledger.accounts(&[self.position], None).await?;
        let cursor = accounts
            .get(&self.position)
            .and_then(|position| [LABEL, UPGRADED_LABEL].iter().find_map(|label| position.label.strip_prefix(label)));
        let progress = cursor.and_then(|cursor| format!("{chain}:{cursor}").parse::<Progress>().ok());
        let damaged = || {
            Fault::unavailable(format!(
                "the label of {} must be `{LABEL}HEIGHT:POSITION`: set it to an earlier value from the account's history",
                self.position
            ))
        };
        progress.map(Some).ok_or_else(damaged)
    }

    pub(super) async fn write_progress(&self, progress: Progress) -> Result<(), Fault> {
        let (chain, document) = (progress.chain.to_string(), fact(SHARED_CHAIN));
        let start = if self.directory.is_adopted() { UPGRADED_LABEL } else { LABEL };
        let label = fitted(&format!("{start}{}", progress.cursor));
        let mut instructions = vec![Instruction::AccountLabel { account: self.position, label }];
        match self.ledger.record(Actor::Account(self.position), document).await? {
            Some((_, recorded)) if recorded == chain => {}
            Some((_, recorded)) => {
                return Err(Fault::stopped(format!(
                    "the private ledger is joined to the shared ledger {recorded}, but the gateway follows {chain}"
                )));
            }
            None => {
                let by = Actor::Account(self.position);
                instructions.push(Instruction::RecordPut { by, document, topic: fitted(&chain), supersedes: None });
            }
        }
        self.apply(instructions).await
    }

    async fn apply(&self, instructions: Vec<Instruction>) -> Result<(), Fault> {
        match self.ledger.submit(vec![instructions]).await?.pop() {
            Some(Verdict::Refused { message, .. }) => {
                Err(Fault::unavailable(format!("the private ledger refused the gateway's progress: {message}")))
            }
            _ => Ok(()),
        }
    }
}

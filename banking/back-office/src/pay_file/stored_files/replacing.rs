//! Replacing a waiting stored file by a corrected one, so that never both are paid.
//!
//! If one new file has all rows that are not scheduled yet, its release cancels the old file in the same transaction. Otherwise the old file is cancelled first.

use super::cancel_command;
use super::comparing::Row;
use super::storing::Storer;
use crate::clock::valid_for;
use crate::failure::Failure;
use crate::feedback;
use crate::sending::send_all;
use std::collections::BTreeMap;
use syndic_client::api::families::payout::stored::{StoredFile, StoredFileStatus};
use syndic_client::submission::VALIDITY_DEFAULT;
use syndic_rules::duplicates::decisions::replacement_key;
use syndic_types::account::AccountId;
use syndic_types::families::{idempotency, payout};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::protocol::ProtocolConfig;

pub(super) const fn is_released(file: &StoredFile) -> bool {
    !matches!(file.status, StoredFileStatus::Preparing | StoredFileStatus::AwaitingApproval)
}

/// Cancels a file, and records that it was replaced.
pub(super) fn cancellation(file: &StoredFile) -> [Instruction; 2] {
    let claim = idempotency::Instruction::Claim {
        by: Actor::Account(file.header.payer.0),
        key: replacement_key(file.payout.0),
    };
    [payout::Instruction::Cancel(file.id()).into(), claim.into()]
}

fn has_paid(file: &StoredFile) -> Failure {
    let error = format!(
        "stored file {} has paid {} orders, so it cannot be replaced; nothing was paid or stored",
        file.payout.0, file.paid
    );
    Failure::usage(error).hint("run the command without --replace, and decide about the rows that were paid")
}

impl Storer<'_> {
    /// The named files that still wait.
    pub(super) async fn files_to_replace(
        &self,
        rows: &BTreeMap<AccountId, Vec<Row<'_>>>,
    ) -> Result<Vec<StoredFile>, Failure> {
        let mut files = Vec::new();
        'files: for &opened in self.replaced {
            for &payer in rows.keys().chain(self.payers.keys().filter(|payer| !rows.contains_key(payer))) {
                let found = self.client.directed_file(payout::PayoutId { payer, opened }).await?;
                let Some(file) = found.filter(|own| own.collects == self.collects()).map(|own| own.file) else {
                    continue;
                };
                if file.paid > 0 {
                    return Err(has_paid(&file));
                }
                if file.status.is_live() {
                    feedback::note(format_args!(
                        "note:  this file replaces all {} orders of stored file {opened}",
                        file.header.count
                    ));
                    files.push(file);
                } else if rows.contains_key(&payer) {
                    self.check_no_successor(&file).await?;
                }
                continue 'files;
            }
            return Err(Failure::usage(format!(
                "--replace {opened}: the payer has no such stored file; nothing was paid or stored"
            ))
            .hint("`syndic scheduled list ACCOUNT` shows the files"));
        }
        Ok(files)
    }

    /// A file that has ended may have been replaced already. Fails unless the command repeats that replacement, or none can exist.
    async fn check_no_successor(&self, old: &StoredFile) -> Result<(), Failure> {
        let mut later = self.client.stored_files(old.header.payer.0, None).await?;
        later.retain(|file| file.prepared.0 > old.prepared.0 && (super::may_pay(file) || file.paid > 0));
        let is_repeat =
            later.iter().any(|file| file.header.run.0 == *self.wanted.run || self.replaced.contains(&file.payout.0));
        let Some(next) = later.iter().min_by_key(|file| file.prepared.0).filter(|_| !is_repeat) else { return Ok(()) };
        let error = format!(
            "stored file {} has ended already, and file {} of run {} may have replaced it; nothing was paid or stored",
            old.payout.0, next.payout.0, next.header.run.0
        );
        Err(Failure::usage(error).hint(
            "name the file that waits now; leave out --replace only if `syndic scheduled list` shows no other version",
        ))
    }

    /// Whether a file is scheduled, and cannot begin to run while a transaction is on its way.
    pub(super) fn can_swap(&self, file: &StoredFile) -> bool {
        is_released(file) && file.header.from.0 > valid_for(VALIDITY_DEFAULT * 2).get()
    }

    pub(super) async fn cancel_replaced(&self, file: &StoredFile) -> Result<(), Failure> {
        let (preparer, own) = self.signers(file.header.payer.0).await?;
        let protocol = ProtocolConfig::for_version(self.client.status().await?.protocol.in_force);
        let can_record = protocol.one_key_can_record_decisions || own.is_empty() || !self.wanted.is_for_approval;
        let rejection = super::rejection(self.client, file, preparer.public()).await?;
        let instructions =
            rejection.into_iter().chain(cancellation(file).into_iter().take(1 + usize::from(can_record))).collect();
        let signers = if own.is_empty() { vec![preparer] } else { own };
        send_all(self.client, &signers, instructions, self.patience).await.map_err(|failure| {
            failure.hint(format!(
                "have the payer's keys run `{}`, and then repeat this command",
                cancel_command(file.id())
            ))
        })?;
        self.client
            .stored_file(file.id())
            .await?
            .filter(|file| file.paid > 0)
            .map_or(Ok(()), |file| Err(has_paid(&file)))
    }
}

//! The recalls that stop a payment which has not left, and those that must wait for its outcome.

use super::PrivateBooks;
use super::history::height_of;
use crate::books::{Outcome, Outgoing, Position, Unsettled};
use crate::fault::Fault;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::gateway::OutboundId;
use syndic_client::interbank::{Line, LineKind, Reason, Uetr};
use syndic_types::account::AccountId;
use syndic_types::transaction::TransactionId;

/// A payment with its payer and payee. The ledger cannot check that a recall names its own payer's payment.
pub(super) type Recalled = (Uetr, AccountId, AccountId);

/// The payment that a line would cancel. The recall of a refunded direct debit is the bank's claim, and cancels nothing.
pub(super) fn recalled_by(line: &Line) -> Option<Recalled> {
    let LineKind::Recall { original, reason } = line.kind else { return None };
    (reason != Reason::MD06).then_some((original, line.payer.account, line.payee.account))
}

/// The recalls in blocks that are older than those in memory.
#[derive(Default)]
pub(super) struct Older(tokio::sync::Mutex<Option<Read>>);

/// The recalls of the blocks after one height and up to another.
struct Read {
    after: u64,
    through: u64,
    recalled: BTreeSet<Recalled>,
}

impl PrivateBooks {
    pub(super) async fn find_cancelled(&self, payments: &[(Position, &Line)]) -> Result<BTreeSet<Uetr>, Fault> {
        // A shop has handed over its goods, or waits for this answer.
        let orders =
            payments.iter().filter(|(_, line)| line.details.request.is_none() && line.details.answers.is_none());
        let keys: Vec<Recalled> =
            orders.clone().map(|(_, own)| (own.uetr, own.payer.account, own.payee.account)).collect();
        let Some(first) = orders.map(|(position, _)| *position).min() else { return Ok(BTreeSet::new()) };
        let (mut found, start) = self.recent.recalled(&keys);
        if first <= start {
            let (after, through) = (height_of(first).saturating_sub(1), height_of(start));
            let mut older = self.older_recalls.0.lock().await;
            // What an earlier payment needed is kept only while it overlaps, which bounds the memory.
            older.take_if(|read| read.after > after || read.through < after);
            let read = older.get_or_insert_with(|| Read { after, through: after, recalled: BTreeSet::new() });
            if read.through < through {
                let notices = self.read_notices(read.through, through).await?;
                read.recalled.extend(notices.iter().filter_map(|notice| recalled_by(&notice.outgoing.line)));
                read.through = through;
            }
            found.extend(keys.iter().filter(|key| read.recalled.contains(key)).map(|(uetr, ..)| *uetr));
        }
        Ok(found)
    }

    pub(super) async fn find_unsettled_recalls(
        &self,
        lines: &[Outgoing],
    ) -> Result<BTreeMap<Position, Unsettled>, Fault> {
        let (chain, mut unsettled) = (self.ledger.chain().await?, BTreeMap::new());
        for recall in lines {
            let (LineKind::Recall { original, .. }, Some(id)) = (recall.line.kind, recall.id) else { continue };
            let notices = self.notices_of(id.0.instruction.transaction).await?;
            let named: BTreeSet<TransactionId> =
                notices.iter().filter_map(|notice| Some(notice.payment.as_ref()?.0.transaction)).collect();
            let mut ids: Vec<OutboundId> = self.payments_of(named).await?.into_keys().collect();
            ids.retain(|id| Uetr::of_payment(chain, id.0) == original);
            let Some(tracked) = self.track(&ids).await?.pop() else { continue };
            let outcome = match tracked.outcome {
                Some((outcome, _)) => Some(outcome),
                // A frozen proxy account defers the booking of an outcome.
                None => self.recorded_outcome(original).await?.map(|(outcome, _)| outcome),
            };
            let state = match outcome {
                None => Unsettled::Waiting(tracked.payment.mark.position),
                Some(Outcome::Returned(_)) if recalled_by(&recall.line).is_some() => Unsettled::Returned,
                Some(_) => continue,
            };
            unsettled.insert(recall.mark.position, state);
        }
        Ok(unsettled)
    }
}

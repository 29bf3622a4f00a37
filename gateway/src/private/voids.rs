//! Makes the refusal of a payment code final, although anybody can submit its transaction again until it expires.
//!
//! The gateway first voids the transaction by claiming a key, and the ledger's order then decides for all gateways:
//!
//! - a payment before the claim is sent, and its pull is not refused;
//! - a payment after it goes back to the customer unsent.

use super::PrivateBooks;
use super::booking::Entry;
use super::retail::request_of;
use crate::books::{Outgoing, Position};
use crate::fault::Fault;
use std::collections::BTreeSet;
use syndic_client::interbank::Reason;
use syndic_types::instruction::Instruction;
use syndic_types::transaction::TransactionId;

struct Void(TransactionId);

impl Entry for Void {
    fn key(&self) -> String {
        format!("void {:.48}", self.0.to_string())
    }

    fn ways(&self, _: Reason) -> Vec<Vec<Instruction>> {
        vec![Vec::new()]
    }
}

impl PrivateBooks {
    /// The final refusal of a code's transaction, given the ledger's answer to one attempt. None means that it pays.
    pub(super) async fn decide_code(
        &self,
        id: TransactionId,
        refused: Option<Reason>,
    ) -> Result<Option<Reason>, Fault> {
        let claim = if refused.is_some() {
            self.book(&[Void(id)]).await?.0.pop().flatten().map(|booked| booked.transaction)
        } else {
            self.ledger.claims(self.position, &[Void(id).key()]).await?.pop().flatten()
        };
        let Some(claim) = claim else { return Ok(None) };
        let voided = self.place_of(claim).await?;
        let is_applied = !self.payments_of(BTreeSet::from([id])).await?.is_empty();
        let pays = is_applied && self.place_of(id).await? < voided;
        Ok((!pays).then_some(refused.unwrap_or(Reason::AG01)))
    }

    /// The positions of the payments that were made after their transaction was voided.
    pub(super) async fn find_voided(&self, payments: &[Outgoing]) -> Result<Vec<Position>, Fault> {
        let named = payments.iter().filter(|own| request_of(&own.line).is_some());
        let named: Vec<_> =
            named.filter_map(|own| Some((own.mark.position, own.id?.0.instruction.transaction))).collect();
        let (keys, mut voided) = (Vec::from_iter(named.iter().map(|(_, id)| Void(*id).key())), Vec::new());
        for ((position, id), claim) in named.into_iter().zip(self.ledger.claims(self.position, &keys).await?) {
            let Some(claim) = claim else { continue };
            if self.place_of(claim).await? < self.place_of(id).await? {
                voided.push(position);
            }
        }
        Ok(voided)
    }

    /// An applied transaction's height and index. Later reads include its block.
    async fn place_of(&self, id: TransactionId) -> Result<(u64, u32), Fault> {
        let at = self.ledger.locate(&[id]).await?.remove(&id);
        let at = at.ok_or_else(|| Fault::unavailable(format!("the private ledger cannot locate transaction {id}")))?;
        self.ledger.require_height(at.height);
        Ok((at.height, at.position))
    }
}

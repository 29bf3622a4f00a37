//! The accounts on this ledger that incoming lines mean by other ids.
//!
//! - a payee may be named by an IBAN id, or by the id that it had on the shared ledger. An alias leads to its account;
//! - the other bank then answers as that account, so its return or refusal is booked through the proxy account that was paid.

use super::PrivateBooks;
use crate::fault::Fault;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::addressing::{digest_start, is_iban_id_of};
use syndic_client::api::text::AccountText;
use syndic_client::interbank::{Line, LineKind, Uetr};
use syndic_types::account::AccountId;
use syndic_types::families::directory::is_on_any_ledger;

/// The payment that a return or a refusal answers.
const fn answered(line: &Line) -> Option<Uetr> {
    match line.kind {
        LineKind::Return { original, .. } | LineKind::Refusal { original, .. } => Some(original),
        LineKind::Payment | LineKind::Enquiry | LineKind::Pull | LineKind::Recall { .. } => None,
    }
}

impl PrivateBooks {
    /// Replaces the parties of some incoming lines by the accounts that this ledger has for them. Returns the lines
    /// that named a customer's former account on the shared ledger.
    pub(super) async fn localise(&self, mut lines: Vec<&mut Line>) -> Result<BTreeSet<Uetr>, Fault> {
        let parties: Vec<_> = lines.iter().flat_map(|line| [line.payer.account, line.payee.account]).collect();
        self.learn_numbers(&parties).await?;
        // A pull names its mandate or code, which did not move with the customer.
        let payees = lines.iter().filter(|line| line.kind != LineKind::Pull).map(|line| line.payee.account);
        let holders = self.holders_of(payees.collect()).await?;
        let mut moved = BTreeSet::new();
        for line in lines.iter_mut().filter(|line| line.kind != LineKind::Pull) {
            let Some(holder) = holders.get(&line.payee.account) else { continue };
            let [_, iban] = crate::attachment::ibans(line);
            if is_iban_id_of(line.payee.account, &iban) {
                line.details.payee_iban = iban.parse().unwrap_or_default();
            }
            moved.extend(digest_start(line.payee.account).is_none().then_some(line.uetr));
            line.payee.account = *holder;
        }
        let originals: Vec<Uetr> = lines.iter().filter_map(|line| answered(line)).collect();
        if originals.is_empty() {
            return Ok(moved);
        }
        let originals = self.settled_payments(&originals).await?;
        for line in lines {
            if let Some(paid) = answered(line).and_then(|uetr| originals.get(&uetr))
                && paid.originator == Some(AccountText(line.payee.account))
                && let Some(proxy) = paid.beneficiary.as_ref()
                && proxy.0.institution == line.payer.account.institution
            {
                line.payer.account = proxy.0;
            }
        }
        Ok(moved)
    }

    /// The customers whose aliases have some ids that are no customer's account.
    async fn holders_of(&self, mut ids: BTreeSet<AccountId>) -> Result<BTreeMap<AccountId, AccountId>, Fault> {
        ids.retain(|id| !self.is_customer(*id) || is_on_any_ledger(id.number) || digest_start(*id).is_some());
        let mut ids = Vec::from_iter(ids);
        if !ids.is_empty() {
            let existing = self.ledger.accounts(&ids, None).await?;
            ids.retain(|id| !(self.is_customer(*id) && existing.contains_key(id)));
        }
        if ids.is_empty() {
            return Ok(BTreeMap::new());
        }
        let holders = ids.iter().zip(self.ledger.holders(&ids).await?);
        Ok(holders.filter_map(|(id, holder)| Some((*id, holder.filter(|own| self.is_customer(*own))?))).collect())
    }
}

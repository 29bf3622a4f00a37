//! The public listener's rate limits on payment codes: an account's grants, and a visitor's attempts to pay with one.

use crate::access::allowances::Visitor;
use crate::context::Api;
use syndic_service::access::grants::has_lasting_key;
use syndic_service::failure::Failure;
use syndic_types::families::restricted_key::{self, Permission};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::transaction::Transaction;
use tokio::time::Instant;

impl Api {
    /// Refuses a visitor's transaction that exceeds a limit.
    pub(super) fn limit_payment_codes(&self, Visitor(name): &Visitor, content: &Transaction) -> Result<(), Failure> {
        let (limits, now) = (&self.access.allowances, Instant::now());
        grantors(content).try_for_each(|account| limits.code_grants.check(&account.to_string(), now))?;
        let payer = content.instructions.iter().find_map(|instruction| match instruction {
            Instruction::Transfer(transfer) => Some(transfer.from),
            _ => None,
        });
        match payer {
            Some(payer) if !has_lasting_key(&self.shared, payer, content)? => limits.code_payments.take(name, now),
            _ => Ok(()),
        }
    }

    /// Counts the grants of an accepted transaction. Refused ones do not count, or anyone could use up an account's limit.
    pub(super) fn count_payment_codes(&self, content: &Transaction) {
        let grants = &self.access.allowances.code_grants;
        grantors(content).for_each(|account| grants.count(&account.to_string(), Instant::now()));
    }
}

/// The owner of each payment code that a transaction grants.
fn grantors(content: &Transaction) -> impl Iterator<Item = Actor> {
    content.instructions.iter().filter_map(|instruction| {
        let Instruction::RestrictedKey(own) = instruction else { return None };
        let restricted_key::Instruction::Grant(key, terms) = &**own else { return None };
        terms.permissions.contains(&Permission::PayOnce).then_some(key.owner)
    })
}

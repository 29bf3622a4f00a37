//! Dry runs that were refused for their signers.
//!
//! The ledger reports a used key only to its owner's present signers. After a key change, a repeat would look like a payment
//! that was never made, so the node reports the used key to a caller whose scope has the owner.

use super::{Orders, collection_of};
use crate::Service;
use crate::access::caller::Scope;
use crate::duplicates::order_keys::paid_order;
use crate::objects::payouts;
use syndic_ledger::is_repeat;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::families::{idempotency, payout, restricted_key};
use syndic_types::instruction::Instruction;
use syndic_types::receipt::{Refusal, RefusalReason};

const PAYOUT_NEEDS_OWN_KEYS: &str =
    "not authorised: a restricted key cannot open a payout; sign with the account's own keys";

/// Whether a dry run refused a transaction because its signers do not count.
pub const fn lacks_authority(error: &SubmitError) -> bool {
    let SubmitError::DryRun { refusal, .. } = error else { return false };
    matches!(
        refusal.reason,
        RefusalReason::Unauthorised(_)
            | RefusalReason::InstitutionInactive(_)
            | RefusalReason::RestrictedKey(restricted_key::Refusal::Expired(_) | restricted_key::Refusal::NotPermitted)
    )
}

pub(super) fn opens_payout(instruction: &Instruction) -> bool {
    matches!(payouts::own(instruction), Some(payout::Instruction::Open(_)))
}

impl Service {
    /// Replaces a refusal of the signers by that of a used key, names an expired key, or says which keys a payout needs.
    /// Other errors are unchanged.
    pub fn explain_authority(&self, scope: &Scope, mut error: SubmitError, orders: &Orders) -> SubmitError {
        if lacks_authority(&error)
            && let SubmitError::DryRun { refusal, message, .. } = &mut error
        {
            let refused = orders.0.iter().find(|(index, _)| *index == refusal.instruction);
            if let Some(used) = self.used_claim(scope, orders).or_else(|| self.used_collection(scope, refused?)) {
                *message = used.reason.to_string();
                *refusal = used;
            } else if matches!(refusal.reason, RefusalReason::RestrictedKey(restricted_key::Refusal::NotPermitted))
                && refused.is_some_and(|(_, instruction)| opens_payout(instruction))
            {
                PAYOUT_NEEDS_OWN_KEYS.clone_into(message);
            } else if let Some(expired) = self.expired_key(&refusal.reason, &orders.1) {
                *message = expired.to_string();
                refusal.reason = expired;
            }
        }
        error
    }

    /// The last used idempotency key of a transaction, as the ledger would report it to its owner.
    fn used_claim(&self, scope: &Scope, orders: &Orders) -> Option<Refusal> {
        let snapshot = self.shared.store.snapshot().ok()?;
        orders.0.iter().rev().find_map(|(index, instruction)| {
            let Instruction::Idempotency(claim) = instruction else { return None };
            let first = self.use_of(&snapshot, claim).ok()?.filter(|_| scope.covers(claim.owner()))?;
            let all: Vec<Instruction> = orders.0.iter().map(|(_, each)| each.clone()).collect();
            let used = match is_repeat(&first, &all) {
                true => idempotency::Refusal::Repeated(first.transaction),
                false => idempotency::Refusal::Conflict(first.transaction),
            };
            Some(Refusal { instruction: *index, reason: RefusalReason::Idempotency(used) })
        })
    }

    fn used_collection(&self, scope: &Scope, (index, instruction): &(u8, Instruction)) -> Option<Refusal> {
        let (mandate, collect) = collection_of(instruction).filter(|(mandate, _)| scope.has(mandate.creditor))?;
        let snapshot = self.shared.store.snapshot().ok()?;
        let used = paid_order(&snapshot, mandate.creditor, OrderKind::Collection, &collect.order).ok()??;
        Some(Refusal { instruction: *index, reason: RefusalReason::OrderRepeated(used.payment) })
    }
}

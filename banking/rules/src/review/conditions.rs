//! An agreement's `paid` condition that the payment of any of a bank's customers would meet.

use super::{Findings, Plan, Subject};
use crate::direct::settlement_account;
use crate::findings;
use crate::source::{Result, Source};
use std::collections::BTreeSet;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::agreement::{self, Condition};
use syndic_types::instruction::Instruction;
use syndic_types::protocol::ProtocolConfig;

pub(super) async fn check(source: &dyn Source, plan: &Plan, findings: &mut Findings) -> Result<()> {
    let is_safe = |config: &ProtocolConfig| config.customer_payments_are_not_the_banks;
    for (index, instruction) in plan.instructions.iter().enumerate() {
        let parties = parties_of(instruction);
        if parties.is_empty() || is_safe(ProtocolConfig::for_version(source.head().await?.protocol)) {
            continue;
        }
        for (account, asset) in parties {
            if settlement_account(source, account.institution, asset).await? == Some(account) {
                let draft = findings::condition_on_settlement_account(account, ProtocolConfig::first_with(is_safe));
                findings.add(Subject::Instruction(index), draft);
            }
        }
    }
    Ok(())
}

/// The payers and payees of the `paid` conditions that an instruction signs.
fn parties_of(instruction: &Instruction) -> BTreeSet<(AccountId, AssetCode)> {
    let mut parties = BTreeSet::new();
    let Instruction::Agreement(signed) = instruction else { return parties };
    let agreement::Instruction::Sign { terms, .. } = &**signed else { return parties };
    for condition in terms.clauses.iter().flat_map(|clause| clause.conditions()) {
        if let Condition::Paid { payment, .. } = condition {
            parties.extend([payment.from, payment.to].map(|account| (account, payment.asset)));
        }
    }
    parties
}

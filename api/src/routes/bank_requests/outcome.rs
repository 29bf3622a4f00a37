//! Whether the transaction that decided a request carried it out. One member of staff can claim a request's key alone.

use crate::query::ledger_view::LedgerView;
use crate::query::request_queue::Entry;
use crate::server::error::Failure;
use syndic_api_schema::bank::BankRequestKind;
use syndic_types::account::{AccountId, KeySet};
use syndic_types::families::restricted_key::{self, Key, Permission};
use syndic_types::families::{hold, key_recovery};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::state::{StateKey, StateValue};

/// Amounts are not compared, because a bank may deduct a fee.
pub(super) fn is_carried_out(
    view: &LedgerView<'_>,
    entry: &Entry,
    account: AccountId,
    instructions: &[Instruction],
) -> Result<bool, Failure> {
    let kind = entry.content.kind;
    let has_step = kind == BankRequestKind::Account || instructions.iter().any(|each| is_step(entry, account, each));
    if !has_step || entry.content.account.is_some() {
        return Ok(has_step);
    }
    for instruction in instructions {
        if let Instruction::AccountOpen { account: opened, keys, .. } = instruction
            && keys.keys.iter().any(|own| own.key == entry.key.0)
            && (*opened == account || kind == BankRequestKind::Shop)
        {
            return Ok(*keys == KeySet::single(entry.key.0));
        }
    }
    // A gift claim may have opened the account earlier.
    Ok(match view.snapshot.get(&StateKey::Account(account))? {
        Some(StateValue::Account(state)) => state.keys.keys.iter().any(|own| own.key == entry.key.0),
        _ => false,
    })
}

/// Whether an instruction does what a request asks for, apart from opening an account.
fn is_step(entry: &Entry, account: AccountId, instruction: &Instruction) -> bool {
    let (key, wanted) = (entry.key.0, entry.content.asset.as_ref().map(|asset| asset.0));
    match (entry.content.kind, instruction) {
        (BankRequestKind::TopUp, Instruction::AssetMint { asset, to, .. }) => *to == account && Some(*asset) == wanted,
        (BankRequestKind::TopUp, Instruction::Transfer(paid)) => paid.to == account && Some(paid.asset) == wanted,
        (BankRequestKind::PayOut, Instruction::Hold(step)) => {
            step.hold.payer == account && matches!(step.action, hold::Action::Capture { .. })
        }
        (BankRequestKind::Recovery, Instruction::KeyRecovery(step)) => {
            step.account == account
                && matches!(&step.action, key_recovery::Action::Start { keys, .. } if *keys == KeySet::single(key))
        }
        (BankRequestKind::Shop, Instruction::RestrictedKey(step)) => {
            let restricted_key::Instruction::Grant(granted, terms) = &**step else { return false };
            *granted == Key { owner: Actor::Institution(account.institution), key }
                && terms.permissions.contains(&Permission::Campaign)
        }
        _ => false,
    }
}

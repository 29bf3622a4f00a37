//! Whether the transaction that decided a request carried it out. One member of staff can claim a request's key alone.

use super::entry::Entry;
use crate::Service;
use crate::failure::Failure;
use crate::history::account_opening::was_opened_for;
use crate::history::content::BatchReader;
use crate::history::outcome::postings_of;
use crate::state::ledger_view::LedgerView;
use syndic_api_schema::bank::{BankRequestKind, cash_account};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::families::restricted_key::{self, Key, Permission};
use syndic_types::families::{hold, key_recovery, rights};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::payment_record::Leg;
use syndic_types::receipt::Receipt;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

pub enum Verdict {
    /// With the account that the sender has got, or that the request named.
    CarriedOut(AccountId),
    NotCarriedOut,
    /// The nodes will capture a pay-out when the asset's pause ends, unless its hold is released first.
    Deferred,
    /// This node lacks a transaction on which the answer depends.
    Unknown,
}

impl Verdict {
    const fn of(is_carried_out: bool, account: AccountId) -> Self {
        if is_carried_out { Self::CarriedOut(account) } else { Self::NotCarriedOut }
    }
}

pub fn judge(
    service: &Service,
    view: &LedgerView<'_>,
    entry: &Entry,
    account: AccountId,
    decision: TransactionId,
) -> Result<Verdict, Failure> {
    let store = &service.shared.store;
    let mut batches = BatchReader::new(service);
    let Some(at) = store.transaction_location(&decision)? else { return Ok(Verdict::Unknown) };
    let Some(signed) = batches.transaction(&decision, &at) else { return Ok(Verdict::Unknown) };
    let kind = entry.content.kind;
    let instructions = &signed.content.instructions;
    if let Some(verdict) = deferral(view, entry, account, instructions)? {
        return Ok(verdict);
    }
    if kind != BankRequestKind::Account && !instructions.iter().any(|each| is_step(entry, account, each)) {
        return Ok(Verdict::NotCarriedOut);
    }
    if entry.content.amount.is_some() {
        let Some(receipt) = store.receipt(at.height, at.position)? else { return Ok(Verdict::Unknown) };
        return Ok(Verdict::of(moves_amount(entry, account, &receipt), account));
    }
    if entry.content.account.is_some() {
        return Ok(Verdict::CarriedOut(account));
    }
    let own_keys = KeySet::single(entry.key.0);
    for instruction in instructions.iter() {
        if let Instruction::AccountOpen { account: opened, keys, .. } = instruction
            && *keys == own_keys
            && (*opened == account || kind == BankRequestKind::Shop)
        {
            return Ok(Verdict::CarriedOut(*opened));
        }
    }
    // A gift claim may have opened the account earlier.
    Ok(was_opened_for(service, view, account, &own_keys)?
        .map_or(Verdict::Unknown, |is_own| Verdict::of(is_own, account)))
}

/// The verdict on a pay-out whose capture the decision has deferred.
fn deferral(
    view: &LedgerView<'_>,
    entry: &Entry,
    account: AccountId,
    instructions: &[Instruction],
) -> Result<Option<Verdict>, Failure> {
    for instruction in instructions.iter().filter(|_| entry.content.kind == BankRequestKind::PayOut) {
        if let Instruction::Hold(step) = instruction
            && let hold::Action::Defer { amount, sequence } = step.action
            && (step.hold.payer, step.hold.payee) == (account, cash_account(account.institution))
            && entry.content.amount.is_some_and(|own| own.0 == amount.get())
        {
            let Some(StateValue::Hold(state)) = view.snapshot.get(&StateKey::Hold(step.hold.key()))? else {
                return Ok(Some(Verdict::Unknown));
            };
            return Ok(Some(match *state {
                hold::State::Hold(own) if own.status == hold::Status::Open => Verdict::Deferred,
                hold::State::Hold(own) => {
                    let is_asset = entry.content.asset.as_ref().is_some_and(|asset| asset.0 == own.terms.asset);
                    Verdict::of(is_asset && own.captures >= sequence, account)
                }
                _ => Verdict::Unknown,
            }));
        }
    }
    Ok(None)
}

/// Whether exactly the requested amount reached the account or, for a pay-out, went from it to the cash account.
fn moves_amount(entry: &Entry, account: AccountId, receipt: &Receipt) -> bool {
    let (Some(asset), Some(amount)) = (&entry.content.asset, entry.content.amount) else { return false };
    let counts = |leg: &Leg| match entry.content.kind {
        BankRequestKind::PayOut => leg.from == Some(account) && leg.to == Some(cash_account(account.institution)),
        _ => leg.to == Some(account) && leg.from != Some(account),
    };
    let legs = Leg::all_of(postings_of(receipt));
    let moved = legs.iter().filter(|leg| leg.asset == asset.0 && counts(leg));
    moved.map(|leg| u128::from(leg.amount.get())).sum::<u128>() == u128::from(amount.0)
}

/// Whether an instruction does what a request asks for, apart from opening an account.
fn is_step(entry: &Entry, account: AccountId, instruction: &Instruction) -> bool {
    let key = entry.key.0;
    let wanted = entry.content.asset.as_ref().map(|asset| asset.0);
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
        (BankRequestKind::Shop, Instruction::Rights(step)) => {
            // Staff may choose a new shop's number. The caller then requires an account that is opened for the sender's key.
            matches!(**step, rights::Instruction::Grant { account: granted, .. }
                if granted == account || (entry.content.account.is_none() && granted.institution == account.institution))
        }
        (BankRequestKind::Shop, Instruction::RestrictedKey(step)) => {
            let restricted_key::Instruction::Grant(granted, terms) = &**step else { return false };
            *granted == Key { owner: Actor::Institution(account.institution), key }
                && terms.permissions.contains(&Permission::Campaign)
        }
        _ => false,
    }
}

//! Whether the transaction that decided a request carried it out. One member of staff can claim a request's key alone.

use crate::query::Api;
use crate::query::content::BatchReader;
use crate::query::ledger_view::LedgerView;
use crate::query::outcome::postings_of;
use crate::query::request_queue::Entry;
use crate::server::error::{Failure, unreadable};
use syndic_api_schema::bank::{BankRequestKind, cash_account};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::families::restricted_key::{self, Key, Permission};
use syndic_types::families::{hold, key_recovery};
use syndic_types::gift::Receiver;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::payment_record::Leg;
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

pub(super) enum Verdict {
    /// With the account that the sender has got, or that the request named.
    CarriedOut(AccountId),
    NotCarriedOut,
    /// This node lacks a transaction on which the answer depends.
    Unknown,
}

impl Verdict {
    const fn of(is_carried_out: bool, account: AccountId) -> Self {
        if is_carried_out { Self::CarriedOut(account) } else { Self::NotCarriedOut }
    }
}

pub(super) fn judge(
    api: &Api,
    view: &LedgerView<'_>,
    entry: &Entry,
    account: AccountId,
    decision: TransactionId,
) -> Result<Verdict, Failure> {
    let (store, mut batches) = (&api.shared.store, BatchReader::new(api));
    let Some(at) = store.transaction_location(&decision)? else { return Ok(Verdict::Unknown) };
    let Some(signed) = batches.transaction(&decision, &at) else { return Ok(Verdict::Unknown) };
    let (kind, instructions) = (entry.content.kind, &signed.content.instructions);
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
    judge_opening(api, view, account, &own_keys)
}

/// Whether an account was opened for exactly these keys. Its present keys do not tell: the holder may have changed them,
/// and an earlier key may have left a mandate or a standing order that empties the account.
fn judge_opening(api: &Api, view: &LedgerView<'_>, account: AccountId, keys: &KeySet) -> Result<Verdict, Failure> {
    let Some(StateValue::Account(state)) = view.snapshot.get(&StateKey::Account(account))? else {
        return Ok(Verdict::NotCarriedOut);
    };
    // The digest also covers the number of key changes.
    if syndic_ledger::keys_digest(view, Actor::Account(account)).map_err(unreadable)? == Some(keys.digest()) {
        return Ok(Verdict::CarriedOut(account));
    }
    let (store, mut batches) = (&api.shared.store, BatchReader::new(api));
    let height = api.first_height_from(state.opened, &api.heights_kept()?)?;
    if store.block(height)?.is_none_or(|block| block.timestamp != state.opened) {
        return Ok(Verdict::Unknown);
    }
    let receipts = store.receipts(height)?.unwrap_or_default();
    for receipt in receipts.iter().filter(|receipt| matches!(receipt.outcome, Outcome::Applied { .. })) {
        let Some(at) = store.transaction_location(&receipt.transaction)? else { return Ok(Verdict::Unknown) };
        let Some(signed) = batches.transaction(&receipt.transaction, &at) else { return Ok(Verdict::Unknown) };
        if let Some(first) = signed.content.instructions.iter().find_map(|each| opening_keys(account, each)) {
            return Ok(Verdict::of(first == keys, account));
        }
    }
    Ok(Verdict::Unknown)
}

/// The keys with which an instruction opens an account.
fn opening_keys(account: AccountId, instruction: &Instruction) -> Option<&KeySet> {
    match instruction {
        Instruction::AccountOpen { account: opened, keys, .. } if *opened == account => Some(keys),
        Instruction::GiftClaim { to: to @ Receiver::New { keys, .. }, .. } if to.account() == account => Some(keys),
        _ => None,
    }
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

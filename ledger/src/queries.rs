//! Questions about a state that only the rules can answer. They are internal to Syndic's crates, and fail only if the state
//! could not be read.

use crate::context::BlockContext;
use crate::execution::{Execution, authority, rights, staff};
use crate::families::{self, alias};
use crate::state::{Overlay, StateRead, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::alias::Alias;
use syndic_types::families::rights::{Recovery, Shop};
use syndic_types::families::{approvals, restricted_key};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::{Amount, Epoch, Timestamp};
use syndic_types::protocol::{PROTOCOL_NEWEST, ProtocolConfig};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// The digest to which an actor's restricted keys and payouts are bound; none if the actor does not exist.
pub fn keys_digest(state: &impl StateRead, actor: Actor) -> Result<Option<Digest>, Unreadable> {
    authority::keys_digest(&mut Overlay::new(state), actor)
}

/// Whether two officers can approve a request in place of its owner's own keys, under the newest protocol.
pub fn officers_can_approve(terms: &approvals::Terms) -> bool {
    use syndic_types::protocol::{PROTOCOL_NEWEST, ProtocolConfig};
    staff::officers_can_approve(terms, ProtocolConfig::for_version(PROTOCOL_NEWEST))
}

/// Whether a key is void because it is an officer's of a cash account, but not of that account's bank.
pub fn is_dismissed(
    state: &impl StateRead,
    moment: BlockContext,
    key: restricted_key::Key,
) -> Result<bool, Unreadable> {
    staff::is_dismissed(&mut Overlay::new(state), key, moment.now, ProtocolConfig::for_version(moment.protocol))
}

/// An account's grant, if it has not expired and its institution has kept its operator keys.
pub fn valid_shop(state: &impl StateRead, account: AccountId, now: Timestamp) -> Result<Option<Shop>, Unreadable> {
    rights::valid_shop(&mut Overlay::new(state), account, now)
}

/// An account's last key recovery. Before protocol 5, one that has ended leaves no trace.
pub fn last_recovery(state: &impl StateRead, account: AccountId) -> Result<Option<Recovery>, Unreadable> {
    rights::last_recovery(&mut Overlay::new(state), account)
}

/// When a holder's consent to recoveries ends, if it is in force; [`Timestamp::MAX`] unless it was withdrawn.
pub fn consent_until(
    state: &impl StateRead,
    account: AccountId,
    now: Timestamp,
) -> Result<Option<Timestamp>, Unreadable> {
    rights::consent_until(&mut Overlay::new(state), account, now)
}

/// Whether an account has suspended its mandate, standing order or quote with this key.
pub fn is_suspended(state: &impl StateRead, account: AccountId, consent: StateKey) -> Result<bool, Unreadable> {
    authority::is_suspended(&mut Overlay::new(state), account, consent)
}

/// Whether an account was its bank's position, suspense, cash, guarantee or settlement account at a given time.
pub fn was_banks_own(state: &impl StateRead, account: AccountId, time: Timestamp) -> Result<bool, Unreadable> {
    rights::was_banks_own(&mut Overlay::new(state), account, time)
}

/// The active institution that signs for an institution's accounts and assets: itself, or its successor.
pub fn administrator(state: &impl StateRead, code: InstitutionCode) -> Result<Option<InstitutionCode>, Unreadable> {
    authority::administrator(&mut Overlay::new(state), code)
}

/// An institution other than the owner's to which the bank code of an alias belongs.
pub fn foreign_bank_code(
    state: &impl StateRead,
    alias: &Alias,
    owner: Actor,
) -> Result<Option<InstitutionCode>, Unreadable> {
    alias::foreign_bank_code(&mut Overlay::new(state), alias, owner)
}

/// What the next date of a security's distribution needs now, and its limit if one is stored.
pub fn distribution_need(
    state: &impl StateRead,
    now: Timestamp,
    asset: AssetCode,
) -> Result<Option<(Amount, Option<Amount>)>, Unreadable> {
    let moment = BlockContext { now, epoch: Epoch::ZERO, protocol: PROTOCOL_NEWEST, randomness: Digest::ZERO };
    Execution::new(&mut Overlay::new(state), moment, TransactionId(Digest::ZERO), &[])?.distribution_need(asset)
}

/// What an entry reserves: the holding, and the amount.
pub fn reserved_by(value: &StateValue) -> Vec<(AccountId, AssetCode, Amount)> {
    let mut all = Vec::new();
    families::reserved(value, &mut |account, asset, amount| all.push((account, asset, amount)));
    all
}

//! Questions about a state that only the rules can answer. They are internal to Syndic's crates, and fail only if the state
//! could not be read.

use crate::context::BlockContext;
use crate::execution::{Execution, authority, staff};
use crate::families::{self, alias};
use crate::state::{Overlay, StateRead, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::alias::Alias;
use syndic_types::families::approvals;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::{Amount, Epoch, Timestamp};
use syndic_types::protocol::PROTOCOL_NEWEST;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// The digest to which an actor's restricted keys and payouts are bound; none if the actor does not exist.
pub fn keys_digest(state: &impl StateRead, actor: Actor) -> Result<Option<Digest>, Unreadable> {
    authority::keys_digest(&mut Overlay::new(state), actor)
}

/// Whether two officers can approve a request in place of its owner's own keys.
pub fn officers_can_approve(terms: &approvals::Terms) -> bool {
    staff::officers_can_approve(terms)
}

/// Whether an account has suspended its mandate, standing order or quote with this key.
pub fn is_suspended(state: &impl StateRead, account: AccountId, consent: StateKey) -> Result<bool, Unreadable> {
    authority::is_suspended(&mut Overlay::new(state), account, consent)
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

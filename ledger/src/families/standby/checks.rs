//! The invariant and the audit of standbys. They call nothing that execution uses.

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::standby::{Key, State};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Amount;
use syndic_types::signature::PublicKey;
use syndic_types::state::{InstitutionStatus, StateKey, StateValue};

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Standby(state)) = value { Some(state) } else { None }
}

/// A standby's vote key is neither its link key nor the candidate's. A take-over is in a later epoch than the last one, and
/// writes the candidate too.
pub(super) fn keys_stay_apart(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let (StateKey::Standby(Key(code)), Some(after)) = (touched.key, state_of(touched.after)) else { return true };
        let member = change.touched.iter().find_map(|other| match (other.key, other.after) {
            (StateKey::Institution(own), Some(StateValue::Institution(member))) if own == code => Some(member),
            _ => None,
        });
        let last = state_of(touched.before).and_then(|before| before.took_over);
        let is_take_over = after.took_over.is_some() && after.took_over != last;
        let vote_key = after.candidate.vote_key;
        vote_key != after.link_key
            && member.and_then(|member| member.candidate).is_none_or(|own| own.vote_key != vote_key)
            && (!is_take_over || (after.took_over > last && member.is_some()))
    })
}

/// The audit of a state: each standby belongs to an institution with a node, and shares no key that must be unique.
#[derive(Default)]
pub(crate) struct Keys {
    members: BTreeMap<InstitutionCode, Member>,
    standbys: BTreeMap<InstitutionCode, State>,
}

struct Member {
    node_key: Option<PublicKey>,
    vote_key: Option<PublicKey>,
    is_removed: bool,
}

impl Keys {
    fn is_consistent(&self, code: InstitutionCode, standby: &State) -> bool {
        let Some(member) = self.members.get(&code) else { return false };
        let (link_key, vote_key) = (standby.link_key, standby.candidate.vote_key);
        let is_used = self.members.iter().filter(|(_, other)| !other.is_removed).any(|(other_code, other)| {
            let other_link_key = self.standbys.get(other_code).map(|other| other.link_key);
            other.node_key == Some(link_key) || (*other_code != code && other_link_key == Some(link_key))
        });
        // The keys of an institution that has left the roster are free again.
        member.is_removed
            || (member.node_key.is_some()
                && !is_used
                && link_key != vote_key
                && member.vote_key.is_none_or(|own| own != link_key && own != vote_key))
    }
}

impl Audit for Keys {
    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, key: &StateKey, value: &StateValue, _: &mut Vec<Violation>) {
        match (key, value) {
            (StateKey::Institution(code), StateValue::Institution(state)) => {
                let vote_key = state.candidate.map(|candidate| candidate.vote_key);
                let is_removed = state.status == InstitutionStatus::Removed;
                self.members.insert(*code, Member { node_key: state.node_key, vote_key, is_removed });
            }
            (StateKey::Standby(Key(code)), StateValue::Standby(state)) => {
                self.standbys.insert(*code, **state);
            }
            _ => {}
        }
    }

    fn finish(self) -> Vec<Violation> {
        let wrong = self.standbys.iter().filter(|(code, standby)| !self.is_consistent(**code, standby));
        let text = |code: &InstitutionCode| format!("the standby of {code} has no node, or a key that is in use");
        wrong.map(|(code, _)| Violation::Family(text(code))).collect()
    }
}

//! The replay of policies: their terms, pauses, allow-lists and trusted attesters.

use crate::families::replay::{Applied, Entries, Rebuild};
use std::collections::BTreeSet;
use syndic_types::families::policy::{Instruction, Key, Power, State, Terms};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction as Any;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    /// The terms, and whether the asset is paused.
    Policy(Terms, bool),
    /// A holder on the allow-list.
    Allowed,
    Attesters(BTreeSet<InstitutionCode>),
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Policy(instruction) = applied.instruction else { return };
        let key = StateKey::Policy;
        match **instruction {
            Instruction::Declare { asset, terms } => entries.put(key(Key::Policy(asset)), Self::Policy(terms, false)),
            Instruction::Allow { asset, account, is_allowed } => {
                entries.set(key(Key::Holder(asset, account)), is_allowed.then_some(Self::Allowed));
            }
            Instruction::Pause { asset, is_paused } => entries.change(key(Key::Policy(asset)), |facts| {
                if let Self::Policy(_, own) = facts {
                    *own = is_paused;
                }
            }),
            Instruction::Renounce { asset, power } => entries.change(key(Key::Policy(asset)), |facts| {
                let Self::Policy(terms, is_paused) = facts else { return };
                match power {
                    Power::AllowList => terms.has_allow_list = false,
                    Power::Pause => (terms.can_pause, *is_paused) = (false, false),
                    Power::ClawBack => terms.can_claw_back = false,
                }
            }),
            Instruction::Trust { asset, ref attesters } => {
                entries.put(key(Key::Attesters(asset)), Self::Attesters(attesters.iter().copied().collect()));
            }
            Instruction::ClawBack { .. }
            | Instruction::Expire { .. }
            | Instruction::EndReservation { .. }
            | Instruction::Abandon { .. } => {}
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Policy(state) = value else { return None };
        match &**state {
            State::Policy(policy) => Some(Self::Policy(policy.terms, policy.is_paused)),
            State::Holder(holder) => holder.is_allowed.then_some(Self::Allowed),
            State::Attesters(attesters) => Some(Self::Attesters(attesters.iter().copied().collect())),
            State::Page(_) => None,
        }
    }
}

//! The replay of the limits and delays of distributions, and of the securities whose principal can be waiting.
//!
//! Claims are not rebuilt: the event of an unpaid coupon is the same in protocol 3, where it leaves no claim.

use crate::families::replay::Fact::{Known, Unknown};
use crate::families::replay::{Applied, Entries, Fact, Rebuild};
use syndic_types::families::distribution::Instruction;
use syndic_types::families::entitlement::{Key, State};
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    /// For each date and for the last. Unless the payer signs them, they follow from the supply.
    Limits(Fact<(Amount, Amount)>),
    Delay(u64),
    Principal,
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Distribution(instruction) = applied.instruction else { return };
        let key = StateKey::Entitlement;
        match **instruction {
            Instruction::Announce { asset, ref terms } => {
                entries.put(key(Key::Limits(asset)), Self::Limits(Unknown));
                entries.remove(key(Key::Delay(asset)));
                if terms.principal.is_some() {
                    entries.put(key(Key::Principal(asset)), Self::Principal);
                }
            }
            Instruction::Limit { asset, per_date, last_date } => {
                entries.put(key(Key::Limits(asset)), Self::Limits(Known((per_date, last_date))));
            }
            Instruction::Defer { asset, delay } => entries.put(key(Key::Delay(asset)), Self::Delay(delay)),
            Instruction::Cancel { .. } | Instruction::Pay { .. } => {}
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Entitlement(state) = value else { return None };
        match **state {
            State::Limits(limits) => Some(Self::Limits(Known((limits.per_date, limits.last_date)))),
            State::Delay(delay) => Some(Self::Delay(delay)),
            State::Principal(_) => Some(Self::Principal),
            State::Claim(_) => None,
        }
    }

    /// They end with their distribution. The replay keeps at most three for each security.
    fn is_required(&self) -> bool {
        false
    }
}

//! The replay of quotes: their rates, fees and expiry, and what is left of their limits.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Rebuild, digest};
use syndic_types::families::firm_quote;
use syndic_types::families::fx::{Instruction, Key, Quote};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    rate: Digest,
    expires: Timestamp,
    limit: Fact<Amount>,
}

fn quoted(quote: &Quote) -> Facts {
    let rate = digest(&(quote.takes, quote.gives, quote.fee_basis_points, quote.fee));
    Facts { rate, expires: quote.expires, limit: Known(quote.limit) }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        match applied.instruction {
            Any::Fx(instruction) => match **instruction {
                Instruction::Quote { provider, from_asset, to_asset, quote } => {
                    entries.put(StateKey::Fx(Key(from_asset, to_asset, provider)), quoted(&quote));
                }
                Instruction::Withdraw { provider, from_asset, to_asset } => {
                    entries.remove(StateKey::Fx(Key(from_asset, to_asset, provider)));
                }
                Instruction::Pay { .. } => {
                    for (key, given) in applied.conversions() {
                        entries.change(StateKey::Fx(key), |facts| facts.limit = facts.limit.less(given));
                    }
                }
            },
            Any::FirmQuote(instruction) => {
                if let firm_quote::Instruction::Publish { provider, from_asset, to_asset, quote } = **instruction {
                    entries.put(StateKey::Fx(Key(from_asset, to_asset, provider)), quoted(&quote));
                }
            }
            _ => {
                if let Some(StateKey::FirmQuote(firm_quote::Key(from, to, provider))) = applied.ended_reservation() {
                    entries.remove(StateKey::Fx(Key(from, to, provider)));
                }
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        if let StateValue::Fx(state) = value { Some(quoted(&state.quote)) } else { None }
    }

    fn until(&self, _: u64) -> Timestamp {
        self.expires
    }
}

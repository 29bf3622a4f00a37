//! The replay of firm quotes: their providers and expiry, and what they still reserve.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Rebuild};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::firm_quote::{Instruction, Key};
use syndic_types::families::fx;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    provider: AccountId,
    asset: AssetCode,
    expires: Timestamp,
    reserved: Fact<Amount>,
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let key = |from, to, provider| StateKey::FirmQuote(Key(from, to, provider));
        match applied.instruction {
            Any::FirmQuote(instruction) => match **instruction {
                Instruction::Publish { provider, from_asset, to_asset, quote } => {
                    let facts =
                        Self { provider, asset: to_asset, expires: quote.expires, reserved: Known(quote.limit) };
                    entries.put(key(from_asset, to_asset, provider), facts);
                }
                Instruction::Expire { provider, from_asset, to_asset } => {
                    entries.set(key(from_asset, to_asset, provider), None)
                }
            },
            Any::Fx(instruction) => match **instruction {
                // The firm quote has expired or is used up, or this would have been refused.
                fx::Instruction::Quote { provider, from_asset, to_asset, .. }
                | fx::Instruction::Withdraw { provider, from_asset, to_asset } => {
                    entries.remove(key(from_asset, to_asset, provider));
                }
                fx::Instruction::Pay { .. } => {
                    for (fx::Key(from, to, provider), given) in applied.conversions() {
                        let key = key(from, to, provider);
                        let used =
                            entries.remove(key).map(|facts| Self { reserved: facts.reserved.less(given), ..facts });
                        entries.set(key, used.filter(|facts| !matches!(facts.reserved, Known(Amount::ZERO))));
                    }
                }
            },
            _ => {
                if let Some(ended) = applied.ended_reservation() {
                    entries.remove(ended);
                }
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::FirmQuote(state) = value else { return None };
        Some(Self {
            provider: state.provider,
            asset: state.asset,
            expires: state.expires,
            reserved: Known(state.reserved),
        })
    }

    fn is_required(&self) -> bool {
        self.reserved.is_known()
    }
}

//! The replay of assets: their terms, and the holdings that their issuers have frozen.

use crate::families::replay::{Applied, Entries, Rebuild, digest};
use syndic_types::account::FreezeGrade;
use syndic_types::genesis::GenesisAsset;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Asset(Digest),
    Frozen(FreezeGrade),
}

impl Replay {
    /// Takes an asset of the genesis.
    pub(crate) fn found(&mut self, founding: &GenesisAsset) {
        let GenesisAsset { asset, issuer, kind, decimals, name, supply_max, powers } = founding;
        self.put(StateKey::Asset(*asset), Facts::Asset(digest(&(issuer, kind, decimals, name, supply_max, powers))));
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        match applied.instruction {
            Instruction::AssetCreate { asset, issuer, kind, decimals, name, supply_max, powers } => {
                let terms = digest(&(issuer, kind, decimals, name, supply_max, powers));
                entries.put(StateKey::Asset(*asset), Self::Asset(terms));
            }
            Instruction::AssetFreezeHolder { asset, account, grade } => {
                entries.set(StateKey::Holding(*account, *asset), grade.map(Self::Frozen));
            }
            _ => {}
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        match value {
            StateValue::Asset(state) => {
                let terms = (state.issuer, state.kind, state.decimals, &state.name, state.supply_max, state.powers);
                Some(Self::Asset(digest(&terms)))
            }
            StateValue::Holding(state) => state.frozen.map(Self::Frozen),
            _ => None,
        }
    }
}

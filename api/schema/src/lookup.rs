//! What the state tells about an instruction beyond its own fields: the asset of a bare amount, and its decimals.

use syndic_types::asset::AssetCode;
use syndic_types::instruction::Instruction;
use syndic_types::payment_record::References;
use syndic_types::state::{StateKey, StateValue};

/// Reads the state; gives nothing where it can't.
#[derive(Clone, Copy)]
pub struct Lookup<'a>(pub &'a dyn Fn(&StateKey) -> Option<StateValue>);

impl Lookup<'_> {
    /// The decimals of an asset.
    pub fn decimals(&self, asset: AssetCode) -> Option<u8> {
        if let StateValue::Asset(state) = self.0(&StateKey::Asset(asset))? { Some(state.decimals) } else { None }
    }

    /// The references of an instruction's payments.
    pub(crate) fn references(&self, instruction: &Instruction) -> References {
        References::of(instruction, &mut |key| self.0(&key))
    }
}

/// What is known of the payments that an instruction makes.
#[derive(Debug, Clone, Default)]
pub struct Details {
    /// The asset of the amounts that it names without one.
    pub pays_in: Option<AssetCode>,
    /// The asset that it buys.
    pub receives_in: Option<AssetCode>,
    /// The run and the id of its order key.
    pub order: Option<(String, String)>,
    /// The parties' own reference.
    pub end_to_end_id: Option<String>,
    /// The text for the payee.
    pub remittance: Option<String>,
}

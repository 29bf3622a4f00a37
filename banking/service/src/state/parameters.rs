//! The consortium's parameters, and the epochs that callers name.

use crate::failure::{Failure, parsed};
use syndic_api_schema::number::Whole;
use syndic_node_core::context::NodeContext;
use syndic_types::genesis::Parameters;
use syndic_types::numbers::Epoch;
use syndic_types::state::{StateKey, StateValue};

/// The parameters that governance wants.
pub fn parameters(shared: &NodeContext) -> Parameters {
    match shared.store.state(&StateKey::Parameters) {
        Ok(Some(StateValue::Parameters(state))) => state.parameters,
        _ => shared.epoch().terms.parameters,
    }
}

/// The epoch whose validators somebody trusts.
pub fn epoch(since: Option<&str>) -> Result<Epoch, Failure> {
    let since = since.map(|text| parsed::<Whole>("since", text)).transpose()?;
    Ok(since.map_or(Epoch::ZERO, |number| Epoch::new(number.0)))
}

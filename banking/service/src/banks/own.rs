//! The bank whose customers this node serves.

use crate::failure::Failure;
use syndic_api_schema::gateway::PROXY_RECORD;
use syndic_node_core::context::NodeContext;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::state::{StateKey, StateValue};

impl crate::Service {
    /// The node's institution, or the bank that owns its private ledger.
    pub fn bank(&self) -> Result<InstitutionCode, Failure> {
        own_bank(&self.shared, self.gateways.is_some())
    }
}

/// The same as [`crate::Service::bank`]. A ledger is private if its node is configured with gateways.
pub fn own_bank(shared: &NodeContext, is_private: bool) -> Result<InstitutionCode, Failure> {
    // On a shared ledger any member could write such a record, and would then receive this bank's requests.
    if !is_private {
        return Ok(shared.institution);
    }
    for (code, member) in shared.members.present().iter() {
        if member.node_key.is_none()
            && let Some(StateValue::Record(record)) =
                shared.store.state(&StateKey::Record(Actor::Institution(*code), PROXY_RECORD))?
            && let Ok(bank) = record.topic.as_str().parse::<InstitutionCode>()
        {
            return Ok(bank);
        }
    }
    Ok(shared.institution)
}

//! The bank that runs the node, and the keys with which its staff read at the public listener.

use super::Access;
use super::caller::unauthenticated;
use crate::server::error::{Failure, unreadable};
use syndic_api_schema::access::StaffRead;
use syndic_api_schema::gateway::PROXY_RECORD;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_types::families::restricted_key::{Key, Permission};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::state::{StateKey, StateValue};

impl Access {
    /// The node's institution, or the bank that owns its private ledger.
    pub(crate) fn bank(&self, shared: &NodeContext) -> Result<InstitutionCode, Failure> {
        // On a shared ledger any member could write such a record, and would then receive this bank's requests.
        if self.gateways.is_none() {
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

    /// Refuses a key that is neither an operator key nor a valid staff key of this node's bank.
    pub(super) fn check_staff(&self, shared: &NodeContext, read: &StaffRead) -> Result<(), Failure> {
        let (bank, key) = (self.bank(shared)?, read.signature.key().public());
        if read.institution != bank {
            return Err(unauthenticated(format!("this node admits only the staff of {bank}")));
        }
        if let Some(StateValue::Institution(state)) = shared.store.state(&StateKey::Institution(bank))?
            && state.operator.keys.iter().any(|own| own.key == key)
        {
            return Ok(());
        }
        let owner = Actor::Institution(bank);
        let operator = shared.store.with_state(|state| syndic_ledger::keys_digest(state, owner)).map_err(unreadable)?;
        if let Some(StateValue::RestrictedKey(granted)) =
            shared.store.state(&StateKey::RestrictedKey(Key { owner, key }))?
            && Some(granted.granted_by) == operator
            && clock::now() < granted.terms.until
            && granted.terms.permissions.iter().any(|each| matches!(each, Permission::Teller | Permission::Officer))
        {
            return Ok(());
        }
        Err(unauthenticated(format!("the key is not a staff key of {bank}"))
            .with_hint("the bank's operator enrols it with `syndic staff add`"))
    }
}

//! The bank that runs the node, and the keys with which its staff read at the public listener.

use super::Access;
use syndic_api_schema::access::StaffRead;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_service::access::caller::unauthenticated;
use syndic_service::banks::own::own_bank;
use syndic_service::failure::{Failure, unreadable};
use syndic_types::families::restricted_key::{Key, Permission};
use syndic_types::instruction::Actor;
use syndic_types::state::{StateKey, StateValue};

impl Access {
    /// Refuses a key that is neither an operator key nor a valid staff key of this node's bank.
    pub(super) fn check_staff(&self, shared: &NodeContext, read: &StaffRead) -> Result<(), Failure> {
        let (bank, key) = (own_bank(shared, self.gateways.is_some())?, read.signature.key().public());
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

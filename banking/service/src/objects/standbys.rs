//! The standbys of institutions.

use crate::Service;
use crate::failure::Failure;
use std::sync::Arc;
use syndic_api_schema::families::standby::{Standby, Standbys};
use syndic_types::families::standby::Key;
use syndic_types::state::{InstitutionStatus, StateKey, StateValue};

/// Lists the standbys of institutions.
pub async fn list_standbys(service: Arc<Service>) -> Result<Standbys, Failure> {
    let read = |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let members = service.shared.members.present();
        let mut standbys = Vec::new();
        for (code, _) in members.iter().filter(|(_, member)| member.status != InstitutionStatus::Removed) {
            if let Some(StateValue::Standby(state)) = snapshot.get(&StateKey::Standby(Key(*code)))? {
                let mut standby = Standby::new(*code, &state);
                standby.is_swapped = service.shared.is_second_candidate(*code).unwrap_or(state.is_swapped);
                standbys.push(standby);
            }
        }
        Ok(Standbys { standbys })
    };
    service.long_read(read).await
}

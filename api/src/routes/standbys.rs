//! The standbys of institutions.

use super::openapi::Problems;
use crate::query::Api;
use crate::server::error::Failure;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::standby::{STANDBYS, Standby, Standbys};
use syndic_types::families::standby::Key;
use syndic_types::state::{InstitutionStatus, StateKey, StateValue};

/// Lists the standbys of institutions.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = STANDBYS,
    tag = "institutions",
    responses((status = 200, description = "The standbys.", body = Standbys), Problems)
))]
pub(crate) async fn list_standbys(State(api): State<Arc<Api>>) -> Result<Json<Standbys>, Failure> {
    let read = |api: &Api| {
        let (snapshot, members) = (api.shared.store.snapshot()?, api.shared.members.present());
        let mut standbys = Vec::new();
        for (code, _) in members.iter().filter(|(_, member)| member.status != InstitutionStatus::Removed) {
            if let Some(StateValue::Standby(state)) = snapshot.get(&StateKey::Standby(Key(*code)))? {
                let mut standby = Standby::new(*code, &state);
                standby.is_swapped = api.shared.is_second_candidate(*code).unwrap_or(state.is_swapped);
                standbys.push(standby);
            }
        }
        Ok(Standbys { standbys })
    };
    api.long_read(read).await.map(Json)
}

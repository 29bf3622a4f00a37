//! Institutions.

use super::openapi::Problems;
use crate::context::Api;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::institution::{Institution, InstitutionList, InstitutionStatus};
use syndic_api_schema::instruction::weighted_keys;
use syndic_api_schema::number::Whole;
use syndic_api_schema::routes;
use syndic_service::failure::Failure;
use syndic_storage::StatePrefix;
use syndic_types::epoch::EpochTerms;
use syndic_types::institution::InstitutionCode;
use syndic_types::state::{self, InstitutionState, StateKey, StateValue};

/// Lists all institutions.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::INSTITUTIONS,
    tag = "institutions",
    responses((status = 200, description = "All institutions.", body = InstitutionList), Problems)
))]
pub(crate) async fn list_institutions(State(api): State<Arc<Api>>) -> Result<Json<InstitutionList>, Failure> {
    let read = |api: &Api| {
        let (snapshot, epoch) = (api.shared.store.snapshot()?, api.shared.epoch());
        let mut institutions = Vec::new();
        for entry in snapshot.scan(StatePrefix::Institutions, None)? {
            if let (StateKey::Institution(code), StateValue::Institution(state)) = entry? {
                institutions.push(institution(code, &state, &epoch.terms));
            }
        }
        institutions.sort_by(|left, right| left.code.cmp(&right.code));
        Ok(InstitutionList { institutions })
    };
    api.long_read(read).await.map(Json)
}

fn institution(code: InstitutionCode, state: &InstitutionState, terms: &EpochTerms) -> Institution {
    let jailed = terms.jailed.iter().find(|(jailed, _)| *jailed == code);
    Institution {
        code: code.to_string(),
        name: state.name.to_string(),
        status: match state.status {
            state::InstitutionStatus::Active => InstitutionStatus::Active,
            state::InstitutionStatus::Suspended => InstitutionStatus::Suspended,
            state::InstitutionStatus::Removed => InstitutionStatus::Removed,
        },
        threshold: state.operator.threshold,
        operator_keys: weighted_keys(&state.operator),
        node_key: state.node_key.map(|key| key.to_string()),
        vote_key: state.candidate.map(|candidate| candidate.vote_key.to_string()),
        stake: Whole(state.stake.get()),
        approvals: state.approvals.iter().map(ToString::to_string).collect(),
        ready_in: state.ready.map(|ready| Whole(ready.epoch.get())),
        protocol: state.ready.map(|ready| ready.protocol),
        jailed_since: jailed.map(|(_, since)| Whole(since.get())),
        barred_by: state.offence.map(|offence| offence.transaction.to_string()),
    }
}

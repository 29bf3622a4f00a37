//! The validators of the present epoch: by whose stake, who leads next, and who missed its turns; and those of past epochs.

use super::elections::electors;
use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_api_schema::epoch::{EPOCHS, EpochPage, EpochsQuery};
use syndic_api_schema::number::Whole;
use syndic_api_schema::routes;
use syndic_api_schema::validator::{Seats, ValidatorList};
use syndic_consensus::turns::Missed;
use syndic_service::failure::Failure;
use syndic_service::history::epochs;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Epoch;
use syndic_types::numbers::View;
use syndic_types::validator_set::ValidatorSet;

/// How many leaders are named beforehand.
const LEADERS_AHEAD: u64 = 8;

/// Lists the validators.
///
/// Leader slots are counted up to the last executed block, in the same way as for jailing. If validators have declined their
/// leader slots, the answer also has `not_leading`, the list of their institution codes.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::VALIDATORS,
    tag = "institutions",
    responses((status = 200, description = "The validators, by index.", body = ValidatorList), Problems)
))]
pub(crate) async fn list_validators(State(api): State<Arc<Api>>) -> Result<Json<Seats>, Failure> {
    // Many institutions make many shares.
    api.long_read(|api| Ok(seats(api))).await.map(Json)
}

/// Lists the epochs, with their validators' records.
///
/// Leader slots are counted in the same way as for jailing. The list ends where this node's chain begins.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = EPOCHS,
    tag = "institutions",
    params(EpochsQuery),
    responses((status = 200, description = "A page of epochs, newest first.", body = EpochPage), Problems)
))]
pub(crate) async fn list_epochs(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<EpochsQuery>,
) -> Result<Json<EpochPage>, Failure> {
    api.scan(move |api| epochs::page(api, &query)).await.map(Json)
}

pub(crate) fn seats(api: &Api) -> Seats {
    let epoch = api.shared.epoch();
    let set = &epoch.set;
    // The set was elected by the rules of the epoch before its own.
    let before = set.epoch().get().checked_sub(1).and_then(|before| api.shared.store.epoch(Epoch::new(before)).ok()?);
    let protocol = before.as_ref().unwrap_or(&epoch.terms).parameters.protocol;
    let mut list = ValidatorList::in_protocol(protocol, set, &electors(set.epoch(), &api.shared.members.present()));
    list.next_leaders = next_leaders(api, set);
    if let Some(turns) = api.shared.board.turns(set.epoch()) {
        let (all, recent) = (turns.in_epoch(), turns.each());
        for (shown, validator) in list.validators.iter_mut().zip(set.validators()) {
            let of = |turns: &BTreeMap<InstitutionCode, Missed>| {
                turns.get(&validator.institution).copied().unwrap_or_default()
            };
            shown.views_led = Some(Whole(of(&all).turns));
            shown.views_missed = Some(Whole(of(&all).missed));
            shown.recent_missed = Some(Whole(of(&recent).missed));
        }
    }
    Seats::of(list, set)
}

/// Who leads the present view and those after it.
fn next_leaders(api: &Api, set: &ValidatorSet) -> Vec<String> {
    let (head, report) = (api.shared.store.head(), api.shared.board.agreement());
    // Each may still be in the epoch before.
    let executed = if head.epoch == set.epoch() { head.view } else { View::ZERO };
    let agreed = report.filter(|report| report.epoch == set.epoch()).map_or(View::ZERO, |report| report.view);
    let present = agreed.max(executed.saturating_add(1));
    let leader = |ahead: u64| set.get(api.leaders.of(set, present.saturating_add(ahead))?);
    (0..LEADERS_AHEAD).filter_map(leader).map(|leader| leader.institution.to_string()).collect()
}

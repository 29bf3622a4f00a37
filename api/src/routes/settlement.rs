//! Clearings, their queues, reports and tariffs.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::settlement::views::{
    Clearing, CycleReport, OBLIGATIONS, ObligationPage, ObligationsQuery, PointTariff, REPORTS, ReportQuery,
    SETTLEMENT, SettlementQuery, TARIFFS, TariffQuery,
};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::banks::settlement;
use syndic_service::failure::Failure;

/// Returns who owes whom in a clearing, what would settle now, and the liquidity that each member lacks.
///
/// A credential sees the members whose settlement accounts it may see.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = SETTLEMENT,
    tag = "settlement",
    params(SettlementQuery),
    responses((status = 200, description = "The clearing.", body = Clearing), Problems)
))]
pub(crate) async fn get_clearing(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<SettlementQuery>,
) -> Result<Json<Clearing>, Failure> {
    settlement::get_clearing(service, caller, query).await.map(Json)
}

/// Lists a debtor's queued obligations.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = OBLIGATIONS,
    tag = "settlement",
    params(ObligationsQuery),
    responses((status = 200, description = "A page of obligations.", body = ObligationPage), Problems)
))]
pub(crate) async fn list_obligations(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<ObligationsQuery>,
) -> Result<Json<ObligationPage>, Failure> {
    settlement::list_obligations(service, caller, query).await.map(Json)
}

/// Returns the report of one of the last 1,000 cycles.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = REPORTS,
    tag = "settlement",
    params(ReportQuery),
    responses((status = 200, description = "The report.", body = CycleReport), Problems)
))]
pub(crate) async fn get_report(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<ReportQuery>,
) -> Result<Json<CycleReport>, Failure> {
    settlement::get_report(service, caller, query).await.map(Json)
}

/// Returns the tariff at which one kind of points converts to another.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = TARIFFS,
    tag = "settlement",
    params(TariffQuery),
    responses((status = 200, description = "The tariff.", body = PointTariff), Problems)
))]
pub(crate) async fn get_tariff(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<TariffQuery>,
) -> Result<Json<PointTariff>, Failure> {
    settlement::get_tariff(service, query).await.map(Json)
}

//! Clearings, their queues, reports and tariffs.

use super::openapi::Problems;
use crate::access::caller::Caller;
use crate::query::Api;
use crate::query::ledger_view::LedgerView;
use crate::server::error::Failure;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::settlement::views::{
    Clearing, ClearingMember, CycleReport, OBLIGATIONS, ObligationPage, ObligationsQuery, PointTariff,
    QueuedObligation, REPORTS, ReportQuery, SETTLEMENT, SettlementQuery, TARIFFS, TariffQuery,
};
use syndic_api_schema::mirror::Written;
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AssetText, DigestText, InstitutionText};
use syndic_ledger::{Forecast, settlement_preview};
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::asset::AssetCode;
use syndic_types::families::settlement::{self, Key, State as Entry};
use syndic_types::state::{StateKey, StateValue};

/// The most obligations of a page.
const PAGE_MAX: usize = 1_000;

fn entry(snapshot: &StateSnapshot<'_>, key: Key) -> Result<Option<Entry>, Failure> {
    Ok(if let Some(StateValue::Settlement(state)) = snapshot.get(&StateKey::Settlement(key))? {
        Some(*state)
    } else {
        None
    })
}

fn no_clearing(currency: AssetCode) -> Failure {
    Failure::not_found(format!("the issuer of {currency} has not opened a clearing"))
}

fn clearing(snapshot: &StateSnapshot<'_>, currency: AssetCode) -> Result<settlement::Clearing, Failure> {
    if let Some(Entry::Clearing(found)) = entry(snapshot, Key::Clearing(currency))? {
        Ok(found)
    } else {
        Err(no_clearing(currency))
    }
}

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
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<SettlementQuery>,
) -> Result<Json<Clearing>, Failure> {
    let read = move |api: &Api| {
        let (currency, now) = (query.currency.0, clock::now());
        let state = LedgerView::of(api)?;
        let preview = settlement_preview(&state, now, currency).map_err(|error| Failure::failed(error.to_string()))?;
        let (clearing, forecasts) = preview.ok_or_else(|| no_clearing(currency))?;
        let member = |own: Forecast| ClearingMember {
            institution: InstitutionText(own.position.account.institution),
            liquidity: Written::of(&own.liquidity),
            bilaterals: Written::of(&own.member.bilaterals),
            forecast: Written::of(&own.position),
            lacks: Written::of(&own.lacks),
            lacks_alone: Written::of(&own.lacks_alone),
        };
        Ok(Clearing {
            currency: query.currency,
            cycle: Whole(clearing.cycle),
            cutoff: Written::of(&clearing.cutoff.unwrap_or_else(|| clearing.cutoff_after(now))),
            interval: Whole(clearing.interval),
            members: forecasts.into_iter().filter(|own| caller.scope.has(own.position.account)).map(member).collect(),
        })
    };
    api.scan(read).await.map(Json)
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
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<ObligationsQuery>,
) -> Result<Json<ObligationPage>, Failure> {
    let read = move |api: &Api| {
        let (snapshot, currency, debtor) = (api.shared.store.snapshot()?, query.currency.0, query.debtor.0);
        let clearing = clearing(&snapshot, currency)?;
        let sees = |member| clearing.account_of(member).is_some_and(|account| caller.scope.has(account));
        let (mut obligations, mut page): (Vec<QueuedObligation>, _) = (Vec::new(), 0);
        while let Some(Entry::Page(queued)) = entry(&snapshot, Key::Page(currency, debtor, page))? {
            let later = queued.iter().filter(|each| each.number > query.after.unwrap_or_default().0);
            obligations
                .extend(later.filter(|each| sees(debtor) || sees(each.obligation.creditor)).map(QueuedObligation::of));
            if obligations.len() >= PAGE_MAX {
                return Ok(ObligationPage { next: obligations.last().map(|last| last.number), obligations });
            }
            page += 1;
        }
        Ok(ObligationPage { obligations, next: None })
    };
    api.scan(read).await.map(Json)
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
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<ReportQuery>,
) -> Result<Json<CycleReport>, Failure> {
    let read = move |api: &Api| {
        let (snapshot, currency) = (api.shared.store.snapshot()?, query.currency.0);
        let open = clearing(&snapshot, currency)?.cycle;
        let cycle = query.cycle.map_or(open.saturating_sub(1), |cycle| cycle.0);
        let Some(Entry::Report(report)) = entry(&snapshot, Key::Report(currency, cycle))? else {
            return Err(Failure::not_found(format!(
                "there is no such report: cycle {open} of {currency} is open, and the 1,000 before it are kept"
            )));
        };
        Ok(CycleReport {
            currency: query.currency,
            cycle: Whole(cycle),
            closed: Written::of(&report.closed),
            transaction: DigestText(report.transaction.0),
            positions: report.positions.iter().filter(|own| caller.scope.has(own.account)).map(Written::of).collect(),
        })
    };
    api.long_read(read).await.map(Json)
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
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<TariffQuery>,
) -> Result<Json<PointTariff>, Failure> {
    let read = move |api: &Api| {
        let (from, to) = (query.from_asset.0, query.to_asset.0);
        match entry(&api.shared.store.snapshot()?, Key::Tariff(from, to))? {
            Some(Entry::Tariff(currency, tariff)) => {
                Ok(PointTariff { currency: AssetText(currency), tariff: Written::of(&tariff) })
            }
            _ => Err(Failure::not_found(format!("the issuers have no tariff from {from} to {to}"))),
        }
    };
    api.long_read(read).await.map(Json)
}

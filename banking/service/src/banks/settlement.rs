//! Clearings, their queues, reports and tariffs.

use crate::Service;
use crate::access::caller::Caller;
use crate::failure::Failure;
use crate::state::ledger_view::LedgerView;
use std::sync::Arc;
use syndic_api_schema::families::settlement::views::{
    Clearing, ClearingMember, CycleReport, ObligationPage, ObligationsQuery, PointTariff, QueuedObligation,
    ReportQuery, SettlementQuery, TariffQuery,
};
use syndic_api_schema::mirror::Written;
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AssetText, DigestText, InstitutionText};
use syndic_ledger::{Forecast, settlement_preview};
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::settlement::{self, Key, State as Entry};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Clearing`.
const CLEARING_TAG: u8 = 0;
/// The most obligations of a page.
const PAGE_MAX: usize = 1_000;

fn entry(snapshot: &StateSnapshot<'_>, key: Key) -> Result<Option<Entry>, Failure> {
    Ok(if let Some(StateValue::Settlement(state)) = snapshot.get(&StateKey::Settlement(key))? {
        Some(*state)
    } else {
        None
    })
}

/// The settlement accounts in all currencies.
pub(crate) fn settlement_accounts(snapshot: &StateSnapshot<'_>) -> Result<Vec<AccountId>, Failure> {
    let mut accounts = Vec::new();
    for stored in snapshot.scan(syndic_storage::StatePrefix::Of(KeyPrefix::Settlement.then(&CLEARING_TAG)), None)? {
        if let (_, StateValue::Settlement(state)) = stored?
            && let Entry::Clearing(clearing) = *state
        {
            accounts.extend(clearing.members.iter().copied());
        }
    }
    Ok(accounts)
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
pub async fn get_clearing(service: Arc<Service>, caller: Caller, query: SettlementQuery) -> Result<Clearing, Failure> {
    let read = move |service: &Service| {
        let currency = query.currency.0;
        let now = clock::now();
        let state = LedgerView::of(service)?;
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
    service.scan(read).await
}

/// Lists a debtor's queued obligations.
pub async fn list_obligations(
    service: Arc<Service>,
    caller: Caller,
    query: ObligationsQuery,
) -> Result<ObligationPage, Failure> {
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let currency = query.currency.0;
        let debtor = query.debtor.0;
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
    service.scan(read).await
}

/// Returns the report of one of the last 1,000 cycles.
pub async fn get_report(service: Arc<Service>, caller: Caller, query: ReportQuery) -> Result<CycleReport, Failure> {
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let currency = query.currency.0;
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
    service.long_read(read).await
}

/// Returns the tariff at which one kind of points converts to another.
pub async fn get_tariff(service: Arc<Service>, query: TariffQuery) -> Result<PointTariff, Failure> {
    let read = move |service: &Service| {
        let from = query.from_asset.0;
        let to = query.to_asset.0;
        match entry(&service.shared.store.snapshot()?, Key::Tariff(from, to))? {
            Some(Entry::Tariff(currency, tariff)) => {
                Ok(PointTariff { currency: AssetText(currency), tariff: Written::of(&tariff) })
            }
            _ => Err(Failure::not_found(format!("the issuers have no tariff from {from} to {to}"))),
        }
    };
    service.long_read(read).await
}

/// The query for each clearing.
pub(crate) fn all_clearings(service: &Service) -> Result<Vec<SettlementQuery>, Failure> {
    let snapshot = service.shared.store.snapshot()?;
    let mut queries = Vec::new();
    for stored in snapshot.scan(syndic_storage::StatePrefix::Assets, None)? {
        if let (StateKey::Asset(currency), _) = stored?
            && entry(&snapshot, Key::Clearing(currency))?.is_some()
        {
            queries.push(SettlementQuery { currency: syndic_api_schema::text::AssetText(currency) });
        }
    }
    Ok(queries)
}

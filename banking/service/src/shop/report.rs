//! A shop's report for a period.

use super::ledger_lines::LedgerLines;
use super::liabilities::{cards_of, points_of, vouchers_of};
use super::till_lines::TillBooks;
use super::tills::tag_of;
use crate::Service;
use crate::failure::Failure;
use crate::objects::vouchers::asset_of;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::fees::FeesQuery;
use syndic_api_schema::number::Whole;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::shop_report::{ReportGap, ShopLine, ShopLineKind, ShopReport, ShopReportQuery, TillName};
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_node_core::process::clock;
use syndic_rules::period::Zone;
use syndic_rules::sales;
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};

/// A card without a record that is taken back whole within so many milliseconds was removed from an open bill.
const OPEN_BILL_MAX: u64 = 60 * 60_000;

/// Makes a shop's report. The bank store keeps the records of tills for `records_kept` milliseconds. That is none if it
/// may lack those that the bank's other machines have received.
pub async fn get_report(
    service: Arc<Service>,
    query: ShopReportQuery,
    records_kept: Option<u64>,
) -> Result<ShopReport, Failure> {
    let shop = query.account.0;
    let zone: Zone = crate::failure::parsed("time_zone", query.time_zone.as_deref().unwrap_or("UTC"))?;
    let now = clock::now().get();
    let period = sales::period(query.from.as_deref(), query.to.as_deref(), &zone, now)
        .map_err(|error| Failure::malformed(error.to_string()).with_field(error.field))?;
    let mut tills = match TillBooks::read(&service, shop, period.clone(), None).await {
        Err(failure) if failure.0.code == ProblemKind::NotReady => TillBooks::lacking(),
        read => read?,
    };
    let read = move |service: &Service| {
        let first = period.start.max(service.account_state(shop)?.opened.get());
        if records_kept.is_none_or(|kept| first < now.saturating_sub(kept)) {
            tills.gaps.insert(ReportGap::TillRecords);
        }
        let ledger = LedgerLines::new(service, shop)?;
        let mut lines = merged(ledger.of_period(&period)?, tills.take_lines().collect(), &period);
        let points = points_of(service, shop, ledger.heights(&period)?)?;
        tills.gaps.extend(ledger.is_incomplete.get().then_some(ReportGap::History));
        tills.names.extend(ledger.tills.names.into_iter().map(|(key, name)| (tag_of(&key.to_string()), name)));

        let mut report = ShopReport::default();
        report.cards = cards_of(service, shop, &lines)?;
        report.vouchers = vouchers_of(service, shop)?;
        report.points = points;
        let (step, starts) = sales::steps(&period, &zone);
        let owing = report.cards.iter().filter(|card| card.owed != "0").filter_map(|card| card.currency.parse().ok());
        for asset in lines.iter().map(|line| line.asset.0).chain(owing).collect::<BTreeSet<AssetCode>>() {
            let fees = add_fees(service, (shop, asset), &period, &mut lines)?;
            tills.gaps.extend(fees.is_none().then_some(ReportGap::Fees));
            let own: Vec<&ShopLine> = lines.iter().filter(|line| line.asset.0 == asset).collect();
            let mut totals = sales::totals(&own, fees, &starts);
            let state = asset_of(service, asset)?;
            totals.asset = asset.to_string();
            totals.name = state.name.to_string();
            totals.decimals = state.decimals;
            totals.is_currency = state.kind == AssetKind::Currency;
            let cards = report.cards.iter().filter(|card| card.currency == totals.asset);
            totals.cards_owed = cards.filter_map(|card| card.owed.parse::<u128>().ok()).sum::<u128>().to_string();
            report.totals.push(totals);
        }
        report.totals.sort_by_key(|totals| !totals.is_currency);
        report.from = Whole(period.start);
        report.until = Whole(period.end);
        report.time_zone = zone.name;
        report.step = step;
        report.gaps = tills.gaps.into_iter().collect();
        report.closes = tills.closes.into_values().rev().filter(|close| period.contains(&close.until.0)).collect();
        for (till, name) in tills.names {
            let mut named = TillName::default();
            named.till = till;
            named.name = name;
            report.tills.push(named);
        }
        report.line_count = u32::try_from(lines.len()).unwrap_or(u32::MAX);
        report.lines = lines.into_iter().rev().take(query.lines.unwrap_or(0) as usize).collect();
        Ok(report)
    };
    service.scan(read).await
}

/// The lines of a period, oldest first. A till's record takes the place of the ledger's line for a card that both have.
fn merged(mut ledger: Vec<ShopLine>, recorded: Vec<ShopLine>, period: &Range<u64>) -> Vec<ShopLine> {
    use ShopLineKind::{CardCancelled, CardSold, CardUnrecorded};
    let by_card = |lines: &[ShopLine], kind: ShopLineKind| -> BTreeMap<String, (u64, u64)> {
        let own = lines.iter().filter(|line| line.kind == kind);
        own.filter_map(|line| Some((line.code.clone()?, (line.time.0, line.amount.0)))).collect()
    };
    let sold = by_card(&recorded, CardSold);
    let cancelled_at_till = by_card(&recorded, CardCancelled);
    let issued = by_card(&ledger, CardUnrecorded);
    let cancelled = by_card(&ledger, CardCancelled);
    let was_removed = |card: &String| {
        let is_undone = |((start, value), (end, left)): (&(u64, u64), &(u64, u64))| {
            value == left && end.saturating_sub(*start) <= OPEN_BILL_MAX
        };
        !sold.contains_key(card) && issued.get(card).zip(cancelled.get(card)).is_some_and(is_undone)
    };
    ledger.retain(|line| match (line.kind, &line.code) {
        (CardUnrecorded, Some(card)) => !sold.contains_key(card) && !was_removed(card),
        (CardCancelled, Some(card)) => !cancelled_at_till.contains_key(card) && !was_removed(card),
        _ => true,
    });
    ledger.extend(recorded.into_iter().filter(|line| period.contains(&line.time.0)));
    ledger.sort_by_key(|line| line.time.0);
    ledger
}

/// The fee of each of a period's payments, and the negative credit of each refund.
fn fees_of(
    service: &Service,
    (shop, asset): (AccountId, AssetCode),
    period: &Range<u64>,
) -> Result<BTreeMap<String, i128>, Failure> {
    let mut fees = BTreeMap::new();
    let mut query = FeesQuery {
        account: AccountText(shop),
        asset: AssetText(asset),
        from: Some(Whole(period.start)),
        until: Some(Whole(period.end)),
        arrears: None,
        after: None,
    };
    loop {
        let page = service.fees(&query)?;
        for line in page.lines.into_iter().filter(|line| period.contains(&line.time.0)) {
            fees.insert(line.payment, if line.returns.is_some() { -1 } else { 1 } * i128::from(line.fee.0));
        }
        if page.next.is_none() {
            return Ok(fees);
        }
        query.after = page.next;
    }
}

/// Fills in what the lines in an asset add to sales, and gives the period's fees if they are known.
fn add_fees(
    service: &Service,
    (shop, asset): (AccountId, AssetCode),
    period: &Range<u64>,
    lines: &mut [ShopLine],
) -> Result<Option<i128>, Failure> {
    let fees = match fees_of(service, (shop, asset), period) {
        Err(failure) if failure.0.code == ProblemKind::Failed => return Err(failure),
        read => read.ok(),
    };
    for line in lines.iter_mut().filter(|line| line.asset.0 == asset) {
        let Some(gross) = sales::gross_of(line) else { continue };
        let fee = fees.as_ref().map(|fees| fees.get(&line.id).copied().unwrap_or(0));
        line.gross = Some(gross.to_string());
        line.fee = fee.map(|fee| fee.to_string());
        line.net = fee.map(|fee| (gross - fee).to_string());
    }
    Ok(fees.map(|fees| fees.values().sum()))
}

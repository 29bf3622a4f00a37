//! Which of a customer's vouchers can pay a request, and what is left for money.

use crate::Service;
use crate::failure::{Failure, parsed, unreadable};
use crate::objects::checkouts::{checkout_of, no_request};
use crate::objects::vouchers::asset_of;
use crate::state::ledger_view::LedgerView;
use std::sync::Arc;
use syndic_api_schema::number::Whole;
use syndic_api_schema::tenders::{PaymentPlan, PaymentPlanQuery, VOUCHERS_PER_PAYMENT_MAX};
use syndic_ledger::voucher_availability;
use syndic_node_core::process::clock;
use syndic_rules::tenders::{Held, split};
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::checkout::{Kind, own_sale_number};
use syndic_types::request::PaymentRequest;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::sale_digest;

/// The most holdings of a customer that are read.
const HOLDINGS_MAX: usize = 2_000;

fn invalid(reason: impl std::fmt::Display) -> Failure {
    Failure::malformed(format!("vouchers: {reason}")).with_field("vouchers")
}

/// The customer's vouchers that a request's payee can redeem now.
fn usable(
    service: &Service,
    view: &LedgerView<'_>,
    customer: AccountId,
    request: &PaymentRequest,
) -> Result<Vec<Held>, Failure> {
    let moment = service.shared.epoch().moment(clock::now().max(view.snapshot.head().timestamp));
    let mut all = Vec::new();
    for entry in view.snapshot.scan(StatePrefix::HoldingsOf(customer), None)?.take(HOLDINGS_MAX) {
        let (StateKey::Holding(_, asset), StateValue::Holding(holding)) = entry? else { continue };
        let Some(StateValue::VoucherTerms(kind)) = view.snapshot.get(&StateKey::VoucherTerms(asset))? else { continue };
        let available = holding.available;
        if available.is_zero() || kind.terms.currency != request.asset || !kind.terms.redeemers.contains(&request.to) {
            continue;
        }
        let found = voucher_availability(view, moment, asset, Some(customer), available).map_err(unreadable)?;
        if found.is_some_and(|found| found.shops.contains(&(request.to, None))) {
            all.push(Held { asset, name: asset_of(service, asset)?.name.to_string(), terms: kind.terms, available });
        }
    }
    Ok(all)
}

/// Says how a customer's chosen vouchers and money pay a request.
pub async fn plan_payment(service: Arc<Service>, query: PaymentPlanQuery) -> Result<PaymentPlan, Failure> {
    let codes = query.vouchers.as_deref().unwrap_or_default().split(',').filter(|code| !code.is_empty());
    let chosen = codes.map(|code| parsed::<AssetCode>("vouchers", code)).collect::<Result<Vec<_>, _>>()?;
    if chosen.len() > VOUCHERS_PER_PAYMENT_MAX {
        return Err(invalid(format_args!("at most {VOUCHERS_PER_PAYMENT_MAX} can pay one request")));
    }
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let id = query.request.0;
        let Some(StateValue::Request(state)) = view.snapshot.get(&StateKey::Request(id))? else {
            return Err(no_request());
        };
        let request = &state.request;
        let amount = request.amount.unwrap_or_default();
        let mut plan = PaymentPlan::default();
        plan.accepts_vouchers = checkout_of(&view.snapshot, id)?.is_some_and(|own| own.kind == Kind::WithVouchers);
        if !plan.accepts_vouchers && !chosen.is_empty() {
            return Err(invalid("the shop accepts only money for this request"));
        }
        let held = if plan.accepts_vouchers { usable(service, &view, query.account.0, request)? } else { Vec::new() };
        plan.usable = held.iter().filter_map(|each| split(amount, vec![each]).ok()?.0.pop()).collect();
        let find = |asset: &AssetCode| {
            let found = held.iter().find(|each| each.asset == *asset);
            found.ok_or_else(|| invalid(format_args!("the customer has no {asset} that this shop can redeem now")))
        };
        let (parts, money) = split(amount, chosen.iter().map(find).collect::<Result<_, _>>()?).map_err(invalid)?;
        plan.parts = parts;
        plan.money = Whole(money.get());
        // Another sale with the same number would count against this one.
        let mut reference = request.reference.as_str().parse().ok().filter(|_| !request.reference.as_str().is_empty());
        if let Some(number) = &reference
            && view.snapshot.get(&StateKey::Sale(request.to, sale_digest(number)))?.is_some()
        {
            reference = None;
        }
        plan.sale = reference.unwrap_or_else(|| own_sale_number(id)).to_string();
        Ok(plan)
    };
    service.long_read(read).await
}

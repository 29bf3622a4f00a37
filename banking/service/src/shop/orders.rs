//! A shop's orders: at most one link of an order can be paid.
//!
//! Each link claims the next of the order's idempotency keys, so of two transactions that follow one link only one is applied. That
//! transaction also cancels the link if it is open, which the ledger refuses once it is paid.

use super::invalid;
use super::ledger_lines::Content;
use super::refund_parts::{Parts, money_left};
use super::refund_plan::{deliveries, find, status_of_return};
use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::failure::Failure;
use crate::history::missing::missing_history;
use crate::objects::checkouts::{CheckoutReader, checkout_of};
use crate::source::NodeSource;
use crate::statuses::other_banks::other_banks;
use crate::statuses::tracking::Tracker;
use http::StatusCode;
use std::sync::Arc;
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;
use syndic_api_schema::duplicates::LACKS_HISTORY_STATUS;
use syndic_api_schema::families::checkout::orders::{
    CheckoutPlan, CheckoutPlanQuery, ORDER_BYTES_MAX, ShopOrder, ShopOrderQuery, ShopOrderStatus,
};
use syndic_api_schema::families::checkout::{Checkout, CheckoutKind, CheckoutStatus};
use syndic_api_schema::families::idempotency::IdempotencyKeyText;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::PaymentStatus;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::text::PaymentText;
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::codec::Text;
use syndic_types::families::checkout::{self, Kind};
use syndic_types::families::{hold, idempotency, mandate};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Actor, Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::request::RequestState;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;
use syndic_types::used_keys::find_claim;

/// How many links an order can have while keys are remembered.
const LINKS_MAX: u16 = 256;
/// A link that has fewer milliseconds left, and less than half of its time, is replaced instead of being given out again.
const USEFUL_TIME: u64 = 60_000;

/// What the state has of an order.
struct Links {
    newest: Option<(PaymentId, RequestState)>,
    /// None if all keys are in use.
    next_key: Option<IdempotencyKeyText>,
}

fn links(snapshot: &StateSnapshot<'_>, account: AccountId, order: &str) -> Result<Links, Failure> {
    if !(1..=ORDER_BYTES_MAX).contains(&order.len()) {
        return Err(invalid("order", format_args!("expected 1 to {ORDER_BYTES_MAX} bytes, got {}", order.len())));
    }
    let name = hash::hash_of(Context::Name, &("shop order", order)).to_string();
    let key = |number: u16| format!("order:{name:.40}:{}", number % LINKS_MAX).parse().unwrap_or_default();
    let mut used = Vec::new();
    // The first keys expire first, so a gap does not end the list.
    for number in 0..LINKS_MAX {
        let found = find_claim(idempotency::Key::of(Actor::Account(account), &key(number)), |key| snapshot.get(key))?;
        if let Some(StateValue::Idempotency(claim)) = found
            && snapshot.head().timestamp < claim.until
        {
            used.push((number, claim.transaction));
        }
    }
    let is_free = |number: u16| used.iter().all(|(other, _)| *other != number % LINKS_MAX);
    let Some(&(last, transaction)) = used.iter().find(|(number, _)| is_free(number + 1)).or(used.last()) else {
        return Ok(Links { newest: None, next_key: Some(IdempotencyKeyText(key(0))) });
    };
    let next_key = is_free(last + 1).then(|| IdempotencyKeyText(key(last + 1)));
    // It follows the cancellation, if there is one.
    for instruction in 0..=1 {
        let id = PaymentId { transaction, instruction };
        if let Some(StateValue::Request(state)) = snapshot.get(&StateKey::Request(id))?
            && state.request.to == account
        {
            return Ok(Links { newest: Some((id, *state)), next_key });
        }
    }
    Err(invalid("order", format_args!("transaction {transaction} claimed its key without creating a request")))
}

/// The offset from UTC, in minutes, at which no day of the coming year begins after its midnight in a time zone.
fn earliest_offset(zone: &str, now: Timestamp) -> Result<i16, Failure> {
    let unknown = || invalid("time_zone", format_args!("expected an IANA name such as Europe/Berlin, not {zone:?}"));
    let found = jiff::tz::TimeZone::get(zone).map_err(|_| unknown())?;
    let offset = |week: u64| {
        let time = jiff::Timestamp::from_millisecond(now.saturating_add(week * 7 * DAY).get().try_into().ok()?).ok()?;
        i16::try_from(found.to_offset(time).seconds() / 60).ok()
    };
    (0..=53).filter_map(offset).max().ok_or_else(unknown)
}

fn kind_of(service: &Service, query: &CheckoutPlanQuery) -> Result<Kind, Failure> {
    let arrears = query.arrears.unwrap_or(0);
    if usize::from(arrears) > mandate::ARREARS_MAX {
        return Err(invalid("arrears", format_args!("expected at most {} periods", mandate::ARREARS_MAX)));
    }
    let protocol = service.shared.epoch().terms.parameters.protocol;
    let accepts_vouchers = query.accept_vouchers == Some(true);
    let offer =
        checkout::Instruction::Offer { payee: query.account.0, kind: Kind::WithVouchers, return_url: Text::default() };
    let since = Instruction::from(offer).since();
    match (query.hold_for, &query.period, &query.time_zone) {
        _ if accepts_vouchers && protocol < since => Err(invalid(
            "accept_vouchers",
            format_args!("it needs protocol {since}, but protocol {protocol} is in force"),
        )),
        (None, None, None) if accepts_vouchers && arrears == 0 => Ok(Kind::WithVouchers),
        _ if accepts_vouchers => Err(invalid("accept_vouchers", "only a payment can accept vouchers")),
        (.., None) if arrears > 0 => Err(invalid("arrears", "it needs `time_zone`")),
        (None, None, None) => Ok(Kind::Payment),
        (Some(lasts), None, None) => Ok(Kind::Hold { lasts: lasts.0 }),
        (None, Some(period), None) => Ok(Kind::Mandate { period: period.0 }),
        (None, Some(_), Some(_)) if !ProtocolConfig::for_version(protocol).checkouts_change_plans => {
            Err(invalid("time_zone", format_args!("it needs protocol 6, but protocol {protocol} is in force")))
        }
        (None, Some(period), Some(zone)) => {
            Ok(Kind::Subscription { period: period.0, utc_offset: earliest_offset(zone, clock::now())?, arrears })
        }
        (Some(_), ..) => Err(invalid("hold_for", "a checkout asks for a hold or for a mandate, not both")),
        (None, None, Some(_)) => Err(invalid("time_zone", "it needs `period`")),
    }
}

/// Whether an open link is what the shop asks for, and lasts long enough to be used.
fn fits(
    snapshot: &StateSnapshot<'_>,
    (id, state): &(PaymentId, RequestState),
    query: &CheckoutPlanQuery,
    kind: Kind,
) -> Result<bool, Failure> {
    let (request, offered) = (&state.request, checkout_of(snapshot, *id)?);
    let left = request.until.since(clock::now());
    Ok(left >= USEFUL_TIME.min(request.until.since(state.created) / 2)
        && (request.asset, request.amount.map(|amount| amount.get())) == (query.asset.0, Some(query.amount.0))
        && request.reference == query.reference.0
        && request.note.as_str() == query.note.as_ref().map_or("", |note| note.0.as_str())
        && offered.as_ref().map_or(Kind::Payment, |own| own.kind) == kind
        && offered.as_ref().map_or("", |own| own.return_url.as_str())
            == query.return_url.as_ref().map_or("", |url| url.0.as_str()))
}

/// Whether a link reserved money, and its hold has ended without a capture.
fn is_released(snapshot: &StateSnapshot<'_>, checkout: &Checkout, state: &RequestState) -> Result<bool, Failure> {
    let is_held = checkout.status == CheckoutStatus::Done && checkout.kind == CheckoutKind::Hold;
    let hold = if is_held { hold_of(snapshot, checkout, state)? } else { None };
    Ok(hold.is_some_and(|own| own.last_capture.is_none() && own.status != hold::Status::Open))
}

/// Says what a shop has to send so that its order has one payable link with these terms.
pub async fn plan_checkout(
    service: Arc<Service>,
    query: CheckoutPlanQuery,
    public_url: Option<String>,
) -> Result<CheckoutPlan, Failure> {
    let read = move |service: &Service| -> Result<CheckoutPlan, Failure> {
        let kind = kind_of(service, &query)?;
        let mut plan = CheckoutPlan::default();
        plan.needs_link = true;
        plan.utc_offset = if let Kind::Subscription { utc_offset, .. } = kind { Some(utc_offset) } else { None };
        let Some(order) = &query.order else { return Ok(plan) };
        let snapshot = service.shared.store.snapshot()?;
        let Links { newest, next_key } = links(&snapshot, query.account.0, order)?;
        if let Some(link @ (id, state)) = &newest {
            let reader = CheckoutReader { service, snapshot: &snapshot, public_url: public_url.as_deref() };
            let checkout = reader.read(*id, state)?;
            let is_open = checkout.status == CheckoutStatus::Open;
            if is_open && clock::now() >= state.request.until {
                // It can no longer be cancelled, but a block that is on its way may pay it.
                return Err(Failure::new(
                    ProblemKind::NotReady,
                    "the order's link is expiring: ask again after the next block",
                ));
            }
            let is_released = is_released(&snapshot, &checkout, state)?;
            if is_released && matches!(kind, Kind::Hold { .. }) && state.request.reference == query.reference.0 {
                return Err(invalid(
                    "reference",
                    "the order's hold has ended unpaid, and a new hold needs another reference",
                ));
            }
            plan.needs_link = (checkout.status != CheckoutStatus::Done || is_released)
                && !(is_open && fits(&snapshot, link, &query, kind)?);
            plan.cancels = (is_open && plan.needs_link).then_some(PaymentText(*id));
            plan.checkout = Some(checkout);
        }
        if plan.needs_link {
            let too_many =
                || invalid("order", format_args!("it has had {LINKS_MAX} links: cancel the last, and use a new order"));
            plan.key = Some(next_key.ok_or_else(too_many)?);
        }
        Ok(plan)
    };
    service.long_read(read).await
}

/// The state of an order, with what was paid and refunded.
pub async fn get_order(
    service: Arc<Service>,
    caller: Caller,
    query: ShopOrderQuery,
    public_url: Option<String>,
) -> Result<ShopOrder, Failure> {
    let (shop, scope) = (query.account.0, caller.scope.clone());
    let read = move |service: &Service| {
        let order = read_order(service, &scope, shop, &query.order, public_url.as_deref())?;
        // Only a refund from a private ledger can be on its way, or come back.
        let Some(id) = order.payment.as_deref().filter(|_| order.refundable.0 > 0) else { return Ok((order, None)) };
        if other_banks(service)?.is_none() {
            return Ok((order, None));
        }
        let (content, payment) = find(service, id, |payee| payee == shop)?;
        let money = payment.map(|payment| money_left(service, &payment, content.time)).transpose()?.flatten();
        Ok::<_, Failure>((order, money))
    };
    let (mut order, money) = service.long_read(read).await?;
    let source = NodeSource::new(service.clone(), caller.clone());
    let Some(all) = deliveries(&source, money.as_ref()).await? else { return Ok(order) };
    let add_undelivered = move |service: &Service| {
        let mut returned = all.came_back().iter().map(|back| back.amount.0).fold(0, u64::saturating_add);
        let mut pending = 0_u64;
        for (id, amount) in all.sent().into_iter().filter_map(|sent| Some((sent.record_id()?, sent.amount.0))) {
            match status_of_return(service, &caller.scope, id.instruction.transaction)? {
                PaymentStatus::Pending => pending = pending.saturating_add(amount),
                PaymentStatus::InSuspense => returned = returned.saturating_add(amount),
                _ => {}
            }
        }
        (order.refund_pending, order.refund_returned) = (Whole(pending), Whole(returned));
        order.refundable = Whole(order.refundable.0.saturating_sub(pending));
        Ok(order)
    };
    service.long_read(add_undelivered).await
}

/// The same without the refunds that have not arrived.
pub(super) fn read_order(
    service: &Service,
    scope: &Scope,
    shop: AccountId,
    name: &str,
    public_url: Option<&str>,
) -> Result<ShopOrder, Failure> {
    let snapshot = service.shared.store.snapshot()?;
    let mut order = ShopOrder::default();
    let Some((id, state)) = links(&snapshot, shop, name)?.newest else { return Ok(order) };
    let checkout = CheckoutReader { service, snapshot: &snapshot, public_url }.read(id, &state)?;
    order.status = match (checkout.status, checkout.kind) {
        (CheckoutStatus::Open, _) => ShopOrderStatus::Open,
        (CheckoutStatus::Done, CheckoutKind::Mandate) => ShopOrderStatus::Authorised,
        (CheckoutStatus::Done, _) => match add_parts(service, &checkout, &state, &mut order)? {
            Some(status) => status,
            None => add_amounts(service, &snapshot, scope, (&checkout, &state), &mut order)?,
        },
        _ => ShopOrderStatus::Unpaid,
    };
    order.checkout = Some(checkout);
    Ok(order)
}

fn lacks_history(service: &Service) -> Failure {
    let missing = missing_history(&service.shared.store).ok().flatten().map(|missing| missing.to_string());
    Failure::malformed(missing.unwrap_or_else(|| "this node lacks the order's payment or its refunds".to_owned()))
        .with_status(StatusCode::from_u16(LACKS_HISTORY_STATUS).unwrap_or(StatusCode::BAD_REQUEST))
        .with_hint(MISSING_HISTORY_HINT)
}

/// Fills in the amounts of a paid order, and gives its status. None if vouchers cannot have paid a part of it: the order does
/// not accept them, or a customer of another bank paid it.
fn add_parts(
    service: &Service,
    checkout: &Checkout,
    state: &RequestState,
    order: &mut ShopOrder,
) -> Result<Option<ShopOrderStatus>, Failure> {
    if checkout.accepts_vouchers != Some(true) {
        return Ok(None);
    }
    let paying: PaymentId =
        checkout.payment.as_deref().and_then(|id| id.parse().ok()).ok_or_else(|| lacks_history(service))?;
    let content = Content::read(service, paying.transaction)?.ok_or_else(|| lacks_history(service))?;
    if !matches!(content.instruction(paying), Some(Instruction::RequestPay { .. })) {
        return Ok(None);
    }
    let shop = state.request.to;
    let payment = content.payments.iter().find(|each| each.id.instruction == paying && each.beneficiary == Some(shop));
    let Some(parts) = Parts::of(service, shop, &content, (paying, payment))? else { return Ok(None) };
    // Only the history tells whether a refund to another bank has arrived.
    if let Some((money, gateway)) = parts.money.as_ref().zip(other_banks(service)?)
        && gateway.is_proxy(money.original.payer)
    {
        return Ok(None);
    }
    let left = parts.left();
    order.payment = Some(paying.to_string());
    order.paid = checkout.amount.unwrap_or_default();
    order.refunded = Whole(order.paid.0.saturating_sub(left));
    order.refundable = Whole(syndic_rules::tenders::refundable(&parts.all));
    Ok(Some(if left == 0 { ShopOrderStatus::Refunded } else { ShopOrderStatus::Paid }))
}

/// Fills in the amounts of an order whose payment or hold is done, and gives its status.
fn add_amounts(
    service: &Service,
    snapshot: &StateSnapshot<'_>,
    scope: &Scope,
    (checkout, state): (&Checkout, &RequestState),
    order: &mut ShopOrder,
) -> Result<ShopOrderStatus, Failure> {
    let mut paying: Option<PaymentId> = checkout.payment.as_deref().and_then(|id| id.parse().ok());
    let transaction: TransactionId = if checkout.kind == CheckoutKind::Hold {
        let hold = hold_of(snapshot, checkout, state)?.ok_or_else(|| lacks_history(service))?;
        order.held = Whole(hold.left().get());
        paying = None;
        match hold.last_capture {
            Some((transaction, _)) => transaction,
            None if hold.status == hold::Status::Open => return Ok(ShopOrderStatus::Authorised),
            None => return Ok(ShopOrderStatus::Released),
        }
    } else {
        paying.ok_or_else(|| lacks_history(service))?.transaction
    };
    let mut tracker = Tracker::new(service, scope)?;
    let place = tracker.place_of(transaction)?.ok_or_else(|| lacks_history(service))?;
    tracker.note_lacking(place.0..snapshot.head().height.saturating_add(1))?;
    let found = tracker.gross_payments(transaction, false)?.into_iter().find(|each| match paying {
        Some(id) => each.instruction == id,
        None => {
            let parties =
                [&each.payment.originator, &each.payment.beneficiary].map(|own| Some(own.as_ref()?.0.to_string()));
            each.payment.kind == PaymentRecordKind::Hold
                && each.payment.end_to_end_id == checkout.reference
                && parties == [checkout.payer.clone(), Some(checkout.to.clone())]
        }
    });
    let found = found.filter(|_| tracker.missing_through.is_none()).ok_or_else(|| lacks_history(service))?;
    order.payment = Some(found.instruction.to_string());
    order.paid = found.payment.amount;
    order.refunded = found.payment.returned.unwrap_or_default();
    order.refundable = Whole(order.paid.0.saturating_sub(order.refunded.0));
    Ok(if order.refundable.0 == 0 { ShopOrderStatus::Refunded } else { ShopOrderStatus::Paid })
}

fn hold_of(
    snapshot: &StateSnapshot<'_>,
    checkout: &Checkout,
    state: &RequestState,
) -> Result<Option<hold::Hold>, Failure> {
    let payer = checkout.payer.as_deref().and_then(|payer| payer.parse().ok());
    let Some((payer, reference)) = payer.zip(state.request.reference.as_str().parse().ok()) else { return Ok(None) };
    let id = hold::HoldId { payer, payee: state.request.to, reference };
    let Some(StateValue::Hold(found)) = snapshot.get(&StateKey::Hold(id.key()))? else { return Ok(None) };
    Ok(if let hold::State::Hold(hold) = *found { Some(hold) } else { None })
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::time_text::parse_utc;

    #[test]
    fn the_days_of_a_subscription_begin_at_the_earlier_of_a_zone_s_two_midnights() {
        let offset = |zone| earliest_offset(zone, parse_utc("2027-01-15T12:00:00Z").unwrap()).ok();
        let zones = ["Europe/Berlin", "America/New_York", "Asia/Kolkata", "Australia/Sydney", "Berlin"];
        assert_eq!(zones.map(offset), [Some(120), Some(-240), Some(330), Some(660), None]);
    }
}

//! The orders of a file that go from a private ledger to customers of other banks.
//!
//! Such an order keeps the outcome `paid` or `paid before` only if the gateway says that its payment is settled.

use super::accounts::Accounts;
use super::orders::Order;
use super::outcome::Outcome;
use super::paid::Payments;
use crate::submission::outbound::not_opened;
use crate::terminal::failure::Failure;
use crate::terminal::output;
use crate::terminal::progress::Progress;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_client::api::families::mandate::COLLECTIONS_QUERY;
use syndic_client::api::gateway::GatewayInfo;
use syndic_client::api::order::{ORDERS_QUERY_MAX, OrderQuery, OrderState, OrdersAnswer, OrdersRequest};
use syndic_client::api::routes::ORDERS_QUERY;
use syndic_client::client::{Client, ClientError};
use syndic_client::outbound::Delivery;
use syndic_types::account::AccountId;
use syndic_types::instruction::PaymentId;

/// How many payees are opened between two reports of progress.
const PAYEES_PER_STEP: usize = 128;

/// The account that an order credits.
pub(crate) fn credited(order: &Order) -> AccountId {
    order.debit.as_ref().map_or(order.payee, |debit| debit.to)
}

/// Opens the proxy accounts that the orders credit, unless they are known to exist. Gives a warning if that fails for
/// accounts which the credential may not read: the ledger then refuses the orders to those that are missing.
pub(crate) async fn open_payees(
    client: &Client,
    accounts: &Accounts,
    orders: &[(usize, &Order)],
    timeout: Duration,
) -> Result<Option<String>, Failure> {
    let (mut missing, mut hidden) = (BTreeMap::new(), BTreeMap::new());
    for (_, order) in orders.iter().filter(|(_, order)| accounts.pays_other_bank(order)) {
        let payee = credited(order);
        if accounts.new_payees.contains(&payee) {
            missing.insert(payee, order.payer);
        } else if accounts.hidden.contains(&payee) {
            hidden.insert(payee, order.payer);
        }
    }
    open(client, missing, timeout).await.map_err(|error| not_opened(error.into()))?;
    let failed = open(client, hidden, timeout).await.err();
    Ok(failed
        .map(|error| format!("orders to new payees at other banks will be refused until they can be added: {error}")))
}

async fn open(client: &Client, payers: BTreeMap<AccountId, AccountId>, timeout: Duration) -> Result<(), ClientError> {
    if payers.is_empty() {
        return Ok(());
    }
    let parties: Vec<(AccountId, AccountId)> = payers.into_iter().map(|(payee, payer)| (payer, payee)).collect();
    let progress = Progress::start(parties.len() as u64, "payees added");
    for some in parties.chunks(PAYEES_PER_STEP) {
        client.open_payees(some, timeout).await.inspect_err(|_| progress.finish())?;
        progress.advance(some.len() as u64);
    }
    progress.finish();
    Ok(())
}

/// Waits for the orders that were paid to proxy accounts, and changes the outcomes of those that are not settled. `known`
/// has the payments of some orders; the others are found by their keys.
pub(crate) async fn follow(
    (payments, gateway): (&Payments<'_>, &GatewayInfo),
    (orders, known): (&[Order], &[(usize, PaymentId)]),
    outcomes: &mut BTreeMap<usize, Outcome>,
    timeout: Duration,
) {
    let mut paid: Vec<(usize, &Order)> = Vec::new();
    for (place, order) in orders.iter().enumerate().filter(|(_, order)| gateway.is_proxy(credited(order))) {
        if matches!(outcomes.get(&place), Some(Outcome::Paid { .. } | Outcome::PaidBefore { .. })) {
            paid.push((place, order));
        }
    }
    let mut ids: BTreeMap<usize, PaymentId> = known.iter().copied().collect();
    let unnamed: Vec<(usize, &Order)> = paid.iter().copied().filter(|(place, _)| !ids.contains_key(place)).collect();
    let reason = match identify(payments, &unnamed, outcomes, &mut ids).await {
        Ok(()) => "the node does not name its payment".to_owned(),
        Err(error) => format!("its state cannot be read: {error}"),
    };
    let (mut places, mut deliveries) = (Vec::new(), Vec::new());
    for (place, order) in paid {
        if let Some(id) = ids.get(&place) {
            places.push(place);
            deliveries.push(Delivery::new((*id).into(), credited(order)));
        } else if let Some(outcome) = outcomes.get_mut(&place) {
            unsettle(outcome, format!("pending ({reason})"), None);
        }
    }
    if !deliveries.is_empty() && !timeout.is_zero() {
        output::note(format_args!("note:  waiting for the outcomes of {} orders to other banks", deliveries.len()));
    }
    payments.client.await_deliveries(&mut deliveries, timeout).await;
    for (place, delivery) in places.iter().zip(&deliveries) {
        if let Some(outcome) = outcomes.get_mut(place) {
            take(outcome, delivery);
        }
    }
}

/// Adds the payment that has each order's key, if it is in the transaction that the order's outcome names.
async fn identify(
    payments: &Payments<'_>,
    orders: &[(usize, &Order)],
    outcomes: &BTreeMap<usize, Outcome>,
    ids: &mut BTreeMap<usize, PaymentId>,
) -> Result<(), ClientError> {
    let route = if orders.iter().any(|(_, order)| order.debit.is_some()) { COLLECTIONS_QUERY } else { ORDERS_QUERY };
    let heights = orders.iter().filter_map(|(place, _)| outcomes.get(place)?.paid()?.1);
    payments.client.require_height(heights.max().unwrap_or_default());
    for some in orders.chunks(ORDERS_QUERY_MAX) {
        let queries = some.iter().map(|(_, order)| OrderQuery {
            payer: order.payer.to_string(),
            run: payments.run.to_string(),
            id: order.id.to_string(),
        });
        let request = OrdersRequest { orders: queries.collect() };
        let answer: OrdersAnswer = payments.client.query(route, &request).await?;
        for ((place, order), state) in some.iter().zip(&answer.orders) {
            let found = outcomes.get(place).and_then(|outcome| payment_of(order, outcome, state));
            ids.extend(found.map(|id| (*place, id)));
        }
    }
    Ok(())
}

fn payment_of(order: &Order, outcome: &Outcome, state: &OrderState) -> Option<PaymentId> {
    let (transaction, _) = outcome.paid()?;
    if state.id != order.id.as_str() || state.transaction.as_deref() != Some(&*transaction) {
        return None;
    }
    Some(PaymentId { transaction: transaction.parse().ok()?, instruction: state.instruction? })
}

fn take(outcome: &mut Outcome, delivery: &Delivery) {
    if !delivery.is_settled() {
        unsettle(outcome, delivery.to_string(), delivery.reason().map(|reason| reason.as_str().into()));
    }
}

/// Makes a paid order a returned one if there is a reason code, and otherwise a pending one.
fn unsettle(outcome: &mut Outcome, detail: String, code: Option<Box<str>>) {
    let Some((transaction, height)) = outcome.paid() else { return };
    *outcome = match code {
        Some(code) => Outcome::Returned { transaction, height, detail, code },
        None => Outcome::InTransit { transaction, height, detail },
    };
}

#[cfg(test)]
mod tests {
    use super::super::report::{sum_up, write_result};
    use super::super::status_report::Results;
    use super::*;
    use syndic_client::api::gateway::{OutboundPayment, OutboundState};
    use syndic_types::numbers::Amount;

    fn order(line: usize) -> Order {
        Order {
            line,
            id: line.to_string().parse().unwrap(),
            payer: "AB11-1001".parse().unwrap(),
            payee: "CD23-2002".parse().unwrap(),
            asset: "EUR".parse().unwrap(),
            amount: Amount::new(100),
            remittance: None,
            end_to_end_id: None,
            debit: None,
            execution: None,
            payee_name: None,
        }
    }

    fn paid() -> Outcome {
        Outcome::Paid { transaction: "11".repeat(32).into(), height: Some(7) }
    }

    fn outcome(order: &Order, state: OutboundState) -> Outcome {
        let id = format!("{}:1", "11".repeat(32)).parse().unwrap();
        let mut answer = OutboundPayment::queued(id, order.payer, order.payee, order.asset, order.amount);
        (answer.state, answer.reason_code) = (state, Some("AC04".to_owned()));
        let (mut delivery, mut outcome) = (Delivery::new(id, order.payee), paid());
        delivery.answer = Some(answer);
        take(&mut outcome, &delivery);
        outcome
    }

    #[test]
    fn only_a_settled_order_is_paid_in_the_summary_the_result_file_and_the_status_report() {
        let orders = [order(2), order(3), order(4)];
        let states = [OutboundState::Settled, OutboundState::Sent, OutboundState::Returned];
        let outcomes: BTreeMap<usize, Outcome> =
            orders.iter().zip(states).map(|(order, state)| outcome(order, state)).enumerate().collect();
        let summary = sum_up(&orders, &outcomes, &|_| 2);
        assert_eq!((summary.paid, summary.pending, summary.in_transit, summary.undelivered), (1, 1, 1, 1));
        assert_eq!((summary.totals["CD"].as_str(), summary.amounts["returned"].as_str()), ("1.00", "1.00"));

        let path = std::env::temp_dir().join(format!("syndic-other-banks-{}", std::process::id()));
        write_result(&path, &orders, &outcomes, &BTreeMap::new(), &|_| 2).unwrap();
        let result = std::fs::read_to_string(&path).unwrap();
        let returned = BTreeMap::new();
        let results = Results { run: "r", orders: &orders, outcomes: &outcomes, returned: &returned, faults: &[] };
        results.write(&path, None).unwrap();
        let report = std::fs::read_to_string(&path).unwrap();
        std::fs::remove_file(&path).unwrap();
        let names: Vec<&str> = result.lines().skip(1).filter_map(|line| line.split(',').nth(6)).collect();
        assert_eq!(names, ["paid", "pending", "returned"]);
        let statuses: Vec<&str> = report.split("<TxSts>").skip(1).map(|rest| &rest[..4]).collect();
        assert_eq!(statuses, ["ACSC", "PDNG", "RJCT"]);
        assert!(report.contains("<Cd>AC04</Cd>") && report.contains("<GrpSts>PDNG</GrpSts>"), "{report}");
    }

    #[test]
    fn a_key_that_another_transaction_used_does_not_name_the_payment_of_an_order() {
        let check = |id: &str, byte: &str| {
            let state = serde_json::json!({"payer": "AB11-1001", "run": "r", "id": id, "is_paid": true,
                "transaction": byte.repeat(32), "instruction": 5});
            payment_of(&order(2), &paid(), &serde_json::from_value(state).unwrap()).map(|id| id.instruction)
        };
        assert_eq!([check("2", "11"), check("2", "22"), check("3", "11")], [Some(5), None, None]);
    }
}

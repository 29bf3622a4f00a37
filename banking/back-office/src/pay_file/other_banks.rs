//! The orders of a file that go from a private ledger to customers of other banks.
//!
//! Such an order keeps the outcome `paid` or `paid before` only if the gateway says that its payment is settled.

use super::accounts::Accounts;
use super::orders::Order;
use super::outcome::Outcome;
use super::paid::Payments;
use crate::failure::Failure;
use crate::feedback;
use crate::feedback::Progress;
use crate::outbound::{not_opened, pays_internal_account};
use crate::tables::formulas::unguard;
use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;
use syndic_client::api::order::{ORDERS_QUERY_MAX, OrderState};
use syndic_client::client::{Client, ClientError};
use syndic_client::interbank::Reason;
use syndic_client::outbound::Delivery;
use syndic_types::account::AccountId;
use syndic_types::instruction::PaymentId;

/// How many payees are opened between two reports of progress.
const PAYEES_PER_STEP: usize = 128;
/// How many rows an error names.
const ROWS_NAMED: usize = 5;

/// The account that an order credits.
pub fn credited(order: &Order) -> AccountId {
    order.parties().1
}

/// The first of some rows, each with the account that it credits.
fn rows<'a>(orders: impl Iterator<Item = &'a Order>) -> String {
    let mut orders = orders.map(|order| format!("line {} ({})", order.line, credited(order)));
    let named = orders.by_ref().take(ROWS_NAMED).collect::<Vec<_>>().join(", ");
    match orders.count() {
        0 => named,
        more => format!("{named} and {more} more"),
    }
}

/// Refuses a customer's orders to the position or suspense account. The node does not check the lines of a payout.
pub async fn check_internal_payees(client: &Client, orders: &[&Order]) -> Result<(), Failure> {
    let mut found: Vec<&Order> =
        orders.iter().copied().filter(|order| pays_internal_account(order.payer, credited(order))).collect();
    if found.is_empty() {
        return Ok(());
    }
    let bank = client.gateway().await?.map(|gateway| gateway.bank.0);
    found.retain(|order| Some(credited(order).institution) == bank);
    if found.is_empty() {
        return Ok(());
    }
    let rows = rows(found.into_iter());
    Err(Failure::usage(format!("{rows}: customers cannot pay the bank's position or suspense account"))
        .hint("correct or remove these rows; no new payment was made"))
}

/// Opens the proxy accounts that the orders credit, unless they are known to exist. Gives a warning if that fails for
/// accounts which the credential may not read: the ledger then refuses the orders to those that are missing.
pub async fn open_payees(
    client: &Client,
    accounts: &Accounts,
    orders: &[(usize, &Order)],
    timeout: Duration,
) -> Result<Option<String>, Failure> {
    let mut missing = BTreeMap::new();
    let mut hidden = BTreeMap::new();
    for (_, order) in orders.iter().filter(|(_, order)| accounts.pays_other_bank(order)) {
        let payee = credited(order);
        if accounts.new_payees.contains(&payee) {
            missing.insert(payee, order.payer);
        } else if accounts.hidden.contains(&payee) {
            hidden.insert(payee, order.payer);
        }
    }
    if let Err(error) = open(client, missing, timeout).await {
        let new = orders.iter().map(|(_, order)| *order).filter(|order| accounts.new_payees.contains(&credited(order)));
        return Err(not_opened(error.into()).hint(format!(
            "new payees need the bank's gateway: {}. Run the command again when it answers, or remove these rows \
             to pay the others now",
            rows(new)
        )));
    }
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

/// Waits for the orders that were paid to proxy accounts or as deposits, and changes the outcomes of those that are not settled. `known`
/// has the payments of some orders; the others are found by their keys.
pub async fn follow(
    (payments, accounts): (&Payments<'_>, &Accounts),
    (orders, known): (&[Order], &[(usize, PaymentId)]),
    outcomes: &mut BTreeMap<usize, Outcome>,
    timeout: Duration,
) {
    let mut paid: Vec<(usize, &Order)> = Vec::new();
    for (place, order) in
        orders.iter().enumerate().filter(|(_, order)| accounts.pays_other_bank(order) || order.is_deposit())
    {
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
    let mut places = Vec::new();
    let mut deliveries = Vec::new();
    for (place, order) in paid {
        if let Some(id) = ids.get(&place) {
            places.push(place);
            deliveries.push(Delivery::new((*id).into(), credited(order)).through(order.shown(credited(order))));
        } else if let Some(outcome) = outcomes.get_mut(&place) {
            unsettle(outcome, format!("pending ({reason})"), None);
        }
    }
    if !deliveries.is_empty() && !timeout.is_zero() {
        feedback::note(format_args!("note:  waiting for the outcomes of {} orders to other banks", deliveries.len()));
    }
    payments.client.await_deliveries(&mut deliveries, timeout).await;
    for (place, delivery) in places.iter().zip(&deliveries) {
        if let Some(outcome) = outcomes.get_mut(place) {
            take(outcome, delivery);
        }
    }
}

/// Gives pending orders the final outcome that an earlier result file has for the same order and transaction. A settled
/// or returned payment never becomes pending again, even if no gateway can say so now.
pub fn keep_final(result: &Path, orders: &[Order], outcomes: &mut BTreeMap<usize, Outcome>) {
    let mut pending: BTreeMap<(String, String), (usize, Option<u64>)> = BTreeMap::new();
    for (place, outcome) in &*outcomes {
        if let (Outcome::InTransit { transaction, height, .. }, Some(order)) = (outcome, orders.get(*place)) {
            pending.insert((order.id.to_string(), transaction.to_string()), (*place, *height));
        }
    }
    // Reading a pipe would block.
    if pending.is_empty() || !result.is_file() {
        return;
    }
    let Ok(mut reader) = csv::Reader::from_path(result) else { return };
    let headings = reader.headers().cloned().unwrap_or_default();
    let columns = ["order", "outcome", "transaction", "detail"].map(|name| headings.iter().position(|own| own == name));
    for row in reader.records().map_while(Result::ok) {
        let [id, name, transaction, detail] =
            columns.map(|column| unguard(column.and_then(|place| row.get(place)).unwrap_or_default()));
        let Some(&(place, height)) = pending.get(&(id, transaction.clone())) else { continue };
        let outcome = match name.as_str() {
            "paid" | "paid before" => Outcome::PaidBefore { transaction: transaction.into(), height },
            "returned" => {
                let word = detail.split(' ').skip_while(|word| *word != "with").nth(1);
                let reason = word.and_then(|word| word.parse::<Reason>().ok()).unwrap_or(Reason::MS03);
                Outcome::Returned { transaction: transaction.into(), height, detail, code: reason.as_str().into() }
            }
            _ => continue,
        };
        outcomes.insert(place, outcome);
    }
}

/// Adds the payment that has each order's key, if it is in the transaction that the order's outcome names.
async fn identify(
    payments: &Payments<'_>,
    orders: &[(usize, &Order)],
    outcomes: &BTreeMap<usize, Outcome>,
    ids: &mut BTreeMap<usize, PaymentId>,
) -> Result<(), ClientError> {
    let heights = orders.iter().filter_map(|(place, _)| outcomes.get(place)?.paid()?.1);
    payments.client.require_height(heights.max().unwrap_or_default());
    for some in orders.chunks(ORDERS_QUERY_MAX) {
        for ((place, order), state) in some.iter().zip(&payments.states(some).await?) {
            let found = outcomes.get(place).and_then(|outcome| payment_of(order, outcome, state));
            ids.extend(found.map(|id| (*place, id)));
        }
    }
    Ok(())
}

fn payment_of(order: &Order, outcome: &Outcome, state: &OrderState) -> Option<PaymentId> {
    let (transaction, _) = outcome.paid()?;
    if state.id != order.key_id() || state.transaction.as_deref() != Some(&*transaction) {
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
    use super::super::report::{ResultFile, sum_up, write_result};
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
            routed: None,
            declared: None,
        }
    }

    fn paid() -> Outcome {
        Outcome::Paid { transaction: "11".repeat(32).into(), height: Some(7) }
    }

    fn outcome(order: &Order, state: OutboundState) -> Outcome {
        let id = format!("{}:1", "11".repeat(32)).parse().unwrap();
        let mut answer = OutboundPayment::queued(id, order.payer, order.payee, order.asset, order.amount);
        answer.state = state;
        answer.reason_code = Some("AC04".to_owned());
        let mut delivery = Delivery::new(id, order.payee);
        let mut outcome = paid();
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
        write_result(&path, &orders, &outcomes, &ResultFile::default(), &|_| 2).unwrap();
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
    fn a_final_outcome_of_the_same_transaction_is_kept_while_no_gateway_answers() {
        let orders = [order(2), order(3), order(4), order(5)];
        let states = [OutboundState::Settled, OutboundState::Returned, OutboundState::Sent, OutboundState::Settled];
        let before: BTreeMap<usize, Outcome> =
            orders.iter().zip(states).map(|(order, state)| outcome(order, state)).enumerate().collect();
        let path = std::env::temp_dir().join(format!("syndic-keep-final-{}", std::process::id()));
        write_result(&path, &orders, &before, &ResultFile::default(), &|_| 2).unwrap();
        let unknown = |byte: &str| Outcome::InTransit {
            transaction: byte.repeat(32).into(),
            height: Some(7),
            detail: "pending".to_owned(),
        };
        let mut now: BTreeMap<usize, Outcome> = ["11", "11", "11", "22"].map(unknown).into_iter().enumerate().collect();
        keep_final(&path, &orders, &mut now);
        std::fs::remove_file(&path).unwrap();
        assert_eq!((now[&0].paid(), &now[&1]), (paid().paid(), &before[&1]));
        assert_eq!((&now[&2], &now[&3]), (&unknown("11"), &unknown("22")));
    }

    #[test]
    fn an_error_names_the_first_rows_with_their_accounts() {
        let orders: Vec<Order> = (2..9).map(order).collect();
        assert_eq!(rows(orders.iter().take(1)), "line 2 (CD23-2002)");
        assert!(rows(orders.iter()).ends_with("line 6 (CD23-2002) and 2 more"));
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

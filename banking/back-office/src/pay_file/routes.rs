//! The orders that leave the ledger: their routes, and the names, addresses and remittance information that go with them.

use super::columns::Fault;
use super::input::Input;
use super::orders::refused_as;
use super::orders::{Order, Routed};
use crate::failure::Failure;
use crate::review::{self, Plan};
use crate::sending::send_all;
use crate::signing_key::SigningKey;
use crate::signing_key::secret_of;
use futures::{StreamExt, TryStreamExt};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use syndic_client::api::payment_details::{PartyAddress, PaymentDetails, files};
use syndic_client::api::review::{Finding, PlannedPayment};
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::client::Client;
use syndic_client::routing::{Route, check_details, transfer_of};
use syndic_iso20022::particulars::{self, Address, Particulars};
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::instruction::Instruction;

/// How many pages of details are on their way at once.
const PAGES_AT_ONCE: usize = 8;

fn address(parts: Address) -> PartyAddress {
    let mut own = PartyAddress::default();
    [own.street, own.building, own.post_code, own.town, own.country, own.other] = parts;
    own
}

/// Adds what a message says beyond its row. Says whether it left out mere information, which an older gateway cannot read.
fn complete(order: &mut Order, mut found: Particulars, reads_v2: bool) -> Result<bool, String> {
    let Some(Routed { route, details, .. }) = order.routed.as_deref_mut() else { return Ok(false) };
    let text = order.remittance.as_ref().map_or("", Text::as_str);
    let is_partial = found.prepare(text, reads_v2).map_err(|fault| fault.to_string())?;
    if route.is_deposit() {
        details.payer_name = found.debtor_name;
        details.payer_address = address(found.debtor_address);
    }
    details.payee_address = address(found.creditor_address);
    details.ultimate_payer = found.ultimate_debtor;
    details.ultimate_payee = found.ultimate_creditor;
    details.remittance = found.unstructured;
    details.structured_remittance = found.structured;
    details.further_elements = found.further;
    Ok(is_partial)
}

/// Finds the route to each debtor on another ledger, and makes a fault of each direct debit that cannot be pulled.
async fn route_debits(client: &Client, orders: &mut Vec<Order>, faults: &mut Vec<Fault>) -> Result<(), Failure> {
    let debtors = orders.iter().filter(|order| order.debit.is_some()).map(|order| (order.payee, order.asset));
    let routes = client.routes(debtors.collect()).await?;
    let mut takes_pulls = BTreeMap::new();
    for (debtor, _) in routes.keys() {
        if let Entry::Vacant(unknown) = takes_pulls.entry(debtor.institution) {
            unknown.insert(client.takes_pulls(*debtor).await?);
        }
    }
    orders.retain_mut(|order| {
        let debtor = order.payee;
        let Some((debit, route)) = order.debit.as_mut().zip(routes.get(&(debtor, order.asset))) else { return true };
        let (code, reason) = if takes_pulls.get(&debtor.institution) != Some(&true) {
            (
                "no_mandate",
                format!("{debtor} is in a core banking system, so it has no mandate: send it a payment request"),
            )
        } else if debit.to != order.payer {
            ("mandate_other_payee", format!("{debtor} is on another ledger, so only the creditor itself can be paid"))
        } else {
            debit.pull = Some(route.clone());
            return true;
        };
        faults.push(refused_as(code, Fault::on_line(order.line, "", reason)));
        false
    });
    Ok(())
}

/// Makes a fault of each credit transfer that its review stops. Gives all findings.
pub(super) async fn review_transfers(
    client: &Client,
    orders: &mut Vec<Order>,
    faults: &mut Vec<Fault>,
) -> Result<Vec<Finding>, Failure> {
    let parties = |order: &Order| order.debit.is_none().then_some((order.payer, order.payee, order.asset));
    let distinct = Vec::from_iter(orders.iter().filter_map(parties).collect::<BTreeSet<_>>());
    let planned =
        |&(payer, payee, asset)| PlannedPayment::new(AccountText(payer), AccountText(payee), AssetText(asset));
    let plan = Plan { payments: distinct.iter().map(planned).collect(), ..Plan::default() };
    let mut stops = BTreeMap::new();
    let mut findings = review::findings(client, &plan).await?;
    for finding in &mut findings {
        // The index is among the distinct payments, which the reader does not know.
        let payment = finding.payment.take().and_then(|index| distinct.get(index as usize));
        if let Some(payment) = payment.filter(|_| finding.stops()) {
            stops.insert(*payment, review::text(finding));
        }
    }
    orders.retain(|order| {
        let stop = parties(order).and_then(|payment| stops.get(&payment));
        stop.map(|reason| faults.push(Fault::on_line(order.line, "", reason))).is_none()
    });
    Ok(findings)
}

/// Finds the routes of orders, which must be in the file's order. One whose details cannot arrive whole becomes a fault.
/// With `opens_accounts`, a missing account is to be opened on this ledger. Gives warnings.
pub async fn assign(
    client: &Client,
    input: &Input<'_>,
    (orders, faults): (&mut Vec<Order>, &mut Vec<Fault>),
    ibans: &BTreeMap<AccountId, String>,
    opens_accounts: bool,
) -> Result<Vec<String>, Failure> {
    route_debits(client, orders, faults).await?;
    let mut payees = BTreeSet::new();
    payees.extend(orders.iter().filter(|order| order.debit.is_none()).map(|order| (order.payee, order.asset)));
    let routes = client.routes(payees).await?;
    if routes.is_empty() {
        return Ok(Vec::new());
    }
    if routes.values().any(|route| *route == Route::Proxy { has_details: false }) {
        let warning = "names, addresses, purposes, tax data and structured remittance information reach other banks only from protocol 5 on";
        return Ok(orders
            .iter()
            .find(|order| order.payee_name.is_some() || input.message().is_some())
            .map(|_| warning.to_owned())
            .into_iter()
            .collect());
    }
    for order in orders.iter_mut() {
        let may_open = opens_accounts && !ibans.contains_key(&order.payee);
        let route = routes.get(&(order.payee, order.asset)).filter(|route| !(may_open && route.is_deposit()));
        order.routed = route.map(|route| {
            let mut details = PaymentDetails::default();
            order.payee_name.as_deref().unwrap_or_default().clone_into(&mut details.payee_name);
            details.payee_iban = ibans.get(&order.payee).cloned().unwrap_or_default();
            Box::new(Routed { route: route.clone(), details, secret: None, blinding: None })
        });
    }
    let mut reasons = BTreeMap::new();
    let mut ignored = None;
    if let Some(message) = input.message() {
        let directory = client.directory().await?;
        let take = |line: usize, found: Particulars| {
            let place = orders.binary_search_by_key(&line, |order| order.line).ok();
            let Some(order) = place.and_then(|place| orders.get_mut(place)).filter(|order| order.routed.is_some())
            else {
                return;
            };
            let reads_v2 = [order.payer, order.payee]
                .iter()
                .all(|own| directory.reads_v2(own.institution) || !directory.has_gateway(own.institution));
            let reads_v2 = reads_v2 || order.is_deposit();
            match complete(order, found, reads_v2) {
                Ok(is_partial) => ignored = ignored.or(is_partial.then_some(line)),
                Err(reason) => reasons.extend([(line, reason)]),
            }
        };
        particulars::read(message.xml.reader().map_err(Failure::usage)?, take).map_err(Failure::usage)?;
    }
    orders.retain(|order| {
        let Some(routed) = &order.routed else { return true };
        let checked = check_details(&transfer_of(order.payout_line(&Text::default())), &routed.details);
        let Some(reason) = reasons.remove(&order.line).or(checked.err().map(|error| error.to_string())) else {
            return true;
        };
        faults.push(Fault::on_line(order.line, "", format!("it would not reach the payee's bank whole: {reason}")));
        false
    });
    let warn = |line: usize| {
        let place = input.place(line);
        format!("{place}: Purp, CtgyPurp, RltdRmtInf and the parties' ids are sent only between upgraded gateways")
    };
    Ok(ignored.map(warn).into_iter().collect())
}

/// Gives each deposit the secret of its payer's signers.
pub fn seal_with(orders: &mut [Order], signers: &BTreeMap<AccountId, Vec<SigningKey>>) -> Result<(), Failure> {
    let payers: BTreeSet<AccountId> =
        orders.iter().filter(|order| order.is_deposit()).map(|order| order.payer).collect();
    let mut secrets = BTreeMap::new();
    for (payer, keys) in signers.iter().filter(|(payer, _)| payers.contains(payer)) {
        secrets.extend(secret_of(keys)?.map(|secret| (*payer, secret)));
    }
    for order in orders {
        if let Some(routed) = &mut order.routed {
            routed.secret = secrets.get(&order.payer).copied();
        }
    }
    Ok(())
}

/// Puts the details of a payout's lines on the ledger, and gives the instructions with which the payout names them.
pub async fn publish<'a>(
    client: &Client,
    (payer, keys): (AccountId, &[SigningKey]),
    orders: impl Iterator<Item = &'a Order> + Clone,
    patience: Duration,
) -> Result<Vec<Instruction>, Failure> {
    if orders.clone().filter_map(|order| order.routed.as_ref()).all(|routed| routed.details.is_empty()) {
        return Ok(Vec::new());
    }
    let lines = orders.map(|order| order.routed.as_ref().map(|routed| routed.details.clone()).unwrap_or_default());
    let pages = files::pages(payer, lines).map_err(|error| Failure::usage(error).hint("split the file"))?;
    let send = async |(first, page): (usize, Vec<Instruction>)| {
        Ok::<_, Failure>((first, send_all(client, keys, page, patience).await?.id.parse().map_err(Failure::usage)?))
    };
    let sent: Vec<(usize, syndic_types::transaction::TransactionId)> =
        futures::stream::iter(pages).map(send).buffered(PAGES_AT_ONCE).try_collect().await?;
    files::index(payer, &sent).map_err(Failure::usage)
}

//! The outcomes of a private ledger's payments to other banks, for reports.
//!
//! The ledger lists such a payment as paid once the payer is debited. Its outcome comes from the gateway or, where the
//! gateway does not report it, from the gateway's bookings on the proxy account.

use crate::search_index::when_indexed;
use crate::terminal::failure::Failure;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_client::api::gateway::{GatewayInfo, OutboundId};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage, PaymentRecord};
use syndic_client::api::text::AccountText;
use syndic_client::client::{Client, ClientError};
use syndic_client::interbank::private_ledger::{position_account, suspense_account};
use syndic_client::interbank::{Reason, Uetr};
use syndic_client::outbound::Delivery;
use syndic_types::account::AccountId;
use syndic_types::transaction::TransactionId;

/// The outcome of a payment to another bank.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// With the state in words.
    Pending(String),
    Settled,
    Returned(Reason),
    /// It was returned, and the suspense account holds it instead of the payer.
    InSuspense(Reason),
    /// The gateway does not report it, and its bookings cannot be read.
    Unknown,
}

/// Outcomes by the payment's id.
pub(crate) type Outcomes = BTreeMap<String, Outcome>;

fn parties(record: &PaymentRecord) -> Option<(AccountId, AccountId)> {
    Some((record.originator.as_ref()?.0, record.beneficiary.as_ref()?.0))
}

/// Whether a payment between these accounts goes to another bank. The gateway's own bookings do not.
pub(crate) fn leaves(gateway: &GatewayInfo, payer: AccountId, payee: AccountId) -> bool {
    gateway.is_proxy(payee) && !gateway.is_proxy(payer) && payer != position_account(gateway.bank.0)
}

pub(crate) fn is_outgoing(gateway: &GatewayInfo, record: &PaymentRecord) -> bool {
    parties(record).is_some_and(|(payer, payee)| leaves(gateway, payer, payee))
}

/// The wanted payments of a query.
pub(crate) async fn search(
    client: &Client,
    query: BookingsQuery,
    is_wanted: impl Fn(&PaymentRecord) -> bool,
) -> Result<Vec<PaymentRecord>, ClientError> {
    let (mut query, mut found) = (BookingsQuery { limit: Some(BOOKINGS_LIMIT_MAX), ..query }, Vec::new());
    loop {
        let page = when_indexed(|| client.fetch::<PaymentPage>(PAYMENTS, &query)).await?;
        found.extend(page.payments.into_iter().filter(&is_wanted));
        query.after = page.next;
        if query.after.is_none() {
            return Ok(found);
        }
    }
}

/// An account's payments from a time on; none if they cannot be read, as with a customer's credential.
async fn books_of(client: &Client, account: AccountId, from: Option<Whole>) -> Vec<PaymentRecord> {
    let query = BookingsQuery { account: Some(AccountText(account)), from, ..BookingsQuery::default() };
    search(client, query, |_| true).await.unwrap_or_default()
}

/// The first word of the gateway's booking is the reason code, or the id of a settled payment.
fn first_word(record: &PaymentRecord) -> Option<&str> {
    record.remittance.as_deref()?.split(' ').next()
}

fn reason_of(record: &PaymentRecord) -> Reason {
    first_word(record).and_then(|code| code.parse().ok()).unwrap_or(Reason::MS03)
}

/// The payments whose amounts are in suspense, by UETR, with the reasons for their returns.
pub(crate) type Held = BTreeMap<String, Reason>;

/// What the suspense account holds, as far as the credential can see.
pub(crate) async fn in_suspense(client: &Client, gateway: &GatewayInfo, from: Option<Whole>) -> Held {
    still_held(gateway, &books_of(client, suspense_account(gateway.bank.0), from).await)
}

fn transaction_of(record: &PaymentRecord) -> Option<TransactionId> {
    record.record_id().map(|id| id.instruction.transaction)
}

/// The transactions in which an account is debited.
fn debiting(account: AccountId, books: &[PaymentRecord]) -> BTreeSet<TransactionId> {
    books.iter().filter(|record| record.originator == Some(AccountText(account))).filter_map(transaction_of).collect()
}

/// An amount has left suspense if its transaction sent it on, or if a payment has its UETR as the order id.
fn still_held(gateway: &GatewayInfo, books: &[PaymentRecord]) -> Held {
    let suspense = suspense_account(gateway.bank.0);
    let debits = books.iter().filter(|record| record.originator == Some(AccountText(suspense)));
    let released: BTreeSet<&str> = debits.filter_map(|record| record.order.as_deref()).collect();
    let (sent_on, mut held) = (debiting(suspense, books), Held::new());
    for record in books.iter().filter(|record| transaction_of(record).is_some_and(|id| !sent_on.contains(&id))) {
        let Some(((payer, _), uetr)) = parties(record).zip(record.end_to_end_id.as_deref()) else { continue };
        if released.contains(uetr) {
            continue;
        }
        if gateway.is_proxy(payer) {
            held.insert(uetr.to_owned(), reason_of(record));
        } else if payer == position_account(gateway.bank.0) {
            held.extend(late_return(record));
        }
    }
    held
}

/// The settled payment whose return the gateway could not deliver, from the text `return of UETR: REASON`.
fn late_return(record: &PaymentRecord) -> Option<(String, Reason)> {
    let (uetr, rest) = record.remittance.as_deref()?.split_once("return of ")?.1.split_once(": ")?;
    Some((uetr.to_owned(), rest.get(..4)?.parse().ok()?))
}

/// Whether a payment is a return of another. It names the part only where the accounts do not tell the parts apart.
pub(crate) fn gives_back(record: &PaymentRecord, original: &PaymentRecord) -> bool {
    let is_named =
        |name: &str| name == original.id || !original.is_repeat && original.id.split('.').next() == Some(name);
    record.returns.as_deref().is_some_and(is_named)
        && (&record.originator, &record.beneficiary, &record.asset)
            == (&original.beneficiary, &original.originator, &original.asset)
}

/// The outcomes that a proxy account's payments show, oldest first, by the payment's id or its UETR. A payment to the
/// account is pending until a later one concludes it.
fn booked(gateway: &GatewayInfo, books: &[PaymentRecord]) -> Outcomes {
    let position = position_account(gateway.bank.0);
    // These deliver the other bank's payments, whose references prove nothing.
    let (incoming, mut found) = (debiting(position, books), Outcomes::new());
    for record in books.iter().filter(|record| transaction_of(record).is_some_and(|id| !incoming.contains(&id))) {
        let Some((payer, payee)) = parties(record) else { continue };
        if !gateway.is_proxy(payer) {
            found.insert(record.id.clone(), Outcome::Pending(String::new()));
        } else if payee == position {
            found.extend(first_word(record).map(|id| (id.to_owned(), Outcome::Settled)));
        } else if record.returns.is_some() {
            let reason = record.reason_code.as_deref().and_then(|code| code.parse().ok()).unwrap_or(Reason::MS03);
            let original = books.iter().find(|original| gives_back(record, original));
            found.extend(original.map(|original| (original.id.clone(), Outcome::Returned(reason))));
        } else if let Some(uetr) = &record.end_to_end_id {
            found.insert(uetr.clone(), Outcome::Returned(reason_of(record)));
        }
    }
    found
}

fn outcome_of(delivery: &Delivery, uetr: &str, booked: &Outcomes, held: &Held) -> Outcome {
    let pending = || Outcome::Pending(delivery.to_string());
    let outcome = match delivery.reason() {
        Some(reason) => Outcome::Returned(reason),
        None if delivery.is_settled() => Outcome::Settled,
        None if delivery.answer.is_some() => pending(),
        None => match (booked.get(&delivery.payment.to_string()), booked.get(uetr)) {
            (Some(Outcome::Settled), _) => Outcome::Settled,
            (Some(Outcome::Returned(reason)), _) | (_, Some(Outcome::Returned(reason))) => Outcome::Returned(*reason),
            (None, _) if delivery.error.is_none() => Outcome::Unknown,
            _ => pending(),
        },
    };
    held.get(uetr)
        .filter(|_| !matches!(outcome, Outcome::Pending(_)))
        .map_or(outcome, |reason| Outcome::InSuspense(*reason))
}

/// The outcomes of those of some payments that go to other banks. It does not wait for any.
pub(crate) async fn outcomes(
    client: &Client,
    gateway: &GatewayInfo,
    records: &[PaymentRecord],
) -> Result<Outcomes, Failure> {
    let (mut deliveries, mut times) = (Vec::new(), Vec::new());
    for record in records.iter().filter(|record| is_outgoing(gateway, record)) {
        if let Some((id, (_, payee))) = record.record_id().zip(parties(record)) {
            deliveries.push(Delivery::new(OutboundId(id), payee));
            times.push(record.time.0);
        }
    }
    if deliveries.is_empty() {
        return Ok(Outcomes::new());
    }
    client.await_deliveries(&mut deliveries, Duration::ZERO).await;
    let mut unreported: BTreeMap<AccountId, u64> = BTreeMap::new();
    for (delivery, time) in deliveries.iter().zip(&times).filter(|(delivery, _)| delivery.answer.is_none()) {
        let oldest = unreported.entry(delivery.payee).or_insert(*time);
        *oldest = (*oldest).min(*time);
    }
    let mut found = Outcomes::new();
    for (proxy, from) in unreported {
        found.extend(booked(gateway, &books_of(client, proxy, Some(Whole(from))).await));
    }
    let held = in_suspense(client, gateway, times.iter().min().copied().map(Whole)).await;
    let chain = client.chain().await?;
    let outcome = |delivery: &Delivery| {
        let reported = delivery.answer.as_ref().and_then(|answer| answer.uetr.clone());
        let uetr = reported.unwrap_or_else(|| Uetr::of_payment(chain, delivery.payment.0).to_string());
        (delivery.payment.to_string(), outcome_of(delivery, &uetr, &found, &held))
    };
    Ok(deliveries.iter().map(outcome).collect())
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use serde_json::json;
    use syndic_client::api::gateway::{OutboundPayment, OutboundState};
    use syndic_types::institution::InstitutionCode;
    use syndic_types::numbers::Amount;

    const ALICE: &str = "AB11-1001";
    const BOB: &str = "CD23-2002";
    const UETR: &str = "8a562c67-ca16-48ba-b074-65581be6f011";

    pub(crate) fn gateway() -> GatewayInfo {
        GatewayInfo::new("AB".parse().unwrap(), ["CD".parse::<InstitutionCode>().unwrap()])
    }

    /// A transfer of 5 units in the transaction with this number.
    pub(crate) fn record(transaction: u8, payer: &str, payee: &str) -> PaymentRecord {
        let id = format!("{}:0.0", format!("{transaction:02x}").repeat(32));
        serde_json::from_value(json!({"id": id, "height": "1", "time": "1", "kind": "transfer", "originator": payer,
            "beneficiary": payee, "asset": "DEM", "amount": "5", "legs": [], "is_returnable": true, "is_repeat": false}))
        .unwrap()
    }

    fn booking(payee: AccountId, text: &str) -> PaymentRecord {
        let base = record(2, BOB, &payee.to_string());
        PaymentRecord { end_to_end_id: Some(UETR.to_owned()), remittance: Some(text.to_owned()), ..base }
    }

    #[test]
    fn only_a_credit_to_a_proxy_account_from_a_customer_or_suspense_leaves_the_bank() {
        let bank = gateway().bank.0;
        let [position, suspense] = [position_account(bank), suspense_account(bank)].map(|account| account.to_string());
        let pairs = [(ALICE, BOB), (suspense.as_str(), BOB), (position.as_str(), BOB), (BOB, ALICE), (ALICE, ALICE)];
        let found = pairs.map(|(payer, payee)| is_outgoing(&gateway(), &record(1, payer, payee)));
        assert_eq!(found, [true, true, false, false, false]);
    }

    #[test]
    fn without_a_gateway_the_outcome_is_read_from_the_proxy_account() {
        let (paid, bank) = (record(1, ALICE, BOB), gateway().bank.0);
        let delivery = Delivery::new(paid.id.parse().unwrap(), BOB.parse().unwrap());
        let read = |later: &[PaymentRecord]| {
            let books = [std::slice::from_ref(&paid), later].concat();
            outcome_of(&delivery, UETR, &booked(&gateway(), &books), &still_held(&gateway(), later))
        };
        assert!(matches!(read(&[]), Outcome::Pending(_)));
        let settled = booking(position_account(bank), &format!("{} shared", paid.id));
        assert_eq!(
            outcome_of(&delivery, UETR, &booked(&gateway(), &[paid.clone(), settled]), &Held::new()),
            Outcome::Settled
        );
        let (returns, reason_code) = (paid.id.strip_suffix(".0").map(str::to_owned), Some("AC01".to_owned()));
        let back = PaymentRecord { returns, reason_code, ..record(2, BOB, ALICE) };
        assert_eq!(read(&[back]), Outcome::Returned(Reason::AC01));
        let parked = booking(suspense_account(bank), "AC04 the account is closed");
        assert_eq!(read(std::slice::from_ref(&parked)), Outcome::InSuspense(Reason::AC04));
        let release = record(3, &suspense_account(bank).to_string(), ALICE);
        let release = PaymentRecord { order: Some(UETR.to_owned()), ..release };
        assert_eq!(read(&[parked, release]), Outcome::Returned(Reason::AC04));
        assert_eq!(outcome_of(&delivery, UETR, &Outcomes::new(), &Held::new()), Outcome::Unknown);
    }

    #[test]
    fn an_undelivered_return_of_a_settled_payment_is_held_under_that_payments_uetr() {
        let bank = gateway().bank.0;
        let base = record(2, &position_account(bank).to_string(), &suspense_account(bank).to_string());
        let remittance = Some(format!("from {BOB} for {ALICE}; return of {UETR}: AM05"));
        let parked = PaymentRecord { end_to_end_id: Some("other".to_owned()), remittance, ..base };
        assert_eq!(still_held(&gateway(), &[parked]), Held::from([(UETR.to_owned(), Reason::AM05)]));
    }

    #[test]
    fn the_gateways_answer_decides_unless_the_amount_is_in_suspense() {
        let read = |state: OutboundState, held: &Held| {
            let mut delivery = Delivery::new(record(1, ALICE, BOB).id.parse().unwrap(), BOB.parse().unwrap());
            let (payer, asset) = (ALICE.parse().unwrap(), "DEM".parse().unwrap());
            let mut answer = OutboundPayment::queued(delivery.payment, payer, delivery.payee, asset, Amount::new(5));
            answer.state = state;
            delivery.answer = Some(answer);
            outcome_of(&delivery, UETR, &Outcomes::new(), held)
        };
        let (none, held) = (Held::new(), Held::from([(UETR.to_owned(), Reason::AC04)]));
        assert_eq!(read(OutboundState::Sent, &none), Outcome::Pending("pending (CD has not answered yet)".to_owned()));
        assert_eq!(read(OutboundState::Settled, &none), Outcome::Settled);
        assert_eq!(read(OutboundState::Settled, &held), Outcome::InSuspense(Reason::AC04));
        assert_eq!(read(OutboundState::Returned, &held), Outcome::InSuspense(Reason::AC04));
    }
}

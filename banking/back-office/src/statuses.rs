//! Reading the statuses of payments from a node.

use crate::assets::AssetBook;
use crate::failure::{Exit, Failure};
use crate::search_index::when_indexed;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::payment_status::{
    PAYMENT_STATUSES, PAYMENT_STATUSES_MAX, PaymentStatus, PaymentStatusRequest, TrackedPayment, TrackedPaymentPage,
};
use syndic_client::api::reason::{PAID_BEFORE, Reason};
use syndic_client::api::text::PaymentText;
use syndic_client::client::{Client, ClientError};
use syndic_types::instruction::PaymentId;

/// How long a refusal waits for the status of an earlier payment.
const PATIENCE: Duration = Duration::from_secs(10);

/// Payments with their statuses, and what the node could not tell.
#[derive(Debug, Default)]
pub struct Statuses {
    pub payments: Vec<TrackedPayment>,
    /// The height up to which the node lacks history that it needed.
    pub missing_through: Option<u64>,
    /// Whether the node lacks the route: it is of an earlier release.
    pub is_unsupported: bool,
}

impl Statuses {
    /// Adds a page, and gives its cursor.
    fn add(&mut self, answer: Result<TrackedPaymentPage, ClientError>) -> Result<Option<String>, Failure> {
        match answer {
            Err(error) if is_unknown_route(&error) => {
                self.is_unsupported = true;
                Ok(None)
            }
            answer => {
                let page = answer?;
                self.payments.extend(page.payments);
                self.missing_through = self.missing_through.max(page.missing_through.map(|height| height.0));
                Ok(page.next)
            }
        }
    }

    /// One payment of each instruction. The payments of an instruction share their references.
    pub fn by_instruction(self) -> BTreeMap<PaymentId, TrackedPayment> {
        self.payments.into_iter().filter_map(|payment| Some((payment.instruction()?, payment))).collect()
    }
}

/// Whether a node says that it has no such route. Only for routes that give this status for no other reason.
pub fn is_unknown_route(error: &ClientError) -> bool {
    error.problem().is_some_and(|problem| problem.status == 404)
}

/// The payments of some instructions, or only those that were returned or recalled.
pub async fn of(
    client: &Client,
    payments: impl IntoIterator<Item = PaymentId>,
    only_returned: bool,
) -> Result<Statuses, Failure> {
    // Their order is kept: the node reads neighbours on the ledger together.
    let mut seen = BTreeSet::new();
    let ids: Vec<PaymentId> = payments.into_iter().filter(|id| seen.insert(*id)).collect();
    let (mut found, mut rest) = (Statuses::default(), ids.as_slice());
    while !rest.is_empty() && !found.is_unsupported {
        let some = rest.iter().take(PAYMENT_STATUSES_MAX).copied().map(PaymentText).collect();
        let request = PaymentStatusRequest { payments: some, only_returned };
        let answer = when_indexed(|| client.query::<TrackedPaymentPage>(PAYMENT_STATUSES, &request)).await;
        let answered = match found.add(answer)? {
            None => Some(request.payments.len()),
            Some(next) => request.payments.iter().position(|id| id.0.to_string() == next).filter(|count| *count > 0),
        };
        rest = answered.and_then(|count| rest.get(count..)).ok_or_else(|| {
            Failure::new(Exit::Unreachable, "the node's answer about statuses does not continue the request")
                .hint("try another node")
        })?;
    }
    Ok(found)
}

/// Those of some payments that were returned or recalled, as far as the node can tell. Each instruction made one payment.
pub async fn undone(
    client: &Client,
    payments: impl IntoIterator<Item = PaymentId>,
) -> Result<BTreeMap<PaymentId, TrackedPayment>, Failure> {
    Ok(of(client, payments, true).await?.by_instruction())
}

/// An earlier payment that its payee does not have: it is pending, or all of it came back.
#[derive(Debug)]
pub struct Unreceived {
    /// Its status in words.
    pub state: String,
    pub advice: &'static str,
    /// The reason code, if it came back.
    pub code: Option<String>,
}

impl Unreceived {
    fn new(payment: &TrackedPayment) -> Option<Self> {
        let code = payment.reason_code.clone().unwrap_or_else(|| Reason::MS03.as_str().to_owned());
        let advice = match payment.status {
            PaymentStatus::Pending => "do not pay it again while `syndic exceptions` lists it as pending",
            _ if payment.returned.is_some_and(|part| part < payment.amount) => return None,
            PaymentStatus::Returned if code == Reason::AM05.as_str() => PAID_BEFORE,
            PaymentStatus::Returned => "if it is still owed, correct the cause and pay it under a new order id",
            PaymentStatus::InSuspense => "ask the bank to release it from its suspense account",
            _ => return None,
        };
        let code = (payment.status != PaymentStatus::Pending).then_some(code);
        Some(Self { state: describe(payment, &AssetBook::default()), advice, code })
    }

    /// Those among some payments, as far as the node can tell.
    pub async fn among(client: &Client, payments: Vec<PaymentId>) -> BTreeMap<PaymentId, Self> {
        let Ok(Ok(found)) = tokio::time::timeout(PATIENCE, of(client, payments, false)).await else {
            crate::feedback::note(
                "warning: this node cannot tell whether an earlier payment is pending or was returned",
            );
            return BTreeMap::new();
        };
        // The status of one part of a split says nothing about the others.
        let whole = found
            .payments
            .chunk_by(|one, next| one.instruction() == next.instruction())
            .filter(|parts| parts.len() == 1);
        whole.flatten().filter_map(|payment| Some((payment.instruction()?, Self::new(payment)?))).collect()
    }

    pub async fn find(client: &Client, payment: Option<PaymentId>) -> Option<Self> {
        Self::among(client, vec![payment?]).await.into_values().next()
    }
}

/// The pages of a list of returned, refused or pending payments, until they have more than `most` payments.
pub async fn list(client: &Client, route: &str, mut query: BookingsQuery, most: usize) -> Result<Statuses, Failure> {
    let mut found = Statuses::default();
    loop {
        let answer = when_indexed(|| client.fetch::<TrackedPaymentPage>(route, &query)).await;
        query.after = found.add(answer)?;
        if query.after.is_none() || found.payments.len() > most {
            return Ok(found);
        }
    }
}

/// A status in words, such as `returned in part, 5.00 EUR (AM05)`.
pub fn describe(payment: &TrackedPayment, book: &AssetBook) -> String {
    let part = payment.returned.filter(|returned| *returned < payment.amount);
    let amount = part.map(|part| book.text(part.0, payment.asset.0.as_str()));
    let status = match (payment.status, amount) {
        (PaymentStatus::Returned, Some(amount)) => format!("returned in part, {amount}"),
        (PaymentStatus::Recalled, Some(amount)) => format!("recalled after a return of {amount}"),
        (PaymentStatus::InSuspense, Some(amount)) => format!("in-suspense after a return of {amount}"),
        (status, _) => status.name().to_owned(),
    };
    match &payment.reason_code {
        Some(code) => format!("{status} ({code})"),
        None => status,
    }
}

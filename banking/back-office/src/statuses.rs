//! Reading the statuses of payments from a node.

use crate::assets::AssetBook;
use crate::download::Download;
use crate::failure::Failure;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::payment_status::{PaymentStatus, TrackedPayment};
use syndic_client::api::reason::{PAID_BEFORE, Reason};
use syndic_client::client::{Client, ClientError};
use syndic_rules::statuses;
pub use syndic_rules::statuses::Statuses;
use syndic_types::instruction::PaymentId;

/// How long a refusal waits for the status of an earlier payment.
const PATIENCE: Duration = Duration::from_secs(10);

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
    Ok(statuses::of(&Download(client), payments.into_iter().collect(), only_returned).await?)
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
        query.after = found.add(Download(client).get(route, &query).await)?;
        if query.after.is_none() || found.payments.len() > most {
            return Ok(found);
        }
    }
}

/// A status in words, such as `returned in part, 5.00 EUR (AM05)`.
pub fn describe(payment: &TrackedPayment, book: &AssetBook) -> String {
    statuses::describe(payment, &book.decimals)
}

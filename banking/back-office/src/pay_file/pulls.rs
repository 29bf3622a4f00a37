//! The direct debits of a file whose debtors are on other banks' private ledgers.
//!
//! Their mandates and order keys are on those ledgers, so they are kept apart from the other rows and pulled one by one.

use super::orders::Order;
use super::outcome::Outcome;
use crate::bookings;
use crate::clock::now;
use crate::duplicates::refusal;
use crate::failure::{Exit, Failure};
use crate::feedback::Progress;
use crate::signing_key::{SigningKey, secret_of};
use futures::{StreamExt, TryStreamExt};
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_client::api::booking::{Booking, BookingsQuery};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_check::RECENT_PERIOD;
use syndic_client::api::text::AccountText;
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_client::routing::{PayerSecret, Route};
use syndic_client::signer::Signer;
use syndic_client::submission::VALIDITY_DEFAULT;
use syndic_client::tasks::pull::{Pull, PullError, PullState, Pulled, explain};
use syndic_iso20022::reasons::REASONS;
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::families::mandate::{Collect, MandateId};
use syndic_types::families::payout::Line;
use syndic_types::instruction::{PaymentId, RUN_LABEL_BYTES_MAX};

/// How many wait for their debtors' banks at a time.
const AT_ONCE: usize = 32;

/// One row.
struct Debit<'a> {
    order: &'a Order,
    route: &'a Route,
    mandate: MandateId,
    collect: Collect,
    signers: Vec<&'a dyn Signer>,
    secret: Option<PayerSecret>,
}

/// The pulls of a file. An outcome's key is its place among them.
pub struct Pulls<'a> {
    client: &'a Client,
    debits: Vec<Debit<'a>>,
    timeout: Duration,
}

impl<'a> Pulls<'a> {
    pub fn new(
        client: &'a Client,
        run: &Text<RUN_LABEL_BYTES_MAX>,
        orders: &'a [Order],
        keys: &'a BTreeMap<AccountId, Vec<SigningKey>>,
        timeout: Duration,
    ) -> Result<Self, Failure> {
        let mut secrets = BTreeMap::new();
        for (creditor, keys) in keys {
            secrets.insert(*creditor, secret_of(keys)?);
        }
        let debit = |order: &'a Order| {
            let Line { payee, asset, amount, order: key, end_to_end_id, remittance, .. } = order.payout_line(run);
            Some(Debit {
                order,
                route: order.debit.as_ref()?.pull.as_ref()?,
                mandate: order.mandate()?,
                collect: Collect { payee, asset, amount, order: key, end_to_end_id, remittance },
                signers: keys.get(&order.payer).into_iter().flatten().map(|key| key as &dyn Signer).collect(),
                secret: secrets.get(&order.payer).copied().flatten(),
            })
        };
        Ok(Self { client, debits: orders.iter().filter_map(debit).collect(), timeout })
    }

    fn pull<'b>(&'b self, debit: &'b Debit<'a>) -> Pull<'b> {
        let Debit { route, mandate, collect, signers, secret, .. } = debit;
        Pull {
            client: self.client,
            signers,
            secret: *secret,
            route,
            mandate,
            collect,
            now: now(),
            valid_for: VALIDITY_DEFAULT,
            timeout: self.timeout,
        }
    }

    /// The request of each row that an earlier run has begun, and whether it is paid.
    pub async fn earlier(&self) -> Result<BTreeMap<usize, (PaymentId, bool)>, Failure> {
        let look_up = async |debit| self.pull(debit).earlier_request().await;
        let requests: Vec<_> = futures::stream::iter(&self.debits).map(look_up).buffered(AT_ONCE).try_collect().await?;
        Ok(requests.into_iter().enumerate().filter_map(|(place, request)| Some((place, request?))).collect())
    }

    /// Stops if a row that is not begun resembles a recent payment: that is the same file under another run, or with other keys.
    pub async fn check_similar(&self, earlier: &BTreeMap<usize, (PaymentId, bool)>) -> Result<(), Failure> {
        let new = self.debits.iter().enumerate().filter(|(place, _)| !earlier.contains_key(place));
        let rows: Vec<(Pull<'_>, usize)> = new.map(|(_, debit)| (self.pull(debit), debit.order.line)).collect();
        let Some((line, payment)) = find_similar(self.client, &rows).await? else { return Ok(()) };
        Err(refusal(
            &format!("line {line} has the reference and the amount of payment {payment}, from the same bank"),
            "repeat the file with its first run and keys, or add --allow-similar if these are further debits",
        ))
    }

    /// The payments of the rows that an earlier run has collected, as far as the node names them.
    pub async fn payments(&self, earlier: &BTreeMap<usize, (PaymentId, bool)>) -> Vec<(usize, PaymentId)> {
        let paid = earlier.iter().filter(|(_, (_, is_paid))| *is_paid);
        let look_up = async |(place, (request, _)): (&usize, &(PaymentId, bool))| {
            Some((*place, self.client.payment_of_request(*request).await?))
        };
        let found: Vec<_> = futures::stream::iter(paid).map(look_up).buffered(AT_ONCE).collect().await;
        found.into_iter().flatten().collect()
    }

    /// Pulls every row that is not paid yet.
    pub async fn collect(&self) -> BTreeMap<usize, Outcome> {
        let progress = Progress::start(self.debits.len() as u64, "debits from other banks");
        let run = async |debit| {
            let outcome = outcome_of(self.client, self.pull(debit).run().await).await;
            progress.advance(1);
            outcome
        };
        let outcomes = futures::stream::iter(&self.debits).map(run).buffered(AT_ONCE).enumerate().collect().await;
        progress.finish();
        outcomes
    }
}

/// The label of a pull that has the reference and the amount of a recent payment from its debtor's bank, and that payment.
/// The node's duplicate check cannot see this, because the ledger names only that bank's settlement account, or the debtor's
/// proxy account, and has no order key.
pub async fn find_similar<T: Copy>(
    client: &Client,
    pulls: &[(Pull<'_>, T)],
) -> Result<Option<(T, PaymentId)>, Failure> {
    let mut rows = BTreeMap::new();
    for (pull, label) in pulls {
        let parties = (pull.mandate.creditor, pull.route.credited(pull.mandate.payer));
        let payment = (pull.collect.asset, pull.collect.amount.get(), pull.reference());
        rows.entry(parties).or_insert_with(BTreeMap::new).insert(payment, *label);
    }
    for ((creditor, payer), labels) in rows {
        let query = BookingsQuery {
            account: Some(AccountText(creditor)),
            counterparty: Some(AccountText(payer)),
            from: Some(Whole(now().get().saturating_sub(RECENT_PERIOD))),
            ..BookingsQuery::default()
        };
        let mut similar = None;
        let look = |booking: Booking| {
            let reference = booking.end_to_end_id.filter(|_| booking.direction == Direction::Credit);
            let label = reference.and_then(|reference| labels.get(&(booking.asset.0, booking.amount.0, reference)));
            similar = label.map(|label| (*label, booking.payment.0));
            similar.is_none()
        };
        bookings::all(client, query, look).await?;
        if similar.is_some() {
            return Ok(similar);
        }
    }
    Ok(None)
}

/// The outcome of a row that an earlier run has collected, by its payment or else its request.
pub fn paid_before(payment: PaymentId) -> Outcome {
    Outcome::PaidBefore { transaction: payment.transaction.to_string().into(), height: None }
}

async fn outcome_of(client: &Client, pulled: Result<Pulled, PullError>) -> Outcome {
    let Pulled { request, state } = match pulled.map_err(Failure::from) {
        Ok(pulled) => pulled,
        Err(failure) if matches!(failure.exit, Exit::Usage | Exit::Refused) => {
            return Outcome::Refused { transaction: None, detail: failure.error, code: failure.code.map(Into::into) };
        }
        Err(failure) => return Outcome::Unknown { transaction: None, detail: failure.error },
    };
    let payment = match state {
        PullState::Paid | PullState::PaidBefore => client.payment_of_request(request).await.unwrap_or(request),
        _ => request,
    };
    let transaction = payment.transaction.to_string().into();
    match state {
        PullState::Paid => Outcome::Paid { transaction, height: None },
        PullState::PaidBefore => paid_before(payment),
        PullState::Pending(detail) => Outcome::Unknown { transaction: Some(transaction), detail },
        PullState::Declined(reason) => {
            let (text, advice) = explain(reason);
            // The refusal for which a status report gives the same reason code.
            let code =
                REASONS.iter().find(|(iso, _)| *iso == reason.as_str()).and_then(|(_, refusals)| refusals.first());
            Outcome::Refused {
                transaction: None,
                detail: format!("{text}; {advice}"),
                code: code.map(|code| (*code).into()),
            }
        }
    }
}

/// Puts the pulls back among the other orders, in the order of their lines. Gives the new place of each other order, and
/// of each pull.
pub fn merge(orders: &mut Vec<Order>, pulls: Vec<Order>) -> (Vec<usize>, Vec<usize>) {
    orders.extend(pulls);
    orders.sort_by_key(|order| order.line);
    (0..orders.len()).partition(|place| orders.get(*place).is_some_and(|order| !order.is_pull()))
}

/// The entries of a map by places, at the new places that [`merge`] gave.
pub fn moved<T>(by_place: BTreeMap<usize, T>, places: &[usize]) -> BTreeMap<usize, T> {
    by_place.into_iter().filter_map(|(place, value)| Some((*places.get(place)?, value))).collect()
}

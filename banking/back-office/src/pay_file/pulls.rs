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
use syndic_client::pull::{Pull, PullError, PullState, Pulled, explain};
use syndic_client::routing::{PayerSecret, Route};
use syndic_client::signer::Signer;
use syndic_client::submission::VALIDITY_DEFAULT;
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

    /// Stops if a row that is not begun has the reference and the amount of a recent payment from its debtor's bank: that is
    /// the same file under another run, or with other keys. The node's duplicate check cannot see this, because the ledger
    /// names only that bank's settlement account, or the debtor's proxy account, and has no order key.
    pub async fn check_similar(&self, earlier: &BTreeMap<usize, (PaymentId, bool)>) -> Result<(), Failure> {
        let new = self.debits.iter().enumerate().filter(|(place, _)| !earlier.contains_key(place));
        let mut rows = BTreeMap::new();
        for (_, debit) in new {
            let parties = (debit.order.payer, debit.route.credited(debit.mandate.payer));
            let payment = (debit.collect.asset, debit.collect.amount.get(), self.pull(debit).reference());
            rows.entry(parties).or_insert_with(BTreeMap::new).insert(payment, debit.order.line);
        }
        for ((creditor, payer), lines) in rows {
            let query = BookingsQuery {
                account: Some(AccountText(creditor)),
                counterparty: Some(AccountText(payer)),
                from: Some(Whole(now().get().saturating_sub(RECENT_PERIOD))),
                ..BookingsQuery::default()
            };
            let mut similar = None;
            let look = |booking: Booking| {
                let reference = booking.end_to_end_id.filter(|_| booking.direction == Direction::Credit);
                let line = reference.and_then(|reference| lines.get(&(booking.asset.0, booking.amount.0, reference)));
                similar = line.map(|line| (*line, booking.payment.0));
                similar.is_none()
            };
            bookings::all(self.client, query, look).await?;
            if let Some((line, payment)) = similar {
                let finding =
                    format!("line {line} has the reference and the amount of payment {payment}, from the same bank");
                return Err(refusal(
                    &finding,
                    "repeat the file with its first run and keys, or add --allow-similar if these are further debits",
                ));
            }
        }
        Ok(())
    }

    /// Pulls every row that is not paid yet.
    pub async fn collect(&self) -> BTreeMap<usize, Outcome> {
        let progress = Progress::start(self.debits.len() as u64, "debits from other banks");
        let run = async |debit| {
            let outcome = outcome_of(self.pull(debit).run().await);
            progress.advance(1);
            outcome
        };
        let outcomes = futures::stream::iter(&self.debits).map(run).buffered(AT_ONCE).enumerate().collect().await;
        progress.finish();
        outcomes
    }
}

/// The outcome of a row that an earlier run has collected.
pub fn paid_before(request: PaymentId) -> Outcome {
    Outcome::PaidBefore { transaction: request.transaction.to_string().into(), height: None }
}

fn outcome_of(pulled: Result<Pulled, PullError>) -> Outcome {
    let Pulled { request, state } = match pulled.map_err(Failure::from) {
        Ok(pulled) => pulled,
        Err(failure) if matches!(failure.exit, Exit::Usage | Exit::Refused) => {
            return Outcome::Refused { transaction: None, detail: failure.error, code: failure.code.map(Into::into) };
        }
        Err(failure) => return Outcome::Unknown { transaction: None, detail: failure.error },
    };
    let transaction = request.transaction.to_string().into();
    match state {
        PullState::Paid => Outcome::Paid { transaction, height: None },
        PullState::PaidBefore => paid_before(request),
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

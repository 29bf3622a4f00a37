//! Paying a payer's orders as one payout: the payer signs a header, and the lines follow in chunks.
//!
//! Each attempt opens a new payout for the orders that are not paid yet. What keeps an order from being paid twice is its order
//! key, as for a single transfer, so attempts may mix both ways and overlap.

use super::orders::Order;
use super::outcome::Outcome;
use super::routes::publish;
use super::sending::{Delivered, Parcel, Placed, Sender};
use crate::clock::now;
use crate::failure::{Exit, Failure};
use crate::feedback;
use crate::feedback::Progress;
use crate::signing_key::{SigningKey, random};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use syndic_client::api::families::payout::{PAYOUTS, PayoutPage, PayoutStatus, PayoutsQuery};
use syndic_client::api::text::{AccountText, RunText};
use syndic_client::tasks::{bind_identities, payout_header, payout_totals};
use syndic_types::account::AccountId;
use syndic_types::families::payout::{CHUNK_LINES, Chunk, Instruction, Mode, PayoutId, Step};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt_tree::ReceiptPath;
use syndic_types::signature::SecretKey;

/// With fewer orders of a payer, single transfers are as small in the state, and sooner final.
const ORDERS_MIN: usize = 4;
const CHUNKS_PER_REQUEST: usize = 16;
const HEADERS_PER_REQUEST: usize = 200;
/// How long a payout's window is, in milliseconds.
const WINDOW: u64 = 60 * 60 * 1000;

/// The orders of one payer that go into one payout.
pub struct Group<'a> {
    payer: AccountId,
    orders: &'a [Placed<'a>],
}

/// Divides orders, which must be sorted by payer and with deposits last, into payouts and orders that go alone. Only some payers can sign a payout.
pub fn divide<'a>(
    orders: &'a [Placed<'a>],
    mode: Mode,
    can_sign: impl Fn(&AccountId) -> bool,
) -> (Vec<Group<'a>>, Vec<Placed<'a>>) {
    let mut groups = Vec::new();
    let mut singles = Vec::new();
    for orders in orders.chunk_by(|one, next| (one.1.payer, one.1.is_deposit()) == (next.1.payer, next.1.is_deposit()))
    {
        let fits = (orders.len() >= ORDERS_MIN || mode == Mode::AllOrNothing)
            && payout_totals(orders.iter().map(|(_, order)| (order.asset, order.amount))).is_some();
        match orders.first() {
            Some((_, first @ Order { payer, debit: None, .. })) if fits && !first.is_deposit() && can_sign(payer) => {
                groups.push(Group { payer: *payer, orders })
            }
            _ => singles.extend_from_slice(orders),
        }
    }
    (groups, singles)
}

/// A payout that is open.
struct Opened<'a> {
    id: PayoutId,
    orders: &'a [Placed<'a>],
    paths: Vec<ReceiptPath>,
}

impl<'a> Opened<'a> {
    fn parcels(&self, step: Step, courier: &'a SigningKey) -> impl Iterator<Item = Parcel<'a>> {
        let chunks = self.paths.iter().zip(self.orders.chunks(CHUNK_LINES));
        chunks.map(move |(path, orders)| {
            Parcel::Chunk(Chunk { payout: self.id, path: path.clone(), step }, orders, courier)
        })
    }
}

/// The same outcome for all of some orders.
fn for_all<'a>(orders: &'a [Placed<'a>], outcome: &'a Outcome) -> impl Iterator<Item = (usize, Outcome)> {
    orders.iter().map(|(place, _)| (*place, outcome.clone()))
}

impl Sender<'_> {
    /// Pays groups of orders; gives the outcome of each order by its place.
    pub async fn pay_out(&self, groups: &[Group<'_>], mode: Mode) -> Result<Vec<(usize, Outcome)>, Failure> {
        let mut outcomes = Vec::with_capacity(groups.iter().map(|group| group.orders.len()).sum());
        if groups.is_empty() {
            return Ok(outcomes);
        }
        let courier = SigningKey::from(SecretKey::from_seed(&random()?));
        let mut ready = Vec::new();
        for opened in self.open(groups, mode, &mut outcomes).await? {
            if mode == Mode::LineByLine || self.stage(&opened, &courier, &mut outcomes).await? {
                ready.push(opened);
            }
        }
        let step = if mode == Mode::LineByLine { Step::Pay } else { Step::Settle };
        let parcels: Vec<Parcel<'_>> = ready.iter().flat_map(|opened| opened.parcels(step, &courier)).collect();
        self.deliver(&parcels, CHUNKS_PER_REQUEST, |_, delivered| outcomes.extend(delivered.orders)).await?;
        Ok(outcomes)
    }

    async fn open<'a>(
        &self,
        groups: &[Group<'a>],
        mode: Mode,
        outcomes: &mut Vec<(usize, Outcome)>,
    ) -> Result<Vec<Opened<'a>>, Failure> {
        // The ledger accepts no deadline beyond the retention, and this machine's clock may be ahead.
        let until = now().saturating_add(WINDOW.min(self.client.parameters().await?.order_retention.0 / 4 * 3));
        let mut parcels = Vec::new();
        let mut paths = Vec::new();
        for &Group { payer, orders } in groups {
            let made = payout_header(
                orders,
                |(_, order)| order.payout_line(self.run),
                random()?,
                (Timestamp::ZERO, until),
                mode,
            );
            let (mut header, mut roots) =
                made.ok_or_else(|| Failure::usage(format!("the orders of {payer} fit no payout")))?;
            bind_identities(&mut header, &mut roots, orders, |(_, order)| order.identity());
            let keys = self.signers.get(&payer).map(Vec::as_slice).unwrap_or_default();
            let index =
                publish(self.client, (payer, keys), orders.iter().map(|(_, order)| *order), self.patience).await;
            // Other orders are on their way, so the command must go on to report them.
            let index = match index {
                Ok(index) => index,
                Err(failure) => {
                    let detail = format!("not sent: {}", failure.error);
                    outcomes.extend(for_all(orders, &Outcome::Unknown { transaction: None, detail }));
                    continue;
                }
            };
            parcels.push(Parcel::Control(payer, [vec![Instruction::Open(header).into()], index].concat()));
            paths.push((payer, orders, ReceiptPath::all(&roots)));
        }
        let mut opened = Vec::new();
        let take = |place: usize, Delivered { outcome, .. }| {
            let Some(&mut (payer, orders, ref mut paths)) = paths.get_mut(place) else {
                return;
            };
            let outcome = match outcome {
                Outcome::Paid { transaction, .. } => match transaction.parse() {
                    Ok(id) => {
                        return opened.push(Opened {
                            id: PayoutId { payer, opened: id },
                            orders,
                            paths: std::mem::take(paths),
                        });
                    }
                    Err(reason) => Outcome::not_sent(reason.to_owned()),
                },
                Outcome::Unknown { detail, .. } => {
                    Outcome::Unknown { transaction: None, detail: format!("not sent: {detail}") }
                }
                refused => refused,
            };
            outcomes.extend(for_all(orders, &outcome));
        };
        self.deliver(&parcels, HEADERS_PER_REQUEST, take).await?;
        Ok(opened)
    }

    /// Stages all chunks; says whether the payout is committed. If not, it is cancelled, and its orders get their outcomes.
    async fn stage(
        &self,
        opened: &Opened<'_>,
        courier: &SigningKey,
        outcomes: &mut Vec<(usize, Outcome)>,
    ) -> Result<bool, Failure> {
        let progress = Progress::start(opened.orders.len() as u64, "orders checked");
        let (parcels, mut faults): (Vec<_>, _) = (opened.parcels(Step::Stage, courier).collect(), BTreeMap::new());
        let take = |chunk: usize, Delivered { outcome, refused_at, .. }| {
            if !matches!(outcome, Outcome::Paid { .. }) {
                faults.insert(chunk * CHUNK_LINES + usize::from(refused_at.unwrap_or(0).saturating_sub(1)), outcome);
            }
        };
        Sender { progress: &progress, ..*self }.deliver(&parcels, CHUNKS_PER_REQUEST, take).await?;
        progress.finish();
        let Some((first, cause)) = faults.first_key_value() else { return Ok(true) };
        if !self.cancel(opened.id).await? {
            let detail =
                "the all-or-nothing payout is not finished: either all of its orders will be paid, or none".to_owned();
            outcomes.extend(for_all(opened.orders, &Outcome::Unknown { transaction: None, detail }));
            return Ok(false);
        }
        let others = Outcome::not_sent(match (cause, opened.orders.get(*first)) {
            (Outcome::Refused { .. }, Some((_, order))) => {
                format!("not paid, because the file is all or nothing and order {} was refused", order.id)
            }
            (Outcome::Unknown { detail, .. }, _) => {
                format!("not paid, because the all-or-nothing payout was cancelled: {detail}")
            }
            _ => "not paid, because the all-or-nothing payout was cancelled".to_owned(),
        });
        for (number, (place, _)) in opened.orders.iter().enumerate() {
            let own = faults.get(&number).filter(|outcome| matches!(outcome, Outcome::Refused { .. }));
            outcomes.push((*place, own.unwrap_or(&others).clone()));
        }
        Ok(false)
    }

    /// Says whether the payout is cancelled.
    async fn cancel(&self, id: PayoutId) -> Result<bool, Failure> {
        let parcel = Parcel::Control(id.payer, vec![Instruction::Cancel(id).into()]);
        let mut is_cancelled = false;
        let take = |_, Delivered { outcome, .. }| {
            is_cancelled = match outcome {
                Outcome::Refused { code, .. } => code.as_deref() == Some("payout_cancelled"),
                other => matches!(other, Outcome::Paid { .. }),
            };
        };
        self.deliver(&[parcel], 1, take).await?;
        Ok(is_cancelled)
    }

    /// Ends the all-or-nothing payouts of this run that an interrupted attempt left: cancels one that is not committed, and waits
    /// while the nodes pay one that is.
    pub async fn end_interrupted(&self, payer: AccountId) -> Result<(), Failure> {
        let mut query = PayoutsQuery { payer: AccountText(payer), run: Some(RunText(self.run.clone())), after: None };
        let mut paid = None;
        let mut since = Instant::now();
        loop {
            let page: PayoutPage = self.client.fetch(PAYOUTS, &query).await?;
            let is_unfinished = |status| matches!(status, PayoutStatus::Open | PayoutStatus::Committed);
            let Some(found) = page.payouts.iter().find(|found| found.all_or_nothing && is_unfinished(found.status))
            else {
                query.after = page.next;
                if query.after.is_none() {
                    return Ok(());
                }
                continue;
            };
            if paid.replace(found.paid) != Some(found.paid) {
                feedback::note(format_args!(
                    "note:  finishing payout {} of an earlier attempt: {} of {} orders are paid",
                    found.payout.0, found.paid, found.count
                ));
                since = Instant::now();
            } else if since.elapsed() > self.patience {
                let error = format!("payout {} of an earlier attempt is not finished", found.payout.0);
                return Err(
                    Failure::new(Exit::Unknown, error).hint("run the same command again later; no order is paid twice")
                );
            }
            if found.status == PayoutStatus::Committed
                || !self.cancel(PayoutId { payer, opened: found.payout.0 }).await?
            {
                tokio::time::sleep(Duration::from_secs(1)).await;
            }
        }
    }
}

//! The duplicate check against a node that cannot make it: the same rules, on the payments that its older routes list.

use super::{Checker, Waiting, incomplete};
use crate::clock::now;
use crate::coverage;
use crate::failure::{Exit, Failure};
use crate::statuses;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::rc::Rc;
use std::time::Duration;
use syndic_client::api::booking::{Booking, BookingKind, BookingsQuery};
use syndic_client::api::coverage::NO_INDEXES_STATUS;
use syndic_client::api::duplicates::{
    ExistingPayment, ExistingState, IntendedPayment, PaymentCheck, PaymentChecksRequest,
};
use syndic_client::api::families::idempotency::IdempotencyKeyText;
use syndic_client::api::families::payout::stored::{StoredFileStatus, StoredLineStatus};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_check::{KeyToCheck, KnownPayment, RECENT_PERIOD};
use syndic_client::api::payment_record::PaymentRecordKind;
use syndic_client::api::payment_status::TrackedPayment;
use syndic_client::api::text::{AccountText, DigestText};
use syndic_client::api::transaction::Direction;
use syndic_client::client::ClientError;
use syndic_client::tasks::keys::instructions_in;
use syndic_client::tasks::keys::is_unavailable;
use syndic_rules::duplicates::decisions::{self, Decision, KeyText};
use syndic_rules::duplicates::{self as matching, Evidence};
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::instruction::{Actor, Instruction, PaymentId};
use syndic_types::intended::Intended;
use syndic_types::numbers::Timestamp;
use syndic_types::transaction::TransactionId;

type Claim = (TransactionId, u64, Vec<Instruction>);

impl Checker<'_> {
    /// Checks any number of payments, with the lists of the first node that is current and has them all.
    pub(crate) async fn check_here(&self, request: &PaymentChecksRequest) -> Result<Vec<PaymentCheck>, Failure> {
        let client = self.client;
        let mut waiting = Waiting::default();
        let mut nodes_left = self.client.nodes().len();
        let mut evidence = loop {
            if let Some(problem) = client.staleness().await? {
                waiting.pause(problem, false, self.patience).await?;
            } else {
                let mut evidence = Evidence { now: now().get(), ..Evidence::default() };
                self.read_records(request, &mut evidence).await?;
                let gap = self.download(request, false, &mut evidence).await?;
                nodes_left -= 1;
                match gap.or(self.download(request, true, &mut evidence).await?) {
                    Some(_) if nodes_left > 0 => {}
                    Some(gap) if !self.accepts_gaps => return Err(incomplete(&gap, None)),
                    _ => break evidence,
                }
            }
            client.use_next_node();
        };
        // Without a returned payment, its row may match another one: an earlier replacement.
        let mut asked = BTreeSet::new();
        loop {
            let checks = matching::check(request, &evidence);
            let matched = checks.iter().filter(|check| !super::is_protected(check));
            let ids = matched.filter_map(|check| Some(check.payment.as_ref()?.payment.as_ref()?.0));
            let tracked = statuses::of(client, ids.filter(|id| asked.insert(*id)), true).await.unwrap_or_default();
            let mut returned = HashSet::new();
            for each in tracked.payments {
                if each.returned.is_some_and(|sum| sum.0 >= each.amount.0) && self.has_kept_returns(&each).await {
                    returned.extend(each.instruction().zip(each.beneficiary.map(|payee| payee.0)));
                }
            }
            if returned.is_empty() {
                return Ok(checks);
            }
            for each in &mut evidence.payments {
                if each
                    .payment
                    .as_ref()
                    .zip(each.payee.as_ref())
                    .is_some_and(|(id, to)| returned.contains(&(id.0, to.0)))
                {
                    each.state = ExistingState::Returned;
                }
            }
        }
    }

    /// Whether the bookings show that the payer has kept a payment's returns. A node up to release 0.4.0 also counts those
    /// that were returned in turn.
    async fn has_kept_returns(&self, payment: &TrackedPayment) -> bool {
        let (payer, payee) = (payment.originator.clone(), payment.beneficiary.clone());
        let (account, counterparty) = if payment.creditor.is_some() { (payee, payer) } else { (payer, payee) };
        let query = BookingsQuery { account, counterparty, from: Some(payment.time), ..BookingsQuery::default() };
        let (mut returns, mut is_complete) = (Vec::new(), true);
        let read = crate::search_index::each_booking(self.client, query, |booking: Booking| {
            is_complete &= booking.kind != BookingKind::Unknown;
            returns.extend(booking.returns.as_ref().map(|named| (booking.payment.0, named.0, booking.amount.0)));
            true
        })
        .await;
        matches!(read, Ok(None)) && is_complete && payment.instruction().is_some_and(|id| sent_back(id, &returns) <= 0)
    }

    /// Adds the orders of the runs, and the recent and pending payments. Returns why some may be missing.
    async fn download(
        &self,
        request: &PaymentChecksRequest,
        collections: bool,
        evidence: &mut Evidence,
    ) -> Result<Option<String>, Failure> {
        let client = self.client;
        let rows = || request.payments.iter().filter(|row| row.creditor.is_some() == collections);
        // The accounts whose lists have the payments, each with the owner of the keys.
        let mut owners: BTreeMap<AccountId, AccountId> = rows().map(|row| (row.owner().0, row.owner().0)).collect();
        let payers = Vec::from_iter(owners.keys().copied());
        owners.extend(rows().filter_map(|row| Some((row.payee.as_ref()?.0, row.creditor.as_ref()?.0))));
        // The lists do not say which account a creditor collected for.
        let credited: BTreeMap<_, _> =
            rows().filter_map(|row| Some(((row.creditor.as_ref()?.0, row.payer.0), row.payee.as_ref()?.0))).collect();
        let retention = client.parameters().await?.order_retention.0;
        let mut seen = HashSet::new();
        // The owners for whose rows older payments matter.
        let recorded =
            evidence.decisions.keys().chain(evidence.refusals.keys()).filter_map(|place| request.payments.get(*place));
        let ended =
            evidence.payments.iter().filter(|each| !each.was_paid() && !each.is_pending()).map(|each| each.payer.0);
        let mut older: BTreeSet<AccountId> = recorded.map(|row| row.owner().0).chain(ended).collect();
        let is_late = request.paid_since.is_some_and(|time| evidence.now.saturating_sub(time.0) > RECENT_PERIOD);
        older.extend(payers.iter().filter(|_| request.unique_references || is_late));
        let mut add = |known: KnownPayment| {
            let is_own_key = known.kind.is_none_or(|kind| (kind == PaymentRecordKind::DirectDebit) == collections);
            let account = known.account.0;
            let key = known.run.clone().zip(known.id.clone());
            if !seen.insert((known.payment.0, known.counterparty.0, known.end_to_end_id.clone(), key)) {
                return;
            }
            let to = credited.get(&(account, known.counterparty.0)).copied().unwrap_or(account);
            let mut payment = ExistingPayment::of_known(known, collections.then_some(to));
            payment.creditor = owners.get(&account).filter(|_| collections).copied().map(AccountText);
            payment.key_until = payment.time.map(|time| Whole(time.0.saturating_add(retention)));
            payment.run = payment.run.filter(|_| is_own_key);
            evidence.payments.push(payment);
        };
        // The accounts whose bookings have to be read, and for how long a period.
        let mut periods: BTreeMap<AccountId, u64> = BTreeMap::new();
        let accounts = Vec::from_iter(owners.keys().copied());
        let mut gap = None;
        let lacks = |height: u64| format!("{}: {}", client.node(), coverage::missing_through(client, height));
        match client.recent_payments(&accounts, collections, &mut add).await {
            Err(error) if is_unavailable(&error) => periods.extend(accounts.iter().map(|each| (*each, RECENT_PERIOD))),
            Err(ClientError::Problem(problem)) if problem.status == NO_INDEXES_STATUS => gap = Some(problem.detail),
            listed => gap = listed?.map(lacks),
        }
        for run in rows().filter_map(|row| Some(&row.run.as_ref()?.0)).collect::<BTreeSet<_>>() {
            let with_old_keys = match client.run_orders(&payers, run, collections, &mut add).await {
                Err(error) if is_unavailable(&error) => payers.clone(),
                listed => listed?,
            };
            older.extend(with_old_keys);
        }
        periods.extend(
            owners
                .iter()
                .filter(|(_, owner)| older.contains(owner))
                .map(|(account, _)| (*account, retention.saturating_add(RECENT_PERIOD))),
        );
        for (account, period) in periods {
            if client.account(&account.to_string()).await.is_err_and(|error| statuses::is_unknown_route(&error)) {
                continue;
            }
            let from = Some(Whole(now().get().saturating_sub(period)));
            let query = BookingsQuery { account: Some(AccountText(account)), from, ..BookingsQuery::default() };
            let read = crate::search_index::each_booking(client, query, |booking: Booking| {
                match booking.kind {
                    BookingKind::Unknown => gap = Some(lacks(booking.height.0)),
                    BookingKind::Return | BookingKind::DirectDebitRefund => {}
                    _ if (booking.direction == Direction::Credit) == collections => {
                        known(booking).into_iter().for_each(&mut add)
                    }
                    _ => {}
                }
                true
            });
            match read.await {
                // The node has answered, and refuses.
                Err(failure) if failure.exit == Exit::Usage => gap = Some(failure.error),
                read => gap = read?.map(lacks).or(gap),
            }
        }
        Ok(gap)
    }

    /// For each key that its owner has claimed: the transaction, its time and its instructions.
    async fn claims(
        &self,
        keys: &[(AccountId, KeyText)],
    ) -> Result<BTreeMap<(AccountId, KeyText), Rc<Claim>>, Failure> {
        let question = |(owner, key): &(AccountId, KeyText)| KeyToCheck::IdempotencyKey {
            by: Actor::Account(*owner).into(),
            key: IdempotencyKeyText(key.clone()),
            instructions: Vec::new(),
        };
        let checks = match self.client.check_keys(&Vec::from_iter(keys.iter().map(question)), false).await {
            Err(error) if is_unavailable(&error) => Vec::new(),
            checks => checks?,
        };
        let mut found = BTreeMap::new();
        let mut last = None::<Rc<Claim>>;
        for (key, id) in
            keys.iter().zip(checks).filter_map(|(key, check)| Some((key, TransactionId(check.transaction?.0))))
        {
            if last.as_ref().is_none_or(|claim| claim.0 != id) {
                let status = self.client.transaction(id, None, Duration::ZERO).await?;
                last = Some(Rc::new((id, status.time.unwrap_or_default().0, instructions_in(&status))));
            }
            found.extend(last.clone().map(|claim| (key.clone(), claim)));
        }
        Ok(found)
    }

    /// Adds the decisions about the rows, and what was refused or cancelled in their runs.
    async fn read_records(&self, request: &PaymentChecksRequest, evidence: &mut Evidence) -> Result<(), Failure> {
        let keys_of = |row: &IntendedPayment, was_paid| -> Vec<_> {
            decisions::row_keys(row, was_paid).map(|key| (row.owner().0, key)).collect()
        };
        let run_key =
            |row: &IntendedPayment| Some((row.owner().0, decisions::refusal_key(row.run.as_ref()?.0.as_str())));
        let runs: BTreeMap<_, _> = request.payments.iter().filter_map(|row| Some((run_key(row)?, &row.run))).collect();
        let keys = request.payments.iter().flat_map(|row| [keys_of(row, true), keys_of(row, false)]).flatten();
        let claims = self.claims(&Vec::from_iter(keys.chain(runs.keys().cloned()))).await?;
        for (place, row) in request.payments.iter().enumerate().filter(|_| !claims.is_empty()) {
            evidence.refusals.extend(run_key(row).and_then(|key| Some((place, claims.get(&key)?.1))));
            for was_paid in [false, true] {
                let Some(((_, key), claim)) = keys_of(row, was_paid).iter().find_map(|key| claims.get_key_value(key))
                else {
                    continue;
                };
                let target = (!claim.2.is_empty()).then(|| decisions::target(key, &claim.2));
                evidence.decisions.insert(place, Decision { transaction: claim.0, time: claim.1, was_paid, target });
            }
        }
        for ((payer, _), run) in runs {
            let files = match self.client.stored_files(payer, run.clone()).await {
                Err(error) if is_unavailable(&error) => continue,
                files => files?,
            };
            for file in files.iter().filter(|file| !file.status.is_live() && file.paid < file.header.count) {
                let replaced =
                    self.claims(&[(payer, decisions::replacement_key(file.payout.0))]).await?.into_values().next();
                for line in self
                    .client
                    .stored_lines(file.id())
                    .await?
                    .iter()
                    .filter(|line| line.status != StoredLineStatus::Paid)
                {
                    let is_cancelled =
                        file.status == StoredFileStatus::Cancelled && line.status != StoredLineStatus::Refused;
                    let row = Intended::of_line(&(&line.line).into()).due_at(Timestamp::new(file.header.from.0));
                    let mut ended = ExistingPayment::of_intended(
                        if is_cancelled { ExistingState::Cancelled } else { ExistingState::Failed },
                        &(&row).into(),
                    );
                    ended.kind = Some(PaymentRecordKind::Payout);
                    ended.time = Some(file.prepared);
                    ended.source = Some(file.payout.0.to_string());
                    ended.source_lines = Some(file.header.count.saturating_sub(file.paid).saturating_sub(file.refused));
                    ended.replaced_by = replaced.as_ref().map(|claim| DigestText(claim.0.0));
                    evidence.payments.push(ended);
                }
            }
        }
        Ok(())
    }
}

/// How much of a payment's returns has gone to its payee again. `returns` has the id of each return, the payment that it names
/// and its amount, oldest first.
fn sent_back(payment: PaymentId, returns: &[(PaymentId, PaymentId, u64)]) -> i128 {
    let mut went_to_payee = BTreeMap::from([(payment, true)]);
    let mut sum = 0_i128;
    for &(id, named, amount) in returns {
        let Some(&is_to_payer) = went_to_payee.get(&named) else { continue };
        went_to_payee.insert(id, !is_to_payer);
        if named != payment {
            sum += if is_to_payer { -i128::from(amount) } else { i128::from(amount) };
        }
    }
    sum
}

fn known(booking: Booking) -> Option<KnownPayment> {
    let is_debit = booking.kind == BookingKind::DirectDebit;
    Some(KnownPayment {
        account: booking.account,
        counterparty: booking.counterparty?,
        asset: booking.asset,
        amount: booking.amount,
        run: booking.run,
        id: booking.order,
        end_to_end_id: booking.end_to_end_id,
        remittance_digest: remittance_digest(booking.remittance.as_deref()).map(DigestText),
        kind: Some(if is_debit { PaymentRecordKind::DirectDebit } else { PaymentRecordKind::Transfer }),
        payment: booking.payment,
        time: Some(booking.time),
        approval: None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_returns_of_a_payment_s_own_returns_are_sent_back() {
        let id = |number: u8| format!("{number:064}:0").parse::<PaymentId>().unwrap();
        let returns = [(1, 0, 30), (9, 8, 7), (2, 1, 10), (3, 2, 4), (4, 2, 6)];
        let returns = returns.map(|(own, named, amount)| (id(own), id(named), amount));
        assert_eq!([1, 2, 3, 4, 5].map(|count: usize| sent_back(id(0), &returns[..count])), [0, 0, 10, 6, 0]);
    }
}

//! The duplicate check of any number of payments, in as many requests as they need.

use super::{Checker, is_protected};
use crate::failure::Failure;
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::hash::{BuildHasher, RandomState};
use syndic_client::api::duplicates::{
    ExistingPayment, IntendedPayment, PAYMENT_CHECKS_MAX, PaymentCheck, PaymentCheckReason as Reason,
    PaymentCheckStatus as Status, PaymentChecksRequest,
};
use syndic_client::api::file_review::LISTED_MAX;
use syndic_client::api::payment_check::KnownPayment;
use syndic_client::tasks::keys::is_unavailable;
use syndic_payment_files::versions::Upgrade;
use syndic_types::account::AccountId;

/// How many requests are open at once.
const REQUESTS_AT_ONCE: usize = 2;

/// How many paid rows keep their details for the review.
const PAID_SHOWN_MAX: usize = 1_000;

/// The payment at each place, up to the first that is missing. A file of a million rows is not kept in this form.
pub(crate) type Rows<'a> = &'a dyn Fn(usize) -> Option<IntendedPayment>;

/// What the check found, by the places of the rows. Those that it does not mention are new.
#[derive(Default)]
pub struct Findings {
    /// The rows whose own key the ledger has paid, or may have paid as far as an older node can tell.
    pub used: BTreeSet<usize>,
    /// The `row` of each is a place too.
    pub checks: BTreeMap<usize, PaymentCheck>,
    /// For the review: the checks of the first rows in `used` that are paid, and of the first that differ from their payments.
    pub shown: BTreeMap<usize, PaymentCheck>,
    /// The questions that only a later layout version asks, each with the advice to upgrade to it.
    pub waived: BTreeMap<usize, (PaymentCheck, Upgrade)>,
}

impl Findings {
    fn add(&mut self, places: &[usize], checks: Vec<PaymentCheck>) {
        for (place, mut check) in places.iter().zip(checks) {
            check.row = check.row.and_then(|row| u32::try_from(*places.get(row as usize)?).ok());
            if is_protected(&check) && check.free_order.is_none() {
                self.used.insert(*place);
                let most =
                    if check.status == Status::Paid { PAID_SHOWN_MAX } else { PAID_SHOWN_MAX + LISTED_MAX as usize };
                self.shown.extend((self.shown.len() < most).then_some((*place, check)));
            } else if check.reason.is_some() || check.free_order.is_some() || check.identity.is_some() {
                self.checks.insert(*place, check);
            }
        }
    }

    /// The cancelled files and requests that have rows of this file. `only_corrected` leaves out those that it repeats in full.
    fn cancelled(&self, only_corrected: bool) -> Vec<String> {
        let mut sources: BTreeMap<(&String, Option<u32>), u32> = BTreeMap::new();
        // A row that was paid in another way since is missing from the count, although the file is unchanged.
        if only_corrected && self.checks.values().any(|check| check.reason == Some(Reason::Decision)) {
            return Vec::new();
        }
        for check in self.checks.values().filter(|check| check.status == Status::Cancelled) {
            let payment = check.payment.as_ref().filter(|payment| !only_corrected || payment.replaced_by.is_none());
            if let Some(source) = payment.and_then(|payment| Some((payment.source.as_ref()?, payment.source_lines))) {
                *sources.entry(source).or_default() += 1;
            }
        }
        sources.retain(|(_, lines), rows| !only_corrected || Some(*rows) < *lines);
        sources.into_keys().map(|(source, _)| source.clone()).collect()
    }

    /// Each request was matched by itself, but a payment stands for one row of them all.
    fn count_across_requests(&mut self, rows: Rows<'_>) {
        let is_question = |check: &PaymentCheck| check.status == Status::Resembles && !check.decision_keys.is_empty();
        let key = |each: &ExistingPayment| (each.payer.0, each.run.clone(), each.order.clone());
        let questions = self.checks.values().filter(|check| is_question(check));
        let mut is_taken: HashMap<_, bool> =
            questions.filter_map(|check| Some((key(check.payment.as_ref()?), false))).collect();
        let paid = self.used.iter().filter(|_| !is_taken.is_empty()).filter_map(|place| rows(*place));
        let paid =
            paid.map(|row| (row.payer.0, row.run.map(|run| run.0.to_string()), row.order.map(|id| id.0.to_string())));
        let answered = self.checks.values().filter(|check| matches!(check.status, Status::Paid | Status::Pending));
        let own = paid.chain(answered.filter_map(|check| Some(key(check.payment.as_ref()?))));
        let own: HashSet<_> = own.filter(|key| key.2.is_some() && is_taken.contains_key(key)).collect();
        self.checks.retain(|_, check| {
            let Some(key) = check.payment.as_deref().filter(|each| each.order.is_some() && is_question(check)).map(key)
            else {
                return true;
            };
            let is_own = own.contains(&key);
            if is_taken.insert(key, true) == Some(true) || is_own {
                // Only a person can tell which payment this row is.
                check.reason = Some(Reason::Amount);
            }
            !is_own || check.free_order.is_some()
        });
    }
}

impl Checker<'_> {
    /// Checks rows with the options of a request that has no payments.
    pub async fn check(&self, options: &PaymentChecksRequest, rows: Rows<'_>) -> Result<Findings, Failure> {
        let order =
            |row: IntendedPayment| (row.owner().0, row.payer.0, row.payee.map(|to| to.0), row.amount.map(|sum| sum.0));
        let mut places: Vec<usize> = (0..usize::MAX).take_while(|place| rows(*place).is_some()).collect();
        let is_split = places.len() > PAYMENT_CHECKS_MAX;
        let mut options = options.clone();
        if is_split {
            places.sort_by_cached_key(|place| rows(*place).map(order));
            options.run_is_unchanged = self.has_whole_run(rows).await?;
        }
        let request = |places: &[usize]| {
            let mut request = options.clone();
            request.payments = places.iter().filter_map(|place| rows(*place)).collect();
            request
        };
        let ask = async |some| Ok::<_, Failure>((some, self.ask(&request(some)).await?));
        let mut answers = futures::stream::iter(places.chunks(PAYMENT_CHECKS_MAX)).map(ask).buffered(REQUESTS_AT_ONCE);
        let mut findings = Findings::default();
        while let Some((some, checks)) = answers.next().await.transpose()? {
            let Some(checks) = checks else {
                findings = Findings { used: places.iter().copied().collect(), ..Findings::default() };
                findings.add(&places, self.check_here(&request(&places)).await?);
                return Ok(findings);
            };
            findings.add(some, checks);
        }
        if is_split {
            findings.count_across_requests(rows);
        }
        Ok(findings)
    }

    /// The same, but the rows of a cancelled file count as new if this file is a correction of it, or if `revives_all`.
    pub async fn check_reviving(
        &self,
        mut options: PaymentChecksRequest,
        rows: Rows<'_>,
        revives_all: bool,
    ) -> Result<Findings, Failure> {
        let findings = self.check(&options, rows).await?;
        let revived = findings.cancelled(!revives_all);
        if revived.is_empty() {
            return Ok(findings);
        }
        options.ignore.extend(revived);
        self.check(&options, rows).await
    }

    /// Whether the rows have every paid order of their run unchanged. The node then need not read the run for each request.
    async fn has_whole_run(&self, rows: Rows<'_>) -> Result<bool, Failure> {
        let Some(IntendedPayment { run: Some(run), creditor, .. }) = rows(0) else { return Ok(false) };
        let all = || (0..usize::MAX).map_while(rows);
        let hasher = RandomState::new();
        let mut paid = HashSet::new();
        let owners = Vec::from_iter(all().map(|row| row.owner().0).collect::<BTreeSet<AccountId>>());
        let add = |each: KnownPayment| {
            let key = (each.run.as_deref(), each.id.as_deref());
            paid.insert(hasher.hash_one((each.account.0, key, Some(each.counterparty.0), Some(each.amount.0))));
        };
        match self.client.run_orders(&owners, &run.0, creditor.is_some(), add).await {
            Err(error) if is_unavailable(&error) => return Ok(false),
            listed => listed?,
        };
        for row in all().take(if paid.is_empty() { 0 } else { usize::MAX }) {
            let key = (Some(run.0.as_str()), row.order.as_ref().map(|id| id.0.as_str()));
            let other = if creditor.is_some() { Some(&row.payer) } else { row.payee.as_ref() };
            paid.remove(&hasher.hash_one((
                row.owner().0,
                key,
                other.map(|other| other.0),
                row.amount.map(|sum| sum.0),
            )));
        }
        Ok(paid.is_empty())
    }
}

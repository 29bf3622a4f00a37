//! Payments that the ledger would take for new, but that were probably made already under another key.
//!
//! The ledger compares keys byte for byte. Spreadsheets, new exports and inserted rows change those bytes, so every
//! command that pays compares its payments with the [`earlier`] ones first: those of the same run, and those of the
//! last five days. [`matching`] pairs the rows of a file with them, and [`single`] checks one payment. A check that
//! cannot be made stops too.

mod earlier;
mod expired;
mod matching;
pub(crate) mod requested;
pub(crate) mod single;
mod spelling;

pub(crate) use earlier::{is_unavailable, wait_until_current};
pub(crate) use matching::KeyState;
pub(crate) use spelling::{is_rounded, unicode_forms};

use crate::back_office::pay_file::orders::Order;
use crate::back_office::pay_file::outcome::Outcome;
use crate::back_office::pay_file::paid::Found;
use crate::context::AssetBook;
use crate::submission::ordering::Payment;
use crate::terminal::failure::Failure;
use earlier::{Earlier, History, Question};
use matching::{File, Matched, money_of, remittance_of};
use spelling::{fold, is_mangled, reference};
use std::collections::{BTreeSet, HashMap, HashSet};
use std::hash::{BuildHasher, Hash, RandomState};
use syndic_client::api::coverage::{MISSING_HISTORY_HINT, NO_INDEXES_HINT};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::instruction::{ORDER_ID_BYTES_MAX, PaymentId, RUN_LABEL_BYTES_MAX};
use syndic_types::numbers::Amount;

/// How many rows that equal an earlier row get a warning of their own.
const TWINS_LISTED: usize = 10_000;
/// How many bytes of a row's id begin its replacement, which then fits the 35 bytes of protocol 1.
const ID_BYTES_KEPT: usize = 20;

const RESTORE: &str = "use the original run label and order ids exactly, and list each payment once; add --allow-similar \
                       only if these are additional payments";

/// What `--only-new` does with a row.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Resolution {
    /// It is not paid, because this earlier payment stands for it. The remark names that payment.
    Skip { outcome: Outcome, remark: String, payment: Option<PaymentId> },
    /// It is paid under this id, because another payment has its own.
    Rename(Text<ORDER_ID_BYTES_MAX>),
    /// It waits under this id in a stored file of the run, and has to agree with that line like a row that kept its id.
    Stored { id: Text<ORDER_ID_BYTES_MAX>, remark: String },
}

/// What the user allows.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Allowed {
    pub(crate) similar: bool,
    pub(crate) only_new: bool,
}

/// What the comparison of a file found. Each text comes with the line of its row.
#[derive(Debug, Default)]
pub(crate) struct Findings {
    /// Rows that resemble an earlier payment.
    pub(crate) similar: Vec<(usize, String)>,
    /// Other rows, whose id looks mangled or that repeat a row of the file.
    pub(crate) doubtful: Vec<(usize, String)>,
    /// Rows that are paid all the same.
    pub(crate) warnings: Vec<(usize, String)>,
    /// Warnings that concern no single row.
    pub(crate) general_warnings: Vec<String>,
    /// By the row's place.
    pub(crate) resolutions: Vec<(usize, Resolution)>,
    /// The rows that were paid under keys that have expired.
    pub(crate) expired: Found,
    /// Whether a paid row now stands under the id of another paid row, or another row under its id.
    is_shifted: bool,
    /// The first row that differs from the payment that is pending for it under another run or in a request.
    differing: Option<String>,
    /// Why the comparison is incomplete.
    gap: Option<String>,
}

/// A file to compare.
pub(crate) struct Comparison<'a> {
    pub(crate) run: &'a Text<RUN_LABEL_BYTES_MAX>,
    /// Whether the user chose the run label, and not the program that exported the file.
    pub(crate) is_run_chosen: bool,
    pub(crate) orders: &'a [Order],
    /// That of each order.
    pub(crate) states: &'a [KeyState],
    /// Accounts that do not exist, and so have paid nothing.
    pub(crate) missing: &'a BTreeSet<AccountId>,
}

fn refusal(finding: &str, hint: &str) -> Failure {
    Failure::usage(format!("{finding}; no new payment was made")).hint(hint).code("similar_order")
}

/// The failure of a check that cannot be made.
fn incomplete(gap: &str) -> Failure {
    let remedy = if gap.ends_with(earlier::NO_INDEXES) { NO_INDEXES_HINT } else { MISSING_HISTORY_HINT };
    refusal(
        &format!("the check for duplicate payments cannot be made: {gap}"),
        &format!(
            "{remedy}. The credential must be allowed to read the payer's payments. Add --allow-similar only if \
             you have made sure that none of this was paid before"
        ),
    )
}

impl Comparison<'_> {
    fn rows(&self) -> impl Iterator<Item = (&Order, KeyState)> {
        self.orders.iter().zip(self.states.iter().copied())
    }

    /// Compares the rows that are not settled with each other, and with the earlier payments of their payers.
    pub(crate) async fn findings(&self, client: &Client, assets: &AssetBook) -> Result<Findings, Failure> {
        if self.states.iter().all(|state| *state == KeyState::Settled) {
            return Ok(Findings::default());
        }
        let (mut parties, mut settled) = (HashSet::new(), HashSet::new());
        let mut question = Question { run: Some(self.run), ..Question::default() };
        for (order, state) in self.rows() {
            if state == KeyState::Settled {
                settled.insert((order.payer, order.id.as_str()));
            } else if !self.missing.contains(&order.payer) {
                parties.insert((order.payer, order.payee));
                question.accounts.insert(order.payer);
                question.credited.extend(order.debit.as_ref().map(|debit| (debit.to, order.payer)));
            }
        }
        let is_relevant = |payment: &Earlier| match payment.id_in(self.run.as_str()) {
            Some(id) => !settled.contains(&(payment.account, id)),
            None => payment.is_of_run || parties.contains(&(payment.account, payment.counterparty)),
        };
        let mut history = question.read(client, &is_relevant).await?;
        self.align_texts(&mut history);
        let (states, expired) = self.with_expired_keys(&mut history, assets);
        let file = Comparison { states: &states, ..*self };
        let (mut asked, mut replaced) = (BTreeSet::new(), Vec::new());
        // Without a returned payment, its row may match another one: an earlier replacement.
        loop {
            let mut matched = file.replaceable(&history);
            matched.retain(|payment| asked.insert(*payment));
            let returned = history.take_returned(client, matched).await;
            if returned.is_empty() {
                break;
            }
            replaced.extend(returned.iter().map(|payment| returned_text(payment, assets)));
        }
        let mut findings = Findings { expired, ..file.judge(&history, assets) };
        findings.general_warnings.append(&mut replaced);
        Ok(findings)
    }

    fn compare<'b>(&'b self, history: &'b History) -> Matched<'b> {
        let (run, orders, states) = (self.run.as_str(), self.orders, self.states);
        File { run, is_run_chosen: self.is_run_chosen, orders, states }.compare(history)
    }

    /// The payments that stand for a row with a new id. Another spelling of the payment's own id is not new.
    fn replaceable(&self, history: &History) -> Vec<PaymentId> {
        let has_new_id = |order: &Order, payment: &Earlier| {
            !payment.is_of_run || payment.id.as_deref().map(fold) != Some(fold(order.id.as_str()))
        };
        let repeats = self.compare(history).repeats;
        repeats
            .into_iter()
            .filter_map(|(_, order, payment)| payment.payment().filter(|_| has_new_id(order, payment)))
            .collect()
    }

    /// Gives a payment the remittance digest of a row whose text differs only in Unicode form.
    fn align_texts(&self, history: &mut History) {
        let mut digests = HashMap::new();
        for order in self.orders {
            for form in order.remittance.iter().flat_map(|text| unicode_forms(text.as_str())) {
                digests.insert(remittance_digest(Some(form.as_str())), remittance_of(order));
            }
        }
        for payment in &mut history.payments {
            payment.remittance = digests.get(&payment.remittance).copied().unwrap_or(payment.remittance);
        }
    }

    /// The resolution of a row whose payment is a line of a stored file of this very run.
    fn stored(&self, payment: &Earlier, assets: &AssetBook) -> Option<Resolution> {
        let id = payment.id_in(self.run.as_str()).filter(|_| payment.is_stored())?.parse().ok()?;
        Some(Resolution::Stored { id, remark: format!("matches {}", payment.text(assets)) })
    }

    /// The rows that share only a spelling of the id with a stored line for which the file has no other row.
    fn corrected(&self, matched: &Matched<'_>, assets: &AssetBook) -> Vec<(usize, Resolution)> {
        if matched.respelled.is_empty() {
            return Vec::new();
        }
        let run = self.run.as_str();
        let mut used: HashSet<(AccountId, &str)> =
            self.orders.iter().map(|order| (order.payer, order.id.as_str())).collect();
        used.extend(matched.repeats.iter().filter_map(|(_, _, each)| Some((each.account, each.id_in(run)?))));
        let mut corrected = Vec::new();
        for &(place, _, payment) in &matched.respelled {
            if payment.id_in(run).is_some_and(|id| used.insert((payment.account, id))) {
                corrected.extend(self.stored(payment, assets).map(|resolution| (place, resolution)));
            }
        }
        corrected
    }

    fn judge(&self, history: &History, assets: &AssetBook) -> Findings {
        let matched = self.compare(history);
        let mut findings = Findings { is_shifted: matched.is_shifted, ..Findings::default() };
        let looks_like = |order: &Order, payment: &Earlier| {
            (order.line, format!("order {:?} looks like {}", order.id.as_str(), payment.text(assets)))
        };
        for (place, order, payment) in &matched.repeats {
            findings.similar.push(looks_like(order, payment));
            let stored = self.stored(payment, assets);
            if stored.is_none() && payment.time.is_none() && money_of(order) != payment.money() {
                let (line, text) = looks_like(order, payment);
                findings.differing.get_or_insert_with(|| format!("line {line}: {text}, but its details differ"));
            }
            findings.resolutions.push((*place, stored.unwrap_or_else(|| skip(order, payment, assets))));
        }
        findings.resolutions.extend(self.corrected(&matched, assets));
        findings.similar.extend(matched.respelled.iter().map(|(_, order, payment)| looks_like(order, payment)));
        findings.resolutions.extend(self.renamed(&matched, history));
        findings.general_warnings.extend(matched.coincidences.iter().map(|(run, count)| match count {
            1 => format!("an order with the same payee and amount was paid under run {run} in the last five days"),
            _ => format!(
                "{count} orders with the same payees and amounts were paid under run {run} in the last five days"
            ),
        }));
        self.compare_rows(&matched, &mut findings);
        for list in [&mut findings.similar, &mut findings.doubtful, &mut findings.warnings] {
            list.sort_by_key(|(line, _)| *line);
            list.dedup_by_key(|(line, _)| *line);
        }
        Findings { gap: history.gap.clone(), ..findings }
    }

    /// New ids for the unpaid rows whose id is taken. The same file gives the same ids, so a retry pays nothing twice.
    fn renamed(&self, matched: &Matched<'_>, history: &History) -> Vec<(usize, Resolution)> {
        if matched.displaced.is_empty() {
            return Vec::new();
        }
        let paid = history.payments.iter().filter_map(|each| Some((each.account, each.id_in(self.run.as_str())?)));
        let used: HashSet<(AccountId, &str)> =
            paid.chain(self.orders.iter().map(|order| (order.payer, order.id.as_str()))).collect();
        let rename = |place: &usize| {
            let order = self.orders.get(*place)?;
            let kept = order.id.as_str().char_indices().take_while(|(at, next)| at + next.len_utf8() <= ID_BYTES_KEPT);
            let start: String = kept.map(|(_, character)| character).collect();
            let digest: String = order.digest().to_string().chars().take(8).collect();
            let mut ids = (0..=used.len()).map(|number| format!("{start}+{digest}{number}"));
            let id = ids.find(|id| !used.contains(&(order.payer, id.as_str())))?;
            Some((*place, Resolution::Rename(id.parse().ok()?)))
        };
        matched.displaced.iter().filter_map(rename).collect()
    }

    /// Compares the rows with each other. A finding goes to the one of two rows that would be paid.
    fn compare_rows(&self, matched: &Matched<'_>, findings: &mut Findings) {
        let repeated: HashSet<usize> = matched.repeats.iter().map(|(place, ..)| *place).collect();
        let is_new = |place: usize| match self.states.get(place) {
            Some(KeyState::Free) => !repeated.contains(&place),
            _ => matched.displaced.binary_search(&place).is_ok(),
        };
        for (_, order) in self.orders.iter().enumerate().filter(|(place, _)| is_new(*place)) {
            if is_mangled(order.id.as_str()) {
                let text = format!("the order id {:?} looks mangled by a spreadsheet", order.id.as_str());
                findings.doubtful.push((order.line, text));
            }
        }
        for (new, other) in equal_rows(self.orders, &is_new, |order| Some(fold(order.id.as_str()))) {
            let (id, other_id, line) = (new.id.as_str(), other.id.as_str(), other.line);
            let text =
                format!("order {id:?} looks like order {other_id:?} on line {line}, with the same payee and amount");
            findings.doubtful.push((new.line, text));
        }
        for (new, other) in equal_rows(self.orders, &is_new, |order| reference(order.end_to_end_id.as_ref()?.as_str()))
        {
            let text = format!("the same payee, amount and end-to-end id as on line {}", other.line);
            findings.doubtful.push((new.line, text));
        }
        let stopped: HashSet<usize> = findings.doubtful.iter().map(|(line, _)| *line).collect();
        let mut twins = equal_rows(self.orders, &is_new, |order| {
            Some((&order.end_to_end_id, &order.remittance, order.debit.as_ref().map(|debit| &debit.mandate)))
        });
        twins.retain(|(new, _)| !stopped.contains(&new.line));
        twins.sort_unstable_by_key(|(new, _)| new.line);
        if let unlisted @ 1.. = twins.len().saturating_sub(TWINS_LISTED) {
            let text =
                format!("{unlisted} rows beyond those listed have the same payee, amount and texts as an earlier row");
            findings.general_warnings.push(text);
        }
        for (new, other) in twins.into_iter().take(TWINS_LISTED) {
            findings.warnings.push((new.line, format!("the same payee, amount and texts as on line {}", other.line)));
        }
    }
}

/// Pairs of a new row and another row with the same parties, amount, execution date and key. Hashes keep a million rows
/// in 16 MB.
fn equal_rows<'a, K: Hash>(
    orders: &'a [Order],
    is_new: &dyn Fn(usize) -> bool,
    key: impl Fn(&'a Order) -> Option<K>,
) -> Vec<(&'a Order, &'a Order)> {
    let (hasher, mut sorted, mut pairs) = (RandomState::new(), Vec::new(), Vec::new());
    for (place, order) in orders.iter().enumerate() {
        sorted.extend(key(order).map(|key| (hasher.hash_one((order.payer, money_of(order), key)), place)));
    }
    sorted.sort_unstable();
    for ((_, first), others) in sorted.chunk_by(|one, next| one.0 == next.0).filter_map(<[_]>::split_first) {
        for (_, later) in others {
            let pair = [(*later, *first), (*first, *later)].into_iter().find(|(new, _)| is_new(*new));
            let rows = pair.and_then(|(new, other)| orders.get(new).zip(orders.get(other)));
            pairs.extend(rows.filter(|(new, other)| new.execution == other.execution));
        }
    }
    pairs
}

/// The outcome of a row for which an earlier payment stands. It counts as paid only if nothing that both state differs.
fn skip(order: &Order, earlier: &Earlier, assets: &AssetBook) -> Resolution {
    let (text, transaction) = (format!("matches {}", earlier.text(assets)), earlier.transaction.to_string().into());
    let is_text_same = remittance_of(order).zip(earlier.remittance).is_none_or(|(own, other)| own == other);
    let outcome = if earlier.time.is_none() {
        Outcome::Pending { detail: text.clone() }
    } else if money_of(order) == earlier.money() && is_text_same {
        Outcome::PaidBefore { transaction, height: None }
    } else {
        let payment =
            Payment { payee: earlier.counterparty, asset: earlier.asset, amount: Amount::new(earlier.amount) };
        let detail =
            format!("not paid as the file specifies, because it may be a correction of {}", earlier.text(assets));
        Outcome::PaidOtherwise { transaction, height: None, payment: Box::new(payment), detail }
    };
    Resolution::Skip { outcome, remark: text, payment: earlier.payment() }
}

fn returned_text(payment: &Earlier, assets: &AssetBook) -> String {
    format!("{} was returned in full, so paying it again is no duplicate", payment.text(assets))
}

impl Findings {
    /// Fails unless the user has allowed all that was found.
    pub(crate) fn verdict(&self, file: &dyn std::fmt::Display, allowed: Allowed) -> Result<(), Failure> {
        const ONLY_NEW: &str = "add --only-new to skip the rows that were paid and pay the others";
        let count = self.similar.len();
        // Going by the ids would pay some rows twice and others never, whatever the user meant.
        if self.is_shifted && !allowed.only_new {
            let finding =
                format!("{file}: {count} order(s) were already paid under another id, because rows have moved");
            return Err(refusal(&finding, &format!("restore the original order ids, or {ONLY_NEW}")));
        }
        if let Some(row) = self.differing.as_ref().filter(|_| allowed.only_new) {
            return Err(Failure::usage(format!("{file} {row}; nothing was paid or stored"))
                .hint(
                    "restore the row, or end the pending payment with `syndic scheduled cancel` or `syndic approval \
                     reject` and run the command again",
                )
                .code("stored_file_differs"));
        }
        if allowed.similar {
            return Ok(());
        }
        if count > 0 && !allowed.only_new {
            let finding = format!("{file}: {count} order(s) may already have been paid under another run or id");
            let hint = format!("{ONLY_NEW}; use --allow-similar only if all of these are additional payments");
            return Err(refusal(&finding, &hint));
        }
        if !self.doubtful.is_empty() {
            let count = self.doubtful.len();
            return Err(refusal(&format!("{file}: {count} order(s) have a mangled id or repeat another row"), RESTORE));
        }
        self.gap.as_deref().map_or(Ok(()), |gap| Err(incomplete(gap)))
    }
}

#[cfg(test)]
mod tests;

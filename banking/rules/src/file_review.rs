//! The review of a payment file. Its clerk and its approvers build it in the same way.

use std::collections::BTreeMap;
use syndic_api_schema::duplicates::{ExistingPayment, IntendedPayment, PaymentCheck};
use syndic_api_schema::file_review::{FileReview, LISTED_MAX, ReplacedFile, ReviewedRow, RowState, RowValues};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::PaymentText;
use syndic_types::account::AccountId;
use syndic_types::identity::Identity;

/// A row with the reference of its mandate.
pub type Line = (IntendedPayment, Option<String>);

/// The invoice or staff number of a row. A stored line has it at most in its texts, or as the beginning of a derived order id.
fn number_of(row: &IntendedPayment) -> Option<String> {
    let (order, invoice) = (row.order.as_ref().filter(|_| row.identity.is_some())?.0.as_str(), row.invoice.clone());
    let is_invoice = |text: &&str| row.identity.as_ref().is_some_and(|own| own.0.subject == row.subject_of(text));
    let is_digest = |end: &str| end.len() == 12 && end.bytes().all(|byte| byte.is_ascii_hexdigit());
    let start = order
        .split_once('+')
        .filter(|(start, rest)| *start != "id" && rest.split('+').next_back().is_some_and(is_digest));
    let words = row.remittance.iter().flat_map(|text| text.0.as_str().split_whitespace());
    let in_texts = || row.end_to_end_id.as_deref().into_iter().chain([order]).chain(words).find(is_invoice);
    invoice.or_else(|| row.employee.clone()).or_else(|| in_texts().or(start.map(|(start, _)| start)).map(str::to_owned))
}

fn values_of((row, mandate): &Line) -> RowValues {
    let order = row.order.as_ref().map(|id| id.0.to_string()).unwrap_or_default();
    let account = row.payee.as_ref().filter(|_| row.creditor.is_none()).unwrap_or(&row.payer);
    let mut values = RowValues::new(order, account.clone(), row.asset.clone(), row.amount.unwrap_or_default());
    values.payee = row.creditor.as_ref().and(row.payee.clone());
    values.mandate.clone_from(mandate);
    values.number = number_of(row).filter(|number| *number != values.order);
    values.remittance = Some(row.remittance.as_ref().map(|text| text.0.to_string()).unwrap_or_default());
    values
}

fn values_of_payment(payment: &ExistingPayment) -> RowValues {
    let order = payment.order.clone().unwrap_or_default();
    let account = payment.payee.as_ref().filter(|_| payment.creditor.is_none()).unwrap_or(&payment.payer);
    let mut values = RowValues::new(order, account.clone(), payment.asset.clone(), payment.amount.unwrap_or_default());
    values.payee = payment.creditor.as_ref().and(payment.payee.clone());
    values
}

/// Whether two versions of a row differ at most in how they are named.
fn is_same_payment(one: &RowValues, other: &RowValues) -> bool {
    (&one.account, &one.asset, one.amount) == (&other.account, &other.asset, other.amount)
        && (&one.remittance, &one.payee, &one.mandate) == (&other.remittance, &other.payee, &other.mandate)
}

/// The name under which a row is found in another version of its file.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Name {
    Identity(Identity),
    Order(String),
}

fn name_of(row: &IntendedPayment) -> (AccountId, Name) {
    let by_id = || Name::Order(row.order.as_ref().map(|id| id.0.to_string()).unwrap_or_default());
    (row.owner().0, row.identity.as_ref().map_or_else(by_id, |own| Name::Identity(own.0.with_attempt(0))))
}

/// Builds a review row by row.
#[derive(Default)]
pub struct Reviewer {
    review: FileReview,
    /// How many rows of each state the review's `rows` has.
    listed: BTreeMap<RowState, u32>,
    /// The lines of the replaced files that no row has been compared with.
    earlier: BTreeMap<(AccountId, Name), RowValues>,
}

impl Reviewer {
    /// Names a replaced file with its unpaid lines, before any row is added.
    pub fn replace(&mut self, payout: PaymentText, due: Whole, lines: impl Iterator<Item = Line>) {
        self.review.replaces.push(ReplacedFile::new(payout, due));
        self.earlier.extend(lines.map(|line| (name_of(&line.0), values_of(&line))));
    }

    /// Whether a row in this state would only be counted.
    pub fn only_counts(&self, state: RowState, has_check: bool) -> bool {
        let is_listed = match (has_check, state) {
            (true, _) => self.listed.get(&state).is_none_or(|count| *count < LISTED_MAX),
            (false, _) => state == RowState::New && self.review.new_rows.len() < LISTED_MAX as usize,
        };
        self.review.replaces.is_empty() && !is_listed
    }

    /// Counts a row without listing it.
    pub const fn count(&mut self, state: RowState) {
        *self.review.counts.of(state) += 1;
    }

    /// Passes over a row that another page reviews.
    pub fn skip(&mut self, row: &IntendedPayment) {
        self.earlier.remove(&name_of(row));
    }

    /// Adds a row in the state that it has if no file is replaced.
    pub fn add(
        &mut self,
        index: u32,
        (row, name): (&Line, Option<&str>),
        state: RowState,
        check: Option<&PaymentCheck>,
    ) {
        let (mut values, earlier) = (values_of(row), self.earlier.remove(&name_of(&row.0)));
        values.name = name.map(str::to_owned);
        let check = check.filter(|check| check.reason.is_some());
        let (state, before) = match (state, earlier) {
            (RowState::New, Some(line)) if is_same_payment(&line, &values) => (RowState::Unchanged, None),
            // Whatever else waits under this name, the replaced line is what was approved.
            (RowState::New | RowState::Waiting | RowState::Changed, Some(line)) if !is_same_payment(&line, &values) => {
                (RowState::Changed, Some(line))
            }
            (RowState::Changed, _) => (state, check.and_then(|own| own.payment.as_deref()).map(values_of_payment)),
            _ => (state, None),
        };
        let is_plain = state == RowState::Unchanged || (state == RowState::New && self.review.replaces.is_empty());
        let mut row = ReviewedRow::new(state, values);
        (row.index, row.before, row.check) = (Some(index), before, check.cloned());
        if !is_plain || check.is_some() {
            return self.list(row);
        }
        self.count(state);
        if state == RowState::New && self.review.new_rows.len() < LISTED_MAX as usize {
            self.review.new_rows.push(row);
        }
    }

    fn list(&mut self, row: ReviewedRow) {
        self.count(row.state);
        let listed = self.listed.entry(row.state).or_default();
        if *listed < LISTED_MAX {
            *listed += 1;
            self.review.rows.push(row);
        }
    }

    /// The page. Only the last one has the removed rows.
    pub fn finish(mut self, next: Option<String>) -> FileReview {
        for values in std::mem::take(&mut self.earlier).into_values().filter(|_| next.is_none()) {
            self.list(ReviewedRow::new(RowState::Removed, values));
        }
        self.review.next = next;
        self.review
    }
}

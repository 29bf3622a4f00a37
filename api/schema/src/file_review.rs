//! The review of a payment file: which rows are new, changed, removed, paid or in question. Clerks and approvers get the same.

use crate::duplicates::{ExistingState, PaymentCheck, PaymentCheckStatus as Status};
use crate::families::approvals::ApprovalReferenceText;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, PaymentText};
use syndic_api_schema_derive::json;
use syndic_types::families::payout::PayoutId;

/// Reviews the unpaid lines of a stored file ([`FileReviewQuery`], [`FileReview`]).
pub const STORED_REVIEW: &str = "/v1/stored-files/review";
/// The most rows of each state that a page lists.
pub const LISTED_MAX: u32 = 5_000;

/// The file to review.
#[json(query)]
#[non_exhaustive]
pub struct FileReviewQuery {
    /// The account that pays or collects.
    pub payer: AccountText,
    /// The instruction that prepared the file.
    pub payout: PaymentText,
    /// The reference of the approval request that is to be signed. The rows are compared with the released files that it cancels.
    pub request: Option<ApprovalReferenceText>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

impl FileReviewQuery {
    /// The query for the first page.
    pub const fn new(file: PayoutId, request: Option<ApprovalReferenceText>) -> Self {
        Self { payer: AccountText(file.payer), payout: PaymentText(file.opened), request, after: None }
    }
}

/// The state of a row in a review.
#[json]
#[derive(Copy, PartialOrd, Ord)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RowState {
    /// It may be another payment, or was cancelled. A person has to decide.
    InQuestion,
    /// It differs from its line in the replaced file, or from its payment.
    Changed,
    /// The replaced file has it, and this one does not.
    Removed,
    /// No other payment stands for it.
    New,
    /// It was paid, and is not paid again.
    Paid,
    /// It already waits in a stored file or an approval request.
    Waiting,
    /// The replaced file has the same line.
    Unchanged,
}

impl RowState {
    /// The state that follows from the duplicate check alone.
    pub fn of(check: &PaymentCheck) -> Self {
        match check.status {
            Status::New => Self::New,
            // Nobody has been asked to approve a draft, so it waits for nothing.
            Status::Pending if check.payment.as_ref().is_some_and(|own| own.state == ExistingState::Draft) => Self::New,
            Status::Paid => Self::Paid,
            Status::Pending => Self::Waiting,
            Status::KeyConflict => Self::Changed,
            Status::Cancelled | Status::Resembles => Self::InQuestion,
        }
    }
}

/// The details of a row or of its earlier version.
#[json]
#[non_exhaustive]
pub struct RowValues {
    /// The order id.
    pub order: String,
    /// The payee; for a direct debit, the debtor.
    pub account: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
    /// The remittance information. Absent for a payment, of which the ledger keeps only a digest.
    pub remittance: Option<String>,
    /// For a direct debit: the account that is credited.
    pub payee: Option<AccountText>,
    /// For a direct debit: the reference of its mandate. Absent for a payment.
    pub mandate: Option<String>,
    /// The number of its invoice, employee or contract, if that is known.
    pub number: Option<String>,
    /// The name of the other party. Only the clerk's file has it, because names are not stored on the ledger.
    pub name: Option<String>,
}

impl RowValues {
    /// Those that every payment has. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn new(order: String, account: AccountText, asset: AssetText, amount: Whole) -> Self {
        Self { order, account, asset, amount, remittance: None, payee: None, mandate: None, number: None, name: None }
    }
}

/// One row of a review.
#[json]
#[non_exhaustive]
pub struct ReviewedRow {
    /// Its state.
    pub state: RowState,
    /// Its index among the file's rows, from 0. Absent if it is removed.
    pub index: Option<u32>,
    /// Its details.
    pub values: RowValues,
    /// If it is changed: the details that it had.
    pub before: Option<RowValues>,
    /// What the duplicate check found, with the other payment and its time.
    pub check: Option<PaymentCheck>,
}

impl ReviewedRow {
    /// A row about which nothing else is known. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn new(state: RowState, values: RowValues) -> Self {
        Self { state, index: None, values, before: None, check: None }
    }
}

/// How many rows have each state.
#[json]
#[derive(Copy, Default)]
#[non_exhaustive]
pub struct ReviewCounts {
    /// The rows in question.
    pub in_question: u32,
    /// The changed rows.
    pub changed: u32,
    /// The removed rows.
    pub removed: u32,
    /// The new rows.
    pub new: u32,
    /// The rows that were paid before.
    pub paid: u32,
    /// The rows that already wait.
    pub waiting: u32,
    /// The unchanged rows.
    pub unchanged: u32,
}

impl ReviewCounts {
    /// The count of a state. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn of(&mut self, state: RowState) -> &mut u32 {
        match state {
            RowState::InQuestion => &mut self.in_question,
            RowState::Changed => &mut self.changed,
            RowState::Removed => &mut self.removed,
            RowState::New => &mut self.new,
            RowState::Paid => &mut self.paid,
            RowState::Waiting => &mut self.waiting,
            RowState::Unchanged => &mut self.unchanged,
        }
    }

    /// Each state with its count, the most urgent first.
    pub fn all(mut self) -> [(RowState, u32); 7] {
        use RowState::{Changed, InQuestion, New, Paid, Removed, Unchanged, Waiting};
        [InQuestion, Changed, Removed, New, Paid, Waiting, Unchanged].map(|state| (state, *self.of(state)))
    }
}

/// A stored file that the reviewed one replaces.
#[json]
#[non_exhaustive]
pub struct ReplacedFile {
    /// The instruction that prepared it.
    pub payout: PaymentText,
    /// When it is or was due, in milliseconds since 1970; zero for "on approval".
    pub due: Whole,
}

impl ReplacedFile {
    /// Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn new(payout: PaymentText, due: Whole) -> Self {
        Self { payout, due }
    }
}

/// A page of a review. The counts are those of the page, and the last page has the removed rows.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct FileReview {
    /// The files with which the rows are compared.
    pub replaces: Vec<ReplacedFile>,
    /// How many rows have each state.
    pub counts: ReviewCounts,
    /// Up to 5000 rows of each state. Unchanged rows are left out, and so are new ones unless a file is replaced or the duplicate
    /// check has a warning.
    pub rows: Vec<ReviewedRow>,
    /// Up to 5000 of the new rows that `rows` leaves out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub new_rows: Vec<ReviewedRow>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

impl FileReview {
    /// Adds the following page.
    pub fn append(&mut self, following: Self) {
        for (state, count) in following.counts.all() {
            *self.counts.of(state) += count;
        }
        self.rows.extend(following.rows);
        self.new_rows.extend(following.new_rows);
        self.next = following.next;
    }
}

//! The duplicate check: whether intended payments are new, or were already paid, scheduled or cancelled.
//!
//! `docs/reference/duplicate-check.md` has the rules, and `syndic_rules::duplicates` implements them.

#[doc(hidden)]
pub mod blinded;
pub mod declared_rows;
#[doc(hidden)]
pub mod identities;
#[doc(hidden)]
pub mod spelling;

use crate::families::idempotency::{IdempotencyKeyText, KeyDateText};
use crate::number::Whole;
use crate::payment_check::KnownPayment;
use crate::payment_record::PaymentRecordKind;
use crate::text::{AccountText, AssetText, DigestText, IdText, IdentityText, PaymentText, RemittanceText, RunText};
use identities::{Namespace, Party};
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payment_order::{OrderKind, remittance_digest};
use syndic_types::identity::Identity;
use syndic_types::instruction::{Order, PaymentId};
use syndic_types::intended::Intended;

/// `POST`: checks intended payments ([`PaymentChecksRequest`], [`PaymentChecksAnswer`]).
pub const PAYMENT_CHECKS: &str = "/v1/payment-checks";

/// The most payments of a request.
pub const PAYMENT_CHECKS_MAX: usize = 5_000;
/// The status of the answer of a node that lacks the history which a check needs.
pub const LACKS_HISTORY_STATUS: u16 = 409;

/// The layout version from which the rest of a row can put its identity in doubt. Internal to Syndic's crates.
#[doc(hidden)]
pub const DOUBTS_SINCE: u32 = 3;

/// A payment that is about to be made or scheduled.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct IntendedPayment {
    /// The account that is debited.
    pub payer: AccountText,
    /// The account that is credited. Absent only for a distribution to the holders of an asset.
    pub payee: Option<AccountText>,
    /// For a direct debit: the account that collects, and owns the order key.
    pub creditor: Option<AccountText>,
    /// The asset that the payee receives.
    pub asset: AssetText,
    /// The amount in minor units. Absent if it is not fixed yet.
    pub amount: Option<Whole>,
    /// The run label of its order key.
    pub run: Option<RunText>,
    /// The order id of its order key.
    pub order: Option<IdText>,
    /// The payer's idempotency key, for a plain transfer such as the task `pay` makes.
    pub idempotency_key: Option<IdempotencyKeyText>,
    /// The date of `idempotency_key`, if that is a dated key. Needs protocol 7.
    pub key_date: Option<KeyDateText>,
    /// The invoice reference: its end-to-end id, or the reference of a hold, request or standing order. At most 256 bytes.
    pub end_to_end_id: Option<String>,
    /// The remittance information.
    pub remittance: Option<RemittanceText>,
    /// The start of the day for which it is requested, in milliseconds since 1970. Absent if no date is stated.
    pub due: Option<Whole>,
    /// The number of the invoice that it pays, of at most 64 bytes. An earlier payment of any age counts.
    pub invoice: Option<String>,
    /// With `invoice`: the supplier's number in the payer's books. Without it, the account stands for the supplier.
    pub supplier: Option<String>,
    /// With `invoice`: the number of the instalment; 1 by default.
    pub part: Option<u16>,
    /// Its identity, if the caller derives that itself. Otherwise it follows from `invoice`.
    pub identity: Option<IdentityText>,
    /// With the `identity` of a period: that period, such as `2027-01`. The node compares it with the payment's date.
    pub period: Option<String>,
    /// With `period`: the name of its source. The node then finds the employee's payments for periods that overlap it.
    pub source: Option<String>,
    /// With `source`: the number of the employee or contract. Without it, the account stands for the employee.
    pub employee: Option<String>,
    /// The date that its row states: the invoice's own date, or else the execution date. Write it as `2027-01-25`, or with the
    /// offset at which that day begins, as `2027-01-25+01:00`.
    pub date: Option<String>,
}

impl IntendedPayment {
    /// A payment without keys or references.
    pub fn new(payer: AccountId, payee: Option<AccountId>, asset: AssetCode, amount: Option<u64>) -> Self {
        Self {
            payer: AccountText(payer),
            payee: payee.map(AccountText),
            creditor: None,
            asset: AssetText(asset),
            amount: amount.map(Whole),
            run: None,
            order: None,
            idempotency_key: None,
            key_date: None,
            end_to_end_id: None,
            remittance: None,
            due: None,
            invoice: None,
            supplier: None,
            part: None,
            identity: None,
            period: None,
            source: None,
            employee: None,
            date: None,
        }
    }

    /// The identity that it states, or that follows from its invoice.
    pub fn declared_identity(&self) -> Option<Identity> {
        self.identity.as_ref().map(|identity| identity.0).or_else(|| {
            let other = if self.creditor.is_some() { &self.payer } else { self.payee.as_ref()? };
            let supplier = self.supplier.as_deref().map_or(Party::Account(other.0), Party::Number);
            let names = Namespace { kind: self.owner().1, secret: "" };
            Some(names.invoice(supplier, self.invoice.as_deref()?, self.part.unwrap_or(1)))
        })
    }

    /// The numbers in its reference and its text, in their canonical forms.
    #[doc(hidden)]
    pub fn mentions(&self) -> Vec<String> {
        let order = self.order.as_ref().map(|id| id.0.as_str());
        let order = order.filter(|id| spelling::invoice_reference(None, id).is_some());
        let texts = [self.end_to_end_id.as_deref(), self.remittance.as_ref().map(|text| text.0.as_str()), order];
        texts.into_iter().flatten().flat_map(identities::mentions).collect()
    }

    /// The subject that the identity of an invoice with this number has for its owner.
    #[doc(hidden)]
    pub fn subject_of(&self, invoice: &str) -> [u8; 12] {
        Namespace { kind: self.owner().1, secret: "" }.subject(invoice)
    }

    /// The canonical number of its invoice. A stored line has only an identity, which tells the number from the others in its texts.
    #[doc(hidden)]
    pub fn canonical_invoice(&self) -> Option<String> {
        self.invoice.as_deref().map(identities::canonical_invoice).or_else(|| {
            let own = self.identity.as_ref().map(|own| own.0).filter(|own| !identities::is_period(*own))?;
            self.mentions().into_iter().find(|number| self.subject_of(number) == own.subject)
        })
    }

    /// When its period begins, in UTC.
    #[doc(hidden)]
    pub fn period_start(&self) -> Option<u64> {
        declared_rows::period_start(self.period.as_deref()?)
    }

    /// When the day of its `date` begins.
    #[doc(hidden)]
    pub fn date_start(&self) -> Option<u64> {
        let (day, offset) = self.date.as_deref()?.split_at_checked(10)?;
        let start: jiff::Timestamp =
            format!("{day}T00:00{}", if offset.is_empty() { "Z" } else { offset }).parse().ok()?;
        Some(u64::try_from(start.as_millisecond()).unwrap_or(0))
    }

    /// The invoices that it may pay although it does not declare them.
    #[doc(hidden)]
    pub fn undeclared_invoices(&self) -> Vec<String> {
        match &self.invoice {
            Some(invoice) => [identities::other_spellings(invoice), identities::contained_invoices(invoice)].concat(),
            None if self.identity.is_some() => Vec::new(),
            None => self.mentions(),
        }
    }

    /// The field of its declaration that is invalid, and why.
    #[doc(hidden)]
    pub fn declaration_fault(&self, request: &PaymentChecksRequest) -> Option<(&'static str, &'static str)> {
        let is_too_long = |text: &Option<String>, most: usize| text.as_ref().is_some_and(|own| own.len() > most);
        if self.date.is_some() && (is_too_long(&self.date, 16) || self.date_start().is_none()) {
            return Some(("date", "expected a date such as 2027-01-25 or 2027-01-25+01:00"));
        }
        if self.source.is_some() && (self.period.is_none() || is_too_long(&self.source, 256)) {
            return Some(("source", "expected at most 256 bytes, and a `period`"));
        }
        if self.employee.is_some()
            && (self.source.is_none() || is_too_long(&self.employee, identities::NUMBER_BYTES_MAX))
        {
            return Some(("employee", "expected at most 64 bytes, and a `source`"));
        }
        if self
            .period
            .as_deref()
            .is_some_and(|own| self.identity.is_none() || declared_rows::period_start(own).is_none())
        {
            return Some(("period", "expected a period such as 2027-01 or 2027-W05, and its `identity`"));
        }
        let Some(invoice) = &self.invoice else {
            return (self.supplier.is_some() || self.part.is_some())
                .then_some(("invoice", "`supplier` and `part` need it"));
        };
        let supplier = || identities::check_number(self.supplier.as_deref()?).err().map(|reason| ("supplier", reason));
        let part = || (self.part == Some(0)).then_some(("part", "parts are numbered from 1"));
        let check = if request.has_doubts() { identities::check_number } else { identities::check_invoice };
        check(invoice).err().map(|reason| ("invoice", reason)).or_else(supplier).or_else(part)
    }

    /// The account that owns its order key, and the kind of that key.
    pub const fn owner(&self) -> (AccountId, OrderKind) {
        match &self.creditor {
            Some(creditor) => (creditor.0, OrderKind::Collection),
            None => (self.payer.0, OrderKind::Payment),
        }
    }

    /// Its order key.
    pub fn key(&self) -> Option<Order> {
        Some(Order { run: self.run.as_ref()?.0.clone(), id: self.order.as_ref()?.0.clone() })
    }
}

impl From<&Intended> for IntendedPayment {
    fn from(payment: &Intended) -> Self {
        let amount = payment.payee.and(payment.amount).map(|amount| amount.get());
        Self {
            creditor: payment.creditor.map(AccountText),
            run: payment.order.as_ref().map(|order| RunText(order.run.clone())),
            order: payment.order.as_ref().map(|order| IdText(order.id.clone())),
            end_to_end_id: payment.end_to_end_id.clone(),
            remittance: payment.remittance.as_ref().and_then(|text| text.parse().ok()).map(RemittanceText),
            due: payment.due.map(|due| Whole(due.get())).filter(|due| due.0 > 0),
            ..Self::new(payment.payer, payment.payee, payment.asset, amount)
        }
    }
}

/// Up to 5000 payments to check. Send the rows of a larger file sorted by payer and payee.
#[json]
#[derive(Default)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PaymentChecksRequest {
    /// The payments. For a file, include the rows that are paid already.
    pub payments: Vec<IntendedPayment>,
    /// Whether they are the rows of a file. Rows without an invoice reference are then compared by payee and amount too.
    #[serde(default)]
    pub file: bool,
    /// Whether only keys, decisions and cancellations count. `new` then says nothing about other payments, and needs no history.
    #[serde(default)]
    pub recorded_only: bool,
    /// Whether the caller has made sure that the file has every paid order of its run unchanged, so that none has moved.
    #[serde(default)]
    pub run_is_unchanged: bool,
    /// Whether the exporting program chose the run label, so that a date in it says nothing about the payments.
    #[serde(default)]
    pub run_is_generated: bool,
    /// Whether the end-to-end ids only number the rows, and so are no invoice references.
    #[serde(default)]
    pub ids_are_row_numbers: bool,
    /// Whether a payee's invoice references never recur, so that a payment of any age counts.
    #[serde(default)]
    pub unique_references: bool,
    /// Whether the exporting program may have made up the end-to-end ids, so that a copy of a file can have other ones.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ids_may_be_generated: bool,
    /// Whether the caller says that the file repeats an earlier one. Dates then tell no row from a recent payment.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub repeats_earlier: bool,
    /// The version of the file's saved layout, or 0 if it states none. The rules of later versions are then left out. Those of
    /// version 3 apply only if the request states it.
    pub layout_version: Option<u32>,
    /// Up to 5000 stored files or approval requests, by their `source`, that are being replaced or revived.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ignore: Vec<String>,
    /// For payments that await approval: when they were submitted. Only payments that were made since then count.
    pub paid_since: Option<Whole>,
}

impl PaymentChecksRequest {
    /// Whether it asks for the rules of layout version 3.
    #[doc(hidden)]
    pub fn has_doubts(&self) -> bool {
        self.layout_version >= Some(DOUBTS_SINCE)
    }

    /// The end-to-end id of one of its payments, unless that is a row number, or the generated run label and a number.
    #[doc(hidden)]
    pub fn stated_id<'a>(&self, row: &'a IntendedPayment) -> Option<&'a str> {
        let (id, run) = (row.end_to_end_id.as_deref()?, row.run.as_ref().filter(|_| self.run_is_generated));
        let counter = run.and_then(|run| id.strip_prefix(run.0.as_str())?.strip_prefix(['-', '/', '_', '.']));
        (!id.is_empty() && !self.ids_are_row_numbers && counter.is_none()).then_some(id)
    }
}

/// What became of an existing payment.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ExistingState {
    /// It was paid.
    Paid,
    /// It was paid, and returned in full.
    Returned,
    /// It waits for approval, its date, funds or a capture.
    Pending,
    /// It is in a stored file that is neither scheduled nor submitted for approval.
    Draft,
    /// A person cancelled or rejected it.
    Cancelled,
    /// It was refused, expired or became void.
    Failed,
}

/// A payment that the ledger has made, will make, or was once asked to make.
#[json]
#[non_exhaustive]
pub struct ExistingPayment {
    /// What became of it.
    pub state: ExistingState,
    /// Its kind, if that is known.
    pub kind: Option<PaymentRecordKind>,
    /// The account that is debited.
    pub payer: AccountText,
    /// The account that is credited. Absent for a distribution.
    pub payee: Option<AccountText>,
    /// For a direct debit with an order key: the account that collects.
    pub creditor: Option<AccountText>,
    /// The asset that the payee receives.
    pub asset: AssetText,
    /// The amount in minor units. Absent if it is not fixed yet.
    pub amount: Option<Whole>,
    /// The run label of its order key.
    pub run: Option<String>,
    /// The order id of its order key.
    pub order: Option<String>,
    /// Until when the ledger refuses its order key. Absent if it does not, or if the key was not looked up.
    pub key_until: Option<Whole>,
    /// The end-to-end id.
    pub end_to_end_id: Option<String>,
    /// The digest of the remittance information. Equal texts have equal digests.
    pub remittance_digest: Option<DigestText>,
    /// The instruction that paid it.
    pub payment: Option<PaymentText>,
    /// When it was paid; otherwise when it was submitted, if that is known. In milliseconds since 1970.
    pub time: Option<Whole>,
    /// If it is not paid: when it is or was due.
    pub due: Option<Whole>,
    /// If it is not paid: the id of its stored file, or the reference of its approval request.
    pub source: Option<String>,
    /// For a cancelled stored file: how many of its lines were cancelled and not paid since.
    pub source_lines: Option<u32>,
    /// The transaction that cancelled that stored file to replace it.
    pub replaced_by: Option<DigestText>,
    /// The identity that it has claimed, or will claim.
    pub identity: Option<IdentityText>,
    /// Internal: the numbers in its text, as far as they are known.
    #[doc(hidden)]
    #[serde(skip)]
    pub mentions: Vec<String>,
}

impl ExistingPayment {
    /// A payment without keys or references.
    pub fn new(
        state: ExistingState,
        (payer, payee): (AccountId, Option<AccountId>),
        asset: AssetCode,
        amount: Option<u64>,
    ) -> Self {
        Self {
            state,
            kind: None,
            payer: AccountText(payer),
            payee: payee.map(AccountText),
            creditor: None,
            asset: AssetText(asset),
            amount: amount.map(Whole),
            run: None,
            order: None,
            key_until: None,
            end_to_end_id: None,
            remittance_digest: None,
            payment: None,
            time: None,
            due: None,
            source: None,
            source_lines: None,
            replaced_by: None,
            identity: None,
            mentions: Vec::new(),
        }
    }

    /// An intended payment that was submitted.
    pub fn of_intended(state: ExistingState, row: &IntendedPayment) -> Self {
        let parties = (row.payer.0, row.payee.as_ref().map(|payee| payee.0));
        Self {
            creditor: row.creditor.clone(),
            run: row.run.as_ref().map(|run| run.0.to_string()),
            order: row.order.as_ref().map(|id| id.0.to_string()),
            end_to_end_id: row.end_to_end_id.clone(),
            remittance_digest: remittance_digest(row.remittance.as_ref().map(|text| text.0.as_str())).map(DigestText),
            due: row.due,
            identity: row.declared_identity().map(IdentityText),
            ..Self::new(state, parties, row.asset.0, row.amount.map(|amount| amount.0))
        }
    }

    /// A payment of the older lists. For a list of collections, `credited` is the account that received it.
    pub fn of_known(known: KnownPayment, credited: Option<AccountId>) -> Self {
        let (own, other) = (known.account.0, known.counterparty.0);
        let state = if known.is_pending() { ExistingState::Pending } else { ExistingState::Paid };
        let is_line = known.is_pending() && known.kind == Some(PaymentRecordKind::Payout);
        let parties = if credited.is_some() { (other, credited) } else { (own, Some(other)) };
        Self {
            kind: known.kind,
            creditor: credited.map(|_| known.account),
            run: known.run,
            order: known.id,
            end_to_end_id: known.end_to_end_id,
            remittance_digest: known.remittance_digest,
            source: known.approval.or_else(|| is_line.then(|| known.payment.0.to_string())),
            payment: known.time.map(|_| known.payment),
            time: known.time,
            ..Self::new(state, parties, known.asset.0, Some(known.amount.0))
        }
    }

    /// Whether the payer was debited, even if the money came back.
    pub const fn was_paid(&self) -> bool {
        matches!(self.state, ExistingState::Paid | ExistingState::Returned)
    }

    /// Whether it may still be paid.
    pub const fn is_pending(&self) -> bool {
        matches!(self.state, ExistingState::Pending | ExistingState::Draft)
    }

    /// The id of its stored file, if it is an unpaid line of one.
    pub fn file(&self) -> Option<&str> {
        // The source of any other direct debit is the reference of an approval request.
        let is_debit = |source: &str| self.creditor.is_some() && source.parse::<PaymentId>().is_ok();
        self.source.as_deref().filter(|source| self.kind == Some(PaymentRecordKind::Payout) || is_debit(source))
    }
}

/// The verdict on an intended payment.
#[json]
#[derive(Copy, Default)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PaymentCheckStatus {
    /// It can be paid. With a `reason`, the check has a warning.
    #[default]
    New,
    /// It was paid, under its key or by a recorded decision.
    Paid,
    /// It will be paid, under its key or by a recorded decision.
    Pending,
    /// A person cancelled or rejected it.
    Cancelled,
    /// Its key, or the decision about it, belongs to a payment with other details.
    KeyConflict,
    /// It may be the same as another payment. A person has to decide.
    Resembles,
}

/// What connects an intended payment with another.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PaymentCheckReason {
    /// They have the same key. With `resembles`, the key was paid for an earlier payday.
    Key,
    /// A person recorded that they are the same. With `recorded_only`, also that it was paid under its `free_order`.
    Decision,
    /// They have two spellings of one order key.
    Spelling,
    /// They have the same payee and invoice reference.
    Reference,
    /// They have the same payee and amount, and also the same run, order id or text; or the file is a copy of earlier ones.
    Details,
    /// They have the same payee and amount, and nothing else in common.
    Amount,
    /// They have the same payee, or the same id and amount, and the file seems to be a corrected version of the other's.
    Correction,
    /// It repeats the payment at index `row` of the request.
    RepeatedRow,
    /// Its order id looks mangled by a spreadsheet, so it cannot be compared.
    MangledId,
    /// They have the same identity, which the ledger pays once. Only for a payment that states an invoice or an identity.
    /// With `resembles`, their dates contradict that.
    Identity,
    /// The same, and that payment was returned in full. A person can decide to pay it again, with `identity`. If a later payment
    /// may have replaced the returned one, `payment` is the later one.
    Returned,
}

/// The result for one intended payment.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PaymentCheck {
    /// The verdict.
    pub status: PaymentCheckStatus,
    /// Its grounds.
    pub reason: Option<PaymentCheckReason>,
    /// The other payment, if this node has its details.
    pub payment: Option<Box<ExistingPayment>>,
    /// The details in which the two differ: `payer`, `payee`, `asset`, `amount`, `end_to_end_id`, `remittance` or `due`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub differs: Vec<String>,
    /// True if the other payment was decided to be another row already, and has no text to tell which of the two it is.
    pub settles_another_row: Option<bool>,
    /// The layout version that introduced the rule behind a question. Absent for the rules of every layout.
    pub since_layout: Option<u32>,
    /// The index of the payment in the request that it repeats, or that has its identity too.
    pub row: Option<u32>,
    /// The transaction that recorded the decision, or that used a key whose payment is not shown.
    pub transaction: Option<DigestText>,
    /// If another payment has its order key: the order id under which it can be paid instead, or was.
    pub free_order: Option<IdText>,
    /// From protocol 6: the idempotency key that the payment claims in its last instruction, unless that is the `identity`
    /// of the request.
    pub identity: Option<IdentityText>,
    /// To record that the two are the same, the owner of its order key claims these idempotency keys in one transaction.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub decision_keys: Vec<IdempotencyKeyText>,
    /// From layout version 3, if the row's identity is used or cannot be read: how to pay it once a person has said that it is an
    /// additional payment.
    pub additional: Option<AdditionalPayment>,
}

/// The keys of an additional payment. They follow from the row, so the ledger pays it once, from whichever machine.
#[json]
#[non_exhaustive]
pub struct AdditionalPayment {
    /// The identity to claim.
    pub identity: IdentityText,
    /// The order id to pay under, if the row has an order key.
    pub order: Option<IdText>,
}

impl AdditionalPayment {
    /// Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn new(identity: Identity, order: Option<IdText>) -> Self {
        Self { identity: IdentityText(identity), order }
    }
}

/// The result for each payment, in request order.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PaymentChecksAnswer {
    /// The block height at which the ledger was read.
    pub height: Whole,
    /// The results.
    pub checks: Vec<PaymentCheck>,
}

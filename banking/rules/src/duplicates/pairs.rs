//! When two payments may be the same one: the rules for references, texts and dates.

use syndic_api_schema::duplicates::identities::{canonical, canonical_invoice, other_spellings};
use syndic_api_schema::duplicates::spelling::{
    fold, invoice_reference, is_converted, named_day, names_month, text_digests,
};
use syndic_api_schema::duplicates::{ExistingPayment, ExistingState, IntendedPayment, PaymentChecksRequest};
use syndic_api_schema::payment_check::RECENT_PERIOD;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::hash::Digest;
use syndic_types::identity::Identity;

/// A payment that is due up to this long before the start of a day counts as that day's: its sender may be in another time zone.
const ZONE_MARGIN: u64 = 3 * 60 * 60 * 1000;
/// The start of the next day is at least this far away, also when the clocks change.
const DAY_MIN: u64 = DAY - 60 * 60 * 1000;

/// The owner of an order key, and whether it is the key of a collection.
pub(super) type Owner = (AccountId, bool);

/// The compared details of a row or of an existing payment.
pub(super) struct Terms<'a> {
    pub(super) owner: Owner,
    pub(super) parties: (AccountId, Option<AccountId>),
    pub(super) money: (AssetCode, Option<u64>),
    /// The run label and the order id, as they are spelled.
    pub(super) key: Option<(&'a str, &'a str)>,
    /// The same folded; empty without an order key.
    pub(super) run: String,
    pub(super) id: String,
    end_to_end_id: Option<&'a str>,
    /// The folded invoice reference.
    pub(super) reference: Option<String>,
    /// The digests of the remittance text, in each Unicode form.
    pub(super) texts: Vec<Digest>,
    /// The remittance text of a row.
    pub(super) text: &'a str,
    pub(super) due: Option<u64>,
    pub(super) identity: Option<Identity>,
    /// The period that a row states, and when it begins.
    pub(super) period: Option<(&'a str, u64)>,
    /// The canonical invoice number that a row declares, or those that an existing payment may have paid.
    pub(super) invoices: Vec<String>,
    /// The canonical forms of the other spellings of a row's invoice.
    pub(super) spellings: Vec<String>,
    /// The digests of the texts with which a row's invoice may have been paid.
    pub(super) invoice_texts: Vec<Digest>,
}

impl<'a> Terms<'a> {
    pub(super) fn of_row(row: &'a IntendedPayment, request: &PaymentChecksRequest) -> Self {
        let key = row.run.as_ref().zip(row.order.as_ref()).map(|(run, id)| (run.0.as_str(), id.0.as_str()));
        let ((run, id), end_to_end_id) = (key.unwrap_or_default(), request.stated_id(row));
        Self {
            owner: (row.owner().0, row.creditor.is_some()),
            parties: (row.payer.0, row.payee.as_ref().map(|payee| payee.0)),
            money: (row.asset.0, row.amount.map(|amount| amount.0)),
            key,
            run: fold(run),
            id: fold(id),
            end_to_end_id,
            reference: invoice_reference(end_to_end_id, id),
            texts: text_digests(row.remittance.as_ref().map_or("", |text| text.0.as_str())),
            text: row.remittance.as_ref().map_or("", |text| text.0.as_str()),
            due: row.due.map(|due| due.0),
            identity: row.declared_identity(),
            period: row.period.as_deref().zip(row.period_start()),
            invoices: row.canonical_invoice().into_iter().collect(),
            spellings: row
                .invoice
                .iter()
                .flat_map(|own| other_spellings(own))
                .map(|own| canonical_invoice(&own))
                .collect(),
            invoice_texts: invoice_texts(row),
        }
    }

    pub(super) fn of_existing(payment: &'a ExistingPayment) -> Self {
        let key = payment.run.as_deref().zip(payment.order.as_deref());
        let ((run, id), end_to_end_id) = (key.unwrap_or_default(), payment.end_to_end_id.as_deref());
        Self {
            owner: (payment.creditor.as_ref().unwrap_or(&payment.payer).0, payment.creditor.is_some()),
            parties: (payment.payer.0, payment.payee.as_ref().map(|payee| payee.0)),
            money: (payment.asset.0, payment.amount.map(|amount| amount.0)),
            key,
            run: fold(run),
            id: fold(id),
            end_to_end_id,
            reference: invoice_reference(end_to_end_id, id),
            texts: payment.remittance_digest.iter().map(|digest| digest.0).collect(),
            text: "",
            due: payment.due.map(|due| due.0),
            identity: payment.identity.as_ref().map(|identity| identity.0),
            period: None,
            invoices: Vec::new(),
            spellings: Vec::new(),
            invoice_texts: Vec::new(),
        }
    }

    /// The same, with the invoices that it may have paid if it has no identity.
    pub(super) fn with_invoices(self, payment: &ExistingPayment) -> Self {
        if self.identity.is_some() {
            return self;
        }
        let names = payment.end_to_end_id.iter().chain(&payment.order).map(|name| canonical_invoice(name));
        Self {
            invoices: names.chain(payment.mentions.iter().cloned()).collect(),
            invoice_texts: self.texts.clone(),
            ..self
        }
    }
}

/// The digests of a row's invoice number as a text, and of the row's own text if that names the invoice.
pub fn invoice_texts(row: &IntendedPayment) -> Vec<Digest> {
    let Some(invoice) = &row.invoice else { return Vec::new() };
    let text = row.remittance.as_ref().map(|text| text.0.as_str());
    let naming = text.filter(|text| canonical(text).contains(&canonical(invoice)));
    [invoice.as_str()].into_iter().chain(naming).flat_map(text_digests).collect()
}

/// A row beside an existing payment.
#[derive(Clone, Copy)]
pub(super) struct Pair<'a> {
    pub(super) request: &'a PaymentChecksRequest,
    pub(super) now: u64,
    pub(super) row: &'a Terms<'a>,
    /// When the row was first submitted, if that attempt was refused or cancelled.
    pub(super) unpaid_since: Option<u64>,
    pub(super) other: &'a Terms<'a>,
    pub(super) payment: &'a ExistingPayment,
}

impl Pair<'_> {
    pub(super) fn has_same_key(&self) -> bool {
        self.has_same_run() && self.row.key == self.other.key
    }

    pub(super) fn has_same_run(&self) -> bool {
        self.row.key.is_some() && (self.row.owner, &self.row.run) == (self.other.owner, &self.other.run)
    }

    pub(super) fn has_same_money(&self) -> bool {
        (self.row.parties, self.row.money) == (self.other.parties, self.other.money)
    }

    pub(super) fn has_same_id(&self) -> bool {
        self.row.key.is_some() && self.row.id == self.other.id
    }

    /// Whether a spreadsheet may have made one order id of the other, as `1-Mar` of `3-1`.
    pub(super) fn has_converted_id(&self) -> bool {
        self.row.key.zip(self.other.key).is_some_and(|((_, own), (_, other))| is_converted(own, other))
    }

    pub(super) fn has_same_text(&self) -> bool {
        self.other.texts.iter().any(|text| self.row.texts.contains(text))
    }

    pub(super) fn texts_differ(&self) -> bool {
        !self.row.texts.is_empty() && !self.other.texts.is_empty() && !self.has_same_text()
    }

    /// With equal amounts, an order id on one side counts as the reference that the other side has.
    pub(super) fn has_same_reference(&self) -> bool {
        let (own, other) = (self.row.reference.as_ref(), self.other.reference.as_ref());
        let is_id = own == Some(&self.other.id) || (other == Some(&self.row.id) && !self.request.ids_are_row_numbers);
        (own.is_some() && own == other) || (is_id && self.row.money == self.other.money)
    }

    pub(super) fn references_differ(&self) -> bool {
        self.row.reference.as_ref().zip(self.other.reference.as_ref()).is_some_and(|(own, other)| own != other)
    }

    /// Whether both have identities, so that only those can connect them.
    pub(super) const fn are_declared(&self) -> bool {
        self.row.identity.is_some() && self.other.identity.is_some()
    }

    /// Whether a row that equals the payment of its key may be meant for a later payday, period or invoice.
    pub(super) fn may_reuse_key(&self) -> bool {
        let Some(paid) = self.payment.time.filter(|_| self.payment.was_paid() && !self.are_declared()) else {
            return false;
        };
        let last_retry = paid.0.saturating_add(RECENT_PERIOD);
        if self.row.identity.is_some() && self.row.invoices.iter().any(|own| self.other.invoices.contains(own)) {
            return false;
        }
        self.row.due.is_some_and(|due| due > last_retry) || (self.row.identity.is_some() && self.now > last_retry)
    }

    /// Whether only their ids, which an exporter may have made up, tell a row from an order with its payee and amount.
    pub(super) fn differs_only_in_ids(&self) -> bool {
        let is_invoice =
            |terms: &Terms<'_>| terms.end_to_end_id.is_some_and(|id| invoice_reference(None, id).is_some());
        self.request.ids_may_be_generated
            && self.other.key.is_some()
            && self.has_same_text()
            && !(is_invoice(self.row) && is_invoice(self.other))
    }

    /// Whether the other payment is pending for the row's stated date, or was made on or after it.
    pub(super) fn has_same_date(&self) -> bool {
        match self.row.due {
            Some(_) => !self.dates_differ() && self.payment.state != ExistingState::Returned,
            // An ISO 20022 file states a date, which its sender has overridden.
            None => self.request.run_is_generated && self.is_current(),
        }
    }

    /// The names of the details that both state, and that differ.
    pub(super) fn differences(&self) -> Vec<String> {
        let (row, other) = (self.row, self.other);
        let ids_differ = row.end_to_end_id.zip(other.end_to_end_id).is_some_and(|(own, other)| own != other);
        let fields = [
            ("payer", row.parties.0 != other.parties.0),
            ("payee", row.parties.1 != other.parties.1),
            ("asset", row.money.0 != other.money.0),
            ("amount", row.money.1.zip(other.money.1).is_some_and(|(own, other)| own != other)),
            ("end_to_end_id", ids_differ && self.has_same_key()),
            ("remittance", self.texts_differ()),
            ("due", self.payment.file().is_some() && !self.has_same_key() && self.dates_differ()),
        ];
        fields.into_iter().filter(|(_, differs)| *differs).map(|(name, _)| name.to_owned()).collect()
    }

    pub(super) fn was_paid_since(&self, time: u64) -> bool {
        self.payment.state == ExistingState::Paid && self.payment.time.is_some_and(|paid| paid.0 >= time)
    }

    /// Whether the other payment is pending, recent, or of the file's own run.
    pub(super) fn is_current(&self) -> bool {
        if let Some(submitted) = self.request.paid_since {
            return self.was_paid_since(submitted.0);
        }
        if self.payment.is_pending() {
            // A standing order always has a next payment, with the reference of all the others.
            let horizon = self.row.due.unwrap_or_default().max(self.now).saturating_add(RECENT_PERIOD);
            return self.payment.kind != Some(PaymentRecordKind::StandingOrder) || self.other.due < Some(horizon);
        }
        let is_of_file = self.request.file && self.has_same_run();
        self.was_paid_since(if is_of_file { 0 } else { self.now.saturating_sub(RECENT_PERIOD) })
    }

    /// Whether both have one invoice reference, and the other payment is not too old to be a question.
    pub(super) fn repeats_invoice(&self) -> bool {
        let since = if self.request.unique_references { Some(0) } else { self.unpaid_since };
        let since = since.filter(|_| self.request.paid_since.is_none());
        self.has_same_reference() && (self.is_current() || since.is_some_and(|since| self.was_paid_since(since)))
    }

    /// Whether the row's amount cannot be taken for a further part of the invoice, such as the rest after a deposit.
    pub(super) fn excludes_instalment(&self) -> bool {
        self.request.unique_references
            || self.row.money.1.zip(self.other.money.1).is_none()
            || self.has_same_key()
            || self.unpaid_since.is_some_and(|since| self.was_paid_since(since))
    }

    /// Whether the shared reference may name the payee, as a seller's number does: it is only the order id, does not look like
    /// an invoice number, and recurs in the run of a later day.
    pub(super) fn may_have_recurring_reference(&self) -> bool {
        !self.request.unique_references && self.reference_is_plain_id() && self.run_names_later_day()
    }

    /// Whether the row's reference is only its order id, and does not look like an invoice number.
    pub(super) fn reference_is_plain_id(&self) -> bool {
        let is_plain = |(_, id): (&str, &str)| invoice_reference(None, id).is_none();
        self.row.reference.as_ref() == Some(&self.row.id) && self.row.key.is_some_and(is_plain)
    }

    pub(super) fn was_paid_on_earlier_day(&self) -> bool {
        self.payment.was_paid() && self.payment.time.is_some_and(|time| time.0.saturating_add(DAY_MIN) <= self.now)
    }

    /// Whether the row shares nothing but its payee and amount with a payment of an earlier day.
    pub(super) fn shares_only_amount(&self) -> bool {
        self.was_paid_on_earlier_day()
            && self.row.due.is_none()
            && !self.request.run_is_generated
            && !self.has_same_id()
            && !self.has_same_text()
    }

    /// Whether the row is requested for another day. A payment that was made on or after that day may have been late.
    pub(super) fn dates_differ(&self) -> bool {
        let Some(day) = self.row.due else { return false };
        // A row whose day has passed waits for the next business day.
        let end = if day.saturating_add(DAY) <= self.now {
            self.now.saturating_add(RECENT_PERIOD)
        } else {
            day.saturating_add(DAY_MIN)
        };
        match self.other.due {
            Some(due) => !(day.saturating_sub(ZONE_MARGIN)..end).contains(&due),
            None => self.payment.time.is_some_and(|time| time.0 < day),
        }
    }

    /// Whether the row's run names a later date than the other's run, or else than the day of that payment.
    fn run_names_later_day(&self) -> bool {
        let named = |terms: &Terms<'_>| named_day(terms.key?.0);
        let Some(own) = named(self.row).filter(|_| !self.request.run_is_generated) else { return false };
        match named(self.other) {
            Some(other) => own > other || (own < other && self.payment.is_pending()),
            None => self.payment.due.or(self.payment.time).is_some_and(|time| own > time.0 / DAY),
        }
    }

    /// Whether a pending payment seems to have been moved by a few days: to an earlier day, or within the month that the
    /// text names. Where a text is missing, the order id or the amount has to match.
    fn may_be_rescheduled(&self) -> bool {
        let Some((own, other)) = self.row.due.zip(self.other.due) else { return false };
        let is_alike = self.has_same_text()
            || (!self.texts_differ() && (self.has_same_id() || self.row.money == self.other.money));
        is_alike && own.abs_diff(other) <= RECENT_PERIOD && (own < other || names_month(self.row.text))
    }

    /// Whether the other payment may have been made in place of the row, after that was refused or cancelled.
    pub(super) fn may_settle_exception(&self) -> bool {
        self.unpaid_since.is_some_and(|since| self.was_paid_since(since))
            && !self.references_differ()
            && !self.has_same_run()
            && (self.other.key.is_none() || !self.texts_differ())
    }

    /// Whether neither references, nor age, nor dates tell apart a row and an order. The parts of splits have no order keys, and
    /// are compared with each other.
    pub(super) fn is_undistinguished(&self) -> bool {
        let is_alike = match self.row.key {
            Some(_) => self.other.key.is_some() || self.has_same_text(),
            None => self.row.reference.is_none() && self.payment.kind == Some(PaymentRecordKind::Split),
        };
        // Within a run, a paid row keeps its date when it moves, but it may have been paid early.
        let is_apart = || match self.has_same_run() {
            true => self.payment.is_pending() && self.dates_differ(),
            false => self.dates_differ() || self.run_names_later_day(),
        };
        is_alike && !self.references_differ() && self.is_current() && (!is_apart() || self.may_be_rescheduled())
    }
}

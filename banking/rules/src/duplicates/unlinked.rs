//! Payments that may have paid a row's invoice or period without claiming its identity: those by hand, those from before the
//! declaration, and those under another number. They give questions and warnings, never answers.

use super::pairs::{Pair, Terms};
use super::{Effect, Matcher, Reason, Row};
use syndic_api_schema::duplicates::ExistingState;
use syndic_api_schema::duplicates::identities::{DISTINCT_BYTES_MIN, Namespace, Party, is_period, source_and_period};
use syndic_api_schema::duplicates::spelling::names_month;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_types::calendar::DAY;
use syndic_types::identity::Identity;

/// How long before its period a payment can be made in advance, and before its file an invoice can be paid by hand.
pub const LOOK_BACK: u64 = 35 * DAY;

/// An approver is asked only about what the clerk could not know.
pub(super) fn may_stand_for_row(pair: &Pair<'_>) -> bool {
    (pair.payment.state == ExistingState::Paid || pair.payment.is_pending())
        && (pair.request.paid_since.is_none() || pair.is_current())
}

/// Whether the other payment has no identity, and may have paid the row's period.
fn may_pay_period(pair: &Pair<'_>) -> bool {
    let Some((_, start)) = pair.row.period.filter(|_| pair.other.identity.is_none() && pair.has_same_money()) else {
        return false;
    };
    // A payroll that is paid in arrears falls into the next period, and has the text of its own.
    let is_other_payroll = pair.payment.kind == Some(PaymentRecordKind::Payout) && pair.texts_differ();
    let is_request = pair.payment.is_pending() && pair.payment.source.is_some() && pair.payment.file().is_none();
    let names_period = pair.has_same_text() && names_month(pair.row.text);
    is_request
        || pair.was_paid_since(if names_period { start.saturating_sub(LOOK_BACK) } else { start }) && !is_other_payroll
}

impl<'a> Matcher<'a> {
    /// Gives each open row the first payment between its parties that `accepts`, among those that `is_candidate`.
    fn find_between_parties(
        &mut self,
        (reason, effect): (Reason, Effect),
        is_candidate: impl Fn(&super::Existing<'a>) -> bool,
        accepts: impl Fn(&Pair<'a>) -> bool,
    ) {
        let index = self.index(|each| is_candidate(each).then_some(each.terms.parties));
        if index.is_empty() {
            return;
        }
        let mut rows = std::mem::take(&mut self.rows);
        for row in rows.iter_mut().filter(|row| row.identity.is_some() && row.is_open() && row.own.is_none()) {
            let mut numbers = index.get(&row.terms.parties).into_iter().flatten().copied();
            let fits =
                |number: &usize| self.pair(row, *number).is_some_and(|pair| may_stand_for_row(&pair) && accepts(&pair));
            let found = numbers.find(|number| !self.claimed.contains(number) && fits(number));
            row.found = found.map(|number| (number, reason, effect));
            self.claimed.extend(found.filter(|_| effect == Effect::Claims));
        }
        self.rows = rows;
    }

    /// Finds the payments without identities, of any age, whose reference or text names a row's invoice.
    pub(super) fn find_undeclared_payments(&mut self) {
        let accepts = |pair: &Pair<'_>| {
            let is_distinct = pair.row.invoices.iter().any(|invoice| invoice.len() >= DISTINCT_BYTES_MIN);
            // A further instalment has an amount of its own.
            let is_first = pair.row.identity.is_some_and(|own| own.part == 1);
            may_stand_for_row(pair) && (pair.has_same_money() || (is_distinct && is_first))
        };
        let names = |each: &'a Terms<'a>| each.invoices.iter().map(move |invoice| (each.parties, invoice));
        self.round((Reason::Reference, Effect::Shares), names, &accepts);
        let texts = |each: &'a Terms<'a>| each.invoice_texts.iter().map(move |text| (each.parties, text));
        self.round((Reason::Reference, Effect::Shares), texts, &accepts);
    }

    /// Finds the payments of a row's amount that name its invoice with or without a prefix. Rows that declare nothing are
    /// compared with the declared invoices, and get a warning at any other amount.
    pub(super) fn find_other_spellings(&mut self, effect: Effect) {
        let by_subject =
            self.index(|each| Some((each.terms.parties, each.terms.identity.filter(|own| !is_period(*own))?.subject)));
        let by_name = self.index(|each| {
            let names = each
                .terms
                .invoices
                .iter()
                .chain(each.payment.mentions.iter().filter(|_| each.terms.identity.is_some()));
            names.map(move |name| (each.terms.parties, name))
        });
        if by_subject.is_empty() && by_name.is_empty() {
            return;
        }
        let mut rows = std::mem::take(&mut self.rows);
        for (row, intended) in rows.iter_mut().zip(&self.request.payments).filter(|(row, _)| row.is_open()) {
            let (terms, is_declared) = (row.terms, row.identity.is_some());
            let fits = |number: &usize, name: &str| {
                let is_distinct = name.len() >= DISTINCT_BYTES_MIN || (is_declared && name.contains('.'));
                self.pair(row, *number).is_some_and(|pair| {
                    let has_grounds = match effect {
                        Effect::Warns => !is_declared && (is_distinct || pair.has_same_money()),
                        _ => is_distinct && pair.has_same_money(),
                    };
                    // Another part of the same invoice has its own identity.
                    let is_own = terms
                        .identity
                        .zip(pair.other.identity)
                        .is_some_and(|(own, other)| own.subject == other.subject);
                    has_grounds && may_stand_for_row(&pair) && !pair.has_same_key() && !is_own
                })
            };
            let declared = intended.undeclared_invoices().into_iter().find_map(|name| {
                by_subject
                    .get(&(terms.parties, intended.subject_of(&name)))?
                    .iter()
                    .copied()
                    .find(|number| fits(number, &name))
            });
            // `A-1001` and `B-1001` share a number without a prefix, but are two invoices.
            let names_only_number = |number: &usize, name: &String| {
                let other = self.existing.get(*number).filter(|each| each.terms.identity.is_none());
                let is_series =
                    |prefix: &str| (1..=3).contains(&prefix.len()) && !["inv", "no", "nr"].contains(&prefix);
                let is_longer = |own: &String| own.strip_suffix(name.as_str()).is_some_and(is_series);
                terms.invoices.contains(name) || other.is_some_and(|each| !each.terms.invoices.iter().any(is_longer))
            };
            let named = || {
                terms.invoices.iter().chain(&terms.spellings).find_map(|name| {
                    let mut numbers = by_name.get(&(terms.parties, name))?.iter().copied();
                    numbers.find(|number| fits(number, name) && names_only_number(number, name))
                })
            };
            row.found = declared.or_else(named).map(|number| (number, Reason::Reference, effect));
        }
        self.rows = rows;
    }

    /// Finds the payments of a row's invoice and amount for which another account stood for the supplier. The supplier may have
    /// changed its account since. Without a supplier number, the row may equally be another supplier's, so it gets only a warning.
    pub(super) fn find_other_accounts(&mut self, effect: Effect) {
        let stated = self.stated_identities();
        let index = self.index(|each| {
            let own = each.terms.identity.filter(|own| !stated.contains(&(each.terms.owner, own.with_attempt(0))))?;
            Some((each.terms.owner, own.subject, own.part, each.terms.money))
        });
        let mut rows = std::mem::take(&mut self.rows);
        for (row, intended) in rows.iter_mut().zip(&self.request.payments).filter(|(row, _)| row.is_open()) {
            // A stored line has an identity, but no invoice number.
            let is_invoice =
                |own: &Identity| intended.invoice.is_some() || (self.request.has_doubts() && !is_period(*own));
            let Some(own) = row.identity.filter(is_invoice) else { continue };
            let names = Namespace { kind: intended.owner().1, secret: "" };
            let is_by_account = |terms: &Terms<'_>| {
                let account = if terms.owner.1 { Some(terms.parties.0) } else { terms.parties.1 };
                let derived =
                    account.map(|account| names.of_subject(Party::Account(account), own.subject, own.part).party);
                derived == terms.identity.map(|identity| identity.party)
            };
            let is_alike =
                |pair: &Pair<'_>| !is_by_account(pair.row) || (effect == Effect::Warns && !pair.texts_differ());
            let accepts = |pair: Pair<'_>| may_stand_for_row(&pair) && is_by_account(pair.other) && is_alike(&pair);
            let mut numbers =
                index.get(&(row.terms.owner, own.subject, own.part, row.terms.money)).into_iter().flatten();
            let found = numbers.find(|number| self.pair(row, **number).is_some_and(accepts));
            row.found = found.map(|number| (*number, Reason::Reference, effect));
        }
        self.rows = rows;
    }

    /// Finds the payments that may have paid a row's period: by hand, under another contract number, or under a mistyped period.
    pub(super) fn find_payments_of_periods(&mut self) {
        if self.rows.iter().all(|row| row.terms.period.is_none()) {
            return;
        }
        let stated = self.stated_identities();
        let is_unstated = |each: &super::Existing<'_>| {
            each.terms.identity.is_some_and(|own| !stated.contains(&(each.terms.owner, own.with_attempt(0))))
        };
        // None unless both are of one source, and not of one employee and period.
        let has_same_period = |pair: &Pair<'_>| {
            let (own, other) = pair.row.period.and(pair.row.identity.zip(pair.other.identity))?;
            let ((source, period), (other_source, other_period)) =
                source_and_period(own).zip(source_and_period(other))?;
            (source == other_source && own.subject != other.subject).then_some(period == other_period)
        };
        self.find_between_parties((Reason::Reference, Effect::Claims), is_unstated, |pair| {
            has_same_period(pair) == Some(true) && pair.has_same_money()
        });
        self.find_between_parties((Reason::Correction, Effect::Shares), is_unstated, |pair| {
            has_same_period(pair) == Some(false) && pair.waits_for_same_day() == Some(true)
        });
        let is_free = |each: &super::Existing<'_>| !each.is_decided;
        self.find_between_parties((Reason::Amount, Effect::Claims), is_free, |pair| {
            pair.has_same_text() && may_pay_period(pair)
        });
        // With another text, it may be for any of the rows that have its amount.
        self.find_between_parties((Reason::Amount, Effect::Shares), is_free, may_pay_period);
    }

    /// Warns of a recent payment by hand that has an invoice's payee and amount.
    pub(super) fn warn_of_payments_by_hand(&mut self) {
        let is_by_hand =
            |each: &super::Existing<'_>| each.terms.key.is_none() && each.terms.identity.is_none() && !each.is_decided;
        self.find_between_parties((Reason::Amount, Effect::Warns), is_by_hand, |pair| {
            pair.row.period.is_none()
                && pair.has_same_money()
                && pair.was_paid_since(pair.now.saturating_sub(LOOK_BACK))
        });
    }

    /// For a row whose payment was returned, shows a later payment that may have replaced it.
    pub(super) fn show_repayments(&mut self) {
        let is_returned =
            |row: &Row<'_>| row.check.as_ref().is_some_and(|check| check.reason == Some(Reason::Returned));
        if !self.rows.iter().any(is_returned) {
            return;
        }
        let index = self.index(|each| Some(each.terms.parties));
        let mut rows = std::mem::take(&mut self.rows);
        for row in rows.iter_mut().filter(|row| is_returned(row)) {
            let since = row.check.as_ref().and_then(|check| check.payment.as_ref()?.time).unwrap_or_default().0;
            let may_replace = |pair: &Pair<'_>| {
                let is_alike = match pair.row.identity.zip(pair.other.identity) {
                    Some((own, other)) => (own.subject, own.part) == (other.subject, other.part),
                    None => {
                        pair.has_same_money() || pair.row.invoices.iter().any(|own| pair.other.invoices.contains(own))
                    }
                };
                is_alike && (pair.payment.state == ExistingState::Pending || pair.was_paid_since(since))
            };
            let numbers = index.get(&row.terms.parties).into_iter().flatten();
            let later = numbers.filter_map(|number| self.pair(row, *number)).find(may_replace);
            if let Some((check, later)) = row.check.as_mut().zip(later) {
                check.payment = Some(Box::new(later.payment.clone()));
            }
        }
        self.rows = rows;
    }
}

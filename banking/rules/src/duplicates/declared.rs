//! Rows that declare what they pay. Their identities give answers, and only payments without one can raise questions.

use super::pairs::{Owner, Pair, Terms};
use super::{Effect, Matcher, Reason, Row, Status, With, have_one_origin, status_of, verdict};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use syndic_api_schema::duplicates::ExistingState;
use syndic_api_schema::duplicates::declared_rows::derived_order;
use syndic_api_schema::duplicates::identities::is_period;
use syndic_api_schema::text::IdText;
use syndic_types::hash::{self, Context};
use syndic_types::identity::Identity;

/// An unused id for a row whose own belongs to another identity or payday.
pub(super) fn free_order(row: &Terms<'_>, identity: Option<Identity>) -> Option<IdText> {
    let (_, id) = row.key?;
    let digest = match identity {
        Some(identity) => hash::hash_of(Context::Name, &(id, identity)),
        None => hash::hash_of(Context::Name, &(id, row.parties, row.money, row.due?)),
    };
    derived_order(id, digest)
}

/// Only a difference in these makes a declared row another payment than the one with its identity.
pub(super) fn changes(pair: &Pair<'_>) -> Vec<String> {
    let mut differs = pair.differences();
    differs.retain(|name| !matches!(name.as_str(), "end_to_end_id" | "remittance" | "due"));
    differs
}

impl<'a> Matcher<'a> {
    /// The first attempts of the rows' identities.
    pub(super) fn stated_identities(&self) -> BTreeSet<(Owner, Identity)> {
        self.rows.iter().filter_map(|row| Some((row.terms.owner, row.identity?.with_attempt(0)))).collect()
    }

    pub(super) fn answer_by_identities(&mut self) {
        let index = self.index(|each| {
            let counts = each.payment.was_paid() || (each.payment.is_pending() && !each.is_ignored);
            each.terms.identity.filter(|_| counts).map(|identity| (each.terms.owner, identity.subject, identity.part))
        });
        let stated = self.stated_identities();
        let latest = self.rows.iter().filter_map(|row| Some(row.terms.period?.0)).max();
        let mut rows = std::mem::take(&mut self.rows);
        for row in &mut rows {
            let Some(own) = row.identity else { continue };
            let numbers = index.get(&(row.terms.owner, own.subject, own.part)).into_iter().flatten();
            let (same, mut others): (Vec<_>, Vec<_>) = numbers
                .filter_map(|number| {
                    self.pair(row, *number).and_then(|pair| Some((*number, pair, pair.other.identity?)))
                })
                .partition(|(.., other)| other.party == own.party);
            // The clerk was asked before an additional payment was submitted.
            others.retain(|(_, pair, other)| {
                self.request.paid_since.is_none() || pair.is_current() || !have_one_origin(own, *other)
            });
            // Of equal attempts, a paid one comes first.
            if let Some((number, pair, last)) = same.into_iter().rev().max_by_key(|(.., other)| other.attempt) {
                self.answer_by_identity(row, (number, &pair), last, latest);
            } else if is_period(own) {
                // A share of this salary that no row has may be this row's, before its account was corrected.
                let is_unstated = |other: &Identity| !stated.contains(&(row.terms.owner, other.with_attempt(0)));
                let found = others.into_iter().find(|(.., other)| is_unstated(other));
                row.found = found.map(|(number, ..)| (number, Reason::Correction, Effect::Shares));
            } else {
                // One of them names the supplier by its number, and the other by its account.
                let is_same_payee = |pair: &Pair<'_>| {
                    pair.row.parties == pair.other.parties && pair.payment.state != ExistingState::Returned
                };
                let found = others.into_iter().find(|(_, pair, _)| is_same_payee(pair));
                row.found = found.map(|(number, ..)| (number, Reason::Reference, Effect::Shares));
            }
        }
        self.rows = rows;
    }

    /// `last` is the identity of the newest attempt to pay the row, and `latest` the latest period of the request.
    fn answer_by_identity(
        &mut self,
        row: &mut Row<'a>,
        (number, pair): (usize, &Pair<'a>),
        last: Identity,
        latest: Option<&str>,
    ) {
        let is_later_attempt = row.terms.identity.is_some_and(|own| own.attempt > last.attempt);
        let mut differs = changes(pair);
        let (status, reason) = match pair.payment.state {
            ExistingState::Returned if is_later_attempt => return,
            // The ledger would pay it once more.
            _ if is_later_attempt => (Status::Resembles, Reason::Identity),
            ExistingState::Returned => {
                row.identity = Some(last.with_attempt(last.attempt.saturating_add(1)));
                // An earlier answer must not repeat a repayment that a person has cancelled since.
                let cancelled = self.existing.iter().position(|each| {
                    (each.terms.owner, each.terms.identity) == (row.terms.owner, row.identity)
                        && each.payment.state == ExistingState::Cancelled
                        && !each.is_ignored
                });
                if let Some(pair) = cancelled.and_then(|number| self.pair(row, number)) {
                    row.check = Some(verdict(Status::Cancelled, Reason::Identity, &pair));
                    return;
                }
                (Status::Resembles, Reason::Returned)
            }
            state => {
                row.identity = Some(last);
                let is_own = pair.has_same_key() && pair.differences().is_empty();
                let status = match state {
                    // A draft is not authorised.
                    ExistingState::Draft => return,
                    _ if !differs.is_empty() => Status::KeyConflict,
                    _ if pair.has_contradicting_dates(latest) => {
                        differs.push("due".to_owned());
                        Status::Resembles
                    }
                    // Two children may share a mandate, and two jobs a staff number.
                    _ if pair.row.period.is_some() && pair.texts_differ() => {
                        differs.push("remittance".to_owned());
                        Status::Resembles
                    }
                    // Its key answers for a retry.
                    _ if is_own => return,
                    _ => status_of(pair.payment),
                };
                (status, Reason::Identity)
            }
        };
        self.claimed.insert(number);
        row.check = Some(verdict(status, reason, pair).with(|own| own.differs = differs));
    }

    /// Finds the rows of a file whose last attempt a person has cancelled in another run.
    pub(super) fn answer_by_cancellations(&mut self) {
        let index = self.index(|each| Some((each.terms.owner, each.terms.identity.filter(|_| self.request.file)?)));
        let mut rows = std::mem::take(&mut self.rows);
        for row in rows.iter_mut().filter(|row| row.is_open() && row.own.is_none()) {
            let last = row.identity.and_then(|own| index.get(&(row.terms.owner, own))?.front().copied());
            let last = last.filter(|number| self.existing.get(*number).is_some_and(|each| !each.is_ignored));
            let is_unchanged = |pair: &Pair<'_>| pair.differences().is_empty() && !pair.dates_differ();
            row.check = last
                .and_then(|number| self.pair(row, number))
                .filter(|pair| pair.payment.state == ExistingState::Cancelled && is_unchanged(pair))
                .map(|pair| verdict(Status::Cancelled, Reason::Identity, &pair));
        }
        self.rows = rows;
    }

    /// Whether a row's key was used for something else, or may have been. `own` is the payment that has the key.
    pub(super) fn has_reused_key(
        &self,
        row: &mut Row<'a>,
        own: Option<usize>,
        by_key: &BTreeMap<(Owner, (&'a str, &'a str)), VecDeque<usize>>,
    ) -> bool {
        let Some(pair) = own.and_then(|number| self.pair(row, number)) else { return false };
        let is_live = |pair: &Pair<'_>| pair.payment.was_paid() || pair.payment.is_pending();
        if row.check.is_some() || (pair.are_declared() && pair.other.identity != row.identity) {
            row.needs_free_order |= is_live(&pair);
            return true;
        }
        let is_other_payment = row.identity.is_some() && is_live(&pair) && pair.row.parties != pair.other.parties;
        if !is_other_payment && (!pair.differences().is_empty() || !pair.may_reuse_key()) {
            return false;
        }
        row.needs_free_order = true;
        let id = free_order(row.terms, row.identity);
        let key = row.terms.key.zip(id.as_ref()).map(|((run, _), id)| (row.terms.owner, (run, id.0.as_str())));
        let later = key.and_then(|key| self.pair(row, *by_key.get(&key)?.front()?)).filter(is_live);
        row.check = match later {
            Some(later) => Some(verdict(status_of(later.payment), Reason::Key, &later).with(|own| own.free_order = id)),
            None => (!is_other_payment).then(|| verdict(Status::Resembles, Reason::Key, &pair)),
        };
        true
    }
}

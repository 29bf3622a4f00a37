//! The rows whose identity is used, repeated or unreadable. From layout version 3, a person can have each paid as an additional
//! payment. That claims an identity which follows from the row's content, so the same row finds it again on any machine.

use super::declared::{changes, free_order};
use super::pairs::{Owner, Pair, Terms};
use super::{Evidence, Matcher, PaymentCheck, Reason, Row, Status, With, bare, verdict};
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::duplicates::identities::{additional, is_unnamed};
use syndic_api_schema::duplicates::{
    AdditionalPayment, DOUBTS_SINCE, ExistingPayment, ExistingState, IntendedPayment, PaymentChecksRequest,
};
use syndic_types::identity::Identity;

/// The identities of a row.
#[derive(Clone, Copy)]
pub(super) struct Claims {
    stated: Identity,
    /// That of the last additional payment that was made of it; otherwise the stated one.
    own: Identity,
    /// That of a further one.
    next: Identity,
}

impl Claims {
    pub(super) fn is_additional(self) -> bool {
        self.own != self.stated
    }
}

/// Whether a row's invoice has neither a digit nor a date, and so may be a word such as `Rent`.
pub(super) fn is_only_words(row: &IntendedPayment) -> bool {
    row.date.is_none() && row.invoice.as_ref().is_some_and(|cell| !cell.contains(char::is_numeric))
}

/// Gives each row the identity of the additional payment that was made of it, and takes away one that names nothing.
pub(super) fn adopt(
    request: &PaymentChecksRequest,
    evidence: &Evidence,
    counts: impl Fn(&ExistingPayment) -> bool,
    rows: &mut [Terms<'_>],
) -> Vec<Option<Claims>> {
    let taken = evidence.payments.iter().filter(|each| each.state != ExistingState::Failed && counts(each));
    let owner = |each: &ExistingPayment| (each.creditor.as_ref().unwrap_or(&each.payer).0, each.creditor.is_some());
    let taken: BTreeSet<(Owner, Identity)> =
        taken.filter_map(|each| Some((owner(each), each.identity.as_ref()?.0.with_attempt(0)))).collect();
    let mut twins = BTreeMap::new();
    let claims = |(terms, row): (&mut Terms<'_>, &IntendedPayment)| {
        // An approval is checked only against what was paid since its submission.
        let stated =
            terms.identity.filter(|own| request.paid_since.is_none() && (request.has_doubts() || is_unnamed(*own)))?;
        // Only its date, or else its run, tells a row that names nothing from the next month's.
        let run = terms.key.filter(|_| is_unnamed(stated) || is_only_words(row)).map(|(run, _)| run);
        let day = row.date.as_deref().and_then(|date| date.get(..10)).or(run).map(str::to_owned);
        let content = (terms.parties, terms.money, terms.texts.iter().min().copied());
        let count: &mut u32 = twins.entry((terms.owner, stated, content, day.clone())).or_default();
        let after = |used| additional(used, (content, day.as_deref(), *count));
        let mut own = stated;
        // The bound only guards against a cycle of hashes.
        for _ in 0..taken.len() {
            if !taken.contains(&(terms.owner, after(own))) {
                break;
            }
            own = after(own);
        }
        let claims = Claims { stated, own, next: after(own) };
        *count += 1;
        terms.identity = (claims.is_additional() || !is_unnamed(stated)).then_some(own);
        Some(claims)
    };
    rows.iter_mut().zip(&request.payments).map(claims).collect()
}

/// Whether a payment has the identity, or one that may have been derived from it.
fn is_related(pair: &Pair<'_>, stated: Identity) -> bool {
    let is_live = pair.payment.was_paid() || pair.payment.state == ExistingState::Pending;
    is_live && pair.payment.identity.as_ref().is_some_and(|other| have_one_origin(other.0, stated))
}

/// Whether two identities are the same, or one may be that of an additional payment beside the other.
pub fn have_one_origin(one: Identity, other: Identity) -> bool {
    let origin = |own: Identity| (own.subject, own.part, own.party.first_chunk::<4>().copied());
    origin(one) == origin(other)
}

impl Matcher<'_> {
    /// Asks about the repeated and unreadable rows, and says how each row in question about its identity can be paid.
    pub(super) fn offer_additional(&self, terms: &[Terms<'_>], claims: &[Option<Claims>], checks: &mut [PaymentCheck]) {
        let by_parties =
            self.index(|each| each.payment.identity.as_ref().map(|own| (each.terms.parties, own.0.subject)));
        // Of the rows with one identity, the first that equals its payment has it; otherwise the first of all.
        let mut holders = BTreeMap::new();
        let mut places: Vec<_> = (0u32..).zip(terms).zip(checks.iter()).collect();
        places.sort_by_key(|(_, check)| !matches!(check.status, Status::Paid | Status::Pending));
        for ((place, row), _) in places {
            row.identity.into_iter().for_each(|own| _ = holders.entry((row.owner, own)).or_insert(place));
        }
        for (((place, terms), claims), check) in (0u32..).zip(terms).zip(claims).zip(checks) {
            let Some(claims) = *claims else { continue };
            let (row, numbers) = (Row::new(terms), by_parties.get(&(terms.parties, claims.stated.subject)));
            let pairs = || numbers.into_iter().flatten().filter_map(|number| self.pair(&row, *number));
            let holder =
                terms.identity.and_then(|own| holders.get(&(terms.owner, own))).filter(|first| **first != place);
            let is_own = |pair: &Pair<'_>| pair.other.identity.is_some_and(|other| other.with_attempt(0) == claims.own);
            if let Some(first) = holder {
                let payment =
                    check.payment.take().filter(|_| matches!(check.reason, Some(Reason::Identity | Reason::Key)));
                *check = bare(Status::Resembles, Reason::Identity)
                    .with(|own| (own.row, own.payment) = (Some(*first), payment));
                check.since_layout = Some(DOUBTS_SINCE);
            } else if claims.is_additional()
                && pairs().filter(is_own).all(|pair| pair.payment.state == ExistingState::Cancelled)
            {
                let Some(cancelled) = pairs().find(is_own) else { continue };
                *check = verdict(Status::Cancelled, Reason::Identity, &cancelled)
                    .with(|own| own.identity = check.identity.take());
                continue;
            } else if terms.identity.is_none() {
                let is_undeclared = check.payment.as_ref().is_none_or(|other| other.identity.is_none());
                if matches!(check.status, Status::Paid | Status::Pending) && is_undeclared {
                    continue;
                }
                let (payment, differs) = (check.payment.take(), check.differs.clone());
                *check = bare(Status::Resembles, Reason::MangledId)
                    .with(|own| (own.payment, own.differs) = (payment, differs));
                check.since_layout = Some(DOUBTS_SINCE);
            } else if check.reason != Some(Reason::Identity) || check.differs.is_empty() {
                continue;
            }
            // The person must see an additional payment that was made of an earlier version of the row.
            let waits = |pair: &Pair<'_>| pair.payment.is_pending() && terms.identity.is_some() && holder.is_none();
            let related =
                pairs().filter(|pair| is_related(pair, claims.stated) && (pair.has_same_money() || waits(pair)));
            if let Some(last) =
                related.max_by_key(|pair| (pair.has_same_money(), pair.payment.is_pending(), pair.payment.time))
                && check.payment.as_deref() != Some(last.payment)
            {
                (check.status, check.payment, check.differs) =
                    (Status::Resembles, Some(Box::new(last.payment.clone())), changes(&last));
                check.differs.extend((check.differs.is_empty() && holder.is_none()).then(|| "due".to_owned()));
            }
            // A payment from before the declaration has left the row's own identity free.
            let is_free = holder.is_none() && check.payment.as_ref().is_some_and(|other| other.identity.is_none());
            let identity = terms.identity.filter(|_| is_free).unwrap_or(claims.next);
            check.additional = Some(AdditionalPayment::new(identity, free_order(terms, Some(identity))));
        }
    }
}

//! Keeping the search index up to date. A search indexes the blocks since the last one, so payments pay nothing for the index, and
//! a node that nobody searches has none.

use super::Api;
use super::bookings::{BookingReader, Posted};
use super::incidents::Reversal;
use super::outcome::postings_of;
use crate::access::caller::Scope;
use crate::server::error::Failure;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use syndic_api_schema::payment_record::Conversion;
use syndic_api_schema::problem::ProblemKind;
use syndic_storage::{SearchIndex, Term};
use syndic_types::account::AccountId;
use syndic_types::codec::Encode;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::Actor;
use syndic_types::numbers::Height;
use syndic_types::payment_record::Leg;
use syndic_types::transaction::TransactionId;

/// For how long one request indexes before it asks to be repeated.
const INDEXING_MAX: Duration = Duration::from_secs(3);

/// Raised whenever a transaction gets other terms, so that an index with the former ones is built again.
const TERMS_VERSION: u8 = 3;

/// The index, once it is open.
#[derive(Default)]
pub(crate) struct Search(Mutex<Option<Arc<SearchIndex>>>);

fn term(of: impl Encode) -> Term {
    hash::hash_of(Context::Name, &of).as_bytes().first_chunk().copied().unwrap_or_default()
}

/// End-to-end ids and order ids are often the same text, so they share their terms.
pub(crate) fn id_term(id: &str) -> Term {
    term((0u8, id))
}

pub(crate) fn pair_term(one: AccountId, other: AccountId) -> Term {
    term((1u8, one.min(other), one.max(other)))
}

pub(crate) fn amount_term(units: u64) -> Term {
    term((2u8, units))
}

/// The transactions that return, refund or recall a payment of this one.
pub(crate) fn reversal_term(original: TransactionId) -> Term {
    term((3u8, original))
}

/// The transactions that return, refund or recall a payment of this party, or of any.
pub(crate) fn reversed_term(party: Option<Actor>) -> Term {
    term((4u8, party))
}

/// The transactions with a refused payment of this sender, or of any.
pub(crate) fn refused_term(sender: Option<Actor>) -> Term {
    term((5u8, sender))
}

/// The transactions with a refused payment that has this end-to-end id or order id.
pub(crate) fn refused_id_term(id: &str) -> Term {
    term((6u8, id))
}

/// The transactions whose content this node lacked when it indexed them.
pub(crate) fn lacking_term() -> Term {
    term(7u8)
}

/// The terms by which the returns, recalls and refused payments of a transaction are found.
fn incident_terms(api: &Api, posted: &Posted<'_>, position: u32) -> Result<BTreeSet<Term>, Failure> {
    let parties =
        |account: AccountId| [Some(Actor::Account(account)), Some(Actor::Institution(account.institution)), None];
    let mut terms = BTreeSet::from_iter(posted.instructions.is_none().then(lacking_term));
    for reversal in Reversal::all_of(posted) {
        terms.insert(reversal_term(reversal.original.transaction));
        let accounts = [reversal.payer, reversal.payee].into_iter().chain(reversal.creditor);
        terms.extend(accounts.flat_map(parties).map(reversed_term));
    }
    for payment in api.refused_payments(posted, position, &Scope::All)? {
        terms.extend(payment.sides().flat_map(|(sender, _)| parties(sender)).map(refused_term));
        terms.extend(payment.end_to_end_id.iter().chain(&payment.order).map(|id| refused_id_term(id)));
    }
    Ok(terms)
}

fn terms_of(posted: &Posted<'_>) -> BTreeSet<Term> {
    let pair = |one: Option<AccountId>, other: Option<AccountId>| Some(pair_term(one?, other?));
    let mut terms = BTreeSet::new();
    for leg in Leg::all_of(postings_of(posted.receipt)) {
        terms.extend(pair(leg.from, leg.to));
        terms.insert(amount_term(leg.amount.get()));
    }
    let Some(payments) = posted.payments() else {
        terms.extend(Conversion::all_of(posted.receipt).map(|each| pair_term(each.originator, each.beneficiary)));
        return terms;
    };
    for payment in payments {
        terms.extend(payment.references.end_to_end_id.as_deref().map(id_term));
        terms.extend(payment.references.order.as_ref().map(|order| id_term(order.id.as_str())));
        if payment.legs.len() > 1 {
            terms.extend(pair(payment.originator, payment.beneficiary));
        }
    }
    terms
}

/// What the index remembers of its last block.
fn mark_of(block: Digest) -> Digest {
    hash::hash_of(Context::Name, &(TERMS_VERSION, block))
}

impl Api {
    /// The index with all blocks below a height.
    pub(crate) fn indexed_below(&self, end: Height) -> Result<Arc<SearchIndex>, Failure> {
        let (mut open, started) = (self.search.0.lock().unwrap_or_else(PoisonError::into_inner), Instant::now());
        // Put back only after success, so that an index whose disk has failed is opened again.
        let index = match open.take() {
            Some(index) => index,
            None => Arc::new(SearchIndex::open(&self.shared.data, self.shared.chain)?),
        };
        let mut next = self.heights_kept()?.start;
        // After a restore or a disaster recovery the chain may be another than the one that was indexed.
        if let Some((height, digest)) = index.indexed()?
            && self.shared.store.block(height)?.is_some_and(|block| mark_of(block.digest()) == digest)
        {
            next = next.max(height.saturating_add(1));
        }
        let mut reader = BookingReader::new(self);
        while next < end && started.elapsed() < INDEXING_MAX {
            let (count, digest) = reader.block(next).map(|executed| (executed.receipts.len(), executed.digest))?;
            let mut terms = Vec::new();
            for position in (0..u32::MAX).take(count) {
                let own = reader.at((next, position), |_| true, terms_of)?;
                let incidents = reader.any_at((next, position), |posted| incident_terms(self, posted, position))?;
                terms.extend(own.into_iter().chain(incidents.transpose()?).flatten().map(|term| (term, position)));
            }
            index.add(next, mark_of(digest), terms)?;
            next = next.saturating_add(1);
        }
        *open = Some(Arc::clone(&index));
        if next < end {
            let detail = format!("the search index is being built: block {next} of {}", end.saturating_sub(1));
            return Err(
                Failure::new(ProblemKind::NotReady, detail).with_hint("repeat the request, which continues the work")
            );
        }
        Ok(index)
    }
}

//! Whose word a copy of recent history takes for the parts that no certificate covers: account histories, the roots of unattested
//! blocks, and the terms of epochs around a recovery.
//!
//! - An institution's own machines are believed.
//! - Another member's answer counts only as far as validators with more than a third of the weight give the same one. At least one
//!   of them is honest.

use super::sources::{Link, SLOW};
use std::collections::BTreeMap;
use syndic_types::codec::{self, Decode, Encode, List};
use syndic_types::history::{self, IndexKey, IndexPage, NamedTerms, PROBE, Page, PastBlock, Query, Start};
use syndic_types::message::{ANSWER_BYTES_MAX, Request, Response};
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;
use tokio::time::Instant;

/// The way to the machines from which history is copied. One of an older release seems to have none.
pub(super) struct Witnessed<'a, L> {
    pub(super) link: L,
    pub(super) is_own: &'a dyn Fn(&PublicKey) -> bool,
    /// Whether the other members are asked too.
    pub(super) asks_members: bool,
    /// Whether these machines belong to validators with more than a third of the weight.
    pub(super) suffice: &'a dyn Fn(&[PublicKey]) -> bool,
    /// How often each witness was slow, disagreed, or cut an answer to less than half. Those with the fewest are asked first.
    pub(super) misses: BTreeMap<PublicKey, u64>,
}

impl<L: Link> Link for Witnessed<'_, L> {
    fn peers(&self) -> Vec<(PublicKey, String)> {
        self.link.peers().into_iter().filter(|(key, _)| self.asks_members || (self.is_own)(key)).collect()
    }

    fn ask(&mut self, peer: &PublicKey, request: Request) -> Option<Response> {
        let Request::History(Some(bytes)) = &request else { return self.link.ask(peer, request) };
        let query = codec::decode::<Query>(bytes, bytes.len()).ok()?;
        let response = self.query(peer, query)?;
        if (self.is_own)(peer) {
            return Some(response);
        }
        Some(match query {
            Query::Start { from, through } => {
                self.confirmed(peer, response, same_start, |start: &Start| Query::Start {
                    // A source may have less than the wanted period, but may not make the node copy more.
                    from: start.floor.block.timestamp.saturating_add(1).max(from),
                    through,
                })
            }
            Query::Blocks { .. } => self.confirmed(peer, response, common_blocks, |_| query),
            Query::Index { after, from, .. } => {
                self.confirmed(peer, response, |own, other| common_entries(own, other, after, from), |_| query)
            }
            Query::Epochs(_) => self.confirmed(peer, response, common_terms, |_| query),
            // The confirmed roots prove these.
            Query::Receipts(..) => response,
        })
    }
}

impl<L: Link> Witnessed<'_, L> {
    fn query(&mut self, peer: &PublicKey, query: Query) -> Option<Response> {
        // Every time, because the peer may have been downgraded.
        if !matches!(self.link.ask(peer, PROBE)?, Response::History(_)) {
            return Some(Response::History(None));
        }
        self.link.ask(peer, query.request())
    }

    /// The part of a source's answer that enough others confirm. Without one, the source seems to lack the data.
    fn confirmed<T: Decode<()> + Encode>(
        &mut self,
        source: &PublicKey,
        response: Response,
        common: impl Fn(&T, T) -> Option<T>,
        question: impl Fn(&T) -> Query,
    ) -> Response {
        let Some(mut answer) = decoded::<T>(response) else { return Response::History(None) };
        let (mut agreeing, question) = (vec![*source], question(&answer));
        let mut witnesses =
            Vec::from_iter(self.link.peers().into_iter().map(|(key, _)| key).filter(|key| key != source));
        witnesses.sort_by_key(|key| self.misses.get(key).copied());
        for witness in witnesses {
            let begun = Instant::now();
            let shared = self.query(&witness, question).and_then(decoded).and_then(|other| common(&answer, other));
            let length = shared.as_ref().map_or(0, codec::encoded_length);
            if begun.elapsed() > SLOW || length < codec::encoded_length(&answer) / 2 {
                *self.misses.entry(witness).or_default() += 1;
            }
            let Some(shared) = shared else { continue };
            answer = shared;
            agreeing.push(witness);
            if (self.is_own)(&witness) || (self.suffice)(&agreeing) {
                return history::response(Some(answer));
            }
        }
        Response::History(None)
    }
}

fn decoded<T: Decode<()> + Encode>(response: Response) -> Option<T> {
    let Response::History(Some(bytes)) = response else { return None };
    codec::decode(&bytes, ANSWER_BYTES_MAX).ok()
}

/// Honest nodes can have different certificates of a block.
fn is_same(own: &PastBlock, other: &PastBlock) -> bool {
    (&own.block, own.roots, own.receipt_count) == (&other.block, other.roots, other.receipt_count)
}

fn same_start(own: &Start, other: Start) -> Option<Start> {
    (is_same(&own.floor, &other.floor) && own.terms == other.terms).then(|| own.clone())
}

/// A node may also have terms that a recovery kept from coming into force.
fn common_terms(own: &Page<NamedTerms>, other: Page<NamedTerms>) -> Option<Page<NamedTerms>> {
    let same = own.iter().zip(other.iter()).take_while(|(own, other)| own.0 == other.0);
    List::try_from(Vec::from_iter(same.map(|(own, _)| own.clone()))).ok().filter(|page| !page.is_empty())
}

/// The certificates decide where a page ends, so one can be longer.
fn common_blocks(own: &Page<PastBlock>, other: Page<PastBlock>) -> Option<Page<PastBlock>> {
    let pairs = || own.iter().zip(other.iter());
    let is_agreed = pairs().count() > 0 && pairs().all(|(own, other)| is_same(own, other));
    List::try_from(Vec::from_iter(pairs().map(|(own, _)| own.clone()))).ok().filter(|_| is_agreed)
}

/// The entries of other blocks decide where a page ends, so both are compared up to the earlier end.
fn common_entries(own: &IndexPage, other: IndexPage, after: Height, from: Option<IndexKey>) -> Option<IndexPage> {
    // The order of the table.
    let place = |(account, height): &IndexKey| (codec::encode(account), *height);
    let next = own.next.into_iter().chain(other.next).min_by_key(place);
    let end = next.as_ref().map(place);
    let before_end = |page: &IndexPage| {
        Vec::from_iter(page.entries.iter().filter(|(key, _)| end.as_ref().is_none_or(|end| place(key) < *end)).cloned())
    };
    let (entries, pruned_through) = (before_end(own), own.pruned_through.max(other.pruned_through));
    let advances = end.is_none() || end > from.as_ref().map(place);
    let is_agreed = advances && pruned_through <= after && entries == before_end(&other);
    is_agreed.then_some(IndexPage { entries: List::try_from(entries).ok()?, next, pruned_through })
}

//! Copies blocks with their results from other machines, without executing them.
//!
//! - Blocks are verified by the hash chain down from the node's origin, and batches by their digests and signatures.
//! - Validators are proven from the genesis, and their certificates prove the receipts.
//! - No certificate covers account histories, or the receipts of an unattested block. `witnesses.rs` says whose word counts for them.

use super::sources::{Checked, Link, Sources, wrong_kind};
use super::{Node, StepError, batches};
use std::cmp::Reverse;
use syndic_node_core::chain::disaster_recovery::Recoveries;
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_storage::Origin;
use syndic_types::codec::{self, Decode, Encode};
use syndic_types::epoch::{EpochStep, EpochTerms};
use syndic_types::hash::Digest;
use syndic_types::history::{IndexKey, IndexPage, NamedTerms, Page, PastBlock, Query, Start};
use syndic_types::message::{ANSWER_BYTES_MAX, Response};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::receipt::Receipt;
use syndic_types::receipt_tree::receipts_root;
use syndic_types::vote::Subject;

/// The most blocks of an interrupted copy that one step skips.
const SKIPPED_BLOCKS_MAX: usize = 4096;

/// A copy of the blocks above `floor`, up to the node's origin.
pub(super) struct HistoryCopy<'a> {
    node: Node<'a>,
    origin: Height,
    floor: PastBlock,
    /// The epoch-change proof for the new origin.
    steps: Vec<EpochStep>,
    /// The height and digest of the next block to copy.
    next: (Height, Digest),
    next_index: Option<IndexKey>,
    index_pages: u64,
    /// The height up to which a source has pruned its index.
    pruned_through: Height,
}

impl<'a> HistoryCopy<'a> {
    /// Begins to copy the blocks from a time on, as far as a source has them. `None` if the sources say that they have none.
    pub(super) fn begin(
        node: Node<'a>,
        sources: &mut Sources<impl Link>,
        origin: Origin,
        from: Timestamp,
    ) -> Result<Option<Self>, StepError> {
        let (request, mut is_denied) = (Query::Start { from, through: origin.height }.request(), false);
        let found = sources.require("recent history", &request, |response| {
            let checked = read(response, |start: &Start| start.floor.block.height < origin.height);
            is_denied |= matches!(checked, Checked::Lacking);
            Ok(checked)
        });
        let start = match found {
            Err(_) if is_denied => return Ok(None),
            found => found?,
        };
        let top = node.store.block(origin.height)?.ok_or_else(|| node.store.damaged("its first block is missing"))?;
        let steps = match origin.steps.last().filter(|step| step.validators.epoch > start.floor.block.epoch) {
            Some(known) => copy_epochs(node, sources, &start, known).map(|()| start.steps.to_vec())?,
            None => origin.steps.clone(),
        };
        let (floor, next) = (start.floor, (top.height, top.digest()));
        Ok(Some(Self {
            node,
            origin: origin.height,
            floor,
            steps,
            next,
            next_index: None,
            index_pages: 0,
            pruned_through: Height::ZERO,
        }))
    }

    /// Grows with every step.
    pub(super) fn position(&self) -> (Reverse<Height>, u64) {
        (Reverse(self.next.0), self.index_pages)
    }

    pub(super) fn progress(&self) -> String {
        let (done, all) = (self.origin.since(self.next.0), self.origin.since(self.floor.block.height));
        let index = if done == all { ", and now the account histories" } else { "" };
        format!("fetching recent history: {done} of {all} blocks{index}")
    }

    /// Copies a page. Returns whether the copy has ended. The node prunes nothing younger than `kept_milliseconds`.
    pub(super) fn step(&mut self, sources: &mut Sources<impl Link>, kept_milliseconds: u64) -> Result<bool, StepError> {
        let (store, after, through) = (self.node.store, self.floor.block.height, self.origin);
        if self.next.0 > after {
            if !self.skip_stored()? {
                self.copy_blocks(sources)?;
            }
            return Ok(false);
        }
        self.check(&self.floor)?;
        let from = self.next_index;
        let request = Query::Index { after, through, from }.request();
        let fits = |page: &IndexPage| {
            let advances = page.next.is_none() || page.next != from;
            advances && page.entries.iter().all(|((_, height), _)| after < *height && *height <= through)
        };
        // A source may prune a little during the copy. One that lacks most of these blocks is not the one that offered them.
        let middle = after.saturating_add(through.since(after) / 2);
        let page = sources.require("account histories", &request, |response| {
            Ok(match read::<IndexPage>(response, fits) {
                Checked::Good(page) if page.pruned_through > middle => Checked::Lacking,
                checked => checked,
            })
        })?;
        store.add_index_page(&page)?;
        self.index_pages += 1;
        (self.next_index, self.pruned_through) = (page.next, self.pruned_through.max(page.pruned_through));
        if page.next.is_some() {
            return Ok(false);
        }
        // An archive stores an empty list of receipts for the genesis.
        let no_places: &[(u16, u16)] = &[];
        self.floor.receipts = Page::new();
        store.add_past_block(&self.floor, (after == Height::ZERO).then_some(no_places))?;
        store.finish_copy(through, after.max(self.pruned_through), self.steps.clone(), kept_milliseconds)?;
        Ok(true)
    }

    /// Skips blocks that an earlier attempt stored, and returns whether there were any.
    fn skip_stored(&mut self) -> Result<bool, StepError> {
        let (Node { store, batches, .. }, before) = (self.node, self.next.0);
        'blocks: for _ in 0..SKIPPED_BLOCKS_MAX {
            let height = self.next.0;
            let is_stored = height > self.floor.block.height && store.has_receipts(height)?;
            let Some(block) = store.block(height)?.filter(|_| is_stored) else { break };
            for digest in &block.batches {
                if !batches.contains(digest)? {
                    break 'blocks;
                }
            }
            self.next = (height.saturating_sub(1), block.parent);
        }
        Ok(self.next.0 < before)
    }

    fn copy_blocks(&mut self, sources: &mut Sources<impl Link>) -> Result<(), StepError> {
        let (after, (through, digest)) = (self.floor.block.height, self.next);
        let is_chain = |page: &Page<PastBlock>| {
            let linked = page.iter().try_fold(digest, |digest, PastBlock { block, .. }| {
                (block.digest() == digest && block.height > after).then_some(block.parent)
            });
            linked.is_some() && !page.is_empty()
        };
        let page = ask(sources, &format!("block {through}"), Query::Blocks { after, through }, is_chain)?;
        let listed = page.iter().flat_map(|past| past.block.batches.iter().copied());
        batches::complete(sources, self.node.store, self.node.batches, listed)?;
        for mut past in page.into_vec() {
            self.check(&past)?;
            let places = self.complete_receipts(sources, &mut past)?;
            self.node.store.add_past_block(&past, Some(places.as_slice()))?;
            self.next = (past.block.height.saturating_sub(1), past.block.parent);
        }
        Ok(())
    }

    /// Checks that a block is the next one, and that its certificates are valid and agree with its roots.
    fn check(&self, past: &PastBlock) -> Result<(), StepError> {
        let (store, (height, digest)) = (self.node.store, self.next);
        let terms = store.epoch(past.block.epoch)?.filter(|_| past.block.digest() == digest);
        let set = EpochInForce::of(terms.ok_or_else(|| unproven(format!("block {height}")))?)?.set;
        let is_final = past.finalization.clone().is_none_or(|certificate| {
            certificate.subject == Subject::Finalize(digest) && certificate.verify(&set).is_ok()
        });
        let is_attested = past.attested.clone().is_none_or(|certificate| {
            let said = certificate.attestation;
            (said.block, (said.state_root, said.receipts_root)) == (digest, past.roots)
                && certificate.verify(&set).is_ok()
        });
        if is_final && is_attested && store.roots(height)?.is_none_or(|own| own == past.roots) {
            return Ok(());
        }
        Err(unproven(format!("the result of block {height}")))
    }

    /// Fetches the rest of a block's receipts and verifies all. Returns the batch of each transaction and its index there.
    fn complete_receipts(
        &self,
        sources: &mut Sources<impl Link>,
        past: &mut PastBlock,
    ) -> Result<Vec<(u16, u16)>, StepError> {
        let (height, mut listed) = (past.block.height, Vec::new());
        let what = format!("the receipts of block {height}");
        for (number, digest) in (0u16..).zip(&past.block.batches) {
            let batch = self.node.batches.get(digest)?.ok_or_else(|| unproven(&what))?;
            listed.extend((0u16..).zip(&batch.ids).map(|(place, id)| (*id, (number, place))));
        }
        let mut receipts = std::mem::take(&mut past.receipts).into_vec();
        while receipts.len() < listed.len().min(past.receipt_count as usize) {
            let query = Query::Receipts(height, u32::try_from(receipts.len()).unwrap_or(u32::MAX));
            receipts.extend(ask(sources, &what, query, |page: &Page<Receipt>| !page.is_empty())?.into_vec());
        }
        // Skipped transactions have no receipt.
        let mut listed = listed.into_iter();
        let locate = |receipt: &Receipt| listed.find(|(id, _)| *id == receipt.transaction).map(|(_, place)| place);
        let places: Option<Vec<(u16, u16)>> = receipts.iter().map(locate).collect();
        let leaves: Vec<Digest> = receipts.iter().map(Receipt::leaf).collect();
        past.receipts = Page::try_from(receipts).map_err(|_| unproven(&what))?;
        places.filter(|_| receipts_root(&leaves) == past.roots.1).ok_or_else(|| unproven(&what))
    }
}

/// Stores the terms of the epochs from the start of a copy on, if they lead from the genesis to the oldest `known` validators.
fn copy_epochs(
    node: Node<'_>,
    sources: &mut Sources<impl Link>,
    start: &Start,
    known: &EpochStep,
) -> Result<(), StepError> {
    let unproven_set = |terms: &EpochTerms| unproven(format!("the validators of epoch {}", terms.epoch()));
    let genesis = EpochInForce::of(node.first.clone())?.set;
    let set = start.steps.iter().try_fold(genesis, |set, step| step.follow(&set).ok());
    let mut set =
        set.filter(|set| *set.content() == start.terms.validators).ok_or_else(|| unproven_set(&start.terms))?;
    let recoveries = Recoveries::read(node.data, set.chain())?;
    let first = if start.steps.is_empty() { node.first } else { &start.terms };
    let (mut proven, mut after, goal) = (vec![(first.clone(), None)], set.epoch(), known.validators.epoch);
    while after < goal {
        let advances = |page: &Page<NamedTerms>| {
            let ascend = |last, (terms, _): &NamedTerms| Some(terms.epoch()).filter(|epoch| *epoch > last);
            !page.is_empty() && page.iter().try_fold(after, ascend).is_some()
        };
        let page = ask(sources, "past validators", Query::Epochs(after), advances)?;
        for (terms, naming) in page.into_vec() {
            after = terms.epoch();
            let naming = naming.filter(|naming| after <= goal && naming.attestation.next_terms == Some(terms.digest()));
            let naming = naming.filter(|naming| naming.clone().verify(&set).is_ok());
            // Other terms were elected just before a recovery, and never came into force.
            if naming.is_some() || (after <= goal && recoveries.appoints(&terms)) {
                set = terms.set().map_err(|_| unproven_set(&terms))?;
                proven.push((terms, naming));
            }
        }
    }
    if *set.content() != known.validators {
        return Err(unproven(format!("the validators after epoch {} (a recovery file may be missing)", set.epoch())));
    }
    // The newest go first, because an epoch-change proof that starts at a stored epoch needs all later ones.
    for (terms, naming) in proven.iter().rev() {
        if let Some(certificate) = naming {
            node.store.save_attested(certificate)?;
        }
        node.store.save_epoch(terms)?;
    }
    Ok(())
}

fn ask<T: Decode<()> + Encode>(
    sources: &mut Sources<impl Link>,
    what: &str,
    query: Query,
    fits: impl Fn(&T) -> bool,
) -> Result<T, StepError> {
    sources.require(what, &query.request(), |response| Ok(read(response, &fits)))
}

fn read<T: Decode<()> + Encode>(response: Response, fits: impl Fn(&T) -> bool) -> Checked<T> {
    match response {
        Response::History(None) => Checked::Lacking,
        Response::History(Some(bytes)) => match codec::decode::<T>(&bytes, ANSWER_BYTES_MAX) {
            Ok(answer) if fits(&answer) => Checked::Good(answer),
            _ => Checked::False("its answer does not fit this node's chain".to_owned()),
        },
        _ => wrong_kind(),
    }
}

fn unproven(what: impl std::fmt::Display) -> StepError {
    StepError::Unavailable(format!(
        "cannot verify {what}: run `syndic-node verify` on the machine that sent the history"
    ))
}

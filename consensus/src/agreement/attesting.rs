//! Attestations: what validators found when they executed final blocks.
//!
//! - of each height this validator attests one result, for ever;
//! - a quorum under one result is a certificate; the newest one bounds how far agreement runs ahead (K);
//! - a quorum under another result than this node's own is a divergence: the node must stop;
//! - where no result can get a quorum any more nothing above is attested, and soon nothing ordered: people must know who found what.

use super::{Output, Promise, Recovered, Simplex, StopReason};
use std::collections::BTreeMap;
use std::ops::Bound;
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec::Version;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::{Height, Timestamp, Weight};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, AttestationVote};

/// Heights around the newest attested one of which attestations are stored: above it for those who run ahead, below
/// it so that heights that were passed over still get their certificate. As many as above it are stored on either side of the
/// highest one that was executed here: however long nothing was attested, or heard to be, attesting goes on from there.
const HEIGHTS_ABOVE: u64 = 1024;
const HEIGHTS_BELOW: u64 = 64;

#[derive(Debug, Clone, Default)]
struct OfHeight {
    votes: BTreeMap<ValidatorIndex, Verified<AttestationVote>>,
    own: Option<Attestation>,
    attested: Option<Verified<AttestationCertificate>>,
}

/// Validators found so different results of a height that none of them can get a quorum any more.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Disagreement {
    /// The lowest such height.
    pub height: Height,
    /// Those who found the same, each side in ascending order.
    pub sides: Vec<Vec<ValidatorIndex>>,
}

impl OfHeight {
    /// The sides, if none is a quorum even with all who have not spoken yet.
    fn sides(&self, set: &ValidatorSet) -> Option<Vec<Vec<ValidatorIndex>>> {
        let mut sides: Vec<(Attestation, Vec<ValidatorIndex>)> = Vec::new();
        for (index, vote) in &self.votes {
            match sides.iter_mut().find(|(result, _)| *result == vote.attestation) {
                Some((_, side)) => side.push(*index),
                None => sides.push((vote.attestation, vec![*index])),
            }
        }
        let may_win = |side: &[ValidatorIndex]| {
            set.is_quorum(set.indices().filter(|index| side.contains(index) || !self.votes.contains_key(index)))
        };
        let is_stuck = self.attested.is_none() && sides.len() > 1 && !sides.iter().any(|(_, side)| may_win(side));
        is_stuck.then(|| sides.into_iter().map(|(_, side)| side).collect())
    }
}

/// The attestations of the heights near the newest attested one, and near the highest executed one.
#[derive(Debug, Clone, Default)]
pub(super) struct Attestations {
    heights: BTreeMap<Height, OfHeight>,
    newest: Option<Verified<AttestationCertificate>>,
    /// The height before the epoch's first, which the epoch before has attested; the genesis needs no attestation.
    after: Height,
    /// Up to here this validator may have signed what its journal no longer has: it signs nothing again.
    sign_above: Height,
    /// The highest height that this node has a result of.
    executed: Height,
}

impl Attestations {
    pub(super) fn recover(newest: Option<Verified<AttestationCertificate>>, after: Height) -> Self {
        let sign_above = newest.as_ref().map_or(after, |certificate| certificate.attestation.height);
        Self { heights: BTreeMap::new(), newest, after, sign_above, executed: after }
    }

    pub(super) const fn newest(&self) -> Option<&Verified<AttestationCertificate>> {
        self.newest.as_ref()
    }

    /// The newest attested height.
    pub(super) fn newest_height(&self) -> Height {
        self.newest.as_ref().map_or(self.after, |certificate| certificate.attestation.height)
    }

    fn is_near(&self, height: Height) -> bool {
        let newest = self.newest_height();
        let from_executed = height.since(self.executed).max(self.executed.since(height));
        let is_old = height <= self.after || newest.since(height) > HEIGHTS_BELOW;
        !is_old && height.since(newest).min(from_executed) <= HEIGHTS_ABOVE
    }

    /// This node has a result of a height: what is near neither that nor the newest attested one any more is forgotten.
    fn reach(&mut self, height: Height) {
        self.executed = self.executed.max(height);
        let beyond = (Bound::Excluded(self.newest_height().saturating_add(HEIGHTS_ABOVE)), Bound::Unbounded);
        while let Some(far) = self.heights.range(beyond).next().map(|(far, _)| *far).filter(|far| !self.is_near(*far)) {
            self.heights.remove(&far);
        }
    }

    /// Stores a vote; gives the certificate that it completes.
    fn count(
        &mut self,
        vote: Verified<AttestationVote>,
        set: &ValidatorSet,
    ) -> Option<Verified<AttestationCertificate>> {
        let attestation = vote.attestation;
        let of_height = self.heights.entry(attestation.height).or_default();
        if of_height.votes.contains_key(&vote.validator) {
            return None;
        }
        of_height.votes.insert(vote.validator, vote);
        if of_height.attested.is_some() {
            return None;
        }
        let same = || of_height.votes.values().filter(|other| other.attestation == attestation);
        let weight: Weight = set.weight_of(same().map(|other| other.validator));
        if !weight.is_quorum_of(set.total()) {
            return None;
        }
        let certificate = AttestationCertificate::collect(set, same())?;
        of_height.attested = Some(certificate.clone());
        Some(certificate)
    }

    fn take(&mut self, certificate: &Verified<AttestationCertificate>) {
        let height = certificate.attestation.height;
        self.heights.entry(height).or_default().attested = Some(certificate.clone());
        if self.newest.is_none() || height > self.newest_height() {
            self.newest = Some(certificate.clone());
        }
        let floor = self.newest_height().saturating_sub(HEIGHTS_BELOW);
        self.heights = self.heights.split_off(&floor);
    }

    fn own(&self, height: Height) -> Option<Attestation> {
        self.heights.get(&height)?.own
    }

    /// Own attestations of heights that no certificate covers: the highest, which all validators get to, and the first above the newest
    /// attested one, where results may have parted. What lies below that comes last: it helps nobody go on.
    pub(super) fn open(&self, me: ValidatorIndex, limit: usize) -> Vec<Verified<AttestationVote>> {
        let (newest, half) = (self.newest_height(), limit.div_ceil(2));
        let open = |from: Bound<Height>| {
            let heights = self.heights.range((from, Bound::Unbounded)).map(|(_, of_height)| of_height);
            heights.filter(|of_height| of_height.attested.is_none()).filter_map(|of_height| of_height.votes.get(&me))
        };
        let chosen = open(Bound::Excluded(newest)).take(half).chain(open(Bound::Unbounded).rev().take(half));
        let chosen: BTreeMap<_, _> =
            chosen.map(|vote| ((vote.attestation.height <= newest, vote.attestation.height), vote)).collect();
        chosen.into_values().cloned().collect()
    }
}

impl Simplex {
    /// Where validators found different results, so that the chain can't go on for long; `None` as long as a quorum can agree.
    pub fn disagreement(&self) -> Option<Disagreement> {
        let above = (Bound::Excluded(self.attestations.newest_height()), Bound::Unbounded);
        self.attestations.heights.range(above).find_map(|(height, of_height)| {
            Some(Disagreement { height: *height, sides: of_height.sides(&self.config.set)? })
        })
    }

    /// Attestations made before the restart count again, and bind.
    pub(super) fn recover_attestations(&mut self, recovered: &Recovered) {
        for promise in &recovered.promises {
            let Promise::Attestation(vote) = promise else { continue };
            self.attestations.reach(vote.attestation.height);
            if self.attestations.is_near(vote.attestation.height) {
                let of_height = self.attestations.heights.entry(vote.attestation.height).or_default();
                of_height.own = Some(vote.attestation);
                of_height.votes.insert(vote.validator, vote.clone());
            }
        }
    }

    pub(super) fn on_executed(
        &mut self,
        height: Height,
        block: Digest,
        (state_root, receipts_root): (Digest, Digest),
        next_terms: Option<Digest>,
    ) {
        self.attestations.reach(height);
        if !self.attestations.is_near(height) {
            return;
        }
        let attestation = Attestation {
            version: Version,
            chain: self.config.set.chain(),
            epoch: self.config.set.epoch(),
            height,
            block,
            state_root,
            receipts_root,
            next_terms,
        };
        match self.attestations.own(height) {
            Some(before) if before == attestation => return,
            Some(_) => return self.stop(StopReason::ForeignAttestation { height }),
            None => self.attestations.heights.entry(height).or_default().own = Some(attestation),
        }
        self.compare_with_quorum(&attestation);
        self.attest_open();
    }

    /// Signs the results that this validator found and has not attested, once it may sign.
    pub(super) fn attest_open(&mut self) {
        let Some(me) = self.signer() else { return };
        let index = me.index;
        let above = (Bound::Excluded(self.attestations.sign_above), Bound::Unbounded);
        let heights = self.attestations.heights.range(above).map(|(_, of_height)| of_height);
        let open = heights.filter(|of_height| !of_height.votes.contains_key(&index));
        let found: Vec<Attestation> = open.filter_map(|of_height| of_height.own).collect();
        let sign = |attestation| AttestationVote::sign(attestation, index, &self.config.set, &me.vote_key);
        let votes: Vec<Verified<AttestationVote>> = found.into_iter().map(sign).collect();
        for vote in votes {
            self.out(Output::Promise(Promise::Attestation(vote.clone())));
            self.count_attestation(vote);
        }
    }

    /// Also at heights below the newest attested one: who executes late would never notice otherwise.
    fn compare_with_quorum(&mut self, own: &Attestation) {
        let of_height = self.attestations.heights.get(&own.height);
        let newest = self.attestations.newest().filter(|newest| newest.attestation.height == own.height);
        let Some(quorum) = of_height.and_then(|of_height| of_height.attested.as_ref()).or(newest).cloned() else {
            return;
        };
        if quorum.attestation != *own {
            self.out(Output::Diverged { height: own.height, own: *own, quorum });
        }
    }

    pub(super) fn on_attestation(&mut self, now: Timestamp, vote: Verified<AttestationVote>) {
        self.timing.hear(vote.validator, now);
        let height = vote.attestation.height;
        if Some(vote.validator) == self.own_index() {
            if self.attestations.own(height).is_some_and(|own| own != vote.attestation) {
                self.stop(StopReason::ForeignAttestation { height });
            }
            return;
        }
        if self.attestations.is_near(height) {
            self.count_attestation(vote);
        }
    }

    fn count_attestation(&mut self, vote: Verified<AttestationVote>) {
        if let Some(certificate) = self.attestations.count(vote, &self.config.set) {
            self.take_attested(certificate);
        }
    }

    pub(super) fn on_attested(&mut self, certificate: Verified<AttestationCertificate>) {
        let height = certificate.attestation.height;
        let is_known = self.attestations.heights.get(&height).is_some_and(|of_height| of_height.attested.is_some());
        let is_old = self.attestations.newest_height().since(height) > HEIGHTS_BELOW;
        if !is_known && !is_old {
            self.take_attested(certificate);
        }
    }

    fn take_attested(&mut self, certificate: Verified<AttestationCertificate>) {
        let height = certificate.attestation.height;
        self.attestations.take(&certificate);
        if let Some(own) = self.attestations.own(height)
            && own != certificate.attestation
        {
            let quorum = certificate.clone();
            self.out(Output::Diverged { height, own, quorum });
        }
        self.out(Output::NewAttested(certificate));
    }

    /// The newest attestation certificate, to be sent again.
    pub(super) fn resend_attestations(&mut self, limit: usize) {
        let Some(me) = self.own_index() else { return };
        for vote in self.attestations.open(me, limit) {
            self.send_all(Message::Attestation(*vote));
        }
    }
}

//! Votes count: a node that has heard a quorum of honest votes for one thing, its own of earlier processes included, has
//! its certificate; and one that has heard a liar contradict itself reports it.

use super::Broken;
use super::ballots::{Ballots, Mask, bit, place};
use super::promises::PromisesChecker;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::certificate::Certificate;
use syndic_types::vote::{Subject, Vote};

/// Votes further ahead of a node's view than this need not count.
const AHEAD_MAX: u64 = 16;

/// Where a node stands when it hears something.
#[derive(Debug, Clone, Copy)]
pub struct Standing {
    /// The node.
    pub node: usize,
    /// The validator that it is, or nobody.
    pub validator: usize,
    /// Its view.
    pub view: u64,
    /// The view of its last final block.
    pub last_final: u64,
    /// Whether that one is the last of its epoch.
    pub is_closed: bool,
}

/// What each node has heard since it started.
#[derive(Debug, Default)]
pub(super) struct TalliesChecker {
    heard: BTreeMap<(usize, u64, Subject), Mask>,
    certified: BTreeSet<(usize, u64, u8)>,
    due: Vec<(u64, Subject)>,
    liars: BTreeMap<(usize, u64, usize), Vec<Subject>>,
    reported: BTreeSet<(usize, u64, usize)>,
    unreported: Option<(u64, usize)>,
    doubled: BTreeSet<usize>,
    seen: Option<(u64, usize)>,
}

const fn kind(subject: &Subject) -> u8 {
    match subject {
        Subject::Notarize(_) => 0,
        Subject::Nullify => 1,
        Subject::Finalize(_) => 2,
    }
}

fn contradict(first: &Subject, second: &Subject) -> bool {
    match (first, second) {
        (Subject::Notarize(one), Subject::Notarize(other)) | (Subject::Finalize(one), Subject::Finalize(other)) => {
            one != other
        }
        (Subject::Finalize(_), Subject::Nullify) | (Subject::Nullify, Subject::Finalize(_)) => true,
        _ => false,
    }
}

impl TalliesChecker {
    /// A node started: it has heard nothing, and has these certificates.
    pub(super) fn booted<'a>(&mut self, node: usize, certificates: impl Iterator<Item = &'a Certificate>) {
        self.heard.retain(|(other, _, _), _| *other != node);
        self.certified.retain(|(other, _, _)| *other != node);
        self.liars.retain(|(other, _, _), _| *other != node);
        self.reported.retain(|(other, _, _)| *other != node);
        certificates.for_each(|kept| self.keeps(node, kept));
    }

    /// There is an older disk of a validator: a process of it need not know all of its votes.
    pub(super) fn doubles(&mut self, validator: usize) {
        self.doubled.insert(validator);
    }

    /// Whether there is an older disk of a validator.
    pub(super) fn is_doubled(&self, validator: usize) -> bool {
        self.doubled.contains(&validator)
    }

    /// A validator of which there is an older disk, and that a node has seen contradict itself.
    pub(super) const fn take_seen(&mut self) -> Option<(u64, usize)> {
        self.seen.take()
    }

    /// A node keeps a certificate.
    pub(super) fn keeps(&mut self, node: usize, certificate: &Certificate) {
        self.certified.insert((node, place(certificate.epoch, certificate.view), kind(&certificate.subject)));
    }

    /// A vote arrives.
    pub(super) fn hears(&mut self, at: Standing, vote: &Vote, ballots: &Ballots, promises: &PromisesChecker) {
        let (view, by) = (place(vote.epoch, vote.view), ballots.who(vote.epoch, vote.validator));
        if view <= at.last_final || view > at.view + AHEAD_MAX || by == at.validator {
            return;
        }
        if ballots.is_liar(by) {
            return self.hears_liar(at.node, view, by, vote.subject);
        }
        if self.is_doubled(by) {
            let stored = self.liars.entry((at.node, view, by)).or_default();
            if stored.iter().any(|other| contradict(other, &vote.subject)) {
                self.seen = Some((view, by));
            }
            return stored.push(vote.subject);
        }
        let has_own = !self.is_doubled(at.validator) && promises.has_said_just(at.validator, view, &vote.subject);
        let own = if has_own { bit(at.validator) } else { 0 };
        let heard = self.heard.entry((at.node, view, vote.subject)).or_default();
        *heard |= bit(by);
        if ballots.is_quorum(view, *heard | own) {
            self.due.push((view, vote.subject));
        }
    }

    fn hears_liar(&mut self, node: usize, view: u64, liar: usize, subject: Subject) {
        let stored = self.liars.entry((node, view, liar)).or_default();
        if stored.iter().any(|other| contradict(other, &subject)) {
            self.unreported = (!self.reported.contains(&(node, view, liar))).then_some((view, liar));
        } else {
            stored.push(subject);
        }
    }

    /// A node reports that a validator contradicted itself.
    pub(super) fn reports(&mut self, node: usize, view: u64, validator: usize) {
        self.reported.insert((node, view, validator));
    }

    /// A node votes.
    pub(super) fn votes(&mut self, node: usize, validator: usize, vote: &Vote, ballots: &Ballots) {
        let view = place(vote.epoch, vote.view);
        let heard = self.heard.get(&(node, view, vote.subject)).copied().unwrap_or_default();
        if ballots.is_quorum(view, heard | bit(validator)) {
            self.due.push((view, vote.subject));
        }
    }

    /// A node has done all that follows from what it heard, or died before.
    pub(super) fn settled(&mut self, at: Option<Standing>) -> Result<(), Broken> {
        let (due, unreported) = (std::mem::take(&mut self.due), self.unreported.take());
        let Some(Standing { node, last_final, is_closed, .. }) = at else { return Ok(()) };
        if let Some((view, liar)) = unreported.filter(|(view, liar)| !self.reported.contains(&(node, *view, *liar))) {
            return Err(format!("node {node} does not report that {liar} contradicts itself in view {view}"));
        }
        for (view, subject) in due {
            if view > last_final && !is_closed && !self.certified.contains(&(node, view, kind(&subject))) {
                return Err(format!(
                    "node {node} heard a quorum for {subject:?} in view {view} and has no certificate"
                ));
            }
        }
        Ok(())
    }
}

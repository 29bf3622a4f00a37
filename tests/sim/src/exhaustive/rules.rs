//! What was said and may be said, by number, and what must hold of it.

use crate::simulation::members;
use std::collections::BTreeMap;
use syndic_types::block::{Block, Proposal};
use syndic_types::certificate::Certificate;
use syndic_types::codec::{List, Version};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Height, View};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::verified::Verified;
use syndic_types::vote::{Subject, Vote};

/// So many things can be said in a search.
pub const SUBJECTS_MAX: usize = 256;

/// A set of numbers below [`SUBJECTS_MAX`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Numbers([u64; SUBJECTS_MAX / 64]);

impl Numbers {
    fn insert(&mut self, number: usize) {
        self.0[number / 64] |= 1 << (number % 64);
    }

    /// Whether a number is in it.
    pub const fn contains(&self, number: usize) -> bool {
        self.0[number / 64] >> (number % 64) & 1 == 1
    }

    /// The numbers, ascending.
    pub fn iter(self) -> impl Iterator<Item = usize> {
        let of_word = |(place, word): (usize, u64)| {
            let mut left = word;
            std::iter::from_fn(move || {
                let next = (left != 0).then(|| left.trailing_zeros() as usize)?;
                left &= left - 1;
                Some(place * 64 + next)
            })
        };
        self.0.into_iter().enumerate().flat_map(of_word)
    }

    /// The first two numbers, in either order, of which something holds.
    pub fn pair(self, holds: impl Fn(usize, usize) -> bool) -> Option<(usize, usize)> {
        let all = || self.iter();
        let pairs = all().flat_map(|one| all().map(move |other| (one, other)));
        pairs.into_iter().find(|(one, other)| one != other && holds(*one, *other))
    }

    fn with(self, other: Self, join: impl Fn(u64, u64) -> u64) -> Self {
        Self(std::array::from_fn(|place| join(self.0[place], other.0[place])))
    }

    /// What is in either.
    pub fn or(self, other: Self) -> Self {
        self.with(other, |left, right| left | right)
    }

    /// What is in at least `least` of several.
    pub fn in_at_least(all: &[Self], least: usize) -> Self {
        match (all, least) {
            (_, 0) => Self([u64::MAX; SUBJECTS_MAX / 64]),
            ([], _) => Self::default(),
            ([first, rest @ ..], _) => {
                let with_it = first.with(Self::in_at_least(rest, least - 1), |left, right| left & right);
                with_it.or(Self::in_at_least(rest, least))
            }
        }
    }
}

/// Everything that a validator ever signed, whether it remembers it or not.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballots {
    /// Its votes, by subject.
    pub votes: Numbers,
    /// The blocks that it proposed.
    pub proposals: Numbers,
}

impl Ballots {
    pub(super) fn votes(&mut self, subject: usize) {
        self.votes.insert(subject);
    }

    pub(super) fn proposes(&mut self, block: usize) {
        self.proposals.insert(block);
    }
}

/// Every block and every subject that came up, in the order in which they did.
#[derive(Default)]
pub struct Book {
    subjects: Vec<(View, Subject)>,
    proposals: Vec<(Digest, Verified<Proposal>)>,
    certificates: BTreeMap<usize, Verified<Certificate>>,
    /// By view and parent.
    lies: BTreeMap<(u64, Digest), [usize; 2]>,
    broken: Option<String>,
}

impl Book {
    /// The number of a subject.
    pub fn subject(&mut self, view: View, subject: Subject) -> usize {
        let known = self.subjects.iter().position(|known| *known == (view, subject));
        known.unwrap_or_else(|| {
            assert!(self.subjects.len() < SUBJECTS_MAX, "more is said than there are numbers");
            self.subjects.push((view, subject));
            self.subjects.len() - 1
        })
    }

    /// The number of a proposal.
    pub fn propose(&mut self, proposal: Verified<Proposal>) -> usize {
        let digest = proposal.block.digest();
        let known = self.proposals.iter().position(|(known, _)| *known == digest);
        known.unwrap_or_else(|| {
            assert!(self.proposals.len() < SUBJECTS_MAX, "more is proposed than there are numbers");
            self.proposals.push((digest, proposal));
            self.proposals.len() - 1
        })
    }

    /// A proposal.
    pub fn proposal(&self, number: usize) -> &Verified<Proposal> {
        &self.proposals[number].1
    }

    /// A block that was proposed.
    pub fn block(&self, digest: &Digest) -> Option<Block> {
        self.proposals.iter().find(|(known, _)| known == digest).map(|(_, proposal)| proposal.block.clone())
    }

    /// The certificate of a subject. Who of a quorum signed it makes no difference to anybody, so the same three do.
    pub fn certificate(&mut self, number: usize, set: &ValidatorSet) -> Verified<Certificate> {
        let (view, subject) = self.subjects[number];
        let sign =
            |index: u16| Vote::sign(view, subject, ValidatorIndex(index), set, &members::keys()[usize::from(index)].0);
        let make = || Certificate::collect(set, &(0..3).map(sign).collect::<Vec<_>>()).unwrap();
        self.certificates.entry(number).or_insert_with(make).clone()
    }

    /// The block that a subject notarizes; a finalization counts as a notarization.
    pub fn notarized(&self, number: usize) -> Option<Block> {
        match self.subjects[number].1 {
            Subject::Notarize(digest) | Subject::Finalize(digest) => self.block(&digest),
            Subject::Nullify => None,
        }
    }

    /// The view of a subject.
    pub fn view(&self, number: usize) -> u64 {
        self.subjects[number].0.get()
    }

    /// The two blocks that a liar proposes on a parent in a view: with one batch or another that the branch does not have yet.
    pub fn lies(
        &mut self,
        view: u64,
        parent: &Block,
        (leader, set): (ValidatorIndex, &ValidatorSet),
        (turn, batches): (u64, &[Digest]),
    ) -> [usize; 2] {
        let on = (view, parent.digest());
        if let Some(known) = self.lies.get(&on) {
            return *known;
        }
        let mut ordered: Vec<Digest> = parent.batches.iter().copied().collect();
        let mut below = self.block(&parent.parent);
        while let Some(block) = below {
            ordered.extend(block.batches.iter().copied());
            below = self.block(&block.parent);
        }
        let (key, reveal) = &members::keys()[usize::from(leader.0)];
        let mut free = batches.iter().filter(|batch| !ordered.contains(batch)).copied();
        let proposed = [(); 2].map(|()| {
            let block = Block {
                version: Version,
                chain: members::chain(),
                epoch: set.epoch(),
                view: View::new(view),
                height: Height::new(parent.height.get() + 1),
                parent: parent.digest(),
                timestamp: parent.timestamp.saturating_add(1),
                batches: List::try_from(vec![free.next().unwrap()]).unwrap(),
                reveal: reveal.open(turn).unwrap(),
            };
            self.propose(Proposal::sign(block, None, leader, set, key))
        });
        self.lies.insert(on, proposed);
        proposed
    }

    /// Notes that a node did what it never should.
    pub(super) fn note(&mut self, what: String) {
        self.broken.get_or_insert(what);
    }

    /// What a node did that it never should.
    pub const fn take_broken(&mut self) -> Option<String> {
        self.broken.take()
    }

    fn descends(&self, block: Digest, from: Digest) -> bool {
        let mut next = Some(block);
        while let Some(digest) = next {
            if digest == from {
                return true;
            }
            next = self.block(&digest).map(|block| block.parent);
        }
        false
    }

    /// Whether two subjects may both have a quorum. What is final at a view stays: the view is not nullified, and every later
    /// block with a quorum descends from it. So a fork is noticed before there are two final blocks.
    pub fn agree(&self, first: usize, second: usize) -> bool {
        let ((view, subject), (other_view, other)) = (self.subjects[first], self.subjects[second]);
        match (subject, other) {
            (Subject::Finalize(_), Subject::Nullify) => view != other_view,
            (Subject::Finalize(digest), Subject::Notarize(later) | Subject::Finalize(later)) => {
                other_view < view || self.descends(later, digest)
            }
            (Subject::Notarize(digest), Subject::Notarize(same)) => view != other_view || digest == same,
            _ => true,
        }
    }

    /// Whether one honest validator may say both.
    pub fn go_together(&self, first: usize, second: usize) -> bool {
        let ((view, subject), (other_view, other)) = (self.subjects[first], self.subjects[second]);
        let contradict = match (subject, other) {
            (Subject::Notarize(one), Subject::Notarize(another))
            | (Subject::Finalize(one), Subject::Finalize(another)) => one != another,
            (Subject::Finalize(_), Subject::Nullify) | (Subject::Nullify, Subject::Finalize(_)) => true,
            _ => false,
        };
        view != other_view || !contradict
    }

    /// A subject, for people.
    pub fn describe(&self, number: usize) -> String {
        let (view, subject) = self.subjects[number];
        format!("{subject:?} in view {}", view.get())
    }
}

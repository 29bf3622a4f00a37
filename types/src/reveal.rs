//! Reveals: each block opens a link of its leader's hash chain, registered beforehand, so that the chain gets a
//! value nobody chose freely.
//!
//! The chain of a leader is `x[0] = seed`, `x[i + 1] = H(x[i])`, and the anchor is `x[links]`. Turn `t` (from 1)
//! of the leader in the epoch opens `x[links - t]`, whether or not the view succeeds, so a link that was seen in
//! a view that failed is never used again. A vote key has a chain for every epoch in which it registers one.

use crate::codec::{Decode, Encode};
use crate::hash::{self, Context, Digest};
use crate::numbers::Epoch;
use crate::schema::Schema;
use crate::signature::SecretKey;

/// The most links of a chain: bounds what checking one reveal can cost.
pub const REVEAL_LINKS_MAX: u32 = 1 << 24;

/// The bit of [`RevealAnchor::links`] by which a validator declines its leader slots, from protocol 6 on. It is there because
/// validator sets are part of every proof, so their encoding cannot gain a field.
const DECLINES: u32 = 1 << 31;

/// The end of a leader's reveal chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct RevealAnchor {
    /// `x[links]`.
    pub anchor: Digest,
    /// How many turns the chain lasts, and one flag: see [`Self::length`] and [`Self::declines_to_lead`].
    pub links: u32,
    /// The epoch in which it was registered: which of its key's chains it is.
    pub epoch: Epoch,
}

impl RevealAnchor {
    /// How many turns the chain lasts.
    pub const fn length(&self) -> u32 {
        self.links & !DECLINES
    }

    /// In a readiness declaration, whether the validator asks for no leader slots. In a validator set, whether it has none.
    pub const fn declines_to_lead(&self) -> bool {
        self.links & DECLINES != 0
    }

    /// The same chain, of a validator that does or does not decline to lead.
    #[must_use]
    pub const fn declining(self, declines: bool) -> Self {
        Self { links: if declines { self.links | DECLINES } else { self.length() }, ..self }
    }
}

/// One hash step of the chain.
fn next_link(link: &Digest) -> Digest {
    hash::hash(Context::RevealLink, link.as_bytes())
}

fn after_steps(link: Digest, steps: u32) -> Digest {
    (0..steps).fold(link, |link, _| next_link(&link))
}

/// A place on a leader's chain that has been checked: the anchor, or a later opened link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct RevealCursor {
    turn: u32,
    link: Digest,
    links: u32,
}

impl RevealCursor {
    /// Starts at the anchor.
    pub const fn new(anchor: RevealAnchor) -> Self {
        Self { turn: 0, link: anchor.anchor, links: anchor.length() }
    }

    /// The turn of the last checked link.
    pub const fn turn(&self) -> u32 {
        self.turn
    }

    /// The last checked link.
    pub const fn link(&self) -> Digest {
        self.link
    }

    /// Checks the link opened at a turn; gives the cursor at it. A turn at or before this cursor's, or beyond
    /// the chain, is `None`, as is a wrong link.
    pub fn check(&self, turn: u64, link: Digest) -> Option<Self> {
        let turn = u32::try_from(turn).ok()?;
        let steps = turn.checked_sub(self.turn).filter(|steps| *steps > 0)?;
        if turn > self.links || after_steps(link, steps) != self.link {
            return None;
        }
        Some(Self { turn, link, links: self.links })
    }
}

/// A leader's own chain: every `SPACING`th link is kept, so that opening one costs at most that many hashes.
#[derive(Clone)]
pub struct RevealChain {
    epoch: Epoch,
    links: u32,
    checkpoints: Vec<Digest>,
}

const SPACING: u32 = 1 << 10;

impl RevealChain {
    /// Computes the chain that a vote key registers in an epoch: its secret start is derived from both.
    pub fn of_vote_key(vote_key: &SecretKey, epoch: Epoch, links: u32) -> Self {
        let seed = hash::hash_of(Context::RevealSeed, &(vote_key.seed(), epoch));
        let count = links.div_ceil(SPACING).saturating_add(1);
        let checkpoints = std::iter::successors(Some(seed), |link| Some(after_steps(*link, SPACING)));
        Self { epoch, links, checkpoints: checkpoints.take(usize::try_from(count).unwrap_or_default()).collect() }
    }

    /// The anchor to register.
    pub fn anchor(&self) -> RevealAnchor {
        RevealAnchor { anchor: self.at(self.links).unwrap_or_default(), links: self.links, epoch: self.epoch }
    }

    /// The link to open at a turn (from 1), or `None` when the chain is used up.
    pub fn open(&self, turn: u64) -> Option<Digest> {
        let turn = u32::try_from(turn).ok().filter(|turn| *turn > 0)?;
        self.at(self.links.checked_sub(turn)?)
    }

    fn at(&self, index: u32) -> Option<Digest> {
        let checkpoint = usize::try_from(index.checked_div(SPACING)?).ok()?;
        Some(after_steps(*self.checkpoints.get(checkpoint)?, index.checked_rem(SPACING)?))
    }
}

/// The chain's value after a block: the value before, mixed with the block's reveal.
pub fn mix(before: &Digest, reveal: &Digest) -> Digest {
    hash::hash_of(Context::RevealMix, &(*before, *reveal))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chain(links: u32) -> RevealChain {
        RevealChain::of_vote_key(&SecretKey::from_seed(&[7; 32]), Epoch::ZERO, links)
    }

    #[test]
    fn every_turn_opens_a_link_that_checks_from_the_anchor_and_from_any_earlier_one() {
        let chain = chain(3000);
        let anchor = RevealCursor::new(chain.anchor());
        let mut cursor = anchor;
        for turn in [1, 2, 3, 1000, 1024, 1025, 2999, 3000] {
            let link = chain.open(turn).unwrap();
            assert!(anchor.check(turn, link).is_some(), "{turn}");
            cursor = cursor.check(turn, link).unwrap();
        }
        assert_eq!(chain.open(3001), None);
        assert_eq!(chain.open(0), None);
    }

    #[test]
    fn a_key_has_another_chain_in_every_epoch() {
        let key = SecretKey::from_seed(&[7; 32]);
        let later = RevealChain::of_vote_key(&key, Epoch::new(1), 3000);
        assert_ne!(later.anchor().anchor, chain(3000).anchor().anchor);
        assert!(RevealCursor::new(chain(3000).anchor()).check(1, later.open(1).unwrap()).is_none());
    }

    #[test]
    fn a_link_of_another_turn_or_an_old_one_is_refused() {
        let chain = chain(100);
        let cursor = RevealCursor::new(chain.anchor());
        let five = chain.open(5).unwrap();
        assert!(cursor.check(6, five).is_none());
        assert!(cursor.check(4, five).is_none());
        let later = cursor.check(5, five).unwrap();
        assert!(later.check(5, five).is_none());
        assert!(later.check(u64::MAX, five).is_none());
    }
}

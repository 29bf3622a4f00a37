//! This node as a voter: its keys, which are the same in every epoch, and its place among the validators, which is not.

use crate::chain::epochs::EpochInForce;
use syndic_consensus::agreement::{Config, Me};
use syndic_types::numbers::Epoch;
use syndic_types::reveal::{RevealAnchor, RevealChain};
use syndic_types::signature::SecretKey;

/// What this process votes with; nothing for one that only follows.
pub struct Voter {
    vote_key: Option<SecretKey>,
    /// The chain of the key that the set names: making one takes a moment.
    reveal: Option<(RevealAnchor, RevealChain)>,
    start_counter: u64,
    start_nonce: [u8; 16],
    /// It signs nothing of an older epoch: the consortium went on without it.
    signs_from: Epoch,
}

impl Voter {
    /// A process that has begun: with the key of its journal, if it has one, and how often that was opened.
    pub const fn new(
        vote_key: Option<SecretKey>,
        (start_counter, start_nonce): (u64, [u8; 16]),
        signs_from: Epoch,
    ) -> Self {
        Self { vote_key, reveal: None, start_counter, start_nonce, signs_from }
    }

    /// Votes with another key from now on.
    pub fn replace(&mut self, vote_key: SecretKey, start_counter: u64, start_nonce: [u8; 16]) {
        *self = Self::new(Some(vote_key), (start_counter, start_nonce), self.signs_from);
    }

    /// The key with which this process votes when it is elected.
    pub const fn vote_key(&self) -> Option<&SecretKey> {
        self.vote_key.as_ref()
    }

    /// What the core of an epoch begins with.
    pub fn config(&mut self, epoch: &EpochInForce) -> Config {
        let EpochInForce { terms, set } = epoch;
        Config {
            set: set.clone(),
            parameters: terms.parameters,
            after: terms.after,
            ends: terms.ends,
            me: self.place_in(epoch),
            start_counter: self.start_counter,
            start_nonce: self.start_nonce,
        }
    }

    fn place_in(&mut self, epoch: &EpochInForce) -> Option<Me> {
        let vote_key = self.vote_key.clone().filter(|_| epoch.terms.epoch() >= self.signs_from)?;
        let index = epoch.set.index_of_key(vote_key.public())?;
        let anchor = epoch.set.get(index)?.reveal;
        if self.reveal.as_ref().is_none_or(|(known, _)| *known != anchor) {
            self.reveal = Some((anchor, RevealChain::of_vote_key(&vote_key, anchor.epoch, anchor.length())));
        }
        let (_, reveal) = self.reveal.clone()?;
        Some(Me { index, vote_key, reveal })
    }
}

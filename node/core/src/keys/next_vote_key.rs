//! The next vote key of a node that goes on voting with its present one: its journal waits beside the other, and takes over with
//! the first epoch whose validators were elected with the new key. So no vote is lost.

use super::journal;
use super::key_wrap::KeyWrap;
use crate::config::Config;
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_storage::{ChainStore, JournalContent, JournalError, VoteJournal, next_journal_directory};
use syndic_types::certificate::AttestationCertificate;
use syndic_types::genesis::ChainId;
use syndic_types::signature::{PublicKey, SecretKey};
use syndic_types::validator_set::ValidatorSet;

type Opened = (VoteJournal, JournalContent);

/// The next vote key, if there is one.
pub struct NextKey {
    data: PathBuf,
    chain: ChainId,
    wrap: Option<KeyWrap>,
    known: Mutex<(Option<SecretKey>, Option<Opened>)>,
}

impl NextKey {
    /// Looks in a data directory when it is asked.
    pub fn new(data: PathBuf, chain: ChainId) -> Self {
        Self { data, chain, wrap: None, known: Mutex::default() }
    }

    /// The same with the `journal` and `key_wrap` settings. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn of(config: &Config, chain: ChainId) -> Self {
        Self { wrap: KeyWrap::of(config), ..Self::new(config.journal_directory(), chain) }
    }

    fn lock(&self) -> MutexGuard<'_, (Option<SecretKey>, Option<Opened>)> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The secret half of a registered key, if it is the one that waits, or has taken over.
    pub fn secret_of(&self, registered: PublicKey) -> Option<SecretKey> {
        let is_it = |key: &&SecretKey| key.public() == registered;
        let mut known = self.lock();
        if let Some(key) = known.0.as_ref().filter(is_it) {
            return Some(key.clone());
        }
        let next = next_journal_directory(&self.data);
        if known.1.is_some() || !VoteJournal::is_expected(&next) {
            return None;
        }
        match journal::open_in(&next, self.chain, self.wrap.as_ref()) {
            Ok((journal, content)) => {
                *known = (Some(journal.vote_key().clone()), Some((journal, content)));
                known.0.as_ref().filter(is_it).cloned()
            }
            Err(error) => {
                tracing::warn!("cannot use the next vote key, so this node continues with the current one: {error}");
                None
            }
        }
    }

    /// The journal with which a node enters an epoch: the present one, or, if its key was elected, the next one with what it
    /// holds. `end` is the certificate that ended the epoch before, if the chain may not have it yet.
    ///
    /// # Errors
    /// The disk fails.
    pub fn take_over(
        &self,
        present: VoteJournal,
        set: &ValidatorSet,
        chain: &ChainStore,
        end: Option<&AttestationCertificate>,
    ) -> Result<(VoteJournal, Option<JournalContent>), JournalError> {
        let is_elected = |key: PublicKey| set.index_of_key(key).is_some();
        if is_elected(present.vote_key().public()) {
            return Ok((present, None));
        }
        if !set.validators().iter().any(|validator| self.secret_of(validator.vote_key).is_some()) {
            return Ok((present, None));
        }
        // Without the old key this node can't help to end that epoch again, after a power failure at all nodes.
        end.map_or(Ok(()), |end| chain.save_attested(end))?;
        chain.sync()?;
        let Some((next, _)) = self.lock().1.take() else { return Ok((present, None)) };
        if let Some((number, digest)) = present.followed()? {
            next.follow(number, digest)?;
        }
        // The token is not asked again: its failure must not stop the node between two epochs.
        let vote_key = next.vote_key().clone();
        present.close()?;
        next.close()?;
        VoteJournal::succeed(&self.data)?;
        let (journal, content) = VoteJournal::open_with::<JournalError>(&self.data, self.chain, |_| Ok(vote_key))?;
        tracing::info!(vote_key = %journal.vote_key().public(), "switched to the next vote key and erased the old one");
        Ok((journal, Some(content)))
    }
}

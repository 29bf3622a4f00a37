//! The newest recovery that this node was told to follow, noted beside the vote key: who follows one signs nothing of
//! an older epoch any more, so no start may forget it, whatever becomes of its file.

use super::{JournalError, VoteJournal, with_cure};
use crate::engine::database::{Durability, Writes};
use crate::engine::metadata::{self, Metadata};
use crate::tables;
use syndic_types::codec;
use syndic_types::hash::Digest;

/// Its number, and the digest of what the operators signed.
pub(crate) type EncodedFollowed = (u32, Digest);

impl VoteJournal {
    /// The newest recovery that was noted: its number, and the digest of what the operators signed.
    ///
    /// # Errors
    /// The disk fails, or the note is damaged.
    pub fn followed(&self) -> Result<Option<(u32, Digest)>, JournalError> {
        let Some(note) = self.database.get::<Metadata>(&metadata::FOLLOWED).map_err(with_cure)? else {
            return Ok(None);
        };
        let followed = tables::decode::<EncodedFollowed>(&note);
        Ok(Some(followed.map_err(|cause| self.damaged(format!("the record of the applied recovery: {cause}")))?))
    }

    /// Notes a recovery, durably when it returns.
    ///
    /// # Errors
    /// The disk fails.
    pub fn follow(&self, number: u32, digest: Digest) -> Result<(), JournalError> {
        let followed: EncodedFollowed = (number, digest);
        let mut writes = Writes::default();
        writes.put::<Metadata>(&self.database, &metadata::FOLLOWED, &codec::encode(&followed))?;
        self.database.write(writes, Durability::Disk)?;
        Ok(())
    }
}

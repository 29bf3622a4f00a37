//! Invalid batches with a valid author signature, saved as files that operators can exchange. Each one is
//! self-contained proof that its author's node is faulty.
//!
//! - Only the first one per author is kept, until an operator deletes it, which bounds the files at 64 MiB.
//! - They are not submitted to the ledger as evidence: every node rejects such a batch, so it does no harm, and it may
//!   be larger than a transaction.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use syndic_types::batch::InvalidBatch;
use syndic_types::codec::encode;

/// The subdirectory of the data directory that holds the files.
const DIRECTORY: &str = "invalid-batches";
const EXTENSION: &str = "batch";

/// Saves a batch that proves its author faulty, unless one by that author is saved already. Returns the path if it
/// wrote a file.
///
/// # Errors
/// The disk fails.
pub fn keep(data: &Path, invalid: &InvalidBatch) -> io::Result<Option<PathBuf>> {
    let (directory, content) = (data.join(DIRECTORY), &invalid.batch.content);
    let path = directory.join(content.author.to_string()).with_extension(EXTENSION);
    if !invalid.accuses_author() || path.exists() {
        return Ok(None);
    }
    fs::create_dir_all(&directory)?;
    // Write to a temporary name unique to the batch and then rename, so that concurrent writers do not collide.
    let part = directory.join(content.digest().short());
    fs::write(&part, encode(&invalid.batch))?;
    fs::rename(&part, &path)?;
    Ok(Some(path))
}

/// The authors that have a saved batch, in ascending order.
pub fn authors(data: &Path) -> Vec<String> {
    let Ok(entries) = fs::read_dir(data.join(DIRECTORY)) else { return Vec::new() };
    let paths = entries.flatten().map(|entry| entry.path());
    let kept = paths.filter(|path| path.extension().is_some_and(|extension| extension == EXTENSION));
    let mut authors: Vec<String> = kept.filter_map(|path| Some(path.file_stem()?.to_str()?.to_owned())).collect();
    authors.sort_unstable();
    authors
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::batch::{Batch, BatchContent};
    use syndic_types::codec::{List, Version};
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::{Epoch, Timestamp};
    use syndic_types::signature::SecretKey;

    const CHAIN: ChainId = ChainId(Digest::ZERO);

    /// An empty batch, which is always invalid, signed with the author's key or with a different one.
    fn invalid(author: &str, sequence: u64, is_its_own: bool) -> InvalidBatch {
        let [own, other] = [1, 2].map(|seed| SecretKey::from_seed(&[seed; 32]));
        let content = BatchContent {
            version: Version,
            chain: CHAIN,
            epoch: Epoch::ZERO,
            author: author.parse().unwrap(),
            created: Timestamp::ZERO,
            sequence,
            transactions: List::new(),
        };
        let batch = content.sign(if is_its_own { &own } else { &other });
        *batch.verify(CHAIN, |_| Some(own.public())).unwrap_err()
    }

    #[test]
    fn the_first_invalid_batch_that_an_author_signed_is_kept_and_no_forged_one() {
        let directory = tempfile::tempdir().unwrap();
        let data = directory.path();
        assert_eq!(keep(data, &invalid("GH", 1, false)).unwrap(), None);
        assert_eq!(authors(data), Vec::<String>::new());
        let first = invalid("GH", 2, true);
        let path = keep(data, &first).unwrap().unwrap();
        assert_eq!(keep(data, &invalid("GH", 3, true)).unwrap(), None);
        assert_eq!(Batch::decode(&fs::read(path).unwrap()).unwrap(), first.batch);
        keep(data, &invalid("AB", 4, true)).unwrap();
        assert_eq!(authors(data), ["AB", "GH"]);
    }
}

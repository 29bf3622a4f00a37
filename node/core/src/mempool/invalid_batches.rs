//! Invalid batches that their authors signed: each proves by itself that its author's node is at fault. They are kept as files, for
//! people to show each other.
//!
//! - of each author the first one is kept until somebody deletes it, so that they take 64 MiB at most;
//! - the ledger does not take them: all refuse such a batch, so it harms nobody, and it may be larger than a transaction.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use syndic_types::batch::InvalidBatch;
use syndic_types::codec::encode;

/// Their place in the data directory.
const DIRECTORY: &str = "invalid-batches";
const EXTENSION: &str = "batch";

/// Keeps a batch that accuses its author, if there is none of that author's yet; gives its file then.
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
    // Of two at a time each has its own, until it is whole.
    let part = directory.join(content.digest().short());
    fs::write(&part, encode(&invalid.batch))?;
    fs::rename(&part, &path)?;
    Ok(Some(path))
}

/// Whose batches are kept, in ascending order.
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

    /// An empty batch of an author's, which is always invalid, by the key that the author has or another one.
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

//! The trait that describes a column family, and what a database takes on the disk.

use crate::engine::options::Reads;
use syndic_types::codec::{self, Decode, ENCODED_BYTES_MAX, Encode};

/// Whether an encoded key and its value belong to a block below a height.
pub(crate) type IsBelow = fn(&[u8], &[u8], u64) -> bool;

/// Whether compaction discards a table's entries below the floor of its instance.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Expiry {
    Never,
    IfLean(IsBelow),
    Always(IsBelow),
}

/// A column family's name, use, and the form of its entries.
pub(crate) trait Table {
    const NAME: &'static str;
    const READS: Reads;
    /// Whether whole ranges of its keys are deleted at once. Scans of other tables are told not to look for such deletions:
    /// where one does, RocksDB before 8.5.1 takes the next table file for the end if it can't read it.
    const DELETES_RANGES: bool = false;
    /// Whether it grows with every payment, by keys that fall between all older ones. Compaction then decides what it costs.
    const IS_INDEX: bool = false;
    const EXPIRY: Expiry = Expiry::Never;
    type Key;
    type Value;

    fn encode_key(key: &Self::Key) -> Vec<u8>;
    fn decode_key(bytes: &[u8]) -> Option<Self::Key>;
    fn encode_value(value: &Self::Value) -> Vec<u8>;
    fn decode_value(bytes: &[u8]) -> Result<Self::Value, String>;
}

/// What one column family takes on the disk.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TableUsage {
    /// Its name.
    pub name: &'static str,
    /// Bytes of its table files.
    pub bytes: u64,
}

/// What an instance takes on the disk.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiskUsage {
    /// All files of its directory, in bytes.
    pub total_bytes: u64,
    /// Of these, write-ahead logs.
    pub log_bytes: u64,
    /// Of these, table files, by column family.
    pub tables: Vec<TableUsage>,
}

/// Decodes what this software encoded.
pub(crate) fn decode<T: Decode<()> + Encode>(bytes: &[u8]) -> Result<T, String> {
    codec::decode(bytes, ENCODED_BYTES_MAX).map_err(|error| error.to_string())
}

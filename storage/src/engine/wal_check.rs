//! Tells a torn end of a write-ahead log from damage before its end.
//!
//! The library stops replaying at the first record whose checksum is wrong, whatever follows. At the end of a log
//! that is right: the write was never finished. Anywhere else whole writes would vanish in silence. So before an
//! instance is opened its logs are read once, piece by piece: if a later write begins after the first bad record, the
//! log is damaged. What a clean end leaves of them is a few bytes.
//!
//! Source of the format: RocksDB, "Write Ahead Log File Format": blocks of 32 KiB; records of checksum (CRC-32C,
//! masked), length, type, payload; a write is one `Full` record or `First`, `Middle`s, `Last`.

use crate::engine::database::{disk_error, files, is_write_ahead_log};
use crate::engine::error::{CURE_RESYNC, StorageError};
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

/// How the logs of an instance end, all together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum LogsEnd {
    /// Every write is whole.
    Whole,
    /// The last write is not, from this byte of a file on.
    Torn { file: PathBuf, at: u64 },
    /// Later writes follow one that is not whole: the library would drop them in silence.
    Damaged { file: PathBuf, cause: String },
}

/// What was found in a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LogEnd {
    /// Every record is whole.
    Whole,
    /// The last write is not; it begins or breaks off at this byte.
    Torn { at: u64 },
    /// The record at this byte is bad, and a later write follows.
    Damaged { at: u64 },
}

const BLOCK_BYTES: usize = 32 * 1024;
const HEADER_BYTES: usize = 7;
/// The number of a write's first change, and how many it has.
const NUMBERS_BYTES: usize = 12;
/// Where in a header the type stands.
const TYPE_PLACE: usize = 6;
/// The highest byte of a write's number, which comes first in its payload: the library counts to 2^56 at most.
const HIGHEST_NUMBER_BYTE: usize = HEADER_BYTES + 7;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Part {
    Full,
    First,
    Middle,
    Last,
}

/// What a log holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct LogContent {
    /// How it ends.
    pub end: LogEnd,
    /// The number of the first change of its first whole write, if it has one.
    pub first: Option<u64>,
    /// The number that the next change after its whole writes has.
    pub next: Option<u64>,
    /// Whether a write has a number that an earlier write of this log has used.
    pub repeats: bool,
}

/// The number of the first change of a write, and of the first after it: every write begins with its first number and how
/// many changes it has.
fn numbers_of(write: &[u8]) -> Option<(u64, u64)> {
    let (first, rest) = write.split_first_chunk::<8>()?;
    let (count, _) = rest.split_first_chunk::<4>()?;
    let first = u64::from_le_bytes(*first);
    Some((first, first.saturating_add(u64::from(u32::from_le_bytes(*count)))))
}

/// Reads the write-ahead logs of an instance that is not open. The last write may be torn, and it may lie in an older
/// log than the newest, if the process died again while it opened the instance.
///
/// # Errors
/// The disk fails, or writes are repeated: RocksDB would apply them twice, or abort the process.
pub(crate) fn check_logs(path: &Path) -> Result<LogsEnd, StorageError> {
    let mut logs: Vec<String> =
        files(path)?.into_iter().map(|(name, _)| name).filter(|name| is_write_ahead_log(name)).collect();
    // Their numbers are padded with zeros, but may grow longer.
    logs.sort_by_key(|name| (name.len(), name.clone()));
    let mut torn: Option<(PathBuf, u64)> = None;
    let (mut expected, mut previous) = (None, String::new());
    for name in logs {
        let file = path.join(&name);
        let log = match File::open(&file) {
            Ok(log) => log,
            // Another process has the instance open, and is done with this log: the library will say so.
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => continue,
            Err(error) => return Err(disk_error(&file, &error)),
        };
        let LogContent { end, first, next, repeats } = check_log(log).map_err(|error| disk_error(&file, &error))?;
        if repeats {
            let cause = "the write-ahead log contains some writes twice".to_owned();
            return Err(StorageError::Damaged { path: file, cause, cure: CURE_RESYNC });
        }
        if first.is_some() && first < expected {
            // The numbers do not show which file is the original, and removing that one would lose writes.
            let cause = format!(
                "this write-ahead log repeats writes of {previous} or an earlier log, so a file was copied into this \
                 directory; if you are sure which one, move the copy elsewhere and try again, and otherwise treat the \
                 store as lost"
            );
            return Err(StorageError::Damaged { path: file, cause, cure: CURE_RESYNC });
        }
        if let (Some((file, at)), Some(first)) = (&torn, first) {
            if expected != Some(first) {
                let cause = format!("the write-ahead log is truncated at byte {at}, although later writes exist");
                return Ok(LogsEnd::Damaged { file: file.clone(), cause });
            }
            torn = None;
        }
        if next.is_some() {
            (expected, previous) = (next, name);
        }
        match end {
            LogEnd::Whole => {}
            LogEnd::Torn { at } => torn = Some((file, at)),
            LogEnd::Damaged { at } => {
                let cause = format!("the record at byte {at} is corrupt, although later records exist");
                return Ok(LogsEnd::Damaged { file, cause });
            }
        }
    }
    Ok(torn.map_or(LogsEnd::Whole, |(file, at)| LogsEnd::Torn { file, at }))
}

/// Reads a whole log.
pub(crate) fn check_log(log: impl Read) -> std::io::Result<LogContent> {
    let (mut first, mut next, mut repeats) = (None, None, false);
    // The beginning of a write may be spread over two records.
    let mut beginning: Vec<u8> = Vec::with_capacity(NUMBERS_BYTES);
    let mut note = |part, payload: &[u8]| {
        if matches!(part, Part::Full | Part::First) {
            beginning.clear();
        }
        beginning.extend(payload.iter().take(NUMBERS_BYTES.saturating_sub(beginning.len())));
        if matches!(part, Part::Full | Part::Last)
            && let Some((number, after)) = numbers_of(&beginning)
        {
            first = first.or(Some(number));
            repeats |= Some(number) < next;
            next = Some(after);
        }
    };
    let end = end_of(log, &mut note)?;
    Ok(LogContent { end, first, next, repeats })
}

/// How a log ends; tells of each good record before the first bad one.
fn end_of(mut log: impl Read, note: &mut impl FnMut(Part, &[u8])) -> std::io::Result<LogEnd> {
    let (mut first_bad, mut in_a_write): (Option<u64>, Option<u64>) = (None, None);
    let (mut block, mut start) = (Vec::with_capacity(BLOCK_BYTES), 0u64);
    loop {
        block.clear();
        log.by_ref().take(BLOCK_BYTES as u64).read_to_end(&mut block)?;
        let mut place = 0usize;
        while let Some(rest) = block.get(place..).filter(|rest| rest.len() >= HEADER_BYTES) {
            if let Some(at) = first_bad {
                // The rest of a write whose beginning is bad says nothing; the beginning of another does.
                if begins_a_write(rest) {
                    return Ok(LogEnd::Damaged { at });
                }
                place = place.saturating_add(1);
                continue;
            }
            let at = start.saturating_add(place as u64);
            let Some((part, bytes)) = record(rest) else {
                first_bad = Some(at);
                continue;
            };
            note(part, rest.get(HEADER_BYTES..bytes).unwrap_or_default());
            match part {
                Part::Full | Part::Last => in_a_write = None,
                Part::First => in_a_write = Some(at),
                Part::Middle => {}
            }
            place = place.saturating_add(bytes);
        }
        let is_last = block.len() < BLOCK_BYTES;
        if is_last && place < block.len() {
            first_bad = first_bad.or(Some(start.saturating_add(place as u64)));
        }
        if is_last {
            break;
        }
        start = start.saturating_add(BLOCK_BYTES as u64);
    }
    Ok(first_bad.or(in_a_write).map_or(LogEnd::Whole, |at| LogEnd::Torn { at }))
}

/// Whether a write begins at the beginning of what is left of a block. Garbage is passed over by its type and its
/// number, so that hardly any checksum is worked out for nothing.
fn begins_a_write(block: &[u8]) -> bool {
    let is_first = matches!(block.get(TYPE_PLACE), Some(1 | 2));
    is_first && block.get(HIGHEST_NUMBER_BYTE).is_none_or(|byte| *byte == 0) && record(block).is_some()
}

/// The record at the beginning of what is left of a block: its part and its size; `None` if it is bad.
fn record(block: &[u8]) -> Option<(Part, usize)> {
    let (header, rest) = block.split_first_chunk::<HEADER_BYTES>()?;
    let [sum_0, sum_1, sum_2, sum_3, length_0, length_1, kind] = *header;
    let part = match kind {
        1 => Part::Full,
        2 => Part::First,
        3 => Part::Middle,
        4 => Part::Last,
        _ => return None,
    };
    let length = usize::from(u16::from_le_bytes([length_0, length_1]));
    let payload = rest.get(..length)?;
    let sum = checksum(kind, payload);
    (sum == u32::from_le_bytes([sum_0, sum_1, sum_2, sum_3])).then_some((part, length.saturating_add(HEADER_BYTES)))
}

/// The same log with the checksum that each record should have, as far as the lengths lead from one to the next: so
/// what lies behind the checksums can be tried with any bytes.
pub fn with_right_sums(log: &[u8]) -> Vec<u8> {
    let mut log = log.to_vec();
    for mut block in log.chunks_mut(BLOCK_BYTES) {
        while let Some((header, rest)) = std::mem::take(&mut block).split_first_chunk_mut::<HEADER_BYTES>() {
            let [_, _, _, _, length_0, length_1, kind] = *header;
            let length = usize::from(u16::from_le_bytes([length_0, length_1]));
            let Some((payload, after)) = rest.split_at_mut_checked(length) else { break };
            let sum = checksum(kind, payload);
            header.iter_mut().zip(sum.to_le_bytes()).for_each(|(place, byte)| *place = byte);
            block = after;
        }
    }
    log
}

const fn mask(sum: u32) -> u32 {
    sum.rotate_right(15).wrapping_add(0xa282_ead8)
}

/// A write that fits into one record, as the start of a log or of a manifest.
pub(crate) fn whole_record(payload: &[u8]) -> Vec<u8> {
    const FULL: u8 = 1;
    [&checksum(FULL, payload).to_le_bytes()[..], &(payload.len() as u16).to_le_bytes(), &[FULL], payload].concat()
}

/// The checksum of a record, as RocksDB stores it.
fn checksum(kind: u8, payload: &[u8]) -> u32 {
    mask(crc32c::crc32c_append(crc32c::crc32c(&[kind]), payload))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksum_is_crc_32c() {
        // RFC 3720, appendix B.4.
        assert_eq!(checksum(b'1', b"23456789"), mask(0xe306_9283));
        assert_eq!(checksum(0, &[0; 31]), mask(0x8a91_36aa));
    }

    fn write(log: &mut Vec<u8>, kind: u8, payload: &[u8]) {
        log.extend_from_slice(&checksum(kind, payload).to_le_bytes());
        log.extend_from_slice(&(payload.len() as u16).to_le_bytes());
        log.push(kind);
        log.extend_from_slice(payload);
    }

    /// The payload of a write of one change.
    fn change(number: u64, text: &str) -> Vec<u8> {
        [&number.to_le_bytes()[..], &1u32.to_le_bytes(), text.as_bytes()].concat()
    }

    fn end_of(log: &[u8]) -> LogEnd {
        check_log(log).unwrap().end
    }

    #[test]
    fn a_bad_last_write_is_torn_and_a_bad_earlier_one_is_damage() {
        let mut log = Vec::new();
        write(&mut log, 1, &change(7, "first"));
        let second = log.len();
        write(&mut log, 2, &change(8, "second, in two"));
        write(&mut log, 4, b"parts");
        let whole = LogContent { end: LogEnd::Whole, first: Some(7), next: Some(9), repeats: false };
        assert_eq!(check_log(&log[..]).unwrap(), whole);
        for cut in second + 1..log.len() {
            assert!(matches!(end_of(&log[..cut]), LogEnd::Torn { .. }), "{cut}");
        }
        for place in 0..log.len() {
            let mut flipped = log.clone();
            flipped[place] ^= 0x10;
            let found = end_of(&flipped);
            match place < second {
                true => assert_eq!(found, LogEnd::Damaged { at: 0 }, "{place}"),
                false => assert!(matches!(found, LogEnd::Torn { .. }), "{place}: {found:?}"),
            }
        }
        log.extend_from_slice(&[0xa5; 100]);
        assert!(matches!(end_of(&log), LogEnd::Torn { .. }));
    }

    /// As the library does: in parts, where a write does not fit into what is left of a block.
    fn write_in_parts(log: &mut Vec<u8>, payload: &[u8]) {
        let (mut rest, mut has_begun) = (payload, false);
        while !rest.is_empty() {
            let left = BLOCK_BYTES - log.len() % BLOCK_BYTES;
            if left < HEADER_BYTES {
                log.extend(std::iter::repeat_n(0, left));
                continue;
            }
            let (part, after) = rest.split_at((left - HEADER_BYTES).min(rest.len()));
            let kind = match (has_begun, after.is_empty()) {
                (false, true) => 1,
                (false, false) => 2,
                (true, false) => 3,
                (true, true) => 4,
            };
            write(log, kind, part);
            (rest, has_begun) = (after, true);
        }
    }

    #[test]
    fn a_later_write_is_found_many_blocks_after_the_bad_one() {
        let mut log = Vec::new();
        (0..4).for_each(|number| write_in_parts(&mut log, &change(number, &"x".repeat(100 * 1024))));
        assert_eq!(end_of(&log), LogEnd::Whole);
        let flipped = |place: usize| {
            let mut flipped = log.clone();
            flipped[place] ^= 1;
            end_of(&flipped)
        };
        assert!(matches!(flipped(50_000), LogEnd::Damaged { .. }));
        assert!(matches!(flipped(250_000), LogEnd::Damaged { .. }));
        assert!(matches!(flipped(log.len() - 9), LogEnd::Torn { .. }));
    }

    #[test]
    fn a_later_log_goes_on_where_a_torn_one_ended_or_something_is_missing() {
        let directory = tempfile::tempdir().unwrap();
        let put = |name: &str, numbers: &[u64], torn: usize| {
            let mut log = Vec::new();
            numbers.iter().for_each(|number| write(&mut log, 1, &change(*number, "x")));
            log.truncate(log.len() - torn);
            std::fs::write(directory.path().join(name), log).unwrap();
        };
        let check = || check_logs(directory.path()).unwrap();
        put("000004.log", &[1, 2], 0);
        put("000009.log", &[3], 5);
        assert_eq!(check(), LogsEnd::Torn { file: directory.path().join("000009.log"), at: 0 });
        // The process died again after it had opened the instance.
        put("000012.log", &[3, 4], 0);
        assert_eq!(check(), LogsEnd::Whole);
        put("000012.log", &[4], 0);
        assert!(matches!(check(), LogsEnd::Damaged { file, .. } if file.ends_with("000009.log")));
    }

    #[test]
    fn with_right_sums_a_log_is_read_to_its_end() {
        let mut log = Vec::new();
        write(&mut log, 1, &[[7, 0, 0, 0, 0, 0, 0, 0], [2, 0, 0, 0, 0, 0, 0, 0]].concat());
        let second = log.len();
        write(&mut log, 1, &[[9, 0, 0, 0, 0, 0, 0, 0], [1, 0, 0, 0, 0, 0, 0, 0]].concat());
        let mut wrong = log.clone();
        wrong[0] ^= 1;
        wrong[second] ^= 1;
        assert_eq!(check_log(&wrong[..]).unwrap().first, None);
        assert_eq!(with_right_sums(&wrong), log);
        assert_eq!(
            check_log(&log[..]).unwrap(),
            LogContent { end: LogEnd::Whole, first: Some(7), next: Some(10), repeats: false }
        );
        let torn = end_of(&with_right_sums(&log[..log.len() - 1]));
        assert_eq!(torn, LogEnd::Torn { at: second as u64 });
    }
}

//! Runs: what blocks change in the tables whose keys lie scattered (state, used keys, histories, index of transactions).
//!
//! RocksDB takes about 3 us to find the place of such a key in its memtable, and a transfer has five. So what a block
//! changes is written as one value, a run, and kept in memory; once there is enough of it, a thread of its own makes table
//! files of all runs together, for a tenth of the time.
//!
//! - a newer run counts before an older one, and every run before the tables;
//! - a run goes only with a write after its table files are in place: whatever instant the process ends, each change is in
//!   a run, in a table, or in both with the same meaning;
//! - a table file has only what the log has durably, so that no table is ahead of the last block after a power cut.

use crate::chain::lean;
use crate::chain::store::{ChainStore, Head, Writer};
use crate::chain::used_keys::{self, Retention, UsedKeys};
use crate::engine::database::{Database, Durability, KeyRange, RawEntry, Writes};
use crate::engine::error::StorageError;
use crate::engine::sorted_run::sort_key;
use crate::engine::sorted_run::{Change, Run, Scattered};
use crate::state::stored::Leaving;
use crate::tables;
use crate::tables::histories::Histories;
use crate::tables::state::State;
use crate::tables::transactions::Transactions;
use std::cmp::Reverse;
use std::collections::binary_heap::{BinaryHeap, PeekMut};
use std::sync::Arc;
use std::thread::JoinHandle;
use syndic_types::numbers::Height;
use syndic_types::used_keys::WINDOW;

/// Unless told otherwise, runs of so many bytes become table files: about 50,000 transfers.
pub(crate) const RUNS_BYTES: usize = 8 * 1024 * 1024;

/// So many runs of about one size become one.
const MERGED_AT_ONCE: usize = 8;

impl Scattered for State {
    const TAG: u8 = 0;
}

impl Scattered for Histories {
    const TAG: u8 = 1;
}

impl Scattered for Transactions {
    const TAG: u8 = 2;
}

/// All runs that the tables do not have yet.
#[derive(Clone, Default)]
pub(crate) struct Runs {
    /// The oldest first.
    runs: Vec<Arc<Run>>,
    /// Of so many, the oldest, table files are being made.
    leaving: usize,
    /// What blocks wrote of the others, in bytes: far more than they have where the same keys change again and again.
    written: usize,
}

impl Runs {
    /// Adds the newest run. Those of about one size become one as soon as there are enough of them, so that there are few to
    /// look into.
    pub(crate) fn push(&mut self, run: impl Into<Arc<Run>>) {
        let run = run.into();
        self.written = self.written.saturating_add(run.bytes.len());
        self.runs.push(run);
        loop {
            let newest = self.runs.last().map_or(0, |run| run.bytes.len());
            let alike = self.runs.iter().skip(self.leaving).rev();
            let alike = alike.take_while(|run| run.bytes.len() / MERGED_AT_ONCE <= newest).count();
            if alike < MERGED_AT_ONCE {
                return;
            }
            let parts = self.runs.split_off(self.runs.len().saturating_sub(alike));
            let parts = Self { runs: parts, ..Self::default() };
            let changes = parts.between(&[], &[u8::MAX]);
            let mut merged =
                Run { bytes: Vec::with_capacity(parts.bytes()), starts: Vec::with_capacity(changes.len()) };
            changes.into_iter().for_each(|(key, value)| merged.append(&[key], value));
            merged.bytes.shrink_to_fit();
            self.runs.push(Arc::new(merged));
        }
    }

    /// How many bytes the runs have of which no table files are being made.
    pub(crate) fn bytes(&self) -> usize {
        self.runs.iter().skip(self.leaving).map(|run| run.bytes.len()).sum()
    }

    /// Whether it is time for table files: there is much in memory, or much for the next start to read.
    pub(crate) fn are_enough(&self, bytes: usize) -> bool {
        self.bytes() >= bytes || self.written / 2 >= bytes
    }

    /// All runs, of which table files are made from now on.
    pub(crate) fn leave(&mut self) -> Self {
        self.leaving = self.runs.len();
        self.written = 0;
        self.clone()
    }

    /// Forgets the runs that [`Self::leave`] gave.
    pub(crate) fn forget(&mut self) {
        self.runs.drain(..std::mem::take(&mut self.leaving));
    }

    /// A value of a table.
    pub(crate) fn value<T: Scattered>(
        &self,
        database: &Database,
        key: &T::Key,
    ) -> Result<Option<T::Value>, StorageError> {
        match self.get::<T>(&T::encode_key(key)) {
            Some(value) => value.map(|bytes| database.decode::<T>(bytes)).transpose(),
            None => database.get::<T>(key),
        }
    }

    /// What became of a key, if a run says so.
    pub(crate) fn get<T: Scattered>(&self, key: &[u8]) -> Option<Option<&[u8]>> {
        let key = [&[T::TAG], key].concat();
        self.runs.iter().rev().find_map(|run| run.get(&key))
    }

    /// The newest changes of a part of a table, ascending by key.
    pub(crate) fn range<T: Scattered>(&self, range: &KeyRange) -> Vec<Change<'_>> {
        let from = [&[T::TAG], range.from.as_deref().unwrap_or_default()].concat();
        let to = range.to.as_deref().map_or_else(|| vec![T::TAG.saturating_add(1)], |to| [&[T::TAG], to].concat());
        let mut found = self.between(&from, &to);
        found.iter_mut().for_each(|(key, _)| *key = key.get(1..).unwrap_or_default());
        found
    }

    /// Entries of a part of a table, ascending, as the runs leave them.
    pub(crate) fn over<'a, T: Scattered, I: Iterator<Item = Result<RawEntry, StorageError>> + 'a>(
        &'a self,
        range: &KeyRange,
        entries: I,
    ) -> impl Iterator<Item = Result<RawEntry, StorageError>> + use<'a, T, I> {
        let (mut entries, mut changes) = (entries.peekable(), self.range::<T>(range).into_iter().peekable());
        std::iter::from_fn(move || {
            loop {
                let is_changed = match (entries.peek(), changes.peek()) {
                    (Some(Ok((key, _))), Some((changed, _))) => *changed <= key.as_ref(),
                    (None, Some(_)) => true,
                    (Some(Err(_)), _) | (_, None) => false,
                };
                if !is_changed {
                    return entries.next();
                }
                let (key, value) = changes.next()?;
                entries.next_if(|entry| entry.as_ref().is_ok_and(|(old, _)| old.as_ref() == key));
                if let Some(value) = value {
                    return Some(Ok((key.into(), value.into())));
                }
            }
        })
    }

    fn between(&self, from: &[u8], to: &[u8]) -> Vec<Change<'_>> {
        let mut runs: Vec<_> = self.runs.iter().rev().map(|run| run.range(from, to)).collect();
        let (mut found, count) = (Vec::with_capacity(runs.iter().map(ExactSizeIterator::len).sum()), runs.len());
        // Of several changes of a key the newest comes first, and stays.
        let mut next_of =
            |age: usize| runs.get_mut(age)?.next().map(|(key, value)| Reverse((sort_key(key), age, value)));
        let mut heads: BinaryHeap<_> = (0..count).filter_map(&mut next_of).collect();
        let mut last = None;
        while let Some(mut head) = heads.peek_mut() {
            let Reverse((key, age, value)) = *head;
            if last.replace(key) != Some(key) {
                found.push((key.1, value));
            }
            match next_of(age) {
                Some(next) => *head = next,
                None => drop(PeekMut::pop(head)),
            }
        }
        found
    }

    /// Makes table files of all that the runs say, and of the pages that they changed. `head` is their last block.
    ///
    /// # Errors
    /// The disk fails. What is in place by then does no harm.
    pub(crate) fn write_to_tables(
        &self,
        database: &Database,
        pages: Option<&Leaving>,
        head: &Head,
    ) -> Result<(), StorageError> {
        database.sync()?;
        // Only a durable block may make index entries expire.
        if database.is_lean()
            && let Some(expired) = lean::last_expired(database, head)?
        {
            database.raise_floor(expired.height.get().saturating_add(1));
        }
        pages.map_or(Ok(()), Leaving::write)?;
        let all = KeyRange::default();
        database.add_file::<State>(&self.range::<State>(&all))?;
        let retention = Retention::at(database, head.timestamp, self.value::<State>(database, &WINDOW)?.as_ref())?;
        used_keys::write(database, &self.range::<UsedKeys>(&all), retention)?;
        database.add_file::<Histories>(&self.range::<Histories>(&all))?;
        database.add_file::<Transactions>(&self.range::<Transactions>(&all))
    }
}

/// Makes table files of the runs up to a height.
pub(crate) struct TablesThread {
    until: Height,
    thread: JoinHandle<Result<(), StorageError>>,
}

impl TablesThread {
    /// None if the system gives no thread: then the next one has more to do.
    pub(crate) fn start(
        database: &Arc<Database>,
        runs: Runs,
        pages: Option<Arc<Leaving>>,
        until: Head,
    ) -> Option<Self> {
        let own = Arc::clone(database);
        let thread = std::thread::Builder::new()
            .name("tables".to_owned())
            .spawn(move || runs.write_to_tables(&own, pages.as_deref(), &until));
        Some(Self { until: until.height, thread: thread.ok()? })
    }
}

impl Writer {
    /// The height up to which the tables have all that runs say, if that is news; waits for it if it must.
    pub(crate) fn in_tables(&mut self, must_wait: bool) -> Result<Option<Height>, StorageError> {
        let Some(done) = self.tables.take_if(|tables| must_wait || tables.thread.is_finished()) else {
            return Ok(None);
        };
        let result = done.thread.join();
        result
            .map_err(|_| StorageError::defect("the thread that writes table files panicked"))?
            .map(|()| Some(done.until))
    }
}

impl ChainStore {
    /// Has table files made of every so many bytes of runs, instead of 8 MiB. Less takes less memory and writes
    /// more.
    pub fn with_runs_of(mut self, bytes: usize) -> Self {
        self.runs_bytes = bytes;
        self
    }

    /// Puts all that runs say into the tables, so that it can be deleted there.
    pub(crate) fn write_runs_to_tables(&self) -> Result<(), StorageError> {
        let mut writer = self.lock_writer();
        writer.in_tables(true)?;
        let runs = self.read_published().runs.clone();
        let pages = self.write_published().state.leave();
        runs.write_to_tables(&self.database, pages.as_deref(), &self.head())?;
        let mut writes = Writes::default();
        writes.delete_range::<tables::runs::Runs>(&self.database, &[], &[u8::MAX])?;
        self.database.write(writes, Durability::Process)?;
        let mut published = self.write_published();
        published.runs = Runs::default();
        published.state.forget();
        Ok(())
    }
}

impl Drop for ChainStore {
    /// Who opens the chain next must not meet this thread.
    fn drop(&mut self) {
        let _ = self.lock_writer().in_tables(true);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chain::store::TABLES;
    use crate::engine::database::UNBOUND;
    use crate::engine::options::Instance;
    use crate::engine::table::Table;
    use proptest::prelude::*;
    use rocksdb::Direction;
    use std::collections::BTreeMap;

    /// A process can end after a table took a file, and before the file's first name is gone.
    #[test]
    fn a_file_that_became_a_table_is_never_written_over() {
        let directory = tempfile::tempdir().unwrap();
        let (database, _) = Database::open(directory.path(), Instance::Chain, &TABLES, UNBOUND).unwrap();
        let add = |key: &[u8]| database.add_file::<State>(&[(key, Some(key))]).unwrap();
        add(&[1]);
        let mut files = std::fs::read_dir(directory.path()).unwrap().map(|entry| entry.unwrap().path());
        let table = files.find(|path| path.extension().is_some_and(|ending| ending == "sst")).unwrap();
        let content = std::fs::read(&table).unwrap();
        std::fs::hard_link(&table, directory.path().join(State::NAME).with_extension("new")).unwrap();
        add(&[2]);
        assert!(std::fs::read(&table).unwrap() == content, "the table has become another");
    }

    /// The library deletes the file of a table if the disk fails as it enters it in its list, where it may stand by then.
    #[test]
    fn a_table_that_was_lost_as_it_was_entered_comes_back_with_the_next_start() {
        let directory = tempfile::tempdir().unwrap();
        let open = || Database::open(directory.path(), Instance::Chain, &TABLES, UNBOUND).map(|(database, _)| database);
        let database = open().unwrap();
        database.finish_creation(Writes::default(), UNBOUND).unwrap();
        database.add_file::<State>(&[(&[1], Some(&[2]))]).unwrap();
        drop(database);
        let mut files = std::fs::read_dir(directory.path()).unwrap().map(|entry| entry.unwrap().path());
        let table = files.find(|path| path.extension().is_some_and(|ending| ending == "sst")).unwrap();
        let made = directory.path().join(State::NAME).with_extension("new");
        std::fs::rename(&table, &made).unwrap();
        let found = open().unwrap().scan_raw::<State>(&KeyRange::default(), Direction::Forward).unwrap().count();
        assert_eq!(found, 1);
        // Another file is no help, and is not left in its place.
        std::fs::remove_file(&table).unwrap();
        std::fs::write(&made, "another").unwrap();
        assert!(open().is_err() && !table.exists());
    }

    /// Three table files lie side by side, as those of accounts that are paid one after another.
    fn check_scans<T: Scattered>() {
        let directory = tempfile::tempdir().unwrap();
        let (database, _) = Database::open(directory.path(), Instance::Chain, &TABLES, UNBOUND).unwrap();
        let add = |key: &[u8]| database.add_file::<T>(&[(key, Some(key))]).unwrap();
        (1..4).for_each(|key| add(&[key]));
        // RocksDB 9 leaves what it reads of an ingested file in its cache, which would hide the damage.
        drop(database);
        let (database, _) = Database::open(directory.path(), Instance::Chain, &TABLES, UNBOUND).unwrap();
        let files = std::fs::read_dir(directory.path()).unwrap().map(|entry| entry.unwrap().path());
        let mut files: Vec<_> = files.filter(|path| path.extension().is_some_and(|ending| ending == "sst")).collect();
        files.sort();
        let mut bytes = std::fs::read(&files[1]).unwrap();
        bytes[0] ^= 1;
        std::fs::write(&files[1], bytes).unwrap();
        let all = KeyRange::default();
        for direction in [Direction::Forward, Direction::Reverse] {
            let found: Result<Vec<RawEntry>, _> = database.scan_raw::<T>(&all, direction).unwrap().collect();
            assert!(found.is_err(), "{}: {found:?}", T::NAME);
        }
        assert!(database.read_all(|_| {}).is_err(), "{}", T::NAME);
    }

    #[test]
    fn a_scan_never_takes_a_damaged_table_file_for_the_end() {
        check_scans::<State>();
        check_scans::<Histories>();
        check_scans::<Transactions>();
    }

    /// As on a chain on which nobody pays: little is in memory, and each start reads all that was written.
    #[test]
    fn blocks_that_change_one_key_again_and_again_become_table_files_too() {
        let (mut runs, value) = (Runs::default(), vec![7; RUNS_BYTES / 16]);
        for number in 0..32 {
            assert!(!runs.are_enough(RUNS_BYTES), "after {number} blocks");
            let mut run = Run::default();
            run.put::<State>(&[1], Some(value.as_slice()));
            runs.push(run);
        }
        assert!(runs.are_enough(RUNS_BYTES) && runs.bytes() < RUNS_BYTES);
        runs.leave();
        assert!(!runs.are_enough(RUNS_BYTES));
    }

    proptest! {
        #[test]
        fn runs_say_what_the_last_change_of_each_key_was(
            blocks in prop::collection::vec(prop::collection::btree_map(0u8..40, any::<Option<u16>>(), 0..30), 0..60),
            left in 0usize..60,
            between in any::<(u8, u8)>(),
        ) {
            let (mut runs, mut expected) = (Runs::default(), BTreeMap::new());
            for (number, block) in blocks.iter().enumerate() {
                if number == left {
                    runs.leave();
                }
                let mut run = Run::default();
                for (key, value) in block.iter().rev() {
                    let value = value.map(|value| value.to_be_bytes().to_vec());
                    run.put::<State>(&[*key], value.as_deref());
                    run.put::<Histories>(&[*key], Some(&[7]));
                    expected.insert(vec![*key], value);
                }
                runs.push(Run::parse(run.sorted().bytes().to_vec()).unwrap());
            }
            prop_assert!(runs.runs.len() < 4 * MERGED_AT_ONCE);
            for key in 0..40 {
                let found = runs.get::<State>(&[key]).map(|value| value.map(<[u8]>::to_vec));
                prop_assert_eq!(found, expected.get(&vec![key]).cloned());
            }
            let (from, to) = (vec![between.0.min(between.1)], vec![between.0.max(between.1)]);
            let range = KeyRange { from: Some(from.clone()), to: Some(to.clone()), is_read_once: false };
            let found: Vec<_> = runs.range::<State>(&range).into_iter().map(|(key, _)| key.to_vec()).collect();
            prop_assert_eq!(found, expected.range(from..to).map(|(key, _)| key.clone()).collect::<Vec<_>>());
            // Over a table that has every second key.
            let table = (0..40).step_by(2).map(|key| (vec![key], vec![key]));
            let entries = table.clone().map(|(key, value)| Ok((key.into(), value.into())));
            let found: Result<Vec<RawEntry>, _> = runs.over::<State, _>(&KeyRange::default(), entries).collect();
            let found: Vec<_> = found.unwrap().into_iter().map(|(key, value)| (key.to_vec(), value.to_vec())).collect();
            let mut all: BTreeMap<_, _> = table.map(|(key, value)| (key, Some(value))).collect();
            all.extend(expected);
            let all: Vec<_> = all.into_iter().filter_map(|(key, value)| Some((key, value?))).collect();
            prop_assert_eq!(found, all);
        }
    }
}

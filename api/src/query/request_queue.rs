//! The requests that wait for the node's bank: one file each under `bank-requests` in the data directory.
//!
//! - a request is on disk before it is acknowledged, and its file never changes: its status is read from the ledger;
//! - its file, which has personal data, is deleted at `kept_until`;
//! - account holders' requests, sign-ups and recoveries each have their own places, so a flood of one blocks no other.

use super::Api;
use crate::server::error::Failure;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs::{self, DirBuilder, File, OpenOptions};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;
use syndic_api_schema::bank::{BankRequestContent, BankRequestKind, SignedBankRequest};
use syndic_api_schema::number::Whole;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::text::{DigestText, PublicKeyText};
use syndic_node_core::process::clock;
use syndic_types::account::AccountId;
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;

const DIRECTORY: &str = "bank-requests";
const FORMAT: u32 = 1;
const SWEEP_INTERVAL: Duration = Duration::from_secs(3600);

#[derive(Clone, Copy)]
struct Bounds {
    /// The open requests of one key or account.
    open_per_sender: usize,
    /// The open requests from account holders, and as many sign-ups and as many recoveries.
    open: usize,
    /// All requests. The oldest closed one makes room for a new one.
    kept: usize,
}

const BOUNDS: Bounds = Bounds { open_per_sender: 5, open: 5_000, kept: 20_000 };

/// A request whose signature and content were checked.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Entry {
    pub(crate) id: DigestText,
    pub(crate) key: PublicKeyText,
    pub(crate) content: BankRequestContent,
    /// Whether the bank's cash account decides it, instead of the bank.
    pub(crate) is_for_cash_account: bool,
    pub(crate) received: Whole,
    pub(crate) expires: Whole,
    pub(crate) kept_until: Whole,
    /// Set once the ledger has shown a decision, so that counting the open requests need not ask it again.
    #[serde(skip)]
    pub(crate) is_decided: AtomicBool,
}

impl Entry {
    /// The account whose own key signed it. A recovery names an account, but proves nothing.
    pub(crate) fn holder(&self) -> Option<AccountId> {
        let account = self.content.account.as_ref().filter(|_| self.content.kind != BankRequestKind::Recovery);
        account.map(|account| account.0)
    }

    /// False if it is known to be closed.
    pub(crate) fn may_be_open(&self, now: Timestamp) -> bool {
        now.get() < self.expires.0 && !self.is_decided.load(Ordering::Relaxed)
    }

    fn shares_places_with(&self, other: &Self) -> bool {
        let class = |entry: &Self| (entry.holder().is_some(), entry.content.kind == BankRequestKind::Recovery);
        class(self) == class(other)
    }

    fn has_sender_of(&self, other: &Self) -> bool {
        self.holder() == other.holder() && (self.holder().is_some() || self.key == other.key)
    }
}

/// A request's file. It keeps the signed text as evidence.
#[derive(Serialize, Deserialize)]
struct Stored {
    format: u32,
    request: Entry,
    signed: SignedBankRequest,
}

type Entries = BTreeMap<Digest, Arc<Entry>>;

pub(crate) struct RequestQueue {
    directory: PathBuf,
    bounds: Bounds,
    /// Read from the files at the first use.
    entries: Mutex<Option<Entries>>,
}

impl RequestQueue {
    pub(crate) fn in_data(data: &Path) -> Self {
        Self { directory: data.join(DIRECTORY), bounds: BOUNDS, entries: Mutex::default() }
    }

    pub(crate) fn get(&self, id: &Digest, now: Timestamp) -> Result<Option<Arc<Entry>>, Failure> {
        self.with_entries(|entries| Ok(entries.get(id).filter(|entry| now.get() < entry.kept_until.0).cloned()))
    }

    pub(crate) fn all(&self, now: Timestamp) -> Result<Vec<Arc<Entry>>, Failure> {
        self.with_entries(|entries| {
            self.sweep(entries, now)?;
            Ok(entries.values().cloned().collect())
        })
    }

    /// Stores a request, or returns the stored one with its id. `is_open` asks the ledger about an earlier request.
    pub(crate) fn add(
        &self,
        request: Entry,
        signed: SignedBankRequest,
        is_open: impl Fn(&Entry) -> Result<bool, Failure>,
    ) -> Result<Arc<Entry>, Failure> {
        self.with_entries(|entries| {
            let (id, now) = (request.id.0, Timestamp::new(request.received.0));
            if let Some(known) = entries.get(&id) {
                return Ok(Arc::clone(known));
            }
            self.check_room(entries, &request, now, &is_open)?;
            if entries.len() >= self.bounds.kept {
                let closed = entries.values().filter(|entry| !entry.may_be_open(now));
                let oldest = closed.min_by_key(|entry| entry.received).map(|entry| entry.id.0).ok_or_else(full)?;
                self.remove(entries, &oldest)?;
            }
            let stored = Stored { format: FORMAT, request, signed };
            self.write(&stored).map_err(|error| self.unusable(&error))?;
            let entry = Arc::new(stored.request);
            entries.insert(id, Arc::clone(&entry));
            Ok(entry)
        })
    }

    fn check_room(
        &self,
        entries: &Entries,
        request: &Entry,
        now: Timestamp,
        is_open: &dyn Fn(&Entry) -> Result<bool, Failure>,
    ) -> Result<(), Failure> {
        let reaches = |limit: usize, counts: &dyn Fn(&Entry) -> bool| -> Result<bool, Failure> {
            let candidates: Vec<&Entry> = entries
                .values()
                .map(|entry| &**entry)
                .filter(|entry| entry.may_be_open(now) && counts(entry))
                .collect();
            if candidates.len() < limit {
                return Ok(false);
            }
            let mut open = 0;
            for entry in candidates {
                open += usize::from(is_open(entry)?);
            }
            Ok(open >= limit)
        };
        let Bounds { open_per_sender, open, .. } = self.bounds;
        if reaches(open_per_sender, &|entry| entry.has_sender_of(request))? {
            let detail = format!("key: this key or account already has {open_per_sender} open requests");
            return Err(Failure::malformed(detail).with_field("key").with_hint("wait until the bank has decided one"));
        }
        if reaches(open, &|entry| entry.shares_places_with(request))? {
            return Err(full());
        }
        Ok(())
    }

    fn with_entries<T>(&self, work: impl FnOnce(&mut Entries) -> Result<T, Failure>) -> Result<T, Failure> {
        let mut loaded = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        let entries = match loaded.take() {
            Some(entries) => entries,
            None => self.load().map_err(|error| self.unusable(&error))?,
        };
        work(loaded.insert(entries))
    }

    fn load(&self) -> io::Result<Entries> {
        let files = match fs::read_dir(&self.directory) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Entries::new()),
            files => files?,
        };
        let mut entries = Entries::new();
        for file in files {
            let path = file?.path();
            if path.extension().is_some_and(|extension| extension == "new") {
                // A crash interrupted its writing, so it was never acknowledged.
                fs::remove_file(&path)?;
                continue;
            }
            match serde_json::from_slice::<Stored>(&fs::read(&path)?) {
                Ok(Stored { format: FORMAT, request, .. }) if path == self.path_of(&request.id.0) => {
                    entries.insert(request.id.0, Arc::new(request));
                }
                _ => tracing::warn!("ignoring {}: it is not a valid request to the bank; delete it", path.display()),
            }
        }
        Ok(entries)
    }

    fn write(&self, stored: &Stored) -> io::Result<()> {
        if !self.directory.exists() {
            DirBuilder::new().mode(0o700).create(&self.directory)?;
            self.directory.parent().map_or(Ok(()), |data| File::open(data)?.sync_all())?;
        }
        let (path, bytes) = (self.path_of(&stored.request.id.0), serde_json::to_vec(stored)?);
        let next = path.with_extension("new");
        let mut file = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&next)?;
        let written = file.write_all(&bytes).and_then(|()| file.sync_all()).and_then(|()| fs::rename(&next, &path));
        if written.is_err() {
            let _ = fs::remove_file(&next);
        }
        written.and_then(|()| File::open(&self.directory)?.sync_all())
    }

    fn sweep(&self, entries: &mut Entries, now: Timestamp) -> Result<(), Failure> {
        let ended = entries.values().filter(|entry| entry.kept_until.0 <= now.get());
        let ended: Vec<Digest> = ended.map(|entry| entry.id.0).collect();
        ended.iter().try_for_each(|id| self.remove(entries, id))
    }

    fn remove(&self, entries: &mut Entries, id: &Digest) -> Result<(), Failure> {
        if let Err(error) = fs::remove_file(self.path_of(id))
            && error.kind() != ErrorKind::NotFound
        {
            return Err(self.unusable(&error));
        }
        entries.remove(id);
        Ok(())
    }

    fn path_of(&self, id: &Digest) -> PathBuf {
        self.directory.join(format!("{id}.json"))
    }

    fn unusable(&self, error: &io::Error) -> Failure {
        tracing::warn!("cannot use the requests to the bank in {}: {error}", self.directory.display());
        Failure::new(ProblemKind::NotReady, "this node cannot read or store requests to the bank")
            .with_hint("send the same request again later; this node's log has the cause")
    }
}

fn full() -> Failure {
    Failure::new(ProblemKind::TryLater, "the bank has too many open requests")
        .with_hint("nothing was stored; try again later, or contact the bank")
}

/// Deletes requests at the end of their retention even if nobody lists them, for as long as the API exists.
pub(crate) async fn keep_swept(api: Weak<Api>) {
    while let Some(queue) = api.upgrade().map(|api| Arc::clone(&api.bank_requests)) {
        // The queue logs its own failures.
        let _ = tokio::task::spawn_blocking(move || queue.all(clock::now()).is_ok()).await;
        tokio::time::sleep(SWEEP_INTERVAL).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;
    use std::os::unix::fs::PermissionsExt;
    use syndic_node_core::testing::{account, key};

    /// Adds a request that arrives at the time `number`, and returns the HTTP status. Those before `decided` are closed.
    fn add(queue: &RequestQueue, number: u8, seed: u8, holder: Option<u64>, decided: u64) -> u16 {
        add_kind(queue, "shop", number, seed, holder, decided)
    }

    fn add_kind(queue: &RequestQueue, kind: &str, number: u8, seed: u8, holder: Option<u64>, decided: u64) -> u16 {
        let account = holder.map(|holder| account(holder).to_string());
        let content = json!({"kind": kind, "bank": "AA", "created": "0", "nonce": "", "account": account});
        let request = Entry {
            id: DigestText(Digest::from_bytes([number; 32])),
            key: PublicKeyText(key(seed).public()),
            content: serde_json::from_value(content).unwrap(),
            is_for_cash_account: false,
            received: Whole(number.into()),
            expires: Whole(100),
            kept_until: Whole(200 + u64::from(number)),
            is_decided: AtomicBool::new(false),
        };
        let signed = SignedBankRequest { content: String::new(), key: String::new(), signature: String::new() };
        let is_open = |entry: &Entry| {
            entry.is_decided.store(entry.received.0 < decided, Ordering::Relaxed);
            Ok(entry.received.0 >= decided)
        };
        queue.add(request, signed, is_open).map_or_else(|failure| failure.0.status, |_| 200)
    }

    fn received(queue: &RequestQueue, now: u64) -> Vec<u64> {
        queue.all(Timestamp::new(now)).unwrap().iter().map(|entry| entry.received.0).collect()
    }

    #[test]
    fn a_flood_of_new_keys_fills_only_its_own_places_and_decisions_make_room() {
        let data = tempfile::tempdir().unwrap();
        let bounds = Bounds { open_per_sender: 2, open: 3, kept: 5 };
        let queue = RequestQueue { bounds, ..RequestQueue::in_data(data.path()) };
        let new_keys = [(1, 1), (2, 1), (2, 1), (3, 1), (4, 2), (5, 3)];
        assert_eq!(new_keys.map(|(number, seed)| add(&queue, number, seed, None, 0)), [200, 200, 200, 400, 200, 429]);
        assert_eq!([6, 7, 8].map(|number| add(&queue, number, number, Some(1), 0)), [200, 200, 400]);
        assert_eq!(add(&queue, 9, 3, None, 2), 200);
        assert_eq!(received(&queue, 9), [2, 4, 6, 7, 9]);
    }

    #[test]
    fn recoveries_have_their_own_places() {
        let data = tempfile::tempdir().unwrap();
        let queue = RequestQueue { bounds: Bounds { open: 2, ..BOUNDS }, ..RequestQueue::in_data(data.path()) };
        assert_eq!([1, 2, 3].map(|number| add(&queue, number, number, None, 0)), [200, 200, 429]);
        assert_eq!([4, 5, 6].map(|number| add_kind(&queue, "recovery", number, number, Some(1), 0)), [200, 200, 429]);
        assert_eq!(add(&queue, 7, 7, Some(1), 0), 200);
    }

    #[test]
    fn requests_survive_a_restart_and_their_files_are_private_and_deleted_in_time() {
        let data = tempfile::tempdir().unwrap();
        let (before, directory) = (RequestQueue::in_data(data.path()), data.path().join(DIRECTORY));
        assert_eq!([1, 2].map(|number| add(&before, number, 1, None, 0)), [200, 200]);
        fs::write(directory.join("interrupted.new"), "{").unwrap();
        fs::write(directory.join("damaged.json"), "{").unwrap();

        let after = RequestQueue::in_data(data.path());
        assert_eq!([received(&after, 200), received(&after, 201)], [vec![1, 2], vec![2]]);
        assert_eq!(fs::read_dir(&directory).unwrap().count(), 2);
        let kept = fs::metadata(after.path_of(&Digest::from_bytes([2; 32]))).unwrap();
        assert_eq!(kept.permissions().mode() & 0o077, 0);
    }
}

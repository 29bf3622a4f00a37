//! Opening a store, its transactions, and the files of the embedded one.

use crate::memory::{Memory, now};
use crate::position::Position;
use crate::session::{Connection, Error, PATIENCE, Row, Session, runtime, values};
use std::fs::{DirBuilder, File};
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use syndic_postgres::Server;

/// The embedded store's directory, in a data directory or a backup.
pub const DIRECTORY: &str = "bank-store";
const FILE: &str = "records.sqlite";
const SCHEMA: &str = include_str!("schema.sql");
pub(crate) const ACCEPT: &str = "`syndic-node accept-store`, which lists what is missing";
const VERSION: &str = "1";
/// For each host, unless the connection string has a `connect_timeout`.
const CONNECT_PATIENCE: Duration = Duration::from_secs(3);
/// For so long after a failure to connect, calls fail without trying.
const RETRY_PAUSE: Duration = Duration::from_millis(500);
const PURGE_PAUSE: Duration = Duration::from_millis(20);
/// Deleted rows are overwritten, because they have personal data.
const EMBEDDED_SETTINGS: &str = "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON";
/// The timeouts release the lock of a machine that hangs. A setting that also waits for a standby is kept.
const POSTGRES_SETTINGS: &str = "SET idle_in_transaction_session_timeout = '5s'; SET statement_timeout = '9s';
    SET default_transaction_isolation = 'read committed';
    SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') IN ('off', 'local')";

/// A PostgreSQL server, and the schema of one bank on it.
pub struct Postgres {
    /// The server.
    pub server: Arc<Server>,
    /// A plain SQL identifier.
    pub schema: String,
}

enum Location {
    /// The directory that has [`DIRECTORY`].
    Embedded(PathBuf),
    /// The same, for a store that must not be changed.
    ReadOnly(PathBuf),
    Postgres(Postgres),
}

/// A bank's store. It connects, and creates its tables, at the first use. Its callers bound the number of connections.
pub struct Store {
    location: Location,
    /// The bank and the chain. A store of another owner is refused.
    owner: String,
    idle: Mutex<Vec<Session>>,
    failure: Mutex<Option<(Instant, Error)>>,
    pub(crate) memory: Memory,
    /// The stores that the bank's connected machines say they use.
    pub(crate) in_use_elsewhere: Mutex<Vec<Position>>,
}

pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn file_in(data: &Path) -> PathBuf {
    data.join(DIRECTORY).join(FILE)
}

fn create_directory(data: &Path) -> Result<(), Error> {
    DirBuilder::new().recursive(true).mode(0o700).create(data.join(DIRECTORY))?;
    Ok(File::open(data)?.sync_all()?)
}

fn empty_store() -> Error {
    Error(format!(
        "the database is empty, although the bank has used it: restore its backup or correct `bank_database`; to start \
         again without the records, run {ACCEPT}"
    ))
}

impl Session {
    /// A restore creates the primary keys after it has loaded all rows.
    pub(crate) fn check_complete(&self) -> Result<(), Error> {
        let names = SCHEMA.split("CREATE TABLE ").skip(1).filter_map(|rest| rest.split(' ').next());
        let tables = Vec::from_iter(names.map(|name| format!("to_regclass('{name}')")));
        let keys = format!("pg_index WHERE indisprimary AND indrelid IN ({})", tables.join(","));
        if self.count(&keys, values![])? < tables.len() as u64 {
            let advice = "wait until the restore has ended, or repeat it into an empty schema, without --no-owner";
            return Err(Error(format!(
                "some of the store's tables or primary keys are missing, or the role may not use them: {advice}"
            )));
        }
        Ok(())
    }
}

/// Connects to the first host that works, or to one by its place in the list.
fn connect(Postgres { server, schema }: &Postgres, host: Option<usize>) -> Result<Session, Error> {
    let connected = match host {
        Some(host) => runtime()?.block_on(server.connect_to(host, CONNECT_PATIENCE)),
        None => runtime()?.block_on(server.connect(CONNECT_PATIENCE)),
    };
    let (client, _driver) = connected.map_err(|error| Error(error.to_string()))?;
    let session = Session::new(Connection::Postgres { client, _driver });
    session.script(&format!("SET search_path = {schema}; {POSTGRES_SETTINGS}"))?;
    Ok(session)
}

impl Store {
    fn at(location: Location, data: &Path, owner: &str) -> Self {
        Self {
            location,
            owner: owner.to_owned(),
            idle: Mutex::default(),
            failure: Mutex::default(),
            memory: Memory::new(data, owner),
            in_use_elsewhere: Mutex::default(),
        }
    }

    /// The store on a server, or else the embedded one of a data directory.
    pub fn new(server: Option<Postgres>, data: &Path, owner: &str) -> Self {
        Self::at(server.map_or_else(|| Location::Embedded(data.to_owned()), Location::Postgres), data, owner)
    }

    /// The embedded store of a data directory or a backup, if it has one, for reading. It may have any owner.
    pub fn found_in(data: &Path) -> Option<Self> {
        file_in(data).exists().then(|| Self::at(Location::ReadOnly(data.to_owned()), data, ""))
    }

    /// Whether it is in PostgreSQL.
    pub const fn is_shared(&self) -> bool {
        matches!(self.location, Location::Postgres(_))
    }

    /// Runs reads. The connection is closed after an error, which also rolls a transaction back.
    pub fn read<T, E: From<Error>>(&self, work: impl FnOnce(&Session) -> Result<T, E>) -> Result<T, E> {
        let session = self.session()?;
        let result = work(&session)?;
        lock(&self.idle).push(session);
        Ok(result)
    }

    /// Runs one transaction, while no other machine writes. It is refused while there is a [doubt](Self::doubt) about a
    /// database.
    pub fn write<T, E: From<Error>>(&self, work: impl FnOnce(&Session) -> Result<T, E>) -> Result<T, E> {
        self.read(|session| {
            self.begin(session)?;
            let position = self.is_shared().then(|| self.position_for_writing(session)).transpose()?;
            let result = work(session)?;
            if let Some(position) = position {
                self.commit_at(session, position)?;
            } else {
                session.take_changes();
                session.script("COMMIT")?;
            }
            Ok(result)
        })
    }

    /// Shows with a committed write that the store works, and finishes a [`Self::purge`] that has failed or was interrupted.
    pub fn probe(&self) -> Result<(), Error> {
        self.write(|session| session.set("health", &now().to_string()))?;
        self.empty_log().map(drop)
    }

    /// Closes the idle connections. After a failover, they may lead to a server that is silent or takes no writes.
    pub fn disconnect(&self) {
        if self.is_shared() {
            lock(&self.idle).clear();
        }
    }

    fn begin(&self, session: &Session) -> Result<(), Error> {
        match &self.location {
            Location::Postgres(own) => {
                session.script(&format!("BEGIN; SELECT pg_advisory_xact_lock(hashtext('{}'))", own.schema))
            }
            Location::Embedded(_) | Location::ReadOnly(_) => session.script("BEGIN IMMEDIATE"),
        }
    }

    fn session(&self) -> Result<Session, Error> {
        while let Some(session) = lock(&self.idle).pop() {
            if !matches!(&session.0, Connection::Postgres { client, .. } if client.is_closed()) {
                return Ok(session);
            }
        }
        if let Some((_, error)) = lock(&self.failure).as_ref().filter(|(time, _)| time.elapsed() < RETRY_PAUSE) {
            return Err(error.clone());
        }
        let in_file = |data: &Path, error| Error(format!("{}: {error}", file_in(data).display()));
        match &self.location {
            Location::Embedded(data) => self.open(data).map_err(|error| in_file(data, error)),
            Location::ReadOnly(data) => self.open_read_only(data).map_err(|error| in_file(data, error)),
            Location::Postgres(own) => self
                .connect_to_current(own)
                .inspect_err(|error| *lock(&self.failure) = Some((Instant::now(), error.clone()))),
        }
    }

    /// A former primary can come back after a failover and take writes, so a host with the current store is preferred.
    fn connect_to_current(&self, own: &Postgres) -> Result<Session, Error> {
        let known = self.memory.recall()?.filter(|_| own.server.host_count() > 1);
        let first = self.prepare(connect(own, None)?);
        let Some(known) = known else { return first };
        let is_current = |session: &Session| {
            session.position().is_ok_and(|found| Position::mismatch_of(found.as_ref(), &known.position).is_none())
        };
        if first.as_ref().is_ok_and(is_current) {
            return first;
        }
        let mut others =
            (0..own.server.host_count()).filter_map(|host| self.prepare(connect(own, Some(host)).ok()?).ok());
        others.find(is_current).map_or(first, Ok)
    }

    fn open(&self, data: &Path) -> Result<Session, Error> {
        create_directory(data)?;
        // SQLite does not wait for another connection that is switching the journal mode.
        let directory = File::open(data.join(DIRECTORY))?;
        directory.lock()?;
        let connection = rusqlite::Connection::open(file_in(data))?;
        std::fs::set_permissions(file_in(data), PermissionsExt::from_mode(0o600))?;
        connection.busy_timeout(PATIENCE)?;
        connection.execute_batch(EMBEDDED_SETTINGS)?;
        self.prepare(Session::new(Connection::Embedded(connection)))
    }

    fn open_read_only(&self, data: &Path) -> Result<Session, Error> {
        let connection =
            rusqlite::Connection::open_with_flags(file_in(data), rusqlite::OpenFlags::SQLITE_OPEN_READ_ONLY)?;
        connection.busy_timeout(PATIENCE)?;
        let session = Session::new(Connection::Embedded(connection));
        self.checked(&session)?;
        Ok(session)
    }

    /// A transaction in a database that may be empty, or not the bank's.
    pub(crate) fn begin_unchecked(&self) -> Result<Session, Error> {
        let session = if let Location::Postgres(own) = &self.location { connect(own, None) } else { self.session() }?;
        self.begin(&session)?;
        Ok(session)
    }

    /// Whether the store has no tables. Another program's tables in its schema do not count.
    pub(crate) fn is_empty(&self, session: &Session) -> Result<bool, Error> {
        let tables = match &self.location {
            Location::Postgres(Postgres { schema, .. }) => {
                format!("pg_tables WHERE schemaname = '{schema}' AND tablename IN ('settings', 'action_subjects')")
            }
            Location::Embedded(_) | Location::ReadOnly(_) => "sqlite_schema".to_owned(),
        };
        Ok(session.count(&tables, values![])? == 0)
    }

    pub(crate) fn create(&self, session: &Session) -> Result<(), Error> {
        if let Location::Postgres(Postgres { schema, .. }) = &self.location {
            if session.count("pg_settings WHERE name = 'server_encoding' AND setting = 'UTF8'", values![])? == 0 {
                return Err(Error("the database must have the encoding UTF8".to_owned()));
            }
            // `IF NOT EXISTS` would need the right to create schemas even if an administrator has created this one.
            if session.count("pg_namespace WHERE nspname = $1", values![schema])? == 0 {
                session.script(&format!("CREATE SCHEMA {schema}"))?;
            }
            session.script(&SCHEMA.replace(" TEXT", " TEXT COLLATE \"C\""))?;
            session.set_position(&Position::new()?)?;
        } else {
            session.script(SCHEMA)?;
        }
        session.set("version", VERSION)?;
        session.set("owner", &self.owner)
    }

    /// Creates the tables at the bank's first use. Later, an empty database must stay empty, so that a dump can be loaded.
    fn prepare(&self, session: Session) -> Result<Session, Error> {
        if self.is_empty(&session)? {
            if self.is_shared() && self.memory.recall()?.is_some() {
                return Err(empty_store());
            }
            self.begin(&session)?;
            if self.is_empty(&session)? {
                self.create(&session)?;
            }
            session.script("COMMIT")?;
        }
        self.checked(&session)?;
        Ok(session)
    }

    pub(crate) fn checked<'a>(&self, session: &'a Session) -> Result<&'a Session, Error> {
        if self.is_shared() {
            session.check_complete()?;
        }
        let version = session.setting("version")?;
        if version != VERSION {
            return Err(Error(format!(
                "the bank store has version {version:?}, but this release reads {VERSION}: upgrade it"
            )));
        }
        self.check_owner(session)?;
        Ok(session)
    }

    /// Refuses a connection to the records of another bank or chain.
    pub fn check_owner(&self, other: &Session) -> Result<(), Error> {
        match other.setting("owner")? {
            // The nodes of a private ledger have different codes, so they name only the chain.
            owner if owner.ends_with(&self.owner) || self.owner.ends_with(&owner) => Ok(()),
            owner => Err(Error(format!("the bank store belongs to {owner}, not to {}", self.owner))),
        }
    }

    /// Copies an embedded store into a backup's directory, also while it is in use.
    pub fn copy_to(&self, backup: &Path) -> Result<(), Error> {
        create_directory(backup)?;
        let file = file_in(backup);
        self.read(|session| session.run("VACUUM INTO $1", values![&*file.to_string_lossy()]))?;
        std::fs::set_permissions(&file, PermissionsExt::from_mode(0o600))?;
        File::open(file)?.sync_all()?;
        Ok(File::open(backup.join(DIRECTORY))?.sync_all()?)
    }

    /// The hash of a backup's store. SQLite itself has no checksums.
    pub fn digest_in(backup: &Path) -> Result<String, Error> {
        Ok(blake3::Hasher::new().update_reader(File::open(file_in(backup))?)?.finalize().to_string())
    }

    /// Checks the structure of an embedded store.
    pub fn verify(&self) -> Result<(), Error> {
        match self.read(|session| session.all("PRAGMA integrity_check(1)", values![], Row::text))?.pop() {
            Some(finding) if finding == "ok" => Ok(()),
            finding => {
                Err(Error(format!("the bank store is damaged: {}", finding.unwrap_or_default().replace('\n', " "))))
            }
        }
    }

    /// Empties an embedded store's write-ahead log, which still has the rows that were deleted. It fails while a long read, such
    /// as a backup, needs them; [`Self::probe`] then finishes the work.
    pub fn purge(&self) -> Result<(), Error> {
        let begun = Instant::now();
        while !self.empty_log()? {
            if begun.elapsed() >= PATIENCE {
                return Err(Error("a backup or another reader keeps erased rows on the disk until it ends".to_owned()));
            }
            std::thread::sleep(PURGE_PAUSE);
        }
        Ok(())
    }

    /// Returns false if another connection is in the way. Waiting for it would hold up all writers.
    fn empty_log(&self) -> Result<bool, Error> {
        self.read(|session| {
            let Connection::Embedded(connection) = &session.0 else { return Ok(true) };
            connection.busy_timeout(Duration::ZERO)?;
            // SQLite reports that in the first column, and not as an error.
            let is_busy: bool = connection.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))?;
            connection.busy_timeout(PATIENCE)?;
            Ok(!is_busy)
        })
    }
}

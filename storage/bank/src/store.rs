//! Opening a store, its transactions, and the files of the embedded one.

use crate::session::{Connection, Error, PATIENCE, Row, Session, block_on, values};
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
const VERSION: &str = "1";
const CONNECT_PATIENCE: Duration = Duration::from_secs(3);
/// For so long after a failure to connect, calls fail without trying.
const RETRY_PAUSE: Duration = Duration::from_millis(500);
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
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn file_in(data: &Path) -> PathBuf {
    data.join(DIRECTORY).join(FILE)
}

fn create_directory(data: &Path) -> Result<(), Error> {
    DirBuilder::new().recursive(true).mode(0o700).create(data.join(DIRECTORY))?;
    Ok(File::open(data)?.sync_all()?)
}

impl Store {
    fn at(location: Location, owner: &str) -> Self {
        Self { location, owner: owner.to_owned(), idle: Mutex::default(), failure: Mutex::default() }
    }

    /// The store on a server, or else the embedded one of a data directory.
    pub fn new(server: Option<Postgres>, data: &Path, owner: &str) -> Self {
        Self::at(server.map_or_else(|| Location::Embedded(data.to_owned()), Location::Postgres), owner)
    }

    /// The embedded store of a data directory or a backup, if it has one, for reading. It may have any owner.
    pub fn found_in(data: &Path) -> Option<Self> {
        file_in(data).exists().then(|| Self::at(Location::ReadOnly(data.to_owned()), ""))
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

    /// Runs one transaction, while no other machine writes.
    pub fn write<T, E: From<Error>>(&self, work: impl FnOnce(&Session) -> Result<T, E>) -> Result<T, E> {
        self.read(|session| {
            self.begin(session)?;
            let result = work(session)?;
            session.script("COMMIT")?;
            Ok(result)
        })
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
            Location::Postgres(own) => {
                self.connect(own).inspect_err(|error| *lock(&self.failure) = Some((Instant::now(), error.clone())))
            }
        }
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
        self.prepare(Session(Connection::Embedded(connection)), "sqlite_schema", |session| session.script(SCHEMA))
    }

    fn open_read_only(&self, data: &Path) -> Result<Session, Error> {
        let connection =
            rusqlite::Connection::open_with_flags(file_in(data), rusqlite::OpenFlags::SQLITE_OPEN_READ_ONLY)?;
        connection.busy_timeout(PATIENCE)?;
        self.checked(Session(Connection::Embedded(connection)))
    }

    fn connect(&self, Postgres { server, schema }: &Postgres) -> Result<Session, Error> {
        let connecting = async { server.connect(CONNECT_PATIENCE).await.map_err(|error| Error(error.to_string())) };
        let (client, _driver) = block_on(connecting)?;
        let session = Session(Connection::Postgres { client, _driver });
        session.script(&format!("SET search_path = {schema}; {POSTGRES_SETTINGS}"))?;
        self.prepare(
            session,
            &format!("pg_tables WHERE schemaname = '{schema}' AND tablename = 'settings'"),
            |session| {
                if session.count("pg_settings WHERE name = 'server_encoding' AND setting = 'UTF8'", values![])? == 0 {
                    return Err(Error("the database must have the encoding UTF8".to_owned()));
                }
                // `IF NOT EXISTS` would need the right to create schemas even if an administrator has created this one.
                if session.count("pg_namespace WHERE nspname = $1", values![schema])? == 0 {
                    session.script(&format!("CREATE SCHEMA {schema}"))?;
                }
                session.script(&SCHEMA.replace(" TEXT", " TEXT COLLATE \"C\""))
            },
        )
    }

    /// Creates the tables if the catalogue has no `tables`.
    fn prepare(
        &self,
        session: Session,
        tables: &str,
        create: impl Fn(&Session) -> Result<(), Error>,
    ) -> Result<Session, Error> {
        if session.count(tables, values![])? == 0 {
            self.begin(&session)?;
            if session.count(tables, values![])? == 0 {
                create(&session)?;
                session.set("version", VERSION)?;
                session.set("owner", &self.owner)?;
            }
            session.script("COMMIT")?;
        }
        self.checked(session)
    }

    fn checked(&self, session: Session) -> Result<Session, Error> {
        let version = session.setting("version")?;
        if version != VERSION {
            return Err(Error(format!(
                "the bank store has version {version:?}, but this release reads {VERSION}: upgrade it"
            )));
        }
        self.check_owner(&session)?;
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

    /// Empties an embedded store's write-ahead log, which still has the rows that were deleted.
    pub fn purge(&self) -> Result<(), Error> {
        if self.is_shared() {
            Ok(())
        } else {
            self.read(|session| session.run("PRAGMA wal_checkpoint(TRUNCATE)", values![]))
        }
    }
}

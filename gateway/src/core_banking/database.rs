//! Connections to PostgreSQL.
//!
//! A connection returns to its pool only after its work has succeeded. After an error or a cancellation it is closed, which
//! rolls its transaction back.

use super::config::DatabaseConfig;
use crate::fault::Fault;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, Mutex, Once, PoisonError};
use std::time::Duration;
use syndic_types::institution::InstitutionCode;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio_postgres::types::{FromSql, ToSql};
use tokio_postgres::{Client, Row, Statement};

const SCHEMA: &str = include_str!("schema.sql");
/// What later releases added, each with one of its tables.
const ADDITIONS: [(&str, &str); 3] = [
    ("waiting_log", include_str!("log.sql")),
    ("credit_returns", include_str!("additions.sql")),
    ("ibans", include_str!("version_3.sql")),
];
/// The version of tables that a gateway of 0.3.0 may share.
const FIRST_VERSION: i32 = 1;
/// Their version once the bank has published its newest line version.
const NEWEST_VERSION: i32 = 3;
/// Release 0.3.0 compares the version only when it connects, but selects its column in every write. Without that
/// column, it can neither book nor answer.
pub(super) const UPGRADE: &str = "DO $$ BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('syndic-gateway'));
    IF EXISTS (SELECT FROM pg_attribute WHERE attrelid = 'state'::regclass AND attname = 'version') THEN
        ALTER TABLE state RENAME COLUMN version TO schema_version;
        UPDATE state SET schema_version = 2;
    END IF; END $$";
/// A gateway of release 0.4.0 then cannot connect.
pub(super) const UPGRADE_TO_3: &str = "UPDATE state SET schema_version = 3 WHERE schema_version < 3";
/// The most connections of one pool.
const CONNECTIONS_MAX: usize = 4;
/// How long a statement, or the wait for a connection, may take.
const TIMEOUT: Duration = Duration::from_secs(30);
/// The timeouts release the locks of a gateway that hangs. A status must never be reported before it is durable, but a
/// setting that also waits for a standby is kept.
const SETTINGS: &str = "SET idle_in_transaction_session_timeout = '15s'; SET statement_timeout = '25s';
    SET default_transaction_isolation = 'read committed';
    SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') IN ('off', 'local')";

pub(super) type Parameters<'a> = &'a [&'a (dyn ToSql + Sync)];

/// The database and how to reach it.
pub(super) struct Server {
    postgres: syndic_postgres::Server,
    schema: String,
    bank: InstitutionCode,
    fsync_warning: Once,
}

struct Connection {
    client: Client,
    statements: BTreeMap<&'static str, Statement>,
    /// Dropping it closes the connection.
    _driver: syndic_postgres::Driver,
}

pub(super) struct Pool {
    server: Arc<Server>,
    idle: Mutex<Vec<Connection>>,
    permits: Semaphore,
    /// How many statements its sessions have run.
    #[cfg(test)]
    pub(super) executed: std::sync::atomic::AtomicUsize,
}

/// A connection that is in use.
pub(super) struct Session<'a> {
    pool: &'a Pool,
    connection: Connection,
    _permit: SemaphorePermit<'a>,
}

/// Leaves out the detail of a server's error, because it can quote a row with a customer's name.
fn describe(error: &tokio_postgres::Error) -> String {
    match (error.as_db_error(), std::error::Error::source(error)) {
        (Some(error), _) => format!("PostgreSQL: {} (SQLSTATE {})", error.message(), error.code().code()),
        (None, Some(cause)) => format!("PostgreSQL: {error}: {cause}"),
        (None, None) => format!("PostgreSQL: {error}"),
    }
}

fn timed_out() -> Fault {
    Fault::Unavailable(format!("PostgreSQL did not answer within {} seconds", TIMEOUT.as_secs()))
}

async fn in_time<T>(step: impl Future<Output = Result<T, tokio_postgres::Error>>) -> Result<T, Fault> {
    let result = tokio::time::timeout(TIMEOUT, step).await.map_err(|_| timed_out())?;
    result.map_err(|error| Fault::Unavailable(describe(&error)))
}

/// The value of a column.
pub(super) fn column<'a, T: FromSql<'a>>(row: &'a Row, index: usize) -> Result<T, Fault> {
    row.try_get(index).map_err(|error| Fault::Stopped(format!("the tables were changed: {}", describe(&error))))
}

/// One value of each row, such as a column for `unnest`.
pub(super) fn values<'a, R, T>(rows: &'a [R], value: impl FnMut(&'a R) -> T) -> Vec<T> {
    rows.iter().map(value).collect()
}

impl Server {
    pub(super) fn new(config: &DatabaseConfig, directory: &Path, bank: InstitutionCode) -> Result<Self, String> {
        let schema = config.schema.clone().unwrap_or_else(|| "syndic_gateway".to_owned());
        let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_';
        if !(1..=63).contains(&schema.len()) || !schema.bytes().all(is_plain) {
            return Err("`database.schema` must be 1 to 63 of a-z, 0-9 and _".to_owned());
        }
        let ca = config.ca.as_ref().map(|file| directory.join(file));
        let password_file = config.password_file.as_ref().map(|file| directory.join(file));
        let settings = syndic_postgres::Settings {
            key: "database.url",
            text: &config.url,
            ca: ca.as_deref(),
            password_file: password_file.as_deref(),
            directory,
            application: "syndic-gateway",
            needs_tls: true,
        };
        let postgres = syndic_postgres::Server::primary(&settings, config.client_certificate.as_deref());
        Ok(Self { postgres: postgres.map_err(|error| error.to_string())?, schema, bank, fsync_warning: Once::new() })
    }

    async fn connect(&self) -> Result<Connection, Fault> {
        let (client, driver) =
            self.postgres.connect(TIMEOUT).await.map_err(|error| Fault::Unavailable(error.to_string()))?;
        let connection = Connection { client, statements: BTreeMap::new(), _driver: driver };
        let client = &connection.client;
        in_time(client.batch_execute(&format!("SET search_path = \"{}\"; {SETTINGS}", self.schema))).await?;
        let select = "SELECT current_setting('server_encoding'), current_setting('fsync') = 'off'";
        let row = in_time(client.query_one(select, &[])).await?;
        if column::<bool>(&row, 1)? {
            self.fsync_warning.call_once(|| {
                tracing::warn!("PostgreSQL runs with fsync = off, so a power failure can lose payments: turn it on");
            });
        }
        let encoding: String = column(&row, 0)?;
        if encoding != "UTF8" {
            return Err(Fault::Stopped(format!("the database has the encoding {encoding}, but names need UTF8")));
        }
        in_time(self.create_tables(client)).await?;
        let select = "SELECT coalesce(own->>'schema_version', own->>'version')::integer, bank
            FROM state, to_jsonb(state) AS own";
        let row = in_time(client.query_one(select, &[])).await?;
        let (version, bank): (i32, String) = (column(&row, 0)?, column(&row, 1)?);
        if !(FIRST_VERSION..=NEWEST_VERSION).contains(&version) {
            return Err(Fault::Stopped(format!("the tables have version {version}: upgrade the gateway")));
        }
        if bank != self.bank.as_str() {
            return Err(Fault::Stopped(format!("the schema {} belongs to {bank}, not {}", self.schema, self.bank)));
        }
        Ok(connection)
    }

    /// Creates what is missing. Even with IF NOT EXISTS, creating needs privileges that the role may lack.
    async fn create_tables(&self, client: &Client) -> Result<(), tokio_postgres::Error> {
        client.batch_execute("BEGIN; SELECT pg_advisory_xact_lock(hashtext('syndic-gateway'))").await?;
        let schema = self.schema.as_str();
        if client.query_opt("SELECT 1 FROM pg_namespace WHERE nspname = $1", &[&schema]).await?.is_none() {
            client.batch_execute(&format!("CREATE SCHEMA \"{schema}\"")).await?;
        }
        let select = "SELECT 1 FROM pg_tables WHERE schemaname = $1 AND tablename = 'state'";
        if client.query_opt(select, &[&schema]).await?.is_none() {
            client.batch_execute(SCHEMA).await?;
            let insert = "INSERT INTO state (version, bank) VALUES ($1, $2)";
            client.execute(insert, &[&FIRST_VERSION, &self.bank.as_str()]).await?;
        }
        for (table, statements) in ADDITIONS {
            let select = "SELECT 1 FROM pg_tables WHERE schemaname = $1 AND tablename = $2";
            if client.query_opt(select, &[&schema, &table]).await?.is_none() {
                client.batch_execute(statements).await?;
            }
        }
        client.batch_execute("COMMIT").await
    }
}

impl Pool {
    pub(super) fn new(server: Arc<Server>) -> Self {
        Self {
            server,
            idle: Mutex::default(),
            permits: Semaphore::new(CONNECTIONS_MAX),
            #[cfg(test)]
            executed: std::sync::atomic::AtomicUsize::new(0),
        }
    }

    pub(super) async fn session(&self) -> Result<Session<'_>, Fault> {
        let permit = tokio::time::timeout(TIMEOUT, self.permits.acquire()).await;
        let _permit = permit.ok().and_then(Result::ok).ok_or_else(timed_out)?;
        let connection = match self.take_idle() {
            Some(connection) => connection,
            None => self.server.connect().await?,
        };
        Ok(Session { pool: self, connection, _permit })
    }

    fn take_idle(&self) -> Option<Connection> {
        let mut idle = self.idle.lock().unwrap_or_else(PoisonError::into_inner);
        idle.retain(|connection| !connection.client.is_closed());
        idle.pop()
    }

    /// Runs one statement in a transaction of its own.
    pub(super) async fn query(&self, sql: &'static str, parameters: Parameters<'_>) -> Result<Vec<Row>, Fault> {
        let mut session = self.session().await?;
        let rows = session.query(sql, parameters).await?;
        session.release();
        Ok(rows)
    }
}

impl Session<'_> {
    /// Runs a statement. Its text is a constant, so users' text can reach the server only as a parameter.
    pub(super) async fn query(&mut self, sql: &'static str, parameters: Parameters<'_>) -> Result<Vec<Row>, Fault> {
        #[cfg(test)]
        self.pool.executed.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
        let Connection { client, statements, .. } = &mut self.connection;
        let statement = match statements.get(sql).cloned() {
            Some(statement) => statement,
            None => {
                let statement = in_time(client.prepare(sql)).await?;
                statements.insert(sql, statement.clone());
                statement
            }
        };
        in_time(client.query(&statement, parameters)).await
    }

    /// Returns the connection, which has no open transaction, to its pool.
    pub(super) fn release(self) {
        self.pool.idle.lock().unwrap_or_else(PoisonError::into_inner).push(self.connection);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_database_on_another_machine_needs_a_certificate_authority() {
        let server = |keys: &str| Server::new(&toml::from_str(keys).unwrap(), Path::new("."), "AB".parse().unwrap());
        for url in ["host=127.0.0.1", "host=/run/postgresql", "postgresql://localhost/gateway"] {
            assert_eq!(server(&format!("url = '{url}'")).err(), None, "{url}");
        }
        for (keys, expected) in [
            ("url = 'host=db.example'", "set `database.ca`"),
            ("url = 'host=localhost,db.example sslmode=disable'", "set `database.ca`"),
            ("url = 'host=localhost hostaddr=192.0.2.1'", "set `database.ca`"),
            ("url = 'host=localhost sslmode=require'", "set `database.ca`"),
            ("url = 'host=db.example'\nca = 'missing.pem'", "missing.pem"),
            ("url = 'dbname=gateway'", "no host"),
            ("url = 'host=localhost'\nschema = 'a\"; DROP'", "`database.schema`"),
        ] {
            let error = server(keys).err().unwrap();
            assert!(error.contains(expected), "{keys}: {error}");
        }
    }
}

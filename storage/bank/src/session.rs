//! A connection to either database, and the values that SQL takes and gives.

use std::cell::RefCell;
use std::str::FromStr;
use std::sync::LazyLock;
use std::time::Duration;
use syndic_api_schema::number::Whole;
use tokio::runtime::{Builder, Runtime};
use tokio_postgres::types::{ToSql, Type};

/// The most rows of a page.
pub const PAGE_LENGTH: usize = 100;
/// How long a statement, or the wait for another writer, may take.
pub(crate) const PATIENCE: Duration = Duration::from_secs(10);
/// The most rows of one `INSERT`.
const ROWS_AT_ONCE: usize = 500;
/// Sorts after every other text in a key.
pub(crate) const LAST: &str = "\u{10ffff}";

/// Why the store cannot be used. It never quotes a row.
#[derive(Debug, Clone, thiserror::Error)]
#[error("{0}")]
pub struct Error(pub String);

impl From<rusqlite::Error> for Error {
    fn from(error: rusqlite::Error) -> Self {
        Self(format!("SQLite: {error}"))
    }
}

impl From<std::io::Error> for Error {
    fn from(error: std::io::Error) -> Self {
        Self(error.to_string())
    }
}

impl From<serde_json::Error> for Error {
    fn from(_: serde_json::Error) -> Self {
        damaged()
    }
}

impl From<tokio_postgres::Error> for Error {
    fn from(error: tokio_postgres::Error) -> Self {
        Self(match error.as_db_error() {
            Some(error) => format!("PostgreSQL: {} (SQLSTATE {})", error.message(), error.code().code()),
            None => syndic_postgres::with_causes("PostgreSQL", &error),
        })
    }
}

pub(crate) fn damaged() -> Error {
    Error("a row is damaged, or was changed by another program".to_owned())
}

/// Some rows, and the cursor after them if more may follow.
pub type Page<T> = (Vec<T>, Option<String>);

#[derive(Debug, Clone)]
pub(crate) enum Value {
    Number(i64),
    Text(String),
}

impl From<u64> for Value {
    fn from(number: u64) -> Self {
        Self::Number(number.try_into().unwrap_or(i64::MAX))
    }
}

impl From<Option<Whole>> for Value {
    fn from(number: Option<Whole>) -> Self {
        number.unwrap_or_default().0.into()
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        // PostgreSQL has no NUL.
        Self::Text(text.replace('\0', "\u{fffd}"))
    }
}

impl From<&String> for Value {
    fn from(text: &String) -> Self {
        text.as_str().into()
    }
}

impl From<&Option<String>> for Value {
    fn from(text: &Option<String>) -> Self {
        text.as_deref().unwrap_or_default().into()
    }
}

macro_rules! values {
    ($($value:expr),* $(,)?) => { Vec::<$crate::session::Value>::from([$($value.into()),*]) };
}
pub(crate) use values;

/// A row, which is read from left to right.
pub(crate) struct Row(pub(crate) std::vec::IntoIter<Value>);

impl Row {
    pub(crate) fn text(&mut self) -> Result<String, Error> {
        if let Some(Value::Text(text)) = self.0.next() { Ok(text) } else { Err(damaged()) }
    }

    pub(crate) fn number(&mut self) -> Result<u64, Error> {
        if let Some(Value::Number(number)) = self.0.next() { Ok(number.unsigned_abs()) } else { Err(damaged()) }
    }

    pub(crate) fn parsed<T: FromStr>(&mut self) -> Result<T, Error> {
        self.optional()?.ok_or_else(damaged)
    }

    pub(crate) fn optional<T: FromStr>(&mut self) -> Result<Option<T>, Error> {
        Some(self.text()?).filter(|text| !text.is_empty()).map(|text| text.parse().map_err(|_| damaged())).transpose()
    }

    pub(crate) fn time(&mut self) -> Result<Option<Whole>, Error> {
        Ok(Some(self.number()?).filter(|time| *time > 0).map(Whole))
    }
}

pub(crate) fn place(time: u64, id: &str) -> String {
    format!("{time:020}.{id}")
}

/// PostgreSQL's connections have a thread of their own, so that commands need no runtime.
pub(crate) fn runtime() -> Result<&'static Runtime, Error> {
    static RUNTIME: LazyLock<Result<Runtime, Error>> = LazyLock::new(|| {
        Ok(Builder::new_multi_thread().worker_threads(1).thread_name("postgres").enable_all().build()?)
    });
    RUNTIME.as_ref().map_err(Error::clone)
}

/// Waits for PostgreSQL.
fn block_on<T, E: Into<Error>>(step: impl Future<Output = Result<T, E>>) -> Result<T, Error> {
    let result = runtime()?.block_on(async { tokio::time::timeout(PATIENCE, step).await });
    let late = |_| Error(format!("PostgreSQL did not answer within {} seconds", PATIENCE.as_secs()));
    result.map_err(late)?.map_err(Into::into)
}

pub(crate) enum Connection {
    Embedded(rusqlite::Connection),
    Postgres { client: tokio_postgres::Client, _driver: syndic_postgres::Driver },
}

/// An open connection. The other modules add the operations on each kind of record.
pub struct Session(pub(crate) Connection, RefCell<Vec<String>>);

impl Session {
    pub(crate) fn new(connection: Connection) -> Self {
        Self(connection, RefCell::default())
    }

    /// Notes that this transaction records something that nobody could rebuild from the chain. The description tells an
    /// operator what a restored database has lost, and must have no personal data beyond an account or a reference.
    pub fn note_change(&self, description: String) {
        self.1.borrow_mut().push(description);
    }

    pub(crate) fn take_changes(&self) -> Vec<String> {
        self.1.take()
    }

    pub(crate) fn script(&self, sql: &str) -> Result<(), Error> {
        match &self.0 {
            Connection::Embedded(connection) => Ok(connection.execute_batch(sql)?),
            Connection::Postgres { client, .. } => block_on(client.batch_execute(sql)),
        }
    }

    /// Runs a statement whose parameters are `$1`, `$2` and so on.
    pub(crate) fn rows(&self, sql: &str, values: &[Value]) -> Result<Vec<Vec<Value>>, Error> {
        match &self.0 {
            Connection::Embedded(connection) => embedded_rows(connection, sql, values),
            Connection::Postgres { client, .. } => postgres_rows(client, sql, values),
        }
    }

    pub(crate) fn run(&self, sql: &str, values: Vec<Value>) -> Result<(), Error> {
        self.rows(sql, &values).map(drop)
    }

    pub(crate) fn all<T>(
        &self,
        sql: &str,
        values: Vec<Value>,
        read: impl Fn(&mut Row) -> Result<T, Error>,
    ) -> Result<Vec<T>, Error> {
        self.rows(sql, &values)?.into_iter().map(|row| read(&mut Row(row.into_iter()))).collect()
    }

    pub(crate) fn count(&self, rows: &str, values: Vec<Value>) -> Result<u64, Error> {
        self.all(&format!("SELECT count(*) FROM {rows}"), values, Row::number)?.pop().ok_or_else(damaged)
    }

    /// The first page of an ordered query. Its last column is the cursor, which `read` leaves.
    pub(crate) fn page<T>(
        &self,
        sql: &str,
        values: Vec<Value>,
        read: impl Fn(&mut Row) -> Result<T, Error>,
    ) -> Result<Page<T>, Error> {
        let mut rows =
            self.all(&format!("{sql} LIMIT {}", PAGE_LENGTH + 1), values, |row| Ok((read(row)?, row.text()?)))?;
        let has_more = rows.len() > PAGE_LENGTH;
        rows.truncate(PAGE_LENGTH);
        let next = rows.last().filter(|_| has_more).map(|(_, cursor)| cursor.clone());
        Ok((rows.into_iter().map(|(row, _)| row).collect(), next))
    }

    /// Inserts whole rows. `conflict` continues `ON CONFLICT`.
    pub(crate) fn insert(&self, table: &str, rows: &[Vec<Value>], conflict: &str) -> Result<(), Error> {
        for some in rows.chunks(ROWS_AT_ONCE) {
            let tuples =
                Vec::from_iter(some.iter().enumerate().map(|(index, row)| parameters(index * row.len(), row.len())));
            self.run(
                &format!("INSERT INTO {table} VALUES {} ON CONFLICT {conflict}", tuples.join(",")),
                some.concat(),
            )?;
        }
        Ok(())
    }

    /// Inserts a row, unless its key exists.
    pub(crate) fn add(&self, table: &str, row: Vec<Value>) -> Result<(), Error> {
        self.insert(table, &[row], "DO NOTHING")
    }

    /// A value that all machines share; empty if it is not set.
    pub fn setting(&self, name: &str) -> Result<String, Error> {
        Ok(self.all("SELECT value FROM settings WHERE name = $1", values![name], Row::text)?.pop().unwrap_or_default())
    }

    /// The rest of the name, and the value, of each setting whose name begins with a prefix.
    pub fn settings(&self, prefix: &str) -> Result<Vec<(String, String)>, Error> {
        let sql = "SELECT * FROM settings WHERE name >= $1 AND name < $2 ORDER BY name";
        self.all(sql, values![prefix, &format!("{prefix}{LAST}")], |row| {
            Ok((row.text()?.strip_prefix(prefix).unwrap_or_default().to_owned(), row.text()?))
        })
    }

    /// Deletes a setting.
    pub fn unset(&self, name: &str) -> Result<(), Error> {
        self.run("DELETE FROM settings WHERE name = $1", values![name])
    }

    /// Sets a value that all machines share.
    pub fn set(&self, name: &str, value: &str) -> Result<(), Error> {
        self.insert("settings", &[values![name, value]], "(name) DO UPDATE SET value = excluded.value")
    }
}

/// A list such as `($3,$4)`.
pub(crate) fn parameters(after: usize, count: usize) -> String {
    format!("({})", Vec::from_iter((1..=count).map(|number| format!("${}", after + number))).join(","))
}

fn embedded_rows(connection: &rusqlite::Connection, sql: &str, values: &[Value]) -> Result<Vec<Vec<Value>>, Error> {
    // SQLite takes quadratic time for numbered parameters, and those of an insertion are in order.
    let sql = if sql.starts_with("INSERT") {
        Vec::from_iter(sql.split('$').map(|part| part.trim_start_matches(|each: char| each.is_ascii_digit()))).join("?")
    } else {
        sql.replace('$', "?")
    };
    let mut statement = connection.prepare(&sql)?;
    let width = statement.column_count();
    let bound = values.iter().map(|value| -> &dyn rusqlite::ToSql {
        match value {
            Value::Number(number) => number,
            Value::Text(text) => text,
        }
    });
    let rows = statement.query_map(rusqlite::params_from_iter(bound), |row| {
        (0..width).map(|index| row.get(index).map(Value::Text).or_else(|_| row.get(index).map(Value::Number))).collect()
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

fn postgres_rows(client: &tokio_postgres::Client, sql: &str, values: &[Value]) -> Result<Vec<Vec<Value>>, Error> {
    let bound = values.iter().map(|value| -> (&(dyn ToSql + Sync), Type) {
        match value {
            Value::Number(number) => (number, Type::INT8),
            Value::Text(text) => (text, Type::TEXT),
        }
    });
    let read = |row: &tokio_postgres::Row| -> Result<Vec<Value>, tokio_postgres::Error> {
        let cell = |index| row.try_get(index).map(Value::Text).or_else(|_| row.try_get(index).map(Value::Number));
        (0..row.len()).map(cell).collect()
    };
    Ok(block_on(client.query_typed(sql, &Vec::from_iter(bound)))?.iter().map(read).collect::<Result<_, _>>()?)
}

//! Preparing a connection for the mirror: checking the database, creating the tables, and reading the cursor.

use super::in_time;
use crate::cursor::Position;
use crate::error::Error;
use tokio_postgres::Client;

/// The statements that create the tables.
pub(crate) const SCHEMA: &str = include_str!("../../../schema.sql");
/// The `version` in the table `cursor`.
const SCHEMA_VERSION: i32 = 1;
/// The time-outs release this session's locks if its host dies. At a stricter isolation level, the bridge that loses
/// the race for the cursor would get an error instead of an update of no rows.
const SETTINGS: &str = "SET idle_in_transaction_session_timeout = '60s'; SET tcp_keepalives_idle = 30;
    SET tcp_keepalives_interval = 10; SET tcp_keepalives_count = 3;
    SET default_transaction_isolation = 'read committed'";

/// Refuses an unsuitable database, and applies the session's settings.
pub(super) async fn prepare(database: &Client, schema: &str) -> Result<(), Error> {
    let select = "SELECT current_database()::text, current_setting('server_encoding'),
        current_setting('transaction_read_only') = 'on'";
    let (name, encoding, is_read_only): (String, String, bool) = in_time(async {
        let row = database.query_one(select, &[]).await?;
        Ok((row.try_get(0)?, row.try_get(1)?, row.try_get(2)?))
    })
    .await?;
    in_time(database.batch_execute(&format!("SET search_path = \"{schema}\"; {SETTINGS}"))).await?;
    check(&name, &encoding, is_read_only, has_tables(database).await?)
}

fn check(name: &str, encoding: &str, is_read_only: bool, has_mirror: bool) -> Result<(), Error> {
    // SQL_ASCII stores any bytes unchanged.
    if !["UTF8", "SQL_ASCII"].contains(&encoding) {
        let risk = format!(
            "the database {name} has the encoding {encoding}, so one payment with other characters would stop the \
             mirror. Set `url` to a database made with CREATE DATABASE … ENCODING 'UTF8' TEMPLATE template0"
        );
        if !has_mirror {
            return Err(Error::permanent(risk));
        }
        tracing::warn!("{risk}");
    }
    // A failover can end this, so the sink keeps trying.
    if is_read_only {
        return Err(Error::new(format!(
            "the database {name} is read-only: set `url` to the primary server, or list all servers and add \
             target_session_attrs=read-write"
        )));
    }
    Ok(())
}

async fn has_tables(database: &Client) -> Result<bool, Error> {
    in_time(async { database.query_one("SELECT to_regclass('balances') IS NOT NULL", &[]).await?.try_get(0) }).await
}

/// The mirror's position; none until the first copy of the accounts is complete.
pub(super) async fn position(database: &Client) -> Result<Option<Position>, Error> {
    if !has_tables(database).await? {
        return Ok(None);
    }
    let read = async {
        let row = database.query_opt("SELECT chain, cursor, version FROM cursor", &[]).await?;
        row.map(|row| Ok((Position { chain: row.try_get(0)?, cursor: row.try_get(1)? }, row.try_get(2)?))).transpose()
    };
    let (position, version): (Option<Position>, Option<i32>) = in_time(read).await?.unzip();
    match version {
        Some(version) if version != SCHEMA_VERSION => {
            Err(Error::permanent(format!("the mirror's tables have version {version}: upgrade the bridge")))
        }
        _ => Ok(position),
    }
}

/// Takes the right to create the tables and to make the first copy, unless another bridge has it.
pub(super) async fn try_lock(database: &Client, schema: &str) -> Result<bool, Error> {
    let lock = "SELECT pg_try_advisory_lock(hashtext('syndic-bridge'), hashtext($1::text))";
    in_time(async { database.query_one(lock, &[&schema]).await?.try_get(0) }).await
}

pub(super) async fn unlock(database: &Client) -> Result<(), Error> {
    in_time(database.batch_execute("SELECT pg_advisory_unlock_all()")).await
}

pub(super) async fn create_tables(database: &Client, schema: &str) -> Result<(), Error> {
    // Even with IF NOT EXISTS, creating needs privileges that a role with a prepared schema may lack.
    let found = in_time(database.query_opt("SELECT 1 FROM pg_namespace WHERE nspname = $1", &[&schema])).await?;
    if found.is_none() {
        in_time(database.batch_execute(&format!("CREATE SCHEMA IF NOT EXISTS \"{schema}\""))).await?;
    }
    if !has_tables(database).await? {
        in_time(database.batch_execute(SCHEMA)).await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::error::Remedy;

    #[test]
    fn a_database_must_store_every_text_and_accept_writes() {
        let remedy =
            |encoding, is_read_only| check("reports", encoding, is_read_only, false).err().map(|error| error.remedy());
        assert_eq!([remedy("UTF8", false), remedy("SQL_ASCII", false)], [None; 2]);
        assert_eq!([remedy("LATIN1", false), remedy("WIN1250", true)], [Some(Remedy::Stop); 2]);
        assert_eq!(remedy("UTF8", true), Some(Remedy::Retry));
    }

    #[test]
    fn an_existing_mirror_continues_in_any_encoding() {
        assert!(check("reports", "LATIN1", false, true).is_ok());
        assert_eq!(check("reports", "LATIN1", true, true).err().map(|error| error.remedy()), Some(Remedy::Retry));
    }
}

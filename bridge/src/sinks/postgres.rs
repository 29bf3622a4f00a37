//! The PostgreSQL mirror. Rows and cursor are written in one transaction, so each event takes effect exactly once.
//!
//! That transaction moves the cursor only from the value that the bridge last saw. Of several bridges, those that lose
//! this race stand by for as long as the cursor keeps moving.

mod directory;
mod rows;
mod setup;

use super::{STANDBY_INTERVAL, Sink};
use crate::config::PostgresConfig;
use crate::cursor::Position;
use crate::error::{Context, Error};
use crate::metrics::Progress;
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_client::api::event::EventWithActions;
use syndic_client::client::Client;
use syndic_postgres::{Driver, Server, Settings};
use tokio::time::Instant;

pub(crate) use setup::SCHEMA;

/// A standby takes over when the cursor has not moved for so long.
const TAKEOVER: Duration = Duration::from_secs(10);
/// How long the database may take for one step before the connection is given up.
const PATIENCE: Duration = Duration::from_secs(60);

pub(crate) struct Mirror {
    server: Server,
    schema: String,
    session: Option<Session>,
    /// Whether another bridge has moved the cursor.
    is_standby: bool,
}

struct Session {
    database: tokio_postgres::Client,
    /// The cursor that the database should have.
    cursor: String,
    /// The assets that were written in this session.
    assets: BTreeSet<String>,
    _driver: Driver,
}

async fn in_time<T>(step: impl Future<Output = Result<T, tokio_postgres::Error>>) -> Result<T, Error> {
    let late = |_| Error::new(format!("PostgreSQL did not answer within {} seconds", PATIENCE.as_secs()));
    tokio::time::timeout(PATIENCE, step).await.map_err(late)?.context("PostgreSQL")
}

/// Returns when the cursor has stopped moving, whatever has happened to the active bridge.
async fn watch(database: &tokio_postgres::Client, progress: &Progress) -> Result<(), Error> {
    let (mut seen, mut moved_at) = (None, Instant::now());
    loop {
        let position = setup::position(database).await?;
        progress.stands_by(position.as_ref().map_or(0, Position::height));
        if position != seen {
            (seen, moved_at) = (position, Instant::now());
        } else if moved_at.elapsed() >= TAKEOVER {
            return Ok(());
        }
        tokio::time::sleep(STANDBY_INTERVAL).await;
    }
}

/// The mirror's position. If there is none, the tables exist and this session has the lock for the first copy.
async fn position_or_lock(
    database: &tokio_postgres::Client,
    schema: &str,
    progress: &Progress,
) -> Result<Option<Position>, Error> {
    let mut has_lock = false;
    loop {
        // Read again with the lock, because its last holder may have just finished the copy.
        if let Some(position) = setup::position(database).await? {
            return setup::unlock(database).await.map(|()| Some(position));
        }
        if has_lock {
            return setup::create_tables(database, schema).await.map(|()| None);
        }
        has_lock = setup::try_lock(database, schema).await?;
        if !has_lock {
            progress.stands_by(0);
            tokio::time::sleep(STANDBY_INTERVAL).await;
        }
    }
}

impl Mirror {
    pub(crate) fn new(config: &PostgresConfig) -> Result<Self, Error> {
        Self::configured(config).context(format_args!("postgres {}", config.name))
    }

    fn configured(config: &PostgresConfig) -> Result<Self, Error> {
        let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_';
        if !(1..=63).contains(&config.schema.len()) || !config.schema.bytes().all(is_plain) {
            return Err(Error::new("`schema` must be 1 to 63 of a-z, 0-9 and _"));
        }
        let server = Server::new(&Settings {
            key: "url",
            text: &config.url,
            ca: config.ca.as_deref(),
            password_file: config.password_file.as_deref(),
            directory: &config.directory,
            application: "syndic-bridge",
            needs_tls: false,
        })?;
        Ok(Self { server, schema: config.schema.clone(), session: None, is_standby: false })
    }

    fn session(&mut self) -> Result<&mut Session, Error> {
        self.session.as_mut().ok_or_else(|| Error::new("not connected to PostgreSQL"))
    }
}

impl Sink for Mirror {
    const BATCH_MAX: usize = 10_000;

    async fn resume(&mut self, progress: &Progress) -> Result<Option<Position>, Error> {
        let (database, _driver) = self.server.connect(PATIENCE).await?;
        setup::prepare(&database, &self.schema).await?;
        if self.is_standby {
            watch(&database, progress).await?;
            self.is_standby = false;
        }
        let position = position_or_lock(&database, &self.schema, progress).await?;
        let cursor = position.as_ref().map(|position| position.cursor.clone()).unwrap_or_default();
        self.session = Some(Session { database, cursor, assets: BTreeSet::new(), _driver });
        Ok(position)
    }

    fn disconnect(&mut self) {
        self.session = None;
    }

    /// Copies today's accounts and balances first, because no event reports those that never change.
    async fn begin(&mut self, at: &Position, node: &Client, progress: &Progress) -> Result<(), Error> {
        let session = self.session()?;
        // A copy that was interrupted may have left balances that have since become zero.
        in_time(session.database.batch_execute("DELETE FROM balances")).await?;
        directory::copy_all(&session.database, node, &progress.name).await?;
        let insert = "INSERT INTO cursor (chain, cursor, height) VALUES ($1, $2, $3)";
        in_time(session.database.execute(insert, &[&at.chain, &at.cursor, &at.height()])).await?;
        session.cursor.clone_from(&at.cursor);
        setup::unlock(&session.database).await
    }

    async fn deliver(
        &mut self,
        events: &[EventWithActions],
        last: &Position,
        node: &Client,
        progress: &Progress,
    ) -> Result<(), Error> {
        let session = self.session()?;
        let accounts = directory::changed_accounts(node, events).await?;
        directory::copy_unknown(&session.database, node, events, &accounts).await?;
        let assets = directory::new_assets(node, events, &mut session.assets).await?;
        let write = async {
            let transaction = session.database.transaction().await?;
            let advance = "UPDATE cursor SET cursor = $1, height = $2 WHERE cursor = $3";
            if transaction.execute(advance, &[&last.cursor, &last.height(), &session.cursor]).await? != 1 {
                return Ok(None);
            }
            rows::write_assets(&transaction, &assets).await?;
            rows::write_accounts(&transaction, &accounts).await?;
            let postings = rows::write_events(&transaction, events).await?;
            transaction.commit().await.map(|()| Some(postings))
        };
        let Some(postings) = in_time(write).await? else {
            self.is_standby = true;
            return Err(Error::superseded());
        };
        progress.delivered.inc_by(postings);
        session.cursor.clone_from(&last.cursor);
        Ok(())
    }
}

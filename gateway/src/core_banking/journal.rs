//! The hash chain that orders all writes. Writers take turns, so its positions have no gaps and become visible in order.

use super::batch::Batch;
use super::database::{Parameters, Pool, Session, column};
use crate::books::{Mark, Position};
use crate::fault::Fault;
use tokio_postgres::Row;

const LAST: &str = "SELECT position, digest FROM journal WHERE position <= $1 ORDER BY position DESC LIMIT 1";

/// An SQL transaction that holds the right to write. It is rolled back unless it is committed.
pub(super) struct Write<'a> {
    session: Session<'a>,
    position: i64,
    digest: Vec<u8>,
    /// The positions and digests that this transaction adds.
    added: (Vec<i64>, Vec<Vec<u8>>),
    pub(super) batch: Batch,
    /// Whether the inbox was closed to new UETRs when this transaction began.
    pub(super) awaits_rejections: bool,
    /// The line version to which the tables were [upgraded](super::database::UPGRADE).
    pub(super) version: u8,
    /// How many amounts it credits to the suspense account.
    pub(super) suspense_credits: u64,
}

/// A position as SQL has it. One that is too large is beyond every entry.
pub(super) fn number(position: Position) -> i64 {
    i64::try_from(position.0).unwrap_or(i64::MAX)
}

fn mark(position: i64, digest: &[u8]) -> Mark {
    let position = Position(u128::from(position.unsigned_abs()));
    Mark { position, check: digest.first_chunk().copied().unwrap_or_default() }
}

/// The mark in a row whose first two columns are a position and its digest.
pub(super) fn mark_in(row: &Row) -> Result<Mark, Fault> {
    Ok(mark(column(row, 0)?, column(row, 1)?))
}

fn first(rows: &[Row]) -> Result<&Row, Fault> {
    rows.first().ok_or_else(|| Fault::stopped("rows were deleted from the table journal"))
}

/// The last entry, or the last one up to a position.
pub(super) async fn last(pool: &Pool, until: Option<Position>) -> Result<Mark, Fault> {
    let rows = pool.query(LAST, &[&until.map_or(i64::MAX, number)]).await?;
    mark_in(first(&rows)?)
}

/// How the journal differs from one that contains a mark, if it does.
pub(super) async fn difference(pool: &Pool, expected: Mark) -> Result<Option<String>, Fault> {
    Ok(compare(last(pool, Some(expected.position)).await?, expected))
}

/// `found` is the last entry up to the expected one.
fn compare(found: Mark, expected: Mark) -> Option<String> {
    let (has, had) = (found.position.0, expected.position.0);
    if has < had {
        Some(format!("its journal ends at entry {has}, but had reached entry {had}"))
    } else if found.check != expected.check {
        let (is, was) = (hex::encode(found.check), hex::encode(expected.check));
        Some(format!("entry {had} of its journal has the digest {is}, but had {was}"))
    } else {
        None
    }
}

impl<'a> Write<'a> {
    pub(super) async fn begin(pool: &'a Pool) -> Result<Self, Fault> {
        let mut session = pool.session().await?;
        session.query("BEGIN", &[]).await?;
        let select = "SELECT coalesce(to_jsonb(state)->>'schema_version', '1')::integer, awaits_rejections
            FROM state FOR UPDATE";
        let state = session.query(select, &[]).await?;
        let state = state.first().ok_or_else(|| Fault::stopped("the row of the table state was deleted"))?;
        let version = u8::try_from(column::<i32>(state, 0)?).map_err(Fault::stopped)?;
        let awaits_rejections = column(state, 1)?;
        let rows = session.query(LAST, &[&i64::MAX]).await?;
        let row = first(&rows)?;
        let (position, digest) = (column(row, 0)?, column(row, 1)?);
        Ok(Self {
            session,
            position,
            digest,
            added: (Vec::new(), Vec::new()),
            batch: Batch::default(),
            awaits_rejections,
            version,
            suspense_credits: 0,
        })
    }

    /// Runs a statement, which does not see the changes that wait in the batch.
    pub(super) async fn query(&mut self, sql: &'static str, parameters: Parameters<'_>) -> Result<Vec<Row>, Fault> {
        self.session.query(sql, parameters).await
    }

    /// Like [`difference`], but for the very database that this transaction writes to.
    pub(super) async fn difference(&mut self, expected: Mark) -> Result<Option<String>, Fault> {
        if mark(self.position, &self.digest) == expected {
            return Ok(None);
        }
        let rows = self.query(LAST, &[&number(expected.position)]).await?;
        Ok(compare(mark_in(first(&rows)?)?, expected))
    }

    /// Adds an entry that commits to a kind of write and its content, and returns its position.
    pub(super) fn append(&mut self, kind: &str, content: &[&[u8]]) -> i64 {
        let mut hasher = blake3::Hasher::new_derive_key("syndic 2026 core banking journal v1");
        for part in [self.digest.as_slice(), kind.as_bytes()].iter().chain(content) {
            hasher.update(&(part.len() as u64).to_be_bytes()).update(part);
        }
        self.position += 1;
        self.digest = hasher.finalize().as_bytes().to_vec();
        self.added.0.push(self.position);
        self.added.1.push(self.digest.clone());
        self.position
    }

    /// Commits, and returns the end of the journal.
    pub(super) async fn commit(mut self) -> Result<Mark, Fault> {
        self.flush().await?;
        let Self { mut session, position, digest, added: (positions, digests), .. } = self;
        if !positions.is_empty() {
            let insert = "INSERT INTO journal SELECT * FROM unnest($1::bigint[], $2::bytea[])";
            session.query(insert, &[&positions, &digests]).await?;
        }
        session.query("COMMIT", &[]).await?;
        session.release();
        Ok(mark(position, &digest))
    }
}

//! Whether the database is the bank's store, with every change that this machine or its neighbours have seen in it.
//!
//! - Each write transaction checks that first. Reads go on, and their callers mark the answers.
//! - The machine recalls its position before it reads the store's, so a concurrent write is never taken for a rollback.
//! - An embedded store shares its disk with that memory, so it has no position.

use crate::memory::{Missing, now};
use crate::position::{Mismatch, Position};
use crate::session::{Error, Session};
use crate::store::{ACCEPT, Store, lock};
use serde::{Deserialize, Serialize};
use std::path::PathBuf;
use std::time::{Duration, Instant};
use syndic_types::numbers::Timestamp;

/// Release 0.4.0 counted no changes, so all its records count as one change under this name.
const EARLIER_RELEASE: &str = "0.4.0";

/// How long the other machines get to notice a restore, before `accept` believes that they use another database.
const NOTICE_PATIENCE: Duration = Duration::from_secs(8);
const USED_ELSEWHERE: &str = "this or another machine of the bank is using a database that has the changes which this one \
    lacks, or was in the last 30 seconds: correct `bank_database` here; to go on with this database instead, first set it on \
    all machines and restart them";

/// What a machine tells the bank's other machines about the store.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    position: Position,
    /// Whether the machine's database is that store.
    is_in_use: bool,
}

fn describe(mismatch: Mismatch) -> String {
    let fault = match mismatch {
        Mismatch::Older(count) => format!("lacks {count} of the bank's changes, so it is an older copy of the store"),
        Mismatch::Diverged(count) => {
            format!("lacks {count} of the bank's changes and has others, so the bank has written to two copies")
        }
        Mismatch::Replaced => "is a copy from before an operator accepted another one".to_owned(),
        Mismatch::Other => {
            "is not the store that the bank has used, or is a backup from before release 0.5.0".to_owned()
        }
    };
    format!(
        "the database {fault}: set `bank_database` to the same, current database on all machines, or restore a newer \
         backup; to go on with this database, run {ACCEPT}"
    )
}

impl Store {
    /// The store's position if the machine may write into it, and otherwise the reason.
    pub(crate) fn inspect(&self, session: &Session) -> Result<Result<Option<Position>, String>, Error> {
        let known = self.memory.recall()?.map(|known| known.position);
        session.check_complete()?;
        let found = session.position()?;
        if let Some(mismatch) = known.as_ref().and_then(|known| Position::mismatch_of(found.as_ref(), known)) {
            return Ok(Err(describe(mismatch)));
        }
        let is_rival = |other: &Position| {
            found.as_ref().is_none_or(|own| own.identity != other.identity && !own.supersedes(other))
        };
        if lock(&self.in_use_elsewhere).iter().any(is_rival) {
            return Ok(Err(format!(
                "another machine of the bank keeps its records in another database: set `bank_database` to the same \
                 database on all machines, and on those that change, run {ACCEPT}"
            )));
        }
        if let Some(found) = found.as_ref().filter(|found| known.as_ref() != Some(*found)) {
            self.memory.learn(found)?;
        }
        Ok(Ok(found))
    }

    /// The position from which a write transaction continues.
    pub(crate) fn position_for_writing(&self, session: &Session) -> Result<Position, Error> {
        if let Some(position) = self.inspect(session)?.map_err(Error)? {
            return Ok(position);
        }
        let mut position = Position::new()?;
        position.advance(EARLIER_RELEASE);
        session.set_position(&position)?;
        Ok(position)
    }

    /// Counts the changes that a transaction has noted, commits it, and remembers the new position.
    pub(crate) fn commit_at(&self, session: &Session, mut position: Position) -> Result<(), Error> {
        let descriptions = session.take_changes();
        if descriptions.is_empty() {
            return session.script("COMMIT");
        }
        let machine = match self.memory.recall()? {
            Some(known) => known.machine,
            None => self.memory.learn(&Position::new()?)?.machine,
        };
        let changes = Vec::from_iter(descriptions.into_iter().map(|text| (position.advance(&machine), text)));
        session.set_position(&position)?;
        session.script("COMMIT")?;
        self.memory.learn(&position)?;
        self.memory.log(&machine, &changes);
        Ok(())
    }

    /// Why the store may lack records that the bank had, and what to do.
    pub fn doubt(&self) -> Result<Option<String>, Error> {
        if self.is_shared() {
            return self.read(|session| Ok(self.inspect(session)?.err()));
        }
        Ok(self.memory.recall()?.filter(|known| known.position.has_history()).map(|_| {
            format!(
                "this machine has kept the bank's records in PostgreSQL, but `bank_database` is not set: set it again and \
                 restart; to go on without those records, run {ACCEPT}"
            )
        }))
    }

    /// What to tell the bank's other machines. `is_in_use` says whether the last check of the store succeeded.
    pub fn claim(&self, is_in_use: bool) -> Result<Option<Claim>, Error> {
        Ok(self.memory.recall()?.map(|known| Claim { position: known.position, is_in_use }))
    }

    /// Takes the claims of all connected machines of the bank.
    pub fn hear(&self, mut claims: Vec<Claim>) -> Result<(), Error> {
        claims.retain(|claim| claim.position.has_history());
        for claim in &claims {
            self.memory.learn(&claim.position)?;
        }
        let in_use = claims.into_iter().filter(|claim| claim.is_in_use).map(|claim| claim.position);
        *lock(&self.in_use_elsewhere) = in_use.collect();
        Ok(())
    }

    /// Records which stores work for this machine and its neighbours, so that no command accepts another copy beside them.
    pub fn save_claims(&self, is_in_use: bool, now: Timestamp) {
        let mut positions = lock(&self.in_use_elsewhere).clone();
        positions.extend(self.memory.recall().ok().flatten().filter(|_| is_in_use).map(|known| known.position));
        self.memory.save_in_use(&positions, now);
    }

    /// Whether this machine's node has just recorded that. Otherwise nothing shows what the other machines use.
    pub fn has_current_claims(&self) -> bool {
        self.memory.in_use().is_some()
    }

    /// Makes the database as it is the bank's store, for all machines. Returns what it lacks, or none if this machine had no
    /// doubt. A dry run changes nothing.
    pub fn accept(&self, is_dry_run: bool) -> Result<Option<Missing>, Error> {
        let doubt = self.doubt();
        let Some(known) = self.memory.recall()?.filter(|_| !matches!(doubt, Ok(None))) else {
            return doubt.map(|_| None);
        };
        if !self.is_shared() {
            let missing = self.memory.missing(&known.position, None);
            return if is_dry_run { Ok(()) } else { self.memory.forget() }.map(|()| Some(missing));
        }
        let deadline = Instant::now() + NOTICE_PATIENCE;
        let (session, is_empty, found) = loop {
            let session = self.begin_unchecked()?;
            let is_empty = self.is_empty(&session)?;
            let found = if is_empty { None } else { self.checked(&session)?.position()? };
            if self.memory.in_use().iter().flatten().all(|other| Position::mismatch_of(found.as_ref(), other).is_none())
            {
                break (session, is_empty, found);
            } else if Instant::now() >= deadline {
                return Err(Error(USED_ELSEWHERE.to_owned()));
            }
            drop(session);
            std::thread::sleep(Duration::from_millis(500));
        };
        let missing = self.memory.missing(&known.position, found.as_ref());
        if is_dry_run {
            return Ok(Some(missing));
        }
        if is_empty {
            self.create(&session)?;
        }
        let mut position = found.map_or_else(Position::new, Ok)?;
        position.accepted = now().max(position.accepted.max(known.position.accepted).saturating_add(1));
        if position.identity != known.position.identity {
            position.replaces = known.position.identity;
        }
        session.set_position(&position)?;
        session.script("COMMIT")?;
        self.memory.learn(&position)?;
        Ok(Some(missing))
    }

    /// The file that lists this machine's changes which accepted stores lacked, if there were any.
    pub fn missing_list(&self) -> Option<PathBuf> {
        self.memory.missing_list()
    }
}

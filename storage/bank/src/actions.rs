//! The log of staff actions, and the desk names of their keys. It has no personal data.

use crate::session::{Error, LAST, Page, Row, Session, Value, place, values};

/// An entry of the log.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Action {
    /// The height of its block; 0 if it is no transaction.
    pub height: u64,
    /// When it was taken.
    pub time: u64,
    /// Its kind.
    pub kind: String,
    /// The key or credential that took it.
    pub by: String,
    /// The transaction's id, or the account whose record it concerns.
    pub object: String,
    /// The transaction in the wire format, in hexadecimal.
    pub content: String,
}

impl Session {
    /// Logs an action. It is listed under its actor, and under other signers and accounts in `subjects`.
    pub fn log(&self, action: &Action, subjects: &[String]) -> Result<(), Error> {
        let Action { height, time, kind, by, object, content } = action;
        let place = place(*time, &format!("{object}.{kind}.{by}"));
        self.add("actions", values![&place, *height, *time, kind, by, object, content])?;
        let rows = Vec::from_iter(subjects.iter().chain([by]).map(|subject| values![subject, &place]));
        self.insert("action_subjects", &rows, "DO NOTHING")
    }

    /// All actions, or those of an account or a signer, newest first.
    pub fn actions(&self, subject: Option<&str>, after: Option<&str>) -> Result<Page<Action>, Error> {
        let rows = subject
            .map_or("actions s WHERE", |_| "action_subjects s JOIN actions USING (place) WHERE subject = $2 AND");
        let sql = format!(
            "SELECT height, time, kind, actor, object, content, s.place FROM {rows} s.place < $1 ORDER BY s.place DESC"
        );
        self.page(&sql, [after.unwrap_or(LAST)].into_iter().chain(subject).map(Value::from).collect(), |row| {
            let (height, time) = (row.number()?, row.number()?);
            Ok(Action { height, time, kind: row.text()?, by: row.text()?, object: row.text()?, content: row.text()? })
        })
    }

    /// Records the desk name that a key has from a time on.
    pub fn name_desk(&self, key: &str, time: u64, name: &str) -> Result<(), Error> {
        self.add("desks", values![key, time, name])
    }

    /// The desk name that a key had at a time.
    pub fn desk(&self, key: &str, time: u64) -> Result<Option<String>, Error> {
        let sql = "SELECT name FROM desks WHERE actor = $1 AND time <= $2 ORDER BY time DESC LIMIT 1";
        Ok(self.all(sql, values![key, time], Row::optional)?.pop().flatten())
    }
}

//! Customers' requests, with the outcomes that the ledger will forget.

use crate::session::{Error, LAST, Page, Row, Session, Value, damaged, values};

/// Requests that may be deleted: those that neither belong to a customer's record nor have led to a debit.
const DISPOSABLE: &str = "state < 2 AND NOT EXISTS (SELECT 1 FROM cases WHERE cases.reference = requests.reference)";
/// A request only moves on to a later state, or gains its outcome.
pub(crate) const IF_LATER: &str = "(reference) DO UPDATE SET account = excluded.account, state = excluded.state, \
    outcome = excluded.outcome WHERE excluded.state > requests.state OR (requests.outcome = '' AND excluded.outcome <> '')";

/// How far a request has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestState {
    /// No decision has been seen.
    Undecided,
    /// It is deleted at `kept_until`, like an undecided one.
    Declined,
    /// It is kept with the customer's record.
    Kept,
}

/// A stored request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Request {
    /// Its name on the ledger.
    pub reference: String,
    /// The time of its arrival in 20 digits, a dot, and its id.
    pub place: String,
    /// The account that it names, or that was opened for it.
    pub account: String,
    /// Requests of one class share a limit.
    pub class: String,
    /// The account or key that sent it.
    pub sender: String,
    /// When it expires.
    pub expires: u64,
    /// When it may be deleted.
    pub kept_until: u64,
    /// How far it has come.
    pub state: RequestState,
    /// The signed request, as release 0.3.0 wrote it to a file.
    pub document: String,
    /// The decided request as the API shows it; empty until that is known.
    pub outcome: String,
}

fn read(row: &mut Row) -> Result<Request, Error> {
    Ok(Request {
        reference: row.text()?,
        place: row.text()?,
        account: row.text()?,
        class: row.text()?,
        sender: row.text()?,
        expires: row.number()?,
        kept_until: row.number()?,
        state: match row.number()? {
            0 => RequestState::Undecided,
            1 => RequestState::Declined,
            2 => RequestState::Kept,
            _ => return Err(damaged()),
        },
        document: row.text()?,
        outcome: row.text()?,
    })
}

impl Session {
    /// Stores a request, or its decision, unless its customer was erased.
    pub fn put_request(&self, request: &Request) -> Result<(), Error> {
        let Request { reference, place, account, class, sender, expires, kept_until, state, document, outcome } =
            request;
        let row =
            values![reference, place, account, class, sender, *expires, *kept_until, *state as u64, document, outcome];
        let erased = "(SELECT 1 FROM erased_requests WHERE reference = $1
            UNION SELECT 1 FROM customers WHERE account = $2 AND erased > 0 AND $3 <> 'recovery') AS erased";
        if self.count(erased, values![reference, account, class])? > 0 {
            return self.run("DELETE FROM requests WHERE reference = $1", values![reference]);
        }
        self.insert("requests", &[row], IF_LATER)
    }

    /// Postpones the deletion of a request.
    pub fn keep_request(&self, reference: &str, until: u64) -> Result<(), Error> {
        self.run(
            "UPDATE requests SET kept_until = $2 WHERE reference = $1 AND kept_until < $2",
            values![reference, until],
        )
    }

    /// Files under an account the other sign-ups of the key for which it was opened.
    pub fn adopt_sign_ups(&self, account: &str) -> Result<(), Error> {
        let keys = "SELECT sender FROM requests WHERE account = $1 AND state = 2";
        self.run(
            &format!("UPDATE requests SET account = $1 WHERE account = '' AND sender IN ({keys})"),
            values![account],
        )
    }

    /// The request with a reference.
    pub fn request(&self, reference: &str) -> Result<Option<Request>, Error> {
        Ok(self.all("SELECT * FROM requests WHERE reference = $1", values![reference], read)?.pop())
    }

    /// Requests, newest first. With `open_at`, only the undecided ones that have not expired by then.
    pub fn requests(
        &self,
        account: Option<&str>,
        open_at: Option<u64>,
        after: Option<&str>,
    ) -> Result<Page<Request>, Error> {
        let mut values = values![after.unwrap_or(LAST), open_at.unwrap_or(0)];
        values.extend(account.map(Value::from));
        let (account, open) = (account.map_or("", |_| "AND account = $3"), open_at.map_or("", |_| "AND state = 0"));
        let sql = format!(
            "SELECT r.*, r.place FROM requests r WHERE place < $1 AND expires > $2 {account} {open} ORDER BY r.place DESC"
        );
        self.page(&sql, values, read)
    }

    /// How many requests of the same sender and of the same class are open, and how many in all are not kept for a customer.
    pub fn count_like(&self, request: &Request, now: u64) -> Result<[u64; 3], Error> {
        let open = |column: &str, value: &str| {
            self.count(&format!("requests WHERE state = 0 AND expires > $1 AND {column} = $2"), values![now, value])
        };
        Ok([
            open("sender", &request.sender)?,
            open("class", &request.class)?,
            self.count("requests WHERE state < 2", values![])?,
        ])
    }

    /// Makes room by deleting the oldest request that was declined or has expired. False if there is none.
    pub fn evict_request(&self, now: u64) -> Result<bool, Error> {
        let oldest = format!("SELECT min(place) FROM requests WHERE {DISPOSABLE} AND (state = 1 OR expires <= $1)");
        Ok(!self
            .rows(&format!("DELETE FROM requests WHERE place = ({oldest}) RETURNING place"), &values![now])?
            .is_empty())
    }

    /// Deletes the requests whose retention has ended.
    pub fn sweep_requests(&self, now: u64) -> Result<(), Error> {
        self.run(&format!("DELETE FROM requests WHERE {DISPOSABLE} AND kept_until <= $1"), values![now])
    }
}

//! Merging an embedded store into another store. It can be interrupted and repeated, and never undoes an erasure.

use crate::session::{Error, Row, Session, Value, values};
use crate::store::Store;
use crate::{customers, requests, tills};
use syndic_api_schema::bank_records::Customer;

/// The rows that one transaction merges.
const STEP: usize = 200;
/// The tables in the order of merging. `scanned` is last, because it says that the others are complete.
pub(crate) const TABLES: [&str; 11] = [
    "customers",
    "cases",
    "case_steps",
    "erased_requests",
    "requests",
    "actions",
    "action_subjects",
    "desks",
    "till_records",
    "revocations",
    "scanned",
];

fn combine(own: &mut Customer, other: &Customer) {
    if other.changed > own.changed || own.names.is_empty() {
        (own.names, own.contact, own.changed) = (other.names.clone(), other.contact.clone(), other.changed);
    }
    if own.listed_names.is_empty() {
        own.listed_names.clone_from(&other.listed_names);
    }
    (own.since, own.closed) = (own.since.or(other.since), own.closed.or(other.closed));
}

impl Session {
    fn merge(&self, table: &str, rows: &[Vec<Value>]) -> Result<(), Error> {
        let mut each = rows.iter().map(|row| Row(row.clone().into_iter()));
        match table {
            "customers" => {
                let all = each.map(|mut row| customers::read(&mut row)).collect::<Result<Vec<_>, _>>()?;
                let accounts = Vec::from_iter(all.iter().map(|customer| customer.account.0.to_string()));
                self.change_customers(&accounts, &|index, own| {
                    all.get(index).into_iter().for_each(|other| combine(own, other))
                })?;
                let mut erased =
                    accounts.iter().zip(&all).filter_map(|(account, other)| Some((account, other.erased?)));
                erased.try_for_each(|(account, time)| self.erase(account, time.0))
            }
            "cases" | "case_steps" => {
                self.insert(table, rows, "DO NOTHING")?;
                each.try_for_each(|mut row| self.review_case(&row.text()?))
            }
            "scanned" => each.try_for_each(|mut row| self.cover(row.number()?..row.number()?)),
            "requests" => self.insert(table, rows, requests::IF_LATER),
            "till_records" => self.insert(table, rows, tills::IF_LATER),
            _ => self.insert(table, rows, "DO NOTHING"),
        }
    }
}

impl Store {
    /// Adds all records of an embedded store, and returns their number. `progress` gets the number so far, and can stop it.
    pub fn merge(&self, source: &Self, progress: &mut dyn FnMut(usize) -> Result<(), Error>) -> Result<usize, Error> {
        let mut count = 0;
        source.read(|source| {
            self.check_owner(source)?;
            source.script("BEGIN")?;
            for table in TABLES {
                let mut after = Some(Value::Number(0));
                while let Some(last) = after.take() {
                    let mut rows = source.rows(
                        &format!("SELECT *, rowid FROM {table} WHERE rowid > $1 ORDER BY rowid LIMIT {STEP}"),
                        &[last],
                    )?;
                    rows.iter_mut().for_each(|row| after = row.pop());
                    self.write(|session| {
                        if !rows.is_empty() {
                            session.note_change(format!("{} rows of {table} from an embedded store", rows.len()));
                        }
                        session.merge(table, &rows)
                    })?;
                    count += rows.len();
                    progress(count)?;
                }
            }
            source.script("COMMIT")
        })?;
        let erased =
            self.read(|session| session.all("SELECT account FROM customers WHERE erased > 0", values![], Row::text))?;
        for some in erased.chunks(STEP) {
            self.write(|session| some.iter().try_for_each(|account| session.erase(account, 0)))?;
        }
        let erased = "DELETE FROM requests WHERE reference IN (SELECT reference FROM erased_requests)";
        self.write(|session| session.run(erased, values![]))?;
        Ok(count)
    }
}

//! Customers' records, and their erasure.

use crate::session::{Error, LAST, Row, Session, Value, parameters, values};
use crate::store::Store;
use crate::terms::terms_of;
use std::collections::BTreeMap;
use syndic_api_schema::bank_records::Customer;
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::AccountText;

/// The accounts that one transaction of an import changes.
const IMPORT_STEP: usize = 500;

pub(crate) fn read(row: &mut Row) -> Result<Customer, Error> {
    Ok(Customer {
        account: AccountText(row.parsed()?),
        names: serde_json::from_str(&row.text()?)?,
        listed_names: serde_json::from_str(&row.text()?)?,
        contact: row.optional()?,
        since: row.time()?,
        changed: row.time()?,
        closed: row.time()?,
        erased: row.time()?,
    })
}

fn blank(account: &str) -> Result<Customer, Error> {
    read(&mut Row(values![account, "[]", "[]", "", 0, 0, 0, 0].into_iter()))
}

impl Session {
    /// An account's record; an empty one if there is none.
    pub fn customer(&self, account: &str) -> Result<Customer, Error> {
        self.all("SELECT * FROM customers WHERE account = $1", values![account], read)?
            .pop()
            .map_or_else(|| blank(account), Ok)
    }

    /// Changes the records of distinct accounts. `change` also gets the account's index. An erased record stays as it is.
    pub fn change_customers(&self, accounts: &[String], change: &dyn Fn(usize, &mut Customer)) -> Result<(), Error> {
        let select = |keys: &[Value]| format!("WHERE account IN {}", parameters(0, keys.len()));
        let keys = Vec::from_iter(accounts.iter().map(Value::from));
        if keys.is_empty() {
            return Ok(());
        }
        let stored = self.all(&format!("SELECT * FROM customers {}", select(&keys)), keys, read)?;
        let mut stored = BTreeMap::from_iter(stored.into_iter().map(|each| (each.account.0.to_string(), each)));
        let (mut keys, mut rows, mut terms) = (Vec::new(), Vec::new(), Vec::new());
        for (index, account) in accounts.iter().enumerate() {
            let old = stored.remove(account).map_or_else(|| blank(account), Ok)?;
            let mut new = old.clone();
            change(index, &mut new);
            if new != old && old.erased.is_none() {
                let (names, listed) = (serde_json::to_string(&new.names)?, serde_json::to_string(&new.listed_names)?);
                keys.push(Value::from(account));
                rows.push(values![
                    account,
                    &names,
                    &listed,
                    &new.contact,
                    new.since,
                    new.changed,
                    new.closed,
                    new.erased
                ]);
                terms.extend(terms_of(&new).iter().map(|term| values![term, account]));
            }
        }
        for (table, rows) in [("customers", rows), ("name_terms", terms)].into_iter().filter(|_| !keys.is_empty()) {
            self.run(&format!("DELETE FROM {table} {}", select(&keys)), keys.clone())?;
            self.insert(table, &rows, "DO NOTHING")?;
        }
        Ok(())
    }

    /// Deletes an account's personal data. Its record stays as a tombstone, so that no merge or import brings the data back.
    pub fn erase(&self, account: &str, time: u64) -> Result<(), Error> {
        let erased = Customer { erased: Some(Whole(time)), ..blank(account)? };
        self.change_customers(&[account.to_owned()], &|_, own| {
            *own = Customer { closed: own.closed, ..erased.clone() }
        })?;
        self.adopt_sign_ups(account)?;
        let references = self.rows("DELETE FROM requests WHERE account = $1 RETURNING reference", &values![account])?;
        self.insert("erased_requests", &references, "DO NOTHING")?;
        for rows in [
            "till_records WHERE account = $1",
            "case_steps WHERE kind = 'note' AND case_id IN (SELECT id FROM cases WHERE account = $1)",
        ] {
            self.run(&format!("DELETE FROM {rows}"), values![account])?;
        }
        self.run("DELETE FROM till_records WHERE account = $1", values![&crate::tills::visits_of(account)])
    }
}

impl Store {
    /// One step of making the listed names equal to a file's. Returns the account after which to continue, unless it is done.
    pub fn import_names(&self, file: &BTreeMap<String, Vec<String>>, after: &str) -> Result<Option<String>, Error> {
        // SQLite's lock is not fair: without a pause, a request that waits to write might never get it.
        std::thread::sleep(std::time::Duration::from_millis(20));
        self.write(|session| {
            let sql = format!("SELECT account FROM customers WHERE account > $1 ORDER BY account LIMIT {IMPORT_STEP}");
            let mut accounts = session.all(&sql, values![after], Row::text)?;
            accounts.extend(
                file.range(format!("{after}\0")..LAST.to_owned()).take(IMPORT_STEP).map(|(key, _)| key.clone()),
            );
            accounts.sort();
            accounts.dedup();
            accounts.truncate(IMPORT_STEP);
            let names = |index: usize| accounts.get(index).and_then(|account| file.get(account)).cloned();
            session.change_customers(&accounts, &|index, own| own.listed_names = names(index).unwrap_or_default())?;
            Ok(accounts.pop())
        })
    }
}

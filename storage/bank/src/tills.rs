//! Tills' sales and closes.

use crate::session::{Error, Page, Row, Session, damaged, place, values};
use syndic_api_schema::bank_records::{TillRecord, TillRecordsQuery};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;

/// Only a later version of a sale replaces a record.
pub(crate) const IF_LATER: &str = "(account, till, kind, id) DO UPDATE SET version = excluded.version, body = excluded.body \
    WHERE excluded.version > till_records.version AND excluded.kind = 'sale'";

/// How a sale names the customer who earns points for it.
const CUSTOMER_FIELD: &str = r#""customer":""#;
const IF_NEWER: &str = "(account, till, kind, id) DO UPDATE SET time = excluded.time, place = excluded.place \
    WHERE excluded.time > till_records.time";

/// The `account` of the rows that list a customer's shops.
pub(crate) fn visits_of(customer: &str) -> String {
    format!("visits of {customer}")
}

fn customer_in(body: &str) -> Option<AccountId> {
    body.split_once(CUSTOMER_FIELD)?.1.split_once('"')?.0.parse().ok()
}

fn read(row: &mut Row) -> Result<TillRecord, Error> {
    Ok(TillRecord {
        account: AccountText(row.parsed()?),
        till: row.text()?,
        kind: row.text()?,
        id: row.text()?,
        version: row.number()?.try_into().map_err(|_| damaged())?,
        time: Whole(row.number()?),
        body: row.text()?,
    })
}

impl Session {
    /// Offers a record, and returns the one that is stored afterwards.
    pub fn put_till_record(&self, record: &TillRecord) -> Result<TillRecord, Error> {
        let TillRecord { account, till, kind, id, version, time, body } = record;
        let key = values![&account.0.to_string(), till, kind, id];
        let rest = values![u64::from(*version), time.0, body, &place(time.0, &format!("{till}.{kind}.{id}"))];
        self.insert("till_records", &[[key.clone(), rest].concat()], IF_LATER)?;
        if let Some(customer) = customer_in(body).filter(|_| kind == "sale") {
            let (visits, shop) = (visits_of(&customer.to_string()), account.0.to_string());
            let visit = values![&visits, &shop, "visit", "", 0u64, time.0, "", &place(time.0, &shop)];
            self.insert("till_records", &[visit], IF_NEWER)?;
        }
        self.note_change(format!("{kind} {id} of a till of {}", account.0));
        self.all("SELECT * FROM till_records WHERE (account, till, kind, id) = ($1, $2, $3, $4)", key, read)?
            .pop()
            .ok_or_else(damaged)
    }

    /// A shop's records, oldest first.
    pub fn till_records(&self, query: &TillRecordsQuery) -> Result<Page<TillRecord>, Error> {
        let start = query.after.clone().unwrap_or_default().max(place(query.from.unwrap_or_default().0, ""));
        let sql = "SELECT * FROM till_records WHERE account = $1 AND place > $2 AND $3 IN ('', till) ORDER BY place";
        self.page(sql, values![&query.account.0.to_string(), &start, &query.till], read)
    }

    /// A page of a shop's records from `from` to before `until`, oldest first. From `changed_from` on, it also has the earlier
    /// sales that may have a refund, a void or a cancelled card. With a customer, it has only the sales that name it.
    pub fn till_records_of_period(
        &self,
        account: &str,
        [changed_from, from, until]: [u64; 3],
        customer: Option<&str>,
        after: Option<String>,
    ) -> Result<Page<TillRecord>, Error> {
        let sql = r#"SELECT * FROM till_records WHERE account = $1 AND place > $2 AND place < $3
            AND (time >= $4 OR kind = 'sale'
                AND (body NOT LIKE '%"refunds":[]%' OR body LIKE '%"voidedAt":%' OR body LIKE '%"cancelledCards":{"%'))
            AND body LIKE $5 ORDER BY place"#;
        let start = after.unwrap_or_else(|| place(changed_from, ""));
        let pattern = customer.map_or_else(|| "%".to_owned(), |customer| format!(r#"%{CUSTOMER_FIELD}{customer}"%"#));
        self.page(sql, values![account, &start, &place(until, ""), from, &pattern], read)
    }

    /// The shops whose tills have most recently named a customer in a sale, each with the time of that sale.
    pub fn shops_visited(&self, customer: AccountId, limit: usize) -> Result<Vec<(u64, AccountId)>, Error> {
        let sql = format!("SELECT time, till FROM till_records WHERE account = $1 ORDER BY place DESC LIMIT {limit}");
        self.all(&sql, values![&visits_of(&customer.to_string())], |row| Ok((row.number()?, row.parsed()?)))
    }

    /// Deletes some of the records from before a time.
    pub fn sweep_till_records(&self, before: u64) -> Result<(), Error> {
        let sql = "DELETE FROM till_records WHERE time IN (SELECT time FROM till_records WHERE time < $1 LIMIT 10000)";
        self.run(sql, values![before])
    }
}

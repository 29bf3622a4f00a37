//! Searching customers by name.

use crate::customers;
use crate::session::{Error, LAST, Page, Session, values};
use crate::terms::{spellings, spellings_of, terms_of};
use std::collections::BTreeSet;
use syndic_api_schema::bank_records::Customer;

impl Session {
    /// The customers with a name that has all of these words. The last one may be the beginning of a word.
    pub fn search(&self, name: &str, after: Option<&str>) -> Result<Page<Customer>, Error> {
        // `Müller` also finds `Mueller`, so there can be two ranges. The cursor orders them too.
        let wanted = spellings(name).filter(|words| !words.is_empty());
        let wanted = BTreeSet::from_iter(wanted.map(|words| (words.get(..2).unwrap_or(&words).join(" "), words)));
        let is_wanted = |own: Vec<String>| {
            wanted.iter().filter_map(|(_, words)| words.split_last()).any(|(last, whole)| {
                whole.iter().all(|word| own.contains(word)) && own.iter().any(|word| word.starts_with(last))
            })
        };
        let (mut found, mut covered) = (Vec::new(), None::<&String>);
        for (prefix, _) in &wanted {
            if covered.is_some_and(|shorter| prefix.starts_with(shorter)) {
                continue;
            }
            covered = Some(prefix);
            let start = after.and_then(|cursor| cursor.rsplit_once('/')).unwrap_or_default().max((prefix, ""));
            let (rows, next) = self.page(
                "SELECT c.*, t.term, t.term || '/' || t.account FROM name_terms t JOIN customers c ON c.account = t.account
                 WHERE (t.term, t.account) > ($1, $2) AND t.term < $3 ORDER BY t.term, t.account",
                values![start.0, start.1, &format!("{prefix}{LAST}")],
                |row| Ok((customers::read(row)?, row.text()?)),
            )?;
            for (customer, term) in rows {
                // A customer with several matching terms is listed under the first.
                let first = terms_of(&customer)
                    .into_iter()
                    .find(|own| wanted.iter().any(|(prefix, _)| own.starts_with(prefix)));
                if first == Some(term) && spellings_of(&customer).any(is_wanted) {
                    found.push(customer);
                }
            }
            if next.is_some() {
                return Ok((found, next));
            }
        }
        Ok((found, None))
    }
}

//! The journal beside the result file: which orders were sent, as what, by which transactions.
//!
//! - a line is on disk before its transaction leaves;
//! - a line that a crash cut off is left out; any other damage stops the command;
//! - several commands may write to it at once, one after the other;
//! - it belongs to one chain and one run. It tells which row each transaction was to pay, since the one that paid need
//!   not be the last one; that nothing is paid twice is the ledger's doing.

use super::orders::Order;
use crate::failure::{Exit, Failure};
use rustix::fs::{FlockOperation, flock};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{File, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};
use syndic_types::numbers::Timestamp;

const FORMAT: &str = "syndic pay-file journal 1";
const ANOTHER_JOURNAL: &str =
    "pass a new file name to --result to start a new journal; paid orders are still not paid again";

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Head {
    format: String,
    chain: String,
    run: String,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Line {
    /// The id in the order key.
    order: String,
    /// The payer's own id, if that one is blinded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    own_id: Option<String>,
    payer: String,
    row: String,
    transaction: String,
    /// Until when it may be executed, in milliseconds since 1970; a later line with 0 says that it was refused.
    #[serde(default)]
    until: u64,
}

/// A transaction that was sent for an order, or was about to be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sending {
    pub transaction: String,
    /// The digest of the row at that time.
    pub row: String,
    /// Until when it may be executed.
    until: Timestamp,
}

/// How the orders of a file compare with what was sent before.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// Orders that were last sent with another content, by place; with the id and payer of then, if one was another.
    pub changed: Vec<(usize, Option<String>)>,
    /// Orders (id and payer) that were sent and are no longer in the file.
    pub gone: Vec<(String, String)>,
    /// How many are in the file and were not sent before.
    pub new: usize,
}

/// What a journal notes, by order id and payer, the oldest sending first.
#[derive(Debug, Default)]
pub struct Noted(BTreeMap<(String, String), Vec<Sending>>);

/// The journal.
#[derive(Debug)]
pub struct Journal {
    path: PathBuf,
    file: File,
}

impl Noted {
    /// Reads the journal of a chain and run, if there is one. Nothing is written.
    pub fn load(path: &Path, chain: &str, run: &str) -> Result<Self, Failure> {
        Self::read(path, &whole_lines(path)?, &Head::new(chain, run))
    }

    /// How many orders the text of a journal notes.
    pub fn count(text: &str, chain: &str, run: &str) -> Result<usize, Failure> {
        Self::read(Path::new("journal"), text, &Head::new(chain, run)).map(|noted| noted.0.len())
    }

    fn read(path: &Path, text: &str, expected: &Head) -> Result<Self, Failure> {
        let mut lines = text.lines();
        let mut noted = Self::default();
        let Some(first) = lines.next() else { return Ok(noted) };
        let damaged = |line: usize| {
            Failure::usage(format!("journal {} line {line} is damaged", path.display())).hint(ANOTHER_JOURNAL)
        };
        let head: Head = serde_json::from_str(first).map_err(|_| damaged(1))?;
        if head != *expected {
            let (found, wanted) = (&head, expected);
            return Err(Failure::usage(format!(
                "journal {} belongs to run {} on chain {}, not to run {} on chain {}",
                path.display(),
                found.run,
                found.chain,
                wanted.run,
                wanted.chain
            ))
            .hint("choose another result file with --result"));
        }
        for (place, text) in lines.enumerate() {
            let line: Line = serde_json::from_str(text).map_err(|_| damaged(place.saturating_add(2)))?;
            let sending = Sending { transaction: line.transaction, row: line.row, until: Timestamp::new(line.until) };
            let sent = noted.0.entry((line.order, line.payer)).or_default();
            match sent.iter_mut().rev().find(|known| known.transaction == sending.transaction) {
                Some(known) => *known = sending,
                None => sent.push(sending),
            }
        }
        Ok(noted)
    }

    /// What was sent for an order.
    pub fn sent(&self, order: &Order) -> &[Sending] {
        self.0.get(&(order.key_id().to_owned(), order.payer.to_string())).map(Vec::as_slice).unwrap_or_default()
    }

    /// Until when something that was sent for an order may be executed.
    pub(crate) fn open_until(&self, order: &Order) -> Timestamp {
        self.sent(order).iter().map(|sending| sending.until).max().unwrap_or(Timestamp::ZERO)
    }

    /// Whether a transaction was to pay the order as it is now; none if it is not noted.
    pub fn is_unchanged(&self, order: &Order, transaction: &str) -> Option<bool> {
        let sending = self.sent(order).iter().find(|sending| sending.transaction == transaction)?;
        Some(order.digests().any(|row| row == sending.row))
    }

    /// The ids and payers of the orders for which a transaction may still be executed that the file no longer has in
    /// that form, each with the end of that possibility.
    pub fn open_and_altered(&self, orders: &[Order], now: Timestamp) -> Vec<(&str, &str, Timestamp)> {
        let is_open = |sending: &&Sending| now < sending.until;
        if !self.0.values().flatten().any(|sending| is_open(&sending)) {
            return Vec::new();
        }
        let rows: BTreeSet<String> = orders.iter().flat_map(Order::digests).collect();
        let mut altered = Vec::new();
        for ((id, payer), sendings) in &self.0 {
            let open = sendings.iter().filter(is_open).filter(|sending| !rows.contains(&sending.row));
            altered.extend(open.map(|sending| sending.until).max().map(|until| (id.as_str(), payer.as_str(), until)));
        }
        altered
    }

    /// Whether an order was sent as it is now.
    pub fn has_sent(&self, order: &Order) -> bool {
        self.sent(order).iter().any(|sending| order.digests().any(|row| row == sending.row))
    }

    /// Compares a file's orders with what was last sent for them.
    pub fn compare(&self, orders: &[Order]) -> Comparison {
        let mut comparison = Comparison::default();
        let mut unmatched: BTreeSet<&(String, String)> = self.0.keys().collect();
        let mut others = Vec::new();
        for (place, order) in orders.iter().enumerate() {
            match self.0.get_key_value(&(order.key_id().to_owned(), order.payer.to_string())) {
                Some((key, sendings)) => {
                    unmatched.remove(key);
                    if sendings.last().is_none_or(|last| order.digests().all(|row| row != last.row)) {
                        comparison.changed.push((place, None));
                    }
                }
                None => others.push((place, order)),
            }
        }
        let mut gone: BTreeMap<&str, Vec<&(String, String)>> = BTreeMap::new();
        for key in unmatched.iter().copied() {
            gone.entry(without_zeros(&key.0)).or_default().push(key);
        }
        for (place, order) in others {
            match gone.get_mut(without_zeros(order.key_id())).and_then(Vec::pop) {
                Some(key) => {
                    unmatched.remove(key);
                    comparison.changed.push((place, Some(format!("order {} of {}", key.0, key.1))));
                }
                None => comparison.new = comparison.new.saturating_add(1),
            }
        }
        comparison.changed.sort();
        comparison.gone = unmatched.into_iter().cloned().collect();
        comparison
    }
}

/// An id as a spreadsheet leaves it, which takes it for a number.
fn without_zeros(id: &str) -> &str {
    id.trim_start_matches('0')
}

impl Journal {
    /// Opens the journal, or begins one.
    pub fn open(path: &Path, chain: &str, run: &str) -> Result<Self, Failure> {
        let fault = |error: std::io::Error| Failure::usage(format!("journal {}: {error}", path.display()));
        let file = OpenOptions::new().create(true).append(true).open(path).map_err(fault)?;
        // What another command adds between reading and cutting would be lost. Closing the file unlocks it too.
        flock(&file, FlockOperation::LockExclusive).map_err(|error| fault(error.into()))?;
        let (whole, head) = (whole_lines(path)?, Head::new(chain, run));
        Noted::read(path, &whole, &head)?;
        file.set_len(u64::try_from(whole.len()).unwrap_or_default()).map_err(fault)?;
        let mut journal = Self { path: path.to_owned(), file };
        if whole.is_empty() {
            journal.write(&[serde_json::to_string(&head).unwrap_or_default()])?;
        }
        flock(&journal.file, FlockOperation::Unlock).map_err(|error| fault(error.into()))?;
        Ok(journal)
    }

    /// Notes that transactions are about to be sent, which are valid until some time; they may leave once this returns. With
    /// [`Timestamp::ZERO`]: that they were refused.
    pub fn note(&mut self, sendings: &[(&Order, String)], until: Timestamp) -> Result<(), Failure> {
        let lines: Vec<String> = sendings
            .iter()
            .map(|(order, transaction)| {
                let line = Line {
                    order: order.key_id().to_owned(),
                    own_id: order.blinding().map(|_| order.id.to_string()),
                    payer: order.payer.to_string(),
                    row: order.digest().to_string(),
                    transaction: transaction.clone(),
                    until: until.get(),
                };
                serde_json::to_string(&line).unwrap_or_default()
            })
            .collect();
        self.write(&lines)
    }

    fn write(&mut self, lines: &[String]) -> Result<(), Failure> {
        let mut text = lines.join("\n");
        text.push('\n');
        let locked = flock(&self.file, FlockOperation::LockExclusive).map_err(std::io::Error::from);
        let written = locked.and_then(|()| self.file.write_all(text.as_bytes()));
        let _ = flock(&self.file, FlockOperation::Unlock);
        // Orders may be paid already, which the status for wrong usage denies.
        written.and_then(|()| self.file.sync_data()).map_err(|error| {
            Failure::new(Exit::Unknown, format!("journal {}: {error}", self.path.display())).hint(
                "no further orders were sent; fix the problem and run the same command again, which pays no order \
                 twice",
            )
        })
    }
}

impl Head {
    fn new(chain: &str, run: &str) -> Self {
        Self { format: FORMAT.to_owned(), chain: chain.to_owned(), run: run.to_owned() }
    }
}

/// A crash may have cut the last line off, also within a character; what it was to announce was then never sent.
fn whole_lines(path: &Path) -> Result<String, Failure> {
    let fault = |error: &dyn std::fmt::Display| Failure::usage(format!("journal {}: {error}", path.display()));
    let mut bytes = match std::fs::read(path) {
        Ok(bytes) => bytes,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Vec::new(),
        Err(error) => return Err(fault(&error)),
    };
    bytes.truncate(bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end.saturating_add(1)));
    String::from_utf8(bytes).map_err(|error| fault(&error).hint(ANOTHER_JOURNAL))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::account::AccountId;
    use syndic_types::numbers::Amount;

    fn order(line: usize, id: &str, payer: u64, amount: u64) -> Order {
        let account = |code: &str, number: u64| AccountId { institution: code.parse().unwrap(), number: number.into() };
        Order {
            line,
            id: id.parse().unwrap(),
            payer: account("KA", payer),
            payee: account("YZ", 9),
            asset: "CZK".parse().unwrap(),
            amount: Amount::new(amount),
            remittance: None,
            end_to_end_id: None,
            debit: None,
            execution: None,
            payee_name: None,
            routed: None,
            declared: None,
        }
    }

    fn path(name: &str) -> PathBuf {
        let path = std::env::temp_dir().join(format!("syndic-journal-{}-{name}", std::process::id()));
        let _ = std::fs::remove_file(&path);
        path
    }

    #[test]
    fn what_was_noted_is_there_after_a_restart_and_a_cut_line_is_left_out() {
        let path = path("restart");
        let (first, second) = (order(2, "1", 1, 100), order(3, "2", 1, 100));
        let mut journal = Journal::open(&path, "c", "r").unwrap();
        journal.note(&[(&first, "t1".to_owned()), (&first, "t2".to_owned())], Timestamp::MAX).unwrap();
        drop(journal);
        let mut text = std::fs::read(&path).unwrap();
        text.extend(b"{\"order\":\"\xe4\xb8");
        std::fs::write(&path, &text).unwrap();
        let sent = |order: &Order| -> Vec<String> {
            let noted = Noted::load(&path, "c", "r").unwrap();
            noted.sent(order).iter().map(|sending| sending.transaction.clone()).collect()
        };
        assert_eq!((sent(&first), sent(&second)), (vec!["t1".to_owned(), "t2".to_owned()], vec![]));
        assert_eq!(std::fs::read(&path).unwrap(), text, "looking changed it");
        Journal::open(&path, "c", "r").unwrap().note(&[(&second, "t3".to_owned())], Timestamp::MAX).unwrap();
        assert_eq!(sent(&second), ["t3"]);
        std::fs::remove_file(&path).unwrap();
    }

    #[test]
    fn commands_that_run_at_once_lose_none_of_each_others_lines() {
        let (path, first) = (path("at-once"), order(2, "1", 1, 100));
        std::thread::scope(|scope| {
            for command in 0..4 {
                let (path, first) = (&path, &first);
                scope.spawn(move || {
                    for number in 0..50 {
                        let sent = [(first, format!("{command} {number}"))];
                        Journal::open(path, "c", "r").unwrap().note(&sent, Timestamp::MAX).unwrap();
                    }
                });
            }
        });
        assert_eq!(Noted::load(&path, "c", "r").unwrap().sent(&first).len(), 200);
        std::fs::remove_file(&path).unwrap();
    }

    #[test]
    fn a_journal_of_another_run_or_chain_and_a_damaged_one_are_refused() {
        let path = path("other");
        Journal::open(&path, "c", "r").unwrap();
        assert!(Journal::open(&path, "c", "r2").unwrap_err().error.contains("belongs to run r "));
        assert!(Journal::open(&path, "c2", "r").is_err());
        let text = std::fs::read_to_string(&path).unwrap();
        std::fs::write(&path, format!("{text}garbage\n")).unwrap();
        assert!(Journal::open(&path, "c", "r").unwrap_err().error.contains("line 2 is damaged"));
        std::fs::remove_file(&path).unwrap();
    }

    #[test]
    fn a_journal_that_takes_no_more_does_not_say_that_nothing_was_paid() {
        let file = OpenOptions::new().append(true).open("/dev/full").unwrap();
        let mut journal = Journal { path: PathBuf::from("full"), file };
        let failure = journal.note(&[(&order(2, "1", 1, 100), "t1".to_owned())], Timestamp::MAX).unwrap_err();
        assert_eq!(failure.exit, Exit::Unknown, "{failure:?}");
    }

    #[test]
    fn an_edited_file_is_noticed_row_by_row() {
        let path = path("edited");
        let orders = [order(2, "1", 1, 100), order(3, "2", 1, 100), order(4, "3", 1, 100), order(5, "4", 1, 100)];
        let mut journal = Journal::open(&path, "c", "r").unwrap();
        let sendings: Vec<_> = orders.iter().map(|order| (order, "t".to_owned())).collect();
        journal.note(&sendings, Timestamp::MAX).unwrap();
        let noted = Noted::load(&path, "c", "r").unwrap();
        // A row on top, an amount and a payer changed, one row gone.
        let edited = [order(2, "0", 1, 5), order(3, "1", 1, 100), order(4, "2", 1, 101), order(5, "3", 2, 100)];
        let comparison = noted.compare(&edited);
        let payer = orders[0].payer.to_string();
        assert_eq!(comparison.changed, [(2, None), (3, Some(format!("order 3 of {payer}")))]);
        assert_eq!(comparison.gone, [("4".to_owned(), payer)]);
        assert_eq!(comparison.new, 1);
        let open: Vec<&str> = noted.open_and_altered(&edited, Timestamp::ZERO).iter().map(|(id, ..)| *id).collect();
        assert_eq!(open, ["2", "3", "4"]);
        assert!(noted.open_and_altered(&edited, Timestamp::MAX).is_empty());
        assert_eq!(noted.compare(&orders), Comparison::default());
        std::fs::remove_file(&path).unwrap();
    }

    #[test]
    fn an_id_that_lost_its_zeros_in_a_spreadsheet_is_no_new_order() {
        let path = path("zeros");
        let orders = [order(2, "0017", 1, 100), order(3, "0018", 1, 100)];
        let sendings: Vec<_> = orders.iter().map(|order| (order, "t".to_owned())).collect();
        Journal::open(&path, "c", "r").unwrap().note(&sendings, Timestamp::MAX).unwrap();
        let saved = [order(2, "17", 1, 100), order(3, "18", 1, 100), order(4, "19", 1, 100)];
        let comparison = Noted::load(&path, "c", "r").unwrap().compare(&saved);
        let sent = |id: &str| Some(format!("order {id} of {}", orders[0].payer));
        assert_eq!(comparison.changed, [(0, sent("0017")), (1, sent("0018"))]);
        assert_eq!((comparison.gone.len(), comparison.new), (0, 1));
        std::fs::remove_file(&path).unwrap();
    }

    #[test]
    fn each_transaction_is_known_by_the_row_that_it_was_to_pay() {
        let path = path("each");
        let (first, edited) = (order(2, "1", 1, 100), order(2, "1", 1, 300));
        let mut journal = Journal::open(&path, "c", "r").unwrap();
        journal.note(&[(&first, "t1".to_owned())], Timestamp::MAX).unwrap();
        journal.note(&[(&edited, "t2".to_owned())], Timestamp::MAX).unwrap();
        let noted = Noted::load(&path, "c", "r").unwrap();
        assert_eq!(noted.compare(std::slice::from_ref(&edited)), Comparison::default());
        for (transaction, expected) in [("t1", Some(false)), ("t2", Some(true)), ("t3", None)] {
            assert_eq!(noted.is_unchanged(&edited, transaction), expected, "{transaction}");
        }
        assert_eq!(noted.is_unchanged(&first, "t1"), Some(true));
        for (order, refused, open_until) in [(&first, "t1", Timestamp::MAX), (&edited, "t2", Timestamp::ZERO)] {
            journal.note(&[(order, refused.to_owned())], Timestamp::ZERO).unwrap();
            assert_eq!(Noted::load(&path, "c", "r").unwrap().open_until(&first), open_until);
        }
        std::fs::remove_file(&path).unwrap();
    }
}

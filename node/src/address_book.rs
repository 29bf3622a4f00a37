//! The addresses that the members' machines have published.
//!
//! - A machine signs its own record with the key under which it connects. Others pass the record on, and cannot change it.
//! - The book keeps the newest record of each admitted key and no others, which bounds it.
//! - A record admits nobody, and decides nothing about votes or money.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use syndic_network::NOTE_BYTES_MAX;
use syndic_node_core::config::Config;
use syndic_types::genesis::ChainId;
use syndic_types::signature::{self, Claim, PublicKey, SecretKey};

/// One machine's addresses. A note is a JSON array of records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Record {
    key: String,
    /// The higher number replaces the lower. It starts from the time, so that it rises also after a lost disk.
    sequence: u64,
    addresses: Vec<String>,
    signature: String,
}

impl Record {
    /// Everything else that a node key signs is a digest of 32 bytes or a libp2p handshake, so this cannot be mistaken for it.
    fn message(&self, chain: ChainId) -> String {
        format!("syndic published addresses 1\n{chain}\n{}\n{}\n{}", self.key, self.sequence, self.addresses.join(","))
    }

    fn is_valid(&self, chain: ChainId, key: PublicKey) -> bool {
        let message = self.message(chain);
        let is_signed = |signature| signature::verify(&Claim { key, message: message.as_bytes(), signature }).is_ok();
        Config::check_advertised(&self.addresses).is_ok() && self.signature.parse().is_ok_and(is_signed)
    }
}

/// A record with its machine's name in the network, such as `AB` or `AB/2`. The file is a JSON array of these.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Entry {
    machine: String,
    record: Record,
}

/// The admitted keys, with their machines' names.
pub(crate) type Admitted = BTreeMap<PublicKey, String>;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct AddressBook {
    chain: ChainId,
    entries: BTreeMap<PublicKey, Entry>,
}

fn file(data: &Path) -> PathBuf {
    data.join("peer-addresses.json")
}

impl AddressBook {
    /// A missing or damaged file gives an empty book, which the peers fill again.
    pub(crate) fn read(data: &Path, chain: ChainId) -> Self {
        let saved: Vec<Entry> =
            serde_json::from_slice(&std::fs::read(file(data)).unwrap_or_default()).unwrap_or_default();
        let keyed = saved.into_iter().filter_map(|entry| Some((entry.record.key.parse().ok()?, entry)));
        Self { chain, entries: keyed.filter(|(key, entry)| entry.record.is_valid(chain, *key)).collect() }
    }

    pub(crate) fn save(&self, data: &Path) {
        let (path, text) = (file(data), serde_json::json!(Vec::from_iter(self.entries.values())).to_string());
        let next = path.with_extension("new");
        if let Err(error) = std::fs::write(&next, text).and_then(|()| std::fs::rename(&next, &path)) {
            tracing::warn!("{}: {error}", path.display());
        }
    }

    /// The key, name and addresses of each machine.
    pub(crate) fn machines(&self) -> impl Iterator<Item = (PublicKey, &str, &[String])> {
        self.entries.iter().map(|(key, entry)| (*key, entry.machine.as_str(), entry.record.addresses.as_slice()))
    }

    /// Signs this machine's addresses, unless the newest record of its key has them. An empty list withdraws a record.
    pub(crate) fn publish(&mut self, key: &SecretKey, machine: &str, addresses: &[String], now: u64) {
        let known = self.entries.get(&key.public()).map(|entry| &entry.record);
        if known.map_or(&[][..], |record| record.addresses.as_slice()) == addresses {
            return;
        }
        let mut record = Record {
            key: key.public().to_string(),
            sequence: known.map_or(0, |record| record.sequence.saturating_add(1)).max(now),
            addresses: addresses.to_vec(),
            signature: String::new(),
        };
        record.signature = key.sign(record.message(self.chain).as_bytes()).to_string();
        self.entries.insert(key.public(), Entry { machine: machine.to_owned(), record });
    }

    /// Takes the newer records of a peer's note. It stops at a forged one, so a note costs at most one wasted verification.
    pub(crate) fn take(&mut self, note: &[u8], admitted: &Admitted) {
        for record in serde_json::from_slice::<Vec<Record>>(note).unwrap_or_default() {
            let Some((key, machine)) = record.key.parse().ok().and_then(|key| admitted.get_key_value(&key)) else {
                continue;
            };
            if self.entries.get(key).is_some_and(|known| known.record.sequence >= record.sequence) {
                continue;
            }
            if !record.is_valid(self.chain, *key) {
                return;
            }
            self.entries.insert(*key, Entry { machine: machine.clone(), record });
        }
    }

    pub(crate) fn keep_only(&mut self, admitted: &Admitted) {
        self.entries.retain(|key, _| admitted.contains_key(key));
    }

    /// The note for the peers. If not all records fit, it has this machine's and the shortest others.
    pub(crate) fn note(&self, own: PublicKey) -> Vec<u8> {
        let encoded =
            self.entries.iter().map(|(key, entry)| (*key != own, serde_json::json!(entry.record).to_string()));
        let mut texts = Vec::from_iter(encoded);
        texts.sort_by_key(|(is_other, text)| (*is_other, text.len()));
        let mut length = 2;
        let fitting = texts.into_iter().map(|(_, text)| text).take_while(|text| {
            length += text.len() + 1;
            length <= NOTE_BYTES_MAX
        });
        format!("[{}]", Vec::from_iter(fitting).join(",")).into_bytes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_node_core::testing::key;
    use syndic_types::hash::Digest;

    fn book(chain: u8) -> AddressBook {
        AddressBook { chain: ChainId(Digest::from_bytes([chain; 32])), entries: BTreeMap::new() }
    }

    fn note(chain: u8, seed: u8, address: &str, now: u64) -> Vec<u8> {
        let mut own = book(chain);
        own.publish(&key(seed), "", &[address.to_owned()], now);
        own.note(key(seed).public())
    }

    fn listed(book: &AddressBook) -> String {
        Vec::from_iter(book.machines().map(|(_, name, addresses)| format!("{name}={}", addresses.concat()))).join(" ")
    }

    #[test]
    fn only_the_newest_genuine_record_of_an_admitted_key_is_kept() {
        let admitted = Admitted::from([(key(1).public(), "CD".to_owned())]);
        let forged = String::from_utf8(note(0, 1, "cd:3", 30)).unwrap().replace("cd:3", "thief:3").into_bytes();
        let mut own = book(0);
        own.take(&note(0, 1, "cd:2", 20), &admitted);
        let older = note(0, 1, "cd:1", 10);
        let [other_chain, stranger, malformed] = [note(1, 1, "cd:4", 40), note(0, 2, "zz:5", 50), note(0, 1, "cd", 60)];
        for refused in [older, forged, other_chain, stranger, malformed, b"[{".to_vec()] {
            own.take(&refused, &admitted);
            assert_eq!(listed(&own), "CD=cd:2");
        }
        let data = tempfile::tempdir().unwrap();
        own.save(data.path());
        assert_eq!(AddressBook::read(data.path(), own.chain), own);
        own.keep_only(&Admitted::new());
        assert_eq!(listed(&own), "");
    }

    #[test]
    fn a_machine_outbids_its_own_record_from_a_time_when_its_clock_was_ahead() {
        let admitted = Admitted::from([(key(1).public(), "CD".to_owned())]);
        let (mut own, mut peer) = (book(0), book(0));
        peer.take(&note(0, 1, "old:1", 9_000), &admitted);
        own.take(&peer.note(key(2).public()), &admitted);
        own.publish(&key(1), "CD", &["new:1".to_owned()], 5);
        peer.take(&own.note(key(1).public()), &admitted);
        assert_eq!(listed(&peer), "CD=new:1");
    }
}

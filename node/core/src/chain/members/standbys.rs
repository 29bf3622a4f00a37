//! Institutions with two machines. The first connects with the node key, the second with the link key, and either can be the
//! validator. Internal to Syndic's crates.
//!
//! - a second machine may connect whenever its institution's first one may;
//! - the two have different names in the network, which treats two keys of one name as one node.

use super::{Addresses, MemberList, NamedKeys, nodes, nodes_of_all};
use crate::chain::epochs::EpochInForce;
use crate::config::Config;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_network::Peer;
use syndic_storage::{ChainStore, StatePrefix, StorageError};
use syndic_types::families::standby::{Key, State};
use syndic_types::institution::InstitutionCode;
use syndic_types::signature::PublicKey;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// Follows the institution's code in the name of a second machine.
const SECOND: &str = "/2";

/// One of an institution's machines.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Machine {
    /// The institution.
    pub institution: InstitutionCode,
    /// Whether it connects with the link key.
    pub is_second: bool,
}

impl Machine {
    /// The machine that has a name in the network.
    pub fn named(name: &str) -> Option<Self> {
        let (code, is_second) = name.strip_suffix(SECOND).map_or((name, false), |code| (code, true));
        Some(Self { institution: code.parse().ok()?, is_second })
    }
}

impl std::fmt::Display for Machine {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}{}", self.institution, if self.is_second { SECOND } else { "" })
    }
}

/// A second machine as a peer.
pub(super) fn second(code: InstitutionCode, key: PublicKey, addresses: &Addresses) -> Peer {
    Peer { key, name: format!("{code}{SECOND}"), addresses: addresses.get(&code).cloned().unwrap_or_default() }
}

/// The standbys by the newest state.
#[derive(Default)]
pub struct Standbys(Mutex<Known>);

#[derive(Default)]
struct Known {
    registered: BTreeMap<InstitutionCode, State>,
    /// Whether the last signed consensus message of an institution came from its second machine.
    second_signs: BTreeMap<InstitutionCode, bool>,
    addresses: Addresses,
}

impl Standbys {
    fn lock(&self) -> MutexGuard<'_, Known> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn refresh(&self, store: &ChainStore) -> Result<(), StorageError> {
        let snapshot = store.snapshot()?;
        let mut registered = BTreeMap::new();
        for entry in snapshot.scan(StatePrefix::Of(KeyPrefix::Standby), None)? {
            if let (StateKey::Standby(Key(code)), StateValue::Standby(state)) = entry? {
                registered.insert(code, *state);
            }
        }
        self.replace(registered);
        Ok(())
    }

    pub(crate) fn replace(&self, registered: BTreeMap<InstitutionCode, State>) {
        let mut known = self.lock();
        known.second_signs.retain(|code, _| registered.contains_key(code));
        known.registered = registered;
    }

    /// Takes the addresses of the second machines from a configuration.
    pub fn configure(&self, config: &Config) {
        self.lock().addresses = config.standby_peers().0;
    }

    /// An institution's standby.
    pub fn of(&self, code: &InstitutionCode) -> Option<State> {
        self.lock().registered.get(code).copied()
    }

    /// Records that a machine sent a message that was signed for its institution's seat. The chain names vote keys, and only this
    /// shows for certain which machine has one.
    pub fn note_signer(&self, machine: Machine) {
        let mut known = self.lock();
        if known.registered.contains_key(&machine.institution) {
            known.second_signs.insert(machine.institution, machine.is_second);
        }
    }

    /// Whether a machine is the one that votes for its institution, or would. It always is if there is no other.
    pub fn is_signer(&self, machine: Machine) -> bool {
        let known = self.lock();
        known.registered.get(&machine.institution).is_none_or(|standby| {
            machine.is_second == known.second_signs.get(&machine.institution).copied().unwrap_or(standby.is_swapped)
        })
    }

    /// The machines that may connect to `own`: those of the other institutions, and the other one of its own.
    pub fn allowed(
        &self,
        members: &MemberList,
        epoch: &EpochInForce,
        own: Machine,
        addresses: &Addresses,
        named: &NamedKeys,
    ) -> Vec<Peer> {
        let mut allowed = nodes_of_all(members, epoch, addresses, named);
        let (admitted, known) = (nodes(members, epoch), self.lock());
        let registered = known.registered.iter().filter(|(code, _)| admitted.iter().any(|(each, _)| each == *code));
        allowed.extend(registered.map(|(code, standby)| second(*code, standby.link_key, &known.addresses)));
        allowed.retain(|peer| Machine::named(&peer.name) != Some(own));
        allowed
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chain::members::list;
    use crate::chain::members::tests::begin;
    use crate::testing::key;
    use std::path::Path;
    use syndic_types::codec::Version;
    use syndic_types::state::InstitutionStatus;

    fn machine(name: &str) -> Machine {
        Machine::named(name).unwrap()
    }

    /// AB and CD have standbys.
    fn standbys(members: &MemberList) -> Standbys {
        let standby = |(code, seed): (&str, u8)| {
            let code: InstitutionCode = code.parse().unwrap();
            let (link_key, candidate) = (key(seed).public(), members[&code].candidate.unwrap());
            (code, State { version: Version, link_key, candidate, is_swapped: false, took_over: None })
        };
        let standbys = Standbys::default();
        standbys.replace([("AB", 21), ("CD", 22)].into_iter().map(standby).collect());
        standbys
    }

    #[test]
    fn each_machine_admits_all_others_until_their_institution_is_out() {
        let directory = tempfile::tempdir().unwrap();
        let (store, mut epoch) = begin(directory.path());
        let mut members = list(&store).unwrap();
        let standbys = standbys(&members);
        let settings = "institution = \"AB\"\npeers = \"CD=cd:1\"\nstandby_peers = \"CD=cd-2:1\"\n";
        let config = Config::parse(Path::new("node.toml"), settings).unwrap();
        standbys.configure(&config);
        let listed = |members: &MemberList, epoch: &EpochInForce, own: &str| {
            let peers = standbys.allowed(members, epoch, machine(own), &config.peers, &NamedKeys::new());
            let each: Vec<_> = peers.iter().map(|peer| format!("{}@{}", peer.name, peer.addresses.concat())).collect();
            each.join(" ")
        };
        assert_eq!(listed(&members, &epoch, "AB"), "CD@cd:1 EF@ GH@ AB/2@ CD/2@cd-2:1");
        assert_eq!(listed(&members, &epoch, "AB/2"), "AB@ CD@cd:1 EF@ GH@ CD/2@cd-2:1");

        // EF has a standby, and is neither active, nor an author, nor seated under a node key.
        let ef = machine("EF").institution;
        standbys.replace(BTreeMap::from([(ef, standbys.of(&config.institution).unwrap())]));
        members.get_mut(&ef).unwrap().status = InstitutionStatus::Removed;
        assert_eq!(listed(&members, &epoch, "AB"), "CD@cd:1 EF@ GH@ EF/2@");
        members.get_mut(&ef).unwrap().node_key = None;
        epoch.terms.authors = syndic_types::codec::List::new();
        assert_eq!(listed(&members, &epoch, "AB"), "CD@cd:1 GH@");
    }

    #[test]
    fn the_machine_that_signed_last_speaks_for_its_institution() {
        let directory = tempfile::tempdir().unwrap();
        let standbys = standbys(&list(&begin(directory.path()).0).unwrap());
        let signers = || ["CD", "CD/2", "EF"].map(|name| standbys.is_signer(machine(name)));
        assert_eq!(signers(), [true, false, true]);
        standbys.note_signer(machine("CD/2"));
        assert_eq!(signers(), [false, true, true]);
    }
}

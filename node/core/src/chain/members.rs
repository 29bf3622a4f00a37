//! Members: the institutions by the newest state, and whose nodes may connect to this one.
//!
//! - a node may connect if its institution takes part by the newest state, or makes batches in the epoch in force: so one that
//!   is admitted can follow at once, and one that is removed stays until the epoch ends in which it may still validate;
//! - so may one that has a seat: where fewer than four would be left, those sit on who take no part any more, and a quorum needs them;
//! - a node that gets another key may use either until the epoch ends, and some seconds more if it has not changed over;
//! - a key that the operator named counts beside those until the chain here knows it, for a node that got it while this one was
//!   away; so does one that the chain knew here when it had come further, before it was lost. Whoever has it is let in, no more:
//!   weight, votes and batches go by the chain.

pub mod noted_keys;
#[doc(hidden)]
pub mod standbys;

use crate::chain::epochs::EpochInForce;
use crate::config::Config;
use standbys::Standbys;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};
use syndic_network::Peer;
use syndic_storage::{ChainStore, JournalError, StatePrefix, StorageError};
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::signature::PublicKey;
use syndic_types::state::{InstitutionState, InstitutionStatus, StateKey, StateValue};
use tokio::sync::watch;

/// The institutions, by their codes.
pub type MemberList = BTreeMap<InstitutionCode, InstitutionState>;

/// The institutions by the newest state.
pub struct Members {
    list: watch::Sender<Arc<MemberList>>,
    standbys: Standbys,
    this_machine: Mutex<ThisMachine>,
}

/// How this machine connects to the members. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Default)]
pub struct ThisMachine {
    /// Its link key, if it is the second machine of its institution.
    pub link_key: Option<PublicKey>,
    /// Why it lacks peers although they are reachable, and what to do.
    pub isolation: Option<String>,
}

impl ThisMachine {
    /// Why it lacks peers although they are reachable, and what to do.
    pub fn isolation(self) -> Option<String> {
        self.isolation
    }
}

impl Members {
    /// Reads them.
    ///
    /// # Errors
    /// The disk fails.
    pub fn read(store: &ChainStore) -> Result<Self, StorageError> {
        let standbys = Standbys::default();
        standbys.refresh(store)?;
        Ok(Self { list: watch::Sender::new(Arc::new(list(store)?)), standbys, this_machine: Mutex::default() })
    }

    /// Reads them again: a block changed one, or its standby.
    ///
    /// # Errors
    /// The disk fails.
    pub fn refresh(&self, store: &ChainStore) -> Result<(), StorageError> {
        self.standbys.refresh(store)?;
        self.list.send_replace(Arc::new(list(store)?));
        Ok(())
    }

    /// Their standbys. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn standbys(&self) -> &Standbys {
        &self.standbys
    }

    /// How this machine connects to them. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn this_machine(&self) -> ThisMachine {
        self.this_machine.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Publishes how this machine connects to them. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn post_this_machine(&self, this_machine: ThisMachine) {
        *self.this_machine.lock().unwrap_or_else(PoisonError::into_inner) = this_machine;
    }

    /// Follows their changes.
    pub fn subscribe(&self) -> watch::Receiver<Arc<MemberList>> {
        self.list.subscribe()
    }

    /// As they are now.
    pub fn present(&self) -> Arc<MemberList> {
        self.list.borrow().clone()
    }

    /// The node key that an institution has.
    pub fn node_key_of(&self, code: &InstitutionCode) -> Option<PublicKey> {
        self.list.borrow().get(code)?.node_key
    }

    /// Whether an institution takes part.
    pub fn takes_part(&self, code: &InstitutionCode) -> bool {
        self.list.borrow().get(code).is_some_and(|member| member.status == InstitutionStatus::Active)
    }

    /// Refuses a node without a vote journal whose institution stands for election. Of founders the genesis says so; of others
    /// only the state tells that there was one.
    ///
    /// # Errors
    /// That is the case.
    pub fn check_journal(&self, config: &Config, has_journal: bool) -> Result<(), JournalError> {
        let stands = self.present().get(&config.institution).is_some_and(|member| member.candidate.is_some());
        if has_journal || config.observe || !stands || !self.takes_part(&config.institution) {
            return Ok(());
        }
        Err(JournalError::NeverMade { path: config.journal_directory() })
    }

    /// Whether an institution took part, and is suspended or removed.
    pub fn is_out(&self, code: &InstitutionCode) -> bool {
        self.list.borrow().get(code).is_some_and(|member| member.status != InstitutionStatus::Active)
    }
}

/// The institutions by the newest state.
pub fn list(store: &ChainStore) -> Result<MemberList, StorageError> {
    let snapshot = store.snapshot()?;
    let mut list = MemberList::new();
    for entry in snapshot.scan(StatePrefix::Institutions, None)? {
        if let (StateKey::Institution(code), StateValue::Institution(state)) = entry? {
            list.insert(code, *state);
        }
    }
    Ok(list)
}

/// Where the others are, by the configuration.
pub type Addresses = BTreeMap<InstitutionCode, Vec<String>>;

/// Node keys of others, by the word of somebody else than the chain here.
pub type NamedKeys = BTreeSet<(InstitutionCode, PublicKey)>;

/// Those that the operator named, and those that the chain knew here when it was above a height.
pub fn named_keys(config: &Config, chain: ChainId, height: Height) -> NamedKeys {
    let mut named = noted_keys::later_than(&config.data, chain, height);
    named.extend(&config.peer_keys);
    named
}

/// Those that this chain has not known in any epoch. One that it knew may have been replaced because somebody has a copy, and
/// `peers` still names it.
///
/// # Errors
/// The disk fails.
pub fn unknown_keys(store: &ChainStore, named: &NamedKeys) -> Result<NamedKeys, StorageError> {
    let mut unknown = named.clone();
    let mut next = match store.epoch(Epoch::ZERO)? {
        // The chain began with a snapshot.
        None => store.epoch_after(Epoch::ZERO)?,
        first => first,
    };
    while let Some(terms) = next.filter(|_| !unknown.is_empty()) {
        unknown.retain(|(_, key)| terms.author_of(key).is_none());
        next = store.epoch_after(terms.epoch())?;
    }
    for (code, key) in &unknown {
        tracing::info!(
            institution = %code,
            node_key = %key,
            "allowing a node key that the local chain does not list yet, because it is in `peers` or was known earlier"
        );
    }
    Ok(unknown)
}

/// Forgets the named keys that the chain has come to know: from then on it alone says whose they are.
pub fn forget_known(named: &mut NamedKeys, members: &MemberList, epoch: &EpochInForce) {
    let nodes = nodes(members, epoch);
    named.retain(|(_, key)| nodes.iter().all(|(_, known)| known != key));
}

fn active(members: &MemberList) -> impl Iterator<Item = (&InstitutionCode, &InstitutionState)> {
    members.iter().filter(|(_, member)| member.status == InstitutionStatus::Active)
}

/// The nodes of those who take part by the newest state.
pub fn present(members: &MemberList) -> impl Iterator<Item = (InstitutionCode, PublicKey)> {
    active(members).filter_map(|(code, member)| Some((*code, member.node_key?)))
}

/// The nodes that may connect by the chain.
fn nodes(members: &MemberList, epoch: &EpochInForce) -> BTreeSet<(InstitutionCode, PublicKey)> {
    let seated = epoch.set.validators().iter().map(|seat| seat.institution);
    let seated = seated.filter_map(|code| Some((code, members.get(&code)?.node_key?)));
    present(members).chain(epoch.terms.authors.iter().copied()).chain(seated).collect()
}

/// The others' nodes that may connect. One that gets another key is there with both, and is looked for with the new one; one of
/// which another key is named is looked for with that too, for nobody here knows which of the two is newer.
pub fn allowed(
    members: &MemberList,
    epoch: &EpochInForce,
    own: &InstitutionCode,
    addresses: &Addresses,
    named: &NamedKeys,
) -> Vec<Peer> {
    let mut all = nodes_of_all(members, epoch, addresses, named);
    all.retain(|peer| peer.name != own.as_str());
    all
}

/// The same with the node of the own institution.
fn nodes_of_all(members: &MemberList, epoch: &EpochInForce, addresses: &Addresses, named: &NamedKeys) -> Vec<Peer> {
    let mut nodes = nodes(members, epoch);
    let takes_part = |code: &InstitutionCode| active(members).any(|(active, _)| active == code);
    nodes.extend(named.iter().filter(|(code, _)| takes_part(code)));
    let peer = |(code, key): (InstitutionCode, PublicKey)| {
        let is_replaced = members.get(&code).and_then(|member| member.node_key).is_some_and(|present| present != key);
        let known = addresses.get(&code).filter(|_| !is_replaced || named.contains(&(code, key)));
        Peer { key, name: code.to_string(), addresses: known.cloned().unwrap_or_default() }
    };
    nodes.into_iter().map(peer).collect()
}

/// The same for a node that has no chain yet, or is about to replace the one it has: the founders by the genesis, unless other keys
/// of theirs are named or they are known to have left, and the second machines whose link keys are named.
pub fn allowed_to_join(config: &Config, genesis: &EpochTerms) -> Vec<Peer> {
    let mut nodes = named_keys(config, genesis.validators.chain, Height::ZERO);
    let is_named = |code: &InstitutionCode| nodes.iter().any(|(named, _)| named == code);
    let noted = noted_keys::read(&config.data, genesis.validators.chain).map(|(_, all)| all).unwrap_or_default();
    let has_left = |code: &InstitutionCode| {
        !noted.is_empty() && !config.peers.contains_key(code) && noted.iter().all(|(each, _)| each.institution != *code)
    };
    // A note of release 0.5.0 lacks the node's own institution.
    let is_wanted = |code: &InstitutionCode| !is_named(code) && (!has_left(code) || *code == config.institution);
    let founders: Vec<_> = genesis.authors.iter().filter(|(code, _)| is_wanted(code)).copied().collect();
    nodes.extend(founders);
    let is_second = config.link_key().is_some();
    let others = nodes.into_iter().filter(|(code, _)| is_second || *code != config.institution);
    let peer = |(code, key): (InstitutionCode, PublicKey)| {
        let addresses = config.peers.get(&code).cloned().unwrap_or_default();
        Peer { key, name: code.to_string(), addresses }
    };
    let (addresses, mut link_keys) = config.standby_peers();
    let seconds =
        noted.iter().filter(|(each, _)| each.is_second && !(is_second && each.institution == config.institution));
    link_keys.extend(seconds.map(|(each, key)| (each.institution, *key)));
    others.map(peer).chain(link_keys.into_iter().map(|(code, key)| standbys::second(code, key, &addresses))).collect()
}

/// The peers that are on a list, and on the next one with another key: nobody looks for them with the old one.
pub fn replaced(before: &[Peer], now: &[Peer]) -> Vec<Peer> {
    let has_other = |peer: &&Peer| now.iter().any(|other| other.name == peer.name);
    let has_same = |peer: &&Peer| now.iter().any(|other| other.key == peer.key);
    let replaced = before.iter().filter(|peer| has_other(peer) && !has_same(peer));
    replaced.map(|peer| Peer { addresses: Vec::new(), ..peer.clone() }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{config, found};
    use std::path::Path;
    use syndic_types::signature::SecretKey;

    /// The chain of four banks, in its first epoch.
    pub(super) fn begin(directory: &Path) -> (ChainStore, EpochInForce) {
        found(directory);
        let genesis = crate::keys::identity::read_genesis(&config(directory)).unwrap();
        let store = ChainStore::open(directory, &genesis).unwrap().0;
        let epoch = EpochInForce::of(syndic_consensus::election::genesis_terms(&genesis).unwrap()).unwrap();
        store.save_epoch(&epoch.terms).unwrap();
        (store, epoch)
    }

    /// The members; AB and CD; the key of CD's node, and the one that it gets; where it is.
    fn replaced_key(store: &ChainStore) -> (MemberList, [InstitutionCode; 2], [PublicKey; 2], Addresses) {
        let members = list(store).unwrap();
        let [own, other] = ["AB", "CD"].map(|code| code.parse().unwrap());
        let keys = [members[&other].node_key.unwrap(), SecretKey::from_seed(&[9; 32]).public()];
        (members, [own, other], keys, Addresses::from([(other, vec!["cd.example:7000".to_owned()])]))
    }

    #[test]
    fn who_stands_for_election_has_a_vote_journal_or_says_that_it_observes() {
        let directory = tempfile::tempdir().unwrap();
        let (store, _) = begin(directory.path());
        let (members, mut config) = (Members::read(&store).unwrap(), config(directory.path()));
        members.check_journal(&config, true).unwrap();
        let refused = members.check_journal(&config, false).unwrap_err().to_string();
        assert!(refused.contains("syndic-node new-vote-key"), "{refused}");
        config.observe = true;
        members.check_journal(&config, false).unwrap();
    }

    #[test]
    fn a_node_that_gets_another_key_may_use_either_and_is_looked_for_with_the_new_one() {
        let directory = tempfile::tempdir().unwrap();
        let (store, epoch) = begin(directory.path());
        let (mut members, [own, other], [old, new], addresses) = replaced_key(&store);
        let before = allowed(&members, &epoch, &own, &addresses, &NamedKeys::new());
        assert_eq!(before.iter().map(|peer| peer.name.as_str()).collect::<Vec<_>>(), ["CD", "EF", "GH"]);
        members.get_mut(&other).unwrap().node_key = Some(new);
        let mut now = allowed(&members, &epoch, &own, &addresses, &NamedKeys::new());
        let dialled = |key: PublicKey| now.iter().find(|peer| peer.key == key).map(|peer| peer.addresses.len());
        assert_eq!((now.len(), dialled(old), dialled(new)), (4, Some(0), Some(1)));
        // The next epoch begins: a node that is replaced has a moment more, one that is removed has none.
        now.retain(|peer| peer.key != old);
        let late = replaced(&before, &now);
        assert_eq!(late.iter().map(|peer| (peer.key, peer.addresses.len())).collect::<Vec<_>>(), [(old, 0)]);
        now.retain(|peer| peer.key != new);
        assert_eq!(replaced(&before, &now), []);
    }

    #[test]
    fn a_key_that_the_operator_named_counts_beside_that_of_the_chain_until_the_chain_knows_it() {
        let directory = tempfile::tempdir().unwrap();
        let (store, epoch) = begin(directory.path());
        let (mut members, [own, other], [old, new], addresses) = replaced_key(&store);
        // The keys of CD's node, and at how many addresses it is looked for with each.
        let keys = |members: &MemberList, named: &NamedKeys| -> BTreeMap<PublicKey, usize> {
            let peers = allowed(members, &epoch, &own, &addresses, named).into_iter();
            peers.filter(|peer| peer.name == "CD").map(|peer| (peer.key, peer.addresses.len())).collect()
        };

        let mut named = NamedKeys::from([(other, new)]);
        assert_eq!(unknown_keys(&store, &named).unwrap(), named);
        assert_eq!(keys(&members, &named), BTreeMap::from([(old, 1), (new, 1)]));
        forget_known(&mut named, &members, &epoch);
        assert_eq!(named.len(), 1);

        // Who was removed is not let in again by a line in a file.
        members.get_mut(&other).unwrap().status = InstitutionStatus::Removed;
        assert_eq!(keys(&members, &named), BTreeMap::from([(old, 1)]));
        members.get_mut(&other).unwrap().status = InstitutionStatus::Active;

        members.get_mut(&other).unwrap().node_key = Some(new);
        forget_known(&mut named, &members, &epoch);
        assert_eq!(named, NamedKeys::new());
        // Nor does a replaced key count that is still named when the node starts again.
        assert_eq!(unknown_keys(&store, &NamedKeys::from([(other, old)])).unwrap(), NamedKeys::new());
    }

    #[test]
    fn who_begins_anew_looks_for_the_others_with_the_keys_that_its_chain_knew_last() {
        let directory = tempfile::tempdir().unwrap();
        let (_, epoch) = begin(directory.path());
        let (mut config, genesis) = (config(directory.path()), &epoch.terms);
        let [cd, ef, gh]: [InstitutionCode; 3] = ["CD", "EF", "GH"].map(|code| code.parse().unwrap());
        config.peers = [cd, ef, gh].map(|code| (code, vec!["host:7000".to_owned()])).into();
        let [noted, named, other] = [7, 8, 9].map(|seed| SecretKey::from_seed(&[seed; 32]).public());
        let of_genesis = |code: InstitutionCode| (code, genesis.node_key_of(&code).unwrap());
        let keys = |config: &Config| -> NamedKeys {
            let peers = allowed_to_join(config, genesis).into_iter();
            peers.map(|peer| (peer.name.parse().unwrap(), peer.key)).collect()
        };
        assert_eq!(keys(&config), NamedKeys::from([cd, ef, gh].map(of_genesis)));
        noted_keys::write(&config.data, genesis.validators.chain, Height::new(1), &NamedKeys::from([(cd, noted)]));
        assert_eq!(keys(&config), NamedKeys::from([(cd, noted), of_genesis(ef), of_genesis(gh)]));
        // Nobody here knows which of CD's two is newer.
        config.peer_keys = NamedKeys::from([(cd, named), (ef, other)]);
        assert_eq!(keys(&config), NamedKeys::from([(cd, noted), (cd, named), (ef, other), of_genesis(gh)]));
        // The note does not list GH, so it has left.
        config.peers.remove(&gh);
        assert_eq!(keys(&config), NamedKeys::from([(cd, noted), (cd, named), (ef, other)]));
    }
}

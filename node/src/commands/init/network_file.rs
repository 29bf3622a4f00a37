//! The network file: the genesis, and what a node has learnt since then that a new one needs to find the members.
//!
//! - It holds no secret, so any member can give it to another institution.
//! - Its fingerprint covers the chain, the keys and the recoveries, and is the same on every member's node. Addresses need no check,
//!   because a node admits only keys.

use crate::address_book::{AddressBook, Admitted};
use crate::commands::copying::at;
use crate::commands::{check_user, configure};
use crate::output::say;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::Path;
use syndic_api_schema::genesis_file;
use syndic_api_schema::recovery_file::RecoveryFile;
use syndic_node_core::chain::disaster_recovery::{Recoveries, path_of};
use syndic_node_core::chain::members::noted_keys::{self, Machines};
use syndic_node_core::chain::members::standbys::Machine;
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::{Identity, read_chain};
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::{ChainStore, VoteJournal};
use syndic_types::genesis::{ChainId, Genesis};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Height;
use syndic_types::recovery::SignedRecovery;
use syndic_types::signature::PublicKey;

const KIND: &str = "syndic network file";
const FORMAT: &str = "syndic network file 1";

/// What a node has learnt since the genesis, as files carry it.
#[derive(Debug, Serialize, Deserialize)]
pub(in crate::commands) struct Learnt {
    chain: String,
    /// The key of each machine, by its name, such as `AB` or `AB/2`.
    machines: BTreeMap<String, String>,
    /// The machines' own signed records.
    published_addresses: serde_json::Value,
    /// The content of each recovery file.
    recoveries: Vec<serde_json::Value>,
}

/// The same, checked.
pub(in crate::commands) struct Knowledge {
    pub(in crate::commands) chain: ChainId,
    machines: Machines,
    published_addresses: Vec<u8>,
    recoveries: Vec<SignedRecovery>,
}

#[derive(Serialize, Deserialize)]
struct NetworkFile {
    format: String,
    /// Items for the settings `peers` and `standby_peers`: the sender's address, and those that no machine has published.
    peers: Vec<String>,
    standby_peers: Vec<String>,
    learnt: Learnt,
    /// The text of the genesis file.
    genesis: String,
}

/// A genesis file or a network file.
pub(super) struct Joined {
    pub(super) genesis_text: String,
    pub(super) genesis: Genesis,
    /// Present for a network file.
    pub(super) knowledge: Option<Knowledge>,
    addresses: [(&'static str, Vec<String>); 2],
}

impl Knowledge {
    /// What a node's data directory says, whether or not the node runs.
    pub(in crate::commands) fn of(config: &Config, identity: &Identity) -> Result<Self, RunError> {
        let chain = identity.set.chain();
        let first = |institution| Machine { institution, is_second: false };
        let founders = || identity.terms.authors.iter().map(|(code, key)| (first(*code), *key)).collect();
        let machines = noted_keys::read(&config.data, chain).map_or_else(founders, |(_, noted)| noted);
        let followed = Recoveries::read(&config.data, chain).map_err(said)?;
        let mut recoveries = Vec::new();
        for number in 1..=followed.newest().map_or(0, |newest| newest.content.number) {
            let text = std::fs::read_to_string(path_of(&config.data, number)).unwrap_or_default();
            recoveries
                .extend(RecoveryFile::parse(&text).ok().filter(|each| !followed.has_replaced(each.content.epoch())));
        }
        let published_addresses = AddressBook::read(&config.data, chain).note(identity.node_key.public());
        Ok(Self { chain, machines, published_addresses, recoveries })
    }

    pub(in crate::commands) fn parse(learnt: &Learnt) -> Result<Self, String> {
        let chain = ChainId(learnt.chain.parse().map_err(|error| format!("chain: {error}"))?);
        let machine = |(name, key): (&String, &String)| {
            Machine::named(name)
                .zip(key.parse().ok())
                .ok_or_else(|| format!("machines: {name:?} or its key is malformed"))
        };
        let recovery = |content: &serde_json::Value| {
            let recovery = RecoveryFile::parse(&content.to_string()).map_err(|error| format!("recoveries: {error}"))?;
            let is_signed = !recovery.signatures.is_empty() && recovery.signers().is_ok();
            if is_signed && recovery.content.chain == chain {
                return Ok(recovery);
            }
            Err(format!("recovery {} is not signed for this chain", recovery.content.number))
        };
        Ok(Self {
            chain,
            machines: learnt.machines.iter().map(machine).collect::<Result<_, _>>()?,
            published_addresses: learnt.published_addresses.to_string().into_bytes(),
            recoveries: learnt.recoveries.iter().map(recovery).collect::<Result<_, _>>()?,
        })
    }

    pub(in crate::commands) fn learnt(&self) -> Learnt {
        let json = |bytes: &[u8]| serde_json::from_slice(bytes).unwrap_or_default();
        Learnt {
            chain: self.chain.to_string(),
            machines: self.machines.iter().map(|(machine, key)| (machine.to_string(), key.to_string())).collect(),
            published_addresses: json(&self.published_addresses),
            recoveries: self.recoveries.iter().map(|each| json(RecoveryFile::of(each).to_text().as_bytes())).collect(),
        }
    }

    /// The registered node key of an institution, if it takes part.
    pub(super) fn node_key_of(&self, institution: InstitutionCode) -> Option<PublicKey> {
        let first = Machine { institution, is_second: false };
        self.machines.iter().find(|(machine, _)| *machine == first).map(|(_, key)| *key)
    }

    /// 128 bits in groups that can be read out.
    fn fingerprint(&self) -> String {
        let machines = self.machines.iter().map(|(machine, key)| format!("{machine}={key}\n"));
        let recoveries = self.recoveries.iter().map(|recovery| format!("recovery {}\n", recovery.content.digest()));
        let text = format!("{}\n", self.chain) + &String::from_iter(machines.chain(recoveries));
        let hash = blake3::derive_key("syndic 2027 network fingerprint v1", text.as_bytes());
        Vec::from_iter(hash.chunks(2).take(8).map(hex::encode)).join(" ")
    }

    /// The lines that two members compare.
    pub(super) fn summary(&self) -> String {
        let names = Vec::from_iter(self.machines.iter().map(|(machine, _)| machine.to_string())).join(" ");
        format!("machines     {names}\nrecoveries   {}\nfingerprint  {}", self.recoveries.len(), self.fingerprint())
    }

    /// Puts the keys and addresses into a data directory. The keys count until the node is current.
    fn install_contacts(&self, data: &Path) -> Result<(), RunError> {
        std::fs::create_dir_all(data).map_err(at(data))?;
        noted_keys::replace(data, self.chain, Height::MAX, &self.machines).map_err(at(data))?;
        let admitted = Admitted::from_iter(self.machines.iter().map(|(machine, key)| (*key, machine.to_string())));
        let mut book = AddressBook::read(data, self.chain);
        book.take(&self.published_addresses, &admitted);
        book.save(data);
        Ok(())
    }

    /// Puts everything into the data directory of a node that has no chain and has signed nothing.
    pub(in crate::commands) fn install(&self, data: &Path) -> Result<(), RunError> {
        self.install_contacts(data)?;
        self.recoveries.iter().try_for_each(|recovery| Recoveries::keep(data, recovery).map_err(said))
    }
}

/// Writes the network file of a node that is reached at some addresses.
pub(super) fn write(config: &Config, knowledge: &Knowledge, own: &[String], path: &Path) -> Result<(), RunError> {
    if path.exists() {
        return Err(said(format!("{} exists: delete it, or choose another name", path.display())));
    }
    let (code, is_second) = (config.institution, config.link_key().is_some());
    if !knowledge.machines.iter().any(|(known, _)| *known == Machine { institution: code, is_second }) {
        return Err(said(
            "this machine is not a member's, as far as it knows: run the command on a node that is synced",
        ));
    }
    let book = AddressBook::read(&config.data, knowledge.chain);
    let list = |setting: &str, is_second_list: bool| {
        let is_needed = |(institution, _): &(InstitutionCode, &str)| {
            let machine = Machine { institution: *institution, is_second: is_second_list };
            let has_published = book.machines().any(|(_, name, at)| name == machine.to_string() && !at.is_empty());
            knowledge.machines.iter().any(|(known, _)| *known == machine) && (!has_published || *institution == code)
        };
        let configured = config.setting(setting).split(',').filter_map(|item| {
            let (institution, address) = item.split_once('=')?;
            Some((institution.trim().parse().ok()?, address.rsplit('@').next()?.trim()))
        });
        let own = own.iter().filter(|_| is_second == is_second_list).map(|address| (code, address.as_str()));
        Vec::from_iter(own.chain(configured.filter(is_needed)).map(|(code, address)| format!("{code}={address}")))
    };
    let file = NetworkFile {
        format: FORMAT.to_owned(),
        peers: list("peers", false),
        standby_peers: list("standby_peers", true),
        learnt: knowledge.learnt(),
        genesis: std::fs::read_to_string(&config.genesis).map_err(at(&config.genesis))?,
    };
    super::write_new(path, &format!("{}\n", serde_json::to_string_pretty(&file).map_err(said)?))
}

/// Whether a text claims to be a network file.
pub(super) fn is_network_file(text: &str) -> bool {
    #[derive(Deserialize)]
    struct Head {
        format: String,
    }
    serde_json::from_str::<Head>(text.trim_start_matches('\u{feff}')).is_ok_and(|head| head.format.starts_with(KIND))
}

impl Joined {
    pub(super) fn read(path: &Path) -> Result<Self, RunError> {
        let failed = |error: &dyn std::fmt::Display| said(format!("{}: {error}", path.display()));
        let text = std::fs::read_to_string(path).map_err(|error| failed(&error))?;
        if !is_network_file(&text) {
            let genesis = genesis_file::read(text.as_bytes()).map_err(|error| failed(&error))?;
            return Ok(Self { genesis_text: text, genesis, knowledge: None, addresses: Default::default() });
        }
        let damaged =
            |error: &dyn std::fmt::Display| failed(&format!("{error}; ask the member for a new network file"));
        let file: NetworkFile =
            serde_json::from_str(text.trim_start_matches('\u{feff}')).map_err(|error| damaged(&error))?;
        if file.format != FORMAT {
            return Err(failed(&"a later release wrote this network file: install that release"));
        }
        let genesis = genesis_file::read(file.genesis.as_bytes()).map_err(|error| damaged(&error))?;
        let knowledge = Knowledge::parse(&file.learnt).map_err(|error| damaged(&error))?;
        if knowledge.chain != genesis.chain() {
            return Err(damaged(&"its genesis belongs to a different chain"));
        }
        let is_plain = |item: &str, is_second: bool| {
            let Some((code, address)) = item.split_once('=') else { return false };
            let is_listed =
                |(machine, _): &(Machine, _)| machine.institution.as_str() == code && machine.is_second == is_second;
            // A key or a former member in `peers` would be admitted, although the fingerprint does not cover it.
            knowledge.machines.iter().any(is_listed)
                && !address.contains(['@', ','])
                && Config::check_advertised(&[address.to_owned()]).is_ok()
        };
        let mut items =
            file.peers.iter().map(|item| (item, false)).chain(file.standby_peers.iter().map(|item| (item, true)));
        if let Some((item, _)) = items.find(|(item, is_second)| !is_plain(item, *is_second)) {
            return Err(damaged(&format!("{item:?} is not CODE=HOST:PORT of a machine that the file lists")));
        }
        let addresses = [("peers+", file.peers), ("standby_peers+", file.standby_peers)];
        Ok(Self { genesis_text: file.genesis, genesis, knowledge: Some(knowledge), addresses })
    }

    /// The changes that add its addresses to the configuration of a machine.
    pub(super) fn changes(&self, own: Machine) -> Vec<(String, String)> {
        let lists = self.addresses.iter().zip([false, true]).map(|((setting, items), is_second)| {
            let is_other =
                |item: &&String| is_second != own.is_second || !item.starts_with(&format!("{}=", own.institution));
            ((*setting).to_owned(), Vec::from_iter(items.iter().filter(is_other).map(String::as_str)).join(","))
        });
        lists.filter(|(_, items)| !items.is_empty()).collect()
    }
}

/// Says so if the key file lacks the institution's node key, as the node last learnt it. An old key backup has that effect.
pub(in crate::commands) fn lacked_node_key(config: &Config, identity: &Identity) -> Option<String> {
    let own = Machine { institution: config.institution, is_second: false };
    let (_, machines) = noted_keys::read(&config.data, identity.set.chain()).filter(|_| !config.is_replica())?;
    let (_, key) =
        machines.into_iter().find(|(machine, key)| *machine == own && identity.node_keys.secret_of(*key).is_none())?;
    Some(format!(
        "{} lacks {key}, the registered node key of {own}: restore a newer key backup, or replace the key as \"Rotate the node \
         key\" in docs/operate/keys.md describes for a lost one",
        config.node_key.display()
    ))
}

/// What to tell the receiver of a network file.
pub(super) fn check_it(knowledge: &Knowledge) -> String {
    format!(
        "{}\nbefore you start the node, have a second member read you the fingerprint that `syndic-node invite --member` prints there",
        knowledge.summary()
    )
}

/// Gives an existing node the keys, addresses and recoveries of a network file.
pub(super) fn apply(path: &Path, directory: &Path) -> Result<(), RunError> {
    let (joined, file) = (Joined::read(path)?, directory.join("node.toml"));
    let Some(knowledge) = joined.knowledge.as_ref().filter(|_| file.exists()) else {
        return Err(said(format!(
            "{} has no node: create a new member's with `syndic-node init --join {}`",
            directory.display(),
            path.display()
        )));
    };
    let config = crate::commands::load(&file, &[])?;
    check_user(&config)?;
    if read_chain(&config)? != knowledge.chain {
        return Err(said(format!("{} belongs to a different chain; nothing was changed", path.display())));
    }
    let changes = joined.changes(Machine { institution: config.institution, is_second: config.link_key().is_some() });
    if !changes.is_empty() && !config.is_replica() {
        configure::execute(&file, &changes)?;
    }
    // Otherwise `recover` must check that a recovery discards nothing that this node has finalized.
    if !ChainStore::is_there(&config.data)? && !VoteJournal::is_expected(&config.journal_directory()) {
        knowledge.install(&config.data)?;
    } else {
        knowledge.install_contacts(&config.data)?;
    }
    say!("{}", check_it(knowledge).replace("you start", "you start or reload"));
    if let Some(lack) = Identity::read(&config).ok().and_then(|identity| lacked_node_key(&config, &identity)) {
        eprintln!("warning: {lack}");
    }
    for recovery in knowledge.recoveries.iter().filter(|each| !path_of(&config.data, each.content.number).exists()) {
        let copy = directory.join(format!("recovery-{}.json", recovery.content.number));
        std::fs::write(&copy, RecoveryFile::of(recovery).to_text()).map_err(at(&copy))?;
        say!("this node has missed a recovery: stop it, and run `syndic-node recover {}`", copy.display());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};
    use syndic_node_core::chain::members::allowed_to_join;
    use syndic_node_core::testing::{config, found, key};

    #[test]
    fn a_forged_file_has_another_fingerprint_or_is_refused_and_an_honest_one_undoes_it() {
        let directory = tempfile::tempdir().unwrap();
        let path = |name: &str| directory.path().join(name);
        found(directory.path());
        let sender = config(directory.path());
        let identity = Identity::read(&sender).unwrap();
        let known = Knowledge::of(&sender, &identity).unwrap();
        write(&sender, &known, &["ab.example:7000".to_owned()], &path("honest.json")).unwrap();
        let honest = std::fs::read_to_string(path("honest.json")).unwrap();
        assert!(!honest.contains(&hex::encode(identity.node_key.seed())));
        let fingerprint = |change: &dyn Fn(&mut Value)| {
            let mut file: Value = serde_json::from_str(&honest).unwrap();
            change(&mut file);
            std::fs::write(path("changed.json"), file.to_string()).unwrap();
            Joined::read(&path("changed.json")).ok().map(|joined| joined.knowledge.unwrap().fingerprint())
        };
        assert_eq!(fingerprint(&|_| {}), Some(known.fingerprint()));
        let thief = key(77).public();
        for item in [format!("EF={thief}@ef.example:7000"), "XY=xy.example:7000".to_owned(), "EF=a:1,XY=b:2".to_owned()]
        {
            assert_eq!(fingerprint(&|file| file["peers"] = json!([item])), None);
        }
        let forged = fingerprint(&|file| file["learnt"]["machines"]["EF"] = json!(thief.to_string()));
        assert_ne!(forged.unwrap(), known.fingerprint());

        let admits_thief_after = |file: &str| {
            apply(&path(file), &path("CD")).unwrap();
            let receiver = Config::load(&path("CD/node.toml"), std::iter::empty(), &[]).unwrap();
            allowed_to_join(&receiver, &identity.terms).iter().any(|peer| peer.key == thief)
        };
        assert_eq!([admits_thief_after("changed.json"), admits_thief_after("honest.json")], [true, false]);

        fingerprint(&|file| file["learnt"]["machines"]["AB"] = json!(thief.to_string()));
        assert_eq!(lacked_node_key(&sender, &identity), None);
        apply(&path("changed.json"), &path("AB")).unwrap();
        assert!(lacked_node_key(&sender, &identity).unwrap().contains(&thief.to_string()));
    }
}

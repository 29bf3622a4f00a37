//! `syndic-node check-config`: says what is in force, where it comes from, and what is wrong.

use crate::address_book::AddressBook;
use crate::output::say;
use crate::tasks::pruning;
use std::collections::BTreeSet;
use std::net::SocketAddr;
use syndic_node_core::chain::members::noted_keys;
use syndic_node_core::config::{Config, KEYS};
use syndic_node_core::keys::identity::Identity;
use syndic_node_core::keys::journal;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::institution::InstitutionCode;

/// Prints every key, its default and its meaning.
pub fn print_keys() {
    for key in KEYS {
        let default = key.default.map_or("must be given".to_owned(), |default| format!("default {default:?}"));
        say!("{:<22} {} ({default})", key.name, key.meaning);
    }
    say!("\nThe environment variable SYNDIC_NODE_<KEY> overrides the file, and --set KEY=VALUE overrides both.");
}

/// Prints what is in force, and checks all that a start checks before it opens the data.
///
/// # Errors
/// What would keep the node from starting, or a certificate that clients would refuse.
pub fn execute(config: &Config) -> Result<(), RunError> {
    for (key, value, source) in &config.effective {
        let may_be_secret = *key == "bank_database" && (value.contains("password") || value.contains('@'));
        let value = if may_be_secret { "(not shown: it may have a password)" } else { value };
        say!("{key:<22} {value:<40} {source}");
    }
    check_listeners(config)?;
    let access = syndic_api::access::Access::load_for(config)?;
    access.load_names(config)?;
    crate::sealing_keys::unsealer(config)?;
    if let Some(fault) = access.certificate_fault() {
        return Err(said(fault));
    }
    if !config.observe {
        journal::check_place(config)?;
    }
    let identity = Identity::read(config)?;
    journal::check_present(config, &identity)?;
    // The accounts too, which later starts need not check.
    syndic_node_core::keys::identity::read_genesis(config)?;
    say!("\nchain        {}", identity.set.chain());
    if let Some(institution) = identity.genesis.institution(config.institution) {
        say!("institution  {} ({})", institution.code, institution.name);
    }
    for warning in warnings(config, &identity) {
        say!("warning      {warning}");
    }
    say!("the configuration is valid");
    Ok(())
}

/// Every address that the node listens on, with its configuration key.
pub(super) fn listeners(config: &Config) -> Vec<(&'static str, SocketAddr)> {
    let access = &config.access;
    let mut ports = vec![("listen", config.listen)];
    ports.extend(access.api.iter().map(|endpoint| ("api", endpoint.address)));
    ports.extend(access.grpc.map(|endpoint| ("grpc", endpoint.address)));
    ports.extend(access.public.iter().map(|public| ("public", public.endpoint.address)));
    ports.extend(access.metrics.map(|endpoint| ("metrics", endpoint.address)));
    ports
}

/// Refuses two listeners that need the same port.
pub(super) fn check_listeners(config: &Config) -> Result<(), RunError> {
    let mut taken: Vec<(&str, SocketAddr)> = Vec::new();
    for (key, own) in listeners(config) {
        let clash = taken.iter().find(|(_, other)| {
            let overlaps = own.ip() == other.ip() || own.ip().is_unspecified() || other.ip().is_unspecified();
            overlaps && own.is_ipv4() == other.is_ipv4() && own.port() == other.port() && own.port() != 0
        });
        if let Some((other, _)) = clash {
            return Err(said(format!("`{other}` and `{key}` both use port {}: change one of them", own.port())));
        }
        taken.push((key, own));
    }
    Ok(())
}

/// Says so if the node publishes an address on another machine's network, and listens only on loopback.
pub(super) fn unreachable_listener(config: &Config) -> Option<String> {
    let is_local = |address: &String| {
        address.starts_with("localhost:") || address.parse::<SocketAddr>().is_ok_and(|own| own.ip().is_loopback())
    };
    let published = config.advertised().into_iter().find(|address| !is_local(address))?;
    config.listen.ip().is_loopback().then(|| {
        format!(
            "the node publishes {published}, but listens only on {}: unless a proxy forwards to it, run `syndic-node configure \
             listen=0.0.0.0:{}`",
            config.listen,
            config.listen.port()
        )
    })
}

/// What does not keep the node from starting, and is hardly meant.
fn warnings(config: &Config, identity: &Identity) -> Vec<String> {
    let (genesis, own) = (&identity.genesis, config.institution);
    let members = other_members(config, identity);
    let book = AddressBook::read(&config.data, identity.set.chain());
    let has_published = |code: &str| {
        !config.dial_policy().is_closed()
            && book.machines().any(|(_, name, addresses)| name == code && !addresses.is_empty())
    };
    // A replica dials only its upstream nodes, and the others dial a node that publishes its address.
    let needs_addresses = !config.is_replica() && (config.advertised().is_empty() || config.peers.is_empty());
    let unnamed = members
        .iter()
        .filter(|code| needs_addresses && !config.peers.contains_key(code) && !has_published(code.as_str()));
    let unnamed = unnamed.map(|code| {
        format!("{code} runs a node, but `peers` has no address for it: that node must connect to this one")
    });
    let useless = config.peers.keys().filter_map(|code| match genesis.institution(*code) {
        _ if members.contains(code) => None,
        None => Some(format!("`peers` names {code}, which is not in the genesis")),
        Some(other) if other.node_key.is_none() => Some(format!("`peers` names {code}, which runs no node")),
        Some(_) if *code == own && config.link_key().is_none() => {
            Some(format!("`peers` names {code}, which is this node's own institution"))
        }
        Some(_) => None,
    });
    let pruning = pruning::warning(config, &genesis.parameters).map(str::to_owned);
    useless.chain(unnamed).chain(pruning).chain(unreachable_listener(config)).collect()
}

/// The other institutions that run a node, as far as this node has learnt them, or else by the genesis.
pub(super) fn other_members(config: &Config, identity: &Identity) -> BTreeSet<InstitutionCode> {
    let mut codes = match noted_keys::read(&config.data, identity.set.chain()) {
        Some((_, machines)) => BTreeSet::from_iter(machines.iter().map(|(machine, _)| machine.institution)),
        None => identity.terms.authors.iter().map(|(code, _)| *code).collect(),
    };
    codes.remove(&config.institution);
    codes
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_node_core::testing::found;

    use syndic_types::genesis::Parameters;

    #[test]
    fn what_a_start_refuses_is_not_usable_and_what_is_hardly_meant_is_said() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let load = |flags: &[(&str, &str)]| {
            let flags: Vec<_> = flags.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
            Config::load(&directory.path().join("AB/node.toml"), std::iter::empty(), &flags).unwrap()
        };
        let refused = |key: &str, value: &str| execute(&load(&[(key, value)])).unwrap_err().to_string();
        execute(&load(&[])).unwrap();
        assert!(refused("institution", "CD").contains("a different node key for CD"));
        assert!(refused("institution", "ZZ").contains("ZZ is not in the genesis"));
        assert!(refused("node_key", "../CD/node.key").contains("a different node key for AB"));
        assert!(refused("customer_names", "node.toml").contains("expected the columns `account` and `name`"));
        assert!(refused("listen", "0.0.0.0:7100").contains("`listen` and `api` both use port 7100"));
        assert!(refused("metrics", "127.0.0.1:7100").contains("`api` and `metrics` both use port 7100"));
        execute(&load(&[("metrics", "127.0.0.2:7100")])).unwrap();
        assert!(refused("genesis", "node.toml").contains("genesis file"));
        assert!(refused("data", "elsewhere").contains("so the node cannot start"));
        let replica = load(&[("data", "elsewhere"), ("founder", "false"), ("node_key", "../CD/node.key")]);
        assert!(execute(&replica).unwrap_err().to_string().contains("set `upstream`"));
        let config = load(&[("peers", "AB=x:1,ZZ=x:2,CD=x:3,EF=x:4"), ("keep", "10800"), ("snapshot_every", "10801")]);
        let without_epochs = Parameters { epoch_length: 0, ..Parameters::DEFAULT };
        assert!(pruning::warning(&config, &without_epochs).unwrap().contains("no effect"));
        assert_eq!(pruning::warning(&load(&[("keep", "10800")]), &Parameters::DEFAULT), None);
        let said = warnings(&config, &Identity::read(&config).unwrap());
        let begins = [
            "`peers` names AB, which is this",
            "`peers` names ZZ, which is not in",
            "GH runs a node, but",
            "`snapshot_every` is greater than",
        ];
        assert_eq!(said.len(), begins.len(), "{said:?}");
        assert!(said.iter().zip(begins).all(|(said, begin)| said.starts_with(begin)), "{said:?}");
    }

    #[test]
    fn a_listed_validator_that_observes_has_no_vote() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let votes = |observe: &str| {
            let flags = [("observe".to_owned(), observe.to_owned())];
            let config = Config::load(&directory.path().join("AB/node.toml"), std::iter::empty(), &flags).unwrap();
            Identity::read(&config).unwrap().me.is_some()
        };
        assert_eq!([votes("false"), votes("true")], [true, false]);
    }
}

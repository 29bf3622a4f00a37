//! The settings `upstream` and `replicas`. Internal to Syndic's crates.

use crate::config::{Config, ConfigError};
use syndic_network::{Peer, REPLICAS_MAX};
use syndic_types::signature::PublicKey;

fn items(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn parse_key(text: &str) -> Result<PublicKey, String> {
    text.parse().map_err(|error| format!("{text} is not a node key: {error}"))
}

/// Reads `KEY@host:port,...`, in the order of preference. Each node is named by its first address, so that two keys with
/// one address count as one node that is rotating its key.
///
/// # Errors
/// An item has another form.
pub fn parse_upstreams(text: &str) -> Result<Vec<Peer>, String> {
    let mut upstreams: Vec<Peer> = Vec::new();
    for item in items(text) {
        let is_address = |address: &str| {
            address.rsplit_once(':').is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok())
        };
        let Some((key, address)) = item.split_once('@').filter(|(_, address)| is_address(address)) else {
            return Err(format!("expected KEY@host:port, with the upstream's node key and `listen` port, not {item}"));
        };
        let key = parse_key(key)?;
        match upstreams.iter_mut().find(|known| known.key == key) {
            Some(known) => known.addresses.push(address.to_owned()),
            None => upstreams.push(Peer { key, name: address.to_owned(), addresses: vec![address.to_owned()] }),
        }
    }
    Ok(upstreams)
}

fn parse_replicas(text: &str) -> Result<Vec<PublicKey>, String> {
    let mut keys: Vec<PublicKey> = items(text).map(parse_key).collect::<Result<_, _>>()?;
    keys.sort_unstable();
    keys.dedup();
    if keys.len() > REPLICAS_MAX {
        return Err(format!("a node serves at most {REPLICAS_MAX} replicas: let the others follow a replica"));
    }
    Ok(keys)
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    let upstreams = parse_upstreams(config.setting("upstream")).map_err(|why| config.bad_setting("upstream", why))?;
    let replicas = parse_replicas(config.setting("replicas")).map_err(|why| config.bad_setting("replicas", why))?;
    if let Some(both) = upstreams.iter().find(|upstream| replicas.contains(&upstream.key)) {
        let reason = format!("{} is also in `upstream`, and two nodes cannot follow each other", both.key);
        return Err(config.bad_setting("replicas", reason));
    }
    match ["peers", "link_key"].into_iter().find(|key| !upstreams.is_empty() && !config.setting(key).is_empty()) {
        Some(key) => {
            Err(config.bad_setting(key, "a replica connects only to its `upstream`: remove one of the two settings"))
        }
        None => Ok(()),
    }
}

#[doc(hidden)]
impl Config {
    /// Whether this node follows upstream nodes instead of connecting to the members.
    pub fn is_replica(&self) -> bool {
        items(self.setting("upstream")).next().is_some()
    }

    /// The nodes that this replica follows, in the order of preference.
    pub fn upstreams(&self) -> Vec<Peer> {
        parse_upstreams(self.setting("upstream")).unwrap_or_default()
    }

    /// The keys of the replicas that may follow this node.
    pub fn replicas(&self) -> Vec<PublicKey> {
        parse_replicas(self.setting("replicas")).unwrap_or_default()
    }

    /// A replica never votes, and no genesis lists its key.
    pub(super) fn with_replica_role(mut self) -> Self {
        if self.is_replica() {
            (self.observe, self.founder) = (true, false);
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::key;
    use std::path::Path;

    fn parse(text: &str) -> Result<Config, String> {
        Config::parse(Path::new("node.toml"), &format!("institution = \"AB\"\n{text}"))
            .map_err(|error| error.to_string())
    }

    #[test]
    fn a_replica_keeps_the_order_of_its_upstreams_and_never_votes() {
        let (one, two) = (key(1).public(), key(2).public());
        let config = parse(&format!("upstream = \"{two}@b:1, {one}@[::1]:2,{two}@c:3\"")).unwrap();
        let found: Vec<_> = config.upstreams().into_iter().map(|peer| (peer.key, peer.addresses.join(" "))).collect();
        assert_eq!(found, [(two, "b:1 c:3".to_owned()), (one, "[::1]:2".to_owned())]);
        assert!(config.is_replica() && config.observe && !config.founder);
        let upstream = parse(&format!("replicas = \"{one},{one}\"")).unwrap();
        assert!(upstream.replicas() == [one] && !upstream.is_replica() && !upstream.observe);
    }

    #[test]
    fn unusable_replica_settings_are_refused() {
        let one = key(1).public();
        let many: Vec<String> = (0..=REPLICAS_MAX as u8).map(|seed| key(seed).public().to_string()).collect();
        for (text, reason) in [
            ("upstream = \"a:1\"".to_owned(), "expected KEY@host:port"),
            (format!("upstream = \"{one}@a\""), "expected KEY@host:port"),
            ("replicas = \"AB\"".to_owned(), "AB is not a node key"),
            (format!("replicas = \"{}\"", many.join(",")), "at most 32 replicas"),
            (format!("upstream = \"{one}@a:1\"\nreplicas = \"{one}\""), "cannot follow each other"),
            (format!("upstream = \"{one}@a:1\"\npeers = \"CD=b:1\""), "connects only to its `upstream`"),
        ] {
            let error = parse(&text).unwrap_err();
            assert!(error.contains(reason), "{text}: {error}");
        }
    }
}

//! The hosts of a connection string, which are tried one at a time, as libpq does.
//!
//! tokio-postgres would try them itself, but its `connect_timeout` ends with the TCP handshake. A host that accepts the
//! connection and then says nothing would keep it from ever reaching the next one.

use crate::conninfo::{self, Parameters};
use crate::error::{Context, Error};
use std::hash::{BuildHasher, RandomState};
use std::time::Duration;
use tokio_postgres::Config;
use tokio_postgres::config::{Host, LoadBalanceHosts};

const PORT_DEFAULT: u16 = 5432;

/// The settings for each host.
pub(super) fn split(parameters: &Parameters) -> Result<Vec<Config>, Error> {
    let items = |key: &str| parameters.get(key).map_or_else(Vec::new, |list| Vec::from_iter(list.split(',')));
    let (hosts, addresses, ports) = (items("host"), items("hostaddr"), items("port"));
    if !addresses.is_empty() && addresses.len() != hosts.len() {
        return Err(Error::new("host and hostaddr have different numbers of items"));
    }
    if ports.len() > 1 && ports.len() != hosts.len() {
        return Err(Error::new("port must have one item, or one for each host"));
    }
    let settings_of = |(index, host): (usize, &&str)| {
        let mut own = parameters.clone();
        let port = ports.get(index).or(ports.first());
        for (key, value) in [("host", Some(host)), ("hostaddr", addresses.get(index)), ("port", port)] {
            own.remove(key);
            own.extend(value.filter(|value| !value.is_empty()).map(|value| (key.to_owned(), (*value).to_owned())));
        }
        conninfo::write(&own).parse::<Config>().context("a setting is invalid")
    };
    hosts.iter().enumerate().map(settings_of).collect()
}

/// The settings in the order in which they are tried.
pub(super) fn in_order(mut all: Vec<Config>) -> Vec<Config> {
    if all.first().is_some_and(|first| first.get_load_balance_hosts() == LoadBalanceHosts::Random) {
        let random = RandomState::new();
        all.sort_by_cached_key(|settings| random.hash_one(name(settings)));
    }
    all
}

fn port(settings: &Config) -> u16 {
    settings.get_ports().first().copied().unwrap_or(PORT_DEFAULT)
}

/// A host's address and port, for messages.
pub(super) fn name(settings: &Config) -> String {
    let host = match (settings.get_hostaddrs().first(), settings.get_hosts().first()) {
        (Some(address), _) => address.to_string(),
        (None, Some(Host::Tcp(host))) => host.clone(),
        (None, Some(Host::Unix(directory))) => directory.display().to_string(),
        (None, None) => String::new(),
    };
    format!("{host}:{}", port(settings))
}

/// The settings for each address of a host's name.
pub(super) async fn resolve(settings: Config, patience: Duration) -> Result<Vec<Config>, Error> {
    let host = match settings.get_hosts().first() {
        Some(Host::Tcp(host)) if settings.get_hostaddrs().is_empty() => host.clone(),
        _ => return Ok(vec![settings]),
    };
    let doing = format!("PostgreSQL: cannot resolve {host}");
    let lookup = tokio::net::lookup_host((host.as_str(), port(&settings)));
    let found = tokio::time::timeout(patience, lookup).await.context(&doing)?.context(&doing)?;
    let at = |address: std::net::SocketAddr| {
        let mut own = settings.clone();
        own.hostaddr(address.ip());
        own
    };
    Ok(in_order(found.map(at).collect()))
}

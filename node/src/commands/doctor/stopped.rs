//! The links of a node that cannot be asked. A TCP connection shows that an address is wrong, but never that it is right.

use super::{Doctor, Verdict};
use crate::address_book::AddressBook;
use crate::commands::check_config::other_members;
use std::net::{SocketAddr, TcpStream, ToSocketAddrs};
use std::time::Duration;
use syndic_api_schema::health::HealthCondition;
use syndic_node_core::keys::identity::Identity;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
const CHECK_THE_LINK: &str = "check that its node runs, and the firewalls";

impl Doctor<'_> {
    pub(super) fn probe_links(&mut self, identity: Option<&Identity>) {
        let config = self.config;
        if config.is_replica() {
            for upstream in config.upstreams() {
                self.show(probe("upstream", &upstream.addresses, CHECK_THE_LINK).about(upstream.key));
            }
            return;
        }
        let mut codes = identity.map(|identity| other_members(config, identity)).unwrap_or_default();
        codes.extend(config.peers.keys().filter(|code| **code != config.institution));
        let book = identity.map(|identity| AddressBook::read(&config.data, identity.set.chain()));
        let link = |code: &syndic_types::institution::InstitutionCode| {
            // Only the node dials a published address, within `dial_published`.
            let has_published = book
                .iter()
                .flat_map(AddressBook::machines)
                .any(|(_, name, at)| name == code.as_str() && !at.is_empty());
            let step = format!("{CHECK_THE_LINK}; if it has moved or left, delete it from `peers`");
            match config.peers.get(code) {
                Some(addresses) => probe("link", addresses, &step),
                None if has_published => {
                    untested("link", "only the running node tests its published address".to_owned())
                }
                None => {
                    let cause = "no address of it is known, so it must connect to this node";
                    HealthCondition::new("link", Verdict::Warning, cause, "add its address to `peers`")
                }
            }
            .about(code)
        };
        let found: Vec<_> = std::thread::scope(|scope| {
            let probes = Vec::from_iter(codes.iter().map(|code| scope.spawn(|| link(code))));
            probes.into_iter().filter_map(|probe| probe.join().ok()).collect()
        });
        found.into_iter().for_each(|condition| self.show(condition));
    }
}

fn untested(name: &str, cause: String) -> HealthCondition {
    HealthCondition::new(name, Verdict::Unknown, cause, "run this command again while the node runs")
}

fn probe(name: &str, addresses: &[String], step: &str) -> HealthCondition {
    let mut reason = "it has no address".to_owned();
    for address in addresses {
        match reach(address) {
            Ok(()) => return untested(name, format!("{address} accepts connections; the keys were not tested")),
            Err(error) => reason = error,
        }
    }
    HealthCondition::new(name, Verdict::Failed, reason, step)
}

fn reach(address: &str) -> Result<(), String> {
    let resolved: Vec<SocketAddr> =
        address.to_socket_addrs().map_err(|error| format!("cannot resolve {address}: {error}"))?.collect();
    let mut reason = "it has no IP address".to_owned();
    for candidate in resolved {
        match TcpStream::connect_timeout(&candidate, CONNECT_TIMEOUT) {
            Ok(_) => return Ok(()),
            Err(error) => reason = error.to_string(),
        }
    }
    Err(format!("cannot connect to {address}: {reason}"))
}

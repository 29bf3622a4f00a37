//! The addresses that other members have published, and which of them this node dials. Internal to Syndic's crates.
//!
//! Another institution chooses these addresses, so they are checked after their names are resolved.

use ipnet::IpNet;
use std::net::IpAddr;

/// The published addresses that a node may dial.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DialPolicy {
    /// Whether every ordinary unicast address is allowed, besides `networks`.
    is_open: bool,
    allows_loopback: bool,
    networks: Vec<IpNet>,
}

impl DialPolicy {
    /// Reads `any`, `none`, or comma-separated networks and addresses. `any` includes loopback only for a node that listens there.
    ///
    /// # Errors
    /// An item is not a network.
    pub fn parse(text: &str, listen: IpAddr) -> Result<Self, String> {
        let network = |item: &str| {
            let parsed = item.parse::<IpNet>().or_else(|_| item.parse::<IpAddr>().map(IpNet::from));
            parsed
                .map_err(|_| format!("{item:?} is not a network: expected any, none, or networks such as 10.20.0.0/16"))
        };
        Ok(match text.trim() {
            "any" => Self { is_open: true, allows_loopback: listen.is_loopback(), networks: Vec::new() },
            "none" | "" => Self::default(),
            list => {
                let networks = list.split(',').map(str::trim).map(network).collect::<Result<_, _>>()?;
                Self { networks, ..Self::default() }
            }
        })
    }

    /// Whether it allows no address at all.
    pub const fn is_closed(&self) -> bool {
        !self.is_open && self.networks.is_empty()
    }

    pub(crate) fn allows(&self, address: IpAddr) -> bool {
        let address = address.to_canonical();
        let is_special = match address {
            IpAddr::V4(address) => address.is_link_local() || address.is_broadcast(),
            IpAddr::V6(address) => address.is_unicast_link_local(),
        };
        let is_ordinary = !is_special && !address.is_unspecified() && !address.is_multicast();
        (self.is_open && is_ordinary && (self.allows_loopback || !address.is_loopback()))
            || self.networks.iter().any(|network| network.contains(&address))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_policy_allows_only_its_networks_and_never_a_local_service_by_default() {
        let addresses =
            ["10.20.3.4", "192.0.2.1", "127.0.0.1", "::ffff:127.0.0.1", "169.254.1.1", "fe80::1", "0.0.0.0"];
        let allowed = |text: &str, listen: &str| {
            let policy = DialPolicy::parse(text, listen.parse().unwrap()).unwrap();
            Vec::from_iter(addresses.into_iter().filter(|address| policy.allows(address.parse().unwrap()))).join(" ")
        };
        assert_eq!(allowed("any", "0.0.0.0"), "10.20.3.4 192.0.2.1");
        assert_eq!(allowed("any", "127.0.0.1"), "10.20.3.4 192.0.2.1 127.0.0.1 ::ffff:127.0.0.1");
        assert_eq!(allowed("10.20.0.0/16, 198.51.100.7", "127.0.0.1"), "10.20.3.4");
        assert_eq!(allowed("none", "127.0.0.1"), "");
        assert!(DialPolicy::parse("10.20/16", "0.0.0.0".parse().unwrap()).unwrap_err().contains("not a network"));
    }
}

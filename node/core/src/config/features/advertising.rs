//! The settings for published addresses: `advertise` and `dial_published`.

use crate::config::{Config, ConfigError};
use std::net::{Ipv6Addr, SocketAddr};
use syndic_network::DialPolicy;

const ADDRESSES_MAX: usize = 4;
const ADDRESS_BYTES_MAX: usize = 128;

impl Config {
    /// The addresses that this machine publishes. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn advertised(&self) -> Vec<String> {
        self.setting("advertise").split(',').map(str::trim).filter(|item| !item.is_empty()).map(str::to_owned).collect()
    }

    /// The published addresses that this machine dials. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn dial_policy(&self) -> DialPolicy {
        DialPolicy::parse(self.setting("dial_published"), self.listen.ip()).unwrap_or_default()
    }

    /// Checks addresses that this machine or another one publishes. Internal to Syndic's crates.
    ///
    /// # Errors
    /// There are too many, or one cannot be dialled.
    #[doc(hidden)]
    pub fn check_advertised(addresses: &[String]) -> Result<(), String> {
        if addresses.len() > ADDRESSES_MAX {
            return Err(format!("expected at most {ADDRESSES_MAX} addresses"));
        }
        match addresses.iter().find(|address| !is_address(address)) {
            Some(address) => {
                Err(format!("{address:?} is not an address that others can dial, such as node.example:7000"))
            }
            None => Ok(()),
        }
    }
}

fn is_address(text: &str) -> bool {
    let Some((host, port)) = text.rsplit_once(':') else { return false };
    let is_name = !host.is_empty() && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte));
    let in_brackets = host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    text.len() <= ADDRESS_BYTES_MAX
        && (is_name || in_brackets.is_some_and(|host| host.parse::<Ipv6Addr>().is_ok()))
        && port.parse::<u16>().is_ok_and(|port| port > 0)
        && !text.parse::<SocketAddr>().is_ok_and(|address| address.ip().is_unspecified())
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    Config::check_advertised(&config.advertised()).map_err(|reason| config.bad_setting("advertise", reason))?;
    let policy = DialPolicy::parse(config.setting("dial_published"), config.listen.ip());
    policy.map(drop).map_err(|reason| config.bad_setting("dial_published", reason))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_advertised_address_has_a_host_and_a_port_that_others_can_dial() {
        assert!(["ab.example:7000", "192.0.2.1:1", "[2001:db8::1]:7000"].into_iter().all(is_address));
        for refused in ["ab.example", ":7000", "0.0.0.0:7000", "[::]:7000", "ab:0", "a\nb:1", "http://ab:1"] {
            assert!(!is_address(refused), "{refused}");
        }
    }
}

//! The configuration file. `docs/integrate/bridge.md` describes its keys.

use crate::cloud_event::{EventType, Filter};
use crate::cursor::Start;
use crate::error::{Context, Error};
use crate::kinds;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::num::{NonZeroU8, NonZeroU16};
use std::path::{Path, PathBuf};
use syndic_client::api::text::{AccountText, InstitutionText};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Config {
    pub(crate) nodes: Vec<String>,
    pub(crate) token_file: Option<PathBuf>,
    pub(crate) ca: Option<PathBuf>,
    /// A PEM file with the certificate and its key.
    pub(crate) client_certificate: Option<PathBuf>,
    #[serde(default = "default_data")]
    pub(crate) data: PathBuf,
    pub(crate) metrics: Option<SocketAddr>,
    #[serde(default)]
    pub(crate) webhook: Vec<WebhookConfig>,
    #[serde(default)]
    pub(crate) kafka: Vec<KafkaConfig>,
    #[serde(default)]
    pub(crate) postgres: Vec<PostgresConfig>,
}

/// Declares the table of a sink that has the keys of a filter. Serde's `flatten` would accept misspelt keys.
macro_rules! filtered_sink {
    ($Name:ident { $($fields:tt)* }) => {
        #[derive(Debug, Deserialize)]
        #[serde(deny_unknown_fields)]
        pub(crate) struct $Name {
            pub(crate) name: String,
            #[serde(default)]
            pub(crate) after: Start,
            institutions: Option<Vec<InstitutionText>>,
            accounts: Option<Vec<AccountText>>,
            types: Option<Vec<EventType>>,
            kinds: Option<Vec<String>>,
            pub(crate) dead_letter_after: Option<NonZeroU16>,
            $($fields)*
        }

        impl $Name {
            pub(crate) fn filter(&self) -> Filter {
                Filter {
                    institutions: self.institutions.iter().flatten().map(|code| code.0).collect(),
                    accounts: self.accounts.iter().flatten().map(|account| account.0).collect(),
                    types: self.types.clone().unwrap_or_default(),
                    kinds: self.kinds.clone().unwrap_or_default(),
                }
            }

            /// The keys whose empty list lets every event through, as if they were left out.
            fn empty_lists(&self) -> Vec<&'static str> {
                let filter = self.filter();
                // Institutions and accounts add up, so one list restricts even if the other is empty.
                let names_nobody = filter.institutions.is_empty() && filter.accounts.is_empty();
                let keys = [
                    ("institutions", self.institutions.is_some() && names_nobody),
                    ("accounts", self.accounts.is_some() && names_nobody),
                    ("types", self.types.is_some() && filter.types.is_empty()),
                    ("kinds", self.kinds.is_some() && filter.kinds.is_empty()),
                ];
                keys.into_iter().filter_map(|(key, is_empty)| is_empty.then_some(key)).collect()
            }

            /// Refuses a filter that can match no event, and warns of one that may match more than was meant.
            fn check_filter(&self) -> Result<(), Error> {
                for key in self.empty_lists() {
                    tracing::warn!(
                        "{}: `{key}` is an empty list, so the events of all {key} are delivered; list at least one, or \
                         remove the key if that is intended",
                        self.name
                    );
                }
                for warning in kinds::check(&self.filter())? {
                    tracing::warn!("{}: {warning}", self.name);
                }
                Ok(())
            }
        }
    };
}

filtered_sink!(WebhookConfig {
    pub(crate) url: String,
    pub(crate) secret_file: PathBuf,
    pub(crate) ca: Option<PathBuf>,
    #[serde(default)]
    pub(crate) allow_http: bool,
    pub(crate) timeout_seconds: Option<NonZeroU16>,
    pub(crate) concurrency: Option<NonZeroU8>,
});

filtered_sink!(KafkaConfig {
    pub(crate) topic: String,
    pub(crate) properties: BTreeMap<String, String>,
});

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PostgresConfig {
    pub(crate) name: String,
    #[serde(default)]
    pub(crate) after: Start,
    pub(crate) url: String,
    pub(crate) password_file: Option<PathBuf>,
    pub(crate) ca: Option<PathBuf>,
    #[serde(default = "default_schema")]
    pub(crate) schema: String,
    /// The directory of the configuration file, for the paths in `url`.
    #[serde(skip)]
    pub(crate) directory: PathBuf,
}

fn default_data() -> PathBuf {
    "bridge-data".into()
}

fn default_schema() -> String {
    "syndic".into()
}

/// The text of a file, without a byte order mark or surrounding white space.
pub(crate) fn read_text(path: &Path) -> Result<String, Error> {
    let text = std::fs::read_to_string(path).context(format_args!("cannot read {}", path.display()))?;
    Ok(text.trim_start_matches('\u{feff}').trim().to_owned())
}

impl Config {
    pub(crate) fn read(path: &Path) -> Result<Self, Error> {
        let text = std::fs::read_to_string(path).context(format_args!("cannot read {}", path.display()))?;
        Self::parse(&text, path.parent().unwrap_or(Path::new(""))).context(path.display())
    }

    /// Paths are relative to `directory`.
    fn parse(text: &str, directory: &Path) -> Result<Self, Error> {
        let mut config: Self = toml::from_str(text).map_err(|error| Error::new(error.to_string().trim_end()))?;
        let Self { token_file, ca, client_certificate, data, webhook, postgres, .. } = &mut config;
        let own = [token_file, ca, client_certificate].into_iter().flatten().chain([data]);
        let of_webhooks = webhook.iter_mut().flat_map(|own| own.ca.iter_mut().chain([&mut own.secret_file]));
        let of_mirrors = postgres.iter_mut().flat_map(|own| own.ca.iter_mut().chain(&mut own.password_file));
        own.chain(of_webhooks).chain(of_mirrors).for_each(|path| *path = directory.join(&path));
        config.postgres.iter_mut().for_each(|own| own.directory = directory.to_owned());
        config.check().map(|()| config)
    }

    fn check(&self) -> Result<(), Error> {
        if self.nodes.is_empty() {
            return Err(Error::new("`nodes` must list the URL of at least one node"));
        }
        let mut names = BTreeSet::new();
        for name in self.names() {
            let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"-_".contains(&byte);
            if !(1..=64).contains(&name.len()) || !name.bytes().all(is_plain) {
                return Err(Error::new(format!("the sink name {name:?} must be 1 to 64 of a-z, 0-9, - and _")));
            }
            if !names.insert(name) {
                return Err(Error::new(format!("two sinks have the name {name:?}")));
            }
        }
        if names.is_empty() {
            return Err(Error::new("there is no sink: add a [[webhook]], [[kafka]] or [[postgres]] table"));
        }
        for own in &self.webhook {
            own.check_filter().context(format_args!("webhook {}", own.name))?;
        }
        for own in &self.kafka {
            own.check_filter().context(format_args!("kafka {}", own.name))?;
        }
        Ok(())
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        let (webhooks, topics) = (self.webhook.iter().map(|own| &own.name), self.kafka.iter().map(|own| &own.name));
        webhooks.chain(topics).chain(self.postgres.iter().map(|own| &own.name)).map(String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOOK: &str = "[[webhook]]\nname = 'shop'\nurl = 'https://shop.example'\nsecret_file = 'hook.secret'\n";

    fn parse(rest: &str) -> Result<Config, Error> {
        Config::parse(&format!("nodes = ['http://127.0.0.1:1']\n{rest}"), Path::new("/etc/bridge"))
    }

    #[test]
    fn the_example_in_the_manual_is_valid_and_its_paths_are_relative_to_the_file() {
        let page = include_str!("../../docs/integrate/bridge.md");
        let example = page.split("```toml\n").nth(1).unwrap().split("```").next().unwrap();
        let config = Config::parse(example, Path::new("/etc/bridge")).unwrap();
        assert_eq!(config.names().collect::<Vec<_>>(), ["shop", "bus", "reports"]);
        assert_eq!(config.webhook[0].secret_file, Path::new("/etc/bridge/shop.secret"));
        assert_eq!(config.data, Path::new("/var/lib/syndic-bridge"));
    }

    #[test]
    fn an_empty_list_that_lets_every_event_through_is_pointed_out() {
        let empty_lists = |filter: &str| -> Vec<&str> {
            parse(&format!("{HOOK}{filter}")).unwrap().webhook.iter().flat_map(WebhookConfig::empty_lists).collect()
        };
        for key in ["institutions", "accounts", "types", "kinds"] {
            assert_eq!(empty_lists(&format!("{key} = []")), [key]);
        }
        for filter in ["", "institutions = ['AB']\naccounts = []", "institutions = []\naccounts = ['AB11-1001']"] {
            assert!(empty_lists(filter).is_empty(), "{filter}");
        }
    }

    #[test]
    fn a_mistake_that_would_lose_or_misdirect_events_is_refused() {
        for (rest, expected) in [
            (String::new(), "there is no sink"),
            (HOOK.repeat(2), "two sinks"),
            (HOOK.replace("'shop'", "'../shop'"), "must be 1 to 64"),
            (format!("{HOOK}acounts = []"), "unknown field `acounts`"),
            (format!("{HOOK}accounts = ['YZ00-1']"), "check digits"),
            (format!("{HOOK}types = ['credit']"), "org.syndic.booking.credit"),
            (format!("{HOOK}kinds = ['direct_debit']"), "webhook shop: `kinds` has the unknown kind"),
            (format!("{HOOK}after = '17'"), "HEIGHT:POSITION"),
            (format!("{HOOK}concurrency = 0"), "nonzero"),
        ] {
            let error = parse(&rest).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}

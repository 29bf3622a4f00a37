//! The configuration of a node: one TOML file, each key of which an environment variable and a flag override.
//!
//! - a key that is not known is an error, wherever it comes from, and the nearest known one is named;
//! - relative paths are relative to the file;
//! - the value of every key, and where it comes from, can be printed ([`Config::effective`]).

mod access;
#[doc(hidden)]
pub mod features;
mod keys;

pub use access::{AccessConfig, CertificateFiles, Endpoint, OidcConfig, PublicConfig, is_secure_url};
pub use keys::{KEYS, Key};

use crate::process::file_error::cure;
use figment::providers::Serialized;
use figment::value::{Dict, Map};
use figment::{Figment, Metadata, Profile, Provider};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use syndic_api_schema::time_text::ChainTime;
use syndic_types::genesis::PROTOCOL_NEWEST;
use syndic_types::institution::InstitutionCode;
use syndic_types::signature::PublicKey;

/// Execution is always a little behind agreement under load; so many blocks are no lag.
pub const BLOCKS_BEHIND_SYNCED: u64 = 2;

/// What precedes a key in the environment: `api` is overridden by `SYNDIC_NODE_API`.
pub const ENVIRONMENT_PREFIX: &str = "SYNDIC_NODE_";

/// A block can list batches of the hour before it, and what it did is looked at for another one.
const KEEP_MIN: u64 = 3 * 60 * 60;

/// Where a value came from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Source {
    /// Nobody set it.
    Default,
    /// The file.
    File,
    /// An environment variable.
    Environment,
    /// `--set`.
    Flag,
}

impl fmt::Display for Source {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Default => "default",
            Self::File => "file",
            Self::Environment => "environment",
            Self::Flag => "--set",
        })
    }
}

/// How lines are logged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogFormat {
    /// For people.
    Text,
    /// One JSON object a line.
    Json,
}

/// How far a node may fall behind and still be ready.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReadyBounds {
    /// Blocks behind the others, for a node that was ready.
    pub behind: u64,
    /// Seconds that the next block may be late, beyond idle intervals: leaders miss their turns.
    pub late: u64,
}

/// A checked configuration.
#[derive(Debug, Clone)]
pub struct Config {
    /// The institution that runs this node.
    pub institution: InstitutionCode,
    /// The genesis file.
    pub genesis: PathBuf,
    /// The data directory.
    pub data: PathBuf,
    /// The node key file.
    pub node_key: PathBuf,
    /// For other nodes.
    pub listen: SocketAddr,
    /// For clients: the first of the API's addresses.
    pub api: SocketAddr,
    /// All listeners for clients.
    pub access: AccessConfig,
    /// Where the others are.
    pub peers: BTreeMap<InstitutionCode, Vec<String>>,
    /// Node keys of others that neither the genesis nor the chain here may know.
    pub peer_keys: BTreeSet<(InstitutionCode, PublicKey)>,
    /// Whether it follows without voting, also where the genesis lists a vote key for it.
    pub observe: bool,
    /// Whether the genesis has the keys of this node.
    pub founder: bool,
    /// Seconds between snapshots; zero for none.
    pub snapshot_every: u64,
    /// Seconds for which the chain's past is kept; zero for ever.
    pub keep: u64,
    /// Whether a node without a chain executes everything since the genesis.
    pub from_genesis: bool,
    /// Seconds that a node may have missed to catch up block by block, if it does not keep everything; none if it takes the
    /// cheaper way.
    pub rejoin_after: Option<u64>,
    /// The newest version of the protocol that the node knows.
    pub protocol: u32,
    /// When it is ready.
    pub ready: ReadyBounds,
    /// Of so many bytes of what blocks change table files are made.
    pub table_every: usize,
    /// The memory for the state tree, in bytes.
    pub state_cache: usize,
    /// Whether every jump of the system clock is believed.
    pub follows_clock_jumps: bool,
    /// Set while the chain's time is ahead of real time.
    pub chain_time: Option<ChainTime>,
    /// How much is logged.
    pub log_level: tracing::Level,
    /// How it is logged.
    pub log_format: LogFormat,
    /// Every key as it is in force, and where it came from.
    pub effective: Vec<(&'static str, String, Source)>,
    /// The file that it was read from; none if it was parsed from a text.
    pub file: Option<PathBuf>,
}

/// Why a configuration can't be used.
#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    /// The file can't be read.
    #[error("{path}: {reason}; {}", cure(reason, "create it with `syndic-node init`"), path = .path.display())]
    Unreadable {
        /// The file.
        path: PathBuf,
        /// What the system said.
        reason: std::io::Error,
    },
    /// The file is no TOML.
    #[error("{path}: {reason}", path = .path.display())]
    NotToml {
        /// The file.
        path: PathBuf,
        /// What the parser said.
        reason: String,
    },
    /// A key that nobody knows.
    #[error("{place}: unknown key `{key}`{hint}")]
    UnknownKey {
        /// Where.
        place: String,
        /// The key.
        key: String,
        /// The nearest known one.
        hint: String,
    },
    /// A value that must be given.
    #[error("required key `{key}` is not set ({meaning})")]
    Missing {
        /// The key.
        key: &'static str,
        /// What it means.
        meaning: &'static str,
    },
    /// A value of the wrong kind.
    #[error("`{key}` is {value:?} ({origin}): {reason}")]
    BadValue {
        /// The key.
        key: &'static str,
        /// As given.
        value: String,
        /// Where it came from.
        origin: Source,
        /// What is expected.
        reason: String,
    },
}

impl Config {
    /// Reads a file and what overrides it.
    ///
    /// # Errors
    /// The first fault, naming place, key and cure.
    pub fn load(
        path: &Path,
        environment: impl Iterator<Item = (String, String)>,
        flags: &[(String, String)],
    ) -> Result<Self, ConfigError> {
        let text = std::fs::read_to_string(path)
            .map_err(|reason| ConfigError::Unreadable { path: path.to_owned(), reason })?;
        let mut values = Values::default();
        values.take_file(path, &text)?;
        values.take_overrides(environment, flags)?;
        let config = values.check(path.parent().unwrap_or_else(|| Path::new(".")))?;
        Self { file: Some(path.to_owned()), ..config }.check_features()
    }

    /// Reads the file again, with the same overrides.
    ///
    /// # Errors
    /// As for [`Self::load`].
    pub fn reload(&self) -> Result<Self, ConfigError> {
        let Some(path) = &self.file else { return Ok(self.clone()) };
        let overrides =
            self.effective.iter().filter(|(.., source)| matches!(source, Source::Environment | Source::Flag));
        let flags: Vec<_> = overrides.map(|(key, value, _)| ((*key).to_owned(), value.clone())).collect();
        Self::load(path, std::iter::empty(), &flags)
    }

    /// The file of the account holders' names, if one is set. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn customer_names(&self) -> Option<PathBuf> {
        self.setting_path("customer_names")
    }

    /// Reads the text of a file that nothing overrides; `path` is only where it would lie.
    ///
    /// # Errors
    /// The first fault, naming place, key and cure.
    pub fn parse(path: &Path, text: &str) -> Result<Self, ConfigError> {
        let mut values = Values::default();
        values.take_file(path, text)?;
        values.check(path.parent().unwrap_or_else(|| Path::new(".")))?.check_features()
    }
}

/// The layers of the configuration: a later one overrides an earlier one, key by key.
struct Values(Figment);

/// One value of a layer. A key with dots is a path into nested tables.
struct Setting {
    key: &'static str,
    value: String,
    source: Source,
}

impl Provider for Setting {
    fn metadata(&self) -> Metadata {
        Metadata::named(self.source.to_string())
    }

    fn data(&self) -> Result<Map<Profile, Dict>, figment::Error> {
        Serialized::default(self.key, &self.value).data()
    }
}

impl Default for Values {
    fn default() -> Self {
        let setting =
            |key: &Key| Some(Setting { key: key.name, value: key.default?.to_owned(), source: Source::Default });
        Self(KEYS.iter().filter_map(setting).fold(Figment::new(), Figment::merge))
    }
}

impl Values {
    fn take_overrides(
        &mut self,
        environment: impl Iterator<Item = (String, String)>,
        flags: &[(String, String)],
    ) -> Result<(), ConfigError> {
        for (name, value) in environment {
            if let Some(key) = name.strip_prefix(ENVIRONMENT_PREFIX).filter(|key| !is_service_link(key, &value)) {
                let place = format!("environment variable {name}");
                self.take(&place, &key.to_lowercase(), value, Source::Environment)?;
            }
        }
        for (key, value) in flags {
            self.take(&format!("--set {key}"), key, value.clone(), Source::Flag)?;
        }
        Ok(())
    }

    fn take_file(&mut self, path: &Path, text: &str) -> Result<(), ConfigError> {
        let not_toml = |reason: String| ConfigError::NotToml { path: path.to_owned(), reason };
        let table: toml::Table = text.parse().map_err(|error: toml::de::Error| not_toml(one_line(&error)))?;
        for (key, value) in table {
            let text = match value {
                toml::Value::String(text) => text,
                toml::Value::Array(items) => {
                    let texts: Option<Vec<&str>> = items.iter().map(toml::Value::as_str).collect();
                    texts.ok_or_else(|| not_toml(format!("every item of `{key}` must be a quoted string")))?.join(",")
                }
                toml::Value::Boolean(is_so) => is_so.to_string(),
                toml::Value::Integer(number) => number.to_string(),
                toml::Value::Float(_) | toml::Value::Datetime(_) | toml::Value::Table(_) => {
                    return Err(not_toml(format!("`{key}` must be a quoted string or an integer")));
                }
            };
            self.take(&path.display().to_string(), &key, text, Source::File)?;
        }
        Ok(())
    }

    fn take(&mut self, place: &str, key: &str, value: String, source: Source) -> Result<(), ConfigError> {
        let Some(known) = KEYS.iter().find(|known| known.name == key) else {
            return Err(ConfigError::UnknownKey { place: place.to_owned(), key: key.to_owned(), hint: nearest(key) });
        };
        self.0 = std::mem::take(&mut self.0).merge(Setting { key: known.name, value, source });
        Ok(())
    }

    fn get(&self, name: &str) -> Result<(&'static Key, String, Source), ConfigError> {
        // Every caller names a key of the table above.
        let key = KEYS.iter().find(|key| key.name == name).unwrap_or(&UNKNOWN);
        let value =
            self.0.extract_inner(key.name).map_err(|_| ConfigError::Missing { key: key.name, meaning: key.meaning })?;
        let layer = self.0.find_metadata(key.name).map(|layer| layer.name.to_string());
        let source = [Source::File, Source::Environment, Source::Flag]
            .into_iter()
            .find(|source| layer == Some(source.to_string()));
        Ok((key, value, source.unwrap_or(Source::Default)))
    }

    fn parse<T>(&self, name: &str, read: impl Fn(&str) -> Result<T, String>) -> Result<T, ConfigError> {
        let (key, value, source) = self.get(name)?;
        read(&value).map_err(|reason| ConfigError::BadValue { key: key.name, value, origin: source, reason })
    }

    fn check(&self, directory: &Path) -> Result<Config, ConfigError> {
        let path = |name: &str| self.parse(name, |text| Ok(directory.join(text)));
        let address = |name: &str| {
            self.parse(name, |text| {
                text.parse::<SocketAddr>()
                    .map_err(|_| "expected an IP address and port, such as 127.0.0.1:7100".to_owned())
            })
        };
        let effective = KEYS
            .iter()
            .map(|key| self.get(key.name).map(|(key, value, source)| (key.name, value, source)))
            .collect::<Result<Vec<_>, _>>()?;
        let (peers, peer_keys) = self.parse("peers", read_peers)?;
        let (listen, access) = (address("listen")?, self.access(directory)?);
        let config = Config {
            institution: self.parse("institution", |text| text.parse().map_err(|error| format!("{error}")))?,
            genesis: path("genesis")?,
            data: path("data")?,
            node_key: path("node_key")?,
            listen,
            api: access.api.first().map_or(listen, |endpoint| endpoint.address),
            access,
            peers,
            peer_keys,
            observe: self.parse("observe", |text| text.parse().map_err(|_| "expected true or false".to_owned()))?,
            founder: self.parse("founder", |text| text.parse().map_err(|_| "expected true or false".to_owned()))?,
            snapshot_every: self
                .parse("snapshot_every", |text| text.parse().map_err(|_| "expected a number of seconds".to_owned()))?,
            keep: self.parse("keep", |text| match text.parse() {
                Ok(seconds) if seconds == 0 || seconds >= KEEP_MIN => Ok(seconds),
                _ => Err(format!("expected at least {KEEP_MIN} seconds, or 0 to keep the full history")),
            })?,
            from_genesis: self.parse("begin", |text| match text {
                "snapshot" => Ok(false),
                "genesis" => Ok(true),
                _ => Err("expected snapshot or genesis".to_owned()),
            })?,
            rejoin_after: self.parse("rejoin_after", |text| match text.parse() {
                Ok(seconds) => Ok(Some(seconds)),
                Err(_) if text == "cheaper" => Ok(None),
                Err(_) => Err("expected `cheaper` or a number of seconds".to_owned()),
            })?,
            protocol: self.parse("protocol", |text| match text.parse() {
                Ok(version @ 1..=PROTOCOL_NEWEST) => Ok(version),
                _ if text == "newest" => Ok(PROTOCOL_NEWEST),
                _ => Err(format!("expected `newest` or a number from 1 to {PROTOCOL_NEWEST}")),
            })?,
            ready: ReadyBounds {
                // A lower one would make a node flap that has just become ready.
                behind: self.parse("ready_behind", |text| match text.parse::<u64>() {
                    Ok(blocks) if blocks >= BLOCKS_BEHIND_SYNCED => Ok(blocks),
                    _ => Err(format!("expected at least {BLOCKS_BEHIND_SYNCED} blocks")),
                })?,
                late: self
                    .parse("ready_late", |text| text.parse().map_err(|_| "expected a number of seconds".to_owned()))?,
            },
            table_every: self.parse("table_every", |text| match text.parse::<u16>() {
                Ok(kilobytes) if kilobytes > 0 => Ok(usize::from(kilobytes) * 1024),
                _ => Err("expected a size in KiB from 1 to 65535".to_owned()),
            })?,
            state_cache: self.parse("state_cache", |text| match text.parse::<u32>() {
                Ok(mebibytes) if mebibytes <= 1 << 20 => Ok(mebibytes as usize * 1024 * 1024),
                _ => Err("expected a size in MiB from 0 to 1048576".to_owned()),
            })?,
            follows_clock_jumps: self.parse("clock_jumps", |text| match text {
                "ignore" => Ok(false),
                "follow" => Ok(true),
                _ => Err("expected ignore or follow".to_owned()),
            })?,
            chain_time: self.parse("chain_time", |text| (!text.is_empty()).then(|| text.parse()).transpose())?,
            log_level: self.parse("log_level", |text| {
                text.parse().map_err(|_| "expected error, warn, info, debug or trace".to_owned())
            })?,
            log_format: self.parse("log_format", |text| match text {
                "text" => Ok(LogFormat::Text),
                "json" => Ok(LogFormat::Json),
                _ => Err("expected text or json".to_owned()),
            })?,
            effective,
            file: None,
        };
        Ok(config)
    }
}

/// Whether Kubernetes or Docker set a variable for a service named `syndic-node` or `syndic-node-SOMETHING`.
fn is_service_link(key: &str, value: &str) -> bool {
    let words: Vec<&str> = key.split('_').collect();
    let is_protocol = |word: &str| ["TCP", "UDP", "SCTP"].contains(&word);
    words.windows(2).any(|pair| matches!(pair, ["SERVICE", "HOST" | "PORT"]))
        || words.windows(3).any(|three| matches!(three, ["PORT", _, protocol] if is_protocol(protocol)))
        || (words.last() == Some(&"PORT") && value.contains("://"))
}

const UNKNOWN: Key = Key { name: "", default: None, meaning: "" };

/// Place and reason; the parser's own text draws the place over several lines.
fn one_line(error: &toml::de::Error) -> String {
    let text = error.to_string();
    let place = text.lines().next().unwrap_or_default();
    format!("{place}: {}", error.message().lines().collect::<Vec<_>>().join(" "))
}

fn nearest(key: &str) -> String {
    let best = KEYS.iter().min_by_key(|known| strsim::damerau_levenshtein(known.name, key));
    best.map_or_else(String::new, |known| {
        format!(", did you mean `{}`? (`syndic-node check-config --keys` lists all keys)", known.name)
    })
}

type Peers = (BTreeMap<InstitutionCode, Vec<String>>, BTreeSet<(InstitutionCode, PublicKey)>);

fn read_peers(text: &str) -> Result<Peers, String> {
    let (mut peers, mut keys) = Peers::default();
    for entry in text.split(',').map(str::trim).filter(|entry| !entry.is_empty()) {
        let (code, address) = entry.split_once('=').ok_or_else(|| format!("{entry:?} is not CODE=host:port"))?;
        let code = code.trim().parse().map_err(|error| format!("{entry:?}: {error}"))?;
        let (key, address) = address.split_once('@').map_or((None, address), |(key, rest)| (Some(key.trim()), rest));
        if let Some(key) = key {
            keys.insert((code, key.parse().map_err(|error| format!("{entry:?}: {error}"))?));
        }
        let port = address.rsplit_once(':').and_then(|(_, port)| port.parse::<u16>().ok());
        if port.is_none() {
            return Err(format!("{entry:?} has no port; expected a form such as YZ=node.example:7000"));
        }
        peers.entry(code).or_default().push(address.trim().to_owned());
    }
    Ok((peers, keys))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn load(text: &str, environment: &[(&str, &str)], flags: &[(&str, &str)]) -> Result<Config, ConfigError> {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("node.toml");
        std::fs::write(&path, text).unwrap();
        let owned = |pairs: &[(&str, &str)]| -> Vec<(String, String)> {
            pairs.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect()
        };
        Config::load(&path, owned(environment).into_iter(), &owned(flags))
    }

    fn check_refused(text: &str, environment: &[(&str, &str)], flags: &[(&str, &str)], expected: &str) {
        let error = load(text, environment, flags).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    }

    #[test]
    fn environment_overrides_the_file_and_a_flag_overrides_both() {
        let text = "institution = \"YZ\"\napi = \"127.0.0.1:1\"\nlisten = \"127.0.0.1:2\"\n";
        let config =
            load(text, &[("SYNDIC_NODE_API", "127.0.0.1:3"), ("PATH", "x")], &[("listen", "127.0.0.1:4")]).unwrap();
        assert_eq!((config.api.port(), config.listen.port()), (3, 4));
        let source = |name: &str| config.effective.iter().find(|(key, _, _)| *key == name).unwrap().2.clone();
        assert_eq!(source("api"), Source::Environment);
        assert_eq!(source("listen"), Source::Flag);
        assert_eq!(source("data"), Source::Default);
        assert_eq!(source("institution"), Source::File);
    }

    #[test]
    fn a_node_observes_only_if_it_is_told_to() {
        let observes = |text: &str| load(&format!("institution = \"YZ\"\n{text}"), &[], &[]).unwrap().observe;
        assert_eq!([observes(""), observes("observe = false")], [false; 2]);
        assert_eq!([observes("observe = true"), observes("observe = \"true\"")], [true; 2]);
    }

    #[test]
    fn every_misspelt_key_is_refused_with_the_nearest_right_one_wherever_it_stands() {
        for key in KEYS {
            let misspelt = format!("{}x", key.name);
            let hint = format!("did you mean `{}`?", key.name);
            check_refused(&format!("institution = \"YZ\"\n{misspelt} = \"1\"\n"), &[], &[], &hint);
            let variable = format!("SYNDIC_NODE_{}", misspelt.to_uppercase());
            check_refused("institution = \"YZ\"\n", &[(&variable, "1")], &[], &hint);
            check_refused("institution = \"YZ\"\n", &[], &[(&misspelt, "1")], &hint);
        }
    }

    #[test]
    fn a_peer_may_have_a_key_and_several_addresses() {
        let key = syndic_types::signature::SecretKey::from_seed(&[1; 32]).public();
        let text = format!("institution = \"YZ\"\npeers = \"AB=x:1, CD={key}@y:2,CD=z:3\"");
        let config = load(&text, &[], &[]).unwrap();
        let [ab, cd]: [InstitutionCode; 2] = ["AB", "CD"].map(|code| code.parse().unwrap());
        assert_eq!(config.peers[&ab], ["x:1"]);
        assert_eq!(config.peers[&cd], ["y:2", "z:3"]);
        assert_eq!(config.peer_keys, BTreeSet::from([(cd, key)]));
    }

    #[test]
    fn wrong_values_say_what_is_expected() {
        check_refused("", &[], &[], "`institution` is not set");
        check_refused("institution = \"yz\"", &[], &[], "2 to 8 capital letters");
        check_refused("institution = 1.5", &[], &[], "must be a quoted string");
        assert_eq!(load("institution = \"YZ\"\nready_behind = 31", &[], &[]).unwrap().ready.behind, 31);
        check_refused("institution = \"YZ\"\npeers = [\"AB=x:1\", 5]", &[], &[], "every item of `peers`");
        check_refused("institution = \"YZ\"\npeers = \"AB\"", &[], &[], "not CODE=host:port");
        check_refused("institution = \"YZ\"\npeers = \"AB=ed25519:0@x:1\"", &[], &[], "hexadecimal digits");
        check_refused("institution = \"YZ\"\ninstitution = \"AB\"", &[], &[], "duplicate key");
        check_refused(
            "institution = \"YZ\"\nobserve = \"yes\"",
            &[],
            &[],
            "`observe` is \"yes\" (file): expected true or false",
        );
        check_refused("institution = \"YZ\"\nready_behind = \"1\"", &[], &[], "expected at least 2 blocks");
        check_refused("institution = \"YZ\"", &[], &[("api", "x")], "`api` is \"x\" (--set)");
        check_refused("institution = \"YZ\"\n[table]\nx = 1", &[], &[], "must be a quoted string");
    }

    #[test]
    fn the_variables_of_a_kubernetes_service_are_no_settings() {
        let names = ["PORT", "SERVICE_HOST", "SERVICE_PORT_API", "PORT_7100_TCP_ADDR", "API_PORT", "API_SERVICE_HOST"];
        for name in names.map(|name| format!("SYNDIC_NODE_{name}")) {
            assert!(load("institution = \"YZ\"", &[(&name, "tcp://10.0.0.1:7100")], &[]).is_ok(), "{name}");
        }
        check_refused("institution = \"YZ\"", &[("SYNDIC_NODE_PORT", "7100")], &[], "unknown key");
    }
}

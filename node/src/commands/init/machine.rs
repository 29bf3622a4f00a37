//! The options of `syndic-node init` for a further machine of a member, and for where a node keeps its keys.

use super::{Init, write_new};
use crate::commands::configure::changed;
use crate::commands::new_vote_key::make_vote_key;
use std::collections::BTreeMap;
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use syndic_api_schema::families::standby::StandbyFile;
use syndic_node_core::config::{Config, Source};
use syndic_node_core::keys::node_key::KeyFile;
use syndic_node_core::process::entropy;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::families::standby::Registration;
use syndic_types::genesis::Genesis;
use syndic_types::signature::{PublicKey, SecretKey};

/// The lists to which a standby adds the items of its validator.
const LISTS: [&str; 3] = ["peers", "standby_peers", "replicas"];

/// The options of `syndic-node init` for standbys, replicas and key storage. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Default, clap::Args)]
pub struct Machine {
    /// Create a member's standby, which has its own vote key and takes over when the validator fails.
    #[arg(long, requires_all = ["join", "node_key"], conflicts_with_all = ["operator_keys", "observer", "replica"])]
    pub(super) standby: bool,
    /// With --standby: a copy of the institution's node key file.
    #[arg(long, value_name = "FILE", requires = "standby", conflicts_with_all = ["operator_keys", "observer", "replica"])]
    node_key: Option<PathBuf>,
    /// With --standby: rebuild a lost first machine, given the registered link key of the second one.
    #[arg(long, value_name = "KEY", requires = "standby", conflicts_with_all = ["operator_keys", "observer", "replica"])]
    #[arg(hide_short_help = true)]
    link_key: Option<PublicKey>,
    /// Create a member's replica, which follows that member's nodes, serves the API and never votes.
    #[arg(long, requires_all = ["join", "upstream"], conflicts_with_all = ["operator_keys", "observer", "peers", "journal"])]
    pub(super) replica: bool,
    /// With --replica: the comma-separated nodes to follow, as KEY@host:port.
    #[arg(long, requires = "replica", conflicts_with_all = ["operator_keys", "observer", "standby", "peers", "journal"])]
    upstream: Option<String>,
    /// With --standby or --replica: copy the bank store's settings from the validator's node.toml. A standby also gets
    /// its peers and replicas.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["operator_keys", "observer"])]
    #[arg(hide_short_help = true)]
    settings_from: Option<PathBuf>,
    /// Comma-separated addresses at which the other members reach this machine. The node publishes them.
    #[arg(long, value_name = "HOST:PORT", conflicts_with = "replica")]
    advertise: Option<String>,
    /// The settings of an invitation.
    #[arg(skip)]
    invited: BTreeMap<String, String>,
    /// The key of an invited replica.
    #[arg(skip)]
    replica_key: Option<SecretKey>,
    /// Keep the vote journal in this directory instead of the data directory.
    #[arg(long, value_name = "DIR", hide_short_help = true)]
    journal: Option<PathBuf>,
    /// Wrap the node's keys with this PKCS#11 key (pkcs11:...), which is generated if it does not exist.
    #[arg(long, value_name = "URI", requires = "key_wrap_pin", hide_short_help = true)]
    key_wrap: Option<String>,
    /// The file that holds the PIN for --key-wrap.
    #[arg(long, value_name = "FILE", requires = "key_wrap", hide_short_help = true)]
    key_wrap_pin: Option<PathBuf>,
}

impl Machine {
    /// The machine of an invitation: a replica if it has a key, and otherwise a standby.
    pub(super) fn invited(
        invited: BTreeMap<String, String>,
        replica_key: Option<SecretKey>,
        node_key: Option<PathBuf>,
        advertise: Option<String>,
    ) -> Self {
        let replica = replica_key.is_some();
        Self { standby: !replica, replica, node_key, advertise, invited, replica_key, ..Self::default() }
    }

    /// Whether the machine will connect with a link key.
    pub(super) const fn is_second(&self) -> bool {
        self.standby && self.link_key.is_none()
    }

    pub(super) fn has_shared_settings(&self) -> bool {
        self.settings_from.is_some() || !self.invited.is_empty()
    }

    /// The settings that a further machine takes from a configuration. Keys, listeners and storage are each machine's own.
    pub(super) fn shared_settings(source: &Config, is_standby: bool) -> BTreeMap<String, String> {
        let is_shared =
            |key: &str| key.starts_with("bank_") || (is_standby && (LISTS.contains(&key) || key == "dial_published"));
        let given = source
            .effective
            .iter()
            .filter(|(key, value, origin)| *origin != Source::Default && !value.is_empty() && is_shared(key));
        given.map(|(key, value, _)| ((*key).to_owned(), value.clone())).collect()
    }

    /// Its lines of the configuration.
    pub(super) fn text(&self) -> Result<String, RunError> {
        let absolute = |path: &Path| {
            let failed = |error: std::io::Error| said(format!("{}: {error}", path.display()));
            std::path::absolute(path).map(|path| path.display().to_string()).map_err(failed)
        };
        let keys = [
            ("link_key", self.is_second().then(|| "link.key".to_owned())),
            ("upstream", self.upstream.clone()),
            ("advertise", self.advertise.clone()),
            ("journal", self.journal.as_deref().map(absolute).transpose()?),
            ("key_wrap", self.key_wrap.clone()),
            ("key_wrap_pin", self.key_wrap_pin.as_deref().map(absolute).transpose()?),
        ];
        let line = |(key, value): (&str, Option<String>)| Some(format!("{key} = {}\n", toml::Value::from(value?)));
        Ok(keys.into_iter().filter_map(line).collect())
    }

    /// Adds the settings that all machines of a bank share.
    pub(super) fn with_shared_settings(&self, init: &Init, mut text: String) -> Result<String, RunError> {
        let mut settings = self.invited.clone();
        if let Some(path) = &self.settings_from {
            if !self.standby && !self.replica {
                return Err(said("--settings-from needs --standby or --replica"));
            }
            let source = Config::load(path, std::iter::empty(), &[]).map_err(said)?;
            if source.institution != init.institution {
                return Err(said(format!("{} configures a node of {}", path.display(), source.institution)));
            }
            settings = Self::shared_settings(&source, self.standby);
        }
        for (key, value) in settings {
            let change = if LISTS.contains(&key.as_str()) { format!("{key}+") } else { key };
            text = changed(text, &change, &value)?;
        }
        Ok(text)
    }

    /// Refuses options that would create a machine which cannot work.
    pub(super) fn check(&self, config: &Config, genesis: Option<&Genesis>) -> Result<(), RunError> {
        if self.replica && config.setting("upstream").trim().is_empty() {
            return Err(said("--upstream is empty: expected KEY@host:port"));
        }
        let Some(source) = &self.node_key else { return Ok(()) };
        let key = KeyFile::new(config, source).read()?.public();
        let owner = genesis.and_then(|genesis| genesis.institutions.iter().find(|each| each.node_key == Some(key)));
        match owner.filter(|owner| owner.code != config.institution) {
            Some(owner) => Err(said(format!(
                "{} is the node key of {}, not of {}",
                source.display(),
                owner.code,
                config.institution
            ))),
            None => Ok(()),
        }
    }

    /// Creates a standby's keys and the file for its operator, and returns the next steps.
    pub(super) fn make_standby(&self, init: &Init, config: &Config) -> Result<String, RunError> {
        if let Some(source) = &self.node_key {
            copy_secret(source, &config.node_key)?;
        }
        let (code, file) = (init.institution, init.dir.join("standby.json"));
        let candidate = make_vote_key(config, &config.journal_directory(), init.reveal_links)?;
        let candidate = candidate.read("candidate").map_err(said)?;
        let (registration, links) = match self.link_key {
            Some(link_key) => (
                Registration { link_key, link_proof: None, candidate },
                "it connects with the node key, so the machine that it replaces must stay off; if its address is \
                 new, the other nodes change it in `peers`"
                    .to_owned(),
            ),
            None => (
                Registration::new(code, &make_key(config, &init.dir.join("link.key"))?, candidate),
                if self.advertise.is_some() {
                    "the other members learn its address from the node; ask them to let it through their firewalls"
                        .to_owned()
                } else {
                    format!(
                        "ask the other members to let its address through their firewalls, and publish it with \
                         `syndic-node configure advertise=HOST:{}`",
                        config.listen.port()
                    )
                },
            ),
        };
        let text = serde_json::to_string_pretty(&StandbyFile::new(code, &registration)).map_err(said)?;
        write_new(&file, &format!("{text}\n"))?;
        Ok(format!(
            "register this machine as the standby, with the operator key of {code}:\n  \
             syndic institution standby set \
             {code} --file {} --key FILE\n  link key  {}\n  vote key  {}\n{links}",
            file.display(),
            registration.link_key,
            candidate.vote_key
        ))
    }

    /// Creates a replica's key, and returns the next steps.
    pub(super) fn make_replica(&self, config: &Config) -> Result<String, RunError> {
        if let Some(key) = &self.replica_key {
            KeyFile::new(config, &config.node_key).create(key)?;
            return Ok(format!(
                "reload the node that wrote the invitation, so that it admits this replica's key {}",
                key.public()
            ));
        }
        let key = make_key(config, &config.node_key)?.public();
        Ok(format!(
            "add this replica's key on each upstream node with `syndic-node configure replicas+=KEY`, and reload it:\n  \
             replicas = \"{key}\""
        ))
    }
}

fn make_key(config: &Config, path: &Path) -> Result<SecretKey, RunError> {
    let key = SecretKey::from_seed(&entropy::bytes().map_err(said)?);
    KeyFile::new(config, path).create(&key)?;
    Ok(key)
}

/// Copies a key file as it is: it may be wrapped, and may hold earlier keys.
fn copy_secret(source: &Path, target: &Path) -> Result<(), RunError> {
    let bytes = std::fs::read(source).map_err(|error| said(format!("{}: {error}", source.display())))?;
    write_secret(target, &bytes)
}

pub(super) fn write_secret(target: &Path, bytes: &[u8]) -> Result<(), RunError> {
    let failed = |error: std::io::Error| said(format!("{}: {error}", target.display()));
    let mut file = std::fs::OpenOptions::new().write(true).create_new(true).mode(0o600).open(target).map_err(failed)?;
    file.write_all(bytes).and_then(|()| file.sync_all()).map_err(failed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::init::{Joined, Listening, execute_for, how_to_join};
    use clap::Parser;
    use syndic_node_core::keys::identity::Identity;
    use syndic_node_core::keys::node_key_rotation::OwnKey;
    use syndic_node_core::testing::{found, key};
    use syndic_storage::VoteJournal;

    #[derive(Parser)]
    struct Arguments {
        #[command(flatten)]
        init: Init,
        #[command(flatten)]
        machine: Machine,
    }

    /// Creates a machine of AB in a subdirectory. `@` stands for the directory of the four founders.
    fn create(directory: &Path, name: &str, options: &[&str]) -> Result<Config, RunError> {
        let place = format!("@/{name}");
        let common = ["init", "--institution", "AB", "--join", "@/AB/genesis.json", "--reveal-links", "1024", "--dir"];
        let words = common.into_iter().chain([place.as_str()]).chain(options.iter().copied());
        let words = words.map(|word| word.replace("@/", &format!("{}/", directory.display())));
        let Arguments { init, machine } = Arguments::try_parse_from(words).map_err(said)?;
        execute_for(&init, &Listening::default(), &machine)?;
        Config::load(&directory.join(name).join("node.toml"), std::iter::empty(), &[]).map_err(said)
    }

    #[test]
    fn a_standby_connects_under_its_link_key_and_a_rebuilt_first_machine_under_the_node_key() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let made = |name: &str, options: &[&str]| {
            let config = create(directory.path(), name, options).unwrap();
            assert!(VoteJournal::is_expected(&config.data));
            let identity = Identity::read(&config).unwrap();
            assert_eq!(identity.terms.node_key_of(&config.institution), Some(identity.node_key.public()));
            let file = std::fs::read(directory.path().join(name).join("standby.json")).unwrap();
            let registration = serde_json::from_slice::<StandbyFile>(&file).unwrap().registration().unwrap();
            (OwnKey::of(&config, &identity, None).unwrap().link_key(), registration)
        };
        let (link_key, second) = made("second", &["--standby", "--node-key", "@/AB/node.key"]);
        assert!(link_key == Some(second.link_key) && second.is_proved_for("AB".parse().unwrap()));
        let registered = second.link_key.to_string();
        let (link_key, first) = made("first", &["--standby", "--node-key", "@/AB/node.key", "--link-key", &registered]);
        assert_eq!((link_key, first.link_key), (None, second.link_key));
        assert_ne!(first.candidate.vote_key, second.candidate.vote_key);

        let refused = create(directory.path(), "wrong", &["--standby", "--node-key", "@/CD/node.key"]).unwrap_err();
        assert!(refused.to_string().contains("is the node key of CD"), "{refused}");
        assert!(!directory.path().join("wrong").exists());
    }

    #[test]
    fn a_replica_gets_its_own_key_and_no_vote_journal() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let upstream = format!("{}@ab.example:7000", key(1).public());
        let config = create(directory.path(), "replica", &["--replica", "--upstream", &upstream]).unwrap();
        assert_eq!(config.setting("upstream"), upstream);
        let identity = Identity::read(&config).unwrap();
        assert_eq!(identity.terms.author_of(&identity.node_key.public()), None);
        assert!(!VoteJournal::is_expected(&config.data));
    }

    #[test]
    fn a_further_machine_copies_only_the_shared_settings_of_its_own_bank() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let text = "institution = 'AB'\npeers = 'CD=cd:1'\nbank_retention = '3650d'\ndata = 'elsewhere'";
        std::fs::write(directory.path().join("first.toml"), text).unwrap();
        let made = |name: &str, source: &str, options: &[&str]| {
            create(directory.path(), name, &[options, &["--settings-from", source]].concat())
        };
        let standby = ["--standby", "--node-key", "@/AB/node.key", "--peers", "AB=ab:1"];
        let upstream = format!("{}@ab:1", key(1).public());
        let replica = ["--replica", "--upstream", upstream.as_str()];
        for (name, options, peers) in
            [("second", standby.as_slice(), "AB=ab:1,CD=cd:1"), ("replica", replica.as_slice(), "")]
        {
            let config = made(name, "@/first.toml", options).unwrap();
            assert_eq!(["peers", "bank_retention", "data"].map(|key| config.setting(key)), [peers, "3650d", "data"]);
        }
        let refused = made("wrong", "@/CD/node.toml", &replica).unwrap_err();
        assert!(refused.to_string().contains("a node of CD"), "{refused}");
        assert!(!directory.path().join("wrong").exists());
    }

    #[test]
    fn a_name_is_normalised_or_refused_before_any_file_is_created() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let operator = key(1).public().to_string();
        let named =
            |name: &str| create(directory.path(), "new", &["--observer", "--operator-key", &operator, "--name", name]);
        let refused = named("Bank\u{200b} AB").unwrap_err().to_string();
        assert!(refused.contains("--name") && refused.contains("U+200B"), "{refused}");
        assert!(!directory.path().join("new").exists());
        named("Zu\u{308}rcher  Bank").unwrap();
        let file = std::fs::read_to_string(directory.path().join("new/institution.json")).unwrap();
        assert!(file.contains("\"Z\u{fc}rcher Bank\""), "{file}");
    }

    #[test]
    fn a_member_is_not_told_to_propose_its_admission() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let operator = key(1).public().to_string();
        create(directory.path(), "copy", &["--observer", "--operator-key", &operator]).unwrap();
        let file = directory.path().join("copy/institution.json");
        let entry = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
        let mut genesis = Joined::read(&directory.path().join("AB/genesis.json")).unwrap().genesis;
        let said = how_to_join(&entry, &file, &genesis, None);
        assert!(said.contains("init --replica") && !said.contains("--admit"), "{said}");
        genesis.institutions = syndic_types::codec::List::new();
        assert!(how_to_join(&entry, &file, &genesis, None).contains("--admit"));
    }
}

//! `syndic-node init`: makes the keys and the configuration of a new node, and the file for the founders.

mod invitation;
mod machine;
pub(super) mod network_file;

#[doc(hidden)]
pub use invitation::{Invite, Join, invite, join};
#[doc(hidden)]
pub use machine::Machine;

use super::new_vote_key::make_vote_key;
use crate::output::say;
use network_file::{Joined, Knowledge};
use std::path::{Path, PathBuf};
use syndic_api_schema::account::WeightedKey;
use syndic_api_schema::genesis_file::{InstitutionEntry, KeysEntry};
use syndic_client::display_name;
use syndic_node_core::chain::members::standbys;
use syndic_node_core::config::{Config, ConfigError};
use syndic_node_core::keys::key_wrap::KeyWrap;
use syndic_node_core::keys::node_key::KeyFile;
use syndic_node_core::process::entropy;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::VoteJournal;
use syndic_types::genesis::Genesis;
use syndic_types::institution::InstitutionCode;
use syndic_types::reveal::REVEAL_LINKS_MAX;
use syndic_types::signature::{PublicKey, SecretKey};

/// Leader slots that a new reveal chain covers: weeks at full load, or years when idle (see `docs/operate/keys.md`).
pub const REVEAL_LINKS_DEFAULT: u32 = 1 << 22;

/// The options of `syndic-node init`.
#[derive(Debug, clap::Args)]
pub struct Init {
    /// The institution's code, 2 to 8 capital letters.
    #[arg(long)]
    pub institution: InstitutionCode,
    /// The institution's name. Defaults to its code.
    #[arg(long)]
    pub name: Option<String>,
    /// The institution's public operator key, as printed by `syndic keys show`. Can be repeated. Not used with
    /// --standby or --replica.
    #[arg(long = "operator-key", required = true)]
    pub operator_keys: Vec<PublicKey>,
    /// How many of the operator keys must sign together.
    #[arg(long, default_value_t = 1, hide_short_help = true)]
    pub operator_threshold: u32,
    /// The directory for the configuration, keys and data. Created if it does not exist.
    #[arg(long, default_value = ".")]
    pub dir: PathBuf,
    /// Address and port on which the node accepts connections from peers.
    #[arg(long, default_value = "127.0.0.1:7000")]
    pub listen: String,
    /// Comma-separated addresses and ports of the HTTP API. Beyond loopback it needs --tls-host.
    #[arg(long, default_value = "127.0.0.1:7100")]
    pub api: String,
    /// Comma-separated peer addresses, as CODE=host:port.
    #[arg(long, default_value = "")]
    pub peers: String,
    /// Join an existing network, with the file of a member's `syndic-node invite --member`, or with its genesis file.
    #[arg(long, value_name = "FILE")]
    pub join: Option<PathBuf>,
    /// Create an observer node, which follows the chain and never votes.
    #[arg(long, hide_short_help = true)]
    pub observer: bool,
    /// Length of the reveal chain: the number of leader slots that it covers.
    #[arg(long, default_value_t = REVEAL_LINKS_DEFAULT, value_parser = clap::value_parser!(u32).range(1024..=i64::from(REVEAL_LINKS_MAX)))]
    #[arg(hide_short_help = true)]
    pub reveal_links: u32,
}

/// The options of `syndic-node init` for clients on other machines.
#[derive(Debug, Default, clap::Args)]
pub struct Listening {
    /// Create a TLS certificate for this DNS name or IP address. Can be repeated.
    #[arg(long = "tls-host", value_name = "HOST", value_delimiter = ',', value_parser = super::certificate::host)]
    pub tls_hosts: Vec<String>,
    /// Address and port of the public listener, for phones and tills.
    #[arg(long, requires = "public_url", hide_short_help = true)]
    pub public: Option<String>,
    /// URL at which visitors reach the public listener.
    #[arg(long, value_name = "URL", requires = "public", hide_short_help = true)]
    pub public_url: Option<String>,
    /// Address and port of the metrics listener, for Prometheus and load balancers.
    #[arg(long)]
    pub metrics: Option<String>,
}

impl Listening {
    /// Its lines of the configuration.
    fn text(&self) -> String {
        let client_ca = (!self.tls_hosts.is_empty()).then(|| "tls/ca.pem".to_owned());
        let keys = [
            ("public", &self.public),
            ("public_url", &self.public_url),
            ("metrics", &self.metrics),
            ("tls_client_ca", &client_ca),
        ];
        let line =
            |(key, value): (&str, &Option<String>)| Some(format!("{key} = {}\n", toml::Value::from(value.clone()?)));
        keys.into_iter().filter_map(line).collect()
    }
}

/// Makes the files, none of which may exist. Whatever can be refused is refused before the first of them is made.
///
/// # Errors
/// An option is of no use, a file exists already, or can't be written.
pub fn execute(init: &Init) -> Result<(), RunError> {
    execute_with(init, &Listening::default())
}

/// The same with further listeners.
///
/// # Errors
/// As for [`execute`].
pub fn execute_with(init: &Init, listening: &Listening) -> Result<(), RunError> {
    execute_for(init, listening, &Machine::default())
}

/// The same for any kind of machine. Internal to Syndic's crates.
///
/// # Errors
/// As for [`execute`].
#[doc(hidden)]
pub fn execute_for(init: &Init, listening: &Listening, machine: &Machine) -> Result<(), RunError> {
    let [configuration, founding, genesis] =
        ["node.toml", "institution.json", "genesis.json"].map(|name| init.dir.join(name));
    let refused = |reason: &dyn std::fmt::Display| said(format!("no files were created: {reason}"));
    let text = configuration_text(init) + &listening.text() + &machine.text()?;
    let mut text = machine.with_shared_settings(init, text).map_err(|error| refused(&error))?;
    let joined = init.join.as_deref().map(Joined::read).transpose()?;
    let this = standbys::Machine { institution: init.institution, is_second: machine.is_second() };
    for (change, items) in joined.iter().filter(|_| !machine.replica).flat_map(|joined| joined.changes(this)) {
        text = super::configure::changed(text, &change, &items).map_err(|error| refused(&error))?;
    }
    let config = Config::parse(&configuration, &text).map_err(|error| refused(&option_fault(&error)))?;
    let config = Config { file: Some(configuration.clone()), ..config };
    check_directory(init, &config)?;
    check_certificate(&config, listening)?;
    let has_genesis = genesis.exists();
    if let Some(joined) = &joined
        && has_genesis
        && Joined::read(&genesis)?.genesis.chain() != joined.genesis.chain()
    {
        return Err(said(format!(
            "{} belongs to a different chain: move it aside, or choose another --dir",
            genesis.display()
        )));
    }
    machine.check(&config, joined.as_ref().map(|joined| &joined.genesis)).map_err(|error| refused(&error))?;
    let node_key = SecretKey::from_seed(&entropy::bytes().map_err(said)?);
    let mut entry = entry_of(init, node_key.public());
    entry.name = display_name::normalised("--name", &entry.name).map_err(|error| refused(&error))?;
    if !machine.standby && !machine.replica {
        entry.admission().map_err(|error| refused(&error))?;
    }
    if let Some(wrap) = KeyWrap::of(&config)
        && wrap.generate_if_absent().map_err(|error| refused(&error))?
    {
        say!("generated the wrapping key in the token; without it, the node's keys are lost");
    }

    std::fs::create_dir_all(&init.dir).map_err(|error| said(format!("{}: {error}", init.dir.display())))?;
    let steps = if machine.standby {
        Some(machine.make_standby(init, &config)?)
    } else if machine.replica {
        Some(machine.make_replica(&config)?)
    } else {
        KeyFile::new(&config, &config.node_key).create(&node_key)?;
        if !init.observer {
            entry.candidate = Some(make_vote_key(&config, &config.journal_directory(), init.reveal_links)?);
        }
        write_new(&founding, &format!("{}\n", serde_json::to_string_pretty(&entry).map_err(said)?))?;
        None
    };
    if machine.has_shared_settings() {
        // `bank_database` may contain a password.
        machine::write_secret(&configuration, text.as_bytes())?;
    } else {
        write_new(&configuration, &text)?;
    }
    say!("created {} and the keys for the node of {}", configuration.display(), init.institution);
    if !listening.tls_hosts.is_empty() {
        super::certificate::create(&config, &listening.tls_hosts, super::certificate::VALIDITY_DEFAULT)?;
    }
    if config.access.is_protected() && !config.access.credentials.exists() {
        say!("the API needs a credential before the node can start: syndic-node token create NAME --role ROLE");
    }
    super::check_config::unreachable_listener(&config).inspect(|warning| eprintln!("warning: {warning}"));
    let run = format!("syndic-node run --config {}", configuration.display());
    let Some(joined) = joined else {
        say!(
            "send {} to the genesis members, who create the genesis with `syndic genesis new --founder FILE`",
            founding.display()
        );
        say!("then put the genesis file next to node.toml and start the node: {run}");
        return Ok(());
    };
    if !has_genesis {
        write_new(&genesis, &joined.genesis_text)?;
    }
    if let Some(knowledge) = &joined.knowledge {
        knowledge.install(&config.data)?;
        say!("{}", network_file::check_it(knowledge));
    }
    if steps.is_some() && config.setting("bank_database").is_empty() {
        say!("if the bank takes customers' requests, give all its machines the same `bank_database`");
    }
    match steps {
        Some(steps) => say!("{steps}\nthen start the node: {run}"),
        None => say!("{}: {run}", how_to_join(&entry, &founding, &joined.genesis, joined.knowledge.as_ref())),
    }
    Ok(())
}

fn check_directory(init: &Init, config: &Config) -> Result<(), RunError> {
    let files =
        ["node.toml", "node.key", "institution.json", "link.key", "standby.json"].map(|name| init.dir.join(name));
    if let Some(there) = files.iter().find(|path| path.exists()) {
        return Err(said(format!("{} exists: this directory already contains a node", there.display())));
    }
    for (directory, option) in [(&config.data, "--dir"), (&config.journal_directory(), "--journal")] {
        if VoteJournal::is_expected(directory) {
            let cure = format!("restore its node.toml and node.key, or choose another {option}");
            return Err(said(format!("{} contains a node's vote journal: {cure}", directory.display())));
        }
    }
    Ok(())
}

fn check_certificate(config: &Config, listening: &Listening) -> Result<(), RunError> {
    let access = &config.access;
    let mut endpoints = (access.api.iter().map(|endpoint| ("--api", endpoint)))
        .chain(access.metrics.iter().map(|endpoint| ("--metrics", endpoint)))
        .chain(access.public.iter().map(|public| ("--public", &public.endpoint)));
    if let Some((option, endpoint)) = endpoints.find(|(_, endpoint)| endpoint.has_tls)
        && listening.tls_hosts.is_empty()
        && !access.certificate.chain.exists()
    {
        return Err(said(format!(
            "no files were created: {option} {} needs a TLS certificate; add --tls-host NAME to create one, or use a loopback address",
            endpoint.address
        )));
    }
    Ok(())
}

/// What is wrong with a configuration, in the words of the option that it was made of.
fn option_fault(error: &ConfigError) -> String {
    match error {
        ConfigError::BadValue { key, value, reason, .. } => format!("--{} {value:?}: {reason}", key.replace('_', "-")),
        other => other.to_string(),
    }
}

/// What the others are told of the institution, but for its vote key.
fn entry_of(init: &Init, node_key: PublicKey) -> InstitutionEntry {
    InstitutionEntry {
        code: init.institution.to_string(),
        name: init.name.clone().unwrap_or_else(|| init.institution.to_string()),
        operator: KeysEntry {
            threshold: init.operator_threshold,
            keys: init.operator_keys.iter().map(|key| WeightedKey { key: key.to_string(), weight: 1 }).collect(),
        },
        node_key: Some(node_key.to_string()),
        candidate: None,
        stake: 1u64.into(),
        approvals: if init.observer { Vec::new() } else { vec![init.institution.to_string()] },
    }
}

/// The next steps of a node that joins a network, up to the command that starts it.
fn how_to_join(entry: &InstitutionEntry, file: &Path, genesis: &Genesis, knowledge: Option<&Knowledge>) -> String {
    let InstitutionEntry { code, operator, node_key, candidate, .. } = entry;
    let (chain, node_key) = (genesis.chain(), node_key.as_deref().unwrap_or_default());
    let further = "use `syndic-node init --replica` for a node that serves reads, or `syndic-node init --standby` for one that \
                   takes over";
    let mut lines = Vec::from_iter(knowledge.is_none().then(|| {
        format!("chain {chain}: confirm this chain id by telephone with the member that sent the genesis file")
    }));
    let has_joined = knowledge.zip(code.parse().ok()).is_some_and(|(known, code)| known.node_key_of(code).is_some());
    if has_joined || genesis.institutions.iter().any(|founder| founder.code.as_str() == code.as_str()) {
        lines.extend([
            format!("{code} is already a member, and its peers do not admit this node's key"),
            format!("to add a machine, start again in an empty directory and {further}"),
            "to replace a lost node, have a member propose its key:".to_owned(),
            format!("  syndic proposal create --node-key {code}={node_key} --by CODE --key FILE"),
            "then start the node".to_owned(),
        ]);
        return lines.join("\n");
    }
    lines.extend(
        knowledge.is_none().then(|| format!("if {code} became a member after the genesis, stop here and {further}")),
    );
    lines.extend([
        format!("send {} to a member, who then proposes to admit {code}:", file.display()),
        "  syndic proposal create --admit institution.json --by CODE --key FILE".to_owned(),
        "the members see these public keys before they vote; confirm them to any member that asks:".to_owned(),
        format!("  node key  {node_key}"),
    ]);
    lines.extend(candidate.iter().map(|candidate| format!("  vote key  {}", candidate.vote_key)));
    lines.extend(operator.keys.iter().map(|key| format!("  operator  {}", key.key)));
    if operator.keys.len() > 1 {
        lines.push(format!("  each operator key has weight 1; the signing threshold is {}", operator.threshold));
    }
    lines.push("start the node now, and it will sync as soon as the institution is admitted".to_owned());
    lines.join("\n")
}

fn write_new(path: &Path, text: &str) -> Result<(), RunError> {
    use std::io::Write;
    let failed = |error: std::io::Error| said(format!("{}: {error}", path.display()));
    let mut file = std::fs::OpenOptions::new().write(true).create_new(true).open(path).map_err(failed)?;
    file.write_all(text.as_bytes()).map_err(failed)
}

fn configuration_text(init: &Init) -> String {
    let Init { institution, listen, api, peers, join, .. } = init;
    let founder = if join.is_some() { "founder = false\n" } else { "" };
    format!(
        "# The configuration of a Syndic node; `syndic-node check-config --keys` explains every key.\n\
         institution = \"{institution}\"\n\
         genesis = \"genesis.json\"\n\
         data = \"data\"\n\
         node_key = \"node.key\"\n\
         listen = \"{listen}\"\n\
         api = \"{api}\"\n\
         peers = \"{peers}\"\n\
         {founder}\
         log_level = \"info\"\n\
         log_format = \"text\"\n"
    )
}

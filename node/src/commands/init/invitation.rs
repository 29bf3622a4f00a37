//! `syndic-node invite` and `syndic-node join`: one file carries everything that a bank's next replica or standby needs.
//!
//! The file is secret: it has the database's password, and a key under which a machine connects. For another institution,
//! they write and read a network file instead.

use super::machine::{Machine, write_secret};
use super::network_file::{self, Knowledge, Learnt};
use super::{Init, Listening, REVEAL_LINKS_DEFAULT, execute_for};
use crate::address_book::AddressBook;
use crate::commands::copying::at;
use crate::commands::{certificate, configure};
use crate::output::say;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::{Component, Path, PathBuf};
use syndic_api::access::bank_store::database_files;
use syndic_api::access::credentials;
use syndic_node_core::chain::members::standbys;
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::Identity;
use syndic_node_core::keys::node_key_rotation::OwnKey;
use syndic_node_core::process::entropy;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::hash::parse_hex;
use syndic_types::signature::SecretKey;

const FORMAT: &str = "syndic machine invitation 1";
const GENESIS: &str = "genesis.json";
const PASSWORD: &str = "database.password";
/// A standby's copy of the node key, until `init` has taken it.
const NODE_KEY: &str = "invited-node.key";

/// The options of `syndic-node invite`.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Invite {
    /// Invite a replica, and add its new key to `replicas` in the configuration file.
    #[arg(long, required_unless_present_any = ["standby", "member"], conflicts_with = "standby")]
    replica: bool,
    /// Invite the standby.
    #[arg(long)]
    standby: bool,
    /// Write the network file for another institution: the genesis, the members' present keys and addresses, and the
    /// recoveries. It holds no secret. Without --out, only print its fingerprint.
    #[arg(long, conflicts_with_all = ["replica", "standby", "with_ca"])]
    member: bool,
    /// The file to write. For a replica or a standby, it holds secrets, and serves one machine.
    #[arg(long, value_name = "FILE", required_unless_present = "member")]
    out: Option<PathBuf>,
    /// The address at which the new machine reaches this one. Defaults to `advertise`.
    #[arg(long, value_name = "HOST:PORT")]
    address: Option<String>,
    /// Include this machine's TLS CA and its key, so that clients trust all such machines with one ca.pem. The CA is
    /// created if there is none.
    #[arg(long)]
    with_ca: bool,
}

/// The options of `syndic-node join`.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Join {
    /// The file that `syndic-node invite` wrote. A network file updates the node that is already in --dir.
    invitation: PathBuf,
    /// The directory for the configuration, keys and data. Created if it does not exist.
    #[arg(long, default_value = ".")]
    dir: PathBuf,
    /// Address and port on which the node accepts connections from peers.
    #[arg(long, default_value = "127.0.0.1:7000")]
    listen: String,
    /// For a standby: the comma-separated addresses at which the other members reach it.
    #[arg(long, value_name = "HOST:PORT")]
    advertise: Option<String>,
    /// Comma-separated addresses and ports of the HTTP API. Beyond loopback it needs --tls-host.
    #[arg(long, default_value = "127.0.0.1:7100")]
    api: String,
    #[command(flatten)]
    listening: Listening,
    /// For a standby: the number of leader slots that its reveal chain covers.
    #[arg(long, default_value_t = REVEAL_LINKS_DEFAULT, hide_short_help = true)]
    #[arg(value_parser = clap::value_parser!(u32).range(1024..=i64::from(syndic_types::reveal::REVEAL_LINKS_MAX)))]
    reveal_links: u32,
}

#[derive(Serialize, Deserialize)]
struct Invitation {
    format: String,
    institution: String,
    /// The seed of a replica's key, in hexadecimal. A standby has none.
    replica_key: Option<String>,
    settings: BTreeMap<String, String>,
    /// The content of each file, by its path in the new machine's directory.
    files: BTreeMap<String, String>,
    #[serde(default)]
    learnt: Option<Learnt>,
}

/// Whether a path stays inside the directory to which it is relative.
fn is_inside(path: &str) -> bool {
    Path::new(path).components().all(|part| matches!(part, Component::Normal(_) | Component::CurDir))
}

fn read_text(path: &Path) -> Result<String, RunError> {
    std::fs::read_to_string(path).map_err(at(path))
}

/// The settings and files that a further machine shares with this one, whatever its role.
fn common_part(config: &Config, options: &Invite) -> Result<Invitation, RunError> {
    let mut settings = Machine::shared_settings(config, options.standby);
    let mut files = BTreeMap::from([(GENESIS.to_owned(), read_text(&config.genesis)?)]);
    if let Some(path) = config.setting_path("bank_database_password") {
        settings.insert("bank_database_password".to_owned(), PASSWORD.to_owned());
        files.insert(PASSWORD.to_owned(), read_text(&path)?);
    }
    let directory = config.file.as_deref().and_then(Path::parent).unwrap_or(Path::new("."));
    for name in database_files(config)? {
        if is_inside(&name) {
            files.insert(name.clone(), read_text(&directory.join(name))?);
        } else {
            eprintln!("note: `bank_database` names {name}, which the new machine must have at the same path");
        }
    }
    if options.with_ca {
        let key = config.access.certificate.chain.with_file_name("ca.key");
        if !key.exists() && config.link_key().is_some() {
            return Err(said(format!(
                "--with-ca: {} is missing, and clients would not trust a second CA: copy ca.pem and ca.key from the bank's \
                 other machine, or create a CA with `syndic-node certificate new` if the bank has none",
                key.display()
            )));
        }
        certificate::create_authority(config)?;
        for name in ["ca.pem", "ca.key"] {
            files.insert(format!("tls/{name}"), read_text(&config.access.certificate.chain.with_file_name(name))?);
        }
    }
    Ok(Invitation {
        format: FORMAT.to_owned(),
        institution: config.institution.to_string(),
        replica_key: None,
        settings,
        files,
        learnt: None,
    })
}

/// Writes an invitation on a validator or its standby.
///
/// # Errors
/// This machine cannot invite, its address is unknown, or a file cannot be read or written.
pub fn invite(config: &Config, options: &Invite) -> Result<(), RunError> {
    let code = config.institution;
    if config.is_replica() {
        return Err(said("this machine is a replica: run this command on the validator"));
    }
    let identity = Identity::read(config)?;
    let knowledge = Knowledge::of(config, &identity)?;
    if options.member {
        say!("{}", knowledge.summary());
        if !crate::commands::doctor::asking::is_answering(&config.data) {
            eprintln!("warning: this release of the node is not running here, so these keys may be out of date");
        }
    }
    let Some(out) = &options.out else { return Ok(()) };
    let addresses = options.address.clone().map_or_else(|| config.advertised(), |address| vec![address]);
    Config::check_advertised(&addresses).map_err(|reason| said(format!("--address: {reason}")))?;
    if addresses.is_empty() {
        return Err(said(
            "`advertise` is not set: give the address at which this machine is reached with --address HOST:PORT",
        ));
    }
    let file = out.display();
    if options.member {
        network_file::write(config, &knowledge, &addresses, out)?;
        say!("created {file}, which holds no secret: a new member runs `syndic-node init --join {file}` with it");
        return Ok(());
    }
    let own_key = OwnKey::of(config, &identity, knowledge.node_key_of(code))?.shown().public();
    let mut invitation = Invitation { learnt: Some(knowledge.learnt()), ..common_part(config, options)? };
    let mut next_steps = Vec::new();
    let replica_key =
        options.replica.then(entropy::bytes).transpose().map_err(said)?.map(|seed| SecretKey::from_seed(&seed));
    if let Some(key) = &replica_key {
        let book = AddressBook::read(&config.data, identity.set.chain());
        let is_partner = |name| standbys::Machine::named(name).is_some_and(|machine| machine.institution == code);
        let partners = Vec::from_iter(book.machines().filter(|(key, name, _)| *key != own_key && is_partner(name)));
        let machines = [(own_key, "", addresses.as_slice())].into_iter().chain(partners.iter().copied());
        let upstream =
            machines.flat_map(|(key, _, addresses)| addresses.iter().map(move |address| format!("{key}@{address}")));
        invitation.settings.insert("upstream".to_owned(), Vec::from_iter(upstream).join(","));
        invitation.replica_key = Some(hex::encode(key.seed()));
        let change = format!("syndic-node configure replicas+={}", key.public());
        next_steps.push(if partners.is_empty() {
            format!("the replica's key is {}, and it follows only this machine", key.public())
        } else {
            format!("so that it can follow the other machine of {code} too, run this there and reload it: {change}")
        });
    } else if config.link_key().is_some() || !config.setting("key_wrap").is_empty() {
        return Err(said(
            "an invitation cannot rebuild a first machine, or carry a wrapped node key: use `syndic-node init --standby`",
        ));
    } else {
        invitation.files.insert(NODE_KEY.to_owned(), read_text(&config.node_key)?);
        let own = addresses.iter().map(|address| format!("{code}={address}"));
        let peers = invitation.settings.remove("peers").into_iter().chain(own);
        invitation.settings.insert("peers".to_owned(), Vec::from_iter(peers).join(","));
    }
    write_secret(out, format!("{:#}\n", serde_json::json!(invitation)).as_bytes())?;
    if let Some((key, file)) = replica_key.zip(config.file.as_deref()) {
        let listed = configure::execute(file, &[("replicas+".to_owned(), key.public().to_string())]);
        listed.inspect_err(|_| drop(std::fs::remove_file(out)))?;
    }
    next_steps.iter().for_each(|step| say!("{step}"));
    say!("created {file}, which holds secrets: move it to the new machine, and run `syndic-node join {file}` there");
    Ok(())
}

/// Writes the files that are not there yet, and adds their paths to `created`.
fn unpack(files: &BTreeMap<String, String>, directory: &Path, created: &mut Vec<PathBuf>) -> Result<(), RunError> {
    for (name, text) in files {
        let path = directory.join(name);
        if !is_inside(name) {
            return Err(said(format!("the invitation names the file {name:?}, which is outside --dir")));
        } else if !path.exists() {
            path.parent().map_or(Ok(()), std::fs::create_dir_all).map_err(at(&path))?;
            write_secret(&path, text.as_bytes())?;
            created.push(path);
        } else if read_text(&path)? != *text {
            return Err(said(format!(
                "{} differs from the invitation's: move it aside, or choose another --dir",
                path.display()
            )));
        }
    }
    Ok(())
}

/// Creates the machine of an invitation.
///
/// # Errors
/// The file is no invitation, or `init` refuses the options. The directory is then as before.
pub fn join(options: Join) -> Result<(), RunError> {
    let Join { invitation: path, dir, listen, advertise, api, listening, reveal_links } = options;
    let unusable =
        || said(format!("{} is not an invitation of this release: `syndic-node invite` writes one", path.display()));
    let text = read_text(&path)?;
    if network_file::is_network_file(&text) {
        return network_file::apply(&path, &dir);
    }
    let parsed = serde_json::from_str::<Invitation>(text.trim_start_matches('\u{feff}')).ok();
    let Invitation { institution, replica_key, settings, files, learnt, .. } =
        parsed.filter(|parsed| parsed.format == FORMAT).ok_or_else(unusable)?;
    let knowledge = learnt.as_ref().map(Knowledge::parse).transpose().map_err(|_| unusable())?;
    let replica_key = replica_key.map(|text| parse_hex(&text).ok_or_else(unusable)).transpose()?;
    let init = Init {
        institution: institution.parse().map_err(|_| unusable())?,
        name: None,
        operator_keys: Vec::new(),
        operator_threshold: 1,
        join: Some(dir.join(GENESIS)),
        dir,
        listen,
        api,
        peers: String::new(),
        observer: false,
        reveal_links,
    };
    if init.dir.join("node.toml").exists() {
        return Err(said(format!("{} already contains a node: choose another --dir", init.dir.display())));
    }
    let needs_credentials = settings.contains_key("bank_database");
    let node_key = replica_key.is_none().then(|| init.dir.join(NODE_KEY));
    let machine =
        Machine::invited(settings, replica_key.map(|seed| SecretKey::from_seed(&seed)), node_key.clone(), advertise);
    let mut created = Vec::new();
    let made = unpack(&files, &init.dir, &mut created).and_then(|()| {
        // The API then starts, and takes the tokens that were created for all machines.
        let file = init.dir.join("credentials.json");
        if needs_credentials && !file.exists() {
            credentials::update(&file, |_| Ok(())).map_err(said)?;
            created.push(file);
        }
        execute_for(&init, &listening, &machine)
    });
    let unwanted = if made.is_ok() { Vec::from_iter(node_key) } else { created };
    unwanted.iter().for_each(|file| drop(std::fs::remove_file(file)));
    made?;
    knowledge.map_or(Ok(()), |knowledge| knowledge.install(&init.dir.join("data")))?;
    say!("delete {} here and on the machine that wrote it", path.display());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;
    use syndic_node_core::testing::{config, found};

    #[derive(Parser)]
    enum Arguments {
        Invite(Invite),
        Join(Box<Join>),
    }

    /// Runs a command for AB. `@` stands for the directory of the four founders.
    fn run(directory: &Path, line: &str) -> Result<(), RunError> {
        let words = format!("node {line}").replace("@/", &format!("{}/", directory.display()));
        match Arguments::try_parse_from(words.split(' ')).unwrap() {
            Arguments::Invite(options) => invite(&config(directory), &options),
            Arguments::Join(options) => join(*options),
        }
    }

    #[test]
    fn one_file_gives_a_replica_or_a_standby_the_banks_settings_and_its_link() {
        let directory = tempfile::tempdir().unwrap();
        let directory = directory.path();
        found(directory);
        let refused = run(directory, "invite --replica --out @/replica.json").unwrap_err();
        assert!(refused.to_string().contains("--address"), "{refused}");
        std::fs::write(directory.join("AB/secret"), "hunter2").unwrap();
        let changes =
            [("advertise", "ab:7000"), ("bank_database", "host=localhost"), ("bank_database_password", "secret")];
        let changes = changes.map(|(key, value)| (key.to_owned(), value.to_owned()));
        configure::execute(&directory.join("AB/node.toml"), &changes).unwrap();
        let made = |role: &str, options: &str| {
            run(directory, &format!("invite --{role} --out @/{role}.json")).unwrap();
            assert!(run(directory, &format!("join @/{role}.json --dir @/{role} --listen nowhere")).is_err());
            assert_eq!(std::fs::read_dir(directory.join(role)).unwrap().count(), 0);
            run(directory, &format!("join @/{role}.json --dir @/{role} {options}")).unwrap();
            let own = Config::load(&directory.join(role).join("node.toml"), std::iter::empty(), &[]).unwrap();
            assert_eq!(read_text(&own.setting_path("bank_database_password").unwrap()).unwrap(), "hunter2");
            (Identity::read(&own).unwrap().node_key.public(), own)
        };
        let node_key = Identity::read(&config(directory)).unwrap().node_key.public();
        let (key, replica) = made("replica", "--api 127.0.0.1:1");
        assert_eq!(config(directory).replicas(), [key]);
        assert_eq!(replica.setting("upstream"), format!("{node_key}@ab:7000"));
        let (key, standby) = made("standby", "--advertise ab-2:7000 --reveal-links 1024");
        assert_eq!((key, standby.advertised()), (node_key, vec!["ab-2:7000".to_owned()]));
        assert_eq!(standby.peers.get(&standby.institution).unwrap(), &["ab:7000"]);
        assert_eq!(standby.replicas(), config(directory).replicas());
        assert!(!directory.join("standby").join(NODE_KEY).exists());
    }
}

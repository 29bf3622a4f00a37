//! `syndic found`: the founding of a network, with one command at each institution and no files to send.
//!
//! - only public keys, addresses and the genesis travel, encrypted to the invitation;
//! - a member accepts a genesis only if its own keys are in it, and all compare the chain id afterwards;
//! - either side can be interrupted and run again: what it has made or received is in its directory.

mod channel;

use super::genesis::volume::Volume;
use super::genesis::{check_founding, describe, make, warn_of_stakes};
use crate::context::GlobalArguments;
use crate::signing::key_file;
use crate::terminal::output;
use crate::testnet::Programs;
use channel::Invitation;
use clap::{Args, Subcommand};
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::time::Duration;
use syndic_back_office::failure::Failure;
use syndic_back_office::reading;
use syndic_client::genesis_file::{self, GenesisFile, InstitutionEntry};
use syndic_client::sizing::Sizes;
use syndic_types::genesis::Genesis;
use syndic_types::institution::InstitutionCode;
use syndic_types::scheme::Scheme;
use tokio::net::TcpListener;

const ASK_AGAIN: Duration = Duration::from_secs(1);
/// Connections whose request has not arrived yet; a further one waits.
const CONNECTIONS_MAX: usize = 64;

/// Found a network together with other institutions; see docs/operate/bootstrap.md
#[derive(Debug, Subcommand)]
pub(crate) enum Found {
    /// Coordinate the founding: set up this node, print an invitation, and build the genesis once all members have joined
    Host {
        /// Codes of the other institutions that run a node, separated by commas
        #[arg(long, required = true, value_name = "CODES", value_delimiter = ',')]
        members: Vec<InstitutionCode>,
        /// TOML description of the network: its name, and optionally parameters, stakes, assets and accounts
        #[arg(long, value_name = "FILE")]
        description: Option<PathBuf>,
        #[command(flatten)]
        volume: Volume,
        #[command(flatten)]
        own: Own,
    },
    /// Take part in a founding: set up this node, and receive the genesis and the members' addresses
    Join {
        /// The invitation that the coordinator's command printed
        invitation: String,
        #[command(flatten)]
        own: Own,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Own {
    /// Your institution's code, 2 to 8 capital letters
    #[arg(long, value_name = "CODE")]
    institution: InstitutionCode,
    /// Your institution's name; defaults to its code
    #[arg(long)]
    name: Option<String>,
    /// Host and port at which the other members reach your node, such as ab.example:7000
    #[arg(long, value_name = "HOST:PORT", value_parser = address)]
    address: String,
    /// Address and port to listen on; defaults to the port of --address, on all interfaces unless that is on loopback
    #[arg(long, value_name = "ADDRESS")]
    listen: Option<String>,
    /// Your operator key: a public key, or a key file, which is created if it does not exist. Can be repeated
    #[arg(long, required = true, value_name = "KEY")]
    operator_key: Vec<PathBuf>,
    /// Create operator key files without a passphrase (for test networks only)
    #[arg(long)]
    unprotected: bool,
    /// Directory for the node's configuration, keys and data
    #[arg(long, default_value = ".")]
    dir: PathBuf,
    /// After --: further options for `syndic-node init`, such as --api, --tls-host or --metrics
    #[arg(last = true, value_name = "INIT OPTIONS")]
    init: Vec<String>,
}

fn address(text: &str) -> Result<String, String> {
    let is_plain =
        text.len() <= 260 && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._:[]".contains(&byte));
    match text.rsplit_once(':') {
        Some((host, port)) if is_plain && !host.is_empty() && port.parse::<u16>().is_ok() => Ok(text.to_owned()),
        _ => Err("expected a host and a port, such as ab.example:7000".to_owned()),
    }
}

/// What a member tells the coordinator.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
struct Member {
    entry: InstitutionEntry,
    address: String,
}

#[derive(Serialize, Deserialize)]
struct Request {
    member: Member,
    /// Whether it has stored the genesis.
    is_done: bool,
}

#[derive(Serialize, Deserialize)]
enum Answer {
    Refused(String),
    WaitingFor(Vec<String>),
    Founded { genesis: String, addresses: BTreeMap<String, String> },
    Goodbye,
}

/// What the coordinator keeps in `founding.json` until all have the genesis.
#[derive(Serialize, Deserialize)]
struct Progress {
    invitation: String,
    members: BTreeMap<String, Member>,
    done: BTreeSet<String>,
}

fn at<E: Display>(path: &Path) -> impl Fn(E) -> Failure {
    move |error| Failure::usage(format!("{}: {error}", path.display()))
}

/// Replaces a file at once and durably.
fn save(path: &Path, text: &str, mode: u32) -> Result<(), Failure> {
    use std::io::Write;
    use std::os::unix::fs::OpenOptionsExt;
    let next = path.with_extension("new");
    let mut file =
        std::fs::OpenOptions::new().write(true).create(true).truncate(true).mode(mode).open(&next).map_err(at(path))?;
    file.write_all(text.as_bytes())
        .and_then(|()| file.sync_all())
        .and_then(|()| std::fs::rename(&next, path))
        .map_err(at(path))
}

pub(crate) async fn run(global: &GlobalArguments, command: &Found) -> Result<(), Failure> {
    let (own, genesis) = match command {
        Found::Host { members, description, volume, own } => {
            (own, host(global, own, members, description.as_deref(), volume).await?)
        }
        Found::Join { invitation, own } => (own, join(own, &invitation.parse().map_err(Failure::usage)?).await?),
    };
    if let (Found::Join { .. }, Some(sizes)) = (command, Sizes::implied_by(&genesis.parameters)) {
        output::note(format_args!("{sizes}"));
    }
    warn_of_stakes(global, &genesis);
    let report = serde_json::json!({"chain": genesis.chain().to_string(), "name": genesis.name.as_str(), "directory": own.dir.display().to_string()});
    global.answer_done(&report, || {
        format!(
            "{}\n\nThe node of {} is ready. Before you start it:\n\
             1. Review {dir}/genesis.json, which has all parameters, keys and balances.\n\
             2. Compare the chain id with every other member over a separate channel, such as the telephone.",
            describe(&genesis).trim_end(),
            own.institution,
            dir = own.dir.display()
        )
    });
    Ok(())
}

impl Own {
    fn listen(&self) -> String {
        let (host, port) = self.address.rsplit_once(':').unwrap_or_default();
        let own = self.address.parse::<std::net::SocketAddr>().ok().filter(|own| own.ip().is_loopback());
        let all = || format!("{}:{port}", if host.starts_with('[') { "[::]" } else { "0.0.0.0" });
        self.listen.clone().or(own.map(|own| own.to_string())).unwrap_or_else(all)
    }

    /// Makes the node's keys and configuration, unless an earlier run did.
    fn set_up(&self) -> Result<Member, Failure> {
        let file = self.dir.join("institution.json");
        if !file.exists() {
            let mut init = Programs::find().map_err(Failure::usage)?.node();
            init.args(["init", "--institution", self.institution.as_str(), "--listen", &self.listen(), "--dir"])
                .arg(&self.dir);
            if !self.init.iter().any(|option| option.to_string().starts_with("--advertise")) {
                init.args(["--advertise", &self.address]);
            }
            for key in &self.operator_key {
                if !key.exists() && key_file::written_out(key).is_none() {
                    key_file::create(key, Scheme::Ed25519, !self.unprotected)?;
                    output::note(format_args!(
                        "created the operator key {}: back it up, and keep it away from the node",
                        key.display()
                    ));
                }
                init.arg("--operator-key").arg(key_file::public_key(key)?.to_string());
            }
            let done = init
                .args(self.name.iter().flat_map(|name| ["--name", name]))
                .args(&self.init)
                .output()
                .map_err(Failure::usage)?;
            if !done.status.success() {
                let said = String::from_utf8_lossy(&done.stderr);
                return Err(Failure::usage(format!("syndic-node init: {}", said.trim().trim_start_matches("error: "))));
            }
            // Without its advice on sending files around.
            let said = String::from_utf8_lossy(&done.stdout);
            said.lines().take_while(|line| !line.starts_with("send ")).for_each(output::note);
        }
        let entry: InstitutionEntry =
            serde_json::from_slice(&std::fs::read(&file).map_err(at(&file))?).map_err(at(&file))?;
        if entry.code != self.institution.as_str() {
            return Err(
                at(&file)(format!("this directory has the node of {}", entry.code)).hint("choose another --dir")
            );
        }
        Ok(Member { entry, address: self.address.clone() })
    }

    fn stored_genesis(&self) -> Result<Option<Genesis>, Failure> {
        let path = self.dir.join("genesis.json");
        path.exists().then(|| super::verify::read_genesis(&path)).transpose()
    }

    /// Stores the genesis, and the others' addresses in the configuration.
    fn store(&self, genesis: &Genesis, addresses: &BTreeMap<String, String>) -> Result<(), Failure> {
        if self.stored_genesis()?.is_some_and(|stored| stored.chain() != genesis.chain()) {
            return Err(at(&self.dir)("its genesis.json belongs to another chain").hint("choose another --dir"));
        }
        let mut peers = Vec::new();
        for (code, given) in addresses.iter().filter(|(code, _)| *code != self.institution.as_str()) {
            let code: InstitutionCode = syndic_back_office::failure::parse("a member's code", code)?;
            peers.push(format!(
                "{code}={}",
                address(given).map_err(|reason| Failure::usage(format!("address of {code}: {reason}")))?
            ));
        }
        let path = self.dir.join("node.toml");
        let text = std::fs::read_to_string(&path).map_err(at(&path))?;
        let others: String = text
            .lines()
            .filter(|line| line.split([' ', '=']).next() != Some("peers"))
            .flat_map(|line| [line, "\n"])
            .collect();
        save(&path, &format!("{others}peers = \"{}\"\n", peers.join(",")), 0o644)?;
        save(&self.dir.join("genesis.json"), &genesis_file::to_text(genesis), 0o644)
    }
}

async fn join(own: &Own, invitation: &Invitation) -> Result<Genesis, Failure> {
    let mut request = Request { member: own.set_up()?, is_done: false };
    let mut said = String::new();
    let (text, addresses) = loop {
        let state = match invitation.ask(&request).await {
            Ok(Answer::Founded { genesis, addresses }) => break (genesis, addresses),
            Ok(Answer::Refused(reason)) => return Err(Failure::usage(format!("the coordinator refused: {reason}"))),
            Ok(Answer::WaitingFor(codes)) => format!("joined; waiting for {}", codes.join(", ")),
            Ok(Answer::Goodbye) => "waiting for the coordinator".to_owned(),
            Err(reason) => match own.stored_genesis()? {
                // An earlier run got it, and the coordinator has finished since.
                Some(genesis) => return Ok(genesis),
                None => format!("waiting for the coordinator at {}: {reason}", invitation.address),
            },
        };
        if said != state {
            output::note(&state);
            said = state;
        }
        tokio::time::sleep(ASK_AGAIN).await;
    };
    let genesis = genesis_file::read(text.as_bytes())
        .map_err(|error| Failure::usage(format!("the coordinator's genesis: {error}")))?;
    check_founding(&genesis, Path::new("the coordinator's genesis"))?;
    let entry = &request.member.entry;
    // Only the stake is the coordinator's to set.
    let is_own = |listed: &InstitutionEntry| {
        let mut expected = InstitutionEntry { stake: listed.stake, ..entry.clone() };
        expected
            .candidate
            .iter_mut()
            .for_each(|own| own.reveal_epoch = listed.candidate.as_ref().and_then(|listed| listed.reveal_epoch));
        *listed == expected
    };
    if !GenesisFile::from(&genesis).institutions.iter().any(is_own) {
        return Err(Failure::usage(format!(
            "the coordinator's genesis does not have the keys of {}; it was not stored",
            entry.code
        )));
    }
    own.store(&genesis, &addresses)?;
    request.is_done = true;
    for _ in 0..3 {
        if invitation.ask::<Answer>(&request).await.is_ok() {
            break;
        }
    }
    Ok(genesis)
}

struct Coordinator<'a> {
    own: &'a Own,
    expected: BTreeSet<String>,
    description: String,
    progress: Progress,
    genesis: Option<Genesis>,
}

async fn host(
    global: &GlobalArguments,
    own: &Own,
    members: &[InstitutionCode],
    description: Option<&Path>,
    volume: &Volume,
) -> Result<Genesis, Failure> {
    let expected: BTreeSet<String> = members.iter().chain([&own.institution]).map(ToString::to_string).collect();
    if expected.len() < 4 {
        return Err(Failure::usage(
            "a network needs at least four nodes: name at least three other institutions in --members",
        ));
    }
    let description = match description {
        Some(path) => reading::text(path, reading::DOCUMENT_BYTES_MAX).map_err(at(path))?,
        None => format!("name = \"Consortium founded by {}\"", own.institution),
    };
    // Before anybody is invited.
    super::genesis::check_description(&description)?;
    // A founding that is resumed with its genesis can no longer be sized.
    let is_founded = own.dir.join("genesis.json").exists();
    let description = if is_founded { description } else { volume.apply(global, description)? };
    let (member, path, genesis) = (own.set_up()?, own.dir.join("founding.json"), own.stored_genesis()?);
    let mut progress = match (std::fs::read(&path), &genesis) {
        (Ok(bytes), _) => serde_json::from_slice(&bytes).map_err(at(&path))?,
        (Err(_), Some(_)) => {
            return Err(at(&own.dir)("this node already has a genesis.json").hint("choose another --dir"));
        }
        (Err(_), None) => Progress {
            invitation: Invitation::new(&own.address).to_string(),
            members: BTreeMap::new(),
            done: BTreeSet::new(),
        },
    };
    let invitation = Invitation { address: own.address.clone(), ..progress.invitation.parse().map_err(at(&path))? };
    progress.members.retain(|code, _| expected.contains(code));
    progress.done.insert(member.entry.code.clone());
    progress.members.insert(member.entry.code.clone(), member);
    let listener = TcpListener::bind(own.listen())
        .await
        .map_err(|error| Failure::usage(format!("cannot listen on {}: {error}", own.listen())))?;
    let mut coordinator = Coordinator { own, expected, description, progress, genesis };
    coordinator.advance()?;
    output::note(format_args!(
        "Give this invitation to the other members only. Each of them runs:\n  \
         syndic found join {invitation} --institution CODE --address HOST:PORT --operator-key FILE\nwaiting for {}",
        coordinator.waiting_for().join(", ")
    ));
    let (mut asking, mut answering) = (FuturesUnordered::new(), FuturesUnordered::new());
    while !coordinator.progress.done.is_superset(&coordinator.expected) || !answering.is_empty() {
        tokio::select! {
            Ok((stream, _)) = listener.accept(), if asking.len() + answering.len() < CONNECTIONS_MAX => asking.push(invitation.receive::<Request>(stream)),
            Some(received) = asking.next() => if let Ok((request, stream)) = received {
                answering.push(invitation.reply(stream, coordinator.answer(request)?));
            },
            Some(_) = answering.next() => {}
            else => {}
        }
    }
    std::fs::remove_file(&path).map_err(at(&path))?;
    coordinator.genesis.take().ok_or_else(|| Failure::usage("no genesis was built"))
}

impl Coordinator<'_> {
    fn waiting_for(&self) -> Vec<String> {
        let Progress { members, done, .. } = &self.progress;
        let is_waited_for =
            |code: &&String| if self.genesis.is_some() { !done.contains(*code) } else { !members.contains_key(*code) };
        self.expected.iter().filter(is_waited_for).cloned().collect()
    }

    fn addresses(&self) -> BTreeMap<String, String> {
        self.progress.members.iter().map(|(code, member)| (code.clone(), member.address.clone())).collect()
    }

    /// Saves the progress, and builds the genesis once all have joined.
    fn advance(&mut self) -> Result<(), Failure> {
        save(
            &self.own.dir.join("founding.json"),
            &serde_json::to_string(&self.progress).map_err(Failure::usage)?,
            0o600,
        )?;
        if self.genesis.is_none() && self.waiting_for().is_empty() {
            let entries = self.progress.members.values().map(|member| member.entry.clone()).collect();
            let again = |failure: Failure| {
                failure.hint("correct the description and run this command again; the members keep waiting")
            };
            let genesis = make(&self.description, entries).map_err(again)?;
            check_founding(&genesis, Path::new("the genesis")).map_err(again)?;
            self.own.store(&genesis, &self.addresses())?;
            self.genesis = Some(genesis);
        }
        Ok(())
    }

    fn answer(&mut self, Request { member, is_done }: Request) -> Result<Answer, Failure> {
        let code = member.entry.code.clone();
        let fault = match self.progress.members.get(&code) {
            _ if !self.expected.contains(&code) => Some(format!("{code:?} is not among the invited members")),
            Some(first) if first.entry != member.entry => Some(format!(
                "{code} has already joined from {}, with other keys; if that was not you, the coordinator must delete \
                 founding.json and genesis.json and begin again",
                first.address
            )),
            _ => member.entry.admission().err().map(|error| error.to_string()).or(address(&member.address).err()),
        };
        if let Some(reason) = fault {
            output::note(format_args!("warning: refused a member: {reason}"));
            return Ok(Answer::Refused(reason));
        }
        if self.progress.members.get(&code) != Some(&member) {
            output::note(format_args!("{code} joined from {}", member.address));
            self.progress.members.insert(code.clone(), member);
            self.advance()?;
        }
        let Some(genesis) = &self.genesis else { return Ok(Answer::WaitingFor(self.waiting_for())) };
        if !is_done {
            return Ok(Answer::Founded { genesis: genesis_file::to_text(genesis), addresses: self.addresses() });
        }
        if self.progress.done.insert(code.clone()) {
            output::note(format_args!("{code} has stored the genesis"));
        }
        self.advance().map(|()| Answer::Goodbye)
    }
}

//! A node of a listed institution that lies: it has that institution's node key and vote key, speaks every protocol of
//! the network through the library's own transport, and says on it what it likes.
//!
//! - the honest node of its institution never runs beside it, so what is signed with its vote key is its own doing;
//! - each connection is a swarm of its own, to one honest node; what comes in is heard, and answered by a policy.
#![allow(clippy::unwrap_used, reason = "an attack that can't be made ends the test")]

use crate::byzantine::gossip;
use crate::network::processes::Network;
use futures::{AsyncReadExt, AsyncWriteExt, StreamExt};
use libp2p::identity::{Keypair, ed25519};
use libp2p::swarm::SwarmEvent;
use libp2p::swarm::dial_opts::DialOpts;
use libp2p::{PeerId, Stream, StreamProtocol, Swarm, SwarmBuilder, noise, tcp, yamux};
use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use syndic_client::client::Client;
use syndic_storage::VoteJournal;
use syndic_types::batch::{Batch, BatchContent};
use syndic_types::block::Proposal;
use syndic_types::certificate::Certificate;
use syndic_types::codec::{self, Version};
use syndic_types::genesis::{ChainId, Genesis};
use syndic_types::institution::InstitutionCode;
use syndic_types::message::{MESSAGE_BYTES_MAX, Message, Request};
use syndic_types::numbers::{Epoch, View};
use syndic_types::signature::{PublicKey, SecretKey};
use syndic_types::transaction::SignedTransaction;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::vote::{Subject, Vote};
use tokio::task::JoinHandle;

/// How long an honest node may take to let it in, or to open a stream.
const PATIENCE: Duration = Duration::from_secs(15);
/// How long one attempt to connect may take.
const DIAL_AGAIN: Duration = Duration::from_secs(2);
/// How often it asks whether another epoch has begun.
const FOLLOW_EVERY: Duration = Duration::from_millis(200);
/// Proposals, certificates and questions that are remembered.
const REMEMBERED: usize = 256;
/// The protocol by which honest nodes probe a connection.
const PROBE: StreamProtocol = StreamProtocol::new("/ipfs/ping/1.0.0");
/// What a probe has, and its echo.
const PROBE_BYTES: usize = 32;

/// What a lying node knows.
#[derive(Debug, Clone)]
pub struct Liar {
    /// The chain that it claims to be of.
    pub chain: ChainId,
    /// The genesis.
    pub genesis: Genesis,
    /// The validators; all its copies enter an epoch together.
    set: Arc<Mutex<ValidatorSet>>,
    /// Its institution.
    pub code: InstitutionCode,
    /// Its place among the validators.
    pub index: ValidatorIndex,
    /// The key of its node.
    pub node_key: SecretKey,
    /// The key of its votes.
    pub vote_key: SecretKey,
    /// What it does when it is probed.
    pub echoes: Echoes,
    targets: Vec<(PublicKey, u16)>,
}

impl Liar {
    /// The liar that has the keys of a network's node, which must not run.
    ///
    /// # Panics
    /// Its files can't be read.
    pub fn of(network: &Network, place: usize) -> Self {
        let text = std::fs::read_to_string(network.path("genesis.json")).unwrap();
        let genesis = syndic_client::genesis_file::parse(&text).unwrap();
        let set = syndic_consensus::election::genesis_set(&genesis).unwrap();
        let own = network.nodes.get(place).unwrap();
        let code: InstitutionCode = own.code.parse().unwrap();
        let node_key = syndic_node::node_key::read(&own.directory.join("node.key")).unwrap();
        let (journal, _) = VoteJournal::open(&own.directory.join("data"), genesis.chain()).unwrap();
        let vote_key = journal.vote_key().clone();
        let target = |node: &crate::network::processes::Node| {
            let institution = genesis.institution(node.code.parse().unwrap()).unwrap();
            (institution.node_key.unwrap(), node.listen)
        };
        let targets = network.nodes.iter().map(target).collect();
        let index = set.index_of(code).unwrap();
        let (set, echoes) = (Arc::new(Mutex::new(set)), Echoes::Right);
        Self { chain: genesis.chain(), genesis, set, code, index, node_key, vote_key, echoes, targets }
    }

    /// Signs as a validator of another epoch from now on.
    ///
    /// # Panics
    /// Its institution has none there.
    pub fn enter(&mut self, set: ValidatorSet) {
        self.index = set.index_of(self.code).unwrap();
        *self.set.lock().unwrap() = set;
    }

    /// The validators of the epoch in which it signs.
    ///
    /// # Panics
    /// Never.
    pub fn set(&self) -> ValidatorSet {
        self.set.lock().unwrap().clone()
    }

    /// Enters each epoch that a node can prove, for ever. It has to keep its place in all of them.
    pub async fn follow(mut self, node: Client) {
        loop {
            if let Ok(set) = node.follow(self.set()).await {
                self.enter(set);
            }
            tokio::time::sleep(FOLLOW_EVERY).await;
        }
    }

    /// Connects to one of the network's nodes.
    pub async fn connect(&self, to: usize) -> Link {
        self.connect_with(to, Answers::Never).await
    }

    /// Connects, and answers what is asked by a policy.
    ///
    /// # Panics
    /// It is not let in.
    pub async fn connect_with(&self, to: usize, answers: Answers) -> Link {
        let deadline = Instant::now() + PATIENCE;
        // A node that is just starting does not listen yet.
        loop {
            let link = self.dial(to, answers.clone()).await;
            // Who answers wrongly may be out again before this looks.
            if link.is_up_within(DIAL_AGAIN).await || link.questions() > 0 {
                return link;
            }
            assert!(Instant::now() < deadline, "the liar is not let in");
        }
    }

    /// Dials, and does not wait for what comes of it.
    ///
    /// # Panics
    /// There is no such node.
    pub async fn dial(&self, to: usize, answers: Answers) -> Link {
        let (key, port) = *self.targets.get(to).unwrap();
        let mut swarm = swarm(&self.node_key, self.chain);
        let target = peer_id(&key);
        let address = format!("/ip4/127.0.0.1/tcp/{port}").parse().unwrap();
        swarm.dial(DialOpts::peer_id(target).addresses(vec![address]).build()).unwrap();
        Link::begin(swarm, target, self, answers)
    }

    /// A signed vote of the liar's.
    pub fn vote(&self, view: u64, subject: Subject) -> Message {
        Message::Vote(Vote::sign(View::new(view), subject, self.index, &self.set(), &self.vote_key).into_inner())
    }

    /// A batch of its institution's, signed, whatever is in it.
    ///
    /// # Panics
    /// More transactions than a batch can have.
    pub fn batch(&self, sequence: u64, transactions: Vec<SignedTransaction>) -> Batch {
        BatchContent {
            version: Version,
            chain: self.chain,
            epoch: self.set().epoch(),
            author: self.code,
            created: syndic_client::submission::now(),
            sequence,
            transactions: transactions.try_into().unwrap(),
        }
        .sign(&self.node_key)
    }
}

fn swarm(node_key: &SecretKey, chain: ChainId) -> Swarm<libp2p_stream::Behaviour> {
    let prologue = format!("syndic {chain}").into_bytes();
    let noise = move |keypair: &Keypair| noise::Config::new(keypair).map(|config| config.with_prologue(prologue));
    let mut seed = node_key.seed();
    SwarmBuilder::with_existing_identity(Keypair::ed25519_from_bytes(&mut seed).unwrap())
        .with_tokio()
        .with_tcp(tcp::Config::default().nodelay(true), noise, yamux::Config::default)
        .unwrap()
        .with_behaviour(|_| libp2p_stream::Behaviour::new())
        .unwrap()
        .with_swarm_config(|config| config.with_idle_connection_timeout(Duration::from_secs(600)))
        .build()
}

fn peer_id(key: &PublicKey) -> PeerId {
    libp2p::identity::PublicKey::from(ed25519::PublicKey::try_from_bytes(key.as_bytes()).unwrap()).to_peer_id()
}

/// What a liar says when it is asked.
#[derive(Clone)]
pub enum Answers {
    /// Nothing: it takes the question and leaves the stream open.
    Never,
    /// The bytes that this makes of the question.
    With(Arc<dyn Fn(Request) -> Vec<u8> + Send + Sync>),
}

impl std::fmt::Debug for Answers {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(match self {
            Self::Never => "Never",
            Self::With(_) => "With",
        })
    }
}

/// What a liar sends back when it is probed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Echoes {
    /// The probe. Otherwise nobody would take its reports for recent.
    Right,
    /// Something else.
    Wrong,
    /// Nothing.
    Never,
}

/// What a liar was told by the node it is connected with.
#[derive(Debug, Default)]
struct Heard {
    view: Mutex<(Epoch, View)>,
    questions: AtomicU64,
    asked: Mutex<VecDeque<Request>>,
    proposals: Mutex<VecDeque<Proposal>>,
    certificates: Mutex<VecDeque<Certificate>>,
    starts: Mutex<VecDeque<Message>>,
}

fn remember<T>(place: &Mutex<VecDeque<T>>, heard: T) {
    let mut place = place.lock().unwrap();
    place.push_back(heard);
    if place.len() > REMEMBERED {
        place.pop_front();
    }
}

impl Heard {
    fn note(&self, message: Message) {
        let view = match message {
            Message::Proposal(proposal) => {
                let view = (proposal.block.epoch, proposal.block.view);
                remember(&self.proposals, proposal);
                view
            }
            Message::Certificate(certificate) => {
                let view = (certificate.epoch, certificate.view);
                remember(&self.certificates, certificate);
                view
            }
            Message::Status(status) => (status.epoch, status.view),
            Message::Start(_) | Message::StartRecord(_) => return remember(&self.starts, message),
            _ => return,
        };
        let mut newest = self.view.lock().unwrap();
        *newest = view.max(*newest);
    }
}

/// A connection of a liar's with an honest node.
pub struct Link {
    control: libp2p_stream::Control,
    target: PeerId,
    chain: ChainId,
    heard: Arc<Heard>,
    is_up: Arc<AtomicBool>,
    was_up: Arc<AtomicBool>,
    tasks: Vec<JoinHandle<()>>,
}

impl Drop for Link {
    fn drop(&mut self) {
        self.tasks.iter().for_each(JoinHandle::abort);
    }
}

impl Link {
    fn begin(mut swarm: Swarm<libp2p_stream::Behaviour>, target: PeerId, liar: &Liar, answers: Answers) -> Self {
        let (chain, echoes) = (liar.chain, liar.echoes);
        let mut control = swarm.behaviour().new_control();
        let heard = Arc::new(Heard::default());
        let (is_up, was_up) = (Arc::new(AtomicBool::new(false)), Arc::new(AtomicBool::new(false)));
        let agreement = control.accept(protocol(chain, "agreement")).unwrap();
        let sync = control.accept(protocol(chain, "sync")).unwrap();
        let gossip = control.accept(gossip::PROTOCOL).unwrap();
        let (up, ever) = (Arc::clone(&is_up), Arc::clone(&was_up));
        let drive = async move {
            loop {
                match swarm.select_next_some().await {
                    SwarmEvent::ConnectionEstablished { .. } => {
                        up.store(true, Ordering::Relaxed);
                        ever.store(true, Ordering::Relaxed);
                    }
                    SwarmEvent::ConnectionClosed { num_established: 0, .. } => up.store(false, Ordering::Relaxed),
                    _ => {}
                }
            }
        };
        let tasks = vec![
            tokio::spawn(drive),
            tokio::spawn(listen(agreement, Arc::clone(&heard))),
            tokio::spawn(answer(sync, answers, Arc::clone(&heard))),
            tokio::spawn(gossip::drain(gossip)),
            tokio::spawn(echo(control.accept(PROBE).unwrap(), echoes)),
        ];
        Self { control, target, chain, heard, is_up, was_up, tasks }
    }

    /// Whether the connection stands.
    pub fn is_up(&self) -> bool {
        self.is_up.load(Ordering::Relaxed)
    }

    /// Whether the connection ever stood.
    pub fn was_up(&self) -> bool {
        self.was_up.load(Ordering::Relaxed)
    }

    /// Waits until the connection stands.
    pub async fn is_up_within(&self, patience: Duration) -> bool {
        self.becomes(true, patience).await
    }

    /// Waits until the connection has ended.
    pub async fn is_down_within(&self, patience: Duration) -> bool {
        self.becomes(false, patience).await
    }

    async fn becomes(&self, wanted: bool, patience: Duration) -> bool {
        let look = async {
            while self.is_up() != wanted {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        tokio::time::timeout(patience, look).await.is_ok()
    }

    /// The newest view of which the honest node spoke.
    pub fn view(&self) -> u64 {
        self.heard.view.lock().unwrap().1.get()
    }

    /// How many questions the honest node asked.
    pub fn questions(&self) -> u64 {
        self.heard.questions.load(Ordering::Relaxed)
    }

    /// Whether one of the newest questions of the honest node is of a kind.
    ///
    /// # Panics
    /// Never.
    pub fn was_asked(&self, is_of_kind: impl Fn(&Request) -> bool) -> bool {
        self.heard.asked.lock().unwrap().iter().any(is_of_kind)
    }

    /// The newest proposal that the honest node sent.
    ///
    /// # Panics
    /// Never.
    pub fn proposal(&self) -> Option<Proposal> {
        self.heard.proposals.lock().unwrap().back().cloned()
    }

    /// The newest certificate that the honest node sent.
    ///
    /// # Panics
    /// Never.
    pub fn certificate(&self) -> Option<Certificate> {
        self.heard.certificates.lock().unwrap().back().cloned()
    }

    /// How the newest views ended, by the certificates that the honest node sent.
    ///
    /// # Panics
    /// Never.
    pub fn ended_views(&self) -> Vec<(View, Subject)> {
        self.heard.certificates.lock().unwrap().iter().map(|ended| (ended.view, ended.subject)).collect()
    }

    /// What the honest node last said of starts, its own and others'.
    ///
    /// # Panics
    /// Never.
    pub fn starts(&self) -> Vec<Message> {
        self.heard.starts.lock().unwrap().iter().cloned().collect()
    }

    /// Opens a stream of a protocol of the chain; none if the node does not take it.
    pub async fn open(&self, name: &str) -> Option<Stream> {
        self.open_protocol(protocol(self.chain, name)).await
    }

    /// Opens a stream of gossip.
    pub async fn open_gossip(&self) -> Option<Stream> {
        self.open_protocol(gossip::PROTOCOL).await
    }

    /// Opens a stream of probes.
    pub async fn open_probe(&self) -> Option<Stream> {
        self.open_protocol(PROBE).await
    }

    async fn open_protocol(&self, protocol: StreamProtocol) -> Option<Stream> {
        let mut control = self.control.clone();
        tokio::time::timeout(PATIENCE, control.open_stream(self.target, protocol)).await.ok()?.ok()
    }

    /// Opens the stream of agreement messages; none if the node does not take it.
    pub async fn agreement(&self) -> Option<Voice> {
        Some(Voice(self.open("agreement").await?))
    }

    /// Asks, with bytes that need not be a question; gives the bytes of the answer, if there is one.
    pub async fn ask(&self, question: &[u8]) -> Option<Vec<u8>> {
        let mut stream = self.open("sync").await?;
        let asking = async {
            stream.write_all(question).await.ok()?;
            stream.close().await.ok()?;
            let mut answer = Vec::new();
            stream.read_to_end(&mut answer).await.ok()?;
            Some(answer)
        };
        tokio::time::timeout(PATIENCE, asking).await.ok()?
    }
}

fn protocol(chain: ChainId, name: &str) -> StreamProtocol {
    StreamProtocol::try_from_owned(format!("/syndic/{chain}/{name}/1")).unwrap()
}

/// A stream of agreement messages to an honest node.
#[derive(Debug)]
pub struct Voice(Stream);

impl Voice {
    /// Says something well formed; `false` once the stream has ended.
    pub async fn say(&mut self, message: &Message) -> bool {
        self.say_bytes(&frame(message)).await
    }

    /// Says the same many times.
    pub async fn repeat(&mut self, message: &Message, times: usize) -> bool {
        self.say_bytes(&frame(message).repeat(times)).await
    }

    /// Sends these bytes as they are; `false` once the stream has ended or takes nothing.
    pub async fn say_bytes(&mut self, bytes: &[u8]) -> bool {
        let saying = async {
            self.0.write_all(bytes).await?;
            self.0.flush().await
        };
        tokio::time::timeout(PATIENCE, saying).await.is_ok_and(|said| said.is_ok())
    }
}

/// A message as it travels.
///
/// # Panics
/// Never.
pub fn frame(message: &Message) -> Vec<u8> {
    let encoded = codec::encode(message);
    [&u32::try_from(encoded.len()).unwrap().to_be_bytes()[..], &encoded].concat()
}

async fn listen(mut incoming: libp2p_stream::IncomingStreams, heard: Arc<Heard>) {
    while let Some((_, mut stream)) = incoming.next().await {
        let heard = Arc::clone(&heard);
        tokio::spawn(async move {
            let mut length = [0; 4];
            while stream.read_exact(&mut length).await.is_ok() {
                let mut bytes = vec![0; u32::from_be_bytes(length) as usize];
                if stream.read_exact(&mut bytes).await.is_err() {
                    return;
                }
                heard.note(codec::decode(&bytes, MESSAGE_BYTES_MAX).unwrap());
            }
        });
    }
}

async fn echo(mut incoming: libp2p_stream::IncomingStreams, echoes: Echoes) {
    let mut held = Vec::new();
    while let Some((_, mut stream)) = incoming.next().await {
        let mut probe = [0; PROBE_BYTES];
        while echoes == Echoes::Right && stream.read_exact(&mut probe).await.is_ok() {
            let _ = stream.write_all(&probe).await;
            let _ = stream.flush().await;
        }
        if echoes == Echoes::Wrong && stream.read_exact(&mut probe).await.is_ok() {
            let wrong = probe.map(|byte: u8| !byte);
            // Whoever has given up the probe hears nothing.
            let _ = stream.write_all(&wrong).await;
            let _ = stream.flush().await;
        }
        held.push(stream);
    }
}

async fn answer(mut incoming: libp2p_stream::IncomingStreams, answers: Answers, heard: Arc<Heard>) {
    let mut unanswered = Vec::new();
    while let Some((_, mut stream)) = incoming.next().await {
        let mut question = Vec::new();
        if stream.read_to_end(&mut question).await.is_err() {
            continue;
        }
        heard.questions.fetch_add(1, Ordering::Relaxed);
        let Ok(question) = codec::decode::<Request>(&question, MESSAGE_BYTES_MAX) else { continue };
        remember(&heard.asked, question.clone());
        match &answers {
            Answers::Never => unanswered.push(stream),
            Answers::With(make) => {
                let bytes = make(question);
                tokio::spawn(async move {
                    // Refused midway where it is too long.
                    let _ = stream.write_all(&bytes).await;
                    let _ = stream.close().await;
                });
            }
        }
    }
}

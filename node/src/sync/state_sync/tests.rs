use super::incoming::Incoming;
use super::*;
use syndic_network::{NetworkConfig, NetworkEvents, Peer};
use syndic_node_core::testing as banks;
use syndic_storage::StateTree;
use syndic_types::block::Block;
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec::{Bytes, List, Version};
use syndic_types::genesis::{ChainId, Parameters};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Timestamp, Weight};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::SecretKey;
use syndic_types::snapshot::SUBTREES;
use syndic_types::transaction::TransactionId;
use syndic_types::validator_set::{Validator, ValidatorSetContent};
use syndic_types::vote::{Attestation, AttestationVote};

const CHAIN: ChainId = ChainId(Digest::from_bytes([1; 32]));
/// The peer with this key never answers, and this one gives one part at a time, each just in time.
const SILENT: u8 = 8;
const DRIPPING: u8 = 9;

fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed(&[seed; 32])
}

/// A snapshot of a state without entries, attested with some key; the one validator of its epoch has key 1.
fn snapshot(signer: u8, id_parts: u32) -> Snapshot {
    let validator = Validator {
        institution: "AB".parse().unwrap(),
        vote_key: key(1).public(),
        weight: Weight::new(1),
        reveal: RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO },
        opened: 0,
    };
    let validators = List::try_from(vec![validator]).unwrap();
    let terms = EpochTerms {
        version: Version,
        validators: ValidatorSetContent { version: Version, chain: CHAIN, epoch: Epoch::ZERO, validators },
        authors: List::new(),
        jailed: List::new(),
        parameters: Parameters::DEFAULT,
        after: Height::ZERO,
        ends: Timestamp::MAX,
    };
    let (set, state) = (terms.set().unwrap(), StateTree::new());
    let block = Block { height: Height::new(BLOCKS_MIN), ..Block::genesis(CHAIN, Timestamp::ZERO) };
    let attestation = Attestation {
        version: Version,
        chain: CHAIN,
        epoch: Epoch::ZERO,
        height: block.height,
        block: block.digest(),
        state_root: state.root(),
        receipts_root: Digest::ZERO,
        next_terms: Some(terms.digest()),
    };
    let vote = AttestationVote::sign(attestation, set.indices().next().unwrap(), &set, &key(signer));
    let attested = AttestationCertificate::collect(&set, [&vote]).unwrap().into_inner();
    let (present, next) = (terms.clone(), terms);
    let (steps, subtrees) = (List::new(), List::try_from(state.subtrees()).unwrap());
    Snapshot { version: Version, block, present, next, steps, attested, subtrees, id_parts, block_parts: 0 }
}

/// The truth about the state, and an id in each part with ids, though the state has none.
fn answer(snapshot: &Snapshot, request: &Request) -> Response {
    let Request::SnapshotParts { first, count, .. } = request else {
        return Response::Snapshot(Some(Box::new(snapshot.clone())));
    };
    let ids = SnapshotPart::Ids(List::try_from(vec![(1, TransactionId(Digest::ZERO))]).unwrap());
    let [ids, nothing] = [ids, SnapshotPart::Entries(List::new())].map(|part| codec::encode(&part));
    let parts = (*first..first + count).map(|number| if number < SUBTREES as u32 { &nothing } else { &ids });
    let parts: Vec<Bytes<PART_BYTES_MAX>> = parts.map(|part| Bytes::try_from(part.clone()).unwrap()).collect();
    Response::SnapshotParts(List::try_from(parts).unwrap())
}

/// The network of a node that joins, and peers with these keys that offer it a snapshot.
async fn network(peers: &[u8], snapshot: &Snapshot) -> (NetworkHandle, NetworkEvents) {
    let start = async |seed: u8| {
        let listen = vec!["127.0.0.1:0".parse().unwrap()];
        syndic_network::Network::start(NetworkConfig::new(key(seed), CHAIN, listen, Vec::new())).await.unwrap()
    };
    let peer = |seed: u8, handle: &NetworkHandle| Peer {
        key: key(seed).public(),
        name: format!("node {seed}"),
        addresses: vec![handle.listening()[0].to_string()],
    };
    let ((network, events), mut allowed) = (start(3).await, Vec::new());
    for seed in peers {
        let (other, mut asked) = start(*seed).await;
        other.set_allowed(vec![peer(3, &network)]).await;
        allowed.push(peer(*seed, &other));
        let (snapshot, seed) = (snapshot.clone(), *seed);
        tokio::spawn(async move {
            let mut unanswered = Vec::new();
            while let Some(asked) = asked.requests.recv().await {
                match (seed, &asked.request) {
                    (SILENT, _) => unanswered.push(asked),
                    (DRIPPING, &Request::SnapshotParts { height, first, .. }) => {
                        let one = answer(&snapshot, &Request::SnapshotParts { height, first, count: 1 });
                        let other = other.clone();
                        tokio::spawn(async move {
                            tokio::time::sleep(TURN * 3 / 4).await;
                            other.respond(asked.token, &one)
                        });
                    }
                    _ => other.respond(asked.token, &answer(&snapshot, &asked.request)).unwrap(),
                }
            }
        });
    }
    network.set_allowed(allowed).await;
    (network, events)
}

fn config(directory: &Path) -> Config {
    let text = "institution = \"YZ\"\nfounder = \"false\"\npeers = \"AB=127.0.0.1:1,CD=127.0.0.1:2\"";
    Config::parse(&directory.join("node.toml"), text).unwrap()
}

fn joining<'a>(config: &'a Config, terms: &'a EpochTerms, network: NetworkHandle) -> Joining<'a> {
    Joining {
        config,
        terms,
        replaced_from: None,
        network,
        uncounted_bytes_max: 200,
        shunned: Mutex::default(),
        withheld: Mutex::default(),
        late: Mutex::default(),
        highest_offer: std::sync::atomic::AtomicU64::new(0),
        progress: Arc::new(Progress::new(String::new())),
    }
}

#[tokio::test]
async fn who_joins_does_not_wait_for_ever_where_all_who_are_there_have_false_snapshots() {
    let snapshot = snapshot(2, 0);
    // Of the two that it knows one is away.
    let (network, _events) = network(&[4], &snapshot).await;
    let config = config(Path::new(""));
    let joining = joining(&config, &snapshot.present, network);
    let found = tokio::time::timeout(Duration::from_secs(30), joining.newest()).await;
    assert!(found.unwrap().is_none());
}

#[tokio::test]
async fn who_gives_false_ids_is_not_asked_again_and_the_next_peer_is_and_nothing_of_them_stays() {
    // One too many shows when all parts are there; more than there is room for show on the way.
    for (id_parts, given_up) in [(1, 0), (ID_PARTS_MAX, 2)] {
        let (directory, snapshot) = (tempfile::tempdir().unwrap(), snapshot(1, id_parts));
        let (network, _events) = network(&[4, 5], &snapshot).await;
        let config = config(directory.path());
        let joining = joining(&config, &snapshot.present, network);
        tokio::time::timeout(Duration::from_secs(60), joining.run()).await.unwrap().unwrap();
        assert_eq!(*joining.shunned.lock().unwrap(), BTreeSet::from([4, 5].map(|seed| key(seed).public())));
        assert_eq!(joining.withheld.lock().unwrap().len(), given_up, "{id_parts}");
        abandon(&config).unwrap();
        assert!(!config.data.join("joining").exists() && !ChainStore::is_there(&config.data).unwrap());
    }
}

#[tokio::test]
async fn what_there_is_of_a_snapshot_makes_room_where_the_chain_goes_on_without_it() {
    let directory = tempfile::tempdir().unwrap();
    banks::found(directory.path());
    let config = banks::config(directory.path());
    ChainStore::open(&config.data, &syndic_node_core::keys::identity::read_genesis(&config).unwrap())
        .unwrap()
        .0
        .close()
        .unwrap();
    let parts = config.data.join("joining/new");
    std::fs::create_dir_all(&parts).unwrap();
    // The chain has reached the snapshot for which it was to be replaced.
    std::fs::write(config.data.join("rejoin"), "0").unwrap();
    let config = Config { peers: self::config(directory.path()).peers, ..config };
    let identity = Identity::read(&config).unwrap();
    let terms = EpochTerms { parameters: Parameters::DEFAULT, ..identity.terms.clone() };
    let (identity, access) = (Identity { terms, ..identity }, Arc::default());
    let (inspector, mut reloads) = (Inspector::default(), futures::stream::pending().boxed());
    let joined = join(&config, &identity, (&access, &inspector), &mut reloads);
    tokio::time::timeout(FOUNDER_PATIENCE / 2, joined).await.unwrap().unwrap();
    assert_eq!(resync::pending(&config.data), None);
    assert!(!parts.exists() && ChainStore::is_there(&config.data).unwrap());
}

async fn wait_for_peers(joining: &Joining<'_>, count: usize) {
    let are_there = async {
        while joining.peers().len() < count {
            tokio::time::sleep(FIRST_PEER_PAUSE).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(30), are_there).await.unwrap();
}

/// Waited for in each of their turns, they would take minutes.
#[tokio::test]
async fn a_peer_that_is_silent_or_gives_part_by_part_is_left_for_one_that_is_quick() {
    let (directory, snapshot) = (tempfile::tempdir().unwrap(), snapshot(1, 0));
    let (network, _events) = network(&[4, SILENT, DRIPPING], &snapshot).await;
    let config = config(directory.path());
    let joining = joining(&config, &snapshot.present, network);
    wait_for_peers(&joining, 3).await;
    let parts = directory.path().join("joining/parts");
    std::fs::create_dir_all(&parts).unwrap();
    let fetched = async {
        let (source, offered) = joining.newest().await.unwrap();
        joining.fetch(&source, &offered, &parts).await.unwrap()
    };
    assert_eq!(tokio::time::timeout(Duration::from_secs(40), fetched).await, Ok(true));
    assert!([SILENT, DRIPPING].iter().all(|seed| joining.lateness(&key(*seed).public()) > 0));
}

#[tokio::test]
async fn that_a_subtree_is_too_large_for_its_part_is_believed_of_the_source_alone() {
    let (directory, mut snapshot) = (tempfile::tempdir().unwrap(), snapshot(1, 1));
    let mut state = StateTree::new();
    state.install(state.update([(Digest::ZERO, Some(Digest::ZERO))]));
    snapshot.subtrees = List::try_from(state.subtrees()).unwrap();
    let (network, _events) = network(&[4, 5], &snapshot).await;
    let config = config(directory.path());
    let joining = joining(&config, &snapshot.present, network);
    wait_for_peers(&joining, 2).await;
    let incoming = Incoming::new(0);
    for (source, expected) in [(6, false), (5, true)] {
        let fetched = joining.parts(&key(source).public(), &snapshot, 0..1, directory.path(), &incoming).await;
        assert_eq!(fetched.unwrap(), expected, "{source}");
        assert_eq!(part_path(directory.path(), 0).exists(), expected, "{source}");
    }
    assert!(joining.shunned.lock().unwrap().is_empty());
}

/// One client that pays as fast as it is answered makes a hundred blocks a second.
#[tokio::test]
async fn a_snapshot_may_have_all_the_blocks_that_an_hour_can_have() {
    for (block_parts, is_taken) in [(BLOCK_PARTS_MAX, true), (BLOCK_PARTS_MAX + 1, false)] {
        let snapshot = Snapshot { block_parts, ..snapshot(1, 0) };
        let (network, _events) = network(&[4, 5], &snapshot).await;
        let config = config(Path::new(""));
        assert_eq!(joining(&config, &snapshot.present, network).newest().await.is_some(), is_taken);
    }
}

#[tokio::test]
async fn no_peer_is_blamed_for_a_part_that_this_machine_cannot_read() {
    let (directory, snapshot) = (tempfile::tempdir().unwrap(), snapshot(1, 0));
    let (network, _events) = network(&[], &snapshot).await;
    let config = config(directory.path());
    let joining = joining(&config, &snapshot.present, network);
    let parts = config.data.join("joining/parts");
    std::fs::create_dir_all(part_path(&parts, 0)).unwrap();
    let error = joining.adopt(&key(4).public(), snapshot.clone(), &parts).await.unwrap_err();
    assert!(error.to_string().contains(".part") && joining.shunned.lock().unwrap().is_empty(), "{error}");
}

#[test]
fn what_there_is_of_another_snapshot_makes_room() {
    let all = tempfile::tempdir().unwrap();
    let [old, new] = ["old", "new"].map(|name| all.path().join(name));
    for directory in [&old, &new] {
        std::fs::create_dir(directory).unwrap();
        std::fs::write(part_path(directory, 0), "").unwrap();
    }
    Joining::begin_with(&key(4).public(), &snapshot(1, 0), &new).unwrap();
    assert!(!old.exists() && part_path(&new, 0).exists());
    // The state serves the next source too; ids and blocks only the same one.
    let last = SUBTREES as u32 + ID_PARTS_MAX + BLOCK_PARTS_MAX - 1;
    let parts = [SUBTREES as u32 - 1, SUBTREES as u32, last].map(|number| part_path(&new, number));
    parts.iter().for_each(|path| std::fs::write(path, "").unwrap());
    for (source, are_left) in [(4, [true, true, true]), (5, [true, false, false])] {
        Joining::begin_with(&key(source).public(), &snapshot(1, 0), &new).unwrap();
        assert_eq!(parts.each_ref().map(|path| path.exists()), are_left);
    }
}

#[test]
fn no_chain_gives_way_to_an_older_snapshot() {
    let check = |height: u64, replaced_from: Option<u64>, expected: bool| {
        assert_eq!(is_worth_it(Height::new(height), replaced_from.map(Height::new)), expected, "{height}");
    };
    check(BLOCKS_MIN - 1, None, false);
    check(BLOCKS_MIN, None, true);
    // Proven from the genesis on like any other.
    check(BLOCKS_MIN, Some(9_000), false);
    check(9_000, Some(9_000), true);
    check(40, Some(30), true);
}

//! A state that is larger than memory: what one node does with each block, without agreement, network or API.
//!
//! - a genesis holds 4 million accounts at most, so the state is made up and imported as a snapshot;
//! - a child process is measured, so that its memory is only that of the node's store.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

mod ageing;
mod blocks;
mod join;

use super::accounts::{ASSET, Accounts, found_with};
pub use super::cases::Scale;
use super::cases::{ACCOUNTS, Extent};
use super::meters;
use super::report::{Report, rounded};
use blocks::{Load, Node};
use serde_json::{Value, json};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Instant;
use syndic_client::genesis_file;
use syndic_storage::{ChainStore, StateTree, VoteJournal};
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec::{self, Bytes, List, Version};
use syndic_types::genesis::Genesis;
use syndic_types::hash::{Context, hash};
use syndic_types::signature::SecretKey;
use syndic_types::snapshot::{PART_BYTES_MAX, SUBTREES, Snapshot, SnapshotPart, StateEntry};
use syndic_types::state::StateKey;
use syndic_types::vote::{Attestation, AttestationVote};

/// Measures it.
pub fn scale(extent: &Extent, report: &mut Report) {
    let Scale { accounts, transfers, orders } = extent.scale;
    let mut founded = found_with(4, ACCOUNTS, |genesis| {
        genesis.parameters.state_entries_max = 1 << 32;
        join::prepare(genesis);
    });
    let directory = founded.network.path("");
    let journals =
        founded.network.nodes.iter().map(|node| VoteJournal::open(&node.directory.join("data"), founded.chain));
    let vote_keys: Vec<_> = journals.map(|journal| journal.unwrap().0.vote_key().clone()).collect();
    let import_seconds = import(&directory, accounts, &vote_keys);
    let mut child = Command::new(std::env::current_exe().unwrap());
    child.arg("--scale-in").arg(&directory).stderr(Stdio::inherit());
    let output = child.args(["--scale", &format!("{accounts},{transfers},{orders}")]).output().unwrap();
    assert!(output.status.success(), "the measured process failed");
    let mut measured: serde_json::Map<String, Value> = serde_json::from_slice(&output.stdout).unwrap();
    measured.insert("import_seconds".to_owned(), json!(rounded(import_seconds, 1)));
    let joined = join::measure(&mut founded.network, &directory.join("large"));
    measured.insert("export_seconds".to_owned(), json!(joined.get("export_seconds")));
    measured.insert("join".to_owned(), joined);
    report.set("scale", measured.into());
}

fn genesis(directory: &Path) -> Genesis {
    genesis_file::parse(&std::fs::read_to_string(directory.join("genesis.json")).unwrap()).unwrap()
}

/// Makes `small` and `large` in a directory; gives the seconds that importing the large state took. Each added account is a
/// copy of one in the genesis.
fn import(directory: &Path, count: u32, vote_keys: &[SecretKey]) -> f64 {
    let genesis = genesis(directory);
    let small = Node::open(&directory.join("small"), &genesis, ACCOUNTS);
    small.empty_block();
    let files = small.store.export(&directory.join("snapshot"), || {}, || true).unwrap();
    let (accounts, asset) = (Accounts::of(&genesis, count), ASSET.parse().unwrap());
    let keys = |place| [StateKey::Account(accounts.id(place)), StateKey::Holding(accounts.id(place), asset)];
    let encoded = |key: StateKey| Bytes::try_from(codec::encode(&small.store.state(&key).unwrap().unwrap())).unwrap();
    let values: Vec<_> = (0..ACCOUNTS).map(|place| keys(place).map(encoded)).collect();
    let part = |number: u32| -> Vec<StateEntry> {
        let own = codec::decode(&files.part(number).unwrap().unwrap(), PART_BYTES_MAX).unwrap();
        let SnapshotPart::Entries(own) = own else { panic!("part {number} has no entries") };
        let added = (ACCOUNTS + number..count).step_by(SUBTREES).flat_map(|place| {
            let keys = keys(place).map(|key| Bytes::try_from(codec::encode(&key)).unwrap());
            keys.into_iter().zip(values.get((place % ACCOUNTS) as usize).unwrap().clone())
        });
        own.into_vec().into_iter().chain(added).collect()
    };
    eprintln!("  computing the root of {count} accounts");
    let digests = |(key, value): StateEntry| (hash(Context::StateKey, &key), Some(hash(Context::StateValue, &value)));
    let state_root = StateTree::new().update((0..SUBTREES as u32).flat_map(part).map(digests)).root();
    let head = files.head;
    let attestation = Attestation {
        version: Version,
        chain: genesis.chain(),
        epoch: head.epoch,
        height: head.height,
        block: head.block,
        state_root,
        receipts_root: head.receipts_root,
        next_terms: None,
    };
    let terms = syndic_consensus::election::genesis_terms(&genesis).unwrap();
    let set = terms.set().unwrap();
    let votes: Vec<_> =
        set.indices().zip(vote_keys).map(|(index, key)| AttestationVote::sign(attestation, index, &set, key)).collect();
    let snapshot = Snapshot {
        version: Version,
        block: small.store.block(head.height).unwrap().unwrap(),
        present: terms.clone(),
        next: terms,
        steps: List::new(),
        attested: AttestationCertificate::collect(&set, &votes).unwrap().into_inner(),
        subtrees: List::try_from(files.subtrees.clone()).unwrap(),
        id_parts: 0,
        block_parts: 0,
    };
    eprintln!("  importing them");
    let begun = Instant::now();
    let parts = |number| Ok(SnapshotPart::Entries(List::try_from(part(number)).unwrap()));
    ChainStore::adopt(&directory.join("large"), genesis.chain(), &snapshot, parts, |_| {}).unwrap();
    begun.elapsed().as_secs_f64()
}

/// The measured process.
///
/// # Panics
/// A store fails, or a payment is refused.
pub fn measure(directory: &Path, Scale { accounts, transfers, orders }: Scale) -> Value {
    let genesis = genesis(directory);
    let open = |name: &str, accounts| Node::open(&directory.join(name), &genesis, accounts);
    let peak = || meters::peak_memory_of(std::process::id());
    let few = open("small", ACCOUNTS).pay(transfers, Load::Signed);
    let unsigned = open("small", ACCOUNTS).pay(transfers, Load::Unsigned);
    eprintln!("  without signatures, {unsigned:.0} transfers a second with {ACCOUNTS} accounts");
    let large = open("large", accounts);
    let first_block = timed(|| large.empty_block()).1;
    let many = large.pay(transfers, Load::Signed);
    eprintln!("  {many:.0} transfers a second, and {few:.0} with {ACCOUNTS} accounts; {} MB at most", peak());
    let (peak_rss_mb, disk_mb) = (peak(), large.store.disk_usage().unwrap().total_bytes >> 20);
    // Not closed, as after a crash.
    drop(large);
    let (large, restart) = timed(|| open("large", accounts));
    eprintln!("  opened again in {restart} s");
    // A node replays a shorter chain instead of taking its snapshot.
    (large.store.head().height.get()..256).for_each(|_| large.empty_block());
    drop(large);
    let mut measured = json!({
        "accounts": accounts, "per_second": many.round(), "per_second_with_few": few.round(), "ratio": rounded(many / few, 2),
        "peak_rss_mb": peak_rss_mb, "disk_mb": disk_mb, "first_block_seconds": first_block, "restart_seconds": restart,
        "unsigned_per_second_with_few": unsigned.round(),
    });
    measured.as_object_mut().unwrap().extend(ageing::measure(directory, &genesis, orders));
    measured
}

/// A result, and the seconds that it took.
fn timed<T>(work: impl FnOnce() -> T) -> (T, f64) {
    let begun = Instant::now();
    (work(), rounded(begun.elapsed().as_secs_f64(), 1))
}

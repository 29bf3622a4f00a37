//! Dated keys: each date has a table, which goes when the date leaves the window.

use crate::fixture::{account, block_at, code, genesis, open, text, unsigned_batch_of, unsigned_transfer};
use crate::snapshots::{adopt, described, part};
use std::ops::Range;
use std::path::Path;
use syndic_storage::{BatchStore, ChainStore, Recount, verify_backup};
use syndic_types::calendar::DAY;
use syndic_types::codec::List;
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency;
use syndic_types::genesis::Genesis;
use syndic_types::governance::{Change, ProposalNumber};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::receipt::Outcome;
use syndic_types::snapshot::{SUBTREES, SnapshotPart};

const OLD: &str = "idempotency_key_too_old";
const REPEATED: &str = "idempotency_key_repeated";

fn founded() -> Genesis {
    let mut genesis = genesis(10);
    genesis.parameters.protocol = 7;
    genesis
}

/// Commits payments with keys of the chain's day `day`, so many milliseconds after the last block. Gives their common outcome.
fn pay(store: &ChainStore, genesis: &Genesis, day: u16, numbers: Range<u64>, after: u64) -> &'static str {
    let (now, date) =
        (store.head().timestamp.saturating_add(after), KeyDate::new(KeyDate::of(genesis.created).get() + day));
    let payment = |number: u64| {
        let mut content = unsigned_transfer(genesis.chain(), 1, 2, now, number);
        let claim =
            idempotency::Instruction::new(Actor::Account(account(1)), Some(date), number.to_string().parse().unwrap());
        content.instructions.push(claim.into()).unwrap();
        content
    };
    let executed =
        block_at(store, genesis, &[&unsigned_batch_of(genesis.chain(), numbers.map(payment).collect(), now, 0)], now);
    store.commit(&executed.commit()).unwrap();
    let outcome =
        |outcome: &Outcome| if let Outcome::Refused(refusal) = outcome { refusal.reason.code() } else { "applied" };
    let mut outcomes: Vec<_> = executed.effects.receipts.iter().map(|receipt| outcome(&receipt.outcome)).collect();
    outcomes.dedup();
    assert_eq!((outcomes.len(), executed.effects.skipped.len()), (1, 0), "{outcomes:?}");
    outcomes[0]
}

/// All institutions decide on the chain's next proposal.
fn set_window(store: &ChainStore, genesis: &Genesis, (proposal, days): (u64, u16)) {
    let now = store.head().timestamp.saturating_add(1);
    let step = |(place, member): (u64, &syndic_types::genesis::GenesisInstitution)| {
        let mut content = unsigned_transfer(genesis.chain(), 1, 2, now, place);
        let (by, changes) = (member.code, List::try_from(vec![Change::SetKeyWindow { days }]).unwrap());
        let propose = Instruction::Propose { by, changes, reason: Default::default() };
        let vote = Instruction::Vote { by, proposal: ProposalNumber(proposal), approves: true };
        content.instructions = List::try_from(vec![if by == code(0) { propose } else { vote }]).unwrap();
        content.signers = List::try_from(Vec::from_iter(member.operator.keys.iter().map(|each| each.key))).unwrap();
        content
    };
    let batch = unsigned_batch_of(genesis.chain(), (0..).zip(&genesis.institutions).map(step).collect(), now, 0);
    store.commit(&block_at(store, genesis, &[&batch], now).commit()).unwrap();
}

fn tables(directory: &Path) -> usize {
    let all = rocksdb::DB::list_cf(&rocksdb::Options::default(), directory.join("chain")).unwrap();
    all.iter().filter(|name| name.starts_with("dated_keys")).count()
}

fn retained(store: &ChainStore, scratch: &Path) -> usize {
    let snapshot = store.snapshot().unwrap();
    assert!(Recount::new(&snapshot, scratch).unwrap().finish().unwrap().keys_match);
    Recount::new(&snapshot, scratch).unwrap().filter(|entry| !entry.as_ref().unwrap().0.is_in_tree()).count()
}

#[test]
fn the_keys_and_their_tables_stay_constant_across_restarts() {
    let ([one, other], genesis) = ([(); 2].map(|()| tempfile::tempdir().unwrap()), founded());
    // The first store keeps every key in its runs, and the second writes a file with each block.
    let in_memory = open(one.path(), &genesis).0;
    for first in [1, 8, 15] {
        let store = open(other.path(), &genesis).0.with_runs_of(1);
        for day in first..first + 7 {
            for store in [&store, &in_memory] {
                assert_eq!(pay(store, &genesis, day, 0..10, DAY), "applied");
                assert_eq!(pay(store, &genesis, day.saturating_sub(7).max(1), 0..10, 1), REPEATED);
                assert!(day < 9 || pay(store, &genesis, day - 8, 0..10, 1) == OLD);
                assert_eq!(retained(store, one.path()), 10 * usize::from(day.min(8)));
            }
            assert_eq!(store.head(), in_memory.head());
        }
        drop(store);
        assert!((1..=9).contains(&tables(other.path())), "{}", tables(other.path()));
    }
}

#[test]
fn snapshots_and_backups_have_the_keys_of_a_changed_window() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), founded());
    let [own, joined, copy, path] = ["own", "joined", "copy", "files"].map(|name| directory.path().join(name));
    let store = open(&own, &genesis).0;
    (1..=3).for_each(|day| assert_eq!(pay(&store, &genesis, day, 0..10, DAY), "applied"));
    // Enough for a snapshot that links the tables.
    (0..83).for_each(|block| assert_eq!(pay(&store, &genesis, 3, 10 + block * 200..210 + block * 200, 1), "applied"));
    let store = store.with_runs_of(1);
    set_window(&store, &genesis, (1, 30));
    store.close().unwrap();
    drop(store);
    // The tables still have the first day when it leaves the window, and the default window would have none of the days.
    let store = open(&own, &genesis).0;
    assert_eq!(pay(&store, &genesis, 32, 0..10, 29 * DAY), "applied");
    set_window(&store, &genesis, (2, 90));
    assert_eq!((tables(&own), retained(&store, &own)), (3, 16_630));
    let files = store.export(&path, || {}, || true).unwrap();
    assert!(files.is_linked());
    let import = |is_whole: bool| {
        adopt(&joined, &genesis, &described(&store, &genesis, &files), |number| match part(&files, number) {
            SnapshotPart::Entries(keys) if number as usize == SUBTREES && !is_whole => {
                SnapshotPart::Entries(List::try_from(keys[1..].to_vec()).unwrap())
            }
            other => other,
        })
    };
    assert!(text(import(false)).contains("do not match their digests"));
    import(true).unwrap();
    store.back_up(&BatchStore::open(&own, genesis.chain()).unwrap(), &copy).unwrap();
    verify_backup(&copy, genesis.chain(), directory.path(), |_, _| {}).unwrap();
    let all = [store, open(&joined, &genesis).0, open(&copy, &genesis).0];
    for store in &all {
        let outcomes = [1, 2, 3, 4, 32].map(|day| pay(store, &genesis, day, 0..10, 1));
        assert_eq!((outcomes, store.head()), ([OLD, REPEATED, REPEATED, "applied", REPEATED], all[0].head()));
    }
}

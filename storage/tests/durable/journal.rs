//! The vote journal: what it refuses, what it survives, what it reports.

use crate::fixture::*;
use std::path::{Path, PathBuf};
use syndic_consensus::agreement::{Promise, StopReason};
use syndic_storage::{
    JournalError, JournalRecord, RecoveredPromises, StorageError, VoteJournal, next_journal_directory,
};
use syndic_types::block::{Block, Proposal};
use syndic_types::genesis::Genesis;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Height, View};
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::{Start, StartRecord, Subject};

const X: Digest = Digest::from_bytes([1; 32]);
const Y: Digest = Digest::from_bytes([2; 32]);

struct Place {
    directory: tempfile::TempDir,
    genesis: Genesis,
}

impl Place {
    fn new() -> Self {
        let place = Self { directory: tempfile::tempdir().unwrap(), genesis: genesis(10) };
        VoteJournal::create(place.path(), &vote_key(0)).unwrap();
        place
    }

    fn path(&self) -> &Path {
        self.directory.path()
    }

    fn open(&self) -> VoteJournal {
        VoteJournal::open(self.path(), self.genesis.chain()).unwrap().0
    }

    fn recovered(&self, path: &Path) -> RecoveredPromises {
        let (_, content) = VoteJournal::open(path, self.genesis.chain()).unwrap();
        content.verify(&set(&self.genesis)).unwrap()
    }

    fn vote(&self, view: u64, subject: Subject) -> JournalRecord {
        JournalRecord::Promise(Promise::Vote(vote(&set(&self.genesis), 0, view, subject)))
    }

    fn proposal(&self, view: u64, reveal: Digest) -> JournalRecord {
        let block = Block { view: View::new(view), reveal, ..Block::genesis(self.genesis.chain(), CREATED) };
        let set = set(&self.genesis);
        JournalRecord::Promise(Promise::Proposal(Proposal::sign(block, None, ValidatorIndex(0), &set, &vote_key(0))))
    }

    fn attestation(&self, height: u64, root: Digest) -> JournalRecord {
        let vote = attestation_vote(&set(&self.genesis), 0, Height::new(height), root);
        JournalRecord::Promise(Promise::Attestation(vote))
    }

    fn start(&self, counter: u64, nonce: u8) -> JournalRecord {
        let set = set(&self.genesis);
        JournalRecord::Promise(Promise::Start(Start::sign(counter, [nonce; 16], ValidatorIndex(0), &set, &vote_key(0))))
    }

    fn start_record(&self, counter: u64, nonce: u8) -> JournalRecord {
        let set = set(&self.genesis);
        let start = Start::sign(counter, [nonce; 16], ValidatorIndex(1), &set, &vote_key(1));
        JournalRecord::Promise(Promise::StartRecord(StartRecord::sign(&start, ValidatorIndex(0), &set, &vote_key(0))))
    }

    fn log(&self) -> PathBuf {
        logs(&self.path().join("journal")).pop().unwrap()
    }
}

#[test]
fn what_was_appended_comes_back_in_order_after_a_kill_and_the_start_is_counted() {
    let place = Place::new();
    let (mut journal, content) = VoteJournal::open(place.path(), place.genesis.chain()).unwrap();
    assert_eq!((content.starts(), content.is_empty()), (1, true));
    assert_eq!(journal.vote_key().public(), vote_key(0).public());
    let block = Block::genesis(place.genesis.chain(), CREATED);
    let notarization = certificate(&set(&place.genesis), View::new(1), Subject::Notarize(X));
    let records = vec![
        place.start(1, 7),
        JournalRecord::Block(block.clone()),
        place.vote(1, Subject::Notarize(X)),
        JournalRecord::Certificate(notarization.clone()),
        place.vote(1, Subject::Finalize(X)),
        place.attestation(1, X),
    ];
    let journaled = journal.append(records.clone()).unwrap();
    assert_eq!(journaled.len(), 4);
    let promises: Vec<Promise> = journaled.iter().map(|promise| (**promise).clone()).collect();
    journal.append(vec![place.vote(2, Subject::Nullify)]).unwrap();
    let copied = tempfile::tempdir().unwrap();
    copy(place.path(), copied.path());
    let (_, content) = VoteJournal::open(copied.path(), place.genesis.chain()).unwrap();
    assert_eq!((content.starts(), content.len()), (2, 7));
    let recovered = content.verify(&set(&place.genesis)).unwrap();
    assert_eq!(recovered.promises[..4], promises);
    assert_eq!((recovered.promises.len(), recovered.blocks), (5, vec![block]));
    assert_eq!((recovered.certificates, recovered.starts.len()), (vec![notarization], 0));
    assert_eq!(recovered.stopped, None);
}

/// Each pair: what was signed, and what must never be signed after it; also after a restart, also in one group.
#[test]
fn nothing_that_contradicts_the_journal_is_ever_signed() {
    let vote = |view, subject| move |place: &Place| place.vote(view, subject);
    type Make = Box<dyn Fn(&Place) -> JournalRecord>;
    let pairs: Vec<(Make, Make)> = vec![
        (Box::new(vote(5, Subject::Notarize(X))), Box::new(vote(5, Subject::Notarize(Y)))),
        (Box::new(vote(5, Subject::Finalize(X))), Box::new(vote(5, Subject::Finalize(Y)))),
        (Box::new(vote(5, Subject::Finalize(X))), Box::new(vote(5, Subject::Nullify))),
        (Box::new(vote(5, Subject::Nullify)), Box::new(vote(5, Subject::Finalize(X)))),
        (Box::new(|place: &Place| place.proposal(5, X)), Box::new(|place: &Place| place.proposal(5, Y))),
        (Box::new(|place: &Place| place.attestation(5, X)), Box::new(|place: &Place| place.attestation(5, Y))),
        (Box::new(|place: &Place| place.start(5, 1)), Box::new(|place: &Place| place.start(5, 2))),
        (Box::new(|place: &Place| place.start(5, 1)), Box::new(|place: &Place| place.start(4, 1))),
        (Box::new(|place: &Place| place.start_record(5, 1)), Box::new(|place: &Place| place.start_record(5, 2))),
        (Box::new(|place: &Place| place.start_record(5, 1)), Box::new(|place: &Place| place.start_record(4, 1))),
    ];
    for (first, second) in pairs {
        let place = Place::new();
        let check = |journal: &mut VoteJournal, records: Vec<JournalRecord>| {
            let error = journal.append(records).unwrap_err();
            assert!(matches!(error, JournalError::Contradiction(_)), "{error}");
        };
        let mut journal = place.open();
        check(&mut journal, vec![first(&place), second(&place)]);
        // Nothing of the refused group was written, and the journal goes on.
        journal.append(vec![first(&place)]).unwrap();
        check(&mut journal, vec![second(&place)]);
        journal.append(vec![first(&place), place.vote(9, Subject::Notarize(Y))]).unwrap();
        drop(journal);
        check(&mut place.open(), vec![second(&place)]);
    }
}

#[test]
fn what_is_legal_together_is_signed_together() {
    let place = Place::new();
    let mut journal = place.open();
    let legal = vec![
        place.vote(1, Subject::Notarize(X)),
        place.vote(1, Subject::Nullify),
        place.vote(2, Subject::Notarize(X)),
        place.vote(2, Subject::Finalize(X)),
        place.vote(2, Subject::Finalize(X)),
        place.vote(3, Subject::Nullify),
        place.vote(3, Subject::Notarize(X)),
        place.proposal(3, X),
        place.attestation(1, X),
        place.attestation(2, Y),
        place.start(1, 1),
        place.start(2, 9),
        place.start_record(3, 1),
        place.start_record(4, 2),
    ];
    assert_eq!(journal.append(legal).unwrap().len(), 14);
}

/// A torn last write was never confirmed: the mark is set back as it was before it.
#[test]
fn a_last_write_torn_at_any_byte_is_dropped_and_all_before_it_stays() {
    let place = Place::new();
    let mut journal = place.open();
    journal.append(vec![place.vote(1, Subject::Notarize(X))]).unwrap();
    journal.append(vec![place.vote(2, Subject::Notarize(X))]).unwrap();
    let (before, mark) = (std::fs::read(place.log()).unwrap(), place.path().join("vote-journal.mark"));
    let unconfirmed = std::fs::read(&mark).unwrap();
    journal.append(vec![place.vote(3, Subject::Notarize(X))]).unwrap();
    let after = std::fs::read(place.log()).unwrap();
    let name = place.log().file_name().unwrap().to_owned();
    let check = |content: &[u8], what: &str| {
        let copied = tempfile::tempdir().unwrap();
        copy(place.path(), copied.path());
        std::fs::write(copied.path().join("journal").join(&name), content).unwrap();
        std::fs::write(copied.path().join("vote-journal.mark"), &unconfirmed).unwrap();
        assert_eq!(place.recovered(copied.path()).promises.len(), 2, "{what}");
        // It goes on: the same view can be voted for anew.
        let mut journal = VoteJournal::open(copied.path(), place.genesis.chain()).unwrap().0;
        journal.append(vec![place.vote(3, Subject::Notarize(Y))]).unwrap();
    };
    for cut in before.len()..after.len() {
        check(&after[..cut], &format!("cut at {cut}"));
    }
    for zeroed in [before.len(), before.len() + 8, after.len() - 40] {
        let mut content = after.clone();
        content[zeroed..].fill(0);
        check(&content, &format!("zero from {zeroed}"));
    }
    check(&[&before[..], &[0x5a; 300]].concat(), "random bytes behind");
}

#[test]
fn a_confirmed_write_that_is_gone_is_damage() {
    let place = Place::new();
    let mut journal = place.open();
    journal.append(vec![place.vote(1, Subject::Notarize(X))]).unwrap();
    let before = std::fs::read(place.log()).unwrap();
    journal.append(vec![place.vote(2, Subject::Notarize(X))]).unwrap();
    let log = place.log();
    drop(journal);
    let whole = std::fs::read(&log).unwrap();
    let check = |content: Option<&[u8]>, expected: &str| {
        match content {
            Some(content) => std::fs::write(&log, content).unwrap(),
            None => std::fs::remove_file(&log).unwrap(),
        }
        let copied = tempfile::tempdir().unwrap();
        copy(place.path(), copied.path());
        // However often it is tried.
        for _ in 0..3 {
            let error = VoteJournal::open(copied.path(), place.genesis.chain()).err().unwrap();
            assert!(matches!(error, JournalError::Storage(StorageError::Damaged { .. })), "{error}");
            assert!(error.to_string().contains(expected), "{error}");
            assert!(error.to_string().contains("until it has a new vote key"), "{error}");
        }
    };
    check(Some(&before), "record group 2 was confirmed as written, but the journal ends with group 1");
    check(Some(&[]), "the journal ends with group 0");
    for place in (0..before.len()).step_by(3) {
        let mut flipped = whole.clone();
        flipped[place] ^= 4;
        check(Some(&flipped), "damaged");
    }
    check(None, "the journal ends with group 0");
}

#[test]
fn a_bit_flipped_before_the_end_is_damage_even_without_the_mark() {
    let place = Place::new();
    let mut journal = place.open();
    let mark = std::fs::read(place.path().join("vote-journal.mark")).unwrap();
    let mut last = 0;
    for view in 1..40 {
        last = std::fs::metadata(place.log()).unwrap().len() as usize;
        journal.append(vec![place.vote(view, Subject::Notarize(X))]).unwrap();
    }
    let log = place.log();
    drop(journal);
    std::fs::write(place.path().join("vote-journal.mark"), mark).unwrap();
    let whole = std::fs::read(&log).unwrap();
    for place_of_bit in (0..last).step_by(17) {
        let mut flipped = whole.clone();
        flipped[place_of_bit] ^= 1 << (place_of_bit % 8);
        std::fs::write(&log, flipped).unwrap();
        let error = VoteJournal::open(place.path(), place.genesis.chain()).err().unwrap();
        assert!(error.to_string().contains("is corrupt, although later records exist"), "{place_of_bit}: {error}");
    }
    std::fs::write(&log, whole).unwrap();
    assert_eq!(place.recovered(place.path()).promises.len(), 39);
}

#[test]
fn a_missing_swapped_or_second_journal_is_refused_with_instructions() {
    let place = Place::new();
    let chain = place.genesis.chain();
    let refused = |path: &Path| VoteJournal::open(path, chain).err().unwrap().to_string();
    let journal = place.open();
    assert!(refused(place.path()).contains("another process has this data directory open"));
    drop(journal);
    assert!(matches!(VoteJournal::create(place.path(), &vote_key(1)), Err(JournalError::Exists { .. })));

    let other = Place { directory: tempfile::tempdir().unwrap(), genesis: genesis(10) };
    assert!(matches!(VoteJournal::open(other.path(), chain), Err(JournalError::NeverMade { .. })));
    assert!(!VoteJournal::is_expected(other.path()));
    VoteJournal::create(other.path(), &vote_key(1)).unwrap();
    std::fs::rename(place.path().join("journal"), place.path().join("aside")).unwrap();
    assert!(VoteJournal::is_expected(place.path()));
    let message = refused(place.path());
    assert!(message.contains("is missing") && message.contains("until it has a new vote key"), "{message}");
    assert!(!place.path().join("journal").exists());
    copy(&other.path().join("journal"), &place.path().join("journal"));
    assert!(refused(place.path()).contains("vote key differs from the key in vote-journal.mark"));
    std::fs::remove_file(other.path().join("vote-journal.mark")).unwrap();
    assert!(refused(other.path()).contains("vote-journal.mark"));
}

#[test]
fn a_creation_that_was_interrupted_is_finished_or_begun_again() {
    let place = Place::new();
    let (journal, new) = (place.path().join("journal"), place.path().join("journal.new"));
    // Between the mark and the move.
    std::fs::rename(&journal, &new).unwrap();
    assert_eq!(place.open().vote_key().public(), vote_key(0).public());
    // Before the mark.
    std::fs::rename(&journal, &new).unwrap();
    std::fs::remove_file(place.path().join("vote-journal.mark")).unwrap();
    VoteJournal::create(place.path(), &vote_key(2)).unwrap();
    assert_eq!(place.open().vote_key().public(), vote_key(2).public());
}

#[test]
fn pruning_keeps_what_is_not_durable_or_not_attested_and_refuses_what_it_forgot() {
    let place = Place::new();
    let (store, _) = open(place.path(), &place.genesis);
    run_blocks(&store, &place.genesis, 8);
    store.save_attested(&attested(&set(&place.genesis), Height::new(5), X)).unwrap();
    let durable = store.sync().unwrap();
    let mut journal = place.open();
    let stop = StopReason::NewerStart { own: 1, newer: 9 };
    journal.append(vec![place.start(1, 1), place.start_record(3, 3), JournalRecord::Stopped(stop.clone())]).unwrap();
    for view in 1..=12 {
        journal.append(vec![place.vote(view, Subject::Notarize(X))]).unwrap();
    }
    for height in 1..=7 {
        journal.append(vec![place.attestation(height, X)]).unwrap();
    }
    journal.prune(&durable).unwrap();
    journal.prune(&durable).unwrap();
    let too_old = |journal: &mut VoteJournal, record| {
        assert!(matches!(journal.append(vec![record]), Err(JournalError::TooOld { .. })));
    };
    too_old(&mut journal, place.vote(7, Subject::Nullify));
    too_old(&mut journal, place.attestation(4, X));
    journal.append(vec![place.vote(8, Subject::Nullify), place.attestation(5, X)]).unwrap();
    drop(journal);
    let recovered = place.recovered(place.path());
    let starts =
        recovered.promises.iter().filter(|promise| matches!(promise, Promise::Start(_) | Promise::StartRecord(_)));
    assert_eq!(starts.count(), 2);
    assert_eq!(recovered.stopped, Some(stop));
    let views: Vec<u64> = recovered
        .promises
        .iter()
        .filter_map(|promise| match promise {
            Promise::Vote(vote) => Some(vote.view.get()),
            _ => None,
        })
        .collect();
    assert_eq!(views, [8, 9, 10, 11, 12, 8]);
    let mut journal = place.open();
    too_old(&mut journal, place.vote(7, Subject::Nullify));
    assert!(matches!(journal.append(vec![place.start_record(2, 3)]), Err(JournalError::Contradiction(_))));
    assert!(matches!(journal.append(vec![place.vote(9, Subject::Notarize(Y))]), Err(JournalError::Contradiction(_))));
}

/// One journal takes the place of another by four renames, and the process may be killed after each.
#[test]
fn a_node_that_is_killed_while_its_next_vote_key_takes_over_finishes_that_when_it_starts() {
    for done in 0..=4 {
        let place = Place::new();
        let (data, next) = (place.path(), next_journal_directory(place.path()));
        VoteJournal::create(&next, &vote_key(1)).unwrap();
        let retired = next.join("retired");
        let (mark, journal) = ("vote-journal.mark", "journal");
        let renames = [
            (data.join(mark), retired.join(mark)),
            (data.join(journal), retired.join(journal)),
            (next.join(journal), data.join("journal.new")),
            (next.join(mark), data.join(mark)),
        ];
        std::fs::create_dir(&retired).unwrap();
        renames.iter().take(done).for_each(|(from, to)| std::fs::rename(from, to).unwrap());
        VoteJournal::finish_succession(data).unwrap();
        let expected = vote_key(u8::from(done > 0)).public();
        assert_eq!(place.open().vote_key().public(), expected, "killed after {done} renames");
        assert!(!retired.exists(), "killed after {done} renames, the old key is still there");
        // Only one that never began is still to come.
        assert_eq!(VoteJournal::is_expected(&next), done == 0, "killed after {done} renames");
    }
}

use super::*;
use std::time::Instant;
use syndic_types::codec::{List, Text, Version};
use syndic_types::genesis::{Genesis, Parameters};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Height, Timestamp, Weight};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::{Validator, ValidatorSet, ValidatorSetContent};
use syndic_types::vote::{Attestation, AttestationVote};

const CODES: [&str; 4] = ["AA", "BB", "CC", "DD"];
/// Blocks of each epoch.
const BLOCKS: u64 = 10;

fn key(number: u64) -> SecretKey {
    let mut seed = [7; 32];
    seed[..8].copy_from_slice(&number.to_le_bytes());
    SecretKey::from_seed(&seed)
}

/// An epoch whose validators have these keys, and weigh 1 each.
fn epoch(genesis: &Genesis, number: u64, keys: &[SecretKey]) -> EpochInForce {
    let validators = CODES.iter().zip(keys).map(|(code, key)| Validator {
        institution: code.parse().unwrap(),
        vote_key: key.public(),
        weight: Weight::new(1),
        reveal: RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO },
        opened: 0,
    });
    let validators = ValidatorSetContent {
        version: Version,
        chain: genesis.chain(),
        epoch: Epoch::new(number),
        validators: List::try_from(validators.collect::<Vec<_>>()).unwrap(),
    };
    let terms = EpochTerms {
        version: Version,
        validators,
        authors: List::new(),
        jailed: List::new(),
        parameters: genesis.parameters,
        after: Height::new(number * BLOCKS),
        ends: Timestamp::new(number),
    };
    EpochInForce::of(terms).unwrap()
}

/// What three of an epoch's validators attest, each time others.
fn attested(by: &EpochInForce, keys: &[SecretKey], next: Option<&EpochInForce>) -> AttestationCertificate {
    let number = by.terms.epoch().get();
    let attestation = Attestation {
        version: Version,
        chain: by.set.chain(),
        epoch: by.terms.epoch(),
        height: Height::new((number + 1) * BLOCKS),
        block: Digest::ZERO,
        state_root: Digest::ZERO,
        receipts_root: Digest::ZERO,
        next_terms: next.map(|next| next.terms.digest()),
    };
    let signers = by.set.indices().zip(keys).filter(|(index, _)| u64::from(index.0) != number % 4);
    let votes: Vec<_> = signers.map(|(index, key)| AttestationVote::sign(attestation, index, &by.set, key)).collect();
    AttestationCertificate::collect(&by.set, &votes).unwrap().into_inner()
}

/// The terms and certificates of many epochs, without blocks.
struct Chain {
    store: ChainStore,
    /// A certificate of the last epoch.
    newest: AttestationCertificate,
    _directory: tempfile::TempDir,
}

impl Chain {
    /// `replaced` names the places at which new keys sit from an epoch on.
    fn new(epochs: u64, replaced: impl Fn(u64) -> Vec<usize>) -> Self {
        let genesis = Genesis {
            version: Version,
            name: Text::default(),
            created: Timestamp::new(1_764_000_000_000),
            parameters: Parameters::DEFAULT,
            institutions: List::new(),
            assets: List::new(),
            accounts: List::new(),
        };
        let directory = tempfile::tempdir().unwrap();
        let (store, _) = ChainStore::open(directory.path(), &genesis).unwrap();
        let mut fresh = (0..).map(key);
        let mut keys: Vec<SecretKey> = fresh.by_ref().take(CODES.len()).collect();
        let mut present = epoch(&genesis, 0, &keys);
        store.save_epoch(&present.terms).unwrap();
        for number in 1..=epochs {
            let mut next_keys = keys.clone();
            for place in replaced(number) {
                next_keys[place] = fresh.next().unwrap();
            }
            let next = epoch(&genesis, number, &next_keys);
            store.save_attested(&attested(&present, &keys, Some(&next))).unwrap();
            store.save_epoch(&next.terms).unwrap();
            (present, keys) = (next, next_keys);
        }
        Self { store, newest: attested(&present, &keys, None), _directory: directory }
    }

    fn set(&self, number: u64) -> ValidatorSet {
        self.store.epoch(Epoch::new(number)).unwrap().unwrap().set().unwrap()
    }

    fn way(&self, first: u64) -> Way {
        since(&self.store, Epoch::new(first), &self.newest, PROOF_BYTES_MAX).unwrap().unwrap()
    }
}

fn follow(trusted: ValidatorSet, way: &Way) -> ValidatorSet {
    way.steps.iter().fold(trusted, |trusted, step| step.follow(&trusted).unwrap())
}

#[test]
fn ten_thousand_epochs_cost_what_their_changes_of_the_set_cost() {
    // One validator of four is another one every 500 epochs.
    let (epochs, every) = (10_000, 500);
    let replaced = |number: u64| match number.is_multiple_of(every) {
        true => vec![(number / every % 4) as usize],
        false => Vec::new(),
    };
    let chain = Chain::new(epochs, replaced);
    let (changes, begun) = ((epochs / every) as usize, Instant::now());
    let way = chain.way(0);
    let (found, begun) = (begun.elapsed(), Instant::now());
    assert_eq!(follow(chain.set(0), &way), chain.set(epochs));
    let bytes: usize = way.steps.iter().map(codec::encoded_length).sum();
    println!("{} steps, {bytes} bytes, found in {found:?}, checked in {:?}", way.steps.len(), begun.elapsed());
    assert!(way.is_whole && way.steps.len() <= 2 * changes + 1, "{}", way.steps.len());
    assert!(bytes < way.steps.len() * 1024, "{bytes}");

    // Whoever trusts a later epoch has less to follow; nothing, if it is the last one.
    for first in [1, 499, 500, 7_777, 9_999, epochs] {
        let shorter = chain.way(first);
        assert!(shorter.steps.len() <= 2 * (changes - (first / every) as usize) + 1, "{first}");
        assert_eq!(follow(chain.set(first), &shorter), chain.set(epochs), "{first}");
    }
    let last = LastWay::default();
    let known = [0, 0, 7_777].map(|first| last.since(&chain.store, Epoch::new(first), &chain.newest).unwrap().unwrap());
    assert_eq!(known, [way.clone(), way, chain.way(7_777)]);
}

#[test]
fn a_way_that_is_too_long_for_a_proof_is_followed_in_pieces() {
    // Nobody stays for two epochs: each of them is a step.
    let epochs = 1_500;
    let chain = Chain::new(epochs, |_| vec![0, 1, 2, 3]);
    let (mut trusted, mut pieces) = (chain.set(0), Vec::new());
    loop {
        let way = chain.way(trusted.epoch().get());
        trusted = follow(trusted, &way);
        pieces.push(way.steps.len());
        if way.is_whole {
            break;
        }
    }
    assert_eq!((trusted, pieces), (chain.set(epochs), vec![EPOCH_STEPS_MAX, 1_500 - EPOCH_STEPS_MAX]));
    // Nor do more bytes come at once than were asked for.
    let few = since(&chain.store, Epoch::ZERO, &chain.newest, 10_000).unwrap().unwrap();
    assert!(!few.is_whole && !few.steps.is_empty());
    assert!(few.steps.iter().map(codec::encoded_length).sum::<usize>() <= 10_000);
    // The same of steps that came with a snapshot, which may have more.
    let begun = Way { steps: chain.way(0).steps, is_whole: true };
    assert_eq!(begun.clone().cut(PROOF_BYTES_MAX), begun);
    assert_eq!(begun.cut(10_000), few);
}

#[test]
fn without_a_certificate_on_the_way_there_is_none() {
    let chain = Chain::new(9, |_| vec![0, 1, 2, 3]);
    let beyond = AttestationCertificate {
        attestation: Attestation { epoch: Epoch::new(12), ..chain.newest.attestation },
        ..chain.newest.clone()
    };
    assert_eq!(since(&chain.store, Epoch::ZERO, &beyond, PROOF_BYTES_MAX).unwrap(), None);
    // Nobody is led back.
    let early = chain.store.attested(Height::new(3 * BLOCKS)).unwrap().unwrap();
    assert_eq!(since(&chain.store, Epoch::new(5), &early, PROOF_BYTES_MAX).unwrap(), None);
}

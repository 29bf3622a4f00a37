//! The validators of a simulated chain: fixed keys, weights of the schedule.

use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock};
use syndic_types::account::KeySet;
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::asset::AssetCode;
use syndic_types::codec::{List, Text, Version};
use syndic_types::genesis::{Candidate, ChainId, Parameters};
use syndic_types::governance::Admission;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp, Weight};
use syndic_types::reveal::RevealChain;
use syndic_types::signature::{PublicKey, SecretKey, Signature};
use syndic_types::validator_set::{Validator, ValidatorSet, ValidatorSetContent};

/// The most validators of a schedule.
pub const VALIDATORS_MAX: usize = 10;
/// The most validators of a network without faults.
pub const LARGE_SET_MAX: usize = 128;
/// When simulated time begins.
pub const BEGIN: Timestamp = Timestamp::new(1_700_000_000_000);
/// How many turns a reveal chain lasts that is registered on the way.
const LINKS: u32 = 1 << 12;

/// The secret key of one kind at a place.
fn key(kind: u8, place: usize) -> SecretKey {
    let mut seed = [kind + place.min(VALIDATORS_MAX) as u8; 32];
    if place >= VALIDATORS_MAX {
        seed[0] = place as u8;
        seed[1] = 0;
    }
    SecretKey::from_seed(&seed)
}

/// Vote key and reveal chain of each possible validator, made once.
pub fn keys() -> &'static [(SecretKey, RevealChain)] {
    static KEYS: OnceLock<Vec<(SecretKey, RevealChain)>> = OnceLock::new();
    let of_place = |place| {
        // A member of a large set rarely leads.
        let (key, links) = (key(1, place), if place < VALIDATORS_MAX { 1 << 14 } else { 1 << 7 });
        let reveal = RevealChain::of_vote_key(&key, Epoch::ZERO, links);
        (key, reveal)
    };
    KEYS.get_or_init(|| (0..LARGE_SET_MAX).map(of_place).collect())
}

/// The two vote keys between which a validator changes: that of the genesis, and another.
pub fn vote_keys(validator: usize) -> [&'static SecretKey; 2] {
    static OTHERS: OnceLock<Vec<SecretKey>> = OnceLock::new();
    let others = OTHERS.get_or_init(|| (0..LARGE_SET_MAX).map(|place| key(51, place)).collect());
    [&keys()[validator].0, &others[validator]]
}

/// The key that votes for a seat.
pub fn vote_key(seat: &Validator) -> &'static SecretKey {
    let [first, other] = vote_keys(validator_of(seat.institution));
    if seat.vote_key == other.public() { other } else { first }
}

/// The reveal chain that a validator registers in an epoch, made once for all schedules.
///
/// # Panics
/// There is no such validator.
pub fn reveal(validator: usize, epoch: Epoch) -> RevealChain {
    static CHAINS: Mutex<BTreeMap<(usize, Epoch), RevealChain>> = Mutex::new(BTreeMap::new());
    let (vote_key, first) = &keys()[validator];
    if epoch == Epoch::ZERO {
        return first.clone();
    }
    let new = || RevealChain::of_vote_key(vote_key, epoch, LINKS);
    CHAINS.lock().unwrap().entry((validator, epoch)).or_insert_with(new).clone()
}

/// Operator key and node key of each institution.
pub fn institution_keys() -> &'static [(PublicKey, PublicKey)] {
    static KEYS: OnceLock<Vec<(PublicKey, PublicKey)>> = OnceLock::new();
    KEYS.get_or_init(|| (0..LARGE_SET_MAX).map(|place| (key(101, place).public(), key(201, place).public())).collect())
}

/// The key under which an institution's second machine connects.
pub fn link_key(validator: usize) -> SecretKey {
    key(151, validator)
}

/// The signature of an institution's operator.
pub fn signed_by_operator(code: InstitutionCode, digest: &Digest) -> (PublicKey, Signature) {
    let key = key(101, validator_of(code));
    (key.public(), key.sign_digest(digest))
}

/// The institution at a place as it asks to be let in.
pub fn admission(place: usize, stake: u64) -> Admission {
    let ((vote_key, reveal), (operator, node_key)) = (&keys()[place], institution_keys()[place]);
    Admission {
        institution: code(place),
        name: Text::default(),
        operator: KeySet::single(operator),
        node_key: Some(node_key),
        candidate: Some(Candidate { vote_key: vote_key.public(), reveal: reveal.anchor() }),
        stake: Weight::new(stake),
    }
}

/// How many customer accounts there are, all at the first institution.
pub const CUSTOMERS: usize = 3;
/// What each has at the genesis, in minor units.
pub const OPENING_BALANCE: u64 = 1000;
/// All the money that there is.
pub const SUPPLY: u64 = OPENING_BALANCE * CUSTOMERS as u64;

/// The account of a customer.
///
/// # Panics
/// Its number has more than 20 digits.
pub fn account(customer: usize) -> AccountId {
    AccountId { institution: code(0), number: AccountNumber::parse(&(customer + 1).to_string()).unwrap() }
}

/// The key of every customer.
pub fn customer_key() -> PublicKey {
    institution_keys()[0].1
}

/// The only asset.
///
/// # Panics
/// Its code is malformed.
pub fn currency() -> AssetCode {
    "EUR".parse().unwrap()
}

/// The chain of all simulations.
pub const fn chain() -> ChainId {
    ChainId(Digest::from_bytes([7; 32]))
}

/// The code of the institution at a place: AA, BB and so on to ZZ, then ZZAA, ZZAB and so on.
///
/// # Panics
/// There are 702.
pub fn code(place: usize) -> InstitutionCode {
    let letter = |number: usize| b'A' + number as u8;
    let (letters, length) = match place.checked_sub(26) {
        None => ([letter(place); 4], 2),
        Some(further) => ([b'Z', b'Z', letter(further / 26), letter(further % 26)], 4),
    };
    std::str::from_utf8(&letters[..length]).unwrap().parse().unwrap()
}

/// The validator of an institution: the place that its code stands for.
///
/// # Panics
/// It is no code of [`code`].
pub fn validator_of(code: InstitutionCode) -> usize {
    let number = |letter: u8| usize::from(letter - b'A');
    match *code.as_str().as_bytes() {
        [_, _, high, low] => 26 + 26 * number(high) + number(low),
        ref letters => number(letters[0]),
    }
}

/// A set with these weights.
pub fn set(weights: &[u64]) -> ValidatorSet {
    let validators = weights.iter().zip(keys()).enumerate().map(|(place, (weight, (key, reveal)))| Validator {
        institution: code(place),
        vote_key: key.public(),
        weight: Weight::new(*weight),
        reveal: reveal.anchor(),
        opened: 0,
    });
    let validators = List::try_from(validators.collect::<Vec<_>>()).unwrap();
    ValidatorSet::new(ValidatorSetContent { version: Version, chain: chain(), epoch: Epoch::ZERO, validators }).unwrap()
}

/// Parameters that make simulated minutes of real hours.
pub const PARAMETERS: Parameters = Parameters {
    epoch_length: 0,
    leader_timeout: 400,
    leader_timeout_short: 100,
    leader_timeout_max: 3_200,
    idle_interval: 2_000,
    clock_drift_max: 500,
    clock_lag_max: 10_000,
    execution_lag_max: 16,
    block_batches_max: 8,
    // Any institution's stake decides alone: how votes are counted is the ledger's own affair.
    approval_share: 1,
    protocol: 1,
    ..Parameters::DEFAULT
};

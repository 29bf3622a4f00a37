//! The families that were added after release 0.1.0, except holds, in one world with transfers, mints, burns, freezes,
//! closings and key changes.
//!
//! Each file in `combined/` has the reference model of a family and the generator of its instructions. The model reads
//! the fields of instructions, and uses hashes only as names. It calls no rule of the ledger or of its types.
//!
//! The model has the rules of protocol 3. `guarantees` runs the same generators under the newest protocol.
//!
//! `SYNDIC_INSTRUCTIONS` sets the length of the run, and `PROPTEST_RNG_SEED` its seed, which is otherwise random.

mod agreement;
mod book;
mod calendar;
mod chain;
mod contract;
mod dice;
mod distribution;
mod fx;
mod guarantees;
mod keys;
mod kinds;
mod mandate;
mod model;
mod payments;
mod payout;
mod policy;
mod program;
mod registers;
mod settlement;

use crate::world::{START, key, key_set};
use calendar::{DAY, HOUR};
use dice::Dice;
use model::Model;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, RandomState};
use std::rc::Rc;
use syndic_types::account::{AccountId, FreezeGrade, KeySet};
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::calendar::Period;
use syndic_types::codec::{List, Text};
use syndic_types::families;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction as Any, Order, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::PublicKey;

/// A result of the model. The error is the code of the refusal.
type Verdict<T = ()> = Result<T, &'static str>;

fn refuse_if(is_so: bool, code: &'static str) -> Verdict {
    if is_so { Err(code) } else { Ok(()) }
}

fn text<const MAX: usize>(text: &str) -> Text<MAX> {
    text.parse().unwrap()
}

fn list<T, const MAX: usize>(items: impl IntoIterator<Item = T>) -> List<T, MAX> {
    List::try_from(items.into_iter().collect::<Vec<_>>()).unwrap()
}

fn has_repeats<T: PartialEq>(items: &[T]) -> bool {
    (0..items.len()).any(|place| items[..place].contains(&items[place]))
}

/// Each of the three institutions has three accounts, of which the last starts empty. The tenth account does not exist.
const ACCOUNTS: u64 = 10;

fn institution(number: u64) -> InstitutionCode {
    ["AA", "BB", "CC", "DD"][number as usize].parse().unwrap()
}

fn account(number: u64) -> AccountId {
    AccountId { institution: institution(number / 3 % 3), number: (number + 1).into() }
}

/// The keys of an account in one of three generations. Accounts 1 and 4 need two of three, and generations overlap.
fn account_keys(number: u64, generation: u64) -> KeySet {
    let first = (number * 9 + generation) as u8;
    if number == 1 || number == 4 { key_set(2, &[first, first + 1, first + 2]) } else { key_set(1, &[first]) }
}

fn operator_keys(code: InstitutionCode) -> KeySet {
    key_set(1, &[100 + code.as_str().as_bytes()[0] - b'A'])
}

/// The genesis has two currencies and a voucher. Each program creates a currency, two kinds of points and a security
/// with random policies, and some create the last asset.
const ASSETS: [&str; 8] = ["EUR", "USD", "VOU", "CHF", "PTS", "MILES", "BOND", "NEW"];
const EUR: u64 = 0;
const USD: u64 = 1;
const VOU: u64 = 2;
const CHF: u64 = 3;
const PTS: u64 = 4;
const MILES: u64 = 5;
const BOND: u64 = 6;
const NEW: u64 = 7;

fn asset(number: u64) -> AssetCode {
    ASSETS[number as usize].parse().unwrap()
}

fn setting(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |value| value.parse().unwrap())
}

#[test]
fn all_families_together_do_what_the_model_does() {
    let wanted = setting("SYNDIC_INSTRUCTIONS", 40_000);
    let seed = setting("PROPTEST_RNG_SEED", RandomState::new().hash_one(()));
    println!("PROPTEST_RNG_SEED={seed}");
    let (mut tally, seeds) = (kinds::Tally::default(), Dice::new(seed));
    let (mut instructions, mut programs) = (0, 0);
    // A short run can miss a rare outcome by chance, so it goes on for a while until it has seen all.
    while instructions < wanted || instructions < 200_000 && !tally.gaps().is_empty() {
        instructions += program::run(seeds.below(u64::MAX), &mut tally);
        programs += 1;
    }
    println!("{tally}");
    println!("{instructions} random instructions in {programs} programs agree with the model (seed {seed})");
    assert_eq!(tally.gaps(), Vec::<String>::new());
}

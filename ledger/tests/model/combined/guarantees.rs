//! What users are promised, checked on random programs that run on the ledger alone.
//!
//! Each of the seven guarantees has a checker. A checker sees transactions, payments and the state before and after,
//! and tries further transactions on a copy. It knows what an instruction shows its signer, not how a family decides.
//! Guarantee 1 has five parts: `bounded_authority`, `signatures`, `schedules`, `payouts` and `dated_keys`.
//!
//! `coverage` derives from the wire schema what a run must apply, so a new instruction or permission needs a generator.
//!
//! `SYNDIC_GUARANTEE_PROGRAMS` sets the length of a run, and `PROPTEST_RNG_SEED` its seed, which is otherwise random.

/// Collects something of each entry of an added family whose key and state match a pattern.
macro_rules! select {
    ($ledger:expr, $Family:ident, $pattern:pat $(if $guard:expr)? => $result:expr) => {{
        let mut found = Vec::new();
        for (key, value) in $ledger.stored() {
            if let (StateKey::$Family(key), StateValue::$Family(state)) = (key, value)
                && let Some($pattern) = Some((key, &**state))
                $(&& $guard)?
            {
                found.push($result);
            }
        }
        found
    }};
}

mod bounded_authority;
mod bundles;
mod completion;
mod coverage;
mod dated_keys;
mod delegation;
mod deposits;
mod exchanges;
mod faults;
mod findings;
mod generators;
mod ledger;
mod members;
mod names;
mod orders;
mod payouts;
mod permissions;
mod record;
mod remedies;
mod restrictions;
mod retail;
mod returns;
mod run;
mod scenes;
mod schedules;
mod signatures;
mod stranding;

use super::*;
use coverage::Coverage;
use findings::{Findings, Guarantee};
use ledger::{Ledger, Sent, Step};
use syndic_types::families::restricted_key::Permission;
use syndic_types::families::{
    agreement, alias, approval, approvals, authority, card, contract, direct, distribution, entitlement, firm_quote,
    fx, hold, interbank, key_recovery, mandate, payment_order, payment_return, payout, policy, restricted_key, rights,
    settlement, standing_order,
};
use syndic_types::governance::Change;
use syndic_types::instruction::{FamilyInstruction as Family, Transfer, TransferAmount};
use syndic_types::payment_record::{Payment, PaymentKind};
use syndic_types::protocol::PROTOCOL_NEWEST;
use syndic_types::state::{StateKey, StateValue};

fn pay(from: AccountId, to: AccountId, asset: AssetCode, amount: Amount) -> Any {
    Any::Transfer(payments::transfer(from, to, asset, amount))
}

fn mint(to: AccountId, asset: AssetCode, amount: u64) -> Any {
    Any::AssetMint { asset, to, amount: Amount::new(amount) }
}

fn pause(asset: AssetCode, is_paused: bool) -> Any {
    policy::Instruction::Pause { asset, is_paused }.into()
}

/// The first institution has enough stake to decide alone.
fn decide(changes: Vec<Change>) -> Any {
    Any::Propose { by: institution(0), changes: list(changes), reason: text("") }
}

fn seeds() -> Dice {
    let seed = setting("PROPTEST_RNG_SEED", RandomState::new().hash_one(()));
    println!("PROPTEST_RNG_SEED={seed}");
    Dice::new(seed)
}

#[test]
fn the_newest_protocol_keeps_every_guarantee() {
    let (wanted, seeds) = (setting("SYNDIC_GUARANTEE_PROGRAMS", 20), seeds());
    let (findings, mut coverage, mut programs) = (Rc::new(Findings::default()), Coverage::default(), 0);
    // A short run can miss a rare instruction by chance, so it goes on for a while until it has seen all.
    while programs < wanted || programs < 400 && !coverage.gaps().is_empty() {
        run::program(seeds.below(u64::MAX), [PROTOCOL_NEWEST; 2], &findings, &mut coverage);
        programs += 1;
    }
    println!("{programs} programs applied these kinds:\n{coverage}");
    findings.assert_none(|_| true);
    assert_eq!(coverage.gaps(), Vec::<&str>::new(), "these were never applied: each needs a generator");
}

#[test]
fn each_checker_finds_a_fault_of_protocol_3() {
    let findings = Rc::new(Findings::default());
    let silent = || Guarantee::SEVEN.into_iter().filter(|each| findings.example(*each).is_none()).collect::<Vec<_>>();
    for seed in (0..100).take_while(|_| !silent().is_empty()) {
        run::program(seed, [3, 3], &findings, &mut Coverage::default());
    }
    for example in Guarantee::SEVEN.into_iter().filter_map(|each| findings.example(each)) {
        println!("{example}");
    }
    findings.assert_none(|guarantee| guarantee == Guarantee::SoundBooks);
    assert_eq!(silent(), Vec::<Guarantee>::new(), "these checkers found nothing");
}

#[test]
fn nothing_of_protocol_3_is_stranded_after_the_upgrade() {
    let (wanted, seeds) = (setting("SYNDIC_GUARANTEE_PROGRAMS", 20).div_ceil(2), seeds());
    let findings = Rc::new(Findings::default());
    for _ in 0..wanted {
        run::program(seeds.below(u64::MAX), [3, PROTOCOL_NEWEST], &findings, &mut Coverage::default());
    }
    findings.assert_none(|guarantee| matches!(guarantee, Guarantee::SoundBooks | Guarantee::NothingIsStranded));
}

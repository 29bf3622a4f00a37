//! Random programs on the ledger and on a reference model: both must say the same, and after every block the
//! audit is clean, the postings replayed alone give the balances, every required signature is required and no
//! other matters.
//!
//! Accounts and assets are few, so that payer and payee are often the same; times jump to deadlines, a
//! millisecond before them, and a millisecond after.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test stops at the first surprise")]

mod auctions;
mod authority;
mod combined;
mod consortium;
mod endings;
#[path = "../../src/testing/filtering.rs"]
mod filtering;
mod gifts;
mod hold;
mod metamorphic;
mod offers;
mod passes;
mod reference;
mod requests;
mod set_aside;
mod vouchers;
mod world;

use proptest::collection::vec;
use proptest::prelude::*;
use set_aside::{any_auction, any_gift, any_offer, any_request, any_usable_terms, any_voucher};
use syndic_ledger::{Effects, KeyGroup, StateRead, Unreadable, execute};
use syndic_types::account::{FreezeGrade, KeySet};
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::codec::List;
use syndic_types::evidence::{Accusation, Testimony};
use syndic_types::genesis::{Candidate, Parameters};
use syndic_types::gift::Receiver;
use syndic_types::governance::{Admission, Change, ProposalNumber};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{self, Instruction, Requirement, Share, SplitPart, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Epoch, Timestamp, View, Weight};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::Signature;
use syndic_types::vote::Subject;
use world::{
    ACCOUNTS, Advance, Division, Order, Program, RETENTION, START, Signers, Submission, World, account, account_keys,
    asset, author, document, genesis, key, key_set,
};

fn any_amount() -> impl Strategy<Value = Amount> {
    prop_oneof![2 => Just(0u64), 12 => 1u64..60, 4 => 60u64..1100, 1 => Just(u64::MAX), 1 => Just(u64::MAX - 1)]
        .prop_map(Amount::new)
}

fn any_asset() -> impl Strategy<Value = u8> {
    prop_oneof![16 => Just(0u8), 10 => Just(1u8), 2 => Just(2u8), 1 => Just(3u8)]
}

fn any_grade() -> impl Strategy<Value = FreezeGrade> {
    prop_oneof![Just(FreezeGrade::HoldNew), Just(FreezeGrade::HoldAll)]
}

fn any_keys(number: u8) -> impl Strategy<Value = KeySet> {
    (0u8..3, 0u8..12).prop_map(move |(generation, fault)| {
        let keys = account_keys(number, generation);
        match fault {
            0 => KeySet { threshold: 0, ..keys },
            1 => KeySet { threshold: 4, ..keys },
            _ => keys,
        }
    })
}

fn any_transfer() -> impl Strategy<Value = Transfer> {
    let amount = prop_oneof![
        6 => any_amount().prop_map(TransferAmount::Exact),
        2 => (any_amount(), any_amount()).prop_map(|(min, max)| TransferAmount::UpTo { min, max }),
        2 => any_amount().prop_map(TransferAmount::AllBut),
    ];
    let order = prop_oneof![3 => Just(None), 2 => (0u8..3).prop_map(Some)];
    (0..ACCOUNTS, 0..ACCOUNTS, any_asset(), amount, order).prop_map(|(from, to, number, amount, order)| Transfer {
        from: account(from),
        to: account(to),
        asset: asset(number),
        amount,
        order: order
            .map(|id| instruction::Order { run: "2026-11".parse().unwrap(), id: id.to_string().parse().unwrap() }),
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    })
}

fn any_split() -> impl Strategy<Value = Instruction> {
    let share = prop_oneof![
        3 => (0u64..30).prop_map(|units| Share::Exact(Amount::new(units))),
        6 => prop_oneof![Just(5000u16), Just(3333), Just(3334), Just(2500), Just(10_000), Just(1)].prop_map(Share::BasisPoints),
        4 => Just(Share::Rest),
    ];
    let part = (0..ACCOUNTS, share).prop_map(|(to, share)| SplitPart { to: account(to), share });
    (0..ACCOUNTS, any_asset(), any_amount(), vec(part, 0..4)).prop_map(|(from, number, amount, parts)| {
        Instruction::Split { from: account(from), asset: asset(number), amount, parts: List::try_from(parts).unwrap() }
    })
}

fn any_account_instruction() -> impl Strategy<Value = Instruction> {
    let owned = |number: u8| any_keys(number).prop_map(move |keys| (account(number), keys));
    prop_oneof![
        2 => (0..ACCOUNTS).prop_flat_map(owned).prop_map(|(account, keys)| Instruction::AccountOpen { account, keys, label: "new".parse().unwrap() }),
        2 => Just(5u8).prop_flat_map(owned).prop_map(|(account, keys)| Instruction::AccountOpen { account, keys, label: "new".parse().unwrap() }),
        2 => (0..ACCOUNTS).prop_flat_map(owned).prop_map(|(account, keys)| Instruction::AccountSetKeys { account, keys }),
        2 => (0..ACCOUNTS, any_grade()).prop_map(|(number, grade)| Instruction::AccountFreeze { account: account(number), grade, reason: "order".parse().unwrap() }),
        3 => (0..ACCOUNTS).prop_map(|number| Instruction::AccountUnfreeze { account: account(number) }),
        1 => (0..ACCOUNTS).prop_map(|number| Instruction::AccountClose { account: account(number) }),
        1 => (0..ACCOUNTS).prop_map(|number| Instruction::AccountLabel { account: account(number), label: "named".parse().unwrap() }),
    ]
}

fn any_asset_instruction() -> impl Strategy<Value = Instruction> {
    prop_oneof![
        2 => (0u8..3, 1u8..15, any::<bool>()).prop_map(|(number, decimals, freeze)| Instruction::AssetCreate {
            asset: asset(number),
            issuer: "BK".parse().unwrap(),
            kind: AssetKind::Points,
            decimals,
            name: "new".parse().unwrap(),
            supply_max: Some(Amount::new(500)),
            powers: Powers { freeze: if freeze { Power::Now } else { Power::Never } },
        }),
        4 => (any_asset(), 0..ACCOUNTS, any_amount()).prop_map(|(number, to, amount)| Instruction::AssetMint { asset: asset(number), to: account(to), amount }),
        3 => (any_asset(), 0..ACCOUNTS, any_amount()).prop_map(|(number, from, amount)| Instruction::AssetBurn { asset: asset(number), from: account(from), amount }),
        2 => (any_asset(), 0..ACCOUNTS, any_grade()).prop_map(|(number, of, grade)| Instruction::AssetFreezeHolder { asset: asset(number), account: account(of), grade: Some(grade) }),
        3 => (any_asset(), 0..ACCOUNTS).prop_map(|(number, of)| Instruction::AssetFreezeHolder { asset: asset(number), account: account(of), grade: None }),
    ]
}

fn any_requirement() -> impl Strategy<Value = Requirement> {
    let balance = || (0..ACCOUNTS, any_asset(), any_amount());
    prop_oneof![
        balance().prop_map(|(of, number, amount)| Requirement::BalanceAtLeast {
            account: account(of),
            asset: asset(number),
            amount
        }),
        balance().prop_map(|(of, number, amount)| Requirement::BalanceAtMost {
            account: account(of),
            asset: asset(number),
            amount
        }),
        (0..ACCOUNTS).prop_map(|of| Requirement::AccountActive { account: account(of) }),
        (any_asset(), prop_oneof![Just(500u64), Just(250u64), 0u64..600])
            .prop_map(|(number, amount)| Requirement::SupplyIs { asset: asset(number), amount: Amount::new(amount) }),
    ]
}

fn any_record() -> impl Strategy<Value = Instruction> {
    let topic = || "contract".parse().unwrap();
    prop_oneof![
        (0..=ACCOUNTS, 0u8..4, proptest::option::of(0u8..4)).prop_map(move |(by, number, earlier)| {
            Instruction::RecordPut {
                by: author(by),
                document: document(number),
                topic: topic(),
                supersedes: earlier.map(document),
            }
        }),
        (0..=ACCOUNTS, 0u8..4, 0u64..3).prop_map(move |(by, number, count)| Instruction::RecordBatch {
            by: author(by),
            root: document(number),
            count,
            topic: topic()
        }),
    ]
}

fn any_delegation() -> impl Strategy<Value = Instruction> {
    let code = |is_candidate: bool| if is_candidate { "YZ" } else { "BK" }.parse().unwrap();
    // One name only, since other names may have another order.
    let approvals = (prop_oneof![4 => Just(true), 1 => Just(false)], 0usize..3);
    (any::<bool>(), approvals).prop_map(move |(by, (approved, times))| Instruction::Delegate {
        by: code(by),
        approvals: List::try_from(vec![code(approved); times]).unwrap(),
    })
}

/// Two institutions, one of which stands; NW may be admitted, ZZ never is.
fn any_code() -> impl Strategy<Value = InstitutionCode> {
    prop_oneof![6 => Just("YZ"), 6 => Just("BK"), 2 => Just("NW"), 1 => Just("ZZ")]
        .prop_map(|code| code.parse().unwrap())
}

fn any_candidate() -> impl Strategy<Value = Candidate> {
    (prop_oneof![3 => 202u8..206, 1 => Just(200u8)], 1u32..3).prop_map(|(number, links)| Candidate {
        vote_key: key(number),
        reveal: RevealAnchor { anchor: Digest::ZERO, links, epoch: Epoch::ZERO },
    })
}

fn any_change() -> impl Strategy<Value = Change> {
    let admission = |(candidate, stake): (Option<Candidate>, u64)| Admission {
        institution: "NW".parse().unwrap(),
        name: "new".parse().unwrap(),
        operator: key_set(1, &[110]),
        node_key: Some(key(210)),
        candidate,
        stake: Weight::new(stake),
    };
    let parameters = |idle_interval| Parameters { idle_interval, ..genesis(START).parameters };
    prop_oneof![
        6 => (any_code(), 1u64..4).prop_map(|(institution, stake)| Change::SetStake { institution, stake: Weight::new(stake) }),
        3 => any_code().prop_map(|institution| Change::Suspend { institution }),
        2 => any_code().prop_map(|institution| Change::Reinstate { institution }),
        1 => Just(Change::Remove { institution: "NW".parse().unwrap() }),
        8 => (proptest::option::of(any_candidate()), 1u64..4).prop_map(admission).prop_map(|admission| Change::Admit(Box::new(admission))),
        2 => (any_code(), proptest::option::of(200u8..213)).prop_map(|(institution, number)| Change::SetNodeKey { institution, node_key: number.map(key) }),
        1 => any_code().prop_map(|institution| Change::SetOperatorKeys { institution, operator: key_set(1, &[111]) }),
        2 => prop_oneof![Just(10_000u64), Just(9_000), Just(1)].prop_map(move |idle| Change::SetParameters(Box::new(parameters(idle)))),
    ]
}

fn any_governance() -> impl Strategy<Value = Instruction> {
    prop_oneof![
        4 => (any_code(), vec(any_change(), 0..3)).prop_map(|(by, changes)| Instruction::Propose { by, changes: List::try_from(changes).unwrap(), reason: "why".parse().unwrap() }),
        6 => (any_code(), 0u64..5, prop_oneof![4 => Just(true), 1 => Just(false)]).prop_map(|(by, number, approves)| Instruction::Vote { by, proposal: ProposalNumber(number), approves }),
        2 => (any_code(), proptest::option::of(any_candidate())).prop_map(|(by, candidate)| Instruction::Stand { by, candidate }),
        2 => (any_code(), any_candidate(), 0u32..5).prop_map(|(by, candidate, links)| Instruction::Ready { by, protocol: 1, reveal: RevealAnchor { links, ..candidate.reveal } }),
        1 => any_code().prop_map(|by| Instruction::Unjail { by }),
        1 => any_code().prop_map(|accused| {
            let vote = Testimony::Vote { subject: Subject::Nullify, signature: Signature::Ed25519([0; 64]) };
            Instruction::Accuse(Box::new(Accusation { accused, set: Digest::ZERO, view: View::ZERO, first: vote.clone(), second: vote }))
        }),
    ]
}

fn any_order() -> impl Strategy<Value = Order> {
    let lasting = prop_oneof![Just(0u64), Just(1), 2u64..RETENTION, Just(RETENTION), Just(RETENTION + 1)];
    prop_oneof![
        12 => any_transfer().prop_map(|transfer| Order::Plain(Instruction::Transfer(transfer))),
        4 => (any_transfer(), lasting).prop_map(|(transfer, lasting)| Order::Refundable(transfer, lasting)),
        4 => (any::<prop::sample::Index>(), 0u64..40, prop_oneof![8 => Just(1u32), 1 => Just(0u32), 1 => Just(2u32)])
            .prop_map(|(which, amount, sequence)| Order::Refund { which: which.index(64), amount, sequence }),
        4 => any_split().prop_map(Order::Plain),
        4 => any_account_instruction().prop_map(Order::Plain),
        5 => any_asset_instruction().prop_map(Order::Plain),
        2 => any_requirement().prop_map(|requirement| Order::Plain(Instruction::Require(requirement))),
        1 => (98u64..103, 98u64..103).prop_map(|(from, until)| Order::RequireTime(from, until)),
        2 => any_record().prop_map(Order::Plain),
        1 => any_delegation().prop_map(Order::Plain),
        6 => any_governance().prop_map(Order::Plain),
        4 => any_gift(),
        5 => any_offer(),
        5 => any_voucher(),
        3 => any_auction(),
        3 => any_request(),
    ]
}

/// Most orders of a program are of one family, so that they meet (Groce et al., "Swarm Testing", 2012).
fn any_order_about(family: u8) -> BoxedStrategy<Order> {
    let own = match family {
        0 => any_gift().boxed(),
        1 => any_offer().boxed(),
        2 => any_voucher().boxed(),
        3 => any_governance().prop_map(Order::Plain).boxed(),
        4 => any_account_instruction().prop_map(Order::Plain).boxed(),
        5 => any_auction().boxed(),
        6 => any_request().boxed(),
        _ => return any_order().boxed(),
    };
    prop_oneof![2 => own, 1 => any_order()].boxed()
}

fn any_submission(family: u8) -> impl Strategy<Value = Submission> {
    let signers = prop_oneof![8 => Just(Signers::Exact), 1 => (0usize..4).prop_map(Signers::Without), 1 => (0u8..60).prop_map(Signers::With)];
    let validity =
        prop_oneof![10 => Just(60_000u64), 1 => Just(0u64), 1 => Just(1), 1 => Just(3_600_000), 1 => Just(3_600_001)];
    // What fails undoes all before it: most have one instruction.
    let orders = prop_oneof![3 => vec(any_order_about(family), 1), 1 => vec(any_order_about(family), 1..4)];
    let fresh = (orders, signers, validity).prop_map(|(orders, signers, validity)| Submission::Fresh {
        orders,
        signers,
        validity,
    });
    prop_oneof![10 => fresh, 1 => (0usize..64).prop_map(Submission::Resent), 1 => (0usize..64).prop_map(Submission::Resigned)]
}

fn any_program() -> impl Strategy<Value = Program> {
    // Vouchers have most to say, and need most to come together.
    prop_oneof![10 => 0u8..10, 4 => Just(2u8)].prop_flat_map(any_program_about)
}

fn any_program_about(family: u8) -> impl Strategy<Value = Program> {
    let advance = prop_oneof![
        12 => (1u64..2000).prop_map(Advance::By),
        1 => prop_oneof![Just(60_000u64), Just(RETENTION), Just(3_600_000), Just(7_200_000)].prop_map(Advance::By),
        4 => (0usize..64, 0u64..3).prop_map(|(which, offset)| Advance::ToDeadline(which, offset)),
    ];
    let steps = vec((advance, vec(any_submission(family), 0..5)), 1..24);
    // Terms come before the first unit, so that many programs begin with them.
    let share = if family == 2 { 0.9 } else { 0.2 };
    // A bid is revealed only if bidder, amount and time all fit, which independent orders almost never do.
    let bid = proptest::option::weighted(if family == 5 { 0.2 } else { 0.01 }, (0u8..3, 10u64..40));
    (proptest::option::weighted(share, any_usable_terms()), bid, steps).prop_map(|(terms, bid, mut steps)| {
        if let Some((by, amount)) = bid {
            let opening =
                [(1, sealed_auction()), (1, Order::Seal(0, by, amount)), (20_000, Order::Reveal(0, by, amount))];
            steps.splice(..0, opening.map(alone));
        }
        if let Some(terms) = terms {
            let number = if let Order::Terms(number @ 3.., ..) = terms { number } else { 3 };
            let units = Instruction::AssetMint { asset: asset(number), to: account(2), amount: Amount::new(5) };
            let orders = vec![terms, Order::Plain(units)];
            steps[0].1.insert(0, Submission::Fresh { orders, signers: Signers::Exact, validity: 60_000 });
        }
        steps
    })
}

fn run(program: &Program, start: u64, division: Division) -> World {
    let mut world = World::new(start);
    for (advance, submissions) in program {
        world.step(advance, submissions, division);
    }
    world
}

/// How many programs the main test runs: `scripts/soak` asks for more.
fn programs() -> u32 {
    std::env::var("SYNDIC_PROGRAMS").map_or(1500, |programs| programs.parse().unwrap())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: programs(), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_ledger_does_what_the_model_does(program in any_program()) {
        run(&program, START, Division::Batches(1)).end();
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_ledger_does_what_the_model_does_in_protocol_2(program in any_program()) {
        let mut genesis = world::genesis(START);
        genesis.parameters.protocol = 2;
        let mut world = World::of(&genesis);
        program.iter().for_each(|(advance, submissions)| world.step(advance, submissions, Division::Batches(1)));
        world.end();
    }

    #[test]
    fn other_batch_boundaries_change_nothing_but_where_transactions_stood(program in any_program()) {
        prop_assert_eq!(run(&program, START, Division::Batches(1)).outcomes, run(&program, START, Division::Batches(3)).outcomes);
    }

    // By whole hours: programs jump to the ends of minutes and hours too.
    #[test]
    fn shifting_all_times_shifts_outcomes_only(program in any_program(), hours in 0u64..2_800) {
        let shift = hours * 3_600_000;
        prop_assert_eq!(run(&program, START, Division::Batches(1)).outcomes, run(&program, START + shift, Division::Batches(1)).outcomes);
    }

    #[test]
    fn a_block_divided_into_blocks_of_the_same_time_gives_the_same_receipts(program in any_program()) {
        prop_assert_eq!(run(&program, START, Division::Batches(1)).outcomes, run(&program, START, Division::Blocks).outcomes);
    }
}

#[test]
fn the_ledger_does_what_the_model_does_where_room_is_short() {
    use proptest::strategy::ValueTree;
    let mut runner = proptest::test_runner::TestRunner::deterministic();
    let mut counts = [0; 2];
    for _ in 0..programs() / 2 {
        let (share, more, program) = (1u64..24, 0u64..16, any_program()).new_tree(&mut runner).unwrap().current();
        let outcomes = World::within(share, more, &program).outcomes;
        for (count, kind) in counts.iter_mut().zip(["IdTableFull", "state_full"]) {
            *count += u32::from(outcomes.iter().any(|outcome| outcome.ends_with(kind)));
        }
    }
    assert!(counts.iter().all(|count| *count >= programs() / 20), "programs that met each bound: {counts:?}");
}

/// A sealed auction with 20 seconds for bids, and as many to reveal them.
fn sealed_auction() -> Order {
    use syndic_types::auction::{Auction, AuctionKind};
    use syndic_types::offer::Leg;
    let leg = |number: u8, units: u64| Leg { asset: asset(number), amount: Amount::new(units) };
    let reveal_until = Timestamp::new(20_000);
    let kind = AuctionKind::Sealed { deposit: Amount::new(7), reveal_until, is_second_price: false };
    let (from, until, note) = (account(3), Timestamp::ZERO, "note".parse().unwrap());
    Order::Auction(Auction { from, lot: leg(1, 4), least: leg(0, 10), kind, until, note }, 20_000)
}

/// A block with one order, so many milliseconds after the last.
fn alone((after, order): (u64, Order)) -> (Advance, Vec<Submission>) {
    (Advance::By(after), vec![Submission::Fresh { orders: vec![order], signers: Signers::Exact, validity: 60_000 }])
}

/// Who issues what is bid in freezes a bidder while bids are revealed, and lifts the freeze before the end.
#[test]
fn a_freeze_brings_nobody_the_deposit_of_a_sealed_bid() {
    let freeze = |grade| Order::Plain(Instruction::AssetFreezeHolder { asset: asset(0), account: account(0), grade });
    let steps = [
        (1, sealed_auction()),
        (1, Order::Seal(0, 0, 30)),
        (1, freeze(Some(FreezeGrade::HoldNew))),
        (20_000, Order::Reveal(0, 0, 30)),
        (1, freeze(None)),
        (20_000, Order::Settle(0)),
    ];
    let program: Program = steps.into_iter().map(alone).collect();
    let world = run(&program, START, Division::Batches(1));
    assert_eq!([0, 3].map(|number| world.model.free(account(number), asset(0))), [100, 100]);
}

#[test]
#[ignore = "soak"]
fn a_million_instructions_reach_every_kind_of_outcome() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    use std::mem::discriminant;
    let mut runner = TestRunner::deterministic();
    let (mut counts, mut instructions) = (std::collections::BTreeMap::new(), 0);
    // For each kind an example, and whether it was ever applied and ever refused.
    let mut kinds: Vec<(Instruction, bool, bool)> = Vec::new();
    while instructions < 1_000_000 {
        let program = any_program().new_tree(&mut runner).unwrap().current();
        let mut world = run(&program, START, Division::Batches(1));
        world.end();
        let transactions = world.history.iter().flat_map(|(_, transactions)| transactions);
        instructions += transactions.clone().map(|transaction| transaction.instructions.len()).sum::<usize>();
        for (transaction, outcome) in transactions.zip(&world.outcomes) {
            for (place, instruction) in transaction.instructions.iter().enumerate() {
                let is_same = |other: &Instruction| discriminant(other) == discriminant(instruction);
                if !kinds.iter().any(|(other, ..)| is_same(other)) {
                    kinds.push((instruction.clone(), false, false));
                }
                let (_, is_applied, is_refused) = kinds.iter_mut().find(|(other, ..)| is_same(other)).unwrap();
                *is_applied |= outcome.starts_with("applied");
                *is_refused |= outcome.starts_with(&format!("refused {place} "));
            }
        }
        for outcome in world.outcomes {
            let kind = outcome.split(' ').filter(|word| word.parse::<u32>().is_err()).collect::<Vec<_>>().join(" ");
            *counts.entry(kind).or_insert(0u32) += 1;
        }
    }
    println!("{counts:#?}");
    println!("{instructions} random instructions of release 0.1.0 agree with the model");
    assert_eq!(kinds.len(), 43, "the kinds of that release");
    // An accusation is applied only with real signatures, so its own tests cover that.
    kinds.retain(|(kind, is_applied, is_refused)| {
        !(*is_refused && (*is_applied || matches!(kind, Instruction::Accuse(_))))
    });
    assert!(kinds.is_empty(), "these were not both applied and refused: {kinds:?}");
    // What these few accounts can't run into: other chains, full tables, defects, sums beyond 64 bits.
    let expected = [
        "unauthorised",
        "no_account",
        "account_exists",
        "account_closed",
        "account_frozen",
        "not_frozen",
        "account_not_empty",
        "bad_keys",
        "no_asset",
        "asset_exists",
        "too_many_decimals",
        "supply_exceeded",
        "no_power",
        "holding_frozen",
        "short",
        "amount_zero",
        "self_transfer",
        "amount_bounds",
        "order_repeated",
        "time_passed",
        "parts_differ",
        "parts_malformed",
        "part_zero",
        "no_payment",
        "refund_sequence",
        "refund_exceeds",
        "required_balance",
        "required_supply",
        "not_yet_valid",
        "expired",
        "record_exists",
        "no_record",
        "record_count_zero",
        "time_too_far",
        "holding_not_frozen",
        "approvals_malformed",
        "no_candidate",
        "institution_inactive",
        "institution_exists",
        "key_in_use",
        "candidate_without_node",
        "no_change",
        "parameter_refused",
        "no_proposal",
        "proposal_over",
        "no_offence",
        "reveal_malformed",
        "gift_exists",
        "no_gift",
        "no_link",
        "shares_malformed",
        "gift_claimed",
        "gift_over",
        "gift_empty",
        "not_sponsored",
        "offer_malformed",
        "no_offer",
        "offer_taken",
        "offer_over",
        "offer_for_another",
        "offer_short",
        "auction_malformed",
        "no_auction",
        "auction_over",
        "auction_running",
        "bid_too_low",
        "terms_fixed",
        "terms_malformed",
        "no_voucher",
        "code_used",
        "no_code",
        "code_over",
        "voucher_redeemed",
        "no_redeemer",
        "spend_too_little",
        "not_redeemed",
        "other_bids",
        "no_sealed_bid",
        "price_higher",
        "one_at_a_time",
        "one_per_sale",
        "sale_covered",
        "budget_spent",
        "redeemed_enough",
        "passed_enough",
        "no_request",
        "request_paid",
        "request_over",
        "request_for_another",
        "request_amount",
    ];
    let is_missing = |code: &&str| !counts.contains_key(&format!("refused {code}"));
    let missing: Vec<&str> = expected.into_iter().filter(is_missing).collect();
    assert!(missing.is_empty(), "no program was refused with {missing:?}");
    for reason in ["skipped Expired", "skipped TooFarAhead", "skipped Duplicate", "applied postings"] {
        assert!(counts.contains_key(reason), "no program was {reason}");
    }
}

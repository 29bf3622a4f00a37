//! Scenarios. The gateways are numbered AB, CD, AB, CD, so the first two have their bank's number.

use super::world::{
    AB, CD, CHAIN, CLOSED, CLOSING, FUNDS, LISTED_BY_RECEIVER, LISTED_BY_SENDER, OPEN, account, code, currency,
    sealing_key,
};
use super::{LIFETIME_MILLISECONDS, MAX_WAIT_MILLISECONDS, STEPS_MAX, Simulation};
use crate::engine::{EnquiryRefused, Job};
use crate::shared::Ending;
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::{BundleId, Line, LineKind, Party, Reason, Sealed, Uetr, seal};
use syndic_testkit::suite_or_soak;
use syndic_types::codec::Bytes;
use syndic_types::families::interbank::{Channel, Instruction, Mode};
use syndic_types::families::sealed;
use syndic_types::hash::Digest;
use syndic_types::numbers::Amount;

const ALICE: u64 = 1001;
const PAYEES: [u64; 5] = [OPEN, CLOSED, CLOSING, LISTED_BY_SENDER, LISTED_BY_RECEIVER];

/// One gateway for each bank, after both have sent their first bookmark.
fn started() -> Simulation {
    let mut simulation = Simulation::new(1, 1, |_| {});
    simulation.run_for(1000);
    simulation
}

/// A payment of every kind, among them one that is accepted and then sent back.
fn mixed(gateways: usize) -> Simulation {
    let simulation = Simulation::new(2, gateways, |_| {});
    for (payee, amount) in PAYEES.into_iter().zip([1, 2, 4, 8, 16]).chain([(OPEN, 0)]) {
        simulation.pay(AB, ALICE, payee, amount);
    }
    simulation
}

fn check_mixed(simulation: &mut Simulation, context: &str) {
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "settled AC04 settled RR04 RR04 AM01", "{context}");
    assert_eq!(simulation.outcomes(CD), "settled", "{context}");
    let world = simulation.world();
    assert_eq!((world.paid_by(AB), world.paid_by(CD)), (5, 4), "{context}");
}

/// Repeats one run, and kills the gateway that made the first step, the second, and so on. The jobs that only read and wait
/// for news are left out: a crash there is the same as one after the previous step.
fn crash_at_every_step(gateways: usize) {
    for crash_at in 0.. {
        let (mut simulation, mut steps) = (mixed(gateways), 0);
        let crashed = (0..STEPS_MAX).find_map(|_| {
            if simulation.world().is_settled() {
                return Some(None);
            }
            let (index, _) = simulation.step().filter(|(_, job)| !matches!(job, Job::Follow | Job::Watch))?;
            steps += 1;
            (steps > crash_at).then_some(Some(index))
        });
        let Some(index) = crashed.flatten() else {
            assert!(crash_at > 100, "the run had only {crash_at} steps");
            return check_mixed(&mut simulation, "no crash");
        };
        simulation.restart(index);
        check_mixed(&mut simulation, &format!("gateway {index} crashed at step {crash_at}"));
    }
}

#[test]
fn a_crash_at_any_step_changes_no_outcome() {
    crash_at_every_step(1);
}

#[test]
#[ignore = "soak"]
fn a_crash_at_any_step_changes_no_outcome_with_two_gateways_for_each_bank() {
    crash_at_every_step(2);
}

#[test]
fn every_payment_is_credited_or_returned_once_whatever_fails() {
    let mut outcomes = String::new();
    for seed in 0..suite_or_soak(6u64, 2000) {
        let mut simulation = Simulation::new(seed, 2, |settings| {
            settings.mode = if seed.is_multiple_of(2) { Mode::Gross } else { Mode::Net };
            settings.lanes = if seed.is_multiple_of(3) { 2 } else { 1 };
        });
        simulation.world().fault_rate = 10;
        for _ in 0..100 {
            disturb(&mut simulation);
            simulation.run_for(250);
        }
        simulation.world().fault_rate = 0;
        simulation.world().is_halted = false;
        simulation.settle();
        // A replay of everything books nothing again.
        for bank in [AB, CD] {
            simulation.world().books[bank].progress.as_mut().unwrap().cursor.height = 0;
        }
        (0..simulation.gateways.len()).for_each(|index| simulation.restart(index));
        simulation.run_for(20_000);
        simulation.settle();
        outcomes += &simulation.outcomes(AB);
    }
    for expected in ["settled", "AC04", "RR04", "AB05", "AM04"] {
        assert!(outcomes.contains(expected), "no payment ended with {expected}");
    }
}

fn disturb(simulation: &mut Simulation) {
    let [event, index, payer, payee, amount] = [100, 4, 4, 8, 500].map(|bound| simulation.world().below(bound));
    let (bank, payer, payee) = (index % 2, ALICE + payer as u64, PAYEES.get(payee).copied().unwrap_or(OPEN));
    simulation.world().is_halted = event >= 95;
    match event {
        0..8 => simulation.restart(index),
        8..11 => simulation.freeze(index, 2 * LIFETIME_MILLISECONDS),
        11..14 => {
            simulation.freeze(bank, 2 * LIFETIME_MILLISECONDS);
            simulation.freeze(bank + 2, 2 * LIFETIME_MILLISECONDS);
        }
        14..17 => {
            simulation.pay(bank, payer, OPEN, 3 * FUNDS);
        }
        17..60 => {
            simulation.pay(bank, payer, payee, amount as u64);
        }
        _ => {}
    }
}

#[test]
fn a_bundle_expires_while_the_receiver_is_down_and_is_never_credited() {
    let mut simulation = started();
    simulation.freeze(CD, 2 * LIFETIME_MILLISECONDS);
    simulation.pay(AB, ALICE, OPEN, 5);
    simulation.run_for(3 * LIFETIME_MILLISECONDS);
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "AB05");
}

#[test]
fn a_return_to_a_bank_that_is_down_is_repeated_ever_more_slowly() {
    let mut simulation = started();
    simulation.pay(AB, ALICE, CLOSING, 5);
    simulation.run_until("the return is queued", |own| own.outcomes(CD) == "pending");
    simulation.freeze(AB, 10 * LIFETIME_MILLISECONDS);
    simulation.run_for(10 * LIFETIME_MILLISECONDS);
    let attempts = simulation.outcomes(CD).matches("AB05").count();
    assert!((2..=4).contains(&attempts), "{attempts}");
    simulation.settle();
    assert_eq!(simulation.world().paid_by(CD), 5);
}

#[test]
fn a_gateway_that_was_down_books_what_closed_in_the_meantime() {
    let mut simulation = started();
    simulation.pay(AB, ALICE, OPEN, 5);
    simulation.run_until("the bundle is accepted", |own| own.world().paid_by(AB) == 5);
    assert_eq!(simulation.outcomes(AB), "pending");
    simulation.restart(AB);
    simulation.restart(CD);
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "settled");
}

#[test]
fn payments_stay_pending_while_the_shared_ledger_is_halted() {
    let mut simulation = started();
    simulation.world().is_halted = true;
    simulation.pay(AB, ALICE, OPEN, 5);
    simulation.pay(AB, ALICE, LISTED_BY_SENDER, 6);
    simulation.run_for(3 * (LIFETIME_MILLISECONDS + MAX_WAIT_MILLISECONDS));
    assert_eq!(simulation.outcomes(AB), "pending pending");
    assert!(simulation.gateways[AB].engine.problem().is_some());
    // A submission from before the halt may arrive with almost no time left, and its bundle would expire.
    simulation.world().delayed.clear();
    simulation.world().is_halted = false;
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "settled RR04");
}

#[test]
fn a_payment_waits_for_liquidity_and_only_what_never_fits_is_returned() {
    for mode in [Mode::Gross, Mode::Net] {
        let mut simulation = Simulation::new(3, 1, |settings| settings.mode = mode);
        simulation.pay(AB, ALICE, OPEN, FUNDS - 100);
        simulation.settle();
        for amount in [500, 100] {
            simulation.pay(AB, ALICE, OPEN, amount);
        }
        simulation.run_for(MAX_WAIT_MILLISECONDS - 100);
        assert_eq!(simulation.outcomes(AB), "settled pending pending");
        simulation.settle();
        assert_eq!(simulation.outcomes(AB), "settled AM04 settled");
    }
}

#[test]
fn a_waiting_payment_is_sent_when_liquidity_arrives() {
    let mut simulation = Simulation::new(3, 1, |settings| settings.max_wait_milliseconds = 60_000);
    simulation.pay(AB, ALICE, OPEN, FUNDS + 1);
    simulation.run_for(5000);
    assert_eq!(simulation.outcomes(AB), "pending");
    simulation.pay(CD, ALICE, OPEN, 1);
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "settled");
}

#[test]
fn a_lone_payment_lingers_and_a_full_group_does_not() {
    let mut simulation =
        Simulation::new(4, 1, |settings| (settings.min_lines, settings.linger_milliseconds) = (2, 10_000));
    simulation.pay(AB, ALICE, OPEN, 1);
    simulation.run_for(3000);
    assert_eq!(simulation.outcomes(AB), "pending");
    simulation.pay(AB, ALICE, OPEN, 2);
    simulation.run_for(3000);
    assert_eq!(simulation.outcomes(AB), "settled settled");
    simulation.pay(AB, ALICE, OPEN, 4);
    simulation.settle();
    let amounts: Vec<u64> = simulation.world().closings(AB).iter().map(|own| own.0).filter(|sum| *sum > 0).collect();
    assert_eq!(amounts, [3, 4]);
}

#[test]
fn a_long_queue_is_divided_into_bundles_without_a_gap() {
    let mut simulation = Simulation::new(5, 1, |settings| settings.lifetime_milliseconds = 60_000);
    for _ in 0..300 {
        simulation.pay(AB, ALICE, OPEN, 1);
    }
    simulation.settle();
    let amounts: Vec<u64> = simulation.world().closings(AB).iter().map(|own| own.0).filter(|sum| *sum > 0).collect();
    assert_eq!((amounts.iter().sum::<u64>(), amounts.len()), (300, 3));
}

#[test]
fn a_payment_is_returned_when_screening_does_not_answer() {
    let mut simulation = started();
    simulation.world().is_screening_down = true;
    simulation.pay(AB, ALICE, OPEN, 5);
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "AB06");
}

#[test]
fn a_bundle_that_does_not_open_is_rejected_with_a_reason_and_nothing_moves() {
    type Change = fn(&mut Sealed);
    let changes: [(Change, Reason); 4] = [
        (|bundle| bundle.total = Amount::new(4), Reason::AM10),
        (|bundle| bundle.root = Digest::from_bytes([1; 32]), Reason::FF01),
        (|bundle| bundle.body = Bytes::try_from(vec![1; 512]).unwrap(), Reason::FF01),
        (omit_the_auditor, Reason::DS0H),
    ];
    for (change, reason) in changes {
        let mut simulation = Simulation::new(6, 1, |_| {});
        simulation.freeze(AB, u64::MAX);
        let channel = Channel { currency: currency(), from: code(AB), to: code(CD), lane: 0 };
        let (payer, payee) = (Party::new(account(AB, ALICE), ""), Party::new(account(CD, OPEN), ""));
        let line = Line::new(Uetr::derive(CHAIN, b"by hand"), LineKind::Payment, Amount::new(5), payer, payee);
        let (id, readers) =
            (BundleId { chain: CHAIN, channel, sequence: 1 }, [0, 1, 2].map(|own| sealing_key(own).public()));
        let mut bundle = seal(id, &[line], &readers, &sealing_key(AB)).unwrap();
        change(&mut bundle);
        let Sealed { total, root, note, body } = bundle;
        let (mode, expires, bookmark) =
            (Mode::Gross, simulation.world().now().saturating_add(60_000), Bytes::default());
        let note = Some(note);
        simulation.world().apply(Instruction::Send {
            channel,
            sequence: 1,
            total,
            root,
            mode,
            expires,
            bookmark,
            note,
            body,
        });
        simulation.run_for(3000);
        assert_eq!(simulation.world().closings(AB), [(0, Ending::Rejected(reason))]);
        simulation.check();
    }
}

fn omit_the_auditor(bundle: &mut Sealed) {
    let mut envelopes = bundle.note.envelopes.to_vec();
    let envelope = envelopes.iter_mut().find(|own| own.reader == sealing_key(2).public()).unwrap();
    envelope.ciphertext = Bytes::try_from(vec![1; envelope.ciphertext.len()]).unwrap();
    bundle.note.envelopes = envelopes.try_into().unwrap();
}

#[test]
fn restored_books_stop_their_gateway_whether_or_not_it_restarts() {
    for (bank, restarts) in [(AB, false), (AB, true), (CD, false)] {
        let mut simulation = started();
        let backup = simulation.world().books[bank].clone();
        simulation.pay(AB, ALICE, OPEN, 5);
        simulation.settle();
        simulation.run_for(500);
        simulation.world().books[bank] = backup;
        // The books grow past their old length, with other payments.
        for _ in 0..5 {
            simulation.pay(bank, ALICE, OPEN, 7);
        }
        simulation.pay(1 - bank, ALICE, OPEN, 9);
        if restarts {
            simulation.restart(bank);
        }
        assert!(simulation.await_stop(bank).contains("restored"));
        simulation.run_for(2 * LIFETIME_MILLISECONDS);
        assert_eq!(simulation.world().paid_by(1 - bank), if bank == AB { 0 } else { 5 });
    }
}

#[test]
fn books_without_a_record_of_earlier_bundles_are_refused() {
    let mut simulation = started();
    simulation.world().books[AB] = Default::default();
    simulation.restart(AB);
    assert!(simulation.await_stop(AB).contains("no record of a gateway"));
}

#[test]
fn the_books_of_another_shared_ledger_are_refused() {
    let mut simulation = started();
    simulation.world().books[AB].progress.as_mut().unwrap().chain.0 = Digest::from_bytes([1; 32]);
    simulation.restart(AB);
    assert!(simulation.await_stop(AB).contains("belong to the shared ledger"));
}

#[test]
fn of_two_gateways_with_different_lanes_one_stops_and_nothing_is_paid_twice() {
    for seed in 0..4 {
        let mut simulation = Simulation::new(seed, 2, |_| {});
        simulation.gateways[2].settings.lanes = 4;
        simulation.restart(2);
        for payer in ALICE..ALICE + 8 {
            simulation.pay(AB, payer, OPEN, 1);
        }
        let is_stopped = |own: &Simulation, index: usize| own.gateways[index].engine.stopped().is_some();
        simulation.run_until("a gateway stops", |own| is_stopped(own, 0) || is_stopped(own, 2));
        let loser = if is_stopped(&simulation, 0) { 0 } else { 2 };
        assert!(simulation.await_stop(loser).contains("`sending.lanes`"));
        simulation.gateways.remove(loser);
        simulation.settle();
    }
}

#[test]
fn a_changed_settlement_account_stops_a_gateway_that_filters_events() {
    let mut simulation = started();
    simulation.gateways[AB].settings.settlement_account = account(AB, 9001);
    simulation.restart(AB);
    assert!(simulation.await_stop(AB).contains("another settlement account"));
}

#[test]
fn a_gateway_that_misses_an_acceptance_stops() {
    let mut simulation = started();
    simulation.pay(AB, ALICE, OPEN, 5);
    simulation.run_until("the bundle is accepted", |own| own.world().paid_by(AB) == 5);
    simulation.world().blocks.last_mut().unwrap().clear();
    simulation.pay(AB, ALICE, OPEN, 6);
    assert!(simulation.await_stop(AB).contains("left out an acceptance"));
}

#[test]
fn a_gateway_without_the_published_key_neither_sends_nor_rejects() {
    let mut simulation = started();
    let key = sealing_key(3).public();
    simulation.world().apply(sealed::Instruction::Register { institution: code(CD), key, auditor: None });
    simulation.pay(AB, ALICE, OPEN, 5);
    simulation.pay(CD, ALICE, OPEN, 6);
    simulation.run_for(2 * LIFETIME_MILLISECONDS);
    assert_eq!((simulation.outcomes(AB).as_str(), simulation.outcomes(CD).as_str()), ("AB05", "pending"));
    assert!(simulation.gateways[CD].engine.problem().unwrap().contains("sealing_key_files"));
}

#[test]
fn an_enquiry_gets_the_other_banks_answer_and_moves_no_money() {
    let mut simulation = started();
    let engine = simulation.gateways[AB].engine.clone();
    let ask = |payee: u64, name: &str| engine.enquire(account(AB, ALICE), account(CD, payee), name);
    for (payee, name, expected) in [
        (OPEN, "SMITH, Bob", (NameMatch::Match, None)),
        (OPEN, "Bob Smyth", (NameMatch::CloseMatch, None)),
        (OPEN, "Dana Miller", (NameMatch::NoMatch, None)),
        (CLOSED, "Bob Smith", (NameMatch::NotAvailable, Some(Reason::AC01))),
    ] {
        simulation.run_until("the enquiry is answered", |_| ask(payee, name).unwrap().is_some());
        assert_eq!(ask(payee, name), Ok(Some(expected)));
    }
    assert_eq!(ask(OPEN, "Carol Jones"), Err(EnquiryRefused::Limit(3)));
    assert_eq!(simulation.world().paid_by(AB), 0);
    simulation.check();
}

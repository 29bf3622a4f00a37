//! Files that wait out an outage, and payments that wait for a person.

use super::restore_tests::resume;
use super::shared_accounts::DEPOSIT_MILLISECONDS;
use super::world::{
    AB, CD, EMPLOYER, HELD_BY_RECEIVER, HELD_BY_SENDER, LISTED_BY_RECEIVER, LISTED_BY_SENDER, OPEN, SETTLEMENT,
    UNDECIDED, account, currency,
};
use super::{LIFETIME_MILLISECONDS, STEPS_MAX, Simulation};
use crate::engine::Job;
use crate::waiting::{Entry, REVIEW_MILLISECONDS};
use std::task::{Context, Poll, Waker};
use syndic_client::api::held::{HeldPayment, HeldStatus};
use syndic_client::interbank::{Line, LineKind, Reason, Uetr, clean_text};
use syndic_testkit::suite_or_soak;
use syndic_types::calendar::DAY;
use syndic_types::codec;

const ALICE: u64 = 1001;

pub(super) fn upgraded(seed: u64, gateways: usize, banks: &[usize]) -> Simulation {
    let mut simulation = Simulation::new(seed, gateways, |_| {});
    for bank in banks {
        simulation.world().upgrade(*bank);
    }
    simulation.run_for(2000 * gateways as u64);
    simulation
}

/// Completes a request to a gateway while everything else goes on.
fn ask<T>(simulation: &mut Simulation, request: impl Future<Output = T>) -> T {
    let mut request = Box::pin(request);
    for _ in 0..STEPS_MAX {
        if let Poll::Ready(answer) = request.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return answer;
        }
        simulation.step();
    }
    panic!("the request never ended");
}

fn listed(simulation: &mut Simulation, bank: usize) -> Vec<HeldPayment> {
    let engine = simulation.gateways[bank].engine.clone();
    simulation.step();
    ask(simulation, engine.held_payments()).map(|held| held.payments).unwrap_or_default()
}

fn await_hold(simulation: &mut Simulation, bank: usize, amount: u64) -> HeldPayment {
    let is_it = |own: &HeldPayment| own.amount.0 == amount && own.status == HeldStatus::Held;
    (0..20_000).find_map(|_| listed(simulation, bank).into_iter().find(is_it)).expect("the payment was not held")
}

fn decide(simulation: &mut Simulation, bank: usize, id: &str, release: bool) -> Option<HeldStatus> {
    let engine = simulation.gateways[bank].engine.clone();
    ask(simulation, engine.decide_held(id, release, "an officer")).ok().flatten().map(|own| own.status)
}

fn review(simulation: &mut Simulation, bank: usize, amount: u64, release: bool) {
    let id = await_hold(simulation, bank, amount).id;
    let expected = if release { HeldStatus::Released } else { HeldStatus::Rejected };
    assert_eq!(decide(simulation, bank, &id, release), Some(expected));
    assert_eq!(decide(simulation, bank, &id, !release), Some(expected), "the first decision counts");
}

fn change_first(simulation: &Simulation, change: impl FnOnce(&mut Line)) {
    change(&mut simulation.world().books[AB].payments[0].line);
}

#[test]
fn a_held_or_undecided_payment_delays_no_other_and_a_person_decides_it() {
    let mut simulation = upgraded(1, 1, &[AB, CD]);
    let payees = [HELD_BY_SENDER, HELD_BY_SENDER, UNDECIDED, HELD_BY_RECEIVER, HELD_BY_RECEIVER, OPEN];
    for (amount, payee) in (1..).zip(payees) {
        simulation.pay(AB, ALICE, payee, amount);
    }
    simulation.run_for(20_000);
    assert_eq!(simulation.outcomes(AB), "pending pending AB06 pending pending settled");
    let (engine, first) = (simulation.first_engine(), simulation.world().books[AB].payments[0].clone());
    assert!(!engine.is_sent(engine.channel_of(currency(), &first.line), first.mark.position));
    assert!(simulation.world().books[AB].log.iter().all(|(bytes, _)| !bytes.windows(5).any(|own| own == b"Alice")));
    for (bank, released, rejected) in [(AB, 1, 2), (CD, 4, 5)] {
        simulation.restart(bank);
        let held = await_hold(&mut simulation, bank, released);
        assert_eq!((held.payer.name.unwrap(), held.note.unwrap()), ("Alice".into(), "a similar name".into()));
        review(&mut simulation, bank, released, true);
        review(&mut simulation, bank, rejected, false);
    }
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "settled MS03 AB06 settled MS03 settled");
}

#[test]
fn a_release_counts_only_for_the_content_that_was_reviewed() {
    let mut simulation = upgraded(1, 1, &[AB, CD]);
    simulation.pay(AB, ALICE, HELD_BY_SENDER, 1);
    let first = await_hold(&mut simulation, AB, 1);
    simulation.run_for(3000);
    // The longest texts, which no entry of the log could hold.
    change_first(&simulation, |line| {
        let text = clean_text(&"𠮷".repeat(140));
        for party in [&mut line.payer, &mut line.payee] {
            (party.name, party.address.other) = (text.clone(), text.clone());
        }
        (line.remittance, line.details.ultimate_payer) = (text.clone(), text);
    });
    decide(&mut simulation, AB, &first.id, true).unwrap();
    assert_ne!(await_hold(&mut simulation, AB, 1).id, first.id);
    assert_eq!(decide(&mut simulation, AB, &first.id, true), None);
    assert_eq!(simulation.outcomes(AB), "pending");
    review(&mut simulation, AB, 1, true);
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "settled");
}

#[test]
fn a_payment_that_nobody_decides_goes_back() {
    let mut simulation = upgraded(1, 1, &[AB, CD]);
    simulation.pay(AB, ALICE, HELD_BY_SENDER, 1);
    simulation.pay(AB, ALICE, HELD_BY_RECEIVER, 2);
    let id = await_hold(&mut simulation, CD, 2).id;
    // The bundle would otherwise expire before its sender learns of the hold.
    simulation.run_for(LIFETIME_MILLISECONDS);
    simulation.world().pass(REVIEW_MILLISECONDS);
    assert_eq!(decide(&mut simulation, CD, &id, true), Some(HeldStatus::Expired));
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "MS03 MS03");
}

#[test]
fn nothing_waits_while_the_sender_may_have_a_gateway_of_an_older_release() {
    let mut simulation = upgraded(1, 1, &[CD]);
    simulation.pay(AB, ALICE, HELD_BY_SENDER, 1);
    simulation.pay(AB, ALICE, HELD_BY_RECEIVER, 2);
    simulation.settle();
    simulation.freeze(CD, 2 * LIFETIME_MILLISECONDS);
    simulation.pay(AB, EMPLOYER, OPEN, 3);
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "AB06 AB06 AB05");
    assert!(simulation.world().books[AB].log.is_empty());
    assert!(listed(&mut simulation, CD).is_empty());
}

#[test]
fn a_file_waits_out_an_outage_until_the_deadline_that_applied_when_it_was_paid() {
    for (outage, expected) in [(30_000, " settled"), (90_000, " AB05")] {
        let mut simulation = upgraded(1, 1, &[AB]);
        simulation.freeze(CD, outage);
        for payer in [ALICE].into_iter().chain([EMPLOYER; 140]) {
            simulation.pay(AB, payer, OPEN, 1);
        }
        simulation.gateways[AB].settings.file_wait_milliseconds = 0;
        simulation.restart(AB);
        simulation.run_for(25_000);
        assert_eq!(simulation.outcomes(AB), format!("AB05{}", " pending".repeat(140)));
        simulation.settle();
        assert_eq!(simulation.outcomes(AB), format!("AB05{}", expected.repeat(140)));
    }
}

#[test]
fn a_crash_at_any_step_neither_repeats_nor_loses_a_waiting_payment() {
    for crash_at in (0..STEPS_MAX).step_by(suite_or_soak(5, 1)) {
        let (mut simulation, mut steps) = (upgraded(1, 1, &[AB, CD]), 0);
        simulation.pay(AB, ALICE, HELD_BY_SENDER, 1);
        simulation.pay(AB, EMPLOYER, HELD_BY_RECEIVER, 2);
        simulation.pay(AB, EMPLOYER, OPEN, 3);
        simulation.freeze(CD, LIFETIME_MILLISECONDS + 1000);
        let mut run_until = |simulation: &mut Simulation, outcomes: &str| {
            for _ in 0..STEPS_MAX {
                if simulation.outcomes(AB) == outcomes {
                    return;
                }
                if let Some((index, Job::Send(_) | Job::Answer(..) | Job::Book(_) | Job::Wait)) = simulation.step() {
                    steps += 1;
                    if steps == crash_at {
                        simulation.restart(index);
                    }
                }
            }
            panic!("step {crash_at}: {}", simulation.outcomes(AB));
        };
        run_until(&mut simulation, "pending pending settled");
        review(&mut simulation, AB, 1, true);
        review(&mut simulation, CD, 2, false);
        run_until(&mut simulation, "settled MS03 settled");
        simulation.run_for(4000);
        simulation.settle();
        if steps < crash_at {
            return assert!(steps > 100, "the run had only {steps} steps");
        }
    }
}

#[test]
fn gateways_with_different_deadlines_agree_on_every_outcome_whatever_fails() {
    let mut outcomes = String::new();
    for seed in 0..suite_or_soak(4u64, 300) {
        let mut simulation = upgraded(seed, 2, &[AB, CD]);
        simulation.gateways[2].settings.file_wait_milliseconds = 5000;
        simulation.world().fault_rate = 5;
        for round in 0.. {
            assert!(round < 3000, "seed {seed}: {}", simulation.outcomes(AB));
            let [event, index] = [20, 4].map(|bound| simulation.world().below(bound));
            match event {
                _ if round > 60 && simulation.world().is_settled() => break,
                _ if round > 60 => simulation.world().fault_rate = 0,
                0..3 => simulation.restart(index),
                3 => [CD, CD + 2].into_iter().for_each(|own| simulation.freeze(own, 2 * LIFETIME_MILLISECONDS)),
                4 => simulation.freeze(index, 2 * LIFETIME_MILLISECONDS),
                _ => _ = simulation.pay(AB, EMPLOYER, [OPEN, OPEN, HELD_BY_SENDER, HELD_BY_RECEIVER][index], round + 1),
            }
            for held in listed(&mut simulation, index).iter().filter(|own| own.status == HeldStatus::Held) {
                decide(&mut simulation, index, &held.id, held.amount.0.is_multiple_of(2));
            }
            simulation.run_for(500);
        }
        // A replay of everything repeats nothing.
        simulation.world().books[AB].progress.as_mut().unwrap().cursor.height = 0;
        (0..4).for_each(|index| simulation.restart(index));
        simulation.run_for(40_000);
        simulation.settle();
        outcomes += &simulation.outcomes(AB);
        let books = simulation.world().books[AB].clone();
        for line in books.payments.iter().map(|own| &own.line).filter(|line| line.payee.account.number != OPEN.into()) {
            let amount = line.amount.get();
            assert!(amount.is_multiple_of(2) || !books.settled().contains(&(line.uetr, amount)), "seed {seed}");
        }
    }
    assert!(["settled", "MS03", "AB05"].iter().all(|own| outcomes.contains(own)) && !outcomes.contains("PDNG"));
}

#[test]
fn a_backup_of_any_moment_does_not_pay_a_waiting_payment_twice() {
    let (mut simulation, mut backups) = (upgraded(1, 1, &[AB, CD]), Vec::new());
    simulation.freeze(CD, 3 * LIFETIME_MILLISECONDS);
    simulation.pay(AB, EMPLOYER, OPEN, 1);
    simulation.pay(AB, ALICE, HELD_BY_SENDER, 2);
    for _ in 0..12_000 {
        backups.push(simulation.world().books[AB].clone());
        backups.dedup_by_key(|books| books.head());
        simulation.step();
    }
    simulation.pay(AB, ALICE, OPEN, 4);
    simulation.run_until("both are paid", |own| own.outcomes(AB) == "settled pending settled");
    assert!(backups.len() > 5);
    for (index, backup) in backups.into_iter().enumerate() {
        let mut restored = Simulation::new(1, 1, |_| {});
        *restored.world() = simulation.world().clone();
        restored.world().books[AB] = backup;
        restored.await_stop(AB);
        let [assessed, booked] = [false, true].map(|accepts| {
            let loss = resume(&restored, accepts, STEPS_MAX).unwrap();
            (loss.settled, loss.returned, loss.missing.iter().map(|own| own.line.amount.get()).sum::<u64>())
        });
        assert_eq!((assessed, booked.2), (booked, 4), "backup {index}");
        restored.restart(AB);
        restored.run_for(10_000);
        assert_eq!(restored.first_engine().problem(), None, "backup {index}");
        assert_eq!(restored.outcomes(AB), "settled MS03", "backup {index}");
        assert_eq!(restored.world().paid_by(AB), 1 + 4, "backup {index}");
    }
}

#[test]
fn a_gateway_starts_without_the_old_entries_and_refuses_to_replay_their_closings() {
    let mut simulation = upgraded(1, 1, &[AB, CD]);
    for amount in 1..=7 {
        simulation.world().pass(20 * DAY);
        simulation.pay(AB, ALICE, HELD_BY_SENDER, amount);
        review(&mut simulation, AB, amount, true);
        simulation.settle();
        simulation.run_for(12_000);
    }
    let log = simulation.world().books[AB].log.clone();
    let checkpoint = log.iter().rev().find_map(|(bytes, _)| codec::decode_trusted::<Entry>(bytes).unwrap().checkpoint);
    assert!(checkpoint.unwrap().1 > 3);
    simulation.world().books[AB].log[1].0.clear();
    simulation.pay(AB, ALICE, HELD_BY_SENDER, 8);
    simulation.restart(AB);
    review(&mut simulation, AB, 8, true);
    simulation.settle();
    simulation.world().books[AB].progress.as_mut().unwrap().cursor.height = 0;
    simulation.restart(AB);
    assert!(simulation.await_stop(AB).contains("older than the log"));
}

#[test]
fn a_held_deposit_stays_open_until_it_is_decided_or_expires() {
    let mut simulation = upgraded(1, 1, &[AB, CD]);
    let (payer, payee) = (account(AB, SETTLEMENT), account(CD, HELD_BY_RECEIVER));
    let ids = [1, 2, 3].map(|amount| simulation.world().deposit(LineKind::Payment, payer, payee, amount));
    let expires = simulation.world().deposit_at(ids[2]).expires;
    assert_eq!(await_hold(&mut simulation, CD, 3).expires.0, expires.get());
    simulation.run_for(5000);
    assert_eq!(simulation.world().books[CD].credit_count(), 0);
    review(&mut simulation, CD, 1, true);
    review(&mut simulation, CD, 2, false);
    simulation.run_for(DEPOSIT_MILLISECONDS);
    assert!(matches!(simulation.world().books[CD].credited()[..], [(_, 1)]));
    assert!(listed(&mut simulation, CD).iter().any(|own| (own.amount.0, own.status) == (3, HeldStatus::Expired)));
}

#[test]
fn the_recall_of_a_refunded_direct_debit_waits_longer_than_a_file() {
    let mut simulation = upgraded(1, 1, &[AB, CD]);
    simulation.freeze(CD, 90_000);
    simulation.pay(AB, ALICE, OPEN, 0);
    change_first(&simulation, |line| {
        line.kind = LineKind::Recall { original: Uetr::of_return(line.uetr), reason: Reason::MD06 };
    });
    simulation.run_for(80_000);
    simulation.restart(AB);
    assert_eq!(simulation.outcomes(AB), "pending");
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "settled");
}

#[test]
fn the_hold_of_a_rejected_deposit_gets_its_outcome() {
    let mut simulation = upgraded(1, 1, &[AB, CD]);
    simulation.world().deposit(LineKind::Payment, account(CD, super::world::SHOP), account(AB, HELD_BY_RECEIVER), 1);
    review(&mut simulation, AB, 1, false);
    simulation.run_for(10_000);
    assert_eq!(listed(&mut simulation, AB)[0].is_settled, Some(false));
}

#[test]
fn later_files_do_not_wait_while_too_many_payments_do() {
    let mut simulation = upgraded(1, 1, &[AB]);
    simulation.gateways[AB].settings.file_wait_milliseconds = DAY;
    simulation.restart(AB);
    simulation.run_for(2000);
    for (count, expected) in [(200, "settled AB05"), (1, "AB05 settled settled")] {
        simulation.freeze(CD, 70_000);
        for _ in 0..count {
            simulation.pay(AB, EMPLOYER, OPEN, 1);
        }
        simulation.run_for(30_000);
        simulation.pay(AB, EMPLOYER, OPEN, 1);
        simulation.settle();
        simulation.run_for(5000);
        assert!(simulation.outcomes(AB).ends_with(expected), "{}", simulation.outcomes(AB));
    }
}

#[test]
fn a_recall_cancels_its_held_payment_or_waits_for_it_and_delays_no_other() {
    for (bank, payee) in [(AB, HELD_BY_SENDER), (CD, HELD_BY_RECEIVER)] {
        for reason in [Reason::MD06, Reason::FRAD] {
            let mut simulation = upgraded(1, 1, &[AB, CD]);
            let recall = LineKind::Recall { original: simulation.pay(AB, ALICE, payee, 1), reason };
            await_hold(&mut simulation, bank, 1);
            // Screening goes by the payee, and would hold a recall that leaves the bank.
            let named = if reason == Reason::FRAD { payee } else { OPEN };
            simulation.world().order(recall, account(AB, ALICE), account(CD, named), 0);
            simulation.pay(AB, ALICE, OPEN, 2);
            simulation.run_for(20_000);
            simulation.restart(AB);
            if reason == Reason::FRAD {
                assert_eq!(simulation.outcomes(AB), "CUST CUST settled");
                simulation.settle();
                continue;
            }
            assert_eq!(simulation.outcomes(AB), "pending pending settled");
            review(&mut simulation, bank, 1, true);
            simulation.run_until("the recall is delivered", |own| own.outcomes(AB) == "settled settled settled");
        }
    }
}

#[test]
fn screening_rejects_a_refusal_only_if_it_has_a_text() {
    let mut simulation = upgraded(1, 1, &[AB, CD]);
    let kind = LineKind::Refusal { original: Uetr::derive(super::world::CHAIN, b"pull"), reason: Reason::RR04 };
    for shop in [LISTED_BY_RECEIVER, LISTED_BY_RECEIVER, LISTED_BY_SENDER] {
        simulation.world().order(kind, account(AB, ALICE), account(CD, shop), 0);
    }
    change_first(&simulation, |line| line.remittance = clean_text("call me"));
    simulation.run_for(20_000);
    assert_eq!(simulation.outcomes(AB), "RR04 settled settled");
}

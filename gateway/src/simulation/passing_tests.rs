//! Payments that are cancelled, that run out of time, and that let others pass.

use super::restore_tests::resume;
use super::waiting_tests::upgraded;
use super::world::{AB, CD, EMPLOYER, FUNDS, HELD_BY_SENDER, OPEN, World, account};
use super::{MAX_WAIT_MILLISECONDS, STEPS_MAX, Simulation};
use crate::engine::Job;
use std::collections::BTreeSet;
use syndic_client::interbank::{LineKind, Reason, Uetr};
use syndic_iso20022::interbank as iso;
use syndic_testkit::suite_or_soak;

const ALICE: u64 = 1001;
const BOB: u64 = 1002;

/// AB's payments wait a minute for liquidity.
fn patient(gateways: usize) -> Simulation {
    let mut simulation = Simulation::new(1, gateways, |settings| settings.max_wait_milliseconds = 60_000);
    [AB, CD].into_iter().for_each(|bank| simulation.world().upgrade(bank));
    simulation.run_for(2000 * gateways as u64);
    simulation
}

fn continued(world: &World, gateways: usize) -> Simulation {
    let simulation = Simulation::new(1, gateways, |settings| settings.max_wait_milliseconds = 60_000);
    *simulation.world() = world.clone();
    simulation
}

fn recall(simulation: &Simulation, payer: u64, original: Uetr) {
    let kind = LineKind::Recall { original, reason: Reason::FRAD };
    simulation.world().order(kind, account(AB, payer), account(CD, OPEN), 0);
}

fn pay_instantly(simulation: &Simulation, payer: u64, payee: u64, amount: u64) {
    let uetr = simulation.pay(AB, payer, payee, amount);
    let party = |role: &str, bank, number| {
        format!(
            "<{role}><Nm>A</Nm></{role}><{role}Acct><Id><Othr><Id>{}</Id></Othr></Id></{role}Acct>",
            account(bank, number)
        )
    };
    let message = format!(
        "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:pacs.008.001.08'><FIToFICstmrCdtTrf>
        <GrpHdr><MsgId>1</MsgId><NbOfTxs>1</NbOfTxs></GrpHdr><CdtTrfTxInf><PmtId><EndToEndId>1</EndToEndId></PmtId>
        <PmtTpInf><LclInstrm><Cd>INST</Cd></LclInstrm></PmtTpInf><IntrBkSttlmAmt Ccy='EUR'>{}.{:02}</IntrBkSttlmAmt>{}{}
        </CdtTrfTxInf></FIToFICstmrCdtTrf></Document>",
        amount / 100,
        amount % 100,
        party("Dbtr", AB, payer),
        party("Cdtr", CD, payee)
    );
    let transfer = iso::read_whole(message.as_bytes()).unwrap().transactions.remove(0);
    let mut world = simulation.world();
    let line = &mut world.books[AB].payments.last_mut().unwrap().line;
    *line = crate::attachment::line_of(&transfer, uetr, line.amount, [line.payer.account, line.payee.account]);
}

fn reach(simulation: &mut Simulation, outcomes: &str) {
    simulation.run_until(outcomes, |own| own.outcomes(AB) == outcomes);
}

#[test]
fn a_recall_that_races_with_sending_has_one_outcome_with_two_gateways() {
    let (world, mut seen) = (patient(2).world().clone(), BTreeSet::new());
    for delay in (0..1600).step_by(suite_or_soak(40, 1)) {
        let mut simulation = continued(&world, 2);
        simulation.world().fault_rate = 5;
        let original = simulation.pay(AB, ALICE, OPEN, 5);
        (0..delay).for_each(|_| _ = simulation.step());
        recall(&simulation, ALICE, original);
        simulation.run_for(2000);
        simulation.world().fault_rate = 0;
        simulation.settle();
        let outcomes = simulation.outcomes(AB);
        assert_eq!(simulation.world().paid_by(AB), if outcomes.starts_with("settled") { 5 } else { 0 }, "{outcomes}");
        // The other bank hears of a recall only if it has the payment.
        assert!(outcomes.starts_with("settled") || !outcomes.ends_with("settled"), "delay {delay}: {outcomes}");
        seen.insert(outcomes);
    }
    assert!(seen.contains("CUST CUST") && seen.contains("settled settled"), "{seen:?}");
}

/// One unfunded payment is passed and then cancelled, and another is passed and then funded.
fn cancel_and_pass(simulation: &mut Simulation, mut after_step: impl FnMut(&mut Simulation, Option<(usize, Job)>)) {
    let mut run_until = |simulation: &mut Simulation, outcomes: &str| {
        for _ in 0..STEPS_MAX {
            if simulation.outcomes(AB) == outcomes {
                return;
            }
            let step = simulation.step();
            after_step(simulation, step);
        }
        panic!("{} instead of {outcomes}", simulation.outcomes(AB));
    };
    let original = simulation.pay(AB, ALICE, OPEN, 2 * FUNDS);
    simulation.pay(AB, EMPLOYER, OPEN, FUNDS + 1);
    simulation.pay(AB, BOB, OPEN, 5);
    run_until(simulation, "pending pending settled");
    recall(simulation, ALICE, original);
    run_until(simulation, "CUST pending settled CUST");
    simulation.pay(CD, ALICE, OPEN, 6);
    run_until(simulation, "CUST settled settled CUST");
}

#[test]
fn a_crash_at_any_step_of_cancelling_and_passing_changes_no_outcome() {
    let world = patient(1).world().clone();
    let is_write = |step| matches!(step, Some((AB, Job::Send(_) | Job::Book(_) | Job::Wait)));
    let mut count = 0;
    cancel_and_pass(&mut continued(&world, 1), |_, step| count += usize::from(is_write(step)));
    assert!(count > 100, "the run had only {count} steps");
    for crash_at in (1..=count).step_by(suite_or_soak(3, 1)) {
        let (mut simulation, mut steps) = (continued(&world, 1), 0);
        cancel_and_pass(&mut simulation, |simulation, step| {
            steps += usize::from(is_write(step));
            if is_write(step) && steps == crash_at {
                simulation.restart(AB);
            }
        });
        simulation.settle();
        assert_eq!(simulation.world().paid_by(AB), FUNDS + 6, "step {crash_at}");
    }
}

#[test]
fn a_backup_of_any_moment_never_pays_a_cancelled_or_passed_payment_again() {
    let (mut simulation, mut backups) = (patient(1), Vec::new());
    cancel_and_pass(&mut simulation, |simulation, _| {
        backups.push(simulation.world().books[AB].clone());
        backups.dedup_by_key(|books| books.head());
    });
    // The cancelled payment could now be funded.
    simulation.pay(CD, ALICE, OPEN, 2 * FUNDS);
    simulation.run_for(15_000);
    assert!(backups.len() > 5 && simulation.outcomes(CD) == "settled settled");
    let world = simulation.world().clone();
    for (index, backup) in backups.into_iter().enumerate() {
        let mut restored = continued(&world, 1);
        restored.world().books[AB] = backup;
        restored.await_stop(AB);
        resume(&restored, true, STEPS_MAX).unwrap();
        restored.restart(AB);
        restored.run_for(10_000);
        let outcomes = restored.outcomes(AB);
        assert_eq!(restored.first_engine().problem(), None, "backup {index}");
        assert!(!outcomes.starts_with("settled") && !outcomes.contains("pending"), "backup {index}: {outcomes}");
        assert!(outcomes.contains(" settled settled"), "backup {index}: {outcomes}");
        assert_eq!(restored.world().paid_by(AB), FUNDS + 6, "backup {index}");
    }
}

#[test]
fn others_pass_an_unfunded_payment_until_they_have_taken_its_amount() {
    let mut simulation = patient(1);
    simulation.pay(AB, BOB, OPEN, FUNDS - 100);
    simulation.settle();
    simulation.pay(AB, ALICE, OPEN, 200);
    // Each payment spends the funds that have just arrived.
    for _ in 0..12 {
        simulation.pay(AB, BOB, OPEN, 60);
        simulation.run_for(1500);
        simulation.pay(CD, BOB, OPEN, 60);
        simulation.run_for(1500);
    }
    let outcomes = simulation.outcomes(AB);
    assert!(outcomes.starts_with("settled settled settled settled settled"), "{outcomes}");
    let amounts: Vec<u64> = simulation.world().closings(AB).iter().map(|own| own.0).filter(|sum| *sum > 0).collect();
    assert_eq!(amounts[..4], [FUNDS - 100, 60, 60, 60]);
}

#[test]
fn a_payment_that_was_passed_is_still_returned_in_time_and_a_long_file_blocks_nobody() {
    let mut simulation = upgraded(1, 1, &[AB, CD]);
    simulation.pay(AB, ALICE, OPEN, FUNDS + 1);
    simulation.pay(AB, BOB, OPEN, 5);
    reach(&mut simulation, "pending settled");
    simulation.run_for(500);
    assert!(simulation.first_engine().delays().contains("lacks funds"));
    simulation.run_for(MAX_WAIT_MILLISECONDS + 4000);
    assert_eq!(simulation.outcomes(AB), "AM04 settled");

    let mut simulation = patient(1);
    (0..140).for_each(|_| _ = simulation.pay(AB, EMPLOYER, OPEN, FUNDS + 1));
    let entries = simulation.world().books[AB].log.len();
    simulation.run_for(5000);
    assert_eq!(simulation.world().books[AB].log.len(), entries, "it stepped aside for nobody");
    simulation.pay(AB, BOB, OPEN, 5);
    simulation.run_for(10_000);
    assert_eq!(simulation.outcomes(AB), format!("{}settled", "pending ".repeat(140)));
}

#[test]
fn an_instant_payment_passes_its_own_payer_and_is_rejected_only_while_it_is_unsent() {
    let mut simulation = patient(1);
    simulation.pay(AB, ALICE, OPEN, FUNDS + 1);
    pay_instantly(&simulation, ALICE, OPEN, 5);
    reach(&mut simulation, "pending settled");
    pay_instantly(&simulation, BOB, OPEN, FUNDS + 1);
    pay_instantly(&simulation, BOB, HELD_BY_SENDER, 5);
    simulation.run_for(10_000);
    assert_eq!(simulation.outcomes(AB), "pending settled TM01 MS03");

    // The other bank answers after the limit, but before the bundle expires.
    let mut simulation = patient(1);
    simulation.freeze(CD, 3000);
    pay_instantly(&simulation, ALICE, OPEN, 5);
    reach(&mut simulation, "settled");
    simulation.freeze(AB, 3000);
    pay_instantly(&simulation, ALICE, OPEN, 6);
    reach(&mut simulation, "settled TM01");
}

//! Books that were restored to an earlier state, and resuming with them.

use super::world::{AB, CD, CHAIN, CLOSED, CLOSING, LISTED_BY_SENDER, OPEN, World, account};
use super::{STEP_MILLISECONDS, STEPS_MAX, Simulation, settings};
use crate::books::lane_of;
use crate::engine::Loss;
use crate::fault::Fault;
use crate::resume::report;
use std::task::{Context, Poll, Waker};
use syndic_client::interbank::Uetr;
use syndic_testkit::suite_or_soak;

const ALICE: u64 = 1001;

fn started() -> Simulation {
    let mut simulation = Simulation::new(1, 1, |_| {});
    simulation.run_for(1000);
    simulation
}

/// Runs `syndic-gateway resume` for AB, and kills it after a number of steps.
pub(super) fn resume(simulation: &Simulation, accepts_loss: bool, steps: usize) -> Option<Loss> {
    let engine = simulation.process(AB, simulation.gateways[AB].settings.clone()).engine;
    let mut command = Box::pin(async {
        if !accepts_loss {
            return engine.assess_loss().await;
        }
        let loss = engine.book_loss().await?;
        engine.resume(&loss).await?;
        Ok::<Loss, Fault>(loss)
    });
    (0..steps).find_map(|_| {
        simulation.world().pass(STEP_MILLISECONDS);
        match command.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(result) => Some(result.unwrap()),
            Poll::Pending => None,
        }
    })
}

/// AB's backup has the payments of 2 and 4 as unsent. It lacks that of 8, and the return of CD's 16. That of 64 is newer.
fn restored() -> World {
    let mut simulation = started();
    simulation.pay(AB, ALICE, OPEN, 1);
    simulation.settle();
    simulation.pay(AB, ALICE, OPEN, 2);
    simulation.pay(AB, ALICE, CLOSED, 4);
    let backup = simulation.world().books[AB].clone();
    simulation.pay(AB, ALICE, OPEN, 8);
    simulation.pay(CD, ALICE, CLOSING, 16);
    simulation.pay(CD, ALICE, OPEN, 32);
    simulation.settle();
    simulation.world().books[AB] = backup;
    simulation.pay(AB, ALICE, OPEN, 64);
    simulation.restart(AB);
    assert!(simulation.await_stop(AB).contains("restored"));
    simulation.world().clone()
}

fn missing(loss: &Loss) -> Vec<u64> {
    loss.missing.iter().map(|own| own.line.amount.get()).collect()
}

#[test]
fn resuming_pays_nothing_twice_and_names_what_is_missing_wherever_it_is_interrupted() {
    let world = restored();
    for steps in (0..STEPS_MAX).step_by(suite_or_soak(7, 1)) {
        let mut simulation = Simulation::new(1, 1, |_| {});
        *simulation.world() = world.clone();
        let first = resume(&simulation, true, steps);
        let is_complete = first.is_some();
        // The command can die after its last write.
        let is_resumed = simulation.world().books[AB].progress != world.books[AB].progress;
        if !is_resumed {
            simulation.await_stop(AB);
        }
        if let Some(loss) = if is_resumed { first } else { resume(&simulation, true, STEPS_MAX) } {
            assert_eq!((loss.settled, loss.returned, missing(&loss)), (2, 2, vec![8]), "step {steps}");
        }
        simulation.restart(AB);
        simulation.pay(AB, ALICE, OPEN, 128);
        simulation.run_until("every payment is booked", |own| own.world().is_settled());
        assert_eq!(simulation.outcomes(AB), "settled settled AC04 MS03 settled settled", "step {steps}");
        assert_eq!(simulation.world().paid_by(AB), 1 + 2 + 8 + 16 + 128, "step {steps}");
        assert_eq!(simulation.world().books[AB].credit_count(), 2, "step {steps}");
        if is_complete {
            assert!(resume(&simulation, true, STEPS_MAX).unwrap().channels.is_empty());
            return;
        }
    }
    panic!("the command never ended");
}

#[test]
fn a_lost_payment_that_is_repeated_before_the_resumption_goes_back_as_a_duplicate() {
    let simulation = Simulation::new(1, 1, |_| {});
    *simulation.world() = restored();
    simulation.pay(AB, ALICE, OPEN, 8);
    assert_eq!(missing(&resume(&simulation, true, STEPS_MAX).unwrap()), [8]);
    assert_eq!(simulation.outcomes(AB), "settled settled AC04 MS03 AM05 settled");
}

#[test]
fn a_payment_that_a_lost_bundle_withheld_keeps_its_reason() {
    let mut simulation = started();
    simulation.pay(AB, ALICE, OPEN, 1);
    simulation.settle();
    simulation.pay(AB, ALICE, LISTED_BY_SENDER, 2);
    let backup = simulation.world().books[AB].clone();
    simulation.pay(AB, ALICE, OPEN, 4);
    simulation.settle();
    assert_eq!(simulation.outcomes(AB), "settled RR04 settled");
    simulation.world().books[AB] = backup;
    simulation.restart(AB);
    simulation.await_stop(AB);
    resume(&simulation, true, STEPS_MAX).unwrap();
    assert_eq!(simulation.outcomes(AB), "settled RR04");
}

#[test]
fn a_restore_that_loses_a_rejection_outside_any_bundle_stops_the_gateway_and_asks_for_it() {
    for seed in 0..suite_or_soak(4, 100) {
        let mut simulation = Simulation::new(seed, 1, |_| {});
        simulation.run_for(1000);
        let backup = simulation.world().books[AB].clone();
        let start = simulation.world().now();
        if seed < 2 {
            simulation.pay(AB, ALICE, LISTED_BY_SENDER, 2);
            simulation.run_until("the payment is rejected", |own| own.outcomes(AB) == "RR04");
        } else {
            simulation.world().books[AB].refuse(Uetr::derive(CHAIN, b"refused"));
            simulation.run_until("the rejection may be answered", |own| {
                let world = own.world();
                world.books[AB].bookmark >= world.books[AB].refused
            });
        }
        assert!(simulation.world().now().since(start) < 5000, "seed {seed}");
        simulation.world().books[AB] = backup;
        simulation.restart(AB);
        assert!(simulation.await_stop(AB).contains("restored"), "seed {seed}");
        resume(&simulation, true, STEPS_MAX).unwrap();
        assert!(simulation.world().books[AB].awaits_rejections, "seed {seed}");
    }
}

#[test]
fn a_running_gateway_that_never_saw_a_lost_rejection_pays_on_no_channel() {
    // AB has the gateways 0 and 2. The rejection's bookmark is on lane 0.
    let payer = (ALICE..ALICE + 100).find(|payer| lane_of(account(AB, *payer), 2) == 1).unwrap();
    for seed in 0..suite_or_soak(4, 100) {
        let mut simulation = Simulation::new(seed, 2, |settings| settings.lanes = 2);
        simulation.world().books[AB].has_core_system = true;
        simulation.pay(AB, payer, OPEN, 1);
        simulation.settle();
        simulation.run_for(5000);
        let backup = simulation.world().books[AB].clone();
        simulation.freeze(2, 3_600_000);
        simulation.world().books[AB].refuse(Uetr::derive(CHAIN, b"refused"));
        simulation.run_until("the rejection may be answered", |own| {
            let world = own.world();
            world.books[AB].bookmark >= world.books[AB].refused
        });
        simulation.freeze(0, 3_600_000);
        simulation.world().books[AB] = backup;
        simulation.pay(AB, payer, OPEN, 2);
        simulation.freeze(2, 0);
        assert!(simulation.await_stop(2).contains("restored"), "seed {seed}");
        simulation.run_for(5000);
        assert_eq!(simulation.world().paid_by(AB), 1, "seed {seed}");
    }
}

#[test]
fn the_report_has_payers_debited_only_on_a_private_ledger() {
    let (world, simulation) = (restored(), Simulation::new(1, 1, |_| {}));
    *simulation.world() = world;
    let (loss, membership) = (resume(&simulation, false, STEPS_MAX).unwrap(), settings(AB).membership);
    let (private, core) = (report(&loss, &membership, false), report(&loss, &membership, true));
    assert!(private.contains("debit their payers") && private.contains(" (return of "), "{private}");
    assert!(core.contains("debit nobody") && core.contains("\n  return of "), "{core}");
    assert!(!core.contains("debit their payers") && core.contains(" 0.08 EUR from "), "{core}");
}

#[test]
fn a_loss_that_is_not_accepted_changes_nothing() {
    let (world, mut simulation) = (restored(), Simulation::new(1, 1, |_| {}));
    *simulation.world() = world.clone();
    assert!(missing(&resume(&simulation, false, STEPS_MAX).unwrap()).contains(&8));
    assert_eq!(simulation.world().blocks.len(), world.blocks.len());
    assert_eq!(simulation.world().books[AB].head(), world.books[AB].head());
    assert!(simulation.await_stop(AB).contains("restored"));
}

#[test]
fn a_restart_reports_a_restore_that_lost_only_incoming_credits() {
    let mut simulation = started();
    let backup = simulation.world().books[CD].clone();
    simulation.pay(AB, ALICE, OPEN, 5);
    simulation.settle();
    simulation.run_for(12_000);
    simulation.world().books[CD] = backup;
    simulation.restart(CD);
    assert!(simulation.await_stop(CD).contains("restored"));
}

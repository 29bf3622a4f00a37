//! The course of the month.

use crate::books::Books;
use crate::checks;
use crate::consortium::Consortium;
use crate::parties::EF;
use crate::plan::{Change, Day, Mishap, Outage, Use};
use crate::report::{Check, Outcome, Report};
use crate::uses::perform_all;
use futures::FutureExt;
use std::rc::Rc;
use std::time::Duration;
use syndic_tests::network::time::block_on;

pub(crate) fn run(plan: &[Day], report: &Rc<Report>, fault: Option<&'static str>, keeps_going: bool) {
    let mut consortium = Consortium::found(report, fault);
    live(&mut consortium, plan, keeps_going).unwrap_or_else(|error| report.fail(Check::Work, &error));
}

fn live(consortium: &mut Consortium, plan: &[Day], keeps_going: bool) -> Outcome {
    let world = &*consortium.world.clone();
    let (report, mut books) = (&world.report, Books::open());
    for (number, day) in plan.iter().enumerate() {
        consortium.wake(number as u64)?;
        world.programs.log(&format!("day {number}"));
        if number == 0 {
            block_on(consortium.open_for_business())?;
            consortium.back_up();
            block_on(checks::routine_audits(world))?;
        } else if plan[number - 1].changes.contains(&Change::Protocol5) {
            block_on(consortium.adopt_protocol_5())?;
        } else if plan[number - 1].changes.contains(&Change::Protocol6) {
            block_on(consortium.await_protocol(6))?;
        } else if plan[number - 1].changes.contains(&Change::Protocol7) {
            block_on(consortium.await_protocol(7))?;
        }
        block_on(consortium.await_settlement())?;
        books.begin(number as u64);
        day.deeds.iter().for_each(|deed| books.record(deed));
        work(consortium, day);
        block_on(checks::balances(world, &books));
        day.changes.iter().for_each(|change| report.step(change, consortium.change(*change)));
        if number + 1 == plan.len() {
            block_on(checks::audits(world));
            consortium.kill_gateways(&[EF]);
        }
        day.late_deeds.iter().for_each(|deed| books.record(deed));
        block_on(perform_all(world, &day.late_deeds));
        if !report.has_passed() && !keeps_going {
            return Ok(());
        }
    }
    books.close();
    block_on(checks::closing(world, &books));
    consortium.shared.check_logs();
    consortium.private.check_logs();
    report.require_all(Use::ALL);
    report.require_all(Mishap::ALL);
    report.require_all(Outage::ALL);
    report.require_all(Change::ALL);
    Ok(())
}

fn work(consortium: &mut Consortium, day: &Day) {
    let world = consortium.world.clone();
    let deeds = perform_all(&world, &day.deeds).boxed_local().shared();
    let mut work = |limit: Option<Duration>| match limit {
        Some(limit) => _ = block_on(async { tokio::time::timeout(limit, deeds.clone()).await }),
        None => block_on(deeds.clone()),
    };
    if let Some((outage, delay)) = day.outage {
        work(Some(delay));
        world.report.step(outage, consortium.suffer(outage, &mut work));
    }
    work(None);
}

//! Direct credits, deposits, refunds, lines without an amount, and the change to line version 2.

use super::restore_tests::resume;
use super::shared_accounts::DEPOSIT_MILLISECONDS;
use super::world::{
    AB, AMBIGUOUS, CD, CHAIN, CLOSED, CLOSING, EF, FUNDS, HELD_BY_RECEIVER, LISTED_BY_RECEIVER, OPEN, SHOP, World,
    account, code, currency, sealing_key,
};
use super::{STEPS_MAX, Simulation};
use crate::bookmark::{Bookmark, Format};
use crate::books::DEPOSIT_LANE;
use crate::engine::Job;
use crate::shared::{Change, Ending};
use syndic_client::api::booked::ReturnText;
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::LineKind::{Enquiry, Payment, Pull, Recall, Refusal, Return};
use syndic_client::interbank::{BundleId, Reason, Uetr, clean_text};
use syndic_testkit::suite_or_soak;
use syndic_types::account::AccountId;
use syndic_types::families::direct::Status;
use syndic_types::families::interbank::{Channel, Instruction, LINES_MAX};
use syndic_types::instruction::{Instruction as Any, PaymentId};
use syndic_types::transaction::TransactionId;

fn alice() -> AccountId {
    account(AB, OPEN)
}

fn shop() -> AccountId {
    account(EF, SHOP)
}

fn started(upgraded: &[usize]) -> Simulation {
    let mut simulation = Simulation::with_shared_accounts(1, 1, upgraded);
    simulation.run_for(3000);
    simulation
}

/// New gateways on a copy of a world.
fn continued(world: &World) -> Simulation {
    let simulation = Simulation::with_shared_accounts(1, 1, &[]);
    *simulation.world() = world.clone();
    simulation
}

fn code_of(simulation: &Simulation, deposit: PaymentId) -> String {
    simulation.world().deposit_at(deposit).code.map_or_else(String::new, |code| code.as_str().to_owned())
}

/// AB's outgoing lines with their outcomes, its credits, and the gains of the three shops.
fn summary(simulation: &Simulation) -> String {
    let (outcomes, world) = (simulation.outcomes(AB), simulation.world());
    let sent = world.books[AB].payments.iter().zip(outcomes.split(' '));
    let sent = sent.map(|(own, outcome)| format!("{} {} {outcome}", own.line.kind.name(), own.line.amount.get()));
    let received = world.books[AB].credits.values().map(|line| format!("{} {}", line.kind.name(), line.amount.get()));
    let [sent, received] = [sent.collect::<Vec<_>>(), received.collect()].map(|mut lines| {
        lines.sort();
        lines.join(", ")
    });
    format!("{sent} | {received} | {:?}", [AB, CD, EF].map(|bank| world.gain(account(bank, SHOP))))
}

/// Kills each gateway after each of its steps in turn. Then it restores each state that AB's books have had.
fn survives_crashes_and_restores(prepared: &Simulation, expected: &str) {
    let world = prepared.world().clone();
    let (mut whole, mut steps, mut backups) = (continued(&world), Vec::new(), vec![world.books[AB].clone()]);
    while !whole.world().is_at_rest() {
        assert!(steps.len() < STEPS_MAX, "{}", summary(&whole));
        steps.push(whole.step());
        let books = &whole.world().books[AB];
        if backups.last().unwrap().head() != books.head() {
            backups.push(books.clone());
        }
    }
    assert_eq!(summary(&whole), expected);
    for (count, step) in steps.iter().enumerate() {
        // A crash in a job that only reads is the same as one after the previous step.
        let Some((index, Job::Send(_) | Job::Answer(..) | Job::Deposit(_) | Job::Book(_) | Job::Record)) = *step else {
            continue;
        };
        // CD takes part only if it is sent a bundle.
        if index == CD && whole.world().books[CD].credit_count() == 0 {
            continue;
        }
        let mut simulation = continued(&world);
        (0..=count).for_each(|_| _ = simulation.step());
        simulation.restart(index);
        simulation.reconcile();
        assert_eq!(summary(&simulation), expected, "gateway {index} crashed at step {count}");
    }
    // Both before and after a bookmark covers the last booking.
    for pause in [0, 12_000] {
        whole.run_for(pause);
        for (count, backup) in backups.iter().enumerate() {
            let mut simulation = continued(&whole.world());
            simulation.world().books[AB] = backup.clone();
            assert!(resume(&simulation, true, STEPS_MAX).unwrap().missing.is_empty(), "backup {count}");
            simulation.reconcile();
            assert_eq!(summary(&simulation), expected, "backup {count}, restored after {pause} ms");
        }
    }
}

#[test]
fn direct_credits_are_paid_once_through_any_crash_or_restore() {
    let simulation = started(&[AB, CD]);
    for (payee, amount) in [(shop(), 1), (account(EF, 4999), 2), (account(AB, SHOP), 4), (account(CD, SHOP), 8)] {
        simulation.world().order(Payment, alice(), payee, amount);
    }
    // The ledger fails this line alone.
    simulation.world().order(Payment, alice(), shop(), 32);
    let unknown = PaymentId { transaction: TransactionId(CHAIN.0), instruction: 0 };
    simulation.world().books[AB].payments.last_mut().unwrap().line.details.request = Some(unknown);
    let expected =
        "payment 1 settled, payment 2 AC01, payment 32 TM01, payment 4 settled, payment 8 settled |  | [4, 8, 1]";
    survives_crashes_and_restores(&simulation, expected);
}

#[test]
fn deposits_are_credited_or_sent_back_once_through_any_crash_or_restore() {
    let simulation = started(&[AB, CD]);
    for (bank, payee, amount) in [(EF, OPEN, 1), (EF, CLOSED, 2), (EF, CLOSING, 4), (AB, OPEN, 8)] {
        simulation.world().deposit(Payment, account(bank, SHOP), account(AB, payee), amount);
    }
    survives_crashes_and_restores(&simulation, "return 4 settled | payment 1, payment 4, payment 8 | [-8, 0, -1]");
}

#[test]
fn a_shared_accounts_refunds_recall_and_pull_arrive_once_through_any_crash_or_restore() {
    let mut simulation = started(&[AB, CD]);
    let original = simulation.world().order(Payment, alice(), shop(), 8);
    let deposit = simulation.world().deposit(Payment, shop(), alice(), 4);
    simulation.reconcile();
    simulation.world().order(Recall { original, reason: Reason::CUST }, alice(), shop(), 0);
    simulation.reconcile();
    simulation.world().refuse_recall(original, shop());
    simulation.world().order(Recall { original, reason: Reason::CUST }, alice(), shop(), 0);
    simulation.world().refund(AB, original, 1, 1);
    simulation.world().refund(AB, original, 2, 2);
    simulation.world().recall(deposit);
    simulation.world().deposit(Pull, shop(), alice(), 0);
    let expected = "payment 64 settled, payment 8 settled, recall 0 settled, recall 0 settled, refusal 0 settled | \
                    payment 4, pull 0, recall 0, refusal 0, return 1, return 2 | [0, 0, 65]";
    survives_crashes_and_restores(&simulation, expected);
    simulation.reconcile();
    let world = simulation.world();
    let refund = world.books[AB].credits.values().find(|line| line.amount.get() == 2).unwrap();
    assert_eq!((refund.kind, refund.payee.account), (Return { original, reason: Reason::CUST }, alice()));
}

#[test]
fn pulls_recalls_refusals_and_partial_returns_cross_once_through_any_crash_or_restore() {
    let (mut simulation, bob) = (started(&[AB, CD]), account(CD, OPEN));
    let original = simulation.world().order(Payment, bob, alice(), 8);
    simulation.reconcile();
    simulation.world().order(Recall { original, reason: Reason::FRAD }, bob, alice(), 0);
    simulation.world().order(Pull, bob, alice(), 0);
    simulation.world().order(Return { original, reason: Reason::FOCR }, alice(), bob, 2);
    let expected = "payment 64 settled, refusal 0 settled, return 2 settled | payment 8, pull 0, recall 0 | [0, 0, 0]";
    survives_crashes_and_restores(&simulation, expected);
}

#[test]
fn the_books_agree_with_the_shared_ledger_whatever_fails_during_an_upgrade() {
    for seed in 0..suite_or_soak(3, 500) {
        let (mut simulation, mut orders) = (Simulation::with_shared_accounts(seed, 2, &[]), Vec::new());
        simulation.world().fault_rate = 5;
        for round in 0..120 {
            let [event, index, other, payee, amount] = [100, 4, 3, 4, 100].map(|bound| simulation.world().below(bound));
            let (bank, shop, amount) = (index % 2, account(other, SHOP), amount as u64 + 1);
            let (customer, payee) = (account(bank, OPEN), [OPEN, CLOSED, CLOSING, LISTED_BY_RECEIVER][payee]);
            match event {
                _ if round == 10 || round == 30 => simulation.world().upgrade(round / 30),
                0..8 => simulation.restart(index),
                8..12 => simulation.freeze(index, 8000),
                12..40 => orders.push((bank, simulation.world().order(Payment, customer, shop, amount))),
                40..50 => _ = simulation.pay(bank, OPEN, payee, amount),
                50..70 => _ = simulation.world().deposit(Payment, shop, account(bank, payee), amount),
                70..75 => _ = simulation.world().deposit(Pull, shop, customer, 0),
                75..80 => _ = simulation.world().order(Pull, customer, account(1 - bank, payee), 0),
                80..90 if !orders.is_empty() => {
                    let (bank, uetr) = orders.remove(0);
                    simulation.world().refund(bank, uetr, 1, 1);
                }
                _ => {}
            }
            simulation.run_for(500);
        }
        simulation.world().fault_rate = 0;
        simulation.reconcile();
        assert!(simulation.world().closings(AB).iter().any(|(_, ending)| matches!(ending, Ending::Direct(_))));
        assert!(simulation.world().deposits().any(|deposit| deposit.status == Status::Accepted));
    }
}

#[test]
fn resuming_names_a_direct_credit_that_the_books_have_lost() {
    let mut simulation = started(&[AB]);
    simulation.world().order(Payment, alice(), shop(), 1);
    let backup = simulation.world().books[AB].clone();
    simulation.world().order(Payment, alice(), shop(), 2);
    simulation.reconcile();
    // The gateway knows of a booking only when the books' answer has reached it.
    simulation.run_for(200);
    simulation.world().books[AB] = backup;
    simulation.world().order(Payment, alice(), shop(), 4);
    let deposit = simulation.world().deposit(Payment, shop(), alice(), 8);
    assert!(simulation.await_stop(AB).contains("restored"));
    assert_eq!(simulation.world().deposit_at(deposit).status, Status::Open);
    let loss = resume(&simulation, true, STEPS_MAX).unwrap();
    assert_eq!(Vec::from_iter(loss.missing.iter().map(|own| own.line.amount.get())), [2]);
    simulation.restart(AB);
    simulation.run_until("nothing is pending", |own| own.world().is_at_rest());
    assert_eq!(summary(&simulation), "payment 1 settled, payment 4 MS03 | payment 8 | [0, 0, -5]");
    assert_eq!(simulation.world().difference(AB), 2);
}

#[test]
fn one_queue_pays_both_kinds_of_account_and_returns_only_what_cannot_be_paid() {
    let mut simulation = started(&[AB, CD]);
    for (payee, amount) in [(SHOP, 1), (OPEN, 2), (SHOP, FUNDS), (OPEN, 4), (SHOP, 8)] {
        simulation.pay(AB, OPEN, payee, amount);
    }
    simulation.world().order(Pull, alice(), account(CD, SHOP), 0);
    simulation.reconcile();
    assert_eq!(simulation.outcomes(AB), "settled settled AM04 settled settled AG03");
    (0..100).for_each(|_| _ = simulation.pay(AB, OPEN, SHOP, 1));
    simulation.reconcile();
    assert_eq!(simulation.world().gain(account(CD, SHOP)), 109);
}

#[test]
fn an_id_with_two_holders_gets_no_new_payment_and_each_gets_its_own_returns() {
    let twice = account(CD, AMBIGUOUS);
    let mut simulation = started(&[CD]);
    simulation.world().order(Payment, alice(), twice, 1);
    simulation.reconcile();
    simulation.world().upgrade(AB);
    simulation.world().order(Payment, alice(), twice, 2);
    simulation.world().order(Payment, twice, account(AB, CLOSING), 4);
    simulation.world().deposit(Payment, twice, account(AB, CLOSING), 8);
    let pull = simulation.world().deposit(Pull, twice, alice(), 0);
    simulation.reconcile();
    assert_eq!(simulation.outcomes(AB), "AC01 AC01 settled settled");
    assert_eq!(code_of(&simulation, pull), "AG01");
    assert_eq!(simulation.world().gain(twice), 0);
    assert_eq!(simulation.world().books[CD].credited()[0].1, 4);
}

#[test]
fn a_bank_with_version_1_gets_payments_but_no_new_kind_of_line() {
    let mut simulation = started(&[AB]);
    let (original, reason) = (simulation.pay(AB, OPEN, OPEN, 1), Reason::CUST);
    simulation.reconcile();
    for kind in [Pull, Recall { original, reason }, Refusal { original, reason }] {
        simulation.world().order(kind, alice(), account(CD, OPEN), 0);
    }
    simulation.pay(CD, OPEN, OPEN, 2);
    simulation.reconcile();
    assert_eq!([AB, CD].map(|bank| simulation.outcomes(bank)), ["settled AG03 AG03 AG03", "settled"]);
    // Cancelling needs nothing of the other bank.
    let original = simulation.pay(AB, OPEN, OPEN, 4);
    simulation.world().order(Recall { original, reason }, alice(), account(CD, OPEN), 0);
    simulation.reconcile();
    assert_eq!(simulation.outcomes(AB), "settled AG03 AG03 AG03 CUST CUST");
}

#[test]
fn a_bookmark_of_version_2_follows_the_upgrade_and_precedes_the_first_delivery() {
    let mut simulation = started(&[]);
    let is_new_bookmark = |change: &Change| {
        let Change::Sent { bundle, bookmark, .. } = change else { return false };
        let id = BundleId { chain: CHAIN, channel: bundle.channel, sequence: bundle.sequence };
        id.channel.from == code(AB)
            && Bookmark::open(bookmark, id, &[sealing_key(AB)]).unwrap().format != Format::Version1
    };
    let expired = simulation.world().deposit(Payment, shop(), alice(), 1);
    simulation.run_for(DEPOSIT_MILLISECONDS + 1000);
    assert_eq!(code_of(&simulation, expired), "AB05");
    assert!(!simulation.world().blocks.iter().flatten().any(is_new_bookmark));
    simulation.world().deposit(Payment, shop(), alice(), 2);
    simulation.world().upgrade(AB);
    simulation.reconcile();
    assert_eq!(summary(&simulation), " | payment 2 | [0, 0, -2]");
    assert!(simulation.world().blocks.iter().flatten().take_while(|own| !is_delivery(own)).any(is_new_bookmark));
}

fn is_delivery(change: &Change) -> bool {
    matches!(change, Change::Closed(own) if matches!(own.ending, Ending::Delivered(_)))
}

#[test]
fn a_deposit_counts_with_the_ledgers_amount_and_goes_back_if_it_is_unreadable_or_screened_out() {
    let mut simulation = started(&[AB]);
    let line = simulation.world().line(Payment, shop(), alice(), 5000);
    simulation.world().deposit_line(shop(), 1, &line);
    let copied = simulation.world().deposit_line(account(CD, SHOP), 2, &line);
    let listed = simulation.world().deposit(Payment, shop(), account(AB, LISTED_BY_RECEIVER), 4);
    simulation.reconcile();
    assert_eq!([copied, listed].map(|id| code_of(&simulation, id)), ["FF01", "MS03"]);
    assert_eq!(summary(&simulation), " | payment 1 | [0, 0, -1]");
}

#[test]
fn a_held_deposit_stays_open_across_a_restart_and_delays_no_other() {
    let mut simulation = started(&[AB]);
    let held = simulation.world().deposit(Payment, shop(), account(AB, HELD_BY_RECEIVER), 1);
    simulation.world().deposit(Payment, shop(), alice(), 2);
    simulation.run_for(5000);
    simulation.restart(AB);
    simulation.run_for(5000);
    assert_eq!(summary(&simulation), " | payment 2 | [0, 0, -3]");
    simulation.reconcile();
    assert_eq!(simulation.world().deposit_at(held).status, Status::Rejected);
}

#[test]
fn a_gateway_that_misses_a_delivery_stops() {
    let mut simulation = started(&[AB]);
    let original = simulation.world().order(Payment, alice(), shop(), 8);
    simulation.reconcile();
    simulation.world().refund(AB, original, 1, 1);
    simulation.world().refund(AB, original, 1, 2);
    simulation.world().blocks.last_mut().unwrap().clear();
    simulation.world().refund(AB, original, 1, 3);
    assert!(simulation.await_stop(AB).contains("left out a delivery"));
}

#[test]
fn a_gateway_that_misses_the_events_of_its_credits_stops_and_refunds_nothing() {
    let mut simulation = started(&[AB]);
    simulation.world().order(Payment, alice(), shop(), 8);
    simulation.run_until("the shop is paid", |own| own.world().gain(shop()) == 8);
    if let Some(Change::Closed(bundle)) = simulation.world().blocks.last_mut().unwrap().last_mut() {
        bundle.ending = Ending::Empty;
    }
    assert!(simulation.await_stop(AB).contains("left out its direct credits"));
    assert_eq!(simulation.outcomes(AB), "pending");
}

#[test]
fn enquiries_about_and_from_shared_accounts_are_answered_within_a_limit() {
    let mut simulation = started(&[AB]);
    let engine = simulation.first_engine();
    for (payee, reason) in [(shop(), None), (account(AB, SHOP), None), (account(EF, 4999), Some(Reason::AC01))] {
        let ask = || engine.enquire(alice(), payee, "A Shop").unwrap();
        simulation.run_until("the enquiry is answered", |_| ask().is_some());
        assert_eq!(ask(), Some((NameMatch::NotAvailable, reason)));
    }
    for (payee, expected) in [(OPEN, "MTCH"), (CLOSED, "AC01"), (CLOSED, "AC01"), (CLOSED, "AC01"), (OPEN, "AG01")] {
        let enquiry = simulation.world().deposit(Enquiry, shop(), account(AB, payee), 0);
        simulation.reconcile();
        assert_eq!(code_of(&simulation, enquiry), expected);
    }
}

#[test]
fn a_shared_account_gets_nothing_that_is_due_to_a_private_holder_outside_the_published_ranges() {
    let (mut simulation, twice, reason) = (started(&[AB, CD]), account(CD, SHOP), Reason::CUST);
    let original = simulation.world().order(Payment, twice, alice(), 8);
    simulation.world().order(Pull, twice, alice(), 0);
    simulation.reconcile();
    simulation.world().order(Return { original, reason }, alice(), twice, 1);
    simulation.world().order(Return { original: Uetr::of_return(original), reason }, alice(), twice, 2);
    simulation.world().order(Payment, alice(), twice, 4);
    let text = ReturnText { original, reason, words: "" }.to_string();
    simulation.world().books[AB].payments.last_mut().unwrap().line.remittance = clean_text(&text);
    simulation.reconcile();
    assert_eq!(simulation.outcomes(AB), "AC01 settled AC01 settled");
    assert_eq!(simulation.world().gain(twice), 0);
}

#[test]
fn the_return_of_a_deposit_that_only_the_books_remember_reaches_the_shared_holder() {
    let (mut simulation, twice) = (started(&[AB, CD]), account(CD, AMBIGUOUS));
    let line = simulation.world().line(Payment, twice, alice(), 8);
    let channel = Channel { currency: currency(), from: code(CD), to: code(AB), lane: DEPOSIT_LANE };
    simulation.world().order(Return { original: line.uetr, reason: Reason::CUST }, alice(), twice, 8);
    simulation.world().books[AB].credits.insert((channel, 1, 0), line);
    simulation.run_until("nothing is pending", |own| own.world().is_at_rest());
    assert_eq!(simulation.world().gain(twice), 8);
}

#[test]
fn a_shared_accounts_return_is_credited_only_after_screening_has_seen_it() {
    let mut simulation = started(&[AB]);
    let original = simulation.world().order(Payment, alice(), shop(), 8);
    simulation.reconcile();
    simulation.world().is_screening_down = true;
    simulation.world().refund(AB, original, 1, 1);
    simulation.run_for(5000);
    assert_eq!(simulation.world().books[AB].credit_count(), 0);
    simulation.world().is_screening_down = false;
    simulation.reconcile();
    assert_eq!(summary(&simulation), "payment 8 settled | return 1 | [0, 0, 7]");
}

#[test]
fn a_notice_in_the_full_range_of_an_older_gateway_fails_and_stops_nothing() {
    let mut simulation = started(&[]);
    let original = (0..LINES_MAX).map(|_| simulation.pay(AB, OPEN, OPEN, 1)).max().unwrap();
    simulation.world().order(Recall { original, reason: Reason::CUST }, alice(), account(CD, OPEN), 0);
    let (world, channel) =
        (simulation.world().clone(), Channel { currency: currency(), from: code(AB), to: code(CD), lane: 0 });
    let sent = world.transactions.values().flatten().filter_map(|any| match any {
        Any::Interbank(own) if own.bundle().0 == channel => Some((**own).clone()),
        _ => None,
    });
    let mut send = sent.max_by_key(Instruction::bundle).unwrap();
    let Instruction::Send { sequence, bookmark, .. } = &mut send else { panic!("{send:?}") };
    let id = |sequence| BundleId { chain: CHAIN, channel, sequence };
    let last = Bookmark::open(bookmark, id(*sequence), &[sealing_key(AB)]).unwrap();
    *sequence += 1;
    *bookmark = Bookmark { end: world.books[AB].head(), ..last }.seal(id(*sequence), &sealing_key(AB)).unwrap();
    simulation.world().apply(send);
    simulation.reconcile();
    assert_eq!(simulation.outcomes(AB), ["MS03"; LINES_MAX + 1].join(" "));
}

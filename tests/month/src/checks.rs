//! Compares balances, statements and work lists with the scenario's books.

use crate::books::{Books, Item, Line, Takings};
use crate::parties::{CD, EF, Home, LEDGER_BANKS, Party, Role, cents_of};
use crate::programs::{PATIENCE, within};
use crate::report::{Check, Outcome};
use crate::world::{World, get_json, list};
use futures::future::{join_all, try_join_all};
use serde_json::Value;
use std::fmt::Debug;
use syndic_tests::network::processes::{number, text};

/// Compares two lists regardless of their order.
fn compare<T: PartialEq + Debug>(expected: &[T], mut found: Vec<T>) -> Outcome {
    let is_missing =
        |item: &&T| found.iter().position(|other| other == *item).map(|index| found.remove(index)).is_none();
    let missing: Vec<&T> = expected.iter().filter(is_missing).collect();
    if missing.is_empty() && found.is_empty() {
        Ok(())
    } else {
        Err(format!("missing {missing:?}, unexpected {found:?}"))
    }
}

/// The available balance, in the asset's smallest unit.
async fn balance(world: &World, party: Party, asset: &str) -> Outcome<i64> {
    if party.home() == Home::Core {
        return Ok(party.opening_cents() + world.core.statement(party).iter().map(|line| line.cents).sum::<i64>());
    }
    let all = list(&get_json(&format!("{}/v1/accounts/{party}/balances", world.urls(party)[0])).await?, "balances");
    Ok(all.iter().find(|own| own["asset"] == asset).and_then(|own| number(own, "available")).unwrap_or(0) as i64)
}

/// Waits until the day's payments have arrived.
pub(crate) async fn balances(world: &World, books: &Books) {
    let money = books.lines.keys().map(|party| (*party, "EUR", books.available(*party)));
    let units = books.units.iter().map(|((party, asset), count)| (*party, *asset, *count));
    let expected: Vec<(Party, &str, i64)> = money.chain(units).collect();
    let patience = if world.report.has_passed() { PATIENCE } else { PATIENCE / 15 };
    let agreed = within(patience, async || {
        world.core.read_outbox().await?;
        let found = try_join_all(expected.iter().map(|(party, asset, _)| balance(world, *party, asset))).await?;
        let wrong = expected.iter().zip(found).filter(|((_, _, units), found)| units != found);
        let mut wrong: Vec<String> = wrong
            .map(|((party, asset, units), found)| format!("{party:?} is off by {:+} units of {asset}", found - units))
            .collect();
        wrong.extend(world.core.has_pending().then(|| "the core system lacks a final status".to_owned()));
        if wrong.is_empty() { Ok(()) } else { Err(wrong.join("; ")) }
    });
    match agreed.await {
        Ok(()) => world.report.count("balances", expected.len()),
        Err(error) => world.report.fail(Check::Balance, &error),
    }
}

async fn statement(world: &World, books: &Books, party: Party) -> Outcome {
    let lines = if party.home() == Home::Core {
        world.core.statement(party)
    } else {
        let statement = world.statement(party).await?;
        compare(&[books.balance(party)], vec![cents_of(&text(&statement, "closing_balance"))])?;
        // Their entries depend on how payments were bundled. The audit matches them with the bundles.
        if matches!(party.role, Role::Settlement | Role::Position) {
            return Ok(());
        }
        let entries = list(&statement, "entries");
        // In JSON, a return may only point to its original.
        let reference = |entry: &Value| {
            let original =
                entries.iter().find(|other| entry["end_to_end_id"] == "" && other["payment"] == entry["returns"]);
            text(original.unwrap_or(entry), "end_to_end_id")
        };
        let line = |entry: &Value| Line {
            day: (0..=world.report.day.get())
                .find(|day| text(entry, "time").starts_with(&world.date(*day)))
                .unwrap_or(u64::MAX),
            cents: cents_of(&text(entry, "amount")) * if entry["direction"] == "debit" { -1 } else { 1 },
            counterparty: text(entry, "counterparty"),
            reference: reference(entry),
        };
        entries.iter().map(line).collect()
    };
    world.report.count("statement entries", lines.len());
    compare(&books.lines[&party], lines)
}

/// Compares a shop's report with the books, for each day and for the whole month.
async fn shop_report(world: &World, books: &Books, shop: Party) -> Outcome {
    let today = world.report.day.get();
    for (first, last) in (0..=today).map(|day| (day, day)).chain([(0, today)]) {
        let query = format!("account={shop}&from={}&to={}", world.date(first), world.date(last));
        let report = get_json(&format!("{}/v1/shop-report?{query}", world.public_url(shop))).await?;
        let totals = list(&report, "totals").into_iter().find(|totals| totals["asset"] == "EUR");
        let cents = |name| totals.as_ref().map_or(0, |totals| text(totals, name).parse().unwrap_or(i64::MIN));
        let found = Takings { gross: cents("gross"), refunds: cents("refunds"), fees: cents("fees") };
        let expected = books.takings.range((shop, first)..=(shop, last)).fold(Takings::default(), |sum, (_, day)| {
            Takings { gross: sum.gross + day.gross, refunds: sum.refunds + day.refunds, fees: sum.fees + day.fees }
        });
        compare(&[expected], vec![found]).map_err(|error| format!("{query}: {error}; gaps {}", report["gaps"]))?;
        world.report.count("shop reports", 1);
    }
    Ok(())
}

fn item(exception: &Value) -> Item {
    (text(exception, "kind"), cents_of(&text(exception, "amount")))
}

async fn work_list(world: &World, books: &Books, party: Party) -> Outcome {
    let amounts = async |kind: &str, command: &str, name: &str| -> Outcome<Vec<Item>> {
        let entries = list(&world.ask(party, command).await?, name);
        Ok(entries
            .iter()
            .map(|entry| (kind.to_owned(), number(entry.get(kind).unwrap_or(entry), "amount").unwrap() as i64))
            .collect())
    };
    let found = match party.role {
        _ if party.home() == Home::Core => world.core.work_list(party),
        Role::Settlement => {
            amounts("obligation", &format!("settlement queue EUR {}", party.bank), "obligations").await?
        }
        Role::Guarantee => amounts("owed", "mandate owed", "owed").await?,
        _ => world.exceptions(party, &party.to_string()).await?.iter().map(item).collect(),
    };
    world.report.count("work items", found.len());
    compare(books.unfinished.get(&party).map_or(&[], Vec::as_slice), found)
}

/// A bank's list must have everything that its customers' lists have. A recall between two of them is listed once.
async fn bank_list(world: &World, books: &Books, bank: &'static str) -> Outcome {
    let found: Vec<Item> = world.exceptions(Role::Shop.at(bank), bank).await?.iter().map(item).collect();
    let own = books.unfinished.iter().filter(|(party, _)| party.bank == bank && party.role < Role::Settlement);
    let missing: Vec<&Item> = own.flat_map(|(_, items)| items).filter(|item| !found.contains(item)).collect();
    if missing.is_empty() { Ok(()) } else { Err(format!("missing {missing:?}")) }
}

pub(crate) async fn closing(world: &World, books: &Books) {
    let note = |check, subject: &dyn Debug, outcome: Outcome| {
        outcome.unwrap_or_else(|error| world.report.fail(check, &format!("{subject:?}: {error}")));
    };
    join_all(books.lines.keys().map(async |party| {
        note(Check::Statement, party, statement(world, books, *party).await);
        if party.role == Role::Shop && party.home() != Home::Core {
            note(Check::Statement, party, shop_report(world, books, *party).await);
        }
        note(Check::WorkList, party, work_list(world, books, *party).await);
    }))
    .await;
    join_all(LEDGER_BANKS.map(async |bank| note(Check::WorkList, &bank, bank_list(world, books, bank).await))).await;
}

/// Audits each ledger since its checkpoint, and renews that.
pub(crate) async fn routine_audits(world: &World) -> Outcome {
    for party in [Role::Settlement.at(EF), Role::Position.at(CD)] {
        world.run(party, &format!("audit --checkpoint audited-{party}.txt")).await?;
    }
    Ok(())
}

pub(crate) async fn audits(world: &World) {
    routine_audits(world).await.unwrap_or_else(|error| world.report.fail(Check::Audit, &error));
    let (shared, private) = (Role::Settlement.at(EF), &world.private_urls[0]);
    let audits = [
        (shared, "audit".to_owned()),
        (Role::Position.at(CD), "audit".to_owned()),
        (shared, "interbank audit EF --sealing-key auditor.key".to_owned()),
        (shared, format!("interbank audit CD --sealing-key auditor.key --private-node {private}")),
    ];
    for outcome in join_all(audits.iter().map(|(party, command)| world.run(*party, command))).await {
        outcome.unwrap_or_else(|error| world.report.fail(Check::Audit, &error));
    }
}

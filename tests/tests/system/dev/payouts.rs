//! Files that are signed once: each line is paid at most once, and can be found, proven and returned.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, HEADINGS, Office, STAFF};

#[test]
fn each_line_has_its_own_outcome_and_proof_and_is_paid_once_on_either_path() {
    let office = Office::open();
    office.salaries("three.csv", 3);
    office.salaries("all.csv", 300);
    office.salaries("again.csv", 3);
    assert_eq!(office.json("$PAY three.csv --run dec")["paid"], 3);
    let entries = office.audit();
    let paid = office.json("$PAY all.csv --run dec");
    assert_eq!([&paid["paid"], &paid["paid_before"]], [297, 3]);
    assert!(office.audit() - entries < 297 + 20, "a line leaves one entry, and a chunk two");
    assert_eq!(office.json("tail -2 all.csv >> again.csv; $PAY again.csv --run dec")["paid_before"], 5);
    let by_hand = format!(
        "syndic transfer 0.10 EUR --from $EMPLOYER --to {} --run dec --order S200 --end-to-end-id E-200 \
         --remittance '=Salary 200' $ALICE",
        STAFF[0]
    );
    assert!(office.run(&by_hand).done().out.starts_with("already paid, not paid again"));
    office.refused(&by_hand.replace("0.10", "0.11"), "already paid with different details");
    assert_eq!(office.received(), [1500, 1500]);

    let payment = office.payment("E-200");
    let verify = "syndic verify line.json --genesis net/genesis.json";
    assert!(
        office.run(&format!("syndic proof line {payment} > line.json; {verify}")).done().out.contains("order S200")
    );
    office.refused(&format!("sed -i s/S200/S201/ line.json; {verify}"), "false");

    office.run(&format!("syndic account freeze {} --grade hold-all $CD", STAFF[1])).done();
    office.refused("$PAY all.csv --run jan", "similar_order");
    let said = office.run("$PAY all.csv --run jan --allow-similar --status-report status.xml");
    assert_eq!((said.status, &said.json()["paid"], &said.json()["refused"]), (1, &150.into(), &150.into()));
    assert_eq!(office.read("status.xml").matches("<Cd>AC06</Cd>").count(), 150);
    assert_eq!(office.available(EMPLOYER), 100_000 - 4500);
    office.audit();
}

#[test]
fn payers_who_pay_each_other_use_payouts_only_if_none_needs_money_from_the_file() {
    let office = Office::open();
    let branch = "AB42-5002";
    office.run(&format!("syndic account open {branch} --holder $(cat net/keys/alice.public) $AB")).done();
    for (run, is_payout) in [("empty", false), ("funded", true)] {
        let rows = (0..220).map(|row| match row {
            0 => format!("{run}-0,{EMPLOYER},{branch},50.00,EUR,,{run}-0\n"),
            1..200 => format!("{run}-{row},{branch},{},0.10,EUR,,{run}-{row}\n", STAFF[0]),
            _ => format!("{run}-{row},{EMPLOYER},{},0.10,EUR,,{run}-{row}\n", STAFF[1]),
        });
        office.write(&format!("{run}.csv"), &format!("{HEADINGS}{}", rows.collect::<String>()));
        assert_eq!(office.json(&format!("$PAY {run}.csv --run {run} --allow-similar"))["paid"], 220);
        let found = office.json(&format!("syndic payments --end-to-end-id {run}-1 --json"));
        assert_eq!(found.to_string().contains("payout"), is_payout, "{found}");
    }
    assert_eq!((office.available(branch), office.received()), (10_000 - 3980, [3980, 400]));

    let ring = [(EMPLOYER, branch), (branch, EMPLOYER)].into_iter().cycle().zip(0..24);
    let ring = ring.map(|((payer, payee), row)| format!("R{row},{payer},{payee},800.00,EUR,,R-{row}\n"));
    office.write("ring.csv", &format!("{HEADINGS}{}", ring.collect::<String>()));
    assert_eq!(office.json("$PAY ring.csv --run ring")["paid"], 24, "each row needs the one before it");
    office.audit();
}

#[test]
fn runs_that_are_killed_or_overlap_pay_each_order_once() {
    let office = Office::open();
    office.salaries("a.csv", 4000);
    let interrupted = "cp a.csv b.csv; cp a.csv c.csv
        $PAY a.csv --run dec --in-flight 63 & payer=$!
        until syndic payments --end-to-end-id E-0 --json | grep -q payout; do kill -0 $payer; done
        kill -9 $payer || true
        $PAY b.csv --run dec & payer=$!
        $PAY c.csv --run dec; wait $payer";
    office.run(interrupted).done();
    assert_eq!(office.json("$PAY a.csv --run dec")["paid_before"], 4000);
    assert_eq!(office.received(), [20_000, 20_000]);
    office.audit();
}

#[test]
fn an_all_or_nothing_file_is_paid_whole_or_not_at_all() {
    let office = Office::open();
    office.salaries("a.csv", 2000);
    office.run(&format!("syndic account freeze {} --grade hold-all $CD", STAFF[1])).done();
    assert_eq!(office.run("$PAY a.csv --run dec --all-or-nothing").json()["refused"], 2000);
    assert_eq!((office.available(EMPLOYER), office.available(STAFF[0])), (100_000, 0));
    office.run(&format!("syndic account unfreeze {} $CD", STAFF[1])).done();

    // The payer goes away after the first line was paid, and the nodes pay the others.
    let interrupted = "$PAY a.csv --run dec --all-or-nothing --in-flight 63 & payer=$!
        until syndic payments --end-to-end-id E-0 --json | grep -q payout; do kill -0 $payer; done
        kill -9 $payer || true";
    office.run(interrupted).done();
    // Nodes leave a staged chunk to the payer for 20 s.
    office.advance(21);
    office.run("syndic payments --end-to-end-id E-1999 --json | grep -q payout").done();
    assert_eq!(office.json("$PAY a.csv --run dec --all-or-nothing")["paid_before"], 2000);
    assert_eq!((office.available(EMPLOYER), office.received()), (80_000, [10_000, 10_000]));
    office.audit();
}

#[test]
fn a_payee_returns_a_payment_at_most_once_in_full() {
    let office = Office::open();
    office.salaries("a.csv", 10);
    office.run("$PAY a.csv --run dec").done();
    let [first, second] = ["E-0", "E-2"].map(|id| office.payment(id));
    office.run(&format!("syndic recall {first} --code DUPL $ALICE")).done();
    assert_eq!(office.received(), [50, 50], "a recall only asks");
    office.refused(&format!("syndic return {first} $ALICE"), STAFF[0]);
    office.run(&format!("syndic return {first} 0.04 --code AC04 $BOB")).done();
    office.refused(&format!("syndic return {first} 0.04 $BOB"), "return 1 of this payment was already made");
    office.refused(&format!("syndic return {first} 0.07 --sequence 2 $BOB"), "0.06 EUR");
    office.run(&format!("syndic return {first} 0.06 --sequence 2 $BOB; syndic refund {second} 0.10 $BOB")).done();
    office.refused(&format!("syndic return {second} 0.01 --sequence 2 $BOB"), "already returned in full");
    assert_eq!(office.received(), [30, 50]);
    let third = office.payment("E-4");
    office.run(&format!("syndic recall {third} --code DUPL $ALICE")).done();
    let again = office.json("$PAY a.csv --run dec");
    assert_eq!([&again["paid_before"], &again["returned"], &again["recalled"]], [10, 2, 1], "{again}");
    assert!(office.read("a.csv.dec.result.csv").contains("returned"));
    a_returned_payment_is_replaced_once_under_a_new_id(&office);
    office.audit();
}

fn a_returned_payment_is_replaced_once_under_a_new_id(office: &Office) {
    let replaced = office.json("sed -i s/^S0,/NEW,/ a.csv; $PAY a.csv --run dec");
    assert_eq!([&replaced["paid"], &replaced["paid_before"]], [1, 9], "{replaced}");
    assert!(replaced["warnings"].to_string().contains("was returned in full"), "{replaced}");
    assert_eq!(office.json("$PAY a.csv --run dec")["paid_before"], 10);
    office.stopped_as_similar("sed -i s/^NEW,/NEWER,/ a.csv; $PAY a.csv --run dec");
    assert_eq!(office.json("$PAY a.csv --run dec --only-new")["paid_before"], 10);
    assert_eq!(office.received(), [40, 50]);
}

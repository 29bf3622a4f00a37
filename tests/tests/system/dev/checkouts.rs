//! Checkouts for a payment, a hold and a mandate, through the command line.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::dev;
use syndic_tests::network::processes::text;

#[test]
fn the_outcome_names_the_payment_to_refund_or_the_hold_or_mandate_to_use() {
    let network = dev::network(&[]);
    let read = |command: &str| network.syndic(&command.split(' ').chain(["--json"]).collect::<Vec<_>>());
    let by = |key: &str, command: &str| read(&format!("{command} --key {}", network.argument(&format!("{key}.key"))));
    by("AB", "asset create EUR --issuer AB --name Euro --decimals 2").done();
    let payer = network.open("AB", 1, &network.new_key("payer.key"));
    let shop = network.open("CD", 2, &network.new_key("shop.key"));
    by("AB", &format!("asset mint EUR 100 --to {payer}")).done();
    let create = |options: &str| {
        let created = by("shop", &format!("request create EUR {options} --to {shop} --for 10m")).done().json();
        let id = format!("{}:0", text(&created, "transaction"));
        assert_eq!(text(&created, "request"), id);
        assert!(text(&created, "link").ends_with(&format!("#pay={id}")));
        id
    };
    let outcome = |id: &str| read(&format!("request outcome {id}")).done().json();

    for options in ["1 --invoice plain", "2 --invoice web --return-url https://shop.example/2"] {
        let id = create(options);
        assert_eq!(outcome(&id)["status"], "open");
        let paid = by("payer", &format!("request pay {id} --by {payer}")).done().json();
        assert_eq!(outcome(&id)["payment"], format!("{}:0", text(&paid, "transaction")));
    }
    let (hold, mandate) = (create("30 --invoice stay --hold-for 2d"), create("9 --invoice club --every month"));
    for id in [&hold, &mandate] {
        assert_ne!(by("payer", &format!("request pay {id} --by {payer}")).status, 0);
        by("payer", &format!("request accept {id} --by {payer}")).done();
        assert_eq!(outcome(id)["payer"], payer);
    }
    let (abandoned, cancelled) = (create("5 --invoice late --hold-for 1d"), create("6"));
    by("shop", &format!("request cancel {cancelled}")).done();
    dev::advance(&network, "11m");
    assert!(by("payer", &format!("request accept {abandoned} --by {payer}")).out.contains("request_over"));
    let statuses = [&hold, &mandate, &abandoned, &cancelled].map(|id| text(&outcome(id), "status"));
    assert_eq!(statuses, ["done", "done", "expired", "cancelled"]);

    by("shop", &format!("hold capture stay 20 --from {payer} --to {shop}")).done();
    let collect = format!("mandate collect club --payer {payer} --creditor {shop} --run club");
    by("shop", &format!("{collect} 9 --order 1")).done();
    assert!(by("shop", &format!("{collect} 0.01 --order 2")).out.contains("mandate_period_limit"));
    assert_eq!([&payer, &shop].map(|account| network.available(&network.nodes[0], account, "EUR")), [6800, 3200]);
    network.syndic(&["audit"]).done();
}

//! Clearing, agreements and contracts, simulated without a network.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use serde_json::json;
use syndic_tests::network::shell::{Shell, checkout};

#[test]
fn a_gridlock_is_resolved_offline_as_far_as_the_liquidity_allows() {
    let shell = Shell::installed();
    std::fs::write(shell.path("ring.csv"), "debtor,creditor,amount\nA,B,10\nB,C,9\nC,A,8\nA,C,5\n").unwrap();
    let settled = |liquidity: &str| {
        shell.run(&format!("syndic settlement simulate ring.csv --liquidity {liquidity} --json")).done().json()["settled"].clone()
    };
    assert_eq!([settled("A=1"), settled("A=2"), settled("A=7")], [json!([]), json!([1, 2, 3]), json!([1, 2, 3, 4])]);

    let after = |liquidity: &str| {
        let said = shell.run(&format!("syndic settlement simulate ring.csv --liquidity {liquidity} --json"));
        said.done().json()["participants"][0]["balance"].clone()
    };
    assert_eq!([after("A=3"), after("A=3.5")], ["1", "1.50"]);
    std::fs::write(shell.path("ring.csv"), "debtor,creditor,amount\nA,B,10.25\nB,C,9.5\nC,A,8\n").unwrap();
    assert_eq!([settled("A=2.24"), settled("A=2.25")], [json!([]), json!([1, 2, 3])]);
    assert_eq!(after("A=3"), "0.75");
}

#[test]
fn every_template_and_example_passes_its_own_simulation() {
    let (shell, root) = (Shell::installed(), checkout().display());
    let said = shell.run(&format!(
        "set -e; for file in '{root}'/examples/agreements/*.toml; do syndic agreement simulate $file; done"
    ));
    assert_eq!(said.done().out.matches("If nobody acts after signing").count(), 5);
    for example in ["stamp-card", "group-purchase"] {
        assert!(
            shell
                .run(&format!("syndic contract test '{root}/sdk/contracts/{example}'"))
                .done()
                .out
                .contains("2 passed")
        );
    }
}

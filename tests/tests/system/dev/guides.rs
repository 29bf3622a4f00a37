//! The tutorials and guides, typed in an empty directory with `syndic-node dev` in place of `syndic testnet up`.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use syndic_tests::network::dev::DevNode;
use syndic_tests::network::shell::{Shell, checkout};

/// The commands in the blocks of a document that are marked `console`.
pub(crate) fn commands(document: &str) -> Vec<String> {
    let text = std::fs::read_to_string(checkout().join(document)).unwrap().replace("\\\n", " ");
    let blocks = text.split("```console\n").skip(1).map(|rest| rest.split("```").next().unwrap());
    blocks.flat_map(str::lines).filter_map(|line| line.strip_prefix("$ ")).map(str::to_owned).collect()
}

/// Runs commands one after another in one shell, and returns all that they printed.
pub(crate) fn type_in(shell: &Shell, commands: &[String]) -> String {
    assert!(commands.len() >= 5, "the page has only the commands {commands:?}");
    shell.run(&format!("set -euvo pipefail\n{}\n", commands.join("\n"))).done().out
}

/// Runs the commands of a page so many times on one network.
fn follow_repeatedly(page: &str, times: usize) -> String {
    const UP: &str = "syndic testnet up";
    let mut commands = commands(page);
    assert!(commands.iter().any(|command| command == UP), "{page} starts no network");
    commands.pop_if(|command| *command == "syndic testnet down");
    commands.retain(|command| command != UP);
    let shell = Shell::installed();
    let _node = DevNode::start(&shell, "testnet");
    type_in(&shell, &vec![commands; times].concat())
}

fn follow(page: &str) -> String {
    follow_repeatedly(page, 1)
}

#[test]
fn the_tutorial_on_issuing_an_asset_works() {
    assert!(follow("docs/tutorials/issue-an-asset.md").contains("250.00"));
}

#[test]
fn the_tutorial_on_paying_over_http_works() {
    assert!(follow("docs/tutorials/first-payment-over-http.md").contains("applied"));
}

#[test]
fn the_examples_of_the_http_guide_work_and_pay_nothing_when_they_run_again() {
    let printed = follow_repeatedly("docs/integrate/http-api.md", 2);
    let count = |outcome: &str| printed.lines().filter(|line| *line == outcome).count();
    assert_eq!(["applied", "order_repeated", "idempotency_key_repeated"].map(count), [2, 1, 3], "{printed}");
}

#[test]
fn the_examples_of_the_guide_to_two_phase_payments_work() {
    assert!(follow("docs/integrate/two-phase-payments.md").contains("captured"));
}

#[test]
fn the_examples_of_the_guide_to_signing_work() {
    assert!(follow("docs/integrate/signing.md").contains("done: "));
}

#[test]
fn the_examples_of_the_guide_to_payment_files_work() {
    assert!(follow("docs/integrate/payment-files.md").contains("true: payout line"));
}

#[test]
fn the_examples_of_the_guide_to_approvals_work() {
    assert!(follow("docs/integrate/approvals.md").contains("of AB69-5001: cancelled"));
}

#[test]
fn the_guide_to_a_payroll_replaces_the_approved_file() {
    assert!(follow("docs/guides/payroll.md").contains("of AB69-5001: cancelled"));
}

#[test]
fn the_examples_of_the_guide_to_statements_work() {
    assert!(follow("docs/integrate/statements.md").contains("true: statement"));
}

#[test]
fn the_examples_of_the_guide_to_reconciliation_work() {
    assert!(follow("docs/integrate/reconciliation.md").contains("INV-18"));
}

#[test]
fn the_examples_of_the_guide_to_direct_debits_work() {
    assert!(follow("docs/integrate/direct-debits.md").contains("returns 20.00 DEM"));
}

#[test]
fn the_examples_of_the_guide_to_agreements_work() {
    assert!(follow("docs/integrate/agreements.md").contains("Clause 1 is performed."));
}

#[test]
fn the_examples_of_the_guide_to_contracts_work() {
    assert!(follow("docs/integrate/contracts.md").contains("It has paid 4.50 DEM"));
}

#[test]
fn the_examples_of_the_guide_to_settlement_work() {
    assert!(follow("docs/integrate/settlement.md").contains("queued as obligation 4 of AB"));
}

#[test]
fn the_examples_of_the_guide_to_securities_work() {
    assert!(follow("docs/integrate/securities.md").contains("+307.50"));
}

#[test]
fn the_examples_of_the_guide_to_customer_checks_work() {
    assert!(follow("docs/integrate/customer-checks.md").contains("from Alice; to Bob; therapy"));
}

/// The lines of the blocks of a document that are marked `console` or `sh`, without the comments at their ends.
fn shell_lines(document: &str) -> Vec<String> {
    let text = std::fs::read_to_string(checkout().join(document)).unwrap();
    let blocks = text.split("```").filter(|block| block.starts_with("console\n") || block.starts_with("sh\n"));
    blocks.flat_map(str::lines).map(|line| line.split("  # ").next().unwrap().trim_end().to_owned()).collect()
}

/// Other tests run the English pages, so this one covers the commands of the translations.
#[test]
fn the_chinese_pages_have_the_commands_of_the_english_ones() {
    let mut pairs = vec![("README.md".to_owned(), "README.zh.md".to_owned())];
    for entry in std::fs::read_dir(checkout().join("docs/tutorials")).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        pairs.push((format!("docs/tutorials/{name}"), format!("docs/zh/{name}")));
    }
    for (english, chinese) in pairs {
        assert!(checkout().join(&chinese).exists(), "{english} has no translation: write {chinese}");
        let expected = shell_lines(&english);
        assert!(expected.len() >= 5, "{english} has only {} lines of commands", expected.len());
        assert_eq!(shell_lines(&chinese), expected, "{chinese} must have the commands of {english}");
    }
}

#[test]
fn the_files_that_the_readme_names_exist() {
    for readme in ["README.md", "README.zh.md"] {
        let text = std::fs::read_to_string(checkout().join(readme)).unwrap();
        let named = text
            .split('`')
            .filter(|word| word.starts_with("docs/") || word.starts_with("examples/") || word.ends_with(".rs"));
        for name in named {
            assert!(checkout().join(name).exists(), "{readme} names {name}, which is not there");
        }
    }
}

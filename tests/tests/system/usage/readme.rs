//! The README's tour, the tutorials and the HTTP guide, typed in an empty directory as with installed programs.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use syndic_tests::network::shell::{Shell, checkout};

/// The commands in the blocks of a document that are marked `console`.
fn commands(document: &str) -> Vec<String> {
    let text = std::fs::read_to_string(checkout().join(document)).unwrap().replace("\\\n", " ");
    let blocks = text.split("```console\n").skip(1).map(|rest| rest.split("```").next().unwrap());
    blocks.flat_map(str::lines).filter_map(|line| line.strip_prefix("$ ")).map(str::to_owned).collect()
}

#[test]
fn every_command_of_the_readme_works_as_it_stands() {
    let commands = commands("README.md");
    assert!(commands.len() >= 15, "the README has only {} commands", commands.len());
    // The commands one after another in one shell, as they are typed.
    let script = format!("set -euo pipefail\n{}\n", commands.join("\n"));
    let said = Shell::installed().run(&format!("set -v\n{script}"));
    assert_eq!(said.status, 0, "{}\n{}", said.out, said.err);
    for expected in ["every node votes", "voting     yes", "true: CD23-2002 has", "sound"] {
        assert!(said.out.contains(expected) || said.err.contains(expected), "{expected:?} is missing:\n{}", said.out);
    }
}

/// Runs the commands of a page one after another in one shell, and returns all that they printed.
fn follow(page: &str) -> String {
    let commands = commands(page);
    assert!(commands.len() >= 5, "{page} has only {} commands", commands.len());
    let said = Shell::installed().run(&format!("set -euvo pipefail\n{}\n", commands.join("\n")));
    assert_eq!(said.status, 0, "{}\n{}", said.out, said.err);
    said.out
}

#[test]
fn the_first_network_tutorial_works() {
    assert!(follow("docs/tutorials/first-network.md").contains("CD23-2002 has"));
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
    let commands = commands("docs/integrate/http-api.md");
    let [up, examples @ .., down] = &commands[..] else { panic!("the guide has no commands") };
    let examples = examples.join("\n");
    let said = Shell::installed().run(&format!("set -euvo pipefail\n{up}\n{examples}\n{examples}\n{down}\n"));
    assert_eq!(said.status, 0, "{}\n{}", said.out, said.err);
    let count = |outcome: &str| said.out.lines().filter(|line| *line == outcome).count();
    assert_eq!(["applied", "order_repeated", "idempotency_key_repeated"].map(count), [2, 1, 3], "{}", said.out);
}

#[test]
fn the_examples_of_the_guide_to_two_phase_payments_work() {
    assert!(follow("docs/integrate/two-phase-payments.md").contains("captured"));
}

#[test]
fn the_examples_of_the_guide_to_remote_access_work() {
    assert!(follow("docs/operate/remote-access.md").contains("submitter"));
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

/// The tests above run the English pages, so this one covers the commands of the translations.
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

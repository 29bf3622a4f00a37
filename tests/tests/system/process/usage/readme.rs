//! The README's tour and the pages about real nodes, typed in an empty directory as with installed programs.

use crate::dev::guides::{commands, type_in};
use syndic_tests::network::dev::DevNode;
use syndic_tests::network::shell::Shell;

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

fn follow(page: &str) -> String {
    type_in(&Shell::installed(), &commands(page))
}

#[test]
fn the_first_network_tutorial_works() {
    assert!(follow("docs/tutorials/first-network.md").contains("CD23-2002 has"));
}

#[test]
fn the_examples_of_the_guide_to_remote_access_work() {
    assert!(follow("docs/operate/remote-access.md").contains("submitter"));
}

/// The other guides are tested on `syndic-node dev`, which must begin as the network that their readers start.
#[test]
fn dev_has_the_accounts_and_the_first_payment_of_a_test_network() {
    let (real, dev) = (Shell::installed(), Shell::installed());
    real.run("syndic testnet up").done();
    let _node = DevNode::start(&dev, "testnet");
    let script = "set -euo pipefail
        for file in testnet/keys/*.public; do echo $file; test $(< $file) = $(syndic keys show ${file%public}key); done
        syndic asset list --json | jq -c '.assets[]'
        syndic account list --json | jq -c '.accounts[] | [.account, .label]'
        for account in AB11-1001 CD23-2002; do
            syndic payments --account $account --json | jq -c '.payments[] | [.kind, .amount, .counterparty, .run, .order]'
        done";
    let expected = real.run(script).done().out;
    assert!(expected.contains("12.50"), "{expected}");
    assert_eq!(dev.run(script).done().out, expected);
}

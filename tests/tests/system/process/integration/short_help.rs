//! `-h` of the three servers. That of `syndic` has a unit test.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that cannot read the help has failed")]

use std::process::Command;
use syndic_tests::network::processes::{Said, programs};

fn check_short_help(words: &[&str]) {
    let mut command = Command::new(programs().join(words[0]));
    let text = Said::of(command.args(&words[1..]).arg("-h").env_clear().env("COLUMNS", "100")).done().out;
    let options: Vec<&str> =
        text.lines().filter(|line| line.starts_with("      --") || line.starts_with("  -")).collect();
    assert!((1..=16).contains(&options.len()), "{text}");
    let usage = text.lines().find(|line| line.starts_with("Usage:")).unwrap();
    for required in usage.split(' ').filter(|word| word.starts_with("--")) {
        assert!(options.iter().any(|line| line.split(' ').any(|word| word == required)), "{required}: {text}");
    }
    let listed = text.lines().skip_while(|line| *line != "Commands:").take_while(|line| !line.is_empty());
    let names = listed.filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    for name in names.filter(|name| !["", "help"].contains(name)) {
        check_short_help(&[words, &[name]].concat());
    }
}

#[test]
fn the_short_help_of_the_servers_is_bounded_and_has_the_required_options() {
    for program in ["syndic-node", "syndic-bridge", "syndic-gateway"] {
        check_short_help(&[program]);
    }
}

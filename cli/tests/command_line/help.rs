//! The help of every command is kept in `tests/snapshots`: a change of the command line shows in review.
//! `SYNDIC_RECORD=1 scripts/test quick cli` records it.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that fails here fails rightly")]

use std::process::Command;

const COMMANDS: &[&str] = &[
    "",
    "testnet",
    "testnet up",
    "testnet status",
    "testnet down",
    "testnet start",
    "testnet stop",
    "testnet kill",
    "testnet add",
    "testnet remove",
    "testnet rotate",
    "testnet logs",
    "testnet reset",
    "testnet gateway",
    "keys",
    "keys new",
    "keys show",
    "keys import",
    "staff",
    "staff add",
    "staff list",
    "staff remove",
    "shop",
    "shop grant",
    "shop list",
    "shop convert",
    "shop revoke",
    "profile",
    "profile set",
    "profile list",
    "profile remove",
    "found",
    "found host",
    "found join",
    "file",
    "file inspect",
    "alias",
    "alias add",
    "alias remove",
    "alias import",
    "alias show",
    "interbank",
    "interbank audit",
    "interbank direct",
    "interbank held",
    "interbank open",
    "interbank proof",
    "interbank recalls",
    "interbank refuse",
    "interbank status",
    "payee",
    "payee add",
    "return",
    "recall",
    "mandate",
    "mandate grant",
    "mandate amend",
    "mandate announce",
    "mandate refuse",
    "mandate collect",
    "mandate collect-file",
    "mandate pause",
    "mandate resume",
    "mandate revoke",
    "mandate refund",
    "mandate ceiling",
    "mandate guarantee",
    "mandate list",
    "mandate owed",
    "standing-order",
    "standing-order create",
    "standing-order cancel",
    "standing-order resume",
    "standing-order list",
    "payments",
    "statement",
    "journal",
    "reconcile",
    "exceptions",
    "billing",
    "billing offer",
    "billing accept",
    "billing settle",
    "proof line",
    "restricted-key",
    "restricted-key grant",
    "restricted-key revoke",
    "restricted-key list",
    "key-recovery",
    "key-recovery start",
    "key-recovery object",
    "key-recovery cancel",
    "key-recovery complete",
    "key-recovery list",
    "key-recovery show",
    "key-recovery consent",
    "key-recovery status",
    "sign",
    "submit",
    "genesis",
    "genesis new",
    "genesis size",
    "genesis show",
    "genesis check",
    "status",
    "watch",
    "account",
    "account open",
    "account show",
    "account list",
    "account set-keys",
    "account consents",
    "account suspend-consents",
    "account freeze",
    "account unfreeze",
    "account close",
    "account move",
    "account label",
    "asset",
    "asset create",
    "asset mint",
    "asset burn",
    "asset freeze-holder",
    "asset allow",
    "asset pause",
    "asset claw-back",
    "asset trust",
    "asset renounce",
    "asset holder",
    "asset show",
    "asset list",
    "transfer",
    "split",
    "refund",
    "pay-file",
    "approval",
    "approval list",
    "approval show",
    "approval approve",
    "approval reject",
    "scheduled",
    "scheduled list",
    "scheduled show",
    "scheduled cancel",
    "balance",
    "history",
    "tx",
    "block",
    "validators",
    "candidates",
    "delegate",
    "institution",
    "institution list",
    "institution show",
    "institution stand",
    "institution standby",
    "institution standby list",
    "institution standby set",
    "institution standby remove",
    "institution unjail",
    "institution sponsor",
    "request",
    "request create",
    "request list",
    "request show",
    "request outcome",
    "request pay",
    "request refund",
    "request accept",
    "request cancel",
    "hold",
    "hold reserve",
    "hold increase",
    "hold capture",
    "hold release",
    "hold show",
    "hold list",
    "escrow",
    "agreement",
    "agreement template",
    "agreement simulate",
    "agreement sign",
    "agreement withdraw",
    "agreement approve",
    "agreement secret",
    "agreement reveal",
    "agreement divide",
    "agreement cancel",
    "agreement refund",
    "agreement extend",
    "agreement run",
    "agreement show",
    "agreement list",
    "contract",
    "contract new",
    "contract build",
    "contract check",
    "contract test",
    "contract deploy",
    "contract sign",
    "contract call",
    "contract run",
    "contract withdraw",
    "contract cancel",
    "contract stop",
    "contract show",
    "contract list",
    "attestation",
    "attestation publish",
    "attestation show",
    "settlement",
    "settlement open",
    "settlement join",
    "settlement leave",
    "settlement owe",
    "settlement owe-file",
    "settlement reprioritise",
    "settlement waive",
    "settlement close-out",
    "settlement limit",
    "settlement positions",
    "settlement queue",
    "settlement report",
    "settlement voucher",
    "settlement tariff",
    "settlement end-tariff",
    "settlement convert",
    "settlement simulate",
    "fx",
    "fx quote",
    "fx cancel",
    "fx list",
    "fx price",
    "fx pay",
    "distribution",
    "distribution announce",
    "distribution cancel",
    "distribution show",
    "distribution limit",
    "distribution claims",
    "distribution claim",
    "kyc",
    "kyc attest",
    "kyc revoke",
    "kyc consent",
    "kyc share",
    "kyc open",
    "kyc rely",
    "kyc show",
    "sealing-key",
    "sealing-key show",
    "sealing-key publish",
    "sealing-key list",
    "directory",
    "directory publish",
    "directory list",
    "gift",
    "gift create",
    "gift show",
    "gift claim",
    "gift cancel",
    "gift pause",
    "gift resume",
    "card",
    "card issue",
    "card show",
    "card list",
    "card pay",
    "card refund",
    "card cancel",
    "card reissue",
    "card convert",
    "offer",
    "offer create",
    "offer list",
    "offer show",
    "offer take",
    "offer cancel",
    "auction",
    "auction create",
    "auction list",
    "auction show",
    "auction bid",
    "auction seal",
    "auction reveal",
    "auction cancel",
    "voucher",
    "voucher create",
    "voucher list",
    "voucher terms",
    "voucher check",
    "voucher agree",
    "voucher present",
    "voucher accept",
    "voucher redeem",
    "voucher status",
    "voucher reverse",
    "voucher withdraw",
    "recovery",
    "recovery new",
    "recovery sign",
    "recovery show",
    "proposal",
    "proposal create",
    "proposal vote",
    "proposal list",
    "proposal show",
    "evidence",
    "evidence show",
    "evidence check",
    "proof",
    "proof balance",
    "proof receipt",
    "verify",
    "checkpoint",
    "audit",
    "notarise",
    "bench",
    "completions",
];

fn syndic(arguments: &[&str]) -> std::process::Output {
    Command::new(env!("CARGO_BIN_EXE_syndic"))
        .args(arguments)
        .env_remove("SYNDIC_NODE")
        .env_remove("SYNDIC_KEY")
        .env("COLUMNS", "100")
        .output()
        .unwrap()
}

#[test]
fn the_help_of_every_command_is_the_recorded_one() {
    let is_recording = std::env::var_os("SYNDIC_RECORD").is_some();
    let mut helps = Vec::new();
    for command in COMMANDS {
        let mut arguments: Vec<&str> = command.split_whitespace().collect();
        arguments.push("--help");
        let output = syndic(&arguments);
        assert!(output.status.success(), "{command}");
        let help = String::from_utf8(output.stdout).unwrap();
        let name = if command.is_empty() { "syndic".to_owned() } else { command.replace(' ', "-") };
        let path = std::env::current_dir().unwrap().join("tests/snapshots").join(format!("{name}.txt"));
        if is_recording {
            std::fs::write(&path, &help).unwrap();
        }
        let recorded = std::fs::read_to_string(&path).unwrap_or_default();
        assert!(help == recorded, "syndic {command} --help differs from {}:\n{help}", path.display());
        helps.push((command, help));
    }
    for (parent, help) in helps {
        let Some(list) = help.split("Commands:\n").nth(1) else { continue };
        for line in list.lines().take_while(|line| line.is_empty() || line.starts_with(' ')) {
            let Some(name) =
                line.split_whitespace().next().filter(|_| line.starts_with("  ") && !line.starts_with("   "))
            else {
                continue;
            };
            let whole = format!("{parent} {name}").trim().to_owned();
            assert!(name == "help" || COMMANDS.contains(&whole.as_str()), "{whole} is not recorded");
        }
    }
}

#[test]
fn only_the_long_help_lists_the_connection_options() {
    for command in [&[][..], &["transfer"], &["hold", "reserve"]] {
        let help = |flag| String::from_utf8(syndic(&[command, &[flag]].concat()).stdout).unwrap();
        assert!(help("--help").contains("--token-file <FILE>"), "{command:?}");
        assert!(help("-h").contains("--node <URL>") && !help("-h").contains("--token-file"), "{command:?}");
    }
}

#[test]
fn a_former_name_is_the_same_command() {
    for (family, former, name) in [
        ("offer", "return", "cancel"),
        ("auction", "return", "cancel"),
        ("gift", "return", "cancel"),
        ("voucher", "show", "present"),
        ("voucher", "look", "status"),
        ("proposal", "new", "create"),
        ("fx", "withdraw", "cancel"),
        ("fx", "quotes", "list"),
        ("key-recovery", "withdraw", "cancel"),
    ] {
        let help = |verb| String::from_utf8(syndic(&[family, verb, "--help"]).stdout).unwrap();
        assert!(help(former).contains(&format!("Usage: syndic {family} {name} ")), "{family} {former}");
    }
}

#[test]
fn wrong_usage_ends_with_status_2_and_a_missing_node_with_3() {
    let check = |arguments: &[&str], status: i32, expected: &str| {
        let output = syndic(arguments);
        assert_eq!(output.status.code(), Some(status), "{arguments:?}");
        let text = String::from_utf8(output.stderr).unwrap();
        assert!(text.contains(expected), "{arguments:?}: {text}");
    };
    check(&["nonsense"], 2, "unrecognized subcommand");
    check(&["balance", "YZ00-1"], 2, "check digits");
    check(&["block", "x"], 2, "invalid block height");
    check(&["status", "--node", "nowhere"], 2, "invalid node address");
    check(&["status", "--node", "http://127.0.0.1:1"], 3, "can't be reached");
    check(&["verify", "/nonexistent", "--genesis", "/nonexistent"], 2, "No such file");
}

#[test]
fn with_json_an_error_is_an_object_too() {
    let output = syndic(&["status", "--json", "--node", "http://127.0.0.1:1"]);
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["exit_status"], 3);
    assert!(report["error"].as_str().unwrap().contains("can't be reached"));
    for (arguments, expected) in [(["balance", "--json"], "<ACCOUNT>"), (["--json", "nonsense"], "nonsense")] {
        let output = syndic(&arguments);
        let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!((output.status.code(), &report["exit_status"]), (Some(2), &2.into()), "{report}");
        assert!(report["error"].as_str().unwrap().contains(expected), "{report}");
    }
}

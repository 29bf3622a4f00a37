//! `syndic testnet` and its wrapper `scripts/testnet`. The README's tour has `kill`, `add` and `remove`.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use syndic_tests::network::http::CLIENT;
use syndic_tests::network::processes::Said;
use syndic_tests::network::shell::Shell;
use syndic_tests::network::time::block_on;

#[test]
fn a_test_network_names_a_taken_port_asks_before_a_reset_and_starts_twice_without_harm() {
    let shell = Shell::in_checkout();
    let run = |command: &str| shell.run(&format!("scripts/testnet {command} --dir 'my net'"));
    let port = shell.base_port + 102;
    let taken = std::net::TcpListener::bind(("127.0.0.1", port)).unwrap();
    let said = run("up");
    let by = format!("(process {})", std::process::id());
    assert!(said.status == 1 && said.err.contains(&format!("port {port}")) && said.err.contains(&by), "{said:?}");
    assert!(!shell.path("my net").exists(), "a network was made on a port that is taken");
    drop(taken);
    let first = run("up").done();
    let second = run("--yes up").done();
    let processes = |said: &Said| -> Vec<String> {
        let rows = said.out.lines().filter(|line| line.contains("validator"));
        rows.map(|line| line.split_whitespace().last().unwrap().to_owned()).collect()
    };
    assert_eq!((processes(&first).len(), processes(&first)), (4, processes(&second)));
    assert!(second.out.contains("payment: AB11-1001 pays 12.50 DEM to CD23-2002"), "{second:?}");
    let balance = shell.run("syndic balance CD23-2002 DEM").done();
    assert!(balance.out.contains(" 12.50 "), "the demonstration payment was made more than once: {balance:?}");
    let suggested = second.out.lines().filter(|line| line.starts_with("  syndic ")).collect::<Vec<_>>().join(" &&");
    assert!(shell.run(&suggested).done().out.contains("true: CD23-2002 has 1750 minor units of DEM"), "{suggested}");
    assert!(second.out.contains("  scripts/testnet down --dir 'my net'\n"), "{second:?}");
    let start = format!("http://127.0.0.1:{}/start", shell.base_port + 100);
    assert!(second.out.trim_end().ends_with(&start), "{second:?}");
    let status = |url: String| block_on(async { CLIENT.get(url).send().await.unwrap().status().as_u16() });
    assert_eq!([start, format!("http://127.0.0.1:{port}/start")].map(status), [200, 404]);
    assert!(run("up --nodes 5").err.contains("has 4 nodes"));
    assert!(run("stop 9").err.contains("no node 9"));
    let stopped = run("stop 3").done();
    assert!(stopped.out.contains("without EF, the other validators have a weight of"), "{stopped:?}");
    assert!(run("status").done().out.lines().any(|line| line.starts_with('3') && line.ends_with("stopped")));
    let nodes = &run("status --json").done().json()["nodes"];
    assert!(nodes[2]["process"].is_null() && nodes[0]["process"].is_u64(), "{nodes}");
    run("start 3").done();
    assert_eq!(run("logs 3 --lines 2").done().out.lines().count(), 2);
    let asked = run("reset");
    assert!(asked.status == 1 && asked.err.contains("--yes"), "{asked:?}");
    assert!(shell.path("my net/members").exists());
    run("reset --yes").done();
    assert!(!shell.path("my net").exists());
}

#[test]
fn wrong_options_and_foreign_directories_are_refused_and_nothing_is_touched() {
    let shell = Shell::installed();
    shell.run("mkdir mine && echo precious > mine/file").done();
    for (command, status, expected) in [
        ("up --nodes 3", 2, "at least 4 nodes"),
        ("up --nodes 5 --institutions AB,CD,EF,GH", 2, "4 institution codes are available"),
        ("up --institutions AB,CD,EF,GH --accounts-only CD", 2, "CD is given twice"),
        ("up --institutions ab,CD,EF,GH", 2, "capital letters"),
        ("up --base-port 80", 2, "1024"),
        ("up --dir /", 2, "a directory of its own"),
        ("up --dir mine", 1, "not a test network"),
        ("reset --yes --dir mine", 1, "nothing was deleted"),
        ("down", 1, "there is no network"),
    ] {
        let said = shell.run(&format!("syndic testnet {command}"));
        assert!(said.status == status && said.err.contains(expected), "{command}: {said:?}");
    }
    assert_eq!(shell.run("find . -mindepth 1 | sort").done().out, "./mine\n./mine/file\n");
}

#[test]
fn a_stale_process_id_gets_no_signal() {
    let shell = Shell::installed();
    shell.run("syndic testnet up --no-payment && syndic testnet down").done();
    // The system has given the id of a node that is gone to another program: here to the shell itself.
    let said = shell.run("echo $$ > testnet/node-1/pid; syndic testnet kill 1; syndic testnet down; echo alive").done();
    assert!(said.err.contains("node 1 is not running") && said.out == "alive\n", "{said:?}");
}

#[test]
fn a_node_of_a_test_network_gets_new_keys_while_it_runs() {
    let said = Shell::installed().run("syndic testnet up --no-payment --epoch 4 && syndic testnet rotate 2").done();
    assert!(said.err.contains("node 2 votes with its new vote key"), "{said:?}");
}

//! Running a node as a service: the package, monitoring, systemd's notifications, and reloads.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use std::os::unix::net::UnixDatagram;
use syndic_tests::network::processes::{Network, PATIENCE};
use syndic_tests::network::shell::{Shell, checkout};

fn run_script(name: &str) {
    Shell::installed().run(&format!("'{}'", checkout().join(name).display())).done();
}

#[test]
#[ignore = "needs root"]
fn the_package_passes_lintian_and_runs_the_tour_on_a_system_that_never_built_it() {
    run_script("tests/package/run");
}

#[test]
#[ignore = "needs root"]
fn the_metrics_alerts_and_dashboard_work_with_a_real_prometheus() {
    run_script("tests/monitoring/run");
}

#[test]
#[ignore = "needs python"]
fn the_database_procedures_invitations_and_a_fifth_member_work_as_the_manual_says() {
    run_script("tests/operations/run");
}

#[test]
#[ignore = "needs root"]
fn the_production_demonstration_passes_its_own_checks() {
    let shell = Shell::installed();
    let demo = checkout().join("scripts/demo");
    let report =
        shell.run(&format!("'{}' production --json --base-port {}", demo.display(), shell.base_port)).done().json();
    assert!(report.is_object(), "{report}");
}

#[test]
fn systemd_hears_when_the_node_is_ready_alive_and_stopping() {
    let mut network = Network::found(&["AB", "CD", "EF", "GH"]);
    let socket = UnixDatagram::bind(network.path("notify")).unwrap();
    socket.set_read_timeout(Some(PATIENCE)).unwrap();
    let environment =
        format!("NOTIFY_SOCKET='{}' WATCHDOG_USEC=400000 WATCHDOG_PID=$$ exec \"$@\"", network.argument("notify"));
    let node = &mut network.nodes[0];
    node.launcher = ["sh", "-c", &environment, "sh"].map(str::to_owned).to_vec();
    node.start();
    let wait_for = |state: &str| loop {
        let mut message = [0; 256];
        let length = socket.recv(&mut message).unwrap();
        if String::from_utf8_lossy(&message[..length]).contains(state) {
            break;
        }
    };
    wait_for("READY=1");
    assert_eq!(node.get("/health/live").unwrap().0, 200);
    // Also without a quorum, which no restart would bring back.
    (0..3).for_each(|_| wait_for("WATCHDOG=1"));
    std::thread::scope(|scope| {
        scope.spawn(|| wait_for("STOPPING=1"));
        assert!(node.stop().success());
    });
}

#[test]
fn a_reload_takes_new_peers_and_a_new_log_level_and_a_broken_file_changes_nothing() {
    let mut network = Network::found(&["AB", "CD", "EF", "GH"]);
    let file = network.nodes[0].directory.join("node.toml");
    let original = std::fs::read_to_string(&file).unwrap();
    network.nodes.iter().for_each(|node| node.configure("peers = ''"));
    network.nodes.iter_mut().for_each(|node| node.start());
    let node = &network.nodes[0];
    let connected =
        || Some(node.status()?["peers"].as_array()?.iter().filter(|peer| peer["is_connected"] == true).count());
    assert_eq!(network.wait("the node answers", connected), 0);

    std::fs::write(&file, format!("{original}peerz = 1\n")).unwrap();
    node.reload();
    assert!(node.log().contains("did you mean `peers`") && connected() == Some(0) && !node.log().contains("DEBUG"));
    std::fs::write(&file, original.replace("\"info\"", "\"debug\"") + "ready_late = 6\n").unwrap();
    node.reload();
    network.wait("it connects to the others", || (connected() == Some(3)).then_some(()));
    network.wait("it logs at the new level", || node.log().contains("DEBUG").then_some(()));
    assert!(node.log().contains("`ready_late` takes effect only after a restart"));
}

//! A node's verdict on a health condition, as each program shows it.

use super::cluster::Cluster;
use super::processes::{Network, Node, Said, programs};
use serde_json::Value;
use std::collections::BTreeSet;
use std::process::Command;

/// The name, subject and verdict of each condition.
type Verdicts = BTreeSet<[String; 3]>;

fn verdicts<'a>(conditions: impl Iterator<Item = &'a Value>) -> Verdicts {
    let text = |condition: &Value, name| condition.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
    conditions.map(|condition| ["name", "subject", "verdict"].map(|name| text(condition, name))).collect()
}

fn listed<'a>(answer: &'a Value, pointer: &str) -> impl Iterator<Item = &'a Value> {
    answer.pointer(pointer).and_then(Value::as_array).into_iter().flatten()
}

/// Waits until a node gives these verdicts, by the conditions' names, and every program shows the same as its API.
///
/// # Panics
/// That does not happen.
#[track_caller]
pub fn wait_for_verdicts(network: &Network, node: &Node, expected: &[(&str, &str)]) {
    let mut differences = Vec::new();
    network.wait(&format!("{} gives the verdicts {expected:?}", node.code), || {
        let report = health(node)?;
        let own = verdicts(listed(&report, "/conditions"));
        expected.iter().all(|(name, verdict)| has(&own, name, verdict)).then_some(())?;
        let compared = compare(node, &report, &own);
        // The programs are asked one after the other, so a verdict can change meanwhile, and rarely change back.
        (verdicts(listed(&health(node)?, "/conditions")) == own).then_some(())?;
        differences.extend(compared.clone().err());
        assert!(differences.len() < 3, "{own:?} differs from {differences:#?}");
        compared.ok()
    });
}

fn health(node: &Node) -> Option<Value> {
    serde_json::from_str(&node.get("/v1/health").ok().filter(|(status, _)| *status == 200)?.1).ok()
}

fn has(verdicts: &Verdicts, name: &str, verdict: &str) -> bool {
    verdicts.iter().any(|[own, _, given]| own == name && given == verdict)
}

/// Runs `syndic-node doctor`. A node in virtual time has no socket for its peers, so one stands in for it.
pub fn doctor(node: &Node, options: &[&str]) -> Said {
    let _peers = Cluster::current().map(|_| std::net::TcpListener::bind(("127.0.0.1", node.listen)));
    node.maintain(&[&["doctor"], options].concat())
}

fn compare(node: &Node, report: &Value, own: &Verdicts) -> Result<(), String> {
    let get = |path| node.get(path).map_err(|error| error.to_string());
    let require = |holds: bool, what: &dyn std::fmt::Debug| if holds { Ok(()) } else { Err(format!("{what:?}")) };
    let has_step = |each: &Value| each.get("next_step").is_some() != (each.get("verdict") == Some(&"ok".into()));
    require(listed(report, "/conditions").all(has_step), report)?;

    let ready = get("/health/ready")?;
    require((ready.0 == 200) == has(own, "node", "ok"), &ready)?;

    let metrics = get("/metrics")?.1;
    let samples = metrics.lines().filter(|line| line.starts_with("syndic_condition{"));
    let labels = |line: &str| [1, 3, 5].map(|place| line.split('"').nth(place).unwrap_or_default().to_owned());
    let samples = Vec::from_iter(samples.map(labels));
    require(samples.len() == own.len() && Verdicts::from_iter(samples.clone()) == *own, &samples)?;

    let status = |options: &[&str]| {
        Said::of(Command::new(programs().join("syndic")).args(["status", "--node", &node.url()]).args(options))
    };
    let json = status(&["--json"]);
    require(verdicts(listed(&json.json(), "/health/conditions")) == *own, &json)?;
    let screen = status(&[]).out;
    let is_shown = |[name, _, verdict]: &[String; 3]| {
        verdict == "ok" || screen.to_lowercase().contains(&format!("\n{verdict:<10} {name}"))
    };
    require(own.iter().all(is_shown), &screen)?;

    let doctor = doctor(node, &["--json"]);
    let (checks, any) = (doctor.json(), |verdict: &str| own.iter().any(|[.., given]| given == verdict));
    require(verdicts(listed(&checks, "/checks").filter_map(|check| check.get("condition"))) == *own, &doctor)?;
    require((doctor.status == 1) == any("failed"), &doctor)?;
    require(checks.get("is_healthy") == Some(&(!any("failed") && !any("unknown")).into()), &doctor)
}

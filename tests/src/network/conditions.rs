//! A node's verdict on a health condition, as each program shows it.

use super::processes::{Network, Node, PATIENCE, Said, programs, until};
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
    let mut last = Ok(());
    until(PATIENCE, || {
        last = compare(node, expected);
        last.clone().ok()
    });
    assert_eq!(last, Ok(()), "{expected:?} on {}\n{}", node.code, network.logs());
}

fn compare(node: &Node, expected: &[(&str, &str)]) -> Result<(), String> {
    let get = |path| node.get(path).map_err(|error| error.to_string());
    let require = |holds: bool, what: &dyn std::fmt::Debug| if holds { Ok(()) } else { Err(format!("{what:?}")) };
    let report: Value = serde_json::from_str(&get("/v1/health")?.1).unwrap_or_default();
    let own = verdicts(listed(&report, "/conditions"));
    let has = |name: &str, verdict: &str| own.iter().any(|[own, _, given]| own == name && given == verdict);
    require(expected.iter().all(|(name, verdict)| has(name, verdict)), &report)?;
    let has_step = |each: &Value| each.get("next_step").is_some() != (each.get("verdict") == Some(&"ok".into()));
    require(listed(&report, "/conditions").all(has_step), &report)?;

    let ready = get("/health/ready")?;
    require((ready.0 == 200) == has("node", "ok"), &ready)?;

    let metrics = get("/metrics")?.1;
    let samples = metrics.lines().filter(|line| line.starts_with("syndic_condition{"));
    let labels = |line: &str| [1, 3, 5].map(|place| line.split('"').nth(place).unwrap_or_default().to_owned());
    let samples = Vec::from_iter(samples.map(labels));
    require(samples.len() == own.len() && Verdicts::from_iter(samples.clone()) == own, &samples)?;

    let status = |options: &[&str]| {
        Said::of(Command::new(programs().join("syndic")).args(["status", "--node", &node.url()]).args(options))
    };
    let json = status(&["--json"]);
    require(verdicts(listed(&json.json(), "/health/conditions")) == own, &json)?;
    let screen = status(&[]).out;
    let is_shown = |[name, _, verdict]: &[String; 3]| {
        verdict == "ok" || screen.to_lowercase().contains(&format!("\n{verdict:<10} {name}"))
    };
    require(own.iter().all(is_shown), &screen)?;

    let doctor = node.maintain(&["doctor", "--json"]);
    let (checks, any) = (doctor.json(), |verdict: &str| own.iter().any(|[.., given]| given == verdict));
    require(verdicts(listed(&checks, "/checks").filter_map(|check| check.get("condition"))) == own, &doctor)?;
    require((doctor.status == 1) == any("failed"), &doctor)?;
    require(checks.get("is_healthy") == Some(&(!any("failed") && !any("unknown")).into()), &doctor)
}

//! What the measurements have to reach, on a machine that does nothing else.

use serde_json::Value;
use syndic_types::genesis::Parameters;

/// How late everything is that the slow validator says or hears, in milliseconds.
pub(super) const DELAY_MILLISECONDS: u32 = 300;

/// Where a figure has to be.
#[derive(Debug, Clone, Copy)]
enum Bound {
    AtLeast(f64),
    AtMost(f64),
    /// At most twice the slow validator's delay above another figure.
    TwoDelaysAbove(&'static str),
}

const LEADER_TIMEOUT: Bound = Bound::AtMost(Parameters::DEFAULT.leader_timeout as f64);

/// The figures by their places in the report (RFC 6901).
const GOALS: [(&str, Bound); 38] = [
    ("/file/ratio", Bound::AtLeast(5.0)),
    ("/file/large/time_per_order_ratio", Bound::AtMost(1.5)),
    ("/file/large/client_peak_rss_mb", Bound::AtMost(500.0)),
    ("/declared/ratio", Bound::AtLeast(1.0)),
    ("/market/page/bytes_ratio", Bound::AtMost(2.0)),
    ("/market/page/time_ratio", Bound::AtMost(2.0)),
    ("/market/desk/bytes_ratio", Bound::AtMost(2.0)),
    ("/market/desk/time_ratio", Bound::AtMost(2.0)),
    ("/tls/ratio", Bound::AtLeast(0.9)),
    ("/grpc/ratio", Bound::AtLeast(1.0)),
    ("/mirror/ratio", Bound::AtLeast(1.0)),
    ("/mirror/peak_rss_mb", Bound::AtMost(200.0)),
    ("/ceiling_ratio", Bound::AtLeast(0.15)),
    ("/final_p99_ms", Bound::AtMost(250.0)),
    ("/lone_p50_ms", Bound::AtMost(25.0)),
    ("/one_dead/ratio", Bound::AtLeast(0.9)),
    ("/accounts_ratio", Bound::AtLeast(0.8)),
    ("/accounts_peak_rss_mb", Bound::AtMost(400.0)),
    ("/scale/ratio", Bound::AtLeast(0.5)),
    ("/scale/peak_rss_mb", Bound::AtMost(1000.0)),
    ("/scale/restart_seconds", Bound::AtMost(10.0)),
    ("/contracts/ratio", Bound::AtLeast(0.5)),
    ("/contracts/calls/peak_rss_mb", Bound::AtMost(400.0)),
    ("/cycle/payment_max_ms", Bound::AtMost(1000.0)),
    ("/cycle/peak_rss_mb", Bound::AtMost(400.0)),
    ("/dividend/payment_max_ms", Bound::AtMost(1000.0)),
    ("/dividend/peak_rss_mb", Bound::AtMost(400.0)),
    ("/interbank/bundles/ratio", Bound::AtLeast(10.0)),
    ("/interbank/lone/ratio", Bound::AtMost(6.0)),
    ("/links/slow/final_p99_ms", Bound::TwoDelaysAbove("/links/well/final_p99_ms")),
    ("/links/under_load/slow/final_p99_ms", Bound::TwoDelaysAbove("/links/under_load/well/final_p99_ms")),
    ("/links/cut/final_p99_ms", LEADER_TIMEOUT),
    ("/links/after_outages/0/first_final_after_ms", LEADER_TIMEOUT),
    ("/links/after_outages/1/first_final_after_ms", LEADER_TIMEOUT),
    ("/replica/ratio", Bound::AtMost(1.1)),
    ("/join/ratio", Bound::AtMost(0.1)),
    ("/join/disturbed/killed_with_parts", Bound::AtLeast(1.0)),
    ("/join/disturbed/was_lied_to", Bound::AtLeast(1.0)),
];

/// A line for each goal whose figure a report has, and whether it is reached.
pub fn judge(report: &Value) -> Vec<(String, bool)> {
    let figure =
        |place: &str| report.pointer(place).and_then(|value| value.as_f64().or(value.as_bool().map(f64::from)));
    let judged = |(place, bound): &(&str, Bound)| {
        let found = figure(place)?;
        let at_most = |most: f64| (format!("at most {most}"), found <= most);
        let (goal, is_reached) = match *bound {
            Bound::AtLeast(least) => (format!("at least {least}"), found >= least),
            Bound::AtMost(most) => at_most(most),
            Bound::TwoDelaysAbove(other) => at_most(figure(other)? + f64::from(2 * DELAY_MILLISECONDS)),
        };
        Some((format!("{}: {place} is {found}, {goal}", if is_reached { "reached" } else { "MISSED" }), is_reached))
    };
    GOALS.iter().filter_map(judged).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_what_was_measured_is_judged() {
        let report = json!({
            "ceiling_ratio": 0.14, "lone_p50_ms": 25,
            "links": { "well": { "final_p99_ms": 40.0 }, "slow": { "final_p99_ms": 640.5 } },
            "join": { "disturbed": { "was_lied_to": false } },
        });
        let judged = judge(&report);
        assert_eq!(judged.iter().map(|(_, is_reached)| *is_reached).collect::<Vec<_>>(), [false, true, false, false]);
        assert_eq!(judged[2].0, "MISSED: /links/slow/final_p99_ms is 640.5, at most 640");
    }
}

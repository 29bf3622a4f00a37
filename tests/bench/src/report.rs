//! What was measured, as one object of JSON and as lines for people.

use super::ceiling::Ceiling;
use serde_json::{Map, Value, json};

/// A measurement under full load.
#[derive(Debug, Clone, Default)]
pub struct Rate {
    /// Transfers that were made.
    pub transfers: usize,
    /// Transfers a second, final on all running nodes.
    pub per_second: f64,
    /// What the machine could do at most.
    pub ceiling: Ceiling,
    /// Blocks that held them.
    pub blocks: usize,
    /// Seconds of processor time of all nodes, for a thousand transfers.
    pub cpu_seconds: f64,
    /// The same of the client that sends them.
    pub client_cpu_seconds: f64,
    /// Bytes that one node had written to the device, for a thousand transfers.
    pub written_bytes: f64,
    /// The most memory of any node, in megabytes.
    pub peak_memory: u64,
    /// The share of the machine's processor time that was spent by programs that have no part in this.
    pub others_share: f64,
}

impl Rate {
    /// The rate as a part of the ceiling.
    pub fn ratio(&self) -> f64 {
        self.per_second / self.ceiling.per_second
    }

    /// The processor time of the signatures as a part of all that nodes and client took: what the ratio would be if
    /// nothing else ran on this machine and nobody waited.
    pub fn cpu_ratio(&self) -> f64 {
        self.ceiling.cpu_seconds / (self.cpu_seconds + self.client_cpu_seconds)
    }

    /// As JSON.
    pub fn json(&self) -> Value {
        json!({
            "transfers": self.transfers,
            "transfers_per_second": self.per_second.round(),
            "ceiling_per_second": self.ceiling.per_second.round(),
            "ceiling_ratio": rounded(self.ratio(), 3),
            "ceiling_cpu_seconds_per_thousand": rounded(self.ceiling.cpu_seconds, 3),
            "ceiling_cpu_ratio": rounded(self.cpu_ratio(), 3),
            "transfers_per_block": rounded(self.transfers as f64 / self.blocks.max(1) as f64, 1),
            "cpu_seconds_per_thousand": rounded(self.cpu_seconds, 3),
            "client_cpu_seconds_per_thousand": rounded(self.client_cpu_seconds, 3),
            "written_bytes_per_thousand": self.written_bytes.round(),
            "peak_rss_mb": self.peak_memory,
            "others_cpu_share": rounded(self.others_share, 2),
        })
    }

    /// In words.
    pub fn text(&self) -> String {
        format!(
            "{:.0} transfers/s final on all nodes, {:.2} of the {:.0}/s that their signatures alone allow; \
             {:.3} CPU s (signatures {:.2} of it), {:.0} kB written a node for a thousand; {} MB at most; \
             others used {:.0} % of the machine",
            self.per_second,
            self.ratio(),
            self.ceiling.per_second,
            self.cpu_seconds,
            self.cpu_ratio(),
            self.written_bytes / 1000.0,
            self.peak_memory,
            self.others_share * 100.0,
        )
    }
}

/// Rounds, since more digits would say more than was measured.
pub fn rounded(value: f64, digits: i32) -> f64 {
    let factor = 10f64.powi(digits);
    (value * factor).round() / factor
}

/// The value below which a part of ascending ones lies; 0 of none.
pub fn quantile(ascending: &[f64], part: f64) -> f64 {
    let place = (ascending.len() as f64 * part).ceil() as usize;
    ascending.get(place.saturating_sub(1)).copied().unwrap_or_default()
}

/// The middle one of some values.
pub fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    quantile(&values, 0.5)
}

/// All that was measured.
#[derive(Debug, Default)]
pub struct Report {
    values: Map<String, Value>,
}

impl Report {
    /// Adds a value.
    pub fn set(&mut self, name: &str, value: Value) {
        self.values.insert(name.to_owned(), value);
    }

    /// Adds all values of an object.
    pub fn set_all(&mut self, object: Value) {
        if let Value::Object(values) = object {
            self.values.extend(values);
        }
    }

    /// As one object.
    pub fn json(self) -> Value {
        Value::Object(self.values)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quantile_is_the_least_value_that_covers_its_part() {
        let values: Vec<f64> = (1..=200).map(f64::from).collect();
        assert_eq!((quantile(&values, 0.5), quantile(&values, 0.99), quantile(&values, 1.0)), (100.0, 198.0, 200.0));
        assert_eq!((quantile(&[7.0], 0.99), quantile(&[], 0.5)), (7.0, 0.0));
    }

    #[test]
    fn the_ratio_is_that_of_the_rate_to_the_ceiling() {
        let ceiling = Ceiling { per_second: 20_000.0, cpu_seconds: 0.1 };
        let rate = Rate { per_second: 3000.0, ceiling, cpu_seconds: 0.3, client_cpu_seconds: 0.1, ..Rate::default() };
        let json = rate.json();
        assert_eq!((&json["ceiling_ratio"], &json["ceiling_cpu_ratio"]), (&json!(0.15), &json!(0.25)));
    }
}

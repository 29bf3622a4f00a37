//! Latency histograms of the pipeline, for metrics.

use prometheus::core::Collector;
use prometheus::proto::MetricFamily;
use prometheus::{Histogram, HistogramOpts};

/// The upper bounds of the buckets of every latency, in seconds.
pub const BUCKETS: [f64; 14] = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 10.0, 60.0];

/// The histograms.
pub struct Latencies {
    /// Executing a block.
    pub execute: Histogram,
    /// Storing a block.
    pub commit: Histogram,
    /// From a block's proposal until it is final, executed and stored here.
    pub finality: Histogram,
    /// A durable write of the vote journal.
    pub journal: Histogram,
}

impl Default for Latencies {
    fn default() -> Self {
        #[expect(clippy::expect_used, reason = "the names and buckets are constants")]
        let histogram = |name: &str, help: &str| {
            Histogram::with_opts(HistogramOpts::new(name, help).buckets(BUCKETS.to_vec())).expect("a valid histogram")
        };
        Self {
            execute: histogram("syndic_block_execute_seconds", "Time to execute a block."),
            commit: histogram("syndic_block_commit_seconds", "Time to store an executed block."),
            finality: histogram(
                "syndic_block_finality_seconds",
                "Time from a block's timestamp until this node has stored it as final; long while the node catches up.",
            ),
            journal: histogram("syndic_journal_write_seconds", "Time of a durable write to the vote journal."),
        }
    }
}

impl Latencies {
    /// Their present values.
    pub fn collect(&self) -> Vec<MetricFamily> {
        [&self.execute, &self.commit, &self.finality, &self.journal].iter().flat_map(|each| each.collect()).collect()
    }
}

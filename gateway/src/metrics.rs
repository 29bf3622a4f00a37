//! The gateway's Prometheus metrics. `docs/reference/gateway-configuration.md` lists them.

use crate::fault::Fault;
use prometheus::{IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Opts, Registry, TextEncoder};

/// The metrics of one engine.
#[derive(Clone)]
pub struct Metrics {
    registry: Registry,
    pub(crate) stopped: IntGauge,
    pub(crate) up: IntGaugeVec,
    pub(crate) shared_height: IntGauge,
    pub(crate) unbooked_bundles: IntGauge,
    pub(crate) unanswered_bundles: IntGauge,
    pub(crate) oldest_queued_seconds: IntGaugeVec,
    pub(crate) waiting_for_liquidity: IntGaugeVec,
    pub(crate) waiting_payments: IntGauge,
    pub(crate) held_payments: IntGauge,
    pub(crate) oldest_held_seconds: IntGauge,
    pub(crate) bundles: IntCounterVec,
    pub(crate) payments: IntCounterVec,
    pub(crate) screening_failures: IntCounterVec,
    pub(crate) screening_rejections: IntCounterVec,
    pub(crate) unnamed_payers: IntCounter,
    pub(crate) failures: IntCounterVec,
}

impl Metrics {
    /// Metrics in a registry of their own.
    ///
    /// # Errors
    /// A name is invalid.
    pub fn new() -> Result<Self, Fault> {
        Self::register().map_err(|error| Fault::stopped(format!("cannot register the metrics: {error}")))
    }

    fn register() -> prometheus::Result<Self> {
        let registry = Registry::new();
        let options = |name: &str, help: &str| Opts::new(format!("syndic_gateway_{name}"), help);
        let gauge = |name: &str, help: &str| {
            let gauge = IntGauge::with_opts(options(name, help))?;
            registry.register(Box::new(gauge.clone())).map(|()| gauge)
        };
        let gauges = |name: &str, label: &str, help: &str| {
            let gauges = IntGaugeVec::new(options(name, help), &[label])?;
            registry.register(Box::new(gauges.clone())).map(|()| gauges)
        };
        let counters = |name: &str, labels: &[&str], help: &str| {
            let counters = IntCounterVec::new(options(name, help), labels)?;
            registry.register(Box::new(counters.clone())).map(|()| counters)
        };
        let unnamed_payers = IntCounter::with_opts(options(
            "unnamed_payers_total",
            "Outgoing payments that were screened without a payer's name.",
        ))?;
        registry.register(Box::new(unnamed_payers.clone()))?;
        Ok(Self {
            unnamed_payers,
            stopped: gauge("stopped", "1 if the gateway has stopped and needs an operator.")?,
            up: gauges("up", "part", "1 while the shared ledger or the books can be used.")?,
            shared_height: gauge("shared_height", "The last block of the shared ledger that was read.")?,
            unbooked_bundles: gauge("unbooked_bundles", "Closed bundles that are not in the books yet.")?,
            unanswered_bundles: gauge("unanswered_bundles", "Incoming bundles that wait for an answer.")?,
            oldest_queued_seconds: gauges("oldest_queued_seconds", "channel", "The age of the first unsent payment.")?,
            waiting_for_liquidity: gauges("waiting_for_liquidity", "channel", "1 while the ledger refuses a payment.")?,
            waiting_payments: gauge("waiting_payments", "Outgoing payments that wait for a bank or a review.")?,
            held_payments: gauge("held_payments", "Payments that wait for a person's decision.")?,
            oldest_held_seconds: gauge("oldest_held_seconds", "How long the first of them has waited.")?,
            bundles: counters("bundles_total", &["direction", "outcome"], "Bundles that closed.")?,
            payments: counters("payments_total", &["direction", "outcome"], "Payments whose outcome was booked.")?,
            screening_failures: counters(
                "screening_failures_total",
                &["direction"],
                "Screening calls without a result.",
            )?,
            screening_rejections: counters(
                "screening_rejections_total",
                &["direction"],
                "Payments that the hook rejected.",
            )?,
            failures: counters("failures_total", &["task"], "Failed attempts of the engine's jobs.")?,
            registry,
        })
    }

    /// Exports every counter at 0, so that an alert sees its first increase.
    pub(crate) fn prepare(&self, jobs: &[&str]) {
        for direction in ["outgoing", "incoming"] {
            for outcome in ["accepted", "rejected", "expired", "cancelled", "empty"] {
                self.bundles.with_label_values(&[direction, outcome]).reset();
            }
            for outcome in ["settled", "returned"] {
                self.payments.with_label_values(&[direction, outcome]).reset();
            }
            self.screening_failures.with_label_values(&[direction]).reset();
            self.screening_rejections.with_label_values(&[direction]).reset();
        }
        for job in jobs {
            self.failures.with_label_values(&[*job]).reset();
        }
    }

    /// The text format, with the default registry, which has the metrics of the process and of the books.
    pub fn text(&self) -> String {
        let mut families = self.registry.gather();
        families.extend(prometheus::gather());
        TextEncoder::new().encode_to_string(&families).unwrap_or_default()
    }
}

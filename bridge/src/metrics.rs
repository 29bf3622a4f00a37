//! The bridge's Prometheus metrics, and the log of each sink's failures.

use crate::error::{Context, Error};
use crate::nodes::Nodes;
use axum::Router;
use axum::http::header;
use axum::routing::get;
use prometheus::{IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Opts, Registry, TextEncoder};
use std::net::SocketAddr;
use std::time::Duration;
use tokio::net::TcpListener;

const NODE_HEIGHT_INTERVAL: Duration = Duration::from_secs(2);

pub(crate) struct Metrics {
    registry: Registry,
    delivered: IntCounterVec,
    failures: IntCounterVec,
    height: IntGaugeVec,
    up: IntGaugeVec,
    standby: IntGaugeVec,
    dead_letters: IntGaugeVec,
    node_height: IntGauge,
}

/// The metrics of one sink.
pub(crate) struct Progress {
    pub(crate) name: String,
    pub(crate) delivered: IntCounter,
    pub(crate) dead_letters: IntGauge,
    failures: IntCounter,
    height: IntGauge,
    up: IntGauge,
    standby: IntGauge,
}

impl Metrics {
    pub(crate) fn new() -> Result<Self, Error> {
        Self::register().context("cannot register the metrics")
    }

    fn register() -> prometheus::Result<Self> {
        let registry = Registry::new();
        let options = |name: &str, help: &str| Opts::new(format!("syndic_bridge_{name}"), help);
        let counter = |name, help| {
            let counter = IntCounterVec::new(options(name, help), &["sink"])?;
            registry.register(Box::new(counter.clone())).map(|()| counter)
        };
        let gauge = |name, help| {
            let gauge = IntGaugeVec::new(options(name, help), &["sink"])?;
            registry.register(Box::new(gauge.clone())).map(|()| gauge)
        };
        let node_height = IntGauge::with_opts(options("node_height", "The latest block that any node has reported."))?;
        registry.register(Box::new(node_height.clone()))?;
        Ok(Self {
            delivered: counter("delivered_total", "Events delivered; for PostgreSQL, postings written.")?,
            failures: counter("failures_total", "Failed attempts to read from a node or to deliver.")?,
            height: gauge("height", "The block of the sink's cursor.")?,
            up: gauge("up", "1 if the sink's last attempt succeeded or it is a standby, and 0 while it fails.")?,
            standby: gauge("standby", "1 while another bridge delivers the sink's events.")?,
            dead_letters: gauge("dead_letters", "Events in the sink's dead-letter queue.")?,
            node_height,
            registry,
        })
    }

    pub(crate) fn of(&self, sink: &str) -> Progress {
        Progress {
            name: sink.to_owned(),
            delivered: self.delivered.with_label_values(&[sink]),
            dead_letters: self.dead_letters.with_label_values(&[sink]),
            failures: self.failures.with_label_values(&[sink]),
            height: self.height.with_label_values(&[sink]),
            up: self.up.with_label_values(&[sink]),
            standby: self.standby.with_label_values(&[sink]),
        }
    }

    /// Serves `/metrics` and watches the nodes' height, in the background.
    pub(crate) async fn serve(self, address: SocketAddr, nodes: Nodes) -> Result<(), Error> {
        let listener =
            TcpListener::bind(address).await.context(format!("cannot listen on the metrics address {address}"))?;
        let Self { registry, node_height, .. } = self;
        let text = async move || {
            let text = TextEncoder::new().encode_to_string(&registry.gather()).unwrap_or_default();
            ([(header::CONTENT_TYPE, prometheus::TEXT_FORMAT)], text)
        };
        tokio::spawn(axum::serve(listener, Router::new().route("/metrics", get(text))).into_future());
        for turn in 0..nodes.count() {
            let (nodes, highest) = (nodes.clone(), node_height.clone());
            tokio::spawn(async move {
                loop {
                    if let Ok(client) = nodes.client(turn) {
                        while let Ok(status) = client.status().await {
                            highest.set(highest.get().max(i64::try_from(status.height.0).unwrap_or(i64::MAX)));
                            tokio::time::sleep(NODE_HEIGHT_INTERVAL).await;
                        }
                    }
                    tokio::time::sleep(NODE_HEIGHT_INTERVAL).await;
                }
            });
        }
        Ok(())
    }
}

impl Progress {
    pub(crate) fn resumed(&self, height: i64) {
        self.height.set(height);
    }

    pub(crate) fn reached(&self, height: i64) {
        self.height.set(height);
        if self.up.get() == 0 || self.standby.get() == 1 {
            tracing::info!("{}: delivering, now at block {height}", self.name);
        }
        self.standby.set(0);
        self.up.set(1);
    }

    /// Another bridge delivers, and has reached this height.
    pub(crate) fn stands_by(&self, height: i64) {
        self.height.set(height);
        if self.standby.get() == 0 {
            tracing::info!("{}: standing by, because another bridge is active", self.name);
        }
        self.standby.set(1);
        self.up.set(1);
    }

    pub(crate) fn failed(&self, error: &Error) {
        self.failures.inc();
        self.standby.set(0);
        self.up.set(0);
        // A sink's answer can be part of the message.
        tracing::warn!("{}: {}", self.name, error.to_string().replace(char::is_control, " "));
    }
}

//! Metrics in the text format of Prometheus (exposition format 0.0.4), read from the node's status at each scrape.
//!
//! - every name but the standard `process_` ones begins with `syndic_`, every counter ends with `_total`, and each family has one HELP and one TYPE
//!   line in front of its samples;
//! - labels have few values, all from the genesis or from this software.

pub(crate) mod upkeep;

use crate::access::Access;
use prometheus::TextEncoder;
use prometheus::core::Collector;
use prometheus::process_collector::ProcessCollector;
use prometheus::proto::{Counter, Gauge, LabelPair, Metric, MetricFamily, MetricType};
use std::sync::atomic::Ordering;
use syndic_api_schema::status::ProtocolReport;
use syndic_consensus::agreement::VotingState;
use syndic_network::{Counters, PeerState};
use syndic_node_core::process::status::StatusBoard;

/// The media type of [`render`]'s text.
pub const CONTENT_TYPE: &str = "text/plain; version=0.0.4; charset=utf-8";

/// What there is to say.
pub struct Facts<'a> {
    /// Whose node this is.
    pub institution: String,
    /// The chain id.
    pub chain: String,
    /// The present epoch.
    pub epoch: u64,
    /// Versions of the protocol.
    pub protocol: ProtocolReport,
    /// The newest executed height.
    pub height: u64,
    /// The time of the block there, in milliseconds since 1970.
    pub block_time: u64,
    /// The newest final height.
    pub final_height: u64,
    /// Whether the node has executed what is final.
    pub is_synced: bool,
    /// Whether nothing outside the agreement core keeps its votes from counting.
    pub can_vote: bool,
    /// Whether the status has a `problem`.
    pub has_problem: bool,
    /// How many `warnings` it has.
    pub warnings: usize,
    /// The fewest turns that any validator's reveal chain has links for.
    pub reveal_links_left: Option<u64>,
    /// Log lines that could not be written.
    pub log_lines_dropped: u64,
    /// Transactions whose outcome somebody waits for.
    pub waited_for: u64,
    /// How far the clock is ahead of the median of the peers', in milliseconds.
    pub clock_offset: Option<i64>,
    /// The other nodes.
    pub peers: Vec<PeerState>,
    /// The network's counts.
    pub network: Counters,
    /// What each part of the data directory takes, in bytes.
    pub disk: Vec<(String, u64)>,
    /// What the stores hold in memory, by store and kind, in bytes.
    pub memory: Vec<(String, u64)>,
    /// What is free on its disk, in bytes.
    pub disk_free: Option<u64>,
    /// How many files and connections are open, and how many may be.
    pub open_files: Option<(u64, u64)>,
    /// How many entries the state has, and how many it may have.
    pub state_entries: (u64, u64),
    /// How much of `state_entries_max` is used: by this institution, or before protocol 3 by the whole state.
    pub state_quota_used: u64,
    /// All else.
    pub board: &'a StatusBoard,
}

/// The families so far.
struct Page(Vec<MetricFamily>);

impl Page {
    fn text(mut self) -> String {
        self.0.retain(|family| !family.get_metric().is_empty());
        // It fails only for a family without a name or a sample.
        TextEncoder::new().encode_to_string(&self.0).unwrap_or_default()
    }

    /// Begins a family.
    fn family(&mut self, name: &str, kind: MetricType, help: &str) {
        let mut family = MetricFamily::default();
        family.set_name(format!("syndic_{name}"));
        family.set_help(help.trim().to_owned());
        family.set_field_type(kind);
        self.0.push(family);
    }

    /// Adds a sample to the family that was begun last.
    fn sample(&mut self, labels: &[(&str, &str)], value: f64) {
        let label = |(name, text): &(&str, &str)| {
            let mut pair = LabelPair::default();
            pair.set_name((*name).to_owned());
            pair.set_value((*text).to_owned());
            pair
        };
        let (mut metric, mut counter, mut gauge) =
            (Metric::from_label(labels.iter().map(label).collect()), Counter::default(), Gauge::default());
        // The encoder reads the one that the family's type names.
        counter.set_value(value);
        gauge.set_value(value);
        metric.set_counter(counter);
        metric.set_gauge(gauge);
        if let Some(family) = self.0.last_mut() {
            family.mut_metric().push(metric);
        }
    }

    fn counter(&mut self, name: &str, help: &str, value: u64) {
        self.family(&format!("{name}_total"), MetricType::COUNTER, help);
        self.sample(&[], value as f64);
    }

    fn gauge(&mut self, name: &str, help: &str, value: impl Into<u64>) {
        self.family(name, MetricType::GAUGE, help);
        self.sample(&[], value.into() as f64);
    }

    fn seconds(&mut self, name: &str, help: &str, milliseconds: f64) {
        self.family(name, MetricType::GAUGE, help);
        self.sample(&[], milliseconds / 1000.0);
    }
}

/// The text.
pub fn render(facts: &Facts<'_>) -> String {
    let mut page = Page(Vec::new());
    page.family("build_info", MetricType::GAUGE, "Always 1; the labels give the version, institution and chain id.");
    let version = env!("CARGO_PKG_VERSION");
    let labels = [("version", version), ("institution", &facts.institution), ("chain", &facts.chain)];
    page.sample(&labels, 1.0);
    page.family(
        "signature_backend_info",
        MetricType::GAUGE,
        "Always 1; the label names the code that verifies batches of signatures.",
    );
    page.sample(&[("backend", syndic_types::signature::backend::current().name())], 1.0);
    chain(&mut page, facts);
    agreement(&mut page, facts);
    page.gauge(
        "problem",
        "1 if the node is disconnected or stalled, or the chain is halted, otherwise 0.",
        u8::from(facts.has_problem),
    );
    page.gauge("warnings", "Number of warnings in the node's status.", facts.warnings as u64);
    if let Some(left) = facts.reveal_links_left {
        page.gauge("reveal_links_left", "Reveal chain links left, minimum over all validators.", left);
    }
    page.counter("log_lines_dropped", "Log lines that could not be written.", facts.log_lines_dropped);
    for (name, meaning, value) in facts.board.tallies.each() {
        page.counter(name, meaning, value);
    }
    for ((name, value), meaning) in facts.network.each().zip(Counters::MEANINGS) {
        page.counter(&format!("network_{name}"), meaning, value);
    }
    peers(&mut page, &facts.peers);
    page.family("disk_bytes", MetricType::GAUGE, "Disk usage of the data directory, by component.");
    for (part, bytes) in &facts.disk {
        page.sample(&[("part", part)], *bytes as f64);
    }
    page.family("store_memory_bytes", MetricType::GAUGE, "Memory usage of the stores, by component.");
    for (part, bytes) in &facts.memory {
        page.sample(&[("part", part)], *bytes as f64);
    }
    if let Some(bytes) = facts.disk_free {
        page.gauge("disk_free_bytes", "Free space on the disk of the data directory.", bytes);
    }
    if let Some((open, limit)) = facts.open_files {
        page.gauge("open_files", "Open file descriptors, including connections.", open);
        page.gauge("open_files_max", "Limit on open file descriptors.", limit);
    }
    page.text()
}

/// What there is to say beyond [`Facts`], whose fields are fixed by release 0.1.0.
pub(crate) struct Service<'a> {
    /// The voting weight of the connected validators, which a replica does not know, and of all.
    pub(crate) weight: (Option<u64>, u64),
    /// Each validator with its leader slots in this epoch, and those that it missed.
    pub(crate) proposals: Vec<(String, u64, u64)>,
    pub(crate) access: &'a Access,
}

/// The text that follows that of [`render`].
pub(crate) fn render_service(service: &Service<'_>, board: &StatusBoard) -> String {
    let (mut page, (connected, total), access) = (Page(Vec::new()), service.weight, service.access);
    if let Some(connected) = connected {
        page.gauge(
            "quorum_weight_connected",
            "Voting weight of the voting validators that this node is connected to, directly or through a relay, itself included.",
            connected,
        );
    }
    let required = u64::try_from(u128::from(total) * 2 / 3 + 1).unwrap_or(u64::MAX);
    page.gauge(
        "quorum_weight_required",
        "Voting weight that is needed to finalize a block: more than two thirds.",
        required,
    );
    page.gauge("validator_set_weight", "Voting weight of all validators.", total);
    page.family("validator_leader_slots", MetricType::GAUGE, "Leader slots of the validator in this epoch.");
    service.proposals.iter().for_each(|(code, slots, _)| page.sample(&[("validator", code)], *slots as f64));
    page.family(
        "validator_missed_proposals",
        MetricType::GAUGE,
        "Leader slots in this epoch in which the validator got no block finalized.",
    );
    service.proposals.iter().for_each(|(code, _, missed)| page.sample(&[("validator", code)], *missed as f64));
    page.family(
        "tls_certificate_expiry_timestamp_seconds",
        MetricType::GAUGE,
        "Unix time at which the listener's certificate chain expires.",
    );
    for (listener, expires) in access.certificate_expiries() {
        page.sample(&[("listener", listener)], (expires.get() / 1000) as f64);
    }
    page.gauge(
        "config_last_reload_successful",
        "0 if the last reload (SIGHUP) failed or the credentials file is unreadable, otherwise 1.",
        u8::from(!access.has_failed_reload()),
    );
    page.gauge(
        "bank_store_up",
        "0 if the bank store cannot be used, otherwise 1.",
        u8::from(access.bank_store.fault().is_none()),
    );
    page.counter("access_log_lines_dropped", "Access log lines that could not be written.", access.log_lines_dropped());
    static PROCESS: std::sync::LazyLock<ProcessCollector> = std::sync::LazyLock::new(ProcessCollector::for_self);
    page.0.extend([board.latencies.collect(), access.requests.collect(), PROCESS.collect()].concat());
    page.text()
}

fn chain(page: &mut Page, facts: &Facts<'_>) {
    let board = facts.board;
    page.gauge("epoch", "Current epoch.", facts.epoch);
    page.gauge("protocol", "Active protocol version.", facts.protocol.in_force);
    page.gauge("protocol_known", "Latest protocol version that this binary supports.", facts.protocol.known);
    let wanted = facts.protocol.wanted.unwrap_or(facts.protocol.in_force);
    page.gauge(
        "protocol_wanted",
        "Protocol version approved by governance. If it exceeds syndic_protocol_known, the node stops at \
         activation.",
        wanted,
    );
    if let Some(epoch) = facts.protocol.wanted_from {
        page.gauge("protocol_wanted_epoch", "Earliest epoch in which the approved version can activate.", epoch.0);
    }
    page.gauge("height", "Latest executed block height.", facts.height);
    page.gauge("final_height", "Latest final block height.", facts.final_height);
    page.gauge("attested_height", "Latest attested block height.", board.attested.load(Ordering::Relaxed));
    let (entries, most) = facts.state_entries;
    page.gauge("state_entries", "Number of state entries.", entries);
    page.gauge(
        "state_entries_max",
        "Daily state quota of each institution; before protocol 3, maximum number of state entries.",
        most,
    );
    page.gauge(
        "state_quota_used",
        "Used part of this institution's state quota, in entries; before protocol 3, number of state entries.",
        facts.state_quota_used,
    );
    page.seconds("block_time_seconds", "Unix time of the latest executed block.", facts.block_time as f64);
    page.gauge("synced", "1 if the node has executed all final blocks, otherwise 0.", u8::from(facts.is_synced));
    page.gauge(
        "fault",
        "1 if the node has stopped work because of a fault, otherwise 0.",
        u8::from(board.fault().is_some()),
    );
    let waiting = board.waiting_to_seal.load(Ordering::Relaxed);
    page.gauge("transactions_waiting_to_seal", "Transactions in the mempool, not yet in a batch.", waiting);
    let waiting = board.waiting_to_execute.load(Ordering::Relaxed);
    page.gauge("blocks_waiting_to_execute", "Final blocks waiting for execution.", waiting);
    page.gauge("transactions_waited_for", "Transactions whose outcome a client is waiting for.", facts.waited_for);
    if let Some(offset) = facts.clock_offset {
        page.seconds(
            "clock_offset_seconds",
            "Clock offset from the median of the peers; positive means ahead.",
            offset as f64,
        );
    }
}

fn agreement(page: &mut Page, facts: &Facts<'_>) {
    let Some(report) = facts.board.agreement() else { return };
    page.gauge("view", "Current consensus view.", report.view.get());
    let votes = u8::from(report.voting == VotingState::Voting && facts.can_vote);
    page.gauge("voting", "1 if the node is voting, otherwise 0.", votes);
    if let Some(view) = report.last_vote {
        page.gauge("last_vote_view", "Latest view in which the node voted.", view.get());
    }
}

/// A figure of a peer: name, kind, meaning, and how to read it.
type PeerFigure = (&'static str, MetricType, &'static str, fn(&PeerState) -> Option<f64>);

const PEER_FIGURES: &[PeerFigure] = &[
    ("peer_connected", MetricType::GAUGE, "1 if the peer is connected, otherwise 0.", |peer| {
        Some(u8::from(peer.connected).into())
    }),
    ("peer_round_trip_seconds", MetricType::GAUGE, "Round-trip time of the last probe to the peer.", |peer| {
        peer.round_trip.map(|time| time.as_secs_f64())
    }),
    ("peer_bytes_in_total", MetricType::COUNTER, "Bytes received from the peer.", |peer| Some(peer.bytes_in as f64)),
    ("peer_bytes_out_total", MetricType::COUNTER, "Bytes sent directly to the peer.", |peer| {
        Some(peer.bytes_out as f64)
    }),
    ("peer_dropped_messages_total", MetricType::COUNTER, "Outbound messages to the peer that were dropped.", |peer| {
        Some(peer.dropped_messages as f64)
    }),
];

fn peers(page: &mut Page, peers: &[PeerState]) {
    for (name, kind, help, read) in PEER_FIGURES {
        page.family(name, *kind, help);
        for peer in peers {
            if let Some(value) = read(peer) {
                page.sample(&[("peer", &peer.name)], value);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use std::time::Duration;
    use syndic_api_schema::number::Whole;
    use syndic_node_core::process::status::AgreementReport;
    use syndic_types::numbers::{Height, View};
    use syndic_types::signature::SecretKey;
    use syndic_types::validator_set::ValidatorIndex;

    fn text() -> String {
        let board = StatusBoard::default();
        board.post_agreement(AgreementReport {
            epoch: syndic_types::numbers::Epoch::ZERO,
            view: View::new(9),
            leader: ValidatorIndex(0),
            final_height: Height::new(8),
            voting: VotingState::Voting,
            recent: Vec::new(),
            last_vote: Some(View::new(9)),
            disagreement: None,
        });
        let peer = |seed, name: &str, round_trip| PeerState {
            key: SecretKey::from_seed(&[seed; 32]).public(),
            name: name.to_owned(),
            connected: true,
            address: None,
            since: None,
            round_trip,
            bytes_in: 1,
            bytes_out: 2,
            dropped_messages: 3,
        };
        render(&Facts {
            institution: "YZ".to_owned(),
            chain: "00".repeat(32),
            epoch: 0,
            protocol: ProtocolReport {
                in_force: 1,
                known: 2,
                wanted: Some(3),
                wanted_from: Some(Whole(12)),
                wanted_time: None,
                lacking: Vec::new(),
            },
            height: 7,
            block_time: 1_764_046_683_001,
            final_height: 8,
            is_synced: true,
            can_vote: true,
            has_problem: false,
            warnings: 0,
            reveal_links_left: Some(9),
            log_lines_dropped: 0,
            waited_for: 0,
            clock_offset: Some(-1_500),
            peers: vec![peer(1, "AB", None), peer(2, "odd \"name\"\\\n", Some(Duration::from_micros(250)))],
            network: Counters::default(),
            disk: vec![("chain/log".to_owned(), 5)],
            memory: vec![("chain/cache".to_owned(), 9)],
            disk_free: Some(6),
            state_entries: (7, 8),
            state_quota_used: 7,
            open_files: Some((7, 8)),
            board: &board,
        })
    }

    #[test]
    fn every_sample_belongs_to_the_one_family_in_front_of_it() {
        let text = text();
        let (mut family, mut kind, mut seen) = (String::new(), String::new(), BTreeSet::new());
        for line in text.lines() {
            if let Some(rest) = line.strip_prefix("# HELP ") {
                let (name, help) = rest.split_once(' ').unwrap();
                assert!(!help.is_empty() && seen.insert(name.to_owned()), "{line}");
                family = name.to_owned();
            } else if let Some(rest) = line.strip_prefix("# TYPE ") {
                let (name, of) = rest.split_once(' ').unwrap();
                assert_eq!(name, family);
                kind = of.to_owned();
                assert_eq!(kind == "counter", name.ends_with("_total"), "{line}");
            } else {
                let (series, value) = line.rsplit_once(' ').unwrap();
                assert_eq!(series.split('{').next().unwrap(), family, "{line}");
                assert!(value.parse::<f64>().is_ok(), "{line}");
                assert!(series.contains('{') == series.ends_with('}'), "{line}");
            }
            assert!(family.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_'), "{line}");
        }
        assert!(text.ends_with('\n') && !kind.is_empty());
        assert!(seen.contains("syndic_blocks_executed_total") && seen.contains("syndic_network_dials_total"));
    }

    #[test]
    fn a_version_that_this_program_does_not_know_shows_with_its_epoch() {
        let text = text();
        for line in ["syndic_protocol_known 2", "syndic_protocol_wanted 3", "syndic_protocol_wanted_epoch 12"] {
            assert!(text.lines().any(|found| found == line), "{line} in\n{text}");
        }
    }

    #[test]
    fn values_keep_their_digits_and_labels_are_escaped() {
        let text = text();
        for line in [
            "syndic_block_time_seconds 1764046683.001",
            "syndic_clock_offset_seconds -1.5",
            "syndic_peer_round_trip_seconds{peer=\"odd \\\"name\\\"\\\\\\n\"} 0.00025",
        ] {
            assert!(text.lines().any(|found| found == line), "{line} in\n{text}");
        }
    }
}

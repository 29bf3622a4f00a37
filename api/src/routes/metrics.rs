//! Metrics in the text format of Prometheus (exposition format 0.0.4), written out by hand: the facts lie on the
//! board already.
//!
//! - every name begins with `syndic_`, every counter ends with `_total`, and each family has one HELP and one TYPE
//!   line in front of its samples;
//! - labels have few values, all from the genesis or from this software.

use std::fmt::{Display, Write};
use std::sync::atomic::Ordering;
use syndic_api_schema::status::ProtocolReport;
use syndic_consensus::agreement::VotingState;
use syndic_network::{Counters, PeerState};
use syndic_node_core::process::status::Board;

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
    /// All else.
    pub board: &'a Board,
}

#[derive(Debug, Clone, Copy)]
enum Kind {
    Counter,
    Gauge,
}

/// The text so far.
struct Page(String);

impl Page {
    /// Begins a family.
    fn family(&mut self, name: &str, kind: Kind, help: &str) {
        let kind = match kind {
            Kind::Counter => "counter",
            Kind::Gauge => "gauge",
        };
        let help = help.trim().replace('\\', "\\\\").replace('\n', "\\n");
        // Writing into memory can't fail.
        let _ = writeln!(self.0, "# HELP syndic_{name} {help}\n# TYPE syndic_{name} {kind}");
    }

    /// Adds a sample to the family that was begun last.
    fn sample(&mut self, name: &str, labels: &[(&str, &str)], value: impl Display) {
        let labels: Vec<String> = labels.iter().map(|(label, text)| format!("{label}=\"{}\"", escaped(text))).collect();
        let labels = if labels.is_empty() { String::new() } else { format!("{{{}}}", labels.join(",")) };
        let _ = writeln!(self.0, "syndic_{name}{labels} {value}");
    }

    fn counter(&mut self, name: &str, help: &str, value: u64) {
        let name = format!("{name}_total");
        self.family(&name, Kind::Counter, help);
        self.sample(&name, &[], value);
    }

    fn gauge(&mut self, name: &str, help: &str, value: impl Display) {
        self.family(name, Kind::Gauge, help);
        self.sample(name, &[], value);
    }
}

fn escaped(text: &str) -> String {
    text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}

/// Milliseconds as seconds, exactly.
fn seconds(milliseconds: u64) -> String {
    format!("{}.{:03}", milliseconds / 1000, milliseconds % 1000)
}

/// The text.
pub fn render(facts: &Facts<'_>) -> String {
    let mut page = Page(String::new());
    page.family("build_info", Kind::Gauge, "Always 1; the labels say what runs here.");
    let version = env!("CARGO_PKG_VERSION");
    let labels = [("version", version), ("institution", &facts.institution), ("chain", &facts.chain)];
    page.sample("build_info", &labels, 1);
    chain(&mut page, facts);
    agreement(&mut page, facts);
    page.gauge(
        "problem",
        "Whether the node is cut off or stalled, or the chain halted: 1 or 0.",
        u8::from(facts.has_problem),
    );
    page.gauge("warnings", "Warnings in the node's status.", facts.warnings);
    if let Some(left) = facts.reveal_links_left {
        page.gauge("reveal_links_left", "The fewest views that any validator can still lead in this epoch.", left);
    }
    page.counter("log_lines_dropped", "Log lines that could not be written.", facts.log_lines_dropped);
    for (name, meaning, value) in facts.board.tallies.each() {
        page.counter(name, meaning, value);
    }
    for (name, value) in facts.network.each() {
        page.counter(&format!("network_{name}"), &format!("Network: {}.", name.replace('_', " ")), value);
    }
    peers(&mut page, &facts.peers);
    page.family("disk_bytes", Kind::Gauge, "What a part of the data directory takes.");
    for (part, bytes) in &facts.disk {
        page.sample("disk_bytes", &[("part", part)], bytes);
    }
    page.family("store_memory_bytes", Kind::Gauge, "What a store holds in memory.");
    for (part, bytes) in &facts.memory {
        page.sample("store_memory_bytes", &[("part", part)], bytes);
    }
    if let Some(bytes) = facts.disk_free {
        page.gauge("disk_free_bytes", "What is free on the disk of the data directory.", bytes);
    }
    if let Some((open, limit)) = facts.open_files {
        page.gauge("open_files", "Files and connections that are open.", open);
        page.gauge("open_files_max", "Files and connections that may be open.", limit);
    }
    page.0
}

fn chain(page: &mut Page, facts: &Facts<'_>) {
    let board = facts.board;
    page.gauge("epoch", "The present epoch.", facts.epoch);
    page.gauge("protocol", "The version of the protocol that is in force.", facts.protocol.in_force);
    page.gauge("protocol_known", "The newest version that this program knows.", facts.protocol.known);
    let wanted = facts.protocol.wanted.unwrap_or(facts.protocol.in_force);
    page.gauge(
        "protocol_wanted",
        "The version that governance wants: above the known one, this node stops there.",
        wanted,
    );
    if let Some(epoch) = facts.protocol.wanted_from {
        page.gauge("protocol_wanted_epoch", "The first epoch in which that version can be in force.", epoch);
    }
    page.gauge("height", "The newest executed height.", facts.height);
    page.gauge("final_height", "The newest final height.", facts.final_height);
    page.gauge("attested_height", "The newest attested height.", board.attested.load(Ordering::Relaxed));
    let (entries, most) = facts.state_entries;
    page.gauge("state_entries", "Entries of the state, which the node has in memory.", entries);
    page.gauge("state_entries_max", "Entries that the state may have before nothing can be added.", most);
    page.gauge("block_time_seconds", "The time of the last executed block, since 1970.", seconds(facts.block_time));
    page.gauge("synced", "Whether the node has executed what is final: 1 or 0.", u8::from(facts.is_synced));
    page.gauge("fault", "Whether the node has met a fault and stops: 1 or 0.", u8::from(board.fault().is_some()));
    let waiting = board.waiting_to_seal.load(Ordering::Relaxed);
    page.gauge("transactions_waiting_to_seal", "Transactions that wait to be sealed into a batch.", waiting);
    let waiting = board.waiting_to_execute.load(Ordering::Relaxed);
    page.gauge("blocks_waiting_to_execute", "Final blocks that wait to be executed.", waiting);
    page.gauge("transactions_waited_for", "Transactions whose outcome a client waits for.", facts.waited_for);
    if let Some(offset) = facts.clock_offset {
        let sign = if offset < 0 { "-" } else { "" };
        let value = format!("{sign}{}", seconds(offset.unsigned_abs()));
        page.gauge("clock_offset_seconds", "How far the clock is ahead of the median of the peers'.", value);
    }
}

fn agreement(page: &mut Page, facts: &Facts<'_>) {
    let Some(report) = facts.board.agreement() else { return };
    page.gauge("view", "The present view.", report.view);
    let votes = u8::from(report.voting == VotingState::Voting && facts.can_vote);
    page.gauge("voting", "Whether the node votes: 1 or 0.", votes);
    if let Some(view) = report.last_vote {
        page.gauge("last_vote_view", "The newest view in which the node voted.", view);
    }
}

/// A figure of a peer: name, kind, meaning, and how to read it.
type PeerFigure = (&'static str, Kind, &'static str, fn(&PeerState) -> Option<String>);

const PEER_FIGURES: &[PeerFigure] = &[
    ("peer_connected", Kind::Gauge, "Whether a connection with the peer stands: 1 or 0.", |peer| {
        Some(u8::from(peer.connected).to_string())
    }),
    ("peer_round_trip_seconds", Kind::Gauge, "The round trip of the last probe of the peer.", |peer| {
        peer.round_trip.map(|time| time.as_secs_f64().to_string())
    }),
    ("peer_bytes_in_total", Kind::Counter, "Bytes that came from the peer.", |peer| Some(peer.bytes_in.to_string())),
    ("peer_bytes_out_total", Kind::Counter, "Bytes that were sent to the peer directly.", |peer| {
        Some(peer.bytes_out.to_string())
    }),
    ("peer_dropped_messages_total", Kind::Counter, "Messages that were not sent to the peer.", |peer| {
        Some(peer.dropped_messages.to_string())
    }),
];

fn peers(page: &mut Page, peers: &[PeerState]) {
    for (name, kind, help, read) in PEER_FIGURES {
        page.family(name, *kind, help);
        for peer in peers {
            if let Some(value) = read(peer) {
                page.sample(name, &[("peer", &peer.name)], value);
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
        let board = Board::default();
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
            "syndic_clock_offset_seconds -1.500",
            "syndic_peer_round_trip_seconds{peer=\"odd \\\"name\\\"\\\\\\n\"} 0.00025",
        ] {
            assert!(text.lines().any(|found| found == line), "{line} in\n{text}");
        }
    }
}

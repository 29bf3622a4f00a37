//! Every bound of the network, in one place.
//!
//! All sizes derive from `types::codec::ENCODED_BYTES_MAX`, through the size of the largest batch, message and
//! answer that `types` sets; here is only what the transport adds. A test sends the largest of each end to end.
//!
//! Quotas are about ten times what an honest peer sends at full load: 4 validators at 20 views a second with a
//! thousand transfers a block. They are there against floods, not to shape traffic.

use std::time::Duration;
use syndic_types::batch::BATCH_BYTES_MAX;
use syndic_types::codec::ENCODED_BYTES_MAX;
use syndic_types::institution::INSTITUTIONS_MAX;
use syndic_types::message::{ANSWER_BYTES_MAX, ASKED_BATCHES_MAX, MESSAGE_BYTES_MAX};

/// The largest request: the longest list of digests, and its tag and length.
pub(crate) const REQUEST_BYTES_MAX: usize = 32 * ASKED_BATCHES_MAX + 64;
/// What gossip adds to a batch: topic, field tags, and control messages that share the frame.
pub(crate) const GOSSIP_OVERHEAD_BYTES: usize = GOSSIP_CONTROL_BYTES_MAX + 1024;
/// The most control data of one gossip frame: a thousand message ids.
pub(crate) const GOSSIP_CONTROL_BYTES_MAX: usize = 36 * 1024;
/// The largest gossip frame.
pub(crate) const GOSSIP_FRAME_BYTES_MAX: usize = BATCH_BYTES_MAX + GOSSIP_OVERHEAD_BYTES;

const _: () = assert!(BATCH_BYTES_MAX <= ANSWER_BYTES_MAX && ANSWER_BYTES_MAX <= ENCODED_BYTES_MAX);
const _: () = assert!(MESSAGE_BYTES_MAX <= BATCH_BYTES_MAX && REQUEST_BYTES_MAX <= MESSAGE_BYTES_MAX);

/// The most peers on the list: every institution runs one node, and may run a few observers.
pub(crate) const PEERS_MAX: usize = 4 * INSTITUTIONS_MAX;
/// The most addresses of one peer that are tried in one attempt.
pub(crate) const ADDRESSES_MAX: usize = 8;

/// Connections whose handshake is not done, from one address. Loopback networks start many nodes at once.
pub(crate) const PENDING_PER_ADDRESS_MAX: usize = 32;
/// Connections whose handshake is not done, from everywhere.
pub(crate) const PENDING_MAX: usize = 256;
/// Connections with one peer, for the moment until all but one are closed.
pub(crate) const CONNECTIONS_PER_PEER_MAX: usize = 4;
/// How long a handshake may take.
pub(crate) const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(5);
/// Streams of one connection: agreement, gossip, ping, and requests in both directions.
pub(crate) const STREAMS_PER_CONNECTION_MAX: usize = 128;
/// Two connections that came up closer together than this were dialled by both sides at once.
pub(crate) const SIMULTANEOUS: Duration = Duration::from_secs(5);
/// Nodes send their status every second, so a connection that has been silent for so long may be dead.
pub(crate) const SILENCE_OF_THE_DEAD: Duration = Duration::from_millis(2_500);
/// How long a second process with a peer's key is reported after it last dialled: several of the longest waits between dials.
pub(crate) const DUPLICATE_REMEMBERED: Duration = Duration::from_secs(60);
/// How often a node's presence is sent although it has not changed.
pub(crate) const PRESENCE_EVERY: Duration = Duration::from_secs(10);
/// Notes under way on one connection: one of each topic in each direction, and as many that are just ending.
pub(crate) const NOTE_STREAMS_MAX: usize = 8;

/// Frames waiting for one peer: about ten seconds at full load; then the oldest goes.
pub(crate) const OUTBOX_FRAMES_MAX: usize = 4096;
/// Their bytes.
pub(crate) const OUTBOX_BYTES_MAX: usize = 32 * MESSAGE_BYTES_MAX;
/// What is written at once.
pub(crate) const WRITE_BYTES: usize = 64 * 1024;
/// A peer that takes nothing for this long loses its stream.
pub(crate) const WRITE_TIMEOUT: Duration = Duration::from_secs(10);
/// A frame that has begun must end within this.
pub(crate) const FRAME_TIMEOUT: Duration = Duration::from_secs(10);
/// Agreement streams that a peer opened and that nobody took over yet.
pub(crate) const INBOUND_STREAMS_MAX: usize = 4;

/// Messages for the node that it has not taken; readers of streams wait, so that peers feel it.
pub(crate) const MESSAGES_QUEUED_MAX: usize = 4096;
/// Batches for the node that it has not taken; a further one is not taken, and fetched when a block lists it.
pub(crate) const BATCHES_QUEUED_MAX: usize = 1024;
/// The total size of one peer's batches that await verification. Further ones are dropped, and fetched later.
pub(crate) const UNVERIFIED_BYTES_PER_PEER_MAX: usize = 4 * 1024 * 1024;
/// The least that a batch counts towards that size, so that one peer can fill only a sixteenth of the queue.
pub(crate) const UNVERIFIED_BATCH_BYTES_MIN: usize = UNVERIFIED_BYTES_PER_PEER_MAX / (BATCHES_QUEUED_MAX / 16);
/// Requests for the node that it has not taken; a further one gets no answer.
pub(crate) const REQUESTS_QUEUED_MAX: usize = 256;
/// Changes of connections that the node has not taken; a further one is only seen in `peers()`.
pub(crate) const CHANGES_QUEUED_MAX: usize = 4 * PEERS_MAX;
/// Orders of the node that the network has not taken.
pub(crate) const COMMANDS_QUEUED_MAX: usize = 1024;
/// Gossip frames waiting for one peer; a further one is not sent to it.
pub(crate) const GOSSIP_QUEUED_MAX: usize = 256;

/// Requests of one peer that wait for the node or are being answered.
pub(crate) const ANSWERING_PER_PEER_MAX: usize = 8;
/// Our own requests to one peer that wait for an answer.
pub(crate) const ASKING_PER_PEER_MAX: usize = 32;
/// How long a request may take unless configured otherwise.
pub(crate) const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);

/// The most replicas of one node. More can follow a replica.
pub const REPLICAS_MAX: usize = 32;
/// Calls of one replica that wait for the node or are being answered.
pub(crate) const CALLS_PER_REPLICA_MAX: usize = 16;
/// Open polls on one connection. A replica needs one; each can hold a whole answer that is not read.
pub(crate) const FOLLOW_STREAMS_MAX: usize = 4;
/// The largest request that forwards transactions.
pub const FORWARD_BYTES_MAX: usize = 512 * 1024;
/// How long an upstream has to accept or refuse forwarded transactions, before the next one is asked.
pub(crate) const FORWARD_TIMEOUT: Duration = Duration::from_secs(5);

/// What one connection may bring a second, in bytes, everything counted: more than all quotas below together.
pub(crate) const LINK_RATE: u64 = 16 * 1024 * 1024;
/// What it may bring at once: the largest answers, and what had piled up.
pub(crate) const LINK_BURST: u64 = 2 * LINK_RATE;

/// A rate with a burst: count and bytes a second, and how many seconds' worth may come at once.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Rate {
    pub(crate) count: u64,
    pub(crate) bytes: u64,
    pub(crate) burst_seconds: u64,
}

/// Agreement messages of a peer: normally 200 a second (votes, certificates, announcements), 200 KiB.
pub(crate) const MESSAGE_RATE: Rate = Rate { count: 2_000, bytes: 4 * 1024 * 1024, burst_seconds: 3 };
/// Batches that come from a peer, own or forwarded: normally 100 a second, 2 MiB. To verify what this lets through takes
/// half a processor.
pub(crate) const BATCH_RATE: Rate = Rate { count: 1_000, bytes: 8 * 1024 * 1024, burst_seconds: 3 };
/// Gossip of a peer, also what is dropped: the id of each is remembered for two minutes. More than anybody can have verified, stored
/// and passed on.
pub(crate) const GOSSIP_RATE: Rate = Rate { count: 4_000, bytes: 0, burst_seconds: 3 };
/// Requests of a peer: normally 10 a second while it catches up.
pub(crate) const REQUEST_RATE: Rate = Rate { count: 100, bytes: 1024 * 1024, burst_seconds: 3 };
/// Answers to a peer: eight of the largest at once, and then as fast as a node that catches up can execute several times
/// over. A question beyond gets no answer.
pub(crate) const ANSWER_RATE: Rate = Rate { count: 200, bytes: 16 * 1024 * 1024, burst_seconds: 4 };
/// Calls of a replica, which keeps to 200 polls and 500 forwards a second, and to 4 MiB.
pub(crate) const CALL_RATE: Rate = Rate { count: 1_500, bytes: 8 * 1024 * 1024, burst_seconds: 3 };
/// Replies to a replica. A poll beyond gets no reply.
pub(crate) const REPLY_RATE: Rate = Rate { count: 3_000, bytes: 16 * 1024 * 1024, burst_seconds: 4 };
/// Agreement streams that a peer opens: normally one a connection.
pub(crate) const STREAM_RATE: Rate = Rate { count: 2, bytes: 0, burst_seconds: 10 };

/// The first wait after a failed dial; doubles up to the longest.
pub(crate) const DIAL_WAIT_FIRST: Duration = Duration::from_millis(500);
/// The longest wait between two dials: fewer than ten a minute, unless the node is cut off from half of all.
pub(crate) const DIAL_WAIT_MAX: Duration = Duration::from_secs(15);
/// How much later than the other the node with the greater key dials first, so that mostly one of two dials.
pub(crate) const DIAL_YIELD: Duration = Duration::from_millis(400);
/// A connection that lived this long was a good one: the next wait starts small.
pub(crate) const GOOD_CONNECTION: Duration = Duration::from_secs(10);
/// From this size on, peers tell each other that they have a batch, and wait for that before they forward it. A smaller one is cheap to
/// duplicate, and a payer may be waiting for it.
pub(crate) const LARGE_BATCH_BYTES: usize = 16 * 1024;

/// A name must resolve within this.
pub(crate) const RESOLVE_TIMEOUT: Duration = Duration::from_secs(5);
/// The same for a peer's published names, while its configured address waits to be dialled.
pub(crate) const RESOLVE_PUBLISHED_TIMEOUT: Duration = Duration::from_millis(500);

/// How long a node that gets another key waits until all its peers have let it in with that; then some are enough.
pub(crate) const SUCCESSION_PATIENCE: Duration = Duration::from_secs(5);
/// How much longer the connections of the old key stay, for what is under way on them.
pub(crate) const FAREWELL: Duration = Duration::from_secs(2);

/// How long the first violation keeps a peer out; doubles with each further one.
pub(crate) const BAN_FIRST: Duration = Duration::from_secs(10);
/// The longest a violation keeps a peer out.
pub(crate) const BAN_MAX: Duration = Duration::from_secs(600);
/// Without a violation for this long, the next one counts as the first.
pub(crate) const BAN_FORGOTTEN: Duration = Duration::from_secs(1800);

/// A connection ends when the peer's system has taken nothing of what was sent for so long. A probe is sent in time, so a dead link
/// is noticed within 15 s.
pub(crate) const UNACKNOWLEDGED_MAX: Duration = Duration::from_secs(10);
/// How often a connection is probed. Two probes in a row without an answer end it.
pub(crate) const PING_INTERVAL: Duration = Duration::from_secs(1);
/// How long a probe may take.
pub(crate) const PING_TIMEOUT: Duration = Duration::from_secs(14);
/// The shortest of so many probes counts as a link's round trip. A longer one may have waited for a busy processor.
pub(crate) const PROBES_KEPT: usize = 3;
/// The age of so many statuses of a peer is known. It sends one a second.
pub(crate) const STATUSES_KEPT: usize = 32;

/// Log lines about one source a minute; more are summed up in the next one.
pub(crate) const LOG_LINES_PER_SOURCE: u64 = 6;
/// Log lines about all sources a minute: 200 bytes each, well under 10 MB an hour.
pub(crate) const LOG_LINES_TOTAL: u64 = 120;
/// Sources of log lines that are told apart; further ones share one entry.
pub(crate) const LOG_SOURCES_MAX: usize = 1024;

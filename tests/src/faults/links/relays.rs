//! Links on loopback, which need no privileges: every connection between two nodes goes through a relay, whoever dials.
//!
//! - a cut link behaves as a network that drops everything: nothing arrives, no connection ends, and what was said comes
//!   when the link is mended, if both sides still want it;
//! - a lost packet is, to who speaks over TCP, a packet that comes one retransmission later, and all behind it as late.

use super::{Condition, Links, readdress};
use crate::network::ports;
use crate::network::processes::Network;
use std::time::Duration;
use syndic_sim::simulation::random::Random;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Runtime;
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;

/// The least time after which TCP sends a lost packet again (RFC 6298 says a second; Linux takes 200 ms).
const RETRANSMISSION: Duration = Duration::from_millis(200);
/// One packet's payload, roughly: each may be lost.
const PIECE_BYTES: usize = 16 * 1024;
/// Pieces on their way in one direction of a connection; who sends more waits.
const PIECES_MAX: usize = 1024;

/// Puts a relay between each two nodes; they end with what this gives.
pub(super) fn connect(network: &Network, links: &Links) -> Runtime {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
    for (place, node) in network.nodes.iter().enumerate() {
        for (other, peer) in network.nodes.iter().enumerate().filter(|(other, _)| *other != place) {
            let port = ports::lease();
            let listener = runtime.block_on(TcpListener::bind(("127.0.0.1", port))).unwrap();
            let relay = Relay { there: links.watch(place, other), back: links.watch(other, place) };
            runtime.spawn(relay.serve(listener, peer.listen));
            readdress(node, peer, &format!("127.0.0.1:{port}"));
        }
    }
    runtime
}

/// Between one node and a port of another.
#[derive(Clone)]
struct Relay {
    there: watch::Receiver<Condition>,
    back: watch::Receiver<Condition>,
}

impl Relay {
    async fn serve(mut self, listener: TcpListener, port: u16) {
        while let Ok((near, _)) = listener.accept().await {
            // The request for a connection has to get there, and its answer back.
            if open(&mut self.there).await.is_none() || open(&mut self.back).await.is_none() {
                return;
            }
            let Ok(far) = TcpStream::connect(("127.0.0.1", port)).await else { continue };
            let _ = (near.set_nodelay(true), far.set_nodelay(true));
            let ((near_reads, near_writes), (far_reads, far_writes)) = (near.into_split(), far.into_split());
            tokio::spawn(carry(near_reads, far_writes, self.there.clone()));
            tokio::spawn(carry(far_reads, near_writes, self.back.clone()));
        }
    }
}

/// Waits until something passes; gives the condition, or nothing once the links are gone.
async fn open(condition: &mut watch::Receiver<Condition>) -> Option<Condition> {
    condition.wait_for(|condition| !condition.is_cut).await.ok().map(|condition| *condition)
}

/// Carries what one side says to the other, in its order.
async fn carry(mut from: OwnedReadHalf, to: OwnedWriteHalf, condition: watch::Receiver<Condition>) {
    let (sender, receiver) = mpsc::channel(PIECES_MAX);
    tokio::spawn(deliver(receiver, to, condition.clone()));
    let mut random = Random::new(u64::from(from.peer_addr().map_or(0, |address| address.port())));
    let mut due = Instant::now();
    loop {
        let mut piece = vec![0; PIECE_BYTES];
        let read = from.read(&mut piece).await.unwrap_or(0);
        piece.truncate(read);
        let condition = *condition.borrow();
        let lost = if random.permille(condition.loss_permille) { RETRANSMISSION } else { Duration::ZERO };
        // Nothing overtakes what was said before.
        due = due.max(Instant::now() + condition.takes(&mut random) + lost);
        if sender.send((due, piece)).await.is_err() || read == 0 {
            return;
        }
    }
}

async fn deliver(
    mut pieces: mpsc::Receiver<(Instant, Vec<u8>)>,
    mut to: OwnedWriteHalf,
    mut condition: watch::Receiver<Condition>,
) {
    while let Some((due, piece)) = pieces.recv().await {
        tokio::time::sleep_until(due).await;
        if open(&mut condition).await.is_none() || piece.is_empty() || to.write_all(&piece).await.is_err() {
            break;
        }
    }
    let _ = to.shutdown().await;
}

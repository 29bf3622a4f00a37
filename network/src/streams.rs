//! Direct streams: one long-lived stream in each direction between two nodes, for agreement messages alone.
//!
//! The behaviour opens a stream when told to, on the connection it is told, and hands over every stream that
//! comes up; it never dials and keeps nothing of a connection that has ended. On a stream go frames: four bytes
//! of length (big endian), then one encoded message. Only the side that opened a stream writes to it.

use crate::bounds::{FRAME_TIMEOUT, INBOUND_STREAMS_MAX, WRITE_BYTES, WRITE_TIMEOUT};
use crate::handle::{InboundMessage, Shared};
use crate::peers::PeerRecord;
use crate::quota::Charge;
use crate::violation::Violation;
use futures::io::{AsyncRead, AsyncReadExt, AsyncWriteExt, BufReader};
use libp2p::core::Endpoint;
use libp2p::core::transport::PortUse;
use libp2p::core::upgrade::ReadyUpgrade;
use libp2p::swarm::handler::{ConnectionEvent, FullyNegotiatedInbound, FullyNegotiatedOutbound};
use libp2p::swarm::{
    ConnectionDenied, ConnectionHandler, ConnectionHandlerEvent, ConnectionId, FromSwarm, NetworkBehaviour,
    NotifyHandler, SubstreamProtocol, THandler, THandlerInEvent, THandlerOutEvent, ToSwarm,
};
use libp2p::{Multiaddr, PeerId, Stream, StreamProtocol};
use std::collections::VecDeque;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;
use syndic_types::codec;
use syndic_types::message::{MESSAGE_BYTES_MAX, Message};
use tokio::sync::mpsc;

/// What came of a stream.
#[derive(Debug)]
pub(crate) enum Opened {
    /// The peer opened one: read from it.
    Inbound(Stream),
    /// Ours came up: write to it.
    Outbound(Stream),
    /// Ours did not come up.
    Failed,
}

/// An event of [`Streams`].
#[derive(Debug)]
pub(crate) struct StreamEvent {
    pub(crate) peer: PeerId,
    pub(crate) connection: ConnectionId,
    pub(crate) opened: Opened,
}

/// Opens and accepts streams. Its queue holds at most one order for each connection and what its handlers just
/// reported, and the swarm empties it at each turn.
#[derive(Debug)]
pub(crate) struct Streams {
    protocol: StreamProtocol,
    queue: VecDeque<ToSwarm<StreamEvent, OpenStream>>,
}

/// Tells a connection to open a stream.
#[derive(Debug)]
pub(crate) struct OpenStream;

impl Streams {
    pub(crate) const fn new(protocol: StreamProtocol) -> Self {
        Self { protocol, queue: VecDeque::new() }
    }

    /// Opens a stream; a [`StreamEvent`] tells what came of it, or the connection ends.
    pub(crate) fn open(&mut self, peer_id: PeerId, connection: ConnectionId) {
        let handler = NotifyHandler::One(connection);
        self.queue.push_back(ToSwarm::NotifyHandler { peer_id, handler, event: OpenStream });
    }

    fn handler(&self) -> StreamHandler {
        StreamHandler { protocol: self.protocol.clone(), is_wanted: false, opened: VecDeque::new() }
    }
}

impl NetworkBehaviour for Streams {
    type ConnectionHandler = StreamHandler;
    type ToSwarm = StreamEvent;

    fn handle_established_inbound_connection(
        &mut self,
        _: ConnectionId,
        _: PeerId,
        _: &Multiaddr,
        _: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        Ok(self.handler())
    }

    fn handle_established_outbound_connection(
        &mut self,
        _: ConnectionId,
        _: PeerId,
        _: &Multiaddr,
        _: Endpoint,
        _: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        Ok(self.handler())
    }

    fn on_swarm_event(&mut self, _: FromSwarm<'_>) {}

    fn on_connection_handler_event(&mut self, peer: PeerId, connection: ConnectionId, opened: THandlerOutEvent<Self>) {
        self.queue.push_back(ToSwarm::GenerateEvent(StreamEvent { peer, connection, opened }));
    }

    /// Both ways into the queue are calls of the swarm's own task, which polls again after each.
    fn poll(&mut self, _: &mut Context<'_>) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        self.queue.pop_front().map_or(Poll::Pending, Poll::Ready)
    }
}

/// The part of [`Streams`] that sits in a connection, and keeps it open.
#[derive(Debug)]
pub(crate) struct StreamHandler {
    protocol: StreamProtocol,
    is_wanted: bool,
    opened: VecDeque<Opened>,
}

impl ConnectionHandler for StreamHandler {
    type FromBehaviour = OpenStream;
    type ToBehaviour = Opened;
    type InboundProtocol = ReadyUpgrade<StreamProtocol>;
    type OutboundProtocol = ReadyUpgrade<StreamProtocol>;
    type InboundOpenInfo = ();
    type OutboundOpenInfo = ();

    fn listen_protocol(&self) -> SubstreamProtocol<Self::InboundProtocol> {
        SubstreamProtocol::new(ReadyUpgrade::new(self.protocol.clone()), ())
    }

    fn connection_keep_alive(&self) -> bool {
        true
    }

    fn on_behaviour_event(&mut self, OpenStream: OpenStream) {
        self.is_wanted = true;
    }

    fn on_connection_event(&mut self, event: ConnectionEvent<'_, Self::InboundProtocol, Self::OutboundProtocol>) {
        match event {
            // One more is dropped, which resets it.
            ConnectionEvent::FullyNegotiatedInbound(FullyNegotiatedInbound { protocol: stream, .. })
                if self.opened.len() < INBOUND_STREAMS_MAX =>
            {
                self.opened.push_back(Opened::Inbound(stream));
            }
            ConnectionEvent::FullyNegotiatedOutbound(FullyNegotiatedOutbound { protocol: stream, .. }) => {
                self.opened.push_back(Opened::Outbound(stream));
            }
            ConnectionEvent::DialUpgradeError(_) => self.opened.push_back(Opened::Failed),
            _ => {}
        }
    }

    fn poll(
        &mut self,
        _: &mut Context<'_>,
    ) -> Poll<ConnectionHandlerEvent<Self::OutboundProtocol, (), Self::ToBehaviour>> {
        if let Some(opened) = self.opened.pop_front() {
            return Poll::Ready(ConnectionHandlerEvent::NotifyBehaviour(opened));
        }
        if std::mem::take(&mut self.is_wanted) {
            let protocol = SubstreamProtocol::new(ReadyUpgrade::new(self.protocol.clone()), ());
            return Poll::Ready(ConnectionHandlerEvent::OutboundSubstreamRequest { protocol });
        }
        Poll::Pending
    }
}

/// Writes what the peer's outbox holds until the stream ends or takes nothing for too long.
pub(crate) async fn write_frames(stream: Stream, record: Arc<PeerRecord>) {
    let (mut far, mut stream) = stream.split();
    let writing = async {
        loop {
            let bytes = record.outbox.take(WRITE_BYTES).await;
            let written = tokio::time::timeout(WRITE_TIMEOUT, async {
                stream.write_all(&bytes).await?;
                stream.flush().await
            });
            match written.await {
                Ok(Ok(())) => record.bytes_out.add_bytes(bytes.len()),
                Ok(Err(_)) | Err(_) => return,
            }
        }
    };
    // The far side never writes on this stream: whatever can be read, even its end, is the end.
    let mut byte = [0];
    let ended = far.read(&mut byte);
    tokio::select! {
        () = writing => {}
        _ = ended => {}
    }
}

/// Reads messages until the stream ends. `Some` if the peer must be disconnected for what it sent.
pub(crate) async fn read_frames(
    stream: Stream,
    record: Arc<PeerRecord>,
    shared: Arc<Shared>,
    messages: mpsc::Sender<InboundMessage>,
) -> Option<Violation> {
    let mut stream = BufReader::with_capacity(WRITE_BYTES, stream);
    loop {
        let bytes = match read_frame(&mut stream, FRAME_TIMEOUT).await {
            Ok(bytes) => bytes,
            Err(violation) => return violation,
        };
        record.bytes_in.add_bytes(bytes.len().saturating_add(4));
        match record.charge(|quotas| &mut quotas.messages, bytes.len()) {
            Charge::Within => {}
            Charge::Over => {
                shared.counters.over_quota.add(1);
                continue;
            }
            Charge::Flood => return Some(Violation::Flood),
        }
        let Ok(message) = codec::decode::<Message>(&bytes, MESSAGE_BYTES_MAX) else {
            return Some(Violation::Undecodable);
        };
        shared.counters.messages_in.add(1);
        record.note_read(&message);
        if messages.send(InboundMessage { from: record.key, message }).await.is_err() {
            return None;
        }
    }
}

/// One frame. `Err(None)` at the end of the stream.
pub(crate) async fn read_frame(
    stream: &mut (impl AsyncRead + Unpin),
    limit: Duration,
) -> Result<Vec<u8>, Option<Violation>> {
    let mut first = [0];
    stream.read_exact(&mut first).await.map_err(|_| None)?;
    let frame = async {
        let mut rest = [0; 3];
        stream.read_exact(&mut rest).await.map_err(|_| None)?;
        let ([a], [b, c, d]) = (first, rest);
        let length = usize::try_from(u32::from_be_bytes([a, b, c, d])).unwrap_or(usize::MAX);
        if length == 0 || length > MESSAGE_BYTES_MAX {
            return Err(Some(Violation::Undecodable));
        }
        let mut bytes = vec![0; length];
        stream.read_exact(&mut bytes).await.map_err(|_| None)?;
        Ok(bytes)
    };
    tokio::time::timeout(limit, frame).await.unwrap_or(Err(Some(Violation::HalfFrame)))
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn check(bytes: &[u8], expected: Result<Vec<u8>, Option<Violation>>) {
        let found = read_frame(&mut futures::io::Cursor::new(bytes), Duration::from_secs(5)).await;
        assert_eq!(found, expected, "{bytes:?}");
    }

    #[tokio::test]
    async fn a_frame_is_read_whole_or_not_at_all() {
        check(&[0, 0, 0, 2, 7, 8, 9], Ok(vec![7, 8])).await;
        check(&[], Err(None)).await;
        check(&[0, 0], Err(None)).await;
        check(&[0, 0, 0, 2, 7], Err(None)).await;
        check(&[0, 0, 0, 0], Err(Some(Violation::Undecodable))).await;
        check(&[255, 255, 255, 255, 1], Err(Some(Violation::Undecodable))).await;
    }

    #[tokio::test]
    async fn a_frame_that_does_not_end_in_time_is_a_violation() {
        let endless = futures::stream::iter([Ok::<_, std::io::Error>([0u8, 0])]).chain(futures::stream::pending());
        let mut stream = futures::TryStreamExt::into_async_read(endless);
        let found = read_frame(&mut stream, Duration::from_millis(10)).await;
        assert_eq!(found, Err(Some(Violation::HalfFrame)));
    }

    use futures::StreamExt;
}

//! Questions and answers: one stream each, the encoded question up to the asker's end of stream, then the encoded
//! answer up to the answerer's. Both stay encoded here: the library tells nobody of a question that a codec refuses,
//! and whoever asked decodes the answer off the network's task.

use crate::bounds::{ANSWERING_PER_PEER_MAX, ASKING_PER_PEER_MAX, REQUEST_BYTES_MAX};
use futures::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use libp2p::StreamProtocol;
use libp2p::request_response::{self, Codec, ProtocolSupport};
use std::io;
use std::time::Duration;
use syndic_types::codec;
use syndic_types::message::Request;

/// The behaviour.
pub(crate) type Sync = request_response::Behaviour<SyncCodec>;
/// Its events.
pub(crate) type SyncEvent = request_response::Event<Vec<u8>, Vec<u8>>;

pub(crate) fn behaviour(protocol: StreamProtocol, timeout: Duration, answer_bytes_max: usize) -> Sync {
    let streams = 2 * (ANSWERING_PER_PEER_MAX + ASKING_PER_PEER_MAX);
    with_limits(protocol, timeout, streams, SyncCodec { request_bytes_max: REQUEST_BYTES_MAX, answer_bytes_max })
}

/// A protocol of which one connection has at most `streams` requests open.
pub(crate) fn with_limits(protocol: StreamProtocol, timeout: Duration, streams: usize, limits: SyncCodec) -> Sync {
    let config = request_response::Config::default().with_request_timeout(timeout).with_max_concurrent_streams(streams);
    Sync::with_codec(limits, [(protocol, ProtocolSupport::Full)], config)
}

/// Reads and writes with limits.
#[derive(Debug, Clone, Copy)]
pub(crate) struct SyncCodec {
    pub(crate) request_bytes_max: usize,
    pub(crate) answer_bytes_max: usize,
}

/// Reads to the end of the stream, but at most one byte more than the limit.
async fn read_limited(stream: &mut (impl AsyncRead + Unpin + Send), limit: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let one_more = u64::try_from(limit).unwrap_or(u64::MAX).saturating_add(1);
    stream.take(one_more).read_to_end(&mut bytes).await?;
    if bytes.is_empty() {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(bytes)
}

/// Decodes a question; `None` for what is none.
pub(crate) fn decode_request(bytes: &[u8]) -> Option<Request> {
    codec::decode(bytes, REQUEST_BYTES_MAX).ok()
}

impl Codec for SyncCodec {
    type Protocol = StreamProtocol;
    type Request = Vec<u8>;
    type Response = Vec<u8>;

    async fn read_request<T>(&mut self, _: &StreamProtocol, stream: &mut T) -> io::Result<Vec<u8>>
    where
        T: AsyncRead + Unpin + Send,
    {
        read_limited(stream, self.request_bytes_max).await
    }

    async fn read_response<T>(&mut self, _: &StreamProtocol, stream: &mut T) -> io::Result<Vec<u8>>
    where
        T: AsyncRead + Unpin + Send,
    {
        read_limited(stream, self.answer_bytes_max).await
    }

    async fn write_request<T>(&mut self, _: &StreamProtocol, stream: &mut T, request: Vec<u8>) -> io::Result<()>
    where
        T: AsyncWrite + Unpin + Send,
    {
        stream.write_all(&request).await
    }

    async fn write_response<T>(&mut self, _: &StreamProtocol, stream: &mut T, response: Vec<u8>) -> io::Result<()>
    where
        T: AsyncWrite + Unpin + Send,
    {
        stream.write_all(&response).await
    }
}

/// Where the response to a request goes.
#[derive(Debug)]
pub(crate) enum ReplyTo {
    Stream(libp2p::request_response::ResponseChannel<Vec<u8>>),
    Memory(futures::channel::oneshot::Sender<Vec<u8>>),
}

impl ReplyTo {
    /// Sends the response, unless the requester is gone. A stream needs the protocol by which the request came.
    pub(crate) fn send(self, protocol: Option<&mut Sync>, bytes: Vec<u8>) {
        match self {
            Self::Stream(channel) => drop(protocol.map(|protocol| protocol.send_response(channel, bytes))),
            Self::Memory(channel) => drop(channel.send(bytes)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::List;
    use syndic_types::hash::Digest;
    use syndic_types::message::ASKED_BATCHES_MAX;

    #[test]
    fn the_longest_request_fits() {
        let digests = List::try_from(vec![Digest::from_bytes([255; 32]); ASKED_BATCHES_MAX]).unwrap();
        assert!(codec::encode(&Request::Batches(digests)).len() <= REQUEST_BYTES_MAX);
    }

    #[test]
    fn what_is_no_question_is_none() {
        assert_eq!(decode_request(&codec::encode(&Request::Block(Digest::ZERO))), Some(Request::Block(Digest::ZERO)));
        assert_eq!(decode_request(&[0; REQUEST_BYTES_MAX + 1]), None);
        assert_eq!(decode_request(&[99; 3]), None);
    }

    #[tokio::test]
    async fn no_more_than_a_byte_over_the_limit_is_read_and_nothing_is_an_error() {
        let read = |limit| async move {
            read_limited(&mut futures::io::Cursor::new([7; 10]), limit).await.map(|bytes| bytes.len())
        };
        assert_eq!(read(20).await.unwrap(), 10);
        assert_eq!(read(5).await.unwrap(), 6);
        let nothing = read_limited(&mut futures::io::Cursor::new([]), 9).await.map_err(|error| error.kind());
        assert_eq!(nothing, Err(io::ErrorKind::UnexpectedEof));
    }
}

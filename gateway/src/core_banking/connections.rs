//! Limits the listener's connections, so that they cannot use up the file descriptors that the engine needs.
//!
//! At the limit, a new connection replaces the oldest one that has not sent the bearer token, so such connections cannot lock
//! the core system out. If all have sent it, the new one is closed.

use axum_server::accept::Accept;
use std::collections::BTreeMap;
use std::future::{Ready, ready};
use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio::sync::oneshot;

/// Admits connections up to a limit. Its clones share that limit.
#[derive(Clone)]
pub(super) struct ConnectionLimit {
    connections_max: usize,
    table: Arc<Mutex<Table>>,
}

#[derive(Default)]
struct Table {
    next_number: u64,
    /// The open connections by number, and so the oldest first.
    open: BTreeMap<u64, Entry>,
}

struct Entry {
    peer: SocketAddr,
    is_authorised: bool,
    /// Dropping it evicts the connection.
    _eviction: oneshot::Sender<()>,
}

/// An admitted connection. Its reads and writes fail once it is evicted.
pub(super) struct Admitted {
    stream: TcpStream,
    number: u64,
    limit: ConnectionLimit,
    /// None after the eviction, because a receiver must not be polled again.
    eviction: Option<oneshot::Receiver<()>>,
}

impl ConnectionLimit {
    pub(super) fn new(connections_max: usize) -> Self {
        Self { connections_max, table: Arc::default() }
    }

    /// Exempts a peer's connection from eviction.
    pub(super) fn keep(&self, peer: SocketAddr) {
        if let Some(entry) = self.table().open.values_mut().rfind(|entry| entry.peer == peer) {
            entry.is_authorised = true;
        }
    }

    fn admit(&self, stream: TcpStream) -> io::Result<Admitted> {
        stream.set_nodelay(true)?;
        let (peer, (_eviction, eviction)) = (stream.peer_addr()?, oneshot::channel());
        let mut table = self.table();
        if table.open.len() >= self.connections_max {
            let oldest = table.open.iter().find(|(_, entry)| !entry.is_authorised).map(|(number, _)| *number);
            table.open.remove(&oldest.ok_or_else(|| io::Error::other("connection limit reached"))?);
        }
        let number = table.next_number;
        table.next_number += 1;
        table.open.insert(number, Entry { peer, is_authorised: false, _eviction });
        Ok(Admitted { stream, number, limit: self.clone(), eviction: Some(eviction) })
    }

    fn table(&self) -> MutexGuard<'_, Table> {
        self.table.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<S> Accept<TcpStream, S> for ConnectionLimit {
    type Stream = Admitted;
    type Service = S;
    type Future = Ready<io::Result<(Admitted, S)>>;

    fn accept(&self, stream: TcpStream, service: S) -> Self::Future {
        ready(self.admit(stream).map(|admitted| (admitted, service)))
    }
}

impl Admitted {
    /// The socket, unless the connection was evicted. An eviction wakes the task.
    fn socket(&mut self, context: &mut Context<'_>) -> io::Result<Pin<&mut TcpStream>> {
        self.eviction.take_if(|eviction| Pin::new(eviction).poll(context).is_ready());
        match self.eviction {
            Some(_) => Ok(Pin::new(&mut self.stream)),
            None => Err(io::ErrorKind::ConnectionAborted.into()),
        }
    }
}

impl Drop for Admitted {
    fn drop(&mut self) {
        self.limit.table().open.remove(&self.number);
    }
}

impl AsyncRead for Admitted {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        self.socket(context)?.poll_read(context, buffer)
    }
}

impl AsyncWrite for Admitted {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        self.socket(context)?.poll_write(context, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    /// The client's end of a new connection, and the listener's if it is admitted.
    async fn connect(limit: &ConnectionLimit) -> (TcpStream, io::Result<Admitted>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let client = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        (client, limit.admit(listener.accept().await.unwrap().0))
    }

    #[tokio::test]
    async fn only_a_connection_without_the_token_makes_room_for_a_new_one() {
        let limit = ConnectionLimit::new(2);
        let (core_system, kept) = connect(&limit).await;
        limit.keep(core_system.local_addr().unwrap());
        let (_silent, evicted) = connect(&limit).await;
        let reading = tokio::spawn(async move { evicted.unwrap().read_u8().await });
        tokio::task::yield_now().await;

        let (newcomer, admitted) = connect(&limit).await;
        let read = tokio::time::timeout(Duration::from_secs(30), reading).await.unwrap().unwrap();
        assert_eq!(read.unwrap_err().kind(), io::ErrorKind::ConnectionAborted);
        limit.keep(newcomer.local_addr().unwrap());
        assert!(admitted.is_ok() && connect(&limit).await.1.is_err());

        // The write succeeds, and the connection then closes and frees its place.
        kept.unwrap().write_u8(1).await.unwrap();
        assert!(connect(&limit).await.1.is_ok());
    }
}

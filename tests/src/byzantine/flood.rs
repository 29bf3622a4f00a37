//! Clients of the API that mean no good: connections that hang in every state, and requests as fast as they go.
#![allow(clippy::unwrap_used, reason = "an attack that can't be made ends the test")]

use crate::network::processes::Node;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::Duration;

/// Between two bytes of a connection that drips.
const DRIP_EVERY: Duration = Duration::from_millis(500);
/// How long one of these clients waits for anything.
const PATIENCE: Duration = Duration::from_secs(20);

/// Lets this process have as many files open as the system allows: hundreds of connections are hundreds of files.
///
/// # Panics
/// The system allows too few.
pub fn allow_many_files(least: u64) {
    use rustix::process::{Resource, getrlimit, setrlimit};
    let mut limit = getrlimit(Resource::Nofile);
    limit.current = limit.maximum;
    setrlimit(Resource::Nofile, limit).unwrap();
    assert!(limit.maximum.is_none_or(|maximum| maximum >= least), "only {limit:?} files: raise the limit (ulimit -n)");
}

/// Work on threads of its own that goes on until this is dropped.
#[derive(Debug)]
pub struct Background {
    stop: Arc<AtomicBool>,
    threads: Vec<JoinHandle<()>>,
}

impl Background {
    /// Does something again and again on each of some threads.
    pub fn of<W: Fn() + Clone + Send + 'static>(threads: usize, work: &W) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let run = |_| {
            let (stop, work) = (Arc::clone(&stop), work.clone());
            std::thread::spawn(move || {
                while !stop.load(Ordering::Relaxed) {
                    work();
                }
            })
        };
        let threads = (0..threads).map(run).collect();
        Self { stop, threads }
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        self.stop.store(true, Ordering::Relaxed);
        for thread in self.threads.drain(..) {
            // A client that failed has ended early; the others went on.
            let _ = thread.join();
        }
    }
}

/// Connections that are held open.
#[derive(Debug)]
pub struct Held {
    streams: Arc<Vec<TcpStream>>,
    _drip: Option<Background>,
}

impl Held {
    /// Opens connections, sends each the same bytes, and then nothing.
    pub fn silent(node: &Node, count: usize, bytes: &[u8]) -> Self {
        Self { streams: Arc::new(open(node, count, bytes)), _drip: None }
    }

    /// The same, and then a byte to each now and then.
    pub fn dripping(node: &Node, count: usize, bytes: &[u8]) -> Self {
        let streams = Arc::new(open(node, count, bytes));
        let dripped = Arc::clone(&streams);
        let drip = Background::of(1, &move || {
            for mut stream in dripped.iter() {
                // A connection that was closed has been answered.
                let _ = stream.write_all(b"a");
            }
            std::thread::sleep(DRIP_EVERY);
        });
        Self { streams, _drip: Some(drip) }
    }

    /// How many of them the node has closed by now.
    pub fn closed(&self) -> usize {
        self.streams.iter().filter(|stream| is_closed(stream)).count()
    }

    /// How many of them were answered with an HTTP status so far. Takes what there is to read.
    pub fn answered(&self, status: u16) -> usize {
        let wanted = format!("HTTP/1.1 {status} ");
        let answers = |mut stream: &TcpStream| {
            stream.set_nonblocking(true).unwrap();
            let mut bytes = vec![0; 64 * 1024];
            let count = stream.read(&mut bytes).unwrap_or_default();
            stream.set_nonblocking(false).unwrap();
            String::from_utf8_lossy(bytes.get(..count).unwrap_or_default()).contains(&wanted)
        };
        self.streams.iter().filter(|stream| answers(stream)).count()
    }
}

fn open(node: &Node, count: usize, bytes: &[u8]) -> Vec<TcpStream> {
    let connect = |_| {
        let mut stream = TcpStream::connect(("127.0.0.1", node.api)).unwrap();
        stream.set_write_timeout(Some(PATIENCE)).unwrap();
        // One that is refused at once is closed already.
        let _ = stream.write_all(bytes);
        stream
    };
    (0..count).map(connect).collect()
}

fn is_closed(stream: &TcpStream) -> bool {
    stream.set_nonblocking(true).unwrap();
    let mut bytes = vec![0; 64 * 1024];
    let mut reader = stream;
    let closed = loop {
        match reader.read(&mut bytes) {
            Ok(0) => break true,
            Ok(_) => {}
            Err(error) => break error.kind() != std::io::ErrorKind::WouldBlock,
        }
    };
    stream.set_nonblocking(false).unwrap();
    closed
}

/// The head of a request that announces a body.
pub fn head(path: &str, kind: &str, length: usize) -> Vec<u8> {
    format!("POST {path} HTTP/1.1\r\nhost: localhost\r\ncontent-type: {kind}\r\ncontent-length: {length}\r\n\r\n")
        .into_bytes()
}

/// A whole request to read something, on a connection that stays open.
pub fn reading(path: &str) -> Vec<u8> {
    format!("GET {path} HTTP/1.1\r\nhost: localhost\r\n\r\n").into_bytes()
}

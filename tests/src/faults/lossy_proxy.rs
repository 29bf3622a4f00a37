//! A proxy between clients and one node that loses answers, requests and time.
//!
//! - the fate of the n-th request follows from the seed and n alone;
//! - an answer is lost only after the node has got the whole request: what it did stays done, and only the client
//!   does not hear of it;
//! - what it passes on, it passes on unchanged.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use syndic_sim::simulation::random::Random;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;

/// The longest head of a request or an answer.
const HEAD_BYTES_MAX: usize = 64 * 1024;
/// The longest that a request or an answer is late.
const LATE_MILLISECONDS_MAX: u64 = 400;
/// So long an answer is kept back that every client has given up on it before.
const SILENCE: Duration = Duration::from_secs(40);

/// What happens to a request and its answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    /// Both pass.
    Passed,
    /// Both pass, the request after this time.
    RequestLate(Duration),
    /// Both pass, the answer after this time.
    AnswerLate(Duration),
    /// The node never hears of it; the connection ends.
    RequestLost,
    /// The node gets it and answers; the connection ends before the answer.
    AnswerLost,
    /// The node gets it; the connections on both sides end before it can answer.
    Abandoned,
    /// The node answers; the connection ends within the answer.
    AnswerTorn,
    /// The node answers; the client hears nothing, for longer than it waits.
    Silence,
}

impl Fate {
    /// The fate of the n-th request of a seed. Of a thousand, 300 answers are lost and 50 requests.
    pub fn of(seed: u64, number: u64) -> Self {
        let mut random = Random::new(seed ^ number.wrapping_mul(0x9e37_79b9_7f4a_7c15));
        let late = Duration::from_millis(random.next() % LATE_MILLISECONDS_MAX);
        match random.next() % 1000 {
            0..180 => Self::AnswerLost,
            180..240 => Self::Abandoned,
            240..297 => Self::AnswerTorn,
            297..300 => Self::Silence,
            300..350 => Self::RequestLost,
            350..430 => Self::RequestLate(late),
            430..510 => Self::AnswerLate(late),
            _ => Self::Passed,
        }
    }

    /// Whether the node gets the request and the client no whole answer.
    pub const fn loses_answer(self) -> bool {
        matches!(self, Self::AnswerLost | Self::Abandoned | Self::AnswerTorn | Self::Silence)
    }
}

/// How many requests there were, and how many met which end.
#[derive(Debug, Default)]
pub struct Counts {
    /// All requests.
    pub requests: AtomicU64,
    /// Those that the node got and whose answer was lost.
    pub answers_lost: AtomicU64,
    /// Those that the node never got.
    pub requests_lost: AtomicU64,
    /// Those that were late, or whose answer was.
    pub late: AtomicU64,
}

/// A proxy in front of one node, on a port of its own; it ends when it is dropped.
#[derive(Debug)]
pub struct LossyProxy {
    url: String,
    counts: Arc<Counts>,
    task: JoinHandle<()>,
}

impl Drop for LossyProxy {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl LossyProxy {
    /// Starts a proxy to the API of a node on loopback.
    ///
    /// # Panics
    /// No port is free.
    pub async fn start(node_port: u16, seed: u64) -> Self {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let counts = Arc::new(Counts::default());
        let shared = Arc::clone(&counts);
        let task = tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let counts = Arc::clone(&shared);
                tokio::spawn(async move {
                    // Either side may end at any time; both see it as a broken connection.
                    let _ = serve(client, node_port, seed, &counts).await;
                });
            }
        });
        Self { url, counts, task }
    }

    /// Its address.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// What happened so far.
    pub fn counts(&self) -> &Counts {
        &self.counts
    }
}

/// Passes requests of one connection on, until one is lost.
async fn serve(mut client: TcpStream, node_port: u16, seed: u64, counts: &Counts) -> std::io::Result<()> {
    let mut pending = Vec::new();
    while let Some(request) = read_message(&mut client, &mut pending).await? {
        let fate = Fate::of(seed, counts.requests.fetch_add(1, Ordering::Relaxed));
        match fate {
            Fate::RequestLost => {
                counts.requests_lost.fetch_add(1, Ordering::Relaxed);
                return Ok(());
            }
            Fate::RequestLate(late) => tokio::time::sleep(late).await,
            _ => {}
        }
        let mut node = TcpStream::connect(("127.0.0.1", node_port)).await?;
        node.write_all(&request).await?;
        if fate.loses_answer() {
            counts.answers_lost.fetch_add(1, Ordering::Relaxed);
        }
        if fate == Fate::Abandoned {
            return Ok(());
        }
        let Some(answer) = read_message(&mut node, &mut Vec::new()).await? else { return Ok(()) };
        match fate {
            Fate::AnswerLost => return Ok(()),
            Fate::AnswerTorn => return client.write_all(answer.split_at(answer.len() / 2).0).await,
            Fate::Silence => {
                tokio::time::sleep(SILENCE).await;
                return Ok(());
            }
            Fate::AnswerLate(late) => tokio::time::sleep(late).await,
            _ => {}
        }
        if matches!(fate, Fate::RequestLate(_) | Fate::AnswerLate(_)) {
            counts.late.fetch_add(1, Ordering::Relaxed);
        }
        client.write_all(&answer).await?;
    }
    Ok(())
}

/// One request or answer with the body that its head announces; none if the connection ended before it began.
async fn read_message(stream: &mut TcpStream, pending: &mut Vec<u8>) -> std::io::Result<Option<Vec<u8>>> {
    loop {
        if let Some(end) = pending.windows(4).position(|window| window == b"\r\n\r\n") {
            let head = String::from_utf8_lossy(pending.split_at(end).0).to_ascii_lowercase();
            if head.contains("transfer-encoding:") {
                return Err(std::io::Error::other("the length of the body is not announced"));
            }
            let length = head.split("content-length:").nth(1).and_then(|rest| rest.split("\r\n").next());
            let whole = end + 4 + length.map_or(0, |length| length.trim().parse().unwrap());
            while pending.len() < whole {
                if stream.read_buf(pending).await? == 0 {
                    return Err(std::io::ErrorKind::UnexpectedEof.into());
                }
            }
            let rest = pending.split_off(whole);
            return Ok(Some(std::mem::replace(pending, rest)));
        }
        if pending.len() > HEAD_BYTES_MAX {
            return Err(std::io::Error::other("the head does not end"));
        }
        if stream.read_buf(pending).await? == 0 {
            return if pending.is_empty() { Ok(None) } else { Err(std::io::ErrorKind::UnexpectedEof.into()) };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_a_thousand_requests_three_hundred_lose_their_answer_and_fifty_are_lost() {
        let fates: Vec<Fate> = (0..100_000).map(|number| Fate::of(7, number)).collect();
        let share = |is_it: fn(&Fate) -> bool| fates.iter().filter(|fate| is_it(fate)).count() / 100;
        let lost = share(|fate| fate.loses_answer());
        assert!((290..=310).contains(&lost), "{lost}");
        let requests = share(|fate| *fate == Fate::RequestLost);
        assert!((45..=55).contains(&requests), "{requests}");
        assert_eq!(fates, (0..100_000).map(|number| Fate::of(7, number)).collect::<Vec<_>>());
    }
}

//! A proxy between clients and one node that cuts connections within the answer, for answers that have no end.
//!
//! - how many bytes of an answer pass on the n-th connection follows from the seed and n alone;
//! - what it passes on, it passes on unchanged and at once.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use syndic_sim::simulation::random::Random;
use tokio::io::AsyncReadExt;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;

/// The most bytes of an answer that pass: its head and a few events.
const PASSED_BYTES_MAX: usize = 1_500;

/// A proxy in front of one node, on a port of its own; it ends when it is dropped.
#[derive(Debug)]
pub struct CuttingProxy {
    url: String,
    cuts: Arc<AtomicU64>,
    task: JoinHandle<()>,
}

impl Drop for CuttingProxy {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl CuttingProxy {
    /// Starts a proxy to the API of a node on loopback.
    ///
    /// # Panics
    /// No port is free.
    pub async fn start(node_port: u16, seed: u64) -> Self {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let (cuts, mut random) = (Arc::<AtomicU64>::default(), Random::new(seed));
        let counted = Arc::clone(&cuts);
        let task = tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let (passes, counted) = (random.below(PASSED_BYTES_MAX) as u64 + 1, Arc::clone(&counted));
                tokio::spawn(async move {
                    // Either side may end before.
                    if serve(client, node_port, passes).await.is_ok_and(|passed| passed == passes) {
                        counted.fetch_add(1, Ordering::Relaxed);
                    }
                });
            }
        });
        Self { url, cuts, task }
    }

    /// Its address.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// How many answers it has cut.
    pub fn cuts(&self) -> u64 {
        self.cuts.load(Ordering::Relaxed)
    }
}

/// Passes on what the client says and so many bytes of what the node answers; gives how many came.
async fn serve(mut client: TcpStream, node_port: u16, passes: u64) -> std::io::Result<u64> {
    let mut node = TcpStream::connect(("127.0.0.1", node_port)).await?;
    let (mut from_client, mut to_client) = client.split();
    let (from_node, mut to_node) = node.split();
    let mut answer = from_node.take(passes);
    tokio::select! {
        asked = tokio::io::copy(&mut from_client, &mut to_node) => asked.map(|_| 0),
        passed = tokio::io::copy(&mut answer, &mut to_client) => passed,
    }
}

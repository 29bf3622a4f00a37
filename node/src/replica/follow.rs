//! The replica's side: keeps a poll open with every upstream node, so that losing one costs no time.
//!
//! Whatever is not in an update, such as the batches of a long catch-up or the blocks before a disaster recovery, the
//! fetcher requests from the same upstream nodes.

use super::links::Links;
use super::wire::{News, Poll, Update};
use crate::steps::fetch::Fetcher;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use syndic_network::{RequestError, Service};
use syndic_node_core::process::host;
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;
use tokio::time::Instant;

/// The least time between two polls, which keeps a replica well within its quota.
const POLL_PAUSE: Duration = Duration::from_millis(5);
/// The pause after a poll that failed, or that asked only for the status.
const RETRY_PAUSE: Duration = Duration::from_millis(200);
/// How long an upstream is left alone after it sent something that does not verify.
const INVALID_PAUSE: Duration = Duration::from_secs(10);
/// How often the list of upstream nodes is checked for new ones.
const LOOK_EVERY: Duration = Duration::from_millis(500);

/// Follows every listed upstream, for ever.
pub(super) async fn run(links: Arc<Links>, fetcher: Fetcher) {
    let (mut followed, mut following) = (BTreeSet::<PublicKey>::new(), FuturesUnordered::new());
    let mut look = tokio::time::interval(LOOK_EVERY);
    loop {
        tokio::select! {
            Some(key) = following.next() => {
                followed.remove(&key);
            }
            _ = look.tick() => {
                let listed: BTreeSet<PublicKey> = links.shared.network.upstreams().iter().map(|peer| peer.key).collect();
                links.shared.board.keep_peers(&listed.iter().map(|key| links.shared.present_key_of(*key)).collect());
                for key in listed {
                    if followed.insert(key) {
                        following.push(follow(&links, &fetcher, key));
                    }
                }
            }
        }
    }
}

/// Follows one upstream until it is no longer listed, and returns its key.
async fn follow(links: &Links, fetcher: &Fetcher, key: PublicKey) -> PublicKey {
    let shared = &links.shared;
    // The status board learns of a certificate only after the executor has stored it.
    let (mut attested, mut waits) = (Height::ZERO, false);
    while shared.network.upstreams().iter().any(|peer| peer.key == key) {
        let (begun, epoch, wants_blocks) = (Instant::now(), shared.epoch(), fetcher.has_room());
        attested = attested.max(Height::new(shared.board.attested.load(Ordering::Acquire)));
        let after = fetcher.last_final();
        let poll = Poll { epoch: epoch.terms.epoch(), after, attested, wants_blocks, waits: waits && wants_blocks };
        let answer = ask(links, &key, poll).await;
        waits = answer.is_ok();
        let Ok(Update { status, is_healthy, news }) = answer else {
            if !matches!(answer, Err(RequestError::Refused)) {
                links.forget(&key);
                links.post();
            }
            tokio::time::sleep(RETRY_PAUSE).await;
            continue;
        };
        shared.board.post_status(shared.present_key_of(key), status, Duration::ZERO, begun.elapsed());
        links.hear(key, begun, status.height, is_healthy);
        links.post();
        let News { blocks, finality, batches, attested: certificates } = news;
        let newest = certificates.last().map_or(attested, |certificate| certificate.attestation.height);
        let blocks = finality.map(|finality| (blocks.into_vec(), finality));
        match fetcher.take_followed(epoch, blocks, batches.into_vec(), certificates.into_vec()).await {
            Ok(()) => attested = attested.max(newest),
            Err(fault) => {
                tracing::warn!(upstream = %key, "ignoring an upstream for 10 s, because {fault}: check that node");
                links.forget(&key);
                links.post();
                tokio::time::sleep(INVALID_PAUSE).await;
            }
        }
        let next = begun + if wants_blocks { POLL_PAUSE } else { RETRY_PAUSE };
        if Instant::now() < next {
            tokio::time::sleep_until(next).await;
        }
    }
    key
}

async fn ask(links: &Links, key: &PublicKey, poll: Poll) -> Result<Update, RequestError> {
    let network = &links.shared.network;
    let bytes = network.call(key, Service::Follow, poll.encode()).await?;
    let decoded = host::blocking(move || Update::decode(&bytes)).await.map_err(|_| RequestError::Stopped)?;
    if decoded.is_none() {
        network.report_undecodable(key);
    }
    decoded.ok_or(RequestError::Undecodable)
}

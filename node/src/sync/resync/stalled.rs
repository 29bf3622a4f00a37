//! A node that stands still because nobody has the block any more with which it would go on: the others keep less than it missed.
//!
//! - it is looked for only while nothing moves here and others are ahead; who does not answer may have the block, and who says that
//!   it has it may lie: after an hour neither is waited for any more;
//! - it is said in the log, in the status and in the readiness, with what to do;
//! - a node that keeps everything waits an hour for somebody who has it, then begins anew with a snapshot beside its old chain; one
//!   that is to have everything (`begin = "genesis"`) waits for its operator.

use crate::sync::state_sync::FROM_BACKUP;
use std::time::Duration;
use syndic_network::NetworkHandle;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::process::clock;
use syndic_types::message::{Request, Response};
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;
use tokio::time::Instant;

/// Nothing moves for so long before the others are asked, and between two times: a large block may take seconds.
const ASK_EVERY: Duration = Duration::from_secs(10);
/// How often it is said in the log.
const SAY_EVERY: Duration = Duration::from_secs(10 * 60);
/// So long a node that keeps everything waits, and any node for a block that somebody has and does not give: whoever has what it
/// missed may only be restarting.
const PATIENCE: Duration = Duration::from_secs(60 * 60);
/// How old a peer's word of its height may be, in milliseconds.
const REPORT_AGE_MAX: u64 = 15_000;

/// What is known of a standstill.
pub(super) struct Standstill {
    /// The last executed height.
    height: Height,
    /// When that was reached.
    reached: Instant,
    /// The same, or when the others were asked last.
    asked: Instant,
    said: Option<Instant>,
}

impl Standstill {
    /// The chain is at a height, and as far as anybody knows it goes on.
    pub(super) fn new(height: Height) -> Self {
        let now = Instant::now();
        Self { height, reached: now, asked: now, said: None }
    }

    /// Whether the node is to begin anew because there is no other way.
    pub(super) async fn look(
        &mut self,
        shared: &NodeContext,
        config: &Config,
        standing: &Standing,
        has_tried: bool,
    ) -> bool {
        if standing.head.height != self.height || standing.is_synced() {
            if self.said.is_some() {
                shared.board.post_lack(None);
            }
            *self = Self::new(standing.head.height);
            return false;
        }
        if self.asked.elapsed() < ASK_EVERY {
            return false;
        }
        self.asked = Instant::now();
        let (waited, ahead) = (self.reached.elapsed(), ahead(shared, self.height));
        if !is_lost(is_gone(&shared.network, &ahead, self.height).await, waited) {
            shared.board.post_lack(None);
            return false;
        }
        // A node without a block has no history that would be worth the wait.
        let waited = if self.height == Height::ZERO { PATIENCE } else { waited };
        let (goes_on, advice) = advice(config, waited, has_tried);
        let next = self.height.saturating_add(1);
        let lack = format!("no connected peer provides block {next}, which this node needs next: {advice}");
        if self.said.is_none_or(|said| said.elapsed() >= SAY_EVERY) {
            self.said = Some(Instant::now());
            tracing::warn!("{lack}");
        }
        shared.board.post_lack(Some(lack));
        goes_on
    }
}

/// Whether the next block is not to be had: all say so, or nobody has given it for long.
fn is_lost(is_gone: bool, waited: Duration) -> bool {
    is_gone || waited >= PATIENCE
}

/// Whether the node goes on without the blocks that nobody has, and what there is to do.
fn advice(config: &Config, waited: Duration, has_tried: bool) -> (bool, String) {
    let setting = if config.is_replica() { "upstream" } else { "peers" };
    let connect = format!("add an archive node (one with the full history) to `{setting}`");
    if config.keep == 0 && config.from_genesis {
        let restore = "or restore an archive node's backup (`syndic-node restore`)";
        let allow = "with `begin = \"snapshot\"` this node would resync from a snapshot automatically";
        return (false, format!("{connect}, {restore}; {allow}"));
    }
    let left = if config.keep == 0 { PATIENCE.saturating_sub(waited) } else { Duration::ZERO };
    if !left.is_zero() {
        let minutes = left.as_secs().div_ceil(60);
        return (
            false,
            format!(
                "{connect}; otherwise this node will resync from a snapshot in {minutes} min and keep its old chain"
            ),
        );
    }
    if has_tried {
        let tried = "this node tried to resync from a snapshot and retries every 10 minutes";
        return (false, format!("{connect}, or {FROM_BACKUP}; {tried}"));
    }
    (true, "this node will resync from a snapshot as soon as a peer has one".to_owned())
}

/// The connected peers that say they are above a height.
fn ahead(shared: &NodeContext, height: Height) -> Vec<PublicKey> {
    let (reports, now) = (shared.board.peers(), clock::now());
    let is_ahead = |key: &PublicKey| {
        reports
            .get(&shared.present_key_of(*key))
            .is_some_and(|report| now.since(report.heard) < REPORT_AGE_MAX && report.status.height > height)
    };
    let connected = shared.network.peers().into_iter().filter(|peer| peer.connected).map(|peer| peer.key);
    connected.filter(is_ahead).collect()
}

/// Whether all of some peers answer, and none of them has the block after a height.
pub(in crate::sync) async fn is_gone(network: &NetworkHandle, peers: &[PublicKey], after: Height) -> bool {
    for peer in peers {
        match network.request(peer, Request::FinalBlocks { after }).await {
            Ok(Response::FinalBlocks { blocks, .. }) if blocks.is_empty() => {}
            _ => return false,
        }
    }
    !peers.is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;
    use syndic_network::{Network, NetworkConfig, Peer};
    use syndic_types::block::Block;
    use syndic_types::codec::List;
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Timestamp;
    use syndic_types::signature::SecretKey;

    #[test]
    fn who_keeps_everything_waits_an_hour_and_who_must_have_it_for_its_operator() {
        let check = |settings: &str, minutes: u64, has_tried: bool, goes_on: bool, says: &str| {
            let config = Config::parse(Path::new("node.toml"), &format!("institution = \"YZ\"\n{settings}")).unwrap();
            let (found, advice) = advice(&config, Duration::from_secs(60 * minutes), has_tried);
            assert_eq!(found, goes_on, "{settings}: {advice}");
            assert!(advice.contains(says), "{settings}: {advice}");
        };
        check("", 0, false, false, "in 60 min and keep its old chain");
        check("", 59, false, false, "in 1 min and");
        check("", 60, false, true, "as soon as a peer has one");
        check("", 60, true, false, "retries every 10 minutes");
        check("begin = \"genesis\"", 600, false, false, "syndic-node restore");
        check("keep = \"86400\"", 0, false, true, "as soon as a peer has one");
        check("keep = \"86400\"\nbegin = \"genesis\"", 0, false, true, "as soon as a peer has one");
    }

    #[test]
    fn who_says_nothing_or_lies_holds_up_nobody_for_ever() {
        let check = |is_gone, minutes: u64, expected| {
            assert_eq!(is_lost(is_gone, Duration::from_secs(60 * minutes)), expected, "{minutes}");
        };
        check(true, 0, true);
        check(false, 59, false);
        check(false, 60, true);
    }

    /// A network that answers every question for blocks with as many, or not at all.
    async fn node(mark: u8, blocks: Option<usize>) -> (NetworkHandle, Peer) {
        let (identity, chain) = (SecretKey::from_seed(&[mark; 32]), ChainId(Digest::from_bytes([1; 32])));
        let config = NetworkConfig::new(identity.clone(), chain, vec!["127.0.0.1:0".parse().unwrap()], Vec::new());
        let (handle, mut events) = Network::start(config).await.unwrap();
        let answering = handle.clone();
        tokio::spawn(async move {
            while let Some(asked) = events.requests.recv().await {
                let Some(count) = blocks else { continue };
                let blocks = List::try_from(vec![Block::genesis(chain, Timestamp::ZERO); count]).unwrap();
                answering.respond(asked.token, &Response::FinalBlocks { blocks, finality: None }).unwrap();
            }
        });
        let address = handle.listening()[0].to_string();
        (handle, Peer { key: identity.public(), name: format!("node {mark}"), addresses: vec![address] })
    }

    #[tokio::test]
    async fn a_block_is_gone_if_everybody_who_is_ahead_says_so() {
        let (asks, me) = node(1, None).await;
        let others = [node(2, Some(0)).await, node(3, Some(0)).await, node(4, Some(1)).await, node(5, None).await];
        let peers: Vec<Peer> = others.iter().map(|(_, peer)| peer.clone()).collect();
        for (other, _) in &others {
            other.set_allowed(vec![me.clone()]).await;
        }
        asks.set_allowed(peers.clone()).await;
        let deadline = Instant::now() + Duration::from_secs(20);
        while !asks.peers().iter().all(|peer| peer.connected) || asks.peers().len() < peers.len() {
            assert!(Instant::now() < deadline, "not connected: {:?}", asks.peers());
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        let [empty, empty_too, full, silent] = [0, 1, 2, 3].map(|place| peers[place].key);
        let height = Height::new(7);
        assert!(is_gone(&asks, &[empty, empty_too], height).await);
        assert!(!is_gone(&asks, &[empty, full, empty_too], height).await);
        assert!(!is_gone(&asks, &[empty, silent], height).await, "who does not answer may have it");
        assert!(!is_gone(&asks, &[], height).await);
    }
}

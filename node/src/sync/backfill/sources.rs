//! The peers that a backfill asks. They take turns; one that lacks data or is slow is asked last, and one that sends false
//! data is not asked again.

use super::StepError;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_network::NetworkHandle;
use syndic_node_core::process::host;
use syndic_types::message::{Request, Response};
use syndic_types::signature::PublicKey;
use tokio::time::Instant;

/// The least time between two requests to one peer, which leaves half of its rate limit to the node's other requests.
const REQUEST_INTERVAL: Duration = Duration::from_millis(20);
/// A peer that takes longer for a response is asked after the others.
pub(super) const SLOW: Duration = Duration::from_secs(5);

/// The way to the peers.
pub(super) trait Link {
    /// The connected peers with their names.
    fn peers(&self) -> Vec<(PublicKey, String)>;
    /// Sends a request and waits for the response; `None` if none arrives.
    fn ask(&mut self, peer: &PublicKey, request: Request) -> Option<Response>;
}

/// The node's network, rate-limited, for a thread outside the runtime.
pub(super) struct NetworkLink {
    network: NetworkHandle,
    runtime: tokio::runtime::Handle,
    asked: BTreeMap<PublicKey, Instant>,
}

impl NetworkLink {
    pub(super) fn new(network: NetworkHandle, runtime: tokio::runtime::Handle) -> Self {
        Self { network, runtime, asked: BTreeMap::new() }
    }
}

impl Link for NetworkLink {
    fn peers(&self) -> Vec<(PublicKey, String)> {
        self.network.peers().into_iter().filter(|peer| peer.connected).map(|peer| (peer.key, peer.name)).collect()
    }

    fn ask(&mut self, peer: &PublicKey, request: Request) -> Option<Response> {
        if let Some(asked) = self.asked.get(peer) {
            host::sleep(REQUEST_INTERVAL.saturating_sub(asked.elapsed()));
        }
        self.asked.insert(*peer, Instant::now());
        host::block_on(&self.runtime, self.network.request(peer, request))?.ok()
    }
}

/// The result of checking a response.
pub(super) enum Checked<T> {
    Good(T),
    /// The peer does not have the data.
    Lacking,
    /// The response cannot be used, though the peer may be honest.
    Unusable(String),
    /// No honest peer sends this.
    False(String),
}

/// The outcome of asking all peers in turn.
enum Found<T> {
    Data(T),
    /// Each peer's reason, and whether one that has supplied data before said that it lacks this.
    Nothing {
        reasons: Vec<String>,
        is_denied: bool,
    },
}

#[derive(Default)]
struct Record {
    name: String,
    /// How often the peer was slow or lacked required data.
    misses: u64,
    /// The number of the last request to it.
    turn: u64,
    has_supplied: bool,
    /// Why it is not asked any more.
    excluded: Option<String>,
}

pub(super) struct Sources<L> {
    link: L,
    records: BTreeMap<PublicKey, Record>,
    requests: u64,
    waited: Duration,
}

impl<L: Link> Sources<L> {
    pub(super) fn new(link: L) -> Self {
        Self { link, records: BTreeMap::new(), requests: 0, waited: Duration::ZERO }
    }

    /// The time spent waiting for peers since the last call.
    pub(super) fn take_waited(&mut self) -> Duration {
        std::mem::take(&mut self.waited)
    }

    /// The peers that have supplied data.
    pub(super) fn names(&self) -> String {
        let suppliers = self.records.values().filter(|record| record.has_supplied);
        suppliers.map(|record| record.name.as_str()).collect::<Vec<_>>().join(", ")
    }

    /// The first response that passes `check`. `what` names the data in messages.
    pub(super) fn require<T>(
        &mut self,
        what: &str,
        request: &Request,
        check: impl FnMut(Response) -> Result<Checked<T>, StepError>,
    ) -> Result<T, StepError> {
        match self.find(what, request, true, check)? {
            Found::Data(data) => Ok(data),
            Found::Nothing { reasons, .. } => Err(unavailable(what, &reasons)),
        }
    }

    /// The same for data that an archive may lack too. A lost connection is not taken for absence.
    pub(super) fn look_for<T>(
        &mut self,
        what: &str,
        request: &Request,
        check: impl FnMut(Response) -> Result<Checked<T>, StepError>,
    ) -> Result<Option<T>, StepError> {
        match self.find(what, request, false, check)? {
            Found::Data(data) => Ok(Some(data)),
            Found::Nothing { is_denied: true, .. } => Ok(None),
            Found::Nothing { reasons, .. } => Err(unavailable(what, &reasons)),
        }
    }

    fn find<T>(
        &mut self,
        what: &str,
        request: &Request,
        is_required: bool,
        mut check: impl FnMut(Response) -> Result<Checked<T>, StepError>,
    ) -> Result<Found<T>, StepError> {
        let mut peers = self.link.peers();
        peers.sort_by_key(|(key, _)| self.records.get(key).map(|record| (record.misses, record.turn)));
        let (mut reasons, mut is_denied) = (Vec::new(), false);
        for (key, name) in peers {
            let record = self.records.entry(key).or_default();
            record.name.clone_from(&name);
            if let Some(reason) = &record.excluded {
                reasons.push(format!("{name} is excluded because {reason}"));
                continue;
            }
            self.requests = self.requests.saturating_add(1);
            record.turn = self.requests;
            let begun = Instant::now();
            let response = self.link.ask(&key, request.clone());
            let took = begun.elapsed();
            self.waited = self.waited.saturating_add(took);
            let checked = match response {
                Some(response) => check(response)?,
                None => Checked::Unusable("did not answer".to_owned()),
            };
            let reason = match checked {
                Checked::Good(data) => {
                    record.misses = record.misses.saturating_add(u64::from(took > SLOW));
                    record.has_supplied = true;
                    return Ok(Found::Data(data));
                }
                Checked::Lacking if !is_required => {
                    is_denied |= record.has_supplied;
                    record.misses = record.misses.saturating_add(u64::from(took > SLOW));
                    reasons.push(format!("{name} does not have it"));
                    continue;
                }
                Checked::Lacking => "does not have it (pruned or state-synced)".to_owned(),
                Checked::Unusable(reason) => reason,
                Checked::False(reason) => {
                    tracing::warn!("excluding {name} from the backfill: asked for {what}, {reason}");
                    reasons.push(format!("{name} is excluded because {reason}"));
                    record.excluded = Some(reason);
                    continue;
                }
            };
            if record.misses == 0 {
                tracing::info!("skipping a peer for {what}: {name} {reason}");
            }
            record.misses = record.misses.saturating_add(1);
            reasons.push(format!("{name} {reason}"));
        }
        reasons.sort_unstable();
        Ok(Found::Nothing { reasons, is_denied })
    }
}

fn unavailable(what: &str, reasons: &[String]) -> StepError {
    let reasons = if reasons.is_empty() { "no peer is connected".to_owned() } else { reasons.join("; ") };
    StepError::Unavailable(format!("cannot fetch {what}: {reasons}. The node continues when a connected peer has it"))
}

pub(super) fn wrong_kind<T>() -> Checked<T> {
    Checked::False("it answered a different request".to_owned())
}

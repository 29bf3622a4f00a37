//! Duties: what a validator's node itself says on the ledger, signed with its vote key.
//!
//! - in the second half of each epoch, that it is ready for the next one, with a new reveal chain: without that it is not
//!   elected. If it is far from the others, it declines its leader slots with that;
//! - who contradicted itself, with the evidence;
//! - on a standby, that it takes over. Only the candidate says that it is ready, so a former validator takes nothing back that way.

pub(crate) mod take_over;

use std::sync::Arc;
use std::time::Duration;
use syndic_consensus::agreement::VotingState;
use syndic_consensus::election;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::health::seats::DistanceRecord;
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::keys::next_vote_key::NextKey;
use syndic_node_core::process::clock;
use syndic_node_core::process::entropy;
use syndic_node_core::process::host;
use syndic_types::codec::{List, Version};
use syndic_types::epoch::EpochTerms;
use syndic_types::evidence::Accusation;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::reveal::{RevealAnchor, RevealChain};
use syndic_types::signature::{PublicKey, SecretKey};
use syndic_types::state::{Readiness, StateKey, StateValue};
use syndic_types::transaction::{Transaction, signers_of};

/// How often a node looks for what it has to say.
const LOOK_EVERY: Duration = Duration::from_millis(250);
/// What was not executed by then is said again, in milliseconds; sooner where epochs are short.
const SAY_AGAIN: u64 = 5_000;
/// How long what it says is valid, in milliseconds.
const VALIDITY: u64 = 60_000;

/// Does a validator's duties until the node ends.
pub(crate) async fn run(shared: Arc<NodeContext>, own: SecretKey, next: Arc<NextKey>) {
    tokio::spawn(take_over::run(shared.clone(), own.clone(), next.clone()));
    let mut tick = tokio::time::interval(LOOK_EVERY);
    tick.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let mut stopping = shared.stopping.clone();
    let mut said = Timestamp::ZERO;
    let (mut known_jail, mut distance) = (None, DistanceRecord::default());
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.changed() => return,
        }
        let jail = shared.epoch().terms.jailed.iter().find(|(code, _)| *code == shared.institution).copied();
        if jail != known_jail && jail.is_some() {
            tracing::warn!(
                "this validator is jailed for missing too many leader slots and cannot be elected: fix the cause, then \
                 run `syndic institution unjail {}`",
                shared.institution
            );
        }
        known_jail = jail;
        let now = clock::now();
        distance.sample(&shared, now, LOOK_EVERY);
        if !clock::is_over(said, pause(&shared.epoch().terms), now) {
            continue;
        }
        // Whoever changes its key says with the new one that it is ready.
        let registered = shared.members.present().get(&shared.institution).and_then(|member| member.candidate);
        let registered = registered.map(|candidate| candidate.vote_key);
        let held = held_key(registered, &own, &next).await;
        shared.board.post_machines(|machines| machines.has_other_vote_key = registered.is_some() && held.is_none());
        let vote_key = held.unwrap_or_else(|| own.clone());
        for instruction in due(&shared, &vote_key, &distance, now).await {
            said = now;
            // It is tried again; another node may have brought the same accusation.
            if let Err(error) = submit(&shared, &vote_key, vec![instruction], now).await {
                tracing::debug!("this validator's readiness or evidence transaction was not accepted: {error}");
            }
        }
    }
}

/// The time after which a transaction that was not executed is sent again, in milliseconds. Of the half epoch in which readiness
/// counts, no more than a quarter is lost to one that did not arrive.
fn pause(terms: &EpochTerms) -> u64 {
    match terms.parameters.epoch_length {
        0 => SAY_AGAIN,
        length => SAY_AGAIN.min(length / 8),
    }
}

/// The secret half of a registered vote key, if this machine has it.
async fn held_key(registered: Option<PublicKey>, own: &SecretKey, next: &Arc<NextKey>) -> Option<SecretKey> {
    let (registered, next) = (registered?, next.clone());
    if registered == own.public() {
        return Some(own.clone());
    }
    host::blocking(move || next.secret_of(registered)).await.ok().flatten()
}

async fn due(
    shared: &Arc<NodeContext>,
    vote_key: &SecretKey,
    distance: &DistanceRecord,
    now: Timestamp,
) -> Vec<Instruction> {
    let mut due = accusations(shared);
    let (members, epoch) = (shared.members.present(), shared.epoch());
    let number = epoch.terms.epoch();
    let member = members.get(&shared.institution);
    let is_candidate =
        member.and_then(|member| member.candidate).is_some_and(|candidate| candidate.vote_key == vote_key.public());
    let has_said = has_said(member.and_then(|member| member.ready), number, shared.protocol);
    // Who has stopped votes with another key only. Were it elected all the same, it would be jailed.
    let has_stopped = shared.vote_key == Some(vote_key.public())
        && shared.board.agreement().is_none_or(|report| matches!(report.voting, VotingState::Stopped { .. }));
    if syndic_consensus::progress::is_readiness_due(&epoch.terms, now)
        && is_candidate
        && !has_said
        && !has_stopped
        && Standing::of(shared, now).is_synced()
    {
        let registered = member.and_then(|member| member.candidate).map(|candidate| candidate.reveal);
        due.extend(readiness(shared, &epoch.terms, vote_key, registered, distance.should_decline(shared)).await);
    }
    due
}

/// The declaration that this node is ready for the epoch after that of `terms`.
async fn readiness(
    shared: &NodeContext,
    terms: &EpochTerms,
    vote_key: &SecretKey,
    registered: Option<RevealAnchor>,
    declines: bool,
) -> Option<Instruction> {
    let (key, epoch, links) = (vote_key.clone(), terms.epoch(), election::reveal_links(&terms.parameters));
    // Many hashes: not for the threads that wait on sockets.
    let reveal = host::blocking(move || next_reveal(&key, registered, epoch, links)).await.ok()?;
    if declines {
        tracing::info!(
            "this validator is far from the others, so it declines its leader slots in epoch {}; it still votes",
            epoch.saturating_add(1)
        );
    }
    Some(Instruction::Ready { by: shared.institution, protocol: shared.protocol, reveal: reveal.declining(declines) })
}

/// Whether what the ledger has of this node's readiness still holds. A newer program says it again: where a new version of the
/// protocol begins, only those are elected who said that they know it.
fn has_said(ready: Option<Readiness>, epoch: Epoch, protocol: u32) -> bool {
    ready == Some(Readiness { epoch, protocol })
}

/// The reveal chain to register in an epoch. One that was registered in it before goes on, as that of the genesis does: another
/// length of it has the same links, and its end would tell what is still to be revealed.
fn next_reveal(vote_key: &SecretKey, registered: Option<RevealAnchor>, epoch: Epoch, links: u32) -> RevealAnchor {
    let same = registered.filter(|registered| registered.epoch == epoch);
    same.unwrap_or_else(|| RevealChain::of_vote_key(vote_key, epoch, links).anchor())
}

/// What others must answer for and have not yet, one at a time.
fn accusations(shared: &NodeContext) -> Vec<Instruction> {
    let members = shared.members.present();
    let open = shared.board.evidence().into_iter().filter_map(|evidence| {
        let (_, epoch, _) = evidence.offence()?;
        let epoch = shared.epochs.of(&shared.store, epoch).ok()?;
        let accusation = Accusation::of(&evidence, &epoch.set)?;
        let member = members.get(&accusation.accused).filter(|member| member.offence.is_none())?;
        let former = match shared.store.state(&StateKey::FormerVoteKeys(accusation.accused)) {
            Ok(Some(StateValue::FormerVoteKeys(former))) => Some(former),
            _ => None,
        };
        let standby = shared.members.standbys().of(&accusation.accused);
        let bars = accusation.bars(member, former.as_ref(), shared.epoch().terms.epoch())
            || standby.is_some_and(|standby| standby.answers_for(&accusation, member));
        bars.then(|| Instruction::Accuse(Box::new(accusation)))
    });
    open.take(1).collect()
}

/// Submits one transaction; the error says why it was not accepted.
async fn submit(
    shared: &NodeContext,
    vote_key: &SecretKey,
    instructions: Vec<Instruction>,
    now: Timestamp,
) -> Result<(), String> {
    let keys = [vote_key.clone()];
    let transaction = Transaction {
        version: Version,
        chain: shared.chain,
        valid_until: now.saturating_add(VALIDITY),
        reference: entropy::bytes().map_err(|error| error.to_string())?,
        signers: signers_of(&keys),
        instructions: List::try_from(instructions).unwrap_or_default(),
    };
    let verdicts = shared.submitter.submit_all(vec![Ok(transaction.sign(&keys))], None).await;
    verdicts.into_iter().find_map(Result::err).map_or(Ok(()), |error| Err(error.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::reveal::RevealCursor;

    #[test]
    fn a_program_that_knows_another_version_says_again_that_it_is_ready() {
        let check = |epoch: u64, protocol: u32, expected: bool| {
            let said = Some(Readiness { epoch: Epoch::new(7), protocol: 1 });
            assert_eq!(has_said(said, Epoch::new(epoch), protocol), expected, "epoch {epoch}, version {protocol}");
        };
        check(7, 1, true);
        check(7, 2, false);
        check(8, 1, false);
    }

    #[test]
    fn what_is_registered_in_the_first_epoch_tells_no_link_of_the_genesis() {
        let key = SecretKey::from_seed(&[1; 32]);
        let first = RevealChain::of_vote_key(&key, Epoch::ZERO, 3_000).anchor();
        let next = next_reveal(&key, Some(first), Epoch::ZERO, 2_000);
        // The end of a shorter one would be the link of turn 1,000, from which everybody can compute those of all turns before.
        assert_eq!(RevealCursor::new(first).check(1_000, next.anchor), None);
        let later = next_reveal(&key, Some(next), Epoch::new(1), 2_000);
        assert_eq!((later.epoch, later.links), (Epoch::new(1), 2_000));
    }
}

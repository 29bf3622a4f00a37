//! Reads what a node has signed before, and checks that the vote journal is its own.

use crate::steps::consensus::restart;
use syndic_consensus::agreement::Recovered;
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_node_core::chain::voter::Voter;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::entropy;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{JournalContent, VoteJournal};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Epoch;
use syndic_types::signature::PublicKey;

pub(super) fn read_promises(
    shared: &NodeContext,
    journal: Option<(VoteJournal, JournalContent)>,
    signs_from: Epoch,
) -> Result<(Voter, Option<VoteJournal>, Recovered), RunError> {
    let (journal, content) = journal.unzip();
    let epoch = shared.epoch();
    let vote_key = journal.as_ref().map(|journal| journal.vote_key().clone());
    if let Some(vote_key) = &vote_key {
        check_vote_key(shared, &epoch, vote_key.public())?;
    }
    let start_counter = content.as_ref().map_or(0, JournalContent::starts);
    let recovered =
        restart::recover(&shared.genesis, &epoch.set, &shared.store, &shared.batches, content).map_err(said)?;
    tracing::info!(
        epoch = epoch.terms.epoch().get(),
        start = start_counter,
        promises = recovered.promises.len(),
        certificates = recovered.certificates.len(),
        batches = recovered.batches.len(),
        "loaded the vote journal and the batches"
    );
    if let Some(attested) = &recovered.attested {
        let height = attested.attestation.height.get();
        shared.board.attested.store(height, std::sync::atomic::Ordering::Release);
    }
    let voter = Voter::new(vote_key, (start_counter, entropy::bytes().map_err(said)?), signs_from);
    Ok((voter, journal, recovered))
}

/// A journal of another institution's is one of another node: files were mixed up. A key that nobody has registered is new.
fn check_vote_key(shared: &NodeContext, epoch: &EpochInForce, vote_key: PublicKey) -> Result<(), RunError> {
    let members = shared.members.present();
    // Anybody can register any key. It is another institution's only once its node has signed with it.
    let proved = members.iter().filter(|(code, member)| **code == shared.institution || member.ready.is_some());
    let registered = proved.filter_map(|(code, member)| Some((*code, member.candidate?.vote_key)));
    let sitting = epoch.set.validators().iter().map(|validator| (validator.institution, validator.vote_key));
    let owners: Vec<InstitutionCode> =
        registered.chain(sitting).filter(|(_, key)| *key == vote_key).map(|(code, _)| code).collect();
    let standby = shared.members.standbys().of(&shared.institution);
    match owners.first() {
        _ if owners.contains(&shared.institution) => Ok(()),
        Some(owner) => Err(RunError::Contradiction(format!(
            "{}: the vote journal belongs to {owner} (vote key {vote_key}), but this is the node of {}; put this \
             node's own journal back, and never use an older copy of it",
            shared.data.display(),
            shared.institution
        ))),
        None if standby.is_some_and(|standby| standby.candidate.vote_key == vote_key) => Ok(()),
        None => {
            tracing::warn!(
                %vote_key,
                "this node's vote key is not registered in the blocks that it has so far; if `syndic status` still says \
                 so once it is synced, the node follows the chain, but cannot be elected until its \
                 institution is admitted with this key or its operator registers it: syndic institution stand {0} \
                 --file institution.json (for a standby: syndic institution standby set {0} --file standby.json)",
                shared.institution
            );
            Ok(())
        }
    }
}

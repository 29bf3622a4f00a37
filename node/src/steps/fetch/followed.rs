//! Verifies what a replica's upstream sent, and passes it on like fetched blocks and batches.

use super::{EXECUTE_AHEAD_MAX, Fetcher};
use crate::steps::persist::Keep;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use syndic_consensus::agreement::{Input, Proven};
use syndic_consensus::received::lead_up_to;
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_types::batch::Batch;
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Finality};
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;

/// How long to wait for the execution of followed blocks before asking for more.
const EXECUTION_PATIENCE: Duration = Duration::from_secs(1);

impl Fetcher {
    /// The last finalized block. The consensus thread reports it only ten times a second, so execution may know better.
    pub(crate) fn last_final(&self) -> Height {
        self.final_height().max(self.shared.store.head().height)
    }

    /// Whether this node can take more finalized blocks now.
    pub(crate) fn has_room(&self) -> bool {
        let board = &self.shared.board;
        !board.is_resting() && board.waiting_to_execute.load(Ordering::Relaxed) <= EXECUTE_AHEAD_MAX
    }

    /// Takes blocks, their batches and attestation certificates of `epoch`, and waits briefly for their effect.
    ///
    /// # Errors
    /// What the upstream sent that does not verify.
    pub(crate) async fn take_followed(
        &self,
        epoch: Arc<EpochInForce>,
        blocks: Option<(Vec<Block>, Finality)>,
        batches: Vec<Batch>,
        certificates: Vec<AttestationCertificate>,
    ) -> Result<(), &'static str> {
        let last = blocks.as_ref().and_then(|(blocks, _)| blocks.last()).map(|block| block.height);
        if last.is_none() && certificates.is_empty() {
            return Ok(());
        }
        let ends_epoch = certificates.iter().any(|certificate| certificate.attestation.next_terms.is_some());
        let (this, number) = (self.clone(), epoch.terms.epoch());
        let verify = move |unqueued: &mut _| this.verify_followed(&epoch, blocks, batches, certificates, unqueued);
        // The task fails only at shutdown.
        let Some(inputs) = self.storing(verify).await else { return Ok(()) };
        for input in inputs? {
            // Another upstream may have been faster.
            if self.present_epoch() != number {
                break;
            }
            if let Input::FinalBlocks { blocks, .. } = &input {
                self.prefetch(blocks);
            }
            self.tell(input).await;
        }
        if let Some(last) = last {
            let mut executed = self.shared.executed.clone();
            let is_executed = async move { executed.wait_for(|height| *height >= last.get()).await.is_ok() };
            let _ = tokio::time::timeout(EXECUTION_PATIENCE, is_executed).await;
        }
        if ends_epoch {
            self.epoch_comes(number.saturating_add(1)).await;
        }
        Ok(())
    }

    /// Queues the batches for storage or adds them to `unqueued`, and returns the rest as inputs of the core.
    fn verify_followed(
        &self,
        epoch: &EpochInForce,
        blocks: Option<(Vec<Block>, Finality)>,
        batches: Vec<Batch>,
        certificates: Vec<AttestationCertificate>,
        unqueued: &mut Vec<Keep>,
    ) -> Result<Vec<Input>, &'static str> {
        let (mut inputs, known) = (Vec::new(), self.last_final());
        if let Some((blocks, finality)) =
            blocks.filter(|(blocks, _)| blocks.last().is_some_and(|last| last.height > known))
        {
            if !lead_up_to(&blocks, &finality) {
                return Err("its blocks do not match their certificate");
            }
            let finality = Proven::check(finality, &epoch.set).map_err(|_| "its blocks' certificate is invalid")?;
            let listed: BTreeSet<Digest> = blocks.iter().flat_map(|block| block.batches.iter().copied()).collect();
            for batch in batches {
                let digest = batch.content.digest();
                if !listed.contains(&digest) || !self.take_batch(digest, batch, unqueued) {
                    return Err("it sent a batch that is invalid or not in its blocks");
                }
            }
            inputs.push(Input::FinalBlocks { blocks, finality });
        }
        for certificate in certificates {
            if !self.shared.known.contains(&certificate.attestation) {
                let attested = certificate.verify(&epoch.set).map_err(|_| "its attestation certificate is invalid")?;
                inputs.push(Input::Attested(attested));
            }
        }
        Ok(inputs)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_node_core::chain::disaster_recovery::Recoveries;
    use syndic_node_core::testing::TestNode;

    #[tokio::test]
    async fn a_replica_takes_nothing_that_a_quorum_has_not_signed() {
        let mut node = TestNode::new().await;
        node.step();
        let (shared, first) = (node.shared.clone(), Height::new(1));
        let recoveries = Recoveries::read(&shared.data, shared.chain).unwrap();
        let (keep, agreement) = (tokio::sync::mpsc::channel(1).0, std::sync::mpsc::sync_channel(1).0);
        let fetcher = Fetcher::new(shared.clone(), keep, agreement, recoveries);
        let genuine = shared.store.attested(first).unwrap().unwrap();
        let check = |blocks, certificate| {
            fetcher
                .verify_followed(&shared.epoch(), blocks, Vec::new(), vec![certificate], &mut Vec::new())
                .map(|inputs| inputs.len())
        };
        assert_eq!(check(None, genuine.clone()), Ok(1));
        let next = Block { height: Height::new(2), ..shared.store.block(first).unwrap().unwrap() };
        assert!(check(Some((vec![next.clone()], Finality::Attested(genuine.clone()))), genuine.clone()).is_err());
        let mut forged = genuine.clone();
        (forged.attestation.height, forged.attestation.block) = (next.height, next.digest());
        assert!(check(Some((vec![next], Finality::Attested(forged.clone()))), genuine).is_err());
        assert!(check(None, forged).is_err());
    }
}

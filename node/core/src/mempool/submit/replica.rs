//! Admission on a replica: what passes the dry run here goes to an upstream node, whose answer is the verdict.

use super::{SubmitError, Submitter, Verdict, dry_run_error};
use crate::mempool::forwarding::{Answer, Forwarding};
use std::sync::Arc;
use syndic_ledger::SkipReason;
use syndic_types::codec::DecodeError;
use syndic_types::transaction::{SignedTransaction, Transaction, TransactionId};

/// A replica without an upstream cannot tell how far behind it is.
const fn no_upstream() -> SubmitError {
    SubmitError::Behind { behind: 0, message: String::new() }
}

#[doc(hidden)]
impl Submitter {
    /// Makes this a replica's submitter, which forwards transactions instead of queueing them for sealing. Internal to
    /// Syndic's crates.
    #[must_use]
    pub fn forwarding_to(self, forwarding: Arc<Forwarding>) -> Self {
        Self { forwarding: Some(forwarding), ..self }
    }

    /// The forwarded transactions, if this node is a replica. Internal to Syndic's crates.
    pub const fn forwarding(&self) -> Option<&Arc<Forwarding>> {
        self.forwarding.as_ref()
    }

    /// Replaces each acceptance by the upstream's answer.
    pub(super) async fn forward(
        &self,
        forwarding: &Forwarding,
        decoded: &[Result<SignedTransaction, DecodeError>],
        verdicts: &mut [Verdict],
    ) {
        let is_cut_off = self.view.board.machines().upstreams.iter().all(|upstream| !upstream.is_connected);
        // All are queued before the first answer is awaited, so that they share a request.
        let mut answers = Vec::new();
        for (signed, verdict) in decoded.iter().zip(verdicts.iter()) {
            let accepted = verdict.as_ref().ok().zip(signed.as_ref().ok());
            answers.push(accepted.and_then(|(id, signed)| forwarding.offer(*id, signed)));
        }
        for ((signed, verdict), answer) in decoded.iter().zip(verdicts.iter_mut()).zip(answers) {
            let Ok(SignedTransaction { content, .. }) = signed else { continue };
            let id = verdict.as_ref().map_or_else(|_| content.id(), |id| *id);
            if let Some(answer) = answer {
                // At shutdown the forwarder drops offers that an upstream may already have.
                *verdict = self.verdict_of(id, content, answer.await.unwrap_or(Answer::Accepted));
            } else if verdict.is_ok() {
                *verdict = Err(SubmitError::QueueFull);
            } else if is_cut_off && verdict.as_ref().is_err_and(SubmitError::is_transient) {
                *verdict = Err(no_upstream());
            }
            // An earlier submission of it may still be executed, so no refusal that says "not queued" is true. That
            // includes an expiry by this node's clock: a block that it has not executed yet may hold the transaction.
            let is_final = matches!(
                verdict,
                Err(SubmitError::Malformed(_) | SubmitError::Inactive | SubmitError::Skipped(SkipReason::Duplicate))
            );
            if verdict.is_err() && !is_final && forwarding.contains(&id) {
                *verdict = Ok(id);
            }
        }
    }

    fn verdict_of(&self, id: TransactionId, content: &Transaction, answer: Answer) -> Verdict {
        Err(match answer {
            Answer::Accepted => return Ok(id),
            Answer::Refused(refusal) => {
                dry_run_error(&self.view.store.snapshot().map_err(|_| SubmitError::Unreadable)?, content, *refusal)
            }
            Answer::ReferenceReused(first) => SubmitError::ReferenceReused(first),
            Answer::Skipped(reason) => SubmitError::Skipped(reason),
            Answer::QueueFull => SubmitError::QueueFull,
            Answer::Backlog => SubmitError::Backlog,
            Answer::Inactive => SubmitError::Inactive,
            Answer::NoAuthor => SubmitError::NoAuthor,
            Answer::Unavailable => no_upstream(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mempool::forwarding::{Encoded, Offer};
    use crate::process::clock;
    use crate::testing::TestNode;
    use std::time::{Duration, Instant};
    use tokio::sync::mpsc;

    /// Submits a transaction that must be forwarded, and gives the upstream's answer to it.
    async fn answered(
        replica: &Submitter,
        offers: &mut mpsc::Receiver<Offer>,
        signed: &SignedTransaction,
        answer: Answer,
    ) -> Verdict {
        let upstream = async {
            let Offer { transaction, done } = offers.recv().await.unwrap();
            if answer == Answer::Accepted {
                replica.forwarding().unwrap().keep(transaction, Instant::now());
            }
            done.send(answer).unwrap();
        };
        let (mut verdicts, ()) = tokio::join!(replica.submit_all(vec![Ok(signed.clone())], None), upstream);
        verdicts.remove(0)
    }

    #[tokio::test]
    async fn a_replica_passes_on_refusals_and_resends_what_was_accepted_until_it_is_executed() {
        let mut node = TestNode::new().await;
        let (forwarding, mut offers) = Forwarding::new();
        let replica = node.shared.submitter.clone().forwarding_to(forwarding.clone());
        let payment = node.pay(10, None);
        let full = answered(&replica, &mut offers, &payment, Answer::QueueFull).await;
        assert!(matches!(full, Err(SubmitError::QueueFull)));
        let away = answered(&replica, &mut offers, &payment, Answer::Unavailable).await.unwrap_err();
        assert!(away.to_string().contains("no upstream"), "{away}");
        let id = answered(&replica, &mut offers, &payment, Answer::Accepted).await.unwrap();
        assert!(node.waiting.try_recv().is_err(), "a replica seals nothing");
        assert_eq!(answered(&replica, &mut offers, &payment, Answer::Unavailable).await.unwrap(), id);

        forwarding.confirm(&node.shared.store).unwrap();
        let later = Instant::now() + Duration::from_secs(60);
        assert_eq!([(); 2].map(|()| forwarding.overdue(later, 10).len()), [1, 0]);
        node.execute(vec![payment.verify(node.shared.chain).unwrap()], clock::now());
        forwarding.confirm(&node.shared.store).unwrap();
        assert_eq!(forwarding.unconfirmed(), 0);
    }

    #[tokio::test]
    async fn a_replica_does_not_refuse_a_transaction_that_an_upstream_may_have() {
        let node = TestNode::new().await;
        let (forwarding, mut offers) = Forwarding::new();
        let replica = node.shared.submitter.clone().forwarding_to(forwarding.clone());
        let payment = node.pay(10, None);
        let shutdown = async { drop(offers.recv().await.unwrap()) };
        let (verdicts, ()) = tokio::join!(replica.submit_all(vec![Ok(payment.clone())], None), shutdown);
        assert!(matches!(verdicts[..], [Ok(_)]), "{verdicts:?}");

        let valid_until = clock::now().saturating_sub(1000);
        let late = node.sign(payment.content.instructions.into_vec().remove(0), valid_until);
        let verdicts = replica.submit_all(vec![Ok(late.clone())], None).await;
        assert!(matches!(verdicts[..], [Err(SubmitError::Skipped(SkipReason::Expired))]), "{verdicts:?}");
        let bytes = syndic_types::codec::encode(&late).into();
        forwarding.keep(Encoded { id: late.content.id(), valid_until, bytes }, Instant::now());
        let verdicts = replica.submit_all(vec![Ok(late)], None).await;
        assert!(matches!(verdicts[..], [Ok(_)]), "{verdicts:?}");
    }

    #[tokio::test]
    async fn a_replica_without_an_upstream_does_not_refuse_by_its_old_state() {
        let node = TestNode::new().await;
        let (forwarding, mut offers) = Forwarding::new();
        let replica = node.shared.submitter.clone().forwarding_to(forwarding);
        let verdicts = replica.submit_all(vec![Ok(node.pay(1_000_000_000, None))], None).await;
        assert!(matches!(verdicts[..], [Err(SubmitError::Behind { behind: 0, .. })]), "{verdicts:?}");
        assert!(offers.try_recv().is_err());
    }
}

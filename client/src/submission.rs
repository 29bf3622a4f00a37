//! Building a transaction, and handing it in until its outcome is known.
//!
//! - a transaction is signed once; every repetition sends the very same bytes, which is always safe;
//! - a lost answer is never taken for a refusal: an outcome is final, expired, or not known.

use crate::client::deadline::ANSWER_GRACE;
use crate::client::{Client, ClientError, Submitted, timed_out};
use crate::signer::{SignError, Signer, sign};
use std::collections::BTreeSet;
use std::time::{Duration, Instant, SystemTime};
use syndic_api_schema::families::idempotency::is_outside_window;
use syndic_api_schema::problem::{Problem, ProblemKind};
use syndic_api_schema::refusal::{ORDER_REPEATED, REFERENCE_REUSED};
use syndic_api_schema::transaction::{TransactionState, TransactionStatus};
use syndic_types::codec::{List, Version};
use syndic_types::genesis::ChainId;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{SIGNERS_MAX, SignedTransaction, Transaction, TransactionId};

/// How long a transaction is valid that says nothing else.
pub const VALIDITY_DEFAULT: Duration = Duration::from_secs(5 * 60);
/// The longest that one request waits for an outcome.
const WAIT_MAX: Duration = Duration::from_secs(10);
/// The first pause before a repetition; it doubles up to [`PAUSE_MAX`].
const PAUSE_MIN: Duration = Duration::from_millis(100);
/// The longest pause before a repetition.
const PAUSE_MAX: Duration = Duration::from_secs(3);

/// Why a transaction was not applied, or is not known to be.
#[derive(Debug, thiserror::Error)]
pub enum SubmitError {
    /// More instructions or signers than a transaction can have, or none.
    #[error("{0}")]
    Build(#[from] BuildError),
    /// It could not be signed.
    #[error("{0}")]
    Sign(#[from] SignError),
    /// No node could be reached; nothing was sent.
    #[error("{0}; nothing was sent")]
    Unreachable(ClientError),
    /// The node did not take it: malformed, too far ahead, or refused by the dry run. Nothing was queued; not final.
    #[error("{}", .0.detail)]
    RefusedBeforeSending(Box<Problem>),
    /// The ledger refused it. Final.
    #[error("the ledger refused the transaction: {}", refusal_text(.0))]
    Refused(Box<TransactionStatus>),
    /// It expired without being executed. Final.
    #[error("transaction {id} expired and was not executed; if it was new, check this machine's clock")]
    Expired {
        /// The transaction.
        id: TransactionId,
    },
    /// Nobody knows yet; to send the same transaction again is safe.
    #[error("the outcome of transaction {id} is not known: {reason}")]
    Unknown {
        /// The transaction.
        id: TransactionId,
        /// Why not.
        reason: String,
    },
}

impl SubmitError {
    /// Whether a dated key was refused because its date is outside the window. Unlike other refusals, that does not say that the
    /// key is free: an earlier transaction may have used it.
    pub fn is_key_outside_window(&self) -> bool {
        let refusal = match self {
            Self::RefusedBeforeSending(problem) => problem.refusal.as_ref(),
            Self::Refused(status) => status.refusal.as_ref(),
            _ => None,
        };
        refusal.is_some_and(|refusal| is_outside_window(&refusal.code))
    }
}

/// Why there is no transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum BuildError {
    /// Too many or no instructions.
    #[error("a transaction needs 1 to 64 instructions, but has {0}")]
    Instructions(usize),
    /// Too many or no signers.
    #[error("a transaction needs 1 to 16 signers, but has {0}")]
    Signers(usize),
}

fn refusal_text(status: &TransactionStatus) -> String {
    status
        .refusal
        .as_ref()
        .map_or_else(String::new, |refusal| format!("instruction {}: {}", refusal.instruction, refusal.message))
}

/// The reference of a new transaction: its `valid_until` in the first six bytes, and ten random ones. So whoever
/// repeats a command with its reference makes the very same transaction, and not a second one.
pub fn fresh_reference(valid_until: Timestamp) -> [u8; 16] {
    let mut reference = [0; 16];
    let (time, random) = reference.split_at_mut(6);
    // Six bytes of milliseconds last until the year 10889.
    time.iter_mut().zip(valid_until.get().to_be_bytes().into_iter().skip(2)).for_each(|(place, byte)| *place = byte);
    // Without the system's randomness no payment is safe to make.
    #[expect(clippy::expect_used, reason = "a system without randomness can't sign anything either")]
    getrandom::fill(random).expect("the operating system gives random bytes");
    reference
}

/// The `valid_until` that [`fresh_reference`] put into a reference.
pub fn valid_until_of(reference: &[u8; 16]) -> Timestamp {
    let time = reference.iter().take(6).fold(0u64, |time, byte| time << 8 | u64::from(*byte));
    Timestamp::new(time)
}

/// The time a while from now, by this machine's clock.
pub fn valid_for(validity: Duration) -> Timestamp {
    now().saturating_add(u64::try_from(validity.as_millis()).unwrap_or(u64::MAX))
}

/// The present time by this machine's clock.
pub fn now() -> Timestamp {
    let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
    Timestamp::new(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}

/// Builds a transaction.
///
/// # Errors
/// Too many or no instructions or signers.
pub fn build(
    chain: ChainId,
    instructions: Vec<Instruction>,
    signers: &[PublicKey],
    reference: [u8; 16],
    valid_until: Timestamp,
) -> Result<Transaction, BuildError> {
    let count = instructions.len();
    let keys: BTreeSet<PublicKey> = signers.iter().copied().collect();
    let key_count = keys.len();
    if !(1..=SIGNERS_MAX).contains(&key_count) {
        return Err(BuildError::Signers(key_count));
    }
    if count == 0 {
        return Err(BuildError::Instructions(count));
    }
    Ok(Transaction {
        version: Version,
        chain,
        valid_until,
        reference,
        signers: List::try_from(keys.into_iter().collect::<Vec<_>>()).map_err(|_| BuildError::Signers(key_count))?,
        instructions: List::try_from(instructions).map_err(|_| BuildError::Instructions(count))?,
    })
}

impl Client {
    /// Builds a transaction for this chain and signs it with all signers.
    ///
    /// # Errors
    /// No answer about the chain, too many instructions, or a signer that does not sign.
    pub async fn build_and_sign(
        &self,
        instructions: Vec<Instruction>,
        signers: &[&dyn Signer],
        reference: [u8; 16],
        valid_until: Timestamp,
    ) -> Result<SignedTransaction, SubmitError> {
        let chain = self.chain().await.map_err(SubmitError::Unreachable)?;
        let keys: Vec<PublicKey> = signers.iter().map(|signer| signer.public()).collect();
        Ok(sign(build(chain, instructions, &keys, reference, valid_until)?, signers)?)
    }

    /// Hands in a signed transaction, again and again if need be, until its outcome is known or `patience` is over.
    /// Gives the status of the applied transaction.
    ///
    /// # Errors
    /// Refused, expired, not known, or never sent.
    pub async fn submit(
        &self,
        signed: &SignedTransaction,
        patience: Duration,
    ) -> Result<TransactionStatus, SubmitError> {
        self.hand_in(signed, patience, false).await
    }

    /// The same for a transaction that may have been handed in before, at any node: that one node does not take it now, or that none
    /// can be reached, is no outcome.
    ///
    /// # Errors
    /// Refused, expired, or not known.
    pub async fn submit_again(
        &self,
        signed: &SignedTransaction,
        patience: Duration,
    ) -> Result<TransactionStatus, SubmitError> {
        self.hand_in(signed, patience, true).await
    }

    async fn hand_in(
        &self,
        signed: &SignedTransaction,
        patience: Duration,
        is_repeat: bool,
    ) -> Result<TransactionStatus, SubmitError> {
        // Whether this call may have queued it at some node.
        let mut may_be_queued = false;
        let id = signed.content.id();
        let deadline = Instant::now().checked_add(patience);
        let left = || deadline.map_or(patience, |deadline| deadline.saturating_duration_since(Instant::now()));
        let mut pause = PAUSE_MIN;
        // The nodes that will never know the outcome.
        let mut without_history: BTreeSet<&str> = BTreeSet::new();
        loop {
            let wait = left().min(WAIT_MAX);
            let node = self.node();
            let sending = tokio::time::timeout(wait.saturating_add(ANSWER_GRACE), self.send_once(signed, wait)).await;
            let error = match sending.unwrap_or_else(|_| Err(timed_out(self.node()))) {
                Ok(Submitted { status, hint }) => {
                    may_be_queued = true;
                    if let Some(outcome) = outcome(id, status) {
                        return outcome;
                    }
                    // This one may be cut off from the others.
                    self.use_next_node();
                    without_history.extend(hint.is_some().then_some(node));
                    hint.unwrap_or_else(|| "it is queued, but not yet in a block".to_owned())
                }
                Err(ClientError::Problem(problem)) => {
                    may_be_queued |= problem.code == ProblemKind::Failed;
                    if problem.code == ProblemKind::TryLater && pause == PAUSE_MAX {
                        self.use_next_node();
                    }
                    // What was sent before is the other transaction, so this one is nowhere.
                    if !may_be_queued
                        && problem.refusal.as_ref().is_some_and(|refusal| refusal.code == REFERENCE_REUSED)
                    {
                        return Err(SubmitError::RefusedBeforeSending(problem));
                    }
                    let detail = problem.detail.clone();
                    match self.judge(&signed.content, *problem, is_repeat || may_be_queued, left().min(WAIT_MAX)).await
                    {
                        Some(outcome) => return outcome,
                        None => detail,
                    }
                }
                Err(error) => {
                    may_be_queued |= !matches!(error, ClientError::Unreachable { .. } | ClientError::Address { .. });
                    self.use_next_node();
                    if left().is_zero() && !is_repeat && !may_be_queued {
                        return Err(SubmitError::Unreachable(error));
                    }
                    error.to_string()
                }
            };
            if left().is_zero() || self.nodes().iter().all(|node| without_history.contains(node.as_str())) {
                return Err(SubmitError::Unknown { id, reason: error });
            }
            tokio::time::sleep(pause.min(left())).await;
            pause = pause.saturating_mul(2).min(PAUSE_MAX);
        }
    }

    /// What a problem says about the outcome; none if it says nothing.
    async fn judge(
        &self,
        content: &Transaction,
        problem: Problem,
        may_be_queued: bool,
        wait: Duration,
    ) -> Option<Result<TransactionStatus, SubmitError>> {
        let (id, valid_until) = (content.id(), Some(content.valid_until));
        match problem.code {
            ProblemKind::TryLater | ProblemKind::Failed => None,
            ProblemKind::NotReady => {
                self.use_next_node();
                None
            }
            // The node knows the id, or its time is over: the outcome can be asked for.
            ProblemKind::Duplicate | ProblemKind::Expired => {
                let status = self.transaction(id, valid_until, Duration::from_millis(500)).await.ok()?;
                outcome(id, status)
            }
            // Another transaction used its key, so this one can never be applied.
            ProblemKind::RefusedDryRun if is_key_used_by_another(&problem, id) => {
                Some(Err(SubmitError::RefusedBeforeSending(Box::new(problem))))
            }
            // An earlier sending may be on its way into a block, through a node of another clock or version, and
            // be the very reason of this refusal.
            _ if may_be_queued => {
                // A node of another chain calls it malformed. Told when it expires, that node would call it expired.
                let valid_until = valid_until.filter(|_| problem.code != ProblemKind::Malformed);
                let status = self.transaction(id, valid_until, wait).await.ok()?;
                outcome(id, status)
            }
            ProblemKind::Malformed
            | ProblemKind::RefusedDryRun
            | ProblemKind::TooFarAhead
            | ProblemKind::NotFound
            | ProblemKind::NotAllowed => Some(Err(SubmitError::RefusedBeforeSending(Box::new(problem)))),
        }
    }
}

/// Whether a refusal says that the order key or idempotency key of transaction `id` was used, and not by `id` itself.
fn is_key_used_by_another(problem: &Problem, id: TransactionId) -> bool {
    let codes = [ORDER_REPEATED, "idempotency_key_repeated", "idempotency_key_conflict"];
    let refusal = problem.refusal.as_ref().filter(|refusal| codes.contains(&refusal.code.as_str()));
    let payment = refusal.and_then(|refusal| refusal.payment_transaction.as_ref());
    payment.is_some_and(|payment| *payment != id.to_string())
}

/// What a status says about the outcome; none if it is not known yet.
fn outcome(id: TransactionId, status: TransactionStatus) -> Option<Result<TransactionStatus, SubmitError>> {
    match status.state {
        TransactionState::Applied => Some(Ok(status)),
        TransactionState::Refused => Some(Err(SubmitError::Refused(Box::new(status)))),
        TransactionState::Expired => Some(Err(SubmitError::Expired { id })),
        TransactionState::Unknown => None,
    }
}

#[cfg(test)]
mod tests;

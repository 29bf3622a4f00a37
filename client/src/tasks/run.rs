//! How a task's idempotency key reaches the ledger, and the one transaction that a task sends.
//!
//! The ledger compares a repeat by its instructions, which differ between calls if they contain the time. Such a task also
//! claims a second key: the fingerprint of its instructions at time zero. The ledger reports the last used key of a
//! transaction, so a refusal of the second claim means a repeat, and one of the first that the key was used otherwise.

use super::error::TaskError;
use super::result::TaskResult;
use super::values::{required, text};
use crate::client::{Client, deadline};
use crate::signer::Signer;
use crate::submission::{SubmitError, VALIDITY_DEFAULT, fresh_reference};
use std::time::{Duration, Instant};
use syndic_api_schema::transaction::TransactionStatus;
use syndic_types::codec::Text;
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency::{self, IDEMPOTENCY_KEY_BYTES_MAX};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;

const TIMEOUT_DEFAULT: Duration = Duration::from_secs(30);

/// What every task that changes the ledger needs.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Call<'a> {
    /// Names the request, such as an invoice number: 1 to 64 bytes. Use the same key whenever you repeat the call.
    pub idempotency_key: &'a str,
    /// The date of a dated key; see [`Self::dated`].
    pub key_date: Option<KeyDate>,
    /// The keys that sign.
    pub signers: &'a [&'a dyn Signer],
    /// How long the task may take, without signing; for a list, each of its steps. 30 seconds by default.
    pub timeout: Duration,
}

impl<'a> Call<'a> {
    /// A call with the default timeout.
    pub const fn new(idempotency_key: &'a str, signers: &'a [&'a dyn Signer]) -> Self {
        Self { idempotency_key, key_date: None, signers, timeout: TIMEOUT_DEFAULT }
    }

    /// A call without an idempotency key, for a [`Request`](super::Request) that names an `order`. Every other task rejects it.
    pub const fn for_order(signers: &'a [&'a dyn Signer]) -> Self {
        Self::new("", signers)
    }

    /// The same with another timeout.
    #[must_use]
    pub const fn timeout(self, timeout: Duration) -> Self {
        Self { timeout, ..self }
    }

    /// The same with a dated key, which the ledger remembers only for a few days. It needs protocol 7.
    ///
    /// The date is part of the key: store both with the request, and never read the clock for a retry. Outside the window, a task
    /// fails with [`TaskError::KeyOutsideWindow`]. `pay_out` and `collect` take no date.
    #[must_use]
    pub const fn dated(self, date: KeyDate) -> Self {
        Self { key_date: Some(date), ..self }
    }

    /// Refuses a date for a task whose key becomes an order key.
    pub(super) fn check_undated(&self) -> Result<(), TaskError> {
        let reason = "this task makes order keys, which have no date: use a key without one";
        self.key_date.map_or(Ok(()), |_| Err(TaskError::input("key_date", reason)))
    }

    /// The time until the timeout.
    pub(super) fn left(&self) -> Duration {
        deadline::left().unwrap_or(self.timeout)
    }

    pub(super) fn claim(&self, by: Actor) -> Result<Instruction, TaskError> {
        Ok(idempotency::Instruction::new(by, self.key_date, required("idempotency_key", self.idempotency_key)?).into())
    }

    /// The key as a run label or an order id: itself if it fits a run label, and otherwise its hash.
    pub(super) fn short_key<const MAX: usize>(&self) -> Result<Text<MAX>, TaskError> {
        let key: Text<IDEMPOTENCY_KEY_BYTES_MAX> = required("idempotency_key", self.idempotency_key)?;
        text("idempotency_key", &idempotency::short_key(&key))
    }

    /// Both claims, for a task with these instructions at time zero.
    pub(super) fn claims(&self, by: Actor, at_zero: Vec<Instruction>) -> Result<Vec<Instruction>, TaskError> {
        let claim = self.claim(by)?;
        let request: Vec<Instruction> = std::iter::once(claim.clone()).chain(at_zero).collect();
        let fingerprint = idempotency::fingerprint(request).to_string();
        Ok(vec![claim, idempotency::Instruction::new(by, self.key_date, text("idempotency_key", &fingerprint)?).into()])
    }
}

/// A node's view of the present.
#[derive(Clone, Copy, Default)]
pub(super) struct Moment {
    /// The time from which deadlines count.
    pub(super) now: Timestamp,
    /// The time of the newest block, which no later block precedes.
    pub(super) start: Timestamp,
    pub(super) protocol: u32,
}

impl Client {
    /// Never cached: the clock of a test network jumps.
    pub(super) async fn moment(&self) -> Result<Moment, TaskError> {
        let status = self.status().await?;
        self.check_subject("chain", &self.chain().await?.to_string(), &status.chain)?;
        let start = Timestamp::new(status.block_time.0);
        Ok(Moment { now: Timestamp::new(status.node_time.0).max(start), start, protocol: status.protocol.in_force })
    }

    /// Signs one new transaction, and submits it until its outcome is known or the timeout has passed.
    pub(super) async fn execute(
        &self,
        call: &Call<'_>,
        moment: Moment,
        instructions: Vec<Instruction>,
    ) -> Result<TransactionStatus, SubmitError> {
        let valid_until = moment.now.saturating_add(VALIDITY_DEFAULT.as_secs().saturating_mul(1000));
        let started = Instant::now();
        let signed = self.build_and_sign(instructions, call.signers, fresh_reference(valid_until), valid_until).await?;
        deadline::extend(started.elapsed());
        super::keys::submit(self, &signed, call.left(), false).await
    }

    /// The same with the result of a task.
    pub(super) async fn perform_unreviewed(
        &self,
        call: &Call<'_>,
        moment: Moment,
        instructions: Vec<Instruction>,
        has_fingerprint: bool,
    ) -> Result<TaskResult, TaskError> {
        match self.execute(call, moment, instructions).await {
            Ok(status) => Ok(TaskResult::done(&status)),
            Err(error) => TaskResult::not_applied(error, has_fingerprint),
        }
    }

    /// Runs an instruction that is the same in every call.
    pub(super) async fn run_fixed(
        &self,
        call: &Call<'_>,
        by: Actor,
        instruction: Instruction,
    ) -> Result<TaskResult, TaskError> {
        let instructions = vec![call.claim(by)?, instruction];
        self.perform(call, self.moment().await?, instructions, false).await
    }

    /// Runs instructions that contain the time.
    pub(super) async fn run_timed(
        &self,
        call: &Call<'_>,
        by: Actor,
        at: impl Fn(Moment) -> Vec<Instruction>,
    ) -> Result<TaskResult, TaskError> {
        let mut instructions = call.claims(by, at(Moment::default()))?;
        let moment = self.moment().await?;
        instructions.extend(at(moment));
        self.perform(call, moment, instructions, true).await
    }
}

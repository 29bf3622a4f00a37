//! Records: notarised hashes of documents, singly or many under one root.
//!
//! - an author records a hash once; nothing is deleted, a later record can only supersede an earlier one;
//! - a record proves that its author knew the document then, not that it is true, nor that nobody knew it before.

mod history;

use crate::checks::Rule;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Standing, Stop};
use crate::families::{Class, Family, Nothing, Profile};
use crate::state::Unreadable;
use syndic_types::codec::{Text, Version};
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::RecordInstruction;
use syndic_types::instruction::{Actor, DocumentHash};
use syndic_types::receipt::Invariant;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{RecordState, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = RecordInstruction<'a>;
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: RecordInstruction<'_>) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(_: RecordInstruction<'_>) -> Need {
        Need::Permission(Permission::Record)
    }

    fn authorise(instruction: RecordInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            RecordInstruction::RecordPut { by, .. } | RecordInstruction::RecordBatch { by, .. } => signers.actor(*by),
        }
    }

    fn apply(instruction: RecordInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            RecordInstruction::RecordPut { by, document, topic, supersedes } => {
                execution.record_put(*by, *document, topic, *supersedes)
            }
            RecordInstruction::RecordBatch { by, root, count, topic } => {
                execution.record_batch(*by, *root, *count, topic)
            }
        }
    }
}

impl Execution<'_, '_> {
    fn record_put(
        &mut self,
        by: Actor,
        document: DocumentHash,
        topic: &Text<70>,
        supersedes: Option<DocumentHash>,
    ) -> Result<(), Stop> {
        self.check_new_record(by, document)?;
        if let Some(earlier) = supersedes {
            self.overlay.record(by, earlier)?.ok_or(RefusalReason::NoRecord)?;
        }
        if let Some(author) = self.author(by)? {
            author.not_closed()?.may_act()?;
        }
        self.write_record(by, document, topic, supersedes, 1)
    }

    fn record_batch(&mut self, by: Actor, root: DocumentHash, count: u64, topic: &Text<70>) -> Result<(), Stop> {
        self.check_new_record(by, root)?;
        let author = self.author(by)?;
        author.map_or(Ok(()), |author| author.not_closed().map(drop))?;
        if count == 0 {
            return Err(RefusalReason::RecordCountZero.into());
        }
        author.map_or(Ok(()), |author| author.may_act().map(drop))?;
        self.write_record(by, root, topic, None, count)
    }

    fn check_new_record(&mut self, by: Actor, document: DocumentHash) -> Result<(), Stop> {
        match self.overlay.record(by, document)? {
            Some(state) => Err(RefusalReason::RecordExists(state.recorded).into()),
            None => Ok(()),
        }
    }

    /// The author's standing, if it is an account.
    fn author(&mut self, by: Actor) -> Result<Option<Standing>, Stop> {
        match by {
            Actor::Account(account) => self.standing(account).map(Some),
            Actor::Institution(_) => Ok(None),
        }
    }

    fn write_record(
        &mut self,
        by: Actor,
        document: DocumentHash,
        topic: &Text<70>,
        supersedes: Option<DocumentHash>,
        count: u64,
    ) -> Result<(), Stop> {
        let (recorded, transaction) = (self.now, self.transaction);
        let state = RecordState { version: Version, recorded, transaction, topic: topic.clone(), supersedes, count };
        Ok(self.overlay.set(StateKey::Record(by, document), Some(StateValue::Record(state)))?)
    }
}

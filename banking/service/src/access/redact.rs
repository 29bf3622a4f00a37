//! Narrowing answers to a scope.
//!
//! A caller learns who paid an account in its scope, or was paid by it. It never learns a balance outside its scope, nor
//! what else a transaction of somebody else did.

use super::caller::{Caller, Role, Scope, forbidden};
use crate::failure::Failure;
use std::collections::BTreeSet;
use syndic_api_schema::families::settlement::EventJson;
use syndic_api_schema::families::{EventDetail, ReceiptEvent};
use syndic_api_schema::instruction::InstructionFields;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment::Movement;
use syndic_api_schema::status::Status;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_types::account::AccountId;
use syndic_types::codec::{List, Version};
use syndic_types::families::approvals;
use syndic_types::families::declared::Visibility;
use syndic_types::families::refusal::Privacy;
use syndic_types::instruction::{Actor, Instruction, Requirement};
use syndic_types::parties::NamesParties;
use syndic_types::payment_record::Leg;
use syndic_types::receipt::{Event, Outcome, Place, Posting, Receipt, RefusalReason};
use syndic_types::transaction::Transaction;

/// Stands in place of an instruction that the caller may not see.
const HIDDEN: &str = "an instruction that concerns other accounts";

impl Scope {
    /// Whether it has the account with this id.
    pub fn has_named(&self, account: Option<&str>) -> bool {
        self.is_all() || account.and_then(|account| account.parse().ok()).is_some_and(|account| self.has(account))
    }

    /// Whether an instruction or an event names somebody in the scope.
    fn is_named_by(&self, value: &impl NamesParties) -> bool {
        let mut is_named = false;
        value.each_party(&mut |actor| is_named |= self.covers(actor));
        is_named
    }

    /// Whether a transaction names or moves the funds of somebody in the scope. To be named by a refusal does not count.
    pub fn is_concerned_by(&self, receipt: &Receipt, content: Option<&Transaction>) -> bool {
        self.is_all()
            || postings(receipt).iter().any(|posting| self.has_place(posting.place))
            || self.is_named_by(&receipt.events)
            || content.is_some_and(|content| self.is_named_by(&content.instructions))
    }

    /// Whether it may see each instruction of a transaction: one of its own, or one whose family shows it to this party.
    pub fn sees_instructions(&self, content: &Transaction, postings: &[Posting]) -> Vec<bool> {
        let mut legs = Leg::all_of(postings);
        legs.retain(|leg| self.sees_leg(leg));
        let sees = |(place, instruction): (u8, &Instruction)| {
            let is_own = |leg: &&Leg| postings.get(leg.postings.1).is_some_and(|credit| credit.instruction == place);
            let is_debited = legs.iter().filter(is_own).any(|leg| leg.from.is_some_and(|payer| self.has(payer)));
            let named = instruction.named_parties();
            let is_party = legs.iter().any(|leg| is_own(&leg)) || named.iter().any(|actor| self.covers(*actor));
            is_debited
                || named.iter().all(|actor| self.covers(*actor))
                || match instruction.visibility() {
                    Visibility::Bilateral => {
                        is_party && named.iter().filter(|actor| matches!(actor, Actor::Account(_))).count() <= 2
                    }
                    Visibility::AllParties => is_party,
                    Visibility::Only(actors) => actors.into_iter().any(|actor| self.covers(actor)),
                }
        };
        (0u8..).zip(&content.instructions).map(sees).collect()
    }

    /// Whether a leg of a payment debits or credits an account in the scope.
    pub(crate) fn sees_leg(&self, leg: &Leg) -> bool {
        [leg.from, leg.to].into_iter().flatten().any(|account| self.has(account))
    }

    /// Whether an outcome shows it a posting, which tells a balance or a supply.
    pub(crate) fn sees_posting(&self, posting: &Posting) -> bool {
        self.is_all() || self.has_place(posting.place)
    }

    /// The sentences about a transaction's instructions, without those that it may not see.
    pub fn meaning(&self, mut meaning: Vec<String>, content: &Transaction, receipt: &Receipt) -> Vec<String> {
        if !self.is_all() {
            let seen = meaning.iter_mut().zip(self.sees_instructions(content, postings(receipt)));
            seen.filter(|(_, is_seen)| !is_seen).for_each(|(sentence, _)| HIDDEN.clone_into(sentence));
        }
        meaning
    }

    /// The kind of each instruction that may be seen.
    pub fn kinds(&self, content: &Transaction, receipt: &Receipt) -> Vec<String> {
        let seen = if self.is_all() { Vec::new() } else { self.sees_instructions(content, postings(receipt)) };
        let kind = |instruction: &Instruction| match instruction {
            // Most instructions are these, and their JSON need not be built.
            Instruction::Transfer(_) => Some("transfer".to_owned()),
            _ => {
                Some(serde_json::to_value(InstructionFields::from(instruction)).ok()?.get("kind")?.as_str()?.to_owned())
            }
        };
        let instructions = content.instructions.iter().enumerate();
        instructions.filter(|(place, _)| seen.get(*place) != Some(&false)).filter_map(|(_, each)| kind(each)).collect()
    }

    /// The accounts in the scope that a transaction posts to or names, in ascending order.
    pub fn accounts(&self, content: Option<&Transaction>, receipt: &Receipt) -> BTreeSet<AccountId> {
        let mut accounts = BTreeSet::new();
        let mut add = |actor: Actor| {
            if let Actor::Account(account) = actor
                && self.has(account)
            {
                accounts.insert(account);
            }
        };
        if let Some(content) = content {
            content.instructions.each_party(&mut add);
        }
        receipt.events.each_party(&mut add);
        postings(receipt).iter().for_each(|posting| posting.place.each_party(&mut add));
        accounts
    }

    /// Whether it may see all that a transaction says.
    pub fn sees_content(&self, content: &Transaction, receipt: &Receipt) -> bool {
        self.is_all()
            || (self.is_concerned_by(receipt, Some(content))
                && self.sees_instructions(content, postings(receipt)).into_iter().all(|is_seen| is_seen))
    }

    /// Whether a transaction was applied, and a history that lists it shows all its instructions.
    pub fn sees_applied_instructions(&self, content: &Transaction, receipt: &Receipt) -> bool {
        matches!(&receipt.outcome, Outcome::Applied { postings } if !self.sees_instructions(content, postings).contains(&false))
    }

    /// Whether it may see a receipt unabridged, as a proof has it: each posting tells the account's new balance.
    pub fn sees_receipt(&self, receipt: &Receipt) -> bool {
        let is_outcome_seen = match &receipt.outcome {
            Outcome::Applied { postings } => {
                postings.iter().all(|each| each.place == Place::Issue || self.has_place(each.place))
            }
            Outcome::Refused(refusal) => self.instead_of(&refusal.reason).is_none(),
        };
        is_outcome_seen && self.events(receipt) == ReceiptEvent::all_of(receipt)
    }

    /// The events of a receipt that name somebody in the scope, without the net positions of others.
    pub fn events(&self, receipt: &Receipt) -> Vec<ReceiptEvent> {
        if self.is_all() || receipt.events.is_empty() {
            return ReceiptEvent::all_of(receipt);
        }
        let seen: Vec<Event> = receipt.events.iter().filter(|event| self.is_named_by(*event)).cloned().collect();
        let mut events = ReceiptEvent::all_of(&Receipt {
            version: Version,
            transaction: receipt.transaction,
            outcome: Outcome::Applied { postings: List::new() },
            events: List::try_from(seen).unwrap_or_else(|_| List::new()),
        });
        for event in &mut events {
            if let EventDetail::Settlement(EventJson::Closed { positions, .. }) = &mut event.detail {
                positions.retain(|position| self.has(position.account.0));
            }
        }
        events
    }

    pub fn payments(&self, mut payments: Vec<Movement>) -> Vec<Movement> {
        payments.retain(|payment| self.has_named(payment.from.as_deref()) || self.has_named(payment.to.as_deref()));
        payments
    }

    /// The refusal of a submission, without what its dry run saw of others.
    pub fn refusal(&self, mut error: SubmitError) -> SubmitError {
        match &mut error {
            _ if self.is_all() => {}
            SubmitError::DryRun { refusal, message, repeated } => {
                self.instead_of(&refusal.reason).inspect(|instead| (*instead).clone_into(message));
                repeated.take_if(|transfer| !self.has(transfer.from));
            }
            SubmitError::Behind { message, .. } | SubmitError::Crashed { message } => {
                "the dry run refused the transaction".clone_into(message);
            }
            _ => {}
        }
        error
    }

    /// What to say instead of a refusal's message, if that tells of an account outside the scope.
    pub(crate) fn instead_of(&self, reason: &RefusalReason) -> Option<&'static str> {
        match reason.privacy() {
            Privacy::Public => None,
            Privacy::Private(account, instead) => (!self.has(account)).then_some(instead),
            Privacy::Unscoped(instead) => (!self.is_all()).then_some(instead),
        }
    }

    fn has_place(&self, place: Place) -> bool {
        matches!(place, Place::Account(account) if self.has(account))
    }
}

impl Caller {
    /// Refuses a transaction that acts for somebody outside the scope, or asks about their balance. For a visitor the signatures
    /// alone decide who acts, but a condition would tell of an account, and needs no signature of it.
    pub fn check_transaction(&self, content: &Transaction, actors: &[Actor]) -> Result<(), Failure> {
        // Nodes execute an approval request without a caller, so its conditions are checked when it is submitted.
        let requested: Vec<Instruction> = content.instructions.iter().flat_map(submitted_for_approval).collect();
        for instruction in content.instructions.iter().chain(&requested) {
            let Instruction::Require(requirement) = instruction else { continue };
            match (requirement, self.role) {
                (Requirement::SupplyIs { .. } | Requirement::Time { .. }, _)
                | (Requirement::AccountActive { .. }, Some(_)) => {}
                (Requirement::BalanceAtLeast { account, .. } | Requirement::BalanceAtMost { account, .. }, Some(_)) => {
                    self.scope.check(Actor::Account(*account))?;
                }
                (_, None) => return Err(forbidden("the public listener accepts no condition on an account")),
            }
        }
        match self.role {
            Some(_) => actors.iter().try_for_each(|actor| self.scope.check(*actor)).map_err(|failure| {
                failure
                    .with_hint("use a credential that covers it, or the public listener, where signatures alone decide")
            }),
            // Any key could sign it, and every node would store it.
            None if content.instructions.iter().all(|each| matches!(each, Instruction::Require(_))) => {
                Err(forbidden("the public listener accepts no transaction that consists only of conditions"))
            }
            None => Ok(()),
        }
    }

    /// The node's status: all of it for operators, without addresses for other roles, and only the chain's part for visitors.
    pub fn status(&self, mut status: Status) -> Status {
        if self.role != Some(Role::Operator) {
            status.peers.iter_mut().for_each(|peer| peer.address = None);
        }
        if self.role.is_none() {
            status.problem = status.problem.map(|_| "the node is not following the chain".to_owned());
            status.voting.reason.clear();
            status.voting.vote_key = None;
            status.voting.weight_heard = Whole(0);
            status.voting.weight_total = Whole(0);
            (status.peers, status.views, status.queues, status.disk) = Default::default();
            (status.warnings, status.invalid_batches_of, status.protocol.lacking) = Default::default();
            status.lacks = None;
            status.disk_free_bytes = None;
            status.clock_offset_milliseconds = None;
            status.state_entries = Whole(0);
            status.state_entries_max = Whole(0);
        }
        status
    }
}

fn submitted_for_approval(instruction: &Instruction) -> Vec<Instruction> {
    let Instruction::Approvals(own) = instruction else { return Vec::new() };
    let approvals::Instruction::Submit { terms, .. } = &**own else { return Vec::new() };
    terms.decoded().unwrap_or_default()
}

fn postings(receipt: &Receipt) -> &[Posting] {
    match &receipt.outcome {
        Outcome::Applied { postings } => postings,
        Outcome::Refused(_) => &[],
    }
}

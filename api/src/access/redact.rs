//! Narrowing answers to a scope.
//!
//! A caller learns who paid an account in its scope, or was paid by it. It never learns a balance outside its scope, nor
//! what else a transaction of somebody else did.

use super::caller::{Caller, Role, Scope, forbidden};
use crate::server::error::Failure;
use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeSet;
use syndic_api_schema::families::settlement::EventJson;
use syndic_api_schema::families::{EventDetail, ReceiptEvent};
use syndic_api_schema::instruction::{InstructionFields, parse_actor};
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment::Movement;
use syndic_api_schema::status::Status;
use syndic_api_schema::transaction::TransactionStatus;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_types::account::AccountId;
use syndic_types::families::{mandate, settlement};
use syndic_types::instruction::{Actor, Instruction, Requirement};
use syndic_types::receipt::{Change, Outcome, Place, Posting, Receipt};
use syndic_types::transaction::Transaction;

/// Stands in place of an instruction that the caller may not see.
const HIDDEN: &str = "an instruction that concerns other accounts";
/// The refusals whose messages tell of an account's balances, and what is said instead.
const TELLING: [(&str, &str); 5] = [
    ("account_has_incoming_payouts", "the account cannot be closed: payout lines in its favour are staged"),
    ("account_has_incoming_holds", "the account cannot be closed: holds in its favour are open"),
    ("short", "insufficient funds"),
    ("required_balance", "balance condition not met"),
    ("account_not_empty", "the account cannot be closed: it still holds assets"),
];
/// The JSON fields in which an institution acts. Elsewhere its code could be an asset's, or somebody's text.
const INSTITUTION_FIELDS: [&str; 8] =
    ["by", "issuer", "owner", "author", "institution", "debtor", "creditor", "counterparty"];
/// The JSON fields that hold users' text, or an account that is no party.
const TEXT_FIELDS: [&str; 18] = [
    "title",
    "method",
    "remittance",
    "note",
    "label",
    "name",
    "reason",
    "topic",
    "reference",
    "key",
    "sale",
    "order",
    "end_to_end_id",
    "run",
    "purpose",
    "alias",
    "code",
    "cause",
];

impl Scope {
    /// Whether it has the account with this id.
    pub(crate) fn has_named(&self, account: Option<&str>) -> bool {
        self.is_all() || account.and_then(|account| account.parse().ok()).is_some_and(|account| self.has(account))
    }

    /// Whether a transaction names or moves the funds of somebody in the scope.
    pub(crate) fn is_concerned_by(&self, receipt: &Receipt, content: Option<&Transaction>) -> bool {
        let instructions = content.iter().flat_map(|content| &content.instructions);
        self.is_all()
            || postings(receipt).iter().any(|posting| self.has_place(posting.place))
            || !self.events(ReceiptEvent::all_of(receipt)).is_empty()
            || instructions.flat_map(|each| named(&InstructionFields::from(each))).any(|actor| self.covers(actor))
    }

    /// Whether it may see each instruction of a transaction: one of its own, or one between it and one other account.
    fn sees_instructions(&self, content: &Transaction, postings: &[Posting]) -> Vec<bool> {
        let sees = |(place, instruction): (u8, &Instruction)| {
            let own =
                || postings.iter().filter(|posting| posting.instruction == place && self.has_place(posting.place));
            let named = named(&InstructionFields::from(instruction));
            let accounts = named.iter().filter(|actor| matches!(actor, Actor::Account(_))).count();
            let is_party = own().next().is_some() || named.iter().any(|actor| self.covers(*actor));
            let is_mandate_party = matches!(instruction, Instruction::Mandate(own)
                if matches!(&**own, mandate::Instruction::Mandate(id, _) if self.has(id.payer) || self.has(id.creditor)));
            named.iter().all(|actor| self.covers(*actor))
                || is_mandate_party
                || (is_party && accounts <= 2 && !matches!(instruction, Instruction::Settlement(_)))
                || (is_party
                    && matches!(instruction, Instruction::Agreement(_) | Instruction::Contract(_) | Instruction::Fx(_)))
                || is_own_obligation(self, instruction)
                || own().any(|posting| matches!(posting.change, Change::Debit(_)))
        };
        (0u8..).zip(&content.instructions).map(sees).collect()
    }

    /// The sentences about a transaction's instructions, without those that it may not see.
    pub(crate) fn meaning(&self, mut meaning: Vec<String>, content: &Transaction, receipt: &Receipt) -> Vec<String> {
        if !self.is_all() {
            let seen = meaning.iter_mut().zip(self.sees_instructions(content, postings(receipt)));
            seen.filter(|(_, is_seen)| !is_seen).for_each(|(sentence, _)| HIDDEN.clone_into(sentence));
        }
        meaning
    }

    /// The kind of each instruction that may be seen.
    pub(crate) fn kinds(&self, content: &Transaction, receipt: &Receipt) -> Vec<String> {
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
    pub(crate) fn accounts(&self, content: Option<&Transaction>, receipt: &Receipt) -> BTreeSet<AccountId> {
        let account = |actor| if let Actor::Account(account) = actor { Some(account) } else { None };
        let mut accounts = BTreeSet::new();
        for instruction in content.iter().flat_map(|content| &content.instructions) {
            match instruction {
                Instruction::Transfer(transfer) => accounts.extend([transfer.from, transfer.to]),
                _ => accounts.extend(named(&InstructionFields::from(instruction)).into_iter().filter_map(account)),
            }
        }
        accounts.extend(ReceiptEvent::all_of(receipt).iter().flat_map(named).filter_map(account));
        let places = postings(receipt).iter().map(|posting| posting.place);
        accounts.extend(places.filter_map(|place| if let Place::Account(own) = place { Some(own) } else { None }));
        accounts.retain(|account| self.has(*account));
        accounts
    }

    /// Whether it may see all that a transaction says.
    pub(crate) fn sees_content(&self, content: &Transaction, receipt: &Receipt) -> bool {
        self.is_all()
            || (self.is_concerned_by(receipt, Some(content))
                && self.sees_instructions(content, postings(receipt)).into_iter().all(|is_seen| is_seen))
    }

    /// Whether it may see a receipt unabridged, as a proof has it: each posting tells the account's new balance.
    pub(crate) fn sees_receipt(&self, receipt: &Receipt) -> bool {
        let events = ReceiptEvent::all_of(receipt);
        let is_outcome_seen = match &receipt.outcome {
            Outcome::Applied { postings } => {
                postings.iter().all(|each| each.place == Place::Issue || self.has_place(each.place))
            }
            Outcome::Refused(refusal) => self.instead_of(refusal.reason.code(), &refusal.reason.to_string()).is_none(),
        };
        is_outcome_seen && self.events(events.clone()) == events
    }

    pub(crate) fn events(&self, mut events: Vec<ReceiptEvent>) -> Vec<ReceiptEvent> {
        events.retain(|event| self.is_all() || named(event).into_iter().any(|actor| self.covers(actor)));
        for event in &mut events {
            if let EventDetail::Settlement(EventJson::Closed { positions, .. }) = &mut event.detail {
                positions.retain(|position| self.has(position.account.0));
            }
        }
        events
    }

    pub(crate) fn payments(&self, mut payments: Vec<Movement>) -> Vec<Movement> {
        payments.retain(|payment| self.has_named(payment.from.as_deref()) || self.has_named(payment.to.as_deref()));
        payments
    }

    /// An outcome without the postings, events and balances of others.
    pub(crate) fn outcome(&self, mut status: TransactionStatus) -> TransactionStatus {
        status.postings.retain(|posting| self.has_named(posting.account.as_deref()));
        status.events = self.events(status.events);
        if let Some(refusal) = &mut status.refusal
            && let Some(message) = self.instead_of(&refusal.code, &refusal.message)
        {
            message.clone_into(&mut refusal.message);
        }
        status
    }

    /// The refusal of a submission, without what its dry run saw of others.
    pub(crate) fn refusal(&self, mut error: SubmitError) -> SubmitError {
        match &mut error {
            _ if self.is_all() => {}
            SubmitError::DryRun { refusal, message, repeated } => {
                self.instead_of(refusal.reason.code(), message).inspect(|instead| (*instead).clone_into(message));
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
    fn instead_of(&self, code: &str, message: &str) -> Option<&'static str> {
        let (_, instead) = TELLING.iter().find(|(telling, _)| *telling == code)?;
        let words = message.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-');
        let account = words.into_iter().find(|word| word.parse::<AccountId>().is_ok());
        (!self.has_named(account)).then_some(*instead)
    }

    fn has_place(&self, place: Place) -> bool {
        matches!(place, Place::Account(account) if self.has(account))
    }
}

impl Caller {
    /// Refuses a transaction that acts for somebody outside the scope, or asks about their balance. For a visitor the signatures
    /// alone decide who acts, but a condition would tell of an account, and needs no signature of it.
    pub(crate) fn check_transaction(&self, content: &Transaction, actors: &[Actor]) -> Result<(), Failure> {
        let mut conditions = 0;
        for instruction in &content.instructions {
            let Instruction::Require(requirement) = instruction else { continue };
            conditions += 1;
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
            Some(_) => actors.iter().try_for_each(|actor| self.scope.check(*actor)),
            // Any key could sign it, and every node would store it.
            None if conditions == content.instructions.len() => {
                Err(forbidden("the public listener accepts no transaction that consists only of conditions"))
            }
            None => Ok(()),
        }
    }

    /// The node's status: all of it for operators, without addresses for other roles, and only the chain's part for visitors.
    pub(crate) fn status(&self, mut status: Status) -> Status {
        if self.role != Some(Role::Operator) {
            status.peers.iter_mut().for_each(|peer| peer.address = None);
        }
        if self.role.is_none() {
            status.problem = status.problem.map(|_| "the node is not following the chain".to_owned());
            status.voting.reason.clear();
            (status.voting.vote_key, status.voting.weight_heard, status.voting.weight_total) =
                (None, Whole(0), Whole(0));
            (status.peers, status.views, status.queues, status.disk) = Default::default();
            (status.warnings, status.invalid_batches_of, status.protocol.lacking) = Default::default();
            (status.lacks, status.disk_free_bytes, status.clock_offset_milliseconds) = (None, None, None);
            (status.state_entries, status.state_entries_max) = (Whole(0), Whole(0));
        }
        status
    }
}

/// Whether a scope may see an instruction of settlement. A list of obligations is its debtor's, whoever is owed.
fn is_own_obligation(scope: &Scope, instruction: &Instruction) -> bool {
    let Instruction::Settlement(own) = instruction else { return false };
    match **own {
        settlement::Instruction::Owe { debtor: member, .. } | settlement::Instruction::Limit { by: member, .. } => {
            scope.covers(Actor::Institution(member))
        }
        _ => named(&InstructionFields::from(instruction)).into_iter().any(|actor| scope.covers(actor)),
    }
}

fn postings(receipt: &Receipt) -> &[Posting] {
    match &receipt.outcome {
        Outcome::Applied { postings } => postings,
        Outcome::Refused(_) => &[],
    }
}

/// The accounts and institutions in the JSON form of an instruction or event, so that a new family needs no code here.
fn named(form: &impl Serialize) -> BTreeSet<Actor> {
    fn collect(field: &str, value: &Value, found: &mut BTreeSet<Actor>) {
        match value {
            _ if TEXT_FIELDS.contains(&field) => {}
            Value::String(text) => found.extend(
                parse_actor(text)
                    .ok()
                    .filter(|actor| matches!(actor, Actor::Account(_)) || INSTITUTION_FIELDS.contains(&field)),
            ),
            Value::Array(items) => items.iter().for_each(|item| collect(field, item, found)),
            Value::Object(fields) => fields.iter().for_each(|(field, value)| collect(field, value, found)),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
    let mut found = BTreeSet::new();
    collect("", &serde_json::to_value(form).unwrap_or_default(), &mut found);
    found
}

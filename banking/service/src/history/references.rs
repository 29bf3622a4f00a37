//! The references that a payment inherits: from the object that it pays, or from the payment that it gives back.
//!
//! - they are those of the instruction that created the object, so they never change;
//! - a state entry is a shortcut, and is used only if it is that same object: a later one may have its key;
//! - an approved request executes as a transaction with the approved instructions, and needs no case of its own.

use super::bookings::Posted;
use super::content::BatchReader;
use crate::Service;
use crate::history::outcome::postings_of;
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Mutex, PoisonError};
use syndic_types::account::AccountId;
use syndic_types::families::declared::Referenced;
use syndic_types::families::{agreement, card, contract, hold};
use syndic_types::hash::Digest;
use syndic_types::instruction::{FamilyInstruction, Instruction, PaymentId};
use syndic_types::numbers::Height;
use syndic_types::payment_record::{Leg, References};
use syndic_types::receipt::{EventKind, Outcome, Place, Posting, Receipt};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{Shown, ShownCode};

/// Through how many returns of returns an end-to-end id is followed.
const RETURNS_MAX: usize = 8;
/// How many entries of an account's history are fetched at a time.
const HISTORY_STEP: usize = 64;
/// About 3 MB. A full cache is emptied.
const ENDED_TERMS_MAX: usize = 10_000;

/// The results of searches for deleted agreements and contracts, each of which may have paid many times. They are kept by id
/// and by the node's first block, since a backfill may add what a search missed.
#[derive(Default)]
pub(crate) struct EndedTerms(Mutex<BTreeMap<(Digest, Height), Option<References>>>);

/// What an instruction inherits from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Object(Referenced),
    Redemption(ShownCode),
}

/// A search met a transaction that it could not read.
struct Unreadable;

impl Source {
    /// The references, if this instruction is the one that creates the source.
    fn created_by(self, id: PaymentId, instruction: &Instruction) -> Option<References> {
        let (object, reference, text) = match instruction {
            Instruction::RequestCreate(own) => (Referenced::Request(id), own.reference.as_str(), own.note.as_str()),
            Instruction::OfferCreate(own) => (Referenced::Offer(id), "", own.note.as_str()),
            Instruction::GiftCreate(own) => (Referenced::Gift(own.key), "", own.note.as_str()),
            Instruction::Hold(own) => {
                let hold::Action::Reserve { terms, .. } = &own.action else { return None };
                (Referenced::Hold(own.hold.key()), own.hold.reference.as_str(), terms.remittance.as_str())
            }
            Instruction::Agreement(own) => {
                let agreement::Instruction::Sign { terms, .. } = &**own else { return None };
                (Referenced::Agreement(terms.id()), terms.reference.as_str(), terms.title.as_str())
            }
            Instruction::Contract(own) => {
                let contract::Instruction::Sign { terms, .. } = &**own else { return None };
                (Referenced::Contract(terms.id()), terms.reference.as_str(), terms.title.as_str())
            }
            _ => {
                if let FamilyInstruction::Card(card::Instruction::Issue { card, sale, .. }) = instruction.family() {
                    return (self == Self::Object(Referenced::Gift(*card))).then(|| texts("", sale.as_str()));
                }
                let (_, sale) = redeemed_by(instruction).filter(|(code, _)| self == Self::Redemption(*code))?;
                let mut references = texts(sale, "");
                references.original = Some(id);
                return Some(references);
            }
        };
        (self == Self::Object(object)).then(|| texts(reference, text))
    }

    /// The same for the last of a transaction's instructions that creates it.
    fn created_in(self, receipt: &Receipt, instructions: &[Instruction]) -> Option<References> {
        instructions.iter().enumerate().rev().find_map(|(index, each)| {
            self.created_by(
                PaymentId { transaction: receipt.transaction, instruction: u8::try_from(index).ok()? },
                each,
            )
        })
    }

    /// Whether a transaction may have created it, so that its batch is worth reading.
    fn may_be_in(self, receipt: &Receipt) -> bool {
        let mut events = receipt.events.iter().map(|event| &event.kind);
        match self {
            _ if matches!(receipt.outcome, Outcome::Refused(_)) => false,
            Self::Object(Referenced::Hold(key)) => {
                events.any(|kind| matches!(kind, EventKind::Hold(event) if event.hold.key() == key))
            }
            Self::Object(Referenced::Agreement(_)) => events.any(|kind| matches!(kind, EventKind::Agreement(_))),
            Self::Object(Referenced::Contract(_)) => events.any(|kind| matches!(kind, EventKind::Contract(_))),
            _ => true,
        }
    }
}

/// The code and the sale number of the redemption that an instruction makes.
pub fn redeemed_by(instruction: &Instruction) -> Option<(ShownCode, &str)> {
    match (instruction, instruction.family()) {
        (Instruction::VoucherAccept { code, sale, .. }, _)
        | (_, FamilyInstruction::Card(card::Instruction::Pay { code, sale, .. })) => Some((*code, sale.as_str())),
        _ => None,
    }
}

fn texts(end_to_end_id: &str, remittance: &str) -> References {
    let given = |text: &str| (!text.is_empty()).then(|| text.to_owned());
    let mut references = References::default();
    references.end_to_end_id = given(end_to_end_id);
    references.remittance = given(remittance);
    references
}

impl Posted<'_> {
    /// The references of an instruction's payments. None if this node has neither the entry nor the creating transaction of the
    /// object that it pays.
    pub(crate) fn references(&self, index: u8) -> Option<References> {
        self.references_within(index, RETURNS_MAX)
    }

    fn references_within(&self, index: u8, returns_left: usize) -> Option<References> {
        let instruction = self.instructions?.get(usize::from(index))?;
        if let (Instruction::VoucherReverse { code }, _)
        | (_, FamilyInstruction::Card(card::Instruction::Refund { code, .. })) = (instruction, instruction.family())
        {
            return self.search(index, Source::Redemption(*code)).ok().flatten().or_else(|| self.stored_sale(*code));
        }
        let mut lacks_entry = false;
        let mut references = References::of(instruction, &mut |key| {
            let entry = self.state.0(&key).filter(|entry| self.is_same_object(entry));
            lacks_entry = entry.is_none();
            entry
        });
        if lacks_entry {
            return self.of_deleted(index, instruction.purpose()?.referenced?);
        }
        if let (None, Some(original), Some(left)) =
            (&references.end_to_end_id, references.original, returns_left.checked_sub(1))
        {
            references.end_to_end_id = self.service.returned_id(instruction, original, left);
        }
        Some(references)
    }

    /// The keys of holds and gifts can be used again. The others are instruction ids, or hashes of the terms.
    fn is_same_object(&self, entry: &StateValue) -> bool {
        match entry {
            StateValue::Hold(state) => {
                matches!(&**state, hold::State::Hold(hold) if hold.created <= self.block.timestamp)
            }
            StateValue::Card(state) => state.paper().is_some_and(|paper| paper.created <= self.block.timestamp),
            StateValue::Gift(gift) => gift.created <= self.block.timestamp,
            _ => true,
        }
    }

    /// The sale number of a reversed redemption. Its entry does not name the payment.
    fn stored_sale(&self, code: ShownCode) -> Option<References> {
        let StateValue::Shown(state) = self.state.0(&StateKey::Shown(code))? else { return None };
        let (Shown::Redeemed(redemption) | Shown::Reversed(redemption)) = &state.shown else { return None };
        (redemption.at <= self.block.timestamp).then(|| texts(redemption.sale.as_str(), ""))
    }

    fn of_deleted(&self, index: u8, object: Referenced) -> Option<References> {
        let source = Source::Object(object);
        match object {
            Referenced::Request(id) | Referenced::Offer(id) => {
                let mut batches = BatchReader::new(self.service);
                source.created_by(id, batches.instructions(&id.transaction)?.get(usize::from(id.instruction))?)
            }
            // A direct credit can also send back a refund, which was never a deposit.
            Referenced::Deposit(_) => Some(References::of(self.instructions?.get(usize::from(index))?, &mut |_| None)),
            Referenced::Hold(_) | Referenced::Gift(_) => self.search(index, source).ok()?,
            Referenced::Agreement(id) | Referenced::Contract(id) => {
                let key = (id, self.service.heights_kept().ok()?.start);
                let lock = || self.service.ended_terms.0.lock().unwrap_or_else(PoisonError::into_inner);
                if let Some(known) = lock().get(&key) {
                    return known.clone();
                }
                let found = self.search(index, source).ok()?;
                let mut cache = lock();
                if cache.len() >= ENDED_TERMS_MAX {
                    cache.clear();
                }
                cache.insert(key, found.clone());
                found
            }
        }
    }

    /// Finds the last creation of a source before an instruction. It reads the histories of the payment's two accounts
    /// backwards and in turns, so its cost is set by what the quieter one did during the source's life.
    fn search(&self, index: u8, source: Source) -> Result<Option<References>, Unreadable> {
        let own = self.instructions.and_then(|all| all.get(..=usize::from(index))).unwrap_or_default();
        if let Some(found) = source.created_in(self.receipt, own) {
            return Ok(Some(found));
        }
        let service = self.service;
        let leg = Leg::all_of(&postings_at(self.receipt, index)).pop().ok_or(Unreadable)?;
        let paid = service.locate(&self.receipt.transaction).ok().flatten().ok_or(Unreadable)?;
        let first = service.heights_kept().map_err(|_| Unreadable)?.start;
        // A claimant's history lacks the gift, and may have an earlier one with the same key.
        let payee = leg.to.filter(|_| !matches!(source, Source::Object(Referenced::Gift(_))));
        let start = |account| Backwards { account, before: paid.height.saturating_add(1), places: VecDeque::new() };
        let mut histories: VecDeque<_> = leg.from.into_iter().chain(payee).map(|each| (start(each), None)).collect();
        let mut batches = BatchReader::new(service);
        while let Some((mut history, mut block)) = histories.pop_front() {
            let Some((height, position)) = history.pop(service)?.filter(|(height, _)| *height >= first) else {
                continue;
            };
            if (height, position) < (paid.height, paid.position) {
                let executed = service.executed_after(&mut block, height).map_err(|_| Unreadable)?;
                let receipt = executed.receipt(position).map_err(|_| Unreadable)?;
                if source.may_be_in(receipt) {
                    let instructions = batches.instructions(&receipt.transaction).ok_or(Unreadable)?;
                    if let Some(found) = source.created_in(receipt, instructions) {
                        return Ok(Some(found));
                    }
                }
            }
            histories.push_back((history, block));
        }
        Ok(None)
    }
}

fn postings_at(receipt: &Receipt, index: u8) -> Vec<Posting> {
    postings_of(receipt).iter().filter(|posting| posting.instruction == index).copied().collect()
}

/// An account's history, newest first.
struct Backwards {
    account: AccountId,
    before: Height,
    places: VecDeque<(Height, u32)>,
}

impl Backwards {
    fn pop(&mut self, service: &Service) -> Result<Option<(Height, u32)>, Unreadable> {
        if self.places.is_empty() {
            let places = service.shared.store.history(&self.account, Some(self.before), HISTORY_STEP);
            self.places = places.map_err(|_| Unreadable)?.into();
            self.before = self.places.back().map_or(self.before, |(height, _)| *height);
        }
        Ok(self.places.pop_front())
    }
}

impl Service {
    /// The end-to-end id of the payment that an instruction gives back.
    fn returned_id(&self, reversal: &Instruction, original: PaymentId, returns_left: usize) -> Option<String> {
        let at = self.locate(&original.transaction).ok()??;
        let mut batches = BatchReader::new(self);
        let instructions: &[Instruction] = &batches.transaction(&original.transaction, &at)?.content.instructions;
        let executed = self.executed_block(at.height).ok()?;
        let receipt = executed.receipt(at.position).ok()?;
        // The ledger does not check which payment a return names, and a stranger must not learn that payment's id.
        if let Instruction::PaymentReturn(own) = reversal {
            let postings = postings_at(receipt, original.instruction);
            let is_party = |account| postings.iter().any(|posting| posting.place == Place::Account(account));
            if !is_party(own.original.payer) || !is_party(own.original.payee) {
                return None;
            }
        }
        self.posted(&executed.block, receipt, Some(instructions), |posted| {
            posted.references_within(original.instruction, returns_left)?.end_to_end_id
        })
    }
}

//! Everything that outlives a gateway: the shared ledger, both banks' books, time and randomness.

use super::model::Model;
use crate::books::Outcome;
use crate::shared::{Change, Ending, Submitted};
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::interbank::{Line, LineKind, Party, Uetr};
use syndic_client::sealing::Opener;
use syndic_ledger::Sandbox;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::{sealed, settlement};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{self, EventKind, Receipt};
use syndic_types::transaction::TransactionId;

pub(super) const AB: usize = 0;
pub(super) const CD: usize = 1;
/// A bank without books of its own.
pub(super) const EF: usize = 2;
pub(super) const CHAIN: ChainId = ChainId(Digest::ZERO);
/// Each bank's opening balance, and its credit line with the other.
pub(super) const FUNDS: u64 = 10_000;

pub(super) const SETTLEMENT: u64 = 9000;
/// An account of the shared ledger at each bank.
pub(super) const SHOP: u64 = 4001;
/// One at CD whose number is also among that bank's private numbers.
pub(super) const AMBIGUOUS: u64 = 3001;
/// A payee who can be paid, and whose name is Bob Smith.
pub(super) const OPEN: u64 = 2002;
pub(super) const CLOSED: u64 = 2003;
/// A payee whose account is closed between the acceptance and the credit.
pub(super) const CLOSING: u64 = 2004;
/// A payee whom the payer's bank screens out.
pub(super) const LISTED_BY_SENDER: u64 = 2005;
/// A payee whom the payee's own bank screens out.
pub(super) const LISTED_BY_RECEIVER: u64 = 2006;
/// Payees whose payments one bank's screening holds, and one about whom the sender's gives no valid decision.
pub(super) const HELD_BY_SENDER: u64 = 2107;
pub(super) const HELD_BY_RECEIVER: u64 = 2108;
pub(super) const UNDECIDED: u64 = 2109;
/// A payer who pays by file.
pub(super) const EMPLOYER: u64 = 1900;

pub(super) fn code(bank: usize) -> InstitutionCode {
    ["AB", "CD", "EF"][bank].parse().unwrap()
}

pub(super) fn account(bank: usize, number: u64) -> AccountId {
    AccountId { institution: code(bank), number: number.into() }
}

pub(super) fn currency() -> AssetCode {
    "EUR".parse().unwrap()
}

pub(super) fn sealing_key(bank: usize) -> Opener {
    Opener::derive(&[bank as u8; 32])
}

#[derive(Clone)]
pub(super) struct World {
    random: blake3::OutputReader,
    pub(super) ledger: Sandbox,
    /// The events of each applied transaction. Block `n` is at index `n - 1`.
    pub(super) blocks: Vec<Vec<Change>>,
    pub(super) transactions: BTreeMap<TransactionId, Vec<Instruction>>,
    /// Submissions whose sender got no answer: when each is executed, and until when it is valid.
    pub(super) delayed: Vec<(Timestamp, Timestamp, Vec<Instruction>)>,
    pub(super) books: [Model; 2],
    /// The chance of each kind of fault, in thousandths.
    pub(super) fault_rate: usize,
    /// While this holds, the shared ledger executes nothing.
    pub(super) is_halted: bool,
    pub(super) is_screening_down: bool,
    now: Timestamp,
    payments: u64,
}

impl World {
    pub(super) fn new(seed: u64) -> Self {
        let (now, currency) = (Timestamp::new(1_800_000_000_000), currency());
        let mut accounts = BTreeSet::from([account(AB, SETTLEMENT), account(CD, SETTLEMENT), account(CD, AMBIGUOUS)]);
        accounts.extend([AB, CD, EF].map(|bank| account(bank, SHOP)));
        let mut world = Self {
            random: blake3::Hasher::new().update(&seed.to_le_bytes()).finalize_xof(),
            ledger: Sandbox::new(now, &accounts, &[], &BTreeMap::from([(currency, 2)]), Amount::new(FUNDS)),
            blocks: Vec::new(),
            transactions: BTreeMap::new(),
            delayed: Vec::new(),
            books: Default::default(),
            fault_rate: 0,
            is_halted: false,
            is_screening_down: false,
            now,
            payments: 0,
        };
        world.apply(settlement::Instruction::Open { currency, anchor: now, interval: 60 * 60 * 1000 });
        for bank in [AB, CD] {
            world.apply(settlement::Instruction::Join { currency, account: account(bank, SETTLEMENT) });
            let (key, auditor) = (sealing_key(bank).public(), Some(sealing_key(2).public()));
            world.apply(sealed::Instruction::Register { institution: code(bank), key, auditor });
        }
        for (by, counterparty) in [(code(AB), code(CD)), (code(CD), code(AB))] {
            let credit_line = Amount::new(FUNDS);
            world.apply(settlement::Instruction::Limit { currency, by, counterparty, net_debit: None, credit_line });
        }
        world
    }

    pub(super) const fn now(&self) -> Timestamp {
        self.now
    }

    pub(super) fn below(&mut self, bound: usize) -> usize {
        let mut bytes = [0; 4];
        self.random.fill(&mut bytes);
        u32::from_le_bytes(bytes) as usize % bound
    }

    pub(super) fn is_unlucky(&mut self) -> bool {
        self.fault_rate > 0 && self.below(1000) < self.fault_rate
    }

    /// Lets time pass, in which bundles expire and delayed submissions arrive.
    pub(super) fn pass(&mut self, milliseconds: u64) {
        self.now = self.now.saturating_add(milliseconds);
        let now = self.now;
        if self.is_halted || now.since(self.ledger.now()) < 50 {
            return;
        }
        for (time, receipt) in self.ledger.advance(now).unwrap() {
            self.record(&receipt, time);
        }
        for (due, valid_until, instructions) in std::mem::take(&mut self.delayed) {
            if now < due {
                self.delayed.push((due, valid_until, instructions));
            } else if now < valid_until {
                self.execute(instructions);
            }
        }
    }

    pub(super) fn apply(&mut self, instruction: impl Into<Instruction>) {
        assert_eq!(self.execute(vec![instruction.into()]), Submitted::Applied);
    }

    pub(super) fn execute(&mut self, instructions: Vec<Instruction>) -> Submitted {
        let receipt = self.ledger.run(instructions.clone()).unwrap();
        if let receipt::Outcome::Refused(refusal) = &receipt.outcome {
            return Submitted::Refused { code: refusal.reason.code().to_owned(), message: format!("{refusal:?}") };
        }
        self.transactions.insert(receipt.transaction, instructions);
        self.record(&receipt, self.ledger.now());
        Submitted::Applied
    }

    fn record(&mut self, receipt: &Receipt, time: Timestamp) {
        let (mut of_bundles, mut of_accounts) = (Vec::new(), Vec::new());
        for event in receipt.events.iter() {
            if let EventKind::Interbank(own) = &event.kind {
                of_bundles.push((event.instruction, own.clone()));
            } else if let EventKind::Direct(own) = &event.kind {
                of_accounts.push((event.instruction, own.clone()));
            }
        }
        self.blocks.push(Change::all_of(receipt.transaction, time, of_bundles, &of_accounts));
    }

    pub(super) fn pay(&mut self, bank: usize, payer: u64, payee: u64, amount: u64) -> Uetr {
        self.payments += 1;
        let uetr = Uetr::derive(CHAIN, &self.payments.to_le_bytes());
        let (payer, payee) = (Party::new(account(bank, payer), "Alice"), Party::new(account(1 - bank, payee), "Bob"));
        self.books[bank].enqueue(Line::new(uetr, LineKind::Payment, Amount::new(amount), payer, payee), self.now);
        uetr
    }

    /// The amounts and endings of a bank's closed bundles, by the shared ledger's events.
    pub(super) fn closings(&self, bank: usize) -> Vec<(u64, Ending)> {
        let closings = self.blocks.iter().flatten().filter_map(|change| match change {
            Change::Closed(own) if own.is_from(code(bank)) => Some((own.settled.get(), own.ending.clone())),
            _ => None,
        });
        closings.collect()
    }

    pub(super) fn paid_by(&self, bank: usize) -> u64 {
        self.closings(bank).iter().map(|(amount, _)| amount).sum()
    }

    /// Whether every payment has an outcome, and the receivers have credited at least as many as settled.
    pub(super) fn is_settled(&self) -> bool {
        [AB, CD].into_iter().all(|bank| {
            let books = &self.books[bank];
            let settled = || books.decided.values().filter(|(outcome, _)| *outcome == Outcome::Settled).count();
            books.decided.len() == books.payments.len() && self.books[1 - bank].credit_count() >= settled()
        })
    }
}

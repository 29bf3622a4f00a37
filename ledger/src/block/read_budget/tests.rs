use super::*;
use crate::block::garbage_collection;
use crate::execute;
use crate::execution::expiry;
use crate::state::StateRead;
use crate::{Effects, SkipReason, genesis_state, testing};
use std::cell::Cell;
use syndic_types::account::AccountId;
use syndic_types::auction::{Auction, AuctionKind, AuctionState, SEALED_BIDS_MAX, SealedBid};
use syndic_types::batch::{Batch, BatchContent, CheckedBatch};
use syndic_types::block::Block;
use syndic_types::codec::{List, Version};
use syndic_types::genesis::{Genesis, Parameters};
use syndic_types::governance::ProposalNumber;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::{PaymentId, Requirement};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::offer::Leg;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::signature::Signature;
use syndic_types::state::EndingKey;
use syndic_types::transaction::{INSTRUCTIONS_MAX, SignedTransaction, TransactionId};

const ENDINGS_PER_BLOCK_MAX: u32 = ProtocolConfig::ALL[0].expiries_per_block_max;
const BLOCK_BYTES_MAX: u64 = ProtocolConfig::ALL[0].read_budget_bytes;

/// A state with many auctions, which counts the bytes that are read of it.
struct Prepared {
    genesis: Genesis,
    values: BTreeMap<StateKey, StateValue>,
    read: Cell<u64>,
}

impl StateRead for Prepared {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        let value = self.values.get(key);
        self.read.set(self.read.get() + value.map_or(0, codec::encoded_length) as u64);
        Ok(value.cloned())
    }

    fn entries(&self) -> u64 {
        self.values.len() as u64
    }

    fn is_executed(&self, _: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }
}

fn account(number: u64) -> AccountId {
    AccountId { institution: "YZ".parse().unwrap(), number: number.into() }
}

fn id(number: u64) -> PaymentId {
    PaymentId { transaction: TransactionId(hash::hash(Context::Document, &number.to_le_bytes())), instruction: 0 }
}

fn settle(number: u64) -> Instruction {
    Instruction::AuctionSettle { auction: id(number) }
}

impl Prepared {
    /// So many settled auctions, each with so many sealed bids.
    fn with(auctions: u64, bids: usize) -> Self {
        let mut genesis = testing::genesis();
        genesis.parameters.ids_per_institution_max = Parameters::DEFAULT.ids_per_institution_max;
        let (at, one) = (genesis.created, Amount::new(1));
        let leg = |asset: &str| Leg { asset: asset.parse().unwrap(), amount: one };
        let kind = AuctionKind::Sealed { deposit: one, reveal_until: at, is_second_price: false };
        let note = "".parse().unwrap();
        let auction = Auction { from: account(1), lot: leg("PTS"), least: leg("CZK"), kind, until: at, note };
        let bid = |by| SealedBid { by: account(by), seal: Digest::ZERO, at, revealed: None };
        let sealed = List::try_from((2..).map(bid).take(bids).collect::<Vec<_>>()).unwrap();
        let state =
            AuctionState { version: Version, auction, created: at, until: at, best: None, sealed, is_settled: true };
        let mut values = genesis_state(&genesis);
        let value = StateValue::Auction(Box::new(state));
        values.extend((0..auctions).map(|number| (StateKey::Auction(id(number)), value.clone())));
        Self { genesis, values, read: Cell::new(0) }
    }

    fn auction_bytes(&self) -> u64 {
        codec::encoded_length(&self.values[&StateKey::Auction(id(0))]) as u64
    }

    /// Executes one block: a batch for each author, a transaction for each list of instructions.
    fn execute(&self, batches: &[(&str, Vec<Vec<Instruction>>)]) -> Effects {
        let first = Block::genesis(self.genesis.chain(), self.genesis.created);
        let (chain, epoch, created) = (first.chain, first.epoch, first.timestamp.saturating_add(1));
        let mut references = (0u128..).map(u128::to_le_bytes);
        let mut signed = |instructions: &Vec<Instruction>| SignedTransaction {
            content: Transaction {
                version: Version,
                chain,
                valid_until: created.saturating_add(1),
                reference: references.next().unwrap(),
                signers: List::new(),
                instructions: List::try_from(instructions.clone()).unwrap(),
            },
            signatures: List::new(),
        };
        let checked = |(author, transactions): &(&str, Vec<Vec<Instruction>>)| {
            let transactions: Vec<_> = transactions.iter().map(&mut signed).collect();
            let ids = transactions.iter().map(|signed| signed.content.id()).collect();
            let (author, transactions) = (author.parse().unwrap(), List::try_from(transactions).unwrap());
            let content = BatchContent { version: Version, chain, epoch, author, created, sequence: 0, transactions };
            let digest = content.digest();
            CheckedBatch { digest, ids, batch: Batch { content, signature: Signature::Ed25519([0; 64]) }, bytes: 0 }
        };
        let batches: Vec<CheckedBatch> = batches.iter().map(checked).collect();
        let block = Block {
            height: first.height.next().unwrap(),
            parent: first.digest(),
            timestamp: created,
            batches: List::try_from(batches.iter().map(|batch| batch.digest).collect::<Vec<_>>()).unwrap(),
            ..first
        };
        execute(self, &block, self.genesis.parameters.protocol, &batches.iter().collect::<Vec<_>>()).unwrap()
    }
}

/// Batch and place of all that was passed over, which was for want of room in the block.
fn passed_over(effects: &Effects) -> Vec<(u16, u16)> {
    assert!(effects.skipped.iter().all(|skipped| skipped.reason == SkipReason::BlockFull));
    effects.skipped.iter().map(|skipped| (skipped.batch, skipped.place)).collect()
}

#[test]
fn a_block_reads_a_bounded_part_of_the_long_auctions_that_one_member_names() {
    let prepared = Prepared::with(40 * INSTRUCTIONS_MAX as u64, SEALED_BIDS_MAX);
    let all: Vec<Instruction> = (0..40 * INSTRUCTIONS_MAX as u64).map(settle).collect();
    let effects = prepared.execute(&[("YZ", all.chunks(INSTRUCTIONS_MAX).map(<[_]>::to_vec).collect())]);
    let each = INSTRUCTIONS_MAX as u64 * prepared.auction_bytes();
    assert!(40 * each > 5 * BLOCK_BYTES_MAX);
    assert_eq!(effects.receipts.len() as u64, BLOCK_BYTES_MAX.div_ceil(each));
    assert_eq!(effects.receipts.len() + passed_over(&effects).len(), 40);
    assert!(prepared.read.get() < BLOCK_BYTES_MAX + each + 1024, "{} bytes were read", prepared.read.get());
}

#[test]
fn only_what_names_another_entry_in_the_same_members_batches_waits() {
    let prepared = Prepared::with(1_000, SEALED_BIDS_MAX);
    let room = BLOCK_BYTES_MAX.div_ceil(prepared.auction_bytes());
    let require = Instruction::Require(Requirement::AccountActive { account: account(1) });
    let vote = Instruction::Vote { by: "YZ".parse().unwrap(), proposal: ProposalNumber(1), approves: true };
    let later = vec![
        vec![settle(room)],
        vec![require.clone()],
        vec![settle(0)],
        vec![vote.clone()],
        vec![vote, require.clone()],
        vec![require, settle(room)],
    ];
    let effects = prepared.execute(&[
        ("YZ", (0..room).map(|number| vec![settle(number)]).collect()),
        ("BK", vec![vec![settle(room + 1)]]),
        ("YZ", later),
    ]);
    assert_eq!(passed_over(&effects), [(2, 0), (2, 4), (2, 5)]);
}

#[test]
fn an_entry_counts_once_however_often_it_is_named() {
    let again = vec![vec![settle(0); INSTRUCTIONS_MAX]; 100];
    let long = Prepared::with(2, SEALED_BIDS_MAX).execute(&[("YZ", again), ("YZ", vec![vec![settle(1)]])]);
    assert_eq!((long.receipts.len(), passed_over(&long)), (101, Vec::new()));
}

#[test]
fn shorter_entries_count_with_their_bytes_too() {
    let prepared = Prepared::with(100 * INSTRUCTIONS_MAX as u64, 15);
    let all: Vec<Instruction> = (0..100 * INSTRUCTIONS_MAX as u64).map(settle).collect();
    let effects = prepared.execute(&[("YZ", all.chunks(INSTRUCTIONS_MAX).map(<[_]>::to_vec).collect())]);
    let executed = BLOCK_BYTES_MAX.div_ceil(INSTRUCTIONS_MAX as u64 * prepared.auction_bytes()) as usize;
    assert_eq!((effects.receipts.len(), passed_over(&effects).len()), (executed, 100 - executed));
}

#[test]
fn a_block_clears_away_fewer_of_what_is_long() {
    let mut prepared = Prepared::with(2_000, SEALED_BIDS_MAX);
    let ended = prepared.genesis.created;
    let mut overlay = Overlay::new(&prepared);
    overlay.begin();
    (0..2_000).for_each(|number| expiry::note(&mut overlay, ended, EndingKey::Auction(id(number))).unwrap());
    let noted = overlay.into_changes();
    prepared.values.extend(noted.into_iter().map(|(key, value)| (key, value.unwrap())));
    let mut overlay = Overlay::new(&prepared);
    overlay.begin();
    garbage_collection::clear(
        &mut overlay,
        expiry::hour_of(ended),
        ended.saturating_add(60 * 60 * 1000),
        ProtocolConfig::for_version(1),
    )
    .unwrap();
    let cleared = overlay.into_changes().keys().filter(|key| matches!(key, StateKey::Auction(_))).count() as u64;
    // One of the budget goes to the hour itself.
    assert_eq!(cleared, u64::from(ENDINGS_PER_BLOCK_MAX - 1).div_ceil(1 + prepared.auction_bytes() / 1024));
}

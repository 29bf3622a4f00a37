//! Blocks of signed transfers, verified, executed and stored as a node does it.

use crate::accounts::{ASSET, Accounts};
use crate::cases::ACCOUNTS;
use crate::ceiling::claim;
use std::path::Path;
use std::time::Instant;
use syndic_client::submission::build;
use syndic_ledger::{Effects, StateRead};
use syndic_storage::{ChainStore, Commit, PendingState};
use syndic_types::batch::{Batch, BatchContent, CheckedBatch};
use syndic_types::block::Block;
use syndic_types::codec::{List, Version};
use syndic_types::genesis::{ChainId, Genesis, PROTOCOL_NEWEST};
use syndic_types::hash::{Context, Digest, hash};
use syndic_types::instruction::{Instruction, Order, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Epoch, Timestamp, View};
use syndic_types::receipt::Outcome;
use syndic_types::signature::{SecretKey, verify_bulk};
use syndic_types::transaction::SignedTransaction;

const BLOCK_TRANSFERS: u32 = 1000;
/// The chain's time between two blocks, and the validity of a transfer, in milliseconds.
const BLOCK_TIME: u64 = 100;
const VALIDITY: u64 = 120_000;

/// A kind of transfers. Without signatures, only execution and storage are measured.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Load {
    Signed,
    Unsigned,
    /// Unsigned, with order ids.
    Orders,
}

pub(super) struct Node {
    pub(super) store: ChainStore,
    chain: ChainId,
    accounts: Accounts,
    keys: Vec<SecretKey>,
}

impl Node {
    pub(super) fn open(directory: &Path, genesis: &Genesis, accounts: u32) -> Self {
        let (store, accounts) = (ChainStore::open(directory, genesis).unwrap().0, Accounts::of(genesis, accounts));
        Self { store, chain: genesis.chain(), keys: (0..ACCOUNTS).map(|place| accounts.key(place)).collect(), accounts }
    }

    pub(super) fn empty_block(&self) {
        let block = self.block_after(&self.last_block(), &[]);
        let executed = self.store.with_state(|state| execute(state, &block, &[]));
        self.commit(&block, &executed.0);
    }

    /// Makes transfers between random accounts, which another thread prepares meanwhile; gives their rate.
    pub(super) fn pay(&self, count: u32, load: Load) -> f64 {
        let (head, blocks, begun) = (self.store.head(), count.div_ceil(BLOCK_TRANSFERS), Instant::now());
        std::thread::scope(|scope| {
            let (prepared, batches) = std::sync::mpsc::sync_channel(4);
            scope.spawn(move || {
                for number in 0..u64::from(blocks) {
                    let created = head.timestamp.saturating_add(number * BLOCK_TIME);
                    prepared.send(self.batch(head.height.get() + number, created, load)).unwrap();
                }
            });
            let (mut parent, mut pending): (_, Option<(Effects, u64)>) = (self.last_block(), None);
            for batch in batches {
                let block = self.block_after(&parent, &[&batch]);
                let executed = std::thread::scope(|scope| {
                    pending.as_ref().map(|(effects, _)| scope.spawn(|| self.commit(&parent, effects)));
                    if load == Load::Signed {
                        let transfers = batch.batch.content.transactions.iter().zip(&batch.ids);
                        verify_bulk(&transfers.map(|(signed, id)| claim(signed, &id.0)).collect::<Vec<_>>()).unwrap();
                    }
                    match &pending {
                        Some(pending) => execute(&PendingState::new(&self.store, pending), &block, &[&batch]),
                        None => self.store.with_state(|state| execute(state, &block, &[&batch])),
                    }
                });
                (parent, pending) = (block, Some(executed));
            }
            pending.iter().for_each(|(effects, _)| self.commit(&parent, effects));
        });
        f64::from(blocks * BLOCK_TRANSFERS) / begun.elapsed().as_secs_f64()
    }

    fn batch(&self, sequence: u64, created: Timestamp, load: Load) -> CheckedBatch {
        let numbers = (0..BLOCK_TRANSFERS).map(|place| sequence * u64::from(BLOCK_TRANSFERS) + u64::from(place));
        let transactions: Vec<_> = numbers.map(|number| self.transfer(number, created, load)).collect();
        let ids = transactions.iter().map(|signed| signed.content.id()).collect();
        let (author, transactions) = (self.accounts.id(0).institution, List::try_from(transactions).unwrap());
        let (chain, epoch) = (self.chain, Epoch::ZERO);
        let content = BatchContent { version: Version, chain, epoch, author, created, sequence, transactions };
        let digest = content.digest();
        let signature = self.keys.first().unwrap().sign_digest(&digest);
        CheckedBatch { digest, ids, batch: Batch { content, signature }, bytes: 0 }
    }

    fn transfer(&self, number: u64, now: Timestamp, load: Load) -> SignedTransaction {
        let [a, b, c, d, e, f, g, h, ..] = *hash(Context::Document, &number.to_be_bytes()).as_bytes();
        let payer = u32::from_be_bytes([a, b, c, d]) % self.accounts.count;
        let payee = payer + 1 + u32::from_be_bytes([e, f, g, h]) % (self.accounts.count - 1);
        let transfer = Instruction::Transfer(Transfer {
            from: self.accounts.id(payer),
            to: self.accounts.id(payee),
            asset: ASSET.parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(1)),
            order: (load == Load::Orders)
                .then(|| Order { run: "scale".parse().unwrap(), id: number.to_string().parse().unwrap() }),
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        });
        let (key, reference) = (self.keys.get((payer % ACCOUNTS) as usize).unwrap(), u128::from(number).to_be_bytes());
        let content = build(self.chain, vec![transfer], &[key.public()], reference, now.saturating_add(VALIDITY));
        match load {
            Load::Signed => content.unwrap().sign(std::slice::from_ref(key)),
            Load::Unsigned | Load::Orders => SignedTransaction { content: content.unwrap(), signatures: List::new() },
        }
    }

    fn last_block(&self) -> Block {
        self.store.block(self.store.head().height).unwrap().unwrap()
    }

    fn block_after(&self, parent: &Block, batches: &[&CheckedBatch]) -> Block {
        let height = parent.height.next().unwrap();
        Block {
            version: Version,
            chain: self.chain,
            epoch: Epoch::ZERO,
            view: View::new(height.get()),
            height,
            parent: parent.digest(),
            timestamp: parent.timestamp.saturating_add(BLOCK_TIME),
            batches: List::try_from(batches.iter().map(|batch| batch.digest).collect::<Vec<_>>()).unwrap(),
            reveal: Digest::ZERO,
        }
    }

    fn commit(&self, block: &Block, effects: &Effects) {
        self.store.commit(&Commit { block, finalization: None, effects }).unwrap();
    }
}

fn execute(state: &impl StateRead, block: &Block, batches: &[&CheckedBatch]) -> (Effects, u64) {
    let (effects, entries) = syndic_ledger::execute_counting(state, block, PROTOCOL_NEWEST, batches).unwrap();
    let applied = effects.receipts.iter().filter(|receipt| matches!(receipt.outcome, Outcome::Applied { .. }));
    assert_eq!(applied.count(), batches.len() * BLOCK_TRANSFERS as usize, "a transfer was refused or skipped");
    (effects, entries)
}

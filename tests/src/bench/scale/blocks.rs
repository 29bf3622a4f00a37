//! Blocks of signed transfers, verified, executed and stored as a node does it.

use crate::bench::accounts::{ASSET, Accounts};
use crate::bench::cases::ACCOUNTS;
use crate::bench::ceiling::claim;
use std::path::Path;
use std::time::Instant;
use syndic_client::submission::build;
use syndic_storage::{ChainStore, Commit};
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
        self.block(&[]);
    }

    /// Makes transfers between random accounts, which another thread signs meanwhile; gives their rate.
    pub(super) fn pay(&self, count: u32, with_orders: bool) -> f64 {
        let (head, blocks, begun) = (self.store.head(), count.div_ceil(BLOCK_TRANSFERS), Instant::now());
        std::thread::scope(|scope| {
            let (signed, batches) = std::sync::mpsc::sync_channel(4);
            scope.spawn(move || {
                for number in 0..u64::from(blocks) {
                    let created = head.timestamp.saturating_add(number * BLOCK_TIME);
                    signed.send(self.batch(head.height.get() + number, created, with_orders)).unwrap();
                }
            });
            for batch in batches {
                let transfers = batch.batch.content.transactions.iter().zip(&batch.ids);
                verify_bulk(&transfers.map(|(signed, id)| claim(signed, &id.0)).collect::<Vec<_>>()).unwrap();
                self.block(&[&batch]);
            }
        });
        f64::from(blocks * BLOCK_TRANSFERS) / begun.elapsed().as_secs_f64()
    }

    fn batch(&self, sequence: u64, created: Timestamp, with_orders: bool) -> CheckedBatch {
        let numbers = (0..BLOCK_TRANSFERS).map(|place| sequence * u64::from(BLOCK_TRANSFERS) + u64::from(place));
        let transactions: Vec<_> = numbers.map(|number| self.transfer(number, created, with_orders)).collect();
        let ids = transactions.iter().map(|signed| signed.content.id()).collect();
        let (author, transactions) = (self.accounts.id(0).institution, List::try_from(transactions).unwrap());
        let (chain, epoch) = (self.chain, Epoch::ZERO);
        let content = BatchContent { version: Version, chain, epoch, author, created, sequence, transactions };
        let digest = content.digest();
        let signature = self.keys.first().unwrap().sign_digest(&digest);
        CheckedBatch { digest, ids, batch: Batch { content, signature }, bytes: 0 }
    }

    fn transfer(&self, number: u64, now: Timestamp, with_order: bool) -> SignedTransaction {
        let [a, b, c, d, e, f, g, h, ..] = *hash(Context::Document, &number.to_be_bytes()).as_bytes();
        let payer = u32::from_be_bytes([a, b, c, d]) % self.accounts.count;
        let payee = payer + 1 + u32::from_be_bytes([e, f, g, h]) % (self.accounts.count - 1);
        let transfer = Instruction::Transfer(Transfer {
            from: self.accounts.id(payer),
            to: self.accounts.id(payee),
            asset: ASSET.parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(1)),
            order: with_order.then(|| Order { run: "scale".parse().unwrap(), id: number.to_string().parse().unwrap() }),
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        });
        let (key, reference) = (self.keys.get((payer % ACCOUNTS) as usize).unwrap(), u128::from(number).to_be_bytes());
        let content = build(self.chain, vec![transfer], &[key.public()], reference, now.saturating_add(VALIDITY));
        content.unwrap().sign(std::slice::from_ref(key))
    }

    fn block(&self, batches: &[&CheckedBatch]) {
        let head = self.store.head();
        let height = head.height.next().unwrap();
        let block = Block {
            version: Version,
            chain: self.chain,
            epoch: Epoch::ZERO,
            view: View::new(height.get()),
            height,
            parent: head.block,
            timestamp: head.timestamp.saturating_add(BLOCK_TIME),
            batches: List::try_from(batches.iter().map(|batch| batch.digest).collect::<Vec<_>>()).unwrap(),
            reveal: Digest::ZERO,
        };
        let effects = self.store.with_state(|state| syndic_ledger::execute(state, &block, PROTOCOL_NEWEST, batches));
        let effects = effects.unwrap();
        let applied = effects.receipts.iter().filter(|receipt| matches!(receipt.outcome, Outcome::Applied { .. }));
        assert_eq!(applied.count(), batches.len() * BLOCK_TRANSFERS as usize, "a transfer was refused or skipped");
        self.store.commit(&Commit { block: &block, finalization: None, effects: &effects }).unwrap();
    }
}

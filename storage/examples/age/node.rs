//! The three stores of a node, and days of payments through them.

use crate::fixture::{self, CREATED, account, code, key};
use crate::meters::{self, Traffic};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use syndic_storage::{BatchStore, ChainStore, STATE_CACHE_BYTES, SearchIndex, StorageError, Term};
use syndic_types::batch::BatchContent;
use syndic_types::calendar::DAY;
use syndic_types::codec::{Encode, List, Version};
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency;
use syndic_types::genesis::{ChainId, Genesis};
use syndic_types::hash::{Context, hash_of};
use syndic_types::instruction::{Actor, Instruction, Order};
use syndic_types::numbers::{Epoch, Height, Timestamp};
use syndic_types::receipt::Outcome;
use syndic_types::transaction::{Transaction, TransactionId};
use syndic_types::validator_set::ValidatorSetContent;

const DAILY_PAYMENTS: u64 = 2_000 * 86_400;
const ACCOUNTS: u64 = 50_000_000;
/// `key_cache` as `syndic genesis size` gives it for these payments, and its default.
pub(crate) const SIZED_KEY_CACHE: u64 = DAILY_PAYMENTS * 600 * 2;
pub(crate) const DEFAULT_KEY_CACHE: u64 = 256 * 1024 * 1024;
/// The payments of a block before it is divided like a buffer: five seconds of them.
const BLOCK_PAYMENTS: u64 = 10_000;
const BATCH_PAYMENTS_MAX: u64 = 800;
/// The search index is written after so many blocks.
const INDEXED_AT_ONCE: u64 = 4;
/// Small files are merged after so many blocks: ten minutes of them.
const MERGING_BLOCKS: u64 = 120;

/// By how much everything is smaller than in production.
#[derive(Clone, Copy)]
pub(crate) struct Size {
    pub(crate) divisor: u64,
    pub(crate) buffer_divisor: u64,
    /// Whether the payments have dated keys instead of order keys.
    pub(crate) is_dated: bool,
}

impl Size {
    /// The accounts that pay each other. The idle ones follow them.
    pub(crate) fn accounts(self) -> u64 {
        (ACCOUNTS / self.divisor).max(2)
    }

    fn block_payments(self) -> u64 {
        (BLOCK_PAYMENTS / self.buffer_divisor).min(BATCH_PAYMENTS_MAX).min(DAILY_PAYMENTS / self.divisor)
    }

    pub(crate) fn daily_blocks(self) -> u64 {
        DAILY_PAYMENTS / self.divisor / self.block_payments()
    }

    pub(crate) fn daily_payments(self) -> u64 {
        self.daily_blocks() * self.block_payments()
    }
}

/// What some blocks took.
#[derive(Default)]
pub(crate) struct Spent {
    pub(crate) payments: u64,
    /// The CPU seconds of the payers, which are no cost of the node.
    pub(crate) signing: f64,
    pub(crate) execution_reads: f64,
    pub(crate) longest_commit: Duration,
}

pub(crate) struct Node {
    pub(crate) directory: PathBuf,
    pub(crate) size: Size,
    pub(crate) id: ChainId,
    genesis: Genesis,
    pub(crate) chain: ChainStore,
    pub(crate) batches: BatchStore,
    search: SearchIndex,
}

/// The idle accounts, which are paid on day [`IDLE_DAY`] only.
pub(crate) const IDLE_ACCOUNTS: u64 = 100;
const IDLE_DAY: u64 = 7;

fn term(of: impl Encode) -> Term {
    *hash_of(Context::Name, &of).as_bytes().first_chunk().unwrap()
}

impl Node {
    pub(crate) fn open(directory: &Path, size: Size) -> Self {
        let genesis = fixture::genesis(size.accounts() + IDLE_ACCOUNTS);
        let (id, cache) = (genesis.chain(), STATE_CACHE_BYTES / size.buffer_divisor as usize);
        let found = || Ok::<_, StorageError>(genesis.clone());
        let (chain, _) = ChainStore::open_with_cache(directory, id, cache, found).unwrap();
        chain.set_key_cache((SIZED_KEY_CACHE / size.divisor) as usize);
        let (batches, search) = (BatchStore::open(directory, id).unwrap(), SearchIndex::open(directory, id).unwrap());
        Self { directory: directory.to_owned(), size, id, genesis, chain, batches, search }
    }

    /// The days that have ended.
    pub(crate) fn age(&self) -> u64 {
        self.chain.head().height.get() / self.size.daily_blocks()
    }

    fn time_of(&self, height: u64) -> Timestamp {
        CREATED.saturating_add(height * DAY / self.size.daily_blocks())
    }

    /// The payer and the payee of a payment.
    fn parties(&self, number: u64) -> (u64, u64) {
        let (random, accounts) = (u64::from_be_bytes(*term(number).first_chunk().unwrap()), self.size.accounts());
        let (payer, step) = (random % accounts, 1 + (random >> 32) % (accounts - 1));
        let is_idle = number / self.size.daily_payments() == IDLE_DAY && number.is_multiple_of(2);
        (payer + 1, if is_idle { accounts + 1 + number / 2 % IDLE_ACCOUNTS } else { (payer + step) % accounts + 1 })
    }

    fn payment(&self, number: u64) -> Transaction {
        let ((payer, payee), time) = (self.parties(number), self.time_of(number / self.size.block_payments() + 1));
        let mut content = fixture::unsigned_transfer(self.id, payer, payee, time, number);
        let mut instructions = content.instructions.into_vec();
        if self.size.is_dated {
            let (by, key) = (Actor::Account(account(payer)), number.to_string().parse().unwrap());
            instructions.push(idempotency::Instruction::ClaimDated { by, date: KeyDate::of(time), key }.into());
        } else if let [Instruction::Transfer(transfer)] = instructions.as_mut_slice() {
            transfer.order = Some(Order { run: "age".parse().unwrap(), id: number.to_string().parse().unwrap() });
        }
        content.instructions = List::try_from(instructions).unwrap();
        content
    }

    pub(crate) fn id_of(&self, number: u64) -> TransactionId {
        self.payment(number).id()
    }

    /// Stands in for the API's search terms of a transfer with an order id, of which two are unique.
    fn terms(&self, number: u64) -> [Term; 6] {
        let (payer, payee) = self.parties(number);
        let parties = (account(payer), account(payee));
        [
            term((0u8, number)),
            term((1u8, parties)),
            term(2u8),
            term((3u8, parties, number)),
            term((4u8, parties)),
            term((5u8, payer)),
        ]
    }

    /// Verifies, stores, executes and commits the next block, and does the background work that is due.
    pub(crate) fn add_block(&self, spent: &mut Spent) {
        let (height, count) = (self.chain.head().height.get() + 1, self.size.block_payments());
        let numbers = |height: u64| (height - 1) * count..height * count;
        let (time, before, payer) = (self.time_of(height), meters::cpu_seconds("thread-self"), [key(1)]);
        let signed: Vec<_> = numbers(height).map(|number| self.payment(number).sign(&payer)).collect();
        spent.signing += meters::cpu_seconds("thread-self") - before;
        let content = BatchContent {
            version: Version,
            chain: self.id,
            epoch: Epoch::ZERO,
            author: code(0),
            created: time,
            sequence: height,
            transactions: List::try_from(signed).unwrap(),
        };
        let batch = content.sign(&key(20)).verify(self.id, |_| Some(key(20).public())).unwrap();
        self.batches.put_all(&[&batch]).unwrap();
        let (executed, traffic) = Traffic::of(|| fixture::block_at(&self.chain, &self.genesis, &[&batch], time));
        let is_applied = |outcome: &Outcome| matches!(outcome, Outcome::Applied { .. });
        assert_eq!(executed.effects.receipts.iter().filter(|each| is_applied(&each.outcome)).count() as u64, count);
        let begun = Instant::now();
        self.chain.commit(&executed.commit()).unwrap();
        spent.longest_commit = spent.longest_commit.max(begun.elapsed());
        spent.execution_reads += traffic.reads;
        spent.payments += count;
        if height.is_multiple_of(INDEXED_AT_ONCE) {
            let places = (height + 1 - INDEXED_AT_ONCE..=height)
                .flat_map(|at| numbers(at).zip(0..).map(move |(number, place)| (number, Height::new(at), place)));
            let terms = places.flat_map(|(number, at, place)| self.terms(number).map(|term| (term, at, place)));
            self.search.add_blocks(Height::new(height), executed.block.digest(), terms.collect(), &[]).unwrap();
        }
        if height.is_multiple_of(self.size.daily_blocks()) {
            self.end_epoch(height);
        }
        if height.is_multiple_of(MERGING_BLOCKS) {
            self.chain.merge_small_files(&self.batches, || true).unwrap();
        }
    }

    /// Pruning stops at the end of an epoch. Here, one lasts a day.
    fn end_epoch(&self, height: u64) {
        let mut next = syndic_consensus::election::genesis_terms(&self.genesis).unwrap();
        next.validators = ValidatorSetContent { epoch: Epoch::new(self.age()), ..next.validators };
        next.after = Height::new(height);
        self.chain.save_epoch(&next).unwrap();
    }

    pub(crate) fn run_until(&self, age: u64) -> Spent {
        let mut spent = Spent::default();
        while self.age() < age {
            self.add_block(&mut spent);
        }
        spent
    }

    /// Prunes the oldest day that is left.
    pub(crate) fn prune_a_day(&self) {
        let begins = self.chain.origin().unwrap().map_or(CREATED, |origin| origin.timestamp);
        let keep = self.chain.head().timestamp.since(begins) - DAY - DAY / 2;
        let pruned = self.chain.prune(&self.batches, keep, || true).unwrap().unwrap();
        assert!(pruned.blocks <= self.size.daily_blocks());
        self.search.prune(pruned.height).unwrap();
    }
}

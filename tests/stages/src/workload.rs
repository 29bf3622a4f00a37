//! The genesis and the signed batches that the benchmark runs.

use clap::ValueEnum;
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::batch::{Batch, BatchContent};
use syndic_types::codec::{self, List, Version};
use syndic_types::families::idempotency;
use syndic_types::families::payout::{self, CHUNK_LINES, Chunk, Header, Line, Mode, PayoutId, Step};
use syndic_types::genesis::{ChainId, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction, Order, PaymentId, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Epoch, Timestamp, Weight};
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};
use syndic_types::signature::SecretKey;
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};

const START: Timestamp = Timestamp::new(1_795_564_800_000);
const END: Timestamp = START.saturating_add(3_000_000);
pub(crate) const BLOCK_PAYMENTS: u64 = 1000;
const BATCH_TRANSACTIONS: usize = 250;
/// Accounts share this many keys at most: few enough to derive quickly, and too many for the cache of public keys.
const KEYS: u64 = 50_000;
/// A prime, so that all accounts get their turn.
const STRIDE: u64 = 2_654_435_761;

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Payment {
    /// A signed transfer
    Transfer,
    /// The same with an idempotency key
    Keyed,
    /// The same with a dated key, from protocol 7 on
    Dated,
    /// A line of one payer's file
    Line,
}

impl Payment {
    pub(crate) fn name(self) -> String {
        format!("{self:?}").to_lowercase()
    }
}

pub(crate) struct Workload {
    accounts: u64,
    keys: Vec<SecretKey>,
    pub(crate) chain: ChainId,
    pub(crate) protocol: u32,
    payments: u64,
}

fn key(number: u64) -> SecretKey {
    SecretKey::from_seed([number.to_le_bytes(); 4].as_flattened().try_into().unwrap())
}

pub(crate) fn node_key() -> SecretKey {
    key(u64::MAX)
}

fn bank() -> InstitutionCode {
    "YZ".parse().unwrap()
}

fn asset() -> AssetCode {
    "CZK".parse().unwrap()
}

fn account(number: u64) -> AccountId {
    AccountId { institution: bank(), number: (1_000_000 + number).into() }
}

pub(crate) fn list<T, const MAX: usize>(items: impl IntoIterator<Item = T>) -> List<T, MAX> {
    Vec::from_iter(items).try_into().unwrap()
}

impl Workload {
    pub(crate) fn new(accounts: u64, protocol: u32) -> (Self, Genesis) {
        let keys: Vec<_> = (0..accounts.min(KEYS)).map(key).collect();
        let genesis = Genesis {
            version: Version,
            name: "stages".parse().unwrap(),
            created: START,
            parameters: Parameters { protocol, ..Parameters::DEFAULT },
            institutions: list([GenesisInstitution {
                code: bank(),
                name: "bank".parse().unwrap(),
                operator: KeySet::single(node_key().public()),
                node_key: None,
                candidate: None,
                stake: Weight::new(1),
                approvals: List::new(),
            }]),
            assets: list([GenesisAsset {
                asset: asset(),
                issuer: bank(),
                kind: AssetKind::Currency,
                decimals: 2,
                name: "koruna".parse().unwrap(),
                supply_max: None,
                powers: Powers { freeze: Power::Never },
            }]),
            accounts: list((0..accounts).map(|number| GenesisAccount {
                account: account(number),
                keys: KeySet::single(keys.get((number % KEYS) as usize).unwrap().public()),
                label: "member".parse().unwrap(),
                holdings: list([(asset(), Amount::new(1_000_000_000))]),
            })),
        };
        (Self { accounts, keys, chain: genesis.chain(), protocol, payments: 0 }, genesis)
    }

    /// The encoded batches of a block that opens a file's payout, if any, and those of the block that pays.
    pub(crate) fn next_blocks(&mut self, payment: Payment) -> (Vec<Vec<u8>>, Vec<Vec<u8>>) {
        let first = self.payments;
        self.payments += BLOCK_PAYMENTS;
        if payment == Payment::Line {
            let (open, chunks) = self.file(first);
            return (self.batches(first, &[open]), self.batches(first + 1, &chunks));
        }
        let transfers = (first..self.payments).map(|number| self.transfer(number, payment));
        (Vec::new(), self.batches(first, &Vec::from_iter(transfers)))
    }

    fn batches(&self, first: u64, transactions: &[SignedTransaction]) -> Vec<Vec<u8>> {
        let batch = |(sequence, transactions): (u64, &[SignedTransaction])| {
            let content = BatchContent {
                version: Version,
                chain: self.chain,
                epoch: Epoch::ZERO,
                author: bank(),
                created: START,
                sequence,
                transactions: list(transactions.to_vec()),
            };
            codec::encode(&Batch { signature: node_key().sign_digest(&content.digest()), content })
        };
        (first..).zip(transactions.chunks(BATCH_TRANSACTIONS)).map(batch).collect()
    }

    fn transfer(&self, number: u64, payment: Payment) -> SignedTransaction {
        let payer = number * STRIDE % self.accounts;
        let transfer = Instruction::Transfer(Transfer {
            from: account(payer),
            to: account((payer + 1) % self.accounts),
            asset: asset(),
            amount: TransferAmount::Exact(Amount::new(1 + number % 5000)),
            order: None,
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        });
        let claim = (payment != Payment::Transfer).then(|| {
            let (by, key) = (Actor::Account(account(payer)), format!("{number:036}").parse().unwrap());
            // Decoded from its tag and fields, because earlier releases lack the variant.
            let dated =
                |key| codec::decode(&codec::encode(&(1u8, by, (START.get() / 86_400_000) as u16, key)), 256).unwrap();
            let claim =
                if payment == Payment::Dated { dated(key) } else { idempotency::Instruction::Claim { by, key } };
            Instruction::Idempotency(Box::new(claim))
        });
        self.signed(payer, number, claim.into_iter().chain([transfer]))
    }

    /// A payout and its chunks.
    fn file(&self, first: u64) -> (SignedTransaction, Vec<SignedTransaction>) {
        let (payer, salt, run) = (account(0), [7; 16], "2026-11");
        let lines = Vec::from_iter((first..first + BLOCK_PAYMENTS).map(|number| Line {
            payer,
            payee: account(1 + number * STRIDE % (self.accounts - 1)),
            asset: asset(),
            amount: Amount::new(100),
            order: Order { run: run.parse().unwrap(), id: number.to_string().parse().unwrap() },
            end_to_end_id: None,
            remittance: None,
        }));
        let root = |(index, lines): (u32, &[Line])| receipts_root(&payout::leaves(&salt, index, lines.iter()));
        let roots: Vec<_> = (0..).zip(lines.chunks(CHUNK_LINES)).map(root).collect();
        let header = Header {
            payer,
            run: run.parse().unwrap(),
            root: receipts_root(&roots),
            salt,
            count: BLOCK_PAYMENTS as u32,
            totals: list([(asset(), Amount::new(100 * BLOCK_PAYMENTS))]),
            from: START,
            until: END,
            mode: Mode::LineByLine,
        };
        let wrap = |own| Instruction::Payout(Box::new(own));
        let open = self.signed(0, first, [wrap(payout::Instruction::Open(header))]);
        let payout = PayoutId { payer, opened: PaymentId { transaction: open.content.id(), instruction: 0 } };
        let chunks = ReceiptPath::all(&roots).into_iter().zip(lines.chunks(CHUNK_LINES)).map(|(path, lines)| {
            let chunk = payout::Instruction::Chunk(Chunk { payout, path, step: Step::Pay });
            self.signed(
                0,
                first,
                [chunk].into_iter().chain(lines.iter().cloned().map(payout::Instruction::Line)).map(wrap),
            )
        });
        (open, chunks.collect())
    }

    fn signed(
        &self,
        payer: u64,
        number: u64,
        instructions: impl IntoIterator<Item = Instruction>,
    ) -> SignedTransaction {
        let keys = std::slice::from_ref(self.keys.get((payer % KEYS) as usize).unwrap());
        let transaction = Transaction {
            version: Version,
            chain: self.chain,
            valid_until: END,
            reference: u128::from(number).to_le_bytes(),
            signers: signers_of(keys),
            instructions: list(instructions),
        };
        transaction.sign(keys)
    }
}

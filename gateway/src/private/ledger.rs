//! What the books need from a private ledger. Its nodes provide it; in the tests, the ledger's rules run in memory.

use crate::fault::Fault;
use async_trait::async_trait;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::account::AccountStatus;
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::families::notice::NoticePage;
pub(super) use syndic_client::api::gateway::fact;
use syndic_client::api::payment_details::DetailedPayment;
use syndic_client::api::payment_record::PaymentPage;
use syndic_client::api::request::RequestStatus;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::directory::{Directory, Home, NumberRange};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, DocumentHash, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{SignedTransaction, TransactionId};

#[async_trait]
pub(super) trait Ledger: Send + Sync {
    /// The key that signs.
    fn key(&self) -> PublicKey;

    /// The present time.
    fn now(&self) -> Timestamp;

    async fn chain(&self) -> Result<ChainId, Fault>;

    /// How long the ledger remembers an idempotency key, in milliseconds.
    async fn retention(&self) -> Result<u64, Fault>;

    /// The newest block of some node, which may be lagging.
    async fn tip(&self) -> Result<Block, Fault>;

    /// A block; none if the node that was asked has not reached it.
    async fn block(&self, height: u64) -> Result<Option<Block>, Fault>;

    /// The newest attested block after the genesis.
    async fn attested(&self) -> Result<Option<Block>, Fault>;

    /// Waits up to a second for a later block.
    async fn await_block_after(&self, height: u64);

    /// From now on, the methods below answer only from a state that includes this block.
    fn require_height(&self, height: u64);

    /// The greatest height that was required. Reading accounts and applying a transaction raise it to their height.
    fn required_height(&self) -> u64;

    /// A page of `GET /v1/payments`, which no scope has narrowed.
    async fn payments(&self, query: &BookingsQuery) -> Result<PaymentPage, Fault>;

    /// A page of `GET /v1/notices`, likewise.
    async fn notices(&self, query: &BookingsQuery) -> Result<NoticePage, Fault>;

    /// A request for a payment.
    async fn request(&self, id: PaymentId) -> Result<Option<RequestFacts>, Fault>;

    /// Submits a transaction that a customer's key has signed. One that has certainly expired is refused with `expired`.
    async fn relay(&self, signed: &SignedTransaction) -> Result<Verdict, Fault>;

    /// Whether the protocol in force lets a payment have details.
    async fn has_details(&self) -> Result<bool, Fault>;

    /// Those of some payments that have details.
    async fn details(&self, payments: &[PaymentId]) -> Result<Vec<DetailedPayment>, Fault>;

    /// Where each of some applied transactions is.
    async fn locate(&self, transactions: &[TransactionId]) -> Result<BTreeMap<TransactionId, Location>, Fault>;

    /// Those of some accounts that exist, with their holding of an asset.
    async fn accounts(
        &self,
        accounts: &[AccountId],
        asset: Option<AssetCode>,
    ) -> Result<BTreeMap<AccountId, AccountFacts>, Fault>;

    /// The ledger's copy of the bank directory, and the numbers of its own bank.
    async fn directory(&self, bank: InstitutionCode) -> Result<(Directory, Option<Home>), Fault>;

    /// Those of some accounts whose given IBAN is the alias of another account at their bank.
    async fn contested(&self, ibans: &[(AccountId, String)]) -> Result<BTreeSet<AccountId>, Fault>;

    /// For each id, the customer who had it on the shared ledger, or who has the IBAN from which it is derived.
    async fn holders(&self, ids: &[AccountId]) -> Result<Vec<Option<AccountId>>, Fault>;

    /// A bank's first account in a range, open or closed, in the newest state.
    async fn first_account(&self, bank: InstitutionCode, range: NumberRange) -> Result<Option<AccountId>, Fault>;

    /// The time and the topic of a record.
    async fn record(&self, author: Actor, document: DocumentHash) -> Result<Option<(Timestamp, String)>, Fault>;

    /// The transaction that made a record.
    async fn recorded_in(&self, author: Actor, document: DocumentHash) -> Result<Option<TransactionId>, Fault>;

    /// For each of an account's idempotency keys, the transaction that claimed it.
    async fn claims(&self, owner: AccountId, keys: &[String]) -> Result<Vec<Option<TransactionId>>, Fault>;

    /// Signs and submits transactions, and returns a verdict on each.
    async fn submit(&self, transactions: Vec<Vec<Instruction>>) -> Result<Vec<Verdict>, Fault>;
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Block {
    pub(super) height: u64,
    pub(super) digest: Digest,
    pub(super) time: Timestamp,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Location {
    pub(super) height: u64,
    /// The transaction's index in its block.
    pub(super) position: u32,
    pub(super) block: Digest,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct AccountFacts {
    pub(super) label: String,
    pub(super) status: AccountStatus,
    /// Whether a freeze of the account or of the holding stops credits.
    pub(super) is_blocked: bool,
    pub(super) available: u64,
}

#[derive(Debug, Clone)]
pub(super) struct RequestFacts {
    pub(super) to: AccountId,
    pub(super) from: Option<AccountId>,
    pub(super) asset: AssetCode,
    pub(super) amount: Option<Amount>,
    pub(super) status: RequestStatus,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Verdict {
    /// It was applied, with its location if the answer gave one.
    Applied(TransactionId, Option<Location>),
    /// This earlier transaction claimed its idempotency key.
    Claimed(TransactionId),
    /// It was refused, by the ledger or in a dry run.
    Refused { code: String, message: String },
}

impl Verdict {
    /// The verdict for a refusal, which may name an earlier transaction.
    pub(super) fn of_refusal(refusal: syndic_client::api::refusal::Refusal) -> Self {
        let is_claimed = matches!(refusal.code.as_str(), "idempotency_key_repeated" | "idempotency_key_conflict");
        match refusal.payment_transaction.and_then(|id| id.parse().ok()).filter(|_| is_claimed) {
            Some(first) => Self::Claimed(first),
            None => Self::Refused { code: refusal.code, message: refusal.message },
        }
    }
}

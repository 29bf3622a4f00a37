//! The facts that rules ask for. A source shows only what its caller may read, and refuses the rest as a node does.

use crate::assets::Decimals;
use crate::stakes::StakeChange;
use async_trait::async_trait;
use syndic_api_schema::account::{AccountsAnswer, AccountsRequest};
use syndic_api_schema::approval_request::ApprovalPage;
use syndic_api_schema::bank_records::{BankCase, BankCasePage, CasesQuery};
use syndic_api_schema::booking::{BookingPage, BookingsQuery};
use syndic_api_schema::catalogue::VoucherCard;
use syndic_api_schema::coverage::MissingHistory;
use syndic_api_schema::families::approvals::ApprovalsQuery;
use syndic_api_schema::families::direct::views::{DepositAddress, DepositAddressQuery};
use syndic_api_schema::families::direct::views::{DepositPage, DepositsQuery};
use syndic_api_schema::families::direct::views::{DepositStatus, DirectInstructions};
use syndic_api_schema::families::directory::BankList;
use syndic_api_schema::families::entitlement::{ClaimPage, ClaimsQuery};
use syndic_api_schema::families::key_recovery::KeyRecovery;
use syndic_api_schema::families::mandate::{MandatePage, MandatesQuery};
use syndic_api_schema::families::notice::NoticePage;
use syndic_api_schema::families::payout::stored::{StoredFilePage, StoredFilesQuery};
use syndic_api_schema::families::restricted_key::{RestrictedKeyPage, RestrictedKeysQuery};
use syndic_api_schema::families::settlement::views::Clearing;
use syndic_api_schema::families::standing_order::{StandingOrderPage, StandingOrdersQuery};
use syndic_api_schema::gateway::{GatewayInfo, OutboundId, OutboundPayment};
use syndic_api_schema::open_item::{OpenItemPage, OpenItemsQuery};
use syndic_api_schema::order::{OrderQuery, OrderState};
use syndic_api_schema::outstanding::{OutstandingPage, OutstandingQuery};
use syndic_api_schema::payment_check::{PayerQuery, PayerState};
use syndic_api_schema::payment_record::PaymentPage;
use syndic_api_schema::payment_status::TrackedPayment;
use syndic_api_schema::payment_status::{PaymentStatusRequest, TrackedPaymentPage};
use syndic_api_schema::problem::{Problem, ProblemKind};
use syndic_api_schema::voucher::Voucher;
use syndic_types::account::AccountId;
use syndic_types::families::{direct, idempotency};
use syndic_types::genesis::ChainId;
use syndic_types::identity::Identity;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::signature::PublicKey;
use syndic_types::transaction::TransactionId;

/// Why a rule could not decide.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The node refused a read.
    #[error("{}", .0.detail)]
    Refused(Box<Problem>),
    /// No node answered. The source knows the type of the cause.
    #[error("{0}")]
    NoAnswer(Box<dyn std::error::Error + Send + Sync>),
    #[error("the node's answer is invalid: {0}")]
    Invalid(String),
    #[error("this node lacks part of the history")]
    MissingHistory,
    #[error("this is not a private ledger")]
    NotPrivate,
    #[error("cannot read collection {0}")]
    HiddenCollection(OutboundId),
}

impl Error {
    /// Whether the node refuses a read for good: the caller may not make it, or the node cannot serve it.
    pub fn is_lasting(&self) -> bool {
        let Self::Refused(problem) = self else { return false };
        !matches!(problem.code, ProblemKind::NotReady | ProblemKind::TryLater | ProblemKind::Failed)
    }

    /// The HTTP status of a refused read.
    pub fn status(&self) -> Option<u16> {
        if let Self::Refused(problem) = self { Some(problem.status) } else { None }
    }
}

pub type Result<T> = std::result::Result<T, Error>;

/// An answer, or none if its subject does not exist, or the node is of a release without the route.
pub(crate) fn found<T>(answer: Result<T>) -> Result<Option<T>> {
    match answer {
        Err(error) if error.status() == Some(404) => Ok(None),
        answer => answer.map(Some),
    }
}

/// The same, and none if the caller may not read it.
pub(crate) fn visible<T>(answer: Result<T>) -> Result<Option<T>> {
    match answer {
        Err(error) if error.status() == Some(403) => Ok(None),
        answer => found(answer),
    }
}

/// The ledger as of its newest block.
#[derive(Debug, Clone, Copy)]
pub struct Head {
    pub chain: ChainId,
    /// The block's time, in milliseconds since 1970.
    pub time: u64,
    /// The protocol in force.
    pub protocol: u32,
    /// False if the node is behind the network.
    pub is_current: bool,
}

/// Each method that takes a query answers as the route of that query does, with one page.
#[async_trait]
pub trait Source: Send + Sync {
    async fn head(&self) -> Result<Head>;
    /// The gap in the node's history that ends with a block.
    fn missing_history(&self, through: u64) -> MissingHistory;
    async fn decimals(&self) -> Result<Decimals>;
    async fn banks(&self) -> Result<BankList>;
    /// None on the shared ledger.
    async fn gateway(&self) -> Result<Option<GatewayInfo>>;
    async fn deposit(&self, id: PaymentId) -> Result<DepositStatus>;
    /// The direct payments of an applied transaction, each with its index.
    async fn direct_instructions(&self, id: TransactionId) -> Result<Vec<(u8, direct::Instruction)>>;
    /// The recalls of a direct credit, oldest first.
    async fn direct_recalls(&self, id: PaymentId) -> Result<DirectInstructions>;
    /// Why a private ledger's node would not queue these instructions, if it would not.
    async fn admission_refusal(&self, instructions: &[Instruction], signers: &[PublicKey]) -> Result<Option<String>>;
    /// An account's available units of an asset.
    async fn available(&self, account: AccountId, asset: &str) -> Result<u64>;
    /// The case that a payment opened.
    async fn case(&self, id: PaymentId) -> Result<BankCase>;
    async fn cases(&self, query: CasesQuery) -> Result<BankCasePage>;
    async fn clearings(&self) -> Result<Vec<Clearing>>;
    /// The transaction that has used an idempotency key.
    async fn first_use(&self, claim: &idempotency::Instruction) -> Result<Option<TransactionId>>;
    /// What the proposal that an instruction makes or votes on would do to the stakes; none if the source cannot tell.
    async fn stake_change(&self, instruction: &Instruction) -> Result<Option<StakeChange>>;
    /// On the shared ledger, whether an id can only be in its bank's own books.
    async fn is_in_books(&self, account: AccountId) -> Result<bool>;
    /// The identity of each payment, where it has one and the source knows it.
    async fn identities(&self, payments: &[TrackedPayment]) -> Result<Vec<Option<Claimed>>>;
    async fn mandates(&self, query: MandatesQuery) -> Result<MandatePage>;
    async fn restricted_keys(&self, query: RestrictedKeysQuery) -> Result<RestrictedKeyPage>;
    async fn vouchers(&self) -> Result<Vec<Voucher>>;
    /// The cards of the vouchers that an offer or an auction gives, for a buyer.
    async fn vouchers_on_sale(&self, sale: PaymentId, buyer: AccountId) -> Result<Vec<VoucherCard>>;
    async fn key_recovery(&self, account: AccountId) -> Result<KeyRecovery>;
    /// The state of each order key, in order. The keys of collections belong to their creditors.
    async fn order_states(&self, orders: &[OrderQuery], are_collections: bool) -> Result<Vec<OrderState>>;
    async fn outbound(&self, id: OutboundId) -> Result<OutboundPayment>;
    async fn payers(&self, payers: &[PayerQuery]) -> Result<Vec<PayerState>>;
    async fn accounts(&self, query: AccountsRequest) -> Result<AccountsAnswer>;
    async fn approvals(&self, query: ApprovalsQuery) -> Result<ApprovalPage>;
    async fn bookings(&self, query: BookingsQuery) -> Result<BookingPage>;
    async fn claims(&self, query: ClaimsQuery) -> Result<ClaimPage>;
    async fn deposits(&self, query: DepositsQuery) -> Result<DepositPage>;
    async fn deposit_address(&self, query: DepositAddressQuery) -> Result<DepositAddress>;
    async fn notices(&self, query: BookingsQuery) -> Result<NoticePage>;
    async fn open_items(&self, query: OpenItemsQuery) -> Result<OpenItemPage>;
    async fn outstanding(&self, query: OutstandingQuery) -> Result<OutstandingPage>;
    async fn payments(&self, query: BookingsQuery) -> Result<PaymentPage>;
    async fn payment_statuses(&self, query: PaymentStatusRequest) -> Result<TrackedPaymentPage>;
    async fn refused_payments(&self, query: BookingsQuery) -> Result<TrackedPaymentPage>;
    async fn returned_payments(&self, query: BookingsQuery) -> Result<TrackedPaymentPage>;
    async fn standing_orders(&self, query: StandingOrdersQuery) -> Result<StandingOrderPage>;
    async fn stored_files(&self, query: StoredFilesQuery) -> Result<StoredFilePage>;
}

/// Reads all pages of a list, and gives their items: `all_pages!(source.claims(query).claims)`.
macro_rules! all_pages {
    ($source:ident.$read:ident($query:expr).$items:ident) => {
        async {
            let mut query = $query;
            let mut items = Vec::new();
            loop {
                let page = $source.$read(query.clone()).await?;
                items.extend(page.$items);
                if page.next.is_none() {
                    return $crate::source::Result::Ok(items);
                }
                if page.next == query.after {
                    return Err($crate::source::Error::Invalid("a list does not advance".to_owned()));
                }
                query.after = page.next;
            }
        }
        .await
    };
}
pub(crate) use all_pages;

/// The identity that a payment has claimed, or was to claim.
#[derive(Debug, Clone, Copy)]
pub struct Claimed {
    pub identity: Identity,
    /// Whether another payment has claimed it; after a debit, its next attempt.
    pub is_paid_again: bool,
    /// Whether such a payment waits.
    pub waits_again: bool,
}

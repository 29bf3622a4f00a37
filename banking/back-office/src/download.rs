//! The facts that the rules need, downloaded from a node: for one that is too old to apply a rule itself.

use crate::coverage;
use crate::search_index::when_indexed;
use async_trait::async_trait;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::time::Duration;
use syndic_client::api::account::{AccountsAnswer, AccountsRequest};
use syndic_client::api::approval_request::ApprovalPage;
use syndic_client::api::asset::AssetKind;
use syndic_client::api::bank_records::{BankCase, BankCasePage, CASES, CasesQuery};
use syndic_client::api::booking::{BOOKINGS, BookingPage, BookingsQuery};
use syndic_client::api::catalogue::VoucherCard;
use syndic_client::api::coverage::MissingHistory;
use syndic_client::api::families::approvals::{APPROVALS, ApprovalsQuery};
use syndic_client::api::families::direct::views::{DEPOSIT, DIRECT_RECALLS, DepositStatus, DirectInstructions};
use syndic_client::api::families::direct::views::{DEPOSIT_ADDRESS, DepositAddress, DepositAddressQuery};
use syndic_client::api::families::direct::views::{DEPOSITS, DepositPage, DepositsQuery};
use syndic_client::api::families::directory::BankList;
use syndic_client::api::families::entitlement::{CLAIMS, ClaimPage, ClaimsQuery};
use syndic_client::api::families::key_recovery::{KEY_RECOVERY, KeyRecovery};
use syndic_client::api::families::mandate::{MANDATES, MandatePage, MandatesQuery};
use syndic_client::api::families::notice::{NOTICES, NoticePage};
use syndic_client::api::families::payout::stored::{STORED_FILES, StoredFilePage, StoredFilesQuery};
use syndic_client::api::families::restricted_key::{RESTRICTED_KEYS, RestrictedKeyPage, RestrictedKeysQuery};
use syndic_client::api::families::settlement::views::{Clearing, SETTLEMENT, SettlementQuery};
use syndic_client::api::families::standing_order::{STANDING_ORDERS, StandingOrderPage, StandingOrdersQuery};
use syndic_client::api::gateway::{GatewayInfo, OutboundId, OutboundPayment};
use syndic_client::api::location::{AccountLocation, LOCATION};
use syndic_client::api::open_item::{OPEN_ITEMS, OpenItemPage, OpenItemsQuery};
use syndic_client::api::order::{OrderQuery, OrderState};
use syndic_client::api::outstanding::{OUTSTANDING_PAYMENTS, OutstandingPage, OutstandingQuery};
use syndic_client::api::payment_check::{PayerQuery, PayerState};
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage};
use syndic_client::api::payment_status::TrackedPayment;
use syndic_client::api::payment_status::{PAYMENT_STATUSES, PaymentStatusRequest, TrackedPaymentPage};
use syndic_client::api::payment_status::{REFUSED_PAYMENTS, RETURNED_PAYMENTS};
use syndic_client::api::prepare::PrepareRequest;
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::routes::{ACCOUNTS_QUERY, path};
use syndic_client::api::text::AssetText;
use syndic_client::api::voucher::Voucher;
use syndic_client::client::{Client, ClientError};
use syndic_client::tasks::keys::{first_use, order_states};
use syndic_rules::assets::Decimals;
use syndic_rules::source::Claimed;
use syndic_rules::source::{Error, Head, Result, Source};
use syndic_rules::stakes::StakeChange;
use syndic_types::account::AccountId;
use syndic_types::families::{direct, idempotency};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::signature::PublicKey;
use syndic_types::transaction::TransactionId;

/// A node's routes as the source of the rules.
pub struct Download<'a>(pub &'a Client);

fn unread(error: ClientError) -> Error {
    match error {
        ClientError::Problem(problem) => Error::Refused(problem),
        other => Error::NoAnswer(Box::new(other)),
    }
}

impl Download<'_> {
    pub(crate) async fn get<T: DeserializeOwned>(&self, route: &str, query: &(impl Serialize + Sync)) -> Result<T> {
        when_indexed(|| self.0.fetch(route, query)).await.map_err(unread)
    }

    async fn post<T: DeserializeOwned>(&self, route: &str, request: &(impl Serialize + Sync)) -> Result<T> {
        when_indexed(|| self.0.query(route, request)).await.map_err(unread)
    }
}

#[async_trait]
impl Source for Download<'_> {
    async fn head(&self) -> Result<Head> {
        let status = self.0.status().await.map_err(unread)?;
        Ok(Head {
            chain: self.0.chain().await.map_err(unread)?,
            time: status.block_time.0,
            protocol: status.protocol.in_force,
            is_current: status.is_synced && !self.0.coverage().is_stale,
        })
    }

    fn missing_history(&self, through: u64) -> MissingHistory {
        coverage::missing_through(self.0, through)
    }

    async fn decimals(&self) -> Result<Decimals> {
        let assets = self.0.assets().await.map_err(unread)?.assets;
        Ok(Decimals(assets.into_iter().map(|asset| (asset.asset, asset.decimals)).collect()))
    }

    async fn banks(&self) -> Result<BankList> {
        self.0.banks().await.map_err(unread)
    }

    async fn gateway(&self) -> Result<Option<GatewayInfo>> {
        self.0.gateway().await.map_err(unread)
    }

    async fn deposit(&self, id: PaymentId) -> Result<DepositStatus> {
        self.get(&path(DEPOSIT, &id.to_string()), &()).await
    }

    async fn direct_instructions(&self, id: TransactionId) -> Result<Vec<(u8, direct::Instruction)>> {
        Ok(self.0.direct_instructions(id).await.map_err(unread)?.unwrap_or_default())
    }

    async fn direct_recalls(&self, id: PaymentId) -> Result<DirectInstructions> {
        self.get(&path(DIRECT_RECALLS, &id.to_string()), &()).await
    }

    async fn admission_refusal(&self, instructions: &[Instruction], signers: &[PublicKey]) -> Result<Option<String>> {
        let request = PrepareRequest {
            instructions: instructions.iter().map(Into::into).collect(),
            signers: signers.iter().map(ToString::to_string).collect(),
            valid_for_seconds: None,
            valid_until: None,
            reference: None,
        };
        match self.0.prepare(&request).await {
            Err(ClientError::Problem(problem))
                if problem.code == ProblemKind::Malformed && problem.instance.is_some() =>
            {
                Ok(Some(problem.detail))
            }
            // A credential that only reads may write a transaction file. The node checks again when it is submitted.
            Err(ClientError::Problem(problem)) if problem.status < 500 => Ok(None),
            answer => answer.map(|_| None).map_err(unread),
        }
    }

    async fn available(&self, account: AccountId, asset: &str) -> Result<u64> {
        let balances = self.0.balances(&account.to_string()).await.map_err(unread)?.balances;
        Ok(balances.iter().find(|balance| balance.asset == asset).map_or(0, |balance| balance.available.0))
    }

    async fn case(&self, id: PaymentId) -> Result<BankCase> {
        self.get(&format!("{CASES}/{}:{}", id.transaction, id.instruction), &()).await
    }

    async fn cases(&self, query: CasesQuery) -> Result<BankCasePage> {
        self.get(CASES, &query).await
    }

    async fn clearings(&self) -> Result<Vec<Clearing>> {
        let mut clearings = Vec::new();
        for asset in self.0.assets().await.map_err(unread)?.assets {
            let (AssetKind::Currency, Ok(currency)) = (asset.kind, asset.asset.parse()) else { continue };
            match self.get(SETTLEMENT, &SettlementQuery { currency: AssetText(currency) }).await {
                Err(error) if error.status() == Some(404) => {}
                clearing => clearings.push(clearing?),
            }
        }
        Ok(clearings)
    }

    async fn first_use(&self, claim: &idempotency::Instruction) -> Result<Option<TransactionId>> {
        first_use(self.0, claim).await.map_err(unread)
    }

    async fn stake_change(&self, _: &Instruction) -> Result<Option<StakeChange>> {
        Ok(None)
    }

    async fn is_in_books(&self, account: AccountId) -> Result<bool> {
        let location: AccountLocation = self.get(&path(LOCATION, &account.to_string()), &()).await?;
        Ok(location.is_in_books)
    }

    async fn identities(&self, payments: &[TrackedPayment]) -> Result<Vec<Option<Claimed>>> {
        Ok(vec![None; payments.len()])
    }

    async fn mandates(&self, query: MandatesQuery) -> Result<MandatePage> {
        self.get(MANDATES, &query).await
    }

    async fn restricted_keys(&self, query: RestrictedKeysQuery) -> Result<RestrictedKeyPage> {
        self.get(RESTRICTED_KEYS, &query).await
    }

    async fn vouchers(&self) -> Result<Vec<Voucher>> {
        Ok(self.0.vouchers().await.map_err(unread)?.vouchers)
    }

    /// A node without reviews cannot try a redemption either.
    async fn vouchers_on_sale(&self, _: PaymentId, _: AccountId) -> Result<Vec<VoucherCard>> {
        Ok(Vec::new())
    }

    async fn key_recovery(&self, account: AccountId) -> Result<KeyRecovery> {
        self.get(&path(KEY_RECOVERY, &account.to_string()), &()).await
    }

    async fn order_states(&self, orders: &[OrderQuery], are_collections: bool) -> Result<Vec<OrderState>> {
        order_states(self.0, orders, are_collections).await.map_err(unread)
    }

    async fn outbound(&self, id: OutboundId) -> Result<OutboundPayment> {
        self.0.outbound(id, Duration::ZERO).await.map_err(unread)
    }

    async fn payers(&self, payers: &[PayerQuery]) -> Result<Vec<PayerState>> {
        self.0.payers(payers).await.map_err(unread)
    }

    async fn accounts(&self, query: AccountsRequest) -> Result<AccountsAnswer> {
        self.post(ACCOUNTS_QUERY, &query).await
    }

    async fn approvals(&self, query: ApprovalsQuery) -> Result<ApprovalPage> {
        self.get(APPROVALS, &query).await
    }

    async fn bookings(&self, query: BookingsQuery) -> Result<BookingPage> {
        self.get(BOOKINGS, &query).await
    }

    async fn claims(&self, query: ClaimsQuery) -> Result<ClaimPage> {
        self.get(CLAIMS, &query).await
    }

    async fn deposits(&self, query: DepositsQuery) -> Result<DepositPage> {
        self.get(DEPOSITS, &query).await
    }

    async fn deposit_address(&self, query: DepositAddressQuery) -> Result<DepositAddress> {
        self.get(DEPOSIT_ADDRESS, &query).await
    }

    async fn notices(&self, query: BookingsQuery) -> Result<NoticePage> {
        self.get(NOTICES, &query).await
    }

    async fn open_items(&self, query: OpenItemsQuery) -> Result<OpenItemPage> {
        self.get(OPEN_ITEMS, &query).await
    }

    async fn outstanding(&self, query: OutstandingQuery) -> Result<OutstandingPage> {
        self.get(OUTSTANDING_PAYMENTS, &query).await
    }

    async fn payments(&self, query: BookingsQuery) -> Result<PaymentPage> {
        self.get(PAYMENTS, &query).await
    }

    async fn payment_statuses(&self, query: PaymentStatusRequest) -> Result<TrackedPaymentPage> {
        self.post(PAYMENT_STATUSES, &query).await
    }

    async fn refused_payments(&self, query: BookingsQuery) -> Result<TrackedPaymentPage> {
        self.get(REFUSED_PAYMENTS, &query).await
    }

    async fn returned_payments(&self, query: BookingsQuery) -> Result<TrackedPaymentPage> {
        self.get(RETURNED_PAYMENTS, &query).await
    }

    async fn standing_orders(&self, query: StandingOrdersQuery) -> Result<StandingOrderPage> {
        self.get(STANDING_ORDERS, &query).await
    }

    async fn stored_files(&self, query: StoredFilesQuery) -> Result<StoredFilePage> {
        self.get(STORED_FILES, &query).await
    }
}

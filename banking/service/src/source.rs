//! This node's stores as the source of the banking rules, as one caller may read them.

use crate::Service;
use crate::access::caller::Caller;
use crate::banks::{deposits, locations, outbound, profile, settlement};
use crate::cases::listing as cases;
use crate::duplicates::{checks, claimed};
use crate::failure::Failure;
use crate::history::missing::missing_history;
use crate::objects::{account_keys, accounts, approval_requests, entitlements, mandates, orders, vouchers};
use crate::reports::{bookings, notices, open_items, outstanding, payment_statuses, stored_files};
use crate::state::stakes;
use crate::statuses::other_banks::other_banks;
use async_trait::async_trait;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use syndic_api_schema::account::{AccountsAnswer, AccountsRequest};
use syndic_api_schema::approval_request::ApprovalPage;
use syndic_api_schema::bank_records::{BankCase, BankCasePage, CasesQuery};
use syndic_api_schema::booking::{BookingPage, BookingsQuery};
use syndic_api_schema::catalogue::VoucherCard;
use syndic_api_schema::coverage::MissingHistory;
use syndic_api_schema::duplicates::LACKS_HISTORY_STATUS;
use syndic_api_schema::families::approvals::ApprovalsQuery;
use syndic_api_schema::families::direct::views::DepositStatus;
use syndic_api_schema::families::direct::views::DirectInstructions;
use syndic_api_schema::families::direct::views::{DepositAddress, DepositAddressQuery};
use syndic_api_schema::families::direct::views::{DepositPage, DepositsQuery};
use syndic_api_schema::families::directory::BankList;
use syndic_api_schema::families::entitlement::{ClaimPage, ClaimsQuery};
use syndic_api_schema::families::key_recovery::KeyRecovery;
use syndic_api_schema::families::mandate::{MandatePage, MandatesQuery};
use syndic_api_schema::families::notice::NoticePage;
use syndic_api_schema::families::payout::stored::{StoredFilePage, StoredFilesQuery};
use syndic_api_schema::families::restricted_key::{RestrictedKeyPage, RestrictedKeysQuery};
use syndic_api_schema::families::settlement::views::Clearing;
use syndic_api_schema::families::standing_order::{StandingOrderPage, StandingOrdersQuery};
use syndic_api_schema::gateway::OutboundQuery;
use syndic_api_schema::gateway::{GatewayInfo, OutboundId, OutboundPayment};
use syndic_api_schema::open_item::{OpenItemPage, OpenItemsQuery};
use syndic_api_schema::order::{ORDERS_QUERY_MAX, OrdersRequest};
use syndic_api_schema::order::{OrderQuery, OrderState};
use syndic_api_schema::outstanding::{OutstandingPage, OutstandingQuery};
use syndic_api_schema::payment_check::PayersRequest;
use syndic_api_schema::payment_check::{PayerQuery, PayerState};
use syndic_api_schema::payment_record::PaymentPage;
use syndic_api_schema::payment_status::TrackedPayment;
use syndic_api_schema::payment_status::{PaymentStatusRequest, TrackedPaymentPage};
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::text::AccountText;
use syndic_api_schema::voucher::Voucher;
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::process::clock;
use syndic_rules::assets::Decimals;
use syndic_rules::source::Claimed;
use syndic_rules::source::{Error, Head, Result, Source};
use syndic_rules::stakes::StakeChange;
use syndic_types::account::AccountId;
use syndic_types::codec::{self, List, Version};
use syndic_types::families::payment_order::OrderKind;
use syndic_types::families::{direct, idempotency};
use syndic_types::instruction::Actor;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::TransactionId;
use syndic_types::transaction::{TRANSACTION_BYTES_MAX, Transaction};

/// How much one request may read, in pages of a hundred rows. It bounds the time and the memory that the request takes.
const PAGES_MAX: usize = 3_000;
/// How many payers one read takes.
const PAYERS_AT_ONCE: usize = 100;

/// The facts for one request.
pub(crate) struct NodeSource {
    service: Arc<Service>,
    caller: Caller,
    pages: AtomicUsize,
}

impl From<Failure> for Error {
    fn from(Failure(problem): Failure) -> Self {
        Self::Refused(problem)
    }
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        let detail = error.to_string();
        match error {
            Error::Refused(problem) => Self(problem),
            Error::NoAnswer(_) | Error::Invalid(_) => Self::failed(detail),
            Error::MissingHistory => {
                let mut failure = Self::malformed(detail).with_hint("use a node with the full history");
                failure.0.status = LACKS_HISTORY_STATUS;
                failure
            }
            Error::NotPrivate => Self::not_found(detail),
            Error::HiddenCollection(_) => {
                Self::new(ProblemKind::NotAllowed, detail).with_hint("use a credential for the whole bank")
            }
        }
    }
}

impl NodeSource {
    pub(crate) const fn new(service: Arc<Service>, caller: Caller) -> Self {
        Self { service, caller, pages: AtomicUsize::new(0) }
    }

    /// Counts rows against the request's limit.
    fn count(&self, rows: usize) -> Result<()> {
        if self.pages.fetch_add(1 + rows / 100, Ordering::Relaxed) < PAGES_MAX {
            return Ok(());
        }
        let failure = Failure::malformed("this needs more reads than one request may make");
        Err(failure
            .with_hint("ask for a shorter period or a single account, or use the command line, which has no such limit")
            .into())
    }

    /// The service, for one further read.
    fn service(&self) -> Result<Arc<Service>> {
        self.count(0).map(|()| self.service.clone())
    }

    /// The same for a read about an account. A route's access rule would check it, so the read itself does not.
    fn service_for(&self, account: Option<&AccountText>) -> Result<Arc<Service>> {
        account.map_or(Ok(()), |account| self.caller.scope.check(Actor::Account(account.0)))?;
        self.service()
    }

    fn caller(&self) -> Caller {
        self.caller.clone()
    }
}

#[async_trait]
impl Source for NodeSource {
    async fn head(&self) -> Result<Head> {
        let shared = &self.service.shared;
        let time = shared.store.snapshot().map_err(Failure::from)?.head().timestamp.get();
        let protocol = shared.epoch().terms.parameters.protocol;
        Ok(Head { chain: shared.chain, time, protocol, is_current: Stale::of(shared).is_none() })
    }

    fn missing_history(&self, through: u64) -> MissingHistory {
        let known = missing_history(&self.service.shared.store).ok().flatten();
        known
            .filter(|missing| missing.through.get() == through)
            .unwrap_or(MissingHistory::new(Height::new(through), None))
    }

    async fn decimals(&self) -> Result<Decimals> {
        let assets = self.service()?.scan(vouchers::all_assets).await?;
        self.count(assets.len())?;
        Ok(Decimals(assets.into_iter().map(|(code, state)| (code.to_string(), state.decimals)).collect()))
    }

    async fn banks(&self) -> Result<BankList> {
        Ok(profile::list_banks(self.service()?).await?)
    }

    async fn gateway(&self) -> Result<Option<GatewayInfo>> {
        Ok(other_banks(&self.service)?)
    }

    async fn deposit(&self, id: PaymentId) -> Result<DepositStatus> {
        Ok(deposits::get_deposit(self.service()?, id.to_string()).await?)
    }

    async fn direct_instructions(&self, id: TransactionId) -> Result<Vec<(u8, direct::Instruction)>> {
        let found = deposits::get_direct_instructions(self.service()?, self.caller(), id.to_string()).await?;
        let mut instructions = Vec::new();
        for direct in found.instructions {
            let decoded = codec::decode(&direct.encoded.0.0, TRANSACTION_BYTES_MAX);
            instructions.push((direct.index, decoded.map_err(|error| Error::Invalid(error.to_string()))?));
        }
        Ok(instructions)
    }

    async fn direct_recalls(&self, id: PaymentId) -> Result<DirectInstructions> {
        Ok(deposits::get_direct_recalls(self.service()?, self.caller(), id.to_string()).await?)
    }

    async fn admission_refusal(&self, instructions: &[Instruction], signers: &[PublicKey]) -> Result<Option<String>> {
        let invalid = |error: &dyn std::fmt::Display| Failure::malformed(error.to_string());
        let content = Transaction {
            version: Version,
            chain: self.service.shared.chain,
            valid_until: clock::now(),
            reference: [0; 16],
            signers: List::try_from(signers.to_vec()).map_err(|error| invalid(&error))?,
            instructions: List::try_from(instructions.to_vec()).map_err(|error| invalid(&error))?,
        };
        match self.service.check_gateway_accounts(&content) {
            Err(Failure(problem)) if problem.code == ProblemKind::Malformed => Ok(Some(problem.detail)),
            checked => Ok(checked.map(|()| None)?),
        }
    }

    async fn available(&self, account: AccountId, asset: &str) -> Result<u64> {
        let asset = asset.parse().map_err(|_| Error::Invalid(format!("{asset:?} is no asset code")))?;
        Ok(self.service_for(Some(&AccountText(account)))?.available(account, asset)?)
    }

    async fn case(&self, id: PaymentId) -> Result<BankCase> {
        Ok(cases::get_case(self.service()?, self.caller(), format!("{}:{}", id.transaction, id.instruction)).await?)
    }

    async fn cases(&self, query: CasesQuery) -> Result<BankCasePage> {
        let page = cases::list_cases(self.service()?, self.caller(), query).await?;
        // A rule would take a missing case for none.
        match &page.partial {
            Some(gap) if page.next.is_none() => {
                Err(Failure::malformed(gap.clone()).with_status(http::StatusCode::CONFLICT).into())
            }
            _ => Ok(page),
        }
    }

    async fn clearings(&self) -> Result<Vec<Clearing>> {
        let mut clearings = Vec::new();
        for query in self.service()?.scan(settlement::all_clearings).await? {
            clearings.push(settlement::get_clearing(self.service()?, self.caller(), query).await?);
        }
        Ok(clearings)
    }

    async fn first_use(&self, claim: &idempotency::Instruction) -> Result<Option<TransactionId>> {
        self.caller.scope.check(claim.owner())?;
        Ok(self.service.first_use(claim)?)
    }

    async fn stake_change(&self, instruction: &Instruction) -> Result<Option<StakeChange>> {
        // Visitors may read neither the members nor their proposals.
        if self.caller.role.is_none() {
            return Ok(None);
        }
        let instruction = instruction.clone();
        let read = move |service: &Service| stakes::change_by(&service.shared, &instruction);
        Ok(Some(self.service()?.long_read(read).await?))
    }

    async fn is_in_books(&self, account: AccountId) -> Result<bool> {
        Ok(locations::is_in_books(&self.service, account)?)
    }

    async fn identities(&self, payments: &[TrackedPayment]) -> Result<Vec<Option<Claimed>>> {
        let (scope, payments) = (self.caller.scope.clone(), payments.to_vec());
        Ok(self.service()?.long_read(move |service| claimed::identities(service, &scope, &payments)).await?)
    }

    async fn mandates(&self, query: MandatesQuery) -> Result<MandatePage> {
        let party = query.payer.as_ref().or(query.creditor.as_ref());
        Ok(mandates::list_mandates(self.service_for(party)?, query).await?)
    }

    async fn restricted_keys(&self, query: RestrictedKeysQuery) -> Result<RestrictedKeyPage> {
        self.caller.scope.check(query.owner.read("owner").map_err(|error| Error::Invalid(error.to_string()))?)?;
        Ok(account_keys::list_restricted_keys(self.service()?, query).await?)
    }

    async fn vouchers(&self) -> Result<Vec<Voucher>> {
        let all = self.service()?.scan(vouchers::all_vouchers).await?;
        self.count(all.len()).map(|()| all)
    }

    async fn vouchers_on_sale(&self, sale: PaymentId, buyer: AccountId) -> Result<Vec<VoucherCard>> {
        Ok(crate::market::cards::cards_on_sale(self.service()?, self.caller(), sale, buyer).await?)
    }

    async fn key_recovery(&self, account: AccountId) -> Result<KeyRecovery> {
        Ok(account_keys::get_key_recovery(self.service_for(Some(&AccountText(account)))?, account.to_string()).await?)
    }

    async fn order_states(&self, asked: &[OrderQuery], are_collections: bool) -> Result<Vec<OrderState>> {
        let kind = if are_collections { OrderKind::Collection } else { OrderKind::Payment };
        let mut states = Vec::new();
        for some in asked.chunks(ORDERS_QUERY_MAX) {
            let request = OrdersRequest { orders: some.to_vec() };
            states.extend(orders::look_up(&self.service()?, &self.caller, request, kind).await?.orders);
        }
        Ok(states)
    }

    async fn outbound(&self, id: OutboundId) -> Result<OutboundPayment> {
        Ok(outbound::get_outbound(self.service()?, self.caller(), id.to_string(), OutboundQuery::default()).await?)
    }

    async fn payers(&self, payers: &[PayerQuery]) -> Result<Vec<PayerState>> {
        let mut states = Vec::new();
        for some in payers.chunks(PAYERS_AT_ONCE) {
            let request = PayersRequest { payers: some.to_vec() };
            states.extend(checks::query_payers(self.service()?, self.caller(), request).await?.payers);
        }
        Ok(states)
    }

    async fn accounts(&self, request: AccountsRequest) -> Result<AccountsAnswer> {
        Ok(accounts::query_accounts(self.service()?, self.caller(), request).await?)
    }

    async fn approvals(&self, query: ApprovalsQuery) -> Result<ApprovalPage> {
        Ok(approval_requests::list_approvals(self.service()?, self.caller(), query).await?)
    }

    async fn bookings(&self, query: BookingsQuery) -> Result<BookingPage> {
        let service = self.service_for(query.account.as_ref())?;
        let page = bookings::list_bookings(service, self.caller(), query, bookings::Reader::Current).await?;
        self.count(page.bookings.len()).map(|()| page)
    }

    async fn claims(&self, query: ClaimsQuery) -> Result<ClaimPage> {
        Ok(entitlements::list_claims(self.service_for(Some(&query.account))?, query).await?)
    }

    async fn deposits(&self, query: DepositsQuery) -> Result<DepositPage> {
        Ok(deposits::list_deposits(self.service()?, self.caller(), query).await?)
    }

    async fn deposit_address(&self, query: DepositAddressQuery) -> Result<DepositAddress> {
        Ok(deposits::deposit_address(&self.service, &self.caller.scope, &query)?)
    }

    async fn notices(&self, query: BookingsQuery) -> Result<NoticePage> {
        Ok(notices::list_notices(self.service_for(query.account.as_ref())?, self.caller(), query).await?)
    }

    async fn open_items(&self, query: OpenItemsQuery) -> Result<OpenItemPage> {
        Ok(open_items::list_open_items(self.service()?, self.caller(), query).await?)
    }

    async fn outstanding(&self, query: OutstandingQuery) -> Result<OutstandingPage> {
        let page =
            outstanding::list_outstanding_payments(self.service_for(query.account.as_ref())?, self.caller(), query)
                .await?;
        self.count(page.payments.len()).map(|()| page)
    }

    async fn payments(&self, query: BookingsQuery) -> Result<PaymentPage> {
        let page = bookings::list_payments(self.service_for(query.account.as_ref())?, self.caller(), query).await?;
        self.count(page.payments.len()).map(|()| page)
    }

    async fn payment_statuses(&self, request: PaymentStatusRequest) -> Result<TrackedPaymentPage> {
        let page = payment_statuses::query_payment_statuses(self.service()?, self.caller(), request).await?;
        self.count(page.payments.len()).map(|()| page)
    }

    async fn refused_payments(&self, query: BookingsQuery) -> Result<TrackedPaymentPage> {
        let page = payment_statuses::list_refused_payments(self.service()?, self.caller(), query).await?;
        self.count(page.payments.len()).map(|()| page)
    }

    async fn returned_payments(&self, query: BookingsQuery) -> Result<TrackedPaymentPage> {
        let page = payment_statuses::list_returned_payments(self.service()?, self.caller(), query).await?;
        self.count(page.payments.len()).map(|()| page)
    }

    async fn standing_orders(&self, query: StandingOrdersQuery) -> Result<StandingOrderPage> {
        Ok(mandates::list_standing_orders(self.service_for(Some(&query.payer))?, query).await?)
    }

    async fn stored_files(&self, query: StoredFilesQuery) -> Result<StoredFilePage> {
        let page = stored_files::list_stored_files(self.service_for(Some(&query.payer))?, self.caller(), query).await?;
        Ok(StoredFilePage { files: page.files, next: page.next })
    }
}

//! The private ledger through the HTTP API of its nodes.

use super::config::PrivateConfig;
use super::ledger::{AccountFacts, Block, Ledger, Location, RequestFacts, Verdict};
use crate::connection::read_key;
use crate::fault::Fault;
use async_trait::async_trait;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};
use syndic_client::api::account::FreezeGrade;
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::event::EventsQuery;
use syndic_client::api::families::idempotency::{ActorText, IdempotencyKeyText};
use syndic_client::api::families::notice::{NOTICES, NoticePage};
use syndic_client::api::instruction::{actor_text, document_text};
use syndic_client::api::mirror::Read;
use syndic_client::api::page::BeforeQuery;
use syndic_client::api::payment_check::{KeyToCheck, PAYERS, PayerQuery, PayerState, PayersAnswer, PayersRequest};
use syndic_client::api::payment_details::{
    DETAILS_PER_REQUEST_MAX, DetailedPayment, PAYMENT_DETAILS, PaymentDetailsAnswer, PaymentDetailsRequest,
};
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage};
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::text::{AccountText, AssetText, PaymentText};
use syndic_client::api::transaction::{BATCH_SUBMIT_MAX, TransactionState, TransactionStatus};
use syndic_client::client::{Client, ClientError};
use syndic_client::{signer, submission};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec;
use syndic_types::families::directory::{Directory, Home, NumberRange};
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, DocumentHash, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::protocol::ProtocolConfig;
use syndic_types::scheme::AnySecretKey;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{SignedTransaction, TransactionId};
use tokio::sync::watch;

const VALIDITY: Duration = Duration::from_secs(120);
/// How long a submitted transaction may take before the next node is tried.
const OUTCOME_WAIT: Duration = Duration::from_secs(5);
const BLOCK_WAIT: Duration = Duration::from_secs(1);
const ACCOUNTS_PER_REQUEST_MAX: usize = 2_000;
const RETENTION_FRESH_FOR: Duration = Duration::from_secs(60);

/// A transaction's id and its signed encoding.
type Signed = (TransactionId, Vec<u8>);

pub(super) struct Nodes {
    /// Waits for the required height.
    pub(super) client: Client,
    /// Never waits for a height, so it still answers after the ledger was restored to a lower one.
    probe: Arc<Client>,
    required: AtomicU64,
    has_details: AtomicBool,
    key: AnySecretKey,
    /// The height of the newest block event. The task behind it starts at the first use.
    heights: OnceLock<watch::Receiver<u64>>,
    retention: Mutex<Option<(Instant, u64)>>,
}

pub(super) fn unavailable(error: impl std::fmt::Display) -> Fault {
    Fault::unavailable(format!("private ledger: {error}"))
}

/// Where a transaction is, if it was applied.
fn location(status: &TransactionStatus) -> Option<Location> {
    let (height, position, block) = (status.height?.0, status.position?, status.block.as_ref()?.parse().ok()?);
    (status.state == TransactionState::Applied).then_some(Location { height, position, block })
}

impl Nodes {
    pub(super) fn new(config: &PrivateConfig) -> Result<Self, Fault> {
        let (client, probe) = (config.access().client()?, Arc::new(config.access().client()?));
        let key = read_key(&config.key_file)?;
        Ok(Self {
            client,
            probe,
            required: AtomicU64::new(0),
            has_details: AtomicBool::new(false),
            key,
            heights: OnceLock::new(),
            retention: Mutex::default(),
        })
    }

    /// Fails if the credential's scope has narrowed an answer.
    pub(super) fn check_scope(&self) -> Result<(), Fault> {
        if self.client.coverage().filter.is_some() {
            return Err(Fault::stopped(
                "the credential for the private ledger does not see every payment: give it the scope `all`",
            ));
        }
        Ok(())
    }

    /// A fault of the present node, after which the next one is used.
    fn give_up(&self, error: impl std::fmt::Display) -> Fault {
        self.client.use_next_node();
        unavailable(error)
    }

    /// The newest block below a height that the node has.
    async fn block_before(&self, height: Option<u64>) -> Result<Block, Fault> {
        let query = BeforeQuery { before: height.map(|height| height.to_string()), limit: Some(1) };
        let page = self.probe.blocks(&query).await.map_err(unavailable)?;
        let block = page.blocks.first().ok_or_else(|| {
            let node = self.probe.node();
            Fault::stopped(format!("the private ledger's node {node} has pruned a block that the gateway needs"))
        })?;
        let digest = block.digest.parse().map_err(|_| unavailable("a block's digest is malformed"))?;
        Ok(Block { height: block.height.0, digest, time: Timestamp::new(block.time.0) })
    }

    fn sign(&self, chain: ChainId, instructions: Vec<Instruction>) -> Result<Signed, Fault> {
        let valid_until = submission::valid_for(VALIDITY);
        let reference = submission::fresh_reference(valid_until);
        let content = submission::build(chain, instructions, &[self.key.public()], reference, valid_until);
        let signed = signer::sign(content.map_err(unavailable)?, &[&self.key]).map_err(unavailable)?;
        Ok((signed.content.id(), codec::encode(&signed)))
    }

    /// Hands transactions to one node. The result has a verdict for each one that the node did not queue.
    async fn send(&self, batch: &[Signed]) -> Result<Vec<Option<Verdict>>, ClientError> {
        let encoded: Vec<Vec<u8>> = batch.iter().map(|(_, bytes)| bytes.clone()).collect();
        let items = self.client.send_batch(&encoded).await?.items;
        let verdicts = items.into_iter().map(|item| match item.problem {
            None => Ok(None),
            Some(problem) if problem.code == ProblemKind::Duplicate => Ok(None),
            Some(mut problem) => match problem.refusal.take() {
                Some(refusal) => Ok(Some(Verdict::of_refusal(refusal))),
                None => Err(ClientError::Problem(Box::new(problem))),
            },
        });
        verdicts.collect()
    }

    /// A node refuses a whole batch for one return whose original it cannot confirm, so each is then sent alone.
    async fn send_each(&self, batch: &[Signed]) -> Result<Vec<Option<Verdict>>, Fault> {
        let mut verdicts = Vec::new();
        for one in batch.chunks(1) {
            match self.send(one).await {
                Ok(verdict) => verdicts.extend(verdict),
                Err(ClientError::Problem(problem)) if problem.code == ProblemKind::Malformed => {
                    verdicts.push(Some(Verdict::Refused { code: "malformed".to_owned(), message: problem.detail }));
                }
                Err(error) => return Err(self.give_up(error)),
            }
        }
        Ok(verdicts)
    }

    async fn submit_batch(&self, batch: &[Signed]) -> Result<Vec<Verdict>, Fault> {
        let early = match self.send(batch).await {
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::Malformed => {
                self.send_each(batch).await?
            }
            sent => sent.map_err(|error| self.give_up(error))?,
        };
        self.await_verdicts(batch, early).await
    }

    /// Completes the result of [`Self::send`] with the outcomes of the queued transactions.
    async fn await_verdicts(&self, batch: &[Signed], early: Vec<Option<Verdict>>) -> Result<Vec<Verdict>, Fault> {
        if early.len() != batch.len() {
            return Err(self.give_up("the number of results differs from the number of transactions"));
        }
        let queued: Vec<TransactionId> =
            batch.iter().zip(&early).filter(|(_, verdict)| verdict.is_none()).map(|((id, _), _)| *id).collect();
        let mut statuses = self.outcomes(&queued).await?;
        let verdict = |((id, _), early): (&Signed, Option<Verdict>)| match (early, statuses.remove(id)) {
            (Some(verdict), _) => Ok(verdict),
            (None, Some(status)) if status.state == TransactionState::Applied => {
                Ok(Verdict::Applied(*id, location(&status)))
            }
            (None, Some(TransactionStatus { refusal: Some(refusal), .. })) => Ok(Verdict::of_refusal(refusal)),
            (None, _) => Err(unavailable(format!("transaction {id} expired"))),
        };
        batch.iter().zip(early).map(verdict).collect()
    }

    /// The final status of every one of some transactions. Later reads include their blocks.
    async fn outcomes(&self, ids: &[TransactionId]) -> Result<BTreeMap<TransactionId, TransactionStatus>, Fault> {
        let (mut open, mut known) = (ids.iter().copied().collect::<BTreeSet<_>>(), BTreeMap::new());
        while let Some(first) = open.first().copied() {
            let asked: Vec<String> = open.iter().take(BATCH_SUBMIT_MAX).map(ToString::to_string).collect();
            let answer = self.client.transactions(asked, OUTCOME_WAIT).await.map_err(|error| self.give_up(error))?;
            let before = open.len();
            for status in answer.transactions.into_iter().filter(|status| status.state != TransactionState::Unknown) {
                let Some(id) = status.id.parse::<TransactionId>().ok().filter(|id| open.remove(id)) else { continue };
                self.require_height(status.height.unwrap_or_default().0);
                known.insert(id, status);
            }
            if open.len() == before {
                return Err(self.give_up(format!("the outcome of transaction {first} is not known")));
            }
        }
        Ok(known)
    }
}

/// Publishes the height of each new block of the node in use, until nobody listens.
async fn follow_blocks(probe: Arc<Client>, heights: watch::Sender<u64>) {
    let follow = async {
        loop {
            let node = probe.node().to_owned();
            let mut events = probe.events_of(&node, &EventsQuery::default());
            while probe.node() == node {
                let Ok(event) = events.next().await else { break };
                heights.send_replace(event.height.0);
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    };
    tokio::select! {
        () = follow => {}
        () = heights.closed() => {}
    }
}

#[async_trait]
impl Ledger for Nodes {
    fn key(&self) -> PublicKey {
        self.key.public()
    }

    fn now(&self) -> Timestamp {
        submission::now()
    }

    async fn chain(&self) -> Result<ChainId, Fault> {
        self.probe.chain().await.map_err(unavailable)
    }

    async fn retention(&self) -> Result<u64, Fault> {
        let known = *self.retention.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, retention)) = known.filter(|(read, _)| read.elapsed() < RETENTION_FRESH_FOR) {
            return Ok(retention);
        }
        let retention = self.probe.parameters().await.map_err(unavailable)?.order_retention.0;
        *self.retention.lock().unwrap_or_else(PoisonError::into_inner) = Some((Instant::now(), retention));
        Ok(retention)
    }

    async fn tip(&self) -> Result<Block, Fault> {
        self.block_before(None).await
    }

    async fn block(&self, height: u64) -> Result<Option<Block>, Fault> {
        let found = self.block_before(Some(height.saturating_add(1))).await?;
        if found.height != height {
            self.probe.use_next_node();
        }
        Ok(Some(found).filter(|found| found.height == height))
    }

    async fn attested(&self) -> Result<Option<Block>, Fault> {
        let status = self.probe.status().await.map_err(unavailable)?;
        match status.attested_height.0.min(status.height.0) {
            0 => Ok(None),
            height => self.block(height).await,
        }
    }

    async fn await_block_after(&self, height: u64) {
        let start = || {
            let (sender, receiver) = watch::channel(0);
            tokio::spawn(follow_blocks(Arc::clone(&self.probe), sender));
            receiver
        };
        let mut heights = self.heights.get_or_init(start).clone();
        let _ = tokio::time::timeout(BLOCK_WAIT, heights.wait_for(|newest| *newest > height)).await;
    }

    fn require_height(&self, height: u64) {
        self.required.fetch_max(height, Ordering::Relaxed);
        self.client.require_height(height);
    }

    fn required_height(&self) -> u64 {
        self.required.load(Ordering::Relaxed)
    }

    async fn payments(&self, query: &BookingsQuery) -> Result<PaymentPage, Fault> {
        let page: PaymentPage = self.client.fetch(PAYMENTS, query).await.map_err(unavailable)?;
        self.check_scope()?;
        match page.incomplete.first() {
            Some(id) => Err(self.give_up(format!("the node lacks the content of transaction {}", id.0))),
            None => Ok(page),
        }
    }

    async fn notices(&self, query: &BookingsQuery) -> Result<NoticePage, Fault> {
        let page = match self.client.fetch(NOTICES, query).await {
            // A node of release 0.3.0 lacks the route, and cannot execute a block that has a notice.
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => NoticePage::default(),
            page => page.map_err(unavailable)?,
        };
        self.check_scope().map(|()| page)
    }

    async fn request(&self, id: PaymentId) -> Result<Option<RequestFacts>, Fault> {
        let request = match self.client.request(&id).await {
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => return Ok(None),
            request => request.map_err(unavailable)?,
        };
        Ok(Some(RequestFacts {
            to: request.to.parse().map_err(unavailable)?,
            from: request.from.map(|from| from.parse::<AccountId>()).transpose().map_err(unavailable)?,
            asset: request.asset.parse().map_err(unavailable)?,
            amount: request.amount.map(|amount| Amount::new(amount.0)),
            status: request.status,
        }))
    }

    async fn relay(&self, signed: &SignedTransaction) -> Result<Verdict, Fault> {
        let batch = [(signed.content.id(), codec::encode(signed))];
        let early = match self.send(&batch).await {
            // The gateway cannot sign this transaction again, so repeating it would only hold up the channel.
            Err(ClientError::Problem(problem))
                if matches!(problem.code, ProblemKind::Expired | ProblemKind::Malformed | ProblemKind::TooFarAhead) =>
            {
                let code = if problem.code == ProblemKind::Expired { "expired" } else { "malformed" };
                return Ok(Verdict::Refused { code: code.to_owned(), message: problem.detail });
            }
            sent => sent.map_err(|error| self.give_up(error))?,
        };
        let mut verdicts = self.await_verdicts(&batch, early).await?;
        verdicts.pop().ok_or_else(|| unavailable("the node gave no result"))
    }

    async fn has_details(&self) -> Result<bool, Fault> {
        if self.has_details.load(Ordering::Relaxed) {
            return Ok(true);
        }
        let required = self.required_height();
        let status = self.client.status().await.map_err(unavailable)?;
        let is_in_force = ProtocolConfig::for_version(status.protocol.in_force).notes_carry_details;
        if !is_in_force && status.height.0 < required {
            return Err(self.give_up(format!("the node has not reached block {required}")));
        }
        self.has_details.fetch_or(is_in_force, Ordering::Relaxed);
        Ok(is_in_force)
    }

    async fn details(&self, payments: &[PaymentId]) -> Result<Vec<DetailedPayment>, Fault> {
        let mut found = Vec::new();
        if payments.is_empty() || !self.has_details().await? {
            return Ok(found);
        }
        for some in payments.chunks(DETAILS_PER_REQUEST_MAX) {
            let mut request = PaymentDetailsRequest::default();
            request.payments = some.iter().copied().map(PaymentText).collect();
            let answer: PaymentDetailsAnswer =
                self.client.query(PAYMENT_DETAILS, &request).await.map_err(unavailable)?;
            found.extend(answer.payments);
        }
        Ok(found)
    }

    async fn locate(&self, transactions: &[TransactionId]) -> Result<BTreeMap<TransactionId, Location>, Fault> {
        let mut located = BTreeMap::new();
        for (id, status) in self.outcomes(transactions).await? {
            located
                .insert(id, location(&status).ok_or_else(|| unavailable(format!("transaction {id} is not applied")))?);
        }
        Ok(located)
    }

    async fn accounts(
        &self,
        accounts: &[AccountId],
        asset: Option<AssetCode>,
    ) -> Result<BTreeMap<AccountId, AccountFacts>, Fault> {
        let distinct: BTreeSet<AccountId> = accounts.iter().copied().collect();
        let assets: Vec<AssetText> = Vec::from_iter(asset.map(AssetText));
        let queries: Vec<PayerQuery> =
            distinct.iter().map(|id| PayerQuery { account: AccountText(*id), assets: assets.clone() }).collect();
        let mut states: Vec<PayerState> = Vec::new();
        for some in queries.chunks(ACCOUNTS_PER_REQUEST_MAX) {
            let request = PayersRequest { payers: some.to_vec() };
            let answer: PayersAnswer = self.client.query(PAYERS, &request).await.map_err(unavailable)?;
            if answer.payers.len() != some.len() {
                return Err(self.give_up("the number of results differs from the number of accounts"));
            }
            // A lagging node would refuse a payment to an account that this one has shown.
            self.require_height(answer.height.0);
            states.extend(answer.payers);
        }
        let facts = distinct.into_iter().zip(states).filter_map(|(id, state)| {
            let (account, holding) = (state.account?, state.balances.first());
            let freezes = [account.freeze_grade, holding.and_then(|holding| holding.frozen)];
            let is_blocked = freezes.contains(&Some(FreezeGrade::HoldAll));
            let available = holding.map_or(0, |holding| holding.available.0);
            Some((id, AccountFacts { label: account.label, status: account.status, is_blocked, available }))
        });
        Ok(facts.collect())
    }

    async fn directory(&self, bank: InstitutionCode) -> Result<(Directory, Option<Home>), Fault> {
        let all = self.client.banks().await.map_err(unavailable)?;
        let home = all.banks.iter().find(|each| each.institution.0 == bank).and_then(|own| own.home.clone());
        Ok((all.directory().map_err(unavailable)?, home.read_as("home").map_err(unavailable)?))
    }

    async fn contested(&self, ibans: &[(AccountId, String)]) -> Result<BTreeSet<AccountId>, Fault> {
        crate::ibans::contested(&self.client, ibans).await
    }

    async fn holders(&self, ids: &[AccountId]) -> Result<Vec<Option<AccountId>>, Fault> {
        crate::ibans::owners(&self.client, &ids.iter().map(ToString::to_string).collect::<Vec<_>>()).await
    }

    async fn first_account(&self, bank: InstitutionCode, range: NumberRange) -> Result<Option<AccountId>, Fault> {
        self.require_height(self.client.status().await.map_err(unavailable)?.height.0);
        let first = self.client.first_account(bank, range).await.map_err(unavailable)?;
        self.check_scope().map(|()| first)
    }

    async fn record(&self, author: Actor, document: DocumentHash) -> Result<Option<(Timestamp, String)>, Fault> {
        match self.client.record(&actor_text(&author), &document_text(&document)).await {
            Ok(record) => Ok(Some((Timestamp::new(record.recorded.0), record.topic))),
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => Ok(None),
            Err(error) => Err(unavailable(error)),
        }
    }

    async fn recorded_in(&self, author: Actor, document: DocumentHash) -> Result<Option<TransactionId>, Fault> {
        match self.client.record(&actor_text(&author), &document_text(&document)).await {
            Ok(record) => record.transaction.parse().map(Some).map_err(Fault::unavailable),
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => Ok(None),
            Err(error) => Err(unavailable(error)),
        }
    }

    async fn claims(&self, owner: AccountId, keys: &[String]) -> Result<Vec<Option<TransactionId>>, Fault> {
        let mut questions = Vec::new();
        for key in keys {
            let (by, key) = (ActorText(owner.to_string()), IdempotencyKeyText(key.parse().map_err(unavailable)?));
            questions.push(KeyToCheck::IdempotencyKey { by, key, instructions: Vec::new() });
        }
        let checks = self.client.check_keys(&questions, false).await.map_err(unavailable)?;
        self.require_height(checks.iter().filter_map(|check| check.height).max().unwrap_or_default().0);
        Ok(checks.into_iter().map(|check| check.transaction.map(|id| TransactionId(id.0))).collect())
    }

    async fn submit(&self, transactions: Vec<Vec<Instruction>>) -> Result<Vec<Verdict>, Fault> {
        let (chain, mut signed, mut verdicts) = (self.chain().await?, Vec::new(), Vec::new());
        for instructions in transactions {
            signed.push(self.sign(chain, instructions)?);
        }
        for batch in signed.chunks(BATCH_SUBMIT_MAX) {
            verdicts.extend(self.submit_batch(batch).await?);
        }
        Ok(verdicts)
    }
}

//! The shared ledger through the HTTP API of the bank's own nodes, which the gateway trusts.

use super::{Change, Changes, ChannelHead, Existing, OpenBundle, PublishedKeys, SharedLedger, Snapshot, Submitted};
use crate::books::Cursor;
use crate::fault::Fault;
use crate::settings::Settings;
use async_trait::async_trait;
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use syndic_client::api::account::{AccountStatus, AccountsAnswer, AccountsRequest};
use syndic_client::api::addressing::Banks;
use syndic_client::api::event::{Event, EventsQuery};
use syndic_client::api::families::direct::views::{DEPOSITS, DepositStatus};
use syndic_client::api::families::interbank::views::InterbankQuery;
use syndic_client::api::families::sealed::{SEALING_KEYS, SealingKeyList};
use syndic_client::api::families::settlement::views::{Clearing, SETTLEMENT, SettlementQuery};
use syndic_client::api::mirror::Read;
use syndic_client::api::name::{AccountName, NAMES_CHECK, NameCheckAnswer, NameCheckRequest, NameMatch};
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::routes::ACCOUNTS_QUERY;
use syndic_client::api::text::{AccountText, AssetText, InstitutionText};
use syndic_client::api::transaction::{TransactionState, TransactionStatus};
use syndic_client::client::{Client, ClientError};
use syndic_client::interbank::direct::OpenDeposit;
use syndic_client::interbank::{BundleId, Party, Reason, Sealed, Text140, Uetr};
use syndic_client::sealing::{Opener, account_reader, published_keys};
use syndic_client::signer::{Signer, sign};
use syndic_client::submission::{SubmitError, build, fresh_reference, now};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct;
use syndic_types::families::interbank::{self, Channel};
use syndic_types::families::sealed::SealingKey;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::scheme::AnySecretKey;
use syndic_types::transaction::TransactionId;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tokio::time::Instant;

/// The most accounts that are read from the node at the same time.
const ACCOUNT_READS_AT_ONCE: usize = 16;
/// The position after every event of a block.
const END_OF_BLOCK: u32 = u32::MAX - 1;
/// The most events that are read ahead.
const READ_AHEAD_MAX: usize = 256;
/// The most instructions that are kept in memory, each up to 64 KiB.
const INSTRUCTIONS_MAX: usize = 64;
/// After this long without an event, the node is asked whether it is still in step with the network.
const SILENCE: Duration = Duration::from_secs(2);
/// How long the directory is kept.
const DIRECTORY_AGE_MAX: Duration = Duration::from_secs(1);
/// How long a submission is repeated before its outcome counts as unknown.
const PATIENCE: Duration = Duration::from_secs(10);
/// How long the transaction that tests the key is valid.
const PROBE_VALIDITY_MILLISECONDS: u64 = 60 * 1000;

/// The shared ledger, for one bank.
pub struct SharedNodes {
    client: Arc<Client>,
    key: AnySecretKey,
    settings: Settings,
    has_checked_terms: AtomicBool,
    /// The directory, and when it was asked for.
    directory: Mutex<Option<(Instant, Arc<Banks>)>>,
    /// The open event stream. A call takes it out, so a cancelled call closes it.
    feed: Mutex<Option<Feed>>,
    /// The nodes that have refused the present cursor.
    without_history: Mutex<BTreeSet<String>>,
    /// The applied instructions that were read last, which never change. A bundle is read to answer it and to book it.
    instructions: Mutex<VecDeque<(PaymentId, interbank::Instruction)>>,
}

struct Feed {
    node: String,
    cursor: Cursor,
    events: mpsc::Receiver<Result<Event, ClientError>>,
    reader: JoinHandle<()>,
}

impl Drop for Feed {
    fn drop(&mut self) {
        self.reader.abort();
    }
}

impl SharedNodes {
    /// Makes no request yet. The key signs for the settlement account.
    pub fn new(client: Client, key: AnySecretKey, settings: Settings) -> Self {
        Self {
            client: Arc::new(client),
            key,
            settings,
            has_checked_terms: AtomicBool::new(false),
            directory: Mutex::default(),
            feed: Mutex::default(),
            without_history: Mutex::default(),
            instructions: Mutex::default(),
        }
    }

    /// The proof file of a payment whose bundle a transaction closed; none if the payment was not in that bundle.
    ///
    /// # Errors
    /// The nodes lack the history or the attestation, or none of the keys opens the bundle.
    pub async fn prove(
        &self,
        channel: Channel,
        uetr: Uetr,
        closed: TransactionId,
        keys: &[Opener],
    ) -> Result<Option<String>, Fault> {
        let status = self.client.transaction(closed, None, Duration::ZERO).await.map_err(unavailable)?;
        if status.state != TransactionState::Applied {
            self.client.use_next_node();
            return Err(Fault::unavailable(format!("the shared ledger's node does not have transaction {closed}")));
        }
        for (_, event) in self.client.interbank_events(&status.events).map_err(unavailable)? {
            let interbank::Event::Closed { channel: own, sequence, sent, .. } = event else { continue };
            if own != channel {
                continue;
            }
            let Some(sealed) = Sealed::of(&self.instruction(sent).await?) else { continue };
            let id = BundleId { chain: self.chain().await?, channel, sequence };
            let opened = sealed.open(id, keys).map_err(Fault::unavailable)?;
            let Some(index) = opened.lines().iter().position(|line| line.uetr == uetr) else { continue };
            let receipt = self.client.prove_receipt(&closed.to_string(), None).await.map_err(unavailable)?;
            return Ok(Some(opened.prove(index, &receipt).map_err(Fault::unavailable)?.to_text()));
        }
        Ok(None)
    }

    /// Checks the configured currencies, settlement account and key against the ledger.
    async fn check_terms(&self) -> Result<(), Fault> {
        for (currency, decimals) in &self.settings.membership.currencies {
            let actual = self.client.asset(&currency.to_string()).await.map_err(unavailable)?.decimals;
            if actual != *decimals {
                return Err(Fault::stopped(format!(
                    "{currency} has {actual} decimals on the shared ledger, but {decimals} in `currencies`"
                )));
            }
            let query = SettlementQuery { currency: AssetText(*currency) };
            let clearing: Clearing = self.client.fetch(SETTLEMENT, &query).await.map_err(unavailable)?;
            let bank = self.settings.membership.bank;
            let Some(member) = clearing.members.iter().find(|member| member.institution.0 == bank) else {
                // A bank that has left still sends the empty bundles that return its customers' payments.
                let (currency_text, from) = (Some(AssetText(*currency)), Some(InstitutionText(bank)));
                let sent = InterbankQuery { currency: currency_text, from, ..InterbankQuery::default() };
                if !self.client.interbank_channels(&sent).await.map_err(unavailable)?.channels.is_empty() {
                    continue;
                }
                return Err(Fault::unavailable(format!(
                    "{bank} is not a member of the clearing in {currency}, or the credential may not see its account"
                )));
            };
            self.check_account(member.forecast.account.0)?;
            if let Some(from) = self.settings.membership.other_banks.first().copied() {
                self.check_key(Channel { currency: *currency, from, to: bank, lane: 0 }).await?;
            }
        }
        Ok(())
    }

    /// Checks the key's authority by rejecting a bundle that cannot exist. The node's dry run always refuses that, but it
    /// checks the signature first.
    async fn check_key(&self, channel: Channel) -> Result<(), Fault> {
        let code = "MS03".parse().map_err(|_| Fault::stopped("a reason code is not a valid text"))?;
        let probe = interbank::Instruction::Reject { channel, sequence: u64::MAX, code };
        let valid_until = now().saturating_add(PROBE_VALIDITY_MILLISECONDS);
        match self.submit(probe.into(), valid_until).await? {
            Submitted::Refused { code, message }
                if matches!(code.as_str(), "unauthorised" | "key_not_permitted" | "key_expired") =>
            {
                Err(Fault::unavailable(format!("`shared.key_file` cannot sign for the settlement account: {message}")))
            }
            _ => Ok(()),
        }
    }

    /// The events of another settlement account would not be in the stream.
    fn check_account(&self, actual: AccountId) -> Result<(), Fault> {
        let configured = self.settings.settlement_account;
        if actual == configured || self.settings.reads_all_events {
            return Ok(());
        }
        Err(Fault::stopped(format!(
            "the bank settles through {actual}, but `shared.settlement_account` is {configured}; to change the account, or \
             to use one for each currency, set `shared.all_events = true`"
        )))
    }

    fn check_applied(&self, status: &TransactionStatus) -> Result<(), Fault> {
        self.client.require_height(status.height.as_ref().map_or(0, |height| height.0));
        for (_, event) in self.client.interbank_events(&status.events).map_err(unavailable)? {
            let (interbank::Event::Sent { channel, payer, payee, .. }
            | interbank::Event::Closed { channel, payer, payee, .. }) = event;
            let own = if channel.from == self.settings.membership.bank { Some(payer) } else { payee };
            own.map_or(Ok(()), |account| self.check_account(account))?;
        }
        Ok(())
    }

    fn keys_in(&self, all: &SealingKeyList, bank: InstitutionCode) -> Result<PublishedKeys, Fault> {
        let Some(own) = all.institutions.iter().find(|own| own.institution.0 == bank) else { return Ok(None) };
        let keys: Result<(SealingKey, Option<SealingKey>), _> =
            Read::read_as(&own.key, "key").and_then(|key| Ok((key, own.auditor.read_as("auditor")?)));
        keys.map(Some).map_err(|error| {
            unavailable(ClientError::Answer { url: self.client.node().to_owned(), reason: error.to_string() })
        })
    }

    fn cached_instruction(&self, id: PaymentId) -> Option<interbank::Instruction> {
        let cached = self.instructions.lock().unwrap_or_else(PoisonError::into_inner);
        cached.iter().find(|(own, _)| *own == id).map(|(_, instruction)| instruction.clone())
    }

    fn cache_instruction(&self, id: PaymentId, instruction: interbank::Instruction) {
        let mut cached = self.instructions.lock().unwrap_or_else(PoisonError::into_inner);
        cached.push_front((id, instruction));
        cached.truncate(INSTRUCTIONS_MAX);
    }

    fn open_feed(&self, chain: ChainId, cursor: Cursor) -> Feed {
        let query = EventsQuery {
            after: Some(cursor.to_string()),
            transactions: Some(true),
            account: (!self.settings.reads_all_events).then(|| self.settings.settlement_account.to_string()),
            chain: Some(chain.0.to_string()),
            details: None,
        };
        let (client, node) = (self.client.clone(), self.client.node().to_owned());
        let (url, (sender, events)) = (node.clone(), mpsc::channel(READ_AHEAD_MAX));
        let reader = tokio::spawn(async move {
            let mut stream = client.events_of(&url, &query);
            loop {
                let next = stream.next().await;
                let has_failed = next.is_err();
                if sender.send(next).await.is_err() || has_failed {
                    return;
                }
            }
        });
        Feed { node, cursor, events, reader }
    }

    /// Moves the feed's cursor over an event, and returns its changes.
    fn take_event(&self, feed: &mut Feed, event: Result<Event, ClientError>) -> Result<Vec<Change>, Fault> {
        let event = event.map_err(|error| self.stream_fault(feed, &error))?;
        let cursor = event.cursor.parse::<Cursor>().map_err(Fault::unavailable)?;
        if cursor <= feed.cursor {
            return Err(Fault::unavailable(format!("{} sent event {cursor} after {}", feed.node, feed.cursor)));
        }
        let mut changes = Vec::new();
        if let (Some(id), Some(TransactionState::Applied)) = (&event.transaction, event.state) {
            let transaction =
                id.parse::<TransactionId>().map_err(|_| Fault::unavailable("an event has an invalid id"))?;
            let of_bundles = self.client.interbank_events(&event.events).map_err(unavailable)?;
            let of_accounts = self.client.direct_events(&event.events).map_err(unavailable)?;
            changes = Change::all_of(transaction, Timestamp::new(event.time.0), of_bundles, &of_accounts);
        }
        feed.cursor = cursor;
        Ok(changes)
    }

    fn stream_fault(&self, feed: &Feed, error: &ClientError) -> Fault {
        if self.client.node() == feed.node {
            self.client.use_next_node();
        }
        let mut lacking = self.without_history.lock().unwrap_or_else(PoisonError::into_inner);
        if error.problem().is_some_and(|problem| problem.code == ProblemKind::NotFound) {
            lacking.insert(feed.node.clone());
        }
        if self.client.nodes().iter().all(|node| lacking.contains(node)) {
            return Fault::stopped(format!(
                "no node has the shared ledger's events after {}, so the outcomes of bundles are unknown: {error}; add a \
                 node with that history to `shared.nodes`",
                feed.cursor
            ));
        }
        Fault::unavailable(format!("cannot read the shared ledger's events: {error}"))
    }

    /// Checks that silence means an idle ledger, and not a node that is cut off.
    async fn check_node(&self) -> Result<(), Fault> {
        if let Some(problem) = self.client.staleness().await.map_err(unavailable)? {
            let node = self.client.node().to_owned();
            self.client.use_next_node();
            return Err(Fault::unavailable(format!("the shared ledger's node {node} has no new blocks: {problem}")));
        }
        Ok(())
    }
}

#[async_trait]
impl SharedLedger for SharedNodes {
    async fn chain(&self) -> Result<ChainId, Fault> {
        self.client.chain().await.map_err(unavailable)
    }

    async fn snapshot(&self, min_height: u64) -> Result<Snapshot, Fault> {
        self.client.require_height(min_height);
        if !self.has_checked_terms.load(Ordering::Relaxed) {
            self.check_terms().await?;
            self.has_checked_terms.store(true, Ordering::Relaxed);
        }
        let bank = Some(InstitutionText(self.settings.membership.bank));
        let outgoing = InterbankQuery { from: bank.clone(), ..InterbankQuery::default() };
        let incoming = InterbankQuery { to: bank, ..InterbankQuery::default() };
        let height = self.client.status().await.map_err(unavailable)?.height.0;
        self.client.require_height(height);
        let channels = self.client.interbank_channels(&outgoing).await.map_err(unavailable)?.channels;
        let bundles = self.client.interbank_bundles(&incoming).await.map_err(unavailable)?.bundles;
        let channels = channels.into_iter().map(|own| ChannelHead {
            channel: own.channel.channel(),
            next_sequence: own.next_sequence.0,
            bookmark: own.bookmark.0.0,
        });
        let open = bundles.into_iter().map(|own| OpenBundle {
            channel: own.channel.channel(),
            sequence: own.sequence.0,
            sent: own.sent.0,
        });
        let cursor = Cursor { height, position: END_OF_BLOCK };
        Ok(Snapshot { cursor, channels: channels.collect(), open: open.collect() })
    }

    async fn changes(&self, after: Cursor) -> Result<Changes, Fault> {
        let chain = self.chain().await?;
        let kept = self.feed.lock().unwrap_or_else(PoisonError::into_inner).take();
        let mut feed = kept.filter(|feed| feed.cursor == after).unwrap_or_else(|| self.open_feed(chain, after));
        let Ok(first) = tokio::time::timeout(SILENCE, feed.events.recv()).await else {
            self.check_node().await?;
            if self.client.node() == feed.node {
                *self.feed.lock().unwrap_or_else(PoisonError::into_inner) = Some(feed);
            }
            return Ok(Changes { changes: Vec::new(), cursor: after });
        };
        let first = first.ok_or_else(|| Fault::unavailable("the stream of the shared ledger's events ended"))?;
        let mut changes = self.take_event(&mut feed, first)?;
        for _ in 0..READ_AHEAD_MAX {
            if !changes.is_empty() {
                break;
            }
            let Ok(next) = feed.events.try_recv() else { break };
            changes = self.take_event(&mut feed, next)?;
        }
        let cursor = feed.cursor;
        self.client.require_height(cursor.height);
        self.without_history.lock().unwrap_or_else(PoisonError::into_inner).clear();
        *self.feed.lock().unwrap_or_else(PoisonError::into_inner) = Some(feed);
        Ok(Changes { changes, cursor })
    }

    async fn instruction(&self, id: PaymentId) -> Result<interbank::Instruction, Fault> {
        if let Some(instruction) = self.cached_instruction(id) {
            return Ok(instruction);
        }
        let instruction = self.client.interbank_instruction(id).await.map_err(unavailable)?.ok_or_else(|| {
            self.client.use_next_node();
            Fault::unavailable(format!(
                "the node does not have instruction {id}; add a node with that history to `shared.nodes`"
            ))
        })?;
        self.cache_instruction(id, instruction.clone());
        Ok(instruction)
    }

    async fn directory(&self) -> Result<Arc<Banks>, Fault> {
        let kept = self.directory.lock().unwrap_or_else(PoisonError::into_inner).clone();
        if let Some((_, directory)) = kept.as_ref().filter(|(asked, _)| asked.elapsed() < DIRECTORY_AGE_MAX) {
            return Ok(directory.clone());
        }
        let (asked, directory) = (Instant::now(), Arc::new(self.client.addressing().await.map_err(unavailable)?));
        let version = |bank| directory.profiles.get(bank).map_or(1, |profile| profile.line_version);
        if kept
            .is_some_and(|(_, known)| known.profiles.iter().any(|(bank, profile)| version(bank) < profile.line_version))
        {
            self.client.use_next_node();
            return Err(Fault::unavailable("the shared ledger's node has an outdated bank directory"));
        }
        *self.directory.lock().unwrap_or_else(PoisonError::into_inner) = Some((asked, directory.clone()));
        Ok(directory)
    }

    async fn keys(&self, bank: InstitutionCode) -> Result<Option<(SealingKey, Option<SealingKey>)>, Fault> {
        published_keys(&self.client, bank).await.map_err(unavailable)
    }

    async fn keys_of_both(&self, banks: [InstitutionCode; 2]) -> Result<[PublishedKeys; 2], Fault> {
        let all: SealingKeyList = self.client.fetch(SEALING_KEYS, &()).await.map_err(unavailable)?;
        let [first, second] = banks.map(|bank| self.keys_in(&all, bank));
        Ok([first?, second?])
    }

    async fn direct_instructions(&self, id: TransactionId) -> Result<Vec<(u8, direct::Instruction)>, Fault> {
        self.client.direct_instructions(id).await.map_err(unavailable)?.ok_or_else(|| {
            self.client.use_next_node();
            Fault::unavailable(format!(
                "the node does not have transaction {id}; add a node with that history to `shared.nodes`"
            ))
        })
    }

    async fn has_own_signers(&self, id: TransactionId, account: AccountId) -> Result<bool, Fault> {
        let transaction = self.client.transaction(id, None, Duration::ZERO).await.map_err(unavailable)?;
        let content = transaction
            .content
            .ok_or_else(|| Fault::unavailable(format!("the node does not show transaction {id}")))?;
        let account = self.client.account(&account.to_string()).await.map_err(unavailable)?;
        let signed = account.keys.iter().filter(|own| content.signers.contains(&own.key));
        Ok(signed.map(|own| u64::from(own.weight)).sum::<u64>() >= u64::from(account.threshold))
    }

    async fn open_deposits(&self) -> Result<Vec<OpenDeposit>, Fault> {
        self.client.open_deposits(self.settings.membership.bank).await.map_err(unavailable)
    }

    async fn is_deposit(&self, uetr: Uetr, payer: AccountId) -> Result<bool, Fault> {
        let found: Result<DepositStatus, _> = self.client.fetch(&format!("{DEPOSITS}/{uetr}"), &()).await;
        match found {
            Ok(deposit) => Ok(deposit.payer.0 == payer),
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => Ok(false),
            Err(error) => Err(unavailable(error)),
        }
    }

    async fn contested(&self, ibans: &[(AccountId, String)]) -> Result<BTreeSet<AccountId>, Fault> {
        crate::ibans::contested(&self.client, ibans).await
    }

    async fn resolve(&self, ibans: &[String]) -> Result<Vec<Option<AccountId>>, Fault> {
        crate::ibans::owners(&self.client, ibans).await
    }

    async fn words(&self, at: PaymentId, keys: &[Opener]) -> Result<Option<Text140>, Fault> {
        self.client.sealed_words(at, keys).await.map_err(|error| {
            self.client.use_next_node();
            unavailable(error)
        })
    }

    async fn existing(&self, accounts: &BTreeSet<AccountId>) -> Result<BTreeMap<AccountId, Existing>, Fault> {
        let request = AccountsRequest { accounts: accounts.iter().copied().map(AccountText).collect() };
        let answer: AccountsAnswer = self.client.query(ACCOUNTS_QUERY, &request).await.map_err(unavailable)?;
        if !answer.hidden.is_empty() {
            return Err(Fault::unavailable(
                "cannot tell which payees are on the shared ledger: `shared.token_file` needs the scope `all`",
            ));
        }
        let mut found = BTreeMap::new();
        let present = accounts.iter().filter(|id| !answer.missing.contains(&AccountText(**id)));
        let present: Vec<String> = present.map(AccountId::to_string).collect();
        let mut reads = futures::stream::iter(present)
            .map(|id| async move { self.client.account(&id).await })
            .buffer_unordered(ACCOUNT_READS_AT_ONCE);
        while let Some(account) = reads.next().await {
            let account = account.map_err(unavailable)?;
            let readers = account.keys.iter().filter_map(|own| account_reader(&own.key.parse().ok()?)).collect();
            let id = account.account.parse().map_err(Fault::unavailable)?;
            found.insert(id, Existing { facts: (&account).into(), label: account.label, readers });
        }
        Ok(found)
    }

    async fn confirm(&self, payee: &Party) -> Result<(NameMatch, Option<Reason>), Fault> {
        if self.client.account(&payee.account.to_string()).await.map_err(unavailable)?.status == AccountStatus::Closed {
            return Ok((NameMatch::NotAvailable, Some(Reason::AC04)));
        }
        let payees = vec![AccountName { account: AccountText(payee.account), name: payee.name.as_str().to_owned() }];
        let answer: NameCheckAnswer =
            self.client.query(NAMES_CHECK, &NameCheckRequest { payees }).await.map_err(unavailable)?;
        Ok((answer.results.first().copied().unwrap_or(NameMatch::NotAvailable), None))
    }

    async fn settlement_account(&self, currency: AssetCode) -> Result<AccountId, Fault> {
        if !self.settings.reads_all_events {
            return Ok(self.settings.settlement_account);
        }
        let query = SettlementQuery { currency: AssetText(currency) };
        let clearing: Clearing = self.client.fetch(SETTLEMENT, &query).await.map_err(unavailable)?;
        let member = clearing.members.iter().find(|member| member.institution.0 == self.settings.membership.bank);
        Ok(member.map_or(self.settings.settlement_account, |member| member.forecast.account.0))
    }

    async fn submit_all(&self, instructions: Vec<Instruction>, valid_until: Timestamp) -> Result<Submitted, Fault> {
        let chain = self.chain().await?;
        let signed = {
            let signer: &dyn Signer = &self.key;
            let built = build(chain, instructions, &[signer.public()], fresh_reference(valid_until), valid_until);
            sign(built.map_err(Fault::unavailable)?, &[signer]).map_err(Fault::unavailable)?
        };
        let (refusal, report) = match self.client.submit(&signed, PATIENCE).await {
            Ok(status) => return self.check_applied(&status).map(|()| Submitted::Applied),
            Err(SubmitError::Refused(status)) => (status.refusal, "the transaction was refused".to_owned()),
            Err(SubmitError::RefusedBeforeSending(problem)) => {
                let problem = *problem;
                (problem.refusal, problem.detail)
            }
            Err(error) => (None, error.to_string()),
        };
        let refusal = refusal.ok_or(Fault::Unavailable(report))?;
        Ok(Submitted::Refused { code: refusal.code, message: refusal.message })
    }
}

fn unavailable(error: ClientError) -> Fault {
    Fault::Unavailable(format!("the shared ledger: {error}"))
}

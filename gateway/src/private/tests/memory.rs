//! A private ledger in memory: the real rules, with one block for each transaction.

use crate::fault::Fault;
use crate::private::ledger::{AccountFacts, Block, Ledger, Location, RequestFacts, Verdict};
use async_trait::async_trait;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard};
use syndic_client::api::account::AccountStatus;
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::families::checkout::CheckoutStatus;
use syndic_client::api::families::notice::{Notice, NoticePage};
use syndic_client::api::payment_details::DetailedPayment;
use syndic_client::api::payment_details::files::{Reader, Recorded};
use syndic_client::api::payment_record::{PaymentPage, PaymentRecord};
use syndic_client::api::refusal::Refusal;
use syndic_client::api::request::RequestStatus;
use syndic_ledger::Sandbox;
use syndic_types::account::{AccountId, FreezeGrade};
use syndic_types::asset::AssetCode;
use syndic_types::block;
use syndic_types::families::directory::{Directory, Home, NumberRange};
use syndic_types::families::idempotency;
use syndic_types::genesis::{ChainId, Parameters};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, DocumentHash, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Height, Timestamp};
use syndic_types::payment_record::Payment;
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::signature::PublicKey;
use syndic_types::state::{self, StateKey, StateValue};
use syndic_types::transaction::{SignedTransaction, TransactionId};

pub(super) const CHAIN: ChainId = ChainId(Digest::ZERO);
/// Small, so that reading the history takes several pages.
const PAGE_MAX: usize = 3;

#[derive(Clone)]
pub(super) struct History {
    sandbox: Sandbox,
    contents: BTreeMap<TransactionId, Recorded>,
    /// From the genesis on, each with its transaction.
    blocks: Vec<(block::Block, Option<TransactionId>)>,
    pub(super) payments: Vec<PaymentRecord>,
    pub(super) notices: Vec<Notice>,
}

pub(super) struct Memory {
    history: Mutex<History>,
    /// After so many further transactions of a gateway, its connection breaks once.
    pub(super) breaks_after: Mutex<Option<usize>>,
}

fn shown(block: &block::Block) -> Block {
    Block { height: block.height.get(), digest: block.digest(), time: block.timestamp }
}

impl History {
    pub(super) fn wait(&mut self, milliseconds: u64) {
        let later = self.sandbox.now().saturating_add(milliseconds);
        self.sandbox.advance(later).unwrap();
    }

    pub(super) fn run(&mut self, instructions: Vec<Instruction>) -> Verdict {
        self.wait(1);
        let receipt = self.sandbox.run(instructions.clone()).unwrap();
        self.append(&receipt, instructions)
    }

    fn append(&mut self, receipt: &Receipt, instructions: Vec<Instruction>) -> Verdict {
        let postings = match &receipt.outcome {
            Outcome::Applied { postings } => postings,
            Outcome::Refused(refusal) => return Verdict::of_refusal(Refusal::from(refusal)),
        };
        let parent = &self.blocks.last().unwrap().0;
        let block = block::Block {
            height: Height::new(parent.height.get() + 1),
            parent: parent.digest(),
            timestamp: self.sandbox.now(),
            reveal: receipt.transaction.0,
            ..parent.clone()
        };
        let payments = Payment::all_of(receipt.transaction, postings, &instructions, &mut |_| None);
        self.payments.extend(payments.into_iter().filter_map(|payment| PaymentRecord::of(&block, payment, |_| true)));
        self.notices.extend(Notice::all_of(&block, receipt, &instructions));
        let location = Location { height: block.height.get(), position: 0, block: block.digest() };
        self.contents.insert(receipt.transaction, (location.height, instructions));
        self.blocks.push((block, Some(receipt.transaction)));
        Verdict::Applied(receipt.transaction, Some(location))
    }

    pub(super) fn balance(&self, account: AccountId, asset: AssetCode) -> u64 {
        match self.sandbox.state().get(&StateKey::Holding(account, asset)) {
            Some(StateValue::Holding(holding)) => holding.available.get(),
            _ => 0,
        }
    }
}

impl Memory {
    /// Each account has `funds` of each asset.
    pub(super) fn new(accounts: &[AccountId], other: InstitutionCode, assets: &[AssetCode], funds: u64) -> Self {
        let now = Timestamp::new(1_800_000_000_000);
        let accounts: BTreeSet<AccountId> = accounts.iter().copied().collect();
        let assets: BTreeMap<AssetCode, u8> = assets.iter().map(|asset| (*asset, 2)).collect();
        let sandbox = Sandbox::new(now, &accounts, &[other], &assets, Amount::new(funds));
        let history = History {
            sandbox,
            contents: BTreeMap::new(),
            blocks: vec![(block::Block::genesis(CHAIN, now), None)],
            payments: Vec::new(),
            notices: Vec::new(),
        };
        Self { history: Mutex::new(history), breaks_after: Mutex::default() }
    }

    pub(super) fn history(&self) -> MutexGuard<'_, History> {
        self.history.lock().unwrap()
    }

    fn count_transaction(&self) -> Result<(), Fault> {
        let mut left = self.breaks_after.lock().unwrap();
        if *left == Some(0) {
            *left = None;
            return Err(Fault::unavailable("the connection broke"));
        }
        *left = left.map(|left| left - 1);
        Ok(())
    }

    fn value(&self, key: StateKey) -> Option<StateValue> {
        self.history().sandbox.state().get(&key).cloned()
    }
}

#[async_trait]
impl Ledger for Memory {
    fn key(&self) -> PublicKey {
        self.history().sandbox.key()
    }

    fn now(&self) -> Timestamp {
        self.history().sandbox.now()
    }

    async fn chain(&self) -> Result<ChainId, Fault> {
        Ok(CHAIN)
    }

    async fn retention(&self) -> Result<u64, Fault> {
        Ok(Parameters::DEFAULT.order_retention)
    }

    async fn tip(&self) -> Result<Block, Fault> {
        Ok(shown(&self.history().blocks.last().unwrap().0))
    }

    async fn block(&self, height: u64) -> Result<Option<Block>, Fault> {
        Ok(self.history().blocks.get(usize::try_from(height).unwrap()).map(|(block, _)| shown(block)))
    }

    async fn attested(&self) -> Result<Option<Block>, Fault> {
        self.tip().await.map(Some)
    }

    async fn await_block_after(&self, _: u64) {}

    fn require_height(&self, _: u64) {}

    fn required_height(&self) -> u64 {
        self.history().blocks.len() as u64 - 1
    }

    async fn payments(&self, query: &BookingsQuery) -> Result<PaymentPage, Fault> {
        let after: u64 = query.after.as_deref().map_or(0, |after| after.split(':').next().unwrap().parse().unwrap());
        let mut page = PaymentPage { payments: Vec::new(), next: None, missing_through: None, incomplete: Vec::new() };
        let all = self.history().payments.clone();
        for record in all.into_iter().filter(|record| record.height.0 > after) {
            let last = page.payments.last().map(|last| last.height.0);
            if query.transaction.is_none() && page.payments.len() >= PAGE_MAX && last != Some(record.height.0) {
                page.next = last.map(|height| format!("{height}:0"));
                break;
            }
            let parties = [&record.originator, &record.beneficiary];
            let is_of = |code: &str| parties.into_iter().flatten().any(|party| party.0.institution.as_str() == code);
            if query.transaction.as_ref().is_none_or(|id| record.id.starts_with(&id.0.to_string()))
                && query.institution.as_deref().is_none_or(is_of)
            {
                page.payments.push(record);
            }
        }
        Ok(page)
    }

    async fn notices(&self, query: &BookingsQuery) -> Result<NoticePage, Fault> {
        let after: u64 = query.after.as_deref().map_or(0, |after| after.split(':').next().unwrap().parse().unwrap());
        let (mut page, mut all) = (NoticePage::default(), self.history().notices.clone());
        all.retain(|own| {
            own.height.0 > after && query.transaction.as_ref().is_none_or(|id| id.0 == own.id.0.transaction.0)
        });
        let last = all.get(PAGE_MAX - 1).map(|own| own.height.0);
        all.retain(|own| last.is_none_or(|last| own.height.0 <= last));
        (page.notices, page.next) = (all, last.map(|height| format!("{height}:0")));
        Ok(page)
    }

    async fn request(&self, id: PaymentId) -> Result<Option<RequestFacts>, Fault> {
        let Some(StateValue::Request(state)) = self.value(StateKey::Request(id)) else { return Ok(None) };
        let status = match CheckoutStatus::at(self.now(), &state, None) {
            CheckoutStatus::Open => RequestStatus::Open,
            CheckoutStatus::Done => RequestStatus::Paid,
            _ => RequestStatus::Over,
        };
        let own = state.request;
        Ok(Some(RequestFacts { to: own.to, from: own.from, asset: own.asset, amount: own.amount, status }))
    }

    async fn relay(&self, signed: &SignedTransaction) -> Result<Verdict, Fault> {
        let (mut history, id) = (self.history(), signed.content.id());
        if history.blocks.iter().any(|(_, known)| *known == Some(id)) {
            return Ok(Verdict::Applied(id, None));
        }
        history.wait(1);
        let receipt = history.sandbox.run_transaction(&signed.content).unwrap();
        let verdict = history.append(&receipt, signed.content.instructions.to_vec());
        if matches!(verdict, Verdict::Applied(..)) {
            self.count_transaction()?;
        }
        Ok(verdict)
    }

    async fn has_details(&self) -> Result<bool, Fault> {
        Ok(true)
    }

    async fn details(&self, payments: &[PaymentId]) -> Result<Vec<DetailedPayment>, Fault> {
        let mut reader = Reader::new(|id| Ok::<_, Fault>(self.history().contents.get(&id).cloned()));
        payments.iter().filter_map(|payment| reader.details(*payment, |_| true).transpose()).collect()
    }

    async fn locate(&self, transactions: &[TransactionId]) -> Result<BTreeMap<TransactionId, Location>, Fault> {
        let mut found = BTreeMap::new();
        for (block, id) in &self.history().blocks {
            if let Some(id) = id.filter(|id| transactions.contains(id)) {
                found.insert(id, Location { height: block.height.get(), position: 0, block: block.digest() });
            }
        }
        Ok(found)
    }

    async fn accounts(
        &self,
        accounts: &[AccountId],
        asset: Option<AssetCode>,
    ) -> Result<BTreeMap<AccountId, AccountFacts>, Fault> {
        let facts = |id: &AccountId| {
            let StateValue::Account(own) = self.value(StateKey::Account(*id))? else { return None };
            let (status, is_blocked) = match own.status {
                state::AccountStatus::Active => (AccountStatus::Active, false),
                state::AccountStatus::Frozen { grade, .. } => (AccountStatus::Frozen, grade == FreezeGrade::HoldAll),
                state::AccountStatus::Closed => (AccountStatus::Closed, false),
            };
            let available = asset.map_or(0, |asset| self.history().balance(*id, asset));
            Some((*id, AccountFacts { label: own.label.to_string(), status, is_blocked, available }))
        };
        Ok(accounts.iter().filter_map(facts).collect())
    }

    async fn directory(&self, bank: InstitutionCode) -> Result<(Directory, Option<Home>), Fault> {
        let (mut profiles, mut home) = (Vec::new(), None);
        for entry in self.history().sandbox.state() {
            if let (StateKey::Directory(key), StateValue::Directory(state)) = entry {
                profiles.push((key.0, state.profile.clone()));
                home = home.or(state.home.clone().filter(|_| key.0 == bank));
            }
        }
        Ok((Directory::from_iter(profiles), home))
    }

    async fn contested(&self, ibans: &[(AccountId, String)]) -> Result<BTreeSet<AccountId>, Fault> {
        Ok(crate::ibans::contested_in(|key| self.value(key), ibans))
    }

    async fn holders(&self, ids: &[AccountId]) -> Result<Vec<Option<AccountId>>, Fault> {
        use syndic_client::api::addressing::stands_for;
        use syndic_types::families::alias::{Key, State};
        let holder = |id: &AccountId| {
            self.history().sandbox.state().iter().find_map(|entry| {
                let (StateKey::Alias(Key::Owner(Actor::Account(owner))), StateValue::Alias(state)) = entry else {
                    return None;
                };
                let State::Owner(aliases) = &**state else { return None };
                let is_its = |text: &str| stands_for(text, *id);
                aliases.iter().any(|alias| is_its(alias.as_str())).then_some(*owner)
            })
        };
        Ok(ids.iter().map(holder).collect())
    }

    async fn first_account(&self, bank: InstitutionCode, range: NumberRange) -> Result<Option<AccountId>, Fault> {
        let [first, last] =
            [range.first, range.last].map(|number| StateKey::Account(AccountId { institution: bank, number }));
        let found = self.history().sandbox.state().range(first..=last).next().map(|(key, _)| *key);
        Ok(if let Some(StateKey::Account(account)) = found { Some(account) } else { None })
    }

    async fn record(&self, author: Actor, document: DocumentHash) -> Result<Option<(Timestamp, String)>, Fault> {
        Ok(match self.value(StateKey::Record(author, document)) {
            Some(StateValue::Record(record)) => Some((record.recorded, record.topic.to_string())),
            _ => None,
        })
    }

    async fn recorded_in(&self, author: Actor, document: DocumentHash) -> Result<Option<TransactionId>, Fault> {
        Ok(match self.value(StateKey::Record(author, document)) {
            Some(StateValue::Record(record)) => Some(record.transaction),
            _ => None,
        })
    }

    async fn claims(&self, owner: AccountId, keys: &[String]) -> Result<Vec<Option<TransactionId>>, Fault> {
        let claim = |key: &String| {
            let key = idempotency::Key::of(Actor::Account(owner), &key.parse().unwrap());
            let StateValue::Idempotency(state) = self.value(syndic_types::used_keys::claimed(key))? else {
                return None;
            };
            (self.now() < state.until).then_some(state.transaction)
        };
        Ok(keys.iter().map(claim).collect())
    }

    async fn submit(&self, transactions: Vec<Vec<Instruction>>) -> Result<Vec<Verdict>, Fault> {
        let mut verdicts = Vec::new();
        for instructions in transactions {
            // Lets a second gateway take its turn.
            tokio::task::yield_now().await;
            verdicts.push(self.history().run(instructions));
            self.count_transaction()?;
        }
        Ok(verdicts)
    }
}

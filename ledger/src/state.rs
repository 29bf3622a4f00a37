//! What execution reads, and the overlay in which it works.
//!
//! - the host's state is only read; what changes stays in the overlay until the block is done;
//! - a transaction that is refused leaves the overlay as it found it;
//! - a key of one kind holds a value of that kind, or the state is damaged.

mod group;
mod tables;

pub use group::KeyGroup;

use crate::index_map::IndexMap;
use std::collections::BTreeMap;
use std::sync::OnceLock;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::auction::AuctionState;
use syndic_types::families::{
    agreement, alias, attestation, campaign, contract, direct, distribution, fx, interbank, kyc, mandate,
    payment_return, payout, policy, settlement,
};
use syndic_types::families::{approvals, authority, card, directory, entitlement, firm_quote, rights, standby};
use syndic_types::gift::GiftState;
use syndic_types::governance::{AssetCodeState, LastChangeState, ProposalNumber, Setting};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, DocumentHash, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::offer::OfferState;
use syndic_types::request::RequestState;
use syndic_types::signature::PublicKey;
use syndic_types::state::{
    AccountState, AssetState, ChainState, EndingItemState, EndingState, FormerVoteKeysState, HoldingState,
    InstitutionState, ParametersState, PaymentState, ProposalState, QuotaUseState, RecordState, RosterState, SlotState,
    SponsorshipState, StateKey, StateValue,
};
use syndic_types::transaction::TransactionId;
use syndic_types::voucher::{SaleState, ShownCode, ShownState, VoucherHolderState, VoucherTermsState};
use tables::{Slot, Tables};

/// About the keys of the few payments that one thread reads together.
const READ_AHEAD_KEYS: usize = 256;

/// The state after the last executed block, as the host keeps it.
pub trait StateRead {
    /// The value of a key, `None` if there is none.
    ///
    /// # Errors
    /// The host could not read.
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable>;

    /// Gives `take` the values of some keys, in their order. A host may read them in parallel.
    ///
    /// # Errors
    /// The host could not read.
    fn get_each(
        &self,
        keys: &[StateKey],
        mut take: impl FnMut(StateKey, Option<StateValue>),
    ) -> Result<(), Unreadable> {
        keys.iter().try_for_each(|key| self.get(key).map(|value| take(*key, value)))
    }

    /// Internal: false only if no key of the group has a value.
    #[doc(hidden)]
    fn may_have(&self, _: KeyGroup) -> bool {
        true
    }

    /// Internal: whether [`Self::get_each`] and [`Self::run_jobs`] use several threads.
    #[doc(hidden)]
    fn is_parallel(&self) -> bool {
        false
    }

    /// Internal: calls `job` once with each number below `jobs`, in any order and on any threads, and waits for all.
    #[doc(hidden)]
    fn run_jobs(&self, jobs: usize, job: &(dyn Fn(usize) + Sync)) {
        (0..jobs).for_each(job);
    }

    /// How many keys of the state tree have a value.
    fn entries(&self) -> u64;

    /// Whether a transaction of this id, which names this end of validity, was executed. The host may forget the
    /// ids of the minutes that [`crate::Effects::expired_id_minutes`] lists.
    ///
    /// # Errors
    /// The host could not read.
    fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable>;
}

/// The host could not read the state, or what it read is damaged. Execution stops without a verdict: this is
/// never a reason to call a transaction or a block invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the state could not be read: execution stopped without a verdict")]
pub struct Unreadable;

/// [`StateRead`] as a trait object. The rules are then compiled once, in this crate, and not again for each kind of store.
pub(crate) trait Host {
    fn value(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable>;
    fn values(&self, keys: &[StateKey], take: &mut dyn FnMut(StateKey, Option<StateValue>)) -> Result<(), Unreadable>;
    fn may_have_group(&self, group: KeyGroup) -> bool;
    fn has_threads(&self) -> bool;
    fn run(&self, jobs: usize, job: &(dyn Fn(usize) + Sync));
    fn count(&self) -> u64;
    fn has_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable>;
}

impl<S: StateRead> Host for S {
    fn value(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        self.get(key)
    }

    fn values(&self, keys: &[StateKey], take: &mut dyn FnMut(StateKey, Option<StateValue>)) -> Result<(), Unreadable> {
        self.get_each(keys, take)
    }

    fn may_have_group(&self, group: KeyGroup) -> bool {
        self.may_have(group)
    }

    fn has_threads(&self) -> bool {
        self.is_parallel()
    }

    fn run(&self, jobs: usize, job: &(dyn Fn(usize) + Sync)) {
        self.run_jobs(jobs, job);
    }

    fn count(&self) -> u64 {
        self.entries()
    }

    fn has_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable> {
        self.is_executed(id, valid_until)
    }
}

/// The state as the transactions of a block see and change it.
pub(crate) struct Overlay<'a> {
    state: &'a dyn Host,
    /// All that was read or written in this block.
    tables: Tables,
    /// Whether the host may have a key of each group that was asked for, or this block has written one.
    groups: IndexMap<KeyGroup, bool>,
    /// Set once the host has failed or a value had the wrong kind: rows may then lack their values.
    has_failed: bool,
    /// The keys that the current step wrote, each once.
    journal: Vec<Change>,
    /// How many keys of the state have a value, with all that was written.
    count: u64,
    savepoint: Option<Savepoint>,
    /// The slots of the last asset and of the last policy, so that a series of payments looks them up once.
    last_asset: Option<(AssetCode, Slot)>,
    last_policy: Option<(AssetCode, Slot)>,
    /// The value of a typed table that [`Self::get`] last returned.
    widened: Option<StateValue>,
}

/// A point within a step to which the overlay can go back.
struct Savepoint {
    /// The length of the journal then.
    journal: usize,
    count: u64,
    /// The values of the journal that were overwritten since, with their indexes.
    overwritten: Vec<(u32, Option<StateValue>)>,
}

struct Change {
    slot: Slot,
    key: StateKey,
    before: Option<StateValue>,
    after: Option<StateValue>,
}

/// One key that a transaction wrote, with its values before and after.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Touched<'a> {
    pub(crate) key: &'a StateKey,
    pub(crate) before: Option<&'a StateValue>,
    pub(crate) after: Option<&'a StateValue>,
}

/// The content of a value that must be of one kind.
macro_rules! of_kind {
    ($variant:ident, $value:expr) => {
        match $value {
            None => Ok(None),
            Some(StateValue::$variant(value)) => Ok(Some(value)),
            Some(_) => Err(Unreadable),
        }
    };
}

macro_rules! typed {
    ($($name:ident($($field:ident: $type:ty),*) = $key:expr => $variant:ident($value:ty);)*) => {
        $(pub(crate) fn $name(&mut self $(, $field: $type)*) -> Result<Option<&$value>, Unreadable> {
            of_kind!($variant, self.get($key)?)
        })*
    };
}

/// Counts the change of a key's value. Neither end is ever reached: memory ends before.
fn recount(count: &mut u64, key: &StateKey, had_value: bool, has_value: bool) {
    if key.is_in_tree() {
        *count = count.saturating_add(u64::from(has_value)).saturating_sub(u64::from(had_value));
    }
}

#[expect(clippy::indexing_slicing, reason = "a row names an index of the journal only while the journal has it")]
impl<'a> Overlay<'a> {
    pub(crate) fn new(state: &'a dyn Host) -> Self {
        Self {
            state,
            tables: Tables::default(),
            groups: IndexMap::default(),
            has_failed: false,
            journal: Vec::new(),
            count: state.count(),
            savepoint: None,
            last_asset: None,
            last_policy: None,
            widened: None,
        }
    }

    /// Deletes an entry if it is stored, and otherwise writes nothing.
    pub(crate) fn remove(&mut self, key: StateKey) -> Result<(), Unreadable> {
        if self.get(key)?.is_some() { self.set(key, None) } else { Ok(()) }
    }

    /// False only if no key of the group has a value.
    pub(crate) fn may_have(&mut self, group: KeyGroup) -> bool {
        let (index, is_new) = self.groups.entry(&group);
        if is_new {
            *self.groups.at_mut(index) = self.state.may_have_group(group);
        }
        *self.groups.at(index)
    }

    #[inline]
    fn is_in_empty_group(&mut self, key: &StateKey) -> bool {
        KeyGroup::of(key).is_some_and(|group| !self.may_have(group))
    }

    /// Reads together what is about to be asked for one by one. After an error the overlay is of no use.
    pub(crate) fn read_ahead(&mut self, keys: impl Iterator<Item = StateKey>) -> Result<(), Unreadable> {
        let (mut new, mut slots) = (Vec::with_capacity(READ_AHEAD_KEYS), Vec::with_capacity(READ_AHEAD_KEYS));
        keys.for_each(|key| {
            if !self.is_in_empty_group(&key)
                && let (slot, true) = self.tables.slot(&key)
            {
                new.push(key);
                slots.push(slot);
            }
        });
        let mut slots = slots.into_iter();
        let read = self.state.values(&new, &mut |_, mut value| {
            self.has_failed |= !slots.next().is_some_and(|slot| self.tables.fill(slot, &mut value, false));
        });
        self.has_failed |= read.is_err() || slots.next().is_some();
        self.check_host()
    }

    /// Maps the chunks of a slice on the host's threads, and gives the results in order.
    pub(crate) fn map_chunks<T: Sync, R: Send + Sync>(
        &self,
        items: &[T],
        length: usize,
        map: impl Fn(&[T]) -> R + Sync,
    ) -> Vec<R> {
        let jobs: Vec<(&[T], OnceLock<R>)> = items.chunks(length).map(|chunk| (chunk, OnceLock::new())).collect();
        self.state.run(jobs.len(), &|number| {
            jobs.get(number).map(|(chunk, result)| result.get_or_init(|| map(chunk)));
        });
        jobs.into_iter().map(|(chunk, result)| result.into_inner().unwrap_or_else(|| map(chunk))).collect()
    }

    const fn check_host(&self) -> Result<(), Unreadable> {
        if self.has_failed { Err(Unreadable) } else { Ok(()) }
    }

    /// Keeps what the last step wrote, and starts a step (a transaction, or the bookkeeping around them) that can be undone.
    pub(crate) fn begin(&mut self) {
        for change in &mut self.journal {
            self.has_failed |= !self.tables.fill(change.slot, &mut change.after, true);
        }
        self.journal.clear();
    }

    /// Undoes all that the current step wrote.
    pub(crate) fn undo(&mut self) {
        self.undo_from(0);
    }

    fn undo_from(&mut self, first: usize) {
        for mut change in self.journal.drain(first..) {
            recount(&mut self.count, &change.key, change.after.is_some(), change.before.is_some());
            self.tables.fill(change.slot, &mut change.before, false);
        }
    }

    /// Sets the savepoint. There is only one.
    pub(crate) fn save(&mut self) {
        self.savepoint = Some(Savepoint { journal: self.journal.len(), count: self.count, overwritten: Vec::new() });
    }

    /// Ends the savepoint, and keeps or undoes what was written since.
    pub(crate) fn end_savepoint(&mut self, keeps: bool) {
        let Some(savepoint) = self.savepoint.take().filter(|_| !keeps) else { return };
        for (index, value) in savepoint.overwritten.into_iter().rev() {
            self.journal[index as usize].after = value;
        }
        self.undo_from(savepoint.journal);
        self.count = savepoint.count;
    }

    /// How many keys of the state have a value, with all that was written so far.
    pub(crate) const fn count(&self) -> u64 {
        self.count
    }

    /// How many entries the current step adds. A holding that it empties makes up for one that it makes, and for nothing else: what
    /// else is made may later end in holdings for which there is always room, and those would pay for the next one.
    pub(crate) fn added(&self) -> u64 {
        let (mut holdings, mut emptied, mut others) = (0u64, 0u64, 0u64);
        for change in &self.journal {
            let is_holding = matches!(change.key, StateKey::Holding(..));
            let count = match (&change.before, &change.after) {
                (None, Some(_)) if is_holding => &mut holdings,
                (None, Some(_)) => &mut others,
                (Some(_), None) if is_holding => &mut emptied,
                _ => continue,
            };
            *count = count.saturating_add(1);
        }
        others.saturating_add(holdings.saturating_sub(emptied))
    }

    /// What the current step wrote so far.
    pub(crate) fn touched(&self) -> Vec<Touched<'_>> {
        self.each_touched().collect()
    }

    pub(crate) fn each_touched(&self) -> impl Iterator<Item = Touched<'_>> {
        self.journal.iter().map(|Change { key, before, after, .. }| Touched {
            key,
            before: before.as_ref(),
            after: after.as_ref(),
        })
    }

    /// The value after the block of every key that was written.
    pub(crate) fn into_changes(mut self) -> BTreeMap<StateKey, Option<StateValue>> {
        self.begin();
        self.tables.into_changes()
    }

    /// The host's state, for what is not a key of it.
    pub(crate) const fn host(&self) -> &'a dyn Host {
        self.state
    }

    /// The value of a key, of whatever kind.
    pub(crate) fn get(&mut self, key: StateKey) -> Result<Option<&StateValue>, Unreadable> {
        if self.is_in_empty_group(&key) {
            return Ok(None);
        }
        let slot = self.slot(&key)?;
        Ok(self.value(slot))
    }

    #[inline]
    fn value(&mut self, slot: Slot) -> Option<&StateValue> {
        match (self.tables.change(slot), slot) {
            (Some(change), _) => self.journal[change as usize].after.as_ref(),
            (None, Slot::Other(index)) => self.tables.others.at(index).value.as_ref(),
            (None, _) => {
                self.widened = self.tables.cloned(slot);
                self.widened.as_ref()
            }
        }
    }

    /// The slot of a key, with the host's value if the key was not asked for before.
    fn slot(&mut self, key: &StateKey) -> Result<Slot, Unreadable> {
        let (slot, is_new) = self.tables.slot(key);
        if is_new {
            self.load(slot, key);
        }
        self.check_host().map(|()| slot)
    }

    #[inline(never)]
    fn load(&mut self, slot: Slot, key: &StateKey) {
        self.has_failed |= !self.state.value(key).as_mut().is_ok_and(|value| self.tables.fill(slot, value, false));
    }

    /// Sets or deletes a value.
    pub(crate) fn set(&mut self, key: StateKey, value: Option<StateValue>) -> Result<(), Unreadable> {
        let slot = self.slot(&key)?;
        self.write(slot, &key, value);
        Ok(())
    }

    /// Sets a value whose key is known to be new to the state, without asking the host.
    pub(crate) fn set_new(&mut self, key: StateKey, value: StateValue) {
        let (slot, _) = self.tables.slot(&key);
        self.write(slot, &key, Some(value));
    }

    #[inline(always)]
    fn write(&mut self, slot: Slot, key: &StateKey, value: Option<StateValue>) {
        if let Some(group) = KeyGroup::of(key) {
            *self.groups.or_default(&group) = true;
        }
        let Some(index) = self.tables.change(slot) else {
            // Memory ends long before 2^32 changes.
            let before = self.tables.take(slot, self.journal.len() as u32);
            recount(&mut self.count, key, before.is_some(), value.is_some());
            return self.journal.push(Change { slot, key: *key, before, after: value });
        };
        let after = &mut self.journal[index as usize].after;
        recount(&mut self.count, key, after.is_some(), value.is_some());
        if let Some(savepoint) = &mut self.savepoint {
            savepoint.overwritten.push((index, after.take()));
        }
        *after = value;
    }

    pub(crate) fn account(&mut self, account: AccountId) -> Result<Option<&AccountState>, Unreadable> {
        let (index, is_new) = self.tables.accounts.entry(&account);
        if is_new {
            self.load(Slot::Account(index), &StateKey::Account(account));
        }
        self.check_host()?;
        let row = self.tables.accounts.at(index);
        row.change.map_or(Ok(row.value.as_ref()), |change| of_kind!(Account, &self.journal[change as usize].after))
    }

    pub(crate) fn holding(
        &mut self,
        account: AccountId,
        asset: AssetCode,
    ) -> Result<Option<&HoldingState>, Unreadable> {
        let (index, is_new) = self.tables.holdings.entry(&(account, asset));
        if is_new {
            self.load(Slot::Holding(index), &StateKey::Holding(account, asset));
        }
        self.check_host()?;
        let row = self.tables.holdings.at(index);
        row.change.map_or(Ok(row.value.as_ref()), |change| of_kind!(Holding, &self.journal[change as usize].after))
    }

    pub(crate) fn asset(&mut self, asset: AssetCode) -> Result<Option<&AssetState>, Unreadable> {
        let slot = match self.last_asset {
            Some((last, slot)) if last == asset => slot,
            _ => self.slot(&StateKey::Asset(asset)).inspect(|slot| self.last_asset = Some((asset, *slot)))?,
        };
        of_kind!(Asset, self.value(slot))
    }

    pub(crate) fn asset_policy(&mut self, asset: AssetCode) -> Result<Option<&policy::State>, Unreadable> {
        let slot = match self.last_policy {
            Some((last, slot)) if last == asset => slot,
            _ => self
                .slot(&StateKey::Policy(policy::Key::Policy(asset)))
                .inspect(|slot| self.last_policy = Some((asset, *slot)))?,
        };
        of_kind!(Policy, self.value(slot))
    }

    typed! {
        parameters() = StateKey::Parameters => Parameters(ParametersState);
        chain() = StateKey::Chain => Chain(ChainState);
        institution(code: InstitutionCode) = StateKey::Institution(code) => Institution(InstitutionState);
        payment(payment: PaymentId) = StateKey::Payment(payment) => Payment(PaymentState);
        record(by: Actor, document: DocumentHash) = StateKey::Record(by, document) => Record(RecordState);
        transaction_ids(minute: u64) = StateKey::TransactionIds(minute) => TransactionIds(SlotState);
        ordered_batches(minute: u64) = StateKey::OrderedBatches(minute) => OrderedBatches(SlotState);
        ending(hour: u64) = StateKey::Ending(hour) => Ending(EndingState);
        ending_item(hour: u64, place: u64) = StateKey::EndingItem(hour, place) => EndingItem(EndingItemState);
        roster() = StateKey::Roster => Roster(RosterState);
        proposal(number: ProposalNumber) = StateKey::Proposal(number) => Proposal(ProposalState);
        gift(key: PublicKey) = StateKey::Gift(key) => Gift(GiftState);
        offer(id: PaymentId) = StateKey::Offer(id) => Offer(OfferState);
        voucher_terms(asset: AssetCode) = StateKey::VoucherTerms(asset) => VoucherTerms(VoucherTermsState);
        auction(id: PaymentId) = StateKey::Auction(id) => Auction(AuctionState);
        shown(code: ShownCode) = StateKey::Shown(code) => Shown(ShownState);
        voucher_holder(account: AccountId, asset: AssetCode) = StateKey::VoucherHolder(account, asset) => VoucherHolder(VoucherHolderState);
        sale(by: AccountId, sale: Digest) = StateKey::Sale(by, sale) => Sale(SaleState);
        request(id: PaymentId) = StateKey::Request(id) => Request(RequestState);
        former_vote_keys(code: InstitutionCode) = StateKey::FormerVoteKeys(code) => FormerVoteKeys(FormerVoteKeysState);
        last_change(setting: Setting) = StateKey::LastChange(setting) => LastChange(LastChangeState);
        asset_code(asset: AssetCode) = StateKey::AssetCode(asset) => AssetCode(AssetCodeState);
        quota_use(account: AccountId) = StateKey::QuotaUse(account) => QuotaUse(QuotaUseState);
        alias(key: alias::Key) = StateKey::Alias(key) => Alias(alias::State);
        payout(key: payout::Key) = StateKey::Payout(key) => Payout(payout::State);
        payment_return(key: payment_return::Key) = StateKey::PaymentReturn(key) => PaymentReturn(payment_return::State);
        mandate(key: mandate::Key) = StateKey::Mandate(key) => Mandate(mandate::State);
        campaign(key: campaign::Key) = StateKey::Campaign(key) => Campaign(campaign::State);
        attestation(key: attestation::Key) = StateKey::Attestation(key) => Attestation(attestation::State);
        agreement(key: agreement::Key) = StateKey::Agreement(key) => Agreement(agreement::State);
        settlement(key: settlement::Key) = StateKey::Settlement(key) => Settlement(settlement::State);
        fx(key: fx::Key) = StateKey::Fx(key) => Fx(fx::State);
        policy(key: policy::Key) = StateKey::Policy(key) => Policy(policy::State);
        distribution(key: distribution::Key) = StateKey::Distribution(key) => Distribution(distribution::State);
        kyc(key: kyc::Key) = StateKey::Kyc(key) => Kyc(kyc::State);
        contract(key: contract::Key) = StateKey::Contract(key) => Contract(contract::State);
        authority(key: authority::Key) = StateKey::Authority(key) => Authority(authority::State);
        entitlement(key: entitlement::Key) = StateKey::Entitlement(key) => Entitlement(entitlement::State);
        firm_quote(key: firm_quote::Key) = StateKey::FirmQuote(key) => FirmQuote(firm_quote::State);
        approvals(key: approvals::Key) = StateKey::Approvals(key) => Approvals(approvals::State);
        directory(key: directory::Key) = StateKey::Directory(key) => Directory(directory::State);
        standby(key: standby::Key) = StateKey::Standby(key) => Standby(standby::State);
        direct(key: direct::Key) = StateKey::Direct(key) => Direct(direct::State);
        interbank(key: interbank::Key) = StateKey::Interbank(key) => Interbank(interbank::State);
        rights(key: rights::Key) = StateKey::Rights(key) => Rights(rights::State);
        card(key: card::Key) = StateKey::Card(key) => Card(card::State);
        sponsorship(code: InstitutionCode) = StateKey::Sponsorship(code) => Sponsorship(SponsorshipState);
    }
}

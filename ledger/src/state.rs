//! What execution reads, and the overlay in which it works.
//!
//! - the host's state is only read; what changes stays in the overlay until the block is done;
//! - a transaction that is refused leaves the overlay as it found it;
//! - a key of one kind holds a value of that kind, or the state is damaged.

mod slots;

use slots::Slots;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::auction::AuctionState;
use syndic_types::families::{
    agreement, alias, attestation, campaign, contract, distribution, fx, interbank, kyc, mandate, payment_return,
    payout, policy, settlement,
};
use syndic_types::families::{approvals, authority, entitlement, firm_quote, rights, standby};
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

/// The state after the last executed block, as the host keeps it.
pub trait StateRead {
    /// The value of a key, `None` if there is none.
    ///
    /// # Errors
    /// The host could not read.
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable>;

    /// Gives `take` the values of up to a few hundred keys, in their order. A host whose state is on a disk reads them in
    /// parallel.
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
    /// All that was read or written in this block; it only grows, so a slot (a place in it) stays valid.
    entries: Vec<Entry>,
    /// The slot of each key.
    slots: Slots,
    /// Set once the host has failed: the slots may then be ahead of the entries.
    has_failed: bool,
    /// What the keys that the current step wrote had before it, each once.
    journal: Vec<Before>,
    /// The number of the current step, so that the journal takes each key once.
    step: u64,
    /// How many keys of the state have a value, with all that was written.
    count: u64,
    savepoint: Option<Savepoint>,
}

struct Entry {
    key: StateKey,
    value: Option<StateValue>,
    is_written: bool,
    written_by: u64,
}

impl Entry {
    const fn read(key: StateKey, value: Option<StateValue>) -> Self {
        Self { key, value, is_written: false, written_by: 0 }
    }
}

/// A point within a step to which the overlay can go back.
struct Savepoint {
    /// The length of the journal then.
    journal: usize,
    /// The values that were overwritten since, where the journal has an earlier one.
    overwritten: Vec<(usize, Option<StateValue>)>,
}

struct Before {
    slot: usize,
    value: Option<StateValue>,
    was_written: bool,
}

/// One key that a transaction wrote, with its values before and after.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Touched<'a> {
    pub(crate) key: &'a StateKey,
    pub(crate) before: Option<&'a StateValue>,
    pub(crate) after: Option<&'a StateValue>,
}

macro_rules! typed {
    ($($name:ident($($field:ident: $type:ty),*) = $key:expr => $variant:ident($value:ty);)*) => {
        $(pub(crate) fn $name(&mut self $(, $field: $type)*) -> Result<Option<&$value>, Unreadable> {
            match self.get($key)? {
                None => Ok(None),
                Some(StateValue::$variant(value)) => Ok(Some(value)),
                Some(_) => Err(Unreadable),
            }
        })*
    };
}

impl<'a> Overlay<'a> {
    pub(crate) fn new(state: &'a dyn Host) -> Self {
        let (entries, slots, journal) = (Vec::new(), Slots::default(), Vec::new());
        Self { state, entries, slots, has_failed: false, journal, step: 0, count: state.count(), savepoint: None }
    }

    /// Deletes an entry if it is stored, and otherwise writes nothing.
    pub(crate) fn remove(&mut self, key: StateKey) -> Result<(), Unreadable> {
        if self.get(key)?.is_some() { self.set(key, None) } else { Ok(()) }
    }

    /// Makes room for so many more keys at once.
    pub(crate) fn reserve(&mut self, keys: usize) {
        self.entries.reserve(keys);
        self.slots.reserve(keys);
    }

    /// Reads together what is about to be asked for one by one. After an error the overlay is of no use.
    pub(crate) fn read_ahead(&mut self, keys: impl Iterator<Item = StateKey>) -> Result<(), Unreadable> {
        self.check_host()?;
        let mut new = Vec::new();
        for key in keys {
            if self.slots.of(&key) == self.entries.len().saturating_add(new.len()) {
                new.push(key);
            }
        }
        let read = self.state.values(&new, &mut |key, value| self.entries.push(Entry::read(key, value)));
        read.inspect_err(|_| self.has_failed = true)
    }

    const fn check_host(&self) -> Result<(), Unreadable> {
        if self.has_failed { Err(Unreadable) } else { Ok(()) }
    }

    /// Starts a step (a transaction, or the bookkeeping around them) that can be undone.
    pub(crate) fn begin(&mut self) {
        self.journal.clear();
        // A block has far fewer than 2^64 transactions.
        self.step = self.step.saturating_add(1);
    }

    /// Undoes all that the current step wrote.
    pub(crate) fn undo(&mut self) {
        self.undo_from(0);
    }

    fn undo_from(&mut self, first: usize) {
        for before in self.journal.split_off(first) {
            self.recount(before.slot, before.value.is_some());
            let entry = self.entry_mut(before.slot);
            (entry.value, entry.is_written, entry.written_by) = (before.value, before.was_written, 0);
        }
    }

    /// Sets the savepoint. There is only one.
    pub(crate) fn save(&mut self) {
        self.savepoint = Some(Savepoint { journal: self.journal.len(), overwritten: Vec::new() });
    }

    /// Ends the savepoint, and keeps or undoes what was written since.
    pub(crate) fn end_savepoint(&mut self, keeps: bool) {
        let Some(savepoint) = self.savepoint.take().filter(|_| !keeps) else { return };
        for (slot, value) in savepoint.overwritten.into_iter().rev() {
            self.recount(slot, value.is_some());
            self.entry_mut(slot).value = value;
        }
        self.undo_from(savepoint.journal);
    }

    /// How many keys of the state have a value, with all that was written so far.
    pub(crate) const fn count(&self) -> u64 {
        self.count
    }

    /// How many entries the current step adds. A holding that it empties makes up for one that it makes, and for nothing else: what
    /// else is made may later end in holdings for which there is always room, and those would pay for the next one.
    pub(crate) fn added(&self) -> u64 {
        let (mut holdings, mut emptied, mut others) = (0u64, 0u64, 0u64);
        for before in &self.journal {
            let entry = self.entry(before.slot);
            let is_holding = matches!(entry.key, StateKey::Holding(..));
            let count = match (&before.value, &entry.value) {
                (None, Some(_)) if is_holding => &mut holdings,
                (None, Some(_)) => &mut others,
                (Some(_), None) if is_holding => &mut emptied,
                _ => continue,
            };
            *count = count.saturating_add(1);
        }
        others.saturating_add(holdings.saturating_sub(emptied))
    }

    /// A slot is about to get a value, or none.
    fn recount(&mut self, slot: usize, has_value: bool) {
        if !self.entry(slot).key.is_in_tree() {
            return;
        }
        let had_value = self.entry(slot).value.is_some();
        // Neither end is ever reached: memory ends before.
        self.count = self.count.saturating_add(u64::from(has_value)).saturating_sub(u64::from(had_value));
    }

    /// What the current step wrote so far.
    pub(crate) fn touched(&self) -> Vec<Touched<'_>> {
        self.each_touched().collect()
    }

    pub(crate) fn each_touched(&self) -> impl Iterator<Item = Touched<'_>> {
        self.journal.iter().map(|before| {
            let entry = self.entry(before.slot);
            Touched { key: &entry.key, before: before.value.as_ref(), after: entry.value.as_ref() }
        })
    }

    /// The value after the block of every key that was written.
    pub(crate) fn into_changes(mut self) -> BTreeMap<StateKey, Option<StateValue>> {
        // Sorting the references moves less memory than sorting the entries would.
        let mut written: Vec<_> = self.entries.iter_mut().filter(|entry| entry.is_written).collect();
        written.sort_unstable_by_key(|entry| entry.key);
        written.into_iter().map(|entry| (entry.key, entry.value.take())).collect()
    }

    /// The host's state, for what is not a key of it.
    pub(crate) const fn host(&self) -> &'a dyn Host {
        self.state
    }

    /// The value of a key, of whatever kind.
    pub(crate) fn get(&mut self, key: StateKey) -> Result<Option<&StateValue>, Unreadable> {
        let slot = self.slot(key)?;
        Ok(self.entry(slot).value.as_ref())
    }

    #[expect(clippy::indexing_slicing, reason = "a slot is a place in the entries, which only grow")]
    fn entry(&self, slot: usize) -> &Entry {
        &self.entries[slot]
    }

    #[expect(clippy::indexing_slicing, reason = "a slot is a place in the entries, which only grow")]
    fn entry_mut(&mut self, slot: usize) -> &mut Entry {
        &mut self.entries[slot]
    }

    /// The slot of a key, with the host's value if the key was not asked for before.
    fn slot(&mut self, key: StateKey) -> Result<usize, Unreadable> {
        self.check_host()?;
        let slot = self.slots.of(&key);
        if slot == self.entries.len() {
            let value = self.state.value(&key).inspect_err(|_| self.has_failed = true)?;
            self.entries.push(Entry::read(key, value));
        }
        Ok(slot)
    }

    /// Sets or deletes a value.
    pub(crate) fn set(&mut self, key: StateKey, value: Option<StateValue>) -> Result<(), Unreadable> {
        let slot = self.slot(key)?;
        self.write(slot, value);
        Ok(())
    }

    /// Sets a value whose key is known to be new to the state, without asking the host.
    pub(crate) fn set_new(&mut self, key: StateKey, value: StateValue) {
        // It has a slot already if the step that wrote it before was undone.
        let slot = self.slots.of(&key);
        if slot == self.entries.len() {
            self.entries.push(Entry::read(key, None));
        }
        self.write(slot, Some(value));
    }

    fn write(&mut self, slot: usize, value: Option<StateValue>) {
        self.recount(slot, value.is_some());
        let step = self.step;
        let entry = self.entry_mut(slot);
        let before = std::mem::replace(&mut entry.value, value);
        if entry.written_by != step {
            entry.written_by = step;
            let was_written = std::mem::replace(&mut entry.is_written, true);
            self.journal.push(Before { slot, value: before, was_written });
        } else if let Some(savepoint) = &mut self.savepoint {
            savepoint.overwritten.push((slot, before));
        }
    }

    typed! {
        parameters() = StateKey::Parameters => Parameters(ParametersState);
        chain() = StateKey::Chain => Chain(ChainState);
        institution(code: InstitutionCode) = StateKey::Institution(code) => Institution(InstitutionState);
        account(account: AccountId) = StateKey::Account(account) => Account(AccountState);
        asset(asset: AssetCode) = StateKey::Asset(asset) => Asset(AssetState);
        holding(account: AccountId, asset: AssetCode) = StateKey::Holding(account, asset) => Holding(HoldingState);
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
        standby(key: standby::Key) = StateKey::Standby(key) => Standby(standby::State);
        interbank(key: interbank::Key) = StateKey::Interbank(key) => Interbank(interbank::State);
        rights(key: rights::Key) = StateKey::Rights(key) => Rights(rights::State);
        sponsorship(code: InstitutionCode) = StateKey::Sponsorship(code) => Sponsorship(SponsorshipState);
    }
}

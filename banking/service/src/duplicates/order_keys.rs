//! Order keys in the state, in either format: one key, its other spellings, and the keys of a run.

use crate::Service;
use crate::failure::Failure;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::{KnownPayment, RunOrderPage, SPELLINGS_MAX};
use syndic_api_schema::text::{AccountText, AssetText, DigestText, PaymentText};
use syndic_ledger::order_record;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::{Details, Key, OrderKind, Paid, State, id_prefix, remittance_digest, slot};
use syndic_types::hash::Digest;
use syndic_types::identity::Identity;
use syndic_types::instruction::{Order, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::payment_record::Payment;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::used_keys;

/// The most orders on a page of a run.
const PAGE_ORDERS_MAX: usize = 10_000;
/// The most entries that a page of a run reads.
const PAGE_READS_MAX: usize = 100_000;
/// The most entries that are read for the spellings of one key.
const SPELLING_READS_MAX: usize = 4 * SPELLINGS_MAX;

/// An order key that the ledger still remembers.
pub struct UsedKey {
    pub payment: PaymentId,
    pub until: Timestamp,
    /// None if the key is older than protocol 4.
    pub paid: Option<Paid>,
    pub identity: Option<Identity>,
}

impl UsedKey {
    /// None once its retention has ended, whether or not it was deleted.
    pub fn of(value: StateValue, now: Timestamp) -> Option<Self> {
        let record = order_record(&value).filter(|record| now < record.until)?;
        let (paid, identity) = match value {
            StateValue::PaymentOrder(state) => match *state {
                State::Paid(paid) => (Some(paid), None),
                State::Identified(paid, identity) => (Some(paid), Some(identity)),
                _ => (None, None),
            },
            _ => (None, None),
        };
        Some(Self { payment: record.payment, until: record.until, paid, identity })
    }
}

/// The use of an order key, if the ledger remembers one.
pub fn paid_order(
    snapshot: &StateSnapshot<'_>,
    owner: AccountId,
    kind: OrderKind,
    order: &Order,
) -> Result<Option<UsedKey>, Failure> {
    let read = |key| -> Result<Option<UsedKey>, Failure> {
        let value = snapshot.get(&key)?;
        Ok(value.and_then(|value| UsedKey::of(value, snapshot.head().timestamp)))
    };
    match read(used_keys::paid(owner, slot(kind, order)))? {
        None => read(StateKey::Order(owner, kind.digest(order))),
        found => Ok(found),
    }
}

/// The payment that has claimed an identity, if the ledger remembers one.
pub fn paid_identity(
    snapshot: &StateSnapshot<'_>,
    owner: AccountId,
    identity: Identity,
) -> Result<Option<UsedKey>, Failure> {
    let stored = snapshot.get(&used_keys::paid(owner, identity.slot()))?;
    Ok(stored.and_then(|value| UsedKey::of(value, snapshot.head().timestamp)))
}

/// The details that an order key would keep of a payment; none for a mint or a burn.
pub fn details_of(payment: &Payment, kind: OrderKind) -> Option<Details> {
    let (payer, payee) = payment.originator.zip(payment.beneficiary)?;
    let is_collection = kind == OrderKind::Collection;
    Some(Details {
        counterparty: if is_collection { payer } else { payee },
        collected_for: is_collection.then_some(payee),
        asset: payment.asset,
        amount: payment.amount,
        end_to_end_id: payment.references.end_to_end_id.as_deref().unwrap_or_default().parse().ok()?,
        remittance: remittance_digest(payment.references.remittance.as_deref()),
    })
}

/// The names of the fields that are not the same.
pub fn differing<const N: usize>(fields: [(&str, bool); N]) -> Vec<String> {
    fields.into_iter().filter(|(_, is_same)| !is_same).map(|(name, _)| name.to_owned()).collect()
}

/// The names of the details in which a wanted payment differs from the first one under its order key.
pub fn differences(order: &Order, wanted: &Details, first: &Details) -> Vec<String> {
    // `pay-file` repeats an order id that is an invoice number as the end-to-end id, which a program need not state.
    let is_implied = wanted.end_to_end_id.as_str().is_empty() && first.end_to_end_id == order.id;
    differing([
        ("counterparty", wanted.counterparty == first.counterparty),
        ("payee", wanted.collected_for == first.collected_for),
        ("asset", wanted.asset == first.asset),
        ("amount", wanted.amount == first.amount),
        ("end_to_end_id", wanted.end_to_end_id == first.end_to_end_id || is_implied),
        ("remittance", wanted.remittance == first.remittance),
    ])
}

/// An order as JSON. It is pending if it has no time.
pub fn known_order(
    owner: AccountId,
    order: &Order,
    details: &Details,
    payment: PaymentId,
    time: Option<Timestamp>,
) -> KnownPayment {
    KnownPayment {
        account: AccountText(owner),
        counterparty: AccountText(details.counterparty),
        asset: AssetText(details.asset),
        amount: Whole(details.amount.get()),
        run: Some(order.run.as_str().to_owned()),
        id: Some(order.id.as_str().to_owned()),
        end_to_end_id: Some(details.end_to_end_id.as_str()).filter(|id| !id.is_empty()).map(str::to_owned),
        remittance_digest: details.remittance.map(DigestText),
        kind: None,
        payment: PaymentText(payment),
        time: time.map(|time| Whole(time.get())),
        approval: None,
    }
}

pub(crate) fn known_paid(owner: AccountId, paid: &Paid) -> KnownPayment {
    known_order(owner, &paid.order, &paid.details, paid.payment, Some(paid.time))
}

/// The paid orders whose run label and id have the fingerprints of a key's, apart from the key itself; and whether there may
/// be more.
pub fn spellings(
    snapshot: &StateSnapshot<'_>,
    owner: AccountId,
    kind: OrderKind,
    order: &Order,
) -> Result<(Vec<KnownPayment>, bool), Failure> {
    let prefix = used_keys::paid_prefix(owner).then(&kind.run_prefix(order.run.as_str()));
    let mut found = Vec::new();
    for (read, entry) in snapshot.scan(StatePrefix::Of(prefix.then(&id_prefix(order.id.as_str()))), None)?.enumerate() {
        let paid = UsedKey::of(entry?.1, snapshot.head().timestamp).and_then(|used| used.paid);
        let other = paid.filter(|paid| paid.order != *order);
        if read >= SPELLING_READS_MAX || (other.is_some() && found.len() >= SPELLINGS_MAX) {
            return Ok((found, true));
        }
        found.extend(other.map(|paid| known_paid(owner, &paid)));
    }
    Ok((found, false))
}

/// Whether the state remembers an order key of an account that is older than protocol 4.
pub(crate) fn has_old_keys(snapshot: &StateSnapshot<'_>, account: AccountId) -> Result<bool, Failure> {
    for entry in snapshot.scan(StatePrefix::Of(KeyPrefix::Order.then(&account)), None)? {
        if UsedKey::of(entry?.1, snapshot.head().timestamp).is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

fn has_details(protocol: u32) -> bool {
    ProtocolConfig::for_version(protocol).order_keys_have_details
}

impl Service {
    /// Whether the state may still remember a key that is older than protocol 4.
    pub(crate) fn may_have_old_keys(&self, now: Timestamp) -> Result<bool, Failure> {
        let store = &self.shared.store;
        let parameters = &self.shared.genesis.parameters;
        if has_details(parameters.protocol) {
            return Ok(false);
        }
        let kept = self.heights_kept()?;
        let first_retained = self.first_height_from(now.saturating_sub(parameters.order_retention), &kept)?;
        if first_retained <= kept.start {
            return Ok(true);
        }
        let Some(before) = store.block(first_retained.saturating_sub(1))? else { return Ok(true) };
        Ok(!store.epoch(before.epoch)?.is_some_and(|terms| has_details(terms.parameters.protocol)))
    }

    /// A page of the orders of a run, from the account with an index on, and within that account after a key.
    pub(crate) fn run_orders(
        &self,
        accounts: &[AccountId],
        run_prefix: [u8; 8],
        (first, mut after): (usize, Option<Digest>),
    ) -> Result<RunOrderPage, Failure> {
        let snapshot = self.shared.store.snapshot()?;
        let now = snapshot.head().timestamp;
        let may_have_old_keys = self.may_have_old_keys(now)?;
        let mut page = RunOrderPage::default();
        let mut reads = 0;
        for (index, &account) in accounts.iter().enumerate().skip(first) {
            let after = after.take();
            if may_have_old_keys && after.is_none() && has_old_keys(&snapshot, account)? {
                page.accounts_with_old_keys.push(AccountText(account));
            }
            if after.is_some_and(|digest| digest.as_bytes().first_chunk::<8>() > Some(&run_prefix)) {
                continue;
            }
            let prefix = used_keys::paid_prefix(account).then(&run_prefix);
            let after = after.map(|digest| used_keys::paid(account, digest));
            for entry in snapshot.scan(StatePrefix::Of(prefix), after.as_ref())? {
                let (StateKey::PaymentOrder(Key::Paid(_, digest)), value) = entry? else { continue };
                let paid = UsedKey::of(value, now).and_then(|used| used.paid);
                page.orders.extend(paid.map(|paid| known_paid(account, &paid)));
                reads += 1;
                if reads >= PAGE_READS_MAX || page.orders.len() >= PAGE_ORDERS_MAX {
                    return Ok(RunOrderPage { next: Some(format!("{index}.{digest}")), ..page });
                }
            }
        }
        Ok(page)
    }
}

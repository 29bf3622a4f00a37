//! Order keys, which transfers, payout lines and collections share: each is paid once within the retention.
//!
//! Protocols 1 to 3 store a key under its digest. Protocol 4 stores it with its details under its slot, outside the state
//! tree, and still honours the older entries. From protocol 6, a payment's identity is a second key of the same kind.

use super::expiry::{self, is_over};
use super::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::idempotency;
use syndic_types::families::payment::Order;
use syndic_types::families::payment_order::{self, Details, OrderKind, Paid, remittance_digest};
use syndic_types::families::payout::{Key, Line, PayoutId, Refusal, State, Status};
use syndic_types::hash::Digest;
use syndic_types::identity::Identity;
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{EndingKey, OrderState, StateKey, StateValue};
use syndic_types::used_keys;

/// An order key, and the digests under which it may be stored.
#[derive(Clone, Copy)]
pub(crate) struct OrderKey<'a> {
    owner: AccountId,
    order: &'a Order,
    pub(crate) digest: Digest,
    /// None before protocol 4.
    slot: Option<Digest>,
    /// The identity of the payment.
    identity: Option<Identity>,
}

impl<'a> OrderKey<'a> {
    /// [`Execution::order_key`] for several payments, each with its payer.
    pub(crate) fn of_payments(
        orders: impl Iterator<Item = (AccountId, &'a Order)>,
        config: &ProtocolConfig,
    ) -> Vec<Self> {
        let (owners, orders): (Vec<_>, Vec<_>) = orders.unzip();
        let key = |(((digest, slot), owner), order)| Self {
            owner,
            order,
            digest,
            slot: config.order_keys_have_details.then_some(slot),
            identity: None,
        };
        payment_order::digests_and_slots(&orders).into_iter().zip(owners).zip(orders).map(key).collect()
    }

    pub(crate) const fn with_identity(self, identity: Option<Identity>) -> Self {
        Self { identity, ..self }
    }

    /// The entries by which a staged line claims its order and its identity.
    pub(crate) fn claims(self) -> impl Iterator<Item = Key> {
        [self.digest].into_iter().chain(self.identity.map(Identity::slot)).map(move |name| Key::Claim(self.owner, name))
    }

    /// The entries that their checks read.
    pub(crate) fn entries(keys: &[Self]) -> impl Iterator<Item = StateKey> {
        let in_tree = keys.iter().map(|key| StateKey::Order(key.owner, key.digest));
        let claims = keys.iter().flat_map(|key| key.claims()).map(StateKey::Payout);
        let identities = keys.iter().filter_map(|key| Some(used_keys::paid(key.owner, key.identity?.slot())));
        let orders = keys.iter().filter_map(|key| Some(used_keys::paid(key.owner, key.slot?)));
        in_tree.chain(claims).chain(identities).chain(orders)
    }
}

/// The payment and the end of the retention of an order key in either format; none for any other value.
pub fn order_record(value: &StateValue) -> Option<OrderState> {
    if let StateValue::Order(state) = value {
        return Some(*state);
    }
    let StateValue::PaymentOrder(state) = value else { return None };
    state.paid().map(|paid| OrderState { version: Version, payment: paid.payment, until: paid.until })
}

/// The details of a payout line, as its order key keeps them.
pub fn line_details(line: &Line) -> Details {
    Details {
        counterparty: line.payee,
        collected_for: None,
        asset: line.asset,
        amount: line.amount,
        end_to_end_id: line.end_to_end_id.clone().unwrap_or_default(),
        remittance: remittance_digest(line.remittance.as_ref().map(|text| text.as_str())),
    }
}

fn stored(overlay: &mut Overlay<'_>, key: StateKey) -> Result<Option<OrderState>, Unreadable> {
    overlay.get(key)?.map(|value| order_record(value).ok_or(Unreadable)).transpose()
}

/// Whether an order key is stored in the state tree under a digest, and its retention has ended.
pub(crate) fn is_order_over(
    overlay: &mut Overlay<'_>,
    owner: AccountId,
    digest: Digest,
    now: Timestamp,
) -> Result<bool, Unreadable> {
    Ok(stored(overlay, StateKey::Order(owner, digest))?.is_some_and(|state| is_over(state.until, now)))
}

impl Execution<'_, '_> {
    pub(crate) fn order_key<'k>(&self, kind: OrderKind, owner: AccountId, order: &'k Order) -> OrderKey<'k> {
        let slot = self.config.order_keys_have_details.then(|| payment_order::slot(kind, order));
        OrderKey { owner, order, digest: kind.digest(order), slot, identity: None }
    }

    /// Refuses an order that was paid, or that an all-or-nothing payout may still pay.
    pub(crate) fn check_order(&mut self, key: OrderKey<'_>) -> Result<(), Stop> {
        let (payer, now) = (key.owner, self.now);
        for entry in
            key.slot.map(|slot| used_keys::paid(payer, slot)).into_iter().chain([StateKey::Order(payer, key.digest)])
        {
            if let Some(state) = stored(self.overlay, entry)?.filter(|state| !is_over(state.until, now)) {
                return Err(RefusalReason::OrderRepeated(state.payment).into());
            }
        }
        self.check_not_staged(payer, key.digest)?;
        key.identity.map_or(Ok(()), |identity| self.check_identity(payer, identity))
    }

    /// Refuses an identity that was paid, or that an all-or-nothing payout may still pay.
    pub(crate) fn check_identity(&mut self, owner: AccountId, identity: Identity) -> Result<(), Stop> {
        match stored(self.overlay, used_keys::paid(owner, identity.slot()))? {
            Some(first) if !is_over(first.until, self.now) => {
                Err(RefusalReason::Idempotency(idempotency::Refusal::IdentityPaid(first.payment.transaction)).into())
            }
            _ => self.check_not_staged(owner, identity.slot()),
        }
    }

    fn check_not_staged(&mut self, payer: AccountId, name: Digest) -> Result<(), Stop> {
        let now = self.now;
        let Some(&State::Claim(opened)) = self.overlay.payout(Key::Claim(payer, name))? else { return Ok(()) };
        let is_pending = match self.overlay.payout(Key::Payout(PayoutId { payer, opened }))? {
            Some(State::Payout(payout)) if payout.status == Status::Open => !is_over(payout.header.until, now),
            Some(State::Payout(payout)) => payout.status == Status::Committed,
            Some(_) | None => false,
        };
        if is_pending { Err(RefusalReason::Payout(Refusal::OrderPending(opened.transaction)).into()) } else { Ok(()) }
    }

    /// Records that the present instruction paid an order. A record in the state tree is queued for deletion.
    pub(crate) fn remember_order(&mut self, key: OrderKey<'_>, details: impl FnOnce() -> Details) -> Result<(), Stop> {
        // The last instruction claims the identity, and refuses the transaction unless this is the only payment.
        let claimed =
            self.config.payments_have_identities.then(|| Identity::of_transaction(key.owner, self.instructions));
        let until = self.put_order(key.with_identity(claimed.flatten()), details)?;
        if key.slot.is_none() {
            expiry::note(self.overlay, until, EndingKey::Order(key.owner, key.digest))?;
        }
        Ok(())
    }

    /// Records that a payout line was paid. Gives the digest of a record in the state tree, which the payout has to delete.
    pub(crate) fn put_line(&mut self, key: OrderKey<'_>, line: &Line) -> Result<Option<Digest>, Stop> {
        let details = || match key.owner == line.payer {
            true => line_details(line),
            false => Details { counterparty: line.payer, collected_for: Some(line.payee), ..line_details(line) },
        };
        self.put_order(key, details)?;
        if let Some(identity) = key.identity {
            self.put_identity(key.owner, identity, self.paid_record(key.order.clone(), details()))?;
        }
        Ok(key.slot.is_none().then_some(key.digest))
    }

    /// Records the payment of an identity.
    pub(crate) fn put_identity(&mut self, owner: AccountId, identity: Identity, paid: Paid) -> Result<(), Stop> {
        let value = StateValue::PaymentOrder(Box::new(payment_order::State::Identified(paid, identity)));
        Ok(self.overlay.set(used_keys::paid(owner, identity.slot()), Some(value))?)
    }

    /// The record of a payment by the present instruction.
    pub(crate) fn paid_record(&self, order: Order, details: Details) -> Paid {
        Paid { version: Version, order, details, payment: self.payment_id(), time: self.now, until: self.keys_until() }
    }

    /// Until when a key that is used now is remembered: at most until the end of time.
    fn keys_until(&self) -> Timestamp {
        self.now.saturating_add(self.parameters.order_retention)
    }

    fn put_order(&mut self, key: OrderKey<'_>, details: impl FnOnce() -> Details) -> Result<Timestamp, Stop> {
        let (payment, until) = (self.payment_id(), self.keys_until());
        let (entry, value) = match key.slot {
            Some(slot) => {
                let paid = self.paid_record(key.order.clone(), details());
                let state = match key.identity {
                    Some(identity) => payment_order::State::Identified(paid, identity),
                    None => payment_order::State::Paid(paid),
                };
                (used_keys::paid(key.owner, slot), StateValue::PaymentOrder(Box::new(state)))
            }
            None => (
                StateKey::Order(key.owner, key.digest),
                StateValue::Order(OrderState { version: Version, payment, until }),
            ),
        };
        self.overlay.set(entry, Some(value))?;
        Ok(until)
    }
}

//! Order keys, which transfers, payout lines and collections share: each is paid once within the retention.
//!
//! Protocols 1 to 3 store a key under its digest. Protocol 4 stores it with its details under its slot, outside the state
//! tree, and still honours the older entries.

use super::expiry::{self, is_over};
use super::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::payment::Order;
use syndic_types::families::payment_order::{self, Details, OrderKind, Paid, remittance_digest};
use syndic_types::families::payout::{Key, Line, PayoutId, Refusal, State, Status};
use syndic_types::hash::Digest;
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
        };
        payment_order::digests_and_slots(&orders).into_iter().zip(owners).zip(orders).map(key).collect()
    }

    /// The entries that their checks read.
    pub(crate) fn entries(keys: &[Self]) -> impl Iterator<Item = StateKey> {
        let in_tree = keys.iter().map(|key| StateKey::Order(key.owner, key.digest));
        let claims = keys.iter().map(|key| StateKey::Payout(Key::Claim(key.owner, key.digest)));
        in_tree.chain(claims).chain(keys.iter().filter_map(|key| Some(used_keys::paid(key.owner, key.slot?))))
    }
}

/// The payment and the end of the retention of an order key in either format; none for any other value.
pub fn order_record(value: &StateValue) -> Option<OrderState> {
    if let StateValue::Order(state) = value {
        return Some(*state);
    }
    let StateValue::PaymentOrder(state) = value else { return None };
    let payment_order::State::Paid(paid) = &**state else { return None };
    Some(OrderState { version: Version, payment: paid.payment, until: paid.until })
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
        OrderKey { owner, order, digest: kind.digest(order), slot }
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
        let Some(&State::Claim(opened)) = self.overlay.payout(Key::Claim(payer, key.digest))? else { return Ok(()) };
        let is_pending = match self.overlay.payout(Key::Payout(PayoutId { payer, opened }))? {
            Some(State::Payout(payout)) if payout.status == Status::Open => !is_over(payout.header.until, now),
            Some(State::Payout(payout)) => payout.status == Status::Committed,
            Some(_) | None => false,
        };
        if is_pending { Err(RefusalReason::Payout(Refusal::OrderPending(opened.transaction)).into()) } else { Ok(()) }
    }

    /// Records that the present instruction paid an order. A record in the state tree is queued for deletion.
    pub(crate) fn remember_order(&mut self, key: OrderKey<'_>, details: impl FnOnce() -> Details) -> Result<(), Stop> {
        let until = self.put_order(key, details)?;
        if key.slot.is_none() {
            expiry::note(self.overlay, until, EndingKey::Order(key.owner, key.digest))?;
        }
        Ok(())
    }

    /// Records that a payout line was paid. Gives the digest of a record in the state tree, which the payout has to delete.
    pub(crate) fn put_line(&mut self, key: OrderKey<'_>, line: &Line) -> Result<Option<Digest>, Stop> {
        self.put_order(key, || line_details(line))?;
        Ok(key.slot.is_none().then_some(key.digest))
    }

    fn put_order(&mut self, key: OrderKey<'_>, details: impl FnOnce() -> Details) -> Result<Timestamp, Stop> {
        // Saturation: remembered until the end of time.
        let (payment, until) = (self.payment_id(), self.now.saturating_add(self.parameters.order_retention));
        let (entry, value) = match key.slot {
            Some(slot) => {
                let (order, details) = (key.order.clone(), details());
                let paid = Paid { version: Version, order, details, payment, time: self.now, until };
                (used_keys::paid(key.owner, slot), StateValue::PaymentOrder(Box::new(payment_order::State::Paid(paid))))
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

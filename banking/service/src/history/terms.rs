//! The terms under which the search index lists a transaction.

use syndic_api_schema::uetr::Uetr;
use syndic_storage::Term;
use syndic_types::account::AccountId;
use syndic_types::codec::Encode;
use syndic_types::hash::{self, Context};
use syndic_types::instruction::Actor;
use syndic_types::transaction::TransactionId;

pub(crate) fn term(of: impl Encode) -> Term {
    hash::hash_of(Context::Name, &of).as_bytes().first_chunk().copied().unwrap_or_default()
}

/// End-to-end ids and order ids are often the same text, so they share their terms.
pub(crate) fn id_term(id: &str) -> Term {
    term((0u8, id))
}

pub(crate) fn pair_term(one: AccountId, other: AccountId) -> Term {
    term((1u8, one.min(other), one.max(other)))
}

pub fn amount_term(units: u64) -> Term {
    term((2u8, units))
}

/// The transactions that return, refund or recall a payment of this one.
pub(crate) fn reversal_term(original: TransactionId) -> Term {
    term((3u8, original))
}

/// The transactions that return, refund or recall a payment of this party, or of any.
pub(crate) fn reversed_term(party: Option<Actor>) -> Term {
    term((4u8, party))
}

/// The transactions with a refused payment of this sender, or of any.
pub(crate) fn refused_term(sender: Option<Actor>) -> Term {
    term((5u8, sender))
}

/// The transactions with a refused payment that has this end-to-end id or order id.
pub(crate) fn refused_id_term(id: &str) -> Term {
    term((6u8, id))
}

/// The transactions whose content this node lacked when it indexed them.
pub(crate) fn lacking_term() -> Term {
    term(7u8)
}

/// The transaction that made the payment to another bank with this UETR.
pub(crate) fn outgoing_term(payment: Uetr) -> Term {
    term((8u8, payment.0))
}

/// The gateway's bookings about that payment.
pub(crate) fn conclusion_term(payment: Uetr) -> Term {
    term((9u8, payment.0))
}

/// The transactions that pay from the suspense account with this order id.
pub(crate) fn release_term(order: &str) -> Term {
    term((10u8, order))
}

/// The transactions that granted or revoked a restricted key.
pub(crate) fn grant_term(key: syndic_types::families::restricted_key::Key) -> Term {
    term((13u8, key))
}

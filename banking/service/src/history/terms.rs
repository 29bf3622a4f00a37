//! The terms under which the search index lists a transaction.

use syndic_api_schema::uetr::Uetr;
use syndic_storage::Term;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::codec::Encode;
use syndic_types::families::kyc::Event;
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Actor, FamilyInstruction, Instruction};
use syndic_types::receipt::{EventKind, Receipt};
use syndic_types::transaction::TransactionId;

/// Adopted customer checks are indexed by their expiry, in windows of so many milliseconds.
pub(crate) const RELIANCE_WINDOW: u64 = 30 * DAY;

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

/// The transactions that recorded or revoked an account's customer check.
pub(crate) fn check_term(account: AccountId) -> Term {
    term((20u8, account))
}

/// The transactions in which this party adopted a check that expires in a window, counted from 1970.
pub(crate) fn reliance_term(party: Actor, window: u64) -> Term {
    term((21u8, party, window))
}

/// The transactions in which an account's holder consented to sharing its check.
pub(crate) fn consent_term(account: AccountId, to: AccountId) -> Term {
    term((22u8, account, to))
}

/// Those in which the holder withdrew that consent.
pub(crate) fn withdrawal_term(account: AccountId, to: AccountId) -> Term {
    term((23u8, account, to))
}

/// The transactions that converted these points into others, or others into these.
pub(crate) fn conversion_term(points: AssetCode) -> Term {
    term((24u8, points))
}

/// The points that an instruction converts, and those that it gives for them.
pub(crate) fn converted_points(instruction: &Instruction) -> Option<[AssetCode; 2]> {
    use syndic_types::families::settlement::Instruction::Convert;
    match instruction.family() {
        FamilyInstruction::Settlement(Convert { from_asset, to_asset, .. }) => Some([*from_asset, *to_asset]),
        _ => None,
    }
}

/// A transaction's events about customer checks.
pub(crate) fn check_events(receipt: &Receipt) -> impl Iterator<Item = &Event> {
    receipt.events.iter().filter_map(|event| if let EventKind::Kyc(event) = &event.kind { Some(event) } else { None })
}

/// The terms of those events.
pub(crate) fn terms_of_checks(receipt: &Receipt) -> Vec<Term> {
    let mut terms = Vec::new();
    for event in check_events(receipt) {
        match *event {
            Event::Checked { account, expires, relies_on: Some(_), .. } => {
                let parties = [Actor::Account(account), Actor::Institution(account.institution)];
                terms.extend(parties.map(|party| reliance_term(party, expires.get() / RELIANCE_WINDOW)));
                terms.push(check_term(account));
            }
            Event::Checked { account, .. } | Event::Revoked { account } => terms.push(check_term(account)),
            Event::Consented { account, to, expires: Some(_) } => terms.push(consent_term(account, to)),
            Event::Consented { account, to, expires: None } => terms.push(withdrawal_term(account, to)),
        }
    }
    terms
}

//! Payment orders: the record of a paid order key with its details, standing orders with explicit dates, and the record of a
//! standing order that has ended.
//!
//! A dated standing order is stored under the key of an older family, in place of its value: see [`State`].

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use super::payment::{ORDER_ID_BYTES_MAX, Order};
use super::standing_order::{self, StandingOrderId, Terms};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Bytes, Decode, Encode, List, Text, Version};
use crate::dated_keys::{KeyDate, KeyWindow};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::identity::Identity;
use crate::ids::PaymentId;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::time_text::utc;

/// The most dates of a standing order: ten years of weeks.
pub const DATES_MAX: usize = 520;

/// The dates of a standing order, in ascending order.
pub type Dates = List<Timestamp, DATES_MAX>;

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// The payer sets up a standing order that pays on the given dates. The instructions of [`super::standing_order`] run,
    /// resume and cancel it.
    ///
    /// `terms.first` must be the first date, and `terms.count` the number of dates. The period is only a description.
    CreateDated { order: StandingOrderId, terms: Terms, dates: List<Timestamp, DATES_MAX> },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        4
    }

    fn steps(&self) -> usize {
        2
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        None
    }
}

/// The length of the digest of [`UsedKeys`].
pub const DAY_DIGEST_BYTES: usize = 2048;

/// The state keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A standing order that has ended. It has the fields of the standing order's own key.
    Ended(AccountId, Digest),
    /// A paid order or identity, by its owner and its [`slot`]. It is not in the state tree.
    Paid(AccountId, Digest),
    /// A claimed idempotency key, whose value is that of its own family. It is not in the state tree.
    Claimed(Digest),
    /// The paid orders and claimed keys whose retention ends on one day, counted from 1970.
    Day(u64),
    /// A claimed dated key, whose value is that of an idempotency key. It is not in the state tree.
    ClaimedOn(KeyDate, Digest),
    /// The dated keys of one date. It is there only while that date is in the window.
    Date(KeyDate),
    /// The window of dated keys, once governance has changed it.
    Window,
}

impl From<standing_order::Key> for Key {
    fn from(key: standing_order::Key) -> Self {
        Self::Ended(key.0, key.1)
    }
}

/// The state values. A later format is a further variant.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// A paid order.
    Paid(Paid),
    /// A standing order with explicit dates, under `StateKey::StandingOrder`.
    Dated(Dated),
    /// A standing order that ended after paying.
    Ended(Ended),
    /// The commitment to the keys of a day or of a date.
    Day(UsedKeys),
    /// A payment with an identity. It is stored under the identity's slot, and under that of its order key if it has one.
    Identified(Paid, Identity),
    /// The window of dated keys.
    Window(KeyWindow),
}

impl State {
    /// The record of a payment, with or without an identity.
    pub const fn paid(&self) -> Option<&Paid> {
        if let Self::Paid(paid) | Self::Identified(paid, _) = self { Some(paid) } else { None }
    }
}

/// The state tree's commitment to the paid orders and claimed keys whose retention ends on one day, or to the dated keys of
/// one date.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct UsedKeys {
    /// The format.
    pub version: Version<1>,
    /// Their number.
    pub keys: u64,
    /// The total length of their encoded keys and values.
    pub length: u64,
    /// Their multiset hash.
    pub digest: Bytes<DAY_DIGEST_BYTES>,
}

/// The details by which a repeat is told from another payment with the same order key.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Details {
    /// The payee of an order, or the debtor of a collection.
    pub counterparty: AccountId,
    /// The account that a collection credits; none for an order.
    pub collected_for: Option<AccountId>,
    /// The asset.
    pub asset: AssetCode,
    /// The amount.
    pub amount: Amount,
    /// The end-to-end id; empty for none.
    pub end_to_end_id: Text<ORDER_ID_BYTES_MAX>,
    /// The [`remittance_digest`].
    pub remittance: Option<Digest>,
}

/// An order key that was used.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Paid {
    /// The format.
    pub version: Version<1>,
    /// The run label and the order id.
    pub order: Order,
    /// The payment's details.
    pub details: Details,
    /// The instruction that paid it.
    pub payment: PaymentId,
    /// When it was paid.
    pub time: Timestamp,
    /// Until when it is remembered (exclusive).
    pub until: Timestamp,
}

/// A standing order with explicit dates.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Dated {
    /// The standing order.
    pub order: standing_order::State,
    /// All its dates.
    pub dates: List<Timestamp, DATES_MAX>,
}

/// When a payment of a standing order, numbered from 1, is due: on its date, or by the terms if there are no dates.
pub fn due(terms: &Terms, dates: &[Timestamp], number: u32) -> Timestamp {
    if dates.is_empty() {
        return terms.due(number);
    }
    dates.get(number.saturating_sub(1) as usize).copied().unwrap_or(Timestamp::MAX)
}

/// A standing order that ended after paying.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Ended {
    /// The format.
    pub version: Version<1>,
    /// Its terms.
    pub terms: Terms,
    /// The [`dates_digest`].
    pub dates: Digest,
    /// No date after this one was paid.
    pub last_date: Timestamp,
    /// Until when it is remembered (exclusive).
    pub until: Timestamp,
}

/// The digest of a standing order's explicit dates, which may be none.
pub fn dates_digest(dates: &Dates) -> Digest {
    hash::hash_of(Context::Name, &("dates", dates))
}

/// The digest of remittance information; none if that is absent or empty.
pub fn remittance_digest(text: Option<&str>) -> Option<Digest> {
    text.filter(|text| !text.is_empty()).map(|text| hash::hash_of(Context::Name, &("remittance", text)))
}

/// Orders and collections have separate keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OrderKind {
    /// The key of a transfer or a payout line, which belongs to the payer.
    Payment,
    /// The key of a collection, which belongs to the creditor.
    Collection,
}

impl OrderKind {
    /// The digest of an order key as it is spelled. Protocols 1 to 3 store the key under it.
    pub fn digest(self, order: &Order) -> Digest {
        match self {
            Self::Payment => order.digest(),
            Self::Collection => super::mandate::order_digest(order),
        }
    }

    /// The first bytes of the [`slot`] of every order whose run label has the same [`fingerprint`].
    pub fn run_prefix(self, run: &str) -> [u8; 8] {
        prefix(if self == Self::Payment { "order run" } else { "collection run" }, run)
    }
}

/// The bytes that follow the run's prefix in the [`slot`] of every order whose id has the same [`fingerprint`].
pub fn id_prefix(id: &str) -> [u8; 8] {
    prefix(ID_LABEL, id)
}

const ID_LABEL: &str = "order id";

fn prefix(label: &str, text: &str) -> [u8; 8] {
    first_bytes(hash::hash_of(Context::Name, &(label, fingerprint(text))))
}

fn first_bytes(digest: Digest) -> [u8; 8] {
    digest.as_bytes().first_chunk().copied().unwrap_or_default()
}

/// The digest under which a paid order is stored: the run's prefix, the id's prefix, and the first half of the exact digest.
/// A prefix scan thus lists a run, or the spellings of one key.
pub fn slot(kind: OrderKind, order: &Order) -> Digest {
    join_slot(kind.run_prefix(order.run.as_str()), id_prefix(order.id.as_str()), kind.digest(order))
}

/// Internal: the exact digest and the [`slot`] of each of some payments' orders, faster than one by one.
#[doc(hidden)]
pub fn digests_and_slots(orders: &[&Order]) -> Vec<(Digest, Digest)> {
    let digests = hash::hash_of_each(Context::Order, orders);
    let ids = hash::hash_of_each(Context::Name, orders.iter().map(|order| (ID_LABEL, fingerprint(order.id.as_str()))));
    let runs = orders.chunk_by(|one, next| one.run == next.run).flat_map(|of_run| {
        let run = of_run.first().map_or("", |order| order.run.as_str());
        std::iter::repeat_n(OrderKind::Payment.run_prefix(run), of_run.len())
    });
    runs.zip(ids).zip(digests).map(|((run, id), exact)| (exact, join_slot(run, first_bytes(id), exact))).collect()
}

fn join_slot(run: [u8; 8], id: [u8; 8], exact: Digest) -> Digest {
    let mut bytes = [0; 32];
    let (prefixes, rest) = bytes.split_at_mut(16);
    prefixes.copy_from_slice([run, id].as_flattened());
    rest.copy_from_slice(exact.as_bytes().split_at(16).0);
    Digest::from_bytes(bytes)
}

/// The part of a text that survives a spreadsheet or another keyboard: its ASCII letters in lower case, its digits but zero, and
/// its CJK ideographs. Full-width forms count as ASCII. A letter with a combining mark is dropped, like its precomposed form.
///
/// It uses no Unicode tables, so that it never changes. Texts with one fingerprint may well be different ids.
pub fn fingerprint(text: &str) -> String {
    let narrow = |character: char| match u32::from(character) {
        code @ 0xFF01..=0xFF5E => char::from_u32(code.saturating_sub(0xFEE0)).unwrap_or(character),
        _ => character,
    };
    let (mut kept, mut characters) = (String::with_capacity(text.len()), text.chars().map(narrow).peekable());
    while let Some(character) = characters.next() {
        let has_mark = characters.peek().is_some_and(|next| ('\u{300}'..='\u{36F}').contains(next));
        match character {
            'a'..='z' | 'A'..='Z' if !has_mark => kept.push(character.to_ascii_lowercase()),
            '1'..='9' | '\u{4E00}'..='\u{9FFF}' => kept.push(character),
            _ => {}
        }
    }
    kept
}

/// Why a standing order is not created.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The dates are not ascending, or disagree with the terms.
    DatesMalformed,
    /// A standing order with this reference and these terms has paid dates up to this one.
    Repeated(Timestamp),
    /// A standing order with this reference and other terms has paid dates up to this one.
    Conflict(Timestamp),
}

refusals! { Refusal, _money;
    DatesMalformed => "standing_order_dates_malformed", Permanent, Public,
        "the dates of a standing order must be ascending, and match the first date and the count of its terms";
    Repeated(last) => "standing_order_repeated", Permanent, Public,
        "a standing order with this reference and these terms has already paid its dates up to {last}", last = utc(*last);
    Conflict(last) => "standing_order_conflict", Permanent, Public,
        "a standing order with this reference and other terms has already paid its dates up to {last}, so a new one must start later",
        last = utc(*last);
}

/// There are none: a dated standing order has the events of any other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fingerprint_ignores_case_width_zeros_punctuation_and_accents() {
        for (text, expected) in [
            ("INV-0012", "inv12"),
            ("ＩＮＶ－１２ ", "inv12"),
            ("12.0", "12"),
            ("Z\u{E1}\u{159}\u{ED}", "z"),
            ("Za\u{301}r\u{30C}i\u{301}", "z"),
            ("工资 2026", "工资226"),
        ] {
            assert_eq!(fingerprint(text), expected, "{text}");
        }
    }

    #[test]
    fn slots_share_a_prefix_by_run_and_by_spelling_and_differ_in_the_rest() {
        let shared = |kind, run: &str, id: &str| {
            let order = |run: &str, id: &str| Order { run: run.parse().unwrap(), id: id.parse().unwrap() };
            let (first, other) = (slot(OrderKind::Payment, &order("May", "007")), slot(kind, &order(run, id)));
            let parts = first.as_bytes().chunks(8).zip(other.as_bytes().chunks(8));
            parts.take_while(|(one, other)| one == other).count()
        };
        assert_eq!(shared(OrderKind::Payment, "May", "007"), 4);
        assert_eq!(shared(OrderKind::Payment, "may ", "7"), 2);
        assert_eq!(shared(OrderKind::Payment, "May", "8"), 1);
        assert_eq!(shared(OrderKind::Payment, "June", "007"), 0);
        assert_eq!(shared(OrderKind::Collection, "May", "007"), 0);
    }
}

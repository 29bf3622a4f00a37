//! Gift cards: a part of a shop's stored-balance vouchers, which the holder of a printed key can spend without an account.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility, given};
use super::gift::{GIFT_NOTE_BYTES_MAX, GiftState};
use super::voucher::{SALE_BYTES_MAX, VoucherTerms, Worth};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, Text, Version};
use crate::families::refusal::refusals;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::signature::PublicKey;

/// An instruction. A card is also claimed, and returned after its expiry, by the instructions of gifts.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// A voucher's fund puts units on a new card. A restricted key that signs must name itself as `till`.
    Issue {
        card: PublicKey,
        from: AccountId,
        asset: AssetCode,
        amount: Amount,
        sale: Text<SALE_BYTES_MAX>,
        till: Option<PublicKey>,
    },
    /// A merchant redeems exactly `amount` of a card, for a purchase of `spend`. The new `code` names the redemption.
    Pay { card: PublicKey, code: PublicKey, by: AccountId, amount: Amount, spend: Amount, sale: Text<SALE_BYTES_MAX> },
    /// The merchant gives back a part of a stored balance's redemption, of which `paid` is not yet refunded.
    Refund { code: PublicKey, amount: Amount, paid: Amount },
    /// The shop takes back a card's balance, which must be `left`.
    Cancel { card: PublicKey, left: Amount },
    /// The shop moves a card's balance, which must be `left`, to a new key.
    Reissue { card: PublicKey, left: Amount, replacement: PublicKey },
    /// The holder of a link turns its gift, which the other fields restate, into a card with the same key.
    Convert { card: PublicKey, from: AccountId, asset: AssetCode, amount: Amount },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        5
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
        match self {
            Instruction::Pay { sale, .. } => {
                Some(Purpose { end_to_end_id: given(sale), ..Purpose::of(PaymentKind::Voucher) })
            }
            Instruction::Refund { .. } => Some(Purpose::of(PaymentKind::VoucherReversal)),
            Instruction::Issue { .. }
            | Instruction::Cancel { .. }
            | Instruction::Reissue { .. }
            | Instruction::Convert { .. } => None,
        }
    }
}

/// A state key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A card.
    Card(PublicKey),
    /// A card in its shop's list. The bytes are its creation time, inverted and big-endian, so that the newest is first.
    Listed(AccountId, [u8; 8], PublicKey),
    /// The card that paid the redemption with this code.
    Purchase(PublicKey),
}

/// The tag of [`Key::Listed`]. Internal to Syndic's crates.
#[doc(hidden)]
pub const LISTED_TAG: u8 = 1;

/// A state entry, of the key with the same name.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// The card.
    Card(Box<Paper>),
    /// It has no content.
    Listed,
    /// The card's first key, and the deadline of the redemption code.
    Purchase { first: PublicKey, until: Timestamp },
}

/// A printed card. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Paper {
    /// The format.
    pub version: Version<1>,
    /// The key with which it was sold: its own, unless it is a replacement.
    pub first: PublicKey,
    /// The shop, whose holding keeps the balance reserved.
    pub from: AccountId,
    /// The voucher.
    pub asset: AssetCode,
    /// The value with which it was sold.
    pub amount: Amount,
    /// Its balance; once it has ended, the balance at that time.
    pub left: Amount,
    /// When it was made.
    pub created: Timestamp,
    /// When the voucher expires (exclusive).
    pub until: Timestamp,
    /// The sale number, or the note of the gift from which it was converted.
    pub note: Text<GIFT_NOTE_BYTES_MAX>,
    /// The restricted key that sold it.
    pub till: Option<PublicKey>,
    /// When and how it ended.
    pub ended: Option<(Timestamp, Ending)>,
}

impl Paper {
    /// Whether an account can put a voucher on cards. A limit for each holder would count all cards as the shop's.
    pub fn suits(terms: &VoucherTerms, from: AccountId) -> bool {
        terms.worth == Worth::Balance && terms.fund == from && terms.per_holder.is_none() && terms.passes.is_none()
    }

    /// The card that a gift can become while it is open; none if it has several shares or its voucher does not suit.
    pub fn of_gift(key: PublicKey, gift: &GiftState, terms: &VoucherTerms) -> Option<Self> {
        (gift.shares == 1 && Self::suits(terms, gift.from)).then(|| Self {
            version: Version,
            first: key,
            from: gift.from,
            asset: gift.asset,
            amount: gift.amount,
            left: gift.amount,
            created: gift.created,
            until: terms.until,
            note: gift.note.clone(),
            till: None,
            ended: None,
        })
    }

    /// Its place in its shop's list.
    pub const fn listed(&self, key: PublicKey) -> Key {
        Key::Listed(self.from, (!self.created.get()).to_be_bytes(), key)
    }
}

impl State {
    /// The card, if the entry is one. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn paper(&self) -> Option<&Paper> {
        if let Self::Card(paper) = self { Some(paper.as_ref()) } else { None }
    }
}

/// What became of a card's balance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Ending {
    /// Its holder moved it to this account, which also gets later refunds.
    Moved(AccountId),
    /// The shop took it back.
    Cancelled,
    /// It went to this card. The first card always names the newest replacement.
    Replaced(PublicKey),
    /// It returned to the shop after the expiry.
    Expired,
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// No card has the key.
    Unknown,
    /// The voucher, its sender or the gift does not suit a card.
    Unsuitable,
    /// The card has ended or expired.
    Ended,
    /// The card has only this balance.
    Short(Amount),
    /// The amount that the instruction restates is now this one.
    Changed(Amount),
    /// Only this much of the redemption is not yet refunded.
    RefundExceeded(Amount),
}

refusals! { Refusal, money;
    Unknown => "card_unknown", Transient, Public, "no gift card has this key";
    Unsuitable => "card_unsuitable", Permanent, Public,
        "a gift card is one share of a stored-balance voucher without holder or transfer limits, issued by the voucher's fund";
    Ended => "card_ended", Permanent, Public, "the gift card has expired, or was cancelled, replaced or moved to a wallet";
    Short(left) => "card_short", Transient, Public, "the gift card has only {left} left", left = money.paid(*left);
    Changed(left) => "card_changed", Transient, Public,
        "the instruction must state the remaining amount, which is now {left}", left = money.paid(*left);
    RefundExceeded(paid) => "card_refund_exceeded", Permanent, Public,
        "at most {paid} of this redemption can still be refunded", paid = money.paid(*paid);
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}

//! Gift cards, as JSON.

use super::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, Format, PublicKeyText, texts};
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::families::card::{Ending, Event, Instruction, Key, Paper, Refusal};
use syndic_types::families::refusal::Money;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::state::{AssetState, StateKey, StateValue};
use syndic_types::voucher::SALE_BYTES_MAX;

/// A shop's gift cards ([`CardsQuery`], [`CardPage`]).
pub const CARDS: &str = "/v1/cards";
/// One gift card, by its public key ([`Card`]).
pub const CARD: &str = "/v1/cards/{card}";

texts! {
    /// A merchant's sale number; empty for none.
    SaleText(Text<SALE_BYTES_MAX>) as Format::Text(SALE_BYTES_MAX);
}

mirror! {
    /// The instructions. They need protocol 5.
    enum InstructionJson = Instruction {
        /// Puts units of a stored-balance voucher on a new gift card. The voucher's fund signs. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "card-issue", "from": "AB11-1001", "asset": "CARD", "amount": "5000", "sale": "17",
            "card": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"
        })))]
        "card-issue" Issue {
            /// The card's public key.
            card: PublicKeyText,
            /// The shop's account.
            from: AccountText,
            /// The voucher.
            asset: AssetText,
            /// The value, in minor units.
            amount: Whole,
            /// The sale in which it is sold.
            sale: SaleText,
            /// The restricted key that signs, if one does.
            till: Option<PublicKeyText>,
        }
        /// Pays with a gift card. The merchant and the card's key sign. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "card-pay", "by": "AB11-1001", "amount": "800", "spend": "800", "sale": "18",
            "card": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
            "code": "ed25519:3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c"
        })))]
        "card-pay" Pay {
            /// The card's public key.
            card: PublicKeyText,
            /// A new public key, which names the redemption and does not sign.
            code: PublicKeyText,
            /// The merchant's account.
            by: AccountText,
            /// What the card pays, in minor units.
            amount: Whole,
            /// The purchase amount, in minor units.
            spend: Whole,
            /// The sale.
            sale: SaleText,
        }
        /// Refunds a part of a payment by a gift card, on paper or in a wallet. The merchant signs. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "card-refund", "amount": "300", "paid": "800",
            "code": "ed25519:3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c"
        })))]
        "card-refund" Refund {
            /// The redemption's code.
            code: PublicKeyText,
            /// The refund, in minor units.
            amount: Whole,
            /// The redemption's current `paid`. Each refund lowers it, so a repeat is refused.
            paid: Whole,
        }
        /// Ends a gift card and returns its balance to the shop, which signs. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "card-cancel", "left": "4500",
            "card": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"
        })))]
        "card-cancel" Cancel {
            /// The card's public key.
            card: PublicKeyText,
            /// Its current balance, in minor units.
            left: Whole,
        }
        /// Moves a gift card's balance to a new card. The shop's own keys sign. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "card-reissue", "left": "4500",
            "card": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
            "replacement": "ed25519:3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c"
        })))]
        "card-reissue" Reissue {
            /// The card's public key.
            card: PublicKeyText,
            /// Its current balance, in minor units.
            left: Whole,
            /// The new card's public key.
            replacement: PublicKeyText,
        }
        /// Turns a gift of one share into a gift card. The link's key signs. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "card-convert", "from": "AB11-1001", "asset": "CARD", "amount": "5000",
            "card": "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"
        })))]
        "card-convert" Convert {
            /// The gift's public key.
            card: PublicKeyText,
            /// Its sender.
            from: AccountText,
            /// Its voucher.
            asset: AssetText,
            /// Its amount, in minor units.
            amount: Whole,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events);

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match *instruction {
            Instruction::Issue { card, from, asset, amount, .. } => {
                format!("{from} issues gift card {card} with {}", money.of(amount, asset))
            }
            Instruction::Pay { card, code, by, amount, .. } => {
                format!("gift card {card} pays {} to {by}, as redemption {code}", money.paid(amount))
            }
            Instruction::Refund { code, amount, .. } => format!("refund {} of redemption {code}", money.paid(amount)),
            Instruction::Cancel { card, left } => {
                format!("cancel gift card {card}, which has {} left", money.paid(left))
            }
            Instruction::Reissue { card, left, replacement } => {
                format!("replace gift card {card}, which has {} left, by {replacement}", money.paid(left))
            }
            Instruction::Convert { card, asset, amount, .. } => {
                format!("turn gift {card} of {} into a gift card", money.of(amount, asset))
            }
        }
    }

    fn details(instruction: &Instruction, state: Lookup<'_>) -> Details {
        Details { pays_in: currency_of(instruction, state), ..Details::default() }
    }
}

/// The voucher on a card, or in a gift with its key.
pub(crate) fn asset_of(card: PublicKey, state: Lookup<'_>) -> Option<AssetCode> {
    match state.0(&StateKey::Card(Key::Card(card))).or_else(|| state.0(&StateKey::Gift(card)))? {
        StateValue::Card(found) => found.paper().map(|paper| paper.asset),
        StateValue::Gift(gift) => Some(gift.asset),
        _ => None,
    }
}

fn currency_of(instruction: &Instruction, state: Lookup<'_>) -> Option<AssetCode> {
    let asset = match *instruction {
        Instruction::Issue { asset, .. } | Instruction::Convert { asset, .. } => asset,
        Instruction::Pay { card, .. } | Instruction::Cancel { card, .. } | Instruction::Reissue { card, .. } => {
            asset_of(card, state)?
        }
        Instruction::Refund { code, .. } => {
            let StateValue::Shown(shown) = state.0(&StateKey::Shown(code))? else { return None };
            shown.asset
        }
    };
    let StateValue::VoucherTerms(voucher) = state.0(&StateKey::VoucherTerms(asset))? else { return None };
    Some(voucher.terms.currency)
}

/// The gift cards to list.
#[json(query)]
#[non_exhaustive]
pub struct CardsQuery {
    /// The shop that issued them.
    pub account: AccountText,
    /// Only those of this voucher.
    pub asset: Option<AssetText>,
    /// Only those with this sale number.
    pub sale: Option<String>,
    /// Only those made from this time on, in milliseconds since 1970.
    pub from: Option<Whole>,
    /// The `next` of the previous page.
    pub after: Option<String>,
}

impl CardsQuery {
    /// Asks for all cards of a shop.
    pub const fn of(account: AccountId) -> Self {
        Self { account: AccountText(account), asset: None, sale: None, from: None, after: None }
    }
}

/// The status of a gift card.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CardStatus {
    /// It pays and takes refunds. Its balance may be zero.
    Active,
    /// Its holder moved the balance to an account.
    Moved,
    /// The shop took the balance back.
    Cancelled,
    /// The shop moved the balance to a new card.
    Replaced,
    /// Its validity has ended.
    Expired,
}

/// A printed gift card.
#[json]
#[non_exhaustive]
pub struct Card {
    /// Its public key.
    pub card: PublicKeyText,
    /// Its status.
    pub status: CardStatus,
    /// The shop that issued it.
    pub from: AccountText,
    /// The voucher.
    pub asset: AssetText,
    /// The voucher's name.
    pub name: String,
    /// The currency in which it pays.
    pub currency: AssetText,
    /// The decimal places of both.
    pub decimals: u8,
    /// The value with which it was first sold, in minor units.
    pub amount: Whole,
    /// Its balance, in minor units; unless it is active, the balance when it ended.
    pub left: Whole,
    /// When it was made, in milliseconds since 1970.
    pub created: Whole,
    /// When it expires (exclusive).
    pub until: Whole,
    /// The number of the sale in which it was sold.
    pub sale: Option<String>,
    /// The restricted key that sold it.
    pub till: Option<PublicKeyText>,
    /// When it ended, if that is recorded.
    pub ended: Option<Whole>,
    /// For a replacement, the card that was sold.
    pub replaces: Option<PublicKeyText>,
    /// Its replacement. The card that was sold names the newest one.
    pub replaced_by: Option<PublicKeyText>,
    /// Whether it is still a gift, which needs `card-convert` before it pays.
    pub is_link: bool,
}

impl Card {
    /// A stored card, at a time. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn of(card: PublicKey, paper: &Paper, asset: &AssetState, currency: AssetCode, now: Timestamp) -> Self {
        let (status, replaced_by) = match paper.ended.map(|(_, ending)| ending) {
            None if now < paper.until => (CardStatus::Active, None),
            None | Some(Ending::Expired) => (CardStatus::Expired, None),
            Some(Ending::Moved(_)) => (CardStatus::Moved, None),
            Some(Ending::Cancelled) => (CardStatus::Cancelled, None),
            Some(Ending::Replaced(by)) => (CardStatus::Replaced, Some(PublicKeyText(by))),
        };
        // A till that sells a gift writes the time after the sale number.
        let note = paper.note.as_str();
        let sale = note.strip_suffix(" UTC").and_then(|text| text.rsplit_once(" · ")).map_or(note, |(sale, _)| sale);
        Self {
            card: PublicKeyText(card),
            status,
            from: AccountText(paper.from),
            asset: AssetText(paper.asset),
            name: asset.name.to_string(),
            currency: AssetText(currency),
            decimals: asset.decimals,
            amount: Whole(paper.amount.get()),
            left: Whole(paper.left.get()),
            created: Whole(paper.created.get()),
            until: Whole(paper.until.get()),
            sale: (!sale.is_empty()).then(|| sale.to_owned()),
            till: paper.till.map(PublicKeyText),
            ended: paper.ended.map(|(at, _)| Whole(at.get())),
            replaces: (paper.first != card).then_some(PublicKeyText(paper.first)),
            replaced_by,
            is_link: false,
        }
    }
}

/// A page of gift cards. An empty page can have a successor.
#[json]
#[non_exhaustive]
pub struct CardPage {
    /// The cards, newest first, and then the unclaimed gifts that can become cards.
    pub cards: Vec<Card>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

impl CardPage {
    /// Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn new(cards: Vec<Card>, next: Option<String>) -> Self {
        Self { cards, next }
    }
}

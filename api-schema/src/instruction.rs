//! Instructions as flat objects: a `kind`, and the fields that the kind uses. A field that the kind does not use
//! is refused, so nothing that was asked is silently left out.

mod meaning;
mod read;
mod write;

pub use crate::keys::weighted_keys;
pub use meaning::{amount_text, change_meaning, meaning};
pub use read::{parse_actor, parse_document};
pub use write::{actor_text, document_text};

pub use crate::field_error::FieldError;

use crate::asset::AssetKind;
use crate::freeze::FreezeGrade;
use crate::genesis_file::CandidateEntry;
use crate::governance::Change;
use crate::keys::WeightedKey;
use crate::number::Whole;
use crate::offer::Leg;
use crate::voucher::VoucherTerms;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Makes a list of kinds whose description has what is said of each: that of a variant alone would be lost in the
/// description of the API.
macro_rules! kinds {
    (
        $(#[doc = $doc:tt])+
        $(#[derive($derived:ident)])?
        $kinds:ident { $($(#[$default:ident])? $name:ident $line:tt,)+ }
    ) => {
        $(#[doc = $doc])+
        #[doc = ""]
        $(#[doc = $line])+
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
        $(#[derive($derived)])?
        #[serde(rename_all = "kebab-case")]
        pub enum $kinds {
            $(#[doc = $line] $(#[$default])? $name,)+
        }
    };
}

kinds! {
    /// What an instruction does, and which fields it uses. One with a value in brackets may be left out, and then has it.
    #[derive(Default)]
    InstructionKind {
        AccountOpen "- `account-open`: `account`, `keys`, `threshold` (1), `label` (empty).",
        AccountSetKeys "- `account-set-keys`: `account`, `keys`, `threshold` (1).",
        AccountFreeze "- `account-freeze`: `account`, `grade`, `reason` (empty).",
        AccountUnfreeze "- `account-unfreeze`: `account`.",
        AccountClose "- `account-close`: `account`.",
        AccountLabel "- `account-label`: `account`, `label`.",
        AssetCreate "- `asset-create`: `asset`, `issuer`, `asset_kind`, `decimals`, `name`, `supply_max` (unbounded), \
            `can_freeze` (false).",
        AssetMint "- `asset-mint`: `asset`, `to`, `amount`.",
        AssetBurn "- `asset-burn`: `asset`, `from`, `amount`.",
        AssetFreezeHolder "- `asset-freeze-holder`: `asset`, `account`, `grade` (missing: lifts the freeze).",
        #[default]
        Transfer "- `transfer`: `from`, `to`, `asset`, and `amount`, or `amount_min` with `amount_max`, or \
            `keep`; `run` with `order`, `end_to_end_id`, `remittance`, `refundable_until` if wanted.",
        Split "- `split`: `from`, `asset`, `amount`, `parts`.",
        Refund "- `refund`: `payment`, `payment_instruction` (0), `amount`, `sequence`, `reason` (empty).",
        Require "- `require`: `requirement`, and what it needs: `account`, `asset`, `amount`, `time_from`, `time_until`.",
        RecordPut "- `record-put`: `by`, `document`, `topic` (empty), `supersedes` if wanted.",
        RecordBatch "- `record-batch`: `by`, `document`, `count`, `topic` (empty).",
        Delegate "- `delegate`: `by` (an institution), `approvals`.",
        Propose "- `propose`: `by` (an institution), `changes`, `reason` (empty).",
        Vote "- `vote`: `by` (an institution), `proposal`, `approves`.",
        Stand "- `stand`: `by` (an institution), `candidate` (missing: it stands no longer).",
        Ready "- `ready`: `by` (an institution), `protocol`, `reveal_anchor`, `reveal_links`, `reveal_epoch`.",
        Unjail "- `unjail`: `by` (an institution).",
        Accuse "- `accuse`: `accusation`.",
        GiftCreate "- `gift-create`: `from`, `asset`, `amount`, `shares` (1), `is_random` (false), `gift`, `time_until`, `note` (empty).",
        GiftClaim "- `gift-claim`: `gift`, and `to`, or `institution` with `keys` and `threshold` (1).",
        GiftReturn "- `gift-return`: `gift`.",
        Sponsor "- `sponsor`: `by` (an institution), `count`.",
        OfferCreate "- `offer-create`: `from`, `give`, `want`, `to` (anybody), `is_divisible` (false), `time_until`, `note` (empty).",
        OfferTake "- `offer-take`: `offer`, `by` (an account), `amount` where parts are taken.",
        OfferReturn "- `offer-return`: `offer`.",
        VoucherTerms "- `voucher-terms`: `asset`, `terms`.",
        VoucherShow "- `voucher-show`: `from`, `asset`, `amount` (1), `code`, `time_until`.",
        VoucherAccept "- `voucher-accept`: `code`, `by` (an account), `amount` (of the purchase), `sale` (empty).",
        VoucherReverse "- `voucher-reverse`: `code`.",
        VoucherWithdraw "- `voucher-withdraw`: `code`.",
        AuctionCreate "- `auction-create`: `from`, `give` (one), `want` (one: the least price), `time_until`, `note` (empty), and for an \
            English auction `step`, `extension` (0), for a Dutch one `start`, `step`, `every`, for a sealed one `deposit`, \
            `reveal_until`, `is_second_price` (false).",
        AuctionBid "- `auction-bid`: `auction`, `by` (an account), `amount`.",
        AuctionSettle "- `auction-settle`: `auction`.",
        AuctionSeal "- `auction-seal`: `auction`, `by` (an account), `seal`.",
        AuctionReveal "- `auction-reveal`: `auction`, `by` (an account), `amount`, `salt`.",
        RequestCreate "- `request-create`: `to`, `asset`, `amount` (the payer decides), `from` (anybody), `count` (as often as anybody \
            wants), `time_until`, `reference` (empty), `note` (empty).",
        RequestPay "- `request-pay`: `request`, `by` (an account), `amount`.",
        RequestCancel "- `request-cancel`: `request`.",
    }
}

kinds! {
    /// What a `require` instruction asserts.
    RequirementKind {
        BalanceAtLeast "- `balance-at-least`: `account` has at least `amount` of `asset` free.",
        BalanceAtMost "- `balance-at-most`: `account` has at most `amount` of `asset` free.",
        AccountActive "- `account-active`: `account` is open and not frozen.",
        SupplyIs "- `supply-is`: there is exactly `amount` of `asset`.",
        Time "- `time`: the block's time lies in `time_from <= t < time_until`.",
    }
}

/// One part of a split: `amount`, or `basis_points`, or `rest`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SplitPart {
    /// Who receives it.
    pub to: String,
    /// A fixed amount, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub amount: Option<Whole>,
    /// A part of the whole, in hundredths of a per cent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub basis_points: Option<u16>,
    /// True for what the other parts leave.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub rest: Option<bool>,
}

macro_rules! fields {
    ($($(#[$doc:meta])* $name:ident: $type:ty,)*) => {
        /// An instruction: its `kind`, and the fields that the kind uses, which are said at `InstructionKind`; any other is
        /// refused. Amounts are in minor units, times in milliseconds since 1970.
        #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
        #[serde(deny_unknown_fields)]
        pub struct InstructionFields {
            /// What it does.
            pub kind: InstructionKind,
            $(
                $(#[$doc])*
                #[serde(default, skip_serializing_if = "Option::is_none")]
                #[schema(nullable = false)]
                pub $name: Option<$type>,
            )*
        }

        impl InstructionFields {
            /// The first field that is set here and not in `used`.
            fn first_unused(&self, used: &Self) -> Option<&'static str> {
                $(if self.$name.is_some() && used.$name.is_none() { return Some(stringify!($name)); })*
                None
            }
        }
    };
}

fields! {
    /// The account that is opened, changed, frozen or asserted about.
    account: String,
    /// The keys that will act for the account.
    keys: Vec<WeightedKey>,
    /// The weight of keys that has to sign.
    threshold: u32,
    /// The account's name.
    label: String,
    /// How far a freeze goes.
    grade: FreezeGrade,
    /// Why, for those concerned.
    reason: String,
    /// The asset.
    asset: String,
    /// The institution that creates the asset.
    issuer: String,
    /// What kind of thing the asset is.
    asset_kind: AssetKind,
    /// The asset's digits after the decimal sign.
    decimals: u8,
    /// The asset's name for people.
    name: String,
    /// The most there may ever be of the asset at a time.
    supply_max: Whole,
    /// Whether the issuer may freeze a holder's holding.
    can_freeze: bool,
    /// Who pays.
    from: String,
    /// Who receives.
    to: String,
    /// How much.
    amount: Whole,
    /// The least that is worth moving.
    amount_min: Whole,
    /// The most to move.
    amount_max: Whole,
    /// What stays when all else moves.
    keep: Whole,
    /// The label of the run to which the order belongs.
    run: String,
    /// The order's id in the run.
    order: String,
    /// The payer's reference, carried to the payee unchanged.
    end_to_end_id: String,
    /// A text for the payee.
    remittance: String,
    /// Until when the payee may refund.
    refundable_until: Whole,
    /// Who receives what of a split.
    parts: Vec<SplitPart>,
    /// The transaction of the transfer that is given back.
    payment: String,
    /// That transfer's place in its transaction, from 0.
    payment_instruction: u8,
    /// The number of the refund, from 1.
    sequence: u32,
    /// What is asserted.
    requirement: RequirementKind,
    /// From when, inclusive.
    time_from: Whole,
    /// Until when, exclusive.
    time_until: Whole,
    /// The author: an account or an institution's code.
    by: String,
    /// A document's hash: `sha256:` or `blake3:` and 64 hexadecimal digits.
    document: String,
    /// What it is about.
    topic: String,
    /// The document that it replaces.
    supersedes: String,
    /// How many documents the hash stands for.
    count: Whole,
    /// The candidates that an institution's stake elects, in ascending order of their codes.
    approvals: Vec<String>,
    /// What a proposal changes.
    changes: Vec<Change>,
    /// The number of a proposal.
    proposal: Whole,
    /// Whether an institution approves a proposal.
    approves: bool,
    /// The key with which an institution's validator will vote.
    candidate: CandidateEntry,
    /// The newest protocol version that a node knows.
    protocol: u32,
    /// The end of a new reveal chain.
    reveal_anchor: String,
    /// How many turns it lasts.
    reveal_links: u32,
    /// The epoch in which it is registered.
    reveal_epoch: Whole,
    /// A gift: the public half of the key in its link.
    gift: String,
    /// For how many a gift is.
    shares: u16,
    /// Whether a gift is divided by chance.
    is_random: bool,
    /// A line for those who claim a gift.
    note: String,
    /// An offer: the transaction that made it, a colon, and the place of the instruction.
    offer: String,
    /// What is given for something else.
    give: Vec<Leg>,
    /// What is wanted for that.
    want: Vec<Leg>,
    /// Whether parts of an offer can be taken, at the rate of the two amounts.
    is_divisible: bool,
    /// An auction: the transaction that made it, a colon, and the place of the instruction.
    auction: String,
    /// By how much each bid exceeds the one before at least, or by how much a price falls, in minor units.
    step: Whole,
    /// The price with which a Dutch auction begins, in minor units.
    start: Whole,
    /// How often a price falls, in milliseconds.
    every: Whole,
    /// What who seals a bid sets aside, in minor units.
    deposit: Whole,
    /// Until when sealed bids are revealed.
    reveal_until: Whole,
    /// Whether the winner pays only what the second bid was.
    is_second_price: bool,
    /// What stands for a bid: the digest that `docs/reference/wire-format.md` calls the seal of a bid.
    seal: String,
    /// The 32 random bytes of a sealed bid, in hexadecimal digits.
    salt: String,
    /// A payment request: the transaction that made it, a colon, and the place of the instruction.
    request: String,
    /// The number of an invoice.
    reference: String,
    /// For how long a late bid leaves others time to answer, in milliseconds.
    extension: Whole,
    /// What a voucher is worth to merchants.
    terms: VoucherTerms,
    /// The public half of the code with which a voucher is shown.
    code: String,
    /// A merchant's number of a sale.
    sale: String,
    /// The institution at which a new account is opened.
    institution: String,
    /// Two messages of a validator that contradict each other: the encoding of `accusation` in `docs/reference/wire-format.md`, in
    /// hexadecimal digits.
    accusation: String,
}

#[cfg(test)]
mod tests;

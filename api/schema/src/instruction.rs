//! Instructions as JSON: a `kind`, and the fields that the kind uses. Any other field is refused, so nothing that was
//! asked is silently left out.
//!
//! The flat [`InstructionFields`] and its conversions are frozen for the 43 kinds of release 0.1.0. Added families have typed
//! forms in [`crate::families`], which it carries unchanged.

mod details;
#[cfg(any(test, feature = "openapi"))]
mod forms;
mod meaning;
mod read;
mod write;

pub use crate::keys::weighted_keys;
pub use details::{details, explain, summary};
#[cfg(any(test, feature = "openapi"))]
pub use forms::instruction_schemas;
pub use meaning::{amount_text, change_meaning, describe, meaning};
pub use read::{parse_actor, parse_document};
pub use write::{actor_text, document_text};

pub use crate::field_error::FieldError;

use crate::asset::AssetKind;
use crate::families::AddedInstruction;
use crate::freeze::FreezeGrade;
use crate::genesis_file::CandidateEntry;
use crate::governance::Change;
use crate::keys::WeightedKey;
use crate::number::Whole;
use crate::offer::Leg;
use crate::voucher::VoucherTerms;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::value::RawValue;
use syndic_api_schema_derive::json;

/// Makes a list of kinds whose description has what is said of each: that of a variant alone would be lost in the
/// description of the API.
macro_rules! kinds {
    (
        $(#[doc = $doc:tt])+
        $(#[derive($derived:ident)])?
        $kinds:ident { $($(#[$default:ident])? $name:ident $line:tt,)+ } $(or $other:ident)?
    ) => {
        $(#[doc = $doc])+
        #[doc = ""]
        $(#[doc = $line])+
        #[json]
        #[derive(Copy)]
        $(#[derive($derived)])?
        #[serde(rename_all = "kebab-case")]
        pub enum $kinds {
            $(#[doc = $line] $(#[$default])? $name,)+
            $(/// One of an added family: see [`InstructionFields::added`].
            #[serde(skip)]
            $other,)?
        }
    };
}

kinds! {
    /// The instruction type, and the fields that each type uses. A field followed by a default in parentheses is
    /// optional.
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
        AssetFreezeHolder "- `asset-freeze-holder`: `asset`, `account`, `grade` (omit it to lift the freeze).",
        #[default]
        Transfer "- `transfer`: `from`, `to`, `asset`, and one of `amount`, `amount_min` with \
             `amount_max`, or `keep`. Optional: `run` with `order`, `end_to_end_id`, `remittance`, \
             `refundable_until`.",
        Split "- `split`: `from`, `asset`, `amount`, `parts`.",
        Refund "- `refund`: `payment`, `payment_instruction` (0), `amount`, `sequence`, `reason` (empty).",
        Require "- `require`: `requirement`, and the fields that it uses out of `account`, `asset`, \
             `amount`, `time_from` and `time_until`.",
        RecordPut "- `record-put`: `by`, `document`, `topic` (empty), and optionally `supersedes`.",
        RecordBatch "- `record-batch`: `by`, `document`, `count`, `topic` (empty).",
        Delegate "- `delegate`: `by` (an institution), `approvals`.",
        Propose "- `propose`: `by` (an institution), `changes`, `reason` (empty).",
        Vote "- `vote`: `by` (an institution), `proposal`, `approves`.",
        Stand "- `stand`: `by` (an institution), `candidate` (omit it to withdraw the candidacy).",
        Ready "- `ready`: `by` (an institution), `protocol`, `reveal_anchor`, `reveal_links`, `reveal_epoch`.",
        Unjail "- `unjail`: `by` (an institution).",
        Accuse "- `accuse`: `accusation`.",
        GiftCreate "- `gift-create`: `from`, `asset`, `amount`, `shares` (1), `is_random` (false), `gift`, `time_until`, `note` (empty).",
        GiftClaim "- `gift-claim`: `gift`, and either `to`, or `institution` with `keys` and `threshold` (1).",
        GiftReturn "- `gift-return`: `gift`.",
        Sponsor "- `sponsor`: `by` (an institution), `count`.",
        OfferCreate "- `offer-create`: `from`, `give`, `want`, `to` (any account), `is_divisible` (false), \
             `time_until`, `note` (empty).",
        OfferTake "- `offer-take`: `offer`, `by` (an account), and `amount` for a partial fill.",
        OfferReturn "- `offer-return`: `offer`.",
        VoucherTerms "- `voucher-terms`: `asset`, `terms`.",
        VoucherShow "- `voucher-show`: `from`, `asset`, `amount` (1), `code`, `time_until`.",
        VoucherAccept "- `voucher-accept`: `code`, `by` (an account), `amount` (of the purchase), `sale` (empty).",
        VoucherReverse "- `voucher-reverse`: `code`.",
        VoucherWithdraw "- `voucher-withdraw`: `code`.",
        AuctionCreate "- `auction-create`: `from`, `give` (one entry: the lot), `want` (one entry: the minimum \
             price), `time_until`, `note` (empty). English auctions add `step` and `extension` (0). \
             Dutch auctions add `start`, `step` and `every`. Sealed-bid auctions add `deposit`, \
             `reveal_until` and `is_second_price` (false).",
        AuctionBid "- `auction-bid`: `auction`, `by` (an account), `amount`.",
        AuctionSettle "- `auction-settle`: `auction`.",
        AuctionSeal "- `auction-seal`: `auction`, `by` (an account), `seal`.",
        AuctionReveal "- `auction-reveal`: `auction`, `by` (an account), `amount`, `salt`.",
        RequestCreate "- `request-create`: `to`, `asset`, `amount` (chosen by the payer), `from` (any account), \
             `count` (unlimited), `time_until`, `reference` (empty), `note` (empty).",
        RequestPay "- `request-pay`: `request`, `by` (an account), `amount`.",
        RequestCancel "- `request-cancel`: `request`.",
    } or Added
}

kinds! {
    /// The condition that a `require` instruction checks.
    RequirementKind {
        BalanceAtLeast "- `balance-at-least`: `account` has at least `amount` of `asset` available.",
        BalanceAtMost "- `balance-at-most`: `account` has at most `amount` of `asset` available.",
        AccountActive "- `account-active`: `account` is open and not frozen.",
        SupplyIs "- `supply-is`: the supply of `asset` is exactly `amount`.",
        Time "- `time`: the block time `t` satisfies `time_from <= t < time_until`.",
    }
}

/// One part of a split payment. Set exactly one of `amount`, `basis_points` and `rest`.
#[json]
#[derive(Default)]
#[serde(deny_unknown_fields)]
pub struct SplitPart {
    /// The payee's account.
    pub to: String,
    /// A fixed amount, in minor units.
    pub amount: Option<Whole>,
    /// A share of the total, in basis points.
    pub basis_points: Option<u16>,
    /// If true, this part receives the remainder after the other parts.
    pub rest: Option<bool>,
}

macro_rules! fields {
    ($($(#[$doc:meta])* $name:ident: $type:ty,)*) => {
        /// An instruction: its `kind`, and the fields that `InstructionKind` lists for that kind. Any other field is
        /// rejected. Amounts are in minor units, and times are in milliseconds since 1970.
        #[json]
        #[derive(Default)]
        #[serde(remote = "Self", deny_unknown_fields)]
        pub struct InstructionFields {
            /// The whole instruction, if `kind` is [`InstructionKind::Added`].
            #[serde(skip)]
            pub added: Option<Box<AddedInstruction>>,
            /// The instruction type.
            pub kind: InstructionKind,
            $(
                $(#[$doc])*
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
    /// The account to open, change, freeze or check.
    account: String,
    /// The keys that will control the account.
    keys: Vec<WeightedKey>,
    /// The total key weight required to authorize a transaction.
    threshold: u32,
    /// The account's display name.
    label: String,
    /// The freeze grade.
    grade: FreezeGrade,
    /// A free-text reason.
    reason: String,
    /// The asset.
    asset: String,
    /// The institution that creates the asset.
    issuer: String,
    /// The asset type.
    asset_kind: AssetKind,
    /// The asset's number of decimal places.
    decimals: u8,
    /// The asset's display name.
    name: String,
    /// The asset's supply cap.
    supply_max: Whole,
    /// Whether the issuer may freeze holdings of the asset.
    can_freeze: bool,
    /// The payer's account.
    from: String,
    /// The payee's account.
    to: String,
    /// The amount, in minor units.
    amount: Whole,
    /// The minimum amount of a variable transfer.
    amount_min: Whole,
    /// The maximum amount of a variable transfer.
    amount_max: Whole,
    /// Transfer the whole available balance except this amount.
    keep: Whole,
    /// The run label. With `order`, it forms the payment's idempotency key.
    run: String,
    /// The order id within the run.
    order: String,
    /// The payer's own id for the payment, passed to the payee unchanged.
    end_to_end_id: String,
    /// Remittance text for the payee.
    remittance: String,
    /// The deadline for refunds by the payee.
    refundable_until: Whole,
    /// The payees of a split payment and their shares.
    parts: Vec<SplitPart>,
    /// The id of the transaction that contains the transfer to refund.
    payment: String,
    /// The zero-based index of that transfer in its transaction.
    payment_instruction: u8,
    /// The refund's sequence number, starting at 1.
    sequence: u32,
    /// The condition to check.
    requirement: RequirementKind,
    /// The start time (inclusive).
    time_from: Whole,
    /// The end time (exclusive).
    time_until: Whole,
    /// The acting party: an account id or an institution code.
    by: String,
    /// A document's hash: `sha256:` or `blake3:` and 64 hexadecimal digits.
    document: String,
    /// The topic of the record.
    topic: String,
    /// The hash of the document that this one replaces.
    supersedes: String,
    /// The number of documents (`record-batch`), of sponsored accounts (`sponsor`) or of allowed payments
    /// (`request-create`).
    count: Whole,
    /// The candidates to which the institution delegates its stake, sorted by code.
    approvals: Vec<String>,
    /// The proposed changes.
    changes: Vec<Change>,
    /// The number of a proposal.
    proposal: Whole,
    /// Whether the institution votes in favour of the proposal.
    approves: bool,
    /// The vote key and reveal chain to register.
    candidate: CandidateEntry,
    /// The latest protocol version that the node supports.
    protocol: u32,
    /// The anchor (last hash) of a new reveal chain.
    reveal_anchor: String,
    /// The number of links in the reveal chain, plus 2^31 if the validator declines its leader slots.
    reveal_links: u32,
    /// The epoch in which the reveal chain is registered.
    reveal_epoch: Whole,
    /// The gift's public key, which corresponds to the secret in the gift link.
    gift: String,
    /// The number of shares in the gift.
    shares: u16,
    /// Whether the gift's share amounts are random.
    is_random: bool,
    /// A note shown with the gift, offer, auction or payment request.
    note: String,
    /// The offer id: the id of the creating transaction, a colon, and the instruction index.
    offer: String,
    /// The assets and amounts offered.
    give: Vec<Leg>,
    /// The assets and amounts asked in return.
    want: Vec<Leg>,
    /// Whether the offer can be filled partially, at the ratio of `give` to `want`.
    is_divisible: bool,
    /// The auction id: the id of the creating transaction, a colon, and the instruction index.
    auction: String,
    /// The minimum bid increment (English auction) or the size of each price drop (Dutch auction), in minor units.
    step: Whole,
    /// The starting price of a Dutch auction, in minor units.
    start: Whole,
    /// The interval between price drops, in milliseconds.
    every: Whole,
    /// The deposit reserved for each sealed bid, in minor units.
    deposit: Whole,
    /// The deadline for revealing sealed bids.
    reveal_until: Whole,
    /// Whether the winner pays the second-highest bid.
    is_second_price: bool,
    /// The commitment to a sealed bid: the digest that `docs/reference/wire-format.md` calls the seal.
    seal: String,
    /// The 32 random bytes of a sealed bid, in hexadecimal digits.
    salt: String,
    /// The payment request id: the id of the creating transaction, a colon, and the instruction index.
    request: String,
    /// The invoice number.
    reference: String,
    /// The minimum time that remains after a bid, in milliseconds. A later bid extends the auction.
    extension: Whole,
    /// The voucher's terms.
    terms: VoucherTerms,
    /// The public key of the redemption code.
    code: String,
    /// The merchant's sale number.
    sale: String,
    /// The institution at which a new account is opened.
    institution: String,
    /// Evidence of equivocation: two conflicting messages signed by one validator. The value is the hex encoding of
    /// `accusation` in `docs/reference/wire-format.md`.
    accusation: String,
}

impl Serialize for InstructionFields {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.added {
            Some(added) => added.serialize(serializer),
            None => Self::serialize(self, serializer),
        }
    }
}

impl<'de> Deserialize<'de> for InstructionFields {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(expecting = "an instruction")]
        struct Tagged {
            kind: String,
        }
        // As text, and not as a `Value`, which would drop a field that is given twice.
        let json = Box::<RawValue>::deserialize(deserializer)?;
        let read = serde_json::from_str(json.get()).and_then(|Tagged { kind }| {
            match AddedInstruction::parse(&kind, json.get()) {
                Some(added) => {
                    Ok(Self { kind: InstructionKind::Added, added: Some(Box::new(added?)), ..Self::default() })
                }
                None => Self::deserialize(&mut serde_json::Deserializer::from_str(json.get())),
            }
        });
        read.map_err(|error| {
            // The position is within this object: the caller adds that within the whole text.
            let text = error.to_string();
            D::Error::custom(
                text.rsplit_once(" at line ").filter(|_| error.line() > 0).map_or(&*text, |(reason, _)| reason),
            )
        })
    }
}

#[cfg(test)]
mod tests;

//! Why the ledger refuses, as receipts store it.
//!
//! The `Display` texts are part of proof format 1 and never change. People read those of `messages.rs`.

use super::key_fault::{KeyFault, key_fault_text};
use super::{Invariant, POSTINGS_MAX};
use crate::account::{AccountId, FreezeGrade};
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, Text};
use crate::families::auction::SEALED_BIDS_MAX;
use crate::families::governance::ProposalNumber;
use crate::families::voucher::GROUP_BYTES_MAX;
use crate::families::{Unboxed, extend_enum};
use crate::ids::{Actor, PaymentId};
use crate::institution::{INSTITUTIONS_MAX, InstitutionCode};
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::time_text::utc;
use crate::with_families;

with_families! { extend_enum Unboxed<Refusal> in
/// Why the ledger refused an instruction. The tags are part of the format: new ones are added at the end.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error, Encode, Decode, Schema)]
#[error("{0}")]
pub enum RefusalReason {
    /// Signatures are missing.
    #[error("the signatures do not reach the threshold of {0}")]
    Unauthorised(Actor),
    /// No such institution.
    #[error("there is no institution {0}")]
    NoInstitution(InstitutionCode),
    /// No such account.
    #[error("there is no account {0}")]
    NoAccount(AccountId),
    /// The account is open already.
    #[error("{0} is open already")]
    AccountExists(AccountId),
    /// The account is closed.
    #[error("{0} is closed")]
    AccountClosed(AccountId),
    /// The account is frozen.
    #[error("{account} is frozen ({grade}) by its institution")]
    AccountFrozen {
        /// Which.
        account: AccountId,
        /// How far.
        grade: FreezeGrade,
    },
    /// There is nothing to unfreeze.
    #[error("{0} is not frozen")]
    NotFrozen(AccountId),
    /// An account with holdings can't be closed.
    #[error("{account} has {holdings} holdings that are not zero: move them first")]
    AccountNotEmpty {
        /// Which.
        account: AccountId,
        /// How many holdings.
        holdings: u32,
    },
    /// The new keys can't act.
    #[error("the keys can't be used: fault {}", key_fault_text(*.0))]
    BadKeys(KeyFault),
    /// No such asset.
    #[error("there is no asset {0}")]
    NoAsset(AssetCode),
    /// The code is taken.
    #[error("the asset {0} exists already")]
    AssetExists(AssetCode),
    /// Too many decimals.
    #[error("{found} decimals, at most {max} are possible")]
    TooManyDecimals {
        /// As given.
        found: u8,
        /// The bound.
        max: u8,
    },
    /// More than there may be.
    #[error("{asset} would have a supply beyond {max} minor units")]
    SupplyExceeded {
        /// Which asset.
        asset: AssetCode,
        /// The bound.
        max: Amount,
    },
    /// The issuer never has this power over its asset.
    #[error("the issuer of {0} has no power to freeze holders")]
    NoPower(AssetCode),
    /// The holding is frozen by the issuer.
    #[error("{account}'s {asset} is frozen ({grade}) by its issuer")]
    HoldingFrozen {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
        /// How far.
        grade: FreezeGrade,
    },
    /// Not enough.
    #[error("{account} has {free} minor units of {asset} free, {wanted} wanted: send less")]
    Short {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
        /// What is free.
        free: Amount,
        /// What was wanted.
        wanted: Amount,
    },
    /// A holding would exceed 64 bits.
    #[error("{account} would hold more {asset} than 64 bits can count")]
    HoldingOverflow {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
    },
    /// Nothing would move.
    #[error("the amount is zero")]
    AmountZero,
    /// From and to are the same.
    #[error("{0} would pay itself")]
    SelfTransfer(AccountId),
    /// The bounds of an amount contradict each other.
    #[error("the least amount {min} is above the most {max}")]
    AmountBounds {
        /// The least.
        min: Amount,
        /// The most.
        max: Amount,
    },
    /// The order was executed before.
    #[error("the order was paid before, by instruction {} of transaction {}", .0.instruction, .0.transaction)]
    OrderRepeated(PaymentId),
    /// A time that is over already.
    #[error("{} is not after the block's time {}", utc(*.time), utc(*.now))]
    TimePassed {
        /// The time given.
        time: Timestamp,
        /// The block's time.
        now: Timestamp,
    },
    /// The parts of a split do not make up the whole.
    #[error("the parts sum to {parts} minor units, the whole is {whole}")]
    PartsDiffer {
        /// The sum of the parts.
        parts: Amount,
        /// The whole.
        whole: Amount,
    },
    /// A split's shape is wrong.
    #[error("a split needs at least one part, at most one rest, and no more than 10000 basis points in all")]
    PartsMalformed,
    /// A part of a split would receive nothing.
    #[error("part {0} would receive nothing")]
    PartZero(u8),
    /// No such refundable payment.
    #[error("there is no refundable payment by instruction {} of transaction {}", .0.instruction, .0.transaction)]
    NoPayment(PaymentId),
    /// Refunds are numbered.
    #[error("the next refund has number {expected}, {found} was given: it may have been executed before")]
    RefundSequence {
        /// The next one.
        expected: u32,
        /// As given.
        found: u32,
    },
    /// More than is left.
    #[error("{left} minor units can still be refunded, {wanted} wanted")]
    RefundExceeds {
        /// What is left.
        left: Amount,
        /// What was wanted.
        wanted: Amount,
    },
    /// A required balance is not there.
    #[error("required: {account} has {free} minor units of {asset} free, the bound is {bound}")]
    RequiredBalance {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
        /// What is free.
        free: Amount,
        /// The bound that it breaks.
        bound: Amount,
    },
    /// A required supply is different.
    #[error("required: the supply of {asset} is {supply}, not {wanted}")]
    RequiredSupply {
        /// Which asset.
        asset: AssetCode,
        /// What there is.
        supply: Amount,
        /// What was required.
        wanted: Amount,
    },
    /// A required time is not now.
    #[error("required: the block's time {} lies outside {} <= t < {}", utc(*.now), utc(*.from), utc(*.until))]
    RequiredTime {
        /// The block's time.
        now: Timestamp,
        /// Inclusive.
        from: Timestamp,
        /// Exclusive.
        until: Timestamp,
    },
    /// The author recorded this document before.
    #[error("the author recorded this document before, at {}", utc(*.0))]
    RecordExists(Timestamp),
    /// The superseded record does not exist.
    #[error("there is no record of the author's to supersede")]
    NoRecord,
    /// A batch of no documents.
    #[error("a batch stands for at least one document")]
    RecordCountZero,
    /// The separate check of conservation and object rules found a violation; this is a defect of the ledger.
    #[error("the invariant {0:?} would be violated: this is a defect, report it")]
    InvariantViolated(Invariant),
    /// The receipt would have more postings than a receipt can hold.
    #[error("the transaction makes more than {POSTINGS_MAX} postings")]
    TooManyPostings,
    /// A time that is further ahead than the ledger remembers.
    #[error("{} is too far ahead, {} is the latest now", utc(*.time), utc(*.latest))]
    TimeTooFar {
        /// The time given.
        time: Timestamp,
        /// The latest that is possible now.
        latest: Timestamp,
    },
    /// There is nothing to lift from a holding.
    #[error("{account}'s {asset} is not frozen by its issuer")]
    HoldingNotFrozen {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
    },
    /// Approvals that are not in strictly ascending order.
    #[error("the approvals are not in strictly ascending order of their codes")]
    ApprovalsMalformed,
    /// Who is approved does not stand for election.
    #[error("{0} is no candidate")]
    NoCandidate(InstitutionCode),
    /// The institution is suspended or removed.
    #[error("{0} does not take part in the consortium now")]
    InstitutionInactive(InstitutionCode),
    /// The code was used before.
    #[error("the institution {0} exists, or has existed: choose another code")]
    InstitutionExists(InstitutionCode),
    /// There is no room for another institution.
    #[error("a consortium has at most {INSTITUTIONS_MAX} institutions, those that left included")]
    TooManyInstitutions,
    /// A key that another institution uses, or this one for something else.
    #[error("a node or vote key is in use at {0} already: every key has one purpose and one owner")]
    KeyInUse(InstitutionCode),
    /// A candidate without a node.
    #[error("{0} stands for election without a node")]
    CandidateWithoutNode(InstitutionCode),
    /// A proposal that changes nothing.
    #[error("the proposal changes nothing")]
    NoChange,
    /// Parameters that can't be.
    #[error("a parameter is out of its range, or can't be changed to that once the chain has begun")]
    ParameterRefused,
    /// Elections would find too few candidates.
    #[error("{left} candidates would be left, elections need {needed}")]
    TooFewCandidates {
        /// How many there would be.
        left: u16,
        /// How many there must be.
        needed: u16,
    },
    /// No such proposal.
    #[error("there is no proposal {0}")]
    NoProposal(ProposalNumber),
    /// Nobody can vote on it any more.
    #[error("proposal {0} is over: it was enacted, was rejected, or expired")]
    ProposalOver(ProposalNumber),
    /// The messages do not contradict each other, another key signed them, or evidence of that epoch is settled.
    #[error("the two messages prove nothing against the validator of {0}, or evidence of that epoch is settled")]
    NoOffence(InstitutionCode),
    /// The validator is barred already.
    #[error("the validator of {0} is barred by earlier evidence")]
    BarredAlready(InstitutionCode),
    /// A reveal chain of another epoch, or one that is too long or has no links.
    #[error("the reveal chain is not one of the present epoch")]
    RevealMalformed,
    /// The link's key is that of an earlier gift.
    #[error("there is a gift with the key {0} already: each has a key of its own")]
    GiftExists(PublicKey),
    /// No such gift.
    #[error("there is no gift with the key {0}")]
    NoGift(PublicKey),
    /// The link's key did not sign.
    #[error("the key {0} did not sign: only whoever has the link or the code can do this")]
    NoLink(PublicKey),
    /// Shares that can't be.
    #[error("a gift has 1 to 100 shares of at least one unit each")]
    SharesMalformed,
    /// The account has its share.
    #[error("{by} claimed its share before, at {}", utc(*.at))]
    GiftClaimed {
        /// Who.
        by: AccountId,
        /// When.
        at: Timestamp,
    },
    /// Its time is over, or the giver took it back.
    #[error("the gift is over: it could be claimed until {}, and what was left went back to the giver", utc(*.0))]
    GiftOver(Timestamp),
    /// Others were faster.
    #[error("nothing is left of the gift: the last share was claimed at {}", utc(*.0))]
    GiftEmpty(Timestamp),
    /// The institution opens no accounts for gifts.
    #[error("{0} opens no accounts for gifts now: claim it into an account that is open")]
    NotSponsored(InstitutionCode),
    /// An offer's shape is wrong.
    #[error(
        "an offer gives and wants 1 to 8 assets, each once and at least one unit, not to who offers; in parts, one asset for \
         another, and whoever takes it says how much it pays"
    )]
    OfferMalformed,
    /// No such offer.
    #[error("there is no offer by instruction {} of transaction {}", .0.instruction, .0.transaction)]
    NoOffer(PaymentId),
    /// Others were faster.
    #[error("{by} took the offer at {}", utc(*.at))]
    OfferTaken {
        /// Who.
        by: AccountId,
        /// When.
        at: Timestamp,
    },
    /// Its time is over, or it was taken back.
    #[error("the offer is over: it could be taken until {}", utc(*.0))]
    OfferOver(Timestamp),
    /// It is meant for somebody else.
    #[error("the offer is for {0} only")]
    OfferForAnother(AccountId),
    /// Less is left than that would take.
    #[error("{left} minor units are left of the offer, that would take {wanted}: pay less")]
    OfferShort {
        /// What is left.
        left: Amount,
        /// What it would take.
        wanted: Amount,
    },
    /// Vouchers of a kind are worth the same for ever.
    #[error("{0} has terms already, or there are units of it: terms are fixed before the first one")]
    TermsFixed(AssetCode),
    /// Terms that can't be.
    #[error(
        "terms are for an asset of the kind voucher, without decimals (with a balance, with those of the currency); it is worth at \
         least one unit, is passed on 8 times at most, names merchants in ascending order without the account that pays, and ends \
         after it begins"
    )]
    TermsMalformed,
    /// An asset without terms.
    #[error("{0} is no voucher")]
    NoVoucher(AssetCode),
    /// A code that was shown before.
    #[error("a voucher was shown with the code {0} before: each has a code of its own")]
    CodeUsed(PublicKey),
    /// No such code.
    #[error("no voucher is shown with the code {0}")]
    NoCode(PublicKey),
    /// Its time is over, or it was taken back.
    #[error("the code could be used until {}: show the voucher again", utc(*.0))]
    CodeOver(Timestamp),
    /// Another cashier was faster.
    #[error("{by} redeemed the voucher at {}", utc(*.at))]
    VoucherRedeemed {
        /// Where.
        by: AccountId,
        /// When.
        at: Timestamp,
    },
    /// A merchant that the terms do not name.
    #[error("{0} does not redeem this voucher")]
    NoRedeemer(AccountId),
    /// The purchase is too small.
    #[error("the purchase must be {least} minor units at least")]
    SpendTooLittle {
        /// The least.
        least: Amount,
    },
    /// There is no redemption to reverse.
    #[error("the voucher with the code {0} was not redeemed, or is reversed already")]
    NotRedeemed(PublicKey),
    /// An auction that can't be.
    #[error(
        "an auction sells at least one unit for another asset, each bid higher than the one before, and waits an hour at most after a late one; sealed bids are \
         revealed for as long as they are made, or for an hour"
    )]
    AuctionMalformed,
    /// No such auction.
    #[error("there is no auction by instruction {} of transaction {}", .0.instruction, .0.transaction)]
    NoAuction(PaymentId),
    /// No bid is taken any more.
    #[error("the auction is over: bids were taken until {}", utc(*.0))]
    AuctionOver(Timestamp),
    /// There are bids, and time for others.
    #[error("somebody has bid: the auction goes on until {}", utc(*.0))]
    AuctionRunning(Timestamp),
    /// Somebody has bid as much.
    #[error("the next bid has to be {least} minor units at least")]
    BidTooLow {
        /// The least.
        least: Amount,
    },
    /// The next bid has to be made in another way.
    #[error("this auction takes {}", if *.is_sealed { "sealed bids: nobody sees them before all are made" } else { "open bids" })]
    OtherBids {
        /// Whether bids are sealed in it.
        is_sealed: bool,
    },
    /// What is revealed was not sealed.
    #[error("{0} sealed no bid of this amount with this salt, or it is revealed already")]
    NoSealedBid(AccountId),
    /// There is no room for another bidder.
    #[error("no place is left: of {SEALED_BIDS_MAX} the accounts of an institution have at most as many as are free")]
    AuctionFull,
    /// The price has not fallen so far.
    #[error("the price is {price} minor units now")]
    PriceHigher {
        /// The price.
        price: Amount,
    },
    /// Several vouchers at a time.
    #[error("one {0} is shown at a time")]
    OneAtATime(AssetCode),
    /// Another voucher of the group was accepted for the sale, or the sale has no number.
    #[error("one voucher of the group {0} is accepted for a sale, and the sale has to have a number")]
    OnePerSale(Text<GROUP_BYTES_MAX>),
    /// Nothing is left to pay.
    #[error("the vouchers of this sale are worth all of it already, or are worth another currency")]
    SaleCovered,
    /// The issuer's money for these vouchers is spent.
    #[error("{left} minor units are left of the budget for {asset}")]
    BudgetSpent {
        /// Of which kind.
        asset: AssetCode,
        /// What is left.
        left: Amount,
    },
    /// A holder has redeemed as many as the terms allow.
    #[error("{account} has redeemed as many {asset} as one holder can: {most}")]
    RedeemedEnough {
        /// Who.
        account: AccountId,
        /// Of which kind.
        asset: AssetCode,
        /// How many that are.
        most: u32,
    },
    /// The vouchers went through too many hands.
    #[error("{wanted} {asset} of {account} can't all be passed on: each can be {passes} times, and then only redeemed")]
    PassedEnough {
        /// Whose.
        account: AccountId,
        /// Of which kind.
        asset: AssetCode,
        /// How many were to go.
        wanted: Amount,
        /// How often one can be passed on.
        passes: u8,
    },
    /// No such request.
    #[error("there is no payment request by instruction {} of transaction {}", .0.instruction, .0.transaction)]
    NoRequest(PaymentId),
    /// It was paid as often as it can be.
    #[error("{by} paid it at {}", utc(*.at))]
    RequestPaid {
        /// Who paid last.
        by: AccountId,
        /// When.
        at: Timestamp,
    },
    /// Its time is over, or it was taken back.
    #[error("the request is over: it could be paid until {}, unless it was taken back", utc(*.0))]
    RequestOver(Timestamp),
    /// Somebody else is asked.
    #[error("{0} is asked for this payment, and nobody else")]
    RequestForAnother(AccountId),
    /// Another amount is asked for.
    #[error("{amount} minor units are asked for")]
    RequestAmount {
        /// How much.
        amount: Amount,
    },
    /// What follows could refuse a share that is small, to draw again.
    #[error("a share that is drawn by chance is claimed by the last instruction of a transaction")]
    ClaimNotLast,
    /// What follows could refuse the work that hundreds of bids make, so that it is done again and again.
    #[error("an auction with sealed bids is settled by the last instruction of a transaction")]
    SettleNotLast,
    /// The state has as many entries as it may have.
    #[error(
        "the ledger has no room for another entry: try again when there is some, or have the consortium vote for a larger state_entries_max"
    )]
    StateFull,
    /// The instruction needs this protocol version, which is not in force.
    #[error("the instruction needs protocol {0}")]
    NotActive(u32),
    /// The validity of a voucher, or a required period, has not begun.
    #[error("valid from {}", utc(*.0))]
    NotYetValid(Timestamp),
    /// The validity of a voucher, or a required period, has ended.
    #[error("expired at {}", utc(*.0))]
    Expired(Timestamp),
    /// Governance has reserved the asset code for another issuer.
    #[error("the asset code {0} is reserved for {1}")]
    AssetCodeReserved(AssetCode, InstitutionCode),
}
}

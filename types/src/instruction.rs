//! Instructions: what a transaction asks the ledger to do. `docs/reference/ledger/README.md` has a table for each.

use crate::account::{AccountId, FreezeGrade, KeySet, Label};
use crate::asset::{AssetCode, AssetKind, AssetName, Powers};
use crate::auction::Auction;
use crate::codec::{Decode, Encode, List, Text};
use crate::evidence::Accusation;
use crate::genesis::Candidate;
use crate::gift::{Gift, Receiver};
use crate::governance::{CHANGES_MAX, Change, ProposalNumber};
use crate::hash::{self, Context, Digest};
use crate::institution::{INSTITUTIONS_MAX, InstitutionCode};
use crate::numbers::{Amount, Timestamp};
use crate::offer::Offer;
use crate::request::PaymentRequest;
use crate::reveal::RevealAnchor;
use crate::signature::PublicKey;
use crate::transaction::TransactionId;
use crate::voucher::{SALE_BYTES_MAX, ShownCode, VoucherTerms};

/// The longest remittance text, in bytes of UTF-8 (as in ISO 20022's unstructured remittance information).
pub const REMITTANCE_BYTES_MAX: usize = 140;
/// The longest end-to-end id and order id, in bytes of UTF-8 (ISO 20022: Max35Text).
pub const ORDER_ID_BYTES_MAX: usize = 35;
/// The longest label of a run of orders, in bytes of UTF-8.
pub const RUN_LABEL_BYTES_MAX: usize = 35;
/// The longest reason for a freeze or a refund, in bytes of UTF-8.
pub const REASON_BYTES_MAX: usize = 140;
/// The longest topic of a record, in bytes of UTF-8.
pub const TOPIC_BYTES_MAX: usize = 70;
/// The most parts of a split.
pub const SPLIT_PARTS_MAX: usize = 64;

/// A key of the business that makes a payment happen once: the label of a run and the order's id in it, unique
/// per payer for the retention set in genesis.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode)]
pub struct Order {
    /// The run, such as `2026-11`.
    pub run: Text<RUN_LABEL_BYTES_MAX>,
    /// The order within the run.
    pub id: Text<ORDER_ID_BYTES_MAX>,
}

impl Order {
    /// The digest under which the ledger remembers the order of one payer.
    pub fn digest(&self) -> Digest {
        hash::hash_of(Context::Order, self)
    }
}

/// One transfer among all that ever were: its transaction and its place in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode)]
pub struct PaymentId {
    /// The transaction.
    pub transaction: TransactionId,
    /// The instruction's place in it, from 0.
    pub instruction: u8,
}

/// How much a transfer moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode)]
pub enum TransferAmount {
    /// Exactly this much, or nothing.
    Exact(Amount),
    /// As much as is free, at most `max`; refused below `min`.
    UpTo {
        /// The least that is worth moving; at least 1.
        min: Amount,
        /// The most to move.
        max: Amount,
    },
    /// All that is free but this much, which stays.
    AllBut(Amount),
}

/// What a part of a split receives.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode)]
pub enum Share {
    /// A fixed amount.
    Exact(Amount),
    /// A part of the whole in hundredths of a per cent, rounded down; the units that rounding leaves go one
    /// each to the parts with a ratio, in their order.
    BasisPoints(u16),
    /// What the others leave; at most one part has it.
    Rest,
}

/// One part of a split.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode)]
pub struct SplitPart {
    /// Who receives it.
    pub to: AccountId,
    /// How much.
    pub share: Share,
}

/// Who acts: an account by its keys, or an institution by its operator keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode)]
pub enum Actor {
    /// An account.
    Account(AccountId),
    /// An institution.
    Institution(InstitutionCode),
}

/// A fact of the state that a transaction asserts: if it does not hold, the transaction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode)]
pub enum Requirement {
    /// The account has at least this much free.
    BalanceAtLeast {
        /// Whose balance.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
        /// The bound, inclusive.
        amount: Amount,
    },
    /// The account has at most this much free.
    BalanceAtMost {
        /// Whose balance.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
        /// The bound, inclusive.
        amount: Amount,
    },
    /// The account is open and not frozen.
    AccountActive {
        /// Which account.
        account: AccountId,
    },
    /// There is exactly this much of the asset.
    SupplyIs {
        /// Which asset.
        asset: AssetCode,
        /// The supply.
        amount: Amount,
    },
    /// The block's time lies in `from <= t < until`.
    Time {
        /// Inclusive.
        from: Timestamp,
        /// Exclusive.
        until: Timestamp,
    },
}

/// The algorithm of a notarised document's hash.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode)]
pub enum DocumentHash {
    /// SHA-256 (FIPS 180-4).
    Sha256([u8; 32]),
    /// BLAKE3, 32 bytes.
    Blake3([u8; 32]),
}

/// A transfer's fields.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode)]
pub struct Transfer {
    /// The payer.
    pub from: AccountId,
    /// The payee.
    pub to: AccountId,
    /// What is paid.
    pub asset: AssetCode,
    /// How much.
    pub amount: TransferAmount,
    /// Makes the payment happen once in the retention, whoever repeats it.
    pub order: Option<Order>,
    /// The payer's reference, carried to the payee unchanged.
    pub end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
    /// A text for the payee.
    pub remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
    /// Until when the payee may refund it by `Refund`; no record is kept without it.
    pub refundable_until: Option<Timestamp>,
}

/// What a transaction asks for. The tags are part of the format: new kinds are added at the end.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode)]
pub enum Instruction {
    /// An institution opens an account under its code.
    AccountOpen {
        /// The account; its institution's operator keys sign.
        account: AccountId,
        /// The keys that will act for it.
        keys: KeySet,
        /// Its name; empty for none.
        label: Label,
    },
    /// The holder replaces the account's keys.
    AccountSetKeys {
        /// The account; its present keys sign.
        account: AccountId,
        /// The new keys.
        keys: KeySet,
    },
    /// The institution freezes an account.
    AccountFreeze {
        /// The account; its institution's operator keys sign.
        account: AccountId,
        /// How far.
        grade: FreezeGrade,
        /// Why; shown to the holder.
        reason: Text<REASON_BYTES_MAX>,
    },
    /// The institution lifts a freeze.
    AccountUnfreeze {
        /// The account; its institution's operator keys sign.
        account: AccountId,
    },
    /// The institution closes an account that holds nothing.
    AccountClose {
        /// The account; its institution's operator keys sign.
        account: AccountId,
    },
    /// The holder names the account.
    AccountLabel {
        /// The account; its keys sign.
        account: AccountId,
        /// The name; empty for none.
        label: Label,
    },
    /// An institution creates an asset.
    AssetCreate {
        /// Its code, unique on the chain.
        asset: AssetCode,
        /// The institution; its operator keys sign.
        issuer: InstitutionCode,
        /// What kind of thing it is.
        kind: AssetKind,
        /// Digits after the decimal sign.
        decimals: u8,
        /// A name for people.
        name: AssetName,
        /// The most there may ever be at a time, if bounded.
        supply_max: Option<Amount>,
        /// What the issuer may do to holders.
        powers: Powers,
    },
    /// The issuer creates units.
    AssetMint {
        /// The asset; its issuer's operator keys sign.
        asset: AssetCode,
        /// Who receives them.
        to: AccountId,
        /// How many.
        amount: Amount,
    },
    /// A holder destroys units, which is how they go home to the issuer.
    AssetBurn {
        /// The asset.
        asset: AssetCode,
        /// The holder; its keys sign.
        from: AccountId,
        /// How many.
        amount: Amount,
    },
    /// The issuer freezes or unfreezes one holder's holding of its asset.
    AssetFreezeHolder {
        /// The asset; its issuer's operator keys sign, and it must have the power.
        asset: AssetCode,
        /// The holder.
        account: AccountId,
        /// How far; none lifts the freeze.
        grade: Option<FreezeGrade>,
    },
    /// A payment; the payer's keys sign.
    Transfer(Transfer),
    /// One payment divided among several payees; the payer's keys sign.
    Split {
        /// The payer.
        from: AccountId,
        /// What is paid.
        asset: AssetCode,
        /// How much in all.
        amount: Amount,
        /// Who receives what; together exactly the amount.
        parts: List<SplitPart, SPLIT_PARTS_MAX>,
    },
    /// The payee gives back a transfer or a part of it; the payee's keys sign.
    Refund {
        /// The transfer.
        payment: PaymentId,
        /// How much; all refunds together at most the transfer.
        amount: Amount,
        /// The refunds of one payment are numbered from 1, so that a repeated one is recognised.
        sequence: u32,
        /// Why.
        reason: Text<REASON_BYTES_MAX>,
    },
    /// Asserts a fact; nobody signs for it.
    Require(Requirement),
    /// Notarises a document's hash.
    RecordPut {
        /// The author; its keys sign.
        by: Actor,
        /// The document's hash.
        document: DocumentHash,
        /// What it is about; empty for nothing.
        topic: Text<TOPIC_BYTES_MAX>,
        /// A record of the same author that this one replaces.
        supersedes: Option<DocumentHash>,
    },
    /// Notarises the root over many documents' hashes.
    RecordBatch {
        /// The author; its keys sign.
        by: Actor,
        /// The root.
        root: DocumentHash,
        /// How many documents it stands for.
        count: u64,
        /// What they are about; empty for nothing.
        topic: Text<TOPIC_BYTES_MAX>,
    },
    /// An institution says which candidates its stake elects.
    Delegate {
        /// The institution; its operator keys sign.
        by: InstitutionCode,
        /// The candidates, in ascending order of their codes.
        approvals: List<InstitutionCode, INSTITUTIONS_MAX>,
    },
    /// An institution proposes to change the consortium, and approves it.
    Propose {
        /// The institution; its operator keys sign.
        by: InstitutionCode,
        /// What is to change, all at once.
        changes: List<Change, CHANGES_MAX>,
        /// Why; empty for nothing.
        reason: Text<REASON_BYTES_MAX>,
    },
    /// An institution votes on a proposal; its last vote counts.
    Vote {
        /// The institution; its operator keys sign.
        by: InstitutionCode,
        /// The proposal.
        proposal: ProposalNumber,
        /// Whether it approves.
        approves: bool,
    },
    /// An institution stands for election with a new vote key, or no longer.
    Stand {
        /// The institution; its operator keys sign.
        by: InstitutionCode,
        /// Its vote key and reveal chain; none to stand no longer.
        candidate: Option<Candidate>,
    },
    /// A candidate's node says that it can validate in the next epoch.
    Ready {
        /// Whose node; its vote key signs.
        by: InstitutionCode,
        /// The newest protocol version that it knows.
        protocol: u32,
        /// The reveal chain that it opens from the next epoch on.
        reveal: RevealAnchor,
    },
    /// An institution asks its validator back into elections, after it was jailed for missed turns.
    Unjail {
        /// The institution; its operator keys sign.
        by: InstitutionCode,
    },
    /// Two messages of a validator contradict each other: it is barred from elections until governance reinstates it.
    Accuse(Box<Accusation>),
    /// Somebody gives to whoever has a link.
    GiftCreate(Box<Gift>),
    /// Whoever has the link takes a share.
    GiftClaim {
        /// The gift; its key signs.
        gift: PublicKey,
        /// Who receives.
        to: Receiver,
    },
    /// What nobody has claimed goes back: before its time is over the giver's keys sign, afterwards nobody has to.
    GiftReturn {
        /// The gift.
        gift: PublicKey,
    },
    /// An institution lets gifts open accounts.
    Sponsor {
        /// The institution; its operator keys sign.
        by: InstitutionCode,
        /// How many from now on; 0 for none.
        accounts: u32,
    },
    /// Somebody offers something for something else.
    OfferCreate(Box<Offer>),
    /// Somebody takes an offer.
    OfferTake {
        /// The instruction that made it.
        offer: PaymentId,
        /// Who takes it; its keys sign.
        by: AccountId,
        /// How much of what is wanted it pays, where parts can be taken; all otherwise.
        pay: Option<Amount>,
    },
    /// What nobody has taken goes back: before its time is over the keys of who offers sign, afterwards nobody has to.
    OfferReturn {
        /// The instruction that made it.
        offer: PaymentId,
    },
    /// An issuer says what the units of an asset are worth to merchants, once and before there are any.
    VoucherTerms {
        /// The asset; its issuer's operator keys sign, and those of the account that pays.
        asset: AssetCode,
        /// The terms.
        terms: Box<VoucherTerms>,
    },
    /// A holder shows a voucher to a cashier.
    VoucherShow {
        /// The holder; its keys sign.
        from: AccountId,
        /// Which kind.
        asset: AssetCode,
        /// How many units: one, unless the voucher has a balance.
        amount: Amount,
        /// The public half of the key in the code.
        code: ShownCode,
        /// Until when it can be accepted (exclusive), a quarter of an hour at most.
        until: Timestamp,
    },
    /// A merchant accepts it.
    VoucherAccept {
        /// The code; its key signs.
        code: ShownCode,
        /// The merchant's account; its keys sign too.
        by: AccountId,
        /// What is bought for.
        spend: Amount,
        /// The merchant's number of the sale; empty for none.
        sale: Text<SALE_BYTES_MAX>,
    },
    /// A merchant reverses a redemption, because goods were returned; its keys sign.
    VoucherReverse {
        /// The code.
        code: ShownCode,
    },
    /// What nobody has accepted is free again: before its time is over the holder's keys sign, afterwards nobody has to.
    VoucherWithdraw {
        /// The code.
        code: ShownCode,
    },
    /// Somebody sells to whoever bids most.
    AuctionCreate(Box<Auction>),
    /// A bid that everybody sees. In a Dutch auction it takes the lot at the present price, if that is not higher.
    AuctionBid {
        /// The instruction that made the auction.
        auction: PaymentId,
        /// Who bids; its keys sign.
        by: AccountId,
        /// How much.
        amount: Amount,
    },
    /// The lot goes to who bid most, or back: before the time is over only back, and by the seller's keys, afterwards nobody has
    /// to sign.
    AuctionSettle {
        /// The instruction that made the auction.
        auction: PaymentId,
    },
    /// A bid that nobody can read yet; it replaces an earlier one of the same account.
    AuctionSeal {
        /// The instruction that made the auction.
        auction: PaymentId,
        /// Who bids; its keys sign.
        by: AccountId,
        /// What [`crate::auction::sealed`] gives for the bid.
        seal: Digest,
    },
    /// A sealed bid is made known; whoever has the salt can do it.
    AuctionReveal {
        /// The instruction that made the auction.
        auction: PaymentId,
        /// Whose bid it is.
        by: AccountId,
        /// How much it was.
        amount: Amount,
        /// Thirty-two random bytes, without which the amount could be guessed.
        salt: [u8; 32],
    },
    /// Somebody asks for a payment.
    RequestCreate(Box<PaymentRequest>),
    /// Somebody pays what was asked for.
    RequestPay {
        /// The instruction that made the request.
        request: PaymentId,
        /// Who pays; its keys sign.
        by: AccountId,
        /// How much.
        amount: Amount,
    },
    /// Who asked does so no longer; its keys sign.
    RequestCancel {
        /// The instruction that made the request.
        request: PaymentId,
    },
}

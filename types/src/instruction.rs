//! Instructions: what a transaction asks the ledger to do. `docs/reference/ledger/` has a page for each family.
//!
//! The 43 instructions of release 0.1.0 are listed here, each with a wire tag of its own, and that list is closed. A family
//! added since takes one further tag, and declares its instructions in its own module of [`crate::families`].

mod admission;
mod awaiting;
mod collection;
mod declarations;
mod identity;

pub use crate::families::payment::{
    ORDER_ID_BYTES_MAX, Order, REASON_BYTES_MAX, REMITTANCE_BYTES_MAX, RUN_LABEL_BYTES_MAX, Requirement,
    SPLIT_PARTS_MAX, Share, SplitPart, Transfer, TransferAmount,
};
pub use crate::families::record::{DocumentHash, TOPIC_BYTES_MAX};
pub use crate::ids::{Actor, PaymentId};

use crate::account::{AccountId, FreezeGrade, KeySet, Label};
use crate::asset::{AssetCode, AssetKind, AssetName, Powers};
use crate::codec::{Decode, Encode, List, Text};
use crate::evidence::Accusation;
use crate::families::Described;
use crate::families::auction::Auction;
use crate::families::declared::{Declared, Purpose, Visibility};
use crate::families::gift::{Gift, Receiver};
use crate::families::governance::{CHANGES_MAX, Change, ProposalNumber};
use crate::families::offer::Offer;
use crate::families::request::PaymentRequest;
use crate::families::voucher::{SALE_BYTES_MAX, ShownCode, VoucherTerms};
use crate::genesis::Candidate;
use crate::hash::Digest;
use crate::institution::{INSTITUTIONS_MAX, InstitutionCode};
use crate::numbers::{Amount, Timestamp};
use crate::reveal::RevealAnchor;
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::with_families;

/// Declares [`Instruction`], and for each released family a view of its instructions that can be matched exhaustively.
/// The derive and `Box` are arguments because the derive of the codec needs all its tokens from one hygiene context.
macro_rules! instructions {
    (
        $released:tt [$($Added:ident $added:ident),*] $(#[$($attribute:tt)*])* added in $Box:ident;
        $($Family:ident($View:ident) {$(
            $(#[$doc:meta])* $Kind:ident
            $(($value:ident: $($Value:tt)+))?
            $({ $($(#[$field_doc:meta])* $field:ident: $Field:ty,)* })?,
        )*})*
    ) => {
        $(#[$($attribute)*])*
        pub enum Instruction {
            $($($(#[$doc])* $Kind $(($($Value)+))? $({ $($(#[$field_doc])* $field: $Field,)* })?,)*)*
            $(#[doc = concat!("An instruction of [`crate::families::", stringify!($added), "`].")]
            $Added($Box<crate::families::$added::Instruction>),)*
        }

        $(
            #[doc = concat!("An instruction of the family `", stringify!($Family), "`, borrowed.")]
            #[derive(Debug, Clone, Copy)]
            pub enum $View<'a> {
                $($(#[$doc])* $Kind $((&'a $($Value)+))? $({ $($(#[$field_doc])* $field: &'a $Field,)* })?,)*
            }
        )*

        /// An instruction, sorted into its family.
        #[derive(Debug, Clone, Copy)]
        pub enum FamilyInstruction<'a> {
            $($Family($View<'a>),)*
            $($Added(&'a crate::families::$added::Instruction),)*
        }

        impl Instruction {
            /// Sorts it into its family.
            #[inline]
            pub fn family(&self) -> FamilyInstruction<'_> {
                match self {
                    $($(Self::$Kind $(($value))? $({ $($field,)* })? =>
                        FamilyInstruction::$Family($View::$Kind $(($value))? $({ $($field,)* })?),)*)*
                    $(Self::$Added(instruction) => FamilyInstruction::$Added(instruction),)*
                }
            }

            /// Who may see it. Internal to Syndic's crates.
            #[doc(hidden)]
            pub fn visibility(&self) -> Visibility {
                match self.family() {
                    $(FamilyInstruction::$Family(instruction) => instruction.visibility(),)*
                    $(FamilyInstruction::$Added(instruction) => instruction.visibility(),)*
                }
            }

            /// What its payments are for; none if it never moves value. Internal to Syndic's crates.
            #[doc(hidden)]
            pub fn purpose(&self) -> Option<Purpose<'_>> {
                match self.family() {
                    $(FamilyInstruction::$Family(instruction) => instruction.purpose(),)*
                    $(FamilyInstruction::$Added(instruction) => instruction.purpose(),)*
                }
            }

            fn described<T>(&self, ask: impl FnOnce(&dyn Described) -> T) -> T {
                match self.family() {
                    $(FamilyInstruction::$Family(instruction) => ask(&instruction),)*
                    $(FamilyInstruction::$Added(instruction) => ask(instruction),)*
                }
            }
        }

        $(impl From<crate::families::$added::Instruction> for Instruction {
            fn from(instruction: crate::families::$added::Instruction) -> Self {
                Self::$Added(Box::new(instruction))
            }
        })*
    };
}

with_families! { instructions
    /// What a transaction asks for. The order of the variants is part of the wire format.
    #[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
    added in Box;

    Account(AccountInstruction) {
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
    }
    Asset(AssetInstruction) {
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
    }
    Payment(PaymentInstruction) {
        /// A payment; the payer's keys sign.
        Transfer(value: Transfer),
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
        Require(value: Requirement),
    }
    Record(RecordInstruction) {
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
    }
    Governance(GovernanceInstruction) {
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
    }
    Validator(ValidatorInstruction) {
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
        Accuse(value: Box<Accusation>),
    }
    Gift(GiftInstruction) {
        /// Somebody gives to whoever has a link.
        GiftCreate(value: Box<Gift>),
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
    }
    Offer(OfferInstruction) {
        /// Somebody offers something for something else.
        OfferCreate(value: Box<Offer>),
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
    }
    Voucher(VoucherInstruction) {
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
    }
    Auction(AuctionInstruction) {
        /// Somebody sells to whoever bids most.
        AuctionCreate(value: Box<Auction>),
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
            /// What [`crate::families::auction::sealed`] gives for the bid.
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
    }
    Request(RequestInstruction) {
        /// Somebody asks for a payment.
        RequestCreate(value: Box<PaymentRequest>),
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
}

//! The state: keys and values that execution reads and writes, and to which every state root commits.
//!
//! Every stored value starts with a version.

mod kinds;

pub use kinds::KeyPrefix;

use crate::account::{AccountId, FreezeGrade, KeySet, Label};
use crate::asset::{AssetCode, AssetKind, AssetName, Powers};
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::families::auction::AuctionState;
use crate::families::gift::GiftState;
use crate::families::governance::{AssetCodeState, LastChangeState, Setting};
use crate::families::governance::{CHANGES_MAX, Change, ProposalNumber};
use crate::families::offer::OfferState;
use crate::families::payment::REASON_BYTES_MAX;
use crate::families::record::DocumentHash;
use crate::families::request::RequestState;
use crate::families::voucher::{SaleState, ShownCode, ShownState, VoucherHolderState, VoucherTermsState};
use crate::families::{Unboxed, extend_enum};
use crate::genesis::{Candidate, Parameters};
use crate::hash::Digest;
use crate::ids::TransactionId;
use crate::ids::{Actor, PaymentId};
use crate::institution::{INSTITUTIONS_MAX, InstitutionCode};
use crate::numbers::{Amount, Epoch, Height, Timestamp, View, Weight};
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::with_families;

/// The largest encoded key or value of the state, in bytes.
pub const STATE_ENTRY_BYTES_MAX: usize = 64 * 1024;
/// Of so many epochs an institution's settled evidence is remembered: who needs more needs another vote key.
pub const OFFENCES_SETTLED_MAX: usize = 8;

with_families! { extend_enum Unboxed<Key> in
/// What a value of the state is about. The tags are part of the format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum StateKey {
    /// The consortium's parameters.
    Parameters,
    /// What the last executed block left: height, time, the reveals' value.
    Chain,
    /// An institution.
    Institution(InstitutionCode),
    /// An account.
    Account(AccountId),
    /// An asset.
    Asset(AssetCode),
    /// What an account holds of an asset.
    Holding(AccountId, AssetCode),
    /// An order key that a payer used.
    Order(AccountId, Digest),
    /// A transfer that can be refunded.
    Payment(PaymentId),
    /// A notarised document of an author.
    Record(Actor, DocumentHash),
    /// The transaction ids that were executed and expire in one minute (by `valid_until`).
    TransactionIds(u64),
    /// The batches that were ordered and were created in one minute.
    OrderedBatches(u64),
    /// The things that end in one hour, in the order in which they were noted.
    Ending(u64),
    /// One of the things that end in an hour: hour, place.
    EndingItem(u64, u64),
    /// Who belongs to the consortium.
    Roster,
    /// A proposal to change the consortium.
    Proposal(ProposalNumber),
    /// A gift, by the public half of its link's key.
    Gift(PublicKey),
    /// How many accounts gifts may open at an institution.
    Sponsorship(InstitutionCode),
    /// An offer, by the instruction that made it.
    Offer(PaymentId),
    /// What the units of an asset are worth to merchants.
    VoucherTerms(AssetCode),
    /// A voucher that was shown to a cashier.
    Shown(ShownCode),
    /// An auction, by the instruction that made it.
    Auction(PaymentId),
    /// What an account did with vouchers of a kind.
    VoucherHolder(AccountId, AssetCode),
    /// The vouchers that a merchant accepted for one sale.
    Sale(AccountId, Digest),
    /// A payment request, by the instruction that made it.
    Request(PaymentId),
    /// The vote keys that an institution gave up lately.
    FormerVoteKeys(InstitutionCode),
    /// When a governed setting last changed.
    LastChange(Setting),
    /// The reservation of an asset code.
    AssetCode(AssetCode),
    /// Present once the state has outgrown the tree of release 0.1.0. It changes how large buckets are hashed.
    DeepTree,
    /// What an account added to the state while its institution's quota was more than half used.
    QuotaUse(AccountId),
}
}

with_families! { extend_enum Box<State> in
/// A value of the state.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum StateValue {
    /// Of [`StateKey::Parameters`].
    Parameters(ParametersState),
    /// Of [`StateKey::Chain`].
    Chain(ChainState),
    /// Of [`StateKey::Institution`].
    Institution(Box<InstitutionState>),
    /// Of [`StateKey::Account`].
    Account(AccountState),
    /// Of [`StateKey::Asset`].
    Asset(AssetState),
    /// Of [`StateKey::Holding`].
    Holding(HoldingState),
    /// Of [`StateKey::Order`].
    Order(OrderState),
    /// Of [`StateKey::Payment`].
    Payment(PaymentState),
    /// Of [`StateKey::Record`].
    Record(RecordState),
    /// Of [`StateKey::TransactionIds`].
    TransactionIds(SlotState),
    /// Of [`StateKey::OrderedBatches`].
    OrderedBatches(SlotState),
    /// Of [`StateKey::Ending`].
    Ending(EndingState),
    /// Of [`StateKey::EndingItem`].
    EndingItem(EndingItemState),
    /// Of [`StateKey::Roster`].
    Roster(RosterState),
    /// Of [`StateKey::Proposal`].
    Proposal(ProposalState),
    /// Of [`StateKey::Gift`].
    Gift(GiftState),
    /// Of [`StateKey::Sponsorship`].
    Sponsorship(SponsorshipState),
    /// Of [`StateKey::Offer`].
    Offer(Box<OfferState>),
    /// Of [`StateKey::VoucherTerms`].
    VoucherTerms(VoucherTermsState),
    /// Of [`StateKey::Shown`].
    Shown(ShownState),
    /// Of [`StateKey::Auction`].
    Auction(Box<AuctionState>),
    /// Of [`StateKey::VoucherHolder`].
    VoucherHolder(VoucherHolderState),
    /// Of [`StateKey::Sale`].
    Sale(SaleState),
    /// Of [`StateKey::Request`].
    Request(Box<RequestState>),
    /// Of [`StateKey::FormerVoteKeys`].
    FormerVoteKeys(FormerVoteKeysState),
    /// Of [`StateKey::LastChange`].
    LastChange(LastChangeState),
    /// Of [`StateKey::AssetCode`].
    AssetCode(AssetCodeState),
    /// Of [`StateKey::DeepTree`].
    DeepTree(DeepTreeState),
    /// Of [`StateKey::QuotaUse`].
    QuotaUse(QuotaUseState),
}
}

// Every account and holding that a block touches is moved about at the size of the largest kind: a larger one gets a box.
const _: () = assert!(size_of::<StateValue>() <= 208);

/// The parameters in force.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct ParametersState {
    /// The format.
    pub version: Version<1>,
    /// The parameters.
    pub parameters: Parameters,
}

/// What the last executed block left.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct ChainState {
    /// The format.
    pub version: Version<1>,
    /// Its height.
    pub height: Height,
    /// Its digest.
    pub block: Digest,
    /// Its time.
    pub timestamp: Timestamp,
    /// The reveals of all blocks, mixed.
    pub randomness: Digest,
    /// The hour up to which things that end have been cleared away.
    pub ended_until: u64,
    /// The used part of each institution's state quota, in entries times the milliseconds of the quota's period: an hour
    /// before protocol 3, and a day from then on. Zero is not stored.
    pub growth: List<(InstitutionCode, u64), INSTITUTIONS_MAX>,
}

/// The start of the deep state tree.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct DeepTreeState {
    /// The format.
    pub version: Version<1>,
    /// The first block whose state root is that of a deep tree.
    pub since: Height,
}

/// An account's use of its institution's state quota.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct QuotaUseState {
    /// The format.
    pub version: Version<1>,
    /// The entries that it added.
    pub entries: u64,
    /// The end of the day in which they count (exclusive).
    pub until: Timestamp,
}

/// Whether an institution takes part.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum InstitutionStatus {
    /// It does.
    Active,
    /// It does not, until governance reinstates it.
    Suspended,
    /// It has left for good.
    Removed,
}

/// What a candidate's node last said of itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Readiness {
    /// In which epoch.
    pub epoch: Epoch,
    /// The newest protocol version that it knows.
    pub protocol: u32,
}

/// Where a validator contradicted itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Offence {
    /// The digest of the set of the epoch.
    pub set: Digest,
    /// The view.
    pub view: View,
    /// The transaction that proved it.
    pub transaction: TransactionId,
}

/// An institution.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct InstitutionState {
    /// The format.
    pub version: Version<1>,
    /// Its name.
    pub name: Text<64>,
    /// Its governance keys.
    pub operator: KeySet,
    /// The identity of its node.
    pub node_key: Option<PublicKey>,
    /// Set if it stands for election.
    pub candidate: Option<Candidate>,
    /// Its stake.
    pub stake: Weight,
    /// The candidates to which it delegates its stake.
    pub approvals: List<InstitutionCode, INSTITUTIONS_MAX>,
    /// Whether it takes part.
    pub status: InstitutionStatus,
    /// Whether its node is ready to validate.
    pub ready: Option<Readiness>,
    /// The epoch in which its operator last asked its validator back into elections.
    pub unjailed: Option<Epoch>,
    /// Set if its validator is barred from elections by evidence.
    pub offence: Option<Offence>,
    /// The digests of the sets of those epochs whose evidence against its vote keys governance has settled, so that it
    /// counts no more; the newest last.
    pub settled: List<Digest, OFFENCES_SETTLED_MAX>,
}

/// The vote keys that an institution gave up lately. A seat keeps its key at least until the epoch ends, so the institution
/// answers for it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct FormerVoteKeysState {
    /// The format.
    pub version: Version<1>,
    /// For the last two epochs in which it gave up any, the first one: only that can have had a seat. The newest last.
    pub keys: List<(Epoch, PublicKey), 2>,
}

impl FormerVoteKeysState {
    /// Those against which evidence counts in an epoch: given up in it, or in the one before. Not for longer, or whoever stole one
    /// could bar its institution again and again.
    pub fn answered_for(&self, epoch: Epoch) -> impl Iterator<Item = PublicKey> {
        self.keys.iter().filter(move |(given_up, _)| epoch.since(*given_up) <= 1).map(|(_, key)| *key)
    }
}

/// Whether an account can act.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum AccountStatus {
    /// It can.
    Active,
    /// Its institution froze it.
    Frozen {
        /// How far.
        grade: FreezeGrade,
        /// Why.
        reason: Text<140>,
    },
    /// It is closed for good.
    Closed,
}

/// An account.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct AccountState {
    /// The format.
    pub version: Version<1>,
    /// The keys that act for it.
    pub keys: KeySet,
    /// Its name.
    pub label: Label,
    /// Whether it can act.
    pub status: AccountStatus,
    /// When it was opened.
    pub opened: Timestamp,
    /// How many of its holdings are not zero.
    pub holdings: u32,
}

/// An asset.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct AssetState {
    /// The format.
    pub version: Version<1>,
    /// The institution to which it belongs.
    pub issuer: InstitutionCode,
    /// What kind of thing it is.
    pub kind: AssetKind,
    /// Digits after the decimal sign.
    pub decimals: u8,
    /// A name for people.
    pub name: AssetName,
    /// How much there is: minted less burned.
    pub supply: Amount,
    /// The most there may ever be at a time.
    pub supply_max: Option<Amount>,
    /// What the issuer may do to holders.
    pub powers: Powers,
}

/// What an account holds of an asset. A holding of nothing that is not frozen is not stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct HoldingState {
    /// The format.
    pub version: Version<1>,
    /// What can be spent.
    pub available: Amount,
    /// What is reserved.
    pub held: Amount,
    /// Set if the issuer froze it.
    pub frozen: Option<FreezeGrade>,
}

/// An order key that was used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct OrderState {
    /// The format.
    pub version: Version<1>,
    /// By which payment.
    pub payment: PaymentId,
    /// Until when it is remembered (exclusive).
    pub until: Timestamp,
}

/// A transfer that can be refunded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct PaymentState {
    /// The format.
    pub version: Version<1>,
    /// Who paid.
    pub from: AccountId,
    /// Who was paid.
    pub to: AccountId,
    /// In what.
    pub asset: AssetCode,
    /// How much.
    pub amount: Amount,
    /// How much was given back.
    pub refunded: Amount,
    /// The number of the last refund.
    pub sequence: u32,
    /// Until when it can be refunded (exclusive).
    pub until: Timestamp,
}

/// A notarised document.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct RecordState {
    /// The format.
    pub version: Version<1>,
    /// When.
    pub recorded: Timestamp,
    /// By which transaction.
    pub transaction: TransactionId,
    /// What it is about.
    pub topic: Text<70>,
    /// What it replaces.
    pub supersedes: Option<DocumentHash>,
    /// How many documents it stands for; 1 for a single one.
    pub count: u64,
}

/// The content of one minute's slot, in the order in which it came.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct SlotState {
    /// The format.
    pub version: Version<1>,
    /// `H(before, id)` over all, from zero.
    pub digest: Digest,
    /// How many there are, by the author of the batch, in ascending order of codes.
    pub counts: List<(InstitutionCode, u64), INSTITUTIONS_MAX>,
}

/// How many things end in an hour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct EndingState {
    /// The format.
    pub version: Version<1>,
    /// How many were noted.
    pub noted: u64,
    /// How many of them were cleared away.
    pub cleared: u64,
}

/// A thing that ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct EndingItemState {
    /// The format.
    pub version: Version<1>,
    /// What to clear away.
    pub key: EndingKey,
}

/// What can end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum EndingKey {
    /// An order key.
    Order(AccountId, Digest),
    /// A transfer's right of refund.
    Payment(PaymentId),
    /// A proposal.
    Proposal(ProposalNumber),
    /// A gift of which nothing is left.
    Gift(PublicKey),
    /// An offer of which nothing is left.
    Offer(PaymentId),
    /// A voucher that was shown long ago.
    Shown(ShownCode),
    /// An auction that is settled.
    Auction(PaymentId),
    /// What an account did with vouchers that can't be redeemed any more.
    VoucherHolder(AccountId, AssetCode),
    /// A sale for which no more vouchers are accepted.
    Sale(AccountId, Digest),
    /// A payment request.
    Request(PaymentId),
    /// Any entry of an added family.
    Entry(StateKey),
}

impl EndingKey {
    /// The entry that it is about.
    pub const fn entry(self) -> StateKey {
        match self {
            Self::Order(payer, order) => StateKey::Order(payer, order),
            Self::Payment(payment) => StateKey::Payment(payment),
            Self::Proposal(number) => StateKey::Proposal(number),
            Self::Gift(key) => StateKey::Gift(key),
            Self::Offer(id) => StateKey::Offer(id),
            Self::Shown(code) => StateKey::Shown(code),
            Self::Auction(id) => StateKey::Auction(id),
            Self::VoucherHolder(account, asset) => StateKey::VoucherHolder(account, asset),
            Self::Sale(by, sale) => StateKey::Sale(by, sale),
            Self::Request(id) => StateKey::Request(id),
            Self::Entry(key) => key,
        }
    }
}

/// How many accounts gifts may open at an institution.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct SponsorshipState {
    /// The format.
    pub version: Version<1>,
    /// So many more.
    pub accounts: u32,
}

/// Who belongs to the consortium.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct RosterState {
    /// The format.
    pub version: Version<1>,
    /// Its institutions, in ascending order of the codes. A removed one stays until its place is needed.
    pub institutions: List<InstitutionCode, INSTITUTIONS_MAX>,
    /// How many proposals there were.
    pub proposals: u64,
}

/// What became of a proposal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum ProposalOutcome {
    /// It can be voted on until its time is over.
    Open,
    /// Its changes took effect.
    Enacted(Timestamp),
    /// So much stake is against it that it can't pass.
    Rejected(Timestamp),
    /// Something that it names has changed since it was made.
    Void(Timestamp),
}

/// A proposal to change the consortium.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct ProposalState {
    /// The format.
    pub version: Version<1>,
    /// Who proposed it.
    pub by: InstitutionCode,
    /// By which transaction.
    pub transaction: TransactionId,
    /// When.
    pub proposed: Timestamp,
    /// Until when it can be voted on (exclusive).
    pub until: Timestamp,
    /// Why.
    pub reason: Text<REASON_BYTES_MAX>,
    /// What it changes.
    pub changes: List<Change, CHANGES_MAX>,
    /// The last vote of each institution that voted, in ascending order of the codes.
    pub votes: List<(InstitutionCode, bool), INSTITUTIONS_MAX>,
    /// What became of it.
    pub outcome: ProposalOutcome,
}

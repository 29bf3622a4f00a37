//! Clearing and settlement: institutions queue what they owe each other in a currency, and cycles settle it net.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility};
use super::payment::ORDER_ID_BYTES_MAX;
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::Digest;
use crate::ids::Actor;
use crate::ids::TransactionId;
use crate::institution::InstitutionCode;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::time_text::utc;

/// The most members of a clearing.
pub const MEMBERS_MAX: usize = 64;
/// The most obligations that a clearing queues. Each member has an equal share.
pub const QUEUED_MAX: u32 = 131_072;
/// The most obligations of one instruction.
pub const OWED_MAX: usize = 1_000;
/// The obligations of one state entry.
pub const PAGE_OBLIGATIONS: usize = 64;
/// The shortest cycle, in milliseconds.
pub const INTERVAL_MIN: u64 = 1_000;
/// How many reports the state keeps. Older ones remain in their receipts.
pub const REPORTS_KEPT: u64 = 1_000;
/// The priority of an obligation unless its debtor gives another. Lower numbers settle first.
pub const PRIORITY_NORMAL: u8 = 5;

/// What an institution owes another.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Obligation {
    /// Who is owed.
    pub creditor: InstitutionCode,
    /// How much.
    pub amount: Amount,
    /// Lower numbers settle first.
    pub priority: u8,
    /// The debtor's reference; empty for none.
    pub reference: Text<ORDER_ID_BYTES_MAX>,
}

/// The terms on which two issuers convert points.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Tariff {
    /// Points are converted in blocks of so many minor units.
    pub takes: Amount,
    /// One block gives so many of the other points.
    pub gives: Amount,
    /// For each block the first issuer owes the second this much.
    pub price: Amount,
}

/// An instruction about the clearing of a currency. A member's settlement account signs for it, except where noted.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// The currency's issuer opens the clearing, or changes its cut-offs: they are `interval` milliseconds apart from `anchor`.
    Open { currency: AssetCode, anchor: Timestamp, interval: u64 },
    /// An institution joins, or changes its settlement account. The institution and the account sign.
    Join { currency: AssetCode, account: AccountId },
    /// An institution that owes and is owed nothing leaves. Its operator keys sign.
    Leave { currency: AssetCode, institution: InstitutionCode },
    /// A member queues obligations. They are numbered on from its last one.
    Owe { currency: AssetCode, debtor: InstitutionCode, obligations: List<Obligation, OWED_MAX> },
    /// The debtor changes the priority of a queued obligation.
    Reprioritise { currency: AssetCode, debtor: InstitutionCode, number: u64, priority: u8 },
    /// The creditor gives up a queued obligation.
    Waive { currency: AssetCode, debtor: InstitutionCode, number: u64, creditor: InstitutionCode },
    /// A member sets its bilateral limits towards another.
    Limit {
        currency: AssetCode,
        by: InstitutionCode,
        counterparty: InstitutionCode,
        net_debit: Option<Amount>,
        credit_line: Amount,
    },
    /// Closes the cycle with this number, whose cut-off has come. No party signs: nodes send it.
    Close { currency: AssetCode, cycle: u64 },
    /// The institution of a voucher's fund has its redemptions at other institutions cleared, or no longer.
    Voucher { currency: AssetCode, by: InstitutionCode, voucher: AssetCode, is_cleared: bool },
    /// The issuers of two kinds of points agree on a tariff. Both sign.
    Tariff { currency: AssetCode, from_asset: AssetCode, to_asset: AssetCode, tariff: Tariff },
    /// One of the two issuers ends a tariff. Its operator keys sign.
    EndTariff { by: InstitutionCode, from_asset: AssetCode, to_asset: AssetCode },
    /// A holder converts points at a tariff, and gets at least `receive`. The holder signs.
    Convert { account: AccountId, from_asset: AssetCode, to_asset: AssetCode, amount: Amount, receive: Amount },
    /// A member sets off its obligations with a removed member, and pays its net debt. Then the defaulter's available funds go
    /// to all its net creditors in proportion, and what each is still owed stays queued as one obligation.
    CloseOut { currency: AssetCode, by: InstitutionCode, defaulter: InstitutionCode },
    /// One of the two issuers proposes a tariff to the other. Without one, it withdraws or declines the proposal. It signs.
    ProposeTariff {
        currency: AssetCode,
        by: InstitutionCode,
        from_asset: AssetCode,
        to_asset: AssetCode,
        tariff: Option<Tariff>,
    },
    /// The other issuer accepts the proposal, which it restates. It signs.
    AcceptTariff {
        currency: AssetCode,
        by: InstitutionCode,
        from_asset: AssetCode,
        to_asset: AssetCode,
        tariff: Tariff,
    },
    /// A member sets the credit line that it grants another, and keeps its other limit. The institution signs.
    CreditLine { currency: AssetCode, by: InstitutionCode, counterparty: InstitutionCode, amount: Amount },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        if let Self::ProposeTariff { .. } | Self::AcceptTariff { .. } | Self::CreditLine { .. } = self {
            6
        } else if let Self::CloseOut { .. } = self {
            4
        } else {
            3
        }
    }

    fn steps(&self) -> usize {
        if let Self::Close { .. } | Self::CloseOut { .. } = self { 1024 } else { 4 }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        match *self {
            // A list of obligations is its debtor's, whoever is owed.
            Instruction::Owe { debtor: member, .. }
            | Instruction::Limit { by: member, .. }
            | Instruction::CreditLine { by: member, .. } => Visibility::Only(vec![Actor::Institution(member)]),
            Instruction::Open { .. }
            | Instruction::Join { .. }
            | Instruction::Leave { .. }
            | Instruction::Reprioritise { .. }
            | Instruction::Waive { .. }
            | Instruction::Voucher { .. }
            | Instruction::Tariff { .. }
            | Instruction::EndTariff { .. }
            | Instruction::ProposeTariff { .. }
            | Instruction::AcceptTariff { .. }
            | Instruction::Close { .. }
            | Instruction::Convert { .. }
            | Instruction::CloseOut { .. } => Visibility::AllParties,
        }
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        match self {
            Instruction::Close { currency, cycle } => Some(Purpose {
                end_to_end_id: Some(format!("{currency}-cycle-{cycle}").into()),
                remittance: Some("net settlement".into()),
                ..Purpose::of(PaymentKind::Settlement)
            }),
            Instruction::CloseOut { defaulter, .. } => Some(Purpose {
                remittance: Some(format!("close-out of {defaulter}").into()),
                ..Purpose::of(PaymentKind::Settlement)
            }),
            Instruction::Convert { .. } => Some(Purpose::of(PaymentKind::Conversion)),
            Instruction::Open { .. }
            | Instruction::Join { .. }
            | Instruction::Leave { .. }
            | Instruction::Reprioritise { .. }
            | Instruction::Waive { .. }
            | Instruction::Voucher { .. }
            | Instruction::Tariff { .. }
            | Instruction::EndTariff { .. }
            | Instruction::ProposeTariff { .. }
            | Instruction::AcceptTariff { .. }
            | Instruction::Owe { .. }
            | Instruction::CreditLine { .. }
            | Instruction::Limit { .. } => None,
        }
    }
}

/// A state key. The first asset is the currency, except for the last three.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A clearing.
    Clearing(AssetCode),
    /// A member.
    Member(AssetCode, InstitutionCode),
    /// A page of a member's obligations, from 0.
    Page(AssetCode, InstitutionCode, u32),
    /// The report of a cycle.
    Report(AssetCode, u64),
    /// A voucher whose redemptions are cleared.
    Voucher(AssetCode),
    /// The tariff from one kind of points to another.
    Tariff(AssetCode, AssetCode),
    /// The tariff that one of their issuers has proposed.
    ProposedTariff(AssetCode, AssetCode),
}

/// A tariff that awaits the other issuer. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct ProposedTariff {
    /// The format.
    pub version: Version<1>,
    /// The issuer that proposed it.
    pub by: InstitutionCode,
    /// The digest of that issuer's keys at the time. A change of them voids the proposal.
    pub keys: Digest,
    /// The currency of its price.
    pub currency: AssetCode,
    /// Its terms.
    pub tariff: Tariff,
}

/// The clearing of a currency.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Clearing {
    /// The format.
    pub version: Version<1>,
    /// One of its cut-offs.
    pub anchor: Timestamp,
    /// How far apart they are, in milliseconds.
    pub interval: u64,
    /// The number of the open cycle, from 1.
    pub cycle: u64,
    /// When it closes; none while nothing is queued.
    pub cutoff: Option<Timestamp>,
    /// The members' settlement accounts, in ascending order.
    pub members: List<AccountId, MEMBERS_MAX>,
}

impl Clearing {
    /// The first cut-off after a time.
    pub fn cutoff_after(&self, now: Timestamp) -> Timestamp {
        let phase = |time: Timestamp| time.get().checked_rem(self.interval).unwrap_or_default();
        match phase(self.anchor).checked_sub(phase(now)) {
            Some(ahead) if ahead > 0 => now.saturating_add(ahead),
            _ => now.saturating_sub(phase(now).saturating_sub(phase(self.anchor))).saturating_add(self.interval),
        }
    }

    /// The settlement account of a member.
    pub fn account_of(&self, institution: InstitutionCode) -> Option<AccountId> {
        self.members.iter().copied().find(|account| account.institution == institution)
    }
}

/// A member's position and limits towards another.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Bilateral {
    /// The other member.
    pub counterparty: InstitutionCode,
    /// The sum of the queued obligations to it.
    pub owed: Amount,
    /// The most that one cycle pays to it, net of what it pays back.
    pub net_debit: Option<Amount>,
    /// Up to what debt of it this member pays its own merchants in advance, and mints points.
    pub credit_line: Amount,
}

/// A member.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Member {
    /// The format.
    pub version: Version<1>,
    /// The number of its last obligation.
    pub last_number: u64,
    /// How many are queued.
    pub queued: u32,
    /// On how many pages.
    pub pages: u32,
    /// In ascending order of the codes.
    pub bilaterals: List<Bilateral, MEMBERS_MAX>,
}

/// An obligation in a queue.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Queued {
    /// Its number among its debtor's, from 1.
    pub number: u64,
    /// What is owed.
    pub obligation: Obligation,
}

/// A place in a queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Place {
    /// The priority.
    pub priority: u8,
    /// The number.
    pub number: u64,
}

/// What a cycle did for one member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Position {
    /// Its settlement account.
    pub account: AccountId,
    /// Whether it took no part, because it is suspended or its account can't pay or receive.
    pub is_excluded: bool,
    /// The sum of its obligations that were settled.
    pub paid: Amount,
    /// The sum of the settled obligations to it.
    pub received: Amount,
    /// How many of its obligations were settled.
    pub settled: u32,
    /// How many stay queued.
    pub queued: u32,
    /// The number of its last obligation at the cut-off.
    pub last_number: u64,
    /// Its queue was settled up to and including this place, except for obligations to excluded members.
    pub settled_through: Option<Place>,
}

/// The report of a cycle.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Report {
    /// The format.
    pub version: Version<1>,
    /// When it closed.
    pub closed: Timestamp,
    /// The transaction whose receipt proves it.
    pub transaction: TransactionId,
    /// The position of each member.
    pub positions: List<Position, MEMBERS_MAX>,
}

/// A state entry.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Of [`Key::Clearing`].
    Clearing(Clearing),
    /// Of [`Key::Member`].
    Member(Member),
    /// Of [`Key::Page`]: obligations in ascending order of their numbers.
    Page(List<Queued, PAGE_OBLIGATIONS>),
    /// Of [`Key::Report`].
    Report(Report),
    /// Of [`Key::Voucher`].
    Voucher,
    /// Of [`Key::Tariff`]: the currency of its price, and its terms.
    Tariff(AssetCode, Tariff),
    /// Of [`Key::ProposedTariff`].
    ProposedTariff(ProposedTariff),
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The instruction can't work.
    Malformed,
    /// This currency has no clearing.
    NoClearing(AssetCode),
    /// This institution is no member.
    NoMember(InstitutionCode),
    /// The clearing has its most members.
    TooManyMembers,
    /// The member owes or is owed something.
    StillOwing,
    /// The debtor's queue takes no more than so many obligations, or no larger sum.
    QueueFull(u32),
    /// No such obligation is queued.
    NoObligation(u64),
    /// The open cycle has this number, and closes at this time if anything is queued.
    NotDue(u64, Option<Timestamp>),
    /// There is no tariff between these points.
    NoTariff(AssetCode, AssetCode),
    /// The amount is no multiple of this block, or gives less than the holder accepts.
    OffTariff(AssetCode, Amount),
    /// The first member's debt would exceed the credit line that the second has granted it.
    OverCreditLine(InstitutionCode, InstitutionCode),
    /// A close-out would change nothing.
    NothingToCloseOut,
    /// The other issuer has not proposed this tariff.
    NotProposed,
}

refusals! { Refusal, money;
    Malformed => "settlement_malformed", Permanent, Public,
        "invalid settlement instruction: it needs a currency, cycles of 1 second to 400 days, two different members, positive amounts, and assets of the right kind and issuer; a close must be the last instruction";
    NoClearing(currency) => "no_clearing", Transient, Public, "the issuer of {currency} has not opened a clearing";
    NoMember(institution) => "no_clearing_member", Transient, Public, "institution {institution} is not a member of the clearing";
    TooManyMembers => "clearing_full", Transient, Public, "the clearing already has 64 members";
    StillOwing => "clearing_obligations_open", Transient, Public, "obligations of or to the member are still queued";
    QueueFull(most) => "settlement_queue_full", Transient, Public,
        "the debtor's queue is full: it holds at most {most} obligations, with a sum of 58 bits; retry after the next cycle";
    NoObligation(number) => "no_obligation", Transient, Public, "obligation {number} is not queued between these members";
    NotDue(cycle, cutoff) => "settlement_not_due", Transient, Public, "the open cycle is number {cycle}, and closes {when}",
        when = cutoff.map_or_else(|| "once an obligation is queued".to_owned(), |time| format!("at {}", utc(time)));
    NoTariff(from, to) => "no_tariff", Transient, Public, "the issuers have no tariff from {from} to {to}";
    OffTariff(asset, block) => "tariff_not_met", Transient, Public,
        "the amount is not a multiple of {block}, or the tariff gives less than the holder accepts", block = money.of(*block, *asset);
    OverCreditLine(debtor, creditor) => "credit_line_exceeded", Transient, Public,
        "{debtor} would owe {creditor} more than the credit line that {creditor} has granted it";
    NothingToCloseOut => "nothing_to_close_out", Transient, Public,
        "the member has nothing to set off, and the defaulter has no funds that can be paid to its creditors";
    NotProposed => "tariff_not_proposed", Transient, Public,
        "the other issuer has not proposed exactly this tariff, or its proposal has ended";
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// An institution joined, or left.
    Membership { currency: AssetCode, institution: InstitutionCode, is_member: bool },
    /// Obligations with the numbers from `number` on were queued.
    Queued { currency: AssetCode, debtor: InstitutionCode, number: u64, count: u32, amount: Amount },
    /// A queued obligation got this priority, or was waived.
    Amended {
        currency: AssetCode,
        debtor: InstitutionCode,
        creditor: InstitutionCode,
        number: u64,
        priority: Option<u8>,
    },
    /// A cycle closed.
    Closed { currency: AssetCode, cycle: u64, positions: List<Position, MEMBERS_MAX> },
}

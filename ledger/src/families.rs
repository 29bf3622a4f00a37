//! The rules of each instruction family, and the dispatch to them from the list in `syndic_types::with_families!`.
//!
//! A family answers every question below; none has a default. Where the answer is "nothing", it says so by naming
//! [`Nothing`].
#![allow(clippy::wildcard_enum_match_arm, reason = "a family looks only at its own kinds of entries")]

mod account;
mod agreement;
pub(crate) mod alias;
mod approvals;
mod asset;
mod attestation;
mod auction;
mod authority;
mod campaign;
mod card;
mod checkout;
mod contract;
mod direct;
mod directory;
mod distribution;
mod entitlement;
mod firm_quote;
mod fx;
mod gift;
mod governance;
mod hold;
pub(crate) mod idempotency;
mod interbank;
mod key_recovery;
mod kyc;
mod mandate;
mod notice;
mod offer;
pub(crate) mod payment;
mod payment_order;
mod payment_return;
pub(crate) mod payout;
mod policy;
mod record;
mod replay;
mod request;
mod restricted_key;
mod rights;
mod sealed;
pub(crate) mod settlement;
mod standby;
pub(crate) mod standing_order;
mod validator;
pub(crate) mod voucher;

use crate::checks::{HistoryViolation, Rule, Violation};
use crate::execution::expiry::Reservation;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::partition::Partition;
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::{FamilyInstruction, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{Event, Invariant};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::with_families;

/// The rules of a family. Its module implements this for a unit struct named `Rules`.
pub(crate) trait Family {
    /// Its instructions, borrowed.
    type Instruction<'a>: Copy;
    /// How its entries end.
    type Expiry: Expiry;
    /// Its part of the audit of a state.
    type Audit: Audit;
    /// Its part of the audit of the history.
    type History: History;
    /// What must hold of its entries after every transaction, in arithmetic that execution does not use.
    const INVARIANTS: &'static [(Invariant, Rule)];
    /// Whether its instructions compute so much that they wait once their institution has used up a block's work budget.
    const USES_WORK_BUDGET: bool;

    /// How an instruction counts against the limits of a block and of the state.
    fn profile(instruction: Self::Instruction<'_>) -> Profile;

    /// What a restricted key needs to sign an instruction.
    fn permission(instruction: Self::Instruction<'_>) -> Need;

    /// Names whose keys must sign.
    fn authorise(instruction: Self::Instruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable>;

    /// Runs an instruction whose signers were checked.
    fn apply(instruction: Self::Instruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop>;
}

/// How an instruction counts against the limits of a block and of the state.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Profile {
    pub(crate) class: Class,
    /// The entry that it names, if that can be longer than two kilobytes.
    pub(crate) long_entry: Option<StateKey>,
}

/// Which quotas apply to an instruction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Class {
    /// What it adds counts against its institution's quota, and is refused in a full state.
    Ordinary,
    /// It only ends something that is in the state, once: there is always room for that.
    Releases,
    /// It returns a payment or cancels a hold, and may add an entry: it can use more of the quota than an ordinary one.
    Corrects,
    /// It decides for the consortium or keeps a validator going: it has a reserve of its own, and runs in a full state.
    Governance,
}

/// An account and an asset.
pub(crate) type HoldingKey = (AccountId, AssetCode);

/// How the entries of a family end. Each function is also asked about the entries of other families.
pub(crate) trait Expiry {
    /// The keys of its entries that can reserve value.
    const RESERVATIONS: &'static [KeyPrefix];

    /// What an entry reserves, and how that is released.
    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation>;

    /// Whether an entry that it queued for deletion can be deleted now. If so, it deletes any entries that were queued
    /// only through that one.
    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable>;

    /// Refuses to close an account without holdings on which one of its open entries still depends.
    fn check_closing(overlay: &mut Overlay<'_>, account: AccountId) -> Result<(), Stop>;

    /// Ends what an entry reserves of one holding, for a claw-back. It pays nothing, and cancels an exchange as a whole.
    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, holding: HoldingKey) -> Result<(), Stop>;
}

/// A family's part of the audit of a state. It calls nothing that execution uses, and sees all entries, in any order.
pub(crate) trait Audit: Default {
    /// One that keeps only the items of a partition. Override this and `items` if its memory grows with the state.
    fn of_partition(_: Partition) -> Self {
        Self::default()
    }

    /// How many items of its partition it holds in memory.
    fn items(&self) -> usize {
        0
    }

    /// Gives each amount that an entry keeps reserved in a holding.
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount));

    /// Takes the next entry.
    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>);

    /// What is wrong with all of them together.
    fn finish(self) -> Vec<Violation>;
}

/// The time of a replay.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Clock {
    pub(crate) now: Timestamp,
    /// The chain's `order_retention`, in milliseconds.
    pub(crate) retention: u64,
}

/// A family's part of the audit of the history: it rebuilds its entries from the instructions that were applied.
pub(crate) trait History: Default + std::fmt::Debug {
    /// One that keeps only the items of a partition. Override this and `items` if its memory grows with the state.
    fn of_partition(_: Partition) -> Self {
        Self::default()
    }

    /// How many items of its partition it holds in memory.
    fn items(&self) -> usize {
        0
    }

    /// Forgets what no instruction can name any more.
    fn begin_block(&mut self, clock: Clock);

    /// Takes the next applied instruction, of any family, with its events.
    fn replay(&mut self, id: PaymentId, instruction: &Instruction, events: &[Event], clock: Clock);

    /// Compares an entry of the final state, of any family, with the replay.
    fn compare(&mut self, key: &StateKey, value: &StateValue, clock: Clock) -> Option<HistoryViolation>;

    /// What the replay has, and the state did not.
    fn missing(self) -> Vec<HistoryViolation>;
}

/// The answer of a family whose entries never end, need no audit of their own, or are not rebuilt from the history.
#[derive(Debug, Default)]
pub(crate) struct Nothing;

impl Expiry for Nothing {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(_: &mut Overlay<'_>, _: StateKey, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

impl Audit for Nothing {
    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, _: &StateKey, _: &StateValue, _: &mut Vec<Violation>) {}

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

impl History for Nothing {
    fn begin_block(&mut self, _: Clock) {}

    fn replay(&mut self, _: PaymentId, _: &Instruction, _: &[Event], _: Clock) {}

    fn compare(&mut self, _: &StateKey, _: &StateValue, _: Clock) -> Option<HistoryViolation> {
        None
    }

    fn missing(self) -> Vec<HistoryViolation> {
        Vec::new()
    }
}

macro_rules! dispatch {
    ([$($released:tt)*] [$($added:tt)*]) => {
        dispatch!($($released)*, $($added)*);
    };
    ($($Name:ident $name:ident),*) => {
        pub(crate) const INVARIANTS: &[&[(Invariant, Rule)]] = &[$($name::Rules::INVARIANTS),*];

        #[inline]
        pub(crate) fn profile(instruction: &Instruction) -> Profile {
            match instruction.family() {
                $(FamilyInstruction::$Name(instruction) => $name::Rules::profile(instruction),)*
            }
        }

        pub(crate) fn uses_work_budget(instruction: &Instruction) -> bool {
            match instruction.family() {
                $(FamilyInstruction::$Name(_) => $name::Rules::USES_WORK_BUDGET,)*
            }
        }

        #[inline]
        pub(crate) fn permission(instruction: &Instruction) -> Need {
            match instruction.family() {
                $(FamilyInstruction::$Name(instruction) => $name::Rules::permission(instruction),)*
            }
        }

        pub(crate) fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
            signers.need = permission(instruction);
            match instruction.family() {
                $(FamilyInstruction::$Name(instruction) => $name::Rules::authorise(instruction, signers),)*
            }
        }

        pub(crate) fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
            match instruction.family() {
                $(FamilyInstruction::$Name(instruction) => $name::Rules::apply(instruction, execution),)*
            }
        }

        /// The prefixes of all entries that can reserve value until a time.
        pub fn reservation_prefixes() -> Vec<KeyPrefix> {
            [$(<$name::Rules as Family>::Expiry::RESERVATIONS),*].concat()
        }

        /// What an entry reserves until a time, and how that is released; none if it reserves nothing.
        pub fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
            None$(.or_else(|| <$name::Rules as Family>::Expiry::reservation(key, value)))*
        }

        pub(crate) fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
            Ok($(<$name::Rules as Family>::Expiry::can_forget(overlay, key, now)?)||*)
        }

        fn check_closing(overlay: &mut Overlay<'_>, account: AccountId) -> Result<(), Stop> {
            $(<$name::Rules as Family>::Expiry::check_closing(overlay, account)?;)*
            Ok(())
        }

        fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, holding: HoldingKey) -> Result<(), Stop> {
            $(<$name::Rules as Family>::Expiry::end_reservation(execution, key, holding)?;)*
            Ok(())
        }

        pub(crate) fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
            $(<$name::Rules as Family>::Audit::reserved(value, each);)*
        }

        /// The audits of all families.
        #[derive(Default)]
        pub(crate) struct Audits {
            $($name: <$name::Rules as Family>::Audit,)*
        }

        impl Audits {
            pub(crate) fn of_partition(partition: Partition) -> Self {
                Self { $($name: Audit::of_partition(partition),)* }
            }

            pub(crate) fn items(&self) -> usize {
                [$(Audit::items(&self.$name)),*].iter().sum()
            }

            pub(crate) fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
                $(self.$name.take(key, value, found);)*
            }

            pub(crate) fn finish(self) -> Vec<Violation> {
                [$(self.$name.finish()),*].concat()
            }
        }

        /// The replays of all families.
        #[derive(Debug, Default)]
        pub(crate) struct Histories {
            $(pub(crate) $name: <$name::Rules as Family>::History,)*
        }

        impl Histories {
            pub(crate) fn of_partition(partition: Partition) -> Self {
                Self { $($name: History::of_partition(partition),)* }
            }

            pub(crate) fn items(&self) -> usize {
                [$(History::items(&self.$name)),*].iter().sum()
            }

            pub(crate) fn begin_block(&mut self, clock: Clock) {
                $(self.$name.begin_block(clock);)*
            }

            pub(crate) fn replay(&mut self, id: PaymentId, instruction: &Instruction, events: &[Event], clock: Clock) {
                $(self.$name.replay(id, instruction, events, clock);)*
            }

            pub(crate) fn compare(&mut self, key: &StateKey, value: &StateValue, clock: Clock) -> Option<HistoryViolation> {
                None$(.or_else(|| self.$name.compare(key, value, clock)))*
            }

            pub(crate) fn missing(self) -> Vec<HistoryViolation> {
                [$(self.$name.missing()),*].concat()
            }
        }
    };
}

with_families!(dispatch);

#[cfg(test)]
mod protocol_3_tests;
#[cfg(test)]
mod protocol_4_tests;
#[cfg(test)]
mod reservation_tests;
#[cfg(test)]
mod tests;

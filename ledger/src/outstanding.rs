//! The payments that state entries will still make, and the stored lines and approval requests that ended unpaid.
//!
//! A family without a declaration in `declarations` does not compile. Nothing here affects execution. Internal to Syndic's crates.
#![allow(clippy::wildcard_enum_match_arm, reason = "a family looks only at its own kinds of entries")]

mod authorised;
mod declarations;

pub use authorised::{release_of, release_request};

use crate::state::{StateRead, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::families::payment::Failure;
use syndic_types::instruction::PaymentId;
use syndic_types::intended::Intended;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::transaction::TransactionId;
use syndic_types::with_families;

macro_rules! named {
    ($(#[$doc:meta])* $Name:ident { $($Variant:ident $name:literal,)* }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum $Name {
            $(#[doc = $name] $Variant,)*
        }

        impl $Name {
            /// Its name in JSON.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$Variant => $name,)*
                }
            }
        }
    };
}

named! {
    /// The kind of entry that pays.
    Source {
        File "file", Payout "payout", Approval "approval", Hold "hold", StandingOrder "standing-order", Mandate "mandate",
        Agreement "agreement", Contract "contract", Distribution "distribution", Claim "claim", Gift "gift", Offer "offer",
        Auction "auction", Bundle "bundle",
    }
}

named! {
    /// How far a payment has come, or how it ended unpaid.
    Stage {
        Draft "draft", AwaitingApproval "awaiting-approval", Waiting "waiting", Blocked "blocked",
        Cancelled "cancelled", Rejected "rejected", Expired "expired", Void "void", Refused "refused",
    }
}

impl Stage {
    /// Whether the payment may still be made.
    pub const fn is_live(self) -> bool {
        matches!(self, Self::Draft | Self::AwaitingApproval | Self::Waiting | Self::Blocked)
    }
}

/// A payment that a state entry has not made.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outstanding {
    /// The payment. Of a series, only the next.
    pub payment: Intended,
    /// The kind of the entry.
    pub source: Source,
    /// The entry.
    pub entry: StateKey,
    /// Its place among the entry's payments, from 0. A stored line keeps its place.
    pub position: u32,
    /// The instruction that created the entry, or the first one of that transaction.
    pub id: Option<PaymentId>,
    /// The name by which commands address the entry, unless that is `id`.
    pub reference: Option<String>,
    /// The reference of the approval request that contains it, or that releases its file.
    pub approval: Option<String>,
    /// How far it has come.
    pub state: Stage,
    /// When the entry was created.
    pub created: Option<Timestamp>,
    /// From when it can no longer be paid.
    pub deadline: Option<Timestamp>,
    /// The code and the description of an obstacle that the state records.
    pub cause: Option<(&'static str, &'static str)>,
    /// Why a stored line was refused.
    pub failure: Option<Failure>,
    /// The reservation that is due for it. A dry run of its release tells what blocks the payment now.
    pub trial: Option<StateKey>,
    /// Whether its funds are reserved.
    pub is_reserved: bool,
    /// Whether a change of the sender's keys voids it.
    pub is_bound_to_keys: bool,
}

impl Outstanding {
    /// Whether only its sender may know of it until it is paid.
    pub const fn is_private(&self) -> bool {
        matches!(self.source, Source::File | Source::Approval | Source::StandingOrder)
    }

    /// Its payer, payee and creditor.
    pub fn parties(&self) -> impl Iterator<Item = AccountId> + use<> {
        [Some(self.payment.payer), self.payment.payee, self.payment.creditor].into_iter().flatten()
    }

    fn blocked_if(self, is_blocked: bool, code: &'static str, description: &'static str) -> Self {
        if is_blocked { Self { state: Stage::Blocked, cause: Some((code, description)), ..self } } else { self }
    }
}

/// Under which terms an index must find an entry. It depends on that entry alone.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Listing {
    /// The accounts; of a stored file or an approval request, only the owner.
    pub accounts: Vec<AccountId>,
    /// From when it has no live payment.
    pub live_until: Timestamp,
    /// The runs of the payments that remain listed after they have ended.
    pub runs: Vec<String>,
}

type Read<'a> = &'a dyn Fn(StateKey) -> Result<Option<StateValue>, Unreadable>;

/// An entry, and the state around it. Without a state, nothing has expired or become void.
struct Entry<'a> {
    key: StateKey,
    value: &'a StateValue,
    state: Option<Read<'a>>,
    now: Timestamp,
}

impl StateRead for Entry<'_> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        self.state.map_or(Ok(None), |read| read(*key))
    }

    fn entries(&self) -> u64 {
        0
    }

    fn is_executed(&self, _: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Err(Unreadable)
    }
}

impl Entry<'_> {
    fn waiting(&self, source: Source, payment: Intended) -> Outstanding {
        Outstanding {
            payment,
            source,
            entry: self.key,
            position: 0,
            id: None,
            reference: None,
            approval: None,
            state: Stage::Waiting,
            created: None,
            deadline: None,
            cause: None,
            failure: None,
            trial: None,
            is_reserved: false,
            is_bound_to_keys: false,
        }
    }

    fn reserved(&self, source: Source, payment: Intended, deadline: Option<Timestamp>) -> Outstanding {
        Outstanding { deadline, is_reserved: true, ..self.waiting(source, payment) }
    }

    /// Numbers payments, and leaves out those that are past their deadline or have nothing left to pay.
    fn open(&self, all: impl IntoIterator<Item = Outstanding>) -> Vec<Outstanding> {
        let is_open = |each: &Outstanding| {
            each.deadline.is_none_or(|deadline| self.now < deadline)
                && each.payment.amount.or(each.payment.limit).is_none_or(|amount| !amount.is_zero())
        };
        (0..u32::MAX).zip(all).map(|(position, each)| Outstanding { position, ..each }).filter(is_open).collect()
    }
}

type Declared = Result<Vec<Outstanding>, Unreadable>;

/// The kind of a family's entries, with their payments; none if the family never pays later.
type Declaration = Option<(KeyPrefix, fn(&Entry<'_>) -> Declared)>;

macro_rules! table {
    ([$($Released:ident $released:ident),*] [$($Added:ident $added:ident),*]) => {
        struct Declarations {
            $($released: Declaration,)*
            $($added: Declaration,)*
        }

        const ALL: &[Declaration] = &[$(declarations::FAMILIES.$released,)* $(declarations::FAMILIES.$added,)*];
    };
}

with_families!(table);

/// The kinds of entries that can have outstanding payments.
pub fn prefixes() -> Vec<KeyPrefix> {
    ALL.iter().flatten().map(|(prefix, _)| *prefix).collect()
}

/// The outstanding payments of an entry, in ascending order of their positions. A file that is not released is a draft here;
/// [`release_of`] relates it to an approval request.
///
/// # Errors
/// The state could not be read.
pub fn of_entry(state: &impl StateRead, now: Timestamp, key: StateKey) -> Result<Vec<Outstanding>, Unreadable> {
    let Some(value) = state.get(&key)? else { return Ok(Vec::new()) };
    declared(&Entry { key, value: &value, state: Some(&|key: StateKey| state.get(&key)), now })
}

/// How to index an entry; none if it has no outstanding payment, whatever the time and the other entries are.
pub fn listing(key: StateKey, value: &StateValue) -> Option<Listing> {
    if let StateValue::Approvals(request) = value {
        return authorised::request_listing(request);
    }
    authorised::file_listing(value).or_else(|| {
        let all = declared(&Entry { key, value, state: None, now: Timestamp::ZERO }).ok()?;
        let mut accounts: Vec<AccountId> = all.iter().flat_map(Outstanding::parties).collect();
        accounts.sort_unstable();
        accounts.dedup();
        (!accounts.is_empty()).then_some(Listing { accounts, live_until: Timestamp::MAX, runs: Vec::new() })
    })
}

fn declared(entry: &Entry<'_>) -> Declared {
    let family = ALL.iter().flatten().find(|(prefix, _)| *prefix == entry.key.kind());
    family.map_or(Ok(Vec::new()), |(_, payments)| payments(entry))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_family_with_a_deadline_declares_its_payments_or_is_exempt() {
        let exempt = [
            (KeyPrefix::Shown, "a redemption code pays only when a merchant accepts it"),
            (KeyPrefix::FirmQuote, "a quote pays only in another account's conversion"),
            (KeyPrefix::Policy, "expired points are burned"),
            (KeyPrefix::Settlement, "obligations are between institutions"),
            (KeyPrefix::Direct, "a deposit is already paid, and can only come back"),
        ];
        let known: Vec<KeyPrefix> = prefixes().into_iter().chain(exempt.map(|(prefix, _)| prefix)).collect();
        for prefix in crate::families::reservation_prefixes() {
            assert!(
                known.iter().any(|kind| prefix.as_bytes().starts_with(kind.as_bytes())),
                "{prefix:?} is undeclared"
            );
        }
    }
}

//! The instruction families, and the one list of them. `docs/internals/adding-an-instruction.md` says how to add one.
//!
//! The module of an added family declares five types: `Instruction`, `Key`, `State`, `Refusal` and `Event`. Each becomes
//! one variant, named after the family, of the enum of that kind that all families share.

pub mod agreement;
pub mod alias;
pub mod approval;
pub mod approvals;
pub mod attestation;
pub mod auction;
pub mod authority;
pub mod campaign;
pub mod card;
pub mod checkout;
pub mod contract;
pub mod direct;
#[doc(hidden)]
pub mod directory;
pub mod distribution;
pub mod entitlement;
pub mod firm_quote;
pub mod fx;
pub mod gift;
pub mod governance;
pub mod hold;
pub mod idempotency;
pub mod interbank;
pub mod key_recovery;
pub mod kyc;
pub mod mandate;
pub mod notice;
pub mod offer;
pub mod payment;
pub mod payment_order;
pub mod payment_return;
pub mod payout;
pub mod policy;
pub mod record;
pub mod request;
pub mod restricted_key;
pub mod rights;
pub mod sealed;
pub mod settlement;
pub mod standby;
pub mod standing_order;
pub mod voucher;

#[doc(hidden)]
pub mod declared;
pub mod refusal;
#[doc(hidden)]
pub mod staff;

/// Calls a macro with the list of families: first those of release 0.1.0, then the added ones, each as its variant and its
/// module. The order of the added ones gives their wire tags, so a new family goes last.
#[macro_export]
macro_rules! with_families {
    ($callback:ident $($arguments:tt)*) => {
        $callback! {
            [
                Account account, Asset asset, Payment payment, Record record, Governance governance, Validator validator,
                Gift gift, Offer offer, Voucher voucher, Auction auction, Request request
            ]
            [
                Idempotency idempotency,
                Hold hold,
                RestrictedKey restricted_key,
                KeyRecovery key_recovery,
                Alias alias,
                Payout payout,
                PaymentReturn payment_return,
                Mandate mandate,
                StandingOrder standing_order,
                Attestation attestation,
                Agreement agreement,
                Settlement settlement,
                Fx fx,
                Policy policy,
                Distribution distribution,
                Kyc kyc,
                Sealed sealed,
                Contract contract,
                Campaign campaign,
                Authority authority,
                Entitlement entitlement,
                FirmQuote firm_quote,
                Approvals approvals,
                PaymentOrder payment_order,
                Standby standby,
                Interbank interbank,
                Rights rights,
                Checkout checkout,
                Card card,
                Directory directory,
                Notice notice,
                Direct direct
            ]
            $($arguments)*
        }
    };
}

/// What submission and batch verification need to know of an instruction. Nothing has a default.
pub trait Described {
    /// The first protocol version in which it is valid.
    fn since(&self) -> u32;

    /// Its cost, in steps that each touch about as much of the state as a transfer.
    fn steps(&self) -> usize;
}

/// A type as it is, where [`extend_enum`] could also box it.
pub type Unboxed<T> = T;

/// Declares an enum with the given variants, followed by one for each added family.
macro_rules! extend_enum {
    (
        $released:tt [$($Added:ident $added:ident),*]
        $Wrapper:ident<$Part:ident> in $(#[$($attribute:tt)*])* pub enum $Name:ident { $($variants:tt)* }
    ) => {
        $(#[$($attribute)*])*
        pub enum $Name {
            $($variants)*
            $(#[doc = concat!("Of [`crate::families::", stringify!($added), "`].")]
            $Added($Wrapper<crate::families::$added::$Part>),)*
        }
    };
}
pub(crate) use extend_enum;

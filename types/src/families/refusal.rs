//! How a family declares its refusals: the code, the permanence, the privacy and the message of each stand together.

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::numbers::Amount;

/// Whether later blocks may lift a refusal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Permanence {
    /// They may: a node that is behind checks again before it answers.
    Transient,
    /// They can't: the cause lies in the transaction, or in something that never changes back.
    Permanent,
}

/// Who may read the values of a refusal. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Privacy {
    /// Any caller that learns of the refusal.
    Public,
    /// Only a caller whose scope has this account. Others get the text instead.
    Private(AccountId, &'static str),
    /// Only a caller whose scope is unlimited. Others get the text instead.
    Unscoped(&'static str),
}

/// One kind of refusal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RefusalCode {
    /// Its stable name, for programs.
    pub code: &'static str,
    /// Whether later blocks may lift it.
    pub permanence: Permanence,
    /// Its message, with the names of the values in braces.
    pub template: &'static str,
}

/// Writes amounts with their decimals and asset.
#[derive(Clone, Copy)]
pub struct Money<'a> {
    decimals_of: &'a dyn Fn(AssetCode) -> Option<u8>,
    /// The asset in which the instruction at hand pays, if known.
    pub pays_in: Option<AssetCode>,
    /// The asset that it buys, if any.
    pub receives_in: Option<AssetCode>,
}

impl<'a> Money<'a> {
    /// For no instruction in particular.
    pub const fn new(decimals_of: &'a dyn Fn(AssetCode) -> Option<u8>) -> Self {
        Self { decimals_of, pays_in: None, receives_in: None }
    }

    /// An amount such as `12.50 CZK`; in minor units if the asset is unknown.
    pub fn of(&self, amount: Amount, asset: AssetCode) -> String {
        match (self.decimals_of)(asset) {
            Some(decimals) => format!("{} {asset}", amount.to_decimal(decimals)),
            None => format!("{amount} minor units of {asset}"),
        }
    }

    /// An amount of the asset in which the instruction pays.
    pub fn paid(&self, amount: Amount) -> String {
        self.pays_in.map_or_else(|| format!("{amount} minor units"), |asset| self.of(amount, asset))
    }

    /// An amount of the asset that the instruction buys.
    pub fn received(&self, amount: Amount) -> String {
        Self { pays_in: self.receives_in, ..*self }.paid(amount)
    }
}

/// Gives an enum of refusals `codes`, `code`, `is_transient`, `privacy` and `message`, from one row for each variant. Through
/// `with_families!` it also covers the variants of the added families.
macro_rules! refusals {
    (
        [$($released:tt)*] [$($Added:ident $added:ident),*] $Name:ident, $money:ident;
        $($Kind:ident $(($($value:tt)*))? $({ $($field:tt)* })? => $code:literal, $permanence:ident,
            $privacy:ident $(($($private:tt)*))?,
            $template:literal $(, $argument:ident = $text:expr)*;)*
    ) => {
        impl $Name {
            /// Every kind.
            pub fn codes() -> Vec<$crate::families::refusal::RefusalCode> {
                use $crate::families::refusal::{Permanence, RefusalCode};
                let own = vec![$(RefusalCode { code: $code, permanence: Permanence::$permanence, template: $template },)*];
                [own, $($crate::families::$added::Refusal::codes(),)*].concat()
            }

            /// The stable code, for programs; the same in every client.
            pub const fn code(&self) -> &'static str {
                match self {
                    $(Self::$Kind { .. } => $code,)*
                    $(Self::$Added(refusal) => refusal.code(),)*
                }
            }

            /// Whether later blocks may lift it.
            pub const fn is_transient(&self) -> bool {
                use $crate::families::refusal::Permanence;
                match self {
                    $(Self::$Kind { .. } => matches!(Permanence::$permanence, Permanence::Transient),)*
                    $(Self::$Added(refusal) => refusal.is_transient(),)*
                }
            }

            /// Who may read its values. Internal to Syndic's crates.
            #[doc(hidden)]
            #[allow(unused_variables, reason = "a row binds its values for its message")]
            pub const fn privacy(&self) -> $crate::families::refusal::Privacy {
                use $crate::families::refusal::Privacy;
                match self {
                    $(Self::$Kind $(($($value)*))? $({ $($field)* })? => Privacy::$privacy $(($($private)*))?,)*
                    $(Self::$Added(refusal) => refusal.privacy(),)*
                }
            }

            /// The message for people.
            pub fn message(&self, $money: &$crate::families::refusal::Money<'_>) -> String {
                match self {
                    $(Self::$Kind $(($($value)*))? $({ $($field)* })? => format!($template $(, $argument = $text)*),)*
                    $(Self::$Added(refusal) => refusal.message($money),)*
                }
            }
        }
    };
    ($Name:ident, $($rows:tt)*) => {
        refusals! { [] [] $Name, $($rows)* }

        /// Only the code: proof files hold this text, so a better message must not change it.
        impl std::fmt::Display for $Name {
            fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.write_str(self.code())
            }
        }
    };
}
pub(crate) use refusals;

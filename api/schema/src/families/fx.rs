//! Quotes and cross-border payments as JSON.

use super::approval::joined;
use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, IdText, RemittanceText};
use syndic_api_schema_derive::json;
use syndic_types::asset::AssetCode;
use syndic_types::families::fx::{Event, Hop, Instruction, Quote, Refusal};
use syndic_types::families::refusal::Money;
use syndic_types::numbers::Amount;
use syndic_types::time_text::utc;

/// Lists quotes ([`QuotesQuery`] or [`ProviderQuotesQuery`], [`QuotePage`]).
pub const QUOTES: &str = "/v1/quotes";

mirror! {
    /// A provider's offer to pay one asset for another.
    struct FxQuote = Quote {
        /// The provider pays `gives` minor units for every `takes` minor units that it gets, after fees.
        takes: Whole,
        /// See `takes`.
        gives: Whole,
        /// The fee, as a share of what the provider gets.
        fee_basis_points: u16,
        /// The fee for each payment, in minor units of what the provider gets.
        fee: Whole,
        /// The most that the provider still pays out, in minor units.
        limit: Whole,
        /// When the quote expires, in milliseconds since 1970.
        expires: Whole,
    }
}

mirror! {
    /// One exchange of a payment.
    struct FxHop = Hop {
        /// The provider's account.
        provider: AccountText,
        /// The asset that the provider pays.
        asset: AssetText,
    }
}

mirror! {
    /// The instructions. They need protocol 3.
    enum InstructionJson = Instruction {
        /// Publishes a quote for a pair, in place of any earlier one. The provider signs.
        #[schema(examples(json!({
            "kind": "fx-quote", "provider": "AB11-1001", "from_asset": "EUR", "to_asset": "USD", "quote": {"takes":
            "10000", "gives": "10842", "fee_basis_points": 25, "fee": "0", "limit": "100000000", "expires":
            "1798761600000"}
        })))]
        "fx-quote" Quote {
            /// The provider's account.
            provider: AccountText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
            /// The quote.
            quote: FxQuote,
        }
        /// Withdraws a quote. The provider signs.
        #[schema(examples(json!({
            "kind": "fx-withdraw", "provider": "AB11-1001", "from_asset": "EUR", "to_asset": "USD"
        })))]
        "fx-withdraw" Withdraw {
            /// The provider's account.
            provider: AccountText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
        }
        /// Pays in one asset, and has the payee receive another: all legs or none. The payer signs.
        #[schema(examples(json!({
            "kind": "fx-pay", "from": "AB11-1001", "to": "AB11-1001", "asset": "EUR", "route": [{"provider":
            "CD23-2002", "asset": "USD"}], "pay": "10000", "receive": "10800", "is_receive_exact": false
        })))]
        "fx-pay" Pay {
            /// The account that pays.
            from: AccountText,
            /// The account that is paid.
            to: AccountText,
            /// The asset in which the payer pays.
            asset: AssetText,
            /// One or two exchanges.
            route: Vec<FxHop>,
            /// The most that the payer pays, in minor units.
            pay: Whole,
            /// The least that the payee receives, in minor units.
            receive: Whole,
            /// Whether `receive` is exact, rather than `pay`.
            is_receive_exact: bool,
            /// The payer's reference.
            end_to_end_id: Option<IdText>,
            /// A text for the payee.
            remittance: Option<RemittanceText>,
        }
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// A quote was published, or withdrawn if `expires` is absent.
        "fx-quoted" Quoted {
            /// The provider's account.
            provider: AccountText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
            /// When it expires, in milliseconds since 1970.
            expires: Option<Whole>,
        }
        /// A payment was made through quotes.
        "fx-paid" Paid {
            /// The account that pays.
            payer: AccountText,
            /// The account that is paid.
            payee: AccountText,
            /// The asset that is given.
            from_asset: AssetText,
            /// What the payer paid, in minor units.
            paid: Whole,
            /// The asset that is received.
            to_asset: AssetText,
            /// What the payee received, in minor units.
            received: Whole,
        }
    }
}

/// The rate, fees, limit and expiry of a quote in words. Internal to Syndic's crates.
#[doc(hidden)]
pub fn quote_text(from_asset: AssetCode, to_asset: AssetCode, quote: &Quote, money: &Money<'_>) -> String {
    format!(
        "{} for {}, less a fee of {} % and {}, for up to {} until {}",
        money.of(Amount::new(quote.gives), to_asset),
        money.of(Amount::new(quote.takes), from_asset),
        Amount::new(quote.fee_basis_points.into()).to_decimal(2),
        money.of(quote.fee, from_asset),
        money.of(quote.limit, to_asset),
        utc(quote.expires)
    )
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Quote { provider, from_asset, to_asset, quote } => {
                format!("{provider} quotes {}", quote_text(*from_asset, *to_asset, quote, money))
            }
            Instruction::Withdraw { provider, from_asset, to_asset } => {
                format!("{provider} withdraws its quote from {from_asset} to {to_asset}")
            }
            Instruction::Pay { from, to, asset, route, pay, receive, is_receive_exact, .. } => {
                let (most, least) = if *is_receive_exact { ("at most ", "") } else { ("", "at least ") };
                let (paid, received) =
                    (money.of(*pay, *asset), money.of(*receive, route.last().map_or(*asset, |hop| hop.asset)));
                let providers = joined(route.iter().map(|hop| format!("{} ({})", hop.provider, hop.asset)), "and");
                format!("{from} pays {most}{paid}, and {to} receives {least}{received}, through {providers}")
            }
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// Which quotes to list.
#[json(query)]
pub struct QuotesQuery {
    /// Only those that take this asset.
    pub from_asset: Option<AssetText>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// Which quotes to list: [`QuotesQuery`], with a provider.
#[json(query)]
pub struct ProviderQuotesQuery {
    /// Only those that take this asset.
    pub from_asset: Option<AssetText>,
    /// Only those of this provider. If it is in the caller's scope, quotes that cannot be used now are listed too.
    pub provider: Option<AccountText>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A quote that has not expired.
#[json]
pub struct ListedQuote {
    /// The provider's account.
    pub provider: AccountText,
    /// The asset that is given.
    pub from_asset: AssetText,
    /// The asset that is received.
    pub to_asset: AssetText,
    /// The quote.
    pub quote: FxQuote,
}

/// A page of quotes.
#[json]
pub struct QuotePage {
    /// The quotes.
    pub quotes: Vec<ListedQuote>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

//! Firm quotes as JSON.

use super::fx::{FxQuote, quote_text};
use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::text::{AccountText, AssetText};
use syndic_api_schema_derive::json;
use syndic_types::families::firm_quote::{Event, Instruction, Refusal};
use syndic_types::families::refusal::Money;

/// Returns whether a quote is firm and funded ([`QuoteStatusQuery`], [`QuoteStatus`]).
pub const QUOTE_STATUS: &str = "/v1/quote-status";

mirror! {
    /// The instructions. They need protocol 4.
    enum InstructionJson = Instruction {
        /// Publishes a quote and reserves its limit. It cannot be changed or withdrawn before it expires or is used up. The
        /// provider signs. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "firm-quote-publish", "provider": "AB11-1001", "from_asset": "EUR", "to_asset": "USD", "quote":
            {"takes": "10000", "gives": "10842", "fee_basis_points": 25, "fee": "0", "limit": "100000000", "expires":
            "1798761600000"}
        })))]
        "firm-quote-publish" Publish {
            /// The provider's account.
            provider: AccountText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
            /// The quote.
            quote: FxQuote,
        }
        /// Releases what an expired firm quote still reserves. Any key may sign; nodes send it by themselves. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "firm-quote-expire", "provider": "AB11-1001", "from_asset": "EUR", "to_asset": "USD"
        })))]
        "firm-quote-expire" Expire {
            /// The provider's account.
            provider: AccountText,
            /// The asset that is given.
            from_asset: AssetText,
            /// The asset that is received.
            to_asset: AssetText,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events);

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Publish { provider, from_asset, to_asset, quote } => format!(
                "{provider} reserves {} for a firm quote that it cannot withdraw: {}",
                money.of(quote.limit, *to_asset),
                quote_text(*from_asset, *to_asset, quote, money)
            ),
            Instruction::Expire { provider, from_asset, to_asset } => {
                format!("release the expired firm quote of {provider} from {from_asset} to {to_asset}")
            }
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// The quote to ask about.
#[json(query)]
pub struct QuoteStatusQuery {
    /// The asset that is given.
    pub from_asset: AssetText,
    /// The asset that is received.
    pub to_asset: AssetText,
    /// The provider's account.
    pub provider: AccountText,
}

/// How far a payer can rely on a quote.
#[json]
pub struct QuoteStatus {
    /// Whether its limit is reserved, and it cannot be withdrawn before it expires.
    pub is_firm: bool,
    /// Whether the provider can pay the whole remaining limit now.
    pub is_funded: bool,
}

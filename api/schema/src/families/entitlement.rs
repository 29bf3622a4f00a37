//! Unpaid coupons and principal, and the funding of distributions, as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText};
use syndic_api_schema_derive::json;
use syndic_types::families::entitlement::{ClaimId, Event, Instruction, Refusal};
use syndic_types::families::refusal::Money;

/// Lists what a holder can still claim ([`ClaimsQuery`], [`ClaimPage`]).
pub const CLAIMS: &str = "/v1/claims";
/// Returns what the next date of a distribution needs ([`super::distribution::DistributionQuery`], [`Funding`]).
pub const DISTRIBUTION_FUNDING: &str = "/v1/distributions/funding";

mirror! {
    /// The name of a claim, as `GET /v1/claims` gives it.
    struct ClaimName = ClaimId {
        /// The security.
        asset: AssetText,
        /// Its holder.
        account: AccountText,
        /// The account that owes the payment.
        payer: AccountText,
        /// The currency.
        currency: AssetText,
    }
}

mirror! {
    /// The instructions. They need protocol 4.
    enum InstructionJson = Instruction {
        /// Pays a holder its unpaid coupons, and the principal of its available units, which are burned. Any key may sign, and
        /// nodes send it by themselves; with `to`, the holder signs. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "entitlement-claim", "claim": {"asset": "BOND30", "account": "CD23-2002", "payer": "AB11-1001",
            "currency": "EUR"}
        })))]
        "entitlement-claim" Claim {
            /// The claim.
            claim: ClaimName,
            /// The account that is paid in place of the holder.
            to: Option<AccountText>,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events);

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        let Instruction::Claim { claim: ClaimId { asset, account, payer, currency }, to } = instruction;
        let payee = to.unwrap_or(*account);
        format!(
            "settle the claim of {account} for {asset}: {payer} pays {payee} the {currency} that is still due as coupons and principal, if any"
        )
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// Whose claims to list.
#[json(query)]
pub struct ClaimsQuery {
    /// The holder.
    pub account: AccountText,
    /// The `next` of the previous page.
    pub after: Option<String>,
    /// The page size.
    pub limit: Option<u32>,
}

/// What a holder can claim under the distributions of one security.
#[json]
pub struct UnpaidClaim {
    /// The security.
    pub asset: AssetText,
    /// Its holder.
    pub account: AccountText,
    /// The account in which the funds are reserved.
    pub payer: AccountText,
    /// The currency.
    pub currency: AssetText,
    /// The unpaid coupons and dividends, in minor units of the currency.
    pub coupons: Whole,
    /// The holder's redeemed units that are not burned yet, including reserved ones, in minor units of the security.
    pub units: Whole,
    /// The principal of these units, with the last coupon. It is paid to their holder when they are free.
    pub principal: Whole,
}

/// A page of claims, in no particular order.
#[json]
pub struct ClaimPage {
    /// The claims.
    pub claims: Vec<UnpaidClaim>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

/// The funding of the next date of a distribution. Amounts are in minor units of its currency.
#[json]
pub struct Funding {
    /// What the date needs with the present supply.
    pub needed: Whole,
    /// The most that the payer pays on that date. Absent if no limit is stored.
    pub limit: Option<Whole>,
    /// The stored limit of each date but the last.
    pub per_date_limit: Option<Whole>,
    /// The stored limit of the last date, including the principal.
    pub last_date_limit: Option<Whole>,
    /// How long after its record date each date is paid, in milliseconds.
    pub payment_delay: Whole,
}

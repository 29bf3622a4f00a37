//! Where an account is kept, and how to pay it.

use crate::families::direct::views::DepositAddress;
use crate::review::{Finding, FindingSeverity};
use crate::text::{AccountText, AssetText};
use syndic_api_schema_derive::json;

/// Locates an account id ([`AccountLocation`]).
pub const LOCATION: &str = "/v1/locations/{account}";

/// How an account of the shared ledger pays an account id.
#[json]
pub struct AccountLocation {
    /// The id.
    pub account: AccountText,
    /// Whether the id can only be in its bank's own books, so that a payment must be a deposit.
    pub is_in_books: bool,
}

/// Resolves payees ([`PayeeLocationsRequest`], [`PayeeLocations`]).
pub const LOCATIONS_QUERY: &str = "/v1/locations/query";
/// The most payees of one request.
pub const LOCATIONS_QUERY_MAX: usize = 1_000;

/// The payees to resolve.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PayeeLocationsRequest {
    /// The asset that is to be paid.
    pub asset: AssetText,
    /// Up to 1000 account ids, IBANs or other aliases. At the public listener, aliases need a signed request.
    pub payees: Vec<String>,
}

impl PayeeLocationsRequest {
    /// A request for some payees.
    pub const fn new(asset: AssetText, payees: Vec<String>) -> Self {
        Self { asset, payees }
    }
}

/// How a payment reaches an account.
#[json]
#[derive(Copy, Default)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PayeeRoute {
    /// By a transfer on this ledger. This does not say that the account exists.
    Local,
    /// From the shared ledger: by a transfer to the settlement account of its bank, followed by a sealed deposit.
    Deposit,
    /// From a private ledger: by a transfer to its proxy account, which the gateway opens.
    Proxy,
    /// It cannot be paid in this asset from this ledger.
    #[default]
    Unreachable,
}

/// Where a payee's account is kept, and how to pay it.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PayeeLocation {
    /// The payee as it was given.
    pub payee: String,
    /// Its account id; absent if an alias names no account, or several.
    pub account: Option<AccountText>,
    /// How to pay it.
    pub route: PayeeRoute,
    /// With `deposit`: the settlement account, and the keys to which the deposit is sealed.
    pub deposit: Option<DepositAddress>,
    /// Whether a payment to it can carry names, addresses and structured remittance information.
    pub takes_details: bool,
    /// Whether a direct debit from it is collected by a pull, because its mandates are on its bank's private ledger.
    pub takes_pulls: bool,
    /// With `unreachable`: why. With `deposit`: the warning `ids_are_public`, to show to a user who gives an id.
    pub finding: Option<Finding>,
}

/// The warning about the ids of a deposit, or of a pull from the shared ledger. Internal to Syndic's crates.
#[doc(hidden)]
pub fn ids_are_public() -> Finding {
    let message = "order ids, end-to-end ids, run labels and idempotency keys are public: every member of the shared \
                   ledger can read them, although the other party's account is sealed";
    Finding {
        code: "ids_are_public".to_owned(),
        severity: FindingSeverity::Warning,
        message: message.to_owned(),
        advice: Some("put names and other private details into the remittance text, which is sealed".to_owned()),
        ..Finding::default()
    }
}

/// The answer for each payee.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PayeeLocations {
    /// The payees, in request order.
    pub payees: Vec<PayeeLocation>,
}

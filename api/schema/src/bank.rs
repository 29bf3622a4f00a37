//! The bank that runs a node: its alerts, its shops, and the requests that customers and shops send to it.
//!
//! A request waits at that node, off the chain. The bank's decision is a transaction that claims the idempotency key
//! [`reference_of`] the request, so the ledger applies at most one decision.

use crate::families::idempotency::ActorText;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, InstitutionText, PublicKeyText};
use crate::voucher::Shop;
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::families::staff::{self, OFFICER_PREFIX, SUSPENSE_NUMBER};
use syndic_types::genesis::ChainId;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::institution::InstitutionCode;
use syndic_types::scheme::FullKey;

/// The node's own bank ([`Bank`]).
pub const BANK: &str = "/v1/bank";
/// Where customers pay for a top-up ([`TopUpInstructions`]).
pub const TOP_UP_INSTRUCTIONS: &str = "/v1/bank/top-up-instructions";
/// The faults that the bank's staff should know ([`Alerts`]).
pub const ALERTS: &str = "/v1/bank/alerts";
/// `POST`: sends a request ([`SignedBankRequest`]). `GET`: lists them ([`BankRequestsQuery`], [`BankRequestPage`]).
pub const BANK_REQUESTS: &str = "/v1/bank-requests";
/// One request, without its personal fields ([`BankRequest`]).
pub const BANK_REQUEST: &str = "/v1/bank-requests/{request}";
/// The public names of shops ([`ShopsQuery`], [`ShopList`]).
pub const SHOPS: &str = "/v1/shops";
/// The most accounts in one [`ShopsQuery`].
pub const SHOPS_PER_REQUEST_MAX: usize = 100;

/// The account that holds money which a gateway could not deliver.
pub fn suspense_account(bank: InstitutionCode) -> AccountId {
    AccountId { institution: bank, number: SUSPENSE_NUMBER.into() }
}

/// The account through which a bank's staff take in and pay out cash. It counts only while it has the operator's keys.
pub fn cash_account(bank: InstitutionCode) -> AccountId {
    staff::cash_account(bank)
}

/// What a key signs to send a request. This is also the request's id.
pub fn request_message(chain: ChainId, key: &FullKey, content: &str) -> Digest {
    // A signed read begins with `GET`, so neither signature passes for the other.
    let text = format!("POST\n{BANK_REQUESTS}\n{chain}\n{key}\n{content}");
    key.scheme().message(Context::SignedRead, text.as_bytes())
}

/// The name of a request on the ledger. It does not reveal the id, with which anyone can read the request.
pub fn reference_of(id: &Digest) -> String {
    let digits: String = hash::hash(Context::Name, id.as_bytes()).to_string().chars().take(32).collect();
    format!("request-{digits}")
}

/// The name on the ledger of a request that only officers may decide. From protocol 5 on, a teller cannot claim it.
pub fn officer_reference_of(id: &Digest) -> String {
    reference_of(id).replacen("request-", OFFICER_PREFIX, 1)
}

/// The bank that runs this node.
#[json]
pub struct Bank {
    /// Its institution code.
    pub institution: InstitutionText,
    /// Its name.
    pub name: String,
    /// The other members' public listeners, as they publish them or as this node's operator has configured them.
    pub wallets: Vec<MemberWallet>,
    /// The account that takes pay-outs and pays top-ups. Absent until staff are enrolled.
    pub cash_account: Option<AccountText>,
    /// On a private ledger, the account that holds money which the gateway could not deliver.
    pub suspense_account: Option<AccountText>,
}

/// Where customers pay for a top-up.
#[json]
#[non_exhaustive]
pub struct TopUpInstructions {
    /// The node's setting `top_up_instructions`, as plain text. Absent if it is not set.
    pub text: Option<String>,
}

impl TopUpInstructions {
    /// The answer for a setting, which may be empty.
    pub fn new(setting: &str) -> Self {
        Self { text: (!setting.is_empty()).then(|| setting.to_owned()) }
    }
}

/// Where another member's customers have their wallets.
#[json]
pub struct MemberWallet {
    /// The member's institution code.
    pub institution: InstitutionText,
    /// Its name.
    pub name: String,
    /// The URL of its public listener, without a slash at the end.
    pub public_url: String,
}

/// A fault that needs attention.
#[json]
pub struct Alert {
    /// A stable name of the fault, such as `no-quorum`. Later releases may add codes.
    pub code: String,
    /// Whether the node does not follow the chain because of it.
    pub is_critical: bool,
    /// The fault and its remedy, in English.
    pub message: String,
}

/// The present alerts, critical ones first.
#[json]
pub struct Alerts {
    /// The alerts.
    pub alerts: Vec<Alert>,
}

/// The accounts whose public names are wanted.
#[json(query)]
pub struct ShopsQuery {
    /// Up to 100 accounts, separated by commas.
    pub accounts: String,
}

/// Those of some accounts that are shops.
#[json]
pub struct ShopList {
    /// The shops, in request order.
    pub shops: Vec<Shop>,
}

/// What a request asks for.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum BankRequestKind {
    /// The permission to run campaigns, and an account unless the request names one.
    Shop,
    /// A personal account.
    Account,
    /// Money for an account.
    TopUp,
    /// Money out of an account.
    PayOut,
    /// The replacement of an account's lost keys by the key that signs the request.
    Recovery,
}

/// What a request says. It travels as the JSON text `content` of a [`SignedBankRequest`].
#[json]
#[serde(deny_unknown_fields)]
pub struct BankRequestContent {
    /// What it asks for.
    pub kind: BankRequestKind,
    /// The bank to which it is sent.
    pub bank: InstitutionText,
    /// When it was signed, in milliseconds since 1970.
    pub created: Whole,
    /// 16 random bytes, as 32 hexadecimal digits.
    pub nonce: String,
    /// The existing account that it concerns.
    pub account: Option<AccountText>,
    /// A shop's public name.
    pub shop_name: Option<String>,
    /// The currency of a top-up or pay-out.
    pub asset: Option<AssetText>,
    /// Its amount, in minor units.
    pub amount: Option<Whole>,
    /// The sender's name.
    pub name: Option<String>,
    /// How the bank can reach the sender.
    pub contact: Option<String>,
    /// A message to the bank.
    pub note: Option<String>,
}

/// A signed request to the bank.
#[json]
#[serde(deny_unknown_fields)]
pub struct SignedBankRequest {
    /// The request as a JSON text of at most 4096 bytes, with `kind`, `bank`, `created`, `nonce` and the fields of its kind.
    pub content: String,
    /// The full public key that signs.
    pub key: String,
    /// Its signature of `POST`, the route, the chain id, `key` and `content`, joined by line feeds and hashed as a signed
    /// read is.
    pub signature: String,
}

/// The status of a request.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum BankRequestStatus {
    /// The bank has not decided it.
    Pending,
    /// A member of staff has submitted the decision for a second person's approval.
    AwaitingApproval,
    /// The bank has carried it out.
    Approved,
    /// The bank has declined it.
    Declined,
    /// The bank did not decide it in time.
    Expired,
}

/// Why the bank declined a request.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum DeclineReason {
    /// Its details are wrong or incomplete.
    Details,
    /// The bank could not confirm the sender's identity.
    Identity,
    /// It repeats another request.
    Duplicate,
    /// The money did not arrive, or is not available.
    Funds,
    /// Another reason.
    Other,
}

impl DeclineReason {
    /// Every reason with its name. A decline also claims the idempotency key `REFERENCE:NAME`.
    pub const ALL: [(Self, &'static str); 5] = [
        (Self::Details, "details"),
        (Self::Identity, "identity"),
        (Self::Duplicate, "duplicate"),
        (Self::Funds, "funds"),
        (Self::Other, "other"),
    ];
}

/// A request to the bank. Only the bank's staff see `name`, `contact` and `note`.
#[json]
pub struct BankRequest {
    /// Its id. Anyone who knows it can read the request without the personal fields.
    pub id: DigestText,
    /// The idempotency key of its decision, and the reference of an approval request for that decision.
    pub reference: String,
    /// The owner of that key and that approval request: the bank, or its cash account.
    pub decided_by: ActorText,
    /// What it asks for.
    pub kind: BankRequestKind,
    /// Its status.
    pub status: BankRequestStatus,
    /// The key that signed it.
    pub key: PublicKeyText,
    /// The account that it concerns, or the one to open for it.
    pub account: AccountText,
    /// Whether it asks the bank to open `account`.
    pub is_new_account: bool,
    /// A shop's public name.
    pub shop_name: Option<String>,
    /// The currency of a top-up or pay-out.
    pub asset: Option<AssetText>,
    /// Its amount, in minor units.
    pub amount: Option<Whole>,
    /// The sender's name.
    pub name: Option<String>,
    /// How the bank can reach the sender.
    pub contact: Option<String>,
    /// A message to the bank.
    pub note: Option<String>,
    /// When the node received it, in milliseconds since 1970.
    pub received: Whole,
    /// When it expires unless it is decided.
    pub expires: Whole,
    /// The transaction that decided it.
    pub transaction: Option<DigestText>,
    /// Why it was declined.
    pub reason: Option<DeclineReason>,
}

/// Which requests to list.
#[json(query)]
#[derive(Default)]
pub struct BankRequestsQuery {
    /// Only those that name this account. It is required unless the caller's scope has the whole bank.
    pub account: Option<AccountText>,
    /// If true, only those that are pending or await approval.
    pub open: Option<bool>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of requests, newest first.
#[json]
pub struct BankRequestPage {
    /// The requests.
    pub requests: Vec<BankRequest>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

//! The bank's own records: customers, cases, staff actions and tills' sales. The JSON is public; these types are internal.

use crate::bank::BankRequest;
use crate::number::Whole;
use crate::text::{AccountText, AssetText};
use crate::transaction::TransactionContent;
use syndic_api_schema_derive::json;

/// Finds customers by name ([`CustomerSearch`], [`CustomerPage`]).
pub const CUSTOMERS_QUERY: &str = "/v1/bank/customers/query";
/// `GET`: an account's holder ([`CustomerDetails`]). `POST`: records the holder ([`CustomerChange`]).
pub const CUSTOMER: &str = "/v1/bank/customers/{account}";
/// A customer's personal data ([`CustomerExport`]).
pub const CUSTOMER_EXPORT: &str = "/v1/bank/customers/{account}/export";
/// Erases it.
pub const CUSTOMER_ERASURE: &str = "/v1/bank/customers/{account}/erasure";
/// The work list ([`CasesQuery`], [`BankCasePage`]).
pub const CASES: &str = "/v1/bank/cases";
/// `GET`: one case ([`BankCase`]). `POST`: adds a note ([`CaseNote`]).
pub const CASE: &str = "/v1/bank/cases/{case}";
/// The log of staff actions ([`ActionsQuery`], [`StaffActionPage`]).
pub const ACTIONS: &str = "/v1/bank/actions";
/// A request with its personal fields, by its reference.
pub const REQUEST_BY_REFERENCE: &str = "/v1/bank/requests/{reference}";
/// `POST`: stores a sale or a close ([`TillRecord`]). `GET`: lists them ([`TillRecordsQuery`], [`TillRecordPage`]).
pub const TILL_RECORDS: &str = "/v1/till-records";
/// Repeats the field `partial` of an answer.
pub const PARTIAL_HEADER: &str = "syndic-partial";

/// The query that puts a body under a signed read's signature.
#[json(query)]
pub struct BodyDigest {
    /// The SHA-256 hash of the body, in hexadecimal. It is required at the public listener.
    pub sha256: Option<String>,
}

/// The holder of an account.
#[json]
pub struct Customer {
    /// The account.
    pub account: AccountText,
    /// The names from the sign-up, or as staff have recorded them.
    pub names: Vec<String>,
    /// The names from the node's `customer_names` file.
    pub listed_names: Vec<String>,
    /// How the bank can reach the holder.
    pub contact: Option<String>,
    /// When the holder signed up, in milliseconds since 1970.
    pub since: Option<Whole>,
    /// When staff last changed the names or the contact.
    pub changed: Option<Whole>,
    /// When the account was closed.
    pub closed: Option<Whole>,
    /// When the personal data was erased.
    pub erased: Option<Whole>,
}

/// A customer's record. It has no names if the bank has recorded none.
#[json]
pub struct CustomerDetails {
    /// The record.
    pub customer: Customer,
    /// Why it cannot be erased yet: any of `money`, `open-account`, `case`, `request`, `retention` and `names-file`.
    pub erasure_obstacles: Vec<String>,
    /// When the retention period of a closed account ends.
    pub retained_until: Option<Whole>,
    /// Why records may be missing, if they may.
    pub partial: Option<String>,
}

/// The holder's new details.
#[json]
#[serde(deny_unknown_fields)]
pub struct CustomerChange {
    /// 1 to 16 names of at most 200 bytes.
    pub names: Vec<String>,
    /// How the bank can reach the holder.
    pub contact: Option<String>,
}

/// The body of an export or an erasure.
#[json]
#[serde(deny_unknown_fields)]
pub struct CustomerConfirmation {
    /// The account of the path again. If it is another one, nothing is done.
    pub account: Option<AccountText>,
}

/// A search. It is a body, so that no log has the name.
#[json]
#[serde(deny_unknown_fields)]
pub struct CustomerSearch {
    /// Words of a name, in any order, case and accents. The last one may be the beginning of a word.
    pub name: String,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of customers. It can be empty even if more pages follow.
#[json]
pub struct CustomerPage {
    /// The customers.
    pub customers: Vec<Customer>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
    /// Why records may be missing, if they may.
    pub partial: Option<String>,
}

/// The records about one account. A shop's sales are listed by `/v1/till-records`, and payments by `/v1/bookings`.
#[json]
pub struct CustomerExport {
    /// The holder.
    pub customer: Customer,
    /// The holder's requests, with their personal fields. A recovery counts only if it was approved.
    pub requests: Vec<BankRequest>,
    /// The cases.
    pub cases: Vec<BankCase>,
    /// The staff actions, without the content of their transactions, which can concern other customers too.
    pub actions: Vec<StaffAction>,
    /// Why records may be missing, if they may.
    pub partial: Option<String>,
}

/// Work that the bank owes a customer.
#[json]
pub struct BankCase {
    /// Its id, with which the idempotency keys of its steps begin.
    pub id: String,
    /// `pay-out` or `disputed-recovery`. Later releases may add values.
    pub kind: String,
    /// `open`, `claimed` or `returning` while it is in the work list; then `paid`, `returned` or `closed`.
    pub status: String,
    /// Whether it is in the work list.
    pub is_open: bool,
    /// The customer's account.
    pub account: AccountText,
    /// The transaction that debited the account, or objected to the recovery.
    pub transaction: String,
    /// The time of that transaction, in milliseconds since 1970.
    pub opened: Whole,
    /// The currency of a pay-out.
    pub asset: Option<AssetText>,
    /// The amount that was debited, in minor units. While the case is open, partial returns are deducted.
    pub amount: Option<Whole>,
    /// The reference of the pay-out's hold, which is also that of its request.
    pub reference: Option<String>,
    /// For staff: the request, with the destination in its `note`. If a pay-out has none, its record is missing.
    pub request: Option<BankRequest>,
    /// While the status is `returning`: the idempotency key of the transaction that pays the amount back.
    pub return_key: Option<String>,
    /// For staff: the steps, oldest first.
    pub steps: Vec<CaseStep>,
}

/// A step of a case.
#[json]
pub struct CaseStep {
    /// `claimed`, `closed`, `return`, `returned` or `note`. A return that paid less is `partial`, one that paid nothing `void`,
    /// one to another account `misdirected`, and one whose block the node lacks `unverified`.
    pub kind: String,
    /// When it was taken, in milliseconds since 1970.
    pub time: Whole,
    /// The key or credential that took it; empty if this is not known.
    pub by: String,
    /// That key's desk name.
    pub desk: Option<String>,
    /// Its transaction.
    pub transaction: Option<String>,
    /// The text of a note.
    pub text: Option<String>,
}

/// A note, such as a destination or the reference of a payment outside the ledger.
#[json]
#[serde(deny_unknown_fields)]
pub struct CaseNote {
    /// 1 to 500 bytes. Repeating one's own last note adds nothing.
    pub text: String,
}

/// Which cases to list.
#[json(query)]
pub struct CasesQuery {
    /// Only those of this account. It is required unless the caller's scope has the whole bank.
    pub account: Option<AccountText>,
    /// If true, only the work list, oldest first. Otherwise all, newest first.
    pub open: Option<bool>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of cases. It can be empty even if more pages follow.
#[json]
pub struct BankCasePage {
    /// The cases.
    pub cases: Vec<BankCase>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
    /// Why records may be missing, if they may.
    pub partial: Option<String>,
}

/// An action of a member of staff or of the operator.
#[json]
pub struct StaffAction {
    /// `transaction`, or `change`, `export` or `erasure` of a customer's record. Later releases may add values.
    pub kind: String,
    /// When it was taken, in milliseconds since 1970.
    pub time: Whole,
    /// The key or credential that took it; empty where a node executed an approved request.
    pub by: String,
    /// That key's desk name, also after its revocation.
    pub desk: Option<String>,
    /// The transaction's id.
    pub transaction: Option<String>,
    /// The transaction.
    pub content: Option<TransactionContent>,
    /// The account whose record it concerns.
    pub account: Option<AccountText>,
}

/// Which staff actions to list.
#[json(query)]
pub struct ActionsQuery {
    /// Only those that concern this account.
    pub account: Option<AccountText>,
    /// Only those of this key or credential. It cannot be combined with `account`.
    pub by: Option<String>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of staff actions, newest first.
#[json]
pub struct StaffActionPage {
    /// The actions.
    pub actions: Vec<StaffAction>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
    /// Why records may be missing, if they may.
    pub partial: Option<String>,
}

/// A till's record of a sale, or of the close of a day.
#[json]
pub struct TillRecord {
    /// The shop's account.
    pub account: AccountText,
    /// The till's public key.
    pub till: String,
    /// `sale` or `close`.
    pub kind: String,
    /// The till's name for it, of at most 100 bytes.
    pub id: String,
    /// A sale with a higher version replaces the stored one. A close never changes.
    pub version: u32,
    /// When the sale or the close was made, in milliseconds since 1970.
    pub time: Whole,
    /// The till's own text, of at most 32,768 bytes.
    pub body: String,
}

/// Which records of a shop's tills to list.
#[json(query)]
pub struct TillRecordsQuery {
    /// The shop's account.
    pub account: AccountText,
    /// Only those of this till.
    pub till: Option<String>,
    /// Only those from this time on.
    pub from: Option<Whole>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of tills' records, oldest first.
#[json]
pub struct TillRecordPage {
    /// The records.
    pub records: Vec<TillRecord>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
    /// Why records may be missing, if they may.
    pub partial: Option<String>,
}

/// A page of requests, newest first.
#[json]
#[schema(as = BankRequestPage)]
pub struct MarkedRequestPage {
    /// The requests.
    pub requests: Vec<BankRequest>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
    /// Why records may be missing, if they may.
    pub partial: Option<String>,
}

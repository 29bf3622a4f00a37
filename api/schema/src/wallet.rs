//! Finding a wallet's accounts and its open reservations, which is all that a restored wallet needs.

use crate::instruction::InstructionFields;
use crate::number::Whole;
use crate::text::AccountText;
use syndic_api_schema_derive::json;

/// Finds the accounts of a wallet's key ([`Wallet`]).
pub const WALLET: &str = "/v1/wallets/{key}";
/// Lists an account's open reservations ([`ReservationsQuery`], [`ReservationPage`]).
pub const RESERVATIONS: &str = "/v1/reservations";

/// The accounts of a wallet's key.
#[json]
pub struct Wallet {
    /// The accounts that gift claims opened for the key, and that it still controls.
    pub accounts: Vec<AccountText>,
}

/// The reservations to list.
#[json(query)]
pub struct ReservationsQuery {
    /// The account that made them or is a party to them.
    pub account: AccountText,
    /// The `next` of the previous page.
    pub after: Option<String>,
}

/// [`ReservationsQuery`], with the kinds of reservations that release 0.2.0 does not know.
#[json(query)]
pub struct AllReservationsQuery {
    /// The account that made them or is a party to them.
    pub account: AccountText,
    /// Whether to list claims, firm quotes, open bundles and deferred captures too; false if missing.
    pub all: Option<bool>,
    /// The `next` of the previous page.
    pub after: Option<String>,
}

/// An open gift, offer, auction, presented voucher, hold, agreement or the like.
#[json]
pub struct Reservation {
    /// A description for people, such as `offer ID`.
    pub name: String,
    /// Its deadline, in milliseconds since 1970. One without a deadline, such as a claim, has the largest 64-bit number.
    pub until: Whole,
    /// The instruction that ends it. Its `kind` and fields identify the reservation.
    pub release: InstructionFields,
}

/// A page of reservations.
#[json]
pub struct ReservationPage {
    /// Up to 1000 reservations. A page can be short or empty without being the last.
    pub reservations: Vec<Reservation>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

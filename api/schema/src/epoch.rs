//! Past and present validator sets, with each validator's record.

use crate::number::Whole;
use syndic_api_schema_derive::json;

/// The epochs ([`EpochsQuery`], [`EpochPage`]).
pub const EPOCHS: &str = "/v1/epochs";

/// The most epochs of a page.
pub const EPOCHS_MAX: u32 = 250;

/// Which epochs to list.
#[json(query)]
#[derive(Default)]
#[non_exhaustive]
pub struct EpochsQuery {
    /// List only the epochs before this one. By default, the list begins with the current epoch.
    pub before: Option<Whole>,
    /// The most epochs to list: 1 to 250, and 100 by default.
    pub limit: Option<u32>,
}

/// A page of epochs.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct EpochPage {
    /// The epochs, newest first.
    pub epochs: Vec<EpochRecord>,
    /// The `before` of the next page; absent if the node has no earlier epoch. A page can be short although more follow.
    pub next: Option<Whole>,
}

/// An epoch and its validators.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct EpochRecord {
    /// The epoch.
    pub epoch: Whole,
    /// Its protocol version.
    pub protocol: u32,
    /// The height of its first block.
    pub first_height: Whole,
    /// The height of its last block; absent for the current epoch.
    pub last_height: Option<Whole>,
    /// Its scheduled end, in milliseconds since 1970; absent if it never ends.
    pub ends: Option<Whole>,
    /// Its validators, sorted by institution code.
    pub validators: Vec<EpochSeat>,
    /// The candidates that were in jail during it.
    pub jailed: Vec<JailedValidator>,
    /// Why its election failed, so that the previous validators stayed in place. Only a node that executed the election knows.
    pub election_failure: Option<String>,
}

/// A validator's record in an epoch.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct EpochSeat {
    /// The institution code.
    pub institution: String,
    /// Its voting weight.
    pub weight: Whole,
    /// Its leader slots; absent if this node lacks the epoch's blocks.
    pub views_led: Option<Whole>,
    /// The number of those slots that ended without a block.
    pub views_missed: Option<Whole>,
}

/// A candidate that missed too many leader slots.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct JailedValidator {
    /// The institution code.
    pub institution: String,
    /// The epoch in which it missed them.
    pub since: Whole,
}

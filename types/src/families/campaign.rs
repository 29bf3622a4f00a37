//! Campaigns: an account pauses the claims of its gifts in one asset, without taking back links that are already printed.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, Version};
use crate::families::refusal::refusals;
use crate::numbers::Timestamp;
use crate::schema::Schema;
use crate::time_text::utc;

/// An instruction. The account's keys sign.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Stops claims of the account's gifts in the asset.
    Pause { by: AccountId, asset: AssetCode },
    /// Allows them again.
    Resume { by: AccountId, asset: AssetCode },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        3
    }

    fn steps(&self) -> usize {
        1
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        None
    }
}

/// The state key of a pause: the account and the asset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub AccountId, pub AssetCode);

/// A pause. A campaign that is running has no entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// The start of the pause.
    pub since: Timestamp,
}

/// Why a claim, a pause or a resumption is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The campaign was paused at this time.
    Paused(Timestamp),
    /// The campaign is running.
    NotPaused,
}

refusals! { Refusal, _money;
    Paused(since) => "campaign_paused", Transient, Public, "the sender paused this campaign at {since}", since = utc(*since);
    NotPaused => "campaign_not_paused", Transient, Public, "the campaign is not paused";
}

/// An event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// A campaign was paused.
    Paused { by: AccountId, asset: AssetCode },
    /// A campaign was resumed.
    Resumed { by: AccountId, asset: AssetCode },
}

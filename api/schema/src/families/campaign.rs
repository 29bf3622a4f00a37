//! Campaigns as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, PublicKeyText};
use syndic_api_schema_derive::json;
use syndic_types::families::campaign::{Event, Instruction, Refusal};
use syndic_types::families::refusal::Money;

/// Returns what a merchant may do and has paused ([`CampaignsQuery`], [`Campaigns`]).
pub const CAMPAIGNS: &str = "/v1/campaigns";

mirror! {
    /// The instructions. They need protocol 3.
    enum InstructionJson = Instruction {
        /// Stops the claims of an account's gifts in one asset. The account's keys sign.
        #[schema(examples(json!({"kind": "campaign-pause", "by": "YZ17-87144583", "asset": "COFFEE"})))]
        "campaign-pause" Pause {
            /// The sender of the gifts.
            by: AccountText,
            /// The asset.
            asset: AssetText,
        }
        /// Allows the claims again. The account's keys sign.
        #[schema(examples(json!({"kind": "campaign-resume", "by": "YZ17-87144583", "asset": "COFFEE"})))]
        "campaign-resume" Resume {
            /// The sender of the gifts.
            by: AccountText,
            /// The asset.
            asset: AssetText,
        }
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// A campaign was paused.
        "campaign-paused" Paused {
            /// The sender of the gifts.
            by: AccountText,
            /// The asset.
            asset: AssetText,
        }
        /// A campaign was resumed.
        "campaign-resumed" Resumed {
            /// The sender of the gifts.
            by: AccountText,
            /// The asset.
            asset: AssetText,
        }
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        match instruction {
            Instruction::Pause { by, asset } => format!("{by} pauses the claims of its gifts in {asset}"),
            Instruction::Resume { by, asset } => format!("{by} resumes the claims of its gifts in {asset}"),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// The merchant to ask about.
#[json(query)]
pub struct CampaignsQuery {
    /// The merchant's account.
    pub account: AccountText,
}

/// An institution's permission for one of a merchant's keys to create vouchers and points.
#[json]
pub struct CampaignGrant {
    /// The merchant's key. For a grant to the account, its key with the greatest weight.
    pub key: PublicKeyText,
    /// The prefix that its asset codes must have.
    pub asset_prefix: String,
    /// The expiry time, in milliseconds since 1970.
    pub until: Whole,
}

/// A merchant's permission to run campaigns, and its pauses.
#[json]
pub struct Campaigns {
    /// The permission; absent if the merchant's institution has granted none.
    pub grant: Option<CampaignGrant>,
    /// The assets in which the merchant's gifts are paused; at most 1000.
    pub paused: Vec<AssetText>,
    /// The number of accounts that gift claims may still open at the merchant's institution.
    pub accounts_sponsored: u32,
}

//! A bill that is settled manually is a record of the fee account, so it needs nothing from the shop.

use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::hash::{self, Context};
use syndic_types::instruction::DocumentHash;
use syndic_types::numbers::Timestamp;

/// How a bill was settled without a billing run.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum FeeSettlement {
    /// It was paid in another way.
    Paid,
    /// The bank wrote it off.
    WrittenOff,
}

impl FeeSettlement {
    /// The record for a shop's billing day that begins at `from`.
    pub fn document(shop: AccountId, asset: AssetCode, from: Timestamp) -> DocumentHash {
        DocumentHash::Blake3(*hash::hash_of(Context::Name, &("fee bill", (shop, asset, from.get()))).as_bytes())
    }

    /// How the topic of that record begins.
    pub const fn topic(self) -> &'static str {
        match self {
            Self::Paid => "paid separately",
            Self::WrittenOff => "written off",
        }
    }

    /// The whole topic, with the size of the bill in minor units.
    pub fn write(self, amount: u64) -> String {
        format!("{}: {amount}", self.topic())
    }

    /// Reads a whole topic.
    pub fn read(topic: &str) -> Option<(Self, u64)> {
        let (name, amount) = topic.split_once(": ")?;
        [Self::Paid, Self::WrittenOff].into_iter().find(|each| each.topic() == name).zip(amount.parse().ok())
    }
}

//! The lists of interbank channels and open bundles.

use super::{BundleMode, InterbankChannel};
use crate::mirror::Written;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, HexText, InstitutionText, PaymentText};
use syndic_api_schema_derive::json;
use syndic_types::families::interbank::{Bundle, Channel, ChannelState};

/// Lists channels ([`InterbankQuery`], [`ChannelPage`]).
pub const CHANNELS: &str = "/v1/interbank/channels";
/// Lists open bundles ([`InterbankQuery`], [`BundlePage`]).
pub const BUNDLES: &str = "/v1/interbank/bundles";

/// Selects channels, or the open bundles of those channels.
#[json(query)]
#[derive(Default)]
pub struct InterbankQuery {
    /// Only this currency.
    pub currency: Option<AssetText>,
    /// Only those on which this bank sends or receives.
    pub institution: Option<InstitutionText>,
    /// Only those on which this bank sends.
    pub from: Option<InstitutionText>,
    /// Only those on which this bank receives.
    pub to: Option<InstitutionText>,
    /// Only this lane.
    pub lane: Option<u8>,
    /// The `next` of the previous page.
    pub after: Option<String>,
}

impl InterbankQuery {
    /// Selects one channel.
    pub fn of_channel(channel: Channel) -> Self {
        Self {
            currency: Some(AssetText(channel.currency)),
            from: Some(InstitutionText(channel.from)),
            to: Some(InstitutionText(channel.to)),
            lane: Some(channel.lane),
            ..Self::default()
        }
    }

    /// Whether it selects a channel.
    pub fn selects(&self, channel: Channel) -> bool {
        self.currency.as_ref().is_none_or(|currency| currency.0 == channel.currency)
            && self.institution.as_ref().is_none_or(|bank| bank.0 == channel.from || bank.0 == channel.to)
            && self.from.as_ref().is_none_or(|from| from.0 == channel.from)
            && self.to.as_ref().is_none_or(|to| to.0 == channel.to)
            && self.lane.is_none_or(|lane| lane == channel.lane)
    }
}

impl InterbankChannel {
    /// The channel in the ledger's types.
    pub const fn channel(&self) -> Channel {
        Channel { currency: self.currency.0, from: self.from.0, to: self.to.0, lane: self.lane }
    }
}

/// A channel on which at least one bundle was sent.
#[json]
pub struct ChannelStatus {
    /// The channel.
    pub channel: InterbankChannel,
    /// The sequence number of its next bundle. Every lower number from 1 on is open or closed.
    pub next_sequence: Whole,
    /// The bookmark of its last bundle.
    pub bookmark: HexText,
    /// The sequence numbers of its open bundles, in ascending order.
    pub open: Vec<Whole>,
    /// How many of its bundles were accepted.
    pub accepted: Whole,
}

impl ChannelStatus {
    /// That of a stored channel.
    pub fn of(channel: Channel, state: &ChannelState) -> Self {
        Self {
            channel: Written::of(&channel),
            next_sequence: Whole(state.next_sequence),
            bookmark: Written::of(&state.bookmark),
            open: Written::of(&state.open),
            accepted: Whole(state.accepted),
        }
    }
}

/// A page of channels.
#[json]
pub struct ChannelPage {
    /// The height at which it was read.
    pub height: Whole,
    /// The time of that block, in milliseconds since 1970.
    pub time: Whole,
    /// The channels, in the node's storage order.
    pub channels: Vec<ChannelStatus>,
    /// The cursor of the next page; absent on the last one.
    pub next: Option<String>,
}

/// A bundle that waits for its answer, or for a node to release it.
#[json]
pub struct OpenBundle {
    /// The channel.
    pub channel: InterbankChannel,
    /// Its sequence number.
    pub sequence: Whole,
    /// The instruction that sent it, which has its note and body.
    pub sent: PaymentText,
    /// The settlement account that sent it.
    pub payer: AccountText,
    /// The sum of its lines, in minor units.
    pub total: Whole,
    /// The Merkle root of its lines.
    pub root: DigestText,
    /// How it settles.
    pub mode: BundleMode,
    /// When it expires, in milliseconds since 1970.
    pub expires: Whole,
}

impl OpenBundle {
    /// That of a stored bundle.
    pub fn of(channel: Channel, sequence: u64, bundle: &Bundle) -> Self {
        Self {
            channel: Written::of(&channel),
            sequence: Whole(sequence),
            sent: PaymentText(bundle.sent),
            payer: AccountText(bundle.payer),
            total: Written::of(&bundle.total),
            root: DigestText(bundle.root),
            mode: Written::of(&bundle.mode),
            expires: Written::of(&bundle.expires),
        }
    }
}

/// A page of open bundles.
#[json]
pub struct BundlePage {
    /// The height at which it was read.
    pub height: Whole,
    /// The time of that block, in milliseconds since 1970.
    pub time: Whole,
    /// The bundles, in the node's storage order.
    pub bundles: Vec<OpenBundle>,
    /// The cursor of the next page; absent on the last one.
    pub next: Option<String>,
}

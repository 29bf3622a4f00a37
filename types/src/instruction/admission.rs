//! What is known of an instruction without the state: from which protocol version it is valid, and what it costs.

use super::{
    AccountInstruction, AssetInstruction, AuctionInstruction, GiftInstruction, GovernanceInstruction, Instruction,
    OfferInstruction, PaymentInstruction, RecordInstruction, RequestInstruction, ValidatorInstruction,
    VoucherInstruction,
};
use crate::families::Described;
use crate::families::governance::Change;
use crate::families::offer::LEGS_MAX;
use crate::protocol::ProtocolConfig;

impl Instruction {
    /// The first protocol version in which it is valid. Nodes of earlier versions can't decode it.
    pub fn since(&self) -> u32 {
        self.described(|instruction| instruction.since())
    }

    /// Its cost against the size limit of a block, in steps of about one transfer each.
    pub fn steps(&self) -> usize {
        self.described(|instruction| instruction.steps())
    }
}

macro_rules! since_protocol_1 {
    ($($View:ident: $steps:expr,)*) => {
        $(impl Described for $View<'_> {
            fn since(&self) -> u32 {
                1
            }

            fn steps(&self) -> usize {
                $steps
            }
        })*
    };
}

since_protocol_1! {
    AccountInstruction: 1,
    AssetInstruction: 1,
    RecordInstruction: 1,
    ValidatorInstruction: 1,
    GiftInstruction: 1,
    OfferInstruction: LEGS_MAX,
    VoucherInstruction: 1,
    AuctionInstruction: 1,
}

/// The first version that takes an id and a remittance text of these lengths, in bytes.
fn since_for_texts(id: usize, remittance: usize) -> u32 {
    ProtocolConfig::first_with(|config| id <= config.order_id_bytes_max && remittance <= config.remittance_bytes_max)
}

impl Described for PaymentInstruction<'_> {
    fn since(&self) -> u32 {
        match self {
            Self::Transfer(transfer) => {
                let ids = transfer.order.iter().map(|order| &order.id).chain(&transfer.end_to_end_id);
                let id = ids.map(|id| id.as_str().len()).max().unwrap_or(0);
                since_for_texts(id, transfer.remittance.as_ref().map_or(0, |text| text.as_str().len()))
            }
            Self::Split { .. } | Self::Refund { .. } | Self::Require(_) => 1,
        }
    }

    fn steps(&self) -> usize {
        match self {
            Self::Split { parts, .. } => parts.len().max(1),
            Self::Transfer(_) | Self::Refund { .. } | Self::Require(_) => 1,
        }
    }
}

impl Described for RequestInstruction<'_> {
    fn since(&self) -> u32 {
        match self {
            Self::RequestCreate(request) => {
                since_for_texts(request.reference.as_str().len(), request.note.as_str().len())
            }
            Self::RequestPay { .. } | Self::RequestCancel { .. } => 1,
        }
    }

    fn steps(&self) -> usize {
        1
    }
}

impl Described for GovernanceInstruction<'_> {
    fn since(&self) -> u32 {
        match self {
            Self::Propose { changes, .. } => changes.iter().map(Change::since).max().unwrap_or(1),
            Self::Delegate { .. } | Self::Vote { .. } => 1,
        }
    }

    fn steps(&self) -> usize {
        1
    }
}

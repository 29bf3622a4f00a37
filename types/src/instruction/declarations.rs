//! The visibility and the payments of the instructions of release 0.1.0.

use super::{
    AccountInstruction, AssetInstruction, AuctionInstruction, GiftInstruction, GovernanceInstruction, OfferInstruction,
    PaymentInstruction, RecordInstruction, RequestInstruction, ValidatorInstruction, VoucherInstruction,
};
use crate::families::declared::{Declared, PaymentKind, Purpose, Referenced, Visibility, given, optional};

macro_rules! declare {
    ($($View:ident, $visibility:ident, |$instruction:pat_param| $purpose:expr;)*) => {
        $(impl<'a> Declared<'a> for $View<'a> {
            fn visibility(self) -> Visibility {
                Visibility::$visibility
            }

            fn purpose(self) -> Option<Purpose<'a>> {
                let $instruction = self;
                $purpose
            }
        })*
    };
}

declare! {
    AccountInstruction, Bilateral, |_| None;
    RecordInstruction, Bilateral, |_| None;
    GovernanceInstruction, Bilateral, |_| None;
    ValidatorInstruction, Bilateral, |_| None;
    AssetInstruction, Bilateral, |instruction| match instruction {
        Self::AssetMint { .. } => Some(Purpose::of(PaymentKind::Mint)),
        Self::AssetBurn { .. } => Some(Purpose::of(PaymentKind::Burn)),
        Self::AssetCreate { .. } | Self::AssetFreezeHolder { .. } => None,
    };
    PaymentInstruction, Bilateral, |instruction| match instruction {
        Self::Transfer(transfer) => Some(Purpose {
            order: transfer.order.as_ref(),
            end_to_end_id: optional(&transfer.end_to_end_id),
            remittance: optional(&transfer.remittance),
            ..Purpose::of(PaymentKind::Transfer)
        }),
        Self::Split { .. } => Some(Purpose::of(PaymentKind::Split)),
        Self::Refund { payment, reason, .. } => Some(Purpose {
            remittance: given(reason),
            original: Some((*payment, None)),
            ..Purpose::of(PaymentKind::Return)
        }),
        Self::Require(_) => None,
    };
    GiftInstruction, Bilateral, |instruction| match instruction {
        Self::GiftClaim { gift, .. } => Some(Purpose::stored(PaymentKind::Gift, Referenced::Gift(*gift))),
        Self::GiftCreate(_) | Self::GiftReturn { .. } | Self::Sponsor { .. } => None,
    };
    OfferInstruction, Bilateral, |instruction| match instruction {
        Self::OfferTake { offer, .. } => Some(Purpose::stored(PaymentKind::Offer, Referenced::Offer(*offer))),
        Self::OfferCreate(_) | Self::OfferReturn { .. } => None,
    };
    VoucherInstruction, Bilateral, |instruction| match instruction {
        Self::VoucherAccept { sale, .. } => {
            Some(Purpose { end_to_end_id: given(sale), ..Purpose::of(PaymentKind::Voucher) })
        }
        Self::VoucherReverse { .. } => Some(Purpose::of(PaymentKind::VoucherReversal)),
        Self::VoucherTerms { .. } | Self::VoucherShow { .. } | Self::VoucherWithdraw { .. } => None,
    };
    AuctionInstruction, Bilateral, |instruction| match instruction {
        Self::AuctionBid { .. } | Self::AuctionSettle { .. } => Some(Purpose::of(PaymentKind::Auction)),
        Self::AuctionCreate(_) | Self::AuctionSeal { .. } | Self::AuctionReveal { .. } => None,
    };
    RequestInstruction, Bilateral, |instruction| match instruction {
        Self::RequestPay { request, .. } => Some(Purpose::stored(PaymentKind::Request, Referenced::Request(*request))),
        Self::RequestCreate(_) | Self::RequestCancel { .. } => None,
    };
}

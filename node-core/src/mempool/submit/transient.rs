//! Which refusals of the ledger a later block may lift.

use syndic_types::receipt::RefusalReason;

/// Whether later blocks may lift a refusal; it lies in the transaction itself otherwise, or in what stays for ever.
pub const fn may_pass(reason: &RefusalReason) -> bool {
    match reason {
        RefusalReason::AmountZero
        | RefusalReason::SelfTransfer(_)
        | RefusalReason::AmountBounds { .. }
        | RefusalReason::PartsDiffer { .. }
        | RefusalReason::PartsMalformed
        | RefusalReason::BadKeys(_)
        | RefusalReason::TooManyDecimals { .. }
        | RefusalReason::RecordCountZero
        | RefusalReason::ApprovalsMalformed
        | RefusalReason::TooManyPostings
        | RefusalReason::InvariantViolated(_)
        | RefusalReason::NoPower(_)
        | RefusalReason::TimePassed { .. }
        | RefusalReason::AccountClosed(_)
        | RefusalReason::AccountExists(_)
        | RefusalReason::AssetExists(_)
        | RefusalReason::RecordExists(_)
        | RefusalReason::InstitutionExists(_)
        | RefusalReason::TooManyInstitutions
        | RefusalReason::ProposalOver(_)
        | RefusalReason::NoOffence(_)
        | RefusalReason::SharesMalformed
        | RefusalReason::ClaimNotLast
        | RefusalReason::SettleNotLast
        | RefusalReason::GiftExists(_)
        | RefusalReason::GiftClaimed { .. }
        | RefusalReason::GiftOver(_)
        | RefusalReason::GiftEmpty(_)
        | RefusalReason::TermsFixed(_)
        | RefusalReason::TermsMalformed
        | RefusalReason::CodeUsed(_)
        | RefusalReason::CodeOver(_)
        | RefusalReason::VoucherRedeemed { .. }
        | RefusalReason::NoRedeemer(_)
        | RefusalReason::SpendTooLittle { .. }
        | RefusalReason::OfferMalformed
        | RefusalReason::AuctionMalformed
        | RefusalReason::BidTooLow { .. }
        | RefusalReason::OfferTaken { .. }
        | RefusalReason::OfferOver(_)
        | RefusalReason::OfferForAnother(_)
        | RefusalReason::OtherBids { .. }
        | RefusalReason::AuctionFull
        | RefusalReason::OneAtATime(_)
        | RefusalReason::RequestPaid { .. }
        | RefusalReason::RequestOver(_)
        | RefusalReason::RequestForAnother(_)
        | RefusalReason::RequestAmount { .. }
        | RefusalReason::OrderRepeated(_) => false,
        RefusalReason::Unauthorised(_)
        | RefusalReason::NoLink(_)
        | RefusalReason::NoCandidate(_)
        | RefusalReason::NoAccount(_)
        | RefusalReason::AccountFrozen { .. }
        | RefusalReason::NotFrozen(_)
        | RefusalReason::AccountNotEmpty { .. }
        | RefusalReason::NoAsset(_)
        | RefusalReason::SupplyExceeded { .. }
        | RefusalReason::HoldingFrozen { .. }
        | RefusalReason::HoldingNotFrozen { .. }
        | RefusalReason::Short { .. }
        | RefusalReason::HoldingOverflow { .. }
        | RefusalReason::PartZero(_)
        | RefusalReason::NoPayment(_)
        | RefusalReason::RefundSequence { .. }
        | RefusalReason::RefundExceeds { .. }
        | RefusalReason::RequiredBalance { .. }
        | RefusalReason::RequiredSupply { .. }
        | RefusalReason::RequiredTime { .. }
        | RefusalReason::NoRecord
        | RefusalReason::TimeTooFar { .. }
        | RefusalReason::InstitutionInactive(_)
        | RefusalReason::KeyInUse(_)
        | RefusalReason::CandidateWithoutNode(_)
        | RefusalReason::NoChange
        | RefusalReason::ParameterRefused
        | RefusalReason::TooFewCandidates { .. }
        | RefusalReason::NoProposal(_)
        | RefusalReason::BarredAlready(_)
        | RefusalReason::NoGift(_)
        | RefusalReason::NoOffer(_)
        | RefusalReason::NoAuction(_)
        | RefusalReason::AuctionRunning(_)
        | RefusalReason::NoVoucher(_)
        | RefusalReason::NoCode(_)
        | RefusalReason::NotRedeemed(_)
        | RefusalReason::OfferShort { .. }
        | RefusalReason::NotSponsored(_)
        | RefusalReason::PriceHigher { .. }
        | RefusalReason::OnePerSale(_)
        | RefusalReason::SaleCovered
        | RefusalReason::BudgetSpent { .. }
        | RefusalReason::RedeemedEnough { .. }
        | RefusalReason::PassedEnough { .. }
        | RefusalReason::NoRequest(_)
        | RefusalReason::RevealMalformed
        | RefusalReason::NoInstitution(_)
        | RefusalReason::AuctionOver(_)
        | RefusalReason::NoSealedBid(_)
        | RefusalReason::StateFull => true,
    }
}

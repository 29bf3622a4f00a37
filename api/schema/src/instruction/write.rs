//! From the instruction to fields.

use super::{InstructionFields, InstructionKind, RequirementKind, SplitPart};
use crate::asset::AssetKind;
use crate::families::AddedInstruction;
use crate::freeze::FreezeGrade;
use crate::genesis_file::CandidateEntry;
use crate::governance::Change;
use crate::keys::weighted_keys;
use crate::number::Whole;
use crate::offer::{Leg, id_text};
use crate::voucher::VoucherTerms;
use syndic_types::account::{self, KeySet};
use syndic_types::asset::{self, Power};
use syndic_types::auction::AuctionKind;
use syndic_types::codec;
use syndic_types::gift::{Gift, GiftDivision, Receiver};
use syndic_types::instruction::{
    self as types, Actor, DocumentHash, Instruction, Requirement, Share, Transfer, TransferAmount,
};
use syndic_types::numbers::Amount;
use syndic_types::offer::{self, Offer};
use syndic_types::request::PaymentRequest;

impl From<&Instruction> for InstructionFields {
    fn from(instruction: &Instruction) -> Self {
        match instruction {
            Instruction::AccountOpen { .. }
            | Instruction::AccountSetKeys { .. }
            | Instruction::AccountFreeze { .. }
            | Instruction::AccountUnfreeze { .. }
            | Instruction::AccountClose { .. }
            | Instruction::AccountLabel { .. } => of_account(instruction),
            Instruction::AssetCreate { .. }
            | Instruction::AssetMint { .. }
            | Instruction::AssetBurn { .. }
            | Instruction::AssetFreezeHolder { .. } => of_asset(instruction),
            Instruction::Transfer(transfer) => of_transfer(transfer),
            Instruction::Split { .. } | Instruction::Refund { .. } => of_division(instruction),
            Instruction::Require(requirement) => of_requirement(requirement),
            Instruction::RecordPut { by, document, topic, supersedes } => Self {
                kind: InstructionKind::RecordPut,
                by: Some(actor_text(by)),
                document: Some(document_text(document)),
                topic: not_empty(topic.as_str()),
                supersedes: supersedes.as_ref().map(document_text),
                ..Self::default()
            },
            Instruction::RecordBatch { by, root, count, topic } => Self {
                kind: InstructionKind::RecordBatch,
                by: Some(actor_text(by)),
                document: Some(document_text(root)),
                count: Some(Whole(*count)),
                topic: not_empty(topic.as_str()),
                ..Self::default()
            },
            Instruction::Delegate { by, approvals } => Self {
                kind: InstructionKind::Delegate,
                by: Some(by.to_string()),
                approvals: Some(approvals.iter().map(ToString::to_string).collect()),
                ..Self::default()
            },
            Instruction::Propose { .. } | Instruction::Vote { .. } => of_proposal(instruction),
            Instruction::Stand { .. }
            | Instruction::Ready { .. }
            | Instruction::Unjail { .. }
            | Instruction::Accuse(_) => of_candidacy(instruction),
            Instruction::GiftCreate(gift) => of_gift(gift),
            Instruction::GiftClaim { gift, to } => {
                let fields = Self { kind: InstructionKind::GiftClaim, gift: Some(gift.to_string()), ..Self::default() };
                match to {
                    Receiver::Account(account) => Self { to: Some(account.to_string()), ..fields },
                    Receiver::New { institution, keys } => {
                        with_keys(Self { institution: Some(institution.to_string()), ..fields }, keys)
                    }
                }
            }
            Instruction::GiftReturn { gift } => {
                Self { kind: InstructionKind::GiftReturn, gift: Some(gift.to_string()), ..Self::default() }
            }
            Instruction::OfferCreate(offer) => of_offer(offer),
            Instruction::OfferTake { offer, by, pay } => Self {
                kind: InstructionKind::OfferTake,
                offer: Some(id_text(offer)),
                by: Some(by.to_string()),
                amount: pay.map(whole),
                ..Self::default()
            },
            Instruction::OfferReturn { offer } => {
                Self { kind: InstructionKind::OfferReturn, offer: Some(id_text(offer)), ..Self::default() }
            }
            Instruction::AuctionCreate(_)
            | Instruction::AuctionBid { .. }
            | Instruction::AuctionSettle { .. }
            | Instruction::AuctionSeal { .. }
            | Instruction::AuctionReveal { .. } => of_auction(instruction),
            Instruction::RequestCreate(request) => of_request(request),
            Instruction::RequestPay { request, by, amount } => Self {
                kind: InstructionKind::RequestPay,
                request: Some(id_text(request)),
                by: Some(by.to_string()),
                amount: Some(whole(*amount)),
                ..Self::default()
            },
            Instruction::RequestCancel { request } => {
                Self { kind: InstructionKind::RequestCancel, request: Some(id_text(request)), ..Self::default() }
            }
            Instruction::VoucherTerms { .. }
            | Instruction::VoucherShow { .. }
            | Instruction::VoucherAccept { .. }
            | Instruction::VoucherReverse { .. }
            | Instruction::VoucherWithdraw { .. } => of_voucher(instruction),
            Instruction::Sponsor { by, accounts } => Self {
                kind: InstructionKind::Sponsor,
                by: Some(by.to_string()),
                count: Some(Whole(u64::from(*accounts))),
                ..Self::default()
            },
            _ => Self {
                kind: InstructionKind::Added,
                added: AddedInstruction::write(instruction).map(Box::new),
                ..Self::default()
            },
        }
    }
}

fn of_gift(gift: &Gift) -> InstructionFields {
    let Gift { from, asset, amount, shares, division, key, until, note } = gift;
    InstructionFields {
        kind: InstructionKind::GiftCreate,
        from: Some(from.to_string()),
        asset: Some(asset.to_string()),
        amount: Some(whole(*amount)),
        shares: Some(*shares),
        is_random: Some(*division == GiftDivision::Random),
        gift: Some(key.to_string()),
        time_until: Some(Whole(until.get())),
        note: not_empty(note.as_str()),
        ..InstructionFields::default()
    }
}

fn leg(leg: &offer::Leg) -> Leg {
    Leg { asset: leg.asset.to_string(), amount: whole(leg.amount) }
}

fn of_offer(offer: &Offer) -> InstructionFields {
    let Offer { from, give, want, to, is_divisible, until, note } = offer;
    InstructionFields {
        kind: InstructionKind::OfferCreate,
        from: Some(from.to_string()),
        give: Some(give.iter().map(leg).collect()),
        want: Some(want.iter().map(leg).collect()),
        to: to.map(|to| to.to_string()),
        is_divisible: Some(*is_divisible),
        time_until: Some(Whole(until.get())),
        note: not_empty(note.as_str()),
        ..InstructionFields::default()
    }
}

fn of_auction(instruction: &Instruction) -> InstructionFields {
    let with = |kind, auction: &types::PaymentId| InstructionFields {
        kind,
        auction: Some(id_text(auction)),
        ..InstructionFields::default()
    };
    match instruction {
        Instruction::AuctionCreate(auction) => {
            let fields = InstructionFields {
                kind: InstructionKind::AuctionCreate,
                from: Some(auction.from.to_string()),
                give: Some(vec![leg(&auction.lot)]),
                want: Some(vec![leg(&auction.least)]),
                time_until: Some(Whole(auction.until.get())),
                note: not_empty(auction.note.as_str()),
                ..InstructionFields::default()
            };
            match auction.kind {
                AuctionKind::English { step, extension } => InstructionFields {
                    step: Some(whole(step)),
                    extension: Some(Whole(extension)).filter(|extension| extension.0 > 0),
                    ..fields
                },
                AuctionKind::Dutch { start, drop, every } => InstructionFields {
                    start: Some(whole(start)),
                    step: Some(whole(drop)),
                    every: Some(Whole(every)),
                    ..fields
                },
                AuctionKind::Sealed { deposit, reveal_until, is_second_price } => InstructionFields {
                    deposit: Some(whole(deposit)),
                    reveal_until: Some(Whole(reveal_until.get())),
                    is_second_price: Some(is_second_price),
                    ..fields
                },
            }
        }
        Instruction::AuctionBid { auction, by, amount } => InstructionFields {
            by: Some(by.to_string()),
            amount: Some(whole(*amount)),
            ..with(InstructionKind::AuctionBid, auction)
        },
        Instruction::AuctionSeal { auction, by, seal } => InstructionFields {
            by: Some(by.to_string()),
            seal: Some(seal.to_string()),
            ..with(InstructionKind::AuctionSeal, auction)
        },
        Instruction::AuctionReveal { auction, by, amount, salt } => InstructionFields {
            by: Some(by.to_string()),
            amount: Some(whole(*amount)),
            salt: Some(hex::encode(salt)),
            ..with(InstructionKind::AuctionReveal, auction)
        },
        Instruction::AuctionSettle { auction } => with(InstructionKind::AuctionSettle, auction),
        _ => InstructionFields::default(),
    }
}

fn of_request(request: &PaymentRequest) -> InstructionFields {
    let PaymentRequest { to, asset, amount, from, times, until, reference, note } = request;
    InstructionFields {
        kind: InstructionKind::RequestCreate,
        to: Some(to.to_string()),
        asset: Some(asset.to_string()),
        amount: amount.map(whole),
        from: from.map(|from| from.to_string()),
        count: times.map(|times| Whole(u64::from(times))),
        time_until: Some(Whole(until.get())),
        reference: not_empty(reference.as_str()),
        note: not_empty(note.as_str()),
        ..InstructionFields::default()
    }
}

fn of_voucher(instruction: &Instruction) -> InstructionFields {
    let with = |kind, code: &syndic_types::voucher::ShownCode| InstructionFields {
        kind,
        code: Some(code.to_string()),
        ..InstructionFields::default()
    };
    match instruction {
        Instruction::VoucherTerms { asset, terms } => InstructionFields {
            kind: InstructionKind::VoucherTerms,
            asset: Some(asset.to_string()),
            terms: Some(VoucherTerms::from(&**terms)),
            ..InstructionFields::default()
        },
        Instruction::VoucherShow { from, asset, amount, code, until } => InstructionFields {
            amount: Some(whole(*amount)),
            from: Some(from.to_string()),
            asset: Some(asset.to_string()),
            time_until: Some(Whole(until.get())),
            ..with(InstructionKind::VoucherShow, code)
        },
        Instruction::VoucherAccept { code, by, spend, sale } => InstructionFields {
            by: Some(by.to_string()),
            amount: Some(whole(*spend)),
            sale: not_empty(sale.as_str()),
            ..with(InstructionKind::VoucherAccept, code)
        },
        Instruction::VoucherReverse { code } => with(InstructionKind::VoucherReverse, code),
        Instruction::VoucherWithdraw { code } => with(InstructionKind::VoucherWithdraw, code),
        _ => InstructionFields::default(),
    }
}

fn of_proposal(instruction: &Instruction) -> InstructionFields {
    match instruction {
        Instruction::Propose { by, changes, reason } => InstructionFields {
            kind: InstructionKind::Propose,
            by: Some(by.to_string()),
            changes: Some(changes.iter().map(Change::from).collect()),
            reason: not_empty(reason.as_str()),
            ..InstructionFields::default()
        },
        Instruction::Vote { by, proposal, approves } => InstructionFields {
            kind: InstructionKind::Vote,
            by: Some(by.to_string()),
            proposal: Some(Whole(proposal.0)),
            approves: Some(*approves),
            ..InstructionFields::default()
        },
        _ => InstructionFields::default(),
    }
}

fn of_candidacy(instruction: &Instruction) -> InstructionFields {
    let with = |kind, by: &syndic_types::institution::InstitutionCode| InstructionFields {
        kind,
        by: Some(by.to_string()),
        ..InstructionFields::default()
    };
    match instruction {
        Instruction::Stand { by, candidate } => InstructionFields {
            candidate: candidate.as_ref().map(CandidateEntry::from),
            ..with(InstructionKind::Stand, by)
        },
        Instruction::Ready { by, protocol, reveal } => InstructionFields {
            protocol: Some(*protocol),
            reveal_anchor: Some(reveal.anchor.to_string()),
            reveal_links: Some(reveal.links),
            reveal_epoch: Some(Whole(reveal.epoch.get())),
            ..with(InstructionKind::Ready, by)
        },
        Instruction::Unjail { by } => with(InstructionKind::Unjail, by),
        Instruction::Accuse(accusation) => InstructionFields {
            kind: InstructionKind::Accuse,
            accusation: Some(hex::encode(codec::encode(&**accusation))),
            ..InstructionFields::default()
        },
        _ => InstructionFields::default(),
    }
}

fn of_account(instruction: &Instruction) -> InstructionFields {
    let with = |kind, account: &account::AccountId| InstructionFields {
        kind,
        account: Some(account.to_string()),
        ..InstructionFields::default()
    };
    match instruction {
        Instruction::AccountOpen { account, keys, label } => InstructionFields {
            label: not_empty(label.as_str()),
            ..with_keys(with(InstructionKind::AccountOpen, account), keys)
        },
        Instruction::AccountSetKeys { account, keys } => {
            with_keys(with(InstructionKind::AccountSetKeys, account), keys)
        }
        Instruction::AccountFreeze { account, grade, reason } => InstructionFields {
            grade: Some(FreezeGrade::from(*grade)),
            reason: not_empty(reason.as_str()),
            ..with(InstructionKind::AccountFreeze, account)
        },
        Instruction::AccountUnfreeze { account } => with(InstructionKind::AccountUnfreeze, account),
        Instruction::AccountClose { account } => with(InstructionKind::AccountClose, account),
        Instruction::AccountLabel { account, label } => {
            InstructionFields { label: Some(label.to_string()), ..with(InstructionKind::AccountLabel, account) }
        }
        _ => InstructionFields::default(),
    }
}

fn of_asset(instruction: &Instruction) -> InstructionFields {
    let with = |kind, asset: &asset::AssetCode| InstructionFields {
        kind,
        asset: Some(asset.to_string()),
        ..InstructionFields::default()
    };
    match instruction {
        Instruction::AssetCreate { asset, issuer, kind, decimals, name, supply_max, powers } => InstructionFields {
            issuer: Some(issuer.to_string()),
            asset_kind: Some(AssetKind::from(*kind)),
            decimals: Some(*decimals),
            name: Some(name.to_string()),
            supply_max: supply_max.map(whole),
            can_freeze: Some(powers.freeze == Power::Now),
            ..with(InstructionKind::AssetCreate, asset)
        },
        Instruction::AssetMint { asset, to, amount } => InstructionFields {
            to: Some(to.to_string()),
            amount: Some(whole(*amount)),
            ..with(InstructionKind::AssetMint, asset)
        },
        Instruction::AssetBurn { asset, from, amount } => InstructionFields {
            from: Some(from.to_string()),
            amount: Some(whole(*amount)),
            ..with(InstructionKind::AssetBurn, asset)
        },
        Instruction::AssetFreezeHolder { asset, account, grade } => InstructionFields {
            account: Some(account.to_string()),
            grade: grade.map(FreezeGrade::from),
            ..with(InstructionKind::AssetFreezeHolder, asset)
        },
        _ => InstructionFields::default(),
    }
}

fn of_transfer(transfer: &Transfer) -> InstructionFields {
    let mut fields = InstructionFields {
        kind: InstructionKind::Transfer,
        from: Some(transfer.from.to_string()),
        to: Some(transfer.to.to_string()),
        asset: Some(transfer.asset.to_string()),
        run: transfer.order.as_ref().map(|order| order.run.to_string()),
        order: transfer.order.as_ref().map(|order| order.id.to_string()),
        end_to_end_id: transfer.end_to_end_id.as_ref().map(ToString::to_string),
        remittance: transfer.remittance.as_ref().map(ToString::to_string),
        refundable_until: transfer.refundable_until.map(|time| Whole(time.get())),
        ..InstructionFields::default()
    };
    match transfer.amount {
        TransferAmount::Exact(amount) => fields.amount = Some(whole(amount)),
        TransferAmount::UpTo { min, max } => {
            fields.amount_min = Some(whole(min));
            fields.amount_max = Some(whole(max));
        }
        TransferAmount::AllBut(keep) => fields.keep = Some(whole(keep)),
    }
    fields
}

fn of_division(instruction: &Instruction) -> InstructionFields {
    match instruction {
        Instruction::Split { from, asset, amount, parts } => InstructionFields {
            kind: InstructionKind::Split,
            from: Some(from.to_string()),
            asset: Some(asset.to_string()),
            amount: Some(whole(*amount)),
            parts: Some(parts.iter().map(split_part).collect()),
            ..InstructionFields::default()
        },
        Instruction::Refund { payment, amount, sequence, reason } => InstructionFields {
            kind: InstructionKind::Refund,
            payment: Some(payment.transaction.to_string()),
            payment_instruction: Some(payment.instruction),
            amount: Some(whole(*amount)),
            sequence: Some(*sequence),
            reason: not_empty(reason.as_str()),
            ..InstructionFields::default()
        },
        _ => InstructionFields::default(),
    }
}

fn split_part(part: &types::SplitPart) -> SplitPart {
    let mut written = SplitPart { to: part.to.to_string(), ..SplitPart::default() };
    match part.share {
        Share::Exact(amount) => written.amount = Some(whole(amount)),
        Share::BasisPoints(points) => written.basis_points = Some(points),
        Share::Rest => written.rest = Some(true),
    }
    written
}

fn of_requirement(requirement: &Requirement) -> InstructionFields {
    let mut fields = InstructionFields { kind: InstructionKind::Require, ..InstructionFields::default() };
    match requirement {
        Requirement::BalanceAtLeast { account, asset, amount }
        | Requirement::BalanceAtMost { account, asset, amount } => {
            fields.account = Some(account.to_string());
            fields.asset = Some(asset.to_string());
            fields.amount = Some(whole(*amount));
        }
        Requirement::AccountActive { account } => fields.account = Some(account.to_string()),
        Requirement::SupplyIs { asset, amount } => {
            fields.asset = Some(asset.to_string());
            fields.amount = Some(whole(*amount));
        }
        Requirement::Time { from, until } => {
            fields.time_from = Some(Whole(from.get()));
            fields.time_until = Some(Whole(until.get()));
        }
    }
    fields.requirement = Some(match requirement {
        Requirement::BalanceAtLeast { .. } => RequirementKind::BalanceAtLeast,
        Requirement::BalanceAtMost { .. } => RequirementKind::BalanceAtMost,
        Requirement::AccountActive { .. } => RequirementKind::AccountActive,
        Requirement::SupplyIs { .. } => RequirementKind::SupplyIs,
        Requirement::Time { .. } => RequirementKind::Time,
    });
    fields
}

fn with_keys(fields: InstructionFields, keys: &KeySet) -> InstructionFields {
    InstructionFields { keys: Some(weighted_keys(keys)), threshold: Some(keys.threshold), ..fields }
}

/// An actor, as the API writes it: the account, or the institution's code.
pub fn actor_text(actor: &Actor) -> String {
    match actor {
        Actor::Account(account) => account.to_string(),
        Actor::Institution(code) => code.to_string(),
    }
}

/// A document's hash, as the API writes it.
pub fn document_text(document: &DocumentHash) -> String {
    match document {
        DocumentHash::Sha256(bytes) => format!("sha256:{}", hex::encode(bytes)),
        DocumentHash::Blake3(bytes) => format!("blake3:{}", hex::encode(bytes)),
    }
}

impl From<account::FreezeGrade> for FreezeGrade {
    fn from(grade: account::FreezeGrade) -> Self {
        match grade {
            account::FreezeGrade::HoldNew => Self::HoldNew,
            account::FreezeGrade::HoldAll => Self::HoldAll,
        }
    }
}

impl From<asset::AssetKind> for AssetKind {
    fn from(kind: asset::AssetKind) -> Self {
        match kind {
            asset::AssetKind::Currency => Self::Currency,
            asset::AssetKind::Points => Self::Points,
            asset::AssetKind::Voucher => Self::Voucher,
        }
    }
}

fn whole(amount: Amount) -> Whole {
    Whole(amount.get())
}

fn not_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

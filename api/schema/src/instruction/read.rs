//! From fields to the instruction.

use super::{InstructionFields, InstructionKind, RequirementKind, SplitPart};
use crate::asset::AssetKind;
use crate::field_error::FieldError;
use crate::freeze::FreezeGrade;
use crate::number::Whole;
use crate::offer::{Leg, parse_id};
use std::fmt::Display;
use std::str::FromStr;
use syndic_types::account::{self, KeySet};
use syndic_types::asset::{self, Power, Powers};
use syndic_types::auction::{Auction, AuctionKind};
use syndic_types::codec::{self, List, Text};
use syndic_types::gift::{Gift, GiftDivision, Receiver};
use syndic_types::governance::{Change, ProposalNumber};
use syndic_types::hash;
use syndic_types::instruction::{
    self as types, Actor, DocumentHash, Instruction, Order, PaymentId, Requirement, Share, Transfer, TransferAmount,
};
use syndic_types::numbers::{Amount, Epoch, Timestamp};
use syndic_types::offer::{self, Offer};
use syndic_types::request::PaymentRequest;
use syndic_types::reveal::RevealAnchor;
use syndic_types::transaction::{TRANSACTION_BYTES_MAX, TransactionId};

impl TryFrom<&InstructionFields> for Instruction {
    type Error = FieldError;

    /// Reads the fields of the kind; any other field is an error.
    fn try_from(fields: &InstructionFields) -> Result<Self, FieldError> {
        let instruction = read(fields)?;
        let mut used = InstructionFields::from(&instruction);
        // Fields whose absence and default value mean the same.
        used.reason = used.reason.or_else(|| takes_reason(fields.kind).then(String::new));
        used.label = used.label.or_else(|| (fields.kind == InstructionKind::AccountOpen).then(String::new));
        used.sale = used.sale.or_else(|| (fields.kind == InstructionKind::VoucherAccept).then(String::new));
        used.note = used.note.or_else(|| takes_note(fields.kind).then(String::new));
        used.reference = used.reference.or_else(|| (fields.kind == InstructionKind::RequestCreate).then(String::new));
        used.topic = used.topic.or_else(|| takes_topic(fields.kind).then(String::new));
        match fields.first_unused(&used) {
            Some(field) => Err(FieldError::Unused { field }),
            None => Ok(instruction),
        }
    }
}

fn takes_reason(kind: InstructionKind) -> bool {
    matches!(kind, InstructionKind::AccountFreeze | InstructionKind::Refund | InstructionKind::Propose)
}

fn takes_note(kind: InstructionKind) -> bool {
    matches!(
        kind,
        InstructionKind::GiftCreate
            | InstructionKind::OfferCreate
            | InstructionKind::AuctionCreate
            | InstructionKind::RequestCreate
    )
}

fn takes_topic(kind: InstructionKind) -> bool {
    matches!(kind, InstructionKind::RecordPut | InstructionKind::RecordBatch)
}

fn read(fields: &InstructionFields) -> Result<Instruction, FieldError> {
    let account = || parse("account", &fields.account);
    let asset = || parse("asset", &fields.asset);
    let from = || parse("from", &fields.from);
    let to = || parse("to", &fields.to);
    let amount = || whole("amount", fields.amount).map(Amount::new);
    let time_until = || whole("time_until", fields.time_until).map(Timestamp::new);
    Ok(match fields.kind {
        InstructionKind::Added => fields.added.as_ref().ok_or(FieldError::Missing { field: "kind" })?.read()?,
        InstructionKind::AccountOpen => {
            Instruction::AccountOpen { account: account()?, keys: keys(fields)?, label: text("label", &fields.label)? }
        }
        InstructionKind::AccountSetKeys => Instruction::AccountSetKeys { account: account()?, keys: keys(fields)? },
        InstructionKind::AccountFreeze => Instruction::AccountFreeze {
            account: account()?,
            grade: grade(needed("grade", fields.grade)?),
            reason: text("reason", &fields.reason)?,
        },
        InstructionKind::AccountUnfreeze => Instruction::AccountUnfreeze { account: account()? },
        InstructionKind::AccountClose => Instruction::AccountClose { account: account()? },
        InstructionKind::AccountLabel => {
            needed("label", fields.label.as_ref())?;
            Instruction::AccountLabel { account: account()?, label: text("label", &fields.label)? }
        }
        InstructionKind::AssetCreate => asset_create(fields)?,
        InstructionKind::AssetMint => Instruction::AssetMint { asset: asset()?, to: to()?, amount: amount()? },
        InstructionKind::AssetBurn => Instruction::AssetBurn { asset: asset()?, from: from()?, amount: amount()? },
        InstructionKind::AssetFreezeHolder => {
            Instruction::AssetFreezeHolder { asset: asset()?, account: account()?, grade: fields.grade.map(grade) }
        }
        InstructionKind::Transfer => Instruction::Transfer(transfer(fields)?),
        InstructionKind::Split => {
            Instruction::Split { from: from()?, asset: asset()?, amount: amount()?, parts: parts(fields)? }
        }
        InstructionKind::Refund => Instruction::Refund {
            payment: PaymentId {
                transaction: parse::<TransactionId>("payment", &fields.payment)?,
                instruction: fields.payment_instruction.unwrap_or_default(),
            },
            amount: amount()?,
            sequence: needed("sequence", fields.sequence)?,
            reason: text("reason", &fields.reason)?,
        },
        InstructionKind::Require => Instruction::Require(requirement(fields)?),
        InstructionKind::RecordPut => Instruction::RecordPut {
            by: actor("by", needed("by", fields.by.as_deref())?)?,
            document: document("document", needed("document", fields.document.as_deref())?)?,
            topic: text("topic", &fields.topic)?,
            supersedes: fields.supersedes.as_deref().map(|hash| document("supersedes", hash)).transpose()?,
        },
        InstructionKind::RecordBatch => Instruction::RecordBatch {
            by: actor("by", needed("by", fields.by.as_deref())?)?,
            root: document("document", needed("document", fields.document.as_deref())?)?,
            count: whole("count", fields.count)?,
            topic: text("topic", &fields.topic)?,
        },
        InstructionKind::Delegate => {
            let codes = needed("approvals", fields.approvals.as_ref())?.iter().map(|code| code.parse());
            let codes = codes.collect::<Result<Vec<_>, _>>().map_err(|reason| invalid("approvals", reason))?;
            Instruction::Delegate {
                by: parse("by", &fields.by)?,
                approvals: List::try_from(codes).map_err(|reason| invalid("approvals", reason))?,
            }
        }
        InstructionKind::Propose => {
            let changes = needed("changes", fields.changes.as_ref())?.iter().map(Change::try_from);
            let changes = changes.collect::<Result<Vec<_>, _>>()?;
            Instruction::Propose {
                by: parse("by", &fields.by)?,
                changes: List::try_from(changes).map_err(|reason| invalid("changes", reason))?,
                reason: text("reason", &fields.reason)?,
            }
        }
        InstructionKind::Vote => Instruction::Vote {
            by: parse("by", &fields.by)?,
            proposal: ProposalNumber(whole("proposal", fields.proposal)?),
            approves: needed("approves", fields.approves)?,
        },
        InstructionKind::Stand => {
            let candidate = fields.candidate.as_ref().map(|candidate| candidate.read("candidate"));
            let candidate = candidate.transpose().map_err(|reason| invalid("candidate", reason))?;
            Instruction::Stand { by: parse("by", &fields.by)?, candidate }
        }
        InstructionKind::Ready => Instruction::Ready {
            by: parse("by", &fields.by)?,
            protocol: needed("protocol", fields.protocol)?,
            reveal: RevealAnchor {
                anchor: parse("reveal_anchor", &fields.reveal_anchor)?,
                links: needed("reveal_links", fields.reveal_links)?,
                epoch: Epoch::new(whole("reveal_epoch", fields.reveal_epoch)?),
            },
        },
        InstructionKind::Unjail => Instruction::Unjail { by: parse("by", &fields.by)? },
        InstructionKind::GiftCreate => Instruction::GiftCreate(Box::new(Gift {
            from: from()?,
            asset: asset()?,
            amount: amount()?,
            shares: fields.shares.unwrap_or(1),
            division: if fields.is_random == Some(true) { GiftDivision::Random } else { GiftDivision::Equal },
            key: parse("gift", &fields.gift)?,
            until: time_until()?,
            note: text("note", &fields.note)?,
        })),
        InstructionKind::GiftClaim => {
            let to = match &fields.to {
                Some(_) => Receiver::Account(to()?),
                None => Receiver::New { institution: parse("institution", &fields.institution)?, keys: keys(fields)? },
            };
            Instruction::GiftClaim { gift: parse("gift", &fields.gift)?, to }
        }
        InstructionKind::GiftReturn => Instruction::GiftReturn { gift: parse("gift", &fields.gift)? },
        InstructionKind::OfferCreate => Instruction::OfferCreate(Box::new(Offer {
            from: from()?,
            give: legs("give", &fields.give)?,
            want: legs("want", &fields.want)?,
            to: fields.to.is_some().then(to).transpose()?,
            is_divisible: fields.is_divisible.unwrap_or_default(),
            until: time_until()?,
            note: text("note", &fields.note)?,
        })),
        InstructionKind::OfferTake => Instruction::OfferTake {
            offer: offer(fields)?,
            by: parse("by", &fields.by)?,
            pay: fields.amount.map(|amount| Amount::new(amount.0)),
        },
        InstructionKind::OfferReturn => Instruction::OfferReturn { offer: offer(fields)? },
        InstructionKind::VoucherTerms => {
            let terms = needed("terms", fields.terms.as_ref())?
                .try_into()
                .map_err(|reason: String| invalid("terms", reason))?;
            Instruction::VoucherTerms { asset: asset()?, terms: Box::new(terms) }
        }
        InstructionKind::VoucherShow => Instruction::VoucherShow {
            from: from()?,
            asset: asset()?,
            amount: Amount::new(fields.amount.map_or(1, |amount| amount.0)),
            code: parse("code", &fields.code)?,
            until: time_until()?,
        },
        InstructionKind::VoucherAccept => Instruction::VoucherAccept {
            code: parse("code", &fields.code)?,
            by: parse("by", &fields.by)?,
            spend: amount()?,
            sale: text("sale", &fields.sale)?,
        },
        InstructionKind::AuctionCreate => Instruction::AuctionCreate(Box::new(Auction {
            from: from()?,
            lot: single("give", &fields.give)?,
            least: single("want", &fields.want)?,
            kind: auction_kind(fields)?,
            until: time_until()?,
            note: text("note", &fields.note)?,
        })),
        InstructionKind::AuctionBid => {
            Instruction::AuctionBid { auction: auction(fields)?, by: parse("by", &fields.by)?, amount: amount()? }
        }
        InstructionKind::AuctionSettle => Instruction::AuctionSettle { auction: auction(fields)? },
        InstructionKind::AuctionSeal => Instruction::AuctionSeal {
            auction: auction(fields)?,
            by: parse("by", &fields.by)?,
            seal: parse("seal", &fields.seal)?,
        },
        InstructionKind::AuctionReveal => {
            let salt = hash::parse_hex(needed("salt", fields.salt.as_deref())?);
            let salt = salt.ok_or_else(|| invalid("salt", "expected 64 hexadecimal digits"))?;
            let by = parse("by", &fields.by)?;
            Instruction::AuctionReveal { auction: auction(fields)?, by, amount: amount()?, salt }
        }
        InstructionKind::RequestCreate => {
            let times = fields.count.map(|times| u32::try_from(times.0).map_err(|reason| invalid("count", reason)));
            Instruction::RequestCreate(Box::new(PaymentRequest {
                to: to()?,
                asset: asset()?,
                amount: fields.amount.map(|amount| Amount::new(amount.0)),
                from: fields.from.is_some().then(from).transpose()?,
                times: times.transpose()?,
                until: time_until()?,
                reference: text("reference", &fields.reference)?,
                note: text("note", &fields.note)?,
            }))
        }
        InstructionKind::RequestPay => {
            Instruction::RequestPay { request: request(fields)?, by: parse("by", &fields.by)?, amount: amount()? }
        }
        InstructionKind::RequestCancel => Instruction::RequestCancel { request: request(fields)? },
        InstructionKind::VoucherReverse => Instruction::VoucherReverse { code: parse("code", &fields.code)? },
        InstructionKind::VoucherWithdraw => Instruction::VoucherWithdraw { code: parse("code", &fields.code)? },
        InstructionKind::Sponsor => {
            let accounts = u32::try_from(whole("count", fields.count)?).map_err(|reason| invalid("count", reason))?;
            Instruction::Sponsor { by: parse("by", &fields.by)?, accounts }
        }
        InstructionKind::Accuse => {
            let digits = needed("accusation", fields.accusation.as_deref())?;
            let bytes = hex::decode(digits).map_err(|reason| invalid("accusation", reason))?;
            let accusation = codec::decode(&bytes, TRANSACTION_BYTES_MAX);
            Instruction::Accuse(Box::new(accusation.map_err(|reason| invalid("accusation", reason))?))
        }
    })
}

fn offer(fields: &InstructionFields) -> Result<PaymentId, FieldError> {
    parse_id(needed("offer", fields.offer.as_deref())?).map_err(|reason| invalid("offer", reason))
}

fn auction(fields: &InstructionFields) -> Result<PaymentId, FieldError> {
    parse_id(needed("auction", fields.auction.as_deref())?).map_err(|reason| invalid("auction", reason))
}

fn request(fields: &InstructionFields) -> Result<PaymentId, FieldError> {
    parse_id(needed("request", fields.request.as_deref())?).map_err(|reason| invalid("request", reason))
}

/// Which auction it is shows in the fields: a deposit is for sealed bids, a price to start with falls.
fn auction_kind(fields: &InstructionFields) -> Result<AuctionKind, FieldError> {
    let step = || whole("step", fields.step).map(Amount::new);
    Ok(match (fields.deposit, fields.start) {
        (Some(deposit), _) => AuctionKind::Sealed {
            deposit: Amount::new(deposit.0),
            reveal_until: Timestamp::new(whole("reveal_until", fields.reveal_until)?),
            is_second_price: fields.is_second_price.unwrap_or_default(),
        },
        (None, Some(start)) => {
            AuctionKind::Dutch { start: Amount::new(start.0), drop: step()?, every: whole("every", fields.every)? }
        }
        (None, None) => AuctionKind::English { step: step()?, extension: fields.extension.unwrap_or_default().0 },
    })
}

fn single(field: &'static str, all: &Option<Vec<Leg>>) -> Result<offer::Leg, FieldError> {
    match &legs(field, all)?[..] {
        [leg] => Ok(*leg),
        _ => Err(invalid(field, "expected exactly one entry")),
    }
}

fn legs(field: &'static str, legs: &Option<Vec<Leg>>) -> Result<List<offer::Leg, { offer::LEGS_MAX }>, FieldError> {
    let read = |leg: &Leg| {
        let asset = leg.asset.parse().map_err(|reason| invalid(field, reason))?;
        Ok(offer::Leg { asset, amount: Amount::new(leg.amount.0) })
    };
    let legs = needed(field, legs.as_ref())?.iter().map(read).collect::<Result<Vec<_>, FieldError>>()?;
    List::try_from(legs).map_err(|reason| invalid(field, reason))
}

fn asset_create(fields: &InstructionFields) -> Result<Instruction, FieldError> {
    let freeze = if fields.can_freeze.unwrap_or_default() { Power::Now } else { Power::Never };
    needed("name", fields.name.as_ref())?;
    Ok(Instruction::AssetCreate {
        asset: parse("asset", &fields.asset)?,
        issuer: parse("issuer", &fields.issuer)?,
        kind: match needed("asset_kind", fields.asset_kind)? {
            AssetKind::Currency => asset::AssetKind::Currency,
            AssetKind::Points => asset::AssetKind::Points,
            AssetKind::Voucher => asset::AssetKind::Voucher,
        },
        decimals: needed("decimals", fields.decimals)?,
        name: text("name", &fields.name)?,
        supply_max: fields.supply_max.map(|max| Amount::new(max.0)),
        powers: Powers { freeze },
    })
}

fn transfer(fields: &InstructionFields) -> Result<Transfer, FieldError> {
    let order = match (&fields.run, &fields.order) {
        (None, None) => None,
        (run, id) => {
            needed("run", run.as_ref())?;
            needed("order", id.as_ref())?;
            Some(Order { run: text("run", run)?, id: text("order", id)? })
        }
    };
    Ok(Transfer {
        from: parse("from", &fields.from)?,
        to: parse("to", &fields.to)?,
        asset: parse("asset", &fields.asset)?,
        amount: transfer_amount(fields)?,
        order,
        end_to_end_id: fields
            .end_to_end_id
            .is_some()
            .then(|| text("end_to_end_id", &fields.end_to_end_id))
            .transpose()?,
        remittance: fields.remittance.is_some().then(|| text("remittance", &fields.remittance)).transpose()?,
        refundable_until: fields.refundable_until.map(|time| Timestamp::new(time.0)),
    })
}

fn transfer_amount(fields: &InstructionFields) -> Result<TransferAmount, FieldError> {
    match (fields.amount, fields.amount_min, fields.amount_max, fields.keep) {
        (None, None, None, Some(keep)) => Ok(TransferAmount::AllBut(Amount::new(keep.0))),
        (None, min @ Some(_), max, _) | (None, min, max @ Some(_), _) => Ok(TransferAmount::UpTo {
            min: Amount::new(whole("amount_min", min)?),
            max: Amount::new(whole("amount_max", max)?),
        }),
        (amount, ..) => Ok(TransferAmount::Exact(Amount::new(whole("amount", amount)?))),
    }
}

fn parts(fields: &InstructionFields) -> Result<List<types::SplitPart, { types::SPLIT_PARTS_MAX }>, FieldError> {
    let parts = needed("parts", fields.parts.as_ref())?;
    let read: Result<Vec<types::SplitPart>, FieldError> = parts.iter().map(split_part).collect();
    List::try_from(read?).map_err(|reason| invalid("parts", reason))
}

fn split_part(part: &SplitPart) -> Result<types::SplitPart, FieldError> {
    let share = match (part.amount, part.basis_points, part.rest) {
        (Some(amount), None, None | Some(false)) => Share::Exact(Amount::new(amount.0)),
        (None, Some(points), None | Some(false)) => Share::BasisPoints(points),
        (None, None, Some(true)) => Share::Rest,
        _ => return Err(invalid("parts", "each part needs exactly one of amount, basis_points and rest")),
    };
    let to = part.to.parse().map_err(|reason| invalid("parts", format!("{}: {reason}", part.to)))?;
    Ok(types::SplitPart { to, share })
}

fn requirement(fields: &InstructionFields) -> Result<Requirement, FieldError> {
    let account = || parse("account", &fields.account);
    let asset = || parse("asset", &fields.asset);
    let amount = || whole("amount", fields.amount).map(Amount::new);
    Ok(match needed("requirement", fields.requirement)? {
        RequirementKind::BalanceAtLeast => {
            Requirement::BalanceAtLeast { account: account()?, asset: asset()?, amount: amount()? }
        }
        RequirementKind::BalanceAtMost => {
            Requirement::BalanceAtMost { account: account()?, asset: asset()?, amount: amount()? }
        }
        RequirementKind::AccountActive => Requirement::AccountActive { account: account()? },
        RequirementKind::SupplyIs => Requirement::SupplyIs { asset: asset()?, amount: amount()? },
        RequirementKind::Time => Requirement::Time {
            from: Timestamp::new(whole("time_from", fields.time_from)?),
            until: Timestamp::new(whole("time_until", fields.time_until)?),
        },
    })
}

fn keys(fields: &InstructionFields) -> Result<KeySet, FieldError> {
    crate::keys::key_set(needed("keys", fields.keys.as_ref())?, fields.threshold.unwrap_or(1))
}

/// Reads an actor: an account, or an institution's code.
fn actor(field: &'static str, text: &str) -> Result<Actor, FieldError> {
    if text.contains('-') {
        return text.parse().map(Actor::Account).map_err(|reason| invalid(field, reason));
    }
    text.parse()
        .map(Actor::Institution)
        .map_err(|_| invalid(field, "expected an account id such as YZ17-87144583 or an institution code such as YZ"))
}

/// Reads a document's hash.
fn document(field: &'static str, text: &str) -> Result<DocumentHash, FieldError> {
    let hash = match text.split_once(':') {
        Some(("sha256", digits)) => syndic_types::hash::parse_hex(digits).map(DocumentHash::Sha256),
        Some(("blake3", digits)) => syndic_types::hash::parse_hex(digits).map(DocumentHash::Blake3),
        _ => None,
    };
    hash.ok_or_else(|| invalid(field, "expected sha256: or blake3: followed by 64 lower-case hexadecimal digits"))
}

const fn grade(grade: FreezeGrade) -> account::FreezeGrade {
    match grade {
        FreezeGrade::HoldNew => account::FreezeGrade::HoldNew,
        FreezeGrade::HoldAll => account::FreezeGrade::HoldAll,
    }
}

fn needed<T>(field: &'static str, value: Option<T>) -> Result<T, FieldError> {
    value.ok_or(FieldError::Missing { field })
}

fn whole(field: &'static str, value: Option<Whole>) -> Result<u64, FieldError> {
    Ok(needed(field, value)?.0)
}

fn parse<T: FromStr<Err: Display>>(field: &'static str, value: &Option<String>) -> Result<T, FieldError> {
    needed(field, value.as_ref())?.parse().map_err(|reason| invalid(field, reason))
}

fn text<const MAX: usize>(field: &'static str, value: &Option<String>) -> Result<Text<MAX>, FieldError> {
    Text::try_from(value.clone().unwrap_or_default()).map_err(|reason| invalid(field, reason))
}

fn invalid(field: &'static str, reason: impl Display) -> FieldError {
    FieldError::Invalid { field, reason: reason.to_string() }
}

/// Reads an actor: an account, or an institution's code.
///
/// # Errors
/// Anything else.
pub fn parse_actor(text: &str) -> Result<Actor, FieldError> {
    actor("author", text)
}

/// Reads a document's hash: `sha256:` or `blake3:` and 64 hexadecimal digits.
///
/// # Errors
/// Anything else.
pub fn parse_document(text: &str) -> Result<DocumentHash, FieldError> {
    document("document", text)
}

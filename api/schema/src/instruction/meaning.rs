//! Instructions in words, for the person who signs and for whoever reads a history.

use super::write::{actor_text, document_text};
use crate::families;
use crate::keys::keys_text;
use crate::offer::id_text;
use syndic_types::asset::AssetCode;
use syndic_types::auction::AuctionKind;
use syndic_types::evidence::{Accusation, Testimony};
use syndic_types::families::approvals;
use syndic_types::families::refusal::Money;
use syndic_types::gift::{GiftDivision, Receiver};
use syndic_types::governance::{Admission, Change};
use syndic_types::instruction::{Instruction, Requirement, Share, SplitPart, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::offer::Leg;
use syndic_types::vote::Subject;
use syndic_types::voucher::Worth;

/// An amount as people write it, such as `12.50 CZK`; in minor units if the asset's decimals are not known.
pub fn amount_text(amount: Amount, asset: AssetCode, decimals: Option<u8>) -> String {
    match decimals {
        Some(decimals) => format!("{} {asset}", amount.to_decimal(decimals)),
        None => format!("{amount} minor units of {asset}"),
    }
}

/// An instruction in words. `decimals_of` gives the decimals of an asset, where they are known.
pub fn meaning(instruction: &Instruction, decimals_of: &dyn Fn(AssetCode) -> Option<u8>) -> String {
    describe(instruction, &Money::new(decimals_of))
}

/// An instruction in words, where the asset in which it pays may be known too.
pub fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
    let amount_of = |amount: &Amount, asset: &AssetCode| money.of(*amount, *asset);
    match instruction {
        Instruction::AccountOpen { account, keys, label } if label.as_str().is_empty() => {
            format!("open account {account} for {}", keys_text(keys))
        }
        Instruction::AccountOpen { account, keys, label } => {
            format!("open account {account} \"{label}\" for {}", keys_text(keys))
        }
        Instruction::AccountSetKeys { account, keys } => {
            format!("set the keys of account {account} to {}", keys_text(keys))
        }
        Instruction::AccountFreeze { account, grade, reason } => {
            format!("freeze account {account} ({grade}){}", with(": ", reason.as_str()))
        }
        Instruction::AccountUnfreeze { account } => format!("unfreeze account {account}"),
        Instruction::AccountClose { account } => format!("close account {account}"),
        Instruction::AccountLabel { account, label } => format!("label account {account} \"{label}\""),
        Instruction::AssetCreate { asset, issuer, kind, decimals, name, supply_max, .. } => {
            let bound = supply_max.map(|max| format!(", at most {}", max.to_decimal(*decimals))).unwrap_or_default();
            format!("{issuer} creates the {kind} {asset} \"{name}\" with {decimals} decimals{bound}")
        }
        Instruction::AssetMint { asset, to, amount } => format!("mint {} to {to}", amount_of(amount, asset)),
        Instruction::AssetBurn { asset, from, amount } => format!("burn {} from {from}", amount_of(amount, asset)),
        Instruction::AssetFreezeHolder { asset, account, grade: Some(grade) } => {
            format!("freeze the {asset} of {account} ({grade})")
        }
        Instruction::AssetFreezeHolder { asset, account, grade: None } => format!("unfreeze the {asset} of {account}"),
        Instruction::Transfer(transfer) => transfer_meaning(transfer, money),
        Instruction::Split { from, asset, amount, parts } => {
            let parts: Vec<String> = parts.iter().map(|part| part_meaning(part, *asset, money)).collect();
            format!("{from} splits {} into {}", amount_of(amount, asset), parts.join(", "))
        }
        Instruction::Refund { payment, amount, sequence, reason } => format!(
            "refund {} of payment {payment} (refund {sequence}){}",
            money.paid(*amount),
            with(": ", reason.as_str())
        ),
        Instruction::Require(requirement) => requirement_meaning(requirement, money),
        Instruction::RecordPut { by, document, topic, supersedes } => format!(
            "{} records the document {}{}{}",
            actor_text(by),
            document_text(document),
            with(": ", topic.as_str()),
            supersedes.as_ref().map(|old| format!(" (replaces {})", document_text(old))).unwrap_or_default()
        ),
        Instruction::RecordBatch { by, root, count, topic } => format!(
            "{} records {count} documents under the root {}{}",
            actor_text(by),
            document_text(root),
            with(": ", topic.as_str())
        ),
        Instruction::Delegate { by, approvals } if approvals.is_empty() => {
            format!("{by} delegates its stake to no candidate from the next epoch")
        }
        Instruction::Delegate { by, approvals } => {
            let codes: Vec<String> = approvals.iter().map(ToString::to_string).collect();
            format!("{by} delegates its stake to {} from the next epoch", codes.join(", "))
        }
        Instruction::Propose { by, changes, reason } => {
            let changes: Vec<String> = changes.iter().map(change_meaning).collect();
            format!("{by} proposes to {}{}", changes.join(", and to "), with(": ", reason.as_str()))
        }
        Instruction::Vote { by, proposal, approves: true } => format!("{by} approves proposal {proposal}"),
        Instruction::Vote { by, proposal, approves: false } => format!("{by} votes against proposal {proposal}"),
        Instruction::Stand { by, candidate: Some(candidate) } => {
            format!("{by} registers as a candidate with the vote key {}", candidate.vote_key)
        }
        Instruction::Stand { by, candidate: None } => format!("{by} withdraws its candidacy"),
        Instruction::Ready { by, protocol, reveal } => {
            let declines = if reveal.declines_to_lead() { ", and declines its leader slots" } else { "" };
            format!("{by}'s node is ready for the next epoch, with protocol {protocol}{declines}")
        }
        Instruction::Unjail { by } => format!("{by} unjails its validator"),
        Instruction::Accuse(accusation) => accusation_meaning(accusation),
        Instruction::GiftCreate(gift) => {
            let among = match (gift.shares, gift.division) {
                (1, _) => "to the holder of the link".to_owned(),
                (shares, GiftDivision::Equal) => format!("to the first {shares} holders of the link, in equal shares"),
                (shares, GiftDivision::Random) => {
                    format!("to the first {shares} holders of the link, in random shares")
                }
            };
            let until = crate::time_text::utc(gift.until);
            let note = with(": ", gift.note.as_str());
            format!("{} gives {} {among}, until {until}{note}", gift.from, amount_of(&gift.amount, &gift.asset))
        }
        Instruction::GiftClaim { gift, to: to @ Receiver::Account(_) } => {
            format!("claim a share of gift {gift} into {}", to.account())
        }
        Instruction::GiftClaim { gift, to: to @ Receiver::New { keys, .. } } => {
            format!("claim a share of gift {gift} into the new account {} for {}", to.account(), keys_text(keys))
        }
        Instruction::GiftReturn { gift } => format!("return the unclaimed rest of gift {gift}"),
        Instruction::OfferCreate(offer) => {
            let legs = |legs: &[Leg]| {
                let all: Vec<String> = legs.iter().map(|leg| amount_of(&leg.amount, &leg.asset)).collect();
                all.join(" and ")
            };
            let parts = if offer.is_divisible { ", divisible" } else { "" };
            let to = offer.to.map_or_else(|| "anybody for".to_owned(), |to| format!("{to} for"));
            let until = crate::time_text::utc(offer.until);
            format!("{} offers {} to {to} {}{parts}, until {until}", offer.from, legs(&offer.give), legs(&offer.want))
        }
        Instruction::OfferTake { offer, by, pay: None } => format!("{by} takes offer {}", id_text(offer)),
        Instruction::OfferTake { offer, by, pay: Some(pay) } => {
            format!("{by} pays up to {} for part of offer {offer}", money.paid(*pay))
        }
        Instruction::OfferReturn { offer } => format!("return the untaken rest of offer {}", id_text(offer)),
        Instruction::VoucherTerms { asset, terms } => {
            let worth = match terms.worth {
                Worth::Face(face) => amount_of(&face, &terms.currency),
                Worth::Share { basis_points, most } => format!(
                    "{}% of a purchase, at most {}",
                    Amount::new(u64::from(basis_points)).to_decimal(2),
                    amount_of(&most, &terms.currency)
                ),
                Worth::Balance => format!("its stored balance in {}", terms.currency),
            };
            let (count, until) = (terms.redeemers.len(), crate::time_text::utc(terms.until));
            format!("each {asset} is worth {worth} at {count} merchant(s) until {until}, paid by {}", terms.fund)
        }
        Instruction::AuctionCreate(auction) => {
            let amount = |leg: &Leg| amount_of(&leg.amount, &leg.asset);
            let until = crate::time_text::utc(auction.until);
            let (lot, least) = (amount(&auction.lot), amount(&auction.least));
            let how = match auction.kind {
                AuctionKind::English { .. } => {
                    format!("the highest bidder until {until}, with a reserve price of {least}")
                }
                AuctionKind::Dutch { start, .. } => {
                    let start = amount_of(&start, &auction.least.asset);
                    format!("the first bidder, at a price that falls from {start} to {least}, until {until}")
                }
                AuctionKind::Sealed { .. } => {
                    format!("the highest sealed bid until {until}, with a reserve price of {least}")
                }
            };
            format!("{} sells {lot} to {how}", auction.from)
        }
        Instruction::AuctionBid { auction, by, amount } => {
            format!("{by} bids {} in auction {auction}", money.paid(*amount))
        }
        Instruction::AuctionSeal { auction, by, .. } => {
            format!("{by} places a sealed bid in auction {}", id_text(auction))
        }
        Instruction::AuctionReveal { auction, by, amount, .. } => {
            format!("{by} reveals a bid of {} in auction {auction}", money.paid(*amount))
        }
        Instruction::RequestCreate(request) => {
            let amount = match &request.amount {
                Some(amount) => amount_of(amount, &request.asset),
                None => format!("any amount of {}", request.asset),
            };
            let from = request.from.map(|from| format!(" from {from}")).unwrap_or_default();
            format!("{} requests {amount}{from}{}", request.to, with(": ", request.note.as_str()))
        }
        Instruction::RequestPay { request, by, amount } => {
            format!("{by} pays {} for request {request}", money.paid(*amount))
        }
        Instruction::RequestCancel { request } => format!("cancel request {}", id_text(request)),
        Instruction::AuctionSettle { auction } => format!("settle auction {}", id_text(auction)),
        Instruction::VoucherShow { from, asset, .. } => format!("{from} presents a {asset} voucher"),
        Instruction::VoucherAccept { by, sale, .. } => {
            format!("{by} accepts a voucher{}", with(" for sale ", sale.as_str()))
        }
        Instruction::VoucherReverse { .. } => "reverse the redemption of a voucher".to_owned(),
        Instruction::VoucherWithdraw { .. } => "withdraw a presented voucher".to_owned(),
        Instruction::Sponsor { by, accounts } => format!("{by} sponsors {accounts} new account(s) for gift recipients"),
        Instruction::Approvals(own) => {
            families::describe(instruction, money).unwrap_or_default() + &requested(own, money)
        }
        _ => families::describe(instruction, money).unwrap_or_default(),
    }
}

/// The instructions that an approval request would execute, so that a signer sees them.
fn requested(instruction: &approvals::Instruction, money: &Money<'_>) -> String {
    let (approvals::Instruction::Submit { terms, .. } | approvals::Instruction::Approve { terms, .. }) = instruction
    else {
        return String::new();
    };
    let Some(all) = terms.decoded() else { return ": malformed instructions".to_owned() };
    let numbered = (1..).zip(&all).map(|(number, each): (u32, _)| format!("({number}) {}", describe(each, money)));
    format!(": {}", numbered.collect::<Vec<_>>().join("; "))
}

/// A change of the consortium in words, such as `admit YZ`.
pub fn change_meaning(change: &Change) -> String {
    match change {
        Change::Admit(admission) => {
            let Admission { institution, name, operator, node_key, candidate, stake } = &**admission;
            let node = match (node_key, candidate) {
                (None, _) => "no node".to_owned(),
                (Some(key), None) => format!("observer node {key}"),
                (Some(key), Some(candidate)) => format!("node {key}, vote key {}", candidate.vote_key),
            };
            format!("admit {institution} \"{name}\" with stake {stake}, {node}, governed by {}", keys_text(operator))
        }
        Change::Suspend { institution } => format!("suspend {institution}"),
        Change::Reinstate { institution } => format!("reinstate {institution}"),
        Change::Remove { institution } => format!("remove {institution} permanently"),
        Change::SetStake { institution, stake } => format!("set the stake of {institution} to {stake}"),
        Change::SetNodeKey { institution, node_key: Some(key) } => {
            format!("set the node key of {institution} to {key}")
        }
        Change::SetNodeKey { institution, node_key: None } => format!("remove the node key of {institution}"),
        Change::SetOperatorKeys { institution, operator } => {
            format!("set the operator keys of {institution} to {}", keys_text(operator))
        }
        Change::SetParameters(_) => "set the parameters".to_owned(),
        Change::UpdateParameters { from, to } => {
            let mut changes = Vec::new();
            from.updated(from, to, |name, old, new| changes.push(format!("{name} from {old} to {new}")));
            if changes.is_empty() { "change no parameter".to_owned() } else { format!("set {}", changes.join(", ")) }
        }
        Change::ReserveAssetCode { asset, issuer: Some(issuer) } => {
            format!("reserve the asset code {asset} for {issuer}")
        }
        Change::ReserveAssetCode { asset, issuer: None } => format!("lift the reservation of the asset code {asset}"),
        Change::Succeed { institution, successor } => {
            format!("let {successor} administer the accounts and assets of the removed {institution}")
        }
        Change::AssignBankCode { code, institution } => format!("assign the bank code {code} to {institution}"),
        Change::SetKeyWindow { days } => format!("remember dated keys through {days} days after their date"),
    }
}

/// What evidence shows, for people.
fn accusation_meaning(accusation: &Accusation) -> String {
    let Accusation { accused, view, first, second, .. } = accusation;
    let said = |testimony: &Testimony| match testimony {
        Testimony::Proposal { block, .. } => format!("proposed block {}", block.digest().short()),
        Testimony::Vote { subject: Subject::Notarize(digest), .. } => format!("notarized block {}", digest.short()),
        Testimony::Vote { subject: Subject::Nullify, .. } => "nullified the view".to_owned(),
        Testimony::Vote { subject: Subject::Finalize(digest), .. } => format!("finalized block {}", digest.short()),
    };
    format!("{accused}'s validator equivocated in view {view}: it {} and {}", said(first), said(second))
}

fn transfer_meaning(transfer: &Transfer, money: &Money<'_>) -> String {
    let asset = transfer.asset;
    let amount = match transfer.amount {
        TransferAmount::Exact(amount) => money.of(amount, asset),
        TransferAmount::UpTo { min, max } => {
            format!("between {} and {}", money.of(min, asset), money.of(max, asset))
        }
        TransferAmount::AllBut(keep) if keep.is_zero() => format!("all {asset}"),
        TransferAmount::AllBut(keep) => format!("all {asset} but {}", money.of(keep, asset)),
    };
    let order = transfer.order.as_ref().map(|order| format!(", order {} of run {}", order.id, order.run));
    let end_to_end = transfer.end_to_end_id.as_ref().map(|id| format!(", end-to-end id {id}"));
    let remittance = transfer.remittance.as_ref().map(|text| format!(": {text}"));
    format!(
        "{} pays {amount} to {}{}{}{}",
        transfer.from,
        transfer.to,
        order.unwrap_or_default(),
        end_to_end.unwrap_or_default(),
        remittance.unwrap_or_default()
    )
}

fn part_meaning(part: &SplitPart, asset: AssetCode, money: &Money<'_>) -> String {
    match part.share {
        Share::Exact(amount) => format!("{} to {}", money.of(amount, asset), part.to),
        Share::BasisPoints(points) => format!("{}% to {}", Amount::new(u64::from(points)).to_decimal(2), part.to),
        Share::Rest => format!("the rest to {}", part.to),
    }
}

fn requirement_meaning(requirement: &Requirement, money: &Money<'_>) -> String {
    let amount_of = |amount: &Amount, asset: &AssetCode| money.of(*amount, *asset);
    match requirement {
        Requirement::BalanceAtLeast { account, asset, amount } => {
            format!("only if {account} has at least {} available", amount_of(amount, asset))
        }
        Requirement::BalanceAtMost { account, asset, amount } => {
            format!("only if {account} has at most {} available", amount_of(amount, asset))
        }
        Requirement::AccountActive { account } => format!("only if {account} is open and not frozen"),
        Requirement::SupplyIs { asset, amount } => {
            format!("only if the supply is exactly {}", amount_of(amount, asset))
        }
        Requirement::Time { from, until } => {
            let (from, until) = (crate::time_text::utc(*from), crate::time_text::utc(*until));
            format!("only from {from} until {until}")
        }
    }
}

/// Every key: who signs or votes for a set has to see whom it gives the power.
fn with(before: &str, text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("{before}{text}") }
}

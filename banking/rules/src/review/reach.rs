//! Instructions that cannot reach an account on another ledger.

use super::{Findings, Plan, Subject};
use crate::direct::directory;
use crate::findings::{self, Draft};
use crate::reach::Resolver;
use crate::source::{Result, Source};
use std::collections::BTreeSet;
use syndic_api_schema::location::PayeeRoute;
use syndic_api_schema::payment_details::PaymentDetails;
use syndic_types::account::AccountId;
use syndic_types::families::directory::BooksKind;
use syndic_types::families::{hold, mandate, payment_return, standing_order};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::parties::NamesParties;

pub(super) async fn check(source: &dyn Source, plan: &Plan, findings: &mut Findings) -> Result<()> {
    if plan.instructions.is_empty() {
        return Ok(());
    }
    check_mandates(source, &plan.instructions, findings).await?;
    if source.gateway().await?.is_none() {
        return check_shared(source, &plan.instructions, findings).await;
    }
    // A private ledger's node judges an unsigned transaction by the same rules as a signed one.
    if let Some(reason) = source.admission_refusal(&plan.instructions, &plan.signers).await? {
        let draft = findings::not_admitted(
            reason,
            plan.instructions.iter().any(is_limited),
            plan.instructions.iter().any(is_grant),
        );
        findings.add(Subject::Transaction, draft);
    }
    Ok(())
}

/// A mandate is on its payer's ledger, so that another ledger would say that it does not exist.
async fn check_mandates(source: &dyn Source, instructions: &[Instruction], findings: &mut Findings) -> Result<()> {
    for (index, instruction) in instructions.iter().enumerate() {
        let Instruction::Mandate(inner) = instruction else { continue };
        let mandate::Instruction::Mandate(id, _) = &**inner else { continue };
        if is_grant(instruction) {
            continue;
        }
        let is_elsewhere = match source.gateway().await? {
            Some(gateway) => gateway.is_proxy(id.payer),
            None => {
                let directory = directory(source).await?;
                let profile = directory.get(id.payer.institution);
                profile.is_some_and(|profile| profile.books == BooksKind::PrivateLedger)
                    && source.is_in_books(id.payer).await?
            }
        };
        if is_elsewhere {
            findings.add(Subject::Instruction(index), findings::mandate_at_payers_bank(id.payer));
        }
    }
    Ok(())
}

async fn check_shared(source: &dyn Source, instructions: &[Instruction], findings: &mut Findings) -> Result<()> {
    let opened: BTreeSet<AccountId> = instructions.iter().filter_map(opened_by).collect();
    let mut resolver = None;
    for (index, instruction) in instructions.iter().enumerate() {
        let mut accounts = remote_candidates(instruction);
        accounts.retain(|account| !opened.contains(account));
        for account in accounts {
            let resolver = match &mut resolver {
                Some(resolver) => resolver,
                empty => empty.insert(Resolver::shared(directory(source).await?)),
            };
            if !resolver.is_in_books(source, account).await? {
                continue;
            }
            let draft = match instruction {
                Instruction::Transfer(transfer) => {
                    let location = resolver.locate(source, account, transfer.asset).await?;
                    match (location.route, location.finding) {
                        (PayeeRoute::Unreachable, Some(finding)) => Draft(finding),
                        _ => findings::payee_needs_deposit(account),
                    }
                }
                _ => findings::account_out_of_reach(account, is_grant(instruction)),
            };
            findings.add(Subject::Instruction(index), draft);
        }
    }
    Ok(())
}

fn opened_by(instruction: &Instruction) -> Option<AccountId> {
    if let Instruction::AccountOpen { account, .. } = instruction { Some(*account) } else { None }
}

/// The accounts that must be on this ledger for an instruction to work, although a user may expect otherwise.
fn remote_candidates(instruction: &Instruction) -> BTreeSet<AccountId> {
    let account_of = |actor| if let Actor::Account(account) = actor { Some(account) } else { None };
    match instruction {
        Instruction::Transfer(transfer) => BTreeSet::from([transfer.to]),
        _ if is_limited(instruction) => instruction.named_parties().into_iter().filter_map(account_of).collect(),
        _ => BTreeSet::new(),
    }
}

fn is_grant(instruction: &Instruction) -> bool {
    matches!(instruction, Instruction::Mandate(_)) && is_limited(instruction)
}

/// Whether some kind of ledger cannot do this with an account on another.
fn is_limited(instruction: &Instruction) -> bool {
    match instruction {
        Instruction::Hold(inner) => matches!(inner.action, hold::Action::Reserve { .. }),
        Instruction::Mandate(inner) => matches!(**inner, mandate::Instruction::Mandate(_, mandate::Action::Grant(..))),
        Instruction::PaymentReturn(inner) => inner.action == payment_return::Action::Recall,
        Instruction::Sealed(_) => PaymentDetails::of_instruction(instruction).is_none(),
        Instruction::StandingOrder(inner) => matches!(inner.action, standing_order::Action::Create(_)),
        Instruction::Agreement(_)
        | Instruction::AuctionCreate(_)
        | Instruction::Contract(_)
        | Instruction::Fx(_)
        | Instruction::Notice(_)
        | Instruction::OfferCreate(_)
        | Instruction::PaymentOrder(_)
        | Instruction::RequestCreate(_)
        | Instruction::Split { .. }
        | Instruction::VoucherTerms { .. } => true,
        _ => false,
    }
}

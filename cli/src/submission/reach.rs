//! Refuses, before signing, an instruction that cannot reach an account on another ledger.

use std::collections::BTreeSet;
use syndic_back_office::failure::Failure;
use syndic_client::api::location::{AccountLocation, LOCATION};
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::api::prepare::PrepareRequest;
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::routes::path;
use syndic_client::client::{Client, ClientError};
use syndic_types::account::AccountId;
use syndic_types::families::{hold, mandate, payment_return, standing_order};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::parties::NamesParties;
use syndic_types::signature::PublicKey;

const HINT: &str = "use an account on this ledger, or pay with `syndic transfer`, `syndic pay-file` or a payment request that names no payer";

const MANDATE_HINT: &str = "between ledgers, only a payer on a private ledger can grant a mandate, at its own bank's node, and \
    never to a creditor in a core banking system; otherwise pay each bill with `syndic transfer`";

fn hint(instructions: &[Instruction]) -> String {
    let is_grant = instructions.iter().any(|each| matches!(each, Instruction::Mandate(_)) && is_limited(each));
    format!("nothing was signed; {}", if is_grant { MANDATE_HINT } else { HINT })
}

/// Whether some kind of ledger cannot do this with an account on another.
fn is_limited(instruction: &Instruction) -> bool {
    match instruction {
        Instruction::Hold(own) => matches!(own.action, hold::Action::Reserve { .. }),
        Instruction::Mandate(own) => matches!(**own, mandate::Instruction::Mandate(_, mandate::Action::Grant(..))),
        Instruction::PaymentReturn(own) => own.action == payment_return::Action::Recall,
        Instruction::Sealed(_) => PaymentDetails::of_instruction(instruction).is_none(),
        Instruction::StandingOrder(own) => matches!(own.action, standing_order::Action::Create(_)),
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

pub(super) async fn check(client: &Client, instructions: &[Instruction], signers: &[PublicKey]) -> Result<(), Failure> {
    let mut accounts = BTreeSet::new();
    for actor in instructions.iter().filter(|each| is_limited(each)).flat_map(NamesParties::named_parties) {
        if let Actor::Account(account) = actor {
            accounts.insert(account);
        }
    }
    for instruction in instructions {
        if let Instruction::AccountOpen { account, .. } = instruction {
            accounts.remove(account);
        }
    }
    if accounts.is_empty() {
        return Ok(());
    }
    match client.gateway().await? {
        Some(gateway) if accounts.iter().any(|own| gateway.is_proxy(*own)) => {
            ask_node(client, instructions, signers).await
        }
        Some(_) => Ok(()),
        None => check_shared(client, instructions, accounts).await,
    }
}

/// A private ledger's node judges an unsigned transaction by the same rules as a signed one.
async fn ask_node(client: &Client, instructions: &[Instruction], signers: &[PublicKey]) -> Result<(), Failure> {
    let request = PrepareRequest {
        instructions: instructions.iter().map(Into::into).collect(),
        signers: signers.iter().map(ToString::to_string).collect(),
        valid_for_seconds: None,
        valid_until: None,
        reference: None,
    };
    match client.prepare(&request).await {
        Err(ClientError::Problem(problem)) if problem.code == ProblemKind::Malformed && problem.instance.is_some() => {
            Err(Failure::from(ClientError::Problem(problem)).hint(hint(instructions)))
        }
        // A credential that only reads may write a transaction file. The node checks again when it is submitted.
        Err(ClientError::Problem(problem)) if problem.status < 500 => Ok(()),
        answer => Ok(answer.map(drop)?),
    }
}

async fn check_shared(
    client: &Client,
    instructions: &[Instruction],
    accounts: BTreeSet<AccountId>,
) -> Result<(), Failure> {
    let directory = client.directory().await?;
    for account in accounts.into_iter().filter(|own| directory.has_gateway(own.institution)) {
        let location: AccountLocation = client.fetch(&path(LOCATION, &account.to_string()), &()).await?;
        if location.is_in_books {
            let error = format!(
                "there is no account {account} on this ledger, and this command cannot reach its bank's own books"
            );
            return Err(Failure::usage(error).code("no_account").hint(hint(instructions)));
        }
    }
    Ok(())
}

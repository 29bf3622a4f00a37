//! The check of an approval request: one of its payments may have been made under another key since it was submitted.

use super::earlier::{Earlier, Money, Question};
use super::spelling::{fold, reference};
use super::{incomplete, refusal};
use crate::context::AssetBook;
use crate::submission::approving;
use crate::terminal::failure::Failure;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::time::Duration;
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::families::{mandate, standing_order};
use syndic_types::instruction::{Actor, Instruction, PaymentId};

/// Stops the approval of an account's request if one of its payments or collections was made meanwhile. `files` are the
/// instructions that prepared the stored files which it releases.
pub(crate) async fn check(
    client: &Client,
    assets: &AssetBook,
    (owner, request): (AccountId, &str),
    instructions: &[Instruction],
    files: &[PaymentId],
) -> Result<(), Failure> {
    for question in questions(owner, instructions) {
        compare(client, assets, &question, (owner, request), files).await?;
    }
    Ok(())
}

/// The earlier payments that instructions may repeat: the owner's own, and those that it collected.
pub(super) fn questions(owner: AccountId, instructions: &[Instruction]) -> Vec<Question<'static>> {
    let pays = |each: &Instruction| match each {
        Instruction::StandingOrder(own) => matches!(own.action, standing_order::Action::Create(_)),
        Instruction::Transfer(_)
        | Instruction::Split { .. }
        | Instruction::Fx(_)
        | Instruction::Hold(_)
        | Instruction::Payout(_)
        | Instruction::PaymentOrder(_) => true,
        _ => false,
    };
    let credited = |each: &Instruction| {
        let Instruction::Mandate(own) = each else { return None };
        let own: &mandate::Instruction = own;
        let mandate::Instruction::Mandate(_, mandate::Action::Collect(collect)) = own else { return None };
        Some((collect.payee, owner))
    };
    let credited: BTreeMap<AccountId, AccountId> = instructions.iter().filter_map(credited).collect();
    let wanted = [instructions.iter().any(pays).then(BTreeMap::new), Some(credited).filter(|all| !all.is_empty())];
    let question = |credited| Question { accounts: BTreeSet::from([owner]), credited, run: None };
    wanted.into_iter().flatten().map(question).collect()
}

async fn compare(
    client: &Client,
    assets: &AssetBook,
    question: &Question<'_>,
    (payer, request): (AccountId, &str),
    files: &[PaymentId],
) -> Result<(), Failure> {
    let is_own = |each: &Earlier| {
        let is_file =
            |file: &PaymentId| file.transaction == each.transaction && Some(file.instruction) == each.instruction;
        each.approval.as_deref() == Some(request) || (each.is_stored() && files.iter().any(is_file))
    };
    let mut history = question.read(client, &|each: &Earlier| each.time.is_some() || is_own(each)).await?;
    if let Some(own) = history.payments.iter().find(|each| is_own(each)) {
        // Payments before the request were compared when it was submitted.
        let submitted = client.transaction(own.transaction, None, Duration::ZERO).await?.time.map_or(0, |time| time.0);
        history.payments.retain(|each| each.time.is_none_or(|time| time.get() >= submitted));
    }
    while let Some((own, paid)) = first_repeat(&history.payments) {
        let finding = format!("{} looks like {}", own.text(assets), paid.text(assets));
        let payments = paid.payment().into_iter().collect();
        if history.take_returned(client, payments).await.is_empty() {
            let reject = approving::command_for("reject", Actor::Account(payer), request);
            let hint = format!(
                "if it is the same payment, end the request with `{reject} --key FILE`; add --allow-similar only if it is \
                 an additional one"
            );
            return Err(refusal(&finding, &hint));
        }
    }
    history.gap.as_deref().map_or(Ok(()), |gap| Err(incomplete(gap)))
}

/// The end-to-end id and the order id of a payment, each with its money. The parts of splits have neither, and share
/// the empty name.
fn names(payment: &Earlier) -> impl Iterator<Item = (Money, String)> {
    let names = [
        payment.end_to_end_id.as_deref().and_then(reference),
        payment.id.as_deref().map(fold),
        payment.is_split.then(String::new),
    ];
    let money = payment.money();
    names.into_iter().flatten().map(move |name| (money, name))
}

/// A pending payment, and a paid one with the same money and name. Two different remittance texts tell payments apart
/// that share only an order id.
pub(super) fn first_repeat(payments: &[Earlier]) -> Option<(&Earlier, &Earlier)> {
    let mut paid: HashMap<(Money, String), Vec<&Earlier>> = HashMap::new();
    for payment in payments.iter().filter(|each| each.time.is_some()) {
        for name in names(payment) {
            paid.entry(name).or_default().push(payment);
        }
    }
    for own in payments.iter().filter(|each| each.time.is_none()) {
        for name in names(own) {
            let is_reference = |each: &Earlier| each.end_to_end_id.as_deref().map(fold).as_ref() == Some(&name.1);
            let found = paid.get(&name).into_iter().flatten().copied().find(|other| {
                is_reference(own)
                    || is_reference(other)
                    || own.remittance.zip(other.remittance).is_none_or(|(one, two)| one == two)
            });
            if let Some(other) = found {
                return Some((own, other));
            }
        }
    }
    None
}

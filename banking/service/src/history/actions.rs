//! What a transaction's instructions mean for one account. They show no more than that account may read.

use crate::access::caller::Scope;
use syndic_api_schema::event::AccountAction;
use syndic_api_schema::instruction::{InstructionFields, summary};
use syndic_api_schema::lookup::Lookup;
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::receipt::{Outcome, Posting, Receipt};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::Transaction;

pub fn of(account: AccountId, content: &Transaction, receipt: &Receipt, state: Lookup<'_>) -> Vec<AccountAction> {
    let postings: &[Posting] = match &receipt.outcome {
        Outcome::Applied { postings } => postings,
        Outcome::Refused(_) => &[],
    };
    let seen = Scope::of_accounts([account]).sees_instructions(content, postings);
    let mut actions = Vec::new();
    for ((place, instruction), is_seen) in (0u8..).zip(&content.instructions).zip(seen) {
        if matches!(instruction, Instruction::Idempotency(_)) {
            continue;
        }
        let mut action = named(instruction, PaymentId { transaction: receipt.transaction, instruction: place }, state);
        // An instruction about a request need not name the request's payee.
        if is_seen || (action.request.is_some() && action.payee == Some(AccountText(account))) {
            action.description = Some(summary(instruction, state));
            actions.push(action);
        }
    }
    actions
}

/// The families share the names of their JSON fields, so this also covers a family that is added later.
fn named(instruction: &Instruction, id: PaymentId, state: Lookup<'_>) -> AccountAction {
    let fields = serde_json::to_value(InstructionFields::from(instruction)).unwrap_or_default();
    let text = |names: &[&str]| names.iter().find_map(|name| fields.get(*name)?.as_str().map(str::to_owned));
    let party = |names: &[&str]| text(names)?.parse::<AccountId>().ok().map(AccountText);
    let mut action = AccountAction::default();
    action.kind = text(&["kind"]).unwrap_or_default();
    action.reference = text(&["reference", "end_to_end_id"]);
    action.payer = party(&["payer", "from"]);
    action.payee = party(&["creditor", "payee", "to"]);
    let request = match instruction {
        Instruction::RequestCreate(_) => Some(id),
        Instruction::RequestPay { request, .. } | Instruction::RequestCancel { request } => Some(*request),
        _ => text(&["request"]).and_then(|request| request.parse::<PaymentId>().ok()),
    };
    if let Some(request) = request {
        action.request = Some(request.to_string());
        action.payer = party(&["by", "from"]);
        if let Some(StateValue::Request(stored)) = state.0(&StateKey::Request(request)) {
            action.payee = Some(AccountText(stored.request.to));
            action.reference = Some(stored.request.reference.to_string()).filter(|reference| !reference.is_empty());
        }
    }
    action
}

//! Why the transaction that nodes send for a state entry is refused now.

use super::ledger_view::LedgerView;
use crate::Service;
use crate::access::caller::Scope;
use crate::failure::{Failure, unreadable};
use syndic_api_schema::families::approvals::Obstacle;
use syndic_api_schema::instruction::explain;
use syndic_api_schema::lookup::Lookup;
use syndic_node_core::process::clock;
use syndic_types::codec::{List, Version};
use syndic_types::receipt::Outcome;
use syndic_types::state::StateKey;
use syndic_types::transaction::{IdentifiedTransaction, SignedTransaction, Transaction};

/// The refusal of a dry run, without the values that are outside the scope; none if nothing is due or it would be applied.
pub(crate) fn obstacle(
    service: &Service,
    view: &LedgerView<'_>,
    scope: &Scope,
    key: StateKey,
) -> Result<Option<Obstacle>, Failure> {
    let Some(due) = view.snapshot.get(&key)?.and_then(|value| syndic_ledger::reservation(&key, &value)) else {
        return Ok(None);
    };
    let now = clock::now().max(due.until);
    let instructions: Vec<_> = std::iter::once(due.release).chain(due.followed_by).collect();
    let content = Transaction {
        version: Version,
        chain: service.shared.chain,
        valid_until: now,
        reference: [0; 16],
        signers: List::new(),
        instructions: List::try_from(instructions).unwrap_or_default(),
    };
    let transaction =
        IdentifiedTransaction { id: content.id(), signed: SignedTransaction { content, signatures: List::new() } };
    let moment = service.shared.epoch().moment(now);
    let Outcome::Refused(refusal) = syndic_ledger::dry_run(view, moment, &transaction).map_err(unreadable)? else {
        return Ok(None);
    };
    let refused = transaction.signed.content.instructions.get(usize::from(refusal.instruction));
    let message = match scope.instead_of(&refusal.reason) {
        Some(instead) => instead.to_owned(),
        None => explain(&refusal.reason, refused, Lookup(&|key| view.snapshot.get(key).ok().flatten())),
    };
    Ok(Some(Obstacle { code: refusal.reason.code().to_owned(), instruction: refusal.instruction, message }))
}

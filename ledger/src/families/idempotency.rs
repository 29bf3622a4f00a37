//! Idempotency keys: at most one applied transaction for each key of an owner, for `order_retention`.
//!
//! A transaction that is refused claims nothing, so it can be corrected and sent again with the same key. From protocol 4
//! on, a key keeps the digest of its instructions' details, so a repeat may take another route or limit.

mod history;

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::{List, Version};
use syndic_types::families::idempotency::{Instruction, Key, Refusal, State};
use syndic_types::families::{approvals, fx};
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::Instruction as AnyInstruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};
use syndic_types::used_keys;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, keys_serve_once)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::Spending
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let Instruction::Claim { by, key } = instruction;
        signers.actor(*by)?;
        // Here, so that a repeat is recognised before any instruction can be refused for what the first one did.
        let conflict = conflict(signers.overlay, Key::of(*by, key), signers.instructions, signers.now)?;
        if conflict.is_some() && signers.has_signed(*by) {
            // It also comes before the faults of earlier instructions, which the first transaction may have caused.
            signers.missing = None;
        }
        conflict.map_or(Ok(()), |refusal| signers.refuse(RefusalReason::Idempotency(refusal)))
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let Instruction::Claim { by, key } = instruction;
        let (is_empty, key, now) = (key.as_str().is_empty(), Key::of(*by, key), execution.now);
        // Only an earlier instruction of this transaction can have claimed it by now.
        if is_empty || conflict(execution.overlay, key, execution.instructions, now)?.is_some() {
            return Err(RefusalReason::Idempotency(Refusal::Malformed).into());
        }
        let instructions = if execution.config.idempotency_keys_compare_details {
            details_digest(execution.instructions)
        } else {
            hash::hash_of(Context::Instructions, &execution.instructions)
        };
        let until = now.saturating_add(execution.parameters.order_retention);
        let state = State { version: Version, transaction: execution.transaction, instructions, until };
        let (in_tree, value) = (StateKey::Idempotency(key), Some(StateValue::Idempotency(Box::new(state))));
        if execution.config.used_keys_are_outside_tree {
            // An expired claim of protocol 3 goes, so that a key has one entry at most.
            execution.overlay.remove(in_tree)?;
            return Ok(execution.overlay.set(used_keys::claimed(key), value)?);
        }
        execution.overlay.set(in_tree, value)?;
        Ok(expiry::note(execution.overlay, until, EndingKey::Entry(in_tree))?)
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        Ok(matches!(key, StateKey::Idempotency(_))
            && stored(overlay, key)?.is_some_and(|state| is_over(state.until, now)))
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

/// Why a key can't be claimed for some instructions, if it is remembered.
fn conflict(
    overlay: &mut Overlay<'_>,
    key: Key,
    instructions: &[AnyInstruction],
    now: Timestamp,
) -> Result<Option<Refusal>, Unreadable> {
    let first = stored(overlay, used_keys::claimed(key))?.or(stored(overlay, StateKey::Idempotency(key))?);
    let first = first.filter(|first| !is_over(first.until, now));
    Ok(first.map(|first| match is_repeat(&first, instructions) {
        true => Refusal::Repeated(first.transaction),
        false => Refusal::Conflict(first.transaction),
    }))
}

/// Whether some instructions repeat those that claimed a key.
///
/// The two digests have different hash contexts, so a key that is older than protocol 4 matches only the exact instructions.
pub fn is_repeat(first: &State, instructions: &[AnyInstruction]) -> bool {
    first.instructions == hash::hash_of(Context::Instructions, &instructions)
        || first.instructions == details_digest(instructions)
}

/// The digest of instructions without the fields that can change with each attempt: the providers and the limit of a
/// conversion, and the refund deadline of a transfer. It does not matter whether an approval request runs them.
fn details_digest(instructions: &[AnyInstruction]) -> Digest {
    let mut details = instructions.to_vec();
    details.retain(|instruction| {
        !matches!(instruction, AnyInstruction::Approvals(own) if matches!(**own, approvals::Instruction::Execute { .. }))
    });
    for instruction in &mut details {
        match instruction {
            AnyInstruction::Transfer(transfer) => transfer.refundable_until = None,
            AnyInstruction::Fx(own) => {
                if let fx::Instruction::Pay { from, route, pay, receive, is_receive_exact, .. } = &mut **own {
                    let last = route.last().map(|hop| fx::Hop { provider: *from, asset: hop.asset });
                    *route = List::try_from(Vec::from_iter(last)).unwrap_or_default();
                    let limit = if *is_receive_exact { pay } else { receive };
                    *limit = Amount::ZERO;
                }
            }
            _ => {}
        }
    }
    hash::hash_of(Context::Name, &("payment details", details))
}

fn stored(overlay: &mut Overlay<'_>, key: StateKey) -> Result<Option<State>, Unreadable> {
    match overlay.get(key)? {
        None => Ok(None),
        Some(StateValue::Idempotency(state)) => Ok(Some(**state)),
        Some(_) => Err(Unreadable),
    }
}

/// No transaction changes or deletes a key that is still remembered.
fn keys_serve_once(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match touched.before {
        Some(StateValue::Idempotency(before)) => before.until <= change.now,
        _ => true,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Script, actor, check_recorded};

    /// `once A key`.
    const SCRIPT: Script = Script {
        protocol: 3,
        verbs: |words| match *words {
            ["once", by, ref key @ ..] => {
                Some(Instruction::Claim { by: actor(by), key: key.concat().parse().unwrap() }.into())
            }
            _ => None,
        },
    };

    #[test]
    fn a_key_lets_any_instructions_run_once_and_a_repeat_is_told_from_a_conflict() {
        for (by, once, other) in [("A", "pay A B 60 CZK", "pay A B 1 CZK"), ("YZ", "mint 60 CZK B", "mint 60 CZK C")] {
            SCRIPT.check(
                &format!("{once}; once {by} k | {once}; once {by} k | {other}; once {by} k | show B CZK"),
                "applied | refused 1 idempotency_key_repeated | refused 1 idempotency_key_conflict | 160",
            );
        }
    }

    #[test]
    fn a_key_belongs_to_its_owner_and_is_free_after_a_refusal_or_the_retention() {
        SCRIPT.check("once A k | once B k | by B once A other", "applied | applied | refused 0 unauthorised");
        SCRIPT.check("once A k; pay A B 101 CZK | once A k; pay A B 1 CZK", "refused 1 short | applied");
        SCRIPT.check(
            "once A k | at +60999 once A k | at +61000 once A k",
            "applied | refused 0 idempotency_key_repeated | applied",
        );
        let (_, state) = SCRIPT.history("once A k | at +3600000 pay A B 1 CZK");
        assert!(!state.keys().any(|key| matches!(key, StateKey::Idempotency(_))), "it is deleted");
    }

    #[test]
    fn a_used_key_is_reported_before_the_authorisation_fault_of_an_earlier_instruction_but_only_to_its_owner() {
        SCRIPT.check(
            "pay A B 1 CZK; once A k | by A pay B A 1 CZK; once A k | by B pay B A 1 CZK; once A k",
            "applied | refused 1 idempotency_key_conflict | refused 1 unauthorised",
        );
    }

    #[test]
    fn a_key_is_named_once_and_needs_protocol_3() {
        SCRIPT.check(
            "once A k; once A k | once A",
            "refused 1 idempotency_key_malformed | refused 0 idempotency_key_malformed",
        );
        Script { protocol: 2, ..SCRIPT }.check("once A k", "refused 0 protocol_not_active");
    }

    #[test]
    fn the_effects_are_the_recorded_ones() {
        let page = include_str!("../../../docs/reference/ledger/effect-digests.md");
        check_recorded(SCRIPT, page, &[("idempotency key", "once A k; pay A B 1 CZK | once A k")]);
    }
}

//! Idempotency keys: at most one applied transaction for each key of an owner, for `order_retention`.
//!
//! A transaction that is refused claims nothing, so it can be corrected and sent again with the same key. From protocol 4
//! on, a key keeps the digest of its instructions' details, so a repeat may take another route or limit.

mod dated;
mod history;
mod identity;

pub(crate) use dated::{has_dated_key, window};

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::{List, Version};
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency::{
    DECISION_PREFIX, Instruction, Key, Refusal, State, TASK_RUN, short_key, task_order,
};
use syndic_types::families::payment_order::OrderKind;
use syndic_types::families::{approvals, fx, mandate, restricted_key};
use syndic_types::hash::{self, Context, Digest};
use syndic_types::identity::Identity;
use syndic_types::instruction::{Actor, Instruction as AnyInstruction, Order};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};
use syndic_types::used_keys;

/// How the digest of a key begins whose transaction collects a direct debit, from protocol 5 on.
const COLLECTION_MARK: &[u8] = b"collects";
/// The digest of the second entry of such a key that is too long for an order id. It begins with the mark.
const ALIAS_DIGEST: Digest = Digest::from_bytes(*b"collects under the hash of a key");

/// The most idempotency keys that a key which may not spend can add to a transaction: a task's key and its fingerprint.
const CLAIMS_MAX: usize = 2;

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

    fn permission(instruction: &Instruction) -> Need {
        if is_decision(instruction) { Need::Spending } else { Need::Claim }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let by = instruction.owner();
        if let Actor::Account(account) = by
            && signers.config.one_key_can_record_decisions
            && is_decision(instruction)
            && signers.has_too_few_keys_of(account)?
        {
            signers.any_key_of(account)?;
        } else {
            signers.further_rule = Some(may_claim);
            signers.actor(by)?;
            signers.further_rule = None;
        }
        if signers.config.payments_have_identities && Identity::of_claim(instruction).is_some() {
            return Ok(());
        }
        if signers.missing.as_ref().is_some_and(dated::is_about_date) {
            return Ok(());
        }
        if let Some(refusal) = dated::refusal(instruction, signers)? {
            // Any other refusal would say that the key is free.
            signers.missing = None;
            return signers.refuse(RefusalReason::Idempotency(refusal));
        }
        // Here, so that a repeat is recognised before any instruction can be refused for what the first one did.
        let key = (instruction.date(), Key::of(by, instruction.text()));
        let conflict = conflict(signers.overlay, key, signers.instructions, signers.now, signers.config)?;
        if conflict.is_some() && signers.has_signed(by) {
            // It also comes before the faults of earlier instructions, which the first transaction may have caused.
            signers.missing = None;
        }
        conflict.map_or(Ok(()), |refusal| signers.refuse(RefusalReason::Idempotency(refusal)))
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        if let Some((owner, identity)) = Identity::of_claim(instruction)
            && execution.config.payments_have_identities
        {
            return execution.claim_identity(owner, identity);
        }
        let (by, date, text) = (instruction.owner(), instruction.date(), instruction.text());
        let (is_empty, key, now) = (text.as_str().is_empty(), Key::of(by, text), execution.now);
        // Only an earlier instruction of this transaction can have claimed it by now.
        if is_empty
            || conflict(execution.overlay, (date, key), execution.instructions, now, execution.config)?.is_some()
        {
            return Err(RefusalReason::Idempotency(Refusal::Malformed).into());
        }
        if let Actor::Account(account) = by
            && execution.config.one_key_can_record_decisions
            && is_decision(instruction)
        {
            execution.concerned.push(account);
        }
        let collects = date.is_none() && execution.instructions.iter().any(|each| is_collection_of(by, each));
        let compared = compared(execution.instructions, execution.config);
        let instructions = if collects && execution.config.collections_share_idempotency_keys {
            collection_digest(compared)
        } else if execution.config.idempotency_keys_compare_details {
            details_digest(compared)
        } else {
            hash::hash_of(Context::Instructions, &execution.instructions)
        };
        let until =
            if date.is_some() { Timestamp::MAX } else { now.saturating_add(execution.parameters.order_retention) };
        let state = State { version: Version, transaction: execution.transaction, instructions, until };
        // A task's order key has only the hash of a long key, so the claim must be found under that hash too.
        if collects
            && execution.config.collections_share_idempotency_keys
            && let Some(short) =
                short_key(text).parse().ok().map(|short| Key::of(by, &short)).filter(|short| *short != key)
            && conflict(execution.overlay, (None, short), execution.instructions, now, execution.config)?.is_none()
        {
            let alias = StateValue::Idempotency(Box::new(State { instructions: ALIAS_DIGEST, ..state }));
            execution.overlay.remove(StateKey::Idempotency(short))?;
            execution.overlay.set(used_keys::claimed(short), Some(alias))?;
        }
        let (in_tree, value) = (StateKey::Idempotency(key), Some(StateValue::Idempotency(Box::new(state))));
        if date.is_some() {
            return Ok(execution.overlay.set(used_keys::claimed_on(date, key), value)?);
        }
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

/// The instructions that a key stands for. A retry is the same request with or without its identity.
fn compared<'a>(instructions: &'a [AnyInstruction], config: &ProtocolConfig) -> &'a [AnyInstruction] {
    if config.payments_have_identities { Identity::strip(instructions) } else { instructions }
}

/// Why a key can't be claimed for some instructions, if it is remembered.
fn conflict(
    overlay: &mut Overlay<'_>,
    (date, key): (Option<KeyDate>, Key),
    instructions: &[AnyInstruction],
    now: Timestamp,
    config: &ProtocolConfig,
) -> Result<Option<Refusal>, Unreadable> {
    let in_tree = if date.is_none() { stored(overlay, StateKey::Idempotency(key))? } else { None };
    let first =
        stored(overlay, used_keys::claimed_on(date, key))?.or(in_tree).filter(|first| !is_over(first.until, now));
    let instructions = compared(instructions, config);
    let is_moved =
        |first: &State| config.idempotency_keys_ignore_position && is_repeat_with_moved_key(first, instructions);
    Ok(first.map(|first| match is_repeat(&first, instructions) || is_moved(&first) {
        true => Refusal::Repeated(first.transaction),
        false => Refusal::Conflict(first.transaction),
    }))
}

/// Whether some instructions repeat those that claimed a key.
///
/// The digests have different hash contexts, so a key that is older than protocol 4 matches only the exact instructions.
pub fn is_repeat(first: &State, instructions: &[AnyInstruction]) -> bool {
    first.instructions == hash::hash_of(Context::Instructions, &instructions)
        || first.instructions == details_digest(instructions)
        || first.instructions == collection_digest(instructions)
}

/// Whether some instructions repeat those that claimed a key, except that the claim stands at their other end.
pub fn is_repeat_with_moved_key(first: &State, instructions: &[AnyInstruction]) -> bool {
    let mut moved = instructions.to_vec();
    match instructions {
        [AnyInstruction::Idempotency(_), _, ..] => moved.rotate_left(1),
        [_, .., AnyInstruction::Idempotency(_)] => moved.rotate_right(1),
        _ => return false,
    }
    is_repeat(first, &moved)
}

/// Whether the present instruction is the idempotency key of another one, which these terms permit for the same owner.
fn may_claim(signers: &mut Signers<'_, '_>, owner: Actor, terms: &restricted_key::Terms) -> Result<bool, Unreadable> {
    let (all, is_claim) =
        (signers.instructions, |each: &AnyInstruction| matches!(each, AnyInstruction::Idempotency(_)));
    if signers.need != Need::Claim
        || !signers.config.restricted_keys_can_claim
        || all.iter().filter(|each| is_claim(each)).count() > CLAIMS_MAX
    {
        return Ok(false);
    }
    for (place, instruction) in (0u8..).zip(all) {
        if is_claim(instruction) || !super::permission(instruction).is_met_by(terms, signers.overlay, all)? {
            continue;
        }
        let mut other = Signers::of(signers.overlay, signers.now, signers.config, all, signers.keys);
        (other.place, other.named) = (place, Some(Vec::new()));
        super::authorise(instruction, &mut other)?;
        if other.named.is_some_and(|named| named.contains(&owner)) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn is_decision(claim: &Instruction) -> bool {
    claim.undated_text().is_some_and(|key| key.as_str().starts_with(DECISION_PREFIX))
}

fn is_collection_of(creditor: Actor, instruction: &AnyInstruction) -> bool {
    let AnyInstruction::Mandate(own) = instruction else { return false };
    matches!(&**own, mandate::Instruction::Mandate(id, mandate::Action::Collect(_)) if Actor::Account(id.creditor) == creditor)
}

/// A task's collection may share its key with any other request but a collection, so the key must show what it was used for.
fn collection_digest(instructions: &[AnyInstruction]) -> Digest {
    let mut bytes = *details_digest(instructions).as_bytes();
    bytes.iter_mut().zip(COLLECTION_MARK).for_each(|(byte, mark)| *byte = *mark);
    Digest::from_bytes(bytes)
}

impl Execution<'_, '_> {
    /// Refuses a collection whose key another collection has used in its other form: as a claim, or as a task's order key.
    pub(super) fn check_collection_key(&mut self, creditor: AccountId, order: &Order) -> Result<(), Stop> {
        if !self.config.collections_share_idempotency_keys {
            return Ok(());
        }
        let (owner, instructions) = (Actor::Account(creditor), self.instructions);
        let mut earlier = Vec::new();
        if order.run.as_str() == TASK_RUN
            && let Ok(key) = order.id.as_str().parse()
            && let Some(first) = stored(self.overlay, used_keys::claimed(Key::of(owner, &key)))?
            && !is_over(first.until, self.now)
            && first.instructions.as_bytes().starts_with(COLLECTION_MARK)
        {
            earlier.push(first.transaction);
        }
        for instruction in instructions {
            let AnyInstruction::Idempotency(claim) = instruction else { continue };
            if let Instruction::Claim { by, key } = &**claim
                && *by == owner
            {
                let of_task = task_order(key);
                match self.check_order(self.order_key(OrderKind::Collection, creditor, &of_task)) {
                    Err(Stop::Refused(RefusalReason::OrderRepeated(first))) => earlier.push(first.transaction),
                    other => other?,
                }
            }
        }
        match earlier.into_iter().find(|first| *first != self.transaction) {
            Some(first) => Err(RefusalReason::Idempotency(Refusal::Conflict(first)).into()),
            None => Ok(()),
        }
    }
}

/// The digest of instructions without the fields that can change with each attempt: the providers and the limit of a
/// conversion, and the refund deadline of a transfer. It does not matter whether an approval request runs them.
fn details_digest(instructions: &[AnyInstruction]) -> Digest {
    let digest = |details: &[AnyInstruction]| hash::hash_of(Context::Name, &("payment details", details));
    let is_fixed = |instruction: &AnyInstruction| {
        matches!(instruction, AnyInstruction::Idempotency(_))
            || matches!(instruction, AnyInstruction::Transfer(transfer) if transfer.refundable_until.is_none())
    };
    if instructions.iter().all(is_fixed) {
        return digest(instructions);
    }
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
    digest(&details)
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
    fn from_protocol_5_a_repeat_may_have_its_key_at_the_other_end() {
        let steps = "pay A B 1 CZK; once A k | once A k; pay A B 2 CZK | once A k; pay A B 1 CZK";
        for (protocol, last) in [(4, "conflict"), (5, "repeated")] {
            let expected = format!("applied | refused 0 idempotency_key_conflict | refused 0 idempotency_key_{last}");
            Script { protocol, ..SCRIPT }.check(steps, &expected);
        }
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

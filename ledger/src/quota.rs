//! State quotas, from protocol 3 on: what a transaction adds to the state is charged to the institution of whoever acts.
//!
//! The rules are in `docs/reference/ledger/README.md`, under "State quota".

use crate::context::BlockContext;
use crate::execution::expiry::{self, is_over};
use crate::execution::rights::{is_banks_own, put};
use crate::execution::staff::is_staff;
use crate::families::{self, Class};
use crate::growth::{DAY_MILLISECONDS, Growth};
use crate::state::{Overlay, StateRead, Touched, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::{self, Version};
use syndic_types::families::staff::is_cash;
use syndic_types::families::{authority, interbank, payment_order, restricted_key, rights};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::{EndingKey, QuotaUseState, StateKey, StateValue};

/// A value counts as one more entry for each so many bytes.
const BYTES_PER_ENTRY: usize = 256;
/// This fraction of a quota is kept for the institution's own instructions, such as opening accounts.
const OPERATOR_DIVISOR: u64 = 16;
/// Up to this fraction of a quota, nobody counts what each account uses.
const UNCOUNTED_DIVISOR: u64 = 16;
/// Once half of a quota is used, an account gets this fraction of it in a day.
const ACCOUNT_DIVISOR: u64 = 64;

/// Corrections may use this multiple of an account's daily limit, and the operator's part of the quota divided by this.
const CORRECTION_FACTOR: u64 = 2;

/// How much of its state quota an institution has used at `now`, in entries.
///
/// # Errors
/// The state could not be read.
pub fn quota_used(
    state: &impl StateRead,
    now: Timestamp,
    protocol: u32,
    institution: InstitutionCode,
) -> Result<u64, Unreadable> {
    Ok(growth_at(&mut Overlay::new(state), now, ProtocolConfig::for_version(protocol))?.used(institution))
}

pub(crate) fn growth_at(
    overlay: &mut Overlay<'_>,
    now: Timestamp,
    config: &ProtocolConfig,
) -> Result<Growth, Unreadable> {
    let parameters = overlay.parameters()?.ok_or(Unreadable)?.parameters;
    Ok(Growth::at(now, overlay.chain()?.ok_or(Unreadable)?, &parameters, config))
}

/// Whether any account of an institution can add so many entries, whatever it has added before.
pub(crate) fn has_ample_room(
    overlay: &mut Overlay<'_>,
    moment: BlockContext,
    institution: InstitutionCode,
    entries: u64,
) -> Result<bool, Unreadable> {
    let used = growth_at(overlay, moment.now, ProtocolConfig::for_version(moment.protocol))?.used(institution);
    let quota = overlay.parameters()?.ok_or(Unreadable)?.parameters.state_entries_max;
    Ok(used.saturating_add(entries) <= quota / UNCOUNTED_DIVISOR)
}

/// Charges what the present transaction added. Returns false if it must be refused, and has then charged nothing. `growth` is
/// read from the state if it is needed and not given. `delegate` is the restricted key that signed for the payer, if one did.
pub(crate) fn charge(
    overlay: &mut Overlay<'_>,
    growth: &mut Option<Growth>,
    moment: BlockContext,
    payer: Actor,
    delegate: Option<restricted_key::Key>,
    instructions: &[Instruction],
) -> Result<bool, Unreadable> {
    let (holdings, others) = added(overlay.each_touched());
    let entries = holdings.saturating_add(others);
    let class = |instruction| families::profile(instruction).class;
    if entries == 0 || instructions.iter().all(|instruction| class(instruction) == Class::Releases) {
        return Ok(true);
    }
    let config = ProtocolConfig::for_version(moment.protocol);
    let growth = match growth {
        Some(growth) => growth,
        none => none.insert(growth_at(overlay, moment.now, config)?),
    };
    let quota = overlay.parameters()?.ok_or(Unreadable)?.parameters.state_entries_max;
    let institution = match payer {
        Actor::Account(account) => account.institution,
        Actor::Institution(code) => code,
    };
    let used = growth.used(institution).saturating_add(entries);
    let corrects = |instruction| matches!(class(instruction), Class::Corrects | Class::Releases);
    let factor =
        if config.corrections_have_reserve && instructions.iter().all(corrects) { CORRECTION_FACTOR } else { 1 };
    let operator_part = (quota / OPERATOR_DIVISOR).checked_div(factor).unwrap_or_default();
    let delegate = delegate.filter(|_| config.staff_roles_are_enforced && used > quota / UNCOUNTED_DIVISOR);
    let fits = match (payer, staff_counter(overlay, delegate, moment.now)?) {
        // Each member of staff has the daily limit of an account, so none can use up the operator's part or the cash account's.
        (_, Some(key)) => {
            let limit = if used <= quota / 2 { quota / 2 } else { quota / ACCOUNT_DIVISOR };
            used <= quota && charge_staff(overlay, moment.now, key, entries, limit)?
        }
        // A teller can create any number of shops' keys.
        (Actor::Institution(_), None) if delegate.is_some() => used <= quota.saturating_sub(operator_part),
        (Actor::Institution(_), None)
            if instructions.iter().all(|instruction| class(instruction) == Class::Governance) =>
        {
            used <= quota.saturating_add(config.governance_reserve)
        }
        (Actor::Institution(_), None) => used <= quota,
        (Actor::Account(_), None) if used <= quota / UNCOUNTED_DIVISOR => true,
        // Less than drains in a day, so that no account can keep the level up by itself.
        (Actor::Account(account), None) if used <= quota / 2 => {
            charge_account(overlay, moment.now, account, entries, quota / 2)?
        }
        (Actor::Account(account), None) => {
            (used <= quota.saturating_sub(operator_part)
                || (config.staff_roles_are_enforced && used <= quota && is_banks_own(overlay, account)?))
                && charge_account(
                    overlay,
                    moment.now,
                    account,
                    entries,
                    (quota / ACCOUNT_DIVISOR).saturating_mul(factor),
                )?
        }
    };
    if fits {
        growth.add(institution, entries);
    }
    // What can't be refused is not charged beyond a limit either, or it could use up the quota of others.
    let is_exempt = |instruction| is_plain_payment(instruction) || class(instruction) == Class::Releases;
    Ok(fits || others == 0 || instructions.iter().all(is_exempt) || only_ends_reservations(overlay.touched()))
}

/// Whether a reservation ends, and nothing grows but holdings, the queue of entries to delete, and the record that
/// replaces a standing order.
fn only_ends_reservations(mut touched: Vec<Touched<'_>>) -> bool {
    touched.retain(|entry| {
        !matches!(
            entry.key,
            StateKey::Ending(_) | StateKey::EndingItem(..) | StateKey::PaymentOrder(payment_order::Key::Ended(..))
        )
    });
    let reserves =
        |key, value: Option<&StateValue>| value.is_some_and(|value| families::reservation(key, value).is_some());
    added(touched.iter().copied()).1 == 0
        && touched.iter().any(|entry| reserves(entry.key, entry.before) && !reserves(entry.key, entry.after))
}

const fn is_plain_payment(instruction: &Instruction) -> bool {
    matches!(instruction, Instruction::Transfer(transfer) if transfer.order.is_none() && transfer.refundable_until.is_none())
}

/// The net number of new holdings, and the growth of all other entries.
fn added<'a>(touched: impl Iterator<Item = Touched<'a>>) -> (u64, u64) {
    let size = |value: &StateValue| (codec::encoded_length(value) / BYTES_PER_ENTRY).saturating_add(1) as u64;
    let (mut made, mut emptied, mut others) = (0u64, 0u64, 0u64);
    for Touched { key, before, after } in touched {
        if matches!(key, StateKey::Holding(..)) {
            made = made.saturating_add(u64::from(before.is_none() && after.is_some()));
            emptied = emptied.saturating_add(u64::from(before.is_some() && after.is_none()));
        } else if !key.is_in_tree() {
            // An expired key that it replaces does not count, because only some nodes may still store that.
            others = others.saturating_add(after.map_or(0, size));
        } else if !is_free(key) {
            others = others.saturating_add(after.map_or(0, size).saturating_sub(before.map_or(0, size)));
        }
    }
    (made.saturating_sub(emptied), others)
}

/// Whether an entry is bounded by others that were charged. No full quota may keep a stolen key in force, and each of those
/// records exists once for an account. A channel has at most 16 bundles, and would use up any quota at several a second.
const fn is_free(key: &StateKey) -> bool {
    matches!(
        key,
        StateKey::Authority(authority::Key::KeyChanges(_) | authority::Key::Suspensions(_))
            | StateKey::Rights(rights::Key::Recovery(_) | rights::Key::Settles(_))
            | StateKey::Interbank(
                interbank::Key::Bundle(..) | interbank::Key::Charge(..) | interbank::Key::Spender(..)
            )
    )
}

/// The entry that counts a key's use, if it is a staff key of an institution or of its cash account.
fn staff_counter(
    overlay: &mut Overlay<'_>,
    signer: Option<restricted_key::Key>,
    now: Timestamp,
) -> Result<Option<rights::Key>, Unreadable> {
    let Some(signer) = signer else { return Ok(None) };
    let bank = match signer.owner {
        Actor::Institution(code) => code,
        Actor::Account(account) if is_cash(account) => account.institution,
        Actor::Account(_) => return Ok(None),
    };
    Ok(is_staff(overlay, signer, now)?.then_some(rights::Key::Quota(bank, signer.key)))
}

/// Counts entries against a staff key's daily limit, if they fit.
fn charge_staff(
    overlay: &mut Overlay<'_>,
    now: Timestamp,
    key: rights::Key,
    more: u64,
    limit: u64,
) -> Result<bool, Unreadable> {
    let (entries, until) = match overlay.rights(key)? {
        Some(&rights::State::Quota { entries, until }) if !is_over(until, now) => (entries.saturating_add(more), until),
        _ => (more, now.saturating_add(DAY_MILLISECONDS)),
    };
    if entries <= limit {
        put(overlay, key, rights::State::Quota { entries, until })?;
    }
    Ok(entries <= limit)
}

/// Counts entries against an account's daily limit, if they fit.
fn charge_account(
    overlay: &mut Overlay<'_>,
    now: Timestamp,
    account: AccountId,
    entries: u64,
    limit: u64,
) -> Result<bool, Unreadable> {
    let (key, today) = (StateKey::QuotaUse(account), overlay.quota_use(account)?.copied());
    let today = today.filter(|today| !is_over(today.until, now));
    let entries = today.map_or(0, |today| today.entries).saturating_add(entries);
    if entries > limit {
        return Ok(false);
    }
    let until = today.map_or_else(|| now.saturating_add(DAY_MILLISECONDS), |today| today.until);
    if today.is_none() {
        expiry::note(overlay, until, EndingKey::Entry(key))?;
    }
    overlay.set(key, Some(StateValue::QuotaUse(QuotaUseState { version: Version, entries, until })))?;
    Ok(true)
}

/// Whether an entry counts an account's use in a day that is over.
pub(crate) fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
    let StateKey::QuotaUse(account) = key else { return Ok(false) };
    Ok(overlay.quota_use(account)?.is_some_and(|day| is_over(day.until, now)))
}

#[cfg(test)]
mod tests;

//! The officers whose approval a request of the staff awaits.

use crate::failure::{Failure, unreadable};
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::{PageLimit, scan_page};
use crate::statuses::stored_files::ledger_time;
use syndic_api_schema::account::WeightedKey;
use syndic_ledger::BlockContext;
use syndic_types::account::KeySet;
use syndic_types::families::approvals::State;
use syndic_types::families::restricted_key::{Key, Permission};
use syndic_types::families::staff::OFFICERS_NEEDED;
use syndic_types::signature::PublicKey;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The officers who have not approved a pending request, and how many more must. None if the request awaits its owner's own
/// keys: one of them submitted it, no staff key has signed for it, or officers cannot approve it.
pub(super) fn awaited(
    view: &LedgerView<'_>,
    request: &State,
    own: &KeySet,
    moment: BlockContext,
) -> Result<Option<(Vec<WeightedKey>, u32)>, Failure> {
    let is_from_own_key = own.keys.iter().any(|each| each.key == request.submitted_by);
    if is_from_own_key || !syndic_ledger::officers_can_approve(&request.terms) {
        return Ok(None);
    }
    let mut staff = Vec::new();
    for (key, is_officer) in staff_of(view, request)? {
        if !syndic_ledger::is_dismissed(view, moment, Key { owner: request.terms.owner, key }).map_err(unreadable)? {
            staff.push((key, is_officer));
        }
    }
    let officers = staff.iter().filter_map(|(key, is_officer)| is_officer.then_some(*key));
    let (approved, awaited): (Vec<_>, Vec<_>) = officers.partition(|key| request.approvals.contains(key));
    if approved.is_empty() && !staff.iter().any(|(key, _)| *key == request.submitted_by) {
        return Ok(None);
    }
    let awaited = awaited.iter().map(|key| WeightedKey { key: key.to_string(), weight: 1 }).collect();
    Ok(Some((awaited, u32::try_from(OFFICERS_NEEDED.saturating_sub(approved.len())).unwrap_or(u32::MAX))))
}

/// The valid staff keys of a pending request's owner, and whether each is an officer's.
fn staff_of(view: &LedgerView<'_>, request: &State) -> Result<Vec<(PublicKey, bool)>, Failure> {
    let now = ledger_time(&view.snapshot)?;
    let prefix = KeyPrefix::RestrictedKey.then(&request.terms.owner);
    let (staff, _) = scan_page(&view.snapshot, prefix, None, PageLimit::SPARSE, |key, value| {
        let (StateKey::RestrictedKey(key), StateValue::RestrictedKey(state)) = (key, value) else { return None };
        let is_officer = state.terms.permissions.contains(&Permission::Officer);
        let is_staff = is_officer || state.terms.permissions.contains(&Permission::Teller);
        let is_valid = state.granted_by == request.keys && now < state.terms.until;
        Some(((), (is_staff && is_valid).then_some((key.key, is_officer))))
    })?;
    Ok(staff)
}

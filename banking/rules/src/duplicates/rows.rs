//! What follows from the rows alone: the ids that replace theirs, and repeats among them.

use super::pairs::Terms;
use super::{PaymentCheck, Reason, Status, With, bare};
use std::collections::BTreeMap;
use syndic_api_schema::duplicates::declared_rows::derived_order;
use syndic_api_schema::duplicates::spelling::is_mangled;
use syndic_api_schema::text::IdText;
use syndic_types::hash::{self, Context};

/// An unused id for a row whose own is taken. The same row gets the same one, so a retry pays nothing twice.
pub(super) fn free_order(row: &Terms<'_>) -> Option<IdText> {
    let (_, id) = row.key?;
    derived_order(id, hash::hash_of(Context::Name, &(id, row.parties, row.money, row.reference.as_deref())))
}

/// Compares the rows that would be paid with all other rows.
pub(super) fn compare_rows(rows: &[Terms<'_>], checks: &mut [PaymentCheck]) {
    let is_new = |check: &PaymentCheck| {
        check.status == Status::New || (check.status == Status::KeyConflict && check.free_order.is_some())
    };
    // A declared row is identified by its declaration alone.
    let mut all: Vec<_> = (0u32..).zip(rows).zip(checks).filter(|((_, row), _)| row.identity.is_none()).collect();
    all.sort_by_key(|(_, check)| is_new(check));
    let (mut named, mut equal) = (BTreeMap::new(), BTreeMap::new());
    for ((place, row), check) in all {
        let money = (row.parties, row.money, row.due);
        let names = [row.reference.as_ref().map(|name| (None, name)), row.key.map(|_| (Some(&row.run), &row.id))];
        let firsts = names.map(|name| Some(*named.entry((money, name?)).or_insert(place)));
        let twin = *equal.entry((money, &row.reference, &row.texts)).or_insert(place);
        let (status, reason, other) = match firsts.into_iter().flatten().find(|first| *first != place) {
            _ if !is_new(check) => continue,
            _ if row.key.is_some_and(|(_, id)| is_mangled(id)) => (Status::Resembles, Reason::MangledId, None),
            Some(first) => (Status::Resembles, Reason::RepeatedRow, Some(first)),
            None if twin != place && check.reason.is_none() => (Status::New, Reason::RepeatedRow, Some(twin)),
            None => continue,
        };
        let free_order = check.free_order.take();
        *check = bare(status, reason).with(|own| (own.row, own.free_order) = (other, free_order));
    }
}

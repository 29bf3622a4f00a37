//! What the status of a row says about its payment: that it was never made, or that its money came back.

use super::matching::{Kind, Matching};
use super::{Origin, Record};
use crate::failure::Failure;
use crate::statuses;
use crate::tables::headings::folded;
use crate::tables::unused::is_stopped;
use std::collections::{BTreeMap, HashSet};
use syndic_client::client::Client;
use syndic_iso20022::Decimal;
use syndic_types::instruction::PaymentId;

// Folded statuses, separated by spaces.
/// These statuses stop an order, but a payment that has them was made.
const MADE: &str = "disputed held frozen withdrawn 冻结";
/// Besides the statuses that stop an order.
const UNMADE: &str = "expired aborted abandoned unsuccessful error errored failure fail removed timedout rjct canc \
     notexecuted notcompleted notprocessed notsuccessful entfernt fehlgeschlagen abgebrochen abgelaufen verweigert \
     nichtausgeführt échoué échec refusé expiré fallido rechazado 已过期 已失效";
/// `Refunded` is not among them: a refund may be a payment of its own.
const UNDONE: &str = "reversed returned bounced bouncedback chargedback rolledback zurückgebucht rückgebucht \
     zurückgegeben retourné devuelto 退票 已退票 退汇 已退汇 冲正 已冲正 已退回";
const FILLERS: &str = "payment transfer transaction payout was is has been zahlung überweisung";

fn has(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|own| own == word)
}

/// A status without its subject and its reason: `failed` for `TRANSFER_FAILED` and for `Failed payment: no funds`.
fn name_of(status: &str) -> String {
    let clause = status.split([',', ';', ':', '(']).next().and_then(|start| start.split(" - ").next());
    let words = clause.unwrap_or_default().split(|character: char| !character.is_alphanumeric());
    words.map(str::to_lowercase).filter(|word| !has(FILLERS, word)).collect()
}

/// Whether a status says that no money moved.
pub(super) fn is_unmade(status: &str) -> bool {
    let stops = |text: &str| is_stopped(text) && !has(MADE, &folded(text));
    !status.is_empty() && {
        let name = name_of(status);
        has(UNMADE, &name) || stops(status) || stops(&name)
    }
}

/// Whether a status says that the money came back.
pub(super) fn is_undone(status: &str) -> bool {
    !status.is_empty() && has(UNDONE, &name_of(status))
}

/// A row whose status says that its money came back, and the payments that match it.
pub struct Reversal {
    line: u32,
    payments: Vec<PaymentId>,
}

/// The matched rows on some lines, which are in ascending order. A row is explained, and left out, if the books also have
/// the opposite amount, or if it matches one of the ledger's `returns`.
pub fn reversals(
    lines: &[u32],
    [books, ledger]: [&[Record]; 2],
    matching: &Matching,
    returns: &HashSet<PaymentId>,
) -> Vec<Reversal> {
    if lines.is_empty() {
        return Vec::new();
    }
    let [of_books, of_ledger] = &matching.of_records;
    let amounts: HashSet<Decimal> = books.iter().map(|record| record.amount).collect();
    let mut found: BTreeMap<u32, Reversal> = BTreeMap::new();
    for (record, group) in books.iter().zip(of_books) {
        let Some((line, group)) = record.line().zip(*group) else { continue };
        let is_match = matching.groups.get(group as usize).is_some_and(|(kind, _)| *kind == Kind::Matched);
        if is_match && lines.binary_search(&line).is_ok() && !amounts.contains(&-record.amount) {
            found.entry(group).or_insert_with(|| Reversal { line, payments: Vec::new() });
        }
    }
    for (booking, group) in ledger.iter().zip(of_ledger) {
        let (Origin::Payment(payment), Some(group)) = (booking.origin, group) else { continue };
        if let Some(reversal) = found.get_mut(group) {
            reversal.payments.push(payment);
        }
    }
    found.into_values().filter(|reversal| !reversal.payments.iter().any(|id| returns.contains(id))).collect()
}

/// The lines of those of which nothing has come back on the ledger, in ascending order.
pub async fn not_returned(client: &Client, reversals: &[Reversal]) -> Result<Vec<u32>, Failure> {
    if reversals.is_empty() {
        return Ok(Vec::new());
    }
    let payments = Vec::from_iter(reversals.iter().flat_map(|reversal| &reversal.payments).copied());
    let undone = statuses::undone(client, payments).await?;
    // A recall alone brings nothing back.
    let is_returned =
        |id: &PaymentId| undone.get(id).is_some_and(|payment| payment.returned.is_some_and(|sum| sum.0 > 0));
    let open = reversals.iter().filter(|reversal| !reversal.payments.iter().any(is_returned));
    let mut lines = Vec::from_iter(open.map(|reversal| reversal.line));
    lines.sort_unstable();
    Ok(lines)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_status_is_understood_without_its_subject_and_its_reason() {
        for status in ["REVERTED", "TRANSFER_FAILED", "Failed payment", "Not executed", "Expired: no answer", "RJCT"] {
            assert!(is_unmade(status) && !is_undone(status), "{status}");
        }
        for status in ["REVERSED", "Returned (AC04)", "Payment returned - account closed", "charged_back"] {
            assert!(is_undone(status) && !is_unmade(status), "{status}");
        }
        for status in ["", "COMPLETED", "Pending", "Disputed", "Refund failed", "No error", "Not returned", "Refunded"]
        {
            assert!(!is_unmade(status) && !is_undone(status), "{status}");
        }
    }
}

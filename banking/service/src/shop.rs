//! A shop's orders and books, and what follows from them: its report, its customers' points, payments with vouchers, and refunds.
//!
//! Nothing is stored. The lines come from the ledger's history, and from the records of the tills in the bank store.

mod ledger_lines;
mod liabilities;
pub mod orders;
pub mod payment_plan;
mod point_records;
pub mod point_terms;
pub mod points;
mod refund_keys;
mod refund_parts;
pub mod refund_plan;
pub mod refund_routes;
pub mod report;
mod till_lines;
mod tills;

use crate::failure::Failure;
use syndic_api_schema::shop_report::REPORT_READS_MAX;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::families::card::{Key, LISTED_TAG, Paper};
use syndic_types::signature::PublicKey;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

fn invalid(field: &str, reason: impl std::fmt::Display) -> Failure {
    Failure::malformed(format!("{field}: {reason}")).with_field(field)
}

fn too_many(what: &str) -> Failure {
    Failure::malformed(format!("the shop has more than {REPORT_READS_MAX} {what} in this period"))
        .with_hint("ask for a shorter period")
}

fn given(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// A shop's printed cards, including those that have ended.
fn papers_of(snapshot: &StateSnapshot<'_>, shop: AccountId) -> Result<Vec<(PublicKey, Paper)>, Failure> {
    let mut papers = Vec::new();
    for entry in snapshot.scan(StatePrefix::Of(KeyPrefix::Card.then(&LISTED_TAG).then(&shop)), None)? {
        if let (StateKey::Card(Key::Listed(_, _, key)), _) = entry?
            && let Some(StateValue::Card(state)) = snapshot.get(&StateKey::Card(Key::Card(key)))?
        {
            papers.extend(state.paper().map(|paper| (key, paper.clone())));
        }
    }
    Ok(papers)
}

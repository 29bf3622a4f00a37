//! A shop's books, and what follows from them: its report, its customers' points, and payments with vouchers.
//!
//! Nothing is stored. The lines come from the ledger's history, and from the records of the tills in the bank store.

mod ledger_lines;
pub mod payment_plan;
pub mod points;
pub mod refund_plan;
pub mod report;
mod till_lines;
mod tills;

use crate::failure::Failure;
use syndic_api_schema::shop_report::REPORT_READS_MAX;

fn too_many(what: &str) -> Failure {
    Failure::malformed(format!("the shop has more than {REPORT_READS_MAX} {what} in this period"))
        .with_hint("ask for a shorter period")
}

fn given(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

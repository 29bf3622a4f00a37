//! The review of a transaction before it is signed. Each module is one rule; [`crate::findings`] has what they can find.

mod closure;
mod conditions;
mod proposals;
mod reach;
mod refunds;
mod vouchers;
mod words;

pub use words::readers_of_words;

use crate::findings::{self, Draft, NOT_CHECKED};
use crate::source::{Result, Source, visible};
use std::collections::BTreeSet;
use syndic_api_schema::order::OrderQuery;
use syndic_api_schema::review::{Finding, FindingSeverity, PlannedPayment, Review};
use syndic_types::instruction::Instruction;
use syndic_types::signature::PublicKey;

/// The most findings with one code about one instruction. The last one says how many more there are.
const SAME_CODE_MAX: usize = 50;

/// The instructions and payments to review.
#[derive(Debug, Clone, Default)]
pub struct Plan {
    pub instructions: Vec<Instruction>,
    pub payments: Vec<PlannedPayment>,
    pub signers: Vec<PublicKey>,
    /// What the user has confirmed.
    pub overrides: BTreeSet<String>,
}

/// The part of a plan that a finding is about.
#[derive(Debug, Clone, Copy)]
enum Subject {
    Transaction,
    Instruction(usize),
    Payment(usize),
}

/// The findings of the rules so far.
#[derive(Default)]
struct Findings(Vec<Finding>);

impl Findings {
    fn add(&mut self, subject: Subject, Draft(mut finding): Draft) {
        match subject {
            Subject::Transaction => {}
            Subject::Instruction(index) => finding.instruction = u32::try_from(index).ok(),
            Subject::Payment(index) => finding.payment = u32::try_from(index).ok(),
        }
        self.0.push(finding);
    }

    /// Adds findings with one code, up to [`SAME_CODE_MAX`].
    fn add_some(&mut self, subject: Subject, drafts: Vec<Draft>) {
        let more = drafts.len().saturating_sub(SAME_CODE_MAX);
        for (number, mut draft) in (1..=SAME_CODE_MAX).zip(drafts) {
            if number == SAME_CODE_MAX && more > 0 {
                draft.0.message.push_str(&format!(" (and {more} more like it)"));
                draft = draft.value("more", more);
            }
            self.add(subject, draft);
        }
    }
}

/// Applies every rule. A read that the caller may not make becomes a finding `not_checked`.
///
/// # Errors
/// A read failed in a way that may pass, such as while the node builds its search index.
pub async fn review(source: &dyn Source, plan: &Plan) -> Result<Review> {
    let mut findings = Findings::default();
    reach::check(source, plan, &mut findings).await?;
    refunds::check(source, plan, &mut findings).await?;
    words::check(source, plan, &mut findings).await?;
    conditions::check(source, plan, &mut findings).await?;
    vouchers::check(source, plan, &mut findings).await?;
    closure::check(source, plan, &mut findings).await?;
    proposals::check(source, plan, &mut findings).await?;
    if !source.head().await?.is_current {
        let unchecked = findings::not_checked(
            FindingSeverity::Warning,
            "freshness",
            "the latest blocks",
            "the node is not current",
        );
        findings.add(Subject::Transaction, unchecked);
    }
    for finding in &mut findings.0 {
        if finding.stops() && finding.overridden_by.as_ref().is_some_and(|name| plan.overrides.contains(name)) {
            finding.severity = FindingSeverity::Warning;
        }
    }
    if findings.0.iter().any(Finding::stops) {
        pass_repeats(source, plan, &mut findings).await?;
    }
    Ok(conclude(findings.0))
}

/// The review of a plan that could not be reviewed.
pub fn unreviewed(reason: impl std::fmt::Display) -> Review {
    let Draft(mut finding) = findings::not_checked(FindingSeverity::Stop, "review", "the transaction", reason);
    finding.advice = Some("repeat the request, or use another node".to_owned());
    conclude(vec![finding])
}

fn conclude(findings: Vec<Finding>) -> Review {
    let mut review = Review::default();
    review.is_complete = findings.iter().all(|finding| finding.code != NOT_CHECKED);
    review.findings = findings;
    review
}

/// Removes the stops of what the ledger has already done. It cannot do that twice, and its answer tells the client that
/// this is a repeat. A stop would instead suggest that nothing was paid.
async fn pass_repeats(source: &dyn Source, plan: &Plan, findings: &mut Findings) -> Result<()> {
    for instruction in &plan.instructions {
        if let Instruction::Idempotency(claim) = instruction
            && let Some(first) = visible(source.first_use(claim).await)?.flatten()
        {
            findings.0.retain(|finding| !finding.stops() || finding.payment.is_some());
            findings.add(Subject::Transaction, findings::key_used(&first.to_string()));
            break;
        }
    }
    let mut places = Vec::new();
    let mut orders = Vec::new();
    for (place, finding) in findings.0.iter().enumerate() {
        if let Some(order) = order_key(plan, finding).filter(|_| finding.stops()) {
            places.push(place);
            orders.push(order);
        }
    }
    let states = visible(source.order_states(&orders, false).await)?.unwrap_or_default();
    for (place, state) in places.into_iter().zip(states).rev() {
        if state.is_paid {
            findings.0.remove(place);
        }
    }
    Ok(())
}

/// The order key of the payment that a finding is about.
fn order_key(plan: &Plan, finding: &Finding) -> Option<OrderQuery> {
    if let Some(index) = finding.payment {
        let payment = plan.payments.get(index as usize)?;
        let run = payment.run.as_ref()?.0.to_string();
        return Some(OrderQuery { payer: payment.payer.0.to_string(), run, id: payment.order.as_ref()?.0.to_string() });
    }
    let Instruction::Transfer(transfer) = plan.instructions.get(finding.instruction? as usize)? else { return None };
    let order = transfer.order.as_ref()?;
    Some(OrderQuery { payer: transfer.from.to_string(), run: order.run.to_string(), id: order.id.to_string() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_list_is_cut_and_says_so() {
        let mut found = Findings::default();
        found.add_some(Subject::Instruction(2), (0..53).map(|_| findings::key_used("t")).collect());
        let last = found.0.last().unwrap();
        assert_eq!((found.0.len(), last.instruction), (SAME_CODE_MAX, Some(2)));
        assert_eq!(last.values.get("more").map(String::as_str), Some("3"));
    }

    #[test]
    fn a_review_that_could_not_be_made_stops() {
        let review = unreviewed("the index is being built");
        assert!(!review.is_complete && review.findings.iter().all(Finding::stops));
    }
}

//! Having a transaction reviewed: by the node, or here from downloaded data if the node cannot.

use crate::download::Download;
use crate::failure::{Exit, Failure};
use crate::search_index::when_indexed;
use syndic_client::api::review::{ALLOW_UNPAID, Finding, ReviewRequest, TO_BANK};
use syndic_client::client::Client;
pub use syndic_rules::review::Plan;

/// The findings about a plan.
pub async fn findings(client: &Client, plan: &Plan) -> Result<Vec<Finding>, Failure> {
    if plan.instructions.is_empty() && plan.payments.is_empty() {
        return Ok(Vec::new());
    }
    let mut request = ReviewRequest::default();
    request.instructions = plan.instructions.iter().map(Into::into).collect();
    request.payments.clone_from(&plan.payments);
    request.signers = plan.signers.iter().map(ToString::to_string).collect();
    request.overrides = plan.overrides.iter().cloned().collect();
    match when_indexed(|| client.review(&request)).await {
        Ok(Some(review)) => return Ok(review.findings),
        Ok(None) => {}
        // A node of another release may not know an instruction, and a proxy may not pass the route on.
        Err(error) if error.problem().is_some_and(|problem| matches!(problem.status, 400 | 401 | 403 | 413)) => {}
        Err(error) => return Err(error.into()),
    }
    Ok(syndic_rules::review::review(&Download(client), plan).await?.findings)
}

/// What to do about a finding, with the option that overrides it if it stops.
pub fn advice(finding: &Finding) -> Option<String> {
    let option = match finding.overridden_by.as_deref().filter(|_| finding.stops()) {
        Some(TO_BANK) => {
            Some("a refund is `syndic return PAYMENT`, and `syndic transfer --to-bank` pays the bank itself")
        }
        Some(ALLOW_UNPAID) => Some("or add --allow-unpaid"),
        _ => None,
    };
    let parts: Vec<&str> = finding.advice.as_deref().into_iter().chain(option).collect();
    (!parts.is_empty()).then(|| parts.join("; "))
}

/// A finding with its advice.
pub fn text(finding: &Finding) -> String {
    advice(finding).map_or_else(|| finding.message.clone(), |advice| format!("{}: {advice}", finding.message))
}

/// The failure of a command that one of these findings stops.
pub fn verdict(findings: &[Finding]) -> Result<(), Failure> {
    let Some(stop) = findings.iter().find(|finding| finding.stops()) else { return Ok(()) };
    let error = format!("{}; nothing was sent", stop.message);
    let mut failure = match stop.overridden_by.as_deref() {
        // The exit status and the code of a closure are those of release 0.4.0.
        Some(ALLOW_UNPAID) if stop.code != syndic_rules::findings::NOT_CHECKED => {
            Failure::new(Exit::Refused, error).code("payments_outstanding")
        }
        _ => Failure::usage(error).code(stop.refusal_code()),
    };
    failure.hint = advice(stop).map(|advice| format!("nothing was signed; {advice}"));
    failure.findings = findings.into();
    Err(failure)
}

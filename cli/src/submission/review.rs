//! Showing the findings of a review before a command signs, and stopping for those that say so.

use crate::context::GlobalArguments;
use crate::submission::acting::SigningArguments;
use syndic_back_office::failure::Failure;
use syndic_back_office::review::{self, Plan};
use syndic_client::api::review::ALLOW_UNPAID;
use syndic_client::client::Client;
use syndic_types::instruction::Instruction;
use syndic_types::signature::PublicKey;

pub(crate) async fn check(
    global: &GlobalArguments,
    client: &Client,
    signing: &SigningArguments,
    instructions: &[Instruction],
    signers: Vec<PublicKey>,
) -> Result<(), Failure> {
    let mut plan = Plan { instructions: instructions.to_vec(), signers, ..Plan::default() };
    plan.instructions.extend(signing.claim().map(Instruction::from));
    plan.overrides.extend(signing.confirmed.map(str::to_owned));
    // A repeat may have reached a node that is further ahead, or have closed the account, so only its outcome can tell.
    plan.overrides.extend(signing.is_repeat().then(|| ALLOW_UNPAID.to_owned()));
    let mut findings = review::findings(client, &plan).await?;
    findings.retain(|finding| !(signing.is_repeat() && finding.refusal.is_some()));
    let first_stop = findings.iter().position(|finding| finding.stops());
    for (place, finding) in findings.iter().enumerate() {
        if Some(place) != first_stop {
            global.show_finding(finding);
        }
    }
    review::verdict(&findings)
}

/// Shows the findings about instructions before a person is asked to confirm them. Nothing stops.
pub(crate) async fn show(
    global: &GlobalArguments,
    client: &Client,
    instructions: Vec<Instruction>,
) -> Result<(), Failure> {
    let findings = review::findings(client, &Plan { instructions, ..Plan::default() }).await?;
    // Without the signers, a private ledger's admission cannot be judged.
    findings.iter().filter(|finding| finding.refusal.is_none()).for_each(|finding| global.show_finding(finding));
    Ok(())
}

//! A proposal or an approving vote that moves the shares of the stake.

use super::{Findings, Plan, Subject};
use crate::findings::{self, Draft};
use crate::source::{Result, Source};
use syndic_api_schema::review::FindingSeverity;
use syndic_types::instruction::Instruction;

pub(super) async fn check(source: &dyn Source, plan: &Plan, findings: &mut Findings) -> Result<()> {
    for (index, instruction) in plan.instructions.iter().enumerate() {
        if !matches!(instruction, Instruction::Propose { .. } | Instruction::Vote { approves: true, .. }) {
            continue;
        }
        let drafts = match source.stake_change(instruction).await? {
            Some(change) => change.findings().into_iter().map(Draft).collect(),
            None => {
                let (subject, reason) = ("who would decide proposals", "the node does not say");
                vec![findings::not_checked(FindingSeverity::Warning, "stakes", subject, reason)]
            }
        };
        drafts.into_iter().for_each(|draft| findings.add(Subject::Instruction(index), draft));
    }
    Ok(())
}

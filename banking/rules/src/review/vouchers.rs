//! A purchase or a bid for a voucher that its buyer could not use now, or not in full.

use super::{Findings, Plan, Subject};
use crate::findings;
use crate::source::{Result, Source, visible};
use syndic_types::instruction::Instruction;

pub(super) async fn check(source: &dyn Source, plan: &Plan, findings: &mut Findings) -> Result<()> {
    for (index, instruction) in plan.instructions.iter().enumerate() {
        let (Instruction::OfferTake { offer: sale, by, .. }
        | Instruction::AuctionBid { auction: sale, by, .. }
        | Instruction::AuctionSeal { auction: sale, by, .. }) = instruction
        else {
            continue;
        };
        for card in visible(source.vouchers_on_sale(*sale, *by).await)?.unwrap_or_default() {
            if let Some(obstacle) = card.obstacle.filter(|_| card.owed_by.account != by.to_string()) {
                findings.add(Subject::Instruction(index), findings::voucher_has_obstacle(&card, obstacle));
            }
        }
    }
    Ok(())
}

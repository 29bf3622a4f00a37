//! `syndic block`: a block and its transactions.

use crate::context::GlobalArguments;
use clap::Args;
use syndic_back_office::failure::Failure;
use syndic_client::api::block::BlockDetail;
use syndic_client::api::transaction::TransactionState;
use syndic_client::time_text::utc;
use syndic_types::numbers::Timestamp;

/// Show a block and its transactions
#[derive(Debug, Args)]
pub(crate) struct Block {
    /// Block height, or `latest`
    #[arg(default_value = "latest")]
    height: String,
}

pub(crate) async fn run(global: &GlobalArguments, block: &Block) -> Result<(), Failure> {
    if block.height != "latest" && block.height.parse::<u64>().is_err() {
        return Err(Failure::usage(format!("invalid block height {:?}: expected a number or `latest`", block.height)));
    }
    let detail = global.client()?.block(&block.height).await?;
    global.answer(&detail, || describe(&detail));
    Ok(())
}

fn describe(detail: &BlockDetail) -> String {
    let block = &detail.block;
    let attested = if block.is_attested { "quorum reached" } else { "no quorum yet" };
    let mut lines = vec![
        format!("block {} {}", block.height, block.digest),
        format!("time          {}", utc(Timestamp::new(block.time.0))),
        format!("parent        {}", block.parent),
        format!("epoch, view   {}, {}; leader {}", block.epoch, block.view, block.leader.as_deref().unwrap_or("none")),
        format!("state root    {}", block.state_root),
        format!("receipts root {}", block.receipts_root),
        format!("attested by   {} ({attested})", block.attested_by.join(" ")),
        format!("batches       {}", block.batches.len()),
        format!("transactions  {}, of which {} applied", block.transactions, block.applied),
    ];
    for transaction in &detail.transactions {
        let state = if transaction.state == TransactionState::Applied { "applied" } else { "refused" };
        lines.push(format!("  {:>5} {} {state}", transaction.position, transaction.id));
    }
    if detail.next.is_some() {
        lines.push("  (further transactions not shown)".to_owned());
    }
    lines.join("\n")
}

//! `syndic interbank`: follow, read, prove and audit the payments that banks exchange in bundles.

mod audit;
mod direct;
mod held;
mod open;
pub(crate) mod proof;
mod recalls;
mod status;

use crate::context::GlobalArguments;
use clap::Subcommand;
use syndic_back_office::failure::Failure;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum InterbankCommand {
    /// List the shared ledger's channels, or show how far a private ledger's payments to other banks have come
    Status(status::Status),
    /// List the payments that the bank's screening holds for review, or release or reject one
    Held(held::Held),
    /// Decrypt a bundle with the sealing key of one of its banks or auditors, and show its payments
    Open(open::Open),
    /// Show the outcome of a payment between an account of the shared ledger and a bank's customer, and decrypt it
    Direct(direct::Direct),
    /// List the recalls and refusals that an account of a private ledger has sent and received
    Recalls(recalls::Recalls),
    /// Decline another bank's recall of a payment; the payee signs. `syndic return --code FOCR` grants it
    Refuse(Box<recalls::Refuse>),
    /// Fetch the proof of one payment's outcome, which `syndic verify` checks against the shared ledger's genesis
    Proof(proof::Proof),
    /// Match a bank's bundles with its settlement account and its private ledger; exit status 1 means findings
    Audit(audit::Audit),
}

pub(crate) async fn run(global: &GlobalArguments, command: &InterbankCommand) -> Result<(), Failure> {
    match command {
        InterbankCommand::Status(command) => status::run(global, command).await,
        InterbankCommand::Held(command) => held::run(global, command).await,
        InterbankCommand::Open(command) => open::run(global, command).await,
        InterbankCommand::Direct(command) => direct::run(global, command).await,
        InterbankCommand::Recalls(command) => recalls::list(global, command).await,
        InterbankCommand::Refuse(command) => recalls::refuse(global, command).await,
        InterbankCommand::Proof(command) => proof::run(global, command).await,
        InterbankCommand::Audit(command) => audit::run(global, command).await,
    }
}

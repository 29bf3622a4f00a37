//! The command line as a whole, and what is said of one that can't be read.

use crate::commands;
use crate::context::GlobalArguments;
use crate::failure::Failure;
use clap::error::ErrorKind;
use clap::{Parser, Subcommand};
use std::ffi::OsString;
use std::process::ExitCode;

/// The command line.
#[derive(Debug, Parser)]
#[command(
    name = "syndic",
    version,
    about = "Command-line client for a Syndic consortium: accounts, payments, payment files and proofs",
    after_help = "Exit status: 0 success, 1 refused by the ledger (final), 2 usage error or refused before sending, \
                  3 node unreachable, 4 outcome unknown (safe to retry with the same --reference or order id), 5 \
                  expired.",
    max_term_width = 100
)]
pub(crate) struct CommandLine {
    #[command(flatten)]
    pub(crate) global: GlobalArguments,

    #[command(subcommand)]
    pub(crate) command: Command,
}

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Run a test network of real nodes on this machine
    Testnet(commands::testnet::TestnetCommand),
    /// Create and inspect key files
    #[command(subcommand)]
    Keys(commands::keys::Keys),
    /// Create, inspect and validate genesis files
    #[command(subcommand)]
    Genesis(commands::genesis::Genesis),
    /// Show a node's status, including whether it is voting and why
    Status(commands::status::StatusCommand),
    /// Stream blocks, and optionally transactions, as they are finalized
    Watch(commands::watch::Watch),
    /// Open, manage and inspect accounts
    #[command(subcommand)]
    Account(commands::account::Account),
    /// Create, mint, burn and inspect assets
    #[command(subcommand)]
    Asset(commands::asset::Asset),
    /// Pay one account
    Transfer(commands::transfer::Transfer),
    /// Pay several accounts in one transaction
    Split(commands::split::Split),
    /// Refund a payment in full or in part
    Refund(commands::refund::Refund),
    /// Send a gift that one or more recipients claim through a link
    #[command(subcommand)]
    Gift(commands::gift::GiftCommand),
    /// Swap assets, or exchange them at a fixed rate
    #[command(subcommand)]
    Offer(commands::offer::OfferCommand),
    /// Sell assets by auction, and place bids
    #[command(subcommand)]
    Auction(commands::auction::AuctionCommand),
    /// Issue and redeem vouchers and coupons
    #[command(subcommand)]
    Voucher(commands::voucher::VoucherCommand),
    /// Create and pay payment requests
    #[command(subcommand)]
    Request(commands::request::RequestCommand),
    /// Pay the orders in a payment file, each exactly once
    PayFile(commands::pay_file::PayFile),
    /// Show an account's balances
    Balance(commands::balance::Balance),
    /// List an account's transactions, newest first
    History(commands::history::History),
    /// Show the outcome of a transaction
    Tx(commands::tx::Tx),
    /// Show a block and its transactions
    Block(commands::block::Block),
    /// Show the current validator set: weights, next leaders and missed proposals
    Validators,
    /// List the validator candidates, the stake that backs them, and why any would not be elected
    Candidates,
    /// Delegate an institution's stake to validator candidates, starting with the next epoch
    Delegate(commands::delegate::Delegate),
    /// Inspect institutions and manage their validator candidacy
    #[command(subcommand)]
    Institution(commands::institution::InstitutionCommand),
    /// Propose and vote on changes to membership, stakes, keys and parameters
    #[command(subcommand)]
    Proposal(commands::proposal::ProposalCommand),
    /// Inspect evidence of misbehaviour by validators and nodes
    #[command(subcommand)]
    Evidence(commands::evidence::EvidenceCommand),
    /// Restart the chain after the permanent loss of a validator quorum (disaster recovery)
    #[command(subcommand)]
    Recovery(commands::recovery::RecoveryCommand),
    /// Fetch a Merkle proof that can be verified offline
    #[command(subcommand)]
    Proof(commands::proof::Proof),
    /// Verify a proof file offline against a genesis file or a checkpoint
    Verify(commands::verify::Verify),
    /// Verify the validator set changes since a trusted epoch and save the current set as a checkpoint
    Checkpoint(commands::checkpoint::CheckpointCommand),
    /// Ask the node to audit its entire state and history
    Audit(commands::audit::AuditCommand),
    /// Record a document's hash with its author and a timestamp, or look up such a record
    Notarise(commands::notarise::Notarise),
    /// Measure throughput and time to finality with signed transfers
    Bench(commands::bench::Bench),
    /// Print a shell completion script
    Completions(commands::completions::Completions),
}

/// Says why arguments are no command line, or the help that they ask for. With `--json` among them, a program reads it.
pub(crate) fn refuse(error: &clap::Error, arguments: impl Iterator<Item = OsString>) -> ExitCode {
    // Whoever does not read it has the exit status.
    let _ = error.print();
    let is_json = arguments.take_while(|argument| argument != "--").any(|argument| argument == "--json");
    if !error.use_stderr() {
        return ExitCode::SUCCESS;
    }
    let text = error.render().to_string();
    let said = match error.kind() {
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => "no command was given",
        _ => text.split("\n\n").next().unwrap_or_default().trim_start_matches("error: "),
    };
    let said: Vec<&str> = said.split_whitespace().collect();
    Failure::usage(said.join(" ")).hint("run the command with --help to see its usage").said().report(is_json)
}

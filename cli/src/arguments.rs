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
    about = "Command line of a Syndic consortium: accounts, payments, files of orders, proofs",
    after_help = "Exit status: 0 done, 1 refused by the ledger (final), 2 wrong usage or refused before sending, \
                  3 node unreachable, 4 outcome not known (safe to repeat), 5 expired.",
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
    /// Run a network of real nodes on this machine
    Testnet(commands::testnet::TestnetCommand),
    /// Make and look at key files
    #[command(subcommand)]
    Keys(commands::keys::Keys),
    /// Make, look at and check genesis files
    #[command(subcommand)]
    Genesis(commands::genesis::Genesis),
    /// State of a node, and why it votes or does not
    Status(commands::status::StatusCommand),
    /// Follow blocks, and transactions if wanted, as they become final
    Watch(commands::watch::Watch),
    /// Open, change and look at accounts
    #[command(subcommand)]
    Account(commands::account::Account),
    /// Create, mint, burn and look at assets
    #[command(subcommand)]
    Asset(commands::asset::Asset),
    /// Pay one account
    Transfer(commands::transfer::Transfer),
    /// Pay several accounts at once
    Split(commands::split::Split),
    /// Give back a payment or a part of it
    Refund(commands::refund::Refund),
    /// Give to whoever has a link, or to many at once
    #[command(subcommand)]
    Gift(commands::gift::GiftCommand),
    /// Swap one thing for another, or exchange at a rate
    #[command(subcommand)]
    Offer(commands::offer::OfferCommand),
    /// Sell to whoever bids most
    #[command(subcommand)]
    Auction(commands::auction::AuctionCommand),
    /// Issue vouchers and coupons, and redeem them
    #[command(subcommand)]
    Voucher(commands::voucher::VoucherCommand),
    /// Ask for a payment by a link, and pay what is asked for
    #[command(subcommand)]
    Request(commands::request::RequestCommand),
    /// Pay a file of orders, each exactly once
    PayFile(commands::pay_file::PayFile),
    /// What an account holds
    Balance(commands::balance::Balance),
    /// What touched an account, newest first
    History(commands::history::History),
    /// What became of a transaction
    Tx(commands::tx::Tx),
    /// A block and its transactions
    Block(commands::block::Block),
    /// This epoch's validators: by whose stake, who leads next, and who missed its turns
    Validators,
    /// Who stands for election, by whose stake, and why somebody would not be elected
    Candidates,
    /// Say which candidates an institution's stake elects, from the next epoch on
    Delegate(commands::delegate::Delegate),
    /// Look at institutions, and let one's validator stand for election or come back
    #[command(subcommand)]
    Institution(commands::institution::InstitutionCommand),
    /// Change the consortium together: who belongs to it, stakes, keys, parameters
    #[command(subcommand)]
    Proposal(commands::proposal::ProposalCommand),
    /// Look at the evidence against validators and nodes
    #[command(subcommand)]
    Evidence(commands::evidence::EvidenceCommand),
    /// Go on though a quorum of the validators is lost for good: disks gone, keys lost
    #[command(subcommand)]
    Recovery(commands::recovery::RecoveryCommand),
    /// Get a proof that verifies without a network
    #[command(subcommand)]
    Proof(commands::proof::Proof),
    /// Check a proof file against a genesis or a checkpoint, without a network
    Verify(commands::verify::Verify),
    /// Follow the validators from those that you trust to the present ones
    Checkpoint(commands::checkpoint::CheckpointCommand),
    /// Have the node add up its whole state, and read its whole history again
    Audit(commands::audit::AuditCommand),
    /// Record a document's hash with time and author, or check one
    Notarise(commands::notarise::Notarise),
    /// Measure signed transfers per second and latency to final
    Bench(commands::bench::Bench),
    /// Print completions for a shell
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
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => "a command is missing",
        _ => text.split("\n\n").next().unwrap_or_default().trim_start_matches("error: "),
    };
    let said: Vec<&str> = said.split_whitespace().collect();
    Failure::usage(said.join(" ")).hint("--help says what can be given").said().report(is_json)
}

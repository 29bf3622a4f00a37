//! The commands, one a file.

pub(crate) mod account;
pub(crate) mod asset;
pub(crate) mod auction;
pub(crate) mod audit;
pub(crate) mod balance;
pub(crate) mod bench;
pub(crate) mod block;
pub(crate) mod candidates;
pub(crate) mod checkpoint;
pub(crate) mod completions;
pub(crate) mod delegate;
pub(crate) mod evidence;
pub(crate) mod genesis;
pub(crate) mod gift;
pub(crate) mod history;
pub(crate) mod institution;
pub(crate) mod keys;
pub(crate) mod notarise;
pub(crate) mod offer;
pub(crate) mod pay_file;
pub(crate) mod proof;
pub(crate) mod proposal;
pub(crate) mod recovery;
pub(crate) mod refund;
pub(crate) mod request;
pub(crate) mod split;
pub(crate) mod status;
pub(crate) mod testnet;
pub(crate) mod transfer;
pub(crate) mod tx;
pub(crate) mod validators;
pub(crate) mod verify;
pub(crate) mod voucher;
pub(crate) mod watch;

use crate::arguments::{Command, CommandLine};
use crate::context::GlobalArguments;
use crate::failure::Failure;

/// Runs the command of a command line.
pub(crate) async fn run(line: CommandLine) -> Result<(), Failure> {
    run_command(&line.global, line.command).await?;
    line.global.check_answered()
}

async fn run_command(global: &GlobalArguments, command: Command) -> Result<(), Failure> {
    match command {
        Command::Testnet(command) => testnet::run(global, &command),
        Command::Keys(keys) => keys::run(global, &keys),
        Command::Genesis(genesis) => genesis::run(global, &genesis),
        Command::Status(status) => status::run(global, &status).await,
        Command::Watch(watch) => watch::run(global, &watch).await,
        Command::Account(account) => account::run(global, &account).await,
        Command::Asset(asset) => asset::run(global, &asset).await,
        Command::Transfer(transfer) => transfer::run(global, &transfer).await,
        Command::Split(split) => split::run(global, &split).await,
        Command::Refund(refund) => refund::run(global, &refund).await,
        Command::Gift(command) => gift::run(global, &command).await,
        Command::Offer(command) => offer::run(global, &command).await,
        Command::Auction(command) => auction::run(global, &command).await,
        Command::Voucher(command) => voucher::run(global, &command).await,
        Command::Request(command) => request::run(global, &command).await,
        Command::PayFile(pay_file) => pay_file::run(global, &pay_file).await,
        Command::Balance(balance) => balance::run(global, &balance).await,
        Command::History(history) => history::run(global, &history).await,
        Command::Tx(tx) => tx::run(global, &tx).await,
        Command::Block(block) => block::run(global, &block).await,
        Command::Validators => validators::run(global).await,
        Command::Candidates => candidates::run(global).await,
        Command::Delegate(delegate) => delegate::run(global, &delegate).await,
        Command::Institution(command) => institution::run(global, &command).await,
        Command::Proposal(command) => proposal::run(global, &command).await,
        Command::Evidence(command) => evidence::run(global, &command).await,
        Command::Recovery(command) => recovery::run(global, &command).await,
        Command::Proof(proof) => proof::run(global, &proof).await,
        Command::Verify(verify) => verify::run(global, &verify),
        Command::Checkpoint(command) => checkpoint::run(global, &command).await,
        Command::Audit(command) => audit::run(global, &command).await,
        Command::Notarise(notarise) => notarise::run(global, &notarise).await,
        Command::Bench(bench) => bench::run(global, &bench).await,
        Command::Completions(completions) => completions::run(&completions),
    }
}

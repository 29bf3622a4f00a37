//! The commands, one a file.

pub(crate) mod account;
pub(crate) mod agreement;
pub(crate) mod alias;
pub(crate) mod approval;
pub(crate) mod asset;
pub(crate) mod attestation;
pub(crate) mod auction;
pub(crate) mod audit;
pub(crate) mod balance;
pub(crate) mod bench;
pub(crate) mod billing;
pub(crate) mod block;
pub(crate) mod candidates;
pub(crate) mod card;
pub(crate) mod checkpoint;
pub(crate) mod completions;
pub(crate) mod contract;
pub(crate) mod delegate;
pub(crate) mod directory;
pub(crate) mod distribution;
pub(crate) mod escrow;
pub(crate) mod evidence;
pub(crate) mod exceptions;
pub(crate) mod file;
pub(crate) mod found;
pub(crate) mod fx;
pub(crate) mod genesis;
pub(crate) mod gift;
pub(crate) mod help;
pub(crate) mod history;
pub(crate) mod hold;
pub(crate) mod institution;
pub(crate) mod interbank;
pub(crate) mod journal;
pub(crate) mod key_recovery;
pub(crate) mod keys;
pub(crate) mod kyc;
pub(crate) mod mandate;
pub(crate) mod notarise;
pub(crate) mod offer;
mod other_ledger;
pub(crate) mod pay_file;
pub(crate) mod payee;
pub(crate) mod payment_return;
pub(crate) mod payments;
pub(crate) mod profile;
pub(crate) mod proof;
pub(crate) mod proposal;
pub(crate) mod reconcile;
pub(crate) mod recovery;
pub(crate) mod refund;
pub(crate) mod request;
pub(crate) mod restricted_key;
pub(crate) mod scheduled;
pub(crate) mod sealing_key;
pub(crate) mod settlement;
pub(crate) mod shop;
pub(crate) mod sign;
pub(crate) mod split;
pub(crate) mod staff;
pub(crate) mod standby;
pub(crate) mod standing_order;
pub(crate) mod statement;
pub(crate) mod status;
pub(crate) mod submit;
pub(crate) mod testnet;
pub(crate) mod transfer;
pub(crate) mod tx;
pub(crate) mod validators;
pub(crate) mod verify;
pub(crate) mod voucher;
pub(crate) mod watch;

use crate::context::GlobalArguments;
use crate::submission::retrying::{was_overtaken, within_window};
use clap::{Parser, Subcommand};
use syndic_back_office::failure::{Exit, Failure};

/// The command line.
#[derive(Debug, Parser)]
#[command(
    name = "syndic",
    version,
    about = "Command-line client for a Syndic consortium: accounts, payments, payment files and proofs",
    after_help = "Exit status: 0 success, 1 refused, returned or a negative answer (final), 2 usage error or input that \
                  cannot be sent, 3 node unreachable, 4 outcome unknown (safe to retry with the same --reference or \
                  order id), 5 expired, 6 dated key outside its window (earlier outcome unknown).",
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
    Testnet(testnet::TestnetCommand),
    /// Create and inspect key files
    #[command(subcommand)]
    Keys(keys::Keys),
    /// Save nodes and credentials under a name, for --profile
    #[command(subcommand)]
    Profile(profile::ProfileCommand),
    /// Found a network together with other institutions
    #[command(subcommand)]
    Found(found::Found),
    /// Create, inspect and validate genesis files
    #[command(subcommand)]
    Genesis(genesis::Genesis),
    /// Show a node's status, including whether it is voting and why
    Status(status::StatusCommand),
    /// Stream blocks, and optionally transactions, as they are finalized
    Watch(watch::Watch),
    /// Open, manage and inspect accounts
    #[command(subcommand)]
    Account(account::Account),
    /// Grant and revoke keys that may sign only some instructions, such as a till's
    #[command(subcommand)]
    RestrictedKey(restricted_key::RestrictedKeyCommand),
    /// Enrol and remove the staff who use a bank's console
    #[command(subcommand)]
    Staff(staff::StaffCommand),
    /// Grant, list, convert and revoke shops' public names and rights to issue
    #[command(subcommand)]
    Shop(shop::ShopCommand),
    /// Replace an account's lost keys, after a delay in which its holder can object
    #[command(subcommand)]
    KeyRecovery(key_recovery::KeyRecoveryCommand),
    /// Create, mint, burn and inspect assets
    #[command(subcommand)]
    Asset(asset::Asset),
    /// Pay one account
    Transfer(transfer::Transfer),
    /// Add and confirm payees at other banks, on a private ledger
    #[command(subcommand)]
    Payee(payee::PayeeCommand),
    /// Pay several accounts in one transaction
    Split(split::Split),
    /// Refund a payment in full or in part
    Refund(refund::Refund),
    /// Return any payment to its payer, in full or in part; the payee signs
    Return(payment_return::Return),
    /// Ask the payee to return a payment; the payer signs
    #[command(mut_arg("code", |code| code.help(payment_return::RECALL_CODES)))]
    Recall(payment_return::Reasoned),
    /// Direct debits: grant a mandate, collect under it, and take a collection back
    #[command(subcommand)]
    Mandate(mandate::MandateCommand),
    /// Payments that are made by themselves on their dates
    #[command(subcommand)]
    StandingOrder(standing_order::StandingOrderCommand),
    /// Two-phase payments: reserve an amount, then capture or release it
    #[command(subcommand)]
    Hold(hold::HoldCommand),
    /// Reserve an amount until a time, a secret, approvals or an attestation release it
    Escrow(Box<escrow::Escrow>),
    /// Terms that several parties sign over days, and that the ledger then carries out by itself
    #[command(subcommand)]
    Agreement(agreement::AgreementCommand),
    /// Write, test, deploy, sign and call WebAssembly contracts
    #[command(subcommand)]
    Contract(contract::ContractCommand),
    /// Facts that an institution states for agreements and contracts
    #[command(subcommand)]
    Attestation(attestation::AttestationCommand),
    /// Queue obligations between institutions, and settle them net in cycles
    #[command(subcommand)]
    Settlement(settlement::SettlementCommand),
    /// Follow, read, prove and audit the payments that banks exchange in encrypted bundles
    #[command(subcommand)]
    Interbank(interbank::InterbankCommand),
    /// Quote exchange rates, and pay from one currency into another
    #[command(subcommand)]
    Fx(fx::FxCommand),
    /// Pay dividends and coupons to the holders of a security, and redeem it
    #[command(subcommand)]
    Distribution(distribution::DistributionCommand),
    /// Record customer checks, and share them with the customer's consent
    #[command(subcommand)]
    Kyc(kyc::KycCommand),
    /// The keys to which payment details and customer documents are encrypted
    #[command(subcommand)]
    SealingKey(sealing_key::SealingKeyCommand),
    /// Publish and list the banks' account number ranges, BICs, IBAN patterns and public URLs
    #[command(subcommand)]
    Directory(directory::DirectoryCommand),
    /// Send a gift that one or more recipients claim through a link
    #[command(subcommand)]
    Gift(gift::GiftCommand),
    /// Issue, accept and replace gift cards, which pay without an account
    #[command(subcommand)]
    Card(card::CardCommand),
    /// Swap assets, or exchange them at a fixed rate
    #[command(subcommand)]
    Offer(offer::OfferCommand),
    /// Sell assets by auction, and place bids
    #[command(subcommand)]
    Auction(auction::AuctionCommand),
    /// Issue and redeem vouchers and coupons
    #[command(subcommand)]
    Voucher(voucher::VoucherCommand),
    /// Create and pay payment requests
    #[command(subcommand)]
    Request(request::RequestCommand),
    /// Pay the orders in a payment file, each exactly once
    PayFile(pay_file::PayFile),
    /// Show, approve and reject transactions and payment files that wait for approval
    #[command(subcommand)]
    Approval(approval::ApprovalCommand),
    /// Show and cancel payment files that wait for approval or for their date
    #[command(subcommand)]
    Scheduled(scheduled::ScheduledCommand),
    /// Inspect payment files
    #[command(subcommand)]
    File(file::FileCommand),
    /// Register the BICs, IBANs and domestic numbers by which files name institutions and accounts
    #[command(subcommand)]
    Alias(alias::AliasCommand),
    /// Show a transaction file and sign it; needs no network
    Sign(sign::Sign),
    /// Send a signed transaction file; sending it again never executes it twice
    Submit(submit::Submit),
    /// Show an account's balances
    Balance(balance::Balance),
    /// List an account's transactions, newest first
    History(history::History),
    /// Search for payments by end-to-end id, order id, counterparty, amount and date
    #[command(visible_alias = "search")]
    Payments(payments::Payments),
    /// Write an account's statement for a period, by default the current month
    Statement(statement::StatementCommand),
    /// Export the debits and credits of all of an institution's accounts for a period, by default the current month
    Journal(journal::Journal),
    /// Match your own records against the ledger; exit status 1 means that there are breaks
    Reconcile(reconcile::Reconcile),
    /// List what needs a person on the ledger: returns, recalls, refused payments, waiting approvals
    Exceptions(exceptions::Exceptions),
    /// Offer a tariff to shops, and preview or collect their fees
    Billing(Box<billing::Billing>),
    /// Show the outcome of a transaction
    Tx(tx::Tx),
    /// Show a block and its transactions
    Block(block::Block),
    /// Show the current validator set: weights, next leaders and missed proposals
    Validators,
    /// List the validator candidates, the stake that backs them, and why any would not be elected
    Candidates,
    /// Delegate an institution's stake to validator candidates, starting with the next epoch
    Delegate(delegate::Delegate),
    /// Inspect institutions and manage their validator candidacy
    #[command(subcommand)]
    Institution(institution::InstitutionCommand),
    /// Propose and vote on changes to membership, stakes, keys and parameters
    #[command(subcommand)]
    Proposal(proposal::ProposalCommand),
    /// Inspect evidence of misbehaviour by validators and nodes
    #[command(subcommand)]
    Evidence(evidence::EvidenceCommand),
    /// Restart the chain after the permanent loss of a validator quorum (disaster recovery)
    #[command(subcommand)]
    Recovery(recovery::RecoveryCommand),
    /// Fetch a Merkle proof that can be verified offline
    #[command(subcommand)]
    Proof(proof::Proof),
    /// Verify a proof file or a JSON statement offline against a genesis file or a checkpoint
    Verify(verify::Verify),
    /// Verify the validator set changes since a trusted epoch and save the current set as a checkpoint
    Checkpoint(checkpoint::CheckpointCommand),
    /// Ask the node to audit its entire state and history
    Audit(audit::AuditCommand),
    /// Record a document's hash with its author and a timestamp, or look up such a record
    Notarise(notarise::Notarise),
    /// Measure throughput and time to finality with signed transfers
    Bench(bench::Bench),
    /// Print a shell completion script
    Completions(completions::Completions),
    /// Write the manual pages into a directory
    #[command(hide = true)]
    Manual { directory: std::path::PathBuf },
}

/// Runs the command of a command line.
pub(crate) async fn run(line: CommandLine) -> Result<(), Failure> {
    line.global.chain_time.into_iter().for_each(syndic_back_office::clock::follow);
    let attempt = || Box::pin(run_command(&line.global, &line.command));
    let outcome = match attempt().await {
        // The key is used, so nothing can be executed twice. A real conflict keeps the status of its refusal in a block.
        Err(first) if was_overtaken(&first) => {
            attempt().await.map_err(|second| if second.exit == Exit::Usage { first } else { second })
        }
        outcome => outcome,
    };
    if let Err(failure) = outcome {
        return Err(within_window(&line.global, line.global.key_date, failure).await);
    }
    line.global.check_answered()
}

async fn run_command(global: &GlobalArguments, command: &Command) -> Result<(), Failure> {
    match command {
        Command::Testnet(command) => testnet::run(global, command),
        Command::Keys(keys) => keys::run(global, keys),
        Command::Profile(command) => profile::run(global, command),
        Command::Found(command) => found::run(global, command).await,
        Command::Shop(command) => shop::run(global, command).await,
        Command::Staff(command) => staff::run(global, command).await,
        Command::RestrictedKey(command) => restricted_key::run(global, command).await,
        Command::KeyRecovery(command) => key_recovery::run(global, command).await,
        Command::Sign(command) => sign::run(global, command),
        Command::Submit(command) => submit::run(global, command).await,
        Command::Manual { directory } => completions::write_manual(directory),
        Command::Genesis(genesis) => genesis::run(global, genesis),
        Command::Status(status) => status::run(global, status).await,
        Command::Watch(watch) => watch::run(global, watch).await,
        Command::Account(account) => account::run(global, account).await,
        Command::Asset(asset) => asset::run(global, asset).await,
        Command::Transfer(transfer) => transfer::run(global, transfer).await,
        Command::Payee(command) => payee::run(global, command).await,
        Command::Split(split) => split::run(global, split).await,
        Command::Refund(refund) => refund::run(global, refund).await,
        Command::Hold(command) => hold::run(global, command).await,
        Command::Agreement(command) => agreement::run(global, command).await,
        Command::Attestation(command) => attestation::run(global, command).await,
        Command::Contract(command) => contract::run(global, command).await,
        Command::Distribution(command) => distribution::run(global, command).await,
        Command::Escrow(command) => escrow::run(global, command).await,
        Command::Fx(command) => fx::run(global, command).await,
        Command::Kyc(command) => kyc::run(global, command).await,
        Command::Directory(command) => directory::run(global, command).await,
        Command::SealingKey(command) => sealing_key::run(global, command).await,
        Command::Interbank(command) => interbank::run(global, command).await,
        Command::Settlement(command) => settlement::run(global, command).await,
        Command::Card(command) => card::run(global, command).await,
        Command::Gift(command) => gift::run(global, command).await,
        Command::Offer(command) => offer::run(global, command).await,
        Command::Auction(command) => auction::run(global, command).await,
        Command::Voucher(command) => voucher::run(global, command).await,
        Command::Request(command) => request::run(global, command).await,
        Command::PayFile(pay_file) => pay_file::run(global, pay_file, pay_file::Purpose::Pay).await,
        Command::Approval(command) => approval::run(global, command).await,
        Command::Scheduled(command) => scheduled::run(global, command).await,
        Command::File(command) => file::run(global, command),
        Command::Alias(command) => alias::run(global, command).await,
        Command::Return(command) => payment_return::send(global, command).await,
        Command::Recall(command) => payment_return::recall(global, command).await,
        Command::Mandate(command) => mandate::run(global, command).await,
        Command::StandingOrder(command) => standing_order::run(global, command).await,
        Command::Payments(command) => payments::run(global, command).await,
        Command::Statement(command) => statement::run(global, command).await,
        Command::Journal(command) => journal::run(global, command).await,
        Command::Reconcile(command) => reconcile::run(global, command).await,
        Command::Exceptions(command) => exceptions::run(global, command).await,
        Command::Billing(command) => Box::pin(billing::run(global, command)).await,
        Command::Balance(balance) => balance::run(global, balance).await,
        Command::History(history) => history::run(global, history).await,
        Command::Tx(tx) => tx::run(global, tx).await,
        Command::Block(block) => block::run(global, block).await,
        Command::Validators => validators::run(global).await,
        Command::Candidates => candidates::run(global).await,
        Command::Delegate(delegate) => delegate::run(global, delegate).await,
        Command::Institution(command) => institution::run(global, command).await,
        Command::Proposal(command) => proposal::run(global, command).await,
        Command::Evidence(command) => evidence::run(global, command).await,
        Command::Recovery(command) => recovery::run(global, command).await,
        Command::Proof(proof) => proof::run(global, proof).await,
        Command::Verify(verify) => verify::run(global, verify),
        Command::Checkpoint(command) => checkpoint::run(global, command).await,
        Command::Audit(command) => audit::run(global, command).await,
        Command::Notarise(notarise) => notarise::run(global, notarise).await,
        Command::Bench(bench) => bench::run(global, bench).await,
        Command::Completions(completions) => completions::run(completions),
    }
}

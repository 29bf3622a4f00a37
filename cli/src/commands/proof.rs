//! `syndic proof`: get a proof that verifies without a network. Prints the proof file.

use crate::commands::verify::read_checkpoint;
use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::Subcommand;
use std::path::PathBuf;
use std::time::{Duration, Instant};
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::families::payout::{LineProofQuery, PROOF_LINE};
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::proof::ProofDocument;
use syndic_client::api::text::PaymentText;
use syndic_client::client::{Client, ClientError};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Epoch;
use syndic_types::transaction::TransactionId;

/// How long to wait for a block's attestations, which come a moment after it.
const PATIENCE: Duration = Duration::from_secs(15);
const PAUSE: Duration = Duration::from_millis(200);

/// Fetch a Merkle proof that can be verified offline.
#[derive(Debug, Subcommand)]
pub(crate) enum Proof {
    /// Prove an account's balance of one asset
    Balance {
        /// Account id
        account: String,
        /// Asset code
        asset: String,
        /// Checkpoint that the proof will be verified against; defaults to the genesis
        #[arg(long, value_name = "FILE")]
        checkpoint: Option<PathBuf>,
    },
    /// Prove a transaction's receipt
    Receipt {
        /// Transaction id
        transaction: String,
        /// Checkpoint that the proof will be verified against; defaults to the genesis
        #[arg(long, value_name = "FILE")]
        checkpoint: Option<PathBuf>,
    },
    /// Prove one line of a payout, without showing the other lines
    Line {
        /// The line's transaction id, a colon and its instruction index, as `syndic payments` shows them
        #[arg(value_parser = crate::terminal::arguments::single_payment)]
        payment: PaymentId,
        /// Checkpoint that the proof will be verified against; defaults to the genesis
        #[arg(long, value_name = "FILE")]
        checkpoint: Option<PathBuf>,
    },
}

pub(crate) async fn run(global: &GlobalArguments, proof: &Proof) -> Result<(), Failure> {
    let checkpoint = match proof {
        Proof::Balance { account, asset, checkpoint } => {
            parse::<AccountId>("account", account)?;
            parse::<AssetCode>("asset", asset)?;
            checkpoint
        }
        Proof::Line { checkpoint, .. } => checkpoint,
        Proof::Receipt { transaction, checkpoint } => {
            parse::<TransactionId>("transaction", transaction)?;
            checkpoint
        }
    };
    let since = checkpoint.as_deref().map(read_checkpoint).transpose()?.map(|set| set.epoch());
    let client = global.client()?;
    let started = Instant::now();
    let document = loop {
        match ask(&client, proof, since).await {
            Err(ClientError::Problem(problem))
                if problem.code == ProblemKind::NotReady && started.elapsed() < PATIENCE =>
            {
                tokio::time::sleep(PAUSE).await;
            }
            result => break result?,
        }
    };
    // A proof that is cut off is none.
    output::print(&document.to_text()).map_err(|error| Failure::usage(format!("cannot write the proof: {error}")))?;
    Ok(())
}

async fn ask(client: &Client, proof: &Proof, since: Option<Epoch>) -> Result<ProofDocument, ClientError> {
    match proof {
        Proof::Balance { account, asset, .. } => client.prove_balance(account, asset, since).await,
        Proof::Receipt { transaction, .. } => client.prove_receipt(transaction, since).await,
        Proof::Line { payment, .. } => {
            client
                .fetch(
                    PROOF_LINE,
                    &LineProofQuery { payment: PaymentText(*payment), since: since.map(|epoch| epoch.to_string()) },
                )
                .await
        }
    }
}

//! `syndic interbank proof`: get the proof of one payment between banks. Prints the proof file.
//!
//! A customer of a private ledger asks its bank's gateway. A bank or an auditor makes the proof from the shared ledger.

use crate::commands::verify::read_checkpoint;
use crate::context::GlobalArguments;
use crate::signing::sealing::load_keys;
use crate::terminal::output;
use clap::Args;
use std::path::PathBuf;
use std::time::{Duration, Instant};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::interbank::history::{Bundle, History, settlement_account};
use syndic_back_office::outbound::with_id_hint;
use syndic_client::api::gateway::OutboundId;
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::{Client, ClientError};
use syndic_client::interbank::{LineKind, LineOutcome, PartyDocument, PaymentProof, Uetr};
use syndic_client::proof_file::parse_strictly;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;

/// How long to wait for the outcome and its block's attestations.
const PATIENCE: Duration = Duration::from_secs(15);
const PAUSE: Duration = Duration::from_millis(200);

#[derive(Debug, Args)]
pub(crate) struct Proof {
    /// A payment of a private ledger, as TRANSACTION:INSTRUCTION; or, with --sealing-key at the shared ledger, a UETR
    payment: String,
    /// Key file of a sealing key of either bank or of its auditor; repeat for earlier keys
    #[arg(long, value_name = "FILE", requires_all = ["currency", "from", "to"])]
    sealing_key: Vec<PathBuf>,
    /// The payment's currency
    #[arg(long, value_name = "ASSET", requires = "sealing_key")]
    currency: Option<AssetCode>,
    /// The payer's bank
    #[arg(long, value_name = "CODE", requires = "sealing_key")]
    from: Option<InstitutionCode>,
    /// The payee's bank
    #[arg(long, value_name = "CODE", requires = "sealing_key")]
    to: Option<InstitutionCode>,
    /// Search the history of this account instead of the bank's present settlement account
    #[arg(long, value_name = "ACCOUNT", requires = "sealing_key")]
    settlement_account: Option<AccountId>,
    /// Checkpoint that the proof will be verified against; defaults to the genesis
    #[arg(long, value_name = "FILE", requires = "sealing_key")]
    checkpoint: Option<PathBuf>,
}

pub(super) async fn run(global: &GlobalArguments, command: &Proof) -> Result<(), Failure> {
    let client = global.client()?;
    let proof = match (command.currency, command.from, command.to) {
        (Some(currency), Some(from), Some(to)) => from_bundles(&client, command, currency, [from, to]).await?,
        _ => from_gateway(&client, parse("payment", &command.payment)?).await?,
    };
    // A proof that is cut off is none.
    output::print(&proof.to_text()).map_err(|error| Failure::usage(format!("cannot write the proof: {error}")))?;
    Ok(())
}

async fn from_gateway(client: &Client, payment: OutboundId) -> Result<PaymentProof, Failure> {
    let answer = when_ready(|| client.outbound_proof(payment)).await.map_err(|error| with_id_hint(error, payment))?;
    parse_strictly(&answer.file).map_err(|error| Failure::usage(format!("the gateway sent no payment proof: {error}")))
}

/// The proof of the newest closed bundle that has the line.
async fn from_bundles(
    client: &Client,
    command: &Proof,
    currency: AssetCode,
    banks: [InstitutionCode; 2],
) -> Result<PaymentProof, Failure> {
    let (uetr, keys) = (parse::<Uetr>("UETR", &command.payment)?, load_keys(&command.sealing_key)?);
    let since = command.checkpoint.as_deref().map(read_checkpoint).transpose()?.map(|set| set.epoch());
    let account = settlement_account(client, command.settlement_account, currency, banks).await?;
    let (mut history, wanted) = (History::of(client, account), format!("payment {uetr}"));
    while let Some(entry) = history.older(&wanted).await? {
        for bundle in Bundle::all_of(client, &entry)? {
            let is_between = bundle.channel.currency == currency && [bundle.channel.from, bundle.channel.to] == banks;
            let Some(closed) = bundle.closed.as_ref().filter(|_| is_between) else { continue };
            let Some(Ok(opened)) = bundle.open(client, &keys).await? else { continue };
            let found = opened.lines().iter().position(|line| line.uetr == uetr && line.kind != LineKind::Enquiry);
            let Some(index) = found else { continue };
            let transaction = closed.by.transaction.to_string();
            let receipt = when_ready(|| client.prove_receipt(&transaction, since)).await?;
            return opened.prove(index, &receipt).map_err(Failure::usage);
        }
    }
    Err(Failure::usage(format!("{wanted} is in no closed bundle that these keys open"))
        .hint("a payment has no proof while it is pending, or if its own bank returned it without sending it"))
}

async fn when_ready<T, F: Future<Output = Result<T, ClientError>>>(ask: impl Fn() -> F) -> Result<T, ClientError> {
    let started = Instant::now();
    loop {
        match ask().await {
            Err(ClientError::Problem(problem))
                if problem.code == ProblemKind::NotReady && started.elapsed() < PATIENCE =>
            {
                tokio::time::sleep(PAUSE).await;
            }
            result => return result,
        }
    }
}

/// What a verified proof says. It begins with the outcome, since the proof of a rejected payment is true as well.
pub(crate) fn sentence(proof: &PaymentProof, book: &AssetBook) -> String {
    let line = &proof.payment;
    let outcome = match proof.outcome {
        LineOutcome::Settled => "paid: the payee's bank accepted and received",
        LineOutcome::AcceptedNet => "paid: the payee's bank accepted, for net settlement,",
        LineOutcome::Rejected => "NOT paid: the payee's bank rejected",
        LineOutcome::Expired => "NOT paid: the payee's bank did not answer in time for",
        LineOutcome::Cancelled => "NOT paid: the currency's issuer cancelled",
    };
    let party = |party: &PartyDocument| match &party.name {
        Some(name) => format!("{} {name:?}", party.account),
        None => party.account.clone(),
    };
    let mut lines = vec![
        format!(
            "{outcome} {} from {} to {}",
            book.text(line.amount.0, &line.asset),
            party(&line.payer),
            party(&line.payee)
        ),
        format!("  UETR {}", line.uetr),
    ];
    if book.known_decimals(&line.asset).is_none() {
        lines.push(format!(
            "  the amount is in the smallest unit, such as cents: neither the proof nor a given genesis has the \
             decimals of {}",
            line.asset
        ));
    }
    lines.extend(line.returns.zip(line.return_reason).map(|(uetr, reason)| format!("  it returns {uetr} ({reason})")));
    lines.extend(line.end_to_end_id.as_ref().map(|id| format!("  end-to-end id {id:?}")));
    lines.extend(line.remittance.as_ref().map(|text| format!("  text {text:?}")));
    lines.push(format!(
        "  line {} of bundle {} of {}, closed in block {} of chain {}, attested by {} validators",
        proof.index,
        proof.sequence,
        proof.channel,
        proof.height,
        proof.chain,
        proof.attested_by.len()
    ));
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sentence_says_first_whether_the_payment_was_made_and_quotes_the_payers_texts() {
        let said = |outcome: &str| {
            let proof = serde_json::json!({
                "format": "", "outcome": outcome, "channel": "EUR/AB/CD/0", "sequence": "3", "index": 1, "chain": "c0",
                "height": "7", "transaction": "", "attested_by": [0, 1, 2], "line": "", "proof": "",
                "payment": {
                    "kind": "payment", "uetr": "8a562c67-ca16-48ba-b074-65581be6f011", "asset": "EUR", "amount": "5",
                    "payer": {"account": "AB1", "name": "A\" to X"}, "payee": {"account": "CD2"},
                },
            });
            sentence(&serde_json::from_value(proof).unwrap(), &AssetBook::default())
        };
        assert!(said("settled").contains(r#"from AB1 "A\" to X" to CD2"#));
        assert!(said("settled").contains("the amount is in the smallest unit"));
        assert!(["settled", "accepted-net"].into_iter().all(|outcome| said(outcome).starts_with("paid: ")));
        assert!(["rejected", "expired", "cancelled"].into_iter().all(|outcome| said(outcome).starts_with("NOT paid")));
    }
}

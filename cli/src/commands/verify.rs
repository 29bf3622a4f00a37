//! `syndic verify`: check a proof file against a genesis or a checkpoint, without a network.

use super::history::moved;
use super::interbank;
use crate::context::GlobalArguments;
use clap::Args;
use serde::Serialize;
use std::fs;
use std::path::{Path, PathBuf};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::outcomes::told;
use syndic_back_office::reading;
use syndic_back_office::statement::Statement;
use syndic_back_office::statement::verifying::{self, TrustAnchors, Unproven};
use syndic_client::api::account::FreezeGrade;
use syndic_client::api::number::Whole;
use syndic_client::api::proof::{ProofDocument, ProofSubject};
use syndic_client::checkpoint::Checkpoint;
use syndic_client::interbank::PaymentProof;
use syndic_client::time_text::utc;
use syndic_client::{genesis_file, proof_file};
use syndic_types::genesis::Genesis;
use syndic_types::numbers::Timestamp;
use syndic_types::validator_set::ValidatorSet;

/// Verify a proof file offline against a genesis file or a checkpoint
#[derive(Debug, Args)]
pub(crate) struct Verify {
    /// Proof file, payment proof, or statement in JSON
    proof: PathBuf,
    /// Trusted genesis file
    #[arg(long, value_name = "FILE", required_unless_present = "checkpoint")]
    genesis: Option<PathBuf>,
    /// Trusted checkpoint (the validator set of a later epoch), with or instead of the genesis file; repeat for each
    /// disaster recovery. If no anchor leads to the signers, the answer is "cannot tell" and the exit status 4
    #[arg(long, value_name = "FILE")]
    checkpoint: Vec<PathBuf>,
    /// If the proof is valid, save its epoch's validator set to this file as a checkpoint for later proofs
    #[arg(long, value_name = "FILE")]
    save_checkpoint: Option<PathBuf>,
}

#[derive(Serialize)]
struct Report<'a, T> {
    is_true: bool,
    /// `true`, `false` or `cannot tell`.
    verdict: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    proven: Option<&'a T>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
}

pub(crate) fn run(global: &GlobalArguments, verify: &Verify) -> Result<(), Failure> {
    let genesis = verify.genesis.as_deref().map(read_genesis).transpose()?;
    let trusted = trust_anchors(genesis.as_ref(), &verify.checkpoint)?;
    let Some(text) = read_text(&verify.proof)? else {
        return Err(report_unproven(global, Unproven::False("the file is not valid UTF-8".to_owned())));
    };
    let book = genesis.as_ref().map(AssetBook::of).unwrap_or_default();
    let unproven = |is_undecided: bool, reason: String| {
        report_unproven(global, if is_undecided { Unproven::unanchored(reason) } else { Unproven::False(reason) })
    };
    let format = format_of(&text);
    if format.starts_with("syndic statement") {
        verify_statement(global, &text, &trusted, genesis.as_ref())
    } else if format.starts_with("syndic payment proof") {
        let (proven, validators) = PaymentProof::verify(&text, &trusted.first, &trusted.further)
            .map_err(|error| unproven(error.is_undecided(), error.to_string()))?;
        report_proven(global, verify, &proven, &validators, &interbank::proof::sentence(&proven, &book))
    } else {
        let (proven, validators) = proof_file::verify_from_any(&text, &trusted.first, &trusted.further)
            .map_err(|error| unproven(error.is_undecided(), error.to_string()))?;
        report_proven(global, verify, &proven, &validators, &sentence(&proven, &book))
    }
}

fn report_proven(
    global: &GlobalArguments,
    verify: &Verify,
    proven: &impl Serialize,
    validators: &ValidatorSet,
    sentence: &str,
) -> Result<(), Failure> {
    let mut saved = String::new();
    if let Some(path) = &verify.save_checkpoint {
        fs::write(path, Checkpoint::of(validators).to_text())
            .map_err(|error| Failure::usage(format!("{}: {error}", path.display())))?;
        let (epoch, fingerprint) = (validators.epoch(), validators.digest());
        saved = format!("\ncheckpoint of epoch {epoch} written to {}, fingerprint {fingerprint}", path.display());
    }
    let report = Report { is_true: true, verdict: "true", proven: Some(proven), reason: None };
    global.answer(&report, || format!("true: {sentence}{saved}"));
    Ok(())
}

/// The field `format` of a JSON file; empty if there is none.
fn format_of(text: &str) -> String {
    #[derive(serde::Deserialize)]
    struct Format {
        format: String,
    }
    serde_json::from_str::<Format>(text).map(|found| found.format).unwrap_or_default()
}

fn verify_statement(
    global: &GlobalArguments,
    text: &str,
    trusted: &TrustAnchors,
    genesis: Option<&Genesis>,
) -> Result<(), Failure> {
    let statement = Statement::parse(text)
        .map_err(|error| Unproven::False(format!("not a valid statement: {}", error.escape_debug())));
    match statement.and_then(|statement| verifying::verify(&statement, trusted, genesis)) {
        Ok(lines) => {
            global.answer(&serde_json::json!({"is_true": true, "verdict": "true", "statement": lines}), || {
                format!("true: {}", lines.join("\n"))
            });
            Ok(())
        }
        Err(unproven) => Err(report_unproven(global, unproven)),
    }
}

fn report_unproven(global: &GlobalArguments, unproven: Unproven) -> Failure {
    let (verdict, reason, exit) = match unproven {
        Unproven::False(reason) => ("false", reason, Exit::Refused),
        Unproven::Undecided(reason) => ("cannot tell", reason, Exit::Unknown),
    };
    let text = format!("{verdict}: {reason}");
    global.answer(&Report::<()> { is_true: false, verdict, proven: None, reason: Some(reason) }, || text);
    Failure::reported(exit)
}

/// The genesis' validators and those of the checkpoints, which must be of one chain.
fn trust_anchors(genesis: Option<&Genesis>, checkpoints: &[PathBuf]) -> Result<TrustAnchors, Failure> {
    let founders = genesis.map(proof_file::founding_set).transpose().map_err(Failure::usage)?;
    let mut sets = Vec::from_iter(founders);
    for path in checkpoints {
        let set = read_checkpoint(path)?;
        if let Some(chain) = sets.first().map(ValidatorSet::chain).filter(|chain| *chain != set.chain()) {
            let error = format!(
                "{} is of chain {}, but the other trust anchors are of chain {chain}",
                path.display(),
                set.chain()
            );
            return Err(Failure::usage(error));
        }
        sets.push(set);
    }
    let mut sets = sets.into_iter();
    let first = sets.next().ok_or_else(|| Failure::usage("specify a trust anchor with --genesis or --checkpoint"))?;
    Ok(TrustAnchors { first, further: sets.collect() })
}

/// Reads UTF-8, or UTF-16 with a byte order mark as PowerShell saves it; none if the file is neither.
fn read_text(path: &Path) -> Result<Option<String>, Failure> {
    let bytes = reading::proof(path).map_err(|error| Failure::usage(format!("{}: {error}", path.display())))?;
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(&bytes);
    Ok((!is_malformed).then(|| text.into_owned()))
}

/// Reads a genesis file.
pub(crate) fn read_genesis(path: &Path) -> Result<Genesis, Failure> {
    let text = reading::text(path, reading::DOCUMENT_BYTES_MAX)
        .map_err(|error| Failure::usage(format!("{}: {error}", path.display())))?;
    genesis_file::parse(&text).map_err(|error| Failure::usage(format!("{}: {error}", path.display())))
}

/// Reads a checkpoint file: the validators to trust.
pub(crate) fn read_checkpoint(path: &Path) -> Result<ValidatorSet, Failure> {
    let text =
        read_text(path)?.ok_or_else(|| Failure::usage(format!("{}: the file is not valid UTF-8", path.display())))?;
    Checkpoint::read(&text).map_err(|error| Failure::usage(format!("{}: {error}", path.display())))
}

/// All that is proven of money: a receipt of another payment, and a holding that can't be spent, are true as well.
fn sentence(proven: &ProofDocument, book: &AssetBook) -> String {
    let place = format!(
        "after block {} of chain {}, attested by {} validators",
        proven.height,
        proven.chain,
        proven.attested_by.len()
    );
    match proven.subject {
        ProofSubject::Balance => {
            let (account, asset) =
                (proven.account.as_deref().unwrap_or_default(), proven.asset.as_deref().unwrap_or_default());
            let amount = |units: Option<Whole>| book.text(units.unwrap_or_default().0, asset);
            let (available, held) = (amount(proven.available), amount(proven.held));
            let frozen = match proven.frozen {
                None => "",
                Some(FreezeGrade::HoldNew) => ", frozen by the issuer (hold-new),",
                Some(FreezeGrade::HoldAll) => ", frozen by the issuer (hold-all),",
            };
            format!("{account} has {available} available and {held} held{frozen} {place}")
        }
        ProofSubject::Receipt => {
            let transaction = proven.transaction.as_deref().unwrap_or_default();
            let postings = proven.postings.as_deref().unwrap_or_default();
            let outcome = match &proven.refusal {
                Some(refusal) => format!("was refused ({})", refusal.message),
                None if postings.is_empty() => "was applied without moving any funds".to_owned(),
                None => "was applied".to_owned(),
            };
            let mut lines = vec![format!("transaction {transaction} {outcome} {place}")];
            lines.extend(postings.iter().map(|posting| {
                let holder = posting.account.as_deref().unwrap_or("the issuer");
                format!("  {} {holder}", moved(posting, book))
            }));
            lines.extend(told(&proven.events, book).into_iter().map(|event| format!("  {event}")));
            lines.join("\n")
        }
        ProofSubject::PayoutLine => proven.line.as_ref().map_or_else(String::new, |line| {
            let (amount, time) = (book.text(line.amount.0, line.asset.0.as_str()), utc(Timestamp::new(line.time.0)));
            let (verb, text) = (
                if line.is_paid { "paid" } else { "did NOT pay" },
                line.remittance.as_ref().map(|text| format!(", text {:?}", text.0)),
            );
            format!(
                "payout line {} {verb} {amount} from {} to {} at {time} (order {} of run {}{}); proven {place}",
                line.payment.0,
                line.payer.0,
                line.payee.0,
                line.order.0,
                line.run.0,
                text.unwrap_or_default()
            )
        }),
        ProofSubject::State => format!("the state entry in the file is proven {place}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    fn check(about: &Value, expected: &str) {
        let mut document = json!({
            "format": "syndic proof 1", "chain": "c0", "epoch": "0", "height": "7", "block": "b0", "state_root": "50",
            "receipts_root": "e0", "attested_by": [0, 1, 2], "proof": "",
        });
        for (name, value) in about.as_object().unwrap() {
            document[name] = value.clone();
        }
        let said = sentence(&serde_json::from_value(document).unwrap(), &AssetBook::default());
        assert_eq!(said, expected);
    }

    #[test]
    fn a_receipt_says_who_was_paid_and_a_frozen_holding_that_it_is() {
        let posting = |account: &str, direction: &str| {
            json!({
                "instruction": 0, "account": account, "asset": "CZK", "amount": "5", "after": "9",
                "direction": direction,
            })
        };
        let postings = [posting("AA1", "debit"), posting("BB2", "credit")];
        check(
            &json!({ "subject": "receipt", "transaction": "1f", "postings": postings }),
            "transaction 1f was applied after block 7 of chain c0, attested by 3 validators\n  \
             -5 minor units of CZK AA1\n  +5 minor units of CZK BB2",
        );
        check(
            &json!({ "subject": "receipt", "transaction": "1f", "postings": [] }),
            "transaction 1f was applied without moving any funds after block 7 of chain c0, attested by 3 validators",
        );
        check(
            &json!({ "subject": "balance", "account": "AA1", "asset": "CZK", "available": "5", "frozen": "hold-all" }),
            "AA1 has 5 minor units of CZK available and 0 minor units of CZK held, frozen by the issuer (hold-all), \
             after block 7 of chain c0, attested by 3 validators",
        );
    }
}

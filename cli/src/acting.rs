//! Acting on the ledger: sign, submit, wait, and say in one line what happened.

use crate::context::{AssetBook, GlobalArguments};
use crate::failure::{Exit, Failure};
use crate::key_file;
use crate::ordering::{Payment, Repeated};
use crate::output;
use clap::Args;
use serde::Serialize;
use std::path::PathBuf;
use std::time::{Duration, Instant};
use syndic_client::api::instruction::meaning;
use syndic_client::api::number::Whole;
use syndic_client::api::refusal::ORDER_REPEATED;
use syndic_client::api::transaction::{Posting, TransactionState, TransactionStatus};
use syndic_client::client::Client;
use syndic_client::signer::Signer;
use syndic_client::submission::{SubmitError, fresh_reference, now, valid_for, valid_until_of};
use syndic_types::hash::{self, parse_hex};
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::VALIDITY_MILLISECONDS_MAX;

/// How a reference of this program can be told from any other bytes: its time is within the last year. An old one is
/// executed no more, and a node says what became of it.
const REFERENCE_AGE_MILLISECONDS_MAX: u64 = 366 * 24 * 60 * 60 * 1000;

/// Options of every command that signs.
#[derive(Debug, Clone, Args)]
pub(crate) struct SigningArguments {
    /// Key file to sign with; repeat for several keys
    #[arg(long, env = "SYNDIC_KEY", value_name = "FILE", value_delimiter = ',', required = true)]
    pub(crate) key: Vec<PathBuf>,

    /// Retry reference printed by an earlier attempt. A retry with the same arguments and keys is idempotent. A node
    /// that has recently seen the first attempt refuses a retry with different arguments
    #[arg(long, value_name = "HEX")]
    pub(crate) reference: Option<String>,

    /// Whether this command made the reference, so that nobody has its transaction yet.
    #[arg(skip)]
    pub(crate) is_new: bool,

    /// Seconds to wait for the outcome
    #[arg(long, value_name = "SECONDS", default_value_t = 30)]
    pub(crate) timeout: u64,

    /// Validity period of the transaction in seconds, at most 3600
    #[arg(long, value_name = "SECONDS", default_value_t = 300, value_parser = clap::value_parser!(u64).range(1..=3600))]
    pub(crate) valid_for: u64,
}

/// What happened, for programs.
#[derive(Serialize)]
struct Report<'a> {
    state: TransactionState,
    transaction: &'a str,
    /// Set if an order was paid before, and nothing moved now: `order_repeated`.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    payment_transaction: Option<&'a str>,
    reference: String,
    height: Option<Whole>,
    position: Option<u32>,
    block: Option<&'a str>,
    time: Option<Whole>,
    meaning: &'a [String],
    postings: &'a [Posting],
    milliseconds: Whole,
    #[serde(flatten)]
    secret: Option<Secret<'a>>,
}

/// Signs instructions with the given keys, submits them and says what happened.
pub(crate) async fn act(
    global: &GlobalArguments,
    client: &Client,
    signing: &SigningArguments,
    assets: &AssetBook,
    instructions: Vec<Instruction>,
) -> Result<(), Failure> {
    act_for_id(global, client, signing, assets, instructions).await.map(drop)
}

/// The same; gives the id of the transaction.
pub(crate) async fn act_for_id(
    global: &GlobalArguments,
    client: &Client,
    signing: &SigningArguments,
    assets: &AssetBook,
    instructions: Vec<Instruction>,
) -> Result<String, Failure> {
    let keys = key_file::load_all(&signing.key)?;
    act_signed(global, client, &Signed { signing, keys, secret: None }, assets, instructions).await
}

/// What is signed with, where that is not only the key files of the options.
pub(crate) struct Signed<'a> {
    /// The options.
    pub(crate) signing: &'a SigningArguments,
    /// The keys.
    pub(crate) keys: Vec<SecretKey>,
    /// What comes into being with the transaction.
    pub(crate) secret: Option<Secret<'a>>,
}

/// What is to be handed on, to whom it is for.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Secret<'a> {
    /// Whoever has it can claim a gift.
    Link(&'a str),
    /// A merchant who has it can redeem a voucher.
    VoucherCode(&'a str),
    /// Whoever has it can reveal a sealed bid.
    Salt(&'a str),
}

/// The same with keys that are at hand.
pub(crate) async fn act_signed(
    global: &GlobalArguments,
    client: &Client,
    signed: &Signed<'_>,
    assets: &AssetBook,
    instructions: Vec<Instruction>,
) -> Result<String, Failure> {
    let Signed { signing, keys, secret } = signed;
    let reference = reference(signing)?;
    let signers: Vec<&dyn Signer> = keys.iter().map(|key| key as &dyn Signer).collect();
    let started = Instant::now();
    let signed = client.build_and_sign(instructions.clone(), &signers, reference, valid_until_of(&reference)).await?;
    let mut written = hex::encode(reference);
    let order = instructions.iter().find_map(ordered);
    // An order is paid once anyway, whoever repeats it, and an account claims a gift once.
    let is_once = order.is_some() || matches!(instructions[..], [Instruction::GiftClaim { .. }]);
    if signing.reference.is_none() && !is_once {
        note_new(&written);
    }
    let (id, patience) = (signed.content.id(), Duration::from_secs(signing.timeout));
    let submitted = match signing.is_repeat() {
        true => client.submit_again(&signed, patience).await,
        false => client.submit(&signed, patience).await,
    };
    let (status, is_repeated) = match submitted {
        Ok(status) => (status, false),
        Err(error) => match paid_before(client, order, &error).await {
            Some((transfer, before)) => {
                before.compare(transfer, assets)?;
                written = before.status.content.as_ref().map(|content| content.reference.clone()).unwrap_or_default();
                (before.status, true)
            }
            None if signing.is_repeat() && matches!(error, SubmitError::Expired { .. }) => {
                let hint = "if any argument differs from the first attempt, that attempt may have succeeded: check \
                            the account's history before retrying";
                return Err(Failure::from(error).hint(hint));
            }
            None => return Err(explain(error, client.node(), &id.to_string(), &written, is_once)),
        },
    };
    let milliseconds = u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX);
    let meanings = meanings(&instructions, &status, assets);
    let report = Report {
        state: status.state,
        transaction: &status.id,
        code: is_repeated.then_some(ORDER_REPEATED),
        payment_transaction: is_repeated.then_some(&status.id),
        reference: written,
        height: status.height,
        position: status.position,
        block: status.block.as_deref(),
        time: status.time,
        meaning: &meanings,
        postings: &status.postings,
        milliseconds: Whole(milliseconds),
        secret: *secret,
    };
    global.answer_done(&report, || match is_repeated {
        true => format!(
            "already paid, not paid again: {}; final in block {}, transaction {}",
            meanings.join("; "),
            status.height.unwrap_or_default(),
            status.id
        ),
        false => sentence(&meanings, &status, milliseconds),
    });
    Ok(status.id)
}

/// The transfer that an instruction makes for an order.
fn ordered(instruction: &Instruction) -> Option<&Transfer> {
    match instruction {
        Instruction::Transfer(transfer) if transfer.order.is_some() => Some(transfer),
        _ => None,
    }
}

/// What a refused order has to do with an earlier payment, if there is one.
async fn paid_before<'a>(
    client: &Client,
    order: Option<&'a Transfer>,
    error: &SubmitError,
) -> Option<(&'a Transfer, Repeated)> {
    match error {
        SubmitError::RefusedBeforeSending(_) | SubmitError::Refused(_) => {
            Some((order?, Repeated::find(client, order?).await?))
        }
        _ => None,
    }
}

/// What was done, in words. Where the ledger chose the amount, it is the one that moved.
fn meanings(instructions: &[Instruction], status: &TransactionStatus, assets: &AssetBook) -> Vec<String> {
    let exact = |place: usize, instruction: &Instruction| match (instruction, u8::try_from(place)) {
        (Instruction::Transfer(transfer), Ok(place)) if !matches!(transfer.amount, TransferAmount::Exact(_)) => {
            let amount = TransferAmount::Exact(Payment::of(status, place)?.amount);
            Some(Instruction::Transfer(Transfer { amount, ..transfer.clone() }))
        }
        _ => None,
    };
    let words = |instruction: &Instruction| meaning(instruction, &|asset| assets.known_decimals(asset.as_str()));
    let all = instructions.iter().enumerate();
    all.map(|(place, instruction)| words(exact(place, instruction).as_ref().unwrap_or(instruction))).collect()
}

fn sentence(meanings: &[String], status: &TransactionStatus, milliseconds: u64) -> String {
    let height = status.height.map(|height| height.to_string()).unwrap_or_default();
    let (seconds, tenths) = (milliseconds / 1000, milliseconds % 1000 / 100);
    format!(
        "done: {}; final in block {height} after {seconds}.{tenths} s, transaction {}",
        meanings.join("; "),
        status.id
    )
}

fn explain(error: SubmitError, node: &str, id: &str, reference: &str, is_once: bool) -> Failure {
    match error {
        error @ SubmitError::Unknown { .. } => {
            let repeating = if is_once {
                "run the same command again, which is idempotent".to_owned()
            } else {
                format!("retry safely by running the same command with --reference {reference}")
            };
            Failure::from(error)
                .hint(format!("check the outcome with `syndic tx {id} --wait 30 --node {node}`, or {repeating}"))
        }
        other => Failure::from(other),
    }
}

/// Said before anything is sent, also to programs: one that is killed while it waits has nothing else to repeat by.
fn note_new(reference: &str) {
    output::note(format_args!("note:  to retry this command without executing it twice, add --reference {reference}"));
}

impl SigningArguments {
    /// Whether an earlier command may have sent the same transaction.
    pub(crate) const fn is_repeat(&self) -> bool {
        self.reference.is_some() && !self.is_new
    }

    /// The time in the reference that was given: a repeated command counts from it, so that it says the same.
    pub(crate) fn base_time(&self) -> Option<Timestamp> {
        self.reference.as_deref().and_then(parse_hex::<16>).map(|reference| valid_until_of(&reference))
    }

    /// When the act began that the reference stands for: other times count from it, so that a repeated command says the same.
    pub(crate) fn begun(&self) -> Timestamp {
        let valid_for = self.valid_for.saturating_mul(1000);
        self.base_time().map_or_else(now, |until| until.saturating_sub(valid_for))
    }

    /// A secret for this act that only whoever has the key can work out, and does again when the command is repeated.
    pub(crate) fn secret(&self, keys: &[SecretKey]) -> [u8; 32] {
        let text = format!("syndic secret of {}", self.reference.as_deref().unwrap_or_default());
        let signed = keys.first().map(|key| key.sign(text.as_bytes()));
        *hash::hash_of(hash::Context::Document, &signed).as_bytes()
    }
}

/// The options with the reference of this act, said now if it is new; for what follows from it.
pub(crate) fn with_reference(signing: &SigningArguments) -> Result<SigningArguments, Failure> {
    let written = hex::encode(reference(signing)?);
    if signing.reference.is_none() {
        note_new(&written);
    }
    Ok(SigningArguments { reference: Some(written), is_new: !signing.is_repeat(), ..signing.clone() })
}

/// The reference that was given, or a fresh one.
fn reference(signing: &SigningArguments) -> Result<[u8; 16], Failure> {
    let Some(text) = &signing.reference else {
        return Ok(fresh_reference(valid_for(Duration::from_secs(signing.valid_for))));
    };
    let fault = || {
        Failure::usage(format!("--reference {text}: not a reference printed by syndic")).hint(
            "use the 32 hexadecimal digits printed by the earlier attempt, or omit --reference to send a new \
             transaction",
        )
    };
    let reference = parse_hex::<16>(text).ok_or_else(fault)?;
    let (time, present) = (valid_until_of(&reference), now());
    let age = present.since(time);
    if age > REFERENCE_AGE_MILLISECONDS_MAX || time.since(present) > VALIDITY_MILLISECONDS_MAX {
        return Err(fault());
    }
    Ok(reference)
}

/// Reads an argument that is one of the ledger's values.
pub(crate) fn parse<T: std::str::FromStr<Err: std::fmt::Display>>(name: &str, text: &str) -> Result<T, Failure> {
    text.parse().map_err(|reason| Failure::new(Exit::Usage, format!("{name} {text:?}: {reason}")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::account::AccountId;
    use syndic_types::numbers::Amount;

    fn signing(reference: Option<String>) -> SigningArguments {
        SigningArguments { key: Vec::new(), reference, is_new: false, timeout: 1, valid_for: 300 }
    }

    #[test]
    fn a_printed_reference_gives_the_same_transaction_again() {
        let first = reference(&signing(None)).unwrap();
        let again = reference(&signing(Some(hex::encode(first)))).unwrap();
        assert_eq!((first, valid_until_of(&first)), (again, valid_until_of(&again)));
        let of_last_month = fresh_reference(now().saturating_sub(30 * 24 * 60 * 60 * 1000));
        assert_eq!(reference(&signing(Some(hex::encode(of_last_month)))).unwrap(), of_last_month);
        let made = with_reference(&signing(None)).unwrap();
        assert!(!made.is_repeat() && with_reference(&signing(made.reference)).unwrap().is_repeat());
    }

    #[test]
    fn bytes_that_are_no_reference_are_refused_before_anything_is_sent() {
        for text in ["", "00", "00000000000000000000000000000000", "ffffffffffffffffffffffffffffffff", "zz"] {
            let failure = reference(&signing(Some(text.to_owned()))).unwrap_err();
            assert_eq!(failure.exit, Exit::Usage, "{text}");
        }
    }

    #[test]
    fn an_amount_that_the_ledger_chose_is_the_one_that_moved() {
        let account = |code: &str| AccountId { institution: code.parse().unwrap(), number: 1.into() };
        let (from, to) = (account("AB"), account("CD"));
        let amount = TransferAmount::UpTo { min: Amount::new(100), max: Amount::new(500) };
        let asset = "DEM".parse().unwrap();
        let (order, end_to_end_id, remittance, refundable_until) = (None, None, None, None);
        let transfer = Transfer { from, to, asset, amount, order, end_to_end_id, remittance, refundable_until };
        let status = serde_json::json!({
            "id": "t", "state": "applied", "is_safe_to_repeat": true,
            "postings": [
                {"instruction": 1, "account": from.to_string(), "asset": "DEM", "amount": "321", "direction": "debit", "after": "0"},
                {"instruction": 1, "account": to.to_string(), "asset": "DEM", "amount": "321", "direction": "credit", "after": "321"}
            ]
        });
        let instructions = [Instruction::AccountClose { account: from }, Instruction::Transfer(transfer)];
        let said = meanings(&instructions, &serde_json::from_value(status).unwrap(), &AssetBook::default());
        assert_eq!(said[1], format!("{from} pays 321 minor units of DEM to {to}"));
    }
}

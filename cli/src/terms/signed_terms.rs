//! What the commands of agreements and contracts share: finding them, and signing their terms knowingly.

use crate::context::{GlobalArguments, has_protocol_4};
use crate::submission::acting::SigningArguments;
use crate::submission::acting::{Signed, act_signed};
use crate::terminal::output;
use clap::Args;
use std::collections::BTreeSet;
use std::io::IsTerminal;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::outcomes::word;
use syndic_client::api::families::approval::{PartySignature, SignedTermsQuery, Stage};
use syndic_client::api::text::{AccountText, DigestText};
use syndic_client::client::{Client, Page};
use syndic_types::account::AccountId;
use syndic_types::account::KEYS_MAX;
use syndic_types::codec::List;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::signature::PublicKey;

/// Who signs which terms.
#[derive(Debug, Args)]
pub(crate) struct SignArguments {
    /// The TOML file, for the first signature; the id that the first signature printed, for the others
    #[arg(value_name = "FILE|ID")]
    pub(crate) source: String,
    /// The party to sign for: its account, or its name in the file
    #[arg(long = "as", visible_alias = "by", value_name = "PARTY")]
    pub(crate) party: String,
    /// Sign without asking for confirmation
    #[arg(long, short)]
    pub(crate) yes: bool,
    #[command(flatten)]
    pub(crate) signing: SigningArguments,
}

/// Reads all pages of a list.
pub(crate) async fn all<P: Page>(
    client: &Client,
    route: &str,
    (id, account): (Option<Digest>, Option<AccountId>),
) -> Result<P, Failure> {
    let query = SignedTermsQuery { id: id.map(DigestText), account: account.map(AccountText), after: None };
    Ok(client.pages(route, &query).all().await?)
}

/// A node that gives other terms than the id stands for.
pub(crate) fn other_terms(id: Digest) -> Failure {
    Failure::new(Exit::Unreachable, format!("the terms that the node returned do not have the hash {id}"))
        .hint("do not sign; ask another node")
}

/// Refuses a second draft of the same file: its durations count from now, so it would be a second agreement or contract.
pub(crate) fn twin(noun: &str, id: Digest, stage: Stage) -> Result<(), Failure> {
    let hint = match stage {
        Stage::Draft => format!("sign that one with `syndic {noun} sign {id}`, or give this one another reference"),
        Stage::Active => "give this one another reference if it is meant to be a second one".to_owned(),
        Stage::Expired | Stage::Completed | Stage::Cancelled => return Ok(()),
    };
    Err(Failure::usage(format!("{noun} {id} has the same parties, title and reference; nothing was sent"))
        .hint(hint)
        .code("duplicate_terms"))
}

/// Shows terms, asks for confirmation, and signs them with the given keys.
pub(crate) async fn sign(
    (global, client, book): (&GlobalArguments, &Client, &AssetBook),
    (signing, is_confirmed): (&SigningArguments, bool),
    sentences: &[String],
    instruction: impl FnOnce(List<PublicKey, KEYS_MAX>) -> Instruction,
) -> Result<(), Failure> {
    // A transaction file shows them when it is signed.
    if signing.unsigned.is_none() {
        output::note(sentences.join("\n"));
        if !is_confirmed {
            confirm("Sign these terms? Type yes:")?;
        }
    }
    let keys = signing.keys()?;
    let public: BTreeSet<_> = keys.iter().map(|key| key.public()).collect();
    let public = List::try_from(Vec::from_iter(public)).map_err(|reason| Failure::usage(format!("--key: {reason}")))?;
    act_signed(global, client, &Signed { signing, keys, secret: None }, book, vec![instruction(public)]).await.map(drop)
}

/// Asks a question that only `yes` answers.
pub(crate) fn confirm(question: &str) -> Result<(), Failure> {
    if !std::io::stdin().is_terminal() {
        return Err(Failure::usage("nothing was signed: there is no terminal to confirm on").hint("add --yes"));
    }
    output::note(question);
    let mut answer = String::new();
    std::io::stdin().read_line(&mut answer).map_err(Failure::usage)?;
    if matches!(answer.trim(), "yes" | "y") { Ok(()) } else { Err(Failure::usage("nothing was signed")) }
}

/// Tells an account whose consent has not ended an agreement or a contract yet what the consent means.
pub(crate) async fn note_consent_to_cancel(client: &Client, noun: &str, id: Digest, account: AccountId) {
    let withdrawal = match has_protocol_4(client).await {
        Ok(false) => "Before protocol 4 it cannot be withdrawn".to_owned(),
        _ => format!("Withdraw it with `syndic {noun} withdraw {id} --as {account}`"),
    };
    output::note(format_args!(
        "note:  the {noun} stays active until the others agree, which they can do at any time while this consent stands. {withdrawal}"
    ));
}

/// The stage in words, with the signatures of a draft.
pub(crate) fn stage_text(stage: Stage, parties: &[AccountText], signatures: &[PartySignature]) -> String {
    let count = |party: &AccountText| {
        format!("{} with {} key(s)", party.0, signatures.iter().filter(|signed| signed.party == *party).count())
    };
    match stage {
        Stage::Draft => {
            format!("a draft, signed so far by {}", parties.iter().map(count).collect::<Vec<_>>().join(", "))
        }
        Stage::Expired => "expired, because not all parties signed in time".to_owned(),
        other => word(&other),
    }
}

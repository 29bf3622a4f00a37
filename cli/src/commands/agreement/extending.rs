//! `syndic agreement extend`: one transaction cancels an escrow and signs the same terms with a later deadline.

use super::{all, find, whole_second};
use crate::context::GlobalArguments;
use crate::submission::acting::{Signed, SigningArguments, act_signed};
use crate::terminal::output;
use clap::Args;
use serde_json::json;
use std::collections::BTreeSet;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::signing_key::SigningKey;
use syndic_back_office::terms::bounded;
use syndic_client::api::families::agreement::{Agreement, ClauseOutcome};
use syndic_client::api::families::approval::Stage;
use syndic_client::client::Client;
use syndic_client::time_text::{duration, time, utc};
use syndic_types::account::AccountId;
use syndic_types::codec::List;
use syndic_types::families::agreement::{Clause, Condition, Instruction, Terms};
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;

#[derive(Debug, Args)]
pub(crate) struct Extend {
    /// Id of the escrow
    id: Digest,
    /// The new deadline: a date or a time
    #[arg(long, value_name = "TIME", value_parser = time, required_unless_present = "longer", conflicts_with = "longer")]
    until: Option<Timestamp>,
    /// How much later than its present deadline it ends, such as 14d
    #[arg(long = "for", value_name = "DURATION", value_parser = duration)]
    longer: Option<u64>,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Why new terms could not take the place of an agreement without a loss to one side.
fn obstacle(found: &Agreement, clause: &Clause) -> Option<&'static str> {
    if found.status != Stage::Active {
        Some("it is not active")
    } else if found.clauses.iter().any(|progress| !matches!(progress.outcome, ClauseOutcome::Open)) {
        Some("its payment is already due")
    } else if found.clauses.iter().any(|progress| !progress.approvals.is_empty()) || !found.preimages.is_empty() {
        Some("its approvals or revealed secrets would be lost")
    } else if clause.conditions().any(|condition| matches!(condition, Condition::Paid { .. })) {
        Some("the payments that it has counted would be lost")
    } else if !found.cancelled_by.is_empty() {
        // With a single consent missing, the transaction could pay a clause that has become due, and still sign the new terms.
        Some("an account has agreed to cancel it, and must first run `syndic agreement withdraw`")
    } else {
        None
    }
}

/// A party's signature, with those of the given keys that are its own.
async fn signature(
    client: &Client,
    terms: &Terms,
    party: AccountId,
    given: &[SigningKey],
) -> Result<Instruction, Failure> {
    let known = client.account(&party.to_string()).await?.keys;
    let own: BTreeSet<_> = given
        .iter()
        .map(SigningKey::public)
        .filter(|key| known.iter().any(|each| each.key == key.to_string()))
        .collect();
    if own.is_empty() {
        return Err(Failure::usage(format!("no given key belongs to {party}; nothing was sent"))
            .hint("pass --key for the payer and for the payee, or add --unsigned FILE to have each sign elsewhere"));
    }
    let keys = List::try_from(Vec::from_iter(own)).map_err(|reason| Failure::usage(format!("--key: {reason}")))?;
    Ok(Instruction::Sign { terms: terms.clone(), party, keys })
}

impl Extend {
    pub(super) async fn run(&self, global: &GlobalArguments) -> Result<(), Failure> {
        let (client, id) = (global.client()?, self.id);
        let (found, old) = find(&client, id).await?;
        let refusal = |reason: &str| Failure::usage(format!("agreement {id} cannot be extended: {reason}"));
        let [clause] = &old.clauses[..] else { return Err(refusal("it has more than one clause")) };
        let deadline = whole_second(self.until.unwrap_or(clause.deadline.saturating_add(self.longer.unwrap_or(0))));
        if deadline <= clause.deadline {
            return Err(refusal(&format!("the new deadline must be after {}", utc(clause.deadline))));
        }
        // The terms depend on nothing but the arguments, so a repeated command finds what the first one made.
        let clauses = bounded("clauses", [Ok(Clause { deadline, ..clause.clone() })]).map_err(Failure::usage)?;
        let terms = Terms { sign_by: deadline, clauses, ..old.clone() };
        let new = terms.id();
        if found.status == Stage::Cancelled
            && all(&client, (Some(new), None)).await?.iter().any(|other| other.status != Stage::Draft)
        {
            let answer = json!({"state": "applied", "code": "agreement_ended", "agreement": new.to_string()});
            global.answer_done(&answer, || format!("already done, not done again: agreement {new} has replaced it"));
            return Ok(());
        }
        if let Some(reason) = obstacle(&found, clause) {
            return Err(refusal(reason));
        }
        let signing = SigningArguments { is_idempotent: true, ..self.signing.clone() };
        let signed = Signed { signing: &signing, keys: signing.keys()?, secret: None };
        let mut instructions: Vec<Instruction> =
            old.stakeholders().into_iter().map(|by| Instruction::Cancel { agreement: id, by }).collect();
        for party in &terms.parties {
            instructions.push(signature(&client, &terms, *party, &signed.keys).await?);
        }
        output::note(format_args!("note:  the extended escrow has the id {new}, and the deadline {}", utc(deadline)));
        let book = AssetBook::load(&client).await?;
        act_signed(global, &client, &signed, &book, instructions.into_iter().map(Into::into).collect()).await.map(drop)
    }
}

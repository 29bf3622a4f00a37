//! `syndic escrow`: an agreement of one clause that only its payer signs.

use super::agreement::{sign_terms, whole_second};
use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, with_reference};
use clap::ArgGroup;
use clap::Args;
use std::collections::BTreeMap;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::terms::{Names, SIGNING_PERIOD, bounded, time_or_duration, value};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::List;
use syndic_types::families::agreement::{Clause, Condition, Payment, Terms};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Amount, Timestamp};

/// Reserve an amount until its conditions hold. `syndic agreement` approves, reveals, divides and shows it
#[derive(Debug, Args)]
#[command(group(ArgGroup::new("condition").required(true).multiple(true).args(["release_at", "secret_sha256", "approver", "attested", "arbiter"])))]
pub(crate) struct Escrow {
    /// Your reference, which the payment carries as its end-to-end id
    name: String,
    /// Amount, such as 900.00
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Asset code
    asset: AssetCode,
    /// Payer's account
    #[arg(long, value_name = "ACCOUNT")]
    from: AccountId,
    /// Payee's account
    #[arg(long, value_name = "ACCOUNT")]
    to: AccountId,
    /// When the amount goes back unless it was released: a date, a time, or a duration such as 30d
    #[arg(long, value_name = "TIME")]
    refund_at: String,
    /// Release it no sooner than this
    #[arg(long, value_name = "TIME")]
    release_at: Option<String>,
    /// Release it when the secret with this hash is revealed; `syndic agreement secret` makes one
    #[arg(long, value_name = "HASH")]
    secret_sha256: Option<Digest>,
    /// Release it when this account approves; repeat for several
    #[arg(long, value_name = "ACCOUNT", value_delimiter = ',')]
    approver: Vec<AccountId>,
    /// How many of the approvers suffice [default: all]
    #[arg(long, value_name = "NUMBER", requires = "approver")]
    approvals: Option<u8>,
    /// Release it when an institution attests a topic with a value other than 0, such as AB/delivery-4711
    #[arg(long, value_name = "CODE/TOPIC")]
    attested: Option<String>,
    /// Release it when any one of the conditions holds, rather than all
    #[arg(long)]
    any: bool,
    /// An account that may divide the amount between payer and payee
    #[arg(long, value_name = "ACCOUNT")]
    arbiter: Option<AccountId>,
    /// The same as --allow-similar
    #[arg(long)]
    allow_duplicate: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

impl Escrow {
    fn terms(&self, amount: Amount, now: Timestamp) -> Result<Terms, String> {
        let mut conditions = Vec::from_iter(self.secret_sha256.map(|sha256| Condition::Preimage { sha256 }));
        if let Some(time) = &self.release_at {
            conditions.push(Condition::After { time: time_or_duration(time, now)? });
        }
        if !self.approver.is_empty() {
            let by: List<_, _> = bounded("--approver", self.approver.iter().copied().map(Ok))?;
            if self.approvals.is_some_and(|count| count == 0 || usize::from(count) > by.len()) {
                return Err(format!("--approvals: expected 1 to {}, the number of approvers", by.len()));
            }
            conditions.push(Condition::Approved { at_least: self.approvals.unwrap_or(by.len() as u8), by });
        }
        if let Some(attested) = &self.attested {
            let (by, topic) =
                attested.split_once('/').ok_or("--attested: expected an institution, a slash and a topic")?;
            conditions.push(Condition::Attested {
                institution: value("--attested", by)?,
                topic: value("--attested", topic)?,
                min: 1,
                max: u64::MAX,
            });
        }
        let alternatives = conditions.chunks(if self.any { 1 } else { conditions.len().max(1) });
        let clause = Clause {
            when: bounded("conditions", alternatives.map(|all| bounded("conditions", all.iter().cloned().map(Ok))))?,
            then: bounded("payment", [Ok(Payment { from: self.from, to: self.to, asset: self.asset, amount })])?,
            deadline: time_or_duration(&self.refund_at, now)?,
            otherwise: List::new(),
            arbiter: self.arbiter,
        };
        Ok(Terms {
            title: value("title", "Escrow")?,
            reference: value("reference", &self.name)?,
            parties: bounded("parties", [Ok(self.from)])?,
            sign_by: clause.deadline.min(now.saturating_add(SIGNING_PERIOD)),
            clauses: bounded("clauses", [Ok(clause)])?,
        })
    }
}

pub(crate) async fn run(global: &GlobalArguments, escrow: &Escrow) -> Result<(), Failure> {
    let client = global.client()?;
    let (book, signing) = (AssetBook::load(&client).await?, with_reference(&client, &escrow.signing).await?);
    let names = Names { accounts: &BTreeMap::new(), book: &book, now: whole_second(signing.begun()) };
    let amount = book.amount(&escrow.amount, escrow.asset.as_str())?;
    let terms = escrow.terms(amount, names.now).map_err(Failure::usage)?;
    let signing = signing.unchecked_if(escrow.allow_duplicate);
    sign_terms((global, &client), &names, (&signing, true), escrow.from, terms).await
}

//! `syndic delegate`: say which candidates an institution's stake elects.

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use crate::terminal::output;
use clap::Args;
use std::collections::BTreeSet;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::election::ElectionQuery;
use syndic_types::codec::List;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;

/// Delegate an institution's stake to validator candidates, starting with the next epoch
#[derive(Debug, Args)]
pub(crate) struct Delegate {
    /// Institution code; its operator key signs
    institution: String,
    /// Candidates that share the institution's stake; replaces the previous delegation
    #[arg(long, value_name = "CODES", value_delimiter = ',', required_unless_present = "nobody")]
    to: Vec<String>,
    /// Delegate the stake to no candidate
    #[arg(long, conflicts_with = "to")]
    nobody: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, delegate: &Delegate) -> Result<(), Failure> {
    let by = parse::<InstitutionCode>("institution", &delegate.institution)?;
    let codes = delegate.to.iter().map(|code| parse::<InstitutionCode>("--to", code));
    let codes: BTreeSet<InstitutionCode> = codes.collect::<Result<_, _>>()?;
    let to: Vec<String> = codes.iter().map(ToString::to_string).collect();
    let approvals = List::try_from(codes.into_iter().collect::<Vec<_>>())
        .map_err(|error| Failure::usage(format!("--to: {error}")))?;
    let client = global.client()?;
    // Only a warning: a delegation can be changed again, and an older node does not know the question.
    let query = ElectionQuery { delegates: Some(by.to_string()), to: Some(to.join(",")), ..ElectionQuery::default() };
    if let Ok(election) = client.trial_election(&query).await
        && let Some(reason) = election.failure
    {
        output::note(format_args!(
            "warning: with this delegation, elections will fail and the current validator set will remain: {reason}"
        ));
    }
    let instruction = Instruction::Delegate { by, approvals };
    act(global, &client, &delegate.signing, &AssetBook::default(), vec![instruction]).await
}

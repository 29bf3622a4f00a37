//! `syndic payee`: the customers of other banks who are paid from a private ledger.

use crate::context::GlobalArguments;
use clap::{Args, Subcommand};
use serde::Serialize;
use std::time::Duration;
use syndic_back_office::failure::{Exit, Failure, Report};
use syndic_client::api::gateway::PayeeAnswer;
use syndic_client::api::name::{NAME_CHARACTERS_MAX, NameMatch};
use syndic_client::interbank::Reason;
use syndic_types::account::AccountId;

const CONFIRM: &str = "before you pay, confirm the account with its holder, using contact details that you already had";

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum PayeeCommand {
    /// Add a payee at another bank, and have that bank check the name; exit status 1 means that it is not confirmed
    Add(Add),
}

#[derive(Debug, Args)]
pub(crate) struct Add {
    /// The payee's account at the other bank
    account: AccountId,
    /// Your account, from which you will pay
    #[arg(long, value_name = "ACCOUNT")]
    from: AccountId,
    /// The payee's name, at most 140 characters. Without it, the other bank is not asked
    #[arg(long, value_parser = payee_name)]
    name: Option<String>,
    /// Seconds to wait for the answer
    #[arg(long, value_name = "SECONDS", default_value_t = 30)]
    timeout: u64,
}

fn payee_name(text: &str) -> Result<String, String> {
    let name = text.trim();
    if name.is_empty() || name.chars().count() > NAME_CHARACTERS_MAX || name.contains(char::is_control) {
        return Err(format!("expected 1 to {NAME_CHARACTERS_MAX} characters on one line"));
    }
    Ok(name.to_owned())
}

/// The gateway's answer, and what is wrong, in one object.
#[derive(Serialize)]
struct Answer<'a> {
    #[serde(flatten)]
    answer: &'a PayeeAnswer,
    #[serde(flatten)]
    failure: Option<Report<'a>>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &PayeeCommand) -> Result<(), Failure> {
    let PayeeCommand::Add(Add { account, from, name, timeout }) = command;
    let (client, bank) = (global.client()?, account.institution);
    let gateway = client.gateway().await?.ok_or_else(|| {
        Failure::usage(format!("the node {} has no gateway to other banks", client.node()))
            .hint("only a private ledger has one; on a shared ledger, pay the account directly")
    })?;
    if !gateway.is_proxy(*account) {
        let banks: Vec<String> = gateway.other_banks.iter().map(|other| other.0.to_string()).collect();
        return Err(Failure::usage(format!("{bank} is not one of the banks that are paid through the gateway"))
            .hint(format!("those are {}; pay an account of {} directly", banks.join(", "), gateway.bank.0)));
    }
    let answer = client.confirm_payee(*from, *account, name.as_deref(), Duration::from_secs(*timeout)).await?;
    let verdict = name.as_deref().map_or(Ok(()), |name| judge(&answer, name));
    let object = Answer { answer: &answer, failure: verdict.as_ref().err().map(Failure::object) };
    global.answer_done(&object, || match (name, &verdict) {
        (None, _) => format!("added payee {account}; {bank} was not asked about the account or its holder"),
        (Some(name), Ok(())) => format!("added payee {account}; match: {bank} confirms that {name:?} is the holder"),
        (Some(_), Err(_)) => format!("added payee {account}; the name is not confirmed"),
    });
    verdict.map_err(Failure::answered)
}

/// Fails unless the payee's bank has confirmed the name.
fn judge(answer: &PayeeAnswer, name: &str) -> Result<(), Failure> {
    let (account, bank) = (answer.payee.0, answer.payee.0.institution);
    let error = match answer.result {
        Some(NameMatch::Match) => return Ok(()),
        Some(NameMatch::CloseMatch) => {
            format!("close match: {name:?} resembles the name of the holder of {account}, but differs")
        }
        Some(NameMatch::NoMatch) => format!("no match: {name:?} is not the holder of {account}"),
        Some(NameMatch::NotAvailable) => {
            let reason = answer.reason_code.as_deref().and_then(|code| code.parse::<Reason>().ok());
            let reason = reason.map(|reason| format!(": {reason} ({})", reason.meaning())).unwrap_or_default();
            format!("{bank} did not check the name of {account}{reason}")
        }
        None => {
            return Err(Failure::new(Exit::Unknown, format!("{bank} has not answered about {account} yet"))
                .hint("run the same command again")
                .code("payee_check_pending"));
        }
    };
    Err(Failure::new(Exit::Refused, error).hint(CONFIRM).code("payee_name"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_match_confirms_a_payee() {
        let check = |result: Option<NameMatch>| {
            let mut answer = PayeeAnswer::new("CD23-2002".parse().unwrap(), 7);
            (answer.result, answer.reason_code) = (result, Some("AC04".to_owned()));
            judge(&answer, "Bob").err().map(|failure| (failure.exit, failure.error))
        };
        assert_eq!(check(Some(NameMatch::Match)), None);
        for (result, exit, words) in [
            (Some(NameMatch::CloseMatch), Exit::Refused, "close match: \"Bob\""),
            (Some(NameMatch::NoMatch), Exit::Refused, "no match: \"Bob\""),
            (Some(NameMatch::NotAvailable), Exit::Refused, "AC04 (the account is closed)"),
            (None, Exit::Unknown, "has not answered"),
        ] {
            let (found, error) = check(result).unwrap();
            assert!(found == exit && error.contains(words), "{found:?}: {error}");
        }
    }

    #[test]
    fn a_name_is_one_line_of_at_most_140_characters() {
        assert_eq!(payee_name(&format!(" {} ", "张".repeat(140))), Ok("张".repeat(140)));
        for text in [String::new(), " ".to_owned(), "a\nb".to_owned(), "a".repeat(141)] {
            assert!(payee_name(&text).is_err(), "{text:?}");
        }
    }
}

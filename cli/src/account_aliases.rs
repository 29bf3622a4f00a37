//! IBANs and other aliases on the command line. They are resolved before a command sees its arguments.
//!
//! An argument takes an alias if its type is `AccountId` or `Actor`, or if it is a text with one of [`VALUE_NAMES`]. A
//! command line without an alias is parsed once, and causes no request.

use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, ArgMatches, Command, FromArgMatches};
use std::any::TypeId;
use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::naming::{UNKNOWN_IBAN_HINT, check_spelling, is_like_iban};
use syndic_client::api::account::{AccountsAnswer, AccountsRequest};
use syndic_client::api::addressing;
use syndic_client::api::families::alias::{AliasOwners, Aliases};
use syndic_client::api::instruction::parse_actor;
use syndic_client::api::routes::ACCOUNTS_QUERY;
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::families::alias::normalised;
use syndic_types::instruction::Actor;

const VALUE_NAMES: [&str; 6] = ["ACCOUNT", "ACCOUNTS", "ACCOUNT=SHARE", "OWNER", "AUTHOR", PARTY];
/// A party can also be a name from a file of terms, which no alias but an IBAN may shadow.
const PARTY: &str = "PARTY";

/// The account of each alias, as it was typed.
type Resolved = BTreeMap<String, AccountId>;

/// Why a command line cannot be run.
#[derive(Debug)]
pub(crate) enum Unusable {
    /// It does not parse, or asks for help.
    Syntax(clap::Error),
    Alias {
        failure: Failure,
        is_json: bool,
    },
}

/// Parses a command line, with each alias replaced by its account.
pub(crate) fn parse(command: fn() -> Command, arguments: &[OsString]) -> Result<ArgMatches, Unusable> {
    parse_with(command, arguments, |matches, aliases| {
        let mut global = GlobalArguments::from_arg_matches(matches).map_err(Failure::usage)?;
        global.connection.note_typed(matches);
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().map_err(Failure::usage)?;
        runtime.block_on(async { resolve(&global.client()?, aliases).await })
    })
}

fn parse_with(
    command: fn() -> Command,
    arguments: &[OsString],
    resolve: impl FnOnce(&ArgMatches, &BTreeSet<String>) -> Result<Resolved, Failure>,
) -> Result<ArgMatches, Unusable> {
    let mut strict = command();
    let (matches, invalid) = match strict.try_get_matches_from_mut(arguments) {
        Ok(matches) => (matches, None),
        Err(error) if may_be_about_an_alias(&error) => {
            let lenient = with_accounts(command(), &|argument| argument.value_parser(clap::value_parser!(String)));
            (lenient.try_get_matches_from(arguments).map_err(Unusable::Syntax)?, Some(error))
        }
        Err(error) => return Err(Unusable::Syntax(error)),
    };
    let aliases = aliases_in(&strict, &matches);
    if aliases.is_empty() {
        return invalid.map_or(Ok(matches), |error| Err(Unusable::Syntax(error)));
    }
    let resolved = resolve(&matches, &aliases)
        .map_err(|failure| Unusable::Alias { failure, is_json: matches.get_flag("json") })?;
    with_accounts(command(), &|argument| resolving(argument, resolved.clone()))
        .try_get_matches_from(arguments)
        .map_err(Unusable::Syntax)
}

fn may_be_about_an_alias(error: &clap::Error) -> bool {
    error.kind() == ErrorKind::ValueValidation
        && matches!(error.get(ContextKind::InvalidValue), Some(ContextValue::String(value)) if may_be_alias(value))
}

/// An alias has a digit, and does not look like an account id, not even a mistyped one.
fn may_be_alias(text: &str) -> bool {
    let is_like_id = text.starts_with(char::is_alphabetic) && text.contains('-');
    !is_like_id && text.contains(|character: char| character.is_ascii_digit()) && normalised(text).is_some()
}

fn has_type<T: 'static>(argument: &Arg) -> bool {
    argument.get_value_parser().type_id() == TypeId::of::<T>()
}

fn value_name(argument: &Arg) -> &str {
    argument.get_value_names().and_then(|names| names.first()).map_or("", |name| name.as_str())
}

fn takes_account(argument: &Arg) -> bool {
    has_type::<AccountId>(argument)
        || has_type::<Actor>(argument)
        || (has_type::<String>(argument) && VALUE_NAMES.contains(&value_name(argument)))
}

/// Changes every argument that takes an account, in all subcommands.
fn with_accounts(command: Command, change: &dyn Fn(Arg) -> Arg) -> Command {
    command
        .mut_args(|argument| if takes_account(&argument) { change(argument) } else { argument })
        .mut_subcommands(|subcommand| with_accounts(subcommand, change))
}

/// The account of a value such as `ACCOUNT=SHARE`, and the rest.
fn split(value: &str) -> (&str, &str) {
    value.split_at(value.find('=').unwrap_or(value.len()))
}

/// The values of account arguments that may be aliases.
fn aliases_in(command: &Command, matches: &ArgMatches) -> BTreeSet<String> {
    let mut aliases = BTreeSet::new();
    for argument in command.get_arguments().filter(|argument| takes_account(argument)) {
        let Ok(Some(values)) = matches.try_get_raw(argument.get_id().as_str()) else { continue };
        for (text, _) in values.filter_map(|value| value.to_str()).map(split) {
            if may_be_alias(text) && (value_name(argument) != PARTY || is_like_iban(text)) {
                aliases.insert(text.to_owned());
            }
        }
    }
    if let Some((name, matches)) = matches.subcommand()
        && let Some(subcommand) = command.find_subcommand(name)
    {
        aliases.extend(aliases_in(subcommand, matches));
    }
    aliases
}

/// The IBANs among the values as they were typed, without spaces.
pub(crate) fn ibans_in(matches: &ArgMatches) -> Vec<String> {
    let values = matches.ids().filter_map(|id| matches.try_get_raw(id.as_str()).ok().flatten()).flatten();
    let own = values.filter_map(|value| addressing::iban(value.to_str()?)).map(|iban| iban.to_string());
    own.chain(matches.subcommand().into_iter().flat_map(|(_, inner)| ibans_in(inner))).collect()
}

/// The argument with a parser of the same type that knows the aliases.
fn resolving(argument: Arg, resolved: Resolved) -> Arg {
    let replaced = move |value: &str| {
        let (text, rest) = split(value);
        resolved.get(text).map_or_else(|| value.to_owned(), |account| format!("{account}{rest}"))
    };
    if has_type::<AccountId>(&argument) {
        argument.value_parser(move |value: &str| replaced(value).parse::<AccountId>())
    } else if has_type::<Actor>(&argument) {
        argument.value_parser(move |value: &str| {
            parse_actor(&replaced(value))
                .map_err(|_| "expected an account id, a registered alias or an institution code")
        })
    } else {
        argument.value_parser(move |value: &str| Ok::<String, String>(replaced(value)))
    }
}

/// An IBAN must resolve. Any other text that does not is left to its command, which says what it expected.
async fn resolve(client: &Client, aliases: &BTreeSet<String>) -> Result<Resolved, Failure> {
    let ibans: Vec<&String> = aliases.iter().filter(|text| is_like_iban(text)).collect();
    ibans.iter().try_for_each(|iban| check_spelling(iban)).map_err(Failure::usage)?;
    let request = Aliases { aliases: aliases.iter().cloned().collect() };
    let answer: AliasOwners = match (client.alias_owners(&request).await, ibans.first()) {
        (Ok(answer), _) => answer,
        (Err(_), None) => return Ok(Resolved::new()),
        (Err(error), Some(iban)) => {
            let is_refused = error.problem().is_some_and(|problem| matches!(problem.status, 401 | 403 | 404));
            let exit = if is_refused { Exit::Usage } else { Exit::Unreachable };
            let error = format!("cannot look up the IBAN {iban}: {error}; nothing was sent");
            return Err(
                Failure::new(exit, error).hint("give the account id instead, or choose another node with --node")
            );
        }
    };
    let mut resolved = Resolved::new();
    for (text, owners) in aliases.iter().zip(&answer.owners) {
        if let Some(account) = only_account(text, owners)? {
            check_no_namesake(client, text, account).await?;
            if addressing::is_iban_id_of(account, text) {
                let bank = account.institution;
                output::note(format_args!(
                    "note:  {text} is at {bank}, which finds its account; its id here is {account}"
                ));
            } else {
                output::note(format_args!("note:  {text} is {account}"));
            }
            resolved.insert(text.clone(), account);
        }
    }
    Ok(resolved)
}

fn only_account(text: &str, owners: &[String]) -> Result<Option<AccountId>, Failure> {
    let accounts: Vec<AccountId> = owners.iter().filter_map(|owner| owner.parse().ok()).collect();
    match accounts.as_slice() {
        [] if is_like_iban(text) => {
            Err(Failure::usage(format!("no account has registered the IBAN {text}; nothing was sent"))
                .hint(UNKNOWN_IBAN_HINT))
        }
        [] => Ok(None),
        [account] => Ok(Some(*account)),
        [first, second, ..] => Err(ambiguous(format!("{text} is an alias of both {first} and {second}"))),
    }
}

/// Bare digits may also be meant as an account's own number, with the institution left out.
async fn check_no_namesake(client: &Client, text: &str, account: AccountId) -> Result<(), Failure> {
    let Some(number) = normalised(text).and_then(|alias| AccountNumber::parse(alias.as_str()).ok()) else {
        return Ok(());
    };
    let institutions = client.institutions().await?.institutions;
    let codes = institutions.iter().filter_map(|institution| institution.code.parse().ok());
    let others = codes.map(|institution| AccountId { institution, number }).filter(|other| *other != account);
    let request = AccountsRequest { accounts: others.map(AccountText).collect() };
    let answer: AccountsAnswer = client.query(ACCOUNTS_QUERY, &request).await?;
    match request.accounts.iter().find(|other| !answer.missing.contains(other) && !answer.hidden.contains(other)) {
        Some(other) => Err(ambiguous(format!("{text} is both an alias of {account} and the number of {}", other.0))),
        None => Ok(()),
    }
}

fn ambiguous(reason: String) -> Failure {
    Failure::usage(format!("{reason}; nothing was sent")).hint("give the full account id")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::CommandLine;
    use clap::CommandFactory;

    const IBAN: &str = "DE89370400440532013000";
    const ACCOUNT: &str = "CD11-6001";

    /// The aliases that were looked up, and the parsed command or the error. Only `IBAN` is registered.
    fn parsed(line: &str) -> (Vec<String>, String) {
        let line = format!("syndic {}", line.replace("IBAN", IBAN));
        let (arguments, mut asked) = (line.split(' ').map(OsString::from).collect::<Vec<_>>(), Vec::new());
        let matches = parse_with(CommandLine::command, &arguments, |matches, aliases| {
            assert!(GlobalArguments::from_arg_matches(matches).is_ok());
            asked.extend(aliases.iter().cloned());
            Ok(Resolved::from([(IBAN.to_owned(), ACCOUNT.parse().unwrap())]))
        });
        let text = match matches {
            Ok(matches) => format!("{:?}", CommandLine::from_arg_matches(&matches).unwrap().command),
            Err(Unusable::Syntax(error)) => error.to_string(),
            Err(Unusable::Alias { failure, .. }) => failure.error,
        };
        (asked, text)
    }

    #[test]
    fn an_iban_is_its_account_in_every_kind_of_argument() {
        for line in [
            "transfer 1 EUR --from AB11-1001 --to IBAN --key k",
            "transfer 1 EUR --from=IBAN --to IBAN --key k",
            "statement IBAN --json",
            "balance IBAN",
            "split 1 EUR --from AB11-1001 --part IBAN=40% --part AB42-5002=rest --key k",
            "asset allow EUR AB11-1001 IBAN --key k",
            "reconcile books.csv --account IBAN",
            "restricted-key list IBAN",
        ] {
            let (asked, command) = parsed(line);
            assert_eq!(asked, [IBAN], "{line}: {command}");
            assert_eq!(command, parsed(&line.replace("IBAN", ACCOUNT)).1, "{line}");
        }
    }

    #[test]
    fn only_account_arguments_are_resolved() {
        let (_, command) = parsed("transfer 1 EUR --from AB11-1001 --to IBAN --remittance IBAN --key k");
        assert!(command.contains(ACCOUNT) && command.matches(IBAN).count() == 1, "{command}");
        for line in
            ["alias add AB11-1001 IBAN --key k", "alias show IBAN", "balance AB12-1001", "restricted-key list AB"]
        {
            assert_eq!(parsed(line).0, [""; 0], "{line}");
        }
    }

    #[test]
    fn an_error_names_the_real_fault() {
        assert!(parsed("statement IBAN --format pdf").1.contains("'pdf'"));
        assert!(parsed("statement 12345").1.contains("an account is written as"));
        let owners = [ACCOUNT.to_owned(), "AB11-1001".to_owned()];
        assert!(only_account("77/0800", &owners).unwrap_err().error.contains("both CD11-6001 and AB11-1001"));
        assert!(only_account(IBAN, &[]).unwrap_err().error.contains("no account has registered"));
        assert_eq!(only_account("37040044", &["CD".to_owned()]).unwrap(), None);
    }
}

//! Account holders' names, which are not on the chain, for statements.

mod file;

use crate::failure::Failure;
use crate::sending::visible;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use syndic_client::api::name::{NAME_CHARACTERS_MAX, NAMES_PER_REQUEST_MAX, NAMES_QUERY, NamesAnswer, NamesRequest};
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_types::account::AccountId;

// Where names come from. A doc comment here would replace the description of the command.
#[derive(Debug, Clone, Default)]
pub struct NameArguments {
    /// CSV or xlsx file with the columns `account` (or `iban`) and `name`, for accounts that the bank does not name.
    pub names_file: Option<PathBuf>,
    /// Do not ask the node for account holders' names.
    pub no_bank_names: bool,
}

/// The names of some accounts' holders.
#[derive(Debug, Default)]
pub struct Names(BTreeMap<AccountId, String>);

impl Names {
    /// The names that the node's records show to this credential, and for other accounts those of the user's file.
    pub async fn load(
        arguments: &NameArguments,
        client: &Client,
        accounts: impl IntoIterator<Item = AccountId>,
    ) -> Result<Self, Failure> {
        let accounts: Vec<AccountId> = accounts.into_iter().collect::<BTreeSet<_>>().into_iter().collect();
        let mut names = match &arguments.names_file {
            Some(path) => file::load(path, client).await?,
            None => BTreeMap::new(),
        };
        if arguments.no_bank_names {
            return Ok(Self(names));
        }
        for some in accounts.chunks(NAMES_PER_REQUEST_MAX) {
            let request = NamesRequest { accounts: some.iter().copied().map(AccountText).collect() };
            let Some(answer) = visible(client.query::<NamesAnswer>(NAMES_QUERY, &request).await)? else { break };
            names.extend(answer.names.into_iter().map(|named| (named.account.0, one_line(&named.name))));
        }
        Ok(Self(names))
    }

    pub fn of(&self, account: AccountId) -> Option<&str> {
        self.0.get(&account).map(String::as_str)
    }
}

/// A name without control characters and of a length that every format takes.
pub(crate) fn one_line(name: &str) -> String {
    let spaced = name.trim().chars().map(|character| if character.is_control() { ' ' } else { character });
    spaced.take(NAME_CHARACTERS_MAX).collect()
}

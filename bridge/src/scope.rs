//! Whether a node can ever send an event of the institutions and accounts that a filter names.

use crate::cloud_event::Filter;
use syndic_client::api::account::AccountsQuery;
use syndic_client::api::coverage;
use syndic_client::client::{Client, ClientError};

const FORBIDDEN: u16 = 403;
const NOT_FOUND: u16 = 404;

/// The entries of a filter that match nothing.
pub(crate) struct Unmatched {
    /// One sentence for each.
    pub(crate) reasons: Vec<String>,
    /// Whether the filter has no other entry.
    pub(crate) is_all: bool,
}

fn has_status(error: &ClientError, status: u16) -> bool {
    error.problem().is_some_and(|problem| problem.status == status)
}

/// Checks every institution, and the accounts up to the first that can match, because a filter may name thousands.
pub(crate) async fn unmatched(filter: &Filter, node: &Client) -> Result<Unmatched, ClientError> {
    let outside = |name: &str| format!("{name} is outside the scope of the bridge's credential");
    let mut reasons = Vec::new();
    let members = if filter.institutions.is_empty() { Vec::new() } else { node.institutions().await?.institutions };
    for institution in &filter.institutions {
        let code = institution.to_string();
        if !members.iter().any(|member| member.code == code) {
            reasons.push(format!("the network has no institution {code}"));
            continue;
        }
        let query = AccountsQuery { institution: Some(code.clone()), after: None, limit: Some(1), label: None };
        let is_outside = match node.accounts(&query).await {
            Ok(page) => {
                page.accounts.is_empty() && matches!(node.coverage().filter, Some(coverage::Filter::Accounts(_)))
            }
            Err(error) if has_status(&error, FORBIDDEN) => true,
            Err(error) => return Err(error),
        };
        if is_outside {
            reasons.push(outside(&code));
        }
    }
    for account in &filter.accounts {
        let name = account.to_string();
        match node.account(&name).await {
            Err(error) if has_status(&error, FORBIDDEN) => reasons.push(outside(&name)),
            Err(error) if !has_status(&error, NOT_FOUND) => return Err(error),
            // An account that does not exist may be opened later.
            _ => break,
        }
    }
    let is_all = !reasons.is_empty() && reasons.len() == filter.institutions.len() + filter.accounts.len();
    Ok(Unmatched { reasons, is_all })
}

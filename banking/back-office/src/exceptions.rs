//! The exceptions of an account or an institution: getting them, and writing them for people.

use crate::bookings::Period;
use crate::customers;
use crate::download::Download;
use crate::failure::Failure;
use crate::search_index::when_indexed;
use syndic_client::api::families::kyc::{KYC, Kyc, KycQuery};
use syndic_client::api::text::AccountText;
use syndic_client::api::work_list::{
    ExceptionList, ExceptionsQuery, PaymentException, RECOURSE_CLAIMS, RecourseClaims,
};
use syndic_client::client::{Client, ClientError};
use syndic_client::sealing::Opener;
use syndic_rules::direct::{HOW_TO_UNSEAL, UNNAMED};
use syndic_rules::exceptions::{self, Unseal, Wanted};
use syndic_types::account::AccountId;
use syndic_types::families::direct;
use syndic_types::instruction::{Actor, PaymentId};

const NOT_ON_LEDGER: &str = "orders that a node turned down at submission, such as a direct debit without funds, never \
    reach the ledger; only the sender's output or result file lists them";

/// The node's own list; none if it refuses, because it is too old or the list too long for one request. The same rules
/// then run here.
fn served<T>(answer: Result<T, ClientError>) -> Result<Option<T>, Failure> {
    match answer {
        Err(ClientError::Problem(_)) => Ok(None),
        answer => Ok(Some(answer?)),
    }
}

/// Lists the refunds of direct debits that a private ledger's bank has paid and not got back.
pub async fn recourse_claims(client: &Client) -> Result<RecourseClaims, Failure> {
    match served(when_indexed(|| client.fetch(RECOURSE_CLAIMS, &())).await)? {
        Some(claims) => Ok(claims),
        None => Ok(syndic_rules::recourse::claims(&Download(client)).await?),
    }
}

fn query_of(owner: Actor, period: &Period) -> Result<ExceptionsQuery, Failure> {
    period.query()?;
    let mut query = ExceptionsQuery::default();
    match owner {
        Actor::Account(account) => query.account = Some(AccountText(account)),
        Actor::Institution(code) => query.institution = Some(code.to_string()),
    }
    query.from = period.from.map(|day| day.to_string());
    query.to = period.to.map(|day| day.to_string());
    query.time_zone = Some(period.timezone.name.clone());
    Ok(query)
}

/// Lists the adopted customer checks that need a person. Only a node can find them, so its refusal leaves a gap.
pub async fn checks(client: &Client, owner: Actor, period: &Period) -> Result<ExceptionList, Failure> {
    let mut query = query_of(owner, period)?;
    query.only_checks = Some(true);
    let reason = match when_indexed(|| client.exceptions(&query)).await {
        Err(ClientError::Problem(problem)) if problem.status == 404 => "it is of release 0.4.0 or earlier".to_owned(),
        Err(ClientError::Problem(problem)) => problem.detail,
        answer => return Ok(answer?),
    };
    let mut list = ExceptionList::default();
    if let Some(account) = query.account {
        let own = served(client.fetch::<Kyc>(KYC, &KycQuery { account }).await)?;
        list.is_complete = own.and_then(|own| own.check).is_none_or(|check| check.relies_on.is_none());
    }
    if !list.is_complete {
        list.gaps.push(format!("this node lists no customer checks ({reason}); `syndic kyc show ACCOUNT` shows one"));
    }
    Ok(list)
}

/// Lists exceptions. The keys name the customers behind settlement accounts.
pub async fn list(client: &Client, owner: Actor, period: &Period, keys: &[Opener]) -> Result<ExceptionList, Failure> {
    let query = query_of(owner, period)?;
    // Sealing keys never leave this machine.
    if keys.is_empty()
        && let Some(list) = served(when_indexed(|| client.exceptions(&query)).await)?
    {
        return Ok(list);
    }
    let chain = client.chain().await?;
    let unseal =
        |payment: (PaymentId, AccountId), direct: &direct::Instruction| customers::open(chain, payment, direct, keys);
    let unseal = (!keys.is_empty()).then_some::<Unseal<'_>>(&unseal);
    let wanted = Wanted { owner, first: period.from, last: period.to, zone: period.timezone.clone(), unseal };
    let list = exceptions::list(&Download(client), wanted).await?;
    Ok(exceptions::joined(list, checks(client, owner, period).await?))
}

fn describe(exception: &PaymentException) -> String {
    let references = [
        ("run", &exception.run),
        ("order", &exception.order),
        ("end-to-end id", &exception.end_to_end_id),
        ("reference", &exception.reference),
        ("id", &exception.payment),
    ];
    let given = references.into_iter().filter(|(_, value)| !value.is_empty());
    let references: Vec<String> = given.map(|(name, value)| format!("{name} {value}")).collect();
    let time = exception.time.get(..16).unwrap_or_default().replace('T', " ");
    let lines = [exception.detail.clone(), references.join(", "), format!("to do: {}", exception.action)];
    let lines: Vec<String> = lines.into_iter().filter(|line| !line.is_empty()).collect();
    let heading = format!("{}  {}  {time}", exception.kind, exception.account);
    format!("{}\n  {}", heading.trim_end(), lines.join("\n  "))
}

/// A list for people, given whose it is and of which period.
pub fn text(list: &ExceptionList, subject: &str) -> String {
    let found = match list.exceptions.len() {
        0 => "no exceptions".to_owned(),
        1 => "1 exception".to_owned(),
        count => format!("{count} exceptions"),
    };
    let gaps = list.gaps.iter().map(|gap| format!("the list may be incomplete: {gap}"));
    let earlier = list.from.iter().map(|from| {
            format!(
                "returns, recalls and refusals before {from} were not searched, even if a recall is still unanswered; to see \
                 them, give an earlier --from date"
            )
        });
    let summary: Vec<String> = [format!("{found} found for {subject}")]
        .into_iter()
        .chain(list.from.as_ref().map(|_| NOT_ON_LEDGER.to_owned()))
        .chain(earlier)
        .chain(gaps)
        .chain(list.exceptions.iter().any(|each| each.detail.contains(UNNAMED)).then(|| HOW_TO_UNSEAL.to_owned()))
        .collect();
    list.exceptions.iter().map(describe).chain([summary.join("\n")]).collect::<Vec<_>>().join("\n\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_empty_list_says_that_older_recalls_were_not_searched() {
        let mut list = ExceptionList::default();
        list.from = Some("2026-12-01".to_owned());
        assert!(text(&list, "AB").contains("recalls and refusals before 2026-12-01 were not searched"));
        assert!(text(&list, "AB").contains("only the sender's output or result file"));
    }
}

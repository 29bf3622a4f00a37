//! The payee name check: each payee's bank compares the name in the file with its own records.
//!
//! - a name is sent only to a node that the payee's institution runs on this chain, or through the gateway to that bank;
//! - a name that differs stops the file, and so does a check that was asked for and cannot be made;
//! - any other name that is not checked is counted in a note.

use crate::failure::{Exit, Failure};
use crate::feedback;
use crate::names::one_line;
use crate::pay_file::columns::Fault;
use crate::pay_file::orders::Order;
use crate::sending::visible;
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use syndic_client::api::gateway::GatewayInfo;
use syndic_client::api::name::{
    AccountName, NAMES_CHECK, NAMES_PER_REQUEST_MAX, NameCheckAnswer, NameCheckRequest, NameMatch,
};
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_client::interbank::Reason;
use syndic_client::profile::Profile;
use syndic_types::account::AccountId;
use syndic_types::institution::InstitutionCode;

/// How many enquiries are on their way to other banks at once.
const ENQUIRIES_AT_ONCE: usize = 16;
/// How long one of them may take.
const ENQUIRY_PATIENCE: Duration = Duration::from_secs(60);

// A doc comment here would replace the description of the command.
#[derive(Debug, Clone, Default)]
pub struct PayeeCheckArguments {
    /// Check the names of this institution's payees at its node, given as a profile or a URL; repeat for several.
    pub payee_bank: Vec<(InstitutionCode, String)>,
    /// Stop unless every row has a payee name that the payee's bank confirms.
    pub check_payees: bool,
    /// Pay this account whatever the result of its name check; repeat for several accounts.
    pub accept_payee: Vec<AccountId>,
    /// Pay also where a payee name is only a close match.
    pub accept_close_matches: bool,
    /// Pay without checking any payee name.
    pub skip_payee_check: bool,
}

pub fn payee_bank(text: &str) -> Result<(InstitutionCode, String), String> {
    let (code, node) = text
        .split_once('=')
        .filter(|(_, node)| !node.is_empty())
        .ok_or("expected an institution code, = and a profile or URL, such as CD=cd-names")?;
    Ok((code.parse().map_err(|reason| format!("{code}: {reason}"))?, node.to_owned()))
}

/// What the check found.
#[derive(Debug, Default)]
pub struct PayeeFindings {
    /// The rows that stop the file, each as `line N: reason`.
    pub stops: Vec<Fault>,
    /// The names that were not checked, or were accepted in spite of their result. They have been printed.
    pub warnings: Vec<String>,
    /// How many of the stops are for accounts that are closed or do not exist.
    unpayable: usize,
}

impl PayeeFindings {
    pub fn verdict(&self) -> Result<(), Failure> {
        if self.stops.is_empty() {
            return Ok(());
        }
        let error =
            format!("the payee name of {} order(s) is not confirmed; no new payment was made", self.stops.len());
        let failure = Failure::usage(error).code("payee_name");
        if self.unpayable > 0 {
            return Err(failure.hint(
                "a payment to a closed or unknown account would be returned; ask the payee for the right account, then \
                 correct the row and keep its order id, or remove it",
            ));
        }
        Err(failure.hint(
            "confirm each account with its holder, using contact details that you already had; then correct the row \
             and keep its order id, or add --accept-payee ACCOUNT. --accept-close-matches accepts all close matches",
        ))
    }
}

/// An account and the name that a row gives it.
type Payee<'a> = (AccountId, &'a str);

/// Why other banks did not check the names of these accounts.
type Reasons = BTreeMap<AccountId, Reason>;

fn payee_of(order: &Order) -> Option<Payee<'_>> {
    order.payee_name.as_deref().filter(|name| !name.trim().is_empty()).map(|name| (order.payee, name))
}

/// Checks the orders that are about to be paid. Sends no request if none has a name.
pub async fn check_payees(
    arguments: &PayeeCheckArguments,
    client: &Client,
    gateway: Option<&GatewayInfo>,
    orders: &[&Order],
) -> Result<PayeeFindings, Failure> {
    if arguments.skip_payee_check {
        return Ok(PayeeFindings::default());
    }
    let is_proxy = |order: &Order| gateway.is_some_and(|gateway| gateway.is_proxy(order.payee));
    let (proxied, mut orders): (Vec<&Order>, Vec<&Order>) = orders.iter().copied().partition(|order| is_proxy(order));
    // A bank limits each customer's enquiries, so none is made unasked.
    let (asked, unasked): (Vec<&Order>, Vec<&Order>) = proxied
        .into_iter()
        .partition(|order| arguments.check_payees || arguments.node_of(order.payee.institution).is_some());
    let (mut results, reasons) = ask_gateway(client, &asked).await.map_err(not_checked)?;
    let count = unasked.iter().filter(|order| payee_of(order).is_some()).count();
    let skipped = (count > 0)
        .then(|| format!("{count} payee name(s) at other banks were not checked; --check-payees asks those banks"));
    let mut by_bank: BTreeMap<InstitutionCode, BTreeSet<Payee<'_>>> = BTreeMap::new();
    for payee in orders.iter().filter_map(|order| payee_of(order)) {
        by_bank.entry(payee.0.institution).or_default().insert(payee);
    }
    let is_own_needed = by_bank.keys().any(|code| arguments.node_of(*code).is_none());
    let own = if is_own_needed { records_at(client).await.map_err(not_checked)? } else { None };
    for (code, payees) in by_bank {
        let payees: Vec<Payee<'_>> = payees.into_iter().collect();
        let found = match arguments.node_of(code) {
            Some(node) => ask_other(client, code, node, &payees).await,
            None if own.as_deref() == Some(code.as_str()) => ask(client, code, &payees).await,
            None => continue,
        };
        results.extend(payees.into_iter().zip(found.map_err(not_checked)?));
    }
    orders.extend(asked);
    orders.sort_by_key(|order| order.line);
    let mut findings = arguments.judge(&orders, &results, &reasons);
    findings.warnings.extend(skipped);
    findings.warnings.iter().for_each(|warning| feedback::note(format_args!("note:  {warning}")));
    Ok(findings)
}

impl PayeeCheckArguments {
    fn node_of(&self, code: InstitutionCode) -> Option<&str> {
        self.payee_bank.iter().rfind(|(own, _)| *own == code).map(|(_, node)| node.as_str())
    }

    /// `results` lacks the payees whose bank was not asked.
    fn judge(&self, orders: &[&Order], results: &BTreeMap<Payee<'_>, NameMatch>, reasons: &Reasons) -> PayeeFindings {
        let accepted: BTreeSet<AccountId> = self.accept_payee.iter().copied().collect();
        let mut stops = Vec::new();
        let mut overridden = 0_usize;
        let mut unrecorded = 0_usize;
        let mut unpayable = 0_usize;
        let mut unasked: BTreeMap<InstitutionCode, usize> = BTreeMap::new();
        for order in orders {
            let account = order.payee;
            let code = order.payee.institution;
            let payee = payee_of(order);
            let is_required = self.check_payees || self.node_of(code).is_some();
            let name = || payee.map(|(_, name)| one_line(name)).unwrap_or_default();
            let reason = match payee.map(|payee| results.get(&payee).copied()) {
                Some(Some(NameMatch::Match)) => continue,
                None if !self.check_payees => continue,
                None => format!("the row has no payee name for {account}"),
                Some(None) if !is_required => {
                    *unasked.entry(code).or_default() += 1;
                    continue;
                }
                Some(None) => format!(
                    "the name of {account} cannot be checked: this node has no records of {code}; add --payee-bank \
                     {code}=PROFILE"
                ),
                Some(Some(NameMatch::NotAvailable)) if !is_required => {
                    unrecorded += 1;
                    continue;
                }
                Some(Some(NameMatch::NotAvailable)) => match reasons.get(&account) {
                    Some(why) => format!("{code} did not check the name of {account}: {why} ({})", why.meaning()),
                    None => format!("{code} has no record of the holder of {account}"),
                },
                Some(Some(NameMatch::CloseMatch)) if self.accept_close_matches => {
                    overridden += 1;
                    continue;
                }
                Some(Some(NameMatch::CloseMatch)) => {
                    format!("close match: {:?} resembles the name of the holder of {account}, but differs", name())
                }
                Some(Some(NameMatch::NoMatch)) => format!("no match: {:?} is not the holder of {account}", name()),
            };
            if accepted.contains(&account) {
                overridden += 1;
            } else {
                let is_unpayable = reasons.get(&account).is_some_and(|why| matches!(why.as_str(), "AC01" | "AC04"));
                unpayable += usize::from(is_unpayable);
                stops.push(Fault::on_line(order.line, "", reason));
            }
        }
        PayeeFindings { stops, warnings: warnings(&unasked, unrecorded, overridden), unpayable }
    }
}

fn warnings(unasked: &BTreeMap<InstitutionCode, usize>, unrecorded: usize, overridden: usize) -> Vec<String> {
    let mut warnings = Vec::new();
    if !unasked.is_empty() {
        warnings.push(format!(
            "{} payee name(s) were not checked: this node has no customer records of {}; --payee-bank CODE=PROFILE \
             asks a payee's bank",
            unasked.values().sum::<usize>(),
            unasked.keys().map(ToString::to_string).collect::<Vec<_>>().join(", ")
        ));
    }
    if unrecorded > 0 {
        warnings.push(format!("{unrecorded} payee name(s) were not checked: the bank has no record of the holders"));
    }
    if overridden > 0 {
        warnings.push(format!("{overridden} payee name(s) are not confirmed, and were accepted as you asked"));
    }
    warnings
}

/// Has the gateway ask the banks of the orders' payees, once for each account and name.
async fn ask_gateway<'a>(
    client: &Client,
    orders: &[&'a Order],
) -> Result<(BTreeMap<Payee<'a>, NameMatch>, Reasons), Failure> {
    let mut payers: BTreeMap<Payee<'a>, AccountId> = BTreeMap::new();
    for order in orders.iter().copied() {
        payers.extend(payee_of(order).map(|payee| (payee, order.payer)));
    }
    let ask = async |(payee, payer): (Payee<'a>, AccountId)| {
        (payee, client.confirm_payee(payer, payee.0, Some(one_line(payee.1).as_str()), ENQUIRY_PATIENCE).await)
    };
    let mut answers = futures::stream::iter(payers).map(ask).buffered(ENQUIRIES_AT_ONCE);
    let mut results = BTreeMap::new();
    let mut reasons = Reasons::new();
    while let Some((payee, answer)) = answers.next().await {
        let answer = answer?;
        let reason = answer.reason_code.as_deref().and_then(|code| code.parse::<Reason>().ok());
        reasons.extend(reason.map(|reason| (payee.0, reason)));
        let Some(result) = answer.result else {
            return Err(Failure::new(
                Exit::Unreachable,
                format!("{} did not answer about {}", payee.0.institution, payee.0),
            ));
        };
        results.insert(payee, result);
    }
    Ok((results, reasons))
}

/// The institution whose records a node has, if it offers any.
async fn records_at(client: &Client) -> Result<Option<String>, Failure> {
    let answer = client.query::<NameCheckAnswer>(NAMES_CHECK, &NameCheckRequest { payees: Vec::new() }).await;
    Ok(visible(answer)?.filter(|answer| answer.has_records).map(|answer| answer.institution))
}

/// Asks the node of a `--payee-bank`, which gets none of the credentials of the user's own node.
async fn ask_other(
    own: &Client,
    code: InstitutionCode,
    node: &str,
    payees: &[Payee<'_>],
) -> Result<Vec<NameMatch>, Failure> {
    let client = if node.contains("://") { Client::new(node)? } else { Profile::named(node)?.client()? };
    let unfit =
        |reason: String| Err(Failure::usage(format!("--payee-bank {code}: the node {} {reason}", client.node())));
    if client.chain().await? != own.chain().await? {
        return unfit("belongs to another network".to_owned());
    }
    match records_at(&client).await? {
        Some(institution) if institution == code.as_str() => ask(&client, code, payees).await,
        Some(institution) => unfit(format!("has the records of {institution}")),
        None => unfit("offers no name check".to_owned()),
    }
}

async fn ask(client: &Client, code: InstitutionCode, payees: &[Payee<'_>]) -> Result<Vec<NameMatch>, Failure> {
    // Without failover: the client's next node may be another institution's.
    let node = client.node();
    let mut results = Vec::with_capacity(payees.len());
    for some in payees.chunks(NAMES_PER_REQUEST_MAX) {
        let named = |(account, name): &Payee<'_>| AccountName { account: AccountText(*account), name: one_line(name) };
        let request = NameCheckRequest { payees: some.iter().map(named).collect() };
        let answer: NameCheckAnswer = client.query_at(node, NAMES_CHECK, &request).await?;
        if answer.institution != code.as_str() || !answer.has_records || answer.results.len() != some.len() {
            return Err(Failure::new(
                Exit::Unreachable,
                format!("the node {node} did not answer for every payee of {code}"),
            ));
        }
        results.extend(answer.results);
    }
    Ok(results)
}

fn not_checked(failure: Failure) -> Failure {
    // Nothing was sent, so no outcome is unknown.
    let exit = if failure.exit == Exit::Usage { Exit::Usage } else { Exit::Unreachable };
    Failure::new(exit, format!("the payee names cannot be checked: {}; no new payment was made", failure.error))
        .code("payee_check_unavailable")
        .hint("correct the cause and run the command again, or add --skip-payee-check to pay without the check")
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::numbers::Amount;

    const PAYEE: &str = "CD11-6001";

    fn order(name: Option<&str>) -> Order {
        Order {
            line: 7,
            id: "A1".parse().unwrap(),
            payer: "AB11-1001".parse().unwrap(),
            payee: PAYEE.parse().unwrap(),
            asset: "EUR".parse().unwrap(),
            amount: Amount::new(1),
            remittance: None,
            end_to_end_id: None,
            debit: None,
            execution: None,
            payee_name: name.map(Box::from),
            routed: None,
            declared: None,
        }
    }

    /// What stops one order, and the notes, for its name and the answer of the payee's bank.
    fn judged(arguments: &PayeeCheckArguments, name: Option<&str>, result: Option<NameMatch>) -> (String, String) {
        let order = order(name);
        let findings = arguments.judge(&[&order], &payee_of(&order).zip(result).into_iter().collect(), &Reasons::new());
        assert_eq!(findings.verdict().is_ok(), findings.stops.is_empty());
        (findings.stops.iter().map(Fault::to_string).collect(), findings.warnings.concat())
    }

    #[track_caller]
    fn check(found: (String, String), stop: &str, note: &str) {
        let fits = |text: &str, part: &str| text.contains(part) && text.is_empty() == part.is_empty();
        assert!(fits(&found.0, stop) && fits(&found.1, note), "{found:?}");
    }

    #[test]
    fn a_name_that_differs_stops_until_it_is_accepted() {
        let plain = PayeeCheckArguments::default();
        let close = PayeeCheckArguments { accept_close_matches: true, ..plain.clone() };
        let accepting =
            |account: &str| PayeeCheckArguments { accept_payee: vec![account.parse().unwrap()], ..plain.clone() };
        let name = Some("Anna");
        check(judged(&plain, name, Some(NameMatch::Match)), "", "");
        check(judged(&plain, name, Some(NameMatch::CloseMatch)), "line 7: close match", "");
        check(judged(&close, name, Some(NameMatch::CloseMatch)), "", "accepted");
        check(judged(&close, name, Some(NameMatch::NoMatch)), "line 7: no match: \"Anna\"", "");
        check(judged(&accepting("AB42-5002"), name, Some(NameMatch::NoMatch)), "no match", "");
        check(judged(&accepting(PAYEE), name, Some(NameMatch::NoMatch)), "", "accepted");
    }

    #[test]
    fn a_closed_account_is_named_as_such_and_accepting_it_is_not_suggested() {
        let all = PayeeCheckArguments { check_payees: true, ..Default::default() };
        let order = order(Some("Anna"));
        let results = BTreeMap::from([((order.payee, "Anna"), NameMatch::NotAvailable)]);
        let findings = all.judge(&[&order], &results, &Reasons::from([(order.payee, Reason::AC04)]));
        assert!(findings.stops[0].reason.contains("AC04 (the account is closed)"), "{findings:?}");
        let object = serde_json::to_string(&findings.verdict().unwrap_err().object()).unwrap();
        assert!(!object.contains("--accept-payee"), "{object}");
    }

    #[test]
    fn a_check_that_cannot_be_made_stops_only_if_it_was_asked_for() {
        let plain = PayeeCheckArguments::default();
        let all = PayeeCheckArguments { check_payees: true, ..plain.clone() };
        let bank = PayeeCheckArguments { payee_bank: vec![payee_bank("CD=cd").unwrap()], ..plain.clone() };
        let name = Some("Anna");
        let unrecorded = Some(NameMatch::NotAvailable);
        check(judged(&plain, None, None), "", "");
        check(judged(&plain, name, None), "", "no customer records of CD");
        check(judged(&plain, name, unrecorded), "", "no record of the holders");
        check(judged(&bank, None, None), "", "");
        check(judged(&bank, name, unrecorded), "CD has no record", "");
        check(judged(&all, Some(" "), None), "no payee name", "");
        check(judged(&all, name, None), "--payee-bank CD=PROFILE", "");
        check(judged(&all, name, unrecorded), "CD has no record", "");
    }
}

//! Exceptions: everything on the ledger about payments that needs a person.
//!
//! [`payments`] finds those of a period in the node's history, and [`waiting`] those of the present in its state.

mod outstanding;
mod payments;
mod returns;
mod settling;
mod waiting;

use crate::assets::AssetBook;
use crate::bookings::Period;
use crate::customers::{Customers, unnamed};
use crate::failure::Failure;
use serde::Serialize;
use syndic_client::api::outstanding::OutstandingQuery;
use syndic_client::client::Client;
use syndic_client::sealing::Opener;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Amount;

const NOT_ON_LEDGER: &str = "orders that a node turned down at submission, such as a direct debit without funds, never \
    reach the ledger; only the sender's output or result file lists them";

/// One thing that needs a person. What it does not have is empty.
#[derive(Debug, Default, Serialize)]
struct Exception {
    kind: &'static str,
    /// When it happened, or when it is due.
    time: String,
    /// The account or institution that it concerns.
    account: String,
    counterparty: String,
    amount: String,
    asset: String,
    run: String,
    order: String,
    end_to_end_id: String,
    /// The reference of a standing order, a mandate or an approval request.
    reference: String,
    /// The id of the payment or the stored file.
    payment: String,
    reason_code: String,
    /// What happened, in words.
    detail: String,
    /// What to do.
    action: String,
}

impl Exception {
    fn text(&self) -> String {
        let references = [
            ("run", &self.run),
            ("order", &self.order),
            ("end-to-end id", &self.end_to_end_id),
            ("reference", &self.reference),
            ("id", &self.payment),
        ];
        let given = references.into_iter().filter(|(_, value)| !value.is_empty());
        let references: Vec<String> = given.map(|(name, value)| format!("{name} {value}")).collect();
        let time = self.time.get(..16).unwrap_or_default().replace('T', " ");
        let lines = [self.detail.clone(), references.join(", "), format!("to do: {}", self.action)];
        let lines: Vec<String> = lines.into_iter().filter(|line| !line.is_empty()).collect();
        let heading = format!("{}  {}  {time}", self.kind, self.account);
        format!("{}\n  {}", heading.trim_end(), lines.join("\n  "))
    }
}

/// The exceptions that were found.
#[derive(Debug, Serialize)]
pub struct Findings {
    exceptions: Vec<Exception>,
    /// The first day whose returns, recalls and refusals were searched; none for all days.
    from: Option<String>,
    /// Whether the node could see everything.
    is_complete: bool,
    /// Why it could not.
    gaps: Vec<String>,
}

impl Findings {
    pub fn add_gap(&mut self, gap: String) {
        self.is_complete = false;
        if !self.gaps.contains(&gap) {
            self.gaps.push(gap);
        }
    }

    /// Them for people, given whose they are and of which period.
    pub fn text(&self, subject: &str) -> String {
        let found = match self.exceptions.len() {
            0 => "no exceptions".to_owned(),
            1 => "1 exception".to_owned(),
            count => format!("{count} exceptions"),
        };
        let gaps = self.gaps.iter().map(|gap| format!("the list may be incomplete: {gap}"));
        let earlier = self.from.iter().map(|from| {
            format!(
                "returns, recalls and refusals before {from} were not searched, even if a recall is still unanswered; to see \
                 them, give an earlier --from date"
            )
        });
        let summary: Vec<String> = [format!("{found} found for {subject}"), NOT_ON_LEDGER.to_owned()]
            .into_iter()
            .chain(earlier)
            .chain(gaps)
            .collect();
        self.exceptions.iter().map(Exception::text).chain([summary.join("\n")]).collect::<Vec<_>>().join("\n\n")
    }
}

/// Whose exceptions are wanted, and of which period.
pub struct Inquiry<'a> {
    pub client: &'a Client,
    pub book: &'a AssetBook,
    /// The keys that open sealed lines.
    pub openers: &'a [Opener],
    pub owner: Actor,
    pub period: Period,
    /// The ledger's time.
    pub now: u64,
    /// The protocol in force.
    pub protocol: u32,
}

impl Inquiry<'_> {
    pub async fn findings(&self) -> Result<Findings, Failure> {
        let from = self.period.from.map(|day| day.to_string());
        let mut findings = Findings { exceptions: Vec::new(), from, is_complete: true, gaps: Vec::new() };
        let mut query = OutstandingQuery::of(self.owner);
        query.ended = Some(true);
        let outstanding = self.client.outstanding_payments(&query).await?.unwrap_or_default();
        self.add_payments(&outstanding, &mut findings).await?;
        self.name_customers(&mut findings).await?;
        self.add_waiting(&mut findings).await?;
        self.add_outstanding(&outstanding, &mut findings).await?;
        Ok(findings)
    }

    /// Names the customer of each direct payment in place of the settlement account.
    async fn name_customers(&self, findings: &mut Findings) -> Result<(), Failure> {
        let mut customers = Customers::new(self.client, self.openers);
        for each in &mut findings.exceptions {
            let id = each.payment.split('.').next().unwrap_or_default().parse();
            let (Ok(account), Ok(asset), Ok(id)) = (each.counterparty.parse(), each.asset.parse(), id) else {
                continue;
            };
            let Some(customer) = customers.behind(account, asset, id).await? else { continue };
            let known = customer.opened.map(|(party, _)| party.account.to_string());
            let name = known.clone().unwrap_or_else(|| unnamed(account));
            for end in [" ", ","] {
                each.detail = each.detail.replace(&format!(" {account}{end}"), &format!(" {name}{end}"));
            }
            if let Some(known) = known {
                each.counterparty = known;
            }
            if each.kind == "recalled" {
                match self.client.deposit(id).await?.map(|deposit| deposit.refusal) {
                    Some(Some(code)) => each.action = returns::declined(code.0),
                    Some(None) => {}
                    None => each.action = each.action.replace("why not", "why not with `syndic interbank refuse`"),
                }
            }
        }
        Ok(())
    }

    /// An exception about an amount.
    fn about(&self, kind: &'static str, units: u64, asset: AssetCode) -> Exception {
        let amount = self.book.known_decimals(asset.as_str()).map(|decimals| Amount::new(units).to_decimal(decimals));
        Exception { kind, amount: amount.unwrap_or_default(), asset: asset.to_string(), ..Exception::default() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_empty_list_says_that_older_recalls_were_not_searched() {
        let from = Some("2026-12-01".to_owned());
        let findings = Findings { exceptions: Vec::new(), from, is_complete: true, gaps: Vec::new() };
        assert!(findings.text("AB").contains("recalls and refusals before 2026-12-01 were not searched"));
        assert!(findings.text("AB").contains("only the sender's output or result file"));
    }
}

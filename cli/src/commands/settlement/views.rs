//! What `syndic settlement` shows: positions, queues and reports.

use crate::context::GlobalArguments;
use serde::Serialize;
use std::collections::BTreeMap;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::settlement::SettlementPosition;
use syndic_client::api::families::settlement::views::{
    Clearing, CycleReport, OBLIGATIONS, ObligationPage, ObligationsQuery, REPORTS, ReportQuery, SETTLEMENT,
    SettlementQuery,
};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AssetText, InstitutionText};
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Amount, Timestamp};

/// The queued obligations of a member outside the credential's view to one in it.
#[derive(Serialize)]
struct Receivable {
    debtor: InstitutionText,
    creditor: InstitutionText,
    owed: Whole,
}

#[derive(Serialize)]
struct Positions<'a> {
    #[serde(flatten)]
    clearing: &'a Clearing,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    receivables: Vec<Receivable>,
}

/// What a view works with.
pub(super) struct View<'a> {
    pub(super) global: &'a GlobalArguments,
    pub(super) client: &'a Client,
    pub(super) book: &'a AssetBook,
    pub(super) currency: AssetCode,
}

impl View<'_> {
    fn number(&self, units: Whole) -> String {
        Amount::new(units.0).to_decimal(self.book.known_decimals(self.currency.as_str()).unwrap_or_default())
    }

    fn net(&self, position: &SettlementPosition) -> String {
        let sign = ["-", "", "+"].get((position.received.cmp(&position.paid) as i8 + 1) as usize).unwrap_or(&"");
        if position.is_excluded {
            "excluded".to_owned()
        } else {
            format!("{sign}{}", self.number(Whole(position.received.0.abs_diff(position.paid.0))))
        }
    }

    fn no_debts(&self) -> String {
        let is_filtered = self.client.coverage().filter.is_some();
        if is_filtered { "no debts in this credential's view" } else { "nobody owes anything" }.to_owned()
    }

    /// What the institutions outside a filtered view owe to the members in it. A creditor may read those obligations.
    async fn receivables(&self, found: &Clearing) -> Result<Vec<Receivable>, Failure> {
        let mut all = Vec::new();
        if found.members.is_empty() {
            return Ok(all);
        }
        for institution in self.client.institutions().await?.institutions {
            let debtor: InstitutionCode = parse("institution", &institution.code)?;
            if found.members.iter().any(|member| member.institution.0 == debtor) {
                continue;
            }
            let query =
                ObligationsQuery { currency: AssetText(self.currency), debtor: InstitutionText(debtor), after: None };
            let page: ObligationPage = self.client.pages(OBLIGATIONS, &query).all().await?;
            let mut sums: BTreeMap<InstitutionCode, u64> = BTreeMap::new();
            for each in &page.obligations {
                let sum = sums.entry(each.obligation.creditor.0).or_default();
                *sum = sum.saturating_add(each.obligation.amount.0);
            }
            all.extend(sums.into_iter().map(|(creditor, owed)| Receivable {
                debtor: InstitutionText(debtor),
                creditor: InstitutionText(creditor),
                owed: Whole(owed),
            }));
        }
        Ok(all)
    }

    pub(super) async fn positions(&self) -> Result<(), Failure> {
        let found: Clearing =
            self.client.fetch(SETTLEMENT, &SettlementQuery { currency: AssetText(self.currency) }).await?;
        let mut members =
            table(["member", "account", "liquidity", "would settle", "would stay", "net", "lacks", "lacks alone"]);
        let mut bilaterals = found.members.iter().flat_map(|member| &member.bilaterals);
        let has_limits = bilaterals.any(|each| each.net_debit.is_some() || each.credit_line.0 > 0);
        let mut debts = if has_limits {
            table(["debtor", "creditor", "owes", "net debit limit", "credit line granted"])
        } else {
            table(["debtor", "creditor", "owes"])
        };
        for member in &found.members {
            let (code, forecast) = (member.institution.0.to_string(), &member.forecast);
            let [liquidity, lacks, alone] =
                [member.liquidity, member.lacks, member.lacks_alone].map(|units| self.number(units));
            members.add_row([
                code.clone(),
                forecast.account.0.to_string(),
                liquidity,
                forecast.settled.to_string(),
                forecast.queued.to_string(),
                self.net(forecast),
                lacks,
                alone,
            ]);
            for each in &member.bilaterals {
                let limit = each.net_debit.map_or_else(|| "-".to_owned(), |limit| self.number(limit));
                let limits = has_limits.then(|| [limit, self.number(each.credit_line)]).into_iter().flatten();
                debts.add_row(
                    [code.clone(), each.counterparty.0.to_string(), self.number(each.owed)].into_iter().chain(limits),
                );
            }
        }
        let receivables = self.receivables(&found).await?;
        for Receivable { debtor, creditor, owed } in &receivables {
            let limits = has_limits.then(|| ["?", "?"].map(str::to_owned)).into_iter().flatten();
            debts.add_row([debtor.0.to_string(), creditor.0.to_string(), self.number(*owed)].into_iter().chain(limits));
        }
        self.global.answer(&Positions { clearing: &found, receivables }, || {
            let head = format!(
                "cycle {} of {} closes at {} if anything is queued. If it closed now:",
                found.cycle,
                self.currency,
                utc(Timestamp::new(found.cutoff.0))
            );
            let legend = "WOULD SETTLE and WOULD STAY count obligations. LACKS is what a member must add if all others do too; \
                          LACKS ALONE, if none does.";
            let debts = if debts.is_empty() { self.no_debts() } else { text(&debts) };
            format!("{head}\n{}\n{legend}\n\n{debts}", text(&members))
        });
        Ok(())
    }

    pub(super) async fn queue(&self, debtor: InstitutionCode) -> Result<(), Failure> {
        let query =
            ObligationsQuery { currency: AssetText(self.currency), debtor: InstitutionText(debtor), after: None };
        let mut all: ObligationPage = self.client.pages(OBLIGATIONS, &query).all().await?;
        all.obligations.sort_by_key(|each| (each.obligation.priority, each.number));
        self.global.answer(&all, || {
            let mut rows = table(["number", "priority", "creditor", "amount", "reference"]);
            for (number, own) in all.obligations.iter().map(|each| (each.number, &each.obligation)) {
                rows.add_row([
                    number.to_string(),
                    own.priority.to_string(),
                    own.creditor.0.to_string(),
                    self.book.text(own.amount.0, self.currency.as_str()),
                    own.reference.0.to_string(),
                ]);
            }
            if all.obligations.is_empty() {
                coverage::none_visible(self.client, &format!("{debtor} has no queued obligations"))
            } else {
                text(&rows)
            }
        });
        Ok(())
    }

    pub(super) async fn report(&self, cycle: Option<u64>) -> Result<(), Failure> {
        let found: CycleReport = self
            .client
            .fetch(REPORTS, &ReportQuery { currency: AssetText(self.currency), cycle: cycle.map(Whole) })
            .await?;
        let mut rows = table(["member", "account", "paid", "received", "net", "settled", "still queued"]);
        for own in &found.positions {
            let (account, counts) = (own.account.0, [own.settled, own.queued].map(|count| count.to_string()));
            rows.add_row(
                [
                    account.institution.to_string(),
                    account.to_string(),
                    self.number(own.paid),
                    self.number(own.received),
                    self.net(own),
                ]
                .into_iter()
                .chain(counts),
            );
        }
        self.global.answer(&found, || {
            let head =
                format!("cycle {} of {} closed at {}", found.cycle, self.currency, utc(Timestamp::new(found.closed.0)));
            format!("{head}\n{}\nto prove it: syndic proof receipt {} > proof.json", text(&rows), found.transaction.0)
        });
        Ok(())
    }
}

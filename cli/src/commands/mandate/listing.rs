//! `syndic mandate list`: who may collect how much, what is left, and what is announced.

use crate::commands::account::consents::note_suspended;
use crate::context::GlobalArguments;
use clap::Args;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::authority::ConsentKind;
use syndic_client::api::families::mandate::{LimitUsage, MANDATES, MandatePage, MandateStatus, MandatesQuery};
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::families::directory::{BooksKind, Profile};
use syndic_types::numbers::Timestamp;

#[derive(Debug, Args)]
pub(crate) struct List {
    /// Only those that debit this account
    #[arg(long, value_name = "ACCOUNT")]
    payer: Option<AccountId>,
    /// Only those of this creditor
    #[arg(long, value_name = "ACCOUNT")]
    creditor: Option<AccountId>,
}

fn left(usage: &LimitUsage, asset: &str, book: &AssetBook) -> String {
    let amount = usage.limit.amount.map(|most| book.text(most.0.saturating_sub(usage.used.0), asset));
    let count = usage.limit.count.map(|most| format!("{} collection(s)", most.saturating_sub(usage.collections)));
    format!("{} this {}", Vec::from_iter(amount.into_iter().chain(count)).join(" and "), usage.limit.period.0)
}

impl List {
    /// A mandate is kept on its payer's ledger, so this one may not have all that were asked for.
    async fn warn_of_other_ledgers(&self, global: &GlobalArguments, client: &Client) {
        let (Ok(gateway), Ok(directory)) = (client.gateway().await, client.directory().await) else { return };
        let is_private = |profile: &Profile| profile.books == BooksKind::PrivateLedger;
        let may_be_elsewhere = match (self.payer, gateway) {
            (Some(payer), Some(gateway)) => gateway.is_proxy(payer),
            (Some(payer), None) => directory.get(payer.institution).is_some_and(is_private),
            (None, gateway) => gateway.is_some() || directory.iter().any(|(_, profile)| is_private(profile)),
        };
        if may_be_elsewhere {
            global.warn(
                "the mandates of payers on another bank's private ledger are kept there, and are not listed".to_owned(),
            );
        }
    }

    pub(super) async fn run(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let query = MandatesQuery {
            payer: self.payer.map(AccountText),
            creditor: self.creditor.map(AccountText),
            reference: None,
            after: None,
        };
        let mut all: MandatePage = client.pages(MANDATES, &query).all().await?;
        all.mandates.sort_by(|one, other| (one.payer.0, &one.reference.0).cmp(&(other.payer.0, &other.reference.0)));
        self.warn_of_other_ledgers(global, client).await;
        global.answer(&all, || {
            let (mut rows, mut notes) =
                (table(["mandate", "payer", "creditor", "status", "per collection", "left"]), Vec::new());
            for mandate in &all.mandates {
                let asset = mandate.terms.asset.0.as_str();
                let is_usable = matches!(mandate.status, MandateStatus::Active | MandateStatus::Paused);
                rows.add_row([
                    mandate.reference.0.to_string(),
                    mandate.payer.0.to_string(),
                    mandate.creditor.0.to_string(),
                    format!("{:?}", mandate.status).to_lowercase(),
                    book.text(mandate.each.0, asset),
                    mandate
                        .usage
                        .iter()
                        .filter(|_| is_usable)
                        .map(|usage| left(usage, asset, book))
                        .collect::<Vec<_>>()
                        .join("; "),
                ]);
                notes.extend(mandate.announced.iter().map(|each| {
                    let (amount, due) = (book.text(each.amount.0, asset), utc(Timestamp::new(each.due.0)));
                    let state = if each.is_refused { "refused" } else { "announced" };
                    format!(
                        "\n{state} under {}: {amount}, due {due} (order {} of run {})",
                        mandate.reference.0, each.order.0, each.run.0
                    )
                }));
            }
            notes.extend(all.ceilings.iter().map(|each| {
                format!("\nleft under the ceiling for all mandates: {}", left(&each.usage, each.asset.0.as_str(), book))
            }));
            format!(
                "{}{}",
                if all.mandates.is_empty() { "no mandates".to_owned() } else { text(&rows) },
                notes.concat()
            )
        });
        let is_any_paused = all.mandates.iter().any(|mandate| matches!(mandate.status, MandateStatus::Paused));
        if let Some(payer) = self.payer.filter(|_| is_any_paused) {
            note_suspended(client, payer, ConsentKind::Mandate, "mandate resume").await;
        }
        Ok(())
    }
}

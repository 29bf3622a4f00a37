//! `syndic payments`: search for payments.

use crate::back_office::bookings::{self, Entry, Period};
use crate::context::{AssetBook, GlobalArguments, amount_text};
use crate::terminal::failure::Failure;
use crate::terminal::output;
use crate::terminal::showing::{table, text};
use clap::Args;
use serde::Serialize;
use syndic_client::api::booking::{Booking, BookingsQuery};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::api::transaction::Direction;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;

/// Search for payments, newest first. A payment must match all filters
#[derive(Debug, Args)]
pub(crate) struct Payments {
    /// Only payments from or to this account
    #[arg(long)]
    account: Option<AccountId>,
    /// End-to-end id
    #[arg(long, value_name = "ID")]
    end_to_end_id: Option<String>,
    /// Order id
    #[arg(long, visible_alias = "order-id", value_name = "ID")]
    order: Option<String>,
    /// Run label
    #[arg(long, value_name = "LABEL")]
    run: Option<String>,
    /// The other account
    #[arg(long, value_name = "ACCOUNT")]
    counterparty: Option<AccountId>,
    /// Exact amount, such as 12.50
    #[arg(long, requires = "asset", allow_negative_numbers = true, value_parser = amount_text)]
    amount: Option<String>,
    /// Asset code
    #[arg(long, value_name = "CODE")]
    asset: Option<AssetCode>,
    #[command(flatten)]
    period: Period,
    /// Maximum number of payments
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    limit: u32,
}

#[derive(Serialize)]
struct Found {
    payments: Vec<Entry>,
    /// Whether more payments match.
    has_more: bool,
}

pub(crate) async fn run(global: &GlobalArguments, search: &Payments) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let amount = search
        .amount
        .as_ref()
        .zip(search.asset)
        .map(|(amount, asset)| book.amount(amount, asset.as_str()))
        .transpose()?;
    let query = BookingsQuery {
        account: search.account.map(AccountText),
        end_to_end_id: search.end_to_end_id.clone(),
        order: search.order.clone(),
        run: search.run.clone(),
        counterparty: search.counterparty.map(AccountText),
        asset: search.asset.map(AssetText),
        amount: amount.map(|amount| Whole(amount.get())),
        newest_first: Some(true),
        limit: Some(search.limit + 1),
        ..search.period.query()?
    };
    let mut found = Found { payments: Vec::new(), has_more: false };
    let take = |booking: Booking| {
        found.has_more = found.payments.len() >= search.limit as usize;
        let decimals = book.known_decimals(booking.asset.0.as_str()).unwrap_or_default();
        found.payments.extend((!found.has_more).then(|| Entry::of(booking, decimals, &search.period.timezone)));
        !found.has_more
    };
    if let Some(height) = bookings::each(&client, query, take).await?.filter(|_| !found.has_more) {
        output::note(format_args!(
            "warning: this node has no history up to block {height}, so older payments are missing"
        ));
    }
    global.answer(&found, || {
        let mut rows = table(["time", "from", "to", "amount", "kind", "reference", "text", "payment"]);
        for entry in &found.payments {
            let (own, other) = (entry.account.as_str(), entry.counterparty.as_str());
            let (from, to) = if entry.direction == Direction::Debit { (own, other) } else { (other, own) };
            let amount = format!("{} {}", entry.amount, entry.asset);
            rows.add_row([
                &entry.moment(),
                from,
                to,
                &amount,
                entry.kind_name(),
                entry.reference(),
                &entry.remittance,
                &entry.payment,
            ]);
        }
        match (found.payments.is_empty(), found.has_more) {
            (true, _) => "no payment matches".to_owned(),
            (_, true) => format!("{}\nmore payments match: add a filter, or raise --limit", text(&rows)),
            (false, false) => text(&rows),
        }
    });
    Ok(())
}

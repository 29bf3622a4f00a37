//! `syndic standing-order`: payments that the nodes make by themselves on their dates.

mod creating;

use super::account::consents::note_suspended;
use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use clap::{Args, Subcommand};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::calendar;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::authority::ConsentKind;
use syndic_client::api::families::standing_order::{STANDING_ORDERS, StandingOrderPage, StandingOrdersQuery};
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_rules::period::Zone;
use syndic_types::account::AccountId;
use syndic_types::families::standing_order::{Action, Instruction, StandingOrderId};
use syndic_types::numbers::Timestamp;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum StandingOrderCommand {
    /// Set up a standing order, or change one with --replace; the payer signs
    Create(Box<creating::Create>),
    /// End a standing order; the payer signs
    Cancel(Box<Name>),
    /// Confirm a suspended standing order, without making up for missed dates; the payer signs. Needs protocol 4
    Resume(Box<Name>),
    /// List an account's standing orders
    List {
        /// Payer's account
        account: AccountId,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Name {
    /// The payer's reference for the standing order, which each payment carries as its end-to-end id
    name: String,
    /// Payer's account
    #[arg(long, value_name = "ACCOUNT")]
    from: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

impl Name {
    fn id(&self) -> Result<StandingOrderId, Failure> {
        Ok(StandingOrderId { payer: self.from, reference: parse("reference", &self.name)? })
    }
}

/// The date or time of an option.
pub(super) fn moment(option: &str, text: &str, zone: &Zone) -> Result<Timestamp, Failure> {
    calendar::moment(text, &zone.zone).map_err(|reason| Failure::usage(format!("{option} {text:?}: {reason}")))
}

pub(crate) async fn run(global: &GlobalArguments, command: &StandingOrderCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let (name, action) = match command {
        StandingOrderCommand::List { account } => return list(global, &client, &book, *account).await,
        StandingOrderCommand::Create(create) => return create.run(global, &client, &book).await,
        StandingOrderCommand::Cancel(name) => (name, Action::Cancel),
        StandingOrderCommand::Resume(name) => (name, Action::Resume),
    };
    act(global, &client, &name.signing, &book, vec![Instruction { order: name.id()?, action }.into()]).await
}

async fn list(global: &GlobalArguments, client: &Client, book: &AssetBook, payer: AccountId) -> Result<(), Failure> {
    let query = StandingOrdersQuery { payer: AccountText(payer), after: None };
    let mut all: StandingOrderPage = client.pages(STANDING_ORDERS, &query).all().await?;
    all.standing_orders.sort_by_key(|order| order.next_due.0);
    global.answer(&all, || {
        let mut rows = table(["reference", "payee", "amount", "every", "next payment", "due", "failed"]);
        for order in &all.standing_orders {
            let terms = &order.terms;
            rows.add_row([
                order.reference.0.to_string(),
                terms.payee.0.to_string(),
                book.text(terms.amount.0, terms.asset.0.as_str()),
                terms.period.0.to_string(),
                format!(
                    "{}{}",
                    order.next_sequence,
                    terms.count.map(|count| format!(" of {count}")).unwrap_or_default()
                ),
                utc(Timestamp::new(order.next_due.0)),
                order.failed.to_string(),
            ]);
        }
        if all.standing_orders.is_empty() { format!("{payer} has no standing orders") } else { text(&rows) }
    });
    if !all.standing_orders.is_empty() {
        note_suspended(client, payer, ConsentKind::StandingOrder, "standing-order resume").await;
    }
    Ok(())
}

//! `syndic history`: what touched an account, newest first.

use crate::context::GlobalArguments;
use clap::Args;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::account::HistoryEntry;
use syndic_client::api::coverage::MISSING_HISTORY_HINT;
use syndic_client::api::families::{EventDetail, standing_order};
use syndic_client::api::page::BeforeQuery;
use syndic_client::api::transaction::{Direction, Posting, TransactionState};
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::numbers::Timestamp;

/// List an account's transactions, newest first
#[derive(Debug, Args)]
pub(crate) struct History {
    /// Account id
    account: String,
    /// Show only entries older than this pagination cursor, printed by an earlier call
    #[arg(long, value_name = "CURSOR")]
    before: Option<String>,
    /// Maximum number of entries
    #[arg(long, default_value_t = 50)]
    limit: u32,
}

pub(crate) async fn run(global: &GlobalArguments, history: &History) -> Result<(), Failure> {
    parse::<AccountId>("account", &history.account)?;
    let client = global.client()?;
    let query = BeforeQuery { before: history.before.clone(), limit: Some(history.limit) };
    let page = client.history(&history.account, &query).await?;
    let book = AssetBook::load(&client).await?;
    global.answer(&page, || {
        let mut rows = table(["time", "block", "amount", "balance", "description"]);
        for entry in &page.entries {
            let moved: Vec<String> = entry.postings.iter().map(|posting| moved(posting, &book)).collect();
            let then = entry.postings.last().map(|posting| book.text(posting.after.0, &posting.asset));
            let refused = if entry.state == TransactionState::Refused { "REFUSED " } else { "" };
            rows.add_row([
                utc(Timestamp::new(entry.time.0)),
                format!("{}:{}", entry.height, entry.position),
                moved.join(" "),
                then.unwrap_or_default(),
                format!("{refused}{} ({})", describe(entry, &history.account), entry.transaction),
            ]);
        }
        let more = page.next.as_ref().map(|next| format!("\nnext page: --before {next}"));
        let missing = page.missing_through.map(|height| {
            format!("\n{}; for older entries, {MISSING_HISTORY_HINT}", coverage::missing_through(&client, height.0))
        });
        format!("{}{}", text(&rows), more.or(missing).unwrap_or_default())
    });
    Ok(())
}

/// Of a longer transaction, only the instructions that name the account are shown.
const INSTRUCTIONS_SHOWN: usize = 8;

fn describe(entry: &HistoryEntry, account: &str) -> String {
    let is_own = |sentence: &str| {
        sentence.split(|letter: char| !letter.is_alphanumeric() && letter != '-').any(|word| word == account)
    };
    let is_signature = |sentence: &str| sentence.split(' ').nth(1) == Some("signs");
    let shows_all = entry.meaning.len() <= INSTRUCTIONS_SHOWN || !entry.meaning.iter().any(|sentence| is_own(sentence));
    let with_outcome = |(place, sentence): (u8, &String)| {
        let failure =
            entry.events.iter().filter(|event| event.instruction == place).find_map(|event| match &event.detail {
                EventDetail::StandingOrder(standing_order::EventJson::StandingOrder { failure, .. }) => {
                    failure.as_ref()
                }
                _ => None,
            });
        // The terms that follow a signature are too long for a table.
        let sentence = [": Agreement \"", ": Contract \""]
            .iter()
            .find_map(|terms| sentence.split_once(terms))
            .filter(|_| is_signature(sentence))
            .map_or(sentence.as_str(), |(start, _)| start);
        failure.map_or_else(|| sentence.to_owned(), |failure| format!("FAILED {sentence}: {}", failure.message()))
    };
    let shown = (0..u8::MAX).zip(&entry.meaning).filter(|(_, sentence)| shows_all || is_own(sentence));
    shown.map(with_outcome).collect::<Vec<_>>().join("; ")
}

/// A posting with its sign, such as `-12.50 CZK`.
pub(crate) fn moved(posting: &Posting, book: &AssetBook) -> String {
    let sign = match posting.direction {
        Direction::Credit => "+",
        Direction::Debit => "-",
    };
    format!("{sign}{}", book.text(posting.amount.0, &posting.asset))
}

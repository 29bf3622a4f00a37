//! `syndic interbank open`: decrypt one bundle, and show what became of each line.

use crate::context::GlobalArguments;
use crate::signing::sealing::load_keys;
use clap::Args;
use serde::Serialize;
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::interbank::history::{Bundle, History, settlement_account};
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::name::NameMatch;
use syndic_client::api::number::Whole;
use syndic_client::client::Client;
use syndic_client::interbank::{LineDocument, LineOutcome, OpenError, Opened, PartyDocument, Reason, Verdict};
use syndic_client::sealing::Opener;
use syndic_types::account::AccountId;
use syndic_types::families::interbank::{Channel, Closing, Instruction, LANES, Mode};

#[derive(Debug, Args)]
pub(crate) struct Open {
    /// The channel, as CURRENCY/FROM/TO/LANE
    #[arg(value_parser = channel)]
    channel: Channel,
    /// The bundle's sequence number
    sequence: u64,
    /// Key file of a sealing key of either bank or of its auditor; repeat for earlier keys
    #[arg(long, value_name = "FILE", required = true)]
    sealing_key: Vec<PathBuf>,
    /// Search the history of this account instead of the bank's present settlement account
    #[arg(long, value_name = "ACCOUNT")]
    settlement_account: Option<AccountId>,
}

fn channel(given: &str) -> Result<Channel, &'static str> {
    let read = || match *given.split('/').collect::<Vec<_>>().as_slice() {
        [currency, from, to, lane] => Some(Channel {
            currency: currency.parse().ok()?,
            from: from.parse().ok()?,
            to: to.parse().ok()?,
            lane: lane.parse::<u8>().ok().filter(|lane| *lane < LANES)?,
        }),
        _ => None,
    };
    read().ok_or("expected a channel such as EUR/AB/CD/0, as `syndic interbank status` lists them")
}

#[derive(Serialize)]
struct Report {
    channel: String,
    sequence: Whole,
    /// `open`, `accepted`, `rejected`, `expired`, `cancelled` or `empty`.
    state: &'static str,
    mode: &'static str,
    total: Whole,
    settled: Whole,
    /// The reason for a whole rejection.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason_code: Option<String>,
    sent: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    closed: Option<String>,
    lines: Vec<ShownLine>,
}

#[derive(Serialize)]
struct ShownLine {
    index: u8,
    #[serde(flatten)]
    line: LineDocument,
    /// Absent while the bundle is open, and for an enquiry that was answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    outcome: Option<LineOutcome>,
    /// The answer to an enquiry.
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<NameMatch>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason_code: Option<Reason>,
}

pub(super) async fn run(global: &GlobalArguments, command: &Open) -> Result<(), Failure> {
    let (client, keys) = (global.client()?, load_keys(&command.sealing_key)?);
    let bundle = find(&client, command).await?;
    let lines = match bundle.open(&client, &keys).await? {
        None => Vec::new(),
        Some(Ok(opened)) => lines_of(&bundle, &opened, &verdicts(&client, &bundle, &opened, &keys).await?),
        Some(Err(OpenError::NoKey)) => {
            return Err(Failure::usage(format!("{} is sealed to none of these keys", bundle.name()))
                .hint("add the key that was published when it was sent")
                .code("not_a_reader"));
        }
        Some(Err(error)) => {
            let error = format!("{} ({}) is invalid: {error}", bundle.name(), state_of(&bundle));
            return Err(Failure::new(Exit::Refused, error).code("invalid_bundle"));
        }
    };
    let closed = bundle.closed.as_ref();
    let report = Report {
        channel: bundle.channel.to_string(),
        sequence: Whole(bundle.sequence),
        state: state_of(&bundle),
        mode: if bundle.mode == Mode::Gross { "gross" } else { "net" },
        total: Whole(bundle.total.get()),
        settled: Whole(closed.map_or(0, |closed| closed.settled.get())),
        reason_code: closed.and_then(|closed| closed.code.clone()),
        sent: bundle.sent.to_string(),
        closed: closed.map(|closed| closed.by.to_string()),
        lines,
    };
    let book = AssetBook::load(&client).await?;
    global.answer(&report, || describe(&bundle, &report, &book));
    Ok(())
}

async fn find(client: &Client, command: &Open) -> Result<Bundle, Failure> {
    let Open { channel, sequence, .. } = *command;
    let wanted = format!("bundle {sequence} of {channel}");
    let account =
        settlement_account(client, command.settlement_account, channel.currency, [channel.from, channel.to]).await?;
    let mut history = History::of(client, account);
    while let Some(entry) = history.older(&wanted).await? {
        let is_wanted = |bundle: &Bundle| (bundle.channel, bundle.sequence) == (channel, sequence);
        if let Some(bundle) = Bundle::all_of(client, &entry)?.into_iter().find(is_wanted) {
            return Ok(bundle);
        }
    }
    Err(Failure::usage(format!("{wanted} is not in the history of {account}"))
        .hint("`syndic interbank status` shows how many bundles each channel has sent"))
}

/// The receiver's verdict on each line; none unless it accepted the bundle.
async fn verdicts(client: &Client, bundle: &Bundle, opened: &Opened, keys: &[Opener]) -> Result<Vec<Verdict>, Failure> {
    let Some(closed) = bundle.closed.as_ref().filter(|closed| closed.closing == Closing::Accepted) else {
        return Ok(Vec::new());
    };
    let note = match client.interbank_instruction(closed.by).await? {
        Some(Instruction::Accept { note, .. }) => note,
        _ => None,
    };
    Ok(opened.verdicts(&closed.rejected, note.as_ref(), keys))
}

fn lines_of(bundle: &Bundle, opened: &Opened, verdicts: &[Verdict]) -> Vec<ShownLine> {
    let shown = (0..=u8::MAX).zip(opened.lines()).map(|(index, line)| {
        let (result, reason_code) = match verdicts.get(usize::from(index)).copied() {
            Some(Verdict::Rejected(reason)) => (None, Some(reason)),
            Some(Verdict::Answered(result, reason)) => (Some(result), reason),
            Some(Verdict::Accepted) | None => (None, None),
        };
        let outcome = bundle.outcome(index).filter(|_| result.is_none());
        ShownLine { index, line: LineDocument::of(line, bundle.channel.currency), outcome, result, reason_code }
    });
    shown.collect()
}

fn state_of(bundle: &Bundle) -> &'static str {
    match bundle.closing() {
        None => "open",
        Some(Closing::Accepted) => "accepted",
        Some(Closing::Rejected) => "rejected",
        Some(Closing::Expired) => "expired",
        Some(Closing::Cancelled) => "cancelled",
        Some(Closing::Empty) => "empty",
    }
}

fn describe(bundle: &Bundle, report: &Report, book: &AssetBook) -> String {
    let money = |amount: Whole| book.text(amount.0, bundle.channel.currency.as_str());
    let code = report.reason_code.as_ref().map(|code| format!(" ({code})")).unwrap_or_default();
    let (total, settled) = (money(report.total), money(report.settled));
    let heading =
        format!("{}: {}{code}, {}, total {total}, {settled} accepted", bundle.name(), report.state, report.mode);
    if report.lines.is_empty() {
        return heading;
    }
    let party = |party: &PartyDocument| format!("{} {}", party.account, party.name.as_deref().unwrap_or_default());
    let mut rows = table(["line", "kind", "amount", "payer", "payee", "outcome", "uetr", "remittance"]);
    for ShownLine { index, line, outcome, result, reason_code } in &report.lines {
        let word = serde_json::json!([outcome, result, reason_code]);
        let words: Vec<&str> = word.as_array().into_iter().flatten().filter_map(|word| word.as_str()).collect();
        rows.add_row([
            index.to_string(),
            line.kind.clone(),
            money(line.amount),
            party(&line.payer),
            party(&line.payee),
            words.join(" "),
            line.uetr.to_string(),
            line.remittance.clone().unwrap_or_default(),
        ]);
    }
    format!("{heading}\n{}", text(&rows))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_channel_is_read_as_it_is_written() {
        assert_eq!(channel("EUR/AB/CD/15").unwrap().to_string(), "EUR/AB/CD/15");
        for malformed in ["", "EUR/AB/CD", "EUR/AB/CD/16", "EUR/AB/CD/0/1", "EUR/A1/CD/0"] {
            assert!(channel(malformed).is_err(), "{malformed}");
        }
    }
}

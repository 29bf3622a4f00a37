//! `syndic interbank status`: channels and open bundles on the shared ledger, or payments of a private ledger.

use crate::context::GlobalArguments;
use clap::Args;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage::none_visible;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::outbound::{id_hint, with_id_hint};
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::interbank::views::{ChannelStatus, InterbankQuery, OpenBundle};
use syndic_client::api::gateway::{OutboundId, OutboundPayment, OutboundRequest, OutboundState};
use syndic_client::api::text::InstitutionText;
use syndic_client::client::Client;
use syndic_client::interbank::Reason;
use syndic_client::time_text::utc;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

#[derive(Debug, Args)]
pub(crate) struct Status {
    /// Payments that leave the node's ledger, as TRANSACTION:INSTRUCTION. Exit status 0 means that all are settled, 4 that one is
    /// pending, and otherwise 1 that one was returned
    #[arg(value_name = "PAYMENT")]
    payments: Vec<OutboundId>,
    /// Wait this long for the payments to be settled or returned
    #[arg(long, value_name = "SECONDS", requires = "payments", value_parser = clap::value_parser!(u32).range(..=30))]
    wait: Option<u32>,
    /// List only the channels on which this bank sends or receives
    #[arg(long, value_name = "CODE", conflicts_with = "payments")]
    institution: Option<InstitutionCode>,
}

pub(super) async fn run(global: &GlobalArguments, command: &Status) -> Result<(), Failure> {
    let client = global.client()?;
    if !command.payments.is_empty() {
        return payments(global, &client, command).await;
    }
    let query = InterbankQuery { institution: command.institution.map(InstitutionText), ..InterbankQuery::default() };
    let mut page = client.interbank_channels(&query).await?;
    if page.channels.is_empty() {
        check_subject(&client, command.institution).await?;
    }
    let mut bundles = client.interbank_bundles(&query).await?.bundles;
    page.channels.sort_by_key(|status| status.channel.channel());
    bundles.sort_by_key(|bundle| (bundle.channel.channel(), bundle.sequence.0));
    let book = AssetBook::load(&client).await?;
    global.answer(&serde_json::json!({"height": page.height, "channels": page.channels, "bundles": bundles}), || {
        if page.channels.is_empty() {
            none_visible(&client, "no interbank channels")
        } else {
            channels_text(&page.channels, &bundles, &book)
        }
    });
    Ok(())
}

/// An empty list must not hide that the wrong ledger, or an unknown bank, was asked about.
async fn check_subject(client: &Client, institution: Option<InstitutionCode>) -> Result<(), Failure> {
    if let Some(gateway) = client.gateway().await? {
        return Err(Failure::usage(format!(
            "this node serves the private ledger of {}, which has no channels",
            gateway.bank.0
        ))
        .hint("give a node of the shared ledger with --node, or name a payment of this ledger"));
    }
    let Some(code) = institution else { return Ok(()) };
    if client.institutions().await?.institutions.iter().any(|member| member.code == code.as_str()) {
        return Ok(());
    }
    Err(Failure::usage(format!("there is no institution {code} on this ledger")))
}

fn channels_text(channels: &[ChannelStatus], bundles: &[OpenBundle], book: &AssetBook) -> String {
    let mut rows = table(["channel", "sent", "accepted", "open"]);
    for status in channels {
        let [sent, accepted] =
            [status.next_sequence.0.saturating_sub(1), status.accepted.0].map(|count| count.to_string());
        rows.add_row([status.channel.channel().to_string(), sent, accepted, status.open.len().to_string()]);
    }
    if bundles.is_empty() {
        return text(&rows);
    }
    let mut open = table(["channel", "open bundle", "total", "expires"]);
    for bundle in bundles {
        let channel = bundle.channel.channel();
        let total = book.text(bundle.total.0, channel.currency.as_str());
        open.add_row([
            channel.to_string(),
            bundle.sequence.0.to_string(),
            total,
            utc(Timestamp::new(bundle.expires.0)),
        ]);
    }
    format!("{}\n\n{}", text(&rows), text(&open))
}

async fn payments(global: &GlobalArguments, client: &Client, command: &Status) -> Result<(), Failure> {
    let milliseconds = command.wait.map(|seconds| seconds.saturating_mul(1_000));
    let found = match *command.payments.as_slice() {
        // The public listener answers only about one payment at a time.
        [one] => {
            let wait = std::time::Duration::from_millis(milliseconds.unwrap_or(0).into());
            vec![client.outbound(one, wait).await.map_err(|error| with_id_hint(error, one))?]
        }
        _ => client.outbound_payments(&OutboundRequest::new(command.payments.clone(), milliseconds)).await?.payments,
    };
    if let Some(missing) = command.payments.iter().find(|id| found.iter().all(|payment| payment.payment.0 != **id)) {
        let error = none_visible(client, &format!("{missing} is not a payment to another bank"));
        return Err(Failure::usage(error).hint(id_hint(*missing)));
    }
    // The text falls back to the smallest unit if the credential may not list assets.
    let book = AssetBook::load(client).await.unwrap_or_default();
    global.answer(&serde_json::json!({"payments": found}), || {
        found.iter().map(|payment| sentence(payment, &book)).collect::<Vec<_>>().join("\n")
    });
    exit_of(&found).map_or(Ok(()), |exit| Err(Failure::reported(exit)))
}

fn exit_of(payments: &[OutboundPayment]) -> Option<Exit> {
    if payments.iter().any(|payment| !payment.state.is_final()) {
        return Some(Exit::Unknown);
    }
    payments.iter().any(|payment| payment.state == OutboundState::Returned).then_some(Exit::Refused)
}

fn sentence(payment: &OutboundPayment, book: &AssetBook) -> String {
    let reason = payment.reason_code.as_deref().and_then(|code| code.parse::<Reason>().ok());
    format!(
        "{}: {} from {} to {}{}, payment {}{}",
        payment.state,
        book.text(payment.amount.0, payment.asset.0.as_str()),
        payment.payer.0,
        payment.payee.0,
        reason.map(|reason| format!(" ({reason}: {})", reason.meaning())).unwrap_or_default(),
        payment.payment.0,
        payment.uetr.as_ref().map(|uetr| format!(", UETR {uetr}")).unwrap_or_default(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::numbers::Amount;

    #[test]
    fn success_means_that_every_payment_is_settled() {
        use OutboundState::{Queued, Returned, Sent, Settled};
        let (id, account) = (format!("{}:0", "a1".repeat(32)).parse().unwrap(), "AB11-1001".parse().unwrap());
        let payment = |state| {
            let mut payment = OutboundPayment::queued(id, account, account, "EUR".parse().unwrap(), Amount::new(5));
            payment.state = state;
            payment
        };
        assert_eq!(exit_of(&[Settled, Settled].map(payment)), None);
        assert_eq!(exit_of(&[Settled, Returned].map(payment)), Some(Exit::Refused));
        assert_eq!(exit_of(&[Returned, Sent].map(payment)), Some(Exit::Unknown));
        assert_eq!(exit_of(&[Queued].map(payment)), Some(Exit::Unknown));
    }
}

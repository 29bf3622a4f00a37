//! `syndic mandate owed`: the refunds that a bank's guarantee account has paid and not got back.

use crate::commands::other_ledger::is_missing;
use crate::context::GlobalArguments;
use serde::Serialize;
use serde_json::json;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::returns::{repaid_by, repayments};
use syndic_back_office::search_index::when_indexed;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_client::api::families::notice::{NOTICES, NoticeKind, NoticePage};
use syndic_client::api::gateway::{OutboundId, OutboundState};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage, PaymentRecord, PaymentRecordKind};
use syndic_client::api::text::{AccountText, AssetText, DigestText};
use syndic_client::client::Client;
use syndic_client::interbank::Uetr;
use syndic_client::time_text::utc;
use syndic_types::families::mandate::guarantee_account;
use syndic_types::numbers::Timestamp;

#[derive(Serialize)]
struct Owed {
    refund: String,
    time: Whole,
    /// The collection's UETR, by which the creditor's bank knows it.
    uetr: String,
    creditor: String,
    asset: AssetText,
    amount: Whole,
    state: &'static str,
}

/// The excess of a refund that was repaid twice, such as by the creditor and by its bank.
#[derive(Serialize)]
struct Overpaid {
    uetr: String,
    asset: AssetText,
    amount: Whole,
    payments: Vec<String>,
}

async fn payments(client: &Client, filter: BookingsQuery) -> Result<Vec<PaymentRecord>, Failure> {
    let query = BookingsQuery { limit: Some(BOOKINGS_LIMIT_MAX), ..filter };
    let page = when_indexed(|| client.pages::<PaymentPage>(PAYMENTS, &query).all()).await?;
    if page.missing_through.is_some() || !page.incomplete.is_empty() {
        return Err(Failure::new(Exit::Unreachable, "this node lacks part of the history")
            .hint("use a node with the full history"));
    }
    Ok(page.payments)
}

async fn state_of(client: &Client, collection: OutboundId, refund: OutboundId) -> Result<&'static str, Failure> {
    let state = async |id: OutboundId| {
        let found = client.outbound(id, Duration::ZERO).await;
        if is_missing(&found) { Ok(None) } else { found.map(|own| Some(own.state)) }
    };
    Ok(match (state(collection).await?, state(refund).await?) {
        (Some(OutboundState::Returned), _) => "collection-rejected",
        (None, _) | (_, None) => "unknown",
        (_, Some(OutboundState::Settled)) => "recalled",
        (_, Some(OutboundState::Returned)) => "recall-failed",
        _ => "recall-pending",
    })
}

/// Whether the creditor or its bank has refused the recall that followed a refund.
async fn is_declined(
    client: &Client,
    refund: &PaymentRecord,
    creditor: &AccountText,
    collection: Uetr,
) -> Result<bool, Failure> {
    let (account, from, uetr) = (refund.beneficiary.clone(), Some(refund.time), Some(collection.to_string()));
    let mut query = BookingsQuery { account, from, limit: Some(BOOKINGS_LIMIT_MAX), ..BookingsQuery::default() };
    loop {
        let page: NoticePage = client.fetch(NOTICES, &query).await?;
        let is_found = page
            .notices
            .iter()
            .any(|own| own.kind == NoticeKind::Refusal && own.from == *creditor && own.original == uetr);
        if is_found || page.next.is_none() || page.next == query.after {
            return Ok(is_found);
        }
        query.after = page.next;
    }
}

pub(super) async fn run(global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
    let not_private = || Failure::usage("this is not a private ledger").hint("name a node of the bank with --node");
    let (gateway, chain) = (client.gateway().await?.ok_or_else(not_private)?, client.chain().await?);
    let account = Some(AccountText(guarantee_account(gateway.bank.0)));
    let all = payments(client, BookingsQuery { account: account.clone(), ..BookingsQuery::default() }).await?;
    let (repaid, mut owed, mut overpaid) = (repayments(&all, account.as_ref()), Vec::new(), Vec::new());
    for refund in all.iter().filter(|own| own.kind == PaymentRecordKind::DirectDebitRefund && own.originator == account)
    {
        let id: OutboundId = parse("collection", refund.returns.as_deref().unwrap_or_default())?;
        let uetr = Uetr::of_payment(chain, id.0);
        let kept = repaid.get(&(uetr, refund.asset.0)).copied().unwrap_or(0);
        if kept > refund.amount.0 {
            let credits = all.iter().filter(|own| own.beneficiary == account && repaid_by(own) == Some(uetr));
            overpaid.push(Overpaid {
                uetr: uetr.to_string(),
                asset: AssetText(refund.asset.0),
                amount: Whole(kept.saturating_sub(refund.amount.0)),
                payments: credits.map(|own| own.id.clone()).collect(),
            });
        }
        let left = refund.amount.0.saturating_sub(kept);
        if left == 0 {
            continue;
        }
        let transaction = Some(DigestText(id.0.instruction.transaction.0));
        let made = payments(client, BookingsQuery { transaction, ..BookingsQuery::default() }).await?;
        let creditor = made.into_iter().find(|own| own.record_id() == Some(id.0)).and_then(|own| own.beneficiary);
        let hidden =
            || Failure::usage(format!("cannot read collection {id}")).hint("use a credential for the whole bank");
        let creditor = creditor.ok_or_else(hidden)?;
        let mut state = state_of(client, id, parse("refund", &refund.id)?).await?;
        if state == "recalled" && is_declined(client, refund, &creditor, uetr).await? {
            state = "recall-declined";
        }
        owed.push(Owed {
            refund: refund.id.clone(),
            time: refund.time,
            uetr: uetr.to_string(),
            creditor: creditor.0.to_string(),
            asset: AssetText(refund.asset.0),
            amount: Whole(left),
            state,
        });
    }
    global.answer(&json!({"owed": owed, "overpaid": overpaid}), || {
        let mut rows = table(["refunded", "creditor", "UETR", "owed", "state"]);
        for each in &owed {
            let (time, amount) = (utc(Timestamp::new(each.time.0)), book.text(each.amount.0, each.asset.0.as_str()));
            rows.add_row([time, each.creditor.clone(), each.uetr.clone(), amount, each.state.to_owned()]);
        }
        let claims = if owed.is_empty() { "nothing is owed to the guarantee account".to_owned() } else { text(&rows) };
        let excesses = overpaid.iter().map(|each| {
            let (amount, ids) = (book.text(each.amount.0, each.asset.0.as_str()), each.payments.join(", "));
            format!("{} is overpaid by {amount}: give that back with `syndic return` from one of {ids}", each.uetr)
        });
        std::iter::once(claims).chain(excesses).collect::<Vec<_>>().join("\n")
    });
    Ok(())
}

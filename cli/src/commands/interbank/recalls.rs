//! `syndic interbank recalls` and `syndic interbank refuse`: see the recalls between banks, and decline one.

use crate::commands::payment_return::await_notice;
use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act, act_for_id};
use crate::submission::words::with_note;
use clap::Args;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage::{missing_through, not_in_history};
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::booking::{Booking, BookingsQuery};
use syndic_client::api::families::notice::{NOTICES, NoticeKind, NoticePage};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AccountText, DigestText};
use syndic_client::interbank::Reason;
use syndic_client::interbank::words::Words;
use syndic_client::time_text;
use syndic_rules::returns::uetr_of;
use syndic_types::account::AccountId;
use syndic_types::families::{direct, notice};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;

#[derive(Debug, Args)]
pub(crate) struct Recalls {
    /// An account on a private ledger
    account: AccountId,
    /// List only those from this day or time on, such as 2026-11-25
    #[arg(long, value_name = "TIME", value_parser = time_text::time)]
    since: Option<Timestamp>,
}

#[derive(Debug, Args)]
pub(crate) struct Refuse {
    /// The payment that was received, as TRANSACTION:INSTRUCTION
    #[arg(value_parser = crate::terminal::arguments::single_payment)]
    payment: PaymentId,
    /// ISO 20022 reason code, such as CUST (the payee's decision) or AM04 (insufficient funds)
    #[arg(long, default_value = "CUST")]
    code: Reason,
    /// Reason in words, for the payer and its bank
    #[arg(long, default_value = "", hide_default_value = true)]
    reason: String,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(super) async fn list(global: &GlobalArguments, command: &Recalls) -> Result<(), Failure> {
    let (client, mut all) = (global.client()?, Vec::new());
    if client.gateway().await?.is_none() {
        return Err(Failure::usage("this node serves no private ledger").hint(
            "on the shared ledger, `syndic exceptions` lists recalls, and `syndic interbank direct` shows an answer",
        ));
    }
    let (account, from) = (Some(AccountText(command.account)), command.since.map(|time| Whole(time.get())));
    let mut query = BookingsQuery { account, from, ..BookingsQuery::default() };
    loop {
        let page: NoticePage = client.fetch(NOTICES, &query).await?;
        if let Some(height) = page.missing_through {
            return Err(not_in_history("the listed period", missing_through(&client, height.0)));
        }
        all.extend(page.notices.into_iter().filter(|notice| notice.kind != NoticeKind::Pull));
        query.after = page.next;
        if query.after.is_none() {
            break;
        }
    }
    let mut rows = table(["time", "kind", "from", "to", "code", "payment or UETR"]);
    for notice in &all {
        rows.add_row([
            time_text::utc(Timestamp::new(notice.time.0)).to_string(),
            if notice.kind == NoticeKind::Recall { "recall" } else { "refusal" }.to_owned(),
            notice.from.0.to_string(),
            notice.to.0.to_string(),
            notice.reason_code.clone().unwrap_or_default(),
            notice.payment.as_ref().map(|id| id.0.to_string()).or_else(|| notice.original.clone()).unwrap_or_default(),
        ]);
    }
    global.answer(&serde_json::json!({"notices": all}), || {
        if all.is_empty() { "no recalls".to_owned() } else { text(&rows) }
    });
    Ok(())
}

pub(super) async fn refuse(global: &GlobalArguments, command: &Refuse) -> Result<(), Failure> {
    let (client, id, mut booked) = (global.client()?, command.payment, Vec::new());
    let query = BookingsQuery { transaction: Some(DigestText(id.transaction.0)), ..BookingsQuery::default() };
    let take = |booking: Booking| {
        booked.extend((booking.payment.0 == id).then_some(booking));
        true
    };
    syndic_back_office::search_index::each_booking(&client, query, take).await?;
    let unknown = || {
        Failure::usage(format!("this node knows no payment {id} from a customer of another bank; nothing was sent"))
            .hint("`syndic payments` finds a payment's id")
    };
    let paid = booked.iter().find_map(Booking::original).ok_or_else(unknown)?;
    let (book, code) = (AssetBook::load(&client).await?, parse("--code", command.code.as_str())?);
    let Some(gateway) = client.gateway().await? else {
        let refusal = direct::Instruction::Refuse { credit: id, by: paid.payee, code };
        let words: Words = parse("--reason", &command.reason)?;
        let instructions = if command.reason.is_empty() {
            vec![refusal.into()]
        } else {
            let (_, readers) = client.deposit_address(paid.payer.institution, paid.asset).await?;
            with_note(&client, &command.signing, refusal.into(), &words, &readers).await?
        };
        return act(global, &client, &command.signing, &book, instructions).await;
    };
    let original = uetr_of(&booked).filter(|_| gateway.is_proxy(paid.payer)).ok_or_else(unknown)?.0;
    let (from, to, asset, reason) = (paid.payee, paid.payer, paid.asset, parse("--reason", &command.reason)?);
    let refusal = notice::Instruction::Refuse { from, to, asset, original, code, reason };
    let sent = act_for_id(global, &client, &command.signing, &book, vec![refusal.into()]).await?;
    await_notice(&client, &command.signing, &sent, (from, to), None).await
}

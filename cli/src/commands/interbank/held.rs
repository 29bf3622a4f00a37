//! `syndic interbank held`: the payments that screening holds, and the decision about one.

use crate::context::GlobalArguments;
use clap::Args;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::held::{HeldDecision, HeldParty, HeldPayment, HeldStatus};
use syndic_client::time_text::utc;
use syndic_types::numbers::Timestamp;

#[derive(Debug, Args)]
pub(crate) struct Held {
    /// Let this payment continue; needs a credential with the role operator
    #[arg(long, value_name = "ID", conflicts_with = "reject")]
    release: Option<String>,
    /// Return this payment to its payer; needs the same role
    #[arg(long, value_name = "ID")]
    reject: Option<String>,
}

pub(super) async fn run(global: &GlobalArguments, command: &Held) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    if let Some(id) = command.release.as_ref().or(command.reject.as_ref()) {
        let payment = client.decide_held_payment(&HeldDecision::new(id.clone(), command.release.is_some())).await?;
        global.answer(&payment, || rows(std::slice::from_ref(&payment), &book));
        return Ok(());
    }
    let held = client.held_payments().await?;
    if !held.has_gateway {
        return Err(Failure::usage("this node is not connected to a gateway")
            .hint("give a node of the private ledger with --node, or one that has the setting `core_gateways`"));
    }
    global.answer(&held, || {
        if held.payments.is_empty() {
            return "no held payments".to_owned();
        }
        format!("{}\n\nwaiting for a decision: {}", rows(&held.payments, &book), held.undecided)
    });
    Ok(())
}

fn rows(payments: &[HeldPayment], book: &AssetBook) -> String {
    let party = |party: &HeldParty| format!("{} {}", party.account.0, party.name.as_deref().unwrap_or_default());
    let mut rows = table(["id", "status", "amount", "payer", "payee", "note"]);
    for payment in payments {
        let held = format!("held until {}", utc(Timestamp::new(payment.expires.0)));
        let status = match payment.status {
            HeldStatus::Held => held.as_str(),
            HeldStatus::Released if !payment.is_outgoing && payment.is_settled.is_none() => {
                "released, not yet received"
            }
            HeldStatus::Released => "released",
            HeldStatus::Rejected => "rejected",
            HeldStatus::Expired => "expired",
            _ => "ended",
        };
        let outcome = payment.is_settled.map_or("", |is_settled| if is_settled { ", settled" } else { ", returned" });
        rows.add_row([
            payment.id.clone(),
            format!("{status}{outcome}"),
            // A pull, a recall or a refusal moves no money.
            match payment.amount.0 {
                0 => format!("({})", payment.kind),
                units => book.text(units, payment.asset.0.as_str()),
            },
            party(&payment.payer),
            party(&payment.payee),
            payment.note.clone().unwrap_or_default(),
        ]);
    }
    text(&rows)
}

//! `syndic mandate owed`: the refunds that a bank's guarantee account has paid and not got back.

use crate::context::GlobalArguments;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::exceptions::recourse_claims;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::work_list::RecourseClaims;
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_types::numbers::Timestamp;

pub(super) async fn run(global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
    let claims = recourse_claims(client).await?;
    let RecourseClaims { owed, overpaid, .. } = &claims;
    global.answer(&claims, || {
        let mut rows = table(["refunded", "creditor", "UETR", "owed", "state"]);
        for each in owed {
            let (time, amount) = (utc(Timestamp::new(each.time.0)), book.text(each.amount.0, each.asset.0.as_str()));
            rows.add_row([time, each.creditor.clone(), each.uetr.clone(), amount, each.state.clone()]);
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

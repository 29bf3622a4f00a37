//! Paying one account, on this ledger or in any bank's own books.

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act_for_id};
use crate::terminal::output;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::signing_key::random;
use syndic_back_office::signing_key::secret_of;
use syndic_client::api::addressing::is_iban_id_of;
use syndic_client::api::location::ids_are_public;
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::client::Client;
use syndic_client::routing::{PayerSecret, Route};
use syndic_types::instruction::Transfer;

/// Makes a transfer by its payee's route, waits until it is settled or returned, and gives the transaction's id.
pub(crate) async fn pay(
    global: &GlobalArguments,
    client: &Client,
    signing: &SigningArguments,
    book: &AssetBook,
    mut transfer: Transfer,
    details: &PaymentDetails,
) -> Result<String, Failure> {
    let (payee, route) = (transfer.to, client.route(transfer.to, transfer.asset).await?);
    let mut signing = SigningArguments { sealed_payee: route.is_deposit().then_some(payee), ..signing.clone() };
    let mut details = details.clone();
    let iban = global.ibans.iter().find(|iban| route != Route::Local && is_iban_id_of(payee, iban));
    details.payee_iban = iban.cloned().unwrap_or_default();
    let shared_secret =
        if route.is_deposit() { signing.invoice.blind(client, &mut transfer, &mut details).await? } else { None };
    let secret = match &route {
        Route::Deposit(_) if shared_secret.is_some() => shared_secret,
        // No key is at hand, so a second file for the same reference would be another transaction.
        Route::Deposit(_) if signing.unsigned.is_some() && signing.is_repeat() => {
            return Err(Failure::usage(format!(
                "a sealed payment to {payee} cannot be written again under --reference"
            ))
            .hint("submit the first transaction file again"));
        }
        Route::Deposit(_) if signing.unsigned.is_some() => Some(PayerSecret(random()?)),
        Route::Deposit(_) => secret_of(&signing.keys()?)?,
        Route::Proxy { .. } if !details.payer_name.is_empty() => {
            return Err(Failure::usage("the bank sends the payer's name from its records; nothing was sent")
                .hint("leave out --payer-name"));
        }
        _ => None,
    };
    let has_ids = shared_secret.is_none() && (transfer.order.is_some() || transfer.end_to_end_id.is_some());
    let instructions = route.instructions(transfer, &details, secret.as_ref())?;
    if let Route::Deposit(address) = &route {
        output::note(format_args!(
            "note:  {} is paid through its bank's settlement account {}. The members see the payer, the amount and \
             {}; the payee, the names and the text are sealed",
            iban.cloned().unwrap_or_else(|| payee.to_string()),
            address.account,
            if shared_secret.is_some() { "the run, but only blinded ids" } else { "the ids" }
        ));
        if has_ids || signing.idempotency_key.is_some() {
            global.show_finding(&ids_are_public());
        }
    }
    act_for_id(global, client, &signing, book, instructions).await
}

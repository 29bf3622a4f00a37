//! Paying one account, on this ledger or in any bank's own books.

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act_for_id};
use crate::terminal::output;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::signing_key::random;
use syndic_back_office::signing_key::secret_of;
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
    transfer: Transfer,
    details: &PaymentDetails,
) -> Result<String, Failure> {
    let (payee, route) = (transfer.to, client.route(transfer.to, transfer.asset).await?);
    let secret = match &route {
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
    let instructions = route.instructions(transfer, details, secret.as_ref())?;
    if let Route::Deposit(address) = &route {
        output::note(format_args!(
            "note:  {payee} is paid through its bank's settlement account {}. The members see the payer, the amount and \
             the ids; the payee, the names and the text are sealed",
            address.account
        ));
    }
    let signing = SigningArguments { sealed_payee: route.is_deposit().then_some(payee), ..signing.clone() };
    act_for_id(global, client, &signing, book, instructions).await
}

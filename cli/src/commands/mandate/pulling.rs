//! `syndic mandate collect` from a customer on another bank's private ledger.

use crate::context::GlobalArguments;
use crate::submission::acting::SigningArguments;
use serde_json::json;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::clock::now;
use syndic_back_office::duplicates::refusal;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::pay_file::pulls::find_similar;
use syndic_back_office::signing_key::secret_of;
use syndic_client::api::location::ids_are_public;
use syndic_client::client::Client;
use syndic_client::routing::Route;
use syndic_client::signer::Signer;
use syndic_client::tasks::pull::{Pull, PullState, Pulled, explain};
use syndic_rules::quoting;
use syndic_types::families::idempotency::{self, task_order};
use syndic_types::families::mandate::{Collect, MandateId};
use syndic_types::instruction::Order;

pub(super) async fn collect(
    global: &GlobalArguments,
    (client, book): (&Client, &AssetBook),
    signing: &SigningArguments,
    route: &Route,
    (mandate, collect): (&MandateId, &Collect),
) -> Result<(), Failure> {
    let payer = mandate.payer;
    if signing.is_deferred() || signing.idempotency_key.is_some() || collect.payee != mandate.creditor {
        let hint = match &signing.claim() {
            Some(idempotency::Instruction::Claim { key, .. }) => {
                let Order { run, id } = task_order(key);
                let id = quoting::word(id.as_str());
                format!(
                    "to repeat an SDK's collection with that idempotency key, give `--run {run} --order {id}` in its place"
                )
            }
            _ => "collect without them, with a key that has the permissions `collect` and `request`".to_owned(),
        };
        return Err(Failure::usage(format!(
            "{payer} is on another ledger, so --to, --unsigned, --for-approval and --idempotency-key cannot be used"
        ))
        .hint(hint));
    }
    if !client.takes_pulls(payer).await? {
        return Err(Failure::usage(format!("{payer} is on no private ledger, so it has no mandate here"))
            .hint("send it a payment request"));
    }
    if route.is_deposit() {
        global.show_finding(&ids_are_public());
    }
    let keys = signing.keys()?;
    let signers: Vec<&dyn Signer> = keys.iter().map(|key| key as &dyn Signer).collect();
    let pull = Pull {
        client,
        signers: &signers,
        secret: secret_of(&keys)?,
        route,
        mandate,
        collect,
        now: now(),
        valid_for: Duration::from_secs(signing.valid_for),
        timeout: Duration::from_secs(signing.timeout),
    };
    // An order id alone is no reference: monthly runs repeat it.
    let is_checked =
        collect.end_to_end_id.is_some() && !signing.allow_similar && pull.earlier_request().await?.is_none();
    let pulls = [(pull, ())];
    if is_checked && let Some(((), payment)) = find_similar(client, &pulls).await? {
        return Err(refusal(
            &format!("this collection has the end-to-end id and the amount of payment {payment}, from the same bank"),
            "add --allow-similar if it is a further debit",
        ));
    }
    let [(pull, ())] = pulls;
    let Pulled { request, state } = pull.run().await?;
    let is_repeat = match state {
        PullState::Paid => false,
        PullState::PaidBefore => true,
        PullState::Declined(reason) => {
            let (error, advice) = explain(reason);
            return Err(Failure::new(Exit::Refused, error).code("collection_declined").hint(advice));
        }
        PullState::Pending(reason) => {
            return Err(Failure::new(Exit::Unknown, format!("the collection is pending: {reason}"))
                .code("payment_pending")
                .hint("run the same command again, which waits for it and does not collect twice"));
        }
    };
    let amount = book.text(collect.amount.get(), collect.asset.as_str());
    let earlier = if is_repeat { "already " } else { "" };
    let payment = client.payment_of_request(request).await.map(|payment| payment.to_string());
    let answer =
        json!({"state": "settled", "request": request.to_string(), "payment": payment, "is_repeat": is_repeat});
    let paid_by = payment.map(|payment| format!(", by payment {payment}")).unwrap_or_default();
    global.answer_done(&answer, || format!("{earlier}collected {amount} from {payer}, as request {request}{paid_by}"));
    Ok(())
}

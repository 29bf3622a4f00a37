//! Paying a request and claiming a gift whose link leads to another ledger of the consortium.

use crate::context::GlobalArguments;
use crate::submission::acting::SigningArguments;
use crate::submission::paying;
use serde_json::json;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::signing_key::random;
use syndic_client::api::families::direct::views::DepositState;
use syndic_client::api::families::notice::GIFT_CLAIMANTS;
use syndic_client::api::gateway::PayeeAnswer;
use syndic_client::api::gift::GiftStatus;
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::api::request::{PaymentRequest, RequestStatus};
use syndic_client::api::routes::path;
use syndic_client::client::{Client, ClientError};
use syndic_client::interbank::direct::{Source, seal_deposit};
use syndic_client::interbank::{Line, LineKind, Party, Uetr, clean_text};
use syndic_client::routing::Route;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct::{self, SealedLine};
use syndic_types::gift::Receiver;
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Instruction, PaymentId, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::signature::SecretKey;
use tokio::time::Instant;

pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(250);

pub(super) fn is_missing<T>(answer: &Result<T, ClientError>) -> bool {
    answer.as_ref().is_err_and(|error| error.problem().is_some_and(|problem| problem.status == 404))
}

/// A client without credentials for a link's ledger, if a bank has published its address and it is another one.
pub(super) async fn of_link(own: &Client, link: &str) -> Result<Option<Client>, Failure> {
    let Some((base, _)) = link.split('#').next().and_then(|page| page.rsplit_once('/')) else { return Ok(None) };
    let directory = own.directory().await?;
    let is_published = directory
        .iter()
        .any(|(_, profile)| profile.public_url.iter().chain(&profile.shared_url).any(|url| url.as_str() == base));
    if !is_published {
        return Ok(None);
    }
    let other = Client::new(base)?;
    Ok((other.chain().await? != own.chain().await?).then_some(other))
}

/// Pays a request of another ledger with a transfer that names it.
pub(super) async fn pay_request(
    global: &GlobalArguments,
    (client, book): (&Client, &AssetBook),
    signing: &SigningArguments,
    request: &PaymentRequest,
    (by, amount): (AccountId, Amount),
) -> Result<(), Failure> {
    let obstacle = match request.status {
        // A retry must find the outcome of its first attempt.
        _ if signing.is_repeat() || signing.idempotency_key.is_some() => None,
        RequestStatus::Paid => Some(("request_paid", "is already paid")),
        RequestStatus::Over => Some(("request_over", "has expired or was cancelled")),
        _ if request.from.as_ref().is_some_and(|from| *from != by.to_string()) => {
            Some(("request_for_another", "is addressed to another account"))
        }
        RequestStatus::Open => {
            request.amount.filter(|asked| asked.0 != amount.get()).map(|_| ("request_amount", "is for another amount"))
        }
    };
    if let Some((code, text)) = obstacle {
        return Err(Failure::new(Exit::Usage, format!("the request {text}; nothing was sent")).code(code));
    }
    let transfer = Transfer {
        from: by,
        to: parse("payee", &request.to)?,
        asset: parse("asset", &request.asset)?,
        amount: TransferAmount::Exact(amount),
        order: None,
        end_to_end_id: request.reference.as_deref().map(|text| parse("invoice", text)).transpose()?,
        remittance: request.note.as_deref().map(|text| parse("note", text)).transpose()?,
        refundable_until: None,
    };
    let mut details = PaymentDetails::default();
    (details.request, details.payee_name) = (request.request.clone(), request.to_label.clone().unwrap_or_default());
    // The payee's ledger limits how often a request is paid, so only an invoice number can show a duplicate.
    let signing = signing.unchecked_if(request.reference.is_none() || request.paid > 0);
    paying::pay(global, client, &signing, book, transfer, &details).await.map(drop)
}

/// A line of a deposit, whose UETR and amount the ledger gives.
pub(super) fn line_between(kind: LineKind, from: AccountId, to: AccountId) -> Line {
    Line::new(Uetr::of_return(Uetr([0; 16])), kind, Amount::ZERO, Party::new(from, ""), Party::new(to, ""))
}

/// The settlement account of a line's receiving bank, and the line as it is sealed to that bank.
pub(super) async fn sealed(
    client: &Client,
    source: Source,
    asset: AssetCode,
    line: &Line,
) -> Result<(AccountId, SealedLine), Failure> {
    let (account, readers) = client.deposit_address(line.payee.account.institution, asset).await?;
    let line = seal_deposit(client.chain().await?, source, line, &readers, &random()?).map_err(Failure::usage)?;
    Ok((account, line))
}

/// The instruction that claims a gift of this client's ledger for an account on any ledger.
pub(super) async fn claim_for(
    client: &Client,
    secret: &SecretKey,
    account: AccountId,
    seconds: u64,
) -> Result<Instruction, Failure> {
    let (key, found) = (secret.public(), client.gift(&secret.public()).await);
    let plain = Instruction::GiftClaim { gift: key, to: Receiver::Account(account) };
    // The ledger's own refusal says what became of it.
    if is_missing(&found) {
        return Ok(plain);
    }
    let gift = found?;
    let (giver, asset) = (parse("giver", &gift.from)?, parse("asset", &gift.asset)?);
    let elsewhere = "a voucher or points stay on their issuer's ledger: claim them there with --open-for";
    match client.route(account, asset).await.map_err(|error| Failure::from(error).hint(elsewhere))? {
        Route::Proxy { .. } if gift.status == GiftStatus::Open => {
            let claimant = json!({"account": account.to_string()});
            let (route, started) = (path(GIFT_CLAIMANTS, &key.to_string()), Instant::now());
            let opened: PayeeAnswer = loop {
                match client.query(&route, &claimant).await {
                    Err(ClientError::Problem(own)) if own.status >= 500 && started.elapsed().as_secs() < seconds => {}
                    answer => break answer?,
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            };
            client.require_height(opened.height.0);
            Ok(plain)
        }
        Route::Deposit(_) => {
            let remittance = clean_text(gift.note.as_deref().unwrap_or_default());
            let line = Line { remittance, ..line_between(LineKind::Payment, giver, account) };
            let (payee, line) = sealed(client, Source::Gift(key), asset, &line).await?;
            // Without the link, nobody can tell the account from this.
            let tag = secret.sign_digest(&hash::hash_of(Context::Name, &("claimant", account)));
            let claimant = hash::hash_of(Context::Name, &tag);
            Ok(direct::Instruction::Claim { gift: key, claimant, payee, lasts: direct::LIFETIME_MAX, line }.into())
        }
        _ => Ok(plain),
    }
}

/// Waits until the claimant's bank has taken a claimed share.
pub(super) async fn await_claim(client: &Client, claim: PaymentId, seconds: u64) -> Result<(), Failure> {
    let started = Instant::now();
    let failure = loop {
        match client.deposit(claim).await.ok().flatten().map(|deposit| (deposit.status, deposit.code)) {
            Some((DepositState::Accepted, _)) => return Ok(()),
            Some((DepositState::Rejected, Some(code))) => {
                let error =
                    format!("the account's bank rejected the share with {}, and it went back to the sender", code.0);
                break Failure::new(Exit::Refused, error).code("payment_returned");
            }
            _ if started.elapsed().as_secs() >= seconds => {
                let error = "the share is claimed, but the account's bank has not credited it yet";
                break Failure::new(Exit::Unknown, error).code("payment_pending");
            }
            _ => tokio::time::sleep(POLL_INTERVAL).await,
        }
    };
    Err(failure.answered())
}

//! Collecting from a customer on another bank's private ledger.
//!
//! An attempt is a payment request and a pull that names it. Both claim idempotency keys that follow from the collection, so
//! a repeated command finds them, and makes a new attempt only after the last one has ended unpaid.

use crate::commands::other_ledger::{POLL_INTERVAL, is_missing, line_between, sealed};
use crate::context::GlobalArguments;
use crate::submission::acting::SigningArguments;
use serde_json::json;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::clock::now;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::signing_key::secret_of;
use syndic_client::api::families::notice::{PULL, PullStatus};
use syndic_client::api::request::RequestStatus;
use syndic_client::api::routes::path;
use syndic_client::client::Client;
use syndic_client::interbank::direct::{Source, collection_reference};
use syndic_client::interbank::{LineKind, Reason};
use syndic_client::routing::Route;
use syndic_client::signer::Signer;
use syndic_client::submission::{SubmitError, fresh_reference};
use syndic_types::codec::{self, Text};
use syndic_types::families::directory::BooksKind;
use syndic_types::families::mandate::{Collect, MandateId};
use syndic_types::families::{direct, idempotency, notice};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Actor, Instruction, PaymentId};
use syndic_types::request::PaymentRequest;
use tokio::time::Instant;

/// How long the payer's bank has for an attempt, in milliseconds.
const LASTS: u64 = 24 * 60 * 60 * 1000;
const ATTEMPTS_MAX: u32 = 100;

/// Whether the bank of a mandate's payer has a private ledger.
pub(super) async fn can_pull(client: &Client, id: &MandateId) -> Result<bool, Failure> {
    Ok(client.directory().await?.get(id.payer.institution).is_some_and(|own| own.books == BooksKind::PrivateLedger))
}

pub(super) struct Pull<'a> {
    pub(super) client: &'a Client,
    pub(super) signing: &'a SigningArguments,
    pub(super) route: Route,
    pub(super) id: MandateId,
    pub(super) collect: Collect,
}

impl Pull<'_> {
    pub(super) async fn run(&self, global: &GlobalArguments, book: &AssetBook) -> Result<(), Failure> {
        let Self { client, signing, id, collect, .. } = self;
        if signing.is_deferred() || signing.idempotency_key.is_some() || collect.payee != id.creditor {
            return Err(Failure::usage(format!(
                "{} is on another ledger, so --to, --unsigned, --for-approval and --idempotency-key cannot be used",
                id.payer
            ))
            .hint("collect without them, with a key that has the `collect` permission; repeating that is safe"));
        }
        if !can_pull(client, id).await? {
            return Err(Failure::usage(format!("{} is on no private ledger, so it has no mandate here", id.payer))
                .hint("send it a payment request"));
        }
        let (request, was_paid) = self.paid_request().await?;
        let (amount, earlier) =
            (book.text(collect.amount.get(), collect.asset.as_str()), if was_paid { "already " } else { "" });
        let answer = json!({"state": "settled", "request": request.to_string(), "is_repeat": was_paid});
        global.answer_done(&answer, || format!("{earlier}collected {amount} from {}, as request {request}", id.payer));
        Ok(())
    }

    /// The request once it is paid, and whether it was paid before.
    async fn paid_request(&self) -> Result<(PaymentId, bool), Failure> {
        let unknown = |failure: Failure| match failure.exit {
            Exit::Unreachable => pending(&failure.error),
            _ => failure,
        };
        let started = Instant::now();
        loop {
            let (request, was_paid) = self.request().await?;
            if was_paid {
                return Ok((request, true));
            }
            let (pull, is_new) =
                self.once(&format!("pull {:.32}", request.to_string()), self.instruction(request).await?).await?;
            match self.await_payment(request, pull, started).await.map_err(unknown)? {
                None => return Ok((request, false)),
                Some(reason) if is_outdated(reason, is_new) => {}
                Some(reason) => return Err(declined(reason)),
            }
        }
    }

    /// The request that is open or paid, and whether it is paid.
    async fn request(&self) -> Result<(PaymentId, bool), Failure> {
        let Collect { payee: to, asset, amount, ref order, .. } = self.collect;
        // The key is public on the shared ledger, and must not reveal the payer. On a private ledger, all signers share it.
        let secret = secret_of(&self.signing.keys()?)?.filter(|_| self.route.is_deposit()).map(|secret| secret.0);
        let name = hash::hash_of(Context::Name, &(secret, &self.id, order, asset, amount)).to_string();
        let fallback = shown_order_id(&order.id, self.id.reference.as_str(), self.route.is_deposit());
        let reference = self.collect.end_to_end_id.clone().unwrap_or(fallback);
        let (amount, until, note) = (Some(amount), now().saturating_add(LASTS), Text::default());
        let terms = PaymentRequest { to, asset, amount, from: None, times: Some(1), until, reference, note };
        for attempt in 1..=ATTEMPTS_MAX {
            let create = Instruction::RequestCreate(Box::new(terms.clone()));
            let (request, _) = self.once(&format!("collect {name:.32} {attempt}"), create).await?;
            let found = self.client.request(&request).await;
            let status = if is_missing(&found) { RequestStatus::Over } else { found?.status };
            if status != RequestStatus::Over {
                return Ok((request, status == RequestStatus::Paid));
            }
        }
        Err(Failure::usage(format!("this collection has been tried {ATTEMPTS_MAX} times")).hint("ask the payer to pay"))
    }

    async fn instruction(&self, request: PaymentId) -> Result<Instruction, Failure> {
        let MandateId { payer: to, creditor: from, reference: mandate } = self.id.clone();
        let Collect { asset, amount, order, end_to_end_id, remittance, .. } = self.collect.clone();
        let (run, order) = (order.run, order.id);
        let pull = notice::Instruction::PullMandate {
            from,
            to,
            asset,
            amount,
            request,
            mandate,
            run,
            order,
            end_to_end_id,
            remittance,
        };
        if !self.route.is_deposit() {
            self.client.confirm_payee(from, to, None, Duration::from_secs(self.signing.timeout)).await?;
            return Ok(pull.into());
        }
        let mut line = line_between(LineKind::Pull, from, to);
        line.details.object = codec::encode(&pull);
        let (payee, line) = sealed(self.client, Source::Account(from), asset, &line).await?;
        let reference = collection_reference(amount);
        Ok(direct::Instruction::Message { payer: from, payee, currency: asset, reference, lasts: LASTS, line }.into())
    }

    /// Runs an instruction unless its key is claimed, and gives the id under which it ran and whether that was now.
    async fn once(&self, key: &str, instruction: Instruction) -> Result<(PaymentId, bool), Failure> {
        let claim = idempotency::Instruction::Claim { by: Actor::Account(self.id.creditor), key: parse("key", key)? };
        let (keys, until) = (self.signing.keys()?, now().saturating_add(self.signing.valid_for.saturating_mul(1000)));
        let signers: Vec<&dyn Signer> = keys.iter().map(|key| key as &dyn Signer).collect();
        let instructions = vec![claim.into(), instruction];
        let signed = self.client.build_and_sign(instructions, &signers, fresh_reference(until), until).await?;
        let transaction = match self.client.submit(&signed, Duration::from_secs(self.signing.timeout)).await {
            Ok(status) => {
                self.client.require_height(status.height.unwrap_or_default().0);
                signed.content.id()
            }
            Err(error) => {
                let refusal = match &error {
                    SubmitError::RefusedBeforeSending(problem) => problem.refusal.as_ref(),
                    SubmitError::Refused(status) => status.refusal.as_ref(),
                    _ => None,
                };
                let first = refusal.and_then(|refusal| refusal.payment_transaction.as_ref()?.parse().ok());
                first.ok_or(error)?
            }
        };
        Ok((PaymentId { transaction, instruction: 1 }, transaction == signed.content.id()))
    }

    /// Gives the reason if the request ends unpaid.
    async fn await_payment(
        &self,
        request: PaymentId,
        pull: PaymentId,
        started: Instant,
    ) -> Result<Option<Reason>, Failure> {
        let query = json!({"account": self.id.creditor.to_string()});
        loop {
            let answer: PullStatus = self.client.fetch(&path(PULL, &pull.to_string()), &query).await?;
            let reason = answer.reason_code.and_then(|code| code.parse::<Reason>().ok());
            if reason.is_some() {
                // Whether or not this is applied, the request then tells the outcome.
                let key = format!("cancel {:.32}", request.to_string());
                let _ = self.once(&key, Instruction::RequestCancel { request }).await;
            }
            match self.client.request(&request).await?.status {
                RequestStatus::Paid => return Ok(None),
                RequestStatus::Over => return Ok(Some(reason.unwrap_or(Reason::TM01))),
                RequestStatus::Open if started.elapsed().as_secs() >= self.signing.timeout => {
                    return Err(pending("the payer's bank has not answered yet"));
                }
                RequestStatus::Open => tokio::time::sleep(POLL_INTERVAL).await,
            }
        }
    }
}

/// The order id for a request. It defaults to the mandate's reference, which can identify the payer and so is never public.
fn shown_order_id<const MAX: usize>(order: &Text<MAX>, mandate: &str, is_public: bool) -> Text<MAX> {
    if is_public && order.as_str() == mandate { Text::default() } else { order.clone() }
}

fn pending(reason: &str) -> Failure {
    Failure::new(Exit::Unknown, format!("the collection is pending: {reason}"))
        .code("payment_pending")
        .hint("run the same command again, which waits for it and does not collect twice")
}

/// Whether an earlier command's attempt never reached the payer's bank, so that this command makes its own.
fn is_outdated(reason: Reason, is_new: bool) -> bool {
    reason == Reason::AB05 && !is_new
}

fn declined(reason: Reason) -> Failure {
    let again = "once the cause is removed, run the same command again";
    let (meaning, hint) = match reason {
        Reason::AM04 => ("insufficient funds", again),
        Reason::AM05 => (
            "the payer's bank has already made a collection with this run and order id",
            "if this repeats it with other keys, do not collect again: the payer was debited. Use a new --order only for \
             another payer or another debt, or if the payer got that collection back",
        ),
        Reason::AB05 => ("the payer's bank did not answer in time", again),
        _ => (reason.meaning(), again),
    };
    Failure::new(Exit::Refused, format!("the collection was declined with {reason}: {meaning}"))
        .code("collection_declined")
        .hint(hint)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_timeout_of_an_earlier_attempt_is_tried_again() {
        assert!(is_outdated(Reason::AB05, false));
        assert!(!is_outdated(Reason::AB05, true) && !is_outdated(Reason::AM05, false));
        assert!(declined(Reason::AB05).error.contains("the payer's bank"));
    }

    #[test]
    fn a_public_request_omits_the_reference_of_the_mandate() {
        for (order, is_public, shown) in [("M1", true, ""), ("M1", false, "M1"), ("bill-7", true, "bill-7")] {
            let order: Text<36> = order.parse().unwrap();
            assert_eq!(shown_order_id(&order, "M1", is_public).as_str(), shown);
        }
    }
}

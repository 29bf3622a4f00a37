//! The tasks for accounts, payments and holds.

use super::error::TaskError;
use super::invoices::IDENTITY_PAID;
use super::other_banks::{OTHER_SIGNER, lacks_account, warn};
use super::requests::{Capture, Hold, OpenAccount, Pay, Release, Split};
use super::result::{TaskOutcome, TaskResult};
use super::run::{Call, Moment};
use super::values::{milliseconds, optional, required};
use crate::client::Client;
use crate::routing::Route;
use std::ops::ControlFlow;
use std::time::Duration;
use syndic_api_schema::families::hold::{HOLD, HoldDetails, HoldQuery, HoldStatus};
use syndic_api_schema::payment_details::PaymentDetails;
use syndic_types::account::{AccountId, KeySet, Label};
use syndic_types::calendar::DAY;
use syndic_types::families::hold::{self, HoldId};
use syndic_types::instruction::{Actor, Instruction, Transfer, TransferAmount};
use syndic_types::numbers::Timestamp;

const HOLD_VALIDITY: Duration = Duration::from_millis(7 * DAY);
const PARTS_MAX: usize = 32;
const NO_HOLD: &str = "no hold had this reference, so nothing was released, and none can be made with it: if you expected \
                       one, correct the reference and use a new idempotency key";

fn hold_id(payer: AccountId, payee: AccountId, reference: &str) -> Result<HoldId, TaskError> {
    Ok(HoldId { payer, payee, reference: required("reference", reference)? })
}

impl Client {
    /// Opens an account.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn open_account(&self, request: OpenAccount<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let OpenAccount { account, public_key, label } = request;
            let label: Label = optional("label", label)?.unwrap_or_default();
            let open = Instruction::AccountOpen { account, keys: KeySet::single(public_key), label };
            self.run_fixed(&call, Actor::Institution(account.institution), open).await
        })
        .await
    }

    /// Pays an amount. For a customer of another bank, it waits until the payment is settled or returned.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn pay(&self, request: Pay<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let request = Pay { remittance: request.remittance.or(request.invoice), ..request };
            let (Pay { payer, payee, asset, .. }, transfer) = (request, self.transfer_of(request).await?);
            let (mut instructions, mut details) = (vec![call.claim(Actor::Account(payer))?], PaymentDetails::default());
            let route = self.route(payee, asset).await?;
            if route != Route::Local {
                request.payee_name.unwrap_or_default().clone_into(&mut details.payee_name);
                request.payer_name.unwrap_or_default().clone_into(&mut details.payer_name);
            }
            let secret = route.is_deposit().then(|| call.secret()).transpose()?;
            let identity = match self.check_invoice(request, &transfer, &route, &call).await? {
                ControlFlow::Break(result) => return Ok(result),
                ControlFlow::Continue(identity) => identity,
            };
            instructions
                .extend(route.instructions(transfer.clone(), &details, secret.as_ref())?.into_iter().chain(identity));
            let to_bank = request.to_bank == Some(true);
            let mut result =
                self.perform_reviewed(&call, self.moment().await?, instructions.clone(), (false, to_bank)).await?;
            if matches!(route, Route::Proxy { .. }) && lacks_account(&result) {
                self.confirm_payee(payer, payee, None, call.left()).await?;
                result = self.perform(&call, self.moment().await?, instructions, false).await?;
            }
            // Another payment came between the check and the transaction. If the node cannot compare them, the refusal stands.
            if result.code.as_deref() == Some(IDENTITY_PAID)
                && let Ok(ControlFlow::Break(verdict)) = self.check_invoice(request, &transfer, &route, &call).await
            {
                return Ok(verdict);
            }
            if route.is_deposit() && result.outcome == TaskOutcome::KeyConflict {
                OTHER_SIGNER.clone_into(&mut result.message);
            }
            // The transfer follows the claim of the key.
            if route != Route::Local {
                result = self.delivered(&call, result, (1, route.credited(payee))).await;
            }
            warn(&mut result, &route);
            Ok(result)
        })
        .await
    }

    async fn transfer_of(&self, request: Pay<'_>) -> Result<Transfer, TaskError> {
        Ok(Transfer {
            from: request.payer,
            to: request.payee,
            asset: request.asset,
            amount: TransferAmount::Exact(self.amount_of("amount", request.amount, request.asset).await?),
            order: None,
            end_to_end_id: optional("end_to_end_id", request.end_to_end_id)?,
            remittance: optional("remittance", request.remittance)?,
            refundable_until: None,
        })
    }

    /// Pays several payees, all or none. Each part is a payment of its own, which its payee can return.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn split(&self, request: Split<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let Split { payer, asset, parts, remittance, end_to_end_id, to_bank } = request;
            if !(1..=PARTS_MAX).contains(&parts.len()) {
                return Err(TaskError::input("parts", format!("expected 1 to {PARTS_MAX}, got {}", parts.len())));
            }
            let (mut instructions, mut parties) = (vec![call.claim(Actor::Account(payer))?], Vec::new());
            for part in parts {
                let (payee, amount) = (part.payee, part.amount);
                if parties.contains(&(payer, payee)) {
                    return Err(TaskError::input("parts", format!("{payee} has two parts: add them up")));
                }
                parties.push((payer, payee));
                instructions.push(Instruction::Transfer(
                    self.transfer_of(Pay { remittance, end_to_end_id, ..Pay::new(payer, payee, asset, amount) })
                        .await?,
                ));
            }
            if self
                .gateway_for(&parties)
                .await?
                .is_some_and(|gateway| parts.iter().any(|part| gateway.is_proxy(part.payee)))
            {
                return Err(TaskError::input(
                    "parts",
                    "a payee is at another bank, which may return its part: use pay_out",
                ));
            }
            self.perform_reviewed(&call, self.moment().await?, instructions, (false, to_bank == Some(true))).await
        })
        .await
    }

    /// Reserves an amount, which the payee then captures or releases.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn hold(&self, request: Hold<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let id = hold_id(request.payer, request.payee, request.reference)?;
            let valid_for = milliseconds("valid_for", request.valid_for.unwrap_or(HOLD_VALIDITY))?;
            let terms = hold::Terms {
                asset: request.asset,
                expires: Timestamp::ZERO,
                multiple_captures: false,
                allow_increase: false,
                payer_may_release: false,
                remittance: optional("remittance", request.remittance)?.unwrap_or_default(),
            };
            let amount = self.amount_of("amount", request.amount, request.asset).await?;
            let at = |moment: Moment| {
                let terms = hold::Terms { expires: moment.now.saturating_add(valid_for), ..terms.clone() };
                let action = hold::Action::Reserve { amount, terms };
                vec![Instruction::from(hold::Instruction { hold: id.clone(), action })]
            };
            self.run_timed(&call, Actor::Account(request.payer), at).await
        })
        .await
    }

    /// Takes some or all of a hold, and returns the rest to the payer.
    ///
    /// # Errors
    /// Nothing was sent, for example because there is no such hold; see [`TaskError`].
    pub async fn capture(&self, request: Capture<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let id = hold_id(request.payer, request.payee, request.reference)?;
            let found = self.find_hold(&id).await?.hold;
            let asset =
                found.asset.ok_or_else(|| TaskError::input("reference", "the hold was released before it was made"))?;
            let amount = self.amount_of("amount", request.amount, asset.0).await?;
            let action = hold::Action::Capture { sequence: 1, amount, is_final: true };
            self.run_fixed(&call, Actor::Account(request.payee), hold::Instruction { hold: id, action }.into()).await
        })
        .await
    }

    /// Returns a hold to its payer. If there was none, the result has the code `no_hold`.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn release(&self, request: Release<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let id = hold_id(request.payer, request.payee, request.reference)?;
            let action = hold::Action::Release { by: hold::Party::Payee };
            let release = hold::Instruction { hold: id.clone(), action };
            let result = self.run_fixed(&call, Actor::Account(request.payee), release.into()).await?;
            if !result.is_done() {
                return Ok(result);
            }
            Ok(match self.find_hold(&id).await.map(|found| found.hold.status) {
                Ok(HoldStatus::Fenced) => {
                    TaskResult { code: Some("no_hold".to_owned()), message: NO_HOLD.to_owned(), ..result }
                }
                Ok(_) => result,
                Err(_) => TaskResult { details_known: false, ..result },
            })
        })
        .await
    }

    async fn find_hold(&self, id: &HoldId) -> Result<HoldDetails, TaskError> {
        let details = self.fetch::<HoldDetails>(HOLD, &HoldQuery::from(id)).await?;
        let found = &details.hold;
        let named = HoldId { payer: found.payer.0, payee: found.payee.0, reference: found.reference.0.clone() };
        self.check_subject("hold", id, &named)?;
        Ok(details)
    }
}

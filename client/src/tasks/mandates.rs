//! The tasks for mandates: grant, collect, read and end.

use super::error::TaskError;
use super::keys::order_of_task;
use super::other_banks::warn;
use super::pull::{Pull, PullError, PullState, Pulled, explain};
use super::requests::{Collect, GrantMandate, MandateName};
use super::result::{CALL_AGAIN, TaskOutcome, TaskResult};
use super::run::{Call, Moment};
use super::values::{milliseconds, optional, required};
use crate::client::Client;
use crate::interbank::Reason;
use crate::routing::Route;
use crate::submission::{SubmitError, VALIDITY_DEFAULT};
use syndic_api_schema::families::checkout::orders::{Allowance, AllowanceQuery, MANDATE_ALLOWANCE};
use syndic_api_schema::families::mandate::{
    DORMANT_AFTER_DEFAULT, MANDATES, MandatePage, MandateStatus, MandatesQuery,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::review::{Finding, ReviewRequest};
use syndic_api_schema::text::{AccountText, IdText};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::Period;
use syndic_types::codec::List;
use syndic_types::families::idempotency;
use syndic_types::families::mandate::{self, MandateId};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::{Amount, Timestamp};

/// The claim of a sealed pull has a hash that depends on the signer.
const OTHER_COLLECTION: &str = "the idempotency key was used for another collection, or for this one with other signers: \
                                repeat the first call with its signers; use a new key only if that collection was declined";

/// A mandate as it stands.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct MandateInfo {
    /// Whether the creditor can collect.
    pub status: MandateStatus,
    /// The asset.
    pub asset: AssetCode,
    /// The largest single collection, as a decimal.
    pub max_amount: String,
    /// The most in one month, as a decimal.
    pub max_per_month: Option<String>,
    /// The sub-merchants; none if only the creditor is paid.
    pub payees: Vec<AccountId>,
    /// Its purpose.
    pub purpose: Option<String>,
    /// Its expiry time.
    pub until: Option<Timestamp>,
    /// The time of the last collection.
    pub last_collected: Option<Timestamp>,
    /// The period of its limit, if it has one. This and the fields below need a node of release 0.5.0.
    pub period: Option<Period>,
    /// The start of the present period.
    pub period_start: Option<Timestamp>,
    /// The start of the next period.
    pub period_end: Option<Timestamp>,
    /// The amount left in the present period, as a decimal.
    pub left: Option<String>,
    /// The uncollected amount of earlier periods, as a decimal. A collection uses it first.
    pub arrears: Option<String>,
}

impl MandateName<'_> {
    fn id(&self) -> Result<MandateId, TaskError> {
        Ok(MandateId { payer: self.payer, creditor: self.creditor, reference: required("reference", self.reference)? })
    }
}

impl Client {
    /// Lets a creditor collect direct debits, which the payer can take back for eight weeks.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn grant_mandate(&self, request: GrantMandate<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let GrantMandate { payer, creditor, asset, .. } = request;
            let id = MandateName::new(payer, creditor, request.reference).id()?;
            let valid_for = request.valid_for.map(|valid_for| milliseconds("valid_for", valid_for)).transpose()?;
            let terms = mandate::Terms {
                asset,
                payees: List::try_from(request.payees.unwrap_or_default().to_vec())
                    .map_err(|reason| TaskError::input("payees", reason))?,
                purpose: optional("purpose", request.purpose)?.unwrap_or_default(),
                scheme: mandate::Scheme::Core,
                from: Timestamp::ZERO,
                until: Timestamp::MAX,
                utc_offset: 0,
                notice: 0,
                interval: 0,
                dormant_after: DORMANT_AFTER_DEFAULT,
                kyc_level: 0,
            };
            let each = self.amount_of("max_amount", request.max_amount, asset).await?;
            let mut limits = mandate::Limits { each, periodic: List::new() };
            if let Some(most) = request.max_per_month {
                let amount = Some(self.amount_of("max_per_month", most, asset).await?);
                let monthly = mandate::Limit { period: Period::Month, is_anchored: false, amount, count: None };
                limits.periodic.push(monthly).map_err(|reason| TaskError::input("max_per_month", reason))?;
            }
            let at = |moment: Moment| {
                let until = valid_for.map_or(Timestamp::MAX, |valid_for| moment.now.saturating_add(valid_for));
                let terms = mandate::Terms { from: moment.start, until, ..terms.clone() };
                let grant = mandate::Action::Grant(terms, limits.clone());
                vec![Instruction::from(mandate::Instruction::Mandate(id.clone(), grant))]
            };
            self.run_timed(&call, Actor::Account(payer), at).await
        })
        .await
    }

    /// Collects a direct debit. The idempotency key becomes the collection's order id. For a payer on another bank's private
    /// ledger, it waits until that bank has paid or declined.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn collect(&self, request: Collect<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        call.check_undated()?;
        self.task(&call, async {
            let Collect { payer, creditor, asset, .. } = request;
            let id = MandateName::new(payer, creditor, request.reference).id()?;
            let claim = idempotency::Instruction::Claim {
                by: Actor::Account(creditor),
                key: required("idempotency_key", call.idempotency_key)?,
            };
            let collect = mandate::Collect {
                payee: request.payee.unwrap_or(creditor),
                asset,
                order: order_of_task(self, &claim).await?,
                end_to_end_id: optional("end_to_end_id", request.end_to_end_id)?,
                remittance: optional("remittance", request.remittance)?,
                amount: self.amount_of("amount", request.amount, asset).await?,
            };
            let route = self.route(payer, asset).await?;
            if route != Route::Local {
                let mut result = self.pull(&call, &route, &id, &collect).await?;
                warn(&mut result, &route);
                return Ok(result);
            }
            let instruction = Instruction::from(mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)));
            self.perform(&call, self.moment().await?, vec![instruction], false).await
        })
        .await
    }

    async fn pull(
        &self,
        call: &Call<'_>,
        route: &Route,
        mandate: &MandateId,
        collect: &mandate::Collect,
    ) -> Result<TaskResult, TaskError> {
        if collect.payee != mandate.creditor {
            return Err(TaskError::input("payee", "the payer is on another ledger, so only the creditor can be paid"));
        }
        if !self.takes_pulls(mandate.payer).await? {
            return Err(TaskError::input(
                "payer",
                "it is on no private ledger, so it has no mandate: send it a payment request",
            ));
        }
        let moment = self.moment().await?;
        let secret = route.is_deposit().then(|| call.secret()).transpose()?;
        // The wait must end before the task's own deadline cuts off its last read.
        let timeout = call.left().mul_f32(0.9);
        let pull = Pull {
            client: self,
            signers: call.signers,
            secret,
            route,
            mandate,
            collect,
            now: moment.now,
            valid_for: VALIDITY_DEFAULT,
            timeout,
        };
        // The keys of the attempts follow from the arguments, so only this claim ties the caller's key to them.
        let by = Actor::Account(mandate.creditor);
        let name = idempotency::Instruction::Claim { by, key: required("idempotency_key", &pull.name())? };
        let tied = self.perform(call, moment, vec![call.claim(by)?, name.into()], false).await?;
        match tied.outcome {
            TaskOutcome::Done | TaskOutcome::AlreadyDone => {}
            TaskOutcome::KeyConflict if secret.is_some() => {
                return Ok(TaskResult { message: OTHER_COLLECTION.to_owned(), ..tied });
            }
            _ => return Ok(tied),
        }
        let Pulled { request, state } = match pull.run().await {
            Ok(pulled) => pulled,
            Err(PullError::Submit(error @ (SubmitError::RefusedBeforeSending(_) | SubmitError::Refused(_)))) => {
                return TaskResult::not_applied(error, false);
            }
            // An attempt may be under way.
            Err(error) => return Ok(TaskResult::unknown(None, error)),
        };
        let transaction = Some(request.transaction);
        Ok(match state {
            PullState::Paid | PullState::PaidBefore => {
                let payment = self.payment_of_request(request).await;
                let paying = payment.map(|payment| payment.transaction);
                let message = match payment {
                    Some(payment) => format!("collected as payment {payment}"),
                    None => format!("collected as request {request}; the node does not name its payment"),
                };
                match state {
                    PullState::Paid => TaskResult::new(TaskOutcome::Done, paying, message),
                    _ => TaskResult::already_done(paying, true),
                }
            }
            PullState::Pending(reason) => TaskResult::new(
                TaskOutcome::Pending,
                transaction,
                format!("the collection is pending ({reason}): {CALL_AGAIN}"),
            ),
            PullState::Declined(reason) => {
                let (text, advice) = explain(reason);
                let outcome = if reason == Reason::AM05 { TaskOutcome::KeyConflict } else { TaskOutcome::Refused };
                TaskResult {
                    code: Some(reason.to_string()),
                    ..TaskResult::new(outcome, transaction, format!("{text}; {advice}"))
                }
            }
        })
    }

    /// Ends a mandate. The payer signs.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn revoke_mandate(&self, name: MandateName<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        let end = mandate::Instruction::Mandate(name.id()?, mandate::Action::Revoke);
        self.task(&call, self.run_fixed(&call, Actor::Account(name.payer), end.into())).await
    }

    /// Ends a mandate. The creditor signs.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn surrender_mandate(&self, name: MandateName<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        let end = mandate::Instruction::Mandate(name.id()?, mandate::Action::Surrender);
        self.task(&call, self.run_fixed(&call, Actor::Account(name.creditor), end.into())).await
    }

    /// Fails if the node finds that this ledger could not have the mandate, so that its absence says nothing.
    async fn check_mandate_is_here(&self, id: MandateId) -> Result<(), TaskError> {
        let surrender = Instruction::from(mandate::Instruction::Mandate(id, mandate::Action::Surrender));
        let mut request = ReviewRequest::default();
        request.instructions.push((&surrender).into());
        let review = match self.review(&request).await {
            Err(error) if error.problem().is_some_and(|problem| matches!(problem.status, 401 | 403)) => None,
            review => review?,
        };
        match review.unwrap_or_default().findings.into_iter().find(Finding::stops) {
            Some(Finding { message, advice, .. }) => {
                Err(TaskError::input("payer", Vec::from_iter([message].into_iter().chain(advice)).join("; ")))
            }
            None => Ok(()),
        }
    }

    /// Reads a mandate; none if the ledger has none of this name.
    ///
    /// # Errors
    /// A read fails, or the payer is on another ledger, which keeps its mandates.
    pub async fn get_mandate(&self, name: MandateName<'_>) -> Result<Option<MandateInfo>, TaskError> {
        let id = name.id()?;
        let query = MandatesQuery {
            payer: Some(AccountText(id.payer)),
            creditor: Some(AccountText(id.creditor)),
            reference: Some(IdText(id.reference.clone())),
            after: None,
        };
        let Some(found) = self.fetch::<MandatePage>(MANDATES, &query).await?.mandates.pop() else {
            return self.check_mandate_is_here(id).await.map(|()| None);
        };
        let named = MandateId { payer: found.payer.0, creditor: found.creditor.0, reference: found.reference.0 };
        self.check_subject("mandate", &id, &named)?;
        let terms = found.terms;
        let decimals = self.decimals_of(terms.asset.0).await?;
        let decimal = |units: Whole| Amount::new(units.0).to_decimal(decimals);
        let monthly =
            found.usage.iter().find(|each| each.limit.period.0 == Period::Month && each.limit.amount.is_some());
        let query = AllowanceQuery::new(found.payer, found.creditor, IdText(named.reference));
        let allowance = match self.fetch::<Allowance>(MANDATE_ALLOWANCE, &query).await {
            Err(error) if super::keys::is_unavailable(&error) => None,
            answer => Some(answer?),
        };
        let present = allowance.clone().unwrap_or_default();
        Ok(Some(MandateInfo {
            period: present.period.map(|period| period.0),
            period_start: present.period_start.map(|time| Timestamp::new(time.0)),
            period_end: present.period_end.map(|time| Timestamp::new(time.0)),
            left: present.left.map(decimal),
            arrears: allowance.map(|own| decimal(own.arrears)),
            status: found.status,
            asset: terms.asset.0,
            max_amount: decimal(found.each),
            max_per_month: monthly.and_then(|each| each.limit.amount).map(decimal),
            payees: terms.payees.iter().map(|payee| payee.0).collect(),
            purpose: terms.purpose.map(|purpose| purpose.0.to_string()),
            until: terms.until.map(|time| Timestamp::new(time.0)),
            last_collected: found.last_collected.map(|time| Timestamp::new(time.0)),
        }))
    }
}

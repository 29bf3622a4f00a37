//! The gRPC service `PaymentChecks`. It converts to and from the messages of the HTTP route.

use super::service::{admitted, given};
use super::status_of;
use crate::context::Api;
use std::sync::Arc;
use syndic_api_schema::families::idempotency::ActorText;
use syndic_api_schema::families::standing_order::StandingOrderTerms;
use syndic_api_schema::instruction::InstructionFields;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::{
    CheckedKeyKind, KeyCheck, KeyChecksRequest, KeyFields, KeyStatus, KnownPayment, OrderDetails,
};
use syndic_api_schema::text::{AccountText, AssetText, IdText, PeriodText, RemittanceText, RunText};
use syndic_grpc as proto;
use syndic_grpc::payment_checks_server::PaymentChecks;
use syndic_service::access::caller::Caller;
use syndic_service::duplicates::checks::{self, of_key};
use syndic_service::failure::{Failure, parsed};
use syndic_types::codec;
use syndic_types::transaction::{SignedTransaction, TRANSACTION_BYTES_MAX};
use tonic::{Request, Response, Status};

pub(super) struct Service(pub(super) Arc<Api>);

#[tonic::async_trait]
impl PaymentChecks for Service {
    async fn check_keys(
        &self,
        request: Request<proto::CheckKeysRequest>,
    ) -> Result<Response<proto::KeyChecks>, Status> {
        let (caller, request): (Caller, _) = (admitted(&request)?, request.into_inner());
        let mut keys = Vec::new();
        for (index, key) in request.keys.into_iter().enumerate() {
            keys.push(fields_of(key).map_err(|failure| status_of(of_key(index, failure)))?);
        }
        let request = KeyChecksRequest { keys, with_spellings: request.with_spellings };
        let answer = checks::check_keys(self.0.service.clone(), caller, request).await.map_err(status_of)?;
        let checks = answer.checks.into_iter().map(check).collect();
        Ok(Response::new(proto::KeyChecks { height: answer.height.0, checks }))
    }
}

fn invalid(field: &str, reason: impl std::fmt::Display) -> Failure {
    Failure::malformed(format!("{field}: {reason}")).with_field(field)
}

fn fields_of(key: proto::PaymentKey) -> Result<KeyFields, Failure> {
    let kind = match key.kind() {
        proto::KeyKind::Unspecified => return Err(invalid("kind", "it is missing or unknown")),
        proto::KeyKind::Order => CheckedKeyKind::Order,
        proto::KeyKind::Collection => CheckedKeyKind::Collection,
        proto::KeyKind::StandingOrder => CheckedKeyKind::StandingOrder,
        proto::KeyKind::Hold => CheckedKeyKind::Hold,
        proto::KeyKind::IdempotencyKey => CheckedKeyKind::IdempotencyKey,
    };
    let mut fields = KeyFields::new(kind, ActorText(key.owner), key.id);
    // The run label of an order key may be empty.
    if matches!(kind, CheckedKeyKind::Order | CheckedKeyKind::Collection) || !key.run.is_empty() {
        fields.run = Some(RunText(parsed("run", &key.run)?));
    }
    fields.payee = given(key.payee).map(|payee| parsed("payee", &payee).map(AccountText)).transpose()?;
    fields.details = key.details.map(details_of).transpose()?;
    if let Some(schedule) = key.schedule {
        let details = fields.details.take().filter(|details| details.end_to_end_id.is_none());
        let details = details.ok_or_else(|| invalid("details", "a schedule needs them, without an end-to-end id"))?;
        fields.terms = Some(StandingOrderTerms {
            payee: details.counterparty,
            asset: details.asset,
            amount: details.amount,
            first: Whole(schedule.first),
            period: PeriodText(parsed("schedule.period", &schedule.period)?),
            utc_offset: i16::try_from(schedule.utc_offset).map_err(|error| invalid("schedule.utc_offset", error))?,
            count: schedule.count,
            remittance: details.remittance,
        });
        fields.dates = Some(schedule.dates.into_iter().map(Whole).collect());
    }
    if !key.transaction.is_empty() {
        let signed: SignedTransaction =
            codec::decode(&key.transaction, TRANSACTION_BYTES_MAX).map_err(|error| invalid("transaction", error))?;
        fields.instructions = Some(signed.content.instructions.iter().map(InstructionFields::from).collect());
    }
    Ok(fields)
}

fn details_of(details: proto::PaymentDetails) -> Result<OrderDetails, Failure> {
    let end_to_end_id = given(details.end_to_end_id).map(|id| parsed("details.end_to_end_id", &id).map(IdText));
    let remittance = given(details.remittance).map(|text| parsed("details.remittance", &text).map(RemittanceText));
    Ok(OrderDetails {
        counterparty: AccountText(parsed("details.counterparty", &details.counterparty)?),
        asset: AssetText(parsed("details.asset", &details.asset)?),
        amount: Whole(details.amount),
        end_to_end_id: end_to_end_id.transpose()?,
        remittance: remittance.transpose()?,
    })
}

fn check(check: KeyCheck) -> proto::KeyCheck {
    let status = match check.status {
        KeyStatus::New => proto::KeyStatus::New,
        KeyStatus::Same => proto::KeyStatus::Same,
        KeyStatus::Different => proto::KeyStatus::Different,
        KeyStatus::DetailsUnknown => proto::KeyStatus::DetailsUnknown,
        KeyStatus::Pending => proto::KeyStatus::Pending,
    };
    proto::KeyCheck {
        status: status.into(),
        differs: check.differs,
        transaction: check.transaction.map(|id| id.0.to_string()).unwrap_or_default(),
        height: check.height.map(|height| height.0),
        first: check.first.map(known_order),
        spellings: check.spellings.into_iter().map(known_order).collect(),
        has_more_spellings: check.has_more_spellings.unwrap_or_default(),
    }
}

fn known_order(order: KnownPayment) -> proto::KnownOrder {
    proto::KnownOrder {
        run: order.run.unwrap_or_default(),
        id: order.id.unwrap_or_default(),
        counterparty: order.counterparty.0.to_string(),
        asset: order.asset.0.to_string(),
        amount: order.amount.0,
        end_to_end_id: order.end_to_end_id.unwrap_or_default(),
        remittance_digest: order.remittance_digest.map(|digest| digest.0.to_string()).unwrap_or_default(),
        payment: order.payment.0.to_string(),
        time: order.time.map(|time| time.0),
    }
}

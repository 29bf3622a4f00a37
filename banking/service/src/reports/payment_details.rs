//! The names, addresses and structured remittance information of payments to and from other banks.

use crate::Service;
use crate::access::caller::Caller;
use crate::duplicates::checks::check_count;
use crate::failure::Failure;
use crate::history::bookings::{BookingReader, Posted};
use crate::history::content::BatchReader;
use crate::statuses::other_banks::other_banks;
use std::sync::Arc;
use syndic_api_schema::payment_details::files::Reader;
use syndic_api_schema::payment_details::{
    DETAILS_PER_REQUEST_MAX, PaymentDetails, PaymentDetailsAnswer, PaymentDetailsRequest,
};
use syndic_api_schema::problem::ProblemKind;
use syndic_node_core::process::clock;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::Outcome;
use syndic_types::transaction::{Transaction, TransactionId};

/// Returns the details of payments to and from other banks.
pub async fn query_payment_details(
    service: Arc<Service>,
    caller: Caller,
    request: PaymentDetailsRequest,
) -> Result<PaymentDetailsAnswer, Failure> {
    check_count("payments", request.payments.len(), DETAILS_PER_REQUEST_MAX)?;
    let read = move |service: &Service| {
        let mut batches = BatchReader::new(service);
        let mut block = None;
        let mut reader = Reader::new(|id: TransactionId| {
            let lacking = || {
                Failure::new(ProblemKind::NotReady, format!("this node lacks transaction {id}: ask an archive node"))
            };
            let Some(at) = service.locate(&id)? else {
                return if service.shared.store.history_start()?.is_some() { Err(lacking()) } else { Ok(None) };
            };
            // A refused chunk may name another customer's payout.
            if matches!(
                service.executed_after(&mut block, at.height)?.receipt(at.position)?.outcome,
                Outcome::Refused(_)
            ) {
                return Ok(None);
            }
            let signed = batches.transaction(&id, &at).ok_or_else(lacking)?;
            Ok::<_, Failure>(Some((at.height.get(), signed.content.instructions.to_vec())))
        });
        let mut answer = PaymentDetailsAnswer::default();
        for payment in &request.payments {
            answer.payments.extend(reader.details(payment.0, |party| caller.scope.has(party))?);
        }
        let mut transactions = BookingReader::new(service);
        for payment in request.payments.iter().filter(|_| service.unsealer.is_some()) {
            let Some(at) = service.locate(&payment.0.transaction)? else { continue };
            let own = |posted: &Posted<'_>| posted.unsealed_at(&caller.scope, payment.0.instruction);
            answer.unsealed.extend(transactions.any_at((at.height, at.position), own)?.unwrap_or_default());
        }
        Ok(answer)
    };
    service.long_read(read).await
}

impl Service {
    /// Refuses details that would not arrive, or that every member of a shared ledger could read.
    pub(crate) fn check_details(&self, content: &Transaction) -> Result<(), Failure> {
        let all: Result<Vec<_>, _> = content.instructions.iter().filter_map(PaymentDetails::of_instruction).collect();
        let reason = match all {
            Err(error) => error.to_string(),
            Ok(all) if all.is_empty() => return Ok(()),
            Ok(_) if other_banks(self)?.is_none() => {
                "an open note is not encrypted, so only a private ledger takes one".to_owned()
            }
            Ok(_)
                if !ProtocolConfig::for_version(self.shared.epoch().moment(clock::now()).protocol)
                    .notes_carry_details =>
            {
                "a payment's details need protocol 5 on this ledger".to_owned()
            }
            Ok(_) => return Ok(()),
        };
        Err(Failure::malformed(reason).with_instance(content.id()))
    }
}

//! The gRPC form of the HTTP API's answers and problems.

use syndic_api_schema::booking::Booking;
use syndic_api_schema::coverage::NO_INDEXES_STATUS;
use syndic_api_schema::event::{Event, EventKind};
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::refusal::Direction;
use syndic_api_schema::transaction::{TransactionState, TransactionStatus};
use syndic_grpc as proto;
use syndic_grpc::event::Subject;
use syndic_service::failure::Failure;
use syndic_types::transaction::TransactionId;
use tonic::metadata::{MetadataMap, MetadataValue};
use tonic::{Code, Status};

pub(crate) fn status_of(Failure(problem): Failure) -> Status {
    let code = match problem.code {
        ProblemKind::NotAllowed if problem.status == 401 => Code::Unauthenticated,
        ProblemKind::NotAllowed => Code::PermissionDenied,
        ProblemKind::Malformed if problem.status == NO_INDEXES_STATUS => Code::FailedPrecondition,
        ProblemKind::Malformed | ProblemKind::TooFarAhead => Code::InvalidArgument,
        ProblemKind::RefusedDryRun | ProblemKind::Expired => Code::FailedPrecondition,
        ProblemKind::Duplicate => Code::AlreadyExists,
        ProblemKind::TryLater => Code::ResourceExhausted,
        ProblemKind::NotFound => Code::NotFound,
        ProblemKind::NotReady => Code::Unavailable,
        ProblemKind::Failed => Code::Internal,
    };
    let mut metadata = MetadataMap::new();
    let document = serde_json::to_vec(&problem).unwrap_or_default();
    metadata.insert_bin(proto::PROBLEM_TRAILER, MetadataValue::from_bytes(&document));
    Status::with_metadata(code, with_hint(problem.detail, problem.hint), metadata)
}

fn with_hint(detail: String, hint: Option<String>) -> String {
    hint.into_iter().fold(detail, |detail, hint| format!("{detail}; {hint}"))
}

fn state(state: TransactionState) -> i32 {
    i32::from(match state {
        TransactionState::Applied => proto::State::Applied,
        TransactionState::Refused => proto::State::Refused,
        TransactionState::Expired => proto::State::Expired,
        TransactionState::Unknown => proto::State::Unknown,
    })
}

pub(super) fn outcome(status: TransactionStatus) -> proto::Outcome {
    proto::Outcome {
        transaction: status.id,
        state: state(status.state),
        height: status.height.map(|height| height.0),
        position: status.position,
        error: status.refusal.map(|refusal| proto::Error { code: refusal.code, message: refusal.message }),
    }
}

pub(super) fn rejection(id: Option<TransactionId>, Failure(problem): Failure) -> proto::Outcome {
    let code = problem.refusal.map_or_else(|| problem.code.code().to_owned(), |refusal| refusal.code);
    proto::Outcome {
        transaction: id.map(|id| id.to_string()).unwrap_or_default(),
        state: proto::State::Rejected.into(),
        error: Some(proto::Error { code, message: with_hint(problem.detail, problem.hint) }),
        ..proto::Outcome::default()
    }
}

pub(super) fn booking(booking: Booking) -> proto::Booking {
    let kind = serde_json::to_value(booking.kind).unwrap_or_default();
    proto::Booking {
        payment: booking.payment.0.to_string(),
        height: booking.height.0,
        time: booking.time.0,
        account: booking.account.0.to_string(),
        is_debit: booking.direction == Direction::Debit,
        asset: booking.asset.0.to_string(),
        amount: booking.amount.0,
        balance: booking.balance.0,
        kind: kind.as_str().unwrap_or_default().to_owned(),
        counterparty: booking.counterparty.map(|account| account.0.to_string()).unwrap_or_default(),
        run: booking.run.unwrap_or_default(),
        order: booking.order.unwrap_or_default(),
        end_to_end_id: booking.end_to_end_id.unwrap_or_default(),
        remittance: booking.remittance.unwrap_or_default(),
    }
}

pub(super) fn event(event: Event) -> proto::Event {
    let subject = match event.kind {
        EventKind::Block => Subject::Block(proto::BlockEvent {
            block: event.block.unwrap_or_default(),
            transactions: event.transactions.unwrap_or_default(),
        }),
        EventKind::Transaction => Subject::Transaction(proto::TransactionEvent {
            transaction: event.transaction.unwrap_or_default(),
            state: event.state.map(state).unwrap_or_default(),
            kinds: event.kinds,
            bookings: event.bookings.into_iter().map(booking).collect(),
            refusal: event.refusal.unwrap_or_default(),
        }),
    };
    proto::Event { cursor: event.cursor, height: event.height.0, time: event.time.0, subject: Some(subject) }
}

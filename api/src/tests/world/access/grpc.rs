//! The gRPC methods behind the protected listener's admission. `scripts/demo integration` calls them over TLS.

use super::*;
use syndic_grpc::event::Subject;
use syndic_grpc::ledger_client::LedgerClient;
use syndic_grpc::submissions_client::SubmissionsClient;
use syndic_grpc::{
    Effect, GetBalancesRequest, GetHistoryRequest, GetOutcomeRequest, Outcome, State, StreamEventsRequest, SubmitResult,
};
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency;
use syndic_types::instruction::Actor;
use tonic::Code;

fn with<T>(authorization: &str, message: T) -> tonic::Request<T> {
    let mut request = tonic::Request::new(message);
    request.metadata_mut().insert("authorization", authorization.parse().unwrap());
    request
}

fn message(signed: &SignedTransaction) -> syndic_grpc::SubmitRequest {
    syndic_grpc::SubmitRequest { transaction: encode(signed) }
}

impl Doors {
    /// Makes blocks until a call has ended.
    async fn with_blocks<T>(&mut self, call: impl Future<Output = T>) -> T {
        let mut call = std::pin::pin!(call);
        loop {
            match tokio::time::timeout(Duration::from_millis(20), &mut call).await {
                Ok(answer) => return answer,
                Err(_) => self.world.step(),
            }
        }
    }

    /// The status with which each method begins for a caller who asks about an account.
    async fn codes(&self, authorization: &str, about: AccountId) -> [Code; 6] {
        fn code<T>(answer: Result<T, tonic::Status>) -> Code {
            answer.map_or_else(|status| status.code(), |_| Code::Ok)
        }
        let (mut client, account) = (LedgerClient::new(self.grpc.clone()), about.to_string());
        let outcome = GetOutcomeRequest { transaction: "0".repeat(64), valid_until: None };
        let balances = GetBalancesRequest { account: account.clone(), ..Default::default() };
        let history = GetHistoryRequest { account: account.clone(), ..Default::default() };
        [
            code(client.submit(with(authorization, syndic_grpc::SubmitRequest::default())).await),
            code(client.submit_stream(with(authorization, futures::stream::empty())).await),
            code(client.get_outcome(with(authorization, outcome)).await),
            code(client.get_balances(with(authorization, balances)).await),
            code(client.get_history(with(authorization, history)).await),
            code(
                client.stream_events(with(authorization, StreamEventsRequest { account, ..Default::default() })).await,
            ),
        ]
    }
}

#[tokio::test]
async fn every_method_has_the_roles_and_scopes_of_its_route() {
    use Code::{InvalidArgument, Ok, PermissionDenied as Denied};
    let methods = include_str!("../../../../grpc/proto/syndic/v1/ledger.proto").matches("  rpc ").count();
    assert_eq!([methods, crate::grpc::METHODS.len()], [6, 6], "add the new method to this test");
    let doors = Doors::new("").await;
    assert_eq!(doors.codes("Bearer syndic_00", account(2)).await, [Code::Unauthenticated; 6]);
    for (role, scope, expected) in [
        (Role::Reader, "all", [Denied, Denied, Ok, Ok, Ok, Ok]),
        (Role::Auditor, "AA", [Denied, Denied, Ok, Ok, Ok, Ok]),
        (Role::Submitter, "all", [InvalidArgument, Ok, Ok, Ok, Ok, Ok]),
        (Role::Operator, &account(1).to_string(), [InvalidArgument, Ok, Ok, Denied, Denied, Denied]),
    ] {
        assert_eq!(doors.codes(&doors.token(role, scope, |_| {}), account(2)).await, expected, "{role} of {scope}");
    }
}

#[tokio::test]
async fn a_stream_answers_each_transaction_in_order_and_pays_a_repeat_once() {
    let mut doors = Doors::new("").await;
    let (mut client, token) =
        (LedgerClient::new(doors.grpc.clone()), doors.token(Role::Submitter, &account(1).to_string(), |_| {}));
    let (paid, too_much) = (doors.world.pay(7, None), doors.world.pay(5_000, None));
    let foreign = doors.world.sign(transfer(3, 1, 1), clock::now().saturating_add(60_000));
    let garbage = syndic_grpc::SubmitRequest { transaction: vec![1, 2, 3] };
    let requests = [message(&paid), garbage, message(&too_much), message(&foreign), message(&paid)];
    let call = async {
        let outcomes = client.submit_stream(with(&token, futures::stream::iter(requests))).await.unwrap().into_inner();
        outcomes.map(Result::unwrap).collect::<Vec<Outcome>>().await
    };
    let outcomes = doors.with_blocks(call).await;
    let code = |outcome: &Outcome| outcome.error.clone().unwrap_or_default().code;
    assert_eq!(outcomes.iter().map(code).collect::<Vec<_>>(), ["", "malformed", "short", "not-allowed", ""]);
    assert_eq!((outcomes[0].state(), outcomes[2].state()), (State::Applied, State::Rejected));
    assert_eq!((&outcomes[0].transaction, &outcomes[0]), (&paid.content.id().to_string(), &outcomes[4]));

    assert_eq!(client.submit(with(&token, message(&paid))).await.unwrap().into_inner(), outcomes[0]);
    assert_eq!(client.submit(with(&token, message(&too_much))).await.unwrap().into_inner().state(), State::Rejected);
    let refused = client.submit(with(&token, message(&foreign))).await.unwrap_err();
    let problem = refused.metadata().get_bin(syndic_grpc::PROBLEM_TRAILER).unwrap().to_bytes().unwrap();
    assert_eq!(serde_json::from_slice::<Problem>(&problem).unwrap().code, ProblemKind::NotAllowed);
    let balances = GetBalancesRequest { account: account(1).to_string(), ..Default::default() };
    assert_eq!(client.get_balances(with(&token, balances)).await.unwrap().into_inner().balances[0].available, 993);
}

#[tokio::test]
async fn events_show_only_the_scope_and_end_with_a_status_when_the_token_is_revoked() {
    let mut doors = Doors::new("").await;
    let (mut client, token) =
        (LedgerClient::new(doors.grpc.clone()), doors.token(Role::Reader, &account(1).to_string(), |_| {}));
    doors.world.submit_directly(doors.world.pay(7, Some("A-1"))).await;
    doors.world.step();
    let from_the_start = StreamEventsRequest { after: "0:0".into(), ..Default::default() };
    let mut events = client.stream_events(with(&token, from_the_start)).await.unwrap().into_inner();
    let Some(Subject::Transaction(paid)) = events.message().await.unwrap().unwrap().subject else { panic!() };
    let [own] = &paid.bookings[..] else { panic!("{paid:?}") };
    assert_eq!(
        (own.is_debit, own.amount, own.balance, &*own.order, &*paid.kinds[0]),
        (true, 7, 993, "A-1", "transfer")
    );
    assert!(matches!(events.message().await.unwrap().unwrap().subject, Some(Subject::Block(_))));
    doors.change_credentials(Vec::clear);
    assert_eq!(events.message().await.unwrap_err().code(), Code::Unauthenticated);
}

/// The effect of a result, the details that differ, and whether it names an earlier transaction and its details.
fn summary(result: &SubmitResult) -> (Effect, String, bool, bool) {
    (result.effect(), result.differs.join(","), !result.earlier_transaction.is_empty(), result.details_known)
}

#[tokio::test]
async fn a_result_tells_a_repeat_from_a_reused_key_in_a_receipt_and_in_a_dry_run() {
    let mut doors = Doors::new("").await;
    let (mut client, token) = (SubmissionsClient::new(doors.grpc.clone()), doors.token(Role::Submitter, "AA", |_| {}));
    let [first, same, other] = [5, 5, 500].map(|amount| doors.world.pay(amount, Some("A-1")));
    for signed in [&first, &same, &other] {
        doors.world.submit_directly(signed.clone()).await;
    }
    doors.world.step();
    let later = [doors.world.pay(5, Some("A-1")), doors.world.pay(500, Some("A-1")), doors.world.pay(5_000, None)];
    let requests: Vec<_> = [&first, &same, &other].into_iter().chain(&later).map(message).collect();
    let results = client.submit_stream(with(&token, futures::stream::iter(requests))).await.unwrap().into_inner();
    let results: Vec<SubmitResult> = results.map(Result::unwrap).collect().await;
    let repeat = (Effect::AlreadyDone, String::new(), true, true);
    let conflict = (Effect::KeyConflict, "amount".to_owned(), true, true);
    let plain = |effect| (effect, String::new(), false, true);
    let expected = [plain(Effect::Done), repeat.clone(), conflict.clone(), repeat, conflict, plain(Effect::Refused)];
    assert_eq!(results.iter().map(summary).collect::<Vec<_>>(), expected);
    assert_eq!(results[4].earlier_transaction, first.content.id().to_string());

    let outcome = LedgerClient::new(doors.grpc.clone()).submit(with(&token, message(&later[1]))).await.unwrap();
    assert!(outcome.into_inner().error.unwrap().message.ends_with("differs in: amount"));
    let reader = doors.token(Role::Reader, "all", |_| {});
    assert_eq!(client.submit(with(&reader, message(&first))).await.unwrap_err().code(), Code::PermissionDenied);
    let stream = client.submit_stream(with(&reader, futures::stream::empty())).await;
    assert_eq!(stream.unwrap_err().code(), Code::PermissionDenied);
}

#[tokio::test]
async fn a_repeated_collection_is_compared_over_http_and_grpc_unless_its_details_are_lost() {
    for (protocol, loses_batches, is_known) in [(4, true, true), (3, false, true), (3, true, false)] {
        let mut genesis = genesis();
        genesis.parameters.protocol = protocol;
        let mut doors = Doors::of(genesis, "").await;
        doors.world.loses_batches = loses_batches;
        let (payer, creditor) = (account(1).to_string(), account(2).to_string());
        let signed = |world: &World, fields: Value| {
            let fields: InstructionFields = serde_json::from_str(&fields.to_string()).unwrap();
            world.sign(Instruction::try_from(&fields).unwrap(), clock::now().saturating_add(60_000))
        };
        let grant = json!({"kind": "mandate-grant", "payer": payer, "creditor": creditor, "reference": "gym",
            "terms": {"asset": "CZK", "scheme": "core", "from": "0"}, "limits": {"each": "40"}});
        let collect = |amount: &str| {
            json!({"kind": "mandate-collect", "payer": payer, "creditor": creditor, "reference": "gym", "payee": creditor,
                "asset": "CZK", "amount": amount, "run": "May", "order": "7"})
        };
        for fields in [grant, collect("35")] {
            doors.world.submit_directly(signed(&doors.world, fields)).await;
            doors.world.step();
        }
        let token = doors.token(Role::Submitter, &creditor, |_| {});
        for (amount, differs) in [("35", Vec::new()), ("36", vec!["amount".to_owned()])] {
            let again = signed(&doors.world, collect(amount));
            let expected = is_known.then(|| differs.clone());
            let (_, problem): (_, Problem) = doors.world.submit(&again).await;
            assert_eq!(problem.refusal.unwrap().differs, expected, "protocol {protocol}");
            let batch = BatchRequest { transactions: vec![hex::encode(encode(&again))] };
            let (_, mut answer): (_, BatchAnswer) = doors.world.post(routes::TRANSACTIONS_BATCH, &batch).await;
            assert_eq!(answer.items.remove(0).problem.unwrap().refusal.unwrap().differs, expected);

            let result = SubmissionsClient::new(doors.grpc.clone()).submit(with(&token, message(&again))).await;
            let differs = expected.unwrap_or_default().join(",");
            let effect = if differs.is_empty() { Effect::AlreadyDone } else { Effect::KeyConflict };
            assert_eq!(summary(&result.unwrap().into_inner()), (effect, differs, true, is_known));
        }
    }
}

#[tokio::test]
async fn no_rejection_calls_a_key_outside_the_window_free() {
    let mut genesis = five_banks();
    genesis.parameters.protocol = 7;
    let doors = Doors::of(genesis, "").await;
    let token = doors.token(Role::Submitter, &account(1).to_string(), |_| {});
    let keyed = |payer, date: KeyDate| {
        let claim = idempotency::Instruction::new(Actor::Account(account(payer)), Some(date), "k".parse().unwrap());
        let instructions = List::try_from(vec![transfer(payer, 2, 1), claim.into()]).unwrap();
        message(&Transaction { instructions, ..doors.world.pay(1, None).content }.sign(&[key(9)]))
    };
    let (old, today) = ("2020-01-01".parse().unwrap(), KeyDate::of(clock::now()));
    let (mut client, mut ledger) = (SubmissionsClient::new(doors.grpc.clone()), LedgerClient::new(doors.grpc.clone()));
    // The credential does not cover the second payer.
    for request in [keyed(1, old), keyed(3, old)] {
        let once = || with(&token, futures::stream::iter([request.clone()]));
        let alone = client.submit(with(&token, request.clone())).await.unwrap().into_inner();
        let streamed = client.submit_stream(once()).await.unwrap().into_inner().message().await.unwrap().unwrap();
        for result in [alone, streamed] {
            assert_eq!(result.effect(), Effect::Unknown);
            assert_eq!(result.outcome.unwrap().error.unwrap().code, "idempotency_key_too_old");
        }
        let outcome = ledger.submit_stream(once()).await.unwrap().into_inner().message().await.unwrap().unwrap();
        assert_eq!(outcome.error.unwrap().code, "idempotency_key_too_old");
    }
    assert_eq!(client.submit(with(&token, keyed(3, today))).await.unwrap_err().code(), Code::PermissionDenied);
}

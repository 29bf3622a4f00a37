use super::*;
use crate::proof_file::PROOF_FILE_BYTES_MAX;
use std::sync::{Arc, Mutex};
use syndic_api_schema::transaction::{Refusal, TransactionStatus};
use syndic_types::signature::SecretKey;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;

/// A node that answers each request with the next text of a script: a status and a body, or `drop` for none.
async fn scripted(script: Vec<(u16, String)>) -> (String, Arc<Mutex<Vec<String>>>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let seen = Arc::new(Mutex::new(Vec::new()));
    let log = Arc::clone(&seen);
    tokio::spawn(async move {
        for (status, body) in script {
            let (mut stream, _) = listener.accept().await.unwrap();
            let mut request = Vec::new();
            let mut chunk = [0; 4096];
            loop {
                let read = stream.read(&mut chunk).await.unwrap();
                request.extend_from_slice(&chunk[..read]);
                let text = String::from_utf8_lossy(&request).to_lowercase();
                let Some(head_end) = text.find("\r\n\r\n") else { continue };
                let length = text.split("content-length: ").nth(1).and_then(|rest| rest.split("\r\n").next());
                let length: usize = length.map_or(0, |length| length.parse().unwrap());
                if request.len() >= head_end + 4 + length || read == 0 {
                    break;
                }
            }
            let head = String::from_utf8_lossy(&request);
            log.lock().unwrap().push(head.split(" HTTP").next().unwrap().to_owned());
            if status == 0 {
                continue;
            }
            let answer =
                format!("HTTP/1.1 {status} X\r\ncontent-length: {}\r\nconnection: close\r\n\r\n{body}", body.len());
            stream.write_all(answer.as_bytes()).await.unwrap();
        }
    });
    (url, seen)
}

fn transaction() -> SignedTransaction {
    let key = SecretKey::from_seed(&[1; 32]);
    let account = crate::test_chain::account("AA", 1);
    let chain = ChainId(syndic_types::hash::Digest::ZERO);
    let instructions = vec![Instruction::AccountClose { account }];
    let content = build(chain, instructions, &[key.public()], [7; 16], Timestamp::new(1_764_046_683_001)).unwrap();
    sign(content, &[&key]).unwrap()
}

fn status(state: TransactionState) -> (u16, String) {
    let status = TransactionStatus {
        events: Default::default(),
        id: transaction().content.id().to_string(),
        state,
        is_safe_to_repeat: true,
        height: None,
        position: None,
        block: None,
        time: None,
        refusal: None,
        postings: Vec::new(),
        content: None,
    };
    (200, serde_json::to_string(&status).unwrap())
}

fn problem(kind: ProblemKind) -> (u16, String) {
    (kind.status(), serde_json::to_string(&Problem::new(kind, "because")).unwrap())
}

const LOST: (u16, String) = (0, String::new());

async fn check(script: Vec<(u16, String)>, expected: &str) {
    let requests = script.len();
    let (url, seen) = scripted(script).await;
    let client = Client::new(&url).unwrap();
    let result = client.submit(&transaction(), Duration::from_millis(1500)).await;
    let found = match result {
        Ok(_) => "applied".to_owned(),
        Err(SubmitError::Refused(_)) => "refused".to_owned(),
        Err(SubmitError::Expired { .. }) => "expired".to_owned(),
        Err(SubmitError::Unknown { .. }) => "unknown".to_owned(),
        Err(SubmitError::RefusedBeforeSending(_)) => "before".to_owned(),
        Err(SubmitError::Unreachable(_)) => "unreachable".to_owned(),
        Err(other) => other.to_string(),
    };
    assert_eq!(found, expected);
    assert_eq!(seen.lock().unwrap().len(), requests);
}

#[tokio::test]
async fn an_outcome_that_the_node_knows_ends_the_wait() {
    check(vec![status(TransactionState::Applied)], "applied").await;
    check(vec![status(TransactionState::Refused)], "refused").await;
    check(vec![status(TransactionState::Expired)], "expired").await;
}

#[tokio::test]
async fn a_lost_answer_is_never_a_refusal() {
    check(vec![LOST, status(TransactionState::Applied)], "applied").await;
    check(vec![LOST, problem(ProblemKind::Duplicate), status(TransactionState::Applied)], "applied").await;
    // The dry run may refuse what an earlier sending has just done.
    check(vec![LOST, problem(ProblemKind::RefusedDryRun), status(TransactionState::Applied)], "applied").await;
    check(vec![LOST, problem(ProblemKind::Expired), status(TransactionState::Expired)], "expired").await;
    // Another node's clock may be behind the one's that has it, its version another.
    for refusal in [ProblemKind::TooFarAhead, ProblemKind::Malformed, ProblemKind::NotAllowed, ProblemKind::NotFound] {
        check(vec![LOST, problem(refusal), status(TransactionState::Applied)], "applied").await;
        let unknown = status(TransactionState::Unknown);
        check(vec![LOST, problem(refusal), unknown.clone(), status(TransactionState::Refused)], "refused").await;
    }
    check(vec![status(TransactionState::Unknown), LOST, status(TransactionState::Refused)], "refused").await;
}

#[tokio::test]
async fn a_key_that_another_transaction_used_ends_the_wait_though_this_one_may_be_queued() {
    for code in [ORDER_REPEATED, "idempotency_key_repeated", "idempotency_key_conflict"] {
        let refusal = Refusal {
            first_payment: None,
            differs: None,
            code: code.to_owned(),
            instruction: 0,
            message: String::new(),
            payment_transaction: Some("another".to_owned()),
        };
        let problem = Problem { refusal: Some(refusal), ..Problem::new(ProblemKind::RefusedDryRun, "because") };
        check(vec![LOST, (422, serde_json::to_string(&problem).unwrap())], "before").await;
    }
}

#[tokio::test]
async fn the_outcome_of_another_transaction_is_no_outcome() {
    let (_, applied) = status(TransactionState::Applied);
    let other = applied.replace(&transaction().content.id().to_string(), &"1".repeat(64));
    check(vec![(200, other), status(TransactionState::Refused)], "refused").await;
}

#[tokio::test]
async fn once_every_node_lacks_the_history_the_wait_ends_with_their_advice() {
    let (_, unknown) = status(TransactionState::Unknown);
    let lacking = || vec![(202, unknown.replacen('{', r#"{"missing_through":"3","hint":"ask an archive","#, 1))];
    let ((first, _), (second, seen)) = (scripted(lacking()).await, scripted(lacking()).await);
    let client = Client::of_nodes(&[first, second]).unwrap();
    let error = client.submit_again(&transaction(), Duration::from_secs(30)).await.unwrap_err();
    assert!(error.to_string().ends_with("is not known: ask an archive"), "{error}");
    assert_eq!(seen.lock().unwrap().len(), 1);
}

#[tokio::test]
async fn a_refusal_before_sending_is_final_only_for_this_request() {
    check(vec![problem(ProblemKind::RefusedDryRun)], "before").await;
    check(vec![problem(ProblemKind::Malformed)], "before").await;
    check(
        vec![problem(ProblemKind::TryLater), problem(ProblemKind::NotReady), status(TransactionState::Applied)],
        "applied",
    )
    .await;
}

#[tokio::test]
async fn after_patience_ends_the_outcome_is_unknown_or_nothing_was_sent() {
    let client = Client::new("http://127.0.0.1:1").unwrap();
    let result = client.submit(&transaction(), Duration::from_millis(200)).await;
    assert!(matches!(result, Err(SubmitError::Unreachable(_))), "{result:?}");
    check(vec![LOST], "unknown").await;
}

#[tokio::test]
async fn every_repetition_sends_the_same_transaction() {
    let (url, seen) = scripted(vec![LOST, LOST, status(TransactionState::Applied)]).await;
    Client::new(&url).unwrap().submit(&transaction(), Duration::from_secs(5)).await.unwrap();
    assert!(seen.lock().unwrap().iter().all(|request| request.starts_with("POST /v1/transactions?wait=")));
}

#[test]
fn a_reference_carries_the_time_until_which_it_is_valid() {
    let time = Timestamp::new(1_764_046_683_001);
    let reference = fresh_reference(time);
    assert_eq!(valid_until_of(&reference), time);
    assert_ne!(reference, fresh_reference(time));
}

#[tokio::test]
async fn while_one_node_is_not_ready_the_next_one_is_read() {
    let (joins, _) = scripted(vec![problem(ProblemKind::NotReady)]).await;
    let (serves, _) = scripted(vec![status(TransactionState::Applied)]).await;
    let client = Client::of_nodes(&[joins, serves.clone()]).unwrap();
    let found = client.transaction(transaction().content.id(), None, Duration::ZERO).await.unwrap();
    assert_eq!((found.state, client.node()), (TransactionState::Applied, serves.as_str()));
}

#[tokio::test]
async fn reads_that_fail_together_all_go_on_to_the_next_node() {
    let (serves, _) = scripted(vec![status(TransactionState::Applied); 8]).await;
    let client = Client::of_nodes(&["http://127.0.0.1:1".to_owned(), serves.clone()]).unwrap();
    let id = transaction().content.id();
    let reads = [(); 8].map(|()| client.transaction(id, None, Duration::ZERO));
    let [a, b, c, d, e, f, g, h] = reads;
    tokio::try_join!(a, b, c, d, e, f, g, h).unwrap();
    assert_eq!(client.node(), serves);
}

#[tokio::test]
async fn a_node_that_takes_a_payment_and_gets_it_into_no_block_is_left() {
    let (cut_off, _) = scripted(vec![status(TransactionState::Unknown); 100]).await;
    let (serves, _) = scripted(vec![status(TransactionState::Applied)]).await;
    Client::of_nodes(&[cut_off, serves]).unwrap().submit(&transaction(), Duration::from_secs(5)).await.unwrap();
}

#[tokio::test]
async fn what_was_sent_before_is_not_refused_by_a_dry_run_or_called_unsent() {
    let (url, _) = scripted(vec![problem(ProblemKind::RefusedDryRun), status(TransactionState::Applied)]).await;
    Client::new(&url).unwrap().submit_again(&transaction(), Duration::from_secs(5)).await.unwrap();
    let result = Client::new("http://127.0.0.1:1").unwrap().submit_again(&transaction(), Duration::ZERO).await;
    assert!(matches!(result, Err(SubmitError::Unknown { .. })), "{result:?}");
}

#[tokio::test]
async fn a_node_that_is_not_believed_gets_no_more_memory_than_a_proof_may_have() {
    let (url, _) = scripted(vec![(200, " ".repeat(PROOF_FILE_BYTES_MAX + 1))]).await;
    let error = Client::new(&url).unwrap().status().await.unwrap_err().to_string();
    assert!(error.contains("the response is too large"), "{error}");
}

#[tokio::test]
async fn the_history_of_another_account_is_an_error() {
    let page = r#"{"account": "CD23-2002", "entries": []}"#.to_owned();
    let (url, _) = scripted(vec![(200, page.clone()), (200, page)]).await;
    let (client, query) = (Client::new(&url).unwrap(), syndic_api_schema::page::BeforeQuery::default());
    client.history("CD23-2002", &query).await.unwrap();
    let error = client.history("AB11-1001", &query).await.unwrap_err().to_string();
    assert!(error.contains("asked about the account"), "{error}");
}

pub(crate) mod world;

use crate::routes::ROUTED;
use crate::routes::events::read_cursor;
use crate::routes::guarded;
use crate::server::connection_limit::Bounds;
use crate::server::extract::{Arguments, BODY_BYTES_MAX, JsonBody, Segment};
use crate::server::guard::Hosts;
use axum::Router;
use axum::body::Body;
use axum::http::{Request, Response, StatusCode};
use serde_json::Value;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};
use syndic_api_schema::page::WaitQuery;
use syndic_api_schema::problem::{PROBLEM_MEDIA_TYPE, Problem, ProblemKind};
use syndic_api_schema::transaction::StatusesRequest;
use syndic_consensus::progress::reached_by_a_third;
use syndic_testkit::assert_timing;
use syndic_types::numbers::{Height, Weight};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tower::ServiceExt;

fn described() -> Value {
    serde_json::from_str(syndic_api_schema::OPENAPI_JSON).unwrap()
}

#[test]
fn the_description_has_every_route_and_no_other() {
    let description = described();
    let paths = description["paths"].as_object().unwrap();
    let found: BTreeSet<(String, String)> = paths
        .iter()
        .flat_map(|(path, methods)| {
            methods.as_object().unwrap().keys().map(move |method| (method.clone(), path.clone()))
        })
        .collect();
    let routed = ROUTED.iter().map(|(method, path, ..)| ((*method).to_owned(), (*path).to_owned())).collect();
    assert_eq!(found, routed);
}

#[test]
fn every_operation_has_an_id_of_its_own_parameters_and_problems() {
    let description = described();
    let mut ids = BTreeSet::new();
    for (path, methods) in description["paths"].as_object().unwrap() {
        for operation in methods.as_object().unwrap().values() {
            let id = operation["operationId"].as_str().unwrap();
            assert!(ids.insert(id.to_owned()), "{id} twice");
            assert!(operation["summary"].is_string(), "{id} has no summary");
            let empty = Vec::new();
            let parameters = operation["parameters"].as_array().unwrap_or(&empty);
            let in_path = parameters.iter().filter(|parameter| parameter["in"] == "path").count();
            assert_eq!(in_path, path.matches('{').count(), "{id}");
            assert!(parameters.iter().all(|parameter| parameter["schema"].is_object()), "{id}");
            let responses = operation["responses"].as_object().unwrap();
            assert!(responses.contains_key("200") && responses.contains_key("503"), "{id}");
            for (status, response) in responses {
                let content = response["content"].as_object().unwrap();
                let is_problem = content.contains_key(PROBLEM_MEDIA_TYPE);
                assert_eq!(is_problem, !status.starts_with('2'), "{id} {status}");
                assert!(content.values().all(|media| media["schema"].is_object()), "{id} {status}");
            }
        }
    }
}

#[test]
fn the_description_has_nothing_that_generators_of_clients_cannot_digest() {
    let mut rest = described();
    // Later kinds of instruction gave these released fields another type, so no single type describes them.
    for name in ["count", "deposit", "keys", "note", "sequence", "step", "terms"] {
        let field = &mut rest["components"]["schemas"]["InstructionFields"]["properties"][name];
        *field = field["anyOf"][0].take();
        assert!(field.is_object(), "{name}");
    }
    // The only map is from strings to strings, so that a new finding needs no new client.
    let values = &mut rest["components"]["schemas"]["Finding"]["properties"]["values"];
    assert_eq!(values["additionalProperties"].take(), serde_json::json!({"type": "string"}));
    let text = rest.to_string();
    for forbidden in ["anyOf", "\"null\"", "int64", "float", "double", "additionalProperties\":{"] {
        assert!(!text.contains(forbidden), "{forbidden} in the description");
    }
    // The only union is that of instructions, by `kind`, which `InstructionFields` includes.
    assert_eq!([text.matches("oneOf").count(), text.matches("allOf").count()], [1, 1]);
    let description = described();
    let schemas = description["components"]["schemas"].as_object().unwrap();
    for (name, schema) in schemas {
        assert!(schema["type"] != "object" || schema["properties"].is_object(), "{name} is free-form");
    }
    for reference in text.split("#/components/schemas/").skip(1) {
        let name = reference.split('"').next().unwrap();
        assert!(schemas.contains_key(name), "{name} is not described");
    }
}

fn toy() -> Router {
    let router: Router = Router::new()
        .route("/things/{thing}", axum::routing::get(async |Segment(thing): Segment| thing))
        .route("/wait", axum::routing::get(async |Arguments(query): Arguments<WaitQuery>| format!("{:?}", query.wait)))
        .route(
            "/ids",
            axum::routing::post(async |JsonBody(request): JsonBody<StatusesRequest>| request.ids.len().to_string()),
        )
        .route("/large", axum::routing::get(async || "x".repeat(64 * 1024 * 1024)))
        .route("/slow", axum::routing::get(async || tokio::time::sleep(Duration::from_secs(60)).await))
        .route("/panics", axum::routing::get(panics));
    guarded(crate::routes::with_fallbacks(router), Hosts::loopback())
}

#[expect(clippy::panic, reason = "this is what is tested")]
async fn panics() -> String {
    panic!("on purpose")
}

async fn ask(request: Request<Body>) -> Response<Body> {
    toy().oneshot(request).await.unwrap()
}

fn request(method: &str, path: &str) -> axum::http::request::Builder {
    Request::builder().method(method).uri(path).header("host", "127.0.0.1:7100")
}

/// Expects a problem of a kind with an HTTP status.
async fn check_problem(request: Request<Body>, kind: ProblemKind, status: u16) {
    let shown = format!("{} {}", request.method(), request.uri());
    let response = ask(request).await;
    assert_eq!(response.status(), StatusCode::from_u16(status).unwrap(), "{shown}");
    assert_eq!(response.headers()["content-type"], PROBLEM_MEDIA_TYPE, "{shown}");
    assert!(!response.headers().keys().any(|name| name.as_str().starts_with("access-control")), "{shown}");
    let bytes = axum::body::to_bytes(response.into_body(), 1 << 20).await.unwrap();
    let problem: Problem = serde_json::from_slice(&bytes).unwrap();
    assert_eq!((problem.code, problem.status), (kind, status), "{shown}");
}

#[tokio::test]
async fn every_error_of_the_routing_itself_is_a_problem() {
    let empty = Body::empty;
    check_problem(request("GET", "/nothing").body(empty()).unwrap(), ProblemKind::NotFound, 404).await;
    check_problem(request("DELETE", "/wait").body(empty()).unwrap(), ProblemKind::Malformed, 405).await;
    check_problem(request("OPTIONS", "/ids").body(empty()).unwrap(), ProblemKind::Malformed, 405).await;
    check_problem(request("GET", "/wait?wait=-1").body(empty()).unwrap(), ProblemKind::Malformed, 400).await;
    check_problem(request("GET", "/wait?other=1").body(empty()).unwrap(), ProblemKind::Malformed, 400).await;
    check_problem(request("GET", "/things/%ff").body(empty()).unwrap(), ProblemKind::Malformed, 400).await;
    check_problem(request("GET", "/panics").body(empty()).unwrap(), ProblemKind::Failed, 500).await;
}

#[tokio::test]
async fn a_body_is_json_of_the_right_shape_and_size_or_refused() {
    let post = |media_type: &str, body: &str| {
        request("POST", "/ids").header("content-type", media_type).body(Body::from(body.to_owned())).unwrap()
    };
    let response = ask(post("application/json; charset=utf-8", r#"{"ids":["a","b"]}"#)).await;
    assert_eq!(response.status(), StatusCode::OK);
    assert_eq!(response.headers()["x-content-type-options"], "nosniff");
    for body in ["", "{", r#"{"ids":[1]}"#, r#"{"ids":[],"other":1}"#, r#"{"ids":[]} x"#, "[]"] {
        check_problem(post("application/json", body), ProblemKind::Malformed, 400).await;
    }
    for media_type in ["text/plain", "application/x-www-form-urlencoded", "application/octet-stream", ""] {
        check_problem(post(media_type, r#"{"ids":[]}"#), ProblemKind::Malformed, 415).await;
    }
    let large = format!(r#"{{"ids":["{}"]}}"#, "x".repeat(BODY_BYTES_MAX));
    check_problem(post("application/json", &large), ProblemKind::Malformed, 413).await;
    let chunks = (0..=BODY_BYTES_MAX / (64 * 1024)).map(|_| Ok::<_, std::io::Error>("x".repeat(64 * 1024)));
    let unannounced = Body::from_stream(futures::stream::iter(chunks));
    let unannounced = request("POST", "/ids").header("content-type", "application/json").body(unannounced).unwrap();
    check_problem(unannounced, ProblemKind::Malformed, 413).await;
}

#[tokio::test]
async fn a_request_for_another_host_or_from_a_web_page_is_refused() {
    let to = |host: &str| Request::builder().uri("/wait").header("host", host).body(Body::empty()).unwrap();
    for host in ["127.0.0.1", "127.0.0.1:7100", "localhost", "LOCALHOST:1", "[::1]:7100", "127.9.9.9"] {
        assert_eq!(ask(to(host)).await.status(), StatusCode::OK, "{host}");
    }
    for host in [
        "evil.example",
        "evil.example:7100",
        "localhost.evil.example",
        "127.0.0.1.evil.example",
        "10.0.0.1",
        "evil@127.0.0.1",
        "127.0.0.1@evil.example",
        "0.0.0.0",
        "[::2]",
    ] {
        check_problem(to(host), ProblemKind::NotAllowed, 403).await;
    }
    check_problem(to(""), ProblemKind::NotAllowed, 403).await;
    let without = Request::builder().uri("/wait").body(Body::empty()).unwrap();
    check_problem(without, ProblemKind::Malformed, 400).await;
    let twice = request("GET", "/wait").header("host", "evil.example").body(Body::empty()).unwrap();
    check_problem(twice, ProblemKind::Malformed, 400).await;
    let elsewhere = request("GET", "http://evil.example/wait").body(Body::empty()).unwrap();
    check_problem(elsewhere, ProblemKind::NotAllowed, 403).await;
    let page = request("POST", "/ids").header("origin", "http://127.0.0.1:7100");
    let page = page.header("content-type", "application/json").body(Body::from(r#"{"ids":[]}"#)).unwrap();
    check_problem(page, ProblemKind::NotAllowed, 403).await;
}

#[test]
fn the_bound_address_is_a_host_too() {
    let hosts = Hosts::bound_to("10.1.2.3:7100".parse().unwrap());
    assert!(hosts.allows("10.1.2.3:7100") && hosts.allows("localhost") && !hosts.allows("10.1.2.4"));
}

#[test]
fn a_cursor_is_a_height_and_a_position_and_events_go_on_after_it() {
    assert_eq!(read_cursor("1207:0").unwrap(), (1207, 1));
    for text in ["", "7", ":", "7:", ":1", "07:1", "7:-1", "7:4294967295", "7:1:2", "18446744073709551616:0"] {
        assert!(read_cursor(text).is_err(), "{text}");
    }
}

#[test]
fn a_height_counts_as_reached_when_more_than_a_third_of_the_weight_says_so() {
    let check = |said: &[(u64, u64)], expected: u64| {
        let said = said.iter().map(|(height, weight)| (Height::new(*height), Weight::new(*weight))).collect();
        assert_eq!(reached_by_a_third(said, Weight::new(400)), Height::new(expected));
    };
    check(&[], 0);
    check(&[(9, 133)], 0);
    check(&[(9, 134)], 9);
    check(&[(u64::MAX, 100), (7, 100), (8, 100)], 8);
    check(&[(u64::MAX, 66), (u64::MAX - 1, 67), (7, 100), (8, 100)], 8);
    check(&[(u64::MAX, 0), (3, 100), (4, 100)], 3);
}

/// What the deadlines of connections are in these tests.
const DEADLINE: Duration = Duration::from_millis(1500);

/// A server of the toy routes with few seats; gives its address and what stops it.
async fn served(connections: usize) -> (std::net::SocketAddr, tokio::sync::watch::Sender<bool>) {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let (stop, stopping) = tokio::sync::watch::channel(false);
    let bounds = Bounds { connections, head_deadline: DEADLINE, write_stall: DEADLINE };
    let outcome = async |axum::Extension(connection): axum::Extension<crate::server::connection_limit::Connection>| {
        if connection.waits() && connection.waits() {
            std::future::pending::<()>().await;
        }
        "no further seat"
    };
    let router = toy().route("/outcome", axum::routing::get(outcome));
    let further = Some(Arc::new(tokio::sync::Semaphore::new(3)));
    let service = crate::listener::Service { router, prefix: String::new(), tls: None, is_grpc: false, further };
    tokio::spawn(service.serve(listener, stopping, bounds, Arc::default()));
    (address, stop)
}

/// Sends one request on a connection of its own and gives the status line.
async fn status_line(address: std::net::SocketAddr) -> String {
    let mut stream = TcpStream::connect(address).await.unwrap();
    let request = b"GET /wait HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n";
    // A refused connection may be closed before the request is written.
    let _ = stream.write_all(request).await;
    let mut answer = Vec::new();
    let _ = stream.read_to_end(&mut answer).await;
    String::from_utf8_lossy(&answer).lines().next().unwrap_or_default().to_owned()
}

#[tokio::test]
async fn connections_that_never_ask_keep_nobody_out() {
    let (address, _stop) = served(4).await;
    let mut silent = Vec::new();
    for _ in 0..20 {
        let mut stream = TcpStream::connect(address).await.unwrap();
        stream.write_all(b"G").await.unwrap();
        silent.push(stream);
    }
    let start = Instant::now();
    for _ in 0..5 {
        assert_eq!(status_line(address).await, "HTTP/1.1 200 OK");
    }
    assert_timing!(start.elapsed() < Duration::from_secs(1), "{:?}", start.elapsed());
}

/// Connections that each sent the same bytes, which the server has seen.
async fn connections(address: std::net::SocketAddr, count: usize, bytes: &[u8]) -> Vec<TcpStream> {
    let mut streams = Vec::new();
    for _ in 0..count {
        let mut stream = TcpStream::connect(address).await.unwrap();
        stream.write_all(bytes).await.unwrap();
        streams.push(stream);
    }
    tokio::time::sleep(Duration::from_millis(100)).await;
    streams
}

#[tokio::test]
async fn connections_that_asked_once_or_began_a_body_keep_nobody_out() {
    let (address, _stop) = served(4).await;
    let asked = b"GET /wait HTTP/1.1\r\nhost: localhost\r\n\r\n";
    let began =
        b"POST /ids HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\ncontent-length: 9\r\n\r\n{";
    for bytes in [&asked[..], began] {
        let held = connections(address, 4, bytes).await;
        let start = Instant::now();
        for _ in 0..5 {
            assert_eq!(status_line(address).await, "HTTP/1.1 200 OK");
        }
        assert_timing!(start.elapsed() < Duration::from_secs(1), "{:?}", start.elapsed());
        drop(held);
    }
}

#[tokio::test]
async fn a_connection_without_a_seat_is_told_so() {
    let (address, _stop) = served(2).await;
    // Both wait for the node, which is no reason to lose a seat.
    let busy = connections(address, 2, b"GET /slow HTTP/1.1\r\nhost: localhost\r\n\r\n").await;
    let mut stream = TcpStream::connect(address).await.unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await.unwrap();
    assert!(answer.starts_with("HTTP/1.1 503 ") && answer.contains("try-later"), "{answer}");
    drop(busy);
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert_eq!(status_line(address).await, "HTTP/1.1 200 OK");
}

#[tokio::test]
async fn connections_that_wait_for_outcomes_have_seats_of_their_own() {
    let (address, _stop) = served(1).await;
    let mut waiting = Vec::new();
    let ask = async |path: &str| {
        let (mut stream, mut answer) = (TcpStream::connect(address).await.unwrap(), String::new());
        let request = format!("GET {path} HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n");
        stream.write_all(request.as_bytes()).await.unwrap();
        stream.read_to_string(&mut answer).await.unwrap();
        answer
    };
    for _ in 0..3 {
        waiting.extend(connections(address, 1, b"GET /outcome HTTP/1.1\r\nhost: localhost\r\n\r\n").await);
        assert!(ask("/wait").await.starts_with("HTTP/1.1 200 OK"));
    }
    assert!(ask("/outcome").await.ends_with("no further seat"));
}

#[tokio::test]
async fn a_server_that_stops_takes_no_more_connections() {
    let (address, stop) = served(2).await;
    assert_eq!(status_line(address).await, "HTTP/1.1 200 OK");
    stop.send(true).unwrap();
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert!(TcpStream::connect(address).await.is_err());
}

/// How long a connection stays open on which this was sent, and how much comes back.
async fn time_open(address: std::net::SocketAddr, sent: &[u8], reads: bool) -> (Duration, usize) {
    let mut stream = TcpStream::connect(address).await.unwrap();
    let start = Instant::now();
    stream.write_all(sent).await.unwrap();
    if !reads {
        tokio::time::sleep(3 * DEADLINE).await;
    }
    let mut answer = Vec::new();
    // A connection may end with a reset.
    let _ = stream.read_to_end(&mut answer).await;
    (start.elapsed(), answer.len())
}

#[tokio::test]
async fn a_connection_ends_that_is_idle_or_does_not_read_or_does_not_finish_its_head() {
    let (address, _stop) = served(8).await;
    let whole = b"GET /wait HTTP/1.1\r\nhost: localhost\r\n\r\n";
    let (half, idle, deaf) = tokio::join!(
        time_open(address, b"GET /wait HTTP/1.1\r\nhost:", true),
        time_open(address, whole, true),
        time_open(address, b"GET /large HTTP/1.1\r\nhost: localhost\r\n\r\n", false),
    );
    for (name, (open, _)) in [("half a head", half), ("idle", idle)] {
        assert!(open >= DEADLINE / 2, "{name}: {open:?}");
        assert_timing!(open < 3 * DEADLINE, "{name}: {open:?}");
    }
    assert!(idle.1 > 0, "the whole request was answered");
    assert!(deaf.1 < 64 * 1024 * 1024, "the answer that nobody read was cut off, {} bytes came", deaf.1);
}

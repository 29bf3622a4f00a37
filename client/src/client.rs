//! One or several nodes' HTTP API, asked one request at a time.
//!
//! - reading asks the next node when one can't be reached, can't answer yet or is stale, and asks again when an answer is lost;
//! - what was sent and not answered is told apart from what never left: [`ClientError::Unreachable`] means that
//!   nothing was sent, [`ClientError::Interrupted`] that nobody knows.

mod address;
mod approvals;
mod bundles;
mod consortium;
mod coverage;
pub(crate) mod deadline;
mod deposits;
mod directory;
mod following;
mod gateway;
#[cfg(test)]
mod growth_tests;
mod lists;
mod options;
mod outcomes;
mod pages;
mod payment_checks;
mod reading;
mod reviews;
mod set_aside;
#[cfg(test)]
pub(crate) mod test_server;
mod transport;

pub(crate) use address::base;
pub use coverage::{Coverage, CoverageRecorder};
pub use following::FollowError;
pub use options::{ClientOptions, OptionsError};
pub use pages::{Page, Pages};

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;
use syndic_api_schema::account::{Account, AccountPage, AccountsQuery, HistoryPage};
use syndic_api_schema::asset::Asset;
use syndic_api_schema::audit::{Audit, AuditResult};
use syndic_api_schema::block::{BlockDetail, BlockPage};
use syndic_api_schema::genesis_file::GenesisFile;
use syndic_api_schema::number::Whole;
use syndic_api_schema::order::{OrdersAnswer, OrdersRequest, PaidOrderPage};
use syndic_api_schema::page::BeforeQuery;
use syndic_api_schema::prepare::{PrepareAnswer, PrepareRequest};
use syndic_api_schema::problem::Problem;
use syndic_api_schema::proof::ProofDocument;
use syndic_api_schema::record::Record;
use syndic_api_schema::routes::{self, escape, path};
use syndic_api_schema::status::Status;
use syndic_api_schema::transaction::{BatchAnswer, StatusesAnswer, TransactionState, TransactionStatus};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec;
use syndic_types::genesis::ChainId;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::transaction::{SignedTransaction, TransactionId};
use tokio::sync::OnceCell;

/// How long a connection may take.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// The reason of a request that got no answer in that time.
const TIMED_OUT: &str = "timed out";

/// One or several nodes of one chain.
#[derive(Debug)]
pub struct Client {
    http: reqwest::Client,
    nodes: Vec<String>,
    credentials: address::Credentials,
    options: ClientOptions,
    /// The height that reads wait for; 0 for none.
    min_height: AtomicU64,
    current: AtomicUsize,
    chain: OnceCell<ChainId>,
    /// The decimals of the assets that tasks have used.
    pub(crate) decimals: Mutex<BTreeMap<AssetCode, u8>>,
}

/// The answer to a submission.
pub(crate) struct Submitted {
    pub(crate) status: TransactionStatus,
    /// Set if the node will never know the outcome, because it lacks history.
    pub(crate) hint: Option<String>,
}

/// The field of that answer which its status cannot hold.
#[derive(serde::Deserialize)]
struct Advice {
    hint: Option<String>,
}

/// Why there is no answer, or none that helps.
#[derive(Debug, thiserror::Error)]
pub enum ClientError {
    /// The address is none.
    #[error("invalid node address {url:?}: expected a URL such as http://127.0.0.1:7100")]
    Address {
        /// As given.
        url: String,
    },
    /// No connection could be made; nothing was sent.
    #[error("the node {url} can't be reached: {reason}")]
    Unreachable {
        /// The node.
        url: String,
        /// Why.
        reason: String,
    },
    /// The request was sent, but no whole answer came; what became of it is not known, and repeating is safe.
    #[error("the node {url} did not answer: {reason}")]
    Interrupted {
        /// The node.
        url: String,
        /// Why.
        reason: String,
    },
    /// The node answered with an error.
    #[error("{}", .0.detail)]
    Problem(Box<Problem>),
    /// The answer is not what was expected: another program, or another version.
    #[error("invalid response from {url}: {reason}")]
    Answer {
        /// The node.
        url: String,
        /// Why.
        reason: String,
    },
}

impl ClientError {
    /// The problem that the node answered with.
    pub fn problem(&self) -> Option<&Problem> {
        match self {
            Self::Problem(problem) => Some(problem),
            _ => None,
        }
    }
}

/// What a request carries.
#[derive(Clone)]
enum Body {
    Nothing,
    Json(Vec<u8>),
    Bytes(Vec<u8>),
}

impl Client {
    /// A client of one node.
    ///
    /// # Errors
    /// A text that is no address.
    pub fn new(url: &str) -> Result<Self, ClientError> {
        Self::of_nodes(&[url.to_owned()])
    }

    /// A client of several nodes of one chain: the first is asked, and the next when it can't be reached.
    ///
    /// # Errors
    /// A text that is no address, or no text at all.
    pub fn of_nodes(urls: &[String]) -> Result<Self, ClientError> {
        Self::with_options(urls, ClientOptions::default()).map_err(|error| match error {
            OptionsError::Client(error) => error,
            other => ClientError::Answer { url: String::new(), reason: other.to_string() },
        })
    }

    /// The same with credentials, or with other CA certificates than the system's.
    ///
    /// # Errors
    /// A text that is no address, or a certificate that can't be used.
    pub fn with_options(urls: &[String], options: ClientOptions) -> Result<Self, OptionsError> {
        crate::tls::install_provider();
        let nodes = urls.iter().map(|url| base(url)).collect::<Result<Vec<_>, _>>()?;
        let first = nodes.first().ok_or_else(|| ClientError::Address { url: String::new() })?;
        // Release 0.2.0 sends no user agent, which is how a node recognises that release's requests for a statement.
        let agent = concat!("syndic-client/", env!("CARGO_PKG_VERSION"));
        // It also sends `Accept: */*`, for which a node leaves out the sealed lines that it opens.
        let accept = [(reqwest::header::ACCEPT, reqwest::header::HeaderValue::from_static("application/json, */*"))];
        let mut http = reqwest::Client::builder().user_agent(agent).connect_timeout(CONNECT_TIMEOUT).no_proxy();
        http = http.default_headers(accept.into_iter().collect());
        if !nodes.iter().any(|node| node.starts_with("https://")) {
            // The system may have no CA certificates, and reading them takes time.
            http = http.tls_certs_only([]);
        }
        let http = options
            .http(http)?
            .build()
            .map_err(|error| ClientError::Answer { url: first.clone(), reason: chain_of(&error) })?;
        let (credentials, (min_height, current, chain)) = (address::Credentials::of(urls), Default::default());
        Ok(Self { http, nodes, credentials, options, min_height, current, chain, decimals: Mutex::default() })
    }

    /// From now on, a node answers a read only once it has executed this height, such as that of the client's own payment.
    pub fn require_height(&self, height: u64) {
        self.min_height.fetch_max(height, Ordering::Relaxed);
    }

    /// What the answers so far said about missing history, a filtering scope, and their age.
    pub fn coverage(&self) -> Coverage {
        self.options.coverage.get()
    }

    /// The address of the node that is asked next.
    pub fn node(&self) -> &str {
        self.node_at(self.current.load(Ordering::Relaxed))
    }

    /// The address of the node whose turn has this number: after the last one comes the first again.
    pub fn node_at(&self, turn: usize) -> &str {
        self.nodes.get(turn.checked_rem(self.nodes.len()).unwrap_or_default()).map_or("", String::as_str)
    }

    /// The addresses of all nodes.
    pub fn nodes(&self) -> &[String] {
        &self.nodes
    }

    /// Asks another node from now on, if there are several.
    pub fn use_next_node(&self) {
        self.current.fetch_add(1, Ordering::Relaxed);
    }

    /// The chain id, asked once.
    ///
    /// # Errors
    /// No answer, or one without a chain id.
    pub async fn chain(&self) -> Result<ChainId, ClientError> {
        let ask = || async {
            let status = self.status().await?;
            let digest = status.chain.parse();
            digest.map(ChainId).map_err(|_| self.unreadable("the chain id is not a valid digest"))
        };
        self.chain.get_or_try_init(ask).await.copied()
    }

    /// The state of the node.
    ///
    /// # Errors
    /// No answer.
    pub async fn status(&self) -> Result<Status, ClientError> {
        self.get(routes::STATUS).await
    }

    /// Hands in one transaction and waits at most `wait` for its outcome. Sent once: see
    /// [`Self::submit`](crate::submission) for what repeats until it knows.
    ///
    /// # Errors
    /// No answer, or a problem.
    pub async fn send(&self, signed: &SignedTransaction, wait: Duration) -> Result<TransactionStatus, ClientError> {
        Ok(self.send_once(signed, wait).await?.status)
    }

    pub(crate) async fn send_once(&self, signed: &SignedTransaction, wait: Duration) -> Result<Submitted, ClientError> {
        let url = format!("{}?wait={}", routes::TRANSACTIONS, wait.as_millis());
        let body = Body::Bytes(codec::encode(signed));
        let answer = self.ask(self.node(), "POST", &url, body, wait).await?;
        let status: TransactionStatus = answer.parse()?;
        self.check_subject("transaction", &signed.content.id().to_string(), &status.id)?;
        let hint = if status.state == TransactionState::Unknown { answer.parse::<Advice>()?.hint } else { None };
        Ok(Submitted { status, hint })
    }

    /// Hands in many transactions, at most [`syndic_api_schema::transaction::BATCH_SUBMIT_MAX`], once. Does not wait for
    /// their outcomes.
    ///
    /// # Errors
    /// No answer, or a problem with all of them.
    pub async fn send_batch(&self, transactions: &[Vec<u8>]) -> Result<BatchAnswer, ClientError> {
        self.send_batch_to(self.node(), transactions).await
    }

    /// The same, to a node of the list by its address.
    ///
    /// # Errors
    /// No answer, or a problem with all of them.
    pub async fn send_batch_to(&self, node: &str, transactions: &[Vec<u8>]) -> Result<BatchAnswer, ClientError> {
        let mut body = Vec::new();
        for transaction in transactions {
            // A transaction has at most 64 KiB.
            let length = u32::try_from(transaction.len()).unwrap_or(u32::MAX);
            body.extend_from_slice(&length.to_le_bytes());
            body.extend_from_slice(transaction);
        }
        self.ask(node, "POST", routes::TRANSACTIONS_BATCH, Body::Bytes(body), Duration::ZERO).await?.parse()
    }

    /// What became of a transaction; waits at most `wait` for it. With its `valid_until` every node can tell `expired`
    /// from `unknown`, without it only the one that it was handed to.
    ///
    /// # Errors
    /// No answer.
    pub async fn transaction(
        &self,
        id: TransactionId,
        valid_until: Option<Timestamp>,
        wait: Duration,
    ) -> Result<TransactionStatus, ClientError> {
        let route = path(routes::TRANSACTION, &id.to_string());
        let valid_until = valid_until.map(|until| format!("&valid_until={}", until.get())).unwrap_or_default();
        let url = format!("{route}?wait={}{valid_until}", wait.as_millis());
        let status: TransactionStatus = self.read(&url, Body::Nothing, wait).await?.parse()?;
        self.check_subject("transaction", &id.to_string(), &status.id)?;
        Ok(status)
    }

    /// What became of many transactions, at most 1000; waits at most `wait` until all are known.
    ///
    /// # Errors
    /// No answer.
    pub async fn transactions(&self, ids: Vec<String>, wait: Duration) -> Result<StatusesAnswer, ClientError> {
        self.transactions_of(self.node(), ids, wait).await
    }

    /// The bytes to sign for some instructions.
    ///
    /// # Errors
    /// No answer, or instructions that are none.
    pub async fn prepare(&self, request: &PrepareRequest) -> Result<PrepareAnswer, ClientError> {
        self.read(routes::TRANSACTIONS_PREPARE, json(request), Duration::ZERO).await?.parse()
    }

    /// A page of accounts.
    ///
    /// # Errors
    /// No answer.
    pub async fn accounts(&self, query: &AccountsQuery) -> Result<AccountPage, ClientError> {
        let limit = query.limit.map(|limit| limit.to_string());
        let pairs = [
            ("institution", query.institution.as_deref()),
            ("label", query.label.as_deref()),
            ("after", query.after.as_deref()),
            ("limit", limit.as_deref()),
        ];
        self.get(&with_query(routes::ACCOUNTS, &pairs)).await
    }

    /// One account.
    ///
    /// # Errors
    /// No answer, or no such account.
    pub async fn account(&self, account: &str) -> Result<Account, ClientError> {
        let answer: Account = self.get(&path(routes::ACCOUNT, account)).await?;
        self.check_account(account, &answer.account)?;
        Ok(answer)
    }

    /// A page of what touched an account, newest first.
    ///
    /// # Errors
    /// No answer, or no such account.
    pub async fn history(&self, account: &str, query: &BeforeQuery) -> Result<HistoryPage, ClientError> {
        let page: HistoryPage = self.get(&with_before(&path(routes::ACCOUNT_HISTORY, account), query)).await?;
        self.check_account(account, &page.account)?;
        Ok(page)
    }

    /// One asset.
    ///
    /// # Errors
    /// No answer, or no such asset.
    pub async fn asset(&self, asset: &str) -> Result<Asset, ClientError> {
        let answer: Asset = self.get(&path(routes::ASSET, asset)).await?;
        if let Ok(asked) = asset.parse::<AssetCode>() {
            self.check_subject("asset", &asked.to_string(), &answer.asset)?;
        }
        Ok(answer)
    }

    /// A page of blocks, newest first.
    ///
    /// # Errors
    /// No answer.
    pub async fn blocks(&self, query: &BeforeQuery) -> Result<BlockPage, ClientError> {
        self.get(&with_before(routes::BLOCKS, query)).await
    }

    /// One block by height, or `latest`.
    ///
    /// # Errors
    /// No answer, or no such block.
    pub async fn block(&self, height: &str) -> Result<BlockDetail, ClientError> {
        self.get(&path(routes::BLOCK, height)).await
    }

    /// One block, with its transactions from a place on.
    ///
    /// # Errors
    /// No answer, or no such block.
    pub async fn block_from(&self, height: &str, from: Option<u32>) -> Result<BlockDetail, ClientError> {
        let from = from.map(|from| from.to_string());
        self.get(&with_query(&path(routes::BLOCK, height), &[("from", from.as_deref()), ("limit", Some("1000"))])).await
    }

    /// A proof of what an account holds, for whoever trusts the validators of an epoch: those of the genesis, if none is named.
    ///
    /// # Errors
    /// No answer, or nothing attested yet.
    pub async fn prove_balance(
        &self,
        account: &str,
        asset: &str,
        since: Option<Epoch>,
    ) -> Result<ProofDocument, ClientError> {
        let since = since.map(|epoch| epoch.to_string());
        let pairs = [("account", Some(account)), ("asset", Some(asset)), ("since", since.as_deref())];
        self.get(&with_query(routes::PROOF_BALANCE, &pairs)).await
    }

    /// The same of a transaction's receipt.
    ///
    /// # Errors
    /// No answer, no such receipt, or its block is not attested yet.
    pub async fn prove_receipt(&self, transaction: &str, since: Option<Epoch>) -> Result<ProofDocument, ClientError> {
        let since = since.map(|epoch| epoch.to_string());
        let pairs = [("transaction", Some(transaction)), ("since", since.as_deref())];
        self.get(&with_query(routes::PROOF_RECEIPT, &pairs)).await
    }

    /// The whole state, added up; with the history of a long chain this may take hours. The node gives up when this is dropped.
    ///
    /// # Errors
    /// No answer.
    pub async fn audit(&self, with_history: bool) -> Result<Audit, ClientError> {
        Ok(self.audit_since(with_history, None).await?.audit)
    }

    /// The same with a checkpoint for the next audit. With that of an earlier one, only the later blocks are audited.
    ///
    /// # Errors
    /// No answer, or the node lacks the checkpoint's block.
    pub async fn audit_since(&self, with_history: bool, since: Option<&str>) -> Result<AuditResult, ClientError> {
        let url = with_query(routes::AUDIT, &[("history", with_history.then_some("true")), ("since", since)]);
        self.read(&url, Body::Nothing, Duration::from_secs(7 * 24 * 60 * 60)).await?.parse()
    }

    /// Whether orders were paid, at most 1000.
    ///
    /// # Errors
    /// No answer.
    pub async fn orders(&self, request: &OrdersRequest) -> Result<OrdersAnswer, ClientError> {
        self.read(routes::ORDERS_QUERY, json(request), Duration::ZERO).await?.parse()
    }

    /// A page of the orders that an account paid, newest first.
    ///
    /// # Errors
    /// No answer, or no such account.
    pub async fn paid_orders(&self, account: &str, query: &BeforeQuery) -> Result<PaidOrderPage, ClientError> {
        self.get(&with_before(&path(routes::ACCOUNT_ORDERS, account), query)).await
    }

    /// A notarised document.
    ///
    /// # Errors
    /// No answer, or no such document of this author.
    pub async fn record(&self, author: &str, document: &str) -> Result<Record, ClientError> {
        let pairs = [("author", Some(author)), ("document", Some(document))];
        self.get(&with_query(routes::RECORDS, &pairs)).await
    }

    /// The genesis file.
    ///
    /// # Errors
    /// No answer.
    pub async fn genesis(&self) -> Result<GenesisFile, ClientError> {
        self.get(routes::GENESIS).await
    }

    /// The answer of any route, with the query parameters of its query type.
    ///
    /// # Errors
    /// No answer, or the node's problem.
    pub async fn fetch<T: DeserializeOwned>(
        &self,
        route: &str,
        query: &impl serde::Serialize,
    ) -> Result<T, ClientError> {
        let query = serde_json::json!(query);
        let text = |value: &serde_json::Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let texts: Vec<_> = query.as_object().into_iter().flatten().map(|(name, value)| (name, text(value))).collect();
        let pairs: Vec<_> = texts.iter().map(|(name, text)| (name.as_str(), Some(text.as_str()))).collect();
        self.get(&with_query(route, &pairs)).await
    }

    /// The answer of any route that takes its question as a JSON body and changes nothing.
    ///
    /// # Errors
    /// No answer, or the node's problem.
    pub async fn query<T: DeserializeOwned>(&self, route: &str, request: &impl Serialize) -> Result<T, ClientError> {
        self.read(route, json(request), Duration::ZERO).await?.parse()
    }

    async fn get<T: DeserializeOwned>(&self, url: &str) -> Result<T, ClientError> {
        self.read(url, Body::Nothing, Duration::ZERO).await?.parse()
    }

    /// Fails if an answer is about something else than its request.
    pub(crate) fn check_subject<T: PartialEq + std::fmt::Debug + ?Sized>(
        &self,
        subject: &str,
        asked: &T,
        answered: &T,
    ) -> Result<(), ClientError> {
        if asked == answered {
            return Ok(());
        }
        Err(self.unreadable(&format!("asked about the {subject} {asked:?}, but the answer is about {answered:?}")))
    }

    /// Fails if an answer is about another account than the requested one. An alias cannot be compared.
    fn check_account(&self, asked: &str, answered: &str) -> Result<(), ClientError> {
        asked.parse::<AccountId>().map_or(Ok(()), |id| self.check_subject("account", id.to_string().as_str(), answered))
    }

    pub(crate) fn unreadable(&self, reason: &str) -> ClientError {
        ClientError::Answer { url: self.node().to_owned(), reason: reason.to_owned() }
    }
}

pub(crate) fn timed_out(node: &str) -> ClientError {
    ClientError::Interrupted { url: node.to_owned(), reason: TIMED_OUT.to_owned() }
}

/// The innermost causes say what happened, the outer ones only that something did.
pub(crate) fn chain_of(error: &dyn std::error::Error) -> String {
    let mut innermost = error;
    while let Some(source) = innermost.source() {
        innermost = source;
    }
    innermost.to_string()
}

fn json<T: Serialize>(value: &T) -> Body {
    Body::Json(serde_json::to_vec(value).unwrap_or_default())
}

fn with_before(route: &str, query: &BeforeQuery) -> String {
    let limit = query.limit.map(|limit| Whole(u64::from(limit)).to_string());
    with_query(route, &[("before", query.before.as_deref()), ("limit", limit.as_deref())])
}

/// A route with the parameters that have a value.
pub(crate) fn with_query(route: &str, pairs: &[(&str, Option<&str>)]) -> String {
    let given = pairs.iter().filter_map(|(name, value)| Some(format!("{name}={}", escape((*value)?))));
    let query: Vec<String> = given.collect();
    if query.is_empty() { route.to_owned() } else { format!("{route}?{}", query.join("&")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_escapes_its_values_and_leaves_out_what_is_missing() {
        assert_eq!(with_query("/v1/x", &[("a", None)]), "/v1/x");
        assert_eq!(with_query("/v1/x", &[("a", Some("1&2")), ("b", None), ("c", Some("d"))]), "/v1/x?a=1%262&c=d");
    }

    #[tokio::test]
    async fn a_node_that_is_not_there_is_unreachable() {
        let client = Client::of_nodes(&["http://127.0.0.1:1".to_owned(), "http://127.0.0.1:2".to_owned()]).unwrap();
        assert!(matches!(client.status().await, Err(ClientError::Unreachable { .. })));
        assert_eq!(client.node(), "http://127.0.0.1:2");
    }
}

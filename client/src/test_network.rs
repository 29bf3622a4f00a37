//! A fixture for an application's tests: a `syndic-node dev` process that ends when the fixture is dropped.
//!
//! `docs/integrate/test-network.md` describes the network and its control routes.

#[doc(hidden)]
pub mod first_payment;

use crate::client::Client;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use std::ffi::OsStr;
use std::fmt::Display;
use std::io::{BufRead, BufReader, Read};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use syndic_api_schema::problem::Problem;
use syndic_types::account::AccountId;
use syndic_types::hash::parse_hex;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::SecretKey;

/// The environment variable that names the program, if it is not `syndic-node` on the `PATH`.
const PROGRAM: &str = "SYNDIC_DEV_PROGRAM";
/// The longest ready line, in bytes.
const LINE_BYTES_MAX: u64 = 64 * 1024;

/// Why the test network did not start, or did not carry out a request.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum TestNetworkError {
    /// The program cannot be run, or ended before it was ready.
    #[error("cannot start `{program} dev`: {reason}; it needs release 0.3.0 or newer, on the PATH or in {PROGRAM}")]
    Start {
        /// The program.
        program: String,
        /// The cause.
        reason: String,
    },
    /// The network has no account or institution of this name.
    #[error("the test network has no account or institution {0:?}")]
    Unknown(String),
    /// A control route refused the request.
    #[error("{}", .0.detail)]
    Refused(Box<Problem>),
    /// An answer or a key file is missing or malformed.
    #[error("no usable answer from the test network: {0}")]
    Answer(String),
}

fn unusable(reason: impl Display) -> TestNetworkError {
    TestNetworkError::Answer(reason.to_string())
}

/// A funded account and its key.
#[non_exhaustive]
pub struct TestAccount {
    /// The account.
    pub account: AccountId,
    /// Its key.
    pub key: SecretKey,
    /// The same key as a file for `syndic --key`.
    pub key_file: PathBuf,
}

/// Stops the process when it is dropped. SIGTERM lets it remove its temporary directory.
#[derive(Debug)]
struct Process(Child);

impl Drop for Process {
    fn drop(&mut self) {
        if kill_process(Pid::from_child(&self.0), Signal::TERM).is_ok() {
            let _ = self.0.wait();
        }
    }
}

/// A running test network.
#[derive(Debug)]
pub struct TestNetwork {
    client: Client,
    /// Without the retries of `client`, which could advance the clock twice.
    http: reqwest::Client,
    description: Value,
    _process: Process,
}

impl TestNetwork {
    /// Starts a network on a free port, and blocks until it is ready.
    ///
    /// # Errors
    /// The program is missing or does not start.
    pub fn start() -> Result<Self, TestNetworkError> {
        Self::start_with(std::env::var_os(PROGRAM).unwrap_or_else(|| "syndic-node".into()), &[])
    }

    /// The same with a given program and further arguments, such as `["--protocol", "3"]`.
    ///
    /// # Errors
    /// The program is missing or does not start.
    pub fn start_with(program: impl AsRef<OsStr>, arguments: &[&str]) -> Result<Self, TestNetworkError> {
        let program = program.as_ref();
        let failed =
            |reason: String| TestNetworkError::Start { program: program.to_string_lossy().into_owned(), reason };
        let mut command = Command::new(program);
        command.args(["dev", "--port", "0"]).args(arguments).stdin(Stdio::null()).stdout(Stdio::piped());
        let mut process = Process(command.spawn().map_err(|error| failed(error.to_string()))?);
        let mut line = String::new();
        if let Some(output) = process.0.stdout.take() {
            BufReader::new(output.take(LINE_BYTES_MAX)).read_line(&mut line).map_err(unusable)?;
        }
        if line.is_empty() {
            return Err(failed("it ended before it was ready, and its standard error has the cause".to_owned()));
        }
        let description: Value = serde_json::from_str(&line).map_err(unusable)?;
        // This also installs the TLS provider that `reqwest` requires.
        let client = Client::new(text(&description, "url")?).map_err(unusable)?;
        let http = reqwest::Client::builder().no_proxy().tls_certs_only([]).build().map_err(unusable)?;
        Ok(Self { client, http, description, _process: process })
    }

    /// A client of the network. [`Client::node`] is its URL.
    pub const fn client(&self) -> &Client {
        &self.client
    }

    /// The JSON object that the network printed when it was ready.
    pub const fn description(&self) -> &Value {
        &self.description
    }

    /// One of the accounts `alice`, `bob`, `carol` and `shop`.
    ///
    /// # Errors
    /// There is no such account.
    pub fn account(&self, name: &str) -> Result<TestAccount, TestNetworkError> {
        account_of(self.member("accounts", name)?)
    }

    /// The operator key of one of the institutions `AB`, `CD`, `EF` and `GH`.
    ///
    /// # Errors
    /// There is no such institution.
    pub fn operator(&self, code: &str) -> Result<SecretKey, TestNetworkError> {
        read_key(text(self.member("institutions", code)?, "key_file")?)
    }

    fn member(&self, list: &str, name: &str) -> Result<&Value, TestNetworkError> {
        let found = self.description.get(list).and_then(|members| members.get(name));
        found.ok_or_else(|| TestNetworkError::Unknown(name.to_owned()))
    }

    /// Opens a new funded account, so that tests can share one network.
    ///
    /// # Errors
    /// Blocks are paused, or the network does not answer.
    pub async fn new_account(&self) -> Result<TestAccount, TestNetworkError> {
        account_of(&self.control("/dev/accounts", &json!({})).await?)
    }

    /// Moves the network's clock forward, waits for the work that becomes due, and returns the new time.
    ///
    /// # Errors
    /// The clock would be more than 100 years ahead, or the network does not answer.
    pub async fn advance(&self, by: Duration) -> Result<Timestamp, TestNetworkError> {
        let milliseconds = u64::try_from(by.as_millis()).unwrap_or(u64::MAX);
        let clock = self.control("/dev/clock/advance", &json!({ "milliseconds": milliseconds })).await?;
        text(&clock, "now")?.parse::<u64>().map(Timestamp::new).map_err(unusable)
    }

    /// Makes the network handle the next `times` submissions, but break the connection instead of answering.
    ///
    /// # Errors
    /// `times` is 0, or the network does not answer.
    pub async fn lose_answers(&self, times: u32) -> Result<(), TestNetworkError> {
        self.control("/dev/faults", &json!({ "kind": "lose_answer", "times": times })).await.map(drop)
    }

    /// Posts to any control route, such as `/dev/blocks/pause`.
    ///
    /// # Errors
    /// The route refuses the request, or the network does not answer.
    pub async fn control(&self, route: &str, body: &Value) -> Result<Value, TestNetworkError> {
        let request = self.http.post(format!("{}{route}", self.client.node())).json(body);
        let response = request.send().await.map_err(unusable)?;
        if response.status().is_success() {
            return response.json::<Value>().await.map_err(unusable);
        }
        Err(TestNetworkError::Refused(response.json::<Box<Problem>>().await.map_err(unusable)?))
    }
}

fn text<'a>(object: &'a Value, name: &str) -> Result<&'a str, TestNetworkError> {
    object.get(name).and_then(Value::as_str).ok_or_else(|| unusable(format!("the field `{name}` is missing")))
}

fn account_of(entry: &Value) -> Result<TestAccount, TestNetworkError> {
    let (account, key_file) = (text(entry, "account")?.parse::<AccountId>(), text(entry, "key_file")?);
    Ok(TestAccount { account: account.map_err(unusable)?, key: read_key(key_file)?, key_file: key_file.into() })
}

fn read_key(path: &str) -> Result<SecretKey, TestNetworkError> {
    let content = std::fs::read_to_string(path).map_err(|error| unusable(format!("{path}: {error}")))?;
    let seed = content.lines().find_map(|line| parse_hex::<32>(line.strip_prefix("secret: ")?));
    seed.map(|seed| SecretKey::from_seed(&seed)).ok_or_else(|| unusable(format!("{path}: not an unprotected key file")))
}

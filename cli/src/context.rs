//! What every command is given: which nodes, and how to answer.

use crate::connection::Connection;
use crate::terminal::output;
use clap::Args;
use serde::Serialize;
use std::io;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use syndic_back_office::failure::{Failure, OLD_NODE_HINT};
use syndic_back_office::review;
use syndic_client::api::review::{Finding, FindingSeverity};
use syndic_client::client::Client;
use syndic_client::time_text::ChainTime;

/// The node that a command asks unless it is told another.
pub(crate) const DEFAULT_NODE: &str = "http://127.0.0.1:7100";

/// Options of every command.
#[derive(Debug, Clone, Args)]
pub(crate) struct GlobalArguments {
    /// Node URL; if several are given, the next one is tried when a node is unreachable
    #[arg(
        long,
        global = true,
        env = "SYNDIC_NODE",
        hide_env_values = true,
        value_name = "URL",
        value_delimiter = ',',
        default_value = DEFAULT_NODE,
        display_order = 100
    )]
    pub(crate) node: Vec<String>,

    /// Print the result as one JSON object
    #[arg(long, global = true, display_order = 101)]
    pub(crate) json: bool,

    /// The nodes' `chain_time` setting, while the chain's time is ahead of real time
    #[arg(long, global = true, env = "SYNDIC_CHAIN_TIME", value_name = "CHAIN@REAL", hide = true)]
    pub(crate) chain_time: Option<ChainTime>,

    #[command(flatten)]
    pub(crate) connection: Connection,

    /// The IBANs on the command line. The command itself gets their accounts.
    #[arg(skip)]
    pub(crate) ibans: Vec<String>,

    /// The command's `--key-date`.
    #[arg(skip)]
    pub(crate) key_date: Option<syndic_types::dated_keys::KeyDate>,

    /// Why an answer could not be written.
    #[arg(skip)]
    lost: Arc<OnceLock<String>>,

    /// Set once the limits of the answers were told.
    #[arg(skip)]
    coverage_told: Arc<OnceLock<()>>,

    /// The warnings that the next answer of `--json` lists.
    #[arg(skip)]
    warnings: Arc<Mutex<Vec<String>>>,

    /// The findings that were shown, which the next answer of `--json` lists.
    #[arg(skip)]
    findings: Arc<Mutex<Vec<Finding>>>,

    /// Whether answers are progress, for standard error.
    #[arg(skip)]
    is_quiet: bool,
}

impl GlobalArguments {
    /// A client of the nodes.
    pub(crate) fn client(&self) -> Result<Client, Failure> {
        self.connection.client(&self.node)
    }

    /// For the steps of a command that gives one answer at its end.
    pub(crate) fn quiet(&self) -> Self {
        Self { is_quiet: true, ..self.clone() }
    }

    /// Prints a warning now, and adds it to the answer of `--json` as `warnings`.
    pub(crate) fn warn(&self, warning: String) {
        output::note(format_args!("warning: {warning}"));
        self.warnings.lock().unwrap_or_else(PoisonError::into_inner).push(warning);
    }

    /// Prints a finding of a review, once, and adds it to the answer of `--json` as `findings`.
    pub(crate) fn show_finding(&self, finding: &Finding) {
        let mut shown = self.findings.lock().unwrap_or_else(PoisonError::into_inner);
        if shown.iter().any(|other| other.message == finding.message) {
            return;
        }
        shown.push(finding.clone());
        match finding.severity {
            FindingSeverity::Note => output::note(format_args!("note:  {}", review::text(finding))),
            _ => self.warn(review::text(finding)),
        }
    }

    /// Adds findings that the command has put into its own words to the answer of `--json`.
    pub(crate) fn list_findings(&self, findings: impl IntoIterator<Item = Finding>) {
        self.findings.lock().unwrap_or_else(PoisonError::into_inner).extend(findings);
    }

    /// Answers: the object with `--json`, else the text, and then whether it is filtered or stale. Says whether somebody
    /// still reads.
    pub(crate) fn answer<T: Serialize>(&self, object: &T, text: impl FnOnce() -> String) -> bool {
        self.answer_marked(object, text, self.connection.coverage.get().is_stale)
    }

    /// The same for a file format, which allows no further field.
    pub(crate) fn answer_document<T: Serialize>(&self, object: &T, text: impl FnOnce() -> String) -> bool {
        self.answer_marked(object, text, false)
    }

    fn answer_marked<T: Serialize>(&self, object: &T, text: impl FnOnce() -> String, is_stale: bool) -> bool {
        let is_read = self.print(object, text, is_stale).unwrap_or_else(|error| {
            let _ = self.lost.set(error.to_string());
            false
        });
        let notes = syndic_back_office::coverage::notes(&self.connection.coverage.get());
        if !notes.is_empty() && self.coverage_told.set(()).is_ok() {
            notes.into_iter().for_each(output::note);
        }
        is_read
    }

    /// Answers what was done. It has happened: the exit status says so, whether or not this can be written, lest
    /// somebody does it again.
    pub(crate) fn answer_done<T: Serialize>(&self, object: &T, text: impl FnOnce() -> String) {
        if let Err(error) = self.print(object, text, false) {
            output::note(format_args!(
                "error: the operation was carried out, but its result cannot be written: {error}"
            ));
        }
    }

    /// Fails if an answer got lost that was all that the command was for.
    pub(crate) fn check_answered(&self) -> Result<(), Failure> {
        match self.lost.get() {
            None => Ok(()),
            Some(error) => Err(Failure::usage(format!("cannot write the output: {error}"))),
        }
    }

    fn print<T: Serialize>(&self, object: &T, text: impl FnOnce() -> String, is_stale: bool) -> io::Result<bool> {
        let is_json = self.json && !self.is_quiet;
        self.print_text(if is_json { serde_json::to_string(object).unwrap_or_default() } else { text() }, is_stale)
    }

    /// Not generic, so that it is compiled once and not for each command.
    fn print_text(&self, mut answer: String, is_stale: bool) -> io::Result<bool> {
        if self.is_quiet {
            output::note(answer);
            return Ok(true);
        }
        let warnings = std::mem::take(&mut *self.warnings.lock().unwrap_or_else(PoisonError::into_inner));
        if self.json && !warnings.is_empty() {
            answer = with_field(answer, "warnings", &warnings.into());
        }
        let findings = std::mem::take(&mut *self.findings.lock().unwrap_or_else(PoisonError::into_inner));
        if self.json && !findings.is_empty() {
            answer = with_field(answer, "findings", &serde_json::json!(findings));
        }
        if self.json && is_stale {
            answer = with_field(answer, "is_stale", &true.into());
        }
        output::print(&format!("{}\n", answer.trim_end()))
    }
}

/// Appends a field to the text of a JSON object.
fn with_field(json: String, name: &str, value: &serde_json::Value) -> String {
    match json.strip_suffix('}') {
        Some(fields) => format!("{fields}{}\"{name}\":{value}}}", if fields == "{" { "" } else { "," }),
        None => json,
    }
}

/// What links to the web pages begin with: what was given, the node's public URL, or the node's own address.
pub(crate) async fn pages_url(client: &Client, given: Option<&str>) -> String {
    let url = match given {
        Some(given) => Some(given.to_owned()),
        None => client.status().await.ok().and_then(|status| status.public_url),
    };
    url.as_deref().unwrap_or_else(|| client.node()).trim_end_matches('/').to_owned()
}

/// Whether the rules of protocol 4 are in force.
pub(crate) async fn has_protocol_4(client: &Client) -> Result<bool, Failure> {
    Ok(client.status().await?.protocol.in_force >= 4)
}

/// Stops a command that needs protocol 5 before it is in force. Nodes of earlier releases would only call it malformed.
pub(crate) async fn require_protocol_5(client: &Client, what: &str) -> Result<(), Failure> {
    let protocol = client.status().await?.protocol;
    if protocol.in_force >= 5 {
        return Ok(());
    }
    let failure =
        Failure::usage(format!("{what} needs protocol 5, which is not in force on this network; nothing was sent"))
            .code("protocol_not_active");
    Err(if protocol.known < 5 { failure.hint(OLD_NODE_HINT) } else { failure })
}

/// Takes an amount on the command line; what it means is known when the decimals of its asset are.
pub(crate) fn amount_text(text: &str) -> Result<String, String> {
    if text.starts_with('-') {
        return Err(
            "an amount cannot be negative; to move money the other way, swap the payer and the payee".to_owned()
        );
    }
    Ok(text.to_owned())
}

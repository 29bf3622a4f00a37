//! What a command that did not do its work says: `error:`, `hint:`, and an exit status that programs act upon.

use serde::Serialize;
use std::fmt;
use syndic_client::api::problem::{Problem, ProblemKind};
use syndic_client::api::refusal::ORDER_REPEATED;
use syndic_client::api::review::Finding;
use syndic_client::client::ClientError;
use syndic_client::profile::ProfileError;
use syndic_client::routing::RouteError;
use syndic_client::submission::SubmitError;
use syndic_client::tasks::pull::PullError;

/// What to know before giving a paid order another id.
pub const NEW_ID_HINT: &str = "using a new order id would make a second payment";

/// What to do about a node that lacks a route or a protocol version.
pub const OLD_NODE_HINT: &str = "the node is too old for this command; upgrade it, or choose another with --node";

/// The name of the refusal that a signature is missing.
const UNAUTHORISED: &str = "unauthorised";

/// The exit status.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    /// No failure: the transaction was written to a file, and the command ends there.
    Deferred = 0,
    /// Refused by the ledger. Final.
    Refused = 1,
    /// Wrong usage, or refused before anything was sent.
    Usage = 2,
    /// No node could be reached; nothing was sent.
    Unreachable = 3,
    /// The outcome is not known; repeating is safe.
    Unknown = 4,
    /// Expired without being executed. Final.
    Expired = 5,
    /// The date of a dated key is outside the window, so the outcome of an earlier attempt is unknown. Repeating does not help.
    OutsideWindow = 6,
}

/// Why a command did not do its work.
#[derive(Debug, Clone)]
pub struct Failure {
    /// The exit status.
    pub exit: Exit,
    /// What was wrong, and where.
    pub error: String,
    /// What to do.
    pub hint: Option<String>,
    /// The name of the reason, for programs: a refusal's, or a problem's.
    pub code: Option<String>,
    /// The transaction that paid an order before.
    pub payment_transaction: Option<String>,
    /// For a used order key: whether it was used for this very payment.
    pub already_done: Option<bool>,
    /// The findings of the review that stopped the command.
    pub findings: Box<[Finding]>,
    /// What is left to say.
    pub unsaid: Unsaid,
}

/// What is left to say of a failure, besides the exit status.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unsaid {
    Everything,
    /// The words for people: the answer's object holds the rest, and there is never a second one.
    Words,
    /// The object for programs.
    Object,
    Nothing,
}

/// A failure for programs: alone, or as a part of an answer.
#[derive(Debug, Serialize)]
pub struct Report<'a> {
    error: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    hint: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    payment_transaction: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    already_done: Option<bool>,
    #[serde(skip_serializing_if = "<[Finding]>::is_empty")]
    findings: &'a [Finding],
    exit_status: u8,
}

impl Failure {
    pub fn new(exit: Exit, error: impl fmt::Display) -> Self {
        Self {
            exit,
            error: error.to_string(),
            hint: None,
            code: None,
            payment_transaction: None,
            already_done: None,
            findings: Box::default(),
            unsaid: Unsaid::Everything,
        }
    }

    /// Wrong usage.
    pub fn usage(error: impl fmt::Display) -> Self {
        Self::new(Exit::Usage, error)
    }

    /// The refusal of a dated key that is outside the window.
    pub fn outside_window(code: &str, message: impl fmt::Display) -> Self {
        let hint = "this command executed nothing, but an earlier one may have. `syndic history ACCOUNT` lists an account's \
                    transactions, and `syndic tx ID` shows the key of each";
        Self::new(Exit::OutsideWindow, message).hint(hint).code(code)
    }

    /// Everything was printed already.
    pub fn reported(exit: Exit) -> Self {
        Self { unsaid: Unsaid::Nothing, ..Self::new(exit, "") }
    }

    /// The same, of which an answer said the object already.
    pub fn answered(mut self) -> Self {
        self.unsaid = Unsaid::Words;
        self
    }

    /// The same, saying what to do.
    pub fn hint(mut self, hint: impl fmt::Display) -> Self {
        self.hint = Some(hint.to_string());
        self
    }

    /// The same, said already to people.
    pub fn said(mut self) -> Self {
        self.unsaid = Unsaid::Object;
        self
    }

    /// The same, with the name of its reason.
    pub fn code(mut self, code: impl Into<String>) -> Self {
        self.code = Some(code.into());
        self
    }

    /// Whether the node's dry run refused the transaction for one of these reasons, so that nothing was queued.
    pub fn is_unsent_for(&self, codes: &[&str]) -> bool {
        self.exit == Exit::Usage && self.code.as_deref().is_some_and(|code| codes.contains(&code))
    }

    /// Whether this is the name of its reason.
    pub fn has_code(&self, code: &str) -> bool {
        self.code.as_deref() == Some(code)
    }

    /// The same, with a hint if this is its reason.
    pub fn hint_for(self, code: &str, hint: impl fmt::Display) -> Self {
        if self.has_code(code) { self.hint(hint) } else { self }
    }

    /// It as an object.
    pub fn object(&self) -> Report<'_> {
        Report {
            error: &self.error,
            hint: self.hint.as_deref(),
            code: self.code.as_deref(),
            payment_transaction: self.payment_transaction.as_deref(),
            already_done: self.already_done,
            findings: &self.findings,
            exit_status: self.exit as u8,
        }
    }
}

/// What helps against a refusal, whichever command met it.
fn remedy(code: &str) -> Option<&'static str> {
    Some(match code {
        "account_has_agreements" => {
            "`syndic agreement list ACCOUNT` and `syndic contract list ACCOUNT` list them; end them first"
        }
        "agreement_not_only_payee" => "each party and payee runs `syndic agreement cancel`",
        "attester_not_trusted" => "`syndic asset show ASSET` lists the institutions whose customer checks count",
        "bad_keys" => "P-256 and SM2 keys need protocol 4 (see `syndic status`), and cannot be node or vote keys",
        "capture_deferred" => "wait for the end of the pause; nodes then make the capture",
        "claim_units_not_free" => "end the reservation, or ask the issuer to lift the freeze; nodes then pay the claim",
        "consent_suspended" => {
            "the account's holder confirms it with `syndic mandate resume`, `syndic standing-order resume` or `syndic fx quote`"
        }
        "delivery_expired" | "delivery_unusable" => {
            "`syndic voucher terms` and `syndic asset holder` show the expiry and the limits"
        }
        "distribution_delay_malformed" => "choose a --payment-delay that is shorter than the interval of the dates",
        "distribution_over_limit" => "raise --max-per-date or, for the last date, --max-last-date",
        "foreign_bank_code" => {
            "check the number. If the bank code is yours, propose `syndic proposal create --assign-bank-code CODE=INSTITUTION`"
        }
        "hold_asset_not_paused" => "run the command without --after-pause",
        "institution_not_removed" => "members remove an institution with `syndic proposal create --remove CODE`",
        "key_expired" => "the account's own keys grant it again with `syndic restricted-key grant`",
        "no_claim" => "`syndic distribution claims ACCOUNT` lists what is unpaid",
        "principal_due" => "`syndic distribution claim` pays the principal and burns the units",
        "quote_is_firm" => "wait until the quote expires or is used up",
        _ => return None,
    })
}

/// Whether a node has no such route. It then names the path where it otherwise names an account or a transaction.
fn is_unknown_path(problem: &Problem) -> bool {
    problem.code == ProblemKind::NotFound && problem.instance.as_ref().is_some_and(|path| path.starts_with("/v1/"))
}

impl From<ClientError> for Failure {
    fn from(error: ClientError) -> Self {
        let text = error.to_string();
        match error {
            ClientError::Address { .. } => Self::usage(text),
            ClientError::Unreachable { reason, .. } if reason.contains("invalid peer certificate") => {
                Self::new(Exit::Unreachable, text).hint(
                    "pass the certificate of the node's CA with --ca FILE, and use a host name that the node's certificate lists",
                )
            }
            ClientError::Unreachable { .. } => Self::new(Exit::Unreachable, text)
                .hint("check that the node is running, or choose another node with --node or SYNDIC_NODE"),
            ClientError::Interrupted { reason, .. } if reason.contains("invalid HTTP version") => {
                Self::new(Exit::Unreachable, text).hint("if this port uses TLS, begin the URL with https://")
            }
            // Asking changes nothing, so nothing is unknown: there is just no answer.
            ClientError::Interrupted { .. } => {
                Self::new(Exit::Unreachable, text).hint("it is safe to run the command again")
            }
            ClientError::Answer { .. } => Self::new(Exit::Unreachable, text)
                .hint("check the URL: the server may not be a Syndic node, or may run an incompatible version"),
            ClientError::Problem(problem) if is_unknown_path(&problem) => Self::usage(text).hint(OLD_NODE_HINT).code(problem.code.code()),
            ClientError::Problem(problem) => {
                let exit = match problem.code {
                    ProblemKind::TryLater | ProblemKind::NotReady | ProblemKind::Failed => Exit::Unknown,
                    ProblemKind::Expired => Exit::Expired,
                    _ => Exit::Usage,
                };
                Self { hint: problem.hint.clone(), ..Self::new(exit, text) }.code(problem.code.code())
            }
        }
    }
}

impl From<SubmitError> for Failure {
    fn from(error: SubmitError) -> Self {
        let text = error.to_string();
        match error {
            SubmitError::Build(_) | SubmitError::Sign(_) => Self::usage(text),
            SubmitError::Unreachable(error) => Self { error: text, ..Self::from(error) },
            SubmitError::RefusedBeforeSending(ref problem) if error.is_key_outside_window() => {
                Self::outside_window(problem.refusal.as_ref().map_or("", |refusal| &refusal.code), text)
            }
            SubmitError::Refused(ref status) if error.is_key_outside_window() => {
                Self::outside_window(status.refusal.as_ref().map_or("", |refusal| &refusal.code), text)
            }
            SubmitError::RefusedBeforeSending(problem) => {
                let refusal = problem.refusal.as_ref();
                let code = refusal.map_or(problem.code.code(), |refusal| refusal.code.as_str());
                let hint = match code {
                    ORDER_REPEATED => Some(NEW_ID_HINT.to_owned()),
                    UNAUTHORISED => Some("pass --key FILE once for each key that must sign".to_owned()),
                    _ => remedy(code).map(str::to_owned).or_else(|| problem.hint.clone()),
                };
                let payment_transaction = refusal.and_then(|refusal| refusal.payment_transaction.clone());
                // That an order was paid is final, and nothing about the command is wrong.
                let exit = if code == ORDER_REPEATED { Exit::Refused } else { Exit::Usage };
                Self { hint, payment_transaction, ..Self::new(exit, format!("{text}; nothing was sent")) }.code(code)
            }
            SubmitError::Refused(status) => {
                let failure = Self::new(Exit::Refused, text)
                    .hint("the refusal is final: this transaction id cannot be used again");
                let Some(refusal) = status.refusal else { return failure };
                let is_repeated = refusal.code == ORDER_REPEATED;
                let failure = if is_repeated { failure.hint(NEW_ID_HINT) } else { failure };
                Self { payment_transaction: refusal.payment_transaction, ..failure.code(refusal.code) }
            }
            SubmitError::Expired { id } => {
                Self::new(Exit::Expired, format!("transaction {id} expired and was not executed")).hint(
                    "the transaction was not executed and never will be; you can run the command again. If it expires \
                 again, check this machine's clock and the warnings of `syndic status`",
                )
            }
            SubmitError::Unknown { .. } => Self::new(Exit::Unknown, text),
        }
    }
}

/// Reads an argument that is one of the ledger's values.
pub fn parse<T: std::str::FromStr<Err: std::fmt::Display>>(name: &str, text: &str) -> Result<T, Failure> {
    text.parse().map_err(|reason| Failure::new(Exit::Usage, format!("{name} {text:?}: {reason}")))
}

impl From<RouteError> for Failure {
    fn from(error: RouteError) -> Self {
        match error {
            RouteError::Client(error) => error.into(),
            other => Self::usage(format!("{other}; nothing was sent")),
        }
    }
}

impl From<ProfileError> for Failure {
    fn from(error: ProfileError) -> Self {
        match error {
            ProfileError::Unknown(_) => Self::usage(error).hint("`syndic profile list` lists the profiles"),
            other => Self::usage(other),
        }
    }
}

impl From<syndic_rules::source::Error> for Failure {
    fn from(error: syndic_rules::source::Error) -> Self {
        use syndic_rules::source::Error;
        let text = error.to_string();
        match error {
            Error::Refused(problem) => ClientError::Problem(problem).into(),
            Error::NoAnswer(cause) => match cause.downcast::<ClientError>() {
                Ok(cause) => (*cause).into(),
                Err(_) => Self::new(Exit::Unreachable, text),
            },
            Error::Invalid(_) => Self::new(Exit::Unreachable, text).hint("try another node"),
            Error::MissingHistory => Self::new(Exit::Unreachable, text).hint("use a node with the full history"),
            Error::NotPrivate => Self::usage(text).hint("name a node of the bank with --node"),
            Error::HiddenCollection(_) => Self::usage(text).hint("use a credential for the whole bank"),
        }
    }
}

impl From<PullError> for Failure {
    fn from(error: PullError) -> Self {
        match error {
            PullError::Route(error) => error.into(),
            PullError::Submit(error) => error.into(),
        }
    }
}

/// The failure of an option that the network does not have yet.
pub fn needs_protocol_4(option: &str) -> Failure {
    Failure::usage(format!("{option} needs protocol 4, which is not in force on this network; nothing was sent"))
        .hint(format!("run the command without {option}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::transaction::Refusal;

    #[test]
    fn only_a_missing_route_means_an_old_node() {
        let hint = |instance: &str| {
            Failure::from(ClientError::Problem(Box::new(
                Problem::new(ProblemKind::NotFound, "").with_instance(instance),
            )))
            .hint
        };
        assert_eq!(hint("/v1/fee-tariffs").as_deref(), Some(OLD_NODE_HINT));
        for instance in ["/wallet/v1/status", "AB11-1001"] {
            assert_ne!(hint(instance).as_deref(), Some(OLD_NODE_HINT));
        }
    }

    #[test]
    fn a_refusal_says_what_helps_and_never_to_pay_a_paid_order_anew() {
        let check = |code: &str, exit: Exit, hint: &str| {
            let (code, message) = (code.to_owned(), String::new());
            let refusal = Refusal {
                code,
                instruction: 0,
                message,
                payment_transaction: Some("t".to_owned()),
                first_payment: None,
                differs: None,
            };
            let problem = Problem::new(ProblemKind::RefusedDryRun, "no").with_hint("correct it, and sign it anew");
            let problem = Problem { refusal: Some(refusal), ..problem };
            let failure = Failure::from(SubmitError::RefusedBeforeSending(Box::new(problem)));
            assert_eq!(failure.exit, exit);
            assert!(failure.hint.as_ref().is_some_and(|found| found.contains(hint)), "{failure:?}");
        };
        check(ORDER_REPEATED, Exit::Refused, "would make a second payment");
        check(UNAUTHORISED, Exit::Usage, "each key that must sign");
        check("foreign_bank_code", Exit::Usage, "--assign-bank-code");
        check("amount_zero", Exit::Usage, "correct it");
    }
}

//! A node's judgement of its own health: one list of conditions, which every client displays.

use syndic_api_schema_derive::json;

/// The route of [`HealthReport`].
pub const HEALTH: &str = "/v1/health";

/// The health of a node.
#[json]
#[non_exhaustive]
pub struct HealthReport {
    /// The worst verdict of the conditions.
    pub verdict: HealthVerdict,
    /// Everything that the node has judged. A condition that does not apply to this node is absent.
    pub conditions: Vec<HealthCondition>,
}

/// The verdict on a condition, from best to worst.
#[json]
#[derive(Copy, PartialOrd, Ord)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum HealthVerdict {
    /// It was checked, and needs nothing.
    Ok,
    /// It needs attention, but stops nothing yet.
    Warning,
    /// It could not be checked.
    Unknown,
    /// Something does not work.
    Failed,
}

/// One aspect of a node's health.
#[json]
#[non_exhaustive]
pub struct HealthCondition {
    /// A stable name, such as `seat` or `link`. Later releases add names.
    pub name: String,
    /// The institution, machine or listener, if the node has this condition for several.
    pub subject: Option<String>,
    /// The verdict.
    pub verdict: HealthVerdict,
    /// What the node found.
    pub cause: String,
    /// What the operator should do; absent if the verdict is `ok`.
    pub next_step: Option<String>,
}

impl HealthReport {
    /// The report on some conditions.
    pub fn of(conditions: Vec<HealthCondition>) -> Self {
        Self { verdict: conditions.iter().map(|each| each.verdict).max().unwrap_or(HealthVerdict::Unknown), conditions }
    }
}

impl HealthVerdict {
    /// The name, as in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ok => "ok",
            Self::Warning => "warning",
            Self::Unknown => "unknown",
            Self::Failed => "failed",
        }
    }

    /// The name for a terminal, where a failure stands out.
    pub const fn label(self) -> &'static str {
        if matches!(self, Self::Failed) { "FAILED" } else { self.name() }
    }
}

impl HealthCondition {
    /// A condition that needs nothing.
    pub fn ok(name: &str, cause: impl Into<String>) -> Self {
        Self::new(name, HealthVerdict::Ok, cause, "")
    }

    /// A condition with any verdict. One that is `ok` has no next step.
    pub fn new(name: &str, verdict: HealthVerdict, cause: impl Into<String>, next_step: &str) -> Self {
        let next_step = (verdict != HealthVerdict::Ok).then(|| next_step.to_owned());
        Self { name: name.to_owned(), subject: None, verdict, cause: cause.into(), next_step }
    }

    /// The same condition for one subject.
    #[must_use]
    pub fn about(self, subject: impl ToString) -> Self {
        Self { subject: Some(subject.to_string()), ..self }
    }
}

//! The two ways in which a step of the gateway fails.

use std::fmt::Display;

/// Why a step failed. The text is for the operator, and has no customer's name in it.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Fault {
    /// It may work later, and may even have worked. The engine repeats the step.
    #[error("{0}")]
    Unavailable(String),
    /// Continuing could lose or double a payment. The engine stops until an operator restarts it.
    #[error("{0}")]
    Stopped(String),
}

impl Fault {
    /// A fault after which the step is repeated.
    pub fn unavailable(report: impl Display) -> Self {
        Self::Unavailable(report.to_string())
    }

    /// A fault that stops the gateway.
    pub fn stopped(report: impl Display) -> Self {
        Self::Stopped(report.to_string())
    }
}

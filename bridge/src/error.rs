//! The one error of the bridge: a message for the operator.

use syndic_client::client::ClientError;

#[derive(Debug, thiserror::Error)]
#[error("{message}")]
pub(crate) struct Error {
    message: String,
    remedy: Remedy,
}

/// What a sink does after an error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Remedy {
    Retry,
    /// Only a change of the configuration helps.
    Stop,
    /// Nothing has failed: another bridge is delivering.
    StandBy,
}

impl Error {
    pub(crate) fn new(message: impl Into<String>) -> Self {
        Self { message: message.into(), remedy: Remedy::Retry }
    }

    pub(crate) fn permanent(message: impl Into<String>) -> Self {
        Self { message: message.into(), remedy: Remedy::Stop }
    }

    pub(crate) fn superseded() -> Self {
        Self { message: "another bridge is delivering".into(), remedy: Remedy::StandBy }
    }

    pub(crate) const fn remedy(&self) -> Remedy {
        self.remedy
    }
}

impl From<ClientError> for Error {
    fn from(error: ClientError) -> Self {
        Self::new(error.to_string())
    }
}

impl From<syndic_postgres::Error> for Error {
    fn from(error: syndic_postgres::Error) -> Self {
        Self::new(error.to_string())
    }
}

pub(crate) trait Context<T> {
    /// Puts what was being done in front of an error and its causes. The result's remedy is [`Remedy::Retry`].
    fn context(self, doing: impl std::fmt::Display) -> Result<T, Error>;
}

impl<T, E: std::error::Error> Context<T> for Result<T, E> {
    fn context(self, doing: impl std::fmt::Display) -> Result<T, Error> {
        self.map_err(|error| Error::new(syndic_postgres::with_causes(doing, &error)))
    }
}

//! The one error of the bridge: a message for the operator.

use syndic_client::client::ClientError;

#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct Error(String);

impl Error {
    pub(crate) fn new(message: impl Into<String>) -> Self {
        Self(message.into())
    }
}

impl From<ClientError> for Error {
    fn from(error: ClientError) -> Self {
        Self(error.to_string())
    }
}

pub(crate) trait Context<T> {
    /// Puts what was being done in front of an error and its causes.
    fn context(self, doing: impl std::fmt::Display) -> Result<T, Error>;
}

impl<T, E: std::error::Error> Context<T> for Result<T, E> {
    fn context(self, doing: impl std::fmt::Display) -> Result<T, Error> {
        self.map_err(|error| {
            let causes = std::iter::successors(error.source(), |cause| cause.source()).map(ToString::to_string);
            // Some errors repeat their cause in their own message.
            Error(causes.fold(format!("{doing}: {error}"), |text, cause| {
                if text.contains(&cause) { text } else { format!("{text}: {cause}") }
            }))
        })
    }
}

//! Errors for the operator.

use std::fmt::Display;
use std::path::Path;

/// Why a server cannot be used. It never contains a password.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct Error(String);

impl Error {
    pub(crate) fn new(message: impl Into<String>) -> Self {
        Self(message.into())
    }
}

/// An operation, followed by its error and that error's causes.
pub fn with_causes(doing: impl Display, error: &dyn std::error::Error) -> String {
    let causes = std::iter::successors(error.source(), |cause| cause.source()).map(ToString::to_string);
    // Some errors repeat their cause in their own message.
    causes.fold(
        format!("{doing}: {error}"),
        |text, cause| if text.contains(&cause) { text } else { format!("{text}: {cause}") },
    )
}

pub(crate) trait Context<T> {
    fn context(self, doing: impl Display) -> Result<T, Error>;
}

impl<T, E: std::error::Error> Context<T> for Result<T, E> {
    fn context(self, doing: impl Display) -> Result<T, Error> {
        self.map_err(|error| Error(with_causes(doing, &error)))
    }
}

pub(crate) fn read_text(path: &Path) -> Result<String, Error> {
    let text = std::fs::read_to_string(path).context(format_args!("cannot read {}", path.display()))?;
    Ok(text.trim_start_matches('\u{feff}').trim().to_owned())
}

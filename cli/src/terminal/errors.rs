//! Printing a failure: `error:` and `hint:` for people, or one object for programs.

use crate::terminal::output;
use std::process::ExitCode;
use syndic_back_office::failure::{Failure, Unsaid};

/// Prints a failure, and gives the exit status.
pub(crate) fn report(failure: &Failure, is_json: bool) -> ExitCode {
    if matches!(failure.unsaid, Unsaid::Everything | Unsaid::Words) {
        output::note(format_args!("error: {}", failure.error));
        if let Some(hint) = &failure.hint {
            output::note(format_args!("hint:  {hint}"));
        }
    }
    if is_json && matches!(failure.unsaid, Unsaid::Everything | Unsaid::Object) {
        // If nobody reads the output, the exit status still reports the failure.
        let _ = output::print(&format!("{}\n", serde_json::to_string(&failure.object()).unwrap_or_default()));
    }
    ExitCode::from(failure.exit as u8)
}

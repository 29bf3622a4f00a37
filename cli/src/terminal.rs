//! What a command prints: output, tables, progress, errors and exit statuses.

pub(crate) mod arguments;
pub(crate) mod failure;
pub(crate) mod output;
pub(crate) mod progress;
pub(crate) mod showing;

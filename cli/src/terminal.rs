//! A command's input and output: the files that it reads, tables, progress, errors and exit statuses.

pub(crate) mod arguments;
pub(crate) mod display_names;
pub(crate) mod errors;
pub(crate) mod export;
pub(crate) mod output;
pub(crate) mod progress;
pub(crate) mod showing;

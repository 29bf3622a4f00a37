//! `syndic`: the command line of operators, back offices and members. One command a file, in `commands`.
//!
//! - what happened is one line a person can read on standard output, or one object of JSON with `--json`;
//! - notes, progress and errors go to standard error;
//! - the exit status says what became of it: see [`failure::Exit`].

mod account_aliases;
mod commands;
mod connection;
mod context;
mod options;
mod signing;
mod submission;
mod terminal;
mod terms;

pub mod decoders;
#[doc(hidden)]
pub mod testnet;

use account_aliases::Unusable;
use clap::{CommandFactory, FromArgMatches};
use commands::CommandLine;
use std::pin::Pin;
use std::process::ExitCode;
use syndic_back_office::{failure, feedback};
use terminal::errors::report;
use terminal::{arguments, progress};

/// Does what the command line says.
pub fn run() -> ExitCode {
    feedback::install(&progress::StandardError);
    let typed: Vec<_> = std::env::args_os().collect();
    let parsed = account_aliases::parse(CommandLine::command, &typed).and_then(|matches| {
        let mut line = CommandLine::from_arg_matches(&matches).map_err(Unusable::Syntax)?;
        line.global.connection.note_typed(&matches);
        line.global.ibans = account_aliases::ibans_in(&matches);
        line.global.key_date = submission::retrying::key_date_in(&matches);
        Ok(line)
    });
    let line = match parsed {
        Ok(line) => line,
        Err(Unusable::Syntax(error)) => return arguments::refuse(&commands::help::arranged(error), typed.into_iter()),
        Err(Unusable::Alias { failure, is_json }) => return report(&failure, is_json),
    };
    let is_json = line.global.json;
    let runtime = match tokio::runtime::Builder::new_multi_thread().enable_all().build() {
        Ok(runtime) => runtime,
        Err(error) => {
            return report(&failure::Failure::usage(format!("cannot start the worker threads: {error}")), is_json);
        }
    };
    // Boxed as a trait object: otherwise `block_on` compiles the code of all commands several times.
    let command: Pin<Box<dyn Future<Output = _>>> = Box::pin(commands::run(line));
    match runtime.block_on(command) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => report(&failure, is_json),
    }
}

//! `syndic completions`: completions for a shell; and the manual pages.

use crate::commands::CommandLine;
use crate::terminal::output;
use clap::{Args, CommandFactory};
use clap_complete::Shell;
use syndic_back_office::failure::Failure;

/// Print a shell completion script
#[derive(Debug, Args)]
pub(crate) struct Completions {
    /// Shell to generate the script for
    shell: Shell,
}

pub(crate) fn run(completions: &Completions) -> Result<(), Failure> {
    let mut script = Vec::new();
    clap_complete::generate(completions.shell, &mut CommandLine::command(), "syndic", &mut script);
    output::print(&String::from_utf8_lossy(&script))
        .map_err(|error| Failure::usage(format!("cannot write the completion script: {error}")))?;
    Ok(())
}

pub(crate) fn write_manual(directory: &std::path::Path) -> Result<(), Failure> {
    clap_mangen::generate_to(CommandLine::command(), directory)
        .map_err(|error| Failure::usage(format!("{}: {error}", directory.display())))
}

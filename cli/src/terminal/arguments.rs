//! Shared argument parsers, and the error for a command line that does not parse.

use crate::terminal::errors::report;
use clap::error::ErrorKind;
use std::ffi::OsString;
use std::process::ExitCode;
use syndic_back_office::failure::Failure;
use syndic_types::instruction::PaymentId;

/// Parses the id of an instruction with one payment, with or without the `.0` that `syndic payments` prints.
pub(crate) fn single_payment(text: &str) -> Result<PaymentId, &'static str> {
    text.strip_suffix(".0").unwrap_or(text).parse()
}

/// Says why arguments are no command line, or the help that they ask for. With `--json` among them, a program reads it.
pub(crate) fn refuse(error: &clap::Error, arguments: impl Iterator<Item = OsString>) -> ExitCode {
    // Whoever does not read it has the exit status.
    let _ = error.print();
    let is_json = arguments.take_while(|argument| argument != "--").any(|argument| argument == "--json");
    if !error.use_stderr() {
        return ExitCode::SUCCESS;
    }
    let text = error.render().to_string();
    let said = match error.kind() {
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => "no command was given",
        _ => text.split("\n\n").next().unwrap_or_default().trim_start_matches("error: "),
    };
    let said: Vec<&str> = said.split_whitespace().collect();
    report(&Failure::usage(said.join(" ")).hint("run the command with --help to see its usage").said(), is_json)
}

#[cfg(test)]
mod tests {
    use super::single_payment;

    #[test]
    fn only_the_first_part_stands_for_its_instruction() {
        let parse = |end: &str| single_payment(&format!("{}:{end}", "a".repeat(64))).ok().map(|id| id.instruction);
        assert_eq!(["10", "10.0", "10.1"].map(parse), [Some(10), Some(10), None]);
    }
}

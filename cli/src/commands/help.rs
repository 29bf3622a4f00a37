//! The layout of the help: `syndic --help` lists the commands in groups, and `-h` leaves out the connection options.

use crate::commands::CommandLine;
use clap::error::ErrorKind;
use clap::{Arg, Command, CommandFactory};

/// The headings, each with its commands in the order in which they are listed.
const GROUPS: [(&str, &str); 8] = [
    ("Pay", "transfer payee split refund return recall hold mandate standing-order fx sign submit tx"),
    (
        "Accounts and keys",
        "account balance history asset alias keys restricted-key key-recovery sealing-key directory kyc profile",
    ),
    ("Back office", "pay-file file approval scheduled payments statement journal reconcile exceptions billing"),
    ("Commerce", "shop request gift card voucher offer auction"),
    ("Agreements and settlement", "escrow agreement contract attestation settlement interbank distribution"),
    ("Verify", "proof verify checkpoint audit notarise block watch"),
    ("Govern", "institution staff proposal validators candidates delegate evidence"),
    ("Run a network", "status testnet found genesis recovery bench completions"),
];

/// Replaces the plain help that an error carries with the arranged one. Other errors are returned as they are.
pub(crate) fn arranged(error: clap::Error) -> clap::Error {
    if !matches!(error.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand) {
        return error;
    }
    let is_short = std::env::args_os().any(|argument| argument == "-h");
    let command = CommandLine::command();
    grouped(if is_short { shortened(command) } else { command }).try_get_matches().err().unwrap_or(error)
}

fn shortened(command: Command) -> Command {
    command.mut_args(|option: Arg| match option.get_help_heading() {
        Some("Connection") => option.hide(true),
        _ if option.get_id() == "node" => option.help("Node URL; --help also lists the other connection options"),
        _ => option,
    })
}

/// clap has one heading for all commands, so the groups' headings are inserted into its text.
fn grouped(mut command: Command) -> Command {
    for (place, name) in GROUPS.iter().flat_map(|(_, names)| names.split(' ')).enumerate() {
        command = command.mut_subcommand(name, |subcommand| subcommand.display_order(place));
    }
    let (help, heading_style) = (command.clone().render_help(), *command.get_styles().get_literal());
    let mut text = String::new();
    for (plain, styled) in help.to_string().lines().zip(help.ansi().to_string().lines()) {
        let name = plain.strip_prefix("  ").and_then(|entry| entry.split(' ').next());
        if let Some((heading, _)) = GROUPS.iter().find(|(_, names)| names.split(' ').next() == name) {
            // Indented, so that a program that reads the section `Commands:` still finds all of them in it.
            text += &format!("\n {heading_style}{heading}{heading_style:#}\n");
        }
        text += styled;
        text += "\n";
    }
    command.override_help(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_is_in_exactly_one_group() {
        let command = CommandLine::command();
        let visible = command.get_subcommands().filter(|each| !each.is_hide_set());
        let mut commands: Vec<&str> = visible.map(Command::get_name).collect();
        let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| names.split(' ')).collect();
        commands.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, commands);
    }
}

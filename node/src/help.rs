//! The layout of `syndic-node --help`: the commands that a newcomer needs, and then all of them in groups.

use clap::Command;
use clap::error::{ContextKind, ErrorKind};

const FIRST_STEPS: &str = "\
To begin (docs/operate/one-node.md):
  syndic found join ...         found a consortium with the other banks, and create this node
  syndic-node run               run the node
  syndic-node doctor            check its health
  syndic-node backup-keys FILE  back up its keys and configuration
The other program, `syndic`, is the client: it has `status`, `found`, payments and proposals.
";

/// The headings, each with its commands in the order in which they are listed.
const GROUPS: [(&str, &str); 6] = [
    ("Set up", "init invite join configure check-config"),
    ("Every day", "run doctor backup check-backup record-backup"),
    ("Keys and access", "backup-keys new-vote-key new-node-key wrap-keys move-journal token certificate renew-ca"),
    ("More machines", "take-over move-records accept-store"),
    ("Repair", "restore restore-keys verify promote recover"),
    ("Other", "dev version completions"),
];

/// The commands of `syndic` that operators look for here.
const OF_THE_CLIENT: [&str; 7] = ["status", "found", "genesis", "proposal", "validators", "recovery", "testnet"];

/// Prints the help that a command line asks for, or why it does not parse, and ends the process.
pub(crate) fn exit(error: clap::Error, command: Command) -> ! {
    if matches!(error.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand) {
        grouped(command).try_get_matches().err().unwrap_or(error).exit();
    }
    let name = error.get(ContextKind::InvalidSubcommand).map(ToString::to_string);
    if let Some(name) = name.filter(|name| OF_THE_CLIENT.contains(&name.as_str())) {
        eprintln!("error: `{name}` is a command of the other program: run `syndic {name}`");
        std::process::exit(error.exit_code());
    }
    error.exit()
}

/// clap has one heading for all commands, so the groups' headings are inserted into its text.
fn grouped(mut command: Command) -> Command {
    for (place, name) in GROUPS.iter().flat_map(|(_, names)| names.split(' ')).enumerate() {
        command = command.mut_subcommand(name, |subcommand| subcommand.display_order(place));
    }
    let mut text = String::new();
    for line in command.clone().render_help().to_string().lines() {
        let name = line.strip_prefix("  ").and_then(|entry| entry.split(' ').next());
        if let Some((heading, _)) = GROUPS.iter().find(|(_, names)| names.split(' ').next() == name) {
            // Indented, so that a program that reads the section `Commands:` still finds all of them in it.
            text += &format!("\n {heading}\n");
        } else if line.starts_with("Usage:") {
            text += &format!("{FIRST_STEPS}\n");
        }
        text += &format!("{line}\n");
    }
    command.override_help(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn every_command_is_in_exactly_one_group() {
        let command = crate::Arguments::command();
        let mut commands =
            Vec::from_iter(command.get_subcommands().filter(|each| !each.is_hide_set()).map(Command::get_name));
        let mut grouped = Vec::from_iter(GROUPS.iter().flat_map(|(_, names)| names.split(' ')));
        commands.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, commands);
    }
}

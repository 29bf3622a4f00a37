//! The layout of the help: `syndic --help` lists the commands in groups, and `-h` shows only the common options.

use crate::commands::CommandLine;
use clap::error::{ContextKind, ErrorKind};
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

const FIRST_STEPS: &str = "\
To begin:
  syndic testnet up    try a network on this machine
  syndic found --help  found a consortium with other banks (docs/operate/one-node.md)
  syndic status        see whether a node is healthy
  syndic transfer ...  make a payment
The other program, `syndic-node`, runs and repairs a node: it has `run`, `doctor` and `backup`.

";

/// The commands of `syndic-node` that operators look for here.
const OF_THE_NODE: [&str; 8] = ["run", "init", "invite", "doctor", "configure", "backup", "backup-keys", "restore"];

const FOOTER: &str = "-h shows the common options, and --help shows all.";

/// What `-h` leaves out of every command, besides the connection options.
const SIGNING_OPTIONS: &str = "unsigned for-approval approval-owner approval-within reference idempotency-key key-date \
    allow-similar timeout valid-for";

const FILE_OPTIONS: &str = "delimiter sheet ignore-column ignore-titles book-separately check-payees \
    open-accounts operator-key accept-changes revive only-new early result status-report in-flight \
    payee-bank accept-payee accept-close-matches skip-payee-check timezone calendar \
    roll key-directory columns identity-secret";

/// What `-h` also leaves out of single commands.
const RARE_OPTIONS: &[(&str, &str)] = &[
    ("syndic transfer", "at-least keep payer-name payee-name ultimate-payer ultimate-payee refundable-days to-bank"),
    ("syndic transfer", "identity-secret"),
    ("syndic reconcile", "identity-secret"),
    ("syndic pay-file", FILE_OPTIONS),
    ("syndic pay-file", "payee skip-bad"),
    ("syndic mandate collect-file", FILE_OPTIONS),
    ("syndic mandate collect-file", "all-or-nothing replace skip-bad"),
    ("syndic asset create", "kyc-level trust expire-after expiry-period redeemable-at redeemable-from"),
    ("syndic auction create", "extension deposit reveal second-price"),
    ("syndic mandate grant", "anchored timezone notice min-interval dormant-after kyc-level"),
    (
        "syndic proposal create",
        "successor assign-bank-code key-window operator-threshold reserve-asset release-asset force",
    ),
    ("syndic reconcile", "ignore-column sheet decimal date-order invert timezone date-tolerance amount-tolerance"),
    ("syndic standing-order create", "skip reschedule calendar roll"),
    ("syndic statement", "no-evidence no-bank-names sequence name-providers"),
    ("syndic voucher create", "reversible passes per-holder group budget"),
];

/// Replaces the plain help that an error carries with the arranged one, and names the other program for its commands.
pub(crate) fn arranged(error: clap::Error) -> clap::Error {
    let name = error.get(ContextKind::InvalidSubcommand).map(ToString::to_string);
    let is_first = |name: &String| std::env::args_os().nth(1).is_some_and(|first| first == name.as_str());
    if let Some(name) = name.filter(|name| OF_THE_NODE.contains(&name.as_str()) && is_first(name)) {
        let text = format!("`{name}` is a command of the other program: run `syndic-node {name}`\n");
        return clap::Error::raw(ErrorKind::InvalidSubcommand, text);
    }
    if !matches!(error.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand) {
        return error;
    }
    let is_short = std::env::args_os().any(|argument| argument == "-h");
    let command = CommandLine::command();
    grouped(if is_short { shortened(command, "syndic") } else { command }).try_get_matches().err().unwrap_or(error)
}

/// Hides options only once `-h` is asked for: as an attribute, `hide_short_help` drops their text from the manual pages.
fn shortened(command: Command, path: &str) -> Command {
    let rare = RARE_OPTIONS.iter().filter(|(name, _)| *name == path).flat_map(|(_, options)| options.split(' '));
    let footer = command.get_after_help().map_or_else(|| FOOTER.to_owned(), |text| format!("{text}\n\n{FOOTER}"));
    let shorten = |option: Arg| {
        let is_rare = option.get_help_heading() == Some("Connection")
            || SIGNING_OPTIONS.split(' ').chain(rare.clone()).any(|name| option.get_long() == Some(name));
        let is_needed =
            option.is_required_set() || (path, option.get_long()) == ("syndic pay-file", Some("for-approval"));
        if is_rare && !is_needed { option.hide_short_help(true) } else { option }
    };
    command.after_help(footer).mut_args(shorten).mut_subcommands(|subcommand| {
        let path = format!("{path} {}", subcommand.get_name());
        shortened(subcommand, &path)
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
        } else if plain.starts_with("Usage:") {
            text += FIRST_STEPS;
        }
        text += styled;
        text += "\n";
    }
    command.override_help(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check_short_help(command: &mut Command) {
        let help = command.render_help().to_string();
        let options = || command.get_arguments().filter(|option| !option.is_positional() && !option.is_hide_set());
        assert!(options().filter(|option| !option.is_hide_short_help_set()).count() <= 16, "too long:\n{help}");
        assert!(!options().any(|option| option.is_required_set() && option.is_hide_short_help_set()), "{help}");
        assert!(help.contains(FOOTER), "{help}");
        command.get_subcommands_mut().filter(|each| each.get_name() != "help").for_each(check_short_help);
    }

    #[test]
    fn every_short_help_is_bounded_and_has_the_required_options() {
        check_short_help(&mut shortened(CommandLine::command(), "syndic"));
    }

    #[test]
    fn every_rare_option_exists() {
        let root = CommandLine::command();
        for (path, options) in RARE_OPTIONS {
            let command = path.split(' ').skip(1).fold(&root, |parent, name| parent.find_subcommand(name).unwrap());
            for name in options.split(' ') {
                assert!(command.get_arguments().any(|option| option.get_long() == Some(name)), "{path} --{name}");
            }
        }
    }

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

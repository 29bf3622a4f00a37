//! `syndic alias`: the BICs of institutions, and the IBANs and domestic numbers of accounts.

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use clap::{Args, Subcommand};
use std::path::{Path, PathBuf};
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::feedback::Progress;
use syndic_back_office::naming::check_spelling;
use syndic_back_office::sending::send_all;
use syndic_back_office::tables::read_pairs;
use syndic_client::api::families::alias::{ALIASES, AliasOwners, Aliases, AliasesQuery};
use syndic_client::api::instruction::parse_actor;
use syndic_client::client::Client;
use syndic_types::families::alias::{Action, Instruction, normalised};
use syndic_types::instruction::Actor;
use syndic_types::transaction::INSTRUCTIONS_MAX;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum AliasCommand {
    /// Register an institution's BIC or bank code, or an account's IBAN or domestic number; the institution signs
    Add(Change),
    /// Remove an alias; the institution signs
    Remove(Change),
    /// Register the aliases in a CSV or xlsx file of one institution; it is safe to repeat
    Import {
        /// File with the columns `account` and `alias` (or `iban`)
        file: PathBuf,
        /// The institution's operator key; repeat for several keys
        #[arg(long, env = "SYNDIC_KEY", value_name = "FILE", value_delimiter = ',', required = true)]
        key: Vec<PathBuf>,
    },
    /// List the aliases of an account or institution, or show whom an alias names
    Show {
        /// Account id, institution code or alias
        name: String,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Change {
    /// Account id or institution code
    owner: String,
    /// BIC, bank code, IBAN or domestic account number
    alias: String,
    #[command(flatten)]
    signing: SigningArguments,
}

fn instruction(owner: &str, alias: &str, action: Action) -> Result<Instruction, String> {
    let owner = parse_actor(owner).map_err(|reason| format!("{owner:?}: {reason}"))?;
    if action == Action::Add {
        check_spelling(alias)?;
    }
    let alias = normalised(alias)
        .ok_or_else(|| format!("{alias:?}: an alias has 1 to 34 letters, digits, `-`, `/` and `.`"))?;
    Ok(Instruction { owner, alias, action })
}

pub(crate) async fn run(global: &GlobalArguments, command: &AliasCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let (change, action) = match command {
        AliasCommand::Add(change) => (change, Action::Add),
        AliasCommand::Remove(change) => (change, Action::Remove),
        AliasCommand::Import { file, key } => return import(global, &client, file, key).await,
        AliasCommand::Show { name } => return show(global, &client, name).await,
    };
    let instruction = instruction(&change.owner, &change.alias, action).map_err(Failure::usage)?;
    let signing = SigningArguments { is_idempotent: true, ..change.signing.clone() };
    act(global, &client, &signing, &AssetBook::default(), vec![instruction.into()]).await
}

async fn show(global: &GlobalArguments, client: &Client, name: &str) -> Result<(), Failure> {
    let found: AliasOwners = client.alias_owners(&Aliases { aliases: vec![name.to_owned()] }).await?;
    // A BIC can have the form of an institution code, so only the code of an existing institution wins over an alias.
    let is_direct = match parse_actor(name) {
        Ok(Actor::Account(_)) => true,
        Ok(Actor::Institution(_)) => client.institutions().await?.institutions.iter().any(|each| each.code == name),
        Err(_) => false,
    };
    let (owners, mut aliases) = (if is_direct { Vec::new() } else { found.owners.concat() }, Vec::new());
    if owners.is_empty() && parse_actor(name).is_ok() {
        aliases = client.fetch::<Aliases>(ALIASES, &AliasesQuery { owner: name.to_owned() }).await?.aliases;
    }
    global.answer(&serde_json::json!({"owners": owners, "aliases": aliases}), || {
        match (owners.is_empty(), aliases.is_empty()) {
            (false, _) => format!("{name} names {}", owners.join(" and ")),
            (_, false) => aliases.join("\n"),
            _ => format!("{name} is not a registered alias, and has none"),
        }
    });
    Ok(())
}

fn read(path: &Path) -> Result<Vec<Instruction>, String> {
    let mut all = Vec::new();
    read_pairs(path, ["account owner", "alias iban"], true, &mut |_, owner, alias| {
        all.push(instruction(owner, alias, Action::Add)?);
        Ok(())
    })?;
    Ok(all)
}

async fn import(global: &GlobalArguments, client: &Client, path: &Path, keys: &[PathBuf]) -> Result<(), Failure> {
    let all =
        read(path).map_err(|reason| Failure::usage(format!("{}: {reason}; nothing was registered", path.display())))?;
    let (keys, progress) = (crate::signing::key_file::load_all(keys)?, Progress::start(all.len() as u64, "aliases"));
    for (done, some) in (0..).step_by(INSTRUCTIONS_MAX).zip(all.chunks(INSTRUCTIONS_MAX)) {
        let instructions = some.iter().cloned().map(Into::into).collect();
        send_all(client, &keys, instructions, Duration::from_secs(60)).await.map_err(|failure| {
            failure.hint(format!("the first {done} aliases are registered; correct the file, and import it again"))
        })?;
        progress.advance(some.len() as u64);
    }
    progress.finish();
    global
        .answer_done(&serde_json::json!({"registered": all.len()}), || format!("{} aliases are registered", all.len()));
    Ok(())
}

//! `syndic institution standby`: an institution's second machine, which can take over its seat.
//!
//! Peers admit the second machine only by its link key, so no command drops that key unasked while the machine is the candidate.

use crate::context::{GlobalArguments, has_protocol_4};
use crate::submission::acting::{SigningArguments, act};
use clap::{Args, Subcommand};
use std::path::{Path, PathBuf};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::reading;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::standby::{STANDBYS, Standby, StandbyFile, Standbys};
use syndic_client::client::Client;
use syndic_client::genesis_file::InstitutionEntry;
use syndic_types::families::standby::{Instruction, Registration};
use syndic_types::institution::InstitutionCode;

/// Register, remove and list standby machines
#[derive(Debug, Subcommand)]
pub(crate) enum StandbyCommand {
    /// List the standbys of all institutions
    List,
    /// Register an institution's standby, or replace it
    Set {
        /// The standby.json that `syndic-node init --standby` wrote, or the standby's institution.json after it got a new vote key
        #[arg(long, value_name = "FILE")]
        file: PathBuf,
        #[command(flatten)]
        target: Target,
    },
    /// Remove an institution's standby
    Remove {
        #[command(flatten)]
        target: Target,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Target {
    /// Institution code; its operator key signs
    institution: String,
    /// Submit even if this disconnects the machine that is the candidate now
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, client: &Client, command: &StandbyCommand) -> Result<(), Failure> {
    if !has_protocol_4(client).await? {
        return Err(Failure::usage("standbys need protocol 4, which is not in force on this network")
            .hint("upgrade the network first; `syndic status` shows its protocol"));
    }
    let all = client.fetch::<Standbys>(STANDBYS, &()).await?;
    let (target, file) = match command {
        StandbyCommand::List => {
            global.answer(&all, || describe(&all));
            return Ok(());
        }
        StandbyCommand::Set { file, target } => (target, Some(file)),
        StandbyCommand::Remove { target } => (target, None),
    };
    let by = parse::<InstitutionCode>("institution", &target.institution)?;
    let present = all.standbys.iter().find(|each| each.institution.0 == by);
    let standby = file.map(|file| read_registration(file, by, present)).transpose()?;
    if !target.force && disconnects_candidate(present, standby.as_ref()) {
        return Err(Failure::usage(format!(
            "the second machine of {by} has taken over, and peers would refuse it without its link key; nothing was sent"
        ))
        .hint(
            "run `syndic-node take-over` on the first machine and wait for the next epoch, or add --force if the second \
             machine is lost",
        ));
    }
    let instructions = vec![Instruction::Set { by, standby }.into()];
    act(global, client, &target.signing, &AssetBook::default(), instructions).await
}

fn disconnects_candidate(present: Option<&Standby>, new: Option<&Registration>) -> bool {
    present.is_some_and(|present| present.is_swapped && new.is_none_or(|new| new.link_key != present.link_key.0))
}

fn read_registration(file: &Path, by: InstitutionCode, present: Option<&Standby>) -> Result<Registration, Failure> {
    let bytes = reading::bytes(file, reading::SMALL_BYTES_MAX).map_err(|error| error.to_string());
    bytes.and_then(|bytes| registration_in(&bytes, by, present)).map_err(|reason| {
        Failure::usage(format!("{}: {reason}", file.display()))
            .hint(format!("pass the standby.json that `syndic-node init --standby --institution {by}` wrote"))
    })
}

/// An institution.json has no link key, so it only replaces the vote key of the standby that is registered.
fn registration_in(bytes: &[u8], by: InstitutionCode, present: Option<&Standby>) -> Result<Registration, String> {
    let check_code = |code: &str| {
        if code == by.as_str() { Ok(()) } else { Err(format!("this file is for {code}, not for {by}")) }
    };
    if let Ok(entry) = serde_json::from_slice::<InstitutionEntry>(bytes) {
        check_code(&entry.code)?;
        let link_key = present.ok_or("this file has no link key, and no standby is registered")?.link_key.0;
        let candidate = entry.candidate.ok_or("this file has no vote key")?;
        let candidate = candidate.read("candidate").map_err(|error| error.to_string())?;
        return Ok(Registration { link_key, link_proof: None, candidate });
    }
    let content: StandbyFile = serde_json::from_slice(bytes).map_err(|error| error.to_string())?;
    check_code(content.institution.0.as_str())?;
    content.registration().map_err(|error| error.to_string())
}

fn describe(all: &Standbys) -> String {
    if all.standbys.is_empty() {
        return "no institution has a standby".to_owned();
    }
    let mut rows = table(["institution", "standby", "last take-over", "link key"]);
    for each in &all.standbys {
        rows.add_row([
            each.institution.0.to_string(),
            if each.is_swapped { "first machine" } else { "second machine" }.to_owned(),
            each.took_over_in.map_or_else(|| "-".to_owned(), |epoch| format!("epoch {epoch}")),
            each.link_key.0.to_string(),
        ]);
    }
    text(&rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::Version;
    use syndic_types::families::standby::State;
    use syndic_types::genesis::Candidate;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Epoch;
    use syndic_types::reveal::RevealAnchor;
    use syndic_types::signature::SecretKey;

    fn by() -> InstitutionCode {
        "AB".parse().unwrap()
    }

    fn registration(link_seed: u8) -> Registration {
        let reveal = RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO };
        let candidate = Candidate { vote_key: SecretKey::from_seed(&[1; 32]).public(), reveal };
        Registration::new(by(), &SecretKey::from_seed(&[link_seed; 32]), candidate)
    }

    fn registered(Registration { link_key, candidate, .. }: Registration, is_swapped: bool) -> Standby {
        Standby::new(by(), &State { version: Version, link_key, candidate, is_swapped, took_over: None })
    }

    #[test]
    fn only_dropping_the_link_key_of_a_machine_that_took_over_needs_force() {
        let [same, other] = [2, 3].map(registration);
        for is_swapped in [false, true] {
            let present = registered(same, is_swapped);
            let found = [Some(&same), Some(&other), None].map(|new| disconnects_candidate(Some(&present), new));
            assert_eq!(found, [false, is_swapped, is_swapped]);
        }
        assert!(!disconnects_candidate(None, Some(&same)));
    }

    #[test]
    fn a_file_without_a_link_key_keeps_the_registered_one() {
        let own = registration(2);
        let file = StandbyFile::new(by(), &own);
        let bytes = serde_json::to_vec(&file).unwrap();
        assert_eq!(registration_in(&bytes, by(), None), Ok(own));
        assert!(registration_in(&bytes, "CD".parse().unwrap(), None).unwrap_err().contains("is for AB"));

        let entry = serde_json::json!({"code": "AB", "name": "Bank", "operator": {"threshold": 1, "keys": []},
            "candidate": file.standby.candidate, "stake": "1", "approvals": []});
        let (bytes, present) = (entry.to_string().into_bytes(), registered(own, true));
        assert_eq!(registration_in(&bytes, by(), Some(&present)), Ok(Registration { link_proof: None, ..own }));
        assert!(registration_in(&bytes, by(), None).unwrap_err().contains("no standby is registered"));
    }
}

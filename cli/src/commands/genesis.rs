//! `syndic genesis`: make a genesis file of a description, look at one, check one.

pub(super) mod volume;

use super::verify::read_genesis;
use crate::context::GlobalArguments;
use crate::terminal::display_names::{normalised, note_look_alikes};
use clap::Subcommand;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use syndic_back_office::failure::Failure;
use syndic_back_office::reading;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::account::WeightedKey;
use syndic_client::api::asset::AssetKind;
use syndic_client::api::number::Whole;
use syndic_client::api::validator::{Validator, ValidatorList};
use syndic_client::genesis_file::{
    self, AccountEntry, AssetEntry, CandidateEntry, GENESIS_FORMAT, GenesisFile, HoldingEntry, InstitutionEntry,
    KeysEntry, ParametersEntry,
};
use syndic_client::sizing::Sizes;
use syndic_client::submission::now;
use syndic_rules::stakes::Stakes;
use syndic_types::asset::DECIMALS_MAX;
use syndic_types::genesis::{Candidate, Genesis as TypesGenesis, Parameters};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Amount;
use syndic_types::reveal::REVEAL_LINKS_MAX;

/// Create, inspect and validate genesis files.
#[derive(Debug, Subcommand)]
pub(crate) enum Genesis {
    /// Create a genesis file from a TOML description; see docs/operate/bootstrap.md
    New {
        /// TOML description of the network
        description: PathBuf,
        /// A genesis member's institution.json, written by `syndic-node init`; repeat for each member
        #[arg(visible_alias = "member")]
        #[arg(long = "founder", value_name = "FILE")]
        founders: Vec<PathBuf>,
        /// Genesis file to write; an existing file is never overwritten
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
        #[command(flatten)]
        volume: volume::Volume,
    },
    /// Show the quotas, disk and memory that a payment volume needs; see docs/operate/capacity.md
    Size {
        /// Expected payments a second in the whole network, as a daily average
        #[arg(long, value_name = "RATE", value_parser = volume::rate)]
        payments_per_second: u64,
        /// The network's order_retention in days, if it is not the default
        #[arg(long, value_name = "DAYS", value_parser = clap::value_parser!(u16).range(1..))]
        retention_days: Option<u16>,
        /// How many members submit payments; needs --round-trip
        #[arg(long, value_name = "COUNT", requires = "round_trip", value_parser = clap::value_parser!(u16).range(1..))]
        members: Option<u16>,
        /// Milliseconds that a ping takes between two distant members; needs --members
        #[arg(long, value_name = "MS", requires = "members", value_parser = clap::value_parser!(u16).range(..=2000))]
        round_trip: Option<u16>,
    },
    /// Show the contents of a genesis file
    Show {
        /// Genesis file
        file: PathBuf,
    },
    /// Validate a genesis file and print its chain id
    Check {
        /// Genesis file
        file: PathBuf,
    },
}

/// The description, by hand.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Description {
    name: String,
    /// Milliseconds since 1970; now if missing.
    created: Option<u64>,
    /// Only those that differ from the defaults.
    #[serde(default)]
    parameters: BTreeMap<String, serde_json::Value>,
    /// Stakes of institutions whose files do not say the right one, by code.
    #[serde(default)]
    stakes: BTreeMap<String, u64>,
    #[serde(default)]
    institutions: Vec<DescribedInstitution>,
    #[serde(default)]
    assets: Vec<DescribedAsset>,
    #[serde(default)]
    accounts: Vec<DescribedAccount>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct DescribedInstitution {
    code: String,
    name: String,
    operator_keys: Vec<String>,
    threshold: Option<u32>,
    node_key: Option<String>,
    vote_key: Option<String>,
    reveal_anchor: Option<String>,
    reveal_links: Option<u32>,
    #[serde(default)]
    stake: u64,
    /// Itself if it is a candidate, else all candidates, if missing.
    approvals: Option<Vec<String>>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct DescribedAsset {
    asset: String,
    issuer: String,
    kind: AssetKind,
    decimals: u8,
    name: String,
    supply_max: Option<String>,
    #[serde(default)]
    can_freeze: bool,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct DescribedAccount {
    account: String,
    keys: Vec<String>,
    threshold: Option<u32>,
    #[serde(default)]
    label: String,
    /// Asset to amount, as people write it.
    #[serde(default)]
    holdings: BTreeMap<String, String>,
}

#[derive(Serialize)]
struct Report<'a> {
    chain: String,
    name: &'a str,
    institutions: usize,
    validators: usize,
    file: &'a Path,
}

pub(crate) fn run(global: &GlobalArguments, command: &Genesis) -> Result<(), Failure> {
    match command {
        Genesis::New { description, founders, out, volume } => {
            let text = reading::text(description, reading::DOCUMENT_BYTES_MAX)
                .map_err(|error| file_fault(description, &error))?;
            let founders = founders.iter().map(|path| read_founder(path)).collect::<Result<Vec<_>, _>>()?;
            let made = volume.apply(global, text).and_then(|text| make(&text, founders));
            let genesis = made.map_err(|failure| Failure {
                error: format!("{}: {}", description.display(), failure.error),
                ..failure
            })?;
            let validators = check_founding(&genesis, description)?;
            let open = fs::OpenOptions::new().write(true).create_new(true).open(out);
            let written = open.and_then(|mut file| file.write_all(genesis_file::to_text(&genesis).as_bytes()));
            written.map_err(|error| file_fault(out, &error))?;
            report(global, &genesis, validators, out);
            Ok(())
        }
        Genesis::Size { payments_per_second, retention_days, members, round_trip } => {
            let retention = retention_days
                .map_or(Parameters::DEFAULT.order_retention, |days| u64::from(days) * 24 * 60 * 60 * 1000);
            let mut sizes = Sizes::of(*payments_per_second, retention);
            if let Some((members, round_trip)) = members.zip(*round_trip) {
                sizes = sizes.with_members(members, round_trip);
            }
            global.answer(&sizes, || sizes.to_string());
            Ok(())
        }
        Genesis::Check { file } => {
            let genesis = read_genesis(file)?;
            report(global, &genesis, check_founding(&genesis, file)?, file);
            Ok(())
        }
        Genesis::Show { file } => {
            let genesis = read_genesis(file)?;
            global.answer_document(&GenesisFile::from(&genesis), || describe(&genesis));
            Ok(())
        }
    }
}

/// Refuses a genesis with which nobody should found a chain; gives how many validators it elects.
pub(super) fn check_founding(genesis: &TypesGenesis, file: &Path) -> Result<usize, Failure> {
    let fault = |reason: String| Failure::usage(format!("{}: {reason}", file.display()));
    if let Some(asset) = genesis.assets.iter().find(|asset| asset.decimals > DECIMALS_MAX) {
        return Err(fault(format!("{} has {} decimals; the maximum is {DECIMALS_MAX}", asset.asset, asset.decimals)));
    }
    genesis.institutions.iter().try_for_each(|member| check_reveal(member.code, member.candidate)).map_err(fault)?;
    note_confusing_names(genesis);
    syndic_client::proof_file::validators(genesis).map_err(|error| fault(error.to_string()))
}

/// Only notes them, because a genesis that an earlier release made must remain usable.
fn note_confusing_names(genesis: &TypesGenesis) {
    let members = || genesis.institutions.iter().map(|member| (member.code.as_str(), member.name.as_str()));
    let assets = || genesis.assets.iter().map(|asset| (asset.asset.as_str(), asset.name.as_str()));
    for (owner, name) in std::iter::once(("the network", genesis.name.as_str())).chain(members()).chain(assets()) {
        if let Err(failure) = normalised(&format!("the name of {owner}"), name) {
            crate::terminal::output::note(format_args!("note:  {}", failure.error));
        }
    }
    note_look_alikes([], members());
    note_look_alikes([], assets());
    note_look_alikes([], assets().map(|(code, _)| (code, code)));
}

/// Refuses a reveal chain with which a validator could not lead, or not start.
pub(crate) fn check_reveal(code: InstitutionCode, candidate: Option<Candidate>) -> Result<(), String> {
    match candidate.map(|candidate| candidate.reveal.links) {
        None | Some(1..=REVEAL_LINKS_MAX) => Ok(()),
        Some(links) => Err(format!("reveal_links of {code} is {links}; it must be 1 to {REVEAL_LINKS_MAX}")),
    }
}

/// Warns of each founder that can pass or block proposals alone.
pub(super) fn warn_of_stakes(global: &GlobalArguments, genesis: &TypesGenesis) {
    let members = genesis.institutions.iter().map(|member| (member.code, member.stake));
    Stakes::new(members, genesis.parameters.approval_share)
        .warnings()
        .iter()
        .for_each(|each| global.show_finding(each));
}

fn report(global: &GlobalArguments, genesis: &TypesGenesis, validators: usize, file: &Path) {
    warn_of_stakes(global, genesis);
    let report = Report {
        chain: genesis.chain().to_string(),
        name: genesis.name.as_str(),
        institutions: genesis.institutions.len(),
        validators,
        file,
    };
    global.answer(&report, || {
        format!(
            "{}: {}, {} institutions, {} validators\nchain {}",
            file.display(),
            report.name,
            report.institutions,
            report.validators,
            report.chain
        )
    });
}

fn file_fault(path: &Path, error: &std::io::Error) -> Failure {
    Failure::usage(format!("{}: {error}", path.display()))
}

fn read_founder(path: &Path) -> Result<InstitutionEntry, Failure> {
    let text = reading::text(path, reading::SMALL_BYTES_MAX).map_err(|error| file_fault(path, &error))?;
    serde_json::from_str(&text).map_err(|error| {
        Failure::usage(format!("{}: {error}", path.display()))
            .hint("expected an institution.json written by `syndic-node init`")
    })
}

/// Refuses a description that is unusable whoever the members are.
pub(super) fn check_description(text: &str) -> Result<(), Failure> {
    let described: Description = toml::from_str(text).map_err(|error| Failure::usage(error.to_string().trim_end()))?;
    normalised("name", &described.name)?;
    changed_parameters(&ParametersEntry::from(&Parameters::DEFAULT), &described.parameters).map(drop)
}

pub(crate) fn make(text: &str, founders: Vec<InstitutionEntry>) -> Result<TypesGenesis, Failure> {
    let described: Description = toml::from_str(text).map_err(|error| Failure::usage(error.to_string().trim_end()))?;
    let candidates: Vec<String> = described
        .institutions
        .iter()
        .filter(|institution| institution.vote_key.is_some())
        .map(|institution| institution.code.clone())
        .chain(founders.iter().filter(|founder| founder.candidate.is_some()).map(|founder| founder.code.clone()))
        .collect();
    let institutions = described.institutions.iter().map(|described| institution(described, &candidates));
    let mut institutions = institutions.chain(founders.into_iter().map(Ok)).collect::<Result<Vec<_>, Failure>>()?;
    for (code, stake) in &described.stakes {
        let founder = institutions.iter_mut().find(|institution| institution.code == *code);
        founder.ok_or_else(|| Failure::usage(format!("stakes: there is no institution {code}")))?.stake = Whole(*stake);
    }
    for member in &mut institutions {
        member.name = normalised(&format!("institution {}: name", member.code), &member.name)?;
    }
    let mut file = GenesisFile {
        format: GENESIS_FORMAT.to_owned(),
        name: normalised("name", &described.name)?,
        created: Whole(described.created.unwrap_or_else(|| now().get())),
        parameters: changed_parameters(&ParametersEntry::from(&Parameters::DEFAULT), &described.parameters)?,
        institutions,
        assets: described.assets.iter().map(asset).collect::<Result<_, _>>()?,
        accounts: described
            .accounts
            .iter()
            .map(|account| self::account(account, &described.assets))
            .collect::<Result<_, _>>()?,
    };
    file.institutions.sort_by(|left, right| left.code.cmp(&right.code));
    file.assets.sort_by(|left, right| left.asset.cmp(&right.asset));
    // Accounts are ordered by code and number, not by their text.
    file.accounts.sort_by_key(|entry| entry.account.parse::<syndic_types::account::AccountId>().ok());
    file.read().map_err(Failure::usage)
}

/// Parameters with some of them replaced.
pub(crate) fn changed_parameters(
    entry: &ParametersEntry,
    changed: &BTreeMap<String, serde_json::Value>,
) -> Result<ParametersEntry, Failure> {
    let mut object = serde_json::to_value(entry).map_err(Failure::usage)?;
    for (name, value) in changed {
        let place = object.get_mut(name);
        let place = place.ok_or_else(|| Failure::usage(format!("parameters: there is no parameter {name}")))?;
        *place = if place.is_string() && value.is_number() { value.to_string().into() } else { value.clone() };
    }
    serde_json::from_value(object).map_err(|error| Failure::usage(format!("parameters: {error}")))
}

fn institution(described: &DescribedInstitution, candidates: &[String]) -> Result<InstitutionEntry, Failure> {
    let code = &described.code;
    let candidate = match (&described.vote_key, &described.reveal_anchor, described.reveal_links) {
        (Some(vote_key), Some(anchor), Some(links)) => {
            let (vote_key, reveal_anchor) = (vote_key.clone(), anchor.clone());
            Some(CandidateEntry { vote_key, reveal_anchor, reveal_links: links, reveal_epoch: None })
        }
        (None, None, None) => None,
        _ => {
            return Err(Failure::usage(format!(
                "institution {code}: vote_key, reveal_anchor and reveal_links must be given together; `syndic-node \
                 init` prints them"
            )));
        }
    };
    let mut approvals = match (&described.approvals, &candidate) {
        (Some(approvals), _) => approvals.clone(),
        (None, Some(_)) => vec![code.clone()],
        (None, None) => candidates.to_vec(),
    };
    approvals.sort();
    Ok(InstitutionEntry {
        code: code.clone(),
        name: described.name.clone(),
        operator: keys(&described.operator_keys, described.threshold),
        node_key: described.node_key.clone(),
        candidate,
        stake: Whole(described.stake),
        approvals,
    })
}

fn keys(keys: &[String], threshold: Option<u32>) -> KeysEntry {
    let keys = keys.iter().map(|key| WeightedKey { key: key.clone(), weight: 1 }).collect();
    KeysEntry { threshold: threshold.unwrap_or(1), keys }
}

fn units(text: &str, decimals: u8) -> Result<Whole, Failure> {
    let amount = Amount::from_decimal(text, decimals, '.');
    amount.map(|amount| Whole(amount.get())).map_err(|reason| Failure::usage(format!("amount {text:?}: {reason}")))
}

fn asset(described: &DescribedAsset) -> Result<AssetEntry, Failure> {
    Ok(AssetEntry {
        asset: described.asset.clone(),
        issuer: described.issuer.clone(),
        kind: described.kind,
        decimals: described.decimals,
        name: normalised(&format!("asset {}: name", described.asset), &described.name)?,
        supply_max: described.supply_max.as_ref().map(|text| units(text, described.decimals)).transpose()?,
        can_freeze: described.can_freeze,
    })
}

fn account(described: &DescribedAccount, assets: &[DescribedAsset]) -> Result<AccountEntry, Failure> {
    let holding = |(code, text): (&String, &String)| {
        let known = assets.iter().find(|asset| asset.asset == *code);
        let known =
            known.ok_or_else(|| Failure::usage(format!("account {}: there is no asset {code}", described.account)))?;
        Ok(HoldingEntry { asset: code.clone(), amount: units(text, known.decimals)? })
    };
    Ok(AccountEntry {
        account: super::account::new_account(&described.account)?.to_string(),
        keys: keys(&described.keys, described.threshold),
        label: normalised(&format!("account {}: label", described.account), &described.label)?,
        holdings: described.holdings.iter().map(holding).collect::<Result<_, Failure>>()?,
    })
}

pub(super) fn describe(genesis: &TypesGenesis) -> String {
    // A genesis that elects nobody can still be looked at.
    let validators = ValidatorList::of_genesis(genesis).map(|list| list.validators).unwrap_or_default();
    let weight_of = |code: &str| validators.iter().find(|validator| validator.institution == code);
    let mut rows = table(["institution", "name", "stake", "weight", "node", "candidate", "delegates to"]);
    for institution in &genesis.institutions {
        let approvals: Vec<String> = institution.approvals.iter().map(ToString::to_string).collect();
        rows.add_row([
            institution.code.to_string(),
            institution.name.to_string(),
            institution.stake.to_string(),
            weight_of(institution.code.as_str()).map_or("-".to_owned(), |validator| validator.weight.0.to_string()),
            if institution.node_key.is_some() { "yes" } else { "no" }.to_owned(),
            if institution.candidate.is_some() { "yes" } else { "no" }.to_owned(),
            approvals.join(" "),
        ]);
    }
    let time = syndic_client::time_text::utc(genesis.created);
    format!(
        "{}, created {time}\nchain {}\n{} assets, {} accounts\n\n{}{}",
        genesis.name,
        genesis.chain(),
        genesis.assets.len(),
        genesis.accounts.len(),
        text(&rows),
        cut_note(genesis, &validators).unwrap_or_default()
    )
}

/// What to say where stake counts for nobody.
fn cut_note(genesis: &TypesGenesis, validators: &[Validator]) -> Option<String> {
    let approving = genesis.institutions.iter().filter(|institution| {
        institution.approvals.iter().any(|code| validators.iter().any(|elected| elected.institution == code.as_str()))
    });
    let stake = approving.fold(0u128, |sum, institution| sum.saturating_add(institution.stake.get().into()));
    let weight = validators.iter().fold(0u128, |sum, validator| sum.saturating_add(validator.weight.0.into()));
    let highest = validators.iter().map(|validator| validator.weight.0).max()?;
    (weight < stake).then(|| {
        format!(
            "\n\nnote: a stake of {} carries no voting weight: each validator must stay below a third of the total, \
             so weights are capped at {highest}",
            stake.saturating_sub(weight)
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::signature::SecretKey;

    fn description() -> String {
        let key = |seed: u8| SecretKey::from_seed(&[seed; 32]).public();
        let mut text =
            "name = \"Five banks\"\ncreated = 5\n[parameters]\nleader_timeout = 500\nvalidators_max = 8\nelection = \"proportional\"\nprotocol_from = 9\n".to_owned();
        for (place, code) in ["DD", "AA", "BB", "CC"].iter().enumerate() {
            let seed = u8::try_from(place).unwrap() * 3 + 1;
            text.push_str(&format!(
                "[[institutions]]\ncode = \"{code}\"\nname = \"Bank {code}\"\noperator_keys = [\"{}\"]\nnode_key = \"{}\"\nvote_key = \"{}\"\nreveal_anchor = \"{}\"\nreveal_links = 64\nstake = 100\n",
                key(seed), key(seed + 1), key(seed + 2), "0".repeat(64)
            ));
        }
        text.push_str(&format!(
            "[[institutions]]\ncode = \"EE\"\nname = \"Bank EE\"\noperator_keys = [\"{0}\"]\nstake = 8\n[[assets]]\nasset = \"CZK\"\nissuer = \"AA\"\nkind = \"currency\"\ndecimals = 2\nname = \"Koruna\"\n[[accounts]]\naccount = \"AA-10\"\nkeys = [\"{0}\"]\nholdings = {{ CZK = \"12.50\" }}\n[[accounts]]\naccount = \"AA-9\"\nkeys = [\"{0}\"]\n",
            key(50)
        ));
        text
    }

    #[test]
    fn a_volume_raises_the_quotas_and_changes_nothing_else() {
        let made = |rate| make(&volume::sized(&description(), rate).unwrap().0, Vec::new()).unwrap();
        let mut expected = make(&description(), Vec::new()).unwrap();
        assert_eq!(made(100), expected);
        expected.parameters.state_entries_max = 172_800_000;
        expected.parameters.ids_per_institution_max = 14_400_000;
        assert_eq!(made(1000), expected);
    }

    #[test]
    fn a_description_makes_a_genesis_that_founds_a_chain() {
        let genesis = make(&description(), Vec::new()).unwrap();
        assert_eq!(syndic_client::proof_file::validators(&genesis).unwrap(), 4);
        assert_eq!(genesis.parameters.leader_timeout, 500);
        assert_eq!(genesis.parameters.validators_max, 8);
        assert_eq!(genesis.parameters.protocol_from.get(), 9);
        assert_eq!(genesis.parameters.election, syndic_types::genesis::ElectionMethod::Proportional);
        assert_eq!(genesis.institutions[4].approvals.len(), 4);
        assert_eq!(genesis.accounts[1].holdings[0].1, Amount::new(1250));
        assert_eq!(genesis_file::parse(&genesis_file::to_text(&genesis)).unwrap(), genesis);
    }

    #[test]
    fn an_existing_genesis_with_a_confusing_name_remains_valid() {
        let text = genesis_file::to_text(&make(&description(), Vec::new()).unwrap());
        let genesis = genesis_file::parse(&text.replace("Five banks", "Five\u{200b} banks ")).unwrap();
        assert_eq!(genesis.name.as_str(), "Five\u{200b} banks ");
        assert_eq!(check_founding(&genesis, Path::new("genesis.json")).unwrap(), 4);
    }

    #[test]
    fn founders_files_join_the_description() {
        let whole = make(&description(), Vec::new()).unwrap();
        let founders: Vec<InstitutionEntry> =
            GenesisFile::from(&whole).institutions.into_iter().filter(|founder| founder.candidate.is_some()).collect();
        let genesis = make("name = \"Four banks\"\nstakes = { AA = 90 }", founders.clone()).unwrap();
        assert_eq!(genesis.institutions.len(), 4);
        assert_eq!(genesis.institutions[0].stake.get(), 90);
        assert!(make("name = \"x\"\nstakes = { ZZ = 90 }", founders).unwrap_err().error.contains("no institution ZZ"));
    }

    #[test]
    fn what_a_stake_weighs_is_shown_and_what_is_cut_off_is_said() {
        let shown = |stakes: &str| {
            let genesis = make(&format!("stakes = {{ {stakes} }}\n{}", description()), Vec::new()).unwrap();
            let text = describe(&genesis);
            let weights: Vec<String> = text
                .lines()
                .filter(|line| line.contains("Bank"))
                .map(|line| line.split_whitespace().nth(4).unwrap().to_owned())
                .collect();
            (weights.join(" "), text.lines().find(|line| line.starts_with("note")).map(str::to_owned))
        };
        assert_eq!(shown("AA = 100"), ("102 102 102 102 -".to_owned(), None));
        let (weights, note) = shown("AA = 1000, EE = 0");
        assert_eq!(weights, "149 100 100 100 -");
        assert!(note.unwrap().starts_with("note: a stake of 851 carries no voting weight"));
    }

    #[test]
    fn faults_of_a_description_are_named() {
        let check = |from: &str, to: &str, expected: &str| {
            let text = description();
            assert!(text.contains(from), "{from}");
            let made = make(&text.replacen(from, to, 1), Vec::new());
            let error = made.and_then(|genesis| check_founding(&genesis, Path::new("a.toml"))).unwrap_err().error;
            assert!(error.contains(expected), "{error}");
        };
        check("leader_timeout", "leader_patience", "leader_patience");
        check("Five banks", "Five banks ", "ends with a space");
        check("Bank DD", "Bank\u{200b} DD", "institution DD: name");
        check("Koruna", "K\u{43e}runa", "mixes Latin and Cyrillic");
        check("stake = 100", "steak = 100", "steak");
        check("reveal_links = 64\n", "", "syndic-node init");
        check("reveal_links = 64", "reveal_links = 0", "reveal_links of DD is 0");
        check("reveal_links = 64", "reveal_links = 4000000000", "it must be 1 to");
        check("decimals = 2", "decimals = 13", "CZK has 13 decimals");
        check("12.50", "12.505", "never rounded");
        check("CZK = \"12.50\"", "EUR = \"12.50\"", "no asset EUR");
        check("leader_timeout = 500", "leader_timeout = 1", "leader_timeout is 1");
    }
}

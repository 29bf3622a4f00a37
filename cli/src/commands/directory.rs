//! `syndic directory`: where each bank keeps its customers, and how they are addressed.

mod bank_codes;
mod wallets;

use crate::connection::private_client;
use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use crate::terminal::output;
use clap::{Args, Subcommand, ValueEnum};
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::addressing::Banks;
use syndic_client::api::families::directory::describe_profile;
use syndic_client::api::gateway::GatewayInfo;
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_types::families::alias::Alias;
use syndic_types::families::directory::{
    BooksKind, IbanPattern, Instruction, NumberRange, Profile, Url, common, covers,
};
use syndic_types::institution::InstitutionCode;
use syndic_types::transaction::INSTRUCTIONS_MAX;

const PRIVATE_NODE_HINT: &str =
    "name a node of that ledger with --private-node or --private-profile, after `syndic-gateway setup`";
/// The most bank codes in the profile's transaction, which may also have the wallets' record and an idempotency key.
const CODES_WITH_PROFILE_MAX: usize = INSTRUCTIONS_MAX - 3;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum DirectoryCommand {
    /// Change a bank's profile on the shared ledger; its operator key signs. Other fields stay, and an empty value removes a name or URL
    Publish(Box<Publish>),
    /// List the banks' profiles
    List,
}

#[derive(Debug, Args)]
pub(crate) struct Publish {
    /// The bank
    #[arg(value_name = "CODE")]
    institution: InstitutionCode,
    /// Where it keeps customers besides the shared ledger
    #[arg(long, value_name = "KIND")]
    books: Option<Books>,
    /// Reserve numbers for those books for good, such as 1000-4999,100000-999999. Earlier ranges stay
    #[arg(long, value_name = "RANGES", value_delimiter = ',', requires = "books")]
    private_numbers: Vec<NumberRange>,
    /// Its BIC
    #[arg(long)]
    bic: Option<Alias>,
    /// All its IBAN patterns, such as DEkk37040044nnnnnnnnnn, in which n is a digit of the account number
    #[arg(long, value_name = "PATTERNS", value_delimiter = ',')]
    iban: Vec<Alias>,
    /// Claim bank codes for good, such as DE-37040044. Their IBANs are sent to this bank, which finds the accounts
    #[arg(long, value_name = "CODES", value_delimiter = ',')]
    bank_codes: Vec<String>,
    /// The same from a file with one code on each line; it is safe to repeat
    #[arg(long, value_name = "FILE")]
    bank_codes_file: Vec<PathBuf>,
    /// Check that the private ledger has none of the bank's shared wallets, so that other ledgers can pay them
    #[arg(long, requires = "private")]
    keep_shared_wallets: bool,
    /// The public listener at which its customers have their wallets
    #[arg(long, value_name = "URL")]
    public_url: Option<Url>,
    /// Its public listener on the shared ledger, if that is another
    #[arg(long, value_name = "URL")]
    shared_url: Option<Url>,
    /// A node of the bank's private ledger, on which IBAN patterns, added ranges and wallets are checked
    #[arg(long, value_name = "URL", group = "private")]
    private_node: Option<String>,
    /// The same as a profile of `syndic profile set`, for a node that needs credentials
    #[arg(long, value_name = "NAME", group = "private")]
    private_profile: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Books {
    None,
    PrivateLedger,
    Core,
}

pub(crate) async fn run(global: &GlobalArguments, command: &DirectoryCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let all = client.banks().await?;
    let banks = Banks::of(&all).map_err(Failure::usage)?;
    match command {
        DirectoryCommand::Publish(publish) => {
            if client.gateway().await?.is_some() {
                return Err(Failure::usage("this is a private ledger, whose gateway copies the directory")
                    .hint("publish at a node of the shared ledger"));
            }
            publish.run(global, &client, &banks).await?;
        }
        DirectoryCommand::List => {
            let mut rows = table(["bank", "profile"]);
            for code in all.banks.iter().map(|bank| bank.institution.0) {
                rows.add_row([code.to_string(), described(&banks, code)]);
            }
            global.answer(&all, || text(&rows));
        }
    }
    Ok(())
}

fn described(banks: &Banks, bank: InstitutionCode) -> String {
    let Some(profile) = banks.profiles.get(bank) else { return "not published".to_owned() };
    let line_version = if banks.reads_v3(bank) { 3 } else { profile.line_version };
    let wallets = banks.shared_wallets_until.get(&bank).map(|until| format!("; shared wallets up to {}", utc(*until)));
    format!("{}{}", describe_profile(&Profile { line_version, ..profile.clone() }), wallets.unwrap_or_default())
}

/// Refuses a pattern whose IBANs no bank would accept.
fn check_format(text: &Alias) -> Result<(), Failure> {
    let example = IbanPattern::parse(text.as_str()).and_then(|pattern| pattern.iban(1_u64.into()));
    if let Some(Err(iban::ParseIbanError::InvalidBban(_))) = example.map(|example| example.parse::<iban::Iban>()) {
        return Err(Failure::usage(format!(
            "--iban: {text} has {} characters, and does not have the length or the form of its country's IBANs",
            text.as_str().len()
        ))
        .hint("write one of your IBANs with kk for its check digits, and n for each digit of the account number"));
    }
    Ok(())
}

impl Publish {
    async fn run(&self, global: &GlobalArguments, shared: &Client, banks: &Banks) -> Result<(), Failure> {
        let (institution, present) = (self.institution, banks.profiles.get(self.institution));
        let profile = self.applied_to(present)?;
        let mut codes = self.bank_code_records(shared).await?;
        let further = if codes.len() > CODES_WITH_PROFILE_MAX { std::mem::take(&mut codes) } else { Vec::new() };
        if !further.is_empty() && self.signing.is_deferred() {
            return Err(Failure::usage(format!("{} new bank codes do not fit into one transaction", further.len()))
                .hint(format!("give at most {CODES_WITH_PROFILE_MAX} at a time, or sign with the keys at hand")));
        }
        self.check(shared, &profile, present).await?;
        self.warn_of_shared_accounts(shared).await?;
        let wallets = self.wallets_record(global, shared, banks, &profile).await?;
        if codes.len() + further.len() > 0 && !banks.reads_v3(institution) {
            global.warn(format!(
                "IBANs are routed by these bank codes only once {institution} has line version 3: run \
                 `syndic-gateway upgrade`"
            ));
        }
        let mut instructions: Vec<syndic_types::instruction::Instruction> =
            vec![Instruction::Publish { institution, profile }.into()];
        instructions.extend(wallets.into_iter().chain(codes));
        act(global, shared, &self.signing, &AssetBook::default(), instructions).await?;
        if !further.is_empty() {
            self.send_bank_codes(shared, &further).await.map_err(Failure::answered)?;
            output::note(format_args!("{institution} has claimed {} bank codes", further.len()));
        }
        Ok(())
    }

    /// The bank's private ledger, if the options name a node of it.
    async fn private_ledger(&self) -> Result<Option<(Client, GatewayInfo)>, Failure> {
        let Some(client) = private_client(self.private_profile.as_deref(), self.private_node.as_deref())? else {
            return Ok(None);
        };
        let gateway = client.gateway().await?.filter(|gateway| gateway.bank.0 == self.institution);
        Ok(gateway.map(|gateway| (client, gateway)))
    }

    fn applied_to(&self, present: Option<&Profile>) -> Result<Profile, Failure> {
        let books = match (self.books, present) {
            (Some(Books::None), _) => BooksKind::None,
            (Some(Books::PrivateLedger), _) => BooksKind::PrivateLedger,
            (Some(Books::Core), _) => BooksKind::Core,
            (None, Some(present)) => present.books,
            (None, None) => {
                return Err(Failure::usage(format!("{} has no profile yet: give --books", self.institution)));
            }
        };
        let mut profile = Profile { books, ..present.cloned().unwrap_or_else(|| Profile::new(books, 1)) };
        let kept = profile.private_numbers.iter().filter(|range| !covers(&self.private_numbers, &[**range]));
        let mut numbers: Vec<NumberRange> = kept.chain(&self.private_numbers).copied().collect();
        numbers.sort_unstable();
        profile.private_numbers =
            numbers.try_into().map_err(|error| Failure::usage(format!("--private-numbers: {error}")))?;
        if !self.iban.is_empty() {
            let ibans: Vec<Alias> = self.iban.iter().filter(|text| !text.as_str().is_empty()).cloned().collect();
            ibans.iter().filter(|text| !profile.ibans.contains(text)).try_for_each(check_format)?;
            profile.ibans = ibans.try_into().map_err(|error| Failure::usage(format!("--iban: {error}")))?;
        }
        profile.bic = self.bic.clone().or(profile.bic).filter(|bic| !bic.as_str().is_empty());
        profile.public_url = self.public_url.clone().or(profile.public_url).filter(|url| !url.as_str().is_empty());
        profile.shared_url = self.shared_url.clone().or(profile.shared_url).filter(|url| !url.as_str().is_empty());
        Ok(profile)
    }

    /// Refuses a profile that would give an IBAN or an account id a second holder. Neither ledger can see the other's.
    async fn check(&self, shared: &Client, profile: &Profile, present: Option<&Profile>) -> Result<(), Failure> {
        let bank = self.institution;
        let checks_ibans = !self.iban.is_empty() || present.is_none_or(|own| own.books != profile.books);
        let patterns: Vec<_> = profile.patterns().filter(|_| checks_ibans).collect();
        let adds_numbers = present
            .is_some_and(|own| !own.private_numbers.is_empty() && !covers(&own.private_numbers, &self.private_numbers));
        let (mut private, mut added) = (None, Vec::new());
        if profile.books == BooksKind::PrivateLedger && (adds_numbers || !patterns.is_empty()) {
            let (client, gateway) = self.private_ledger().await?.ok_or_else(|| {
                Failure::usage(format!("this change must be checked on the private ledger of {bank}"))
                    .hint(PRIVATE_NODE_HINT)
            })?;
            let proxies: Vec<NumberRange> = gateway.shared_numbers.iter().flatten().map(|range| range.0).collect();
            (private, added) = (Some(client), common(&self.private_numbers, &proxies));
        }
        for (name, client) in [("shared", Some(shared)), ("private", private.as_ref())] {
            let Some(client) = client else { continue };
            if let Some(conflict) = client.pattern_conflict(bank, &patterns).await? {
                return Err(Failure::usage(format!("on the {name} ledger, {conflict}")));
            }
            for range in &added {
                if let Some(account) = client.first_account(bank, *range).await? {
                    return Err(Failure::usage(format!("{range} includes {account}, which the {name} ledger has"))
                        .hint("add only ranges that neither ledger has used"));
                }
            }
        }
        Ok(())
    }

    async fn warn_of_shared_accounts(&self, client: &Client) -> Result<(), Failure> {
        for range in &self.private_numbers {
            if let Some(account) = client.first_account(self.institution, *range).await? {
                output::note(format_args!(
                    "warning: {range} includes shared accounts such as {account}, which no gateway will pay"
                ));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Line {
        #[command(flatten)]
        publish: Publish,
    }

    #[test]
    fn a_new_pattern_needs_the_length_of_its_country_and_a_published_one_stays() {
        let apply = |patterns: &str, present: Option<&Profile>| {
            let line = Line::parse_from(["publish", "AB", "--books", "core", "--key", "k", "--iban", patterns]);
            line.publish.applied_to(present)
        };
        let (short, mut present) = ("DEkk37040044nnnnnnnnn", Profile::new(BooksKind::Core, 2));
        assert!(apply(short, Some(&present)).unwrap_err().error.contains("21 characters"));
        assert!(apply("DEkk37040044nnnnnnnnnn,GBkkNWBK601613nnnnnnnn,ZZkk123nnnnnnnnn", None).is_ok());
        present.ibans = vec![short.parse::<Alias>().unwrap()].try_into().unwrap();
        assert!(apply(short, Some(&present)).is_ok());
    }
}

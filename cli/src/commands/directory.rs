//! `syndic directory`: where each bank keeps its customers, and how they are addressed.

use crate::connection::private_client;
use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use crate::terminal::output;
use clap::{Args, Subcommand, ValueEnum};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::directory::describe_profile;
use syndic_client::client::Client;
use syndic_types::families::alias::Alias;
use syndic_types::families::directory::{BooksKind, Instruction, NumberRange, Profile, Url, common, covers};
use syndic_types::institution::InstitutionCode;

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
    /// The public listener at which its customers have their wallets
    #[arg(long, value_name = "URL")]
    public_url: Option<Url>,
    /// Its public listener on the shared ledger, if that is another
    #[arg(long, value_name = "URL")]
    shared_url: Option<Url>,
    /// A node of the bank's private ledger, on which IBAN patterns and added ranges are checked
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
    let directory = all.directory().map_err(Failure::usage)?;
    match command {
        DirectoryCommand::Publish(publish) => {
            if client.gateway().await?.is_some() {
                return Err(Failure::usage("this is a private ledger, whose gateway copies the directory")
                    .hint("publish at a node of the shared ledger"));
            }
            let institution = publish.institution;
            let profile = publish.applied_to(directory.get(institution))?;
            publish.check(&client, &profile, directory.get(institution)).await?;
            publish.warn_of_shared_accounts(&client).await?;
            let instruction = Instruction::Publish { institution, profile };
            act(global, &client, &publish.signing, &AssetBook::default(), vec![instruction.into()]).await?;
        }
        DirectoryCommand::List => {
            let mut rows = table(["bank", "profile"]);
            for code in all.banks.iter().map(|bank| bank.institution.0) {
                let profile = directory.get(code).map_or_else(|| "not published".to_owned(), describe_profile);
                rows.add_row([code.to_string(), profile]);
            }
            global.answer(&all, || text(&rows));
        }
    }
    Ok(())
}

impl Publish {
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
            let missing = || {
                Failure::usage(format!("this change must be checked on the private ledger of {bank}")).hint(
                    "name a node of that ledger with --private-node or --private-profile, after `syndic-gateway setup`",
                )
            };
            let client =
                private_client(self.private_profile.as_deref(), self.private_node.as_deref())?.ok_or_else(missing)?;
            let gateway = client.gateway().await?.filter(|gateway| gateway.bank.0 == bank).ok_or_else(missing)?;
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

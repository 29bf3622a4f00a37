//! `syndic contract`: WebAssembly contracts, from a new project to a call.

mod file;
mod project;
mod testing;

use super::agreement::whole_second;
use crate::context::{GlobalArguments, has_protocol_4};
use crate::submission::acting::{SigningArguments, act, with_reference};
use crate::terms::signed_terms::{self, SignArguments, stage_text};
use clap::{Args, Subcommand};
use file::File;
use serde_json::json;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage;
use syndic_back_office::failure::Failure;
use syndic_back_office::outcomes::word;
use syndic_back_office::tables::text::{table, text};
use syndic_back_office::terms::{self, Names, bounded, fault};
use syndic_client::api::families::approval::Stage;
use syndic_client::api::families::contract::{
    CONTRACTS, Contract, ContractModule, ContractPage, ContractRecord, MODULES, ModuleQuery, RECORDS, RecordQuery,
    sentences,
};
use syndic_client::api::mirror::Read;
use syndic_client::api::text::{AccountText, DigestText};
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::families::contract::{Call, Code, Deposit, FAILURES_MAX, Instruction, Name, Terms, code_hash};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum ContractCommand {
    /// Start a Rust project from an example, with its terms and tests
    New {
        /// New directory
        directory: PathBuf,
        /// The example to start from
        #[arg(long, value_enum, default_value_t = project::Example::StampCard)]
        example: project::Example,
    },
    /// Compile a project; needs Rust with the target wasm32-unknown-unknown
    Build(Project),
    /// Check that the ledger would accept a module, and print its hash; needs no network
    Check(Project),
    /// Run the tests of a contract's file on a ledger in memory; needs no network
    Test {
        #[command(flatten)]
        project: Project,
        /// Show every step, also of tests that pass
        #[arg(long, short)]
        verbose: bool,
    },
    /// Upload a module; an institution's operator key signs
    Deploy {
        #[command(flatten)]
        project: Project,
        /// The institution
        #[arg(long, value_name = "CODE")]
        by: InstitutionCode,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Sign for a party with one or more of its keys. The last signature starts the contract
    Sign(SignArguments),
    /// Call a contract
    Call(Box<CallArguments>),
    /// Run a contract whose timer or inputs are due, or retry a stalled one, as nodes do by themselves; any key signs
    Run {
        /// Id of the contract
        id: Digest,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Withdraw a draft or, from protocol 4 on, a consent to cancel; any one key of a party signs
    Withdraw(Step),
    /// Agree to end a contract. It ends when all parties have. From protocol 4 on, `syndic contract withdraw` takes the consent
    /// back
    Cancel(Step),
    /// End a contract at once, as under a legal order; the operator key of a party's institution signs
    Stop {
        /// Id of the contract
        id: Digest,
        /// The institution
        #[arg(long, value_name = "CODE")]
        by: InstitutionCode,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Show a contract
    Show {
        /// Id of the contract
        id: Digest,
        /// Also show what it stores about this account
        #[arg(long, value_name = "ACCOUNT")]
        record: Option<AccountId>,
    },
    /// List contracts
    List {
        /// Only those in which this account is a party or has a deposit
        account: Option<AccountId>,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Project {
    /// A project's directory or its TOML file; for check and deploy also a .wasm file
    #[arg(default_value = ".")]
    path: PathBuf,
}

#[derive(Debug, Args)]
pub(crate) struct Step {
    /// Id of the contract
    id: Digest,
    /// The party's account
    #[arg(long = "as", visible_alias = "by", value_name = "ACCOUNT")]
    party: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct CallArguments {
    /// Id of the contract
    id: Digest,
    /// The method, such as stamp
    method: Name,
    /// Up to 8 whole numbers for the method
    arguments: Vec<u64>,
    /// The account that calls
    #[arg(long = "as", visible_alias = "by", value_name = "ACCOUNT")]
    by: AccountId,
    /// The account that the call is about, if it is not the caller
    #[arg(long = "for", value_name = "ACCOUNT")]
    subject: Option<AccountId>,
    /// Reserve this for the contract, such as "20.00 EUR". The code can pay it to any of its parties
    #[arg(long, value_name = "MONEY")]
    deposit: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

/// The TOML file that a path stands for.
fn terms_path(path: &Path) -> PathBuf {
    if path.is_dir() { path.join("contract.toml") } else { path.to_owned() }
}

impl Project {
    fn code(&self) -> Result<Code, Failure> {
        let path = terms_path(&self.path);
        match path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("toml")) {
            true => project::module_of(&terms::read::<File>(&path)?.0, &path),
            false => project::module(&path, &path),
        }
    }
}

pub(crate) async fn run(global: &GlobalArguments, command: &ContractCommand) -> Result<(), Failure> {
    match command {
        ContractCommand::New { directory, example } => project::new(global, directory, *example),
        ContractCommand::Build(project) => project::build(global, &terms_path(&project.path)),
        ContractCommand::Test { project, verbose } => testing::run(global, &terms_path(&project.path), *verbose),
        ContractCommand::Check(project) => {
            let (hash, bytes) = project.code().map(|code| (code_hash(&code), code.len()))?;
            global.answer(&json!({"module": hash.to_string(), "bytes": bytes}), || {
                format!("valid: {bytes} bytes, module {hash}")
            });
            Ok(())
        }
        _ => with_node(global, command).await,
    }
}

async fn with_node(global: &GlobalArguments, command: &ContractCommand) -> Result<(), Failure> {
    let client = &global.client()?;
    let book = &AssetBook::load(client).await?;
    let names = Names { accounts: &BTreeMap::new(), book, now: Timestamp::ZERO };
    let (signing, instruction) = match *command {
        ContractCommand::Sign(ref arguments) => return sign((global, client, book), arguments).await,
        ContractCommand::Show { id, record } => return show((global, client, book), id, record).await,
        ContractCommand::List { account } => return list(global, client, account).await,
        ContractCommand::Deploy { ref project, by, ref signing } => {
            let code = project.code()?;
            let module = code_hash(&code);
            let query = ModuleQuery { module: DigestText(module) };
            let mut found = client.fetch::<ContractModule>(MODULES, &query).await;
            if found.is_err() {
                let signing = SigningArguments { is_idempotent: true, ..signing.clone() };
                match act(global, client, &signing, book, vec![Instruction::Upload { by, code }.into()]).await {
                    // It was uploaded since it was looked up.
                    Err(failure) if failure.has_code("contract_code_exists") => {
                        found = client.fetch(MODULES, &query).await
                    }
                    outcome => return outcome,
                }
            }
            let uploader = found?.uploaded_by.0;
            let answer = json!({"state": "applied", "code": "contract_code_exists", "module": module.to_string()});
            global.answer_done(&answer, || {
                format!("already done, not done again: {uploader} has uploaded the module {module}")
            });
            return Ok(());
        }
        ContractCommand::Call(ref own) => {
            let deposit = own.deposit.as_ref().map(|money| names.money(money)).transpose().map_err(Failure::usage)?;
            let arguments = bounded("arguments", own.arguments.iter().copied().map(Ok)).map_err(Failure::usage)?;
            let deposit = deposit.map(|(asset, amount)| Deposit { asset, amount });
            (
                &own.signing,
                Instruction::Call {
                    contract: own.id,
                    call: Call { by: own.by, method: own.method.clone(), arguments, subject: own.subject, deposit },
                },
            )
        }
        ContractCommand::Withdraw(Step { id, party, ref signing }) => {
            (signing, Instruction::Withdraw { contract: id, party })
        }
        ContractCommand::Cancel(Step { id, party, ref signing }) => {
            (signing, Instruction::Cancel { contract: id, party })
        }
        ContractCommand::Run { id, ref signing } => (signing, Instruction::Run { contract: id }),
        ContractCommand::Stop { id, by, ref signing } => (signing, Instruction::Stop { contract: id, by }),
        ContractCommand::New { .. }
        | ContractCommand::Build(_)
        | ContractCommand::Check(_)
        | ContractCommand::Test { .. } => return Ok(()),
    };
    let signing =
        SigningArguments { is_idempotent: !matches!(instruction, Instruction::Call { .. }), ..signing.clone() };
    act(global, client, &signing, book, vec![instruction.into()]).await?;
    if let ContractCommand::Cancel(Step { id, party, .. }) = *command
        && find(client, id).await.is_ok_and(|(found, _)| found.status == Stage::Active)
    {
        signed_terms::note_consent_to_cancel(client, "contract", id, party).await;
    }
    Ok(())
}

async fn all(client: &Client, filter: (Option<Digest>, Option<AccountId>)) -> Result<Vec<Contract>, Failure> {
    Ok(signed_terms::all::<ContractPage>(client, CONTRACTS, filter).await?.contracts)
}

/// A contract, and its terms, checked against its id.
async fn find(client: &Client, id: Digest) -> Result<(Contract, Terms), Failure> {
    let missing =
        || Failure::usage(format!("there is no contract {id} that this credential may see")).code("no_contract");
    let found = all(client, (Some(id), None)).await?.pop().ok_or_else(missing)?;
    let terms = Read::read_as(&found.terms, "terms").ok().filter(|terms: &Terms| terms.id() == id);
    Ok((found, terms.ok_or_else(|| signed_terms::other_terms(id))?))
}

async fn sign(
    work @ (_, client, book): (&GlobalArguments, &Client, &AssetBook),
    sign: &SignArguments,
) -> Result<(), Failure> {
    let path = &terms_path(Path::new(&sign.source));
    let (file, signing) = match sign.source.parse::<Digest>() {
        Ok(id) => (Err(id), SigningArguments { is_idempotent: true, ..sign.signing.clone() }),
        Err(_) => (Ok(terms::read::<File>(path)?.0), with_reference(client, &sign.signing).await?),
    };
    let accounts = file.as_ref().map(|file| file.accounts.clone()).unwrap_or_default();
    let names = Names { accounts: &accounts, book, now: whole_second(signing.begun()) };
    let terms = match file {
        Ok(file) => file.terms(&names, &project::module_of(&file, path)?).map_err(|reason| fault(path, reason))?,
        Err(id) => find(client, id).await?.1,
    };
    let party = names.account(&sign.party).map_err(|reason| Failure::usage(format!("--as: {reason}")))?;
    let (id, known) = (terms.id(), all(client, (None, Some(party))).await?);
    let is_like = |other: &&Contract| {
        (&other.terms.title.0, &other.terms.reference.0) == (&terms.title, &terms.reference)
            && other.terms.parties.iter().map(|party| &party.0).eq(&terms.parties)
    };
    if known.iter().all(|other| other.id.0 != id) {
        known.iter().filter(is_like).try_for_each(|other| signed_terms::twin("contract", other.id.0, other.status))?;
    }
    let sentences = book.writing(|money| sentences(&terms, money, &|account| names.label(account)));
    signed_terms::sign(work, (&signing, sign.yes), &sentences, |keys| Instruction::Sign { terms, party, keys }.into())
        .await
}

async fn show(
    (global, client, book): (&GlobalArguments, &Client, &AssetBook),
    id: Digest,
    record: Option<AccountId>,
) -> Result<(), Failure> {
    let (found, terms) = find(client, id).await?;
    let mut lines = book.writing(|money| sentences(&terms, money, &|account| account.to_string()));
    lines.push(format!("\nContract {id} is {}.", stage_text(found.status, &found.terms.parties, &found.signatures)));
    let caps = terms.caps.iter().zip(&found.spent);
    lines.extend(
        caps.map(|(cap, spent)| format!("It has paid {} from {}.", book.text(spent.0, cap.asset.as_str()), cap.party)),
    );
    lines.extend(found.deposits.iter().map(|own| {
        format!("It holds a deposit of {} of {}.", book.text(own.amount.0, own.asset.0.as_str()), own.account.0)
    }));
    lines.extend(found.timer.map(|time| format!("Its timer expires at {}.", utc(Timestamp::new(time.0)))));
    if let Some(retry) = found.retry.filter(|_| found.status == Stage::Active) {
        let (failures, retry) = (found.failures, utc(Timestamp::new(retry.0)));
        lines.push(if failures == 0 {
            format!("It has run too often today, and does not run by itself before {retry}.")
        } else if failures < FAILURES_MAX {
            format!("It has failed {failures} time(s) in a row, and nodes try it again at {retry}.")
        } else if has_protocol_4(client).await? {
            format!(
                "It is stalled: it has failed {failures} time(s) in a row. Nodes try it again by {retry}, and `syndic contract run {id}` tries it now."
            )
        } else {
            format!(
                "It is stalled: it has failed {failures} time(s) in a row. Before protocol 4 it runs by itself again only after a call succeeds, or when it ends at {retry}."
            )
        });
    }
    let consents: Vec<String> = found.cancelled_by.iter().map(|account| account.0.to_string()).collect();
    lines.extend((!consents.is_empty()).then(|| format!("Agreed to end it: {}.", consents.join(", "))));
    lines.extend((!found.store.0.0.is_empty()).then(|| format!("Its store: {}", found.store.0)));
    let mut answer = json!(found);
    if let Some(account) = record {
        let own: ContractRecord =
            client.fetch(RECORDS, &RecordQuery { contract: DigestText(id), account: AccountText(account) }).await?;
        lines.push(format!(
            "Its record of {account}: {}",
            if own.record.0.0.is_empty() { "none".to_owned() } else { own.record.0.to_string() }
        ));
        answer.as_object_mut().map(|fields| fields.insert("record".to_owned(), json!(own.record)));
    }
    global.answer(&answer, || lines.join("\n"));
    Ok(())
}

async fn list(global: &GlobalArguments, client: &Client, account: Option<AccountId>) -> Result<(), Failure> {
    let page = ContractPage { contracts: all(client, (None, account)).await?, next: None };
    global.answer(&page, || {
        let mut rows = table(["id", "status", "ends", "reference", "title"]);
        for Contract { id, status, terms, .. } in &page.contracts {
            rows.add_row([
                id.0.to_string(),
                word(status),
                utc(Timestamp::new(terms.until.0)),
                terms.reference.0.to_string(),
                terms.title.0.to_string(),
            ]);
        }
        if page.contracts.is_empty() { coverage::none_visible(client, "no contracts") } else { text(&rows) }
    });
    Ok(())
}

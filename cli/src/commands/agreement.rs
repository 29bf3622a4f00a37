//! `syndic agreement`: terms that the parties sign over days, and that the ledger then carries out by itself.

mod extending;
mod simulating;

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act, with_reference};
use crate::terms::signed_terms::{self, SignArguments, stage_text};
use clap::{Args, Subcommand, ValueEnum};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage;
use syndic_back_office::failure::Failure;
use syndic_back_office::outcomes::{decision_text, word};
use syndic_back_office::signing_key::random;
use syndic_back_office::tables::text::{table, text};
use syndic_back_office::terms::agreement::File;
use syndic_back_office::terms::{self, Names, fault};
use syndic_client::api::families::agreement::{
    AGREEMENTS, AWARDS, Agreement, AgreementPage, Award, Awards, AwardsQuery, ClauseOutcome, Wording,
};
use syndic_client::api::families::approval::Stage;
use syndic_client::api::mirror::Read;
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::families::agreement::{Instruction, Terms, sha256};
use syndic_types::hash::Digest;
use syndic_types::hash::parse_hex;
use syndic_types::numbers::{Amount, Timestamp};

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum AgreementCommand {
    /// Print a TOML file to start from
    Template {
        /// Which one
        name: Template,
    },
    /// Show a file's terms in sentences, and what they do with and without their conditions; needs no network
    Simulate {
        /// The TOML file
        file: PathBuf,
        /// Meet only the conditions of these clauses, such as 1,3
        #[arg(long, value_name = "CLAUSES", value_delimiter = ',')]
        fulfil: Vec<u8>,
    },
    /// Sign for a party with one or more of its keys. The last signature reserves the funds
    Sign(SignArguments),
    /// Withdraw a draft or, from protocol 4 on, a consent to cancel; any one key of the account signs
    Withdraw(Step),
    /// Approve a clause
    Approve {
        #[command(flatten)]
        step: Step,
        /// Number of the clause
        #[arg(long, default_value_t = 1)]
        clause: u8,
    },
    /// Make a new secret and its hash, for a hash lock
    Secret,
    /// Reveal a secret, which then is public; any key signs
    Reveal {
        /// Id of the agreement
        id: Digest,
        /// The secret: 64 hexadecimal digits
        secret: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// As the arbiter, have a share of a clause's payments made and the rest released
    Divide {
        #[command(flatten)]
        step: Step,
        /// Share for the payees, in per cent, such as 62.5
        #[arg(long)]
        percent: String,
        /// Number of the clause
        #[arg(long, default_value_t = 1)]
        clause: u8,
    },
    /// Agree to end an agreement. It ends when all parties and payees have. From protocol 4 on, `syndic agreement withdraw`
    /// takes the consent back
    Cancel(Step),
    /// As the only payee of the open clauses, end an agreement alone and release its funds. Needs protocol 4
    Refund(Step),
    /// Replace an escrow by the same one with a later deadline, which has a new id; its payer and its payee sign
    Extend(extending::Extend),
    /// Decide the clauses that are due, as nodes do by themselves; any key signs
    Run {
        /// Id of the agreement
        id: Digest,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Show an agreement or an escrow
    Show {
        /// Id of the agreement
        id: Digest,
    },
    /// List agreements and escrows
    List {
        /// Only those that name this account
        account: Option<AccountId>,
    },
}

/// An account acts on an agreement.
#[derive(Debug, Args)]
pub(crate) struct Step {
    /// Id of the agreement
    id: Digest,
    /// The account that acts
    #[arg(long = "as", visible_alias = "by", value_name = "ACCOUNT")]
    by: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Template {
    /// Delivery versus payment
    Dvp,
    /// A deposit that goes back by itself
    Deposit,
    /// Rent with a late fee
    Rent,
    /// An exchange of currencies on a later date
    FxForward,
    /// A payment that a company's officers sign over days
    Treasury,
}

impl Template {
    const fn content(self) -> &'static str {
        match self {
            Self::Dvp => include_str!("../../../examples/agreements/dvp.toml"),
            Self::Deposit => include_str!("../../../examples/agreements/deposit.toml"),
            Self::Rent => include_str!("../../../examples/agreements/rent.toml"),
            Self::FxForward => include_str!("../../../examples/agreements/fx-forward.toml"),
            Self::Treasury => include_str!("../../../examples/agreements/treasury.toml"),
        }
    }
}

/// A percentage with up to two decimals, in basis points.
pub(super) fn basis_points(option: &str, percent: &str) -> Result<u16, Failure> {
    let points = Amount::from_decimal(percent.trim_end_matches('%'), 2, '.')
        .ok()
        .and_then(|points| u16::try_from(points.get()).ok());
    points
        .filter(|points| *points <= 10_000)
        .ok_or_else(|| Failure::usage(format!("{option} {percent:?}: expected 0 to 100, with at most two decimals")))
}

pub(crate) async fn run(global: &GlobalArguments, command: &AgreementCommand) -> Result<(), Failure> {
    let (signing, instruction) = match *command {
        AgreementCommand::Template { name } => {
            global.answer(&json!({"template": name.content()}), || name.content().to_owned());
            return Ok(());
        }
        AgreementCommand::Secret => {
            let (secret, hash) = random().map(|secret| (hex::encode(secret), sha256(&secret)))?;
            global.answer(&json!({"secret": secret, "sha256": hash.to_string()}), || {
                format!("secret: {secret}\nsha256: {hash}")
            });
            return Ok(());
        }
        AgreementCommand::Simulate { ref file, ref fulfil } => {
            let (content, assets): (File, _) = terms::read(file)?;
            let names = Names {
                accounts: &content.accounts,
                book: &AssetBook::with(&assets),
                now: whole_second(syndic_back_office::clock::now()),
            };
            let terms = content.terms(&names).map_err(|reason| fault(file, reason))?;
            return simulating::simulate(global, &names, (&terms, &sentences(&names, &terms)), &assets, fulfil);
        }
        AgreementCommand::Sign(ref sign) => return sign_source(global, sign).await,
        AgreementCommand::Show { id } => return show(global, id).await,
        AgreementCommand::List { account } => return list(global, account).await,
        AgreementCommand::Withdraw(Step { id, by, ref signing }) => {
            (signing, Instruction::Withdraw { agreement: id, party: by })
        }
        AgreementCommand::Cancel(Step { id, by, ref signing }) => (signing, Instruction::Cancel { agreement: id, by }),
        AgreementCommand::Refund(Step { id, by, ref signing }) => (signing, Instruction::Refund { agreement: id, by }),
        AgreementCommand::Run { id, ref signing } => (signing, Instruction::Run { agreement: id }),
        AgreementCommand::Extend(ref extend) => return extend.run(global).await,
        AgreementCommand::Approve { step: Step { id, by, ref signing }, clause } => {
            (signing, Instruction::Approve { agreement: id, clause, by })
        }
        AgreementCommand::Divide { step: Step { id, by, ref signing }, ref percent, clause } => (
            signing,
            Instruction::Divide { agreement: id, clause, by, basis_points: basis_points("--percent", percent)? },
        ),
        AgreementCommand::Reveal { id, ref secret, ref signing } => {
            let preimage = parse_hex(&secret.to_lowercase())
                .ok_or_else(|| Failure::usage("the secret must be 64 hexadecimal digits"))?;
            (signing, Instruction::Reveal { agreement: id, preimage })
        }
    };
    let (client, signing) = (global.client()?, SigningArguments { is_idempotent: true, ..signing.clone() });
    act(global, &client, &signing, &AssetBook::load(&client).await?, vec![instruction.into()]).await?;
    if let AgreementCommand::Cancel(Step { id, by, .. }) = *command
        && find(&client, id).await.is_ok_and(|(found, _)| found.status == Stage::Active)
    {
        signed_terms::note_consent_to_cancel(&client, "agreement", id, by).await;
    }
    Ok(())
}

/// Terms show their times to the second, so they have no finer ones.
pub(super) const fn whole_second(time: Timestamp) -> Timestamp {
    Timestamp::new(time.get() / 1000 * 1000)
}

fn sentences(names: &Names<'_>, terms: &Terms) -> Vec<String> {
    names.book.writing(|money| Wording { money, account: &|account| names.label(account) }.terms(terms))
}

async fn all(client: &Client, filter: (Option<Digest>, Option<AccountId>)) -> Result<Vec<Agreement>, Failure> {
    Ok(signed_terms::all::<AgreementPage>(client, AGREEMENTS, filter).await?.agreements)
}

/// An agreement, and its terms, checked against its id.
async fn find(client: &Client, id: Digest) -> Result<(Agreement, Terms), Failure> {
    let missing =
        || Failure::usage(format!("there is no agreement {id} that this credential may see")).code("no_agreement");
    let found = all(client, (Some(id), None)).await?.pop().ok_or_else(missing)?;
    let terms = Read::read_as(&found.terms, "terms").ok().filter(|terms: &Terms| terms.id() == id);
    Ok((found, terms.ok_or_else(|| signed_terms::other_terms(id))?))
}

async fn sign_source(global: &GlobalArguments, sign: &SignArguments) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let path = Path::new(&sign.source);
    let (file, signing) = match sign.source.parse::<Digest>() {
        Ok(id) => (Err(id), SigningArguments { is_idempotent: true, ..sign.signing.clone() }),
        Err(_) => (Ok(terms::read::<File>(path)?.0), with_reference(&client, &sign.signing).await?),
    };
    let accounts = file.as_ref().map(|file| file.accounts.clone()).unwrap_or_default();
    let names = Names { accounts: &accounts, book: &book, now: whole_second(signing.begun()) };
    let terms = match file {
        Ok(file) => file.terms(&names).map_err(|reason| fault(path, reason))?,
        Err(id) => find(&client, id).await?.1,
    };
    let party = names.account(&sign.party).map_err(|reason| Failure::usage(format!("--as: {reason}")))?;
    sign_terms((global, &client), &names, (&signing, sign.yes), party, terms).await
}

/// Signs terms for a party, unless other open terms look the same.
pub(super) async fn sign_terms(
    (global, client): (&GlobalArguments, &Client),
    names: &Names<'_>,
    (signing, is_confirmed): (&SigningArguments, bool),
    party: AccountId,
    terms: Terms,
) -> Result<(), Failure> {
    let (id, known) = (terms.id(), all(client, (None, Some(party))).await?);
    let is_like = |other: &&Agreement| {
        (&other.terms.title.0, &other.terms.reference.0) == (&terms.title, &terms.reference)
            && other.terms.parties.iter().map(|party| &party.0).eq(&terms.parties)
    };
    if known.iter().all(|other| other.id.0 != id) {
        known.iter().filter(is_like).try_for_each(|other| signed_terms::twin("agreement", other.id.0, other.status))?;
    }
    // A party's payments are checked when its first key signs, and are pending from then on.
    let has_signed = |own: &Agreement| own.id.0 == id && own.signatures.iter().any(|signed| signed.party.0 == party);
    let signing = &signing.unchecked_if(known.iter().any(has_signed));
    let unsigned = Instruction::Sign { terms: terms.clone(), party, keys: Default::default() };
    crate::submission::review::show(global, client, vec![unsigned.into()]).await?;
    let sentences = sentences(names, &terms);
    signed_terms::sign((global, client, names.book), (signing, is_confirmed), &sentences, |keys| {
        Instruction::Sign { terms, party, keys }.into()
    })
    .await
}

/// The first protocol in which an award can wait.
const AWARDS_SINCE: u32 = 4;

#[derive(serde::Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    agreement: &'a Agreement,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    awards: Vec<Award>,
}

async fn show(global: &GlobalArguments, id: Digest) -> Result<(), Failure> {
    let client = global.client()?;
    let (book, (found, terms)) = (AssetBook::load(&client).await?, find(&client, id).await?);
    let mut lines = sentences(&Names { accounts: &BTreeMap::new(), book: &book, now: Timestamp::ZERO }, &terms);
    lines.push(format!("\nAgreement {id} is {}.", stage_text(found.status, &found.terms.parties, &found.signatures)));
    let accounts = |all: &[AccountText]| all.iter().map(|account| account.0.to_string()).collect::<Vec<_>>().join(", ");
    for (number, clause) in
        (1..).zip(&found.clauses).filter(|_: &(u8, _)| !matches!(found.status, Stage::Draft | Stage::Expired))
    {
        let approvals = if clause.approvals.is_empty() {
            String::new()
        } else {
            format!("; approved by {}", accounts(&clause.approvals))
        };
        lines.push(format!("Clause {number} {}{approvals}.", decision_text(clause.outcome)));
    }
    let mut awards = Vec::new();
    if found.clauses.iter().any(|clause| matches!(clause.outcome, ClauseOutcome::Blocked)) {
        if client.status().await?.protocol.in_force >= AWARDS_SINCE {
            awards = client.fetch::<Awards>(AWARDS, &AwardsQuery { id: found.id.clone() }).await?.awards;
        }
        lines.extend(awards.iter().map(|Award { clause, basis_points }| {
            let share = Amount::new((*basis_points).into()).to_decimal(2);
            format!("The arbiter has awarded {share} % of clause {clause} to its payees; the award waits to be paid.")
        }));
        lines.push(
            "A clause is blocked while its payment cannot be made, for example because an asset is paused or has expired, or \
             an account is frozen, closed or not eligible. Nodes retry it until its time runs out; from protocol 4 on, a \
             pause extends that time."
                .to_owned(),
        );
    }
    lines.extend(found.preimages.iter().map(|secret| format!("Revealed secret: {}", secret.0)));
    lines.extend(
        (!found.cancelled_by.is_empty()).then(|| format!("Agreed to end it: {}.", accounts(&found.cancelled_by))),
    );
    global.answer(&Shown { agreement: &found, awards }, || lines.join("\n"));
    Ok(())
}

async fn list(global: &GlobalArguments, account: Option<AccountId>) -> Result<(), Failure> {
    let client = global.client()?;
    let mut page = AgreementPage { agreements: all(&client, (None, account)).await?, next: None };
    page.agreements.sort_by_key(|agreement| agreement.created);
    global.answer(&page, || {
        let mut rows = table(["id", "status", "first signed", "reference", "title"]);
        for Agreement { id, status, created, terms, .. } in &page.agreements {
            rows.add_row([
                id.0.to_string(),
                word(status),
                utc(Timestamp::new(created.0)),
                terms.reference.0.to_string(),
                terms.title.0.to_string(),
            ]);
        }
        if page.agreements.is_empty() { coverage::none_visible(&client, "no agreements") } else { text(&rows) }
    });
    Ok(())
}

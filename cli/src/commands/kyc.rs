//! `syndic kyc`: customer checks, and passing a customer's documents to another institution.

use crate::context::GlobalArguments;
use crate::signing::sealing::load_opener;
use crate::submission::acting::{SigningArguments, act, with_reference};
use clap::Subcommand;
use serde_json::json;
use std::path::{Path, PathBuf};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::dossier::{Dossier, SEALED_FORMAT, SealedDossier, read_json, write_private};
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::sealing::keys_of;
use syndic_back_office::signing_key::random;
use syndic_back_office::terms::fault;
use syndic_client::api::families::kyc::{KYC, Kyc, KycQuery};
use syndic_client::api::number::Whole;
use syndic_client::api::text::AccountText;
use syndic_client::api::text::{Hex, HexText};
use syndic_client::client::Client;
use syndic_client::sealing::seal;
use syndic_client::time_text::{duration, utc};
use syndic_rules::quoting;
use syndic_types::account::AccountId;
use syndic_types::codec;
use syndic_types::families::kyc::Instruction;
use syndic_types::numbers::Timestamp;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum KycCommand {
    /// Record that the institution has checked an account's holder; its operator key signs. Only a salted hash is sent
    Attest {
        /// The account
        account: AccountId,
        /// The documents, such as a scan of a passport [default: those of an existing dossier]
        documents: Vec<PathBuf>,
        /// How thorough the check was, from 1
        #[arg(long, value_parser = clap::value_parser!(u8).range(1..))]
        level: u8,
        /// File in which the documents and the salt are kept. You need it to share them
        #[arg(long, value_name = "FILE")]
        dossier: PathBuf,
        /// Time until the check expires
        #[arg(long = "for", value_name = "DURATION", default_value = "365d", value_parser = duration)]
        lasts: u64,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Revoke a check, also for those who rely on it; the institution's operator key signs
    Revoke {
        /// The account
        account: AccountId,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Let the institution of your other account have your documents and rely on your check; the checked account signs
    Consent {
        /// The checked account
        account: AccountId,
        /// Your account at the other institution
        #[arg(long, value_name = "ACCOUNT")]
        to: AccountId,
        /// Time until the consent expires
        #[arg(long = "for", value_name = "DURATION", default_value = "30d", value_parser = duration)]
        lasts: u64,
        /// Withdraw the consent
        #[arg(long, conflicts_with = "lasts")]
        withdraw: bool,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Seal a dossier for the institution that a consent names
    Share {
        /// The checked account
        account: AccountId,
        /// The customer's account at the other institution
        #[arg(long, value_name = "ACCOUNT")]
        to: AccountId,
        /// The dossier of the check
        #[arg(long, value_name = "FILE")]
        dossier: PathBuf,
        /// The sealed file to write. Send it by any channel
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
    },
    /// Open a sealed dossier, and check it against the hash on the ledger
    Open {
        /// The sealed file
        file: PathBuf,
        /// Your institution's sealing key file
        #[arg(long, value_name = "FILE")]
        sealing_key: PathBuf,
        /// New directory for dossier.json and the documents
        #[arg(long, value_name = "DIRECTORY")]
        out: PathBuf,
    },
    /// Adopt another institution's check of the same customer; your operator key signs
    Rely {
        /// The customer's account at your institution
        account: AccountId,
        /// The checked account
        #[arg(long, value_name = "ACCOUNT")]
        on: AccountId,
        /// The dossier that `syndic kyc open` wrote
        #[arg(long, value_name = "FILE")]
        dossier: PathBuf,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Show an account's check and consents
    Show {
        /// The account
        account: AccountId,
    },
}

pub(crate) async fn run(global: &GlobalArguments, command: &KycCommand) -> Result<(), Failure> {
    let client = &global.client()?;
    let (signing, instruction) = match *command {
        KycCommand::Show { account } => return show(global, client, account).await,
        KycCommand::Share { account, to, ref dossier, ref out } => {
            let dossier = Dossier::read(dossier)?;
            check_shared(client, (account, to), &dossier).await?;
            let (reader, context) = (keys_of(client, to.institution).await?.0, context(client, (account, to)).await?);
            let ciphertext =
                HexText(Hex(seal(&reader, &dossier.bytes(), &context, &random()?).map_err(Failure::usage)?));
            let sealed = SealedDossier {
                format: SEALED_FORMAT.to_owned(),
                account: AccountText(account),
                to: AccountText(to),
                ciphertext,
            };
            write_private(out, &serde_json::to_vec(&sealed).map_err(Failure::usage)?)?;
            let count = dossier.documents.len();
            global.answer(&json!({"file": out, "documents": count}), || {
                format!("wrote {}: {count} document(s) that only {} can open", out.display(), to.institution)
            });
            return Ok(());
        }
        KycCommand::Open { ref file, ref sealing_key, ref out } => {
            return open(global, client, (file, sealing_key), out).await;
        }
        KycCommand::Attest { account, ref documents, level, ref dossier, lasts, ref signing } => {
            let (documents, signing) =
                (Dossier::kept_at(dossier, documents)?.hash(), with_reference(client, signing).await?);
            let expires = signing.begun().saturating_add(lasts);
            (signing, Instruction::Attest { account, level, expires, documents })
        }
        KycCommand::Revoke { account, ref signing } => (signing.clone(), Instruction::Revoke { account }),
        KycCommand::Consent { account, to, withdraw: true, ref signing, .. } => {
            (signing.clone(), Instruction::Withdraw { account, to })
        }
        KycCommand::Consent { account, to, lasts, ref signing, .. } => {
            let signing = with_reference(client, signing).await?;
            let expires = signing.begun().saturating_add(lasts);
            (signing, Instruction::Consent { account, to, expires })
        }
        KycCommand::Rely { account, on, ref dossier, ref signing } => {
            (signing.clone(), Instruction::Rely { account, on, documents: Dossier::read(dossier)?.hash() })
        }
    };
    act(global, client, &signing, &AssetBook::default(), vec![instruction.into()]).await
}

/// What a sealed dossier is bound to.
async fn context(client: &Client, (account, to): (AccountId, AccountId)) -> Result<Vec<u8>, Failure> {
    Ok(codec::encode(&(SEALED_FORMAT, client.chain().await?, account, to)))
}

/// Requires a valid consent, and a valid check of these documents. Gives its level.
async fn check_shared(
    client: &Client,
    (account, to): (AccountId, AccountId),
    dossier: &Dossier,
) -> Result<u8, Failure> {
    let found: Kyc = client.fetch(KYC, &KycQuery { account: AccountText(account) }).await?;
    let refused = |code, reason: String| Err(Failure::new(Exit::Refused, reason).code(code));
    match found.check.filter(|_| found.level > 0) {
        _ if found.consents.iter().all(|consent| consent.to.0 != to) => {
            refused("no_kyc_consent", format!("the holder of {account} has given no consent for {to}, or it has ended"))
        }
        None => refused("no_kyc_check", format!("account {account} has no valid customer check")),
        Some(check) if check.relies_on.is_some() => refused(
            "no_kyc_check",
            format!("the check of {account} relies on another, and only an original can be shared"),
        ),
        Some(check) if check.documents.0 != dossier.hash() => {
            refused("kyc_documents_differ", format!("the documents do not match the hash in the check of {account}"))
        }
        Some(_) => Ok(found.level),
    }
}

async fn open(
    global: &GlobalArguments,
    client: &Client,
    (file, key): (&Path, &Path),
    out: &Path,
) -> Result<(), Failure> {
    let sealed: SealedDossier = read_json(file, "a sealed dossier")?;
    let accounts @ (account, to) = (sealed.account.0, sealed.to.0);
    let plaintext = load_opener(key)?
        .open(&sealed.ciphertext.0.0, &context(client, accounts).await?)
        .filter(|_| sealed.format == SEALED_FORMAT);
    let plaintext = plaintext.ok_or_else(|| {
        fault(file, format_args!("this key does not open it: it is sealed to {}'s key, or was changed", to.institution))
    })?;
    let dossier = serde_json::from_slice(&plaintext)
        .map_err(|error| error.to_string())
        .and_then(Dossier::checked)
        .map_err(|reason| fault(file, reason))?;
    let level = check_shared(client, accounts, &dossier).await?;
    let (kept, documents) = (out.join("dossier.json"), out.join("documents"));
    std::fs::create_dir(out).and_then(|()| std::fs::create_dir(&documents)).map_err(|error| fault(out, error))?;
    write_private(&kept, &dossier.bytes())?;
    dossier.documents.iter().try_for_each(|(name, content)| write_private(&documents.join(name), &content.0.0))?;
    let names: Vec<_> = dossier.documents.keys().collect();
    global.answer(
        &json!({"account": sealed.account, "to": sealed.to, "level": level, "documents": names, "dossier": kept}),
        || {
            let next = format!("syndic kyc rely {to} --on {account} --dossier {}", quoting::path(&kept));
            format!(
                "{} document(s) match the level {level} check of {account}, and are in {}\nto adopt the check: {next}",
                names.len(),
                documents.display()
            )
        },
    );
    Ok(())
}

async fn show(global: &GlobalArguments, client: &Client, account: AccountId) -> Result<(), Failure> {
    let found: Kyc = client.fetch(KYC, &KycQuery { account: AccountText(account) }).await?;
    let time = |time: Whole| utc(Timestamp::new(time.0));
    let mut lines = vec![match &found.check {
        None => format!("{account} has no customer check"),
        Some(check) => {
            let source =
                check.relies_on.as_ref().map(|on| format!(", relying on the check of {}", on.0)).unwrap_or_default();
            let state = if found.level == 0 { "; it no longer counts" } else { "" };
            format!(
                "{} checked {account} to level {} at {}, until {}{source}{state}",
                account.institution,
                check.level,
                time(check.recorded),
                time(check.expires)
            )
        }
    }];
    lines.extend(
        found.consents.iter().map(|consent| {
            format!("its holder consents to sharing for {} until {}", consent.to.0, time(consent.expires))
        }),
    );
    global.answer(&found, || lines.join("\n"));
    Ok(())
}

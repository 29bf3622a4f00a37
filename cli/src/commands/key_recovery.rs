//! `syndic key-recovery`: an institution replaces a customer's lost keys, unless the customer objects.

use super::account::Holder;
use super::account::consents::Suspension;
use super::shop::{granted_keys, other_grants, revocation};
use crate::context::{GlobalArguments, require_protocol_5};
use crate::signing::key_file;
use crate::submission::acting::{Signed, SigningArguments, act, act_signed};
use crate::submission::retrying::first_request;
use crate::terminal::output;
use crate::terminal::showing::key_text;
use clap::{Args, Subcommand};
use std::path::{Path, PathBuf};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::outcomes;
use syndic_client::api::account::AccountsQuery;
use syndic_client::api::families::key_recovery::{KEY_RECOVERY, KeyRecovery};
use syndic_client::api::families::rights::{
    RECOVERY_PROGRESS, RECOVERY_TERMS, RecoveryProgress, RecoveryQuery, RecoveryStatus, RecoveryTerms,
};
use syndic_client::api::routes::path;
use syndic_client::client::Client;
use syndic_client::time_text::{duration, utc};
use syndic_types::account::AccountId;
use syndic_types::families::key_recovery::{Action, Instruction};
use syndic_types::families::{authority, rights};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction as AnyInstruction;
use syndic_types::numbers::Timestamp;

/// Replace an account's lost keys, after a delay in which its holder can object
#[derive(Debug, Subcommand)]
pub(crate) enum KeyRecoveryCommand {
    /// Announce new keys for an account, and revoke the shop grants to its keys; the institution's operator key signs
    Start {
        #[command(flatten)]
        step: Step,
        #[command(flatten)]
        holder: Holder,
        /// How long the holder can object, from 3d to 90d
        #[arg(long, default_value = "7d", value_name = "TIME", value_parser = duration)]
        delay: u64,
    },
    /// Stop a recovery, or delay it if the account is frozen and has consented; the account's current keys sign
    Object(Step),
    /// Cancel a recovery; the institution's operator key signs
    #[command(visible_alias = "withdraw")]
    Cancel(Step),
    /// Replace the keys once the delay has passed; the new keys sign. Restricted keys end; mandates, standing orders and
    /// quotes stay unless they are suspended. Scheduled files and approval requests become void, and are listed first
    Complete {
        #[command(flatten)]
        step: Step,
        #[command(flatten)]
        suspension: Suspension,
    },
    /// List the accounts of an institution that have a pending recovery; this reads each account
    List {
        /// Institution code
        institution: InstitutionCode,
    },
    /// Agree that a recovery of the frozen account prevails 30 days after an objection, so that a thief cannot stop it; the
    /// account's keys sign. Needs protocol 5
    Consent {
        #[command(flatten)]
        step: Step,
        /// Withdraw the consent; it then ends after 90 days
        #[arg(long)]
        withdraw: bool,
    },
    /// Show an account's consent, and whether its last recovery was objected to
    Status {
        /// Account id
        account: AccountId,
        /// Show only the recovery to this public key or key file, which needs no access to the account
        #[arg(long, value_name = "KEY")]
        new_key: Option<PathBuf>,
    },
    /// Show an account's pending recovery
    Show {
        /// Account id
        account: AccountId,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Step {
    /// Account id
    account: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, command: &KeyRecoveryCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let (step, action) = match command {
        KeyRecoveryCommand::Start { step, holder, delay } => {
            return start(global, &client, step, Action::Start { keys: holder.keys()?, delay: *delay }).await;
        }
        KeyRecoveryCommand::Consent { step, withdraw } => {
            require_protocol_5(&client, "a recovery consent").await?;
            let consent = rights::Instruction::Consent { account: step.account, is_given: !withdraw };
            return act(global, &client, &step.signing, &AssetBook::default(), vec![consent.into()]).await;
        }
        KeyRecoveryCommand::Status { account, new_key } => {
            return status(global, &client, *account, new_key.as_deref()).await;
        }
        KeyRecoveryCommand::Object(step) => (step, Action::Object),
        KeyRecoveryCommand::Cancel(step) => (step, Action::Withdraw),
        KeyRecoveryCommand::Complete { step, suspension } => return complete(global, &client, step, suspension).await,
        KeyRecoveryCommand::List { institution } => return list(global, &client, *institution).await,
        KeyRecoveryCommand::Show { account } => {
            let pending: KeyRecovery = client.fetch(&path(KEY_RECOVERY, &account.to_string()), &()).await?;
            global.answer(&pending, || {
                let keys: String = pending
                    .keys
                    .iter()
                    .map(|key| format!("new key    {} weight {}\n", key_text(&key.key), key.weight))
                    .collect();
                let [from, until] = [pending.effective, pending.until].map(|time| utc(Timestamp::new(time.0)));
                format!(
                    "{keys}threshold  {}\nthe new keys can take over from {from} until {until}\n\
                     to object, the holder runs: syndic key-recovery object {account} --key FILE",
                    pending.threshold
                )
            });
            return Ok(());
        }
    };
    let instruction = Instruction { account: step.account, action }.into();
    act(global, &client, &step.signing, &AssetBook::default(), vec![instruction]).await
}

async fn start(global: &GlobalArguments, client: &Client, step: &Step, action: Action) -> Result<(), Failure> {
    let (account, book) = (step.account, AssetBook::default());
    let mut instructions = vec![AnyInstruction::from(Instruction { account, action })];
    // A repeat finds the grants revoked, and must still send what the first attempt sent.
    let first = first_request(client, &step.signing).await?;
    if first.starts_with(&instructions)
        && first.iter().skip(1).all(|each| matches!(each, AnyInstruction::RestrictedKey(_)))
    {
        return act(global, client, &step.signing, &book, first).await;
    }
    other_grants(client, account).await?;
    for (key, prefix) in granted_keys(client, account).await? {
        output::note(format_args!(
            "note:  this revokes the grant to {key}; `syndic shop grant {account} --asset-prefix {prefix}` gives it to the account"
        ));
        instructions.push(revocation(account, Some(key)));
    }
    act(global, client, &step.signing, &book, instructions).await
}

async fn status(
    global: &GlobalArguments,
    client: &Client,
    account: AccountId,
    new_key: Option<&Path>,
) -> Result<(), Failure> {
    if let Some(key) = new_key {
        let query = RecoveryQuery::of(account, key_file::public_key(key)?);
        let recovery: RecoveryProgress = client.fetch(RECOVERY_PROGRESS, &query).await?;
        global.answer(&recovery, || progress_text(&recovery));
        return Ok(());
    }
    let terms: RecoveryTerms = client.fetch(&path(RECOVERY_TERMS, &account.to_string()), &()).await?;
    let consent = match terms.consent_until {
        Some(end) => format!("withdrawn; in force until {}", utc(Timestamp::new(end.0))),
        None if terms.has_consent => "given".to_owned(),
        None => "none: an objection stops a new recovery".to_owned(),
    };
    let recovery = terms.recovery.as_ref().map_or_else(|| "recovery  none recorded".to_owned(), progress_text);
    global.answer(&terms, || format!("consent   {consent}\n{recovery}"));
    Ok(())
}

fn progress_text(recovery: &RecoveryProgress) -> String {
    let [from, until] = [recovery.effective, recovery.until].map(|time| utc(Timestamp::new(time.0)));
    let objected = recovery.objected.map(|at| format!("\nobjected  {}", utc(Timestamp::new(at.0)))).unwrap_or_default();
    let next = match recovery.status {
        RecoveryStatus::Pending => format!("\nthe new keys can take over from {from} until {until}"),
        RecoveryStatus::Disputed => {
            format!("\nif the account is frozen, the new keys can take over from {from} until {until}")
        }
        _ => String::new(),
    };
    format!("recovery  {}{objected}{next}", outcomes::word(&recovery.status))
}

/// The new keys can suspend the account's consents only once they are its keys, so that takes a second transaction.
async fn complete(
    global: &GlobalArguments,
    client: &Client,
    step: &Step,
    suspension: &Suspension,
) -> Result<(), Failure> {
    let (account, signing, book) = (step.account, &step.signing, AssetBook::default());
    let by_hand = format!("run `syndic account suspend-consents {account}` with the new keys");
    if suspension.suspend_consents && signing.is_deferred() {
        return Err(Failure::usage(
            "--suspend-consents takes a second transaction, so it cannot go with --unsigned or --for-approval",
        )
        .hint(format!("complete the recovery first, and then {by_hand}")));
    }
    let suspends = suspension.decide(client, account, !signing.is_deferred()).await?;
    let signed = Signed { signing, keys: signing.keys()?, secret: None };
    act_signed(global, client, &signed, &book, vec![Instruction { account, action: Action::Complete }.into()]).await?;
    if !suspends {
        return Ok(());
    }
    let second = SigningArguments { reference: None, idempotency_key: None, is_idempotent: true, ..signing.clone() };
    let signed = Signed { signing: &second, keys: signed.keys, secret: None };
    let suspend = authority::Instruction::Suspend { account }.into();
    act_signed(&global.quiet(), client, &signed, &book, vec![suspend]).await.map(drop).map_err(|failure| {
        failure.hint(format!("the keys are replaced, but the consents may still be in force: {by_hand}")).answered()
    })
}

async fn list(global: &GlobalArguments, client: &Client, institution: InstitutionCode) -> Result<(), Failure> {
    if !client.institutions().await?.institutions.iter().any(|each| each.code == institution.as_str()) {
        return Err(Failure::usage(format!("there is no institution {institution}")));
    }
    let mut query = AccountsQuery { institution: Some(institution.to_string()), ..AccountsQuery::default() };
    let (mut pending, mut read) = (Vec::new(), 0);
    loop {
        let page = client.accounts(&query).await?;
        read += page.accounts.len();
        for each in page.accounts {
            let found: Result<KeyRecovery, _> = client.fetch(&path(KEY_RECOVERY, &each.account), &()).await;
            match found {
                Ok(_) => pending.push(each.account),
                Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => {}
                Err(error) => return Err(error.into()),
            }
        }
        query.after = page.next;
        if query.after.is_none() {
            break;
        }
        output::note(format_args!("note:  read {read} accounts"));
    }
    global.answer(&serde_json::json!({"accounts": pending, "accounts_read": read}), || {
        let lines: String = pending.iter().map(|account| format!("{account}\n")).collect();
        format!("{lines}{} of the {read} accounts that you may read have a pending recovery", pending.len())
    });
    Ok(())
}

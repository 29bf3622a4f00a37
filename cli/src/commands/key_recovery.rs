//! `syndic key-recovery`: an institution replaces a customer's lost keys, unless the customer objects.

use super::account::Holder;
use super::account::consents::Suspension;
use crate::context::{AssetBook, GlobalArguments};
use crate::submission::acting::{Signed, SigningArguments, act, act_signed};
use crate::terminal::failure::Failure;
use crate::terminal::showing::key_text;
use clap::{Args, Subcommand};
use syndic_client::api::account::AccountsQuery;
use syndic_client::api::families::key_recovery::{KEY_RECOVERY, KeyRecovery};
use syndic_client::api::routes::path;
use syndic_client::client::Client;
use syndic_client::time_text::{duration, utc};
use syndic_types::account::AccountId;
use syndic_types::families::authority;
use syndic_types::families::key_recovery::{Action, Instruction};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

/// Replace an account's lost keys, after a delay in which its holder can object
#[derive(Debug, Subcommand)]
pub(crate) enum KeyRecoveryCommand {
    /// Announce new keys for an account; the institution's operator key signs
    Start {
        #[command(flatten)]
        step: Step,
        #[command(flatten)]
        holder: Holder,
        /// How long the holder can object, from 3d to 90d
        #[arg(long, default_value = "7d", value_name = "TIME", value_parser = duration)]
        delay: u64,
    },
    /// Stop a recovery; the account's current keys sign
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
            (step, Action::Start { keys: holder.keys()?, delay: *delay })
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
        crate::terminal::output::note(format_args!("note:  read {read} accounts"));
    }
    global.answer(&serde_json::json!({"accounts": pending, "accounts_read": read}), || {
        let lines: String = pending.iter().map(|account| format!("{account}\n")).collect();
        format!("{lines}{} of the {read} accounts that you may read have a pending recovery", pending.len())
    });
    Ok(())
}

//! `syndic account`: open, change and look at accounts.

mod closing;
pub(super) mod consents;
mod moving;

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use crate::terminal::display_names::normalised;
use crate::terminal::showing::key_text;
use clap::{Args, Subcommand, ValueEnum};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::account::{self, AccountStatus, AccountsQuery};
use syndic_client::api::families::key_recovery::{KEY_RECOVERY, KeyRecovery};
use syndic_client::api::routes;
use syndic_client::time_text::utc;
use syndic_types::account::{AccountId, AccountNumber, FreezeGrade, KeySet, WeightedKey};
use syndic_types::codec::List;
use syndic_types::families::authority;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;

/// Open, manage and inspect accounts.
#[derive(Debug, Subcommand)]
pub(crate) enum Account {
    /// Open an account; the institution's operator key signs
    Open {
        /// Account id; check digits are computed if omitted (as in YZ-87144583)
        account: String,
        #[command(flatten)]
        holder: Holder,
        /// Display name of the account
        #[arg(long, default_value = "")]
        label: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Show an account
    Show {
        /// Account id
        account: String,
    },
    /// List accounts
    List {
        /// List only this institution's accounts
        #[arg(long, value_name = "CODE")]
        institution: Option<String>,
        /// Start after this account (pagination cursor)
        #[arg(long, value_name = "ACCOUNT")]
        after: Option<String>,
        /// Maximum number of accounts to list
        #[arg(long, default_value_t = 100)]
        limit: u32,
    },
    /// Replace an account's keys; its current keys sign. Restricted keys end; mandates, standing orders and quotes stay
    /// unless they are suspended. Scheduled files and approval requests become void, and are listed first
    SetKeys {
        /// Account id
        account: String,
        #[command(flatten)]
        holder: Holder,
        #[command(flatten)]
        suspension: consents::Suspension,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// List the mandates, standing orders and quotes by which an account can be debited later
    Consents {
        /// Account id
        account: AccountId,
    },
    /// Suspend all mandates, standing orders and quotes of an account until each is confirmed; its keys sign. Needs protocol 4
    SuspendConsents {
        /// Account id
        account: AccountId,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Freeze an account; the institution's operator key signs
    Freeze {
        /// Account id
        account: String,
        /// Which movements the freeze blocks
        #[arg(long, value_enum, default_value_t = Grade::HoldNew)]
        grade: Grade,
        /// Reason for the freeze, visible to the account holder and to every member
        #[arg(long, default_value = "")]
        reason: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Unfreeze an account; the institution's operator key signs
    Unfreeze {
        /// Account id
        account: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Close an empty account; the institution's operator key signs
    Close {
        /// Account id
        account: String,
        #[command(flatten)]
        remainder: closing::Remainder,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Move an account from the shared ledger to its bank's private ledger, with its balance and its IBAN. It first
    /// lists what cannot follow, and running it again resumes it
    Move(Box<moving::Moving>),
    /// Set an account's display name; the account's keys sign
    Label {
        /// Account id
        account: String,
        /// New display name; an empty string removes it
        label: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
}

/// Who will hold an account.
#[derive(Debug, Clone, Args)]
pub(crate) struct Holder {
    /// Public key that may sign for the account: `ed25519:HEX`, `p256:HEX` or `sm2:HEX`, followed by `=2` for a weight;
    /// repeat for several keys
    #[arg(long = "holder", value_name = "KEY", required = true)]
    holders: Vec<String>,
    /// Total key weight required to sign
    #[arg(long, value_name = "WEIGHT", default_value_t = 1)]
    threshold: u32,
}

/// How far a freeze goes.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Grade {
    /// Block debits; credits are accepted and stay frozen
    HoldNew,
    /// Block debits and credits
    HoldAll,
}

impl From<Grade> for FreezeGrade {
    fn from(grade: Grade) -> Self {
        match grade {
            Grade::HoldNew => Self::HoldNew,
            Grade::HoldAll => Self::HoldAll,
        }
    }
}

pub(crate) async fn run(global: &GlobalArguments, command: &Account) -> Result<(), Failure> {
    let client = global.client()?;
    let (instruction, signing) = match command {
        Account::Show { account } => return show(global, account).await,
        Account::List { institution, after, limit } => {
            let query = AccountsQuery {
                institution: institution.clone(),
                after: after.clone(),
                limit: Some(*limit),
                label: None,
            };
            return list(global, &query).await;
        }
        Account::Open { account, holder, label, signing } => {
            let account = new_account(account)?;
            (
                Instruction::AccountOpen {
                    account,
                    keys: holder.keys()?,
                    label: parse("label", &normalised("label", label)?)?,
                },
                signing,
            )
        }
        Account::SetKeys { account, holder, suspension, signing } => {
            let (account, keys) = (parse::<AccountId>("account", account)?, holder.keys()?);
            let mut instructions: Vec<Instruction> = Vec::new();
            // First, while the keys that sign are still the account's.
            if suspension.decide(&client, account, !signing.is_repeat()).await? {
                instructions.push(authority::Instruction::Suspend { account }.into());
            }
            instructions.push(Instruction::AccountSetKeys { account, keys });
            return act(global, &client, signing, &AssetBook::default(), instructions).await;
        }
        Account::Move(moving) => return moving.run(global, &client).await,
        Account::Consents { account } => return consents::list(global, &client, *account).await,
        Account::SuspendConsents { account, signing } => {
            (Instruction::from(authority::Instruction::Suspend { account: *account }), signing)
        }
        Account::Freeze { account, grade, reason, signing } => (
            Instruction::AccountFreeze {
                account: parse("account", account)?,
                grade: (*grade).into(),
                reason: parse("reason", reason)?,
            },
            signing,
        ),
        Account::Unfreeze { account, signing } => {
            (Instruction::AccountUnfreeze { account: parse("account", account)? }, signing)
        }
        Account::Close { account, remainder, signing } => {
            return remainder.close(global, &client, parse("account", account)?, signing).await;
        }
        Account::Label { account, label, signing } => (
            Instruction::AccountLabel {
                account: parse("account", account)?,
                label: parse("label", &normalised("label", label)?)?,
            },
            signing,
        ),
    };
    act(global, &client, signing, &AssetBook::default(), vec![instruction]).await
}

impl Holder {
    pub(super) fn keys(&self) -> Result<KeySet, Failure> {
        let keys = self.holders.iter().map(|text| {
            let (key, weight) = text.split_once('=').unwrap_or((text, "1"));
            Ok(WeightedKey { key: parse("--holder", key)?, weight: parse("the weight in --holder", weight)? })
        });
        let keys = keys.collect::<Result<Vec<_>, Failure>>()?;
        let keys = List::try_from(keys).map_err(|reason| Failure::usage(format!("--holder: {reason}")))?;
        let set = KeySet { threshold: self.threshold, keys };
        set.check().map_err(|reason| Failure::usage(format!("--holder: {reason}")))?;
        Ok(set)
    }
}

/// Reads an account; one without check digits gets them.
pub(crate) fn new_account(text: &str) -> Result<AccountId, Failure> {
    let short = text.split_once('-').and_then(|(code, number)| {
        // As in payment files, leading zeros are padding.
        let number = Some(number.trim_start_matches('0')).filter(|digits| !digits.is_empty()).unwrap_or(number);
        Some(AccountId {
            institution: code.parse::<InstitutionCode>().ok()?,
            number: AccountNumber::parse(number).ok()?,
        })
    });
    match short {
        Some(account) => Ok(account),
        None => parse("account", text),
    }
}

async fn show(global: &GlobalArguments, account: &str) -> Result<(), Failure> {
    parse::<AccountId>("account", account)?;
    let client = global.client()?;
    let found = client.account(account).await?;
    if client.fetch::<KeyRecovery>(&routes::path(KEY_RECOVERY, account), &()).await.is_ok() {
        crate::terminal::output::note(format_args!(
            "warning: its institution is replacing its keys: see `syndic key-recovery show {account}`"
        ));
    }
    global.answer(&found, || {
        let keys = found.keys.iter().map(|key| format!("\nkey       {} weight {}", key_text(&key.key), key.weight));
        format!(
            "{} {}\nstatus    {}\nopened    {}\nassets    {}\nthreshold {}{}",
            found.account,
            found.label,
            status_text(&found),
            utc(Timestamp::new(found.opened.0)),
            found.holdings,
            found.threshold,
            keys.collect::<String>()
        )
    });
    Ok(())
}

async fn list(global: &GlobalArguments, query: &AccountsQuery) -> Result<(), Failure> {
    let page = global.client()?.accounts(query).await?;
    global.answer(&page, || {
        let mut rows = table(["account", "status", "assets", "label"]);
        for account in &page.accounts {
            rows.add_row([
                account.account.clone(),
                status_text(account),
                account.holdings.to_string(),
                account.label.clone(),
            ]);
        }
        let more = page.next.as_ref().map(|next| format!("\nnext page: --after {next}"));
        format!("{}{}", text(&rows), more.unwrap_or_default())
    });
    Ok(())
}

pub(super) fn status_text(account: &account::Account) -> String {
    match (account.status, account.freeze_grade) {
        (AccountStatus::Active, _) => "active".to_owned(),
        (AccountStatus::Closed, _) => "closed".to_owned(),
        (AccountStatus::Frozen, grade) => {
            let grade = match grade {
                Some(account::FreezeGrade::HoldAll) => "hold-all",
                _ => "hold-new",
            };
            let reason = account.freeze_reason.as_deref().unwrap_or_default();
            format!("frozen ({grade}) {reason}").trim_end().to_owned()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_without_check_digits_gets_them_and_wrong_ones_are_refused() {
        assert_eq!(
            new_account("YZ-87144583").unwrap(),
            new_account(&new_account("YZ-87144583").unwrap().to_string()).unwrap()
        );
        assert_eq!(new_account("YZ-0871").unwrap(), new_account("YZ-871").unwrap());
        for bad in ["YZ00-87144583", "yz-1", "YZ", ""] {
            assert!(new_account(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn holders_have_weights_that_reach_the_threshold() {
        let key = |seed: u8| syndic_types::signature::SecretKey::from_seed(&[seed; 32]).public().to_string();
        let holder = |holders: Vec<String>, threshold| Holder { holders, threshold }.keys();
        assert_eq!(holder(vec![key(1), format!("{}=2", key(2))], 3).unwrap().keys[1].weight, 2);
        assert!(holder(vec![key(1)], 2).unwrap_err().error.contains("threshold is 2"));
        assert!(holder(vec![key(1), key(1)], 1).unwrap_err().error.contains("twice"));
        assert!(holder(vec![format!("{}=x", key(1))], 1).is_err());
    }
}

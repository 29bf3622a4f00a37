//! `syndic staff`: the keys with which a bank's tellers and officers use its console.
//!
//! A staff key is a restricted key of the institution. An officer's is also one of the bank's cash account.

use super::restricted_key::{daily_limits, spent_text};
use crate::context::{GlobalArguments, require_protocol_5};
use crate::signing::key_file;
use crate::submission::acting::{SigningArguments, act, with_reference};
use crate::submission::retrying::first_request;
use crate::terminal::display_names::normalised;
use crate::terminal::output;
use crate::terminal::showing::key_text;
use clap::{Args, Subcommand, ValueEnum};
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::account::{Account, AccountStatus, WeightedKey};
use syndic_client::api::bank::cash_account;
use syndic_client::api::families::restricted_key::{
    DailyAmount, KeyLabelText, KeyPermission, KeyTerms, RESTRICTED_KEYS, RestrictedKey, RestrictedKeyPage,
    RestrictedKeysQuery,
};
use syndic_client::api::number::Whole;
use syndic_client::client::Client;
use syndic_client::time_text::{duration, utc};
use syndic_types::account::{self, KeySet};
use syndic_types::codec::List;
use syndic_types::families::restricted_key::{self, Key};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::signature::PublicKey;

/// Enrol and remove the staff who use a bank's console
#[derive(Debug, Subcommand)]
pub(crate) enum StaffCommand {
    /// Enrol a key, or change its role or expiry; the operator signs. Opens the bank's cash account if it is missing
    Add(Add),
    /// Revoke a staff key at once; the operator signs, or from protocol 5 two officers
    Remove {
        #[command(flatten)]
        member: Member,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// List a bank's staff keys
    List {
        /// Institution code
        institution: InstitutionCode,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Member {
    /// Institution code
    institution: InstitutionCode,
    /// The public key that the console shows, or a key file
    #[arg(value_name = "STAFF_KEY")]
    staff_key: PathBuf,
}

/// Enrol a key, or change its role or expiry; the operator signs. Opens the bank's cash account if it is missing
#[derive(Debug, Args)]
pub(crate) struct Add {
    #[command(flatten)]
    member: Member,
    /// What the key may do. Give each person only one key: two officers' keys together can move the bank's money
    #[arg(long, value_enum, default_value_t = Role::Teller)]
    role: Role,
    /// A name for the key, such as 'Officer 1'. Every member can read it, so do not use a personal name
    #[arg(long, alias = "name")]
    label: Option<String>,
    /// The most that an officer approves per day (UTC), such as '50000 EUR': once for mints, and once for the cash account.
    /// Repeat it for other assets; the officer can move no others. Needs protocol 5 [default: the key's present limits]
    #[arg(long, value_name = "AMOUNT ASSET")]
    daily_limit: Vec<String>,
    /// Remove an officer's daily limits
    #[arg(long, conflicts_with = "daily_limit")]
    unlimited: bool,
    /// How long the key is valid, such as 12h or 90d
    #[arg(long = "for", default_value = "90d", value_name = "TIME", value_parser = duration)]
    lasts: u64,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Role {
    /// Open and freeze accounts, and approve shops
    Teller,
    /// Also, with a second officer: unfreeze and recover accounts, take in and pay out cash, and vote
    Officer,
}

pub(crate) async fn run(global: &GlobalArguments, command: &StaffCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    match command {
        StaffCommand::Add(add) => {
            let signing = with_reference(&client, &add.signing).await?;
            let until = signing.begun().saturating_add(add.lasts);
            let limits = limits(&client, add, &book).await?;
            let instructions = enrolment(&client, add, limits.as_deref(), until).await?;
            match act(global, &client, &signing, &book, instructions).await {
                // The cash account was opened since it was looked up. The refusal has freed the reference, and the
                // enrolment now checks that account's keys instead of opening it.
                Err(failure) if failure.has_code("account_exists") => {
                    let instructions = enrolment(&client, add, limits.as_deref(), until).await?;
                    act(global, &client, &signing, &book, instructions).await
                }
                outcome => outcome,
            }?;
            if add.role == Role::Teller && !signing.is_deferred() {
                check_demoted(&client, &add.member).await?;
            }
            Ok(())
        }
        StaffCommand::Remove { member, signing } => {
            let instructions = removal(&client, member, signing).await?;
            let cash = cash_account(member.institution);
            let hint = format!(
                "sign with the operator's keys, and with those of the cash account if they differ. If those are lost, stop \
                 its officers with `syndic account freeze {cash}` until its key recovery is complete"
            );
            act(global, &client, signing, &book, instructions)
                .await
                .map_err(|failure| failure.hint_for("unauthorised", hint))
        }
        StaffCommand::List { institution } => list(global, &client, &book, *institution).await,
    }
}

/// An officer's daily limits; none for a teller or an unlimited officer. A renewal keeps them.
async fn limits(client: &Client, add: &Add, book: &AssetBook) -> Result<Option<Vec<DailyAmount>>, Failure> {
    if !add.daily_limit.is_empty() {
        if add.role == Role::Teller {
            return Err(Failure::usage("--daily-limit needs --role officer: a teller moves no money"));
        }
        require_protocol_5(client, "--daily-limit").await?;
        return daily_limits(&add.daily_limit, book).map(Some);
    }
    if add.role == Role::Teller || add.unlimited {
        return Ok(None);
    }
    let key =
        Key { owner: Actor::Institution(add.member.institution), key: key_file::public_key(&add.member.staff_key)? };
    let kept = granted(client, key).await?.filter(is_capped).map(|known| known.terms.daily_limits);
    if kept.is_none() {
        output::note("warning: without --daily-limit, this officer and a second one can mint or pay any amount");
    }
    Ok(kept)
}

fn is_capped(key: &RestrictedKey) -> bool {
    key.terms.permissions.contains(&KeyPermission::Capped)
}

async fn enrolment(
    client: &Client,
    add: &Add,
    limits: Option<&[DailyAmount]>,
    until: Timestamp,
) -> Result<Vec<Instruction>, Failure> {
    let (code, key) = (add.member.institution, key_file::public_key(&add.member.staff_key)?);
    let (bank, cash) = (Key { owner: Actor::Institution(code), key }, cash_key(code, key));
    if granted(client, bank).await?.is_some_and(|known| role_of(&known).is_none()) {
        return Err(Failure::usage(format!(
            "{key} is a restricted key of {code} for another purpose; nothing was sent"
        ))
        .hint("enrol the key that the console shows"));
    }
    let label = match &add.label {
        Some(label) => Some(KeyLabelText(parse("--label", &normalised("--label", label)?)?)),
        None => None,
    };
    let grant = |key: Key, mut permissions: Vec<KeyPermission>| -> Result<Instruction, Failure> {
        let (until, label) = (Whole(until.get()), label.clone());
        permissions.extend(limits.map(|_| KeyPermission::Capped));
        let terms = KeyTerms {
            permissions,
            daily_limits: limits.unwrap_or_default().to_vec(),
            asset_prefix: None,
            until,
            label,
        };
        Ok(restricted_key::Instruction::Grant(key, terms.read().map_err(Failure::usage)?).into())
    };
    let is_closed = find_cash_account(client, code).await?.is_some_and(|found| found.status == AccountStatus::Closed);
    let opening = if is_closed { None } else { cash_account_opening(client, code).await? };
    let has_cash_key = opening.is_none() && granted(client, cash).await?.is_some();
    let mut instructions = Vec::from_iter(opening);
    match add.role {
        Role::Teller => {
            instructions.push(grant(bank, vec![KeyPermission::Teller])?);
            if has_cash_key {
                output::note("warning: this makes an officer a teller; a renewal needs --role officer");
                instructions.push(restricted_key::Instruction::Revoke(cash).into());
            }
        }
        Role::Officer => {
            instructions.push(grant(bank, vec![KeyPermission::Teller, KeyPermission::Officer])?);
            if !is_closed {
                instructions.push(grant(cash, vec![KeyPermission::Read, KeyPermission::Officer])?);
            }
        }
    }
    // A repeat finds the cash account open and its key revoked, and must still send what the first attempt sent.
    let first = first_request(client, &add.signing).await?;
    let revocation = Instruction::from(restricted_key::Instruction::Revoke(cash));
    let is_grant = |each: &&Instruction| {
        **each != revocation
            && !matches!(each, Instruction::AccountOpen { account, .. } if *account == cash_account(code))
    };
    let is_repeat = first.iter().filter(is_grant).eq(instructions.iter().filter(is_grant));
    Ok(if is_repeat { first } else { instructions })
}

/// Fails if another command made the key an officer's between the look-up and the enrolment, which then revoked nothing.
async fn check_demoted(client: &Client, member: &Member) -> Result<(), Failure> {
    let key = key_file::public_key(&member.staff_key)?;
    if staff(client, member.institution).await?.iter().any(|known| known.key.0 == key && is_of_cash(known)) {
        return Err(Failure::new(
            Exit::Refused,
            format!("{key} is a teller, but still an officer of the cash account"),
        )
        .hint("enrol it again, without --reference or --idempotency-key"));
    }
    Ok(())
}

/// None if the cash account is open. Customers pay into it, so it must have exactly the operator's keys.
async fn cash_account_opening(client: &Client, code: InstitutionCode) -> Result<Option<Instruction>, Failure> {
    let all = client.institutions().await?.institutions;
    let bank = all.iter().find(|each| each.code == code.as_str());
    let bank = bank.ok_or_else(|| Failure::usage(format!("there is no institution {code}")))?;
    let account = cash_account(code);
    match find_cash_account(client, code).await? {
        None => {
            let keys = key_set(&bank.operator_keys, bank.threshold)?;
            Ok(Some(Instruction::AccountOpen { account, keys, label: parse("label", "Cash")? }))
        }
        Some(found)
            if (found.threshold, found.keys.len()) == (bank.threshold, bank.operator_keys.len())
                && found.keys.iter().all(|key| bank.operator_keys.contains(key)) =>
        {
            Ok(None)
        }
        Some(_) => {
            let message =
                format!("the cash account {account} does not have the operator keys of {code}; nothing was sent");
            Err(Failure::usage(message).hint(
                "if new operator keys are proposed, finish that vote first. Otherwise give it the operator's keys with \
                 `syndic account set-keys`, or else with `syndic key-recovery start`",
            ))
        }
    }
}

async fn removal(client: &Client, member: &Member, signing: &SigningArguments) -> Result<Vec<Instruction>, Failure> {
    let (code, key) = (member.institution, key_file::public_key(&member.staff_key)?);
    let mut keys = vec![Key { owner: Actor::Institution(code), key }];
    let ends_both = ProtocolConfig::for_version(client.status().await?.protocol.in_force).cash_follows_operator;
    if !ends_both && find_cash_account(client, code).await?.is_some() {
        keys.push(cash_key(code, key));
    }
    let mut instructions: Vec<Instruction> = Vec::new();
    for &each in &keys {
        if granted(client, each).await?.is_some_and(|known| role_of(&known).is_some()) {
            instructions.push(restricted_key::Instruction::Revoke(each).into());
        }
    }
    if instructions.is_empty() {
        // A repeat finds nothing left to revoke.
        instructions = first_request(client, signing).await?;
        instructions.retain(|first| {
            keys.iter().any(|each| *first == Instruction::from(restricted_key::Instruction::Revoke(*each)))
        });
    }
    if instructions.is_empty() {
        return Err(Failure::usage(format!("{key} is not a valid staff key of {code}; nothing was sent")));
    }
    Ok(instructions)
}

/// The bank's staff keys, and then the officers of its cash account who are not officers of the bank.
async fn staff(client: &Client, code: InstitutionCode) -> Result<Vec<RestrictedKey>, Failure> {
    let mut keys = keys_of(client, Actor::Institution(code)).await?;
    keys.retain(|key| role_of(key).is_some());
    if find_cash_account(client, code).await?.is_some() {
        let is_officer = |key: &RestrictedKey| role_of(key) == Some(Role::Officer);
        let mut of_cash = keys_of(client, Actor::Account(cash_account(code))).await?;
        of_cash.retain(|cash| is_officer(cash) && !keys.iter().any(|own| own.key == cash.key && is_officer(own)));
        keys.extend(of_cash);
    }
    Ok(keys)
}

async fn list(
    global: &GlobalArguments,
    client: &Client,
    book: &AssetBook,
    code: InstitutionCode,
) -> Result<(), Failure> {
    let keys = staff(client, code).await?;
    let has_cash = find_cash_account(client, code).await?.is_some();
    let of_cash = if has_cash { keys_of(client, Actor::Account(cash_account(code))).await? } else { Vec::new() };
    let used = |key: &RestrictedKey| match role_of(key) {
        Some(Role::Officer) if !is_capped(key) => "no limit".to_owned(),
        _ => spent_text(key, book),
    };
    let mut rows = table(["key", "label", "role", "expires", "minted today", "cash today"]);
    for key in &keys {
        rows.add_row([
            key_text(&key.key.0.to_string()),
            key.terms.label.as_ref().map(|label| label.0.to_string()).unwrap_or_default(),
            match role_of(key) {
                _ if is_of_cash(key) => "officer of the cash account only",
                Some(Role::Officer) => "officer",
                _ => "teller",
            }
            .to_owned(),
            utc(Timestamp::new(key.terms.until.0)),
            if is_of_cash(key) { String::new() } else { used(key) },
            of_cash.iter().find(|cash| cash.key == key.key).map(used).unwrap_or_default(),
        ]);
    }
    let shown = if keys.is_empty() { format!("{code} has no staff keys") } else { text(&rows) };
    global.answer(&RestrictedKeyPage { keys, next: None }, || shown);
    Ok(())
}

fn cash_key(code: InstitutionCode, key: PublicKey) -> Key {
    Key { owner: Actor::Account(cash_account(code)), key }
}

/// Only an account can grant reading.
fn is_of_cash(key: &RestrictedKey) -> bool {
    key.terms.permissions.contains(&KeyPermission::Read)
}

fn role_of(key: &RestrictedKey) -> Option<Role> {
    let has = |permission: KeyPermission| key.terms.permissions.contains(&permission);
    if has(KeyPermission::Officer) { Some(Role::Officer) } else { has(KeyPermission::Teller).then_some(Role::Teller) }
}

async fn find_cash_account(client: &Client, code: InstitutionCode) -> Result<Option<Account>, Failure> {
    match client.account(&cash_account(code).to_string()).await {
        Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => Ok(None),
        other => Ok(Some(other?)),
    }
}

async fn keys_of(client: &Client, owner: Actor) -> Result<Vec<RestrictedKey>, Failure> {
    let query = RestrictedKeysQuery { owner: owner.into(), after: None };
    let page: RestrictedKeyPage = client.pages(RESTRICTED_KEYS, &query).all().await?;
    Ok(page.keys)
}

async fn granted(client: &Client, Key { owner, key }: Key) -> Result<Option<RestrictedKey>, Failure> {
    Ok(keys_of(client, owner).await?.into_iter().find(|each| each.key.0 == key))
}

fn key_set(keys: &[WeightedKey], threshold: u32) -> Result<KeySet, Failure> {
    let mut read = Vec::new();
    for each in keys {
        read.push(account::WeightedKey { key: parse("operator key", &each.key)?, weight: each.weight });
    }
    let keys = List::try_from(read).map_err(|reason| Failure::usage(format!("operator keys: {reason}")))?;
    Ok(KeySet { threshold, keys })
}

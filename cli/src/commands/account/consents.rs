//! What outlives a change of an account's keys: listing it, and deciding whether to suspend it.

use crate::commands::shop::granted_keys;
use crate::context::{GlobalArguments, has_protocol_4};
use crate::terminal::output;
use crate::terms::signed_terms::confirm;
use clap::Args;
use futures::future::join3;
use serde::Deserialize;
use std::io::IsTerminal;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::needs_protocol_4;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::authority::{CONSENTS, Consent, ConsentKind, ConsentPage, ConsentsQuery};
use syndic_client::api::families::restricted_key::{RESTRICTED_KEYS, RestrictedKeyPage, RestrictedKeysQuery};
use syndic_client::api::outstanding::OutstandingQuery;
use syndic_client::api::text::AccountText;
use syndic_client::api::wallet::{AllReservationsQuery, RESERVATIONS, ReservationPage};
use syndic_client::client::{Client, ClientError, Page};
use syndic_rules::outstanding::{groups, is_authorised, sender};
use syndic_types::account::AccountId;
use syndic_types::instruction::Actor;

/// The longest that listing may delay the replacement of a stolen key.
const PATIENCE: Duration = Duration::from_secs(5);
/// The most entries of one list that a change of keys shows.
const SHOWN_MAX: usize = 50;

/// Whether a change of keys also suspends the account's consents.
#[derive(Debug, Args)]
pub(crate) struct Suspension {
    /// Also suspend all mandates, standing orders and quotes until each is confirmed, as after the theft of a key. Needs
    /// protocol 4 [default: ask at a terminal, and otherwise keep them]
    #[arg(long)]
    pub(crate) suspend_consents: bool,
    /// Do not ask at a terminal before voiding scheduled files and approved requests
    #[arg(long)]
    allow_unpaid: bool,
}

/// A page of an account's open reservations, agreements and contracts.
#[derive(Deserialize)]
struct OpenItems(ReservationPage);

impl Page for OpenItems {
    const CURSOR: &'static str = "after";

    fn cursor(&self) -> Option<String> {
        self.0.next.clone()
    }

    fn append(&mut self, following: Self) {
        self.0.reservations.extend(following.0.reservations);
        self.0.next = following.0.next;
    }
}

async fn all(client: &Client, account: AccountId) -> Result<Vec<Consent>, ClientError> {
    let query = ConsentsQuery { account: AccountText(account), after: None, limit: None };
    Ok(client.pages::<ConsentPage>(CONSENTS, &query).all().await?.consents)
}

const fn noun(kind: ConsentKind) -> &'static str {
    match kind {
        ConsentKind::Mandate => "mandate",
        ConsentKind::StandingOrder => "standing order",
        ConsentKind::Quote => "quote",
    }
}

pub(super) async fn list(global: &GlobalArguments, client: &Client, account: AccountId) -> Result<(), Failure> {
    let page = ConsentPage { consents: all(client, account).await?, next: None };
    global.answer(&page, || {
        let mut rows = table(["kind", "suspended", "description"]);
        for consent in &page.consents {
            let suspended = if consent.is_suspended { "yes" } else { "no" };
            rows.add_row([noun(consent.kind), suspended, consent.description.as_str()]);
        }
        if page.consents.is_empty() {
            format!("{account} has no mandates, standing orders or quotes")
        } else {
            text(&rows)
        }
    });
    Ok(())
}

/// Says which of an account's consents of one kind are suspended, and which command confirms them.
pub(crate) async fn note_suspended(client: &Client, account: AccountId, kind: ConsentKind, command: &str) {
    if !has_protocol_4(client).await.unwrap_or(true) {
        return;
    }
    match all(client, account).await {
        Ok(consents) => {
            for consent in consents.iter().filter(|consent| consent.is_suspended && consent.kind == kind) {
                output::note(format_args!("note:  suspended until `syndic {command}`: {}", consent.description));
            }
        }
        // A creditor's credential cannot read the payer's consents.
        Err(ClientError::Problem(problem)) if problem.status == 403 => {}
        Err(error) => output::note(format_args!("warning: cannot tell which of them are suspended: {error}")),
    }
}

async fn in_time<T>(reading: impl Future<Output = Result<T, ClientError>>) -> Result<T, String> {
    match tokio::time::timeout(PATIENCE, reading).await {
        Ok(answer) => answer.map_err(|error| error.to_string()),
        Err(_) => Err("the node did not answer in time".to_owned()),
    }
}

/// Prints a list, or why it is missing. Says whether it may have entries.
fn tell(what: &str, fate: &str, lines: Result<Vec<String>, String>) -> bool {
    match lines {
        Err(reason) => output::note(format_args!("warning: cannot list the {what}, which {fate}: {reason}")),
        Ok(lines) if lines.is_empty() => return false,
        Ok(lines) => {
            output::note(format_args!("note:  these {what} {fate}:"));
            lines.iter().take(SHOWN_MAX).for_each(|line| output::note(format_args!("  - {line}")));
            if lines.len() > SHOWN_MAX {
                output::note(format_args!("  - and {} more", lines.len() - SHOWN_MAX));
            }
        }
    }
    true
}

/// Lists what ends with an account's keys and what stays. Says whether consents may stay.
async fn review(client: &Client, account: AccountId, is_protocol_4: bool) -> bool {
    let keys_query = RestrictedKeysQuery { owner: Actor::Account(account).into(), after: None };
    let open_query =
        AllReservationsQuery { account: AccountText(account), after: None, all: is_protocol_4.then_some(true) };
    let (keys, consents, open) = join3(
        in_time(client.pages::<RestrictedKeyPage>(RESTRICTED_KEYS, &keys_query).all()),
        in_time(all(client, account)),
        in_time(client.pages::<OpenItems>(RESERVATIONS, &open_query).all()),
    )
    .await;
    let keys = keys.map(|page| {
        let lines = page.keys.iter().map(|each| match &each.terms.label {
            Some(label) => format!("{} ({})", each.key.0, label.0),
            None => each.key.0.to_string(),
        });
        lines.collect::<Vec<_>>()
    });
    let fate = if is_protocol_4 { "end for good" } else { "stop working, unless the present keys are set again" };
    tell("restricted keys", fate, keys);
    let open = open.map(|open| open.0.reservations.into_iter().map(|each| each.name).collect::<Vec<_>>());
    tell("reservations, agreements and contracts", "stay open", open);
    let consents = consents.map(|consents| {
        let live = consents.iter().filter(|consent| !consent.is_suspended);
        live.map(|consent| format!("{}: {}", noun(consent.kind), consent.description)).collect::<Vec<_>>()
    });
    tell(
        "mandates, standing orders and quotes",
        "can still debit the account unless they are ended or suspended",
        consents,
    )
}

/// Lists the stored files, payouts and approval requests that end with an account's keys. Says whether one was sure to pay.
async fn review_payments(client: &Client, account: AccountId) -> bool {
    let (what, fate) = ("stored files, payouts and approval requests", "become void and are never paid");
    let answer = in_time(client.outstanding_payments(&OutstandingQuery::of(Actor::Account(account)))).await;
    let mut all = match answer.and_then(|all| all.ok_or_else(|| "the node is of an earlier release".to_owned())) {
        Ok(all) => all,
        Err(reason) => {
            tell(what, fate, Err(reason));
            return false;
        }
    };
    all.retain(|each| each.is_bound_to_keys && sender(each) == account);
    let book = if all.is_empty() { AssetBook::default() } else { AssetBook::load(client).await.unwrap_or_default() };
    if tell(what, fate, Ok(groups(&all).iter().map(|group| group.text(&book.decimals)).collect())) {
        output::note(format_args!(
            "hint:  with the new keys, repeat each `syndic pay-file` with the same run, and submit each request under a new \
             reference; `syndic exceptions {account}` lists those that are left"
        ));
    }
    all.iter().any(is_authorised)
}

/// Lists the bank's grants that stay with a key instead of following the account.
async fn review_grants(client: &Client, account: AccountId) {
    let keys = in_time(granted_keys(client, account)).await;
    let lines = keys.map(|keys| keys.iter().map(|(key, prefix)| format!("{key} ({prefix}*)")).collect::<Vec<_>>());
    if tell("keys with a grant from the bank", "can still issue the shop's vouchers and points", lines) {
        output::note(format_args!(
            "hint:  ask the bank to run `syndic shop convert {account}` or `syndic shop revoke {account}`"
        ));
    }
}

fn is_wanted() -> bool {
    output::note("Suspend them until you confirm each one? Do so if a key was stolen. Type yes or no:");
    let mut answer = String::new();
    std::io::stdin().read_line(&mut answer).is_ok() && matches!(answer.trim(), "yes" | "y")
}

impl Suspension {
    /// Lists what a change of keys ends and leaves, and says whether to suspend the consents. A list that cannot be read does
    /// not stop the change.
    pub(crate) async fn decide(&self, client: &Client, account: AccountId, may_ask: bool) -> Result<bool, Failure> {
        // If the node does not say, the ledger refuses a suspension that it does not have.
        let can_suspend = has_protocol_4(client).await.unwrap_or(true);
        if self.suspend_consents && !can_suspend {
            return Err(needs_protocol_4("--suspend-consents"));
        }
        let (has_consents, voids, ()) = join3(
            review(client, account, can_suspend),
            review_payments(client, account),
            review_grants(client, account),
        )
        .await;
        if voids && may_ask && !self.allow_unpaid && std::io::stdin().is_terminal() && std::io::stderr().is_terminal() {
            confirm("Change the keys and void these payments? Type yes:")?;
        }
        if self.suspend_consents || !has_consents {
            return Ok(self.suspend_consents);
        }
        if !can_suspend {
            output::note(format_args!(
                "hint:  if a key was stolen, find them with `syndic mandate list --payer {account}`, `syndic standing-order list \
                 {account}` and `syndic fx list --provider {account}`, and end each with `syndic mandate revoke`, `syndic standing-order cancel` or \
                 `syndic fx cancel`"
            ));
            return Ok(false);
        }
        if may_ask && std::io::stdin().is_terminal() && std::io::stderr().is_terminal() && is_wanted() {
            output::note("note:  a retry with --reference also needs --suspend-consents");
            return Ok(true);
        }
        output::note(format_args!(
            "hint:  if a key was stolen, suspend them with `syndic account suspend-consents {account}` and the new keys"
        ));
        Ok(false)
    }
}

//! Keeping a bank's shared wallets payable once it has a private ledger.
//!
//! A wallet's number is derived from its key, so either ledger can have it. Gateways pay the shared one only if the
//! bank has recorded since its opening that its private ledger does not have that number.

use super::Publish;
use crate::context::GlobalArguments;
use crate::terminal::output;
use std::time::Duration;
use syndic_back_office::failure::{Failure, parse};
use syndic_client::api::account::{AccountStatus, AccountsAnswer, AccountsQuery, AccountsRequest};
use syndic_client::api::addressing::{Banks, shared_wallets_record};
use syndic_client::api::instruction::document_text;
use syndic_client::api::page::PAGE_LIMIT_MAX;
use syndic_client::api::record::Record;
use syndic_client::api::routes::ACCOUNTS_QUERY;
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::families::directory::{BooksKind, Profile, is_on_any_ledger};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, DocumentHash, Instruction};

/// The number before the first that is derived from a key.
const BEFORE_WALLETS: u64 = 99_999_999_999_999_999;

impl Publish {
    /// The record that keeps the wallets payable, if one is needed and true.
    pub(super) async fn wallets_record(
        &self,
        global: &GlobalArguments,
        shared: &Client,
        banks: &Banks,
        profile: &Profile,
    ) -> Result<Option<Instruction>, Failure> {
        let bank = self.institution;
        if profile.books != BooksKind::PrivateLedger {
            let error = format!("--keep-shared-wallets: {bank} has no private ledger");
            return if self.keep_shared_wallets { Err(Failure::usage(error)) } else { Ok(None) };
        }
        let advice = format!("run `syndic directory publish {bank} --keep-shared-wallets --private-node URL`");
        let (number, last) = unused_number(shared, bank).await?;
        if let Some(last) = last.filter(|_| self.signing.is_repeat()) {
            // A retry must be the transaction of its first attempt.
            let status = shared.transaction(parse("transaction", &last.transaction)?, None, Duration::ZERO).await?;
            if status.content.map(|content| content.reference) == self.signing.reference {
                return record(bank, number.saturating_sub(1)).map(Some);
            }
        }
        let had_no_books = banks.profiles.get(bank).is_some_and(|present| present.books == BooksKind::None);
        if self.keep_shared_wallets || !had_no_books {
            let (wallets, newest) = open_wallets(shared, bank).await?;
            let until = banks.shared_wallets_until.get(&bank).map(|until| until.get());
            if newest <= until && !self.keep_shared_wallets {
                return Ok(None);
            }
            match self.check_wallets(shared, &wallets).await {
                Ok(()) => {}
                Err(failure) if self.keep_shared_wallets => return Err(failure),
                Err(failure) => {
                    global.warn(format!(
                        "{bank} has shared wallets that cannot be paid from other ledgers, because {}: {advice}",
                        failure.error
                    ));
                    return Ok(None);
                }
            }
        }
        output::note(format_args!(
            "note:  the wallets that {bank} has on the shared ledger stay payable. Those opened there later cannot be \
             paid from other ledgers until you {advice}"
        ));
        record(bank, number).map(Some)
    }

    async fn check_wallets(&self, shared: &Client, wallets: &[AccountId]) -> Result<(), Failure> {
        let bank = self.institution;
        let (private, _) = self.private_ledger().await?.ok_or_else(|| {
            Failure::usage("they are not checked against its private ledger").hint(super::PRIVATE_NODE_HINT)
        })?;
        let narrow =
            || Failure::usage(format!("the check needs a credential for all accounts of {bank} on each ledger"));
        if shared.status().await?.credential.is_some_and(|own| own.scope != "all" && own.scope != bank.to_string()) {
            return Err(narrow());
        }
        for some in wallets.chunks(PAGE_LIMIT_MAX as usize) {
            let request = AccountsRequest { accounts: some.iter().copied().map(AccountText).collect() };
            let answer: AccountsAnswer = private.query(ACCOUNTS_QUERY, &request).await?;
            if !answer.hidden.is_empty() {
                return Err(narrow());
            }
            if let Some(both) = some.iter().find(|wallet| answer.missing.iter().all(|other| other.0 != **wallet)) {
                return Err(Failure::usage(format!("both ledgers have {both}, and its holders may differ"))
                    .hint("have its holder empty the shared one, and close that with `syndic account close`"));
            }
        }
        Ok(())
    }
}

/// A bank's open shared accounts with derived numbers, and the latest time at which one was opened.
async fn open_wallets(shared: &Client, bank: InstitutionCode) -> Result<(Vec<AccountId>, Option<u64>), Failure> {
    let after = Some(AccountId { institution: bank, number: BEFORE_WALLETS.into() }.to_string());
    let end = AccountNumber::from(2 * (BEFORE_WALLETS + 1));
    let mut query =
        AccountsQuery { institution: Some(bank.to_string()), after, limit: Some(PAGE_LIMIT_MAX), label: None };
    let (mut wallets, mut newest) = (Vec::new(), None);
    while query.after.is_some() {
        let page = shared.accounts(&query).await?;
        for found in page.accounts.iter().filter(|found| found.status != AccountStatus::Closed) {
            let account: AccountId = parse("account", &found.account)?;
            if account.number < end && is_on_any_ledger(account.number) {
                wallets.push(account);
                newest = newest.max(Some(found.opened.0));
            }
        }
        query.after = page.next;
    }
    Ok((wallets, newest))
}

/// The first number that a bank's records lack, and the record before it. They have no gaps, so the search halves.
async fn unused_number(shared: &Client, bank: InstitutionCode) -> Result<(u32, Option<Record>), Failure> {
    let (mut first, mut unused, mut last) = (0_u32, None::<u32>, None);
    while unused != Some(first) {
        let number = unused.map_or(first.saturating_mul(2), |unused| first + (unused - first) / 2);
        match recorded(shared, bank, &shared_wallets_record(number)).await? {
            Some(found) => (first, last) = (number.saturating_add(1), Some(found)),
            None => unused = Some(number),
        }
    }
    Ok((first, last))
}

/// An institution's record, if it has made it.
pub(super) async fn recorded(
    shared: &Client,
    bank: InstitutionCode,
    document: &DocumentHash,
) -> Result<Option<Record>, Failure> {
    match shared.record(&bank.to_string(), &document_text(document)).await {
        Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => Ok(None),
        answer => Ok(Some(answer?)),
    }
}

fn record(bank: InstitutionCode, number: u32) -> Result<Instruction, Failure> {
    let (by, document) = (Actor::Institution(bank), shared_wallets_record(number));
    Ok(Instruction::RecordPut { by, document, topic: parse("topic", "shared wallets stay payable")?, supersedes: None })
}

//! Moving a customer from the shared ledger to its bank's private ledger.
//!
//! - each step follows from the state of both ledgers, so a repeat resumes the move;
//! - the private account is opened with the alias that names it as the successor, and only such an account is paid;
//! - a deposit takes the balance that is there, so a repeat finds nothing to pay again;
//! - the shared account is closed last, and the ledger refuses that while it has a balance or an open deposit.

mod obstacles;

pub use obstacles::Obstacles;

use crate::assets::AssetBook;
use crate::failure::{Exit, Failure, parse};
use crate::feedback::note;
use crate::pay_file::accounts::key_set;
use crate::sending::send_all;
use crate::signing_key::{SigningKey, random};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use syndic_client::api::account::{Account, AccountStatus};
use syndic_client::api::addressing::{Banks, MOVED_LABEL, SharedAccount, moved_alias};
use syndic_client::api::families::alias::{ALIASES, Aliases, AliasesQuery};
use syndic_client::api::families::direct::views::{DEPOSITS, DepositPage, DepositState, DepositsQuery};
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::api::text::InstitutionText;
use syndic_client::client::Client;
use syndic_client::routing::PayerSecret;
use syndic_types::account::{AccountId, AccountNumber, KeySet, Label};
use syndic_types::asset::AssetCode;
use syndic_types::families::alias::{self, ALIASES_MAX, Action, Alias};
use syndic_types::families::directory::{BooksKind, Location, Profile, contains, is_on_any_ledger};
use syndic_types::families::policy;
use syndic_types::instruction::{Actor, Instruction, PaymentId, Transfer, TransferAmount};
use syndic_types::numbers::Amount;

/// How often the balance is moved before the command gives up on an account that keeps receiving money.
const ROUNDS_MAX: usize = 10;
/// How often an open deposit is read.
const PAUSE: Duration = Duration::from_millis(250);
const RESUME: &str = "run the same command again, which resumes the move";

/// A move, as the operator asks for it.
pub struct Move<'a> {
    pub shared: &'a Client,
    pub private: &'a Client,
    /// The account on the shared ledger.
    pub from: AccountId,
    /// The account on the private ledger.
    pub to: AccountId,
    /// The points and vouchers that the holder gives up.
    pub abandoned: &'a [AssetCode],
    /// How long to wait for each transaction, and for the bank to accept a deposit.
    pub patience: Duration,
}

/// The keys that sign a move.
pub struct Keys {
    pub holder: Vec<SigningKey>,
    /// The bank's operator keys on the shared ledger.
    pub shared_operator: Vec<SigningKey>,
    pub private_operator: Vec<SigningKey>,
}

/// The remaining steps of a move that both ledgers allow.
pub struct Remaining {
    keys: KeySet,
    label: Label,
    /// Whether the private account exists.
    is_open: bool,
    /// The aliases that the private account still lacks.
    aliases: Vec<Alias>,
    /// The shared account that makes the deposits, if the private ledger can have no proxy account for the old one.
    /// It has the holder's keys, so the money is the holder's at every step.
    transit: Option<AccountId>,
}

impl Move<'_> {
    /// Checks both accounts, and changes nothing. None if the move is complete.
    pub async fn remaining(&self) -> Result<Option<Remaining>, Failure> {
        let (from, to, bank) = (self.from, self.to, self.from.institution);
        let banks = self.shared.addressing().await?;
        let (profile, has_proxy) = self.check_ledgers(&banks).await?;
        let old = self.shared.account(&from.to_string()).await?;
        let new = find(self.private, to).await?;
        let present = aliases_of(self.private, to).await?;
        if new.is_some() && !present.contains(&moved_alias(from)) {
            return Err(Failure::usage(format!("{to} exists, and was not opened for the move of {from}"))
                .hint("choose an unused number for --to, or the one with which this move began"));
        }
        if old.status == AccountStatus::Closed {
            return match (SharedAccount::from(&old).has_moved, new) {
                (true, Some(_)) => Ok(None),
                (true, None) => Err(Failure::usage(format!("{from} has already moved, but not to {to}")).hint(
                    format!("`syndic alias show {}` on the private ledger names its account", moved_alias(from)),
                )),
                (false, _) => Err(Failure::usage(format!("{from} is closed"))),
            };
        }
        if banks.locate(from, Some(SharedAccount::from(&old))) != Location::Shared {
            return Err(ambiguous(from));
        }
        let keys = key_set(&old)?;
        if let Some(new) = &new {
            check_holder(new, &keys, from)?;
        }
        let transit = if has_proxy { None } else { Some(self.transit(&profile, &keys).await?) };
        let mut aliases = private_aliases(from, has_proxy, &profile, aliases_of(self.shared, from).await?);
        aliases.retain(|alias| !present.contains(alias));
        if aliases.len() + present.len() > ALIASES_MAX {
            return Err(Failure::usage(format!("{to} would need more than {ALIASES_MAX} aliases"))
                .hint(format!("have {bank} remove one that is not in use, with `syndic alias remove {from} ALIAS`")));
        }
        Ok(Some(Remaining { keys, label: parse("label", &old.label)?, is_open: new.is_some(), aliases, transit }))
    }

    /// Gives the bank's profile, and whether its private ledger can have a proxy account for the old id.
    async fn check_ledgers(&self, banks: &Banks) -> Result<(Profile, bool), Failure> {
        let (from, to, bank) = (self.from, self.to, self.from.institution);
        if self.shared.gateway().await?.is_some() {
            return Err(Failure::usage("--node is a private ledger").hint("name a node of the shared ledger"));
        }
        let gateway = self.private.gateway().await?.filter(|gateway| gateway.bank.0 == bank).ok_or_else(|| {
            Failure::usage(format!("{} is not a node of the private ledger of {bank}", self.private.node()))
                .hint("correct --private-node or --private-profile, or run `syndic-gateway setup` first")
        })?;
        let profile = banks.profiles.get(bank).filter(|profile| profile.books == BooksKind::PrivateLedger);
        let has_ranges = gateway.shared_numbers.as_ref().is_some_and(|ranges| !ranges.is_empty());
        let Some(profile) = profile.filter(|_| has_ranges && banks.reads_v3(bank)) else {
            return Err(Failure::usage(format!(
                "a move needs the private numbers of {bank} on both ledgers, and gateways with line version 3"
            ))
            .hint("run `syndic directory publish` with --private-numbers, and then `syndic-gateway upgrade`"));
        };
        let is_private = contains(&profile.private_numbers, to.number) && !is_on_any_ledger(to.number);
        if to.institution != bank || !is_private || gateway.is_proxy(to) {
            return Err(Failure::usage(format!("--to: {to} is not among the private numbers of {bank}"))
                .hint("`syndic directory list` shows them"));
        }
        if find(self.shared, to).await?.is_some() {
            return Err(Failure::usage(format!("--to: the shared ledger has {to}")).hint("choose an unused number"));
        }
        let has_proxy = gateway.is_proxy(from) && !contains(&profile.private_numbers, from.number);
        if !has_proxy && find(self.private, from).await?.is_some() {
            return Err(Failure::usage(format!(
                "the private ledger has an account {from} too, so payments to that id would have two payees"
            ))
            .hint("open a new account for this customer, and close the shared one with `syndic account close`"));
        }
        Ok((profile.clone(), has_proxy))
    }

    /// The transit account, which is unused or this move's.
    async fn transit(&self, profile: &Profile, keys: &KeySet) -> Result<AccountId, Failure> {
        let from = self.from;
        let transit = transit_of(from).filter(|own| !contains(&profile.private_numbers, own.number));
        let transit = transit.ok_or_else(|| {
            Failure::usage(format!("{from} needs a transit account, and no shared number is free for that"))
                .hint("open a new account for this customer, and close the shared one with `syndic account close`")
        })?;
        if let Some(found) = find(self.shared, transit).await? {
            if found.label != transit_label(from) {
                return Err(Failure::usage(format!("{transit} exists, and is not the transit account of {from}"))
                    .hint(format!("if it is, restore its label {:?}", transit_label(from))));
            }
            check_holder(&found, keys, from)?;
        }
        Ok(transit)
    }

    /// Takes the remaining steps.
    pub async fn carry_out(&self, remaining: &Remaining, keys: &Keys) -> Result<(), Failure> {
        self.check_keys(remaining, keys).await?;
        self.open(remaining, keys).await?;
        let book = AssetBook::load(self.shared).await?;
        let mut deposits = self.open_deposits(remaining).await?;
        for _ in 0..ROUNDS_MAX {
            self.await_accepted(&deposits).await?;
            deposits = self.deposit_balances(remaining, keys, &book).await.map_err(resumable)?;
            if deposits.is_empty() {
                match self.close(remaining, keys).await {
                    Err(failure) if failure.has_code("account_not_empty") && self.has_money().await? => {}
                    outcome => return outcome.map_err(resumable),
                }
            }
        }
        Err(Failure::new(Exit::Unknown, format!("{} keeps receiving money, and is still open", self.from)).hint(RESUME))
    }

    /// The shared ledger's keys sign only after the private account is open, which is too late to find a wrong one.
    async fn check_keys(&self, remaining: &Remaining, keys: &Keys) -> Result<(), Failure> {
        let (from, bank) = (self.from, self.from.institution.to_string());
        if !remaining.keys.is_met_by(&keys.holder.iter().map(SigningKey::public).collect::<Vec<_>>()) {
            return Err(Failure::usage(format!("--holder-key: these keys cannot sign for {from}; nothing was sent"))
                .hint(format!("`syndic account show {from}` lists its keys and their threshold")));
        }
        let given: BTreeSet<String> = keys.shared_operator.iter().map(|key| key.public().to_string()).collect();
        let is_operator = self.shared.institutions().await?.institutions.iter().any(|each| {
            let signed = each.operator_keys.iter().filter(|key| given.contains(&key.key));
            each.code == bank && signed.map(|key| u64::from(key.weight)).sum::<u64>() >= u64::from(each.threshold)
        });
        if !is_operator {
            return Err(Failure::usage(format!("--key: these keys cannot sign for {bank}; nothing was sent"))
                .hint("give its operator keys on the shared ledger"));
        }
        Ok(())
    }

    async fn open(&self, remaining: &Remaining, keys: &Keys) -> Result<(), Failure> {
        let (from, to) = (self.from, self.to);
        let opening = |account, label| Instruction::AccountOpen { account, keys: remaining.keys.clone(), label };
        let mut instructions = Vec::from_iter((!remaining.is_open).then(|| opening(to, remaining.label.clone())));
        for alias in remaining.aliases.iter().cloned() {
            instructions.push(alias::Instruction { owner: Actor::Account(to), alias, action: Action::Add }.into());
        }
        if !instructions.is_empty() {
            let hint = format!("if the move of {from} began with that account, resume it with that account as --to");
            let sent = send_all(self.private, &keys.private_operator, instructions, self.patience).await;
            sent.map_err(|failure| failure.hint_for("alias_taken", hint))?;
            note(format_args!("{to} is open on the private ledger"));
        }
        if let Some(transit) = remaining.transit
            && find(self.shared, transit).await?.is_none()
        {
            let instructions = vec![opening(transit, parse("label", &transit_label(from))?)];
            send_all(self.shared, &keys.shared_operator, instructions, self.patience).await.map_err(resumable)?;
        }
        Ok(())
    }

    /// The deposits with its own bank that an earlier run may have left open.
    async fn open_deposits(&self, remaining: &Remaining) -> Result<Vec<PaymentId>, Failure> {
        let query = DepositsQuery::new(InstitutionText(self.from.institution));
        let all = self.shared.pages::<DepositPage>(DEPOSITS, &query).all().await?.deposits;
        let payer = remaining.transit.unwrap_or(self.from);
        Ok(all.iter().filter(|own| own.payer.0 == payer && own.amount.0 > 0).map(|own| own.id.0).collect())
    }

    async fn await_accepted(&self, deposits: &[PaymentId]) -> Result<(), Failure> {
        let (started, bank) = (Instant::now(), self.from.institution);
        for id in deposits {
            loop {
                match self.shared.deposit(id).await?.map(|found| (found.status, found.code)) {
                    Some((DepositState::Accepted, _)) => break,
                    Some((DepositState::Rejected, code)) => {
                        let code = code.map(|code| code.0.to_string()).unwrap_or_default();
                        let error = format!("{bank} rejected the deposit {id} with {code}, and the money is back");
                        return Err(Failure::new(Exit::Refused, error)
                            .hint(format!("find the cause in the gateway's log; then {RESUME}")));
                    }
                    _ if started.elapsed() >= self.patience => {
                        return Err(Failure::new(Exit::Unknown, format!("{bank} has not answered the deposit {id}"))
                            .hint(format!("check that its gateway runs; then {RESUME}")));
                    }
                    _ => tokio::time::sleep(PAUSE).await,
                }
            }
        }
        Ok(())
    }

    /// Deposits the whole balance of each currency.
    async fn deposit_balances(
        &self,
        remaining: &Remaining,
        keys: &Keys,
        book: &AssetBook,
    ) -> Result<Vec<PaymentId>, Failure> {
        let (from, to, payer) = (self.from, self.to, remaining.transit.unwrap_or(self.from));
        let mut deposits = Vec::new();
        // A rejected deposit has gone back to the transit account.
        for source in remaining.transit.into_iter().chain([from]) {
            for (asset, units) in self.balances(source, false).await? {
                let route = self.shared.route(to, asset).await?;
                if !route.is_deposit() {
                    return Err(Failure::usage(format!("{to} cannot be paid in {asset} from the shared ledger")));
                }
                let mut instructions = Vec::new();
                if source != payer {
                    instructions.push(Instruction::Transfer(transfer((source, payer), asset, units)));
                }
                let instruction = u8::from(source != payer);
                let mut deposit = transfer((payer, to), asset, units);
                deposit.remittance = Some(parse("remittance", &format!("balance of {from}"))?);
                let mut details = PaymentDetails::default();
                details.payer_name = remaining.label.to_string();
                instructions.extend(route.instructions(deposit, &details, Some(&PayerSecret(random()?)))?);
                let status = send_all(self.shared, &keys.holder, instructions, self.patience).await?;
                let id = PaymentId { transaction: parse("transaction", &status.id)?, instruction };
                note(format_args!("deposited {} for {to} as payment {id}", book.text(units, asset.as_str())));
                deposits.push(id);
            }
        }
        Ok(deposits)
    }

    async fn close(&self, remaining: &Remaining, keys: &Keys) -> Result<(), Failure> {
        let account = self.from;
        let mut instructions = vec![Instruction::AccountLabel { account, label: parse("label", MOVED_LABEL)? }];
        for (asset, _) in self.balances(account, true).await? {
            instructions.push(policy::Instruction::Abandon { asset, account }.into());
        }
        instructions.push(Instruction::AccountClose { account });
        instructions.extend(remaining.transit.map(|account| Instruction::AccountClose { account }));
        let signers = [keys.holder.clone(), keys.shared_operator.clone()].concat();
        send_all(self.shared, &signers, instructions, self.patience).await.map(drop)
    }

    async fn has_money(&self) -> Result<bool, Failure> {
        Ok(!self.balances(self.from, false).await?.is_empty())
    }

    /// A shared account's available units of the assets that are abandoned, or of all others.
    async fn balances(&self, account: AccountId, are_abandoned: bool) -> Result<Vec<(AssetCode, u64)>, Failure> {
        let mut found = Vec::new();
        for holding in self.shared.balances(&account.to_string()).await?.balances {
            let asset: AssetCode = parse("asset", &holding.asset)?;
            if holding.available.0 > 0 && self.abandoned.contains(&asset) == are_abandoned {
                found.push((asset, holding.available.0));
            }
        }
        Ok(found)
    }
}

/// An account, or none if the ledger lacks it. One that the credential may not read is an error.
async fn find(client: &Client, account: AccountId) -> Result<Option<Account>, Failure> {
    match client.account(&account.to_string()).await {
        Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => Ok(None),
        answer => Ok(Some(answer?)),
    }
}

async fn aliases_of(client: &Client, account: AccountId) -> Result<Vec<Alias>, Failure> {
    let listed: Aliases = client.fetch(ALIASES, &AliasesQuery { owner: account.to_string() }).await?;
    listed.aliases.iter().map(|text| parse("alias", text)).collect()
}

/// The failure for an id that other ledgers cannot pay, before a move or after it.
fn ambiguous(account: AccountId) -> Failure {
    let bank = account.institution;
    if is_on_any_ledger(account.number) {
        return Failure::usage(format!("{bank} has not recorded that only the shared ledger has the wallet {account}"))
            .hint(format!("first run `syndic directory publish {bank} --keep-shared-wallets --private-node URL`"));
    }
    Failure::usage(format!("{account} is among the private numbers of {bank}, so payments to it could not follow"))
        .hint("open a new account for this customer, and close the shared one with `syndic account close`")
}

/// Refuses an account that the old account's holder does not control.
fn check_holder(found: &Account, keys: &KeySet, from: AccountId) -> Result<(), Failure> {
    let (account, own) = (&found.account, key_set(found)?);
    if found.status != AccountStatus::Active {
        return Err(Failure::usage(format!("{account} is frozen or closed, so {from} cannot move")));
    }
    let has_same_keys = own.keys.len() == keys.keys.len() && own.keys.iter().all(|key| keys.keys.contains(key));
    if own.threshold != keys.threshold || !has_same_keys {
        return Err(Failure::usage(format!("{account} has other keys than {from}; nothing was sent"))
            .hint("give both the same keys with `syndic account set-keys`"));
    }
    Ok(())
}

/// The aliases of the private account, given those of the shared one.
fn private_aliases(from: AccountId, has_proxy: bool, profile: &Profile, mut shared: Vec<Alias>) -> Vec<Alias> {
    let (id, number) = (from.to_string(), from.number.to_string());
    // These name the old id by themselves, and the ledger lets no other account have them.
    shared.retain(|alias| {
        let text = alias.as_str();
        text != id && text != number && profile.patterns().all(|pattern| pattern.number(text).is_none())
    });
    // The old number as an alias keeps anybody from opening an account with it.
    let reserved = alias::normalised(&number).filter(|_| !has_proxy);
    [moved_alias(from)].into_iter().chain(reserved).chain(shared).collect()
}

/// An account's transit account: 9, and its number in 19 digits.
fn transit_of(account: AccountId) -> Option<AccountId> {
    let number = AccountNumber::parse(&format!("9{:0>19}", account.number.to_string())).ok()?;
    Some(AccountId { number, ..account })
}

fn transit_label(account: AccountId) -> String {
    format!("transit account of {account}")
}

fn transfer((from, to): (AccountId, AccountId), asset: AssetCode, units: u64) -> Transfer {
    let amount = TransferAmount::Exact(Amount::new(units));
    Transfer { from, to, asset, amount, order: None, end_to_end_id: None, remittance: None, refundable_until: None }
}

/// A failure after the first step. The ledger's own hint may be about a single transaction.
fn resumable(failure: Failure) -> Failure {
    let hint = match failure.hint.as_ref().filter(|_| failure.exit != Exit::Unknown) {
        Some(hint) => format!("{hint}. Then {RESUME}"),
        None => RESUME.to_owned(),
    };
    failure.hint(hint)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn account(number: &str) -> AccountId {
        AccountId { institution: "AB".parse().unwrap(), number: AccountNumber::parse(number).unwrap() }
    }

    #[test]
    fn the_private_account_gets_the_aliases_that_do_not_follow_from_the_old_id() {
        let mut profile = Profile::new(BooksKind::PrivateLedger, 2);
        profile.ibans = vec!["DEkk10000001nnnnnnnnnn".parse::<Alias>().unwrap()].try_into().unwrap();
        let (from, other) = (account("4321"), "IT60X0542811101000000123456");
        let aliases = |has_proxy| {
            let shared = ["DE39100000010000004321", "4321", other].map(|text| text.parse::<Alias>().unwrap());
            private_aliases(from, has_proxy, &profile, shared.into()).iter().map(Alias::to_string).collect::<Vec<_>>()
        };
        let marker = format!("EX.{from}");
        assert_eq!(aliases(true), [marker.as_str(), other]);
        assert_eq!(aliases(false), [marker.as_str(), "4321", other]);
    }

    #[test]
    fn each_number_of_up_to_19_digits_has_its_own_transit_account() {
        assert_eq!(transit_of(account("7")), Some(account("90000000000000000007")));
        assert_eq!(transit_of(account("100000000000000007")), Some(account("90100000000000000007")));
        assert_eq!(transit_of(account("10000000000000000007")), None);
    }
}

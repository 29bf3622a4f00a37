//! The fourth stage of a run: recording the clerk's decisions, storing the rows that have to wait, and paying the others.

use super::PayFile;
use super::decide::Judged;
use super::notes::{note_opened, note_warnings};
use super::plan::{Planned, unsent};
use super::read::{Job, PAYOUTS_SINCE, Work};
use super::rows::{outcome_of, row_of};
use super::stored::Timing;
use crate::approvals::key_of;
use crate::clock::now;
use crate::duplicates::{Checker, secret};
use crate::failure::Failure;
use crate::feedback::Progress;
use crate::pay_file::accounts::{Accounts, payers_of};
use crate::pay_file::forecast::{funding_stages, lacking_funds};
use crate::pay_file::orders::{Execution, Order};
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::Payments;
use crate::pay_file::sending::{CHUNK_ORDERS, Placed, Sender};
use crate::pay_file::stored_files::FileSummary;
use crate::pay_file::stored_files::comparing::{Row, Wanted};
use crate::pay_file::stored_files::storing::{Stored, Storer};
use crate::pay_file::{other_banks, payouts};
use crate::sending::{send_all, unless_done};
use crate::signing_key::SigningKey;
use futures::{StreamExt, TryStreamExt};
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;
use syndic_client::api::duplicates::{PaymentCheckReason as Reason, PaymentChecksRequest};
use syndic_client::api::families::idempotency::REPEATED;
use syndic_client::client::Client;
use syndic_rules::duplicates::decisions::refusal_key;
use syndic_types::account::AccountId;
use syndic_types::families::idempotency;
use syndic_types::families::payout::Mode;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;

/// How many keys one transaction claims. It is even, because a decision has two.
const KEYS_AT_ONCE: usize = 32;
/// How many such transactions are on their way at once.
const TRANSACTIONS_AT_ONCE: usize = 64;

/// Gives every row an outcome, and returns the stored files. Fails if the plan does not allow that.
pub(super) async fn send(
    job: &Job<'_>,
    work: &mut Work,
    judged: &mut Judged,
    planned: &Planned,
) -> Result<Vec<FileSummary>, Failure> {
    planned.verdict.clone()?;
    let (Job { command, client, book, keys, .. }, Work { orders, timing, accounts, warnings, pulled, .. }) =
        (job, work);
    let (payments, mut to_send) = (job.payments(), unsent(orders, &judged.outcomes));
    let mut warn = |found: Vec<String>| {
        note_warnings(&found);
        warnings.extend(found);
    };
    let mut lacking = lacking_funds(client, book, accounts, &timing.due_now(&to_send)).await?;
    let doomed = planned.later.refused.iter().filter_map(|(place, reason)| Some((orders.get(*place)?.line, reason)));
    lacking.extend(
        doomed
            .map(|(line, reason)| format!("{}: would be refused if it were due now: {reason}", job.input.place(line))),
    );
    warn(lacking);
    note_opened(&planned.opened, "will be opened first");
    command.rejection.rule_out();
    let claims = [&job.secret_claims, &judged.decided.claims];
    warn(Vec::from_iter(command.record(client, claims, (&accounts.signers(orders, keys), keys), job.protocol).await?));
    command.open_accounts(client, &to_send, accounts, keys).await?;
    let mut stored = command.store(timing, &payments, (accounts, keys), &mut to_send).await?;
    judged.outcomes.append(&mut stored.outcomes);
    let (signers, journal) = (accounts.signers(orders, keys), job.open_journal()?);
    let progress = Progress::start(u64::try_from(to_send.len()).unwrap_or(u64::MAX), "orders");
    let mut sent =
        command.send(job.sender(&signers, &journal, &progress), &mut to_send, accounts, job.protocol).await?;
    progress.finish();
    payments.settle(orders, &mut sent).await;
    command.settle_identities(&payments, orders, &mut sent).await;
    if job.protocol >= PAYOUTS_SINCE {
        warn(Vec::from_iter(command.record_refusals(&payments, (orders, &sent), &signers).await));
    }
    judged.outcomes.append(&mut sent);
    if !job.distant.is_empty() {
        *pulled = job.pulls()?.collect().await;
    }
    Ok(stored.files)
}

impl PayFile {
    /// Sends orders as payouts where the protocol has them and that is worth it, and otherwise one by one.
    async fn send(
        &self,
        sender: Sender<'_>,
        orders: &mut [Placed<'_>],
        accounts: &Accounts,
        protocol: u32,
    ) -> Result<BTreeMap<usize, Outcome>, Failure> {
        // A row may pass on what an earlier one received, and then the file's order matters.
        let payers = payers_of(orders.iter().map(|(_, order)| *order));
        if orders.iter().any(|(_, order)| payers.contains(&order.payee)) {
            match funding_stages(sender.client, accounts, orders).await {
                Ok(Some(stages)) => return sender.send_stages(&stages).await,
                // With one request at a time, transfers keep the file's order, which an asset's policy may need too.
                Ok(None) if orders.len().min(sender.in_flight) > CHUNK_ORDERS => {}
                _ => return sender.send(orders).await,
            }
        }
        if protocol < PAYOUTS_SINCE {
            return sender.send(orders).await;
        }
        let mode = if self.all_or_nothing { Mode::AllOrNothing } else { Mode::LineByLine };
        orders.sort_unstable_by_key(|(place, order)| (order.payer, order.is_deposit(), *place));
        let (groups, mut singles) = payouts::divide(orders, mode, |payer| !accounts.delegated.contains_key(payer));
        if self.all_or_nothing && !singles.is_empty() {
            return Err(Failure::usage(
                "--all-or-nothing: a payout can have at most 8 assets, and the total of each must fit 64 bits",
            ));
        }
        singles.sort_unstable_by_key(|(place, _)| *place);
        let for_lines = Sender { in_flight: self.in_flight.map_or(20_000, |count| count as usize), ..sender };
        let (mut lines, mut outcomes) = futures::try_join!(for_lines.pay_out(&groups, mode), sender.send(&singles))?;
        lines.sort_unstable_by_key(|(place, _)| *place);
        // From the end, so that the list shrinks as the map grows.
        while let Some((place, outcome)) = lines.pop() {
            outcomes.insert(place, outcome);
            if lines.len().is_multiple_of(50_000) {
                lines.shrink_to_fit();
            }
        }
        Ok(outcomes)
    }

    /// Opens the accounts that are missing for what will be sent: proxy accounts always, and others if that was asked for.
    async fn open_accounts(
        &self,
        client: &Client,
        to_send: &[(usize, &Order)],
        accounts: &mut Accounts,
        keys: &[SigningKey],
    ) -> Result<(), Failure> {
        let warning = other_banks::open_payees(client, accounts, to_send, Duration::from_secs(self.timeout)).await?;
        note_warnings(warning.as_slice());
        if accounts.missing.is_empty() || !self.open_accounts {
            return Ok(());
        }
        let mut codes: Vec<InstitutionCode> = Vec::new();
        let mut paths = Vec::new();
        for text in &self.operator_key {
            let (code, path) = text.split_once('=').ok_or_else(|| {
                Failure::usage(format!("--operator-key {text:?}: expected CODE=FILE, such as YZ=yz.key"))
            })?;
            codes.push(crate::failure::parse("--operator-key", code)?);
            paths.push(PathBuf::from(path));
        }
        let operators = codes.into_iter().zip(self.clerk.load_keys(&paths)?).collect();
        let payers = payers_of(to_send.iter().map(|(_, order)| *order));
        accounts.open_missing(client, &payers, keys.first(), &operators).await
    }

    /// Stores the rows that wait for approval or for their date, and leaves in `to_send` those that are to be paid now.
    pub(super) async fn store(
        &self,
        timing: &Timing,
        payments: &Payments<'_>,
        (accounts, keys): (&Accounts, &[SigningKey]),
        to_send: &mut Vec<Placed<'_>>,
    ) -> Result<Stored, Failure> {
        if !timing.stores_any() && timing.replaced.is_empty() {
            return Ok(Stored::default());
        }
        let mut rows: BTreeMap<AccountId, Vec<Row<'_>>> = BTreeMap::new();
        for &(place, order) in to_send.iter() {
            let due = timing.later.get(&place).copied().unwrap_or(Timestamp::ZERO);
            let is_local_day = self.stored.timezone.is_none()
                && matches!(self.stored.date.or(order.execution), Some(Execution::Date(_)));
            let local_day = self.stored.day_of(order, timing).filter(|_| is_local_day);
            rows.entry(order.payer).or_default().push(Row { place, order, due, local_day });
        }
        let storer = Storer {
            client: payments.client,
            book: payments.assets,
            wanted: Wanted {
                run: payments.run,
                mode: timing.mode,
                is_for_approval: timing.is_for_approval,
                kept: &timing.kept,
                now: now(),
            },
            zone: &timing.zone,
            keys,
            payers: &accounts.known,
            patience: Duration::from_secs(self.timeout),
            replaced: &timing.replaced,
            is_dry_run: self.dry_run,
        };
        let stored = storer.store(&rows).await?;
        to_send.retain(|(place, _)| !stored.outcomes.contains_key(place));
        assert!(
            to_send.is_empty() || self.dry_run || !timing.is_for_approval,
            "a row that needs approval was not stored"
        );
        Ok(stored)
    }

    /// Records the use of a secret and the decisions, before anything is paid. Gives a warning if the protocol does not let
    /// these keys do that.
    async fn record(
        &self,
        client: &Client,
        [secrets, decisions]: [&BTreeMap<AccountId, Vec<Instruction>>; 2],
        (signers, keys): (&BTreeMap<AccountId, Vec<SigningKey>>, &[SigningKey]),
        protocol: u32,
    ) -> Result<Option<String>, Failure> {
        let mut jobs = Vec::new();
        let mut warning = None;
        let keys_of = async |owner: AccountId| {
            let mut own = signers.get(&owner).filter(|_| protocol >= PAYOUTS_SINCE).cloned();
            if own.is_none() && ProtocolConfig::for_version(protocol).one_key_can_record_decisions {
                own = key_of(client, Actor::Account(owner), keys).await?.map(|key| vec![key]);
            }
            Ok::<_, Failure>(own)
        };
        for (&payer, claims) in secrets.iter().filter(|(_, claims)| !claims.is_empty()) {
            // Without a key of the payer, none of its rows can be paid or stored.
            let Some(own) = keys_of(payer).await? else { continue };
            secret::claim(client, (payer, &own), claims.clone(), Duration::from_secs(self.timeout)).await?;
        }
        for (owner, claims) in decisions {
            match keys_of(*owner).await? {
                Some(own) => jobs.extend(claims.chunks(KEYS_AT_ONCE).map(|some| (own.clone(), some))),
                None => {
                    warning = Some(format!(
                        "protocol {protocol} does not let these keys record which rows were skipped: delete those rows before you use the file again"
                    ))
                }
            }
        }
        let send = async |(own, some): &(Vec<SigningKey>, &[Instruction])| {
            unless_done(
                send_all(client, own, some.to_vec(), Duration::from_secs(self.timeout)).await.map(drop),
                REPEATED,
            )
        };
        let sent =
            futures::stream::iter(&jobs).map(send).buffer_unordered(TRANSACTIONS_AT_ONCE).try_collect::<()>().await;
        sent.map(|()| warning).map_err(|failure| {
            let error = format!("the decisions could not be recorded, so nothing was paid: {}", failure.error);
            Failure { error, ..failure }.hint("run the same command again")
        })
    }

    /// Records that rows of the run were refused, so that a later payment in their place stops them. Gives a warning if that fails.
    async fn record_refusals(
        &self,
        Payments { client, run, .. }: &Payments<'_>,
        (orders, sent): (&[Order], &BTreeMap<usize, Outcome>),
        signers: &BTreeMap<AccountId, Vec<SigningKey>>,
    ) -> Option<String> {
        let refused = sent.iter().filter(|(_, outcome)| matches!(outcome, Outcome::Refused { .. }));
        let payers: BTreeSet<AccountId> = refused.filter_map(|(place, _)| Some(orders.get(*place)?.payer)).collect();
        let send = async |payer: AccountId| {
            let claim = idempotency::Instruction::Claim { by: Actor::Account(payer), key: refusal_key(run.as_str()) };
            let failure = send_all(client, signers.get(&payer)?, vec![claim.into()], Duration::from_secs(self.timeout))
                .await
                .err()?;
            (!failure.has_code(REPEATED)).then_some(failure.error)
        };
        let errors: Vec<_> =
            futures::stream::iter(payers).map(send).buffer_unordered(TRANSACTIONS_AT_ONCE).collect().await;
        let error = errors.into_iter().flatten().next()?;
        Some(format!(
            "the refusals could not be recorded, so delete any refused row that you pay in another way: {error}"
        ))
    }

    /// Corrects the outcomes of the rows whose identity or order key another command took while this one was sending.
    async fn settle_identities(&self, payments: &Payments<'_>, orders: &[Order], sent: &mut BTreeMap<usize, Outcome>) {
        let was_overtaken = |outcome: &Outcome| match outcome {
            Outcome::Refused { code, .. } => code.as_deref() == Some("identity_paid"),
            other => matches!(other, Outcome::PaidBefore { .. } | Outcome::PaidOtherwise { .. }),
        };
        let overtaken = sent.iter().filter(|(_, outcome)| was_overtaken(outcome));
        let rows: Vec<(usize, &Order)> = overtaken
            .filter_map(|(place, _)| Some((*place, orders.get(*place).filter(|own| own.identity().is_some())?)))
            .collect();
        if rows.is_empty() {
            return;
        }
        let checker =
            Checker { client: payments.client, patience: Duration::from_secs(self.timeout), accepts_gaps: false };
        let row = |number: usize| rows.get(number).map(|(_, order)| row_of(order, payments.run));
        let findings = checker.check(&PaymentChecksRequest::default(), &row).await.ok();
        for (number, (place, order)) in rows.iter().enumerate() {
            let check = findings.as_ref().and_then(|all| all.checks.get(&number));
            let outcome = match check {
                _ if findings.as_ref().is_some_and(|all| all.used.contains(&number)) => continue,
                Some(check) if check.reason == Some(Reason::Identity) => outcome_of(order, check, payments.assets).0,
                _ => Outcome::Unknown {
                    transaction: None,
                    detail: "another command used its order id or its identity at the same time".to_owned(),
                },
            };
            sent.insert(*place, outcome);
        }
    }
}

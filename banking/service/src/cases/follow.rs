//! Copying the bank's own transactions from the chain to the bank store: decisions, cases and staff actions.
//!
//! It starts at the block that opened the cash account, so a node whose bank has no staff reads no blocks. The newest come first.

use super::status::Progress;
use super::steps::Applied;
use super::{all_pages, requests, steps};
use crate::Service;
use crate::failure::Failure;
use crate::history::missing::missing_history;
use crate::state::ledger_view::LedgerView;
use std::collections::BTreeSet;
use std::ops::Range;
use std::time::Duration;
use syndic_api_schema::bank::{DeclineReason, cash_account};
use syndic_api_schema::number::Whole;
use syndic_bank_store::{Action, Session};
use syndic_types::codec::encode;
use syndic_types::families::{approvals, hold, idempotency, restricted_key, rights};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::parties::NamesParties;
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::state::{StateKey, StateValue};
use tokio::time::Instant;

/// For how long one step reads blocks, and for how long a call begins further steps.
const READING_MAX: Duration = Duration::from_secs(1);
/// How many transactions are written together.
const STEP: usize = 100;
/// The setting that has the height and the digest of a recent block that was copied.
const TIP: &str = "tip";
/// How many blocks are copied again if a disaster recovery has replaced that one.
const REWIND_BLOCKS: u64 = 10_000;

/// How much of the chain the store reflects.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Coverage {
    Complete,
    /// The bank has never had a cash account, and so has no cases.
    NoStaff,
    Reading,
    /// This node lacks the rest, which ends with this block.
    Lacking(u64),
}

impl Coverage {
    /// Why cases and staff actions may be missing.
    pub fn gap(self) -> Option<String> {
        match self {
            Self::Complete | Self::NoStaff => None,
            Self::Reading => Some("the node is still reading older blocks".to_owned()),
            Self::Lacking(height) => Some(format!(
                "pay-outs and staff actions up to block {height} may be missing, because this node lacks that history: backfill it"
            )),
        }
    }
}

fn is_bank(bank: InstitutionCode, actor: Actor) -> bool {
    actor == Actor::Institution(bank) || actor == Actor::Account(cash_account(bank))
}

impl Applied {
    /// The signer; empty for the execution of an approved request, which anyone may send.
    pub fn signer(&self) -> String {
        match self.content.instructions.first() {
            Some(Instruction::Approvals(step)) if matches!(**step, approvals::Instruction::Execute { .. }) => {
                String::new()
            }
            _ => self.content.signers.first().map(ToString::to_string).unwrap_or_default(),
        }
    }

    /// The idempotency keys of a bank and of its cash account that it claims.
    pub fn claims(&self, bank: InstitutionCode) -> impl Iterator<Item = (Actor, &str)> {
        self.content.instructions.iter().filter_map(move |instruction| {
            let Instruction::Idempotency(claim) = instruction else { return None };
            let idempotency::Instruction::Claim { by, key } = &**claim else { return None };
            is_bank(bank, *by).then_some((*by, key.as_str()))
        })
    }
}

/// When the bank's cash account was opened.
pub fn staffed_since(service: &Service) -> Result<Option<Timestamp>, Failure> {
    let cash = service.shared.store.state(&StateKey::Account(cash_account(service.bank()?)))?;
    Ok(if let Some(StateValue::Account(state)) = cash { Some(state.opened) } else { None })
}

/// Copies the blocks that the store lacks, for a limited time. It always takes one step, so that a slow database, or a new
/// connection to it, neither stops the progress nor leaves a few new blocks unread.
pub fn catch_up(service: &Service) -> Result<Coverage, Failure> {
    let store = &service.bank_store;
    let bank = service.bank()?;
    // Nothing can be written until the right database is back, but its records can still be read.
    if store.is_shared() && store.doubt()?.is_some() {
        return Ok(Coverage::Reading);
    }
    let deadline = Instant::now() + READING_MAX;
    let Some(since) = staffed_since(service)? else {
        return requests::conclude_all(service).map(|()| Coverage::NoStaff);
    };
    let kept = service.heights_kept()?;
    let missing = missing_history(&service.shared.store)?;
    let mut floor = missing.map_or(1, |missing| missing.through.get() + 1);
    let gaps = || store.read(|session| session.gaps(1..kept.end.get()));
    if gaps()?.first().is_some_and(|gap| gap.start == 1)
        && missing.is_none_or(|missing| missing.time.is_some_and(|time| time < since))
    {
        let start = service.first_height_from(since, &kept)?;
        store.write(|session| session.cover(0..start.get()))?;
    }
    let mut has_copied = false;
    while let Some(gap) = gaps()?.pop() {
        if gap.end <= floor {
            return Ok(Coverage::Lacking(gap.end - 1));
        }
        if has_copied && Instant::now() >= deadline {
            return Ok(Coverage::Reading);
        }
        let mut found = Vec::new();
        let mut start = gap.end;
        let began = Instant::now();
        while start > gap.start.max(floor) && found.len() < STEP && began.elapsed() < READING_MAX {
            match read_block(service, bank, Height::new(start - 1))? {
                Some(own) => {
                    found.extend(own);
                    start -= 1;
                }
                None => floor = start,
            }
        }
        copy(service, bank, &found, start..gap.end)?;
        has_copied = true;
    }
    Ok(Coverage::Complete)
}

/// Makes up for missing blocks as far as the state allows.
pub fn bridge_gap(service: &Service) -> Result<(), Failure> {
    let open = service.bank_store.read(|session| all_pages(|after| session.cases(None, true, after)))?;
    open.iter().try_for_each(|case| steps::record_from_state(service, service.bank()?, case))
}

fn mark(service: &Service, height: u64) -> Result<Option<String>, Failure> {
    Ok(service.shared.store.block(Height::new(height))?.map(|block| format!("{height:020} {}", block.digest())))
}

/// Forgets the newest blocks if this chain has others in their place. Only a current node may call it.
pub fn check_chain(service: &Service, now: u64) -> Result<(), Failure> {
    let tip = service.bank_store.read(|session| session.setting(TIP))?;
    if let Some(height) = replaced(service, &tip)? {
        let from = height.saturating_sub(REWIND_BLOCKS).max(service.heights_kept()?.start.get());
        service.bank_store.write(|session| session.rewind(from, now).and_then(|()| session.set(TIP, "")))?;
    }
    Ok(())
}

/// The height of the tip, if this node has another block there.
fn replaced(service: &Service, tip: &str) -> Result<Option<u64>, Failure> {
    let Some(height) = tip.split(' ').next().and_then(|digits| digits.parse().ok()) else { return Ok(None) };
    Ok(mark(service, height)?.filter(|own| own != tip).map(|_| height))
}

/// Whether the bank's staff or operator can have signed an instruction, or it opens a case.
fn concerns(service: &Service, bank: InstitutionCode, time: Timestamp, instruction: &Instruction) -> bool {
    let is_issuer = |asset| {
        matches!(service.shared.store.state(&StateKey::Asset(asset)), Ok(Some(StateValue::Asset(own)))
        if own.issuer == bank && own.kind == syndic_types::asset::AssetKind::Currency)
    };
    match instruction {
        Instruction::Transfer(transfer) => transfer.from == cash_account(bank),
        Instruction::AccountOpen { account, .. }
        | Instruction::AccountFreeze { account, .. }
        | Instruction::AccountUnfreeze { account }
        | Instruction::AccountClose { account } => account.institution == bank,
        Instruction::AssetMint { asset, .. } | Instruction::AssetFreezeHolder { asset, .. } => is_issuer(*asset),
        Instruction::AccountSetKeys { account, .. } if steps::stopped_recovery(service, bank, *account, time.get()) => {
            true
        }
        Instruction::Sponsor { by, .. } | Instruction::Vote { by, .. } => *by == bank,
        Instruction::KeyRecovery(own) => own.account.institution == bank,
        Instruction::Hold(own) => {
            own.hold.payee == cash_account(bank) && !matches!(own.action, hold::Action::Reserve { .. })
        }
        Instruction::Rights(own) => {
            matches!(**own, rights::Instruction::Grant { account, .. } | rights::Instruction::Revoke { account }
            if account.institution == bank)
        }
        Instruction::Approvals(step) => is_bank(bank, step.key().owner),
        Instruction::Idempotency(_) | Instruction::RestrictedKey(_) => {
            instruction.named_parties().into_iter().any(|actor| is_bank(bank, actor))
        }
        _ => {
            let mut names_cash = false;
            instruction.each_party(&mut |party| names_cash |= party == Actor::Account(cash_account(bank)));
            names_cash
        }
    }
}

/// The bank's transactions in a block; none if this node lacks a part of the block.
fn read_block(service: &Service, bank: InstitutionCode, height: Height) -> Result<Option<Vec<Applied>>, Failure> {
    let Some(block) = service.shared.store.block(height)? else { return Ok(None) };
    let mut own = std::collections::BTreeMap::new();
    for digest in &block.batches {
        let Some(batch) = service.shared.batches.get(digest)? else { return Ok(None) };
        for (id, signed) in batch.ids.iter().zip(&batch.batch.content.transactions) {
            if signed
                .content
                .instructions
                .iter()
                .any(|instruction| concerns(service, bank, block.timestamp, instruction))
            {
                own.insert(*id, signed.content.clone());
            }
        }
    }
    let receipts = if own.is_empty() { Some(Vec::new()) } else { service.shared.store.receipts(height)? };
    let applied = |receipt: Receipt| {
        let content =
            own.remove(&receipt.transaction).filter(|_| matches!(receipt.outcome, Outcome::Applied { .. }))?;
        Some(Applied { height: height.get(), time: block.timestamp.get(), content, receipt })
    };
    Ok(receipts.map(|all| all.into_iter().filter_map(applied).collect()))
}

fn copy(service: &Service, bank: InstitutionCode, found: &[Applied], heights: Range<u64>) -> Result<(), Failure> {
    let store = &service.bank_store;
    let view = LedgerView::of(service)?;
    for some in found.chunks(STEP) {
        store.write(|session| some.iter().try_for_each(|applied| record(service, session, bank, applied)))?;
    }
    for applied in found {
        if let Some(Instruction::Approvals(step)) = applied.content.instructions.first()
            && let approvals::Instruction::Execute { reference, .. } = &**step
            && let Some(name) = reference.as_str().split(':').next()
            && let Some(row) = store.read(|session| requests::named(session, name))?
        {
            requests::conclude(service, &view, row, None)?;
        }
        for (owner, key) in applied.claims(bank) {
            let Some(row) = store.read(|session| requests::named(session, key))?.filter(|row| row.outcome.is_empty())
            else {
                continue;
            };
            let is_given = |name: &str| applied.claims(bank).any(|(_, other)| other == format!("{key}:{name}"));
            let seen = match DeclineReason::ALL.into_iter().find(|(_, name)| is_given(name)) {
                Some((reason, _)) => Progress::Declined(applied.receipt.transaction, reason),
                None => Progress::Approved(applied.receipt.transaction),
            };
            requests::conclude(service, &view, row, Some((owner, key, seen)))?;
        }
    }
    let newest = mark(service, heights.end - 1)?.unwrap_or_default();
    store.write(|session| {
        let tip = session.setting(TIP)?;
        if newest > tip && replaced(service, &tip)?.is_none() {
            session.set(TIP, &newest)?;
        }
        Ok(if heights.is_empty() { Ok(()) } else { session.cover(heights) }?)
    })
}

fn record(service: &Service, session: &Session, bank: InstitutionCode, applied: &Applied) -> Result<(), Failure> {
    let Applied { height, time, content, receipt } = applied;
    let mut parties = BTreeSet::new();
    for instruction in &content.instructions {
        parties.extend(instruction.named_parties());
        match instruction {
            Instruction::Approvals(step) => {
                if let approvals::Instruction::Submit { terms, .. } | approvals::Instruction::Approve { terms, .. } =
                    &**step
                {
                    parties.extend(terms.decoded().iter().flatten().flat_map(NamesParties::named_parties));
                } else if let Some(StateValue::Approvals(request)) =
                    service.shared.store.state(&StateKey::Approvals(step.key()))?
                {
                    parties.extend(request.terms.decoded().iter().flatten().flat_map(NamesParties::named_parties));
                }
            }
            Instruction::RestrictedKey(change) => {
                if let restricted_key::Instruction::Grant(key, terms) = &**change
                    && key.owner == Actor::Institution(bank)
                {
                    session.name_desk(&key.key.to_string(), *time, terms.label.as_str())?;
                }
            }
            Instruction::AccountClose { account } if account.institution == bank => {
                session
                    .change_customers(&[account.to_string()], &|_, customer| customer.closed = Some(Whole(*time)))?;
                let open = all_pages(|after| session.cases(Some(&account.to_string()), true, after))?;
                open.iter().try_for_each(|case| session.review_case(&case.id))?;
            }
            _ => {}
        }
    }
    steps::record(service, session, bank, applied)?;
    let mut subjects = Vec::from_iter(content.signers.iter().map(ToString::to_string));
    subjects.extend(
        parties
            .iter()
            .filter_map(|party| if let Actor::Account(account) = party { Some(account.to_string()) } else { None }),
    );
    for (_, key) in applied.claims(bank) {
        let name = key.split(':').next().unwrap_or(key);
        // If the case is in an older block, opening it files this action under its account.
        subjects.push(name.to_owned());
        subjects.extend(session.case(name)?.map(|case| case.account.0.to_string()));
        subjects.extend(requests::named(session, name)?.map(|request| request.account));
    }
    let object = receipt.transaction.to_string();
    let content = hex::encode(encode(content));
    Ok(session.log(
        &Action { height: *height, time: *time, kind: "transaction".to_owned(), by: applied.signer(), object, content },
        &subjects,
    )?)
}

/// Stores a new request.
pub fn add_request(service: &Service, row: &syndic_bank_store::Request) -> Result<(), Failure> {
    let attempt = || requests::add(service, row);
    if attempt()?.is_ok() {
        return Ok(());
    }
    // The counts include requests that were decided a moment ago.
    catch_up(service)?;
    attempt()?
}

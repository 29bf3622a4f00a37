//! How transactions open cases and move them on. Each step is an idempotency key, so the ledger lets it happen once.

use super::{requests, status};
use crate::Service;
use crate::failure::Failure;
use crate::history::outcome::postings_of;
use crate::state::ledger_view::LedgerView;
use syndic_api_schema::bank::{BankRequestKind, cash_account};
use syndic_api_schema::bank_records::{BankCase, CaseStep};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_bank_store::{Error, Session};
use syndic_types::account::AccountId;
use syndic_types::families::{key_recovery, rights};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::payment_record::Leg;
use syndic_types::receipt::Receipt;
use syndic_types::state::{AccountStatus, StateKey, StateValue};
use syndic_types::transaction::Transaction;

/// A transaction that the ledger applied.
pub struct Applied {
    pub height: u64,
    pub time: u64,
    pub content: Transaction,
    pub receipt: Receipt,
}

const PAY_OUT: &str = "handover-";
const DISPUTE: &str = "dispute-";
/// The steps that the bank's own keys take, by what follows the case's id.
const STEPS: [(&str, &str); 3] = [("", "claimed"), (":closed", "closed"), (":return", "return")];

pub fn step(kind: &str, time: u64, by: String, transaction: Option<String>) -> CaseStep {
    CaseStep { kind: kind.to_owned(), time: Whole(time), by, desk: None, transaction, text: None }
}

/// Whether an account's keys ended its recovery at a time, as a change of keys does too. Protocol 5 records that.
pub(crate) fn stopped_recovery(service: &Service, bank: InstitutionCode, account: AccountId, time: u64) -> bool {
    let Ok(Some(StateValue::Rights(state))) =
        service.shared.store.state(&StateKey::Rights(rights::Key::Recovery(account)))
    else {
        return false;
    };
    account.institution == bank
        && matches!(*state, rights::State::Recovery(own) if own.stage == rights::Stage::Stopped(Timestamp::new(time)))
}

/// The amounts that some legs mint, or pay from the cash account.
fn credits<'a>(cash: AccountId, legs: impl Iterator<Item = &'a Leg>) -> String {
    let from_bank = legs.filter(|leg| leg.from.is_none_or(|from| from == cash));
    from_bank.filter_map(|leg| Some(format!("{} {} {}\n", leg.to?, leg.asset, leg.amount.get()))).collect()
}

/// Stores the cases that a transaction opens, and the steps that it takes.
pub fn record(service: &Service, session: &Session, bank: InstitutionCode, applied: &Applied) -> Result<(), Error> {
    let postings = postings_of(&applied.receipt);
    let transaction = applied.receipt.transaction.to_string();
    let legs = Leg::all_of(postings);
    let cash = cash_account(bank);
    let mut count = 0;
    for (place, instruction) in (0..=u8::MAX).zip(&applied.content.instructions) {
        let is_own = |leg: &&Leg| postings.get(leg.postings.1).is_some_and(|credit| credit.instruction == place);
        let debit = legs.iter().filter(is_own).find(|leg| leg.to == Some(cash));
        if let Some((original, _)) = instruction.purpose().and_then(|purpose| purpose.original)
            && legs.iter().filter(is_own).any(|leg| leg.from == Some(cash))
        {
            let returned = step("returned", applied.time, applied.signer(), Some(transaction.clone()));
            let payment = format!("{}:{}", original.transaction, original.instruction);
            session.add_step(&payment, &returned, applied.height, &credits(cash, legs.iter().filter(is_own)))?;
        }
        let (prefix, kind, account, reference) = match instruction {
            Instruction::Hold(own) if debit.is_some() && own.hold.payer != cash => {
                (PAY_OUT, "pay-out", own.hold.payer, Some(own.hold.reference.to_string()))
            }
            Instruction::KeyRecovery(own)
                if own.account.institution == bank && own.action == key_recovery::Action::Object =>
            {
                (DISPUTE, "disputed-recovery", own.account, None)
            }
            Instruction::AccountSetKeys { account, .. } if stopped_recovery(service, bank, *account, applied.time) => {
                (DISPUTE, "disputed-recovery", *account, None)
            }
            _ => continue,
        };
        count += 1;
        let case = BankCase {
            // The first has the key that the console of release 0.3.0 claims.
            id: if count == 1 {
                format!("{prefix}{transaction:.32}")
            } else {
                format!("{prefix}{transaction:.32}-{count}")
            },
            kind: kind.to_owned(),
            status: String::new(),
            is_open: true,
            account: AccountText(account),
            transaction: transaction.clone(),
            opened: Whole(applied.time),
            asset: debit.map(|leg| AssetText(leg.asset)),
            amount: debit.map(|leg| Whole(leg.amount.get())),
            reference,
            request: None,
            return_key: None,
            steps: Vec::new(),
        };
        session.open_case(&case, applied.height, &format!("{transaction}:{place}"))?;
    }
    let credits = credits(cash, legs.iter());
    for (owner, key) in applied.claims(bank).filter(|(_, key)| key.starts_with(PAY_OUT) || key.starts_with(DISPUTE)) {
        let (id, suffix) = key.split_at(key.find(':').unwrap_or(key.len()));
        let kind = match STEPS.iter().find(|(own, _)| *own == suffix) {
            Some((_, kind)) if owner == Actor::Institution(bank) => kind,
            None if suffix.starts_with(":returned") => "returned",
            _ => continue,
        };
        session.add_step(
            id,
            &step(kind, applied.time, applied.signer(), Some(transaction.clone())),
            applied.height,
            &credits,
        )?;
    }
    Ok(())
}

/// Adds the steps that only the state shows, because this node lacks their blocks. Otherwise a case could be paid again once
/// the ledger has forgotten its keys.
pub(crate) fn record_from_state(service: &Service, bank: InstitutionCode, case: &BankCase) -> Result<(), Failure> {
    let view = LedgerView::of(service)?;
    let own = Actor::Institution(bank);
    let steps = STEPS.map(|(suffix, kind)| (own, format!("{}{suffix}", case.id), kind));
    let returns = return_key(&view, bank, case)?.map(|(owner, key)| (owner, key, "unverified"));
    let kept = service.heights_kept()?;
    let mut found = Vec::new();
    for (owner, key, kind) in steps.into_iter().chain(returns) {
        let Some(claim) = status::claim_state(&view, owner, &key)? else { continue };
        let transaction = Some(claim.transaction.to_string());
        let is_kept =
            service.shared.store.transaction_location(&claim.transaction)?.is_some_and(|at| kept.contains(&at.height));
        if !is_kept && case.steps.iter().all(|step| step.transaction != transaction) {
            let time = claim.until.saturating_sub(service.shared.genesis.parameters.order_retention);
            found.push(step(kind, time.get(), String::new(), transaction));
        }
    }
    if !found.is_empty() {
        service
            .bank_store
            .write(|session| found.iter().try_for_each(|step| session.add_step(&case.id, step, 0, "")))?;
    }
    Ok(())
}

/// Who pays a pay-out back, and under which key. The key changes only once the ledger refuses it to that payer, so that two
/// returns can never both execute.
fn return_key(
    view: &LedgerView<'_>,
    bank: InstitutionCode,
    case: &BankCase,
) -> Result<Option<(Actor, String)>, Failure> {
    let Some(asset) = &case.asset else { return Ok(None) };
    let is_issuer =
        matches!(view.snapshot.get(&StateKey::Asset(asset.0))?, Some(StateValue::Asset(own)) if own.issuer == bank);
    let payer = if is_issuer { Actor::Institution(bank) } else { Actor::Account(cash_account(bank)) };
    if case.steps.iter().any(|step| step.kind == "unverified") {
        return Ok(None);
    }
    // If the account is closed, a payment to another one may have been the return.
    let is_closed = matches!(view.snapshot.get(&StateKey::Account(case.account.0))?, Some(StateValue::Account(own)) if own.status == AccountStatus::Closed);
    let is_spent = |kind: &str| matches!(kind, "void" | "partial") || (kind == "misdirected" && !is_closed);
    let mut key = format!("{}:returned", case.id);
    let mut attempt = 1;
    while let Some(claim) = status::claim_state(view, payer, &key)?
        && case.steps.iter().any(|step| is_spent(&step.kind) && step.transaction == Some(claim.transaction.to_string()))
    {
        attempt += 1;
        key = format!("{}:returned:{attempt}", case.id);
    }
    Ok(Some((payer, key)))
}

/// A case for staff, with its request, or for its customer, without the steps.
pub fn describe(
    service: &Service,
    view: &LedgerView<'_>,
    mut case: BankCase,
    is_for_staff: bool,
) -> Result<BankCase, Failure> {
    if !is_for_staff {
        return Ok(BankCase { steps: Vec::new(), ..case });
    }
    if case.status == "returning" {
        case.return_key = return_key(view, service.bank()?, &case)?.map(|(_, key)| key);
    }
    if let Some(reference) = &case.reference
        && let Some(row) = service.bank_store.read(|session| session.request(reference))?
    {
        // Any account can give its hold the reference of another customer's request.
        let request = requests::describe(service, view, &row, true)?;
        case.request = request.filter(|own| own.account == case.account && own.kind == BankRequestKind::PayOut);
    }
    Ok(case)
}

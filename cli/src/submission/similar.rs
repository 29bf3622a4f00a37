//! The duplicate check of the payments in one transaction or approval request.
//!
//! A payment with neither an order key nor an invoice reference is stopped only if its text names a declared invoice.

use crate::context::GlobalArguments;
use crate::submission::acting::SigningArguments;
use crate::submission::approving;
use crate::submission::retrying::first_use;
use crate::terminal::output;
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::clock::now;
use syndic_back_office::duplicates::blinded::{has_blinded_ids, remove_ids};
use syndic_back_office::duplicates::{Checker, finding, is_protected, knows_identities, refusal, through_bank};
use syndic_back_office::failure::Failure;
use syndic_back_office::ordering;
use syndic_back_office::sending::instructions_of;
use syndic_back_office::sending::send;
use syndic_back_office::signing_key::SigningKey;
use syndic_back_office::statuses::Unreceived;
use syndic_client::api::duplicates::spelling::invoice_reference;
use syndic_client::api::duplicates::{
    ExistingPayment, IntendedPayment, PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status,
    PaymentChecksRequest,
};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_check::RECENT_PERIOD;
use syndic_client::api::payment_record::PaymentRecordKind;
use syndic_client::api::text::IdentityText;
use syndic_client::client::Client;
use syndic_client::tasks::keys::is_unavailable;
use syndic_rules::duplicates::decisions::single_refusal_key;
use syndic_rules::exceptions::approval_command;
use syndic_types::account::AccountId;
use syndic_types::families::idempotency;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::intended::Intended;
use syndic_types::payment_record::PaymentKind;

/// How long a payment waits for a check that can only warn.
const WARNING_PATIENCE: Duration = Duration::from_secs(2);

fn is_recognisable(payment: &Intended) -> bool {
    let is_named = payment.order.is_some() || invoice_reference(payment.end_to_end_id.as_deref(), "").is_some();
    is_named
        && match payment.kind {
            // Every date has the order's reference, so only a first date that is near can repeat a payment.
            PaymentKind::StandingOrder => payment.due < Some(now().saturating_add(RECENT_PERIOD)),
            PaymentKind::Distribution => true,
            // The terms of a contract state limits, not payments.
            PaymentKind::Settlement | PaymentKind::Contract => false,
            kind => !kind.is_reversal() && payment.payee.is_some(),
        }
}

fn name_of(payment: &Intended) -> String {
    payment.order.as_ref().map_or_else(|| "this payment".to_owned(), |order| format!("order {:?}", order.id.as_str()))
}

/// What to do about a payment that already waits.
pub(super) fn advice_while_pending(pending: &ExistingPayment, sender: AccountId) -> String {
    match (pending.file(), &pending.source) {
        (Some(file), _) => format!(
            "let the stored file pay it, which may still need approval, or cancel that file first with `syndic scheduled cancel {file} --payer {sender}`"
        ),
        (None, Some(request)) => format!(
            "have that request approved, or reject it first (`{}` shows it)",
            approval_command("show", Actor::Account(sender), request)
        ),
        (None, None) => "let that one be paid, or end it first".to_owned(),
    }
}

/// Stops a transaction if one of its payments looks like another. A retry is not stopped, because the ledger answers it with the
/// first outcome.
pub(crate) async fn check(
    global: &GlobalArguments,
    client: &Client,
    assets: &AssetBook,
    signing: &SigningArguments,
    instructions: &[Instruction],
) -> Result<(), Failure> {
    let named = match signing.allow_similar || signing.sealed_payee.is_some() {
        true => Vec::new(),
        false => check_texts(global, client, assets, instructions).await,
    };
    let all = instructions.iter().flat_map(Instruction::intended).chain(signing.pays.clone());
    let payments: Vec<Intended> =
        all.filter(|payment| !signing.allow_similar && is_recognisable(payment)).chain(named).collect();
    let Some(first) = payments.first() else { return Ok(()) };
    if is_retry(client, signing, first.sender(), instructions).await? {
        return Ok(());
    }
    let accepts_gaps = signing.is_repeat() || signing.unsigned.is_some();
    let checker = Checker { client, patience: Duration::from_secs(signing.timeout), accepts_gaps };
    // A single command for a row of a cancelled file is an explicit choice to pay it.
    let rows = |place: usize| payments.get(place).map(IntendedPayment::from);
    let mut findings = checker.check_reviving(PaymentChecksRequest::default(), &rows, true).await?;
    if signing.sealed_payee.is_some()
        && findings.checks.get(&0).is_none_or(|check| check.status == Status::New)
        && let Some(check) = blinded_match(checker, first).await?
    {
        findings.checks.insert(0, check);
    }
    for (payment, check) in findings.checks.iter().filter_map(|(place, check)| Some((payments.get(*place)?, check))) {
        let (text, other) = (finding(&name_of(payment), check, "", assets), check.payment.as_deref());
        let text = through_bank(text, signing.sealed_payee.and(payment.payee));
        if is_protected(check)
            || check.reason == Some(Reason::RepeatedRow)
            || is_first_attempt(client, signing, other).await?
        {
            continue;
        }
        if check.status == Status::New {
            global.warn(text);
            continue;
        }
        // An earlier attempt may have become final during the check.
        if is_retry(client, signing, first.sender(), instructions).await? {
            return Ok(());
        }
        let earlier = other.and_then(|other| other.payment.as_ref()).map(|id| id.0);
        let unreceived = Unreceived::find(client, earlier).await;
        let same = match other.filter(|other| other.is_pending()) {
            Some(pending) => advice_while_pending(pending, payment.sender()),
            None if check.reason == Some(Reason::MangledId) => "use its original order id".to_owned(),
            None => match unreceived {
                Some(own) => format!("it is {}: {}", own.state, own.advice),
                None if check.differs.is_empty() => "nothing is left to do".to_owned(),
                None => "pay only what is still owed".to_owned(),
            },
        };
        let failure = refusal(
            &text,
            &format!("if it is the same payment, {same}; add --allow-similar only if it is an additional one"),
        );
        let is_escrow = payment.kind == PaymentKind::Agreement
            && other.is_some_and(|other| other.kind == Some(PaymentRecordKind::Agreement));
        return Err(if is_escrow { failure.code("duplicate_terms") } else { failure });
    }
    Ok(())
}

/// Finds a payment with blinded ids that a deposit's order may repeat. Its order key does not protect against that.
async fn blinded_match(checker: Checker<'_>, payment: &Intended) -> Result<Option<PaymentCheck>, Failure> {
    if payment.order.is_none() || !knows_identities(checker.client).await? {
        return Ok(None);
    }
    let mut row = IntendedPayment::from(payment);
    remove_ids(&mut row);
    let mut options = PaymentChecksRequest::default();
    options.file = true;
    let mut found = checker.check(&options, &|place| (place == 0).then(|| row.clone())).await?;
    let is_match = |check: &PaymentCheck| {
        check.status == Status::Resembles && check.payment.as_deref().is_some_and(has_blinded_ids)
    };
    Ok(found.checks.remove(&0).filter(is_match).map(|mut check| {
        check.reason = Some(Reason::Amount);
        check
    }))
}

/// Checks the transfers that have only a text. Gives those that may repeat a declared invoice, and warns of others that a stored
/// file may pay too. They need no check, so a node that cannot make one stops nothing.
async fn check_texts(
    global: &GlobalArguments,
    client: &Client,
    assets: &AssetBook,
    instructions: &[Instruction],
) -> Vec<Intended> {
    let has_only_text =
        |each: &Intended| each.kind == PaymentKind::Transfer && each.remittance.is_some() && !is_recognisable(each);
    let transfers: Vec<Intended> = instructions.iter().flat_map(Instruction::intended).filter(has_only_text).collect();
    let (mut request, mut named) = (PaymentChecksRequest::default(), Vec::new());
    request.payments.extend(transfers.iter().map(IntendedPayment::from));
    if transfers.is_empty() {
        return named;
    }
    let Ok(Ok(answer)) = tokio::time::timeout(WARNING_PATIENCE, client.check_payments(&request)).await else {
        return named;
    };
    for (transfer, check) in transfers.into_iter().zip(&answer.checks) {
        let Some(other) = check.payment.as_ref().filter(|own| own.file().is_some() || own.identity.is_some()) else {
            continue;
        };
        if check.status == Status::New {
            let remark = if other.is_pending() { ", which stays payable" } else { "" };
            global.warn(format!("this payment has {}{remark}", finding("", check, "", assets)));
        } else {
            named.push(transfer);
        }
    }
    named
}

/// Whether the command's idempotency key, approval reference or order key is used, so that it cannot pay again.
pub(super) async fn is_retry(
    client: &Client,
    signing: &SigningArguments,
    sender: AccountId,
    instructions: &[Instruction],
) -> Result<bool, Failure> {
    if first_use(client, signing.claim().as_ref()).await?.is_some() || is_submitted(client, sender, signing).await? {
        return Ok(true);
    }
    let Some(Instruction::Transfer(transfer)) = instructions.first() else { return Ok(false) };
    Ok(ordering::state_of(client, transfer).await.is_some_and(|state| state.is_paid))
}

/// Records that the order for an invoice was refused, so that a later payment of that invoice stops its repeat.
pub(crate) async fn record_refusal(
    client: &Client,
    keys: &[SigningKey],
    instructions: &[Instruction],
    patience: Duration,
) {
    for payment in instructions.iter().flat_map(Instruction::intended).filter(|each| each.end_to_end_id.is_some()) {
        let Some(key) = payment.order.as_ref().map(single_refusal_key) else { continue };
        let claim = idempotency::Instruction::Claim { by: Actor::Account(payment.sender()), key };
        let sent = send(client, keys, claim.into(), patience).await;
        if sent.is_err_and(|failure| failure.code.as_deref() != Some("idempotency_key_repeated")) {
            output::note(
                "note:  this refusal is not recorded: if the invoice is paid in another way, do not repeat the command",
            );
        }
    }
}

/// Whether a payment may be the command's own earlier attempt.
async fn is_first_attempt(
    client: &Client,
    signing: &SigningArguments,
    other: Option<&ExistingPayment>,
) -> Result<bool, Failure> {
    let Some(other) = other else { return Ok(false) };
    // These pay in later transactions than the one that sets them up.
    if matches!(other.kind, Some(PaymentRecordKind::Agreement | PaymentRecordKind::Distribution)) {
        return Ok(signing.is_repeat());
    }
    let Some(transaction) = other.payment.as_ref().map(|id| id.0.transaction) else { return Ok(false) };
    // A node of an older release cannot look an idempotency key up, and a copy of the command may just have used it.
    if let Some(key) = signing.claim() {
        return Ok(instructions_of(client, transaction).await?.contains(&Instruction::from(key)));
    }
    let Some(given) = signing.reference.as_deref().filter(|_| signing.is_repeat()) else { return Ok(false) };
    let signers: BTreeSet<String> = signing.signers()?.iter().map(ToString::to_string).collect();
    let content = client.transaction(transaction, None, Duration::ZERO).await?.content;
    Ok(content.is_none_or(|content| {
        content.reference.eq_ignore_ascii_case(given) && signers == content.signers.into_iter().collect::<BTreeSet<_>>()
    }))
}

/// Whether the owner already has a request under the command's `--for-approval` reference. A reference serves once, so
/// the command then submits nothing.
pub(crate) async fn is_submitted(
    client: &Client,
    owner: AccountId,
    signing: &SigningArguments,
) -> Result<bool, Failure> {
    let Some(Ok(name)) = signing.for_approval.as_deref().map(approving::reference) else { return Ok(false) };
    match client.approval(Actor::Account(owner), &name).await {
        Ok(_) => Ok(true),
        Err(error) if is_unavailable(&error) => Ok(false),
        Err(error) => Err(error.into()),
    }
}

/// Stops the approval of a request if one of its payments was made under another key since it was submitted.
pub(crate) async fn check_request(
    global: &GlobalArguments,
    checker: Checker<'_>,
    assets: &AssetBook,
    (owner, request, submitted): (AccountId, &str, Whole),
    mut payments: Vec<(Intended, Option<IdentityText>)>,
) -> Result<(), Failure> {
    payments.retain(|(each, _)| each.sender() == owner && (is_recognisable(each) || each.kind == PaymentKind::Split));
    let (payments, identities): (Vec<_>, Vec<_>) = payments.into_iter().unzip();
    let row = |place: usize| {
        let mut row = IntendedPayment::from(payments.get(place)?);
        row.identity.clone_from(identities.get(place)?);
        Some(row)
    };
    let mut options = PaymentChecksRequest::default();
    (options.file, options.paid_since) = (true, Some(submitted));
    let findings = checker.check(&options, &row).await?;
    for (place, check) in &findings.checks {
        let is_paid_meanwhile = check.payment.as_ref().is_some_and(|other| other.time >= Some(submitted));
        if let Some(payment) = payments.get(*place).filter(|_| check.status == Status::New && is_paid_meanwhile) {
            global.warn(format!("{} has {}", name_of(payment), finding("", check, "", assets)));
        }
    }
    // The ledger does not enforce a decision that a payment is another one.
    let is_doubtful = |check: &PaymentCheck| {
        check.status == Status::Resembles || (check.status == Status::Paid && check.reason == Some(Reason::Decision))
    };
    let mut found = findings.checks.iter().filter(|(_, check)| is_doubtful(check) && check.payment.is_some());
    let Some((payment, check)) = found.find_map(|(place, check)| Some((payments.get(*place)?, check))) else {
        return Ok(());
    };
    let reject = approval_command("reject", Actor::Account(owner), request);
    let hint = format!(
        "if it is the same payment, end the request with `{reject} --key FILE`; add --allow-similar only if it is an additional one"
    );
    Err(refusal(&finding(&name_of(payment), check, "", assets), &hint))
}

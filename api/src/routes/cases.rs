//! The bank's work list, and the log of its staff's actions.

use super::bank_requests::marked;
use super::openapi::Problems;
use crate::access::author::Authored;
use crate::context::Api;
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use axum::response::Response;
use std::sync::Arc;
use syndic_api_schema::bank_records::{
    ACTIONS, ActionsQuery, BankCase, BankCasePage, BodyDigest, CASE, CASES, CaseNote, CaseStep, CasesQuery,
    StaffAction, StaffActionPage,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::AccountText;
use syndic_bank_store::{Action, Store};
use syndic_node_core::process::clock;
use syndic_service::access::caller::Caller;
use syndic_service::cases::checks::check_text;
use syndic_service::cases::follow::{Coverage, catch_up};
use syndic_service::cases::listing::{self, find};
use syndic_service::cases::listing::{check_staff, is_staff};
use syndic_service::cases::steps;
use syndic_service::failure::Failure;
use syndic_types::codec::{List, decode};
use syndic_types::instruction::Instruction;
use syndic_types::parties::NamesParties;
use syndic_types::transaction::Transaction;

const NOTE_BYTES_MAX: usize = 500;
/// A case with so many steps takes no further note.
const STEPS_MAX: usize = 100;

/// Lists the bank's cases: debited pay-outs, and recoveries to which the holder's key has objected.
///
/// It covers the time from the enrolment of the bank's first member of staff on.
///
/// A caller whose scope has the whole bank sees all. Any other sees those of one account, without requests and steps.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CASES,
    tag = "bank",
    params(CasesQuery),
    responses((status = 200, description = "A page of cases.", body = BankCasePage), Problems)
))]
pub(crate) async fn list_cases(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<CasesQuery>,
) -> Result<Response, Failure> {
    let is_staff = is_staff(&api, &caller, query.account.as_ref())?;
    let mut page = listing::list_cases(api.service.clone(), caller, query).await?;
    let gap = page.partial.take();
    let reason = move |api: &Api, store: &Store| {
        Ok(match store.doubt()?.or(gap) {
            None if is_staff => api.unshared_records()?,
            reason => reason,
        })
    };
    page.partial = api.with_bank_store(reason).await?;
    Ok(marked(page))
}

/// Returns a case.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CASE,
    tag = "bank",
    params(("case" = String, Path, description = "The case's id.")),
    responses((status = 200, description = "The case.", body = BankCase), Problems)
))]
pub(crate) async fn get_case(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Segment(id): Segment,
) -> Result<Json<BankCase>, Failure> {
    listing::get_case(api.service.clone(), caller, id).await.map(Json)
}

/// Adds a note to a case. It stays off the ledger.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = CASE,
    tag = "bank",
    params(("case" = String, Path, description = "The case's id."), BodyDigest),
    request_body = CaseNote,
    responses((status = 200, description = "The case.", body = BankCase), Problems)
))]
pub(crate) async fn add_case_note(
    State(api): State<Arc<Api>>,
    Segment(id): Segment,
    Authored(author, note): Authored<CaseNote>,
) -> Result<Json<BankCase>, Failure> {
    check_staff(&api, &author.caller)?;
    author.check_writer()?;
    check_text("text", &note.text, NOTE_BYTES_MAX)?;
    let add = move |api: &Api, store: &Store| {
        let case = find(api, &id)?;
        if case.steps.len() >= STEPS_MAX
            || store.read(|session| session.customer(&case.account.0.to_string()))?.erased.is_some()
        {
            return Err(Failure::malformed(format!(
                "the case has {STEPS_MAX} steps, or its customer's data was erased"
            )));
        }
        let last = case.steps.iter().rfind(|step| step.by == author.name && step.text.is_some());
        if last.is_none_or(|last| last.text.as_ref() != Some(&note.text)) {
            let time = clock::now().get().max(last.map_or(0, |last| last.time.0 + 1));
            let step = CaseStep { text: Some(note.text), ..steps::step("note", time, author.name, None) };
            store.write(|session| {
                session.note_change(format!("note on the case {id} of {}", case.account.0));
                session.add_step(&id, &step, 0, "")
            })?;
        }
        find(api, &id)
    };
    api.with_bank_store(add).await.map(Json)
}

/// Lists the actions of the bank's staff and operator, from the enrolment of its first member of staff on.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = ACTIONS,
    tag = "bank",
    params(ActionsQuery),
    responses((status = 200, description = "A page of actions.", body = StaffActionPage), Problems)
))]
pub(crate) async fn list_staff_actions(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<ActionsQuery>,
) -> Result<Response, Failure> {
    check_staff(&api, &caller)?;
    if query.account.is_some() && query.by.is_some() {
        return Err(Failure::malformed("by: it cannot be combined with `account`").with_field("by"));
    }
    let list = move |api: &Api, store: &Store| {
        let partial = match catch_up(api)? {
            Coverage::NoStaff => {
                Some("transactions are listed once `syndic staff add` has opened the cash account".to_owned())
            }
            coverage => store.doubt()?.or(coverage.gap()).or(api.unshared_records()?),
        };
        let subject = query.account.map(|account| account.0.to_string()).or(query.by);
        let (all, next) = store.read(|session| session.actions(subject.as_deref(), query.after.as_deref()))?;
        let actions = all.into_iter().map(|action| describe_action(api, &caller, action)).collect::<Result<_, _>>()?;
        Ok(StaffActionPage { actions, next, partial })
    };
    api.with_bank_store(list).await.map(marked)
}

pub(super) fn describe_action(api: &Api, caller: &Caller, action: Action) -> Result<StaffAction, Failure> {
    let Action { height, time, kind, mut by, object, content } = action;
    let content = hex::decode(content).ok().and_then(|bytes| decode::<Transaction>(&bytes, bytes.len()).ok());
    // Of several signers, the member of staff counts.
    let (signers, mut desk) = (content.iter().filter(|_| !by.is_empty()).flat_map(|own| own.signers.iter()), None);
    for key in Vec::from_iter([by.clone()].into_iter().chain(signers.skip(1).map(ToString::to_string))) {
        if let Some(name) = api.bank_store.read(|session| session.desk(&key, time))? {
            (by, desk) = (key, Some(name));
            break;
        }
    }
    let content = content.map(|own| {
        let is_seen = |each: &&Instruction| {
            matches!(each, Instruction::AssetMint { .. })
                || each.named_parties().into_iter().any(|party| caller.scope.covers(party))
        };
        let instructions =
            List::try_from(Vec::from_iter(own.instructions.iter().filter(is_seen).cloned())).unwrap_or_default();
        api.content_of(&Transaction { instructions, ..own })
    });
    let account = object.parse().ok().map(AccountText);
    Ok(StaffAction { kind, time: Whole(time), by, desk, transaction: (height > 0).then_some(object), content, account })
}

//! Proposals to change the consortium: what each would change, who voted, and what speaks against it.

use super::elections::{Trial, cannot_tell};
use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::{Path, State};
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_api_schema::election::TrialElection;
use syndic_api_schema::families::idempotency::{self, KeyWindow, KeyWindowQuery};
use syndic_api_schema::genesis_file::ParametersEntry;
use syndic_api_schema::governance::{
    Ballot, Change, Difference, Proposal, ProposalList, ProposalStatus, Tally, TrialAnswer, TrialRequest,
};
use syndic_api_schema::instruction::change_meaning;
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::BeforeQuery;
use syndic_api_schema::routes;
use syndic_node_core::chain::members::MemberList;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_service::failure::{Failure, parsed};
use syndic_service::history::governance::{History, NUMBERS_PER_PAGE_MAX, When, newest_number, stake_that_counts};
use syndic_service::state::pagination::page_limit;
use syndic_service::state::parameters::parameters;
use syndic_service::state::stakes;
use syndic_types::genesis::Parameters;
use syndic_types::governance::{self, CHANGES_MAX, ProposalNumber};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp, Weight};
use syndic_types::state::{InstitutionState, InstitutionStatus, ProposalOutcome, ProposalState, StateKey, StateValue};

/// Lists the proposals.
///
/// Old proposals are pruned, so a page can be short or empty even if more pages follow.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::PROPOSALS,
    tag = "institutions",
    params(BeforeQuery),
    responses((status = 200, description = "A page of proposals, newest first.", body = ProposalList), Problems)
))]
pub(crate) async fn list_proposals(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<BeforeQuery>,
) -> Result<Json<ProposalList>, Failure> {
    let before = query.before.as_deref().map(|number| parsed("before", number).map(ProposalNumber)).transpose()?;
    let limit = page_limit(query.limit);
    let read = move |api: &Api| {
        let snapshot = api.shared.store.snapshot()?;
        let history = History::read(&api.shared, &snapshot)?;
        let newest = before.map_or(u64::MAX, |before| before.0.saturating_sub(1)).min(newest_number(&snapshot)?);
        let (proposals, next) = walk_down(newest, limit, |number| {
            let Some(StateValue::Proposal(state)) = snapshot.get(&StateKey::Proposal(number))? else { return Ok(None) };
            describe(&api.shared, &history, number, &state).map(Some)
        })?;
        Ok(ProposalList { proposals, next: next.map(|before| before.to_string()) })
    };
    api.scan(read).await.map(Json)
}

/// What there is from a number downwards, up to a limit; and the last number that was looked at, unless none is left.
fn walk_down<T>(
    newest: u64,
    limit: usize,
    mut read: impl FnMut(ProposalNumber) -> Result<Option<T>, Failure>,
) -> Result<(Vec<T>, Option<u64>), Failure> {
    let (mut found, mut last) = (Vec::new(), None);
    for number in (1..=newest).rev().take(NUMBERS_PER_PAGE_MAX) {
        found.extend(read(ProposalNumber(number))?);
        last = Some(number);
        if found.len() == limit {
            break;
        }
    }
    Ok((found, last.filter(|last| *last > 1)))
}

/// Returns a proposal.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::PROPOSAL,
    tag = "institutions",
    params(("proposal" = String, Path, description = "The proposal number, starting at 1.")),
    responses((status = 200, description = "The proposal.", body = Proposal), Problems)
))]
pub(crate) async fn get_proposal(
    State(api): State<Arc<Api>>,
    Path(number): Path<String>,
) -> Result<Json<Proposal>, Failure> {
    let number =
        number.parse().map_err(|_| Failure::malformed("invalid proposal number: expected an integer, such as 7"))?;
    let number = ProposalNumber(number);
    let read = move |api: &Api| match api.shared.store.state(&StateKey::Proposal(number))? {
        Some(StateValue::Proposal(state)) => {
            let history = History::read(&api.shared, &api.shared.store.snapshot()?)?;
            let mut proposal = describe(&api.shared, &history, number, &state)?;
            if state.outcome == ProposalOutcome::Open && proposal.status == ProposalStatus::Open {
                (proposal.election, proposal.warnings) = judge(&api.shared, &state.changes);
                proposal.warnings.extend(reverted(&history, &state));
            }
            Ok(proposal)
        }
        _ => Err(Failure::not_found(format!("there is no proposal {number}"))),
    };
    api.long_read(read).await.map(Json)
}

/// Performs a dry run of a proposal.
///
/// No signature is needed, and nothing is stored.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = routes::PROPOSALS_TRIAL,
    tag = "institutions",
    request_body = TrialRequest,
    responses((status = 200, description = "The effects that the proposal would have.", body = TrialAnswer), Problems)
))]
pub(crate) async fn try_proposal(
    State(api): State<Arc<Api>>,
    JsonBody(request): JsonBody<TrialRequest>,
) -> Result<Json<TrialAnswer>, Failure> {
    let (by, changes) = read_trial(&request)?;
    let read = move |api: &Api| {
        let members = api.shared.members.present();
        let stake = members.get(&by).map_or(Weight::ZERO, stake_that_counts);
        let is_decided_alone =
            stake.get() >= stake_needed(members.values().map(stake_that_counts), &parameters(&api.shared));
        let (election, warnings) = judge(&api.shared, &changes);
        Ok(TrialAnswer { is_decided_alone, election, warnings })
    };
    api.long_read(read).await.map(Json)
}

pub(crate) fn read_trial(request: &TrialRequest) -> Result<(InstitutionCode, Vec<governance::Change>), Failure> {
    let malformed = |detail: String| Failure::malformed(detail).with_field("changes");
    if request.changes.len() > CHANGES_MAX {
        return Err(malformed(format!("changes: a proposal can have at most {CHANGES_MAX} changes")));
    }
    let changes: Result<Vec<_>, _> = request.changes.iter().map(governance::Change::try_from).collect();
    Ok((parsed("by", &request.by)?, changes.map_err(|error| malformed(error.to_string()))?))
}

/// Returns the consortium's current parameters.
///
/// Changes to consensus and election parameters apply from the next epoch.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::PARAMETERS,
    tag = "institutions",
    responses((status = 200, description = "All parameters.", body = ParametersEntry), Problems)
))]
pub(crate) async fn get_parameters(State(api): State<Arc<Api>>) -> Result<Json<ParametersEntry>, Failure> {
    api.long_read(|api| Ok(ParametersEntry::from(&parameters(&api.shared)))).await.map(Json)
}

/// Returns the window of dated keys, and checks a date against it.
///
/// A date outside the window gets 422 with the refusal `idempotency_key_too_old` or `idempotency_key_too_new`. Before protocol 7
/// the refusal is `protocol_not_active`.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = idempotency::KEY_WINDOW,
    tag = "institutions",
    params(KeyWindowQuery),
    responses((status = 200, description = "The window, which has the date if one was given.", body = KeyWindow), Problems)
))]
pub(crate) async fn get_key_window(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<KeyWindowQuery>,
) -> Result<Json<KeyWindow>, Failure> {
    api.long_read(move |api| api.key_window(query.date.map(|date| date.0))).await.map(Json)
}

fn describe(
    shared: &NodeContext,
    history: &History<'_>,
    number: ProposalNumber,
    state: &ProposalState,
) -> Result<Proposal, Failure> {
    let now = clock::now();
    let (status, decided) = match state.outcome {
        ProposalOutcome::Enacted(at) => (ProposalStatus::Enacted, Some(at)),
        ProposalOutcome::Rejected(at) => (ProposalStatus::Rejected, Some(at)),
        ProposalOutcome::Void(at) => (ProposalStatus::Void, Some(at)),
        ProposalOutcome::Open if now >= state.until => (ProposalStatus::Expired, None),
        ProposalOutcome::Open if history.is_void(number, state) => (ProposalStatus::Void, None),
        ProposalOutcome::Open => (ProposalStatus::Open, None),
    };
    let is_open = status == ProposalStatus::Open;
    // A proposal that is over is described by the parameters and stakes of that time.
    let when = (if is_open { Timestamp::MAX } else { decided.unwrap_or(state.until) }, number.0);
    let (members, parameters) = (&history.members, history.parameters(when, state));
    let Tally { votes, stake_in_favour, stake_against, stake_needed } =
        tally(state, members, &history.present, |code| members.get(code).map_or(Weight::ZERO, stake_that_counts));
    let blockers = if is_open { stakes::change(shared, &state.changes)?.after.blockers() } else { Vec::new() };
    let difference = |change| Difference {
        meaning: meaning(change, parameters.as_ref()),
        now: is_open.then(|| present(change, members)).flatten(),
        undo: is_open.then(|| undo(change, members, &history.present)).flatten().map(|undo| needing(undo, &blockers)),
    };
    Ok(Proposal {
        number: Whole(number.0),
        by: state.by.to_string(),
        transaction: state.transaction.to_string(),
        proposed: Whole(state.proposed.get()),
        until: Whole(state.until.get()),
        reason: (!state.reason.as_str().is_empty()).then(|| state.reason.to_string()),
        status,
        decided: decided.map(|at| Whole(at.get())),
        differences: state.changes.iter().map(difference).collect(),
        changes: state.changes.iter().map(Change::from).collect(),
        votes,
        stake_in_favour,
        stake_against,
        stake_needed,
        final_tally: (!is_open).then(|| final_tally(history, when, state)).flatten(),
        // An election on trial costs too much for each of a list.
        election: None,
        warnings: Vec::new(),
    })
}

/// Adds whose vote an undo would need once the proposal has taken effect.
fn needing(undo: String, blockers: &[InstitutionCode]) -> String {
    if blockers.is_empty() || undo.starts_with("not possible") {
        return undo;
    }
    let codes: Vec<&str> = blockers.iter().map(InstitutionCode::as_str).collect();
    format!("only with the vote of {}: {undo}", codes.join(" and "))
}

/// None if the stakes or the parameters of that time are unknown.
fn final_tally(history: &History<'_>, when: When, state: &ProposalState) -> Option<Tally> {
    let parameters = history.parameters(when, state)?;
    let stakes = history.members.keys().map(|code| Some((*code, history.stake(when, code)?)));
    let stakes: BTreeMap<InstitutionCode, Weight> = stakes.collect::<Option<_>>()?;
    Some(tally(state, &history.members, &parameters, |code| stakes.get(code).copied().unwrap_or(Weight::ZERO)))
}

fn tally(
    state: &ProposalState,
    members: &MemberList,
    parameters: &Parameters,
    stake: impl Fn(&InstitutionCode) -> Weight,
) -> Tally {
    let ballot = |(code, approves): &(InstitutionCode, bool)| Ballot {
        institution: code.to_string(),
        approves: *approves,
        stake: Whole(stake(code).get()),
    };
    let votes: Vec<Ballot> = state.votes.iter().map(ballot).collect();
    let voted = |approves: bool| {
        Whole(
            votes
                .iter()
                .filter(|vote| vote.approves == approves)
                .fold(0u64, |sum, vote| sum.saturating_add(vote.stake.0)),
        )
    };
    let needed = stake_needed(members.keys().map(&stake), parameters);
    Tally { stake_in_favour: voted(true), stake_against: voted(false), stake_needed: Whole(needed), votes }
}

/// In protocols 1 and 2 a proposal holds all parameters, so it sets back those that another one has changed since it was made.
fn reverted(history: &History<'_>, state: &ProposalState) -> Option<String> {
    let wanted = state.changes.iter().find_map(|change| match change {
        governance::Change::SetParameters(parameters) => Some(parameters),
        _ => None,
    })?;
    let Some(then) = history.parameters((state.proposed, 0), state) else {
        return Some(format!(
            "this proposal was created before proposal {} took effect, and this node lacks the history to tell \
             whether it would undo that change: create a new proposal instead",
            history.last_parameter_change()?
        ));
    };
    let meant = differing(&then, wanted);
    let unmeant =
        differing(&history.present, wanted).into_iter().filter(|(name, ..)| meant.iter().all(|each| each.0 != *name));
    let unmeant: Vec<String> = unmeant.map(|(name, now, old)| format!("{name} from {now} back to {old}")).collect();
    let other = history.last_parameter_change().filter(|_| !unmeant.is_empty())?;
    Some(format!(
        "this proposal was created before proposal {other} took effect, and would also set {}: create a new \
         proposal instead",
        unmeant.join(", ")
    ))
}

/// The least stake that decides.
fn stake_needed(stakes: impl Iterator<Item = Weight>, parameters: &Parameters) -> u64 {
    let all: u128 = stakes.map(|stake| u128::from(stake.get())).sum();
    u64::try_from(governance::stake_needed(all, parameters.approval_share)).unwrap_or(u64::MAX)
}

/// A change in words; of parameters those that differ.
fn meaning(change: &governance::Change, now: Option<&Parameters>) -> String {
    let governance::Change::SetParameters(parameters) = change else { return change_meaning(change) };
    let Some(now) = now else {
        return "set the parameters; this node lacks the history to tell which of them differed".to_owned();
    };
    let differing = differing(now, parameters);
    let differing: Vec<String> =
        differing.into_iter().map(|(name, old, new)| format!("{name} from {old} to {new}")).collect();
    if differing.is_empty() { "change no parameter".to_owned() } else { format!("set {}", differing.join(", ")) }
}

/// The parameters that differ: name, old and new value.
fn differing(old: &Parameters, new: &Parameters) -> Vec<(String, String, String)> {
    let values = |parameters: &Parameters| match serde_json::to_value(ParametersEntry::from(parameters)) {
        Ok(serde_json::Value::Object(values)) => values,
        _ => serde_json::Map::new(),
    };
    let (old, new) = (values(old), values(new));
    let plain = |value: &serde_json::Value| value.as_str().map_or_else(|| value.to_string(), ToOwned::to_owned);
    let differing = new.iter().filter_map(|(name, value)| {
        let old = old.get(name).filter(|old| *old != value)?;
        Some((name.clone(), plain(old), plain(value)))
    });
    differing.collect()
}

/// How a change is taken back once it is in effect, in words.
fn undo(change: &governance::Change, members: &MemberList, now: &Parameters) -> Option<String> {
    let sets = match change {
        governance::Change::SetParameters(to) => Some((now, &**to)),
        governance::Change::UpdateParameters { from, to } => Some((&**from, &**to)),
        governance::Change::ReserveAssetCode { asset, .. } => {
            return Some(format!("a proposal with --reserve-asset {asset}=CODE or --release-asset {asset}"));
        }
        governance::Change::SetKeyWindow { .. } => {
            return Some("a proposal with --key-window DAYS; keys that are forgotten by then stay refused".to_owned());
        }
        _ => None,
    };
    if let Some((now, parameters)) = sets {
        let differing = differing(now, parameters);
        let options: Vec<String> = differing.iter().map(|(name, old, _)| format!("--set {name}={old}")).collect();
        let until = if parameters.protocol > now.protocol { ", but only before the new version activates" } else { "" };
        return (!options.is_empty()).then(|| format!("a proposal with {}{until}", options.join(" ")));
    }
    let code = change.institution()?;
    let options = match change {
        governance::Change::Admit(_) => format!("--suspend {code}, or with --remove {code} to remove it permanently"),
        governance::Change::Suspend { .. } => format!("--reinstate {code}"),
        governance::Change::Reinstate { .. } => format!("--suspend {code}"),
        governance::Change::Remove { .. } => {
            return Some(format!(
                "not possible: a removed code cannot be admitted again; use --suspend {code} for a \
                 reversible change"
            ));
        }
        governance::Change::Succeed { .. } => {
            return Some(format!(
                "a proposal that names another successor of {code}; what the first has signed stays in effect"
            ));
        }
        governance::Change::AssignBankCode { code: bank_code, .. } => {
            return Some(format!("a proposal that assigns the bank code {bank_code} to another institution"));
        }
        governance::Change::SetStake { .. } => format!("--stake {code}={}", members.get(&code)?.stake),
        governance::Change::SetNodeKey { .. } => format!("--node-key {code}={}", members.get(&code)?.node_key?),
        governance::Change::SetOperatorKeys { .. } => {
            let operator = &members.get(&code)?.operator;
            let keys: Vec<String> =
                operator.keys.iter().map(|key| format!("--operator-key {code}={}", key.key)).collect();
            format!("{} --operator-threshold {}", keys.join(" "), operator.threshold)
        }
        governance::Change::SetParameters(_)
        | governance::Change::UpdateParameters { .. }
        | governance::Change::SetKeyWindow { .. }
        | governance::Change::ReserveAssetCode { .. } => return None,
    };
    Some(format!("a proposal with {options}"))
}

/// What a change replaces, in words.
fn present(change: &governance::Change, members: &MemberList) -> Option<String> {
    let member = members.get(&change.institution()?)?;
    Some(match change {
        governance::Change::SetStake { .. } => format!("stake {}", member.stake),
        governance::Change::SetNodeKey { .. } => {
            member.node_key.map_or_else(|| "no node".to_owned(), |key| format!("node key {key}"))
        }
        governance::Change::SetOperatorKeys { .. } => {
            let keys: Vec<String> = member.operator.keys.iter().map(|key| key.key.to_string()).collect();
            format!("operator keys {}, threshold {}", keys.join(", "), member.operator.threshold)
        }
        governance::Change::SetParameters(_)
        | governance::Change::UpdateParameters { .. }
        | governance::Change::SetKeyWindow { .. }
        | governance::Change::ReserveAssetCode { .. }
        | governance::Change::AssignBankCode { .. } => return None,
        governance::Change::Admit(_)
        | governance::Change::Succeed { .. }
        | governance::Change::Suspend { .. }
        | governance::Change::Reinstate { .. }
        | governance::Change::Remove { .. } => match member.status {
            InstitutionStatus::Active if member.offence.is_some() => {
                "active, but its validator is banned for equivocation".to_owned()
            }
            InstitutionStatus::Active => format!("active with stake {}", member.stake),
            InstitutionStatus::Suspended => "suspended".to_owned(),
            InstitutionStatus::Removed => "removed".to_owned(),
        },
    })
}

/// What the next election would give if it took effect now, and what speaks against it: that it can't, that nodes do not know
/// a new version of the protocol, or that no quorum of the next validators is there.
fn judge(shared: &NodeContext, changes: &[governance::Change]) -> (Option<TrialElection>, Vec<String>) {
    let (moment, before) = (shared.epoch().moment(clock::now()), parameters(shared));
    let (members, parameters) = match stakes::after(shared, changes) {
        Ok(Ok(after)) => after,
        Ok(Err(reason)) => return (None, vec![format!("the proposal cannot take effect now: {reason}")]),
        Err(failure) => return (None, vec![failure.0.detail]),
    };
    let trial = Trial::of(shared, parameters, members);
    let unknown = cannot_tell(shared);
    let election = unknown.is_none().then(|| trial.hold());
    // Before protocol 3 a proposal sets all parameters; since then it updates those that it names.
    let sets_all = changes.iter().any(|change| matches!(change, governance::Change::SetParameters(_)));
    let after = (parameters.protocol, parameters.protocol_from);
    let is_named = sets_all || after != (before.protocol, before.protocol_from);
    let wanted = (is_named && parameters.protocol > moment.protocol).then_some(after);
    let quorum = unknown.or_else(|| election.as_ref().and_then(TrialElection::warning));
    let cash = changes.iter().filter_map(|change| {
        syndic_service::banks::profile::cash_left_behind(shared, change)
            .unwrap_or_else(|failure| Some(failure.0.detail))
    });
    (election, cash.chain(wanted.and_then(|wanted| unready(&trial, wanted))).chain(quorum).collect())
}

/// Whose nodes do not know a version of the protocol that is wanted from an epoch on, if there are any.
fn unready(trial: &Trial, (wanted, from): (u32, Epoch)) -> Option<String> {
    let can_validate = |member: &InstitutionState| {
        member.status == InstitutionStatus::Active && member.candidate.is_some() && member.offence.is_none()
    };
    let knows = |member: &InstitutionState| member.ready.is_some_and(|ready| ready.protocol >= wanted);
    let old = trial.members.iter().filter(|(_, member)| can_validate(member) && !knows(member));
    let old: Vec<String> = old.map(|(code, _)| code.to_string()).collect();
    let set = &trial.epoch.set;
    let known = set.indices().filter(|index| {
        let member = set.get(*index).and_then(|validator| trial.members.get(&validator.institution));
        member.is_some_and(knows)
    });
    let epoch = if from > trial.epoch.terms.epoch() { format!("for epoch {from} and ") } else { String::new() };
    (!old.is_empty()).then(|| {
        format!(
            "the nodes of {} have not reported support for protocol version {wanted}: activation waits \
             {epoch}until validators with more than two thirds of the voting weight support it (currently \
             {} of {}); nodes without support then stop",
            old.join(", "),
            set.weight_of(known),
            set.total()
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_is_not_compared_with_unknown_parameters() {
        let change = governance::Change::SetParameters(Box::new(Parameters::DEFAULT));
        assert_eq!(meaning(&change, Some(&Parameters::DEFAULT)), "change no parameter");
        assert!(meaning(&change, None).contains("lacks the history"));
    }

    #[test]
    fn a_page_costs_what_it_holds_and_leads_over_what_was_forgotten() {
        let page = |newest: u64| {
            let mut reads = 0;
            let read = |number: ProposalNumber| {
                reads += 1;
                Ok((number.0 > 15_000 || number.0 == 7).then_some(number.0))
            };
            let (found, next) = walk_down(newest, 2, read).ok().unwrap();
            (found, next, reads)
        };
        assert_eq!(page(1_000_000), (vec![1_000_000, 999_999], Some(999_999), 2));
        assert_eq!(page(15_001), (vec![15_001], Some(5_002), NUMBERS_PER_PAGE_MAX));
        assert_eq!(page(5_001), (vec![7], None, 5_001));
        assert_eq!(page(0), (Vec::new(), None, 0));
    }
}

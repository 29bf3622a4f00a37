//! `syndic proposal`: change the consortium together.

use super::genesis::check_reveal;
use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act, act_for_id};
use crate::terminal::display_names::{self, note_look_alikes};
use crate::terminal::output;
use crate::terms::signed_terms::confirm;
use clap::{Args, Subcommand};
use std::collections::BTreeMap;
use std::io::{IsTerminal, stderr, stdin, stdout};
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::reading;
use syndic_back_office::review::{self, Plan};
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::governance::{ChangeKind, Proposal, ProposalStatus, Tally, TrialRequest};
use syndic_client::api::review::{Finding, FindingSeverity};
use syndic_client::client::{Client, ClientError};
use syndic_client::genesis_file::InstitutionEntry;
use syndic_client::time_text;
use syndic_rules::findings::DECIDES_ALONE;
use syndic_rules::review::unreviewed;
use syndic_types::account::{KeySet, WeightedKey};
use syndic_types::codec::List;
use syndic_types::dated_keys::WINDOW_DAYS_MAX;
use syndic_types::families::alias::normalised;
use syndic_types::genesis::Parameters;
use syndic_types::governance::{Change, ProposalNumber};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Timestamp, Weight};
use syndic_types::signature::PublicKey;

/// Propose and vote on changes to membership, stakes, keys and parameters
#[derive(Debug, Subcommand)]
pub(crate) enum ProposalCommand {
    /// Propose changes, which take effect atomically once enough stake approves them
    #[command(visible_alias = "new")]
    Create(Box<New>),
    /// Vote on a proposal; a new vote replaces the institution's earlier one
    Vote(Box<Vote>),
    /// List all proposals, newest first
    List,
    /// Show a proposal's changes, votes and warnings
    Show(Show),
}

/// Propose changes, which take effect atomically once enough stake approves them
#[derive(Debug, Args)]
pub(crate) struct New {
    /// Proposing institution; its operator key signs
    #[arg(long, value_name = "CODE")]
    by: String,
    /// Explanation shown to the voters
    #[arg(long, default_value = "", hide_default_value = true)]
    reason: String,
    /// Admit an institution, given the institution.json written by `syndic-node init --join`; set its stake with
    /// --stake
    #[arg(long, value_name = "FILE")]
    admit: Vec<PathBuf>,
    /// Set an institution's stake
    #[arg(long, value_name = "CODE=NUMBER")]
    stake: Vec<String>,
    /// Suspend an institution until it is reinstated
    #[arg(long, value_name = "CODE")]
    suspend: Vec<String>,
    /// Reinstate an institution that is suspended or whose validator is banned for equivocation
    #[arg(long, value_name = "CODE")]
    reinstate: Vec<String>,
    /// Remove an institution permanently
    #[arg(long, value_name = "CODE")]
    remove: Vec<String>,
    /// Name the successor that administers a removed institution's accounts and assets, such as XY=AB; it can go with
    /// --remove. Needs protocol 4
    #[arg(long, value_name = "REMOVED=SUCCESSOR")]
    successor: Vec<String>,
    /// Assign a bank code or BIC to an institution, whoever registered it first, such as 37040044=CD. Needs protocol 4
    #[arg(long, value_name = "CODE=INSTITUTION")]
    assign_bank_code: Vec<String>,
    /// Let dated keys last through this many days after their date; 7 at first. Needs protocol 7
    #[arg(long, value_name = "DAYS", value_parser = clap::value_parser!(u16).range(1..=i64::from(WINDOW_DAYS_MAX)))]
    key_window: Option<u16>,
    /// Replace an institution's node key
    #[arg(long, value_name = "CODE=KEY")]
    node_key: Vec<String>,
    /// Replace an institution's operator keys; repeat for several keys, and see --operator-threshold
    #[arg(long, value_name = "CODE=KEY")]
    operator_key: Vec<String>,
    /// Number of the new operator keys required to sign
    #[arg(long, default_value_t = 1, value_name = "NUMBER")]
    operator_threshold: u32,
    /// Set a parameter, such as idle_interval=5000; see "Parameters" in docs/operate/bootstrap.md
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Reserve an asset code for one issuer, such as USD=AB. Needs protocol 3
    #[arg(long, value_name = "ASSET=CODE")]
    reserve_asset: Vec<String>,
    /// Lift the reservation of an asset code
    #[arg(long, value_name = "ASSET")]
    release_asset: Vec<String>,
    /// Skip the dry run and submit even if the proposal would take effect immediately despite warnings
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Vote on a proposal; a new vote replaces the institution's earlier one
#[derive(Debug, Args)]
pub(crate) struct Vote {
    /// Proposal number
    proposal: u64,
    /// Voting institution; its operator key signs
    #[arg(long, value_name = "CODE")]
    by: String,
    /// Vote for the proposal
    #[arg(long, conflicts_with = "reject", required_unless_present = "reject")]
    approve: bool,
    /// Vote against the proposal
    #[arg(long)]
    reject: bool,
    /// Vote for the proposal despite its warnings
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Show a proposal's changes, votes and warnings
#[derive(Debug, Args)]
pub(crate) struct Show {
    /// Proposal number
    proposal: u64,
}

pub(crate) async fn run(global: &GlobalArguments, command: &ProposalCommand) -> Result<(), Failure> {
    let client = global.client()?;
    match command {
        ProposalCommand::Create(new) => propose(global, &client, new).await,
        ProposalCommand::Vote(vote) => cast(global, &client, vote).await,
        ProposalCommand::List => {
            let list = client.proposals().await?;
            global.answer(&list, || {
                let mut rows = table(["number", "proposer", "status", "in favour", "required", "changes"]);
                for proposal in &list.proposals {
                    let changes: Vec<&str> = proposal.differences.iter().map(|each| each.meaning.as_str()).collect();
                    let tally = tally_of(proposal);
                    rows.add_row([
                        proposal.number.to_string(),
                        proposal.by.clone(),
                        status_text(proposal),
                        tally.stake_in_favour.to_string(),
                        if is_needed_known(proposal) { tally.stake_needed.to_string() } else { String::new() },
                        changes.join("; "),
                    ]);
                }
                if list.proposals.is_empty() { "no proposals".to_owned() } else { text(&rows) }
            });
            Ok(())
        }
        ProposalCommand::Show(show) => {
            let proposal = client.proposal(show.proposal).await?;
            let findings = if is_open(&proposal) {
                let by = parse("the proposer", &proposal.by)?;
                let vote = Instruction::Vote { by, proposal: ProposalNumber(show.proposal), approves: true };
                findings_of(&client, vote).await.unwrap_or_else(|failure| unreviewed(failure.error).findings)
            } else {
                Vec::new()
            };
            // Not as `warnings`, with which clients refuse to vote.
            global.list_findings(findings.clone());
            global.answer(&proposal, || describe(&proposal, &findings));
            Ok(())
        }
    }
}

async fn findings_of(client: &Client, instruction: Instruction) -> Result<Vec<Finding>, Failure> {
    review::findings(client, &Plan { instructions: vec![instruction], ..Plan::default() }).await
}

/// Asks a person at a terminal before they let one member decide alone. Unattended, the command only warns.
async fn confirm_stakes(global: &GlobalArguments, client: &Client, instruction: &Instruction) -> Result<(), Failure> {
    if global.json || !(stdin().is_terminal() && stdout().is_terminal() && stderr().is_terminal()) {
        return Ok(());
    }
    let findings = findings_of(client, instruction.clone()).await?;
    if !findings.iter().any(|finding| DECIDES_ALONE.contains(&finding.code.as_str())) {
        return Ok(());
    }
    findings.iter().for_each(|finding| global.show_finding(finding));
    confirm("Approve these stakes? Type yes:")
}

fn is_open(proposal: &Proposal) -> bool {
    proposal.status == ProposalStatus::Open
}

/// The count when a proposal ended, or the present one.
fn tally_of(proposal: &Proposal) -> Tally {
    let Proposal { votes, stake_in_favour, stake_against, stake_needed, final_tally, .. } = proposal.clone();
    final_tally.unwrap_or(Tally { votes, stake_in_favour, stake_against, stake_needed })
}

/// A node of release 0.1.0, or one that lacks the history, knows only what a proposal would need today.
fn is_needed_known(proposal: &Proposal) -> bool {
    is_open(proposal) || proposal.final_tally.is_some()
}

fn status_text(proposal: &Proposal) -> String {
    let at = proposal.decided.map(|at| format!(" {}", time_text::utc(Timestamp::new(at.0)))).unwrap_or_default();
    match proposal.status {
        ProposalStatus::Open => format!("open until {}", time_text::utc(Timestamp::new(proposal.until.0))),
        ProposalStatus::Enacted => format!("in effect since{at}"),
        ProposalStatus::Rejected => format!("rejected{at}"),
        ProposalStatus::Void => "void: something that it names has changed since it was made".to_owned(),
        ProposalStatus::Expired => "expired".to_owned(),
    }
}

fn describe(proposal: &Proposal, findings: &[Finding]) -> String {
    let mut lines = vec![format!("proposal {} by {}: {}", proposal.number, proposal.by, status_text(proposal))];
    lines.extend(proposal.reason.iter().map(|reason| format!("reason: {reason}")));
    for difference in &proposal.differences {
        let more = |name: &str, text: &Option<String>| {
            text.as_ref().map(|text| format!("\n    {name}: {text}")).unwrap_or_default()
        };
        let (now, undo) = (more("currently", &difference.now), more("to undo", &difference.undo));
        lines.push(format!("  - {}{now}{undo}", difference.meaning));
    }
    let tally = tally_of(proposal);
    let voted = |approves: bool| {
        let votes = tally.votes.iter().filter(|vote| vote.approves == approves);
        let votes: Vec<String> = votes.map(|vote| format!("{} ({})", vote.institution, vote.stake)).collect();
        if votes.is_empty() { "nobody".to_owned() } else { votes.join(", ") }
    };
    let needed = if is_needed_known(proposal) { format!(" of {} required", tally.stake_needed) } else { String::new() };
    lines.push(format!("in favour: {}, stake {}{needed}", voted(true), tally.stake_in_favour));
    lines.push(format!("against:   {}", voted(false)));
    lines.extend(proposal.election.iter().map(|election| format!("if enacted, {}", election.summary())));
    lines.extend(proposal.warnings.iter().map(|warning| format!("warning: {warning}")));
    lines.extend(findings.iter().map(|finding| match finding.severity {
        FindingSeverity::Note => review::text(finding),
        _ => format!("warning: {}", review::text(finding)),
    }));
    if is_open(proposal) {
        let changes = &proposal.changes;
        let named = |kind: ChangeKind| {
            changes.iter().filter(move |change| change.kind == kind).filter_map(|change| change.institution.as_deref())
        };
        let orphans = named(ChangeKind::Remove).filter(|code| named(ChangeKind::Succeed).all(|other| other != *code));
        lines.extend(orphans.map(orphan_warning));
        let keys = "confirm any keys with their owners by phone, then vote";
        lines.push(format!("{keys}: syndic proposal vote {} --approve --by CODE --key FILE", proposal.number));
    }
    lines.join("\n")
}

async fn propose(global: &GlobalArguments, client: &Client, new: &New) -> Result<(), Failure> {
    let by = parse::<InstitutionCode>("--by", &new.by)?;
    let changes = changes(client, new).await?;
    warn_of_orphans(&changes);
    let trial = TrialRequest { by: by.to_string(), changes: changes.iter().map(Into::into).collect() };
    let changes = List::try_from(changes).map_err(|error| Failure::usage(format!("too many changes: {error}")))?;
    if !new.force {
        // Where others have to vote, they are the ones who are stopped. What can't take effect at all, the ledger refuses.
        let trial = client.try_proposal(&trial).await?;
        if !trial.warnings.is_empty() && trial.is_decided_alone && trial.election.is_some() {
            let warning = trial.warnings.join("; also, ");
            let failure =
                Failure::usage(format!("{by} has enough stake to enact this proposal immediately, and {warning}"));
            return Err(failure.hint("resolve this first, or add --force to propose anyway"));
        }
    }
    let reason = parse("--reason", &new.reason)?;
    let instruction = Instruction::Propose { by, changes, reason };
    if !new.force {
        confirm_stakes(global, client, &instruction).await?;
    }
    let id = act_for_id(global, client, &new.signing, &AssetBook::default(), vec![instruction]).await?;
    // It is made, whatever can be read of it now.
    if !global.json
        && let Err(error) = tell_number(client, &id).await
    {
        output::note(format_args!(
            "note:  cannot read the proposal number ({error}); find it with `syndic proposal list`"
        ));
    }
    Ok(())
}

/// Warns of each institution that is removed without a successor.
fn warn_of_orphans(changes: &[Change]) {
    for change in changes {
        let Change::Remove { institution: removed } = change else { continue };
        if !changes.iter().any(|other| matches!(other, Change::Succeed { institution, .. } if institution == removed)) {
            output::note(orphan_warning(removed.as_str()));
        }
    }
}

fn orphan_warning(removed: &str) -> String {
    format!(
        "warning: without a successor, nobody can unfreeze the accounts of {removed} or administer its assets; from protocol \
         4 on, name one in this or a later proposal with --successor {removed}=CODE"
    )
}

/// Says which proposal a transaction made, and what the others do with it.
async fn tell_number(client: &Client, transaction: &str) -> Result<(), ClientError> {
    let Some(proposal) = client.proposal_of(transaction).await? else { return Ok(()) };
    output::note(format_args!("note:  created proposal {}: {}", proposal.number, status_text(&proposal)));
    if proposal.status == ProposalStatus::Open {
        let number = proposal.number;
        let warnings = client.proposal(number.0).await.map(|judged| judged.warnings).unwrap_or_default();
        warnings.iter().for_each(|warning| output::note(format_args!("warning: {warning}")));
        output::note(format_args!(
            "hint:  other members can review it with `syndic proposal show {number}` and vote with `syndic proposal \
             vote {number} --approve --by CODE --key FILE`"
        ));
    }
    Ok(())
}

async fn cast(global: &GlobalArguments, client: &Client, vote: &Vote) -> Result<(), Failure> {
    let by = parse::<InstitutionCode>("--by", &vote.by)?;
    if vote.approve && !vote.force {
        let proposal = client.proposal(vote.proposal).await?;
        if proposal.status == ProposalStatus::Void {
            let failure = Failure::usage(format!("proposal {} is {}", vote.proposal, status_text(&proposal)));
            return Err(failure.hint("make a new proposal if the change is still wanted"));
        }
        if !proposal.warnings.is_empty() {
            let warning = proposal.warnings.join("; also, ");
            let failure = Failure::usage(format!("proposal {}: {warning}", vote.proposal));
            return Err(failure.hint("resolve this first, or add --force to vote anyway"));
        }
        if let Some(election) = proposal.election.filter(|_| !global.json) {
            output::note(format_args!("note:  if enacted, {}", election.summary()));
        }
    }
    let instruction = Instruction::Vote { by, proposal: ProposalNumber(vote.proposal), approves: vote.approve };
    if !vote.force {
        confirm_stakes(global, client, &instruction).await?;
    }
    let voted = act(global, client, &vote.signing, &AssetBook::default(), vec![instruction]).await;
    // Also after a refusal, whose message cannot say how the voting ended.
    if !global.json
        && let Ok(proposal) = client.proposal(vote.proposal).await
    {
        output::note(format_args!("note:  proposal {}: {}", proposal.number, status_text(&proposal)));
    }
    voted
}

/// `CODE=VALUE`, as options give it.
fn pair<'a>(option: &str, text: &'a str) -> Result<(InstitutionCode, &'a str), Failure> {
    let (code, value) =
        text.split_once('=').ok_or_else(|| Failure::usage(format!("{option} {text:?}: expected CODE=VALUE")))?;
    Ok((parse(option, code)?, value))
}

async fn changes(client: &Client, new: &New) -> Result<Vec<Change>, Failure> {
    let mut stakes = BTreeMap::new();
    for text in &new.stake {
        let (code, stake) = pair("--stake", text)?;
        stakes.insert(code, Weight::new(parse("--stake", stake)?));
    }
    let mut changes = Vec::new();
    let code = |option, text: &String| parse::<InstitutionCode>(option, text);
    // First: who is removed may have taken a newcomer's key for its own, to keep it out.
    for text in &new.remove {
        changes.push(Change::Remove { institution: code("--remove", text)? });
    }
    for text in &new.reserve_asset {
        let fault = || Failure::usage(format!("--reserve-asset {text:?}: expected ASSET=CODE, such as USD=AB"));
        let (asset, issuer) = text.split_once('=').ok_or_else(fault)?;
        let (asset, issuer) = (parse("--reserve-asset", asset)?, Some(parse("--reserve-asset", issuer)?));
        changes.push(Change::ReserveAssetCode { asset, issuer });
    }
    for text in &new.release_asset {
        changes.push(Change::ReserveAssetCode { asset: parse("--release-asset", text)?, issuer: None });
    }
    for file in &new.admit {
        let mut admission = read_institution(file)?;
        let members = client.institutions().await?.institutions;
        let known = members.iter().map(|member| (member.code.as_str(), member.name.as_str()));
        note_look_alikes(known, [(admission.institution.as_str(), admission.name.as_str())]);
        if let Some(stake) = stakes.remove(&admission.institution) {
            admission.stake = stake;
        }
        changes.push(Change::Admit(Box::new(admission)));
    }
    for text in &new.suspend {
        changes.push(Change::Suspend { institution: code("--suspend", text)? });
    }
    for text in &new.reinstate {
        changes.push(Change::Reinstate { institution: code("--reinstate", text)? });
    }
    for text in &new.successor {
        let (institution, successor) = pair("--successor", text)?;
        changes.push(Change::Succeed { institution, successor: parse("--successor", successor)? });
    }
    for text in &new.assign_bank_code {
        let fault =
            || Failure::usage(format!("--assign-bank-code {text:?}: expected CODE=INSTITUTION, such as 37040044=CD"));
        let (given, institution) = text.split_once('=').ok_or_else(fault)?;
        let institution = parse("--assign-bank-code", institution)?;
        changes.push(Change::AssignBankCode { code: normalised(given).ok_or_else(fault)?, institution });
    }
    changes.extend(new.key_window.map(|days| Change::SetKeyWindow { days }));
    changes.extend(stakes.into_iter().map(|(institution, stake)| Change::SetStake { institution, stake }));
    for text in &new.node_key {
        let (institution, key) = pair("--node-key", text)?;
        changes.push(Change::SetNodeKey { institution, node_key: Some(parse("--node-key", key)?) });
    }
    changes.extend(operator_keys(new)?);
    changes.extend(parameters(client, &new.set).await?);
    if changes.is_empty() {
        return Err(Failure::usage("the proposal contains no changes")
            .hint("`syndic proposal create --help` lists the available changes"));
    }
    Ok(changes)
}

fn read_institution(file: &std::path::Path) -> Result<syndic_types::governance::Admission, Failure> {
    let fault = |reason: String| Failure::usage(format!("{}: {reason}", file.display()));
    let bytes = reading::bytes(file, reading::SMALL_BYTES_MAX).map_err(|error| fault(error.to_string()))?;
    let mut entry: InstitutionEntry = serde_json::from_slice(&bytes)
        .map_err(|error| fault(error.to_string()).hint("expected an institution.json written by `syndic-node init`"))?;
    entry.name = display_names::normalised(&format!("{}: name", file.display()), &entry.name)?;
    let admission = entry.admission().map_err(|error| fault(error.to_string()))?;
    check_reveal(admission.institution, admission.candidate).map_err(fault)?;
    Ok(admission)
}

fn operator_keys(new: &New) -> Result<Vec<Change>, Failure> {
    let mut sets: BTreeMap<InstitutionCode, Vec<WeightedKey>> = BTreeMap::new();
    for text in &new.operator_key {
        let (code, key) = pair("--operator-key", text)?;
        let key: PublicKey = parse("--operator-key", key)?;
        sets.entry(code).or_default().push(WeightedKey { key, weight: 1 });
    }
    let change = |(institution, keys): (InstitutionCode, Vec<WeightedKey>)| {
        let keys = List::try_from(keys).map_err(|error| Failure::usage(format!("--operator-key: {error}")))?;
        let operator = KeySet { threshold: new.operator_threshold, keys };
        operator.check().map_err(|error| Failure::usage(format!("--operator-key of {institution}: {error}")))?;
        Ok(Change::SetOperatorKeys { institution, operator })
    };
    sets.into_iter().map(change).collect()
}

/// The parameters in force with some of them changed; nothing if none is to be.
async fn parameters(client: &Client, changed: &[String]) -> Result<Option<Change>, Failure> {
    if changed.is_empty() {
        return Ok(None);
    }
    let mut values = BTreeMap::new();
    for text in changed {
        let fault = || Failure::usage(format!("--set {text:?}: expected NAME=VALUE"));
        let (name, value) = text.split_once('=').ok_or_else(fault)?;
        let value = value.parse::<u64>().map_or_else(|_| value.into(), serde_json::Value::from);
        values.insert(name.to_owned(), value);
    }
    let present = client.parameters().await?;
    let parameters: Parameters = super::genesis::changed_parameters(&present, &values)?.read();
    parameters.check().map_err(|error| Failure::usage(format!("--set: {error}")))?;
    let named = Change::UpdateParameters { from: Box::new(present.read()), to: Box::new(parameters) };
    let is_active = named.since() <= client.status().await?.protocol.in_force;
    Ok(Some(if is_active { named } else { Change::SetParameters(Box::new(parameters)) }))
}

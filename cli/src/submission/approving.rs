//! Approval requests: submitting instructions as one instead of executing them, and showing one.

use crate::context::{GlobalArguments, has_protocol_4};
use crate::submission::unsigned::Secret;
use crate::terminal::showing::key_text;
use clap::Args;
use serde::Serialize;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_back_office::approvals::LIFETIME_DEFAULT;
use syndic_back_office::approvals::Request;
use syndic_back_office::approvals::among;
pub(crate) use syndic_back_office::approvals::command;
use syndic_back_office::approvals::horizon;
use syndic_back_office::approvals::key_of;
use syndic_back_office::approvals::no_key_of;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::needs_protocol_4;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::outcomes;
use syndic_back_office::signing_key::SigningKey;
use syndic_client::api::approval_request::ApprovalRequest;
use syndic_client::api::families::approvals::ApprovalStatus;
use syndic_client::api::instruction::parse_actor;
use syndic_client::client::Client;
use syndic_client::time_text::{duration, utc};
use syndic_types::families::approvals::{self, Reference, Terms};
use syndic_types::families::{agreement, contract};
use syndic_types::families::{key_recovery, staff};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::parties::NamesParties;
use syndic_types::payment_record::PaymentKind;
use syndic_types::signature::PublicKey;

/// The options that go with `--for-approval`.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct RequestArguments {
    /// Account or institution whose keys approve [default: the one that --key belongs to]
    #[arg(long, value_name = "OWNER", requires = "for_approval", value_parser = owner)]
    approval_owner: Option<Actor>,

    /// How long the request waits for approval, such as 36h [default: 14d]
    #[arg(long, value_name = "TIME", requires = "for_approval", value_parser = duration)]
    approval_within: Option<u64>,
}

/// Reads the owner of a request.
pub(crate) fn owner(text: &str) -> Result<Actor, &'static str> {
    parse_actor(text).map_err(|_| "expected an account id with its check digits, or an institution code")
}

/// Reads the reference of a request.
pub(crate) fn reference(text: &str) -> Result<Reference, String> {
    if text.is_empty() || text.trim() != text {
        return Err("expected a name such as invoice-17, without leading or trailing spaces".to_owned());
    }
    if text.starts_with('-') {
        return Err("a reference cannot begin with a hyphen".to_owned());
    }
    text.parse::<Reference>().map_err(|reason| reason.to_string())
}

impl RequestArguments {
    /// The request that stands for some instructions. Its lifetime counts from `begun`.
    pub(crate) async fn request(
        &self,
        client: &Client,
        (name, begun): (&str, Timestamp),
        keys: &[SigningKey],
        instructions: &[Instruction],
    ) -> Result<Request, Failure> {
        let name = reference(name).map_err(|reason| Failure::usage(format!("--for-approval {name:?}: {reason}")))?;
        if !has_protocol_4(client).await? {
            return Err(needs_protocol_4("--for-approval").hint("collect the signatures with --unsigned FILE instead"));
        }
        let (owner, key) = match self.approval_owner {
            Some(owner) => (owner, key_of(client, owner, keys).await?.ok_or_else(|| no_key_of(owner))?),
            None => only_owner(client, keys, instructions).await?,
        };
        let expires = match self.approval_within {
            Some(lifetime) => begun.saturating_add(lifetime),
            None => begun.saturating_add(LIFETIME_DEFAULT.min(horizon(client.parameters().await?.order_retention.0))),
        };
        let mut instructions = instructions.to_vec();
        // The decision of a customer's request claims its reference, so that the ledger applies no second one.
        let decided = name.as_str().split(':').next().unwrap_or_default();
        let digits = decided.strip_prefix("request-").or(decided.strip_prefix(staff::OFFICER_PREFIX));
        if digits.and_then(syndic_types::hash::parse_hex::<16>).is_some()
            && !matches!(owner, Actor::Account(account) if !staff::is_cash(account))
            && let Ok(key) = decided.parse()
        {
            let claim = Instruction::from(syndic_types::families::idempotency::Instruction::Claim { by: owner, key });
            instructions.extend(Some(claim).filter(|claim| !instructions.contains(claim)));
        }
        let sign_by = act_for(client, owner, &mut instructions).await?;
        Request::new((owner, name), &instructions, expires.min(sign_by), key)
    }
}

/// An approved request has the authority of all of its owner's keys, and of no other key. This refuses instructions that need
/// another, and makes those that sign terms name the owner's keys instead of the submitter's. Gives the deadline for signing.
async fn act_for(client: &Client, owner: Actor, instructions: &mut [Instruction]) -> Result<Timestamp, Failure> {
    let needs = |other: &str| {
        Failure::usage(format!(
            "--for-approval: a request acts only for {owner}, but {other} must sign too; nothing was sent"
        ))
        .hint("collect the signatures with --unsigned FILE instead")
    };
    let mut deadline = Timestamp::MAX;
    for instruction in instructions {
        for payment in instruction.intended() {
            if Actor::Account(payment.sender()) != owner
                && !matches!(payment.kind, PaymentKind::Return | PaymentKind::Payout)
            {
                return Err(needs(&payment.sender().to_string()));
            }
            if payment.kind == PaymentKind::Distribution {
                return Err(needs("the security's issuer"));
            }
        }
        let (party, keys, sign_by) = match instruction {
            Instruction::Agreement(own) => {
                let agreement::Instruction::Sign { terms, party, keys } = &mut **own else { continue };
                (*party, keys, terms.sign_by)
            }
            Instruction::Contract(own) => {
                let contract::Instruction::Sign { terms, party, keys } = &mut **own else { continue };
                (*party, keys, terms.sign_by)
            }
            Instruction::Card(own) if matches!(**own, syndic_types::families::card::Instruction::Pay { .. }) => {
                return Err(needs("the card's key"));
            }
            Instruction::GiftClaim { .. } | Instruction::VoucherAccept { .. } => {
                return Err(needs("the key in its link or code"));
            }
            _ => continue,
        };
        if Actor::Account(party) != owner {
            return Err(needs(&party.to_string()));
        }
        let known = client.account(&party.to_string()).await?.keys;
        let mut own = known
            .iter()
            .map(|each| each.key.parse::<PublicKey>())
            .collect::<Result<Vec<_>, _>>()
            .map_err(Failure::usage)?;
        own.sort_unstable();
        *keys = approvals::Keys::try_from(own).map_err(Failure::usage)?;
        deadline = deadline.min(sign_by);
    }
    Ok(deadline)
}

/// Submits a request, and says what happens next.
pub(crate) async fn submit_and_answer(
    request: &Request,
    (global, client, assets): (&GlobalArguments, &Client, &AssetBook),
    patience: Duration,
    secret: Option<Secret<'_>>,
) -> Result<(), Failure> {
    let is_new = request.submit(client, patience).await?;
    let shown = Shown::fetch(client, assets, request.terms.owner, &request.terms.reference).await?;
    let answer = Submitted { is_new, request: &shown, secret: secret.filter(|_| is_new) };
    global.answer_done(&answer, || {
        let head = if is_new { "submitted for approval; nothing was executed" } else { "already submitted" };
        let code = match answer.secret {
            Some(Secret::VoucherCode(code)) => format!("code:  {code}\n"),
            _ => String::new(),
        };
        format!("{head}\n{}\n{code}{}", shown.text(), shown.next_step())
    });
    Ok(())
}

#[derive(Serialize)]
struct Submitted<'a> {
    is_new: bool,
    #[serde(flatten)]
    request: &'a Shown,
    #[serde(flatten)]
    secret: Option<Secret<'a>>,
}

/// The one institution, or party of the instructions, to which some of the keys belong.
async fn only_owner(
    client: &Client,
    keys: &[SigningKey],
    instructions: &[Instruction],
) -> Result<(Actor, SigningKey), Failure> {
    let mut found = BTreeMap::new();
    for institution in client.institutions().await?.institutions {
        if let (Ok(code), Some(key)) = (institution.code.parse(), among(keys, &institution.operator_keys)) {
            found.insert(Actor::Institution(code), key);
        }
    }
    let mut parties: Vec<Actor> = instructions.iter().flat_map(NamesParties::named_parties).collect();
    parties.sort_unstable();
    parties.dedup();
    // An officer's key is also a key of the cash account, which does not sign these for itself.
    let is_banks = |instruction: &Instruction| match instruction {
        Instruction::KeyRecovery(step) => {
            matches!(step.action, key_recovery::Action::Start { .. } | key_recovery::Action::Withdraw)
        }
        other => matches!(
            other,
            Instruction::AccountFreeze { .. } | Instruction::AccountUnfreeze { .. } | Instruction::AssetMint { .. }
        ),
    };
    let is_cash = |party: &Actor| matches!(party, Actor::Account(account) if staff::is_cash(*account));
    for &party in parties.iter().filter(|party| !is_cash(party) || !instructions.iter().any(is_banks)) {
        found.extend(key_of(client, party, keys).await?.map(|key| (party, key)));
    }
    // Staff act on accounts without naming their bank.
    for party in parties {
        if let (true, Actor::Account(account)) = (found.is_empty(), party) {
            let bank = Actor::Institution(account.institution);
            found.extend(key_of(client, bank, keys).await?.map(|key| (bank, key)));
        }
    }
    let names: Vec<String> = found.keys().map(ToString::to_string).collect();
    let reason = match found.pop_first() {
        Some(only) if found.is_empty() => return Ok(only),
        Some(_) => format!("the given keys belong to {}", names.join(" and ")),
        None => "the given keys belong to no account or institution that the command names".to_owned(),
    };
    Err(Failure::usage(format!("--for-approval: {reason}; nothing was sent"))
        .hint("add --approval-owner with the account or institution whose keys must approve"))
}

/// A request as the commands show it.
#[derive(Serialize)]
pub(crate) struct Shown {
    owner: String,
    reference: String,
    /// Its `instructions` and `meaning` are decoded on this machine, from the terms that an approval signs.
    #[serde(flatten)]
    pub(crate) request: ApprovalRequest,
    #[serde(skip)]
    pub(crate) terms: Terms,
    #[serde(skip)]
    pub(crate) instructions: Vec<Instruction>,
}

impl Shown {
    pub(crate) fn of(mut request: ApprovalRequest, assets: &AssetBook) -> Result<Self, Failure> {
        let malformed = || Failure::new(Exit::Unreachable, "the node's answer has a malformed approval request");
        let terms = request.terms.read().map_err(|_| malformed())?;
        let instructions = terms.decoded().ok_or_else(malformed)?;
        request.instructions = instructions.iter().map(Into::into).collect();
        request.meaning = instructions.iter().map(|instruction| assets.describe(instruction)).collect();
        Ok(Self {
            owner: terms.owner.to_string(),
            reference: terms.reference.to_string(),
            request,
            terms,
            instructions,
        })
    }

    pub(crate) async fn fetch(
        client: &Client,
        assets: &AssetBook,
        owner: Actor,
        reference: &Reference,
    ) -> Result<Self, Failure> {
        let shown = Self::of(client.approval(owner, reference).await?, assets)?;
        if (shown.terms.owner, &shown.terms.reference) != (owner, reference) {
            return Err(Failure::new(Exit::Unreachable, "the node answered with another approval request"));
        }
        Ok(shown)
    }

    pub(crate) fn status(&self) -> String {
        outcomes::word(&self.request.status)
    }

    pub(crate) fn text(&self) -> String {
        let (request, terms) = (&self.request, &self.terms);
        let mut rows = vec![
            ("request", format!("{} of {}", terms.reference, terms.owner)),
            ("status", self.status()),
            ("submitted", format!("{} by {}", utc(Timestamp::new(request.submitted.0)), request.submitted_by.0)),
            ("valid until", utc(terms.expires)),
        ];
        rows.extend((!terms.note.as_str().is_empty()).then(|| ("note", terms.note.to_string())));
        rows.extend(request.approved_by.iter().map(|key| ("approved by", key.0.to_string())));
        rows.extend(
            request.awaited.iter().map(|key| ("awaits", format!("{} (weight {})", key_text(&key.key), key.weight))),
        );
        rows.extend(request.rejected_by.iter().map(|key| ("rejected by", key.0.to_string())));
        let rows = rows.into_iter().map(|(name, value)| format!("{name:<12} {value}"));
        let meaning = (1usize..).zip(&request.meaning).map(|(number, words)| format!("{number:>2}. {words}"));
        rows.chain(meaning).collect::<Vec<_>>().join("\n")
    }

    /// What happens next, or how the request ended.
    pub(crate) fn next_step(&self) -> String {
        let request = &self.request;
        match request.status {
            ApprovalStatus::Pending => format!(
                "approvals of weight {} are missing; each approver runs: {} --key FILE",
                request.weight_missing,
                command("approve", &self.terms)
            ),
            ApprovalStatus::Approved => match &request.blocked {
                Some(refusal) if refusal.code == "key_daily_limit" => format!(
                    "approved, but not executed: {}. It executes when two approvers have room, which may be after midnight \
                     UTC; reject it if that is not wanted",
                    refusal.message
                ),
                Some(refusal) => format!(
                    "approved, but not executed: {}. Nodes keep trying until it expires or is rejected",
                    refusal.message
                ),
                None => "approved; nodes execute it shortly".to_owned(),
            },
            ApprovalStatus::Executed => match &request.executed_in {
                Some(transaction) => format!("executed in transaction {}", transaction.0),
                None => "executed".to_owned(),
            },
            ApprovalStatus::Rejected => "rejected; nothing was executed".to_owned(),
            ApprovalStatus::Expired => "expired; nothing was executed".to_owned(),
            ApprovalStatus::Void => "void, because the owner's keys have changed; nothing was executed".to_owned(),
        }
    }
}

//! `syndic hold`: two-phase payments.
//!
//! Every command can be run again: one that finds its work done says so and succeeds, and one that finds something else done
//! under the same name fails. A reservation or a capture under an idempotency key counts as done only if that key did it.

use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act};
use crate::submission::retrying::first_use;
use clap::{Args, Subcommand, ValueEnum};
use serde::Serialize;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::sending::instructions_of;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::hold::{HOLD, HOLDS, Hold, HoldDetails, HoldPage, HoldQuery, HoldStatus, HoldsQuery};
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::text::AccountText;
use syndic_client::client::{Client, ClientError};
use syndic_client::time_text::{self, utc};
use syndic_types::families::hold::{Action, HoldId, Instruction, Party, Terms};
use syndic_types::instruction::FamilyInstruction;
use syndic_types::numbers::{Amount, Timestamp};

/// By how much the lifetime of a hold may differ from that of a command that repeats it.
const LIFETIME_TOLERANCE_MILLISECONDS: u64 = 60_000;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum HoldCommand {
    /// Reserve an amount for a payee (try); the payer signs
    Reserve(Reserve),
    /// Raise the amount of a hold; the payer signs
    Increase {
        #[command(flatten)]
        name: Name,
        /// New total, including what was already captured
        #[arg(value_parser = amount_text, allow_negative_numbers = true)]
        total: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Pay some or all of a hold to its payee (confirm); the payee signs
    Capture(Capture),
    /// Return the rest of a hold to its payer (cancel). If the hold does not exist yet, it can never be reserved
    #[command(visible_alias = "cancel")]
    Release {
        #[command(flatten)]
        name: Name,
        /// Party that signs. The payer can release a hold only after it has expired, or if its terms allow it
        #[arg(long, value_enum, default_value_t = By::Payee)]
        by: By,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Show a hold
    Show(Name),
    /// List the open holds
    List(List),
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum By {
    Payer,
    Payee,
}

/// The name of a hold.
#[derive(Debug, Args)]
pub(crate) struct Name {
    /// Reference that names the hold between payer and payee, such as an order number
    #[arg(value_name = "HOLD")]
    hold: String,
    /// Payer's account
    #[arg(long, value_name = "ACCOUNT")]
    from: String,
    /// Payee's account
    #[arg(long, value_name = "ACCOUNT")]
    to: String,
}

#[derive(Debug, Args)]
pub(crate) struct Reserve {
    #[command(flatten)]
    name: Name,
    /// Amount to reserve, such as 12.50
    #[arg(value_parser = amount_text, allow_negative_numbers = true)]
    amount: String,
    /// Asset code
    asset: String,
    /// Time until the hold expires and is released automatically, such as 30m or 7d
    #[arg(long = "for", value_name = "DURATION", default_value = "7d", value_parser = time_text::duration)]
    lasts: u64,
    /// Allow more than one capture
    #[arg(long)]
    multiple_captures: bool,
    /// Allow the payer to raise the amount
    #[arg(long)]
    allow_increase: bool,
    /// Allow the payer to release the hold before it expires
    #[arg(long)]
    payer_may_release: bool,
    /// Purpose of the hold, at most 140 characters
    #[arg(long, value_name = "TEXT")]
    remittance: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct Capture {
    #[command(flatten)]
    name: Name,
    /// Amount to capture; all that remains if omitted
    #[arg(value_parser = amount_text, allow_negative_numbers = true)]
    amount: Option<String>,
    /// Number of this capture; each number is paid once
    #[arg(long, default_value_t = 1, value_name = "NUMBER", value_parser = clap::value_parser!(u32).range(1..))]
    sequence: u32,
    /// Return the rest to the payer, although the hold allows more captures
    #[arg(long = "final")]
    is_final: bool,
    /// While the asset is paused, ask for a final capture that nodes make when the pause ends, even after the hold has
    /// expired. Needs protocol 4
    #[arg(long)]
    after_pause: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct List {
    /// Only holds of this payer
    #[arg(long, value_name = "ACCOUNT")]
    from: Option<String>,
    /// Only holds in favour of this payee
    #[arg(long, value_name = "ACCOUNT")]
    to: Option<String>,
    /// Include closed holds and fences
    #[arg(long)]
    closed: bool,
}

/// What a command works with.
struct Work<'a> {
    global: &'a GlobalArguments,
    client: Client,
    book: AssetBook,
}

/// The answer of a command that found its work done.
#[derive(Serialize)]
struct AlreadyDone {
    state: &'static str,
    code: &'static str,
    hold: Hold,
}

pub(crate) async fn run(global: &GlobalArguments, command: &HoldCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let work = Work { global, book: AssetBook::load(&client).await?, client };
    match command {
        HoldCommand::Reserve(reserve) => work.reserve(reserve).await,
        HoldCommand::Capture(capture) => work.capture(capture).await,
        HoldCommand::Increase { name, total, signing } => {
            let (id, _, asset) = work.reserved(name).await?;
            let total = work.book.amount(total, &asset)?;
            let is_done = |hold: &Hold| hold.allow_increase && hold.total.0 == total.get();
            work.once(id, Action::Increase { total }, signing, "hold_total_not_higher", is_done).await
        }
        HoldCommand::Release { name, by, signing } => {
            let by = match by {
                By::Payer => Party::Payer,
                By::Payee => Party::Payee,
            };
            let is_done = |hold: &Hold| !matches!(hold.status, HoldStatus::Open | HoldStatus::Captured);
            let id = name.id()?;
            let released = work.once(id.clone(), Action::Release { by }, signing, "hold_released", is_done).await;
            released.map_err(|failure| match by {
                Party::Payee if failure.code.as_deref() == Some("unauthorised") => {
                    failure.hint("sign with the payee's keys, or add --by payer to release the hold as its payer")
                }
                _ => failure,
            })?;
            if work.find(&id).await.is_ok_and(|hold| hold.is_some_and(|hold| hold.status == HoldStatus::Fenced)) {
                crate::terminal::output::note(format_args!(
                    "note: no hold {:?} had been reserved, so no funds were returned. If you expected one, check the \
                     reference with `syndic hold list`",
                    id.reference
                ));
            }
            Ok(())
        }
        HoldCommand::Show(name) => {
            let found: HoldDetails = work.client.fetch(HOLD, &HoldQuery::from(&name.id()?)).await?;
            global.answer(&found, || work.describe_details(&found));
            Ok(())
        }
        HoldCommand::List(list) => work.list(list).await,
    }
}

impl Name {
    fn id(&self) -> Result<HoldId, Failure> {
        Ok(HoldId {
            payer: parse("--from", &self.from)?,
            payee: parse("--to", &self.to)?,
            reference: parse("reference", &self.hold)?,
        })
    }
}

fn asset_of(hold: &Hold) -> String {
    hold.asset.as_ref().map(|asset| asset.0.to_string()).unwrap_or_default()
}

const fn status_text(status: HoldStatus) -> &'static str {
    match status {
        HoldStatus::Open => "open",
        HoldStatus::Captured => "captured",
        HoldStatus::Released => "released",
        HoldStatus::Expired => "expired",
        HoldStatus::Fenced => "fenced",
    }
}

/// The number of the step that sets money aside or pays it: 0 for the reservation, and then those of the captures.
const fn step_of(action: &Action) -> Option<u32> {
    match action {
        Action::Reserve { .. } => Some(0),
        Action::Capture { sequence, .. } | Action::Defer { sequence, .. } => Some(*sequence),
        Action::Increase { .. } | Action::Release { .. } | Action::Expire => None,
    }
}

impl Work<'_> {
    /// Whether a step that the hold shows as done is this command's. Under another idempotency key, it was another request.
    async fn is_own(&self, id: &HoldId, step: Option<u32>, signing: &SigningArguments) -> Result<bool, Failure> {
        let (Some(claim), Some(_)) = (signing.claim(), step) else { return Ok(true) };
        let Some(first) = first_use(&self.client, Some(&claim)).await? else { return Ok(false) };
        let earlier = instructions_of(&self.client, first).await?;
        let is_same = |own: &Instruction| own.hold == *id && step_of(&own.action) == step;
        // A node that has pruned the transaction has only the key and the hold, and they agree.
        Ok(earlier.is_empty()
            || earlier.iter().any(|each| matches!(each.family(), FamilyInstruction::Hold(own) if is_same(own))))
    }

    async fn find(&self, id: &HoldId) -> Result<Option<Hold>, Failure> {
        match self.client.fetch(HOLD, &HoldQuery::from(id)).await {
            Ok(hold) => Ok(Some(hold)),
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// A hold that was reserved, and its asset.
    async fn reserved(&self, name: &Name) -> Result<(HoldId, Hold, String), Failure> {
        let id = name.id()?;
        let hold = self.find(&id).await?.ok_or_else(|| {
            let failure =
                Failure::usage(format!("there is no hold {:?} from {} to {}", id.reference, id.payer, id.payee));
            failure.code("no_hold").hint(format!("`syndic hold list --from {}` lists the payer's holds", id.payer))
        })?;
        if hold.status == HoldStatus::Fenced {
            return Err(Failure::new(Exit::Refused, self.describe(&hold)).code("released_before"));
        }
        let asset = asset_of(&hold);
        Ok((id, hold, asset))
    }

    async fn reserve(&self, reserve: &Reserve) -> Result<(), Failure> {
        let amount = self.book.amount(&reserve.amount, &reserve.asset)?;
        let terms = Terms {
            asset: parse("asset", &reserve.asset)?,
            expires: reserve.signing.resumed(&self.client).await?.begun().saturating_add(reserve.lasts),
            multiple_captures: reserve.multiple_captures,
            allow_increase: reserve.allow_increase,
            payer_may_release: reserve.payer_may_release,
            remittance: parse("--remittance", reserve.remittance.as_deref().unwrap_or_default())?,
        };
        let id = reserve.name.id()?;
        let found = self.find(&id).await?;
        let signed_at = self.signed_at(found.as_ref(), &reserve.signing).await;
        let lasts_as_long = |hold: &Hold| {
            let Some(expires) = hold.expires else { return false };
            let start = expires.0.saturating_sub(reserve.lasts);
            let is_near = |time: u64| time.abs_diff(start) <= LIFETIME_TOLERANCE_MILLISECONDS;
            // The lifetime of an approved hold began when it was requested.
            is_near(hold.created.0)
                || signed_at.is_some_and(is_near)
                || (reserve.signing.for_approval.is_some() && start <= hold.created.0)
        };
        // One that has ended unpaid reserves nothing: its try must not count as done.
        let is_done = |hold: &Hold| {
            let flags = (hold.multiple_captures, hold.allow_increase, hold.payer_may_release);
            matches!(hold.status, HoldStatus::Open | HoldStatus::Captured)
                && (asset_of(hold), hold.total.0) == (reserve.asset.clone(), amount.get())
                && flags == (reserve.multiple_captures, reserve.allow_increase, reserve.payer_may_release)
                && hold.remittance.as_ref().map_or("", |text| text.0.as_str())
                    == reserve.remittance.as_deref().unwrap_or_default()
                && lasts_as_long(hold)
        };
        // The ledger answers for a reference that is in use.
        let signing = reserve.signing.unchecked_if(found.is_some());
        self.once(id, Action::Reserve { amount, terms }, &signing, "hold_exists", is_done).await.map_err(|failure| {
            failure.hint_for(
                "hold_exists",
                "`syndic hold show` prints its terms and its expiry, which a repeat cannot change",
            )
        })
    }

    /// When a hold's transaction was signed, by the signer's clock, if it had the validity period of this command.
    async fn signed_at(&self, hold: Option<&Hold>, signing: &SigningArguments) -> Option<u64> {
        let id = hold?.transaction.as_deref()?.parse().ok()?;
        let content = self.client.transaction(id, None, Duration::ZERO).await.ok()?.content?;
        Some(content.valid_until.0.saturating_sub(signing.valid_for.saturating_mul(1000)))
    }

    async fn capture(&self, capture: &Capture) -> Result<(), Failure> {
        let (id, hold, asset) = self.reserved(&capture.name).await?;
        let asked = capture.amount.as_ref().map(|text| self.book.amount(text, &asset)).transpose()?;
        let amount = asked.unwrap_or(Amount::new(hold.remaining.0));
        let (sequence, is_final) = (capture.sequence, capture.is_final);
        // Only the last capture can be compared: for an earlier one the ledger's refusal stands.
        let is_done = |hold: &Hold| {
            let is_same = match asked {
                Some(asked) => hold.last_capture_amount.is_some_and(|last| last.0 == asked.get()),
                None => hold.captured == hold.total,
            };
            hold.captures == sequence && is_same && (!is_final || hold.status == HoldStatus::Captured)
        };
        if capture.after_pause {
            if self.report_deferred(&id, (sequence, amount), &capture.signing).await? {
                return Ok(());
            }
            let action = Action::Defer { sequence, amount };
            let outcome = self.once(id.clone(), action, &capture.signing, "capture_repeated", is_done).await;
            // A copy of this command may have won the race.
            let is_deferred =
                outcome.as_ref().is_err_and(|failure| failure.code.as_deref() == Some("capture_deferred"));
            if is_deferred && self.report_deferred(&id, (sequence, amount), &capture.signing).await? {
                return Ok(());
            }
            return outcome.map_err(|failure| {
                failure.hint_for("capture_deferred", "`syndic hold show` prints the capture that is recorded")
            });
        }
        self.once(id, Action::Capture { sequence, amount, is_final }, &capture.signing, "capture_repeated", is_done)
            .await
            .map_err(|failure| {
                let more = format!(
                    "only for a further payment, not for a retry, add --sequence {}",
                    hold.captures.saturating_add(1)
                );
                let failure =
                    if hold.status == HoldStatus::Open { failure.hint_for("capture_repeated", more) } else { failure };
                failure.hint_for(
                    "asset_paused",
                    "from protocol 4 on, --after-pause records a final capture that is paid when the pause ends",
                )
            })
    }

    /// Whether this very capture is already deferred. If so, it says so.
    async fn report_deferred(
        &self,
        id: &HoldId,
        (sequence, amount): (u32, Amount),
        signing: &SigningArguments,
    ) -> Result<bool, Failure> {
        let found: HoldDetails = self.client.fetch(HOLD, &HoldQuery::from(id)).await?;
        let is_recorded = found.deferred_capture.is_some_and(|deferred| deferred.0 == amount.get())
            && found.hold.captures.checked_add(1) == Some(sequence)
            && self.is_own(id, Some(sequence), signing).await?;
        if is_recorded {
            let words = format!("already recorded, not recorded again: {}", self.describe_details(&found));
            let answer = AlreadyDone { state: "applied", code: "capture_deferred", hold: found.hold };
            self.global.answer_done(&answer, || words);
        }
        Ok(is_recorded)
    }

    /// Sends an instruction unless the hold shows that it was carried out, before or by a copy that won the race.
    async fn once(
        &self,
        id: HoldId,
        action: Action,
        signing: &SigningArguments,
        code: &'static str,
        is_done: impl Fn(&Hold) -> bool,
    ) -> Result<(), Failure> {
        let step = step_of(&action);
        let hold = match self.find(&id).await? {
            Some(hold) if is_done(&hold) && self.is_own(&id, step, signing).await? => hold,
            found => {
                let book = self.book.paying_in(&found.as_ref().map(asset_of).unwrap_or_default());
                let signing = SigningArguments { is_idempotent: true, ..signing.clone() };
                let instruction = Instruction { hold: id.clone(), action }.into();
                let Err(failure) = act(self.global, &self.client, &signing, &book, vec![instruction]).await else {
                    return Ok(());
                };
                match self.find(&id).await.ok().flatten().filter(is_done) {
                    Some(hold) if self.is_own(&id, step, &signing).await? => hold,
                    _ => return Err(failure),
                }
            }
        };
        let answer = AlreadyDone { state: "applied", code, hold };
        self.global.answer_done(&answer, || format!("already done, not done again: {}", self.describe(&answer.hold)));
        Ok(())
    }

    fn describe_details(&self, found: &HoldDetails) -> String {
        let deferral = found.deferred_capture.map(|amount| {
            let amount = self.book.text(amount.0, &asset_of(&found.hold));
            format!(
                "\na final capture of {amount} is deferred: nodes make it when the pause ends, even after the expiry"
            )
        });
        format!("{}{}", self.describe(&found.hold), deferral.unwrap_or_default())
    }

    fn describe(&self, hold: &Hold) -> String {
        let name = format!("hold {:?} from {} to {}", hold.reference.0, hold.payer.0, hold.payee.0);
        let Some(expires) = hold.expires else {
            return format!("{name} was released at {}, before it was reserved", utc(Timestamp::new(hold.created.0)));
        };
        let [total, captured, remaining] =
            [hold.total, hold.captured, hold.remaining].map(|units| self.book.text(units.0, &asset_of(hold)));
        let purpose = hold.remittance.as_ref().map(|text| format!(": {}", text.0)).unwrap_or_default();
        let rest = match hold.status {
            HoldStatus::Open => format!(", {remaining} remains until {}", utc(Timestamp::new(expires.0))),
            _ => String::new(),
        };
        format!("{name} is {}: {captured} of {total} captured{rest}{purpose}", status_text(hold.status))
    }

    async fn list(&self, list: &List) -> Result<(), Failure> {
        let account =
            |option, text: &Option<String>| text.as_ref().map(|text| parse(option, text).map(AccountText)).transpose();
        let (payer, payee) = (account("--from", &list.from)?, account("--to", &list.to)?);
        let query = HoldsQuery { payer, payee, closed: Some(list.closed), after: None, limit: Some(u32::MAX) };
        let mut all: HoldPage = self.client.pages(HOLDS, &query).all().await?;
        all.holds.sort_by_key(|hold| hold.created);
        self.global.answer(&all, || {
            let mut rows = table(["reference", "payer", "payee", "status", "remaining", "captured", "expires"]);
            for hold in &all.holds {
                let amount = |units| {
                    hold.asset.as_ref().map(|asset| self.book.text(units, asset.0.as_str())).unwrap_or_default()
                };
                rows.add_row([
                    hold.reference.0.to_string(),
                    hold.payer.0.to_string(),
                    hold.payee.0.to_string(),
                    status_text(hold.status).to_owned(),
                    amount(hold.remaining.0),
                    amount(hold.captured.0),
                    hold.expires.map(|time| utc(Timestamp::new(time.0))).unwrap_or_default(),
                ]);
            }
            if all.holds.is_empty() { "no holds".to_owned() } else { text(&rows) }
        });
        Ok(())
    }
}

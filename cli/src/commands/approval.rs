//! `syndic approval`: transactions and payment files that wait for the keys of an account or institution.

use crate::context::{GlobalArguments, has_protocol_4};
use crate::signing::key_file;
use crate::submission::acting::{Signed, SigningArguments, act_signed};
use crate::submission::approving::{self, Shown};
use crate::submission::similar;
use crate::terminal::output;
use crate::terms::signed_terms::confirm;
use clap::{Args, Subcommand};
use jiff::tz::TimeZone;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::calendar::paying_zone;
use syndic_back_office::coverage;
use syndic_back_office::duplicates::Checker;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::outbound::{Listed, Outbound};
use syndic_back_office::pay_file::review::Style;
use syndic_back_office::pay_file::stored_files::{self, FileSummary};
use syndic_back_office::signing_key::SigningKey;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::approvals::{ApprovalStatus, ApprovalsQuery};
use syndic_client::api::families::payout::stored::{DirectedFile, StoredFileStatus, StoredLine};
use syndic_client::api::file_review::FileReview;
use syndic_client::api::text::PublicKeyText;
use syndic_client::api::transaction::TransactionState;
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_types::families::approvals::{Instruction, Keys, Reference};
use syndic_types::families::payout::{self, Header, PayoutId};
use syndic_types::instruction::{Actor, Instruction as AnyInstruction};
use syndic_types::intended::Intended;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::TransactionId;

/// How long the last approver waits to see the request executed.
const EXECUTION_WAIT: Duration = Duration::from_secs(10);

/// The most rows of each state that a review lists as text.
const REVIEWED_ROWS_MAX: usize = 500;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum ApprovalCommand {
    /// List the requests that are pending or approved
    List {
        /// List only the requests of this account or institution
        #[arg(long, value_name = "OWNER", value_parser = approving::owner)]
        owner: Option<Actor>,
        /// List only the requests that await this key: a key file or a public key
        #[arg(long, value_name = "KEY")]
        key: Option<PathBuf>,
        /// Also list the requests that have ended
        #[arg(long, conflicts_with = "key")]
        all: bool,
    },
    /// Show a request and its approvals
    Show {
        #[command(flatten)]
        name: Name,
        /// Also list every line of a payment file, checked against the Merkle root that the approvers sign
        #[arg(long)]
        lines: bool,
    },
    /// Approve a request with some of its owner's keys; nodes execute it once the threshold is reached
    Approve(Box<Approve>),
    /// Reject a request, and cancel its payment file; any one key of the owner, or the key that submitted it, signs
    Reject(Box<Reject>),
}

#[derive(Debug, Args)]
pub(crate) struct Name {
    /// Account id or institution code
    #[arg(value_name = "OWNER", value_parser = approving::owner)]
    owner: Actor,
    /// The owner's name for the request
    #[arg(value_name = "REFERENCE")]
    request: Reference,
}

#[derive(Debug, Args)]
pub(crate) struct Approve {
    #[command(flatten)]
    name: Name,
    /// Approve only if the request is a payment file with this number of payments
    #[arg(long, value_name = "NUMBER")]
    count: Option<u32>,
    /// Approve only if the request is a payment file with this total, such as '1200.00 EUR'; repeat for other assets
    #[arg(long, value_name = "AMOUNT ASSET")]
    total: Vec<String>,
    /// Approve without asking for confirmation
    #[arg(long, short)]
    yes: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct Reject {
    #[command(flatten)]
    name: Name,
    #[command(flatten)]
    signing: SigningArguments,
}

/// A request with its payment files.
#[derive(Serialize)]
struct Answer<'a> {
    #[serde(flatten)]
    request: &'a Shown,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    files: Vec<FileSummary>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lines: Vec<StoredLine>,
    /// The review of each file that awaits approval.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    reviews: Vec<FileReview>,
    /// Its payments to other banks, and those of the lines.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    outbound: Vec<Listed>,
}

/// What every step of a command needs.
struct Session<'a> {
    global: &'a GlobalArguments,
    client: Client,
    book: AssetBook,
}

pub(crate) async fn run(global: &GlobalArguments, command: &ApprovalCommand) -> Result<(), Failure> {
    let client = global.client()?;
    if !has_protocol_4(&client).await? {
        return Err(Failure::usage("approval requests need protocol 4, which is not in force on this network")
            .hint("collect signatures with --unsigned FILE, `syndic sign` and `syndic submit`"));
    }
    let session = Session { global, book: AssetBook::load(&client).await?, client };
    match command {
        ApprovalCommand::List { owner, key, all } => session.list(*owner, key.as_deref(), *all).await,
        ApprovalCommand::Show { name, lines } => session.show(name, *lines).await,
        ApprovalCommand::Approve(approve) => session.approve(approve).await,
        ApprovalCommand::Reject(reject) => session.reject(reject).await,
    }
}

/// The payment files that some instructions release.
fn releases(instructions: &[AnyInstruction]) -> Vec<(PayoutId, &Header)> {
    let mut found = Vec::new();
    for instruction in instructions {
        if let AnyInstruction::Payout(inner) = instruction
            && let payout::Instruction::Release { payout, header } = &**inner
        {
            found.push((*payout, header));
        }
    }
    found
}

impl Session<'_> {
    async fn fetch(&self, name: &Name) -> Result<Shown, Failure> {
        Shown::fetch(&self.client, &self.book, name.owner, &name.request).await
    }

    /// The payment files of a request that the ledger still has.
    async fn files(&self, shown: &Shown) -> Result<Vec<DirectedFile>, Failure> {
        let mut files = Vec::new();
        for (id, _) in releases(&shown.instructions) {
            files.extend(self.client.directed_file(id).await?);
        }
        Ok(files)
    }

    /// The reviews of the files that await approval. One that cannot be made gets a warning, and decides nothing.
    async fn reviews(&self, name: &Name, files: &[DirectedFile]) -> Vec<FileReview> {
        let mut reviews = Vec::new();
        for file in files.iter().filter(|file| file.status == StoredFileStatus::AwaitingApproval) {
            match self.client.file_review(file.id(), Some(&name.request)).await {
                Ok(review) => reviews.extend(review),
                Err(error) => {
                    self.global.warn(format!("the file's rows were not compared with earlier payments: {error}"))
                }
            }
        }
        reviews
    }

    fn review_text(&self, review: &FileReview) -> String {
        Style { assets: &self.book, zone: &paying_zone(), rows_max: REVIEWED_ROWS_MAX, explains: true }.text(review)
    }

    async fn list(&self, owner: Option<Actor>, key: Option<&Path>, all: bool) -> Result<(), Failure> {
        let key = key.map(key_file::public_key).transpose()?.map(PublicKeyText);
        let query = ApprovalsQuery { owner: owner.map(Into::into), key, open: (!all).then_some(true), after: None };
        let found = self.client.approvals(&query).await?.into_iter();
        let requests = found.map(|request| Shown::of(request, &self.book)).collect::<Result<Vec<_>, _>>()?;
        self.global.answer(&serde_json::json!({ "requests": requests }), || {
            let mut rows = table(["owner", "reference", "status", "approvals", "valid until", "description"]);
            for shown in &requests {
                rows.add_row([
                    shown.terms.owner.to_string(),
                    shown.terms.reference.to_string(),
                    shown.status(),
                    shown.request.approved_by.len().to_string(),
                    utc(shown.terms.expires),
                    shown.request.meaning.join("; "),
                ]);
            }
            if requests.is_empty() {
                coverage::none_visible(&self.client, "there are no such approval requests")
            } else {
                text(&rows)
            }
        });
        Ok(())
    }

    async fn show(&self, name: &Name, with_lines: bool) -> Result<(), Failure> {
        let (shown, mut lines) = (self.fetch(name).await?, Vec::new());
        for (id, header) in releases(&shown.instructions).into_iter().filter(|_| with_lines) {
            lines.extend(stored_files::checked_lines(&self.client, id, header).await?);
        }
        let zone = paying_zone();
        let found = self.files(&shown).await?;
        let reviews = self.reviews(name, &found).await;
        let files: Vec<FileSummary> = found.iter().map(|file| FileSummary::of(file, &self.book, &zone)).collect();
        stored_files::note_paid(&self.client, &files).await?;
        let (own, deliveries) =
            (self.outbound(&shown, Duration::ZERO).await?, stored_files::deliveries(&self.client, &lines).await?);
        let outbound = own.iter().flat_map(Outbound::listed).chain(deliveries.iter().map(Listed::of)).collect();
        let answer = Answer { request: &shown, files, lines, reviews, outbound };
        self.global.answer(&answer, || {
            let mut parts = vec![shown.text()];
            parts.extend(answer.files.iter().map(FileSummary::description));
            parts.extend(answer.reviews.iter().map(|review| self.review_text(review)));
            parts.extend(
                (!answer.lines.is_empty())
                    .then(|| stored_files::lines_text(name.owner, &answer.lines, &deliveries, &self.book)),
            );
            parts.push(shown.next_step() + own.as_ref().map(Outbound::text).unwrap_or_default().as_str());
            parts.join("\n\n")
        });
        Ok(())
    }

    async fn approve(&self, approve: &Approve) -> Result<(), Failure> {
        let (shown, signing) = (self.fetch(&approve.name).await?, &approve.signing);
        approve.check_totals(&shown.instructions, &self.book)?;
        let has_approved = |key: &SigningKey| shown.request.approved_by.iter().any(|given| given.0 == key.public());
        let keys: Vec<SigningKey> = signing.keys()?.into_iter().filter(|key| !has_approved(key)).collect();
        let is_alive = matches!(
            shown.request.status,
            ApprovalStatus::Pending | ApprovalStatus::Approved | ApprovalStatus::Executed
        );
        if keys.is_empty() && is_alive {
            return self.answer_approved("already approved", &shown, signing).await;
        }
        let needs_another_officer = shown.request.blocked.as_ref().is_some_and(|blocked| {
            matches!(blocked.code.as_str(), "key_daily_limit" | "key_not_permitted" | "approval_incomplete")
        });
        if shown.request.status != ApprovalStatus::Pending && !needs_another_officer {
            let error = format!("the request takes no more approvals: {}", shown.next_step());
            return Err(Failure::new(Exit::Refused, error).code("approval_not_pending"));
        }
        let files = self.files(&shown).await?;
        if let Some(file) = files.iter().find(|file| !file.status.is_live()) {
            let status = FileSummary::of(file, &self.book, &TimeZone::UTC).status();
            return Err(Failure::usage(format!("stored file {} is {status}; nothing was approved", file.payout.0))
                .hint(format!(
                    "end the request with `{} --key FILE`",
                    syndic_back_office::approvals::command("reject", &shown.terms)
                )));
        }
        for review in self.reviews(&approve.name, &files).await {
            self.review_text(&review).lines().for_each(output::note);
        }
        if !signing.allow_similar {
            self.check_similar(&shown, signing).await?;
        }
        crate::submission::review::show(self.global, &self.client, shown.instructions.clone()).await?;
        // A transaction file shows the request when it is signed.
        if signing.unsigned.is_none() {
            output::note(shown.text());
            if !approve.yes {
                confirm("Approve this request? Type yes:")?;
            }
        }
        let public: BTreeSet<PublicKey> = keys.iter().map(SigningKey::public).collect();
        let public =
            Keys::try_from(Vec::from_iter(public)).map_err(|reason| Failure::usage(format!("--key: {reason}")))?;
        self.send(signing, keys, vec![Instruction::Approve { terms: shown.terms.clone(), keys: public }.into()])
            .await?;
        let (started, patience) = (Instant::now(), EXECUTION_WAIT.min(Duration::from_secs(signing.timeout)));
        loop {
            let shown = self.fetch(&approve.name).await?;
            let is_executing = shown.request.status == ApprovalStatus::Approved && shown.request.blocked.is_none();
            if !is_executing || started.elapsed() > patience {
                return self.answer_approved("approved", &shown, signing).await;
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    }

    /// Stops if a payment of the request, or of its file, was made meanwhile under another key.
    async fn check_similar(&self, shown: &Shown, signing: &SigningArguments) -> Result<(), Failure> {
        let Actor::Account(payer) = shown.terms.owner else { return Ok(()) };
        let (client, mut payments) =
            (&self.client, Vec::from_iter(shown.instructions.iter().flat_map(AnyInstruction::intended)));
        for instruction in &shown.instructions {
            if let AnyInstruction::RequestPay { request, by, amount } = instruction {
                payments.extend(super::request::payment_of(&client.request(request).await?, *by, *amount)?);
            }
        }
        let mut payments: Vec<_> = payments.into_iter().map(|payment| (payment, None)).collect();
        for (file, header) in releases(&shown.instructions) {
            let page = client.identified_lines(file).await?;
            let lines =
                page.lines.iter().map(|each| Intended::of_file_line(payer, &(&each.line).into()).due_at(header.from));
            payments.extend(lines.zip(page.identities.into_iter().map(Some).chain(std::iter::repeat(None))));
        }
        let checker = Checker {
            client,
            patience: Duration::from_secs(signing.timeout),
            accepts_gaps: signing.unsigned.is_some(),
        };
        similar::check_request(
            self.global,
            checker,
            &self.book,
            (payer, shown.terms.reference.as_str(), shown.request.submitted),
            payments,
        )
        .await
    }

    async fn reject(&self, Reject { name, signing }: &Reject) -> Result<(), Failure> {
        let (shown, keys) = (self.fetch(name).await?, signing.keys()?);
        let files = self.files(&shown).await?;
        match (shown.request.status, files.iter().find(|file| file.status.is_live())) {
            (ApprovalStatus::Rejected, _) => {
                self.answer("already rejected", &shown);
                return Ok(());
            }
            (ApprovalStatus::Executed, Some(file)) => {
                let cancel = stored_files::cancel_command(file.id());
                return Err(Failure::new(Exit::Refused, format!("the request was {}", shown.next_step()))
                    .hint(format!("until its payment file has run, the payer's keys can cancel it with `{cancel}`"))
                    .code("approval_executed"));
            }
            _ => {}
        }
        let by = keys.first().map(SigningKey::public).ok_or_else(|| Failure::usage("no signing key was given"))?;
        let mut instructions: Vec<AnyInstruction> =
            vec![Instruction::Reject { owner: name.owner, reference: name.request.clone(), by }.into()];
        let is_unreleased = |file: &&DirectedFile| {
            matches!(file.status, StoredFileStatus::Preparing | StoredFileStatus::AwaitingApproval)
        };
        let cancel = |file: &DirectedFile| AnyInstruction::from(payout::Instruction::Cancel(file.id()));
        instructions.extend(files.iter().filter(is_unreleased).map(cancel));
        self.send(signing, keys, instructions).await?;
        self.answer("rejected", &self.fetch(name).await?);
        Ok(())
    }

    /// Sends a transaction and leaves the answer to the caller, or writes it to a file and ends the command.
    async fn send(
        &self,
        signing: &SigningArguments,
        keys: Vec<SigningKey>,
        instructions: Vec<AnyInstruction>,
    ) -> Result<(), Failure> {
        let global = if signing.is_deferred() { self.global.clone() } else { self.global.quiet() };
        let signing = &SigningArguments { is_idempotent: true, ..signing.clone() };
        let signed = Signed { signing, keys, secret: None };
        act_signed(&global, &self.client, &signed, &self.book, instructions).await.map(drop)
    }

    /// The outcomes of an executed request's payments to other banks; none on a ledger without a gateway.
    async fn outbound(&self, shown: &Shown, timeout: Duration) -> Result<Option<Outbound>, Failure> {
        let Some(id) = shown.request.executed_in.as_ref().map(|id| TransactionId(id.0)) else { return Ok(None) };
        if self.client.gateway().await?.is_none() {
            return Ok(None);
        }
        let status = self.client.transaction(id, None, Duration::ZERO).await?;
        if status.state != TransactionState::Applied {
            let error = format!("the request was executed, but the node does not have its transaction {id}");
            return Err(
                Failure::new(Exit::Unknown, error).hint("ask a node with that history whether it paid another bank")
            );
        }
        Outbound::of(&self.client, id, &status, timeout).await.map(Some)
    }

    /// The files of an executed request, once those that are due have run, are blocked, or the time is up.
    async fn files_after_running(&self, shown: &Shown, timeout: Duration) -> Result<Vec<DirectedFile>, Failure> {
        if shown.request.status != ApprovalStatus::Executed {
            return Ok(Vec::new());
        }
        let started = Instant::now();
        loop {
            let files = self.files(shown).await?;
            let is_running =
                files.iter().any(|file| file.status == StoredFileStatus::Running && file.blocked.is_none());
            if !is_running || started.elapsed() > timeout {
                return Ok(files);
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    }

    /// Fails if the request was executed, and a line of its file was refused or a payment to another bank is pending or returned.
    async fn answer_approved(&self, done: &str, shown: &Shown, signing: &SigningArguments) -> Result<(), Failure> {
        let (terms, timeout, zone) =
            (&shown.terms, Duration::from_secs(signing.timeout), syndic_back_office::calendar::paying_zone());
        let (outbound, files) = (self.outbound(shown, timeout).await?, self.files_after_running(shown, timeout).await?);
        let answer = Answer {
            request: shown,
            files: files.iter().map(|file| FileSummary::of(file, &self.book, &zone)).collect(),
            lines: Vec::new(),
            reviews: Vec::new(),
            outbound: outbound.iter().flat_map(Outbound::listed).collect(),
        };
        self.global.answer_done(&answer, || {
            let others = outbound.as_ref().map(Outbound::text).unwrap_or_default();
            let head = format!("{done}: request {} of {}\n{}{others}", terms.reference, terms.owner, shown.next_step());
            [head].into_iter().chain(answer.files.iter().map(FileSummary::description)).collect::<Vec<_>>().join("\n\n")
        });
        if let Some(file) = files.iter().find(|file| file.refused > 0) {
            let error =
                format!("{} of the {} payments of the approved file were refused", file.refused, file.header.count);
            let hint = format!("`syndic exceptions {}` lists those that are still unpaid", file.header.payer.0);
            return Err(Failure::new(Exit::Refused, error).hint(hint).answered());
        }
        outbound.map_or(Ok(()), |outbound| outbound.verdict(self.client.node()))
    }

    fn answer(&self, done: &str, shown: &Shown) {
        let terms = &shown.terms;
        self.global.answer_done(shown, || {
            format!("{done}: request {} of {}\n{}", terms.reference, terms.owner, shown.next_step())
        });
    }
}

impl Approve {
    /// Compares the control totals that the approver was given with those that the approval would sign.
    fn check_totals(&self, instructions: &[AnyInstruction], book: &AssetBook) -> Result<(), Failure> {
        if self.count.is_none() && self.total.is_empty() {
            return Ok(());
        }
        let differs = |reason: String| {
            Failure::usage(format!("{reason}; nothing was approved"))
                .hint("`syndic approval show --lines` shows the request, and `syndic approval reject` ends it")
                .code("control_totals_differ")
        };
        // Any further instruction could move money that the totals do not include, except those that replace a file.
        let others = instructions.iter().filter(|each| match each {
            AnyInstruction::Payout(own) => !matches!(**own, payout::Instruction::Cancel(_)),
            other => !matches!(other, AnyInstruction::Idempotency(_)),
        });
        let (Some(&(_, header)), 1) = (releases(instructions).first(), others.count()) else {
            return Err(differs(
                "--count and --total need a request that is one payment file and nothing else".to_owned(),
            ));
        };
        if let Some(count) = self.count.filter(|count| *count != header.count) {
            return Err(differs(format!("the file has {} payments, not {count}", header.count)));
        }
        let mut given = BTreeMap::new();
        for total in &self.total {
            let (amount, asset) = total.trim().split_once(' ').ok_or_else(|| {
                Failure::usage(format!("--total {total:?}: expected an amount and an asset, such as '1200.00 EUR'"))
            })?;
            given.insert(asset.trim(), book.amount(amount, asset.trim())?);
        }
        let is_given = header.totals.iter().all(|(asset, amount)| given.get(asset.as_str()) == Some(amount));
        if self.total.is_empty() || (is_given && self.total.len() == header.totals.len()) {
            return Ok(());
        }
        let totals: Vec<String> =
            header.totals.iter().map(|(asset, amount)| book.text(amount.get(), asset.as_str())).collect();
        Err(differs(format!("the file's total is {}, not {}", totals.join(" and "), self.total.join(" and "))))
    }
}

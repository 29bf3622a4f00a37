//! Reading a payment file, and checking it and its accounts before anything is sent.

use crate::assets::AssetBook;
use crate::calendar;
use crate::clock::now;
use crate::duplicates::secret;
use crate::failure::Failure;
use crate::feedback::{self, Progress};
use crate::naming::{Directory, is_rounded};
use crate::pay_file::accounts::{Accounts, payers_of};
use crate::pay_file::columns::{CONTROL_TOTALS_DIFFER, Doubts, Fault};
use crate::pay_file::input::{DECLARE_HINT, Declaration, Input, Pays, Reading, SECRET_BYTES_MIN, save_layout};
use crate::pay_file::journal::Noted;
use crate::pay_file::layout::LayoutError;
use crate::pay_file::message::Message;
use crate::pay_file::orders::{self, Known, Order, OrderFile};
use crate::pay_file::other_banks::credited;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::Payments;
use crate::pay_file::report::beside;
use crate::pay_file::run::rejection::{INVALID_FILE, SIGNING_KEY};
use crate::pay_file::run::sealed;
use crate::pay_file::run::written::{Written, run_label};
use crate::pay_file::run::{PayFile, Purpose};
use crate::pay_file::{declared, left_out, routes};
use crate::review;
use crate::signing_key::SigningKey;
use crate::tables::excerpt;
use jiff::tz::TimeZone;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::location::ids_are_public;
use syndic_client::client::Client;
use syndic_payment_files::versions::Rules;
use syndic_rules::quoting;
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::instruction::{Instruction, RUN_LABEL_BYTES_MAX};
use syndic_types::protocol::ProtocolConfig;

/// The first protocol version with payouts and direct debits.
pub(crate) const PAYOUTS_SINCE: u32 = 3;

/// A file that was read, checked, and compared with the ledger.
pub(super) struct Checked {
    pub(super) run: Text<RUN_LABEL_BYTES_MAX>,
    pub(super) written: Written,
    pub(super) orders: Vec<Order>,
    pub(super) faults: Vec<Fault>,
    pub(super) doubts: Doubts,
    pub(super) accounts: Accounts,
    pub(super) keys: Vec<SigningKey>,
    pub(super) warnings: Vec<String>,
    /// The protocol version in force.
    pub(super) protocol: u32,
    pub(super) traits: Traits,
    /// The claims that record the secret of the source's identities, by their owner.
    pub(super) secret_claims: BTreeMap<AccountId, Vec<Instruction>>,
}

/// What the duplicate check has to know about a source.
pub(crate) struct Traits {
    /// The name of a source that pays periods.
    pub(crate) source: Option<String>,
    /// What keeps the identities of its sealed payees from being guessed.
    pub(crate) secret: Option<String>,
    pub(crate) may_have_generated_ids: bool,
    pub(crate) has_unread_invoices: bool,
    pub(crate) rules: Rules,
}

/// The run of a declared source whose command names none. Identities protect its rows in any run.
fn default_run(declaration: &Declaration, orders: &[Order], today: jiff::civil::Date) -> String {
    let periods = orders.iter().filter_map(|order| order.declared.as_ref()?.period());
    let period = periods.max().map_or_else(|| today.to_string(), str::to_owned);
    let name = declaration.source.as_deref().unwrap_or("invoices").chars().filter(char::is_ascii_alphanumeric);
    format!("{}-{period}", name.take(20).collect::<String>()).trim_start_matches('-').to_owned()
}

/// Refuses a file with ids or texts that are longer than the chain's protocol takes, before any of it is paid.
fn check_protocol(
    protocol: u32,
    run: &Text<RUN_LABEL_BYTES_MAX>,
    orders: &[Order],
    input: &Input<'_>,
) -> Result<(), Failure> {
    let mut versions =
        orders.iter().filter(|_| protocol < PAYOUTS_SINCE).map(|order| (order.instruction(run).since(), order.line));
    let Some((needed, line)) = versions.find(|(since, _)| *since > protocol) else { return Ok(()) };
    let ProtocolConfig { version, order_id_bytes_max, remittance_bytes_max, .. } =
        ProtocolConfig::for_version(protocol);
    let failure = Failure::usage(format!(
        "{}: protocol {version} takes ids of at most {order_id_bytes_max} bytes and remittance texts of at most \
         {remittance_bytes_max} bytes; nothing was sent",
        input.place(line)
    ));
    Err(failure.hint(format!("shorten them, or have the consortium activate protocol {needed}")))
}

/// Gives a shared reference back as the order id of the payee that the run has paid or stored under it: before the file had the
/// other payees, or with a release that skipped them.
async fn keep_used_ids(payments: &Payments<'_>, orders: &mut [Order], lines: &[usize]) -> Result<(), Failure> {
    let shared = orders.iter_mut().filter(|order| lines.binary_search(&order.line).is_ok());
    let shared: Vec<(Order, &mut Order)> =
        shared.filter_map(|order| Some((Order { id: order.end_to_end_id.clone()?, ..order.clone() }, order))).collect();
    let asked: Vec<(usize, &Order)> = shared.iter().map(|(plain, _)| plain).enumerate().collect();
    let found = payments.find(&asked).await?;
    let mut taken = BTreeSet::new();
    let mut held = BTreeSet::new();
    for (place, (plain, order)) in shared.into_iter().enumerate() {
        let key = (plain.payer, plain.id.clone());
        match found.outcomes.get(&place) {
            None => {}
            Some(Outcome::PaidOtherwise { payment, .. }) if payment.payee != order.payee => {}
            Some(Outcome::Unknown { .. }) => {
                held.insert(key);
            }
            Some(_) if found.pending_otherwise.contains(&place) => {
                held.insert(key);
            }
            Some(_) if taken.contains(&key) => {}
            Some(_) => {
                taken.insert(key);
                *order = plain;
            }
        }
    }
    let Some((payer, id)) = held.difference(&taken).next() else { return Ok(()) };
    let failure = Failure::usage(format!(
        "several payees have the reference {id}, and the earlier order {id} of {payer} in this run cannot be matched with \
         one of them; nothing was paid"
    ));
    Err(failure.hint("restore that row or cancel its stored file; if it was paid, use a node that has its history"))
}

impl PayFile {
    /// Reads and checks the whole file, and every account in it. Shows faults, and writes them down if they may be left out.
    pub(super) async fn check(
        &self,
        client: &Client,
        book: &AssetBook,
        input: &Input<'_>,
        purpose: Purpose,
    ) -> Result<Checked, Failure> {
        let mut reading = input.reading()?;
        let mut warnings = input.warnings.clone();
        let zone = self.stored.timezone.clone().unwrap_or_else(TimeZone::system);
        // Both options override whatever date the file states.
        reading.today = (!self.early && self.stored.date.is_none()).then(|| calendar::local(now(), &zone).date());
        let protocol = client.status().await?.protocol.in_force;
        self.check_purpose(&reading, purpose, protocol)?;
        self.check_proposal(&mut reading)?;
        let given = self.identity_secret.clone().filter(|secret| secret.len() >= SECRET_BYTES_MIN);
        let declaration =
            reading.layout.identities().map(|own| Declaration { secret: own.secret.clone().or(given), ..own.clone() });
        let declaration = declaration.as_ref();
        self.check_declaration(&reading, protocol, &mut warnings)?;
        let OrderFile { mut orders, mut faults, doubts, unused_columns, shared, ibans } =
            self.read(client, book, &reading, purpose).await?;
        let run = match (&self.run, input.message()) {
            (Some(label), _) => run_label(label)?,
            (None, Some(message)) => run_label(&message.found.borrow().initiation.id)
                .map_err(|failure| failure.hint("the message id cannot serve as the run: add --run LABEL"))?,
            (None, None) if declaration.is_some() => {
                let today = calendar::local(now(), &zone).date();
                run_label(&declaration.map(|own| default_run(own, &orders, today)).unwrap_or_default())?
            }
            (None, None) => {
                return Err(Failure::usage("the run has no label").hint("add --run LABEL, such as --run 2026-11"));
            }
        };
        let written = self.written(run.as_str(), input.message().is_some())?;
        match input.message() {
            Some(message) => self.check_message(message, &mut warnings)?,
            None if unused_columns.is_empty() => {}
            None => feedback::note(format_args!(
                "note:  columns that the layout does not use: {}",
                unused_columns.join(", ")
            )),
        }
        for title in reading.headed.title_rows().map_err(|error| self.input.fault(error))? {
            feedback::note(format_args!("note:  line {} is read as a title: {:?}", title.line, excerpt(&title.text())));
        }
        warnings.extend(doubts.warnings());
        let mut findings = routes::review_transfers(client, &mut orders, &mut faults).await?;
        warnings.extend(BTreeSet::from_iter(findings.iter().filter(|finding| !finding.stops()).map(review::text)));
        warnings.extend(routes::assign(client, input, (&mut orders, &mut faults), &ibans, self.open_accounts).await?);
        if let Some(declaration) = declaration {
            let is_enforced = ProtocolConfig::for_version(protocol).payments_have_identities;
            declared::identify(&mut orders, &mut faults, (declaration, reading.rules()), is_enforced);
        }
        if orders.iter().any(sealed::has_public_ids) {
            warnings.push(review::text(&ids_are_public()));
            findings.push(ids_are_public());
        }
        self.findings.get_or_init(|| findings);
        if orders.is_empty() && faults.is_empty() {
            warnings.push(format!("{} has a header row but no orders", self.input.file.display()));
        }
        warnings.iter().for_each(|warning| feedback::note(format_args!("warning: {warning}")));
        if self.all_or_nothing && payers_of(&orders).len() > 1 {
            return Err(self.input.fault("--all-or-nothing needs a file with one payer; nothing was paid"));
        }
        let keys = self.keys().map_err(|failure| failure.code(SIGNING_KEY))?;
        let mut accounts = Accounts::look_up(client, &orders, &keys).await?;
        if self.all_or_nothing && orders.iter().any(|order| accounts.pays_other_bank(order) || order.is_deposit()) {
            return Err(self.input.fault(
                "--all-or-nothing cannot cover payees at other banks, which may return single orders; nothing was paid",
            ));
        }
        let signers = accounts.signers(&orders, &keys);
        routes::seal_with(&mut orders, &signers)?;
        let payments = Payments { client, run: &run, noted: &Noted::default(), assets: book };
        keep_used_ids(&payments, &mut orders, &shared).await?;
        if let Some(secret) = declaration.and_then(|own| own.secret.as_deref()) {
            sealed::blind(&mut orders, secret, run.as_str());
        }
        let able: BTreeSet<AccountId> = signers.into_keys().collect();
        orders.retain(|order| {
            let fault = self.fault_of(order, &accounts, &keys, &able);
            fault
                .map(|(code, reason)| faults.push(orders::refused_as(code, Fault::on_line(order.line, "", reason))))
                .is_none()
        });
        accounts.set_new_payees_aside();
        faults.sort_by_key(|fault| fault.line);
        self.show(input, faults.iter().cloned());
        if let Some(path) = &self.skip_bad {
            left_out::write(
                path,
                &reading,
                input.encoding().or(reading.layout.encoding.as_deref()).unwrap_or("utf-8"),
                &faults,
            )?;
        }
        check_protocol(protocol, &run, &orders, input)?;
        let traits = Traits {
            source: declaration.and_then(|own| own.source.clone()),
            secret: declaration.and_then(|own| own.secret.clone()),
            may_have_generated_ids: reading.may_have_generated_ids(),
            has_unread_invoices: reading.has_unread_invoices(&unused_columns),
            rules: reading.rules(),
        };
        let sealed = orders.iter().filter(|order| order.is_deposit() && order.identity().is_some());
        let mut secret_claims = BTreeMap::new();
        for (payer, asset) in sealed.map(|order| (order.payer, order.asset)).collect::<BTreeMap<_, _>>() {
            let own = declaration.and_then(|own| own.secret.as_deref()).unwrap_or_default();
            secret_claims.insert(payer, secret::check(client, payer, asset, own).await?);
        }
        Ok(Checked { traits, secret_claims, run, written, orders, faults, doubts, accounts, keys, warnings, protocol })
    }

    fn check_purpose(&self, reading: &Reading<'_>, purpose: Purpose, protocol: u32) -> Result<(), Failure> {
        match (purpose, reading.layout.mandate.is_some()) {
            (Purpose::Pay, true) => Err(self
                .input
                .fault("this is a file of direct debits")
                .hint("collect it with `syndic mandate collect-file`")),
            (Purpose::Collect(_), false) => Err(self
                .input
                .fault("this file names no mandates")
                .hint("use pain.008, or name the column with the mandate references under [mandate] in the layout")),
            (Purpose::Collect(_), _) if self.all_or_nothing || self.open_accounts => {
                Err(Failure::usage("--all-or-nothing and --open-accounts do not apply to direct debits"))
            }
            _ if protocol < PAYOUTS_SINCE && (self.all_or_nothing || purpose != Purpose::Pay) => {
                Err(Failure::usage(format!(
                    "direct debits and --all-or-nothing need protocol {PAYOUTS_SINCE}, but protocol {protocol} is in force"
                )))
            }
            _ => Ok(()),
        }
    }

    /// Says what protects the file's rows, and fails if its period is missing.
    fn check_declaration(
        &self,
        reading: &Reading<'_>,
        protocol: u32,
        warnings: &mut Vec<String>,
    ) -> Result<(), Failure> {
        match &reading.layout.pays {
            None => feedback::note(format_args!(
                "note:  this source does not declare what it pays, so a repeat under other ids may go unnoticed: {DECLARE_HINT}"
            )),
            Some(own) if own.kind == Pays::Periods && own.period.is_none() && self.input.period.is_none() => {
                let failure = self.input.fault("the source pays periods, but no period is named; nothing was paid");
                return Err(failure
                    .hint("add --period, such as --period 2027-01 or --period 2027-W05")
                    .code("period_missing"));
            }
            Some(own) if own.has_identities() && !ProtocolConfig::for_version(protocol).payments_have_identities => {
                warnings.push(format!(
                    "protocol {protocol} does not record invoices and periods, so earlier payments are found only by their keys, \
                     references and texts; protocol 6 pays each once"
                ));
            }
            Some(_) => {}
        }
        Ok(())
    }

    /// Shows and saves a layout that was recognised. Only a dry run goes on with it.
    fn check_proposal(&self, reading: &mut Reading<'_>) -> Result<(), Failure> {
        if !reading.is_proposed {
            return Ok(());
        }
        feedback::note(format_args!("{} was understood like this:", self.input.file.display()));
        reading.description().iter().for_each(|(name, value)| feedback::note(format_args!("  {name:<14} {value}")));
        reading.layout.check().map_err(|error| match error {
            LayoutError::Party { party } => self
                .input
                .fault(format!("no column with the {party}'s account was recognised"))
                .hint(format!("add --{party} ACCOUNT, or describe the columns with --layout")),
            LayoutError::Asset => {
                self.input.fault("no column with the currency was recognised").hint("add --asset CODE")
            }
            other => self.input.fault(other),
        })?;
        let path = beside(&self.input.file, ".layout.toml");
        if !path.exists() {
            self.clerk.declare(reading).map_err(|error| self.input.fault(error))?;
        }
        let shown = path.display();
        let word = quoting::path(&path);
        let next = match save_layout(&reading.layout, &path, true)? {
            true => format!("this layout is saved as {shown}: check it, and pass --layout {word}"),
            false => format!("{shown} has another layout: pass --layout {word}, or delete it to save this one"),
        };
        if self.dry_run {
            feedback::note(format_args!("note:  {next}"));
            return Ok(());
        }
        Err(self
            .input
            .fault("nothing was paid, because the layout is only a guess")
            .hint(next)
            .code("layout_not_confirmed"))
    }

    /// Reads the orders, and once more if the ledger has aliases that the first reading asked for.
    async fn read(
        &self,
        client: &Client,
        book: &AssetBook,
        reading: &Reading<'_>,
        purpose: Purpose,
    ) -> Result<OrderFile, Failure> {
        let mut directory =
            Directory::of(client.institutions().await?.institutions.iter().filter_map(|each| each.code.parse().ok()));
        let read = |directory: &Directory| {
            let creditor = if let Purpose::Collect(platform) = purpose { platform } else { None };
            let known = Known {
                decimals_of: &|asset| book.known_decimals(asset),
                directory,
                creditor,
                period: self.input.period.as_deref(),
            };
            let progress = Progress::start(0, "rows read");
            let file = orders::read(reading, &known, || progress.advance(1));
            progress.finish();
            file.map_err(|fault| {
                let code = if fault.code == CONTROL_TOTALS_DIFFER { CONTROL_TOTALS_DIFFER } else { INVALID_FILE };
                self.input.fault(fault).code(code)
            })
        };
        let file = read(&directory);
        if !directory.fetch(client).await? {
            return file;
        }
        drop(file);
        read(&directory)
    }

    /// Refuses a message whose control totals are wrong, or that asks for what cannot be done.
    fn check_message(&self, message: &Message, warnings: &mut Vec<String>) -> Result<(), Failure> {
        let found = message.found.borrow();
        if let Some(fault) = found.initiation.control_faults().first() {
            self.rejection.note_totals(&found.initiation);
            return Err(self
                .input
                .fault(format!("{fault}; nothing was paid"))
                .hint("export the file again")
                .code("control_totals_differ"));
        }
        if let Some(objection) = found.objection() {
            let failure = self.input.fault(format!("{}; nothing was paid", objection.reason));
            return Err(failure.hint(objection.hint).code(objection.code));
        }
        warnings.extend(found.warnings(self.input.book_separately));
        Ok(())
    }

    fn fault_of(
        &self,
        order: &Order,
        accounts: &Accounts,
        keys: &[SigningKey],
        able: &BTreeSet<AccountId>,
    ) -> Option<(&'static str, String)> {
        for account in [order.payer, order.payee].into_iter().filter(|account| accounts.missing.contains(account)) {
            if is_rounded(&account.number.to_string()) {
                return Some((
                    "no_account",
                    format!(
                        "there is no account {account}, and a spreadsheet may have rounded its number: compare it with \
                     the original and, if it is correct, open it with `syndic account open`"
                    ),
                ));
            }
            // The gateway opens a proxy account, and only to be credited.
            let is_proxy = accounts.gateway.as_ref().is_some_and(|gateway| gateway.is_proxy(account));
            let is_opened = if is_proxy { account == credited(order) } else { self.open_accounts };
            if !is_opened {
                return Some((
                    "no_account",
                    format!("there is no account {account}: check the number with the account holder"),
                ));
            }
        }
        if accounts.missing.contains(&order.payer) || able.contains(&order.payer) {
            return None;
        }
        // A dry run needs no key, and the ledger checks the key that submits a file for approval.
        if self.dry_run && keys.is_empty() || self.stored.for_approval {
            return None;
        }
        let needs = if order.debit.is_some() { "; a restricted key needs `--allow collect,transfer`" } else { "" };
        Some(("unauthorised", format!("the given keys cannot sign for {}{needs}", order.payer)))
    }

    fn keys(&self) -> Result<Vec<SigningKey>, Failure> {
        let mut paths = self.payer_key.clone();
        if let Some(directory) = &self.key_directory {
            let fault = |error: std::io::Error| Failure::usage(format!("{}: {error}", directory.display()));
            for entry in std::fs::read_dir(directory).map_err(fault)? {
                let path = entry.map_err(fault)?.path();
                if path.extension().is_some_and(|extension| extension == "key") {
                    paths.push(path);
                }
            }
        }
        paths.sort();
        let keys = self.clerk.load_keys(&paths)?;
        if keys.is_empty() && !self.dry_run {
            return Err(
                Failure::usage("no signing key was given").hint("add --payer-key FILE or --key-directory DIRECTORY")
            );
        }
        Ok(keys)
    }
}

//! The answers of the routes of stored files: payouts whose lines wait in the state for approval or for their date.

use super::{PayoutTotal, header_of};
use crate::families::approvals::Obstacle;
use crate::field_error::FieldError;
use crate::number::Whole;
use crate::payment_failure::PaymentFailure;
use crate::text::{
    AccountText, AssetText, DigestText, IdText, IdentityText, PaymentText, PublicKeyText, RemittanceText, RunText,
};
use syndic_api_schema_derive::json;
use syndic_types::families::payout::{Header, Line, Mode, PayoutId};
use syndic_types::instruction::Order;
use syndic_types::numbers::Amount;

/// Lists an account's stored files ([`StoredFilesQuery`], [`StoredFilePage`]).
pub const STORED_FILES: &str = "/v1/stored-files";
/// Lists the lines of a stored file ([`StoredLinesQuery`], [`StoredLinePage`]).
pub const STORED_LINES: &str = "/v1/stored-files/lines";

/// The status of a stored file.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum StoredFileStatus {
    /// Some of its chunks are not stored yet.
    Preparing,
    /// Every line is stored, and the payer's keys have not released it.
    AwaitingApproval,
    /// It is released, and waits for its time.
    Scheduled,
    /// Its time has come, and nodes are running its chunks.
    Running,
    /// Every line was paid or refused.
    Completed,
    /// It was cancelled. Lines that were paid before stay paid.
    Cancelled,
    /// Its window closed before it completed.
    Expired,
    /// The payer's keys changed before it completed.
    Void,
}

impl StoredFileStatus {
    /// Whether the file may still pay lines.
    pub const fn is_live(self) -> bool {
        matches!(self, Self::Preparing | Self::AwaitingApproval | Self::Scheduled | Self::Running)
    }
}

/// What a payer authorises by releasing a stored file. The fields are those of `payout-open`.
#[json]
#[serde(deny_unknown_fields)]
pub struct PayoutHeader {
    /// The account that pays.
    pub payer: AccountText,
    /// The run of every line's order key.
    pub run: RunText,
    /// The Merkle root over the roots of the chunks.
    pub root: DigestText,
    /// 32 random hexadecimal digits, from which each line's salt is derived.
    pub salt: String,
    /// The number of lines.
    pub count: u32,
    /// What the lines add up to: up to 8 assets, in ascending order.
    pub totals: Vec<PayoutTotal>,
    /// When the lines are due, in milliseconds since 1970.
    pub from: Whole,
    /// Until when they can be paid.
    pub until: Whole,
    /// Whether no line is paid unless all are.
    pub all_or_nothing: bool,
}

impl PayoutHeader {
    /// The header as the ledger has it.
    ///
    /// # Errors
    /// The salt or the totals are malformed.
    pub fn read(&self) -> Result<Header, FieldError> {
        header_of(self.clone())
    }
}

/// One payment of a stored file. Its payer and run are those of the file.
#[json]
#[serde(deny_unknown_fields)]
pub struct PayoutLine {
    /// The account that pays.
    pub payer: AccountText,
    /// The account that is paid.
    pub payee: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// The amount, in the asset's smallest unit.
    pub amount: Whole,
    /// The run of the order key.
    pub run: RunText,
    /// The order id.
    pub order: IdText,
    /// The payer's reference.
    pub end_to_end_id: Option<IdText>,
    /// A text for the payee.
    pub remittance: Option<RemittanceText>,
}

impl From<&Line> for PayoutLine {
    fn from(line: &Line) -> Self {
        Self {
            payer: AccountText(line.payer),
            payee: AccountText(line.payee),
            asset: AssetText(line.asset),
            amount: Whole(line.amount.get()),
            run: RunText(line.order.run.clone()),
            order: IdText(line.order.id.clone()),
            end_to_end_id: line.end_to_end_id.clone().map(IdText),
            remittance: line.remittance.clone().map(RemittanceText),
        }
    }
}

impl From<&PayoutLine> for Line {
    fn from(line: &PayoutLine) -> Self {
        Self {
            payer: line.payer.0,
            payee: line.payee.0,
            asset: line.asset.0,
            amount: Amount::new(line.amount.0),
            order: Order { run: line.run.0.clone(), id: line.order.0.clone() },
            end_to_end_id: line.end_to_end_id.clone().map(|id| id.0),
            remittance: line.remittance.clone().map(|text| text.0),
        }
    }
}

/// A stored file.
#[json]
pub struct StoredFile {
    /// The instruction that prepared it, which also names its payout.
    pub payout: PaymentText,
    /// Its header. A release repeats it.
    pub header: PayoutHeader,
    /// Its status.
    pub status: StoredFileStatus,
    /// The key that prepared it.
    pub prepared_by: PublicKeyText,
    /// When, in milliseconds since 1970.
    pub prepared: Whole,
    /// How many of its chunks are stored.
    pub chunks_stored: u32,
    /// How many of its lines were paid.
    pub paid: u32,
    /// How many of its lines were refused.
    pub refused: u32,
    /// Why the next chunk of a running file cannot run now, or why the request to approve a file has ended.
    pub blocked: Option<Obstacle>,
}

impl StoredFile {
    /// Its name in instructions.
    pub const fn id(&self) -> PayoutId {
        PayoutId { payer: self.header.payer.0, opened: self.payout.0 }
    }
}

/// Which stored files to list.
#[json(query)]
pub struct StoredFilesQuery {
    /// The account that pays.
    pub payer: AccountText,
    /// Only those of this run.
    pub run: Option<RunText>,
    /// Only this one.
    pub payout: Option<PaymentText>,
    /// The `next` of the page before.
    pub after: Option<PaymentText>,
}

/// A page of stored files, in no particular order.
#[json]
pub struct StoredFilePage {
    /// The files.
    pub files: Vec<StoredFile>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<PaymentText>,
}

/// A page of stored files, in no particular order.
#[json]
#[schema(as = StoredFilePage)]
#[non_exhaustive]
pub struct DirectedFilePage {
    /// The files.
    pub files: Vec<StoredFile>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<PaymentText>,
    /// Those of the files whose lines are direct debits. The `payer` of their header is the creditor.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub debit_files: Vec<PaymentText>,
}

impl DirectedFilePage {
    /// A page, and those of its files that collect.
    pub fn new(page: StoredFilePage, debit_files: Vec<PaymentText>) -> Self {
        Self { files: page.files, next: page.next, debit_files }
    }

    /// Each file with its direction.
    pub fn into_files(self) -> Vec<DirectedFile> {
        let collects = |file: &StoredFile| self.debit_files.contains(&file.payout);
        self.files.iter().map(|file| DirectedFile { collects: collects(file), file: file.clone() }).collect()
    }
}

/// A stored file, and whether it pays or collects.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct DirectedFile {
    /// The file.
    pub file: StoredFile,
    /// Whether its lines are direct debits.
    pub collects: bool,
}

impl DirectedFile {
    /// Its header as the ledger has it.
    ///
    /// # Errors
    /// The salt or the totals are malformed.
    pub fn read_header(&self) -> Result<Header, FieldError> {
        let header = self.file.header.read()?;
        Ok(if self.collects { Header { mode: Mode::Collect, ..header } } else { header })
    }
}

impl std::ops::Deref for DirectedFile {
    type Target = StoredFile;

    fn deref(&self) -> &StoredFile {
        &self.file
    }
}

/// The status of a stored file's line.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum StoredLineStatus {
    /// The file may still pay it.
    Pending,
    /// The file paid it.
    Paid,
    /// It could not be paid when the file ran.
    Refused,
    /// The file ended before it ran.
    NotRun,
}

/// A line of a stored file.
#[json]
pub struct StoredLine {
    /// Its place in the file, from 0.
    pub index: u32,
    /// The payment.
    pub line: PayoutLine,
    /// Its status.
    pub status: StoredLineStatus,
    /// The instruction that paid or refused it.
    pub payment: Option<PaymentText>,
    /// Why it was refused.
    pub failure: Option<PaymentFailure>,
}

/// The file whose lines to list.
#[json(query)]
pub struct StoredLinesQuery {
    /// The account that pays.
    pub payer: AccountText,
    /// The instruction that prepared the file.
    pub payout: PaymentText,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of a file's lines, in their order. The lines of a chunk that is not stored are left out.
#[json]
pub struct StoredLinePage {
    /// The lines.
    pub lines: Vec<StoredLine>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

/// A page of a stored file's lines, in the file's order.
#[json]
#[schema(as = StoredLinePage)]
#[non_exhaustive]
pub struct IdentifiedLinePage {
    /// The lines.
    pub lines: Vec<StoredLine>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
    /// The identity of each line, if the file has identities. The header's root covers them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub identities: Vec<IdentityText>,
    /// The reference of each line's mandate, if the lines are direct debits. The header's root covers them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mandates: Vec<IdText>,
}

impl IdentifiedLinePage {
    /// A page with the identities and the mandates of its lines.
    pub fn new(page: StoredLinePage, identities: Vec<IdentityText>, mandates: Vec<IdText>) -> Self {
        Self { lines: page.lines, next: page.next, identities, mandates }
    }
}

//! The sealed lines of direct credits and deposits.
//!
//! Any account can seal a deposit, so its UETR, payer and amount are always taken from the ledger.

use super::envelopes::{self, LENGTH_BYTES, NoteFault, TAG_BYTES};
use super::{Details, Line, LineKind, LinesError, OBJECT_BYTES_MAX, OpenError, Reason, SealError, Uetr, clean_text};
use crate::client::{Client, ClientError};
use crate::sealing::Opener;
use syndic_api_schema::booked::ReturnText;
use syndic_api_schema::families::direct::views::{DEPOSITS, DepositPage, DepositStatus};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{self, Bytes, Text};
use syndic_types::families::direct::{BODY_BYTES_MAX, Deposit, Event, Instruction, SealedLine, Subject, uetr_of};
use syndic_types::families::interbank::Channel;
use syndic_types::families::notice;
use syndic_types::families::sealed::SealingKey;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{ORDER_ID_BYTES_MAX, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{INSTRUCTIONS_MAX, TRANSACTION_BYTES_MAX};

/// The shortest body, whose length says nothing about most names and texts.
const BODY_BYTES_MIN: usize = 512;
/// More than a credit takes beside its body, with four readers.
const CREDIT_BYTES: usize = 680;
/// More than a transaction takes for its header, its signature and an empty bundle.
const FRAME_BYTES: usize = 1024;

/// What pays a deposit. Its line opens for no other source.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// The payer of a transfer, or the sender of a message.
    Account(AccountId),
    /// A gift.
    Gift(PublicKey),
}

impl Source {
    fn context(self, chain: ChainId) -> Vec<u8> {
        match self {
            Self::Account(payer) => codec::encode(&("direct deposit", chain, payer)),
            Self::Gift(gift) => codec::encode(&("direct claim", chain, gift)),
        }
    }
}

fn credit_context(chain: ChainId, payer: AccountId) -> Vec<u8> {
    codec::encode(&("direct credit", chain, payer))
}

const fn channel_of(currency: AssetCode, payer: AccountId, payee: AccountId) -> Channel {
    Channel { currency, from: payer.institution, to: payee.institution, lane: 0 }
}

fn body_bytes(content: &[u8]) -> usize {
    (LENGTH_BYTES + content.len() + TAG_BYTES).next_power_of_two().clamp(BODY_BYTES_MIN, BODY_BYTES_MAX)
}

fn seal_line(context: &[u8], line: &Line, readers: &[SealingKey], secret: &[u8; 32]) -> Result<SealedLine, SealError> {
    let content = line.to_bytes();
    // The nonce is fixed, so the key must depend on everything that it encrypts.
    let key = *blake3::keyed_hash(secret, &codec::encode(&(context, &content))).as_bytes();
    let body = envelopes::pad(&content, body_bytes(&content) - TAG_BYTES)
        .and_then(|padded| Bytes::try_from(envelopes::encrypt(&key, context, &padded)?).ok());
    let note = envelopes::seal_note(context, &key, &[], &readers.iter().copied().collect())?;
    Ok(SealedLine { note, body: body.ok_or(SealError::TooLarge)? })
}

fn open_line(context: &[u8], sealed: &SealedLine, keys: &[Opener]) -> Result<Line, OpenError> {
    let (key, _) = envelopes::open_note(context, &sealed.note, keys).map_err(|fault| match fault {
        NoteFault::NoKey => OpenError::NoKey,
        NoteFault::Damaged => OpenError::Undecryptable,
        NoteFault::Excludes(reader) => OpenError::ExcludesReader(reader),
    })?;
    let plaintext = envelopes::decrypt(&key, context, &sealed.body).ok_or(OpenError::Undecryptable)?;
    envelopes::unpad(&plaintext).and_then(Line::from_bytes).ok_or(OpenError::Malformed)
}

/// The credit with a line's public fields; none for an enquiry or a pull.
fn credit_of(payer: AccountId, currency: AssetCode, line: &Line, sealed: SealedLine) -> Option<Instruction> {
    let subject = match line.kind {
        LineKind::Payment => Subject::Payment,
        LineKind::Return { .. } => Subject::Return,
        LineKind::Recall { .. } => Subject::Recall,
        LineKind::Refusal { .. } => Subject::Refusal,
        LineKind::Enquiry | LineKind::Pull => return None,
    };
    let (original, reason) = line.kind.subject().unzip();
    Some(Instruction::Credit {
        payer,
        payee: line.payee.account,
        currency,
        amount: line.amount,
        uetr: line.uetr.0,
        subject,
        original: original.or(line.details.answers).map(|uetr| uetr.0),
        code: reason.and_then(|reason| reason.to_string().parse().ok()),
        request: line.details.request.filter(|_| subject == Subject::Payment),
        line: sealed,
    })
}

/// The instruction that pays a line from the settlement account `payer`. `own` is the sender's sealing key.
///
/// # Errors
/// The line is invalid, an enquiry or a pull; or a reader's key is unusable.
pub fn credit(
    chain: ChainId,
    payer: AccountId,
    currency: AssetCode,
    line: &Line,
    readers: &[SealingKey],
    own: &Opener,
) -> Result<Instruction, SealError> {
    line.check(channel_of(currency, payer, line.payee.account)).map_err(|fault| LinesError::Line(0, fault))?;
    let context = credit_context(chain, payer);
    let sealed = seal_line(&context, line, readers, &own.own_key(&context))?;
    credit_of(payer, currency, line, sealed).ok_or(SealError::NoCredit)
}

/// How many of the first lines fit into one transaction as credits, beside an empty bundle.
pub fn fitting(lines: &[Line]) -> usize {
    let mut bytes = FRAME_BYTES;
    let fits = |line: &&Line| {
        bytes += CREDIT_BYTES + body_bytes(&line.to_bytes());
        bytes <= TRANSACTION_BYTES_MAX
    };
    lines.iter().take(INSTRUCTIONS_MAX - 1).take_while(fits).count()
}

/// The line of a credit.
///
/// # Errors
/// It does not open, or contradicts the public fields.
pub fn open_credit(chain: ChainId, instruction: &Instruction, keys: &[Opener]) -> Result<Line, OpenError> {
    let Instruction::Credit { payer, payee, currency, line: sealed, .. } = instruction else {
        return Err(OpenError::Malformed);
    };
    let line = open_line(&credit_context(chain, *payer), sealed, keys)?;
    line.check(channel_of(*currency, *payer, *payee)).map_err(|fault| LinesError::Line(0, fault))?;
    let agrees = credit_of(*payer, *currency, &line, sealed.clone()).as_ref() == Some(instruction);
    if agrees { Ok(line) } else { Err(OpenError::Malformed) }
}

/// Seals the line of a deposit. Equal arguments give equal bytes; only the payer may know `secret`.
///
/// # Errors
/// The line is too long, or a reader's key is unusable.
pub fn seal_deposit(
    chain: ChainId,
    source: Source,
    line: &Line,
    readers: &[SealingKey],
    secret: &[u8; 32],
) -> Result<SealedLine, SealError> {
    seal_line(&source.context(chain), line, readers, secret)
}

/// A deposit's line as its payer sealed it. Nothing in it has been checked.
///
/// # Errors
/// It does not open.
pub fn unseal_deposit(chain: ChainId, instruction: &Instruction, keys: &[Opener]) -> Result<Line, OpenError> {
    let (source, sealed) = match instruction {
        Instruction::Deposit { payer, line, .. } | Instruction::Message { payer, line, .. } => {
            (Source::Account(*payer), line)
        }
        Instruction::Claim { gift, line, .. } => (Source::Gift(*gift), line),
        _ => return Err(OpenError::Malformed),
    };
    open_line(&source.context(chain), sealed, keys)
}

/// The reference of a message that pulls on a mandate. With it, the ledger applies the `collect` permission and its limit.
pub fn collection_reference(amount: Amount) -> Text<ORDER_ID_BYTES_MAX> {
    // The longest amount has 20 digits, so it fits.
    format!("collect:{}", amount.get()).parse().unwrap_or_default()
}

/// The reference of release 0.4.0, which has only the amount's first digit. Gateways of that release accept no other.
pub(crate) fn short_collection_reference(amount: Amount) -> Text<ORDER_ID_BYTES_MAX> {
    clean_text(collection_reference(amount).as_str())
}

/// The amount that a line pulls on a mandate.
fn collected(line: &Line) -> Option<Amount> {
    match codec::decode::<notice::Instruction>(&line.details.object, OBJECT_BYTES_MAX) {
        Ok(notice::Instruction::PullMandate { amount, .. }) => Some(amount),
        _ => None,
    }
}

fn has_reference(instruction: &Instruction, expected: &Text<ORDER_ID_BYTES_MAX>) -> bool {
    matches!(instruction, Instruction::Message { reference, .. } if reference == expected)
}

/// Whether a line pulls on a mandate for another amount than the ledger has counted against a restricted key's limit.
pub fn understates_collection(instruction: &Instruction, line: &Line) -> bool {
    collected(line).is_some_and(|amount| !has_reference(instruction, &collection_reference(amount)))
}

/// Whether a line pulls on a mandate with a reference that no release gives such a pull.
fn hides_collection(instruction: &Instruction, line: &Line) -> bool {
    understates_collection(instruction, line)
        && collected(line).is_some_and(|amount| !has_reference(instruction, &short_collection_reference(amount)))
}

/// What the ledger says about a deposit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OpenDeposit {
    /// Its transfer, claim or message.
    pub id: PaymentId,
    /// The instruction that has its line.
    pub sealed: PaymentId,
    /// The account that paid.
    pub payer: AccountId,
    /// The settlement account.
    pub payee: AccountId,
    /// The currency.
    pub currency: AssetCode,
    /// The amount; zero for a message.
    pub amount: Amount,
    /// When it expires (exclusive).
    pub expires: Timestamp,
}

impl OpenDeposit {
    /// The deposit that an event of the instruction `at` opens.
    pub const fn of(event: &Event, at: PaymentId) -> Option<Self> {
        let Event::Opened { deposit, payer, payee, currency, amount, expires } = *event else { return None };
        Some(Self { id: deposit, sealed: at, payer, payee, currency, amount, expires })
    }

    /// Lane 0 from the payer's bank to the customer's.
    pub const fn channel(&self) -> Channel {
        channel_of(self.currency, self.payer, self.payee)
    }

    /// Its line, from the instruction at `sealed`.
    ///
    /// # Errors
    /// It does not open, or is no valid payment, enquiry or pull.
    pub fn open(&self, chain: ChainId, instruction: &Instruction, keys: &[Opener]) -> Result<Line, OpenError> {
        let mut line = unseal_deposit(chain, instruction, keys)?;
        if line.kind.subject().is_some() || line.details.answers.is_some() || hides_collection(instruction, &line) {
            return Err(OpenError::Malformed);
        }
        (line.uetr, line.payer.account, line.amount) = (Uetr(uetr_of(self.id)), self.payer, self.amount);
        line.remittance = ReturnText::escape(line.remittance);
        line.check(self.channel()).map_err(|fault| LinesError::Line(0, fault))?;
        Ok(line)
    }
}

impl From<&Deposit> for OpenDeposit {
    fn from(deposit: &Deposit) -> Self {
        let Deposit { id, sealed, payer, payee, currency, amount, expires, .. } = *deposit;
        Self { id, sealed, payer, payee, currency, amount, expires }
    }
}

impl From<&DepositStatus> for OpenDeposit {
    fn from(own: &DepositStatus) -> Self {
        let (amount, expires) = (Amount::new(own.amount.0), Timestamp::new(own.expires.0));
        Self {
            id: own.id.0,
            sealed: own.sealed.0,
            payer: own.payer.0,
            payee: own.payee.0,
            currency: own.currency.0,
            amount,
            expires,
        }
    }
}

#[doc(hidden)]
impl Client {
    /// The deposits that await a bank's answer. Internal to Syndic's crates.
    ///
    /// # Errors
    /// No answer.
    pub async fn open_deposits(&self, bank: InstitutionCode) -> Result<Vec<OpenDeposit>, ClientError> {
        let page: DepositPage = self.pages(DEPOSITS, &serde_json::json!({"bank": bank.to_string()})).all().await?;
        Ok(page.deposits.iter().map(OpenDeposit::from).collect())
    }
}

/// Something that a bank must book for a customer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Delivery {
    /// Its number among the bank's deliveries, from 1.
    pub number: u64,
    /// The instruction that caused it.
    pub at: PaymentId,
    /// What it is.
    pub subject: Subject,
    /// The deposit or the credit that it is about.
    pub payment: PaymentId,
    /// The instruction that has that payment's line.
    pub sealed: PaymentId,
    /// The account on the shared ledger.
    pub payer: AccountId,
    /// The settlement account.
    pub payee: AccountId,
    /// The currency.
    pub currency: AssetCode,
    /// The amount that the settlement account received.
    pub amount: Amount,
    /// The reason that was given for a return, recall or refusal.
    pub reason: Option<Reason>,
}

impl Delivery {
    /// The delivery in an event of the instruction `at`.
    pub fn of(event: &Event, at: PaymentId) -> Option<Self> {
        let Event::Delivered { delivery, subject, payment, sealed, payer, payee, currency, amount, ref code } = *event
        else {
            return None;
        };
        let reason = code.as_ref().and_then(|code| code.as_str().parse().ok());
        Some(Self { number: delivery, at, subject, payment, sealed, payer, payee, currency, amount, reason })
    }

    /// Lane 0 from the account's bank to the customer's.
    pub const fn channel(&self) -> Channel {
        channel_of(self.currency, self.payer, self.payee)
    }

    /// The incoming line, from the instruction at `sealed`.
    ///
    /// # Errors
    /// That instruction's line does not open.
    pub fn line(&self, chain: ChainId, instruction: &Instruction, keys: &[Opener]) -> Result<Line, OpenError> {
        let Self { payment: id, sealed, payer, payee, currency, amount, .. } = *self;
        let reason = self.reason.unwrap_or(if self.subject == Subject::Return { Reason::MS02 } else { Reason::CUST });
        let (kind, earlier) = match self.subject {
            Subject::Payment => {
                let deposit = OpenDeposit { id, sealed, payer, payee, currency, amount, expires: Timestamp::MAX };
                return deposit.open(chain, instruction, keys);
            }
            Subject::Recall => {
                let mut line = unseal_deposit(chain, instruction, keys)?;
                line.payer.account = payer;
                (LineKind::Recall { original: Uetr(uetr_of(id)), reason }, line)
            }
            Subject::Return | Subject::Refusal => {
                let mut line = open_credit(chain, instruction, keys)?;
                std::mem::swap(&mut line.payer, &mut line.payee);
                let (original, is_return) = (line.uetr, self.subject == Subject::Return);
                (
                    if is_return {
                        LineKind::Return { original, reason }
                    } else {
                        LineKind::Refusal { original, reason }
                    },
                    line,
                )
            }
        };
        let (uetr, remittance) = (Uetr(uetr_of(self.at)), codec::Text::default());
        Ok(Line { uetr, kind, amount, remittance, details: Details::default(), ..earlier })
    }
}

#[cfg(test)]
mod tests;

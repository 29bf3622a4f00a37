//! The shared ledger, as the engine sees it. It alone decides what becomes of a payment.

pub mod node;

use crate::books::{Closing, Cursor, DEPOSIT_LANE};
use crate::fault::Fault;
use async_trait::async_trait;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use syndic_client::api::addressing::{Banks, SharedAccount};
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::direct::{Delivery, OpenDeposit};
use syndic_client::interbank::{Party, Reason, Text140, Uetr};
use syndic_client::sealing::Opener;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct;
use syndic_types::families::interbank::{self, Channel, Event};
use syndic_types::families::sealed::SealingKey;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::TransactionId;

/// A bank's sealing key and that of its auditor; none if it has published no key.
pub type PublishedKeys = Option<(SealingKey, Option<SealingKey>)>;

/// One bank's access to the shared ledger.
#[async_trait]
pub trait SharedLedger: Send + Sync {
    /// The chain id.
    async fn chain(&self) -> Result<ChainId, Fault>;

    /// The bank's channels and open bundles, at this height or later.
    async fn snapshot(&self, min_height: u64) -> Result<Snapshot, Fault>;

    /// The next events of the bank's channels after a cursor, without a gap. It waits briefly if there are none.
    ///
    /// # Errors
    /// [`Fault::Stopped`] if no node has the history after the cursor.
    async fn changes(&self, after: Cursor) -> Result<Changes, Fault>;

    /// An instruction that was applied.
    async fn instruction(&self, id: PaymentId) -> Result<interbank::Instruction, Fault>;

    /// The banks' profiles, which may be a second old.
    async fn directory(&self) -> Result<Arc<Banks>, Fault>;

    /// The direct credits and deposits of a transaction that was applied, each with its index.
    async fn direct_instructions(&self, id: TransactionId) -> Result<Vec<(u8, direct::Instruction)>, Fault>;

    /// Whether an account's own keys have signed a transaction, so that no restricted key's limit applies to it.
    async fn has_own_signers(&self, id: TransactionId, account: AccountId) -> Result<bool, Fault>;

    /// The deposits that wait for the bank's answer, in a state no older than any snapshot or event so far.
    async fn open_deposits(&self) -> Result<Vec<OpenDeposit>, Fault>;

    /// Whether a UETR is that of a deposit from this payer.
    async fn is_deposit(&self, uetr: Uetr, payer: AccountId) -> Result<bool, Fault>;

    /// Those of some accounts whose given IBAN is the alias of another account at their bank.
    async fn contested(&self, ibans: &[(AccountId, String)]) -> Result<BTreeSet<AccountId>, Fault>;

    /// Those of at most 1,000 accounts that were ever opened.
    async fn existing(&self, accounts: &BTreeSet<AccountId>) -> Result<BTreeMap<AccountId, Existing>, Fault>;

    /// For each IBAN, the one account on any ledger that it names.
    async fn resolve(&self, ibans: &[String]) -> Result<Vec<Option<AccountId>>, Fault>;

    /// The words that a shared account gave with the return, recall or refusal at an instruction.
    async fn words(&self, at: PaymentId, keys: &[Opener]) -> Result<Option<Text140>, Fault>;

    /// How a name compares with the node's records of an existing account, and the reason for `NotAvailable`.
    async fn confirm(&self, payee: &Party) -> Result<(NameMatch, Option<Reason>), Fault>;

    /// The bank's settlement account in a currency.
    async fn settlement_account(&self, currency: AssetCode) -> Result<AccountId, Fault>;

    /// A bank's published sealing key and that of its auditor.
    async fn keys(&self, bank: InstitutionCode) -> Result<PublishedKeys, Fault>;

    /// The keys of two banks, in the same order.
    async fn keys_of_both(&self, banks: [InstitutionCode; 2]) -> Result<[PublishedKeys; 2], Fault> {
        let [first, second] = banks;
        let (first, second) = futures::join!(self.keys(first), self.keys(second));
        Ok([first?, second?])
    }

    /// Signs an instruction for the settlement account, and submits it.
    ///
    /// # Errors
    /// [`Fault::Unavailable`] if the outcome is unknown. The instruction may still be applied, until `valid_until`.
    async fn submit(&self, instruction: Instruction, valid_until: Timestamp) -> Result<Submitted, Fault> {
        self.submit_all(vec![instruction], valid_until).await
    }

    /// The same for several instructions in one transaction.
    async fn submit_all(&self, instructions: Vec<Instruction>, valid_until: Timestamp) -> Result<Submitted, Fault>;
}

/// An account of the shared ledger.
#[derive(Debug, Clone)]
pub struct Existing {
    /// What decides whether it is paid there.
    pub facts: SharedAccount,
    /// Its label.
    pub label: String,
    /// The keys with which its holders can read what is sealed to them.
    pub readers: Vec<SealingKey>,
}

/// The state of a bank's channels. Each part is at least as new as the cursor.
#[derive(Debug, Clone)]
pub struct Snapshot {
    /// The end of a block.
    pub cursor: Cursor,
    /// The channels on which the bank has sent.
    pub channels: Vec<ChannelHead>,
    /// The open bundles that were sent to the bank.
    pub open: Vec<OpenBundle>,
}

/// Where a channel continues.
#[derive(Debug, Clone)]
pub struct ChannelHead {
    /// The channel.
    pub channel: Channel,
    /// The sequence number of its next bundle.
    pub next_sequence: u64,
    /// The bookmark of its last bundle.
    pub bookmark: Vec<u8>,
}

/// A bundle that waits for its answer.
#[derive(Debug, Clone, Copy)]
pub struct OpenBundle {
    /// Its channel.
    pub channel: Channel,
    /// Its sequence number.
    pub sequence: u64,
    /// The instruction that sent it.
    pub sent: PaymentId,
}

/// A bundle that has closed. A delivery counts as an incoming bundle of one line, on [`DEPOSIT_LANE`].
#[derive(Debug, Clone)]
pub struct ClosedBundle {
    /// Which bundle, and when.
    pub closing: Closing,
    /// The instruction that sent it.
    pub sent: PaymentId,
    /// The instruction that closed it.
    pub closed: PaymentId,
    /// How it closed.
    pub ending: Ending,
    /// The amount that was paid.
    pub settled: Amount,
    /// How many bundles of its channel have been accepted, including this one.
    pub accepted: u64,
}

impl ClosedBundle {
    fn delivered(delivery: Delivery, time: Timestamp) -> Self {
        let channel = Channel { lane: DEPOSIT_LANE, ..delivery.channel() };
        let closing = Closing { channel, sequence: delivery.number, transaction: delivery.at.transaction, time };
        let ending = Ending::Delivered(Box::new(delivery));
        Self { closing, sent: delivery.sealed, closed: delivery.at, ending, settled: delivery.amount, accepted: 0 }
    }

    /// Whether it came from a bank's books.
    pub fn is_from(&self, bank: InstitutionCode) -> bool {
        self.closing.channel.from == bank && !matches!(self.ending, Ending::Delivered(_))
    }

    /// Whether a bank may have something to book for it.
    pub fn is_booked_by(&self, bank: InstitutionCode) -> bool {
        self.is_from(bank)
            || (self.closing.channel.to == bank && matches!(self.ending, Ending::Accepted(_) | Ending::Delivered(_)))
    }
}

/// How a bundle closed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Ending {
    /// The receiver accepted all lines but those with these indexes.
    Accepted(Vec<u8>),
    /// The receiver rejected the whole bundle.
    Rejected(Reason),
    /// The receiver did not answer in time.
    Expired,
    /// The currency's issuer ended its reservation.
    Cancelled,
    /// It had no lines.
    Empty,
    /// It had no lines, but direct credits followed it: the index of each instruction, and its reason if it failed.
    Direct(Vec<(u8, Option<Reason>)>),
    /// It is an accepted deposit, or a shared account's return or recall.
    Delivered(Box<Delivery>),
}

impl Ending {
    /// Its value of the metrics' label `outcome`.
    pub const fn label(&self) -> &'static str {
        match self {
            Self::Accepted(_) => "accepted",
            Self::Rejected(_) => "rejected",
            Self::Expired => "expired",
            Self::Cancelled => "cancelled",
            Self::Empty => "empty",
            Self::Direct(_) | Self::Delivered(_) => "direct",
        }
    }
}

/// A final event of a channel.
#[derive(Debug, Clone)]
pub enum Change {
    /// A bundle was sent.
    Sent {
        /// The bundle.
        bundle: OpenBundle,
        /// The bookmark of the channel's previous bundle; empty for the first.
        previous: Vec<u8>,
        /// Its own bookmark.
        bookmark: Vec<u8>,
    },
    /// A bundle closed.
    Closed(ClosedBundle),
    /// A deposit was opened.
    Deposited(OpenDeposit),
    /// A deposit was accepted, or went back.
    DepositClosed(PaymentId),
}

impl Change {
    /// The changes of a transaction, given its events with the indexes of their instructions.
    pub fn all_of(
        transaction: TransactionId,
        time: Timestamp,
        of_bundles: Vec<(u8, Event)>,
        of_accounts: &[(u8, direct::Event)],
    ) -> Vec<Self> {
        let at = |instruction: u8| PaymentId { transaction, instruction };
        let mut changes: Vec<Self> =
            of_bundles.into_iter().map(|(index, event)| Self::of(event, at(index), time)).collect();
        let mut credits = Vec::new();
        for (index, event) in of_accounts {
            match event {
                direct::Event::Credited { code, .. } => {
                    credits.push((*index, code.as_ref().map(|code| code.as_str().parse().unwrap_or(Reason::MS03))));
                }
                direct::Event::Opened { .. } => changes.extend(OpenDeposit::of(event, at(*index)).map(Self::Deposited)),
                direct::Event::Closed { deposit, .. } => changes.push(Self::DepositClosed(*deposit)),
                direct::Event::Delivered { .. } => {
                    changes.extend(
                        Delivery::of(event, at(*index)).map(|own| Self::Closed(ClosedBundle::delivered(own, time))),
                    );
                }
            }
        }
        // The ledger takes credits only in a transaction that begins with their bundle.
        if let [Self::Sent { .. }, Self::Closed(bundle), ..] = changes.as_mut_slice()
            && bundle.ending == Ending::Empty
            && bundle.sent == at(0)
            && !credits.is_empty()
        {
            bundle.ending = Ending::Direct(credits);
        }
        changes
    }

    fn of(event: Event, instruction: PaymentId, time: Timestamp) -> Self {
        match event {
            Event::Sent { channel, sequence, previous_bookmark, bookmark, .. } => Self::Sent {
                bundle: OpenBundle { channel, sequence, sent: instruction },
                previous: previous_bookmark.into_vec(),
                bookmark: bookmark.into_vec(),
            },
            Event::Closed { channel, sequence, sent, closing, settled, rejected, code, accepted, .. } => {
                let reason: Option<Reason> = code.and_then(|code| code.as_str().parse().ok());
                let ending = match closing {
                    interbank::Closing::Accepted => Ending::Accepted(rejected.into_vec()),
                    interbank::Closing::Rejected => Ending::Rejected(reason.unwrap_or(Reason::MS03)),
                    interbank::Closing::Expired => Ending::Expired,
                    interbank::Closing::Cancelled => Ending::Cancelled,
                    interbank::Closing::Empty => Ending::Empty,
                };
                let closing = Closing { channel, sequence, transaction: instruction.transaction, time };
                Self::Closed(ClosedBundle { closing, sent, closed: instruction, ending, settled, accepted })
            }
        }
    }

    /// Whether it may matter to a bank's gateway.
    pub fn concerns(&self, bank: InstitutionCode) -> bool {
        match self {
            Self::Sent { bundle, .. } => [bundle.channel.from, bundle.channel.to].contains(&bank),
            Self::Closed(bundle) => bundle.is_from(bank) || bundle.closing.channel.to == bank,
            Self::Deposited(deposit) => deposit.payee.institution == bank,
            Self::DepositClosed(_) => true,
        }
    }
}

/// The events between two cursors.
#[derive(Debug, Clone)]
pub struct Changes {
    /// The events, in order. Those of other banks' channels are ignored.
    pub changes: Vec<Change>,
    /// The cursor after them.
    pub cursor: Cursor,
}

/// The outcome of a submission.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Submitted {
    /// The instruction is final.
    Applied,
    /// The ledger, or a node's dry run, refused it.
    Refused {
        /// The refusal code.
        code: String,
        /// The explanation.
        message: String,
    },
}

/// The reason with which payments fail when the ledger refuses their bundle with this code.
pub fn reason_of_refusal(code: &str) -> Reason {
    if matches!(code, "short" | "credit_line_exceeded" | "key_daily_limit") { Reason::AM04 } else { Reason::AG01 }
}

//! Contracts: WebAssembly code that decides on payments, within caps that each party has signed.

use super::Described;
use super::approval::{PARTIES_MAX, Parties, Signatures, Status, Title};
use super::attestation::Topic;
use super::declared::{Declared, PaymentKind, Purpose, Referenced, Visibility};
use super::payment::{Failure as PaymentFailure, ORDER_ID_BYTES_MAX};
use crate::account::{AccountId, KEYS_MAX};
use crate::asset::AssetCode;
use crate::codec::{Bytes, Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::institution::InstitutionCode;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::signature::PublicKey;

/// The largest module, in bytes.
pub const CODE_BYTES_MAX: usize = 48 * 1024;
/// The most fuel of one run.
pub const FUEL_MAX: u32 = 1_000_000;
/// The size of a contract's store, in bytes.
pub const STORE_BYTES_MAX: usize = 4096;
/// The size of what a contract stores about one account, in bytes.
pub const RECORD_BYTES_MAX: usize = 256;
/// The most deposits that a contract keeps at a time.
pub const DEPOSITS_MAX: usize = 128;
/// The most parameters, and the most caps.
pub const PARAMETERS_MAX: usize = 16;
/// The most inputs, and the most arguments of a call.
pub const INPUTS_MAX: usize = 8;
/// The most entries that one run logs.
pub const LOGS_MAX: usize = 8;
/// The longest name of a parameter, method or log entry, in bytes.
pub const NAME_BYTES_MAX: usize = 32;
/// How often a contract runs by itself in one UTC day, at most.
pub const RUNS_PER_DAY: u32 = 1_440;
/// After so many of those, changes of its inputs wait for the next day. Outsiders can cause them, and must not stop its timer.
pub const INPUT_RUNS_PER_DAY: u32 = RUNS_PER_DAY / 2;
/// After so many failures in a row a contract is stalled. Before protocol 4 it then no longer runs by itself, until a call succeeds.
pub const FAILURES_MAX: u8 = 5;

/// The name of a parameter, method or log entry.
pub type Name = Text<NAME_BYTES_MAX>;
/// A module.
pub type Code = Bytes<CODE_BYTES_MAX>;

/// The hash by which terms name a module.
pub fn code_hash(code: &Code) -> Digest {
    hash::hash_of(Context::Name, &("contract code", code))
}

/// A value that the parties fix for the code. Its type lets signers read it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Parameter {
    /// A whole number.
    Number { name: Name, value: u64 },
    /// An amount of an asset.
    Money { name: Name, asset: AssetCode, amount: Amount },
    /// An account.
    Account { name: Name, account: AccountId },
    /// A time.
    Time { name: Name, time: Timestamp },
}

/// The most that the code can pay from a party's account.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Cap {
    /// The party.
    pub party: AccountId,
    /// The asset.
    pub asset: AssetCode,
    /// In all.
    pub total: Amount,
    /// In one UTC day.
    pub per_day: Amount,
    /// To whom; empty for anybody.
    pub payees: List<AccountId, PARTIES_MAX>,
    /// Whether the total is reserved at the last signature.
    pub is_reserved: bool,
}

/// A value of the ledger that the code reads. The contract runs when it changes.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Input {
    /// A party's whole holding.
    Balance { account: AccountId, asset: AssetCode },
    /// The value of an attestation.
    Attestation { institution: InstitutionCode, topic: Topic },
}

/// What the parties sign.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Terms {
    /// What it is about.
    pub title: Title,
    /// The parties' reference, which the payments carry as their end-to-end id.
    pub reference: Text<ORDER_ID_BYTES_MAX>,
    /// The hash of the module.
    pub code: Digest,
    /// Who must sign.
    pub parties: Parties,
    /// Until when (exclusive).
    pub sign_by: Timestamp,
    /// When it ends, and all that it reserves goes back.
    pub until: Timestamp,
    /// The values for the code.
    pub parameters: List<Parameter, PARAMETERS_MAX>,
    /// What the code can pay.
    pub caps: List<Cap, PARAMETERS_MAX>,
    /// What it reads.
    pub inputs: List<Input, INPUTS_MAX>,
    /// Whether any account can call it, rather than only the parties.
    pub is_public: bool,
    /// The fuel of each run.
    pub fuel: u32,
    /// About how many accounts it can keep a record.
    pub records_max: u32,
}

impl Terms {
    /// The id of the contract.
    pub fn id(&self) -> Digest {
        hash::hash_of(Context::Name, &("contract", self))
    }
}

/// An amount that a caller reserves for the contract, which can pay it to a party or give it back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Deposit {
    /// The asset.
    pub asset: AssetCode,
    /// How much.
    pub amount: Amount,
}

/// A call.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Call {
    /// Who calls.
    pub by: AccountId,
    /// What is asked for.
    pub method: Name,
    /// Numbers for the method.
    pub arguments: List<u64, INPUTS_MAX>,
    /// The account whose record the code reads and writes, if it is not the caller.
    pub subject: Option<AccountId>,
    /// What the caller reserves for the contract.
    pub deposit: Option<Deposit>,
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// An institution stores a module.
    Upload { by: InstitutionCode, code: Code },
    /// Some keys of a party sign the terms. The first signature creates the draft, and the last one starts the code.
    Sign { terms: Terms, party: AccountId, keys: List<PublicKey, KEYS_MAX> },
    /// One key of a party withdraws a draft or, from protocol 4 on, its consent to cancel.
    Withdraw { contract: Digest, party: AccountId },
    /// An account runs the code.
    Call { contract: Digest, call: Call },
    /// A party agrees to end the contract.
    Cancel { contract: Digest, party: AccountId },
    /// The institution of a party ends the contract at once, as under a legal order.
    Stop { contract: Digest, by: InstitutionCode },
    /// Runs the code because its time has come or an input has changed, or ends the contract. No party signs: nodes send it.
    Run { contract: Digest },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        3
    }

    fn steps(&self) -> usize {
        if let Self::Call { .. } = self { 8 } else { DEPOSITS_MAX }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::AllParties
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        let contract = match self {
            Instruction::Sign { terms, .. } => terms.id(),
            Instruction::Call { contract, .. } | Instruction::Run { contract } => *contract,
            Instruction::Upload { .. }
            | Instruction::Withdraw { .. }
            | Instruction::Cancel { .. }
            | Instruction::Stop { .. } => return None,
        };
        Some(Purpose::stored(PaymentKind::Contract, Referenced::Contract(contract)))
    }
}

/// A state key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A contract, by its id.
    Contract(Digest),
    /// A module, by its hash.
    Code(Digest),
    /// What a contract stores about an account.
    Record(Digest, AccountId),
}

/// What was paid under a cap.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Spent {
    /// In all.
    pub total: Amount,
    /// On the contract's `day`.
    pub today: Amount,
}

/// A contract.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Contract {
    /// The format.
    pub version: Version<1>,
    /// The terms.
    pub terms: Terms,
    /// Who has signed.
    pub signatures: Signatures,
    /// Its stage.
    pub status: Status,
    /// What was paid under each cap.
    pub spent: List<Spent, PARAMETERS_MAX>,
    /// The deposits, with their owners.
    pub deposits: List<(AccountId, Deposit), DEPOSITS_MAX>,
    /// Its store.
    pub store: Bytes<STORE_BYTES_MAX>,
    /// About how many accounts it has stored a record.
    pub records: u32,
    /// When the code has asked to run.
    pub timer: Option<Timestamp>,
    /// The inputs after the last run that they caused.
    pub seen: List<Option<u64>, INPUTS_MAX>,
    /// It does not run by itself before this time, after a failure or too many runs.
    pub retry: Option<Timestamp>,
    /// How many runs by itself have failed in a row.
    pub failures: u8,
    /// The UTC day of the last run, from 1970.
    pub day: u64,
    /// How often it ran by itself on that day.
    pub runs_today: u32,
    /// The parties that have agreed to end it.
    pub cancelled_by: Parties,
}

/// A state entry.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Of [`Key::Contract`].
    Contract(Box<Contract>),
    /// Of [`Key::Code`]: the institution that uploaded it, and the module.
    Code(InstitutionCode, Code),
    /// Of [`Key::Record`]: when its contract ends, and the content.
    Record(Timestamp, Bytes<RECORD_BYTES_MAX>),
}

/// Why a run failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Failure {
    /// The code refused, with a number of its own.
    Rejected(u32),
    /// It used up its fuel.
    OutOfFuel,
    /// It went beyond its call depth, stack or memory.
    OutOfSpace,
    /// It trapped.
    Trapped,
    /// Its result can't be read, or is beyond a limit.
    BadOutput,
    /// It asked for a payment that no cap or deposit covers.
    OverCap,
    /// The ledger refused one of its payments.
    Payment(PaymentFailure),
}

impl std::fmt::Display for Failure {
    /// Proof files hold this text, so it must not change.
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Rejected(code) => write!(formatter, "rejected with code {code}"),
            Self::OutOfFuel => formatter.write_str("out of fuel"),
            Self::OutOfSpace => formatter.write_str("out of stack or memory"),
            Self::Trapped => formatter.write_str("trapped"),
            Self::BadOutput => formatter.write_str("invalid output"),
            Self::OverCap => formatter.write_str("payment beyond its caps and deposits"),
            Self::Payment(failure) => write!(formatter, "payment refused: {}", failure.code()),
        }
    }
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The module is not valid.
    InvalidCode,
    /// It is stored already.
    CodeExists,
    /// No module has this hash.
    NoCode,
    /// The terms can't work.
    Malformed,
    /// There is no such contract.
    Unknown,
    /// The signer is no party, or no institution of one.
    NoParty,
    /// These keys or this cancellation were recorded before.
    Repeated,
    /// All parties have signed already.
    NoDraft,
    /// A party has not signed yet.
    NotActive,
    /// It has ended.
    Ended,
    /// Nothing is due.
    NotDue,
    /// It keeps its most deposits.
    DepositsFull,
    /// The run failed, after so much fuel.
    Failed(Failure, u32),
}

refusals! { Refusal, _money;
    InvalidCode => "contract_code_invalid", Permanent, Public, "the module is not a valid contract; `syndic contract check` says why";
    CodeExists => "contract_code_exists", Permanent, Public, "this module is already uploaded";
    NoCode => "no_contract_code", Transient, Public, "no institution has uploaded the contract's module";
    Malformed => "contract_malformed", Permanent, Public,
        "a contract needs distinct parties and parameter names, signing that ends by its end, 1 to 1,000,000 units of fuel, at most one cap per party and asset, and no cap or balance of an account that is not a party";
    Unknown => "no_contract", Transient, Public, "there is no such contract";
    NoParty => "contract_no_party", Permanent, Public, "only a party to the contract can do this, and only a party's institution can stop it";
    Repeated => "contract_step_repeated", Permanent, Public, "this signature or cancellation is already recorded";
    NoDraft => "contract_already_signed", Permanent, Public, "all parties have already signed the contract";
    NotActive => "contract_not_signed", Transient, Public, "not all parties have signed the contract yet";
    Ended => "contract_ended", Permanent, Public, "the contract has ended";
    NotDue => "contract_not_due", Transient, Public, "the contract's timer has not expired, and none of its inputs has changed";
    DepositsFull => "contract_deposits_full", Transient, Public, "the contract already holds 128 deposits";
    Failed(failure, fuel) => "contract_failed", Transient, Public, "the contract failed after {fuel} units of fuel: {failure}";
}

/// What happened to a contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Change {
    /// Keys of the account signed.
    Signed,
    /// The last party signed.
    Activated,
    /// The account agreed to end it.
    CancelRequested,
    /// It failed five times in a row.
    Stalled,
    /// Its code or its time ended it.
    Completed,
    /// It was withdrawn, cancelled or stopped.
    Cancelled,
}

/// A number that the code reports.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Log {
    /// What it is.
    pub name: Name,
    /// The number.
    pub value: u64,
}

/// An event. `accounts` are the parties.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// A module was uploaded.
    Uploaded { by: InstitutionCode, module: Digest },
    /// The contract changed.
    Changed { contract: Digest, accounts: Parties, stage: Change, account: Option<AccountId> },
    /// The code ran, for the caller `account` or by itself. If it failed, it changed nothing.
    Ran {
        contract: Digest,
        accounts: Parties,
        account: Option<AccountId>,
        fuel: u32,
        logs: List<Log, LOGS_MAX>,
        error: Option<Failure>,
    },
}

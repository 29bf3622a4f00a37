//! Contracts as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Written, mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, HexText, InstitutionText, PublicKeyText};
use syndic_api_schema_derive::json;
use syndic_types::families::refusal::Money;
mod terms;

pub use terms::{ContractCap, ContractInput, ContractParameter, ContractTerms, sentences};

use super::approval::{PartySignature, Stage};
use crate::text::{Format, texts};
use syndic_types::families::contract::{
    self as own, Call, Change, Deposit, Event, Failure, Instruction, Log, NAME_BYTES_MAX, Name, Refusal, code_hash,
};
use syndic_types::numbers::Timestamp;

/// Lists contracts ([`super::approval::SignedTermsQuery`], [`ContractPage`]).
pub const CONTRACTS: &str = "/v1/contracts";

/// Returns a module ([`ModuleQuery`], [`ContractModule`]).
pub const MODULES: &str = "/v1/contracts/modules";

/// Returns what a contract stores about an account ([`RecordQuery`], [`ContractRecord`]).
pub const RECORDS: &str = "/v1/contracts/records";

texts! {
    /// The name of a parameter, method or log entry.
    NameText(Name) as Format::Text(NAME_BYTES_MAX);
}

mirror! {
    /// An amount that a caller reserves for a contract, which can pay it to a party or release it.
    struct ContractDeposit = Deposit {
        /// The asset.
        asset: AssetText,
        /// The amount, in minor units.
        amount: Whole,
    }
}

mirror! {
    /// A call.
    struct ContractCall = Call {
        /// The account that calls and signs.
        by: AccountText,
        /// What is asked for.
        method: NameText,
        /// At most 8 numbers for the method.
        arguments: Vec<Whole>,
        /// The account whose record the code reads and writes, if it is not the caller.
        subject: Option<AccountText>,
        /// What the caller reserves for the contract.
        deposit: Option<ContractDeposit>,
    }
}

mirror! {
    /// The instructions. They need protocol 3.
    enum InstructionJson = Instruction {
        /// Stores a module.
        #[schema(examples(json!({
            "kind": "contract-upload", "by": "AB", "code": "0061736d01000000"
        })))]
        "contract-upload" Upload {
            /// The institution, whose operator keys sign.
            by: InstitutionText,
            /// The WebAssembly module, at most 48 KiB.
            code: HexText,
        }
        /// Some keys of a party sign the terms. The first signature creates the draft, and the last starts the code.
        #[schema(examples(json!({
            "kind": "contract-sign", "party": "AB11-1001", "keys":
            ["ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"], "terms": {"title":
            "Stamp card", "reference": "", "code": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
            "parties": ["AB11-1001"], "sign_by": "1798761600000", "until": "1798761600000", "parameters": [], "caps":
            [], "inputs": [], "is_public": false, "fuel": 100000, "records_max": 1000}
        })))]
        "contract-sign" Sign {
            /// The terms.
            terms: ContractTerms,
            /// The party's account.
            party: AccountText,
            /// The keys of the party that sign now. Each must also sign the transaction.
            keys: Vec<PublicKeyText>,
        }
        /// Withdraws a draft or, from protocol 4 on, the party's consent to cancel. Any one key of a party signs.
        #[schema(examples(json!({
            "kind": "contract-withdraw", "contract":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "party": "AB11-1001"
        })))]
        "contract-withdraw" Withdraw {
            /// The id of the contract.
            contract: DigestText,
            /// The party's account.
            party: AccountText,
        }
        /// Runs the code.
        #[schema(examples(json!({
            "kind": "contract-call", "contract": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
            "call": {"by": "AB11-1001", "method": "stamp", "arguments": [], "subject": "CD23-2002"}
        })))]
        "contract-call" Call {
            /// The id of the contract.
            contract: DigestText,
            /// The call.
            call: ContractCall,
        }
        /// A party agrees to end the contract. It ends when all have.
        #[schema(examples(json!({
            "kind": "contract-cancel", "contract": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
            "party": "AB11-1001"
        })))]
        "contract-cancel" Cancel {
            /// The id of the contract.
            contract: DigestText,
            /// The party's account.
            party: AccountText,
        }
        /// Ends the contract at once, as under a legal order.
        #[schema(examples(json!({
            "kind": "contract-stop", "contract": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1",
            "by": "AB"
        })))]
        "contract-stop" Stop {
            /// The id of the contract.
            contract: DigestText,
            /// The institution of a party, whose operator keys sign.
            by: InstitutionText,
        }
        /// Runs the code for its timer or a changed input, or ends the contract. Any key may sign; nodes send it by themselves.
        #[schema(examples(json!({
            "kind": "contract-run", "contract": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"
        })))]
        "contract-run" Run {
            /// The id of the contract.
            contract: DigestText,
        }
    }
}

mirror! {
    /// What happened to a contract.
    names ContractChange = Change {
        /// Keys of `account` signed.
        Signed,
        /// The last party signed.
        Activated,
        /// `account` agreed to end it.
        CancelRequested,
        /// It failed five times in a row, and no longer runs by itself.
        Stalled,
        /// Its code or its time ended it.
        Completed,
        /// It was withdrawn, cancelled or stopped.
        Cancelled,
    }
}

mirror! { out
    /// A number that the code reports.
    struct ContractLog = Log {
        /// What it is.
        name: NameText,
        /// The number.
        value: Whole,
    }
}

impl Written<Failure> for String {
    fn of(own: &Failure) -> Self {
        own.to_string()
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// A module was uploaded.
        "contract-uploaded" Uploaded {
            /// The institution.
            by: InstitutionText,
            /// The hash of the module.
            module: DigestText,
        }
        /// A contract changed.
        "contract-changed" Changed {
            /// The id of the contract.
            contract: DigestText,
            /// The accounts that are parties to it or are paid by it.
            accounts: Vec<AccountText>,
            /// What happened to the contract.
            stage: ContractChange,
            /// The account.
            account: Option<AccountText>,
        }
        /// A contract ran, for the caller `account` or by itself.
        "contract-ran" Ran {
            /// The id of the contract.
            contract: DigestText,
            /// The accounts that are parties to it or are paid by it.
            accounts: Vec<AccountText>,
            /// The account.
            account: Option<AccountText>,
            /// The fuel that the run used.
            fuel: u32,
            /// What the code reported.
            logs: Vec<ContractLog>,
            /// Why the run failed. It then changed nothing.
            error: Option<String>,
        }
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Upload { by, code } => {
                format!("{by} uploads the module {} of {} bytes", code_hash(code), code.len())
            }
            Instruction::Sign { terms, party, .. } => {
                let sentences = sentences(terms, money, &|account| account.to_string());
                format!("{party} signs contract {}: {}", terms.id(), sentences.join(" ").trim_end_matches('.'))
            }
            Instruction::Withdraw { contract, party } => {
                format!("{party} withdraws the draft of contract {contract}, or its consent to cancel it")
            }
            Instruction::Call { contract, call: Call { by, method, arguments, subject, deposit } } => {
                let mut text = format!("{by} calls {method:?} of contract {contract}");
                text.extend((!arguments.is_empty()).then(|| format!(" with {arguments:?}")));
                text.extend(subject.map(|subject| format!(" for {subject}")));
                text.extend(deposit.map(|own| {
                    format!(
                        ", and deposits {}, which the contract can pay to any of its parties",
                        money.of(own.amount, own.asset)
                    )
                }));
                text
            }
            Instruction::Cancel { contract, party } => format!("{party} agrees to end contract {contract}"),
            Instruction::Stop { contract, by } => format!("institution {by} stops contract {contract}"),
            Instruction::Run { contract } => format!("run contract {contract}"),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// A deposit that a contract keeps.
#[json]
pub struct HeldDeposit {
    /// Its owner.
    pub account: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
}

/// A contract.
#[json]
pub struct Contract {
    /// Its id, which is the hash of its terms.
    pub id: DigestText,
    /// Its stage.
    pub status: Stage,
    /// Its terms.
    pub terms: ContractTerms,
    /// The keys that have signed.
    pub signatures: Vec<PartySignature>,
    /// What was paid under each cap, in minor units.
    pub spent: Vec<Whole>,
    /// The deposits. A credential of no party sees only its own.
    pub deposits: Vec<HeldDeposit>,
    /// What the code has stored.
    pub store: HexText,
    /// About how many accounts it has stored a record.
    pub records: u32,
    /// When the code has asked to run, in milliseconds since 1970.
    pub timer: Option<Whole>,
    /// It does not run by itself before this time, after a failure or too many runs.
    pub retry: Option<Whole>,
    /// How many runs by itself have failed in a row.
    pub failures: u8,
    /// Who has agreed to end it early.
    pub cancelled_by: Vec<AccountText>,
}

impl Contract {
    /// A contract at a time.
    pub fn of(state: &own::Contract, now: Timestamp) -> Self {
        let deposit = |(owner, own): &(_, Deposit)| HeldDeposit {
            account: AccountText(*owner),
            asset: AssetText(own.asset),
            amount: Whole(own.amount.get()),
        };
        Self {
            id: DigestText(state.terms.id()),
            status: Stage::at(now, state.status, state.terms.sign_by),
            terms: Written::of(&state.terms),
            signatures: Written::of(&state.signatures),
            spent: state.spent.iter().map(|spent| Whole(spent.total.get())).collect(),
            deposits: state.deposits.iter().map(deposit).collect(),
            store: Written::of(&state.store),
            records: state.records,
            timer: Written::of(&state.timer),
            retry: Written::of(&state.retry),
            failures: state.failures,
            cancelled_by: Written::of(&state.cancelled_by),
        }
    }
}

/// A page of contracts, in no particular order.
#[json]
pub struct ContractPage {
    /// The contracts.
    pub contracts: Vec<Contract>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<DigestText>,
}

/// A module.
#[json(query)]
pub struct ModuleQuery {
    /// Its hash.
    pub module: DigestText,
}

/// A module.
#[json]
pub struct ContractModule {
    /// The institution that uploaded it.
    pub uploaded_by: InstitutionText,
    /// Its bytes.
    pub code: HexText,
}

/// A contract and an account.
#[json(query)]
pub struct RecordQuery {
    /// The id of the contract.
    pub contract: DigestText,
    /// The account.
    pub account: AccountText,
}

/// What a contract stores about an account.
#[json]
pub struct ContractRecord {
    /// The bytes; empty if there are none.
    pub record: HexText,
}

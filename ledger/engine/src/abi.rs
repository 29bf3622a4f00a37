//! The bytes that a module reads and writes. `sdk/contracts/sdk` has the module's side.
//!
//! Numbers are little-endian. Accounts, assets and names are text of a fixed width, padded with zeros.

use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Bytes;
use syndic_types::families::contract::{
    Call, Contract, Deposit, Log, NAME_BYTES_MAX, Parameter, RECORD_BYTES_MAX, STORE_BYTES_MAX,
};
use syndic_types::numbers::{Amount, Timestamp};

/// The most bytes of an input or an output.
pub const BUFFER_BYTES: usize = 16 * 1024;
/// The most commands of one run.
pub const COMMANDS_MAX: usize = 160;
const ACCOUNT_BYTES: usize = 32;
const ASSET_BYTES: usize = 12;

/// Why the code runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trigger<'a> {
    /// The last party has signed.
    Start,
    /// An account calls it.
    Call(&'a Call),
    /// Its timer has expired.
    Timer,
    /// One of its inputs has changed.
    Input,
}

/// All that the code sees.
#[derive(Debug, Clone, Copy)]
pub struct Context<'a> {
    /// Why it runs.
    pub trigger: Trigger<'a>,
    /// The time of the block.
    pub now: Timestamp,
    /// Its terms, store and deposits, with the deposit of the present call.
    pub contract: &'a Contract,
    /// What it has stored about the subject of the call.
    pub record: &'a [u8],
    /// The values of its inputs.
    pub inputs: &'a [Option<u64>],
}

/// What the code asks the ledger to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Command {
    /// Replace its store.
    Store(Bytes<STORE_BYTES_MAX>),
    /// Replace its record of the subject of the call.
    Record(Bytes<RECORD_BYTES_MAX>),
    /// Pay from a party's account, under its cap.
    Pay { from: AccountId, to: AccountId, asset: AssetCode, amount: Amount },
    /// Pay a party from a deposit.
    Collect { from: AccountId, to: AccountId, asset: AssetCode, amount: Amount },
    /// Give back some of a deposit.
    Refund { to: AccountId, asset: AssetCode, amount: Amount },
    /// Run again at a time; 0 clears the timer.
    Timer(Timestamp),
    /// Report a number in the receipt.
    Log(Log),
    /// End the contract. All that it still reserves goes back.
    Finish,
}

struct Writer(Vec<u8>);

impl Writer {
    fn number(&mut self, number: u64) -> &mut Self {
        self.0.extend(number.to_le_bytes());
        self
    }

    fn text(&mut self, text: &str, width: usize) -> &mut Self {
        let end = self.0.len() + width;
        self.0.extend(text.as_bytes());
        self.0.resize(end, 0);
        self
    }

    fn account(&mut self, account: Option<AccountId>) -> &mut Self {
        self.text(&account.map(|account| account.to_string()).unwrap_or_default(), ACCOUNT_BYTES)
    }

    fn deposit(&mut self, deposit: Option<&Deposit>) -> &mut Self {
        self.text(deposit.map_or("", |deposit| deposit.asset.as_str()), ASSET_BYTES)
            .number(deposit.map_or(0, |deposit| deposit.amount.get()))
    }

    /// Two bytes with the length of what follows.
    fn section(&mut self, write: impl FnOnce(&mut Self)) -> &mut Self {
        let mut section = Self(Vec::new());
        write(&mut section);
        // The longest section, that of the deposits, has 6,656 bytes.
        self.0.extend((section.0.len() as u16).to_le_bytes());
        self.0.extend(section.0);
        self
    }
}

pub(crate) fn encode(Context { trigger, now, contract, record, inputs }: &Context<'_>) -> Vec<u8> {
    let (tag, call) = match *trigger {
        Trigger::Start => (0, None),
        Trigger::Call(call) => (1, Some(call)),
        Trigger::Timer => (2, None),
        Trigger::Input => (3, None),
    };
    let mut all = Writer(vec![tag]);
    all.number(now.get())
        .number(contract.terms.until.get())
        .account(call.map(|call| call.by))
        .account(call.map(|call| call.subject.unwrap_or(call.by)))
        .text(call.map_or("", |call| call.method.as_str()), NAME_BYTES_MAX)
        .deposit(call.and_then(|call| call.deposit.as_ref()))
        .section(|out| call.iter().flat_map(|call| &call.arguments).for_each(|number| _ = out.number(*number)))
        .section(|out| contract.terms.parties.iter().for_each(|party| _ = out.account(Some(*party))))
        .section(|out| {
            for parameter in &contract.terms.parameters {
                let (name, number, text) = match parameter {
                    Parameter::Number { name, value } => (name, *value, String::new()),
                    Parameter::Money { name, asset, amount } => (name, amount.get(), asset.to_string()),
                    Parameter::Account { name, account } => (name, 0, account.to_string()),
                    Parameter::Time { name, time } => (name, time.get(), String::new()),
                };
                out.text(name.as_str(), NAME_BYTES_MAX).number(number).text(&text, ACCOUNT_BYTES);
            }
        })
        .section(|out| {
            for input in *inputs {
                out.0.push(input.is_some().into());
                out.number(input.unwrap_or(0));
            }
        })
        .section(|out| {
            contract.deposits.iter().for_each(|(owner, own)| _ = out.account(Some(*owner)).deposit(Some(own)))
        })
        .section(|out| out.0.extend(&*contract.store))
        .section(|out| out.0.extend(*record));
    all.0
}

struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn take(&mut self, length: usize) -> Option<&'a [u8]> {
        self.0.split_off(..length)
    }

    fn number(&mut self) -> Option<u64> {
        self.take(8)?.try_into().ok().map(u64::from_le_bytes)
    }

    fn amount(&mut self) -> Option<Amount> {
        self.number().map(Amount::new)
    }

    /// Only the form in which the input has it counts, so a more lenient parser can't change a result.
    fn text<T: std::str::FromStr + ToString>(&mut self, width: usize) -> Option<T> {
        let text = std::str::from_utf8(self.take(width)?).ok()?.trim_end_matches('\0');
        text.parse().ok().filter(|value: &T| value.to_string() == text)
    }

    fn bytes<const MAX: usize>(&mut self) -> Option<Bytes<MAX>> {
        let length = u16::from_le_bytes(self.take(2)?.try_into().ok()?);
        self.take(length.into())?.to_vec().try_into().ok()
    }

    fn command(&mut self) -> Option<Command> {
        Some(match *self.take(1)?.first()? {
            1 => Command::Store(self.bytes()?),
            2 => Command::Record(self.bytes()?),
            tag @ (3 | 4) => {
                let (from, to) = (self.text(ACCOUNT_BYTES)?, self.text(ACCOUNT_BYTES)?);
                let (asset, amount) = (self.text(ASSET_BYTES)?, self.amount()?);
                if tag == 3 {
                    Command::Pay { from, to, asset, amount }
                } else {
                    Command::Collect { from, to, asset, amount }
                }
            }
            5 => Command::Refund {
                to: self.text(ACCOUNT_BYTES)?,
                asset: self.text(ASSET_BYTES)?,
                amount: self.amount()?,
            },
            6 => Command::Timer(Timestamp::new(self.number()?)),
            7 => Command::Log(Log { name: self.text(NAME_BYTES_MAX)?, value: self.number()? }),
            8 => Command::Finish,
            _ => return None,
        })
    }
}

pub(crate) fn decode(output: &[u8]) -> Option<Vec<Command>> {
    let (mut reader, mut commands) = (Reader(output), Vec::new());
    while !reader.0.is_empty() {
        if output.len() > BUFFER_BYTES || commands.len() == COMMANDS_MAX {
            return None;
        }
        commands.push(reader.command()?);
    }
    Some(commands)
}

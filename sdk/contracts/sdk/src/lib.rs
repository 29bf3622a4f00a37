//! Write a Syndic contract in Rust.
//!
//! A contract is one function. It reads a [`Context`] and adds commands to an [`Output`], which the ledger carries out
//! together or not at all. It may refuse with a [`Rejection`]. It has no allocator, no floating-point numbers, and no
//! state other than its store and its records.
//!
//! ```
//! use syndic_contract_sdk::{Context, Output, Result, contract};
//!
//! contract!(count);
//!
//! fn count(context: &Context, output: &mut Output) -> Result {
//!     output.store_numbers(&[context.stored_number(0) + 1]);
//!     Ok(())
//! }
//! ```
#![no_std]

/// The most bytes of an input or an output.
pub const BUFFER_BYTES: usize = 16 * 1024;

/// A refusal, with a number from 1 that the receipt shows. The SDK uses the numbers from 1000.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rejection(pub u32);

impl Rejection {
    /// The terms lack a parameter.
    pub const MISSING_PARAMETER: Self = Self(1000);
    /// The call lacks an argument.
    pub const MISSING_ARGUMENT: Self = Self(1001);
    /// The contract has no such method.
    pub const UNKNOWN_METHOD: Self = Self(1002);
}

/// The result of a contract.
pub type Result<T = ()> = core::result::Result<T, Rejection>;

/// Refuses unless something is true.
pub fn require(is_true: bool, rejection: Rejection) -> Result {
    if is_true { Ok(()) } else { Err(rejection) }
}

/// An account id.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Account(pub [u8; 32]);

/// An asset code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Asset(pub [u8; 12]);

/// An amount of an asset, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Money {
    pub asset: Asset,
    pub amount: u64,
}

/// Why the contract runs.
#[derive(Debug, Clone, Copy)]
pub enum Trigger<'a> {
    /// The last party has signed. A refusal refuses that signature.
    Start,
    /// An account calls it.
    Call(Call<'a>),
    /// Its timer has expired.
    Timer,
    /// One of its inputs has changed.
    Input,
}

/// A call.
#[derive(Debug, Clone, Copy)]
pub struct Call<'a> {
    /// Who signed it.
    pub caller: Account,
    /// The account whose record the contract sees. The caller chooses it, and it has not signed.
    pub subject: Account,
    /// The name of the method.
    pub method: &'a [u8],
    /// What the caller has just reserved for the contract. It is already among [`Context::deposits`].
    pub deposit: Option<Money>,
    arguments: &'a [u8],
}

impl Call<'_> {
    /// An argument, from 0.
    pub fn argument(&self, index: usize) -> Result<u64> {
        self.arguments.as_chunks::<8>().0.get(index).map(|bytes| number(bytes)).ok_or(Rejection::MISSING_ARGUMENT)
    }
}

/// All that a contract sees. Times are milliseconds since 1970.
#[derive(Debug, Clone, Copy)]
pub struct Context<'a> {
    pub trigger: Trigger<'a>,
    /// The time of the block.
    pub now: u64,
    /// When the contract ends.
    pub until: u64,
    /// What it has stored.
    pub store: &'a [u8],
    /// What it has stored about the subject of the call.
    pub record: &'a [u8],
    parties: &'a [u8],
    parameters: &'a [u8],
    inputs: &'a [u8],
    deposits: &'a [u8],
}

/// The first bytes of a slice, padded with zeros.
fn padded<const N: usize>(bytes: &[u8]) -> [u8; N] {
    let (mut array, length) = ([0; N], bytes.len().min(N));
    array[..length].copy_from_slice(&bytes[..length]);
    array
}

fn number(bytes: &[u8]) -> u64 {
    u64::from_le_bytes(padded(bytes))
}

fn money(bytes: &[u8]) -> Money {
    Money { asset: Asset(padded(bytes)), amount: number(&bytes[12..]) }
}

fn text(bytes: &[u8]) -> &[u8] {
    bytes.split(|byte| *byte == 0).next().unwrap_or_default()
}

impl<'a> Context<'a> {
    fn read(input: &'a [u8]) -> Self {
        let (head, mut rest) = input.split_at(133);
        let [arguments, parties, parameters, inputs, deposits, store, record] = [(); 7].map(|()| {
            let section;
            (section, rest) = rest[2..].split_at(u16::from_le_bytes(padded(rest)).into());
            section
        });
        let trigger = match head[0] {
            0 => Trigger::Start,
            1 => Trigger::Call(Call {
                caller: Account(padded(&head[17..])),
                subject: Account(padded(&head[49..])),
                method: text(&head[81..113]),
                deposit: Some(money(&head[113..])).filter(|money| money.amount > 0),
                arguments,
            }),
            2 => Trigger::Timer,
            _ => Trigger::Input,
        };
        Self {
            trigger,
            now: number(&head[1..]),
            until: number(&head[9..]),
            store,
            record,
            parties,
            parameters,
            inputs,
            deposits,
        }
    }

    /// The parties, in the order of the terms.
    pub fn parties(&self) -> impl Iterator<Item = Account> + use<'a> {
        self.parties.as_chunks::<32>().0.iter().map(|bytes| Account(padded(bytes)))
    }

    /// Whether an account is a party.
    pub fn is_party(&self, account: Account) -> bool {
        self.parties().any(|party| party == account)
    }

    /// The deposits with their owners, in the order in which they were first made.
    pub fn deposits(&self) -> impl Iterator<Item = (Account, Money)> + use<'a> {
        self.deposits.as_chunks::<52>().0.iter().map(|bytes| (Account(padded(bytes)), money(&bytes[32..])))
    }

    /// The value of an input, from 0; none for an attestation that is not published.
    pub fn input(&self, index: usize) -> Option<u64> {
        self.inputs.as_chunks::<9>().0.get(index).filter(|bytes| bytes[0] == 1).map(|bytes| number(&bytes[1..]))
    }

    fn parameter(&self, name: &str) -> Result<(u64, &'a [u8])> {
        let is_named =
            |bytes: &&[u8; 72]| bytes.starts_with(name.as_bytes()) && (name.len() == 32 || bytes[name.len()] == 0);
        let bytes = self.parameters.as_chunks::<72>().0.iter().find(is_named).ok_or(Rejection::MISSING_PARAMETER)?;
        Ok((number(&bytes[32..]), &bytes[40..]))
    }

    /// A parameter that is a number or a time.
    pub fn number(&self, name: &str) -> Result<u64> {
        self.parameter(name).map(|(number, _)| number)
    }

    /// A parameter that is an amount.
    pub fn money(&self, name: &str) -> Result<Money> {
        self.parameter(name).map(|(amount, code)| Money { asset: Asset(padded(code)), amount })
    }

    /// A parameter that is an account.
    pub fn account(&self, name: &str) -> Result<Account> {
        self.parameter(name).map(|(_, id)| Account(padded(id)))
    }

    /// A number that [`Output::store_numbers`] stored, from 0; 0 if there is none.
    pub fn stored_number(&self, index: usize) -> u64 {
        self.store.as_chunks::<8>().0.get(index).map_or(0, |bytes| number(bytes))
    }

    /// A number that [`Output::record_numbers`] stored, from 0; 0 if there is none.
    pub fn recorded_number(&self, index: usize) -> u64 {
        self.record.as_chunks::<8>().0.get(index).map_or(0, |bytes| number(bytes))
    }
}

/// The commands of a run. More than [`BUFFER_BYTES`] of them trap.
#[derive(Debug)]
pub struct Output<'a> {
    buffer: &'a mut [u8],
    length: usize,
}

impl Output<'_> {
    fn write(&mut self, parts: &[&[u8]]) {
        for part in parts {
            self.buffer[self.length..][..part.len()].copy_from_slice(part);
            self.length += part.len();
        }
    }

    fn write_numbers(&mut self, tag: u8, numbers: &[u64]) {
        self.write(&[&[tag], &(numbers.len() as u16 * 8).to_le_bytes()]);
        numbers.iter().for_each(|number| self.write(&[&number.to_le_bytes()]));
    }

    /// Replaces the store, with at most 4,096 bytes.
    pub fn store(&mut self, bytes: &[u8]) {
        self.write(&[&[1], &(bytes.len() as u16).to_le_bytes(), bytes]);
    }

    /// Replaces the store with numbers.
    pub fn store_numbers(&mut self, numbers: &[u64]) {
        self.write_numbers(1, numbers);
    }

    /// Replaces the record of the call's subject, with at most 256 bytes.
    pub fn record(&mut self, bytes: &[u8]) {
        self.write(&[&[2], &(bytes.len() as u16).to_le_bytes(), bytes]);
    }

    /// Replaces the record of the call's subject with numbers.
    pub fn record_numbers(&mut self, numbers: &[u64]) {
        self.write_numbers(2, numbers);
    }

    /// Pays from a party's account, under the cap that it signed.
    pub fn pay(&mut self, from: Account, to: Account, money: Money) {
        self.write(&[&[3], &from.0, &to.0, &money.asset.0, &money.amount.to_le_bytes()]);
    }

    /// Pays a party from a deposit.
    pub fn collect(&mut self, from: Account, to: Account, money: Money) {
        self.write(&[&[4], &from.0, &to.0, &money.asset.0, &money.amount.to_le_bytes()]);
    }

    /// Gives back some or all of a deposit.
    pub fn refund(&mut self, to: Account, money: Money) {
        self.write(&[&[5], &to.0, &money.asset.0, &money.amount.to_le_bytes()]);
    }

    /// Has the contract run at a time, in place of any earlier timer; 0 clears it.
    pub fn set_timer(&mut self, time: u64) {
        self.write(&[&[6], &time.to_le_bytes()]);
    }

    /// Reports a number in the receipt. A run logs at most 8.
    pub fn log(&mut self, name: &str, value: u64) {
        self.write(&[&[7], &padded::<32>(name.as_bytes()), &value.to_le_bytes()]);
    }

    /// Ends the contract. All that it still reserves goes back.
    pub fn finish(&mut self) {
        self.write(&[&[8]]);
    }
}

/// Runs a contract on an input, and gives the result in the form that the ledger expects. [`contract!`] calls this.
pub fn dispatch(input: &[u8], buffer: &mut [u8], contract: fn(&Context, &mut Output) -> Result) -> i64 {
    let mut output = Output { buffer, length: 0 };
    match contract(&Context::read(input), &mut output) {
        Ok(()) => (output.buffer.as_ptr() as i64) << 32 | output.length as i64,
        Err(Rejection(code)) => -i64::from(code.max(1)),
    }
}

/// Makes a function the contract of this module.
#[macro_export]
macro_rules! contract {
    ($contract:path) => {
        const _: () = {
            static mut BUFFERS: [[u8; $crate::BUFFER_BYTES]; 2] = [[0; $crate::BUFFER_BYTES]; 2];

            #[unsafe(export_name = "buffer")]
            extern "C" fn __buffer() -> *mut u8 {
                (&raw mut BUFFERS).cast()
            }

            #[unsafe(export_name = "run")]
            extern "C" fn __run(length: usize) -> i64 {
                let buffers = &raw mut BUFFERS;
                // SAFETY: an instance has one thread and is called once, so this is the only reference.
                let [input, output] = unsafe { &mut *buffers };
                $crate::dispatch(&input[..length], output, $contract)
            }

            #[cfg(target_arch = "wasm32")]
            #[panic_handler]
            fn __panic(_: &core::panic::PanicInfo) -> ! {
                core::arch::wasm32::unreachable()
            }
        };
    };
}

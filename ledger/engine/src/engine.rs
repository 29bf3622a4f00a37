//! The interpreter, its limits, and the cache of compiled modules. Every setting here is part of the protocol.
//!
//! - a module is compiled eagerly, so its fuel does not depend on what a node has run before;
//! - no message of the interpreter reaches a receipt: a failure is one of a few codes.

use crate::abi::{self, Command, Context};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};
use syndic_types::families::contract::{CODE_BYTES_MAX, Failure};
use syndic_types::hash::Digest;
use wasmi::errors::{ErrorKind, LimiterError, MemoryError, TableError};
use wasmi::{
    CompilationMode, Config, EnforcedLimits, Engine, Instance, Memory, Module, ResourceLimiter, Store, StoreLimits,
    StoreLimitsBuilder, TrapCode, TypedFunc,
};

const MEMORY_BYTES_MAX: usize = 4 * 65_536;
const TABLE_ELEMENTS_MAX: usize = 1_024;
const CALL_DEPTH_MAX: usize = 128;
/// Small, because a call clears its locals at no cost in fuel.
const STACK_BYTES_MAX: usize = 32 * 1024;
/// What a new instance costs for each page of its memory, and each byte of its module.
const FUEL_PER_PAGE: u64 = 1_000;
const MODULE_BYTES_PER_FUEL: usize = 8;
/// The compiled modules that a node keeps.
const CACHED_MAX: usize = 32;

/// An engine frees compiled code only when it is dropped, so each module has its own.
struct Compiled {
    engine: Engine,
    module: Module,
}

static CACHE: Mutex<VecDeque<(Digest, Arc<Compiled>)>> = Mutex::new(VecDeque::new());

/// This machine could not run a module that is valid, as when it is out of memory. That is no result of the contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HostFailure;

/// The result of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Run {
    /// The fuel that it used.
    pub fuel: u32,
    /// What the code asks for.
    pub commands: Result<Vec<Command>, Failure>,
}

/// The limits of an instance. The interpreter reports an allocation that the machine refuses like one that they refuse, so
/// they keep a note of it.
struct Limits {
    of_protocol: StoreLimits,
    is_out_of_memory: bool,
}

impl Limits {
    fn new() -> Self {
        let limits = StoreLimitsBuilder::new().memory_size(MEMORY_BYTES_MAX).table_elements(TABLE_ELEMENTS_MAX);
        Self { of_protocol: limits.tables(1).memories(1).trap_on_grow_failure(true).build(), is_out_of_memory: false }
    }
}

impl ResourceLimiter for Limits {
    fn memory_growing(&mut self, current: usize, desired: usize, maximum: Option<usize>) -> Result<bool, LimiterError> {
        self.of_protocol.memory_growing(current, desired, maximum)
    }

    fn table_growing(&mut self, current: usize, desired: usize, maximum: Option<usize>) -> Result<bool, LimiterError> {
        self.of_protocol.table_growing(current, desired, maximum)
    }

    fn memory_grow_failed(&mut self, error: &MemoryError) -> Result<(), LimiterError> {
        self.is_out_of_memory |= matches!(error, MemoryError::OutOfSystemMemory);
        self.of_protocol.memory_grow_failed(error)
    }

    fn table_grow_failed(&mut self, error: &TableError) -> Result<(), LimiterError> {
        self.is_out_of_memory |= matches!(error, TableError::OutOfSystemMemory);
        self.of_protocol.table_grow_failed(error)
    }

    fn instances(&self) -> usize {
        self.of_protocol.instances()
    }

    fn tables(&self) -> usize {
        self.of_protocol.tables()
    }

    fn memories(&self) -> usize {
        self.of_protocol.memories()
    }
}

/// Why a module was not loaded.
enum NotLoaded {
    /// It is no valid contract, for this reason.
    Invalid(String),
    OutOfMemory,
}

impl From<&str> for NotLoaded {
    fn from(reason: &str) -> Self {
        Self::Invalid(reason.to_owned())
    }
}

struct Loaded {
    store: Store<Limits>,
    memory: Memory,
    buffer: TypedFunc<(), u32>,
    run: TypedFunc<u32, i64>,
}

impl Compiled {
    fn new(code: &[u8]) -> Result<Self, wasmi::Error> {
        let mut config = Config::default();
        config
            .floats(false)
            .wasm_saturating_float_to_int(false)
            .wasm_multi_memory(false)
            .wasm_tail_call(false)
            .wasm_extended_const(false)
            .allow_start_fn(false)
            .ignore_custom_sections(true)
            .consume_fuel(true)
            .compilation_mode(CompilationMode::Eager)
            .enforced_limits(EnforcedLimits::strict())
            .set_max_recursion_depth(CALL_DEPTH_MAX)
            .set_max_stack_height(STACK_BYTES_MAX);
        let engine = Engine::new(&config);
        Ok(Self { module: Module::new(&engine, code)?, engine })
    }

    fn cached(hash: Digest, code: &[u8]) -> Result<Arc<Self>, HostFailure> {
        let cache = || CACHE.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, compiled)) = cache().iter().find(|(own, _)| *own == hash) {
            return Ok(compiled.clone());
        }
        let compiled = Arc::new(Self::new(code).map_err(|_| HostFailure)?);
        let mut cache = cache();
        cache.truncate(CACHED_MAX - 1);
        cache.push_front((hash, compiled.clone()));
        Ok(compiled)
    }

    fn load(&self) -> Result<Loaded, NotLoaded> {
        if let Some(import) = self.module.imports().next() {
            let reason = format!("it imports {}.{}, but a contract can import nothing", import.module(), import.name());
            return Err(NotLoaded::Invalid(reason));
        }
        let mut store = Store::new(&self.engine, Limits::new());
        store.limiter(|limits| limits);
        let instance = Instance::new(&mut store, &self.module, &[]);
        if store.data().is_out_of_memory {
            return Err(NotLoaded::OutOfMemory);
        }
        let instance = instance.map_err(|error| {
            let limits = "a contract has at most 4 pages of memory and one table of 1,024 elements";
            NotLoaded::Invalid(format!("{error}; {limits}"))
        })?;
        let memory = instance.get_memory(&store, "memory").ok_or("it must export its memory as `memory`")?;
        let buffer = instance.get_typed_func(&store, "buffer").map_err(|_| "it must export `buffer: () -> i32`")?;
        let run = instance.get_typed_func(&store, "run").map_err(|_| "it must export `run: (i32) -> i64`")?;
        Ok(Loaded { store, memory, buffer, run })
    }
}

/// Checks that a module is a valid contract.
///
/// # Errors
/// Why it is not, or why it could not be checked, for people.
pub fn check(code: &[u8]) -> Result<(), String> {
    verdict(code).map_err(|HostFailure| "this machine has too little free memory to check it".to_owned())?
}

/// Like [`check`], but tells an invalid module from a machine that could not check it. Internal to Syndic's crates.
///
/// # Errors
/// This machine ran out of memory.
#[doc(hidden)]
pub fn verdict(code: &[u8]) -> Result<Result<(), String>, HostFailure> {
    if code.len() > CODE_BYTES_MAX {
        return Ok(Err(format!("it has {} bytes, and the limit is {CODE_BYTES_MAX}", code.len())));
    }
    match Compiled::new(code).map(|compiled| compiled.load().map(drop)) {
        Ok(Ok(())) => Ok(Ok(())),
        Ok(Err(NotLoaded::Invalid(reason))) => Ok(Err(reason)),
        Ok(Err(NotLoaded::OutOfMemory)) => Err(HostFailure),
        Err(error) if is_translation_out_of_memory(&error) => Err(HostFailure),
        Err(error) => Ok(Err(error.to_string())),
    }
}

/// The interpreter does not export the type of this error, so only its text tells. No module can choose that text.
fn is_translation_out_of_memory(error: &wasmi::Error) -> bool {
    matches!(error.kind(), ErrorKind::Translation(_))
        && error.to_string() == "ran out of system memory during translation"
}

/// Runs a module that has passed [`check`]. `hash` must be its hash.
///
/// # Errors
/// This machine could not run it.
pub fn run(hash: Digest, code: &[u8], fuel: u32, context: &Context<'_>) -> Result<Run, HostFailure> {
    let compiled = Compiled::cached(hash, code)?;
    let mut loaded = compiled.load().map_err(|_| HostFailure)?;
    let input = abi::encode(context);
    let setup =
        loaded.memory.size(&loaded.store) * FUEL_PER_PAGE + (code.len() / MODULE_BYTES_PER_FUEL + input.len()) as u64;
    let Some(left) = u64::from(fuel).checked_sub(setup) else {
        return Ok(Run { fuel, commands: Err(Failure::OutOfFuel) });
    };
    loaded.store.set_fuel(left).map_err(|_| HostFailure)?;
    let called = loaded.call(&input);
    if loaded.store.data().is_out_of_memory {
        return Err(HostFailure);
    }
    let commands = match called {
        Ok(commands) => commands,
        Err(error) => Err(match error.as_trap_code() {
            Some(TrapCode::OutOfFuel) => return Ok(Run { fuel, commands: Err(Failure::OutOfFuel) }),
            Some(TrapCode::OutOfSystemMemory) => return Err(HostFailure),
            Some(TrapCode::StackOverflow | TrapCode::GrowthOperationLimited) => Failure::OutOfSpace,
            _ => Failure::Trapped,
        }),
    };
    let left = u32::try_from(loaded.store.get_fuel().map_err(|_| HostFailure)?).map_err(|_| HostFailure)?;
    Ok(Run { fuel: fuel.saturating_sub(left), commands })
}

impl Loaded {
    fn call(&mut self, input: &[u8]) -> Result<Result<Vec<Command>, Failure>, wasmi::Error> {
        let start = self.buffer.call(&mut self.store, ())?;
        if self.memory.write(&mut self.store, start as usize, input).is_err() {
            return Ok(Err(Failure::BadOutput));
        }
        // The input is far shorter than 4 GiB.
        let result = self.run.call(&mut self.store, input.len() as u32)?;
        let Ok(result) = u64::try_from(result) else {
            return Ok(Err(Failure::Rejected(u32::try_from(result.unsigned_abs()).unwrap_or(u32::MAX))));
        };
        let (start, length) = ((result >> 32) as usize, (result & 0xffff_ffff) as usize);
        let output = self.memory.data(&self.store).get(start..).and_then(|rest| rest.get(..length));
        Ok(output.and_then(abi::decode).ok_or(Failure::BadOutput))
    }
}

#[cfg(test)]
mod tests;

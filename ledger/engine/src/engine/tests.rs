use super::*;
use crate::abi::{COMMANDS_MAX, Trigger};
use syndic_types::codec::{Bytes, List, Text, Version};
use syndic_types::families::approval::Status;
use syndic_types::families::contract::{Contract, FUEL_MAX, STORE_BYTES_MAX, Terms, code_hash};
use syndic_types::numbers::Timestamp;

/// Held while a test uses the cache, which all tests share.
static TURN: Mutex<()> = Mutex::new(());

const MEMORY: &str = r#"(memory (export "memory") 1)"#;
const BUFFER: &str = r#"(func (export "buffer") (result i32) i32.const 32768)"#;
const RUN: &str = r#"(func (export "run") (param i32) (result i64) i64.const 0)"#;

fn assemble(items: &[&str]) -> Vec<u8> {
    wat::parse_str(format!("(module {})", items.join(" "))).unwrap()
}

/// A module with one page of memory, this body of `run` (function 1, with local 1), and further items.
fn module(body: &str, items: &str) -> Vec<u8> {
    let run = format!(r#"(func (export "run") (param i32) (result i64) (local i32) {body})"#);
    assemble(&[MEMORY, BUFFER, &run, items])
}

/// A module that returns these bytes.
fn returning(output: &[u8]) -> Vec<u8> {
    let escaped: String = output.iter().map(|byte| format!("\\{byte:02x}")).collect();
    module(&format!("i64.const {}", output.len()), &format!(r#"(data (i32.const 0) "{escaped}")"#))
}

/// A module that goes through a loop so many times.
fn counting(rounds: u32) -> Vec<u8> {
    let next = "(local.tee 1 (i32.add (local.get 1) (i32.const 1)))";
    module(&format!("(loop (br_if 0 (i32.lt_u {next} (i32.const {rounds})))) i64.const 0"), "")
}

fn hash_of(code: &[u8]) -> Digest {
    code_hash(&code.to_vec().try_into().unwrap())
}

/// Starts a valid module as a contract that has nothing else.
fn start(code: &[u8], fuel: u32) -> Run {
    let terms = Terms {
        title: Text::default(),
        reference: Text::default(),
        code: hash_of(code),
        parties: List::new(),
        sign_by: Timestamp::MAX,
        until: Timestamp::MAX,
        parameters: List::new(),
        caps: List::new(),
        inputs: List::new(),
        is_public: false,
        fuel,
        records_max: 0,
    };
    let contract = Contract {
        version: Version,
        terms,
        signatures: List::new(),
        status: Status::Active,
        spent: List::new(),
        deposits: List::new(),
        store: Bytes::default(),
        records: 0,
        timer: None,
        seen: List::new(),
        retry: None,
        failures: 0,
        day: 0,
        runs_today: 0,
        cancelled_by: List::new(),
    };
    assert_eq!(check(code), Ok(()));
    let now = Timestamp::new(77);
    let context = Context { trigger: Trigger::Start, now, contract: &contract, record: &[], inputs: &[] };
    run(contract.terms.code, code, fuel, &context).unwrap()
}

fn result_of(code: &[u8]) -> Result<Vec<Command>, Failure> {
    let _turn = TURN.lock();
    start(code, FUEL_MAX).commands
}

#[test]
fn a_module_with_a_forbidden_feature_is_invalid() {
    assert_eq!(check(&assemble(&[MEMORY, BUFFER, RUN])), Ok(()));
    for item in [
        "(func (drop (f32.add (f32.const 1) (f32.const 2))))",
        "(func (param f64))",
        "(global f64 (f64.const 0))",
        "(func (drop (v128.const i64x2 0 0)))",
        "(func (drop (i32.atomic.load (i32.const 0))))",
        "(func return_call 2)",
        "(func) (start 2)",
        "(memory 1)",
        "(table 1025 funcref)",
        "(table 1 funcref) (table 1 funcref)",
        r#"(data (i32.const 65536) "x")"#,
    ] {
        assert!(check(&assemble(&[MEMORY, BUFFER, RUN, item])).is_err(), "{item}");
    }
    let importing = assemble(&[r#"(import "env" "clock" (func))"#, MEMORY, BUFFER, RUN]);
    assert!(check(&importing).unwrap_err().contains("env.clock"));
}

#[test]
fn a_module_needs_its_three_exports_and_at_most_four_pages() {
    let with_memory = |size| check(&assemble(&[&format!(r#"(memory (export "memory") {size})"#), BUFFER, RUN]));
    assert_eq!(["4", "5", "i64 1", "1 1 shared"].map(|size| with_memory(size).is_ok()), [true, false, false, false]);
    for (items, named) in [
        (["(memory 1)", BUFFER, RUN], "`memory`"),
        ([MEMORY, "", RUN], "`buffer"),
        ([MEMORY, BUFFER, ""], "`run"),
        ([MEMORY, BUFFER, r#"(func (export "run"))"#], "`run"),
    ] {
        assert!(check(&assemble(&items)).unwrap_err().contains(named), "{items:?}");
    }
}

#[test]
fn a_truncated_textual_or_oversized_module_is_invalid() {
    let code = assemble(&[MEMORY, BUFFER, RUN]);
    assert!((0..code.len()).all(|length| check(&code[..length]).is_err()));
    assert!(check(format!("(module {MEMORY} {BUFFER} {RUN})").as_bytes()).is_err());
    let overhead = returning(&[0; 40_000]).len() - 40_000;
    let of_size = |bytes: usize| returning(&vec![0; bytes - overhead]);
    assert_eq!(of_size(CODE_BYTES_MAX).len(), 48 * 1024);
    assert_eq!(check(&of_size(CODE_BYTES_MAX)), Ok(()));
    assert!(check(&of_size(CODE_BYTES_MAX + 1)).is_err());
}

#[test]
fn a_module_with_one_damaged_byte_is_invalid_or_runs_within_its_fuel() {
    let (code, _turn) = (counting(10), TURN.lock());
    let mut valid = 0;
    for (place, bit) in (0..code.len()).flat_map(|place| (0..8).map(move |bit| (place, bit))) {
        let mut damaged = code.clone();
        damaged[place] ^= 1 << bit;
        if check(&damaged).is_ok() {
            assert_eq!(start(&damaged, 10_000), start(&damaged, 10_000));
            valid += 1;
        }
    }
    assert!(valid > 0);
}

#[test]
fn a_module_that_loops_recurses_allocates_or_traps_fails_with_a_code() {
    for (body, items, failure) in [
        ("(loop (br 0)) i64.const 0", "", Failure::OutOfFuel),
        (
            "(loop (memory.fill (i32.const 0) (i32.const 0) (i32.const 65536)) (br 0)) i64.const 0",
            "",
            Failure::OutOfFuel,
        ),
        ("(call 1 (i32.const 0))", "", Failure::OutOfSpace),
        ("(drop (memory.grow (i32.const 4))) i64.const 0", "", Failure::OutOfSpace),
        ("(drop (table.grow (ref.null func) (i32.const 1024))) i64.const 0", "(table 1 funcref)", Failure::OutOfSpace),
        ("unreachable", "", Failure::Trapped),
        ("(i64.div_u (i64.const 1) (i64.load (i32.const 0)))", "", Failure::Trapped),
        ("(i64.load (i32.const 65529))", "", Failure::Trapped),
        ("(call_indirect (result i64) (i32.const 0))", "(table 1 funcref)", Failure::Trapped),
        ("i64.const -7", "", Failure::Rejected(7)),
        ("i64.const 0x8000000000000000", "", Failure::Rejected(u32::MAX)),
    ] {
        assert_eq!(result_of(&module(body, items)), Err(failure), "{body}");
    }
    assert_eq!(result_of(&module("(drop (memory.grow (i32.const 3))) i64.const 0", "")), Ok(Vec::new()));
}

#[test]
fn calls_nest_128_deep_and_no_deeper() {
    // `run` is the first frame, and the function calls itself as often as its argument says.
    let nested = "(func (param i32) (if (local.get 0) (then (call 2 (i32.sub (local.get 0) (i32.const 1))))))";
    let result = |frames: u32| result_of(&module(&format!("(call 2 (i32.const {})) i64.const 0", frames - 2), nested));
    assert_eq!([result(128), result(129)], [Ok(Vec::new()), Err(Failure::OutOfSpace)]);
}

#[test]
fn garbage_and_output_beyond_a_limit_are_bad_output() {
    let store = |bytes: usize| [&[1], &(bytes as u16).to_le_bytes()[..], &vec![7; bytes]].concat();
    let count = |output: &[u8]| result_of(&returning(output)).map(|commands| commands.len());
    assert_eq!(count(&[8; COMMANDS_MAX]), Ok(COMMANDS_MAX));
    assert_eq!(count(&store(STORE_BYTES_MAX).repeat(3)), Ok(3));
    for output in [
        vec![0],
        vec![8, 9],
        vec![6, 1, 2, 3],
        [vec![3], vec![0xff; 84]].concat(),
        [vec![3], vec![b'A'; 84]].concat(),
        vec![8; COMMANDS_MAX + 1],
        store(STORE_BYTES_MAX + 1),
        store(STORE_BYTES_MAX).repeat(4),
    ] {
        assert_eq!(count(&output), Err(Failure::BadOutput), "{output:?}");
    }
    for outside in ["i64.const 0xffff00000002", "i64.const 0x7fffffffffffffff"] {
        assert_eq!(result_of(&module(outside, "")), Err(Failure::BadOutput));
    }
    let no_room = r#"(func (export "buffer") (result i32) i32.const 65535)"#;
    assert_eq!(result_of(&assemble(&[MEMORY, no_room, RUN])), Err(Failure::BadOutput));
}

#[test]
fn a_run_sees_the_time_and_nothing_of_the_run_before() {
    // Adds the time to the argument of a timer command in its memory.
    let body = "(i64.store (i32.const 1) (i64.add (i64.load (i32.const 1)) (i64.load (i32.const 32769)))) i64.const 9";
    let code = module(body, r#"(data (i32.const 0) "\06")"#);
    for _ in 0..2 {
        assert_eq!(result_of(&code), Ok(vec![Command::Timer(Timestamp::new(77))]));
    }
}

#[test]
fn a_run_needs_exactly_the_fuel_that_it_reports() {
    let (code, _turn) = (counting(1_000), TURN.lock());
    let needed = start(&code, FUEL_MAX).fuel;
    assert_eq!(start(&code, needed), Run { fuel: needed, commands: Ok(Vec::new()) });
    for fuel in [needed - 1, 1] {
        assert_eq!(start(&code, fuel), Run { fuel, commands: Err(Failure::OutOfFuel) });
    }
}

/// Receipts hold these figures, so a change of one of them is a change of the protocol.
#[test]
fn fuel_is_the_recorded_figure_on_a_first_run_a_cached_run_and_after_eviction() {
    let _turn = TURN.lock();
    let modules = [
        module("i64.const 0", ""),
        counting(100),
        counting(200),
        module("(memory.fill (i32.const 0) (i32.const 1) (i32.const 6400)) i64.const 0", ""),
        module("(drop (memory.grow (i32.const 1))) i64.const 0", ""),
        module("(call 1 (i32.const 1))", ""),
        module("nop unreachable", ""),
    ];
    let cached = || {
        let cache = CACHE.lock().unwrap();
        modules.iter().filter(|code| cache.iter().any(|(hash, _)| *hash == hash_of(code))).count()
    };
    let fuel = || modules.each_ref().map(|code| start(code, FUEL_MAX).fuel);
    let recorded = [1_161, 1_963, 2_763, 1_266, 2_187, 1_670, 1_160];
    assert_eq!((cached(), fuel()), (0, recorded));
    assert_eq!((cached(), fuel()), (modules.len(), recorded));
    for rounds in (2_000..).take(CACHED_MAX) {
        start(&counting(rounds), FUEL_MAX);
    }
    assert_eq!((cached(), fuel()), (0, recorded));
    assert_eq!(CACHE.lock().unwrap().len(), CACHED_MAX);
}

#[test]
fn only_an_allocation_that_the_machine_refuses_counts_as_out_of_memory() {
    let mut limits = Limits::new();
    assert!(limits.memory_growing(0, MEMORY_BYTES_MAX + 1, None).is_err());
    assert!(limits.memory_grow_failed(&MemoryError::OutOfFuel { required_fuel: 1 }).is_err());
    assert!(limits.table_grow_failed(&TableError::GrowOutOfBounds).is_err());
    assert!(!limits.is_out_of_memory);
    assert!(limits.memory_grow_failed(&MemoryError::OutOfSystemMemory).is_err() && limits.is_out_of_memory);
    let mut limits = Limits::new();
    assert!(limits.table_grow_failed(&TableError::OutOfSystemMemory).is_err() && limits.is_out_of_memory);

    let too_large = assemble(&[r#"(memory (export "memory") 5)"#, BUFFER, RUN]);
    assert!(verdict(&too_large).unwrap().unwrap_err().contains("at most 4 pages"));
    assert_eq!(verdict(&assemble(&[MEMORY, BUFFER, RUN])), Ok(Ok(())));
}

//! `upload START CALL OTHER` is BK's upload of a module that does these things on each kind of trigger: `nothing`,
//! `work`, `loop`, `recurse`, `grow`, `trap`, `garbage`, or commands joined by `+`, as in [`command`]. `upload NAME` is
//! an example.
//!
//! `sign A of A,B` signs terms for the last module, and the other verbs name the last such terms. Signing ends at
//! +30000, and the contract at +50000 or `until TIME`. They take `public`, `fuel=5`, parameters (`:price=5CZK`,
//! `:count=5`, `:closes=+9000`), inputs (`reads=A` for CZK, `reads=BK` for the topic `rate`), and caps of CZK:
//! `cap=A:30:10` has a total and a daily limit, and may go on with `:reserved` or a payee. `call A METHOD` takes
//! `for B` and `deposit 5CZK`.
//!
//! `by TIME` sets the end of signing. The total of a cap and the amount of a command may name another asset, as in `5GEM`.

use crate::execution::listed;
use crate::testing::{account, after, amount, asset, key, money};
use std::cell::{Cell, RefCell};
use syndic_types::asset::AssetCode;
use syndic_types::codec::List;
use syndic_types::families::contract::{Call, Cap, Deposit, FUEL_MAX, Input, Instruction, Parameter, Terms, code_hash};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Amount;

thread_local! {
    static MODULE: Cell<Digest> = const { Cell::new(Digest::ZERO) };
    static TERMS: RefCell<Option<Terms>> = const { RefCell::new(None) };
}

/// `5GEM`, or `5` for so much CZK.
fn sum_of(text: &str) -> (AssetCode, Amount) {
    if text.ends_with(|letter: char| letter.is_ascii_uppercase()) { money(text) } else { money(&format!("{text}CZK")) }
}

/// The bytes of `pay:A:B:5`, `collect:A:B:5`, `refund:A:5`, `timer:TIME`, `record` or `finish`.
fn command(text: &str) -> Vec<u8> {
    let padded = |text: &str, width| format!("{text:\0<width$}").into_bytes();
    let name = |name| padded(&account(name).to_string(), 32);
    let sum = |text: &str| {
        let (code, units) = sum_of(text);
        [padded(&code.to_string(), 12), units.get().to_le_bytes().to_vec()].concat()
    };
    match text.split(':').collect::<Vec<_>>()[..] {
        ["nothing"] => Vec::new(),
        ["garbage"] => vec![0xff; 3],
        ["record"] => vec![2, 1, 0, 7],
        ["pay", from, to, units] => [vec![3], name(from), name(to), sum(units)].concat(),
        ["collect", from, to, units] => [vec![4], name(from), name(to), sum(units)].concat(),
        ["refund", to, units] => [vec![5], name(to), sum(units)].concat(),
        ["timer", time] => [&[6], &after(time).get().to_le_bytes()[..]].concat(),
        ["finish"] => vec![8],
        _ => panic!("no command: {text}"),
    }
}

fn module(behaviours: [&str; 3]) -> Vec<u8> {
    let mut data = String::new();
    let [start, call, other] = behaviours.map(|behaviour| match behaviour {
        "loop" => "(loop (br 0)) i64.const 0".to_owned(),
        "recurse" => "(call 1 (i32.const 0))".to_owned(),
        "grow" => "(drop (memory.grow (i32.const 9))) i64.const 0".to_owned(),
        "work" => {
            let next = "(local.tee 0 (i32.add (local.get 0) (i32.const 1)))";
            format!("(loop (br_if 0 (i32.lt_u {next} (i32.const 100000)))) i64.const 0")
        }
        "trap" => "unreachable".to_owned(),
        commands => {
            let (start, output) = (data.len() / 3, commands.split('+').flat_map(command).collect::<Vec<_>>());
            data.extend(output.iter().map(|byte| format!("\\{byte:02x}")));
            format!("i64.const {}", start << 32 | output.len())
        }
    });
    let is = |trigger| format!("(result i64) (i32.eq (i32.load8_u (i32.const 32768)) (i32.const {trigger}))");
    let (is_start, is_call) = (is(0), is(1));
    let text = format!(
        r#"(module (memory (export "memory") 1) (data (i32.const 0) "{data}")
             (func (export "buffer") (result i32) i32.const 32768)
             (func (export "run") (param i32) (result i64)
               (if {is_start} (then {start}) (else (if {is_call} (then {call}) (else {other}))))))"#
    );
    wat::parse_str(text).unwrap()
}

fn cap(text: &str) -> Cap {
    let [party, total, per_day, ref rest @ ..] = text.split(':').collect::<Vec<_>>()[..] else { panic!("{text}") };
    Cap {
        party: account(party),
        asset: sum_of(total).0,
        total: sum_of(total).1,
        per_day: amount(per_day),
        payees: listed(rest.iter().filter(|word| **word != "reserved").map(|payee| account(payee))),
        is_reserved: rest.contains(&"reserved"),
    }
}

fn parameter(text: &str) -> Parameter {
    let (name, value) = text.split_once('=').map(|(name, value)| (name.parse().unwrap(), value)).unwrap();
    match (value.strip_prefix('+'), value.parse()) {
        (Some(time), _) => Parameter::Time { name, time: after(time) },
        (None, Ok(value)) => Parameter::Number { name, value },
        (None, Err(_)) => Parameter::Money { name, asset: money(value).0, amount: money(value).1 },
    }
}

pub(crate) fn input(text: &str) -> Input {
    match text {
        "BK" => Input::Attestation { institution: text.parse().unwrap(), topic: "rate".parse().unwrap() },
        name => Input::Balance { account: account(name), asset: asset("CZK") },
    }
}

fn upload(what: &[&str]) -> Instruction {
    let code = match *what {
        ["stamp-card"] => include_bytes!("../../../../sdk/contracts/compiled/stamp-card.wasm").to_vec(),
        ["group-purchase"] => include_bytes!("../../../../sdk/contracts/compiled/group-purchase.wasm").to_vec(),
        ["truncated"] => module(["nothing"; 3])[..40].to_vec(),
        // One function with a floating-point parameter.
        ["floats"] => b"\0asm\x01\0\0\0\x01\x05\x01\x60\x01\x7d\0\x03\x02\x01\0\x0a\x04\x01\x02\0\x0b".to_vec(),
        _ => module(what.try_into().unwrap()),
    };
    let code = code.try_into().unwrap();
    MODULE.set(code_hash(&code));
    Instruction::Upload { by: "BK".parse().unwrap(), code }
}

pub(crate) fn verbs(words: &[&str]) -> Option<Any> {
    let option = |name| words.iter().position(|word| *word == name).map(|place| words[place + 1]);
    let all = |prefix: &'static str| words.iter().filter_map(move |word| word.strip_prefix(prefix));
    if let ["upload", what @ ..] = words {
        return Some(upload(what).into());
    }
    if let ["sign", _, "of", parties, ..] = words {
        TERMS.set(Some(Terms {
            title: "test".parse().unwrap(),
            reference: "r".parse().unwrap(),
            code: MODULE.get(),
            parties: listed(parties.split(',').map(account)),
            sign_by: after(option("by").unwrap_or("30000")),
            until: after(option("until").unwrap_or("50000")),
            parameters: listed(all(":").map(parameter)),
            caps: listed(all("cap=").map(cap)),
            inputs: listed(all("reads=").map(input)),
            is_public: words.contains(&"public"),
            fuel: all("fuel=").next().map_or(FUEL_MAX, |fuel| fuel.parse().unwrap()),
            records_max: 2,
        }));
    }
    let terms = TERMS.with_borrow(Clone::clone)?;
    let contract = terms.id();
    let instruction = match *words {
        ["sign", party, ..] => Instruction::Sign { terms, party: account(party), keys: listed([key(party)]) },
        ["retract", party] => Instruction::Withdraw { contract, party: account(party) },
        ["call", by, method, ..] => {
            let call = Call {
                by: account(by),
                method: method.parse().unwrap(),
                arguments: List::new(),
                subject: option("for").map(account),
                deposit: option("deposit").map(money).map(|(asset, amount)| Deposit { asset, amount }),
            };
            Instruction::Call { contract, call }
        }
        ["cancel", party] => Instruction::Cancel { contract, party: account(party) },
        ["stop", by] => Instruction::Stop { contract, by: by.parse().unwrap() },
        ["run"] => Instruction::Run { contract },
        _ => return None,
    };
    Some(instruction.into())
}

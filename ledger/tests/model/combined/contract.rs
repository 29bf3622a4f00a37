//! Contracts. Their module turns numbers into commands, so the model knows the commands without running any code.
//!
//! A call gives the numbers as its arguments, the start takes them from the parameters, and a run that nodes send takes
//! the number in the store.

use super::*;
use families::approval::Status;
use families::contract::{Call, Cap, Code, Deposit, Input, Instruction, Parameter, Terms, code_hash};
use std::sync::OnceLock;

const STORE: u64 = 1;
const RECORD: u64 = 2;
const PAY: u64 = 3;
const COLLECT: u64 = 4;
const REFUND: u64 = 5;
const TIMER: u64 = 6;
const LOG: u64 = 7;
const FINISH: u64 = 8;
/// An unknown command, a trap, an endless loop, an endless recursion, and a rejection.
const FAILURES: [u64; 5] = [9, 10, 11, 12, 13];

/// Enough for every run that ends.
const FUEL: u32 = 20_000;

/// Four bits each for the command, two accounts and an asset, and then a number.
fn word(command: u64, from: u64, to: u64, asset: u64, number: u64) -> u64 {
    command | from << 4 | to << 8 | asset << 12 | number << 16
}

/// The accounts are at 0, the assets at 512, the input at 1,024 and the output at 32,768.
const MODULE: &str = r#"(module
  (memory (export "memory") 1)
  DATA
  (global $end (mut i32) (i32.const 32768))
  (global $is_rejected (mut i32) (i32.const 0))
  (func (export "buffer") (result i32) (i32.const 1024))
  (func $put (param $value i64) (param $bytes i32)
    (i64.store (global.get $end) (local.get $value))
    (global.set $end (i32.add (global.get $end) (local.get $bytes))))
  (func $copy (param $table i32) (param $index i32) (param $bytes i32)
    (memory.copy (global.get $end)
      (i32.add (local.get $table) (i32.mul (i32.and (local.get $index) (i32.const 15)) (i32.const 32)))
      (local.get $bytes))
    (global.set $end (i32.add (global.get $end) (local.get $bytes))))
  (func $recurse (call $recurse))
  (func $command (param $word i64) (local $low i32) (local $tag i32)
    (local.set $low (i32.wrap_i64 (local.get $word)))
    (local.set $tag (i32.and (local.get $low) (i32.const 15)))
    (if (i32.eq (local.get $tag) (i32.const 10)) (then unreachable))
    (if (i32.eq (local.get $tag) (i32.const 11)) (then (loop $again (br $again))))
    (if (i32.eq (local.get $tag) (i32.const 12)) (then (call $recurse)))
    (if (i32.eq (local.get $tag) (i32.const 13)) (then (global.set $is_rejected (i32.const 1)) (return)))
    (call $put (i64.extend_i32_u (local.get $tag)) (i32.const 1))
    (if (i32.ge_u (local.get $tag) (i32.const 8)) (then (return)))
    (if (i32.le_u (local.get $tag) (i32.const 2)) (then (call $put (i64.const 8) (i32.const 2))))
    (if (i32.eq (local.get $tag) (i32.const 7)) (then (call $copy (i32.const 512) (i32.const 0) (i32.const 32))))
    (if (i32.le_u (i32.sub (local.get $tag) (i32.const 3)) (i32.const 2)) (then
      (call $copy (i32.const 0) (i32.shr_u (local.get $low) (i32.const 4)) (i32.const 32))
      (if (i32.ne (local.get $tag) (i32.const 5))
        (then (call $copy (i32.const 0) (i32.shr_u (local.get $low) (i32.const 8)) (i32.const 32))))
      (call $copy (i32.const 512) (i32.shr_u (local.get $low) (i32.const 12)) (i32.const 12))))
    (call $put (i64.shr_u (local.get $word) (i64.const 16)) (i32.const 8)))
  (func $next (param $section i32) (result i32)
    (i32.add (local.get $section) (i32.add (i32.const 2) (i32.load16_u (local.get $section)))))
  (func $each (param $section i32) (param $offset i32) (param $stride i32) (local $at i32)
    (local.set $at (i32.add (local.get $section) (i32.const 2)))
    (loop $more (if (i32.lt_u (local.get $at) (call $next (local.get $section))) (then
      (call $command (i64.load (i32.add (local.get $at) (local.get $offset))))
      (local.set $at (i32.add (local.get $at) (local.get $stride)))
      (br $more)))))
  (func (export "run") (param i32) (result i64) (local $trigger i32) (local $parameters i32)
    (local.set $trigger (i32.load8_u (i32.const 1024)))
    ;; The arguments are the first section, after 133 bytes.
    (local.set $parameters (call $next (call $next (i32.const 1157))))
    (if (i32.eqz (local.get $trigger)) (then (call $each (local.get $parameters) (i32.const 32) (i32.const 72))))
    (if (i32.eq (local.get $trigger) (i32.const 1)) (then (call $each (i32.const 1157) (i32.const 0) (i32.const 8))))
    (if (i32.ge_u (local.get $trigger) (i32.const 2))
      (then (call $each (call $next (call $next (call $next (local.get $parameters)))) (i32.const 0) (i32.const 8))))
    (if (global.get $is_rejected) (then (return (i64.const -7))))
    (i64.or (i64.const 0x800000000000) (i64.extend_i32_u (i32.sub (global.get $end) (i32.const 32768))))))"#;

/// The only valid module of the programs.
fn module() -> &'static Code {
    static CODE: OnceLock<Code> = OnceLock::new();
    CODE.get_or_init(|| {
        let accounts = (0..ACCOUNTS).map(|number| (32 * number, account(number).to_string()));
        let assets = (0..=NEW).map(|number| (512 + 32 * number, asset(number).to_string()));
        let data: Vec<_> =
            accounts.chain(assets).map(|(at, text)| format!("(data (i32.const {at}) {text:?})")).collect();
        wat::parse_str(MODULE.replace("DATA", &data.join("\n"))).unwrap().try_into().unwrap()
    })
}

#[derive(Clone)]
struct Contract {
    terms: Rc<Terms>,
    status: Status,
    signatures: BTreeSet<(AccountId, PublicKey)>,
    cancelled_by: BTreeSet<AccountId>,
    /// The UTC day, the payer, the asset and the amount of each payment under a cap.
    paid: Vec<(u64, AccountId, AssetCode, u64)>,
    deposits: BTreeMap<(AccountId, AssetCode), u64>,
    store: Option<u64>,
    records: BTreeSet<AccountId>,
    timer: Option<u64>,
    seen: Vec<Option<u64>>,
    failures: u32,
    retry: Option<u64>,
}

#[derive(Clone, Default)]
pub(super) struct State {
    is_uploaded: bool,
    all: BTreeMap<Digest, Rc<Contract>>,
}

impl State {
    pub(super) fn active(&self) -> usize {
        self.all.values().filter(|own| own.status == Status::Active).count()
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Trigger {
    Start,
    /// With its subject.
    Call(AccountId),
    Timer,
    Input,
}

fn parameters(terms: &Terms) -> impl Iterator<Item = (&str, u64)> {
    terms.parameters.iter().map(|each| match each {
        Parameter::Number { name, value } => (name.as_str(), *value),
        other => panic!("the programs have no parameter such as {other:?}"),
    })
}

impl Contract {
    fn spent(&self, cap: &Cap, from_day: u64) -> u64 {
        let under_cap =
            self.paid.iter().filter(|each| (each.1, each.2) == (cap.party, cap.asset) && each.0 >= from_day);
        under_cap.map(|each| each.3).sum()
    }

    fn take_deposit(&mut self, owner: AccountId, asset: AssetCode, amount: u64) -> Verdict {
        let left =
            self.deposits.remove(&(owner, asset)).and_then(|whole| whole.checked_sub(amount)).ok_or("over cap")?;
        self.deposits.extend((left > 0).then_some(((owner, asset), left)));
        Ok(())
    }
}

impl Model {
    fn inputs(&self, terms: &Terms) -> Vec<Option<u64>> {
        let read = |input: &Input| match input {
            Input::Balance { account, asset } => Some(self.holding(*account, *asset).owned),
            Input::Attestation { institution, topic } => self.attested(*institution, topic),
        };
        terms.inputs.iter().map(read).collect()
    }

    fn end_contract(&mut self, own: &mut Contract, status: Status) {
        for cap in own.terms.caps.iter().filter(|cap| cap.is_reserved && own.status == Status::Active) {
            self.release(cap.party, cap.asset, cap.total.get() - own.spent(cap, 0));
        }
        for ((owner, asset), amount) in std::mem::take(&mut own.deposits) {
            self.release(owner, asset, amount);
        }
        own.status = status;
    }

    fn command(&mut self, own: &mut Contract, trigger: Trigger, word: u64) -> Verdict {
        let (from, to, asset) = (account(word >> 4 & 15), account(word >> 8 & 15), asset(word >> 12 & 15));
        let (terms, number, today) = (own.terms.clone(), word >> 16, self.now / DAY);
        match (word & 15, trigger) {
            (STORE, _) => own.store = Some(number),
            (RECORD, Trigger::Call(subject)) => {
                own.records.insert(subject);
                refuse_if(own.records.len() > terms.records_max as usize, "too many records")?;
            }
            (PAY, _) => {
                let cap = terms.caps.iter().find(|cap| (cap.party, cap.asset) == (from, asset)).ok_or("no cap")?;
                own.paid.push((today, from, asset, number));
                refuse_if(
                    own.spent(cap, 0) > cap.total.get() || own.spent(cap, today) > cap.per_day.get(),
                    "over cap",
                )?;
                refuse_if(!cap.payees.is_empty() && !cap.payees.contains(&to), "other payee")?;
                if cap.is_reserved {
                    self.pay_reserved(from, to, asset, number)
                } else {
                    self.pay(from, to, asset, number)
                }?;
            }
            (COLLECT, _) if !terms.parties.contains(&to) => return Err("other payee"),
            (COLLECT, _) if from != to => {
                own.take_deposit(from, asset, number)?;
                self.pay_reserved(from, to, asset, number)?;
            }
            (COLLECT | REFUND, _) => {
                own.take_deposit(from, asset, number)?;
                self.release(from, asset, number);
            }
            (TIMER, _) => own.timer = (number > 0).then_some(number.max(self.now + 1_000)),
            (LOG | FINISH, _) => {}
            _ => return Err("the code fails"),
        }
        Ok(())
    }

    /// Carries out all commands, or none.
    fn run_code(&mut self, own: &mut Contract, trigger: Trigger, words: &[u64]) -> Verdict {
        let mut after = own.clone();
        let result = self.attempt(|model| {
            refuse_if(after.terms.fuel < FUEL, "out of fuel")?;
            after.timer = after.timer.filter(|_| trigger != Trigger::Timer);
            words.iter().try_for_each(|word| model.command(&mut after, trigger, *word))?;
            if matches!(trigger, Trigger::Start | Trigger::Input) {
                after.seen = model.inputs(&after.terms);
            }
            if words.iter().any(|word| word & 15 == FINISH) {
                model.end_contract(&mut after, Status::Completed);
            }
            Ok(())
        });
        result.map(|()| *own = after).or(Err("contract_failed"))
    }

    fn run_by_itself(&mut self, own: &mut Contract) -> Verdict {
        let retry = own.retry.take();
        refuse_if(retry.is_some_and(|time| self.now < time), "contract_not_due")?;
        let trigger = if own.timer.is_some_and(|time| time <= self.now) {
            Trigger::Timer
        } else if own.seen != self.inputs(&own.terms) {
            Trigger::Input
        } else {
            return refuse_if(retry.is_none(), "contract_not_due");
        };
        let words = Vec::from_iter(own.store);
        own.failures = if self.run_code(own, trigger, &words).is_ok() { 0 } else { own.failures + 1 };
        own.retry = match own.failures {
            0 => None,
            failures @ 1..=4 => Some(self.now + [1_000, 4_000, 16_000, 64_000][failures as usize - 1]),
            _ => Some(own.terms.until.get()),
        };
        Ok(())
    }

    fn call(&mut self, own: &mut Contract, call: &Call) -> Verdict {
        refuse_if(!own.terms.is_public && !own.terms.parties.contains(&call.by), "contract_no_party")?;
        let subject = call.subject.unwrap_or(call.by);
        self.active(call.by).and(self.not_closed(subject))?;
        if let Some(Deposit { asset, amount }) = call.deposit {
            self.asset(asset)?;
            refuse_if(amount.get() == 0, "amount_zero")?;
            self.reserve(call.by, asset, amount.get())?;
            *own.deposits.entry((call.by, asset)).or_default() += amount.get();
        }
        (own.failures, own.retry) = (0, None);
        self.run_code(own, Trigger::Call(subject), &call.arguments)
    }

    fn start(&mut self, own: &mut Contract) -> Verdict {
        for cap in own.terms.caps.iter().filter(|cap| cap.is_reserved && cap.total.get() > 0) {
            self.reserve(cap.party, cap.asset, cap.total.get())?;
        }
        own.status = Status::Active;
        let words: Vec<_> = parameters(&own.terms).map(|(_, word)| word).collect();
        self.run_code(own, Trigger::Start, &words)
    }

    fn draft_contract(&self, terms: &Terms) -> Verdict<Contract> {
        let capped: Vec<_> = terms.caps.iter().map(|cap| (cap.party, cap.asset)).collect();
        let is_foreign = |account: &AccountId| !terms.parties.contains(account);
        let is_malformed = terms.parties.is_empty()
            || has_repeats(&terms.parties)
            || has_repeats(&capped)
            || has_repeats(&parameters(terms).map(|(name, _)| name).collect::<Vec<_>>())
            || terms.sign_by > terms.until
            || !(1..=1_000_000).contains(&terms.fuel)
            || capped.iter().any(|(party, _)| is_foreign(party))
            || terms.inputs.iter().any(|each| matches!(each, Input::Balance { account, .. } if is_foreign(account)));
        refuse_if(is_malformed, "contract_malformed")?;
        self.check_deadline(terms.sign_by).and(self.check_deadline(terms.until))?;
        refuse_if(!self.contracts.is_uploaded || terms.code != code_hash(module()), "no_contract_code")?;
        capped.iter().try_for_each(|(_, asset)| self.asset(*asset).map(drop))?;
        Ok(Contract {
            terms: Rc::new(terms.clone()),
            status: Status::Draft,
            signatures: BTreeSet::new(),
            cancelled_by: BTreeSet::new(),
            paid: Vec::new(),
            deposits: BTreeMap::new(),
            store: None,
            records: BTreeSet::new(),
            timer: None,
            seen: Vec::new(),
            failures: 0,
            retry: None,
        })
    }

    pub(super) fn contract(&mut self, instruction: &Instruction) -> Verdict {
        let id = match instruction {
            Instruction::Upload { code, .. } => {
                refuse_if(code != module(), "contract_code_invalid")?;
                return refuse_if(std::mem::replace(&mut self.contracts.is_uploaded, true), "contract_code_exists");
            }
            Instruction::Sign { terms, .. } => terms.id(),
            Instruction::Withdraw { contract, .. }
            | Instruction::Call { contract, .. }
            | Instruction::Cancel { contract, .. }
            | Instruction::Stop { contract, .. }
            | Instruction::Run { contract } => *contract,
        };
        let now = self.now;
        let is_kept =
            |own: &&Rc<Contract>| own.status == Status::Active || now < own.terms.until.get() + self.retention;
        let mut own = match (self.contracts.all.get(&id).filter(is_kept), instruction) {
            (Some(own), _) => (**own).clone(),
            (None, Instruction::Sign { terms, .. }) => self.draft_contract(terms)?,
            (None, _) => return Err("no_contract"),
        };
        let (terms, is_run) = (own.terms.clone(), matches!(instruction, Instruction::Run { .. }));
        let is_for_draft = matches!(instruction, Instruction::Sign { .. } | Instruction::Withdraw { .. });
        match own.status {
            Status::Draft if now < terms.sign_by.get() => refuse_if(!is_for_draft, "contract_not_signed")?,
            Status::Active if now < terms.until.get() || is_run => refuse_if(is_for_draft, "contract_already_signed")?,
            _ => return Err("contract_ended"),
        }
        match *instruction {
            Instruction::Sign { party, .. }
            | Instruction::Withdraw { party, .. }
            | Instruction::Cancel { party, .. }
                if !terms.parties.contains(&party) =>
            {
                return Err("contract_no_party");
            }
            Instruction::Sign { party, ref keys, .. } => {
                if self.gather(&mut own.signatures, &terms.parties, (party, keys), "contract_step_repeated")? {
                    self.start(&mut own)?;
                }
            }
            Instruction::Withdraw { .. } => own.status = Status::Cancelled,
            Instruction::Call { ref call, .. } => self.call(&mut own, call)?,
            Instruction::Cancel { party, .. } => {
                refuse_if(!own.cancelled_by.insert(party), "contract_step_repeated").and(self.active(party))?;
                if terms.parties.iter().all(|each| own.cancelled_by.contains(each)) {
                    self.end_contract(&mut own, Status::Cancelled);
                }
            }
            Instruction::Stop { by, .. } => {
                refuse_if(terms.parties.iter().all(|party| party.institution != by), "contract_no_party")?;
                self.end_contract(&mut own, Status::Cancelled);
            }
            Instruction::Run { .. } if now < terms.until.get() => self.run_by_itself(&mut own)?,
            Instruction::Run { .. } => self.end_contract(&mut own, Status::Completed),
            Instruction::Upload { .. } => unreachable!(),
        }
        self.contracts.all.insert(id, Rc::new(own));
        Ok(())
    }
}

/// A command that mostly fits the caps and deposits.
fn any_word(dice: &Dice, parties: &[AccountId], caps: &[Cap], deposits: &[(AccountId, AssetCode)]) -> u64 {
    let moving = |command, (from, moved): (AccountId, AssetCode), to: AccountId| {
        let number_of = |wanted| (0..ACCOUNTS).find(|number| account(*number) == wanted).unwrap();
        let asset = (0..=NEW).find(|number| asset(*number) == moved).unwrap();
        word(command, number_of(from), number_of(to), asset, dice.mostly(1 + dice.below(6), 10, dice.below(40)))
    };
    let stray = (dice.account(), dice.asset());
    match (dice.below(40), dice.among(caps), dice.among(deposits).copied()) {
        (0..=11, Some(cap), _) => {
            let to = dice.among(&cap.payees).copied().filter(|_| dice.chance(85));
            moving(PAY, (cap.party, cap.asset), to.unwrap_or_else(|| dice.other_than(cap.party)))
        }
        (12..=17, _, Some(deposit)) => moving(COLLECT, deposit, dice.mostly(dice.pick(parties), 10, stray.0)),
        (18..=20, _, Some(deposit)) => moving(REFUND, deposit, stray.0),
        (21, ..) => moving(dice.pick(&[PAY, COLLECT, REFUND]), stray, dice.account()),
        (22..=27, ..) => {
            // What is stored must fit 48 bits, so its timer is always the earliest one.
            let stored = dice.mostly(any_word(dice, parties, caps, deposits), 15, dice.pick(&FAILURES));
            word(STORE, 0, 0, 0, if stored >> 48 > 0 { word(TIMER, 0, 0, 0, 1) } else { stored })
        }
        (28..=32, ..) => word(TIMER, 0, 0, 0, dice.pick(&[0, 1, 1, dice.later().get()])),
        (33..=34, ..) => word(RECORD, 0, 0, 0, 1),
        (35, ..) => FINISH,
        (36, ..) => dice.pick(&FAILURES),
        _ => word(LOG, 0, 0, 0, 1),
    }
}

fn any_terms(dice: &Dice) -> Terms {
    let (parties, sign_by) = (agreement::any_parties(dice), dice.later());
    let party = || dice.among(&parties).copied().filter(|_| dice.chance(98)).unwrap_or_else(|| dice.account());
    let caps: List<_, _> = dice.some(0, 2, || Cap {
        party: party(),
        asset: dice.asset(),
        total: Amount::new(dice.below(40)),
        per_day: Amount::new(dice.below(40)),
        payees: dice.some(0, dice.mostly(0, 40, 2), || dice.account()),
        is_reserved: dice.chance(50),
    });
    let input = || match dice.chance(70) {
        true => Input::Balance { account: party(), asset: dice.asset() },
        false => Input::Attestation { institution: dice.institution(), topic: registers::topic(dice) },
    };
    let parameter =
        || Parameter::Number { name: text(&dice.below(9).to_string()), value: any_word(dice, &parties, &caps, &[]) };
    Terms {
        title: text(""),
        reference: text("a"),
        code: dice.mostly(code_hash(module()), 2, Digest::ZERO),
        sign_by,
        until: dice.mostly(dice.after(sign_by.get()), 40, dice.much_later()),
        parameters: dice.some(0, 2, parameter),
        inputs: dice.some(0, 2, input),
        is_public: dice.chance(60),
        fuel: dice.mostly(FUEL, 4, dice.pick(&[0, 1, 1_000_001])),
        records_max: dice.below(3) as u32,
        caps,
        parties: list(parties),
    }
}

pub(super) fn upload(dice: &Dice) -> Any {
    let cut_short = module()[..dice.below(module().len() as u64 / 2) as usize].to_vec().try_into().unwrap();
    Instruction::Upload { by: dice.institution(), code: dice.mostly(module().clone(), 10, cut_short) }.into()
}

pub(super) fn any(dice: &Dice, model: &Model) -> Vec<Any> {
    if dice.chance(if model.contracts.is_uploaded { 1 } else { 70 }) {
        return vec![upload(dice)];
    }
    let sign = |terms: Terms, signatures| {
        let (party, keys) = model.next_signature(dice, signatures, &terms.parties);
        vec![Instruction::Sign { terms, party, keys: list(keys) }.into()]
    };
    let (is_any, none) = (dice.chance(5), BTreeSet::new());
    let candidates = model.contracts.all.iter().filter(|(_, own)| {
        is_any || own.status == Status::Active || own.status == Status::Draft && model.now < own.terms.sign_by.get()
    });
    let Some((&contract, own)) = dice.among(candidates).filter(|_| dice.chance(93)) else {
        return sign(any_terms(dice), &none);
    };
    let party = dice.mostly(dice.pick(&own.terms.parties), 10, dice.account());
    let instruction = match (own.status == Status::Draft) != dice.chance(4) {
        true if dice.chance(85) => return sign((*own.terms).clone(), &own.signatures),
        true => Instruction::Withdraw { contract, party },
        false => match (dice.below(40), dice.among(&own.terms.inputs)) {
            (0..=1, _) => Instruction::Cancel { contract, party },
            (2, _) => Instruction::Stop { contract, by: dice.mostly(party.institution, 30, dice.institution()) },
            (draw, _) if draw < 12 || own.retry.is_some() && draw < 38 => {
                Instruction::Run { contract: dice.mostly(contract, 4, Digest::ZERO) }
            }
            (12..=15, Some(&Input::Balance { account, asset })) => {
                return vec![Any::AssetMint { asset, to: account, amount: dice.amount() }];
            }
            (12..=15, Some(Input::Attestation { institution, topic })) => {
                return vec![registers::publish(dice, *institution, topic.clone())];
            }
            _ => {
                let by = if own.terms.is_public { dice.account() } else { party };
                let deposit = dice.maybe(35, Deposit { asset: dice.asset(), amount: dice.amount() });
                let deposits: Vec<_> = own.deposits.keys().copied().chain(deposit.map(|new| (by, new.asset))).collect();
                let arguments = dice.some(0, 3, || any_word(dice, &own.terms.parties, &own.terms.caps, &deposits));
                // A timer whose run fails leads to the retries.
                let doomed = list([word(STORE, 0, 0, 0, dice.pick(&FAILURES)), word(TIMER, 0, 0, 0, 1)]);
                let (arguments, subject) = (dice.mostly(arguments, 10, doomed), dice.maybe(20, dice.account()));
                Instruction::Call { contract, call: Call { by, method: text("run"), arguments, subject, deposit } }
            }
        },
    };
    vec![instruction.into()]
}

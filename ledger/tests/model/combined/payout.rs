//! Payouts. The lines follow from the header's salt, so the model knows what was signed without checking a proof.

use super::model::Place;
use super::payments::OrderKey;
use super::*;
use families::payout::{Chunk, Header, Instruction, Line, Mode, PayoutId, Status, Step, leaves};
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};
use syndic_types::transaction::TransactionId;

const CHUNK_LINES: usize = 63;

#[derive(Clone)]
pub(super) struct Payout {
    header: Rc<Header>,
    lines: Rc<[Line]>,
    keys: Rc<KeySet>,
    status: Status,
    /// The payee and the order key of each line, by the number of its chunk.
    staged: BTreeMap<usize, Vec<(AccountId, OrderKey)>>,
    done: BTreeSet<usize>,
}

pub(super) fn lines_of(payer: AccountId, salt: [u8; 16], count: u32) -> Vec<Line> {
    let dice = Dice::new(u128::from_le_bytes(salt) as u64);
    let (is_long, first) = (count > 10, dice.below(400));
    let line = |place: u64| Line {
        payer,
        payee: if is_long { account(if payer == account(0) { 3 } else { 0 }) } else { dice.other_than(payer) },
        asset: if is_long { asset(EUR) } else { dice.mostly(asset(EUR), 30, dice.asset()) },
        amount: Amount::new(if is_long { 1 } else { dice.amount().get().max(1) }),
        order: if is_long { Order { run: text("run"), id: text(&(first + place).to_string()) } } else { dice.order() },
        end_to_end_id: None,
        remittance: None,
    };
    (0..count.into()).map(line).collect()
}

fn sums<'a>(lines: impl IntoIterator<Item = &'a Line>) -> BTreeMap<AssetCode, u64> {
    let mut sums = BTreeMap::new();
    lines.into_iter().for_each(|line| *sums.entry(line.asset).or_default() += line.amount.get());
    sums
}

fn order_of(line: &Line) -> OrderKey {
    OrderKey::Payment(line.payer, line.order.digest())
}

impl Payout {
    fn chunk(&self, number: usize) -> &[Line] {
        self.lines.chunks(CHUNK_LINES).nth(number).unwrap_or_default()
    }

    fn chunks(&self) -> usize {
        self.lines.chunks(CHUNK_LINES).count()
    }
}

impl Model {
    pub(super) fn payout_header(&self, id: PayoutId) -> Verdict<&Header> {
        self.payouts
            .get(&id.opened)
            .map(|own| &*own.header)
            .filter(|header| header.payer == id.payer)
            .ok_or("no_payout")
    }

    pub(super) fn is_staged_payee(&self, account: AccountId) -> bool {
        self.payouts.values().flat_map(|own| own.staged.values().flatten()).any(|(payee, _)| *payee == account)
    }

    /// Whether an all-or-nothing payout may still pay an order.
    pub(super) fn is_staged_order(&self, key: OrderKey) -> bool {
        let may_pay = |own: &&Payout| {
            own.status == Status::Committed || own.status == Status::Open && self.now < own.header.until.get()
        };
        self.payouts.values().filter(may_pay).flat_map(|own| own.staged.values().flatten()).any(|each| each.1 == key)
    }

    fn open_payout(&mut self, header: &Header, id: PaymentId) -> Verdict {
        let (payer, is_reserved) = (header.payer, header.mode == Mode::AllOrNothing);
        self.not_closed(payer)?;
        let is_too_long = is_reserved && header.until.get() > header.from.get().max(self.now) + DAY;
        refuse_if(header.count == 0 || header.until <= header.from || is_too_long, "payout_malformed")?;
        self.check_deadline(header.until).and(self.not_frozen(payer))?;
        for &(asset, total) in &header.totals {
            let is_restricted = self.asset(asset)?.policy.can_stop_a_payment();
            refuse_if(total.get() == 0, "amount_zero")?;
            if is_reserved {
                refuse_if(is_restricted, "asset_restricted")?;
                self.reserve(payer, asset, total.get())?;
            }
        }
        let own = Payout {
            header: Rc::new(header.clone()),
            lines: lines_of(payer, header.salt, header.count).into(),
            keys: self.accounts[&payer].keys.clone(),
            status: Status::Open,
            staged: BTreeMap::new(),
            done: BTreeSet::new(),
        };
        self.payouts.insert(id, own);
        Ok(())
    }

    fn payout_mut(&mut self, id: PayoutId) -> &mut Payout {
        self.payouts.get_mut(&id.opened).unwrap()
    }

    /// Pays or stages a new chunk.
    fn accept_chunk(&mut self, id: PayoutId, own: &Payout, number: usize) -> Verdict {
        refuse_if(self.now < own.header.from.get(), "payout_not_yet_valid")?;
        refuse_if(self.accounts[&id.payer].keys != own.keys, "payout_keys_changed")?;
        let accepted: Vec<_> = own.staged.keys().chain(&own.done).copied().chain([number]).collect();
        let (sums, is_last) = (sums(accepted.iter().flat_map(|each| own.chunk(*each))), accepted.len() == own.chunks());
        for (asset, total) in &own.header.totals {
            let sum = sums.get(asset).copied().unwrap_or(0);
            refuse_if(sum > total.get() || is_last && sum < total.get(), "payout_totals_differ")?;
        }
        let stages = own.header.mode == Mode::AllOrNothing;
        for line in own.chunk(number) {
            let (&Line { payer, payee, asset, amount, .. }, order) = (line, order_of(line));
            if stages {
                self.check_order(order).and(self.check_parties(payer, payee, asset, amount.get()))?;
                self.payout_mut(id).staged.entry(number).or_default().push((payee, order));
            } else if self.check_order(order).and_then(|()| self.pay(payer, payee, asset, amount.get())).is_ok() {
                self.payments.orders.insert(order, self.now);
            }
        }
        let own = self.payout_mut(id);
        own.done.extend((!stages).then_some(number));
        if is_last {
            own.status = if stages { Status::Committed } else { Status::Completed };
        }
        Ok(())
    }

    fn settle_chunk(&mut self, id: PayoutId, own: &Payout, number: usize) -> Verdict {
        self.not_stopped(id.payer)?;
        for line in own.chunk(number) {
            self.holding_not_stopped(id.payer, line.asset)?;
            let units = self.take_reserved(id.payer, line.asset, line.amount.get());
            self.give(line.payee, line.asset, units);
            self.payments.orders.insert(order_of(line), self.now);
        }
        let own = self.payout_mut(id);
        own.done.insert(number);
        if own.done.len() == own.chunks() {
            own.status = Status::Completed;
        }
        Ok(())
    }

    fn run_chunk(&mut self, chunk: &Chunk, place: Place<'_>) -> Verdict {
        let line = |any: &Any| match any {
            Any::Payout(own) => {
                if let Instruction::Line(line) = &**own {
                    Some(line.clone())
                } else {
                    None
                }
            }
            _ => None,
        };
        let lines = place.all[1..].iter().map(line).collect::<Option<Vec<_>>>();
        let lines = lines.filter(|_| place.id.instruction == 0).ok_or("payout_chunk_malformed")?;
        let (id, number) = (chunk.payout, chunk.path.position as usize);
        self.payout_header(id)?;
        let own = self.payouts[&id.opened].clone();
        let fits_mode = (chunk.step == Step::Pay) == (own.header.mode == Mode::LineByLine);
        refuse_if(lines.len() != own.chunk(number).len() || !fits_mode, "payout_chunk_malformed")?;
        refuse_if(lines != own.chunk(number), "payout_lines_not_signed")?;
        let (is_staged, is_expired) = (own.staged.contains_key(&number), own.header.until.get() <= self.now);
        refuse_if(own.done.contains(&number) || is_staged && chunk.step != Step::Settle, "payout_chunk_repeated")?;
        if is_staged && (own.status != Status::Open || is_expired) {
            self.payout_mut(id).staged.remove(&number);
            return if own.status == Status::Committed { self.settle_chunk(id, &own, number) } else { Ok(()) };
        }
        refuse_if(own.status == Status::Cancelled, "payout_cancelled")?;
        refuse_if(is_expired, "payout_expired")?;
        refuse_if(chunk.step == Step::Settle, "payout_not_committed")?;
        self.accept_chunk(id, &own, number)
    }

    pub(super) fn payout(&mut self, instruction: &Instruction, place: Place<'_>) -> Verdict {
        match instruction {
            Instruction::Open(header) => self.open_payout(header, place.id),
            Instruction::Chunk(chunk) => self.run_chunk(chunk, place),
            Instruction::Line(_) => {
                let follows = matches!(&place.all[0], Any::Payout(first) if matches!(**first, Instruction::Chunk(_)));
                refuse_if(!follows, "payout_chunk_malformed")
            }
            Instruction::Cancel(id) => {
                let own = self.payout_mut(*id);
                let (before, header) = (std::mem::replace(&mut own.status, Status::Cancelled), own.header.clone());
                refuse_if(before == Status::Cancelled, "payout_cancelled")?;
                refuse_if(before != Status::Open, "payout_final")?;
                for (asset, total) in header.totals.iter().filter(|_| header.mode == Mode::AllOrNothing) {
                    self.release(id.payer, *asset, total.get());
                }
                Ok(())
            }
            Instruction::Prepare { .. }
            | Instruction::Store(_)
            | Instruction::Release { .. }
            | Instruction::StoreDebits { .. }
            | Instruction::Debit(_)
            | Instruction::IdentifiedChunk { .. }
            | Instruction::IdentifiedStore { .. } => unreachable!("the model is of protocol 3"),
        }
    }
}

pub(super) fn chunk_roots(salt: &[u8; 16], lines: &[Line]) -> Vec<Digest> {
    (0..)
        .zip(lines.chunks(CHUNK_LINES))
        .map(|(number, lines)| receipts_root(&leaves(salt, number, lines.iter())))
        .collect()
}

pub(super) fn any_header(dice: &Dice, now: u64) -> Header {
    let (payer, salt) = (dice.account(), u128::from(dice.below(u64::MAX)).to_le_bytes());
    let count = dice.mostly(1 + dice.below(4) as u32, 30, 63 + dice.below(3) as u32);
    let lines = lines_of(payer, salt, count);
    let roots = chunk_roots(&salt, &lines);
    let total = |(asset, sum)| (asset, Amount::new(dice.mostly(sum, 6, sum + dice.below(3) - 1)));
    Header {
        payer,
        run: text("run"),
        root: ReceiptPath::new(&roots, 0).unwrap().root(roots[0]).unwrap(),
        salt,
        count: dice.mostly(count, 1, 0),
        totals: list(sums(&lines).into_iter().map(total)),
        from: dice.mostly(Timestamp::new(now), 10, dice.later()),
        until: dice.later(),
        mode: dice.pick(&[Mode::LineByLine, Mode::AllOrNothing, Mode::AllOrNothing]),
    }
}

pub(super) fn any(dice: &Dice, model: &Model) -> Vec<Any> {
    let is_any = dice.chance(10);
    // After the hour of its end the ledger may delete a payout's entries, and the refusal then depends on that.
    let kept = model.payouts.iter().filter(|(_, own)| model.now / HOUR <= own.header.until.get() / HOUR);
    let is_running = |own: &Payout| {
        own.status == Status::Committed || own.status == Status::Open && model.now <= own.header.until.get() + 1
    };
    let Some((&opened, own)) =
        dice.among(kept.filter(|(_, own)| is_any || is_running(own))).filter(|_| dice.chance(85))
    else {
        return vec![Instruction::Open(any_header(dice, model.now)).into()];
    };
    let unknown = PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 0 };
    let payout = PayoutId { payer: own.header.payer, opened: dice.mostly(opened, 3, unknown) };
    if dice.chance(12) {
        return vec![Instruction::Cancel(payout).into()];
    }
    let number = dice.below(own.chunks() as u64) as usize;
    let step = match own.header.mode {
        Mode::LineByLine | Mode::Collect => Step::Pay,
        Mode::AllOrNothing if own.staged.contains_key(&number) => Step::Settle,
        Mode::AllOrNothing => Step::Stage,
    };
    let step = dice.mostly(step, 10, dice.pick(&[Step::Pay, Step::Stage, Step::Settle]));
    let path = ReceiptPath::new(&chunk_roots(&own.header.salt, &own.lines), number as u32).unwrap();
    let mut lines = own.chunk(number).to_vec();
    match dice.below(40) {
        0 => _ = lines.pop(),
        1 => lines[0].amount = dice.amount(),
        2 => return vec![Instruction::Line(lines.remove(0)).into()],
        _ => {}
    }
    let chunk = Instruction::Chunk(Chunk { payout, path, step });
    [chunk].into_iter().chain(lines.into_iter().map(Instruction::Line)).map(Any::from).collect()
}

//! Generators of stored files and of standing orders with explicit dates. The lines of a file and their identities
//! follow from its salt.

use super::super::payout::{any_header, chunk_roots, lines_of};
use super::scenes::{Cue, cast, interference, send};
use super::*;
use payout::{Chunk, FileChunk, Header, Instruction, PayoutId};
use syndic_types::hash::Digest;
use syndic_types::identity::Identity;
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};

/// The file that was prepared last.
fn newest(ledger: &Ledger) -> Option<(PayoutId, Header)> {
    let files = select!(ledger, Payout, (payout::Key::File(id), payout::State::File(file)) => (id, file));
    files.into_iter().max_by_key(|(_, file)| file.prepared).map(|(id, file)| (id, file.header.clone()))
}

/// Half of the files have identities, and share them with each other.
fn identities(header: &Header, chunk: usize, lines: usize) -> Vec<Identity> {
    let places = (0..lines as u8).filter(|_| header.salt[0] % 2 == 1);
    places.map(|place| Identity::new([place; 12], [chunk as u8; 8], 1)).collect()
}

/// The lines of a file. Its direct debits are its payments in the other direction, all from one debtor.
fn lines_in(header: &Header) -> Vec<payout::Line> {
    let mut lines = lines_of(header.payer, header.salt, header.count);
    if header.mode == payout::Mode::Collect {
        let debtor = if header.payer == account(0) { account(1) } else { account(0) };
        lines.iter_mut().for_each(|line| (line.payer, line.payee) = (debtor, header.payer));
    }
    lines
}

fn mandates(header: &Header, lines: usize) -> Vec<payout::MandateReference> {
    vec![text("file"); if header.mode == payout::Mode::Collect { lines } else { 0 }]
}

fn chunk_leaves(header: &Header) -> Vec<Digest> {
    let lines = lines_in(header);
    let roots = chunk_roots(&header.salt, &lines).into_iter().zip(lines.chunks(payout::CHUNK_LINES));
    roots
        .map(|(root, lines)| (payout::debits_root(root, &mandates(header, lines.len())), lines))
        .enumerate()
        .map(|(chunk, (root, lines))| payout::chunk_leaf(root, &identities(header, chunk, lines.len())))
        .collect()
}

fn chunks(id: PayoutId, header: &Header) -> Vec<(FileChunk, Vec<Identity>)> {
    let lines = lines_in(header);
    let parts = ReceiptPath::all(&chunk_leaves(header)).into_iter().zip(lines.chunks(payout::CHUNK_LINES));
    let chunk = |(number, (path, lines)): (usize, (ReceiptPath, &[payout::Line]))| {
        (FileChunk { payout: id, path, lines: list(lines.iter().cloned()) }, identities(header, number, lines.len()))
    };
    parts.enumerate().map(chunk).collect()
}

pub(super) fn store(_: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some((id, header)) = newest(ledger) else { return vec![] };
    let instruction = |(chunk, identities): (FileChunk, Vec<Identity>)| match mandates(&header, chunk.lines.len()) {
        none if none.is_empty() => Instruction::storing(chunk, list(identities)),
        all => Instruction::StoreDebits { chunk, mandates: list(all), identities: list(identities) },
    };
    chunks(id, &header).into_iter().map(instruction).map(Any::from).collect()
}

pub(super) fn release(_: &Dice, ledger: &Ledger) -> Vec<Any> {
    newest(ledger).into_iter().map(|(id, header)| Any::from(Instruction::Release { payout: id, header })).collect()
}

pub(super) fn cancel(_: &Dice, ledger: &Ledger) -> Vec<Any> {
    newest(ledger).into_iter().map(|(id, _)| Any::from(Instruction::Cancel(id))).collect()
}

/// Pays or stages a chunk, whether or not it is due.
pub(super) fn run_chunk(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some((id, header)) = newest(ledger) else { return vec![] };
    let (FileChunk { path, lines, .. }, identities) = dice.pick(&chunks(id, &header));
    let step = if header.mode == payout::Mode::AllOrNothing { payout::Step::Stage } else { payout::Step::Pay };
    let first = Instruction::running(Chunk { payout: id, path, step }, list(identities));
    let instruction = |line| match mandates(&header, 1).pop() {
        Some(mandate) => Instruction::Debit(payout::Debit::new(id.payer, mandate, line)),
        None => Instruction::Line(line),
    };
    [first].into_iter().chain(lines.into_vec().into_iter().map(instruction)).map(Any::from).collect()
}

/// One key prepares a file. Something happens before or after its release, and its chunks are tried at every stage.
pub(super) fn stored_file(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    file_of(dice, ledger, any_header(dice, ledger.now))
}

/// The same for direct debits, under a mandate that allows only some of them.
pub(super) fn debit_file(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    use families::mandate::{Action, Instruction::Mandate, Limits, MandateId, Scheme, Terms};
    let header = Header { mode: payout::Mode::Collect, ..any_header(dice, ledger.now) };
    let Some(line) = lines_in(&header).pop() else { return vec![] };
    let terms = Terms {
        asset: line.asset,
        payees: list([]),
        purpose: text(""),
        scheme: dice.pick(&[Scheme::Core, Scheme::Business, Scheme::Once]),
        from: Timestamp::ZERO,
        until: Timestamp::MAX,
        utc_offset: 0,
        notice: 0,
        interval: 0,
        dormant_after: 1_000 * DAY,
        kyc_level: 0,
    };
    let id = MandateId { payer: line.payer, creditor: header.payer, reference: text("file") };
    let grant = send(Mandate(id, Action::Grant(terms, Limits { each: line.amount, periodic: list([]) })));
    [grant].into_iter().chain(file_of(dice, ledger, header)).collect()
}

fn file_of(dice: &Dice, ledger: &Ledger, mut header: Header) -> Vec<Cue> {
    header.root = receipts_root(&chunk_leaves(&header));
    let (owner, until) = (Actor::Account(header.payer), header.until);
    let clerk = restricted_key::Key { owner, key: delegation::key_for(Permission::Transfer) };
    let by = dice.mostly(dice.among(ledger.members(owner)), 40, None).unwrap_or(clerk.key);
    let (event, undo) = interference(dice, ledger, owner, until, Cue::Generate(cancel));
    let mut cues = vec![
        send(delegation::grant(clerk, Permission::Transfer, &[], "", until)),
        Cue::Signed(vec![Instruction::Prepare { header, by }.into()], vec![by]),
        Cue::Generate(store),
        Cue::Generate(run_chunk),
        Cue::Generate(release),
        Cue::Generate(run_chunk),
        Cue::Nodes,
        undo,
        Cue::Generate(release),
        Cue::Generate(run_chunk),
    ];
    cues.insert(dice.pick(&[4, 5, 6]), event);
    cues
}

/// The terms of a standing order of 3 minor units on some dates.
pub(super) fn dated_terms(payee: AccountId, asset: AssetCode, dates: &[Timestamp]) -> standing_order::Terms {
    standing_order::Terms {
        payee,
        asset,
        amount: Amount::new(3),
        first: dates[0],
        period: Period::Day,
        utc_offset: 0,
        count: Some(dates.len() as u32),
        remittance: text(""),
    }
}

/// The dates of a standing order are tried early, twice, and after its cancellation or suspension.
pub(super) fn dated_order(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    use Period::{Fortnight, HalfYear, Quarter, Year};
    use standing_order::Action::{Cancel, Resume, Run};
    let ([payer, payee, _], now) = (cast(dice).map(account), ledger.now);
    let dates = [0, 2_000, dice.pick(&[9_000, DAY, 90 * DAY])].map(|wait| dice.deadline(now + wait));
    // The periodic orders of the model have the other periods.
    let period = dice.pick(&[Fortnight, Quarter, HalfYear, Year]);
    let terms = standing_order::Terms { period, ..dated_terms(payee, dice.asset(), &dates) };
    let order = standing_order::StandingOrderId { payer, reference: dice.reference() };
    let cue = |action: standing_order::Action| send(standing_order::Instruction { order: order.clone(), action });
    let run = |number: u32| cue(Run(number, terms.clone()));
    let ending = dice.mostly(cue(Cancel), 50, send(authority::Instruction::Suspend { account: payer }));
    let (event, undo) = interference(dice, ledger, Actor::Account(payer), dates[1], ending);
    let create =
        payment_order::Instruction::CreateDated { order: order.clone(), terms: terms.clone(), dates: list(dates) };
    vec![send(create), run(1), run(1), run(2), event, Cue::Until(now + 2_000), run(2), undo, cue(Resume)]
}

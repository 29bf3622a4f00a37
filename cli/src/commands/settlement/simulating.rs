//! `syndic settlement simulate`: the ledger's netting, on a file.

use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::Args;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use syndic_back_office::failure::Failure;
use syndic_back_office::obligations;
use syndic_back_office::tables::text::{table, text};
use syndic_back_office::terms::fault;
use syndic_ledger::netting::{self, Participant};
use syndic_types::asset::DECIMALS_MAX;

/// Beyond so many participants, what each lacks on its own is not computed, since that nets once for each.
const DETAILED_MAX: usize = 64;
/// The most row numbers in the text.
const LISTED_MAX: usize = 40;

#[derive(Debug, Args)]
pub(crate) struct Simulate {
    /// CSV or xlsx file with the columns debtor, creditor and amount, as for `owe-file`, and optionally priority.
    /// Each debtor's queue is in file order
    file: PathBuf,
    /// What each participant can pay, such as A=3,B=4.50 [default: 0]
    #[arg(long, value_name = "NAME=AMOUNT", value_delimiter = ',', value_parser = named_amount, allow_hyphen_values = true)]
    liquidity: Vec<(String, Decimal)>,
    /// The most that a debtor pays a creditor, net, such as A:B=10
    #[arg(long, value_name = "DEBTOR:CREDITOR=AMOUNT", value_delimiter = ',', value_parser = named_amount)]
    limit: Vec<(String, Decimal)>,
}

/// An amount of no currency: its digits, and how many of them are decimals.
#[derive(Debug, Clone, Copy)]
struct Decimal(u64, u8);

impl Decimal {
    fn read(text: &str) -> Option<Self> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        let fraction = fraction.trim_end_matches('0');
        let decimals = u8::try_from(fraction.len()).ok().filter(|count| *count <= DECIMALS_MAX && !whole.is_empty())?;
        Some(Self(format!("{whole}{fraction}").parse().ok()?, decimals))
    }

    /// The amount in minor units with at least as many decimals as its own.
    fn units(self, decimals: u8) -> Result<u64, Failure> {
        self.0.checked_mul(10u64.pow(decimals.saturating_sub(self.1).into())).ok_or_else(|| {
            let amount = decimal_text(self.0.into(), self.1);
            Failure::usage(format!("{amount} is too large beside amounts with {decimals} decimals: round those"))
        })
    }
}

/// A sum may not fit an `Amount`.
fn decimal_text(units: u128, decimals: u8) -> String {
    let (one, width) = (10u128.pow(decimals.into()), usize::from(decimals));
    if decimals == 0 { units.to_string() } else { format!("{}.{:0width$}", units / one, units % one) }
}

fn named_amount(given: &str) -> Result<(String, Decimal), &'static str> {
    let parts =
        given.rsplit_once('=').and_then(|(name, amount)| Some((name.trim().to_owned(), Decimal::read(amount.trim())?)));
    parts
        .filter(|(name, _)| !name.is_empty())
        .ok_or("expected a name, `=` and an amount that is not negative, such as A=3 or A=4.50")
}

fn rows_text(rows: &[usize]) -> String {
    let listed: Vec<_> = rows.iter().take(LISTED_MAX).map(ToString::to_string).collect();
    match rows.len() {
        0 => "none".to_owned(),
        count if count > LISTED_MAX => format!("{}, and {} more", listed.join(", "), count - LISTED_MAX),
        _ => listed.join(", "),
    }
}

pub(super) fn run(global: &GlobalArguments, command: &Simulate) -> Result<(), Failure> {
    let rows = obligations::read(&command.file, None).map_err(|reason| fault(&command.file, reason))?;
    let given = command.liquidity.iter().chain(&command.limit).map(|(_, amount)| amount.1);
    let decimals = match rows.iter().map(|row| row.decimals).chain(given).max().unwrap_or(0) {
        // Money is written as 4.50.
        1 => 2,
        most => most,
    };
    let in_file: BTreeSet<&str> = rows.iter().flat_map(|row| [row.debtor.as_str(), &row.creditor]).collect();
    let mut spellings = BTreeMap::new();
    for name in &in_file {
        let letters: String =
            name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_uppercase).collect();
        if let Some(other) = spellings.insert(letters, name) {
            output::note(format_args!("warning: {other:?} and {name:?} count as different participants"));
        }
    }
    let mut liquidity = BTreeMap::new();
    for (name, amount) in &command.liquidity {
        if liquidity.insert(name.as_str(), amount.units(decimals)?).is_some() {
            return Err(Failure::usage(format!("--liquidity names {name} twice")));
        }
        if !in_file.contains(name.as_str()) {
            output::note(format_args!("warning: --liquidity names {name}, which is in no row of the file"));
        }
    }
    let names: Vec<&str> =
        in_file.iter().chain(liquidity.keys()).copied().collect::<BTreeSet<_>>().into_iter().collect();
    let place = |name: &str| names.binary_search(&name).ok();
    let participant =
        |name| Participant { liquidity: liquidity.get(name).copied().unwrap_or(0).into(), ..Participant::default() };
    let mut all: Vec<Participant> = names.iter().map(participant).collect();
    for (pair, amount) in &command.limit {
        let pair_of = pair.split_once(':').and_then(|(debtor, creditor)| Some((place(debtor)?, place(creditor)?)));
        let (debtor, creditor) = pair_of.ok_or_else(|| {
            Failure::usage(format!("--limit {pair}: expected two participants of the file, such as A:B=10"))
        })?;
        let amount = amount.units(decimals)?;
        all.get_mut(debtor).map(|own| own.limits.insert(creditor, amount));
    }
    let mut order: Vec<_> = (1..).zip(&rows).collect();
    order.sort_by_key(|(_, row)| row.priority);
    let mut numbers: Vec<Vec<usize>> = vec![Vec::new(); names.len()];
    for (number, row) in order {
        let Some((debtor, creditor)) = place(&row.debtor).zip(place(&row.creditor)) else { continue };
        let amount = Decimal(row.amount.get(), row.decimals).units(decimals)?;
        all.get_mut(debtor).into_iter().for_each(|own| own.queue.push((creditor, amount)));
        numbers.get_mut(debtor).into_iter().for_each(|own| own.push(number));
    }
    let counts = netting::settle(&all);
    let (mut settled, mut queued): (Vec<usize>, Vec<usize>) = Default::default();
    for (front, back) in numbers.iter().zip(&counts).map(|(own, count)| own.split_at(*count)) {
        settled.extend(front);
        queued.extend(back);
    }
    settled.sort_unstable();
    queued.sort_unstable();
    let (mut lines, mut positions) =
        (table(["participant", "liquidity", "pays", "receives", "balance after", "lacks alone"]), Vec::new());
    for (place, (name, (paid, received))) in names.iter().zip(netting::totals(&all, &counts)).enumerate() {
        let before = u128::from(liquidity.get(name).copied().unwrap_or(0));
        let lacks = (names.len() <= DETAILED_MAX).then(|| decimal_text(netting::lacking(&mut all, place), decimals));
        let [before, paid, received, after] =
            [before, paid, received, before + received - paid].map(|units| decimal_text(units, decimals));
        positions.push(json!({"name": name, "liquidity": before, "paid": paid, "received": received, "balance": after, "lacks_alone": lacks}));
        lines.add_row([(*name).to_owned(), before, paid, received, after, lacks.unwrap_or_default()]);
    }
    global.answer(&json!({"settled": settled, "queued": queued, "participants": positions}), || {
        let head = format!(
            "{} of {} obligations settle\nsettled rows: {}\nqueued rows:  {}",
            settled.len(),
            rows.len(),
            rows_text(&settled),
            rows_text(&queued)
        );
        format!("{head}\n\n{}", text(&lines))
    });
    Ok(())
}

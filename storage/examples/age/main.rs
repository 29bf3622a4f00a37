//! What a payment, a lookup, a backup and pruning cost as the stores age: see `scripts/soak-age`.
//!
//! The stores get 2,000 keyed payments a second among 50 million accounts, with both numbers and all capacities divided by one
//! factor. A flush costs several fsyncs however small it is, so write buffers and files have a smaller divisor.
#![allow(clippy::unwrap_used, reason = "a store that fails ends the measurement")]

#[allow(dead_code, clippy::indexing_slicing, reason = "it is written for the tests of the stores")]
#[path = "../../tests/durable/fixture.rs"]
mod fixture;
mod measure;
mod meters;
mod node;

use measure::{Figures, ROWS};
use node::{Node, Size};

/// Ages a node, and measures it on each of some days.
fn run(size: Size, ages: &[u64]) -> Vec<Figures> {
    syndic_storage::divide_size_limits(size.divisor, size.buffer_divisor);
    let directory = tempfile::tempdir().unwrap();
    let mut node = Node::open(directory.path(), size);
    let mut all = Vec::new();
    for age in ages {
        let (reopened, figures) = measure::at_age(node, *age);
        eprintln!("day {age}: {figures:.1?}");
        all.push(figures);
        node = reopened;
    }
    all
}

fn table(ages: &[u64], figures: &[Figures]) -> String {
    let days: String = ages.iter().map(|age| format!(" Day {age} |")).collect();
    let mut text = format!("| |{days} Ratio |\n|{}\n", " --- |".repeat(ages.len() + 2));
    for (name, of) in ROWS {
        let values: Vec<f64> = figures.iter().map(of).collect();
        let digits = |value: f64| usize::from(value < 100.0) + usize::from(value < 10.0);
        let cells: String = values.iter().map(|value| format!(" {value:.*} |", digits(*value))).collect();
        text += &format!("| {name} |{cells} {:.1} |\n", values.last().unwrap() / values.first().unwrap());
    }
    text
}

fn main() -> std::process::ExitCode {
    let is_dated = std::env::args().nth(1).is_some_and(|first| first == "--dated");
    let numbers: Result<Vec<u64>, _> =
        std::env::args().skip(1 + usize::from(is_dated)).map(|text| text.parse()).collect();
    let Ok(&[divisor @ 1..=1_000_000, buffer_divisor @ 1..=1024, ref ages @ ..]) = numbers.as_deref() else {
        eprintln!("usage: age [--dated] DIVISOR BUFFER_DIVISOR DAY...");
        return 2.into();
    };
    if ages.first().is_none_or(|first| *first < measure::AGE_MIN) || !ages.is_sorted_by(|one, next| one * 2 <= *next) {
        eprintln!("error: the first day must be at least {}, and each at least twice the one before", measure::AGE_MIN);
        return 2.into();
    }
    print!("{}", table(ages, &run(Size { divisor, buffer_divisor, is_dated }, ages)));
    std::process::ExitCode::SUCCESS
}

/// Only counts, because times depend on the machine.
#[test]
fn with_thirty_times_the_history_the_counts_stay_flat() {
    let ages = [10, 300];
    let figures = run(Size { divisor: 1_000_000, buffer_divisor: 256, is_dated: false }, &ages);
    let (old, table) = (figures.last().unwrap(), table(&ages, &figures));
    // The young store is too small for steady figures. It writes about 3,000 bytes for each payment.
    assert!(old.written_bytes <= 2.5 * 3_000.0, "{table}");
    // Merged files have at least 64 MiB, before the division.
    assert!(old.files.iter().sum::<f64>() <= 100.0 + old.stored_bytes / f64::from((64 << 20) / 256), "{table}");
    assert!(old.transaction_reads.max(old.history_reads) <= 12.0, "{table}");
    assert!(old.pruning_bytes <= 10_000.0, "{table}");
}

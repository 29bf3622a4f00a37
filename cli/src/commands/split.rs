//! `syndic split`: pay several accounts at once.

use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act};
use clap::Args;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_types::codec::List;
use syndic_types::instruction::{Instruction, Share, SplitPart};
use syndic_types::numbers::Amount;

/// Pay several accounts in one transaction
#[derive(Debug, Args)]
pub(crate) struct Split {
    /// Total amount
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Asset code
    asset: String,
    /// Payer's account
    #[arg(long, value_name = "ACCOUNT")]
    from: String,
    /// A payee and its share: ACCOUNT=12.50, ACCOUNT=2.5% or ACCOUNT=rest; repeat for each payee
    #[arg(long = "part", value_name = "ACCOUNT=SHARE", required = true)]
    parts: Vec<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, split: &Split) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let parts = split.parts.iter().map(|text| part(text, split, &book)).collect::<Result<Vec<_>, Failure>>()?;
    let instruction = Instruction::Split {
        from: parse("--from", &split.from)?,
        asset: parse("asset", &split.asset)?,
        amount: book.amount(&split.amount, &split.asset)?,
        parts: List::try_from(parts).map_err(|reason| Failure::usage(format!("--part: {reason}")))?,
    };
    act(global, &client, &split.signing, &book, vec![instruction]).await
}

fn part(text: &str, split: &Split, book: &AssetBook) -> Result<SplitPart, Failure> {
    let (to, share) = text.split_once('=').ok_or_else(|| {
        Failure::usage(format!("--part {text:?}: expected ACCOUNT=12.50, ACCOUNT=2.5% or ACCOUNT=rest"))
    })?;
    let share = match share.strip_suffix('%') {
        Some(percent) => Share::BasisPoints(basis_points(percent)?),
        None if share == "rest" => Share::Rest,
        None => Share::Exact(book.amount(share, &split.asset)?),
    };
    Ok(SplitPart { to: parse("--part", to)?, share })
}

fn basis_points(percent: &str) -> Result<u16, Failure> {
    let fault = |reason: &dyn std::fmt::Display| Failure::usage(format!("--part {percent}%: {reason}"));
    let points = Amount::from_decimal(percent, 2, '.').map_err(|reason| fault(&reason))?;
    u16::try_from(points.get()).ok().filter(|points| *points <= 10_000).ok_or_else(|| fault(&"more than 100 %"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentage_has_at_most_two_decimals_and_at_most_a_hundred() {
        for (text, expected) in [
            ("2.5", Some(250)),
            ("100", Some(10_000)),
            ("0.01", Some(1)),
            ("100.01", None),
            ("0.005", None),
            ("-1", None),
            ("", None),
        ] {
            assert_eq!(basis_points(text).ok(), expected, "{text}");
        }
    }
}

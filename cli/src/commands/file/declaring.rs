//! Proposing what a source pays, and adding that to its layout once a person has said so.

use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::{Args, ValueEnum};
use std::io::IsTerminal;
use syndic_back_office::failure::Failure;
use syndic_back_office::pay_file::input::{FileArguments, Pays, Reading};
use syndic_back_office::pay_file::layout::DOUBTING_VERSION;

/// The name of a source of periods that is given none.
const SOURCE_DEFAULT: &str = "wages";

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Kind {
    /// A supplier's invoice number is paid once
    Invoices,
    /// An employee or a contract is paid once for each period
    Periods,
    /// The source's own ids are unique within a run
    Ids,
}

impl Kind {
    const fn pays(self) -> Pays {
        match self {
            Self::Invoices => Pays::Invoices,
            Self::Periods => Pays::Periods,
            Self::Ids => Pays::Ids,
        }
    }
}

#[derive(Debug, Args)]
pub(crate) struct DeclarationArguments {
    /// Declare what the source pays, so that the ledger pays each invoice or period once, whatever the ids and the run are
    #[arg(long, value_name = "KIND")]
    pays: Option<Kind>,
    /// With `--pays periods`: the name of the source. Give each kind of recurring payment its own, and never change it
    #[arg(long, value_name = "NAME", requires = "pays", default_value = SOURCE_DEFAULT)]
    source: String,
}

fn is_at_terminal() -> bool {
    std::io::stdin().is_terminal() && std::io::stderr().is_terminal()
}

fn answer_to(question: &str) -> String {
    output::note(question);
    let mut line = String::new();
    std::io::stdin().read_line(&mut line).map(|_| line.trim().to_owned()).unwrap_or_default()
}

fn note_likeliest(reading: &Reading<'_>) -> Result<(), String> {
    if let Some(likeliest) = reading.proposed_declaration(None, SOURCE_DEFAULT)? {
        output::note(format_args!("note:  the source seems to pay {}", likeliest.description()));
    }
    Ok(())
}

fn add(reading: &mut Reading<'_>, kind: Kind, source: &str) -> Result<bool, String> {
    let Some(declaration) = reading.proposed_declaration(Some(kind.pays()), source)? else { return Ok(false) };
    (reading.layout.pays, reading.layout.version) = (Some(declaration), Some(DOUBTING_VERSION));
    Ok(true)
}

/// Adds the declaration that a person at a terminal chooses, and says whether it did.
pub(crate) fn ask(reading: &mut Reading<'_>) -> Result<bool, String> {
    if !is_at_terminal() {
        return Ok(false);
    }
    note_likeliest(reading)?;
    let word =
        answer_to("What does this source pay? Type `invoices`, `periods` or `ids`, or nothing to leave it undeclared:");
    let Ok(kind) = Kind::from_str(&word, true) else { return Ok(false) };
    let name = matches!(kind, Kind::Periods).then(|| {
        answer_to("Name the source, such as `rent` or `bonus`. Each kind of payment needs its own name [wages]:")
    });
    let is_added = add(reading, kind, name.as_deref().filter(|name| !name.is_empty()).unwrap_or(SOURCE_DEFAULT))?;
    reading
        .layout
        .pays
        .iter()
        .for_each(|own| output::note(format_args!("note:  the source pays {}", own.description())));
    Ok(is_added)
}

impl DeclarationArguments {
    /// Adds the declaration that the options or a person choose, and says whether it did. Otherwise it only proposes one.
    pub(super) fn declare(
        &self,
        global: &GlobalArguments,
        arguments: &FileArguments,
        reading: &mut Reading<'_>,
        saves: bool,
    ) -> Result<bool, Failure> {
        if matches!(self.pays, Some(Kind::Periods)) && self.source == SOURCE_DEFAULT && !global.json {
            output::note(
                "note:  all layouts of the source \"wages\" pay an employee once for each period; for expenses, bonuses, fees or rent, \
                 add --source with another name",
            );
        }
        let declared = match self.pays {
            Some(kind) => add(reading, kind, &self.source),
            None if reading.layout.pays.is_some() || global.json => Ok(false),
            None if saves && is_at_terminal() => ask(reading),
            None => note_likeliest(reading).map(|()| {
                output::note("note:  to have the ledger pay each invoice or period once, add --pays and --save-layout");
                false
            }),
        };
        declared.map_err(|error| arguments.fault(error))
    }
}

//! Proposing what a source pays, and adding that to its layout once a person has said so.

use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::{Args, ValueEnum};
use std::io::IsTerminal;
use syndic_back_office::failure::Failure;
use syndic_back_office::pay_file::input::{FileArguments, Pays, Reading};
use syndic_back_office::pay_file::layout::DECLARED_VERSION;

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

/// The kind that a person at a terminal names, if any.
fn ask() -> Option<Kind> {
    output::note("What does this source pay? Type `invoices`, `periods` or `ids`, or nothing to leave it undeclared:");
    let mut word = String::new();
    std::io::stdin().read_line(&mut word).ok()?;
    Kind::from_str(word.trim(), true).ok()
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
        let propose = |kind: Option<Kind>| {
            reading.proposed_declaration(kind.map(Kind::pays), &self.source).map_err(|error| arguments.fault(error))
        };
        let mut kind = self.pays;
        if kind.is_none() && reading.layout.pays.is_none() && !global.json {
            if let Some(likeliest) = propose(None)? {
                output::note(format_args!("note:  the source seems to pay {}", likeliest.description()));
            }
            if saves && std::io::stdin().is_terminal() && std::io::stderr().is_terminal() {
                kind = ask();
            } else {
                output::note("note:  to have the ledger pay each invoice or period once, add --pays and --save-layout");
            }
        }
        let Some(declaration) = kind.map(|kind| propose(Some(kind))).transpose()?.flatten() else { return Ok(false) };
        (reading.layout.pays, reading.layout.version) = (Some(declaration), Some(DECLARED_VERSION));
        Ok(true)
    }
}

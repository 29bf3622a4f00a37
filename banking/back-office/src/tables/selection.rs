//! `--columns`: a fixed set of columns for a program that reads an export. Without it, a later release may append columns.

use crate::failure::Failure;

/// The columns of an export.
#[derive(Debug, Default)]
pub struct ColumnArguments {
    /// Write only these columns of the output table, in this order. Without it, later releases may append columns.
    pub columns: Vec<String>,
}

/// Some of a table's columns, in the order in which they are written.
#[derive(Debug)]
pub struct Selection {
    headings: Vec<&'static str>,
    /// The place of each among all columns; none if all are written.
    places: Option<Vec<usize>>,
}

impl ColumnArguments {
    /// Chooses among all columns of a table.
    pub fn select(&self, all: &[&'static str]) -> Result<Selection, Failure> {
        if self.columns.is_empty() {
            return Ok(Selection::all(all));
        }
        let mut headings = Vec::new();
        let mut places = Vec::new();
        for name in self.columns.iter().map(|name| name.trim()) {
            let Some((place, heading)) = all.iter().enumerate().find(|(_, heading)| heading.eq_ignore_ascii_case(name))
            else {
                let failure = Failure::usage(format!("--columns: there is no column {name:?}"));
                return Err(failure.hint(format!("choose from {}", all.join(","))));
            };
            if places.contains(&place) {
                return Err(Failure::usage(format!("--columns: {name:?} is named twice")));
            }
            headings.push(*heading);
            places.push(place);
        }
        Ok(Selection { headings, places: Some(places) })
    }

    /// Refuses the option for an output that is no table. `needed` names the options that give one.
    pub fn check_applies(&self, is_table: bool, needed: &str) -> Result<(), Failure> {
        if is_table || self.columns.is_empty() {
            Ok(())
        } else {
            Err(Failure::usage(format!("--columns needs {needed}")))
        }
    }
}

impl Selection {
    pub fn all(headings: &[&'static str]) -> Self {
        Self { headings: headings.to_vec(), places: None }
    }

    pub fn headings(&self) -> &[&'static str] {
        &self.headings
    }

    /// The chosen ones among all cells of a row.
    pub fn pick<T: Clone>(&self, cells: impl IntoIterator<Item = T>) -> Vec<T> {
        let all = Vec::from_iter(cells);
        match &self.places {
            Some(places) => places.iter().filter_map(|place| all.get(*place).cloned()).collect(),
            None => all,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn select(names: &[&str]) -> Result<Selection, Failure> {
        ColumnArguments { columns: names.iter().map(ToString::to_string).collect() }.select(&["date", "debit", "asset"])
    }

    #[test]
    fn the_chosen_columns_are_written_in_the_chosen_order() {
        let chosen = select(&["Asset", " date"]).unwrap();
        assert_eq!((chosen.headings(), chosen.pick([1, 2, 3])), (&["asset", "date"][..], vec![3, 1]));
        assert_eq!(select(&[]).unwrap().pick([1, 2, 3]), [1, 2, 3]);
    }

    #[test]
    fn an_unknown_or_repeated_column_is_refused() {
        assert_eq!(select(&["date", "sum"]).unwrap_err().hint.unwrap(), "choose from date,debit,asset");
        assert!(select(&["date", "DATE"]).unwrap_err().error.contains("twice"));
    }
}

//! The currency and the unit that a table states above its amounts. An order that contradicts them is not paid.

use super::layout::Layout;
use crate::fault::Fault;
use crate::tables::denomination::{Denomination, Unit, unit_text};
use crate::tables::excerpt;
use crate::tables::headings::Headed;

/// What the heading of the amounts and the titles state, each with its place and text for a message.
pub fn stated_for(headed: &Headed<'_>, heading: &str) -> Result<Vec<(String, Denomination)>, String> {
    let mut all = vec![(
        format!("the heading {:?} on line {}", excerpt(heading), headed.headings.line),
        Denomination::of(heading),
    )];
    for row in headed.title_rows()? {
        let text = excerpt(row.cells.join(" ").trim());
        // A report's filter, not the code of the lek.
        if text.ends_with(" All") {
            continue;
        }
        all.push((format!("the title {text:?} on line {}", row.line), Denomination::of_title(&row)));
    }
    all.retain(|(_, found)| *found != Denomination::default());
    Ok(all)
}

/// The statements of one table.
pub struct Stated {
    above: Vec<(String, Denomination)>,
    /// The unit of the amounts, as a power of ten.
    pub power: i8,
}

impl Stated {
    /// Refuses a table whose heading or title contradicts the layout.
    pub fn of(headed: &Headed<'_>, layout: &Layout) -> Result<Self, Fault> {
        let (above, power) = (stated_for(headed, &layout.amount.column)?, layout.amount.power());
        for (place, found) in &above {
            if let Some(asset) = layout.amount.asset.as_deref().filter(|asset| found.contradicts(asset)) {
                let reason = format!(
                    "{place} states another currency than {asset}, in which the file would be paid: correct the file, \
                     --asset or the layout's asset"
                );
                return Err(Fault::of_file("currency", reason));
            }
            match found.unit {
                Some(Unit::Power(stated)) if power != Some(stated) => {
                    let unit = unit_text(stated);
                    let reason = format!(
                        "{place} states amounts in units of {unit}, but the layout has units of {}: if the file is \
                         right, set unit = {unit:?} under [amount] in the layout",
                        unit_text(power.unwrap_or(0))
                    );
                    return Err(Fault::of_file("unit", reason));
                }
                Some(Unit::Smallest) if power.is_none() => {
                    let reason = format!(
                        "{place} states amounts in the currency's smallest unit: give its size under [amount] in a \
                         layout, such as unit = \"0.01\""
                    );
                    return Err(Fault::of_file("unit", reason));
                }
                _ => {}
            }
        }
        Ok(Self { above, power: power.unwrap_or(0) })
    }

    /// Why a row in this asset contradicts the heading or a title.
    pub fn contradiction_above(&self, asset: &str) -> Option<String> {
        let (place, _) = self.above.iter().find(|(_, found)| !asset.is_empty() && found.contradicts(asset))?;
        Some(format!("the row is in {asset}, but {place} states another currency"))
    }
}

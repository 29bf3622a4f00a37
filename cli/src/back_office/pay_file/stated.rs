//! What a table states beyond the columns that make an order: the currency and the unit of its amounts, and the payment method.
//! An order that contradicts any of it is not paid.

use super::layout::Layout;
use crate::back_office::tables::denomination::{Denomination, Unit, unit_text};
use crate::back_office::tables::excerpt;
use crate::back_office::tables::headings::{Headed, is_among};
use crate::back_office::tables::rows::Row;

// Folded headings.
const CURRENCY: &str = "currency ccy cur curr asset currencycode paymentcurrency transfercurrency accountcurrency debitcurrency \
     creditcurrency payercurrency payeecurrency währung 币种 货币 币别 付款币种 收款币种";
const UNIT: &str = "unit amountunit 单位 金额单位";
const METHOD: &str = "paymentmethod paymethod method pmtmtd paymentmode modeofpayment zahlungsart zahlweg 付款方式 支付方式 发放方式 结算方式";

// Payment methods: whole words, or parts of a Chinese text.
const TRANSFERS: &str = "transfer trf tra ct sct sepa wire ach bacs chaps eft fps bank giro instant deposit neft rtgs tt electronic \
     überweisung virement 转账 汇款 电汇 代发 网银 银行";
const DEBITS: &str = "debit dd sdd lastschrift 代扣 扣款";
const OTHER_METHODS: &str = "cheque check chk chq cash draft card scheck bar 支票 现金 汇票 承兑";

/// What the heading of the amounts and the titles state, each with its place and text for a message.
pub(crate) fn stated_for(headed: &Headed<'_>, heading: &str) -> Result<Vec<(String, Denomination)>, String> {
    let mut all = vec![(
        format!("the heading {:?} on line {}", excerpt(heading), headed.headings.line),
        Denomination::of(heading),
    )];
    for row in headed.title_rows()? {
        let text = excerpt(row.cells.join(" ").trim());
        all.push((format!("the title {text:?} on line {}", row.line), Denomination::of_title(&row)));
    }
    all.retain(|(_, found)| *found != Denomination::default());
    Ok(all)
}

#[derive(Clone, Copy)]
enum Subject {
    Currency,
    Unit,
    Method,
}

/// The statements of one table.
pub(crate) struct Stated {
    above: Vec<(String, Denomination)>,
    /// The columns that are only checked.
    columns: Vec<(usize, Subject)>,
    /// The unit of the amounts, as a power of ten.
    pub(crate) power: i8,
    is_debit: bool,
}

fn mentions(cell: &str, words: &str) -> bool {
    let cell = cell.to_lowercase();
    let has_word = |word: &str| cell.split(|character: char| !character.is_alphanumeric()).any(|own| own == word);
    words.split_whitespace().any(|word| if word.is_ascii() { has_word(word) } else { cell.contains(word) })
}

impl Stated {
    /// Refuses a table whose heading or title contradicts the layout.
    pub(crate) fn of(headed: &Headed<'_>, layout: &Layout) -> Result<Self, String> {
        let (above, power) = (stated_for(headed, &layout.amount.column)?, layout.amount.power());
        for (place, found) in &above {
            if let Some(asset) = layout.amount.asset.as_deref().filter(|asset| found.contradicts(asset)) {
                return Err(format!(
                    "{place} states another currency than {asset}, in which the file would be paid: correct the file, \
                     --asset or the layout's asset"
                ));
            }
            match found.unit {
                Some(Unit::Power(stated)) if power != Some(stated) => {
                    let unit = unit_text(stated);
                    return Err(format!(
                        "{place} states amounts in units of {unit}, but the layout has units of {}: if the file is \
                         right, set unit = {unit:?} under [amount] in the layout",
                        unit_text(power.unwrap_or(0))
                    ));
                }
                Some(Unit::Smallest) if power.is_none() => {
                    return Err(format!(
                        "{place} states amounts in the currency's smallest unit: give its size under [amount] in a \
                         layout, such as unit = \"0.01\""
                    ));
                }
                _ => {}
            }
        }
        let subjects = [(CURRENCY, Subject::Currency), (UNIT, Subject::Unit), (METHOD, Subject::Method)];
        let open = headed.headings.cells.iter().enumerate().filter(|(_, heading)| layout.leaves_open(heading));
        let columns = open.filter_map(|(place, heading)| {
            subjects.iter().find(|(names, _)| is_among(heading, names)).map(|(_, subject)| (place, *subject))
        });
        Ok(Self { above, columns: columns.collect(), power: power.unwrap_or(0), is_debit: layout.mandate.is_some() })
    }

    /// Whether it checks a column.
    pub(crate) fn checks(&self, place: usize) -> bool {
        self.columns.iter().any(|(own, _)| *own == place)
    }

    /// Why a row in this asset contradicts the heading or a title.
    pub(crate) fn contradiction_above(&self, asset: &str) -> Option<String> {
        let (place, _) = self.above.iter().find(|(_, found)| !asset.is_empty() && found.contradicts(asset))?;
        Some(format!("the row is in {asset}, but {place} states another currency"))
    }

    /// The first cell of a row that contradicts its order, and why. `asset` is empty if it is not known.
    pub(crate) fn contradiction_in(&self, row: &Row, asset: &str) -> Option<(usize, String)> {
        self.columns.iter().find_map(|(place, subject)| {
            let cell = row.cell(*place);
            let reason = if cell.is_empty() { None } else { self.contradiction(*subject, cell, asset) }?;
            Some((*place, format!("{:?} {reason}", excerpt(cell))))
        })
    }

    fn contradiction(&self, subject: Subject, cell: &str, asset: &str) -> Option<String> {
        if matches!(subject, Subject::Method) {
            let (wanted, name) =
                if self.is_debit { (DEBITS, "a direct debit") } else { (TRANSFERS, "a credit transfer") };
            let is_other = mentions(cell, OTHER_METHODS) || !self.is_debit && mentions(cell, DEBITS);
            return (is_other || !mentions(cell, wanted)).then(|| {
                format!("is not recognised as {name}: remove the row or, if the column means something else, add it to `ignore` in the layout")
            });
        }
        if cell.eq_ignore_ascii_case(asset) {
            return None;
        }
        let found = Denomination::of(cell);
        if found.unit.is_some_and(|unit| unit != Unit::Power(self.power)) {
            return Some(format!("is another unit than the layout's, which is {}", unit_text(self.power)));
        }
        let is_unknown = matches!(subject, Subject::Currency) && found.currency.is_none();
        (!asset.is_empty() && (is_unknown || found.contradicts(asset)))
            .then(|| format!("is not {asset}, in which the row would be paid: correct the row, or name this column as asset_column in the layout"))
    }
}

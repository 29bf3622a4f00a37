//! A saved layout reads a file in the same way in every release.

use crate::input::{Input, Options};
use crate::layout::Layout;
use crate::tables::dictionary::*;
use crate::tables::source::Source;

fn layout_for(file: &str, given: Option<&str>) -> Layout {
    let given = given.map(|text| Layout::parse(text).unwrap());
    let input = Input::open(Source::of(file.into()).unwrap(), given, Options::default()).unwrap();
    input.reading().unwrap().layout
}

fn end_to_end_id(layout: Layout) -> Option<String> {
    layout.end_to_end_id.map(|id| id.column)
}

#[test]
fn only_a_layout_without_a_version_implies_an_end_to_end_id() {
    for (heading, is_implied) in [("Invoice", true), ("Reference", true), ("Id", false), ("Staff no", false)] {
        let file = format!("{heading},Payer,Payee,Amount,Currency\n7,AB69-5001,CD11-6001,1,EUR\n");
        let saved = format!(
            "payer.account_column = 'Payer'\npayee.account_column = 'Payee'\namount.column = 'Amount'\n\
             amount.asset = 'EUR'\norder.column = '{heading}'\n"
        );
        let implied = is_implied.then(|| heading.to_owned());
        assert_eq!(end_to_end_id(layout_for(&file, Some(&saved))), implied);
        assert_eq!(end_to_end_id(layout_for(&file, Some(&format!("version = 1\n{saved}")))), None);
        if heading != "Staff no" {
            let proposed = toml::to_string(&layout_for(&file, None)).unwrap();
            assert!(proposed.starts_with("version = 1\n"), "{proposed}");
            assert_eq!(end_to_end_id(layout_for(&file, Some(&proposed))), implied, "a proposal states what it implies");
        }
    }
}

#[test]
fn the_headings_on_which_saved_layouts_depend_never_change() {
    let lists = [INVOICE, END_TO_END, PAYEE_NAME, DEBTOR_NAME, CREDITOR_REFERENCE, EXECUTION, EXECUTION_TIME];
    assert_eq!(
        blake3::hash(lists.join("\n").as_bytes()).to_hex().as_str(),
        "32edf5796b17e008730dc9050d340cd164c21935b423d8ef602a1f3183947c7a",
        "these lists decide the order keys, ids and dates of saved layouts: put a further heading in a new list, which only \
         proposals or a new layout version use"
    );
}

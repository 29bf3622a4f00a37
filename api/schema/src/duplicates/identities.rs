//! How the identity of a payment follows from what it pays. Internal to Syndic's crates.
//!
//! Ledgers remember the results, so nothing here may ever change. `docs/reference/ledger/payment-identities.md` specifies it.

use super::spelling::{fold, is_digits, is_mangled};
use syndic_types::account::AccountId;
use syndic_types::codec::Encode;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::hash::{self, Context};
use syndic_types::identity::Identity;

/// The longest invoice, supplier or employee number, in bytes.
pub const NUMBER_BYTES_MAX: usize = 64;
/// In the first byte of `party`, it tells an invoice from a period.
const INVOICE_BIT: u8 = 0x80;

/// How `party` begins for a row that does not say what it pays.
const UNNAMED: [u8; 4] = [0xff; 4];

/// The supplier, customer or employee.
#[derive(Debug, Clone, Copy)]
pub enum Party<'a> {
    /// Its number in the payer's books, which survives a change of account.
    Number(&'a str),
    /// Its account.
    Account(AccountId),
}

/// Whose identities these are.
#[derive(Debug, Clone, Copy)]
pub struct Namespace<'a> {
    /// Payments and collections have separate identities.
    pub kind: OrderKind,
    /// Keeps the identity of a sealed payment from being guessed; empty for any other.
    pub secret: &'a str,
}

fn start<const N: usize>(input: impl Encode) -> [u8; N] {
    hash::hash_of(Context::Name, &input).as_bytes().first_chunk().copied().unwrap_or([0; N])
}

impl Party<'_> {
    fn name(self) -> (bool, String) {
        match self {
            Self::Number(number) => (true, canonical(number)),
            Self::Account(account) => (false, account.to_string()),
        }
    }
}

impl Namespace<'_> {
    /// The part of an invoice's identity that depends only on its number.
    pub fn subject(self, invoice: &str) -> [u8; 12] {
        start(("invoice", self.kind == OrderKind::Collection, self.secret, canonical_invoice(invoice).as_str()))
    }

    /// The identity of a part of an invoice.
    pub fn invoice(self, supplier: Party<'_>, invoice: &str, part: u16) -> Identity {
        self.of_subject(supplier, self.subject(invoice), part)
    }

    /// The same for an invoice of which only the [`Self::subject`] is known.
    pub fn of_subject(self, supplier: Party<'_>, subject: [u8; 12], part: u16) -> Identity {
        let (is_number, name) = supplier.name();
        let mut party: [u8; 8] = start(("supplier", subject, self.secret, is_number, name.as_str()));
        party[0] |= INVOICE_BIT;
        Identity::new(subject, party, part)
    }

    /// The identity of a part of what a source pays somebody for a period, which must be in its ISO 8601 form.
    pub fn period(self, source: &str, period: &str, employee: Party<'_>, part: u16) -> Identity {
        self.periods(source, employee, part)(period, self.mark(period))
    }

    /// The two bytes that stand for a period in its identities.
    pub fn mark(self, period: &str) -> [u8; 2] {
        start(("payday", self.secret, period))
    }

    /// [`Self::period`] for many periods, each given with its mark.
    pub fn periods(self, source: &str, employee: Party<'_>, part: u16) -> impl Fn(&str, [u8; 2]) -> Identity {
        let (source, (is_number, name)) = (canonical(source), employee.name());
        let is_collection = self.kind == OrderKind::Collection;
        let [first, second] = start(("source", is_collection, self.secret, source.as_str()));
        move |period, [third, fourth]| {
            let names = (source.as_str(), period, is_number, name.as_str());
            let party = [first & !INVOICE_BIT, second, third, fourth, 0, 0, 0, 0];
            Identity::new(start(("period", is_collection, self.secret, names)), party, part)
        }
    }

    /// What a row states in place of an identity that cannot be read. Only its [`additional`] identities are claimed. `cells` is
    /// what the row has there.
    pub fn unnamed(self, account: AccountId, cells: impl Encode) -> Identity {
        let subject = start(("unnamed", self.kind == OrderKind::Collection, self.secret, account.to_string().as_str()));
        let mut party = [0; 8];
        party[..4].copy_from_slice(&UNNAMED);
        party[4..].copy_from_slice(&start::<4>(("cells", self.secret, cells)));
        Identity::new(subject, party, 1)
    }

    /// The identity of the share of a split salary that goes to one account.
    pub fn share(self, salary: Identity, account: AccountId) -> Identity {
        let share: [u8; 4] = start(("account", salary.subject, self.secret, account.to_string().as_str()));
        let mut party = salary.party;
        party[4..].copy_from_slice(&share);
        Identity::new(salary.subject, party, salary.part)
    }
}

/// The identity of an additional payment that a person makes although `used` is taken. `content` is what its row says.
pub fn additional(used: Identity, content: impl Encode) -> Identity {
    let mut party = used.party;
    party[4..].copy_from_slice(&start::<4>(("additional", used.with_attempt(0), content)));
    Identity::new(used.subject, party, used.part)
}

/// Whether an identity says nothing about what it pays.
pub fn is_unnamed(identity: Identity) -> bool {
    identity.party.starts_with(&UNNAMED)
}

/// Whether an identity is that of a period, or of a share of one.
pub const fn is_period(identity: Identity) -> bool {
    identity.party[0] & INVOICE_BIT == 0
}

/// The short hashes of the source and of the period, if an identity is that of a period.
pub fn source_and_period(identity: Identity) -> Option<([u8; 2], [u8; 2])> {
    let [first, second, third, fourth, ..] = identity.party;
    is_period(identity).then_some(([first, second], [third, fourth]))
}

/// The same text for all the ways in which people and spreadsheets write a number.
///
/// It ignores case, spaces, leading zeros and punctuation. Punctuation between two digits counts, but not which it is.
pub fn canonical(number: &str) -> String {
    let compact: String = number.split_whitespace().collect();
    let mut kept = String::with_capacity(compact.len());
    let mut is_separated = false;
    for character in fold(&compact).chars() {
        if character.is_alphanumeric() {
            let is_between_digits = character.is_ascii_digit() && kept.ends_with(|last: char| last.is_ascii_digit());
            kept.extend((is_separated && is_between_digits).then_some('-'));
            kept.push(character);
        }
        is_separated = !character.is_alphanumeric();
    }
    kept
}

/// The digits before and after the separator of a number that a spreadsheet may take for a decimal fraction.
fn decimal_parts(number: &str) -> Option<(&str, &str)> {
    let parts = number.trim().trim_start_matches('\'').split_once(['.', ',']);
    parts.filter(|(whole, fraction)| is_digits(whole) && is_digits(fraction))
}

/// The same for an invoice number, which keeps the zeros at its end: `27.10` is the tenth invoice after `27.1`.
pub fn canonical_invoice(invoice: &str) -> String {
    let form = canonical(invoice);
    match decimal_parts(invoice).filter(|_| form.contains('-')) {
        Some((whole, fraction)) => canonical(&format!("{whole}-{fraction}")),
        None => form,
    }
}

/// A shorter number may be a row's or an employee's.
pub const DISTINCT_BYTES_MIN: usize = 4;

/// The number in `RE-4711` or `Nr.4711`, unless it is short.
fn without_prefix(word: &str) -> Option<&str> {
    let number = word.trim_start_matches(|each: char| !each.is_numeric());
    (number.len() < word.len() && canonical_invoice(number).len() >= DISTINCT_BYTES_MIN).then_some(number)
}

/// The other numbers that may name the same invoice: without its prefix, or as a spreadsheet shows a decimal fraction.
pub fn other_spellings(invoice: &str) -> Vec<String> {
    let Some((whole, fraction)) = decimal_parts(invoice) else {
        return without_prefix(invoice.trim()).map(str::to_owned).into_iter().collect();
    };
    let (own, fraction) = (canonical_invoice(invoice), fraction.trim_end_matches('0'));
    let all = ["", "0", "00", "000"].map(|zeros| format!("{whole}.{fraction}{zeros}"));
    all.into_iter().filter(|other| !fraction.is_empty() && canonical_invoice(other) != own).collect()
}

/// Refuses a text that cannot identify a supplier or an employee.
///
/// # Errors
/// The reason.
pub fn check_number(number: &str) -> Result<(), &'static str> {
    if matches!(canonical(number).as_str(), "" | "notprovided" | "nonref" | "na") {
        Err("it is missing")
    } else if number.len() > NUMBER_BYTES_MAX {
        Err("it is longer than 64 bytes")
    } else if is_mangled(number) {
        Err("a spreadsheet has mangled it")
    } else {
        Ok(())
    }
}

/// As in `RE-7 reminder` or `RE-7 RE-8`, which would be another identity than `RE-7`.
fn has_word_after_number(text: &str) -> bool {
    let mut later = text.split_whitespace().skip_while(|word| !word.contains(char::is_numeric)).skip(1);
    later.any(|word| word.chars().filter(|character| character.is_alphabetic()).count() > 1)
}

/// Refuses a text that is not the number of one invoice.
///
/// # Errors
/// The reason.
pub fn check_invoice(invoice: &str) -> Result<(), &'static str> {
    check_number(invoice)?;
    if !invoice.contains(char::is_numeric) {
        Err("it has no digit")
    } else if [";", ", ", "+", "&", " and ", " und ", "、", "，"].iter().any(|separator| invoice.contains(separator))
    {
        Err("it looks like a list, but each invoice needs a payment of its own")
    } else if has_word_after_number(invoice) {
        Err("other words follow the number: give the layout a pattern that leaves them out, such as \"Invoice {} *\"")
    } else {
        Ok(())
    }
}

/// The numbers in a cell that [`check_invoice`] would refuse, in their canonical forms; none for any other.
pub fn contained_invoices(cell: &str) -> Vec<String> {
    if check_invoice(cell).is_ok() {
        return Vec::new();
    }
    mentions(&cell.replace(['+', '&', '、', '，'], " "))
        .into_iter()
        .filter(|own| *own != canonical_invoice(cell))
        .collect()
}

/// The canonical forms of the words of a text that may be invoice numbers, and of the whole text.
pub fn mentions(text: &str) -> Vec<String> {
    /// Each costs an entry of the search index.
    const MENTIONS_MAX: usize = 16;
    /// The longest prefix that can be a word of its own, as in `INV 1001`.
    const PREFIX_BYTES_MAX: usize = 4;
    let mut all = vec![text.to_owned()];
    let mut prefix = "";
    for word in text.split(|each: char| each.is_whitespace() || matches!(each, ',' | ';' | ':' | '#' | '(' | ')')) {
        let word = word.trim_end_matches('.');
        // As in `Nr.4711`.
        let word = word
            .split_once('.')
            .filter(|(start, _)| start.chars().all(char::is_alphabetic))
            .map_or(word, |(_, rest)| rest);
        all.extend([word].into_iter().chain(without_prefix(word)).map(str::to_owned));
        all.extend((!prefix.is_empty() && word.starts_with(char::is_numeric)).then(|| format!("{prefix}{word}")));
        prefix = if word.len() <= PREFIX_BYTES_MAX && word.chars().all(char::is_alphabetic) { word } else { "" };
    }
    all.retain(|word| word.len() <= NUMBER_BYTES_MAX && word.contains(char::is_numeric));
    all.dedup();
    all.iter().take(MENTIONS_MAX).map(|word| canonical_invoice(word)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_a_number_are_one_identity_and_other_numbers_are_not() {
        let groups: [&[&str]; 6] = [
            &["INV-1001", "inv 1001", "INV1001", "INV-001001", " ＩＮＶ－１００１"],
            &["RE 2027 15", "RE202715"],
            &["2027-15", "2027/015", "2027 / 15"],
            &["202-715"],
            &["1001", "1,001", "1001.0", "'01001"],
            &["10010"],
        ];
        let forms: Vec<String> = groups.iter().map(|group| canonical(group[0])).collect();
        assert_eq!(forms, ["inv1001", "re202715", "2027-15", "202-715", "1001", "10010"]);
        for (group, form) in groups.iter().zip(&forms) {
            assert!(group.iter().all(|spelling| canonical(spelling) == *form), "{group:?}");
        }
    }

    #[test]
    fn an_invoice_number_keeps_the_zeros_at_its_end() {
        let forms = ["27.1", "27.10", "27,10", "27.0", "27.100"].map(canonical_invoice);
        assert_eq!(forms, ["27-1", "27-10", "27-10", "27", "27100"]);
        assert_eq!(other_spellings("27.10"), ["27.1", "27.100", "27.1000"]);
        assert!(other_spellings("27.0").is_empty() && other_spellings("RE-27").is_empty());
    }

    #[test]
    fn a_text_mentions_a_number_with_and_without_its_prefix() {
        for text in ["Rechnung Nr.RE-4713 boiler", "re 4713.", "Invoice (RE-4713), thanks", "No.RE4713"] {
            assert!(["re4713", "4713"].iter().all(|number| mentions(text).iter().any(|own| own == number)), "{text}");
        }
    }

    #[test]
    fn the_identities_are_those_of_the_reference() {
        let page = include_str!("../../../../docs/reference/ledger/payment-identities.md");
        let names = Namespace { kind: OrderKind::Payment, secret: "" };
        let all = [
            names.invoice(Party::Account("CD23-2002".parse().unwrap()), "INV-1001", 1),
            names.invoice(Party::Number("4471"), "INV-1001", 2),
            Namespace { kind: OrderKind::Collection, secret: "s3" }.invoice(Party::Number("4471"), "INV-1001", 1),
            names.period("wages", "2027-01", Party::Number("101"), 1),
            names.unnamed("CD23-2002".parse().unwrap(), ("VAT", None::<&str>, 1u16)),
        ];
        assert!(
            all.iter().all(|identity| page.contains(&identity.to_string())),
            "{:#?}",
            all.map(|each| each.to_string())
        );
    }

    #[test]
    fn a_placeholder_a_list_or_a_mangled_number_is_no_invoice() {
        for text in [
            "",
            " - ",
            "NOTPROVIDED",
            "Wages",
            "INV-1, INV-2",
            "17+18",
            "RE-7 reminder",
            "RE-7 RE-8",
            "2.02612E+11",
            "#N/A",
        ] {
            assert!(check_invoice(text).is_err(), "{text}");
        }
    }
}

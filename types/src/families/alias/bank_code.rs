//! The bank codes inside IBANs, BICs and domestic account numbers. These rules are part of protocol 4.

use super::{Alias, is_bic, normalised};

/// Where the bank code lies in a country's basic bank account number (ISO 13616): its offset and length, and the countries.
/// The United Kingdom and Ireland have two codes: the letters of the BIC, and the sort code.
const POSITIONS: [(usize, usize, &str); 9] = [
    (0, 2, "EE GE IS MD SA SD TN XK"),
    (0, 3, "AE AL BA BE CY FI GR HU IL KZ LU LY ME MK RS SE TL VA"),
    (
        0,
        4,
        "AD AZ BG BH BY CR CZ DK DO EG ES FO GB GI GL GT IE IQ JO KW LB LC LV MN MT NL NO OM PK PS PT QA RO SK SV VG",
    ),
    (0, 5, "AT CH FR LI LT MC MR SI TR"),
    (0, 6, "MU UA"),
    (0, 7, "HR"),
    (0, 8, "BR DE PL"),
    (1, 5, "IT SM"),
    (4, 6, "GB IE"),
];

/// The bank codes under which an alias lies. Each code of an IBAN comes in two forms: with its country, as in `DE-37040044`,
/// and without. Only governance can assign the first, for codes that two countries share.
pub fn bank_codes(alias: &Alias) -> Vec<Vec<Alias>> {
    let text = alias.as_str();
    let forms = |forms: &[&str]| forms.iter().filter_map(|form| normalised(form)).collect();
    if let Some((country, number)) = iban_parts(text) {
        let positions = POSITIONS.iter().filter(|(.., countries)| countries.split(' ').any(|each| each == country));
        let codes = positions.filter_map(|(offset, length, _)| number.get(*offset..)?.get(..*length));
        return codes.map(|code| forms(&[&format!("{country}-{code}"), code])).collect();
    }
    let code = if is_bic(text) { text.get(..8) } else { text.rsplit_once('/').map(|(_, code)| code) };
    code.map(|code| forms(&[code])).into_iter().collect()
}

/// The country and the basic bank account number of a text that has the form of an IBAN.
fn iban_parts(text: &str) -> Option<(&str, &str)> {
    let (country, check_digits, number) = (text.get(..2)?, text.get(2..4)?, text.get(4..)?);
    let is_iban = country.bytes().all(|byte| byte.is_ascii_uppercase())
        && check_digits.bytes().all(|byte| byte.is_ascii_digit())
        && number.len() >= 11
        && number.bytes().all(|byte| byte.is_ascii_alphanumeric());
    is_iban.then_some((country, number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bank_code_is_found_in_ibans_bics_and_domestic_numbers() {
        for (alias, expected) in [
            ("DE89370400440532013000", "DE-37040044 37040044"),
            ("CZ6508000000192000145399", "CZ-0800 800"),
            ("IT60X0542811101000000123456", "IT-05428 5428"),
            ("GB29NWBK60161331926819", "GB-NWBK NWBK, GB-601613 601613"),
            ("COBADEFF370", "COBADEFF"),
            ("19-2000145399/0800", "800"),
            ("2000145399", ""),
            ("ZZ0012345678901234", ""),
        ] {
            let forms = |forms: Vec<Alias>| forms.iter().map(Alias::as_str).collect::<Vec<_>>().join(" ");
            let found: Vec<_> = bank_codes(&alias.parse().unwrap()).into_iter().map(forms).collect();
            assert_eq!(found.join(", "), expected, "{alias}");
        }
    }
}

//! The numbers that tills give their sales, and the shop's own number within them.

/// The length of the end-to-end id of a payment by code.
const CODE_REFERENCE_LENGTH: usize = 32;

/// The tag in a sale number that a till has made: `1227-9F3A-K7M2QX`, or `1001~9F3A-K7M2QX` with the shop's own number. Only such
/// a number is known to be unique.
pub fn tag_in(number: &str) -> Option<String> {
    let has = |text: &str, length: usize, radix: u32| {
        text.len() == length && text.chars().all(|each| each.is_digit(radix) && !each.is_lowercase())
    };
    let is_date = |day: &str| has(day, 4, 10) && ("0101"..="1231").contains(&day);
    let own = number.rsplit_once('~').filter(|(own, _)| !own.is_empty());
    let (_, end) = own.or_else(|| number.split_once('-').filter(|(day, _)| is_date(day)))?;
    let (tag, random) = end.split_once('-')?;
    // Invoice numbers of this shape have only digits.
    let has_letter = end.contains(|each: char| each.is_ascii_uppercase());
    (has(tag, 4, 16) && has(random, 6, 36) && has_letter).then(|| tag.to_owned())
}

/// The sale number of a payment or a payment request. It is the end-to-end id, except with a payment code: there the id is the
/// code's reference, and the number is the text.
pub fn sale_number<'a>(id: Option<&'a str>, text: Option<&'a str>) -> Option<&'a str> {
    let is_by_code = id.is_some_and(|id| id.len() == CODE_REFERENCE_LENGTH && tag_in(id).is_none());
    text.filter(|text| is_by_code && tag_in(text).is_some()).or(id).filter(|number| !number.is_empty())
}

/// The number that the cashier typed for a payment with this end-to-end id and text: `1001` in `1001~9F3A-K7M2QX`.
pub fn typed_number<'a>(id: Option<&'a str>, text: Option<&'a str>) -> Option<&'a str> {
    let number = sale_number(id, text)?;
    let (typed, _) = number.rsplit_once('~')?;
    tag_in(number).map(|_| typed)
}

/// Whether a search for an end-to-end id finds a payment with this id and text.
pub fn is_found_by(wanted: &str, id: Option<&str>, text: Option<&str>) -> bool {
    [id, typed_number(id, text)].contains(&Some(wanted))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_number_that_a_till_made_has_a_typed_number() {
        let typed = |id: &'static str| typed_number(Some(id), Some("7~9F3A-K7M2QX"));
        assert_eq!(["1001~9F3A-K7M2QX", "A~1~9F3A-K7M2QX"].map(typed), [Some("1001"), Some("A~1")]);
        assert_eq!(["1227-9F3A-K7M2QX", "~9F3A-K7M2QX", "1001~2", "1001~2027-000001", "1001"].map(typed), [None; 5]);
        assert_eq!(typed("0123456789abcdef0123456789abcdef"), Some("7"));
    }
}

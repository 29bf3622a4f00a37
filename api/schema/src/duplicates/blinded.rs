//! The form of an id that is blinded with an account's secret. Internal to Syndic's crates.

/// How a blinded id begins.
pub const BLINDED_ID: &str = "sealed-";
/// How many hexadecimal digits follow that.
pub const BLINDED_DIGITS: usize = 24;

/// Whether an order id or an end-to-end id is blinded, or was derived from such an id because that was taken.
pub fn is_blinded(id: &str) -> bool {
    let is_hash = |rest: &str| rest.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'+');
    id.strip_prefix(BLINDED_ID).is_some_and(|rest| rest.len() >= BLINDED_DIGITS && is_hash(rest))
}

//! PKCS#11 URIs (RFC 7512). An attribute that selects a token or a key is honoured or refused, never ignored.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC};
use std::collections::BTreeMap;
use std::ffi::c_ulong;
use std::fmt;
use std::str::FromStr;

const EXPECTED: &str = "expected pkcs11:token=LABEL;object=LABEL?module-path=/path/to/library.so";
/// The attributes that select a token besides its label.
pub(crate) const TOKEN_SELECTORS: [&str; 9] = [
    "serial",
    "model",
    "manufacturer",
    "slot-id",
    "slot-description",
    "slot-manufacturer",
    "library-description",
    "library-manufacturer",
    "library-version",
];
/// The characters to percent-encode: all but the unreserved ones.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
/// The first number of a vendor's mechanism (`CKM_VENDOR_DEFINED`).
const VENDOR_DEFINED: c_ulong = 0x8000_0000;

/// Where a key is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Uri {
    /// The token's label.
    pub token: String,
    /// The given ones of [`TOKEN_SELECTORS`].
    pub selectors: Vec<(&'static str, String)>,
    /// The key's label. There is a label, an id, or both.
    pub object: Option<String>,
    pub id: Option<Vec<u8>>,
    pub module: String,
    /// A vendor's signing mechanism, in place of the standard one.
    pub mechanism: Option<c_ulong>,
}

/// The decoded attributes that have not been used yet.
struct Attributes<'a>(BTreeMap<&'a str, Vec<u8>>);

fn invalid(name: &str) -> String {
    format!("`{name}` is missing or invalid; {EXPECTED}")
}

/// Where the key is used, which decides the little in which two readers of a URI differ.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// A key pair that signs transactions.
    Signing,
    /// The AES key that wraps a node's keys.
    Wrapping,
}

impl<'a> Attributes<'a> {
    fn of(text: &'a str, purpose: Purpose) -> Result<Self, String> {
        let mut all = BTreeMap::new();
        for pair in text.split([';', '?', '&']).filter(|pair| !pair.is_empty()) {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            if name.starts_with("pin-") {
                return Err(match purpose {
                    Purpose::Signing => {
                        "leave the PIN out of the URI: syndic asks for it, or reads the file in SYNDIC_PIN_FILE"
                    }
                    Purpose::Wrapping => "leave the PIN out of the URI, and set `key_wrap_pin` to a file that holds it",
                }
                .to_owned());
            }
            // Released nodes skip an attribute without a value, and take the first of two.
            if purpose == Purpose::Wrapping && (value.is_empty() || name == "type" || all.contains_key(name)) {
                continue;
            }
            if !pair.contains('=') {
                return Err(EXPECTED.to_owned());
            }
            if all.insert(name, unescaped(value).ok_or_else(|| invalid(name))?).is_some() {
                return Err(format!("`{name}` occurs twice in the URI"));
            }
        }
        Ok(Self(all))
    }

    fn optional(&mut self, name: &str) -> Result<Option<String>, String> {
        self.0.remove(name).map(String::from_utf8).transpose().map_err(|_| invalid(name))
    }

    fn required(&mut self, name: &str) -> Result<String, String> {
        self.optional(name)?.filter(|value| !value.is_empty()).ok_or_else(|| invalid(name))
    }
}

impl FromStr for Uri {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Self::read(text, Purpose::Signing)
    }
}

impl Uri {
    pub fn read(text: &str, purpose: Purpose) -> Result<Self, String> {
        let mut attributes = Attributes::of(text.strip_prefix("pkcs11:").ok_or(EXPECTED)?, purpose)?;
        let (token, module) = (attributes.required("token")?, attributes.required("module-path")?);
        // Version 2 means 2.0.
        if let Some(version) = attributes.0.get_mut("library-version").filter(|version| !version.contains(&b'.')) {
            version.extend_from_slice(b".0");
        }
        let mut selectors = Vec::new();
        for name in TOKEN_SELECTORS {
            selectors.extend(attributes.optional(name)?.map(|value| (name, value)));
        }
        let (object, id) = (attributes.optional("object")?, attributes.0.remove("id"));
        let has_id = purpose == Purpose::Signing && id.as_ref().is_some_and(|id| !id.is_empty());
        if object.as_deref().is_none_or(str::is_empty) && !has_id {
            return Err(invalid("object"));
        }
        let mechanism = attributes.optional("x-mechanism")?.as_deref().map(vendor_mechanism).transpose()?;
        // The URI of either half names the pair, and the library's path makes its name redundant.
        if attributes.optional("type")?.is_some_and(|kind| kind != "private" && kind != "public") {
            return Err("`type` must be private or public".to_owned());
        }
        attributes.0.remove("module-name");
        // Other programs' attributes in the query select nothing.
        let (_, query) = text.split_once('?').unwrap_or_default();
        for (name, _) in query.split('&').filter_map(|pair| pair.split_once('=')) {
            attributes.0.remove(name);
        }
        if let Some(name) = attributes.0.keys().next() {
            return Err(format!(
                "the URI attribute `{name}` is not supported: select the token with token, {}, and the key with \
                 object or id",
                TOKEN_SELECTORS.join(", ")
            ));
        }
        Ok(Self { token, selectors, object, id, module, mechanism })
    }
}

fn vendor_mechanism(text: &str) -> Result<c_ulong, String> {
    let number = text.strip_prefix("0x").and_then(|digits| c_ulong::from_str_radix(digits, 16).ok());
    number.filter(|number| *number >= VENDOR_DEFINED).ok_or_else(|| {
        format!("`x-mechanism` is {text:?}, but must be the number of a vendor's mechanism, from 0x80000000")
    })
}

/// None if a percent sign begins no escape, which the library would leave as it is.
fn unescaped(text: &str) -> Option<Vec<u8>> {
    let is_escape =
        |rest: &str| rest.get(..2).is_some_and(|digits| digits.bytes().all(|digit| digit.is_ascii_hexdigit()));
    text.split('%').skip(1).all(is_escape).then(|| percent_encoding::percent_decode_str(text).collect())
}

pub(crate) fn escaped(text: &str) -> String {
    percent_encoding::utf8_percent_encode(text, RESERVED).to_string()
}

impl Uri {
    /// The attributes that select the token, as the URI has them.
    pub fn token_part(&self) -> String {
        let others = self.selectors.iter().map(|(name, value)| format!(";{name}={}", escaped(value)));
        std::iter::once(format!("token={}", escaped(&self.token))).chain(others).collect()
    }

    /// The attributes that select the key.
    pub fn key_part(&self) -> String {
        let object = self.object.as_deref().map(|object| format!("object={}", escaped(object)));
        let id = self.id.as_ref().map(|id| id.iter().fold("id=".to_owned(), |text, byte| format!("{text}%{byte:02X}")));
        object.into_iter().chain(id).collect::<Vec<_>>().join(";")
    }
}

impl fmt::Display for Uri {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let module = escaped(&self.module).replace("%2F", "/");
        write!(formatter, "pkcs11:{};{}?module-path={module}", self.token_part(), self.key_part())?;
        self.mechanism.map_or(Ok(()), |number| write!(formatter, "&x-mechanism={number:#x}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_uri_keeps_every_selector() {
        for text in [
            "pkcs11:token=Bank%20AB;object=a%3Bb?module-path=/lib/p.so",
            "pkcs11:token=a;serial=07;model=m;manufacturer=n;slot-id=3;object=b;id=%01%FF?module-path=p",
            "pkcs11:token=a;id=%01?module-path=p&x-mechanism=0x80000c03",
        ] {
            assert_eq!(text.parse::<Uri>().unwrap().to_string(), text);
        }
        let uri: Uri =
            "pkcs11:model=x;token=Bank%20AB;object=a%3Bb;type=private?module-path=p&max-sessions=1".parse().unwrap();
        assert_eq!((uri.token.as_str(), uri.object.as_deref()), ("Bank AB", Some("a;b")));
    }

    #[test]
    fn a_wrapping_key_may_be_named_as_released_nodes_read_it() {
        let text = "pkcs11:token=a;serial=;model=m;model=n;type=secret-key;junk;object=k?module-path=p";
        assert_eq!(
            Uri::read(text, Purpose::Wrapping).unwrap().to_string(),
            "pkcs11:token=a;model=m;object=k?module-path=p"
        );
        assert!(Uri::read("pkcs11:token=a;id=%01?module-path=p", Purpose::Wrapping).unwrap_err().contains("`object`"));
    }

    #[test]
    fn a_uri_with_a_pin_or_a_selector_that_cannot_be_honoured_is_refused() {
        for (text, expected) in [
            ("token=a", "expected pkcs11:"),
            ("pkcs11:token=a;object=b", "`module-path` is missing"),
            ("pkcs11:token=a;object=?module-path=p", "`object` is missing"),
            ("pkcs11:token=%;object=b?module-path=p", "`token` is missing or invalid"),
            ("pkcs11:token=a;object=b?module-path=p&pin-value=1", "leave the PIN out"),
            ("pkcs11:token=a;seriall=1;object=b?module-path=p", "`seriall` is not supported"),
            ("pkcs11:token=a;serial=1;serial=2;object=b?module-path=p", "occurs twice"),
            ("pkcs11:token=a;object=b;type=cert?module-path=p", "private or public"),
            ("pkcs11:token=a;object=b?module-path=p&x-mechanism=0x1041", "from 0x80000000"),
        ] {
            let error = text.parse::<Uri>().unwrap_err();
            assert!(error.contains(expected), "{text}: {error}");
        }
    }
}

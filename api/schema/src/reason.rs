//! Why a payment between banks was rejected or returned, as an ISO 20022 external reason code.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// Four capital letters or digits. ISO extends its list every quarter, so a code without a constant here is valid too.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Reason([u8; 4]);

/// A text is no reason code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a reason code is four capital letters or digits, such as AC04")]
pub struct NotAReason;

/// The advice for a payment that was returned with [`Reason::AM05`].
pub const PAID_BEFORE: &str = "a payment with the same details was paid before: do not pay it again";

macro_rules! reasons {
    ($($name:ident = $code:literal, $meaning:literal;)*) => {
        impl Reason {
            $(#[doc = $meaning] pub const $name: Self = Self(*$code);)*

            /// The meaning, for people.
            pub fn meaning(self) -> &'static str {
                let known = [$((Self::$name, $meaning)),*];
                known.into_iter().find(|(code, _)| *code == self).map_or("see the ISO 20022 code list", |(_, text)| text)
            }
        }
    };
}

reasons! {
    AB05 = b"AB05", "the payee's bank did not answer in time";
    AB06 = b"AB06", "processing timed out at a bank";
    AC01 = b"AC01", "incorrect account number";
    AC04 = b"AC04", "the account is closed";
    AC06 = b"AC06", "the account is blocked";
    AG01 = b"AG01", "the transaction is forbidden on this account";
    AM01 = b"AM01", "the amount is zero";
    AM02 = b"AM02", "the amount is not allowed";
    AM03 = b"AM03", "the currency is not allowed";
    AM04 = b"AM04", "a bank lacked the funds";
    AM05 = b"AM05", "duplicate payment";
    AM10 = b"AM10", "the total is not the sum of the payments";
    DS0H = b"DS0H", "the keys that were used are not allowed";
    FF01 = b"FF01", "invalid format";
    MS02 = b"MS02", "the customer gave no reason";
    MS03 = b"MS03", "the bank gave no reason";
    NOOR = b"NOOR", "the original payment was not received";
    RC01 = b"RC01", "incorrect bank identifier";
    RR04 = b"RR04", "regulatory reason";
}

impl Reason {
    /// The code with these characters, if they are capital letters or digits.
    pub fn from_bytes(bytes: [u8; 4]) -> Option<Self> {
        bytes.iter().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit()).then_some(Self(bytes))
    }

    /// The four characters.
    pub const fn bytes(self) -> [u8; 4] {
        self.0
    }

    /// The code as text.
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).unwrap_or_default()
    }
}

impl FromStr for Reason {
    type Err = NotAReason;

    fn from_str(text: &str) -> Result<Self, NotAReason> {
        <[u8; 4]>::try_from(text.as_bytes()).ok().and_then(Self::from_bytes).ok_or(NotAReason)
    }
}

impl TryFrom<String> for Reason {
    type Error = NotAReason;

    fn try_from(text: String) -> Result<Self, NotAReason> {
        text.parse()
    }
}

impl From<Reason> for String {
    fn from(reason: Reason) -> Self {
        reason.as_str().to_owned()
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(self.as_str())
    }
}

impl fmt::Debug for Reason {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_is_any_four_capitals_or_digits() {
        assert_eq!("AC04".parse(), Ok(Reason::AC04));
        assert_eq!(Reason::AC04.meaning(), "the account is closed");
        assert_eq!(serde_json::to_string(&"FOCR".parse::<Reason>().unwrap()).unwrap(), "\"FOCR\"");
        for text in ["", "AC0", "AC045", "ac04", "A<04", "ÄC0"] {
            assert_eq!(text.parse::<Reason>(), Err(NotAReason), "{text}");
        }
    }
}

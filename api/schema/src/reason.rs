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
        const _: () = { $(assert!($meaning.len() <= 44);)* };

        impl Reason {
            $(#[doc = $meaning] pub const $name: Self = Self(*$code);)*

            /// The meaning, for people.
            pub fn meaning(self) -> &'static str {
                let known = [$((Self::$name, $meaning)),*];
                known.into_iter().find(|(code, _)| *code == self).map_or("ask the bank for the reason", |(_, text)| text)
            }
        }
    };
}

// At most 44 bytes each, so that a refund's text has room for its shared transaction.
reasons! {
    AB05 = b"AB05", "the payee's bank did not answer in time";
    AB06 = b"AB06", "processing timed out at a bank";
    AC01 = b"AC01", "incorrect account number";
    AC02 = b"AC02", "the payer's account number is invalid";
    AC03 = b"AC03", "the payee's account number is invalid";
    AC04 = b"AC04", "the account is closed";
    AC06 = b"AC06", "the account is blocked";
    AC07 = b"AC07", "the payee's account is closed";
    AC13 = b"AC13", "the payer's account type is invalid";
    AC14 = b"AC14", "the payee's account type is invalid";
    AG01 = b"AG01", "the transaction is forbidden on this account";
    AG02 = b"AG02", "the bank operation code is invalid";
    AG03 = b"AG03", "the transaction type is not supported";
    AGNT = b"AGNT", "the wrong bank was used";
    AM01 = b"AM01", "the amount is zero";
    AM02 = b"AM02", "the amount is not allowed";
    AM03 = b"AM03", "the currency is not allowed";
    AM04 = b"AM04", "a bank lacked the funds";
    AM05 = b"AM05", "duplicate payment";
    AM06 = b"AM06", "the amount is below the minimum";
    AM07 = b"AM07", "the amount is blocked by an authority";
    AM09 = b"AM09", "the amount is not the one agreed";
    AM10 = b"AM10", "the total is not the sum of the payments";
    AM11 = b"AM11", "the currency is invalid or missing";
    AM12 = b"AM12", "the amount is invalid or missing";
    AM14 = b"AM14", "the amount exceeds the agreed limit";
    AM18 = b"AM18", "the number of payments is incorrect";
    ARDT = b"ARDT", "the payment was already returned";
    BE01 = b"BE01", "the name does not match the account";
    BE04 = b"BE04", "the payee's address is missing or wrong";
    BE05 = b"BE05", "the initiating party is not recognised";
    BE06 = b"BE06", "the bank does not know this customer";
    BE07 = b"BE07", "the payer's address is missing or wrong";
    CH15 = b"CH15", "a field is too long";
    CH16 = b"CH16", "a field has an incorrect format";
    CH17 = b"CH17", "a field is not allowed";
    CH20 = b"CH20", "the amount has too many decimals";
    CH21 = b"CH21", "a required field is missing";
    CNOR = b"CNOR", "the payee's bank is not registered";
    CURR = b"CURR", "the currency is incorrect";
    CUST = b"CUST", "the payer asked to cancel it";
    DNOR = b"DNOR", "the payer's bank is not registered";
    DS0H = b"DS0H", "the keys that were used are not allowed";
    DT01 = b"DT01", "the date is invalid";
    DT04 = b"DT04", "a future date is not supported";
    DUPL = b"DUPL", "duplicate payment";
    ED05 = b"ED05", "settlement failed";
    ERIN = b"ERIN", "extended remittance data is not supported";
    FF01 = b"FF01", "invalid format";
    FF05 = b"FF05", "the payment type is invalid";
    FOCR = b"FOCR", "returned after a cancellation request";
    FR01 = b"FR01", "returned because of fraud";
    FRAD = b"FRAD", "the payment is suspected of fraud";
    LEGL = b"LEGL", "a legal decision prevents it";
    MD01 = b"MD01", "there is no valid mandate";
    MD02 = b"MD02", "the mandate lacks required details";
    MD06 = b"MD06", "the customer asked for a refund";
    MD07 = b"MD07", "the customer has died";
    MS02 = b"MS02", "the customer gave no reason";
    MS03 = b"MS03", "the bank gave no reason";
    NARR = b"NARR", "the bank gave its reason separately";
    NOAS = b"NOAS", "the customer did not answer";
    NOOR = b"NOOR", "the original payment was not received";
    RC01 = b"RC01", "incorrect bank identifier";
    RC03 = b"RC03", "the payer's bank identifier is invalid";
    RC04 = b"RC04", "the payee's bank identifier is invalid";
    RF01 = b"RF01", "the reference is not unique";
    RR01 = b"RR01", "the payer's account or id is missing";
    RR02 = b"RR02", "the payer's name or address is missing";
    RR03 = b"RR03", "the payee's name or address is missing";
    RR04 = b"RR04", "regulatory reason";
    SL01 = b"SL01", "a service of the payer's bank stopped it";
    SL02 = b"SL02", "a service of the payee's bank stopped it";
    TECH = b"TECH", "a technical problem occurred";
    TM01 = b"TM01", "it arrived after the cut-off time";
    UPAY = b"UPAY", "the payment was not due";
}

impl Reason {
    /// Between gateways: the line is held for review. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const PDNG: Self = Self(*b"PDNG");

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
        assert_eq!(Reason::FOCR.meaning(), "returned after a cancellation request");
        assert_eq!(serde_json::to_string(&"FOCR".parse::<Reason>().unwrap()).unwrap(), "\"FOCR\"");
        for text in ["", "AC0", "AC045", "ac04", "A<04", "ÄC0"] {
            assert_eq!(text.parse::<Reason>(), Err(NotAReason), "{text}");
        }
    }
}

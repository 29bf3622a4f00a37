//! Finding the one token that a URI selects. A PIN must never go to another.

use crate::uri::{self, Uri};
use cryptoki::context::Pkcs11;
use cryptoki::error::Error;
use cryptoki::slot::Slot;

/// The slot of the only token of a library that a URI matches. `explain` puts the library's errors into words.
pub fn find_slot(library: &Pkcs11, wanted: &Uri, explain: fn(Error) -> String) -> Result<Slot, String> {
    select(wanted, &present_tokens(library).map_err(explain)?)
}

/// A token that a library offers.
struct Present<S> {
    slot: S,
    label: String,
    /// Its values of [`uri::TOKEN_SELECTORS`].
    values: [String; uri::TOKEN_SELECTORS.len()],
}

fn present_tokens(library: &Pkcs11) -> Result<Vec<Present<Slot>>, Error> {
    let slots = library.get_slots_with_initialized_token()?;
    let module = library.get_library_info().ok();
    let version = module.as_ref().map(|info| info.library_version().to_string()).unwrap_or_default();
    let describe = |slot: Slot| {
        let token = library.get_token_info(slot).ok()?;
        let number = slot.id().to_string();
        let reader = library.get_slot_info(slot).ok();
        let values = [
            token.serial_number(),
            token.model(),
            token.manufacturer_id(),
            number.as_str(),
            reader.as_ref().map_or("", |info| info.slot_description()),
            reader.as_ref().map_or("", |info| info.manufacturer_id()),
            module.as_ref().map_or("", |info| info.library_description()),
            module.as_ref().map_or("", |info| info.manufacturer_id()),
            version.as_str(),
        ]
        .map(String::from);
        Some(Present { slot, label: token.label().to_owned(), values })
    };
    Ok(slots.into_iter().filter_map(describe).collect())
}

/// The slot of the only token that a URI matches.
fn select<S: Copy>(wanted: &Uri, present: &[Present<S>]) -> Result<S, String> {
    let is_match = |token: &&Present<S>| {
        let has = |(name, value): &(&str, String)| {
            uri::TOKEN_SELECTORS.iter().zip(&token.values).any(|(own, found)| own == name && found == value)
        };
        token.label == wanted.token && wanted.selectors.iter().all(has)
    };
    let name = |token: &Present<S>| {
        let [serial, _, _, slot, ..] = &token.values;
        format!("token={};serial={};slot-id={slot}", uri::escaped(&token.label), uri::escaped(serial))
    };
    let all: Vec<String> = present.iter().map(name).collect();
    match present.iter().filter(is_match).collect::<Vec<_>>().as_slice() {
        [token] => Ok(token.slot),
        [] if wanted.selectors.is_empty() => {
            Err(format!("no token is labelled {:?}; the library has {all:?}", wanted.token))
        }
        [] => Err(format!("no token matches {}; the library has {all:?}", wanted.token_part())),
        _ => Err(format!(
            "several tokens match {}: add `serial` or `slot-id` to the URI; the library has {all:?}",
            wanted.token_part()
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_uri_selects_exactly_one_token() {
        let present =
            [(1u8, "bank", "a1"), (2, "bank", "b2"), (3, "shop", "c3")].map(|(slot, label, serial)| Present {
                slot,
                label: label.to_owned(),
                values: [serial, "HSM 2", "maker", slot.to_string().as_str(), "USB", "hub", "driver", "vendor", "2.0"]
                    .map(String::from),
            });
        let selected = |token: &str| {
            let uri: Uri = format!("pkcs11:{token};object=k?module-path=p").parse().unwrap();
            select(&uri, &present)
        };
        assert_eq!(selected("token=shop"), Ok(3));
        assert_eq!(selected("token=bank;serial=b2;model=HSM%202;manufacturer=maker"), Ok(2));
        assert_eq!(selected("token=bank;slot-id=1"), Ok(1));
        assert_eq!(selected("token=shop;slot-description=USB;slot-manufacturer=hub;library-version=2"), Ok(3));
        assert_eq!(selected("token=shop;library-description=driver;library-manufacturer=vendor"), Ok(3));
        for (token, expected) in [
            ("token=bank", "several tokens match"),
            ("token=bank;serial=c3", "no token matches"),
            ("token=bank;serial=", "no token matches"),
            ("token=shop;model=maker", "no token matches"),
            ("token=shop;library-version=2.1", "no token matches"),
            ("token=other", "no token is labelled"),
        ] {
            let error = selected(token).unwrap_err();
            assert!(error.contains(expected) && error.contains("token=bank;serial=a1"), "{token}: {error}");
        }
    }
}

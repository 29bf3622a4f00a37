//! Between a line and the details that a customer gives or is shown.

use super::line::{Address, Line, clean_text};
use syndic_api_schema::addressing;
use syndic_api_schema::payment_details::{DetailsError, PartyAddress, PaymentDetails};

fn read(address: &PartyAddress) -> Address {
    Address {
        street: clean_text(&address.street),
        building: clean_text(&address.building),
        post_code: clean_text(&address.post_code),
        town: clean_text(&address.town),
        country: clean_text(&address.country),
        other: clean_text(&address.other),
    }
}

fn written(address: &Address) -> PartyAddress {
    let mut own = PartyAddress::default();
    (own.street, own.building) = (address.street.to_string(), address.building.to_string());
    (own.post_code, own.town) = (address.post_code.to_string(), address.town.to_string());
    (own.country, own.other) = (address.country.to_string(), address.other.to_string());
    own
}

impl Line {
    /// Takes in a payer's details, except for a UETR.
    ///
    /// # Errors
    /// A line cannot hold them whole.
    pub fn describe(&mut self, details: &PaymentDetails) -> Result<(), DetailsError> {
        details.check()?;
        (self.payer.name, self.payer.address) = (clean_text(&details.payer_name), read(&details.payer_address));
        (self.payee.name, self.payee.address) = (clean_text(&details.payee_name), read(&details.payee_address));
        if !details.end_to_end_id.is_empty() {
            self.end_to_end_id = clean_text(&details.end_to_end_id);
        }
        if !details.remittance.is_empty() {
            self.remittance = clean_text(&details.remittance);
        }
        self.details.ultimate_payer = clean_text(&details.ultimate_payer);
        self.details.ultimate_payee = clean_text(&details.ultimate_payee);
        self.details.structured_remittance.clone_from(&details.structured_remittance);
        self.details.further_elements.clone_from(&details.further_elements);
        self.details.payee_iban = addressing::iban(&details.payee_iban).unwrap_or_default();
        if !details.payee_iban.is_empty() && !addressing::is_iban_id_of(self.payee.account, &details.payee_iban) {
            return Err(DetailsError::Malformed("the payee's IBAN"));
        }
        (self.details.request, self.details.answers) = (details.request.parse().ok(), details.answers.parse().ok());
        if self.details.is_within_limits() {
            Ok(())
        } else {
            Err(DetailsError::TooLarge(super::details::REMITTANCE_BYTES_MAX))
        }
    }

    /// What its payee is shown. The attachment is not read.
    pub fn payment_details(&self) -> PaymentDetails {
        let mut own = PaymentDetails::default();
        (own.payer_name, own.payer_address) = (self.payer.name.to_string(), written(&self.payer.address));
        (own.payee_name, own.payee_address) = (self.payee.name.to_string(), written(&self.payee.address));
        own.payee_iban = self.details.payee_iban.to_string();
        own.ultimate_payer = self.details.ultimate_payer.to_string();
        own.ultimate_payee = self.details.ultimate_payee.to_string();
        own.structured_remittance.clone_from(&self.details.structured_remittance);
        own.further_elements.clone_from(&self.details.further_elements);
        (own.end_to_end_id, own.uetr) = (self.end_to_end_id.to_string(), self.uetr.to_string());
        own
    }
}

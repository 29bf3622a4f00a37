//! The banking rules that a node applies for its clients: reviews, payees and work lists.

use super::{Client, ClientError};
use syndic_api_schema::location::{
    LOCATIONS_QUERY, LOCATIONS_QUERY_MAX, PayeeLocation, PayeeLocations, PayeeLocationsRequest,
};
use syndic_api_schema::review::{REVIEW_PAYMENTS_MAX, REVIEWS, Review, ReviewRequest};
use syndic_api_schema::text::AssetText;
use syndic_api_schema::work_list::{EXCEPTIONS, ExceptionList, ExceptionsQuery};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;

/// The answer, or none from a node of a release without the route.
fn if_served<T>(answer: Result<T, ClientError>) -> Result<Option<T>, ClientError> {
    match answer {
        // Such a node takes the last segment of one of the paths for an account id.
        Err(error) if error.problem().is_some_and(|problem| matches!(problem.status, 404 | 405)) => Ok(None),
        answer => answer.map(Some),
    }
}

impl Client {
    /// Reviews a transaction, or any number of payments, before they are signed. None if the node is of release 0.4.0 or
    /// earlier.
    ///
    /// # Errors
    /// No answer, or the request is invalid.
    pub async fn review(&self, request: &ReviewRequest) -> Result<Option<Review>, ClientError> {
        let mut part = request.clone();
        let mut later = part.payments.split_off(part.payments.len().min(REVIEW_PAYMENTS_MAX));
        let Some(mut review) = if_served(self.query::<Review>(REVIEWS, &part).await)? else { return Ok(None) };
        part.instructions.clear();
        part.encoded_instructions.clear();
        while !later.is_empty() {
            let offset = u32::try_from(request.payments.len() - later.len()).unwrap_or(u32::MAX);
            let rest = later.split_off(later.len().min(REVIEW_PAYMENTS_MAX));
            part.payments = std::mem::replace(&mut later, rest);
            let further: Review = self.query(REVIEWS, &part).await?;
            review.is_complete &= further.is_complete;
            for mut finding in further.findings {
                finding.payment = finding.payment.map(|index| index.saturating_add(offset));
                review.findings.push(finding);
            }
        }
        Ok(Some(review))
    }

    /// Where each of some account ids, IBANs or other aliases is kept, and how to pay it. None if the node is of release
    /// 0.4.0 or earlier.
    ///
    /// # Errors
    /// No answer, or an answer about other payees.
    pub async fn locate_payees(
        &self,
        asset: AssetCode,
        payees: &[String],
    ) -> Result<Option<Vec<PayeeLocation>>, ClientError> {
        let mut locations = Vec::new();
        for some in payees.chunks(LOCATIONS_QUERY_MAX) {
            let request = PayeeLocationsRequest::new(AssetText(asset), some.to_vec());
            let answer = self.query::<PayeeLocations>(LOCATIONS_QUERY, &request).await;
            // With access control, an older node refuses the method of its route `/v1/locations/{account}`.
            let is_forbidden = answer.as_ref().is_err_and(|error| error.problem().is_some_and(|own| own.status == 403));
            if is_forbidden && matches!(self.review(&ReviewRequest::default()).await, Ok(None)) {
                return Ok(None);
            }
            let Some(answer) = if_served(answer)? else { return Ok(None) };
            locations.extend(answer.payees);
        }
        if locations.len() != payees.len()
            || !payees.iter().zip(&locations).all(|(payee, location)| is_about(payee, location))
        {
            return Err(self.unreadable("the locations are not those of the requested payees"));
        }
        Ok(Some(locations))
    }

    /// What about an account's or an institution's payments needs a person.
    ///
    /// # Errors
    /// No answer, or the node is of release 0.4.0 or earlier.
    pub async fn exceptions(&self, query: &ExceptionsQuery) -> Result<ExceptionList, ClientError> {
        self.fetch(EXCEPTIONS, query).await
    }
}

/// Whether a location is that of a payee, and takes its deposits at the payee's own bank.
fn is_about(payee: &str, location: &PayeeLocation) -> bool {
    let account = location.account.as_ref().map(|account| account.0);
    location.payee == payee
        && payee.parse::<AccountId>().ok().is_none_or(|id| account == Some(id))
        && location
            .deposit
            .as_ref()
            .is_none_or(|deposit| Some(deposit.account.0.institution) == account.map(|id| id.institution))
}

#[cfg(test)]
mod tests {
    use crate::client::test_server::serving;
    use serde_json::json;

    #[tokio::test]
    async fn a_location_that_names_another_account_or_bank_is_refused() {
        let answer = |account: &str, settlement: &str| {
            let deposit = json!({"account": settlement, "readers": []});
            let location = json!({"payee": "CD23-2002", "account": account, "route": "deposit", "deposit": deposit,
                "takes_details": true, "takes_pulls": false});
            json!({"payees": [location]}).to_string()
        };
        let answers = [("CD23-2002", "CD11-6001"), ("CD11-6001", "CD11-6001"), ("CD23-2002", "AB11-1001")];
        let (client, _) = serving(answers.map(|(account, settlement)| answer(account, settlement)).to_vec());
        let mut accepted = Vec::new();
        for _ in answers {
            accepted.push(client.locate_payees("DEM".parse().unwrap(), &["CD23-2002".to_owned()]).await.is_ok());
        }
        assert_eq!(accepted, [true, false, false]);
    }
}

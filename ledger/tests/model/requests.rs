//! Payment requests, as `docs/reference/ledger/requests.md` says.

use crate::reference::{Model, Rule};
use syndic_types::account::AccountId;
use syndic_types::instruction::PaymentId;
use syndic_types::request::PaymentRequest;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Request {
    pub(crate) terms: PaymentRequest,
    pub(crate) paid: u32,
    pub(crate) is_cancelled: bool,
}

impl Request {
    fn is_paid(&self) -> bool {
        self.terms.times == Some(self.paid)
    }
}

impl Model {
    pub(crate) fn known_request(&self, now: u64, id: &PaymentId) -> Result<&Request, &'static str> {
        let is_known = |request: &&Request| now < request.terms.until.get() + self.retention;
        self.requests.get(id).filter(is_known).ok_or("no_request")
    }

    pub(crate) fn ask(&mut self, now: u64, id: PaymentId, terms: &PaymentRequest) -> Rule {
        self.assets.get(&terms.asset).ok_or("no_asset")?;
        self.status(terms.to)?;
        terms.from.map_or(Ok(()), |from| self.status(from).map(drop))?;
        self.open(terms.to)?;
        if terms.from == Some(terms.to) {
            return Err("self_transfer");
        }
        if terms.times == Some(0) || terms.amount.is_some_and(|amount| amount.get() == 0) {
            return Err("amount_zero");
        }
        self.deadline(now, terms.until.get())?;
        self.acts(terms.to)?;
        self.requests.insert(id, Request { terms: terms.clone(), paid: 0, is_cancelled: false });
        Ok(())
    }

    pub(crate) fn answer(&mut self, now: u64, id: PaymentId, by: AccountId, amount: u64) -> Rule {
        let mut request = self.known_request(now, &id)?.clone();
        let to = request.terms.to;
        self.status(by)?;
        if request.is_paid() {
            return Err("request_paid");
        }
        if request.is_cancelled || now >= request.terms.until.get() {
            return Err("request_over");
        }
        self.open(by)?;
        self.open(to)?;
        if by == to {
            return Err("self_transfer");
        }
        if request.terms.from.is_some_and(|from| from != by) {
            return Err("request_for_another");
        }
        if request.terms.amount.is_some_and(|wanted| wanted.get() != amount) {
            return Err("request_amount");
        }
        if amount == 0 {
            return Err("amount_zero");
        }
        self.acts(by)?;
        self.receives(to)?;
        self.pays_from(by, request.terms.asset)?;
        self.receives_in(to, request.terms.asset)?;
        self.hand_over(now, by, to, request.terms.asset, amount)?;
        request.paid += 1;
        self.requests.insert(id, request);
        Ok(())
    }

    pub(crate) fn cancel(&mut self, now: u64, id: PaymentId) -> Rule {
        let mut request = self.known_request(now, &id)?.clone();
        if request.is_cancelled || request.is_paid() || now >= request.terms.until.get() {
            return Err("request_over");
        }
        request.is_cancelled = true;
        self.requests.insert(id, request);
        Ok(())
    }
}

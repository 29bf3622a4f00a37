//! The returns that the core system submits. Those of one credit that are not rejected never add up to more than it.
//!
//! - a partial return is identified by its `RtrId`;
//! - a full return is a series of attempts. A further attempt names the rejection of the one before in its `RtrId`, so a
//!   late copy of a request never starts one.

use super::Backend;
use super::database::{column, values};
use super::inbox::{References, Status, admit, refuse, rejected, repeated};
use super::journal::Write;
use super::messages::{carried, check_explanation, return_of, status_id};
use super::queue::line_in;
use crate::books::{DEPOSIT_LANE, Route};
use crate::fault::Fault;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::interbank::{Line, Reason, Uetr, clean_text};
use syndic_iso20022::Decimal;
use syndic_iso20022::interbank::{self as iso, Fault as Rejection};
use syndic_types::asset::AssetCode;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;

/// The most returns of one credit that are stored, including the possible attempts.
const RETURNS_MAX: usize = 2 * ATTEMPTS_MAX;
/// The most attempts for one credit.
const ATTEMPTS_MAX: usize = 100;

/// The UETRs of all possible attempts, in order.
pub(super) struct Attempts {
    first: Uetr,
    all: Vec<Uetr>,
}

impl Attempts {
    pub(super) fn of(credit: Uetr) -> Self {
        let first = Uetr::of_return(credit);
        let further = (1..ATTEMPTS_MAX)
            .map(|number| Uetr::derive(ChainId(Digest::ZERO), format!("return {number} of {credit}").as_bytes()));
        Self { first, all: std::iter::once(first).chain(further).collect() }
    }

    /// The attempt that a request with this `RtrId` asks for.
    pub(super) fn requested(&self, return_id: &str) -> Uetr {
        let mut pairs = self.all.iter().zip(self.all.iter().skip(1));
        pairs.find(|(before, _)| status_id(**before, "RJCT") == return_id).map_or(self.first, |(_, next)| *next)
    }

    /// The `RtrId` that starts the attempt after a rejected one, unless that was the last.
    pub(super) fn next_id(&self, rejected: Uetr) -> Option<String> {
        (self.all.last() != Some(&rejected)).then(|| status_id(rejected, "RJCT"))
    }

    /// The attempt that answers a request: one that is not rejected, or else the latest of the stored and requested ones.
    pub(super) async fn current(&self, write: &mut Write<'_>, return_id: &str) -> Result<Uetr, Fault> {
        let (requested, mut latest) = (self.requested(return_id), self.first);
        write.load(&self.all).await?;
        for uetr in &self.all {
            match write.find(*uetr).await? {
                Some(stored) if stored.status != "RJCT" => return Ok(*uetr),
                None if *uetr != requested => {}
                _ => latest = *uetr,
            }
        }
        Ok(latest)
    }
}

/// The UETR of a partial return. The derivation must never change, or a repeated message would be paid again.
pub(super) fn part_uetr(credit: Uetr, return_id: &str) -> Uetr {
    Uetr::derive(ChainId(Digest::ZERO), format!("part\n{credit}\n{return_id}").as_bytes())
}

/// A payment that was credited to a customer.
pub(super) struct Credit {
    pub(super) currency: AssetCode,
    amount: Decimal,
    pub(super) line: Line,
    pub(super) route: Route,
    attempts: Attempts,
    /// The keys under which the inbox may have a return of it.
    pub(super) returns: BTreeSet<Uetr>,
}

/// The delivered credits with some UETRs.
pub(super) async fn delivered(write: &mut Write<'_>, uetrs: &[Uetr]) -> Result<BTreeMap<Uetr, Credit>, Fault> {
    let mut credits = BTreeMap::new();
    if uetrs.is_empty() {
        return Ok(credits);
    }
    let select =
        "SELECT currency, amount::text, line, ARRAY(SELECT uetr FROM credit_returns WHERE credit = credits.uetr),
        channel FROM credits WHERE uetr = ANY($1) AND disposition = 'delivered'";
    for row in &write.query(select, &[&values(uetrs, Uetr::to_string)]).await? {
        let currency = column::<&str>(row, 0)?.parse::<AssetCode>().map_err(Fault::stopped)?;
        let (amount, line) = (column::<&str>(row, 1)?.parse::<Decimal>().map_err(Fault::stopped)?, line_in(row, 2)?);
        let attempts = Attempts::of(line.uetr);
        let mut returns: BTreeSet<Uetr> = attempts.all.iter().copied().collect();
        for listed in column::<Vec<&str>>(row, 3)? {
            returns.insert(listed.parse::<Uetr>().map_err(Fault::stopped)?);
        }
        let is_deposit = column::<&str>(row, 4)?.ends_with(&format!("/{DEPOSIT_LANE}"));
        let route = if is_deposit { Route::Direct } else { Route::Bundle };
        credits.insert(line.uetr, Credit { currency, amount, line, route, attempts, returns });
    }
    Ok(credits)
}

pub(super) fn not_credited() -> Status {
    rejected(Rejection::new("NOOR", "no payment with this UETR was credited to a customer"))
}

impl Credit {
    /// The amount that is neither returned nor on its way back.
    pub(super) async fn left(&self, write: &mut Write<'_>) -> Result<Decimal, Fault> {
        let mut left = self.amount;
        for uetr in &self.returns {
            // A return that the gateway made is that of another line with the same UETR.
            let stored =
                write.find(*uetr).await?.filter(|own| own.status != "RJCT" && !own.references.message.id.is_empty());
            if let Some(amount) = stored.and_then(|own| own.amount) {
                left += -amount.parse::<Decimal>().map_err(Fault::stopped)?;
            }
        }
        Ok(left)
    }

    /// The key of a full return, and its status if it is a repetition.
    async fn find_whole(&self, write: &mut Write<'_>, return_id: &str) -> Result<(Uetr, Option<Status>), Fault> {
        let uetr = self.attempts.current(write, return_id).await?;
        let Some((status, mut reasons)) = repeated(write, uetr, &[], None).await? else { return Ok((uetr, None)) };
        if let ("RJCT", Some(note), Some(id)) = (status, reasons.last_mut(), self.attempts.next_id(uetr)) {
            note.text = format!("it was rejected before: to send it again, use the RtrId {id}");
        }
        Ok((uetr, Some((status, reasons))))
    }

    /// The key of a partial return, and its status if it is a repetition or has no key of its own.
    async fn find_part(
        &self,
        write: &mut Write<'_>,
        request: &iso::Transaction,
    ) -> Result<(Uetr, Option<Status>), Fault> {
        let uetr = part_uetr(self.line.uetr, &request.id);
        let stored = write.find(uetr).await?.and_then(|own| own.amount);
        let rejection = if request.id.is_empty() {
            Rejection::new("CH21", "a partial return needs an RtrId, by which a repetition is recognised")
        } else if stored.is_some_and(|amount| amount.parse() != Ok(request.amount)) {
            Rejection::new("AM05", "another return has this RtrId, and is not affected: give this one a new RtrId")
        } else {
            return Ok((uetr, repeated(write, uetr, &[], None).await?));
        };
        Ok((uetr, Some(rejected(rejection))))
    }
}

impl Backend {
    /// Returns a delivered credit, for a pacs.004 or for a pacs.002 that rejects it. Its parties are the credit's, whatever
    /// the message says.
    pub(super) async fn submit_return(
        &self,
        write: &mut Write<'_>,
        credit: Option<&mut Credit>,
        request: &iso::Transaction,
        references: &References,
    ) -> Result<Status, Fault> {
        let Some(credit) = credit else { return Ok(not_credited()) };
        let (whole, currency) = (credit.amount, credit.currency);
        // The stored amount decides, so that a repetition is recognised whatever the configuration has become.
        let amount = if request.currency.is_empty() { whole } else { request.amount };
        if amount > whole || !["", currency.as_str()].contains(&request.currency.as_str()) {
            return Ok(rejected(Rejection::new("AM09", format!("the payment was {whole:.2} {currency}"))));
        }
        let (uetr, status) = if amount == whole {
            credit.find_whole(write, &request.id).await?
        } else if self.translator.is_upgraded() {
            credit.find_part(write, request).await?
        } else {
            let text =
                format!("the payment was {whole:.2} {currency}: returning a part needs `syndic-gateway upgrade`");
            return Ok(rejected(Rejection::new("AM09", text)));
        };
        if let Some(status) = status.or_else(|| check_explanation(&request.explanation).err().map(rejected)) {
            return Ok(status);
        }
        let left = credit.left(write).await?;
        let units = self.translator.check_route(currency, credit.line.payer.account.institution).and_then(|()| {
            if amount > left {
                Err(Rejection::new("AM09", format!("only {left:.2} {currency} of the payment are left to return")))
            } else if amount == whole {
                Ok(credit.line.amount)
            } else if credit.returns.len() >= RETURNS_MAX {
                Err(Rejection::new("AM18", "the payment has too many partial returns: send a new payment instead"))
            } else {
                self.translator.money(request).map(|(_, units)| units)
            }
        });
        let mut line = return_of(&credit.line, uetr, request.reason.parse().unwrap_or(Reason::MS03));
        let is_whole =
            credit.route == Route::Bundle && self.translator.carries_whole_to(line.payee.account.institution);
        let notes;
        (line.amount, (line.details, notes)) = match units.and_then(|units| Ok((units, carried(request, is_whole)?))) {
            Ok(accepted) => accepted,
            Err(rejection) => {
                refuse(write, uetr, &[], references, &rejection);
                return Ok(rejected(rejection));
            }
        };
        if !request.explanation.is_empty() {
            line.remittance = clean_text(&request.explanation);
        }
        admit(write, (currency, &line), &amount.to_string(), &[], references);
        credit.returns.insert(uetr);
        Ok(("ACTC", notes))
    }
}

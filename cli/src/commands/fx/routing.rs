//! Choosing a route that can be paid. An ordinary quote reserves nothing, so the best price may be one that nobody can pay.
//!
//! A payment goes on to the next route only after the node's dry run has refused the one before, when nothing is queued. All
//! attempts have the same reference or the same idempotency key.

use super::{Exchange, Route};
use crate::context::GlobalArguments;
use crate::submission::acting::{Signed, SigningArguments, act_signed, with_reference};
use crate::submission::retrying::first_use;
use crate::terminal::output;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::sending::instructions_of;
use syndic_client::api::families::firm_quote::{QUOTE_STATUS, QuoteStatus, QuoteStatusQuery};
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::api::transaction::TransactionState;
use syndic_client::client::{Client, ClientError};
use syndic_client::submission::{SubmitError, build, valid_until_of};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{List, Text};
use syndic_types::families::fx::{Hop, Instruction};
use syndic_types::hash::parse_hex;
use syndic_types::instruction::{ORDER_ID_BYTES_MAX, REMITTANCE_BYTES_MAX};
use syndic_types::numbers::Amount;
use syndic_types::transaction::TransactionId;

/// The refusals that a provider or its quote can cause.
const PROVIDER_FAULTS: &[&str] = &[
    "account_closed",
    "account_frozen",
    "asset_paused",
    "attester_not_trusted",
    "consent_suspended",
    "delivery_expired",
    "holder_not_allowed",
    "holding_frozen",
    "holding_overflow",
    "kyc_level_too_low",
    "no_kyc_check",
    "no_quote",
    "quote_limit_exceeded",
    "short",
];

/// What is known of the providers' funds. It asks for each quote once, and only when a route needs it.
pub(super) struct Funds<'a> {
    client: &'a Client,
    /// The most that a provider can pay from one asset to another; none if the node does not say.
    known: BTreeMap<(AssetCode, AssetCode, AccountId), Option<u64>>,
}

impl<'a> Funds<'a> {
    pub(super) const fn new(client: &'a Client) -> Self {
        Self { client, known: BTreeMap::new() }
    }

    async fn ask(&self, from: AssetCode, hop: Hop) -> Option<u64> {
        let query = QuoteStatusQuery {
            from_asset: AssetText(from),
            to_asset: AssetText(hop.asset),
            provider: AccountText(hop.provider),
        };
        match self.client.fetch::<QuoteStatus>(QUOTE_STATUS, &query).await {
            Ok(status) if status.is_firm || status.is_funded => return Some(u64::MAX),
            Ok(_) => {}
            // A node of release 0.2.0 has no such route, and no firm quotes.
            Err(ClientError::Problem(problem)) if problem.status == 404 => {}
            Err(_) => return None,
        }
        let balances = self.client.balances(&hop.provider.to_string()).await.ok()?.balances;
        Some(balances.iter().find(|each| each.asset == hop.asset.as_str()).map_or(0, |each| each.available.0))
    }

    /// Whether the providers of a route have what they must pay; none if that is not known.
    async fn cover(&mut self, route: &Route) -> Option<bool> {
        let (mut from, mut is_known) = (route.assets.0, true);
        for (place, (hop, amount)) in route.hops.iter().zip(&route.outputs).enumerate() {
            let key = (from, hop.asset, hop.provider);
            from = hop.asset;
            // One provider of both exchanges keeps the intermediate currency.
            if route.hops.get(place + 1).is_some_and(|next| next.provider == hop.provider) {
                continue;
            }
            let most = match self.known.get(&key) {
                Some(most) => *most,
                None => self.ask(key.0, *hop).await,
            };
            self.known.insert(key, most);
            match most {
                Some(most) if most < amount.get() => return Some(false),
                Some(_) => {}
                None => is_known = false,
            }
        }
        is_known.then_some(true)
    }

    /// The best route that is known to be funded, else the best that may be, else the best. Also says if it is known to be.
    pub(super) async fn preferred<'r>(&mut self, routes: &'r [Route]) -> Option<(&'r Route, bool)> {
        let mut possible = None;
        for route in routes {
            match self.cover(route).await {
                Some(true) => return Some((route, true)),
                Some(false) => {}
                None => possible = possible.or(Some(route)),
            }
        }
        possible.or(routes.first()).map(|route| (route, false))
    }
}

/// A payment, apart from its route.
pub(super) struct Paying<'a> {
    pub(super) exchange: &'a Exchange,
    pub(super) from: AccountId,
    pub(super) to: AccountId,
    /// The worst rate that the payer accepts, as the minor units that are taken and given.
    pub(super) worst: Option<(u64, u64)>,
    pub(super) end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
    pub(super) remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
}

impl Paying<'_> {
    fn instruction(&self, route: &Route) -> Result<Instruction, Failure> {
        let is_receive_exact = self.exchange.paying.is_some();
        let (pay, receive) =
            self.worst.map_or((route.paid, route.received), |worst| route.bounds(worst, is_receive_exact));
        Ok(Instruction::Pay {
            from: self.from,
            to: self.to,
            asset: route.assets.0,
            route: List::try_from(route.hops.clone()).map_err(Failure::usage)?,
            pay,
            receive,
            is_receive_exact,
            end_to_end_id: self.end_to_end_id.clone(),
            remittance: self.remittance.clone(),
        })
    }

    /// Whether a route is within the worst rate, which by default is the price that `fx price` shows.
    fn accepts(&self, route: &Route, preferred: &Route) -> bool {
        let Some(worst) = self.worst else { return route.rank() <= preferred.rank() };
        let (most, least) = route.bounds(worst, self.exchange.paying.is_some());
        route.paid <= most && route.received >= least
    }

    /// Whether nothing was queued, for a reason that another route may not have.
    fn may_try_another(&self, failure: &Failure) -> bool {
        let is_own = [self.from, self.to].iter().any(|own| {
            let own = own.to_string();
            failure.error.split([' ', ',', ':', ';']).any(|word| word == own)
        });
        failure.is_unsent_for(PROVIDER_FAULTS) && !is_own
    }

    /// The route by which an earlier command with the same reference was executed.
    async fn taken<'r>(
        &self,
        client: &Client,
        signed: &Signed<'_>,
        routes: &'r [Route],
    ) -> Result<Option<&'r Route>, Failure> {
        let Some(reference) = signed.signing.reference.as_deref().and_then(parse_hex::<16>) else { return Ok(None) };
        let keys: Vec<_> = signed.keys.iter().map(|key| key.public()).collect();
        for route in routes {
            let mut instructions: Vec<syndic_types::instruction::Instruction> = vec![self.instruction(route)?.into()];
            instructions.extend(signed.signing.claim().map(syndic_types::instruction::Instruction::from));
            let content = build(client.chain().await?, instructions, &keys, reference, valid_until_of(&reference));
            let status = client.transaction(content.map_err(SubmitError::from)?.id(), None, Duration::ZERO).await?;
            if matches!(status.state, TransactionState::Applied | TransactionState::Refused) {
                return Ok(Some(route));
            }
        }
        Ok(None)
    }

    /// Whether an instruction has this payment's payer, payee, assets, fixed amount and texts.
    fn is_made_by(&self, instruction: &syndic_types::instruction::Instruction, amount: Amount) -> bool {
        let syndic_types::instruction::Instruction::Fx(own) = instruction else { return false };
        let Instruction::Pay { from, to, asset, route, pay, receive, is_receive_exact, end_to_end_id, remittance } =
            &**own
        else {
            return false;
        };
        let fixed = if *is_receive_exact { *receive } else { *pay };
        (*from, *to, fixed, *is_receive_exact) == (self.from, self.to, amount, self.exchange.paying.is_some())
            && (end_to_end_id, remittance) == (&self.end_to_end_id, &self.remittance)
            && route.last().is_some_and(|last| (*asset, last.asset) == self.exchange.assets())
    }

    /// Adds to a failure to find a route that an earlier command may have found one.
    fn warn_of_earlier(&self, failure: Failure, signing: &SigningArguments) -> Failure {
        if signing.idempotency_key.is_none() && !signing.is_repeat() {
            return failure;
        }
        let before = failure.hint.as_ref().map(|hint| format!("{hint}; ")).unwrap_or_default();
        failure.hint(format_args!(
            "{before}nothing was paid now, but an earlier attempt may have paid: check `syndic history {}` before you pay in another way",
            self.from
        ))
    }

    pub(super) async fn run(
        &self,
        (global, client, book): (&GlobalArguments, &Client, &AssetBook),
        signing: &SigningArguments,
    ) -> Result<(), Failure> {
        let amount = book.amount(&self.exchange.amount, self.exchange.asset.as_str())?;
        if let Some(first) = first_use(client, signing.claim().as_ref()).await?.filter(|_| !signing.is_deferred()) {
            return self.repeat((global, client, book), signing, first, amount).await;
        }
        let routes = self.exchange.routes(client, book, &[self.from, self.to]).await;
        let routes = routes.map_err(|failure| self.warn_of_earlier(failure, signing))?;
        // The ledger applies an idempotency key once, so such a payment needs no note about its reference.
        let signing =
            if signing.idempotency_key.is_some() { signing.clone() } else { with_reference(client, signing).await? };
        let signed = Signed { signing: &signing, keys: signing.keys()?, secret: None };
        let Err(failure) = self.pay_by((global, client, book), &signed, &routes).await else { return Ok(()) };
        // A copy of this command may have won the race, and a node of an older release cannot look a key up.
        let is_conflict = failure.code.as_deref() == Some("idempotency_key_conflict");
        match failure.payment_transaction.clone().filter(|_| is_conflict) {
            Some(first) => self.repeat((global, client, book), &signing, parse("transaction", &first)?, amount).await,
            None => Err(failure),
        }
    }

    /// Has the ledger say whether this is the payment that used the idempotency key. That needs no quote: the ledger
    /// checks the key before anything else, and from protocol 4 on it ignores the route. An older key needs the very
    /// same instruction.
    async fn repeat(
        &self,
        (global, client, book): (&GlobalArguments, &Client, &AssetBook),
        signing: &SigningArguments,
        first: TransactionId,
        amount: Amount,
    ) -> Result<(), Failure> {
        let applied = instructions_of(client, first).await?.into_iter().find(|each| self.is_made_by(each, amount));
        let instruction = match applied {
            Some(instruction) => instruction,
            None => {
                // The payer cannot be its own provider, so this route never pays.
                let assets = self.exchange.assets();
                let hops = vec![Hop { provider: self.from, asset: assets.1 }];
                self.instruction(&Route { assets, hops, outputs: Vec::new(), paid: amount, received: amount })?.into()
            }
        };
        let signed = Signed { signing, keys: signing.keys()?, secret: None };
        act_signed(global, client, &signed, book, vec![instruction]).await.map(drop)
    }

    async fn pay_by(
        &self,
        (global, client, book): (&GlobalArguments, &Client, &AssetBook),
        signed: &Signed<'_>,
        routes: &[Route],
    ) -> Result<(), Failure> {
        let (mut funds, signing) = (Funds::new(client), signed.signing);
        let (preferred, _) = funds.preferred(routes).await.ok_or_else(|| self.exchange.no_quote())?;
        let pay = async |route: &Route| -> Result<(), Failure> {
            act_signed(global, client, signed, book, vec![self.instruction(route)?.into()]).await.map(drop)
        };
        // After an earlier attempt, a refusal does not show that nothing was paid.
        if signing.is_repeat() {
            return pay(self.taken(client, signed, routes).await?.unwrap_or(preferred)).await;
        }
        // A transaction file has no dry run.
        if signing.is_deferred() && self.accepts(preferred, preferred) {
            return pay(preferred).await;
        }
        let mut refused: Option<Failure> = None;
        for route in routes.iter().filter(|route| self.accepts(route, preferred)) {
            if funds.cover(route).await == Some(false) {
                continue;
            }
            if let Some(failure) = &refused {
                output::note(format_args!("note:  {}; trying the next route", failure.error));
            }
            match pay(route).await {
                Err(failure) if self.may_try_another(&failure) => refused = Some(failure),
                outcome => return outcome,
            }
        }
        let outcome = match refused {
            Some(failure) => Err(failure),
            // The ledger says what is wrong with the best route.
            None => pay(preferred).await,
        };
        outcome.map_err(|failure| match self.may_try_another(&failure) || failure.is_unsent_for(&["fx_rate_worse"]) {
            true => failure.hint(
                "no route within the worst rate can be paid: accept a lower --worst-rate, or choose from `syndic fx list` with --provider",
            ),
            false => failure,
        })
    }
}

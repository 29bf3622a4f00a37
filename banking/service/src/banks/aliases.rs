//! Aliases: those of an owner, and the owners of some.

use crate::Service;
use crate::banks::directory::{addressing, assigned, is_overruled};
use crate::banks::ibans;
use crate::banks::outbound::forward;
use crate::failure::{Failure, unreadable};
use crate::state::ledger_view::LedgerView;
use crate::statuses::other_banks::other_banks;
use std::sync::Arc;
use syndic_api_schema::addressing::{Banks, digest_start, iban, iban_id, moved_alias};
use syndic_api_schema::families::alias::{
    ALIASES_QUERY, ALIASES_QUERY_MAX, AliasOwners, AliasOwnersQuery, Aliases, AliasesQuery,
};
use syndic_api_schema::families::idempotency::ActorText;
use syndic_api_schema::instruction::parse_actor;
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::codec::Encode;
use syndic_types::families::alias::{self, Alias, Key};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Alias`.
const ALIAS_TAG: u8 = 0;
/// The most aliases in a URL.
const ALIASES_IN_URL_MAX: usize = 100;

/// Lists the aliases of an account or institution, oldest first.
pub async fn list_aliases(service: Arc<Service>, query: AliasesQuery) -> Result<Aliases, Failure> {
    let owner = parse_actor(&query.owner)
        .map_err(|reason| Failure::malformed(format!("owner: {reason}")).with_field("owner"))?;
    let mut aliases = Vec::new();
    if let Some(StateValue::Alias(state)) = service.shared.store.state(&StateKey::Alias(Key::Owner(owner)))?
        && let alias::State::Owner(all) = *state
    {
        aliases.extend(all.iter().map(ToString::to_string));
    }
    Ok(Aliases { aliases })
}

/// Resolves BICs, IBANs and domestic account numbers. An account that an IBAN names may be on another ledger.
pub async fn query_aliases(service: Arc<Service>, request: Aliases) -> Result<AliasOwners, Failure> {
    owners(service, request.aliases, Branches::Merged).await
}

/// The same, with an id of its own for each branch's customer at a bank that has several IBAN patterns.
pub async fn query_payees(service: Arc<Service>, aliases: Vec<String>) -> Result<AliasOwners, Failure> {
    owners(service, aliases, Branches::Apart).await
}

/// How to name the holder of an IBAN whose number also fits another pattern of a bank that resolves its IBANs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Branches {
    /// By that number, which the bank rejects if two customers have it. A gateway of release 0.4.0 asks for each pattern's
    /// IBAN of its payee, and pays nothing if the answer has any other id.
    Merged,
    /// By its IBAN id.
    Apart,
}

async fn owners(service: Arc<Service>, aliases: Vec<String>, branches: Branches) -> Result<AliasOwners, Failure> {
    if aliases.len() > ALIASES_QUERY_MAX {
        let detail = format!("aliases: at most {ALIASES_QUERY_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("aliases"));
    }
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let (banks, is_private) = (addressing(&view)?, other_banks(service)?.is_some());
        let lookup = Lookup { view: &view, banks: &banks, is_private, branches };
        let owners = aliases.iter().map(|text| lookup.owners_of(text)).collect::<Result<Vec<_>, _>>()?;
        Ok((aliases, owners, is_private))
    };
    let (aliases, mut owners, is_private) = service.long_read(read).await?;
    if is_private {
        ask_gateway(&service, &aliases, &mut owners).await;
    }
    Ok(AliasOwners { owners })
}

/// Lets the shared ledger resolve the IBANs that a private ledger does not know. Without an answer they name nobody.
async fn ask_gateway(service: &Service, aliases: &[String], owners: &mut [Vec<String>]) {
    let all = aliases.iter().zip(owners);
    let (ibans, unknown): (Vec<&String>, Vec<_>) =
        all.filter(|(text, owners)| owners.is_empty() && iban(text).is_some()).unzip();
    if ibans.is_empty() {
        return;
    }
    let body = serde_json::json!({ "aliases": ibans });
    if let Ok(answer) = forward::<AliasOwners>(service, ALIASES_QUERY.to_owned(), Some(body), None).await {
        unknown.into_iter().zip(answer.owners).for_each(|(owners, found)| *owners = found);
    }
}

/// Does the same as [`query_payees`], as a read that a payer can sign at the public listener.
pub async fn resolve_aliases(service: Arc<Service>, query: AliasOwnersQuery) -> Result<AliasOwners, Failure> {
    let aliases: Vec<String> = query.aliases.split(',').map(str::to_owned).collect();
    if aliases.len() > ALIASES_IN_URL_MAX {
        let detail = format!("aliases: at most {ALIASES_IN_URL_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("aliases"));
    }
    query_payees(service, aliases).await
}

struct Lookup<'a> {
    view: &'a LedgerView<'a>,
    banks: &'a Banks,
    is_private: bool,
    branches: Branches,
}

impl Lookup<'_> {
    fn owners_of(&self, text: &str) -> Result<Vec<String>, Failure> {
        let Some(alias) = alias::normalised(text) else { return Ok(Vec::new()) };
        let (view, mut owners) = (self.view, Vec::new());
        let published: Vec<Actor> = self.banks.profiles.owners(&alias).collect();
        let registered = self.registered(&alias)?;
        let is_unknown = registered.as_ref().is_some_and(Vec::is_empty) && published.is_empty();
        owners.extend(registered.unwrap_or_default());
        // An assigned code names its institution, which need not have registered it.
        owners.extend(assigned(view, std::slice::from_ref(&alias))?.map(Actor::Institution));
        for owner in &published {
            owners.extend(if let Actor::Account(account) = owner {
                self.by_pattern(*account, &alias)?
            } else {
                Some(*owner)
            });
        }
        if !self.is_private {
            owners.extend(ibans::claimants(view, self.banks, &alias)?.into_iter().map(Actor::Institution));
        }
        if let Some(iban) = iban(text).filter(|_| is_unknown) {
            owners.extend(ibans::by_bank_code(view, self.banks, &iban)?.map(Actor::Account));
        }
        if let Some(account) = text.parse().ok().filter(|_| self.is_private && owners.is_empty()) {
            owners.extend(self.by_iban_id(account)?.into_iter().chain(self.moved(account)?));
        }
        let mut texts = Vec::new();
        for text in owners.into_iter().map(|owner| ActorText::from(owner).0) {
            if !texts.contains(&text) {
                texts.push(text);
            }
        }
        Ok(texts)
    }

    /// The owners of the aliases whose digest begins with some bytes.
    fn scan(&self, start: &impl Encode) -> Result<Vec<Actor>, Failure> {
        let mut owners = Vec::new();
        for entry in self.view.snapshot.scan(StatePrefix::Of(KeyPrefix::Alias.then(&ALIAS_TAG).then(start)), None)? {
            if let (_, StateValue::Alias(state)) = entry?
                && let alias::State::Alias(owner) = *state
            {
                owners.push(owner);
            }
        }
        Ok(owners)
    }

    /// A registration under another institution's bank code names nobody. Beside a rightful one it keeps the alias ambiguous,
    /// unless governance has assigned the code. Alone it gives none, so that claiming a code diverts no payment.
    fn registered(&self, alias: &Alias) -> Result<Option<Vec<Actor>>, Failure> {
        let (view, mut owners, mut has_rightful_owner) = (self.view, Vec::new(), false);
        let claimant = self.claimant_by_record(alias)?;
        for owner in self.scan(&alias::digest(alias))? {
            if !is_overruled(view, alias, owner)? {
                let is_claimants =
                    claimant.is_none_or(|bank| matches!(owner, Actor::Account(own) if own.institution == bank));
                has_rightful_owner |=
                    is_claimants && syndic_ledger::foreign_bank_code(view, alias, owner).map_err(unreadable)?.is_none();
                owners.push(owner);
            }
        }
        Ok((has_rightful_owner || owners.is_empty()).then_some(owners))
    }

    /// The bank that resolves an IBAN. The ledger does not read records, and so lets any bank register it.
    fn claimant_by_record(&self, alias: &Alias) -> Result<Option<InstitutionCode>, Failure> {
        let Some(iban) = iban(alias.as_str()) else { return Ok(None) };
        Ok(ibans::by_bank_code(self.view, self.banks, &iban)?.map(|account| account.institution))
    }

    /// The holder of an IBAN that a pattern gives to an id; none if a payment could reach another customer.
    fn by_pattern(&self, account: AccountId, iban: &Alias) -> Result<Option<Actor>, Failure> {
        let bank = account.institution;
        // A proxy account stands for any customer with its number.
        if ibans::is_ambiguous(self.view, self.banks, account)?
            || (self.is_private && self.banks.has_several_ibans(account))
        {
            let id = if self.branches == Branches::Apart { iban_id(bank, iban) } else { account };
            return Ok(self.banks.reads_v3(bank).then_some(Actor::Account(id)));
        }
        Ok(self.moved(account)?.or(Some(Actor::Account(account))))
    }

    /// On a private ledger, the customer who had this id on the shared ledger.
    fn moved(&self, id: AccountId) -> Result<Option<Actor>, Failure> {
        if self.is_private { ibans::owner_at(self.view, id.institution, &moved_alias(id)) } else { Ok(None) }
    }

    /// The account that has registered the IBAN from which an id is derived.
    fn by_iban_id(&self, id: AccountId) -> Result<Vec<Actor>, Failure> {
        let Some(start) = digest_start(id) else { return Ok(Vec::new()) };
        let mut owners = self.scan(&start)?;
        owners.retain(|owner| matches!(owner, Actor::Account(own) if own.institution == id.institution));
        Ok(owners)
    }
}

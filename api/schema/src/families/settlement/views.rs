//! What the routes of settlement take and return.

use super::{SettlementObligation, SettlementPosition, SettlementTariff};
use crate::mirror::mirror;
use crate::number::Whole;
use crate::text::{AssetText, DigestText, InstitutionText};
use syndic_api_schema_derive::json;
use syndic_types::families::settlement::{Bilateral, Queued};

/// Returns the positions in a clearing, and what its open cycle would do now ([`SettlementQuery`], [`Clearing`]).
pub const SETTLEMENT: &str = "/v1/settlement";

/// Lists a debtor's queued obligations ([`ObligationsQuery`], [`ObligationPage`]).
pub const OBLIGATIONS: &str = "/v1/settlement/obligations";

/// Returns the report of a cycle ([`ReportQuery`], [`CycleReport`]).
pub const REPORTS: &str = "/v1/settlement/reports";

/// Returns the tariff between two kinds of points ([`TariffQuery`], [`PointTariff`]).
pub const TARIFFS: &str = "/v1/settlement/tariffs";

/// A clearing.
#[json(query)]
pub struct SettlementQuery {
    /// The currency.
    pub currency: AssetText,
}

mirror! { out
    /// A member's position and limits towards another.
    struct BilateralPosition = Bilateral {
        /// The other member.
        counterparty: InstitutionText,
        /// The sum of the queued obligations to it, in minor units.
        owed: Whole,
        /// The most that one cycle pays to it, net of what it pays back.
        net_debit: Option<Whole>,
        /// Up to what debt of it this member clears voucher redemptions and point conversions.
        credit_line: Whole,
    }
}

/// A member of a clearing. Amounts are in minor units.
#[json]
pub struct ClearingMember {
    /// The institution.
    pub institution: InstitutionText,
    /// The available balance of its settlement account.
    pub liquidity: Whole,
    /// What it owes each other member, and its limits.
    pub bilaterals: Vec<BilateralPosition>,
    /// What the cycle would do for it if it closed now.
    pub forecast: SettlementPosition,
    /// What it must add for all obligations to settle, if every other member does too and no limit binds.
    pub lacks: Whole,
    /// What it must add for its own queue to settle as far as its limits allow, if no other member adds anything.
    pub lacks_alone: Whole,
}

/// The clearing of a currency.
#[json]
pub struct Clearing {
    /// The currency.
    pub currency: AssetText,
    /// The number of the open cycle, from 1.
    pub cycle: Whole,
    /// When it closes if anything is queued, in milliseconds since 1970.
    pub cutoff: Whole,
    /// How far apart the cut-offs are, in milliseconds.
    pub interval: Whole,
    /// The members that the credential may see.
    pub members: Vec<ClearingMember>,
}

/// Whose obligations to list. A creditor's credential sees only those to itself.
#[json(query)]
pub struct ObligationsQuery {
    /// The currency.
    pub currency: AssetText,
    /// The institution that owes.
    pub debtor: InstitutionText,
    /// The `next` of the page before.
    pub after: Option<Whole>,
}

mirror! { out
    /// An obligation in a queue.
    struct QueuedObligation = Queued {
        /// The number of the obligation among its debtor's, from 1.
        number: Whole,
        /// What is owed.
        obligation: SettlementObligation,
    }
}

/// A page of obligations, in the order of their numbers.
#[json]
pub struct ObligationPage {
    /// The obligations.
    pub obligations: Vec<QueuedObligation>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<Whole>,
}

/// A cycle.
#[json(query)]
pub struct ReportQuery {
    /// The currency.
    pub currency: AssetText,
    /// Its number; absent for the last one that closed.
    pub cycle: Option<Whole>,
}

/// The report of a cycle.
#[json]
pub struct CycleReport {
    /// The currency.
    pub currency: AssetText,
    /// The number of the cycle, from 1.
    pub cycle: Whole,
    /// When it closed, in milliseconds since 1970.
    pub closed: Whole,
    /// The transaction whose receipt has this report. A receipt proof proves it offline.
    pub transaction: DigestText,
    /// The positions of the members that the credential may see.
    pub positions: Vec<SettlementPosition>,
}

/// Two kinds of points.
#[json(query)]
pub struct TariffQuery {
    /// The asset that is given.
    pub from_asset: AssetText,
    /// The asset that is received.
    pub to_asset: AssetText,
}

/// The tariff between two kinds of points.
#[json]
pub struct PointTariff {
    /// The currency of the price.
    pub currency: AssetText,
    /// Its terms.
    pub tariff: SettlementTariff,
}

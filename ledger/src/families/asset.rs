//! Assets: create, mint, burn, freeze a holder.
//!
//! - the supply is what was minted less what was burned, at most its bound and at most 64 bits;
//! - what an asset is, and the powers of its issuer, are fixed when it is created.

mod history;

use crate::checks::Rule;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{Class, Family, Nothing, Profile};
use crate::state::Unreadable;
use syndic_types::account::{AccountId, FreezeGrade};
use syndic_types::asset::{AssetCode, AssetKind, AssetName, DECIMALS_MAX, Power, Powers};
use syndic_types::codec::Version;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::AssetInstruction;
use syndic_types::numbers::Amount;
use syndic_types::receipt::Invariant;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{AssetState, StateKey, StateValue};

/// An asset of which there is nothing yet.
pub(crate) fn created(
    issuer: InstitutionCode,
    kind: AssetKind,
    decimals: u8,
    name: &AssetName,
    supply_max: Option<Amount>,
    powers: Powers,
) -> AssetState {
    AssetState {
        version: Version,
        issuer,
        kind,
        decimals,
        name: name.clone(),
        supply: Amount::ZERO,
        supply_max,
        powers,
    }
}

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = AssetInstruction<'a>;
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: AssetInstruction<'_>) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(instruction: AssetInstruction<'_>) -> Need {
        match instruction {
            AssetInstruction::AssetCreate { asset, .. } | AssetInstruction::AssetMint { asset, .. } => {
                Need::Campaign(*asset)
            }
            AssetInstruction::AssetBurn { .. } | AssetInstruction::AssetFreezeHolder { .. } => Need::OwnKeys,
        }
    }

    fn authorise(instruction: AssetInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            AssetInstruction::AssetCreate { issuer, .. } => signers.institution(*issuer),
            AssetInstruction::AssetMint { asset, .. } | AssetInstruction::AssetFreezeHolder { asset, .. } => {
                signers.issuer_of(*asset)
            }
            AssetInstruction::AssetBurn { from, .. } => signers.account(*from),
        }
    }

    fn apply(instruction: AssetInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            AssetInstruction::AssetCreate { asset, issuer, kind, decimals, name, supply_max, powers } => {
                let state = created(*issuer, *kind, *decimals, name, *supply_max, *powers);
                execution.asset_create(*asset, state)
            }
            AssetInstruction::AssetMint { asset, to, amount } => execution.mint(*asset, *to, *amount),
            AssetInstruction::AssetBurn { asset, from, amount } => execution.burn(*asset, *from, *amount),
            AssetInstruction::AssetFreezeHolder { asset, account, grade } => {
                execution.asset_freeze_holder(*asset, *account, *grade)
            }
        }
    }
}

impl Execution<'_, '_> {
    fn asset_create(&mut self, asset: AssetCode, state: AssetState) -> Result<(), Stop> {
        if self.overlay.asset(asset)?.is_some() {
            return Err(RefusalReason::AssetExists(asset).into());
        }
        let reserved_for = self.overlay.asset_code(asset)?.and_then(|reservation| reservation.issuer);
        if let Some(issuer) = reserved_for.filter(|issuer| *issuer != state.issuer) {
            return Err(RefusalReason::AssetCodeReserved(asset, issuer).into());
        }
        if state.decimals > DECIMALS_MAX {
            return Err(RefusalReason::TooManyDecimals { found: state.decimals, max: DECIMALS_MAX }.into());
        }
        Ok(self.overlay.set(StateKey::Asset(asset), Some(StateValue::Asset(state)))?)
    }

    fn asset_freeze_holder(
        &mut self,
        asset: AssetCode,
        account: AccountId,
        grade: Option<FreezeGrade>,
    ) -> Result<(), Stop> {
        let power = self.existing_asset(asset)?.powers.freeze;
        let standing = self.standing(account)?;
        match power {
            Power::Never => return Err(RefusalReason::NoPower(asset).into()),
            Power::Now => {}
        }
        // A closed account can still have a claim, which a frozen holding keeps from being paid.
        if grade.is_some() || !self.config.holders_keep_claims {
            standing.not_closed()?;
        }
        let holding = self.holding(account, asset)?;
        if grade.is_none() && holding.state.frozen.is_none() {
            return Err(RefusalReason::HoldingNotFrozen { account, asset }.into());
        }
        self.concerned.push(account);
        self.freeze_holding(account, asset, grade)
    }
}
